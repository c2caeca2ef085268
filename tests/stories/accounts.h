/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each output of holter says about the incidents of a messy story, in one form. It judges
 * nothing. Times are seconds of the story. */

#pragma once

#include <jansson.h>

#include "base/bytes.h"
#include "stories/story.h"

#define ACCOUNTS_MAX        256
#define ACCOUNT_SERVICES    2
#define ACCOUNT_TEXT_SIZE   400
#define ACCOUNT_SCREEN_SIZE 16384

/* X(enumerator, name) */
#define ACCOUNT_OUTPUTS(X) \
	X(OUTPUT_CARD, "card") \
	X(OUTPUT_EVENTS, "Events") \
	X(OUTPUT_NEW_EVENTS, "new Events") /* of a holter that starts on the history */ \
	X(OUTPUT_INCIDENT, "incident") \
	X(OUTPUT_REPORT, "report") \
	X(OUTPUT_HANDOVER, "handover") \
	X(OUTPUT_OUTAGES, "report's outages") /* an account for each, which is no incident */ \
	/* These have only some of the incidents. */ \
	X(OUTPUT_HOOK, "hook") /* the last message about each */ \
	X(OUTPUT_REPLAY, "replay")

#define X(id, name) id,
enum account_output { ACCOUNT_OUTPUTS(X) OUTPUT_COUNT };
#undef X

enum account_fact { FACT_FENCING, FACT_FAILED_STOP, FACT_ACTION, FACT_COUNT };

/* One incident in one output, or a row that belongs to none. */
struct account {
	enum account_output output;
	bool is_incident;
	char id[100], code[40]; /* empty if the output has none */
	char text[ACCOUNT_TEXT_SIZE];
	int from_s;
	int64_t down_ms[ACCOUNT_SERVICES];
	bool is_at_most;
	int outages; /* how many a card has added up */
	int64_t stated_ms; /* the longest outage in the text */
	int64_t requests; /* that failed */
	bool is_at_least;
	int facts[FACT_COUNT];
	bool opens_another; /* `incident` with its time */
};

/* A service's row in the report, and its tile on the new holter's page. */
struct account_totals {
	int64_t up_ms, unknown_ms, requests;
	int64_t least_requests, most_requests; /* the bounds that the report states */
	int64_t tile_ms; /* the longest outage */
};

struct account_replay {
	int at_s;
	char status[ACCOUNT_TEXT_SIZE]; /* its first line */
};

struct accounts {
	const struct story *story;
	struct account items[ACCOUNTS_MAX];
	int count;
	struct account_totals totals[ACCOUNT_SERVICES];
	struct account_replay replays[STORY_CHAPTERS_MAX];
	char overview[ACCOUNT_SCREEN_SIZE], page[ACCOUNT_SCREEN_SIZE]; /* at the end */
};

#define ACCOUNTS_FOREACH(it, all) \
	for (const struct account *it = (all)->items; (it) < (all)->items + (all)->count; (it)++)

struct world;

/* Reads the cards. Call it each second, since a restart of holter forgets them. */
void accounts_watch(struct accounts *all, enum account_output output, const struct world *world);

void accounts_read_message(struct accounts *all, const json_t *message);

/* Call it at the end of the story. */
void accounts_read_console(struct accounts *all, const struct world *world, bool is_new);

/* Appends the output of a command on the recording. Either word may be NULL, the last one first. */
typedef void (*accounts_asker)(const char *command, const char *first, const char *second,
			       struct bytes *out);

void accounts_read_recording(struct accounts *all, accounts_asker ask);

/* Whether a text gives an outage this length, to the second. */
bool accounts_has_figure(const char *text, int64_t ms);

const char *accounts_output_name(enum account_output output);
void accounts_print(const struct accounts *all);
