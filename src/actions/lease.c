/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Acquires, renews and releases the cluster-wide action lock. The lock is an expiring lease in the
 * CIB, updated by compare-and-swap with cibadmin. */

#include "actions/lease.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "actions/request.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/user.h"
#include "base/xml/edit.h"
#include "collectors/collector.h"
#include "engine/engine.h"
#include "model/cib.h"
#include "model/snapshot.h"

/* The value is "ORIGIN.PID/RENEWALS/USER@HOST/COMMAND", or empty when the lease is free. helpers/rights/rights.c has the same form. */
#define WORD_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

#define RENEW_MS        ((int64_t)3000)
#define EXPIRY_MS       ((int64_t)10000)
#define TOOL_TIMEOUT_MS ((int64_t)5000)
_Static_assert(TOOL_TIMEOUT_MS < EXPIRY_MS - RENEW_MS, "each renewal decides lease_is_held()");

/* cibadmin's exit status when the XPath matches nothing (CRM_EX_NOSUCH). */
#define EXIT_NO_MATCH 105
/* ACLs hide what a user may not write, so a free lease that cannot be taken this many times in a row is out of reach. */
#define MISSES_MAX 3

/* `err` is NULL if cibadmin succeeded. */
typedef void (*lease_reply_fn)(struct lease *lease, bool no_match, const struct error *err);

struct lease {
	struct lease_options options;
	struct arena *arena;
	const char *owner; /* "ORIGIN.PID/" */
	const char *holder; /* "USER@HOST/COMMAND" */
	unsigned renewals;
	bool held;
	int64_t swap_ms; /* lease_now_ms() when the last swap began */
	int64_t renewed_ms; /* the same for the last one that has ended */
	void (*released)(void *user); /* NULL until the release begins */

	char seen[512]; /* the value of another holder, or "" */
	int64_t seen_since_ms; /* monotonic */
	bool seen_renewed; /* its holder was seen to be alive */
	unsigned misses;

	struct arena *call_arena;
	struct request request;
	struct io_job *job;
	struct bytes output;
	lease_reply_fn reply;
	struct error start_error;
	struct timer timer;
};

/* Returns the text with "_" for each character that the value must not contain. */
static const char *lease_word(const char *text, struct arena *arena)
{
	char *word = arena_printf(arena, "%.64s", text);
	for (char *at = word; *at != '\0'; at++) {
		if (strchr(WORD_CHARS, *at) == NULL)
			*at = '_';
	}
	return word;
}

struct lease *lease_new(const struct lease_options *options)
{
	char host[HOST_NAME_MAX + 1] = "";
	gethostname(host, sizeof(host) - 1);
	struct lease *lease = xcalloc(1, sizeof(*lease));
	struct arena *arena = arena_new();
	lease->arena = arena;
	lease->options = *options;
	lease->options.origin = arena_printf(arena, "%s.", options->origin);
	lease->options.command = NULL;
	lease->owner = arena_printf(arena, "%s.%d/", options->origin, (int)getpid());
	lease->holder = arena_printf(arena, "%s@%s/%s", lease_word(user_name(), arena),
				     lease_word(host, arena), lease_word(options->command, arena));
	return lease;
}

void lease_free(struct lease *lease)
{
	if (lease == NULL)
		return;
	timer_stop(&lease->timer);
	io_cancel(lease->job);
	bytes_done(&lease->output);
	arena_free(lease->call_arena);
	arena_free(lease->arena);
	free(lease);
}

/* Includes the time at prompts, since the lease keeps aging for those who wait for it. */
static int64_t lease_now_ms(void)
{
	return clock_mono_ms() + clock_skipped_ms();
}

/* Running cibadmin. */

static void lease_on_exit(void *user, const struct outcome *outcome)
{
	struct lease *lease = user;
	struct error err;
	lease->job = NULL;
	bool ok = collector_outcome_check(outcome, 0, &err);
	bool no_match = outcome->transport == TRANSPORT_OK && outcome->exit_status == EXIT_NO_MATCH;
	lease->reply(lease, no_match, ok ? NULL : &err);
}

static void lease_on_start_error(void *user)
{
	struct lease *lease = user;
	lease->reply(lease, false, &lease->start_error);
}

static void lease_call(struct lease *lease, const char *operation, const char *xpath,
		       const char *argument, lease_reply_fn reply)
{
	static const struct io_callbacks callbacks = { .done = lease_on_exit };
	const struct engine *engine = lease->options.engine;
	arena_free(lease->call_arena);
	struct arena *arena = lease->call_arena = arena_new();
	const char **argv = arena_array(arena, 5, sizeof(*argv));
	argv[0] = "cibadmin";
	argv[1] = operation;
	argv[2] = arena_printf(arena, "--xpath=%s", xpath);
	argv[3] = arena_strdup(arena, argument);
	const struct step step = { .kind = STEP_TOOL, .argv = argv };
	lease->reply = reply;
	bytes_reset(&lease->output);
	if (action_request(&step, engine_source(engine, SECTION_PACEMAKER, NULL),
			   engine_gate(engine), true, arena, &lease->request,
			   &lease->start_error)) {
		lease->request.cluster = engine_io_cluster(engine);
		lease->request.timeout_ms = TOOL_TIMEOUT_MS;
		lease->request.answer = &lease->output;
		lease->job = io_start(lease->options.io, &lease->request, &callbacks, lease,
				      &lease->start_error);
	}
	if (lease->job == NULL)
		timer_start(lease->options.io, &lease->timer, 0, lease_on_start_error, lease);
}

/* Writes this holder's next value, or an empty one, provided that the current value begins with `expected`. "" expects a free lease, and
 * NULL any value. */
static void lease_swap(struct lease *lease, const char *expected, bool hold, lease_reply_fn reply)
{
	char xpath[640] = "/cib/status";
	char element[512] = "--xml-text=<status " CIB_LOCK_ATTRIBUTE "=\"\"/>";
	if (same_text(expected, ""))
		snprintf(xpath, sizeof(xpath), "/cib/status[not(string(@" CIB_LOCK_ATTRIBUTE "))]");
	else if (expected != NULL)
		snprintf(xpath, sizeof(xpath),
			 "/cib/status[starts-with(@" CIB_LOCK_ATTRIBUTE ",'%s')]", expected);
	if (hold)
		snprintf(element, sizeof(element),
			 "--xml-text=<status " CIB_LOCK_ATTRIBUTE "=\"%s%u/%s\"/>", lease->owner,
			 lease->renewals++, lease->holder);
	lease->swap_ms = lease_now_ms();
	lease_call(lease, "--modify", xpath, element, reply);
}

/* Holding and releasing. */

static void lease_on_released(struct lease *lease, UNUSED bool no_match,
			      UNUSED const struct error *err)
{
	lease->released(lease->options.user);
}

static void lease_finish_release(void *user)
{
	struct lease *lease = user;
	if (!lease->held) {
		lease->released(lease->options.user);
		return;
	}
	lease->held = false;
	lease_swap(lease, lease->owner, false, lease_on_released);
}

void lease_release(struct lease *lease, void (*released)(void *user))
{
	/* A renewal that still arrives changes nothing: it expects this owner, and the release expects no more than that. */
	io_cancel(lease->job);
	lease->job = NULL;
	lease->released = released;
	timer_start(lease->options.io, &lease->timer, 0, lease_finish_release, lease);
}

static void lease_renew(void *user);

/* A failure is retried, since the action itself may have stopped Pacemaker on the host in use.
 * After a pause that outlasted the lease, only a success proves that it is still ours. */
static void lease_on_renewed(struct lease *lease, bool no_match, const struct error *err)
{
	const bool has_lapsed = lease->swap_ms - lease->renewed_ms >= EXPIRY_MS;
	if (err == NULL || (!no_match && !has_lapsed)) {
		lease->renewed_ms = lease->swap_ms;
		timer_start(lease->options.io, &lease->timer, RENEW_MS, lease_renew, lease);
		return;
	}
	lease->held = false;
	lease->options.lost(lease->options.user);
}

static void lease_renew(void *user)
{
	struct lease *lease = user;
	lease_swap(lease, lease->owner, true, lease_on_renewed);
}

int8_t lease_is_held(const struct lease *lease)
{
	if (!lease->held)
		return TRI_FALSE;
	return lease_now_ms() - lease->renewed_ms < EXPIRY_MS - RENEW_MS ? TRI_TRUE : TRI_UNKNOWN;
}

/* Taking. */

static void lease_report(const struct lease *lease, enum lock_attempt attempt, const char *detail)
{
	lease->options.attempted(lease->options.user, attempt, detail);
}

static void lease_query(struct lease *lease);

static void lease_on_swapped(struct lease *lease, bool no_match, const struct error *err)
{
	if (err == NULL) {
		lease->held = true;
		lease->renewed_ms = lease->swap_ms;
		timer_start(lease->options.io, &lease->timer, RENEW_MS, lease_renew, lease);
		lease_report(lease, LOCK_TAKEN, NULL);
	} else if (no_match && ++lease->misses < MISSES_MAX) {
		lease_query(lease);
	} else {
		lease_report(lease, LOCK_UNAVAILABLE, err->text);
	}
}

/* Returns the length of "ORIGIN.PID/RENEWALS/", or 0 if holter has not written this value. */
static size_t lease_version_length(const char *value)
{
	size_t owner = strspn(value, "0123456789abcdef.");
	if (value[owner] != '/')
		return 0;
	size_t length = owner + 1 + strspn(value + owner + 1, "0123456789");
	return value[length] == '/' ? length + 1 : 0;
}

/* Notes the value of another holder, and takes over if that holder is dead. */
static void lease_watch(struct lease *lease, const char *value)
{
	char text[sizeof(lease->seen)];
	snprintf(text, sizeof(text), "%s", value);
	if (strcmp(text, lease->seen) != 0) {
		lease->seen_renewed = lease->seen[0] != '\0';
		lease->seen_since_ms = clock_mono_ms();
		memcpy(lease->seen, text, sizeof(text));
	}
	size_t length = lease_version_length(text);
	if (text_has_prefix(text, lease->options.origin) ||
	    clock_mono_ms() - lease->seen_since_ms >= EXPIRY_MS) {
		text[length] = '\0';
		lease_swap(lease, length == 0 ? NULL : text, true, lease_on_swapped);
		return;
	}
	lease->misses = 0;
	enum lock_attempt attempt = lease->seen_renewed ? LOCK_BUSY : LOCK_UNDECIDED;
	const char *who = text + length;
	const char *command = strchr(who, '/');
	if (length == 0 || command == NULL)
		lease_report(lease, attempt, NULL);
	else
		lease_report(lease, attempt,
			     arena_printf(lease->call_arena, "%s by %.*s", command + 1,
					  (int)(command - who), who));
}

static void lease_on_queried(struct lease *lease, UNUSED bool no_match, const struct error *err)
{
	struct error parse_error;
	if (err != NULL) {
		/* A holder that was seen may still be acting, and may be why the CIB does not respond. */
		if (lease->seen[0] != '\0')
			lease_report(lease, LOCK_BUSY, NULL);
		else
			lease_report(lease, LOCK_UNAVAILABLE, err->text);
		return;
	}
	struct xml_edit *status =
		xml_edit_parse(text_or(lease->output.data, ""), lease->output.len, &parse_error);
	if (status == NULL) {
		lease_report(lease, LOCK_UNAVAILABLE, parse_error.text);
		return;
	}
	char value[sizeof(lease->seen)];
	snprintf(value, sizeof(value), "%s",
		 text_or(xml_edit_get(xml_edit_root(status), CIB_LOCK_ATTRIBUTE), ""));
	xml_edit_free(status);
	if (value[0] == '\0')
		lease_swap(lease, "", true, lease_on_swapped);
	else
		lease_watch(lease, value);
}

static void lease_query(struct lease *lease)
{
	lease_call(lease, "--query", "/cib/status", "--no-children", lease_on_queried);
}

void lease_try(struct lease *lease)
{
	/* The lease is usually free, which saves the query. A swap that fails makes every node log a warning, so it is not repeated blindly. */
	if (lease->seen[0] == '\0')
		lease_swap(lease, "", true, lease_on_swapped);
	else
		lease_query(lease);
}
