/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The results of Pacemaker's versions for the same CIB, where they differ, and cases that tests/oracles/compare_status.py does not
 * meet with the installed version. The expected states are those of crm_mon 2.1.5, 2.1.8 and 3.0.2. */

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_status/cib_status.h"
#include "parsers/cib_status/result_names.h"
#include "support/test.h"

#define OLD   "3.16.1" /* Pacemaker 2.1.5 */
#define RULES "3.19.5" /* 2.1.8 */
#define NEW   "3.20.5" /* 3.0.2 */

#define PAIR(name, value)      "<nvpair id='" name "' name='" name "' value='" value "'/>"
#define META(pairs)            "<meta_attributes id='m'>" pairs "</meta_attributes>"
#define AGENT(id, class, type) "id='" id "' class='" class "' type='" type "'"
#define PRIMITIVE(id, inside) \
	"<primitive " AGENT(id, "ocf", "Dummy") " provider='heartbeat'>" inside "</primitive>"
#define UP      "in_ccm='1795540000' crmd='1795540000' join='member' expected='member'"
#define LOST    "in_ccm='0' crmd='0' join='down' expected='member'"
#define STOPPED "in_ccm='0' crmd='0' join='down' expected='down'"
#define NODE(id, said, entries) \
	"<node_state id='" id "' uname='n" id "' " said "><lrm id='" id \
	"'><lrm_resources>" entries "</lrm_resources></lrm></node_state>"
#define ENTRY(id, type, operations) \
	"<lrm_resource " AGENT(id, "ocf", type) " provider='heartbeat'>" operations \
						"</lrm_resource>"
#define OPERATION(id, task, rc, status) \
	"<lrm_rsc_op id='" id "_last_0' operation_key='" id "_" task "_0' operation='" task \
	"' interval='0' call-id='5' rc-code='" rc "' op-status='" status \
	"' last-rc-change='1795550000' transition-key='3:1:0:a' transition-magic='" status ":" rc \
	";3:1:0:a'/>"
#define STARTED(id) ENTRY(id, "Dummy", OPERATION(id, "start", "0", "0"))

static void add_flag(struct bytes *out, int8_t is, const char *word)
{
	if (is == TRI_TRUE)
		bytes_printf(out, " %s", word);
}

/* "n1; n2 lost unclean; db Started n1": each node, then each instance. */
static void tell(const struct pacemaker *model, struct bytes *out)
{
	for (size_t i = 0; i < model->node_count; i++) {
		const struct pcmk_node *n = &model->nodes[i];
		bytes_printf(out, "%s%s", i == 0 ? "" : "; ", n->name);
		add_flag(out, n->online == TRI_FALSE, "lost");
		add_flag(out, n->unclean, "unclean");
	}
	for (size_t i = 0; i < model->resource_count; i++) {
		const struct pcmk_resource *r = &model->resources[i];
		if (!pcmk_is_leaf(r))
			continue;
		bytes_printf(out, "; %s %s", r->id, pcmk_role_name(r->role));
		for (uint32_t n = 0; n < r->node_count; n++)
			bytes_printf(out, " %s", r->nodes[n]);
		add_flag(out, r->managed == TRI_FALSE, "unmanaged");
		add_flag(out, r->failed, "failed");
		add_flag(out, r->failure_ignored, "ignored");
		add_flag(out, r->orphaned, "removed");
	}
}

struct cluster_of {
	const char *options;
	const char *resources;
	const char *defaults; /* behind the constraints */
	const char *status;
};

static void says(const char *features, const struct cluster_of *c, const char *expected)
{
	struct error err;
	struct cib_status_verdict verdict;
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct bytes told = { 0 };
	bytes_printf(&text,
		     "<cib crm_feature_set='%s' have-quorum='1' dc-uuid='1' epoch='1'>"
		     "<configuration><crm_config><cluster_property_set id='s'>%s"
		     "</cluster_property_set></crm_config><nodes><node id='1' uname='n1'/>"
		     "<node id='2' uname='n2'/></nodes><resources>%s</resources><constraints/>%s"
		     "</configuration><status>%s</status></cib>",
		     features, c->options, c->resources, c->defaults == NULL ? "" : c->defaults,
		     c->status);
	struct cib_status *status = cib_status_new();
	const struct pacemaker *model = NULL;
	if (cib_status_feed(status, text.data, text.len, &err))
		model = cib_status_end(status, CLOCK_UNKNOWN, arena, &verdict, &err);
	if (model == NULL)
		fail_msg("%s", err.text);
	else
		tell(model, &told);
	assert_string_equal(told.data, expected);
	cib_status_free(status);
	bytes_done(&text);
	bytes_done(&told);
	arena_free(arena);
}

static void an_option_counts_by_the_name_that_pacemaker_reads(void **state)
{
	const struct cluster_of c = {
		.options = PAIR("stonith-enabled", "false") PAIR("fencing-enabled", "true"),
		.resources = PRIMITIVE("db", ""),
		.status = NODE("1", UP, "") NODE("2", LOST, STARTED("db")),
	};
	says(RULES, &c, "n1; n2 lost; db Stopped");
	says(NEW, &c, "n1; n2 lost unclean; db Started n2");
}

/* Rules for an agent without a provider, and for a node attribute where there is no node. */
static void rules_without_a_provider_or_node_depend_on_versions(void **state)
{
	struct cluster_of c = {
		.options = "",
		.resources = PRIMITIVE("db", ""),
		.defaults = "<rsc_defaults><meta_attributes id='d'><rule id='r'>"
			    "<rsc_expression id='e' type='Dummy'/></rule>"
			    "<nvpair id='i' name='is-managed' value='false'/></meta_attributes>"
			    "</rsc_defaults>",
		.status = NODE("1", UP, STARTED("db")) NODE("2", UP, ""),
	};
	says(OLD, &c, "n1; n2; db Started n1");
	says(RULES, &c, "n1; n2; db Started n1 unmanaged");
	says(NEW, &c, "n1; n2; db Started n1 unmanaged");
	c.defaults = "<rsc_defaults><meta_attributes id='d'><rule id='r'>"
		     "<expression id='e' attribute='site' operation='not_defined'/></rule>"
		     "<nvpair id='i' name='is-managed' value='false'/></meta_attributes>"
		     "</rsc_defaults>";
	says(OLD, &c, "n1; n2; db Started n1");
	says(NEW, &c, "n1; n2; db Started n1 unmanaged");
	c.defaults = "<op_defaults><meta_attributes id='d'><rule id='r'>"
		     "<rsc_expression id='e' type='Dummy'/></rule>"
		     "<nvpair id='i' name='on-fail' value='ignore'/></meta_attributes>"
		     "</op_defaults>";
	c.status = NODE("1", UP, ENTRY("db", "Dummy", OPERATION("db", "start", "1", "4")))
		NODE("2", UP, "");
	says(OLD, &c, "n1; n2; db Started n1 failed");
	says(NEW, &c, "n1; n2; db Started n1 ignored");
}

static void an_unknown_operation_changes_no_state_since_3_0(void **state)
{
	const struct cluster_of c = {
		.options = "",
		.resources = PRIMITIVE("db", ""),
		.status = NODE("1", UP, ENTRY("db", "Dummy", OPERATION("db", "reload", "0", "0")))
			NODE("2", UP, ""),
	};
	says(RULES, &c, "n1; n2; db Started n1");
	says(NEW, &c, "n1; n2; db Stopped");
}

/* The systemd unit makes the clone anonymous, and yet the other members of the last group keep their numbers. */
static void a_unique_clone_with_a_systemd_unit(void **state)
{
	const struct
		cluster_of
			c = {
				.options = "",
				.resources = "<clone id='c'>" META(PAIR("globally-unique", "true")) "<group id='g'>" PRIMITIVE(
					"a",
					"") "<primitive " AGENT("b", "systemd",
								"foo") "/>" PRIMITIVE("d",
										      "") "</"
											  "group></"
											  "clone>",
				.status = NODE("1", UP, "") NODE("2", UP, ""),
			};
	static const char expected[] =
		"n1; n2; a Stopped; b Stopped; d Stopped; a:1 Stopped; b Stopped; d:1 Stopped";
	says(OLD, &c, expected);
	says(NEW, &c, expected);
}

#define BUNDLE(replicas) \
	"<bundle id='b'><podman image='i' replicas='" replicas \
	"'/><network control-port='3121'/>" PRIMITIVE("web", "") "</bundle>"
#define REPLICA(number) \
	ENTRY("b-podman-" number, "podman", OPERATION("b-podman-" number, "start", "0", "0"))
#define CONNECTION(number, rc, status) \
	"<lrm_resource " AGENT("b-" number, "ocf", "remote") " provider='pacemaker'>" OPERATION( \
		"b-" number, "start", rc, status) "</lrm_resource>"

/* A failed connection means that its container must be stopped: on a lost node that needs a fencing, even if fencing is
 * off. */
static void a_bundle_on_a_lost_node(void **state)
{
	const struct cluster_of c = {
		.options = PAIR("stonith-enabled", "false") PAIR("shutdown-lock", "true"),
		.resources = BUNDLE("2"),
		.status = NODE("1", LOST,
			       REPLICA("0") REPLICA("1") CONNECTION("0", "0", "0")
				       CONNECTION("1", "3", "4")) NODE("2", UP, ""),
	};
	static const char expected[] =
		"b-0 lost; b-1 lost; n1 lost unclean; n2; web Stopped; b-podman-0 Started n1; "
		"b-0 Started n1; web Stopped; b-podman-1 Started n1; b-1 Started n1 failed";
	says(OLD, &c, expected);
	says(NEW, &c, expected);
}

/* To Pacemaker, the members of a group that were not stopped with their node still run there. */
static void members_on_a_stopped_node_still_run_in_maintenance(void **state)
{
	const struct cluster_of c = {
		.options = PAIR("maintenance-mode", "true"),
		.resources = "<group id='g'>" PRIMITIVE("fs", "") PRIMITIVE("ip", "") "</group>",
		.status = NODE("1", STOPPED, STARTED("fs") STARTED("ip")) NODE("2", UP, ""),
	};
	static const char expected[] =
		"n1 lost; n2; fs Started n1 unmanaged; ip Started n1 unmanaged";
	says(OLD, &c, expected);
	says(NEW, &c, expected);
}

static void results_have_the_words_of_that_version(void **state)
{
	int32_t old = cib_features(OLD), new = cib_features(NEW);
	assert_string_equal(result_rc_word(7, old), "not running");
	assert_string_equal(result_rc_word(7, new), "Not running");
	assert_string_equal(result_rc_word(9, new), "Failed in promoted role");
	assert_string_equal(result_rc_word(10, old), "unknown");
	assert_string_equal(result_rc_word(10, new), "Unknown exit status");
	assert_string_equal(result_rc_word(137, new), "Interrupted by signal");
	assert_string_equal(result_status_word(0, old), "complete");
	assert_string_equal(result_status_word(0, new), "Done");
	assert_string_equal(result_status_word(2, new), "Timed out");
	assert_string_equal(result_status_word(99, old), "UNKNOWN!");
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_option_counts_by_the_name_that_pacemaker_reads),
		cmocka_unit_test(rules_without_a_provider_or_node_depend_on_versions),
		cmocka_unit_test(an_unknown_operation_changes_no_state_since_3_0),
		cmocka_unit_test(a_unique_clone_with_a_systemd_unit),
		cmocka_unit_test(a_bundle_on_a_lost_node),
		cmocka_unit_test(members_on_a_stopped_node_still_run_in_maintenance),
		cmocka_unit_test(results_have_the_words_of_that_version),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
