/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The outages of services, from three states of a cluster: healthy, faulty a minute later, and healthy after another minute. */

#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "history/outages/availability.h"
#include "model/network/network.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define MINUTE_MS INT64_C(60000)

#define ADDRESS(id, address) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a" id "'><nvpair id='b" id "' name='ip' value='" address \
	"'/></instance_attributes></primitive>"

/* Zero is healthy. */
struct faults {
	const char *server; /* the status of the only server of "web" */
	const char *stopped; /* "front", the VIP of HAProxy, or "db", which leads elsewhere */
	bool is_disabled; /* that VIP */
	bool is_haproxy_unreadable;
	int64_t hung_s; /* ... because it has not responded for this long */
	bool is_frontend_closed;
	bool is_mysql_down; /* another backend */
	bool is_vip_removed; /* "front", without Pacemaker's knowledge */
	const char *probes; /* their network document */
};

static void add_vip(struct builder *b, const char *id, const struct faults *faults)
{
	struct pcmk_resource *vip =
		builder_resource(b, NULL, PCMK_PRIMITIVE, id, "ocf:heartbeat:IPaddr2");
	if (!same_text(faults->stopped, id))
		builder_run(b, vip, PCMK_ROLE_STARTED, "oak");
	else if (faults->is_disabled)
		vip->target_role = "Stopped";
}

static void change_sources(struct snapshot *snapshot, const struct faults *faults, int64_t at_ms)
{
	struct fetch_status *haproxy = &snapshot->sources[1].status;
	haproxy->confirmed_ms = at_ms - faults->hung_s * 1000;
	if (faults->is_haproxy_unreadable || faults->hung_s > 0)
		haproxy->state = FETCH_FAILED;
	if (faults->hung_s > 0)
		haproxy->failure = FAILURE_LATE;
	if (faults->probes != NULL)
		remedies_add_network(snapshot, NETWORK_PROBES, faults->probes);
	if (faults->is_vip_removed) {
		remedies_add_network(snapshot, "network:oak",
				     "host\toak\tunknown\trunning\t\t\naddress\t192.0.2.101\n");
		remedies_add_network(snapshot, "network:elm",
				     "host\telm\tunknown\tunknown\t\t\naddress\t192.0.2.2\n");
	}
}

static void look(struct availability *availability, int64_t minute, struct faults faults)
{
	struct builder *b = builder_members("oak", "elm", NULL);
	add_vip(b, "front", &faults);
	add_vip(b, "db", &faults);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy"),
		    PCMK_ROLE_STARTED, "oak");
	builder_cib(b,
		    "<resources>" ADDRESS("front", "192.0.2.100")
			    ADDRESS("db", "192.0.2.101") "<primitive id='haproxy' class='systemd' "
							 "type='haproxy'/></resources>"
							 "<constraints><rsc_colocation id='c' "
							 "rsc='front' with-rsc='haproxy' "
							 "score='INFINITY'/></constraints>");
	builder_haproxy(b, "oak");
	builder_row(b, HAP_FRONTEND, "web", "FRONTEND",
		    faults.is_frontend_closed ? "PAUSED" : "OPEN");
	builder_row(b, HAP_SERVER, "web", "elm", text_or(faults.server, "UP"));
	builder_row(b, HAP_BACKEND, "web", "BACKEND", faults.server == NULL ? "UP" : "DOWN");
	const char *mysql = faults.is_mysql_down ? "DOWN" : "UP";
	builder_row(b, HAP_SERVER, "mysql", "elm", mysql);
	builder_row(b, HAP_BACKEND, "mysql", "BACKEND", mysql);
	struct snapshot *snapshot = builder_snapshot(b);
	change_sources(snapshot, &faults, BUILDER_NOW_MS + minute * MINUTE_MS);
	struct cluster *cluster = recorded_cluster(snapshot);
	availability_update(availability, cluster, BUILDER_NOW_MS + minute * MINUTE_MS);
	cluster_free(cluster);
}

static struct availability availability_of(struct faults faults, bool is_recorded)
{
	struct availability availability = { .recorded = is_recorded };
	look(&availability, 0, (struct faults){ 0 });
	look(&availability, 1, faults);
	look(&availability, 2, (struct faults){ 0 });
	availability_end(&availability, BUILDER_NOW_MS + 3 * MINUTE_MS);
	return availability;
}

static void a_minute_of_a_fault_is_lost_planned_or_unknown(void **state)
{
	static const struct {
		struct faults faults;
		int64_t lost, planned, unknown; /* minutes */
		bool of_resource;
	} rows[] = {
		{ { .server = "DOWN" }, .lost = 1 },
		{ { .server = "MAINT" }, .planned = 1 },
		{ { .stopped = "front" }, .lost = 1, .of_resource = true },
		{ { .stopped = "front", .is_disabled = true }, .planned = 1, .of_resource = true },
		{ { .stopped = "db" }, .lost = 0 },
		{ { .is_haproxy_unreadable = true }, .unknown = 1 },
	};
	for (size_t i = 0; i < 2 * ARRAY_SIZE(rows); i++) {
		const size_t row = i / 2;
		struct availability availability = availability_of(rows[row].faults, i % 2 == 0);
		const struct availability_entity *web =
			availability_find(&availability, AVAILABILITY_SERVICE, "web");
		assert_non_null(web);
		assert_false(web->is_direct);
		assert_int_equal(availability_lost_ms(web, false), rows[row].lost * MINUTE_MS);
		assert_int_equal(availability_lost_ms(web, true), rows[row].planned * MINUTE_MS);
		assert_int_equal(availability_unknown_ms(&availability, web),
				 rows[row].unknown * MINUTE_MS);
		VEC_FOREACH (const struct availability_outage, outage, &web->outages) {
			assert_int_equal(outage->of_resource, rows[row].of_resource);
			assert_int_equal(outage->ends_with_resource, rows[row].of_resource);
			assert_false(outage->is_unlogged);
			assert_false(outage->at_most);
			assert_false(outage->open);
		}
		availability_done(&availability);
	}
}

/* Saved states are too far apart to time it. */
static void a_service_without_haproxy_is_only_in_the_availability_of_a_recording(void **state)
{
	const struct faults faults = { .stopped = "db" };
	struct availability availability = availability_of(faults, false);
	assert_null(availability_find(&availability, AVAILABILITY_SERVICE, "db"));
	availability_done(&availability);

	availability = availability_of(faults, true);
	const struct availability_entity *db =
		availability_find(&availability, AVAILABILITY_SERVICE, "db");
	assert_non_null(db);
	assert_true(db->is_direct);
	assert_int_equal(availability_lost_ms(db, false), MINUTE_MS);
	assert_int_equal(db->needs.count, 1);
	const struct availability_need *need = db->needs.items;
	assert_string_equal(availability_entity_at(&availability, need->resource)->name, "db");
	availability_done(&availability);
}

static void an_outage_begins_with_its_fault_and_is_marked_if_no_log_has_it(void **state)
{
	static const struct {
		struct faults faults;
		const char *cause;
		int64_t lost_s;
		bool is_unlogged, ends_with_resource;
	} rows[] = {
		{ { .server = "DOWN" }, "elm: DOWN", 60, false, false },
		{ { .stopped = "front" }, "VIP 192.0.2.100 was down", 60, false, true },
		{ { .is_mysql_down = true, .probes = "need\tweb\tmysql\n" },
		  "mysql, which it needs",
		  60,
		  false,
		  false },
		{ { .is_frontend_closed = true }, "frontend web", 60, true, false },
		{ { .is_vip_removed = true }, "not held", 60, true, true },
		{ { .hung_s = 8 }, "not responding on oak", 68, true, true },
		{ { .probes = "probe\thttp://192.0.2.100/\tweb\t0\tHTTP 503\nfailing\t4000\n" },
		  "HTTP 503",
		  64,
		  true,
		  false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability = availability_of(rows[i].faults, true);
		const struct availability_entity *web =
			availability_find(&availability, AVAILABILITY_SERVICE, "web");
		const struct availability_outage *outage = web->outages.items;
		assert_int_equal(web->outages.count, 1);
		if (strstr(outage->cause, rows[i].cause) == NULL)
			fail_msg("\"%s\" lacks \"%s\"", outage->cause, rows[i].cause);
		assert_int_equal(outage->to_ms - outage->from_ms, rows[i].lost_s * 1000);
		assert_int_equal(outage->is_unlogged, rows[i].is_unlogged);
		assert_int_equal(outage->ends_with_resource, rows[i].ends_with_resource);
		assert_int_equal(outage->of_vip, rows[i].faults.is_vip_removed);
		assert_int_equal(outage->of_resource, rows[i].faults.stopped != NULL);
		assert_false(outage->follows_stray);
		availability_done(&availability);
	}
}

static void the_next_state_may_end_an_outage_or_put_it_in_the_logs(void **state)
{
	static const struct {
		struct faults first, then;
		bool is_open, is_unlogged;
	} rows[] = {
		{ { .stopped = "front" }, { .is_haproxy_unreadable = true }, false, false },
		{ { .is_vip_removed = true }, { .is_haproxy_unreadable = true }, false, true },
		{ { .server = "DOWN" }, { .is_haproxy_unreadable = true }, true, false },
		{ { .is_vip_removed = true }, { .stopped = "front" }, true, false },
		{ { .is_frontend_closed = true },
		  { .stopped = "front", .is_disabled = true },
		  true,
		  true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability = { .recorded = true };
		look(&availability, 0, (struct faults){ 0 });
		look(&availability, 1, rows[i].first);
		look(&availability, 2, rows[i].then);
		const struct availability_entity *web =
			availability_find(&availability, AVAILABILITY_SERVICE, "web");
		const struct availability_outage *outage = web->outages.items;
		assert_int_equal(web->outages.count, 1);
		assert_int_equal(outage->open, rows[i].is_open);
		assert_int_equal(outage->is_unlogged, rows[i].is_unlogged);
		availability_done(&availability);
	}
}

static void without_a_vip_any_haproxy_that_has_a_server_will_do(void **state)
{
	static const struct {
		const char *servers[2][2];
		enum availability_state state;
	} rows[] = {
		{ { { "DOWN", "DOWN" }, { "UP", "UP" } }, AVAILABILITY_UP },
		{ { { "DOWN", "DOWN" }, { "UP", "DOWN" } }, AVAILABILITY_UP },
		{ { { "UP", "DOWN" }, { "UP", "DOWN" } }, AVAILABILITY_UP },
		{ { { "DOWN", "DOWN" }, { "DOWN", "DOWN" } }, AVAILABILITY_DOWN },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability = { .recorded = true };
		struct builder *b = builder_new();
		for (size_t lb = 0; lb < 2; lb++) {
			builder_haproxy(b, lb == 0 ? "lb1" : "lb2");
			builder_row(b, HAP_SERVER, "web", "oak", rows[i].servers[lb][0]);
			builder_row(b, HAP_SERVER, "web", "elm", rows[i].servers[lb][1]);
			builder_row(b, HAP_BACKEND, "web", "BACKEND", rows[i].servers[lb][0]);
		}
		struct cluster *cluster = builder_join(b, NULL, 0);
		availability_update(&availability, cluster, BUILDER_NOW_MS);
		assert_int_equal(
			availability_find(&availability, AVAILABILITY_SERVICE, "web")->state,
			rows[i].state);
		availability_done(&availability);
		cluster_free(cluster);
	}
}

/* Their operations give its outages their exact times. */
static void a_service_remembers_only_the_resources_that_it_cannot_do_without(void **state)
{
	struct availability availability =
		availability_of((struct faults){ .server = "DOWN" }, true);
	const struct availability_entity *web =
		availability_find(&availability, AVAILABILITY_SERVICE, "web");
	const struct availability_need *need = web->needs.items;
	assert_int_equal(web->needs.count, 1);
	assert_string_equal(availability_entity_at(&availability, need->resource)->name, "front");
	assert_int_equal(need->only_vip_ms, BUILDER_NOW_MS);
	assert_int_equal(need->seen_ms, BUILDER_NOW_MS + 2 * MINUTE_MS);
	availability_done(&availability);
}

#define TWO_VIPS ADDRESS("one", "192.0.2.100") ADDRESS("two", "192.0.2.101")

static const char two_vips[] =
	"<resources>" TWO_VIPS "<primitive id='haproxy' class='systemd' "
	"type='haproxy'/></resources><constraints><rsc_colocation id='c' rsc='one' "
	"with-rsc='haproxy' score='INFINITY'/><rsc_colocation id='d' rsc='two' with-rsc='haproxy' "
	"score='INFINITY'/></constraints>";

static void an_outage_of_one_of_two_vips_is_an_upper_bound_until_both_are_down(void **state)
{
	struct availability availability = { .recorded = true };
	for (int64_t down = 1; down <= 2; down++) {
		struct builder *b = builder_members("oak", NULL);
		add_vip(b, "one", &(struct faults){ .stopped = "one" });
		add_vip(b, "two", &(struct faults){ .stopped = down == 2 ? "two" : NULL });
		builder_run(b,
			    builder_resource(b, NULL, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy"),
			    PCMK_ROLE_STARTED, "oak");
		builder_cib(b, two_vips);
		builder_haproxy(b, "oak");
		builder_row(b, HAP_SERVER, "web", "a", "UP");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct cluster *cluster = builder_join(b, NULL, 0);
		availability_update(&availability, cluster, BUILDER_NOW_MS + down * MINUTE_MS);
		const struct availability_outage *outage =
			availability_current_outage(&availability, AVAILABILITY_SERVICE, "web");
		assert_non_null(outage);
		assert_int_equal(outage->at_most, down == 1);
		cluster_free(cluster);
	}
	availability_done(&availability);
}

static void
a_service_without_haproxy_has_the_cause_of_its_resource_and_always_knows_its_needs(void **state)
{
	struct availability availability =
		availability_of((struct faults){ .stopped = "db", .is_disabled = true }, true);
	const struct availability_entity *db =
		availability_find(&availability, AVAILABILITY_SERVICE, "db");
	assert_string_equal(((const struct availability_outage *)db->outages.items)->cause,
			    "db was down: it was disabled");
	assert_int_equal(((const struct availability_need *)db->needs.items)->seen_ms,
			 BUILDER_NOW_MS + 2 * MINUTE_MS);
	assert_int_equal(availability.begun_ms, BUILDER_NOW_MS);
	availability_done(&availability);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_minute_of_a_fault_is_lost_planned_or_unknown),
		cmocka_unit_test(
			a_service_without_haproxy_is_only_in_the_availability_of_a_recording),
		cmocka_unit_test(an_outage_begins_with_its_fault_and_is_marked_if_no_log_has_it),
		cmocka_unit_test(the_next_state_may_end_an_outage_or_put_it_in_the_logs),
		cmocka_unit_test(without_a_vip_any_haproxy_that_has_a_server_will_do),
		cmocka_unit_test(a_service_remembers_only_the_resources_that_it_cannot_do_without),
		cmocka_unit_test(
			an_outage_of_one_of_two_vips_is_an_upper_bound_until_both_are_down),
		cmocka_unit_test(
			a_service_without_haproxy_has_the_cause_of_its_resource_and_always_knows_its_needs),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
