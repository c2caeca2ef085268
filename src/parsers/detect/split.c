/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits pasted text into its configuration files, XML documents and other output. */

#include "parsers/detect/split.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "base/text.h"
#include "base/vec.h"
#include "parsers/status_text/entries.h"

#define WORDS_SIZE 64

/* Beside the lines that are typical of a configuration (detect_line()). */
static const struct split_grammar {
	enum file_kind kind;
	const char *openings; /* it may begin with these */
	const char *settings; /* they confirm it */
} grammars[] = {
	{ FILE_PCS_CONF, "Cluster Name:|Resources:",
	  "Pacemaker Nodes:|Attributes:|Operations:|Stonith Devices:|Cluster Properties:|Quorum:|"
	  "Tags:|Alerts:" },
	{ FILE_CRM_CONF, "node ",
	  "params |op |meta |group |clone |ms |location |colocation |order |property |rsc_defaults "
	  "|"
	  "op_defaults |fencing_topology |tag |xml " },
	{ FILE_COROSYNC_CONF, "logging {|system {|compatibility:",
	  "version:|cluster_name:|transport:|provider:|nodeid:|}" },
	{ FILE_KEEPALIVED_CONF, "include |vrrp_|static_|bfd_|garp_|net_namespace ",
	  "router_id |script |interface |state |priority |virtual_ipaddress|real_server |}" },
	{ FILE_HAPROXY_CONF, "userlist |resolvers |peers |defaults ",
	  "bind |server |mode |balance |option |timeout |maxconn |log |daemon|stats |acl |http-|"
	  "tcp-|user |group |default-server " },
};

static const struct split_root {
	const char *opening;
	const char *closing;
	enum file_kind kind;
} roots[] = {
	{ "<cib ", "</cib>", FILE_CIB },
	{ "<pacemaker-result ", "</pacemaker-result>", FILE_STATUS_XML },
	{ "<crm_mon ", "</crm_mon>", FILE_STATUS_XML },
};

struct split_position {
	size_t at;
	size_t line;
};

struct splitter {
	const char *text;
	struct vec *runs;
	size_t parts;
	size_t shared[3]; /* 1 + the part of the CIBs, of the XML statuses, and of other output */
	unsigned kind; /* of the open run; 0: not known yet */
	struct split_position begin; /* of the open run */
	struct split_position own_end; /* after its last line that is surely its own */
	bool has_remark; /* a line after `own_end` is no comment */
	bool has_break; /* a line after `own_end` is one by split_is_break() */
	char opening[WORDS_SIZE]; /* the first line of the open configuration */
	const char *closing; /* of the open XML document, or NULL */

	/* A configuration that seems to begin. One line could be a remark. */
	const struct split_grammar *next;
	struct split_position next_begin;
	struct split_position next_own_end;
	char next_opening[WORDS_SIZE];
	bool next_has_remark;
	bool is_next_typical;
};

static size_t split_number_part(struct splitter *s, unsigned kind)
{
	static const unsigned kinds[] = { FILE_CIB, FILE_STATUS_XML, SPLIT_OUTPUT };
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		if (kind != kinds[i])
			continue;
		if (s->shared[i] == 0)
			s->shared[i] = ++s->parts;
		return s->shared[i] - 1;
	}
	return s->parts++;
}

static void split_end_run(struct splitter *s, unsigned kind, struct split_position end)
{
	if (end.at > s->begin.at)
		VEC_ADD(s->runs, struct split_run, .kind = kind,
			.part = kind == FILE_UNKNOWN ? SIZE_MAX : split_number_part(s, kind),
			.begin = s->begin.at, .end = end.at, .first_line = s->begin.line,
			.last_line = end.line - 1,
			.has_remark = kind == FILE_UNKNOWN && s->has_remark);
	s->begin = end;
}

/* A daemon would reject the text that introduces the next part. */
static void split_end_configuration(struct splitter *s, struct split_position next)
{
	split_end_run(s, s->kind, s->own_end);
	split_end_run(s, FILE_UNKNOWN, next);
}

/* Text above the first part stays with it, as in a file of one kind. */
static void split_switch(struct splitter *s, unsigned kind, struct split_position position)
{
	if (kind != s->kind && (s->kind & FILES_CONF) != 0)
		split_end_configuration(s, position);
	else if (kind != s->kind && s->kind != FILE_UNKNOWN)
		split_end_run(s, s->kind, position);
	s->kind = kind;
	s->next = NULL;
}

/* Whether a line is from a status, statistics or a log. */
static bool split_is_output(const char *line, size_t len, const char *words, unsigned kinds)
{
	char first[WORDS_SIZE];
	snprintf(first, sizeof(first), "%.*s", (int)strcspn(words, " "), words);
	return (kinds & SPLIT_OUTPUT) != 0 ||
	       (words[0] != '\0' && status_text_entries_is_log(line, len)) ||
	       fnmatch("[A-Za-z]*[[]*[0-9]]:", first, 0) == 0 ||
	       text_has_prefix_of(
		       "Cluster name:|Cluster Summary:|Stack:|Current DC:|Last updated:|"
		       "Last change:|Online: [|Node List:|Full list of resources:|"
		       "Full List of Resources:|Name: HAProxy|[ALERT]|[WARNING]|[NOTICE]",
		       words);
}

static bool split_is_of(const struct split_grammar *grammar, const char *words, unsigned kinds)
{
	return (kinds & grammar->kind) != 0 || text_has_prefix_of(grammar->openings, words) ||
	       text_has_prefix_of(grammar->settings, words);
}

/* Returns whether the line belongs to the open run, which it may have begun. */
static bool split_weigh(struct splitter *s, const char *words, unsigned kinds,
			struct split_position position)
{
	const struct split_grammar *end = grammars + ARRAY_SIZE(grammars);
	if (s->next != NULL && split_is_of(s->next, words, kinds)) {
		s->is_next_typical |= (kinds & s->next->kind) != 0;
		if (!s->is_next_typical)
			return false;
		s->own_end = s->next_own_end;
		s->has_remark = s->next_has_remark;
		memcpy(s->opening, s->next_opening, WORDS_SIZE);
		split_switch(s, s->next->kind, s->next_begin);
		return true;
	}
	for (const struct split_grammar *g = grammars; g < end; g++) {
		if (g->kind == s->kind && split_is_of(g, words, kinds)) {
			s->next = NULL;
			return true;
		}
	}
	for (const struct split_grammar *g = grammars; g < end; g++) {
		if ((kinds & g->kind) == 0 && !text_has_prefix_of(g->openings, words))
			continue;
		s->next = g;
		s->next_begin = position;
		snprintf(s->next_opening, WORDS_SIZE, "%s", words);
		s->next_own_end = s->own_end;
		s->next_has_remark = s->has_remark;
		s->is_next_typical = (kinds & g->kind) != 0;
	}
	return false;
}

/* Returns whether the line is in an XML document. */
static bool split_follow_xml(struct splitter *s, const char *line, size_t len, const char *words,
			     struct split_position position)
{
	for (size_t i = 0; i < ARRAY_SIZE(roots) && s->closing == NULL; i++) {
		if (text_has_prefix(words, roots[i].opening)) {
			split_switch(s, roots[i].kind, position);
			s->closing = roots[i].closing;
		}
	}
	if (s->closing == NULL)
		return false;
	if (memmem(line, len, s->closing, strlen(s->closing)) != NULL)
		s->closing = NULL;
	return true;
}

/* Whether a line is a prompt, a title or a sentence. A daemon's keywords are in lower case. */
static bool split_is_break(const char *words)
{
	return text_has_prefix_of("$ |[|```|==|--|! Configuration File", words) ||
	       isupper((unsigned char)words[0]) || fnmatch("[a-z]*@*", words, 0) == 0 ||
	       fnmatch("*:", words, 0) == 0;
}

/* Whether the next host's file begins: the first line repeats after a break. One haproxy.cfg often
 * has several "defaults". */
static bool split_begins_again(const struct splitter *s, const char *words)
{
	return (s->kind & FILES_DAEMON_CONF) != 0 && s->has_break &&
	       strcmp(words, s->opening) == 0 && strcmp(words, "defaults") != 0;
}

static void split_take_line(struct splitter *s, const char *line, size_t len,
			    struct split_position position, struct split_position after)
{
	char words[WORDS_SIZE] = "";
	if (s->closing == NULL)
		text_copy_words(line, len, words, sizeof(words));
	if (split_follow_xml(s, line, len, words, position))
		return;
	const unsigned kinds = detect_line(line, len);
	if (split_is_output(line, len, words, kinds)) {
		split_switch(s, SPLIT_OUTPUT, position);
		return;
	}
	s->has_break = s->has_break || split_is_break(words);
	if (words[0] == '\0' || text_has_prefix_of("!|$ |<?xml", words) || strcmp(words, "$") == 0)
		return;
	if (split_begins_again(s, words)) {
		split_end_configuration(s, position);
		s->next = NULL;
	}
	if (split_weigh(s, words, kinds, position) || line[0] == ' ' || line[0] == '\t') {
		s->own_end = after;
		s->has_remark = s->has_break = false;
	} else {
		s->has_remark = true;
	}
}

size_t split_find(const char *text, size_t len, struct vec *runs)
{
	struct splitter s = { .text = text, .runs = runs, .begin = { 0, 1 } };
	struct split_position position = s.begin;
	for (struct slice rest = { text, len }, line; lines_next(&rest, &line);) {
		const struct split_position after = { len - rest.len, position.line + 1 };
		split_take_line(&s, line.s, line.len, position, after);
		position = after;
	}
	split_end_run(&s, s.kind == FILE_UNKNOWN ? SPLIT_OUTPUT : s.kind, position);
	return s.parts;
}

struct split_run split_copy(const char *text, const struct vec *runs, size_t part,
			    struct bytes *out)
{
	struct split_run whole = { .part = part };
	VEC_FOREACH (const struct split_run, run, runs) {
		if (run->part != part)
			continue;
		for (size_t line = whole.last_line + 1; line < run->first_line; line++)
			bytes_append_string(out, "\n");
		bytes_append(out, text + run->begin, run->end - run->begin);
		whole.kind = run->kind;
		whole.first_line = whole.first_line == 0 ? run->first_line : whole.first_line;
		whole.last_line = run->last_line;
	}
	return whole;
}
