/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/next_steps.h"

#include <string.h>

#include "actions/commands/command.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/shell.h"
#include "base/text.h"
#include "collectors/source.h"
#include "diagnosis/rules/problems.h"
#include "model/cib.h"
#include "model/pacemaker.h"
#include "model/remedy.h"
#include "support/test.h"

/* A node that was deleted is known by its fencing. */
static bool next_steps_has_node(const struct cluster *cluster, const char *name)
{
	const struct pacemaker *p = cluster->pacemaker;
	bool has = map_get(&cluster->names, name) != MAP_NONE;
	for (size_t i = 0; i < p->fencing_count; i++)
		has = has || strcmp(p->fencing[i].target, name) == 0;
	for (size_t i = 0; i < cluster->instance_count; i++)
		has = has || strcmp(cluster->instances[i].name, name) == 0;
	return has;
}

/* A deleted resource still has its history until a cleanup. */
static bool next_steps_has_resource(const struct cluster *cluster, const char *name)
{
	const struct pacemaker *p = cluster->pacemaker;
	bool has = cluster_resource_first(cluster, name) != CLUSTER_NONE ||
		   (cluster->cib != NULL && cib_resource_find(cluster->cib, name) != NULL);
	for (size_t i = 0; i < p->failure_count; i++)
		has = has || (p->failures[i].resource != NULL &&
			      strcmp(p->failures[i].resource, name) == 0);
	for (size_t i = 0; i < p->history_count; i++)
		has = has || strcmp(p->history[i].resource, name) == 0;
	return has;
}

static bool next_steps_has_ticket(const struct cluster *cluster, const char *name)
{
	const struct pacemaker *p = cluster->pacemaker;
	bool has = false;
	for (size_t i = 0; i < p->ticket_count; i++)
		has = has || strcmp(p->tickets[i].id, name) == 0;
	return has;
}

/* A unit of the cluster itself, or one that is a resource. */
static bool next_steps_has_unit(const struct cluster *cluster, const char *name)
{
	const struct pacemaker *p = cluster->pacemaker;
	bool has = text_is_choice(
		"corosync|corosync-qdevice|pacemaker|pacemaker_remote|haproxy|keepalived", name);
	for (size_t i = 0; i < p->resource_count; i++) {
		const char *agent = p->resources[i].agent;
		has = has || (agent != NULL && text_has_prefix(agent, "systemd:") &&
			      strcmp(agent + strlen("systemd:"), name) == 0);
	}
	return has;
}

/* The kind of name after an option. */
static const struct {
	const char *options;
	bool (*has)(const struct cluster *cluster, const char *name);
} named[] = {
	{ "ssh|-N|--node|--history", next_steps_has_node },
	{ "-r|--resource", next_steps_has_resource },
	{ "--ticket", next_steps_has_ticket },
	{ "-u|--unit", next_steps_has_unit },
};

/* The words of a command line, which must be those of one program as holter quotes them. */
static const char *const *next_steps_split(const char *line, struct arena *arena)
{
	struct error err;
	struct bytes again = { 0 };
	const char *no_input = strrchr(line, ' ');
	if (no_input != NULL && strcmp(no_input, " </dev/null") == 0)
		line = arena_strndup(arena, line, (size_t)(no_input - line));
	const char *const *words = shell_split(line, arena, &err);
	if (words == NULL)
		fail_msg("%s: %s", line, err.text);
	for (size_t i = 0; words[i] != NULL; i++) {
		bytes_append_string(&again, i == 0 ? "" : " ");
		bytes_append_quoted(&again, words[i]);
	}
	if (strcmp(words[0], "ssh") != 0)
		assert_string_equal(again.data, line);
	bytes_done(&again);
	return words;
}

static void next_steps_check_words(const struct cluster *cluster, const char *line,
				   const char *const *words)
{
	for (size_t i = 0; words[i] != NULL && words[i + 1] != NULL; i++) {
		for (size_t k = 0; k < ARRAY_SIZE(named); k++) {
			if (text_is_choice(named[k].options, words[i]) &&
			    strcmp(words[i + 1], "*") != 0 && !named[k].has(cluster, words[i + 1]))
				fail_msg("%s: there is no %s", line, words[i + 1]);
		}
		if (i > 0 && strcmp(words[i - 1], "systemctl") == 0 &&
		    !next_steps_has_unit(cluster, words[i + 1]))
			fail_msg("%s: there is no unit %s", line, words[i + 1]);
	}
}

/* Plans "holter do COMMAND …", unless a person has to add the value. */
static void next_steps_check_change(const struct cluster *cluster, const char *line,
				    const char *const *words)
{
	struct error err;
	struct command_input input = { .cluster = cluster };
	size_t count = 0;
	while (words[count] != NULL)
		count++;
	const struct command *command = command_find(words[0], &err);
	if (command == NULL)
		fail_msg("%s: %s", line, err.text);
	if (command_lacks_value(command, count - 1))
		return;
	struct plan *plan = command_read(command, words + 1, count - 1, &input, &err)
				    ? command_plan(&input, &err)
				    : NULL;
	if (plan == NULL)
		fail_msg("%s: %s", line, err.text);
	plan_free(plan);
}

static void next_steps_check(const struct cluster *cluster, const char *line, bool is_first,
			     struct arena *arena)
{
	const char *const *words = next_steps_split(line, arena);
	next_steps_check_words(cluster, line, words);
	/* A later step may become possible only through an earlier one. */
	if (is_first && strcmp(words[0], "holter") == 0 && strcmp(words[1], "do") == 0)
		next_steps_check_change(cluster, line, words + 2);
}

void assert_next_steps(const struct cluster *cluster, const struct problems *problems)
{
	struct arena *arena = arena_new();
	for (size_t i = 0; cluster->pacemaker != NULL && i < problems->count; i++) {
		const struct problem *p = problem_with_steps(&problems->items[i]);
		bool is_first = true;
		if (problem_command(p) != NULL)
			assert_string_equal(problem_command(p), p->steps.items[0].command);
		for (size_t k = 0; k < p->steps.count; k++) {
			const struct remedy_step *step = &p->steps.items[k];
			if (step->command != NULL)
				next_steps_check(cluster, step->command, is_first, arena);
			is_first = is_first && step->kind == REMEDY_INSPECT;
			assert_true(step->allow != ALLOW_YES || step->risk == REMEDY_RISK_LOW);
		}
	}
	arena_free(arena);
}

void assert_steps(const struct problem *problem, const char *expected)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < problem->steps.count; i++) {
		const struct remedy_step *step = &problem->steps.items[i];
		bytes_append_string(&text, i == 0 ? "" : "; ");
		if (step->kind != REMEDY_ACT) {
			bytes_append_string(&text, text_or(remedy_task_word(step->task),
							   remedy_kind_word(step->kind)));
			continue;
		}
		for (size_t k = 0; k < step->words.count; k++)
			bytes_printf(&text, "%s ", step->words.items[k]);
		bytes_printf(&text, "(%s)",
			     step->allow == ALLOW_YES ? "unattended"
						      : remedy_risk_word(step->risk));
	}
	assert_string_equal(text_or(text.data, ""), expected);
	bytes_done(&text);
}
