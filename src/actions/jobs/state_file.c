/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Saves a job's progress with cibadmin, and keeps a local copy for when the cluster is down. */

#include "actions/jobs/state_file.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "actions/jobs/drill_record.h"
#include "actions/jobs/state.h"
#include "actions/request.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/io/io.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/engine.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"
#include "model/cluster.h"

struct job_state_file {
	struct job_state_file_options options;
	char *cluster; /* a copy, since the engine's name lasts only until the next reading */
	struct arena *arena; /* of one writing */
	struct request request;
	struct io_job *job;
	struct idle_wait *wait; /* until the request is sent */
	const char *const *argv; /* of that request */
	struct bytes copy; /* of the state, for this host */
	bool writes_records; /* writes drill records, not a state */
};

void job_state_file_free(struct job_state_file *file)
{
	if (file == NULL)
		return;
	io_cancel(file->job);
	idle_wait_free(file->wait);
	bytes_done(&file->copy);
	arena_free(file->arena);
	free(file->cluster);
	free(file);
}

bool job_state_file_is_writing(const struct job_state_file *file)
{
	return file->job != NULL || idle_wait_is_running(file->wait);
}

void job_state_file_cancel(struct job_state_file *file)
{
	if (file != NULL)
		idle_wait_cancel(file->wait);
}

/* A failure does not stop the job, whose state is in the cluster. */
static void job_state_file_write_copy(const struct job_state_file *file)
{
	struct error err = { "" };
	struct arena *arena = arena_new();
	const char *name = owners_claim(OWNERS_ACTIONS(file->cluster),
					engine_world(file->options.engine).site, arena);
	const char *path = state_path("job-", name, arena, &err);
	if (path != NULL && file->copy.len == 0)
		unlink(path);
	else if (path != NULL)
		state_write_text(path, file->copy.data, file->copy.len, &err);
	if (err.text[0] != '\0')
		log_warning("no local copy of the job state: %s", err.text);
	arena_free(arena);
}

static void job_state_file_on_done(void *user, const struct outcome *outcome)
{
	struct job_state_file *file = user;
	struct error err = { "" };
	file->job = NULL;
	/* Another process was faster: the state exists already, or the one to replace does not. */
	bool conflict = outcome->transport == TRANSPORT_OK &&
			(strstr(outcome->stderr_text, "File exists") != NULL ||
			 strstr(outcome->stderr_text, "No such device or address") != NULL);
	enum job_kept kept = collector_outcome_check(outcome, 0, &err) ? JOB_KEPT
			     : conflict                                ? JOB_KEPT_BY_OTHER
								       : JOB_NOT_KEPT;
	if (kept == JOB_KEPT && !file->writes_records)
		job_state_file_write_copy(file);
	file->options.done(file->options.user, kept, err.text);
}

static void job_state_file_send(void *user)
{
	static const struct io_callbacks callbacks = { .done = job_state_file_on_done };
	struct job_state_file *file = user;
	const struct job_state_file_options *o = &file->options;
	const struct step step = { .kind = STEP_TOOL, .argv = file->argv };
	struct error err;
	if (action_request(&step, engine_source(o->engine, SECTION_PACEMAKER, NULL),
			   engine_gate(o->engine), true, file->arena, &file->request, &err)) {
		file->request.cluster = engine_io_cluster(o->engine);
		file->job = io_start(o->io, &file->request, &callbacks, file, &err);
	}
	if (file->job == NULL)
		o->done(o->user, JOB_NOT_WRITABLE, err.text);
}

static void job_state_file_on_wait(void *user, const char *why)
{
	const struct job_state_file *file = user;
	file->options.waits(file->options.user, why);
}

static void job_state_file_on_warning(void *user, const char *text)
{
	const struct job_state_file *file = user;
	file->options.warns(file->options.user, text);
}

struct job_state_file *job_state_file_new(const struct job_state_file_options *options)
{
	struct job_state_file *file = xcalloc(1, sizeof(*file));
	const struct idle_wait_options wait = { .io = options->io,
						.engine = options->engine,
						.rule = options->rule,
						.waits = job_state_file_on_wait,
						.warns = job_state_file_on_warning,
						.idle = job_state_file_send,
						.user = file };
	file->options = *options;
	file->cluster = xstrdup(options->cluster);
	file->wait = idle_wait_new(&wait);
	return file;
}

struct job_state_file *job_state_file_new_like(const struct job_state_file *other,
					       void (*done)(void *user, enum job_kept kept,
							    const char *why))
{
	struct job_state_file_options options = other->options;
	options.cluster = other->cluster;
	options.done = done;
	struct job_state_file *file = job_state_file_new(&options);
	idle_wait_inherit(file->wait, other->wait);
	return file;
}

/* Prepares a writing: the arguments of cibadmin, which are valid until the next one. */
static const char **state_file_prepare(struct job_state_file *file, const struct job_state *state)
{
	struct bytes xml = { 0 };
	arena_free(file->arena);
	file->arena = arena_new();
	bytes_reset(&file->copy);
	file->writes_records = false;
	const char **argv = arena_array(file->arena, 6, sizeof(*argv));
	file->argv = argv;
	argv[0] = "cibadmin";
	if (state != NULL) {
		job_state_write_text(state, &file->copy);
		job_state_write(state, &xml);
		argv[3] = arena_printf(file->arena, "--xml-text=%s", xml.data);
	}
	bytes_done(&xml);
	return argv;
}

void job_state_file_copy(struct job_state_file *file, const struct job_state *state)
{
	bytes_reset(&file->copy);
	job_state_write_text(state, &file->copy);
	job_state_file_write_copy(file);
}

void job_state_file_begin(struct job_state_file *file, const struct job_state *state)
{
	const char **argv = state_file_prepare(file, state);
	argv[1] = "--create";
	argv[2] = "--scope=crm_config";
	idle_wait_start(file->wait);
}

void job_state_file_write(struct job_state_file *file, const struct job_state *state,
			  const char *owner)
{
	const char **argv = state_file_prepare(file, state);
	argv[1] = "--replace";
	argv[2] = arena_printf(file->arena, "--xpath=%s", job_state_xpath(owner, file->arena));
	idle_wait_start(file->wait);
}

void job_state_file_remove(struct job_state_file *file, const char *owner)
{
	const char **argv = state_file_prepare(file, NULL);
	argv[1] = "--delete";
	argv[2] = arena_printf(file->arena, "--xpath=%s", job_state_xpath(owner, file->arena));
	idle_wait_start(file->wait);
}

void job_state_file_write_records(struct job_state_file *file, const char *records)
{
	const char **argv = state_file_prepare(file, NULL);
	file->writes_records = true;
	argv[1] = "--modify";
	argv[2] = "--allow-create";
	argv[3] = "--scope=crm_config";
	argv[4] = arena_printf(file->arena,
			       "--xml-text=<cluster_property_set id=\"" DRILL_RECORD_SET
			       "\">%s</cluster_property_set>",
			       records);
	idle_wait_start(file->wait);
}

bool job_copy_read(const struct engine *engine, struct job_state *state, struct error *err)
{
	struct bytes text = { 0 };
	const struct world_cluster wc = engine_world(engine);
	const char *name = owners_find(OWNERS_ACTIONS(wc.name), wc.site, state->arena);
	const char *path = state_path("job-", name, state->arena, err);
	bool ok = path != NULL && state_read_text(path, &text, err) &&
		  job_state_read_text(state, text_or(text.data, ""), text.len, err);
	bytes_done(&text);
	return ok;
}

void job_copy_catch_up(const struct engine *engine, struct job_state *state)
{
	struct error err;
	struct job_state copy;
	job_state_init(&copy);
	if (job_copy_read(engine, &copy, &err) && same_text(copy.owner, state->owner) &&
	    copy.since_ms > state->since_ms)
		job_state_copy(state, &copy);
	job_state_done(&copy);
}
