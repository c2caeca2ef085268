/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/journal.h"

#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "actions/request.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "engine/engine.h"
#include "model/network/passive.h"
#include "model/visibility.h"

static const struct source *source_of(const struct engine *engine, const char *instance)
{
	return engine_source(engine, instance == NULL ? SECTION_PACEMAKER : SECTION_HAPROXY,
			     instance);
}

/* The hosts that are asked, which is this one where there is no other. */
static const char *hosts_of(const struct source *source, struct arena *arena)
{
	struct bytes hosts = { 0 };
	struct utsname here;
	if (source->host_count == 0)
		return arena_strdup(arena, uname(&here) == 0 ? here.nodename : "localhost");
	for (size_t i = 0; i < source->host_count; i++)
		bytes_join(&hosts, ",", "%s", host_name(source->hosts[i]));
	return arena_take(arena, &hosts);
}

/* A path that was told from where the program was started means another file elsewhere. */
static const char *address_of(const struct source *source, struct arena *arena)
{
	char folder[4096];
	bool relative = source->kind == SOURCE_UNIX && source->target[0] != '/' &&
			getcwd(folder, sizeof(folder)) != NULL;
	return relative ? arena_printf(arena, "%s/%s", folder, source->target)
			: arena_strdup(arena, source->target);
}

static struct journal_place place_of(const struct source *source, struct arena *arena)
{
	const bool haproxy = source->section == SECTION_HAPROXY && source->target != NULL;
	return (struct journal_place){
		.instance = haproxy ? arena_strdup(arena, source->instance) : NULL,
		.address = haproxy ? address_of(source, arena) : "Pacemaker",
		.hosts = hosts_of(source, arena),
	};
}

static bool is_noted(const struct journal_entry *entry, const char *instance)
{
	for (size_t i = 0; i < entry->place_count; i++) {
		const char *noted = entry->places[i].instance;
		if (same_or_none(noted, instance))
			return true;
	}
	return false;
}

/* Room for one more is there. */
static void note_place(struct journal_entry *entry, struct journal_place *places,
		       const struct step *step, const struct engine *engine, struct arena *arena)
{
	const struct source *source =
		step->kind == STEP_WAIT || step->carries_over ? NULL : action_source(step, engine);
	if (source != NULL && !is_noted(entry, source->instance))
		places[entry->place_count++] = place_of(source, arena);
}

void journal_note_places(struct journal_entry *entry, const struct plan *plan,
			 const struct engine *engine, struct arena *arena)
{
	size_t room = plan->steps.count + plan->earlier_count + 1;
	struct journal_place *places = arena_array(arena, room, sizeof(*places));
	entry->places = places;
	entry->place_count = 0;
	for (size_t i = 0; i < plan->steps.count; i++)
		note_place(entry, places, plan_step(plan, i), engine, arena);
	for (size_t i = 0; i < plan->earlier_count; i++)
		note_place(entry, places, &plan->earlier[i], engine, arena);
}

/* All hosts of one source are of one cluster: one in common is enough. */
static bool has_common_host(const char *a, const char *b)
{
	while (*a != '\0') {
		size_t len = strcspn(a, ",");
		for (const char *at = b; *at != '\0'; at += strspn(at, ",")) {
			size_t other = strcspn(at, ",");
			if (other == len && strncmp(a, at, len) == 0)
				return true;
			at += other;
		}
		a += len;
		a += strspn(a, ",");
	}
	return false;
}

/* Whether a source is what was noted. False with `err`, which tells the hosts only where nothing else differs. */
static bool is_place(const struct source *source, const struct journal_place *noted,
		     struct error *err)
{
	if (source == NULL)
		return error_set(
			err,
			"this action ran against %s on %s, which this session is not connected to",
			noted->address, noted->hosts);
	struct arena *arena = arena_new();
	const struct journal_place here = place_of(source, arena);
	bool same = true;
	if (strcmp(noted->address, here.address) != 0)
		same = error_set(err, "this action ran against %s, not %s", noted->address,
				 here.address);
	else if (!has_common_host(noted->hosts, here.hosts))
		same = error_set(err, "this action ran against %s on %s, not on %s", noted->address,
				 noted->hosts, here.hosts);
	arena_free(arena);
	return same;
}

/* Whether an HAProxy's host is read, and has none now: Pacemaker has moved or stopped it. */
static bool journal_place_is_vacant(const struct journal_place *noted,
				    const struct cluster *cluster)
{
	struct utsname here;
	if (noted->instance == NULL || cluster == NULL || cluster->balancer_count == 0 ||
	    uname(&here) != 0)
		return false;
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		struct snapshot_source named = *source;
		named.host = source->host == NULL ? here.nodename : host_name(source->host);
		named.instance = text_or(source->instance, named.host);
		if (source->section_kind == SECTION_HAPROXY &&
		    has_common_host(noted->hosts, named.host) &&
		    (visibility_of(source) == VISIBILITY_ABSENT ||
		     visibility_found_nothing(&source->status))) {
			const size_t node = cluster_source_node(cluster, &named);
			return node != CLUSTER_NONE && !passive_is_active(cluster, node);
		}
	}
	return false;
}

bool journal_is_of(const struct journal_entry *entry, const struct engine *engine,
		   struct error *err)
{
	if (entry->place_count == 0)
		return error_set(
			err, "an earlier version of holter recorded this action without its host");
	for (size_t i = 0; i < entry->place_count; i++) {
		const struct journal_place *noted = &entry->places[i];
		const struct source *source = source_of(engine, noted->instance);
		if (source == NULL && journal_place_is_vacant(noted, engine_cluster(engine)))
			continue;
		if (!is_place(source, noted, err))
			return false;
	}
	return true;
}
