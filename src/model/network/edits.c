/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Diffs two versions of haproxy.cfg or keepalived.conf, with secrets masked. */

#include "model/network/edits.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"

#define LINE_SIZE 200

#define PROXY_SECTIONS "frontend|backend|listen|defaults|resolvers|peers|userlist|cache|ring"
#define NAMED_SECTIONS PROXY_SECTIONS "|vrrp_instance|vrrp_script|vrrp_sync_group|virtual_server"

/* The keywords that take no secret, by the number of their arguments. */
static const char *const open_keywords[] = {
	"{|}|disabled|enabled|nopreempt|backup|no-backup|check|no-check|check-ssl|no-check-ssl|"
	"agent-check|ssl|no-ssl|send-proxy|send-proxy-v2|check-send-proxy|accept-proxy|"
	"transparent|v4v6|v6only|strict-sni|tfo|no-sslv3|no-tlsv10|no-tlsv11|non-stick|"
	"defer-accept|default-server|post-41|if-none|reverse",

	PROXY_SECTIONS
	"|vrrp_instance|vrrp_script|vrrp_sync_group|from|bind|mode|balance|"
	"maxconn|retries|default_backend|option|interface|state|priority|virtual_router_id|"
	"advert_int|weight|interval|rise|fall|addr|port|inter|fastinter|downinter|agent-addr|"
	"agent-port|agent-inter|minconn|maxqueue|backlog|slowstart|on-marked-down|on-marked-up|"
	"on-error|observe|error-limit|track|source|init-addr|resolve-prefer|proto|alpn|"
	"check-alpn|sni|check-sni|verify|verifyhost|ca-file|crl-file|crt|crt-list|ciphers|"
	"ssl-min-ver|ssl-max-ver|cookie|id|name|user|group|except|header",

	"server|timeout|rate-limit|virtual_server",
};

/* Keywords of which the first argument may be shown: it is an action. */
#define RULE_KEYWORDS "http-request|http-response|http-check|tcp-request|tcp-check|use_backend"

struct conf_line {
	const char *section; /* or NULL */
	const char *text; /* its words, with one blank between them */
	const char *key; /* both */
	bool is_matched; /* by a line of the other version */
};

/* The length of the first `count` words. */
static size_t edits_words_len(const char *text, int count)
{
	size_t len = strcspn(text, " ");
	while (--count > 0 && text[len] != '\0')
		len += 1 + strcspn(text + len + 1, " ");
	return len;
}

static bool edits_begins_with(const char *keywords, const char *text, struct arena *arena)
{
	return text_is_choice(keywords, arena_strndup(arena, text, edits_words_len(text, 1)));
}

/* The words of a line before its comment. */
static const char *edits_normalize(char *line, struct arena *arena)
{
	struct bytes out = { 0 };
	for (const char *word; (word = strsep(&line, " \t\r")) != NULL && word[0] != '#';) {
		if (word[0] != '\0')
			bytes_join(&out, " ", "%s", word);
	}
	return arena_take(arena, &out);
}

static struct vec edits_read_lines(const char *text, struct arena *arena)
{
	struct vec lines = { 0 };
	const char *section = NULL;
	char *rest = arena_strdup(arena, text);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *words = edits_normalize(line, arena);
		if (words[0] == '\0')
			continue;
		if (edits_begins_with(NAMED_SECTIONS, words, arena))
			section = arena_strndup(arena, words, edits_words_len(words, 2));
		else if (edits_begins_with("global|global_defs", words, arena))
			section = "global";
		VEC_ADD(&lines, struct conf_line, section, words,
			arena_printf(arena, "%s\n%s", text_or(section, ""), words), false);
	}
	return lines;
}

static void edits_mark_common(const struct vec *lines, const struct vec *others)
{
	struct map keys = { 0 };
	VEC_FOREACH (const struct conf_line, other, others)
		map_add(&keys, other->key, 0);
	VEC_FOREACH (struct conf_line, line, lines)
		line->is_matched = map_get(&keys, line->key) != MAP_NONE;
	map_done(&keys);
}

/* The new line that has replaced an old one: it is in the same section, and begins with the same `count` words. NULL: there is none. */
static struct conf_line *edits_find_successor(const struct vec *lines, const struct conf_line *old,
					      int count)
{
	const size_t len = edits_words_len(old->text, count);
	VEC_FOREACH (struct conf_line, line, lines) {
		if (!line->is_matched && same_or_none(line->section, old->section) &&
		    edits_words_len(line->text, count) == len &&
		    memcmp(line->text, old->text, len) == 0)
			return line;
	}
	return NULL;
}

static const char *edits_mask(const char *text, struct arena *arena)
{
	char line[LINE_SIZE];
	if (text == NULL)
		return NULL;
	return arena_strdup(arena, secret_mask_line(text, strlen(text), line, sizeof(line)));
}

/* The number of arguments of the keyword that begins `text`; -1 if they may be secret. */
static int edits_count_open_arguments(const char *text)
{
	char keyword[LINE_SIZE];
	if (text_has_prefix(text, "option httpchk "))
		return 4;
	snprintf(keyword, sizeof(keyword), "%.*s", (int)edits_words_len(text, 1), text);
	for (size_t i = 0; i < ARRAY_SIZE(open_keywords); i++) {
		if (text_is_choice(open_keywords[i], keyword))
			return (int)i;
	}
	return -1;
}

/* The length through the first keyword that is not known to be harmless. Any release can add one
 * that takes a password. */
static size_t edits_open_len(const char *text)
{
	const char *at = text;
	for (int count; *at != '\0' && (count = edits_count_open_arguments(at)) >= 0;) {
		at += edits_words_len(at, 1 + count);
		at += *at == ' ';
	}
	return (size_t)(at - text) + edits_words_len(at, 1);
}

/* The part of a line that may be shown. */
static const char *edits_show(const struct conf_line *line, struct arena *arena)
{
	if (line == NULL)
		return NULL;
	const char *text = line->text;
	const size_t len = edits_begins_with(RULE_KEYWORDS, text, arena) ? edits_words_len(text, 2)
									 : edits_open_len(text);
	/* A token can also be in a query, a quoted string, or a keepalived parameter ($NAME=). */
	const size_t open = MIN(len, strcspn(text, "?=\\\"'"));
	if (text[open] == '\0')
		return edits_mask(text, arena);
	return edits_mask(arena_printf(arena, "%.*s " SECRET_MASK, (int)open, text), arena);
}

/* One of the two lines may be NULL. */
static struct network_edit edits_make(struct network_edit edit, const struct conf_line *was,
				      const struct conf_line *is, struct arena *arena)
{
	edit.section = edits_mask((is == NULL ? was : is)->section, arena);
	edit.was = edits_show(was, arena);
	edit.is = edits_show(is, arena);
	return edit;
}

struct network_edit *edits_compare(const char *before, const char *now,
				   const struct network_edit *like, struct arena *arena,
				   size_t *count)
{
	struct arena *scratch = arena_new();
	struct vec older = edits_read_lines(before, scratch);
	struct vec newer = edits_read_lines(now, scratch);
	struct network_edit *edits = arena_array(arena, EDITS_MAX, sizeof(*edits));
	*count = 0;
	edits_mark_common(&older, &newer);
	edits_mark_common(&newer, &older);
	VEC_FOREACH (const struct conf_line, old, &older) {
		if (old->is_matched || *count == EDITS_MAX)
			continue;
		struct conf_line *line = edits_find_successor(&newer, old, 2);
		if (line == NULL && !edits_begins_with("server|timeout|option", old->text, scratch))
			line = edits_find_successor(&newer, old, 1);
		if (line != NULL)
			line->is_matched = true;
		edits[(*count)++] = edits_make(*like, old, line, arena);
	}
	VEC_FOREACH (const struct conf_line, line, &newer) {
		if (!line->is_matched && *count < EDITS_MAX)
			edits[(*count)++] = edits_make(*like, NULL, line, arena);
	}
	vec_done(&older);
	vec_done(&newer);
	arena_free(scratch);
	return edits;
}

#define BREAKS_REQUESTS (EDIT_BREAKS_RESPONSES | EDIT_BREAKS_DELIVERY)
#define BREAKS_ANYTHING (EDIT_BREAKS_CHECKS | BREAKS_REQUESTS)

/* By the beginning of a line; the first match counts. Any other line can break delivery. */
static const struct {
	unsigned effects;
	const char *prefixes;
} keywords[] = {
	{ 0, "description|id |node |log|no log|error-log|capture|declare|unique-id|stats "
	     "|email-alert" },
	{ 0, "option httplog|option httpslog|option tcplog|option log|option dontlog|option "
	     "contstats" },
	{ 0, "option socket-stats|option redispatch|option tcpka|option clitcpka|option srvtcpka" },
	{ 0, "errorfile|errorloc|http-request capture|http-request set-log|http-response capture" },
	{ 0, "http-response set-header|http-response add-header|http-response del-header" },
	{ 0, "!|notification_email|smtp_|router_id" },
	{ EDIT_BREAKS_CHECKS, "http-check|tcp-check|external-check|timeout check|option httpchk" },
	{ EDIT_BREAKS_CHECKS, "option tcp-check|option mysql-|option pgsql-|option redis-" },
	{ EDIT_BREAKS_CHECKS, "option ldap-|option smtpchk|option ssl-hello|option external-" },
	{ EDIT_BREAKS_CHECKS | EDIT_BREAKS_DELIVERY, "timeout connect|timeout server" },
	{ BREAKS_ANYTHING, "server|default-server|source|mode|resolvers|nameserver|ca-base" },
	{ BREAKS_ANYTHING, "ssl-default-server|ssl-server-verify" },
	{ BREAKS_REQUESTS, "http-|acl|use_backend|use-server|default_backend|cookie|stick" },
};

static unsigned edits_line_effects(const char *line)
{
	if (line == NULL)
		return 0;
	for (size_t i = 0; i < ARRAY_SIZE(keywords); i++) {
		if (text_has_prefix_of(keywords[i].prefixes, line))
			return keywords[i].effects;
	}
	return EDIT_BREAKS_DELIVERY;
}

/* Whether only the number of a timeout or limit has changed, and has grown. Zero means no limit. */
static bool edits_relaxes_limit(const char *was, const char *is)
{
	if (was == NULL || is == NULL || !text_has_prefix_of("timeout|max|rate-limit|retries", was))
		return false;
	const size_t len = strcspn(was, "0123456789");
	char *old_unit;
	char *new_unit;
	if (strncmp(was, is, len) != 0)
		return false;
	const long long old_limit = strtoll(was + len, &old_unit, 10);
	const long long new_limit = strtoll(is + len, &new_unit, 10);
	return old_limit > 0 && new_limit > old_limit && same_text(old_unit, new_unit);
}

unsigned edits_effects(const struct network_edit *edit)
{
	if (edits_relaxes_limit(edit->was, edit->is))
		return 0;
	return edits_line_effects(edit->was) | edits_line_effects(edit->is);
}
