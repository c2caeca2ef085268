/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the guided recovery that fits the cluster's state and the user's arguments, and starts
 * it. */

#include "actions/jobs/recover.h"

#include <string.h>

#include "actions/commands/lookup.h"
#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"

static const struct job *recover_job(enum recovery_kind kind)
{
	for (size_t i = 0; i < job_count(); i++) {
		const struct job *job = job_at(i);
		if (job->recovery != NULL && job->recovery->kind == kind)
			return job;
	}
	return NULL;
}

/* Whether all words name the resource of a recovery, a node that is part of it, or its `choice`. */
static bool recover_fits(const struct recovery *due, const struct job_recovery *recovery,
			 const char *const *words, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const char *word = words[i];
		if (!same_text(recovery->choice, word) && !same_text(due->resource, word) &&
		    !same_text(due->node, word) &&
		    !(due->kind == RECOVERY_DRBD && strcmp(due->other, word) == 0))
			return false;
	}
	return true;
}

/* The first recovery that is needed and fits the words. `recovery` NULL: of any kind. NULL with `err` if there is none. */
static const struct recovery *recover_find_due(const struct cluster *cluster,
					       const struct job_recovery *recovery,
					       const char *const *words, size_t count,
					       struct arena *arena, struct error *err)
{
	if (!lookup_pacemaker(cluster, err))
		return NULL;
	const struct recoveries found = recovery_find(cluster, arena);
	if (found.count == 0)
		return error_null(err, "found nothing to recover");
	for (size_t i = 0; i < found.count; i++) {
		const struct recovery *due = &found.items[i];
		const struct job *job = recover_job(due->kind);
		if (job != NULL && (recovery == NULL || recovery == job->recovery) &&
		    recover_fits(due, job->recovery, words, count))
			return due;
	}
	return error_null(err, "no recovery matches '%s': see holter job",
			  count == 0 ? "" : words[count - 1]);
}

void recover_lines(const struct cluster *cluster, struct arena *arena, struct vec *lines)
{
	const struct recoveries found = recovery_find(cluster, arena);
	for (size_t i = 0; i < found.count; i++) {
		const struct recovery *due = &found.items[i];
		const struct job *job = recover_job(due->kind);
		bool named = due->node != NULL && job != NULL && !job->recovery->names_node;
		const char *line =
			arena_printf(arena, "  holter job recover%s%s%s: %s",
				     arena_prefixed(arena, " ", due->resource), named ? " " : "",
				     named ? due->node : "", text_or(due->why, due->title));
		VEC_PUSH(lines, const char *, line);
	}
}

const struct job *recover_choose(const struct cluster *cluster, const char *const *words,
				 size_t count, struct error *err)
{
	struct arena *arena = arena_new();
	const struct recovery *due = recover_find_due(cluster, NULL, words, count, arena, err);
	const struct job *job = due == NULL ? NULL : recover_job(due->kind);
	arena_free(arena);
	return job;
}

bool recover_set_parameters(const struct job_recovery *recovery, const struct cluster *cluster,
			    const char *resource, struct job_values *values, struct error *err)
{
	for (size_t i = 0; i < recovery->parameter_count; i++) {
		const struct recover_parameter *p = &recovery->parameters[i];
		const struct cib_resource *cib = lookup_cib(cluster, resource);
		if (cib == NULL)
			return error_set(err, "the configuration of %s is unavailable", resource);
		const char *value = text_or(cib_value(&cib->parameters, p->name), p->otherwise);
		if (value == NULL)
			return error_set(err,
					 "%s has no parameter %s, which this recovery requires",
					 resource, p->name);
		job_value_set(values, p->name, value);
	}
	return true;
}

/* The node that the words name is repaired, and the other one keeps its data. */
static bool recover_set_node(const struct recovery *due, const char *const *words, size_t count,
			     struct job_values *values, struct error *err)
{
	for (size_t i = 0; i < count; i++) {
		bool first = strcmp(words[i], due->node) == 0;
		if (!first && strcmp(words[i], due->other) != 0)
			continue;
		job_value_set(values, JOB_NODE, first ? due->node : due->other);
		job_value_set(values, "other", first ? due->other : due->node);
		return true;
	}
	return error_set(
		err,
		"%s: which node's changes should be discarded? Compare what has been written on %s "
		"and %s since the split, and back it up. Then rerun this command with the "
		"node whose changes you want to discard",
		due->why, due->node, due->other);
}

bool recover_begin(const struct job_recovery *recovery, const struct cluster *cluster,
		   const char *const *words, size_t count, struct job_values *values,
		   struct error *err)
{
	struct arena *arena = arena_new();
	const struct recovery *due = recover_find_due(cluster, recovery, words, count, arena, err);
	if (due == NULL) {
		arena_free(arena);
		return false;
	}
	job_value_set(values, "title", due->title);
	job_value_set(values, "resource", due->resource);
	job_value_set(values, "why", due->why);
	job_value_set(values, JOB_NODE, due->node);
	job_value_set(values, "other", due->other);
	if (recovery->choice != NULL && text_is_among(words, count, recovery->choice))
		job_value_set(values, "chosen", "yes");
	bool ok = (!recovery->names_node || recover_set_node(due, words, count, values, err)) &&
		  recover_set_parameters(recovery, cluster, due->resource, values, err) &&
		  (recovery->prepare == NULL || recovery->prepare(cluster, due, values, err));
	arena_free(arena);
	return ok;
}
