/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The answers of a node's tools about its storage, fencing and quorum device: read, refused, and used by the rules. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "diagnosis/rules/problems.h"
#include "model/application.h"
#include "model/fencing.h"
#include "model/node_tools.h"
#include "model/world.h"
#include "support/builder.h"
#include "support/fixture.h"
#include "support/recorded.h"
#include "support/report_text.h"
#include "support/test.h"

static struct section *read_text(const char *text, size_t len)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_TOOLS };
	struct error err;
	return collector_parse(collector_for(SECTION_TOOLS), &source, text, len, NULL, &err);
}

static struct section *read_file(const char *name)
{
	struct bytes text = fixture_read(name);
	struct section *section = read_text(text.data, text.len);
	bytes_done(&text);
	assert_non_null(section);
	return section;
}

static void storage_and_sbd_are_read(UNUSED void **state)
{
	struct section *section = read_file("tools/storage.txt");
	const struct node_tools *t = section->data.tools;
	assert_string_equal(t->node, "ber1.example");
	assert_int_equal(t->drbd_count, 4);
	assert_string_equal(t->drbd[1].peers[0].replication, "SyncSource");
	assert_int_equal(t->drbd[1].peers[0].done, 41);
	assert_int_equal(t->drbd[1].peers[0].left_s, 95);
	assert_string_equal(t->drbd[2].peers[0].connection, "StandAlone");
	assert_null(t->drbd[2].suspended);
	assert_string_equal(t->drbd[3].suspended, "fencing");
	assert_int_equal(t->sbd_count, 1);
	assert_int_equal(t->sbd[0].slot_count, 4);
	assert_string_equal(t->sbd[0].slots[1].sender, "ber1");
	assert_null(t->sbd[0].slots[0].sender);
	assert_int_equal(t->sbd[0].watchdog_s, 10);
	assert_int_equal(t->sbd[0].msgwait_s, 20);
	assert_int_equal(t->sbd[0].watched, TRI_TRUE);
	assert_string_equal(t->watchdog, "hpwdt, active");
	assert_int_equal(t->error_count, 0);
	assert_int_equal(t->volume_count, 8);
	assert_int_equal(t->volumes[0].counts[DRBD_WRITTEN], 4096);
	assert_int_equal(t->volumes[0].quorum, TRI_TRUE);
	assert_int_equal(t->volumes[1].peer, 0);
	assert_int_equal(t->volumes[1].counts[DRBD_SENT], 2048);
	assert_int_equal(t->volumes[2].counts[DRBD_WRITTEN], -1);
	section_unref(section);
}

static void a_quorum_device_and_tickets_are_read(UNUSED void **state)
{
	struct section *section = read_file("tools/site.txt");
	const struct node_tools *t = section->data.tools;
	assert_string_equal(t->qdevice->server, "arbiter.example:5403");
	assert_string_equal(t->qdevice->algorithm, "LMS");
	assert_int_equal(t->qdevice->votes, TRI_TRUE);
	assert_int_equal(t->qdevice->answered.ms, INT64_C(1778500977000)); /* 12:02:57 UTC */
	assert_int_equal(t->ticket_count, 3);
	assert_string_equal(t->tickets[0].leader, "198.51.100.7");
	assert_int_equal(t->tickets[0].expires.ms, INT64_C(1778501520000));
	assert_null(t->tickets[1].leader);
	assert_true(t->tickets[2].pending);
	assert_true(t->tickets[2].several);
	assert_null(t->tickets[2].expires.text);
	assert_int_equal(t->site_count, 2);
	assert_string_equal(t->sites[1].kind, "arbitrator");
	assert_string_equal(t->sites[1].address, "192.0.2.66");
	section_unref(section);
}

/* The worst of several volumes counts. The events and the plain status of drbdsetup give the same result. */
static void all_forms_of_drbdsetup_are_read(UNUSED void **state)
{
	struct section *events = read_file("tools/refused.txt");
	struct section *plain = read_file("tools/plain.txt");
	const struct drbd_resource *target = &events->data.tools->drbd[0];
	const struct drbd_resource *source = &plain->data.tools->drbd[0];
	assert_string_equal(target->disk, "Inconsistent");
	assert_string_equal(target->peers[0].replication, "SyncTarget");
	assert_int_equal(target->peers[0].done, 12);
	assert_int_equal(target->peers[0].left_s, -1);
	assert_string_equal(source->role, "Primary");
	assert_int_equal(source->peer_count, 2);
	assert_string_equal(source->peers[0].disk, "Inconsistent");
	assert_string_equal(source->peers[0].replication, "SyncSource");
	assert_string_equal(source->peers[1].connection, "Connecting");
	assert_null(source->peers[1].disk);
	assert_string_equal(plain->data.tools->drbd[1].disk, "Diskless");
	assert_int_equal(events->data.tools->volume_count, 4);
	const struct drbd_volume *there = &events->data.tools->volumes[3];
	assert_int_equal(there->number, 1);
	assert_int_equal(target->peers[there->peer].id, 0);
	assert_string_equal(there->disk, "UpToDate");
	assert_int_equal(plain->data.tools->volume_count, 6);
	assert_int_equal(plain->data.tools->volumes[5].resource, 1);
	section_unref(events);
	section_unref(plain);
}

#define LINK(name, state) "exists connection name:r0 conn-name:" name " connection:" state "\n"
#define HANDSHAKE(device) "[  165.2] " device ": drbd_sync_handshake:\n"
#define SPLIT(device) \
	HANDSHAKE(device) \
	"[  165.4] " device ": Split-Brain detected but unresolved, dropping connection!\n"

static void only_the_last_handshake_of_a_device_shows_a_split_brain(UNUSED void **state)
{
	static const struct {
		const char *links;
		const char *log;
		bool split_brain;
	} rows[] = {
		{ LINK("peer", "Connecting"), SPLIT("block drbd1"), true },
		{ LINK("peer", "StandAlone"), SPLIT("block drbd1") HANDSHAKE("block drbd12"),
		  true },
		{ LINK("peer", "Connecting"), SPLIT("block drbd1") HANDSHAKE("block drbd1"),
		  false },
		{ LINK("peer", "Connecting"), SPLIT("block drbd12"), false },
		{ LINK("peer", "Connecting"), SPLIT("block drbd"), false },
		{ LINK("peer", "Connecting"), "", false },
		{ LINK("peer", "Connected"), SPLIT("block drbd1"), false },
		{ LINK("b", "Connecting") LINK("c", "Connected"), SPLIT("drbd r0/0 drbd1 b"),
		  true },
		{ LINK("b", "Connecting") LINK("c", "Connecting"), SPLIT("drbd r0/0 drbd1"),
		  false },
		{ LINK("b", "Connecting"), SPLIT("drbd drbd1/0 drbd7 b"), false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct bytes text = { 0 };
		bytes_printf(
			&text,
			"@holter drbd\n%sexists device name:r0 volume:0 minor:1 disk:UpToDate\n"
			"\n@holter end 0\n@holter drbd-log\n%s\n@holter end 0\n",
			rows[i].links, rows[i].log);
		struct section *section = read_text(text.data, text.len);
		assert_int_equal(section->data.tools->drbd[0].peers[0].split_brain,
				 rows[i].split_brain);
		section_unref(section);
		bytes_done(&text);
	}
}

static void failures_of_tools_are_reported(UNUSED void **state)
{
	struct section *section = read_file("tools/refused.txt");
	const struct node_tools *t = section->data.tools;
	assert_null(t->qdevice);
	assert_int_equal(t->error_count, 2);
	assert_non_null(strstr(t->errors[0], "qdevice: Can't connect"));
	assert_string_equal(t->errors[1], "booth-list: timed out");
	assert_int_equal(t->sbd_count, 3);
	assert_string_equal(t->sbd[0].error, "it is not there");
	assert_string_equal(t->sbd[1].error, "timed out");
	assert_string_equal(t->sbd[2].error, "== disk /dev/sdz unreadable!");
	section_unref(section);

	static const char *const bad[] = {
		"@holter drbd\nNo such thing\n\n@holter end 0\n",
		"@holter drbd\n[ { \"name\": 7 } ]\n@holter end 0\n",
		"@holter drbd\n{ \"name\": \"r0\" }\n@holter end 0\n",
		"@holter drbd\n[ { \"name\": \"r0\"\n@holter end 0\n",
		"@holter drbd\n  disk:UpToDate\n@holter end 0\n",
		"@holter qdevice\nHello\n@holter end 0\n",
		"@holter booth-list\nticket: a\n@holter end 0\n",
		"@holter booth-peers\nsite \n@holter end 0\n",
	};
	for (size_t i = 0; i < ARRAY_SIZE(bad); i++) {
		section = read_text(bad[i], strlen(bad[i]));
		if (section->data.tools->error_count != 1)
			print_message("%s\n", bad[i]);
		assert_int_equal(section->data.tools->error_count, 1);
		assert_int_equal(section->data.tools->drbd_count, 0);
		section_unref(section);
	}
}

/* An answer that is cut off or has random bytes in it is read as far as possible. The seed is fixed. */
static void damaged_answers_are_read_as_far_as_possible(UNUSED void **state)
{
	static const char *const names[] = {
		"tools/storage.txt", "tools/site.txt", "tools/refused.txt", "tools/plain.txt",
		"machines/drbd-split-brain-connecting/node1/tools.txt"
	};
	uint32_t seed = 15;
	for (size_t i = 0; i < ARRAY_SIZE(names) * 60; i++) {
		struct bytes text = fixture_read(names[i % ARRAY_SIZE(names)]);
		for (size_t n = 0; n < i % 7; n++) {
			seed = seed * 1664525 + 1013904223;
			text.data[seed % text.len] = (char)(seed >> 24);
		}
		seed = seed * 1664525 + 1013904223;
		struct section *section = read_text(text.data, seed % (text.len + 1));
		assert_non_null(section);
		section_unref(section);
		bytes_done(&text);
	}
}

/* Adds the tools' answers from a file to a snapshot. */
static void add_tools(struct snapshot *snapshot, const char *name)
{
	snapshot_add_tools(snapshot, 1);
	snapshot->tools[0] = (struct snapshot_source){
		.name = "this node",
		.kind = "local",
		.section_kind = SECTION_TOOLS,
		.section = read_file(name),
		.status = { .state = FETCH_OK },
	};
}

static void sbd_fences_only_nodes_that_read_their_slots(UNUSED void **state)
{
	static const struct {
		const char *node;
		const char *limit; /* stonith-timeout */
		int8_t works;
		const char *words;
	} rows[] = {
		{ "ber1", "60", TRI_TRUE, "slot is clear" },
		{ "ber2", "60", TRI_FALSE,
		  "\"reset\" from ber1; sbd has not started on this node" },
		{ "ber3", "60", TRI_FALSE, "sbd was stopped on this node" },
		{ "ber9", "60", TRI_FALSE, "has no slot for this node" },
		{ "ber1", "15s", TRI_FALSE, "SBD takes 20s (msgwait)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		struct bytes cib = { 0 };
		builder_node(b, rows[i].node, "1", PCMK_NODE_MEMBER);
		builder_node(b, "other", "2", PCMK_NODE_MEMBER);
		builder_resource(b, NULL, PCMK_PRIMITIVE, "sbd", "stonith:external/sbd");
		bytes_printf(&cib,
			     "<crm_config><cluster_property_set><nvpair name='stonith-timeout' "
			     "value='%s'/></cluster_property_set></crm_config><resources>"
			     "<primitive id='sbd' class='stonith' type='external/sbd'>"
			     "<instance_attributes><nvpair name='pcmk_host_list' value='%s'/>"
			     "</instance_attributes></primitive></resources>",
			     rows[i].limit, rows[i].node);
		builder_cib(b, cib.data);
		bytes_done(&cib);
		struct snapshot *snapshot = builder_snapshot(b);
		add_tools(snapshot, "tools/storage.txt");
		assert_true(node_tools_are_wanted(snapshot));
		struct cluster *cluster = recorded_cluster(snapshot);
		struct arena *arena = arena_new();
		const struct fencing fencing = fencing_find(cluster, cluster->cib, arena);
		const struct fencing_answer answer =
			fencing_of_node(&fencing, cluster_node_find(cluster, rows[i].node));
		const char *proof = fencing_proof(&fencing, &answer);
		if (answer.works != rows[i].works || strstr(proof, "SBD") == NULL)
			print_message("%s: %s (%s)\n", rows[i].node, answer.text, proof);
		assert_int_equal(answer.works, rows[i].works);
		assert_non_null(strstr(i == 0 ? proof : answer.text, rows[i].words));
		/* A fault of fencing is also a problem of that node. */
		struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
		bool told = false;
		for (size_t p = 0; p < problems->count; p++)
			told = told ||
			       (strcmp(problems->items[p].code, "node-not-fenceable") == 0 &&
				strstr(problems->items[p].text, rows[i].words) != NULL);
		assert_int_equal(told, rows[i].works == TRI_FALSE);
		problems_free(problems);
		arena_free(arena);
		cluster_free(cluster);
	}
}

static void metrics_have_the_names_of_the_exporter(UNUSED void **state)
{
	static const char *const lines[] = {
		"ha_cluster_drbd_resources{disk_state=\"uptodate\",node=\"ber1.example\","
		"resource=\"spool\",role=\"Primary\",volume=\"0\"} 1\n",
		"ha_cluster_drbd_connections{node=\"ber1.example\",peer_disk_state="
		"\"inconsistent\","
		"peer_node_id=\"1\",peer_role=\"Secondary\",resource=\"photos\",volume=\"0\"} 1\n",
		"ha_cluster_drbd_written{node=\"ber1.example\",resource=\"spool\",volume=\"0\"} "
		"4096\n",
		"ha_cluster_drbd_quorum{node=\"ber1.example\",resource=\"queue\",volume=\"0\"} 1\n",
		"ha_cluster_drbd_connections_sync{node=\"ber1.example\",peer_node_id=\"1\","
		"resource=\"spool\",volume=\"0\"} 99.5\n",
		"ha_cluster_sbd_devices{device=\"/dev/disk/by-id/wwn-0xa1\",status=\"healthy\"} "
		"1\n",
		"ha_cluster_sbd_timeouts{device=\"/dev/disk/by-id/wwn-0xa1\",type=\"msgwait\"} "
		"20\n",
	};
	struct snapshot *snapshot = builder_snapshot(builder_new());
	add_tools(snapshot, "tools/storage.txt");
	const struct world_cluster wc = { .snapshot = snapshot };
	const struct world world = { .clusters = &wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	char *text = report_text(&world, "prometheus");
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		if (strstr(text, lines[i]) == NULL)
			fail_msg("%s is not in %s", lines[i], text);
	}
	/* A value that DRBD does not report is left out. */
	assert_null(strstr(text, "_drbd_written{node=\"ber1.example\",resource=\"photos\""));
	free(text);
	snapshot_unref(snapshot);
}

/* The scores of both nodes are good: only the output of drbdsetup shows a fault. */
static void drbd_is_judged_by_the_status_of_its_primary(UNUSED void **state)
{
	static const struct {
		const char *resource;
		enum application_class class;
		const char *sync;
		const char *words;
	} rows[] = {
		{ "spool", APPLICATION_HEALTHY, "UpToDate", "ber2 could take over" },
		{ "photos", APPLICATION_TRANSITIONAL, "Inconsistent", "41% done, 1m 35s left" },
		{ "ledger", APPLICATION_UNPROTECTED, "DUnknown", "StandAlone" },
		{ "queue", APPLICATION_NOT_SERVED, "Outdated", "DRBD is suspended (fencing)" },
		{ "unheard", APPLICATION_HEALTHY, "10000", "ber2 could take over" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		struct bytes cib = { 0 };
		struct pcmk_resource *clone =
			builder_resource(b, NULL, PCMK_CLONE, "disk-clone", NULL);
		clone->promotable = true;
		for (int n = 1; n <= 2; n++) {
			const char *name = n == 1 ? "ber1" : "ber2";
			struct pcmk_node *node = builder_node(b, name, name, PCMK_NODE_MEMBER);
			struct pcmk_resource *r = builder_resource(b, clone, PCMK_PRIMITIVE, "disk",
								   "ocf:linbit:drbd");
			builder_run(b, r, n == 1 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED, name);
			builder_attribute(b, node, "master-disk", "10000");
		}
		bytes_printf(&cib,
			     "<resources><clone id='disk-clone'><primitive id='disk' class='ocf' "
			     "provider='linbit' type='drbd'><instance_attributes>"
			     "<nvpair name='drbd_resource' value='%s'/></instance_attributes>"
			     "</primitive></clone></resources>",
			     rows[i].resource);
		builder_cib(b, cib.data);
		bytes_done(&cib);
		struct snapshot *snapshot = builder_snapshot(b);
		add_tools(snapshot, "tools/storage.txt");
		struct cluster *cluster = recorded_cluster(snapshot);
		const struct application *a = &cluster->applications[0];
		if (a->class != rows[i].class || strstr(a->text, rows[i].words) == NULL)
			print_message("%s: %s: %s\n", rows[i].resource,
				      application_class_word(a->class), a->text);
		assert_int_equal(a->class, rows[i].class);
		assert_non_null(strstr(a->text, rows[i].words));
		assert_string_equal(a->nodes[1].sync, rows[i].sync);
		cluster_free(cluster);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(storage_and_sbd_are_read),
		cmocka_unit_test(a_quorum_device_and_tickets_are_read),
		cmocka_unit_test(all_forms_of_drbdsetup_are_read),
		cmocka_unit_test(only_the_last_handshake_of_a_device_shows_a_split_brain),
		cmocka_unit_test(failures_of_tools_are_reported),
		cmocka_unit_test(damaged_answers_are_read_as_far_as_possible),
		cmocka_unit_test(sbd_fences_only_nodes_that_read_their_slots),
		cmocka_unit_test(metrics_have_the_names_of_the_exporter),
		cmocka_unit_test(drbd_is_judged_by_the_status_of_its_primary),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
