/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a node reports from its logs, in the problems of a failed resource. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/causes/causes.h"
#include "diagnosis/incidents/group_similar.h"
#include "model/excerpt.h"
#include "model/reason.h"
#include "model/tri.h"
#include "parsers/catalogue/catalogue.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

#define DENIED "ERROR 1045 (28000): Access denied for user 'monitor'@'localhost'"

/* `report`: node1's; NULL: it is not queried. */
static struct judged judge_failure(const char *agent, const char *exit_reason, const char *report)
{
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	struct pcmk_resource *r = builder_resource(b, NULL, PCMK_PRIMITIVE, "db", agent);
	r->failed = TRI_TRUE;
	builder_run(b, r, PCMK_ROLE_STARTED, "node1");
	builder_failure(b, "db", "monitor", "node1", 7, 1)->exit_reason = exit_reason;
	struct snapshot *snapshot = builder_snapshot(b);
	if (report != NULL)
		remedies_add_units(snapshot, "node1", report);
	return judge_snapshot(snapshot);
}

static const struct problem *failed(const struct judged *judged)
{
	const struct problem *p = judge_first(judged, PROBLEM_RESOURCE_FAILED);
	assert_non_null(p);
	return p;
}

/* The report of these lines in response to a question. */
static const char *answer(const char *question, const char *lines)
{
	return arena_printf(remedies_arena(), "service %.*s\n%s", (int)strcspn(question, " "),
			    question, lines);
}

static struct evidence_query evidence_query_of(const struct judged *judged)
{
	struct evidence_query query;
	assert_true(causes_find_evidence_query(
		judged->cluster, causes_index_failures(judged->cluster, remedies_arena()),
		failed(judged), remedies_arena(), &query));
	return query;
}

static void the_lines_of_a_log_replace_the_step_that_prints_it(UNUSED void **state)
{
	static const struct {
		const char *lines, *first;
		size_t count;
	} rows[] = {
		{ "", "grep", 0 },
		{ "searched yes\n", "cleanup", 0 },
		{ "searched yes\nentry 5 cannot open the socket\nentry 6 giving up\n", "cleanup",
		  2 },
	};
	struct judged before = judge_failure("ocf:site:db", NULL, NULL);
	assert_int_equal(failed(&before)->excerpt_count, 1);
	assert_mentions(problem_command(failed(&before)), "grep");
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged after =
			judge_failure("ocf:site:db", NULL,
				      answer(failed(&before)->excerpts[0].question, rows[i].lines));
		assert_mentions(problem_command(failed(&after)), rows[i].first);
		assert_int_equal(failed(&after)->excerpts[0].count, rows[i].count);
		judged_done(&after);
	}
	judged_done(&before);
}

static void lines_from_before_the_failure_are_left_out(UNUSED void **state)
{
	struct judged judged =
		judge_failure("ocf:site:db", NULL,
			      "service log:" PCMK_LOG "\nentry 5 db(db)[7]: ERROR: old news\n");
	assert_true(failed(&judged)->excerpts[0].is_empty);
	judged_done(&judged);
}

static void a_daemons_error_replaces_the_reading_of_its_agents_summary(UNUSED void **state)
{
	static const char agent[] = "ocf:heartbeat:galera";
	static const char summary[] =
		"local node <a> is started, but not in primary mode. Unknown state.";
	struct judged before = judge_failure(agent, summary, NULL);
	struct judged after = judge_failure(
		agent, summary, answer(evidence_query_of(&before).key, "said " DENIED "\n"));
	const struct problem *p = failed(&after);
	assert_mentions(failed(&before)->text, "primary component");
	assert_mentions(p->text, "Access denied");
	assert_null(strstr(p->text, "primary"));
	assert_mentions(p->evidence, summary);
	assert_int_equal(p->reason->kind, REASON_LOGIN);
	for (size_t i = 0; i < p->steps.count; i++)
		assert_null(strstr(p->steps.items[i].text, "other nodes"));
	judged_done(&before);
	judged_done(&after);
}

static void each_class_of_resource_has_its_log_searched(UNUSED void **state)
{
	static const char *const rows[][2] = {
		{ "systemd:postgresql@9.6-main", " unit=postgresql@9.6-main.service" },
		{ "systemd:web.socket", " unit=web.socket" },
		{ "service:web", " unit=web.service" },
		{ "lsb:web", " unit=web.service" },
		{ "lsb:/opt/web/init", " action=monitor" },
		{ "ocf:heartbeat:docker", " container=db engine=docker" },
		{ "ocf:heartbeat:mysql", " resource=db action=monitor" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_failure(rows[i][0], NULL, NULL);
		assert_mentions(evidence_query_of(&judged).question, rows[i][1]);
		assert_null(strstr(evidence_query_of(&judged).question, "unit=/"));
		judged_done(&judged);
	}
}

static void a_log_parameter_names_a_file_on_the_host(UNUSED void **state)
{
#define DB \
	"<primitive id='db' class='ocf' provider='heartbeat' type='mysql'>" \
	"<instance_attributes id='a'><nvpair id='l' name='log' value='/var/log/mysql/db.log'/>" \
	"</instance_attributes></primitive>"
	static const char bundled[] =
		"<resources><bundle id='b'><podman image='db'/><storage>"
		"<storage-mapping id='n' source-dir='/srv/other' target-dir='/var/log/my'/>"
		"<storage-mapping id='m' source-dir='/var/log/containers/db' "
		"target-dir='/var/log/mysql'/></storage>" DB "</bundle></resources>";
	for (int is_bundled = 0; is_bundled <= 1; is_bundled++) {
		struct builder *b = builder_new();
		struct pcmk_resource *parent = NULL;
		builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
		if (is_bundled) {
			parent = builder_resource(b, NULL, PCMK_BUNDLE, "b", NULL);
			parent = builder_resource(b, parent, PCMK_REPLICA, "0", NULL);
		}
		struct pcmk_resource *r =
			builder_resource(b, parent, PCMK_PRIMITIVE, "db", "ocf:heartbeat:mysql");
		r->failed = TRI_TRUE;
		builder_run(b, r, PCMK_ROLE_STARTED, "node1");
		builder_failure(b, "db", "monitor", "node1", 7, 1);
		builder_cib(b, is_bundled ? bundled : "<resources>" DB "</resources>");
		struct judged judged = judge_snapshot(builder_snapshot(b));
		assert_mentions(evidence_query_of(&judged).question,
				is_bundled ? " log=/var/log/containers/db/db.log"
					   : " log=/var/log/mysql/db.log");
		judged_done(&judged);
	}
}

static void a_host_that_was_not_examined_says_why(UNUSED void **state)
{
	struct judged unasked = judge_failure("ocf:site:db", NULL, NULL);
	const char *const rows[][2] = {
		{ NULL, "not examined (it is not among the configured hosts)" },
		{ "", "not examined (it has not reported on this yet)" },
		{ answer(evidence_query_of(&unasked).key, ""),
		  "not examined (reading its logs needs root)" },
		{ answer(evidence_query_of(&unasked).key, "healthy log\n"),
		  "the log does not say why" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_failure("ocf:site:db", NULL, rows[i][0]);
		assert_mentions(reason_unknown_text(failed(&judged)->reason, remedies_arena()),
				rows[i][1]);
		judged_done(&judged);
	}
	judged_done(&unasked);
}

static void a_group_keeps_a_reason_that_not_all_members_have(UNUSED void **state)
{
	static const struct reason known = { REASON_ERROR, .text = "no log file", .node = "node2" };
	struct problem items[3];
	for (size_t i = 0; i < ARRAY_SIZE(items); i++)
		items[i] = (struct problem){
			.id = PROBLEM_FAILED_ACTION,
			.statement = { .name = "api",
				       .state = "failed",
				       .location = plane_names[i] },
			.cause = PROBLEM_NO_CAUSE,
		};
	items[1].reason = &known;
	items[1].statement.reason = known.text;
	struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	group_similar_find(&problems, remedies_arena());
	assert_mentions(problem_group_text(&problems, 0), "(node2: no log file)");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_lines_of_a_log_replace_the_step_that_prints_it),
		cmocka_unit_test(lines_from_before_the_failure_are_left_out),
		cmocka_unit_test(a_daemons_error_replaces_the_reading_of_its_agents_summary),
		cmocka_unit_test(each_class_of_resource_has_its_log_searched),
		cmocka_unit_test(a_log_parameter_names_a_file_on_the_host),
		cmocka_unit_test(a_host_that_was_not_examined_says_why),
		cmocka_unit_test(a_group_keeps_a_reason_that_not_all_members_have),
	};
	char path[4096];
	const char *const dirs[] = { path, NULL };
	snprintf(path, sizeof(path), "%s/messages", getenv("HOLTER_SRCDIR"));
	catalogue_share(dirs);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
