/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the overview at two sizes, the wall, `status` and the web page, and reads them as an
 * operator would, to find a frame that contradicts itself. See tests/stories/README.md. */

#pragma once

#include <stdio.h>
#include <string.h>

#include "model/world.h"

/* X(name, what a violation means) */
#define FRAME_INVARIANTS(X) \
	X(marked, "a failing service looks healthy") \
	X(folded, "the failing rows and their fold do not add up to the headline's count") \
	X(broken, "what the headline calls broken looks healthy") \
	X(ordered, "a failing service is listed below a healthy one") \
	X(relevant, "a log line is not about its problem") \
	X(steady, "rows trade places, although nothing has got worse") \
	X(aged, "an age is not that of its statement, or the outputs disagree on it") \
	X(apart, "two outages are summed up as one, or one is missing") \
	X(calm, "a row is critical, but the status is not") \
	X(mixed, "a critical line has good news") \
	X(brief, "a card has more than nine lines, or one line twice") \
	X(named, "a node has two names, a long one or none, or a command has a short one") \
	X(own, "holter's own trouble is worded as a fault of the cluster, or the reverse")

#define X(name, meaning) FRAME_##name,
enum frame_invariant { FRAME_INVARIANTS(X) FRAME_INVARIANT_COUNT };
#undef X

enum frames_form {
	FRAMES_NONE = 0,
	FRAMES_CHECK, /* prints the first frame that violates each invariant */
	FRAMES_SHOW, /* also the small overview, whenever its headline or its marks change */
};

/* One picture, as text. */
struct frame {
	const char *title;
	const char *text;
	bool has_grid; /* else it is `status`, which has tables, or the page, which has tiles */
};

/* The frames of one moment. */
enum { FRAME_OF_SMALL, FRAME_OF_LARGE, FRAME_OF_WALL, FRAME_OF_STATUS, FRAME_OF_PAGE };

/* What a frame shows under one name. */
struct frame_row {
	int line; /* of the first row with the worst mark; -1: there is none */
	enum mark mark;
	const char *text; /* the frame from that line on */
	bool is_failing;
};

/* Later services are not followed from frame to frame. */
#define FRAMES_SERVICES_MOST 32

/* Whether the last frame showed something, and until when any did; 0: never. */
struct frames_period {
	bool holds;
	int64_t last_ms;
};

/* What frames_ages.c remembers of the earlier frames. */
struct frames_ages {
	char statement[400];
	int64_t stated_ms;
	struct frames_period up[FRAMES_SERVICES_MOST];
	struct frames_period served[FRAMES_SERVICES_MOST];
	struct frames_period hit; /* any service */
	unsigned outage_count;
	int64_t outage_ms; /* when the last one may have begun */
	bool is_counted; /* a tile has shown it */
	int64_t longest_ms;
	bool has_missed; /* the beginning of one */
};

#define FRAMES_FOREACH_LINE(line, frame) \
	for (const char *line = (frame)->text; *(line) != '\0'; (line) = strchr(line, '\n') + 1)

/* Zero-initialize, and set the first two. */
struct frames {
	FILE *out;
	enum frames_form form;
	unsigned violated; /* a bit for each invariant */
	struct screen *overviews[2];
	struct board *wall;
	struct frames_ages ages;
	struct frame_row
		rows[FRAMES_SERVICES_MOST]; /* of the last large overview; their text is gone */
	uint64_t places; /* a digest of the incidents that those were ordered by */
	uint64_t drawn; /* a digest of what the last frames were drawn from */
	int64_t alarm_ms; /* when it last rose; -1: all is well; 0: it was never seen to be */
};

void frames_look(struct frames *frames, const struct world *world);
void frames_done(struct frames *frames);

/* frames_logs.c: the lines that holter has read for all problems. */
size_t frames_logs_count(const struct problems *problems);

/* Whether a frame violates `relevant`. */
bool frames_logs_has_unrelated(struct frames *frames, const struct frame *frame,
			       const struct world_cluster *wc);

/* frames_names.c: returns the violated ones of `named` and `own`, as bits. */
unsigned frames_names_check(const struct frame *frame, const struct world_cluster *wc);

/* What an operator would call a node. */
#define FRAMES_NAME_SIZE 100
void frames_names_expect(const char *node, char out[static FRAMES_NAME_SIZE]);

/* Skips a line's cursor and sign. A line without a sign is healthy. */
const char *frames_read_sign(const char *line, enum mark *mark);

/* Whether a row or a tile gives a service's outage as its state. */
bool frames_says_outage(const char *line);

struct frame_row frames_find_row(const struct frame *frame, const char *name);

/* frames_page.c: the text of a web page, up to its first folded part. */
const char *frames_page_read(const char *html, struct arena *arena);

/* frames_ages.c: returns the violated ones of `aged` and `apart`, as bits. */
unsigned frames_ages_check(struct frames_ages *ages, const struct frame *all,
			   const struct world *world, struct arena *arena);
