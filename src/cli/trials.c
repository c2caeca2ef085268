/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/trials.h"

#include <stdlib.h>

#include "actions/sandbox/preview.h"
#include "actions/sandbox/sandbox.h"
#include "actions/sandbox/trial.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/files/whole_file.h"
#include "base/io/main_loop.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "collectors/source.h"
#include "diagnosis/review/experiments.h"
#include "diagnosis/review/review.h"

#define NAME "cib.xml"

struct trials {
	struct main_loop loop;
	struct folder *dir;
	char *path;
	char *other; /* path of another file in the directory, or NULL */
	struct source source;
	int64_t until_ms;
	struct preview *preview; /* preview of the current plan; NULL: not ready */
	bool is_done; /* what trials_wait() waits for has ended */
	struct outcome *outcome; /* of the current command */
	struct bytes *output; /* likewise; NULL: it is dropped */
	struct sandbox_result result; /* of the current step of an experiment */
};

struct trials *trials_new(const char *cib, size_t len, int64_t limit_ms, struct error *err)
{
	struct folder *dir = folder_new(err);
	if (dir == NULL || !folder_write(dir, NAME, cib, len, err)) {
		folder_free(dir);
		return NULL;
	}
	struct trials *trials = xcalloc(1, sizeof(*trials));
	trials->dir = dir;
	trials->path = folder_file(dir, NAME);
	trials->until_ms = clock_mono_ms() + limit_ms;
	trials->source = (struct source){ .kind = SOURCE_CIB,
					  .section = SECTION_PACEMAKER,
					  .name = "pacemaker",
					  .target = trials->path };
	main_loop_init(&trials->loop, true);
	return trials;
}

void trials_free(struct trials *trials)
{
	if (trials == NULL)
		return;
	main_loop_done(&trials->loop);
	folder_free(trials->dir);
	free(trials->path);
	free(trials->other);
	free(trials);
}

const char *trials_file(struct trials *trials, const char *name, const char *data, size_t len,
			struct error *err)
{
	free(trials->other);
	trials->other = folder_write(trials->dir, name, data, len, err)
				? folder_file(trials->dir, name)
				: NULL;
	return trials->other;
}

const char *trials_path(const struct trials *trials)
{
	return trials->path;
}

static void trials_finish(struct trials *trials)
{
	trials->is_done = true;
	main_loop_stop(&trials->loop);
}

static void trials_on_timeout(void *user)
{
	struct trials *trials = user;
	main_loop_stop(&trials->loop);
}

/* Whether more work may begin. */
static bool trials_begin(struct trials *trials)
{
	trials->is_done = false;
	return clock_mono_ms() < trials->until_ms;
}

/* Runs the loop until trials_finish(). False if the time is over before that. */
static bool trials_wait(struct trials *trials)
{
	struct timer timer = { 0 };
	int64_t left_ms = trials->until_ms - clock_mono_ms();
	if (trials->is_done || left_ms <= 0)
		return trials->is_done;
	timer_start(trials->loop.io, &timer, left_ms, trials_on_timeout, trials);
	main_loop_run(&trials->loop);
	timer_stop(&timer);
	return trials->is_done;
}

static void trials_on_preview(void *user, struct preview *preview)
{
	struct trials *trials = user;
	trials->preview = preview;
	trials_finish(trials);
}

struct preview *trials_run(struct trials *trials, const struct plan *plan,
			   const struct cluster *cluster)
{
	if (!trials_begin(trials))
		return NULL;
	trials->preview = NULL;
	struct preview_job *job = preview_start(trials->loop.io, &trials->source, NULL, plan,
						cluster, trials_on_preview, trials);
	if (!trials_wait(trials))
		preview_cancel(job);
	return trials->preview;
}

static void trials_on_command(void *user, const struct outcome *outcome)
{
	struct trials *trials = user;
	*trials->outcome = *outcome;
	trials_finish(trials);
}

static bool trials_on_output(void *user, const char *data, size_t len)
{
	struct trials *trials = user;
	if (trials->output != NULL)
		bytes_append(trials->output, data, len);
	return true;
}

#define OUTPUT_MAX ((size_t)16 * 1024 * 1024)

static struct request trials_request(const struct trials *trials, const char *const *argv)
{
	return request_in_background(argv, trials->until_ms - clock_mono_ms() + CLOCK_SECOND_MS,
				     OUTPUT_MAX);
}

static bool trials_execute(struct trials *trials, const struct request *request,
			   struct outcome *outcome, struct bytes *output)
{
	static const struct io_callbacks callbacks = { .data = trials_on_output,
						       .done = trials_on_command };
	struct error err;
	if (!trials_begin(trials))
		return false;
	trials->outcome = outcome;
	trials->output = output;
	struct io_job *job = io_start(trials->loop.io, request, &callbacks, trials, &err);
	if (job != NULL && !trials_wait(trials))
		io_cancel(job);
	return trials->is_done;
}

bool trials_command(struct trials *trials, const char *const *argv, const char *const *env,
		    struct outcome *outcome)
{
	struct request request = trials_request(trials, argv);
	request.env = env;
	return trials_execute(trials, &request, outcome, NULL);
}

bool trials_isolated(struct trials *trials, const char *const *argv, struct outcome *outcome,
		     struct bytes *output)
{
	struct request request = trials_request(trials, argv);
	request.isolated = true;
	return trials_execute(trials, &request, outcome, output);
}

static void trials_on_step(void *user, const struct sandbox_result *result)
{
	struct trials *trials = user;
	trials->result = *result;
	trials_finish(trials);
}

/* Lets something happen in the sandbox; NULL lets the scheduler act. */
static bool trials_step(struct trials *trials, struct sandbox *sandbox,
			const struct sandbox_injection *injection, struct error *err)
{
	if (!trials_begin(trials))
		return error_set(err, "out of time (--timeout)");
	if (!(injection == NULL ? sandbox_settle(sandbox, trials_on_step, trials, err)
				: sandbox_inject(sandbox, injection, trials_on_step, trials, err)))
		return false;
	if (!trials_wait(trials))
		return error_set(err, "out of time (--timeout)");
	if (!trials->result.ok)
		*err = trials->result.error;
	return trials->result.ok;
}

/* Runs an experiment on the CIB in the sandbox. Returns the status afterward, and its CIB in `cib`. NULL with `err`. */
static struct section *trials_try(struct trials *trials, struct sandbox *sandbox,
				  const struct experiment *experiment, struct bytes *cib,
				  struct error *err)
{
	const struct sandbox_injection back = { .kind = SANDBOX_NODE_UP, .node = experiment->lost };
	for (size_t i = 0; i < experiment->attribute_count; i++) {
		const struct experiment_attribute *a = &experiment->attributes[i];
		trial_set_attribute(sandbox_cib(sandbox), a->node, a->name, a->value);
	}
	if (experiment->lost != NULL)
		trial_confirm(sandbox_cib(sandbox), experiment->lost);
	bool ok = sandbox_save(sandbox, err);
	if (ok && experiment->lost != NULL)
		ok = trials_step(trials, sandbox, NULL, err) &&
		     trials_step(trials, sandbox, &back, err);
	bytes_reset(cib);
	if (!ok || !trials_step(trials, sandbox, NULL, err) ||
	    !whole_file_read(sandbox_cib_path(sandbox), SIZE_MAX, cib, err))
		return NULL;
	return collector_parse(&pacemaker_collector, &trials->source, cib->data, cib->len, NULL,
			       err);
}

/* Runs each experiment, starting from the CIB `settled`. */
static void trials_try_all(struct trials *trials, struct sandbox *sandbox, struct review *review,
			   const struct bytes *settled, size_t count)
{
	struct bytes cib = { 0 };
	struct error err;
	for (size_t i = 0; i < count; i++) {
		struct section *after = NULL;
		if (sandbox_load(sandbox, settled->data, settled->len, &err))
			after = trials_try(trials, sandbox, experiments_get(review, i), &cib, &err);
		if (after == NULL) {
			error_prefix(&err,
				     "%zu of %zu switchovers, resource failures and rejoins were "
				     "not simulated",
				     count - i, count);
			review_note(review, err.text);
			break;
		}
		experiments_observe(review, i, after->data.pacemaker);
		section_unref(after);
	}
	bytes_done(&cib);
}

void trials_experiment(struct trials *trials, struct review *review, bool has_status)
{
	struct error err;
	struct bytes cib = { 0 };
	struct section *settled = NULL;
	struct experiment first = { .lost = NULL };
	review_prepare(review);
	if (!experiments_are_useful(review))
		return;
	struct sandbox *sandbox = sandbox_new(trials->loop.io, NULL, &err);
	if (sandbox != NULL && sandbox_load_file(sandbox, trials->path, &err)) {
		if (!has_status) {
			trial_join_all(sandbox_cib(sandbox));
			first = experiments_first_scores(review);
		}
		settled = trials_try(trials, sandbox, &first, &cib, &err);
	}
	if (settled == NULL) {
		error_prefix(&err, "switchovers, resource failures and rejoins were not simulated");
		review_note(review, err.text);
	} else {
		trials_try_all(trials, sandbox, review, &cib,
			       experiments_plan(review, settled->data.pacemaker));
	}
	section_unref(settled);
	sandbox_free(sandbox);
	bytes_done(&cib);
}
