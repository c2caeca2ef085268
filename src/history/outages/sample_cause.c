/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts the cause of a service's outage from one recorded diagnosis. */

#include "history/outages/sample_cause.h"

#include "base/arena.h"
#include "diagnosis/wording/sentence.h"

/* A problem's sentence without its effects, and without counts that hold only for a moment. */
static const char *sample_cause_sentence(const struct problem *root, struct arena *arena)
{
	struct statement statement = root->statement;
	statement.missed.count = 0;
	statement.then = NULL;
	if (root->of_clients && statement.all > 0) {
		statement.all = 0;
		statement.verb = VERB_WAS;
		statement.state = "failing requests";
		statement.states = NULL;
	}
	return sentence_within(&statement, AVAILABILITY_CAUSE_SIZE - 1, arena);
}

static bool sample_cause_is_proof(const struct diagnosed_service *service,
				  const struct problem *root)
{
	if (service->severity != SEVERITY_CRITICAL || service->probable)
		return false;
	/* Such a problem outlasts its fault. The counters have the time that clients lost. */
	if (service->root_fault == FAULT_ERRORS || root->of_clients)
		return false;
	/* A resource can serve while Pacemaker has it as failed, which only its host can tell. */
	return service->root_kind != HOP_RESOURCE || root->id == PROBLEM_RESOURCE_DEAD;
}

bool sample_cause_read(const struct diagnosis *diagnosis, const struct diagnosed_service *service,
		       struct arena *arena, struct sample_entity *out)
{
	if (service->state != HOP_DOWN || service->cause == PROBLEM_NO_CAUSE)
		return false;
	const struct problem *root = diagnosis_problem(diagnosis, service->cause);
	/* A stop or start that is under way says nothing about why it began. */
	if (root->severity < SEVERITY_WARNING || root->id == PROBLEM_TRANSITION_RUNNING ||
	    (root->id == PROBLEM_RESOURCE_STOPPED && root->under_way))
		return false;
	out->problem = arena_printf(arena, "%s:%s", root->code, root->subject);
	out->root_cause = sample_cause_sentence(root, arena);
	return sample_cause_is_proof(service, root);
}
