/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks whom a frame names: each node by one name, and holter for its own trouble. */

#include "tapes/frames.h"

#include <ctype.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/host.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/bundle.h"
#include "model/live_incident.h"
#include "report/problems/problem_card.h"

/* The sites of stories and tapes differ in their first labels, and may have one of these prefixes. */
static const char *const prefixes[] = { "ams-ops-", "fra-prod-", "overcloud-" };

void frames_names_expect(const char *node, char out[static FRAMES_NAME_SIZE])
{
	for (size_t i = 0; i < ARRAY_SIZE(prefixes); i++)
		node += text_has_prefix(node, prefixes[i]) ? strlen(prefixes[i]) : 0;
	const size_t len = isdigit((unsigned char)node[0]) ? strlen(node) : strcspn(node, ".");
	snprintf(out, FRAMES_NAME_SIZE, "%.*s", (int)len, node);
}

/* Only the words, each between blanks, so that neither wrapping nor punctuation matters. */
static const char *frames_names_words(const char *text, struct arena *arena)
{
	struct bytes words = { 0 };
	bytes_append_string(&words, " ");
	for (const unsigned char *c = (const unsigned char *)text_or(text, ""); *c != '\0'; c++) {
		if (*c < 0x80 && (isalnum(*c) || *c == '-' || *c == '_' || *c == '.'))
			bytes_append(&words, c, 1);
		else if (words.data[words.len - 1] != ' ')
			bytes_append_string(&words, " ");
	}
	if (words.data[words.len - 1] != ' ')
		bytes_append_string(&words, " ");
	return arena_take(arena, &words);
}

/* The words of each command that the problems' cards may have: const char *. */
static struct vec frames_names_commands(const struct world_cluster *wc, struct arena *arena)
{
	struct vec commands = { 0 };
	ITEM_FOREACH (item, wc->problems) {
		const struct problem_card card = problem_card(wc, &item, wc->world->now_ms, arena);
		VEC_PUSH(&commands, const char *, frames_names_words(card.command, arena));
		VEC_PUSH(&commands, const char *,
			 frames_names_words(card.otherwise_command, arena));
	}
	return commands;
}

/* "ssh HOST" and "ssh USER@HOST". `before` is the blank in front of the previous word, or NULL. */
static bool frames_names_follows_ssh(const char *words, const char *before)
{
	const size_t len = strlen(" ssh");
	return before != NULL &&
	       (text_has_prefix(before, " ssh ") ||
		(before >= words + len && text_has_prefix(before - len, " ssh ")));
}

/* Whether a long name occurs after a word that it follows in no command. */
static bool frames_names_has_long(const char *words, const char *name, const struct vec *commands,
				  struct arena *arena)
{
	const char *word = arena_printf(arena, " %s ", name);
	for (const char *at = words; (at = strstr(at, word)) != NULL; at++) {
		const char *before = memrchr(words, ' ', (size_t)(at - words));
		const char *pair = before == NULL ? word
						  : arena_printf(arena, "%.*s%s",
								 (int)(at - before), before, word);
		bool is_typed = frames_names_follows_ssh(words, before);
		VEC_FOREACH (const char *const, command, commands)
			is_typed |= strstr(*command, pair) != NULL;
		if (!is_typed)
			return true;
	}
	return false;
}

static bool frames_names_has_short_command(const char *words, const char *name, const char *brief,
					   const struct vec *commands, struct arena *arena)
{
	VEC_FOREACH (const char *const, command, commands) {
		const char *at = strstr(*command, arena_printf(arena, " %s ", name));
		if (at != NULL &&
		    strstr(words, arena_printf(arena, "%.*s %s ", (int)(at - *command), *command,
					       brief)) != NULL)
			return true;
	}
	return false;
}

static bool frames_names_misnames(const char *words, const char *name, const struct vec *commands,
				  struct arena *arena)
{
	char brief[FRAMES_NAME_SIZE];
	frames_names_expect(name, brief);
	return strcmp(name, brief) != 0 &&
	       (frames_names_has_long(words, name, commands, arena) ||
		frames_names_has_short_command(words, name, brief, commands, arena));
}

/* A changed setting shows its values as written: set to "NAME". */
static const char *frames_names_drop_values(const char *frame, struct arena *arena)
{
	char *text = arena_strdup(arena, frame);
	for (char *at = text; (at = strchr(at, '"')) != NULL; at++) {
		const size_t len = strcspn(at + 1, "\" \n");
		if (at[1 + len] == '"')
			memset(at, ' ', len + 2);
	}
	return text;
}

static bool frames_names_are_wrong(const struct frame *frame, const struct world_cluster *wc,
				   struct arena *arena)
{
	const char *words = frames_names_words(frames_names_drop_values(frame->text, arena), arena);
	struct vec commands = frames_names_commands(wc, arena);
	bool is_wrong = false;
	for (size_t i = 0; i < wc->cluster->node_count; i++) {
		const char *name = wc->cluster->nodes[i].name;
		char brief[FRAMES_NAME_SIZE];
		frames_names_expect(name, brief);
		is_wrong |= frames_names_misnames(words, name, &commands, arena);
		/* If two nodes shared a name, one would be missing. */
		is_wrong |= !frame->has_grid && !bundle_is_guest(&wc->cluster->nodes[i]) &&
			    strstr(words, frames_names_words(brief, arena)) == NULL;
	}
	/* Until a node has been read, a source has the name that it was given. */
	for (size_t i = 0; wc->cluster->node_count > 0 && i < wc->snapshot->source_count; i++) {
		const char *instance = wc->snapshot->sources[i].instance;
		is_wrong |= instance != NULL &&
			    frames_names_misnames(words, instance, &commands, arena);
	}
	for (size_t i = 0; i < wc->cluster->proxy_count; i++) {
		const struct cluster_proxy *proxy = &wc->cluster->proxies[i];
		if (proxy->row->type == HAP_SERVER && proxy->node != CLUSTER_NONE &&
		    host_is_same(proxy->row->name, wc->cluster->nodes[proxy->node].name))
			is_wrong |=
				frames_names_misnames(words, proxy->row->name, &commands, arena);
	}
	vec_done(&commands);
	return is_wrong;
}

static bool frames_names_is_own(const struct problem *problem)
{
	return text_is_choice("source-failed|source-stale|source-silent|cluster-unreachable|"
			      "permission-denied|configuration-unread|no-stats-socket",
			      problem->code) ||
	       text_has_prefix(problem->code, "holter-");
}

/* Whether nothing else is known to be wrong, or was so recently that a level is still held. */
static bool frames_names_has_only_own(const struct world_cluster *wc)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	for (size_t i = 0; i < wc->problems->count; i++) {
		if (!frames_names_is_own(&wc->problems->items[i]))
			return false;
	}
	for (size_t i = 0; i < all->open_count; i++) {
		if (!frames_names_is_own(&all->items[i].cause))
			return false;
	}
	return all->level_count == 0;
}

static bool frames_names_blames_source(const char *words, const struct world_cluster *wc,
				       struct arena *arena)
{
	static const char *const verbs[] = { "failed",   "cannot", "has not",
					     "does not", "is not", "is back" };
	/* In the table of sources, "failed" is the released state of a poll. */
	const char *table = strstr(words, " SOURCE STATE ");
	if (table != NULL)
		words = arena_strndup(arena, words, (size_t)(table - words) + 1);
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		char name[FRAMES_NAME_SIZE];
		frames_names_expect(text_or(source->instance, source->name), name);
		for (size_t k = 0; k < ARRAY_SIZE(verbs); k++) {
			if (strstr(words, arena_printf(arena, " %s%s %s ",
						       source->instance == NULL ? "" : "haproxy ",
						       name, verbs[k])) != NULL)
				return true;
		}
	}
	return false;
}

static bool frames_names_marks_row(const struct frame *frame, const struct world_cluster *wc,
				   struct arena *arena)
{
	const struct cluster *c = wc->cluster;
	for (size_t i = 0; i < c->node_count + c->service_count; i++) {
		char name[FRAMES_NAME_SIZE];
		frames_names_expect(i < c->node_count ? c->nodes[i].name
						      : c->services[i - c->node_count].name,
				    name);
		if (strstr(frame->text, arena_printf(arena, "✗ %s  ", name)) != NULL)
			return true;
	}
	return false;
}

static bool frames_names_confuses_subject(const struct frame *frame, const struct world_cluster *wc,
					  struct arena *arena)
{
	const struct live_incident *first = live_incident_first(wc->problems);
	const char *words = frames_names_words(frame->text, arena);
	const char *state = strstr(words, " CRITICAL ");
	if (first == NULL)
		return false;
	if (!frames_names_is_own(&first->cause))
		return text_has_prefix(frame->title, "overview") && state != NULL &&
		       text_has_prefix(state, " CRITICAL holter ");
	/* The host itself has reported that its HAProxy is stopped. */
	if (!frames_names_has_only_own(wc) || strstr(words, " is not running ") != NULL)
		return false;
	if (strstr(words, " the cluster is ") != NULL)
		return true;
	/* The wall may have it only in block letters. */
	const bool names_holter =
		strcmp(frame->title, "wall") == 0 || strstr(words, " holter cannot ") != NULL ||
		strstr(words, " holter has ") != NULL || strstr(words, " holter is ") != NULL;
	return !names_holter || (frame->has_grid && (frames_names_blames_source(words, wc, arena) ||
						     frames_names_marks_row(frame, wc, arena)));
}

unsigned frames_names_check(const struct frame *frame, const struct world_cluster *wc)
{
	struct arena *arena = arena_new();
	const unsigned violated =
		(unsigned)frames_names_are_wrong(frame, wc, arena) << FRAME_named |
		(unsigned)frames_names_confuses_subject(frame, wc, arena) << FRAME_own;
	arena_free(arena);
	return violated;
}
