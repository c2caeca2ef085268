/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads HAProxy's answers to `show table; show resolvers`, which any socket allows. An empty line ends each of the two. A version
 * that does not know one of them answers with an error message, which is skipped like all other unknown lines:
 *
 *	# table: web, type: ip, size:1048576, used:12
 *
 *	Resolvers section dns
 *	 nameserver ns1:
 *	  sent:        7
 */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/csv.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/haproxy_tables.h"

#define RECORD_MAX ((size_t)16 * 1024)
#define ROWS_MAX   ((size_t)100000)

struct parser {
	struct arena *arena;
	struct csv_reader reader;
	bool blank; /* the last line was empty */
	const char *resolvers; /* the section whose name servers follow, or NULL */
	struct vec tables; /* struct stick_table */
	struct vec servers; /* struct name_server */
};

static size_t haproxy_tables_request(const struct source *source, struct arena *arena,
				     struct request requests[COLLECTOR_REQUESTS_MAX],
				     struct error *err)
{
	if (!ask_is_socket(source))
		return error_set(err, "'%s' is not an HAProxy socket",
				 source_kind_name(source->kind));
	ask_poll_socket(source, "show table; show resolvers\n", arena, &requests[0]);
	return 1;
}

static void *haproxy_tables_begin(UNUSED const struct source *source)
{
	struct parser *p = xcalloc(1, sizeof(*p));
	p->arena = arena_new();
	return p;
}

/* Removes `word` from the start of a line; false if it is not there. */
static bool haproxy_tables_skip(struct slice *line, const char *word)
{
	if (!slice_begins(*line, word))
		return false;
	*line = slice_skip(*line, strlen(word));
	return true;
}

/* Moves the text before `word` to `taken`, and removes the word; false if it is not there. */
static bool haproxy_tables_cut_before(struct slice *line, const char *word, struct slice *taken)
{
	*taken = slice_before(*line, word);
	*line = slice_skip(*line, taken->len);
	return haproxy_tables_skip(line, word);
}

static int64_t haproxy_tables_number(struct slice cell)
{
	int64_t number;
	cell = slice_trim_left(cell, " ");
	return num_i64_bytes(cell.s, cell.len, 0, INT64_MAX, &number) ? number : -1;
}

static bool haproxy_tables_read_table(struct parser *p, struct slice line, struct error *err)
{
	struct slice name;
	struct slice type;
	struct slice size;
	if (!haproxy_tables_cut_before(&line, ", type: ", &name) ||
	    !haproxy_tables_cut_before(&line, ", size:", &type) ||
	    !haproxy_tables_cut_before(&line, ", used:", &size))
		return true;
	if (p->tables.count == ROWS_MAX)
		return error_set(err, "more than %zu stick tables", ROWS_MAX);
	VEC_ADD(&p->tables, struct stick_table, .name = arena_strndup(p->arena, name.s, name.len),
		.type = arena_strndup(p->arena, type.s, type.len),
		.size = haproxy_tables_number(size), .used = haproxy_tables_number(line));
	return true;
}

static bool haproxy_tables_read_server(struct parser *p, struct slice name, struct error *err)
{
	if (p->servers.count == ROWS_MAX)
		return error_set(err, "more than %zu name servers", ROWS_MAX);
	struct name_server *server = vec_add(&p->servers, sizeof(*server));
	server->resolvers = p->resolvers;
	server->name = arena_strndup(p->arena, name.s, name.len);
	for (size_t i = 0; i < ARRAY_SIZE(server->numbers); i++)
		server->numbers[i] = -1;
	return true;
}

static void haproxy_tables_read_number(struct name_server *server, struct slice line)
{
	static const char *const words[] = {
#define X(id, word, name, help) [id] = word,
		NAME_SERVER_NUMBERS(X)
#undef X
	};
	struct slice word;
	if (!haproxy_tables_cut_before(&line, ":", &word))
		return;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (slice_is(word, words[i]))
			server->numbers[i] = haproxy_tables_number(line);
	}
}

static bool haproxy_tables_read_line(struct parser *p, const struct csv_record *record,
				     struct error *err)
{
	struct slice line = { .s = record->text, .len = record->len };
	p->blank = record->len == 0;
	if (haproxy_tables_skip(&line, "# table: "))
		return haproxy_tables_read_table(p, line, err);
	if (haproxy_tables_skip(&line, "Resolvers section "))
		p->resolvers = arena_strndup(p->arena, line.s, line.len);
	else if (p->resolvers == NULL)
		return true;
	else if (haproxy_tables_skip(&line, " nameserver ") && line.len > 0)
		return haproxy_tables_read_server(p, (struct slice){ line.s, line.len - 1 }, err);
	else if (p->servers.count > 0 && haproxy_tables_skip(&line, "  "))
		haproxy_tables_read_number(vec_last(&p->servers, sizeof(struct name_server)), line);
	return true;
}

static bool haproxy_tables_feed(void *parser, const char *data, size_t len, struct error *err)
{
	struct parser *p = parser;
	struct csv_record record;
	const char *end = data + len;
	while (csv_reader_next(&p->reader, &data, end, &record)) {
		if (!haproxy_tables_read_line(p, &record, err))
			return false;
	}
	if (p->reader.held.len > RECORD_MAX)
		return error_set(err, "line %zu is too long: not \"show table\" output",
				 p->reader.lines + 1);
	return true;
}

static struct section *haproxy_tables_end(void *parser, const struct outcome *outcomes,
					  size_t count, struct error *err)
{
	struct parser *p = parser;
	struct section *section = NULL;
	if (outcomes != NULL && count == 1 && collector_outcome_check(&outcomes[0], 0, err) &&
	    (p->blank || error_set(err, "truncated: the final empty line is missing"))) {
		struct haproxy_tables *tables = arena_alloc(p->arena, sizeof(*tables));
		tables->table_count = p->tables.count;
		tables->tables = vec_give(&p->tables, sizeof(struct stick_table), p->arena);
		tables->server_count = p->servers.count;
		tables->servers = vec_give(&p->servers, sizeof(struct name_server), p->arena);
		section = section_new(SECTION_HAPROXY_TABLES, p->arena);
		section->data.haproxy_tables = tables;
		p->arena = NULL;
	}
	csv_reader_done(&p->reader);
	vec_done(&p->tables);
	vec_done(&p->servers);
	arena_free(p->arena);
	free(p);
	return section;
}

const struct collector haproxy_tables_collector = {
	.name = "haproxy-tables",
	.section = SECTION_HAPROXY_TABLES,
	.timeout_ms = 10000,
	.max_bytes = (size_t)16 * 1024 * 1024,
	.request = haproxy_tables_request,
	.parse_begin = haproxy_tables_begin,
	.parse_feed = haproxy_tables_feed,
	.parse_end = haproxy_tables_end,
};
