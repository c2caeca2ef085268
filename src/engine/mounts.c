/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries each node for the file systems that the cluster has mounted there, and publishes the answers as one section. */

#include "model/mounts/mounts.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/mem.h"
#include "engine/list.h"

/* sudo logs each refusal. */
#define SUDO_AGAIN_MS ((int64_t)600000)

struct mounts_node {
	struct query query;
	char *directories; /* one on each line */
	bool sudo;
	bool is_expected; /* to respond: it has before, or a query began there and timed out */
	int64_t sudo_due_ms; /* monotonic: when sudo may be tried again */
};

struct mounts_asked {
	struct query_scheduler *scheduler;
	struct source source; /* Pacemaker's, or the file of a saved history */
	struct section *status; /* references: what `list` was made from */
	struct section *cib;
	struct arena *arena; /* of `list` */
	struct mounts list;
	struct query_lane *nodes; /* in the order of `list` */
	struct query recorded; /* reads the file of a saved history; zeroed: the cluster is live */
	struct section *section; /* a reference; NULL: nothing was ever mounted */
};

static void mounts_release(void *owner)
{
	free(((struct mounts_node *)owner)->directories);
}

static void mounts_free(void *user)
{
	struct mounts_asked *asked = user;
	section_unref(asked->section);
	section_unref(asked->status);
	section_unref(asked->cib);
	arena_free(asked->arena);
	free(asked);
}

/* The end of the rows that are on the same node as row `first`. */
static size_t mounts_node_end(const struct mounts *list, size_t first)
{
	size_t end = first;
	while (end < list->count && strcmp(list->items[end].node, list->items[first].node) == 0)
		end++;
	return end;
}

static struct mount mounts_copy_row(const struct mount *row, struct mount_facts facts,
				    struct arena *arena)
{
	facts.reason = arena_strdup(arena, facts.reason);
	return (struct mount){ .node = arena_strdup(arena, row->node),
			       .resource = arena_strdup(arena, row->resource),
			       .directory = arena_strdup(arena, row->directory),
			       .may_be_read_only = row->may_be_read_only,
			       .facts = facts };
}

/* While a node is not responding, its last measurement stays, and gets the reason. */
static struct mount_facts mounts_get_facts(const struct mounts_node *node, size_t index,
					   struct mount_facts facts)
{
	const struct query *query = &node->query;
	if (query->answer != NULL)
		facts = query->answer->data.mounts->items[index].facts;
	if (query->status.state != FETCH_FAILED || facts.state == MOUNT_BLOCKED ||
	    facts.state == MOUNT_BROKEN)
		return facts;
	facts.reason = query->status.reason;
	if (facts.state != MOUNT_MEASURED && node->is_expected)
		facts.state = MOUNT_SILENT;
	return facts;
}

/* The list with the facts that the nodes have reported. */
static struct section *mounts_merge(const struct mounts_asked *asked)
{
	struct arena *arena = arena_new();
	struct mounts *all = arena_alloc(arena, sizeof(*all));
	all->items = arena_array(arena, asked->list.count, sizeof(*all->items));
	QUERY_FOREACH (const struct mounts_node, node, asked->nodes) {
		const size_t end = mounts_node_end(&asked->list, all->count);
		for (size_t i = 0; all->count < end; i++) {
			const struct mount *row = &asked->list.items[all->count];
			const struct mount_facts facts = mounts_get_facts(node, i, row->facts);
			all->items[all->count++] = mounts_copy_row(row, facts, arena);
		}
	}
	struct section *section = section_new(SECTION_MOUNTS, arena);
	section->taken_wall_ms = clock_wall_ms();
	section->data.mounts = all;
	return section;
}

static void mounts_tap(const struct mounts_asked *asked)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_MOUNTS,
					      .name = "mounts" };
	const struct document_hook *tap = &asked->scheduler->polling.tap;
	struct bytes text = { 0 };
	if (tap->document == NULL)
		return;
	mounts_write(asked->section->data.mounts, &text);
	tap->document(tap->user, tap->cluster, &source, asked->section, text.data, text.len);
	bytes_done(&text);
}

/* Replaces the section, unless too little has changed to judge and record the cluster again. */
static void mounts_renew(struct mounts_asked *asked)
{
	if (asked->section == NULL && asked->list.count == 0)
		return;
	struct section *section = mounts_merge(asked);
	if (asked->section != NULL &&
	    mounts_are_alike(asked->section->data.mounts, section->data.mounts)) {
		section_unref(section);
		return;
	}
	section_unref(asked->section);
	asked->section = section;
	mounts_tap(asked);
	query_publish(asked->scheduler);
}

static void mounts_prepare(void *owner)
{
	struct mounts_node *node = owner;
	struct mounts_asked *asked = node->query.context;
	struct source source = { .kind = SOURCE_LOCAL,
				 .section = SECTION_MOUNTS,
				 .name = "mounts",
				 .spec = node->query.target,
				 .subject = node->directories,
				 .sudo = node->sudo };
	if (asked->source.kind != SOURCE_LOCAL || !host_is_here(node->query.target)) {
		source_set_host(&source, &node->query.target, asked->scheduler->polling.gate);
		source.node = node->query.target;
	}
	query_set_source(&node->query, &source, false);
}

static bool mounts_has_state(const struct section *answer, enum mount_state state)
{
	for (size_t i = 0; answer != NULL && i < answer->data.mounts->count; i++) {
		if (answer->data.mounts->items[i].facts.state == state)
			return true;
	}
	return false;
}

/* Repeats a denied query with sudo, unless that has not helped lately. */
static void mounts_switch_sudo(struct mounts_node *node)
{
	if (node->sudo)
		node->sudo_due_ms = clock_mono_ms() + SUDO_AGAIN_MS;
	node->sudo = clock_mono_ms() >= node->sudo_due_ms;
	if (node->sudo)
		query_repeat(&node->query, 0);
}

static void mounts_ended(void *owner)
{
	struct mounts_node *node = owner;
	struct mounts_asked *asked = node->query.context;
	struct query *query = &node->query;
	const struct poller_options *polling = &query->scheduler->polling;
	const char *host = query->poller == NULL ? NULL : poller_get_source(query->poller)->host;
	const bool is_connected = host == NULL || io_host_is_up(polling->io, host);
	node->is_expected |=
		query->answer != NULL || (is_connected && query->status.failure == FAILURE_LATE);

	int64_t interval_ms = query_kinds[QUERY_MOUNTS].interval_ms;
	if (!node->sudo) /* which logs each query */
		interval_ms = mounts_interval_ms(&asked->list, interval_ms);
	query_set_interval(query, interval_ms);
	if (mounts_has_state(query->answer, MOUNT_BLOCKED))
		query_back_off(query);
	if (query->status.state != FETCH_FAILED && mounts_has_state(query->answer, MOUNT_DENIED))
		mounts_switch_sudo(node);
	mounts_renew(asked);
}

/* An answer about other directories is dropped. */
static void mounts_want_node(const struct mounts_asked *asked, const char *name,
			     const char *directories)
{
	struct mounts_node *node = query_find(asked->nodes, name);
	if (node != NULL && strcmp(node->directories, directories) != 0)
		query_remove(&node->query);
	node = query_get(asked->nodes, name);
	if (node->directories != NULL)
		return;
	node->directories = xstrdup(directories);
	node->sudo = asked->source.sudo;
	query_want(&node->query, 1);
}

static void mounts_follow_list(struct mounts_asked *asked)
{
	for (size_t i = 0; i < asked->list.count;) {
		struct bytes directories = { 0 };
		const char *name = asked->list.items[i].node;
		const size_t end = mounts_node_end(&asked->list, i);
		bytes_printf(&directories, "%s", asked->list.items[i].directory);
		while (++i < end)
			bytes_printf(&directories, "\n%s", asked->list.items[i].directory);
		mounts_want_node(asked, name, directories.data);
		bytes_done(&directories);
	}
	query_sweep(asked->nodes);
}

static void mounts_follow(void *user, const struct snapshot *snapshot)
{
	struct mounts_asked *asked = user;
	const struct snapshot_source *source =
		snapshot_source_find(snapshot, asked->source.name, 0);
	if (asked->recorded.poller != NULL || source == NULL || source->section == NULL ||
	    snapshot->cib == NULL ||
	    (source->section == asked->status && snapshot->cib == asked->cib))
		return;
	section_unref(asked->status);
	section_unref(asked->cib);
	asked->status = section_ref(source->section);
	asked->cib = section_ref(snapshot->cib);
	arena_free(asked->arena);
	asked->arena = arena_new();
	asked->list =
		mounts_list(asked->status->data.pacemaker, asked->cib->data.cib, asked->arena);
	mounts_follow_list(asked);
	mounts_renew(asked);
}

struct mounts_asked *mounts_new(const struct source *pacemaker, const char *recorded,
				struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .prepare = mounts_prepare,
					      .ended = mounts_ended,
					      .release = mounts_release,
					      .size = sizeof(struct mounts_node) };
	if (recorded == NULL && !source_is_live(pacemaker))
		return NULL;
	struct mounts_asked *asked = xcalloc(1, sizeof(*asked));
	asked->scheduler = scheduler;
	asked->nodes = query_open_lane(scheduler, QUERY_MOUNTS, &ops, asked);
	asked->source = *pacemaker;
	if (recorded == NULL)
		return asked;
	const struct source file = { .kind = SOURCE_FILE,
				     .section = SECTION_MOUNTS,
				     .name = "mounts",
				     .spec = recorded,
				     .target = recorded };
	query_add(scheduler, &asked->recorded, QUERY_MOUNTS, NULL, NULL);
	query_set_source(&asked->recorded, &file, false);
	query_want(&asked->recorded, 1);
	return asked;
}

static void mounts_publish(void *user, struct snapshot *snapshot)
{
	const struct mounts_asked *asked = user;
	struct section *section =
		asked->recorded.poller != NULL ? asked->recorded.answer : asked->section;
	snapshot->mounts = section_ref(section);
}

const struct follow_up_kind mounts_follow_up = {
	.publish = mounts_publish,
	.follow = mounts_follow,
	.free = mounts_free,
};
