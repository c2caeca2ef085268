/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks what a configuration means. The review plans experiments; its caller runs them with Pacemaker's scheduler on a copy of the CIB, and
 * reports the status after each. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct pacemaker;
struct review;

struct experiment_attribute {
	const char *node;
	const char *name;
	const char *value;
};

/* What happens to the cluster. It lives as long as the review. */
struct experiment {
	const struct experiment_attribute *attributes; /* transient ones that are set */
	size_t attribute_count;
	const char *lost; /* a node that is lost and then rejoins, or NULL */
};

/* Whether the configuration has anything that an experiment could show. */
bool experiments_are_useful(struct review *review);

/* For a CIB without a status: the promotion scores that its agents would set. */
struct experiment experiments_first_scores(struct review *review);

/* Plans experiments for the cluster in this state, the most important first. Returns their number. */
size_t experiments_plan(struct review *review, const struct pacemaker *settled);

const struct experiment *experiments_get(const struct review *review, size_t i);

/* Notes the state in which an experiment has ended. */
void experiments_observe(struct review *review, size_t i, const struct pacemaker *settled);
