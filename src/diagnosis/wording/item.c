/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Iterates over the entries of the problem list: open incidents first, then notices. */

#include "diagnosis/wording/item.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/activity.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/sentence.h"
#include "model/cluster.h"

struct item item_of_incident(const struct problems *problems, const struct live_incident *incident)
{
	const struct problem *cause = &incident->cause;
	const struct problem *lead =
		incident->lead == PROBLEM_NO_CAUSE ? NULL : &problems->items[incident->lead];
	const bool is_current = lead != NULL && !incident->is_waiting && lead->id == cause->id &&
				same_text(lead->subject, cause->subject);
	return (struct item){
		.problems = problems,
		.incident = incident,
		.cause = is_current ? lead : cause,
		.lead = incident->lead,
		.severity = live_incident_shown_severity(incident),
		.age = age_of_incident(incident),
		.is_current = is_current,
		.is_first = incident == live_incident_first(problems),
		.is_acked = incident->is_acked,
		.is_standing = incident->phase == LIVE_STANDING,
		.is_recovering = headline_is_recovery(incident),
	};
}

struct item item_of_problem(const struct problems *problems, size_t index)
{
	const struct problem *problem = &problems->items[index];
	const struct live_incident *first = live_incident_first(problems);
	return (struct item){ .problems = problems,
			      .cause = problem,
			      .lead = index,
			      .severity = problem->severity,
			      .age = age_of_problem(problems, index),
			      .is_current = true,
			      .is_first = index == (first == NULL ? 0 : first->lead),
			      .is_acked = problem->acked_until_ms > 0,
			      .is_alone = true };
}

static struct item item_find_notice(const struct problems *problems, size_t from)
{
	for (size_t i = from; problems != NULL && i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		/* A reload needs no action, and Events has it. */
		if (p->incident != 0 || p->cause != PROBLEM_NO_CAUSE ||
		    p->id == PROBLEM_HAPROXY_RELOADED || problem_shares_line(problems, i))
			continue;
		struct item notice = item_of_problem(problems, i);
		notice.is_alone = false;
		notice.age = age_of_line(problems, i);
		return notice;
	}
	return (struct item){ .lead = PROBLEM_NO_CAUSE, .age.since_ms = -1 };
}

/* Whether an incident is nothing but a missing login. */
static bool item_is_barred(const struct problems *problems, const struct live_incident *incident)
{
	if (!incident->cause.is_barred &&
	    (incident->cause.kind != PROBLEM_UNREAD || incident->root_count == 0))
		return false;
	for (size_t i = 0; i < incident->root_count; i++) {
		if (!problems->items[incident->roots[i]].is_barred)
			return false;
	}
	return live_incident_count_hit(incident) == 0;
}

static struct item item_find_incident(const struct problems *problems, size_t from)
{
	const struct live_incidents *all = live_incident_list(problems);
	for (size_t i = from; i < all->open_count; i++) {
		if (!item_is_barred(problems, &all->items[i]))
			return item_of_incident(problems, &all->items[i]);
	}
	return item_find_notice(problems, 0);
}

struct item item_first(const struct problems *problems)
{
	return item_find_incident(problems, 0);
}

struct item item_next(const struct item *item)
{
	const struct live_incidents *all = item->problems->incidents;
	if (item->incident == NULL)
		return item_find_notice(item->problems, item->lead + 1);
	return item_find_incident(item->problems, (size_t)(item->incident - all->items) + 1);
}

enum severity item_worst(const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	enum severity worst = SEVERITY_OK;
	bool leaves_out = false;
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *incident = &all->items[i];
		const bool is_barred = item_is_barred(problems, incident);
		leaves_out |= is_barred || incident->is_recovering;
		if (!is_barred)
			worst = severity_worse(worst, live_incident_shown_severity(incident));
	}
	return leaves_out ? worst : problems->verdict;
}

bool item_has_recovery(const struct item *item)
{
	return item->incident != NULL && item->incident->is_recovering;
}

const struct live_incident *item_last_incident(const struct problems *problems)
{
	const struct live_incident *first = item_first(problems).incident;
	if (first != NULL && first->phase != LIVE_STANDING &&
	    (first->location.depth != DEPTH_VIEW || first->severity == SEVERITY_CRITICAL))
		return NULL;
	return live_incident_last_ended(problems);
}

const char *item_summary(const struct live_incident *incident, struct arena *arena)
{
	const bool is_recent =
		incident->began_ms >= 0 && incident->ended_ms - incident->began_ms < CLOCK_HOUR_MS;
	return arena_printf(
		arena, "%s%s %s", is_recent ? "" : "until ",
		CLOCK_LOCAL(is_recent ? incident->began_ms : incident->ended_ms, CLOCK_MINUTES),
		headline_summary(incident, arena));
}

size_t item_next_root(const struct item *item, size_t root, size_t visited)
{
	if (item->is_alone)
		return PROBLEM_NO_CAUSE;
	if (item->incident != NULL)
		return visited < item->incident->root_count ? item->incident->roots[visited]
							    : PROBLEM_NO_CAUSE;
	return item_is_group(item) ? problem_group_next(item->problems, root) : PROBLEM_NO_CAUSE;
}

bool item_is_group(const struct item *item)
{
	return item->is_current && !item->is_alone &&
	       problem_group_size(item->problems, item->lead) > 1;
}

bool item_covers(const struct item *item, size_t root)
{
	const struct problem_group *groups = item->problems->groups;
	if (item_is_group(item))
		return groups[root].first == groups[item->lead].first;
	return item->is_current && root == item->lead;
}

const char *item_activity(const struct item *item, struct arena *arena)
{
	if (item->incident == NULL)
		return activity_of_problem(item->problems, item->lead, arena);
	return activity_of_incident(item->problems, item->incident, arena);
}

/* A node stays the cause until its return has lasted, while the grid already shows it online. */
static bool item_has_rejoined(const struct item *item)
{
	const struct path *path = item->problems->path;
	return item->cause->id == PROBLEM_NODE_OFFLINE && !item->is_current && path != NULL &&
	       pacemaker_node_is_online(
		       cluster_pacemaker_node(path->cluster, item->cause->subject));
}

struct statement item_statement(const struct item *item)
{
	if (item->is_alone)
		return item->cause->statement;
	if (item->incident == NULL)
		return *problem_statement(item->problems, item->lead);
	if (headline_is_recovery(item->incident))
		return headline_subject(item->incident);
	struct statement statement = item->incident->cause.statement;
	if (headline_is_unready(item->incident)) {
		statement = headline_subject(item->incident);
		statement.missed = item->cause->statement.missed;
		statement.is_down = item->cause->statement.is_down;
	}
	const bool is_held = headline_is_held(item->incident) || item_has_rejoined(item);
	if (!item->is_current || is_held) {
		statement.missed = (struct names){ 0 };
		statement.then = NULL;
	}
	/* The checks are passing again, so what made them fail is over. */
	if (item->incident->location.is_passing &&
	    item->incident->location.depth == DEPTH_SERVERS && statement.reason != NULL)
		statement.why = statement.whys = NULL;
	/* These would describe as present what is over. */
	if (is_held || (!item->is_current && item->cause->id == PROBLEM_RESOURCE_DEAD))
		statement.why = statement.whys = NULL;
	return is_held ? headline_while_held(statement) : statement;
}

const char *item_text(const struct item *item, struct arena *arena)
{
	const struct statement statement = item_statement(item);
	return sentence_alert(&statement, NULL, arena);
}

struct statement item_subject(const struct item *item)
{
	return item->incident == NULL ? item_statement(item) : headline_subject(item->incident);
}

/* Of a node or a resource, the two would begin with nearly the same words. */
static bool item_has_own_title(const struct item *item)
{
	const struct live_incident *incident = item->incident;
	return incident != NULL && !item->is_recovering &&
	       incident->location.at.kind == ENTITY_BACKEND && headline_is_general(incident);
}

const char *item_title_below_headline(const struct item *item, const struct statement *statement,
				      struct arena *arena)
{
	return item_has_own_title(item) ? sentence_head(statement, arena) : "";
}

const char *item_detail(const struct item *item, const struct statement *statement,
			struct arena *arena)
{
	return item_has_own_title(item) ? sentence_alert(statement, NULL, arena)
					: sentence_rest(statement, arena);
}

static const char *item_drop_words(const char *text, int columns, struct arena *arena)
{
	if (text_width(text) <= columns)
		return text;
	size_t kept = strcspn(text, " ");
	while (text[kept] != '\0') {
		const size_t end = kept + 1 + strcspn(text + kept + 1, " ");
		if (text_width(arena_strndup(arena, text, end)) + text_width(" …") > columns)
			break;
		kept = end;
	}
	return arena_printf(arena, "%.*s …", (int)kept, text);
}

const char *item_headline_impact(const struct item *item, struct arena *arena)
{
	return item->incident == NULL
		       ? NULL
		       : headline_site_impact(item->problems->incidents, item->incident, arena);
}

const char *item_headline(const struct item *item, int columns, struct arena *arena)
{
	const struct statement statement = item_subject(item);
	const char *impact = item_headline_impact(item, arena);
	if (impact != NULL) {
		const int room = columns - text_width(impact) - 2;
		const char *brief = sentence_head_within(&statement, room, arena);
		if (text_width(brief) <= room)
			return arena_printf(arena, "%s; %s", brief, impact);
	}
	return item_drop_words(sentence_head_within(&statement, columns, arena), columns, arena);
}

const char *item_counts(const struct problems *problems, const struct item *shown,
			struct arena *arena)
{
	static const struct {
		enum severity severity;
		const char *one;
		const char *many;
	} words[] = {
		{ SEVERITY_CRITICAL, "critical", "critical" },
		{ SEVERITY_WARNING, "warning", "warnings" },
		{ SEVERITY_UNKNOWN, "unknown", "unknown" },
	};
	size_t counts[SEVERITY_COUNT] = { 0 };
	struct bytes out = { 0 };
	ITEM_FOREACH (item, problems)
		counts[item.severity]++;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		const bool is_shown = shown != NULL && shown->severity == words[i].severity;
		const size_t count = counts[words[i].severity] - is_shown;
		if (count > 0)
			bytes_join(&out, ", ", "%zu %s%s", count, is_shown ? "more " : "",
				   count == 1 ? words[i].one : words[i].many);
	}
	return arena_take(arena, &out);
}
