/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/verdict.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/text.h"
#include "base/zone.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/past_coverage.h"
#include "diagnosis/wording/counted.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/impact.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/login.h"
#include "diagnosis/wording/sentence.h"
#include "model/day.h"
#include "model/problem.h"
#include "model/source_title.h"
#include "model/visibility.h"
#include "report/tables/freshness.h"
#include "report/tables/words.h"

#define STALE_FACTOR 3
#define WESTMOST_MS \
	(CLOCK_DAY_MS / 2) /* a time without a zone is at most this much later than in UTC */
#define HOST_COLUMNS 20

#define RECOVERING "RECOVERING"

/* True where the data is older than a source in order can have it, whatever its state says. */
static bool is_overdue(const struct fetch_status *status, int64_t age_ms)
{
	return status->state == FETCH_OK && status->interval_ms > 0 &&
	       age_ms > STALE_FACTOR * status->interval_ms + FRESHNESS_SLACK_MS;
}

enum mark source_mark(const struct snapshot_source *source, int64_t now_ms)
{
	static const enum mark of[] = {
		[FETCH_NEVER] = MARK_BUSY,    [FETCH_OK] = MARK_OK,
		[FETCH_STALE] = MARK_WARNING, [FETCH_FAILED] = MARK_CRITICAL,
		[FETCH_OFF] = MARK_OFF,
	};
	_Static_assert(ARRAY_SIZE(of) == FETCH_STATE_COUNT, "each state has its mark");
	assert(source->status.state < FETCH_STATE_COUNT);
	if (is_overdue(&source->status, fetch_age_ms(&source->status, now_ms)))
		return MARK_WARNING;
	if (snapshot_was_denied(&source->status) || snapshot_failed_here(&source->status) ||
	    visibility_barrier(source) != BARRIER_NONE)
		return MARK_UNKNOWN;
	return of[source->status.state];
}

static const char *state_words(const struct snapshot_source *source, int64_t now_ms, char *out,
			       size_t size)
{
	const struct fetch_status *status = &source->status;
	const bool is_denied =
		snapshot_was_denied(status) || visibility_barrier(source) != BARRIER_NONE;
	const char *failed = is_denied ? "denied" : "unreadable";
	char age[32];
	int64_t age_ms = fetch_age_ms(status, now_ms);
	/* Whole seconds: milliseconds would tick and say nothing. */
	age_ms = age_ms > 0 ? age_ms / 1000 * 1000 : age_ms;
	clock_duration(age_ms > 0 ? age_ms : 0, age, sizeof(age));
	switch (status->state) {
	case FETCH_NEVER: snprintf(out, size, "reading…"); break;
	/* "corosync off" would be read as a daemon that has stopped. */
	case FETCH_OFF:
		if (snapshot_is_passive(status))
			snprintf(out, size, "passive");
		else if (snapshot_lacks_stats(status))
			snprintf(out, size, "no socket");
		else
			snprintf(out, size, "not monitored");
		break;
	case FETCH_FAILED:
		if (age_ms >= VERDICT_AGE_SHOWN_MS)
			snprintf(out, size, "%s, data %s old", failed, age);
		else
			snprintf(out, size, "%s", failed);
		break;
	case FETCH_STALE: snprintf(out, size, "stale %s", age); break;
	default:
		if (clock_stands() && age_ms <= 0)
			snprintf(out, size, "recorded");
		else if (clock_stands())
			snprintf(out, size, "recorded %s earlier", age);
		else if (age_ms < 0)
			snprintf(out, size, "age unknown");
		else if (is_overdue(status, age_ms))
			snprintf(out, size, "stale %s", age);
		else if (freshness_is_timely(status, now_ms))
			snprintf(out, size, status->polled[0] != '\0' ? "polling" : "live");
		else
			snprintf(out, size, "%s old", age);
	}
	return out;
}

/* Puts in front which of several hosts it is; an instance is named by its own. */
const char *source_words(const struct snapshot_source *source, int64_t now_ms, char *out,
			 size_t size)
{
	if (source->host == NULL || source->instance != NULL)
		return state_words(source, now_ms, out, size);
	char state[64];
	char clean[128];
	char host[HOST_COLUMNS * 4 + 1];
	text_clean(host_name(source->host), clean, sizeof(clean));
	text_shorten(clean, HOST_COLUMNS, true, host, sizeof(host));
	snprintf(out, size, "%s %s", host, state_words(source, now_ms, state, sizeof(state)));
	return out;
}

/* An application that is no incident yet, but not OK either; or NULL. */
static const struct application *verdict_find_held(const struct world_cluster *wc)
{
	for (size_t i = 0; wc->cluster != NULL && i < wc->cluster->application_count; i++) {
		if (words_application_is_held(wc, &wc->cluster->applications[i]))
			return &wc->cluster->applications[i];
	}
	return NULL;
}

static bool verdict_is_uncovered(const struct world_cluster *wc)
{
	return clock_stands() && wc->history != NULL &&
	       past_coverage_may_hide_outage(wc->cluster, wc->history->diagnosis.len > 0);
}

/* A missing login does not count, unless it hides a whole part of the cluster. */
static enum severity verdict_severity(const struct world_cluster *wc)
{
	const enum severity worst = item_worst(wc->problems);
	if (worst <= SEVERITY_INFO &&
	    (login_find_gap(wc->problems, NULL).hides_daemon || verdict_is_uncovered(wc)))
		return SEVERITY_UNKNOWN;
	return worst;
}

enum mark verdict_mark(const struct world_cluster *wc)
{
	if (wc == NULL || !snapshot_has_source(wc->snapshot))
		return MARK_UNKNOWN;
	if (wc->problems == NULL)
		return MARK_BUSY;
	const enum severity severity = verdict_severity(wc);
	const enum mark mark = mark_of_severity(severity);
	if (severity > SEVERITY_INFO)
		return mark;
	return world_awaited(wc) != NULL || verdict_find_held(wc) != NULL ? MARK_BUSY : mark;
}

/* When users were hit in the day before this moment; NULL: never. */
static const char *verdict_earlier_hits(const struct world_cluster *wc, struct arena *arena)
{
	const int64_t now_ms = clock_wall_ms();
	const struct event *last = NULL;
	const struct event *doubtful = NULL;
	size_t count = 0;
	size_t doubts = 0;
	for (size_t i = 0; i < events_count(wc->events); i++) {
		const struct event *event = events_newest(wc->events, i);
		if (now_ms - event->wall_ms >= CLOCK_DAY_MS)
			break;
		if (event_has_hit(event) && count++ == 0)
			last = event;
		if (event_may_have_hit(event) && doubts++ == 0)
			doubtful = event;
	}
	if (last == NULL)
		return NULL;
	const char *times = count == 1 ? "" : arena_printf(arena, "%zu times, last ", count);
	const char *perhaps = doubtful == NULL ? ""
			      : count + doubts > 2
				      ? ", possibly more"
				      : arena_printf(arena, ", possibly also at %s",
						     CLOCK_LOCAL(doubtful->wall_ms, CLOCK_MINUTES));
	return arena_printf(arena, "users were affected %sat %s%s", times,
			    CLOCK_LOCAL(last->wall_ms, CLOCK_MINUTES), perhaps);
}

/* Adds what an OK does not cover; `unchecked` may be NULL. */
static const char *verdict_qualify(const char *text, const char *unchecked, struct arena *arena)
{
	return unchecked == NULL ? text : arena_printf(arena, "%s; %s", text, unchecked);
}

/* The verdict on a calm moment counts the outages of the day before, or people would take that day for calm, too. */
static void verdict_judge_calm_past(const struct world_cluster *wc, struct arena *arena,
				    struct verdict *verdict)
{
	verdict->earlier = verdict_earlier_hits(wc, arena);
	const char *text = verdict->mark == MARK_UNKNOWN ? "the saved data shows no fault"
							 : "no problems at that time";
	if (verdict->earlier != NULL)
		text = arena_printf(arena, "at that time; %s", verdict->earlier);
	verdict->text =
		verdict_qualify(text, counted_unchecked(wc->cluster, wc->problems, arena), arena);
}

/* What is known where nothing is wrong. */
static void judge_calm(const struct world_cluster *wc, struct arena *arena, struct verdict *verdict)
{
	const struct application *held = verdict_find_held(wc);
	if (held != NULL) {
		verdict->word = "CHECKING";
		verdict->text = arena_printf(arena, "%s: %s", held->title, held->text);
		return;
	}
	const struct snapshot_source *awaited = world_awaited(wc);
	if (awaited == NULL) {
		/* Requests may already fail before the checks have decided. */
		const bool fails = wc->cluster != NULL && wc->cluster->servers_failing > 0;
		verdict->text = fails ? "so far, but health checks are failing" : "no problems";
		if (!fails && login_find_gap(wc->problems, NULL).barrier != BARRIER_NONE)
			verdict->text = "no problems in what is monitored";
		if (!fails && clock_stands())
			verdict_judge_calm_past(wc, arena, verdict);
		else
			verdict->text = verdict_qualify(
				verdict->text, counted_unchecked(wc->cluster, wc->problems, arena),
				arena);
		return;
	}
	verdict->word = "READING";
	verdict->text = arena_printf(arena, "no problems so far; waiting for %s",
				     SOURCE_TITLE(awaited->name));
}

const char *verdict_word(enum severity severity)
{
	static const char *const words[] = {
		[SEVERITY_OK] = "OK",
		[SEVERITY_INFO] = "OK",
		[SEVERITY_UNKNOWN] = "UNKNOWN",
		[SEVERITY_WARNING] = "WARNING",
		[SEVERITY_CRITICAL] = "CRITICAL",
	};
	_Static_assert(ARRAY_SIZE(words) == SEVERITY_COUNT, "each severity has its word");
	return words[severity];
}

struct verdict verdict_uncounted(const struct world_cluster *wc, struct arena *arena)
{
	if (wc == NULL || !snapshot_has_source(wc->snapshot))
		return (struct verdict){ .mark = MARK_UNKNOWN,
					 .word = "UNKNOWN",
					 .text = "no sources to monitor" };
	const struct problems *problems = wc->problems;
	if (problems == NULL)
		return (struct verdict){ .mark = MARK_BUSY,
					 .word = "READING",
					 .text = "waiting for the first responses" };
	const enum severity severity = verdict_severity(wc);
	const struct login_gap gap = login_find_gap(problems, NULL);
	struct verdict verdict = {
		.mark = severity > SEVERITY_INFO ? mark_of_severity(severity) : verdict_mark(wc),
		.word = verdict_word(severity),
		.text = "no data from any source",
	};
	const bool is_calm = item_worst(problems) <= SEVERITY_INFO;
	if (is_calm && !gap.hides_daemon) {
		judge_calm(wc, arena, &verdict);
	} else if (is_calm) {
		verdict.text = gap.total != NULL ? "holter cannot read the cluster"
						 : "holter can read only part of the cluster";
	} else {
		const struct item first = item_first(problems);
		if (first.cause != NULL) {
			verdict.first = first;
			if (severity == SEVERITY_WARNING && item_has_recovery(&first))
				verdict.word = RECOVERING;
			verdict.text = NULL;
		}
	}
	return verdict;
}

struct verdict verdict_of(const struct world_cluster *wc, struct arena *arena)
{
	struct verdict verdict = verdict_uncounted(wc, arena);
	if (verdict.first.cause != NULL) {
		verdict.text = item_counts(wc->problems, NULL, arena);
		verdict.unread = counted_blind_spots(wc->cluster, arena);
	}
	return verdict;
}

/* It gets only the columns that the problems leave. */
static const char *verdict_unread(const struct verdict *verdict, int columns, struct arena *arena)
{
	static const char brief[] = " · hosts not fully checked";
	if (verdict->unread == NULL || text_width(brief) > columns)
		return "";
	const char *whole = arena_printf(arena, " · %s", verdict->unread);
	return text_width(whole) <= columns ? whole : brief;
}

const char *verdict_state(const struct verdict *verdict, struct arena *arena)
{
	const struct item *first = &verdict->first;
	if (first->cause == NULL)
		return verdict->word;
	const enum severity severity = item_worst(first->problems);
	if (first->severity >= severity)
		return verdict->word;
	struct item worst = *first;
	while (worst.cause != NULL && worst.severity < severity)
		worst = item_next(&worst);
	if (worst.cause == NULL)
		return verdict->word;
	return arena_printf(arena, "%s %s, %s", verdict->word,
			    worst.is_standing ? "risk" : "elsewhere",
			    item_has_recovery(first) ? RECOVERING : verdict_word(first->severity));
}

/* Appends a part whole or not at all. It may be NULL or empty. */
static const char *verdict_append(const char *line, const char *part, int columns,
				  struct arena *arena)
{
	if (text_is_empty(part))
		return line;
	const char *longer = arena_printf(arena, "%s · %s", line, part);
	return text_width(longer) <= columns ? longer : line;
}

/* The impact for a headline that has none, in short if the columns require it; or NULL. */
static const char *verdict_impact(const struct item *item, int columns, struct arena *arena)
{
	const struct impact *impact = item_impact(item);
	if (impact == NULL ||
	    (item->incident != NULL &&
	     headline_impact(item->problems->incidents, item->incident, arena) != NULL))
		return NULL;
	if (item_impact_is_reassurance(item))
		return item_impact_risk(item, arena);
	const char *users = item_impact_overall(item->problems, arena);
	if (text_width(users) > columns)
		users = text_or(item_impact_terse(item->problems, arena),
				impact_short(impact, arena));
	return users != NULL && text_width(users) <= columns ? users : NULL;
}

/* Adds what a card would say. The impact is worth more than the reason, except for a standing risk. */
static const char *verdict_explain(const char *line, const struct item *item, int columns,
				   struct arena *arena)
{
	const int dot = text_width(" · ");
	const char *impact = verdict_impact(item, columns - text_width(line) - dot, arena);
	const enum impact_kind kind = item->problems->impact.kind;
	const bool is_mere_risk =
		item->is_standing && (kind == IMPACT_ALL_UP || kind == IMPACT_UNWATCHED);
	const struct statement said =
		impact == NULL ? item_statement(item) : item_impact_statement(item, arena);
	const char *reason = item_detail(item, &said, arena);
	const int spare = columns - text_width(verdict_append(line, reason, columns, arena)) - dot;
	const char *terse = impact == NULL || item_impact_is_reassurance(item)
				    ? NULL
				    : item_impact_terse(item->problems, arena);
	if (terse != NULL && text_width(impact) > spare && text_width(terse) <= spare)
		impact = terse;
	const int kept = impact == NULL || is_mere_risk ? 0 : text_width(impact) + dot;
	line = verdict_append(line, reason, columns - kept, arena);
	return verdict_append(line, impact, columns, arena);
}

const char *verdict_line(const struct verdict *verdict, int columns, struct arena *arena)
{
	const struct item *first = &verdict->first;
	if (first->cause == NULL)
		return arena_printf(arena, "%s  %s", verdict->word, verdict->text);
	const char *state = verdict_state(verdict, arena);
	const char *others = item_counts(first->problems, first, arena);
	const int kept = others[0] == '\0' ? 0 : text_width(" · ") + text_width(others);
	const int room = columns - text_width(state) - 2;
	const char *line = arena_printf(arena, "%s  %s", state, item_headline(first, room, arena));
	const char *acked = verdict_append(line, verdict->ack, columns - kept, arena);
	line = acked != line ? acked
			     : verdict_append(line, verdict->brief_ack, columns - kept, arena);
	if (!verdict->is_explained)
		line = verdict_explain(line, first, columns - kept, arena);
	line = verdict_append(line, others, columns, arena);
	return arena_printf(arena, "%s%s", line,
			    verdict_unread(verdict, columns - text_width(line), arena));
}

/* So many clusters are named. */
#define NAMED_MOST 3

const struct world_cluster *verdict_worst_cluster(const struct world *world)
{
	const struct world_cluster *worst = NULL;
	enum severity most = SEVERITY_OK;
	for (size_t i = 0; i < world->count; i++) {
		const enum severity severity = mark_severity(verdict_mark(&world->clusters[i]));
		if (worst != NULL && severity <= most)
			continue;
		worst = &world->clusters[i];
		most = severity;
	}
	return worst;
}

struct verdict verdict_of_all(const struct world *world, struct arena *arena)
{
	struct verdict worst = verdict_of(verdict_worst_cluster(world), arena);
	const char **names = arena_array(arena, world->count, sizeof(*names));
	struct names all = { .items = names };
	if (world->count <= 1)
		return worst;
	for (size_t i = 0; i < world->count; i++) {
		if (verdict_mark(&world->clusters[i]) == worst.mark)
			names[all.count++] = world->clusters[i].name;
	}
	bool well = mark_severity(worst.mark) < SEVERITY_INFO;
	worst.first.cause = NULL;
	worst.text =
		well && all.count == world->count
			? arena_printf(arena, "all %zu clusters", world->count)
			: arena_printf(arena, "%zu of %zu clusters: %s", all.count, world->count,
				       statement_list_names(&all, NAMED_MOST, arena));
	if (mark_severity(worst.mark) <= SEVERITY_INFO)
		worst.text =
			verdict_qualify(worst.text, counted_unchecked_of_all(world, arena), arena);
	return worst;
}

static bool is_other(const struct world *world, size_t cluster)
{
	const struct problems *problems = world->clusters[cluster].problems;
	return cluster != world->current && problems != NULL &&
	       problems->verdict == SEVERITY_CRITICAL && item_worst(problems) == SEVERITY_CRITICAL;
}

size_t verdict_others(const struct world *world)
{
	size_t count = 0;
	for (size_t i = 0; i < world->count; i++)
		count += is_other(world, i);
	return count;
}

const char *verdict_other(const struct world *world, struct arena *arena)
{
	size_t other = 0;
	while (other < world->count && !is_other(world, other))
		other++;
	if (other == world->count || verdict_others(world) > 1)
		return NULL;
	const struct world_cluster *wc = &world->clusters[other];
	const struct verdict verdict = verdict_of(wc, arena);
	if (verdict.first.cause == NULL)
		return NULL;
	const struct statement said = item_subject(&verdict.first);
	return arena_printf(arena, "%s: %s", wc->name, sentence_head(&said, arena));
}

bool source_is_lost(const struct snapshot_source *source, int64_t now_ms)
{
	enum mark mark = source_mark(source, now_ms);
	return mark == MARK_UNKNOWN || mark == MARK_WARNING || mark == MARK_CRITICAL;
}

/* Whether an HAProxy is out of reach because of another problem, such as a lost node or a stop. */
static bool verdict_is_effect(const struct problems *problems, const struct snapshot_source *source)
{
	if (problems == NULL || source->section_kind != SECTION_HAPROXY ||
	    snapshot_was_denied(&source->status))
		return false;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (p->kind == PROBLEM_UNREAD && p->cause != PROBLEM_NO_CAUSE &&
		    subject_thing_is(&p->about, ENTITY_SOURCE, source->name))
			return true;
	}
	return false;
}

/* "data 5s old"; NULL if there is none, or it is still recent. */
static const char *verdict_data_age(const struct snapshot_source *source, int64_t now_ms,
				    struct arena *arena)
{
	const int64_t age_ms = fetch_age_ms(&source->status, now_ms);
	return age_ms < VERDICT_AGE_SHOWN_MS
		       ? NULL
		       : arena_printf(arena, "data %s old", CLOCK_DURATION(age_ms / 1000 * 1000));
}

/* Of two the one that failed is told rather than the one that is late. */
static struct statement say_lost(const struct snapshot_source *first, size_t lost, size_t asked,
				 bool seen, int64_t now_ms, struct arena *arena)
{
	char how[64];
	const bool failed = first->status.state == FETCH_FAILED;
	const char *reason = first->status.reason;
	const char *source = arena_printf(arena, "%s %s%s%s", SOURCE_TITLE(first->name),
					  source_words(first, now_ms, how, sizeof(how)),
					  reason[0] == '\0' ? "" : ": ", reason);
	if (lost < asked && lost == 1)
		return (struct statement){ .name = "holter",
					   .verb = failed ? VERB_CANNOT : VERB_HAS,
					   .state = arena_printf(arena, "%s %s",
								 failed ? "read"
									: "no recent data from",
								 SOURCE_TITLE(first->name)),
					   .reason = verdict_data_age(first, now_ms, arena),
					   .why = reason[0] == '\0' ? NULL : reason };
	if (lost < asked)
		return (struct statement){
			.state = arena_printf(arena,
					      "holter has no recent data from %zu of %zu sources",
					      lost, asked),
			.why = source
		};
	return (struct statement){ .state = !seen    ? "NO RESPONSE YET"
					    : failed ? "HOLTER CANNOT READ ANY SOURCE"
						     : "NO NEW DATA",
				   .why = seen ? "all data shown may be stale" : NULL,
				   .then = source };
}

static const struct problem *verdict_find_problem(const struct problems *problems,
						  enum problem_code id)
{
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		if (problems->items[i].id == id)
			return &problems->items[i];
	}
	return NULL;
}

const struct problem *verdict_sole_cause(const struct world_cluster *wc)
{
	if (wc->problems == NULL || !visibility_has_nothing(wc->snapshot))
		return NULL;
	const struct problem *p = verdict_find_problem(wc->problems, PROBLEM_CLUSTER_UNREACHABLE);
	if (p != NULL)
		return p->is_barred || visibility_reaches_no_host(wc->snapshot) ? p : NULL;
	return verdict_find_problem(wc->problems, PROBLEM_PERMISSION_DENIED);
}

/* Whether the headline itself says that holter cannot read a source. */
static bool verdict_names_source(const struct problems *problems,
				 const struct snapshot_source *source)
{
	const struct item first = item_first(problems);
	if (first.cause == NULL || first.cause->kind != PROBLEM_UNREAD)
		return false;
	ITEM_FOREACH_ROOT (root, &first) {
		if (item_covers(&first, root) &&
		    subject_thing_is(&problems->items[root].about, ENTITY_SOURCE, source->name))
			return true;
	}
	return false;
}

bool verdict_has_unexplained_loss(const struct world_cluster *wc, int64_t now_ms)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (source_is_lost(source, now_ms) && visibility_barrier(source) == BARRIER_NONE &&
		    source->status.state != FETCH_FAILED &&
		    !verdict_names_source(wc->problems, source))
			return true;
	}
	return false;
}

const struct statement *verdict_lost_saying(const struct world_cluster *wc, int64_t now_ms,
					    struct arena *arena, enum mark *mark)
{
	size_t lost = 0;
	size_t denied = 0;
	size_t named = 0;
	size_t effects = 0;
	bool has_remote_failure = false;
	size_t asked = 0;
	bool seen = false; /* there is a picture */
	const struct snapshot_source *first = NULL;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		asked += visibility_of(source) != VISIBILITY_ABSENT;
		seen = seen || source->section != NULL;
		if (!source_is_lost(source, now_ms))
			continue;
		if (first == NULL ||
		    (source->status.state == FETCH_FAILED && first->status.state != FETCH_FAILED))
			first = source;
		lost++;
		named += verdict_names_source(wc->problems, source);
		effects += verdict_is_effect(wc->problems, source);
		denied += snapshot_was_denied(&source->status);
		if (source->status.state == FETCH_FAILED && !snapshot_failed_here(&source->status))
			has_remote_failure = true;
	}
	struct statement *said = arena_alloc(arena, sizeof(*said));
	const struct login_gap gap = login_find_gap(wc->problems, arena);
	if (gap.barrier != BARRIER_NONE &&
	    (gap.total != NULL || !verdict_has_unexplained_loss(wc, now_ms))) {
		const bool is_denial =
			verdict_find_problem(wc->problems, PROBLEM_PERMISSION_DENIED) != NULL;
		*mark = lost == asked && !is_denial ? MARK_CRITICAL : MARK_UNKNOWN;
		*said = login_statement(&gap, arena);
		return said;
	}
	if (lost == 0 || (named == lost && lost < asked))
		return NULL;
	*mark = lost == asked ? MARK_CRITICAL : MARK_WARNING;
	if (snapshot_cannot_poll(wc->snapshot) && !has_remote_failure) {
		*mark = MARK_UNKNOWN;
		*said = (struct statement){ .state = "FAULT ON HOLTER'S HOST",
					    .why = wc->snapshot->own_faults[OWN_POLL].reason,
					    .then = seen ? "the data shown may be stale" : NULL };
		return said;
	}
	const struct problem *denial =
		verdict_find_problem(wc->problems, PROBLEM_PERMISSION_DENIED);
	if (denial != NULL || denied == lost)
		*mark = MARK_UNKNOWN;
	if (denial != NULL) {
		*said = (struct statement){ .state = "NO ACCESS",
					    .why = denial->statement.why,
					    .then = seen ? "all data shown may be stale" : NULL };
		return said;
	}
	if (effects == lost && lost < asked)
		return NULL;
	*said = say_lost(first, lost, asked, seen, now_ms, arena);
	return said;
}

const char *verdict_lost(const struct world_cluster *wc, int64_t now_ms, struct arena *arena,
			 enum mark *mark)
{
	const struct statement *said = verdict_lost_saying(wc, now_ms, arena, mark);
	return said == NULL ? NULL : sentence_whole(said, arena);
}

int64_t verdict_least_age(const struct world_cluster *wc, const struct problem *problem,
			  int64_t now_ms)
{
	if (problem->since_ms != CLOCK_UNKNOWN || problem->id != PROBLEM_MAINTENANCE_MODE)
		return -1;
	/* An option is at least as old as the last change of the configuration. */
	const struct stamp *stamp = &wc->cluster->pacemaker->summary.last_change;
	int64_t ms = stamp->ms;
	if (ms == CLOCK_UNKNOWN) {
		if (!clock_parse(stamp->text, &zone_utc, &ms))
			return -1;
		ms += WESTMOST_MS;
	}
	int64_t age_ms = now_ms - ms;
	if (age_ms < VERDICT_FORGOTTEN_MS)
		return -1;
	return age_ms < CLOCK_DAY_MS ? age_ms : age_ms / CLOCK_DAY_MS * CLOCK_DAY_MS;
}
