/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/recording/failed_requests.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "history/recording/haproxy_state.h"
#include "model/day.h"
#include "model/problem.h"

#define HEAD "failures\n"

/* A poll belongs to a burst if at least one in so many requests failed. */
#define FAILED_SHARE 10
/* A burst with fewer failures is not recorded. */
#define FAILED_LEAST 5
/* A burst ends after this long without failures. Longer ones are recorded in parts. */
#define QUIET_MS 5000
#define PART_MS  60000
/* Polls that are further apart do not show when requests failed. */
#define POLLS_APART_MS 15000
/* A backend hangs if so many requests wait for this long without a response, after so many polls with prompt ones. */
#define HUNG_LEAST   6
#define HUNG_MS      5000
#define PROMPT_POLLS 2
/* A higher count is damage. The limit keeps sums from overflowing. */
#define COUNT_MOST (INT64_C(1) << 40)

/* X(enumerator, column) */
#define COUNTERS(X) \
	X(SESSIONS, "stot") \
	X(REQUESTS, "req_tot") \
	X(UPGRADES, "hrsp_1xx") \
	X(SUCCESSES, "hrsp_2xx") \
	X(REDIRECTS, "hrsp_3xx") \
	X(REJECTED, "hrsp_4xx") \
	X(ERRORS, "hrsp_5xx") \
	X(OPEN, "scur") \
	X(BYTES_OUT, "bout") \
	X(UNCONNECTED, "econ") \
	X(UNANSWERED, "eresp") \
	X(CUT, "srv_abrt") \
	X(DENIED, "dreq") \
	X(OWN_PAGES, "intercepted")

#define X(id, column) id,
/* The last two are sums of a backend's servers. Its own counters also have the pages that it returns
 * on purpose, and the requests that got no server. */
enum counter { COUNTERS(X) SERVER_ERRORS, SERVER_UNCONNECTED, COUNTER_COUNT };
#undef X

/* The columns with the names of a row follow those of the counters. */
enum { PROXY_COLUMN = SERVER_ERRORS, NAME_COLUMN, COLUMN_COUNT };

/* The requests that a backend has not responded to. HAProxy counts no error for them until they time out. */
struct silence {
	int prompt_polls; /* in a row before it, in which sessions ended as fast as they began */
	int64_t from_ms; /* 0: it is not silent */
	int64_t asked_ms; /* the last poll with new requests */
	int64_t waiting; /* not counted as failed yet */
	bool is_hung;
	int64_t advance; /* counted as failed before HAProxy counted their errors */
};

/* A frontend or backend. Rows are sorted by key. */
struct proxy_row {
	uint32_t key;
	bool is_frontend;
	bool has_servers;
	bool succeeded; /* some requests did since the poll before */
	bool had_succeeded; /* the same at that poll, or at the one before if that was idle */
	bool has_just_paused; /* none has succeeded or been denied since a poll with successes, as right after a reload */
	size_t name; /* offset into the names of the response */
	int64_t total[COUNTER_COUNT];
	int64_t more[COUNTER_COUNT];
	int64_t was_open; /* sessions at the poll before */
	struct silence silence;
};

/* What happened to the requests of a row since a time. */
struct poll {
	int64_t from_ms;
	int64_t requests;
	int64_t failed;
};

enum burst_reason {
	BURST_UNKNOWN,
	BURST_5XX,
	BURST_REFUSED,
	BURST_UNANSWERED,
	BURST_HUNG,
	BURST_DENIED,
	BURST_UNROUTED,
	BURST_REASON_COUNT
};

static const enum problem_code reason_codes[BURST_REASON_COUNT] = {
	[BURST_5XX] = PROBLEM_APPLICATION_ERRORS,     [BURST_REFUSED] = PROBLEM_SERVERS_REFUSE,
	[BURST_UNANSWERED] = PROBLEM_ANSWERS_MISSING, [BURST_HUNG] = PROBLEM_ANSWERS_STOPPED,
	[BURST_DENIED] = PROBLEM_REQUESTS_DENIED,     [BURST_UNROUTED] = PROBLEM_NO_BACKEND,
};

struct burst {
	uint32_t key;
	char *proxy;
	int64_t from_ms;
	int64_t to_ms;
	int64_t requests;
	int64_t failed;
	int64_t by_reason[BURST_REASON_COUNT]; /* of `failed` */
	int64_t later; /* requests since `to_ms`, which count if it goes on */
};

void failed_requests_done(struct failed_requests_memory *memory)
{
	VEC_FOREACH (struct burst, burst, &memory->bursts)
		free(burst->proxy);
	vec_done(&memory->bursts);
	vec_done(&memory->rows);
}

static int failed_requests_compare(const void *a, const void *b)
{
	const uint32_t x = ((const struct proxy_row *)a)->key;
	const uint32_t y = ((const struct proxy_row *)b)->key;
	return (x > y) - (x < y);
}

static int64_t failed_requests_cell(const struct statistics *answer, size_t at)
{
	const struct csv_cell cell = haproxy_state_cell(answer, at);
	int64_t count;
	return num_i64_bytes(cell.text, cell.len, 0, COUNT_MOST, &count) ? count : 0;
}

/* Reads the frontends and backends. `names` gets their names, each with a NUL. */
static struct vec failed_requests_read_rows(const char *text, size_t len, struct bytes *names)
{
#define X(id, column) column,
	static const char *const columns[COLUMN_COUNT] = { COUNTERS(X) "pxname", "svname" };
#undef X
	size_t at[COLUMN_COUNT];
	struct statistics answer;
	struct vec rows = { 0 };
	int64_t server_errors = 0;
	int64_t unconnected = 0;
	bool has_servers = false;
	haproxy_state_begin(&answer, text, len);
	const bool found = haproxy_state_find_columns(&answer, columns, COLUMN_COUNT, at, NULL);
	while (found && haproxy_state_next_row(&answer)) {
		const struct csv_cell name = haproxy_state_cell(&answer, at[NAME_COLUMN]);
		const struct csv_cell proxy = haproxy_state_cell(&answer, at[PROXY_COLUMN]);
		const bool is_frontend = haproxy_state_cell_is(name, "FRONTEND");
		if (!is_frontend && !haproxy_state_cell_is(name, "BACKEND")) {
			server_errors += failed_requests_cell(&answer, at[ERRORS]);
			server_errors = MIN(server_errors, COUNT_MOST);
			unconnected += failed_requests_cell(&answer, at[UNCONNECTED]);
			unconnected = MIN(unconnected, COUNT_MOST);
			has_servers = true;
			continue;
		}
		struct proxy_row *row = vec_add(&rows, sizeof(*row));
		row->key = haproxy_state_key(proxy, name);
		row->is_frontend = is_frontend;
		row->name = names->len;
		bytes_append(names, proxy.text, proxy.len);
		bytes_append(names, "", 1);
		for (size_t i = 0; i < SERVER_ERRORS; i++)
			row->total[i] = failed_requests_cell(&answer, at[i]);
		row->total[SERVER_ERRORS] = server_errors;
		row->total[SERVER_UNCONNECTED] = unconnected;
		row->has_servers = has_servers;
		server_errors = unconnected = 0;
		has_servers = false;
	}
	haproxy_state_done(&answer);
	vec_sort(&rows, sizeof(struct proxy_row), failed_requests_compare);
	return rows;
}

/* The counters begin at 0 for a new row, and after a reload. */
static void failed_requests_subtract(struct proxy_row *row, const struct vec *before)
{
	const struct proxy_row *old =
		bsearch(row, before->items, before->count, sizeof(*old), failed_requests_compare);
	const bool is_reset = old == NULL || old->total[SESSIONS] > row->total[SESSIONS];
	for (size_t i = 0; i < COUNTER_COUNT; i++)
		row->more[i] = is_reset ? row->total[i] : MAX(row->total[i] - old->total[i], 0);
	row->succeeded = row->more[SUCCESSES] + row->more[REDIRECTS] > 0;
	row->had_succeeded = old != NULL && (old->succeeded || old->has_just_paused);
	row->has_just_paused =
		old != NULL && old->succeeded && !row->succeeded && row->more[DENIED] == 0;
	if (!is_reset) {
		row->was_open = old->total[OPEN];
		row->silence = old->silence;
	}
}

/* The errors of all frontends that no backend with servers accounts for, and that no rule has asked for. */
static int64_t failed_requests_astray(const struct vec *rows)
{
	int64_t astray = 0;
	VEC_FOREACH (const struct proxy_row, row, rows) {
		const int64_t *more = row->more;
		astray += row->is_frontend ? MAX(more[ERRORS] - more[DENIED] - more[OWN_PAGES], 0)
					   : -more[ERRORS];
		if (!row->has_servers)
			astray += MIN(more[UNCONNECTED], more[ERRORS]);
	}
	return MAX(astray, 0);
}

/* `is_failing`: a burst of this row is going on. */
static int64_t failed_requests_count(const struct proxy_row *row, int64_t astray, bool is_failing)
{
	const int64_t *more = row->more;
	if (!row->is_frontend)
		return more[SERVER_ERRORS] + more[UNCONNECTED] +
		       MAX(more[UNANSWERED] - more[CUT], 0);
	/* Denied requests are ordinary unless they take the place of the successful ones. */
	const bool denies_all = !row->succeeded && (row->had_succeeded || is_failing);
	return MIN(more[ERRORS], astray) + (denies_all ? more[DENIED] : 0);
}

static struct burst *failed_requests_find_burst(const struct vec *bursts, uint32_t key)
{
	VEC_FOREACH (struct burst, burst, bursts) {
		if (burst->key == key)
			return burst;
	}
	return NULL;
}

/* `errors`: those of this poll that are failures. Other 5xx are pages that it returns on purpose. */
static bool failed_requests_has_responded(const struct proxy_row *row, int64_t errors)
{
	const int64_t *more = row->more;
	if (more[UPGRADES] > 0)
		return true;
	if (row->total[SUCCESSES] + row->total[REDIRECTS] + row->total[REJECTED] +
		    row->total[ERRORS] ==
	    0)
		return more[BYTES_OUT] > 0;
	return row->succeeded || more[REJECTED] > 0 || more[ERRORS] > errors;
}

/* Sessions that stay open, as those of a pool or of long polling, prove nothing by their silence. */
static void failed_requests_end_silence(struct proxy_row *row, const struct poll *poll)
{
	struct silence *silence = &row->silence;
	const int64_t ended = poll->requests + row->was_open - row->total[OPEN];
	const bool is_prompt = poll->requests > 0 && row->total[OPEN] <= 2 * ended;
	int polls = MIN(silence->prompt_polls + 1, PROMPT_POLLS);
	if (!is_prompt)
		polls = silence->is_hung || poll->requests == 0 ? silence->prompt_polls : 0;
	*silence = (struct silence){ .prompt_polls = polls,
				     .asked_ms = silence->asked_ms,
				     .advance = silence->advance };
}

/* Counts all requests to a backend as failed since its last response, once it is known to hang or to fail. */
static void failed_requests_count_silence(struct proxy_row *row, struct poll *poll, int64_t now_ms)
{
	struct silence *silence = &row->silence;
	const bool has_responded = failed_requests_has_responded(row, poll->failed);
	const int64_t counted = MIN(silence->advance, poll->failed);
	const bool has_failed = poll->failed > 0;
	silence->advance = MIN(silence->advance - counted, row->total[OPEN]);
	poll->failed -= counted;
	/* How sessions behaved before an idle period says nothing about those after it. Blocked clients are not idle. */
	const bool are_blocked = silence->is_hung && row->was_open > 0;
	if (now_ms - silence->asked_ms > POLLS_APART_MS && !are_blocked)
		*silence = (struct silence){ .advance = silence->advance };
	if (poll->requests > 0)
		silence->asked_ms = now_ms;
	if (has_responded) {
		failed_requests_end_silence(row, poll);
		return;
	}
	if (silence->prompt_polls < PROMPT_POLLS || poll->requests == 0)
		return;
	if (silence->from_ms == 0)
		silence->from_ms = poll->from_ms;
	silence->waiting += poll->requests;
	if (!silence->is_hung && !has_failed &&
	    (silence->waiting < HUNG_LEAST || now_ms - silence->from_ms < HUNG_MS))
		return;
	silence->advance += MAX(silence->waiting - poll->failed, 0);
	if (!silence->is_hung)
		poll->from_ms = silence->from_ms;
	poll->requests = poll->failed = silence->waiting;
	silence->waiting = 0;
	silence->is_hung = true;
}

/* Why most of the failed requests of a poll failed. */
static enum burst_reason failed_requests_find_reason(const struct proxy_row *row, int64_t failed)
{
	const int64_t *more = row->more;
	if (row->is_frontend)
		return more[DENIED] * 2 > failed && !row->succeeded ? BURST_DENIED : BURST_UNROUTED;
	if (more[SERVER_ERRORS] * 2 > failed)
		return BURST_5XX;
	if (more[SERVER_UNCONNECTED] * 2 > failed)
		return BURST_REFUSED;
	if (more[UNANSWERED] * 2 > failed)
		return BURST_UNANSWERED;
	return row->silence.is_hung && more[UNCONNECTED] == 0 ? BURST_HUNG : BURST_UNKNOWN;
}

static void failed_requests_note(struct failed_requests_memory *memory, struct proxy_row *row,
				 const char *name, int64_t astray, int64_t now_ms)
{
	/* A backend has a session for each request, and counts it at once. */
	struct poll poll = { .from_ms = memory->read_ms, .requests = row->more[SESSIONS] };
	if (row->is_frontend)
		poll.requests = MAX(row->more[REQUESTS], poll.requests);
	struct burst *burst = failed_requests_find_burst(&memory->bursts, row->key);
	poll.failed = failed_requests_count(row, astray, burst != NULL);
	if (!row->is_frontend)
		failed_requests_count_silence(row, &poll, now_ms);
	/* A request may fail in a later poll than it began in. */
	if (poll.failed == 0 || poll.failed * FAILED_SHARE < poll.requests ||
	    (poll.requests == 0 && burst == NULL)) {
		if (burst != NULL)
			burst->later += poll.requests;
		return;
	}
	if (burst == NULL) {
		burst = vec_push(&memory->bursts, sizeof(*burst));
		*burst = (struct burst){ row->key, xstrdup(name), .from_ms = poll.from_ms };
	}
	/* The requests that were waiting are in both. */
	if (poll.from_ms < memory->read_ms)
		burst->later = 0;
	burst->to_ms = now_ms;
	burst->failed += poll.failed;
	burst->by_reason[failed_requests_find_reason(row, poll.failed)] += poll.failed;
	burst->requests += burst->later + poll.requests;
	burst->later = 0;
}

static void failed_requests_write_line(const struct burst *b, int64_t now_ms, struct bytes *out)
{
	bytes_printf(out, "%s %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64, b->proxy,
		     now_ms - b->from_ms, now_ms - b->to_ms, MAX(b->requests, b->failed),
		     b->failed);
	for (size_t i = BURST_UNKNOWN + 1; i < BURST_REASON_COUNT; i++) {
		if (b->by_reason[i] * 2 > b->failed)
			bytes_printf(out, " %s", problem_code_name(reason_codes[i]));
	}
	bytes_append_string(out, "\n");
}

/* Writes and forgets the bursts that are due, or all. */
static void failed_requests_write(struct failed_requests_memory *memory, int64_t now_ms, bool all,
				  struct bytes *out)
{
	const size_t begin = out->len;
	struct burst *bursts = memory->bursts.items;
	size_t kept = 0;
	for (size_t i = 0; i < memory->bursts.count; i++) {
		const struct burst b = bursts[i];
		if (!all && now_ms - b.to_ms < QUIET_MS && b.to_ms - b.from_ms < PART_MS) {
			bursts[kept++] = b;
			continue;
		}
		if (b.failed >= FAILED_LEAST && b.proxy[0] != '\0' &&
		    strpbrk(b.proxy, " \n") == NULL) {
			bytes_append_string(out, out->len == begin ? HEAD : "");
			failed_requests_write_line(&b, now_ms, out);
		}
		free(b.proxy);
	}
	memory->bursts.count = kept;
}

void failed_requests_flush(struct failed_requests_memory *memory, int64_t now_ms, struct bytes *out)
{
	failed_requests_write(memory, now_ms, true, out);
}

void failed_requests_keep(struct failed_requests_memory *memory, const char *answer, size_t len,
			  int64_t now_ms, struct bytes *out)
{
	struct bytes names = { 0 };
	struct vec rows = failed_requests_read_rows(answer, len, &names);
	if (memory->rows.count > 0 && now_ms - memory->read_ms <= POLLS_APART_MS) {
		VEC_FOREACH (struct proxy_row, row, &rows)
			failed_requests_subtract(row, &memory->rows);
		const int64_t astray = failed_requests_astray(&rows);
		VEC_FOREACH (struct proxy_row, row, &rows)
			failed_requests_note(memory, row, names.data + row->name, astray, now_ms);
	}
	failed_requests_write(memory, now_ms, false, out);
	vec_done(&memory->rows);
	memory->rows = rows;
	memory->read_ms = now_ms;
	bytes_done(&names);
}

/* Reads the word after the next space as a number, and moves behind it. */
static bool failed_requests_read_number(const char **at, const char *end, int64_t *number)
{
	if (*at == end)
		return false;
	const char *word = *at + 1;
	const char *space = memchr(word, ' ', (size_t)(end - word));
	*at = space == NULL ? end : space;
	return num_i64_bytes(word, (size_t)(*at - word), 0, COUNT_MOST, number);
}

/* The known code in the word after the next space, or NULL. */
static const char *failed_requests_read_code(const char *at, const char *end)
{
	if (at == end)
		return NULL;
	const char *space = memchr(at + 1, ' ', (size_t)(end - at - 1));
	const struct csv_cell word = { at + 1, (size_t)((space == NULL ? end : space) - at - 1) };
	for (size_t i = BURST_UNKNOWN + 1; i < BURST_REASON_COUNT; i++) {
		if (haproxy_state_cell_is(word, problem_code_name(reason_codes[i])))
			return problem_code_name(reason_codes[i]);
	}
	return NULL;
}

static bool failed_requests_read_line(const char *line, const char *end, int64_t at_ms,
				      struct arena *arena, struct vec *out)
{
	const char *space = memchr(line, ' ', (size_t)(end - line));
	const char *at = space;
	int64_t began_ms, ended_ms, requests, failed;
	if (space == NULL || space == line || !failed_requests_read_number(&at, end, &began_ms) ||
	    !failed_requests_read_number(&at, end, &ended_ms) ||
	    !failed_requests_read_number(&at, end, &requests) ||
	    !failed_requests_read_number(&at, end, &failed) || began_ms < ended_ms ||
	    began_ms > at_ms || failed == 0 || failed > requests)
		return false;
	VEC_ADD(out, struct failed_requests, arena_strndup(arena, line, (size_t)(space - line)),
		at_ms - began_ms, at_ms - ended_ms, requests, failed,
		failed_requests_read_code(at, end));
	return true;
}

bool failed_requests_read(const char *text, size_t len, int64_t at_ms, struct arena *arena,
			  struct vec *out)
{
	if (len < strlen(HEAD) || memcmp(text, HEAD, strlen(HEAD)) != 0)
		return false;
	const char *end = text + len;
	for (const char *line = text + strlen(HEAD); line < end;) {
		const char *line_end = memchr(line, '\n', (size_t)(end - line));
		if (line_end == NULL ||
		    !failed_requests_read_line(line, line_end, at_ms, arena, out))
			return false;
		line = line_end + 1;
	}
	return true;
}
