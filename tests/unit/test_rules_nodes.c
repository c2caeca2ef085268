/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "model/opinion.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/test.h"

static void cluster_that_starts_is_no_emergency(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_summary *summary = builder_pacemaker(b);
	summary->dc_present = TRI_FALSE;
	summary->quorate = TRI_UNKNOWN;
	summary->stack = "unknown";
	for (int i = 0; i < 3; i++) {
		struct pcmk_node *node =
			builder_node(b, plane_names[i], plane_ids[i], PCMK_NODE_MEMBER);
		node->unclean = TRI_TRUE;
		node->online = node->expected_up = TRI_FALSE;
	}
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	struct judged judged = judged_build(b);
	judged_find(&judged, "cluster-starting", "");
	assert_int_equal(judged.problems->count, 1);
	assert_int_equal(judged.problems->verdict, SEVERITY_WARNING);
	judged_done(&judged);
}

static void an_unclean_node_that_answers_says_what_did_not_stop(void **state)
{
	for (int stop = 0; stop <= 1; stop++) {
		struct plane p = plane_new();
		p.nodes[1]->unclean = TRI_TRUE;
		builder_failure(p.b, "vip", stop ? "stop" : "monitor", "node2", 9, 1)->exit_reason =
			"Couldn't unmount";
		struct judged judged = judged_build(p.b);
		const struct problem *unclean = judged_find(&judged, "node-unclean", "node2");
		assert_non_null(strstr(
			unclean->text,
			stop ? "node2 is UNCLEAN because vip failed to stop (Couldn't unmount): "
			     : "node2 is UNCLEAN (online): "));
		judged_done(&judged);
	}
}

/* Only a node that can be reached reports the reason. */
static void a_silent_corosync_has_a_reason_from_its_node(void **state)
{
	struct plane p = plane_new();
	struct opinion *opinion = builder_opinion(p.b, "node2");
	p.nodes[1]->online = p.nodes[1]->expected_up = TRI_FALSE;
	opinion->corosync = NULL;
	opinion->conf_error = "/etc/corosync/corosync.conf:3: Missing closing brace";
	struct judged judged = judged_build(p.b);
	const struct problem *offline = judged_find(&judged, "node-offline", "node2");
	assert_non_null(strstr(
		offline->text,
		"corosync cannot start there: /etc/corosync/corosync.conf:3: Missing closing"));
	assert_string_equal(problem_command(offline),
			    "ssh node2 cat -n /etc/corosync/corosync.conf");
	assert_string_equal(problem_otherwise_command(offline),
			    "ssh node2 systemctl start pacemaker");
	judged_done(&judged);

	p = plane_new();
	opinion = builder_opinion(p.b, "node2");
	p.nodes[1]->unclean = TRI_TRUE;
	p.nodes[1]->online = TRI_FALSE;
	opinion->corosync = NULL;
	opinion->corosync_hangs = true;
	judged = judged_build(p.b);
	assert_non_null(strstr(
		judged_find(&judged, "node-unclean", "node2")->text,
		"the host responds, but corosync does not; waiting for Pacemaker to fence it"));
	judged_done(&judged);
}

static void an_unclean_node_says_how_far_its_fencing_is(void **state)
{
	static const struct {
		const char *history[2]; /* newest first */
		const char *words;
	} cases[] = {
		{ { "success" }, "waiting for Pacemaker to fence it" },
		{ { "failed" }, "fencing failed, so failover is blocked" },
		{ { "pending", "success" }, "fencing in progress" },
		{ { "pending", "failed" }, "fencing has failed so far" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		p.nodes[1]->unclean = TRI_TRUE;
		for (size_t k = 0; k < 2 && cases[i].history[k] != NULL; k++)
			builder_fencing(p.b, "node2", cases[i].history[k]);
		struct judged judged = judged_build(p.b);
		assert_non_null(strstr(judged_find(&judged, "node-unclean", "node2")->text,
				       cases[i].words));
		judged_done(&judged);
	}
}

/* A confirmation while the node runs destroys data, so the text names the condition first. */
static void a_confirmation_of_a_fencing_has_a_condition(void **state)
{
	static const struct {
		const char *history[2]; /* newest first */
		const char *otherwise;
		bool confirmed;
	} cases[] = {
		{ { "pending" }, "wait until node2 is fenced", false },
		{ { "failed" },
		  "once the device works again: holter do fence node2; or power off node2, VERIFY "
		  "that it is off, then",
		  true },
		{ { "pending", "failed" },
		  "if fencing keeps failing, power off node2, VERIFY that it is off, then",
		  true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		plane_lose(&p, 1);
		p.nodes[1]->unclean = TRI_TRUE;
		for (size_t k = 0; k < 2 && cases[i].history[k] != NULL; k++)
			builder_fencing(p.b, "node2", cases[i].history[k]);
		struct judged judged = judged_build(p.b);
		const struct problem *lost = judged_find(&judged, "node-unclean", "node2");
		assert_null(strstr(lost->text, "confirm-fenced"));
		assert_string_equal(PROBLEM_OTHERWISE(lost), cases[i].otherwise);
		if (cases[i].confirmed)
			assert_string_equal(problem_otherwise_command(lost),
					    "holter do confirm-fenced node2");
		else
			assert_null(problem_otherwise_command(lost));
		judged_done(&judged);
	}
}

/* What has instances elsewhere goes on, but for the one that was promoted. */
static void an_unclean_node_names_what_ran_only_there(void **state)
{
	for (size_t more = 0; more <= 3; more += 3) {
		struct plane p = plane_new();
		static const char *const names[] = { "batch", "mail", "cron" };
		for (size_t i = 0; i < more; i++)
			builder_run(p.b,
				    builder_resource(p.b, NULL, PCMK_PRIMITIVE, names[i],
						     "ocf:pacemaker:Dummy"),
				    PCMK_ROLE_STARTED, "node1");
		builder_cib(p.b, "<resources><primitive id=\"vip\" class=\"ocf\" "
				 "provider=\"heartbeat\" type=\"IPaddr2\"><instance_attributes "
				 "id=\"a\"><nvpair id=\"i\" name=\"ip\" value=\"10.0.0.9\"/>"
				 "</instance_attributes></primitive></resources>");
		plane_lose(&p, 0);
		p.nodes[0]->unclean = TRI_TRUE;
		struct judged judged = judged_build(p.b);
		const char *down =
			strstr(judged_find(&judged, "node-unclean", "node1")->text, "; ");
		assert_non_null(down);
		assert_string_equal(down, more == 0
						  ? "; vip 10.0.0.9 and haproxy are down; galera "
						    "is not accepting writes"
						  : "; vip 10.0.0.9, haproxy, batch, mail and cron "
						    "are down; galera is not accepting writes");
		judged_done(&judged);
	}
}

/* A database that has lost its promoted instance is not down, and one with another promoted instance continues. Stopped
 * resources wait for the fencing. */
static void an_unclean_node_names_databases_without_a_leader(void **state)
{
	for (int led = 0; led <= 1; led++) {
		struct plane p = plane_new();
		plane_stop(p.vip);
		plane_stop(p.proxy);
		if (led)
			p.galera[1]->role = PCMK_ROLE_PROMOTED;
		plane_lose(&p, 0);
		p.nodes[0]->unclean = TRI_TRUE;
		builder_fencing(p.b, "node1", "pending");
		struct judged judged = judged_build(p.b);
		assert_string_equal(
			judged_find(&judged, "node-unclean", "node1")->text,
			led ? "node1 is UNCLEAN: fencing in progress; vip and haproxy are down"
			    : "node1 is UNCLEAN: fencing in progress; vip and haproxy are down; "
			      "galera is not accepting writes");
		judged_done(&judged);
	}
}

static void offline_is_graver_where_the_node_should_be_up(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 1);
	plane_lose(&p, 2);
	p.nodes[2]->expected_up = TRI_FALSE; /* a clean stop */
	plane_stop(p.galera[1]);
	plane_stop(p.galera[2]);
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "node-offline", "node2")->severity,
			 SEVERITY_CRITICAL);
	const struct problem *stopped = judged_find(&judged, "node-offline", "node3");
	assert_int_equal(stopped->severity, SEVERITY_WARNING);
	assert_string_equal(problem_command(stopped), "ssh node3 systemctl start pacemaker");
	assert_no_problem(&judged, "resource-stopped"); /* no node that is there misses it */
	judged_done(&judged);
}

/* A cluster names its nodes, and a person copies the command. */
static void ssh_is_given_no_name_that_is_more_than_a_host(void **state)
{
	static const char *const names[] = { "-oProxyCommand=x", "node1;x", "node1" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct builder *b = builder_new();
		builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
		builder_node(b, names[i], "1", PCMK_NODE_MEMBER)->online = TRI_FALSE;
		struct judged judged = judged_build(b);
		const char *command =
			problem_command(judged_find(&judged, "node-offline", names[i]));
		if (strcmp(names[i], "node1") == 0)
			assert_string_equal(command,
					    "ssh node1 systemctl status corosync pacemaker");
		else
			assert_null(command);
		judged_done(&judged);
	}
}

static void fenced_node_is_not_said_to_have_been_stopped(void **state)
{
	struct plane p = plane_new();
	for (int i = 0; i < 3; i++) {
		plane_lose(&p, i);
		p.nodes[i]->expected_up = TRI_FALSE;
	}
	p.nodes[2]->expected_up = TRI_UNKNOWN;
	builder_fencing(p.b, "node1", "success")->client = "stonith_admin.12";
	builder_fencing(p.b, "node2", "failed");
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "node-offline", "node1")->text,
			    "node1 is offline: it was fenced or stopped");
	assert_string_equal(judged_find(&judged, "node-offline", "node2")->text,
			    "node2 is offline: the host or Pacemaker was stopped");
	assert_string_equal(judged_find(&judged, "node-offline", "node3")->text,
			    "node3 is offline");
	judged_done(&judged);
}

/* A person fences on purpose, the cluster fences who was lost; who comes back does so in less than an hour. */
static void node_that_the_cluster_has_fenced_lately_is_an_emergency(void **state)
{
	static const struct {
		const char *client;
		int64_t age_ms;
		enum severity severity;
	} cases[] = {
		{ "pacemaker-controld.46", 60000, SEVERITY_CRITICAL },
		{ "crmd.46", 3599000, SEVERITY_CRITICAL },
		{ "pacemaker-controld.46", 3600000, SEVERITY_WARNING },
		{ "stonith_admin.12", 60000, SEVERITY_WARNING },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		plane_lose(&p, 2);
		p.nodes[2]->expected_up = TRI_FALSE;
		struct pcmk_fencing *f = builder_fencing(p.b, "node3", "success");
		f->client = cases[i].client;
		f->completed.ms = BUILDER_NOW_MS - cases[i].age_ms;
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_find(&judged, "node-offline", "node3")->severity,
				 cases[i].severity);
		judged_done(&judged);
	}
}

/* A moment later, Pacemaker expects the node to be down, while the device is still at work. Unfencing is no loss. */
static void a_node_is_reported_as_being_fenced_until_the_end(void **state)
{
	static const struct {
		const char *action;
		const char *text;
		const char *command;
		const char *otherwise;
	} cases[] = {
		{ "reboot", "node3 was lost and is being fenced",
		  "stonith_admin --history node3 --verbose", NULL },
		{ "on", "node3 was fenced recently and is offline",
		  "ssh node1 grep node3.will.be.fenced /var/log/pacemaker/pacemaker.log",
		  "node3 may still be booting; if it stays off, power it on" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		plane_lose(&p, 2);
		p.nodes[2]->expected_up = TRI_FALSE;
		builder_fencing(p.b, "node3", "pending")->action = cases[i].action;
		struct pcmk_fencing *f = builder_fencing(p.b, "node3", "success");
		f->client = "pacemaker-controld.46";
		f->completed.ms = BUILDER_NOW_MS - 60000;
		struct judged judged = judged_build(p.b);
		const struct problem *node = judged_find(&judged, "node-offline", "node3");
		assert_string_equal(node->text, cases[i].text);
		assert_string_equal(problem_command(node), cases[i].command);
		if (cases[i].otherwise == NULL)
			assert_null(PROBLEM_OTHERWISE(node));
		else
			assert_string_equal(PROBLEM_OTHERWISE(node), cases[i].otherwise);
		judged_done(&judged);
	}
}

/* It frees the resources, and neither mends the device nor brings the node back. */
static void a_person_who_confirms_a_fencing_ends_no_problem(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->expected_up = TRI_FALSE;
	struct pcmk_fencing *f = builder_fencing(p.b, "node3", "success");
	f->action = "off";
	f->client = "stonith_admin.12";
	f->delegate = "a human";
	f->completed.ms = BUILDER_NOW_MS - 60000;
	builder_fencing(p.b, "node3", "failed");
	struct judged judged = judged_build(p.b);
	const struct problem *node = judged_find(&judged, "node-offline", "node3");
	assert_int_equal(node->severity, SEVERITY_CRITICAL);
	assert_string_equal(node->text, "node3 was lost and manually confirmed down");
	const struct problem *failed = judged_find(&judged, "fencing-failed", "node3");
	assert_int_equal(failed->severity, SEVERITY_CRITICAL);
	assert_cause(&judged, failed, "node-offline", "node3");
	judged_done(&judged);
}

static void clean_stop_is_no_emergency(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->expected_up = TRI_FALSE;
	plane_stop(p.galera[2]);
	plane_server(p.servers[2], HAP_STATE_DOWN, "DOWN");
	builder_link(p.b, p.members[2], 2, false);
	p.members[2]->links = &p.members[2]->links[2]; /* all that there is, and down */
	p.members[2]->link_count = 1;
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged.problems->verdict, SEVERITY_WARNING);
	assert_int_equal(judged_count_top(&judged, SEVERITY_INFO), 1);
	assert_cause(&judged, judged_find(&judged, "link-all-down", "node3"), "node-offline",
		     "node3");
	judged_done(&judged);
}

static void links_are_no_emergency_while_pacemaker_stops(void **state)
{
	for (int is_stopping = 0; is_stopping <= 1; is_stopping++) {
		struct plane p = plane_new();
		p.nodes[2]->shutdown = is_stopping ? TRI_TRUE : TRI_FALSE;
		builder_link(p.b, p.members[2], 2, false);
		p.members[2]->links = &p.members[2]->links[2];
		p.members[2]->link_count = 1;
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_find(&judged, "link-all-down", "node3")->severity,
				 is_stopping ? SEVERITY_WARNING : SEVERITY_CRITICAL);
		judged_done(&judged);
	}
}

static void guests_are_lost_with_their_container(void **state)
{
	struct plane p = plane_new();
	struct pcmk_node *guests[4];
	static const char *const guest_names[] = { "guest0", "guest1", "guest2", "guest3" };
	static const char *const containers[] = { "vm0", "vm1", "vm2", "vm3" };
	struct pcmk_resource *vms[4];
	for (int i = 0; i < 4; i++) {
		guests[i] = builder_node(p.b, guest_names[i], guest_names[i], PCMK_NODE_GUEST);
		guests[i]->container = containers[i];
		guests[i]->online = guests[i]->expected_up = TRI_FALSE;
		vms[i] = builder_resource(p.b, NULL, PCMK_PRIMITIVE, containers[i],
					  "ocf:heartbeat:VirtualDomain");
	}
	vms[0]->target_role = "Stopped"; /* on purpose */
	builder_run(p.b, vms[1], PCMK_ROLE_STARTED, "node3"); /* on a host that is lost */
	plane_lose(&p, 2);
	/* The third has just stopped, and the fourth hangs on nothing that is known. */
	guests[3]->container = "unknown";
	builder_run(p.b, vms[3], PCMK_ROLE_STARTED, "node1");
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_index(&judged, "node-offline", "guest0"), PROBLEM_NO_CAUSE);
	assert_cause(&judged, judged_find(&judged, "node-offline", "guest1"), "node-offline",
		     "node3");
	const struct problem *third = judged_find(&judged, "node-offline", "guest2");
	assert_cause(&judged, third, "resource-stopped", "vm2");
	assert_int_equal(third->severity, SEVERITY_CRITICAL);
	assert_string_equal(problem_command(third), "crm_simulate --live-check --show-scores");
	assert_no_cause(judged_find(&judged, "node-offline", "guest3"));
	judged_done(&judged);
}

static void leftovers_of_a_removed_remote_node_can_be_deleted(void **state)
{
	struct plane p = plane_new();
	struct pcmk_node *node = builder_node(p.b, "old", "old", PCMK_NODE_REMOTE);
	node->online = node->expected_up = TRI_FALSE;
	plane_stop(p.fence); /* and it is no place that could be waited for */
	for (int i = 0; i < 3; i++)
		builder_ban(p.b, "l", "ipmi", plane_names[i]);
	struct judged judged = judged_build(p.b);
	const struct problem *left = judged_find(&judged, "node-offline", "old");
	assert_int_equal(left->severity, SEVERITY_WARNING);
	assert_string_equal(problem_command(left), "crm_node --force --remove old");
	assert_non_null(strstr(judged_find(&judged, "resource-stopped", "ipmi")->text,
			       "it is banned on node1, node2 and node3"));
	judged_done(&judged);
}

static void remote_node_whose_connection_is_disabled_is_a_warning(void **state)
{
	struct plane p = plane_new();
	static const char *const remotes[] = { "remote1", "remote2" };
	for (int i = 0; i < 2; i++) {
		struct pcmk_node *node =
			builder_node(p.b, remotes[i], remotes[i], PCMK_NODE_REMOTE);
		node->online = node->expected_up = TRI_FALSE;
		struct pcmk_resource *r = builder_resource(p.b, NULL, PCMK_PRIMITIVE, remotes[i],
							   "ocf:pacemaker:remote");
		r->target_role = i == 0 ? "Stopped" : NULL;
	}
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "node-offline", "remote1")->severity,
			 SEVERITY_WARNING);
	assert_int_equal(judged_find(&judged, "node-offline", "remote2")->severity,
			 SEVERITY_CRITICAL);
	judged_done(&judged);
}

static void node_states_are_told(void **state)
{
	struct plane p = plane_new();
	p.nodes[0]->health = "yellow";
	p.nodes[1]->standby = TRI_TRUE;
	p.nodes[1]->feature_set = "3.16.2";
	p.nodes[2]->pending = p.nodes[2]->standby = TRI_TRUE; /* joining */
	p.nodes[2]->feature_set = "<3.15.1";
	p.nodes[0]->feature_set = "3.16.2";
	p.galera[2]->role = PCMK_ROLE_STARTING;
	struct judged judged = judged_build(p.b);
	judged_find(&judged, "node-health", "node1");
	judged_find(&judged, "node-standby", "node2");
	assert_int_equal(judged_index(&judged, "node-standby", "node3"), PROBLEM_NO_CAUSE);
	assert_int_equal(judged_find(&judged, "node-pending", "node3")->severity, SEVERITY_INFO);
	assert_no_problem(&judged, "feature-set-mixed");
	assert_cause(&judged, judged_find(&judged, "server-up-on-standby-node", "galera/node2"),
		     "node-standby", "node2");
	judged_done(&judged);

	p = plane_new();
	p.nodes[2]->pending = p.nodes[2]->shutdown = TRI_TRUE; /* leaving */
	judged = judged_build(p.b);
	assert_no_problem(&judged, "node-pending");
	judged_done(&judged);

	p = plane_new();
	p.nodes[0]->feature_set = "3.16.2";
	p.nodes[2]->feature_set = "3.19.0";
	judged = judged_build(p.b);
	judged_find(&judged, "feature-set-mixed", "");
	judged_done(&judged);
}

static void maintenance_explains_what_is_not_managed(void **state)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->maintenance_mode = TRI_TRUE;
	p.vip->managed = p.proxy->managed = p.fence->managed = TRI_FALSE;
	plane_stop(p.fence); /* nothing acts on it: no emergency either */
	struct judged judged = judged_build(p.b);
	const struct problem *count = judged_find(&judged, "resource-unmanaged", "");
	assert_cause(&judged, count, "maintenance-mode", "");
	assert_non_null(strstr(count->text, "3 resources"));
	assert_no_problem(&judged, "resource-stopped");
	assert_int_equal(judged.problems->verdict, SEVERITY_WARNING);
	judged_done(&judged);

	p = plane_new();
	p.nodes[0]->maintenance = TRI_TRUE;
	p.vip->managed = p.proxy->managed = TRI_FALSE;
	judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "resource-unmanaged", "node1"),
		     "node-maintenance", "node1");
	judged_done(&judged);
}

static void assert_maintenance_ends_by(struct plane *p, const char *node, const char *command)
{
	struct judged judged = judged_build(p->b);
	struct bytes all = { 0 };
	const struct problem *found = judged_find(&judged, "node-maintenance", node);
	bytes_append_string(&all, problem_command(found));
	if (problem_otherwise_command(found) != NULL)
		bytes_printf(&all, "\n%s", problem_otherwise_command(found));
	assert_string_equal(all.data, command);
	bytes_done(&all);
	judged_done(&judged);
}

#define MAINTAINED(id) \
	"<instance_attributes id='" id "'><nvpair id='" id \
	"m' name='maintenance' value='on'/></instance_attributes>"

/* A temporary attribute is not in the configuration of the node, and a remote node has the maintenance of its
 * connection. */
static void the_next_step_ends_maintenance_where_it_was_set(void **state)
{
	struct plane p = plane_new();
	p.nodes[0]->maintenance = TRI_TRUE;
	builder_cib(p.b, "<nodes><node id='1' uname='node1'/></nodes>");
	assert_maintenance_ends_by(&p, "node1",
				   "crm_attribute --delete -N node1 -n maintenance -l reboot");

	p = plane_new();
	p.nodes[0]->maintenance = TRI_TRUE;
	builder_cib(p.b, "<nodes><node id='1' uname='node1'>" MAINTAINED("a") "</node></nodes>");
	assert_maintenance_ends_by(&p, "node1", "crm_attribute --delete -N node1 -n maintenance");

	p = plane_new();
	p.nodes[0]->maintenance = TRI_TRUE;
	builder_cib(p.b, "<cib><configuration><nodes><node id='1' uname='node1'>" MAINTAINED(
				 "a") "</node></nodes></configuration><status><node_state id='1' "
				      "uname='node1'>"
				      "<transient_attributes id='1'>" MAINTAINED(
					      "b") "</transient_attributes>"
						   "</node_state></status></cib>");
	assert_maintenance_ends_by(&p, "node1",
				   "crm_attribute --delete -N node1 -n maintenance\n"
				   "crm_attribute --delete -N node1 -n maintenance -l reboot");

	p = plane_new();
	builder_node(p.b, "far", "far", PCMK_NODE_REMOTE)->maintenance = TRI_TRUE;
	struct pcmk_resource *connection =
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "far", "ocf:pacemaker:remote");
	builder_run(p.b, connection, PCMK_ROLE_STARTED, "node1");
	connection->managed = TRI_FALSE;
	assert_maintenance_ends_by(&p, "far", "crm_resource --meta -r far -p is-managed -v true");

	/* A resource in a bundle may have its own setting, and the container has that of the bundle. */
	p = plane_new();
	struct pcmk_node *inner = builder_node(p.b, "box-0", "box-0", PCMK_NODE_BUNDLE);
	inner->maintenance = TRI_TRUE;
	inner->container = "box-podman-0";
	struct pcmk_resource *bundle = builder_resource(p.b, NULL, PCMK_BUNDLE, "box", NULL);
	struct pcmk_resource *replica = builder_resource(p.b, bundle, PCMK_REPLICA, "0", NULL);
	struct pcmk_resource *container = builder_resource(p.b, replica, PCMK_PRIMITIVE,
							   "box-podman-0", "ocf:heartbeat:podman");
	builder_run(p.b, container, PCMK_ROLE_STARTED, "node1");
	container->managed = TRI_FALSE;
	builder_cib(p.b, "<resources><bundle id='box'><meta_attributes id='m'><nvpair id='m1' "
			 "name='is-managed' value='false'/></meta_attributes><podman image='x'/>"
			 "<primitive id='db' class='ocf' provider='heartbeat' type='galera'>"
			 "<meta_attributes id='n'><nvpair id='n1' name='is-managed' value='false'/>"
			 "</meta_attributes></primitive></bundle></resources>");
	assert_maintenance_ends_by(&p, "box-0", "crm_resource --meta -r box -p is-managed -v true");
}

/* "crm node fence" requests it. The node may be healthy, and stays if the request is taken back. */
static void a_requested_fencing_can_be_taken_back(void **state)
{
	struct plane p = plane_new();
	p.nodes[1]->unclean = TRI_TRUE;
	builder_cib(p.b,
		    "<nodes><node id='2' uname='node2'><instance_attributes id='a'><nvpair id='t' "
		    "name='terminate' value='true'/></instance_attributes></node></nodes>");
	struct judged judged = judged_build(p.b);
	const struct problem *unclean = judged_find(&judged, "node-unclean", "node2");
	assert_string_equal(unclean->text, "node2 is UNCLEAN (online): fencing was requested");
	assert_string_equal(PROBLEM_OTHERWISE(unclean), "to cancel the request");
	assert_string_equal(problem_otherwise_command(unclean),
			    "crm_attribute --delete -N node2 -n terminate -l forever");
	judged_done(&judged);
}

static void no_quorum_explains_stopped_resources(void **state)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->quorate = TRI_FALSE;
	builder_corosync(p.b)->quorate = TRI_FALSE;
	plane_stop(p.vip);
	plane_stop(p.fence);
	struct judged judged = judged_build(p.b);
	const struct problem *quorum = judged_find(&judged, "no-quorum", "");
	assert_int_equal(quorum->severity, SEVERITY_CRITICAL);
	assert_non_null(strstr(quorum->evidence, "pacemaker: with_quorum=false"));
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "vip"), "no-quorum", "");
	assert_no_problem(&judged, "node-not-fenceable"); /* a device need not run */
	assert_int_equal(judged_count_top(&judged, SEVERITY_INFO), 1);
	judged_done(&judged);

	p = plane_new();
	builder_pacemaker(p.b)->quorate = TRI_FALSE;
	builder_pacemaker(p.b)->no_quorum_policy = "ignore";
	judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "no-quorum", "")->severity, SEVERITY_WARNING);
	judged_done(&judged);
}

static void no_dc_of_a_live_cluster_is_critical(void **state)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->dc_present = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "no-dc", "")->severity, SEVERITY_CRITICAL);
	judged_done(&judged);

	p = plane_new(); /* a CIB on disk */
	builder_pacemaker(p.b)->dc_present = TRI_FALSE;
	builder_pacemaker(p.b)->stack = "unknown";
	builder_pacemaker(p.b)->daemon_state = NULL;
	judged = judged_build(p.b);
	assert_no_problem(&judged, "no-dc");
	judged_done(&judged);
}

/* A bundle whose last replica runs nowhere, and whose other replicas run on a node each. */
static void add_bundle(struct plane *p, int replicas)
{
	static const char *const guests[] = { "box-0", "box-1", "box-2", "box-3" };
	static const char *const containers[] = { "box-podman-0", "box-podman-1", "box-podman-2",
						  "box-podman-3" };
	struct pcmk_resource *bundle = builder_resource(p->b, NULL, PCMK_BUNDLE, "box", NULL);
	for (int i = 0; i < replicas; i++) {
		struct pcmk_node *guest =
			builder_node(p->b, guests[i], guests[i], PCMK_NODE_BUNDLE);
		guest->container = containers[i];
		struct pcmk_resource *replica =
			builder_resource(p->b, bundle, PCMK_REPLICA, "0", NULL);
		replica->instance = i;
		struct pcmk_resource *container = builder_resource(
			p->b, replica, PCMK_PRIMITIVE, containers[i], "ocf:heartbeat:podman");
		if (i < replicas - 1)
			builder_run(p->b, container, PCMK_ROLE_STARTED, plane_names[i]);
		else
			guest->online = TRI_FALSE;
	}
}

/* Three replicas need three nodes: the replica of an unavailable node has no other one to run on. */
static void a_replica_without_a_node_of_its_own_is_reported(void **state)
{
	for (int standby = 0; standby <= 1; standby++) {
		struct plane p = plane_new();
		p.nodes[2]->standby = tri_of(standby);
		add_bundle(&p, 3);
		struct judged judged = judged_build(p.b);
		const struct problem *lost = judged_find(&judged, "node-offline", "box-2");
		assert_int_equal(lost->severity, SEVERITY_WARNING);
		assert_string_equal(lost->text, "box is offline on node3");
		if (standby)
			assert_cause(&judged, lost, "node-standby", "node3");
		judged_done(&judged);
	}
}

static void a_replica_too_many_is_no_emergency(void **state)
{
	struct plane p = plane_new();
	add_bundle(&p, 4);
	struct judged judged = judged_build(p.b);
	const struct problem *lost = judged_find(&judged, "node-offline", "box-3");
	assert_int_equal(lost->severity, SEVERITY_WARNING);
	assert_string_equal(lost->text,
			    "box replica 3 is offline: no node is left for another replica");
	judged_done(&judged);
}

static void an_unreachable_remote_node_has_a_reason(void **state)
{
	struct plane p = plane_new();
	struct pcmk_node *node = builder_node(p.b, "edge", "edge", PCMK_NODE_REMOTE);
	node->online = node->expected_up = TRI_FALSE;
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "edge", "ocf:pacemaker:remote");
	builder_failure(p.b, "edge", "start", "node1", 9, 1)->status = "Timed Out";
	struct judged judged = judged_build(p.b);
	const struct problem *lost = judged_find(&judged, "node-offline", "edge");
	assert_string_equal(lost->text, "remote node edge is offline (start: Timed Out)");
	assert_string_equal(problem_command(lost), "ssh edge systemctl status pacemaker_remote");
	assert_string_equal(problem_otherwise_command(lost), "crm_resource --cleanup -r edge");
	judged_done(&judged);
}

/* A connection runs only on members: a ban there keeps the remote node away. */
static void a_remote_node_names_the_bans_of_its_connection(void **state)
{
	struct plane p = plane_new();
	static const char *const remotes[] = { "edge", "rim" };
	for (int i = 0; i < 2; i++) {
		struct pcmk_node *node =
			builder_node(p.b, remotes[i], remotes[i], PCMK_NODE_REMOTE);
		struct pcmk_resource *r = builder_resource(p.b, NULL, PCMK_PRIMITIVE, remotes[i],
							   "ocf:pacemaker:remote");
		node->online = node->expected_up = tri_of(i == 1);
		if (i == 1)
			builder_run(p.b, r, PCMK_ROLE_STARTED, "node1");
	}
	for (int i = 0; i < 3; i++)
		builder_ban(p.b, "l", "edge", plane_names[i]);
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "node-offline", "edge")->text,
			    "remote node edge is offline: it is banned on node1, node2 and node3");
	judged_done(&judged);
}

static void a_failure_explains_an_unclean_node_only_if_its_operation_has_on_fail_fence(void **state)
{
#define WITH_OP(op) \
	"<resources><primitive id='db' class='systemd' type='db'><operations><op id='o' " op \
	"/></operations></primitive></resources>"
	static const struct {
		const char *cib, *text;
	} rows[] = {
		{ WITH_OP("name='monitor' interval='10s' on-fail='fence'"), "because db failed" },
		{ WITH_OP("name='monitor' interval='60s' on-fail='fence'"), "(online)" },
		{ WITH_OP("name='start' interval='0' on-fail='fence'"), "(online)" },
		{ WITH_OP("name='monitor' interval='10s' on-fail='restart'"), "(online)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		p.nodes[2]->unclean = TRI_TRUE;
		builder_run(p.b, builder_resource(p.b, NULL, PCMK_PRIMITIVE, "db", "systemd:db"),
			    PCMK_ROLE_STARTED, "node3");
		builder_failure(p.b, "db", "monitor", "node3", 5, 7);
		builder_cib(p.b, rows[i].cib);
		struct judged judged = judged_build(p.b);
		assert_judged(&judged, PROBLEM_NODE_UNCLEAN, SEVERITY_CRITICAL, rows[i].text);
		judged_done(&judged);
	}
}

static void a_guest_that_does_not_respond_is_the_cause_of_its_stopped_machine(void **state)
{
	struct plane p = plane_new();
	struct pcmk_node *guest = builder_node(p.b, "guest1", "guest1", PCMK_NODE_GUEST);
	guest->online = TRI_FALSE;
	guest->container = "vm";
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "vm", "ocf:heartbeat:VirtualDomain");
	builder_failure(p.b, "guest1", "start", "node1", 5, 1);
	struct judged judged = judge_snapshot(builder_snapshot(p.b));
	assert_judged(&judged, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL,
		      "pacemaker_remote is unreachable");
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "vm"), "node-offline",
		     "guest1");
	judged_done(&judged);
}

static void a_stopped_resource_waits_for_the_fencing_unless_it_has_failed(void **state)
{
	for (int has_failed = 0; has_failed <= 1; has_failed++) {
		struct plane p = plane_new();
		plane_lose(&p, 2);
		p.nodes[2]->unclean = TRI_TRUE;
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail", "systemd:mail");
		if (has_failed)
			builder_failure(p.b, "mail", "start", "node1", 5, 1);
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_find(&judged, "node-unclean", "node3")->down.count,
				 !has_failed);
		judged_done(&judged);
	}
}

static void an_unmanaged_resource_may_still_run_where_pacemaker_was_stopped(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *mail =
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail", "systemd:mail");
	builder_run(p.b, mail, PCMK_ROLE_STARTED, "node3");
	mail->managed = TRI_FALSE;
	plane_stop(p.galera[2]);
	plane_lose(&p, 2);
	p.nodes[2]->expected_up = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	assert_mentions(judged_find(&judged, "node-offline", "node3")->text,
			"unknown whether mail is still running");
	assert_int_equal(judged.problems->impact.kind, IMPACT_UNKNOWN);
	judged_done(&judged);
}

static void a_clean_stop_after_a_fencing_is_a_warning(void **state)
{
	static const struct {
		int operation_s; /* node3's last, relative to the fencing */
		const char *expected; /* "member": the CIB is older than the status */
		enum severity severity;
		const char *text;
	} rows[] = {
		{ 30, "down", SEVERITY_WARNING, "node3 is offline" },
		{ 0, "down", SEVERITY_CRITICAL, "node3 was fenced and has not rejoined yet" },
		{ 30, "member", SEVERITY_CRITICAL, "node3 was fenced" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		char cib[600];
		struct plane p = plane_new();
		plane_lose(&p, 2);
		p.nodes[2]->expected_up = TRI_FALSE;
		struct pcmk_fencing *f = builder_fencing(p.b, "node3", "success");
		f->client = "pacemaker-controld.46";
		f->completed.ms = BUILDER_NOW_MS - 60000;
		snprintf(cib, sizeof(cib),
			 "<cib><configuration><nodes><node id='3' uname='node3'/></nodes>"
			 "</configuration><status><node_state id='3' uname='node3' expected='%s'>"
			 "<lrm><lrm_resources><lrm_resource id='web'><lrm_rsc_op id='web_last_0' "
			 "operation='stop' last-rc-change='%lld'/></lrm_resource></lrm_resources>"
			 "</lrm></node_state></status></cib>",
			 rows[i].expected, (long long)f->completed.ms / 1000 + rows[i].operation_s);
		builder_cib(p.b, cib);
		struct judged judged = judged_build(p.b);
		assert_judged(&judged, PROBLEM_NODE_OFFLINE, rows[i].severity, rows[i].text);
		judged_done(&judged);
	}
}

static void a_node_outside_the_nodelist_is_a_leftover(void **state)
{
	for (int has_nodelist = 0; has_nodelist <= 1; has_nodelist++) {
		struct builder *b = builder_new();
		builder_node(b, "oak", "1", PCMK_NODE_MEMBER);
		struct pcmk_node *old = builder_node(b, "elm", "2", PCMK_NODE_MEMBER);
		old->online = old->expected_up = TRI_FALSE;
		builder_corosync(b)->has_nodelist = has_nodelist;
		builder_corosync_node(b, 1, "oak", "192.0.2.1");
		struct judged judged = judged_build(b);
		const struct problem *p = judged_find(&judged, "node-offline", "elm");
		assert_mentions(p->text, has_nodelist ? "not in corosync.conf" : "was stopped");
		if (has_nodelist)
			assert_string_equal(problem_otherwise_command(p),
					    "crm_node --force --remove elm");
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_outside_the_nodelist_is_a_leftover),
		cmocka_unit_test(cluster_that_starts_is_no_emergency),
		cmocka_unit_test(an_unclean_node_that_answers_says_what_did_not_stop),
		cmocka_unit_test(a_silent_corosync_has_a_reason_from_its_node),
		cmocka_unit_test(an_unclean_node_says_how_far_its_fencing_is),
		cmocka_unit_test(a_confirmation_of_a_fencing_has_a_condition),
		cmocka_unit_test(an_unclean_node_names_what_ran_only_there),
		cmocka_unit_test(an_unclean_node_names_databases_without_a_leader),
		cmocka_unit_test(offline_is_graver_where_the_node_should_be_up),
		cmocka_unit_test(ssh_is_given_no_name_that_is_more_than_a_host),
		cmocka_unit_test(fenced_node_is_not_said_to_have_been_stopped),
		cmocka_unit_test(node_that_the_cluster_has_fenced_lately_is_an_emergency),
		cmocka_unit_test(a_node_is_reported_as_being_fenced_until_the_end),
		cmocka_unit_test(a_person_who_confirms_a_fencing_ends_no_problem),
		cmocka_unit_test(clean_stop_is_no_emergency),
		cmocka_unit_test(links_are_no_emergency_while_pacemaker_stops),
		cmocka_unit_test(guests_are_lost_with_their_container),
		cmocka_unit_test(leftovers_of_a_removed_remote_node_can_be_deleted),
		cmocka_unit_test(remote_node_whose_connection_is_disabled_is_a_warning),
		cmocka_unit_test(node_states_are_told),
		cmocka_unit_test(maintenance_explains_what_is_not_managed),
		cmocka_unit_test(the_next_step_ends_maintenance_where_it_was_set),
		cmocka_unit_test(a_requested_fencing_can_be_taken_back),
		cmocka_unit_test(no_quorum_explains_stopped_resources),
		cmocka_unit_test(a_replica_without_a_node_of_its_own_is_reported),
		cmocka_unit_test(a_replica_too_many_is_no_emergency),
		cmocka_unit_test(an_unreachable_remote_node_has_a_reason),
		cmocka_unit_test(a_remote_node_names_the_bans_of_its_connection),
		cmocka_unit_test(no_dc_of_a_live_cluster_is_critical),
		cmocka_unit_test(
			a_failure_explains_an_unclean_node_only_if_its_operation_has_on_fail_fence),
		cmocka_unit_test(a_guest_that_does_not_respond_is_the_cause_of_its_stopped_machine),
		cmocka_unit_test(a_stopped_resource_waits_for_the_fencing_unless_it_has_failed),
		cmocka_unit_test(an_unmanaged_resource_may_still_run_where_pacemaker_was_stopped),
		cmocka_unit_test(a_clean_stop_after_a_fencing_is_a_warning),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
