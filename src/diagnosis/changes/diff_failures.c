/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Failed actions: new ones, and those that were cleaned up. */

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/diff_common.h"

static const char *resource_of(const struct pcmk_failure *f)
{
	return diff_name(pcmk_failed_name(f));
}

/* The same in a sentence. */
static const char *operation_name(const struct pcmk_failure *f)
{
	return pcmk_failed_name(f) == NULL ? "an operation" : resource_of(f);
}

static const char *place_key(struct diff *d, const char *resource, const char *node)
{
	return arena_printf(d->arena, "failed %s@%s", resource, diff_name(node));
}

/* One failure, as it may be told in two documents. */
static const char *failure_key(struct diff *d, const struct pcmk_failure *f)
{
	/* Text may not have the number of the call. */
	bool has_call = !d->before->pacemaker->is_text && !d->now->pacemaker->is_text;
	return arena_printf(d->arena, "%s@%s %s %d %s", resource_of(f), diff_name(f->node),
			    diff_name(f->task), has_call ? f->call : 0,
			    diff_name(f->last_change.text));
}

/* Failures of this comparison by the resource and node; made once, when first asked for. */
static const struct map *failures_by_place(struct diff *d)
{
	const struct pacemaker *now = d->now->pacemaker;
	if (d->failures.used > 0 || now->failure_count == 0)
		return &d->failures;
	for (size_t i = 0; i < now->failure_count; i++) {
		const struct pcmk_failure *f = &now->failures[i];
		const char *key = place_key(d, resource_of(f), f->node);
		size_t known = map_get(&d->failures, key);
		if (known == MAP_NONE || now->failures[known].last_change.ms <= f->last_change.ms)
			map_set(&d->failures, key, i);
	}
	return &d->failures;
}

const char *diff_failure_words(struct diff *d, const char *resource, const char *node)
{
	size_t i = map_get(failures_by_place(d), place_key(d, resource, node));
	if (i == MAP_NONE)
		return NULL;
	const struct pcmk_failure *f = &d->now->pacemaker->failures[i];
	bool reason = !text_is_empty(f->exit_reason);
	return arena_printf(d->arena, "%s: %s%s%s", text_or(f->task, "action"),
			    pcmk_failure_result(f), reason ? ", " : "",
			    reason ? f->exit_reason : "");
}

bool diff_failure_told(struct diff *d, const char *resource, const char *node)
{
	return !map_add(&d->told, place_key(d, resource, node), 0);
}

/* As in the time line: the cluster recovers from any failure but that of a stop without fencing. */
static enum severity diff_failures_severity(const struct pcmk_failure *f)
{
	return same_text(f->task, "stop") ? SEVERITY_CRITICAL : SEVERITY_WARNING;
}

static bool diff_failures_is_old(struct diff *d, const struct pcmk_failure *f)
{
	const struct pacemaker *before = d->before->pacemaker;
	if (d->old_failures.used == 0) {
		for (size_t i = 0; i < before->failure_count; i++)
			map_add(&d->old_failures, failure_key(d, &before->failures[i]), i);
	}
	return map_get(&d->old_failures, failure_key(d, f)) != MAP_NONE;
}

bool diff_failures_is_unchanged(struct diff *d, const char *resource, const char *node)
{
	const size_t i = map_get(failures_by_place(d), place_key(d, resource, node));
	return i != MAP_NONE && diff_failures_is_old(d, &d->now->pacemaker->failures[i]);
}

static void tell_new(struct diff *d)
{
	const struct pacemaker *now = d->now->pacemaker;
	for (size_t i = 0; i < now->failure_count; i++) {
		const struct pcmk_failure *f = &now->failures[i];
		if (diff_failures_is_old(d, f) || diff_failure_told(d, resource_of(f), f->node) ||
		    !diff_room(d))
			continue;
		const struct statement said =
			diff_relabel(d, d->now,
				     (struct statement){ .name = operation_name(f),
							 .verb = VERB_FAILED,
							 .location = diff_name(f->node),
							 .reason = diff_failure_words(
								 d, resource_of(f), f->node) });
		event_add_statement(d->out, EVENT_RESOURCE, diff_failures_severity(f),
				    resource_of(f), &said);
	}
}

static void tell_cleaned(struct diff *d)
{
	const struct pacemaker *before = d->before->pacemaker;
	for (size_t i = 0; i < before->failure_count; i++) {
		const struct pcmk_failure *f = &before->failures[i];
		const char *key = place_key(d, resource_of(f), f->node);
		if (map_get(failures_by_place(d), key) != MAP_NONE ||
		    !map_add(&d->told, arena_printf(d->arena, "cleaned %s", key), 0) ||
		    !diff_room(d))
			continue;
		/* A cleanup, or their time is over. */
		event_set_location(
			event_add_statement(d->out, EVENT_FORGOTTEN, SEVERITY_INFO, resource_of(f),
					    &(struct statement){ .name = operation_name(f),
								 .verb = VERB_HAS,
								 .state = "no remaining failures",
								 .location = diff_name(f->node) }),
			f->node);
	}
}

/* In maintenance mode crm_mon lists no failures: they are neither cleaned up, nor new when it lists them again. */
static bool is_listed(const struct cluster *cluster)
{
	return cluster->pacemaker->summary.maintenance_mode != TRI_TRUE &&
	       !pacemaker_omits(cluster->pacemaker, PCMK_OMITS_FAILURES);
}

void diff_failures(struct diff *d)
{
	if (!diff_pacemaker(d) || !is_listed(d->before) || !is_listed(d->now))
		return;
	d->room = DIFF_TOLD_MAX;
	d->more = 0;
	tell_new(d);
	tell_cleaned(d);
	if (d->more > 0)
		event_list_add(d->out, EVENT_RESOURCE, SEVERITY_WARNING, "",
			       "and %zu more failures or cleanups", d->more);
}
