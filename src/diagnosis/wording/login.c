/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the one line that says what holter cannot read without a login. */

#include "diagnosis/wording/login.h"

#include "base/arena.h"
#include "base/host.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/sentence.h"
#include "model/cluster.h"
#include "model/visibility.h"

#define HOSTS_NAMED 3

static const char *const daemons[] = {
	[SECTION_PACEMAKER] = "Pacemaker",
	[SECTION_COROSYNC] = "corosync",
	[SECTION_HAPROXY] = "HAProxy",
};

static bool login_is_barred(const struct problems *problems, const struct snapshot_source *source)
{
	for (size_t i = 0; visibility_barrier(source) != BARRIER_NONE && i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (p->is_barred && (p->about.kind == ENTITY_CLUSTER ||
				     subject_thing_is(&p->about, ENTITY_SOURCE, source->name)))
			return true;
	}
	return false;
}

static bool login_sees_kind(const struct snapshot *snapshot, enum section_kind kind)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == kind && visibility_of(source) == VISIBILITY_SEEN)
			return true;
	}
	return false;
}

/* Whether clients reach the HAProxy of this source. */
static bool login_has_vip(const struct path *path, size_t source)
{
	VEC_FOREACH (const struct path_entry, entry, &path->entries) {
		if (entry->haproxy != PATH_NONE && path_hop(path, entry->haproxy)->at == source)
			return true;
	}
	return false;
}

/* `items` has room for one more. */
static void login_add_name(const char **items, size_t *count, const char *name)
{
	if (!text_is_among(items, *count, name))
		items[(*count)++] = name;
}

static void login_put_text(struct login_gap *gap, const struct problems *problems,
			   const struct snapshot *snapshot, struct arena *arena)
{
	const char **host_items = arena_array(arena, snapshot->source_count, sizeof(*host_items));
	const char *daemon_items[ARRAY_SIZE(daemons)];
	struct names hosts = { host_items, 0 };
	struct names unread = { daemon_items, 0 };
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!login_is_barred(problems, source))
			continue;
		login_add_name(host_items, &hosts.count, host_name(source->host));
		if (source->section_kind < ARRAY_SIZE(daemons))
			login_add_name(daemon_items, &unread.count, daemons[source->section_kind]);
	}
	gap->where = arena_printf(arena, "%s %s",
				  barrier_is_ssh(gap->barrier) ? "Not logged in to" : "No sudo on",
				  statement_list_names(&hosts, HOSTS_NAMED, arena));
	if (gap->total != NULL)
		gap->effect =
			visibility_has_nothing(snapshot) ? "" : ", so all data shown may be stale";
	else
		gap->effect = arena_printf(arena, ", so %s %s %s not monitored",
					   hosts.count == 1 ? "its" : "their",
					   statement_list_names(&unread, unread.count, arena),
					   unread.count == 1 ? "is" : "are");
}

struct login_gap login_find_gap(const struct problems *problems, struct arena *arena)
{
	struct login_gap gap = { .barrier = BARRIER_NONE };
	if (problems == NULL || problems->path == NULL)
		return gap;
	const struct snapshot *snapshot = problems->path->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!login_is_barred(problems, source))
			continue;
		/* ssh comes before sudo, and so does what a key can remove. */
		if (gap.barrier == BARRIER_NONE || source->barrier < gap.barrier)
			gap.barrier = source->barrier;
		gap.hides_daemon |= !login_sees_kind(snapshot, source->section_kind) ||
				    login_has_vip(problems->path, i);
	}
	if (gap.barrier == BARRIER_NONE)
		return gap;
	for (size_t i = 0; i < problems->count; i++) {
		if (problems->items[i].is_barred && problems->items[i].about.kind == ENTITY_CLUSTER)
			gap.total = &problems->items[i];
	}
	if (arena != NULL)
		login_put_text(&gap, problems, snapshot, arena);
	return gap;
}

struct statement login_statement(const struct login_gap *gap, struct arena *arena)
{
	return (struct statement){ .state = arena_printf(arena, "%s%s", gap->where, gap->effect),
				   .why = barrier_cause(gap->barrier),
				   .then = barrier_advice(gap->barrier) };
}

const char *login_line(const struct login_gap *gap, const char *key, bool is_explained, int columns,
		       struct arena *arena)
{
	struct statement statement = login_statement(gap, arena);
	if (!barrier_yields_to_input(gap->barrier))
		return is_explained ? statement.state : sentence_whole(&statement, arena);
	const char *press = arena_printf(arena, ". Press %s to log in.", key);
	const int room = columns - text_width(press);
	statement.then = NULL;
	if (is_explained || gap->barrier == BARRIER_LOGIN)
		statement.why = NULL;
	const char *line = sentence_whole(&statement, arena);
	if (text_width(line) > room)
		line = statement.state;
	if (text_width(line) > room)
		line = gap->where;
	if (text_width(line) > room)
		line = "Not logged in";
	return arena_printf(arena, "%s%s", line, press);
}
