/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "timeline/log_meaning.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/shell.h"
#include "catalogue/catalogue.h"
#include "catalogue/fill.h"
#include "catalogue/row.h"
#include "model/operation_key.h"

/* Whether a program quotes the words of another one in this message. */
static bool log_meaning_is_quote(struct log_piece program, struct log_piece text)
{
	static const struct {
		const char *program;
		const char *words;
	} rows[] = {
		{ "pacemaker-execd", " output [" },
		{ "pacemaker-execd", ":stderr [" },
		{ "pacemaker-controld", "Result of " },
		{ "pacemaker-schedulerd", "Unexpected result (" },
		{ "pacemaker-fenced", "] stderr: [" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (log_is(log_daemon(program), rows[i].program) && log_has(text, rows[i].words))
			return true;
	}
	/* crm_verify and others print the scheduler's messages. */
	return program.len > 4 && log_begins(program, "crm_");
}

/* A log contains no names besides those in its lines. */
static const char *log_meaning_no_name(UNUSED void *user, UNUSED const char *name)
{
	return NULL;
}

/* The resource that a message names, itself or in the key of an operation ("db_monitor_10000"); else that of the agent, which `own` begins
 * with, up to a ")". */
static const char *log_meaning_resource(struct log_piece own, const struct catalogue_names *names,
					struct arena *arena)
{
	const char *resource = catalogue_fill("{resource}", names, arena);
	const char *key = catalogue_fill("{key}", names, arena);
	struct pcmk_key parts;
	if (resource != NULL)
		return resource;
	if (key != NULL && operation_key_split(key, strlen(key), &parts))
		return arena_strndup(arena, key, parts.resource_len);
	return log_after(own, ")").s == NULL
		       ? NULL
		       : arena_strndup(arena, own.s, log_before(own, ")").len);
}

/* Masks the parts of a message, so that nothing that is made of them shows a secret. */
static void log_meaning_mask(struct catalogue_found *found, struct log_piece text,
			     struct arena *arena)
{
	if (found->parts[0].s == NULL || !secret_is_pair("", 0, text.s, text.len))
		return;
	for (size_t i = 0; i < CATALOGUE_PARTS_MAX; i++) {
		struct catalogue_part *part = &found->parts[i];
		struct bytes masked = { 0 };
		if (part->len == 0)
			continue;
		secret_mask_part(&masked, text.s, text.len, part->s, part->len);
		part->len = masked.len;
		part->s = arena_take(arena, &masked);
	}
}

/* A sentence, or a command line for a shell. NULL if the line lacks a name for it. */
static const char *log_meaning_step(const struct catalogue_step *step,
				    const struct catalogue_names *names, struct arena *arena)
{
	size_t count;
	if (step->kind == CATALOGUE_ADVICE)
		return catalogue_fill(step->words, names, arena);
	const char *const *words = catalogue_fill_command(step->words, names, arena, &count);
	const char *command = words == NULL ? NULL : shell_command(arena, words, count);
	if (command == NULL || step->kind == CATALOGUE_LOOK)
		return command;
	return arena_printf(arena, "holter do %s", command);
}

const struct catalogue_step *log_meaning_steps(const struct log_meaning *meaning,
					       struct arena *arena, size_t *count)
{
	const struct catalogue_row *row = meaning->row;
	const struct catalogue_names names = { .found = &meaning->found,
					       .find = log_meaning_no_name };
	struct catalogue_step *steps = arena_array(arena, row->step_count, sizeof(*steps));
	*count = 0;
	for (size_t i = 0; i < row->step_count; i++) {
		const char *words = log_meaning_step(&row->steps[i], &names, arena);
		if (words != NULL)
			steps[(*count)++] = (struct catalogue_step){ row->steps[i].kind, words };
	}
	return steps;
}

bool log_meaning_find_split(const struct catalogue *catalogue, struct log_piece program,
			    struct log_piece text, struct arena *arena, struct log_meaning *out)
{
	struct catalogue_found found;
	/* Agents log as "Filesystem(shop)": their own name, and that of the resource. */
	const struct log_piece resource = log_after(program, "(");
	const struct log_piece agent = log_before(program, "(");
	struct catalogue_said said = {
		/* "pacemaker" is the unit of all its daemons, as journalctl -o with-unit names it. */
		.is_anyones = program.len == 0 || log_is(program, "pacemaker") ||
			      log_meaning_is_quote(program, text),
		.agent = resource.s == NULL ? NULL : arena_strndup(arena, agent.s, agent.len),
		.code = -1,
		.program = program.s,
		.program_len = program.len,
		.text = text.s,
		.len = text.len,
	};
	*out = (struct log_meaning){ 0 };
	bool is_found = catalogue_find(catalogue, &said, &found);
	/* If the catalogue does not have the quoted words, it may have the message of the daemon itself. */
	if (!is_found && said.is_anyones && program.len > 0) {
		said.is_anyones = false;
		is_found = catalogue_find(catalogue, &said, &found);
	}
	if (!is_found)
		return false;
	log_meaning_mask(&found, text, arena);
	const struct catalogue_names names = { .found = &found, .find = log_meaning_no_name };
	out->row = found.row;
	out->is_harmless = same_text(found.row->kind, "harmless");
	out->node = catalogue_fill("{node}", &names, arena);
	out->resource = log_meaning_resource(resource, &names, arena);
	out->unit = catalogue_fill("{unit}", &names, arena);
	if (found.row->means != NULL)
		out->means = catalogue_fill(found.row->means, &names, arena);
	out->found = found;
	return true;
}

bool log_meaning_find(const struct catalogue *catalogue, const char *line, size_t len,
		      struct arena *arena, struct log_meaning *out)
{
	struct log_line parts;
	if (!log_line_split(line, len, &parts))
		parts = (struct log_line){ .text = { line, len } };
	return log_meaning_find_split(catalogue, parts.program, parts.text, arena, out);
}
