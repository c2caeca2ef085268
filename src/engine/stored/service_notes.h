/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notes which unit or container listens on which port of a node, because the node no longer shows that when nothing listens.
 * The notes are kept for each cluster in the state folder, in the file "services-CLUSTER" (doc/formats/holter-services-1.md). */

#pragma once

#include <stdint.h>

#include "model/units/services.h"

struct service_notes;

struct service_note {
	const char *node;
	const char *address; /* ADDRESS:PORT; of one that listens on all addresses "*:PORT" */
	int64_t seen_ms; /* wall clock: when it was last seen there */
	const char *unit; /* "": none, as all below */
	const char *container;
	const char *engine;
	struct service_words logs;
};

/* Reads the notes on a cluster: the user's own, and those of the service that records it if this user may read them.
 * Ignores files that cannot be read. */
struct service_notes *service_notes_new(const char *cluster);
void service_notes_free(struct service_notes *notes); /* NULL is fine */

/* The service that listened on ADDRESS:PORT of a node; NULL: not known. */
const struct service_note *service_notes_find(const struct service_notes *notes, const char *node,
					      const char *address);

/* Notes the services that listen on a node now. Writes the file only if something is new, or the last note is a day old. */
void service_notes_take(struct service_notes *notes, const char *node,
			const struct node_services *services, int64_t now_ms);
