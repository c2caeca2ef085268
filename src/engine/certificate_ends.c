/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps track of which certificates of each HAProxy have expired. */

#include "engine/list.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "collectors/ask.h"
#include "engine/certificates.h"
#include "model/expired.h"
#include "model/haproxy.h"
#include "parsers/machine.h"

/* "commit ssl cert" replaces a certificate without a reload, and nothing else shows that. */
#define EXPIRED_INTERVAL_MS 10000

struct certificate_source {
	struct query query;
	size_t index; /* in a snapshot */
	struct source source;
	struct certificates *asked; /* NULL: nothing is under way */
	struct bytes described; /* the last complete response */
	struct section *expired; /* NULL: none has */
	bool is_refused;
	int64_t next_ms; /* when the next one expires */
};

static void certificate_ends_find_expired(struct certificate_source *from)
{
	const struct bytes *text = &from->described;
	struct arena *arena = arena_new();
	struct machine machine;
	machine_init(&machine, NULL);
	if (text->len > 0)
		machine_read(&machine, MACHINE_CERTIFICATES, text->data, text->len, arena);

	struct expired_certificate *items =
		arena_array(arena, machine.certificate_count, sizeof(*items));
	struct expired expired = { items, 0 };
	from->next_ms = INT64_MAX;
	for (size_t i = 0; i < machine.certificate_count; i++) {
		const struct machine_certificate *one = &machine.certificates[i];
		if (one->until_ms > clock_wall_ms())
			from->next_ms = MIN(from->next_ms, one->until_ms);
		else if (one->until_ms != CLOCK_UNKNOWN)
			items[expired.count++] =
				(struct expired_certificate){ one->file, one->until_ms };
	}

	section_unref(from->expired);
	from->expired = NULL;
	if (expired.count == 0) {
		arena_free(arena);
		return;
	}
	from->expired = section_new(SECTION_EXPIRED, arena);
	from->expired->data.expired = arena_copy(arena, &expired, 1, sizeof(expired));
}

/* Without a complete response, the last one counts. A socket that is closed to us is no failure. */
static void certificate_ends_answered(void *user)
{
	struct certificate_source *from = user;
	const bool is_late = certificates_are_late(from->asked);
	from->is_refused = certificates_refusal(from->asked) != NULL;
	if (certificates_are_whole(from->asked)) {
		struct bytes *text = certificates_text(from->asked);
		bytes_done(&from->described);
		from->described = *text;
		*text = (struct bytes){ 0 };
	}
	certificate_ends_find_expired(from);
	query_set_interval(&from->query, from->expired == NULL
						 ? query_kinds[QUERY_CERTIFICATES].interval_ms
						 : EXPIRED_INTERVAL_MS);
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
	from->asked = certificates_query(scheduler->polling.io, &from->source,
					 query_timeout_ms(scheduler, QUERY_CERTIFICATES),
					 certificate_ends_answered, from);
	if (from->asked == NULL)
		query_end(&from->query, NULL, false);
}

static void certificate_ends_release(void *owner)
{
	struct certificate_source *from = owner;
	certificate_ends_cancel(from);
	bytes_done(&from->described);
	section_unref(from->expired);
}

struct query_lane *certificate_ends_new(struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .start = certificate_ends_start,
					      .cancel = certificate_ends_cancel,
					      .release = certificate_ends_release,
					      .size = sizeof(struct certificate_source) };
	return query_open_lane(scheduler, QUERY_CERTIFICATES, &ops, NULL);
}

void certificate_ends_add(struct query_lane *ends, size_t index, const struct source *source)
{
	QUERY_FOREACH (struct certificate_source, replaced, ends) {
		if (replaced->index == index) {
			query_remove(&replaced->query);
			break;
		}
	}
	if (source->section != SECTION_HAPROXY || !ask_is_socket(source))
		return;
	struct certificate_source *added = query_new(ends, source->name);
	added->index = index;
	added->next_ms = INT64_MAX;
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
	QUERY_FOREACH (struct certificate_source, from, ends) {
		const uint64_t key = certificate_ends_key(from, snapshot);
		/* Only the poll finds out that the socket needs sudo. */
		if (key != 0 && snapshot->sources[from->index].status.by_sudo)
			from->source.sudo = true;
		query_want(&from->query, key);
	}
}

/* A certificate that is due may have been replaced since the last query. */
static void certificate_ends_tick(void *user, UNUSED const struct cluster *cluster)
{
	const struct query_lane *ends = user;
	QUERY_FOREACH (struct certificate_source, from, ends) {
		if (!from->query.is_running && from->next_ms <= clock_wall_ms())
			query_repeat(&from->query, 0);
	}
}

static void certificate_ends_publish(void *user, struct snapshot *snapshot)
{
	const struct query_lane *ends = user;
	QUERY_FOREACH (const struct certificate_source, from, ends) {
		if (from->index >= snapshot->source_count)
			continue;
		struct snapshot_source *source = &snapshot->sources[from->index];
		source->owes_certificates = from->query.status.state == FETCH_FAILED;
		source->hides_certificates = from->is_refused;
		/* A node that has become passive uses none. */
		if (from->expired != NULL && source->status.state != FETCH_OFF)
			source->expired = section_ref(from->expired);
	}
}

const struct follow_up_kind certificate_ends_follow_up = {
	.publish = certificate_ends_publish,
	.follow = certificate_ends_follow,
	.tick = certificate_ends_tick,
};
