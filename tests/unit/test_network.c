/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The network documents: what they are made from, their format, and what the join, the path and the rules make of them. */

#include <stdlib.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "config/dependencies.h"
#include "config/probe_settings.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/build.h"
#include "diagnosis/wording/counted.h"
#include "history/outages/availability.h"
#include "model/join/join.h"
#include "model/live_incident.h"
#include "model/network/keepalived.h"
#include "model/network/mysql.h"
#include "model/network/network.h"
#include "model/network/postgresql.h"
#include "model/reason.h"
#include "model/remedy.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"
#include "support/fixture.h"
#include "support/judge.h"
#include "support/next_steps.h"
#include "support/plane.h"
#include "support/remedies.h"
#include "support/test.h"

static const char *text_of(const char *name, struct arena *arena)
{
	struct bytes data = fixture_read(arena_printf(arena, "network/%s", name));
	const char *text = arena_strndup(arena, data.data, data.len);
	bytes_done(&data);
	return text;
}

static void keepalived_is_read(void **state)
{
	struct arena *arena = arena_new();
	struct keepalived_input input = { .file.text = text_of("keepalived.conf", arena),
					  .id = "lb2" };
	assert_int_equal(keepalived_read_conf(&input, arena).instances->priority, 100);
	input.id = "lb1";
	const struct keepalived_conf conf = keepalived_read_conf(&input, arena);
	struct vrrp_instance *v = conf.instances;
	assert_int_equal(conf.count, 1);
	assert_int_equal(v->router_id, 51);
	assert_int_equal(v->priority, 101);
	assert_int_equal(v->tracked, 1);
	assert_int_equal(v->weight, 2);
	assert_true(v->nopreempt);
	assert_int_equal(v->addresses.count, 1);
	assert_string_equal(v->addresses.items[0], "192.0.2.100");
	assert_string_equal(v->peers.items[0], "192.0.2.2");

	keepalived_read_log(text_of("keepalived.log", arena), v, conf.count, arena);
	assert_int_equal(v->state, VRRP_FAULT);
	assert_string_equal(v->script, "alive");

	struct bytes out = { 0 };
	facts_write(&(struct network_facts){ .instances = v, .instance_count = 1 }, &out);
	assert_null(strstr(out.data, "sesame"));
	bytes_done(&out);
	arena_free(arena);
}

static void haproxy_cfg_is_read(void **state)
{
	struct arena *arena = arena_new();
	size_t count;
	const char *conf = text_of("haproxy.cfg", arena);
	const struct network_proxy *p =
		listening_read(haproxy_model_of_text(conf, strlen(conf), arena), arena, &count);
	assert_int_equal(count, 3);
	assert_string_equal(p[0].backend, "shop");
	assert_int_equal(p[0].bind_count, 2);
	assert_string_equal(p[0].binds[1].address, "*");
	assert_string_equal(p[1].binds[0].address, "2001:db8::1");
	assert_int_equal(p[1].check, CHECK_WANTS_PRIMARY);
	assert_int_equal(p[2].check, CHECK_SENDS_PROXY | CHECK_BY_HTTP);
	assert_string_equal(p[2].check_uri, "/health");
	arena_free(arena);
}

static void a_document_is_written_as_it_was_read_and_refused_if_cut(void **state)
{
	struct arena *arena = arena_new();
	const char *text = text_of("document", arena);
	struct network_facts facts;
	struct bytes out = { 0 };
	struct error err;
	assert_true(facts_read(text, strlen(text), arena, &facts, &err));
	facts_write(&facts, &out);
	assert_string_equal(out.data, text);
	for (size_t len = 0; len < strlen(text) - 1; len++)
		assert_false(facts_read(text, len, arena, &facts, &err));
	bytes_done(&out);
	arena_free(arena);
}

/* Whatever is made of a damaged file can be sent. */
static void damaged_files_make_valid_documents(void **state)
{
	static const char bytes[] = "{}$=%\"#!@\t\n \\:,/-0";
	for (unsigned seed = 1; seed <= 500; seed++) {
		struct arena *arena = arena_new();
		char *text = arena_printf(arena, "%s%s%s", text_of("keepalived.conf", arena),
					  text_of("haproxy.cfg", arena),
					  text_of("keepalived.log", arena));
		unsigned random = seed;
		for (int i = 0; i < 12; i++)
			text[(size_t)rand_r(&random) % strlen(text)] =
				bytes[(size_t)rand_r(&random) % strlen(bytes)];
		const struct keepalived_input input = { .file.text = text, .id = "lb1" };
		const struct keepalived_conf conf = keepalived_read_conf(&input, arena);
		keepalived_read_log(text, conf.instances, conf.count, arena);
		struct network_facts made = { .host = "lb1",
					      .instances = conf.instances,
					      .instance_count = conf.count };
		made.proxies = listening_read(haproxy_model_of_text(text, strlen(text), arena),
					      arena, &made.proxy_count);
		struct bytes out = { 0 };
		struct network_facts read;
		struct error err;
		facts_write(&made, &out);
		if (!facts_read(out.data, out.len, arena, &read, &err))
			fail_msg("seed %u: %s", seed, err.text);
		assert_int_equal(read.instance_count, made.instance_count);
		assert_int_equal(read.proxy_count, made.proxy_count);
		bytes_done(&out);
		arena_free(arena);
	}
}

static void probes_and_needs_are_checked(void **state)
{
	static const char *const wrong[] = { "file:///etc/passwd",
					     "ftp://a/file login-file=x",
					     "ftp://a",
					     "imap://a/INBOX",
					     "pop3://a/1",
					     "ldap://a/dc=a??sub",
					     "http://a/ login-file=x",
					     "ldap://a login-file=x",
					     "tcp://a:1 login-file=x",
					     "imap://a to=b@c",
					     "smtp://a to=b%0aDATA",
					     "smtp://a tls=maybe",
					     "exec:/bin/true",
					     "web=exec:true",
					     "http://me:pw@a/",
					     "tcp://a",
					     "http://:80/",
					     "web=",
					     "http://a:0/",
					     "postgresql://db",
					     "postgresql://me:pw@db",
					     "postgresql://me@" };
	struct arena *arena = arena_new();
	struct probe_settings probe;
	struct vec needs = { 0 };
	struct error err;
	assert_true(probe_settings_read("web = https://[::1]/x?a=b", arena, &probe, &err));
	assert_string_equal(probe.service, "web");
	assert_string_equal(probe.url, "https://[::1]/x?a=b");
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++)
		assert_false(probe_settings_read(wrong[i], arena, &probe, &err));
	assert_true(probe_settings_read("ftp://a login-file=x", arena, &probe, &err));
	assert_true(probe_settings_read("postgresql://app@[::1]/shop", arena, &probe, &err));
	const struct probe_login login = probe_settings_split_login(probe.url, arena);
	assert_string_equal(login.user, "app");
	assert_string_equal(login.address, "[::1]:5432");
	assert_string_equal(login.database, "shop");
	assert_true(dependencies_read_needs("nova=keystone, mysql", arena, &needs, &err));
	assert_int_equal(needs.count, 2);
	assert_false(dependencies_read_needs("nova=nova", arena, &needs, &err));
	assert_false(dependencies_read_needs("nova=mysql,", arena, &needs, &err));
	vec_done(&needs);
	arena_free(arena);
}

#define RESPONSE(text) text, sizeof(text) - 1
#define TRUSTED        "R\0\0\0\10\0\0\0\0"

/* Each response is undecided until it is complete, and no damage makes the parser read beyond it. */
static void postgresql_is_judged_by_its_first_messages(void **state)
{
	static const struct {
		const char *response;
		size_t len;
		const char *reason; /* NULL: it accepts */
	} rows[] = {
		{ RESPONSE("R\0\0\0\14\0\0\0\5salt"), NULL },
		{ RESPONSE(TRUSTED "S\0\0\0\46default_transaction_read_only\0off\0Z\0\0\0\5I"),
		  NULL },
		{ RESPONSE(TRUSTED "S\0\0\0\45default_transaction_read_only\0on\0"),
		  "default_transaction_read_only is on" },
		{ RESPONSE("E\0\0\0\26SFATAL\0Mrejected\0\0"), "rejected" },
		{ RESPONSE("HTTP/"), "the response is not PostgreSQL's" },
	};
	for (unsigned seed = 0; seed < 500; seed++) {
		const size_t i = seed % ARRAY_SIZE(rows);
		const size_t len = rows[i].len;
		struct arena *arena = arena_new();
		char *response = arena_copy(arena, rows[i].response, len, 1);
		char reason[64] = "";
		unsigned random = seed;
		assert_int_equal(postgresql_judge(response, (size_t)rand_r(&random) % len, reason,
						  sizeof(reason)),
				 POSTGRESQL_UNDECIDED);
		assert_int_equal(postgresql_judge(response, len, reason, sizeof(reason)),
				 rows[i].reason == NULL ? POSTGRESQL_ACCEPTS : POSTGRESQL_FAILS);
		assert_string_equal(reason, rows[i].reason == NULL ? "" : rows[i].reason);
		response[(size_t)rand_r(&random) % len] = (char)(rand_r(&random) % 128);
		reason[0] = '\0';
		if (postgresql_judge(response, len, reason, sizeof(reason)) != POSTGRESQL_FAILS)
			assert_string_equal(reason, "");
		arena_free(arena);
	}
}

#define CONF_FILE "/etc/haproxy/haproxy.cfg"
#define HOST(name, address) \
	"host\t" name "\trunning\trunning\t" CONF_FILE "\t\naddress\t" address "\n"
#define HOLDS "address\t192.0.2.100\n"
#define VRRP(state) \
	"vrrp\tshop\teth0\t51\t100\t1000\t7\t1\t0\t0\nvip\t192.0.2.100\nstate\t" state \
	"\tnone\t\t-1\t\nproxy\tshop\t\t\t0\t-1\nbind\t192.0.2.100\t80\n" \
	"proxy\tmysql\t\t\t0\t-1\nbind\t192.0.2.100\t3306\n"
#define LB1 HOST("lb1", "192.0.2.1")
#define LB2 HOST("lb2", "192.0.2.2")

static void add_document(struct snapshot *snapshot, const char *name, const char *lines)
{
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	const char *text = arena_printf(arena, "holter-network\t1\n%send\n", lines);
	struct error err;
	assert_true(facts_read(text, strlen(text), arena, facts, &err));
	struct section *section = section_new(SECTION_NETWORK, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, name, NULL, section);
	section_unref(section);
}

/* Two hosts without Pacemaker, whose HAProxys have the healthy backends shop and mysql. */
static struct judged judge_pair(const char *lb1, const char *lb2, const char *probes)
{
	static const char *const names[] = { "lb1", "lb2" };
	static const char *const backends[] = { "shop", "mysql" };
	struct builder *b = builder_new();
	for (size_t i = 0; i < 2; i++) {
		builder_haproxy(b, names[i]);
		for (size_t k = 0; k < 2; k++) {
			builder_row(b, HAP_FRONTEND, backends[k], "FRONTEND", "OPEN");
			builder_row(b, HAP_SERVER, backends[k], "a", "UP")->texts[HAP_ADDR] =
				k == 0 ? "192.0.2.1:5000" : "192.0.2.9:3306";
			builder_row(b, HAP_BACKEND, backends[k], "BACKEND", "UP");
		}
	}
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, "network:lb1", lb1);
	add_document(snapshot, "network:lb2", lb2);
	add_document(snapshot, NETWORK_PROBES, probes);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_well_formed(judged.problems);
	snapshot_unref(snapshot);
	return judged;
}

static void a_probe_that_is_named_after_a_database_asks_for_its_repair(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:pacemaker:Stateful"),
		    PCMK_ROLE_PROMOTED, "n1");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n1");
	builder_cib(b, "<resources><clone id='db-clone'><primitive id='db' class='ocf' "
		       "provider='pacemaker' type='Stateful'/></clone><primitive id='vip' "
		       "class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes "
		       "id='a'><nvpair id='b' name='ip' value='192.0.2.5'/></instance_attributes>"
		       "</primitive></resources><constraints><rsc_colocation id='c' rsc='vip' "
		       "with-rsc='db-clone' with-rsc-role='Promoted' score='INFINITY'/>"
		       "</constraints>");
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, NETWORK_PROBES, "probe\ttcp://192.0.2.5:5432\tdb\t0\ttimed out\n");
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	snapshot_unref(snapshot);
	const struct remedy *steps = &judged_find(&judged, "probe-failed", "db")->steps;
	assert_int_equal(steps->count, 2);
	assert_int_equal(steps->items[1].task, MANUAL_REPAIR_DATABASE);
	assert_string_equal(steps->items[1].subject, "db-clone");
	judged_done(&judged);
}

/* Asserts the state of shop, and the fault of its root cause. */
static void assert_shop(const struct judged *judged, enum hop_state state, enum hop_fault fault)
{
	struct path *path = path_build(judged->cluster);
	const uint32_t shop = path_service(path, "shop");
	assert_int_equal(path_hop(path, shop)->state, state);
	assert_int_equal(path_hop(path, path_root_cause(path, shop))->fault, fault);
	path_free(path);
}

static void one_holder_is_healthy(void **state)
{
	struct judged judged = judge_pair(LB1 VRRP("BACKUP"), LB2 HOLDS VRRP("MASTER"), "");
	assert_string_equal(network_holder_name(network_find_vip(judged.cluster, "192.0.2.100")),
			    "lb2");
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 0);
	assert_shop(&judged, HOP_OK, FAULT_NONE);
	judged_done(&judged);
}

static void no_holder_and_two_holders_are_critical(void **state)
{
	struct judged judged = judge_pair(LB1 VRRP("FAULT"), LB2 VRRP("FAULT"), "");
	assert_int_equal(judged_find(&judged, "vip-unheld", "192.0.2.100")->severity,
			 SEVERITY_CRITICAL);
	assert_shop(&judged, HOP_DOWN, FAULT_UNHELD);
	judged_done(&judged);

	judged = judge_pair(LB1 HOLDS VRRP("MASTER"), LB2 HOLDS VRRP("MASTER"), "");
	assert_int_equal(judged_find(&judged, "vip-shared", "192.0.2.100")->severity,
			 SEVERITY_CRITICAL);
	assert_shop(&judged, HOP_DEGRADED, FAULT_SHARED);
	judged_done(&judged);
}

static void a_daemon_that_keeps_being_stopped_is_a_problem_while_it_runs(void **state)
{
	struct arena *arena = arena_new();
	const char *lb1 = arena_printf(
		arena, LB1 VRRP("BACKUP") "stopped\tkeepalived\t%lld\nstopped\tkeepalived\t%lld\n",
		(long long)BUILDER_NOW_MS - 9000, (long long)BUILDER_NOW_MS - 3000);
	struct judged judged = judge_pair(lb1, LB2 HOLDS VRRP("MASTER"), "");
	assert_steps(judged_find(&judged, "stopped-repeatedly", "192.0.2.100@lb1"),
		     "stop-interference");
	judged_done(&judged);
	arena_free(arena);
}

static void a_probe_that_fails_now_and_then_degrades_its_service(void **state)
{
	struct judged judged =
		judge_pair(LB1 HOLDS VRRP("MASTER"), LB2 VRRP("BACKUP"),
			   "probe\thttp://192.0.2.100\tshop\t1\ttimed out\nintermittent\n");
	assert_int_equal(judged_find(&judged, "probe-failed", "shop")->severity, SEVERITY_WARNING);
	assert_shop(&judged, HOP_DEGRADED, FAULT_SOME_ERRORS);
	judged_done(&judged);
}

/* A probe of shop has timed out. Each HAProxy has so many connections open, and these last responses took so long. */
static struct judged judge_probe(const char *probe, int64_t open, struct history *history,
				 int64_t requests, int64_t mean_ms)
{
	static const char *const names[] = { "lb1", "lb2" };
	const int64_t now_ms = BUILDER_NOW_MS + requests * 10;
	struct builder *b = builder_new();
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		builder_haproxy(b, names[i]);
		struct hap_row *row = builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
		row->numbers[HAP_SCUR] = row->numbers[HAP_RATE] = open;
		builder_row(b, HAP_SERVER, "shop", "a", "UP")->texts[HAP_ADDR] = "192.0.2.1:5000";
		row = builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
		row->numbers[HAP_LASTSESS] = open > 0 ? 0 : 4;
		row->numbers[HAP_STOT] = row->numbers[HAP_REQ_TOT] = requests;
		row->numbers[HAP_HRSP_2XX] = requests;
		row->numbers[HAP_HRSP_5XX] = 0;
		row->numbers[HAP_RTIME] = mean_ms;
	}
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t i = 0; i < snapshot->source_count; i++)
		snapshot->sources[i].status.confirmed_ms = now_ms;
	add_document(snapshot, "network:lb1", LB1 HOLDS VRRP("MASTER") "mac\t02:00:00:00:00:01\n");
	/* Only the host without the VIP binds port 81. */
	add_document(snapshot, "network:lb2", LB2 VRRP("BACKUP") "bind\t*\t81\n");
	add_document(snapshot, NETWORK_PROBES, probe);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	if (history != NULL)
		history_observe(history, judged.cluster, now_ms);
	judged.problems = problems_judge(judged.cluster, history, now_ms, NULL);
	assert_well_formed(judged.problems);
	snapshot_unref(snapshot);
	return judged;
}

#define TIMED_OUT "probe\thttp://192.0.2.100\tshop\t0\ttimed out\ntimed-out\n"
#define REFUSED(port, mac) \
	"probe\thttp://192.0.2.100:" port "\tshop\t0\tConnection refused\nrefused\nsent-to\t" mac \
	"\n"

static void a_refusal_that_haproxy_does_not_see_breaks_the_path_at_the_vip(void **state)
{
	static const char *const probes[] = { REFUSED("80", "02:00:00:00:00:01"),
					      REFUSED("80", "02:00:00:00:00:99") };
	for (size_t i = 0; i < ARRAY_SIZE(probes); i++) {
		struct judged judged = judge_probe(probes[i], 0, NULL, 100, 1);
		const struct path *path = judged.problems->path;
		assert_int_equal(
			path_hop(path, path_root_cause(path, path_service(path, "shop")))->kind,
			HOP_VIP);
		assert_int_equal(judged.problems->items[0].steps.items[0].task,
				 i == 0 ? MANUAL_UNBLOCK : MANUAL_STOP_INTERFERENCE);
		judged_done(&judged);
	}
	struct judged judged = judge_probe(REFUSED("81", "02:00:00:00:00:01"), 0, NULL, 100, 1);
	assert_int_equal(judged.problems->items[0].steps.items[1].task, MANUAL_FIX_FILE);
	assert_no_problem(&judged, "vip-unreachable");
	judged_done(&judged);
}

static void requests_that_do_not_reach_haproxy_are_lost_at_the_vip(void **state)
{
	struct judged judged = judge_probe(TIMED_OUT, 0, NULL, 100, 1);
	const struct problem *probe = judged_find(&judged, "probe-failed", "shop");
	assert_cause(&judged, probe, "vip-unreachable", "192.0.2.100");
	assert_int_equal(judged.problems->items[0].steps.items[0].task, MANUAL_UNBLOCK);
	assert_string_equal(judged.problems->items[0].steps.items[0].node, "lb1");
	judged_done(&judged);

	judged = judge_probe(TIMED_OUT, 5, NULL, 100, 1);
	assert_no_problem(&judged, "vip-unreachable");
	judged_done(&judged);
}

static void two_readings_show_that_slow_responses_fail_a_probe(void **state)
{
	struct history *history = history_new();
	history->single = true;
	struct judged judged = judge_probe(TIMED_OUT, 5, history, 100, 600);
	judged_done(&judged);
	judged = judge_probe(TIMED_OUT, 5, history, 200, 1800);
	assert_cause(&judged, judged_find(&judged, "probe-failed", "shop"), "answers-slow", "shop");
	judged_done(&judged);
	history_free(history);
}

#define VIP_XML(id, address) \
	"<primitive id='" id \
	"' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='a" id \
	"'><nvpair id='b" id "' name='ip' value='" address "'/></instance_attributes></primitive>"

static void a_group_is_down_without_its_second_vip(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "v4", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n1");
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "v6", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n1");
	builder_cib(b, "<resources><group id='shop'>" VIP_XML("v4", "192.0.2.100")
			       VIP_XML("v6", "2001:db8::1") "</group></resources>");
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, "network:n1", HOST("n1", "192.0.2.1") HOLDS);
	struct judged judged = judge_snapshot(snapshot);
	assert_shop(&judged, HOP_DOWN, FAULT_UNHELD);
	judged_done(&judged);
}

#define LB_XML(network) \
	"<resources>" VIP_XML( \
		"vip", \
		"192.0.2.100") "<bundle id='lb'><podman image='haproxy' network='" network \
			       "'/></bundle></resources><constraints><rsc_colocation id='c' " \
			       "rsc='vip' with-rsc='lb' score='INFINITY'/></constraints>"

/* The container on n1 was started `age_ms` ago, and its host has no HAProxy process. */
static struct judged judge_dead_bundle(const char *cib, bool has_vip, int64_t age_ms)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, has_vip ? "n1" : "n2");
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, "lb", NULL);
	bundle->image = "haproxy";
	struct pcmk_resource *replica = builder_resource(b, bundle, PCMK_REPLICA, "0", NULL);
	builder_run(
		b,
		builder_resource(b, replica, PCMK_PRIMITIVE, "lb-podman-0", "ocf:heartbeat:podman"),
		PCMK_ROLE_STARTED, "n1");
	struct pcmk_history *history = builder_history(b, "lb-podman-0", "n1", 0, 3);
	builder_operation(b, history, "start", 1, 0)->last_change.ms = BUILDER_NOW_MS - age_ms;
	builder_cib(b, cib);
	builder_haproxy(b, "n2");
	builder_row(b, HAP_SERVER, "shop", "a", "UP");
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	builder_failed_source(b, "haproxy:n1", "ssh", SECTION_HAPROXY, "refused");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[snapshot->source_count - 1].instance = "n1";
	add_document(snapshot, "network:n1",
		     has_vip ? "host\tn1\tunknown\tstopped\t\t\n" HOLDS
			     : "host\tn1\tunknown\tstopped\t\t\n");
	return judge_snapshot(snapshot);
}

static void a_dead_haproxy_bundle_is_critical_on_the_node_of_a_vip(void **state)
{
	for (int i = 0; i < 2; i++) {
		struct judged judged = judge_dead_bundle(LB_XML("host"), i == 0, 600000);
		const struct problem *dead =
			judged_find(&judged, "resource-dead", "lb-podman-0@n1");
		assert_int_equal(dead->severity, i == 0 ? SEVERITY_CRITICAL : SEVERITY_WARNING);
		assert_string_equal(problem_command(dead), "holter do haproxy-restart n1");
		assert_cause(&judged, judged_find(&judged, "source-failed", "haproxy:n1"),
			     "resource-dead", "lb-podman-0@n1");
		judged_done(&judged);
	}
}

/* lb1 is read over ssh, and sent its last heartbeat at `heard_ms`. */
static struct snapshot *with_late_haproxy(struct fetch_status status, const char *report,
					  int64_t heard_ms)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "shop", "a", "UP");
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	struct snapshot_source *source = &snapshot->sources[snapshot->source_count - 1];
	source->kind = "ssh";
	source->status = status;
	add_document(snapshot, "network:lb1", report);
	source->host = snapshot->network[0].host = "lb1";
	snapshot->network[0].status.confirmed_ms = heard_ms;
	return snapshot;
}

static void a_late_poll_through_sudo_is_no_outage(void **state)
{
	for (int by_sudo = 0; by_sudo < 2; by_sudo++) {
		const struct fetch_status late = { .state = FETCH_STALE, .by_sudo = by_sudo };
		struct snapshot *snapshot = with_late_haproxy(late, LB1 HOLDS VRRP("MASTER"), 0);
		struct judged judged = judge_snapshot(snapshot);
		assert_shop(&judged, by_sudo ? HOP_UNKNOWN : HOP_DOWN,
			    by_sudo ? FAULT_UNREADABLE : FAULT_NOT_RESPONDING);
		judged_done(&judged);
	}
}

static void a_haproxy_bundle_that_is_new_or_has_its_own_network_is_not_dead(void **state)
{
	struct judged judged = judge_dead_bundle(LB_XML("host"), false, 3000);
	assert_no_problem(&judged, "resource-dead");
	judged_done(&judged);
	judged = judge_dead_bundle(LB_XML("bridge"), false, 600000);
	assert_no_problem(&judged, "resource-dead");
	judged_done(&judged);
}

/* The host of a group reports that the unit of its application is no longer active. */
static struct judged judge_dead_unit(bool is_in_maintenance)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n1");
	struct pcmk_resource *app =
		builder_resource(b, group, PCMK_PRIMITIVE, "app", "systemd:cart");
	builder_run(b, app, PCMK_ROLE_STARTED, "n1");
	app->maintenance = tri_of(is_in_maintenance);
	app->managed = tri_of(!is_in_maintenance);
	builder_cib(b, "<resources><group id='shop'><primitive id='vip' class='ocf' "
		       "provider='heartbeat' type='IPaddr2'><instance_attributes id='a'><nvpair "
		       "id='b' name='ip' value='192.0.2.100'/></instance_attributes></primitive>"
		       "<primitive id='app' class='systemd' type='cart'/></group></resources>");
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, "network:n1",
		     HOST("n1", "192.0.2.1") HOLDS "dead-unit\tcart.service\n"
						   "dead-unit\tcart2.service\n");
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_well_formed(judged.problems);
	snapshot_unref(snapshot);
	return judged;
}

static void a_program_that_vanishes_after_its_start_is_down_before_the_next_monitor(void **state)
{
	static const struct {
		const char *document;
		bool is_dead;
	} rows[] = {
		{ HOST("n1", "192.0.2.1") "absent\tApache\t60000\n", true },
		{ HOST("n1", "192.0.2.1") "absent\tApache\t40000\n", false },
		{ HOST("n1", "192.0.2.1") "absent\tnginx\t60000\n", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("n1", "n2", NULL);
		builder_run(
			b,
			builder_resource(b, NULL, PCMK_PRIMITIVE, "site", "ocf:heartbeat:apache"),
			PCMK_ROLE_STARTED, "n1");
		builder_cib(b, "<resources><primitive id='site' class='ocf' provider='heartbeat' "
			       "type='apache'/></resources>");
		struct snapshot *snapshot = builder_snapshot(b);
		add_document(snapshot, "network:n1", rows[i].document);
		struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
		struct cluster_resource started = judged.cluster->resources[0];
		started.since_ms = 50000;
		judged.cluster->resources = &started;
		judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
		if (rows[i].is_dead)
			assert_string_equal(
				problem_command(judged_find(&judged, "resource-dead", "site")),
				"holter do refresh site n1");
		else
			assert_no_problem(&judged, "resource-dead");
		snapshot_unref(snapshot);
		judged_done(&judged);
	}
}

static void a_vip_needs_the_web_server_that_is_colocated_with_it(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "shop", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n1");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "site", "ocf:heartbeat:apache");
	builder_cib(b, "<resources><primitive id='shop' class='ocf' provider='heartbeat' "
		       "type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' "
		       "value='192.0.2.100'/></instance_attributes></primitive><primitive "
		       "id='site' class='ocf' provider='heartbeat' "
		       "type='apache'/></resources><constraints><rsc_colocation id='c' rsc='site' "
		       "with-rsc='shop' score='INFINITY'/></constraints>");
	struct judged judged = judge_snapshot(builder_snapshot(b));
	assert_shop(&judged, HOP_DOWN, FAULT_STOPPED);
	judged_done(&judged);
}

static void a_unit_that_dies_in_maintenance_takes_its_service_down(void **state)
{
	struct judged judged = judge_dead_unit(true);
	assert_ptr_equal(judged_find(&judged, "resource-dead", "app"), judged.problems->items);
	assert_int_equal(judged.problems->verdict, SEVERITY_CRITICAL);
	assert_shop(&judged, HOP_DOWN, FAULT_FAILED);
	assert_int_equal(judged.problems->items->advice.then->action, DO_MANAGE);
	judged_done(&judged);

	/* Pacemaker may be restarting it. */
	judged = judge_dead_unit(false);
	assert_no_problem(&judged, "resource-dead");
	assert_shop(&judged, HOP_OK, FAULT_NONE);
	judged_done(&judged);
}

static void a_silent_host_may_hold_the_vip(void **state)
{
	struct judged judged = judge_pair(LB1 VRRP("FAULT"), "", "");
	assert_no_problem(&judged, "vip-unheld");
	assert_int_equal(judged_find(&judged, "vrrp-fault", "192.0.2.100@lb1")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);
}

static void a_silent_host_is_named_where_keepalived_is_in_use(void **state)
{
	struct arena *arena = arena_new();
	struct judged judged = judge_pair(LB1 HOLDS VRRP("MASTER"), "", "");
	assert_string_equal(counted_unchecked(judged.cluster, judged.problems, arena),
			    "keepalived on lb2 and database writes not checked");
	judged_done(&judged);
	judged = judge_pair(LB1, "", "");
	assert_string_equal(counted_unchecked(judged.cluster, judged.problems, arena),
			    "database writes not checked");
	judged_done(&judged);
	judged = judge_pair("", "", "");
	assert_string_equal(counted_unchecked(judged.cluster, judged.problems, arena),
			    "keepalived on lb1 and lb2 and database writes not checked");
	judged_done(&judged);
	arena_free(arena);
}

/* keepalived is stopped, and no other host advertises. */
#define STOPPED(bind) \
	"host\tlb1\tstopped\trunning\t\t\nvrrp\tshop\teth0\t51\t100\t1000\t7\t1\t0\t0\n" \
	"vip\t192.0.2.100\nstate\tunknown\tnone\t\t0\t\nproxy\tshop\t\t\t0\t-1\nbind\t" bind \
	"\t80\n"

static void a_leftover_keepalived_conf_is_no_outage(void **state)
{
	struct judged judged = judge_pair(STOPPED("*"), LB2, "");
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 0);
	judged_done(&judged);
	judged = judge_pair(STOPPED("*") "expects-keepalived\n", LB2, "");
	judged_find(&judged, "vip-unheld", "192.0.2.100");
	judged_done(&judged);
	judged = judge_pair(STOPPED("192.0.2.100"), LB2, "");
	judged_find(&judged, "vip-unheld", "192.0.2.100");
	judged_done(&judged);
}

static struct judged judge_node(const char *lines)
{
	struct builder *b = builder_members("lb1", NULL);
	builder_cib(b, "<resources/>");
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, "network:lb1", lines);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	snapshot_unref(snapshot);
	return judged;
}

#define BINDS "proxy\tshop\t\t\t0\t-1\nbind\t192.0.2.100\t80\n"

static void an_address_on_the_loopback_is_there(void **state)
{
	struct judged judged = judge_node(LB1 BINDS);
	judged_find(&judged, "vip-unheld", "192.0.2.100");
	judged_done(&judged);
	judged = judge_node(LB1 "loopback\t192.0.2.100\n" BINDS);
	assert_no_problem(&judged, "vip-unheld");
	judged_done(&judged);
}

static void a_dead_haproxy_is_one_problem(void **state)
{
	struct judged judged =
		judge_pair("host\tlb1\trunning\tsuspended\t" CONF_FILE "\t\n" HOLDS VRRP("MASTER"),
			   LB2 VRRP("BACKUP"), "probe\thttp://192.0.2.100/\t\t0\ttimed out\n");
	assert_cause(&judged, judged_find(&judged, "probe-failed", "shop"), "haproxy-down",
		     "haproxy:lb1");
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 1);
	judged_done(&judged);
}

#define WITHOUT_HAPROXY(name) "host\t" name "\trunning\tsuspended\t" CONF_FILE "\t\n"

static void a_haproxy_that_is_down_explains_keepalived(void **state)
{
	struct judged judged =
		judge_pair(WITHOUT_HAPROXY("lb1") VRRP("FAULT"), LB2 HOLDS VRRP("MASTER"), "");
	assert_cause(&judged, judged_find(&judged, "vrrp-fault", "192.0.2.100@lb1"), "haproxy-down",
		     "haproxy:lb1");
	assert_int_equal(judged.problems->verdict, SEVERITY_WARNING);
	judged_done(&judged);

	judged = judge_pair(WITHOUT_HAPROXY("lb1") VRRP("FAULT"),
			    WITHOUT_HAPROXY("lb2") VRRP("FAULT"), "");
	assert_cause(&judged, judged_find(&judged, "vip-unheld", "192.0.2.100"), "haproxy-down",
		     "haproxy:lb1");
	assert_int_equal(judged.problems->items[0].severity, SEVERITY_CRITICAL);
	judged_done(&judged);
}

static void a_learned_need_is_only_a_probable_cause(void **state)
{
	struct judged judged =
		judge_pair(LB1 HOLDS VRRP("MASTER") "call\t*\t5000\t192.0.2.100\t3306\t20000\n",
			   LB2 VRRP("BACKUP"), "probe\ttcp://192.0.2.100:3306\t\t0\ttimed out\n");
	assert_string_equal(judged.problems->users, "mysql is down; shop is probably failing");
	judged_done(&judged);
}

/* The state of shop after a poll, while the probe of its database fails. */
static enum hop_state poll_shop(struct history *history, int64_t second, int64_t successes,
				const char *probes)
{
	const int64_t now_ms = BUILDER_NOW_MS + second * 1000;
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "shop", "a", "UP")->texts[HAP_ADDR] = "192.0.2.1:5000";
	int64_t *shop = builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP")->numbers;
	shop[HAP_STOT] = shop[HAP_REQ_TOT] = shop[HAP_HRSP_2XX] = shop[HAP_BOUT] = successes;
	shop[HAP_HRSP_5XX] = 0;
	builder_row(b, HAP_SERVER, "mysql", "a", "UP")->texts[HAP_ADDR] = "192.0.2.9:3306";
	builder_row(b, HAP_BACKEND, "mysql", "BACKEND", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].section->taken_wall_ms = snapshot->sources[0].status.confirmed_ms =
		now_ms;
	add_document(snapshot, "network:lb1",
		     LB1 HOLDS VRRP("MASTER") "call\t*\t5000\t192.0.2.100\t3306\t20000\n");
	add_document(snapshot, NETWORK_PROBES, probes);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	snapshot_unref(snapshot);
	history_observe(history, judged.cluster, now_ms);
	judged.problems = problems_judge(judged.cluster, history, now_ms, NULL);
	const struct path *path = judged.problems->path;
	const enum hop_state state = path_hop(path, path_service(path, "shop"))->state;
	judged_done(&judged);
	return state;
}

#define MYSQL_FAILS "probe\ttcp://192.0.2.100:3306\t\t0\ttimed out\n"

static void successful_responses_overrule_a_learned_need_but_no_declared_one(void **state)
{
	struct history *history = history_new();
	assert_int_equal(poll_shop(history, 0, 100, MYSQL_FAILS), HOP_DOWN);
	assert_int_equal(poll_shop(history, 1, 110, MYSQL_FAILS), HOP_OK);
	assert_int_equal(poll_shop(history, 9, 110, MYSQL_FAILS), HOP_DOWN);
	assert_int_equal(poll_shop(history, 10, 120, MYSQL_FAILS "need\tshop\tmysql\n"), HOP_DOWN);
	history_free(history);
}

static void a_service_fails_with_what_it_needs(void **state)
{
	struct judged judged =
		judge_pair(LB1 HOLDS VRRP("MASTER"), LB2 VRRP("BACKUP"),
			   "probe\ttcp://192.0.2.100:3306\t\t0\ttimed out\nneed\tshop\tmysql\n");
	assert_int_equal(judged_find(&judged, "probe-failed", "mysql")->severity,
			 SEVERITY_CRITICAL);
	assert_shop(&judged, HOP_DOWN, FAULT_FAILED);
	judged_done(&judged);
}

static void needs_are_learned_from_connections(void **state)
{
	struct judged judged =
		judge_pair(LB1 HOLDS VRRP("MASTER") "call\t*\t5000\t192.0.2.100\t3306\t20000\n",
			   LB2 VRRP("BACKUP") "call\t*\t5000\t192.0.2.100\t80\t20000\n", "");
	const struct network *network = network_of(judged.cluster);
	assert_int_equal(network->need_count, 1);
	assert_string_equal(network->needs[0].service, "shop");
	assert_string_equal(network->needs[0].needed, "mysql");
	assert_false(network->needs[0].declared);
	judged_done(&judged);
}

/* Plans a command for a host, and returns its first step or its refusal. */
static void assert_planned(const struct judged *judged, const char *name, const char *host,
			   const char *expected)
{
	struct error err;
	const struct command_input input = { .cluster = judged->cluster,
					     .command = command_find(name, &err),
					     .values = { host } };
	struct plan *plan = command_plan(&input, &err);
	if (plan != NULL)
		step_command_text(plan_step(plan, 0), err.text, sizeof(err.text));
	assert_string_equal(err.text, expected);
	plan_free(plan);
}

#define WEIGHTED(keepalived, haproxy, priority, weight, fault_reason) \
	"host\tlb1\t" keepalived "\t" haproxy "\t" CONF_FILE "\t\nvrrp\tshop\teth0\t51\t" priority \
	"\t1000\t7\t1\t" weight "\t0\nvip\t192.0.2.100\nstate\tFAULT\t" fault_reason "\t\t-1\t\n"
#define RANKED(keepalived, haproxy, priority, fault_reason) \
	WEIGHTED(keepalived, haproxy, priority, "0", fault_reason)

static void the_restart_of_a_backup_warns_that_it_takes_the_vip(void **state)
{
	static const struct {
		const char *command;
		const char *lb1;
		bool warns;
	} cases[] = {
		{ "haproxy-restart", RANKED("running", "stopped", "101", "none"), true },
		{ "haproxy-restart", RANKED("running", "stopped", "100", "none"), false },
		{ "haproxy-restart", RANKED("stopped", "stopped", "101", "none"), false },
		{ "keepalived-restart", RANKED("stopped", "running", "101", "none"), true },
		{ "keepalived-restart", RANKED("running", "suspended", "101", "none"), false },
		{ "keepalived-restart", RANKED("running", "running", "101", "interface"), false },
		{ "keepalived-restart", WEIGHTED("stopped", "suspended", "150", "20", "none"),
		  true },
		{ "keepalived-restart", WEIGHTED("stopped", "suspended", "101", "2", "none"),
		  false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct judged judged = judge_pair(cases[i].lb1, LB2 HOLDS VRRP("MASTER"), "");
		struct error err;
		const struct command_input input = { .cluster = judged.cluster,
						     .command =
							     command_find(cases[i].command, &err),
						     .values = { "lb1" } };
		struct plan *plan = command_plan(&input, &err);
		bool warns = false;
		VEC_FOREACH (const char *const, warning, &plan->warnings)
			warns |= strstr(*warning, "takes 192.0.2.100 back") != NULL;
		assert_int_equal(warns, cases[i].warns);
		plan_free(plan);
		judged_done(&judged);
	}
}

static void a_hung_haproxy_is_restarted_once_its_configuration_is_valid(void **state)
{
	struct judged judged =
		judge_pair("host\tlb1\trunning\tsuspended\t" CONF_FILE "\t\n" HOLDS VRRP("MASTER"),
			   LB2 VRRP("BACKUP"), "");
	assert_steps(&judged.problems->items[0], "do haproxy-restart lb1 (unattended)");
	assert_planned(&judged, "haproxy-restart", "lb1", "systemctl kill haproxy --signal=KILL");
	assert_planned(&judged, "haproxy-reload", "lb2", "systemctl reload haproxy");
	assert_planned(&judged, "keepalived-restart", "lb2", "systemctl restart keepalived");
	judged_done(&judged);

	judged = judge_pair("host\tlb1\trunning\tsuspended\t" CONF_FILE
			    "\tline 3\n" HOLDS VRRP("MASTER"),
			    LB2 VRRP("BACKUP"), "");
	assert_planned(&judged, "haproxy-restart", "lb1", "fix haproxy.cfg on lb1 first: line 3");
	judged_done(&judged);
}

#define DAEMON(program, lines) "daemon\t" program "\trunning\n" lines "socket\t*\t80\tany\n"

#define BINDS_ANY "proxy\tshop\t\t\t0\t-1\nbind\t*\t80\n"

static void only_a_proven_target_is_restarted(void **state)
{
	static const struct {
		const char *command;
		const char *lb1;
		const char *planned;
	} cases[] = {
		{ "haproxy-restart", LB1 BINDS_ANY DAEMON("haproxy", "unit\tedge.service\tnone\n"),
		  "systemctl restart -- edge.service" },
		{ "haproxy-restart", LB1 DAEMON("haproxy", "unit\twiki.service\tnone\n"),
		  "HAProxy on lb1 has no known unit or container" },
		{ "haproxy-restart",
		  LB1 "haproxy-unit\tedge\t\n" DAEMON("haproxy", "unit\twiki.service\tnone\n"),
		  "systemctl restart -- edge.service" },
		{ "keepalived-restart",
		  LB1 VRRP("BACKUP") "daemon\tkeepalived\tstopped\ncontainer\told\tdocker\nsetup\tr"
				     "emains\n" DAEMON("keepalived", "container\tvrrp\tdocker\n"),
		  "docker restart -- vrrp" },
		{ "keepalived-restart",
		  LB1 VRRP("BACKUP") "daemon\tkeepalived\tstopped\ncontainer\told\tdocker\nsetup\tr"
				     "emoved\n",
		  "systemctl restart keepalived" },
		{ "haproxy-restart",
		  "host\tlb1\trunning\tunknown\t\t\n" DAEMON("haproxy",
							     "unit\tedge.service\tnone\n"),
		  "cannot tell which process on lb1 owns the socket of HAProxy lb1" },
		{ "haproxy-restart", LB1 DAEMON("haproxy", "unit\tsession-3.scope\tsession\n"),
		  "HAProxy on lb1 has no known unit or container" },
		{ "keepalived-restart",
		  LB1 VRRP("BACKUP") DAEMON("keepalived", "container\tvrrp\tdocker\n"),
		  "docker restart -- vrrp" },
		{ "keepalived-restart",
		  LB1 VRRP("BACKUP") DAEMON("keepalived", "unit\tsession-3.scope\tsession\n"),
		  "keepalived on lb1 has no unit or container of its own" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct snapshot *snapshot =
			with_late_haproxy((struct fetch_status){ 0 }, cases[i].lb1, 0);
		snapshot->network[0].host = NULL;
		struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
		assert_planned(&judged, cases[i].command, "lb1", cases[i].planned);
		cluster_free(judged.cluster);
		snapshot_unref(snapshot);
	}

	struct judged judged =
		judge_pair("host\tlb1\trunning\tsuspended\t/srv/lb.cfg\t\n" HOLDS VRRP("MASTER"),
			   LB2 VRRP("BACKUP"), "");
	assert_steps(&judged.problems->items[0], "other");
	judged_done(&judged);
}

static void keepalived_is_verified_by_its_new_process(void **state)
{
	struct judged old = judge_pair(LB1 "keepalived-pid\t7\n" VRRP("BACKUP"), LB2, "");
	struct judged new = judge_pair(LB1 "keepalived-pid\t9\n" VRRP("BACKUP"), LB2, "");
	struct error err;
	const struct command_input input = { .cluster = old.cluster,
					     .command = command_find("keepalived-restart", &err),
					     .values = { "lb1" } };
	struct plan *plan = command_plan(&input, &err);
	assert_int_equal(plan->expected.count, 1);
	assert_int_equal(condition_judge(old.cluster, plan->expected.items), TRI_FALSE);
	assert_int_equal(condition_judge(new.cluster, plan->expected.items), TRI_TRUE);
	plan_free(plan);
	judged_done(&old);
	judged_done(&new);
}

static struct cluster *with_uptime(int64_t uptime_s, int64_t read_ms)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1")->uptime_s = uptime_s;
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].section->begun_mono_ms = read_ms;
	add_document(snapshot, "network:lb1", LB1);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	return cluster;
}

static void a_haproxy_with_the_same_pid_is_verified_by_its_start(void **state)
{
	struct cluster *before = with_uptime(10, 100000);
	struct cluster *same = with_uptime(69, 160000);
	struct cluster *restarted = with_uptime(55, 160000);
	struct error err;
	const struct command_input input = { .cluster = before,
					     .command = command_find("haproxy-restart", &err),
					     .values = { "lb1" } };
	struct plan *plan = command_plan(&input, &err);
	assert_int_equal(plan->expected.count, 1);
	assert_int_equal(condition_judge(same, plan->expected.items), TRI_FALSE);
	assert_int_equal(condition_judge(restarted, plan->expected.items), TRI_TRUE);
	plan_free(plan);
	cluster_free(before);
	cluster_free(same);
	cluster_free(restarted);
}

static void assert_reload_verdict(const char *second_server, const char *expected)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "shop", "a", "UP");
	builder_row(b, HAP_SERVER, "shop", "b", second_server);
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, "network:lb1", LB1);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	struct error err;
	const struct command_input input = { .cluster = cluster,
					     .command = command_find("haproxy-reload", &err),
					     .values = { "lb1" } };
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	/* The configured weights are unknown, so none can be kept. */
	assert_string_equal(plan_note(plan, 0), "weights that were set at run time are reset");
	struct preview preview = { .arena = plan->arena, .ok = true, .foreseen = true };
	enum severity severity;
	preview_predict_lags(&preview, plan, cluster);
	assert_string_equal(summary_text(plan, &preview, &severity), expected);
	assert_int_equal(preview_is_within(&preview, 1000, &err), severity == SEVERITY_OK);
	assert_true(preview_is_within(&preview, 5000, &err));
	plan_free(plan);
	cluster_free(cluster);
	snapshot_unref(snapshot);
}

static void a_reload_can_send_clients_to_a_server_that_is_down(void **state)
{
	assert_reload_verdict("UP", "No outage: the service restarts on lb1");
	assert_reload_verdict("DOWN", "Possible outage: requests to shop can fail until HAProxy's "
				      "health checks catch up");
}

/* `expected` is why the wait for a server's sessions continues, or NULL if it ends. */
static void assert_wait(int64_t uptime_s, const char *address, const char *document,
			const char *expected)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1")->uptime_s = uptime_s;
	struct hap_row *row = builder_row(b, HAP_SERVER, "shop", "a", "DRAIN");
	row->numbers[HAP_SCUR] = 0;
	row->texts[HAP_ADDR] = address;
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].kind = "unix";
	add_document(snapshot, "network:lb1", document);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	const struct condition idle = {
		.kind = CONDITION_SERVER_IDLE, .instance = "lb1", .place = "shop", .name = "a"
	};
	char found[256];
	assert_int_equal(condition_judge(cluster, &idle) == TRI_TRUE, expected == NULL);
	if (expected != NULL)
		assert_string_equal(condition_found(cluster, &idle, found, sizeof(found)),
				    expected);
	cluster_free(cluster);
	snapshot_unref(snapshot);
}

static void a_drain_waits_for_old_processes(void **state)
{
	static const char unknown[] = "it is unknown whether an old process of HAProxy lb1 has any";
	static const char counted[] = LB1 "haproxy-pid\t1\nold-haproxy\t1\t1\n"
					  "old-peer\t10.0.0.1\t80\t2\n"
					  "old-peer\t::ffff:10.0.0.1\t80\t1\n"
					  "old-peer\t2001:db8::1\t80\t5\n";
	assert_wait(600, "10.0.0.1:80", counted,
		    "shop/a still has 3 in an old process of HAProxy lb1");
	assert_wait(600, "[2001:db8::1]:80", counted,
		    "shop/a still has 5 in an old process of HAProxy lb1");
	assert_wait(600, "10.0.0.1:81", counted, NULL);
	assert_wait(600, "unix", counted, unknown);
	assert_wait(600, "10.0.0.1:0", counted, unknown);
	assert_wait(600, "10.0.0.1:80", LB1 "haproxy-pid\t1\nold-haproxy\t1\t0\n", unknown);

	assert_wait(2, "10.0.0.1:80", LB1 "haproxy-pid\t1\n", NULL);
	/* The host has not noticed the reload yet, or HAProxy has another PID in its container. */
	assert_wait(2, "10.0.0.1:80", LB1 "haproxy-pid\t99\n", unknown);
	assert_wait(20, "10.0.0.1:80", LB1 "haproxy-pid\t99\n", NULL);
	/* An earlier release does not look. */
	assert_wait(20, "10.0.0.1:80", LB1, unknown);
	assert_wait(600, "10.0.0.1:80", LB1, NULL);
}

/* HAProxy reports the service as up all the time. */
static void an_outage_lasts_until_its_probe_works_again(void **state)
{
	static const char *const probes[] = {
		"probe\thttp://192.0.2.100/\tshop\t1\t\n",
		"probe\thttp://192.0.2.100/\tshop\t0\tHTTP 500\n",
		"probe\thttp://192.0.2.100/\tshop\t0\ttimed out\n",
		"probe\thttp://192.0.2.100/\tshop\t1\t\n",
	};
	struct availability availability = { .recorded = true };
	for (size_t i = 0; i < ARRAY_SIZE(probes); i++) {
		/* At first the VIP is gone, too. */
		struct judged judged =
			i == 1 ? judge_pair(LB1 VRRP("FAULT"), LB2 VRRP("FAULT"), probes[i])
			       : judge_pair(LB1 HOLDS VRRP("MASTER"), LB2 VRRP("BACKUP"),
					    probes[i]);
		availability_update(&availability, judged.cluster,
				    BUILDER_NOW_MS + (int64_t)i * 10000);
		judged_done(&judged);
	}
	availability_end(&availability, BUILDER_NOW_MS + 60000);
	const struct availability_entity *shop =
		availability_find(&availability, AVAILABILITY_SERVICE, "shop");
	assert_int_equal(shop->outages.count, 1);
	assert_false(((const struct availability_outage *)shop->outages.items)->open);
	assert_int_equal(availability_lost_ms(shop, false), 20000);
	assert_int_equal(
		availability_lost_ms(
			availability_find(&availability, AVAILABILITY_SERVICE, "mysql"), false),
		10000);
	availability_done(&availability);
}

/* Pacemaker has failed to start the VIP of a service. */
static struct judged judge_failed_vip_of(const char *n1, int64_t stopped_ms)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "shop", "ocf:heartbeat:IPaddr2");
	builder_failure(b, "shop", "start", "n1", 9, 6)->last_change.ms = BUILDER_NOW_MS - 3600000;
	builder_operation(b, builder_history(b, "shop", "n1", 0, 3), "stop", 10, 0)
		->last_change.ms = stopped_ms;
	builder_cib(b, "<resources><primitive id='shop' class='ocf' provider='heartbeat' "
		       "type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' "
		       "value='192.0.2.100'/></instance_attributes></primitive></resources>");
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, "network:n1", n1);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_well_formed(judged.problems);
	snapshot_unref(snapshot);
	return judged;
}

static struct judged judge_failed_vip(const char *n1)
{
	return judge_failed_vip_of(n1, BUILDER_NOW_MS - 3599000);
}

static void a_vip_that_cannot_start_serves_while_a_node_has_its_address(void **state)
{
	struct judged judged = judge_failed_vip(HOST("n1", "192.0.2.1") HOLDS);
	const struct problem *p = judged_find(&judged, "resource-stopped", "shop");
	assert_int_equal(p->severity, SEVERITY_WARNING);
	assert_non_null(strstr(p->text, "its address is still on n1"));
	assert_shop(&judged, HOP_OK, FAULT_NONE);
	judged_done(&judged);

	/* It has run since that failure, and the report of its host lags behind its stop. */
	judged = judge_failed_vip_of(HOST("n1", "192.0.2.1") HOLDS, BUILDER_NOW_MS);
	assert_shop(&judged, HOP_DOWN, FAULT_STOPPED);
	judged_done(&judged);

	judged = judge_failed_vip(HOST("n1", "192.0.2.1"));
	assert_int_equal(judged_find(&judged, "resource-stopped", "shop")->severity,
			 SEVERITY_CRITICAL);
	assert_shop(&judged, HOP_DOWN, FAULT_STOPPED);
	judged_done(&judged);
}

static void an_outage_does_not_reach_back_to_when_a_stray_vip_served(void **state)
{
	struct availability availability = { .recorded = true };
	const struct availability events = { 0 };
	for (int minute = 0; minute < 2; minute++) {
		struct judged judged = judge_failed_vip(minute == 0 ? HOST("n1", "192.0.2.1") HOLDS
								    : HOST("n1", "192.0.2.1"));
		availability_update(&availability, judged.cluster,
				    BUILDER_NOW_MS + minute * INT64_C(60000));
		judged_done(&judged);
	}
	availability_end(&availability, BUILDER_NOW_MS + 70000);
	availability_correct(&availability, &events, 0);
	const struct availability_entity *shop =
		availability_find(&availability, AVAILABILITY_SERVICE, "shop");
	assert_int_equal(availability_lost_ms(shop, false) + availability_lost_ms(shop, true),
			 10000);
	availability_done(&availability);
}

#define GREETING       "\x02\0\0\0\x0a\0"
#define RESPONSE(text) text, sizeof(text) - 1

static void a_mysql_handshake_is_finished_byte_by_byte(UNUSED void **state)
{
	static const struct {
		const char *response;
		size_t len;
		enum mysql_verdict verdict;
		size_t sent; /* the login has 72 bytes */
	} rows[] = {
		{ RESPONSE("220 "), MYSQL_OTHER_PROTOCOL, 0 },
		{ RESPONSE("\x03\0\0\0\xff\x69\x04"), MYSQL_BLOCKS, 0 },
		{ RESPONSE("\x03\0\0\0\xff\x10\x04"), MYSQL_IS_FULL, 0 },
		{ RESPONSE(GREETING "\x03\0\0\x02\xff\x15\x04"), MYSQL_RESPONDS, 72 },
		{ RESPONSE(GREETING "\x01\0\0\x02\0"), MYSQL_RESPONDS, 72 + 5 },
		{ RESPONSE(GREETING "\x10\0\0\x02\376client_ed25519\0"), MYSQL_UNDECIDED, 72 + 68 },
		{ RESPONSE(GREETING "\x08\0\0\x02\376dialog\0"), MYSQL_UNFINISHED, 72 },
		{ RESPONSE(GREETING "\x02\0\0\x02\376c"), MYSQL_UNFINISHED, 72 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct mysql_handshake handshake = { 0 };
		struct bytes sent = { 0 };
		for (size_t len = 0; len <= rows[i].len; len++)
			assert_int_equal(mysql_advance(&handshake, rows[i].response, len, &sent),
					 len < rows[i].len ? MYSQL_UNDECIDED : rows[i].verdict);
		assert_int_equal(sent.len, rows[i].sent);
		bytes_done(&sent);
	}
}

static void a_damaged_mysql_handshake_does_not_depend_on_its_pieces(UNUSED void **state)
{
	unsigned seed = 78;
	for (int round = 0; round < 2000; round++) {
		char text[] = GREETING "\x10\0\0\x02\376client_ed25519\0\x03\0\0\x04\xff\x15\x04";
		struct mysql_handshake handshakes[2] = { { 0 } };
		struct bytes sent[2] = { { 0 } };
		for (int n = round % 4; n > 0; n--) {
			const size_t at = (size_t)rand_r(&seed) % sizeof(text);
			text[at] = (char)rand_r(&seed);
		}
		enum mysql_verdict verdict = MYSQL_UNDECIDED;
		for (size_t len = 0; verdict == MYSQL_UNDECIDED && len <= sizeof(text); len++) {
			verdict = mysql_advance(&handshakes[0], text, len, &sent[0]);
			assert_true(handshakes[0].consumed <= len);
		}
		assert_int_equal(mysql_advance(&handshakes[1], text, sizeof(text), &sent[1]),
				 verdict);
		assert_int_equal(sent[0].len, sent[1].len);
		assert_int_equal(sent[0].len > 0, handshakes[0].is_greeted);
		bytes_done(&sent[0]);
		bytes_done(&sent[1]);
	}
}

static void the_steps_for_a_probe_follow_from_how_it_fails(void **state)
{
	static const struct {
		const char *probe;
		enum reason_kind kind;
		bool unblocks, edits;
	} rows[] = {
		{ "probe\thttp://192.0.2.100\tshop\t1\trefused\nintermittent\nrefused\n",
		  REASON_FILTERED, true, false },
		{ "probe\thttp://192.0.2.100\tshop\t1\tHTTP 500\nintermittent\n", REASON_UNKNOWN,
		  false, false },
		{ REFUSED("81", "02:00:00:00:00:01"), REASON_NO_LISTENER, false, true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_probe(rows[i].probe, 0, NULL, 100, 1);
		const struct problem *p = judged_find(&judged, "probe-failed", "shop");
		bool unblocks = false;
		bool edits = false;
		for (size_t k = 0; k < p->steps.count; k++) {
			unblocks |= p->steps.items[k].task == MANUAL_UNBLOCK;
			edits |= p->steps.items[k].task == MANUAL_FIX_FILE;
		}
		assert_int_equal(p->reason->kind, rows[i].kind);
		assert_int_equal(unblocks, rows[i].unblocks);
		assert_int_equal(edits, rows[i].edits);
		judged_done(&judged);
	}
}

static void only_a_second_heartbeat_shows_that_haproxy_hangs(void **state)
{
	const struct fetch_status late = { .state = FETCH_STALE,
					   .confirmed_ms = BUILDER_NOW_MS - 3000,
					   .interval_ms = 1000 };
	for (int64_t beats = 1; beats <= 2; beats++) {
		struct judged judged = judge_snapshot(with_late_haproxy(
			late, LB1 HOLDS VRRP("MASTER"), late.confirmed_ms + 500 + beats * 1000));
		assert_int_equal(judged_count_top(&judged, SEVERITY_CRITICAL), beats == 2);
		judged_done(&judged);
	}
}

static void a_report_from_before_a_host_fell_silent_does_not_make_it_reachable(void **state)
{
	const struct fetch_status failed = { .state = FETCH_FAILED, .failure = FAILURE_LATE };
	const int64_t heard_ms = BUILDER_NOW_MS - 10000;
	for (int64_t after_ms = -5000; after_ms <= 5000; after_ms += 10000) {
		struct snapshot *snapshot = with_late_haproxy(failed, "silent\n", heard_ms);
		remedies_add_units(snapshot, "lb1", "");
		snapshot->services[0].host = "lb1";
		snapshot->services[0].status =
			(struct fetch_status){ .state = FETCH_OK,
					       .confirmed_ms = heard_ms + after_ms };
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *p = judged_find(&judged, "source-failed", "haproxy:lb1");
		assert_int_equal(strstr(p->text, "not responding to ssh") != NULL, after_ms < 0);
		judged_done(&judged);
	}
}

static void a_node_that_has_left_the_cluster_serves_while_it_has_the_vip(void **state)
{
	static const enum hop_state wanted[] = { HOP_DOWN, HOP_OK, HOP_DEGRADED };
	for (size_t holders = 0; holders < ARRAY_SIZE(wanted); holders++) {
		struct builder *b = builder_members("lb2", "lb3", NULL);
		builder_node(b, "lb1", "3", PCMK_NODE_MEMBER)->online = TRI_FALSE;
		builder_opinion(b, "lb1")->corosync = NULL;
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
		builder_cib(b,
			    "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
			    "type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' "
			    "value='192.0.2.100'/></instance_attributes></primitive></resources>");
		builder_haproxy(b, "lb1");
		builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
		builder_row(b, HAP_LISTENER, "shop", "sock-1", "OPEN")->texts[HAP_ADDR] =
			"192.0.2.100:80";
		builder_row(b, HAP_SERVER, "shop", "a", "UP");
		builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
		struct snapshot *snapshot = builder_snapshot(b);
		add_document(snapshot, "network:lb1", holders > 0 ? LB1 HOLDS : LB1);
		add_document(snapshot, "network:lb2", holders > 1 ? LB2 HOLDS : LB2);
		struct judged judged = judge_snapshot(snapshot);
		const struct path *path = judged.problems->path;
		const struct live_incident *first = live_incident_first(judged.problems);
		assert_int_equal(path_hop(path, path_service(path, "shop"))->state,
				 wanted[holders]);
		assert_int_equal(first->down.count + first->failing.count, holders == 0);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_has_left_the_cluster_serves_while_it_has_the_vip),
		cmocka_unit_test(a_late_poll_through_sudo_is_no_outage),
		cmocka_unit_test(a_group_is_down_without_its_second_vip),
		cmocka_unit_test(a_haproxy_bundle_that_is_new_or_has_its_own_network_is_not_dead),
		cmocka_unit_test(a_dead_haproxy_bundle_is_critical_on_the_node_of_a_vip),
		cmocka_unit_test(a_vip_needs_the_web_server_that_is_colocated_with_it),
		cmocka_unit_test(
			a_program_that_vanishes_after_its_start_is_down_before_the_next_monitor),
		cmocka_unit_test(a_damaged_mysql_handshake_does_not_depend_on_its_pieces),
		cmocka_unit_test(a_mysql_handshake_is_finished_byte_by_byte),
		cmocka_unit_test(keepalived_is_read),
		cmocka_unit_test(haproxy_cfg_is_read),
		cmocka_unit_test(a_document_is_written_as_it_was_read_and_refused_if_cut),
		cmocka_unit_test(damaged_files_make_valid_documents),
		cmocka_unit_test(probes_and_needs_are_checked),
		cmocka_unit_test(a_probe_that_is_named_after_a_database_asks_for_its_repair),
		cmocka_unit_test(postgresql_is_judged_by_its_first_messages),
		cmocka_unit_test(one_holder_is_healthy),
		cmocka_unit_test(a_haproxy_that_is_down_explains_keepalived),
		cmocka_unit_test(a_learned_need_is_only_a_probable_cause),
		cmocka_unit_test(no_holder_and_two_holders_are_critical),
		cmocka_unit_test(a_daemon_that_keeps_being_stopped_is_a_problem_while_it_runs),
		cmocka_unit_test(a_silent_host_may_hold_the_vip),
		cmocka_unit_test(a_silent_host_is_named_where_keepalived_is_in_use),
		cmocka_unit_test(a_leftover_keepalived_conf_is_no_outage),
		cmocka_unit_test(an_address_on_the_loopback_is_there),
		cmocka_unit_test(a_dead_haproxy_is_one_problem),
		cmocka_unit_test(successful_responses_overrule_a_learned_need_but_no_declared_one),
		cmocka_unit_test(a_service_fails_with_what_it_needs),
		cmocka_unit_test(needs_are_learned_from_connections),
		cmocka_unit_test(the_restart_of_a_backup_warns_that_it_takes_the_vip),
		cmocka_unit_test(a_hung_haproxy_is_restarted_once_its_configuration_is_valid),
		cmocka_unit_test(a_reload_can_send_clients_to_a_server_that_is_down),
		cmocka_unit_test(a_drain_waits_for_old_processes),
		cmocka_unit_test(a_probe_that_fails_now_and_then_degrades_its_service),
		cmocka_unit_test(a_refusal_that_haproxy_does_not_see_breaks_the_path_at_the_vip),
		cmocka_unit_test(requests_that_do_not_reach_haproxy_are_lost_at_the_vip),
		cmocka_unit_test(two_readings_show_that_slow_responses_fail_a_probe),
		cmocka_unit_test(a_unit_that_dies_in_maintenance_takes_its_service_down),
		cmocka_unit_test(an_outage_lasts_until_its_probe_works_again),
		cmocka_unit_test(a_vip_that_cannot_start_serves_while_a_node_has_its_address),
		cmocka_unit_test(an_outage_does_not_reach_back_to_when_a_stray_vip_served),
		cmocka_unit_test(the_steps_for_a_probe_follow_from_how_it_fails),
		cmocka_unit_test(only_a_second_heartbeat_shows_that_haproxy_hangs),
		cmocka_unit_test(only_a_proven_target_is_restarted),
		cmocka_unit_test(keepalived_is_verified_by_its_new_process),
		cmocka_unit_test(a_haproxy_with_the_same_pid_is_verified_by_its_start),
		cmocka_unit_test(
			a_report_from_before_a_host_fell_silent_does_not_make_it_reachable),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
