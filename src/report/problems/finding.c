/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats the selected entity's problem, or its next command, for copying to the clipboard. */

#include "report/problems/finding.h"

#include <string.h>

#include "base/bytes.h"
#include "base/find_text.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/problem.h"
#include "report/problems/about.h"
#include "report/problems/problem_card.h"
#include "report/problems/related_problems.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/words.h"

/* Adds the members and instances of the resources among the subjects. */
static void finding_add_members(const struct cluster *cluster, struct vec *subjects)
{
	for (size_t i = 0, count = subjects->count; cluster != NULL && i < count; i++) {
		const struct subject *subject = (const struct subject *)subjects->items + i;
		if (subject->kind != SUBJECT_RESOURCE)
			continue;
		const struct cluster_resource *top =
			FIND_BY(cluster->resources, cluster->resource_count, key, subject->key);
		if (top == NULL)
			continue;
		const size_t first = (size_t)(top - cluster->resources);
		for (size_t k = first + 1, end = pcmk_subtree_end(cluster->pacemaker, first);
		     k < end; k++)
			subject_set(vec_push(subjects, sizeof(struct subject)), SUBJECT_RESOURCE,
				    cluster->resources[k].key);
	}
}

static bool finding_share_entity(const struct vec *entities, const struct vec *others)
{
	VEC_FOREACH (const struct subject, entity, entities) {
		VEC_FOREACH (const struct subject, other, others) {
			if (subject_is_same(entity, other))
				return true;
		}
	}
	return false;
}

/* The first problem on the page of a service, where causes come before their effects. */
static const struct problem *finding_first_of_path(const struct world_cluster *wc, const char *name,
						   bool command)
{
	const uint32_t service = path_service(wc->problems->path, name);
	if (service == PATH_NONE)
		return NULL;
	struct arena *arena = arena_new();
	const enum problem_relation *relations = related_problems_of_path(wc, service, arena);
	const struct problem *found = NULL;
	for (size_t i = 0; i < wc->problems->count && found == NULL; i++) {
		const struct problem *problem = &wc->problems->items[i];
		if (relations[i] != RELATED_NONE && (!command || problem_command(problem) != NULL))
			found = problem_with_steps(problem);
	}
	arena_free(arena);
	return found;
}

/* The index of a problem, or of an incident's lead. Beyond the last one if there is none. */
static size_t finding_index(const struct world_cluster *wc, const struct subject *subject)
{
	if (subject->kind == SUBJECT_PROBLEM)
		return table_find_subject(&problems_table, wc, subject);
	const struct live_incident *incident = live_incident_find(wc->problems, subject->key);
	return incident == NULL ? PROBLEM_NO_CAUSE : incident->lead;
}

const struct problem *finding_worst_problem(const struct world_cluster *wc,
					    const struct subject *subject, bool command)
{
	const struct problems *problems = wc->problems;
	const struct problem *found = NULL;
	struct vec wanted = { 0 };
	if (problems == NULL || subject->kind == SUBJECT_NONE)
		return NULL;
	if (subject->kind == SUBJECT_PATH)
		return finding_first_of_path(wc, subject->key, command);
	if (subject->kind == SUBJECT_PROBLEM || subject->kind == SUBJECT_INCIDENT) {
		const size_t row = finding_index(wc, subject);
		if (row >= problems->count)
			return NULL;
		found = problem_with_steps(&problems->items[row]);
		return !command || problem_command(found) != NULL ? found : NULL;
	}
	subjects_about(wc, subject, &wanted);
	finding_add_members(wc->cluster, &wanted);
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *problem = &problems->items[i];
		struct vec entities = { 0 };
		struct subject itself;
		if (found != NULL && problem->severity <= found->severity)
			continue;
		table_subject(&problems_table, wc, i, &itself);
		subjects_about(wc, &itself, &entities);
		if (finding_share_entity(&entities, &wanted) &&
		    (problem_command(problem) != NULL || !command))
			found = problem;
		vec_done(&entities);
	}
	vec_done(&wanted);
	return found;
}

static const char *finding_clean(const char *text, struct arena *arena)
{
	size_t size = strlen(text) * 4 + 1;
	return text_clean(text, arena_alloc(arena, size), size);
}

const char *finding_command(const struct world_cluster *wc, const struct problem *problem,
			    struct arena *arena)
{
	return finding_clean(remedy_shown_line(wc->cluster, problem_command_step(problem), arena),
			     arena);
}

static void finding_add_line(struct bytes *out, const char *label, const char *text,
			     struct arena *arena)
{
	if (!text_is_empty(text))
		bytes_printf(out, "  %-9s %s\n", label, finding_clean(text, arena));
}

static void finding_add_sentence(struct bytes *out, const char *indent,
				 const struct problem *problem, struct arena *arena)
{
	bytes_printf(out, "%s%s: %s (%s)\n", indent, severity_name(problem->severity),
		     finding_clean(problem->text, arena), problem->code);
}

const char *finding_text(const struct world_cluster *wc, const struct problem *problem,
			 int64_t now_ms, struct arena *arena)
{
	char when[128];
	struct bytes text = { 0 };
	const struct problems *problems = wc->problems;
	const struct stamp since = { .ms = problem->since_ms };
	const size_t index = (size_t)(problem - problems->items);
	const struct item item = item_of_problem(problems, index);
	const struct problem_card card = problem_card(wc, &item, now_ms, arena);
	finding_add_sentence(&text, "", problem, arena);
	finding_add_line(&text, "cluster", wc->name, arena);
	finding_add_line(&text, "since", stamp_words(&since, now_ms, when, sizeof(when)), arena);
	finding_add_line(&text, "impact", card.users, arena);
	finding_add_line(&text, "ack", card.known, arena);
	finding_add_line(&text, "reason", card.why, arena);
	for (size_t i = 0; i < card.observed.count; i++)
		finding_add_line(&text, card.observed.items[i].is_log ? "log" : "differs",
				 card.observed.items[i].text, arena);
	finding_add_line(&text, "evidence", problem->evidence, arena);
	finding_add_line(&text, "by", card.by, arena);
	finding_add_line(&text, card.step, card.command, arena);
	if (card.otherwise != NULL)
		finding_add_line(&text, card.command == NULL ? card.step : "then",
				 problem_otherwise_words(problem, card.otherwise_command, arena),
				 arena);
	if (problem->cause != PROBLEM_NO_CAUSE) {
		finding_add_line(&text, "cause", problems->items[problem->cause].text, arena);
		return arena_take(arena, &text);
	}
	for (size_t i = index + 1, end = problem_effects_end(problems, index); i < end; i++) {
		bytes_append_string(&text, i == index + 1 ? "  effects:\n" : "");
		finding_add_sentence(&text, "    ", &problems->items[i], arena);
	}
	return arena_take(arena, &text);
}
