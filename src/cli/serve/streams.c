/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Streams recordings and HAProxy's counters over HTTP to clients that use --follow. */

#include "cli/serve/streams.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "config/settings.h"
#include "engine/fleet.h"
#include "engine/stored/recordings.h"
#include "engine/stored/site.h"
#include "history/recording/record.h"
#include "history/recording/segment_files.h"
#include "history/recording/tail.h"

#define RECORDING "/recording/"
#define COUNTERS  "/counters/"

/* Pause between two checks for new records, while there are listeners. */
#define LOOK_MS 200

/* The recording of a cluster. */
struct recording {
	char *dir;
	struct tail *tail;
	size_t readers;
	LIST_ENTRY(recording) entry;
};

struct streams {
	struct io *io;
	const struct settings *settings;
	struct server *server;
	const struct fleet *fleet;
	LIST_HEAD(, recording) recordings;
	LIST_HEAD(, listener) listeners;
	struct counters *counters;
	struct timer timer;
};

/* A client that reads one of three: new records, past files, or counters. */
struct listener {
	LIST_ENTRY(listener) entry;
	struct recording *recording; /* for records and files; or NULL */
	struct tail_reader *reader;
	struct segment_files *segments; /* files since a given time */
	struct counters_reader *counters;
	int64_t sent_ms; /* when it was last sent something; monotonic */
};

struct streams *streams_new(const struct settings *settings)
{
	struct streams *streams = xcalloc(1, sizeof(*streams));
	streams->settings = settings;
	return streams;
}

void streams_free(struct streams *streams)
{
	if (streams == NULL)
		return;
	for (struct recording *at = LIST_FIRST(&streams->recordings), *next; at != NULL;
	     at = next) {
		next = LIST_NEXT(at, entry);
		tail_free(at->tail);
		free(at->dir);
		free(at);
	}
	timer_stop(&streams->timer);
	free(streams->counters);
	free(streams);
}

void streams_begin(struct streams *streams, struct server *server, struct io *io,
		   const struct fleet *fleet)
{
	streams->server = server;
	streams->io = io;
	streams->fleet = fleet;
	streams->counters = counters_new(io, streams->settings, fleet);
}

void streams_clusters_changed(struct streams *streams)
{
	counters_clusters_changed(streams->counters);
	server_wake(streams->server);
}

/* Checks the recordings that have readers. Clients that were sent nothing for a while get a note that they have everything. */
static void streams_on_timer(void *data)
{
	struct streams *streams = data;
	struct recording *recording;
	struct listener *listener;
	const int64_t now_ms = clock_mono_ms();
	bool news = counters_update(streams->counters);
	bool more = false;
	LIST_FOREACH (recording, &streams->recordings, entry) {
		enum tail_news found =
			recording->readers == 0 ? TAIL_SAME : tail_scan(recording->tail);
		more = more || found == TAIL_MORE;
		news = news || found == TAIL_NEWS;
	}
	LIST_FOREACH (listener, &streams->listeners, entry) {
		if (listener->reader == NULL || now_ms - listener->sent_ms < RECORD_HEARTBEAT_MS)
			continue;
		tail_reader_heartbeat(listener->reader);
		listener->sent_ms = now_ms;
		news = true;
	}
	if (news)
		server_wake(streams->server);
	if (!LIST_EMPTY(&streams->listeners) && !timer_runs(&streams->timer))
		timer_start(streams->io, &streams->timer, more ? 0 : LOOK_MS, streams_on_timer,
			    streams);
}

/* Returns the cluster that the path names, or the only one. NULL with `why` if there are several. */
static const char *streams_path_cluster(const struct streams *streams, const char *path,
					const char *prefix, struct error *why)
{
	const char *name = path + strlen(prefix);
	if (name[0] != '\0')
		return fleet_stored_name(streams->fleet, name);
	if (fleet_count(streams->fleet) != 1)
		return error_null(why, "this server has several clusters: specify one, as in "
				       "https://HOST:PORT/CLUSTER");
	return fleet_name(streams->fleet, 0);
}

static struct recording *streams_find_recording(struct streams *streams, const char *dir)
{
	struct error err;
	struct recording *recording;
	LIST_FOREACH (recording, &streams->recordings, entry) {
		if (strcmp(recording->dir, dir) == 0)
			return recording;
	}
	struct tail *tail = tail_open(dir, &err);
	if (tail == NULL)
		return NULL;
	recording = xcalloc(1, sizeof(*recording));
	*recording = (struct recording){ .dir = xstrdup(dir), .tail = tail };
	LIST_INSERT_HEAD(&streams->recordings, recording, entry);
	return recording;
}

static struct listener *streams_add_listener(struct streams *streams,
					     const struct listener *listener)
{
	struct listener *own = xcalloc(1, sizeof(*own));
	*own = *listener;
	own->sent_ms = clock_mono_ms();
	LIST_INSERT_HEAD(&streams->listeners, own, entry);
	if (!timer_runs(&streams->timer))
		timer_start(streams->io, &streams->timer, 0, streams_on_timer, streams);
	return own;
}

static struct listener *streams_open_counters(struct streams *streams,
					      const struct server_query *query, struct error *why)
{
	const char *cluster = streams_path_cluster(streams, query->path, COUNTERS, why);
	struct counters_reader *reader =
		cluster == NULL ? NULL : counters_reader_new(streams->counters, cluster, why);
	return reader == NULL ? NULL
			      : streams_add_listener(
					streams, &(const struct listener){ .counters = reader });
}

static struct listener *streams_open_recording(struct streams *streams,
					       const struct server_query *query, struct error *why)
{
	struct error err = { "" };
	uint32_t segment;
	uint32_t number;
	int64_t since_ms;
	const char *cluster = streams_path_cluster(streams, query->path, RECORDING, why);
	if (cluster == NULL)
		return NULL;
	struct arena *arena = arena_new();
	struct site_id site = { .name = cluster };
	if (strcmp(cluster, fleet_name(streams->fleet, 0)) == 0)
		site = *fleet_site(streams->fleet, 0);
	/* A server may read only HAProxy's counters, which do not show whose they are. */
	site.is_implied = site.name == NULL && !site_has_parts(&site);
	const char *dir = recordings_find_or_default(streams->settings, &site, arena, &err);
	struct listener listener = { .recording = dir == NULL
							  ? NULL
							  : streams_find_recording(streams, dir) };
	arena_free(arena);
	if (listener.recording == NULL)
		return error_null(why,
				  "no readable recording of %.100s (systemctl start holter-record)",
				  cluster);
	if (num_i64(query->since, 0, CLOCK_END_MS, &since_ms)) {
		listener.segments = segment_files_open(listener.recording->dir, since_ms, why);
		if (listener.segments == NULL)
			return NULL;
	} else {
		/* "SEGMENT-RECORD"; any other text stands for the beginning. */
		char rest;
		if (sscanf(query->after, "%8" SCNu32 "-%10" SCNu32 "%c", &segment, &number,
			   &rest) != 2)
			segment = number = 0;
		listener.reader = tail_reader_new(listener.recording->tail, segment, number);
	}
	listener.recording->readers++;
	return streams_add_listener(streams, &listener);
}

static void *streams_open_stream(void *user, const struct server_query *query, unsigned *status,
				 struct error *why)
{
	const bool counters = text_has_prefix(query->path, COUNTERS);
	if (!counters && !text_has_prefix(query->path, RECORDING))
		return NULL;
	if (query->is_stranger && !counters) {
		*status = 403;
		return error_null(why, "another user's recording needs a login: set login-file for "
				       "holter serve, and follow-login-file here");
	}
	*status = 404;
	return counters ? streams_open_counters(user, query, why)
			: streams_open_recording(user, query, why);
}

static size_t streams_read_stream(void *stream, char *out, size_t len)
{
	struct listener *listener = stream;
	size_t n;
	if (listener->segments != NULL) {
		n = segment_files_read(listener->segments, out, len);
		return n == 0 ? SERVER_STREAM_ENDS : n;
	}
	n = listener->counters != NULL ? counters_reader_read(listener->counters, out, len)
				       : tail_reader_read(listener->reader, out, len);
	if (n > 0)
		listener->sent_ms = clock_mono_ms();
	return n;
}

static void streams_close_stream(void *stream)
{
	struct listener *listener = stream;
	LIST_REMOVE(listener, entry);
	if (listener->recording != NULL)
		listener->recording->readers--;
	counters_reader_free(listener->counters);
	tail_reader_free(listener->reader);
	segment_files_free(listener->segments);
	free(listener);
}

struct server_streams streams_offer(struct streams *streams)
{
	return (struct server_streams){
		.open = streams_open_stream,
		.read = streams_read_stream,
		.close = streams_close_stream,
		.user = streams,
	};
}
