/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One asking of a source, from its first request to its end: the requests of its collector, one after the
 * other, whose answers go into one parser; or a helper that keeps running, each frame of which is a document. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"
#include "base/io/io.h"
#include "collectors/source.h"
#include "model/snapshot.h"

struct fetch;
struct document_hook;

/* How it ended. */
struct fetch_end {
	const char *reason; /* NULL: well */
	int next_dialect; /* in which an older tool may understand, or -1 */
	bool is_silent; /* a watcher was given up for its silence; next_dialect is that of the tools */
	bool had_output; /* before that */
	enum fetch_failure failure; /* valid with a reason */
	bool lacks_socket; /* a helper has found that the source's socket does not exist */
	int64_t waited_ms; /* as fetch_waited_ms() */
};

/* All are called from the loop, and never from inside fetch_begin() or fetch_cancel(). */
struct fetch_callbacks {
	/* Whether a document is to be used. If not, neither the tap nor `section` gets it. */
	bool (*accepts)(void *user, const struct section *section);
	/* A document is whole. The callback takes the section; its times are set. */
	void (*section)(void *user, struct section *section);
	/* Called before that with what came beside the document, of another kind, in the same way; also where the document is none. */
	void (*beside)(void *user, struct section *section);
	/* A helper says that its last document is still true. */
	void (*still)(void *user);
	/* A helper's document is none; the helper goes on. */
	void (*unreadable)(void *user, const char *reason, enum fetch_failure failure);
	/* The end, once: the fetch is gone. */
	void (*ended)(void *user, const struct fetch_end *end);
};

/* Begins to ask. `source`, `callbacks` and `user` are borrowed until the end. NULL with `err` where it cannot be
 * asked. `nice` is added to what the collector asks for. `tap` is borrowed, too. */
struct fetch *fetch_begin(struct io *io, const struct source *source, int64_t timeout_ms, int nice,
			  const struct document_hook *tap, const struct fetch_callbacks *callbacks,
			  void *user, struct error *err);

/* Gives it up without a further callback. NULL is fine. */
void fetch_cancel(struct fetch *fetch);

/* Whether a helper runs for it. NULL is fine: no. */
bool fetch_is_stream(const struct fetch *fetch);

/* How long the source itself has kept it waiting, as in struct outcome. NULL is fine: 0. */
int64_t fetch_waited_ms(const struct fetch *fetch);

/* Whether a response was read only after its deadline, because holter had stalled. */
bool fetch_is_overdue(const struct fetch *fetch);

/* When it began, or its last document did; monotonic. */
int64_t fetch_begun_ms(const struct fetch *fetch);

/* Whether the collector has a request for this source; else false with `err`. */
bool fetch_is_possible(const struct source *source, struct error *err);

/* Passes on the response so far, if its collector can use a part. fetch_cancel() must follow.
 * NULL is fine. */
void fetch_salvage(struct fetch *fetch);
