/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/failure_reason.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"

/* Errors belong together if no more than this lies between them. Most logs have whole seconds. */
#define BURST_MS 1000

struct failure_search {
	struct failure_reason *reason;
	struct log_text log;
	/* Of the kept line, if it is from this log: */
	int64_t burst_ms; /* the time of the last error of its rank; 0: unknown */
	int64_t raised_ms; /* its own time if it names an exception, else 0 */
	bool is_relayed;
	bool is_last; /* no line has followed it */
};

static bool failure_reason_is_better(const struct failure_search *s, enum error_rank rank,
				     const char *text, bool is_relayed)
{
	const int64_t at_ms = s->log.at_ms;
	if (rank != s->reason->rank)
		return rank > s->reason->rank;
	if (is_relayed != s->is_relayed)
		return is_relayed;
	if (error_text_has_exception(text))
		return true;
	/* The notes and empty lines that end a traceback. */
	if (s->log.has_time && at_ms == s->raised_ms)
		return false;
	return !s->reason->has_ended || s->burst_ms == 0 || at_ms - s->burst_ms > BURST_MS;
}

static void failure_reason_consider(struct failure_search *s, const char *text, bool is_relayed)
{
	struct failure_reason *reason = s->reason;
	enum error_rank rank = error_text_rank(text);
	const bool may_continue = s->is_last && is_relayed == s->is_relayed;
	const char *more = may_continue ? error_text_continuation(reason->text.data, text) : NULL;
	s->is_last = false;
	if (more != NULL) {
		bytes_printf(&reason->text, " %s", more);
		reason->rank = MAX(reason->rank, rank);
		return;
	}
	if (rank == ERROR_RANK_NONE)
		return;
	/* It needs no level: it went to stderr during a failed action. */
	if (is_relayed)
		rank = MAX(rank, ERROR_RANK_STRONG);
	if (failure_reason_is_better(s, rank, text, is_relayed)) {
		reason->rank = rank;
		bytes_reset(&reason->text);
		bytes_append_string(&reason->text, text);
		s->raised_ms = error_text_has_exception(text) ? s->log.at_ms : 0;
		s->is_relayed = is_relayed;
		s->is_last = true;
	}
	if (rank == reason->rank)
		s->burst_ms = s->log.at_ms;
}

/* The message in "apache(RESOURCE)[812]: MESSAGE", or NULL. */
static const char *failure_reason_find_logged(const char *line, const char *resource)
{
	char tag[256];
	snprintf(tag, sizeof(tag), "(%s)[", resource);
	const char *at = strstr(line, tag);
	const char *end = at == NULL ? NULL : strstr(at, "]:");
	return end == NULL ? NULL : end + 2 + strspn(end + 2, " \t");
}

/* What Pacemaker has relayed of an action's output, or NULL. By version, the key is followed by
 * "[812] error output [ TEXT ]", "@node1 output [ TEXT ]" or ":812:stderr [ TEXT ]". */
static char *failure_reason_find_relayed(char *line, const struct failure_reason *reason)
{
	char key[256];
	snprintf(key, sizeof(key), " %s_%s_", reason->resource, text_or(reason->action, "start"));
	char *at = strstr(line, key);
	if (at == NULL)
		return NULL;
	at += 1 + strcspn(at + 1, " ");
	if (!text_has_prefix_of(" error output [ | output [ | [ ", at))
		return NULL;
	char *text = strchr(at, '[') + 2;
	char *end = strrchr(text, ']');
	if (end != NULL && end[1] == '\0')
		end[end > text ? -1 : 0] = '\0';
	return text;
}

static void failure_reason_consider_agent(struct failure_search *s)
{
	/* The exit reason is known, and agents expect their queries of the cluster to fail. */
	static const char noise[] = "ocf-exit-reason:|crm_|Error performing operation";
	const char *logged = failure_reason_find_logged(s->log.line, s->reason->resource);
	if (logged != NULL) {
		failure_reason_consider(s, logged, false);
		return;
	}
	for (char *text = failure_reason_find_relayed(s->log.line, s->reason); text != NULL;) {
		char *end = strstr(text, "\\n");
		if (end != NULL)
			*end = '\0';
		if (!text_has_prefix_of(noise, text))
			failure_reason_consider(s, text, true);
		text = end == NULL ? NULL : end + 2;
	}
}

static bool failure_reason_is_in_time(const struct failure_reason *reason, int64_t at_ms)
{
	return at_ms == 0 || (at_ms / 1000 >= reason->since_ms / 1000 &&
			      (reason->until_ms == 0 || at_ms <= reason->until_ms));
}

void failure_reason_read(struct failure_reason *reason, char *text, enum log_form form)
{
	struct failure_search s = {
		.reason = reason,
		.log = { .rest = text, .form = form, .near_ms = reason->since_ms },
	};
	while (log_text_next(&s.log)) {
		if (!failure_reason_is_in_time(reason, s.log.at_ms))
			s.is_last = false;
		else if (reason->resource != NULL)
			failure_reason_consider_agent(&s);
		else
			failure_reason_consider(&s, s.log.message, false);
	}
}
