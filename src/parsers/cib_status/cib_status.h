/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes the status of a cluster from its CIB alone, with the content of crm_mon's, without Pacemaker's tools. Pure:
 * bytes in, model out. Time and memory grow with the document. If it has too little information, states are unknown
 * (TRI_UNKNOWN, PCMK_ROLE_UNKNOWN) and never guessed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct arena;
struct cib_status;
struct histories;
struct pacemaker;
struct _xmlNode;

/* Facts about a status that the model does not have. */
struct cib_status_verdict {
	int64_t now_ms; /* the time for which the status was computed */
	int64_t version[3]; /* admin_epoch, epoch and num_updates; -1: missing */
	size_t doubtful; /* number of nodes and resources of unknown state */
	size_t repaired; /* number of characters that are invalid XML and were repaired */
	/* no node has a status: Pacemaker's own file has only the configuration */
	bool has_no_status;
	bool is_unknown_schema; /* of a later Pacemaker than this knows: all states are unknown */
	bool has_doubtful_bans; /* it is unknown whether some location constraints apply */
};

struct cib_status *cib_status_new(void);
void cib_status_free(struct cib_status *status); /* NULL is fine */

/* Reads a piece of any size. False with `err` if this is no CIB. */
bool cib_status_feed(struct cib_status *status, const char *data, size_t len, struct error *err);

/* As document_reader_walk(). */
bool cib_status_walk(struct cib_status *status, const struct _xmlNode *cib,
		     const struct histories *histories, struct error *err);

/* Ends the document and returns the model in `arena`, or NULL with `err`. Whatever has expired by `now_ms` is ignored; CLOCK_UNKNOWN: by
 * the document's own time, which is right for a saved one. */
struct pacemaker *cib_status_end(struct cib_status *status, int64_t now_ms, struct arena *arena,
				 struct cib_status_verdict *verdict, struct error *err);
