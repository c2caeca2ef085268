/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/remedies.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "diagnosis/path/build.h"
#include "diagnosis/remedy/find.h"
#include "model/network/facts.h"
#include "model/remedy.h"
#include "support/builder.h"
#include "support/test.h"

static struct arena *advice_arena;

static void remedies_free_arena(void)
{
	arena_free(advice_arena);
}

struct arena *remedies_arena(void)
{
	if (advice_arena == NULL) {
		advice_arena = arena_new();
		assert_int_equal(atexit(remedies_free_arena), 0);
	}
	return advice_arena;
}

const struct remedy_step *remedies_request_log(const char *node)
{
	struct remedy_step step = REMEDY_LOOK(remedies_arena(), node, "read", "journalctl");
	step.reads_requests = true;
	return advice_keep(remedies_arena(), step);
}

void remedies_add_units(struct snapshot *snapshot, const char *node, const char *lines)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_SERVICES };
	struct bytes text = { 0 };
	struct error err;
	bytes_printf(&text, "holter-service 1\n%send\n", lines);
	const size_t at = snapshot->service_count++;
	snapshot->services = realloc(snapshot->services, (at + 1) * sizeof(*snapshot->services));
	assert_non_null(snapshot->services);
	snapshot->services[at] = (struct snapshot_source){
		.name = node,
		.host = node,
		.section_kind = SECTION_SERVICES,
		.section = collector_parse(collector_for(SECTION_SERVICES), &source, text.data,
					   text.len, NULL, &err),
		.status = { .state = FETCH_OK },
	};
	assert_non_null(snapshot->services[at].section);
	bytes_done(&text);
}

void remedies_add_network(struct snapshot *snapshot, const char *source, const char *lines)
{
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	const char *text = arena_printf(arena, "holter-network\t1\n%send\n", lines);
	struct error err;
	if (!facts_read(text, strlen(text), arena, facts, &err))
		fail_msg("%s: %s", source, err.text);
	struct section *section = section_new(SECTION_NETWORK, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, source, NULL, section);
	section_unref(section);
}

static void remedies_format_step(const struct remedy_step *step, struct bytes *out)
{
	if (step->kind == REMEDY_ACT) {
		for (size_t i = strcmp(step->words.items[0], "do") == 0; i < step->words.count; i++)
			bytes_printf(out, "%s ", step->words.items[i]);
		if (step->allow == ALLOW_IF_NAMED)
			bytes_append_string(out, "(if named)");
		else
			bytes_printf(out, "(%s)",
				     step->allow == ALLOW_YES ? "unattended"
							      : remedy_risk_word(step->risk));
		return;
	}
	bytes_append_string(out,
			    text_or(remedy_task_word(step->task), remedy_kind_word(step->kind)));
	if (step->task == MANUAL_RUN_COMMAND)
		bytes_printf(out, " %s", step->command);
	else if (step->subject != NULL)
		bytes_printf(out, " %s", step->subject);
	if (step->node != NULL)
		bytes_printf(out, " on %s", step->node);
}

/* `steps` has "; " before each step. */
static bool remedies_match(const char *steps, const char *expected, struct arena *arena)
{
	if (*expected == '=')
		return strcmp(steps, arena_printf(arena, "; %s", expected + 1)) == 0;
	const char *rest = steps;
	for (char *list = arena_strdup(arena, expected); list != NULL;) {
		const char *item = strsep(&list, ";");
		item += *item == ' ';
		const bool is_excluded = *item == '!';
		const char *wanted = arena_printf(arena, "; %s", item + is_excluded);
		const char *found = strstr(is_excluded ? steps : rest, wanted);
		if ((found == NULL) != is_excluded)
			return false;
		if (!is_excluded)
			rest = found + 1;
	}
	return true;
}

/* Each problem is the cause of the next one. */
static void remedies_check(const struct cluster *cluster, struct problem *problems, size_t count,
			   const char *expected)
{
	struct arena *arena = arena_new();
	struct path *path = path_build(cluster);
	for (size_t i = 0; i < count; i++) {
		problems[i].cause = i == 0 ? PROBLEM_NO_CAUSE : i - 1;
		problems[i].code = problem_code_name(problems[i].id);
		problems[i].subject = text_or(problems[i].about.name, "");
	}
	remedy_find_steps(remedy_find_begin(problems, count, path, BUILDER_NOW_MS, arena, arena),
			  count - 1);
	const struct problem *problem = &problems[count - 1];
	struct bytes text = { 0 };
	for (size_t i = 0; i < problem->steps.count; i++) {
		bytes_append_string(&text, "; ");
		remedies_format_step(&problem->steps.items[i], &text);
	}
	if (!remedies_match(text_or(text.data, ""), expected, arena))
		fail_msg("%s: expected \"%s\", but the steps are \"%s\"", problem->code, expected,
			 text.len == 0 ? "" : text.data + 2);
	bytes_done(&text);
	path_free(path);
	arena_free(arena);
}

void assert_remedy(const struct cluster *cluster, struct problem problem, const char *expected)
{
	remedies_check(cluster, &problem, 1, expected);
}

void assert_remedy_below(const struct cluster *cluster, struct problem root, struct problem problem,
			 const char *expected)
{
	remedies_check(cluster, (struct problem[]){ root, problem }, 2, expected);
}
