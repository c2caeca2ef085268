/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter check`: one line and an exit status for monitoring systems. */

#include "cli/list.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "cli/check_groups.h"
#include "cli/check_rules.h"
#include "cli/file_state.h"
#include "collectors/source.h"
#include "config/settings.h"
#include "diagnosis/review/review.h"
#include "diagnosis/wording/counted.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/rated.h"
#include "diagnosis/wording/sentence.h"
#include "engine/read_once.h"
#include "model/live_incident.h"
#include "model/reason.h"
#include "model/world.h"
#include "report/json_elements.h"
#include "report/json_unchecked.h"

#define TIMEOUT_MS 10000

/* Maximum number of sentences in the line; further problems are only counted. */
#define SENTENCES_MOST 3

/* Of more than WORLD_FEW clusters, only the worst are named and the others counted: monitoring systems cut long lines. */
#define NAMED_MOST 10

/* Problems of the same grade that share a sentence. */
struct alike {
	enum check_status grade;
	const struct problem *first;
	const struct statement **statements;
	enum likeness likeness;
	size_t count;
	size_t cap;
};

/* The result for one cluster, after its problems were filtered and regraded. */
struct verdict {
	enum check_status status;
	struct alike sentences[SENTENCES_MOST];
	const struct problem *lead; /* of the first sentence, whatever its grade; or NULL */
	size_t sentence_count;
	size_t more;
	struct arena *arena;
};

/* The order of attention. */
static const enum check_status worst_first[] = { CHECK_CRITICAL, CHECK_WARNING, CHECK_UNKNOWN,
						 CHECK_OK };

/* The results for all clusters. */
struct check {
	const struct world *world;
	const struct check_rules *rules;
	struct verdict *verdicts; /* one for each cluster */
	size_t counts[ARRAY_SIZE(worst_first)]; /* of the clusters, by their status */
	struct arena *arena;
};

static enum check_status check_severity_status(enum severity severity)
{
	static const enum check_status statuses[SEVERITY_COUNT] = {
		[SEVERITY_OK] = CHECK_OK,
		[SEVERITY_INFO] = CHECK_OK,
		[SEVERITY_UNKNOWN] = CHECK_UNKNOWN,
		[SEVERITY_WARNING] = CHECK_WARNING,
		[SEVERITY_CRITICAL] = CHECK_CRITICAL,
	};
	return statuses[severity];
}

static enum severity check_status_severity(enum check_status status)
{
	static const enum severity severities[] = {
		[CHECK_OK] = SEVERITY_OK,
		[CHECK_WARNING] = SEVERITY_WARNING,
		[CHECK_CRITICAL] = SEVERITY_CRITICAL,
		[CHECK_UNKNOWN] = SEVERITY_UNKNOWN,
	};
	return severities[status];
}

static enum check_status check_grade(const struct check_rules *rules,
				     const struct problems *problems, const struct problem *problem)
{
	return check_severity_status(check_rules_grade(rules, problems, problem));
}

/* Whether the cause of a problem is reported in its place: the cause must count, too. */
static bool check_is_consequence(const struct check_rules *rules, const struct problems *problems,
				 const struct problem *problem)
{
	return problem->cause != PROBLEM_NO_CAUSE &&
	       check_grade(rules, problems, &problems->items[problem->cause]) != CHECK_OK;
}

/* Whether a problem shares the sentence of earlier ones. */
static bool check_can_join(struct alike *alike, const struct problem *problem,
			   enum check_status grade)
{
	enum likeness likeness = sentence_compare(&alike->first->statement, &problem->statement);
	if (alike->grade != grade || strcmp(alike->first->code, problem->code) != 0 ||
	    likeness == UNLIKE || (alike->likeness != UNLIKE && alike->likeness != likeness))
		return false;
	alike->likeness = likeness;
	return true;
}

static void check_add_problem(struct verdict *verdict, const struct problem *problem,
			      enum check_status grade)
{
	size_t i = 0;
	while (i < verdict->sentence_count &&
	       !check_can_join(&verdict->sentences[i], problem, grade))
		i++;
	if (i == SENTENCES_MOST) {
		verdict->more++;
		return;
	}
	struct alike *alike = &verdict->sentences[i];
	if (i == verdict->sentence_count)
		verdict->sentences[verdict->sentence_count++] =
			(struct alike){ .grade = grade, .first = problem };
	alike->statements = arena_grow(verdict->arena, alike->statements, alike->count, &alike->cap,
				       sizeof(const struct statement *));
	alike->statements[alike->count++] = &problem->statement;
}

/* Adds the problems of one grade, in the order of their incidents. Worse grades must come first. */
static void check_add_grade(struct verdict *verdict, const struct check_rules *rules,
			    const struct problems *problems, const size_t *order,
			    enum check_status grade)
{
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *problem = &problems->items[order[i]];
		if (check_grade(rules, problems, problem) != grade)
			continue;
		if (verdict->status == CHECK_OK)
			verdict->status = grade;
		if (!check_is_consequence(rules, problems, problem) && problem != verdict->lead)
			check_add_problem(verdict, problem, grade);
	}
}

/* An incident's lead at the level of its services. Without one, its cause, which may no longer be
 * among the problems. */
static struct problem check_floor_problem(const struct problems *problems,
					  const struct live_incident *incident)
{
	struct problem p = incident->lead != PROBLEM_NO_CAUSE ? problems->items[incident->lead]
							      : incident->cause;
	p.severity = live_incident_floor(live_incident_list(problems), incident).held;
	return p;
}

static enum severity check_grade_floor(const struct check_rules *rules,
				       const struct problems *problems,
				       const struct live_incident *incident)
{
	const struct problem p = check_floor_problem(problems, incident);
	if (p.severity <= SEVERITY_INFO || (rules->honor_acks && incident->is_acked))
		return SEVERITY_OK;
	return check_rules_grade(rules, problems, &p);
}

/* Raises the status to the level of each failing service. */
static void check_apply_floor(struct verdict *verdict, const struct check_rules *rules,
			      const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *incident = &all->items[i];
		const struct live_floor floor = live_incident_floor(all, incident);
		const bool has_lead = incident->lead != PROBLEM_NO_CAUSE;
		const enum severity grade = check_grade_floor(rules, problems, incident);
		if (grade <= check_status_severity(verdict->status))
			continue;
		struct problem *cause = arena_alloc(verdict->arena, sizeof(*cause));
		*cause = check_floor_problem(problems, incident);
		verdict->status = check_severity_status(grade);
		if (floor.is_unseen)
			cause->statement.then = headline_impact(all, incident, verdict->arena);
		if (!has_lead || floor.is_unseen)
			check_add_problem(verdict, cause, verdict->status);
	}
}

/* The first incident leads even if a standing risk is more severe, but not if an option has
 * regraded anything: the user's own order then applies. */
static const struct problem *check_find_lead(const struct check_rules *rules,
					     const struct problems *problems)
{
	const struct live_incident *first = live_incident_first(problems);
	if (first == NULL || first->lead == PROBLEM_NO_CAUSE)
		return NULL;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		const enum severity grade = check_rules_grade(rules, problems, p);
		if (grade > p->severity || (grade < p->severity && i == first->lead))
			return NULL;
	}
	return &problems->items[first->lead];
}

static struct verdict check_judge(const struct world_cluster *wc, const struct check_rules *rules,
				  struct arena *arena)
{
	struct verdict verdict = { .status = CHECK_OK, .arena = arena };
	if (!snapshot_has_source(wc->snapshot)) {
		verdict.status = CHECK_UNKNOWN;
		return verdict;
	}
	const size_t *order = live_incident_order(wc->problems, arena);
	verdict.lead = check_find_lead(rules, wc->problems);
	if (verdict.lead != NULL)
		check_add_problem(&verdict, verdict.lead,
				  check_severity_status(verdict.lead->severity));
	for (size_t i = 0; worst_first[i] != CHECK_OK; i++)
		check_add_grade(&verdict, rules, wc->problems, order, worst_first[i]);
	check_apply_floor(&verdict, rules, wc->problems);
	return verdict;
}

/* Appends text without control characters and without "|", which ends the text of the line. */
static void check_append_text(struct bytes *line, const char *text)
{
	char clean[512];
	text_clean(text, clean, sizeof(clean));
	for (char *bar = strchr(clean, '|'); bar != NULL; bar = strchr(bar, '|'))
		*bar = '/';
	bytes_append_string(line, clean);
}

/* Performance data of a check, by the rules of the Monitoring Plugins:
 * 'label'=value;warn;crit;min;max, separated by blanks. */

/* A figure and its maximum; -1: unknown. */
struct figure {
	const char *label;
	int64_t value;
	int64_t most;
};

#define FIGURES 11

/* Appends " 'name/label'=value…" if the figure is known; `name` may be NULL. */
static void check_append_figure(struct bytes *line, const char *name, const struct figure *figure)
{
	char clean[128];
	if (figure->value < 0)
		return;
	/* A label must not contain quotes or an equals sign. */
	for (char *c = text_clean(text_or(name, ""), clean, sizeof(clean)); *c != '\0'; c++) {
		if (strchr("'=|", *c) != NULL)
			*c = '_';
	}
	bytes_printf(line, " '%s%s%s'=%lld;;;0", clean, name == NULL ? "" : "/", figure->label,
		     (long long)figure->value);
	if (figure->most >= 0)
		bytes_printf(line, ";%lld", (long long)figure->most);
}

/* What its services add to a problem is graded as for the status, so that the two agree. */
static enum severity check_grade_rated(const struct check_rules *rules,
				       const struct problems *problems,
				       const struct rated_problem *rated)
{
	const enum severity own =
		rated->index == PROBLEM_NO_CAUSE
			? SEVERITY_OK
			: check_rules_grade(rules, problems, &problems->items[rated->index]);
	if (rated->held == NULL || (!rated->is_bearer && own == SEVERITY_OK))
		return own;
	return severity_worse(own, check_grade_floor(rules, problems, rated->held));
}

static int64_t check_count_severity(const struct problems *problems,
				    const struct check_rules *rules, enum severity severity)
{
	struct arena *arena = arena_new();
	const struct rated_list list = rated_list(problems, arena);
	int64_t count = 0;
	for (size_t i = 0; i < list.count; i++) {
		const struct rated_problem *rated = &list.items[i];
		if (check_grade_rated(rules, problems, rated) != severity ||
		    check_is_consequence(rules, problems, rated->problem))
			continue;
		/* The line of another problem of the same severity covers this one. */
		const size_t by = rated->index == PROBLEM_NO_CAUSE
					  ? PROBLEM_NO_CAUSE
					  : problem_group_leader(problems, rated->index);
		count += by == PROBLEM_NO_CAUSE ||
			 check_grade_rated(rules, problems, &list.items[list.positions[by]]) !=
				 severity;
	}
	arena_free(arena);
	return count;
}

/* A count is unknown if the status lacks any of `parts` (enum pcmk_omitted). */
static int64_t check_count_if_listed(const struct world_cluster *wc, unsigned parts, int64_t count)
{
	const struct pacemaker *pacemaker = wc->cluster->pacemaker;
	return pacemaker != NULL && pacemaker_omits(pacemaker, parts) ? -1 : count;
}

/* Problems are counted as in the text of the check. */
static void check_get_figures(const struct world_cluster *wc, const struct check_rules *rules,
			      struct figure figures[static FIGURES])
{
	const struct cluster_counts *c = &wc->cluster->counts;
	const struct corosync *coro = wc->cluster->corosync;
	const bool haproxy = c->haproxy.servers >= 0;
	const bool checked = counted_checked(c) > 0 || c->haproxy.servers == 0;
	const int64_t online = check_count_if_listed(wc, PCMK_OMITS_NODES, c->nodes.joined);
	const int64_t unclean = check_count_if_listed(wc, PCMK_OMITS_NODES, c->nodes.unclean);
	const int64_t running =
		check_count_if_listed(wc, PCMK_OMITS_RESOURCES, c->resources.running);
	const int64_t failed = check_count_if_listed(wc, PCMK_OMITS_RESOURCES, c->resources.failed);
	const int64_t instances =
		check_count_if_listed(wc, PCMK_OMITS_INACTIVE, c->resources.instances);
	const struct figure all[] = {
		{ "nodes_online", online, c->nodes.total },
		{ "nodes_unclean", unclean, c->nodes.total },
		{ "instances_running", running, instances },
		{ "instances_failed", failed, instances },
		{ "failed_actions", c->failed_actions, -1 },
		{ "votes", coro == NULL ? -1 : coro->total_votes,
		  coro == NULL ? -1 : coro->expected_votes },
		{ "servers_up", checked ? c->haproxy.servers_up : -1, counted_checked(c) },
		{ "servers_down", checked ? c->haproxy.servers_down : -1, counted_checked(c) },
		{ "sessions", haproxy ? c->haproxy.sessions : -1, -1 },
		{ "problems_critical", check_count_severity(wc->problems, rules, SEVERITY_CRITICAL),
		  -1 },
		{ "problems_warning", check_count_severity(wc->problems, rules, SEVERITY_WARNING),
		  -1 },
	};
	_Static_assert(ARRAY_SIZE(all) == FIGURES, "there is room for each");
	memcpy(figures, all, sizeof(all));
}

/* Two problems with different reasons get a sentence each: a common one would leave out both reasons. */
static bool check_has_two_reasons(const struct alike *alike)
{
	const char *a = alike->statements[0]->reason;
	const char *b = alike->count != 2 ? NULL : alike->statements[1]->reason;
	return a != NULL && b != NULL && strcmp(a, b) != 0;
}

static void check_append_sentence(struct bytes *line, const struct statement *statement,
				  const char *code, struct arena *arena)
{
	check_append_text(line, sentence_alert(statement, NULL, arena));
	bytes_printf(line, " (%s)", code);
}

/* A failed check or an agent's summary says less than a new warning or error in the log. */
static void check_append_quote(struct bytes *line, const struct problem *p)
{
	const struct quote *best = p->quotes.items;
	if (p->quotes.count == 0 || best->score < QUOTE_SCORE_NEW_WARNING ||
	    (p->reason != NULL && p->reason->log_line != NULL) ||
	    text_contains(line->data, best->text))
		return;
	bytes_append_string(line, "; log on ");
	check_append_text(line, text_or(best->host, "this host"));
	bytes_append_string(line, ": ");
	check_append_text(line, best->text);
}

static void check_append_unchecked(struct bytes *line, const char *unchecked)
{
	if (unchecked == NULL)
		return;
	bytes_append_string(line, " (");
	check_append_text(line, unchecked);
	bytes_append_string(line, ")");
}

/* An OK line names the backend that steadily fails the largest share of its requests. */
static void check_append_failing(struct bytes *line, const struct problems *problems)
{
	const struct problem *worst = NULL;
	double most = 0;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (p->severity != SEVERITY_INFO || !p->of_clients || !p->has_no_effect || p->over)
			continue;
		const double share = p->statement.all > 0
					     ? (double)p->statement.some / (double)p->statement.all
					     : 0;
		if (share > most) {
			most = share;
			worst = p;
		}
	}
	if (worst == NULL)
		return;
	bytes_printf(line, "; %.2g%% of requests to ", most * 100);
	check_append_text(line, worst->statement.name);
	bytes_append_string(line, " fail");
}

/* It also names the first backend that has become far slower, or whose sessions end early. */
static void check_append_slow(struct bytes *line, const struct problems *problems)
{
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		const bool is_brief = p->id == PROBLEM_ANSWERS_CUT && p->statement.all <= 0;
		if ((p->id != PROBLEM_ANSWERS_SLOW && !is_brief) || p->severity != SEVERITY_INFO ||
		    !p->has_no_effect)
			continue;
		bytes_append_string(line, "; ");
		check_append_text(line, p->statement.name);
		bytes_append_string(line,
				    is_brief ? "'s sessions are ending early" : " has become slow");
		return;
	}
}

static void check_append_cluster(struct bytes *line, const struct world_cluster *wc,
				 const struct verdict *verdict, bool named)
{
	bytes_append_string(line, line->len == 0 ? "" : "; ");
	if (named) {
		check_append_text(line, wc->name);
		bytes_append_string(line, ": ");
	}
	if (verdict->status == CHECK_UNKNOWN && verdict->sentence_count == 0) {
		bytes_append_string(
			line,
			"no source found on this host and none specified (--pacemaker=ssh:HOST)");
		return;
	}
	if (verdict->sentence_count == 0) {
		const char *unchecked =
			counted_unchecked(wc->cluster, wc->problems, verdict->arena);
		counted_cluster(line, wc->cluster, false);
		check_append_failing(line, wc->problems);
		check_append_slow(line, wc->problems);
		check_append_unchecked(line, unchecked);
		return;
	}
	for (size_t i = 0; i < verdict->sentence_count; i++) {
		const struct alike *alike = &verdict->sentences[i];
		const struct statement statement =
			alike->count == 1 || check_has_two_reasons(alike)
				? alike->first->statement
				: sentence_merge(alike->statements, alike->count, alike->likeness,
						 verdict->arena);
		bytes_append_string(line, i == 0 ? "" : "; ");
		check_append_sentence(line, &statement, alike->first->code, verdict->arena);
		if (!check_has_two_reasons(alike))
			continue;
		bytes_append_string(line, "; ");
		check_append_sentence(line, alike->statements[1], alike->first->code,
				      verdict->arena);
	}
	if (verdict->more > 0)
		bytes_printf(line, "; %zu more", verdict->more);
	check_append_quote(line, verdict->sentences[0].first);
	check_append_unchecked(line, counted_blind_spots(wc->cluster, verdict->arena));
}

/* For many clusters: groups that are down, the worst clusters outside of them, and the number of the others. */
static void check_append_many(struct bytes *line, const struct check *check)
{
	const struct world *world = check->world;
	const size_t good = check->counts[CHECK_OK];
	enum mark *marks = arena_array(check->arena, world->count, sizeof(*marks));
	size_t named = 0;
	for (size_t i = 0; i < world->count; i++)
		marks[i] = mark_of_severity(check_status_severity(check->verdicts[i].status));
	const struct check_groups groups = check_groups_find(world, marks, check->arena);
	for (size_t i = 0; i < groups.count; i++) {
		bytes_append_string(line, i == 0 ? "" : "; ");
		check_append_text(line, groups.sentences[i]);
	}
	for (size_t k = 0; worst_first[k] != CHECK_OK; k++) {
		for (size_t i = 0; i < world->count && named < NAMED_MOST; i++) {
			if (check->verdicts[i].status != worst_first[k] || groups.in_sentence[i])
				continue;
			check_append_cluster(line, &world->clusters[i], &check->verdicts[i], true);
			named++;
		}
	}
	named += groups.cluster_count;
	if (world->count - good > named)
		bytes_printf(line, "; %zu more clusters are not OK", world->count - good - named);
	if (good > 0)
		bytes_printf(line, "%s%zu clusters are OK", good < world->count ? "; " : "", good);
	const char *unchecked = counted_unchecked_of_all(world, check->arena);
	if (good == world->count && unchecked != NULL)
		bytes_printf(line, " (%s)", unchecked);
}

/* Writes the texts of all clusters, the worst first. */
static void check_append_few(struct bytes *line, const struct check *check)
{
	const struct world *world = check->world;
	for (size_t k = 0; k < ARRAY_SIZE(worst_first); k++) {
		for (size_t i = 0; i < world->count; i++) {
			if (check->verdicts[i].status == worst_first[k])
				check_append_cluster(line, &world->clusters[i], &check->verdicts[i],
						     world->count > 1);
		}
	}
}

static const char *const status_words[] = {
	[CHECK_OK] = "OK",
	[CHECK_WARNING] = "WARNING",
	[CHECK_CRITICAL] = "CRITICAL",
	[CHECK_UNKNOWN] = "UNKNOWN",
};

static void check_print_text(const struct check *check, enum check_status status, const char *text)
{
	const struct world *world = check->world;
	const int64_t count = (int64_t)world->count;
	const struct figure tally[] = {
		{ "clusters_ok", (int64_t)check->counts[CHECK_OK], count },
		{ "clusters_unknown", (int64_t)check->counts[CHECK_UNKNOWN], count },
		{ "clusters_warning", (int64_t)check->counts[CHECK_WARNING], count },
		{ "clusters_critical", (int64_t)check->counts[CHECK_CRITICAL], count },
	};
	struct bytes perfdata = { 0 };
	/* The tally of many clusters comes first, because monitoring systems cut long lines. */
	for (size_t i = 0; count > WORLD_FEW && i < ARRAY_SIZE(tally); i++)
		check_append_figure(&perfdata, NULL, &tally[i]);
	for (size_t i = 0; i < world->count; i++) {
		const struct world_cluster *wc = &world->clusters[i];
		struct figure figures[FIGURES];
		check_get_figures(wc, check->rules, figures);
		for (size_t k = 0; k < FIGURES; k++)
			check_append_figure(&perfdata, count > 1 ? wc->name : NULL, &figures[k]);
	}
	printf("CLUSTER %s: %s |%s\n", status_words[status], text, text_or(perfdata.data, ""));
	bytes_done(&perfdata);
}

/* Spelled like a severity: "critical". */
static const char *check_status_name(enum check_status status)
{
	return severity_name(check_status_severity(status));
}

static void check_emit_cluster(struct emitter *e, const struct world_cluster *wc,
			       const struct check_rules *rules, enum check_status status)
{
	struct figure figures[FIGURES];
	check_get_figures(wc, rules, figures);
	emit_open(e, NULL, '{', false);
	emit_text(e, "name", wc->name);
	emit_text(e, "status", check_status_name(status));
	struct arena *arena = arena_new();
	const struct rated_list list = rated_list(wc->problems, arena);
	for (size_t i = json_list(e, "problems"); json_next(e, &i, list.count);) {
		const enum severity grade = check_grade_rated(rules, wc->problems, &list.items[i]);
		emit_text(e, "status", check_status_name(check_severity_status(grade)));
		emit_problem(e, &list.items[i]);
	}
	arena_free(arena);
	json_unchecked_emit(e, wc->cluster, wc->problems);
	emit_texts(e, "rules_skipped", wc->problems->skipped, wc->problems->skipped_count);
	emit_open(e, "figures", '{', false);
	for (size_t i = 0; i < FIGURES; i++)
		emit_number(e, figures[i].label, figures[i].value);
	emit_close(e);
	emit_close(e);
}

/* Schema holter-check/1, documented in doc/holter-check.1. `check` is NULL after an error. */
static void check_print_json(const struct check *check, enum check_status status, const char *text)
{
	struct emitter e = json_begin(stdout, "holter-check/1");
	emit_text(&e, "status", check_status_name(status));
	emit_text(&e, "text", text);
	emit_open(&e, "clusters", '[', false);
	for (size_t i = 0; check != NULL && i < check->world->count; i++)
		check_emit_cluster(&e, &check->world->clusters[i], check->rules,
				   check->verdicts[i].status);
	emit_close(&e);
	emit_close(&e);
}

/* What the line says after the clusters. */
struct check_notes {
	const char *review; /* findings, which are never worse than a warning; or NULL */
	const char *incomplete; /* why an OK becomes UNKNOWN, or NULL */
	const char *unsaved; /* why the state was not saved, if that changes no status; or NULL */
	bool lacks_history;
};

static enum check_status check_print_world(const struct world *world,
					   const struct check_rules *rules,
					   const struct check_notes *notes, bool json,
					   struct arena *arena)
{
	struct check check = { .world = world, .rules = rules, .arena = arena };
	struct bytes line = { 0 };
	check.verdicts = arena_array(arena, world->count, sizeof(*check.verdicts));
	for (size_t i = 0; i < world->count; i++) {
		check.verdicts[i] = check_judge(&world->clusters[i], rules, arena);
		check.counts[check.verdicts[i].status]++;
	}
	size_t worst = 0;
	while (worst_first[worst] != CHECK_OK && check.counts[worst_first[worst]] == 0)
		worst++;
	enum check_status status = worst_first[worst];
	if (world->count > WORLD_FEW)
		check_append_many(&line, &check);
	else
		check_append_few(&line, &check);
	if (world->past != NULL)
		bytes_printf(&line, "; as of %s", CLOCK_LOCAL(world->now_ms, CLOCK_STAMP));
	if (notes->review != NULL) {
		bytes_append_string(&line, "; ");
		check_append_text(&line, notes->review);
		status = status == CHECK_CRITICAL ? status : CHECK_WARNING;
	}
	if (notes->incomplete != NULL) {
		bytes_append_string(&line, "; ");
		check_append_text(&line, notes->incomplete);
		status = status == CHECK_OK ? CHECK_UNKNOWN : status;
	}
	if (notes->unsaved != NULL) {
		bytes_append_string(&line, "; ");
		check_append_text(&line, notes->unsaved);
	}
	if (notes->lacks_history && status == CHECK_OK)
		bytes_append_string(&line,
				    "; flapping, restart loops and other trends need --state");
	(json ? check_print_json : check_print_text)(&check, status, line.data);
	bytes_done(&line);
	return status;
}

static int check_print_error(const struct error *err, bool json)
{
	char shown[sizeof(err->text)];
	text_clean(err->text, shown, sizeof(shown));
	if (json)
		check_print_json(NULL, CHECK_UNKNOWN, shown);
	else
		printf("CLUSTER UNKNOWN: %s\n", shown);
	return CHECK_UNKNOWN;
}

/* Saves the state for the next check. False with `err` if that failed, or if the state of the last check was unreadable. */
static bool check_save_state(const struct read_once *reading, const char *path, bool *is_late,
			     struct error *err)
{
	const char *unread = read_once_state_error(reading);
	bool saved = read_once_save_state(reading, path, is_late, err);
	*is_late = *is_late && unread == NULL;
	if (unread != NULL)
		return error_set(err, "checked without earlier samples: %s", unread);
	return saved || error_prefix(err, "state not saved for the next check");
}

/* Reviews all clusters. Returns a note with the most severe finding and their number, or NULL if there are none. */
static const char *check_review_world(const struct settings *settings, const struct world *world,
				      struct arena *arena)
{
	struct finding worst = { .severity = SEVERITY_OK };
	size_t count = 0;
	for (size_t i = 0; i < world->count; i++) {
		if (world->clusters[i].cluster == NULL)
			continue;
		struct findings *findings = review_quickly(settings, i, &world->clusters[i]);
		if (findings->count > 0 && findings->items[0].severity > worst.severity) {
			worst = findings->items[0];
			worst.text = arena_strdup(arena, worst.text);
		}
		count += findings->count;
		review_findings_free(findings);
	}
	return count == 0 ? NULL
			  : arena_printf(arena, "%zu finding%s from holter review: %s (%s)%s",
					 count, text_plural(count), worst.text, worst.code,
					 count == 1 ? "" : " …");
}

/* Whether a cluster is read from its daemons. Saved files have no next sample to compare with. */
static bool check_is_live(const struct read_once *reading, const struct world *world,
			  size_t cluster)
{
	const struct snapshot *snapshot = world->clusters[cluster].snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct source *source =
			read_once_source(reading, cluster, &snapshot->sources[i]);
		if (source != NULL && source->kind != SOURCE_FILE && source->kind != SOURCE_CIB)
			return true;
	}
	return false;
}

static struct check_notes check_find_gaps(const struct read_once *reading,
					  const struct world *world,
					  const struct check_rules *rules, struct arena *arena)
{
	struct check_notes notes = { 0 };
	const char *code = check_rules_find_simulated(rules);
	for (size_t i = 0; i < world->count; i++) {
		const struct problems *problems = world->clusters[i].problems;
		if (code != NULL && world->clusters[i].snapshot->losses.count == 0)
			notes.incomplete = arena_printf(arena, "--only: %s was not checked", code);
		if (problems != NULL && check_rules_lack_history(rules, problems) &&
		    check_is_live(reading, world, i))
			notes.lacks_history = true;
	}
	return notes;
}

static int check_finish(const struct settings *settings, const struct read_once *reading,
			const struct check_rules *rules, const char *state, bool json)
{
	struct error err;
	bool is_late = false;
	bool whole = state == NULL || check_save_state(reading, state, &is_late, &err);
	read_once_save_counts(reading);
	const struct world world = read_once_world(reading);
	struct arena *arena = arena_new();
	struct check_notes notes = check_find_gaps(reading, &world, rules, arena);
	if (is_late)
		notes.unsaved = err.text;
	else if (!whole)
		notes.incomplete = err.text;
	if (settings_bool(settings, OPT_REVIEW))
		notes.review = check_review_world(settings, &world, arena);
	int status = check_print_world(&world, rules, &notes, json, arena);
	arena_free(arena);
	return fflush(stdout) == EOF ? CHECK_UNKNOWN : status;
}

static bool check_wants_json(const struct settings *settings)
{
	return strcmp(settings_text(settings, OPT_CHECK_FORMAT), "json") == 0;
}

static int check_show(const struct settings *settings, const struct simulation *simulation)
{
	struct error err;
	struct check_rules rules;
	const bool json = check_wants_json(settings);
	/* Both would add facts of today's cluster. */
	if (simulation != NULL &&
	    (settings_bool(settings, OPT_REVIEW) || settings_text(settings, OPT_STATE) != NULL)) {
		error_set(&err, "--review and --state do not apply to an archive or a recording");
		return check_print_error(&err, json);
	}
	if (!check_rules_init(&rules, settings, &err))
		return check_print_error(&err, json);
	const struct read_once_options options = {
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS),
		.is_punctual = true,
		.state = settings_text(settings, OPT_STATE),
		.simulation = simulation,
		.counts = simulation == NULL,
		.acks = simulation == NULL && settings_bool(settings, OPT_HONOR_ACKS),
	};
	struct read_once *reading = read_once_run(settings, &options, &err);
	int status = reading == NULL ? check_print_error(&err, json)
				     : check_finish(settings, reading, &rules, options.state, json);
	read_once_free(reading);
	check_rules_done(&rules);
	return status;
}

int check_run(const struct settings *settings)
{
	return check_show(settings, NULL);
}

int check_files(const struct settings *settings, struct inputs *inputs)
{
	struct error err;
	const int status = file_state_show(settings, inputs, check_show, &err);
	return status < 0 ? check_print_error(&err, check_wants_json(settings)) : status;
}
