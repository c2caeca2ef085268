/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the output of sbd, booth, the quorum device's tool and MariaDB's client. */

#include "parsers/node_tools.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/stamp.h"

/* Reads a time of the node. `offset` is that of its time zone, "+01:00", or NULL. A text that is no time is kept, with CLOCK_UNKNOWN. */
static struct stamp node_tools_time(const char *text, const char *offset, struct arena *arena)
{
	char whole[64];
	struct stamp stamp = { .ms = CLOCK_UNKNOWN, .text = arena_strdup(arena, text) };
	if (text == NULL || offset == NULL || strlen(text) != strlen("2026-12-20T06:59:57"))
		return stamp;
	snprintf(whole, sizeof(whole), "%s %.10s", text, offset);
	char *t = strchr(whole, 'T');
	if (t != NULL)
		*t = ' ';
	if (!clock_parse(whole, NULL, &stamp.ms))
		stamp.ms = CLOCK_UNKNOWN;
	return stamp;
}

/* Reads "2 pgc reset pga". The sender is missing if there was no message. */
static bool node_tools_read_slot(char *line, struct arena *arena, struct sbd_slot *slot)
{
	int64_t number;
	const char *first = strsep(&line, "\t");
	const char *node = strsep(&line, "\t");
	const char *message = strsep(&line, "\t");
	const char *sender = strsep(&line, "\t");
	if (message == NULL || node[0] == '\0' || message[0] == '\0' ||
	    !num_i64(first, 0, SBD_SLOTS_MAX, &number))
		return false;
	*slot = (struct sbd_slot){
		.node = arena_strdup(arena, node),
		.message = arena_strdup(arena, message),
		.sender = arena_strdup(arena, text_if_empty(sender, NULL)),
	};
	return true;
}

bool node_tools_sbd_read_list(char *text, struct arena *arena, struct sbd_device *out,
			      struct error *err)
{
	struct sbd_slot *slots = arena_array(arena, SBD_SLOTS_MAX, sizeof(*slots));
	size_t count = 0;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		if (line[0] == '\0')
			continue;
		if (count == SBD_SLOTS_MAX)
			return error_set(err, "the device has more than %d slots", SBD_SLOTS_MAX);
		char words[100];
		text_clean(line, words, sizeof(words));
		if (!node_tools_read_slot(line, arena, &slots[count]))
			return error_set(err, "%s", words);
		count++;
	}
	out->slots = slots;
	out->slot_count = count;
	return true;
}

bool node_tools_sbd_read_dump(char *text, struct sbd_device *out, struct error *err)
{
	int64_t watchdog = -1;
	int64_t msgwait = -1;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		char *value = strstr(line, ": ");
		if (value == NULL)
			continue;
		if (text_has_prefix(line, "Timeout (watchdog)"))
			num_i64(value + 2, 0, INT32_MAX, &watchdog);
		else if (text_has_prefix(line, "Timeout (msgwait)"))
			num_i64(value + 2, 0, INT32_MAX, &msgwait);
	}
	if (watchdog < 0 || msgwait < 0)
		return error_set(err, "the device's header has no timeouts");
	out->watchdog_s = (int32_t)watchdog;
	out->msgwait_s = (int32_t)msgwait;
	return true;
}

bool node_tools_mariadb_read(char *text, struct mariadb_replica *out)
{
	const char *running = NULL;
	const char *error = NULL;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		line += strspn(line, " ");
		const char *key = strsep(&line, " ");
		if (strcmp(key, "Slave_SQL_Running:") == 0)
			running = line;
		else if (strcmp(key, "Last_Errno:") == 0)
			error = line;
	}
	out->applies = same_text(running, "Yes");
	return (out->applies || same_text(running, "No")) &&
	       num_i64(error, 0, INT32_MAX, &out->error);
}

bool node_tools_qdevice_read(char *text, const char *offset, struct arena *arena,
			     struct qdevice_state *out, struct error *err)
{
	struct qdevice_state q = { .votes = TRI_UNKNOWN, .answered.ms = CLOCK_UNKNOWN };
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		char *value = strchr(line, ':');
		if (value == NULL || line[0] == ' ')
			continue;
		*value++ = '\0';
		value += strspn(value, " \t");
		if (strcmp(line, "QNetd host") == 0)
			q.server = arena_strdup(arena, value);
		else if (strcmp(line, "Algorithm") == 0)
			q.algorithm = arena_strdup(arena, value);
		else if (strcmp(line, "State") == 0)
			q.state = arena_strdup(arena, value);
		else if (strcmp(line, "Poll timer running") == 0)
			/* "(cast vote)" follows the time of the last poll, and "Yes". Without -v there is neither. */
			q.votes = tri_of(strstr(value, "(cast vote)") != NULL);
		else if (strcmp(line, "Echo reply received") == 0)
			q.answered = node_tools_time(value, offset, arena);
	}
	if (text_is_empty(q.state))
		return error_set(err, "no quorum device state in the output");
	*out = q;
	return true;
}

/* The value after `key` in "ticket: shop, leader: 192.0.2.21, expires: 2026-12-20 07:09:12", or NULL. */
static const char *node_tools_find_value(const char *line, const char *key, struct arena *arena)
{
	const char *s = strstr(line, key);
	if (s == NULL)
		return NULL;
	s += strlen(key);
	size_t len = strcspn(s, ",(["); /* "(commit pending until …)", "[manual mode]" */
	len = slice_trim_right((struct slice){ s, len }, " ").len;
	return arena_strndup(arena, s, len);
}

static bool node_tools_refuse(const char *line, struct error *err)
{
	char words[100];
	return error_set(err, "%s", text_clean(line, words, sizeof(words)));
}

/* "WARNING: The ticket shop is granted to multiple sites: …" */
static void node_tools_read_warning(const char *line, struct booth_ticket *tickets, size_t count)
{
	static const char before[] = "The ticket ";
	const char *name = strstr(line, before);
	for (size_t i = 0; name != NULL && i < count; i++) {
		size_t len = strlen(tickets[i].name);
		const char *s = name + strlen(before);
		if (strncmp(s, tickets[i].name, len) == 0 && s[len] == ' ')
			tickets[i].several = true;
	}
}

bool node_tools_booth_read_list(char *text, const char *offset, struct arena *arena,
				struct node_tools *out, struct error *err)
{
	struct booth_ticket *tickets = NULL;
	size_t count = 0;
	size_t cap = 0;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *name = node_tools_find_value(line, "ticket: ", arena);
		const char *leader = node_tools_find_value(line, "leader: ", arena);
		const char *expires = node_tools_find_value(line, "expires: ", arena);
		if (line[0] == '\0' || text_has_prefix(line, "WARNING: ")) {
			node_tools_read_warning(line, tickets, count);
			continue;
		}
		if (name == NULL || leader == NULL || count == BOOTH_ROWS_MAX)
			return node_tools_refuse(line, err);
		tickets = arena_grow(arena, tickets, count, &cap, sizeof(*tickets));
		tickets[count++] = (struct booth_ticket){
			.name = name,
			.leader = strcmp(leader, "NONE") == 0 ? NULL : leader,
			.expires = node_tools_time(same_text(expires, "INF") ? NULL : expires,
						   offset, arena),
			.pending = strstr(line, "commit pending") != NULL,
			.manual = strstr(line, "[manual mode]") != NULL,
		};
	}
	out->tickets = tickets;
	out->ticket_count = count;
	return true;
}

bool node_tools_booth_read_peers(char *text, const char *offset, struct arena *arena,
				 struct node_tools *out, struct error *err)
{
	struct booth_peer *sites = NULL;
	size_t count = 0;
	size_t cap = 0;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *heard = node_tools_find_value(line, "last recv: ", arena);
		if (line[0] == '\0' || line[0] == '\t') /* numbers of packets */
			continue;
		size_t kind = strcspn(line, " ");
		const char *address = line + kind + strspn(line + kind, " ");
		size_t len = strcspn(address, ",");
		if (heard == NULL || len == 0 || count == BOOTH_ROWS_MAX)
			return node_tools_refuse(line, err);
		sites = arena_grow(arena, sites, count, &cap, sizeof(*sites));
		sites[count++] = (struct booth_peer){
			.kind = arena_strndup(arena, line, kind),
			.address = arena_strndup(arena, address, len),
			.heard = node_tools_time(heard, offset, arena),
		};
	}
	out->sites = sites;
	out->site_count = count;
	return true;
}
