/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives a step to every problem above a notice that has no known fix. That step is to wait or to
 * inspect, and never a guess at a repair. */

#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "diagnosis/remedy/inspection.h"
#include "model/source_title.h"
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
		fallback_manual_step(f, remedy_text(f, "give holter a %s file for %s", what,
						    SOURCE_TITLE(source->name)));
		return;
	}
	if (source != NULL && visibility_is_stale(source))
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait for %s to respond",
			     SOURCE_TITLE(source->name));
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
	switch (about->kind) {
	case ENTITY_SOURCE: fallback_for_source(f); return;
	case ENTITY_RESOURCE:
	case ENTITY_APPLICATION: fallback_for_resource(f, name); return;
	case ENTITY_SERVER:
		fallback_manual_step(
			f, remedy_text(f, "check the service behind %s, and its log", name));
		return;
	case ENTITY_BACKEND:
		fallback_manual_step(
			f, remedy_text(f, "check the servers of %s, and their logs", name));
		return;
	case ENTITY_HAPROXY:
	case ENTITY_CERTIFICATE:
	case ENTITY_FRONTEND:
	case ENTITY_LISTENER:
		fallback_manual_step(f, remedy_text(f, "look for %s in HAProxy's log", name));
		return;
	case ENTITY_VIP:
	case ENTITY_UNIT:
		fallback_manual_step(f,
				     remedy_text(f, "look for %s in the logs of its hosts", name));
		return;
	case ENTITY_NODE:
		fallback_manual_step(
			f, remedy_text(f, "check that %s is running, and read its log", name));
		return;
	case ENTITY_LINK:
	case ENTITY_TICKET:
		fallback_manual_step(f, remedy_text(f, "look for %s in the cluster's logs", name));
		return;
	case ENTITY_CLUSTER:
		fallback_manual_step(f, "read the logs of Pacemaker and corosync");
		return;
	}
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
