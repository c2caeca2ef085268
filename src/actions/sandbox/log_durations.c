/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Searches Pacemaker's log on a node for the durations of past operations. */

#include "actions/sandbox/log_durations.h"

#include <string.h>

#include "actions/interruption/logged.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/io/io.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/source.h"
#include "model/pacemaker.h"

#define TIMEOUT_MS ((int64_t)8000)
#define MAX_BYTES  ((size_t)8 * 1024 * 1024)

/* Its arguments are the log, the pattern, and "sudo -n" or nothing. Failovers are rare, so it also reads the last rotated logs that this
 * user may read, each for a second at most. helpers/rights/rights.c allows exactly this command of tail. */
static const char script[] =
	"{ ls -tr -- \"$1\"[.-]* | tail -n 3 | while read -r f; do timeout 1 gzip -cdf -- \"$f\"; "
	"done; "
	"$3 tail -c 16777216 -- \"$1\"; } 2>/dev/null | LC_ALL=C grep -aE -- \"$2\" | tail -n 4000";

struct log_durations {
	struct arena *arena;
	struct io *io;
	struct durations *durations;
	struct request request;
	struct bytes text;
	bool started;
	struct io_job *job; /* NULL: it is not running */
	void (*done)(void *user);
	void *user;
};

struct log_durations *log_durations_new(struct io *io, const struct source *source,
					struct durations *durations)
{
	if (!source_is_live(source) || same_text(source->log, "none"))
		return NULL;
	struct arena *arena = arena_new();
	struct log_durations *log = arena_alloc(arena, sizeof(*log));
	const char *path = arena_strdup(arena, text_or(source->log, PCMK_LOG));
	const char *sudo = source->sudo ? "sudo -n" : "";
	const char *const argv[] = { "sh", "-c", script, "holter", path, LOGGED_LINES, sudo, NULL };
	*log = (struct log_durations){
		.arena = arena,
		.io = io,
		.durations = durations,
		.request = { .argv = arena_copy(arena, argv, ARRAY_SIZE(argv), sizeof(*argv)),
			     .host = arena_strdup(arena, source->host),
			     .gate = source->gate,
			     .timeout_ms = TIMEOUT_MS,
			     .max_bytes = MAX_BYTES,
			     .answer = &log->text },
	};
	const char *const plain[] = { "sh", "-c", script, "holter", path, LOGGED_LINES, NULL };
	if (source->sudo)
		log->request.reader = arena_copy(arena, plain, ARRAY_SIZE(plain), sizeof(*plain));
	return log;
}

static void log_durations_on_done(void *user, const struct outcome *outcome)
{
	struct log_durations *log = user;
	log->job = NULL;
	if (outcome->transport == TRANSPORT_OK) {
		bytes_replace_nul(&log->text);
		logged_learn(log->durations, log->text.data);
	}
	log->done(log->user);
}

bool log_durations_await(struct log_durations *log, void (*done)(void *user), void *user)
{
	static const struct io_callbacks callbacks = { .done = log_durations_on_done };
	struct error err;
	if (log == NULL)
		return false;
	log->done = done;
	log->user = user;
	if (!log->started)
		log->job = io_start(log->io, &log->request, &callbacks, log, &err);
	log->started = true;
	return log->job != NULL;
}

void log_durations_free(struct log_durations *log)
{
	if (log == NULL)
		return;
	io_cancel(log->job);
	bytes_done(&log->text);
	arena_free(log->arena);
}
