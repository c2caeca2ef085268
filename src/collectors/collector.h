/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A collector says where bytes come from and owns one pure parser that turns them into a section.
 * Adding one is one file and one row in list.h. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/error.h"
#include "base/io/request.h"
#include "collectors/source.h"
#include "model/snapshot.h"

struct arena;

/* A collector asks in at most this many requests, which run one after the other and whose answers
 * are fed to one parser (corosync has two tools). */
#define COLLECTOR_REQUESTS_MAX 3

/* Helpers that keep running say at least this often that they live and see. */
#define COLLECTOR_HEARTBEAT_MS 5000

/* The dialect of a single reading (has_single), before all others. */
#define COLLECTOR_SINGLE (-1)

/* What a line of a watching helper says. */
enum watch_news {
	WATCH_NOTHING = 0, /* nothing that this version knows */
	WATCH_BEGUN, /* from here on each change is told */
	WATCH_CHANGED,
	WATCH_LOST, /* changes go unseen until the next WATCH_BEGUN */
	WATCH_TOLD, /* what the source's answer is by now: see `told` */
	WATCH_UNSURE, /* only the source can tell its answer */
};

struct collector {
	const char *name; /* as in the options: "pacemaker" */
	enum section_kind section;
	int64_t interval_ms; /* between two readings */
	int64_t brisk_ms; /* while somebody looks at the source or something changes; 0: no other */
	int64_t cost; /* the source rests at least so many times what its last answer took; 0: twice */
	int64_t timeout_ms; /* of the first reading */
	size_t max_bytes;

	/* Called before each reading: fills `requests` (zeroed) and returns how many, or 0 with `err`
	 * where this source cannot be asked. Strings live in `arena` or in the source. */
	size_t (*request)(const struct source *source, struct arena *arena,
			  struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err);

	/* Called when a reading begins. Returns the parser, which owns what it needs; never NULL. */
	void *(*parse_begin)(const struct source *source);

	/* Called with each piece as it arrives, of any size. False with `err` where no more is wanted;
	 * the reading has then failed, and parse_end is still called once. */
	bool (*parse_feed)(void *parser, const char *data, size_t len, struct error *err);

	/* It reads XML: of a text that somebody has saved it gets only the documents (base/xml/found.h). */
	bool reads_xml;

	/* For a saved text without XML: parses each answer that is in it, and gives its section to `take`, with one reference. False if
	 * `take` returns that. NULL: the collector reads only XML. */
	bool (*parse_text)(const struct source *source, const struct bytes *text,
			   bool (*take)(void *user, struct section *section, struct error *err),
			   void *user, struct error *err);

	/* Called once, always, and frees the parser. `outcomes` has one outcome for each request, or is
	 * NULL where the reading was given up; the result is then NULL. Returns a section with one
	 * reference, or NULL with `err`; taken_wall_ms or zoneless_ms is set only where the document says it, else -1. */
	struct section *(*parse_end)(void *parser, const struct outcome *outcomes, size_t count,
				     struct error *err);

	/* Called before parse_end: takes a section of another kind that came beside the answer, with one reference; NULL: none did. NULL:
	 * nothing ever does. */
	struct section *(*parse_beside)(void *parser);

	/* Called after parse_end failed, with its outcomes: the next way of asking where the tool did not
	 * know the options of this one (source->dialect says which that was), else -1. The engine puts the
	 * number into its source and asks again at once, without counting a failure; it keeps the dialect
	 * from then on. NULL where there is one way only. */
	int (*next_dialect)(const struct source *source, const struct outcome *outcomes,
			    size_t count);

	/* If a watcher reads this source now: the dialect that uses the host's tools instead. Otherwise
	 * -1. NULL: no watcher ever does. */
	int (*tools_dialect)(const struct source *source);

	/* The failure that a helper's frame reports. NULL: no frame reports any. */
	enum fetch_failure (*classify_frame)(const char *data, size_t len);

	/* Whether a single reading can ask this source in a quicker way first: in dialect COLLECTOR_SINGLE. NULL: it cannot. */
	bool (*has_single)(const struct source *source);

	/* Whether `request` can ask this source for less where source->quick is set, which is never at first; and what
	 * is called then with the answer and the last that was whole, which the answer keeps a reference to: it puts
	 * in what is missing. NULL, both: no source of this collector's can. */
	bool (*has_quick)(const struct source *source);
	void (*complete)(struct section *quick, struct section *whole);

	/* A helper that tells when this source changes, so that it need not be asked again and again: fills
	 * in its argv and env where `request` is not NULL. False where this source has none. NULL: no source has. */
	bool (*watch)(const struct source *source, struct arena *arena, struct request *request);

	/* Reads what that helper prints. WATCH_LOST puts the reason into `why`. */
	enum watch_news (*watch_news)(const char *data, size_t len, struct error *why);

	/* The section of what it prints as WATCH_TOLD; NULL where that cannot be read. NULL: it never does. */
	struct section *(*told)(const struct source *source, const char *data, size_t len);

	/* Makes a section of that and of what only the source itself tells, as its last whole answer had it. It keeps
	 * references to both. NULL where that answer is too old to go with it: the next one is waited for. */
	struct section *(*join_told)(struct section *told, struct section *whole);

	/* Whether the source answers the same as was told; else `how` has both answers. */
	bool (*confirms_told)(const struct section *told, const struct section *whole,
			      struct error *how);

	/* Whether something goes on, by what this section says, of which that helper does not tell each step: the source
	 * is then asked as if there were none. NULL: never. */
	bool (*goes_on_untold)(const struct section *section);
};

/* The table of list.h, in list.c. */
extern const struct collector *const collectors[];
extern const size_t collector_count;

/* The collector of this section kind. Never NULL. */
const struct collector *collector_for(enum section_kind kind);

/* For who reads an answer as a whole: parse_begin and parse_feed gather it, and parse_end frees it. */
struct whole_answer {
	const struct source *source;
	struct bytes text;
};

void *whole_answer_begin(const struct source *source);
bool whole_answer_feed(void *answer, const char *data, size_t len, struct error *err);
void whole_answer_free(struct whole_answer *answer);

/* document.c: parses one whole document in memory: for tests and fuzzers. `outcome` NULL: a command that exited 0. */
struct section *collector_parse(const struct collector *collector, const struct source *source,
				const char *data, size_t len, const struct outcome *outcome,
				struct error *err);

/* The words for an outcome whose transport failed or whose child ended badly: "timed out after 10 s",
 * "exit status 102: WORDS OF ITS STANDARD ERROR" (a caller puts the tool's name in front). False and
 * `err` where there is something to say; true otherwise. Exit statuses up to `max_status` are fine. */
bool collector_outcome_check(const struct outcome *outcome, int max_status, struct error *err);

/* Whether the shell that was to run a tool did not find it. Sets `err` then. */
bool collector_tool_is_missing(const char *tool, const struct outcome *outcome, struct error *err);

/* True where a tool of Pacemaker's ended because it does not know an option: an older one than its caller
 * thought. */
bool collector_option_refused(const struct outcome *outcome);

/* Why a request to a source failed, by its exit status and the messages of the tools. */
enum fetch_failure collector_classify(const struct source *source, const struct request *request,
				      const struct outcome *outcome);

/* What is missing, to be put behind the words of a tool of Pacemaker's that was not permitted; "" where that is not why it
 * ended. */
const char *collector_rights_hint(const struct outcome *outcome, const char *words);
