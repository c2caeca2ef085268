/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses corosync.conf, or the output of corosync-cmapctl, into keys and values. */

#include "parsers/corosync_conf.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"

/* corosync itself nests three levels. */
#define DEPTH_MAX 8
/* No name in corosync's map is longer. */
#define NAME_SIZE 256
/* corosync reads a line and its newline into 512 bytes. */
#define LINE_LEN_MAX 510

struct conf_reader {
	struct arena *arena;
	struct vec settings; /* struct corosync_setting */
	char section[NAME_SIZE]; /* names, each with a dot after it: "nodelist.node.0." */
	size_t lengths[DEPTH_MAX]; /* of `section` before each open section */
	size_t depth;
	size_t nodes; /* number of the next one: these sections may repeat */
	size_t interfaces;
	size_t line;
	size_t outside; /* settings outside of all sections: corosync accepts them, but any text has such lines */
	size_t first_setting; /* of the section that was opened last */
	const char *flaw;
	bool is_running;
};

/* Unlike slice_trim(), this also removes NULs. */
static struct slice corosync_conf_trim(const char *s, size_t len)
{
	while (len > 0 && strchr(" \t\r", *s) != NULL) {
		s++;
		len--;
	}
	while (len > 0 && strchr(" \t\r", s[len - 1]) != NULL)
		len--;
	return (struct slice){ s, len };
}

static void corosync_conf_add(struct conf_reader *reader, struct slice name, struct slice value)
{
	struct corosync_setting *setting = vec_push(&reader->settings, sizeof(*setting));
	setting->name =
		arena_printf(reader->arena, "%s%.*s", reader->section, (int)name.len, name.s);
	setting->value = arena_strndup(reader->arena, value.s, value.len);
}

static void corosync_conf_note_flaw(struct conf_reader *reader, const char *what)
{
	if (reader->flaw == NULL)
		reader->flaw = arena_printf(reader->arena, "line %zu %s", reader->line, what);
}

static bool corosync_conf_open_section(struct conf_reader *reader, struct slice name,
				       struct error *err)
{
	size_t len = strlen(reader->section);
	/* corosync takes "totem: {", too. */
	name.len -= slice_ends(name, ":");
	if (name.len == 0)
		corosync_conf_note_flaw(reader, "has no section name before its brace");
	reader->first_setting = reader->settings.count;
	size_t *number = slice_is(name, "node")        ? &reader->nodes
			 : slice_is(name, "interface") ? &reader->interfaces
						       : NULL;
	char index[24] = "";
	if (reader->depth == DEPTH_MAX || len + name.len + sizeof(index) + 2 > NAME_SIZE)
		return error_set(err, "line %zu: sections are nested too deeply", reader->line);
	if (number != NULL)
		snprintf(index, sizeof(index), "%zu.", (*number)++);
	reader->lengths[reader->depth++] = len;
	snprintf(reader->section + len, NAME_SIZE - len, "%.*s.%s", (int)name.len, name.s, index);
	return true;
}

static bool corosync_conf_has_subsys(const struct conf_reader *reader)
{
	const struct corosync_setting *settings = reader->settings.items;
	for (size_t i = reader->first_setting; i < reader->settings.count; i++) {
		if (strcmp(settings[i].name, "logging.logger_subsys.subsys") == 0)
			return true;
	}
	return false;
}

static bool corosync_conf_close_section(struct conf_reader *reader, struct slice line,
					struct error *err)
{
	if (reader->depth == 0)
		return error_set(err, "line %zu: no section is open", reader->line);
	if (line.len > 1)
		corosync_conf_note_flaw(reader, "has text after its closing brace");
	if (strcmp(reader->section, "logging.logger_subsys.") == 0 &&
	    !corosync_conf_has_subsys(reader))
		corosync_conf_note_flaw(reader, "closes a logger_subsys section without subsys");
	reader->section[reader->lengths[--reader->depth]] = '\0';
	return true;
}

/* A line of corosync-cmapctl: "totem.token (u32) = 3000". */
static bool corosync_conf_read_printed(struct conf_reader *reader, struct slice line)
{
	static const char mark[] = ") = ";
	const char *end = memmem(line.s, line.len, mark, sizeof(mark) - 1);
	const char *name_end = memmem(line.s, line.len, " (", 2);
	if (end == NULL || name_end == NULL || name_end > end ||
	    memchr(line.s, ' ', (size_t)(name_end - line.s)) != NULL)
		return false;
	end += sizeof(mark) - 1;
	reader->is_running = true;
	corosync_conf_add(reader, slice_between(line.s, name_end),
			  slice_between(end, line.s + line.len));
	return true;
}

static bool corosync_conf_read_line(struct conf_reader *reader, struct slice line,
				    struct error *err)
{
	const char *colon = memchr(line.s, ':', line.len);
	if (line.len == 0 || line.s[0] == '#' ||
	    (reader->depth == 0 && corosync_conf_read_printed(reader, line)))
		return true;
	if (line.s[line.len - 1] == '{')
		return corosync_conf_open_section(reader, corosync_conf_trim(line.s, line.len - 1),
						  err);
	if (line.s[0] == '}')
		return corosync_conf_close_section(reader, line, err);
	if (colon == NULL)
		return error_set(err, "line %zu is not a corosync.conf setting", reader->line);
	if (memchr(line.s, '{', line.len) != NULL)
		corosync_conf_note_flaw(reader, "has text after its opening brace");
	reader->outside += reader->depth == 0;
	const char *value = colon + 1;
	corosync_conf_add(reader, corosync_conf_trim(line.s, (size_t)(colon - line.s)),
			  corosync_conf_trim(value, (size_t)(line.s + line.len - value)));
	return true;
}

/* The name of a setting within its node, and the node's number; NULL: it is not in a node. */
static const char *corosync_conf_node_setting(const char *name, int64_t *number)
{
	static const char prefix[] = "nodelist.node.";
	const char *digits = name + sizeof(prefix) - 1;
	const char *dot = text_has_prefix(name, prefix) ? strchr(digits, '.') : NULL;
	return dot != NULL && num_i64_bytes(digits, (size_t)(dot - digits), 0, INT32_MAX, number)
		       ? dot + 1
		       : NULL;
}

/* In both forms, the settings of a node follow one another. */
static void corosync_conf_find_nodes(struct corosync_conf *conf, struct arena *arena)
{
	struct vec nodes = { 0 };
	struct corosync_conf_node *node = NULL;
	int64_t last = -1;
	for (size_t i = 0; i < conf->count; i++) {
		int64_t number;
		const char *value = conf->settings[i].value;
		const char *rest = corosync_conf_node_setting(conf->settings[i].name, &number);
		if (rest == NULL)
			continue;
		if (node == NULL || number != last) {
			node = vec_add(&nodes, sizeof(*node));
			node->votes = 1;
			last = number;
		}
		if (strcmp(rest, "name") == 0)
			node->name = value;
		else if (strcmp(rest, "quorum_votes") == 0)
			num_i64(value, 0, INT32_MAX, &node->votes);
		else if (text_has_prefix(rest, "ring") && node->links++ == 0)
			node->address = value;
	}
	conf->node_count = nodes.count;
	conf->nodes = vec_give(&nodes, sizeof(*node), arena);
}

static bool corosync_conf_read_lines(struct conf_reader *reader, const char *text, size_t len,
				     struct error *err)
{
	LINES_FOREACH (line, (struct slice){ text, len }) {
		const struct slice trimmed = corosync_conf_trim(line.s, line.len);
		reader->line++;
		if (memchr(line.s, '\0', line.len) != NULL)
			return error_set(err, "line %zu is not text", reader->line);
		if (line.len > LINE_LEN_MAX && trimmed.len > 0)
			corosync_conf_note_flaw(reader, "is too long");
		if (!corosync_conf_read_line(reader, trimmed, err))
			return false;
	}
	if (reader->depth > 0)
		return error_set(err, "the last section is not closed: the file is incomplete");
	return reader->settings.count > reader->outside ||
	       error_set(err, "it contains no corosync settings");
}

size_t corosync_conf_first(const char *text, size_t len)
{
	struct slice first = { NULL, 0 };
	size_t depth = 0;
	LINES_FOREACH (line, (struct slice){ text, len }) {
		const struct slice span = corosync_conf_trim(line.s, line.len);
		bool opens = span.len > 1 && span.s[0] != '#' && span.s[span.len - 1] == '{';
		if (opens && depth++ == 0 && first.s == NULL)
			first = span;
		else if (opens && depth == 1 && span.len == first.len &&
			 memcmp(span.s, first.s, span.len) == 0)
			return (size_t)(line.s - text);
		depth -= depth > 0 && slice_begins(span, "}");
	}
	return len;
}

struct corosync_conf *corosync_conf_read(const char *text, size_t len, struct arena *arena,
					 struct error *err)
{
	struct conf_reader reader = { .arena = arena };
	if (!corosync_conf_read_lines(&reader, text, len, err)) {
		vec_done(&reader.settings);
		return NULL;
	}
	struct corosync_conf *conf = arena_alloc(arena, sizeof(*conf));
	conf->is_running = reader.is_running;
	conf->flaw = reader.flaw;
	conf->count = reader.settings.count;
	conf->settings = vec_give(&reader.settings, sizeof(*conf->settings), arena);
	for (size_t i = 0; i < conf->count; i++)
		map_set(&conf->names, conf->settings[i].name, i);
	map_give(&conf->names, arena);
	corosync_conf_find_nodes(conf, arena);
	return conf;
}

const char *corosync_conf_get(const struct corosync_conf *conf, const char *name)
{
	size_t at = map_get(&conf->names, name);
	return at == MAP_NONE ? NULL : conf->settings[at].value;
}

int64_t corosync_conf_number(const struct corosync_conf *conf, const char *name, int64_t other)
{
	int64_t number;
	return num_i64(corosync_conf_get(conf, name), 0, INT32_MAX, &number) ? number : other;
}

bool corosync_conf_is_on(const struct corosync_conf *conf, const char *name)
{
	return same_text(corosync_conf_get(conf, name), "yes") ||
	       corosync_conf_number(conf, name, 0) > 0;
}
