/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a problem's first steps if they only print a log: asks the node to search that log,
 * and replaces the steps with the lines that it reports. */

#include "diagnosis/causes/causes.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "diagnosis/causes/relevance.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/excerpt.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/snapshot.h"
#include "model/tri.h"
#include "model/units/log_select.h"
#include "model/units/services.h"

/* For one problem: HAProxy's log, say, and then its server's. */
#define EXCERPTS_MAX 2

/* A fault is logged up to this long before it shows, and a node's before it has been fenced. */
#define NOTICED_MS CLOCK_MINUTE_MS
#define FENCED_MS  (5 * CLOCK_MINUTE_MS)

/* A new time makes a new question, so it changes in such steps: with and without a known start. */
#define KNOWN_STEP_MS   10000
#define UNKNOWN_STEP_MS (5 * CLOCK_MINUTE_MS)

/* A step can name its node by a login. */
static const char *excerpts_find_node(const struct cluster *c, const char *node)
{
	const struct network *network = network_of(c);
	const struct network_host *host = FIND_BY(network->hosts, network->host_count, login, node);
	return host == NULL ? node : text_or(host->name, node);
}

/* A query to a host that is down would only time out. */
static bool excerpts_may_respond(const struct cluster *c, const char *name)
{
	if (name == NULL)
		return true;
	const struct pcmk_node *node = cluster_pacemaker_node(c, name);
	const struct liveness liveness = liveness_of(c, name);
	const bool is_offline = node != NULL && node->online != TRI_TRUE;
	return !liveness.is_unreachable && (!is_offline || liveness.witness != WITNESS_NONE);
}

static void excerpts_set_time(const struct causes *causes, const struct problem *p,
			      struct excerpt *excerpt)
{
	const int64_t onset_ms = relevance_onset_ms(causes->cluster, p, causes->now_ms);
	struct evidence_query failure;
	if (causes_find_evidence_query(causes->cluster, causes->failures, p, causes->scratch,
				       &failure) &&
	    failure.until_ms != 0 && same_text(failure.node, excerpt->node)) {
		excerpt->from_ms = failure.from_ms;
		excerpt->until_ms = failure.until_ms;
	} else if (onset_ms > 0) {
		excerpt->from_ms = onset_ms - onset_ms % KNOWN_STEP_MS -
				   (p->about.kind == ENTITY_NODE ? FENCED_MS : NOTICED_MS);
	} else {
		excerpt->from_ms =
			causes->now_ms - causes->now_ms % UNKNOWN_STEP_MS - UNKNOWN_STEP_MS;
	}
}

/* Without a node, the key shows which response it is. */
static const struct node_service *excerpts_find_report(const struct cluster *c, const char *node,
						       const char *key)
{
	const struct node_service *report = service_reported(c, node, key);
	for (size_t i = 0; node == NULL && report == NULL && i < c->snapshot->service_count; i++)
		report = service_reported(c, c->snapshot->services[i].name, key);
	return report;
}

/* Whether the problem quotes a line already, as its reason. */
static bool excerpts_is_stated(const struct problem *p, const char *line)
{
	return strstr(text_or(p->statement.reason, ""), line) != NULL ||
	       strstr(text_or(p->statement.then, ""), line) != NULL;
}

const char *causes_mask_line(const struct cluster *cluster, const char *line, struct arena *arena)
{
	const struct cib *cib = cluster->cib;
	struct bytes masked = { 0 };
	secret_mask(&masked, line, strlen(line), cib == NULL ? NULL : cib_masked_names(cib, arena));
	return arena_take(arena, &masked);
}

static void excerpts_keep_lines(const struct causes *causes, const struct problem *p,
				const struct excerpt_line *found, size_t count,
				struct excerpt *excerpt)
{
	struct excerpt_line *lines = arena_array(causes->arena, count, sizeof(*lines));
	excerpt->is_read = true;
	excerpt->is_empty = count == 0;
	excerpt->lines = lines;
	for (size_t i = 0; i < count; i++) {
		if (excerpts_is_stated(p, found[i].text))
			continue;
		lines[excerpt->count++] =
			(struct excerpt_line){ found[i].at_ms,
					       causes_mask_line(causes->cluster, found[i].text,
								causes->arena) };
	}
}

static void excerpts_take_report(const struct causes *causes, const struct problem *p,
				 const struct log_search *search, const char *key,
				 struct excerpt *excerpt)
{
	const struct cluster *c = causes->cluster;
	const struct node_service *report = excerpts_find_report(c, excerpt->node, key);
	if (report != NULL && report->is_searched) {
		excerpts_keep_lines(causes, p, report->entries,
				    MIN(report->entry_count, EXCERPT_LINES_MAX), excerpt);
		return;
	}
	const struct node_service *log = service_reported(
		c, excerpt->node,
		arena_printf(causes->scratch, LOG_SEARCH_KEY "%s", excerpt->source));
	if (log == NULL)
		return;
	/* A saved response, such as the demo's, has the whole log. */
	const struct vec lines = { .items = arena_copy(causes->scratch, log->entries,
						       log->entry_count, sizeof(*log->entries)),
				   .count = log->entry_count };
	struct log_picks picks;
	log_select(search, &lines, excerpt->from_ms,
		   excerpt->until_ms == 0 ? CLOCK_END_MS : excerpt->until_ms, causes->scratch,
		   &picks);
	excerpts_keep_lines(causes, p, picks.lines, picks.count, excerpt);
}

/* False unless the step prints a log that its node may be able to search. */
static bool excerpts_find(const struct causes *causes, const struct problem *p,
			  const struct remedy_step *step, struct excerpt *out)
{
	const struct log_search *search = step->log;
	if (search == NULL || !log_search_is_allowed(search))
		return false;
	*out = (struct excerpt){ .node = excerpts_find_node(causes->cluster, step->node),
				 .source = log_search_source(search),
				 .command = step->command };
	if (!excerpts_may_respond(causes->cluster, out->node))
		return false;
	excerpts_set_time(causes, p, out);
	const char *text =
		arena_printf(causes->scratch, "from=%" PRId64 " command=%s", out->from_ms / 1000,
			     log_search_encode(step->words, causes->scratch));
	if (out->until_ms != 0)
		text = arena_printf(causes->scratch, "%s until=%" PRId64, text,
				    out->until_ms / 1000);
	const char *key = arena_printf(causes->scratch, LOG_SEARCH_KEY "#%" PRIx64,
				       hash_text(hash_text(0, out->node), text));
	out->question = arena_printf(causes->arena, "%s %s", key, text);
	excerpts_take_report(causes, p, search, key, out);
	relevance_sort_excerpt(causes, p, step, out);
	return true;
}

/* What followed the log under a condition keeps that condition. */
static void excerpts_add_next(struct problem *p, const struct remedy_step *next,
			      struct remedy *steps, struct arena *arena)
{
	const struct remedy_step *then = p->advice.then;
	if (then != NULL && then->lead_in != NULL) {
		const bool is_conditional = next->kind != REMEDY_ACT && next->words.count > 0 &&
					    remedy_is_same(next, then);
		if (is_conditional)
			remedy_add(steps, arena,
				   remedy_manual(MANUAL_OTHER, NULL, NULL, then->lead_in));
		if (is_conditional || (next->words.count == 0 && next->text == then->lead_in))
			p->advice.first = NULL;
	}
	remedy_add(steps, arena, *next);
}

/* A problem that has no other steps keeps them, since they print more. */
static void excerpts_replace_steps(struct problem *p, struct arena *arena)
{
	const struct remedy old = p->steps;
	struct remedy steps = { 0 };
	for (size_t i = 0; i < old.count; i++) {
		if (i < p->excerpt_count && p->excerpts[i].is_read)
			continue;
		if (i > 0 && steps.count == 0)
			excerpts_add_next(p, &old.items[i], &steps, arena);
		else
			remedy_add(&steps, arena, old.items[i]);
	}
	if (steps.count > 0)
		p->steps = steps;
}

void causes_add_excerpts(const struct causes *causes)
{
	size_t examined = 0;
	for (size_t i = 0; i < causes->count && examined < CAUSES_EXAMINED_MOST; i++) {
		struct problem *p = &causes->problems[i];
		struct excerpt found[EXCERPTS_MAX];
		size_t count = 0;
		while (p->severity >= SEVERITY_WARNING && p->on_demand == NULL &&
		       count < MIN(p->steps.count, EXCERPTS_MAX) &&
		       excerpts_find(causes, p, &p->steps.items[count], &found[count]))
			count++;
		if (count == 0)
			continue;
		examined++;
		p->excerpts = arena_copy(causes->arena, found, count, sizeof(*found));
		p->excerpt_count = count;
		excerpts_replace_steps(p, causes->arena);
	}
}
