/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes a copy of an untrusted haproxy.cfg that is safe to pass to `haproxy -c`. */

#include "parsers/sanitize/haproxy_cfg.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/lines.h"
#include "base/slice.h"
#include "base/text.h"
#include "parsers/haproxy_conf.h"
#include "parsers/sanitize/damage.h"

/* HAProxy 2.0 and older read the rest of a longer line as a new one. */
#define LINE_LEN_MAX 2046

/* Stands for each host name, which need not resolve here. */
#define ANY_HOST "192.0.2.1"

/* Other sections are left out with all their lines. */
static const char sections[] =
	"global|defaults|frontend|backend|listen|userlist|cache|resolvers|peers|mailers";

/* Harmless in any section, unless haproxy_cfg_needs_host() is true for an argument. Some have been removed from HAProxy. */
static const char directives[] =
	".elif|.else|.endif|.if|accepted_payload_size|acl|backlog|balance|bind|bind-process|"
	"block|busy-polling|ca-base|capture|chroot|clitcpka-cnt|clitcpka-idle|clitcpka-intvl|"
	"clitimeout|close-spread-time|compression|contimeout|cookie|crt-base|daemon|declare|"
	"default-server|default_backend|description|disabled|email-alert|enabled|"
	"error-log-format|errorloc|errorloc302|errorloc303|expose-deprecated-directives|"
	"expose-experimental-directives|force-persist|fullconn|gid|grace|"
	"h1-case-adjust|hard-stop-after|hash-balance-factor|hash-type|hold|http-after-response|"
	"http-check|http-error|http-request|http-response|http-reuse|http-send-name-header|id|"
	"ignore-persist|insecure-fork-wanted|log|log-format|log-format-sd|log-send-hostname|"
	"log-tag|mailer|master-worker|max-age|max-keep-alive-queue|max-object-size|"
	"max-secondary-entries|max-spread-checks|maxcompcpuusage|maxcomprate|maxconn|"
	"maxconnrate|maxpipes|maxsessrate|maxsslconn|maxsslrate|mode|monitor|monitor-net|"
	"monitor-uri|mworker-max-reloads|nameserver|nbproc|nbthread|no|node|noreuseport|"
	"nosplice|option|peer|persist|pidfile|process-vary|rate-limit|redirect|reqadd|"
	"reqdel|reqdeny|reqidel|reqideny|reqirep|reqrep|resolve_retries|retries|retry-on|"
	"rspadd|rspdel|rspidel|rspirep|rsprep|server|server-template|set-dumpable|"
	"spread-checks|srvtcpka-cnt|srvtcpka-idle|srvtcpka-intvl|srvtimeout|"
	"ssl-default-bind-ciphers|ssl-default-bind-ciphersuites|ssl-default-bind-options|"
	"ssl-default-server-ciphers|ssl-default-server-ciphersuites|ssl-default-server-options|"
	"ssl-server-verify|stats|stick|stick-table|strict-limits|table|tcp-check|tcp-request|"
	"tcp-response|timeout|total-max-size|tune.bufsize|tune.comp.maxlevel|"
	"tune.h2.initial-window-size|tune.h2.max-concurrent-streams|tune.http.cookielen|"
	"tune.http.logurilen|tune.http.maxhdr|tune.idletimer|tune.maxaccept|tune.maxpollevents|"
	"tune.maxrewrite|tune.rcvbuf.client|tune.rcvbuf.server|tune.sndbuf.client|"
	"tune.sndbuf.server|tune.ssl.cachesize|tune.ssl.default-dh-param|tune.ssl.lifetime|"
	"tune.ssl.maxrecord|uid|ulimit-n|unique-id-format|unique-id-header|use-server|"
	"use_backend";

/* These only name something on the host. */
static const char host_directives[] =
	"cpu-map|errorfile|external-check|group|load-server-state-from-file|server-state-base|"
	"server-state-file|server-state-file-name|source|ssl-dh-param-file|user";

/* Options of `bind` and `server` that name something on the host: those with a value, and those without. */
static const char host_options[] =
	"crt|crt-list|ca-file|ca-verify-file|ca-sign-file|crl-file|default-crt|tls-ticket-keys|"
	"verify|user|group|namespace|interface|addr|agent-addr|source|usesrc|socks4";
static const char host_flags[] = "ssl|check-ssl|strict-sni|generate-certificates";

/* Options whose value can be such a word, as in "level user". */
static const char word_options[] = "level|name|cookie|track|resolvers|comment|send|string|hdr";

struct cfg_line {
	const char *words[HAPROXY_CONF_WORDS]; /* as written */
	const char *plain[HAPROXY_CONF_WORDS]; /* without quotes and backslashes */
	size_t count;
	size_t number;
	bool is_opaque; /* HAProxy may see other words, as after expanding a variable */
};

static const char *haproxy_cfg_unquote(const char *word, struct arena *arena)
{
	char *plain = arena_strdup(arena, word);
	size_t len = 0;
	for (; *word != '\0'; word++) {
		if (strchr("\"'\\", *word) == NULL)
			plain[len++] = *word;
	}
	plain[len] = '\0';
	return plain;
}

/* Whether a word may have a variable, a placeholder, or a character that is written as a number. */
static bool haproxy_cfg_is_opaque(const char *word)
{
	const char *quote = strchr(word, '"');
	return (quote != NULL && strchr(quote, '$') != NULL) || strstr(word, "\\x") != NULL ||
	       haproxy_conf_has_placeholder(word);
}

static void haproxy_cfg_split(const char *s, struct arena *arena, struct cfg_line *line)
{
	line->count = 0;
	line->is_opaque = strlen(s) > LINE_LEN_MAX || strpbrk(s, "\v\f") != NULL;
	for (s += strspn(s, " \t"); *s != '\0' && *s != '#'; s += strspn(s, " \t")) {
		if (line->count == HAPROXY_CONF_WORDS) {
			line->is_opaque = true;
			return;
		}
		size_t len = haproxy_conf_word_len(s);
		line->words[line->count] = arena_strndup(arena, s, len);
		line->plain[line->count] = haproxy_cfg_unquote(line->words[line->count], arena);
		line->is_opaque |= haproxy_cfg_is_opaque(line->words[line->count]);
		line->count++;
		s += len;
	}
}

/* Whether an argument makes HAProxy read a file, or refers to something that is left out. */
static bool haproxy_cfg_needs_host(const char *word)
{
	static const char *const parts[] = { "map(",   "map_",      "-acl(", "jwt_",  "lua.",
					     "ring@",  "http_auth", "51d.",  "wurfl", "da-csv",
					     "debug(", "errorfile", NULL };
	return slice_has_one_of(slice_of(word), parts) ||
	       text_has_prefix_of("-f|quic4@|quic6@", word) ||
	       text_is_choice("file|lf-file|send-spoe-group|external-check|use-service", word);
}

static bool haproxy_cfg_is_harmless(const struct cfg_line *line)
{
	if (line->is_opaque || !text_is_choice(directives, line->words[0]))
		return false;
	/* HAProxy reports a misplaced "no", and still applies the directive. */
	if (strcmp(line->words[0], "no") == 0 && line->count > 1 &&
	    !text_is_choice("option|log", line->words[1]))
		return false;
	/* Before 3.1, HAProxy misreads a size with a unit here. */
	if (text_has_prefix(line->words[0], "tune.") && line->count > 1 &&
	    isdigit((unsigned char)line->plain[1][0]) && strpbrk(line->plain[1], "kKmM") != NULL)
		return false;
	for (size_t i = 1; i < line->count; i++) {
		if (haproxy_cfg_needs_host(line->plain[i]))
			return false;
	}
	return true;
}

static bool haproxy_cfg_is_host_name(const char *host)
{
	struct in6_addr address;
	return isalnum((unsigned char)host[0]) && host[strspn(host, "0123456789.")] != '\0' &&
	       inet_pton(AF_INET6, host, &address) != 1;
}

/* Appends "HOST:PORT,HOST:PORT" with ANY_HOST in place of each name. */
static void haproxy_cfg_put_addresses(const char *s, struct arena *arena, struct bytes *out)
{
	for (size_t len; *s != '\0'; s += len + (s[len] == ',')) {
		len = strcspn(s, ",");
		const char *one = arena_strndup(arena, s, len);
		const char *host = strchr(one, '@') == NULL ? one : strchr(one, '@') + 1;
		const char *port = text_or(strrchr(host, ':'), host + strlen(host));
		bool is_name =
			!text_has_prefix_of("unix@|abns|fd@|sockpair@|ipv6@|rhttp@", one) &&
			haproxy_cfg_is_host_name(host) &&
			haproxy_cfg_is_host_name(arena_strndup(arena, host, (size_t)(port - host)));
		if (is_name)
			bytes_printf(out, ANY_HOST "%s", port);
		else
			bytes_append_string(out, one);
		bytes_append(out, ",", s[len] == ',');
	}
}

static bool haproxy_cfg_is_socket(const struct cfg_line *line)
{
	return line->count > 1 && strcmp(line->words[0], "stats") == 0 &&
	       strcmp(line->plain[1], "socket") == 0;
}

/* The index of a directive's address; 0: it has none. */
static size_t haproxy_cfg_address_at(const struct cfg_line *line)
{
	if (text_is_choice("server|nameserver|peer|mailer", line->words[0]) ||
	    haproxy_cfg_is_socket(line))
		return 2;
	if (strcmp(line->words[0], "server-template") == 0)
		return 3;
	if (strcmp(line->words[0], "log") == 0)
		return line->count > 2 && !text_is_choice("stdout|stderr", line->words[1]);
	return strcmp(line->words[0], "bind") == 0;
}

/* Whether a word is a value. One that may name a file never is: the word before it could be a value
 * itself. */
static bool haproxy_cfg_is_value(const struct cfg_line *line, size_t i)
{
	return text_is_choice(word_options, line->plain[i - 1]) &&
	       text_is_choice("user|group|source|verify|ssl", line->plain[i]);
}

static void haproxy_cfg_put_directive(const struct cfg_line *line, struct arena *arena,
				      struct bytes *out)
{
	const size_t address = haproxy_cfg_address_at(line);
	const bool has_options = haproxy_cfg_is_socket(line) ||
				 text_is_choice("bind|server|server-template|default-server|peer|"
						"nameserver|tcp-check|http-check",
						line->words[0]);
	bool in_addresses = false; /* the patterns of "src" may be host names */
	bytes_append_string(out, line->words[0]);
	for (size_t i = 1; i < line->count; i++) {
		const char *word = line->plain[i];
		bool is_option = has_options && i > address && !haproxy_cfg_is_value(line, i);
		if (is_option &&
		    (text_is_choice(host_options, word) || text_is_choice(host_flags, word))) {
			i += text_is_choice(host_options, word);
			continue;
		}
		bytes_append(out, " ", 1);
		const bool is_address = i == address || (in_addresses && strchr(word, '/') == NULL);
		/* Without its quotes, a word with blanks would become several. */
		if (is_address && strpbrk(word, " \t") == NULL)
			haproxy_cfg_put_addresses(word, arena, out);
		else
			bytes_append_string(out, line->words[i]);
		in_addresses = text_is_choice("src|dst", word)
				       ? strcmp(line->words[0], "acl") == 0 ||
						 strcmp(line->plain[i - 1], "{") == 0
				       : in_addresses && strcmp(word, "}") != 0;
	}
}

static bool haproxy_cfg_is_name(const char *word)
{
	return word[strspn(word,
			   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.:-")] ==
	       '\0';
}

static void haproxy_cfg_add_keyword(struct haproxy_cfg *cfg, const char *word, size_t len)
{
	bytes_append(&cfg->keywords, word, len);
	cfg->has_keywords = true;
}

/* Appends a line's first word if HAProxy may not know it. Of "maxconn=100", that is "maxconn=". */
static void haproxy_cfg_put_keyword(struct haproxy_cfg *cfg, const char *word, struct arena *arena)
{
	const size_t len = strcspn(word, "=,;");
	const bool is_directive = text_is_choice(directives, arena_strndup(arena, word, len));
	if (is_directive && word[len] != '\0')
		haproxy_cfg_add_keyword(cfg, word, len + 1);
	else if (!is_directive && haproxy_cfg_is_name(word) && len <= LINE_LEN_MAX)
		haproxy_cfg_add_keyword(cfg, word, strlen(word));
}

static void haproxy_cfg_note_gap(struct haproxy_cfg *cfg, const struct cfg_line *line)
{
	if (cfg->first_gap == 0)
		cfg->first_gap = line->number;
}

/* Appends what other lines may need in place of one that is left out. */
static void haproxy_cfg_put_stand_in(struct haproxy_cfg *cfg, const struct cfg_line *line,
				     struct arena *arena)
{
	const char *first = line->words[0];
	const bool is_named = line->count > 1 && haproxy_cfg_is_name(line->words[1]);
	if (text_is_choice("mode", first) ||
	    (!is_named && text_is_choice("acl|server|server-template", first)))
		cfg->lacks_names = true;
	if (is_named && strcmp(first, "acl") == 0)
		bytes_printf(&cfg->checked, "acl %s always_false", line->words[1]);
	else if (is_named && strcmp(first, "server") == 0)
		bytes_printf(&cfg->checked, "server %s " ANY_HOST ":1", line->words[1]);
	else if (is_named && strcmp(first, "option") == 0 && strcmp(line->words[1], "httpchk") == 0)
		bytes_append_string(&cfg->checked, "option httpchk");
	else if (strcmp(first, "mode") == 0)
		bytes_append_string(&cfg->checked, "mode http");
	else if (strcmp(first, "bind") == 0)
		bytes_append_string(&cfg->checked, "bind " ANY_HOST ":1");
	else if (text_is_choice(".if|.elif", first))
		bytes_printf(&cfg->checked, "%s 0", first);
	else
		haproxy_cfg_put_keyword(cfg, first, arena);
}

static void haproxy_cfg_put_line(struct haproxy_cfg *cfg, const struct cfg_line *line,
				 struct arena *arena)
{
	const char *first = line->words[0];
	if (text_is_choice(sections, first) && !line->is_opaque) {
		haproxy_cfg_put_directive(line, arena, &cfg->keywords);
		haproxy_cfg_put_directive(line, arena, &cfg->checked);
		return;
	}
	/* This host may take another branch. */
	if (strcmp(first, ".if") == 0) {
		haproxy_cfg_note_gap(cfg, line);
		cfg->lacks_names = true;
	}
	/* In an address, HAProxy expands a variable even without quotes. */
	const size_t address = haproxy_cfg_address_at(line);
	const bool has_variable =
		address < line->count && strchr(line->words[address], '$') != NULL;
	if (!has_variable && haproxy_cfg_is_harmless(line)) {
		haproxy_cfg_put_directive(line, arena, &cfg->checked);
		return;
	}
	if (!text_is_choice(host_directives, first) &&
	    (has_variable || line->is_opaque || !text_is_choice(directives, first)))
		haproxy_cfg_note_gap(cfg, line);
	haproxy_cfg_put_stand_in(cfg, line, arena);
}

/* Of a section's first line, such as the old "listen web :80", the name stays. */
static void haproxy_cfg_set_aside(struct haproxy_cfg *cfg, struct cfg_line *line)
{
	haproxy_cfg_note_gap(cfg, line);
	if (line->count > 2 && text_is_choice(sections, line->words[0]))
		line->count = 2;
	else
		line->is_opaque = true;
}

/* Whether a line begins with an invisible character, or has one in its keyword. */
static bool haproxy_cfg_is_garbled(const struct cfg_line *line)
{
	const char *first = line->words[0];
	return !line->is_opaque && strcmp(first, line->plain[0]) == 0 &&
	       damage_find(first, strlen(first), "").what != NULL;
}

enum haproxy_cfg_part { PART_PREAMBLE, PART_COPIED, PART_LEFT_OUT };

static void haproxy_cfg_place_line(struct haproxy_cfg *cfg, const struct cfg_line *line,
				   enum haproxy_cfg_part part, struct arena *arena)
{
	const char *first = line->words[0];
	cfg->is_template |= part != PART_PREAMBLE && haproxy_conf_is_template_line(first);
	if (part == PART_LEFT_OUT || haproxy_cfg_is_garbled(line)) {
		haproxy_cfg_note_gap(cfg, line);
		cfg->lacks_names |= part != PART_LEFT_OUT || text_is_choice(sections, first);
	}
	if (haproxy_cfg_is_garbled(line)) {
		haproxy_cfg_add_keyword(cfg, first, strlen(first));
		return;
	}
	if (part == PART_COPIED || text_is_choice(".if|.elif|.else|.endif", first))
		haproxy_cfg_put_line(cfg, line, arena);
	else if (part == PART_PREAMBLE && text_is_choice(directives, first))
		haproxy_cfg_add_keyword(cfg, first, strlen(first));
	else if (part == PART_PREAMBLE)
		cfg->has_preamble = true;
}

/* Whether a copy has exactly the words of its line. */
static bool haproxy_cfg_is_unchanged(const struct cfg_line *line, const char *copy)
{
	for (size_t i = 0; i < line->count; i++) {
		if ((i > 0 && *copy++ != ' ') || !text_has_prefix(copy, line->words[i]))
			return false;
		copy += strlen(line->words[i]);
	}
	return *copy == '\0';
}

void haproxy_cfg_copy(struct haproxy_cfg *cfg, const char *text, size_t len)
{
	struct arena *arena = arena_new();
	struct cfg_line line;
	enum haproxy_cfg_part part = PART_PREAMBLE;
	bytes_append_string(&cfg->checked, "");
	const size_t *aside = cfg->set_aside.items;
	size_t next_aside = 0;
	line.number = 1;
	for (struct slice rest = { text, len }, raw; lines_next(&rest, &raw); line.number++) {
		const bool has_newline = lines_is_complete(raw, rest);
		char *copy = arena_strndup(arena, raw.s, raw.len);
		copy[strcspn(copy, "\r")] = '\0';
		haproxy_cfg_split(copy, arena, &line);
		const size_t count = line.count;
		for (; next_aside < cfg->set_aside.count && aside[next_aside] <= line.number;
		     next_aside++)
			haproxy_cfg_set_aside(cfg, &line);
		const char *first = line.count == 0 ? NULL : line.words[0];
		if (text_is_choice(sections, first))
			part = line.is_opaque ? PART_LEFT_OUT : PART_COPIED;
		else if (haproxy_conf_is_section(first))
			part = PART_LEFT_OUT;
		const size_t start = cfg->checked.len;
		if (first != NULL)
			haproxy_cfg_place_line(cfg, &line, part, arena);
		if (!line.is_opaque && line.count == count &&
		    haproxy_cfg_is_unchanged(&line, cfg->checked.data + start)) {
			bytes_truncate(&cfg->checked, start);
			bytes_append_string(&cfg->checked, copy);
			bytes_append(&cfg->checked, "\r", slice_ends(raw, "\r"));
		}
		bytes_append(&cfg->checked, "", memchr(raw.s, '\0', raw.len) != NULL);
		/* An unfinished last line must remain one, even if it was left out. */
		if (!has_newline && cfg->checked.len == start)
			bytes_append_string(&cfg->checked, "#");
		bytes_append(&cfg->checked, "\n", has_newline);
		bytes_append(&cfg->keywords, "\n", 1);
	}
	arena_free(arena);
}

void haproxy_cfg_done(struct haproxy_cfg *cfg)
{
	bytes_done(&cfg->checked);
	bytes_done(&cfg->keywords);
}
