/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes database conditions, such as replication lag or a blocking lock. */

#include "model/datastores/condition_text.h"

#include <inttypes.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/size.h"
#include "base/text.h"

const char *condition_text_label(enum datastore_condition_kind kind)
{
	static const char *const labels[DATASTORE_CONDITION_COUNT] = {
		[DATASTORE_READ_ONLY] = "read-only",
		[DATASTORE_REJECTING] = "rejecting queries",
		[DATASTORE_NON_PRIMARY] = "non-Primary",
		[DATASTORE_DONOR] = "donor or desynced",
		[DATASTORE_FLOW_CONTROL] = "paused by flow control",
		[DATASTORE_THROTTLING] = "causing flow control",
		[DATASTORE_CONNECTIONS_FULL] = "out of connections",
		[DATASTORE_REPLICATION_STOPPED] = "not replicating",
		[DATASTORE_MEMORY_ALARM] = "memory alarm",
		[DATASTORE_DISK_ALARM] = "disk alarm",
		[DATASTORE_PARTITIONED] = "partitioned",
		[DATASTORE_OUT_OF_MEMORY] = "out of memory",
		[DATASTORE_CANNOT_SAVE] = "unable to save",
		[DATASTORE_SAVE_FAILING] = "failing to save",
		[DATASTORE_BLOCKED] = "blocked by a lock",
		[DATASTORE_UNRESPONSIVE] = "not responding",
		[DATASTORE_NO_MAJORITY] = "without a majority",
		[DATASTORE_DATABASE_FULL] = "at a connection limit",
	};
	return text_or(labels[kind], "unknown condition");
}

static const char *condition_text_size(int64_t bytes, struct arena *arena)
{
	char text[32];
	return arena_strdup(arena, size_text((size_t)bytes, text, sizeof(text)));
}

static const char *condition_text_lock(const struct datastore_condition *lock, struct arena *arena)
{
	struct bytes text = { 0 };
	bytes_printf(&text, "%" PRId64 " waiting", lock->figure);
	if (lock->session > 0)
		bytes_printf(&text, " for session %" PRId64, lock->session);
	if (lock->session > 0 && lock->user != NULL)
		bytes_printf(&text, " of %s", lock->user);
	if (lock->subject != NULL)
		bytes_printf(&text, ", %s", lock->subject);
	return arena_take(arena, &text);
}

const char *condition_text_detail(const struct datastore_condition *condition, struct arena *arena)
{
	const char *subject = condition->subject;
	const int64_t figure = condition->figure;
	if ((condition->kind == DATASTORE_PARTITIONED ||
	     condition->kind == DATASTORE_NO_MAJORITY) &&
	    subject != NULL)
		return arena_printf(arena, "cut off from %s", subject);
	if (figure <= 0 && text_is_choice("read_only|replication", subject))
		return NULL;
	if (subject != NULL &&
	    (condition->kind == DATASTORE_CANNOT_SAVE || condition->kind == DATASTORE_SAVE_FAILING))
		return arena_printf(arena, "the last %s write failed", subject);
	if (subject != NULL && figure <= 0 && condition->kind == DATASTORE_REPLICATION_STOPPED)
		return arena_printf(arena, "its %s is inactive", subject);
	if (figure <= 0)
		return subject;
	switch (condition->kind) {
	case DATASTORE_NON_PRIMARY: return arena_printf(arena, "cluster size %" PRId64, figure);
	case DATASTORE_FLOW_CONTROL:
		return arena_printf(arena, "%" PRId64 "%% of the time", figure);
	case DATASTORE_CONNECTIONS_FULL:
		return arena_printf(arena, "%s is %" PRId64, text_or(subject, "the limit"), figure);
	case DATASTORE_REPLICATION_STOPPED:
		return arena_printf(arena, "%s: error %" PRId64, text_or(subject, "stopped"),
				    figure);
	case DATASTORE_OUT_OF_MEMORY:
		return arena_printf(arena, "maxmemory %s, %s", condition_text_size(figure, arena),
				    text_or(subject, "nothing to evict"));
	case DATASTORE_DONOR:
		return arena_printf(arena, "%" PRId64 " waiting for its lock", figure);
	case DATASTORE_DATABASE_FULL:
		return arena_printf(arena, "database %s allows %" PRId64, text_or(subject, "?"),
				    figure);
	case DATASTORE_BLOCKED: return condition_text_lock(condition, arena);
	default: return subject;
	}
}

const char *condition_text_lag(struct datastore_lag lag, struct arena *arena)
{
	if (lag.seconds > 0)
		return arena_strdup(arena, CLOCK_DURATION(MIN(lag.seconds, INT32_MAX) * 1000));
	return lag.bytes > 0 ? condition_text_size(lag.bytes, arena) : NULL;
}
