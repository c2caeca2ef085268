/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads what happened before the first poll, as far as the diagnosis needs it: events, saved
 * versions of the CIB, and reasons that were only logged. `pacemaker` is the source to ask; nothing
 * is read if it is NULL. */

#pragma once

#include "config/cluster.h"
#include "engine/joiner.h"

struct recall;

struct recall_options {
	struct query_scheduler *scheduler;
	const struct cluster_settings *settings;
	struct joiner *joiner; /* gets what is found, and judges again */
	void (*changed)(void *user);
	void *user;

	/* As in struct engine_options: */
	bool once;
	bool is_one_shot;
	bool recalls;
	bool keeps_watched;
	bool patient;
	bool explains_fencing;
};

struct recall *recall_new(const struct recall_options *options);
void recall_free(struct recall *recall);

/* Reads the earlier events once: from `recording`, or else from the nodes and from what consoles
 * have watched. */
void recall_events(struct recall *recall, const struct source *pacemaker, const char *recording);

/* The same after a poll, since logs that are read before it would lack the last change that it
 * shows. If nobody answered, as before the network is up, they are read again with the status. */
void recall_after_poll(struct recall *recall, const struct source *pacemaker, bool has_status);

/* Reads the changes and fencings to which a current problem may be due. */
void recall_causes(struct recall *recall, const struct source *pacemaker);

/* Looks in the logs for the reasons of current failures. */
void recall_reasons(struct recall *recall, const struct source *pacemaker);

/* Adds the events that the joiner does not keep. */
void recall_show(const struct recall *recall, struct world_cluster *world);
