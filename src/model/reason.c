/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names of the reasons for a failure, and small queries on them. */

#include "model/reason.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"

#define X(id, ...) [id] = { __VA_ARGS__ },
static const struct {
	const char *word;
	const char *label;
	enum reason_kind kind;
} suspects[SUSPECT_COUNT] = { REASON_SUSPECTS(X) };
#undef X

static const char *const gaps[] = {
	[REASON_GAP_NO_LOGIN] = "it is not among the configured hosts",
	[REASON_GAP_FAILED] = "the query failed",
	[REASON_GAP_PENDING] = "it has not reported on this yet",
	[REASON_GAP_NO_OWNER] = "no unit or container is known there",
	[REASON_GAP_NO_RIGHTS] = "reading its logs needs root",
};

const char *reason_kind_word(enum reason_kind kind)
{
#define X(id, word) [id] = (word),
	static const char *const words[REASON_KIND_COUNT] = { REASON_KINDS(X) };
#undef X
	return words[kind];
}

const char *reason_suspect_word(enum reason_suspect suspect)
{
	return suspects[suspect].word;
}

enum reason_kind reason_of_suspect(enum reason_suspect suspect)
{
	return suspects[suspect].kind;
}

bool reason_is_refusal(enum reason_kind kind)
{
	return kind == REASON_LOGIN || kind == REASON_ACCESS_RULE || kind == REASON_HOST_BLOCKED;
}

bool reason_is_logged(const struct reason *reason, const char *text)
{
	return reason_kind_of(reason) == REASON_ERROR && reason->log_line != NULL &&
	       same_text(reason->text, text);
}

const char *reason_unknown_text(const struct reason *reason, struct arena *arena)
{
	if (reason == NULL || reason->kind != REASON_UNKNOWN)
		return NULL;
	struct bytes text = { 0 };
	const char *separator = "; ruled out: ";
	bytes_append_string(&text, "cause unknown");
	if (reason->name != NULL)
		bytes_printf(&text, " for %s", reason->name);
	if (reason->node != NULL)
		bytes_printf(&text, " on %s", reason->node);
	if ((reason->healthy & 1U << SUSPECT_LOG) != 0)
		bytes_append_string(&text, ", and the log does not say why");
	if (reason->node != NULL && reason->gap != REASON_GAP_NONE)
		bytes_printf(&text, "; the host was not examined (%s)",
			     text_or(reason->gap_detail, gaps[reason->gap]));
	for (enum reason_suspect i = 0; i < SUSPECT_COUNT; i++) {
		if (i == SUSPECT_LOG || (reason->healthy & 1U << i) == 0)
			continue;
		bytes_printf(&text, "%s%s", separator, suspects[i].label);
		separator = ", ";
	}
	return arena_take(arena, &text);
}

const char *reason_unknown_summary(const struct reason *reason, struct arena *arena)
{
	if (reason == NULL || reason->kind != REASON_UNKNOWN || reason->node == NULL ||
	    reason->gap == REASON_GAP_PENDING || reason->gap == REASON_GAP_NO_OWNER)
		return NULL;
	if (reason->gap != REASON_GAP_NONE)
		return arena_printf(arena, "%s was not examined: %s", reason->node,
				    text_or(reason->gap_detail, gaps[reason->gap]));
	if ((reason->healthy & 1U << SUSPECT_LOG) != 0)
		return arena_printf(arena, "the log on %s does not say why", reason->node);
	return NULL;
}
