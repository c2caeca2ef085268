/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The oracle of the messy stories. It compares the outputs with each other and with the clients'
 * log, and knows nothing of how holter decides. See README.md. */

#pragma once

#include "stories/trace.h"

/* X(name, what a violation means) */
#define CROSSCHECKS(X) \
	/* Every output has the same figures, and none agrees by saying nothing. */ \
	X(duration, "two outputs give an outage different lengths") \
	X(start, "two outputs give an incident different starts") \
	X(requests, "two outputs count different failed requests") \
	X(identity, "the recording gives an incident another id or cause") \
	X(shown, "a screen or a text lacks the figure") \
	/* They are those of the clients' log. */ \
	X(shortened, "an outage was longer than holter says") \
	X(lengthened, "an outage was shorter than holter says") \
	X(miscounted, "the clients lost another number of requests") \
	/* One fault is one incident, and two are two. */ \
	X(split, "one fault is several incidents") \
	X(hidden, "a fault has no incident of its own") \
	/* Each fact appears once, in its incident, and no other does. */ \
	X(fencing, "a fencing is missing from its incident") \
	X(stop, "a failed stop is missing from its incident") \
	X(action, "an action is missing, or not in the incident that it caused") \
	X(invented, "a fact appears twice, or never happened") \
	/* What no source covered is not green, and the rest is not unknown. */ \
	X(green, "an outage, or a time that no source covered, looks healthy") \
	X(unknown, "a time that the sources covered is unknown")

/* Prints the first violation of each invariant in each chapter. Returns whether there is none. */
bool crosscheck_run(const struct trace *trace);
