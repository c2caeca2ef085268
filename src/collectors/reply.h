/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The answer of one of Pacemaker's tools to a question, as it arrives: XML, or of a version that knows none
 * lines for a person. Which of them it is, its first byte says. What the collectors on demand have in common. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"
#include "base/error.h"
#include "base/io/request.h"
#include "base/vec.h"
#include "base/xml/reader.h"
#include "collectors/source.h"
#include "model/why.h"

struct arena;
struct intern;
struct reply;

/* Names of elements and attributes that are read: X(symbol, name). */
#define REPLY_WORDS(X) \
	X(REPLY_ALLOCATIONS, "allocations") \
	X(REPLY_ALLOCATIONS_UTILIZATIONS, "allocations_utilizations") \
	X(REPLY_CHECK, "check") \
	X(REPLY_CONSTRAINTS, "constraints") \
	X(REPLY_ERROR, "error") \
	X(REPLY_ID, "id") \
	X(REPLY_LOCKED_TO, "locked-to") \
	X(REPLY_NODE, "node") \
	X(REPLY_NODE_ATTRIBUTE, "node-attribute") \
	X(REPLY_NODE_WEIGHT, "node_weight") \
	X(REPLY_PROMOTABLE, "promotable") \
	X(REPLY_PROMOTION_SCORE, "promotion_score") \
	X(REPLY_REASON, "reason") \
	X(REPLY_REMAIN_STOPPED, "remain_stopped") \
	X(REPLY_RSC, "rsc") \
	X(REPLY_RSC_COLOCATION, "rsc_colocation") \
	X(REPLY_RSC_LOCATION, "rsc_location") \
	X(REPLY_RSC_ROLE, "rsc-role") \
	X(REPLY_RUNNING, "running") \
	X(REPLY_SCORE, "score") \
	X(REPLY_UNHEALTHY, "unhealthy") \
	X(REPLY_UNMANAGED, "unmanaged") \
	X(REPLY_WITH_RSC, "with-rsc") \
	X(REPLY_WITH_RSC_ROLE, "with-rsc-role")

#define X(id, name) id,
enum reply_word { REPLY_WORDS(X) REPLY_WORD_COUNT };
#undef X

struct reply_kind {
	/* An element begins: its attributes are got by reply_text() and reply_tri(). True: by this one the
	 * answer is known to be one. */
	bool (*element)(struct reply *reply, int word);
	/* A line of text, without its end. True as above. */
	bool (*line)(struct reply *reply, const char *line);
	bool may_be_empty; /* text: that nothing was printed is an answer */
};

/* The dialects: versions that know no XML are asked again without it. */
enum { REPLY_XML = 0, REPLY_LINES };

/* The first member of its parser, since that is what reply_feed() gets. */
struct reply {
	const struct reply_kind *kind;
	void *user; /* of the kind's functions */
	const struct source *source;
	const char *tool; /* for messages */
	struct arena *arena; /* of the section */
	struct intern *intern;
	struct xml_reader *reader;
	struct bytes line; /* of text, as far as it has come */
	struct bytes said; /* what the tool says in its XML of an error */
	struct vec lines; /* const char *: kept by reply_keep() */
	struct error error; /* of what is no XML */
	bool begun; /* the first byte that is no blank has come */
	bool is_text;
	bool in_error;
	bool failed;
	bool known;
};

/* Begins. The answer is embedded in its owner's struct, which must not move. */
void reply_init(struct reply *reply, const struct reply_kind *kind, void *user,
		const struct source *source, const char *tool);

/* For a collector's parse_feed and next_dialect. */
bool reply_feed(void *reply, const char *data, size_t len, struct error *err);
int reply_next_dialect(const struct source *source, const struct outcome *outcomes, size_t count);

/* Says that the tool has ended. False with `err` where this was no answer. */
bool reply_end(struct reply *reply, const struct outcome *outcome, struct error *err);

/* Frees what it has; its arena too where that was not taken, by setting it to NULL. */
void reply_done(struct reply *reply);

/* An attribute of the element that begins: a copy in the arena, or NULL; true, false or not known. */
const char *reply_text(struct reply *reply, enum reply_word word);
struct slice reply_slice(const struct reply *reply, enum reply_word word);
int8_t reply_tri(const struct reply *reply, enum reply_word word);

/* Keeps a copy of a line; the second gives all that were kept to the arena. */
void reply_keep(struct reply *reply, const char *line);
struct why_lines reply_lines(struct reply *reply);
