/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the lines of a Pacemaker status out of pasted text, and rejoins wrapped ones. */

#include "parsers/status_text/entries.h"

#include <ctype.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "parsers/status_text/scan.h"

/* A wrapped list of a thousand nodes is shorter. */
#define HELD_LINES_MAX 256
#define HELD_MAX       ((size_t)64 * 1024)

/* A terminal breaks lines within words. Mail programs break them between words, and earlier. */
#define TERMINAL_WIDTH 80
#define TAB_WIDTH      8

/* The entries that begin with fixed words. */
static const struct opening {
	const char *words;
	enum status_entry_kind kind;
	enum status_section section; /* that a heading begins */
	bool is_common; /* other texts have these words, too: they count only within a status */
} openings[] = {
#define ENTRY(text, entry) \
	{ \
		.words = (text), .kind = (entry) \
	}
#define COMMON_ENTRY(text, entry) \
	{ \
		.words = (text), .kind = (entry), .is_common = true \
	}
#define HEADING(text, begun) \
	{ \
		(text), ENTRY_HEADING, (begun), false \
	}
#define COMMON_HEADING(text, begun) \
	{ \
		(text), ENTRY_HEADING, (begun), true \
	}
	ENTRY("Cluster name:", ENTRY_NAME),
	ENTRY("Cluster Summary:", ENTRY_TITLE),
	ENTRY("Current cluster status:", ENTRY_TITLE),
	ENTRY("Stack:", ENTRY_STACK),
	ENTRY("Current DC:", ENTRY_DC),
	COMMON_ENTRY("Version:", ENTRY_VERSION),
	ENTRY("Last updated:", ENTRY_UPDATED),
	ENTRY("Last change:", ENTRY_CHANGED),
	ENTRY("Resource management is DISABLED", ENTRY_UNMANAGED),
	ENTRY("The cluster will keep all resources stopped", ENTRY_STOP_ALL),
	ENTRY("No stonith devices and stonith-enabled is not false", ENTRY_NO_FENCE_DEVICE),
	ENTRY("WARNING: no stonith devices and stonith-enabled", ENTRY_NO_FENCE_DEVICE),
	ENTRY("Online: [", ENTRY_NODES),
	ENTRY("OFFLINE: [", ENTRY_NODES),
	ENTRY("RemoteOnline: [", ENTRY_NODES),
	ENTRY("RemoteOFFLINE: [", ENTRY_NODES),
	ENTRY("GuestOnline: [", ENTRY_NODES),
	ENTRY("Containers: [", ENTRY_NODES),
	ENTRY("Resource Group:", ENTRY_GROUP),
	ENTRY("Clone Set:", ENTRY_CLONE),
	ENTRY("Master/Slave Set:", ENTRY_PROMOTABLE),
	ENTRY("Container bundle", ENTRY_BUNDLE),
	COMMON_ENTRY("Docker container", ENTRY_BUNDLE),
	COMMON_ENTRY("podman container", ENTRY_BUNDLE),
	COMMON_ENTRY("rkt container", ENTRY_BUNDLE),
	COMMON_ENTRY("Replica[", ENTRY_REPLICA),
	ENTRY("Status of pacemakerd:", ENTRY_FILLER),
	COMMON_ENTRY("The cluster will not attempt", ENTRY_FILLER),
	COMMON_ENTRY("Resources:", ENTRY_FILLER),
	COMMON_ENTRY("====", ENTRY_FILLER),
	HEADING("Node List:", STATUS_NODES),
	HEADING("Full List of Resources:", STATUS_ALL_RESOURCES),
	COMMON_HEADING("No resources", STATUS_ALL_RESOURCES),
	HEADING("Active Resources:", STATUS_ACTIVE_RESOURCES),
	COMMON_HEADING("No active resources", STATUS_ACTIVE_RESOURCES),
	HEADING("Inactive Resources:", STATUS_INACTIVE_RESOURCES),
	COMMON_HEADING("No inactive resources", STATUS_INACTIVE_RESOURCES),
	HEADING("Node Attributes:", STATUS_ATTRIBUTES),
	HEADING("Migration Summary:", STATUS_HISTORY),
	COMMON_HEADING("Operations:", STATUS_HISTORY),
	HEADING("Failed Resource Actions:", STATUS_FAILURES),
	HEADING("Failed Actions:", STATUS_FAILURES),
	HEADING("Failed Fencing Actions:", STATUS_FENCING),
	HEADING("Pending Fencing Actions:", STATUS_FENCING),
	HEADING("Fencing History:", STATUS_FENCING),
	COMMON_HEADING("Tickets:", STATUS_TICKETS),
	HEADING("Negative Location Constraints:", STATUS_BANS),
	HEADING("PCSD Status:", STATUS_DAEMONS),
	HEADING("Daemon Status:", STATUS_DAEMONS),
	HEADING("Transition Summary:", STATUS_SIMULATED),
	HEADING("Performing Requested Modifications", STATUS_SIMULATED),
	HEADING("Revised Cluster Status:", STATUS_SIMULATED),
};

static const struct opening *entries_find_opening(const char *s, bool is_inside)
{
	for (size_t i = 0; i < ARRAY_SIZE(openings); i++) {
		const char *rest = s;
		if ((s[0] | ' ') == (openings[i].words[0] | ' ') &&
		    (is_inside || !openings[i].is_common) && scan_take(&rest, openings[i].words))
			return &openings[i];
	}
	return NULL;
}

/* "2 nodes configured", "2 nodes and 5 resources configured" */
static bool entries_is_count(const char *s)
{
	return scan_number(&s) >= 0 && (scan_take(&s, "node") || scan_take(&s, "resource")) &&
	       strstr(s, "configured") != NULL;
}

/* "Node ash (1): standby", or "Node: ash:" and "Node ash:" without a state. */
static enum status_entry_kind entries_classify_node(const char *s)
{
	if (!text_has_prefix_of("Node |Node: |RemoteNode |GuestNode |ContainerNode ", s))
		return ENTRY_NONE;
	bool is_title = text_has_prefix(s, "Node: ");
	scan_until(&s, " ");
	const char *colon = strstr(s, ": ");
	if (colon != NULL &&
	    text_has_prefix_of("online|OFFLINE|UNCLEAN|standby|maintenance|pending", colon + 2))
		return ENTRY_NODE;
	struct slice name = scan_until(&s, " :");
	scan_parentheses(&s);
	return name.len > 0 && (*s == ':' || (is_title && *s == '\0')) ? ENTRY_OF_NODE : ENTRY_NONE;
}

/* "Masters: [", "Stopped (disabled): [" */
static bool entries_is_instances(const char *s)
{
	if (!text_has_prefix_of("Started|Stopped|Promoted|Unpromoted|Masters|Slaves", s))
		return false;
	scan_until(&s, " :");
	scan_parentheses(&s);
	return scan_take(&s, ": [");
}

/* "vip (ocf::heartbeat:IPaddr2):"; a bundle's replica may have an address before its agent. */
static bool entries_is_resource(const char *s)
{
	scan_until(&s, " (");
	struct slice agent = scan_parentheses(&s);
	if (*s == '(')
		agent = scan_parentheses(&s);
	return agent.s != NULL && *s == ':' && isalpha((unsigned char)agent.s[0]) &&
	       memchr(agent.s, ':', agent.len) != NULL && memchr(agent.s, ' ', agent.len) == NULL;
}

/* "vip_start_0 on ash 'error' (1): …", "vip_start_0 (node=ash, …", "vip 10s-interval monitor on ash returned …" */
static bool entries_is_failure(const char *s, enum status_section section)
{
	struct slice key = scan_until(&s, " ");
	if (scan_take(&s, "(node="))
		return true;
	if (memchr(key.s, '_', key.len) != NULL && isdigit((unsigned char)key.s[key.len - 1]) &&
	    scan_take(&s, "on")) {
		scan_until(&s, " ");
		return *s == '\'' || (*s == '\0' && section == STATUS_FAILURES);
	}
	bool recurs = isdigit((unsigned char)*s) && scan_until(&s, "-").len > 0 &&
		      scan_take(&s, "-interval");
	if (!islower((unsigned char)*s))
		return false;
	scan_until(&s, " ");
	if (!scan_take(&s, "on"))
		return false;
	scan_until(&s, " ");
	/* A mail may have broken the line after the node, or one word later. */
	return recurs ||
	       (section == STATUS_FAILURES &&
		(*s == '\0' || text_has_prefix_of("returned|could", s))) ||
	       scan_take(&s, "returned '") || scan_take(&s, "could not be executed");
}

/* The entries that have no form of their own, and need their heading. */
static enum status_entry_kind entries_classify_in(const char *s, enum status_section section)
{
	const char *second = s;
	scan_until(&second, " ");
	if (section == STATUS_ATTRIBUTES && *second == ':')
		return ENTRY_ATTRIBUTE;
	if (section == STATUS_HISTORY && text_has_prefix_of("migration-threshold=|orphan", second))
		return ENTRY_FAIL_COUNT;
	if (section == STATUS_HISTORY && s[0] == '(' && strchr(second, ':') != NULL)
		return ENTRY_OPERATION;
	/* `stonith_admin --history` prints them without a heading. */
	if (text_has_prefix_of("reboot of |turning off of |off of |unfencing of |on of ", s) &&
	    (section == STATUS_FENCING || strstr(s, " for ") != NULL ||
	     strstr(s, "client=") != NULL))
		return ENTRY_FENCING;
	if (section == STATUS_TICKETS && text_has_prefix_of("granted|revoked", second))
		return ENTRY_TICKET;
	if (section == STATUS_BANS && text_has_prefix(second, "prevents "))
		return ENTRY_BAN;
	if (section == STATUS_DAEMONS &&
	    text_has_prefix_of("active/|inactive/|failed/|unknown/|Online|Offline", second))
		return ENTRY_FILLER;
	return ENTRY_NONE;
}

static enum status_entry_kind entries_classify(const char *s, enum status_section section)
{
	enum status_entry_kind kind = entries_classify_in(s, section);
	if (kind == ENTRY_NONE)
		kind = entries_classify_node(s);
	if (kind == ENTRY_OF_NODE && section != STATUS_ATTRIBUTES && section != STATUS_HISTORY)
		return ENTRY_NONE;
	if (kind != ENTRY_NONE)
		return kind;
	if (entries_is_count(s))
		return ENTRY_COUNT;
	if (entries_is_instances(s))
		return ENTRY_INSTANCES;
	if (entries_is_resource(s))
		return ENTRY_RESOURCE;
	return entries_is_failure(s, section) ? ENTRY_FAILURE : ENTRY_NONE;
}

static bool entries_is_open(const char *s, char open, char close)
{
	const char *last = strrchr(s, open);
	return last != NULL && strchr(last, close) == NULL;
}

static bool entries_has_open_quote(const char *s)
{
	bool is_open = false;
	for (; *s != '\0'; s++)
		is_open ^= *s == '\'' || *s == '"';
	return is_open;
}

/* Whether a text ends within a time: "… at Tue Nov 3". */
static bool entries_ends_in_time(const char *s, const char *before)
{
	const char *time = scan_find_last(s, before);
	return time == NULL || strlen(time + strlen(before)) < strlen("Tue Nov 3 04:02:00 2026");
}

/* Whether a line goes on with a list of NAME=VALUE. */
static bool entries_continues_pairs(const char *held, const char *line)
{
	return entries_has_open_quote(held) || strchr(line, '=') != NULL;
}

static bool entries_continues_failure(const char *held, const char *line)
{
	if (strstr(held, " (node=") != NULL)
		return strstr(held, "): ") == NULL || islower((unsigned char)line[0]);
	if (strstr(held, "call=") != NULL)
		return strstr(held, "exec=") == NULL &&
		       (scan_ends_with(held, ",") || entries_continues_pairs(held, line));
	return entries_ends_in_time(held, " at ") || entries_is_open(held, '(', ')') ||
	       scan_ends_with(held, " after") || text_has_prefix(line, "after ");
}

/* A resource lacks its state or its node, or the line has its flags. */
static bool entries_continues_resource(const char *held, const char *line)
{
	const char *last = text_or(strrchr(held, ' '), " ") + 1;
	size_t first = strcspn(line, " ");
	if (scan_ends_with(held, "):") || line[0] == '(' || line[0] == '[')
		return true;
	return text_is_choice("Started|Promoted|Unpromoted|Master|Slave|FAILED|ORPHANED|Starting|"
			      "Stopping|Promoting|Demoting|Migrating",
			      last) &&
	       (line[first] == '\0' || line[first + 1] == '(');
}

/* Whether a line that begins no entry is the rest of the one before. */
static bool entries_continues(enum status_entry_kind kind, const char *held, const char *line)
{
	bool is_open = entries_is_open(held, '[', ']') || entries_is_open(held, '(', ')');
	switch (kind) {
	case ENTRY_NONE:
	case ENTRY_FILLER:
	case ENTRY_ATTRIBUTE: return false;
	case ENTRY_DC: return strstr(held, "quorum") == NULL && strstr(held, "NONE") == NULL;
	case ENTRY_UPDATED:
	case ENTRY_CHANGED:
		return strchr(line, ' ') == NULL || strstr(line, "via ") != NULL ||
		       text_has_prefix(line, "on ");
	case ENTRY_FAILURE: return entries_continues_failure(held, line);
	case ENTRY_RESOURCE: return is_open || entries_continues_resource(held, line);
	case ENTRY_FENCING:
		return is_open || entries_continues_pairs(held, line) ||
		       (strchr(held, '=') == NULL && strstr(held, "pending") == NULL &&
			entries_ends_in_time(held, " at "));
	case ENTRY_FAIL_COUNT:
	case ENTRY_OPERATION:
	case ENTRY_TICKET: return is_open || entries_continues_pairs(held, line);
	case ENTRY_BAN: return strstr(held, " on ") == NULL;
	default: return is_open || line[0] == '(' || line[0] == '[';
	}
}

static void entries_flush(struct status_entries *entries)
{
	struct status_entry *held = &entries->held;
	held->text = entries->text.data;
	/* Its first line may have been too short to tell. */
	if (held->kind == ENTRY_UNKNOWN && entries_is_resource(held->text))
		held->kind = ENTRY_RESOURCE;
	if (held->kind != ENTRY_NONE && entries->take != NULL)
		entries->take(entries->user, held);
	held->kind = ENTRY_NONE;
}

/* The shape of a line before entries_normalize() has removed it. */
struct entries_shape {
	size_t indent;
	size_t width;
	bool has_bullet;
};

/* The length of the bullet at the start of a text, or 0. Markdown and word processors turn crm_mon's
 * into others, and can drop the blank. A line that a terminal has broken begins with anything. */
static size_t entries_bullet_len(const char *s, size_t len, bool may_be_broken)
{
	static const char *const bullets[] = { "***",    "*",      "+",      "-",      "\\*",
					       "\\-",    "\u00b7", "\u2013", "\u2022", "\u25aa",
					       "\u25cb", "\u25cf", "\u25e6" };
	for (size_t i = 0; i < ARRAY_SIZE(bullets); i++) {
		size_t bullet = strlen(bullets[i]);
		if (len > bullet && memcmp(s, bullets[i], bullet) == 0 &&
		    (isblank((unsigned char)s[bullet]) ||
		     (!may_be_broken && (isalnum((unsigned char)s[bullet]) || s[bullet] == '_'))))
			return bullet;
	}
	return 0;
}

static struct entries_shape entries_normalize(struct status_entries *entries, const char *line,
					      size_t len)
{
	struct bytes *out = &entries->line;
	struct entries_shape shape = { 0 };
	size_t at = 0;
	for (; at < len && (line[at] == ' ' || line[at] == '\t' || line[at] == '>'); at++)
		shape.indent += line[at] == '\t' ? TAB_WIDTH - shape.indent % TAB_WIDTH : 1;
	const bool may_be_broken =
		entries->width == TERMINAL_WIDTH && at == 0 && len > 0 && line[0] != '*';
	size_t bullet = entries_bullet_len(line + at, len - at, may_be_broken);
	shape.has_bullet = bullet > 0 && isblank((unsigned char)line[at + bullet]);
	shape.width = len - (len > 0 && line[len - 1] == '\r');
	bytes_reset(out);
	bytes_append_string(out, "");
	for (at += bullet; at < len && out->len < HELD_MAX; at++) {
		size_t word = at;
		while (at < len && (unsigned char)line[at] > ' ')
			at++;
		if (at > word && out->len > 0)
			bytes_append(out, " ", 1);
		bytes_append(out, line + word, at - word);
	}
	return shape;
}

bool status_text_entries_is_log(const char *line, size_t len)
{
	/* "Nov  3 04:10:00", "2026-11-03T04:10:00" */
	return len > 16 &&
	       ((line[9] == ':' && line[12] == ':' && line[6] == ' ' && line[3] == ' ') ||
		(line[13] == ':' && line[16] == ':' && line[4] == '-'));
}

static bool entries_join(struct status_entries *entries, const struct entries_shape *shape)
{
	struct bytes *text = &entries->text;
	bool is_broken = entries->width == TERMINAL_WIDTH && shape->indent == 0;
	if (entries->held.kind == ENTRY_NONE || shape->has_bullet ||
	    entries->held_lines == HELD_LINES_MAX || text->len > HELD_MAX ||
	    !(is_broken || entries_continues(entries->held.kind, text->data, entries->line.data)))
		return false;
	if (!is_broken)
		bytes_append(text, " ", 1);
	bytes_append(text, entries->line.data, entries->line.len);
	entries->held_lines++;
	return true;
}

static void entries_hold(struct status_entries *entries, enum status_entry_kind kind, size_t indent)
{
	entries_flush(entries);
	entries->is_inside = kind != ENTRY_NONE;
	entries->held.kind = kind;
	entries->held.indent = indent;
	entries->held_lines = 1;
	bytes_reset(&entries->text);
	bytes_append_string(&entries->text, entries->line.data);
}

/* Reads the line that was normalized last. */
static void entries_read(struct status_entries *entries, const struct entries_shape *shape,
			 struct slice line)
{
	const char *s = entries->line.data;
	const struct opening *opening = entries_find_opening(s, entries->is_inside);
	enum status_entry_kind kind =
		opening != NULL ? opening->kind : entries_classify(s, entries->held.section);
	if (kind == ENTRY_NONE && (entries->held.kind == ENTRY_TABLE || hana_tables_is_header(s))) {
		bytes_reset(&entries->line);
		bytes_append(&entries->line, line.s, slice_head(line, HELD_MAX).len);
		kind = ENTRY_TABLE;
	}
	if (kind == ENTRY_NONE && entries_join(entries, shape))
		return;
	if (kind == ENTRY_NONE && entries->is_inside &&
	    (shape->has_bullet || text_has_prefix_of("...|[...|\u2026|[\u2026|<snip|[snip", s)))
		kind = ENTRY_UNKNOWN;
	entries_hold(entries, kind, shape->indent);
	/* The simulated state has headings, too. */
	if (opening != NULL &&
	    (kind < ENTRY_HEADING ||
	     (kind == ENTRY_HEADING && entries->held.section != STATUS_SIMULATED)))
		entries->held.section = opening->section;
}

enum status_entry_kind status_text_entries_line(struct status_entries *entries, const char *line,
						size_t len)
{
	if (status_text_entries_is_log(line, len)) {
		entries_flush(entries);
		entries->is_inside = false;
		return ENTRY_NONE;
	}
	const struct entries_shape shape = entries_normalize(entries, line, len);
	if (entries->line.len == 0)
		entries_flush(entries);
	else
		entries_read(entries, &shape, (struct slice){ line, len });
	/* If a terminal has broken the line after a blank, the next one begins with a word. */
	entries->width = len > 0 && line[len - 1] == ' ' ? 0 : shape.width;
	return entries->held.kind;
}

void status_text_entries_end(struct status_entries *entries)
{
	entries_flush(entries);
	bytes_done(&entries->text);
	bytes_done(&entries->line);
}
