/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up a log line in the message catalog, and fills in its explanation and advice. */

#include "history/timeline/log_meaning.h"

#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/host.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/shell.h"
#include "base/text.h"
#include "history/timeline/failure_lines.h"
#include "model/logins.h"
#include "model/operation_key.h"
#include "model/pacemaker.h"
#include "model/tool.h"
#include "parsers/catalogue/catalogue.h"
#include "parsers/catalogue/fill.h"
#include "parsers/catalogue/row.h"

/* Names for a meaning or step, besides the parts of the message. */
struct log_names {
	const struct log_meaning *meaning;
	struct arena *arena;
};

static const char *log_meaning_copy(struct slice piece, struct arena *arena)
{
	return piece.len == 0 ? NULL : arena_strndup(arena, piece.s, piece.len);
}

static const char *log_meaning_find_name(void *user, const char *name)
{
	const struct log_names *names = user;
	const struct log_meaning *meaning = names->meaning;
	if (strcmp(name, "resource") == 0)
		return meaning->resource;
	if (strcmp(name, "parameter") == 0)
		return meaning->row->parameter;
	if (strcmp(name, "sender") == 0)
		return log_meaning_copy(meaning->sender, names->arena);
	/* An agent speaks of its own node. */
	if (strcmp(name, "node") == 0 && meaning->row->agent != NULL)
		return text_or(meaning->node, log_meaning_copy(meaning->host, names->arena));
	return NULL;
}

static const char *log_meaning_fill(const struct log_meaning *meaning, const char *text,
				    struct arena *arena)
{
	struct log_names own = { meaning, arena };
	const struct catalogue_names names = { &meaning->found, log_meaning_find_name, &own };
	return text == NULL ? NULL : catalogue_fill(text, &names, arena);
}

uint64_t log_meaning_digest(const struct log_meaning *meaning, const char *words,
			    struct arena *arena)
{
	uint64_t digest = hash_mix(0, (uintptr_t)meaning->row);
	digest = hash_mix(digest, (uintptr_t)meaning->found.cause);
	for (const char *gap = strchr(words, '{'); gap != NULL; gap = strchr(gap + 1, '{')) {
		const char *name = arena_printf(arena, "%.*s}", (int)strcspn(gap, "}"), gap);
		digest = hash_text(digest, log_meaning_fill(meaning, name, arena));
	}
	return digest;
}

/* The part of the message with this name, or NULL. */
static const char *log_meaning_part(const struct log_meaning *meaning, const char *name,
				    struct arena *arena)
{
	for (size_t i = 0; i < CATALOGUE_PARTS_MAX; i++) {
		const struct catalogue_part *part = &meaning->found.parts[i];
		if (part->len > 0 && slice_is((struct slice){ part->name, part->name_len }, name))
			return arena_strndup(arena, part->s, part->len);
	}
	return NULL;
}

/* Sets what the message names, itself or in the key of an operation ("db_monitor_10000"). */
static void log_meaning_set_subjects(struct log_meaning *meaning, struct arena *arena)
{
	const char *key = log_meaning_part(meaning, "key", arena);
	struct pcmk_key parts;
	meaning->node = text_or(log_meaning_part(meaning, "node", arena), meaning->node);
	meaning->unit = log_meaning_part(meaning, "unit", arena);
	meaning->result = log_meaning_part(meaning, "result", arena);
	meaning->operation = log_meaning_part(meaning, "operation", arena);
	meaning->resource =
		text_or(log_meaning_part(meaning, "resource", arena), meaning->resource);
	if (key != NULL && operation_key_split(key, strlen(key), &parts)) {
		meaning->resource = arena_strndup(arena, key, parts.resource_len);
		if (parts.task != NULL)
			meaning->operation = arena_strndup(arena, parts.task, parts.task_len);
	}
	/* "probe", "10s-interval monitor" */
	if (same_text(meaning->operation, "probe") || text_contains(meaning->operation, "monitor"))
		meaning->operation = "monitor";
}

/* Masks the parts of a message, so that nothing that is made of them shows a secret. */
static void log_meaning_mask(struct catalogue_found *found, struct slice text, struct arena *arena)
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

/* The host on which a step's program runs; NULL: the line names none that ssh could reach. */
static const char *log_meaning_host(const struct log_meaning *meaning, struct arena *arena)
{
	const char *host =
		meaning->is_relayed ? meaning->node : log_meaning_copy(meaning->host, arena);
	/* Nobody can log in to a bundle's replica, and a log shows one only by its usual name. */
	if (host == NULL || host_is_loopback(host) || strstr(host, "-bundle-") != NULL)
		return NULL;
	return shell_can_write(host, NULL, 0) ? host : NULL;
}

struct log_command {
	const char *line; /* for a shell; NULL: the log line lacks a name for it */
	bool lacks_host;
};

/* Before 2.0, Pacemaker's daemons had other names, and wrote to corosync's log file or else to their own. */
static struct names log_meaning_name_old_log(struct names words, struct slice sender,
					     struct arena *arena)
{
	if (!same_text(words.items[words.count - 1], PCMK_LOG) || log_daemon(sender).s == sender.s)
		return words;
	const char **items = arena_array(arena, words.count + 1, sizeof(*items));
	memcpy(items, words.items, words.count * sizeof(*items));
	items[words.count - 1] = "/var/log/cluster/corosync.log";
	items[words.count] = "/var/log/pacemaker.log";
	return (struct names){ items, words.count + 1 };
}

static struct log_command log_meaning_command(const struct catalogue_step *step,
					      const struct catalogue_names *names,
					      struct arena *arena)
{
	static const struct logins by_name;
	const struct log_names *own = names->user;
	struct names words;
	words.items = catalogue_fill_command(step->words, names, arena, &words.count);
	if (words.items == NULL || words.count == 0 ||
	    !shell_can_write(NULL, words.items, words.count))
		return (struct log_command){ .line = NULL };
	if (step->kind == CATALOGUE_CHANGE)
		return (struct log_command){ .line = arena_printf(arena, "holter do %s",
								  shell_command(arena, words.items,
										words.count)) };
	words = log_meaning_name_old_log(words, own->meaning->sender, arena);
	const bool needs_host = !tool_has(words.items[0], TOOL_FINDS_CLUSTER);
	const char *host = needs_host ? log_meaning_host(own->meaning, arena) : NULL;
	/* The message is about another node than the one that logged it. */
	if (words.count > 2 && strcmp(words.items[0], "ssh") == 0) {
		host = words.items[1];
		words = (struct names){ words.items + 2, words.count - 2 };
	}
	const enum login_access access = step->kind == CATALOGUE_LOOK ? LOGIN_READS : LOGIN_CHANGES;
	return (struct log_command){ logins_command(&by_name, host, access, words, arena),
				     .lacks_host = needs_host && host == NULL };
}

const struct catalogue_step *log_meaning_steps(const struct log_meaning *meaning,
					       struct arena *arena, size_t *count)
{
	const struct catalogue_row *row = catalogue_steps_row(&meaning->found);
	struct log_names own = { meaning, arena };
	const struct catalogue_names names = { &meaning->found, log_meaning_find_name, &own };
	struct catalogue_step *steps = arena_array(arena, row->step_count, sizeof(*steps));
	const char *advice = NULL;
	bool has_advice = false;
	*count = 0;
	for (size_t i = 0; i < row->step_count; i++) {
		const struct catalogue_step *step = &row->steps[i];
		if (step->kind == CATALOGUE_ADVICE) {
			/* A kind's advice only says the same in more general words. */
			const bool is_redundant =
				has_advice && i >= row->step_count - row->kind_step_count;
			advice = is_redundant ? NULL : catalogue_fill(step->words, &names, arena);
			has_advice |= advice != NULL;
			if (advice != NULL)
				steps[(*count)++] = (struct catalogue_step){ step->kind, advice };
			continue;
		}
		const struct log_command command = log_meaning_command(step, &names, arena);
		if (command.line == NULL || (step->kind == CATALOGUE_RUN && advice == NULL) ||
		    FIND_BY(steps, *count, words, command.line) != NULL)
			continue;
		if (step->kind == CATALOGUE_RUN)
			steps[*count - 1].words =
				arena_printf(arena, "%s%s:", advice,
					     command.lacks_host ? " (on the affected node)" : "");
		steps[(*count)++] = (struct catalogue_step){ step->kind, command.line };
	}
	return steps;
}

/* Completes a meaning by its row. */
static bool log_meaning_complete(struct log_meaning *meaning, const struct catalogue_query *query,
				 struct arena *arena)
{
	const struct catalogue_row *row = meaning->found.row;
	if (row->role == CATALOGUE_ROUTINE) {
		meaning->found.is_suspect = false;
		return false;
	}
	meaning->row = row;
	log_meaning_mask(&meaning->found, (struct slice){ query->text, query->len }, arena);
	log_meaning_set_subjects(meaning, arena);
	struct log_names own = { meaning, arena };
	const struct catalogue_names names = { &meaning->found, log_meaning_find_name, &own };
	meaning->means = catalogue_fill_meaning(&names, arena);
	if (row->role != CATALOGUE_RECOVERY)
		return true;
	*meaning = (struct log_meaning){ .found.row = row, .ends = meaning->means };
	return false;
}

/* Who has logged a line. The scheduler's messages also come from crm_verify and other tools. */
static struct catalogue_query log_meaning_query(const struct log_line *line, struct arena *arena)
{
	struct slice program = line->program;
	if (slice_begins(program, "crm_") || slice_is(program, "cibadmin"))
		program = slice_of("pacemaker");
	else if (slice_is(program, "stonithd"))
		program = log_daemon(program);
	else if (slice_is(program, "haproxy-systemd-wrapper"))
		program = slice_of("haproxy");
	return (struct catalogue_query){
		.sender = program.len == 0 ? CATALOGUE_ANYONE : CATALOGUE_LOGGED,
		/* Agents log as "Filesystem(shop)": their own name, and that of the resource. */
		.agent = slice_ends(program, ")")
				 ? log_meaning_copy(slice_before(program, "("), arena)
				 : NULL,
		.is_request = log_line_is_request(line),
		.code = -1,
		.program = program.s,
		.program_len = program.len,
		.text = line->text.s,
		.len = line->text.len,
	};
}

/* Turns to the words that Pacemaker quotes in a line, if it does. Returns the resource whose they are, or an empty piece. */
static struct slice log_meaning_unquote(const struct log_line *line, struct catalogue_query *query)
{
	struct failure_line parsed;
	const struct slice none = { 0 };
	if (query->agent != NULL)
		return slice_before(slice_after(line->program, "("), ")");
	if (!slice_ends(line->text, " ]") || !failure_lines_parse(line, &parsed) ||
	    parsed.kind == FAILURE_SERVICE)
		return none;
	*query = (struct catalogue_query){ .sender = CATALOGUE_SOME_AGENT,
					   .code = -1,
					   .text = parsed.text.s,
					   .len = parsed.text.len };
	if (parsed.kind == FAILURE_AGENT || parsed.kind == FAILURE_OUTPUT)
		return parsed.speaker;
	query->sender = CATALOGUE_LOGGED;
	query->program = parsed.kind == FAILURE_ALERT ? "haproxy" : "fence_agent";
	query->program_len = strlen(query->program);
	return parsed.kind == FAILURE_ALERT ? parsed.speaker : none;
}

/* Whether a row may claim the line, by what the catalogue does not see of it. */
static bool log_meaning_fits(const struct catalogue_row *row, const struct log_line *line)
{
	/* Agents log the words of their failures as information during a probe. */
	if (row->agent != NULL && row->kind != NULL && slice_ends(line->program, ")"))
		return line->level != LOG_ROUTINE;
	/* A proxy logs the text that its clients send. */
	return row->agent != NULL || row->program != NULL || !log_line_is_request(line);
}

bool log_meaning_find(const struct catalogue *catalogue, const struct log_line *line,
		      struct arena *arena, struct log_meaning *out)
{
	struct catalogue_query query = log_meaning_query(line, arena);
	const struct slice resource = log_meaning_unquote(line, &query);
	*out = (struct log_meaning){ .sender = line->program, .host = line->host };
	if (!catalogue_find(catalogue, &query, &out->found) ||
	    !log_meaning_fits(out->found.row, line))
		return false;
	out->resource = log_meaning_copy(resource, arena);
	/* The controller also quotes the agents of remote nodes. */
	out->is_relayed =
		out->found.row->role == CATALOGUE_FAILED_OPERATION ||
		(resource.len > 0 && slice_is(log_daemon(line->program), "pacemaker-controld"));
	return log_meaning_complete(out, &query, arena);
}

/* The exit code in "not installed (REASON)" or "5 (not installed)", if it shows a cause; or -1. */
static int32_t log_meaning_code(const char *result)
{
	static const char *const words[] = {
		[2] = "invalid parameter", [3] = "unimplemented",  [4] = "insufficient privileges",
		[5] = "not installed",     [6] = "not configured",
	};
	result += strspn(result, "0123456789 (");
	for (size_t code = 0; code < ARRAY_SIZE(words); code++) {
		if (words[code] != NULL &&
		    strncasecmp(result, words[code], strlen(words[code])) == 0)
			return (int32_t)code;
	}
	return -1;
}

bool log_meaning_find_code(const struct catalogue *catalogue, const struct log_meaning *failure,
			   struct arena *arena, struct log_meaning *out)
{
	const struct catalogue_query query = { .agent = "",
					       .operation = failure->operation,
					       .code = log_meaning_code(
						       text_or(failure->result, "")),
					       .text = "" };
	*out = (struct log_meaning){ .node = failure->node,
				     .resource = failure->resource,
				     .is_relayed = true };
	return failure->row->role == CATALOGUE_FAILED_OPERATION &&
	       catalogue_find(catalogue, &query, &out->found) &&
	       log_meaning_complete(out, &query, arena);
}

bool log_meaning_find_exit_reason(const struct catalogue *catalogue,
				  const struct log_meaning *failure, const char *agent,
				  struct arena *arena, struct log_meaning *out)
{
	const struct slice reason =
		failure_lines_exit_reason(slice_of(text_or(failure->result, "")));
	agent = text_or(log_meaning_part(failure, "agent", arena), agent);
	struct catalogue_query query = {
		.sender = agent == NULL ? CATALOGUE_SOME_AGENT : CATALOGUE_LOGGED,
		.agent = agent,
		.operation = failure->operation,
		.code = log_meaning_code(text_or(failure->result, "")),
		.text = reason.s,
		.len = reason.len,
	};
	*out = (struct log_meaning){ .node = failure->node,
				     .resource = failure->resource,
				     .is_relayed = true };
	return failure->row->role == CATALOGUE_FAILED_OPERATION && reason.len > 0 &&
	       catalogue_find(catalogue, &query, &out->found) && out->found.text != NULL &&
	       log_meaning_complete(out, &query, arena);
}

const struct catalogue_row *log_meaning_find_clue(const struct catalogue *catalogue,
						  const struct log_line *line, struct arena *arena,
						  struct log_meaning *out)
{
	struct catalogue_query query = log_meaning_query(line, arena);
	struct log_meaning meaning = { .sender = line->program, .host = line->host };
	query.sender = CATALOGUE_LOGGED;
	query.only_clues = true;
	if (!catalogue_find(catalogue, &query, &meaning.found) || meaning.found.row->clue == NULL ||
	    !log_meaning_fits(meaning.found.row, line) ||
	    !log_meaning_complete(&meaning, &query, arena))
		return NULL;
	*out = meaning;
	out->means = log_meaning_fill(&meaning, meaning.row->reason, arena);
	return out->means == NULL ? NULL : meaning.row;
}
