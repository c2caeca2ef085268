/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the states of a recording: the repeated reports of crm_mon, corosync and HAProxy. Adds the operations in Pacemaker's
 * history, and the changes since the state before. States come in the order of time. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "history/archives/document.h"

struct configured_change;
struct saved_history;
struct reported;
struct reported_event;
struct state_reader;
struct cluster_service;
struct section;
struct status_news;
struct vec;
struct zone;

/* Receives the states of a recording while a time line is made of them, so that they are read only once. They come in the order of time. */
struct state_watcher {
	const struct zone *zone; /* of times without one; NULL: unknown */
	void (*go)(void *user, int64_t at_ms); /* called before a state is read, with its time */
	/* Called after that. The next state can change the section. `news`: the changes in a status; NULL: the state is of
	 * another source. */
	void (*take)(void *user, size_t document, struct section *section,
		     const struct status_news *news);
	/* Called instead of `take` if rows of a HAProxy's section were replaced in place: struct replaced_row. */
	void (*take_rows)(void *user, size_t document, struct section *section,
			  const struct vec *replaced);
	/* The backend of this name in the last state if roles_expect_down() for it, else NULL. */
	const struct cluster_service *(*find_roles)(void *user, const char *backend);
	void *user;
};

/* `zone`: of times without one. It and the watcher may be NULL. */
struct state_reader *state_reader_new(struct reported *reported,
				      const struct state_watcher *watcher, const struct zone *zone);
void state_reader_free(struct state_reader *reader); /* or NULL */

/* Reads the next document (SAVED_STATUS, SAVED_COROSYNC or SAVED_HAPROXY) of the source with this number. `seen_ms`: until then the source was
 * read and had nothing new; CLOCK_UNKNOWN: it was not read. False with `err` if the document is damaged. */
bool state_reader_read(struct state_reader *reader, const struct saved_document *document,
		       int64_t seen_ms, const char *text, size_t len, uint32_t source,
		       struct error *err);

/* The same for a HAProxy's document of which only some rows have changed. False if it must be read whole. */
bool state_reader_read_changes(struct state_reader *reader, const struct saved_history *saved,
			       uint32_t source, int64_t seen_ms);

/* Whether the last document is a status with a fencing in it. */
bool state_reader_is_fenced(const struct state_reader *reader);

/* The change of the configuration in the last status, if the changed items are not known yet; else NULL. Valid until the
 * next document. */
struct reported_event *state_reader_changed(const struct state_reader *reader);

/* Adds the changed items to that event. If there are none, the event is not listed: an agent only wrote that it is alive. */
void state_reader_describe_change(struct state_reader *reader,
				  const struct configured_change *change);

/* Whether a clock that shows `local_ms` at `at_ms` is in UTC, even if it is a few minutes off. */
bool state_read_is_utc(int64_t local_ms, int64_t at_ms);
