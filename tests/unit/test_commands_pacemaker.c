/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "actions/commands/lookup.h"
#include "base/attr.h"
#include "model/tri.h"
#include "support/plan.h"
#include "support/test.h"

#define NODES \
	"<nodes><node id=\"1\" uname=\"node1\"/><node id=\"2\" uname=\"node2\"/>" \
	"<node id=\"3\" uname=\"node3\"/></nodes>"

/* Three nodes; the group web on node1, a promotable clone, a clone, a primitive mail on node2. */
static struct builder *three_nodes(const char *configuration, struct pcmk_resource **mail)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	for (int i = 0; i < 3; i++) {
		static const char *const names[] = { "node1", "node2", "node3" };
		static const char *const ids[] = { "1", "2", "3" };
		builder_node(b, names[i], ids[i], PCMK_NODE_MEMBER);
	}
	struct pcmk_resource *web = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
	builder_run(b, builder_resource(b, web, PCMK_PRIMITIVE, "ip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "node1");
	struct pcmk_resource *db = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	db->promotable = TRI_TRUE;
	builder_run(b, builder_resource(b, db, PCMK_PRIMITIVE, "db", "ocf:pacemaker:Stateful"),
		    PCMK_ROLE_PROMOTED, "node1");
	builder_run(b, builder_resource(b, db, PCMK_PRIMITIVE, "db", "ocf:pacemaker:Stateful"),
		    PCMK_ROLE_UNPROMOTED, "node2");
	struct pcmk_resource *cache = builder_resource(b, NULL, PCMK_CLONE, "cache-clone", NULL);
	builder_run(b, builder_resource(b, cache, PCMK_PRIMITIVE, "cache", "ocf:pacemaker:Dummy"),
		    PCMK_ROLE_STARTED, "node1");
	builder_run(b, builder_resource(b, cache, PCMK_PRIMITIVE, "cache", "ocf:pacemaker:Dummy"),
		    PCMK_ROLE_STARTED, "node2");
	*mail = builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:heartbeat:Dummy");
	builder_run(b, *mail, PCMK_ROLE_STARTED, "node2");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "batch", "ocf:heartbeat:Dummy");
	if (configuration != NULL)
		builder_cib(b, configuration);
	return b;
}

/* What the CIB says of them, with room for more. */
#define RESOURCES(mail_meta) \
	"<resources><group id=\"web\"><primitive id=\"ip\" class=\"ocf\" " \
	"type=\"IPaddr2\"/></group>" \
	"<clone id=\"db-clone\"><primitive id=\"db\"/></clone>" \
	"<clone id=\"cache-clone\"><primitive id=\"cache\"/></clone>" \
	"<primitive id=\"mail\"><meta_attributes id=\"m\">" mail_meta \
	"</meta_attributes></primitive>" \
	"<primitive id=\"batch\"/></resources>"

#define PLAIN NODES RESOURCES("")

static void places(void **state)
{
	struct pcmk_resource *mail;
	static const struct planned lines[] = {
		{ "move ip node2", "ip is part of web, which moves as a whole" },
		{ "move web node3 --lifetime=1h",
		  "constraint cli-prefer-web expires automatically" },
		{ "move web", "move web away from its current node" },
		{ "move web node2 --keep", "constraint cli-prefer-web remains until you clear it" },
		{ "move db-clone node2", "db-clone is promoted on node2" },
		{ "move batch node1", "constraint cli-prefer-batch remains until you clear it" },
		{ "ban mail", "mail is not running on node2" },
		{ "ban cache node1 --lifetime=PT5M", NULL },
		{ "ban mail node3", NULL },
	};
	plan_check(three_nodes(PLAIN, &mail), "commands/places.txt", lines, ARRAY_SIZE(lines));
}

static void expect_found(const struct built *built, const char *line, const char *wanted,
			 const char *found)
{
	struct error err;
	char text[256];
	struct plan *plan = plan_words(built, line, &err);
	assert_non_null(plan);
	struct condition c = *plan_expected(plan, 1);
	assert_string_equal(condition_text(&c, text, sizeof(text)), wanted);
	assert_int_equal(condition_judge(built->cluster, &c), TRI_FALSE);
	assert_string_equal(condition_found(built->cluster, &c, text, sizeof(text)), found);
	c.wanted = !c.wanted;
	assert_int_equal(condition_judge(built->cluster, &c), TRI_TRUE);
	plan_free(plan);
}

/* A constraint that is there moves nothing by itself. */
static void a_move_is_done_when_the_thing_is_there(void **state)
{
	struct pcmk_resource *mail;
	struct builder *b = three_nodes(PLAIN, &mail);
	builder_node(b, "node4", "4", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	struct built built = built_new(b);
	expect_found(&built, "move mail node4 --keep", "mail is running on node4",
		     "mail is running on node2, and node4 is in standby");
	expect_found(&built, "move mail --keep", "mail is not running on node2",
		     "mail is running on node2");
	expect_found(&built, "move web node3 --keep", "web is running on node3",
		     "web is running on node1");
	expect_found(&built, "move db-clone node2 --keep", "db-clone is promoted on node2",
		     "db-clone is running on node1 node2, promoted on node1");
	built_done(&built);
}

/* The preview of a node's loss starts as soon as the status has been read. With another interval, the scheduler would
 * plan a probe. */
static void the_interval_of_a_monitor_is_known_without_the_cib(void **state)
{
	struct pcmk_resource *mail;
	struct builder *b = three_nodes(NULL, &mail);
	struct pcmk_history *history = builder_history(b, "mail", "node2", 0, 3);
	builder_operation(b, history, "start", 11, 0);
	builder_operation(b, history, "monitor", 12, 0)->interval_ms = 10000;
	struct built built = built_new(b);
	assert_null(built.cluster->cib);
	assert_int_equal(lookup_monitor_ms(built.cluster, "mail"), 10000);
	assert_int_equal(lookup_monitor_ms(built.cluster, "batch"), 0);
	built_done(&built);
}

static void places_that_cannot_be(void **state)
{
	struct pcmk_resource *mail;
	static const struct plan_refusal rows[] = {
		{ "move web node1", "web is already on node1" },
		{ "move db node1", "db-clone is already promoted on node1" },
		{ "move cache node1",
		  "cache-clone is running on several nodes; ban it from one of them instead" },
		{ "move cache",
		  "cache-clone is running on several nodes; ban it from one of them instead" },
		{ "move httpd",
		  "httpd is running on several nodes; ban it from one of them instead" },
		{ "move httpd node3",
		  "httpd is running on several nodes; ban it from one of them instead" },
		{ "move mail httpd-0",
		  "httpd-0 is a bundle node and runs only that bundle's resource" },
		{ "move batch", "batch is not running on any node; specify a node" },
		{ "move wbe node2", "resource wbe not found; did you mean web?" },
		{ "move web node9", "node node9 not found; did you mean node1?" },
		{ "move web node2 --lifetime=soon",
		  "expected a duration such as 30min, 2h or PT1H for --lifetime, not 'soon'" },
		{ "move web node2 node3",
		  "unexpected argument 'node3'; usage: move RESOURCE [NODE] "
		  "[--lifetime=DURATION] [--keep]" },
		{ "ban web node2 --keep", "ban has no option --keep" },
		{ "stop web --lifetime=1h", "stop has no option --lifetime" },
		{ "move web node2 --off", "move has no option --off" },
		{ "clear web", "web has no move or ban constraints" },
		{ "mvoe web", "unknown command 'mvoe'; did you mean move?" },
		{ "unban web", "unknown command 'unban'; did you mean clear?" },
		{ "move", "missing RESOURCE; usage: move RESOURCE [NODE] [--lifetime=DURATION] "
			  "[--keep]" },
	};
	struct builder *b = three_nodes(PLAIN, &mail);
	builder_node(b, "httpd-0", "httpd-0", PCMK_NODE_BUNDLE);
	struct pcmk_resource *httpd = builder_resource(b, NULL, PCMK_BUNDLE, "httpd", NULL);
	builder_run(b,
		    builder_resource(b, httpd, PCMK_PRIMITIVE, "httpd-docker-0",
				     "ocf:heartbeat:docker"),
		    PCMK_ROLE_STARTED, "node1");
	builder_run(b,
		    builder_resource(b, httpd, PCMK_PRIMITIVE, "httpd-docker-1",
				     "ocf:heartbeat:docker"),
		    PCMK_ROLE_STARTED, "node2");
	plan_check_refused(b, rows, ARRAY_SIZE(rows));
}

#define LEFT_OVERS \
	"<constraints>" \
	"<rsc_location id=\"cli-prefer-web\" rsc=\"web\" role=\"Started\" node=\"node1\" " \
	"score=\"INFINITY\"/>" \
	"<rsc_location id=\"cli-ban-web-on-node2\" rsc=\"web\" role=\"Started\">" \
	"<rule id=\"r\" score=\"-INFINITY\" boolean-op=\"and\"><expression id=\"e\" " \
	"attribute=\"#uname\" operation=\"eq\" value=\"node2\" type=\"string\"/>" \
	"<date_expression id=\"d\" operation=\"lt\" end=\"2026-11-30 14:50:15Z\"/></rule>" \
	"</rsc_location>" \
	"<rsc_location id=\"mine\" rsc=\"web\" node=\"node3\" score=\"10\"/></constraints>"

static void places_that_replace_left_overs(void **state)
{
	struct pcmk_resource *mail;
	static const struct planned lines[] = {
		{ "move web node2", NULL },
		{ "clear ip", "removes constraint cli-prefer-web (score INFINITY on node1)" },
		{ "clear web node2", "clear the move and ban constraints of web" },
		{ "ban web node2", "ban web from node2" },
	};
	plan_check(three_nodes(PLAIN LEFT_OVERS, &mail),
		   "commands/places-that-replace-left-overs.txt", lines, ARRAY_SIZE(lines));
}

static void runs(void **state)
{
	struct pcmk_resource *mail;
	static const struct planned lines[] = {
		{ "stop cache",
		  "cache is part of cache-clone; the command applies to all its members" },
		{ "stop batch", "batch is stopped" },
		{ "restart ip", "a restart cannot be undone" },
		{ "unmanage mail", "mail is not managed" },
		{ "cleanup", "no failures remain for any resource" },
		{ "cleanup ip", "this re-probes all of web" },
		{ "refresh ip node1", "no failures remain for ip on node1" },
		{ "fail-count show mail", "mail: fail count 0 on all nodes" },
	};
	plan_check(three_nodes(PLAIN, &mail), "commands/runs.txt", lines, ARRAY_SIZE(lines));
}

static void runs_with_earlier_values(void **state)
{
	struct pcmk_resource *mail;
	static const struct planned lines[] = {
		{ "start mail", "mail is running" },
		{ "restart db", NULL },
		{ "manage mail", "mail is managed" },
	};
	static const struct plan_refusal refused[] = {
		{ "stop mail", "mail is already stopped (target-role=Stopped)" },
		{ "restart mail", "mail cannot stop yet: mail is not managed" },
	};
	const char *configuration =
		NODES RESOURCES("<nvpair id=\"n1\" name=\"target-role\" value=\"Stopped\"/>"
				"<nvpair id=\"n2\" name=\"is-managed\" value=\"false\"/>");
	struct builder *b = three_nodes(configuration, &mail);
	mail->managed = TRI_FALSE;
	plan_check(b, "commands/runs-with-earlier-values.txt", lines, ARRAY_SIZE(lines));
	b = three_nodes(configuration, &mail);
	mail->managed = TRI_FALSE;
	plan_check_refused(b, refused, ARRAY_SIZE(refused));
}

/* Stopping it counts only later, which is what some want: to be told, and not refused. */
static void runs_of_what_is_left_alone(void **state)
{
	struct pcmk_resource *mail;
	static const struct planned lines[] = {
		{ "stop mail", "mail cannot stop yet: mail is not managed" },
	};
	struct builder *b = three_nodes(PLAIN, &mail);
	mail->managed = TRI_FALSE;
	plan_check(b, "commands/runs-of-what-is-left-alone.txt", lines, ARRAY_SIZE(lines));
}

/* A stop that failed leaves it unmanaged in all but the settings. */
static void what_is_blocked_is_not_managed_again(void **state)
{
	struct pcmk_resource *mail;
	static const struct plan_refusal rows[] = {
		{ "manage mail", "mail is blocked by a failure; clean up the failure instead" },
	};
	struct builder *b = three_nodes(PLAIN, &mail);
	mail->managed = TRI_FALSE;
	mail->blocked = TRI_TRUE;
	plan_check_refused(b, rows, ARRAY_SIZE(rows));
}

static void runs_that_cannot_be(void **state)
{
	struct pcmk_resource *mail;
	static const struct plan_refusal rows[] = {
		{ "start mail", "mail is not disabled by target-role and is already running" },
		{ "start batch", "batch is not disabled by target-role; see its problems for why "
				 "it is not running" },
		{ "restart batch", "batch is not running" },
		{ "manage mail", "mail is already managed" },
		{ "fail-count reset mail", "mail: fail count 0 on all nodes" },
		{ "fail-count clear mail", "expected one of show|reset, not 'clear'" },
		{ "cleanup mail node9", "node node9 not found; did you mean node1?" },
	};
	plan_check_refused(three_nodes(PLAIN, &mail), rows, ARRAY_SIZE(rows));
}

/* A value of its own may not end what a rule says. */
static void what_a_rule_stops_is_not_started(void **state)
{
	static const struct plan_refusal rows[] = {
		{ "start night", "night is stopped by a rule in the CIB" },
	};
	struct builder *b = builder_new();
	builder_resource(b, NULL, PCMK_PRIMITIVE, "night", NULL)->target_role = "Stopped";
	builder_cib(b, "<resources><primitive id=\"night\" class=\"ocf\" provider=\"pacemaker\" "
		       "type=\"Dummy\"><meta_attributes id=\"m\"><rule id=\"r\" "
		       "score=\"INFINITY\"><date_expression id=\"d\" operation=\"gt\" "
		       "start=\"2020-01-01\"/></rule><nvpair id=\"t\" name=\"target-role\" "
		       "value=\"Stopped\"/></meta_attributes></primitive></resources>");
	plan_check_refused(b, rows, ARRAY_SIZE(rows));
}

static void failures_are_counted_anew(void **state)
{
	struct pcmk_resource *mail;
	static const struct planned lines[] = {
		{ "fail-count show db-clone", "db: fail count 2 on node1" },
		{ "fail-count reset db", "reset the fail count of db" },
		{ "fail-count reset db node2", "db: fail count INFINITY on node2" },
	};
	struct builder *b = three_nodes(PLAIN, &mail);
	builder_history(b, "db", "node1", 2, 3);
	builder_history(b, "db", "node2", PCMK_INFINITY, 3);
	builder_history(b, "mail", "node2", 1, 3);
	plan_check(b, "commands/failures-are-counted-anew.txt", lines, ARRAY_SIZE(lines));
}

static void a_reset_is_verified_by_the_fail_count(void **state)
{
	struct pcmk_resource *mail;
	struct error err;
	struct builder *b = three_nodes(PLAIN, &mail);
	builder_history(b, "mail", "node2", 1, 3);
	struct built before = built_new(b);
	b = three_nodes(PLAIN, &mail);
	builder_history(b, "mail", "node1", 1, 3);
	builder_history(b, "db", "node2", 1, 3);
	struct built after = built_new(b);
	struct plan *plan = plan_words(&before, "fail-count reset mail", &err);
	assert_non_null(plan);
	assert_int_equal(condition_judge(before.cluster, plan_expected(plan, 0)), TRI_FALSE);
	assert_int_equal(condition_judge(after.cluster, plan_expected(plan, 0)), TRI_TRUE);
	plan_free(plan);
	built_done(&before);
	built_done(&after);
}

static void nodes(void **state)
{
	struct pcmk_resource *mail;
	static const struct planned lines[] = {
		{ "standby node1", NULL },
		{ "node-maintenance on node2", "node2 is in maintenance" },
		{ "fence node3", "work in progress on that node is lost" },
		{ "fence node3 --off", "fence node3 and leave it off" },
		{ "maintenance-mode on", "put the cluster in maintenance mode" },
		{ "pacemaker-stop node1", "stop Pacemaker on node1" },
	};
	plan_check(three_nodes(PLAIN, &mail), "commands/nodes.txt", lines, ARRAY_SIZE(lines));
}

static void nodes_with_earlier_values(void **state)
{
	static const struct planned lines[] = {
		{ "unstandby node1", NULL },
		{ "unstandby node2", "take node2 out of standby" },
		{ "node-maintenance off node1",
		  "Pacemaker has not monitored these resources during maintenance; it will now "
		  "restart any that failed, which the preview cannot show" },
		{ "maintenance-mode off", "take the cluster out of maintenance mode" },
	};
	struct builder *b = builder_new();
	builder_pacemaker(b)->maintenance_mode = TRI_TRUE;
	struct pcmk_node *node1 = builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	node1->standby = TRI_TRUE;
	node1->maintenance = TRI_TRUE;
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	builder_cib(b,
		    "<crm_config><cluster_property_set id=\"c\"><nvpair id=\"p\" "
		    "name=\"maintenance-mode\" value=\"true\"/></cluster_property_set></crm_config>"
		    "<nodes><node id=\"1\" uname=\"node1\"><instance_attributes id=\"i\">"
		    "<nvpair id=\"s\" name=\"standby\" value=\"on\"/>"
		    "<nvpair id=\"t\" name=\"maintenance\" value=\"true\"/>"
		    "</instance_attributes></node></nodes>");
	plan_check(b, "commands/nodes-with-earlier-values.txt", lines, ARRAY_SIZE(lines));
}

#define MAINTAINED(id) \
	"<instance_attributes id='" id "'><nvpair id='" id \
	"m' name='maintenance' value='true'/></instance_attributes>"

/* It may be in the status, in the configuration, or in both. */
static void maintenance_is_deleted_where_it_was_set(void **state)
{
	static const struct planned lines[] = {
		{ "node-maintenance off node1", NULL },
		{ "node-maintenance off node2", NULL },
	};
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->maintenance = TRI_TRUE;
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER)->maintenance = TRI_TRUE;
	builder_cib(
		b,
		"<cib><configuration><nodes><node id='1' uname='node1'/>"
		"<node id='2' uname='node2'>" MAINTAINED(
			"c") "</node></nodes>"
			     "</configuration><status><node_state id='1' uname='node1'>"
			     "<transient_attributes id='1'>" MAINTAINED(
				     "a") "</transient_attributes>"
					  "</node_state><node_state id='2' "
					  "uname='node2'><transient_attributes id='2'>" MAINTAINED(
						  "b") "</transient_attributes></node_state></"
						       "status></cib>");
	plan_check(b, "commands/maintenance-ends-where-it-was-set.txt", lines, ARRAY_SIZE(lines));
}

static void tickets(void **state)
{
	static const struct planned lines[] = {
		{ "ticket grant booth", "ticket booth is granted" },
		{ "ticket revoke held", "holter never grants a ticket automatically" },
		{ "ticket standby held", "put ticket held in standby" },
		{ "ticket grant known", NULL },
		{ "ticket grant idle",
		  "this site already holds idle, but the ticket is in standby" },
	};
	static const struct plan_refusal refused[] = {
		{ "ticket grant held", "ticket held is already granted" },
		{ "ticket grant other", "ticket other not found" },
		{ "ticket lend held", "expected one of grant|revoke|standby, not 'lend'" },
	};
	for (int pass = 0; pass < 2; pass++) {
		struct builder *b = builder_new();
		builder_ticket(b, "booth", "revoked");
		builder_ticket(b, "held", "granted");
		builder_ticket(b, "idle", "granted")->standby = TRI_TRUE;
		builder_cib(b, "<constraints><rsc_ticket id=\"t\" rsc=\"x\" ticket=\"known\"/>"
			       "</constraints>");
		if (pass == 0)
			plan_check(b, "commands/tickets.txt", lines, ARRAY_SIZE(lines));
		else
			plan_check_refused(b, refused, ARRAY_SIZE(refused));
	}
}

/* Without the CIB nobody knows what an undo would have to give back. */
static void without_a_cib_there_is_no_undo(void **state)
{
	static const struct planned lines[] = {
		{ "standby node1", "the previous value is unknown: the CIB is unavailable" },
		{ "stop mail", NULL },
		{ "move mail node1", "constraints are unknown: the CIB is unavailable" },
	};
	static const struct plan_refusal refused[] = {
		{ "restart mail", "the CIB is unavailable, so the current target-role is unknown" },
		{ "clear mail", "constraints are unknown: the CIB is unavailable" },
	};
	struct pcmk_resource *mail;
	plan_check(three_nodes(NULL, &mail), "commands/without-cib.txt", lines, ARRAY_SIZE(lines));
	plan_check_refused(three_nodes(NULL, &mail), refused, ARRAY_SIZE(refused));
}

/* Whatever a name holds, it is one argument, and no option of its own. */
static void hostile_names_are_one_argument(void **state)
{
	static const char name[] = "--force;\001$(id)\n'\"";
	static const char real[] = "--force; $(id)\n'\"";
	static const char *const verbs[] = { "move",    "ban",     "stop", "unmanage",
					     "cleanup", "standby", "fence" };
	struct builder *b = builder_new();
	builder_node(b, real, "1", PCMK_NODE_MEMBER);
	builder_node(b, "other", "2", PCMK_NODE_MEMBER);
	struct pcmk_resource *r = builder_resource(b, NULL, PCMK_PRIMITIVE, real, "ocf:x:y");
	builder_run(b, r, PCMK_ROLE_STARTED, "other");
	builder_cib(b, "<nodes/><resources/>");
	struct built built = built_new(b);
	for (size_t i = 0; i < ARRAY_SIZE(verbs); i++) {
		char line[256];
		struct error err;
		snprintf(line, sizeof(line), "%s %s%s%s", verbs[i], name, i == 0 ? " " : "",
			 i == 0 ? name : "");
		struct plan *plan = plan_words(&built, line, &err);
		assert_non_null(plan);
		const struct step *step = plan_step(plan, 0);
		bool found = false;
		for (size_t a = 1; step->argv[a] != NULL; a++) {
			const char *equals = strchr(step->argv[a], '=');
			assert_memory_equal(step->argv[a], "--", 2);
			found = found || (equals != NULL && strcmp(equals + 1, real) == 0);
			assert_true(strstr(step->argv[a], "--force") == NULL ||
				    (equals != NULL && equals < strstr(step->argv[a], "--force")));
		}
		assert_true(found);
		plan_free(plan);
	}
	built_done(&built);
}

static void a_step_is_shown_as_a_shell_would_need_it(void **state)
{
	char text[256];
	const char *const argv[] = { "crm_resource", "--resource=a b'c", "--x=1", "", NULL };
	const struct step step = { .kind = STEP_TOOL, .argv = argv };
	assert_string_equal(step_command_text(&step, text, sizeof(text)),
			    "crm_resource \"--resource=a b'c\" --x=1 ''");
	const struct step socket = { .kind = STEP_SOCKET, .instance = "lb", .line = "show\033" };
	assert_string_equal(step_command_text(&socket, text, sizeof(text)), "lb: show\uFFFD");
}

/* Undo steps run in the order opposite to that of what they take back; one that cannot spoils the whole. */
static void the_whole_is_taken_back_backwards(void **state)
{
	struct pcmk_resource *mail;
	struct error err;
	size_t count;
	const char *reason;
	struct built built = built_new(three_nodes(PLAIN LEFT_OVERS, &mail));
	struct plan *plan = plan_words(&built, "move web node2 --keep", &err);
	const struct step *undo = plan_undo(plan, plan->steps.count, plan->arena, &count, &reason);
	assert_int_equal(count, 2);
	assert_string_equal(undo[0].argv[1], "--replace");
	assert_string_equal(undo[1].argv[1], "--create");
	assert_null(reason);
	plan_free(plan);

	plan = plan_words(&built, "restart mail", &err);
	assert_null(plan_undo(plan, plan->steps.count, plan->arena, &count, &reason));
	assert_string_equal(reason, "a restart cannot be undone");
	plan_free(plan);
	built_done(&built);
}

/* Before the constraint is gone, the undo removes it; afterwards it moves the resource back. */
static void a_move_can_be_undone_after_each_of_its_steps(void **state)
{
	struct pcmk_resource *mail;
	struct error err;
	size_t count;
	const char *reason;
	struct built built = built_new(three_nodes(PLAIN, &mail));
	struct plan *plan = plan_words(&built, "move web node2", &err);
	for (size_t done = 1; done < 3; done++) {
		const struct step *undo = plan_undo(plan, done, plan->arena, &count, &reason);
		assert_int_equal(count, 1);
		assert_string_equal(undo[0].text, "remove constraint cli-prefer-web");
	}
	const struct step *undo = plan_undo(plan, 3, plan->arena, &count, &reason);
	assert_int_equal(count, 2);
	assert_string_equal(undo[0].text, "move web back to node1");
	assert_string_equal(undo[1].text, "remove constraint cli-prefer-web");
	plan_free(plan);
	built_done(&built);
}

/* Continuing a move adds no second constraint, and removes the first one when the resource is there. */
static void an_interrupted_move_is_ended(void **state)
{
	static const char *const argv[] = { "cibadmin", "--delete", "--scope=constraints",
					    "--xml-text=<rsc_location id=\"cli-prefer-web\"/>",
					    NULL };
	static const struct step earlier = { .kind = STEP_TOOL,
					     .text = "remove constraint cli-prefer-web",
					     .argv = argv,
					     .change = { .kind = CHANGE_UNCONSTRAIN,
							 .name = "cli-prefer-web" } };
	static const char *const words[] = { "web", "node1" };
	struct pcmk_resource *mail;
	struct error err;
	size_t count;
	const char *reason;
	struct built built = built_new(three_nodes(PLAIN LEFT_OVERS, &mail));
	struct command_input input = { .cluster = built.cluster,
				       .earlier = &earlier,
				       .earlier_count = 1 };
	assert_true(command_read(command_find("move", &err), words, 2, &input, &err));
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	assert_string_equal(plan->summary, "finish moving web");
	assert_int_equal(plan->steps.count, 2);
	const struct step *last = plan_step(plan, 1);
	assert_string_equal(last->text, "remove constraint cli-prefer-web");
	assert_string_equal(last->stay[0], "ip");
	plan_undo(plan, 2, plan->arena, &count, &reason);
	assert_int_equal(count, 1);
	plan_free(plan);

	input.earlier_count = 0;
	assert_null(command_plan(&input, &err));
	assert_string_equal(err.text, "web is already on node1; use clear to remove the constraint "
				      "from the earlier move");
	built_done(&built);
}

static void two_plans_of_one_state_are_the_same(void **state)
{
	struct pcmk_resource *mail;
	struct error err;
	struct built built = built_new(three_nodes(PLAIN, &mail));
	struct plan *a = plan_words(&built, "move web node2", &err);
	struct plan *b = plan_words(&built, "move web node2", &err);
	struct plan *c = plan_words(&built, "move web node3", &err);
	assert_true(plan_is_same(a, b));
	assert_false(plan_is_same(a, c));
	plan_free(a);
	plan_free(b);
	plan_free(c);
	built_done(&built);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(places),
		cmocka_unit_test(a_move_is_done_when_the_thing_is_there),
		cmocka_unit_test(the_interval_of_a_monitor_is_known_without_the_cib),
		cmocka_unit_test(places_that_cannot_be),
		cmocka_unit_test(places_that_replace_left_overs),
		cmocka_unit_test(runs),
		cmocka_unit_test(runs_with_earlier_values),
		cmocka_unit_test(runs_of_what_is_left_alone),
		cmocka_unit_test(what_is_blocked_is_not_managed_again),
		cmocka_unit_test(runs_that_cannot_be),
		cmocka_unit_test(what_a_rule_stops_is_not_started),
		cmocka_unit_test(failures_are_counted_anew),
		cmocka_unit_test(a_reset_is_verified_by_the_fail_count),
		cmocka_unit_test(nodes),
		cmocka_unit_test(nodes_with_earlier_values),
		cmocka_unit_test(maintenance_is_deleted_where_it_was_set),
		cmocka_unit_test(tickets),
		cmocka_unit_test(without_a_cib_there_is_no_undo),
		cmocka_unit_test(hostile_names_are_one_argument),
		cmocka_unit_test(a_step_is_shown_as_a_shell_would_need_it),
		cmocka_unit_test(the_whole_is_taken_back_backwards),
		cmocka_unit_test(a_move_can_be_undone_after_each_of_its_steps),
		cmocka_unit_test(an_interrupted_move_is_ended),
		cmocka_unit_test(two_plans_of_one_state_are_the_same),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
