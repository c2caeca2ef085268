/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The content of `holter serve`, by path. A page is written when a client asks for it and the data or the ages in it have
 * changed since the last time; all requests in between get the same bytes. */

#pragma once

#include "cli/serve/server.h"
#include "history/incident/incident_link.h"
#include "model/world.h"

struct body;
struct incident_pages;
struct io;
struct pages;

struct pages_options {
	struct world (*look)(void *user); /* returns the current data */
	/* Returns the path of a cluster's recording, or NULL. */
	const char *(*recording)(void *user, size_t cluster);
	/* For a cluster with a recording: engine_report_options(). */
	const char *const *(*report_options)(void *user, size_t cluster);
	void *user;
	struct io *io; /* runs the process that writes pages of incidents */
	bool is_for_strangers; /* see redacted.h; they also get no page of a recording */
};

struct pages *pages_new(const struct pages_options *options);
void pages_free(struct pages *pages); /* NULL is fine */

/* Call it when there is data: until then each page answers that it is too early. */
void pages_open(struct pages *pages);

/* Call it when the data has changed. */
void pages_changed(struct pages *pages);

/* Whether a client reads the page of this cluster: it was requested recently. For several clusters. */
bool pages_is_read(const struct pages *pages, size_t cluster);

/* As server_options.find. */
struct body *pages_find(struct pages *pages, const struct server_query *query, unsigned *status);

/* The pages of incidents in recordings, which `holter incident` writes in a process of its own. */
struct incident_pages *incident_pages_new(struct io *io);
void incident_pages_free(struct incident_pages *pages); /* ends a running process; NULL is fine */

/* Returns the page of an incident, borrowed until the next call. While it is being written, returns a page that
 * reloads itself. */
struct body *incident_pages_find(struct incident_pages *pages, const char *recording,
				 const char *const *options, struct incident_link link,
				 unsigned *status);
