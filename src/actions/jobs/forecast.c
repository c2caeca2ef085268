/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts the downtime and warnings of a whole job by simulating it node by node. */

#include "actions/jobs/forecast.h"

#include <stdlib.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/interruption/forecast.h"
#include "actions/jobs/job.h"
#include "actions/jobs/values.h"
#include "actions/sandbox/feedback.h"
#include "actions/sandbox/preview.h"
#include "actions/sandbox/traffic.h"
#include "actions/summary.h"
#include "actions/text.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/placement/placement.h"
#include "model/statement.h"

/* Most services that job_forecast_total() names. */
#define NAMED 3

/* Most interruptions that a verdict names, and that are listed after it if there are more. */
#define VERDICT_NAMED 2
#define LISTED        24

/* The interruptions of a service by all nodes together. */
struct sum {
	const char *service;
	int64_t likely_ms;
	size_t times;
	bool known;
};

struct job_forecast {
	struct job_forecast_options options;
	struct arena *arena;
	char *rest; /* the nodes still to do */
	const char *node;
	struct plan *plan;
	struct preview
		*alone; /* of `plan`, on the cluster as it is now; kept until it is reported */
	const char *nodes; /* all */
	struct plan *tour_plan; /* each node leaves and returns, in one transition each; or NULL */
	struct preview *tour; /* NULL: it is unknown */
	struct map turns; /* nodes to their number in the tour */
	bool return_skipped; /* simulating the return of some node would take too long */
	struct preview_job *job;
	struct vec warnings; /* of const char * */
	struct vec sums; /* of struct sum */
	struct vec failed_over; /* of const char *: services whose primary leaves an earlier node */
};

static void job_forecast_next_node(struct job_forecast *f);

void job_forecast_free(struct job_forecast *f)
{
	if (f == NULL)
		return;
	preview_cancel(f->job);
	plan_free(f->plan);
	plan_free(f->tour_plan);
	preview_free(f->alone);
	preview_free(f->tour);
	map_done(&f->turns);
	vec_done(&f->warnings);
	vec_done(&f->sums);
	vec_done(&f->failed_over);
	arena_free(f->arena);
	free(f);
}

/* Whether two texts differ in their numbers only, such as ages. */
static bool job_forecast_is_same_text(const char *a, const char *b)
{
	static const char digits[] = "0123456789";
	while (*a != '\0' && *b != '\0') {
		size_t number = strspn(a, digits);
		size_t other = strspn(b, digits);
		if ((number > 0) != (other > 0) || (number == 0 && *a != *b))
			return false;
		a += number > 0 ? number : 1;
		b += other > 0 ? other : 1;
	}
	return *a == *b;
}

bool job_forecast_has(const char *const *known, size_t count, const char *warning)
{
	for (size_t i = 0; i < count; i++) {
		if (job_forecast_is_same_text(known[i], warning))
			return true;
	}
	return false;
}

/* Reports a node without a preview: the command cannot be tried, or has nothing to do. */
static void job_forecast_report(const struct job_forecast *f, bool known, const char *text)
{
	const struct job_foreseen foreseen = { .node = f->node, .known = known, .text = text };
	f->options.foreseen(f->options.user, &foreseen);
}

static void job_forecast_keep_warning(struct job_forecast *f, const char *text)
{
	if (!text_is_among(f->warnings.items, f->warnings.count, text))
		VEC_PUSH(&f->warnings, const char *, arena_strdup(f->arena, text));
}

const char *job_forecast_stop(const struct preview *preview, struct arena *arena)
{
	VEC_FOREACH (const struct preview_stop, stop, &preview->stopped) {
		if (!stop->meant)
			return arena_printf(arena, "%s stops and no other node takes it over",
					    stop->resource);
	}
	if (preview->traffic.count > 0 && preview->traffic.outages[0].lasts)
		return arena_printf(arena, "service %s %s down",
				    preview->traffic.outages[0].service,
				    preview->traffic.outages[0].is_uncertain ? "may go" : "goes");
	return NULL;
}

static void job_forecast_add_times(struct job_forecast *f, const struct preview *preview)
{
	for (size_t i = 0; preview->foreseen && i < preview->forecast.count; i++) {
		const struct interruption *item = &preview->forecast.items[i];
		/* The tour lacks the later transitions that promote a node after its return. */
		if (preview == f->tour && item->leader && !interruption_is_bounded(item))
			continue;
		struct sum *sums = f->sums.items;
		struct sum *sum = FIND_BY(sums, f->sums.count, service, item->service);
		if (sum == NULL) {
			sum = vec_add(&f->sums, sizeof(*sum));
			sum->service = arena_strdup(f->arena, item->service);
			sum->known = true;
		}
		sum->known = sum->known && interruption_is_timed(item);
		sum->likely_ms += item->span.likely_ms;
		sum->times += item->count;
	}
}

/* A job shows only the verdict of a preview, so this adds the names that the verdict leaves out. */
static const char *job_forecast_name_all(const struct job_forecast *f, const char *verdict,
					 const struct preview *preview)
{
	const struct forecast *forecast = &preview->forecast;
	const struct traffic_impact *traffic = &preview->traffic;
	const char **services =
		arena_array(f->arena, traffic->count + forecast->count + 1, sizeof(*services));
	struct names names = { services, 0 };
	for (size_t i = 0; i < traffic->count; i++)
		services[names.count++] = traffic->outages[i].service;
	for (size_t i = 0; i < forecast->count; i++) {
		if (!forecast->items[i].lasts &&
		    preview_find_outage(traffic, forecast->items[i].service) == NULL)
			services[names.count++] = forecast->items[i].service;
	}
	if (names.count <= VERDICT_NAMED)
		return verdict;
	return arena_printf(f->arena, "%s. Interrupted: %s", verdict,
			    statement_list_names(&names, LISTED, f->arena));
}

/* Gives `then` the outages of one transition of the tour. It borrows all of them. */
static void job_forecast_take_transition(const struct job_forecast *f, size_t at,
					 struct preview *then)
{
	const struct cluster *cluster = engine_cluster(f->options.engine);
	const struct transition **all = f->tour->transitions.items;
	then->transitions = (struct vec){ .items = &all[at], .count = 1 };
	then->forecast = preview_predict_part(f->tour, cluster, at, at + 1);
	/* The tour does not drain, so the lags are those of the node's own preview. */
	preview_predict_lags(then, f->plan, cluster);
	const struct forecast_input input = { .cluster = cluster,
					      .transitions = all,
					      .transition_count = at + 1,
					      .durations = &f->tour->durations };
	traffic_replace_outages(&then->traffic, engine_path(f->options.engine), &input, f->arena);
}

/* The node's outages in the tour, if they hit other services than in its own preview; else NULL. */
static const char *job_forecast_in_turn(const struct job_forecast *f, const struct preview *alone)
{
	const size_t turn = map_get(&f->turns, f->node);
	enum severity severity;
	summary_text(f->plan, alone, &severity);
	if (f->tour == NULL || turn == MAP_NONE || severity == SEVERITY_CRITICAL)
		return NULL;
	struct preview then = *alone;
	job_forecast_take_transition(f, 2 * turn, &then);
	for (size_t i = 0; i < then.forecast.count; i++) {
		if (!then.forecast.items[i].lasts &&
		    forecast_find(&alone->forecast, then.forecast.items[i].service) == NULL)
			return job_forecast_name_all(f, summary_text(f->plan, &then, &severity),
						     &then);
	}
	return NULL;
}

static const char *job_forecast_on_return(const struct job_forecast *f)
{
	const size_t turn = map_get(&f->turns, f->node);
	struct preview then = { .arena = f->arena, .ok = true, .foreseen = true };
	enum severity severity;
	if (f->tour == NULL || turn == MAP_NONE)
		return NULL;
	job_forecast_take_transition(f, 2 * turn + 1, &then);
	const char *verdict = summary_text(f->tour_plan, &then, &severity);
	return severity == SEVERITY_OK ? NULL : job_forecast_name_all(f, verdict, &then);
}

/* Agents set promotion scores at run time, so no simulation knows where a primary will go. */
static const char *job_forecast_add_failovers(struct job_forecast *f, const char *text,
					      const struct forecast *own)
{
	const struct cluster *cluster = engine_cluster(f->options.engine);
	struct vec again = { 0 };
	VEC_FOREACH (const char *const, service, &f->failed_over) {
		const size_t unit = cluster_resource_first(cluster, *service);
		if (unit != CLUSTER_NONE &&
		    placement_role(cluster, unit, f->node) == PCMK_ROLE_UNPROMOTED)
			VEC_PUSH(&again, const char *, *service);
	}
	if (again.count > 0)
		text = arena_printf(
			f->arena, "%s. If promoted here by then, %s will fail over again", text,
			statement_list_names(&(struct names){ again.items, again.count }, NAMED,
					     f->arena));
	vec_done(&again);
	for (size_t i = 0; i < own->count; i++) {
		if (own->items[i].leader)
			VEC_PUSH(&f->failed_over, const char *,
				 arena_strdup(f->arena, own->items[i].service));
	}
	return text;
}

static void job_forecast_report_preview(struct job_forecast *f, const struct preview *preview)
{
	struct vec lines = { 0 };
	if (!preview->ok) {
		job_forecast_report(f, false, preview->error.text);
		return;
	}
	const size_t reported = f->warnings.count;
	for (size_t i = 0; i < f->plan->warnings.count; i++)
		job_forecast_keep_warning(f, plan_warning(f->plan, i));
	VEC_FOREACH (const char *, warning, &preview->warnings)
		job_forecast_keep_warning(f, *warning);
	const char *on_return = job_forecast_on_return(f);
	const char *doubt =
		f->options.returns
			? feedback_doubt_return(preview, f->plan, engine_cluster(f->options.engine),
						f->node, f->arena)
			: NULL;
	if (doubt != NULL)
		on_return = on_return == NULL ? arena_printf(f->arena, "Impact unknown: %s", doubt)
					      : arena_printf(f->arena, "%s; %s", on_return, doubt);
	if (preview->traffic.doubt != NULL || doubt != NULL)
		job_forecast_keep_warning(f, JOB_IMPACT_UNKNOWN);
	action_lines(f->plan, preview, &lines);
	const struct action_line *first = lines.items;
	const char *verdict = lines.count == 0 ? "no resources stop" : first->text;
	const char *const *all = f->warnings.items;
	const char *text = text_or(job_forecast_in_turn(f, preview),
				   job_forecast_name_all(f, verdict, preview));
	const struct job_foreseen foreseen = {
		.node = f->node,
		.known = true,
		.text = job_forecast_add_failovers(f, text, &preview->forecast),
		.on_return = on_return,
		.stops = job_forecast_stop(preview, f->arena),
		.warnings = all == NULL ? NULL : all + reported,
		.warning_count = f->warnings.count - reported,
	};
	f->options.foreseen(f->options.user, &foreseen);
	vec_done(&lines);
}

static struct plan *job_forecast_plan(struct job_forecast *f, const char *node, struct error *err)
{
	struct job_values values = { .arena = f->arena };
	const struct job_stage stage = { .kind = JOB_DO, .words = f->options.command };
	struct command_input input = { .cluster = engine_cluster(f->options.engine),
				       .fixes = f->options.fixes,
				       .now_ms = clock_wall_ms() };
	job_value_set(&values, JOB_NODE, node);
	bool ok = job_command(&stage, &values, f->arena, &input, err);
	job_values_done(&values);
	return ok ? command_plan(&input, err) : NULL;
}

static void job_forecast_try_plan(struct job_forecast *f, const struct plan *plan,
				  preview_done_fn done)
{
	const struct source *source = engine_source(f->options.engine, SECTION_PACEMAKER, NULL);
	f->job = NULL;
	struct preview_job *job =
		preview_start(f->options.io, source, engine_recording(f->options.engine), plan,
			      engine_cluster(f->options.engine), done, f);
	if (job != NULL)
		f->job = job;
}

static void job_forecast_add_transition(struct plan *tour, const char *node,
					const struct step *steps, size_t count)
{
	const struct condition settled = { .kind = CONDITION_EMPTY, .name = node };
	for (size_t i = 0; i < count; i++) {
		if (steps[i].kind == STEP_TOOL)
			plan_add_steps(tour, &steps[i], 1);
	}
	plan_wait(tour, "wait for the transition", &settled, 0);
}

static void job_forecast_add_turn(struct job_forecast *f, const char *node, const struct plan *plan)
{
	size_t count;
	const char *reason;
	const struct step *undo = plan_undo(plan, plan->steps.count, plan->arena, &count, &reason);
	if (undo == NULL || !preview_asks(plan))
		return;
	map_add(&f->turns, node, f->turns.used);
	job_forecast_add_transition(f->tour_plan, node, plan->steps.items, plan->steps.count);
	job_forecast_add_transition(f->tour_plan, node, undo, count);
}

static void job_forecast_finish_node(struct job_forecast *f)
{
	job_forecast_report_preview(f, f->alone);
	if (f->tour == NULL)
		job_forecast_add_times(f, f->alone);
	preview_free(f->alone);
	f->alone = NULL;
	job_forecast_next_node(f);
}

static void job_forecast_on_tour(void *user, struct preview *preview)
{
	struct job_forecast *f = user;
	f->job = NULL;
	preview_predict(preview, f->tour_plan, engine_path(f->options.engine));
	if (preview->foreseen && preview->transitions.count == 2 * f->turns.used) {
		f->tour = preview;
		f->sums.count = 0;
		job_forecast_add_times(f, preview);
	} else {
		preview_free(preview);
	}
	job_forecast_finish_node(f);
}

static void job_forecast_try_tour(struct job_forecast *f)
{
	static const struct command tour = { .name = "tour" };
	struct error err;
	f->tour_plan = plan_of_steps(&tour, "", NULL, 0, clock_wall_ms());
	char *rest = arena_strdup(f->arena, f->nodes);
	for (const char *node; (node = strsep(&rest, " ")) != NULL;) {
		struct plan *plan = job_forecast_plan(f, node, &err);
		if (plan != NULL)
			job_forecast_add_turn(f, node, plan);
		plan_free(plan);
	}
	job_forecast_try_plan(f, f->tour_plan, job_forecast_on_tour);
}

/* The tour follows the first preview that changes something, which shows what simulating it costs. */
static void job_forecast_on_preview(void *user, struct preview *preview)
{
	struct job_forecast *f = user;
	f->job = NULL;
	preview_judge(preview, f->plan, engine_cluster(f->options.engine),
		      engine_path(f->options.engine));
	const bool wants_tour =
		f->options.returns && f->tour_plan == NULL && preview->changes.count > 0;
	f->return_skipped = f->return_skipped || (wants_tour && preview->back_skipped);
	f->alone = preview;
	if (wants_tour && !f->return_skipped)
		job_forecast_try_tour(f);
	else
		job_forecast_finish_node(f);
}

static void job_forecast_next_node(struct job_forecast *f)
{
	struct error err;
	do {
		plan_free(f->plan);
		f->plan = NULL;
		f->node = strsep(&f->rest, " ");
		if (f->node == NULL) {
			f->options.done(f->options.user);
			return;
		}
		f->plan = job_forecast_plan(f, f->node, &err);
		/* The node is in the wanted state already. */
		if (f->plan == NULL)
			job_forecast_report(f, true, err.text);
	} while (f->plan == NULL);
	job_forecast_try_plan(f, f->plan, job_forecast_on_preview);
}

struct job_forecast *job_forecast_new(const struct job_forecast_options *options, const char *nodes)
{
	struct job_forecast *f = xcalloc(1, sizeof(*f));
	f->options = *options;
	f->arena = arena_new();
	f->nodes = arena_strdup(f->arena, nodes);
	f->rest = arena_strdup(f->arena, nodes);
	return f;
}

void job_forecast_start(struct job_forecast *f)
{
	job_forecast_next_node(f);
}

const char *const *job_forecast_warnings(const struct job_forecast *f, size_t *count)
{
	*count = f->warnings.count;
	return f->warnings.items;
}

/* Unknown times come first, then the longest. */
static int job_forecast_by_time(const void *a, const void *b)
{
	const struct sum *one = a;
	const struct sum *other = b;
	return one->known != other->known ? one->known - other->known
					  : num_cmp(&other->likely_ms, &one->likely_ms);
}

const char *job_forecast_total(const struct job_forecast *f, struct arena *arena)
{
	const char *text = NULL;
	size_t count = f->sums.count;
	if (f->return_skipped)
		return "unknown (too many actions to simulate)";
	if (count == 0)
		return NULL;
	struct sum *sums = arena_copy(arena, f->sums.items, count, sizeof(*sums));
	qsort(sums, count, sizeof(*sums), job_forecast_by_time);
	for (size_t i = 0; i < count && i < NAMED; i++) {
		bool timed = sums[i].known && sums[i].likely_ms >= CLOCK_SECOND_MS;
		const char *time = CLOCK_DURATION(timed ? sums[i].likely_ms : CLOCK_SECOND_MS);
		text = arena_printf(arena, "%s %zu time%s, for %s%s",
				    arena_join(arena, text, "; ", sums[i].service), sums[i].times,
				    text_plural(sums[i].times),
				    timed           ? "about "
				    : sums[i].known ? "less than "
						    : "an unknown time",
				    sums[i].known ? time : "");
	}
	return count <= NAMED ? text
			      : arena_printf(arena, "%s; %zu more with less downtime", text,
					     count - NAMED);
}
