/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that the problem rules share to build texts and query the cluster. */

#include "diagnosis/rules/context.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map_find.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/bundle.h"
#include "model/problem_root.h"
#include "model/units/log_step.h"
#include "model/visibility.h"

void rules_concern(struct rule_context *ctx, struct problem *p, enum entity_kind kind,
		   const char *name)
{
	subject_add_thing(&p->also, (struct entity){ .kind = kind, .name = name }, ctx->arena);
}

void rules_concern_subject_of(struct rule_context *ctx, struct problem *p, size_t other)
{
	if (other != PROBLEM_NO_CAUSE && ctx->items[other].about.kind != ENTITY_CLUSTER)
		subject_add_thing(&p->also, ctx->items[other].about, ctx->arena);
}

struct problem *rules_added(struct rule_context *ctx, const char *subject)
{
	return MAP_FIND(&ctx->run.subjects, subject, ctx->items);
}

void rules_skip(struct rule_context *ctx)
{
	if (ctx->rule->of_pacemaker && snapshot_is_haproxy_only(ctx->cluster->snapshot))
		return;
	ctx->skipped[ctx->skipped_count++] = problem_code_name(ctx->rule->id);
}

size_t rules_first(const struct rule_context *ctx, enum problem_code code)
{
	const size_t first = ctx->families[code].first;
	return ctx->families[code].end == 0 || ctx->items[first].has_no_effect ? PROBLEM_NO_CAUSE
									       : first;
}

unsigned rules_rank(const struct problem *problem, bool fails_clients)
{
	const unsigned lowest = RULES_RANKS_EACH * problem->severity;
	if (problem->over)
		return lowest;
	if (problem->id == PROBLEM_SOURCE_STALE || problem->id == PROBLEM_SOURCE_SILENT ||
	    problem_is_own_fault(problem) ||
	    (problem->id == PROBLEM_SOURCE_FAILED && problem->haproxy != NULL))
		return lowest + 1;
	/* Among critical problems, the rules' order puts a cause before an outage that it may explain. */
	if ((fails_clients && problem->severity == SEVERITY_WARNING) ||
	    (problem->basis == BASIS_INFERRED && problem->kind == PROBLEM_LOSS))
		return lowest + 5;
	if (problem->id == PROBLEM_RESOURCE_STOPPED && problem->severity == SEVERITY_WARNING &&
	    problem->still_runs && problem_has_fact(problem, GRADE_SERVED))
		return lowest + 4;
	if (problem->severity == SEVERITY_WARNING && problem_is_standing_risk(problem))
		return lowest + 2;
	return lowest + 3;
}

size_t rules_root(const struct rule_context *ctx, size_t problem)
{
	return problem == PROBLEM_NO_CAUSE ? problem : problem_root(ctx->items, problem);
}

bool rules_has_code(const struct rule_context *ctx, size_t problem, enum problem_code code)
{
	return problem != PROBLEM_NO_CAUSE && ctx->items[problem].id == code;
}

/* A source can send names of any length, but a person has to read the text. */
#define TEXT_MAX 512

const char *rules_text(struct rule_context *ctx, const char *fmt, ...)
{
	char text[TEXT_MAX];
	va_list args;
	va_start(args, fmt);
	int len = vsnprintf(text, sizeof(text), fmt, args);
	va_end(args);
	if (len >= (int)sizeof(text)) {
		text_trim_partial(text);
		len = (int)strlen(text);
	}
	return arena_strndup(ctx->arena, text, len < 0 ? 0 : (size_t)len);
}

const char *rules_join(struct rule_context *ctx, const char *const *words, size_t count)
{
	char text[TEXT_MAX];
	size_t used = 0;
	for (size_t i = 0; i < count; i++) {
		size_t len = strlen(words[i]);
		bool fits = len < sizeof(text) - used;
		memcpy(text + used, words[i], fits ? len : sizeof(text) - used - 1);
		used += fits ? len : sizeof(text) - used - 1;
		if (fits)
			continue;
		text[used] = '\0';
		text_trim_partial(text);
		used = strlen(text);
		break;
	}
	return arena_strndup(ctx->arena, text, used);
}

const char *rules_count(struct rule_context *ctx, size_t count)
{
	char digits[24];
	size_t at = sizeof(digits);
	do {
		digits[--at] = (char)('0' + count % 10);
		count /= 10;
	} while (count > 0);
	return arena_strndup(ctx->scratch, digits + at, sizeof(digits) - at);
}

void rules_in_turn(struct problem *p, const struct remedy_step *first,
		   const struct remedy_step *second)
{
	p->advice = (struct advice){ first, first == NULL ? NULL : second };
}

void rules_put_first(struct rule_context *ctx, struct problem *p, const struct remedy_step *first,
		     const char *condition)
{
	p->advice.then = rules_if(ctx, condition, p->advice.first);
	p->advice.first = first;
}

void rules_copy_steps(struct problem *p, const struct problem *from)
{
	if (from->advice.first != NULL)
		p->advice = from->advice;
}

const struct remedy_step *rules_log_step(struct rule_context *ctx, const char *node,
					 const char *resource, const char *words)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	const char *log = NULL;
	if (node == NULL)
		return NULL;
	/* Nobody can log in to a replica. Its executor logs to the container's output. */
	struct replica replica;
	if (bundle_replica_of_node(ctx->cluster, node, &replica)) {
		const struct cib_resource *bundle = ctx->cluster->resources[replica.bundle].cib;
		if (replica.host == NULL)
			return NULL;
		node = replica.host;
		if (bundle != NULL && bundle->storage != NULL)
			log = bundle->storage->log;
	}
	for (size_t i = 0; i < snapshot->source_count && log == NULL; i++)
		log = snapshot->sources[i].log;
	if (same_text(log, "none")) {
		const struct log_search journal = {
			.form = LOG_JOURNAL,
			.units = LOG_SEARCH_ONE("pacemaker"),
			.patterns = LOG_SEARCH_ONE(text_or(words, resource)),
		};
		return log_step_advise(ctx->arena, node, &journal);
	}
	struct log_search file = { .paths = LOG_SEARCH_ONE(text_or(log, PCMK_LOG)) };
	struct log_search_list *patterns = &file.patterns;
	patterns->items[patterns->count++] =
		resource == NULL ? words : rules_words(ctx, "(", resource, ")");
	/* "db_start_0[812] error output", "db_start_0@node1 output", "key=db_start_0 rc=1", but not each change of the CIB with this key. */
	if (resource != NULL && words != NULL)
		patterns->items[patterns->count++] = rules_words(ctx, words, "[[@ ]");
	return log_step_advise(ctx->arena, node, &file);
}

int64_t rules_since_ms(const struct rule_context *ctx, enum problem_code code, const char *subject)
{
	if (ctx->history == NULL)
		return CLOCK_UNKNOWN;
	return history_since_ms(ctx->history, problem_code_name(code), subject);
}

int64_t rules_seen_ms(const struct rule_context *ctx, const char *subject)
{
	return history_seen_ms(ctx->history, problem_code_name(ctx->rule->id), subject);
}

bool rules_was_reported(const struct rule_context *ctx, enum problem_code code, const char *subject)
{
	return ctx->history != NULL &&
	       history_was_reported(ctx->history, problem_code_name(code), subject);
}

const struct cib *rules_cib(const struct rule_context *ctx)
{
	return visibility_has_current_cib(ctx->cluster->snapshot) ? ctx->cluster->cib : NULL;
}

void rules_hold_problem(struct rule_context *ctx, const char *subject)
{
	ctx->held = arena_grow(ctx->arena, ctx->held, ctx->held_count, &ctx->held_cap,
			       sizeof(*ctx->held));
	ctx->held[ctx->held_count++] =
		(struct problem_held){ .id = ctx->rule->id, .subject = subject };
}

void rules_hold_for(struct rule_context *ctx, struct entity about)
{
	assert(ctx->held_count > 0);
	ctx->held[ctx->held_count - 1].about = about;
}

bool rules_lasts(struct rule_context *ctx, const char *subject, int64_t limit_ms)
{
	if (ctx->history == NULL)
		return true;
	int64_t seen = rules_seen_ms(ctx, subject);
	if ((seen >= 0 && ctx->now_ms - seen >= limit_ms) ||
	    rules_was_reported(ctx, ctx->rule->id, subject))
		return true;
	rules_hold_problem(ctx, subject);
	return false;
}

bool rules_looks_again(const struct rule_context *ctx, int64_t within_ms)
{
	return ctx->history != NULL && ctx->history->judged_ms >= 0 &&
	       ctx->now_ms - ctx->history->judged_ms < within_ms;
}

bool rules_settles(struct rule_context *ctx, const char *subject, int64_t limit_ms)
{
	return !rules_looks_again(ctx, limit_ms) || rules_lasts(ctx, subject, limit_ms);
}

bool rules_is_trace(const struct rule_context *ctx, size_t i)
{
	const struct pcmk_node *node = ctx->cluster->nodes[i].pcmk;
	return node != NULL && node->type == PCMK_NODE_REMOTE && node->online == TRI_FALSE &&
	       ctx->resources.node_connection[i] == CLUSTER_NONE &&
	       ctx->pacemaker->resource_count > 0 &&
	       !pacemaker_omits(ctx->pacemaker, PCMK_OMITS_RESOURCES | PCMK_OMITS_INACTIVE);
}

/* The time at which Pacemaker last started, stopped or probed a resource on a node; -1: not known. */
static int64_t rule_context_last_done_ms(const struct pacemaker *pacemaker, const char *node)
{
	int64_t last_ms = -1;
	for (size_t i = 0; i < pacemaker->history_count; i++) {
		const struct pcmk_history *h = &pacemaker->history[i];
		if (!same_text(h->node, node))
			continue;
		for (size_t k = 0; k < h->operation_count; k++) {
			if (h->operations[k].last_change.ms > last_ms)
				last_ms = h->operations[k].last_change.ms;
		}
	}
	return last_ms;
}

bool rules_is_without_pacemaker(const struct rule_context *ctx, const struct cluster_node *node)
{
	if (node->pcmk == NULL || !pcmk_is_without_pacemaker(node->pcmk))
		return false;
	enum history_left left = ctx->history == NULL
					 ? HISTORY_UNSEEN
					 : nodes_left(&ctx->history->nodes, node->name);
	if (left != HISTORY_UNSEEN)
		return left == HISTORY_WITHOUT_PACEMAKER;
	if (node->cib != NULL && node->cib->without_pacemaker != TRI_UNKNOWN)
		return node->cib->without_pacemaker == TRI_TRUE;
	/* Without history we do not know when Pacemaker stopped there. If it has run no operation for longer than a join
	 * takes, treat it as stopped. */
	int64_t last_ms = rule_context_last_done_ms(ctx->pacemaker, node->name);
	return last_ms >= 0 && ctx->now_ms - last_ms >= ctx->limits->node_pending_ms;
}

bool rules_is_joining(const struct rule_context *ctx, const struct cluster_node *node)
{
	/* Pacemaker reports a leaving node as pending, too. */
	return node->pcmk != NULL && node->pcmk->pending == TRI_TRUE &&
	       node->pcmk->unclean != TRI_TRUE && node->pcmk->shutdown != TRI_TRUE &&
	       !rules_is_without_pacemaker(ctx, node);
}
