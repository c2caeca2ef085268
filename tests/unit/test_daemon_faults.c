/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Databases that are running and do not work, from their hosts' reports to problems and steps. */

#include <stdlib.h>
#include <string.h>

#include "actions/jobs/job.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/claim.h"
#include "diagnosis/path/graph.h"
#include "model/inventory/reports.h"
#include "model/mounts/mounts.h"
#include "model/reason.h"
#include "support/judge.h"
#include "support/next_steps.h"
#include "support/remedies.h"
#include "support/site.h"
#include "support/test.h"

#define STORE(lines, profile, port, role) \
	SITE_DAEMON(lines, "* " port) "store " profile " * " port " checked " role "\n"
#define MYSQL(role)          STORE("", "MySQL", "3306", role)
#define GALERA               MYSQL("member")
#define REDIS(role)          STORE("", "Redis", "6379", role)
#define PG_WITH(lines, role) STORE("resource pg\n" lines, "PostgreSQL", "5432", role)
#define PG(role)             PG_WITH("", role)
#define RABBIT               STORE("container mq podman\n", "RabbitMQ", "5672", "member")
#define CALLS_RABBIT         "call * 5000 10.0.0.1 5672 20000\n"
#define API(lines)           SITE_DAEMON(lines, "* 5000")

#define HAS(kind, subject, figure) "condition " kind " " subject " " figure " 0 \n"
#define IS(kind)                   HAS(kind, "", "0")
#define READ_ONLY                  HAS("read-only", "read_only", "0")

static struct builder *api_new(bool is_up)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_haproxy(b, "lb1")->idle_percent = 100;
	for (int i = 0; i < 2; i++) {
		struct hap_row *row = builder_row(b, HAP_SERVER, "api", i == 0 ? "n1" : "n2",
						  is_up ? "UP" : "DOWN");
		row->texts[HAP_ADDR] = i == 0 ? "10.0.0.1:5000" : "10.0.0.2:5000";
		row->texts[HAP_CHECK_STATUS] = is_up ? "L7OK" : "L7STS";
	}
	builder_row(b, HAP_BACKEND, "api", "BACKEND", is_up ? "UP" : "DOWN");
	return b;
}

/* n2 is the backup of n1. The first `down` of them fail their checks. */
static struct builder *add_pair(struct builder *b, const char *first, const char *second, int down)
{
	for (int i = 0; i < 2; i++) {
		struct hap_row *row = builder_row(b, HAP_SERVER, "db", i == 0 ? "n1" : "n2",
						  i < down ? "DOWN" : "UP");
		row->texts[HAP_ADDR] = i == 0 ? first : second;
		row->numbers[HAP_BCK] = i;
		row->numbers[HAP_SCUR] = 0;
	}
	builder_row(b, HAP_BACKEND, "db", "BACKEND", down == 2 ? "DOWN" : "UP");
	return b;
}

static struct builder *mysql_new(int down)
{
	return add_pair(api_new(down < 2), "10.0.0.1:3306", "10.0.0.2:3306", down);
}

static struct builder *mysql_site(void)
{
	return mysql_new(0);
}

static struct builder *redis_site(void)
{
	return add_pair(api_new(true), "10.0.0.1:6379", "10.0.0.2:6379", 0);
}

static struct builder *api_site(void)
{
	return api_new(true);
}

static struct builder *pool_site(void)
{
	struct builder *b = api_new(true);
	site_backend(b, "reports", "10.0.0.1:3306", "10.0.0.2:3306");
	return b;
}

/* PostgreSQL behind only a VIP. */
static struct builder *pg_new(enum pcmk_role first)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "pg-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(b, site_resource(b, clone, "pg", "ocf:site:db", NULL), first, "n1");
	builder_run(b, site_resource(b, clone, "pg", "ocf:site:db", NULL), PCMK_ROLE_UNPROMOTED,
		    "n2");
	site_resource(b, NULL, "vip", "ocf:heartbeat:IPaddr2", "n1");
	site_resource(b, NULL, "fence", "stonith:fence_xvm", "n1");
	builder_cib(b,
		    "<resources><master id='pg-clone'>"
		    "<primitive id='pg' class='ocf' provider='site' type='db'/></master>"
		    "<primitive id='fence' class='stonith' type='fence_xvm'/>"
		    "<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		    "<instance_attributes id='a'><nvpair id='ip' name='ip' value='10.0.0.1'/>"
		    "</instance_attributes></primitive></resources><constraints>"
		    "<rsc_colocation id='c' rsc='vip' with-rsc='pg-clone' with-rsc-role='Master' "
		    "score='INFINITY'/></constraints>");
	return b;
}

static struct builder *pg_site(void)
{
	return pg_new(PCMK_ROLE_PROMOTED);
}

static struct judged judge(struct builder *b, const char *n1, const char *n2)
{
	struct judged judged = judge_snapshot(site_snapshot(b, n1, n2, NULL));
	assert_next_steps(judged.cluster, judged.problems);
	return judged;
}

/* The root causes above a notice, as "SEVERITY SUBJECT REASON: TEXT". None has a step for holter. */
static void assert_roots(const struct judged *judged, const char *expected)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < judged->problems->count; i++) {
		const struct problem *p = problem_with_steps(&judged->problems->items[i]);
		for (size_t k = 0; k < p->steps.count; k++)
			assert_int_not_equal(p->steps.items[k].kind, REMEDY_ACT);
		if (p->cause != PROBLEM_NO_CAUSE || p->severity < SEVERITY_WARNING)
			continue;
		assert_true(p->steps.count > 0);
		bytes_printf(&text, "%s %s %s: %s", severity_name(p->severity), p->subject,
			     p->reason == NULL ? p->code : reason_kind_word(p->reason->kind),
			     p->text);
	}
	assert_string_equal(text_or(text.data, ""), expected);
	bytes_done(&text);
}

static enum hop_state state_of(const struct judged *judged, const char *service)
{
	const struct path *path = judged->problems->path;
	return path_hop(path, path_service(path, service))->state;
}

struct situation {
	struct builder *(*site)(void);
	const char *n1;
	const char *n2;
	const char *expected;
};

static void assert_situations(const struct situation *rows, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		struct judged judged = judge(rows[i].site(), rows[i].n1, rows[i].n2);
		assert_roots(&judged, rows[i].expected);
		judged_done(&judged);
	}
}

static void galera_is_judged_by_who_gets_the_writes(void **state)
{
	static const struct situation rows[] = {
		{ mysql_site, GALERA READ_ONLY, GALERA READ_ONLY,
		  "critical db read-only: Galera is read-only on n1 and n2" },
		{ mysql_site, GALERA, GALERA READ_ONLY,
		  "warning db/n2 read-only: Galera is read-only on n2" },
		{ mysql_site, GALERA IS("rejecting-queries"), GALERA,
		  "critical db/n1 rejecting-queries: Galera is rejecting queries on n1" },
		{ mysql_site, GALERA HAS("non-primary", "", "1"), GALERA,
		  "critical db/n1 partitioned: Galera is non-Primary on n1: cluster size 1" },
		{ mysql_site, GALERA IS("donor"), GALERA,
		  "warning db/n1 donor: Galera is a donor or desynced on n1" },
		{ mysql_site, GALERA HAS("donor", "", "4"), GALERA,
		  "critical db/n1 donor: Galera is a donor or desynced on n1: 4 waiting for its "
		  "lock" },
		{ mysql_site, GALERA READ_ONLY, GALERA "upstream 10.9.0.1\n" READ_ONLY, "" },
		{ mysql_site, GALERA HAS("flow-control", "", "100"), GALERA IS("throttling"),
		  "critical db/n2 flow-control: Galera is pausing writes: flow control for the "
		  "member on n2" },
		{ mysql_site, GALERA HAS("flow-control", "", "50"), NULL,
		  "warning db/n1 flow-control: Galera is paused by flow control on n1: 50% of the "
		  "time" },
		{ mysql_site, GALERA HAS("connections-full", "max_connections", "20"), GALERA,
		  "critical db/n1 connections-full: Galera is out of connections on n1: "
		  "max_connections is 20" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void a_replica_that_falls_behind_is_a_warning(void **state)
{
	static const struct situation rows[] = {
		{ mysql_site, MYSQL("primary"),
		  MYSQL("replica") READ_ONLY HAS("replication-stopped", "SQL", "1062"),
		  "warning db/n2 not-replicating: MySQL is not replicating on n2: SQL: error "
		  "1062" },
		{ mysql_site, MYSQL("primary"), MYSQL("replica") "lag-seconds 32\n",
		  "warning db/n2 lagging: MySQL is lagging on n2: 32s behind" },
		{ redis_site, REDIS("primary"), REDIS("replica") IS("replication-stopped"),
		  "warning db/n2 not-replicating: Redis is not replicating on n2" },
		{ redis_site, REDIS("primary") "follower 10.0.0.2 6379 16 0\n", REDIS("replica"),
		  "warning db/n2 lagging: Redis is lagging on n2: 16s behind" },
		{ pg_site, PG("primary") "follower 10.0.0.2 0 8 64\n", PG("replica"),
		  "warning pg@n2 lagging: PostgreSQL is lagging on n2: 8s behind" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void an_alarm_on_any_member_blocks_all_publishers(void **state)
{
	static const struct situation rows[] = {
		{ api_site, RABBIT CALLS_RABBIT, RABBIT IS("disk-alarm"),
		  "critical RabbitMQ@n2 disk-alarm: RabbitMQ is blocking publishers: disk alarm on "
		  "n2" },
		{ api_site, RABBIT IS("memory-alarm") CALLS_RABBIT, RABBIT,
		  "critical RabbitMQ@n1 memory-alarm: RabbitMQ is blocking publishers: memory "
		  "alarm on n1" },
		{ api_site, RABBIT HAS("partitioned", "rabbit@n2", "1") CALLS_RABBIT,
		  RABBIT HAS("partitioned", "rabbit@n1", "1"),
		  "critical RabbitMQ partitioned: RabbitMQ is partitioned on n1 and n2" },
		{ api_site, RABBIT HAS("partitioned", "r2", "1") CALLS_RABBIT,
		  RABBIT HAS("partitioned", "r1,r3", "2"),
		  "critical RabbitMQ@n2 partitioned: RabbitMQ is partitioned on n2: cut off from "
		  "r1,r3" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void redis_fails_its_writers(void **state)
{
	static const struct situation rows[] = {
		{ redis_site, REDIS("primary") IS("out-of-memory"), REDIS("replica"),
		  "critical db/n1 out-of-memory: Redis is out of memory on n1" },
		{ redis_site, REDIS("primary") IS("cannot-save"), REDIS("replica"),
		  "critical db/n1 cannot-save: Redis is unable to save on n1" },
		{ redis_site, REDIS("primary") IS("save-failing"), REDIS("replica"),
		  "warning db/n1 cannot-save: Redis is failing to save on n1" },
		{ redis_site, REDIS("replica"), REDIS("primary"),
		  "critical db/n1 wrong-role: Redis is getting writes as a read-only replica on "
		  "n1: the primary is n2" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void postgresql_is_judged_without_haproxy(void **state)
{
	static const struct situation rows[] = {
		{ pg_site, PG("primary") IS("connections-full"), PG("replica"),
		  "critical pg@n1 connections-full: PostgreSQL is out of connections on n1" },
		{ pg_site, PG("primary") "condition sessions-blocked active 4 77 app\n",
		  PG("replica"),
		  "critical pg@n1 locked: PostgreSQL is blocked by a lock on n1: 4 waiting for "
		  "session 77 of app, active" },
		{ pg_site, PG("primary") HAS("sessions-blocked", "", "1"), PG("replica"),
		  "warning pg@n1 locked: PostgreSQL is blocked by a lock on n1: 1 waiting" },
		{ pg_site, PG("primary") IS("read-only"), PG("replica") IS("read-only"),
		  "critical pg@n1 read-only: PostgreSQL is read-only on n1" },
		{ pg_site, PG("replica"), PG("replica"),
		  "critical pg@n1 wrong-role: PostgreSQL is getting writes as a read-only replica "
		  "on n1" },
		{ pg_site, PG("primary"), PG("primary"),
		  "warning pg@n2 wrong-role: PostgreSQL is a second primary on n2: the primary is "
		  "n1" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void a_full_disk_is_critical_under_the_data_of_a_writer(void **state)
{
	static const struct situation rows[] = {
		{ pg_site, PG_WITH("unwritable /srv full 0\n", "primary"), PG("replica"),
		  "critical pg@n1 disk-full: PostgreSQL is unable to write on n1: /srv is full" },
		{ pg_site, PG_WITH("unwritable /var/log full 1\n", "primary"), PG("replica"),
		  "warning pg@n1 disk-full: PostgreSQL is unable to log on n1: /var/log is full" },
		{ api_site, API("unwritable /srv read-only 0\n"), API(""),
		  "warning api/n1 storage-error: d is unable to write on n1: /srv is read-only" },
		{ redis_site,
		  STORE("unwritable /srv no-inodes 0\n", "Redis", "6379", "primary")
			  IS("cannot-save"),
		  REDIS("replica"),
		  "critical db/n1 cannot-save: Redis is unable to save on n1: /srv is out of "
		  "inodes" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void ordinary_life_is_quiet(void **state)
{
	static const struct situation rows[] = {
		{ mysql_site, GALERA, GALERA IS("donor"), "" },
		{ mysql_site, GALERA IS("of-a-later-release"), NULL, "" },
		{ mysql_site, MYSQL("primary"), MYSQL("replica") READ_ONLY "lag-seconds 2\n", "" },
		{ mysql_site, MYSQL("replica"), MYSQL("replica"), "" },
		{ pool_site, MYSQL("replica") READ_ONLY, MYSQL("unknown") READ_ONLY, "" },
		{ redis_site, REDIS("primary"), REDIS("primary"), "" },
		{ pg_site, PG("primary"), PG("replica") IS("read-only"), "" },
		{ api_site, RABBIT IS("disk-alarm"), REDIS("primary") IS("out-of-memory"), "" },
		{ api_site, SITE_DAEMON("unwritable / full 0\n", "* 22"), "", "" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void a_donor_that_its_check_takes_out_is_a_notice(void **state)
{
	struct judged judged = judge(mysql_new(1), GALERA IS("donor"), GALERA);
	assert_roots(&judged, "");
	assert_judged(&judged, PROBLEM_DATABASE_IMPAIRED, SEVERITY_INFO, "donor");
	judged_done(&judged);
}

static void failing_apis_are_effects_and_share_the_steps(void **state)
{
	struct judged judged = judge(api_new(false), RABBIT CALLS_RABBIT, RABBIT IS("disk-alarm"));
	assert_roots(&judged, "critical RabbitMQ@n2 disk-alarm: RabbitMQ is blocking publishers: "
			      "disk alarm on n2; api is probably failing as a result");
	assert_string_equal(problem_command(judged_find(&judged, "backend-down", "api")),
			    "ssh n2 podman exec --user=root mq rabbitmqctl status");
	judged_done(&judged);
	judged = judge(mysql_new(2), GALERA READ_ONLY, GALERA READ_ONLY);
	assert_roots(&judged, "critical db read-only: Galera is read-only on n1 and n2; api is "
			      "probably failing as a result");
	judged_done(&judged);
}

static void a_lock_explains_failed_checks_of_those_who_call(void **state)
{
	struct judged judged = judge(
		api_new(false),
		PG("primary") HAS("sessions-blocked", "", "1") "call * 5000 10.0.0.1 5432 20000\n",
		"");
	assert_cause(&judged, judged_find(&judged, "backend-down", "api"), "database-impaired",
		     "PostgreSQL@n1");
	judged_done(&judged);
}

static void a_file_system_of_the_cluster_is_reported_once(void **state)
{
	struct builder *b = api_site();
	site_resource(b, NULL, "fs", "ocf:heartbeat:Filesystem", "n1");
	struct snapshot *snapshot =
		site_snapshot(b, API("unwritable /srv read-only 0\n"), "", NULL);
	static struct mount mount = {
		.resource = "fs", .node = "n1", .directory = "/srv", .facts = { .read_only = true }
	};
	static const struct mounts mounts = { .items = &mount, .count = 1 };
	snapshot->mounts = section_new(SECTION_MOUNTS, arena_new());
	snapshot->mounts->data.mounts = &mounts;
	struct judged judged = judge_snapshot(snapshot);
	assert_judged(&judged, PROBLEM_FILESYSTEM_READ_ONLY, SEVERITY_CRITICAL, "/srv");
	assert_no_problem(&judged, "daemon-cannot-write");
	judged_done(&judged);
}

static void a_replica_that_stops_at_a_node_loss_is_part_of_that_incident(void **state)
{
	struct builder *b = mysql_site();
	struct pcmk_node *lost = builder_node(b, "n3", "3", PCMK_NODE_MEMBER);
	lost->online = TRI_FALSE;
	lost->unclean = TRI_TRUE;
	struct judged judged =
		judge(b, MYSQL("primary"), MYSQL("replica") IS("replication-stopped"));
	assert_int_equal(judged_find(&judged, "replica-behind", "db/n2")->incident,
			 judged_find(&judged, "node-unclean", "n3")->incident);
	judged_done(&judged);
}

static void a_server_on_the_loopback_counts_only_if_it_is_used(void **state)
{
	for (int is_used = 0; is_used <= 1; is_used++) {
		struct builder *b = api_site();
		site_backend(b, "cache", is_used ? "127.0.0.1:6379" : "127.0.0.1:11211", NULL);
		struct judged judged =
			judge(b,
			      SITE_DAEMON("", "127.0.0.1 6379") "store Redis 127.0.0.1 6379 "
								"needs-login unknown\n",
			      "");
		assert_int_equal(reports_next(judged.cluster, &(struct hosted_datastore){ 0 }),
				 is_used);
		judged_done(&judged);
	}
}

static void a_service_is_down_with_its_writer(void **state)
{
	struct judged judged = judge(mysql_site(), GALERA READ_ONLY, GALERA);
	assert_int_equal(state_of(&judged, "db"), HOP_DOWN);
	judged_done(&judged);
	judged = judge(pg_site(), PG("primary") IS("read-only"), PG("replica"));
	assert_int_equal(state_of(&judged, "vip"), HOP_DOWN);
	judged_done(&judged);
}

static void a_failed_monitor_is_an_effect(void **state)
{
	struct builder *b = pg_site();
	builder_failure(b, "pg", "monitor", "n1", 10, 1);
	struct judged judged = judge(b, PG("primary") IS("connections-full"), PG("replica"));
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 1);
	assert_int_equal(problem_effects_end(judged.problems, 0), 2);
	judged_done(&judged);
}

static void a_replica_without_a_primary_is_not_blamed(void **state)
{
	struct judged judged = judge(pg_new(PCMK_ROLE_UNPROMOTED), PG("replica"),
				     PG("replica") IS("replication-stopped"));
	assert_no_problem(&judged, "replica-behind");
	judged_done(&judged);
}

static void a_report_from_before_a_switchover_is_waited_out(void **state)
{
	struct history *history = history_new();
	struct judged judged = { 0 };
	for (int s = 0; s <= 10; s += 2) {
		const char *n1 = s == 0 ? REDIS("primary") : REDIS("replica");
		judge_poll(&judged, history,
			   site_snapshot(redis_site(), n1, REDIS("primary"), NULL), s);
		assert_roots(&judged, s < 8 ? ""
					    : "critical db/n1 wrong-role: Redis is getting writes "
					      "as a read-only replica on n1: the primary is n2");
		assert_int_equal(state_of(&judged, "db"), s >= 8 ? HOP_DOWN : HOP_OK);
	}
	judged_done(&judged);
	history_free(history);
}

static void no_command_makes_a_second_server_writable(void **state)
{
	static const char *const rows[][2] = {
		{ MYSQL("replica") READ_ONLY, "run-command" },
		{ MYSQL("primary"), "inspect; repair-database" },
		{ MYSQL("unknown"), "repair-database" },
		{ NULL, "repair-database" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge(mysql_site(), MYSQL("primary") READ_ONLY, rows[i][0]);
		assert_steps(judge_first(&judged, PROBLEM_DATABASE_IMPAIRED), rows[i][1]);
		judged_done(&judged);
	}
}

#define MANAGED(role) STORE("resource db\n", "MySQL", "3306", role) READ_ONLY

enum switchover {
	AT_REST,
	STOPS_VIP,
	BANNED,
	MOVED,
	IN_STANDBY,
	OUTSCORED,
	PEER_UNSEEN,
	SWITCHOVER_COUNT
};

/* MySQL is promoted on n1, where its agent may have been notified of a demotion. */
static struct builder *switchover_new(enum switchover stage, struct arena *arena)
{
	struct builder *b = builder_new();
	builder_pacemaker(b)->quorate = TRI_TRUE;
	struct pcmk_node *n1 = builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	n1->standby = tri_of(stage == IN_STANDBY);
	builder_attribute(b, n1, "master-db", "2");
	builder_attribute(b, builder_node(b, "n2", "2", PCMK_NODE_MEMBER), "master-db",
			  stage == OUTSCORED ? "3600" : "1");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(b, site_resource(b, clone, "db", "ocf:site:db", NULL), PCMK_ROLE_PROMOTED,
		    "n1");
	builder_run(b, site_resource(b, clone, "db", "ocf:site:db", NULL), PCMK_ROLE_UNPROMOTED,
		    "n2");
	builder_run(b, site_resource(b, NULL, "vip", "ocf:heartbeat:IPaddr2", NULL),
		    stage == STOPS_VIP ? PCMK_ROLE_STOPPING : PCMK_ROLE_STARTED, "n1");
	site_resource(b, NULL, "fence", "stonith:fence_xvm", "n2");
	if (stage == BANNED)
		builder_ban(b, "cli-ban-db-clone-on-n1", "db-clone", "n1")->promoted_only =
			TRI_TRUE;
	builder_cib(
		b,
		arena_printf(arena,
			     "<resources><master id='db-clone'>"
			     "<primitive id='db' class='ocf' provider='site' type='db'/></master>"
			     "<primitive id='fence' class='stonith' type='fence_xvm'/>"
			     "<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'/>"
			     "</resources><constraints><rsc_location id='l' rsc='db-clone' "
			     "role='Promoted' "
			     "node='%s' score='INFINITY'/></constraints>",
			     stage == MOVED ? "n2" : "n1"));
	return b;
}

static void no_command_opens_a_primary_that_may_be_demoted(void **state)
{
	struct arena *arena = arena_new();
	for (enum switchover stage = 0; stage < SWITCHOVER_COUNT; stage++) {
		struct judged judged = judge(switchover_new(stage, arena), MANAGED("primary"),
					     stage == PEER_UNSEEN ? NULL : MANAGED("replica"));
		assert_steps(judge_first(&judged, PROBLEM_DATABASE_IMPAIRED),
			     stage == AT_REST       ? "run-command"
			     : stage == PEER_UNSEEN ? "repair-database"
						    : "wait; repair-database");
		judged_done(&judged);
	}
	arena_free(arena);
}

/* The switchover that holter has not seen ends during crm_resource's wait. */
static void the_command_opens_only_a_server_that_is_still_promoted(void **state)
{
	static const char *const roles[] = { "n1", "n11 Promoted", "n1 Promoted", "n1 Master" };
	struct arena *arena = arena_new();
	struct judged judged =
		judge(switchover_new(AT_REST, arena), MANAGED("primary"), MANAGED("replica"));
	const struct remedy *steps = &judge_first(&judged, PROBLEM_DATABASE_IMPAIRED)->steps;
	const struct names *words = &steps->items[steps->count - 1].words;
	assert_string_equal(words->items[0], "sh");
	assert_int_equal(words->count, 3);
	for (size_t i = 0; i < ARRAY_SIZE(roles); i++) {
		const char *script =
			arena_printf(arena,
				     "crm_resource() { echo resource db is running on: %s; }; "
				     "mysql() { test \"$2\" = 'SET GLOBAL read_only = OFF'; }; "
				     "(%s) >/dev/null",
				     roles[i], words->items[2]);
		assert_int_equal(system(script) == 0, i >= 2); /* NOLINT(cert-env33-c) */
	}
	judged_done(&judged);
	arena_free(arena);
}

static void a_galera_is_opened_only_if_no_unseen_member_can_be_a_replica(void **state)
{
	static const char *const rows[][2] = {
		{ GALERA, "run-command" },
		{ GALERA READ_ONLY, "run-command; run-command" },
		{ NULL, "repair-database" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge(mysql_site(), GALERA READ_ONLY, rows[i][0]);
		assert_steps(judge_first(&judged, PROBLEM_DATABASE_IMPAIRED), rows[i][1]);
		judged_done(&judged);
	}
}

static void no_step_starts_a_former_primary(void **state)
{
	static const char *const rows[][2] = {
		{ MYSQL("primary"), "repair-database" },
		{ MYSQL("replica") IS("replication-stopped"), "repair-database" },
		{ GALERA, "do service-restart db/n1 (stops)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot = site_snapshot(mysql_new(1), "", rows[i][0], NULL);
		remedies_add_units(snapshot, "n1",
				   "service 10.0.0.1:3306\nfound noted\nunit "
				   "mariadb.service\nstate inactive dead\n");
		struct judged judged = judge_snapshot(snapshot);
		assert_steps(judge_first(&judged, PROBLEM_SERVER_DOWN), rows[i][1]);
		struct job_values values = { .arena = arena_new() };
		struct error err = { 0 };
		job_find("restart", NULL, 0, &err)
			->begin(judged.cluster, REMEDY_WORDS("db"), &values, &err);
		assert_int_equal(strstr(err.text, "second primary") != NULL, i < 2);
		job_values_done(&values);
		arena_free(values.arena);
		judged_done(&judged);
	}
	struct judged judged = judge(
		api_site(),
		"listener mariadb.service * 3306 stopped 0 0 0\ncall * 5000 10.0.0.1 3306 20000\n",
		MYSQL("primary"));
	assert_steps(judge_first(&judged, PROBLEM_UNIT_DOWN), "repair-database");
	judged_done(&judged);
}

static void both_sides_of_a_partition_are_one_daemon(void **state)
{
	struct judged first =
		judge(api_site(), RABBIT HAS("partitioned", "r2", "1") CALLS_RABBIT, RABBIT);
	struct judged second =
		judge(api_site(), RABBIT CALLS_RABBIT, RABBIT HAS("partitioned", "r1", "1"));
	assert_true(claim_is_same_daemon(&live_incident_first(first.problems)->location.at,
					 &live_incident_first(second.problems)->location.at));
	judged_done(&first);
	judged_done(&second);
}

#define MQ_AT(port) STORE("unit mq.service none\n", "RabbitMQ", port, "member")
#define MQ_LISTENED "listener mq.service * 5672 running 0 0 0\n"
#define MQ_PAUSED   MQ_LISTENED SITE_UNIT("mq.service", "* 25672")

static void a_broker_must_listen_where_its_peers_do(void **state)
{
	static const struct situation rows[] = {
		{ api_site, MQ_PAUSED CALLS_RABBIT, MQ_AT("5672"),
		  "warning mq@n1 unknown: unit mq is not accepting connections on n1: it is used "
		  "by api" },
		{ api_site, MQ_LISTENED MQ_AT("5672") CALLS_RABBIT, MQ_AT("5672"), "" },
		{ api_site, MQ_LISTENED MQ_AT("5671") CALLS_RABBIT, MQ_AT("5671"), "" },
		{ api_site, MQ_LISTENED MQ_AT("5671") CALLS_RABBIT, MQ_AT("5672"), "" },
		{ api_site, MQ_LISTENED MQ_AT("25673") CALLS_RABBIT,
		  MQ_AT("5672") SITE_UNIT("mq.service", "* 25673"),
		  "warning mq@n1 unknown: unit mq is not accepting connections on n1: it is used "
		  "by api" },
		{ api_site, MQ_LISTENED CALLS_RABBIT, MQ_AT("5672"), "" },
		{ api_site, MQ_PAUSED, MQ_AT("5672"), "" },
		{ api_site, MQ_PAUSED CALLS_RABBIT, SITE_UNIT("mq.service", "* 5672"), "" },
	};
	assert_situations(rows, ARRAY_SIZE(rows));
}

static void a_restart_is_at_the_location_of_the_partition_that_it_repairs(void **state)
{
	struct judged first =
		judge(api_site(), MQ_AT("5672") HAS("partitioned", "r2", "1") CALLS_RABBIT,
		      MQ_AT("5672"));
	struct judged second = judge(api_site(), MQ_PAUSED CALLS_RABBIT, MQ_AT("5672"));
	assert_true(claim_is_same_location(&live_incident_first(first.problems)->location,
					   &live_incident_first(second.problems)->location));
	judged_done(&first);
	judged_done(&second);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(galera_is_judged_by_who_gets_the_writes),
		cmocka_unit_test(a_replica_that_falls_behind_is_a_warning),
		cmocka_unit_test(an_alarm_on_any_member_blocks_all_publishers),
		cmocka_unit_test(redis_fails_its_writers),
		cmocka_unit_test(postgresql_is_judged_without_haproxy),
		cmocka_unit_test(a_full_disk_is_critical_under_the_data_of_a_writer),
		cmocka_unit_test(ordinary_life_is_quiet),
		cmocka_unit_test(a_donor_that_its_check_takes_out_is_a_notice),
		cmocka_unit_test(failing_apis_are_effects_and_share_the_steps),
		cmocka_unit_test(a_lock_explains_failed_checks_of_those_who_call),
		cmocka_unit_test(a_file_system_of_the_cluster_is_reported_once),
		cmocka_unit_test(a_replica_that_stops_at_a_node_loss_is_part_of_that_incident),
		cmocka_unit_test(a_server_on_the_loopback_counts_only_if_it_is_used),
		cmocka_unit_test(a_service_is_down_with_its_writer),
		cmocka_unit_test(a_failed_monitor_is_an_effect),
		cmocka_unit_test(a_replica_without_a_primary_is_not_blamed),
		cmocka_unit_test(a_report_from_before_a_switchover_is_waited_out),
		cmocka_unit_test(no_command_makes_a_second_server_writable),
		cmocka_unit_test(no_command_opens_a_primary_that_may_be_demoted),
		cmocka_unit_test(the_command_opens_only_a_server_that_is_still_promoted),
		cmocka_unit_test(a_galera_is_opened_only_if_no_unseen_member_can_be_a_replica),
		cmocka_unit_test(no_step_starts_a_former_primary),
		cmocka_unit_test(both_sides_of_a_partition_are_one_daemon),
		cmocka_unit_test(a_broker_must_listen_where_its_peers_do),
		cmocka_unit_test(a_restart_is_at_the_location_of_the_partition_that_it_repairs),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
