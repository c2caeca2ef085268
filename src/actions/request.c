/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/request.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/io/host_access.h"
#include "base/num.h"
#include "base/same.h"
#include "base/ssh_error.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "engine/engine.h"
#include "engine/node_hosts.h"
#include "engine/simulation.h"
#include "model/cluster.h"
#include "model/snapshot.h"
#include "model/source_title.h"
#include "model/visibility.h"

#define FOREVER_MS ((int64_t)24 * 3600 * 1000)
#define ANSWER_MAX ((size_t)1 << 20)

#define EXIT_SSH_FAILED 255

/* Of what was saved nothing is done anywhere. */
static bool is_saved(const struct source *source)
{
	return source != NULL && (source->kind == SOURCE_FILE || source->kind == SOURCE_CIB);
}

static bool request_is_source_node(const struct source *source, const char *node)
{
	const char *host;
	if (source->kind == SOURCE_LOCAL && host_is_here(node))
		return true;
	return node_hosts_find(source->gate, node, &host) && same_or_none(host, source->host);
}

bool action_ends_reading(const struct plan *plan, const struct source *source)
{
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (step->simulate == SIMULATE_LEAVE && source->host_count <= 1 &&
		    request_is_source_node(source, step->simulate_node))
			return true;
	}
	return false;
}

/* "ssh NODE PROGRAM…", which is for that node and not for the host on which Pacemaker is asked. */
static bool request_is_for_node(const struct step *step)
{
	return step->kind == STEP_TOOL && step->silent == NULL && !step->from_here &&
	       strcmp(step->argv[0], "ssh") == 0;
}

const char *action_node(const struct step *step)
{
	if (request_is_for_node(step))
		return step->argv[1];
	return step->kind == STEP_TOOL && step->from_here && step->host != NULL
		       ? step->simulate_node
		       : NULL;
}

bool action_needs_password(const struct source *haproxy)
{
	return source_for_actions(haproxy).sudo && host_access_acts_by_password(haproxy->host);
}

bool action_request(const struct step *step, const struct source *source, struct io_gate *gate,
		    bool killable, struct arena *arena, struct request *out, struct error *err)
{
	bool tool = step->kind == STEP_TOOL;
	/* HAProxy answers a line at once, or hangs. */
	killable = killable || !tool || step->silent != NULL;
	bool here = tool && step->from_here && !is_saved(source);
	if (here && step->host != NULL && action_node(step) == NULL)
		return error_set(err, "the step for host %s names no node", step->host);
	if (source == NULL && !here)
		return error_set(err, "no source is configured for %s",
				 tool ? "Pacemaker" : step->instance);
	*out = (struct request){
		.effect = EFFECT_ACT,
		.host = here ? NULL : source->host,
		.node = action_node(step),
		.gate = tool ? gate : source->gate,
		.timeout_ms = killable ? RUN_DEADLINE_MS : FOREVER_MS,
		.max_bytes = ANSWER_MAX,
	};
	if (here || (tool && source_is_live(source))) {
		out->kind = REQUEST_COMMAND;
		/* What runs here needs no rights in the cluster. The question whether a node is alive needs none either, and a refusal of
		 * sudo's would count as its answer. */
		out->argv = here || step->silent != NULL
				    ? step->argv
				    : ask_with_rights(source, step->argv, arena);
		out->needs_workdir = here;
		out->outlives = !killable;
		if (request_is_for_node(step))
			out->argv = ask_with_rights(source, step->argv + 2, arena);
		return true;
	}
	if (!tool && source->is_page)
		return error_set(err,
				 "this needs a stats socket, and none was found for %s; run "
				 "\"holter doctor\" for the fix",
				 SOURCE_TITLE(source->name));
	if (!tool && ask_is_socket(source)) {
		const char *question = text_or(step->question, "");
		const struct source admin = source_for_actions(source);
		out->effect = EFFECT_ACT;
		ask_socket(&admin,
			   arena_printf(arena, "%s%s%s\n", step->line,
					question[0] == '\0' ? "" : ";", question),
			   arena, out);
		if (action_needs_password(source))
			out->gate = gate;
		return true;
	}
	return error_set(err, "%s is read from %s, which does not support actions",
			 SOURCE_TITLE(source->name), source->spec);
}

const struct source *action_source(const struct step *step, const struct engine *engine)
{
	bool tool = step->kind == STEP_TOOL;
	return engine_source(engine, tool ? SECTION_PACEMAKER : SECTION_HAPROXY,
			     tool ? NULL : step->instance);
}

static bool is_step_possible(const struct step *step, const struct engine *engine,
			     const struct simulation *simulation, struct error *err)
{
	if (simulation != NULL)
		return simulation->can == NULL || simulation->can(step, err);
	if (step->kind == STEP_WAIT || step->go_on)
		return true;
	struct request request;
	struct arena *arena = arena_new();
	bool possible = action_request(step, action_source(step, engine), engine_gate(engine),
				       false, arena, &request, err);
	arena_free(arena);
	return possible;
}

bool action_is_possible(const struct plan *plan, const struct engine *engine,
			const struct simulation *simulation, struct error *err)
{
	if (simulation != NULL && simulation->act == NULL)
		return error_set(err, "actions are not available here");
	for (size_t i = 0; i < plan->steps.count; i++) {
		if (!is_step_possible(plan_step(plan, i), engine, simulation, err))
			return false;
	}
	return true;
}

bool action_check_pages(const struct plan *plan, const struct engine *engine, struct error *err)
{
	VEC_FOREACH (const struct step, step, &plan->steps) {
		const struct source *source =
			step->kind == STEP_SOCKET ? action_source(step, engine) : NULL;
		if (source != NULL && (source->is_page || source->kind == SOURCE_HTTP) &&
		    !is_step_possible(step, engine, NULL, err))
			return false;
	}
	return true;
}

/* The answer to a question, "20 (initial 40)", at the end of the words: cut off; the weight that is the share of what was
 * configured, as HAProxy computes it. */
static bool take_weight(char *words, int64_t share, int64_t *number)
{
	static const char initial[] = " (initial ";
	int64_t configured;
	char *start = strrchr(words, ';');
	start = start == NULL ? words : start + strspn(start, "; ");
	const char *at = strstr(start, initial);
	size_t digits = strspn(start, "0123456789");
	if (at == NULL || at != start + digits)
		return false;
	at += strlen(initial);
	if (!num_i64_bytes(at, strcspn(at, ")"), 0, INT32_MAX, &configured))
		return false;
	*number = configured * share / 100;
	*start = '\0';
	return true;
}

/* What HAProxy answers to the lines that are sent is nothing where it did them. */
static bool socket_answer(const struct step *step, char *words, int64_t *number, struct error *err)
{
	bool told = step->question == NULL || take_weight(words, step->share, number);
	if (words[0] == '\0' && told)
		return true;
	if (words[0] == '\0')
		return error_set(err, "HAProxy did not report the weight");
	if (strstr(words, "Permission denied") != NULL)
		return error_set(err, "permission denied: the socket needs admin level (stats "
				      "socket … level admin)");
	return error_set(err, "%s", words);
}

/* Whether ssh met nobody. That nobody is let in, or that no sshd is there, is an answer of the host's, too; and one whose
 * disks hang takes a connection and says no more. */
static bool is_silent(const char *node, const struct outcome *outcome, struct error *err)
{
	const char *said = outcome->stderr_text;
	const enum ssh_error error = ssh_error_classify(said);
	/* The shell that was to run ssh found none, and says so; else it is the node that answers so. */
	bool no_ssh = outcome->exit_status == 127 &&
		      ((strstr(said, "ssh: ") != NULL && strstr(said, "not found") != NULL) ||
		       strstr(said, "not found: ssh") != NULL);
	bool ran = outcome->transport == TRANSPORT_OK && outcome->exit_status >= 0 &&
		   outcome->exit_status != EXIT_SSH_FAILED && !no_ssh;
	if (ran || outcome->transport == TRANSPORT_TIMEOUT ||
	    (error != SSH_ERROR_OTHER && error != SSH_ERROR_SILENCE))
		return error_set(err, "%s is alive (%s); its resources would run twice", node,
				 outcome->transport == TRANSPORT_TIMEOUT ? "ssh to it hangs"
									 : "it responds to ssh");
	err->text[0] = '\0';
	if (error == SSH_ERROR_OTHER) {
		struct error why = { "ssh failed" };
		collector_outcome_check(outcome, 0, &why);
		error_set(err, "could not check over ssh whether %s is alive: %s", node, why.text);
	}
	return true;
}

bool action_answer(const struct step *step, const struct outcome *outcome, const char *answer,
		   size_t len, int64_t *number, struct error *err)
{
	char words[512];
	struct error failed;
	if (step->silent != NULL)
		return is_silent(step->silent, outcome, err);
	err->text[0] = '\0';
	text_one_line(text_or(answer, ""), len, words, sizeof(words));
	if (collector_outcome_check(outcome, 0, &failed))
		return step->kind != STEP_SOCKET || socket_answer(step, words, number, err);
	if (outcome->exit_status > 0 && outcome->stderr_text[0] == '\0' && words[0] != '\0')
		error_set(&failed, "exit status %d: %s", outcome->exit_status, words);
	return error_set(err, "%s%s", failed.text, collector_rights_hint(outcome, failed.text));
}

static bool request_is_source_read(const struct snapshot_source *source, int64_t since_mono_ms)
{
	if (visibility_of(source) == VISIBILITY_AWAITED)
		return false;
	if (!visibility_expects_data(source) || source->status.pushed)
		return true;
	/* A source that failed before it was located, as on a dead host, is never polled. */
	if (visibility_has_failed(source) && source->status.tried_mono_ms == CLOCK_UNKNOWN)
		return true;
	/* The action may be what gets clients away from a hung HAProxy. */
	if (source->section_kind == SECTION_HAPROXY && visibility_has_failed(source) &&
	    source->status.failure == FAILURE_LATE)
		return true;
	if (source->status.tried_mono_ms < since_mono_ms)
		return false;
	/* Reading a document again does not make it newer. */
	int64_t begun_ms = source->section == NULL ? -1 : source->section->begun_mono_ms;
	return visibility_has_failed(source) || begun_ms < 0 ||
	       section_is_since(source->section, since_mono_ms, 0);
}

static bool request_awaits_cib(const struct snapshot *snapshot, int64_t since_mono_ms)
{
	const struct snapshot_source cib = visibility_cib(snapshot);
	bool read = snapshot->cib != NULL && snapshot->cib->begun_mono_ms >= since_mono_ms;
	return visibility_expects_data(&cib) && !read &&
	       !(visibility_has_failed(&cib) && cib.status.tried_mono_ms >= since_mono_ms);
}

/* Only DRBD's own state shows at once that a promotion would lose data. */
static bool request_awaits_drbd(const struct engine *engine, const struct cluster *cluster,
				int64_t since_mono_ms)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		if (cluster->applications[i].agent == AGENT_DRBD)
			return !engine_has_tools(engine, since_mono_ms);
	}
	return false;
}

bool action_is_read_since(const struct engine *engine, int64_t since_mono_ms)
{
	const struct world_cluster wc = engine_world(engine);
	bool pacemaker = false;
	for (size_t i = 0; i < wc.snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc.snapshot->sources[i];
		if (!request_is_source_read(source, since_mono_ms))
			return false;
		pacemaker =
			pacemaker || (snapshot_source_has(source, SECTION_PACEMAKER) &&
				      !visibility_has_failed(source) &&
				      visibility_expects_data(source) && !source->status.pushed);
	}
	return !(pacemaker && request_awaits_cib(wc.snapshot, since_mono_ms)) &&
	       engine_has_server_states(engine) && engine_has_services(engine) &&
	       engine_has_discovery(engine) && engine_has_network(engine) && wc.cluster != NULL &&
	       wc.cluster->snapshot->data_seq == wc.snapshot->data_seq &&
	       !request_awaits_drbd(engine, wc.cluster, since_mono_ms);
}

struct equivalents action_equivalents(const struct engine *engine)
{
	if (engine == NULL)
		return (struct equivalents){ .dialect = DIALECT_PACEMAKER };
	return (struct equivalents){ .dialect = engine_dialect(engine),
				     .cluster = engine_cluster(engine) };
}
