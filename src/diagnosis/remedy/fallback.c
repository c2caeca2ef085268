/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives a step to every problem above a notice that has no known fix. That step is to wait or to
 * inspect, and never a guess at a repair. */

#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "diagnosis/remedy/inspection.h"
#include "model/visibility.h"

static void fallback_manual_step(struct remedy_finder *f, const char *text)
{
	const struct entity *about = &f->problem->about;
	remedy_manual_step(f, MANUAL_OTHER, about->name, about->node, text)->goal =
		GOAL_PROBLEM_GONE;
}

/* The source that a problem is about, else the first one that is on; or NULL. */
static const struct snapshot_source *fallback_find_source(const struct remedy_finder *f)
{
	const struct snapshot *snapshot = f->cluster->snapshot;
	if (f->problem->about.kind == ENTITY_SOURCE)
		return snapshot_source_find(snapshot, f->problem->about.name, 0);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (visibility_expects_data(&snapshot->sources[i]))
			return &snapshot->sources[i];
	}
	return NULL;
}

static void fallback_for_source(struct remedy_finder *f)
{
	const struct snapshot_source *source = fallback_find_source(f);
	if (source != NULL && text_is_choice("file|cib", source->kind)) {
		const char *what = visibility_is_stale(source) ? "newer" : "complete, readable";
		fallback_manual_step(
			f, remedy_text(f, "give holter a %s file for %s", what, source->name));
		return;
	}
	if (source != NULL && visibility_is_stale(source))
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait for %s to respond", source->name);
	remedy_put(f, remedy_act(f->arena, DO_DOCTOR, NULL, 0));
}

static void fallback_for_resource(struct remedy_finder *f, const char *name)
{
	const struct remedy_step look = REMEDY_LOOK(f->arena, NULL, "show the scheduler's reasons",
						    "crm_resource", "--why", "-r", name);
	if (cluster_resource_first(f->cluster, name) != CLUSTER_NONE && remedy_is_valid(&look) &&
	    inspection_is_useful(f->cluster, &look))
		remedy_put(f, look);
	else
		fallback_manual_step(f, remedy_text(f, "look for %s in Pacemaker's log", name));
}

/* What the operator does about a subject: "BEFORE NAME AFTER". */
static const struct fallback_check {
	const char *before;
	const char *after;
} checks[] = {
	[ENTITY_NODE] = { "check that", " is running, and read its log" },
	[ENTITY_TICKET] = { "look for", " in the cluster's logs" },
	[ENTITY_LINK] = { "look for", " in the cluster's logs" },
	[ENTITY_HAPROXY] = { "look for", " in HAProxy's log" },
	[ENTITY_CERTIFICATE] = { "look for", " in HAProxy's log" },
	[ENTITY_FRONTEND] = { "look for", " in HAProxy's log" },
	[ENTITY_LISTENER] = { "look for", " in HAProxy's log" },
	[ENTITY_BACKEND] = { "check the servers of", ", and their logs" },
	[ENTITY_SERVER] = { "check the service behind", ", and its log" },
	[ENTITY_VIP] = { "look for", " in the logs of its hosts" },
	[ENTITY_UNIT] = { "look for", " in the logs of its hosts" },
};

static void fallback_for_subject(struct remedy_finder *f)
{
	const struct entity *about = &f->problem->about;
	const char *name = text_or(about->name, "");
	if (f->problem->reason != NULL) {
		remedy_put_log(f, f->problem->reason);
		inspection_drop_useless(f->cluster, f->problem);
		if (f->problem->steps.count > 0)
			return;
	}
	if (about->kind == ENTITY_SOURCE)
		fallback_for_source(f);
	else if (about->kind == ENTITY_RESOURCE || about->kind == ENTITY_APPLICATION)
		fallback_for_resource(f, name);
	else if (about->kind == ENTITY_CLUSTER)
		fallback_manual_step(f, "read the logs of Pacemaker and corosync");
	else
		fallback_manual_step(f, remedy_text(f, "%s %s%s", checks[about->kind].before, name,
						    checks[about->kind].after));
}

void remedy_put_fallback(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	if (p->over)
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait to see whether it recurs")
			->is_generic = true;
	else if (p->under_way)
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait for Pacemaker to finish");
	else if (p->kind == PROBLEM_UNREAD)
		fallback_for_source(f);
	else if (!remedy_put_reason_fix(f, p->reason))
		fallback_for_subject(f);
}
