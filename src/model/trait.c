/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of daemon facts that can be compared between peers, and the wording of a difference. */

#include "model/trait.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/short_names.h"

#define X(id, word) [id] = (word),
const char *const trait_words[TRAIT_KIND_COUNT] = { TRAIT_KINDS(X) };
#undef X

/* The words before the name, between that and the value, and after each value. */
static const struct {
	const char *lead;
	const char *verb; /* NULL: the value is a digest, which means nothing to a reader */
	const char *unit;
} phrases[TRAIT_KIND_COUNT] = {
	[TRAIT_OTHER] = { "", " is", "" },
	[TRAIT_LISTENERS] = { "listening", " on", "" },
	[TRAIT_SUSPENDED] = { "suspended processes", ":", "" },
	[TRAIT_MOUNT] = { "file system ", " is", "" },
	[TRAIT_SPACE] = { "disk usage of ", " is", "%" },
	[TRAIT_INODES] = { "inode usage of ", " is", "%" },
	[TRAIT_USER] = { "running", " as", "" },
	[TRAIT_FILE] = { "", " is", "" },
	[TRAIT_LIMIT] = { "its ", " limit is", "" },
	[TRAIT_USAGE] = { "usage of its ", " limit is", "%" },
	[TRAIT_CONTENT] = { "", NULL, "" },
	[TRAIT_DROP_INS] = { "unit drop-ins", ":", "" },
	[TRAIT_SETTING] = { "its ", NULL, "" },
	[TRAIT_PROCESSES] = { "processes", ":", "" },
	[TRAIT_STARTED] = { "its start time", NULL, "" },
};

const struct trait *trait_find(const struct traits *traits, enum trait_kind kind, const char *name)
{
	for (size_t i = 0; traits != NULL && i < traits->count; i++) {
		if (traits->items[i].kind == kind && same_text(traits->items[i].name, name))
			return &traits->items[i];
	}
	return NULL;
}

static void trait_append_peers(const struct difference *d, struct bytes *out)
{
	if (d->peer_count == 1)
		bytes_append_string(out, "its healthy peer");
	else
		bytes_printf(out, "%zu healthy peers", d->peer_count);
}

static void trait_append_digests(const struct difference *d, struct bytes *out)
{
	if (d->before != NULL)
		bytes_printf(out, " has changed%s", d->on_peers != NULL ? " and" : "");
	if (d->on_peers != NULL) {
		bytes_append_string(out, " differs from ");
		trait_append_peers(d, out);
	}
	if (d->before == NULL && d->on_peers == NULL)
		bytes_printf(out, " was modified at %s", CLOCK_LOCAL(d->modified_ms, CLOCK_TIME));
	else if (d->modified_ms > 0)
		bytes_printf(out, " (modified %s)", CLOCK_LOCAL(d->modified_ms, CLOCK_STAMP));
}

static void trait_append_values(const struct difference *d, struct bytes *out)
{
	const char *unit = phrases[d->kind].unit;
	const bool has_no_port = d->kind == TRAIT_LISTENERS && same_text(d->value, TRAIT_NONE);
	bytes_printf(out, "%s %s%s (", phrases[d->kind].verb, has_no_port ? "no port" : d->value,
		     unit);
	if (d->before == NULL && d->on_peers == NULL)
		bytes_printf(out, "attributes changed at %s",
			     CLOCK_LOCAL(d->modified_ms, CLOCK_TIME));
	if (d->before != NULL)
		bytes_printf(out, "%s%s when it worked", d->before, unit);
	if (d->on_peers != NULL) {
		if (same_text(d->before, d->on_peers))
			bytes_append_string(out, " and on ");
		else
			bytes_printf(out, "%s%s%s on ", d->before != NULL ? ", " : "", d->on_peers,
				     unit);
		trait_append_peers(d, out);
	}
	bytes_append_string(out, ")");
}

const char *trait_describe_differences(const struct difference *items, size_t count,
				       struct arena *arena)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < count; i++) {
		const struct difference *d = &items[i];
		if (i > 0)
			bytes_append_string(&text, "; ");
		if (d->before == NULL && d->on_peers == NULL)
			bytes_append_string(&text, "may be unrelated: ");
		if (i == 0 || !same_text(d->host, d[-1].host) ||
		    !same_text(d->daemon, d[-1].daemon))
			bytes_printf(&text, "%s on %s: ", d->daemon, d->host);
		const size_t observed = text.len;
		bytes_printf(&text, "%s%s", phrases[d->kind].lead, d->name);
		if (phrases[d->kind].verb == NULL)
			trait_append_digests(d, &text);
		else
			trait_append_values(d, &text);
		short_names_keep(text.data + observed);
	}
	return count == 0 ? NULL : arena_take(arena, &text);
}

int trait_file_mode(const struct trait *trait)
{
	const char *mode = strrchr(trait->value, ' ');
	if (trait->kind != TRAIT_FILE || mode == NULL || strlen(++mode) != 4 ||
	    strspn(mode, "01234567") != 4)
		return -1;
	return (int)strtol(mode, NULL, 8);
}
