/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/snapshot.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/text.h"

void losses_done(struct losses *losses)
{
	for (size_t i = 0; i < losses->count; i++)
		section_unref(losses->items[i].section);
	free(losses->items);
	losses->items = NULL;
	losses->count = 0;
}

struct losses losses_copy(const struct losses *losses)
{
	struct losses copy = *losses;
	if (losses->count == 0)
		return copy;
	copy.items = xcalloc(losses->count, sizeof(*copy.items));
	for (size_t i = 0; i < losses->count; i++) {
		copy.items[i] = losses->items[i];
		section_ref(copy.items[i].section);
	}
	return copy;
}

struct section *section_new(enum section_kind kind, struct arena *arena)
{
	struct section *section = xcalloc(1, sizeof(*section));
	section->refs = 1;
	section->kind = kind;
	section->arena = arena;
	section->taken_wall_ms = -1;
	section->zoneless_ms = -1;
	section->begun_mono_ms = -1;
	section->took_ms = -1;
	for (size_t i = 0; i < ARRAY_SIZE(section->version); i++)
		section->version[i] = -1;
	return section;
}

struct section *section_ref(struct section *section)
{
	if (section == NULL)
		return NULL;
	assert(section->refs > 0);
	section->refs++;
	return section;
}

void section_unref(struct section *section)
{
	if (section == NULL)
		return;
	assert(section->refs > 0);
	if (--section->refs > 0)
		return;
	section_unref(section->whole);
	section_unref(section->beside);
	section_unref(section->earlier);
	arena_free(section->arena);
	free(section);
}

void section_note(struct section *section, const char *fmt, ...)
{
	char note[400];
	TEXT_FORMAT(note, fmt);
	const char **notes = arena_array(section->arena, section->note_count + 1, sizeof(*notes));
	for (size_t i = 0; i < section->note_count; i++)
		notes[i] = section->notes[i];
	notes[section->note_count++] = arena_strdup(section->arena, note);
	section->notes = notes;
}

bool section_is_since(const struct section *section, int64_t mono_ms, int64_t wall_ms)
{
	if (section == NULL)
		return false;
	if (section->whole != NULL)
		section = section->whole;
	return section->begun_mono_ms >= 0 ? section->begun_mono_ms >= mono_ms
					   : section->taken_wall_ms >= wall_ms;
}

struct snapshot *snapshot_new(size_t count)
{
	struct snapshot *snapshot = xcalloc(1, sizeof(*snapshot));
	snapshot->refs = 1;
	snapshot->wall_ms = -1;
	snapshot->source_count = count;
	snapshot->cib_status = (struct fetch_status){
		.state = FETCH_OFF,
		.changed_ms = -1,
		.confirmed_ms = -1,
		.tried_mono_ms = -1,
		.took_ms = -1,
	};
	snapshot->losses.made_ms = snapshot->losses.round_ms = -1;
	if (count > 0)
		snapshot->sources = xcalloc(count, sizeof(*snapshot->sources));
	return snapshot;
}

void snapshot_add_opinions(struct snapshot *snapshot, size_t count)
{
	assert(snapshot->opinions == NULL);
	snapshot->opinion_count = count;
	if (count > 0)
		snapshot->opinions = xcalloc(count, sizeof(*snapshot->opinions));
}

void snapshot_add_tools(struct snapshot *snapshot, size_t count)
{
	assert(snapshot->tools == NULL);
	snapshot->tool_count = count;
	if (count > 0)
		snapshot->tools = xcalloc(count, sizeof(*snapshot->tools));
}

void snapshot_add_services(struct snapshot *snapshot, size_t count)
{
	assert(snapshot->services == NULL);
	snapshot->service_count = count;
	if (count > 0)
		snapshot->services = xcalloc(count, sizeof(*snapshot->services));
}

void snapshot_add_network(struct snapshot *snapshot, const char *name, const char *host,
			  struct section *section)
{
	snapshot->network = xreallocarray(snapshot->network, snapshot->network_count + 1,
					  sizeof(*snapshot->network));
	snapshot->network[snapshot->network_count++] = (struct snapshot_source){
		.name = name,
		.host = host,
		.section_kind = SECTION_NETWORK,
		.section = section == NULL ? NULL : section_ref(section),
		.status.state = section == NULL ? FETCH_NEVER : FETCH_OK,
	};
}

void snapshot_add_unanswered(struct snapshot *snapshot, const char *query, const char *target,
			     const char *reason)
{
	const struct snapshot_source *source =
		snapshot_source_find(snapshot, text_or(target, ""), 0);
	struct bytes note = { 0 };
	if (source != NULL)
		target = NULL;
	for (size_t i = 0; source == NULL && i < snapshot->source_count; i++) {
		if (snapshot->sources[i].status.state == FETCH_OK)
			source = &snapshot->sources[i];
	}
	bytes_printf(&note, "%s%s%s: %s", query, target == NULL ? "" : " of ", text_or(target, ""),
		     reason);
	snapshot->unanswered = xreallocarray(snapshot->unanswered, snapshot->unanswered_count + 1,
					     sizeof(*snapshot->unanswered));
	snapshot->unanswered[snapshot->unanswered_count++] =
		(struct unanswered){ source, note.data };
}

struct snapshot *snapshot_ref(struct snapshot *snapshot)
{
	assert(snapshot->refs > 0);
	snapshot->refs++;
	return snapshot;
}

void snapshot_unref(struct snapshot *snapshot)
{
	if (snapshot == NULL)
		return;
	assert(snapshot->refs > 0);
	if (--snapshot->refs > 0)
		return;
	section_unref(snapshot->cib);
	section_unref(snapshot->mounts);
	losses_done(&snapshot->losses);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		section_unref(snapshot->sources[i].section);
		section_unref(snapshot->sources[i].server_states);
		section_unref(snapshot->sources[i].tables);
		section_unref(snapshot->sources[i].expired);
	}
	for (size_t i = 0; i < snapshot->opinion_count; i++)
		section_unref(snapshot->opinions[i].section);
	for (size_t i = 0; i < snapshot->tool_count; i++)
		section_unref(snapshot->tools[i].section);
	for (size_t i = 0; i < snapshot->service_count; i++)
		section_unref(snapshot->services[i].section);
	for (size_t i = 0; i < snapshot->address_count; i++)
		section_unref(snapshot->addresses[i]);
	for (size_t i = 0; i < snapshot->network_count; i++)
		section_unref(snapshot->network[i].section);
	for (size_t i = 0; i < snapshot->unanswered_count; i++)
		free(snapshot->unanswered[i].note);
	free(snapshot->unanswered);
	free(snapshot->logins.items);
	free(snapshot->network);
	free(snapshot->addresses);
	free(snapshot->opinions);
	free(snapshot->tools);
	free(snapshot->services);
	free(snapshot->sources);
	free(snapshot);
}

const struct snapshot_source *snapshot_source_find(const struct snapshot *snapshot,
						   const char *name, size_t at)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source =
			&snapshot->sources[(at + i) % snapshot->source_count];
		if (strcmp(source->name, name) == 0)
			return source;
	}
	return NULL;
}

const struct haproxy *snapshot_haproxy(const struct snapshot *snapshot, size_t *source)
{
	for (; *source < snapshot->source_count; (*source)++) {
		const struct snapshot_source *s = &snapshot->sources[*source];
		if (s->section != NULL && s->section->kind == SECTION_HAPROXY)
			return s->section->data.haproxy;
	}
	return NULL;
}

const struct asked *asked_find(const struct asked *asked, size_t count, enum section_kind kind,
			       const char *subject)
{
	for (size_t i = 0; i < count; i++) {
		if (asked[i].kind == kind && asked[i].host == NULL &&
		    strcmp(asked[i].subject, subject) == 0)
			return &asked[i];
	}
	return NULL;
}

static bool stands_alike(const struct fetch_status *a, const struct fetch_status *b)
{
	return a->state == b->state && a->is_delay_ours == b->is_delay_ours &&
	       a->failures == b->failures && a->failure == b->failure &&
	       strcmp(a->reason, b->reason) == 0;
}

/* The list of one round is never changed. */
static bool same_losses(const struct losses *a, const struct losses *b)
{
	return a->state == b->state && a->made_ms == b->made_ms && a->count == b->count &&
	       a->key == b->key;
}

/* Whether both are one answer, or where `counts` is set, two of a HAProxy. */
static bool same_answer(const struct snapshot_source *a, const struct snapshot_source *b,
			bool counts)
{
	bool answered = a->section != NULL && b->section != NULL;
	return a->section == b->section ||
	       (counts && answered && a->section_kind == SECTION_HAPROXY);
}

static bool same_sources(const struct snapshot_source *a, size_t a_count,
			 const struct snapshot_source *b, size_t b_count, bool counts)
{
	if (a_count != b_count)
		return false;
	for (size_t i = 0; i < a_count; i++) {
		if (!same_answer(&a[i], &b[i], counts) || a[i].host != b[i].host ||
		    a[i].reader != b[i].reader || a[i].server_states != b[i].server_states ||
		    a[i].owes_certificates != b[i].owes_certificates ||
		    a[i].hides_certificates != b[i].hides_certificates ||
		    a[i].expired != b[i].expired || (!counts && a[i].tables != b[i].tables) ||
		    !stands_alike(&a[i].status, &b[i].status))
			return false;
	}
	return true;
}

static bool same_addresses(const struct snapshot *a, const struct snapshot *b)
{
	if (a->address_count != b->address_count)
		return false;
	for (size_t i = 0; i < a->address_count; i++) {
		if (a->addresses[i] != b->addresses[i])
			return false;
	}
	return true;
}

/* Whether a host has HAProxy or keepalived, even if no statistics show it. */
static bool snapshot_has_balancer_host(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot_lacks_stats(&snapshot->sources[i].status))
			return true;
	}
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct section *report = snapshot->network[i].section;
		if (report != NULL && report->is_balancer)
			return true;
	}
	return false;
}

bool snapshot_has_source(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].status.state != FETCH_OFF)
			return true;
	}
	return snapshot_has_balancer_host(snapshot);
}

size_t snapshot_instances(const struct snapshot *snapshot)
{
	size_t count = 0;
	for (size_t i = 0; i < snapshot->source_count; i++)
		count += snapshot->sources[i].section_kind == SECTION_HAPROXY &&
			 snapshot->sources[i].instance != NULL;
	return count;
}

bool snapshot_set_fault(struct own_fault *fault, const char *reason)
{
	const struct own_fault before = *fault;
	*fault = (struct own_fault){ .is_present = reason != NULL };
	snprintf(fault->reason, sizeof(fault->reason), "%s", text_or(reason, ""));
	text_trim_partial(fault->reason);
	return memcmp(&before, fault, sizeof(before)) != 0;
}

static bool same(const struct snapshot *a, const struct snapshot *b, bool counts)
{
	return a->cib == b->cib && a->mounts == b->mounts &&
	       a->is_job_orphaned == b->is_job_orphaned && a->awaits_hosts == b->awaits_hosts &&
	       a->has_unwatched_hosts == b->has_unwatched_hosts &&
	       memcmp(a->own_faults, b->own_faults, sizeof(a->own_faults)) == 0 &&
	       stands_alike(&a->cib_status, &b->cib_status) &&
	       same_losses(&a->losses, &b->losses) && same_addresses(a, b) &&
	       same_sources(a->sources, a->source_count, b->sources, b->source_count, counts) &&
	       a->view_rounds == b->view_rounds &&
	       same_sources(a->opinions, a->opinion_count, b->opinions, b->opinion_count, false) &&
	       same_sources(a->tools, a->tool_count, b->tools, b->tool_count, false) &&
	       same_sources(a->network, a->network_count, b->network, b->network_count, false) &&
	       same_sources(a->services, a->service_count, b->services, b->service_count, false);
}

bool snapshot_same_data(const struct snapshot *a, const struct snapshot *b)
{
	return same(a, b, false);
}

bool snapshot_same_but_counts(const struct snapshot *a, const struct snapshot *b)
{
	return same(a, b, true);
}

const char *snapshot_cib_error(const struct snapshot *snapshot,
			       const struct snapshot_source *source)
{
	bool failed = source->section_kind == SECTION_PACEMAKER &&
		      source->status.state != FETCH_FAILED &&
		      snapshot->cib_status.state == FETCH_FAILED;
	return failed ? snapshot->cib_status.reason : NULL;
}

const char *fetch_state_name(enum fetch_state state)
{
	static const char *const names[] = {
		[FETCH_NEVER] = "never",   [FETCH_OK] = "ok",   [FETCH_STALE] = "stale",
		[FETCH_FAILED] = "failed", [FETCH_OFF] = "off",
	};
	_Static_assert(ARRAY_SIZE(names) == FETCH_STATE_COUNT, "each state has a name");
	assert(state < FETCH_STATE_COUNT);
	return names[state];
}

int64_t fetch_age_ms(const struct fetch_status *status, int64_t now_wall_ms)
{
	if (status->confirmed_ms < 0)
		return -1;
	/* The wall clock may have been set back since. */
	return now_wall_ms > status->confirmed_ms ? now_wall_ms - status->confirmed_ms : 0;
}

const struct snapshot_source *snapshot_awaited(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].status.state == FETCH_NEVER)
			return &snapshot->sources[i];
	}
	return NULL;
}

bool snapshot_is_haproxy_only(const struct snapshot *snapshot)
{
	size_t first = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY && source->status.state != FETCH_OFF)
			return false;
	}
	return snapshot_haproxy(snapshot, &first) != NULL || snapshot_has_balancer_host(snapshot);
}

bool snapshot_is_silent(const struct snapshot_source *source)
{
	if (source->status.state == FETCH_FAILED)
		return source->status.failure == FAILURE_LATE;
	return source->status.state == FETCH_STALE &&
	       text_is_choice("unix|tcp|ssh|local|auto", source->kind);
}

bool snapshot_is_unresponsive(const struct snapshot_source *source)
{
	return snapshot_is_silent(source) && !source->status.is_delay_ours;
}

bool snapshot_is_outlasted(const struct snapshot_source *source, int64_t heard_ms)
{
	const struct fetch_status *status = &source->status;
	return heard_ms <= 0 || status->confirmed_ms <= 0 ||
	       heard_ms >= status->confirmed_ms + status->interval_ms + status->took_ms;
}

bool snapshot_is_current(const struct snapshot *snapshot, enum section_kind kind)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == kind && source->section != NULL)
			return source->status.state == FETCH_OK;
	}
	return false;
}
