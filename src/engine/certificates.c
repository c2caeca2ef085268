/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/certificates.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "diagnosis/changes/history.h"
#include "engine/joiner.h"
#include "engine/list.h"
#include "parsers/machine.h"

struct certificate_source {
	struct query query;
	size_t index; /* in a snapshot */
	struct source source;
	struct certificates *asked; /* NULL: nothing is under way */
	char *ended; /* file of the certificate that expired first, or NULL */
	int64_t until_ms;
};

/* Keeps the certificate that expired first: clients notice that one. */
static void certificate_ends_read(struct certificate_source *from, const struct bytes *text)
{
	struct arena *arena = arena_new();
	struct machine machine;
	machine_init(&machine, NULL);
	if (text->len > 0)
		machine_read(&machine, MACHINE_CERTIFICATES, text->data, text->len, arena);
	free(from->ended);
	from->ended = NULL;
	for (size_t i = 0; i < machine.certificate_count; i++) {
		const struct machine_certificate *one = &machine.certificates[i];
		if (one->until_ms == CLOCK_UNKNOWN || one->until_ms > clock_wall_ms() ||
		    (from->ended != NULL && one->until_ms >= from->until_ms))
			continue;
		free(from->ended);
		from->ended = xstrdup(one->file);
		from->until_ms = one->until_ms;
	}
	arena_free(arena);
}

/* Without a whole answer, what was known stays. A socket that is closed to us is no failure. */
static void certificate_ends_answered(void *user)
{
	struct certificate_source *from = user;
	const bool is_late = certificates_are_late(from->asked);
	if (certificates_are_whole(from->asked))
		certificate_ends_read(from, certificates_text(from->asked));
	query_end(&from->query, is_late ? "timed out" : NULL, is_late);
}

static void certificate_ends_cancel(void *owner)
{
	struct certificate_source *from = owner;
	certificates_free(from->asked);
	from->asked = NULL;
}

static void certificate_ends_start(void *owner)
{
	struct certificate_source *from = owner;
	const struct query_scheduler *scheduler = from->query.scheduler;
	certificates_free(from->asked);
	from->asked = certificates_ask(scheduler->polling.io, &from->source,
				       query_timeout_ms(scheduler, QUERY_CERTIFICATES),
				       certificate_ends_answered, from);
	if (from->asked == NULL)
		query_end(&from->query, NULL, false);
}

static void certificate_ends_release(void *owner)
{
	certificate_ends_cancel(owner);
	free(((struct certificate_source *)owner)->ended);
}

struct query_lane *certificate_ends_new(struct joiner *joiner, struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .start = certificate_ends_start,
					      .cancel = certificate_ends_cancel,
					      .release = certificate_ends_release,
					      .size = sizeof(struct certificate_source) };
	return query_open_lane(scheduler, QUERY_CERTIFICATES, &ops, joiner);
}

void certificate_ends_add(struct query_lane *ends, size_t index, const struct source *source)
{
	QUERY_FOREACH (struct certificate_source, replaced, ends) {
		if (replaced->index == index) {
			query_remove(&replaced->query);
			break;
		}
	}
	/* Over ssh a single reading would wait for one more connection. */
	if (source->section != SECTION_HAPROXY || !ask_is_socket(source) ||
	    (ends->scheduler->polling.once && source->kind == SOURCE_SSH))
		return;
	struct certificate_source *added = query_new(ends, source->name);
	added->index = index;
	added->source = *source;
}

/* 0 unless HAProxy responds and counts TLS sessions, so that it may have certificates. It changes
 * with each reload, even in a container, where the PID can stay the same. */
static uint64_t certificate_ends_key(const struct certificate_source *from,
				     const struct snapshot *snapshot)
{
	if (from->index >= snapshot->source_count)
		return 0;
	const struct snapshot_source *source = &snapshot->sources[from->index];
	if (source->section == NULL || source->status.state != FETCH_OK)
		return 0;
	const struct haproxy *haproxy = source->section->data.haproxy;
	const struct hap_info *info = haproxy->info;
	const uint64_t process =
		info == NULL || info->processes > 1
			? 0
			: hash_mix((uint64_t)info->pid, (uint64_t)info->start_time_s);
	for (size_t i = 0; i < haproxy->row_count; i++) {
		if (haproxy->rows[i].type == HAP_FRONTEND)
			return haproxy->rows[i].numbers[HAP_TLS_SESSIONS] >= 0 ? process | 1 : 0;
	}
	return 0;
}

static void certificate_ends_follow(void *user, const struct snapshot *snapshot)
{
	const struct query_lane *ends = user;
	QUERY_FOREACH (struct certificate_source, from, ends)
		query_want(&from->query, certificate_ends_key(from, snapshot));
}

/* Stores the expired certificate in the history of the HAProxy process, where the rules find it. */
static void certificate_ends_publish(void *user, struct snapshot *snapshot)
{
	const struct query_lane *ends = user;
	struct history *history = joiner_history(ends->context);
	QUERY_FOREACH (const struct certificate_source, from, ends) {
		if (from->index >= snapshot->source_count)
			continue;
		snapshot->sources[from->index].owes_certificates =
			from->query.status.state == FETCH_FAILED;
		if (history != NULL && from->query.answer_key != 0)
			history_certificate_ended(history, from->source.instance, from->ended,
						  from->until_ms);
	}
}

const struct follow_up_kind certificate_ends_follow_up = {
	.publish = certificate_ends_publish,
	.follow = certificate_ends_follow,
};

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
static bool certificates_ask_next(struct certificates *c)
{
	struct bytes line = { 0 };
	while (line.len < LINE_MOST && c->next < c->names.len) {
		const char *name = c->names.data + c->next;
		size_t len = strcspn(name, "\r\n");
		c->next += len + 1;
		/* Skips the heading "# filename" and uncommitted changes, which begin with a star. */
		if (len == 0 || *name == '#' || *name == '*')
			continue;
		bytes_printf(&line, "%s%s ", line.len == 0 ? "" : ";", command);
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
	if (text_has_prefix(first, "Permission denied") ||
	    text_has_prefix(first, "Can't allocate memory"))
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
	if (!c->whole || !certificates_ask_next(c))
		c->done(c->user);
}

struct certificates *certificates_ask(struct io *io, const struct source *source,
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
