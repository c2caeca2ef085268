/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the earlier versions of the CIB that Pacemaker keeps on each node, for the changes that were made before holter began to watch.
 * Unlike scheduler inputs, they hold each change with its author, also in a cluster that was idle for weeks before. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/zone.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "diagnosis/changes/old_values.h"
#include "model/cib.h"

#define DIRECTORY "/var/lib/pacemaker/cib"

/* Limits for the versions that are read: their age, number and total size. */
#define RECENT_MS     CLOCK_DAY_MS
#define VERSIONS_MOST 10
#define BYTES_MOST    ((int64_t)32 << 20)

/* The CIB has the time of its last change in the node's unknown zone. */
#define ZONES_MS (14 * CLOCK_HOUR_MS)

struct version {
	const char *path;
	int64_t written_ms;
	int64_t size;
};

struct saved_cibs {
	struct saved_cibs_options options;
	struct source source; /* a copy: the parser borrows it */
	struct arena *arena;
	struct request request;
	struct query query;
	bool is_denied;
	struct bytes listing;
	struct vec versions; /* struct version: those that are left, the newest first */
	void *parser; /* of the last of these, or NULL */
	struct section *older; /* the version before that, or NULL */
};

static void saved_cibs_send(struct saved_cibs *saved, const char *const *argv, size_t count,
			    const struct io_callbacks *callbacks, struct bytes *answer)
{
	saved->request = request_in_background(arena_copy(saved->arena, argv, count, sizeof(*argv)),
					       0, (size_t)BYTES_MOST);
	if (saved->source.host != NULL)
		ask_as_root(&saved->request, saved->arena);
	saved->request.host = saved->source.host;
	saved->request.gate = saved->source.gate;
	saved->request.answer = answer;
	query_send(&saved->query, &saved->request, callbacks);
}

static struct section *saved_cibs_end_parser(struct saved_cibs *saved,
					     const struct outcome *outcome)
{
	struct error err;
	void *parser = saved->parser;
	saved->parser = NULL;
	return parser == NULL ? NULL
			      : collector_for(SECTION_CIB)->parse_end(parser, outcome, 1, &err);
}

static bool saved_cibs_on_data(void *user, const char *data, size_t len)
{
	const struct saved_cibs *saved = user;
	struct error err;
	collector_for(SECTION_CIB)->parse_feed(saved->parser, data, len, &err);
	return true;
}

static void saved_cibs_on_version(void *user, const struct outcome *outcome);

static void saved_cibs_read_next(struct saved_cibs *saved)
{
	static const struct io_callbacks callbacks = { .data = saved_cibs_on_data,
						       .done = saved_cibs_on_version };
	if (saved->versions.count == 0) {
		query_end(&saved->query, NULL, false);
		return;
	}
	const struct version *next = vec_last(&saved->versions, sizeof(*next));
	const char *const argv[] = { "cat", "--", next->path, NULL };
	saved->parser = collector_for(SECTION_CIB)->parse_begin(&saved->source);
	saved_cibs_send(saved, argv, ARRAY_SIZE(argv), &callbacks, NULL);
}

static void saved_cibs_on_version(void *user, const struct outcome *outcome)
{
	struct saved_cibs *saved = user;
	const struct version *version = vec_last(&saved->versions, sizeof(*version));
	struct section *section = saved_cibs_end_parser(saved, outcome);
	if (section == NULL) {
		saved->is_denied = strstr(outcome->stderr_text, "Permission denied") != NULL;
		query_end(&saved->query, outcome->reason, outcome->transport == TRANSPORT_TIMEOUT);
		return;
	}
	if (saved->older != NULL)
		old_values_recall(saved->options.old_values, saved->older->data.cib,
				  section->data.cib, version->written_ms);
	section_unref(saved->older);
	saved->older = section;
	saved->versions.count--;
	saved_cibs_read_next(saved);
}

/* "1798052044.1234567890 5120 cib-12.raw" */
static void saved_cibs_add_version(struct saved_cibs *saved, char *line)
{
	const char *seconds = strsep(&line, ".");
	const char *fraction = strsep(&line, " ");
	const char *size = strsep(&line, " ");
	struct version version;
	int64_t ms;
	if (line == NULL || strchr(line, '/') != NULL || strlen(fraction) < 3 ||
	    !num_i64(seconds, 0, CLOCK_END_MS / 1000, &version.written_ms) ||
	    !num_i64_bytes(fraction, 3, 0, 999, &ms) ||
	    !num_i64(size, 1, BYTES_MOST, &version.size))
		return;
	version.written_ms = version.written_ms * 1000 + ms;
	version.path = arena_printf(saved->arena, DIRECTORY "/%s", line);
	VEC_PUSH(&saved->versions, struct version, version);
}

static int saved_cibs_by_age(const void *a, const void *b)
{
	const struct version *x = a;
	const struct version *y = b;
	return num_cmp(&y->written_ms, &x->written_ms);
}

/* Keeps the recent versions, and the one before them. */
static void saved_cibs_choose(struct saved_cibs *saved)
{
	const int64_t since_ms = clock_wall_ms() - RECENT_MS;
	int64_t bytes = 0;
	size_t count = 0;
	vec_sort(&saved->versions, sizeof(struct version), saved_cibs_by_age);
	VEC_FOREACH (const struct version, version, &saved->versions) {
		bytes += version->size;
		if (bytes > BYTES_MOST || ++count == VERSIONS_MOST ||
		    version->written_ms < since_ms)
			break;
	}
	saved->versions.count = count < 2 ? 0 : count;
}

static void saved_cibs_on_listing(void *user, const struct outcome *outcome)
{
	struct saved_cibs *saved = user;
	char *rest = saved->listing.data;
	if (outcome->transport == TRANSPORT_TIMEOUT) {
		query_end(&saved->query, outcome->reason, true);
		return;
	}
	for (char *line; (line = strsep(&rest, "\n")) != NULL;)
		saved_cibs_add_version(saved, line);
	saved_cibs_choose(saved);
	saved_cibs_read_next(saved);
}

bool saved_cibs_may_help(const struct source *pacemaker, const struct cib *cib)
{
	int64_t written_ms;
	return source_is_live(pacemaker) && cib != NULL &&
	       clock_parse(cib->last_written.text, &zone_utc, &written_ms) &&
	       clock_wall_ms() - written_ms < RECENT_MS + ZONES_MS;
}

static void saved_cibs_start(void *owner)
{
	static const struct io_callbacks callbacks = { .done = saved_cibs_on_listing };
	static const char *const argv[] = {
		"find", DIRECTORY, "-maxdepth", "1", "(",       "-name",        "cib.xml",
		"-o",   "-name",   "cib-*.raw", ")", "-printf", "%T@ %s %f\\n", NULL
	};
	struct saved_cibs *saved = owner;
	saved_cibs_send(saved, argv, ARRAY_SIZE(argv), &callbacks, &saved->listing);
}

static void saved_cibs_ended(void *owner)
{
	const struct saved_cibs *saved = owner;
	saved->options.done(saved->options.user, saved->is_denied);
}

struct saved_cibs *saved_cibs_new(const struct source *pacemaker,
				  const struct saved_cibs_options *options)
{
	static const struct query_ops ops = { .start = saved_cibs_start,
					      .ended = saved_cibs_ended };
	struct saved_cibs *saved = xcalloc(1, sizeof(*saved));
	*saved = (struct saved_cibs){ .options = *options,
				      .source = *pacemaker,
				      .arena = arena_new() };
	query_add(options->scheduler, &saved->query, QUERY_SAVED_CIBS, &ops, saved);
	query_want(&saved->query, 1);
	return saved;
}

void saved_cibs_free(struct saved_cibs *saved)
{
	if (saved == NULL)
		return;
	query_remove(&saved->query);
	saved_cibs_end_parser(saved, NULL);
	section_unref(saved->older);
	vec_done(&saved->versions);
	bytes_done(&saved->listing);
	arena_free(saved->arena);
	free(saved);
}
