/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The record of one play of a story: the truth, and what holter showed and sent. It is in shared
 * memory, because each run of holter is a process of its own. */

#pragma once

#include "model/severity.h"
#include "stories/accounts.h"
#include "stories/plant.h"

#define TRACE_TEXT_SIZE    200
#define TRACE_MESSAGES_MAX 10000

/* The sources are the balancers, and then this one. */
#define TRACE_PACEMAKER STORY_BALANCERS
#define TRACE_SOURCES   (STORY_BALANCERS + 1)

struct world_cluster;

/* The state at the end of a second. Services, sources and kinds of events are bit sets. */
struct trace_second {
	uint32_t kinds;
	uint32_t readable; /* the sources that would respond to a running holter */
	uint32_t read; /* those that did */
	bool has_screen; /* holter is running, and has a status */
	enum severity status; /* a notice is OK */
	uint32_t failing; /* the services that any incident lists */
	uint32_t outage; /* those that it lists as critical */
	uint32_t listed; /* those of the headline's incident */
	uint32_t recovering; /* those that any headline calls so */
	bool has_good_news; /* in any headline */
	uint64_t digest; /* of the incidents and their root problems */
	char headline[TRACE_TEXT_SIZE];
};

enum trace_what { TRACE_BEGIN, TRACE_WORSE, TRACE_END };

struct trace_message {
	int at_s;
	int queued_s; /* earlier than `at_s` if it has waited for a restart */
	enum trace_what what;
	enum severity severity;
	uint32_t services;
	uint32_t outage; /* those of them that were critical on the screen */
	char key[TRACE_TEXT_SIZE]; /* "CODE:SUBJECT" */
	char text[TRACE_TEXT_SIZE];
	const struct trace_message *previous, *next; /* with this key, or NULL */
};

struct trace {
	const struct story *story;
	struct plant plant;
	struct accounts accounts; /* of a messy story */
	bool has_crashed;
	bool has_wrong_frame; /* it has been printed */
	int length_s;
	int route; /* by which holter reads the cluster */
	struct trace_second *seconds;
	struct truth *truths;
	uint32_t notifier_outage; /* the services that were critical at its last look */
	int message_count;
	int open_count; /* begins less ends */
	struct trace_message messages[TRACE_MESSAGES_MAX];
};

struct trace *trace_new(const struct story *story);
void trace_free(struct trace *trace); /* NULL is fine */

static inline struct truth *trace_truth(const struct trace *trace, int at_s, int service)
{
	return &trace->truths[at_s * trace->story->service_count + service];
}

/* The services that any incident lists as critical. */
uint32_t trace_find_outage(const struct trace *trace, const struct world_cluster *wc);

/* Whether a text says that something has become better. */
bool trace_is_good_news(const char *text);

/* Both add to the second that is being played, which is `length_s`. */
void trace_add_screen(struct trace *trace, const struct world_cluster *wc);
void trace_add_message(struct trace *trace, const char *json, size_t len);

/* Prints the story, and each change of the truth and the screen, with the messages. */
void trace_print(const struct trace *trace);
