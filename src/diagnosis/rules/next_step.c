/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up a resource agent's exit reason in the message catalog, to suggest a fix. */

#include "diagnosis/rules/next_step.h"

#include <string.h>

#include "base/secret.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/bundle.h"
#include "model/cib.h"
#include "model/pacemaker.h"
#include "model/tool.h"
#include "model/units/error_text.h"
#include "model/units/log_step.h"
#include "model/units/services.h"
#include "parsers/catalogue/fill.h"

struct step_names {
	struct rule_context *ctx;
	const struct pcmk_failure *failure;
	size_t resource; /* the failed one, or CLUSTER_NONE */
	const char *reason; /* that its agent gave, or else has logged; NULL: none is known */
	struct catalogue_found found;
};

/* The resource in the current CIB, or NULL. */
static const struct cib_resource *next_step_cib(const struct step_names *names)
{
	return resource_facts_cib(names->ctx, names->resource);
}

/* The parameter whose value is a path in the reason, or NULL. */
static const char *next_step_parameter_with_path(const struct step_names *names)
{
	const struct cib_resource *cib = next_step_cib(names);
	const struct cib_pair *found = NULL;
	for (size_t i = 0; cib != NULL && names->reason != NULL && i < cib->parameters.count; i++) {
		const struct cib_pair *pair = &cib->parameters.items[i];
		/* A directory can be a parameter, and a file in it another one. */
		if (pair->value != NULL && pair->value[0] == '/' && pair->value[1] != '\0' &&
		    (found == NULL || strlen(pair->value) > strlen(found->value)) &&
		    strstr(names->reason, pair->value) != NULL)
			found = pair;
	}
	return found == NULL ? NULL : found->name;
}

static const char *next_step_find_name(void *user, const char *name)
{
	const struct step_names *names = user;
	const struct pacemaker *pacemaker = names->ctx->pacemaker;
	const struct pcmk_resource *r = &pacemaker->resources[names->resource];
	size_t unit = pcmk_unit(pacemaker, names->resource);
	if (strcmp(name, "resource") == 0)
		return resource_facts_base(names->ctx, r->id);
	if (strcmp(name, "node") == 0)
		return names->failure->node;
	if (strcmp(name, "clone") == 0)
		return unit == names->resource ? NULL : pacemaker->resources[unit].id;
	if (strcmp(name, "bundle-log") == 0) {
		const struct cib_resource *bundle = resource_facts_cib(names->ctx, unit);
		return bundle == NULL || bundle->storage == NULL ? NULL : bundle->storage->log;
	}
	if (strcmp(name, "agent") == 0)
		return r->agent;
	if (strcmp(name, "unit") == 0)
		return text_has_prefix(r->agent, "systemd:") ? r->agent + strlen("systemd:") : NULL;
	if (strcmp(name, "parameter") == 0)
		return names->found.row->parameter != NULL ? names->found.row->parameter
							   : next_step_parameter_with_path(names);
	return cib_parameter(next_step_cib(names), name);
}

/* Whether holter can set or delete the parameter that a step names: "set-parameter RESOURCE NAME [VALUE]". */
static bool next_step_is_settable(const struct rule_context *ctx, const char *const *words,
				  size_t count)
{
	const struct cib_resource *r = rules_cib(ctx) == NULL || count < 3
					       ? NULL
					       : cib_resource_find(ctx->cluster->cib, words[1]);
	if (r == NULL || !cib_is_setting(r, words[2]))
		return false;
	const struct cib_pair *pair = cib_pair_find(cib_settings(r), words[2]);
	if (strcmp(words[0], "delete-parameter") == 0)
		return pair != NULL && !pair->conditional && pair->from == NULL;
	return pair == NULL ? !secret_is_name(words[2], strlen(words[2]))
			    : !pair->masked && !pair->conditional &&
				      (count == 3 || strcmp(pair->value, words[3]) != 0);
}

/* A step of the catalog, or NULL if a name in it is not known. */
static const struct remedy_step *next_step_fill(struct rule_context *ctx,
						const struct catalogue_step *step,
						const struct catalogue_names *names)
{
	const struct step_names *known = names->user;
	size_t count;
	const char *const *words = catalogue_fill_command(step->words, names, ctx->scratch, &count);
	if (words == NULL || count == 0 ||
	    (text_has_prefix_of("set-parameter|delete-parameter", words[0]) &&
	     !next_step_is_settable(ctx, words, count)))
		return NULL;
	if (step->kind == CATALOGUE_CHANGE)
		return advice_keep(ctx->arena, remedy_act_named(ctx->arena, words, count));
	const bool is_run = step->kind == CATALOGUE_RUN;
	/* A change can act on its own node even with such a tool, as with --force-start. */
	const bool is_anywhere =
		tool_has(words[0], is_run ? TOOL_FINDS_CLUSTER : TOOL_CLUSTER_WIDE);
	const char *node = is_anywhere ? NULL : known->failure->node;
	if (node == NULL && !is_anywhere)
		return NULL;
	return is_run ? advice_run(ctx->arena, REMEDY_RISK_STOPS, node, words, count)
		      : log_step_advise_command(ctx->arena, node, words, count);
}

/* Whether the node has reported a well-known error of the daemon that the exit reason hides. The
 * agent then only describes a symptom. */
static bool next_step_has_own_error(const struct step_names *names)
{
	struct rule_context *ctx = names->ctx;
	const struct node_service *report =
		service_reported(ctx->cluster, bundle_host(ctx->cluster, names->failure->node),
				 service_failure_key(names->failure, ctx->scratch));
	for (size_t i = 0; i < names->found.row->step_count; i++) {
		if (names->found.row->steps[i].kind == CATALOGUE_CHANGE)
			return false;
	}
	return report != NULL && error_text_overrules(report->log_reason, names->reason);
}

/* Finds the reason of a failure in the catalogue, or else its exit code. */
static bool next_step_find(struct rule_context *ctx, const struct pcmk_failure *failure,
			   struct step_names *names)
{
	*names = (struct step_names){ .ctx = ctx, .failure = failure, .resource = CLUSTER_NONE };
	if (failure == NULL)
		return false;
	names->resource = cluster_resource_first(ctx->cluster, failure->resource);
	names->reason = resource_facts_exit_reason(failure);
	if (names->reason == NULL && ctx->acks != NULL)
		names->reason =
			recalled_reason(ctx->acks, resource_facts_base(ctx, failure->resource),
					failure->node, failure->last_change.ms);
	if (names->resource == CLUSTER_NONE ||
	    ctx->pacemaker->resources[names->resource].agent == NULL)
		return false;
	const struct catalogue_query message = {
		.agent = ctx->pacemaker->resources[names->resource].agent,
		.operation = failure->task,
		.code = failure->rc,
		.text = text_or(names->reason, ""),
		.len = strlen(text_or(names->reason, "")),
	};
	return catalogue_find(catalogue_shared(), &message, &names->found) &&
	       (failure->node == NULL || !next_step_has_own_error(names));
}

/* The agent's lines in the log of the node, or NULL. */
static const struct remedy_step *next_step_log(struct rule_context *ctx,
					       const struct pcmk_failure *failure)
{
	if (failure->key == NULL || failure->node == NULL)
		return NULL;
	return rules_log_step(ctx, failure->node, resource_facts_base(ctx, failure->resource),
			      failure->key);
}

/* Puts the first step whose names are all known before the problem's command. `is_over`: only a step that changes nothing. */
static void next_step_offer(struct rule_context *ctx, struct problem *p,
			    const struct catalogue_names *names, bool is_over)
{
	const struct catalogue_row *row = catalogue_steps_row(names->found);
	const struct step_names *known = names->user;
	/* If only the exit code is known, the log has the details. */
	const struct remedy_step *command =
		known->reason == NULL ? next_step_log(ctx, known->failure) : NULL;
	const struct remedy_step *run = NULL;
	const char *advice = NULL;
	for (size_t i = 0; i < row->step_count; i++) {
		const struct catalogue_step *step = &row->steps[i];
		if (step->kind == CATALOGUE_ADVICE && advice == NULL) {
			advice = catalogue_fill(step->words, names, ctx->scratch);
			const bool has_run =
				i + 1 < row->step_count && step[1].kind == CATALOGUE_RUN;
			run = has_run ? next_step_fill(ctx, &step[1], names) : NULL;
		}
		if (command == NULL &&
		    (step->kind == CATALOGUE_LOOK || (step->kind == CATALOGUE_CHANGE && !is_over)))
			command = next_step_fill(ctx, step, names);
	}
	if (command == NULL && names->found->text == NULL)
		command = next_step_log(ctx, known->failure);
	if (command == NULL && (advice == NULL || is_over))
		return;
	if (advice == NULL) {
		rules_put_first(ctx, p, command, "once the cause is fixed");
		return;
	}
	/* A single reading has read no events, and so knows no earlier value. */
	bool is_open = ctx->history == NULL && names->find(names->user, "parameter") != NULL;
	const char *task =
		rules_words(ctx, advice, is_open ? " (see holter events for recent changes)" : "");
	p->advice.then = rules_after(ctx, task, p->advice.first);
	if (run != NULL && !is_over && p->advice.then != NULL) {
		struct remedy_step then = *p->advice.then;
		then.task_command = run;
		p->advice.then = advice_keep(ctx->arena, then);
	}
	p->advice.first = command;
}

/* Puts the log before a cleanup if nothing is known of the reason: the resource would fail again. */
static void next_step_offer_log(struct rule_context *ctx, struct problem *p,
				const struct step_names *names)
{
	const struct remedy_step *log =
		p->advice.first == NULL ? NULL : next_step_log(ctx, names->failure);
	if (log == NULL)
		return;
	rules_put_first(ctx, p, log,
			names->reason == NULL ? "once you know the cause"
					      : "once the cause is fixed");
}

void next_step_offer_look(struct rule_context *ctx, struct problem *p,
			  const struct pcmk_failure *failure)
{
	struct step_names known;
	const struct catalogue_names names = { &known.found, next_step_find_name, &known };
	if (next_step_find(ctx, failure, &known) && known.reason != NULL)
		next_step_offer(ctx, p, &names, true);
	else if (resource_facts_exit_reason(failure) == NULL)
		next_step_offer_log(ctx, p, &known);
}

/* A guided recovery repairs data and replication, but not the setup that made the resource fail. */
static bool next_step_outlasts_recovery(const struct catalogue_row *row)
{
	return row->kind != NULL &&
	       (text_has_prefix_of("wrong-|missing-", row->kind) ||
		text_is_choice("no-rights|not-installed|read-only|taken-port", row->kind));
}

static void next_step_offer_any(struct rule_context *ctx, struct problem *p, const char *resource,
				const char *node, const struct pcmk_failure *failure, bool retries)
{
	const struct remedy_step *recovery = resource_facts_recovery_step(ctx, resource, node);
	struct step_names known;
	bool is_known = next_step_find(ctx, failure, &known);
	if (recovery != NULL)
		p->advice.first = recovery;
	if (known.resource == CLUSTER_NONE)
		return;
	p->lacks_reason = resource_facts_exit_reason(failure) == NULL;
	const struct catalogue_names names = { &known.found, next_step_find_name, &known };
	/* Explains the agent's message, which was written for its author. A sign is listed below a problem that has the
	 * explanation already. */
	if (is_known && p->statement.why == NULL && p->kind != PROBLEM_SIGN)
		p->statement.why = catalogue_fill_meaning(&names, ctx->arena);
	if (recovery != NULL && !(is_known && next_step_outlasts_recovery(known.found.row)))
		return;
	if (is_known)
		next_step_offer(ctx, p, &names, false);
	else if (retries)
		next_step_offer_log(ctx, p, &known);
}

void next_step_offer_fix(struct rule_context *ctx, struct problem *p, const char *resource,
			 const char *node, const struct pcmk_failure *failure)
{
	next_step_offer_any(ctx, p, resource, node, failure, true);
}

void next_step_offer_known(struct rule_context *ctx, struct problem *p, const char *resource,
			   const char *node, const struct pcmk_failure *failure)
{
	next_step_offer_any(ctx, p, resource, node, failure, false);
}
