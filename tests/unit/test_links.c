/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The links from servers and HAProxys to resources, and the problems that follow from them. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/counted.h"
#include "model/join/join.h"
#include "model/network/passive.h"
#include "support/judge.h"
#include "support/site.h"
#include "support/test.h"

#define VIP_CIB \
	"<resources><primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a'><nvpair id='p' name='ip' value='10.0.0.9'/>" \
	"</instance_attributes></primitive></resources>"

static struct arena *arena;

static struct builder *begin(const char *cib)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_UNKNOWN;
	builder_cib(b, text_or(cib, "<resources/>"));
	builder_haproxy(b, "lb1");
	return b;
}

/* "HOST DAEMON RESOURCE BASIS GAP" */
static const char *describe(const struct cluster *c, struct server_link link)
{
	const char *daemon = link.owner == NULL ? NULL : inventory_daemon_name(link.owner->daemon);
	return arena_printf(
		arena, "%s %s %s %s %s", link.host == NULL ? "-" : link.host->name,
		text_or(daemon, "-"),
		link.resource == CLUSTER_NONE ? "-" : c->resources[link.resource].pcmk->id,
		text_or(links_basis_word(link.basis), "-"), text_or(links_gap_word(link.gap), "-"));
}

#define assert_link(c, row, words) \
	assert_string_equal(describe(c, links_of_server(c, &(c)->proxies[row])), words)

/* The backend is named after another resource. */
static void each_resource_class_is_linked(void **state)
{
	static const char *const rows[][5] = {
		{ "systemd:q", "x", "y", "unit q.service none\n", "n1 q.service r observed -" },
		{ "lsb:q", "x", "y", "unit q.service none\n", "n1 q.service r observed -" },
		{ "service:q", "x", "y", "unit z.service none\nalias q.service\n",
		  "n1 z.service r observed -" },
		{ "systemd:q@1.service", "x", "y", "unit q@1.service none\n",
		  "n1 q@1.service r observed -" },
		{ "ocf:site:q", "x", "y", "resource r\n", "n1 r r observed -" },
		{ "ocf:site:q", "unit", "z", "unit z.service none\n", "n1 z.service r observed -" },
		{ "ocf:site:q", "pid", "/var/run/z.pid", "pid-file /run/z.pid\n",
		  "n1 d r observed -" },
		{ "ocf:site:q", "data", "/srv/z/", "directory /srv/z\n", "n1 d r observed -" },
		{ "ocf:heartbeat:podman", "x", "y", "container r podman\n", "n1 r r observed -" },
		{ "ocf:heartbeat:docker", "name", "z", "container z docker\n",
		  "n1 z r observed -" },
		{ "systemd:q", "x", "y", "unit z.service none\n", "n1 z.service - observed -" },
		{ "systemd:q", "x", "y", "", "n1 d web inferred no-owner" },
		{ "ocf:heartbeat:Filesystem", "directory", "/srv", "clustered\ndirectory /srv\n",
		  "n1 d web inferred unproven-resource" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = begin(
			arena_printf(arena,
				     "<resources><primitive id='r' class='ocf' "
				     "type='q'><instance_attributes id='a'>"
				     "<nvpair id='p' name='%s' "
				     "value='%s'/></instance_attributes></primitive></resources>",
				     rows[i][1], rows[i][2]));
		site_resource(b, NULL, "web", "systemd:web", "n1");
		site_resource(b, NULL, "r", rows[i][0], "n1");
		site_backend(b, "web", "10.0.0.1:80", NULL);
		struct cluster *c = site_join(
			b, arena_printf(arena, SITE_DAEMON("%s", "* 80"), rows[i][3]), "", NULL);
		assert_link(c, 0, rows[i][4]);
		cluster_free(c);
	}
}

static void an_address_leads_to_its_socket(void **state)
{
	static const char *const rows[][2] = {
		{ "10.0.0.1:80", "n1 any.service - observed -" },
		{ "10.1.0.1:80", "n1 own.service - observed -" },
		{ "127.0.0.1:80", "n1 any.service - observed -" },
		{ "10.0.0.9:80", "n1 any.service - observed -" },
		{ "[fd00::1]:81", "n1 six.service - observed -" },
		{ "10.0.0.1:81", "n1 - - - no-listener" },
		{ "10.0.0.7:80", "- - - - no-host" },
		{ "unix", "- - - - no-address" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = begin(VIP_CIB);
		site_backend(b, "web", rows[i][0], NULL);
		struct cluster *c = site_join(
			b,
			"address 10.1.0.1\naddress 10.0.0.9\naddress fd00::1\n"
			"daemon d running\nunit six.service none\nsocket * 81 ipv6\n" SITE_UNIT(
				"any.service", "* 80") SITE_UNIT("own.service", "10.1.0.1 80"),
			"", NULL);
		assert_link(c, 0, rows[i][1]);
		cluster_free(c);
	}
}

static void a_server_is_on_the_host_with_its_address(void **state)
{
	struct builder *b = begin(VIP_CIB);
	builder_row(b, HAP_SERVER, "web", "n2", "UP")->texts[HAP_ADDR] = "10.1.0.1:80";
	site_backend(b, "web", "10.0.0.9:80", NULL);
	struct cluster *c = site_join(b, "address 10.1.0.1\naddress 10.0.0.9\n", "", NULL);
	assert_int_equal(c->proxies[0].node, 0);
	assert_int_equal(c->proxies[1].node, CLUSTER_NONE);
	assert_true(links_of_server(c, &c->proxies[1]).is_vip);
	cluster_free(c);
}

static void a_check_port_and_a_shared_port_have_their_own_daemons(void **state)
{
	struct builder *b = begin(NULL);
	struct hap_row *row = builder_row(b, HAP_SERVER, "db", "s", "UP");
	struct server_link check;
	row->texts[HAP_ADDR] = "10.0.0.1:80";
	builder_server_state(b, row, 0)->check_port = 9200;
	struct cluster *c = site_join(b,
				      SITE_UNIT("a.service", "* 80") SITE_UNIT("b.service", "* 80")
					      SITE_UNIT("c.service", "* 9200"),
				      "", NULL);
	assert_true(links_of_check(c, &c->proxies[0], &check));
	assert_string_equal(describe(c, check), "n1 c.service - observed -");
	const struct link_listener *next =
		links_next_sharer(links_of_server(c, &c->proxies[0]).listener);
	assert_string_equal(next->owner->daemon->unit, "b.service");
	assert_null(links_next_sharer(next));
	cluster_free(c);
}

static struct cluster *join_with_haproxy(const char *state)
{
	struct builder *b = begin(NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "k", NULL);
	site_resource(b, clone, "r", "systemd:q", "n2");
	site_resource(b, clone, "r", "systemd:q", "n1");
	char lines[128];
	snprintf(lines, sizeof(lines),
		 "host n1 unknown %s  \ndaemon haproxy running\nunit q.service none\nsocket * 80 "
		 "any\n",
		 state);
	return site_join(b, lines, "", NULL);
}

static void haproxy_is_linked_to_its_resource_only_if_it_has_the_socket(void **state)
{
	struct cluster *c = join_with_haproxy("unknown");
	assert_null(links_of_instance(c, "lb1").owner);
	cluster_free(c);
	c = join_with_haproxy("running");
	assert_string_equal(describe(c, links_of_instance(c, "lb1")), "n1 q.service k observed -");
	assert_int_equal(c->instances[0].resource, 2);
	assert_int_equal(c->balancer_count, 2);
	cluster_free(c);
}

enum manager { BY_SYSTEMD, BY_CLONE, BY_PRIMITIVES };

#define TWO_PORTS(unit) SITE_UNIT(unit, "* 80") "socket * 81 any\n"

/* One daemon on each node serves two backends. The other two keep its node from being blamed. */
static struct builder *build_pair(enum manager manager, bool is_killed)
{
	struct builder *b = begin(NULL);
	struct pcmk_resource *clone =
		manager == BY_CLONE ? builder_resource(b, NULL, PCMK_CLONE, "k", NULL) : NULL;
	if (manager != BY_SYSTEMD) {
		site_resource(b, clone, clone == NULL ? "r1" : "r", "systemd:q", "n1");
		site_resource(b, clone, "r", "systemd:q", "n2")->failed = tri_of(is_killed);
	}
	site_backend(b, "a", "10.0.0.1:80", is_killed ? "!10.0.0.2:80" : "10.0.0.2:80");
	site_backend(b, "b", "10.0.0.1:81", is_killed ? "!10.0.0.2:81" : "10.0.0.2:81");
	site_backend(b, "c", "10.0.0.2:82", "10.0.0.2:83");
	return b;
}

static void a_killed_daemon_is_one_warning(void **state)
{
	static const char *const rows[][3] = {
		[BY_SYSTEMD] = { "backend-degraded", "a", "n2 q.service - remembered -" },
		[BY_CLONE] = { "resource-failed", "r@n2", "n2 q.service k remembered -" },
		[BY_PRIMITIVES] = { "resource-failed", "r", "n2 q.service r remembered -" },
	};
	for (enum manager m = BY_SYSTEMD; m <= BY_PRIMITIVES; m++) {
		struct inventory known = { .count = 0 };
		const char *up = TWO_PORTS("q.service");
		site_learn(&known, site_join(build_pair(m, false), up, up, NULL), 0, arena);
		struct judged j = judge_snapshot(site_snapshot(
			build_pair(m, true), up, SITE_DOWN("q.service", "remains"), &known));
		assert_link(j.cluster, 1, rows[m][2]);
		assert_int_equal(judged_find(&j, rows[m][0], rows[m][1])->cause, PROBLEM_NO_CAUSE);
		assert_int_equal(judged_count_top(&j, SEVERITY_WARNING), 1);
		assert_int_equal(judged_count_top(&j, SEVERITY_CRITICAL), 0);
		judged_done(&j);
	}
}

static void a_stopped_launcher_is_named(void **state)
{
	struct inventory known = { .count = 0 };
	const char *up = SITE_DAEMON("unit xinetd.service launcher\n", "* 80");
	site_learn(&known, site_join(build_pair(BY_SYSTEMD, false), up, up, NULL), 0, arena);
	struct judged j = judge_snapshot(
		site_snapshot(build_pair(BY_SYSTEMD, true), up,
			      "daemon d stopped\nunit xinetd.service launcher\n", &known));
	assert_judged(&j, PROBLEM_SERVER_DOWN, SEVERITY_WARNING, "xinetd.service on n2");
	judged_done(&j);
}

static struct builder *build_at_vip(const char *address)
{
	struct builder *b = begin(VIP_CIB);
	site_resource(b, NULL, "ip", "ocf:heartbeat:IPaddr2", "n2");
	site_backend(b, "a", address, NULL);
	return b;
}

static void a_server_at_a_vip_is_explained_by_its_holder(void **state)
{
	struct inventory known = { .count = 0 };
	site_learn(&known,
		   site_join(build_at_vip("10.0.0.9:80"), "",
			     "address 10.0.0.9\n" SITE_UNIT("q.service", "* 80"), NULL),
		   0, arena);
	struct judged j = judge_snapshot(
		site_snapshot(build_at_vip("!10.0.0.9:80"), "",
			      "address 10.0.0.9\nlistener q.service * 80 failed 0 0 0\n", &known));
	assert_judged(&j, PROBLEM_UNIT_DOWN, SEVERITY_CRITICAL, "q has failed on n2");
	assert_int_equal(judged_count_top(&j, SEVERITY_CRITICAL), 1);
	judged_done(&j);

	struct cluster *c = site_join(build_at_vip("!10.0.0.9:80"), "", "", &known);
	assert_link(c, 0, "n2 q.service - remembered -");
	cluster_free(c);
	c = site_join(build_at_vip("!10.0.0.9:80"), "address 10.0.0.9\n", "", &known);
	assert_link(c, 0, "n1 - - - no-listener");
	cluster_free(c);
}

#define LISTEN(name, port) "proxy " name "   0 -1\nbind 10.0.0.9 " port "\n"

static struct builder *build_duplicates(void)
{
	struct builder *b = begin(VIP_CIB);
	site_resource(b, NULL, "ip", "ocf:heartbeat:IPaddr2", "n1");
	site_backend(b, "a", "!10.0.0.7:80", "!10.0.0.8:80");
	builder_haproxy(b, "lb2");
	site_backend(b, "b", "!10.0.0.8:80", "!10.0.0.7:80");
	return b;
}

static void backends_with_the_same_addresses_are_one_service(void **state)
{
	const char *n1 = "address 10.0.0.9\n" LISTEN("a", "80");
	struct judged j =
		judge_snapshot(site_snapshot(build_duplicates(), n1, LISTEN("b", "80"), NULL));
	assert_string_equal(j.cluster->services[1].shared_name, "a");
	assert_int_equal(judged_find(&j, "backend-down", "b")->cause,
			 judged_index(&j, "backend-down", "a"));
	assert_int_equal(judged_count_top(&j, SEVERITY_WARNING), 1);
	assert_int_equal(j.problems->impact.hit.count, 1);
	assert_int_not_equal(path_service(j.problems->path, "b"), PATH_NONE);
	judged_done(&j);

	struct inventory known = { .count = 0 };
	site_learn(&known, site_join(build_duplicates(), n1, LISTEN("b", "80"), NULL), 0, arena);
	struct cluster *c = site_join(build_duplicates(), n1, NULL, &known);
	assert_string_equal(c->services[1].shared_name, "a");
	cluster_free(c);
	struct builder *both = build_duplicates();
	site_backend(both, "a", "10.0.0.7:81", NULL);
	c = site_join(both, n1, NULL, &known);
	assert_string_equal(c->services[1].shared_name, "b");
	cluster_free(c);
	c = site_join(build_duplicates(), n1, LISTEN("b", "81"), &known);
	assert_string_equal(c->services[1].shared_name, "b");
	cluster_free(c);
}

static void no_backend_is_missing_before_the_hosts_have_reported(void **state)
{
	for (int awaits = 0; awaits < 2; awaits++) {
		struct builder *b = builder_members("n1", "n2", NULL);
		builder_cib(b, VIP_CIB);
		site_resource(b, NULL, "ip", "ocf:heartbeat:IPaddr2", "n1");
		builder_haproxy(b, "lb1")->node = "n1";
		site_backend(b, "a", "10.0.0.7:80", NULL);
		builder_haproxy(b, "lb2")->node = "n2";
		site_backend(b, "b", "10.0.0.7:80", NULL);
		builder_row(b, HAP_FRONTEND, "b", "FRONTEND", "OPEN")->texts[HAP_ADDR] =
			"10.0.0.9:80";
		struct snapshot *snapshot = site_snapshot(b, NULL, NULL, NULL);
		snapshot->awaits_hosts = awaits;
		struct judged j = judge_snapshot(snapshot);
		assert_judged(&j, PROBLEM_BACKEND_MISSING, awaits ? SEVERITY_OK : SEVERITY_CRITICAL,
			      NULL);
		judged_done(&j);
	}
}

static void names_are_the_fallback(void **state)
{
	static const char *const rows[][3] = {
		{ "nova_osapi", "systemd:openstack-nova-api", "- - r inferred no-host" },
		{ "shop", "systemd:shop-server", "- - r inferred no-host" },
		{ "keystone_admin", "systemd:openstack-keystone", "- - r inferred no-host" },
		{ "keystone_admin", "systemd:q", "- - www inferred no-host" },
		{ "shop", "systemd:shop-worker", "- - - - no-host" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = begin(NULL);
		site_resource(b, NULL, "www", "systemd:httpd", "n1");
		site_resource(b, NULL, "r", rows[i][1], "n1");
		site_backend(b, rows[i][0], "10.0.0.1:80", NULL);
		struct cluster *c = builder_join(b, NULL, 0);
		assert_link(c, 0, rows[i][2]);
		cluster_free(c);
	}
}

/* Such an agent may call systemctl, and such a unit "docker start". */
static void a_resource_that_leaves_no_trace_keeps_its_name(void **state)
{
	static const char *const rows[][3] = {
		{ "ocf:site:q", SITE_UNIT("z.service", "* 80"),
		  "n1 z.service web inferred unproven-resource" },
		{ "systemd:q", SITE_DAEMON("container z docker\n", "* 80"),
		  "n1 z web inferred unproven-resource" },
		{ "ocf:heartbeat:Dummy", SITE_UNIT("z.service", "* 80"),
		  "n1 z.service - observed -" },
		{ "ocf:site:q",
		  SITE_UNIT("z.service", "* 80") SITE_DAEMON("resource web\n", "* 81"),
		  "n1 z.service - observed -" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = begin(NULL);
		site_resource(b, NULL, "web", rows[i][0], "n1");
		site_backend(b, "web", "10.0.0.1:80", NULL);
		struct cluster *c = site_join(b, rows[i][1], "", NULL);
		assert_link(c, 0, rows[i][2]);
		cluster_free(c);
	}
}

static void ports_that_a_running_daemon_has_closed_are_separate_faults(void **state)
{
	struct inventory known = { .count = 0 };
	const char *up = TWO_PORTS("q.service") "socket * 82 any\n";
	site_learn(&known, site_join(build_pair(BY_SYSTEMD, false), up, up, NULL), 0, arena);
	struct judged j = judge_snapshot(site_snapshot(build_pair(BY_SYSTEMD, true), up,
						       SITE_UNIT("q.service", "* 82"), &known));
	assert_true(links_is_missing(
		links_find_listener(links_find_host(j.cluster, "n2"), "10.0.0.2", 80)));
	assert_no_cause(judged_find(&j, "backend-degraded", "a"));
	assert_no_cause(judged_find(&j, "backend-degraded", "b"));
	judged_done(&j);
}

/* holter runs on n1, and cannot read n2. */
static void an_idle_server_needs_a_resource_that_could_explain_it(void **state)
{
	static const struct {
		const char *agent;
		const char *node;
		const char *check;
		const char *report; /* of n1 */
		int64_t failed_checks;
		enum standby standby;
	} rows[] = {
		{ "systemd:q", "n2", "L4CON", "", 1, STANDBY_ASSUMED },
		{ "systemd:q", "n1", "L4CON", "", 1, STANDBY_NONE },
		{ "systemd:haproxy", "n2", "L4CON", "", 1, STANDBY_NONE },
		{ "ocf:heartbeat:IPaddr2", "n2", "L4CON", "", 1, STANDBY_NONE },
		{ "stonith:fence_ipmilan", "n2", "L4CON", "", 1, STANDBY_NONE },
		{ "systemd:q", "n2", "L4TOUT", "", 1, STANDBY_NONE },
		{ "systemd:q", "n2", "L4CON", NULL, 1, STANDBY_NONE },
		{ "systemd:q", "n2", "L4CON", SITE_UNIT("z.service", "* 80"), 1, STANDBY_NONE },
		{ "systemd:q", "n2", "L4CON", "", 3, STANDBY_NONE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = begin(NULL);
		site_resource(b, NULL, "r", rows[i].agent, rows[i].node);
		struct hap_row *row = builder_row(b, HAP_SERVER, "web", "n1", "DOWN");
		row->texts[HAP_ADDR] = "10.0.0.1:80";
		row->texts[HAP_CHECK_STATUS] = rows[i].check;
		row->numbers[HAP_CHKFAIL] = rows[i].failed_checks;
		row->numbers[HAP_CHKDOWN] = 1;
		row->numbers[HAP_LASTCHG] = 60;
		row = builder_row(b, HAP_SERVER, "web", "n2", "UP");
		row->texts[HAP_ADDR] = "10.0.0.2:80";
		row->numbers[HAP_LASTCHG] = 600;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct cluster *c = site_join(b, rows[i].report, NULL, NULL);
		assert_int_equal(c->proxies[0].standby, rows[i].standby);
		assert_int_equal(c->has_assumed_standbys, rows[i].standby == STANDBY_ASSUMED);
		assert_int_equal(strstr(counted_unchecked(c, NULL, arena),
					"presumed standbys of web") != NULL,
				 c->has_assumed_standbys);
		cluster_free(c);
	}
}

static void an_unmatched_server_may_be_an_idle_node_until_that_reports(void **state)
{
	static const struct {
		const char *agent;
		const char *report; /* of n2 */
		enum standby standby;
	} rows[] = { { "systemd:q", NULL, STANDBY_ASSUMED },
		     { "systemd:q", "", STANDBY_NONE },
		     { "systemd:other", NULL, STANDBY_NONE } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = begin(NULL);
		site_resource(b, NULL, "r", rows[i].agent, "n1");
		struct hap_row *row = builder_row(b, HAP_SERVER, "web", "s0", "DOWN");
		row->texts[HAP_ADDR] = "10.1.0.2:80";
		row->texts[HAP_CHECK_STATUS] = "L4CON";
		site_backend(b, "web", "10.0.0.1:80", NULL);
		struct cluster *c =
			site_join(b, SITE_UNIT("q.service", "* 80"), rows[i].report, NULL);
		assert_int_equal(c->proxies[0].standby, rows[i].standby);
		cluster_free(c);
	}
}

static void a_passive_node_is_recognized_behind_an_alias(void **state)
{
	static const struct {
		const char *identity;
		const char *report;
		bool is_passive;
	} rows[] = { { NULL, "", true },
		     { "n2", NULL, true },
		     { "n1", NULL, false },
		     { NULL, NULL, false } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = begin(NULL);
		site_resource(b, NULL, "r", "systemd:haproxy", "n1");
		builder_failed_source(b, "haproxy:lb2", "ssh", SECTION_HAPROXY, "no socket");
		struct snapshot *snapshot = site_snapshot(b, "", rows[i].report, NULL);
		struct snapshot_source *source = &snapshot->sources[snapshot->source_count - 1];
		source->instance = source->host = "lb2";
		snapshot->logins =
			(struct logins){ .items = xcalloc(1, sizeof(struct login)), .count = 1 };
		snapshot->logins.items[0] =
			(struct login){ .host = "lb2", .node = rows[i].identity };
		struct cluster *c = join_cluster_build(snapshot, NULL, 0);
		assert_int_equal(passive_explains(c, source), rows[i].is_passive);
		snapshot_unref(snapshot);
		cluster_free(c);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_resource_class_is_linked),
		cmocka_unit_test(an_address_leads_to_its_socket),
		cmocka_unit_test(a_server_is_on_the_host_with_its_address),
		cmocka_unit_test(a_check_port_and_a_shared_port_have_their_own_daemons),
		cmocka_unit_test(haproxy_is_linked_to_its_resource_only_if_it_has_the_socket),
		cmocka_unit_test(a_killed_daemon_is_one_warning),
		cmocka_unit_test(a_server_at_a_vip_is_explained_by_its_holder),
		cmocka_unit_test(backends_with_the_same_addresses_are_one_service),
		cmocka_unit_test(a_stopped_launcher_is_named),
		cmocka_unit_test(no_backend_is_missing_before_the_hosts_have_reported),
		cmocka_unit_test(names_are_the_fallback),
		cmocka_unit_test(an_unmatched_server_may_be_an_idle_node_until_that_reports),
		cmocka_unit_test(an_idle_server_needs_a_resource_that_could_explain_it),
		cmocka_unit_test(a_passive_node_is_recognized_behind_an_alias),
		cmocka_unit_test(a_resource_that_leaves_no_trace_keeps_its_name),
		cmocka_unit_test(ports_that_a_running_daemon_has_closed_are_separate_faults),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
