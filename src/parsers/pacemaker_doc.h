/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* From the elements of a crm_mon document to the model, in one pass. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "model/pacemaker.h"

struct arena;
struct zone;
struct pacemaker_doc;

/* What a document said of itself, beside the state of the cluster. Strings are "" where it said nothing, and
 * otherwise one clean line. */
struct pacemaker_verdict {
	bool has_status; /* <summary>, <nodes> or <resources>: without one it is no status, whatever its code */
	bool disconnected; /* <crm-mon-disconnected> */
	int32_t code; /* status@code; -1: none, as in every document before 2.0.3 */
	char message[64]; /* status@message: "Not connected" */
	char errors[400]; /* the <error> texts, or what <crm-mon-disconnected> describes */
	int64_t taken_ms; /* when it was made; CLOCK_UNKNOWN where it names no instant */
	int64_t zoneless_ms; /* the same as if it were UTC, where only the zone is missing; else CLOCK_UNKNOWN */
};

/* A document whose model goes into `arena` (borrowed). `zone`: of its times that name
 * none; NULL: not known. */
struct pacemaker_doc *pacemaker_doc_new(struct arena *arena, const struct zone *zone);
/* Begins another document, for less than a new reader costs. The arena of the last one may be gone. */
void pacemaker_doc_restart(struct pacemaker_doc *doc, struct arena *arena, const struct zone *zone);
void pacemaker_doc_free(struct pacemaker_doc *doc); /* NULL is fine */

/* Lets the document refer to primitives and histories of an earlier model, which must outlive the new one:
 * <holter-kept-resources first="ROW" number="COUNT"/> and <holter-kept-history …/> stand for their elements. `earlier` may be NULL. */
void pacemaker_doc_set_earlier(struct pacemaker_doc *doc, const struct pacemaker *earlier);

/* Reads a piece of any size. False with `err` where this is no crm_mon document. */
bool pacemaker_doc_feed(struct pacemaker_doc *doc, const char *data, size_t len, struct error *err);

/* The end: the model, or NULL with `err` where the document is not whole. `*verdict` is set with it. */
const struct pacemaker *pacemaker_doc_end(struct pacemaker_doc *doc,
					  struct pacemaker_verdict *verdict, struct error *err);
