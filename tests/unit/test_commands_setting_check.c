/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plans changes of meta attributes, operations, properties, node attributes and constraints, and checks the refusals. */

#include <string.h>

#include "model/cib_option.h"
#include "support/plan.h"
#include "support/test.h"

static const char configuration[] =
	"<crm_config><cluster_property_set id='c1'><nvpair id='c2' name='batch-limit' value='3'/>"
	"<nvpair id='c3' name='dc-deadtime' value='9s'/></cluster_property_set>"
	"<cluster_property_set id='c4'><nvpair id='c5' name='batch-limit' "
	"value='4'/></cluster_property_set></crm_config>"
	"<nodes><node id='1' uname='n1'><instance_attributes id='a1'><nvpair id='a2' "
	"name='datacenter' value='east'/>"
	"<nvpair id='a3' name='db_password' value='hunter2'/></instance_attributes></node></nodes>"
	"<resources><template id='base' class='ocf' provider='x' type='mail'><operations>"
	"<op id='base-stop' name='stop' interval='0'/></operations></template>"
	"<group id='web'><primitive id='ip' class='ocf' provider='x' type='ip'><meta_attributes "
	"id='m1'>"
	"<nvpair id='m2' name='maintenance' value='false'/><nvpair id='m3' name='priority' "
	"value='2'/></meta_attributes></primitive></group>"
	"<clone id='sql-clone'><primitive id='sql' class='ocf' provider='x' type='sql'><operations>"
	"<op id='sql-1' name='monitor' interval='10s' role='Master' timeout='30s'/><op id='sql-2' "
	"name='monitor' interval='11s'/>"
	"<op id='sql-3' name='start' interval='0'><instance_attributes id='o1'><nvpair id='o2' "
	"name='password' value='hunter2'/>"
	"</instance_attributes></op></operations></primitive></clone>"
	"<primitive id='mail' template='base'><meta_attributes "
	"id-ref='m1'/></primitive></resources>"
	"<constraints><rsc_order id='sql-then-web' first='sql-clone' then='web'/>"
	"<rsc_colocation id='apart' rsc='mail' with-rsc='web' score='-INFINITY' "
	"node-attribute='datacenter'/>"
	"<rsc_ticket id='needs-site' rsc='web' ticket='site'/></constraints>";

static struct builder *configured(void)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	struct pcmk_resource *web = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
	builder_run(b, builder_resource(b, web, PCMK_PRIMITIVE, "ip", "ocf:x:ip"),
		    PCMK_ROLE_STARTED, "n1");
	struct pcmk_resource *sql = builder_resource(b, NULL, PCMK_CLONE, "sql-clone", NULL);
	builder_resource(b, sql, PCMK_PRIMITIVE, "sql", "ocf:x:sql");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:x:mail");
	builder_cib(b, configuration);
	return b;
}

static void changes_are_planned(void **state)
{
	static const struct planned rows[] = {
		{ "set-meta web priority 5", "ip keeps its own priority=2" },
		{ "set-meta sql clone-max 2", "set clone-max of sql-clone to 2" },
		{ "set-meta ip requires NOTHING",
		  "with requires=NOTHING, the resource can start without quorum, and before a lost "
		  "node is fenced" },
		{ "delete-meta ip priority", "delete priority of ip (was 2)" },
		{ "resource-maintenance on web", "put ip in maintenance" },
		{ "set-operation sql-clone monitor:Promoted timeout=1min",
		  "change timeout of operation sql-1 from 30s to 1min" },
		{ "set-operation sql stop on-fail=Ignore",
		  "after a failed stop, sql can start on another node while it is still running" },
		{ "set-operation sql monitor:11s enabled=off",
		  "Pacemaker will not detect failures of sql: this is its only monitor" },
		{ "delete-operation sql sql-1 timeout",
		  "delete timeout of operation sql-1 (was 30s)" },
		{ "delete-operation sql start",
		  "the previous value is a secret, which holter does not store" },
		{ "set-property stonith-enabled 0", "without fencing, a lost node can keep writing "
						    "while other nodes take over its resources" },
		{ "set-property fencing-enabled N", "without fencing, a lost node can keep writing "
						    "while other nodes take over its resources" },
		{ "set-property startup-fencing off",
		  "with startup-fencing=off, a node that is unseen at startup will not be fenced, "
		  "and may still be running resources" },
		{ "delete-property dc-deadtime", "dc-deadtime is not set" },
		{ "set-attribute n1 standby yes", "n1 is in standby" },
		{ "set-attribute n1 master-sql 100",
		  "a resource agent maintains master-sql to decide which node may be promoted; a "
		  "wrong value can promote stale data" },
		{ "delete-attribute n1 db_password",
		  "the previous value is a secret, which holter does not store" },
		{ "delete-constraint sql-then-web",
		  "without sql-then-web, its resources can start and stop in any order, which the "
		  "preview cannot show" },
		{ "delete-constraint apart",
		  "without apart, its resources can end up on the same node at the next failover" },
		{ "delete-constraint needs-site",
		  "DATA LOSS: without needs-site, its resources can run at this site while another "
		  "site holds ticket site" },
	};
	plan_check(configured(), "commands/configure.txt", rows, ARRAY_SIZE(rows));
}

static void mistakes_are_refused(void **state)
{
	static const struct plan_refusal rows[] = {
		{ "set-meta web resource-stickyness 1",
		  "unknown meta attribute resource-stickyness; did you mean resource-stickiness? "
		  "(--force sets it anyway)" },
		{ "set-meta web no-quorum-policy stop",
		  "no-quorum-policy is no meta attribute; use set-property" },
		{ "set-meta web failure-timeout 1month",
		  "failure-timeout must be a duration such as 60s, not '1month'" },
		{ "set-meta web is-managed flase",
		  "is-managed must be true or false, not 'flase'; did you mean false?" },
		{ "set-meta mail priority 1",
		  "priority of mail is a reference (id-ref); change it where it is defined" },
		{ "set-meta base priority 1",
		  "base is a template, which crm_resource cannot change" },
		{ "delete-meta ip priorty",
		  "ip has no meta attribute priorty; did you mean priority?" },
		{ "resource-maintenance off web", "web is not in maintenance" },
		{ "set-operation sql monitor timeout=5s",
		  "sql has 2 monitor operations; specify monitor:Master:10s or monitor:11s" },
		{ "set-operation sql sql-2 interval=10",
		  "sql already has a monitor with this interval (sql-1); each needs its own" },
		{ "set-operation sql sql-2 timout=5s",
		  "unknown operation attribute timout; did you mean timeout? (--force sets it "
		  "anyway)" },
		{ "set-operation sql sql-2 timeout", "expected NAME=VALUE, such as timeout=60s" },
		{ "set-operation sql sql-2 on-fail=demote",
		  "on-fail=demote is only for promote, and for the monitor of the Promoted role" },
		{ "set-operation sql stpo timeout=5s",
		  "ocf:x:sql has no action stpo; did you mean stop? (--force sets it anyway)" },
		{ "set-operation sql stop interval=5s",
		  "stop cannot recur; its interval must be 0" },
		{ "set-operation sql start timeout=5s",
		  "operation sql-3 has a secret, which holter does not show or store; change it "
		  "with another tool" },
		{ "set-operation ip monitor timeout=5s",
		  "ip has no such monitor; to add one, specify its interval: monitor:10s" },
		{ "set-operation mail stop timeout=5s",
		  "mail inherits this operation from base; change it there with cibadmin" },
		{ "delete-operation sql sql-2 interval",
		  "an operation needs its interval; omit NAME to delete the operation" },
		{ "set-property batch-limit 5",
		  "batch-limit of the cluster is set in several attribute sets; remove all but one "
		  "with cibadmin first" },
		{ "set-property stonith-enable false",
		  "unknown cluster property stonith-enable; did you mean stonith-enabled? (--force "
		  "sets it anyway)" },
		{ "set-property have-watchdog true",
		  "Pacemaker maintains have-watchdog itself (--force sets it anyway)" },
		{ "set-property stonith-watchdog-timeout 10s",
		  "stonith-watchdog-timeout requires SBD (have-watchdog is not true); Pacemaker "
		  "exits on nodes without it (--force sets it anyway)" },
		{ "set-attribute n1 terminate true",
		  "terminate is Pacemaker's own attribute; use fence" },
		{ "set-attribute n1 datacentre west",
		  "no node has an attribute datacentre; did you mean datacenter? (--force sets it "
		  "anyway)" },
		{ "set-attribute n1 count value++",
		  "Pacemaker would compute 'value++' from the present value; specify the result" },
		{ "set-attribute n1 db_password x",
		  "db_password of n1 is a secret, which holter does not show or store; set it with "
		  "another tool" },
		{ "delete-constraint appart", "constraint appart not found; did you mean apart?" },
	};
	plan_check_refused(configured(), rows, ARRAY_SIZE(rows));
}

static bool is_valid(int32_t features, const char *name, const char *value)
{
	struct error err;
	const struct cib_option *option = cib_option_find(CIB_OPTION_PROPERTY, features, name);
	return option != NULL && cib_option_check(option, name, value, &err);
}

static void options_depend_on_the_version(void **state)
{
	const int32_t old = cib_features("3.16.1");
	const int32_t new = cib_features("3.20.0");
	assert_true(is_valid(old, "stonith-action", "poweroff") &&
		    !is_valid(new, "stonith-action", "poweroff"));
	assert_true(!is_valid(old, "no-quorum-policy", "fence") &&
		    is_valid(new, "no-quorum-policy", "fence"));
	assert_true(!is_valid(old, "node-pending-timeout", "2h") &&
		    is_valid(new, "node-pending-timeout", "2h"));
	assert_true(is_valid(old, "remove-after-stop", "no") &&
		    !is_valid(new, "remove-after-stop", "no"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(changes_are_planned),
		cmocka_unit_test(mistakes_are_refused),
		cmocka_unit_test(options_depend_on_the_version),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
