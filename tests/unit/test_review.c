/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reviews of configurations with missing parts, and of mistakes whose repair could do harm. */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "diagnosis/review/review.h"
#include "model/cluster.h"
#include "support/builder.h"
#include "support/fixture.h"
#include "support/test.h"

#define NODES             "<nodes><node id='1' uname='alpha'/><node id='2' uname='bravo'/></nodes>"
#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define DEVICE(id, parameters, metas) \
	"<primitive id='" id \
	"' class='stonith' type='fence_ipmilan'><instance_attributes>" parameters \
	"</instance_attributes><meta_attributes>" metas "</meta_attributes></primitive>"
#define DELAY    PAIR("pcmk_delay_max", "5s")
#define DISABLED PAIR("target-role", "Stopped")

static struct cluster *cluster_with(const char *configuration)
{
	struct builder *b = builder_members("alpha", "bravo", NULL);
	builder_cib(b, configuration);
	return builder_join(b, NULL, 0);
}

static struct findings *review_of(const struct cluster *cluster, bool upgrade)
{
	static const char conf[] =
		"totem {\nversion: 2\n}\nquorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\n"
		"nodelist {\nnode {\nname: alpha\nnodeid: 1\nring0_addr: alpha\nring1_addr: "
		"alpha-b\n}\n"
		"node {\nname: bravo\nnodeid: 2\nring0_addr: bravo\nring1_addr: bravo-b\n}\n}\n";
	static const char agents[] = "/usr/lib/ocf/resource.d/heartbeat/mysql:"
				     "<parameter name=\"replication_passwd\" required=\"0\">\n";
	const struct review_wish wish = { .all = true, .upgrade = upgrade };
	struct error err;
	struct review *review = review_new(cluster, 0);
	assert_true(review_add_conf(review, "alpha", conf, strlen(conf), &err));
	review_add_machine(review, "alpha", MACHINE_AGENTS, agents, strlen(agents));
	return review_end(review, &wish);
}

/* The one finding with this code. */
static const struct finding *find(const struct findings *findings, const char *code)
{
	const struct finding *found = NULL;
	for (size_t i = 0; i < findings->count; i++) {
		if (strcmp(findings->items[i].code, code) != 0)
			continue;
		assert_null(found);
		found = &findings->items[i];
	}
	assert_non_null(found);
	return found;
}

/* Checks that no name is missing in a text: the C library prints "(null)" for it. */
static void check_words(const struct findings *findings, const char *without)
{
	for (size_t i = 0; i < findings->count; i++) {
		const struct finding *f = &findings->items[i];
		const char *const texts[] = { f->subject, f->text, f->evidence, f->command,
					      f->remedy };
		for (size_t n = 0; n < ARRAY_SIZE(texts); n++) {
			if (texts[n] != NULL && strstr(texts[n], "(null)") != NULL)
				fail_msg("without %.40s: %s", without, texts[n]);
		}
	}
}

static void any_attribute_may_be_missing(void **state)
{
	static const char begin[] = "<configuration>";
	struct bytes file = fixture_read("configuration/mistakes.xml");
	bytes_append(&file, "", 1);
	const char *from = strstr(file.data, begin) + strlen(begin);
	size_t len = (size_t)(strstr(from, "</configuration>") - from);
	size_t tried = 0;
	for (const char *at = from; (at = strstr(at, "=\"")) != NULL && at < from + len; tried++) {
		const char *name = at;
		while (name[-1] != ' ')
			name--;
		at = strchr(at + 2, '"') + 1;
		struct bytes text = { 0 };
		bytes_append(&text, from, (size_t)(name - from));
		bytes_append(&text, at, (size_t)(from + len - at));
		bytes_append(&text, "", 1);
		struct cluster *cluster = cluster_with(text.data);
		for (int upgrade = 0; upgrade < 2; upgrade++) {
			struct findings *findings = review_of(cluster, upgrade == 1);
			check_words(findings, name);
			review_findings_free(findings);
		}
		cluster_free(cluster);
		bytes_done(&text);
	}
	assert_true(tried > 200);
	bytes_done(&file);
}

/* The console shows findings until the next review has ended, which may be many polls later. */
static void findings_outlive_their_cluster(void **state)
{
	struct cluster *c = cluster_with(NODES "<resources><primitive id='web' class='ocf' "
					       "provider='heartbeat' type='apache'/></resources>");
	struct findings *findings = review_of(c, false);
	assert_ptr_not_equal(find(findings, "no-monitor")->subject, c->cib->resources[0].id);
	cluster_free(c);
	assert_string_equal(find(findings, "no-monitor")->subject, "web");
	review_findings_free(findings);
}

static void a_review_leaves_out_resources_without_an_id(void **state)
{
	struct cluster *c = cluster_with(
		NODES "<resources><master><primitive id='disk' class='ocf' provider='linbit' "
		      "type='drbd'/></master></resources>");
	struct findings *findings = review_of(c, false);
	assert_int_equal(c->cib->resource_count, 0);
	assert_string_equal(findings->untried[0],
			    "1 resource was skipped: Pacemaker ignores resources without an id");
	review_findings_free(findings);
	cluster_free(c);
}

/* The mistyped parameter does not look like a secret, but the intended one is. */
static void a_secret_is_in_no_command(void **state)
{
	struct cluster *c = cluster_with(
		NODES
		"<resources><primitive id='db' class='ocf' provider='heartbeat' "
		"type='mysql'><instance_attributes>" PAIR(
			"replication_psswd", "opensesame") "</instance_attributes></primitive>"
							   "</resources>");
	struct findings *findings = review_of(c, false);
	const struct finding *f = find(findings, "parameter-unknown");
	assert_string_equal(f->command, "holter do delete-parameter db replication_psswd");
	assert_string_equal(f->remedy,
			    "first set replication_passwd manually, then remove replication_psswd");
	assert_null(strstr(f->evidence, "opensesame"));
	review_findings_free(findings);
	cluster_free(c);
}

static void one_command_fixes_a_list(void **state)
{
	struct cluster *c = cluster_with(NODES "<resources>" DEVICE(
		"f", PAIR("pcmk_host_list", "alhpa brvao") DELAY, "") "</resources>");
	struct findings *findings = review_of(c, false);
	const struct finding *f = find(findings, "fence-target-unknown");
	assert_string_equal(f->text, "f targets nodes alhpa and brvao, which do not exist");
	assert_string_equal(f->command, "holter do set-parameter f pcmk_host_list 'alpha bravo'");
	review_findings_free(findings);
	cluster_free(c);
}

static void a_disabled_device_is_reported_once(void **state)
{
	struct cluster *c = cluster_with(NODES "<resources>" DEVICE(
		"f", PAIR("pcmk_host_list", "alpha bravo") DELAY, DISABLED) "</resources>");
	struct findings *findings = review_of(c, false);
	assert_int_equal(findings->count, 1);
	assert_string_equal(findings->items[0].text,
			    "the fence device for alpha and bravo (f) is disabled");
	review_findings_free(findings);
	cluster_free(c);
}

static void a_disabled_device_is_to_be_enabled(void **state)
{
	struct cluster *c = cluster_with(
		NODES "<resources>" DEVICE("fa", PAIR("pcmk_host_list", "alpha") DELAY, "")
			DEVICE("fb", PAIR("pcmk_host_list", "bravo"), DISABLED) "</resources>");
	struct findings *findings = review_of(c, false);
	const struct finding *f = find(findings, "node-not-fenceable");
	assert_string_equal(f->subject, "bravo");
	assert_string_equal(f->text, "the fence device for bravo (fb) is disabled");
	assert_string_equal(f->command, "holter do set-meta fb target-role Started");
	review_findings_free(findings);
	cluster_free(c);
}

/* The second server has a name in place of an address, so its port is not compared. */
static void an_old_port_of_a_server_is_a_finding(UNUSED void **state)
{
	static const char conf[] = "backend wiki\n  server w1 192.0.2.1:8081 check\n"
				   "  server w2 wiki.example check\n";
	const struct review_wish wish = { .all = true };
	struct builder *b = builder_members("alpha", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "wiki", "w1", "DOWN")->texts[HAP_ADDR] = "192.0.2.1:8080";
	builder_row(b, HAP_SERVER, "wiki", "w2", "UP")->texts[HAP_ADDR] = "192.0.2.2:8080";
	builder_row(b, HAP_BACKEND, "wiki", "BACKEND", "UP");
	struct cluster *cluster = builder_join(b, NULL, 0);
	struct review *review = review_new(cluster, 0);
	review_add_machine(review, "alpha", MACHINE_HAPROXY, conf, strlen(conf));
	struct findings *findings = review_end(review, &wish);
	const struct finding *finding = find(findings, "server-port-old");
	assert_string_equal(finding->subject, "wiki/w1");
	assert_string_equal(finding->text,
			    "HAProxy is using port 8080 for server wiki/w1, not 8081");
	review_findings_free(findings);
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_attribute_may_be_missing),
		cmocka_unit_test(findings_outlive_their_cluster),
		cmocka_unit_test(an_old_port_of_a_server_is_a_finding),
		cmocka_unit_test(a_review_leaves_out_resources_without_an_id),
		cmocka_unit_test(a_secret_is_in_no_command),
		cmocka_unit_test(one_command_fixes_a_list),
		cmocka_unit_test(a_disabled_device_is_reported_once),
		cmocka_unit_test(a_disabled_device_is_to_be_enabled),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
