/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats the confirmation text of an action, with its warnings, steps, undo and effects. */

#include "actions/text.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "actions/commands/back.h"
#include "actions/commands/command.h"
#include "actions/dialect/equivalent.h"
#include "actions/interruption/forecast.h"
#include "actions/run.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/statement.h"

#define LINE_SIZE 1024

/* This many similar steps or more share one line. */
#define FOLD_FROM 3

static PRINTF_LIKE(4, 5) void text_add(const struct plan *plan, struct vec *lines,
				       enum severity severity, const char *fmt, ...)
{
	char text[LINE_SIZE];
	char clean[LINE_SIZE * 3];
	TEXT_FORMAT(text, fmt);
	VEC_ADD(lines, struct action_line, .severity = severity,
		.text = arena_strdup(plan->arena, text_clean(text, clean, sizeof(clean))));
}

static const char *text_step_command(const struct plan *plan, const struct equivalents *in,
				     const struct step *step, char out[static LINE_SIZE])
{
	const struct step shown = equivalent_step(in, step, plan->arena);
	return step_command_text(&shown, out, LINE_SIZE);
}

static bool text_has_equivalent(const struct plan *plan, const struct equivalents *in)
{
	for (size_t i = 0; i < plan->steps.count; i++) {
		if (equivalent_argv(in, plan_step(plan, i), plan->arena) != NULL)
			return true;
	}
	return false;
}

static void text_add_step(const struct plan *plan, const struct equivalents *in, size_t i,
			  struct vec *lines)
{
	char command[LINE_SIZE];
	char text[LINE_SIZE];
	const struct step *step = plan_step(plan, i);
	if (step->kind == STEP_WAIT && step->limit_ms == 0)
		text_add(plan, lines, SEVERITY_INFO, "  %zu. %s", i + 1, step->text);
	else if (step->kind == STEP_WAIT)
		text_add(plan, lines, SEVERITY_INFO, "  %zu. %s (up to %llds%s)", i + 1, step->text,
			 (long long)(step->limit_ms / 1000), step->go_on ? "" : ", then abort");
	else
		text_add(plan, lines, SEVERITY_INFO, "  %zu. %s: %s", i + 1,
			 plan_step_text(step, text, sizeof(text)),
			 step->kind == STEP_SOCKET ? step->line
						   : text_step_command(plan, in, step, command));
}

/* Returns how many steps from `first` on share a line: 1, or at least FOLD_FROM. */
static size_t text_count_alike(const struct plan *plan, size_t first)
{
	const char *many = plan_step(plan, first)->many;
	size_t end = first + 1;
	while (end < plan->steps.count && same_text(plan_step(plan, end)->many, many))
		end++;
	return end - first < FOLD_FROM ? 1 : end - first;
}

static void text_add_steps(const struct plan *plan, const struct equivalents *in, struct vec *lines)
{
	size_t alike;
	if (text_has_equivalent(plan, in))
		text_add(plan, lines, SEVERITY_UNKNOWN,
			 "Steps (%s equivalents; holter runs Pacemaker's own tools)",
			 dialect_name(in->dialect));
	else if (plan->steps.count > 0)
		text_add(plan, lines, SEVERITY_UNKNOWN, "Steps");
	for (size_t i = 0; i < plan->steps.count; i += alike) {
		alike = text_count_alike(plan, i);
		if (alike == 1)
			text_add_step(plan, in, i, lines);
		else
			text_add(plan, lines, SEVERITY_INFO, "  %zu-%zu. %s (%zu steps)", i + 1,
				 i + alike, plan_step(plan, i)->many, alike);
	}
}

/* Lists the steps that share a line one by one. */
static void text_add_folded(const struct plan *plan, const struct equivalents *in,
			    struct vec *lines)
{
	size_t alike;
	bool any = false;
	for (size_t i = 0; i < plan->steps.count; i += alike) {
		alike = text_count_alike(plan, i);
		if (alike > 1 && !any)
			text_add(plan, lines, SEVERITY_UNKNOWN, "All steps");
		any = any || alike > 1;
		for (size_t k = 0; alike > 1 && k < alike; k++)
			text_add_step(plan, in, i + k, lines);
	}
}

/* The most names in one line. */
#define NAMED          3
#define SERVICES_NAMED 24

/* Adds one line for several names: "6 stop: a, b, c and 3 more". */
static void text_list_add_line(struct name_list *list, const struct plan *plan, const char *verb,
			       struct vec *lines)
{
	const char *names = name_list_take(list, plan->arena);
	text_add(plan, lines, SEVERITY_INFO, "  %zu %s: %s", list->count, verb, names);
}

/* Whether two changes differ only in resource and node. */
static bool text_is_alike(const struct preview_change *a, const struct preview_change *b)
{
	return strcmp(a->action.action, b->action.action) == 0 && a->phase == b->phase &&
	       a->anyway == b->anyway && !a->action.blocked && !b->action.blocked;
}

static void text_add_change(const struct plan *plan, const struct preview_change *change,
			    struct vec *lines)
{
	char text[LINE_SIZE];
	text_add(plan, lines, change->action.blocked ? SEVERITY_WARNING : SEVERITY_INFO, "  %s%s",
		 preview_change_text(change, text, sizeof(text)),
		 change->anyway && !change->action.blocked ? " (already pending)" : "");
}

/* Returns the verb for several resources: "are promoted". */
static const char *text_plural_verb(const struct plan *plan, const struct preview_change *change)
{
	static const struct {
		const char *action;
		const char *many;
	} words[] = {
		{ "stop", "stop" },
		{ "start", "start" },
		{ "move", "move" },
		{ "migrate", "move" },
		{ "promote", "are promoted" },
		{ "demote", "are demoted" },
		{ "restart", "restart" },
		{ "recover", "are recovered" },
	};
	const char *many = change->action.action;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (strcmp(words[i].action, change->action.action) == 0)
			many = words[i].many;
	}
	return change->anyway ? arena_printf(plan->arena, "%s (already pending)", many) : many;
}

/* Adds a common line for the change `at` and similar later ones, if they are enough, and marks them in `folded`. */
static void text_fold_alike(const struct plan *plan, const struct preview *preview, size_t at,
			    bool *folded, struct vec *lines)
{
	const struct preview_change *change = preview_change_at(preview, at);
	struct name_list list = name_list_new(NAMED, NULL);
	for (size_t i = at; i < preview->changes.count; i++) {
		if (!preview_change_at(preview, i)->is_support &&
		    text_is_alike(preview_change_at(preview, i), change))
			name_list_add(&list, preview_change_at(preview, i)->action.resource);
	}
	if (list.count < FOLD_FROM) {
		name_list_done(&list);
		return;
	}
	for (size_t i = at; i < preview->changes.count; i++)
		folded[i] = folded[i] || text_is_alike(preview_change_at(preview, i), change);
	text_list_add_line(&list, plan, text_plural_verb(plan, change), lines);
}

static void text_add_fencing(const struct plan *plan, const struct preview *preview,
			     const struct preview_fencing *fencing, struct vec *lines)
{
	const char *node = fencing->fencing.node;
	const char *reason = fencing->fencing.reason;
	struct span span;
	text_add(plan, lines, SEVERITY_WARNING, "  %s: %s%s%s", node, fencing->fencing.task,
		 fencing->anyway ? " (already pending)" : "",
		 reason == NULL ? "" : arena_printf(plan->arena, " (%s)", reason));
	size_t seen = durations_fencing(&preview->durations, node, &span);
	if (seen > 0)
		text_add(plan, lines, SEVERITY_INFO,
			 "  fencing takes about %llds, based on %zu recorded event%s",
			 span.likely_ms < 1500 ? 1 : (long long)(span.likely_ms + 500) / 1000, seen,
			 text_plural(seen));
}

static void text_add_changes(const struct plan *plan, const struct preview *preview,
			     struct vec *lines, struct vec *single)
{
	unsigned phase = 0;
	bool *folded = arena_array(plan->arena, preview->changes.count + 1, sizeof(*folded));
	text_add(plan, lines, SEVERITY_UNKNOWN, "Effects (computed by Pacemaker's scheduler)");
	VEC_FOREACH (const struct preview_fencing, fencing, &preview->fencing)
		text_add_fencing(plan, preview, fencing, lines);
	for (size_t i = 0; i < preview->changes.count; i++) {
		const struct preview_change *change = preview_change_at(preview, i);
		if (change->phase != phase)
			text_add(plan, lines, SEVERITY_INFO, "  then");
		phase = change->phase;
		folded[i] = folded[i] || change->is_support;
		if (!folded[i] && !change->action.blocked)
			text_fold_alike(plan, preview, i, folded, lines);
		text_add_change(plan, change, folded[i] ? single : lines);
	}
	if (preview->changes.count + preview->fencing.count == 0)
		text_add(plan, lines, SEVERITY_INFO,
			 preview->unrecovered > 0 ? "  nothing is recovered"
			 : plan->unseen ? "  no resource is expected to start, stop or move"
					: "  no resource starts, stops or moves");
}

/* Adds the addresses that stop, or those that move. */
static void text_add_addresses(const struct plan *plan, const struct preview *preview, bool stop,
			       struct vec *lines, struct vec *single)
{
	struct name_list list = name_list_new(NAMED, NULL);
	VEC_FOREACH (const struct preview_address, a, &preview->addresses) {
		if ((a->to == NULL) == stop)
			name_list_add(&list, a->address);
	}
	bool many = list.count >= FOLD_FROM;
	VEC_FOREACH (const struct preview_address, a, &preview->addresses) {
		if ((a->to == NULL) == stop)
			text_add(plan, many ? single : lines, SEVERITY_INFO,
				 "  VIP %s: from %s to %s", a->address, text_or(a->from, "nowhere"),
				 text_or(a->to, "nowhere"));
	}
	if (many)
		text_list_add_line(&list, plan, stop ? "VIPs stop" : "VIPs move", lines);
	name_list_done(&list);
}

/* Adds a backend, or for several that lose as many servers a common line at the first of them. */
static void text_add_backend(const struct plan *plan, const struct preview *preview, size_t at,
			     struct vec *lines, struct vec *single)
{
	const struct preview_backend *items = preview->backends.items;
	const struct preview_backend *backend = &items[at];
	struct name_list list = name_list_new(NAMED, NULL);
	struct map named = { 0 }; /* several HAProxys have the same backend */
	size_t before = 0;
	for (size_t i = 0; i < preview->backends.count; i++) {
		if (items[i].lost != backend->lost || items[i].left != backend->left)
			continue;
		before += i < at;
		if (map_add_or_get(&named, items[i].service, i) == i)
			name_list_add(&list, items[i].service);
		/* Only the first of them needs the whole list. */
		if (before > 0 && list.count >= FOLD_FROM)
			break;
	}
	map_done(&named);
	bool many = list.count >= FOLD_FROM;
	size_t all = backend->lost + backend->left;
	text_add(plan, many ? single : lines, SEVERITY_INFO,
		 "  backend %s loses %zu of %zu servers (HAProxy %s%s)%s", backend->backend,
		 backend->lost, all, backend->node == NULL ? "" : "on ",
		 text_or(backend->node, backend->instance),
		 backend->on_backup ? "; its backup servers take over" : "");
	if (many && before == 0)
		text_list_add_line(&list, plan,
				   arena_printf(plan->arena, "backends lose %zu of %zu servers",
						backend->lost, all),
				   lines);
	name_list_done(&list);
}

/* Adds a line for the services that are known to need a backend that goes down, or for those that probably do. */
static void text_add_dependents(const struct plan *plan, const struct preview *preview,
				bool probable, struct vec *lines)
{
	const char **services = arena_array(plan->arena, preview->dependents.count, sizeof(char *));
	struct names names = { services, 0 };
	const char *needs = NULL;
	VEC_FOREACH (const struct preview_dependent, dependent, &preview->dependents) {
		if (dependent->probable != probable)
			continue;
		services[names.count++] = dependent->service;
		needs = same_or_any(needs, dependent->needs) ? dependent->needs : "these backends";
	}
	if (needs == NULL)
		return;
	const char *who = statement_list_names(&names, names.count, plan->arena);
	if (probable)
		text_add(plan, lines, SEVERITY_WARNING, "  may fail without %s: %s", needs, who);
	else
		text_add(plan, lines, SEVERITY_CRITICAL, "  will fail without %s: %s", needs, who);
}

/* Beside an outage of its whole service, a server that stops is a detail. */
static void text_add_lags(const struct plan *plan, const struct preview *preview, struct vec *lines,
			  struct vec *single)
{
	size_t count = 0;
	for (size_t i = 0; i < preview->lags.count; i++) {
		const struct check_lag *lag = &preview->lags.items[i];
		const bool is_detail = lag->cause == LAG_SERVER_STOPS &&
				       preview_find_outage(&preview->traffic, lag->backend) != NULL;
		count += !is_detail;
		text_add(plan, is_detail || count > NAMED ? single : lines, SEVERITY_WARNING,
			 "  %s", check_lag_text(lag, plan->arena));
	}
	if (count > NAMED)
		text_add(plan, lines, SEVERITY_WARNING, "  and %zu more", count - NAMED);
}

static void text_add_traffic(const struct plan *plan, const struct preview *preview,
			     struct vec *lines, struct vec *single)
{
	if (preview->backends.count + preview->addresses.count + preview->balancers.count > 0 ||
	    preview->lags.count + preview->traffic.count > 0)
		text_add(plan, lines, SEVERITY_UNKNOWN, "Traffic impact");
	if (preview->traffic.count > 0)
		text_add(plan, lines, SEVERITY_INFO, "  %zu service%s down", preview->traffic.count,
			 preview->traffic.count == 1 ? " goes" : "s go");
	text_add_addresses(plan, preview, true, lines, single);
	text_add_addresses(plan, preview, false, lines, single);
	VEC_FOREACH (const struct preview_balancer, balancer, &preview->balancers)
		text_add(plan, lines, SEVERITY_INFO,
			 "  HAProxy on %s stops, including all its frontends", balancer->node);
	for (size_t i = 0; i < preview->backends.count; i++)
		text_add_backend(plan, preview, i, lines, single);
	text_add_lags(plan, preview, lines, single);
	text_add_dependents(plan, preview, false, lines);
	text_add_dependents(plan, preview, true, lines);
}

/* Adds the services that the undo would interrupt once more. */
static void text_add_again(const struct plan *plan, const struct preview *preview,
			   struct vec *lines)
{
	const struct interruption *again = preview->again.items;
	char text[LINE_SIZE];
	if (preview->back_skipped)
		text_add(plan, lines, SEVERITY_INFO,
			 "  downtime during the undo is unknown: too many actions to simulate");
	for (size_t at = 0; at < preview->undo_traffic.count;)
		text_add(plan, lines, SEVERITY_INFO, "  during the undo, %s",
			 summary_outages(&preview->undo_traffic, &at, SERVICES_NAMED, plan->arena));
	for (size_t i = 0; i < preview->again.count && i < NAMED; i++)
		text_add(plan, lines, SEVERITY_INFO, "  during the undo, %s",
			 interruption_text(&again[i], text, sizeof(text)));
	if (preview->again.count > NAMED)
		text_add(plan, lines, SEVERITY_INFO, "  %zu others recover sooner",
			 preview->again.count - NAMED);
}

static void text_add_undo(const struct plan *plan, const struct equivalents *in, struct vec *lines)
{
	char command[LINE_SIZE];
	size_t count;
	const char *reason;
	if (back_is(plan))
		return;
	const struct step *undo = plan_undo(plan, plan->steps.count, plan->arena, &count, &reason);
	text_add(plan, lines, SEVERITY_UNKNOWN, "Undo");
	if (undo == NULL)
		text_add(plan, lines, SEVERITY_WARNING, "  not possible: %s", reason);
	for (size_t i = 0; i < count; i++)
		text_add(plan, lines, SEVERITY_OK, "  %s",
			 text_step_command(plan, in, &undo[i], command));
}

char *action_age_text(const struct plan *plan, int64_t now_ms, char *out, size_t size)
{
	char name[256];
	out[0] = '\0';
	if (plan->data_ms >= 0)
		snprintf(out, size, "Based on data up to %s old (%s)",
			 CLOCK_DURATION(MAX(now_ms - plan->data_ms, 0)),
			 text_clean(plan->data_of, name, sizeof(name)));
	return out;
}

char *action_changed_by(const struct cluster *cluster, char *out, size_t size)
{
	static const struct cib none;
	char text[512];
	const struct cib *cib = cluster == NULL || cluster->cib == NULL ? &none : cluster->cib;
	snprintf(text, sizeof(text), "%s (%s%son %s)", text_or(cib->update_user, "an unknown user"),
		 text_or(cib->update_client, ""), cib->update_client == NULL ? "" : " ",
		 text_or(cib->update_origin, "an unknown node"));
	return text_clean(text, out, size);
}

char *action_changed_text(const struct preview *confirmed, const struct preview *now,
			  const struct cluster *cluster, char *out, size_t size)
{
	char who[512];
	if (confirmed->epoch == now->epoch && confirmed->admin_epoch == now->admin_epoch)
		snprintf(out, size, "Resource state has changed since the preview");
	else
		snprintf(out, size,
			 "The configuration has changed since the preview, most recently by %s",
			 action_changed_by(cluster, who, sizeof(who)));
	return out;
}

const char *action_outcome_text(const struct action_result *result, struct arena *arena)
{
	static const char *const words[] = {
		[RUN_DONE] = "done, but not everywhere: ",
		[RUN_REFUSED] = "not done: ",
		[RUN_FAILED] = "failed: ",
		[RUN_DIFFERENT] = "done, but verification failed: ",
		[RUN_LATE] = "done, but verification timed out: ",
		[RUN_STOPPED] = "stopped before ",
	};
	_Static_assert(ARRAY_SIZE(words) == RUN_OUTCOME_COUNT, "words for each outcome");
	const char *text =
		result->outcome == RUN_DONE && result->text[0] == '\0'
			? "done and verified"
			: arena_printf(arena, "%s%s", words[result->outcome], result->text);
	if (result->unseen != NULL && (result->outcome == RUN_LATE || result->text[0] == '\0'))
		text = arena_printf(arena, "done, not verified: %s", result->unseen);
	if (result->measured != NULL)
		text = arena_printf(arena, "%s; %s", text, result->measured);
	return result->kept == NULL ? text : arena_printf(arena, "%s; %s", text, result->kept);
}

static bool text_harms_clients(const struct preview *preview)
{
	return preview_stops(preview) || preview->traffic.count > 0 ||
	       preview->traffic.doubt != NULL || summary_takes_long(preview);
}

enum risk action_risk(const struct plan *plan, const struct preview *preview)
{
	if (preview != NULL && preview->data_at_risk)
		return RISK_DATA;
	bool unsure = plan->warnings.count > 0 || (preview != NULL && !preview->ok);
	bool stops = preview != NULL && !plan->supposed && text_harms_clients(preview);
	bool misroutes = preview != NULL &&
			 (preview->reroutes || (plan->renews != NULL && preview->lags.count > 0));
	return (unsure || stops || misroutes) && plan->risk == RISK_LOW ? RISK_STOPS : plan->risk;
}

const char *action_sentence(const struct plan *plan)
{
	/* A command's sentence is about its own risk, not about one that only the preview found. */
	bool own = plan->risk == RISK_DATA && plan->command != NULL;
	return text_or(own ? plan->command->sentence : NULL, "data may be lost");
}

/* The longest interruptions have a line each, the others share one. */
#define TIMED_MAX 5

/* Lists the services, unless the verdict has named them all. */
static void text_add_services(const struct plan *plan, const struct preview *preview,
			      struct vec *lines)
{
	const struct traffic_impact *t = &preview->traffic;
	/* A list spells out one more name rather than say "and 1 more". */
	if (t->count < NAMED ||
	    (t->count <= NAMED + 1 && interruption_is_alike(t->outages, &t->outages[t->count - 1])))
		return;
	text_add(plan, lines, SEVERITY_UNKNOWN, "Services");
	for (size_t at = 0; at < preview->traffic.count;)
		text_add(plan, lines, SEVERITY_INFO, "  %s",
			 summary_outages(t, &at, SERVICES_NAMED, plan->arena));
}

/* Adds the length of each resource's interruption, unless the verdict has it already. */
static void text_add_interruptions(const struct plan *plan, const struct preview *preview,
				   struct vec *lines)
{
	const struct forecast *f = &preview->forecast;
	struct name_list lasting = name_list_new(NAMED, NULL);
	struct name_list shorter = name_list_new(NAMED, NULL);
	char text[LINE_SIZE];
	size_t timed = 0;
	/* Resources that stop for good are among the effects. */
	if (summary_interruptions(plan, preview) == NULL ||
	    f->count < (preview->traffic.count > 0 ? 1 : 2))
		return;
	text_add(plan, lines, SEVERITY_UNKNOWN, "Downtime, longest first");
	for (size_t i = 0; i < f->count; i++) {
		if (f->items[i].lasts)
			name_list_add(&lasting, f->items[i].service);
		else if (timed++ >= TIMED_MAX)
			name_list_add(&shorter, f->items[i].service);
		else
			text_add(plan, lines, SEVERITY_INFO, "  %s",
				 interruption_text(&f->items[i], text, sizeof(text)));
	}
	if (lasting.count > 0)
		text_list_add_line(&lasting, plan, "down afterward", lines);
	if (shorter.count > 0)
		text_list_add_line(&shorter, plan, "with shorter downtime", lines);
}

/* Adds the order of events if a service is interrupted. */
static void text_add_order(const struct plan *plan, const struct preview *preview,
			   struct vec *lines)
{
	const struct forecast *f = &preview->forecast;
	if (summary_interruptions(plan, preview) == NULL)
		return;
	if (f->order_count > 0)
		text_add(plan, lines, SEVERITY_UNKNOWN, "Sequence");
	for (size_t i = 0; i < f->order_count; i++) {
		const struct order_line *line = &f->order[i];
		if (line->at_ms < 1000)
			text_add(plan, lines, SEVERITY_INFO, "  %s%s", i == 0 ? "" : "then ",
				 line->text);
		else
			text_add(plan, lines, SEVERITY_INFO, "  after about %llds, %s",
				 (long long)(line->at_ms + 500) / 1000, line->text);
	}
}

static void text_add_warnings(const struct plan *plan, const struct preview *preview,
			      struct vec *lines)
{
	size_t warnings = preview == NULL ? 0 : preview->warnings.count;
	const char *doubt = preview == NULL ? NULL : preview->traffic.doubt;
	if (plan->warnings.count + warnings > 0 || doubt != NULL || plan->unread != NULL)
		text_add(plan, lines, SEVERITY_UNKNOWN, "Warnings");
	for (size_t i = 0; i < plan->warnings.count; i++)
		text_add(plan, lines, SEVERITY_WARNING, "  %s", plan_warning(plan, i));
	for (size_t i = 0; i < warnings; i++) {
		const char *const *items = preview->warnings.items;
		text_add(plan, lines, SEVERITY_WARNING, "  %s", items[i]);
	}
	if (doubt != NULL)
		text_add(plan, lines, SEVERITY_WARNING, "  impact unknown: %s", doubt);
	if (plan->unread != NULL)
		text_add(plan, lines, SEVERITY_WARNING, "  could not read %s", plan->unread);
}

/* Adds the lines of `of` that `in` lacks, except headings and the advice. */
static void text_add_missing(const struct plan *plan, const struct vec *of, const struct vec *in,
			     const char *word, struct vec *lines)
{
	const struct action_line *others = in->items;
	VEC_FOREACH (const struct action_line, line, of) {
		if (line->severity != SEVERITY_UNKNOWN && line->part != ACTION_ADVICE &&
		    FIND_BY(others, in->count, text, line->text) == NULL)
			text_add(plan, lines, SEVERITY_WARNING, "  %s: %s", word,
				 line->text + strspn(line->text, " "));
	}
}

void action_difference(const struct plan *plan, const struct vec *confirmed, const struct vec *now,
		       struct vec *lines)
{
	text_add_missing(plan, now, confirmed, "new", lines);
	text_add_missing(plan, confirmed, now, "gone", lines);
}

static void text_add_notes(const struct plan *plan, const struct preview *preview,
			   struct vec *lines)
{
	const struct vec *found = preview == NULL ? &(struct vec){ 0 } : &preview->notes;
	if (plan->notes.count + found->count > 0)
		text_add(plan, lines, SEVERITY_UNKNOWN, "Notes");
	for (size_t i = 0; i < plan->notes.count; i++)
		text_add(plan, lines, SEVERITY_INFO, "  %s", plan_note(plan, i));
	VEC_FOREACH (const char *const, note, found)
		text_add(plan, lines, SEVERITY_INFO, "  %s", *note);
}

/* Adds each step, its undo, and all effects. */
static void text_add_rest(const struct plan *plan, const struct preview *preview,
			  const struct equivalents *in, struct vec *lines)
{
	struct vec single = { 0 };
	if (preview != NULL)
		text_add_order(plan, preview, lines);
	if (!plan->supposed) {
		text_add_steps(plan, in, lines);
		if (plan->steps.count > 0)
			text_add_undo(plan, in, lines);
		if (preview != NULL)
			text_add_again(plan, preview, lines);
	}
	text_add_notes(plan, preview, lines);
	if (preview != NULL && preview->asked && preview->ok)
		text_add_changes(plan, preview, lines, &single);
	if (preview != NULL)
		text_add_traffic(plan, preview, lines, &single);
	if (single.count > 0)
		text_add(plan, lines, SEVERITY_UNKNOWN, "Details");
	VEC_FOREACH (const struct action_line, line, &single)
		VEC_PUSH(lines, struct action_line, *line);
	vec_done(&single);
	if (!plan->supposed)
		text_add_folded(plan, in, lines);
}

/* Sets the part of the lines from `from` on. Returns the index of the next line. */
static size_t text_set_part(struct vec *lines, size_t from, enum action_part part)
{
	struct action_line *items = lines->items;
	for (; from < lines->count; from++)
		items[from].part = part;
	return from;
}

void action_lines_in(const struct plan *plan, const struct preview *preview,
		     const struct equivalents *in, struct vec *lines)
{
	size_t at = lines->count;
	if (preview != NULL && preview->data_loss != NULL)
		text_add(plan, lines, SEVERITY_CRITICAL, "DATA LOSS: %s", preview->data_loss);
	if (plan->lasting != NULL)
		text_add(plan, lines, SEVERITY_WARNING, "%s", plan->lasting);
	if (preview != NULL) {
		enum severity severity;
		const char *summary = summary_text(plan, preview, &severity);
		text_add(plan, lines, severity, "%s", summary);
	}
	at = text_set_part(lines, at, ACTION_VERDICT);
	if (preview != NULL)
		text_add_services(plan, preview, lines);
	at = text_set_part(lines, at, ACTION_SERVICES);
	if (preview != NULL)
		text_add_interruptions(plan, preview, lines);
	at = text_set_part(lines, at, ACTION_TIMES);
	text_add_warnings(plan, preview, lines);
	at = text_set_part(lines, at, ACTION_WARNINGS);
	if (preview != NULL && preview->better != NULL) {
		text_add(plan, lines, SEVERITY_UNKNOWN, "Recommended: %s", preview->better);
		text_add(plan, lines, SEVERITY_INFO, "  %s", preview->better_gain);
	}
	at = text_set_part(lines, at, ACTION_ADVICE);
	text_add_rest(plan, preview, in, lines);
	text_set_part(lines, at, ACTION_REST);
}

void action_lines(const struct plan *plan, const struct preview *preview, struct vec *lines)
{
	action_lines_in(plan, preview, &(struct equivalents){ .dialect = DIALECT_PACEMAKER },
			lines);
}
