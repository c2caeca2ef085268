/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HAProxy's `show servers state`: why servers are out of use, and how they are configured. Blank separated, its
 * columns found by name: 1.6 has 17 of them, 2.4 has 25. HAProxy lets no name have a blank. A socket that must not be
 * asked, or an older HAProxy, has an answer, too: nothing is told. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/csv.h"
#include "base/intern.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/server_state.h"
#include "model/tri.h"

#define COLUMNS_MAX 64
#define RECORD_MAX  ((size_t)16 * 1024)
#define ROWS_MAX    ((size_t)250000)

/* Of the bits of a check's state: it runs (HAProxy's CHK_ST_ENABLED). */
#define CHECK_ENABLED 4

enum wanted {
	BACKEND = 0,
	NAME,
	ADMIN,
	WEIGHT,
	INITIAL_WEIGHT,
	CHECK,
	CHECK_PORT,
	AGENT,
	FQDN,
	ADDRESS,
	PORT,
	WANTED_COUNT
};

static const char *const names[] = {
	[BACKEND] = "be_name",
	[NAME] = "srv_name",
	[ADMIN] = "srv_admin_state",
	[WEIGHT] = "srv_uweight",
	[INITIAL_WEIGHT] = "srv_iweight",
	[CHECK] = "srv_check_state",
	[CHECK_PORT] = "srv_check_port",
	[AGENT] = "srv_agent_state",
	[FQDN] = "srv_fqdn",
	[ADDRESS] = "srv_addr",
	[PORT] = "srv_port",
};
_Static_assert(ARRAY_SIZE(names) == WANTED_COUNT, "a name for each column");

enum state {
	BEFORE = 0, /* the header has not come */
	ROWS,
	OVER, /* the empty line has come */
	REFUSED,
};

struct words {
	struct slice items[COLUMNS_MAX];
	size_t count; /* also of those that did not fit */
};

struct parser {
	struct arena *arena;
	struct intern *intern;
	struct csv_reader reader;
	enum state state;
	size_t columns[WANTED_COUNT]; /* where each is; COLUMNS_MAX: nowhere */
	size_t column_count;
	struct server_state *rows;
	size_t row_count;
	size_t row_cap;
};

static size_t states_request(const struct source *source, struct arena *arena,
			     struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	if (!ask_is_socket(source))
		return error_set(err, "'%s' is not an HAProxy socket",
				 source_kind_name(source->kind));
	ask_poll_socket(source, "show servers state\n", arena, &requests[0]);
	return 1;
}

static void *states_begin(UNUSED const struct source *source)
{
	struct parser *p = xcalloc(1, sizeof(*p));
	p->arena = arena_new();
	p->intern = intern_new(p->arena);
	return p;
}

static void split(const struct csv_record *record, struct words *words)
{
	const char *at = record->text;
	const char *end = at + record->len;
	words->count = 0;
	while (at < end) {
		const char *blank = memchr(at, ' ', (size_t)(end - at));
		const char *stop = blank == NULL ? end : blank;
		if (stop > at && words->count++ < COLUMNS_MAX)
			words->items[words->count - 1] =
				(struct slice){ .s = at, .len = (size_t)(stop - at) };
		at = stop + 1;
	}
}

static bool is_word(struct slice cell, const char *word)
{
	return cell.len == strlen(word) && memcmp(cell.s, word, cell.len) == 0;
}

/* "# be_id be_name …": the sign is a word of its own. */
static bool take_header(struct parser *p, const struct words *words, struct error *err)
{
	if (words->count > COLUMNS_MAX)
		return error_set(err,
				 "the header has %zu columns: not \"show servers state\" output",
				 words->count);
	p->column_count = words->count - 1;
	for (size_t w = 0; w < WANTED_COUNT; w++) {
		p->columns[w] = COLUMNS_MAX;
		for (size_t i = 1; i < words->count; i++) {
			if (is_word(words->items[i], names[w]))
				p->columns[w] = i - 1;
		}
		if (p->columns[w] == COLUMNS_MAX && w <= ADMIN)
			return error_set(err, "\"show servers state\" has no column %s", names[w]);
	}
	p->state = ROWS;
	return true;
}

/* The word in a column; empty where there is none, or a dash stands for that. */
static struct slice word_of(const struct parser *p, const struct words *words, enum wanted w)
{
	static const struct slice none = { .s = "", .len = 0 };
	if (p->columns[w] == COLUMNS_MAX || is_word(words->items[p->columns[w]], "-"))
		return none;
	return words->items[p->columns[w]];
}

static int64_t number_of(const struct parser *p, const struct words *words, enum wanted w)
{
	int64_t number;
	const struct slice cell = word_of(p, words, w);
	return num_i64_bytes(cell.s, cell.len, 0, INT32_MAX, &number) ? number : -1;
}

/* Whether a check or an agent watches the server. */
static int8_t is_checked(const struct parser *p, const struct words *words)
{
	int64_t check = number_of(p, words, CHECK);
	int64_t agent = number_of(p, words, AGENT);
	if (check < 0)
		return TRI_UNKNOWN;
	return tri_of((check & CHECK_ENABLED) != 0 || (agent > 0 && (agent & CHECK_ENABLED) != 0));
}

/* Before 1.8 there is no port. */
static const char *server_states_address(struct parser *p, const struct words *words)
{
	const struct slice host = word_of(p, words, ADDRESS);
	int64_t port = number_of(p, words, PORT);
	char text[128];
	if (host.len == 0 || host.len > sizeof(text) / 2 || port < 0 || is_word(host, "0.0.0.0"))
		return NULL;
	bool v6 = memchr(host.s, ':', host.len) != NULL;
	int len = snprintf(text, sizeof(text), "%s%.*s%s:%d", v6 ? "[" : "", (int)host.len, host.s,
			   v6 ? "]" : "", (int)port);
	return intern_bytes(p->intern, text, (size_t)len);
}

static bool take_row(struct parser *p, const struct words *words, struct error *err)
{
	/* An address that is a path may hold blanks: such a row says nothing for sure. */
	if (words->count != p->column_count)
		return true;
	int64_t admin = number_of(p, words, ADMIN);
	if (admin < 0)
		return true;
	if (p->row_count == ROWS_MAX)
		return error_set(err, "more than %zu servers", ROWS_MAX);
	const struct slice proxy = word_of(p, words, BACKEND);
	const struct slice name = word_of(p, words, NAME);
	const struct slice fqdn = word_of(p, words, FQDN);
	p->rows = arena_grow(p->arena, p->rows, p->row_count, &p->row_cap, sizeof(*p->rows));
	p->rows[p->row_count++] = (struct server_state){
		.proxy = intern_bytes(p->intern, proxy.s, proxy.len),
		.name = intern_bytes(p->intern, name.s, name.len),
		.address = server_states_address(p, words),
		.fqdn = fqdn.len == 0 ? NULL : intern_bytes(p->intern, fqdn.s, fqdn.len),
		.admin = (uint32_t)admin,
		.weight = number_of(p, words, WEIGHT),
		.initial_weight = number_of(p, words, INITIAL_WEIGHT),
		.check_port = number_of(p, words, CHECK_PORT),
		.checked = is_checked(p, words),
	};
	return true;
}

static bool take_before(struct parser *p, const struct csv_record *record,
			const struct words *words, struct error *err)
{
	/* The format's number, and the empty line that some versions put before all. */
	if (words->count == 0 || (words->count == 1 && is_word(words->items[0], "1")))
		return true;
	if (is_word(words->items[0], "#"))
		return take_header(p, words, err);
	static const char denied[] = "Permission denied";
	static const char unknown[] = "Unknown command";
	size_t len = record->len;
	if ((len >= sizeof(denied) - 1 && memcmp(record->text, denied, sizeof(denied) - 1) == 0) ||
	    (len >= sizeof(unknown) - 1 &&
	     memcmp(record->text, unknown, sizeof(unknown) - 1) == 0)) {
		p->state = REFUSED;
		return true;
	}
	char said[80];
	char clean[sizeof(said) * 4];
	snprintf(said, sizeof(said), "%.*s", (int)len, record->text);
	return error_set(err, "no server state; the response was \"%s\"",
			 text_clean(said, clean, sizeof(clean)));
}

static bool take_record(struct parser *p, const struct csv_record *record, struct error *err)
{
	struct words words;
	switch (p->state) {
	case BEFORE: split(record, &words); return take_before(p, record, &words, err);
	case ROWS:
		split(record, &words);
		if (words.count > 0)
			return take_row(p, &words, err);
		p->state = OVER;
		return true;
	case OVER:
	case REFUSED:
	default: return true;
	}
}

static bool states_feed(void *parser, const char *data, size_t len, struct error *err)
{
	struct parser *p = parser;
	struct csv_record record;
	const char *end = data + len;
	while (csv_reader_next(&p->reader, &data, end, &record)) {
		if (!take_record(p, &record, err))
			return false;
	}
	if (p->reader.held.len > RECORD_MAX)
		return error_set(err, "line %zu is too long: not \"show servers state\" output",
				 p->reader.lines + 1);
	return true;
}

static bool is_whole(const struct parser *p, struct error *err)
{
	if (p->state == OVER || p->state == REFUSED)
		return true;
	return error_set(err, p->state == BEFORE ? "empty response"
						 : "truncated: the final empty line is missing");
}

static struct section *states_end(void *parser, const struct outcome *outcomes, size_t count,
				  struct error *err)
{
	struct parser *p = parser;
	struct section *section = NULL;
	if (outcomes != NULL && count == 1 && collector_outcome_check(&outcomes[0], 0, err) &&
	    is_whole(p, err)) {
		struct server_states *states = arena_alloc(p->arena, sizeof(*states));
		states->told = p->state == OVER;
		states->rows = p->rows;
		states->count = p->row_count;
		section = section_new(SECTION_SERVER_STATES, p->arena);
		section->data.server_states = states;
		p->arena = NULL;
	}
	intern_free(p->intern);
	csv_reader_done(&p->reader);
	arena_free(p->arena);
	free(p);
	return section;
}

const struct collector server_states_collector = {
	.name = "server-states",
	.section = SECTION_SERVER_STATES,
	.timeout_ms = 10000,
	.max_bytes = (size_t)64 * 1024 * 1024,
	.request = states_request,
	.parse_begin = states_begin,
	.parse_feed = states_feed,
	.parse_end = states_end,
};
