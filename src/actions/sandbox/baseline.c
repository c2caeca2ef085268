/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prepares a preview: copies the CIB, and runs the scheduler on it without the plan. */

#include "actions/sandbox/baseline.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/sandbox/sandbox.h"
#include "actions/sandbox/tool.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "parsers/simulate.h"

struct baseline_run {
	struct sandbox *sandbox;
	struct arena *arena;
	const char *argv[5];
	void (*done)(void *user);
	void *user;
	bool ended;
	bool ok;
	struct simulated answer;
	struct error error; /* if not ok */
};

static void baseline_tool_ended(void *user, const struct outcome *outcome)
{
	struct baseline_run *run = user;
	const struct tool *tool = sandbox_tool(run->sandbox);
	run->ended = true;
	run->ok = tool_check_scheduler(tool, outcome, &run->error) &&
		  (simulate_parse(tool_output(tool), tool->output.len, run->arena, &run->answer,
				  &run->error) ||
		   error_prefix(&run->error, "crm_simulate"));
	run->done(run->user);
}

struct baseline_run *baseline_run_start(struct io *io, const char *host, const struct xml_edit *cib,
					void (*done)(void *user), void *user, struct error *err)
{
	struct sandbox *sandbox = sandbox_new(io, host, err);
	if (sandbox == NULL)
		return NULL;
	struct tool *tool = sandbox_tool(sandbox);
	struct baseline_run *run = xcalloc(1, sizeof(*run));
	*run = (struct baseline_run){ .sandbox = sandbox,
				      .arena = arena_new(),
				      .argv = { "crm_simulate", "--run", "--output-as=xml" },
				      .done = done,
				      .user = user };
	run->argv[3] = arena_printf(run->arena, "--xml-file=%s", tool_path(tool, TOOL_CIB));
	struct bytes text = { 0 };
	xml_edit_write(cib, &text);
	bool ok = folder_write(sandbox_folder(sandbox), TOOL_CIB, text.data, text.len, err) &&
		  tool_run(tool, run->argv, NULL, baseline_tool_ended, run, err);
	bytes_done(&text);
	if (ok)
		return run;
	baseline_run_free(run);
	return NULL;
}

bool baseline_run_is_done(const struct baseline_run *run)
{
	return run == NULL || run->ended;
}

const struct simulated *baseline_run_answer(const struct baseline_run *run, struct error *err)
{
	if (!run->ok)
		*err = run->error;
	return run->ok ? &run->answer : NULL;
}

void baseline_run_free(struct baseline_run *run)
{
	if (run == NULL)
		return;
	sandbox_free(run->sandbox);
	arena_free(run->arena);
	free(run);
}

#define ATTRIBUTE "validate-with"

/* The value that turns validation off, and the last schema series that surely has it. */
#define NONE        "none"
#define LAST_SERIES 4

static const char *baseline_schema_name(const struct xml_element *cib)
{
	return cib == NULL ? "" : text_or(xml_edit_get(cib, ATTRIBUTE), "");
}

/* Returns the schema of `cib`, or an empty name if the tools must always validate it. `made` is an empty CIB of the
 * same tools. They convert a CIB of an older series, and need its schema for that. For series after Pacemaker 3's the
 * name is empty, too: turning validation off is deprecated and will end with a major version, each of which has a
 * series of its own. Source: lib/common/schemas.c of Pacemaker. */
static struct schema baseline_schema_of(const struct xml_element *cib,
					const struct xml_element *made)
{
	struct schema schema = { "" };
	const char *name = baseline_schema_name(cib);
	size_t series = strcspn(name, ".");
	const char *number = name + strcspn(name, "0123456789");
	if (name[series] == '.' && strlen(name) < sizeof(schema.name) &&
	    strtol(number, NULL, 10) <= LAST_SERIES &&
	    strncmp(name, baseline_schema_name(made), series + 1) == 0)
		snprintf(schema.name, sizeof(schema.name), "%s", name);
	return schema;
}

void baseline_schema_apply(const struct schema *schema, struct xml_element *cib, bool compares)
{
	if (schema->name[0] != '\0')
		xml_edit_set(cib, ATTRIBUTE, compares ? schema->name : NONE);
}

#define TIMEOUT_MS ((int64_t)60000)
#define MAX_BYTES  ((size_t)64 << 20)

#define FRESH_MS ((int64_t)1000)

struct baseline {
	struct io *io;
	int64_t begun_ms; /* monotonic */
	struct arena *arena;
	void (*changed)(void *user); /* or NULL */
	void *user;

	struct sandbox *sandbox;
	struct io_job *job; /* reads the CIB; NULL: it has ended */
	struct request requests[COLLECTOR_REQUESTS_MAX];
	struct bytes cib;
	bool queries_tools; /* for their version */
	bool copied;
	struct schema schema;

	struct baseline_run *run; /* asks for the effects without a plan; NULL: not yet */
	const struct simulated *before; /* NULL: not known yet */
	bool failed;
	struct error error;
};

static void baseline_notify(const struct baseline *baseline)
{
	if (baseline->changed != NULL)
		baseline->changed(baseline->user);
}

/* Keeps the first error. */
static void baseline_fail(struct baseline *baseline, const struct error *err)
{
	if (baseline->failed)
		return;
	baseline->failed = true;
	baseline->error = *err;
	baseline_notify(baseline);
}

/* An older Pacemaker's scheduler dies of a newer CIB without a message. */
static bool baseline_check_tools(struct baseline *baseline, struct error *err)
{
	const struct tool *tool = sandbox_tool(baseline->sandbox);
	const struct xml_element *root = xml_edit_root(sandbox_cib(baseline->sandbox));
	struct xml_edit *empty = xml_edit_parse(tool_output(tool), tool->output.len, NULL);
	const struct xml_element *made = empty == NULL ? NULL : xml_edit_root(empty);
	const char *tools = made == NULL ? NULL : xml_edit_get(made, "crm_feature_set");
	const char *cib = xml_edit_get(root, "crm_feature_set");
	bool ok =
		tools == NULL || cib == NULL || !tool_is_older(tools, cib) ||
		error_set(err,
			  "the CIB has feature set %s, but the tools on this host support only %s",
			  cib, tools);
	baseline->schema = baseline_schema_of(root, made);
	xml_edit_free(empty);
	return ok;
}

static void baseline_scheduler_done(void *user)
{
	struct baseline *baseline = user;
	struct error err;
	baseline->before = baseline_run_answer(baseline->run, &err);
	if (baseline->before == NULL)
		baseline_fail(baseline, &err);
	else
		baseline_notify(baseline);
}

static bool baseline_make_copy(struct baseline *baseline, struct error *err)
{
	if (!sandbox_load(baseline->sandbox, text_or(baseline->cib.data, ""), baseline->cib.len,
			  err) ||
	    !baseline_check_tools(baseline, err))
		return false;
	struct xml_edit *cib = sandbox_cib(baseline->sandbox);
	baseline_schema_apply(&baseline->schema, xml_edit_root(cib), false);
	if (!sandbox_save(baseline->sandbox, err))
		return false;
	baseline->run = baseline_run_start(baseline->io, sandbox_tool(baseline->sandbox)->host, cib,
					   baseline_scheduler_done, baseline, err);
	return baseline->run != NULL;
}

/* Continues when the CIB has been read and the tools have answered. */
static void baseline_continue(struct baseline *baseline)
{
	struct error err;
	if (baseline->failed || baseline->job != NULL || baseline->queries_tools)
		return;
	baseline->copied = baseline_make_copy(baseline, &err);
	if (baseline->copied)
		baseline_notify(baseline);
	else
		baseline_fail(baseline, &err);
}

static void baseline_cib_done(void *user, const struct outcome *outcome)
{
	struct baseline *baseline = user;
	struct error err;
	baseline->job = NULL;
	if (collector_outcome_check(outcome, 0, &err)) {
		baseline_continue(baseline);
		return;
	}
	error_prefix(&err, "the CIB");
	baseline_fail(baseline, &err);
}

/* If this fails, the reader of the CIB or the scheduler reports why. */
static void baseline_tools_done(void *user, UNUSED const struct outcome *outcome)
{
	struct baseline *baseline = user;
	baseline->queries_tools = false;
	baseline_continue(baseline);
}

/* Reads the CIB and asks for the tools' version at the same time: an empty CIB has it. */
static bool baseline_start(struct baseline *baseline, const struct source *source,
			   struct error *err)
{
	static const struct io_callbacks callbacks = { .done = baseline_cib_done };
	static const char *const empty_cib[] = { "cibadmin", "--empty", NULL };
	const char *host = source->kind == SOURCE_SSH ? source->host : NULL;
	/* The copy of a live cluster's CIB can name the node whose tools suit it. */
	const char *tools_host = source->kind == SOURCE_CIB ? source->host : host;
	if (tools_host != NULL || tool_is_installed("crm_simulate", err))
		baseline->sandbox = sandbox_new(baseline->io, tools_host, err);
	if (baseline->sandbox == NULL ||
	    cib_collector.request(source, baseline->arena, baseline->requests, err) == 0 ||
	    !folder_write(sandbox_folder(baseline->sandbox), TOOL_CIB, "", 0, err))
		return false;
	baseline->requests[0].host = host;
	baseline->requests[0].gate = source->gate;
	baseline->requests[0].timeout_ms = TIMEOUT_MS;
	baseline->requests[0].max_bytes = MAX_BYTES;
	baseline->requests[0].answer = &baseline->cib;
	baseline->job = io_start(baseline->io, &baseline->requests[0], &callbacks, baseline, err);
	baseline->queries_tools =
		baseline->job != NULL && tool_run(sandbox_tool(baseline->sandbox), empty_cib, NULL,
						  baseline_tools_done, baseline, err);
	return baseline->queries_tools;
}

struct baseline *baseline_new(struct io *io, const struct source *source)
{
	struct baseline *baseline = xcalloc(1, sizeof(*baseline));
	struct error err;
	baseline->io = io;
	baseline->begun_ms = clock_mono_ms();
	baseline->arena = arena_new();
	if (!baseline_start(baseline, source, &err))
		baseline_fail(baseline, &err);
	return baseline;
}

void baseline_set_changed(struct baseline *baseline, void (*changed)(void *user), void *user)
{
	baseline->changed = changed;
	baseline->user = user;
}

bool baseline_is_fresh(const struct baseline *baseline)
{
	return !baseline->failed && clock_mono_ms() - baseline->begun_ms < FRESH_MS;
}

bool baseline_has_failed(const struct baseline *baseline, struct error *err)
{
	if (baseline->failed)
		*err = baseline->error;
	return baseline->failed;
}

struct sandbox *baseline_sandbox(const struct baseline *baseline)
{
	return baseline->copied ? baseline->sandbox : NULL;
}

const struct schema *baseline_schema(const struct baseline *baseline)
{
	return &baseline->schema;
}

const struct simulated *baseline_before(const struct baseline *baseline)
{
	return baseline->before;
}

void baseline_free(struct baseline *baseline)
{
	if (baseline == NULL)
		return;
	io_cancel(baseline->job);
	baseline_run_free(baseline->run);
	sandbox_free(baseline->sandbox);
	bytes_done(&baseline->cib);
	arena_free(baseline->arena);
	free(baseline);
}
