/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A VIP and HAProxy that run on n1, while n2 is passive. What is known of either HAProxy decides the
 * redundancy line, previews and a job's checks as it does the status. */

#include <string.h>

#include "actions/jobs/conditions.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/join/join.h"
#include "model/loss.h"
#include "model/tri.h"
#include "model/world.h"
#include "report/tables/facts.h"
#include "support/plane.h"
#include "support/remedies.h"
#include "support/site.h"
#include "support/test.h"

#define CIB \
	"<resources><primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a'><nvpair id='p' name='ip' value='10.0.0.9'/>" \
	"</instance_attributes></primitive>" \
	"<primitive id='lb' class='ocf' provider='heartbeat' type='haproxy'/>%s</resources>" \
	"<constraints><rsc_colocation id='c' rsc='lb' with-rsc='ip' score='INFINITY'/>" \
	"</constraints>"

#define MOUNT \
	"<primitive id='etc' class='ocf' provider='heartbeat' type='Filesystem'>" \
	"<instance_attributes id='b'><nvpair id='d' name='directory' value='/srv/etc'/>" \
	"</instance_attributes></primitive>"

#define HOST(n, state, error) \
	"host\tn" n "\tunknown\t" state "\t/etc/haproxy/haproxy.cfg\t" error "\n" \
	"address\t10.0.0." n "\n"
#define ACTIVE(state) HOST("1", state, "") "address\t10.0.0.9\n"

struct site {
	const char *error; /* of `haproxy -c` on n2, or NULL */
	bool has_mount; /* a Filesystem on n1 */
	bool is_backend_down;
	enum fetch_failure failure; /* of n1's HAProxy, which was never read; 0: it is read */
};

static struct arena *arena;
static struct judged judged;
static struct preview *preview;

static void end(void)
{
	preview_free(preview);
	preview = NULL;
	if (judged.cluster != NULL)
		judged_done(&judged);
}

static void begin(struct site site)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	end();
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	builder_cib(b, arena_printf(arena, CIB, site.has_mount ? MOUNT : ""));
	site_resource(b, NULL, "ip", "ocf:heartbeat:IPaddr2", "n1");
	site_resource(b, NULL, "lb", "ocf:heartbeat:haproxy", "n1");
	if (site.has_mount)
		site_resource(b, NULL, "etc", "ocf:heartbeat:Filesystem", "n1");
	builder_haproxy(b, "n1")->node = "n1";
	builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
	site_backend(b, "shop", site.is_backend_down ? "!192.0.2.1:80" : "192.0.2.1:80", NULL);
	struct snapshot *snapshot = builder_snapshot(b);
	struct snapshot_source *haproxy = &snapshot->sources[snapshot->source_count - 1];
	haproxy->kind = "ssh";
	haproxy->name = "haproxy:n1";
	haproxy->host = haproxy->instance = "n1";
	if (site.failure != 0) {
		section_unref(haproxy->section);
		haproxy->section = NULL;
		haproxy->status.state = FETCH_FAILED;
		haproxy->status.failure = site.failure;
	}
	remedies_add_network(
		snapshot, "network:n1",
		site.failure == FAILURE_LATE
			? ACTIVE("suspended") "listener\tlb\t*\t80\tsuspended\t1\t42\t0\n"
			: ACTIVE("running"));
	remedies_add_network(
		snapshot, "network:n2",
		arena_printf(arena, HOST("2", "stopped", "%s"), text_or(site.error, "")));
	judged.cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot->losses =
		(struct losses){ .state = LOSSES_KNOWN, .key = loss_key(judged.cluster) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	snapshot_unref(snapshot);
}

static void assert_has(const char *text, const char *part)
{
	if (strstr(text, part) == NULL)
		fail_msg("\"%s\" lacks \"%s\"", text, part);
}

static const char *redundancy(void)
{
	const struct world_cluster world = { .snapshot = judged.cluster->snapshot,
					     .cluster = judged.cluster,
					     .problems = judged.problems };
	struct fact facts[FACTS_MAX];
	const size_t count = facts_make(&world, arena, facts);
	const struct fact *fact = FIND_BY(facts, count, label, "redundancy");
	return fact == NULL ? "" : fact->text;
}

static void no_node_is_spare_that_cannot_start_haproxy(void **state)
{
	begin((struct site){ 0 });
	assert_has(redundancy(), "survives the loss");
	begin((struct site){ .error = "no 408.http" });
	assert_has(redundancy(), "losing n1 would stop HAProxy");
}

/* Returns the verdict on moving both resources to n2. */
static const char *preview_move(void)
{
	static const char *const n2[] = { "n2" };
	static const struct transition_action actions[] = {
		{ WORK_STOP, "lb", "ocf:heartbeat:haproxy", "n1", .timeout_ms = 1000 },
		{ WORK_STOP, "ip", "ocf:heartbeat:IPaddr2", "n1", .timeout_ms = 1000 },
		{ WORK_START, "ip", "ocf:heartbeat:IPaddr2", "n2", .timeout_ms = 2000 },
		{ WORK_START, "lb", "ocf:heartbeat:haproxy", "n2", .timeout_ms = 1000 },
	};
	static const struct transition move = { actions, 4, 0, -1 };
	const struct plan plan = { .arena = arena };
	enum severity severity;
	preview = xcalloc(1, sizeof(*preview));
	preview->arena = preview->durations.arena = arena_new();
	preview->ok = true;
	VEC_PUSH(&preview->transitions, const struct transition *, &move);
	VEC_ADD(&preview->changes, struct preview_change,
		.action = { .action = "move", .resource = "lb", .from = "n1", .to = "n2" });
	struct condition placed = { .name = "lb",
				    .nodes = { .names = arena_copy(arena, n2, 1, sizeof(*n2)),
					       .count = 1 } };
	preview_add_expected(preview, &placed);
	placed.name = "ip";
	preview_add_expected(preview, &placed);
	preview_judge(preview, &plan, judged.cluster, NULL);
	return summary_text(&plan, preview, &severity);
}

static bool is_warned(const char *part)
{
	VEC_FOREACH (const char *, warning, &preview->warnings) {
		if (strstr(*warning, part) != NULL)
			return true;
	}
	return false;
}

static void a_move_to_an_invalid_configuration_is_no_short_outage(void **state)
{
	begin((struct site){ 0 });
	assert_has(preview_move(), "shop is down for ");
	assert_false(is_warned("invalid"));
	begin((struct site){ .error = "no 408.http" });
	assert_has(preview_move(), "OUTAGE: shop may be down");
	assert_true(is_warned("on n2, where haproxy.cfg is invalid: no 408.http"));
	assert_true(forecast_find(&preview->forecast, "lb")->is_unbounded);
}

static void a_file_that_the_cluster_may_mount_is_only_a_warning(void **state)
{
	begin((struct site){ .error = "no /etc/408.http", .has_mount = true });
	assert_has(preview_move(), "OUTAGE: ");
	begin((struct site){ .error = "no /srv/etc/408.http", .has_mount = true });
	assert_has(preview_move(), "shop is down for ");
	assert_true(is_warned("invalid"));
}

static void assert_verdict(const char *conditions, int8_t holds, const char *why)
{
	const struct job_view view = { .cluster = judged.cluster,
				       .path = judged.problems->path,
				       .since_ms = -1 };
	const struct job_verdict verdict = job_conditions_judge(&view, conditions);
	if (verdict.holds != holds || strstr(verdict.why, why) == NULL)
		fail_msg("%s: %d, \"%s\"", conditions, verdict.holds, verdict.why);
}

static void no_node_leaves_on_what_was_not_seen(void **state)
{
	begin((struct site){ 0 });
	assert_verdict(JOB_MAY_LEAVE("n2"), TRI_TRUE, "");
	begin((struct site){ .failure = FAILURE_LATE });
	assert_verdict(JOB_MAY_LEAVE("n2"), TRI_FALSE, "HAProxy n1 is not responding");
	assert_verdict(JOB_MAY_LEAVE("n1"), TRI_UNKNOWN, "HAProxy on n1 cannot be read");
	begin((struct site){ .failure = FAILURE_DENIED });
	assert_verdict(JOB_MAY_LEAVE("n2"), TRI_UNKNOWN, "HAProxy on n1 cannot be read");
}

static void no_node_leaves_during_an_outage(void **state)
{
	begin((struct site){ .is_backend_down = true });
	assert_verdict(JOB_MAY_LEAVE("n2"), TRI_FALSE, "service shop is down");
}

static void a_suspension_is_the_outage_although_no_service_was_ever_seen(void **state)
{
	begin((struct site){ .failure = FAILURE_LATE });
	assert_int_equal(judged_find(&judged, "process-suspended", "lb@n1")->severity,
			 SEVERITY_CRITICAL);
	assert_cause(&judged, judged_find(&judged, "haproxy-not-responding", "haproxy:n1"),
		     "process-suspended", "lb@n1");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_node_is_spare_that_cannot_start_haproxy),
		cmocka_unit_test(a_move_to_an_invalid_configuration_is_no_short_outage),
		cmocka_unit_test(a_file_that_the_cluster_may_mount_is_only_a_warning),
		cmocka_unit_test(no_node_leaves_on_what_was_not_seen),
		cmocka_unit_test(no_node_leaves_during_an_outage),
		cmocka_unit_test(a_suspension_is_the_outage_although_no_service_was_ever_seen),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	end();
	arena_free(arena);
	return failed;
}
