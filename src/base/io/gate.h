/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A gate decides on which host a request runs, or that it must not run. src/base/io knows nothing of clusters: it holds the job until the
 * gate has decided, and the wait counts toward the job's deadline. A request that names a node cannot start without one. */

#pragma once

#include "base/io/request.h"

struct io_job;

struct io_gate {
	/* Must lead to one call of io_gate_pass() or io_gate_refuse(), now or from the loop, unless the job is withdrawn first. */
	void (*ask)(struct io_gate *gate, struct io_job *job, const struct request *request);

	/* The job was canceled or timed out while it waited. */
	void (*withdraw)(struct io_gate *gate, struct io_job *job);

	const char *cluster; /* its name: a password goes to no other */
};

/* Starts the job on this host (NULL: this machine), over the connection that is open now. If that connection ends first, the job fails:
 * it never runs over a later one, which could lead to another machine. Neither function calls the job's callbacks before it returns. */
void io_gate_pass(struct io_job *job, const char *host);

enum gate_refusal {
	GATE_NO_RESPONSE = 0,
	GATE_UNPROVEN, /* a host responded, but is not the one that the request is for */
	GATE_OWN_FAULT, /* this host could not query it */
};

/* Ends the job as TRANSPORT_FAILED. */
void io_gate_refuse(struct io_job *job, const char *reason, enum gate_refusal refusal);
