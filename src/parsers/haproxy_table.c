/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/haproxy_table.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/hash.h"
#include "base/intern.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "model/tri.h"

/* Reads the table of HAProxy's statistics. Pure. At first the order of the rows: HAProxy has a backend's own row after those of its
 * servers, but a spreadsheet may have sorted them. */

/* The place of a row in HAProxy's order. */
struct place {
	size_t proxy; /* index of the first row of its proxy */
	int rank;
	size_t row;
};

static int haproxy_order_rank(const struct hap_row *row)
{
	return row->type == HAP_FRONTEND ? 0 : row->type == HAP_BACKEND ? 2 : 1;
}

/* Whether the servers are not in front of the row of their backend. */
static bool haproxy_order_differs(const struct hap_row *rows, size_t count)
{
	bool has_backend = false;
	bool open = false; /* a server is the last row of its proxy */
	for (size_t i = 0; i < count; i++) {
		int rank = haproxy_order_rank(&rows[i]);
		bool follows = i > 0 && same_or_none(rows[i].proxy, rows[i - 1].proxy);
		bool goes_on = i + 1 < count && same_or_none(rows[i].proxy, rows[i + 1].proxy);
		if (follows && rank < haproxy_order_rank(&rows[i - 1]))
			return true;
		has_backend = has_backend || rank == 2;
		open = open || (rank == 1 && rows[i].type == HAP_SERVER && !goes_on);
	}
	return has_backend && open;
}

static int haproxy_order_compare(const void *a, const void *b)
{
	const struct place *x = a;
	const struct place *y = b;
	if (x->proxy != y->proxy)
		return x->proxy < y->proxy ? -1 : 1;
	if (x->rank != y->rank)
		return x->rank - y->rank;
	return (x->row > y->row) - (x->row < y->row);
}

/* Puts the rows into HAProxy's order if they are in another one. Proxies stay in the order of their first rows. */
static void haproxy_order_rows(struct hap_row *rows, size_t count)
{
	if (!haproxy_order_differs(rows, count))
		return;
	struct map proxies = { 0 };
	struct place *places = xcalloc(count, sizeof(*places));
	struct hap_row *old = xcalloc(count, sizeof(*old));
	memcpy(old, rows, count * sizeof(*rows));
	for (size_t i = 0; i < count; i++) {
		map_add(&proxies, rows[i].proxy, i);
		places[i] = (struct place){ map_get(&proxies, rows[i].proxy),
					    haproxy_order_rank(&rows[i]), i };
	}
	qsort(places, count, sizeof(*places), haproxy_order_compare);
	for (size_t i = 0; i < count; i++)
		rows[i] = old[places[i].row];
	map_done(&proxies);
	free(places);
	free(old);
}

/* Limits the memory that a hostile answer can take: a row has some 850 bytes. */
#define MAX_ROWS      ((size_t)250000)
#define MAX_MALFORMED ((size_t)10000)

/* From SOME_ROWS on, a growing table has room for MANY_ROWS, and the room that is kept is a multiple of STEP_ROWS. */
#define SOME_ROWS ((size_t)2048)
#define MANY_ROWS ((size_t)64 * 1024)
#define STEP_ROWS ((size_t)512)

#define MALFORMED_TEXT 160 /* bytes that are kept of a malformed row */

#define CACHE_LINE 64 /* bytes */

enum kind { KIND_NUMBER = 0, KIND_COUNT, KIND_TEXT, KIND_PROXY, KIND_NAME, KIND_STATUS, KIND_TYPE };

#define COLUMN(name, kind, index) \
	{ \
		name, kind, index \
	}

static const struct {
	const char *name;
	uint8_t kind;
	uint8_t index;
} wanted[] = { COLUMN("pxname", KIND_PROXY, 0), COLUMN("svname", KIND_NAME, 0),
	       COLUMN("status", KIND_STATUS, 0), COLUMN("type", KIND_TYPE, 0),
#define X(id, column, json) COLUMN(column, KIND_NUMBER, id),
	       HAP_NUMBERS(X)
#undef X
#define X(id, column) COLUMN(column, KIND_COUNT, id - HAP_NUMBER_COUNT),
		       HAP_COUNTS(X)
#undef X
#define X(id, column, json) COLUMN(column, KIND_TEXT, id),
			       HAP_TEXTS(X)
#undef X
};
_Static_assert(ARRAY_SIZE(wanted) == HAPROXY_COLUMNS, "room for each wanted column");

/* The columns as all versions order them; older ones have fewer. */
static const char fixed_header[] =
	"pxname,svname,qcur,qmax,scur,smax,slim,stot,bin,bout,dreq,dresp,ereq,econ,eresp,wretr,"
	"wredis,status,weight,act,bck,chkfail,chkdown,lastchg,downtime,qlimit,pid,iid,sid,throttle,"
	"lbtot,tracked,type,rate,rate_lim,rate_max,check_status,check_code,check_duration,hrsp_1xx,"
	"hrsp_2xx,hrsp_3xx,hrsp_4xx,hrsp_5xx,hrsp_other,hanafail,req_rate,req_rate_max,req_tot,"
	"cli_abrt,srv_abrt,comp_in,comp_out,comp_byp,comp_rsp,lastsess,last_chk,last_agt,qtime,"
	"ctime,rtime,ttime,agent_status,agent_code,agent_duration,check_desc,agent_desc,check_rise,"
	"check_fall,check_health,agent_rise,agent_fall,agent_health,addr,cookie,mode,algo,conn_"
	"rate,"
	"conn_rate_max,conn_tot,intercepted,dcon,dses,wrew,connect,reuse,cache_lookups,cache_hits,"
	"srv_icur,src_ilim,qtime_max,ctime_max,rtime_max,ttime_max,eint,idle_conn_cur,safe_conn_"
	"cur,"
	"used_conn_cur,need_conn_est,uweight";

#define FIXED_STATUS 17
#define FIXED_TYPE   32

void haproxy_table_init(struct haproxy_table *table, struct arena *arena)
{
	table->arena = arena;
	table->intern = intern_new(arena);
	table->cells.ends = table->ends;
	table->cells.max = ARRAY_SIZE(table->ends);
	table->cells.separator = ',';
}

void haproxy_table_done(struct haproxy_table *table)
{
	intern_free(table->intern);
	table->intern = NULL;
	free(table->rows);
	table->rows = NULL;
	bytes_done(&table->scratch);
}

/* Removes the blanks after a cell, and the characters `in_front` before it. */
static struct slice haproxy_table_trimmed(struct slice cell, const char *in_front)
{
	while (cell.len > 0 && strchr(in_front, cell.s[0]) != NULL) {
		cell.s++;
		cell.len--;
	}
	return slice_trim_right(cell, " ");
}

bool haproxy_table_is_heading(struct slice cell, const char *name)
{
	for (size_t i = 0; i < cell.len; i++) {
		const char c = cell.s[i];
		if (c == '#' || c == ' ' || c == '_' || c == '-')
			continue;
		name += *name == '_';
		if (*name == '\0' || tolower((unsigned char)c) != *name++)
			return false;
	}
	return *name == '\0';
}

/* The index in `wanted` of the column that a header cell names; ARRAY_SIZE(wanted): none. */
static size_t haproxy_table_find_wanted(struct slice cell)
{
	size_t w = 0;
	while (w < ARRAY_SIZE(wanted) && !haproxy_table_is_heading(cell, wanted[w].name))
		w++;
	return w;
}

/* Whether a person has written a heading: HAProxy's have no capitals or blanks. */
static bool haproxy_table_is_renamed(struct slice cell)
{
	cell = haproxy_table_trimmed(cell, "# ");
	for (size_t i = 0; i < cell.len; i++) {
		if (cell.s[i] == ' ' || isupper((unsigned char)cell.s[i]))
			return true;
	}
	return false;
}

static bool haproxy_table_has_column(const struct haproxy_table *table, enum kind kind)
{
	for (size_t i = 0; i < table->column_count; i++) {
		if (table->columns[i].kind == kind)
			return true;
	}
	return false;
}

/* The diagnosis needs three of HAP_COUNTS. The others only become metrics. */
static bool haproxy_table_wants_count(const struct haproxy_table *table, size_t index)
{
	const size_t number = HAP_NUMBER_COUNT + index;
	return table->wants_counts || number == HAP_RTIME_MAX || number == HAP_TTIME_MAX ||
	       number == HAP_CACHE_HITS;
}

/* Finds the wanted columns among the first `count` cells of the header. Of two columns with one name (2.3.0 has such) the first one
 * counts. */
static void haproxy_table_map_columns(struct haproxy_table *table, size_t count)
{
	bool seen[ARRAY_SIZE(wanted)] = { false };
	struct slice renamed = { .len = 0 };
	bool has_checks = false;
	table->column_count = 0;
	for (size_t i = 0; i < count; i++) {
		const struct slice cell = csv_cell(&table->cells, i);
		size_t w = haproxy_table_find_wanted(cell);
		has_checks = has_checks || haproxy_table_is_heading(cell, "check_status");
		if (w == ARRAY_SIZE(wanted) && renamed.len == 0 && haproxy_table_is_renamed(cell))
			renamed = cell;
		if (w == ARRAY_SIZE(wanted) || seen[w] ||
		    (wanted[w].kind == KIND_COUNT &&
		     !haproxy_table_wants_count(table, wanted[w].index)))
			continue;
		seen[w] = true;
		table->columns[table->column_count++] = (struct haproxy_column){
			.cell = (uint16_t)i,
			.kind = wanted[w].kind,
			.index = wanted[w].index,
		};
	}
	table->has_status = haproxy_table_has_column(table, KIND_STATUS);
	if (renamed.len > 0 && (!has_checks || !table->has_status))
		table->unknown_heading = arena_strndup(table->arena, renamed.s, renamed.len);
}

char haproxy_table_separator(const struct csv_record *record)
{
	static const char name[] = "pxname";
	const size_t len = sizeof(name) - 1;
	const char *end = record->text + record->len;
	const char *p = record->text;
	while ((size_t)(end - p) >= len && strncasecmp(p, name, len) != 0)
		p++;
	if ((size_t)(end - p) < len)
		return '\0';
	const char *next = p + len;
	while (next < end && (*next == '"' || *next == ' '))
		next++;
	/* The last column has its separator in front of it. */
	while (next == end && p > record->text && strchr("\"# ", p[-1]) != NULL)
		p--;
	char c = next < end ? *next : p > record->text ? p[-1] : '\0';
	return c == ',' || c == ';' || c == '\t' ? c : '\0';
}

bool haproxy_table_header(struct haproxy_table *table, const struct csv_record *record,
			  struct error *err)
{
	csv_split(record, &table->cells, &table->scratch);
	size_t count = table->cells.count;
	if (count > HAPROXY_CELLS_MAX)
		return error_set(err, "the header has %zu columns: not HAProxy statistics", count);
	haproxy_table_map_columns(table, count);
	table->cell_count = count;
	if (!haproxy_table_has_column(table, KIND_PROXY))
		return error_set(err, "the header has no pxname column: not HAProxy statistics");
	if (!haproxy_table_has_column(table, KIND_NAME))
		return error_set(err, "the header has no svname column");
	return true;
}

bool haproxy_table_headless(struct haproxy_table *table, const struct csv_record *record)
{
	csv_split(record, &table->cells, &table->scratch);
	size_t count = table->cells.count;
	if (count <= FIXED_TYPE || count > HAPROXY_CELLS_MAX)
		return false;
	const struct slice type = csv_cell(&table->cells, FIXED_TYPE);
	if (type.len != 1 || type.s[0] < '0' || type.s[0] > '3' ||
	    csv_cell(&table->cells, FIXED_STATUS).len == 0)
		return false;

	const struct csv_record fixed = { .text = fixed_header, .len = sizeof(fixed_header) - 1 };
	csv_split(&fixed, &table->cells, &table->scratch);
	haproxy_table_map_columns(table, count < table->cells.count ? count : table->cells.count);
	table->cell_count = count;
	return true;
}

/* Whether the type, in the middle of a row, is in its place: then no cell before it has moved. */
static bool haproxy_table_has_type_in_place(const struct haproxy_table *table)
{
	const struct csv_cells *cells = &table->cells;
	for (size_t i = 0; i < table->column_count; i++) {
		size_t at = table->columns[i].cell;
		if (table->columns[i].kind != KIND_TYPE || at >= cells->count)
			continue;
		const struct slice cell = csv_cell(cells, at);
		return at > FIXED_STATUS && cell.len == 1 && cell.s[0] >= '0' && cell.s[0] <= '3';
	}
	return false;
}

static bool haproxy_table_has_empty_rest(const struct haproxy_table *table)
{
	const struct csv_cells *cells = &table->cells;
	if (cells->count <= table->cell_count || cells->count > cells->max)
		return false;
	for (size_t i = table->cell_count; i < cells->count; i++) {
		if (csv_cell(cells, i).len > 0)
			return false;
	}
	return haproxy_table_has_type_in_place(table);
}

/* Adds the missing cells to a row. Spreadsheets leave out the empty cells at its end, so that its last cell is not empty; HAProxy ends each
 * row with a comma. */
static bool haproxy_table_add_missing_cells(struct haproxy_table *table)
{
	struct csv_cells *cells = &table->cells;
	if (cells->count >= table->cell_count || csv_cell(cells, cells->count - 1).len == 0 ||
	    !haproxy_table_has_type_in_place(table))
		return false;
	for (; cells->count < table->cell_count; cells->count++)
		cells->ends[cells->count] = cells->ends[cells->count - 1] + 1;
	return true;
}

bool haproxy_table_is_whole(struct haproxy_table *table, const struct csv_record *record)
{
	csv_split(record, &table->cells, &table->scratch);
	return table->cells.count == table->cell_count || haproxy_table_has_empty_rest(table);
}

bool haproxy_table_fits(struct haproxy_table *table, const struct csv_record *record)
{
	return haproxy_table_is_whole(table, record) || haproxy_table_add_missing_cells(table);
}

/* Removes the signs between groups of three digits: "1,234,567", "143 930". HAProxy has no fractions, so the last group is not one. */
static void haproxy_table_join_groups(char *text)
{
	size_t first = strspn(text, "0123456789");
	size_t rest = strlen(text) - first;
	char sign = text[first];
	if (first == 0 || first > 3 || rest == 0 || rest % 4 != 0 || strchr(" ,.'", sign) == NULL)
		return;
	for (size_t at = first; at < first + rest; at += 4) {
		if (text[at] != sign || num_digits(text + at + 1, 3) < 0)
			return;
	}
	char *to = text + first;
	for (const char *from = to; *from != '\0'; from++) {
		if (*from != sign)
			*to++ = *from;
	}
	*to = '\0';
}

/* A number as spreadsheets write it: "12.0", "1.4393E+05", "1,4393E+05", "1,234,567". */
static int64_t haproxy_table_spreadsheet_number(struct slice cell)
{
	char text[32];
	cell = haproxy_table_trimmed(cell, " ");
	if (cell.len == 0 || cell.len >= sizeof(text))
		return -1;
	memcpy(text, cell.s, cell.len);
	text[cell.len] = '\0';
	/* Removes a fraction of zeros: "1950,00". Three zeros are a group of digits. */
	size_t len = strlen(text);
	size_t zeros = 0;
	while (zeros < len && text[len - 1 - zeros] == '0')
		zeros++;
	if (zeros > 0 && zeros != 3 && zeros < len && strchr(".,", text[len - 1 - zeros]) != NULL)
		text[len - 1 - zeros] = '\0';
	haproxy_table_join_groups(text);
	char *comma = strchr(text, ',');
	if (comma != NULL)
		*comma = '.';
	if (text[strspn(text, "0123456789+-.eE")] != '\0')
		return -1;
	int64_t value;
	char *exponent = strpbrk(text, "eE");
	if (exponent == NULL)
		return num_i64(text, INT64_MIN, INT64_MAX, &value) ? value : -1;
	*exponent = '\0';
	double number;
	int64_t power;
	const char *digits = exponent + 1 + (exponent[1] == '+');
	if (!num_double(text, &number) || !num_i64(digits, 0, 18, &power))
		return -1;
	while (power-- > 0)
		number *= 10;
	return number > -9e18 && number < 9e18 ? (int64_t)(number + (number < 0 ? -0.5 : 0.5)) : -1;
}

int64_t haproxy_unusual_number(struct slice cell)
{
	int64_t value;
	return num_i64_bytes(cell.s, cell.len, INT64_MIN, INT64_MAX, &value)
		       ? value
		       : haproxy_table_spreadsheet_number(cell);
}

/* The state at the beginning of a status. What follows the first word differs: "UP 1/3", "MAINT(via)", "DOWN (agent)", "UP (UNPUB)
 * (2/2)". */
static enum hap_state haproxy_table_parse_state(const char *status)
{
	static const struct {
		const char *word;
		enum hap_state state;
	} words[] = {
		{ "UP", HAP_STATE_UP },
		{ "OPEN", HAP_STATE_OPEN },
		{ "DOWN", HAP_STATE_DOWN },
		{ "MAINT", HAP_STATE_MAINT },
		{ "DRAIN", HAP_STATE_DRAIN },
		{ "NOLB", HAP_STATE_NOLB },
		{ "FULL", HAP_STATE_FULL },
		{ "WAITING", HAP_STATE_WAITING },
		{ "PAUSED", HAP_STATE_PAUSED },
		{ "STOP", HAP_STATE_STOPPED },
		{ "no check", HAP_STATE_NO_CHECK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		/* This runs for each row, and the first letter rules out most words. */
		if (tolower((unsigned char)status[0]) != tolower((unsigned char)words[i].word[0]))
			continue;
		size_t len = strlen(words[i].word);
		if (strncasecmp(status, words[i].word, len) == 0 &&
		    !isalpha((unsigned char)status[len]))
			return words[i].state;
	}
	return HAP_STATE_UNKNOWN;
}

/* The string of a text cell, or NULL if it is empty. Most cells have the same text as the row above. Blanks around the message of a check
 * can be HAProxy's, unless the table was saved with other separators; around other texts they are removed. */
static const char *haproxy_table_intern(struct haproxy_table *table, size_t slot, const char *text,
					size_t len)
{
	bool keeps =
		(slot == HAP_LAST_CHK || slot == HAP_LAST_AGT) && table->cells.separator == ',';
	if (len > 0 && (text[0] == ' ' || text[len - 1] == ' ')) {
		const struct slice cell = haproxy_table_trimmed((struct slice){ text, len }, " ");
		text = keeps && cell.len > 0 ? text : cell.s;
		len = keeps && cell.len > 0 ? len : cell.len;
	}
	if (len == 0)
		return NULL;
	if (table->recent_len[slot] == len && bytes_are_same(table->recent[slot], text, len))
		return table->recent[slot];
	/* Few servers share these, so a search would cost more than the copy. */
	const bool is_own = slot == HAP_ADDR || slot == HAP_COOKIE;
	const char *copy = is_own ? arena_strndup(table->arena, text, len)
				  : intern_bytes(table->intern, text, len);
	table->recent[slot] = copy;
	table->recent_len[slot] = len;
	return copy;
}

/* The type by the name of a row, else that of its column "type". */
static enum hap_type haproxy_table_row_type(const struct hap_row *row)
{
	assert(row->name != NULL); /* haproxy_table_fill_row() sets "" */
	if (strcmp(row->name, "FRONTEND") == 0)
		return HAP_FRONTEND;
	return strcmp(row->name, "BACKEND") == 0 ? HAP_BACKEND : row->type;
}

/* The columns of the last check of a server, and of that by its agent. */
static const struct check {
	enum hap_text status;
	enum hap_text words;
	enum hap_number code;
} own_check = { HAP_CHECK_STATUS, HAP_LAST_CHK, HAP_CHECK_CODE },
  agent_check = { HAP_AGENT_STATUS, HAP_LAST_AGT, HAP_AGENT_CODE };

/* The same server in the last reading, or NULL. If servers were added or removed, its place has changed, and it is not found once. */
static const struct hap_row *haproxy_table_find_last(const struct haproxy_table *table,
						     const struct hap_row *row)
{
	size_t at = (size_t)(row - table->rows);
	if (table->last == NULL || at >= table->last->row_count)
		return NULL;
	const struct hap_row *last = &table->last->rows[at];
	return strcmp(last->name, row->name) == 0 && strcmp(last->proxy, row->proxy) == 0 ? last
											  : NULL;
}

/* Handles the status "* L7OK": the next check is running, and until it ends, HAProxy leaves out the message of the last one, and writes 0
 * as its code. Both are taken from the last reading. Returns whether a check is running. */
static bool haproxy_table_read_check(struct haproxy_table *table, struct hap_row *row,
				     const struct check *check)
{
	const char *status = row->texts[check->status];
	if (status == NULL || status[0] != '*' || (status[1] != ' ' && status[1] != '\0'))
		return false;
	status = status[1] == '\0' ? NULL : status + 2;
	row->texts[check->status] = status;
	if (row->numbers[check->code] == 0)
		row->numbers[check->code] = -1;

	const struct hap_row *last = status == NULL ? NULL : haproxy_table_find_last(table, row);
	if (last == NULL || !same_text(last->texts[check->status], status))
		return true;
	const char *words = last->texts[check->words];
	if (row->texts[check->words] == NULL && words != NULL)
		row->texts[check->words] =
			haproxy_table_intern(table, check->words, words, strlen(words));
	if (row->numbers[check->code] == -1)
		row->numbers[check->code] = last->numbers[check->code];
	return true;
}

/* HAProxy itself writes -1 for "never". */
static inline int64_t haproxy_table_read_number(struct haproxy_table *table, struct slice cell)
{
	const int64_t number = haproxy_number(cell);
	if (number == -1) {
		cell = haproxy_table_trimmed(cell, " ");
		table->non_numbers +=
			cell.len > 0 && (cell.len < 2 || memcmp(cell.s, "-1", 2) != 0);
	}
	return number;
}

static void haproxy_table_set_count(struct haproxy_table *table, struct hap_row *row, size_t index,
				    struct slice cell)
{
	const size_t size = (HAP_ALL_COUNT - HAP_NUMBER_COUNT) * sizeof(*row->counts);
	const int64_t count = haproxy_table_read_number(table, cell);
	/* Without metrics, few rows need the memory. */
	const bool is_hits = HAP_NUMBER_COUNT + index == HAP_CACHE_HITS;
	if (!table->wants_counts &&
	    (count < (is_hits ? 1 : HAP_LONG_MS) ||
	     haproxy_table_row_type(row) != (is_hits ? HAP_FRONTEND : HAP_BACKEND)))
		return;
	if (row->counts == NULL)
		row->counts = memset(arena_alloc(table->arena, size), 0xff, size); /* all -1 */
	row->counts[index] = count;
}

/* Sets a name or the status. Blanks alone are no name. */
static void haproxy_table_set_identity(struct haproxy_table *table, struct hap_row *row,
				       enum kind kind, struct slice cell)
{
	const char *text = haproxy_table_intern(table, HAP_TEXT_COUNT + (size_t)kind - KIND_PROXY,
						cell.s, cell.len);
	if (text == NULL)
		return;
	if (kind == KIND_PROXY)
		row->proxy = text;
	else if (kind == KIND_NAME)
		row->name = text;
	else
		row->status = text;
}

/* Sets the values that are not among the usual numbers. */
static void haproxy_table_set_other(struct haproxy_table *table, struct hap_row *row,
				    const struct haproxy_column *column, struct slice cell)
{
	switch ((enum kind)column->kind) {
	case KIND_NUMBER: break;
	case KIND_COUNT: haproxy_table_set_count(table, row, column->index, cell); break;
	case KIND_TYPE:
		if (haproxy_number(cell) == HAP_LISTENER)
			row->type = HAP_LISTENER;
		break;
	case KIND_TEXT:
		row->texts[column->index] =
			haproxy_table_intern(table, column->index, cell.s, cell.len);
		break;
	case KIND_PROXY:
	case KIND_NAME:
	case KIND_STATUS:
		haproxy_table_set_identity(table, row, (enum kind)column->kind, cell);
		break;
	}
}

static void haproxy_table_fill_row(struct haproxy_table *table, struct hap_row *row)
{
#define X(id, column, json) -1,
	static const struct hap_row blank = {
		.proxy = "", .name = "", .type = HAP_SERVER, .numbers = { HAP_NUMBERS(X) }
	};
#undef X
	/* Copies, which the compiler need not read again after each write to the row. */
	const struct csv_cells cells = table->cells;
	const struct haproxy_column *end = table->columns + table->column_count;
	*row = blank;
	for (const struct haproxy_column *column = table->columns; column < end; column++) {
		const struct slice cell = csv_cell(&cells, column->cell);
		if (cell.len == 0)
			continue;
		if (column->kind == KIND_NUMBER)
			row->numbers[column->index] = haproxy_table_read_number(table, cell);
		else
			haproxy_table_set_other(table, row, column, cell);
	}
	row->type = haproxy_table_row_type(row);
	row->state =
		row->status == NULL ? HAP_STATE_UNKNOWN : haproxy_table_parse_state(row->status);
	row->check_running = tri_of(haproxy_table_read_check(table, row, &own_check));
	haproxy_table_read_check(table, row, &agent_check);
}

/* Includes servers that are down, since these may also be drained. */
static void haproxy_table_note_idle(struct haproxy_table *table, const struct hap_row *row)
{
	if (row->type != HAP_SERVER || row->status == NULL ||
	    (!haproxy_is_maint_or_drain(row) && row->state != HAP_STATE_DOWN))
		return;
	/* The rest of other states changes with each check: "DOWN 1/2". */
	size_t len = row->state == HAP_STATE_MAINT ? strlen(row->status) : 0;
	uint64_t key = hash_mix(table->idle_key, row->state);
	key = hash_mix(key, hash_bytes(row->status, len));
	key = hash_mix(key, hash_bytes(row->proxy, strlen(row->proxy)));
	key = hash_mix(key, hash_bytes(row->name, strlen(row->name)));
	table->idle_key = key == 0 ? 1 : key;
}

static bool haproxy_table_note_malformed(struct haproxy_table *table,
					 const struct csv_record *record, struct error *err)
{
	if (table->malformed_count == MAX_MALFORMED)
		return error_set(err, "%zu rows do not match the header: not HAProxy statistics",
				 MAX_MALFORMED);
	table->malformed = arena_grow(table->arena, table->malformed, table->malformed_count,
				      &table->malformed_cap, sizeof(*table->malformed));
	size_t len = record->len < MALFORMED_TEXT ? record->len : MALFORMED_TEXT;
	char *text = arena_strndup(table->arena, record->text, len);
	text_trim_partial(text);
	table->malformed[table->malformed_count++] =
		(struct hap_malformed){ .line = record->line, .text = text };
	return true;
}

/* Returns the number of rows for which a table of this size keeps room. A large one gets some spare rows: the next
 * reading, which may have a few more, then asks for the same size, and gets the memory that an earlier one has freed.
 * New memory from the kernel takes longer than to fill it. */
static size_t haproxy_table_kept_rows(size_t rows)
{
	return rows < SOME_ROWS ? rows : (rows / STEP_ROWS + 2) * STEP_ROWS;
}

/* Rows are large, and moving 16,000 of them takes longer than a key press may wait. So there is room for as many as the last reading had,
 * and a table that grows beyond SOME_ROWS gets MANY_ROWS at once, which costs nothing before it is written to. haproxy_table_end() frees
 * the rest. */
static void haproxy_table_grow(struct haproxy_table *table)
{
	if (table->row_cap == 0)
		table->row_cap = table->last != NULL && table->last->row_count > 64
					 ? haproxy_table_kept_rows(table->last->row_count)
					 : 64;
	else if (table->row_cap >= SOME_ROWS && table->row_cap < MANY_ROWS)
		table->row_cap = MANY_ROWS;
	else
		table->row_cap *= 2;
	table->rows = xreallocarray(table->rows, table->row_cap, sizeof(*table->rows));
}

bool haproxy_table_row(struct haproxy_table *table, const struct csv_record *record,
		       struct error *err)
{
	/* The row's memory arrives while the record is being split. */
	for (size_t at = 0; table->row_count < table->row_cap && at < sizeof(*table->rows);
	     at += CACHE_LINE)
		PREFETCH((const char *)&table->rows[table->row_count] + at);
	if (!haproxy_table_fits(table, record))
		return haproxy_table_note_malformed(table, record, err);
	if (table->row_count == MAX_ROWS)
		return error_set(err, "row limit exceeded: more than %zu rows", MAX_ROWS);
	if (table->row_count == table->row_cap)
		haproxy_table_grow(table);
	struct hap_row *row = &table->rows[table->row_count];
	if (table->non_numbers == 0)
		table->non_number_line = record->line;
	haproxy_table_fill_row(table, row);
	/* HAProxy 2.3.0 to 2.3.2 leave out names and states when two threads write at once, and then also mix up values: nothing
	 * in such a row is reliable. */
	table->ends_nameless = row->proxy[0] == '\0' || row->name[0] == '\0' ||
			       (row->status == NULL && table->has_status);
	if (table->ends_nameless)
		return haproxy_table_note_malformed(table, record, err);
	table->row_count++;
	haproxy_table_note_idle(table, row);
	return true;
}

void haproxy_table_drop(struct haproxy_table *table, size_t first, size_t count,
			size_t malformed_first, size_t malformed_count)
{
	table->row_count -= count;
	if (count > 0)
		memmove(&table->rows[first], &table->rows[first + count],
			(table->row_count - first) * sizeof(*table->rows));
	table->malformed_count -= malformed_count;
	if (malformed_count > 0)
		memmove(&table->malformed[malformed_first],
			&table->malformed[malformed_first + malformed_count],
			(table->malformed_count - malformed_first) * sizeof(*table->malformed));
	table->dropped = true;
}

void haproxy_table_end(struct haproxy_table *table, struct haproxy *out)
{
	haproxy_order_rows(table->rows, table->row_count);
	if (table->dropped) {
		table->idle_key = 0;
		for (size_t i = 0; i < table->row_count; i++)
			haproxy_table_note_idle(table, &table->rows[i]);
	}
	size_t kept = haproxy_table_kept_rows(table->row_count);
	if (table->row_count > 0 && table->row_cap != kept)
		table->rows = xreallocarray(table->rows, kept, sizeof(*table->rows));
	out->rows = arena_adopt(table->arena, table->rows, kept * sizeof(*table->rows));
	table->rows = NULL;
	out->row_count = table->row_count;
	out->idle_key = table->idle_key;
	out->malformed = table->malformed;
	out->malformed_count = table->malformed_count;
}
