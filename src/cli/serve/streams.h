/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serves the recordings of this host to clients that follow them (--follow): each gets the current state, then new records as
 * they are in the files. Also serves the current counters of HAProxy (counters.c). */

#pragma once

#include <stddef.h>

#include "cli/serve/server.h"

struct counters;
struct counters_reader;
struct fleet;
struct io;
struct settings;
struct streams;

/* Borrows all arguments. */
struct streams *streams_new(const struct settings *settings);

/* Call it after server_free(). NULL is fine. */
void streams_free(struct streams *streams);

/* For the server's options. */
struct server_streams streams_offer(struct streams *streams);

/* Call it before the first request. `server` is woken when there is more to send; `fleet` has all clusters. */
void streams_begin(struct streams *streams, struct server *server, struct io *io,
		   const struct fleet *fleet);

/* Call it after the fleet's clusters have changed. */
void streams_clusters_changed(struct streams *streams);

/* The current counters of a cluster's HAProxys for clients: their whole answers, which no recording keeps, in the format of a
 * recording (doc/formats/holter-recording-1.md, "The counters"). They are read only while a client wants them. */

/* Borrows all arguments. `fleet` has all clusters. The caller frees the result with free(), after its readers. */
struct counters *counters_new(struct io *io, const struct settings *settings,
			      const struct fleet *fleet);

/* The reader begins with the last answer of each HAProxy. Returns NULL with `err` if this holter does not read the cluster's HAProxys. */
struct counters_reader *counters_reader_new(struct counters *counters, const char *cluster,
					    struct error *err);
void counters_reader_free(struct counters_reader *reader); /* NULL is fine */

/* Call it after the fleet's clusters have changed. It ends the streams of clusters that are gone or have changed. */
void counters_clusters_changed(struct counters *counters);

/* Writes the next bytes to `out`. Returns their number; 0: none yet; SERVER_STREAM_ENDS: the cluster is gone or has changed. */
size_t counters_reader_read(struct counters_reader *reader, char *out, size_t len);

/* Returns whether there is something new for readers; call it several times a second. */
bool counters_update(struct counters *counters);
