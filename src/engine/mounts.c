/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries each node for the file systems that the cluster has mounted there, and publishes the answers as one section. */

#include "model/mounts/mounts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/mem.h"
#include "base/vec.h"
#include "collectors/collector.h"
#include "engine/list.h"

/* A single reading does not wait longer. A blocked mount takes half of this. */
#define ONCE_TIMEOUT_MS ((int64_t)8000)

/* The longest interval after failures. Each query of a blocked mount may leave a process behind. */
#define BACKOFF_MS ((int64_t)120000)

/* sudo logs each refusal. */
#define SUDO_AGAIN_MS ((int64_t)600000)

struct mounts_node {
	char *name;
	char *directories; /* one on each line */
	struct poller *poller; /* of the last query; NULL: there was none */
	bool running;
	bool sudo;
	bool is_expected; /* to respond: it has before, or a query began there and timed out */
	struct section *answer; /* a reference; NULL: the last query failed, or there was none */
	struct error failure; /* why there is no answer; "": no query has ended yet */
	unsigned troubles; /* queries in a row that failed or found a blocked mount */
	int64_t due_ms; /* monotonic */
	int64_t sudo_due_ms; /* monotonic: when sudo may be tried again */
};

struct mounts_asked {
	struct asker asker;
	struct source source; /* Pacemaker's, or the file of a past */
	struct document_hook tap;
	int64_t interval_ms; /* the longest */
	bool is_interval_set; /* by the user */
	bool once;
	bool given_up;
	struct section *status; /* references: what `list` was made from */
	struct section *cib;
	struct arena *arena; /* of `list` */
	struct mounts list;
	struct vec nodes; /* struct mounts_node *, in the order of `list` */
	struct poller *recorded; /* reads the file of a past; NULL: the cluster is live */
	struct section *section; /* a reference; NULL: nothing was ever mounted */
};

static void mounts_free_nodes(struct vec *nodes)
{
	VEC_FOREACH (struct mounts_node *, each, nodes) {
		struct mounts_node *node = *each;
		if (node == NULL)
			continue;
		poller_free(node->poller);
		section_unref(node->answer);
		free(node->directories);
		free(node->name);
		free(node);
	}
	vec_done(nodes);
}

static void mounts_free(void *user)
{
	struct mounts_asked *asked = user;
	timer_stop(&asked->asker.timer);
	mounts_free_nodes(&asked->nodes);
	poller_free(asked->recorded);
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

/* The list with the facts that the nodes have reported. */
static struct section *mounts_merge(const struct mounts_asked *asked)
{
	struct arena *arena = arena_new();
	struct mounts *all = arena_alloc(arena, sizeof(*all));
	all->items = arena_array(arena, asked->list.count, sizeof(*all->items));
	VEC_FOREACH (struct mounts_node *const, each, &asked->nodes) {
		const struct mounts_node *node = *each;
		const size_t end = mounts_node_end(&asked->list, all->count);
		for (size_t i = 0; all->count < end; i++) {
			const struct mount *row = &asked->list.items[all->count];
			struct mount_facts facts = row->facts;
			if (node->answer != NULL)
				facts = node->answer->data.mounts->items[i].facts;
			else if (node->failure.text[0] != '\0')
				facts.reason = node->failure.text;
			if (node->answer == NULL && node->is_expected)
				facts.state = MOUNT_SILENT;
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
	struct bytes text = { 0 };
	if (asked->tap.document == NULL)
		return;
	mounts_write(asked->section->data.mounts, &text);
	asked->tap.document(asked->tap.user, asked->tap.cluster, &source, asked->section, text.data,
			    text.len);
	bytes_done(&text);
}

/* Replaces the section, unless too little has changed to judge and record the cluster again. True if it was replaced. */
static bool mounts_renew(struct mounts_asked *asked)
{
	if (asked->section == NULL && asked->list.count == 0)
		return false;
	struct section *section = mounts_merge(asked);
	if (asked->section != NULL &&
	    mounts_are_alike(asked->section->data.mounts, section->data.mounts)) {
		section_unref(section);
		return false;
	}
	section_unref(asked->section);
	asked->section = section;
	mounts_tap(asked);
	return true;
}

static void mounts_ask(struct mounts_asked *asked, struct mounts_node *node)
{
	struct discovered item = { .source = { .kind = SOURCE_LOCAL,
					       .section = SECTION_MOUNTS,
					       .name = "mounts",
					       .spec = node->name,
					       .subject = node->directories,
					       .sudo = node->sudo } };
	if (asked->source.kind != SOURCE_LOCAL || !host_is_here(node->name)) {
		item.source.kind = SOURCE_SSH;
		item.source.hosts = (const char *const *)&node->name;
		item.source.host_count = 1;
		item.source.host = item.source.node = node->name;
		item.source.gate = asked->asker.polling.gate;
	}
	poller_free(node->poller);
	node->poller = poller_new(&item, &asked->asker.polling);
	node->running = true;
	poller_read(node->poller);
}

static void mounts_ask_due(struct mounts_asked *asked)
{
	VEC_FOREACH (struct mounts_node *, node, &asked->nodes) {
		if (!asked->given_up && !(*node)->running && clock_mono_ms() >= (*node)->due_ms)
			mounts_ask(asked, *node);
	}
}

static bool mounts_has_state(const struct section *answer, enum mount_state state)
{
	for (size_t i = 0; answer != NULL && i < answer->data.mounts->count; i++) {
		if (answer->data.mounts->items[i].facts.state == state)
			return true;
	}
	return false;
}

/* Takes the answer of a query that has ended, and schedules the next: at once if sudo may get further. */
static void mounts_take_answer(const struct mounts_asked *asked, struct mounts_node *node)
{
	const struct snapshot_source answer = poller_source(node->poller);
	const int64_t now_ms = clock_mono_ms();
	node->running = false;
	section_unref(node->answer);
	node->answer = answer.section;
	const bool is_connected =
		answer.host == NULL || io_host_is_up(asked->asker.polling.io, answer.host);
	node->is_expected |=
		answer.section != NULL || (is_connected && snapshot_is_silent(&answer));
	error_set(&node->failure, "%s", answer.status.reason);
	bool troubled = node->answer == NULL || mounts_has_state(node->answer, MOUNT_BLOCKED);
	node->troubles = troubled ? node->troubles + 1 : 0;
	int64_t wait_ms = timer_backoff_ms(asked->interval_ms, MAX(asked->interval_ms, BACKOFF_MS),
					   node->troubles);
	/* sudo logs each query. */
	if (!troubled && !node->sudo && !asked->is_interval_set)
		wait_ms = mounts_interval_ms(&asked->list, wait_ms);
	node->due_ms = asked->once ? INT64_MAX : now_ms + wait_ms;
	if (!mounts_has_state(node->answer, MOUNT_DENIED))
		return;
	if (node->sudo)
		node->sudo_due_ms = now_ms + SUDO_AGAIN_MS;
	node->sudo = now_ms >= node->sudo_due_ms;
	if (node->sudo)
		node->due_ms = 0;
}

static void mounts_take_answers(void *user)
{
	struct mounts_asked *asked = user;
	VEC_FOREACH (struct mounts_node *, node, &asked->nodes) {
		if ((*node)->running && !poller_is_reading((*node)->poller))
			mounts_take_answer(asked, *node);
	}
	mounts_ask_due(asked);
	mounts_renew(asked);
	asked->asker.changed(asked->asker.user);
}

/* Takes a node out of `old` if its directories are the same; else makes a new one. */
static struct mounts_node *mounts_get_node(const struct mounts_asked *asked, struct vec *old,
					   const char *name, const char *directories)
{
	VEC_FOREACH (struct mounts_node *, each, old) {
		struct mounts_node *node = *each;
		if (node != NULL && strcmp(node->name, name) == 0 &&
		    strcmp(node->directories, directories) == 0) {
			*each = NULL;
			return node;
		}
	}
	struct mounts_node *node = xcalloc(1, sizeof(*node));
	node->name = xstrdup(name);
	node->directories = xstrdup(directories);
	node->sudo = asked->source.sudo;
	return node;
}

static void mounts_follow_list(struct mounts_asked *asked)
{
	struct vec old = asked->nodes;
	asked->nodes = (struct vec){ 0 };
	for (size_t i = 0; i < asked->list.count;) {
		struct bytes directories = { 0 };
		const char *name = asked->list.items[i].node;
		for (size_t end = mounts_node_end(&asked->list, i); i < end; i++)
			bytes_printf(&directories, "%s%s", directories.len > 0 ? "\n" : "",
				     asked->list.items[i].directory);
		struct mounts_node *node = mounts_get_node(asked, &old, name, directories.data);
		VEC_PUSH(&asked->nodes, struct mounts_node *, node);
		bytes_done(&directories);
	}
	mounts_free_nodes(&old);
}

static void mounts_follow(void *user, const struct snapshot *snapshot)
{
	struct mounts_asked *asked = user;
	const struct snapshot_source *source =
		snapshot_source_find(snapshot, asked->source.name, 0);
	if (asked->recorded != NULL || source == NULL || source->section == NULL ||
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
	mounts_ask_due(asked);
	if (mounts_renew(asked))
		asked->asker.changed(asked->asker.user);
}

struct mounts_asked *mounts_new(const struct source *pacemaker, const char *recorded,
				const struct poller_options *options)
{
	const struct collector *collector = collector_for(SECTION_MOUNTS);
	if (recorded == NULL && !source_is_live(pacemaker))
		return NULL;
	struct mounts_asked *asked = xcalloc(1, sizeof(*asked));
	follow_up_init(&asked->asker, options, mounts_take_answers, asked);
	asked->asker.polling.tap = (struct document_hook){ .document = NULL };
	asked->asker.polling.timeout_ms = options->once ? ONCE_TIMEOUT_MS : collector->timeout_ms;
	asked->source = *pacemaker;
	asked->tap = options->tap;
	asked->once = options->once;
	asked->is_interval_set = options->interval_ms >= 0;
	asked->interval_ms =
		options->interval_ms >= 0 ? options->interval_ms : collector->interval_ms;
	if (recorded == NULL)
		return asked;
	const struct discovered file = { .source = { .kind = SOURCE_FILE,
						     .section = SECTION_MOUNTS,
						     .name = "mounts",
						     .spec = recorded,
						     .target = recorded } };
	asked->recorded = poller_new(&file, &asked->asker.polling);
	return asked;
}

static void mounts_refresh(void *user)
{
	struct mounts_asked *asked = user;
	if (asked->recorded != NULL)
		poller_read(asked->recorded);
	VEC_FOREACH (struct mounts_node *, node, &asked->nodes)
		(*node)->due_ms = 0;
	mounts_ask_due(asked);
}

static bool mounts_tick(void *user, UNUSED const struct cluster *cluster)
{
	mounts_ask_due(user);
	return false;
}

static void mounts_publish(void *user, struct snapshot *snapshot)
{
	const struct mounts_asked *asked = user;
	struct section *section =
		asked->recorded != NULL ? poller_section(asked->recorded) : asked->section;
	snapshot->mounts = section == NULL ? NULL : section_ref(section);
}

static bool mounts_is_awaited(const void *user, UNUSED const struct snapshot *snapshot)
{
	const struct mounts_asked *asked = user;
	if (asked->given_up)
		return false;
	if (asked->recorded != NULL)
		return !poller_is_answered(asked->recorded) || timer_runs(&asked->asker.timer);
	VEC_FOREACH (struct mounts_node *const, node, &asked->nodes) {
		if (asked->once && (*node)->running)
			return true;
	}
	return false;
}

static void mounts_give_up(void *user, const char *reason)
{
	struct mounts_asked *asked = user;
	asked->given_up = true;
	VEC_FOREACH (struct mounts_node *, node, &asked->nodes) {
		if ((*node)->running)
			poller_give_up((*node)->poller, reason);
	}
}

const struct follow_up_kind mounts_follow_up = {
	.publish = mounts_publish,
	.follow = mounts_follow,
	.tick = mounts_tick,
	.refresh = mounts_refresh,
	.is_awaited = mounts_is_awaited,
	.give_up = mounts_give_up,
	.free = mounts_free,
};
