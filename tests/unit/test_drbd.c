/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* DRBD's own state outranks the promotion scores, in the formats of DRBD 8.4 and 9, and as either node reports it. */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "model/application.h"
#include "model/cluster.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/test.h"

/* Node "a" is the primary, "b" the secondary. */
struct scene {
	const char *from; /* the node on which drbdsetup runs */
	const char *connection;
	const char *replication;
	const char *disk;
	const char *peer_disk;
	const char *score; /* of "b" */
	bool fenced;
	enum application_class class;
	const char *words;
};

static void print_events(const struct scene *s, struct bytes *out)
{
	const char *name = strcmp(s->connection, "StandAlone") == 0 ? "" : " conn-name:peer";
	bytes_printf(out,
		     "exists resource name:r0 role:%s suspended:no\n"
		     "exists connection name:r0 peer-node-id:0%s connection:%s role:Unknown\n"
		     "exists device name:r0 volume:0 minor:7 disk:%s\n"
		     "exists peer-device name:r0 peer-node-id:0%s volume:0 replication:%s "
		     "peer-disk:%s resync-suspended:no\nexists -\n",
		     s->from[0] == 'a' ? "Primary" : "Secondary", name, s->connection, s->disk,
		     name, s->replication, s->peer_disk);
}

static void print_json(const struct scene *s, struct bytes *out)
{
	bool primary = s->from[0] == 'a';
	bytes_printf(out,
		     "[{\"name\":\"r0\",\"role\":\"%s\",\"devices\":[{\"volume\":0,"
		     "\"disk-state\":\"%s\",\"client\":false}],\"connections\":[{\"name\":\"%s\","
		     "\"connection-state\":\"%s\",\"peer_devices\":[{\"volume\":0,"
		     "\"replication-state\":\"%s\",\"peer-disk-state\":\"%s\"}]}]}]\n",
		     primary ? "Primary" : "Secondary", s->disk,
		     primary ? "b.example" : "a.example", s->connection, s->replication,
		     s->peer_disk);
}

static struct snapshot *build(const struct scene *s)
{
	struct builder *b = builder_new();
	struct bytes cib = { 0 };
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "disk-clone", NULL);
	clone->promotable = true;
	for (int i = 0; i < 2; i++) {
		const char *name = i == 0 ? "a" : "b";
		struct pcmk_node *node = builder_node(b, name, name, PCMK_NODE_MEMBER);
		builder_run(b,
			    builder_resource(b, clone, PCMK_PRIMITIVE, "disk", "ocf:linbit:drbd"),
			    i == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED, name);
		builder_attribute(b, node, "master-disk", i == 0 ? "10000" : s->score);
	}
	bytes_printf(&cib,
		     "<resources><clone id='disk-clone'><primitive id='disk' class='ocf' "
		     "provider='linbit' type='drbd'><instance_attributes>"
		     "<nvpair name='drbd_resource' value='r0'/></instance_attributes>"
		     "</primitive></clone></resources><constraints>%s</constraints>",
		     s->fenced ? "<rsc_location id='drbd-fence-by-handler-r0-disk-clone' "
				 "rsc='disk-clone'><rule id='r' role='Master' score='-INFINITY'>"
				 "<expression id='e' attribute='#uname' operation='ne' value='a'/>"
				 "</rule></rsc_location>"
			       : "");
	builder_cib(b, cib.data);
	bytes_done(&cib);
	return builder_snapshot(b);
}

/* `age_ms`: how long before the status and the CIB drbdsetup ran. */
static void check(const struct scene *s, void (*print)(const struct scene *, struct bytes *),
		  int64_t age_ms, enum fetch_state state)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_TOOLS };
	struct bytes text = { 0 };
	struct error err;
	bytes_printf(&text, "@holter node %s\n@holter drbd\n", s->from);
	print(s, &text);
	bytes_append_string(&text, "@holter end 0\n");
	struct snapshot *snapshot = build(s);
	snapshot->cib->taken_wall_ms = BUILDER_NOW_MS;
	snapshot_add_tools(snapshot, 1);
	snapshot->tools[0] = (struct snapshot_source){
		.name = "this node",
		.kind = "local",
		.section_kind = SECTION_TOOLS,
		.section = collector_parse(collector_for(SECTION_TOOLS), &source, text.data,
					   text.len, NULL, &err),
		.status = { .state = state },
	};
	assert_non_null(snapshot->tools[0].section);
	snapshot->tools[0].section->taken_wall_ms = BUILDER_NOW_MS - age_ms;
	struct cluster *cluster = recorded_cluster(snapshot);
	const struct application *a = &cluster->applications[0];
	if (a->class != s->class || strstr(a->text, s->words) == NULL)
		fail_msg("expected \"%s\" from %s, got %s: %s", s->words, s->from,
			 application_class_word(a->class), a->text);
	cluster_free(cluster);
	bytes_done(&text);
}

#define GOOD "UpToDate"

static void each_state_is_named_from_either_node(UNUSED void **state)
{
	static const struct scene scenes[] = {
		{ "a", "Connected", "Established", GOOD, GOOD, "10", false, APPLICATION_HEALTHY,
		  "b could take over" },
		{ "b", "Connected", "Established", GOOD, GOOD, "1000", false, APPLICATION_HEALTHY,
		  "b could take over" },
		{ "a", "Connected", "Established", GOOD, GOOD, "10000", true,
		  APPLICATION_UNPROTECTED, "leftover" },
		{ "b", "Connected", "Established", GOOD, GOOD, "10000", true,
		  APPLICATION_UNPROTECTED, "leftover" },
		{ "a", "StandAlone", "Off", GOOD, "Outdated", "10000", true,
		  APPLICATION_UNPROTECTED, "split brain" },
		{ "b", "StandAlone", "Off", GOOD, "DUnknown", "10000", false,
		  APPLICATION_UNPROTECTED, "split brain" },
		{ "a", "Connecting", "Off", GOOD, "Outdated", "10000", true,
		  APPLICATION_UNPROTECTED, "link to b is down" },
		{ "b", "Connecting", "Off", GOOD, "DUnknown", "10000", false,
		  APPLICATION_UNPROTECTED, "link to b is down" },
		{ "a", "Connected", "Established", GOOD, "Outdated", "10000", true,
		  APPLICATION_UNPROTECTED, "b is not up to date (Outdated)" },
		{ "b", "Connected", "Behind", "Outdated", GOOD, "10000", false,
		  APPLICATION_UNPROTECTED, "b is not up to date (Outdated)" },
		{ "a", "Connected", "Established", GOOD, "Diskless", "10", true,
		  APPLICATION_UNPROTECTED, "disk on b has failed" },
		{ "b", "Connected", "Established", "Diskless", GOOD, "10000", false,
		  APPLICATION_UNPROTECTED, "disk on b has failed" },
		{ "a", "Connected", "Established", "Diskless", GOOD, "10000", false,
		  APPLICATION_DEGRADED, "disk on a has failed" },
		{ "b", "Connected", "Established", GOOD, "Diskless", "10000", false,
		  APPLICATION_DEGRADED, "disk on a has failed" },
		{ "a", "Connected", "Established", "Diskless", GOOD, "10000", true,
		  APPLICATION_UNPROTECTED, "DRBD's fencing constraint prevents b" },
		{ "a", "Connected", "SyncSource", GOOD, "Inconsistent", "10000", true,
		  APPLICATION_TRANSITIONAL, "b is resyncing" },
		{ "b", "Connected", "SyncTarget", "Inconsistent", GOOD, "1000", true,
		  APPLICATION_TRANSITIONAL, "b is resyncing" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++) {
		check(&scenes[i], print_events, 0, FETCH_OK);
		check(&scenes[i], print_json, 0, FETCH_OK);
	}
}

static void an_old_report_does_not_hide_a_new_fault(UNUSED void **state)
{
	static const struct scene fenced = { "a",
					     "Connected",
					     "Established",
					     GOOD,
					     GOOD,
					     "10000",
					     true,
					     APPLICATION_UNPROTECTED,
					     "its data may be outdated" };
	static const struct scene scored = { "a",
					     "Connected",
					     "Established",
					     GOOD,
					     GOOD,
					     "1000",
					     false,
					     APPLICATION_UNPROTECTED,
					     "disconnected from the primary" };
	check(&fenced, print_events, 1000, FETCH_OK);
	check(&fenced, print_events, 0, FETCH_FAILED);
	check(&scored, print_events, 40000, FETCH_OK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_state_is_named_from_either_node),
		cmocka_unit_test(an_old_report_does_not_hide_a_new_fault),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
