/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a node's report on the units and containers behind HAProxy's servers. */

#include "parsers/services.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/tri.h"
#include "model/units/service_wire.h"

#define SERVICES_MAX 1000
#define WORDS_MAX    256

enum { SHARES, STOPS, LOGS, LINES, ALIASES, WORDS_COUNT };

/* An answer that is being read. */
struct services_build {
	struct arena *arena;
	struct node_services *out;
	struct vec items; /* struct node_service */
	struct vec words[WORDS_COUNT]; /* const char *, in the order above */
	struct vec entries; /* struct excerpt_line */
};

static const char *const services_lists[WORDS_COUNT] = { "shares", "stops", "log", "line",
							 "alias" };

/* Moves the lists of the last service into the arena. */
static void services_end_item(struct services_build *b)
{
	if (b->items.count == 0)
		return;
	struct node_service *item = vec_last(&b->items, sizeof(*item));
	struct service_words *const lists[WORDS_COUNT] = { &item->shares, &item->stops, &item->logs,
							   &item->lines, &item->aliases };
	for (size_t i = 0; i < WORDS_COUNT; i++) {
		lists[i]->count = b->words[i].count;
		lists[i]->items = vec_move(&b->words[i], sizeof(const char *), b->arena);
	}
	item->entry_count = b->entries.count;
	item->entries = vec_move(&b->entries, sizeof(*item->entries), b->arena);
}

/* `value`: "MS TEXT" */
static void services_read_entry(struct services_build *b, char *value)
{
	int64_t at_ms;
	if (num_i64(strsep(&value, " "), 0, CLOCK_END_MS, &at_ms) && value != NULL &&
	    b->entries.count < WORDS_MAX)
		VEC_ADD(&b->entries, struct excerpt_line, at_ms, arena_strdup(b->arena, value));
}

/* The member that takes a key's value as it is; NULL for any other key. */
static const char **services_find_text(struct node_service *item, const char *key)
{
	const struct {
		const char *key;
		const char **text;
	} texts[] = {
		{ "unit", &item->unit },
		{ "container", &item->container },
		{ "engine", &item->engine },
		{ "resource", &item->resource },
		{ "taken", &item->intruder },
		{ "said", &item->log_reason },
		{ "firewall", &item->firewall_rule },
		{ "full", &item->full_mount },
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		if (strcmp(key, texts[i].key) == 0)
			return texts[i].text;
	}
	return NULL;
}

static void services_read_fact(struct services_build *b, struct node_service *item, const char *key,
			       char *value)
{
	for (size_t i = 0; i < WORDS_COUNT; i++) {
		if (strcmp(services_lists[i], key) == 0 && b->words[i].count < WORDS_MAX)
			VEC_PUSH(&b->words[i], const char *, arena_strdup(b->arena, value));
	}
	const char **const text = services_find_text(item, key);
	if (text != NULL) {
		*text = arena_strdup(b->arena, value);
	} else if (strcmp(key, "config") == 0 && value[0] == '/') {
		item->config = arena_strdup(b->arena, value);
	} else if (strcmp(key, "held") == 0) { /* "KIND NAME" */
		item->found = SERVICE_LISTENS;
		item->shared_unit = shared_unit_parse(strsep(&value, " "));
		item->held_by = arena_strdup(b->arena, text_or(value, "an unknown unit"));
	} else if (strcmp(key, "since") == 0) {
		num_i64(value, 0, CLOCK_END_MS, &item->since_ms);
	} else if (strcmp(key, "begun") == 0) {
		num_i64(value, 0, CLOCK_END_MS, &item->begun_ms);
	} else if (strcmp(key, "stopped") == 0) {
		int64_t at_ms;
		if (num_i64(value, 0, CLOCK_END_MS, &at_ms))
			stops_add(&item->stopped, at_ms);
	} else if (strcmp(key, "restarts") == 0) {
		num_i64(value, 0, CLOCK_END_MS, &item->restarts);
	} else if (strcmp(key, "state") == 0) { /* "ACTIVE SUB" */
		item->active = arena_strdup(b->arena, strsep(&value, " "));
		item->sub = arena_strdup(b->arena, value);
	} else if (strcmp(key, "result") == 0) { /* "WORD STATUS" */
		item->result = arena_strdup(b->arena, strsep(&value, " "));
		num_i64(value, 0, 255, &item->exit_status);
	}
}

/* `value`: "SUSPECT [SUBJECT]" */
static void services_read_suspect(struct services_build *b, struct node_service *item,
				  bool is_healthy, char *value)
{
	const char *word = strsep(&value, " ");
	for (enum reason_suspect i = 0; i < SUSPECT_COUNT; i++) {
		if (strcmp(word, reason_suspect_word(i)) != 0)
			continue;
		if (is_healthy)
			item->healthy |= 1U << i;
		else
			item->faults[i] = arena_strdup(b->arena, text_or(value, ""));
	}
}

/* `value`: "UUID SEQNO SAFE" */
static void services_read_galera(struct services_build *b, struct galera_state *state, char *value)
{
	const char *uuid = strsep(&value, " ");
	if (!num_i64(strsep(&value, " "), -1, INT64_MAX, &state->seqno) || value == NULL)
		return;
	state->uuid = arena_strdup(b->arena, uuid);
	state->is_safe = strcmp(value, "1") == 0;
}

/* Returns false unless the key is one whose value is "yes" or "no". */
static bool services_read_flag(struct node_service *item, const char *key, const char *value)
{
	const struct {
		const char *key;
		bool *flag;
	} flags[] = {
		{ "pacemaker", &item->pacemaker },   { "closed", &item->closed },
		{ "controlled", &item->controlled }, { "clustered", &item->clustered },
		{ "successor", &item->successor },   { "filtered", &item->filtered },
		{ "searched", &item->is_searched },  { "masked", &item->is_masked },
	};
	for (size_t i = 0; i < ARRAY_SIZE(flags); i++) {
		if (strcmp(key, flags[i].key) == 0) {
			*flags[i].flag = strcmp(value, "yes") == 0;
			return true;
		}
	}
	return false;
}

static void services_read_line(struct services_build *b, const char *key, char *value)
{
	if (strcmp(key, "root") == 0) {
		b->out->root = tri_of(strcmp(value, "yes") == 0);
		return;
	}
	if (strcmp(key, "service") == 0 && b->items.count < SERVICES_MAX) {
		services_end_item(b);
		struct node_service *item = vec_add(&b->items, sizeof(*item));
		item->address = arena_strdup(b->arena, value);
		item->exit_status = item->begun_ms = item->since_ms = item->restarts = -1;
		return;
	}
	if (b->items.count == 0)
		return;
	struct node_service *item = vec_last(&b->items, sizeof(*item));
	if (services_read_flag(item, key, value))
		return;
	if (strcmp(key, "found") == 0)
		item->found = strcmp(value, "listens") == 0 ? SERVICE_LISTENS
			      : strcmp(value, "noted") == 0 ? SERVICE_NOTED
							    : SERVICE_GUESSED;
	else if (strcmp(key, "galera") == 0)
		services_read_galera(b, &item->galera, value);
	else if (strcmp(key, "entry") == 0)
		services_read_entry(b, value);
	else if (text_is_choice("healthy|fault", key))
		services_read_suspect(b, item, strcmp(key, "healthy") == 0, value);
	else
		services_read_fact(b, item, key, value);
}

bool services_read(char *text, struct arena *arena, struct node_services *out, struct error *err)
{
	struct services_build b = { .arena = arena, .out = out };
	bool ended = false;
	*out = (struct node_services){ .root = TRI_UNKNOWN };
	/* The first line has the version, which only grows: new facts have new keys. */
	if (!text_has_prefix(text, SERVICE_WIRE_MAGIC " "))
		return error_set(err, "not holter-service-ask output");
	for (char *line; !ended && (line = strsep(&text, "\n")) != NULL;) {
		const char *key = strsep(&line, " ");
		ended = strcmp(key, "end") == 0;
		if (line != NULL)
			services_read_line(&b, key, line);
	}
	services_end_item(&b);
	out->count = b.items.count;
	out->items = vec_give(&b.items, sizeof(struct node_service), arena);
	for (size_t i = 0; i < WORDS_COUNT; i++)
		vec_done(&b.words[i]);
	vec_done(&b.entries);
	return ended || error_set(err, "the response was truncated");
}
