/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* CIBs through the collector: what is in them, what must not be, and what is none. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/secret.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cib_option.h"
#include "model/cluster.h"
#include "support/fixture.h"
#include "support/test.h"

#define EVERYTHING "configuration/everything.xml"

static const struct source local = { .kind = SOURCE_LOCAL, .section = SECTION_CIB, .name = "cib" };
static const struct source file = {
	.kind = SOURCE_CIB, .section = SECTION_CIB, .name = "cib", .target = "/tmp/cib.xml"
};

/* Reads a document in pieces of `piece` bytes. */
static struct section *read_pieces(const char *data, size_t len, size_t piece, struct error *err)
{
	static const struct outcome good = { .transport = TRANSPORT_OK };
	void *parser = cib_collector.parse_begin(&file);
	for (size_t at = 0; at < len; at += piece) {
		size_t n = len - at < piece ? len - at : piece;
		if (!cib_collector.parse_feed(parser, data + at, n, err)) {
			cib_collector.parse_end(parser, NULL, 0, NULL);
			return NULL;
		}
	}
	return cib_collector.parse_end(parser, &good, 1, err);
}

static struct section *fixture(const char *name)
{
	struct error err;
	struct bytes data = fixture_read(name);
	struct section *section = read_pieces(data.data, data.len, data.len, &err);
	bytes_done(&data);
	if (section == NULL)
		fail_msg("%s: %s", name, err.text);
	assert_int_equal(section->kind, SECTION_CIB);
	return section;
}

static void refused(const char *document, const char *words)
{
	struct error err = { .text = "" };
	assert_null(read_pieces(document, strlen(document), 7, &err));
	if (strstr(err.text, words) == NULL)
		fail_msg("'%s' is not in: %s", words, err.text);
}

static const struct cib_resource *found(const struct cib *cib, const char *id)
{
	const struct cib_resource *r = cib_resource_find(cib, id);
	if (r == NULL)
		fail_msg("no resource '%s'", id);
	return r;
}

static const struct cib_constraint *constraint(const struct cib *cib, const char *id)
{
	for (size_t i = 0; i < cib->constraint_count; i++) {
		if (strcmp(cib->constraints[i].id, id) == 0)
			return &cib->constraints[i];
	}
	fail_msg("no constraint '%s'", id);
	return NULL;
}

static void value_is(const struct cib_pairs *pairs, const char *name, const char *expected)
{
	const char *value = cib_value(pairs, name);
	if (value == NULL)
		fail_msg("no value of %s", name);
	assert_string_equal(value, expected);
}

static void the_head_says_which_version_it_is(void **state)
{
	struct section *section = fixture(EVERYTHING);
	const struct cib *cib = section->data.cib;
	assert_string_equal(cib->feature_set, "3.19.0");
	assert_int_equal(cib->admin_epoch, 1);
	assert_int_equal(cib->epoch, 42);
	assert_int_equal(cib->num_updates, 7);
	assert_string_equal(cib->update_user, "hacluster");
	assert_string_equal(cib->last_written.text, "Tue Nov 24 20:15:46 2026");
	assert_int_equal(cib->last_written.ms, CLOCK_UNKNOWN);
	section_unref(section);

	struct error err;
	section = read_pieces("<cib/>", 6, 1, &err);
	assert_non_null(section);
	assert_null(section->data.cib->feature_set);
	assert_int_equal(section->data.cib->epoch, -1);
	assert_int_equal(section->data.cib->resource_count, 0);
	section_unref(section);
}

static void resources_inherit_as_pacemaker_lets_them(void **state)
{
	struct section *section = fixture(EVERYTHING);
	const struct cib *cib = section->data.cib;
	const struct cib_resource *vip = found(cib, "vip");
	const struct cib_resource *web = found(cib, "web");
	value_is(&cib->properties, "cluster-name", "lab"); /* the higher score */
	value_is(&vip->meta, "resource-stickiness", "7");
	value_is(&vip->meta, "target-role", "Stopped"); /* the group's */
	value_is(&vip->meta, "migration-threshold", "3"); /* rsc_defaults' */
	value_is(&vip->meta, "priority", "10");
	assert_null(cib_value(&found(cib, "fence1")->meta, "priority")); /* a rule decides */
	assert_string_equal(web->agent, "ocf:heartbeat:apache"); /* the template's */
	value_is(&web->parameters, "port", "80");
	value_is(&web->parameters, "options", "-v");
	assert_int_equal(web->operations[0].interval_ms, 90000);
	assert_int_equal(web->operations[0].timeout_ms, 20000);
	assert_string_equal(cib->resources[vip->parent].id, "front");
	value_is(&found(cib, "db")->parameters, "monkey", "shown"); /* by reference */
	assert_int_equal(found(cib, "db")->operation_count, 2);
	section_unref(section);
}

/* The set cib-bootstrap-options comes first, of equal sets the last one counts, and an operation of a resource replaces
 * that of its template. */
static void the_value_that_pacemaker_uses_counts(void **state)
{
	static const char text[] =
		"<cib><configuration><crm_config><cluster_property_set id='cib-bootstrap-options'>"
		"<nvpair id='a' name='stonith-enabled' value='false'/></cluster_property_set>"
		"<cluster_property_set id='others' score='5'><nvpair id='b' name='stonith-enabled' "
		"value='true'/></cluster_property_set></crm_config><resources>"
		"<template id='t' class='ocf' provider='heartbeat' type='IPaddr2'><operations>"
		"<op id='t1' name='stop' interval='0' on-fail='ignore'/>"
		"<op id='t2' name='monitor' interval='10'/></operations></template>"
		"<group id='g'><instance_attributes id='i'><nvpair id='c' name='ip' "
		"value='192.0.2.9'/></instance_attributes><primitive id='vip' template='t'>"
		"<operations><op id='v1' name='stop' interval='0' on-fail='fence'/></operations>"
		"</primitive></group></resources><rsc_defaults>"
		"<meta_attributes id='m'><nvpair id='d' name='is-managed' value='true'/>"
		"</meta_attributes><meta_attributes id='n'><nvpair id='e' name='is-managed' "
		"value='false'/></meta_attributes></rsc_defaults></configuration></cib>";
	struct error err;
	struct section *section = read_pieces(text, strlen(text), 100, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	const struct cib_resource *vip = found(section->data.cib, "vip");
	value_is(&section->data.cib->properties, "stonith-enabled", "false");
	value_is(&vip->meta, "is-managed", "false");
	value_is(&vip->parameters, "ip", "192.0.2.9"); /* the group's */
	assert_int_equal(vip->operation_count, 2);
	assert_string_equal(vip->operations[0].on_fail, "fence");
	assert_string_equal(vip->operations[1].name, "monitor");
	section_unref(section);
}

/* Rules and sets of resources can be written once, and the sets of a template have scores, too. */
static void references_are_followed(void **state)
{
	static const char text[] =
		"<cib><configuration><resources><template id='t' class='ocf' type='Dummy'>"
		"<meta_attributes id='m' score='5'><nvpair id='a' name='priority' value='1'/>"
		"</meta_attributes></template><primitive id='p' template='t'><meta_attributes "
		"id='n'><nvpair id='b' name='priority' value='2'/></meta_attributes></primitive>"
		"</resources><constraints><rsc_location id='l' rsc='p'><rule id='r' "
		"score='-INFINITY'><expression id='e' attribute='#uname' operation='eq' "
		"value='n1'/></rule></rsc_location><rsc_location id='k' rsc='p'><rule id-ref='r'/>"
		"</rsc_location><rsc_order id='o'><resource_set id='s'><resource_ref id='p'/>"
		"</resource_set><resource_set id-ref='s'/></rsc_order></constraints>"
		"</configuration></cib>";
	struct error err;
	struct section *section = read_pieces(text, strlen(text), 100, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	const struct cib *cib = section->data.cib;
	const struct cib_pair *priority = cib_pair_find(&found(cib, "p")->meta, "priority");
	assert_string_equal(priority->value, "1");
	assert_string_equal(priority->from, "t");
	assert_string_equal(constraint(cib, "k")->node, "n1");
	assert_string_equal(constraint(cib, "k")->score, "-INFINITY");
	/* Thousands can refer to one rule, which is kept once. */
	assert_ptr_equal(constraint(cib, "k")->rules[0].expressions,
			 constraint(cib, "l")->rules[0].expressions);
	assert_string_equal(constraint(cib, "o")->sets[1].resources[0], "p");
	section_unref(section);
}

/* The name under which fencing is switched on or off, and the value that counts. */
static void option_is(const char *features, const char *set, const char *name, const char *value)
{
	char text[600];
	struct error err;
	snprintf(text, sizeof(text),
		 "<cib %s><configuration><crm_config><cluster_property_set id='s'>%s"
		 "</cluster_property_set></crm_config></configuration></cib>",
		 features, set);
	struct section *section = read_pieces(text, strlen(text), 100, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	struct cluster cluster = { .cib = section->data.cib };
	assert_string_equal(cib_option_name(&cluster, "fencing-enabled"), name);
	const char *is = cib_option_value(cluster.cib, "fencing-enabled");
	assert_string_equal(is == NULL ? "default" : is, value);
	section_unref(section);
}

/* The rules are those of pcmk__cluster_option() in Pacemaker 3.0.2. */
static void the_new_name_of_an_option_wins_if_pacemaker_reads_it(void **state)
{
	static const char old[] = "crm_feature_set='3.19.6'";
	static const char new[] = "crm_feature_set='3.20.5'";
	static const char both[] = "<nvpair id='a' name='fencing-enabled' value='new'/>"
				   "<nvpair id='b' name='stonith-enabled' value='old'/>";
	static const char earlier[] = "<nvpair id='b' name='stonith-enabled' value='old'/>";
	option_is(new, both, "fencing-enabled", "new");
	option_is(old, both, "stonith-enabled", "old");
	option_is(new, earlier, "stonith-enabled", "old");
	option_is(new, "", "fencing-enabled", "default");
	option_is(old, "", "stonith-enabled", "default");
	option_is("", both, "fencing-enabled", "new");
	option_is("", "", "stonith-enabled", "default");

	/* Where the CIB was not read, the version of the DC decides. */
	struct pcmk_node node = { .dc = TRI_TRUE, .feature_set = "3.20.5" };
	struct pacemaker pacemaker = { .nodes = &node, .node_count = 1 };
	struct cluster cluster = { .pacemaker = &pacemaker };
	assert_string_equal(cib_option_name(&cluster, "fencing-timeout"), "fencing-timeout");
	assert_string_equal(cib_option_name(&cluster, "maintenance-mode"), "maintenance-mode");
	node.feature_set = "<3.15.1";
	assert_string_equal(cib_option_name(&cluster, "fencing-timeout"), "stonith-timeout");
}

static void operations_have_times(void **state)
{
	struct section *section = fixture(EVERYTHING);
	const struct cib_resource *vip = found(section->data.cib, "vip");
	assert_int_equal(vip->operation_count, 2);
	assert_string_equal(vip->operations[0].on_fail, "restart");
	assert_int_equal(vip->operations[0].timeout_ms, 500);
	assert_int_equal(vip->operations[0].enabled, TRI_UNKNOWN);
	assert_int_equal(vip->operations[1].interval_ms, 120000);
	assert_int_equal(vip->operations[1].timeout_ms, 3600000);
	assert_int_equal(vip->operations[1].enabled, TRI_FALSE);
	section_unref(section);
}

static void constraints_keep_their_rules_and_end(void **state)
{
	struct section *section = fixture(EVERYTHING);
	const struct cib *cib = section->data.cib;
	const struct cib_constraint *ban = constraint(cib, "cli-ban-web-on-node1");
	assert_string_equal(ban->node, "node1");
	assert_string_equal(ban->score, "-INFINITY");
	assert_true(ban->expires.ms == INT64_C(1795572000000)); /* 02:00 UTC */
	const struct cib_constraint *nested = constraint(cib, "nested");
	assert_null(nested->node);
	assert_null(nested->expires.text);
	assert_int_equal(nested->rules[0].expression_count, 2);
	assert_int_equal(nested->rules[0].expressions[1].kind, CIB_EXPRESSION_RULE);
	const struct cib_rule *inner = nested->rules[0].expressions[1].rule;
	assert_int_equal(inner->expression_count, 2);
	assert_string_equal(inner->expressions[0].value, CIB_MASK);
	const struct cib_constraint *sets = constraint(cib, "sets");
	assert_int_equal(sets->set_count, 2);
	assert_int_equal(sets->sets[0].resource_count, 2);
	assert_int_equal(sets->sets[0].sequential, TRI_FALSE);
	assert_string_equal(sets->sets[1].resources[0], "db-clone");
	assert_string_equal(constraint(cib, "in-order")->with, "web");
	assert_string_equal(constraint(cib, "ticket")->ticket, "siteA");
	section_unref(section);
}

/* Free text is found in the options of containers, and in some parameters. */
static void passwords_in_free_text_are_hidden(void **state)
{
	static const char *const secret[] = {
		"-e DB_PASS=tulip --net=host",
		"--env=REDISCLI_AUTH=tulip",
		"-e MYSQL_PWD='tulip'",
		"--requirepass tulip",
		"--pass=tulip",
		"--pass tulip",
		"{\"user\": \"a\", \"pass\": \"tulip\"}",
		"mysql -uroot -ptulip",
		"mysqladmin -p12345 ping",
		"-u admin -p tulip",
		"--user admin -p tulip",
		"sshpass -p tulip ssh host",
		"ipmitool -H h -U a -P tulip",
		"redis-cli -a tulip info",
		"curl -u admin:tulip http://h/",
		"curl --user admin:tulip http://h/",
		"root:tulip@tcp(db:3306)/nova",
		"-H 'Authorization: Bearer tulip'",
		"postgres://a:tulip@db/x",
		"push ghp_0123456789abcdef",
	};
	static const char *const open[] = {
		"--net=host -v /var/log:/var/log:rw -p 80:80",
		"-u root -p 8080:80/tcp",
		"--user=root --log-driver=k8s-file",
		"mkdir -p /var/lib/x",
		"ssh -l root -p 22 host",
		"-e DB_PASS_FILE=/run/secrets/db",
		"-e DB_PASS=$DB_PASS",
		"quay.io/a/mariadb:10@sha256:0a1b",
		"mariadb:10@sha256:0a1b",
		"mailto:ops@example.com",
		"key=vip_start_0 confirmed=true",
		"bypass=1",
		"-pass",
		"wait for it: pass or fail",
	};
	for (size_t i = 0; i < ARRAY_SIZE(secret); i++) {
		if (!secret_is_pair("", 0, secret[i], strlen(secret[i])))
			fail_msg("shown: %s", secret[i]);
	}
	for (size_t i = 0; i < ARRAY_SIZE(open); i++) {
		if (secret_is_pair("", 0, open[i], strlen(open[i])))
			fail_msg("hidden: %s", open[i]);
	}
}

static void secrets_are_never_held(void **state)
{
	static const char *const secret[][2] = {
		{ "passwd", "x" },        { "snmp_pasword", "x" },    { "ipmi_Password", "x" },
		{ "API-Key", "x" },       { "login", "x" },           { "auth", "x" },
		{ "x", "a://b:c@d" },     { "x", "--password=word" }, { "x", "PASSWD word" },
		{ "erlang_cookie", "x" },
	};
	static const char *const open[][2] = {
		{ "monkey", "x" },           { "keyboard", "x" },
		{ "author", "x" },           { "ip", "192.0.2.1" },
		{ "url", "http://a/b@c:d" }, { "spinning", "x" },
		{ "x", "passwords" },        { "", "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(secret); i++)
		assert_true(secret_is_pair(secret[i][0], strlen(secret[i][0]), secret[i][1],
					   strlen(secret[i][1])));
	for (size_t i = 0; i < ARRAY_SIZE(open); i++)
		assert_false(secret_is_pair(open[i][0], strlen(open[i][0]), open[i][1],
					    strlen(open[i][1])));

	struct section *section = fixture(EVERYTHING);
	const struct cib_resource *db = found(section->data.cib, "db-other");
	assert_int_equal(section->data.cib->masked, 9);
	size_t masked = 0;
	for (size_t i = 0; i < db->parameters.count; i++) {
		masked += db->parameters.items[i].masked;
		assert_null(strstr(db->parameters.items[i].value, "HIDE-ME"));
	}
	assert_int_equal(masked, 5);
	assert_null(cib_value(&db->parameters, "replication_passwd"));
	value_is(&db->parameters, "passwd", ""); /* there is none to hide */
	section_unref(section);
}

/* By their names nobody would know: Pacemaker notes in the status what an agent's description calls private. */
static void what_an_agent_calls_private_is_hidden(void **state)
{
	struct section *section = fixture("configuration/private.xml");
	const struct cib *cib = section->data.cib;
	static const char *const ids[] = { "one", "two", "around" };
	for (size_t i = 0; i < ARRAY_SIZE(ids); i++) {
		const struct cib_pairs *pairs = &found(cib, ids[i])->parameters;
		assert_true(cib_pair_find(pairs, "pat")->masked);
		assert_string_equal(cib_pair_find(pairs, "pat")->value, CIB_MASK);
		value_is(pairs, "path", "7");
	}
	assert_string_equal(cib_pair_find(&found(cib, "one")->parameters, "phrase")->value,
			    CIB_MASK);
	value_is(&found(cib, "other")->parameters, "pat", "7");
	assert_int_equal(cib->masked, 3);
	section_unref(section);
}

/* No value of any pair of a document may hold this. */
static void assert_nowhere(const struct cib_pairs *pairs, const char *word)
{
	for (size_t i = 0; i < pairs->count; i++)
		assert_null(strstr(pairs->items[i].value, word));
}

static void the_demos_passwords_are_not_held(void **state)
{
	struct section *section = fixture("../../src/cli/demo/demo_cib.xml");
	const struct cib *cib = section->data.cib;
	size_t devices = 0;
	assert_int_equal(cib->masked, 6); /* three logins, three passwords */
	for (size_t i = 0; i < cib->resource_count; i++) {
		devices += cib_is_fencing(&cib->resources[i]);
		assert_nowhere(&cib->resources[i].parameters, "not-a-password");
		assert_nowhere(&cib->resources[i].meta, "not-a-password");
	}
	assert_int_equal(devices, 3);
	section_unref(section);
}

static void pieces_of_any_size_give_the_same(void **state)
{
	struct error err;
	struct bytes data = fixture_read(EVERYTHING);
	for (size_t piece = 1; piece < 40; piece += 6) {
		struct section *section = read_pieces(data.data, data.len, piece, &err);
		assert_non_null(section);
		assert_int_equal(section->data.cib->resource_count, 10);
		assert_int_equal(section->data.cib->constraint_count, 7);
		assert_int_equal(section->data.cib->masked, 9);
		section_unref(section);
	}
	bytes_done(&data);
}

static void a_cut_document_is_none(void **state)
{
	struct error err;
	struct bytes data = fixture_read(EVERYTHING);
	while (data.data[data.len - 1] != '>')
		data.len--;
	for (size_t len = 0; len < data.len; len += 13)
		assert_null(read_pieces(data.data, len, 4096, &err));
	assert_null(read_pieces(data.data, data.len - 1, 4096, &err));
	bytes_done(&data);
}

static void other_documents_are_refused(void **state)
{
	refused("", "is empty");
	refused("<crm_mon/>", "this is the output of crm_mon, not a CIB");
	refused("Call failed: Permission denied", "the file");
	refused("<cib><configuration></cib>", "line 1");
	refused("<!DOCTYPE cib [<!ENTITY a 'b'>]><cib x='&a;'/>", "DOCTYPE");
	refused("<cib><configuration><nodes><node uname='&file;'/></nodes></configuration></cib>",
		"line 1");
}

/* What no schema allows is no reason to fall. */
static void nonsense_inside_is_survived(void **state)
{
	static const char *const documents[] = {
		"<nvpair name='a' value='b'/><rule/><op/>",
		"<resources><op/><nvpair/><instance_attributes><nvpair/></instance_attributes>"
		"<operations id-ref='x'/><primitive template='x'/></resources>",
		"<resources><primitive id='a'><op><primitive "
		"id='b'><op/></primitive></op></primitive>"
		"<group id='c'/></resources>",
		"<resources><template id='t' template='t'/><primitive id='p' template='t'>"
		"<meta_attributes id='m' id-ref='m'/><meta_attributes id-ref='none'/>"
		"</primitive></resources>",
		"<constraints><rule><rsc_location id='a'/></rule><resource_set><rsc_order/>"
		"<resource_ref/></resource_set><resource_ref id='z'/><rsc_location><rsc_location/>"
		"</rsc_location></constraints>",
		"<tags><obj_ref "
		"id='a'/><tag><tag/></tag></tags><nodes><node><node/></node></nodes>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(documents); i++) {
		char text[600];
		struct error err;
		snprintf(text, sizeof(text), "<cib><configuration>%s</configuration></cib>",
			 documents[i]);
		struct section *section = read_pieces(text, strlen(text), 11, &err);
		if (section == NULL)
			fail_msg("%s: %s", documents[i], err.text);
		section_unref(section);
	}
}

#define STATE(attributes, inner) \
	"<cib><configuration><nodes><node id='1' " \
	"uname='n1'/></nodes></configuration><status><node_state " attributes ">" inner \
	"</node_state></status></cib>"
#define LOOKED(rc, interval, reason) \
	"<lrm><lrm_resources><lrm_resource id='db'><lrm_rsc_op id='o' operation='monitor' " \
	"operation_key='db:0_monitor_" interval "' interval='" interval "' rc-code='" rc \
	"' exit-reason='" reason "'/></lrm_resource></lrm_resources></lrm>"
#define TERMINATE(value) \
	"<transient_attributes><instance_attributes id='a'><nvpair id='t' name='terminate' " \
	"value='" value "'/></instance_attributes></transient_attributes>"

/* Only the facts of the status that crm_mon does not print are kept. Since Pacemaker 2.1.7, a node may have no name
 * there. */
static void a_cib_has_the_facts_that_crm_mon_leaves_out(void **state)
{
	static const struct {
		const char *document;
		const char *reason;
		bool condemned;
	} cases[] = {
		{ STATE("id='1' uname='n1'", LOOKED("5", "0", "no tool")), "no tool", false },
		{ STATE("id='1'", LOOKED("2", "0", "no tool") TERMINATE("true")), "no tool", true },
		{ STATE("id='1'", LOOKED("7", "0", "no tool") TERMINATE("0")), NULL, false },
		{ STATE("id='1'", LOOKED("5", "10000", "no tool") TERMINATE("17")), NULL, true },
		{ STATE("id='4'", LOOKED("5", "0", "no tool") TERMINATE("true")), NULL, false },
		{ STATE("id='1'", LOOKED("5", "0", "") TERMINATE("")), NULL, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err;
		const char *text = cases[i].document;
		struct section *section = read_pieces(text, strlen(text), 9, &err);
		if (section == NULL)
			fail_msg("%zu: %s", i, err.text);
		const struct cib *cib = section->data.cib;
		const char *reason = cib_refusal_reason(cib, "db", "n1");
		if (cases[i].reason == NULL)
			assert_null(reason);
		else
			assert_string_equal(reason, cases[i].reason);
		assert_null(cib_refusal_reason(cib, "db", "n2"));
		assert_int_equal(cib->nodes[0].is_condemned, cases[i].condemned);
		section_unref(section);
	}
}

static void failures_are_told_in_words(void **state)
{
	struct error err;
	struct outcome denied = { .transport = TRANSPORT_OK, .exit_status = 13 };
	snprintf(denied.stderr_text, sizeof(denied.stderr_text),
		 "Error performing operation: Permission denied\n");
	assert_null(collector_parse(&cib_collector, &local, "not xml", 7, &denied, &err));
	assert_non_null(strstr(err.text, "cibadmin: exit status 13"));
	assert_non_null(strstr(err.text, "Permission denied"));
	const struct outcome late = { .transport = TRANSPORT_TIMEOUT, .took_ms = 10000 };
	assert_null(collector_parse(&cib_collector, &local, "", 0, &late, &err));
	assert_non_null(strstr(err.text, "timed out"));
}

static void it_is_asked_where_it_can_be(void **state)
{
	struct request r[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct error err;
	assert_int_equal(cib_collector.request(&local, NULL, r, &err), 1);
	assert_int_equal(r[0].kind, REQUEST_COMMAND);
	assert_int_equal(r[0].effect, EFFECT_READ);
	assert_string_equal(r[0].argv[0], "cibadmin");
	assert_string_equal(r[0].argv[1], "--query");
	assert_int_equal(cib_collector.request(&file, NULL, r, &err), 1);
	assert_int_equal(r[0].kind, REQUEST_FILE);
	assert_string_equal(r[0].target, "/tmp/cib.xml");
	const struct source exec = { .kind = SOURCE_EXEC, .section = SECTION_CIB };
	assert_int_equal(cib_collector.request(&exec, NULL, r, &err), 0);
	assert_non_null(strstr(err.text, "does not contain crm_mon"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_head_says_which_version_it_is),
		cmocka_unit_test(resources_inherit_as_pacemaker_lets_them),
		cmocka_unit_test(the_value_that_pacemaker_uses_counts),
		cmocka_unit_test(references_are_followed),
		cmocka_unit_test(the_new_name_of_an_option_wins_if_pacemaker_reads_it),
		cmocka_unit_test(operations_have_times),
		cmocka_unit_test(constraints_keep_their_rules_and_end),
		cmocka_unit_test(secrets_are_never_held),
		cmocka_unit_test(passwords_in_free_text_are_hidden),
		cmocka_unit_test(what_an_agent_calls_private_is_hidden),
		cmocka_unit_test(the_demos_passwords_are_not_held),
		cmocka_unit_test(pieces_of_any_size_give_the_same),
		cmocka_unit_test(a_cut_document_is_none),
		cmocka_unit_test(other_documents_are_refused),
		cmocka_unit_test(nonsense_inside_is_survived),
		cmocka_unit_test(a_cib_has_the_facts_that_crm_mon_leaves_out),
		cmocka_unit_test(failures_are_told_in_words),
		cmocka_unit_test(it_is_asked_where_it_can_be),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
