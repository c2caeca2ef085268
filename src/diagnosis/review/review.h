/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reviews a configuration for future problems; present ones are found by src/diagnosis/rules. Pure: it gets all data from its caller, and returns
 * findings. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "diagnosis/review/finding.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "parsers/machine.h"

struct conf_message;
struct review;

/* Begins a review of a cluster, which is borrowed until the end. `now_ms` is the time of its state, or CLOCK_UNKNOWN. */
struct review *review_new(const struct cluster *cluster, int64_t now_ms);

/* Adds the corosync.conf of a node (`host` NULL: not known which). The first one counts, the others are compared with it. False, with the
 * line in `err`, if the text is no corosync.conf. */
bool review_add_conf(struct review *review, const char *host, const char *text, size_t len,
		     struct error *err);

/* Whether a text is one corosync.conf, and not several or the output of corosync-cmapctl. */
bool review_is_one_conf(const char *text, size_t len);

/* Adds a machine's data about itself. Of two texts of one kind, the first one counts. */
void review_add_machine(struct review *review, const char *host, enum machine_text what,
			const char *text, size_t len);

/* Adds the files of a machine's HAProxy, as review_add_machine(). The model lives until the end. */
const struct haproxy_model *review_add_haproxy(struct review *review, const char *host,
					       const struct haproxy_file *files, size_t count);

/* The version of a package on a machine that was added, or NULL. An archive keeps identical files
 * once, so a machine without a list of packages gets the first one's. */
const char *review_find_version(const struct review *review, const char *host, const char *package);

/* Adds a certificate that a machine uses and no HAProxy reports. Copies the texts. */
void review_add_certificate(struct review *review, const char *host,
			    const struct machine_certificate *certificate);

/* Adds a simulation, with copies of its texts. Those of one node must follow one another. */
void review_add_simulation(struct review *review, const struct review_simulation *simulation);

/* Adds a message about a file, with copies of its texts. `source` begins the evidence. */
void review_add_conf_message(struct review *review, const struct conf_message *message,
			     const char *source);

/* Adds a saved file of keepalived. `name` and the absolute `path` may be NULL. */
void review_add_keepalived(struct review *review, const char *name, const char *path,
			   const char *text);

/* Adds a file that those may include, by its absolute path. `text` is NULL if it was not read. */
void review_offer_file(struct review *review, const char *name, const char *path, const char *text);

/* The CIB's source has no IDs of fencing levels, so no finding may quote one. */
void review_omit_level_ids(struct review *review);

/* The CIB has only some resources or constraints. Skips the checks that need the rest. */
void review_set_excerpt(struct review *review);

/* Also checks how long actions took in an earlier status. */
void review_add_earlier(struct review *review, const struct pacemaker *pacemaker);

/* Marks these findings as accepted. Copies the texts. */
void review_accept(struct review *review, const struct accepted *accepted);

bool review_has_check(const char *code);

/* Adds a sentence on a check that applies, but did not run to its end. The review is then partial. */
void review_note(struct review *review, const char *text);

/* Adds one on what no check of this input could show, or what does not belong to it. */
void review_note_limit(struct review *review, const char *text);

/* Records that a daemon refuses its file, although that is no critical finding. */
void review_set_refuser(struct review *review, const char *daemon);

/* Records a file of HAProxy or keepalived. With only those, nobody expects Pacemaker's checks. */
void review_set_balancer_file(struct review *review);

/* Indexes the CIB, once. The first step does this, too; diagnosis/review/experiments.h needs it earlier. */
void review_prepare(struct review *review);

struct review_wish {
	bool all; /* also findings of severity INFO */
	bool upgrade; /* only the effects of an upgrade to Pacemaker 3.0 */
};

/* Works for about this long, for callers that must not wait. True: there is more to do. The wish must be that of review_end(). */
bool review_step(struct review *review, const struct review_wish *wish, int64_t budget_us);

/* Finishes and frees the review. Returns the findings, which the caller frees. */
struct findings *review_end(struct review *review, const struct review_wish *wish);

/* Frees an unfinished review. Its cluster may be gone already. NULL is fine. */
void review_cancel(struct review *review);

void review_findings_free(struct findings *findings); /* NULL is fine */
