/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/sandbox/tool.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/interruption/transition.h"
#include "base/arena.h"
#include "base/files/private_folder.h"
#include "base/io/io.h"
#include "base/log.h"
#include "base/num.h"
#include "base/program.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"

#define MAX_BYTES ((size_t)64 << 20)

const char *const *tool_graph_words(struct tool *tool, bool settles, struct arena *arena)
{
	const char **words = arena_array(arena, 7, sizeof(*words));
	words[0] = "crm_simulate";
	words[1] = settles ? "--simulate" : "--run";
	words[2] = "--output-as=xml";
	words[3] = arena_printf(arena, "--xml-file=%s", tool_path(tool, TOOL_CIB));
	words[4] = arena_printf(arena, "--save-graph=%s", tool_path(tool, TOOL_GRAPH));
	if (settles)
		words[5] = arena_printf(arena, "--save-output=%s", tool_path(tool, TOOL_NEXT));
	return words;
}

const struct transition *tool_graph_take(struct folder *folder, struct arena *arena)
{
	struct bytes text = { 0 };
	struct error err;
	struct transition *transition = arena_alloc(arena, sizeof(*transition));
	bool ok = folder_read(folder, TOOL_GRAPH, MAX_BYTES, &text, &err) &&
		  transition_parse(text_or(text.data, ""), text.len, arena, transition, &err);
	if (!ok)
		log_info("cannot estimate downtime: %s", err.text);
	bytes_done(&text);
	folder_remove(folder, TOOL_GRAPH);
	return ok ? transition : NULL;
}

#define TIMEOUT_MS ((int64_t)60000)
#define FILE_MAX   ((size_t)64 << 20)
#define ANSWER_MAX ((size_t)256 << 20)

/* What runs a tool on a host: "sh -c SCRIPT holter WRITTEN TOOL ARG…", the copy on standard input. It prints how long the
 * tool's output is, the output, and the file that was written. */
static const char script[] =
	ASK_DIR_SCRIPT "cd \"$d\" && cat >" TOOL_CIB " || exit 1; "
		       "w=$1; shift; "
		       "CIB_shadow= CIB_shadow_dir=\"$d\" CIB_file=\"$d/" TOOL_CIB
		       "\" TMPDIR=\"$d\" \"$@\" >output </dev/null; s=$?; "
		       "wc -c <output; cat output; "
		       "if [ \"$s\" -eq 0 ] && [ \"$w\" != - ]; then cat \"$w\"; fi; "
		       "exit \"$s\"";

static struct arena *arena_of(struct tool *tool)
{
	if (tool->arena == NULL)
		tool->arena = arena_new();
	return tool->arena;
}

const char *tool_path(struct tool *tool, const char *name)
{
	return tool->host != NULL
		       ? name
		       : arena_printf(arena_of(tool), "%s/%s", folder_path(tool->dir), name);
}

/* Takes an answer from a host apart. */
static bool take_answer(struct tool *tool, bool good, struct error *err)
{
	int64_t len;
	const char *text = tool->answer.data;
	const char *end = tool->answer.len == 0 ? NULL : memchr(text, '\n', tool->answer.len);
	if (end == NULL || !num_i64_bytes(text, (size_t)(end - text), 0, INT64_MAX, &len) ||
	    (size_t)len > tool->answer.len - (size_t)(end + 1 - text))
		return error_set(err, "incomplete response from %s", tool->host);
	bytes_append(&tool->output, end + 1, (size_t)len);
	const char *file = end + 1 + len;
	size_t size = tool->answer.len - (size_t)(file - text);
	return !good || tool->written == NULL ||
	       folder_write(tool->dir, tool->written, file, size, err);
}

/* Before Pacemaker 2.1, crm_simulate prints only text. False if XML was not asked for. */
static bool tool_rerun_for_text(struct tool *tool)
{
	struct vec words = { 0 };
	size_t count = 0;
	for (; tool->argv[count] != NULL; count++) {
		if (strcmp(tool->argv[count], "--output-as=xml") != 0)
			VEC_PUSH(&words, const char *, tool->argv[count]);
	}
	const bool had_xml = words.count < count;
	VEC_PUSH(&words, const char *, NULL);
	const char *const *argv = vec_give(&words, sizeof(*argv), arena_of(tool));
	return had_xml && tool_run(tool, argv, tool->written, tool->done, tool->user, NULL);
}

static void on_done(void *user, const struct outcome *outcome)
{
	struct tool *tool = user;
	struct outcome own = *outcome;
	struct error err;
	tool->job = NULL;
	bool ran = outcome->transport == TRANSPORT_OK && outcome->signal == 0;
	bool good = ran && outcome->exit_status == 0;
	/* A shell that could not even begin says so on its standard error. */
	if (tool->host != NULL && ran && (good || tool->answer.len > 0) &&
	    !take_answer(tool, good, &err)) {
		own.transport = TRANSPORT_FAILED;
		snprintf(own.reason, sizeof(own.reason), "%.255s", err.text);
	}
	own.bytes = tool->output.len;
	if (collector_option_refused(&own) && tool_rerun_for_text(tool))
		return;
	arena_free(tool->arena);
	tool->arena = NULL;
	tool->done(tool->user, &own);
}

static void prepare_here(struct tool *tool, const char *const *argv)
{
	const char **env = arena_array(arena_of(tool), 5, sizeof(*env));
	env[0] = "CIB_shadow="; /* a shadow CIB of the user's would be used in the place of ours */
	env[1] = arena_printf(tool->arena, "CIB_file=%s", tool_path(tool, TOOL_CIB));
	env[2] = arena_printf(tool->arena, "TMPDIR=%s", folder_path(tool->dir));
	/* crm_simulate writes a copy of the CIB there, and leaves it when it is interrupted. */
	env[3] = arena_printf(tool->arena, "CIB_shadow_dir=%s", folder_path(tool->dir));
	tool->request.argv = argv;
	tool->request.env = env;
}

static bool prepare_there(struct tool *tool, const char *const *argv, struct error *err)
{
	size_t count = 0;
	while (argv[count] != NULL)
		count++;
	const char **words = arena_array(arena_of(tool), count + 6, sizeof(*words));
	words[0] = "sh";
	words[1] = "-c";
	words[2] = script;
	words[3] = "holter";
	words[4] = text_or(tool->written, "-");
	memcpy(words + 5, argv, count * sizeof(*words));
	if (!folder_read(tool->dir, TOOL_CIB, FILE_MAX, &tool->copy, err))
		return false;
	tool->request.argv = words;
	tool->request.host = tool->host;
	tool->request.payload = tool->copy.data;
	tool->request.payload_len = tool->copy.len;
	return true;
}

bool tool_is_installed(const char *program, struct error *err)
{
	return program_is_installed(program) ||
	       error_set(err,
			 "%s is not installed; it is in pacemaker-cli or pacemaker-cli-utils "
			 "(without the daemons: see unpack-tools in setup.md)",
			 program);
}

bool tool_run(struct tool *tool, const char *const *argv, const char *written, tool_done_fn done,
	      void *user, struct error *err)
{
	static const struct io_callbacks callbacks = { .done = on_done };
	assert(tool->job == NULL);
	if (tool->host == NULL && !tool_is_installed(argv[0], err))
		return false;
	bytes_reset(&tool->output);
	bytes_reset(&tool->answer);
	bytes_reset(&tool->copy);
	tool->argv = argv;
	tool->written = written;
	tool->done = done;
	tool->user = user;
	tool->request = (struct request){
		.kind = REQUEST_COMMAND,
		.effect = EFFECT_READ, /* of the cluster: it works on our copy */
		.timeout_ms = TIMEOUT_MS,
		.max_bytes = ANSWER_MAX,
		.answer = tool->host == NULL ? &tool->output : &tool->answer,
	};
	if (tool->host == NULL)
		prepare_here(tool, argv);
	else if (!prepare_there(tool, argv, err))
		return false;
	tool->job = io_start(tool->io, &tool->request, &callbacks, tool, err);
	return tool->job != NULL;
}

bool tool_check(const struct tool *tool, const struct outcome *outcome, struct error *err)
{
	char words[256];
	if (collector_outcome_check(outcome, 0, err))
		return true;
	if (outcome->exit_status > 0 && outcome->stderr_text[0] == '\0' && tool->output.len > 0)
		error_set(err, "exit status %d: %s", outcome->exit_status,
			  text_one_line(tool->output.data, tool->output.len, words, sizeof(words)));
	return false;
}

char *tool_scheduler_error(const struct tool *tool, const struct outcome *outcome, char *out,
			   size_t size)
{
	static const char tag[] = "<error>";
	const char *text = strstr(tool_output(tool), tag);
	if (text != NULL) {
		text += strlen(tag);
		text_one_line(text, strcspn(text, "<"), out, size);
		return out;
	}
	/* holter causes this warning itself, by turning validation off. */
	for (text = outcome->stderr_text; *text != '\0';) {
		text += strspn(text, "\n");
		const size_t len = strcspn(text, "\n");
		text_one_line(text, len, out, size);
		if (strstr(out, "Schema validation of configuration is disabled") == NULL)
			return out;
		text += len;
	}
	out[0] = '\0';
	return out;
}

bool tool_check_scheduler(const struct tool *tool, const struct outcome *outcome, struct error *err)
{
	char words[256];
	if (tool_check(tool, outcome, err))
		return true;
	if (outcome->transport == TRANSPORT_OK && outcome->exit_status > 0 &&
	    strstr(tool_output(tool), "<error>") != NULL)
		error_set(err, "exit status %d: %s", outcome->exit_status,
			  tool_scheduler_error(tool, outcome, words, sizeof(words)));
	return error_prefix(err, "crm_simulate");
}

const char *tool_output(const struct tool *tool)
{
	return text_or(tool->output.data, "");
}

void tool_done(struct tool *tool)
{
	io_cancel(tool->job);
	tool->job = NULL;
	bytes_done(&tool->output);
	bytes_done(&tool->copy);
	bytes_done(&tool->answer);
	arena_free(tool->arena);
	tool->arena = NULL;
}

bool tool_is_older(const char *tools, const char *cib)
{
	while (*cib != '\0' && *tools != '\0') {
		char *cib_end;
		char *tools_end;
		unsigned long a = strtoul(cib, &cib_end, 10);
		unsigned long b = strtoul(tools, &tools_end, 10);
		if (a != b)
			return a > b;
		cib = *cib_end == '.' ? cib_end + 1 : cib_end + strlen(cib_end);
		tools = *tools_end == '.' ? tools_end + 1 : tools_end + strlen(tools_end);
	}
	return *cib != '\0';
}
