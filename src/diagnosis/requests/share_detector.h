/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects a high share of failed requests.
 *
 * A generalized likelihood ratio test finds the last significant change in the share. The requests
 * since then are the segment, and its share sets the level. A level rises when chance cannot explain
 * that share and it has outlasted a burst. It falls when requests show a lower one. */

#pragma once

#include "diagnosis/requests/detector.h"

/* What else could have caused the failures. */
enum share_suspect {
	SHARE_CHANCE = 0,
	SHARE_NOTHING, /* one server fails all of its requests, and its peers do not */
	SHARE_CRAWLER, /* they are the application's own error responses */
	SHARE_SCAN, /* they match no route */
};

/* All zeros suit a backend in a running holter. */
struct share_rules {
	enum detector_pace pace;
	enum share_suspect suspect;
	double tolerated; /* the declared share at which a warning begins; 0: none */
	bool is_hanging; /* requests are still waiting, so successes prove no recovery */
	bool is_unproven; /* the requests may not have failed at all, so they raise at most a warning */
};

enum share_recovery {
	SHARE_RECOVERED = 0, /* the last alarm leaves no doubt, or there is a new one */
	SHARE_RECOVERING, /* requests succeed, but too few to rule out that a tenth still fail */
	SHARE_UNCLEAR, /* hardly any has succeeded */
	SHARE_RELAPSING, /* more than a tenth still fail */
};

struct share_state {
	struct detector_alarm alarm;
	int64_t high_ms; /* for which the share has been critical, across segments */
	int64_t relapse_ms; /* the brief pause between the last alarm and this one, or 0 */
	struct request_sum since; /* the requests since the last alarm, across segments */
	size_t count;
	struct request_sum slices[DETECTOR_SLICES]; /* the segment; similar neighbors are merged */
};

/* Zero-initialize it. */
struct share_detector {
	struct request_verdict verdict;
	struct share_state state DETECTOR_PRIVATE;
};

/* Takes the usual share from requests before the first increase, unless they show a fault. */
void share_detector_seed(struct share_detector *detector, struct request_sum before);

/* Adds the requests of one poll, even if there were none. Time that was not observed is left out. */
void share_detector_add(struct share_detector *detector, struct request_sum increase,
			const struct share_rules *rules);

/* Ends the segment and its alarm on other evidence, such as health checks. */
void share_detector_close(struct share_detector *detector);

/* The level of a single sample. */
enum severity share_detector_grade(struct request_sum usual, struct request_sum sample,
				   const struct share_rules *rules);

/* Whether the requests of one poll hint at a fault, even if they are too few for an alarm. */
bool share_detector_is_hint(struct request_sum usual, struct request_sum increase);

/* With little traffic, a lower share needs a minute or more to get a level of its own. This tells
 * what the requests since the last alarm show until then. */
enum share_recovery share_detector_judge_recovery(const struct share_detector *detector);

struct detector_record share_detector_save(const struct share_detector *detector);
void share_detector_restore(struct share_detector *detector, const struct detector_record *record);
