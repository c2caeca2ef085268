/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs previews and failure simulations on a saved CIB synchronously, for one-shot commands. */

#include "cli/simulator.h"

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
#include "engine/fleet.h"

#define NAME "cib.xml"

struct simulator {
	struct main_loop loop;
	struct folder *dir;
	char *path;
	char *other; /* path of another file in the directory, or NULL */
	struct source source;
	int64_t until_ms;
	struct preview *preview; /* preview of the current plan; NULL: not ready */
	bool is_done; /* what simulator_wait() waits for has ended */
	struct outcome *outcome; /* of the current command */
	struct bytes *output; /* likewise; NULL: it is dropped */
	struct sandbox_result result; /* of the current step of an experiment */
};

struct simulator *simulator_new(const char *cib, size_t len, int64_t limit_ms, struct error *err)
{
	struct folder *dir = folder_new(err);
	if (dir == NULL || !folder_write(dir, NAME, cib, len, err)) {
		folder_free(dir);
		return NULL;
	}
	struct simulator *simulator = xcalloc(1, sizeof(*simulator));
	simulator->dir = dir;
	simulator->path = folder_file(dir, NAME);
	simulator->until_ms = clock_mono_ms() + limit_ms;
	simulator->source = (struct source){ .kind = SOURCE_CIB,
					     .section = SECTION_PACEMAKER,
					     .name = "pacemaker",
					     .target = simulator->path };
	main_loop_init(&simulator->loop, true);
	return simulator;
}

void simulator_free(struct simulator *simulator)
{
	if (simulator == NULL)
		return;
	main_loop_done(&simulator->loop);
	folder_free(simulator->dir);
	free(simulator->path);
	free(simulator->other);
	free(simulator);
}

void simulator_use_host(struct simulator *simulator, const struct settings *settings,
			const char *host)
{
	fleet_prepare_ssh(settings, simulator->loop.io);
	simulator->source.host = host;
}

const char *simulator_file(struct simulator *simulator, const char *name, const char *data,
			   size_t len, struct error *err)
{
	free(simulator->other);
	simulator->other = folder_write(simulator->dir, name, data, len, err)
				   ? folder_file(simulator->dir, name)
				   : NULL;
	return simulator->other;
}

const char *simulator_path(const struct simulator *simulator)
{
	return simulator->path;
}

static void simulator_finish(struct simulator *simulator)
{
	simulator->is_done = true;
	main_loop_stop(&simulator->loop);
}

static void simulator_on_timeout(void *user)
{
	struct simulator *simulator = user;
	main_loop_stop(&simulator->loop);
}

/* Whether more work may begin. */
static bool simulator_begin(struct simulator *simulator)
{
	simulator->is_done = false;
	return clock_mono_ms() < simulator->until_ms;
}

/* Runs the loop until simulator_finish(). False if the time is over before that. */
static bool simulator_wait(struct simulator *simulator)
{
	struct timer timer = { 0 };
	int64_t left_ms = simulator->until_ms - clock_mono_ms();
	if (simulator->is_done || left_ms <= 0)
		return simulator->is_done;
	timer_start(simulator->loop.io, &timer, left_ms, simulator_on_timeout, simulator);
	main_loop_run(&simulator->loop);
	timer_stop(&timer);
	return simulator->is_done;
}

static void simulator_on_preview(void *user, struct preview *preview)
{
	struct simulator *simulator = user;
	simulator->preview = preview;
	simulator_finish(simulator);
}

struct preview *simulator_run(struct simulator *simulator, const struct plan *plan,
			      const struct cluster *cluster)
{
	if (!simulator_begin(simulator))
		return NULL;
	simulator->preview = NULL;
	struct preview_job *job = preview_start(simulator->loop.io, &simulator->source, NULL, plan,
						cluster, simulator_on_preview, simulator);
	if (!simulator_wait(simulator))
		preview_cancel(job);
	return simulator->preview;
}

static void simulator_on_command(void *user, const struct outcome *outcome)
{
	struct simulator *simulator = user;
	*simulator->outcome = *outcome;
	simulator_finish(simulator);
}

static bool simulator_on_output(void *user, const char *data, size_t len)
{
	struct simulator *simulator = user;
	if (simulator->output != NULL)
		bytes_append(simulator->output, data, len);
	return true;
}

#define OUTPUT_MAX ((size_t)16 * 1024 * 1024)

static struct request simulator_request(const struct simulator *simulator, const char *const *argv)
{
	return request_in_background(argv, simulator->until_ms - clock_mono_ms() + CLOCK_SECOND_MS,
				     OUTPUT_MAX);
}

static bool simulator_execute(struct simulator *simulator, const struct request *request,
			      struct outcome *outcome, struct bytes *output)
{
	static const struct io_callbacks callbacks = { .data = simulator_on_output,
						       .done = simulator_on_command };
	struct error err;
	if (!simulator_begin(simulator))
		return false;
	simulator->outcome = outcome;
	simulator->output = output;
	struct io_job *job = io_start(simulator->loop.io, request, &callbacks, simulator, &err);
	if (job != NULL && !simulator_wait(simulator))
		io_cancel(job);
	return simulator->is_done;
}

bool simulator_command(struct simulator *simulator, const char *const *argv, const char *const *env,
		       struct outcome *outcome)
{
	struct request request = simulator_request(simulator, argv);
	request.env = env;
	return simulator_execute(simulator, &request, outcome, NULL);
}

bool simulator_isolated(struct simulator *simulator, const char *const *argv,
			struct outcome *outcome, struct bytes *output)
{
	struct request request = simulator_request(simulator, argv);
	request.isolated = true;
	return simulator_execute(simulator, &request, outcome, output);
}

static void simulator_on_step(void *user, const struct sandbox_result *result)
{
	struct simulator *simulator = user;
	simulator->result = *result;
	simulator_finish(simulator);
}

/* Lets something happen in the sandbox; NULL lets the scheduler act. */
static bool simulator_step(struct simulator *simulator, struct sandbox *sandbox,
			   const struct sandbox_injection *injection, struct error *err)
{
	if (!simulator_begin(simulator))
		return error_set(err, "out of time (--timeout)");
	if (!(injection == NULL
		      ? sandbox_settle(sandbox, simulator_on_step, simulator, err)
		      : sandbox_inject(sandbox, injection, simulator_on_step, simulator, err)))
		return false;
	if (!simulator_wait(simulator))
		return error_set(err, "out of time (--timeout)");
	if (!simulator->result.ok)
		*err = simulator->result.error;
	return simulator->result.ok;
}

/* Runs an experiment on the CIB in the sandbox. Returns the status afterward, and its CIB in `cib`. NULL with `err`. */
static struct section *simulator_try(struct simulator *simulator, struct sandbox *sandbox,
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
		ok = simulator_step(simulator, sandbox, NULL, err) &&
		     simulator_step(simulator, sandbox, &back, err);
	bytes_reset(cib);
	if (!ok || !simulator_step(simulator, sandbox, NULL, err) ||
	    !whole_file_read(sandbox_cib_path(sandbox), SIZE_MAX, cib, err))
		return NULL;
	return collector_parse(&pacemaker_collector, &simulator->source, cib->data, cib->len, NULL,
			       err);
}

/* Runs each experiment, starting from the CIB `settled`. */
static void simulator_try_all(struct simulator *simulator, struct sandbox *sandbox,
			      struct review *review, const struct bytes *settled, size_t count)
{
	struct bytes cib = { 0 };
	struct error err;
	for (size_t i = 0; i < count; i++) {
		struct section *after = NULL;
		if (sandbox_load(sandbox, settled->data, settled->len, &err))
			after = simulator_try(simulator, sandbox, experiments_get(review, i), &cib,
					      &err);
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

void simulator_experiment(struct simulator *simulator, struct review *review, bool has_status)
{
	struct error err;
	struct bytes cib = { 0 };
	struct section *settled = NULL;
	struct experiment first = { .lost = NULL };
	review_prepare(review);
	if (!experiments_are_useful(review))
		return;
	struct sandbox *sandbox = sandbox_new(simulator->loop.io, simulator->source.host, &err);
	if (sandbox != NULL && sandbox_load_file(sandbox, simulator->path, &err)) {
		if (!has_status) {
			trial_join_all(sandbox_cib(sandbox));
			first = experiments_first_scores(review);
		}
		settled = simulator_try(simulator, sandbox, &first, &cib, &err);
	}
	if (settled == NULL) {
		error_prefix(&err, "switchovers, resource failures and rejoins were not simulated");
		review_note(review, err.text);
	} else {
		simulator_try_all(simulator, sandbox, review, &cib,
				  experiments_plan(review, settled->data.pacemaker));
	}
	section_unref(settled);
	sandbox_free(sandbox);
	bytes_done(&cib);
}
