/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <locale.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/wording/impact.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/words.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/remedies.h"
#include "support/test.h"
#include "support/worlds.h"
#include "views/table_rows.h"

/* Every table. */

static void tables_and_columns_are_found_by_name(void **state)
{
	for (size_t t = 0; t < table_count; t++) {
		for (size_t other = 0; other < t; other++)
			assert_string_not_equal(tables[other]->name, tables[t]->name);
		for (size_t i = 0; i < tables[t]->column_count; i++) {
			const struct column *column = &tables[t]->columns[i];
			assert_ptr_equal(table_column(tables[t], column->name), column);
			assert_true(column->priority >= 1);
			assert_true(column->max_width == 0 ||
				    column->max_width >= column->min_width);
			assert_true(text_width(column->title) <= column->min_width ||
				    column->weight > 0 ||
				    text_width(column->title) <= column->max_width);
		}
	}
	assert_null(table_column(&nodes_table, "trunk"));
}

static void a_node_attribute_is_a_column(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_node *node = builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
	builder_attribute(b, node, "rack", "B7");
	builder_cib(b, "<nodes><node id='2' uname='n2'><instance_attributes>"
		       "<nvpair name='rack' value='C1'/></instance_attributes></node></nodes>");
	struct built built = built_new(b);
	char scratch[SCRATCH_SIZE];
	const struct column *column = table_column(&nodes_table, "@rack");
	assert_ptr_equal(table_column(&nodes_table, "@rack"), column);
	assert_string_equal(column->title, "@rack");
	assert_string_equal(column->get(&built.wc, 0, 0, scratch).text, "B7");
	assert_string_equal(column->get(&built.wc, 1, 0, scratch).text, "C1");
	struct field none = table_column(&nodes_table, "@row")->get(&built.wc, 0, 0, scratch);
	assert_int_equal(none.type, FIELD_NONE);
	assert_null(table_column(&nodes_table, "@"));
	assert_null(table_column(&resources_table, "@rack"));
	/* Without names there are none again. */
	nodes_table.name_column(NULL);
	assert_int_equal(column->get(&built.wc, 0, 0, scratch).type, FIELD_NONE);
	built_done(&built);
}

static void tables_are_empty_before_anything_was_read(void **state)
{
	struct snapshot *snapshot = snapshot_new(0);
	const struct world_cluster wc = { .name = "test", .snapshot = snapshot };
	for (size_t t = 0; t < table_count; t++)
		assert_int_equal(tables[t]->count(&wc), 0);
	snapshot_unref(snapshot);
}

static void every_cell_of_a_hostile_cluster_can_be_read(void **state)
{
	struct built built = built_new(world_hostile());
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	for (size_t t = 0; t < table_count; t++) {
		size_t rows = tables[t]->count(&built.wc);
		if (tables[t] != &problems_table && tables[t] != &events_table &&
		    tables[t] != &leftovers_table && tables[t] != &applications_table &&
		    !tables[t]->of_world)
			assert_true(rows > 0);
		for (size_t row = 0; row < rows; row++) {
			struct column_content content[TABLE_COLUMNS_MAX] = { { 0, 0 } };
			assert_non_null(tables[t]->key(&built.wc, row, scratch));
			assert_true(tables[t]->mark(&built.wc, row) < MARK_COUNT);
			for (size_t i = 0; i < tables[t]->column_count; i++) {
				struct field field = tables[t]->columns[i].get(
					&built.wc, row, BUILDER_NOW_MS, scratch);
				if (field.type != FIELD_NONE)
					assert_non_null(field_text(&field, buffer));
			}
			table_measure(tables[t], &built.wc, row, BUILDER_NOW_MS, content);
		}
	}
	built_done(&built);
}

static void keys_are_unique(void **state)
{
	struct builder *b = builder_new();
	for (int i = 0; i < 3; i++) {
		static const char *const names[] = { "n1", "n2", "n3" };
		builder_node(b, names[i], names[i], PCMK_NODE_MEMBER);
		builder_link(b, builder_corosync_node(b, i + 1, names[i], names[i]), 0, true);
		builder_ban(b, "same-rule", "r", names[i]);
	}
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "c", NULL);
	for (int i = 0; i < 3; i++)
		builder_resource(b, clone, PCMK_PRIMITIVE, "r", "ocf:pacemaker:Dummy");
	builder_haproxy(b, "lb");
	builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN");
	builder_row(b, HAP_LISTENER, "web", "web", "OPEN");
	builder_row(b, HAP_SERVER, "web", "web", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	for (size_t t = 0; t < table_count; t++) {
		size_t rows = tables[t]->count(&built.wc);
		for (size_t a = 0; a < rows; a++) {
			char one[SCRATCH_SIZE];
			char two[SCRATCH_SIZE];
			const char *key = tables[t]->key(&built.wc, a, one);
			for (size_t c = 0; c < a; c++)
				assert_string_not_equal(key, tables[t]->key(&built.wc, c, two));
		}
	}
	built_done(&built);
}

/* HAProxy. */

static void a_backend_stands_before_its_servers(void **state)
{
	static const char *const names[] = { "in", "api", "a", "b", "db", "a", "empty" };
	static const int depths[] = { 0, 0, 1, 1, 0, 1, 0 };
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_FRONTEND, "in", "FRONTEND", "OPEN");
	builder_row(b, HAP_SERVER, "api", "a", "UP");
	builder_row(b, HAP_SERVER, "api", "b", "DOWN");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	builder_row(b, HAP_SERVER, "db", "a", "UP");
	builder_row(b, HAP_BACKEND, "db", "BACKEND", "UP");
	builder_row(b, HAP_BACKEND, "empty", "BACKEND", "UP");
	struct built built = built_new(b);
	bool seen[ARRAY_SIZE(names)] = { false };
	assert_int_equal(proxies_table.count(&built.wc), ARRAY_SIZE(names));
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		size_t index = proxies_row_index(&built.wc, i);
		assert_false(seen[index]);
		seen[index] = true;
		assert_string_equal(built_cell(&built, &proxies_table, i, "name"), names[i]);
		assert_int_equal(proxies_table.depth(&built.wc, i), depths[i]);
	}
	built_done(&built);
}

static void proxy_cells(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	struct hap_row *front = builder_row(b, HAP_FRONTEND, "in", "FRONTEND", "OPEN");
	front->numbers[HAP_SCUR] = 90;
	front->numbers[HAP_SLIM] = 100;
	struct hap_row *server = builder_row(b, HAP_SERVER, "api", "a", "DOWN");
	server->texts[HAP_CHECK_STATUS] = "L7STS";
	server->texts[HAP_LAST_CHK] = "Service Unavailable";
	server->numbers[HAP_CHECK_CODE] = 503;
	server->numbers[HAP_LASTCHG] = 200;
	server->numbers[HAP_ECON] = 3;
	server->numbers[HAP_ERESP] = 4;
	struct hap_row *backend = builder_row(b, HAP_BACKEND, "api", "BACKEND", "DOWN");
	backend->numbers[HAP_SCUR] = 90;
	backend->numbers[HAP_SLIM] = 10; /* fullconn */
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &proxies_table, 0, "load"), "90%");
	assert_string_equal(built_cell(&built, &proxies_table, 0, "session_limit"), "100");
	assert_string_equal(built_cell(&built, &proxies_table, 1, "load"), "");
	assert_string_equal(built_cell(&built, &proxies_table, 1, "session_limit"), "");
	assert_string_equal(built_cell(&built, &proxies_table, 0, "check"), "");
	assert_string_equal(built_cell(&built, &proxies_table, 2, "check"),
			    "L7STS/503 Service Unavailable");
	assert_string_equal(built_cell(&built, &proxies_table, 2, "since"), "3m 20s");
	assert_string_equal(built_cell(&built, &proxies_table, 2, "errors"), "7");
	assert_string_equal(built_cell(&built, &proxies_table, 2, "queue"), "");
	assert_int_equal(proxies_table.mark(&built.wc, 1), MARK_CRITICAL);
	assert_int_equal(proxies_table.mark(&built.wc, 2), MARK_WARNING);
	assert_string_equal(built_cell(&built, &services_table, 0, "servers"), "0/1");
	assert_int_equal(services_table.mark(&built.wc, 0), MARK_CRITICAL);
	built_done(&built);
}

/* The cell has a short form if the names do not fit; a report has all names. */
static void the_nodes_of_a_clone_have_a_short_form(void **state)
{
	static const struct {
		size_t running;
		int8_t unclean; /* the first node */
		const char *shorter;
	} cases[] = { { 3, TRI_FALSE, "all 3" },
		      { 2, TRI_FALSE, "without ctl3" },
		      { 1, TRI_FALSE, NULL },
		      { 3, TRI_TRUE, NULL } };
	static const char *const names[] = { "ctl1", "ctl2", "ctl3" };
	size_t column = (size_t)(table_column(&resources_table, "nodes") - resources_table.columns);
	char scratch[SCRATCH_SIZE];
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		for (size_t n = 0; n < ARRAY_SIZE(names); n++)
			builder_node(b, names[n], names[n] + 3, PCMK_NODE_MEMBER)->unclean =
				n == 0 ? cases[i].unclean : TRI_FALSE;
		struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "web", NULL);
		for (size_t n = 0; n < cases[i].running; n++)
			builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "w", NULL),
				    PCMK_ROLE_STARTED, names[n]);
		struct built built = built_new(b);
		const char *shorter = resources_table.shorter(&built.wc, 0, column, 12, scratch);
		if (cases[i].shorter == NULL)
			assert_null(shorter);
		else
			assert_string_equal(shorter, cases[i].shorter);
		if (cases[i].running == 3)
			assert_string_equal(built_cell(&built, &resources_table, 0, "nodes"),
					    "ctl1 ctl2 ctl3");
		built_done(&built);
	}
}

/* A service with a server on each of two nodes; returns the second node. */
static struct pcmk_node *build_service(struct builder *b, const char *first, const char *second)
{
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	struct pcmk_node *n2 = builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
	builder_haproxy(b, "lb1")->node = "n1";
	builder_row(b, HAP_SERVER, "web", "n1", first);
	builder_row(b, HAP_SERVER, "web", "n2", second);
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	return n2;
}

#define ADDRESS(id, last) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='i" id "'><nvpair id='n" id "' name='ip' value='192.0.2." last \
	"'/></instance_attributes></primitive>"
#define ADDRESS_CIB "<resources>" ADDRESS("vip", "5") "</resources>"
#define TIED_CIB(resource, with) \
	ADDRESS_CIB "<constraints><rsc_colocation id='c' rsc='" resource "' with-rsc='" with \
		    "' score='INFINITY'/></constraints>"

/* Users cannot reach a service whose address is down, whatever the state of its servers. */
static void a_service_without_its_address_is_unreachable(void **state)
{
	static const struct {
		const char *cib; /* NULL: not read */
		bool is_up, has_haproxy;
		const char *status;
	} cases[] = {
		{ TIED_CIB("vip", "lb"), false, true, "UNREACHABLE" },
		{ TIED_CIB("lb", "vip"), false, true, "UNREACHABLE" },
		{ TIED_CIB("vip", "lb"), true, true, "UP" },
		/* It is unknown whether the address leads to HAProxy. */
		{ TIED_CIB("vip", "lb"), false, false, "UNREACHABLE?" },
		{ TIED_CIB("vip", "other"), false, true, "UNREACHABLE?" },
		{ ADDRESS_CIB, false, true, "UNREACHABLE?" },
		{ NULL, false, true, "UNREACHABLE?" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		build_service(b, "UP", "UP");
		struct pcmk_resource *vip =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
		if (cases[i].is_up)
			builder_run(b, vip, PCMK_ROLE_STARTED, "n1");
		if (cases[i].has_haproxy)
			builder_run(
				b,
				builder_resource(b, NULL, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
				PCMK_ROLE_STARTED, "n1");
		if (cases[i].cib != NULL)
			builder_cib(b, cases[i].cib);
		struct built built = built_new(b);
		built_judge(&built);
		assert_string_equal(built_cell(&built, &services_table, 0, "status"),
				    cases[i].status);
		assert_int_equal(services_table.mark(&built.wc, 0),
				 strcmp(cases[i].status, "UNREACHABLE") == 0    ? MARK_CRITICAL
				 : strcmp(cases[i].status, "UNREACHABLE?") == 0 ? MARK_UNKNOWN
										: MARK_OK);
		built_done(&built);
	}
}

/* One address may be down, or stopped on purpose. */
static void a_service_may_have_several_addresses(void **state)
{
	(void)state;
	static const struct {
		const char *with; /* the resource that the second address is tied to */
		bool is_up[2], on_purpose[2];
		const char *status;
		enum mark mark;
	} cases[] = {
		{ "lb", { false, true }, { false }, "UNREACHABLE?", MARK_UNKNOWN },
		{ "lb", { false }, { false }, "UNREACHABLE", MARK_CRITICAL },
		/* The address of a file server does not matter for the services. */
		{ "nfs", { false, true }, { false }, "UNREACHABLE", MARK_CRITICAL },
		{ "nfs", { true, false }, { false }, "UP", MARK_OK },
		{ "lb", { false }, { true, true }, "UNREACHABLE", MARK_CRITICAL },
		{ "lb", { false }, { true, false }, "UNREACHABLE", MARK_CRITICAL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		char cib[1024];
		build_service(b, "UP", "UP");
		for (int k = 0; k < 2; k++) {
			struct pcmk_resource *vip =
				builder_resource(b, NULL, PCMK_PRIMITIVE, k == 0 ? "vip" : "vip2",
						 "ocf:heartbeat:IPaddr2");
			vip->target_role = cases[i].on_purpose[k] ? "Stopped" : NULL;
			if (cases[i].is_up[k])
				builder_run(b, vip, PCMK_ROLE_STARTED, "n1");
		}
		for (int k = 0; k < 2; k++)
			builder_run(b,
				    builder_resource(b, NULL, PCMK_PRIMITIVE, k == 0 ? "lb" : "nfs",
						     k == 0 ? "systemd:haproxy" : "systemd:nfs"),
				    PCMK_ROLE_STARTED, "n1");
		snprintf(cib, sizeof(cib),
			 "<resources>" ADDRESS("vip", "5")
				 ADDRESS("vip2", "6") "</resources><constraints>"
						      "<rsc_colocation id='c' rsc='vip' "
						      "with-rsc='lb' score='INFINITY'/>"
						      "<rsc_colocation id='d' rsc='vip2' "
						      "with-rsc='%s' score='INFINITY'/>"
						      "</constraints>",
			 cases[i].with);
		builder_cib(b, cib);
		struct built built = built_new(b);
		built_judge(&built);
		assert_string_equal(built_cell(&built, &services_table, 0, "status"),
				    cases[i].status);
		assert_int_equal(services_table.mark(&built.wc, 0), cases[i].mark);
		built_done(&built);
	}
}

/* A frontend that says where it listens is reached by that address alone. */
static void an_address_that_is_down_leaves_the_services_of_others(void **state)
{
	struct builder *b = builder_new();
	static const char *const names[] = { "web", "api" };
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	builder_haproxy(b, "lb1")->node = "n1";
	for (int i = 0; i < 2; i++) {
		builder_row(b, HAP_FRONTEND, names[i], "FRONTEND", "OPEN")->texts[HAP_ADDR] =
			i == 0 ? "192.0.2.5:443" : "192.0.2.6:443";
		builder_row(b, HAP_SERVER, names[i], "n1", "UP");
		builder_row(b, HAP_BACKEND, names[i], "BACKEND", "UP");
	}
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip2", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n1");
	builder_cib(b, "<resources>" ADDRESS("vip", "5") ADDRESS("vip2", "6") "</resources>");
	struct built built = built_new(b);
	built_judge(&built);
	assert_string_equal(built_cell(&built, &services_table, 0, "status"), "UNREACHABLE");
	assert_string_equal(built_cell(&built, &services_table, 1, "status"), "UP");
	assert_string_equal(built.problems->users, "web is unreachable: VIP 192.0.2.5 is down");
	built_done(&built);
}

/* Of services with long names that are all unreachable the verdict has their number. */
static void services_with_long_names_are_counted(void **state)
{
	static const char *const names[] = { "keystone_public", "orchestration", "block_storage" };
	struct builder *b = builder_new();
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	builder_haproxy(b, "lb1")->node = "n1";
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		builder_row(b, HAP_SERVER, names[i], "n1", "UP");
		builder_row(b, HAP_BACKEND, names[i], "BACKEND", "UP");
	}
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
		    PCMK_ROLE_STARTED, "n1");
	builder_cib(b, TIED_CIB("vip", "lb"));
	struct built built = built_new(b);
	built_judge(&built);
	assert_string_equal(built.problems->users,
			    "all 3 services are unreachable: VIP 192.0.2.5 is down");
	assert_string_equal(impact_short(&built.problems->impact, built.problems->arena),
			    "all 3 services are unreachable");
	built_done(&built);
}

/* An address may be up unless Pacemaker knows that it is down. */
static void an_address_that_may_be_up_is_not_called_down(void **state)
{
	static const struct {
		int8_t online, quorate, managed;
		enum mark mark;
	} cases[] = {
		{ TRI_FALSE, TRI_TRUE, TRI_TRUE, MARK_CRITICAL },
		{ TRI_TRUE, TRI_TRUE, TRI_TRUE, MARK_OK }, /* unclean, but it still runs */
		{ TRI_FALSE, TRI_FALSE, TRI_TRUE, MARK_UNKNOWN }, /* the others may have it */
		{ TRI_FALSE, TRI_TRUE, TRI_FALSE, MARK_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		struct pcmk_node *n2 = build_service(b, "UP", "UP");
		n2->unclean = TRI_TRUE;
		n2->online = cases[i].online;
		builder_pacemaker(b)->quorate = cases[i].quorate;
		struct pcmk_resource *vip =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
		vip->managed = cases[i].managed;
		builder_run(b, vip, PCMK_ROLE_STARTED, "n2");
		builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
			    PCMK_ROLE_STARTED, "n2");
		builder_cib(b, TIED_CIB("vip", "lb"));
		struct built built = built_new(b);
		built_judge(&built);
		assert_int_equal(services_table.mark(&built.wc, 0), cases[i].mark);
		built_done(&built);
	}
}

/* No check shows the state of these servers. */
static void an_unchecked_server_on_a_lost_node_is_not_in_use(void **state)
{
	for (int lost = 0; lost <= 1; lost++) {
		struct builder *b = builder_new();
		struct pcmk_node *n2 = build_service(b, "no check", "no check");
		n2->unclean = tri_of(lost);
		n2->online = tri_of(!lost);
		struct built built = built_new(b);
		built_judge(&built);
		struct world world = { .clusters = &built.wc, .count = 1 };
		built.wc.world = &world;
		assert_string_equal(built_cell(&built, &nodes_table, 1, "servers"),
				    lost ? "0/1" : "1/1");
		assert_string_equal(built_cell(&built, &services_table, 0, "servers"),
				    lost ? "at most 1/2" : "2 unchecked");
		assert_string_equal(built_cell(&built, &services_table, 0, "nodes"),
				    lost ? "without n2" : "all 2");
		assert_int_equal(services_table.mark(&built.wc, 0), lost ? MARK_WARNING : MARK_OK);
		assert_string_equal(built_cell(&built, &clusters_table, 0, "servers"),
				    lost ? "1/2" : "2/2");
		built_done(&built);
	}
}

static void a_service_is_in_use_without_checks_and_off_is_no_warning(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "api", "a", "no check");
	builder_row(b, HAP_SERVER, "api", "b", "MAINT");
	builder_row(b, HAP_SERVER, "api", "c", "DRAIN");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &services_table, 0, "servers"), "at most 1/3");
	assert_int_equal(services_table.mark(&built.wc, 0), MARK_OK);
	built_done(&built);
}

/* The rest. */

static void failures_say_what_came_of_them(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_failure *ended = builder_failure(b, "r", "monitor", "n1", 5, 7);
	ended->status = "complete";
	ended->rc_text = "not running";
	ended->interval_ms = 10000;
	ended->last_change = (struct stamp){ .ms = BUILDER_NOW_MS - 5000, .text = "x" };
	struct pcmk_failure *late = builder_failure(b, NULL, "start", "n1", 6, 1);
	late->key = "literal id";
	late->status = "Timed Out";
	late->rc_text = "error";
	late->interval_ms = 0;
	late->last_change = (struct stamp){ .ms = CLOCK_UNKNOWN, .text = "Tue Jan  2 2024" };
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &failures_table, 0, "operation"), "monitor 10s");
	assert_string_equal(built_cell(&built, &failures_table, 0, "result"), "not running");
	assert_string_equal(built_cell(&built, &failures_table, 0, "age"), "5s");
	assert_string_equal(built_cell(&built, &failures_table, 1, "resource"), "literal id");
	assert_string_equal(built_cell(&built, &failures_table, 1, "operation"), "start");
	assert_string_equal(built_cell(&built, &failures_table, 1, "result"), "Timed Out");
	assert_string_equal(built_cell(&built, &failures_table, 1, "when"), "Tue Jan  2 2024");
	assert_string_equal(built_cell(&built, &failures_table, 1, "age"), "");
	built_done(&built);
}

static void marks_of_fencing_bans_and_tickets(void **state)
{
	struct builder *b = builder_new();
	builder_fencing(b, "n1", "success");
	builder_fencing(b, "n1", "failed");
	builder_fencing(b, "n1", "pending");
	builder_fencing(b, "n1", "odd");
	builder_ban(b, "cli-ban-r-on-n1", "r", "n1");
	builder_ban(b, "location-r", "r", "n1");
	builder_ticket(b, "a", "granted");
	builder_ticket(b, "b", "revoked")->last_granted =
		(struct stamp){ .ms = CLOCK_UNKNOWN, .text = "Wed Nov 25 00:22:17 2026" };
	builder_ticket(b, "c", "granted")->standby = TRI_TRUE;
	builder_ticket(b, "d", NULL);
	struct built built = built_new(b);
	static const enum mark fencing[] = { MARK_OK, MARK_CRITICAL, MARK_BUSY, MARK_UNKNOWN };
	static const enum mark bans[] = { MARK_WARNING, MARK_OFF };
	static const enum mark tickets[] = { MARK_OK, MARK_WARNING, MARK_WARNING, MARK_UNKNOWN };
	for (size_t i = 0; i < ARRAY_SIZE(fencing); i++)
		assert_int_equal(fencing_table.mark(&built.wc, i), fencing[i]);
	for (size_t i = 0; i < ARRAY_SIZE(bans); i++)
		assert_int_equal(bans_table.mark(&built.wc, i), bans[i]);
	for (size_t i = 0; i < ARRAY_SIZE(tickets); i++)
		assert_int_equal(tickets_table.mark(&built.wc, i), tickets[i]);
	assert_string_equal(built_cell(&built, &tickets_table, 1, "last_granted"),
			    "Wed Nov 25 00:22:17 2026");
	assert_string_equal(built_cell(&built, &bans_table, 0, "score"), "-INFINITY");
	built_done(&built);
}

static void votes_end_with_the_quorum_device(void **state)
{
	struct builder *b = builder_new();
	builder_corosync_node(b, 1, "n1", "10.0.0.1");
	struct coro_node *lost = builder_corosync_node(b, 2, "", "10.0.0.2");
	lost->member = TRI_FALSE;
	struct coro_qdevice *device = builder_qdevice(b);
	device->casts_vote = TRI_FALSE;
	struct built built = built_new(b);
	assert_int_equal(votes_table.count(&built.wc), 3);
	assert_string_equal(built_cell(&built, &votes_table, 1, "name"), "node 2");
	assert_string_equal(built_cell(&built, &votes_table, 1, "member"), "absent");
	assert_int_equal(votes_table.mark(&built.wc, 1), MARK_WARNING);
	assert_string_equal(built_cell(&built, &votes_table, 2, "name"), "quorum device net");
	assert_string_equal(built_cell(&built, &votes_table, 2, "qdevice"), "casts no vote");
	assert_int_equal(votes_table.mark(&built.wc, 2), MARK_WARNING);
	built_done(&built);
}

static void sources_say_their_age_and_why_they_failed(void **state)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_failed_source(b, "corosync", "ssh", SECTION_COROSYNC, "connection refused");
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &sources_table, 0, "state"), "ok");
	assert_string_equal(built_cell(&built, &sources_table, 0, "took"), "20ms");
	assert_string_equal(built_cell(&built, &sources_table, 0, "reason"), "");
	assert_int_equal(sources_table.mark(&built.wc, 0), MARK_OK);
	assert_string_equal(built_cell(&built, &sources_table, 1, "state"), "failed");
	assert_string_equal(built_cell(&built, &sources_table, 1, "age"), "");
	assert_string_equal(built_cell(&built, &sources_table, 1, "took"), "");
	assert_string_equal(built_cell(&built, &sources_table, 1, "reason"), "connection refused");
	assert_int_equal(sources_table.mark(&built.wc, 1), MARK_CRITICAL);
	built_done(&built);
}

static void consequences_stand_below_their_cause(void **state)
{
	struct remedy_step step = { STEP_SHOWN("c") };
	const struct problem items[] = {
		{ .severity = SEVERITY_CRITICAL,
		  .id = PROBLEM_NODE_UNCLEAN,
		  .about = { .kind = ENTITY_NODE, .name = "n1" },
		  .code = "node-unclean",
		  .subject = "n1",
		  .text = "is unclean",
		  .evidence = "e",
		  .steps = { &step, 1, 1 },
		  .since_ms = BUILDER_NOW_MS - 60000,
		  .cause = PROBLEM_NO_CAUSE },
		{ .severity = SEVERITY_CRITICAL,
		  .id = PROBLEM_RESOURCE_STOPPED,
		  .about = { .kind = ENTITY_RESOURCE, .name = "r" },
		  .code = "resource-stopped",
		  .subject = "r",
		  .text = "stopped",
		  .evidence = "e",
		  .since_ms = -1 },
		{ .severity = SEVERITY_WARNING,
		  .id = PROBLEM_SERVER_DOWN,
		  .about = { .kind = ENTITY_SERVER, .name = "s" },
		  .code = "server-down",
		  .subject = "s",
		  .text = "down",
		  .evidence = "e",
		  .since_ms = -1,
		  .cause = 1 },
		{ .severity = SEVERITY_INFO,
		  .id = PROBLEM_SERVER_MAINT,
		  .code = "server-maint",
		  .subject = "",
		  .text = "maintained",
		  .evidence = "e",
		  .since_ms = -1,
		  .cause = PROBLEM_NO_CAUSE },
	};
	const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	struct snapshot *snapshot = snapshot_new(0);
	const struct built built = {
		.wc = { .name = "test", .snapshot = snapshot, .problems = &problems }
	};
	static const int depths[] = { 0, 1, 2, 0 };
	for (size_t i = 0; i < ARRAY_SIZE(items); i++)
		assert_int_equal(problems_table.depth(&built.wc, i), depths[i]);
	assert_string_equal(built_cell(&built, &problems_table, 0, "since"), "1m");
	assert_string_equal(built_cell(&built, &problems_table, 1, "since"), "");
	assert_string_equal(built_cell(&built, &problems_table, 3, "subject"), "cluster");
	assert_int_equal(problems_table.mark(&built.wc, 3), MARK_INFO);
	snapshot_unref(snapshot);
}

static void every_mark_has_a_glyph_of_one_column(void **state)
{
	for (int mark = 0; mark < MARK_COUNT; mark++) {
		for (int ascii = 0; ascii <= 1; ascii++) {
			const char *glyph = mark_glyph((enum mark)mark, ascii);
			assert_int_equal(text_width(glyph), 1);
			assert_true(text_is_clean(glyph));
			for (int other = 0; other < mark; other++)
				assert_string_not_equal(glyph, mark_glyph((enum mark)other, ascii));
		}
		assert_true((unsigned char)mark_glyph((enum mark)mark, true)[0] < 0x80);
	}
	for (int severity = 0; severity < SEVERITY_COUNT; severity++)
		assert_int_equal(mark_severity(mark_of_severity((enum severity)severity)),
				 severity);
}

/* Which is not in one cell, as a server stands below its backend. */
static void a_server_is_found_by_the_name_that_problems_have(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "api", "node1", "UP");
	builder_row(b, HAP_SERVER, "api", "node2", "UP");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	struct built built = built_new(b);
	struct table_rows rows;
	struct error err;
	table_rows_init(&rows, &proxies_table);
	assert_true(table_rows_filter(&rows, "api/node2", &err));
	table_rows_update(&rows, &built.wc, BUILDER_NOW_MS);
	assert_int_equal(rows.count, 2);
	assert_string_equal(built_cell(&built, &proxies_table, rows.items[0], "name"), "api");
	assert_string_equal(built_cell(&built, &proxies_table, rows.items[1], "name"), "node2");
	table_rows_done(&rows);
	built_done(&built);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_server_is_found_by_the_name_that_problems_have),
		cmocka_unit_test(tables_and_columns_are_found_by_name),
		cmocka_unit_test(a_node_attribute_is_a_column),
		cmocka_unit_test(tables_are_empty_before_anything_was_read),
		cmocka_unit_test(every_cell_of_a_hostile_cluster_can_be_read),
		cmocka_unit_test(keys_are_unique),
		cmocka_unit_test(a_backend_stands_before_its_servers),
		cmocka_unit_test(proxy_cells),
		cmocka_unit_test(the_nodes_of_a_clone_have_a_short_form),
		cmocka_unit_test(a_service_without_its_address_is_unreachable),
		cmocka_unit_test(a_service_may_have_several_addresses),
		cmocka_unit_test(an_address_that_is_down_leaves_the_services_of_others),
		cmocka_unit_test(services_with_long_names_are_counted),
		cmocka_unit_test(an_address_that_may_be_up_is_not_called_down),
		cmocka_unit_test(an_unchecked_server_on_a_lost_node_is_not_in_use),
		cmocka_unit_test(a_service_is_in_use_without_checks_and_off_is_no_warning),
		cmocka_unit_test(failures_say_what_came_of_them),
		cmocka_unit_test(marks_of_fencing_bans_and_tickets),
		cmocka_unit_test(votes_end_with_the_quorum_device),
		cmocka_unit_test(sources_say_their_age_and_why_they_failed),
		cmocka_unit_test(consequences_stand_below_their_cause),
		cmocka_unit_test(every_mark_has_a_glyph_of_one_column),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
