/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Previews on a copy of a real cluster's CIB, by Pacemaker's own scheduler, in an engine that is read-only. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/sandbox/placement.h"
#include "actions/sandbox/preview.h"
#include "actions/sandbox/trial.h"
#include "actions/text.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/xml/edit.h"
#include "collectors/source.h"
#include "model/join/join.h"
#include "support/fixture.h"
#include "support/golden.h"
#include "support/preview_bench.h"
#include "support/recorded.h"
#include "support/test.h"

static void append_preview(struct preview_bench *bench, const char *line, struct bytes *out)
{
	struct error err;
	struct plan *plan = plan_words(&bench->built, line, &err);
	struct vec lines = { 0 };
	if (plan == NULL)
		fail_msg("%s: %s", line, err.text);
	struct preview *preview = preview_bench_of(bench, plan, bench->cib);
	if (!preview->ok)
		fail_msg("%s: %s", line, preview->error.text);
	bytes_printf(out, "%s$ %s\n%s\n", out->len == 0 ? "" : "\n", line, plan->summary);
	action_lines(plan, preview, &lines);
	for (size_t i = 0; i < lines.count; i++) {
		const struct action_line *items = lines.items;
		bytes_printf(out, "%s\n", items[i].text);
	}
	vec_done(&lines);
	preview_free(preview);
	plan_free(plan);
}

static void what_follows_is_told(void **state)
{
	static const char *const lines[] = {
		"move web node1",
		"move database-clone node1",
		"ban mail",
		"stop haproxy-clone",
		"restart web",
		"standby node1",
		"evacuate node2",
		"fence node3",
		"fence node3 --off",
		"maintenance-mode on",
		"server-maint web/node1",
		"server-sessions-shutdown web/node1",
		"frontend-disable web",
		"cleanup",
	};
	struct preview_bench *bench = *state;
	struct bytes all = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++)
		append_preview(bench, lines[i], &all);
	golden_check("commands/previews.txt", all.data);
	bytes_done(&all);
}

/* What the steps do to the copy stays there. */
static void the_original_is_left_alone(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	struct bytes before = fixture_read(HEALTHY "cib.xml");
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	preview_free(preview_bench_of(bench, plan, bench->cib));
	struct bytes after = fixture_read(HEALTHY "cib.xml");
	assert_string_equal(before.data, after.data);
	assert_int_equal(io_refused(bench->run->io), 0);
	bytes_done(&before);
	bytes_done(&after);
	plan_free(plan);
}

static void write_cib(struct preview_bench *bench, const char *from, const char *to,
		      char path[static 256])
{
	struct bytes cib = fixture_read(HEALTHY "cib.xml");
	struct bytes changed = { 0 };
	const char *at = strstr(cib.data, from);
	assert_non_null(at);
	bytes_append(&changed, cib.data, (size_t)(at - cib.data));
	bytes_append_string(&changed, to);
	bytes_append_string(&changed, at + strlen(from));
	write_file(in_folder(bench->run, "other.xml", path, 256), changed.data, changed.len, 0600);
	bytes_done(&cib);
	bytes_done(&changed);
}

static void expect_changes(struct preview_bench *bench, const char *line, const char *cib,
			   bool changes)
{
	struct error err;
	struct plan *plan = plan_words(&bench->built, line, &err);
	if (plan == NULL)
		fail_msg("%s: %s", line, err.text);
	struct preview *preview = preview_bench_of(bench, plan, cib);
	if (!preview->ok)
		fail_msg("%s: %s", line, preview->error.text);
	if ((preview->changes.count > 0) != changes)
		fail_msg("%s: %zu changes", line, preview->changes.count);
	preview_free(preview);
	plan_free(plan);
}

/* A member of the group failed for good where the group runs: it moves away, unless that is forgotten; and what is
 * forgotten of one is forgotten of its group, as crm_resource does it. */
static void a_cleanup_forgets_what_the_tool_would(void **state)
{
	struct preview_bench *bench = *state;
	char path[256];
	static const char mark[] =
		"<nvpair id=\"status-2-master-database\" name=\"master-database\" "
		"value=\"5\"/>";
	write_cib(bench, mark,
		  "<nvpair id=\"f\" name=\"fail-count-web-cache#monitor_10000\" "
		  "value=\"INFINITY\"/>",
		  path);
	expect_changes(bench, "cleanup mail", path, true);
	expect_changes(bench, "cleanup web node1", path, true);
	expect_changes(bench, "cleanup web", path, false);
	expect_changes(bench, "cleanup web node2", path, false);
	expect_changes(bench, "cleanup web-ip", path, false);
	expect_changes(bench, "refresh web-cache", path, false);
	expect_changes(bench, "cleanup", path, false);
}

#define OP(id, call) "<lrm_rsc_op id=\"" id "\" call-id=\"" call "\"/>"
#define FAILED(name) \
	"<lrm_resource id=\"" name "\">" OP(name "_last_failure_0", "4") OP(name "_last_0", "4") \
		OP(name "_monitor_10000", "3") "</lrm_resource>"
#define COUNT(name) "<nvpair id=\"c-" name "\" name=\"fail-count-" name "#start_0\" value=\"1\"/>"

/* The ids of what failed and is still in the history. */
static void expect_left(const char *resource, const char *node, const char *wanted)
{
	static const char text[] =
		"<cib><configuration><resources>"
		"<primitive id=\"mail\"/><group id=\"web\"><primitive id=\"ip\"/><primitive "
		"id=\"cache\"/>"
		"</group><clone id=\"c\"><primitive id=\"db\"/></clone>"
		"<bundle id=\"b\"><primitive "
		"id=\"app\"/></bundle></resources></configuration><status>"
		"<node_state uname=\"n1\"><lrm><lrm_resources>" FAILED("mail") FAILED("ip") FAILED(
			"cache") FAILED("db:0") FAILED("b-podman-0") FAILED("app") FAILED("b-other")
			FAILED("gone") "</lrm_resources></"
				       "lrm><transient_attributes><instance_attributes>" COUNT(
					       "mail") COUNT("ip")
					       COUNT("db") "</instance_attributes></"
							   "transient_attributes></node_state>"
							   "<node_state "
							   "uname=\"n2\"><lrm><lrm_"
							   "resources>" FAILED(
								   "ip") "</lrm_resources></lrm></"
									 "node_state></status></"
									 "cib>";
	struct bytes left = { 0 };
	struct error err;
	struct xml_edit *cib = xml_edit_parse(text, strlen(text), &err);
	struct xml_element *at = NULL;
	assert_non_null(cib);
	trial_forget(cib, resource, node);
	bytes_append_string(&left, "");
	while ((at = xml_edit_walk(xml_edit_root(cib), at, NULL)) != NULL) {
		const char *id = xml_edit_get(at, "id");
		if (id != NULL && (strstr(id, "_last_") != NULL || strncmp(id, "c-", 2) == 0))
			bytes_printf(&left, "%s ", id);
	}
	assert_string_equal(left.data, wanted);
	bytes_done(&left);
	xml_edit_free(cib);
}

#define LEFT(name) name "_last_failure_0 " name "_last_0 "

static void failures_go_with_their_whole(void **state)
{
	expect_left(NULL, NULL, "");
	expect_left("mail", NULL,
		    LEFT("ip") LEFT("cache") LEFT("db:0") LEFT("b-podman-0") LEFT("app")
			    LEFT("b-other") LEFT("gone") "c-ip c-db " LEFT("ip"));
	expect_left("cache", NULL,
		    LEFT("mail") LEFT("db:0") LEFT("b-podman-0") LEFT("app") LEFT("b-other")
			    LEFT("gone") "c-mail c-db ");
	expect_left("web", "n2",
		    LEFT("mail") LEFT("ip") LEFT("cache") LEFT("db:0") LEFT("b-podman-0")
			    LEFT("app") LEFT("b-other") LEFT("gone") "c-mail c-ip c-db ");
	expect_left("c", NULL,
		    LEFT("mail") LEFT("ip") LEFT("cache") LEFT("b-podman-0") LEFT("app")
			    LEFT("b-other") LEFT("gone") "c-mail c-ip " LEFT("ip"));
	expect_left("app", "n1",
		    LEFT("mail") LEFT("ip") LEFT("cache") LEFT("db:0") LEFT("b-other")
			    LEFT("gone") "c-mail c-ip c-db " LEFT("ip"));
	expect_left("gone", "n1",
		    LEFT("mail") LEFT("ip") LEFT("cache") LEFT("db:0") LEFT("b-podman-0")
			    LEFT("app") LEFT("b-other") "c-mail c-ip c-db " LEFT("ip"));
}

/* The scheduler of older tools is ended by a newer CIB, and says nothing of it. */
static void another_node_that_is_fenced_is_another_preview(void **state)
{
	struct preview one = { .ok = true };
	struct preview other = { .ok = true };
	struct preview_fencing *fencing = vec_add(&one.fencing, sizeof(*fencing));
	fencing->fencing = (struct simulated_fencing){ .node = "node1", .task = "reboot" };
	fencing = vec_add(&other.fencing, sizeof(*fencing));
	fencing->fencing = (struct simulated_fencing){ .node = "node1", .task = "reboot" };
	assert_true(preview_is_same(&one, &other));
	fencing->fencing.node = "node2";
	assert_false(preview_is_same(&one, &other));
	vec_done(&one.fencing);
	vec_done(&other.fencing);
}

static void add_place(struct vec *places, const char *id, const char *node)
{
	*(struct placed_instance *)vec_push(places, sizeof(struct placed_instance)) =
		(struct placed_instance){ id, node, false };
}

/* A replica that was still stopping in the first preview of a clear can start in the second. */
static void a_further_start_is_harmless_unless_it_is_promoted(void **state)
{
	struct preview one = { .ok = true };
	struct preview other = { .ok = true };
	add_place(&one.ended, "db", "n1");
	add_place(&other.ended, "db", "n1");
	add_place(&other.ended, "db", "n2");
	struct preview_change *change = vec_add(&other.changes, sizeof(*change));
	change->action = (struct simulated_action){ .action = "start", .resource = "db:1" };
	assert_false(preview_is_same(&one, &other));
	assert_true(preview_only_starts_more(&one, &other));
	/* A confirmed start no longer happens. */
	assert_false(preview_only_starts_more(&other, &one));
	change->action.next_role = "Promoted";
	assert_false(preview_only_starts_more(&one, &other));
	change->action = (struct simulated_action){ .action = "promote", .resource = "db:1" };
	assert_false(preview_only_starts_more(&one, &other));
	vec_done(&one.ended);
	vec_done(&other.ended);
	vec_done(&other.changes);
}

/* A resource that fails in a loop may be up in one preview and down in the next. A person who stops it has confirmed
 * that already. */
static void a_failure_loop_does_not_change_a_preview(void **state)
{
	static const struct {
		const char *was; /* where it ran when that was confirmed; NULL: it was stopped */
		const char *is;
		const char *ends; /* now */
		bool anyway;
		bool same;
	} rows[] = {
		{ "n1", NULL, NULL, false, true }, /* stopping it: it is down just now */
		{ NULL, "n1", NULL, false, true }, /* it was down when that was read */
		{ "n1", "n1", NULL, false, true },
		{ "n1", "n1", "n2", false, false }, /* it moves in the place of stopping */
		{ "n1", "n1", "n2", true, true }, /* which the plan has nothing to do with */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct preview one = { .ok = true };
		struct preview other = { .ok = true };
		add_place(&one.began, "search", rows[i].was);
		add_place(&other.began, "search", rows[i].is);
		if (rows[i].was != NULL)
			*(struct preview_change *)vec_push(&one.changes,
							   sizeof(struct preview_change)) =
				(struct preview_change){ .action = { .action = "stop",
								     .resource = "search",
								     .from = rows[i].was },
							 .anyway = rows[i].anyway };
		if (rows[i].is != NULL)
			*(struct preview_change *)vec_push(&other.changes,
							   sizeof(struct preview_change)) =
				(struct preview_change){ .action = { .action = "move",
								     .resource = "search",
								     .from = rows[i].is,
								     .to = rows[i].ends },
							 .anyway = rows[i].anyway };
		if (rows[i].ends != NULL)
			add_place(&other.ended, "search", rows[i].ends);
		if (preview_is_same(&one, &other) != rows[i].same)
			fail_msg("%zu", i);
		struct vec *const all[] = { &one.began, &one.changes, &other.began, &other.changes,
					    &other.ended };
		for (size_t k = 0; k < ARRAY_SIZE(all); k++)
			vec_done(all[k]);
	}
}

/* The server on its new node is down until it gets there. */
static void who_moves_takes_its_traffic_along(void **state)
{
	static const char *there[] = { "node2" };
	for (size_t nodes = 0; nodes <= 1; nodes++) {
		struct builder *b = builder_members("node1", "node2", NULL);
		builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "db", "ocf:x:db"),
			    PCMK_ROLE_STARTED, "node1");
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "db", "node1", "UP");
		builder_row(b, HAP_SERVER, "db", "node2", "DOWN");
		builder_row(b, HAP_BACKEND, "db", "BACKEND", "UP");
		struct built built = built_new(b);
		const struct plan plan = { 0 };
		struct preview *preview = xcalloc(1, sizeof(*preview));
		preview->arena = arena_new();
		const struct condition end = { .name = "db",
					       .nodes = { .names = there, .count = nodes } };
		preview_add_expected(preview, &end);
		preview_judge(preview, &plan, built.cluster, NULL);
		assert_int_equal(preview->backends.count, nodes == 0 ? 1 : 0);
		preview_free(preview);
		built_done(&built);
	}
}

/* HAProxy is read through an address that moves from the lost node to another HAProxy, which lacks the same servers. */
static void a_haproxy_that_takes_over_lacks_the_same_servers(void **state)
{
	static const char *there[] = { "node2" };
	static struct step lost = { .simulate = SIMULATE_FENCE, .simulate_node = "node1" };
	for (size_t left = 0; left <= 1; left++) {
		struct builder *b = builder_members("node1", "node2", NULL);
		struct pcmk_resource *clone =
			builder_resource(b, NULL, PCMK_CLONE, "haproxy-clone", NULL);
		for (size_t i = 0; i <= 1; i++)
			builder_run(b,
				    builder_resource(b, clone, PCMK_PRIMITIVE, "haproxy",
						     "systemd:haproxy"),
				    PCMK_ROLE_STARTED, i == 0 ? "node1" : "node2");
		builder_haproxy(b, "node1");
		builder_row(b, HAP_SERVER, "web", "node1", "UP");
		builder_row(b, HAP_SERVER, "web", "node2", "UP");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct built built = built_new(b);
		const struct plan plan = { .steps = { .items = &lost, .count = 1 } };
		struct preview *preview = xcalloc(1, sizeof(*preview));
		preview->arena = arena_new();
		const struct condition end = { .name = "haproxy",
					       .nodes = { .names = there, .count = left } };
		preview_add_expected(preview, &end);
		preview_judge(preview, &plan, built.cluster, NULL);
		assert_int_equal(preview->no_balancer, left == 0);
		assert_int_equal(preview->backends.count, left);
		preview_free(preview);
		built_done(&built);
	}
}

/* The measured duration is written in whole seconds, and as 1 s at least. */
static void a_preview_shows_the_duration_of_a_fencing(void **state)
{
	static const struct {
		int64_t took_ms;
		const char *line;
	} fencings[] = {
		{ 300, "  fencing takes about 1s, based on 1 recorded event" },
		{ 7000, "  fencing takes about 7s, based on 1 recorded event" },
	};
	struct preview_bench *bench = *state;
	struct error err;
	struct plan *plan = plan_words(&bench->built, "fence node3", &err);
	for (size_t i = 0; i < ARRAY_SIZE(fencings); i++) {
		struct vec lines = { 0 };
		size_t found = 0;
		struct preview *preview = preview_bench_of(bench, plan, bench->cib);
		durations_add(&preview->durations,
			      &(struct done_operation){ .resource = "node3",
							.agent = DURATIONS_FENCER,
							.work = WORK_FENCE,
							.took_ms = fencings[i].took_ms });
		action_lines(plan, preview, &lines);
		const struct action_line *all = lines.items;
		for (size_t k = 0; k < lines.count; k++)
			found += strcmp(all[k].text, fencings[i].line) == 0;
		assert_int_equal(found, 1);
		vec_done(&lines);
		preview_free(preview);
	}
	plan_free(plan);
}

static void a_newer_cib_is_refused_in_words(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	char path[256];
	write_cib(bench, "crm_feature_set=\"3.16.1\"", "crm_feature_set=\"99.20.5\"", path);
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	struct preview *preview = preview_bench_of(bench, plan, path);
	assert_false(preview->ok);
	assert_non_null(strstr(
		preview->error.text,
		"the CIB has feature set 99.20.5, but the tools on this host support only "));
	preview_free(preview);
	plan_free(plan);
}

/* The tools compare the copy with their schema only once, but they do. */
static void a_cib_that_no_cluster_takes_is_refused(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	char path[256];
	write_cib(bench, "<primitive id=\"mail\"", "<primitive colour=\"red\" id=\"mail\"", path);
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	struct preview *preview = preview_bench_of(bench, plan, path);
	assert_false(preview->ok);
	assert_non_null(strstr(preview->error.text, ": exit status 78: "));
	/* Tools of a later series than the CIB's always compare, and the first one does not name the mistake. */
	assert_true(strstr(preview->error.text, "Invalid attribute colour") != NULL ||
		    strstr(preview->error.text, "not conform to the configured schema") != NULL);
	preview_free(preview);
	plan_free(plan);
}

/* A tool that refuses a step is quoted. */
static void a_step_that_fails_is_told(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	char path[256];
	write_cib(bench, "<primitive id=\"mail\"", "<primitive id=\"post\"", path);
	struct plan *plan = plan_words(&bench->built, "stop mail", &err);
	struct preview *preview = preview_bench_of(bench, plan, path);
	assert_false(preview->ok);
	assert_non_null(strstr(preview->error.text, "crm_resource: exit status 105: "));
	assert_non_null(strstr(preview->error.text, "No such object"));
	preview_free(preview);
	plan_free(plan);
}

static void a_file_that_is_not_there_is_told(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	struct preview *preview = preview_bench_of(bench, plan, "/no/such/cib.xml");
	assert_false(preview->ok);
	assert_non_null(strstr(preview->error.text, "the CIB: "));
	preview_free(preview);
	plan_free(plan);
}

/* HAProxy has answered before Pacemaker, and the cluster at the end of the preview has a leader: that must give no
 * warning. */
static void a_preview_needs_the_status_of_pacemaker(void **state)
{
	struct preview_bench *bench = *state;
	static const struct recorded early[] = {
		{ SECTION_HAPROXY, HEALTHY "haproxy.txt", 0, NULL },
	};
	const struct source source = { .kind = SOURCE_CIB,
				       .section = SECTION_PACEMAKER,
				       .name = "pacemaker",
				       .target = bench->cib };
	struct error err;
	struct built built = { .snapshot = recorded_snapshot(early, ARRAY_SIZE(early)) };
	built.cluster = join_cluster_build(built.snapshot, NULL, 0);
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	assert_null(built.cluster->pacemaker);
	bench->preview = NULL;
	preview_start(bench->run->io, &source, NULL, plan, built.cluster, preview_bench_done,
		      bench);
	run_until(bench->run, preview_bench_is_done, bench);
	preview_judge(bench->preview, plan, bench->built.cluster, NULL);
	assert_false(bench->preview->ok);
	assert_string_equal(bench->preview->error.text,
			    "Pacemaker status is unavailable, so resource state is unknown");
	assert_int_equal(bench->preview->warnings.count, 0);
	preview_free(bench->preview);
	plan_free(plan);
	built_done(&built);
}

static void wait_until_idle(struct preview_bench *bench)
{
	run_until_idle(bench->run);
}

static void a_preview_can_be_given_up(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	const struct source source = { .kind = SOURCE_CIB,
				       .section = SECTION_PACEMAKER,
				       .name = "pacemaker",
				       .target = bench->cib };
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	assert_true(preview_bench_cancel_each_step(bench, plan, &source, wait_until_idle)->ok);
	preview_free(bench->preview);
	plan_free(plan);
}

static bool warns(const struct preview *preview, const char *text)
{
	const char *const *warnings = preview->warnings.items;
	for (size_t i = 0; i < preview->warnings.count; i++) {
		if (strcmp(warnings[i], text) == 0)
			return true;
	}
	return false;
}

/* What the scheduler cannot do, what it is at already, and what it does not know: corosync's votes. */
static void what_to_beware_of_is_warned_of(void **state)
{
	static const struct preview_change changes[] = {
		{ .action = { .action = "start", .resource = "mail", .blocked = true } },
		{ .action = { .action = "stop", .resource = "web", .from = "n1" }, .anyway = true },
	};
	static const char *const names[] = { "n1", "n2", "n3" };
	struct builder *b = builder_new();
	for (int i = 0; i < 3; i++) {
		builder_node(b, names[i], (const char[]){ (char)('1' + i), '\0' },
			     PCMK_NODE_MEMBER);
		builder_corosync_node(b, i + 1, names[i], NULL);
	}
	struct built built = built_new(b);
	struct plan *plan = plan_of_steps(NULL, "x", NULL, 0, BUILDER_NOW_MS);
	for (size_t lost = 0; lost < 3; lost++) {
		struct preview *preview = xcalloc(1, sizeof(*preview));
		preview->arena = arena_new();
		for (size_t i = 0; i < lost; i++) {
			struct preview_fencing *f = vec_push(&preview->fencing, sizeof(*f));
			*f = (struct preview_fencing){ .fencing = { .task = "Fence (reboot)",
								    .node = names[i] } };
		}
		for (size_t i = 0; i < ARRAY_SIZE(changes) && lost == 0; i++)
			*(struct preview_change *)vec_push(&preview->changes, sizeof(changes[i])) =
				changes[i];
		preview_judge(preview, plan, built.cluster, NULL);
		assert_int_equal(preview->warnings.count, lost == 0 ? 2 : lost - 1);
		assert_int_equal(warns(preview, "start of mail is blocked"), lost == 0);
		assert_int_equal(warns(preview, "the cluster has not settled: 1 of these effects "
						"is already pending"),
				 lost == 0);
		assert_int_equal(
			warns(preview, "the cluster loses quorum: 1/3 votes left, 2 needed"),
			lost == 2);
		preview_free(preview);
	}
	plan_free(plan);
	built_done(&built);
}

#define SAP(id, instance) \
	"<primitive id='" id \
	"' class='ocf' provider='heartbeat' type='SAPInstance'><instance_attributes id='" id \
	"-i'><nvpair id='" id "-n' name='InstanceName' value='" instance \
	"'/></instance_attributes></primitive>"
#define SAP_ORDER(first, first_action, then, then_action) \
	"<rsc_order id='o' first='" first "' first-action='" first_action "' then='" then \
	"' then-action='" then_action "' kind='Optional' symmetrical='false'/>"

/* The central services read the locks from the replication server when they start. */
static void a_preview_warns_of_lost_sap_locks(void **state)
{
	static const struct preview_change changes[] = {
		{ .action = { .action = "move", .resource = "ascs", .from = "n2", .to = "n1" } },
		{ .action = { .action = "move", .resource = "ers", .from = "n1", .to = "n2" } },
	};
	static const struct {
		const char *order;
		size_t changes;
		const char *system;
		bool lost;
	} cases[] = {
		{ "", 2, "NWP", true },
		{ "", 2, "QAS", false }, /* of another system */
		{ "", 1, "NWP", false }, /* it stays */
		{ SAP_ORDER("ers", "stop", "ascs", "start"), 2, "NWP", true },
		{ SAP_ORDER("ascs", "start", "ers", "stop"), 2, "NWP", false },
		{ SAP_ORDER("central", "start", "ers", "stop"), 2, "NWP", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		char cib[2000];
		snprintf(
			cib, sizeof(cib),
			"<resources><group id='central'>" SAP(
				"ascs",
				"NWP_ASCS00_sapascs") "</group>" SAP("ers",
								     "%s_ERS10_sapers") "</"
											"resources>"
											"<constrain"
											"ts>%s</"
											"constraint"
											"s>",
			cases[i].system, cases[i].order);
		builder_cib(b, cib);
		struct built built = built_new(b);
		const struct plan plan = { 0 };
		struct preview *preview = xcalloc(1, sizeof(*preview));
		preview->arena = arena_new();
		for (size_t k = 0; k < cases[i].changes; k++)
			*(struct preview_change *)vec_push(&preview->changes, sizeof(changes[k])) =
				changes[k];
		preview_judge(preview, &plan, built.cluster, NULL);
		assert_int_equal(
			warns(preview,
			      "SAP enqueue locks are lost: ers stops before ascs has started"),
			cases[i].lost);
		preview_free(preview);
		built_done(&built);
	}
}

/* Without quorum the same is blocked before each wait of a plan and at its end. */
static void what_is_blocked_is_told_once(void **state)
{
	static const struct simulated_action actions[] = {
		{ .action = "start", .resource = "a", .to = "n1", .blocked = true },
		{ .action = "start", .resource = "b", .to = "n1", .blocked = true },
		{ .action = "start", .resource = "c", .to = "n1", .blocked = true },
		{ .action = "start", .resource = "d", .to = "n1", .blocked = true },
		{ .action = "start", .resource = "e", .to = "n1", .blocked = true },
		{ .action = "stop", .resource = "f", .from = "n1" },
	};
	const struct simulated said = { .actions = actions, .action_count = ARRAY_SIZE(actions) };
	struct built built = built_new(builder_new());
	struct plan *plan = plan_of_steps(NULL, "x", NULL, 0, BUILDER_NOW_MS);
	struct preview *preview = xcalloc(1, sizeof(*preview));
	preview->arena = arena_new();
	preview_take(preview, &said, &said, 0);
	preview_take(preview, &said, &said, 1);
	assert_int_equal(preview->changes.count, ARRAY_SIZE(actions) + 1);
	preview_judge(preview, plan, built.cluster, NULL);
	assert_int_equal(preview->warnings.count, 5);
	assert_true(warns(preview, "start of c is blocked"));
	assert_true(warns(preview, "and 2 more are blocked"));
	assert_true(warns(preview,
			  "the cluster has not settled: 2 of these effects are already pending"));
	assert_true(preview->unsettled);
	preview_free(preview);
	plan_free(plan);
	built_done(&built);
}

/* The scheduler says nothing of it, and nobody starts it elsewhere. */
static void what_is_not_managed_is_not_recovered(void **state)
{
	for (int8_t all = TRI_FALSE; all <= TRI_TRUE; all++) {
		struct builder *b = builder_members("n1", NULL);
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:x:mail");
		builder_run(b, r, PCMK_ROLE_STARTED, "n1");
		r->managed = TRI_FALSE;
		builder_pacemaker(b)->maintenance_mode = all;
		struct built built = built_new(b);
		struct plan *plan = plan_of_steps(NULL, "x", NULL, 0, BUILDER_NOW_MS);
		struct step *step = plan_tool(plan, "x", "true", NULL);
		step->simulate = SIMULATE_FENCE;
		step->simulate_node = "n1";
		struct preview *preview = xcalloc(1, sizeof(*preview));
		preview->arena = arena_new();
		preview_judge(preview, plan, built.cluster, NULL);
		assert_int_equal(preview->unrecovered, 1);
		assert_true(warns(
			preview,
			all == TRI_TRUE
				? "nothing would be recovered: the cluster is in maintenance mode"
				: "1 unmanaged resource would not be recovered"));
		preview_free(preview);
		plan_free(plan);
		built_done(&built);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		PREVIEW_TEST(what_follows_is_told),
		PREVIEW_TEST(the_original_is_left_alone),
		PREVIEW_TEST(a_cleanup_forgets_what_the_tool_would),
		PREVIEW_TEST(failures_go_with_their_whole),
		PREVIEW_TEST(another_node_that_is_fenced_is_another_preview),
		PREVIEW_TEST(a_further_start_is_harmless_unless_it_is_promoted),
		PREVIEW_TEST(a_preview_shows_the_duration_of_a_fencing),
		PREVIEW_TEST(a_newer_cib_is_refused_in_words),
		PREVIEW_TEST(a_cib_that_no_cluster_takes_is_refused),
		PREVIEW_TEST(a_step_that_fails_is_told),
		PREVIEW_TEST(a_file_that_is_not_there_is_told),
		PREVIEW_TEST(a_preview_needs_the_status_of_pacemaker),
		PREVIEW_TEST(a_preview_can_be_given_up),
		cmocka_unit_test(a_failure_loop_does_not_change_a_preview),
		cmocka_unit_test(a_preview_warns_of_lost_sap_locks),
		cmocka_unit_test(what_is_blocked_is_told_once),
		cmocka_unit_test(what_is_not_managed_is_not_recovered),
		cmocka_unit_test(who_moves_takes_its_traffic_along),
		cmocka_unit_test(a_haproxy_that_takes_over_lacks_the_same_servers),
		cmocka_unit_test(what_to_beware_of_is_warned_of),
	};
	program_search_sbin();
	if (!program_is_installed("crm_simulate"))
		return 77;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
