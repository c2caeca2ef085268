/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "rules/problems.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "causes/causes.h"
#include "changes/history.h"
#include "path/build.h"
#include "remedy/find.h"
#include "rules/context.h"
#include "rules/dependencies.h"
#include "rules/list.h"
#include "rules/nodes.h"
#include "rules/proxy_views.h"
#include "rules/resource_facts.h"
#include "rules/service_path.h"
#include "rules/user_impact.h"
#include "wording/impact.h"
#include "wording/sentence.h"

#define RULE(find_, code_, severity_, kind_, brief_, help_, ...) \
	{ \
		.id = code_, .severity = severity_, .kind = kind_, .brief = brief_, .help = help_, \
		.find = find_, __VA_ARGS__ \
	}
#define X(...) RULE(__VA_ARGS__),
#define H(...) RULE(__VA_ARGS__, .needs_history = true),
#define S(...) RULE(__VA_ARGS__, .needs_scheduler = true),
static const struct problem_rule rules[] = { PROBLEM_RULES(X) PROBLEM_HISTORY_RULES(H)
						     PROBLEM_SCHEDULER_RULES(S) };
#undef S
#undef H
#undef X
#undef RULE

const struct problem_limits problem_limits_default = {
	.differ_ms = 10000,
	.node_pending_ms = 180000,
	.operation_pending_ms = 180000,
	.stopped_ms = 10000,
	.reload_ms = 4000,
	.unread_ms = 15000,
	.flap_window_ms = 600000,
	.flap_downs = 3,
	.queue_readings = 4,
	.news_ms = 600000,
	.drain_lost_ms = 3600000,
};

const struct problem_rule *problem_rules(size_t *count)
{
	*count = ARRAY_SIZE(rules);
	return rules;
}

_Static_assert(ARRAY_SIZE(rules) == PROBLEM_CODE_COUNT - 1, "each code has one rule");

const struct problem_rule *problem_rule_of(enum problem_code id)
{
	for (size_t i = 0; i < ARRAY_SIZE(rules); i++) {
		if (rules[i].id == id)
			return &rules[i];
	}
	return NULL;
}

const struct problem_rule *problem_rule_find(const char *code)
{
	for (size_t i = 0; i < ARRAY_SIZE(rules); i++) {
		if (strcmp(problem_code_name(rules[i].id), code) == 0)
			return &rules[i];
	}
	return NULL;
}

static size_t *no_causes(struct rule_context *j, size_t count)
{
	size_t *causes = arena_array(j->scratch, count, sizeof(*causes));
	for (size_t i = 0; i < count; i++)
		causes[i] = PROBLEM_NO_CAUSE;
	return causes;
}

/* Whether the source of a kind answers: what it says can be held against what another says. */
static bool is_current(const struct snapshot *snapshot, enum section_kind kind)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == kind && source->section != NULL)
			return source->status.state == FETCH_OK;
	}
	return false;
}

/* Whether each HAProxy that was read still answers. */
static bool are_balancers_current(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && source->section != NULL &&
		    source->status.state != FETCH_OK)
			return false;
	}
	return true;
}

/* A saved document is of some time, whenever it is read: at least of the latest that it tells. */
static int64_t status_ms(const struct cluster *cluster, int64_t now_ms)
{
	const struct snapshot *snapshot = cluster->snapshot;
	for (size_t i = 0; cluster->pacemaker != NULL && i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_PACEMAKER || source->section == NULL)
			continue;
		bool saved = strcmp(source->kind, "file") == 0 || strcmp(source->kind, "cib") == 0;
		return saved || source->status.state != FETCH_OK
			       ? cluster->pacemaker->summary.last_update.ms
			       : now_ms;
	}
	return CLOCK_UNKNOWN;
}

struct rule_context *problems_begin(const struct cluster *cluster, const struct history *history,
				    int64_t now_ms, const struct problem_limits *limits)
{
	struct rule_context *j = xcalloc(1, sizeof(*j));
	*j = (struct rule_context){
		.cluster = cluster,
		.pacemaker = cluster->pacemaker,
		.corosync = cluster->corosync,
		.history = history != NULL && history->single ? NULL : history,
		.acks = history,
		.limits = limits == NULL ? &problem_limits_default : limits,
		.now_ms = now_ms,
		.status_ms = status_ms(cluster, now_ms),
		.arena = arena_new(),
		.scratch = arena_new(),
		.pacemaker_now = is_current(cluster->snapshot, SECTION_PACEMAKER),
		.corosync_now = is_current(cluster->snapshot, SECTION_COROSYNC),
		.haproxy_now = are_balancers_current(cluster->snapshot),
		.unreachable = PROBLEM_NO_CAUSE,
		.corosync_down = PROBLEM_NO_CAUSE,
		.maintenance_mode = PROBLEM_NO_CAUSE,
		.stop_all = PROBLEM_NO_CAUSE,
		.loopback = PROBLEM_NO_CAUSE,
		.no_quorum = PROBLEM_NO_CAUSE,
		.qdevice_lost = PROBLEM_NO_CAUSE,
		.node_unclean = PROBLEM_NO_CAUSE,
	};
	j->skipped = arena_array(j->arena, ARRAY_SIZE(rules), sizeof(*j->skipped));
	j->node_lost = no_causes(j, cluster->node_count);
	j->node_standby = no_causes(j, cluster->node_count);
	j->node_maintenance = no_causes(j, cluster->node_count);
	j->node_health = no_causes(j, cluster->node_count);
	j->node_servers = no_causes(j, cluster->node_count);
	j->down_by_design =
		arena_array(j->scratch, cluster->proxy_count, sizeof(*j->down_by_design));
	j->up_where_it_serves =
		arena_array(j->scratch, cluster->service_count, sizeof(*j->up_where_it_serves));
	return j;
}

/* Gives back all but the problems. */
static void judgement_free(struct rule_context *j)
{
	struct sightings *sightings[] = { &j->down,          &j->maint,    &j->drain,
					  &j->backends_down, &j->near,     &j->full,
					  &j->closed,        &j->degraded, &j->margin };
	for (size_t i = 0; i < ARRAY_SIZE(sightings); i++)
		map_done(&sightings[i]->subjects);
	map_done(&j->rule_subjects);
	map_done(&j->rule_servers);
	map_done(&j->application_problems);
	map_done(&j->resource_problems);
	map_done(&j->action_problems);
	map_done(&j->disabled);
	map_done(&j->unpromoted);
	map_done(&j->unattended);
	map_done(&j->not_promoted);
	map_done(&j->unwritable);
	map_done(&j->tickets);
	map_done(&j->kept_down);
	map_done(&j->waiting);
	map_done(&j->failures);
	map_done(&j->named_down);
	map_done(&j->free_slots_of);
	map_done(&j->backend_problems);
	map_done(&j->unreachable_servers);
	map_done(&j->server_problems);
	arena_free(j->scratch);
	free(j);
}

void problems_cancel(struct rule_context *context)
{
	if (context->path_builder != NULL)
		context->path = path_build_end(context->path_builder);
	path_free(context->path);
	arena_free(context->arena);
	judgement_free(context);
}

static void begin_rule(struct rule_context *j)
{
	j->rule_count = 0;
	j->rule_kept = 0;
	map_done(&j->rule_subjects);
	map_done(&j->rule_servers);
}

static void end_rule(struct rule_context *j)
{
	if (j->rule_kept == 0)
		return;
	size_t kept = j->rule_kept;
	j->rule_count = 0; /* room for one more */
	struct problem *p = rules_add(j, THING_CLUSTER, "");
	if (p != NULL)
		p->said = (struct statement){ .state = rules_text(
						      j, "%zu more like this not listed", kept) };
}

static void try_rule(struct rule_context *j, const struct problem_rule *rule)
{
	j->rule = rule;
	if ((rule->needs_history && j->history == NULL) ||
	    (rule->needs_scheduler && j->cluster->snapshot->losses.count == 0)) {
		rules_skip(j);
		return;
	}
	if (j->slices.at == 0)
		begin_rule(j);
	rule->find(j);
	if (j->slices.at == 0)
		end_rule(j);
}

/* The problems as a forest, to write them down with consequences behind their causes. */
struct forest {
	const struct problem *items;
	size_t *first; /* child, PROBLEM_NO_CAUSE: none */
	size_t *next; /* sibling */
	struct problem *out;
	struct arena *arena;
	size_t count;
};

static void write_down(struct forest *forest, size_t i, size_t cause)
{
	size_t place = forest->count++;
	struct problem *p = &forest->out[place];
	*p = forest->items[i];
	p->cause = cause;
	if (cause != PROBLEM_NO_CAUSE && p->effect != NULL)
		p->said = *p->effect;
	assert(p->text == NULL); /* rules give parts */
	p->text = sentence_whole(&p->said, forest->arena);
	for (size_t c = forest->first[i]; c != PROBLEM_NO_CAUSE; c = forest->next[c])
		write_down(forest, c, place);
}

/* Puts grave problems first and keeps the order of the rules among equals, at each level. */
static const struct problem *ordered(struct rule_context *j)
{
	struct forest forest = {
		.items = j->items,
		.first = no_causes(j, j->count + 1),
		.next = no_causes(j, j->count + 1),
		.out = arena_array(j->arena, j->count, sizeof(*forest.out)),
		.arena = j->arena,
	};
	size_t root = j->count; /* the parent of all that nothing explains */
	for (unsigned rank = 0; rank < RULES_RANK_COUNT; rank++) {
		for (size_t i = j->count; i-- > 0;) {
			if (rules_rank(&j->items[i]) != rank)
				continue;
			size_t cause = j->items[i].cause;
			size_t parent = cause == PROBLEM_NO_CAUSE ? root : cause;
			forest.next[i] = forest.first[parent];
			forest.first[parent] = i;
		}
	}
	for (size_t c = forest.first[root]; c != PROBLEM_NO_CAUSE; c = forest.next[c])
		write_down(&forest, c, PROBLEM_NO_CAUSE);
	j->count = forest.count;
	return forest.out;
}

static enum severity verdict(const struct rule_context *j)
{
	const struct snapshot *snapshot = j->cluster->snapshot;
	bool read = false;
	for (size_t i = 0; i < snapshot->source_count; i++)
		read = read || snapshot->sources[i].section != NULL;

	enum severity worst = read ? SEVERITY_OK : SEVERITY_UNKNOWN;
	for (size_t i = 0; i < j->count; i++) {
		if (j->items[i].severity != SEVERITY_INFO)
			worst = severity_worse(worst, j->items[i].severity);
	}
	return worst;
}

/* What is known of each problem from before. */
static void remember(struct rule_context *j)
{
	for (size_t i = 0; i < j->count && j->acks != NULL; i++) {
		struct problem *p = &j->items[i];
		if (p->since_ms < 0 && j->history != NULL)
			p->since_ms = history_since_ms(j->history, p->code, p->subject);
		const struct history_ack *ack =
			history_ack(j->acks, p->code, p->subject, j->now_ms);
		if (ack == NULL)
			continue;
		p->acked_until_ms = ack->until_ms;
		p->acked_by = arena_strdup(j->arena, ack->by == NULL ? "" : ack->by);
	}
}

/* A problem concerns the nodes in its statement, so no rule has to list them again. */
static void problems_concern_places(struct rule_context *j)
{
	for (size_t i = 0; i < j->count; i++) {
		struct problem *p = &j->items[i];
		if (cluster_node_find(j->cluster, p->said.place) != NULL)
			rules_concern(j, p, THING_NODE, p->said.place);
		for (size_t k = 0; k < p->said.also_on.count; k++)
			rules_concern(j, p, THING_NODE, p->said.also_on.items[k]);
	}
}

static void problems_add_causes(struct rule_context *j)
{
	const struct causes causes = {
		.cluster = j->cluster,
		.history = j->acks,
		.problems = j->items,
		.count = j->count,
		.now_ms = j->now_ms,
		.arena = j->arena,
		.scratch = j->scratch,
	};
	causes_blame_changes(&causes);
	causes_quote_logs(&causes);
}

static void problems_find_steps(struct rule_context *j)
{
	if (j->remedies == NULL)
		j->remedies = remedy_find_begin(j->items, j->count, j->path, j->now_ms, j->arena,
						j->scratch);
	for (size_t i; slices_next(&j->slices, j->count, &i);)
		remedy_find_steps(j->remedies, i);
}

/* What comes before the rules; each is a step, as a rule is. */
static void (*const preparations[])(struct rule_context *j) = {
	rules_prepare_nodes,   rules_prepare_leaves, rules_prepare_remotes, rules_prepare_failures,
	rules_prepare_proxies, rules_prepare_served, service_path_prepare,
};

/* What comes behind them. */
static void (*const conclusions[])(struct rule_context *j) = {
	rules_set_failure_causes, rules_set_dependency_causes,
	rules_set_guest_causes,   rules_explain_moves,
	service_path_conclude,    rules_set_listener_causes,
	rules_set_source_causes,  rules_explain_sbd_slots,
	rules_explain_tickets,    rules_name_missed,
	user_impact_find_losses,  nodes_protect_clients,
	problems_concern_places,  remember,
	problems_add_causes,      problems_find_steps,
};

#define RULES_END (ARRAY_SIZE(preparations) + ARRAY_SIZE(rules))
#define STEPS     (RULES_END + ARRAY_SIZE(conclusions))

static void take_step(void *work, size_t step)
{
	struct rule_context *j = work;
	if (step < ARRAY_SIZE(preparations))
		preparations[step](j);
	else if (step < RULES_END)
		try_rule(j, &rules[step - ARRAY_SIZE(preparations)]);
	else
		conclusions[step - RULES_END](j);
}

bool problems_step(struct rule_context *j, int64_t budget_us)
{
	return slices_run(&j->slices, STEPS, take_step, j, budget_us);
}

void problems_find_leftovers(struct problems *problems, struct arena *arena)
{
	size_t *leftovers = arena_array(arena, problems->count, sizeof(*leftovers));
	bool is_leftover[PROBLEM_CODE_COUNT] = { false };
	size_t count = 0;
	for (size_t i = 0; i < ARRAY_SIZE(rules); i++)
		is_leftover[rules[i].id] = rules[i].is_leftover;
	for (size_t i = 0; i < problems->count; i++) {
		if (is_leftover[problems->items[i].id])
			leftovers[count++] = i;
	}
	problems->leftovers = leftovers;
	problems->leftover_count = count;
}

struct problems *problems_end(struct rule_context *j)
{
	assert(j->slices.step == STEPS);
	struct problems *problems = xcalloc(1, sizeof(*problems));
	problems->arena = j->arena;
	problems->items = ordered(j);
	problems->count = j->count;
	problems->verdict = verdict(j);
	problems->path = j->path;
	if (j->count > 0)
		problems->impact = user_impact_find(j, &problems->items[0]);
	problems->users = impact_sentence(&problems->impact, problems->arena);
	problems->reaches = user_impact_reaches(j);
	problems->request_losses = user_impact_request_losses(j);
	problems_find_leftovers(problems, problems->arena);
	group_similar_find(problems, problems->arena);
	problems->held = j->held;
	problems->held_count = j->held_count;
	problems->skipped = j->skipped;
	problems->skipped_count = j->skipped_count;
	problems->uncounted_first = j->uncounted_first;
	problems->uncounted = j->uncounted;
	judgement_free(j);
	return problems;
}

struct problems *problems_judge(const struct cluster *cluster, const struct history *history,
				int64_t now_ms, const struct problem_limits *limits)
{
	struct rule_context *context = problems_begin(cluster, history, now_ms, limits);
	while (problems_step(context, INT64_C(1000000)))
		;
	return problems_end(context);
}

void problems_free(struct problems *problems)
{
	if (problems == NULL)
		return;
	path_free(problems->path);
	arena_free(problems->arena);
	free(problems);
}
