/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Talks to a database in an unprivileged child process, and returns the result to the parent. */

#include "helpers/datastores/datastore_session.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/bytes.h"
#include "helpers/datastores/login_client.h"
#include "helpers/datastores/unprivileged.h"
#include "helpers/proc/child.h"

#define SESSION_LIMIT_MS (LINK_LOGIN_LIMIT_MS + 3 * LINK_LIMIT_MS)

/* The child sends this, the memory, and the report as a network document. */
struct datastore_session_head {
	int32_t result;
	uint32_t report_len;
};

static void datastore_session_talk(struct datastore_poll *poll,
				   const struct datastore_session *session, int out)
{
	for (int fd = STDERR_FILENO + 1; fd < DATASTORE_SESSION_FD_LIMIT; fd++) {
		if (fd != out && fd != poll->link->fd &&
		    (session->client == NULL ||
		     (fd != session->client->link.fd && fd != session->client->streams.fd)))
			close(fd);
	}
	if (!unprivileged_become())
		return;
	link_begin(poll->link, LINK_LIMIT_MS);
	struct datastore_session_head head = { .result = session->talk(poll, session->argument) };
	struct bytes report = { 0 };
	struct bytes all = { 0 };
	facts_write(&(struct network_facts){ .datastores = &poll->report, .datastore_count = 1 },
		    &report);
	head.report_len = (uint32_t)report.len;
	bytes_append(&all, &head, sizeof(head));
	bytes_append(&all, poll->memory, session->memory_size);
	bytes_append(&all, report.data, report.len);
	send(out, all.data, all.len, MSG_NOSIGNAL);
	bytes_done(&report);
	bytes_done(&all);
}

static void datastore_session_set_findings(struct datastore_poll *poll,
					   const struct datastore_report *found)
{
	struct datastore_report *report = &poll->report;
	report->access = found->access;
	report->role = found->role;
	report->upstream = found->upstream;
	report->lag = found->lag;
	report->is_undecided = found->is_undecided;
	report->condition_count = report->follower_count = 0;
	for (size_t i = 0; i < found->condition_count; i++)
		driver_add_condition(poll, found->conditions[i]);
	for (size_t i = 0; i < found->follower_count; i++)
		driver_add_follower(poll, found->followers[i]);
}

static int datastore_session_receive(struct datastore_poll *poll,
				     const struct datastore_session *session,
				     struct datastore_link *child)
{
	struct datastore_session_head head;
	struct network_facts facts;
	struct error err;
	link_begin(child, SESSION_LIMIT_MS);
	if (!link_read(child, &head, sizeof(head)) ||
	    !link_read(child, poll->memory, session->memory_size))
		return session->failure;
	const char *report = link_take(child, head.report_len, poll->arena);
	if (report == NULL || !facts_read(report, head.report_len, poll->arena, &facts, &err) ||
	    facts.datastore_count != 1)
		return session->failure;
	datastore_session_set_findings(poll, facts.datastores);
	return head.result;
}

static int datastore_session_fork(struct datastore_poll *poll,
				  const struct datastore_session *session)
{
	int fd;
	const pid_t pid = child_fork(CHILD_STREAM, &fd);
	if (pid == -1)
		return session->failure;
	if (pid == 0) {
		datastore_session_talk(poll, session, fd);
		_exit(EXIT_SUCCESS);
	}
	struct datastore_link child = { .fd = fd };
	const int result = datastore_session_receive(poll, session, &child);
	link_close(&child);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	return result;
}

int datastore_session_run(struct datastore_poll *poll, struct datastore_session session)
{
	datastore_session_set_findings(poll, &(struct datastore_report){ 0 });
	const int result = datastore_session_fork(poll, &session);
	link_release(poll->link);
	return result;
}
