/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/requests/lost_requests.h"

#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/requests/episode.h"
#include "diagnosis/requests/peers.h"
#include "model/names.h"
#include "model/profile.h"

/* HAProxy counts a request that got no server as a connection error of the backend alone, and one that a server refused as
 * an error of both. If the client left while it waited, that also counts as a client abort. */
static const struct served_way ways[] = {
	{
		.code = PROBLEM_QUEUE_TIMEOUT,
		.type = HAP_BACKEND,
		.of = SERVED_WITH_SERVERS,
		.lost = { SERVED_UNCONNECTED, SERVED_SERVERS_LEFT },
		.but = { SERVED_SERVERS_UNCONNECTED, SERVED_LEFT },
		.fate = SERVED_REFUSED,
		.can_be_late = true,
		.why = "they timed out in the queue",
		.step = REQUESTS_ASK_QUEUE,
	},
	{
		.code = PROBLEM_QUEUE_FULL,
		.type = HAP_BACKEND,
		.lost = { SERVED_QUEUES_FULL },
		.fate = SERVED_REFUSED,
		.why = "the queue is full",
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
		.step = "its servers may be in another section of haproxy.cfg, or its name may be "
			"misspelled",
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
		.why = "a server is not accepting connections",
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
		.why = "the application is returning 5xx",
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
		.why = "a server accepts them but sends nothing",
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
		.why = "an \"http-response deny\" rule is blocking the responses",
	},
	{
		.code = PROBLEM_NO_BACKEND,
		.type = HAP_FRONTEND,
		.of = SERVED_ASTRAY,
		.lost = { SERVED_ERRORS },
		.but = { SERVED_DENIED, SERVED_OWN_PAGES, SERVED_WITHHELD, SERVED_INTERNAL },
		.fate = SERVED_REFUSED,
		.why = "no rule routes them to a backend",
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
		.least = 100,
		.percent = 20,
		.times = 3,
		.why = "a recent change may have broken a page or login",
	},
	{
		.code = PROBLEM_REQUESTS_REDIRECTED,
		.type = HAP_BACKEND,
		.lost = { SERVED_REDIRECTED },
		.fate = SERVED_SENT_ELSEWHERE,
		.least = 100,
		.percent = 90,
		.times = 3,
		.why = "the servers may be causing a redirect loop",
		.step = "trace the redirects of a failing URL; if HAProxy terminates TLS, many "
			"applications need the X-Forwarded-Proto header",
	},
	{
		.code = PROBLEM_REQUESTS_DENIED,
		.type = HAP_FRONTEND,
		.lost = { SERVED_DENIED },
		.fate = SERVED_REFUSED,
		.least = 100,
		.percent = 20,
		.times = 10,
		.why = "an \"http-request deny\" rule is matching far more than usual",
		.step = "\"show table\" on the HAProxy socket lists the affected clients",
	},
	{
		.code = PROBLEM_CONNECTIONS_DENIED,
		.type = HAP_FRONTEND,
		.lost = { SERVED_TURNED_AWAY, SERVED_TURNED_AWAY_LATER },
		.fate = SERVED_REFUSED,
		.least = 100,
		.percent = 20,
		.times = 10,
		.why = "a \"tcp-request ... reject\" rule is matching far more than usual",
		.step = "\"show table\" on the HAProxy socket lists the affected clients",
	},
	{
		.code = PROBLEM_CONNECTIONS_DROPPED,
		.type = HAP_FRONTEND,
		.lost = { SERVED_DROPPED },
		.fate = SERVED_REFUSED,
		.least = 20,
		.percent = 20,
		.times = 5,
		.why = "their connections ended before a session began",
		.step = "check the frontend's log, accept-proxy in its bind lines, and maxsslconn",
	},
	{
		.code = PROBLEM_REQUESTS_BROKEN,
		.type = HAP_FRONTEND,
		.lost = { SERVED_BROKEN, SERVED_HTTP2_CONNECTIONS, SERVED_HTTP2_REQUESTS },
		.fate = SERVED_REFUSED,
		.least = 20,
		.percent = 5,
		.times = 5,
		.why = "they are too large (an oversized cookie, for example), too slow or not "
		       "HTTP",
		.step = "\"show errors\" on the HAProxy socket prints the most recent one",
	},
	{
		.code = PROBLEM_CLIENTS_LEAVE,
		.type = HAP_BACKEND,
		.of = SERVED_OF_HTTP,
		.lost = { SERVED_LEFT },
		.fate = SERVED_GIVEN_UP,
		.is_of_server = true,
		.can_be_late = true,
		.least = 20,
		.percent = 10,
		.times = 5,
		.why = "clients gave up before the response arrived",
	},
	{
		.code = PROBLEM_CONNECTIONS_RETRIED,
		.type = HAP_BACKEND,
		.lost = { SERVED_RETRIED },
		.fate = SERVED_DELAYED,
		.is_of_server = true,
		.least = 20,
		.percent = 5,
		.why = "a server refuses or ignores the first attempt, which adds latency",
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
		.step = REQUESTS_ASK_QUEUE,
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

const struct served_way *requests_way_find(enum problem_code code)
{
	for (size_t i = 0; i < ARRAY_SIZE(ways); i++) {
		if (ways[i].code == code)
			return &ways[i];
	}
	return NULL;
}

const struct served_way *requests_way_at(size_t index)
{
	return index < ARRAY_SIZE(ways) ? &ways[index] : NULL;
}

struct episode *requests_find_episode(const struct served_side *side, const struct served_way *way)
{
	if (side->episodes == NULL)
		return NULL;
	VEC_FOREACH (struct episode, episode, side->episodes) {
		if (episode->code == way->code)
			return episode;
	}
	return NULL;
}

#define LOST_LEAST 10

static bool lost_requests_applies(const struct served_way *way, const struct served_side *side)
{
	const struct hap_row *row = side->proxy->row;
	/* The last change of state was between the two readings. */
	int64_t changed_s = row->numbers[HAP_LASTCHG];
	bool was_down =
		row->state == HAP_STATE_DOWN ||
		(changed_s >= 0 && (changed_s + 1) * 1000 <= requests_span_ms(side->readings));
	switch (way->of) {
	case SERVED_ANY: return true;
	case SERVED_OF_HTTP: return row->numbers[HAP_HRSP_5XX] >= 0;
	case SERVED_WITH_SERVERS: return side->servers > 0 && !was_down;
	case SERVED_AFTER_DOWN: return side->servers > 0 && was_down;
	case SERVED_WITHOUT_SERVERS: return side->servers == 0;
	case SERVED_ASTRAY: return side->astray > 0;
	case SERVED_MUTE: return row->numbers[HAP_HRSP_5XX] < 0;
	case SERVED_HANGING: return true;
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
static bool lost_requests_should_answer(const struct served_side *side, int64_t ended)
{
	for (size_t i = 1; i <= side->servers; i++) {
		if (lost_requests_answers_by_protocol(side->proxy[-(ptrdiff_t)i].row))
			return true;
	}
	return requests_more(side->readings, SERVED_CUT) * 10 >= ended * 9;
}

/* Other balancers knock once or twice a second, and send nothing. */
#define KNOCKS_A_SECOND 2
/* The shortest question: PostgreSQL's for TLS. */
#define QUESTION_BYTES 8

static int64_t lost_requests_count_mute(const struct served_side *side, int64_t silent)
{
	const struct served_readings *readings = side->readings;
	int64_t ended = requests_count_answered(&readings->last) -
			requests_count_answered(&readings->first);
	int64_t got = requests_more(readings, SERVED_BYTES_IN);
	/* No server accepted these. */
	ended -= requests_more(readings, SERVED_UNCONNECTED);
	if (readings->first.of[SERVED_BEGUN] < 0)
		return 0; /* a file of an older version */
	if (got == 0)
		return silent * 1000 > KNOCKS_A_SECOND * requests_span_ms(readings) ? silent : 0;
	if (requests_more(readings, SERVED_BYTES_OUT) > 0)
		return silent;
	if (readings->last.of[SERVED_BYTES_OUT] > 0)
		return got >= QUESTION_BYTES * ended ? ended : silent;
	return lost_requests_should_answer(side, ended) ? silent : 0;
}

/* While the usual time of an answer is not known, a shorter wait may be long polling. */
#define POLLING_MS 60000

/* So many requests in a row, in at least this time, are an outage. */
#define TOTAL_LEAST    6
#define TOTAL_LEAST_MS 2000

/* Whether so many TCP sessions usually end that each server in use would have ended some in this time. Those of a pool do not. */
static bool lost_requests_should_end(const struct served_side *side, int64_t span_ms)
{
	const struct served_readings *readings = side->readings;
	const int64_t up_s = side->proxy->row->numbers[HAP_LASTCHG];
	int64_t rate = MAX(readings->last.of[SERVED_USUAL_GOOD], readings->success_rate);
	if (rate < 0 && up_s > 0)
		rate = readings->last.of[SERVED_GOOD] / up_s * 1000 +
		       readings->last.of[SERVED_GOOD] % up_s * 1000 / up_s;
	int64_t used = 0;
	for (size_t i = 1; i <= side->servers; i++)
		used += side->proxy[-(ptrdiff_t)i].row->numbers[HAP_SCUR] > 0;
	return rate >= LOST_LEAST * 1000000 * MAX(used, 1) / span_ms;
}

/* The requests that wait for silent servers, if an answer takes much less time usually. */
static struct served_loss lost_requests_count_hanging(const struct served_side *side)
{
	const int64_t *numbers = side->proxy->row->numbers;
	const struct served_counts *last = &side->readings->last;
	struct served_loss silent = side->readings->silent;
	bool tcp = numbers[HAP_HRSP_5XX] < 0;
	if (silent.lost == 0)
		return silent;
	/* A server counts each attempt to connect, and its backend only the request. */
	silent.lost = MIN(silent.lost, MAX(silent.all, 0));
	silent.is_total = silent.lost >= TOTAL_LEAST &&
			  last->ms - side->readings->success.ms >= SERVED_PAUSE_MS;
	/* The requests of the last second are not counted as lost yet. */
	if (silent.is_total)
		silent.all = silent.lost;
	int64_t usual_ms = last->of[SERVED_USUAL_MS];
	int64_t mean_ms = numbers[tcp ? HAP_TTIME : HAP_RTIME];
	if (requests_count_answered(last) >= LOST_LEAST && mean_ms > usual_ms)
		usual_ms = mean_ms;
	const bool are_many = silent.is_total || silent.lost >= LOST_LEAST;
	const bool hangs = usual_ms < 0 ? silent.span_ms >= POLLING_MS
					: are_many && usual_ms <= silent.span_ms / 10;
	return hangs && (!tcp || lost_requests_should_end(side, silent.span_ms))
		       ? silent
		       : (struct served_loss){ 0 };
}

static int64_t lost_requests_add_up(const enum requests_count terms[SERVED_TERMS],
				    const struct served_counts *of)
{
	int64_t sum = 0;
	for (size_t i = 0; i < SERVED_TERMS && terms[i] != SERVED_REQUESTS; i++)
		sum += MAX(of->of[terms[i]], 0);
	return sum;
}

static int64_t lost_requests_total(const struct served_way *way, const struct served_counts *of)
{
	return lost_requests_add_up(way->lost, of) - lost_requests_add_up(way->but, of);
}

/* Fewer requests do not show what is usual. */
#define USUAL_LEAST 1000

/* Whether this is no more than usual, or comes from additional clients, such as robots: then there are as many good answers as
 * before. */
static bool lost_requests_is_ordinary(const struct served_way *way,
				      const struct served_readings *readings,
				      const struct served_loss *loss)
{
	int64_t usual_rate = readings->first.of[SERVED_USUAL_GOOD];
	int64_t rate = requests_good_rate(&readings->first, &readings->last);
	if (loss->lost < way->least || loss->lost * 100 < way->percent * loss->all)
		return true;
	return way->times > 0 && (readings->first.of[SERVED_REQUESTS] < USUAL_LEAST ||
				  loss->lost * 1000 < way->times * loss->usual * loss->all ||
				  (usual_rate >= 0 && rate >= usual_rate / 2));
}

struct served_loss requests_count_between(const struct served_way *way,
					  const struct served_side *side)
{
	struct served_loss loss = { 0 };
	const struct served_readings *readings = side->readings;
	int64_t before = lost_requests_total(way, &readings->first);
	int64_t requests = readings->first.of[SERVED_REQUESTS];
	int64_t lost = lost_requests_total(way, &readings->last) - before;
	loss.span_ms = requests_span_ms(readings);
	loss.all = requests_more(readings, SERVED_REQUESTS);
	for (size_t i = 0; i < SERVED_TERMS; i++)
		loss.all += way->lost[i] >= SERVED_TURNED_AWAY
				    ? requests_more(readings, way->lost[i])
				    : 0;
	/* The file of an older version lacks this counter. */
	if (way->lost[0] == SERVED_DROPPED)
		lost = requests_more(readings, SERVED_DROPPED);
	if (way->of == SERVED_ASTRAY)
		lost = MIN(lost, side->astray);
	if (way->of == SERVED_MUTE)
		lost = lost_requests_applies(way, side) ? lost_requests_count_mute(side, lost) : 0;
	loss.lost = MAX(lost, 0);
	if (before > 0 && requests >= USUAL_LEAST)
		loss.usual = MIN(before, requests) * 1000 / requests;
	return loss;
}

static struct served_loss lost_requests_count(const struct served_way *way,
					      const struct served_side *side)
{
	struct served_loss loss = requests_count_between(way, side);
	loss.lost = MIN(loss.lost, loss.all);
	if (side->episodes != NULL)
		loss = episode_current(requests_find_episode(side, way), loss);
	/* An episode of a frontend includes the errors of its backends. */
	if (way->of == SERVED_ASTRAY)
		loss.peak = SEVERITY_OK;
	return loss;
}

static int64_t lost_requests_since_success(const struct served_readings *readings,
					   enum requests_count count)
{
	return MAX(readings->last.of[count] - MAX(readings->success.of[count], 0), 0);
}

/* A rule that has denied so many requests since HAProxy's start, and let none pass, is wrong. */
#define DENIED_LEAST 15

/* Whether requests that any robot could cause, such as those with a 4xx, have taken the place of the successful ones. */
static bool lost_requests_replace_successes(const struct served_way *way,
					    const struct served_readings *readings,
					    const struct served_loss *loss)
{
	const double missing = (double)readings->success_rate * (double)loss->span_ms / 1000000;
	if (way->fate == SERVED_DELAYED || way->fate == SERVED_SENT_ELSEWHERE)
		return false;
	if (missing >= LOST_LEAST && (double)loss->lost * 2 >= missing)
		return true;
	/* A rule that responds with a 5xx is a maintenance page. */
	return way->code == PROBLEM_REQUESTS_DENIED && readings->never_succeeded &&
	       loss->lost >= DENIED_LEAST && readings->last.of[SERVED_ERRORS] * 2 < loss->lost;
}

/* The loss since the last success, if it is total; else none. */
static struct served_loss lost_requests_count_total(const struct served_way *way,
						    const struct served_side *side)
{
	const struct served_loss none = { 0 };
	const struct served_readings *readings = side->readings;
	if (readings->success.ms < 0 || readings->last.ms - readings->success.ms < TOTAL_LEAST_MS ||
	    lost_requests_total(way, &readings->last) -
			    lost_requests_total(way, &readings->success) <
		    TOTAL_LEAST)
		return none;
	struct served_readings since = *readings;
	since.first = readings->success;
	struct served_loss loss =
		lost_requests_count(way, &(struct served_side){ side->proxy, side->servers, &since,
								SERVED_MOST, side->episodes });
	loss.is_total = loss.lost >= TOTAL_LEAST && loss.lost * 10 >= loss.all * 9 &&
			(way->least == 0 || lost_requests_replace_successes(way, readings, &loss));
	return loss.is_total ? loss : none;
}

static bool lost_requests_is_counted(const struct served_way *way, const struct served_side *side)
{
	return side->readings != NULL && requests_span_ms(side->readings) >= 0 && way->level == 0 &&
	       lost_requests_applies(way, side);
}

/* The loss in the last minute or two. */
static struct served_loss lost_requests_count_window(const struct served_way *way,
						     const struct served_side *side)
{
	if (!lost_requests_is_counted(way, side))
		return (struct served_loss){ 0 };
	if (way->of == SERVED_HANGING)
		return lost_requests_count_hanging(side);
	struct served_loss loss = lost_requests_count(way, side);
	if (way->least > 0 && lost_requests_is_ordinary(way, side->readings, &loss))
		loss.lost = 0;
	return loss;
}

struct served_loss requests_count_loss(const struct served_way *way, const struct served_side *side)
{
	if (!lost_requests_is_counted(way, side))
		return (struct served_loss){ 0 };
	const struct served_loss total = lost_requests_count_total(way, side);
	return total.is_total ? total : lost_requests_count_window(way, side);
}

int64_t requests_loss_stopped_ms(const struct served_way *way,
				 const struct served_readings *readings,
				 const struct served_loss *loss)
{
	/* These have no counter of their own. */
	if (way->of == SERVED_HANGING || way->of == SERVED_MUTE)
		return CLOCK_UNKNOWN;
	struct served_quiet quiet = readings->quiet[way->lost[0]];
	for (size_t i = 1; i < SERVED_TERMS && way->lost[i] != SERVED_REQUESTS; i++) {
		if (readings->quiet[way->lost[i]].ms < quiet.ms)
			quiet = readings->quiet[way->lost[i]];
	}
	return requests_is_long_quiet(quiet, loss) ? readings->last.ms - quiet.ms : CLOCK_UNKNOWN;
}

/* Responses are delayed if so many in a row take this long, and so many times as long as before. */
#define DELAY_LEAST 8
#define DELAY_MS    2000
#define DELAY_TIMES 10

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
	const int64_t ms =
		peers_recent_mean(last[SERVED_CONNECT_MS], before, now[SERVED_CONNECT_MS], ended);
	readings->quick_connects =
		ms >= 0 && ms < QUICK_CONNECT_MS ? readings->quick_connects + ended - before : 0;
}

void requests_note_delay(struct served_readings *readings, const struct served_counts *now,
			 bool has_queue, bool comparable)
{
	const struct served_counts *last = &readings->last;
	struct served_delay *delay = &readings->delay;
	if (comparable && last->ms >= 0)
		lost_requests_note_connects(readings, now->of);
	else
		readings->quick_connects = readings->quick_responses = 0;
	const int64_t requests = MAX(now->of[SERVED_REQUESTS] - last->of[SERVED_REQUESTS], 0);
	if (comparable && last->ms >= 0 && !has_queue)
		readings->unqueued = MIN(readings->unqueued + requests, SERVED_MOST);
	else
		readings->unqueued = 0;
	if (!comparable || last->ms < 0 || now->of[SERVED_ERRORS] < 0) {
		*delay = (struct served_delay){ 0 };
		return;
	}
	const int64_t ms = peers_recent_mean(last->of[SERVED_MEAN_MS], last->of[SERVED_REQUESTS],
					     now->of[SERVED_MEAN_MS], now->of[SERVED_REQUESTS]);
	if (ms < 0)
		return;
	readings->quick_responses =
		ms < DELAY_MS / 2 ? MIN(readings->quick_responses + requests, SERVED_MOST) : 0;
	if (delay->requests == 0)
		delay->before_ms = last->of[SERVED_MEAN_MS];
	if (ms < DELAY_MS || ms / DELAY_TIMES < delay->before_ms ||
	    last->of[SERVED_REQUESTS] < LOST_LEAST) {
		*delay = (struct served_delay){ 0 };
		return;
	}
	delay->requests += requests;
	delay->ms = ms;
}

bool requests_are_undecided(const struct served_side *side)
{
	const struct served_readings *r = side->readings;
	if (r == NULL || requests_span_ms(r) < 0 || side->proxy->row->numbers[HAP_RATE] <= 0)
		return false;
	if (r->is_stalled && lost_requests_count_hanging(side).lost == 0)
		return true;
	if (r->delay.requests > 0 && r->delay.requests < DELAY_LEAST)
		return true;
	const int64_t failed = MAX(lost_requests_since_success(r, SERVED_ERRORS),
				   lost_requests_since_success(r, SERVED_UNCONNECTED));
	const bool are_waiting = side->servers > 0 &&
				 lost_requests_since_success(r, SERVED_OPEN) > 0 &&
				 !lost_requests_count_hanging(side).is_total;
	return r->success.ms >= 0 && (are_waiting || (failed > 0 && failed < LOST_LEAST));
}

void requests_loss_add(struct served_loss *loss, const struct served_loss *other)
{
	if (other->all > 0)
		loss->is_total = other->is_total && (loss->all == 0 || loss->is_total);
	if (other->all > loss->all)
		loss->peak = other->peak;
	loss->lost += other->lost;
	loss->all += other->all;
	loss->span_ms = MAX(other->span_ms, loss->span_ms);
	loss->usual = MAX(other->usual, loss->usual);
}

/* For a service with few users this many are enough, if they are half of all. */
#define LOST_LEAST_OF_FEW 3

static enum severity lost_requests_grade(const struct served_loss *loss)
{
	if (loss->is_total)
		return SEVERITY_CRITICAL;
	if (loss->lost < LOST_LEAST)
		return loss->lost >= LOST_LEAST_OF_FEW && loss->lost * 2 >= loss->all
			       ? SEVERITY_WARNING
			       : SEVERITY_OK;
	if (loss->lost * 100 < loss->all)
		return SEVERITY_OK;
	if (loss->lost * 10 >= loss->all)
		return SEVERITY_CRITICAL;
	/* An application that always has some errors has no more of them now. */
	bool usual =
		loss->lost * 20 < loss->all &&
		(loss->lost * 1000 < 2 * loss->usual * loss->all || loss->span_ms > SERVED_OLD_MS);
	return usual ? SEVERITY_OK : SEVERITY_WARNING;
}

/* A steady loss near a limit would keep crossing it, so it holds its peak down to a quarter. */
enum severity requests_loss_severity(const struct served_loss *loss)
{
	struct served_loss fourfold = *loss;
	fourfold.lost *= 4;
	return MAX(lost_requests_grade(loss), MIN(loss->peak, lost_requests_grade(&fourfold)));
}

/* HAProxy's averages do not change while there are no requests. */
static bool lost_requests_is_used(const struct hap_row *row)
{
	int64_t last_s = row->numbers[HAP_LASTSESS];
	return row->numbers[HAP_STOT] >= LOST_LEAST &&
	       (row->numbers[HAP_SCUR] > 0 || row->numbers[HAP_RATE] > 0 ||
		(last_s >= 0 && last_s < 60));
}

/* HAProxy's time in a queue includes the first attempt of a request that is sent once more. */
static bool lost_requests_had_queue(const struct served_side *side)
{
	size_t i = 0;
	while (i <= side->servers && side->proxy[-(ptrdiff_t)i].row->numbers[HAP_QMAX] == 0)
		i++;
	return i <= side->servers;
}

/* HAProxy's average is of its last requests, however old they are. This is the mean of those between two readings, or -1. */
static int64_t lost_requests_recent_ms(const struct served_side *side)
{
	const struct served_readings *r = side->readings;
	if (r == NULL || requests_span_ms(r) < 0 || r->first.of[SERVED_MEAN_MS] < 0)
		return -1;
	return peers_recent_mean(r->first.of[SERVED_MEAN_MS], r->first.of[SERVED_REQUESTS],
				 r->last.of[SERVED_MEAN_MS], r->last.of[SERVED_REQUESTS]);
}

int64_t requests_slow_mean_ms(const struct served_side *side)
{
	const int64_t recent_ms = lost_requests_recent_ms(side);
	return recent_ms >= DELAY_MS ? recent_ms : -1;
}

static bool lost_requests_is_quick_again(const struct served_way *way,
					 const struct served_side *side)
{
	if (way->level == HAP_CTIME)
		return side->readings != NULL && side->readings->quick_connects >= QUICK_LEAST;
	/* A periodic check still reports what was slow between its runs. */
	if (side->episodes != NULL && way->level == HAP_QTIME)
		return side->readings->unqueued >= QUICK_LEAST;
	if (side->episodes != NULL && way->level == HAP_RTIME && side->readings != NULL &&
	    side->readings->quick_responses >= QUICK_LEAST)
		return true;
	const int64_t recent_ms = way->level == HAP_RTIME ? lost_requests_recent_ms(side) : -1;
	return recent_ms >= 0 && recent_ms < way->most / 2;
}

int64_t requests_saturated_rate(int64_t limit)
{
	return limit < 10 ? limit : limit - 1;
}

int64_t requests_level(const struct served_way *way, const struct served_side *side)
{
	const struct hap_row *row = side->proxy->row;
	bool is_mean = way->limit == 0;
	if (way->level == HAP_RTIME && row->type == way->type && side->readings != NULL &&
	    side->readings->delay.requests >= DELAY_LEAST && lost_requests_is_used(row))
		return side->readings->delay.ms;
	if (way->level == 0 || row->type != way->type || (is_mean && !lost_requests_is_used(row)) ||
	    (way->level == HAP_QTIME && !lost_requests_had_queue(side)) ||
	    lost_requests_is_quick_again(way, side))
		return -1;
	int64_t most = is_mean ? way->most : hap_number(row, way->limit);
	int64_t level = hap_number(row, way->level);
	if (way->level == HAP_RATE && level >= requests_saturated_rate(most))
		level = MAX(level, most);
	int64_t usual = 0;
	if (way->usual != 0 && side->readings != NULL && side->readings->last.ms >= 0) {
		usual = side->readings->last.of[way->usual];
	} else if (way->usual != 0) {
		const struct served_counts counts = requests_count(side->proxy, 0, 0);
		usual = requests_first_usual(&counts);
	}
	return most > 0 && level >= most && usual >= 0 && level / 2 >= usual ? level : -1;
}

const char *requests_fate_words(enum served_fate fate)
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

/* The errors that a frontend or backend has answered with, except those of its own rules and pages. */
static int64_t lost_requests_errors(const struct served_readings *readings)
{
	int64_t errors = requests_more(readings, SERVED_ERRORS) -
			 requests_more(readings, SERVED_DENIED) -
			 requests_more(readings, SERVED_WITHHELD) -
			 requests_more(readings, SERVED_OWN_PAGES);
	return errors > 0 ? errors : 0;
}

int64_t requests_astray(const struct served_side *sides, size_t count)
{
	int64_t errors = 0;
	for (size_t i = 0; i < count; i++) {
		if (sides[i].readings == NULL || requests_span_ms(sides[i].readings) < 0)
			continue;
		bool frontend = sides[i].proxy->row->type == HAP_FRONTEND;
		errors += frontend ? lost_requests_errors(sides[i].readings)
				   : -lost_requests_errors(sides[i].readings);
	}
	return errors > 0 ? errors : 0;
}

/* Narrows an account to the requests that its current losses are a share of. */
static void lost_requests_find_period(const struct served_side *side,
				      struct requests_account *account)
{
	struct served_loss longest = { 0 };
	VEC_FOREACH (const struct episode, episode, side->episodes) {
		const struct served_way *way = requests_way_find(episode->code);
		if (way == NULL || way->least != 0)
			continue;
		const struct served_loss loss = lost_requests_count_window(way, side);
		if (loss.lost > 0 && loss.span_ms > longest.span_ms)
			longest = loss;
	}
	if (longest.lost == 0)
		return;
	account->span_ms = longest.span_ms;
	account->all = longest.all;
}

struct requests_account requests_account(const struct served_side *side)
{
	struct requests_account account = { .span_ms = -1 };
	int64_t most = 0;
	if (side->readings == NULL || requests_span_ms(side->readings) < 0)
		return account;
	account.span_ms = requests_span_ms(side->readings);
	account.all = requests_more(side->readings, SERVED_REQUESTS);
	bool is_http = side->proxy->row->numbers[HAP_HRSP_5XX] >= 0;
	/* A frontend does not count which backend has lost a request. */
	if (side->proxy->row->type == HAP_FRONTEND) {
		account.failed = lost_requests_errors(side->readings);
		return account;
	}
	if (side->episodes != NULL)
		lost_requests_find_period(side, &account);
	for (size_t i = 0; i < ARRAY_SIZE(ways); i++) {
		const struct served_way *way = &ways[i];
		if (way->type != HAP_BACKEND || way->least > 0)
			continue;
		const struct served_loss loss = lost_requests_count_window(way, side);
		int64_t lost = loss.lost;
		account.usual += loss.usual;
		account.refused += way->fate == SERVED_REFUSED ? lost : 0;
		account.failed +=
			way->fate == SERVED_FAILED || way->fate == SERVED_WAITING ? lost : 0;
		/* A request by HTTP counts when it ends. */
		account.all += way->fate == SERVED_WAITING && is_http ? lost : 0;
		account.cut += way->fate >= SERVED_CUT_OFF ? lost : 0;
		if (lost > most) {
			most = lost;
			account.why = way->why;
		}
	}
	return account;
}

int64_t requests_account_answered(const struct requests_account *account)
{
	int64_t lost = account->refused + account->failed + account->cut;
	if (account->span_ms < 0 || account->all == 0)
		return -1;
	if (lost >= account->all)
		return 0;
	const int64_t rounded = ((account->all - lost) * 1000 + account->all / 2) / account->all;
	return rounded == 1000 && lost > 0 ? 999 : rounded;
}
