/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fetches the details of HAProxy's certificates, such as expiry dates, over its stats socket. */

#include "engine/certificates.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/ask.h"

/* HAProxy accepts command lines up to the size of its buffers: 16 KiB, unless configured smaller. */
#define LINE_MOST ((size_t)4000)
#define BYTES_MAX ((size_t)64 * 1024 * 1024)

static const char command[] = "show ssl cert";

struct certificates {
	struct io *io;
	struct arena *arena;
	struct source source;
	struct request request;
	struct io_job *job; /* NULL: nothing runs */
	int64_t timeout_ms;
	struct bytes names; /* the answer to "show ssl cert" */
	size_t next; /* where the next name begins in `names` */
	bool listed; /* `names` is complete */
	bool whole; /* the last answer ended as it should */
	bool is_late;
	struct bytes text;
	const char *refusal; /* or NULL */
	void (*done)(void *user);
	void *user;
};

static void certificates_on_done(void *user, const struct outcome *outcome);

static bool certificates_send(struct certificates *c, const char *line)
{
	static const struct io_callbacks callbacks = { .done = certificates_on_done };
	struct error err;
	c->request = (struct request){ .host = c->source.host,
				       .timeout_ms = c->timeout_ms,
				       .max_bytes = BYTES_MAX,
				       .answer = c->listed ? &c->text : &c->names };
	ask_socket(&c->source, line, c->arena, &c->request);
	c->job = io_start(c->io, &c->request, &callbacks, c, &err);
	return c->job != NULL;
}

/* Asks for the next certificates with one command line; false if none is left. */
static bool certificates_query_next(struct certificates *c)
{
	struct bytes line = { 0 };
	while (line.len < LINE_MOST && c->next < c->names.len) {
		const char *name = c->names.data + c->next;
		size_t len = strcspn(name, "\r\n");
		c->next += len + 1;
		/* Skips the heading "# filename" and uncommitted changes, which begin with a star. */
		if (len == 0 || *name == '#' || *name == '*')
			continue;
		bytes_join(&line, ";", "%s ", command);
		for (size_t i = 0; i < len; i++) {
			if (strchr(" ;\\\"'#", name[i]) != NULL)
				bytes_append(&line, "\\", 1);
			bytes_append(&line, name + i, 1);
		}
	}
	if (line.len > 0)
		bytes_append_string(&line, "\n");
	bool asked = line.len > 0 && certificates_send(c, arena_strdup(c->arena, line.data));
	bytes_done(&line);
	return asked;
}

/* Takes the list of names. A HAProxy that does not know the command, or refuses it, answers with a sentence. */
static void certificates_read_names(struct certificates *c)
{
	bytes_append(&c->names, "", 0);
	c->listed = true;
	const char *first = c->names.data + strspn(c->names.data, "\r\n");
	if (*first == '#')
		return;
	/* Some versions report a refusal as a lack of memory. */
	if (text_has_prefix_of("Permission denied|Can't allocate memory", first))
		c->refusal = "listing them requires a socket with level operator or admin";
	c->next = c->names.len;
}

static void certificates_on_done(void *user, const struct outcome *outcome)
{
	struct certificates *c = user;
	c->job = NULL;
	c->whole = outcome->transport == TRANSPORT_OK;
	c->is_late = outcome->transport == TRANSPORT_TIMEOUT;
	if (!c->listed)
		certificates_read_names(c);
	if (!c->whole || !certificates_query_next(c))
		c->done(c->user);
}

struct certificates *certificates_query(struct io *io, const struct source *source,
					int64_t timeout_ms, void (*done)(void *user), void *user)
{
	struct certificates *c = xcalloc(1, sizeof(*c));
	c->io = io;
	c->arena = arena_new();
	c->source = *source;
	c->timeout_ms = timeout_ms;
	c->done = done;
	c->user = user;
	if (!certificates_send(c, "show ssl cert\n")) {
		certificates_free(c);
		return NULL;
	}
	return c;
}

struct bytes *certificates_text(struct certificates *certificates)
{
	return &certificates->text;
}

bool certificates_are_whole(const struct certificates *certificates)
{
	return certificates->whole;
}

bool certificates_are_late(const struct certificates *certificates)
{
	return certificates->is_late;
}

const char *certificates_refusal(const struct certificates *certificates)
{
	return certificates->refusal;
}

void certificates_free(struct certificates *certificates)
{
	if (certificates == NULL)
		return;
	io_cancel(certificates->job);
	bytes_done(&certificates->names);
	bytes_done(&certificates->text);
	arena_free(certificates->arena);
	free(certificates);
}
