/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What nodes say of the cluster themselves: read, held against each other, shown. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/problems.h"
#include "model/opinion.h"
#include "model/world.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/test.h"

#define NOW BUILDER_NOW_MS

#define CIB(dc, quorum, epoch) \
	"<cib admin_epoch=\"1\" epoch=\"" epoch "\" num_updates=\"99\" have-quorum=\"" quorum \
	"\" dc-uuid=\"" dc "\" crm_feature_set=\"3.16.1\"/>\n"

#define HEAD(nodes, quorate) \
	"Quorum information\n------------------\nNodes:            " nodes \
	"\nNode ID:          2\n" \
	"Ring ID:          1.d\nQuorate:          " quorate "\n\n" \
	"Votequorum information\n----------------------\nExpected votes:   3\nTotal votes:      " \
	"3\n" \
	"Quorum:           2\n\nMembership information\n----------------------\n" \
	"    Nodeid      Votes Name\n"

#define THREE \
	HEAD("3", "Yes") \
	"         1          1 a\n         2          1 b\n         3          1 c (local)\n"
#define ALONE HEAD("1", "No") "         3          1 10.0.0.3 (local)\n"

/* What the two tools gave on one node. */
struct reported {
	const char *cib;
	const char *quorum;
	const char *cib_error;
	const char *quorum_error;
};

static struct section *read_opinion(const struct reported *said, struct error *err)
{
	static const struct source source = { .kind = SOURCE_SSH, .section = SECTION_OPINION };
	const struct collector *collector = collector_for(SECTION_OPINION);
	struct outcome outcomes[2] = { { .transport = TRANSPORT_OK, .bytes = strlen(said->cib) },
				       { .transport = TRANSPORT_OK,
					 .bytes = strlen(said->quorum) } };
	if (said->cib_error != NULL) {
		outcomes[0].exit_status = 102;
		snprintf(outcomes[0].stderr_text, sizeof(outcomes[0].stderr_text), "%s",
			 said->cib_error);
	}
	if (said->quorum_error != NULL) {
		outcomes[1].exit_status = 1;
		snprintf(outcomes[1].stderr_text, sizeof(outcomes[1].stderr_text), "%s",
			 said->quorum_error);
	}
	void *parser = collector->parse_begin(&source);
	assert_true(collector->parse_feed(parser, said->cib, strlen(said->cib), err));
	assert_true(collector->parse_feed(parser, said->quorum, strlen(said->quorum), err));
	return collector->parse_end(parser, outcomes, 2, err);
}

static const struct reported agreed = { .cib = CIB("1", "1", "4"), .quorum = THREE };
static const struct reported alone = { .cib = CIB("3", "0", "3"), .quorum = ALONE };

static void an_opinion_is_what_the_two_tools_say(void **state)
{
	struct error err;
	struct section *section = read_opinion(&agreed, &err);
	const struct opinion *o = section->data.opinion;
	assert_null(o->pacemaker_error);
	assert_null(o->corosync_error);
	assert_string_equal(o->dc, "1");
	assert_int_equal(o->quorate, TRI_TRUE);
	assert_int_equal(o->admin_epoch, 1);
	assert_int_equal(o->epoch, 4);
	assert_int_equal(o->num_updates, 99);
	assert_int_equal(o->corosync->node_count, 3);
	assert_int_equal(o->corosync->quorate, TRI_TRUE);
	section_unref(section);
}

static void a_daemon_that_does_not_run_is_an_answer(void **state)
{
	struct error err;
	const struct reported stopped = { .cib = "",
					  .quorum = THREE,
					  .cib_error = "Could not connect to the CIB" };
	struct section *section = read_opinion(&stopped, &err);
	assert_string_equal(section->data.opinion->pacemaker_error,
			    "cibadmin: exit status 102: Could not connect to the CIB");
	assert_null(section->data.opinion->corosync_error);
	assert_int_equal(section->data.opinion->epoch, -1);
	section_unref(section);

	const struct reported both = { .cib = "<html/>",
				       .quorum = "",
				       .quorum_error = "Cannot initialize CMAP service" };
	section = read_opinion(&both, &err);
	assert_string_equal(section->data.opinion->pacemaker_error,
			    "cibadmin: line 1: the root element is <html>, not <cib>");
	assert_non_null(strstr(section->data.opinion->corosync_error, "Cannot initialize CMAP"));
	section_unref(section);
}

/* Both daemons are silent, and corosync reports the mistake in its configuration. */
static void a_mistake_in_corosync_conf_is_reported(void **state)
{
	const struct collector *collector = collector_for(SECTION_OPINION);
	struct source source = { .kind = SOURCE_SSH, .section = SECTION_OPINION };
	struct error err;
	const struct outcome outcomes[3] = {
		{ .exit_status = 102 },
		{ .exit_status = 1, .stderr_text = "Cannot initialize CMAP service" },
		{ .exit_status = 8,
		  .stderr_text =
			  "Welcome\n/etc/corosync/corosync.conf:3: Missing closing brace" }
	};
	assert_null(collector->parse_end(collector->parse_begin(&source), outcomes, 2, &err));
	source.dialect = collector->next_dialect(&source, outcomes, 2);
	assert_true(source.dialect > 0);
	struct section *section =
		collector->parse_end(collector->parse_begin(&source), outcomes, 3, &err);
	assert_string_equal(section->data.opinion->conf_error,
			    "/etc/corosync/corosync.conf:3: Missing closing brace");
	assert_false(section->data.opinion->corosync_hangs);
	section_unref(section);
}

static void an_older_node_package_reports_no_mistake(void **state)
{
	const struct collector *collector = collector_for(SECTION_OPINION);
	const struct source source = { .kind = SOURCE_SSH,
				       .section = SECTION_OPINION,
				       .dialect = 1 };
	struct error err;
	struct outcome outcomes[3] = {
		{ .exit_status = 102 },
		{ .exit_status = 1 },
		{ .exit_status = 1, .stderr_text = "usage: holter-channel" },
	};
	struct section *section =
		collector->parse_end(collector->parse_begin(&source), outcomes, 3, &err);
	assert_null(section->data.opinion->conf_error);
	outcomes[1].bytes = 1;
	assert_int_equal(collector->next_dialect(&source, outcomes, 3), 0);
	section_unref(section);
}

static void a_hanging_corosync_differs_from_an_unreachable_host(void **state)
{
	const struct collector *collector = collector_for(SECTION_OPINION);
	const struct source source = { .dialect = 1 };
	struct error err;
	struct outcome outcomes[3] = { { .transport = TRANSPORT_TIMEOUT },
				       { .transport = TRANSPORT_TIMEOUT },
				       { .transport = TRANSPORT_OK } };
	struct section *section =
		collector->parse_end(collector->parse_begin(&source), outcomes, 3, &err);
	assert_true(section->data.opinion->corosync_hangs);
	assert_null(section->data.opinion->conf_error);
	section_unref(section);
	outcomes[2].transport = TRANSPORT_TIMEOUT;
	assert_null(collector->parse_end(collector->parse_begin(&source), outcomes, 3, &err));
}

static void a_node_that_cannot_be_asked_has_none(void **state)
{
	const struct collector *collector = collector_for(SECTION_OPINION);
	struct error err;
	const struct outcome outcomes[2] = { { .transport = TRANSPORT_FAILED,
					       .reason = "ssh node3: No route to host" },
					     { .transport = TRANSPORT_FAILED } };
	void *parser = collector->parse_begin(NULL);
	assert_null(collector->parse_end(parser, outcomes, 2, &err));
	assert_string_equal(err.text, "ssh node3: No route to host");
	parser = collector->parse_begin(NULL);
	assert_null(collector->parse_end(parser, NULL, 0, NULL));
}

/* Three nodes, of which the third says this; NULL: it cannot be reached. */
static struct cluster *with_third(const struct reported *third)
{
	static const char *const names[] = { "node1", "node2", "node3" };
	static const char *const ids[] = { "1", "2", "3" };
	struct builder *b = builder_new();
	struct error err;
	for (size_t i = 0; i < 3; i++) {
		builder_node(b, names[i], ids[i], PCMK_NODE_MEMBER);
		builder_corosync_node(b, (int64_t)i + 1, names[i], "10.0.0.1");
	}
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot_add_opinions(snapshot, 3);
	for (size_t i = 0; i < 3; i++) {
		struct snapshot_source *source = &snapshot->opinions[i];
		source->name = names[i];
		source->section_kind = SECTION_OPINION;
		source->status.state = FETCH_OK;
		if (i < 2)
			source->section = read_opinion(&agreed, &err);
		else if (third != NULL)
			source->section = read_opinion(third, &err);
		else
			source->status.state = FETCH_FAILED;
	}
	return recorded_cluster(snapshot);
}

static const struct problem *find(const struct problems *problems, const char *subject)
{
	for (size_t i = 0; i < problems->count; i++) {
		if (strcmp(problems->items[i].code, "views-differ") == 0 &&
		    strcmp(problems->items[i].subject, subject) == 0)
			return &problems->items[i];
	}
	return NULL;
}

/* As the engine does. The caller frees. */
static struct problems *pass(struct history *h, const struct reported *third, int64_t now_ms)
{
	struct cluster *cluster = with_third(third);
	history_observe(h, cluster, now_ms);
	struct problems *problems = problems_judge(cluster, h, now_ms, NULL);
	history_note(h, problems, now_ms);
	cluster_free(cluster);
	return problems;
}

static void nodes_that_keep_disagreeing_are_a_problem(void **state)
{
	struct history *h = history_new();
	struct problems *problems = pass(h, &alone, NOW);
	assert_null(find(problems, "membership"));
	problems_free(problems);
	problems_free(pass(h, &alone, NOW + 5000));
	for (int64_t at = 10000; at <= 20000; at += 5000) {
		problems = pass(h, &alone, NOW + at);
		const struct problem *p = find(problems, "membership");
		assert_non_null(p);
		assert_int_equal(p->severity, SEVERITY_CRITICAL);
		assert_string_equal(p->evidence, "node1, node2: node1 node2 node3; node3: node3");
		assert_string_equal(find(problems, "quorum")->evidence,
				    "node1, node2: quorum; node3: no quorum");
		assert_string_equal(find(problems, "DC")->evidence,
				    "node1, node2: node1; node3: node3");
		assert_string_equal(find(problems, "configuration")->evidence,
				    "node1, node2: 1.4; node3: 1.3");
		/* One partition, and what follows from it. */
		assert_int_equal(p->cause, PROBLEM_NO_CAUSE);
		assert_ptr_equal(&problems->items[find(problems, "DC")->cause], p);
		problems_free(problems);
	}
	problems = pass(h, &agreed, NOW + 25000);
	assert_null(find(problems, "membership"));
	problems_free(problems);
	history_free(h);
}

static void an_answer_that_is_not_repeated_is_no_difference(void **state)
{
	struct history *h = history_new();
	for (int64_t at = 0; at <= 20000; at += 5000) {
		struct cluster *cluster = with_third(&alone);
		cluster->snapshot->opinions[2].status.confirmed_ms =
			at < 20000 ? NOW - 3000 : NOW + at;
		history_observe(h, cluster, NOW + at);
		struct problems *problems = problems_judge(cluster, h, NOW + at, NULL);
		history_note(h, problems, NOW + at);
		assert_int_equal(find(problems, "configuration") != NULL, at == 20000);
		problems_free(problems);
		cluster_free(cluster);
	}
	history_free(h);
}

/* A configuration that somebody changes again and again is read at different moments, too. */
static void what_changes_from_reading_to_reading_is_no_difference(void **state)
{
	static const struct reported changing[] = {
		{ .cib = CIB("1", "1", "5"), .quorum = THREE },
		{ .cib = CIB("1", "1", "6"), .quorum = THREE },
		{ .cib = CIB("1", "1", "7"), .quorum = THREE },
		{ .cib = CIB("1", "1", "8"), .quorum = THREE },
	};
	struct history *h = history_new();
	for (size_t i = 0; i < ARRAY_SIZE(changing); i++) {
		struct problems *problems = pass(h, &changing[i], NOW + (int64_t)i * 9000);
		assert_null(find(problems, "configuration"));
		problems_free(problems);
	}
	history_free(h);
}

static void who_says_nothing_disagrees_with_nobody(void **state)
{
	static const struct reported stopped = { .cib = "",
						 .quorum = THREE,
						 .cib_error = "Could not connect" };
	struct history *h = history_new();
	for (int64_t at = 0; at <= 30000; at += 5000) {
		struct problems *problems = pass(h, at < 15000 ? NULL : &stopped, NOW + at);
		assert_int_equal(problems->held_count, 0);
		assert_null(find(problems, "DC"));
		problems_free(problems);
	}
	history_free(h);
}

static void members_differ_beyond_what_a_line_can_name(void **state)
{
	struct error err;
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot_add_opinions(snapshot, 2);
	for (int i = 0; i < 2; i++) {
		struct bytes quorum = { 0 };
		bytes_printf(&quorum, HEAD("%d", "Yes"), 63 + i);
		for (int id = 0; id < 63 + i; id++)
			bytes_printf(&quorum, "%d          1 n%d\n", 1084751000 + id, id);
		const struct reported said = { .cib = agreed.cib, .quorum = quorum.data };
		struct snapshot_source *source = &snapshot->opinions[i];
		source->name = i == 0 ? "node1" : "node2";
		source->section_kind = SECTION_OPINION;
		source->status.state = FETCH_OK;
		source->section = read_opinion(&said, &err);
		assert_non_null(source->section->data.opinion->corosync);
		bytes_done(&quorum);
	}
	struct cluster *cluster = recorded_cluster(snapshot);
	struct history *h = history_new();
	for (int64_t now_ms = NOW; now_ms <= NOW + 10000; now_ms += 5000) {
		history_observe(h, cluster, now_ms);
		struct problems *problems = problems_judge(cluster, h, now_ms, NULL);
		history_note(h, problems, now_ms);
		assert_int_equal(find(problems, "membership") != NULL, now_ms == NOW + 10000);
		problems_free(problems);
	}
	history_free(h);
	cluster_free(cluster);
}

static const char *cell(const struct world_cluster *wc, size_t row, const char *column,
			enum severity *severity)
{
	static char scratch[SCRATCH_SIZE];
	struct field field = table_column(&opinions_table, column)->get(wc, row, NOW, scratch);
	*severity = field.severity;
	return field.type == FIELD_TEXT ? field.text : "";
}

static void the_table_shows_who_says_what(void **state)
{
	enum severity severity;
	struct cluster *cluster = with_third(&alone);
	const struct world_cluster wc = { .snapshot = cluster->snapshot, .cluster = cluster };
	assert_int_equal(opinions_table.count(&wc), 3);
	assert_string_equal(cell(&wc, 0, "members", &severity), "node1 node2 node3");
	assert_string_equal(cell(&wc, 2, "members", &severity), "node3");
	assert_int_equal(severity, SEVERITY_WARNING);
	assert_string_equal(cell(&wc, 2, "dc", &severity), "node3");
	assert_string_equal(cell(&wc, 2, "quorum", &severity), "no quorum");
	assert_string_equal(cell(&wc, 1, "version", &severity), "1.4");
	assert_int_equal(opinions_table.mark(&wc, 2), MARK_WARNING);
	cluster_free(cluster);

	cluster = with_third(NULL);
	const struct world_cluster lost = { .snapshot = cluster->snapshot, .cluster = cluster };
	assert_string_equal(cell(&lost, 2, "dc", &severity), "");
	assert_string_equal(cell(&lost, 0, "dc", &severity), "node1");
	assert_int_equal(severity, SEVERITY_OK);
	assert_int_equal(opinions_table.mark(&lost, 0), MARK_OK);
	assert_int_equal(opinions_table.mark(&lost, 2), MARK_UNKNOWN);
	cluster_free(cluster);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_opinion_is_what_the_two_tools_say),
		cmocka_unit_test(a_daemon_that_does_not_run_is_an_answer),
		cmocka_unit_test(a_mistake_in_corosync_conf_is_reported),
		cmocka_unit_test(an_older_node_package_reports_no_mistake),
		cmocka_unit_test(a_hanging_corosync_differs_from_an_unreachable_host),
		cmocka_unit_test(a_node_that_cannot_be_asked_has_none),
		cmocka_unit_test(an_answer_that_is_not_repeated_is_no_difference),
		cmocka_unit_test(nodes_that_keep_disagreeing_are_a_problem),
		cmocka_unit_test(what_changes_from_reading_to_reading_is_no_difference),
		cmocka_unit_test(who_says_nothing_disagrees_with_nobody),
		cmocka_unit_test(members_differ_beyond_what_a_line_can_name),
		cmocka_unit_test(the_table_shows_who_says_what),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
