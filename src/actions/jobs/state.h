/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The progress of a job. It is stored in a property set of its own in the cluster ("holter-job" in crm_config), so that everybody sees the
 * job, and can resume it on any node. Pacemaker ignores it. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/jobs/values.h"
#include "base/error.h"
#include "model/cib.h"

struct arena;
struct bytes;
struct cluster;
struct job;

struct job_state {
	struct arena *arena;
	const char *name; /* of the job; NULL: no job */
	const char *digest; /* job_digest() of its stages */
	/* A unique word for the process that runs the job. A process that resumes it writes another one, and the
	 * earlier process can write no more. */
	const char *owner;
	const char *by; /* the same for a person: "anna on node1 (process 1234)" */
	int64_t begun_ms; /* wall clock */
	int64_t since_ms; /* when this stage began */
	int64_t round_ms; /* when the round of this node began */
	size_t stage; /* index of the present stage */
	const char *stopped; /* why it has stopped; NULL: its owner runs it */
	struct job_values values;
};

/* Makes an empty state, to be freed with job_state_done(). */
void job_state_init(struct job_state *state);
void job_state_done(struct job_state *state);

/* `to` must be initialised. */
void job_state_copy(struct job_state *to, const struct job_state *from);

/* Reads the pairs of the CIB (struct cib, `job`). The name stays NULL if there are none. False with `err` if they are damaged, or of a
 * later version. */
bool job_state_read(struct job_state *state, const struct cib_pairs *pairs, struct error *err);

/* Appends the property set as XML. */
void job_state_write(const struct job_state *state, struct bytes *out);

/* Appends one pair as XML, with its name as id. */
void job_state_write_pair(struct bytes *out, const char *name, const char *value);

/* The XPath of the property set, if this owner has it. */
const char *job_state_xpath(const char *owner, struct arena *arena);

/* Writes and reads the state as text, for the copy on this host. */
void job_state_write_text(const struct job_state *state, struct bytes *out);
bool job_state_read_text(struct job_state *state, const char *text, size_t len, struct error *err);

/* Whether a value may be written into the cluster's configuration, which others can read. False with `err` if it looks like a secret, or is
 * too long. */
bool job_state_may_hold(const char *name, const char *value, struct error *err);

/* Returns the job of a state, among holter's own and `more`. NULL with `err` if there is none with the same stages. */
const struct job *job_of_state(const struct job_state *state, const struct job *more,
			       size_t more_count, struct error *err);

/* Fills the state of a new job from the words of the command line. False with `err`. */
bool job_state_begin(struct job_state *state, const struct job *job, const struct cluster *cluster,
		     const char *const *words, size_t count, struct error *err);
