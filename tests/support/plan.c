/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/plan.h"

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "support/golden.h"
#include "support/test.h"

#define WORDS_MAX 8

struct plan *plan_words(const struct built *built, const char *line, struct error *err)
{
	struct command_input input = { .cluster = built->cluster, .now_ms = BUILDER_NOW_MS };
	char *copy = xstrdup(line);
	const char *words[WORDS_MAX] = { 0 };
	size_t count = 0;
	char *rest = copy;
	for (char *word; (word = strsep(&rest, " ")) != NULL;) {
		for (char *c = word; *c != '\0'; c++)
			*c = *c == '\001' ? ' ' : *c;
		if (strncmp(word, "--lifetime=", 11) == 0)
			input.lifetime = word + 11;
		else if (strcmp(word, "--off") == 0)
			input.off = true;
		else if (strcmp(word, "--keep") == 0)
			input.keep = true;
		else if (strcmp(word, "--force") == 0)
			input.force = true;
		else if (count < WORDS_MAX)
			words[count++] = word;
	}
	const struct command *command = command_find(words[0], err);
	struct plan *plan = NULL;
	if (command != NULL && command_read(command, words + 1, count - 1, &input, err))
		plan = command_plan(&input, err);
	free(copy);
	return plan;
}

static void put_run(struct bytes *out, const char *label, const struct step *step)
{
	bytes_printf(out, "%s ", label);
	if (step->kind == STEP_SOCKET)
		bytes_printf(out, "%s|%s", step->instance, step->line);
	for (size_t i = 0; step->kind == STEP_TOOL && step->argv[i] != NULL; i++)
		bytes_printf(out, "%s%s", i == 0 ? "" : "|", step->argv[i]);
	bytes_append_string(out, "\n");
}

/* Writes a condition as data, without its text for people. A "?" before the kind means that the opposite can be
 * expected, too. */
static void put_condition(struct bytes *out, const struct condition *c)
{
	static const char *const kinds[CONDITION_KIND_COUNT] = {
		[CONDITION_PLACED] = "placed",
		[CONDITION_ON_NODE] = "?on node",
		[CONDITION_STOPPED] = "stopped",
		[CONDITION_RUNNING] = "running",
		[CONDITION_SETTLED] = "settled",
		[CONDITION_PROBED] = "probed",
		[CONDITION_MANAGED] = "?managed",
		[CONDITION_STANDBY] = "?standby",
		[CONDITION_NODE_MAINTENANCE] = "?maintenance",
		[CONDITION_ONLINE] = "?online",
		[CONDITION_NOT_UNCLEAN] = "not unclean",
		[CONDITION_NO_SESSIONS] = "no sessions",
		[CONDITION_EMPTY] = "empty",
		[CONDITION_MAINTENANCE_MODE] = "?maintenance mode",
		[CONDITION_FENCING] = "?fencing",
		[CONDITION_NO_FENCING_FAILURE] = "no fencing failure",
		[CONDITION_NO_FAILURE] = "no failure",
		[CONDITION_WELL] = "well",
		[CONDITION_CONSTRAINT] = "?constraint",
		[CONDITION_PARAMETER] = "parameter",
		[CONDITION_META] = "meta",
		[CONDITION_PROPERTY] = "property",
		[CONDITION_NODE_ATTRIBUTE] = "node-attribute",
		[CONDITION_OPERATION] = "operation",
		[CONDITION_TICKET] = "?ticket",
		[CONDITION_TICKET_STANDBY] = "?ticket standby",
		[CONDITION_FENCED] = "fenced",
		[CONDITION_SERVER] = "server",
		[CONDITION_WEIGHT] = "weight",
		[CONDITION_FRONTEND] = "?frontend",
		[CONDITION_ANSWERS] = "answers",
		[CONDITION_RENEWED] = "renewed",
	};
	const char *const about[] = { c->instance, c->place, c->name };
	const char *kind = kinds[c->kind];
	bool is_asked = kind[0] == '?';
	bytes_printf(out, "%s%s%s", is_asked && !c->wanted ? "not " : "", kind + is_asked,
		     c->as_promoted ? " promoted" : "");
	for (size_t i = 0; i < ARRAY_SIZE(about); i++) {
		if (about[i] != NULL)
			bytes_printf(out, " %s", about[i]);
	}
	if (c->kind == CONDITION_SERVER)
		bytes_printf(out, " %s", hap_state_name(c->state));
	if (c->kind == CONDITION_PARAMETER || c->kind == CONDITION_META)
		bytes_printf(out, " %s", c->value == NULL ? "(none)" : c->value);
	if (c->kind == CONDITION_WEIGHT)
		bytes_printf(out, " %lld", (long long)c->number);
	bytes_append_string(out, "\n");
}

static void put_step(struct bytes *out, const struct step *step)
{
	if (step->kind == STEP_WAIT) {
		bytes_printf(out, "wait %lld%s ", (long long)step->limit_ms,
			     step->go_on ? " go on" : "");
		put_condition(out, &step->until);
	} else {
		put_run(out, step->kind == STEP_TOOL ? "run" : "say", step);
	}
	for (size_t i = 0; step->undo_reason == NULL && i < step->undo_count; i++)
		put_run(out, "undo", &step->undo[i]);
	if (step->undo_reason != NULL)
		bytes_append_string(out, "no undo\n");
}

static void put_acts(struct bytes *out, const char *line, const struct plan *plan)
{
	bytes_printf(out, "%s$ %s [%s %s]\n", out->len == 0 ? "" : "\n", line,
		     risk_name(plan->risk), plan->target);
	for (size_t i = 0; i < plan->steps.count; i++)
		put_step(out, plan_step(plan, i));
	for (size_t i = 0; i < plan->expected.count; i++) {
		bytes_append_string(out, "expect ");
		put_condition(out, plan_expected(plan, i));
	}
}

char *plan_words_of(const struct plan *plan)
{
	struct bytes out = { 0 };
	char text[512];
	bytes_printf(&out, "%s\n", plan->summary);
	for (size_t i = 0; i < plan->notes.count; i++)
		bytes_printf(&out, "%s\n", plan_note(plan, i));
	for (size_t i = 0; i < plan->warnings.count; i++)
		bytes_printf(&out, "%s\n", plan_warning(plan, i));
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		bytes_printf(&out, "%s\n%s\n", step->text,
			     step->undo_reason == NULL ? "" : step->undo_reason);
	}
	for (size_t i = 0; i < plan->expected.count; i++)
		bytes_printf(&out, "%s\n",
			     condition_text(plan_expected(plan, i), text, sizeof(text)));
	return out.data;
}

/* Whether one of the lines is this. */
static bool has_line(const char *text, const char *line)
{
	size_t len = strlen(line);
	for (; text != NULL; text = strchr(text, '\n')) {
		text += text[0] == '\n';
		if (strncmp(text, line, len) == 0 && text[len] == '\n')
			return true;
	}
	return false;
}

void plan_check(struct builder *b, const char *golden, const struct planned *rows, size_t count)
{
	struct built built = built_new(b);
	struct bytes all = { 0 };
	for (size_t i = 0; i < count; i++) {
		struct error err;
		struct plan *plan = plan_words(&built, rows[i].line, &err);
		if (plan == NULL)
			fail_msg("%s: %s", rows[i].line, err.text);
		char *words = plan_words_of(plan);
		if (rows[i].says != NULL && !has_line(words, rows[i].says))
			fail_msg("%s does not say \"%s\" but\n%s", rows[i].line, rows[i].says,
				 words);
		put_acts(&all, rows[i].line, plan);
		free(words);
		plan_free(plan);
	}
	for (char *c = all.data; *c != '\0'; c++)
		*c = *c == '\001' ? '+' : *c;
	golden_check(golden, all.data);
	bytes_done(&all);
	built_done(&built);
}

void plan_check_refused(struct builder *b, const struct plan_refusal *rows, size_t count)
{
	struct built built = built_new(b);
	for (size_t i = 0; i < count; i++) {
		struct error err;
		struct plan *plan = plan_words(&built, rows[i].line, &err);
		if (plan != NULL)
			fail_msg("%s is planned", rows[i].line);
		assert_string_equal(err.text, rows[i].reason);
	}
	built_done(&built);
}
