/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Holds a request until a callback has chosen its host or refused it. */

#include "base/io/gate.h"

#include <stdio.h>
#include <string.h>

#include "base/host.h"
#include "base/io/io_job.h"
#include "base/io/list.h"
#include "base/text.h"

static bool gate_check(const struct request *request, struct error *err)
{
	if (request->gate == NULL)
		return error_set(err, "refused: no host is known for node %s", request->node);
	if (request->kind == REQUEST_SOCKET && request->node == NULL)
		return remote_kind.check(request, err);
	if (request->kind != REQUEST_COMMAND && request->kind != REQUEST_STREAM)
		return error_set(err, "only commands can be run on a node");
	const char *name = text_or(request->node, request->host);
	return host_check(name, strlen(name), err) && command_check(request, err);
}

/* While a job waits, its `state` is the gate, so that gate_stop() can withdraw it. The gate's
 * decision sets that to NULL. */
static void gate_start(struct io_job *job)
{
	struct io_gate *gate = job->request->gate;
	job->state = gate;
	job->doing = "verifying the host over ssh";
	gate->ask(gate, job, job->request);
}

static void gate_stop(struct io_job *job)
{
	struct io_gate *gate = job->state;
	if (gate != NULL)
		gate->withdraw(gate, job);
}

const struct job_kind gate_kind = {
	.name = "gate",
	.check = gate_check,
	.start = gate_start,
	.stop = gate_stop,
};

void io_gate_pass(struct io_job *job, const char *host)
{
	job->state = NULL;
	job->doing = NULL;
	/* The caller's request names a node. From here on, the job uses a copy that names the host. */
	job->passed = *job->request;
	job->passed.host = NULL;
	job->request = &job->passed;
	if (host != NULL && strlen(host) >= sizeof(job->passed_host)) {
		io_job_fail_soon(job, "the host name is too long");
		return;
	}
	if (host != NULL) {
		snprintf(job->passed_host, sizeof(job->passed_host), "%s", host);
		job->passed.host = job->passed_host;
		job->passed_connection = ssh_connection(job->io, host);
	}
	/* The same job starts over as another kind, so it keeps its deadline and its callbacks. */
	job->kind = job->passed.query != NULL ? &channel_kind : &sudo_kind;
	job->kind->start(job);
}

void io_gate_refuse(struct io_job *job, const char *reason, enum gate_refusal refusal)
{
	job->state = NULL;
	job->outcome.unproven = refusal == GATE_UNPROVEN;
	job->outcome.is_own_fault = refusal == GATE_OWN_FAULT;
	io_job_fail_soon(job, "%s", reason);
}
