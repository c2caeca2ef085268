/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The outages of services, from three states of a cluster: healthy, faulty a minute later, and healthy after another minute. */

#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "outages/account.h"
#include "support/builder.h"
#include "support/recorded.h"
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

static void look(struct account *account, int64_t minute, struct faults faults)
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
	builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN");
	builder_row(b, HAP_SERVER, "web", "elm", text_or(faults.server, "UP"));
	builder_row(b, HAP_BACKEND, "web", "BACKEND", faults.server == NULL ? "UP" : "DOWN");
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t i = 0; faults.is_haproxy_unreadable && i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_HAPROXY)
			snapshot->sources[i].status.state = FETCH_FAILED;
	}
	struct cluster *cluster = recorded_cluster(snapshot);
	account_update(account, cluster, BUILDER_NOW_MS + minute * MINUTE_MS);
	cluster_free(cluster);
}

static struct account account_of(struct faults faults, bool is_recorded)
{
	struct account account = { .recorded = is_recorded };
	look(&account, 0, (struct faults){ 0 });
	look(&account, 1, faults);
	look(&account, 2, (struct faults){ 0 });
	account_end(&account, BUILDER_NOW_MS + 3 * MINUTE_MS);
	return account;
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
		struct account account = account_of(rows[row].faults, i % 2 == 0);
		const struct account_thing *web = account_find(&account, ACCOUNT_SERVICE, "web");
		assert_non_null(web);
		assert_false(web->is_direct);
		assert_int_equal(account_lost_ms(web, false), rows[row].lost * MINUTE_MS);
		assert_int_equal(account_lost_ms(web, true), rows[row].planned * MINUTE_MS);
		assert_int_equal(account_unknown_ms(&account, web), rows[row].unknown * MINUTE_MS);
		VEC_FOREACH (const struct account_outage, outage, &web->outages) {
			assert_int_equal(outage->of_resource, rows[row].of_resource);
			assert_int_equal(outage->ends_with_resource, rows[row].of_resource);
			assert_false(outage->is_unlogged);
			assert_false(outage->at_most);
			assert_false(outage->open);
		}
		account_done(&account);
	}
}

/* Saved states are too far apart to time it. */
static void a_service_without_haproxy_is_only_in_the_account_of_a_recording(void **state)
{
	const struct faults faults = { .stopped = "db" };
	struct account account = account_of(faults, false);
	assert_null(account_find(&account, ACCOUNT_SERVICE, "db"));
	account_done(&account);

	account = account_of(faults, true);
	const struct account_thing *db = account_find(&account, ACCOUNT_SERVICE, "db");
	assert_non_null(db);
	assert_true(db->is_direct);
	assert_int_equal(account_lost_ms(db, false), MINUTE_MS);
	assert_int_equal(db->needs.count, 1);
	const struct account_need *need = db->needs.items;
	assert_string_equal(account_thing_at(&account, need->resource)->name, "db");
	account_done(&account);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_minute_of_a_fault_is_lost_planned_or_unknown),
		cmocka_unit_test(a_service_without_haproxy_is_only_in_the_account_of_a_recording),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
