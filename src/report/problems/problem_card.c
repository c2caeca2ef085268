/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Assembles a problem's card: what is wrong, who is affected, why, and what to do. */

#include "report/problems/problem_card.h"

#include <stdio.h>
#include <string.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/activity.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/observations.h"
#include "model/problem.h"
#include "model/reason.h"
#include "model/remedy.h"
#include "report/problems/author.h"
#include "report/problems/shared_ack.h"
#include "report/tables/table.h"
#include "report/tables/words.h"

/* An event this much older than a problem is of an earlier one. */
#define BEGIN_MS INT64_C(600000)
/* That of a new complaint. systemd's report of a failure has less. */
#define EXPLAINING_SCORE (QUOTE_SCORE_NEW_WARNING + QUOTE_SCORE_STEP)

static const char *problem_card_ack_words(const char *by, int64_t until_ms, int64_t now_ms,
					  struct arena *arena)
{
	const bool is_soon = until_ms - now_ms < CLOCK_DAY_MS;
	return arena_printf(arena, "ack by %s until %s", text_if_empty(by, "an operator"),
			    CLOCK_LOCAL(until_ms, is_soon ? CLOCK_MINUTES : CLOCK_DATE_MINUTES));
}

const char *problem_card_known(const struct item *item, int64_t now_ms, struct arena *arena)
{
	if (item->is_acked && item->lead == PROBLEM_NO_CAUSE)
		return "acknowledged";
	if (item->is_acked) {
		const struct problem *lead = &item->problems->items[item->lead];
		return problem_card_ack_words(lead->acked_by, lead->acked_until_ms, now_ms, arena);
	}
	const struct shared_entry *ack;
	const enum shared_cover cover = shared_ack_find(item, now_ms, &ack);
	if (cover == SHARED_COVERS_NOT)
		return NULL;
	const char *by = ack->reason[0] == '\0'
				 ? ack->user
				 : arena_printf(arena, "%s (%s)", ack->user, ack->reason);
	const char *words = problem_card_ack_words(by, ack->until_ms, now_ms, arena);
	if (cover == SHARED_COVERS)
		return words;
	return arena_printf(arena, "%s, given at %s, possibly for an earlier incident", words,
			    CLOCK_LOCAL(ack->from_ms, CLOCK_DAY_MINUTES));
}

const char *problem_card_known_briefly(const struct item *item, int64_t now_ms)
{
	static const char *const words[] = { [SHARED_COVERS_NOT] = NULL,
					     [SHARED_MAY_COVER] = "possibly acknowledged",
					     [SHARED_COVERS] = "acknowledged" };
	const struct shared_entry *ack;
	return words[item->is_acked ? SHARED_COVERS : shared_ack_find(item, now_ms, &ack)];
}

/* Whether an event is about the subject of a problem: "batch" for "batch@node1", or its clone. */
static bool problem_card_is_of(const struct world_cluster *wc, const struct event *event,
			       const struct problem *problem)
{
	if (strcmp(event->subject, text_or(problem->about.name, problem->subject)) == 0)
		return true;
	const struct pacemaker *pacemaker = table_pacemaker(wc);
	size_t i = !problem->lacks_reason || pacemaker == NULL
			   ? CLUSTER_NONE
			   : cluster_resource_first(wc->cluster, event->subject);
	return i != CLUSTER_NONE && same_text(pacemaker->resources[pcmk_unit(pacemaker, i)].id,
					      subject_resource(&problem->about));
}

/* The logs may have been read before the problem began, and end with an earlier one. */
static bool problem_card_is_current(const struct world_cluster *wc, const struct event *event,
				    const struct problem *problem)
{
	const int64_t before_ms = problem->since_ms - event->wall_ms;
	if (!problem->lacks_reason)
		return before_ms < BEGIN_MS;
	return before_ms <= RECALLED_SLACK_MS ||
	       (wc->history != NULL &&
		recalled_reason(wc->history, event->subject, problem->about.node,
				problem->since_ms) != NULL);
}

/* The event of a log that explains why a problem began, if it is newer than `begin`; else `begin`. NULL: all was well again
 * since then. */
static const struct event *problem_card_find_begin(const struct world_cluster *wc,
						   const struct events *events,
						   const struct problem *problem,
						   const struct event *begin)
{
	int64_t well_ms = -1;
	/* The events of a group are not in the order of time. */
	for (size_t i = 0; i < events_count(events); i++) {
		const struct event *event = events_newest(events, i);
		if (event->part == EVENT_SEEN || !problem_card_is_of(wc, event, problem))
			continue;
		if (event->severity == SEVERITY_OK && event->wall_ms > well_ms)
			well_ms = event->wall_ms;
		if (event_is_logged(event) && events_can_explain(problem, event->logged) &&
		    event_statement(event).why != NULL &&
		    problem_card_is_current(wc, event, problem) &&
		    (begin == NULL || event->wall_ms > begin->wall_ms))
			begin = event;
	}
	return begin == NULL || begin->wall_ms <= well_ms ? NULL : begin;
}

/* The reason why a problem has begun, from the nodes' logs; or NULL. */
static const char *problem_card_why(const struct world_cluster *wc, const struct problem *problem,
				    struct arena *arena)
{
	if (!events_can_explain(problem, TIMELINE_KIND_COUNT))
		return NULL;
	const struct event *begin = problem_card_find_begin(wc, wc->events, problem, NULL);
	begin = problem_card_find_begin(wc, wc->logged, problem, begin);
	return begin == NULL ? NULL : arena_strdup(arena, event_statement(begin).why);
}

const char *problem_card_location(const struct world_cluster *wc, const struct remedy_step *step,
				  char *out, size_t size)
{
	const struct snapshot *snapshot = wc->snapshot;
	size_t i = 0;
	if (step == NULL || wc->world == NULL || !remedy_needs_node(snapshot, step))
		return NULL;
	while (i < snapshot->source_count && snapshot->sources[i].section_kind != SECTION_PACEMAKER)
		i++;
	const struct snapshot_source *source =
		i == snapshot->source_count ? NULL : &snapshot->sources[i];
	if (source != NULL && source->host != NULL)
		snprintf(out, size, "on %s", source->host);
	else if (wc->world->count < 2)
		return NULL;
	else if (source != NULL && strcmp(source->kind, "local") == 0)
		snprintf(out, size, "on this host");
	else
		snprintf(out, size, "on a node of %s", wc->name);
	return out;
}

static const char *problem_card_by(const struct world_cluster *wc, size_t index,
				   struct arena *arena)
{
	const struct remedy_step *step = problem_command_step(&wc->problems->items[index]);
	return step == NULL || step->kind == REMEDY_INSPECT ? NULL : author_text(wc, index, arena);
}

/* Whether the command undoes the work of `by` (NULL: of nobody). */
static bool problem_card_undoes(const struct problem *problem, const char *by)
{
	return by != NULL && problem_command_step(problem)->note == NULL;
}

const char *problem_card_step(const struct world_cluster *wc, size_t index, struct arena *arena)
{
	return problem_card_undoes(&wc->problems->items[index], problem_card_by(wc, index, arena))
		       ? "undo"
		       : "next";
}

/* The note after a problem's command, or NULL. */
static const char *problem_card_note(const struct world_cluster *wc, const struct problem *problem,
				     bool is_in_doubt, struct arena *arena)
{
	char location[128];
	const struct remedy_step *step = problem_command_step(problem);
	if (step == NULL)
		return NULL;
	const char *where = problem_card_location(wc, step, location, sizeof(location));
	if (is_in_doubt && where != NULL)
		return arena_printf(arena, "if unintended, %s", where);
	if (is_in_doubt)
		return "if unintended";
	return where == NULL ? step->note : arena_strdup(arena, where);
}

/* Whether a change, a logged complaint, the incident or the path explains what the examination of a
 * host does not. */
static bool problem_card_is_explained(const struct item *item)
{
	const struct path *path = item->problems->path;
	const struct live_incident *incident = item->incident;
	if (incident == NULL)
		incident = live_incident_of(item->problems, item->cause);
	const struct quotes *quotes = &item->cause->quotes;
	if (item->cause->change != NULL ||
	    (quotes->count > 0 && quotes->items[0].score >= EXPLAINING_SCORE) ||
	    (incident != NULL && (incident->location.is_explained || incident->is_waiting)))
		return true;
	const char *backend = item->cause->about.proxy;
	const uint32_t service = path_service(path, backend);
	const uint32_t root = service == PATH_NONE ? PATH_NONE : path_root_cause(path, service);
	return path_has_fault(path, root, FAULT_READ_ONLY);
}

static const char *problem_card_explain(const struct world_cluster *wc, const struct item *item,
					bool is_brief, struct arena *arena)
{
	if (item->is_recovering)
		return headline_summary(item->incident, arena);
	const char *logged = problem_card_why(wc, item->cause, arena);
	/* Saved files and recordings have no hosts to examine. */
	if (logged != NULL || wc->snapshot->service_count == 0 || problem_card_is_explained(item))
		return logged;
	if (!is_brief)
		return reason_unknown_text(item->cause->reason, arena);
	/* "The log does not say why" would stand above its lines. */
	return observations_has_quote(item->cause) || item->cause->excerpt_count > 0
		       ? NULL
		       : reason_unknown_summary(item->cause->reason, arena);
}

static void problem_card_add_steps(struct problem_card *card, const struct world_cluster *wc,
				   const struct item *item, struct arena *arena)
{
	const bool is_held = item->incident != NULL && item->incident->is_waiting &&
			     item->incident->location.depth > DEPTH_SERVERS && !item->is_recovering;
	if (item->lead == PROBLEM_NO_CAUSE || is_held) {
		card->step = "next";
		card->otherwise = item_has_recovery(item)
					  ? "wait while holter confirms the recovery"
					  : "wait while holter checks whether this has ended";
		return;
	}
	const struct problem *problem = &wc->problems->items[item->lead];
	const char *otherwise = problem_otherwise_is_generic(problem)
					? NULL
					: arena_strdup(arena, PROBLEM_OTHERWISE(problem));
	if (problem_command(problem) == NULL && otherwise == NULL)
		return;
	card->undoes = problem_card_undoes(problem, card->by);
	card->step = card->undoes ? "undo" : "next";
	card->note = problem_card_note(
		wc, problem, card->undoes && !author_find(wc, item->lead, arena).is_intended,
		arena);
	card->command = remedy_shown_line(wc->cluster, problem_command_step(problem), arena);
	card->otherwise = otherwise;
	card->otherwise_command =
		remedy_shown_line(wc->cluster, problem_otherwise_step(problem), arena);
}

/* The statement of an UNCLEAN node goes on with the state of its fencing, so only the timing is missing. */
static void problem_card_move_fencing(struct problem_card *card, const struct item *item,
				      struct arena *arena)
{
	const struct running_transition *transition = item->problems->transition;
	const char *timing = NULL;
	if (transition != NULL && transition->awaited.resource == NULL &&
	    same_text(transition->awaited.node, item->cause->about.name))
		timing = activity_statement(transition, arena).reason;
	if (item->is_current)
		card->cluster =
			text_or(card->statement.also.count > 0 ? card->statement.whys : NULL,
				card->statement.why);
	if (item->is_current && timing != NULL)
		card->cluster = arena_printf(arena, "%s (%s)", card->cluster, timing);
	card->statement.why = card->statement.whys = NULL;
}

/* An incident keeps its cause's evidence, but only a current problem has the results of steps. */
static struct observations problem_card_observe(const struct item *item, int64_t now_ms,
						struct arena *arena)
{
	struct problem cause = *item->cause;
	cause.statement = item_statement(item);
	if (item->lead != PROBLEM_NO_CAUSE) {
		cause.excerpts = item->problems->items[item->lead].excerpts;
		cause.excerpt_count = item->problems->items[item->lead].excerpt_count;
	}
	return observations_best(&cause, now_ms, arena);
}

static struct problem_card problem_card_make(const struct world_cluster *wc,
					     const struct item *item, bool is_brief, int64_t now_ms,
					     struct arena *arena)
{
	const struct problem *cause = problem_with_steps(item->cause);
	struct problem_card card = {
		.statement = item_impact_statement(item, arena),
		.users = item_impact_text(item, arena),
		.past_outage = item_impact_past(item, arena),
		.cluster = item_activity(item, arena),
		.known = problem_card_known(item, now_ms, arena),
		.why = problem_card_explain(wc, item, is_brief, arena),
		.by = item->lead == PROBLEM_NO_CAUSE ? NULL
						     : problem_card_by(wc, item->lead, arena),
		.step = "",
	};
	if (cause->id == PROBLEM_NODE_UNCLEAN && card.statement.why != NULL &&
	    item->incident != NULL)
		problem_card_move_fencing(&card, item, arena);
	if (!item->is_recovering)
		card.observed = problem_card_observe(item, now_ms, arena);
	if (!clock_stands())
		problem_card_add_steps(&card, wc, item, arena);
	return card;
}

struct problem_card problem_card(const struct world_cluster *wc, const struct item *item,
				 int64_t now_ms, struct arena *arena)
{
	return problem_card_make(wc, item, false, now_ms, arena);
}

/* Whether Pacemaker is repairing the fault in good time, so that no step is needed yet. An operator's
 * own change is no fault, and a fencing can need help at any moment. */
static bool problem_card_is_being_recovered(const struct problem_card *card,
					    const struct item *item)
{
	const struct running_transition *transition =
		running_transition_of(item->problems, item->lead);
	if (transition == NULL || card->cluster == NULL || card->by != NULL)
		return false;
	const struct awaited_action *action = &transition->awaited;
	return action->resource != NULL && !action->is_overdue && !action->is_retry;
}

/* Whether two commands differ in more than their targets, such as in a value to set. */
static bool problem_card_has_other_values(const struct remedy_step *first,
					  const struct remedy_step *other)
{
	if (first->words.count != other->words.count)
		return true;
	for (size_t i = 0; i < first->words.count; i++) {
		const char *word = other->words.items[i];
		if (!same_text(word, first->words.items[i]) && !same_text(word, other->node) &&
		    !text_contains(other->target, word))
			return true;
	}
	return false;
}

static bool problem_card_is_repeat(const struct remedy_step *first, const struct remedy_step *other)
{
	if (first->kind != other->kind || problem_card_has_other_values(first, other))
		return false;
	if (first->kind == REMEDY_ACT)
		return first->action == other->action;
	return first->kind == REMEDY_MANUAL && first->task == other->task &&
	       first->words.count > 0 && !same_or_none(first->node, other->node);
}

/* Steps that only repeat the first one elsewhere are named by their targets. */
static void problem_card_fold_steps(struct problem_card *card, const struct problem *problem,
				    struct arena *arena)
{
	const struct remedy_step *first = problem_command_step(problem);
	const struct remedy_step *second = problem_otherwise_step(problem);
	struct name_list targets = name_list_new(3, " and ");
	if (first == NULL || second == NULL || !problem_card_is_repeat(first, second))
		return;
	for (size_t i = 1; i < problem->steps.count; i++) {
		const struct remedy_step *step = &problem->steps.items[i];
		const char *target =
			same_or_none(first->target, step->target) ? step->node : step->target;
		if (target == NULL || !problem_card_is_repeat(first, step))
			break;
		name_list_add(&targets, target);
	}
	const char *names = name_list_take(&targets, arena);
	if (targets.count == 0)
		return;
	card->otherwise = arena_printf(arena, "then do the same for %s", names);
	card->otherwise_command = NULL;
}

/* Leaves out what the card says already, or what belongs to another moment. */
static void problem_card_drop_repeats(struct problem_card *card, const struct item *item)
{
	if (item->cause->id == PROBLEM_FENCING_PENDING)
		card->cluster = NULL;
	if (item->cause->id == PROBLEM_TRANSITION_RUNNING && card->cluster != NULL &&
	    item->problems->transition->awaited.is_overdue)
		card->statement.why = NULL;
	if (item->cause->id == PROBLEM_NODE_STANDBY && card->cluster != NULL)
		card->statement.then = NULL;
	if (item->incident != NULL && item->incident->phase == LIVE_RECOVERING &&
	    !item->cause->over)
		card->observed.count = 0;
	/* The log records come first, and the change is the difference that matters. */
	while (item->cause->change != NULL && card->observed.count > 0 &&
	       !card->observed.items[card->observed.count - 1].is_log)
		card->observed.count--;
}

struct problem_card problem_card_brief(const struct world_cluster *wc, const struct item *item,
				       int64_t now_ms, struct arena *arena)
{
	struct problem_card card = problem_card_make(wc, item, true, now_ms, arena);
	problem_card_drop_repeats(&card, item);
	if (clock_stands() || item->lead == PROBLEM_NO_CAUSE)
		return card;
	problem_card_fold_steps(&card, &item->problems->items[item->lead], arena);
	if (problem_card_is_being_recovered(&card, item)) {
		card.step = "next";
		card.otherwise = card.cluster;
		card.cluster = card.command = card.note = card.otherwise_command = NULL;
	}
	if (card.by != NULL && author_find(wc, item->lead, arena).is_blank)
		card.by = NULL;
	return card;
}
