/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Defines each way in which requests fail or wait, and how to count it from HAProxy's counters. */

#include "diagnosis/requests/lost_requests.h"

#include <sys/param.h>

#include "base/attr.h"
#include "base/same.h"
#include "diagnosis/requests/share_detector.h"
#include "model/names.h"
#include "model/profile.h"

/* HAProxy counts a request that got no server as a connection error of the backend alone, and one that a server refused as
 * an error of both. If the client left while it waited, that also counts as a client abort. */
static const struct failure_mode modes[] = {
	{
		.code = PROBLEM_QUEUE_TIMEOUT,
		.type = HAP_BACKEND,
		.of = SERVED_WITH_SERVERS,
		.lost = { SERVED_UNCONNECTED, SERVED_SERVERS_LEFT },
		.but = { SERVED_SERVERS_UNCONNECTED, SERVED_LEFT },
		.fate = SERVED_REFUSED,
		.can_be_late = true,
		.why = "they timed out in the queue",
		.step = REQUESTS_QUEUE_ADVICE,
	},
	{
		.code = PROBLEM_QUEUE_FULL,
		.type = HAP_BACKEND,
		.lost = { SERVED_QUEUES_FULL },
		.fate = SERVED_REFUSED,
		.why = "the queue was full",
		.step = "raise the servers' maxconn if they have capacity, otherwise their "
			"maxqueue",
	},
	{
		.code = PROBLEM_BACKEND_WITHOUT_SERVERS,
		.type = HAP_BACKEND,
		.of = SERVED_WITHOUT_SERVERS,
		.lost = { SERVED_UNCONNECTED },
		.fate = SERVED_REFUSED,
		.why = "the backend has no servers",
		.step = "check haproxy.cfg for the rules that lead to it, and for its servers",
	},
	{
		.code = PROBLEM_BACKEND_WAS_DOWN,
		.type = HAP_BACKEND,
		.of = SERVED_AFTER_DOWN,
		.lost = { SERVED_UNCONNECTED },
		.but = { SERVED_SERVERS_UNCONNECTED },
		.fate = SERVED_REFUSED,
		.why = "all servers were down",
	},
	{
		.code = PROBLEM_SERVERS_REFUSE,
		.type = HAP_BACKEND,
		.lost = { SERVED_SERVERS_UNCONNECTED },
		.but = { SERVED_QUEUES_FULL },
		.fate = SERVED_FAILED,
		.is_of_server = true,
		.can_be_late = true,
		.why = "a server did not accept connections",
	},
	{
		.code = PROBLEM_ANSWERS_MISSING,
		.type = HAP_BACKEND,
		.of = SERVED_OF_HTTP,
		.lost = { SERVED_UNANSWERED },
		.but = { SERVED_CUT },
		.fate = SERVED_FAILED,
		.is_of_server = true,
		.can_be_late = true,
		.why = "a server timed out or sent an invalid response",
	},
	{
		.code = PROBLEM_APPLICATION_ERRORS,
		.type = HAP_BACKEND,
		.lost = { SERVED_SERVERS_ERRORS },
		.fate = SERVED_FAILED,
		.is_of_server = true,
		.why = "the application returned 5xx",
	},
	{
		.code = PROBLEM_ANSWERS_CUT,
		.type = HAP_BACKEND,
		.of = SERVED_OF_HTTP,
		.lost = { SERVED_CUT },
		.fate = SERVED_CUT_OFF,
		.is_of_server = true,
		.can_be_late = true,
		.why = "a server truncated its responses",
	},
	{
		.code = PROBLEM_CONNECTIONS_CLOSED,
		.type = HAP_BACKEND,
		.of = SERVED_MUTE,
		.lost = { SERVED_SILENT },
		.fate = SERVED_CLOSED,
		.why = "a server accepted them but sent nothing",
	},
	{
		.code = PROBLEM_ANSWERS_STOPPED,
		.type = HAP_BACKEND,
		.of = SERVED_HANGING,
		.fate = SERVED_WAITING,
		.why = "the servers accept them but have stopped responding",
	},
	{
		.code = PROBLEM_HAPROXY_ERRORS,
		.type = HAP_BACKEND,
		.lost = { SERVED_INTERNAL },
		.fate = SERVED_FAILED,
		.why = "internal HAProxy error",
	},
	{
		.code = PROBLEM_ANSWERS_WITHHELD,
		.type = HAP_BACKEND,
		.lost = { SERVED_WITHHELD },
		.fate = SERVED_REFUSED,
		.why = "an \"http-response deny\" rule blocked the responses",
	},
	{
		/* No counter has these: see diagnosis/changes/diversions.h. */
		.code = PROBLEM_TRAFFIC_STOPPED,
		.type = HAP_BACKEND,
		.fate = SERVED_REFUSED,
		.why = "they did not reach the backend",
	},
	{
		/* Nor these: see logged_errors.h. */
		.code = PROBLEM_LOGGED_ERRORS,
		.type = HAP_BACKEND,
		.fate = SERVED_FAILED,
		.is_of_server = true,
		.why = "a server keeps logging a new error",
	},
	{
		.code = PROBLEM_NO_BACKEND,
		.type = HAP_FRONTEND,
		.of = SERVED_ASTRAY,
		.lost = { SERVED_ERRORS },
		.but = { SERVED_DENIED, SERVED_OWN_PAGES, SERVED_WITHHELD, SERVED_INTERNAL },
		.fate = SERVED_REFUSED,
		.why = "no rule routed them to a backend",
		.step = "add a default_backend or fix the use_backend rules",
	},
	{
		.code = PROBLEM_FRONTEND_ERRORS,
		.type = HAP_FRONTEND,
		.of = SERVED_ASTRAY,
		.lost = { SERVED_INTERNAL },
		.fate = SERVED_FAILED,
		.why = "internal HAProxy error, such as an oversized header",
	},
	{
		.code = PROBLEM_CLIENT_ERRORS,
		.type = HAP_BACKEND,
		.lost = { SERVED_BLAMED },
		.but = { SERVED_DENIED, SERVED_LEFT },
		.fate = SERVED_BLAMED_CLIENT,
		.refusal = { .kind = REFUSAL_PLAIN, .least = 100, .share = 0.2, .times = 3 },
		.why = "a recent change may have broken a page or login",
	},
	{
		.code = PROBLEM_REQUESTS_REDIRECTED,
		.type = HAP_BACKEND,
		.lost = { SERVED_REDIRECTED },
		.fate = SERVED_SENT_ELSEWHERE,
		.refusal = { .kind = REFUSAL_REDIRECT, .least = 100, .share = 0.9, .times = 3 },
		.why = "the servers may be causing a redirect loop",
		.step = "trace the redirects of a failing URL; if HAProxy terminates TLS, many "
			"applications need the X-Forwarded-Proto header",
	},
	{
		.code = PROBLEM_REQUESTS_DENIED,
		.type = HAP_FRONTEND,
		.lost = { SERVED_DENIED },
		.fate = SERVED_REFUSED,
		.refusal = { .kind = REFUSAL_PLAIN, .least = 100, .share = 0.2, .times = 10 },
		.why = "a deny or tarpit rule matched far more than usual",
		.step = "\"show table\" on the HAProxy socket lists the affected clients",
	},
	{
		.code = PROBLEM_CONNECTIONS_DENIED,
		.type = HAP_FRONTEND,
		.lost = { SERVED_TURNED_AWAY, SERVED_TURNED_AWAY_LATER },
		.fate = SERVED_REFUSED,
		.refusal = { .kind = REFUSAL_PLAIN, .least = 100, .share = 0.2, .times = 10 },
		.why = "a \"tcp-request ... reject\" rule matched far more than usual",
		.step = "\"show table\" on the HAProxy socket lists the affected clients",
	},
	{
		.code = PROBLEM_CONNECTIONS_DROPPED,
		.type = HAP_FRONTEND,
		.lost = { SERVED_DROPPED },
		.fate = SERVED_REFUSED,
		.refusal = { .kind = REFUSAL_PLAIN, .least = 20, .share = 0.2, .times = 5 },
		.why = "their connections ended before a session began",
		.step = "check the frontend's log, accept-proxy in its bind lines, and maxsslconn",
	},
	{
		.code = PROBLEM_REQUESTS_BROKEN,
		.type = HAP_FRONTEND,
		.lost = { SERVED_BROKEN, SERVED_HTTP2_CONNECTIONS, SERVED_HTTP2_REQUESTS },
		.fate = SERVED_REFUSED,
		.refusal = { .kind = REFUSAL_PLAIN, .least = 20, .share = 0.05, .times = 5 },
		.why = "they were too large (an oversized cookie, for example), too slow or not "
		       "HTTP",
		.step = "\"show errors\" on the HAProxy socket prints the most recent one",
	},
	{
		.code = PROBLEM_TLS_REFUSED,
		.type = HAP_FRONTEND,
		.lost = { SERVED_TLS_FAILED },
		.fate = SERVED_FAILED,
		.refusal = { .kind = REFUSAL_HANDSHAKE, .least = 20, .share = 0.2, .times = 2 },
		.why = "certificate rejected, or no common TLS version",
		.step = "check the frontend's certificate, its chain, and ssl-min-ver",
	},
	{
		.code = PROBLEM_CLIENTS_LEAVE,
		.type = HAP_BACKEND,
		.of = SERVED_OF_HTTP,
		.lost = { SERVED_LEFT },
		.fate = SERVED_GIVEN_UP,
		.is_of_server = true,
		.can_be_late = true,
		.refusal = { .kind = REFUSAL_PLAIN, .least = 20, .share = 0.1, .times = 5 },
		.why = "clients gave up before the response arrived",
	},
	{
		.code = PROBLEM_CONNECTIONS_RETRIED,
		.type = HAP_BACKEND,
		.lost = { SERVED_RETRIED },
		.fate = SERVED_DELAYED,
		.is_of_server = true,
		.refusal = { .kind = REFUSAL_RETRY, .least = 20, .share = 0.05 },
		.why = "a server refused or ignored the first attempt, which adds latency",
	},
	{
		.code = PROBLEM_RATE_LIMITED,
		.type = HAP_FRONTEND,
		.level = HAP_RATE,
		.limit = HAP_RATE_LIM,
		.around = { "only ", " new sessions per second are accepted" },
		.past = "new sessions were delayed",
		.why = "\"rate-limit sessions\" is delaying the rest",
		.step = "raise this frontend's \"rate-limit sessions\" in haproxy.cfg and reload",
	},
	{
		.code = PROBLEM_QUEUE_SLOW,
		.type = HAP_BACKEND,
		.level = HAP_QTIME,
		.most = 1000,
		.around = { "clients are waiting ", " in the queue" },
		.past = "clients waited in the queue",
		.why = "the servers have reached maxconn",
		.step = REQUESTS_QUEUE_ADVICE,
	},
	{
		.code = PROBLEM_CONNECTIONS_SLOW,
		.type = HAP_BACKEND,
		.level = HAP_CTIME,
		.most = 1000,
		.around = { "connecting to a server takes ", "" },
		.past = "connecting to a server was slow",
		.why = "packet loss, or a server's backlog is full",
	},
	{
		.code = PROBLEM_ANSWERS_SLOW,
		.type = HAP_BACKEND,
		.level = HAP_RTIME,
		.most = 5000,
		.usual = SERVED_USUAL_MS,
		.around = { "responses are taking ", "" },
		.past = "responses were slow",
		.why = "the servers are slow",
	},
};
_Static_assert(ARRAY_SIZE(modes) == FAILURE_MODE_COUNT + 4, "all but the four levels are counted");

const struct failure_mode *requests_mode_find(enum problem_code code)
{
	for (size_t i = 0; i < ARRAY_SIZE(modes); i++) {
		if (modes[i].code == code)
			return &modes[i];
	}
	return NULL;
}

const struct failure_mode *requests_mode_at(size_t index)
{
	return index < ARRAY_SIZE(modes) ? &modes[index] : NULL;
}

#define LOST_LEAST 10

static bool lost_requests_applies(const struct failure_mode *mode,
				  const struct served_proxy *served, int64_t span_ms)
{
	const struct hap_row *row = served->proxy->row;
	/* HAProxy's start also counts as a change of state, and its time is in whole seconds. */
	const int64_t changed_s = row->numbers[HAP_LASTCHG];
	const int64_t within_s = span_ms / 1000 + (row->numbers[HAP_CHKDOWN] > 0 ? 1 : -1);
	const bool was_down =
		row->state == HAP_STATE_DOWN || (changed_s >= 0 && changed_s <= within_s);
	switch (mode->of) {
	case SERVED_ANY:
	case SERVED_ASTRAY:
	case SERVED_HANGING: return true;
	case SERVED_OF_HTTP: return row->numbers[HAP_HRSP_5XX] >= 0;
	case SERVED_WITH_SERVERS: return served->servers > 0 && !was_down;
	case SERVED_AFTER_DOWN: return served->servers > 0 && was_down;
	case SERVED_WITHOUT_SERVERS: return served->servers == 0;
	case SERVED_MUTE: return row->numbers[HAP_HRSP_5XX] < 0;
	}
	return false;
}

/* Whether a server speaks a protocol in which each client gets an answer: by its port, or by a check that got one. A check by
 * HTTP has a port of its own. */
static bool lost_requests_answers_by_protocol(const struct hap_row *server)
{
	const int port = names_address_port(server->texts[HAP_ADDR]);
	const char *check = server->texts[HAP_CHECK_STATUS];
	return profile_has(profile_of_port(port), PROFILE_RESPONDS) ||
	       (same_text(check, "L7OK") && server->numbers[HAP_CHECK_CODE] <= 0);
}

/* Whether servers that have never answered should. A server that only collects, such as a log server, never does: its clients close
 * their connections, and it closes them, too. A server that hangs does not, until HAProxy ends them. */
static bool lost_requests_should_answer(const struct served_proxy *served, int64_t cut,
					int64_t ended)
{
	for (size_t i = 1; i <= served->servers; i++) {
		if (lost_requests_answers_by_protocol(served->proxy[-(ptrdiff_t)i].row))
			return true;
	}
	return cut * 10 >= ended * 9;
}

/* Other balancers knock once or twice a second, and send nothing. */
#define KNOCKS_A_SECOND 2

static int64_t lost_requests_count_mute(const struct served_proxy *served,
					const struct served_counts *before, int64_t silent)
{
	const struct served_readings *r = served->readings;
	const struct served_counts *now = &r->last;
	const int64_t got = requests_increase(before, now, SERVED_BYTES_IN);
	const int64_t ended = requests_increase(before, now, SERVED_BEGUN) +
			      before->of[SERVED_OPEN] - now->of[SERVED_OPEN] -
			      requests_increase(before, now, SERVED_UNCONNECTED);
	if (before->of[SERVED_BEGUN] < 0)
		return 0; /* a file of an older version */
	if (got == 0) {
		const int64_t knocks = KNOCKS_A_SECOND * MAX(requests_span_ms(r), 1000) / 1000;
		return requests_more(r, SERVED_SILENT) > knocks ? silent : 0;
	}
	if (requests_increase(before, now, SERVED_BYTES_OUT) > 0)
		return silent;
	/* A server that has responded before now closes sessions whose clients have sent a request. */
	if (now->of[SERVED_BYTES_OUT] > 0)
		return got >= SERVED_QUESTION_BYTES * ended ? ended : silent;
	const int64_t cut = requests_increase(before, now, SERVED_CUT);
	return lost_requests_should_answer(served, cut, ended) ? silent : 0;
}

/* While the usual time of an answer is not known, a shorter wait may be long polling. */
#define POLLING_MS 60000
/* Brief sessions before a pause of this length say nothing about those after it. */
#define IDLE_MS 15000

/* Whether so many TCP sessions usually end that each server in use would have ended some in this time. Those of a pool do not. */
static bool lost_requests_should_end(const struct served_proxy *served, int64_t span_ms)
{
	const struct served_readings *readings = served->readings;
	const int64_t idle_ms = readings->quiet_ms[SERVED_GOOD] - span_ms;
	if (idle_ms >= IDLE_MS && span_ms < POLLING_MS)
		return false;
	const int64_t up_s = served->proxy->row->numbers[HAP_LASTCHG];
	int64_t rate = MAX(readings->last.of[SERVED_USUAL_GOOD], readings->success_rate);
	/* A first check has no rate of its own, so it takes the mean since the backend came up. */
	if (rate < 0 && up_s > 0)
		rate = readings->last.of[SERVED_GOOD] / up_s * 1000 +
		       readings->last.of[SERVED_GOOD] % up_s * 1000 / up_s;
	int64_t used = 0;
	for (size_t i = 1; i <= served->servers; i++)
		used += served->proxy[-(ptrdiff_t)i].row->numbers[HAP_SCUR] > 0;
	return rate >= LOST_LEAST * 1000000 * MAX(used, 1) / span_ms;
}

static int64_t lost_requests_since_success(const struct served_readings *readings,
					   enum requests_count count)
{
	return MAX(readings->last.of[count] - MAX(readings->success.of[count], 0), 0);
}

_Static_assert(HAP_LONG_MS <= SERVED_DELAY_MS, "each command reads the ttime_max of a timeout");

enum served_ending requests_find_ending(const struct served_proxy *served)
{
	const struct served_counts *before = &served->readings->previous;
	const struct served_counts *now = &served->readings->last;
	if (now->of[SERVED_ERRORS] >= 0 || before->ms < 0 || before->of[SERVED_SESSION_MS] < 0 ||
	    requests_increase(before, now, SERVED_BYTES_OUT) > 0)
		return SERVED_ENDED_WELL;
	const int64_t mean_ms = now->of[SERVED_SESSION_MS];
	const int64_t ms =
		requests_recent_mean(before->of[SERVED_SESSION_MS], requests_count_answered(before),
				     mean_ms, requests_count_answered(now));
	if (ms < 0)
		return SERVED_NONE_ENDED;
	/* HAProxy leaves some port checks out of the mean. A timeout raises it, until all are equal. */
	const int64_t longest_ms = hap_number(served->proxy->row, HAP_TTIME_MAX);
	const bool is_long = mean_ms > before->of[SERVED_SESSION_MS] ||
			     requests_increase(before, now, SERVED_CUT) > 0 ||
			     (longest_ms > 0 && mean_ms >= longest_ms - longest_ms / 10);
	return is_long && ms >= SERVED_DELAY_MS ? SERVED_ENDED_SILENT : SERVED_ENDED_WELL;
}

/* Whether a silent session has waited for its server. Otherwise it may be the spare connection of
 * a pool. Those do not pile up at a service whose sessions have been brief. */
static bool lost_requests_expects_bytes(const struct served_proxy *served)
{
	for (size_t i = 1; i <= served->servers; i++) {
		const char *address = served->proxy[-(ptrdiff_t)i].row->texts[HAP_ADDR];
		if (profile_has(profile_of_port(names_address_port(address)), PROFILE_GREETS))
			return true;
	}
	const struct served_counts *first = &served->readings->first;
	return requests_more(served->readings, SERVED_OPEN) >= DETECTOR_TOTAL_LEAST &&
	       requests_count_answered(first) >= LOST_LEAST && first->of[SERVED_BYTES_OUT] > 0 &&
	       first->of[SERVED_SESSION_MS] >= 0 && first->of[SERVED_SESSION_MS] < SERVED_DELAY_MS;
}

bool requests_are_timing_out(const struct served_proxy *served, bool was_hanging)
{
	const struct served_readings *r = served->readings;
	const enum served_ending ending = requests_find_ending(served);
	if (ending == SERVED_NONE_ENDED)
		return r->is_timing_out && r->quiet_ms[SERVED_SESSION_MS] < POLLING_MS;
	return ending == SERVED_ENDED_SILENT &&
	       (was_hanging || r->is_timing_out || lost_requests_expects_bytes(served));
}

enum served_output requests_find_output(const struct served_proxy *served)
{
	const struct served_readings *r = served->readings;
	if (r->previous.ms < 0)
		return SERVED_OUTPUT_UNSEEN;
	if (requests_increase(&r->previous, &r->last, SERVED_BYTES_OUT) > 0)
		return SERVED_OUTPUT_SEEN;
	if (r->output == SERVED_OUTPUT_UNSEEN &&
	    requests_find_ending(served) == SERVED_ENDED_SILENT)
		return SERVED_OUTPUT_DOUBTED;
	return r->output;
}

struct served_loss requests_count_hanging(const struct served_proxy *served)
{
	const int64_t *numbers = served->proxy->row->numbers;
	const struct served_counts *last = &served->readings->last;
	struct served_loss silent = served->readings->silent;
	bool tcp = numbers[HAP_HRSP_5XX] < 0;
	if (silent.lost == 0)
		return silent;
	/* A server counts each attempt to connect, and its backend only the request. */
	silent.lost = MIN(silent.lost + served->readings->joining, MAX(silent.all, 0));
	/* With little traffic, requests time out before enough of them wait at once. */
	const int64_t aborts = lost_requests_since_success(served->readings, SERVED_LEFT) +
			       lost_requests_since_success(served->readings, SERVED_CUT);
	int64_t timeouts = served->readings->is_timing_out ? aborts : 0;
	if (!tcp)
		timeouts = lost_requests_since_success(served->readings, SERVED_UNANSWERED);
	silent.is_total = silent.lost + timeouts >= DETECTOR_TOTAL_LEAST &&
			  last->ms - served->readings->success.ms >= SERVED_PAUSE_MS;
	/* The requests of the last second are not counted as lost yet. */
	if (silent.is_total)
		silent.all = silent.lost;
	int64_t usual_ms = last->of[SERVED_USUAL_MS];
	int64_t mean_ms = numbers[tcp ? HAP_TTIME : HAP_RTIME];
	/* The mean length of TCP sessions includes those that have timed out in this hang. */
	if (requests_count_answered(last) >= LOST_LEAST && mean_ms > usual_ms &&
	    (!tcp || aborts == 0))
		usual_ms = mean_ms;
	const bool are_many = silent.is_total || silent.lost >= LOST_LEAST;
	if (are_many && served->readings->is_timing_out)
		return silent;
	const bool hangs = usual_ms < 0 ? silent.span_ms >= POLLING_MS
					: are_many && usual_ms <= silent.span_ms / 10;
	return hangs && (!tcp || lost_requests_should_end(served, silent.span_ms))
		       ? silent
		       : (struct served_loss){ 0 };
}

static int64_t lost_requests_add_up(const enum requests_count terms[SERVED_TERMS],
				    const struct served_counts *before,
				    const struct served_counts *now)
{
	int64_t sum = 0;
	for (size_t i = 0; i < SERVED_TERMS && terms[i] != SERVED_REQUESTS; i++)
		sum += requests_increase(before, now, terms[i]);
	return sum;
}

/* A tarpit counts a denial at once, and its error only after "timeout tarpit". Those errors show as
 * more responses than requests. */
static int64_t lost_requests_count_released(const struct served_counts *before,
					    const struct served_counts *now)
{
	static const enum requests_count responses[SERVED_TERMS] = { SERVED_GOOD, SERVED_REDIRECTED,
								     SERVED_BLAMED, SERVED_ERRORS };
	const int64_t excess = lost_requests_add_up(responses, before, now) -
			       requests_increase(before, now, SERVED_REQUESTS);
	return MAX(MIN(excess, before->of[SERVED_DENIED]), 0);
}

int64_t requests_count_returned(const struct served_counts *before, const struct served_counts *now)
{
	static const enum requests_count relayed[SERVED_TERMS] = { SERVED_SERVERS_ERRORS,
								   SERVED_UNANSWERED,
								   SERVED_WITHHELD };
	static const enum requests_count other[SERVED_TERMS] = { SERVED_UNCONNECTED, SERVED_DENIED,
								 SERVED_LEFT, SERVED_INTERNAL };
	const int64_t errors = requests_increase(before, now, SERVED_ERRORS) -
			       lost_requests_add_up(relayed, before, now);
	/* A server counts a 5xx when it begins, and its backend when it ends, which can be a poll later. */
	const int64_t unsent = requests_increase(before, now, SERVED_BEGUN) -
			       requests_increase(before, now, SERVED_SERVERS_BEGUN);
	return MAX(MIN(errors, unsent) - lost_requests_add_up(other, before, now), 0);
}

int64_t requests_count_lost(const struct failure_mode *mode, const struct served_proxy *served,
			    const struct served_counts *before)
{
	const struct served_counts *now = &served->readings->last;
	if (!lost_requests_applies(mode, served, now->ms - MAX(before->ms, 0)))
		return 0;
	int64_t lost = lost_requests_add_up(mode->lost, before, now) -
		       lost_requests_add_up(mode->but, before, now);
	if (mode->of == SERVED_MUTE)
		lost = lost_requests_count_mute(served, before, lost);
	if (mode->code == PROBLEM_NO_BACKEND)
		lost -= lost_requests_count_released(before, now);
	if (mode->code == PROBLEM_ANSWERS_WITHHELD && served->servers > 0)
		lost += requests_count_returned(before, now);
	/* When a queue first fills up, the sum gains all of its server's earlier errors. */
	if (mode->lost[0] == SERVED_QUEUES_FULL)
		lost = MIN(lost, requests_increase(before, now, SERVED_SERVERS_UNCONNECTED));
	return MAX(lost, 0);
}

/* Responses are delayed if so many in a row are. */
#define DELAY_LEAST 8

#define QUICK_CONNECT_MS 500
#define QUICK_LEAST      10

/* One stall keeps HAProxy's average high for hundreds of connections. It changes only when one ends. */
static void lost_requests_note_connects(struct served_readings *readings, const int64_t *now)
{
	const int64_t *last = readings->last.of;
	if (now[SERVED_CONNECT_MS] == last[SERVED_CONNECT_MS])
		return;
	const int64_t before = last[SERVED_REQUESTS] - last[SERVED_OPEN];
	const int64_t ended = now[SERVED_REQUESTS] - now[SERVED_OPEN];
	const int64_t ms = requests_recent_mean(last[SERVED_CONNECT_MS], before,
						now[SERVED_CONNECT_MS], ended);
	readings->quick_connects =
		ms >= 0 && ms < QUICK_CONNECT_MS ? readings->quick_connects + ended - before : 0;
}

void requests_note_delay(struct served_readings *readings, const struct served_counts *now,
			 bool has_queue, bool comparable)
{
	if (!comparable || readings->last.ms < 0) {
		readings->quick_connects = readings->quick_responses = readings->unqueued = 0;
		return;
	}
	lost_requests_note_connects(readings, now->of);
	const int64_t requests = requests_increase(&readings->last, now, SERVED_REQUESTS);
	readings->unqueued = has_queue ? 0 : MIN(readings->unqueued + requests, SERVED_MOST);
	const int64_t ms = requests_response_ms(&readings->last, now);
	if (ms >= SERVED_DELAY_MS / 2)
		readings->quick_responses = 0;
	else if (ms >= 0 && now->of[SERVED_ERRORS] >= 0)
		readings->quick_responses = MIN(readings->quick_responses + requests, SERVED_MOST);
}

bool requests_are_undecided(const struct served_proxy *served)
{
	const struct served_readings *r = served->readings;
	if (r == NULL || requests_span_ms(r) < 0 || served->proxy->row->numbers[HAP_RATE] <= 0)
		return false;
	/* A hang or a delay may have begun just before a check. */
	if (r->is_stalled && requests_count_hanging(served).lost == 0)
		return true;
	if (served->delay.requests > 0 && served->delay.requests < DELAY_LEAST)
		return true;
	/* With little traffic, an outage has only a few requests in each reading. */
	const int64_t failed = MAX(lost_requests_since_success(r, SERVED_ERRORS),
				   lost_requests_since_success(r, SERVED_UNCONNECTED));
	const bool are_waiting = served->servers > 0 &&
				 lost_requests_since_success(r, SERVED_OPEN) > 0 &&
				 !requests_count_hanging(served).is_total;
	return r->success.ms >= 0 && (are_waiting || (failed > 0 && failed < LOST_LEAST));
}

enum severity requests_loss_severity(const struct served_loss *loss)
{
	if (loss->is_total)
		return SEVERITY_CRITICAL;
	if (loss->level != SEVERITY_OK)
		return loss->level;
	const enum severity level = share_detector_grade(
		(struct request_sum){ loss->usual, 1000, 0 },
		(struct request_sum){ loss->lost, MAX(loss->all, loss->lost), 0 },
		&(struct share_rules){ .pace = DETECTOR_ONCE });
	return level >= SEVERITY_WARNING ? level : SEVERITY_OK;
}

/* HAProxy's averages do not change while there are no requests. */
static bool lost_requests_is_used(const struct hap_row *row)
{
	int64_t last_s = row->numbers[HAP_LASTSESS];
	return row->numbers[HAP_SCUR] > 0 || row->numbers[HAP_RATE] > 0 ||
	       (last_s >= 0 && last_s < 60);
}

/* HAProxy's time in a queue includes the first attempt of a request that is sent once more. */
static bool lost_requests_had_queue(const struct served_proxy *served)
{
	size_t i = 0;
	while (i <= served->servers && served->proxy[-(ptrdiff_t)i].row->numbers[HAP_QMAX] == 0)
		i++;
	return i <= served->servers;
}

/* HAProxy's average is of its last requests, however old they are. This is the mean of those between two readings, or -1. */
static int64_t lost_requests_recent_ms(const struct served_proxy *served)
{
	const struct served_readings *r = served->readings;
	if (r == NULL || requests_span_ms(r) < 0 || r->first.of[SERVED_MEAN_MS] < 0)
		return -1;
	return requests_response_ms(&r->first, &r->last);
}

int64_t requests_slow_mean_ms(const struct served_proxy *served)
{
	const int64_t recent_ms = lost_requests_recent_ms(served);
	return recent_ms >= SERVED_DELAY_MS ? recent_ms : -1;
}

static bool lost_requests_is_quick_again(const struct failure_mode *mode,
					 const struct served_proxy *served)
{
	if (mode->level == HAP_CTIME)
		return served->readings != NULL && served->readings->quick_connects >= QUICK_LEAST;
	/* A periodic check still reports what was slow between its runs. */
	if (served->is_current && mode->level == HAP_QTIME)
		return served->readings->unqueued >= QUICK_LEAST;
	if (served->is_current && mode->level == HAP_RTIME && served->readings != NULL &&
	    served->readings->quick_responses >= QUICK_LEAST)
		return true;
	const int64_t recent_ms = mode->level == HAP_RTIME ? lost_requests_recent_ms(served) : -1;
	return recent_ms >= 0 && recent_ms < mode->most / 2;
}

int64_t requests_saturated_rate(int64_t limit)
{
	return limit < 10 ? limit : limit - 1;
}

int64_t requests_level(const struct failure_mode *mode, const struct served_proxy *served)
{
	const struct hap_row *row = served->proxy->row;
	bool is_mean = mode->limit == 0;
	/* After many quick responses, HAProxy's average takes hundreds of slow ones to rise. */
	if (mode->level == HAP_RTIME && row->type == mode->type && served->readings != NULL &&
	    served->delay.requests >= DELAY_LEAST && served->readings->quick_responses == 0 &&
	    lost_requests_is_used(row))
		return served->delay.ms;
	if (mode->level == 0 || row->type != mode->type ||
	    (is_mean && (row->numbers[HAP_STOT] < LOST_LEAST || !lost_requests_is_used(row))) ||
	    (mode->level == HAP_QTIME && !lost_requests_had_queue(served)) ||
	    lost_requests_is_quick_again(mode, served))
		return -1;
	int64_t most = is_mean ? mode->most : hap_number(row, mode->limit);
	int64_t level = hap_number(row, mode->level);
	if (mode->level == HAP_RATE && level >= requests_saturated_rate(most))
		level = MAX(level, most);
	int64_t usual = 0;
	if (mode->usual != 0 && served->readings != NULL && served->readings->last.ms >= 0) {
		usual = served->readings->last.of[mode->usual];
	} else if (mode->usual != 0) {
		const struct served_counts counts = requests_count(served->proxy, 0, 0);
		usual = requests_first_usual(&counts);
	}
	return most > 0 && level >= most && usual >= 0 && level / 2 >= usual ? level : -1;
}

const char *requests_fate_text(enum served_fate fate)
{
	static const char *const words[] = {
		[SERVED_REFUSED] = "refused",
		[SERVED_FAILED] = "failed",
		[SERVED_WAITING] = "unanswered",
		[SERVED_CUT_OFF] = "truncated",
		[SERVED_CLOSED] = "closed without a response",
		[SERVED_BLAMED_CLIENT] = "returned 4xx",
		[SERVED_GIVEN_UP] = "aborted",
		[SERVED_SENT_ELSEWHERE] = "redirected",
		[SERVED_DELAYED] = "retried",
	};
	return words[fate];
}

int64_t requests_count_errors(const struct served_counts *before, const struct served_counts *now)
{
	static const enum requests_count own[SERVED_TERMS] = { SERVED_DENIED, SERVED_WITHHELD,
							       SERVED_OWN_PAGES };
	const int64_t errors = requests_increase(before, now, SERVED_ERRORS);
	return MAX(errors - lost_requests_add_up(own, before, now), 0);
}
