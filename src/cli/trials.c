/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/trials.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/mem.h"
#include "collectors/source.h"
#include "files/private_folder.h"
#include "io/main_loop.h"
#include "io/timer.h"
#include "sandbox/preview.h"

#define NAME "cib.xml"

struct trials {
	struct main_loop loop;
	struct folder *folder;
	char *path;
	char *other; /* path of another file in the folder, or NULL */
	struct source source;
	int64_t until_ms;
	struct preview *preview; /* preview of the current plan; NULL: not ready */
};

struct trials *trials_new(const char *cib, size_t len, int64_t limit_ms, struct error *err)
{
	struct folder *folder = folder_new(err);
	if (folder == NULL || !folder_write(folder, NAME, cib, len, err)) {
		folder_free(folder);
		return NULL;
	}
	struct trials *trials = xcalloc(1, sizeof(*trials));
	trials->folder = folder;
	trials->path = folder_file(folder, NAME);
	trials->until_ms = clock_mono_ms() + limit_ms;
	trials->source = (struct source){ .kind = SOURCE_CIB,
					  .section = SECTION_PACEMAKER,
					  .name = "pacemaker",
					  .target = trials->path };
	main_loop_init(&trials->loop, true);
	main_loop_stop_on_signals(&trials->loop, false);
	return trials;
}

void trials_free(struct trials *trials)
{
	if (trials == NULL)
		return;
	main_loop_done(&trials->loop);
	folder_free(trials->folder);
	free(trials->path);
	free(trials->other);
	free(trials);
}

const char *trials_file(struct trials *trials, const char *name, const char *data, size_t len,
			struct error *err)
{
	free(trials->other);
	trials->other = folder_write(trials->folder, name, data, len, err)
				? folder_file(trials->folder, name)
				: NULL;
	return trials->other;
}

static void trials_on_preview(void *user, struct preview *preview)
{
	struct trials *trials = user;
	trials->preview = preview;
	qb_loop_stop(trials->loop.qb);
}

static void trials_on_timeout(void *user)
{
	struct trials *trials = user;
	qb_loop_stop(trials->loop.qb);
}

struct preview *trials_run(struct trials *trials, const struct plan *plan,
			   const struct cluster *cluster)
{
	int64_t left_ms = trials->until_ms - clock_mono_ms();
	struct timer timer = { 0 };
	if (left_ms <= 0 || trials->loop.signal != 0)
		return NULL;
	trials->preview = NULL;
	struct preview_job *job = preview_start(trials->loop.io, &trials->source, NULL, plan,
						cluster, trials_on_preview, trials);
	if (trials->preview != NULL)
		return trials->preview;
	timer_start(trials->loop.io, &timer, left_ms, trials_on_timeout, trials);
	qb_loop_run(trials->loop.qb);
	timer_stop(&timer);
	if (trials->preview == NULL)
		preview_cancel(job);
	return trials->preview;
}

int trials_signal(const struct trials *trials)
{
	return trials->loop.signal;
}
