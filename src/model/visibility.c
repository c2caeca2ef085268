/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Classifies a source's data as current, stale, unreachable or absent by design. */

#include "model/visibility.h"

#include "base/same.h"

enum visibility visibility_of(const struct snapshot_source *source)
{
	const struct fetch_status *status = &source->status;
	if (status->state == FETCH_NEVER)
		return VISIBILITY_AWAITED;
	if (snapshot_lacks_stats(status) || snapshot_was_denied(status) ||
	    snapshot_failed_here(status))
		return VISIBILITY_OUT_OF_REACH;
	if (status->state == FETCH_OFF)
		return VISIBILITY_ABSENT;
	if (status->state == FETCH_FAILED || snapshot_is_silent(source))
		return VISIBILITY_OVERDUE;
	return VISIBILITY_SEEN;
}

bool visibility_is_lost(const struct snapshot_source *source)
{
	const enum visibility visibility = visibility_of(source);
	return visibility == VISIBILITY_OUT_OF_REACH || visibility == VISIBILITY_OVERDUE;
}

bool visibility_has_failed(const struct snapshot_source *source)
{
	return source->status.state == FETCH_FAILED;
}

enum barrier visibility_barrier(const struct snapshot_source *source)
{
	if (source->host == NULL || !visibility_has_failed(source))
		return BARRIER_NONE;
	/* A daemon that was read without sudo, and now gives an ambiguous error, has stopped. */
	const bool needs_sudo = snapshot_was_denied(&source->status) ||
				(source->status.failure == FAILURE_MAYBE_DENIED &&
				 (source->section == NULL || source->status.by_sudo));
	return barrier_is_ssh(source->barrier) || needs_sudo ? source->barrier : BARRIER_NONE;
}

bool visibility_has_nothing(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (visibility_was_ever_seen(&snapshot->sources[i]))
			return false;
	}
	return !snapshot_is_haproxy_only(snapshot);
}

bool visibility_reaches_no_host(const struct snapshot *snapshot)
{
	bool has_failed = false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (visibility_of(source) == VISIBILITY_ABSENT)
			continue;
		/* Until discovery has run on a host, its HAProxy is a placeholder with an untyped
		 * error. */
		const bool is_ssh = source->status.failure == FAILURE_SSH;
		const bool is_placeholder = source->host != NULL &&
					    same_text(source->kind, "off") &&
					    source->status.failure == FAILURE_OTHER;
		if (!visibility_has_failed(source) || !(is_ssh || is_placeholder))
			return false;
		has_failed |= is_ssh;
	}
	return has_failed;
}

bool visibility_is_stale(const struct snapshot_source *source)
{
	return source->status.state == FETCH_STALE;
}

bool visibility_is_current(const struct snapshot_source *source)
{
	return source->status.state == FETCH_OK;
}

bool visibility_has_current_data(const struct snapshot_source *source)
{
	return source != NULL && source->section != NULL && visibility_is_current(source);
}

bool visibility_was_ever_seen(const struct snapshot_source *source)
{
	return source->section != NULL;
}

bool visibility_expects_data(const struct snapshot_source *source)
{
	return source->status.state != FETCH_OFF;
}

struct snapshot_source visibility_cib(const struct snapshot *snapshot)
{
	return (struct snapshot_source){ .name = "cib",
					 .kind = "cib",
					 .section_kind = SECTION_CIB,
					 .section = snapshot->cib,
					 .status = snapshot->cib_status };
}

bool visibility_has_current_cib(const struct snapshot *snapshot)
{
	return snapshot->cib_status.state == FETCH_OK;
}

bool visibility_has_all(const struct snapshot *snapshot, enum section_kind kind)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const enum visibility visibility = visibility_of(&snapshot->sources[i]);
		if (snapshot->sources[i].section_kind == kind && visibility != VISIBILITY_SEEN &&
		    visibility != VISIBILITY_ABSENT)
			return false;
	}
	return true;
}

size_t visibility_count_haproxies(const struct snapshot *snapshot)
{
	size_t count = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		count += source->instance != NULL && visibility_of(source) != VISIBILITY_ABSENT;
	}
	return count;
}

bool visibility_found_nothing(const struct fetch_status *status)
{
	return status->state == FETCH_FAILED &&
	       (status->failure == FAILURE_OTHER || status->failure == FAILURE_NO_LISTENER ||
		snapshot_may_be_stopped(status->failure));
}
