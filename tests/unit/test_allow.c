/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The allow list of `holter fix --yes`, for a backend whose server on oak is down. */

#include "base/arena.h"
#include "base/text.h"
#include "model/remedy.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

#define CRASHED(name) "found noted\nunit " name ".service\nstate failed failed\n"
#define STATE(state)  "found noted\nunit shop.service\nstate " state "\n"
#define LISTENING     "found listens\nunit shop.service\nstate active running\n"
#define EXITED(status) \
	"found noted\ncontainer shop\nengine docker\nstate exited \nresult - " status "\n"

/* By default an HTTP pool, in which oak has been refusing connections for 20s and elm is up. */
struct site {
	enum remedy_allow expected;
	const char *unit;
	const char *backend;
	const char *mode;
	const char *port;
	const char *check;
	const char *peer_result; /* elm is down, with this result */
	int64_t age_s; /* of the unit's state */
	bool was_stopped; /* on request, at that time */
	bool is_drained;
	bool has_backup_peer;
	struct permits permits;
};

static struct judged judge_site(const struct site *site, struct arena *arena)
{
	const char *backend = text_or(site->backend, "shop");
	const char *port = text_or(site->port, "7000");
	const char *status = site->peer_result == NULL ? "UP" : "DOWN";
	const long long since_ms = BUILDER_NOW_MS - site->age_s * 1000;
	struct builder *b = builder_members("oak", "elm", NULL);
	builder_haproxy(b, "lb");
	struct hap_row *oak = builder_row(b, HAP_SERVER, backend, "oak", "DOWN");
	oak->texts[HAP_ADDR] = arena_printf(arena, "192.0.2.1:%s", port);
	oak->texts[HAP_CHECK_STATUS] = text_or(site->check, "L4CON");
	oak->numbers[HAP_LASTCHG] = 20;
	if (site->is_drained)
		builder_server_state(b, oak, SERVER_FORCED_DRAIN);
	struct hap_row *elm = builder_row(b, HAP_SERVER, backend, "elm", status);
	elm->texts[HAP_ADDR] = arena_printf(arena, "192.0.2.2:%s", port);
	elm->texts[HAP_CHECK_STATUS] = site->peer_result == NULL ? "L7OK" : "L7RSP";
	elm->texts[HAP_LAST_CHK] = site->peer_result;
	elm->numbers[HAP_BCK] = site->has_backup_peer;
	builder_row(b, HAP_BACKEND, backend, "BACKEND", status)->texts[HAP_MODE] =
		text_or(site->mode, "http");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->permits = site->permits;
	remedies_add_units(snapshot, "oak",
			   arena_printf(arena, "service 192.0.2.1:%s\n%ssince %lld\nstopped %lld\n",
					port, site->unit, since_ms,
					site->was_stopped ? since_ms : 1));
	return judge_snapshot(snapshot);
}

static const struct remedy_step *find_restart(const struct judged *judged)
{
	for (size_t i = 0; i < judged->problems->count; i++) {
		const struct remedy *steps = &judged->problems->items[i].steps;
		for (size_t k = 0; k < steps->count; k++) {
			if (steps->items[k].server != NULL)
				return &steps->items[k];
		}
	}
	return NULL;
}

/* `declared` is safe-to-restart for a site that has none of its own. */
static void assert_sites(const struct site *sites, size_t count, const char *declared)
{
	struct arena *arena = arena_new();
	for (size_t i = 0; i < count; i++) {
		struct site site = sites[i];
		site.permits.safe_to_restart = text_or(site.permits.safe_to_restart, declared);
		struct judged judged = judge_site(&site, arena);
		const struct remedy_step *restart = find_restart(&judged);
		assert_non_null(restart);
		if (restart->allow != sites[i].expected)
			fail_msg("site %zu: %d instead of %d", i, restart->allow,
				 sites[i].expected);
		judged_done(&judged);
	}
	arena_free(arena);
}

static void only_what_is_known_to_hold_no_data_is_restarted(void **state)
{
	static const struct site sites[] = {
		{ DENY_HOLDS_DATA, .unit = CRASHED("shop") },
		{ ALLOW_YES, CRASHED("shop"), .permits.safe_to_restart = "shop" },
		{ ALLOW_YES, CRASHED("nginx"), .mode = "tcp" },
		{ DENY_HOLDS_DATA, CRASHED("shop"), .mode = "tcp" },
		{ DENY_HOLDS_DATA, CRASHED("nginx-store"), .mode = "tcp" },
		{ DENY_HOLDS_DATA, CRASHED("shop"), "memcached", "tcp", .port = "11211" },
		{ DENY_HOLDS_DATA, CRASHED("shop"), .has_backup_peer = true },
		{ DENY_HOLDS_DATA, .unit = CRASHED("elasticsearch") },
		{ DENY_HOLDS_DATA, .unit = CRASHED("kolla-etcd-container") },
		{ DENY_HOLDS_DATA, CRASHED("shop"), .port = "5984" },
		{ DENY_HOLDS_DATA, CRASHED("shop"), .backend = "be_Solr9" },
		{ DENY_DESTROYS, CRASHED("redis-server"), .mode = "tcp" },
		{ ALLOW_YES, CRASHED("redis"), .permits.safe_to_restart = "mail, redis" },
		{ ALLOW_YES, CRASHED("etcd"), .permits.safe_to_restart = "shop" },
		{ DENY_HOLDS_DATA, CRASHED("etcd"), .permits.safe_to_restart = ",sho,shops," },
	};
	assert_sites(sites, ARRAY_SIZE(sites), NULL);
}

static void only_what_has_crashed_or_hangs_is_restarted(void **state)
{
	static const struct site sites[] = {
		{ DENY_STARTING, .unit = STATE("activating start") },
		{ DENY_STARTING, .unit = STATE("activating auto-restart") },
		{ DENY_STARTING, STATE("active running"), .age_s = 25 },
		{ DENY_STARTING, LISTENING, .check = "L7TOUT", .age_s = 25 },
		{ ALLOW_YES, LISTENING, .check = "L7TOUT", .age_s = 120 },
		{ DENY_NOT_FAILED, LISTENING, .check = "L7TOUT", .peer_result = "", .age_s = 120 },
		{ DENY_NOT_FAILED, LISTENING, .check = "L7STS", .age_s = 3600 },
		{ DENY_NOT_FAILED, STATE("active running"), .age_s = 3600 },
		{ DENY_PLANNED, .unit = STATE("deactivating stop") },
		{ DENY_PLANNED, CRASHED("shop"), .was_stopped = true },
		{ DENY_PLANNED, .unit = CRASHED("shop") "result exit-code 143\n" },
		{ DENY_PLANNED, CRASHED("shop"), .is_drained = true },
		{ ALLOW_YES, .unit = EXITED("1") },
		{ ALLOW_YES, .unit = EXITED("137") },
		{ DENY_PLANNED, EXITED("137"), .was_stopped = true },
		{ DENY_PLANNED, EXITED("137"), .age_s = 3600 },
		{ DENY_PLANNED, .unit = EXITED("0") },
	};
	assert_sites(sites, ARRAY_SIZE(sites), "shop");
}

static void a_planned_outage_is_ended_only_on_request(void **state)
{
	static const struct site sites[] = {
		{ ALLOW_IF_NAMED, STATE("inactive dead"), .peer_result = "" },
		{ ALLOW_YES, STATE("inactive dead"), .peer_result = "", .permits.reverts = true },
		{ DENY_PLANNED, STATE("inactive dead"), .permits.reverts = true },
		{ DENY_PLANNED, STATE("inactive dead"), .permits.safe_to_restart = "shop" },
		{ DENY_HOLDS_DATA, STATE("inactive dead"), .peer_result = "",
		  .permits = { .reverts = true, .safe_to_restart = "mail" } },
	};
	assert_sites(sites, ARRAY_SIZE(sites), "shop");
}

static void a_replica_is_promoted_before_a_crashed_redis_primary_returns(void **state)
{
	struct arena *arena = arena_new();
	const struct site site = { .unit = CRASHED("shop"),
				   .mode = "tcp",
				   .peer_result =
					   "TCPCHK did not match content 'role:master' at step 2" };
	struct judged judged = judge_site(&site, arena);
	const struct problem *p =
		assert_judged(&judged, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL, "on oak");
	assert_int_equal(p->steps.count, 2);
	assert_int_equal(p->steps.items[0].kind, REMEDY_INSPECT);
	assert_mentions(p->steps.items[1].text, "promote a standby");
	judged_done(&judged);
	arena_free(arena);
}

static void an_own_ban_of_a_database_is_cleared_unless_that_starts_it(void **state)
{
	struct arena *arena = arena_new();
	for (int runs = 0; runs <= 1; runs++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "store", "systemd:patroni");
		if (runs)
			builder_run(b, r, PCMK_ROLE_STARTED, "elm");
		struct cluster *cluster = builder_join(b, NULL, 0);
		struct problem leftover = { .id = PROBLEM_LEFTOVER_CONSTRAINT };
		remedy_add(&leftover.steps, arena, REMEDY_DO(arena, DO_CLEAR, "store", "oak"));
		leftover.steps.items[0].overrules = false;
		assert_remedy(cluster, leftover,
			      runs ? "clear store oak (unattended)" : "clear store oak (low)");
		cluster_free(cluster);
	}
	arena_free(arena);
}

static void a_node_that_connects_a_guest_is_not_cleaned_up_unattended(void **state)
{
	struct arena *arena = arena_new();
	for (int connects = 0; connects <= 1; connects++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		builder_node(b, "db-0", "db-0", PCMK_NODE_BUNDLE)->container = "db-podman-0";
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "db-0", "ocf:pacemaker:remote");
		builder_run(b, r, PCMK_ROLE_STARTED, connects ? "oak" : "elm");
		struct cluster *cluster = builder_join(b, NULL, 0);
		struct problem standby = { .id = PROBLEM_NODE_STANDBY };
		remedy_add(&standby.steps, arena, REMEDY_DO(arena, DO_NODE_CLEANUP, "oak"));
		assert_remedy(cluster, standby,
			      connects ? "node-cleanup oak (stops)"
				       : "node-cleanup oak (unattended)");
		cluster_free(cluster);
	}
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_what_is_known_to_hold_no_data_is_restarted),
		cmocka_unit_test(only_what_has_crashed_or_hangs_is_restarted),
		cmocka_unit_test(an_own_ban_of_a_database_is_cleared_unless_that_starts_it),
		cmocka_unit_test(a_node_that_connects_a_guest_is_not_cleaned_up_unattended),
		cmocka_unit_test(a_planned_outage_is_ended_only_on_request),
		cmocka_unit_test(a_replica_is_promoted_before_a_crashed_redis_primary_returns),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
