/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/sandbox/sandbox.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/sandbox/tool.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/files/private_folder.h"
#include "base/files/whole_file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "model/simulated.h"
#include "parsers/simulate.h"

#define SIMULATE "crm_simulate"
#define CIB_MAX  ((size_t)64 << 20)
#define ARGS_MAX 10

struct sandbox {
	struct folder *folder;
	char *cib_path;
	struct tool tool;
	struct xml_edit *cib;
	size_t cib_bytes; /* on disk */
	sandbox_adapt_fn adapt;
	void *adapt_user;
	struct fenced fenced;

	/* The step under way. */
	const char *argv[ARGS_MAX];
	char injected[512];
	const char *quorum; /* an option, or NULL: as it was */
	struct sandbox_result result;
	bool settling;
	sandbox_done_fn done;
	void *done_user;
};

struct sandbox *sandbox_new(struct io *io, const char *host, struct error *err)
{
	struct folder *folder = folder_new(err);
	if (folder == NULL)
		return NULL;
	struct sandbox *sandbox = xcalloc(1, sizeof(*sandbox));
	sandbox->folder = folder;
	sandbox->cib_path = folder_file(folder, TOOL_CIB);
	sandbox->tool = (struct tool){
		.io = io,
		.dir = folder,
		.host = xstrdup(host),
	};
	return sandbox;
}

void sandbox_free(struct sandbox *sandbox)
{
	if (sandbox == NULL)
		return;
	tool_done(&sandbox->tool);
	xml_edit_free(sandbox->cib);
	folder_free(sandbox->folder);
	free(sandbox->cib_path);
	free(sandbox->tool.host);
	free(sandbox);
}

const char *sandbox_cib_path(const struct sandbox *sandbox)
{
	return sandbox->cib_path;
}

struct folder *sandbox_folder(const struct sandbox *sandbox)
{
	return sandbox->folder;
}

void sandbox_set_adapt(struct sandbox *sandbox, sandbox_adapt_fn adapt, void *user)
{
	sandbox->adapt = adapt;
	sandbox->adapt_user = user;
}

struct xml_edit *sandbox_cib(const struct sandbox *sandbox)
{
	return sandbox->cib;
}

const struct fenced *sandbox_fenced(const struct sandbox *sandbox)
{
	return &sandbox->fenced;
}

bool sandbox_is_busy(const struct sandbox *sandbox)
{
	return sandbox->tool.job != NULL;
}

struct tool *sandbox_tool(struct sandbox *sandbox)
{
	assert(!sandbox_is_busy(sandbox));
	return &sandbox->tool;
}

static bool write_cib(struct sandbox *sandbox, const struct xml_edit *cib, struct error *err)
{
	struct bytes text = { 0 };
	xml_edit_write(cib, &text);
	bool ok = folder_write(sandbox->folder, TOOL_CIB, text.data, text.len, err);
	if (ok)
		sandbox->cib_bytes = text.len;
	bytes_done(&text);
	return ok;
}

/* To simulate an action, crm_simulate copies the whole CIB. That takes 2.1.5 about 0.1s per MB, so these are 5s. */
#define SIMULATED_BYTES_MAX ((uint64_t)50 << 20)

bool sandbox_settles_quickly(const struct sandbox *sandbox, size_t actions)
{
	return (uint64_t)actions * sandbox->cib_bytes <= SIMULATED_BYTES_MAX;
}

bool sandbox_save(struct sandbox *sandbox, struct error *err)
{
	assert(sandbox->cib != NULL);
	return write_cib(sandbox, sandbox->cib, err);
}

bool sandbox_set_time(struct sandbox *sandbox, int64_t wall_ms, struct error *err)
{
	char seconds[24];
	snprintf(seconds, sizeof(seconds), "%lld", (long long)(wall_ms / 1000));
	xml_edit_set(xml_edit_root(sandbox->cib), "execution-date", seconds);
	return sandbox_save(sandbox, err);
}

/* crm_simulate writes the connections of guest nodes, which it makes up itself, among what is configured: who read them
 * again would find each twice, and a failure. */
static void drop_made_up(const struct xml_element *configuration)
{
	struct xml_element *next;
	for (struct xml_element *at =
		     xml_edit_child(xml_edit_child(configuration, "resources"), "primitive");
	     at != NULL; at = next) {
		next = xml_edit_next(at, "primitive");
		if (xml_edit_child_with(xml_edit_child(at, "meta_attributes"), "nvpair", "name",
					"internal_rsc") != NULL)
			xml_edit_remove(at);
	}
}

static struct xml_edit *read_cib(const char *text, size_t len, struct error *err)
{
	struct xml_edit *cib = xml_edit_parse(text, len, err);
	if (cib == NULL) {
		error_prefix(err, "cannot read the CIB");
		return NULL;
	}
	const struct xml_element *root = xml_edit_root(cib);
	const struct xml_element *configuration = xml_edit_child(root, "configuration");
	if (strcmp(xml_edit_name(root), "cib") != 0) {
		error_set(err, "not a CIB: its root is <%.40s>", xml_edit_name(root));
	} else if (xml_edit_child(configuration, "nodes") == NULL) {
		error_set(err, "not a CIB: it has no <configuration> with <nodes>");
	} else {
		drop_made_up(configuration);
		xml_edit_need(xml_edit_root(cib), "status"); /* Pacemaker's own file has none */
		return cib;
	}
	xml_edit_free(cib);
	return NULL;
}

/* Puts a CIB in the place of the old one, on disk first. Takes `cib`. */
static bool replace_cib(struct sandbox *sandbox, struct xml_edit *cib, struct error *err)
{
	if (!write_cib(sandbox, cib, err)) {
		xml_edit_free(cib);
		return false;
	}
	xml_edit_free(sandbox->cib);
	sandbox->cib = cib;
	return true;
}

bool sandbox_load(struct sandbox *sandbox, const char *text, size_t len, struct error *err)
{
	assert(!sandbox_is_busy(sandbox));
	struct bytes plain = { 0 };
	struct xml_edit *cib = NULL;
	if (decode_whole(text, len, CIB_MAX, &plain, err))
		cib = read_cib(text_or(plain.data, ""), plain.len, err);
	else
		error_prefix(err, "cannot read the CIB");
	bytes_done(&plain);
	return cib != NULL && replace_cib(sandbox, cib, err);
}

bool sandbox_load_file(struct sandbox *sandbox, const char *path, struct error *err)
{
	struct bytes text = { 0 };
	bool ok = whole_file_read(path, CIB_MAX, &text, err) &&
		  sandbox_load(sandbox, text_or(text.data, ""), text.len, err);
	bytes_done(&text);
	return ok;
}

/* Why the tool failed, in its own words where it has some. */
static bool check_outcome(const struct tool *tool, const struct outcome *outcome, struct error *err)
{
	char words[256];
	tool_scheduler_error(tool, outcome, words, sizeof(words));
	const char *colon = words[0] == '\0' ? "" : ": ";
	if (outcome->transport != TRANSPORT_OK)
		return error_set(err, SIMULATE ": %s", outcome->reason);
	if (outcome->signal != 0)
		return error_set(err,
				 SIMULATE " was killed by signal %d; the CIB may be newer than "
					  "this host's Pacemaker%s%s",
				 outcome->signal, colon, words);
	if (outcome->exit_status != 0)
		return error_set(err, SIMULATE " exited with status %d%s%s", outcome->exit_status,
				 colon, words);
	return true;
}

/* Whether a node is one whose loss and return crm_simulate takes for nothing. */
static bool is_remote(const struct sandbox *sandbox, const char *node)
{
	const struct xml_element *status = xml_edit_child(xml_edit_root(sandbox->cib), "status");
	const struct xml_element *state = xml_edit_child_with(status, "node_state", "uname", node);
	const char *remote = state == NULL ? NULL : xml_edit_get(state, "remote_node");
	return same_text(remote, "true");
}

/* A guest has no configured connection. It is fenced by a stop, which the fencer does not record. */
static bool sandbox_is_guest(const struct sandbox *sandbox, const char *node)
{
	return is_remote(sandbox, node) &&
	       xml_edit_by_id(xml_edit_root(sandbox->cib), "primitive", node) == NULL;
}

/* Notes an action if it is a fencing: its task is "Fence (reboot)". */
static void note_fencing(struct fenced *fenced, const struct simulated_fencing *action)
{
	if (!text_has_prefix(action->task, "Fence"))
		return;
	if (fenced->count < FENCED_MAX)
		fenced->count++;
	memmove(&fenced->nodes[1], &fenced->nodes[0],
		(fenced->count - 1) * sizeof(fenced->nodes[0]));
	struct fenced_node *now = &fenced->nodes[0];
	*now = (struct fenced_node){ .ms = clock_wall_ms() };
	snprintf(now->node, sizeof(now->node), "%s", action->node);
	snprintf(now->action, sizeof(now->action), "%s",
		 strstr(action->task, "(off)") != NULL ? "off" : "reboot");
}

/* Counts the actions that the scheduler took. Blocked ones are listed again in every run. */
static bool take_actions(struct sandbox *sandbox, unsigned *actions, struct error *err)
{
	if (!sandbox->settling)
		return true;
	const struct tool *tool = &sandbox->tool;
	struct arena *arena = arena_new();
	struct simulated taken = { 0 };
	const bool ok = simulate_parse(tool_output(tool), tool->output.len, arena, &taken, err);
	*actions = (unsigned)taken.fencing_count;
	for (size_t i = 0; i < taken.action_count; i++)
		*actions += !taken.actions[i].blocked;
	for (size_t i = 0; i < taken.fencing_count; i++) {
		if (!sandbox_is_guest(sandbox, taken.fencing[i].node))
			note_fencing(&sandbox->fenced, &taken.fencing[i]);
	}
	arena_free(arena);
	return ok || error_prefix(err, "cannot parse " SIMULATE " output");
}

static bool take_next(struct sandbox *sandbox, struct error *err)
{
	struct bytes text = { 0 };
	struct xml_edit *cib = NULL;
	if (folder_read(sandbox->folder, TOOL_NEXT, CIB_MAX, &text, err))
		cib = read_cib(text_or(text.data, ""), text.len, err);
	bytes_done(&text);
	folder_remove(sandbox->folder, TOOL_NEXT);
	if (cib == NULL)
		return error_prefix(err, "after " SIMULATE);
	if (sandbox->adapt != NULL)
		sandbox->adapt(sandbox->adapt_user, cib);
	return replace_cib(sandbox, cib, err);
}

static bool start_run(struct sandbox *sandbox, struct error *err);

static void finish(struct sandbox *sandbox, bool ok)
{
	struct sandbox_result result = sandbox->result;
	result.ok = ok;
	sandbox->done(sandbox->done_user, &result);
}

/* If an order blocks the start of a clone, the graph still has its monitors, and crm_simulate fails
 * over them. That run had nothing to do. */
static bool sandbox_is_blocked(struct sandbox *sandbox, const struct outcome *outcome)
{
	static const char failure[] = "Transition failed";
	unsigned actions = 0;
	struct error err;
	return sandbox->settling && outcome->transport == TRANSPORT_OK &&
	       outcome->exit_status > 0 &&
	       (strstr(tool_output(&sandbox->tool), failure) != NULL ||
		strstr(outcome->stderr_text, failure) != NULL) &&
	       take_actions(sandbox, &actions, &err) && actions == 0;
}

static void on_done(void *user, const struct outcome *outcome)
{
	struct sandbox *sandbox = user;
	struct sandbox_result *result = &sandbox->result;
	unsigned actions = 0;
	if (sandbox_is_blocked(sandbox, outcome)) {
		folder_remove(sandbox->folder, TOOL_NEXT);
	} else if (!check_outcome(&sandbox->tool, outcome, &result->error) ||
		   !take_actions(sandbox, &actions, &result->error) ||
		   !take_next(sandbox, &result->error)) {
		folder_remove(sandbox->folder, TOOL_NEXT);
		finish(sandbox, false);
		return;
	}
	result->runs++;
	result->actions += actions;
	result->settled = sandbox->settling && actions == 0;
	log_debug("sandbox: run %u took %u actions in %lld ms", result->runs, actions,
		  (long long)outcome->took_ms);
	if (!sandbox->settling || result->settled || result->runs == SANDBOX_RUNS_MAX)
		finish(sandbox, true);
	else if (!start_run(sandbox, &result->error))
		finish(sandbox, false);
}

static bool start_run(struct sandbox *sandbox, struct error *err)
{
	size_t n = 0;
	sandbox->argv[n++] = SIMULATE;
	sandbox->argv[n++] = "--output-as=xml";
	sandbox->argv[n++] = "--xml-file";
	sandbox->argv[n++] = tool_path(&sandbox->tool, TOOL_CIB);
	if (sandbox->settling) {
		sandbox->argv[n++] = "--simulate";
		sandbox->argv[n++] = "--save-output";
	} else {
		sandbox->argv[n++] = sandbox->injected;
		if (sandbox->quorum != NULL)
			sandbox->argv[n++] = sandbox->quorum;
		sandbox->argv[n++] = "--save-input";
	}
	sandbox->argv[n++] = tool_path(&sandbox->tool, TOOL_NEXT);
	sandbox->argv[n] = NULL;
	return tool_run(&sandbox->tool, sandbox->argv, TOOL_NEXT, on_done, sandbox, err);
}

static bool begin(struct sandbox *sandbox, bool settling, sandbox_done_fn done, void *user,
		  struct error *err)
{
	assert(!sandbox_is_busy(sandbox) && sandbox->cib != NULL);
	sandbox->result = (struct sandbox_result){ 0 };
	sandbox->settling = settling;
	sandbox->done = done;
	sandbox->done_user = user;
	return start_run(sandbox, err);
}

/* A lost DC keeps join="member". Since Pacemaker 2.1.7, crmd is a time, or 0 for offline. */
static bool sandbox_has_joined(const struct xml_element *state)
{
	return same_text(xml_edit_get(state, "join"), "member") &&
	       !text_is_choice("offline|0", xml_edit_get(state, "crmd"));
}

/* Removes the resource history of an offline node, as Pacemaker does when it joins. crm_simulate
 * would take that of an unfenced node for running resources. */
static void sandbox_prepare_join(struct xml_edit *cib, const char *node)
{
	const struct xml_element *status = xml_edit_need(xml_edit_root(cib), "status");
	const struct xml_element *state = xml_edit_child_with(status, "node_state", "uname", node);
	if (state == NULL || sandbox_has_joined(state))
		return;
	struct xml_element *next;
	for (struct xml_element *resource = xml_edit_walk(state, NULL, "lrm_resource");
	     resource != NULL; resource = next) {
		next = xml_edit_next(resource, "lrm_resource");
		if (xml_edit_get(resource, "shutdown-lock") == NULL)
			xml_edit_remove(resource);
	}
}

bool sandbox_inject(struct sandbox *sandbox, const struct sandbox_injection *injection,
		    sandbox_done_fn done, void *user, struct error *err)
{
	int n = -1;
	if (injection->operation == NULL && is_remote(sandbox, injection->node))
		return error_set(err, "effects unknown: %s is not a cluster member",
				 injection->node);
	switch (injection->kind) {
	case SANDBOX_NODE_FAIL:
		n = injection->operation != NULL
			    ? snprintf(sandbox->injected, sizeof(sandbox->injected),
				       "--op-inject=%s", injection->operation)
			    : snprintf(sandbox->injected, sizeof(sandbox->injected),
				       "--node-fail=%s", injection->node);
		break;
	case SANDBOX_NODE_UP:
		sandbox_prepare_join(sandbox->cib, injection->node);
		if (!sandbox_save(sandbox, err))
			return false;
		n = snprintf(sandbox->injected, sizeof(sandbox->injected), "--node-up=%s",
			     injection->node);
		break;
	case SANDBOX_OPERATION:
		n = snprintf(sandbox->injected, sizeof(sandbox->injected), "--op-inject=%s@%s=%d",
			     injection->operation, injection->node, injection->rc);
		break;
	}
	if (n < 0 || (size_t)n >= sizeof(sandbox->injected))
		return error_set(err, "a name is too long for " SIMULATE);
	sandbox->quorum = !injection->turns_quorum               ? NULL
			  : injection->kind == SANDBOX_NODE_FAIL ? "--quorum=false"
								 : "--quorum=true";
	return begin(sandbox, false, done, user, err);
}

bool sandbox_settle(struct sandbox *sandbox, sandbox_done_fn done, void *user, struct error *err)
{
	return begin(sandbox, true, done, user, err);
}
