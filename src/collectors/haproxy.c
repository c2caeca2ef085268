/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HAProxy's `show info; show stat`, or its CSV page. One line asks for both on a connection of its own: an
 * open one would pin the old process after a reload. On the socket an empty line ends each of the two
 * answers and nothing else marks where one ends, so they are told apart by what they hold. */

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/csv.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/page_wire.h"
#include "parsers/haproxy_columns.h"
#include "parsers/haproxy_json.h"
#include "parsers/haproxy_readings.h"
#include "parsers/haproxy_table.h"

/* HAProxy writes no line beyond its buffer (16 KiB unless tuned). */
#define MAX_RECORD ((size_t)256 * 1024)

/* What a spreadsheet puts behind the text of a row that has only one cell. */
#define PADDING ",;\t\""

enum state {
	BEFORE = 0, /* the header has not come: blank lines, show info, words */
	ROWS,
	BETWEEN, /* something else followed the table; another one may come */
};

struct parser {
	const struct source *source;
	struct arena *arena;
	struct csv_reader reader;
	struct haproxy_table table;
	struct haproxy_readings readings;
	struct bytes no_nul; /* a piece in which NUL bytes were replaced */
	enum state state;
	bool complete; /* an empty line came behind the table */
	bool html;
	bool headless;
	const char *said; /* the first line that was nothing we know */
	struct hap_info *info;
	bool padded; /* a spreadsheet has made a row of each line of show info */
	bool may_convert; /* no CSV has come yet, and the source can have another form */
	bool is_json;
	struct bytes unconverted; /* all text, while `may_convert` */
	struct haproxy_columns_loss loss;
};

/* Where the cells of `show info` go. */
static const struct {
	const char *key;
	size_t offset;
	bool text;
} info_keys[] = {
	{ "Version", offsetof(struct hap_info, version), true },
	{ "node", offsetof(struct hap_info, node), true },
	{ "description", offsetof(struct hap_info, description), true },
	{ "Pid", offsetof(struct hap_info, pid), false },
	{ "Process_num", offsetof(struct hap_info, process_num), false },
	{ "Nbproc", offsetof(struct hap_info, processes), false },
	{ "Uptime_sec", offsetof(struct hap_info, uptime_s), false },
	{ "Start_time_sec", offsetof(struct hap_info, start_time_s), false },
	{ "Maxconn", offsetof(struct hap_info, max_connections), false },
	{ "CurrConns", offsetof(struct hap_info, connections), false },
	{ "ConnRate", offsetof(struct hap_info, connection_rate), false },
	{ "SessRate", offsetof(struct hap_info, session_rate), false },
	{ "Idle_pct", offsetof(struct hap_info, idle_percent), false },
	{ "Nbthread", offsetof(struct hap_info, threads), false },
	{ "Stopping", offsetof(struct hap_info, stopping), false },
	/* 2.0 to 2.8 write it so. */
	{ "TotalSplicdedBytesOut", offsetof(struct hap_info, numbers[HAP_PROCESS_SPLICED]), false },
#define X(id, key) { key, offsetof(struct hap_info, numbers[id]), false },
	HAP_PROCESS_NUMBERS(X)
#undef X
};

static size_t haproxy_request(const struct source *source, struct arena *arena,
			      struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	struct request *r = &requests[0];
	r->effect = EFFECT_READ;
	switch (source->kind) {
	case SOURCE_UNIX:
	case SOURCE_SSH:
	case SOURCE_TCP: ask_poll_socket(source, "show info; show stat\n", arena, r); return 1;
	case SOURCE_HTTP:
		r->kind = REQUEST_HTTP;
		r->target = source->target;
		r->user = source->user;
		r->password = source->password;
		r->ca_file = source->ca_file;
		r->cert = source->cert;
		r->key = source->key;
		r->tls_insecure = source->tls_insecure;
		return 1;
	case SOURCE_FILE:
		r->kind = REQUEST_FILE;
		r->target = source->target;
		return 1;
	case SOURCE_EXEC:
		r->kind = REQUEST_COMMAND;
		r->argv = source->argv;
		r->needs_workdir = true;
		return 1;
	default: error_set(err, "cannot read HAProxy from %s", source->spec); return 0;
	}
}

static void *haproxy_parse_begin(const struct source *source)
{
	struct parser *p = xcalloc(1, sizeof(*p));
	p->source = source;
	p->arena = arena_new();
	p->reader.separator = ',';
	p->may_convert =
		!source->is_page && (source->kind == SOURCE_FILE || source->kind == SOURCE_EXEC);
	haproxy_table_init(&p->table, p->arena);
	p->table.wants_counts = source->exports;
	p->table.last = source->last == NULL ? NULL : source->last->data.haproxy;
	return p;
}

/* Spreadsheets write separators alone below a table. */
static bool is_blank(const struct parser *p, const struct csv_record *record)
{
	for (size_t i = 0; i < record->len; i++) {
		if (record->text[i] != ' ' && record->text[i] != '\t' &&
		    record->text[i] != p->reader.separator)
			return false;
	}
	return true;
}

static bool begins_with(const struct csv_record *record, const char *prefix)
{
	size_t len = strlen(prefix);
	return record->len >= len && memcmp(record->text, prefix, len) == 0;
}

/* A line that cannot be a row: a date, a prompt, the words of a tool. */
static bool has_no_cells(const struct parser *p, const struct csv_record *record)
{
	return p->table.cell_count > 3 &&
	       memchr(record->text, p->reader.separator, record->len) == NULL;
}

/* Whether a line with "#" names columns: each is a single word. A remark may have a comma, too. */
static bool haproxy_names_columns(const struct csv_record *record)
{
	size_t commas = 0;
	if (!begins_with(record, "#"))
		return false;
	for (size_t i = strlen("# "); i < record->len; i++) {
		if (record->text[i] == ' ')
			return false;
		commas += record->text[i] == ',' && record->text[i - 1] != ',';
	}
	return commas > 1;
}

/* What separates the cells of the header that this is, or 0. Another table of HAProxy's is a header, too, which is then
 * refused. */
static char separator_of(const struct csv_record *record)
{
	char separator = haproxy_table_separator(record);
	return separator == '\0' && haproxy_names_columns(record) ? ',' : separator;
}

static bool begin_table(struct parser *p, const struct csv_record *record, char separator,
			struct error *err)
{
	p->state = ROWS;
	p->complete = false;
	p->may_convert = false;
	p->reader.quoting = true;
	p->reader.separator = separator;
	p->table.cells.separator = separator;
	return haproxy_readings_next(&p->readings, &p->table, err) &&
	       (record == NULL || haproxy_table_header(&p->table, record, err));
}

static void *info_field(struct hap_info *info, size_t offset)
{
	void *base = info;
	char *at = base;
	return at + offset;
}

/* Stores the value of a key. Values are escaped as cells are: node and description can be anything. */
static void set_info(struct parser *p, size_t key, const char *value, const char *end)
{
	struct slice cell = { .s = value, .len = (size_t)(end - value) };
	if (value < end && *value == '"') {
		const struct csv_record rest = { .text = value, .len = cell.len, .quotes = true };
		csv_split(&rest, &p->table.cells, &p->table.scratch);
		cell = csv_cell(&p->table.cells, 0);
	}
	void *field = info_field(p->info, info_keys[key].offset);
	if (info_keys[key].text) {
		const char **text = field;
		*text = cell.len == 0 ? NULL : arena_strndup(p->arena, cell.s, cell.len);
	} else {
		int64_t *number = field;
		*number = haproxy_number(cell);
	}
}

/* A line of show info without what a spreadsheet has put around it: "node: lb1";;;; */
static struct csv_record unpadded(struct csv_record line)
{
	if (line.len > 0 && line.text[0] == '"') {
		line.text++;
		line.len--;
	}
	while (line.len > 0 && strchr(PADDING, line.text[line.len - 1]) != NULL)
		line.len--;
	return line;
}

/* Stores a line "Key: value" of show info; the blank behind the colon may be missing. False where it is
 * no such line. */
static bool take_info(struct parser *p, const struct csv_record *record)
{
	/* Below a title, the lines may be indented. */
	struct csv_record whole = *record;
	for (; whole.len > 0 && (*whole.text == ' ' || *whole.text == '\t'); whole.len--)
		whole.text++;
	/* The first line is always the same, so that what HAProxy has not written is seen there. */
	struct csv_record line = unpadded(whole);
	bool first = begins_with(&line, "Name:");
	if (first)
		p->padded = strchr(PADDING, whole.text[whole.len - 1]) != NULL;
	if (!p->padded)
		line = whole;
	const char *colon = memchr(line.text, ':', line.len);
	if (colon == NULL)
		return false;
	size_t key_len = (size_t)(colon - line.text);
	if (first || p->info == NULL) {
		if (!first)
			return false;
		p->info = arena_alloc(p->arena, sizeof(*p->info));
		for (size_t i = 0; i < ARRAY_SIZE(info_keys); i++) {
			if (!info_keys[i].text) {
				int64_t *number = info_field(p->info, info_keys[i].offset);
				*number = -1;
			}
		}
		return true;
	}
	const char *value = colon + 1;
	const char *end = line.text + line.len;
	if (value < end && *value == ' ')
		value++;
	for (size_t i = 0; i < ARRAY_SIZE(info_keys); i++) {
		if (info_keys[i].key[0] == line.text[0] && strlen(info_keys[i].key) == key_len &&
		    memcmp(info_keys[i].key, line.text, key_len) == 0)
			set_info(p, i, value, end);
	}
	return true;
}

/* A line that is in no table. */
static bool take_outside(struct parser *p, const struct csv_record *record, struct error *err)
{
	if (is_blank(p, record))
		return true;
	p->is_json = p->may_convert && haproxy_json_detect(record->text, record->len);
	if (p->is_json)
		return true;
	haproxy_readings_read_time(&p->readings, record->text, record->len);
	char separator = separator_of(record);
	if (separator != '\0')
		return begin_table(p, record, separator, err);
	if (begins_with(record, "<") && p->said == NULL && p->info == NULL && p->state == BEFORE) {
		p->html = true;
		return true;
	}
	if (take_info(p, record))
		return haproxy_readings_info(&p->readings, p->info, err);
	/* A master's socket stays open behind this, and would be waited for until the deadline. */
	if (begins_with(record, "Unknown command") && ask_is_socket(p->source))
		return error_set(err, "this socket does not support show info and show stat; is it "
				      "HAProxy's master socket?");
	if (p->state == BEFORE && haproxy_table_headless(&p->table, record)) {
		p->headless = true;
		return begin_table(p, NULL, ',', err) && haproxy_table_row(&p->table, record, err);
	}
	if (p->said == NULL)
		p->said = arena_strndup(p->arena, record->text,
					record->len < 200 ? record->len : 200);
	return true;
}

static bool take_record(struct parser *p, const struct csv_record *record, struct error *err)
{
	/* A pager's "--More--" or the words of a tool can be in the middle of a table. */
	if (p->state == BETWEEN && separator_of(record) == '\0' &&
	    haproxy_table_is_whole(&p->table, record)) {
		p->state = ROWS;
		p->reader.quoting = true;
	}
	if (p->state != ROWS)
		return take_outside(p, record, err);
	if (is_blank(p, record)) {
		p->complete = true;
		return true;
	}
	/* A second table: of another process, or a later reading. */
	const char *first = record->text + (record->text[0] == '"');
	bool again = *first == '#' && separator_of(record) != '\0';
	if (again || has_no_cells(p, record) ||
	    (p->complete && !haproxy_table_fits(&p->table, record))) {
		p->state = BETWEEN;
		p->reader.quoting = false;
		return take_outside(p, record, err);
	}
	p->complete = false;
	return haproxy_table_row(&p->table, record, err);
}

static bool haproxy_parse_feed(void *parser, const char *data, size_t len, struct error *err)
{
	struct parser *p = parser;
	if (p->may_convert)
		bytes_append(&p->unconverted, data, len);
	if (p->html || p->is_json || len == 0)
		return true;

	if (memchr(data, '\0', len) != NULL) {
		bytes_reset(&p->no_nul);
		bytes_append(&p->no_nul, data, len);
		bytes_replace_nul(&p->no_nul);
		data = p->no_nul.data;
	}

	const char *end = data + len;
	struct csv_record record;
	while (!p->html && !p->is_json && csv_reader_next(&p->reader, &data, end, &record)) {
		if (!take_record(p, &record, err))
			return false;
	}
	if (p->reader.held.len > MAX_RECORD && p->may_convert && !p->is_json)
		p->is_json = haproxy_json_detect(p->reader.held.data, p->reader.held.len);
	if (p->reader.held.len > MAX_RECORD && !p->is_json)
		return error_set(err, "line %zu is longer than %zu KiB: not HAProxy statistics",
				 p->reader.lines + 1, MAX_RECORD / 1024);
	return true;
}

/* Reads a text without CSV again, if it has statistics as JSON or in columns. */
static bool haproxy_convert(struct parser *p, struct error *err)
{
	const struct bytes *text = &p->unconverted;
	struct bytes csv = { 0 };
	if (!p->may_convert || p->html || text->len == 0)
		return true;
	const bool is_json = haproxy_json_detect(text->data, text->len);
	bool ok = !is_json || haproxy_json_convert(text->data, text->len, &csv, err);
	if (ok && (is_json || haproxy_columns_convert(text->data, text->len, &csv, &p->loss))) {
		csv_reader_done(&p->reader);
		p->reader = (struct csv_reader){ .separator = ',' };
		p->may_convert = p->is_json = false;
		p->readings.node = NULL;
		ok = p->loss.is_cut
			     ? error_set(err, "size limit exceeded: more than %zu MiB as CSV",
					 HAPROXY_COLUMNS_MAX >> 20)
			     : haproxy_parse_feed(p, csv.data, csv.len, err);
	}
	bytes_done(&csv);
	return ok;
}

/* What an HTTP status that is not 200 means here. */
static bool check_http(const struct parser *p, const struct outcome *outcome, struct error *err)
{
	switch (outcome->http_status) {
	case 0:
	case 200: break;
	case 401:
		return error_set(err, p->source->user != NULL
					      ? "HTTP 401: wrong user name or password"
					      : "HTTP 401: user name and password required");
	case 403: return error_set(err, "HTTP 403: access to the stats page is forbidden");
	case 404: return error_set(err, "HTTP 404: no stats page at this URL");
	case 503:
		return error_set(err, "HTTP 503: service unavailable; is this URL the stats page?");
	default: return error_set(err, "HTTP %d instead of statistics", outcome->http_status);
	}
	if (p->html || strcmp(outcome->content_type, "text/html") == 0)
		return error_set(
			err,
			"got an HTML page instead of CSV: append ;csv (lowercase) to the URL path");
	return true;
}

/* A helper that is missing, or too old for pages, does not give a reason of its own. */
static bool haproxy_check_page(const struct parser *p, const struct outcome *outcome,
			       struct error *err)
{
	char reason[256] = "reading a stats page needs sudo or a current holter-node";
	if (!p->source->is_page || outcome->transport != TRANSPORT_OK || outcome->exit_status <= 0)
		return true;
	const char *given = strstr(outcome->stderr_text, PAGE_WIRE_ERROR);
	if (given != NULL) {
		given += strlen(PAGE_WIRE_ERROR);
		text_one_line(given, strcspn(given, "\n"), reason, sizeof(reason));
	}
	if (strcmp(reason, PAGE_WIRE_STOPPED) == 0)
		return error_set(err, "%s", reason);
	return error_set(err, "no stats socket was found, and %s", reason);
}

/* "root@north1:~# ", with which a terminal's text ends. */
static bool is_prompt(const struct csv_record *record)
{
	size_t len = record->len;
	while (len > 0 && record->text[len - 1] == ' ')
		len--;
	return len > 0 && strchr("#$%>", record->text[len - 1]) != NULL &&
	       memchr(record->text, ',', len) == NULL;
}

/* The last line where its end is missing: whole, or the place where the answer was cut. */
static bool take_rest(struct parser *p, struct error *err)
{
	struct csv_record record;
	if (!csv_reader_end(&p->reader, &record))
		return true;
	if (p->state != ROWS && separator_of(&record) != '\0')
		return error_set(err, "truncated inside the header");
	if (p->state == ROWS && !p->complete && !is_prompt(&record) &&
	    (record.open || !haproxy_table_is_whole(&p->table, &record)))
		return error_set(err, "truncated in line %zu", record.line);
	return take_record(p, &record, err);
}

static bool check_content(const struct parser *p, struct error *err)
{
	if (p->state == BEFORE) {
		char words[256];
		if (p->html)
			return error_set(err, "got an HTML page instead of statistics");
		if (p->said == NULL)
			return error_set(
				err,
				p->info == NULL
					? "empty response"
					: "HAProxy responded to show info but not to show stat");
		text_clean(p->said, words, sizeof(words));
		return error_set(err, "no statistics; the response was \"%s\"", words);
	}
	if (ask_is_socket(p->source) && !p->complete)
		return error_set(err, "truncated after line %zu: the final empty line is missing",
				 p->reader.lines);
	return true;
}

static struct section *finish(struct parser *p)
{
	struct haproxy *haproxy = arena_alloc(p->arena, sizeof(*haproxy));
	haproxy->info = p->info;
	haproxy_table_end(&p->table, haproxy);
	haproxy->is_level_user = p->source->is_page;
	/* Another process begins with its configuration. */
	if (haproxy->idle_key != 0 && p->info != NULL)
		haproxy->idle_key = hash_mix(haproxy->idle_key, (uint64_t)p->info->pid);

	struct section *section = section_new(SECTION_HAPROXY, p->arena);
	section->taken_wall_ms = -1;
	section->data.haproxy = haproxy;
	if (p->source->is_page)
		section_note(section,
			     "read-only, because no stats socket was found; see \"holter doctor\"");
	if (p->headless)
		section_note(section, "no_header");
	if (p->table.non_numbers > 0)
		section_note(section, "line %zu has text in place of a number; %zu such %s unknown",
			     p->table.non_number_line, p->table.non_numbers,
			     p->table.non_numbers == 1 ? "value is" : "values are");
	if (p->loss.cells > 0)
		section_note(section, "cells may have shifted, first in line %zu; %zu %s unknown",
			     p->loss.line, p->loss.cells,
			     p->loss.cells == 1 ? "value is" : "values are");
	if (p->table.unknown_heading != NULL)
		section_note(
			section, "the unknown column \"%.40s\" was not read, and %s is missing",
			p->table.unknown_heading, p->table.has_status ? "check_status" : "status");
	if (p->readings.replaced > 0)
		section_note(section, "%zu samples found; using the newest",
			     p->readings.replaced + 1);
	p->arena = NULL;
	return section;
}

static struct section *haproxy_parse_end(void *parser, const struct outcome *outcomes, size_t count,
					 struct error *err)
{
	struct parser *p = parser;
	struct section *section = NULL;
	if (outcomes != NULL) {
		assert(count == 1);
		if (haproxy_check_page(p, &outcomes[0], err) &&
		    collector_outcome_check(&outcomes[0], 0, err) &&
		    check_http(p, &outcomes[0], err) && haproxy_convert(p, err) &&
		    take_rest(p, err) && check_content(p, err) &&
		    haproxy_readings_end(&p->readings, &p->table, err)) {
			section = finish(p);
			section->took_ms = outcomes[0].took_ms;
		}
	}
	haproxy_table_done(&p->table);
	haproxy_readings_done(&p->readings);
	csv_reader_done(&p->reader);
	bytes_done(&p->no_nul);
	bytes_done(&p->unconverted);
	arena_free(p->arena);
	free(p);
	return section;
}

const struct collector haproxy_collector = {
	.name = "haproxy",
	.section = SECTION_HAPROXY,
	/* A change is on a screen within two seconds, and within one where it is looked at. The dump is made in
	 * haproxy's own threads: 5 % of one of them at most. */
	.interval_ms = 1800,
	.brisk_ms = 900,
	.cost = 20,
	.timeout_ms = 10000,
	.max_bytes = (size_t)64 * 1024 * 1024,
	.request = haproxy_request,
	.parse_begin = haproxy_parse_begin,
	.parse_feed = haproxy_parse_feed,
	.parse_end = haproxy_parse_end,
};
