/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/stores/condition_text.h"

#include <inttypes.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/size.h"
#include "base/text.h"

const char *condition_text_label(enum store_condition_kind kind)
{
	static const char *const labels[STORE_CONDITION_COUNT] = {
		[STORE_READ_ONLY] = "read-only",
		[STORE_REJECTING] = "rejecting queries",
		[STORE_NON_PRIMARY] = "non-Primary",
		[STORE_DONOR] = "donor or desynced",
		[STORE_FLOW_CONTROL] = "paused by flow control",
		[STORE_THROTTLING] = "causing flow control",
		[STORE_CONNECTIONS_FULL] = "out of connections",
		[STORE_REPLICATION_STOPPED] = "not replicating",
		[STORE_MEMORY_ALARM] = "memory alarm",
		[STORE_DISK_ALARM] = "disk alarm",
		[STORE_PARTITIONED] = "partitioned",
		[STORE_OUT_OF_MEMORY] = "out of memory",
		[STORE_CANNOT_SAVE] = "unable to save",
		[STORE_SAVE_FAILING] = "failing to save",
		[STORE_BLOCKED] = "blocked by a lock",
		[STORE_UNRESPONSIVE] = "not responding",
		[STORE_NO_MAJORITY] = "without a majority",
		[STORE_DATABASE_FULL] = "at a connection limit",
	};
	return text_or(labels[kind], "unknown condition");
}

static const char *condition_text_size(int64_t bytes, struct arena *arena)
{
	char text[32];
	return arena_strdup(arena, size_text((size_t)bytes, text, sizeof(text)));
}

static const char *condition_text_lock(const struct store_condition *lock, struct arena *arena)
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

const char *condition_text_detail(const struct store_condition *condition, struct arena *arena)
{
	const char *subject = condition->subject;
	const int64_t figure = condition->figure;
	if ((condition->kind == STORE_PARTITIONED || condition->kind == STORE_NO_MAJORITY) &&
	    subject != NULL)
		return arena_printf(arena, "cut off from %s", subject);
	if (figure <= 0 && text_is_choice("read_only|replication", subject))
		return NULL;
	if (subject != NULL &&
	    (condition->kind == STORE_CANNOT_SAVE || condition->kind == STORE_SAVE_FAILING))
		return arena_printf(arena, "the last %s write failed", subject);
	if (subject != NULL && figure <= 0 && condition->kind == STORE_REPLICATION_STOPPED)
		return arena_printf(arena, "its %s is inactive", subject);
	if (figure <= 0)
		return subject;
	switch (condition->kind) {
	case STORE_NON_PRIMARY: return arena_printf(arena, "cluster size %" PRId64, figure);
	case STORE_FLOW_CONTROL: return arena_printf(arena, "%" PRId64 "%% of the time", figure);
	case STORE_CONNECTIONS_FULL:
		return arena_printf(arena, "%s is %" PRId64, text_or(subject, "the limit"), figure);
	case STORE_REPLICATION_STOPPED:
		return arena_printf(arena, "%s: error %" PRId64, text_or(subject, "stopped"),
				    figure);
	case STORE_OUT_OF_MEMORY:
		return arena_printf(arena, "maxmemory %s, %s", condition_text_size(figure, arena),
				    text_or(subject, "nothing to evict"));
	case STORE_DONOR: return arena_printf(arena, "%" PRId64 " waiting for its lock", figure);
	case STORE_DATABASE_FULL:
		return arena_printf(arena, "database %s allows %" PRId64, text_or(subject, "?"),
				    figure);
	case STORE_BLOCKED: return condition_text_lock(condition, arena);
	default: return subject;
	}
}

const char *condition_text_lag(struct store_lag lag, struct arena *arena)
{
	if (lag.seconds > 0)
		return arena_strdup(arena, CLOCK_DURATION(MIN(lag.seconds, INT32_MAX) * 1000));
	return lag.bytes > 0 ? condition_text_size(lag.bytes, arena) : NULL;
}
