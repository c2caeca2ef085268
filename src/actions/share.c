/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the shared state, changes it, and writes it to several nodes. pacemaker-attrd has no atomic
 * update, so it then reads the state again, and starts over if another writer has undone that. */

#include "actions/share.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "actions/lock.h"
#include "actions/private_attribute.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/ask_daemon.h"
#include "engine/engine.h"
#include "model/action_note.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/note_field.h"
#include "model/problem.h"
#include "report/problems/author.h"

/* A node loses its attributes when it leaves, which is what a standby is usually for. */
#define COPIES 3

#define ROUNDS_MAX 3

struct share {
	struct share_options options;
	struct arena *arena;
	unsigned rounds;
	const char *value; /* of this round */
	const char *holders[COPIES];
	size_t holder_count;
	size_t written;
	struct request request;
	struct bytes answer;
	struct io_job *job;
	struct timer timer;
	struct error err;
};

static void share_finish(void *user)
{
	const struct share *share = user;
	share->options.done(share->options.user, text_if_empty(share->err.text, NULL));
}

/* It has failed if `err` is set. */
static void share_end(struct share *share)
{
	timer_start(share->options.io, &share->timer, 0, share_finish, share);
}

static void share_send(struct share *share, bool is_made, const struct io_callbacks *callbacks)
{
	bytes_reset(&share->answer);
	share->request.answer = &share->answer;
	share->request.timeout_ms = PRIVATE_ATTRIBUTE_TIMEOUT_MS;
	if (is_made)
		share->job =
			io_start(share->options.io, &share->request, callbacks, share, &share->err);
	if (share->job == NULL)
		share_end(share);
}

/* Pacemaker's ACLs guard only the CIB, so pacemaker-attrd would take a read-only user's write. */
static bool share_is_allowed(struct share *share, const struct cluster *cluster)
{
	const struct engine *engine = share->options.engine;
	const struct source *source = engine_source(engine, SECTION_PACEMAKER, NULL);
	const bool is_root =
		source->host == NULL ? geteuid() == 0 : text_has_prefix(source->host, "root@");
	if (share->options.has_acted)
		return true;
	if (engine_is_read_only(engine))
		return error_set(&share->err, "holter is read-only");
	if (!ask_may_run(source, "attrd_updater", "holter-root-act"))
		return error_set(&share->err, "this login lacks the sudo role HOLTER_ACT");
	const bool may_have_acls = cluster->cib == NULL ||
				   value_true(cib_value(&cluster->cib->properties, "enable-acl"));
	return source->sudo || is_root || !may_have_acls ||
	       error_set(&share->err, "with Pacemaker's ACLs enabled, sharing needs sudo or root");
}

/* If somebody has created it without --private, each write would abort a transition. */
static bool share_is_private(struct share *share, const struct pacemaker *status)
{
	for (size_t i = 0; i < status->node_count; i++) {
		if (pcmk_attribute(&status->nodes[i], SHARED_STATE_ATTRIBUTE) != NULL)
			return error_set(&share->err, "the node attribute " SHARED_STATE_ATTRIBUTE
						      " is not private");
	}
	return true;
}

/* Adds the online nodes that have a copy, or that have none. Returns whether all have `value`. */
static bool share_add_holders(struct share *share, const struct pacemaker *status, bool has_copy,
			      const char *value)
{
	bool are_current = true;
	for (size_t i = 0; i < status->node_count && share->holder_count < COPIES; i++) {
		const struct pcmk_node *node = &status->nodes[i];
		const char *copy = note_field_find_value(&share->answer, node->name, share->arena);
		if (node->type > PCMK_NODE_MEMBER || node->online != TRI_TRUE ||
		    (copy != NULL) != has_copy)
			continue;
		share->holders[share->holder_count++] = arena_strdup(share->arena, node->name);
		are_current &= same_text(copy, value);
	}
	return are_current;
}

static void share_read(struct share *share);
static void share_on_written(void *user, const struct outcome *outcome);

static void share_write_next(struct share *share)
{
	static const struct io_callbacks callbacks = { .done = share_on_written };
	if (share->written == share->holder_count) {
		share_read(share);
		return;
	}
	share_send(share,
		   private_attribute_request(share->options.engine, SHARED_STATE_ATTRIBUTE,
					     share->value, share->holders[share->written++],
					     share->arena, &share->request, &share->err),
		   &callbacks);
}

static void share_on_written(void *user, const struct outcome *outcome)
{
	struct share *share = user;
	share->job = NULL;
	if (collector_outcome_check(outcome, 0, &share->err))
		share_write_next(share);
	else
		share_end(share);
}

/* Whether another tool has lifted all overrides of an entry, as far as this holter can tell. */
static bool share_is_lifted(const struct shared_entry *e, const struct world_cluster *wc,
			    struct arena *arena)
{
	const bool is_seen = strstr(e->settings, ACTION_NOTE_SERVER) == NULL
				     ? wc->cluster->cib != NULL
				     : wc->cluster->proxy_count > 0;
	if (e->kind != SHARED_OVERRIDE || !is_seen ||
	    e->until_ms + SHARED_STATE_LEARNING_MS > clock_wall_ms())
		return false;
	for (size_t i = 0; i < wc->problems->count; i++) {
		if (action_note_has(e->settings, "", author_setting(wc, i, arena)))
			return false;
	}
	return true;
}

static size_t share_measure(const struct shared_state *state, struct arena *arena)
{
	return strlen(shared_state_format(state, arena));
}

/* Only lifted overrides make way, the oldest first. An acknowledgment of many problems leaves half
 * of the free room to the other operators. */
static bool share_make_room(struct share *share, struct shared_state *next, size_t old_size)
{
	const struct world_cluster wc = engine_world(share->options.engine);
	const bool is_broad = share->options.change.added_count > 1;
	const size_t most =
		(SHARED_STATE_SIZE_MAX + (is_broad ? old_size : SHARED_STATE_SIZE_MAX)) / 2;
	size_t size = share_measure(next, share->arena);
	for (size_t i = next->count; size > most && i-- > 0;) {
		struct shared_entry *e = &next->entries[i];
		if (!share_is_lifted(e, &wc, share->arena))
			continue;
		memmove(e, e + 1, (--next->count - i) * sizeof(*e));
		size = share_measure(next, share->arena);
	}
	return size <= most ||
	       error_set(&share->err,
			 is_broad ? "too many problems at once; name one as CODE:SUBJECT"
				  : "the shared state is full; remove old acknowledgments "
				    "(holter ack --list)");
}

/* Sets the value and its holders. False if there is nothing to write, or with `err`. */
static bool share_plan_round(struct share *share)
{
	struct arena *arena = share->arena;
	const struct cluster *cluster = engine_cluster(share->options.engine);
	if (cluster->pacemaker == NULL)
		return error_set(&share->err, "Pacemaker is not responding");
	const char *newest = shared_state_find_newest(&share->answer, arena);
	const struct shared_state old = shared_state_parse(newest, arena);
	struct shared_state next =
		shared_state_apply(&old, &share->options.change, clock_wall_ms(), arena);
	const char *old_value = shared_state_format(&old, arena);
	const bool is_same = same_text(shared_state_format(&next, arena), old_value);
	const struct shared_entry *spared = shared_state_find_spared(&old, &share->options.change);
	if (is_same && spared != NULL)
		return error_set(&share->err,
				 "%s has acknowledged %s; to remove that, name it in full",
				 spared->user, spared->what);
	share->holder_count = share->written = 0;
	bool is_spread = share_add_holders(share, cluster->pacemaker, true, newest);
	is_spread &= share_add_holders(share, cluster->pacemaker, false, newest);
	/* An action also replaces the copies that were lost. */
	const bool heals = share->options.has_acted && !is_spread && old.count > 0;
	if (is_same && (share->rounds > 0 || !heals))
		return false;
	if (share->rounds++ == ROUNDS_MAX)
		return error_set(&share->err, "pacemaker-attrd did not keep it");
	next.revision++;
	if (!share_make_room(share, &next, strlen(old_value)))
		return false;
	share->value = shared_state_format(&next, arena);
	return share_is_allowed(share, cluster) && share_is_private(share, cluster->pacemaker);
}

static void share_on_read(void *user, const struct outcome *outcome)
{
	struct share *share = user;
	share->job = NULL;
	const bool is_read = strstr(outcome->stderr_text, ASK_NEVER_SET) != NULL ||
			     collector_outcome_check(outcome, 0, &share->err);
	if (is_read && share_plan_round(share))
		share_write_next(share);
	else
		share_end(share);
}

static void share_read(struct share *share)
{
	static const struct io_callbacks callbacks = { .done = share_on_read };
	static const char name_option[] = "--name=" SHARED_STATE_ATTRIBUTE;
	static const char *const argv[] = { "attrd_updater", "--query", "--all", name_option,
					    NULL };
	const struct source *source = engine_source(share->options.engine, SECTION_PACEMAKER, NULL);
	share_send(share,
		   ask_daemon(source, argv, share->arena, &share->answer, &share->request,
			      &share->err),
		   &callbacks);
}

struct share *share_begin(const struct share_options *options)
{
	struct share *share = xcalloc(1, sizeof(*share));
	share->options = *options;
	share->arena = arena_new();
	if (!action_lock_has_cluster(options->engine))
		error_set(&share->err, "sharing needs a running Pacemaker");
	else if (options->change.is_ahead)
		error_set(&share->err, "only an active problem can be shared");
	if (share->err.text[0] == '\0')
		share_read(share);
	else
		share_end(share);
	return share;
}

void share_free(struct share *share)
{
	if (share == NULL)
		return;
	io_cancel(share->job);
	timer_stop(&share->timer);
	bytes_done(&share->answer);
	arena_free(share->arena);
	free(share);
}
