/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "timeline/log_meaning.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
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

/* Adds the steps of the row, without those that need a name which is not in the line. */
static void log_meaning_add_steps(const struct catalogue_names *names, struct arena *arena,
				  struct log_meaning *out)
{
	const struct catalogue_row *row = out->row;
	struct catalogue_step *steps = arena_array(arena, row->step_count, sizeof(*steps));
	for (size_t i = 0; i < row->step_count; i++) {
		const char *words = catalogue_fill(row->steps[i].words, names, arena);
		if (words != NULL)
			steps[out->step_count++] =
				(struct catalogue_step){ row->steps[i].kind, words };
	}
	out->steps = steps;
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
	if (!is_found || found.row->means == NULL)
		return false;
	const struct catalogue_names names = { .found = &found, .find = log_meaning_no_name };
	out->row = found.row;
	out->is_harmless = same_text(found.row->kind, "harmless");
	out->node = catalogue_fill("{node}", &names, arena);
	out->resource = log_meaning_resource(resource, &names, arena);
	out->unit = catalogue_fill("{unit}", &names, arena);
	out->means = catalogue_fill(found.row->means, &names, arena);
	log_meaning_add_steps(&names, arena, out);
	return out->means != NULL;
}

bool log_meaning_find(const struct catalogue *catalogue, const char *line, size_t len,
		      struct arena *arena, struct log_meaning *out)
{
	struct log_line parts;
	if (!log_line_split(line, len, &parts))
		parts = (struct log_line){ .text = { line, len } };
	return log_meaning_find_split(catalogue, parts.program, parts.text, arena, out);
}
