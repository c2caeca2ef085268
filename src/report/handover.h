/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The handover to the next shift, as text, JSON (schema holter-handover/1, doc/formats/holter-report-1.md), CSV or HTML. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/error.h"
#include "base/vec.h"
#include "model/severity.h"

/* The parts in the order of the report: X(enumerator, word, title, text of an empty part, most items for people, command that
 * lists the others). */
#define HANDOVER_PARTS(X) \
	X(HANDOVER_WRONG, "problem", "Open problems", "No problems.", 12, "holter snapshot") \
	X(HANDOVER_LEFT, "left-behind", "Manual overrides", "None.", 8, "holter snapshot") \
	X(HANDOVER_DONE, "action", "Actions run with holter", "None.", 8, \
	  "holter handover --format=csv") \
	X(HANDOVER_HAPPENED, "event", "Events", "No events found.", 12, "holter events --since=")

#define X(id, ...) id,
enum handover_part { HANDOVER_PARTS(X) HANDOVER_PART_COUNT };
#undef X

struct handover_item {
	enum handover_part part;
	int64_t at_ms; /* -1: unknown */
	enum severity severity;
	enum severity shown; /* for people, if it is worse than `severity` */
	bool incident; /* HAPPENED: something went wrong */
	bool missed; /* … and people could not use something */
	const char *what; /* HAPPENED: text that is the same whenever this happens; NULL: `text` */
	const char *subject; /* NULL or "": none */
	bool named; /* `text` names the subject already: do not put it in front */
	const char *text;
	const char *by; /* the person who did it, or acknowledged it; NULL: none */
	int64_t until_ms; /* … until when; 0: no time */
};

/* Zero-initialise but for the first three. */
struct handover {
	const char *cluster;
	int64_t from_ms;
	int64_t to_ms;
	struct vec items; /* struct handover_item */
	struct vec notes; /* const char * */
	bool unknown[HANDOVER_PART_COUNT]; /* empty because the source could not be read */
	struct arena *arena;
	const char *journal_name; /* under which the cluster's actions are stored */
};

void handover_done(struct handover *handover);

/* Adds a copy of an item. */
void handover_add(struct handover *handover, const struct handover_item *item);

/* Adds a note about missing data. */
void handover_note(struct handover *handover, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Notes that a source did not answer in this time, or with NULL that nothing was recorded; ignores time outside of the
 * handover. `reason` may be NULL. */
void handover_silence(struct handover *handover, const char *source, const char *reason,
		      int64_t from_ms, int64_t to_ms);

/* Writes it as report_write() does. */
bool handover_write(const struct handover *handover, const char *format, FILE *out,
		    struct error *err);
