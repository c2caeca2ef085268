/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/rules/problems.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/causes/causes.h"
#include "diagnosis/changes/extra_poll.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/tracker.h"
#include "diagnosis/path/build.h"
#include "diagnosis/remedy/find.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/dependencies.h"
#include "diagnosis/rules/down_resources.h"
#include "diagnosis/rules/guests.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/restore.h"
#include "diagnosis/rules/service_path.h"
#include "diagnosis/rules/user_impact.h"
#include "diagnosis/wording/impact.h"
#include "diagnosis/wording/sentence.h"
#include "model/bundle.h"
#include "model/network/action_note_list.h"
#include "model/resource_problems.h"
#include "model/visibility.h"

#define RULE(find_, code_, severity_, kind_, brief_, help_, ...) \
	{ \
		.id = code_, .severity = severity_, .kind = kind_, .short_title = brief_, \
		.help = help_, .find = find_, __VA_ARGS__ \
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
	.queue_ms = 10000,
	.queue_readings = 4,
	.news_ms = 60000,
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

static size_t *no_causes(struct rule_context *ctx, size_t count)
{
	size_t *causes = arena_array(ctx->scratch, count, sizeof(*causes));
	for (size_t i = 0; i < count; i++)
		causes[i] = PROBLEM_NO_CAUSE;
	return causes;
}

/* Whether each HAProxy that was read still answers. */
static bool are_balancers_current(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (snapshot_source_has(source, SECTION_HAPROXY) && !visibility_is_current(source))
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
		if (!snapshot_source_has(source, SECTION_PACEMAKER))
			continue;
		bool saved = text_is_choice("file|cib", source->kind);
		return saved || !visibility_is_current(source)
			       ? cluster->pacemaker->summary.last_update.ms
			       : now_ms;
	}
	return CLOCK_UNKNOWN;
}

/* The problems as a forest, to write them down with consequences behind their causes. */
struct forest {
	const struct problem *items;
	size_t *first; /* child, PROBLEM_NO_CAUSE: none */
	size_t *next; /* sibling */
	struct problem *out;
	size_t *places; /* of each item in `out` */
	struct arena *arena;
	size_t count;
	size_t root; /* the next one to write down, or PROBLEM_NO_CAUSE */
};

/* A run, with what the rules do not need to see. */
struct judgement {
	struct rule_context ctx; /* must be first */
	struct forest forest;
};

static struct forest *problems_forest(struct rule_context *ctx)
{
	return &((struct judgement *)ctx)->forest;
}

struct rule_context *problems_begin(const struct cluster *cluster, const struct history *history,
				    int64_t now_ms, const struct problem_limits *limits)
{
	struct rule_context *ctx = xcalloc(1, sizeof(struct judgement));
	*ctx = (struct rule_context){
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
		.starting = cluster->pacemaker != NULL && pcmk_is_starting(cluster->pacemaker),
		.pacemaker_now = snapshot_is_current(cluster->snapshot, SECTION_PACEMAKER),
		.corosync_now = snapshot_is_current(cluster->snapshot, SECTION_COROSYNC),
		.haproxy_now = are_balancers_current(cluster->snapshot),
	};
	ctx->skipped = arena_array(ctx->arena, ARRAY_SIZE(rules), sizeof(*ctx->skipped));
	return ctx;
}

static void problems_clear_run(struct rule_run *run)
{
	map_done(&run->subjects);
	map_done(&run->servers);
	map_done(&run->row_groups.subjects);
	*run = (struct rule_run){ 0 };
}

/* Gives back all but the problems. */
static void judgement_free(struct rule_context *ctx)
{
	struct row_groups *sightings[] = { &ctx->haproxy.down,  &ctx->haproxy.maint,
					   &ctx->haproxy.drain, &ctx->haproxy.backends_down,
					   &ctx->haproxy.near,  &ctx->haproxy.full,
					   &ctx->haproxy.closed };
	for (size_t i = 0; i < ARRAY_SIZE(sightings); i++)
		map_done(&sightings[i]->subjects);
	problems_clear_run(&ctx->run);
	for (size_t i = 0; i < HOP_KIND_COUNT; i++)
		map_done(&ctx->hops.named[i]);
	map_done(&ctx->hops.breaks);
	map_done(&ctx->resources.failures);
	map_done(&ctx->impact.named_down);
	map_done(&ctx->haproxy.free_slots.subjects);
	map_done(&ctx->haproxy.outdated);
	map_done(&ctx->haproxy.current);
	arena_free(ctx->scratch);
	free(ctx);
}

void problems_cancel(struct rule_context *context)
{
	if (context->path_builder != NULL)
		context->path = path_build_end(context->path_builder);
	path_free(context->path);
	arena_free(context->arena);
	judgement_free(context);
}

static uint8_t problems_family(const struct problem_rule *rule)
{
	if (rule->find == rule_requests_lost)
		return ANY_LOST_REQUESTS;
	return rule->find == rule_clients_wait ? ANY_SLOW_REQUESTS : (uint8_t)rule->id;
}

static void try_rule(struct rule_context *ctx, const struct problem_rule *rule)
{
	ctx->rule = rule;
	const bool has_rounds = rule->takes_view_rounds && ctx->cluster->snapshot->view_rounds > 0;
	if ((rule->needs_history && ctx->history == NULL && !has_rounds) ||
	    (rule->needs_scheduler && ctx->cluster->snapshot->losses.count == 0)) {
		rules_skip(ctx);
		return;
	}
	if (ctx->slices.at == 0)
		problems_clear_run(&ctx->run);
	ctx->run.family = problems_family(rule);
	rule->find(ctx);
}

static void write_down(struct forest *forest, size_t i, size_t cause)
{
	size_t place = forest->count++;
	struct problem *p = &forest->out[place];
	forest->places[i] = place;
	*p = forest->items[i];
	p->cause = cause;
	if (cause != PROBLEM_NO_CAUSE && p->effect != NULL)
		p->statement = *p->effect;
	assert(p->text == NULL); /* rules give parts */
	p->text = sentence_whole(&p->statement, forest->arena);
	for (size_t c = forest->first[i]; c != PROBLEM_NO_CAUSE; c = forest->next[c])
		write_down(forest, c, place);
}

/* Puts grave problems first and keeps the order of the rules among equals, at each level. */
static void problems_order(struct rule_context *ctx)
{
	struct forest forest = {
		.items = ctx->items,
		.first = no_causes(ctx, ctx->count + 1),
		.next = no_causes(ctx, ctx->count + 1),
		.out = arena_array_raw(ctx->arena, ctx->count, sizeof(*forest.out)),
		.places = no_causes(ctx, ctx->count),
		.arena = ctx->arena,
	};
	size_t root = ctx->count; /* the parent of all that nothing explains */
	unsigned *ranks = arena_array(ctx->scratch, ctx->count, sizeof(*ranks));
	const bool *fails_clients = service_path_find_harmful(ctx);
	for (size_t i = 0; i < ctx->count; i++)
		ranks[i] = rules_rank(&ctx->items[i], fails_clients[i]);
	for (unsigned rank = 0; rank < RULES_RANK_COUNT; rank++) {
		for (size_t i = ctx->count; i-- > 0;) {
			if (ranks[i] != rank)
				continue;
			size_t cause = ctx->items[i].cause;
			size_t parent = cause == PROBLEM_NO_CAUSE ? root : cause;
			forest.next[i] = forest.first[parent];
			forest.first[parent] = i;
		}
	}
	forest.root = forest.first[root];
	*problems_forest(ctx) = forest;
}

static void problems_write_down(struct rule_context *ctx)
{
	struct forest *forest = problems_forest(ctx);
	for (size_t i; slices_next(&ctx->slices, ctx->count, &i);) {
		/* A root is written with all of its effects, which puts the list ahead of `i`. */
		if (i < forest->count || forest->root == PROBLEM_NO_CAUSE)
			continue;
		write_down(forest, forest->root, PROBLEM_NO_CAUSE);
		forest->root = forest->next[forest->root];
	}
}

static void problems_note_causes(struct rule_context *ctx)
{
	service_path_note_causes(ctx, problems_forest(ctx)->places);
}

static enum severity verdict(const struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	/* A site with only keepalived has nothing but its hosts' reports. */
	bool read = snapshot_is_haproxy_only(snapshot) && snapshot_awaited(snapshot) == NULL;
	for (size_t i = 0; i < snapshot->source_count; i++)
		read = read || snapshot->sources[i].section != NULL;

	enum severity worst = read ? SEVERITY_OK : SEVERITY_UNKNOWN;
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].severity != SEVERITY_INFO)
			worst = severity_worse(worst, ctx->items[i].severity);
	}
	return worst;
}

/* What is known of each problem from before. */
static void remember(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->count && ctx->acks != NULL; i++) {
		struct problem *p = &ctx->items[i];
		if (p->since_ms < 0 && ctx->history != NULL)
			p->since_ms = history_since_ms(ctx->history, p->code, p->subject);
		const struct history_ack *ack =
			history_ack(ctx->acks, p->code, p->subject, ctx->now_ms);
		for (size_t k = 0; ack == NULL && k < p->alias_count; k++)
			ack = history_ack(ctx->acks, p->code, p->aliases[k], ctx->now_ms);
		if (ack == NULL)
			continue;
		p->acked_until_ms = ack->until_ms;
		p->acked_by = arena_strdup(ctx->arena, text_or(ack->by, ""));
	}
}

/* Rules use Pacemaker's names, but an operator knows a replica as "galera on controller-1". */
static void problems_name_replica(struct rule_context *ctx, struct problem *p)
{
	const char *node = text_or(p->node, p->about.node);
	const char *host = bundle_host(ctx->cluster, node);
	const char *label = bundle_label(ctx->cluster, p->about.name, ctx->arena);
	if (label != p->about.name)
		p->statement.name = label;
	if (host != node) {
		p->statement.location = host;
		rules_concern(ctx, p, ENTITY_NODE, host);
	}
}

static void problems_add_aliases(const struct rule_context *ctx, struct problem *p)
{
	const struct cluster_node *node = cluster_node_find(ctx->cluster, p->subject);
	if (node == NULL)
		return;
	p->aliases = node->aliases;
	p->alias_count = node->alias_count;
}

/* This follows the search for causes, which would take these nodes for suspects. */
static void problems_locate(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->count; i++) {
		struct problem *p = &ctx->items[i];
		if (cluster_node_find(ctx->cluster, p->node) != NULL)
			rules_concern(ctx, p, ENTITY_NODE, p->node);
		if (p->about.kind == ENTITY_RESOURCE && ctx->cluster->counts.support.nodes > 0)
			problems_name_replica(ctx, p);
		if (p->about.kind == ENTITY_NODE)
			problems_add_aliases(ctx, p);
	}
}

static struct causes problems_get_causes(const struct rule_context *ctx)
{
	return (struct causes){
		.cluster = ctx->cluster,
		.history = ctx->acks,
		.failures = causes_index_failures(ctx->cluster, ctx->scratch),
		.problems = ctx->items,
		.count = ctx->count,
		.now_ms = ctx->now_ms,
		.arena = ctx->arena,
		.scratch = ctx->scratch,
	};
}

static void problems_add_causes(struct rule_context *ctx)
{
	const struct causes causes = problems_get_causes(ctx);
	causes_find_reasons(&causes);
	causes_find_changes(&causes);
	causes_add_differences(&causes);
	causes_deepen_reasons(&causes);
}

static void problems_find_steps(struct rule_context *ctx)
{
	if (ctx->remedies == NULL)
		ctx->remedies = remedy_find_begin(ctx->items, ctx->count, ctx->path, ctx->now_ms,
						  ctx->arena, ctx->scratch);
	for (size_t i; slices_next(&ctx->slices, ctx->count, &i);)
		remedy_find_steps(ctx->remedies, i);
}

static void problems_add_excerpts(struct rule_context *ctx)
{
	const struct causes causes = problems_get_causes(ctx);
	causes_add_excerpts(&causes);
}

static void problems_try_last_rules(struct rule_context *ctx)
{
	for (size_t i = 0; i < ARRAY_SIZE(rules); i++) {
		if (rules[i].needs_causes)
			try_rule(ctx, &rules[i]);
	}
}

/* What comes before the rules; each is a step, as a rule is. */
static void (*const preparations[])(struct rule_context *ctx) = {
	resource_facts_prepare_leaves,
	resource_facts_prepare_remotes,
	resource_facts_prepare_failures,
	proxy_views_find_outdated,
	proxy_views_prepare,
	lost_requests_prepare,
	service_path_prepare,
	hops_prepare,
	waiting_prepare,
};

/* What comes behind them. */
static void (*const conclusions[])(struct rule_context *ctx) = {
	dependencies_relate,
	guests_relate,
	transitions_relate_moves,
	causality_follow_relations,
	problems_try_last_rules,
	service_path_conclude,
	sbd_explain_slots,
	booth_explain_tickets,
	down_resources_name_missed,
	nodes_protect_clients,
	problems_locate,
	remember,
	problems_add_causes,
	problems_find_steps,
	problems_add_excerpts,
	problems_order,
	problems_write_down,
	problems_note_causes,
};

#define RULES_END (ARRAY_SIZE(preparations) + ARRAY_SIZE(rules))
#define STEPS     (RULES_END + ARRAY_SIZE(conclusions))

static void take_step(void *work, size_t step)
{
	struct rule_context *ctx = work;
	if (step < ARRAY_SIZE(preparations))
		preparations[step](ctx);
	else if (step >= RULES_END)
		conclusions[step - RULES_END](ctx);
	else if (!rules[step - ARRAY_SIZE(preparations)].needs_causes)
		try_rule(ctx, &rules[step - ARRAY_SIZE(preparations)]);
}

bool problems_step(struct rule_context *ctx, int64_t budget_us)
{
	return slices_run(&ctx->slices, STEPS, take_step, ctx, budget_us);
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

/* For each application, the start of the first of its problems that has one. */
static const int64_t *problems_date_applications(struct rule_context *ctx,
						 const struct problem *items)
{
	const struct cluster *c = ctx->cluster;
	struct map dated = { 0 }; /* by resource */
	int64_t *since_ms = arena_array(ctx->arena, c->application_count, sizeof(*since_ms));
	for (size_t i = 0; c->application_count > 0 && i < ctx->count; i++) {
		const char *resource = subject_resource(&items[i].about);
		if (resource != NULL && items[i].since_ms >= 0)
			map_add(&dated, resource, i);
	}
	for (size_t i = 0; i < c->application_count; i++) {
		const size_t problem = map_get(&dated, c->applications[i].resource);
		since_ms[i] = problem == MAP_NONE ? CLOCK_UNKNOWN : items[problem].since_ms;
	}
	map_done(&dated);
	return since_ms;
}

static bool problems_has_open_requests(const struct rule_context *ctx)
{
	/* A running holter decides the other suspicions within seconds. */
	const bool is_single = ctx->history == NULL;
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct served_proxy *side = &ctx->haproxy.proxies[i];
		if (side->servers > 0 &&
		    (extra_poll_for_silence(side) || (is_single && extra_poll_for_requests(side))))
			return true;
	}
	return false;
}

struct problems *problems_end(struct rule_context *ctx)
{
	assert(ctx->slices.step == STEPS);
	struct problems *problems = xcalloc(1, sizeof(*problems));
	problems->arena = ctx->arena;
	struct problem *items = problems_forest(ctx)->out;
	ctx->count = problems_forest(ctx)->count;
	remedy_find_end(ctx->remedies, items, ctx->count);
	problems->items = items;
	problems->count = ctx->count;
	problems->verdict = verdict(ctx);
	const bool is_recorded = restore_diagnosis(ctx, problems);
	if (is_recorded)
		items = ctx->items;
	/* Causes and steps go by what is down in this partition. */
	path_doubt_unseen(ctx->path);
	problems->path = ctx->path;
	problems->transition = ctx->work.transition;
	problems->shared = action_note_list_shared(
		ctx->cluster, ctx->acks == NULL ? 0 : ctx->acks->first_ms, problems->arena);
	problems->application_since_ms = problems_date_applications(ctx, problems->items);
	problems_find_leftovers(problems, problems->arena);
	problems->held = ctx->held;
	problems->held_count = ctx->held_count;
	problems->skipped = ctx->skipped;
	problems->skipped_count = ctx->skipped_count;
	problems->uncounted_first = ctx->uncounted_first;
	problems->uncounted = ctx->uncounted;
	problems->has_open_requests = problems_has_open_requests(ctx);
	problems->has_unclear_denials = lost_requests_has_unclear_denials(ctx);
	const bool is_first_look = is_recorded || ctx->history == NULL || ctx->history->is_replay;
	tracker_update(problems, items, is_first_look ? NULL : ctx->history, ctx->now_ms);
	if (is_recorded)
		restore_incidents(ctx, problems);
	if (ctx->count > 0 && !is_recorded)
		problems->impact = user_impact_find(ctx, problems);
	/* The path takes a server without a health check to be up, even on an offline node. */
	if (problems->impact.kind == IMPACT_UNCHECKED)
		problems->incidents->are_all_served = false;
	problems->users = impact_sentence(&problems->impact, problems->arena);
	resource_problems_index(problems);
	judgement_free(ctx);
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
	live_incidents_unref(problems->incidents);
	path_free(problems->path);
	arena_free(problems->arena);
	free(problems);
}
