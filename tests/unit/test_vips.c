/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a VIP leads to, and the problems of one that is not served. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/path/vip_uses.h"
#include "diagnosis/remedy/destination.h"
#include "diagnosis/review/review.h"
#include "model/inventory/vips.h"
#include "model/network/firewall.h"
#include "model/network/keepalived.h"
#include "support/judge.h"
#include "support/next_steps.h"
#include "support/site.h"
#include "support/test.h"

#define A "10.0.0.8"
#define B "10.1.0.9"

#define IP(id, address) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a" id "'><nvpair id='p" id "' name='ip' value='" address "'/>" \
	"</instance_attributes></primitive>"
#define BAN(node) "<rsc_location id='" node "' rsc='b' node='" node "' score='-INFINITY'/>"
#define WITH(vip, other) \
	"<rsc_colocation id='c' rsc='" vip "' with-rsc='" other "' score='INFINITY'/>"

#define HOLDS(address) "address " address "\n"
#define HOST(name, keepalived, haproxy) \
	"host " name " " keepalived " " haproxy " /etc/haproxy/haproxy.cfg \n"
#define CONF(address) "proxy web   0 -1\nbind " address " 80\n"
#define HAPROXY_FOR(address, family) \
	CONF(address) \
	"daemon haproxy running\nunit q.service none\nsocket " address " 80 " family "\n"
#define HAPROXY(address) HAPROXY_FOR(address, "any")
#define VRRP(address, priority, state) \
	"vrrp i" address " eth0 1 " priority " 1000 -1 1 2 0\nvip " address "\nstate " state \
	" -1 \n"
#define MASTER(address) HOLDS(address) VRRP(address, "150", "MASTER none ")
#define BACKUP(address) VRRP(address, "100", "BACKUP none ")

static struct arena *arena;

static struct builder *add_balancers(struct builder *b, size_t count, const char *server)
{
	for (size_t i = 0; i < count; i++) {
		builder_haproxy(b, i == 0 ? "lb1" : "lb2")->node = i == 0 ? "n1" : "n2";
		site_backend(b, "web", server, "10.0.0.7:81");
	}
	return b;
}

/* The VIPs a and b are on n1 and n2. The clone k is in the status only if a test adds it. */
static struct builder *begin_pacemaker(const char *constraints)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_UNKNOWN;
	builder_cib(
		b,
		arena_printf(
			arena,
			"<resources>%s%s<primitive id='app' class='ocf' provider='site' type='z'/>"
			"<clone id='k'><primitive id='r' class='systemd' "
			"type='q'/></clone></resources><constraints>%s</constraints>",
			IP("a", A), IP("b", B), constraints));
	site_resource(b, NULL, "a", "ocf:heartbeat:IPaddr2", "n1");
	site_resource(b, NULL, "b", "ocf:heartbeat:IPaddr2", "n2");
	return b;
}

static struct builder *build_pacemaker(size_t balancers)
{
	return add_balancers(begin_pacemaker(""), balancers, "10.0.0.6:81");
}

static struct builder *build_keepalived(size_t balancers)
{
	return add_balancers(builder_new(), balancers, "10.0.0.6:81");
}

static struct builder *add_clone(struct builder *b, const char *second)
{
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "k", NULL);
	site_resource(b, clone, "r", "systemd:q", "n1");
	site_resource(b, clone, "r", "systemd:q", second);
	return b;
}

static struct judged judge_without_lb2(struct snapshot *snapshot)
{
	snapshot->sources[snapshot->source_count - 1].status.state = FETCH_FAILED;
	return judge_snapshot(snapshot);
}

static void assert_routes(struct snapshot *snapshot, const char *expected)
{
	struct judged j = judge_snapshot(snapshot);
	const struct path *path = j.problems->path;
	const char *vips = "";
	PATH_FOREACH_LINK (link, path, path_service(path, "web")) {
		const uint32_t vip = path_needed(path, link->to, HOP_VIP);
		if (vip != PATH_NONE && link->kind == LINK_ALL)
			vips = arena_printf(arena, "%s%s", vips, path_hop(path, vip)->name);
	}
	assert_string_equal(vips, expected);
	assert_int_equal(judged_count_top(&j, SEVERITY_WARNING), 0);
	judged_done(&j);
}

/* Frees `j`. */
static void assert_outage(struct judged j, enum problem_code code, const char *text,
			  const char *steps)
{
	assert_steps(assert_judged(&j, code, SEVERITY_CRITICAL, text), steps);
	assert_int_equal(judged_count_top(&j, SEVERITY_WARNING), 1);
	judged_done(&j);
}

static void sockets_give_the_routes_under_either_manager(void **state)
{
	static const char *const rows[][3] = {
		{ HAPROXY(B), "10.0.0.6:81", B },
		{ HAPROXY("*"), "10.0.0.6:81", A B },
		{ HAPROXY_FOR("*", "ipv6"), "10.0.0.6:81", "" },
		{ HAPROXY("*"), B ":81", A },
		{ HAPROXY("*") SITE_UNIT("z.service", B " 82"), "10.0.0.6:81", A },
		{ HAPROXY("*") SITE_UNIT("z.service", B " 82") "socket 127.0.0.1 82 any\n",
		  "10.0.0.6:81", A },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		assert_routes(site_snapshot(add_balancers(begin_pacemaker(""), 2, rows[i][1]),
					    arena_printf(arena, HOLDS(A) "%s", rows[i][0]),
					    arena_printf(arena, HOLDS(B) "%s", rows[i][0]), NULL),
			      rows[i][2]);
		assert_routes(
			site_snapshot(add_balancers(builder_new(), 2, rows[i][1]),
				      arena_printf(arena, MASTER(A) BACKUP(B) "%s", rows[i][0]),
				      arena_printf(arena, BACKUP(A) MASTER(B) "%s", rows[i][0]),
				      NULL),
			rows[i][2]);
	}
}

static void a_wildcard_does_not_take_a_vip_that_constraints_keep_elsewhere(void **state)
{
	static const char *const constraints[] = { BAN("n1"), WITH("b", "app"), WITH("app", "b") };
	for (size_t i = 0; i < ARRAY_SIZE(constraints); i++) {
		struct builder *b = begin_pacemaker(constraints[i]);
		site_resource(b, NULL, "app", "ocf:site:z", "n2");
		assert_routes(site_snapshot(add_balancers(b, 1, "10.0.0.6:81"),
					    HOLDS(A) HAPROXY("*"), HOLDS(B), NULL),
			      A);
	}
}

#define NAME_SERVER(own) \
	SITE_UNIT("named.service", own " 53") "socket " A " 53 any\nsocket " B " 53 any\n"

static void a_daemon_that_binds_every_address_hides_no_outage(void **state)
{
	const char *n1 = BACKUP(A) BACKUP(B) HAPROXY("*");
	const char *n2 = HOST("n2", "running", "stopped") MASTER(A) MASTER(B) CONF("*")
		NAME_SERVER("10.0.0.2");
	assert_outage(judge_without_lb2(site_snapshot(build_keepalived(2), n1, n2, NULL)),
		      PROBLEM_HAPROXY_DOWN, "it holds VIP", "do haproxy-restart n2 (low)");
}

static void an_untied_vip_keeps_its_service_row(void **state)
{
	struct builder *b = add_clone(begin_pacemaker(WITH("a", "k")), NULL);
	struct judged j = judge_snapshot(site_snapshot(add_balancers(b, 1, "10.0.0.6:81"),
						       HOLDS(A) HAPROXY("*"), HOLDS(B), NULL));
	const struct path *path = j.problems->path;
	assert_int_equal(path_service(path, "a"), PATH_NONE);
	assert_int_not_equal(path_service(path, "b"), PATH_NONE);
	assert_int_equal(path_hop(path, path_service(path, "b"))->state, HOP_DOWN);
	assert_int_equal(judged_count_top(&j, SEVERITY_WARNING), 1);
	judged_done(&j);
}

static void the_sockets_of_a_dead_haproxy_are_remembered(void **state)
{
	struct inventory known = { .count = 0 };
	struct cluster *c = site_join(build_pacemaker(1), HAPROXY(A), NULL, NULL);
	assert_int_equal(vips_find_services(c, A, arena).items[0].port, 80);
	assert_int_equal(vips_would_serve(links_host_of_node(c, 0), A, 80), TRI_TRUE);
	assert_int_equal(vips_would_serve(links_host_of_node(c, 1), A, 80), TRI_UNKNOWN);
	site_learn(&known, c, 0, arena);
	c = site_join(build_pacemaker(1), "", "", &known);
	assert_true(vips_leads_to_haproxy(c, A));
	assert_false(vips_leads_to_haproxy(c, B));
	assert_int_equal(vips_would_serve(links_host_of_node(c, 0), A, 80), TRI_FALSE);
	cluster_free(c);
}

static void a_dead_haproxy_says_why_its_vip_stays(void **state)
{
	const char *n1 = HOLDS(A) HAPROXY("*");
	const char *n2 = HOST("n2", "unknown", "stopped") HOLDS(B) CONF("*");
	assert_outage(judge_without_lb2(site_snapshot(build_pacemaker(2), n1, n2, NULL)),
		      PROBLEM_HAPROXY_DOWN, "Pacemaker does not manage HAProxy",
		      "do haproxy-restart n2 (low); do move b (stops)");
	assert_outage(
		judge_without_lb2(site_snapshot(add_clone(build_pacemaker(2), NULL), n1, n2, NULL)),
		PROBLEM_VIP_WITHOUT_PROXY, "no mandatory colocation", "do move b (low); inspect");
	assert_outage(judge_without_lb2(site_snapshot(
			      build_keepalived(2), BACKUP(B) HAPROXY("*"),
			      HOST("n2", "running", "stopped") MASTER(B) CONF("*"), NULL)),
		      PROBLEM_HAPROXY_DOWN,
		      "weight 2 is too small to move the VIP (priorities 150 and 100)",
		      "do haproxy-restart n2 (low)");
}

static void no_advice_restarts_haproxy_behind_pacemaker(void **state)
{
	for (int is_managed = 0; is_managed < 2; is_managed++) {
		struct builder *b = build_pacemaker(2);
		struct cluster *c =
			site_join(is_managed ? add_clone(b, "n2") : b, HOLDS(A) HAPROXY("*"),
				  HOST("n2", "unknown", "suspended") HOLDS(B) HAPROXY("*"), NULL);
		struct remedy_step step = REMEDY_RUN(arena, REMEDY_RISK_STOPS, "n2", NULL,
						     "systemctl", "restart", "haproxy");
		assert_int_equal(destination_resolve(c, &step, arena), !is_managed);
		cluster_free(c);
	}
}

static void a_holder_without_a_listener_is_an_outage(void **state)
{
	assert_outage(judge_snapshot(site_snapshot(build_pacemaker(1), HOLDS(A) HAPROXY(B),
						   HOLDS(B), NULL)),
		      PROBLEM_VIP_WITHOUT_PROXY, "HAProxy is not running there",
		      "do move b (low); other");
	assert_outage(judge_snapshot(site_snapshot(
			      build_pacemaker(2), HOLDS(A) HAPROXY(B),
			      HOST("n2", "unknown", "running") HOLDS(B) HAPROXY("10.0.0.2"), NULL)),
		      PROBLEM_VIP_WITHOUT_PROXY, "not listening on it", "other");
	assert_outage(
		judge_snapshot(site_snapshot(build_keepalived(1), BACKUP(A) BACKUP(B) HAPROXY("*"),
					     MASTER(A) MASTER(B), NULL)),
		PROBLEM_VIP_WITHOUT_PROXY, "HAProxy is not running there", "run-command; other");
}

static void moving_a_vip_away_from_another_daemon_interrupts_it(void **state)
{
	const char *n2 = HOLDS(B) SITE_UNIT("z.service", B " 82");
	assert_outage(
		judge_snapshot(site_snapshot(build_pacemaker(1), HOLDS(A) HAPROXY(B), n2, NULL)),
		PROBLEM_VIP_WITHOUT_PROXY, "HAProxy is not running there",
		"do move b (stops); other");
}

static struct builder *build_application(int64_t started_s)
{
	struct builder *b = begin_pacemaker(WITH("b", "app"));
	site_resource(b, NULL, "app", "ocf:site:z", "n2");
	builder_operation(b, builder_history(b, "app", "n2", 0, 3), "start", 1, 0)->last_change.ms =
		BUILDER_NOW_MS + 1000 * started_s;
	return b;
}

static void a_resource_whose_listener_has_gone_is_dead_unless_it_was_restarted(void **state)
{
	struct inventory known = { .count = 0 };
	site_learn(&known,
		   site_join(build_application(-60), HOLDS(A),
			     HOLDS(B) SITE_DAEMON("resource app\n", B " 82"), NULL),
		   -20, arena);
	assert_outage(
		judge_snapshot(site_snapshot(build_application(-60), HOLDS(A), HOLDS(B), &known)),
		PROBLEM_RESOURCE_DEAD, "app is down on n2", "wait");
	struct judged j =
		judge_snapshot(site_snapshot(build_application(-10), HOLDS(A), HOLDS(B), &known));
	assert_null(judge_first(&j, PROBLEM_RESOURCE_DEAD));
	judged_done(&j);
}

static void a_killed_keepalived_is_one_cause_for_all_vips(void **state)
{
	assert_outage(
		judge_snapshot(site_snapshot(
			build_keepalived(2),
			HOST("n1", "running", "running") MASTER(A) MASTER(B) HAPROXY("*"),
			HOST("n2", "stopped", "running") BACKUP(A) MASTER(B) HAPROXY("*"), NULL)),
		PROBLEM_VIP_SHARED, "keepalived exited on n2", "do keepalived-restart n2 (stops)");
}

static struct judged judge_both(const char *keepalived, const char *lines)
{
	return judge_snapshot(
		site_snapshot(build_keepalived(2),
			      arena_printf(arena, HOST("n1", "%s", "running") "%s" HAPROXY("*"),
					   keepalived, lines),
			      arena_printf(arena, HOST("n2", "%s", "running") "%s" HAPROXY("*"),
					   keepalived, lines),
			      NULL));
}

static void a_sync_group_has_one_fault(void **state)
{
	const struct keepalived_input input = {
		.file.text =
			"vrrp_instance x {}\nvrrp_instance y {}\nvrrp_sync_group g { group { x } }"
	};
	struct vrrp_instance *all = keepalived_read_conf(&input, arena).instances;
	keepalived_read_log("(x) Entering BACKUP STATE\n(y) Entering BACKUP STATE\nVRRP_Group(g) "
			    "Syncing instances to FAULT state\n",
			    all, 2, arena);
	assert_int_equal(all[0].state, VRRP_FAULT);
	assert_int_equal(all[1].state, VRRP_BACKUP);
	assert_outage(
		judge_both("running", VRRP(A, "100", "FAULT none ") "sync-group g\n" VRRP(
					      B, "100", "FAULT script ping") "sync-group g\n"),
		PROBLEM_VIP_UNHELD, "script ping failed", "other; other");
}

static void a_wrong_interface_is_fixed_before_the_restart(void **state)
{
	assert_outage(judge_both("stopped",
				 VRRP(A, "100",
				      "FAULT interface ") "lacks-interface\nexpects-"
							  "keepalived\ndaemon keepalived failed\n"),
		      PROBLEM_VIP_UNHELD, "interface eth0 does not exist on n1",
		      "fix-file; do keepalived-restart n1 (low); fix-file; do "
		      "keepalived-restart n2 (low)");
}

#define FAILED "expects-keepalived\ndaemon keepalived failed\n"

static void a_failed_keepalived_restarts_unattended_only_if_its_vips_are_down(void **state)
{
	assert_outage(
		judge_both("stopped", BACKUP(A) FAILED), PROBLEM_VIP_UNHELD, "keepalived",
		"do keepalived-restart n1 (unattended); do keepalived-restart n2 (unattended)");

	/* The silent n2 may be serving, and would be preempted. */
	const char *n1 = HOST("n1", "stopped", "running") BACKUP(A) FAILED HAPROXY("*");
	struct judged j = judge_snapshot(site_snapshot(build_keepalived(2), n1, NULL, NULL));
	assert_steps(judge_first(&j, PROBLEM_VRRP_FAULT), "do keepalived-restart n1 (low)");
	judged_done(&j);
}

/* As keepalived 2.2.7 behaves. */
static void settings_that_drop_packets(void **state)
{
	static const char *const rows[][3] = {
		{ "", "", "" },
		{ "", "no_accept", "no_accept" },
		{ "", "strict_mode", "strict_mode" },
		{ "vrrp_strict", "", "vrrp_strict" },
		{ "vrrp_strict", "accept", "vrrp_strict" },
		{ "vrrp_strict\nvrrp_version 3", "accept", "" },
		{ "vrrp_strict", "priority 255", "" },
		{ "vrrp_strict", "strict_mode off", "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *conf = arena_printf(
			arena,
			"global_defs { %s }\nvrrp_instance x { %s\nvirtual_ipaddress { " A " } }",
			rows[i][0], rows[i][1]);
		const struct keepalived_input input = { .file.text = conf };
		assert_string_equal(
			text_or(keepalived_read_conf(&input, arena).instances->drop_setting, ""),
			rows[i][2]);
	}
}

#define DROP "-A INPUT -d " A "/32 -j DROP\n"

static void an_iptables_rule_counts_if_no_connection_bypasses_it(void **state)
{
	assert_true(firewall_drops_vip("*filter\n-A INPUT -p vrrp -j ACCEPT\n" DROP, A, arena));
	assert_true(firewall_drops_vip(
		"*filter\n-A INPUT -m set --match-set keepalived dst -j DROP\n", A, arena));
	assert_false(firewall_drops_vip("*filter\n" DROP, B, arena));
	assert_false(firewall_drops_vip("*filter\n-A INPUT -j INPUT_ZONES\n" DROP, A, arena));
	assert_false(firewall_drops_vip("", A, arena));
}

static size_t count_uncolocated(const char *constraints, const char *report)
{
	struct builder *b =
		add_balancers(add_clone(begin_pacemaker(constraints), "n2"), 2, "10.0.0.6:81");
	struct cluster *c = site_join(b, report, report, NULL);
	struct findings *all =
		review_end(review_new(c, BUILDER_NOW_MS), &(struct review_wish){ 0 });
	size_t count = 0;
	for (size_t i = 0; i < all->count; i++)
		count += strcmp(all->items[i].code, "vip-not-colocated") == 0;
	review_findings_free(all);
	cluster_free(c);
	return count;
}

static void a_review_warns_only_of_a_vip_that_cannot_follow(void **state)
{
	assert_int_equal(count_uncolocated("", HAPROXY(A)), 1);
	assert_int_equal(count_uncolocated(WITH("a", "k"), HAPROXY(A)), 0);
	assert_int_equal(count_uncolocated("", HAPROXY("*")), 0);
}

static void a_lost_vip_replaces_the_guess_why_traffic_stopped(void **state)
{
	struct builder *b = begin_pacemaker("");
	builder_operation(b, builder_history(b, "a", "n1", 0, 3), "start", 1, 0)->last_change.ms =
		BUILDER_NOW_MS - 20000;
	builder_haproxy(b, "lb1")->node = "n1";
	builder_row(b, HAP_SERVER, "web", "s", "UP");
	int64_t *numbers = builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->numbers;
	numbers[HAP_SCUR] = 0;
	numbers[HAP_STOT] = 6000;
	numbers[HAP_LASTSESS] = 21;
	struct judged j = judge_snapshot(site_snapshot(b, HAPROXY(A), HOLDS(B), NULL));
	const struct problem *p = judged_find(&j, "traffic-stopped", "web");
	assert_int_not_equal(p->cause, PROBLEM_NO_CAUSE);
	assert_string_equal(p->text, "backend web is no longer getting requests");
	judged_done(&j);
}

static void a_move_interrupts_a_daemon_that_also_binds_a_host_address(void **state)
{
	const char *n2 = HOLDS(B) SITE_UNIT("z.service", B " 82") "socket 10.0.0.2 82 any\n";
	assert_outage(
		judge_snapshot(site_snapshot(build_pacemaker(1), HOLDS(A) HAPROXY(B), n2, NULL)),
		PROBLEM_VIP_WITHOUT_PROXY, "HAProxy is not running there",
		"do move b (stops); other");
}

static void a_vip_is_labeled_with_as_many_services_as_fit(UNUSED void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_cib(b, "<resources>" IP("a", A) IP("b", B) "</resources>");
	site_resource(b, NULL, "a", "ocf:heartbeat:IPaddr2", "n1");
	site_resource(b, NULL, "b", "ocf:heartbeat:IPaddr2", "n1");
	builder_haproxy(b, "lb")->node = "n1";
	static const char *const names[] = { "keystone", "nova", "glance" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		builder_row(b, HAP_FRONTEND, names[i], "FRONTEND", "OPEN")->texts[HAP_ADDR] =
			A ":80";
		builder_row(b, HAP_SERVER, names[i], "n1", "UP");
		builder_row(b, HAP_BACKEND, names[i], "BACKEND", "UP");
	}
	struct judged j = judge_snapshot(builder_snapshot(b));
	const struct path *path = j.problems->path;
	char label[64];
	assert_string_equal(vip_uses_address(path, 0), A);
	assert_string_equal(vip_uses_label(path, A, 22, label, sizeof(label)),
			    "keystone, nova, glance");
	assert_string_equal(vip_uses_label(path, A, 21, label, sizeof(label)), "keystone, nova +1");
	assert_string_equal(vip_uses_label(path, A, 10, label, sizeof(label)), "3 services");
	assert_string_equal(vip_uses_label(path, B, 22, label, sizeof(label)), "");
	judged_done(&j);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_vip_is_labeled_with_as_many_services_as_fit),
		cmocka_unit_test(sockets_give_the_routes_under_either_manager),
		cmocka_unit_test(a_wildcard_does_not_take_a_vip_that_constraints_keep_elsewhere),
		cmocka_unit_test(a_daemon_that_binds_every_address_hides_no_outage),
		cmocka_unit_test(an_untied_vip_keeps_its_service_row),
		cmocka_unit_test(the_sockets_of_a_dead_haproxy_are_remembered),
		cmocka_unit_test(a_dead_haproxy_says_why_its_vip_stays),
		cmocka_unit_test(a_holder_without_a_listener_is_an_outage),
		cmocka_unit_test(
			a_resource_whose_listener_has_gone_is_dead_unless_it_was_restarted),
		cmocka_unit_test(moving_a_vip_away_from_another_daemon_interrupts_it),
		cmocka_unit_test(a_killed_keepalived_is_one_cause_for_all_vips),
		cmocka_unit_test(a_sync_group_has_one_fault),
		cmocka_unit_test(no_advice_restarts_haproxy_behind_pacemaker),
		cmocka_unit_test(a_wrong_interface_is_fixed_before_the_restart),
		cmocka_unit_test(a_failed_keepalived_restarts_unattended_only_if_its_vips_are_down),
		cmocka_unit_test(settings_that_drop_packets),
		cmocka_unit_test(an_iptables_rule_counts_if_no_connection_bypasses_it),
		cmocka_unit_test(a_review_warns_only_of_a_vip_that_cannot_follow),
		cmocka_unit_test(a_lost_vip_replaces_the_guess_why_traffic_stopped),
		cmocka_unit_test(a_move_interrupts_a_daemon_that_also_binds_a_host_address),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
