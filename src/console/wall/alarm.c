/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/alarm.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/vec.h"
#include "model/problem.h"
#include "model/severity.h"

/* Beyond so many nothing rings any more: there is nobody left who does not look. */
#define REMEMBERED_MAX 1000

struct remembered {
	size_t cluster;
	const char *code; /* of the table of rules */
	char *subject;
	int64_t seen_ms;
};

struct alarm {
	struct vec known; /* of struct remembered */
	bool *is_seen; /* of each cluster: it was looked at before */
	size_t seen_count;
	unsigned listing; /* of the world that was seen last */
	size_t next; /* of the known: what is likely to be looked for next, as problems keep their order */
};

struct alarm *alarm_new(void)
{
	return xcalloc(1, sizeof(struct alarm));
}

void alarm_free(struct alarm *alarm)
{
	if (alarm == NULL)
		return;
	struct remembered *known = alarm->known.items;
	for (size_t i = 0; i < alarm->known.count; i++)
		free(known[i].subject);
	vec_done(&alarm->known);
	free(alarm->is_seen);
	free(alarm);
}

size_t alarm_count(const struct alarm *alarm)
{
	return alarm->known.count;
}

/* Forgets what has been away long enough to be news when it comes back. */
static void forget(struct alarm *alarm, int64_t now_ms)
{
	struct remembered *known = alarm->known.items;
	size_t kept = 0;
	for (size_t i = 0; i < alarm->known.count; i++) {
		if (now_ms - known[i].seen_ms > ALARM_QUIET_MS)
			free(known[i].subject);
		else
			known[kept++] = known[i];
	}
	alarm->known.count = kept;
}

static struct remembered *find(struct alarm *alarm, size_t cluster, const struct problem *problem)
{
	struct remembered *known = alarm->known.items;
	for (size_t n = 0; n < alarm->known.count; n++) {
		size_t i = (alarm->next + n) % alarm->known.count;
		if (known[i].cluster == cluster &&
		    strcmp(known[i].subject, problem->subject) == 0 &&
		    strcmp(known[i].code, problem->code) == 0) {
			alarm->next = i + 1;
			return &known[i];
		}
	}
	return NULL;
}

/* Notes that a problem is there. True where it was not known. */
static bool note(struct alarm *alarm, size_t cluster, const struct problem *problem, int64_t now_ms)
{
	struct remembered *known = find(alarm, cluster, problem);
	if (known != NULL) {
		known->seen_ms = now_ms;
		return false;
	}
	if (alarm->known.count == REMEMBERED_MAX)
		return false;
	struct remembered *new = vec_add(&alarm->known, sizeof(*new));
	*new = (struct remembered){ cluster, problem->code, xstrdup(problem->subject), now_ms };
	return true;
}

static bool is_alarming(const struct problem *problem)
{
	return problem->severity == SEVERITY_CRITICAL && problem->cause == PROBLEM_NO_CAUSE &&
	       problem->acked_until_ms == 0;
}

/* True where something is new in a cluster that was seen before. */
static bool look_at(struct alarm *alarm, size_t cluster, const struct world_cluster *wc,
		    int64_t now_ms)
{
	const struct problems *problems = wc->problems;
	bool is_new = false;
	for (size_t i = 0; i < problems->count; i++) {
		if (is_alarming(&problems->items[i]))
			is_new = note(alarm, cluster, &problems->items[i], now_ms) || is_new;
	}
	/* Until each source has answered, more and more of what was there comes to light. */
	bool was_seen = alarm->is_seen[cluster];
	alarm->is_seen[cluster] = was_seen || world_awaited(wc) == NULL;
	return is_new && was_seen;
}

/* A list of clusters is another: their places say nothing any more. */
static void begin_anew(struct alarm *alarm, const struct world *world)
{
	struct remembered *known = alarm->known.items;
	for (size_t i = 0; i < alarm->known.count; i++)
		free(known[i].subject);
	alarm->known.count = 0;
	alarm->seen_count = 0;
	alarm->listing = world->listing;
}

size_t alarm_look(struct alarm *alarm, const struct world *world, int64_t now_ms)
{
	size_t found = ALARM_NONE;
	if (world->listing != alarm->listing)
		begin_anew(alarm, world);
	forget(alarm, now_ms);
	if (world->count > alarm->seen_count) {
		alarm->is_seen = xreallocarray(alarm->is_seen, world->count, sizeof(bool));
		for (; alarm->seen_count < world->count; alarm->seen_count++)
			alarm->is_seen[alarm->seen_count] = false;
	}
	for (size_t i = 0; i < world->count; i++) {
		const struct world_cluster *wc = &world->clusters[i];
		if (wc->problems != NULL && look_at(alarm, i, wc, now_ms) && found == ALARM_NONE)
			found = i;
	}
	return found;
}
