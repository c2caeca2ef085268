/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the sessions and stick table entries from `show sess` and `show table`. */

#include "parsers/haproxy_dumps.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"

#define NAME_CHARS   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.:/-"
#define NAME_LEN_MAX 255
#define COUNTERS_MAX 6 /* of an entry; gpc arrays can have 100 */

bool haproxy_dumps_is_name(const char *name)
{
	const size_t len = strspn(name, NAME_CHARS);
	return len > 0 && len <= NAME_LEN_MAX && name[len] == '\0';
}

/* NULL at the end, or at a line that was cut short. */
static char *haproxy_dumps_next_line(char **text)
{
	return strchr(*text, '\n') == NULL ? NULL : strsep(text, "\n");
}

/* Finds the next NAME=VALUE word. In a key, a backslash escapes spaces and equals signs. */
static bool haproxy_dumps_next_pair(char **line, char **name, char **value)
{
	while (**line != '\0') {
		char *end = *name = *line;
		while (*end != '\0' && *end != ' ')
			end += end[0] == '\\' && end[1] != '\0' ? 2 : 1;
		*line = end + (*end != '\0');
		*end = '\0';
		*value = *name;
		strsep(value, "=");
		if (*value != NULL)
			return true;
	}
	return false;
}

/* NULL if it is no IP address. */
static const char *haproxy_dumps_copy_address(const char *text, struct arena *arena)
{
	static const char mapped[] = "::ffff:";
	struct in6_addr address;
	if (text_has_prefix(text, mapped) && strchr(text, '.') != NULL)
		text += strlen(mapped);
	const int family = strchr(text, ':') != NULL ? AF_INET6 : AF_INET;
	return inet_pton(family, text, &address) == 1 ? arena_strdup(arena, text) : NULL;
}

/* "192.0.2.7:39570", "2001:db8::7:39570" or "unix:1" */
static const char *haproxy_dumps_read_client(char *source, struct arena *arena)
{
	char *port = source == NULL ? NULL : strrchr(source, ':');
	if (port == NULL)
		return "unknown";
	*port = '\0';
	if (strcmp(source, "unix") == 0)
		return "UNIX socket";
	return text_or(haproxy_dumps_copy_address(source, arena), "unknown");
}

/* "14m56s" or "2d3h"; -1 for anything else. */
static int64_t haproxy_dumps_read_age(const char *text)
{
	static const char units[] = "smhd";
	static const int64_t unit_ms[] = { CLOCK_SECOND_MS, CLOCK_MINUTE_MS, CLOCK_HOUR_MS,
					   CLOCK_DAY_MS };
	int64_t age_ms = 0;
	for (size_t parts = 0; parts < 2; parts++) {
		const size_t len = strspn(text, "0123456789");
		const char *unit = text[len] == '\0' ? NULL : strchr(units, text[len]);
		int64_t count;
		if (unit == NULL || !num_i64_bytes(text, len, 0, INT32_MAX, &count))
			return -1;
		age_ms += count * unit_ms[unit - units];
		text += len + 1;
		if (*text == '\0')
			return age_ms;
	}
	return -1;
}

static void haproxy_dumps_read_session(char *line, const struct clients_scope *scope,
				       struct arena *arena, struct vec *sessions)
{
	char *source = NULL;
	const char *backend = "", *server = "", *age = "";
	for (char *name, *value; *age == '\0' && haproxy_dumps_next_pair(&line, &name, &value);) {
		if (strcmp(name, "src") == 0)
			source = value;
		else if (strcmp(name, "be") == 0)
			backend = value;
		else if (strcmp(name, "srv") == 0)
			server = value;
		else if (strcmp(name, "age") == 0)
			age = value;
	}
	if (!same_text(backend, scope->backend) || !same_or_any(scope->server, server))
		return;
	VEC_ADD(sessions, struct clients_session,
		.client = haproxy_dumps_read_client(source, arena),
		.server = haproxy_dumps_is_name(server) ? arena_strdup(arena, server) : NULL,
		.age_ms = haproxy_dumps_read_age(age));
}

static void haproxy_dumps_fail(struct clients_answer *answer)
{
	answer->state = CLIENTS_FAILED;
	answer->reason = "unexpected response";
}

void haproxy_dumps_read_sessions(char *text, const struct clients_scope *scope, struct arena *arena,
				 struct clients_answer *answer)
{
	if (text_has_prefix(text, "Permission denied")) {
		answer->state = CLIENTS_LOW_LEVEL;
		return;
	}
	struct vec sessions = { 0 };
	char *line;
	while ((line = haproxy_dumps_next_line(&text)) != NULL && *line != '\0') {
		if (!text_has_prefix(line, "0x"))
			continue;
		answer->scanned++;
		haproxy_dumps_read_session(line, scope, arena, &sessions);
	}
	answer->state = CLIENTS_READ;
	answer->is_sample = line == NULL;
	answer->session_count = sessions.count;
	answer->sessions = vec_give(&sessions, sizeof(struct clients_session), arena);
	/* Every dump has the session that asked for it. */
	if (answer->scanned == 0)
		haproxy_dumps_fail(answer);
}

/* An entry while it competes for a rank. Its strings are in the text. */
struct dumped_entry {
	const char *key;
	const char *server;
	int64_t server_id; /* -1: the table stores none; 0: none is assigned */
	int64_t expires_ms;
	struct clients_counter counters[COUNTERS_MAX];
	size_t counter_count;
};

/* What a client is doing now says more than its totals. */
static size_t haproxy_dumps_rank_counter(const char *name)
{
	static const char *const names[] = { "http_req_rate", "conn_rate",     "sess_rate",
					     "conn_cur",      "http_err_rate", "http_fail_rate",
					     "http_req_cnt",  "conn_cnt",      "sess_cnt" };
	size_t rank = 0;
	while (rank < ARRAY_SIZE(names) && strcmp(names[rank], name) != 0)
		rank++;
	return rank;
}

/* `name` is "conn_cur" or "conn_rate(10000)". Tags (gpt) count nothing, and may be identifiers. */
static void haproxy_dumps_add_counter(struct dumped_entry *entry, char *name, const char *value)
{
	struct clients_counter counter = { .name = strsep(&name, "(") };
	if (!haproxy_dumps_is_name(counter.name) || text_is_choice("use|shard", counter.name) ||
	    text_has_prefix(counter.name, "gpt") || !num_i64(value, 0, INT64_MAX, &counter.value))
		return;
	if (name != NULL)
		num_i64_bytes(name, strcspn(name, ")"), 0, UINT32_MAX, &counter.period_ms);
	const size_t rank = haproxy_dumps_rank_counter(counter.name);
	size_t at = entry->counter_count;
	for (; at > 0 && haproxy_dumps_rank_counter(entry->counters[at - 1].name) > rank; at--) {
		if (at < COUNTERS_MAX)
			entry->counters[at] = entry->counters[at - 1];
	}
	if (at < COUNTERS_MAX)
		entry->counters[at] = counter;
	entry->counter_count = MIN(entry->counter_count + 1, COUNTERS_MAX);
}

static struct dumped_entry haproxy_dumps_read_entry(char *line)
{
	struct dumped_entry entry = { .key = "", .server_id = -1 };
	for (char *name, *value; haproxy_dumps_next_pair(&line, &name, &value);) {
		if (strcmp(name, "key") == 0)
			entry.key = value;
		else if (strcmp(name, "exp") == 0)
			num_i64(value, 0, UINT32_MAX, &entry.expires_ms);
		else if (strcmp(name, "server_id") == 0)
			num_i64(value, 0, INT32_MAX, &entry.server_id);
		else if (!text_is_choice("server_name|server_key", name))
			haproxy_dumps_add_counter(&entry, name, value);
		else if (haproxy_dumps_is_name(value) && strcmp(value, "-") != 0)
			entry.server = value;
	}
	return entry;
}

/* Among peers, IDs may differ. With "srvkey addr", the name is an address and a port. */
static bool haproxy_dumps_is_in_scope(const struct dumped_entry *entry,
				      const struct clients_scope *scope)
{
	if (same_or_any(scope->server, entry->server))
		return true;
	const bool is_named = entry->server != NULL && strchr(entry->server, ':') == NULL;
	return !is_named && entry->server_id > 0 && entry->server_id == scope->server_id;
}

/* The entry that expires last was used last. */
static bool haproxy_dumps_outranks(const struct dumped_entry *a, const struct dumped_entry *b)
{
	if (a->counters[0].value != b->counters[0].value)
		return a->counters[0].value > b->counters[0].value;
	return a->expires_ms > b->expires_ms;
}

struct dumped_ranking {
	struct dumped_entry top[CLIENTS_ROWS_MAX + 1]; /* the last place is for the loser */
	size_t count;
};

static void haproxy_dumps_rank(struct dumped_ranking *ranking, const struct dumped_entry *entry)
{
	size_t at = ranking->count;
	for (; at > 0 && haproxy_dumps_outranks(entry, &ranking->top[at - 1]); at--)
		ranking->top[at] = ranking->top[at - 1];
	ranking->top[at] = *entry;
	ranking->count = MIN(ranking->count + 1, CLIENTS_ROWS_MAX);
}

/* A string or binary key may be a cookie or a token. 16 bits of its hash are enough to follow it
 * from one refresh to the next, and too few to recover it. */
static const char *haproxy_dumps_mask_key(const char *type, const char *key, struct arena *arena)
{
	int64_t number;
	if (same_text(type, "integer") && num_i64(key, INT32_MIN, UINT32_MAX, &number))
		return arena_printf(arena, "%" PRId64, number);
	const char *address =
		text_is_choice("ip|ipv6", type) ? haproxy_dumps_copy_address(key, arena) : NULL;
	if (address != NULL)
		return address;
	return arena_printf(arena, SECRET_MASK "%04x", hash_bytes(key, strlen(key)) & UINT16_MAX);
}

static struct clients_entry haproxy_dumps_keep_entry(const struct dumped_entry *from,
						     const char *type, struct arena *arena)
{
	struct clients_counter *counters =
		arena_copy(arena, from->counters, from->counter_count, sizeof(*counters));
	for (size_t i = 0; i < from->counter_count; i++)
		counters[i].name = arena_strdup(arena, counters[i].name);
	struct clients_entry entry = {
		.key = haproxy_dumps_mask_key(type, from->key, arena),
		.server = arena_strdup(arena, from->server),
		.expires_ms = from->expires_ms,
		.counters = counters,
		.counter_count = from->counter_count,
	};
	if (entry.server == NULL && from->server_id > 0)
		entry.server = arena_printf(arena, "#%" PRId64, from->server_id);
	return entry;
}

/* Returns what follows `label`, up to a comma; "" if it is missing. */
static const char *haproxy_dumps_find_field(const char *header, const char *label,
					    struct arena *arena)
{
	const char *value = strstr(header, label);
	if (value == NULL)
		return "";
	value += strlen(label);
	return arena_strndup(arena, value, strcspn(value, ","));
}

static bool haproxy_dumps_read_header(const char *line, struct arena *arena,
				      struct clients_table *table)
{
	if (!text_has_prefix(line, "# table: "))
		return false;
	const char *type = haproxy_dumps_find_field(line, ", type: ", arena);
	table->type = haproxy_dumps_is_name(type) ? type : NULL;
	return table->type != NULL &&
	       num_i64(haproxy_dumps_find_field(line, ", size:", arena), 0, INT64_MAX,
		       &table->size) &&
	       num_i64(haproxy_dumps_find_field(line, ", used:", arena), 0, INT64_MAX,
		       &table->used);
}

static void haproxy_dumps_read_entries(char *text, const struct clients_scope *scope,
				       struct arena *arena, struct clients_answer *answer)
{
	struct dumped_ranking ranking = { 0 };
	bool has_servers = false;
	char *line;
	while ((line = haproxy_dumps_next_line(&text)) != NULL && *line != '\0') {
		if (!text_has_prefix(line, "0x"))
			continue;
		const struct dumped_entry entry = haproxy_dumps_read_entry(line);
		answer->scanned++;
		has_servers = has_servers || entry.server_id >= 0;
		if (haproxy_dumps_is_in_scope(&entry, scope))
			haproxy_dumps_rank(&ranking, &entry);
	}
	struct clients_entry *entries = arena_array(arena, ranking.count, sizeof(*entries));
	for (size_t i = 0; i < ranking.count; i++)
		entries[i] = haproxy_dumps_keep_entry(&ranking.top[i], answer->table.type, arena);
	answer->table.entries = entries;
	answer->table.entry_count = ranking.count;
	answer->is_sample = line == NULL;
	answer->state = scope->server == NULL || has_servers ? CLIENTS_READ : CLIENTS_NO_TABLE;
}

void haproxy_dumps_read_table(char *text, const struct clients_scope *scope, struct arena *arena,
			      struct clients_answer *answer)
{
	if (text_has_prefix(text, "No such table"))
		answer->state = CLIENTS_NO_TABLE;
	else if (!haproxy_dumps_read_header(haproxy_dumps_next_line(&text), arena, &answer->table))
		haproxy_dumps_fail(answer);
	else if (text_has_prefix(text, "# contents not dumped"))
		answer->state = CLIENTS_LOW_LEVEL;
	else
		haproxy_dumps_read_entries(text, scope, arena, answer);
}
