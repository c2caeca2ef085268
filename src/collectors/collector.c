/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "collectors/collector.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/page_wire.h"
#include "model/sudo_wire.h"

/* CRM_EX_USAGE, and what versions before 2.0 end with. */
#define EXIT_USAGE     64
#define EXIT_USAGE_1_1 1

/* CRM_EX_INSUFFICIENT_PRIV */
#define EXIT_INSUFFICIENT_PRIV 4

#define EXIT_NOT_FOUND  127
#define EXIT_SSH_FAILED 255

/* Pacemaker's tools cannot connect: CRM_EX_DISCONNECT, and ENOTCONN before 2.0. */
#define EXIT_DISCONNECTED     102
#define EXIT_DISCONNECTED_1_1 107

/* Words beyond this are no help to a person who reads them on one line. */
#define WORDS_SIZE 400

bool collector_tool_is_missing(const char *tool, const struct outcome *o, struct error *err)
{
	/* The loader exits with the same status if a library is missing, but in other words. */
	if (o->transport != TRANSPORT_OK || o->exit_status != EXIT_NOT_FOUND ||
	    strstr(o->stderr_text, tool) == NULL)
		return false;
	/* The words of a shell, and those of timeout(1). */
	if (strstr(o->stderr_text, "not found") == NULL &&
	    strstr(o->stderr_text, "failed to run command") == NULL)
		return false;
	error_set(err, "%s is not installed", tool);
	return true;
}

bool collector_option_refused(const struct outcome *o)
{
	if (o->transport != TRANSPORT_OK || o->signal != 0 || o->bytes != 0)
		return false;
	/* crm_simulate 2.0.5 reports success. */
	if (o->exit_status == 0)
		return strstr(o->stderr_text, "Unknown option") != NULL;
	return (o->exit_status == EXIT_USAGE || o->exit_status == EXIT_USAGE_1_1) &&
	       strstr(o->stderr_text, "option") != NULL;
}

static bool says(const char *text, const char *const *words)
{
	while (*words != NULL && strstr(text, *words) == NULL)
		words++;
	return *words != NULL;
}

/* `words`: what the command printed. */
static enum fetch_failure collector_classify_exit(int status, const char *words)
{
	static const char *const sudo[] = { "sudo: ", "sudo-rs: ", NULL };
	/* The last one is corosync's CS_ERR_ACCESS. */
	static const char *const denied[] = { "ermission denied", "nsufficient privileges",
					      "API error 11", NULL };
	/* Only crm_mon, as of 2.1, always distinguishes a refusal from a stopped daemon. */
	static const char *const ambiguous[] = { "annot initialize", "ould not initialize",
						 "onnect to the CIB: ", NULL };
	static const char *const stopped[] = { "ot connected", "cluster is not available",
					       "CS_ERR_LIBRARY", NULL };
	if (status <= 0 || status == EXIT_SSH_FAILED)
		return FAILURE_OTHER;
	if (strstr(words, SUDO_WIRE_TTY) != NULL)
		return FAILURE_SUDO_TTY;
	if (strstr(words, SUDO_WIRE_NOEXEC) != NULL)
		return FAILURE_SUDO_NOEXEC;
	if (status == EXIT_INSUFFICIENT_PRIV || says(words, denied))
		return FAILURE_DENIED;
	if (status == EXIT_FAILURE && says(words, sudo))
		return FAILURE_SUDO_DENIED;
	if (says(words, ambiguous))
		return FAILURE_MAYBE_DENIED;
	if (status == EXIT_DISCONNECTED || status == EXIT_DISCONNECTED_1_1 || says(words, stopped))
		return FAILURE_NOT_RUNNING;
	return FAILURE_OTHER;
}

static enum fetch_failure collector_classify_page(const struct outcome *o)
{
	if (o->exit_status <= 0 || o->exit_status == EXIT_SSH_FAILED)
		return FAILURE_OTHER;
	if (strstr(o->stderr_text, PAGE_WIRE_STOPPED) != NULL)
		return FAILURE_NO_LISTENER;
	return strstr(o->stderr_text, PAGE_WIRE_ELSEWHERE) != NULL ? FAILURE_PAGE_ELSEWHERE
								   : FAILURE_NO_STATS;
}

enum fetch_failure collector_classify(const struct source *source, const struct request *request,
				      const struct outcome *o)
{
	if (o->is_own_fault)
		return FAILURE_OWN_HOST;
	if (o->transport == TRANSPORT_TIMEOUT)
		return FAILURE_LATE;
	if (o->transport == TRANSPORT_TOO_LARGE)
		return FAILURE_TOO_LARGE;
	if (o->lacks_session)
		return FAILURE_NO_SESSION;
	if (o->no_listener)
		return FAILURE_NO_LISTENER;
	/* ssh does not report why it could not open a remote socket. */
	if (request->kind == REQUEST_SOCKET && o->refused)
		return request->host == NULL ? FAILURE_DENIED : FAILURE_MAYBE_DENIED;
	if (o->transport == TRANSPORT_FAILED && request->host != NULL)
		return FAILURE_SSH;
	if (request->kind != REQUEST_COMMAND || o->transport != TRANSPORT_OK)
		return FAILURE_OTHER;
	if (source->is_page && source->section == SECTION_HAPROXY)
		return collector_classify_page(o);
	const enum fetch_failure failure = collector_classify_exit(o->exit_status, o->stderr_text);
	/* A user's own command needs other permissions than the cluster's. */
	if (source->kind == SOURCE_EXEC)
		return snapshot_may_be_stopped(failure) ? FAILURE_NOT_RUNNING : FAILURE_OTHER;
	/* A helper has connected to the socket for us. */
	if (source->section == SECTION_HAPROXY &&
	    strstr(o->stderr_text, ": Connection refused") != NULL)
		return FAILURE_NO_LISTENER;
	return failure;
}

const char *collector_rights_hint(const struct outcome *o, const char *words)
{
	if (o->transport != TRANSPORT_OK)
		return "";
	enum fetch_failure failure = collector_classify_exit(o->exit_status, words);
	if (snapshot_is_sudo_default(failure))
		return " (see requiretty and noexec in contrib/sudoers)";
	if (failure == FAILURE_SUDO_DENIED)
		return " (see the rules in contrib/sudoers: HOLTER_READ for monitoring, HOLTER_ACT "
		       "for actions)";
	if (failure == FAILURE_DENIED)
		return " (Pacemaker allows only root and the haclient group, subject to its ACLs; "
		       "or use a rule from contrib/sudoers)";
	return "";
}

/* "exit status 102: WORDS", with what the tool printed on its standard error. */
static bool ended_badly(const struct outcome *outcome, const char *how, int number,
			struct error *err)
{
	char words[WORDS_SIZE];
	text_one_line(outcome->stderr_text,
		      strnlen(outcome->stderr_text, sizeof(outcome->stderr_text)), words,
		      sizeof(words));
	return error_set(err, "%s %d%s%s", how, number, words[0] == '\0' ? "" : ": ", words);
}

/* HAProxy's is the only socket that is asked itself. */
static const char *socket_hint(const struct outcome *outcome)
{
	return outcome->refused && outcome->error == EACCES
		       ? " (check the socket's mode and group in haproxy.cfg, and SELinux; or use "
			 "a rule from contrib/sudoers)"
		       : "";
}

bool collector_outcome_check(const struct outcome *outcome, int max_status, struct error *err)
{
	char took[32];
	switch (outcome->transport) {
	case TRANSPORT_OK: break;
	case TRANSPORT_FAILED:
		return error_set(err, "%s%s", text_if_empty(outcome->reason, "failed"),
				 socket_hint(outcome));
	case TRANSPORT_TIMEOUT:
		return error_set(err, "timed out after %s",
				 clock_duration(outcome->took_ms, took, sizeof(took)));
	case TRANSPORT_TOO_LARGE: return error_set(err, "size limit exceeded: %s", outcome->reason);
	}
	if (outcome->signal != 0)
		return ended_badly(outcome, "killed by signal", outcome->signal, err);
	if (outcome->exit_status > max_status)
		return ended_badly(outcome, "exit status", outcome->exit_status, err);
	return true;
}

void *whole_answer_begin(const struct source *source)
{
	struct whole_answer *answer = xcalloc(1, sizeof(*answer));
	answer->source = source;
	return answer;
}

bool whole_answer_feed(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	struct whole_answer *answer = user;
	bytes_append(&answer->text, data, len);
	return true;
}

void whole_answer_free(struct whole_answer *answer)
{
	bytes_done(&answer->text);
	free(answer);
}
