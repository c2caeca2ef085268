/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the names of nodes resolve to: how it is asked and read, and what the join makes of it. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/mem.h"
#include "collectors/collector.h"
#include "engine/list.h"
#include "model/names.h"
#include "support/builder.h"
#include "support/fake_io.h"
#include "support/recorded.h"
#include "support/test.h"

static struct section *read_text(const char *text, int exit_status, struct error *err)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_ADDRESSES,
					      .subject = "ctl1" };
	const struct outcome outcome = { .transport = TRANSPORT_OK, .exit_status = exit_status };
	return collector_parse(collector_for(SECTION_ADDRESSES), &source, text, strlen(text),
			       &outcome, err);
}

static void each_address_is_read_once(UNUSED void **state)
{
	struct error err = { "" };
	struct section *section = read_text("10.2.0.1        STREAM ctl1\n"
					    "10.2.0.1        DGRAM  \n"
					    "10.2.0.1        RAW    \n"
					    "2001:db8::1     STREAM \n"
					    "not an address\n"
					    "10.2.0.9 STREAM",
					    0, &err);
	const struct addresses *addresses = section->data.addresses;
	assert_string_equal(addresses->name, "ctl1");
	assert_int_equal(addresses->count, 3);
	assert_string_equal(addresses->items[0], "10.2.0.1");
	assert_string_equal(addresses->items[1], "2001:db8::1");
	assert_string_equal(addresses->items[2], "10.2.0.9");
	section_unref(section);
}

static void a_name_that_is_not_known_is_an_answer(UNUSED void **state)
{
	struct error err = { "" };
	struct section *section = read_text("", 2, &err);
	assert_non_null(section);
	assert_int_equal(section->data.addresses->count, 0);
	section_unref(section);
	assert_null(read_text("", 1, &err));
	assert_null(read_text("", 127, &err));
	assert_string_equal(err.text, "exit status 127");
}

static void a_name_is_one_argument_where_the_cluster_is(UNUSED void **state)
{
	static const struct {
		enum source_kind kind;
		const char *name;
		bool can;
	} rows[] = {
		{ SOURCE_LOCAL, "ctl1", true }, { SOURCE_SSH, "a b;$(c)", true },
		{ SOURCE_LOCAL, "-s", false },  { SOURCE_LOCAL, "", false },
		{ SOURCE_FILE, "ctl1", false }, { SOURCE_CIB, "ctl1", false },
		{ SOURCE_EXEC, "ctl1", false },
	};
	const struct collector *collector = collector_for(SECTION_ADDRESSES);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err = { "" };
		struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
		struct arena *arena = arena_new();
		const struct source source = { .kind = rows[i].kind, .subject = rows[i].name };
		assert_int_equal(collector->request(&source, arena, requests, &err), rows[i].can);
		if (rows[i].can) {
			assert_int_equal(requests[0].effect, EFFECT_READ);
			assert_string_equal(requests[0].argv[1], "ahosts");
			assert_string_equal(requests[0].argv[2], rows[i].name);
			assert_null(requests[0].argv[3]);
		}
		arena_free(arena);
	}
}

/* What a name resolves to; ends with NULL. */
struct name {
	const char *name;
	const char *addresses[4];
};

static struct section *section_of(const struct name *name)
{
	struct arena *arena = arena_new();
	struct addresses *addresses = arena_alloc(arena, sizeof(*addresses));
	*addresses = (struct addresses){ .name = name->name, .items = name->addresses };
	while (name->addresses[addresses->count] != NULL)
		addresses->count++;
	struct section *section = section_new(SECTION_ADDRESSES, arena);
	section->data.addresses = addresses;
	return section;
}

static struct cluster *join(struct builder *b, const struct name *names, size_t count)
{
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->addresses = xcalloc(count, sizeof(struct section *));
	for (size_t i = 0; i < count; i++)
		snapshot->addresses[snapshot->address_count++] = section_of(&names[i]);
	return recorded_cluster(snapshot);
}

static void server(struct builder *b, const char *name, const char *address)
{
	builder_row(b, HAP_SERVER, "web", name, "UP")->texts[HAP_ADDR] = address;
}

static const char *node_of(const struct cluster *cluster, size_t row)
{
	size_t node = cluster->proxies[row].node;
	return node == CLUSTER_NONE ? "" : cluster->nodes[node].name;
}

static void servers_are_placed_by_what_names_resolve_to(UNUSED void **state)
{
	static const struct name names[] = {
		{ "ctl1", { "10.2.0.1", "127.0.1.1", "10.2.0.7", NULL } },
		{ "ctl2", { "10.2.0.2", "10.2.0.7", "10.1.0.1", NULL } },
		{ "gone", { "10.2.0.3", NULL } },
	};
	struct builder *b = builder_members("ctl1", "ctl2", NULL);
	builder_corosync_node(b, 1, "ctl1", "10.1.0.1");
	builder_corosync_node(b, 2, "ctl2", "10.1.0.2");
	builder_haproxy(b, "10.2.0.2:9000")->node = NULL;
	server(b, "web1", "10.2.0.1:80");
	server(b, "web2", "10.2.0.2:80");
	server(b, "both", "10.2.0.7:80"); /* two names have it: nobody's */
	server(b, "ring", "10.1.0.1:80"); /* corosync's word goes first */
	server(b, "away", "10.2.0.3:80"); /* of a name that is no node's */
	server(b, "here", "127.0.1.1:80"); /* everybody has it: that of the HAProxy's own node */
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct cluster *cluster = join(b, names, ARRAY_SIZE(names));
	static const char *const wanted[] = { "ctl1", "ctl2", "", "ctl1", "", "" };
	for (size_t i = 0; i < ARRAY_SIZE(wanted); i++)
		assert_string_equal(node_of(cluster, i), wanted[i]);
	assert_int_equal(cluster->unjoined.servers, 3);
	assert_int_equal(cluster->unjoined.instances, 0);
	assert_string_equal(cluster->nodes[cluster->instances[0].node].name, "ctl2");
	cluster_free(cluster);
}

/* nss-myhostname tells every address that a host has now for its name. */
static void an_address_that_a_resource_brings_along_is_no_nodes_own(UNUSED void **state)
{
	static const struct name names[] = { { "ctl1", { "10.2.0.1", "10.2.0.100", NULL } } };
	struct builder *b = builder_members("ctl1", "ctl2", NULL);
	builder_cib(
		b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		   "<instance_attributes id='p'><nvpair id='a' name='ip' value='10.2.0.100'/>"
		   "</instance_attributes></primitive></resources>");
	builder_haproxy(b, "10.2.0.100:9000")->node = NULL;
	server(b, "web1", "10.2.0.1:80");
	server(b, "away", "10.2.0.100:80");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct cluster *cluster = join(b, names, ARRAY_SIZE(names));
	assert_string_equal(node_of(cluster, 0), "ctl1");
	assert_string_equal(node_of(cluster, 1), "");
	assert_int_equal(cluster->unjoined.instances, 1);
	cluster_free(cluster);
}

static void a_server_that_is_named_as_a_node_needs_no_address(UNUSED void **state)
{
	static const struct name names[] = { { "ctl1", { "10.2.0.1", NULL } } };
	struct builder *b = builder_members("ctl1", "ctl2", NULL);
	builder_haproxy(b, "lb");
	server(b, "ctl2", "10.2.0.1:80");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct cluster *cluster = join(b, names, ARRAY_SIZE(names));
	assert_string_equal(node_of(cluster, 0), "ctl2");
	cluster_free(cluster);
}

/* Names that are looked up, on the fake clock. */
struct asking {
	struct fake_io *fake;
	struct query_scheduler scheduler;
	struct source source;
	struct addresses_asked *asked;
	struct cluster *cluster; /* with a server whose address is nobody's */
};

static void asking_begin(struct asking *a, enum source_kind kind)
{
	struct builder *b =
		builder_members("ctl1", "c2", "c3", "c4", "c5", "c6", "c7", "c8", "c9", NULL);
	builder_haproxy(b, "lb");
	server(b, "web1", "10.2.0.1:80");
	*a = (struct asking){
		.fake = fake_io_new(),
		.source = { .kind = kind, .section = SECTION_PACEMAKER, .name = "pacemaker" },
		.cluster = builder_join(b, NULL, 0),
	};
	query_start_alone(&a->scheduler, fake_io_get(a->fake));
	a->scheduler.polling.once = true;
	a->asked = addresses_new(&a->source, &a->scheduler);
}

static void asking_end(struct asking *a)
{
	query_done(&a->scheduler);
	addresses_follow_up.free(a->asked);
	cluster_free(a->cluster);
	fake_io_free(a->fake);
}

static void what_is_given_up_begins_no_round(UNUSED void **state)
{
	struct asking a;
	asking_begin(&a, SOURCE_LOCAL);
	addresses_follow_up.joined(a.asked, a.cluster);
	assert_false(query_is_settled(&a.scheduler));
	asking_end(&a);

	asking_begin(&a, SOURCE_LOCAL);
	query_give_up(&a.scheduler, "no answer");
	addresses_follow_up.joined(a.asked, a.cluster);
	assert_true(query_is_settled(&a.scheduler));
	asking_end(&a);
}

static void a_dead_name_server_costs_one_timeout(UNUSED void **state)
{
	struct asking a;
	asking_begin(&a, SOURCE_LOCAL);
	fake_io_reply(a.fake, "getent", (struct fake_reply){ .delay_ms = FAKE_IO_NEVER });
	addresses_follow_up.joined(a.asked, a.cluster);
	fake_io_advance(a.fake, 2999);
	assert_false(query_is_settled(&a.scheduler));
	fake_io_advance(a.fake, 1);
	assert_true(query_is_settled(&a.scheduler));
	assert_int_equal(fake_io_count(a.fake, "getent"), 4);
	asking_end(&a);
}

/* What is asked may be elsewhere by the time that a round begins. */
static void names_are_looked_up_where_the_source_is_by_now(UNUSED void **state)
{
	struct asking a;
	asking_begin(&a, SOURCE_EXEC);
	fake_io_reply(a.fake, "getent*ctl1",
		      (struct fake_reply){ .output = "10.2.0.1 STREAM ctl1\n" });
	a.source.kind = SOURCE_LOCAL;
	addresses_follow_up.joined(a.asked, a.cluster);
	fake_io_advance(a.fake, 0);
	struct snapshot *snapshot = snapshot_new(0);
	addresses_follow_up.publish(a.asked, snapshot);
	assert_int_equal(snapshot->address_count, 1);
	assert_string_equal(snapshot->addresses[0]->data.addresses->items[0], "10.2.0.1");
	snapshot_unref(snapshot);
	asking_end(&a);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_address_is_read_once),
		cmocka_unit_test(a_name_that_is_not_known_is_an_answer),
		cmocka_unit_test(a_name_is_one_argument_where_the_cluster_is),
		cmocka_unit_test(servers_are_placed_by_what_names_resolve_to),
		cmocka_unit_test(an_address_that_a_resource_brings_along_is_no_nodes_own),
		cmocka_unit_test(a_server_that_is_named_as_a_node_needs_no_address),
		cmocka_unit_test(what_is_given_up_begins_no_round),
		cmocka_unit_test(a_dead_name_server_costs_one_timeout),
		cmocka_unit_test(names_are_looked_up_where_the_source_is_by_now),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
