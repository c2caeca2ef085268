/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/list.h"

#include "base/io/child.h"
#include "base/io/io_job.h"
#include "base/text.h"

bool command_check(const struct request *request, struct error *err)
{
	if (request->argv == NULL || text_is_empty(request->argv[0]))
		return error_set(err, "the request names no program");
	if (request->nice < 0)
		return error_set(err, "the request has an invalid priority (nice %d)",
				 request->nice);
	return true;
}

static bool command_output(void *owner, const char *data, size_t len)
{
	return !io_job_skip_greeting(owner, &data, &len) || io_job_data(owner, data, len);
}

static void command_ended(void *owner)
{
	io_job_end(owner);
}

static void command_start(struct io_job *job)
{
	static const struct child_calls calls = { .output = command_output,
						  .ended = command_ended };
	struct error err;
	job->state = child_start(job->io, job->request, false, &calls, job, &err);
	job->outcome.was_sent = job->state != NULL;
	if (job->state == NULL)
		io_job_fail_unstarted(job, &err);
}

/* Also a job that was given up tells what the child had to say. */
static void command_stop(struct io_job *job)
{
	if (job->state != NULL)
		child_outcome(job->state, &job->outcome);
	child_release(job->state);
	job->state = NULL;
}

const struct job_kind command_kind = {
	.name = "command",
	.check = command_check,
	.start = command_start,
	.stop = command_stop,
};
