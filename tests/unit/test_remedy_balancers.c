/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps for HAProxy, keepalived and VIPs. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/path/vip_ban.h"
#include "model/tri.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define VIP "192.0.2.100"
#define HOST(name, keepalived, haproxy, error) \
	"host\t" name "\t" keepalived "\t" haproxy "\t/etc/haproxy/haproxy.cfg\t" error "\n"
#define HEALTHY(name) HOST(name, "running", "running", "")
#define HOLDS         "address\t" VIP "\n"
#define VRRP(id, priority, password, nopreempt) \
	"vrrp\tshop\teth0\t" id "\t" priority "\t1000\t" password "\t1\t0\t" nopreempt \
	"\nvip\t" VIP "\n"
#define LOWER               VRRP("51", "90", "7", "0")
#define HIGHER              VRRP("51", "110", "7", "0")
#define FAULT(fault_reason) "state\tFAULT\t" fault_reason "\t\t-1\t\n"
#define SERVING_LB2         HEALTHY("lb2") HOLDS VRRP("51", "100", "7", "0")
#define STOPS(program)      "stopped\t" program "\t1763999991000\nstopped\t" program "\t1763999997000\n"

struct row {
	const char *lb1; /* its network document */
	const char *expected;
};

/* Two hosts without Pacemaker. lb2 holds the VIP and serves. */
static void assert_rows(struct problem problem, const struct row *rows, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "STOP")->state = HAP_STATE_STOPPED;
		builder_haproxy(b, "lb2");
		builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
		struct snapshot *snapshot = builder_snapshot(b);
		if (strstr(rows[i].lb1, "\trunning\tstopped\t") != NULL)
			snapshot->sources[0].status.state = FETCH_FAILED;
		remedies_add_network(snapshot, "network:lb1", rows[i].lb1);
		remedies_add_network(snapshot, "network:lb2", SERVING_LB2);
		struct cluster *cluster = recorded_cluster(snapshot);
		assert_remedy(cluster, problem, rows[i].expected);
		cluster_free(cluster);
	}
}

static struct problem about(enum problem_code id, enum entity_kind kind, const char *name)
{
	return (struct problem){ .id = id,
				 .severity = SEVERITY_WARNING,
				 .about = { .kind = kind, .name = name },
				 .node = "lb1" };
}

static void a_haproxy_is_restarted_unattended_only_if_it_takes_no_vip(void **state)
{
#define HANGS HOST("lb1", "running", "suspended", "")
	static const struct row rows[] = {
		{ HANGS LOWER, "haproxy-restart lb1 (unattended); !fix-file; !stop-interference" },
		{ HANGS HIGHER, "haproxy-restart lb1 (stops)" },
		{ HANGS VRRP("51", "110", "7", "1"), "haproxy-restart lb1 (unattended)" },
		{ HOST("lb1", "running", "stopped", "") LOWER,
		  "haproxy-restart lb1 (low); !fix-file" },
		{ HOST("lb1", "running", "stopped", "") LOWER
		  "haproxy-unit\thaproxy\tcannot bind UNIX socket\n",
		  "haproxy-restart lb1 (low); fix-file haproxy on lb1; haproxy-restart lb1" },
		{ HOST("lb1", "running", "stopped", "unknown keyword") LOWER,
		  "fix-file /etc/haproxy/haproxy.cfg on lb1; haproxy-restart lb1" },
		{ HOST("lb1", "running", "stopped", "") LOWER STOPS("haproxy"),
		  "stop-interference haproxy on lb1; haproxy-restart lb1" },
	};
	assert_rows(about(PROBLEM_HAPROXY_DOWN, ENTITY_HAPROXY, "lb1"), rows, ARRAY_SIZE(rows));
}

static void the_source_of_a_dead_haproxy_has_its_steps(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.state = FETCH_FAILED;
	remedies_add_network(snapshot, "network:lb1", HOST("lb1", "running", "stopped", "") LOWER);
	struct cluster *cluster = recorded_cluster(snapshot);
	struct problem root = about(PROBLEM_HAPROXY_DOWN, ENTITY_HAPROXY, "lb1");
	const struct quote quote = { "no file", "haproxy.service", BUILDER_NOW_MS, .host = "lb1",
				     .is_of_failed_start = true };
	root.quotes = (struct quotes){ &quote, 1 };
	assert_remedy_below(cluster, root,
			    about(PROBLEM_SOURCE_FAILED, ENTITY_SOURCE, "haproxy:lb1"),
			    "fix-file haproxy.service on lb1; haproxy-restart lb1");
	cluster_free(cluster);
}

static void a_fixed_configuration_is_reloaded_unless_haproxy_is_down(void **state)
{
	static const struct row rows[] = {
		{ HOST("lb1", "running", "running", "unknown keyword"),
		  "fix-file; haproxy-reload lb1; !haproxy-reload lb2; !haproxy-restart" },
		{ HOST("lb1", "running", "stopped", "unknown keyword"),
		  "fix-file; haproxy-restart lb1; !haproxy-reload" },
	};
	assert_rows(about(PROBLEM_HAPROXY_CONF_INVALID, ENTITY_HAPROXY, "lb1"), rows,
		    ARRAY_SIZE(rows));
}

static void a_changed_limit_is_reloaded_by_each_haproxy_that_responds(void **state)
{
	static const struct row rows[] = {
		{ HEALTHY("lb1"), "fix-file; haproxy-reload lb1; haproxy-reload lb2" },
		{ HOST("lb1", "running", "stopped", ""),
		  "!haproxy-reload lb1; haproxy-reload lb2" },
	};
	struct problem full = about(PROBLEM_FRONTEND_FULL, ENTITY_FRONTEND, "shop");
	assert_rows(full, rows, ARRAY_SIZE(rows));
	full.over = true;
	assert_rows(full, &(struct row){ HEALTHY("lb1"), "wait; !fix-file; !haproxy-reload" }, 1);
}

static void only_the_haproxy_with_a_closed_frontend_is_reloaded(void **state)
{
	assert_rows(about(PROBLEM_FRONTEND_CLOSED, ENTITY_FRONTEND, "shop"),
		    &(struct row){ HEALTHY("lb1"), "haproxy-reload lb1; !haproxy-reload lb2" }, 1);
	assert_rows(about(PROBLEM_FRONTEND_CLOSED, ENTITY_FRONTEND, "api"),
		    &(struct row){ HEALTHY("lb1"), "!haproxy-reload" }, 1);
}

static void a_vrrp_fault_is_repaired_by_its_cause(void **state)
{
	static const struct row rows[] = {
		{ HEALTHY("lb1") LOWER FAULT("interface"), "repair-link lb1; !fix-file" },
		{ HEALTHY("lb1") LOWER FAULT("script"), "other on lb1; !fix-file" },
		{ HEALTHY("lb1")
			  LOWER FAULT("script") "edit\tkeepalived\t/k.conf\t1\t1\tvrrp_script "
						"a\tscript b\tscript c\n",
		  "fix-file /etc/keepalived/keepalived.conf "
		  "on lb1; !repair-link; !haproxy-restart" },
		{ HOST("lb1", "running", "stopped", "") LOWER FAULT("script"),
		  "haproxy-restart lb1; !fix-file; !keepalived-restart" },
		{ HEALTHY("lb1") LOWER FAULT("script") STOPS("haproxy"),
		  "stop-interference haproxy; !fix-file" },
		{ HOST("lb1", "stopped", "running", "") LOWER, "keepalived-restart lb1 (low)" },
		{ HOST("lb1", "stopped", "running", "") HIGHER, "keepalived-restart lb1 (stops)" },
		{ HOST("lb1", "stopped", "running", "") LOWER STOPS("keepalived"),
		  "stop-interference keepalived on lb1; keepalived-restart lb1" },
		{ HOST("lb1", "suspended", "running", "") LOWER,
		  "keepalived-restart lb1 (unattended)" },
	};
	assert_rows(about(PROBLEM_VRRP_FAULT, ENTITY_VIP, VIP), rows, ARRAY_SIZE(rows));
}

static void a_stopped_daemon_is_left_alone_even_while_clients_fail(void **state)
{
	static const struct row rows[] = {
		{ HOST("lb1", "running", "stopped", "") LOWER, "haproxy-restart lb1 (if named)" },
		{ HOST("lb1", "stopped", "running", "") LOWER,
		  "keepalived-restart lb1 (if named)" },
		{ HOST("lb1", "stopped", "suspended", "") HOLDS LOWER,
		  "keepalived-restart lb1 (unattended)" },
	};
	struct problem outage = about(PROBLEM_VIP_UNHELD, ENTITY_VIP, VIP);
	outage.severity = SEVERITY_CRITICAL;
	outage.kind = PROBLEM_LOSS;
	assert_rows(outage, rows, ARRAY_SIZE(rows));
	/* A rule's own advice is held to the same facts. */
	outage.advice.first = STEP_DO(DO_HAPROXY_RESTART, "lb3");
	assert_rows(outage, &(struct row){ HEALTHY("lb1"), "haproxy-restart lb3 (if named)" }, 1);
	outage.advice.first = STEP_DO(DO_KEEPALIVED_RESTART, "lb1");
	assert_rows(outage, &(struct row){ HEALTHY("lb1"), "keepalived-restart lb1 (low)" }, 1);
	outage.advice.first = STEP_DO(DO_HAPROXY_RELOAD, "lb1");
	assert_rows(outage, &(struct row){ HEALTHY("lb1"), "haproxy-reload lb1 (low)" }, 1);
}

static void two_holders_differ_in_their_configuration_or_do_not_hear_each_other(void **state)
{
	static const char differ[] =
		"fix-file /etc/keepalived/keepalived.conf; !unblock-traffic; !inspect";
	static const struct row rows[] = {
		{ HEALTHY("lb1") HOLDS LOWER, "unblock-traffic " VIP "; !fix-file" },
		{ HEALTHY("lb1") HOLDS VRRP("52", "90", "7", "0"), differ },
		{ HEALTHY("lb1") HOLDS VRRP("51", "90", "8", "0"), differ },
		{ HOST("lb1", "suspended", "running", "") HOLDS LOWER,
		  "keepalived-restart lb1 (stops); !unblock-traffic; !fix-file" },
	};
	struct arena *arena = arena_new();
	const struct remedy_step look = REMEDY_LOOK(arena, "lb1", "look", "ip", "address");
	struct problem shared = about(PROBLEM_VIP_SHARED, ENTITY_VIP, VIP);
	assert_rows(shared, rows, ARRAY_SIZE(rows));
	shared.advice.first = &look;
	assert_rows(shared, &(struct row){ HEALTHY("lb1") HOLDS LOWER, "inspect; unblock-traffic" },
		    1);
	assert_rows(shared, &rows[1], 2);
	arena_free(arena);
}

#define ADDRESS(id, address) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a" id "'><nvpair id='b" id "' name='ip' value='" address \
	"'/></instance_attributes></primitive>"
#define WITH_HAPROXY(id) \
	"<rsc_colocation id='c" id "' rsc='" id "' with-rsc='haproxy-clone' score='INFINITY'/>"

/* HAProxy runs on oak and elm. The VIPs "near" on oak and "far" on elm lead to it, and "db" on oak does not. */
static struct builder *with_pacemaker(struct pcmk_resource **near)
{
	static const char agent[] = "ocf:heartbeat:IPaddr2";
	struct builder *b = builder_members("oak", "elm", NULL);
	*near = builder_resource(b, NULL, PCMK_PRIMITIVE, "near", agent);
	builder_run(b, *near, PCMK_ROLE_STARTED, "oak");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "far", agent), PCMK_ROLE_STARTED,
		    "elm");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "db", agent), PCMK_ROLE_STARTED,
		    "oak");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "haproxy-clone", NULL);
	for (size_t i = 0; i < 2; i++)
		builder_run(
			b, builder_resource(b, clone, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy"),
			PCMK_ROLE_STARTED, i == 0 ? "oak" : "elm");
	builder_cib(b, "<resources>" ADDRESS("near", VIP) ADDRESS("far", "192.0.2.101") ADDRESS(
			       "db", "192.0.2.102") "<clone id='haproxy-clone'><primitive "
						    "id='haproxy' class='systemd' "
						    "type='haproxy'/></clone></"
						    "resources><constraints>" WITH_HAPROXY("near")
							    WITH_HAPROXY("far") "</constraints>");
	return b;
}

static void only_its_own_vips_are_moved_from_a_hung_haproxy(void **state)
{
	struct pcmk_resource *near;
	struct cluster *cluster = builder_join(with_pacemaker(&near), NULL, 0);
	struct problem hung = about(PROBLEM_HAPROXY_NOT_RESPONDING, ENTITY_HAPROXY, "oak");
	hung.about.node = "oak";
	assert_remedy(cluster, hung, "move near; haproxy-restart oak (stops); !move far; !move db");
	hung.advice.first = STEP_LOOK(NULL, "ping", "-c", "3", "oak");
	assert_remedy(cluster, hung, "inspect; !move; !haproxy-restart");
	cluster_free(cluster);
}

static void a_missing_vip_is_probed_again_after_the_maintenance_that_hides_it(void **state)
{
	static const struct {
		int8_t maintenance_mode, is_managed;
		const char *expected;
	} rows[] = {
		{ TRI_TRUE, TRI_FALSE, "maintenance-mode off (stops); refresh near; !manage" },
		{ TRI_FALSE, TRI_FALSE, "manage near (stops); refresh near; !maintenance-mode" },
		{ TRI_FALSE, TRI_TRUE, "!manage; !maintenance-mode; !node-maintenance" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct pcmk_resource *near;
		struct builder *b = with_pacemaker(&near);
		builder_pacemaker(b)->maintenance_mode = rows[i].maintenance_mode;
		near->managed = rows[i].is_managed;
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_network(snapshot, "network:oak",
				     HOST("oak", "unknown", "running", ""));
		remedies_add_network(snapshot, "network:elm",
				     HOST("elm", "unknown", "running", ""));
		struct cluster *cluster = recorded_cluster(snapshot);
		assert_remedy(cluster, about(PROBLEM_VIP_UNHELD, ENTITY_RESOURCE, "near"),
			      rows[i].expected);
		cluster_free(cluster);
	}
}

static void a_second_copy_of_a_vip_is_removed_where_pacemaker_does_not_run_it(void **state)
{
	struct pcmk_resource *near;
	struct snapshot *snapshot = builder_snapshot(with_pacemaker(&near));
	remedies_add_network(snapshot, "network:oak", HOST("oak", "unknown", "running", "") HOLDS);
	remedies_add_network(snapshot, "network:elm", HOST("elm", "unknown", "running", "") HOLDS);
	struct cluster *cluster = recorded_cluster(snapshot);
	assert_remedy(cluster, about(PROBLEM_VIP_SHARED, ENTITY_RESOURCE, "near"),
		      "refresh near elm (stops); run-command ssh elm ip address flush to " VIP
		      "; !refresh near oak; !run-command ssh oak");
	cluster_free(cluster);
}

static void an_unreadable_haproxy_is_restarted_only_if_its_host_says_that_it_is_down(void **state)
{
	static const struct row rows[] = {
		{ HOST("lb1", "running", "stopped", ""),
		  "haproxy-restart lb1; !haproxy-restart lb2" },
		{ HEALTHY("lb1"), "!haproxy-restart; !power-on" },
	};
	assert_rows(about(PROBLEM_SOURCE_FAILED, ENTITY_SOURCE, "haproxy:lb1"), rows,
		    ARRAY_SIZE(rows));
	assert_rows(about(PROBLEM_CLUSTER_UNREACHABLE, ENTITY_CLUSTER, NULL), rows,
		    ARRAY_SIZE(rows));
}

static void what_keeps_stopping_a_daemon_is_ended_before_its_restart(void **state)
{
	static const struct row haproxy[] = {
		{ HEALTHY("lb1") LOWER STOPS("haproxy"),
		  "stop-interference haproxy; !haproxy-restart" },
		{ HOST("lb1", "running", "stopped", "") LOWER STOPS("haproxy"),
		  "stop-interference haproxy; haproxy-restart lb1" },
	};
	static const struct row keepalived = {
		HEALTHY("lb1") LOWER STOPS("keepalived"),
		"stop-interference keepalived on lb1; !keepalived-restart"
	};
	assert_rows(about(PROBLEM_STOPPED_REPEATEDLY, ENTITY_HAPROXY, "lb1"), haproxy,
		    ARRAY_SIZE(haproxy));
	assert_rows(about(PROBLEM_STOPPED_REPEATEDLY, ENTITY_VIP, VIP), &keepalived, 1);
}

static void a_missing_backend_is_added_only_where_it_is_missing(void **state)
{
	struct pcmk_resource *near;
	struct builder *b = with_pacemaker(&near);
	builder_haproxy(b, "oak");
	builder_haproxy(b, "elm");
	struct cluster *cluster = builder_join(b, NULL, 0);
	struct problem missing = about(PROBLEM_BACKEND_MISSING, ENTITY_BACKEND, "shop");
	missing.about.node = "oak";
	missing.advice.first = STEP_DO(DO_MOVE, "near");
	assert_remedy(cluster, missing,
		      "move near; fix-file /etc/haproxy/haproxy.cfg on oak; "
		      "!fix-file /etc/haproxy/haproxy.cfg on elm");
	cluster_free(cluster);
}

static void a_vip_without_haproxy_is_moved(void **state)
{
	struct pcmk_resource *near;
	struct cluster *cluster = builder_join(with_pacemaker(&near), NULL, 0);
	assert_remedy(cluster, about(PROBLEM_VIP_WITHOUT_PROXY, ENTITY_RESOURCE, "near"),
		      "move near; !move far");
	cluster_free(cluster);
}

static void a_host_is_powered_on_only_if_nothing_of_it_responds(void **state)
{
	static const struct {
		enum fetch_failure failure;
		bool reports_units;
		const char *expected;
	} rows[] = {
		{ FAILURE_LATE, false, "power-on lb1; repair-link lb1" },
		{ FAILURE_LATE, true, "inspect; !power-on; !repair-link" },
		{ FAILURE_DENIED, false, "inspect; !power-on; !repair-link" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		struct snapshot *snapshot = builder_snapshot(b);
		snapshot->sources[0].host = "root@lb1";
		snapshot->sources[0].status.state = FETCH_FAILED;
		snapshot->sources[0].status.failure = rows[i].failure;
		if (rows[i].reports_units)
			remedies_add_units(snapshot, "lb1", "");
		struct cluster *cluster = recorded_cluster(snapshot);
		assert_remedy(cluster, about(PROBLEM_SOURCE_FAILED, ENTITY_SOURCE, "haproxy:lb1"),
			      rows[i].expected);
		cluster_free(cluster);
	}
}

static void a_host_that_only_holter_has_lost_is_not_powered_on(void **state)
{
	static const char alive[] = "unblock-traffic lb1; !power-on";
	static const char silence[] = "ssh: connect to host lb1 port 22: Connection timed out";
	static const struct {
		const char *ssh, *status, *check, *other_check, *lb2, *expected;
	} rows[] = {
		{ silence, "UP", "L7OK", "L7TOUT", "", alive },
		{ silence, "DOWN", "L7STS", NULL, "", alive },
		{ silence, "UP", "L4OK", NULL, "", alive },
		{ silence, "UP", "L4OK", "L7TOUT", "", "power-on lb1" },
		{ silence, "MAINT", "L7OK", NULL, "", "power-on lb1" },
		{ silence, "no check", NULL, NULL, "", "power-on lb1" },
		{ silence, "DOWN", "L4TOUT", NULL, "", "power-on lb1" },
		{ silence, "DOWN", "L4TOUT", NULL, LOWER "state\tBACKUP\t\t\t1\t192.0.2.1\n",
		  alive },
		{ "root@lb1: Permission denied (publickey).", "DOWN", "L4TOUT", NULL, "", alive },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		char document[512];
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		builder_haproxy(b, "lb2");
		builder_row(b, HAP_SERVER, "web", "lb1", rows[i].status)->texts[HAP_CHECK_STATUS] =
			rows[i].check;
		builder_row(b, HAP_SERVER, "api", "lb1", "DOWN")->texts[HAP_CHECK_STATUS] =
			rows[i].other_check;
		struct snapshot *snapshot = builder_snapshot(b);
		struct fetch_status *status = &snapshot->sources[0].status;
		snapshot->sources[0].host = "root@lb1";
		status->state = FETCH_FAILED;
		snprintf(status->reason, sizeof(status->reason), "%s", rows[i].ssh);
		snprintf(document, sizeof(document), HEALTHY("lb2") "%s", rows[i].lb2);
		remedies_add_network(snapshot, "network:lb2", document);
		struct cluster *cluster = recorded_cluster(snapshot);
		assert_remedy(cluster, about(PROBLEM_SOURCE_FAILED, ENTITY_SOURCE, "haproxy:lb1"),
			      rows[i].expected);
		cluster_free(cluster);
	}
}

/* The cluster of with_pacemaker(), with the HAProxy and the network document of oak. Without that, no host reports. */
static struct cluster *with_oak(enum fetch_state haproxy, const char *document)
{
	struct pcmk_resource *near;
	struct builder *b = with_pacemaker(&near);
	builder_haproxy(b, "oak");
	builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[1].status.state = haproxy;
	if (document != NULL) {
		remedies_add_network(snapshot, "network:oak", document);
		remedies_add_network(snapshot, "network:elm",
				     HOST("elm", "unknown", "running", ""));
	}
	return recorded_cluster(snapshot);
}

static void a_vip_is_not_moved_from_a_haproxy_that_may_only_be_busy(void **state)
{
	static const struct {
		enum fetch_state haproxy;
		const char *oak, *expected;
	} rows[] = {
		{ FETCH_STALE, HOST("oak", "unknown", "running", ""), "wait; !move" },
		{ FETCH_STALE, HOST("oak", "unknown", "suspended", "") STOPS("haproxy"),
		  "move near (unattended); haproxy-restart oak (stops); !stop-interference" },
		{ FETCH_FAILED, HOST("oak", "unknown", "stopped", ""),
		  "move near (low); !haproxy-restart" },
	};
	struct problem hung = about(PROBLEM_HAPROXY_NOT_RESPONDING, ENTITY_HAPROXY, "oak");
	hung.about.node = "oak";
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct cluster *cluster = with_oak(rows[i].haproxy, rows[i].oak);
		assert_remedy(cluster, hung, rows[i].expected);
		cluster_free(cluster);
	}
}

static void a_ban_stays_while_it_keeps_a_vip_from_a_broken_haproxy(void **state)
{
	static const struct {
		enum fetch_state haproxy;
		const char *oak;
		bool protects;
	} rows[] = {
		{ FETCH_OK, NULL, false },
		{ FETCH_STALE, NULL, true },
		{ FETCH_OK, HOST("oak", "unknown", "running", ""), false },
		{ FETCH_FAILED, HOST("oak", "unknown", "stopped", ""), true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct cluster *cluster = with_oak(rows[i].haproxy, rows[i].oak);
		assert_int_equal(vip_ban_protects(cluster, "far", "oak"), rows[i].protects);
		assert_false(vip_ban_protects(cluster, "near", "elm"));
		assert_false(vip_ban_is_due(cluster, "db", "oak"));
		cluster_free(cluster);
	}
}

static void a_bind_address_is_given_to_a_vip_only_if_just_one_is_unused(void **state)
{
#define BINDS HOST("oak", "unknown", "running", "") "proxy\tshop\t\t\t0\t-1\nbind\t192.0.2.7\t80\n"
	static const struct {
		const char *oak, *expected;
	} rows[] = {
		{ BINDS "bind\t" VIP "\t80\n", "set-parameter far ip 192.0.2.7 (stops); fix-file" },
		{ BINDS, "!set-parameter" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct cluster *cluster = with_oak(FETCH_OK, rows[i].oak);
		assert_remedy(cluster, about(PROBLEM_VIP_UNHELD, ENTITY_VIP, "192.0.2.7"),
			      rows[i].expected);
		cluster_free(cluster);
	}
}

static void a_limit_of_one_process_is_fixed_in_its_file_and_reloaded_only_there(void **state)
{
	assert_rows(
		about(PROBLEM_HAPROXY_FULL, ENTITY_SOURCE, "haproxy:lb1"),
		&(struct row){ "host\tlb1\trunning\trunning\t/srv/lb.cfg\t\nhaproxy-unit\tlb\t\n",
			       "fix-file /srv/lb.cfg; haproxy-reload lb1; !haproxy-reload lb2" },
		1);
}

static void a_vrrp_fault_is_repaired_only_on_its_own_host(void **state)
{
	struct problem fault = about(PROBLEM_VRRP_FAULT, ENTITY_VIP, VIP);
	fault.node = "lb2";
	assert_rows(fault,
		    &(struct row){ HEALTHY("lb1") LOWER FAULT("interface"),
				   "other; !repair-link; !keepalived" },
		    1);
}

static void a_limit_from_the_socket_is_reloaded_away_but_not_unattended(void **state)
{
	assert_rows(about(PROBLEM_HAPROXY_LIMITED, ENTITY_SOURCE, "haproxy:lb1"),
		    &(struct row){ "host\tlb1\trunning\trunning\t/srv/"
				   "lb.cfg\t\nhaproxy-unit\tlb\t\nsets-no-limit\n",
				   "haproxy-reload lb1 (low); fix-file" },
		    1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_haproxy_is_restarted_unattended_only_if_it_takes_no_vip),
		cmocka_unit_test(the_source_of_a_dead_haproxy_has_its_steps),
		cmocka_unit_test(a_fixed_configuration_is_reloaded_unless_haproxy_is_down),
		cmocka_unit_test(a_changed_limit_is_reloaded_by_each_haproxy_that_responds),
		cmocka_unit_test(only_the_haproxy_with_a_closed_frontend_is_reloaded),
		cmocka_unit_test(a_vrrp_fault_is_repaired_by_its_cause),
		cmocka_unit_test(
			two_holders_differ_in_their_configuration_or_do_not_hear_each_other),
		cmocka_unit_test(only_its_own_vips_are_moved_from_a_hung_haproxy),
		cmocka_unit_test(a_missing_vip_is_probed_again_after_the_maintenance_that_hides_it),
		cmocka_unit_test(a_second_copy_of_a_vip_is_removed_where_pacemaker_does_not_run_it),
		cmocka_unit_test(
			an_unreadable_haproxy_is_restarted_only_if_its_host_says_that_it_is_down),
		cmocka_unit_test(what_keeps_stopping_a_daemon_is_ended_before_its_restart),
		cmocka_unit_test(a_missing_backend_is_added_only_where_it_is_missing),
		cmocka_unit_test(a_vip_without_haproxy_is_moved),
		cmocka_unit_test(a_stopped_daemon_is_left_alone_even_while_clients_fail),
		cmocka_unit_test(a_host_that_only_holter_has_lost_is_not_powered_on),
		cmocka_unit_test(a_host_is_powered_on_only_if_nothing_of_it_responds),
		cmocka_unit_test(a_vip_is_not_moved_from_a_haproxy_that_may_only_be_busy),
		cmocka_unit_test(a_ban_stays_while_it_keeps_a_vip_from_a_broken_haproxy),
		cmocka_unit_test(a_bind_address_is_given_to_a_vip_only_if_just_one_is_unused),
		cmocka_unit_test(
			a_limit_of_one_process_is_fixed_in_its_file_and_reloaded_only_there),
		cmocka_unit_test(a_vrrp_fault_is_repaired_only_on_its_own_host),
		cmocka_unit_test(a_limit_from_the_socket_is_reloaded_away_but_not_unattended),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
