/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/requests/course.h"

#include <sys/param.h>

#include "base/clock.h"

#define KEEPS_UP_LEAST 3

#define BLAME_FADES_MS 10000.0
/* Servers with this many times the blame of the others account for an episode. */
#define BLAME_TIMES 5

/* Clients have left if so many requests are missing, in at least this time. */
#define DESERTED_LEAST 5
#define DESERTED_MS    1500

/* A series of failures ends with this pause. One that stays unreported so long is background. */
#define SERIES_GAP_MS  15000
#define SERIES_MOST_MS (2 * CLOCK_MINUTE_MS)

static int64_t course_bounded(int64_t count)
{
	return MIN(MAX(count, 0), SERVED_MOST);
}

/* If one server of many has failed, its own requests show the end sooner than the backend's. */
static void course_follow_server(struct course_server *now, const struct course_server *before,
				 int64_t elapsed_ms)
{
	/* Retries and aborts do not say how many requests they hit. */
	const int64_t least = now->failures > before->failures ? 1 : 0;
	const int64_t lost = MAX(now->lost - before->lost, least);
	const int64_t served = MAX(now->served - before->served, 0);
	const struct served_loss poll = { .lost = lost,
					  .all = lost + served,
					  .span_ms = elapsed_ms };
	now->episode = before->episode;
	episode_add(&now->episode, &poll, served > 0);
	if (now->episode.is_open && lost == 0 && episode_has_passed(&now->episode))
		episode_end(&now->episode);
}

static void course_read_server(struct course_server *s, const struct hap_row *row,
			       int64_t elapsed_ms)
{
	const int64_t *numbers = row->numbers;
	const int64_t errors = course_bounded(numbers[HAP_HRSP_5XX]);
	struct course_server now = { .answered = course_bounded(hap_answered(row)),
				     .begun = course_bounded(numbers[HAP_STOT]) };
	now.served = now.answered - errors;
	now.lost = errors + course_bounded(numbers[HAP_ECON]) + course_bounded(numbers[HAP_ERESP]);
	now.failures = now.lost + course_bounded(numbers[HAP_WRETR]) +
		       course_bounded(numbers[HAP_CLI_ABRT]);
	if (elapsed_ms < 0) {
		*s = now;
		return;
	}
	const bool is_clean = now.failures <= s->failures;
	now.clean_ms = is_clean ? s->clean_ms + elapsed_ms : 0;
	now.blame = s->blame / (1 + (double)elapsed_ms / BLAME_FADES_MS) +
		    (double)MAX(now.failures - s->failures, 0);
	now.has_left = !hap_gets_clients(row) || (is_clean && s->has_left);
	now.is_cleared = now.has_left || (is_clean && s->is_cleared);
	now.keeps_up = now.answered - s->answered >= MAX(now.begun - s->begun, KEEPS_UP_LEAST);
	course_follow_server(&now, s, elapsed_ms);
	*s = now;
}

void course_add_server(struct course_poll *poll, struct course_server *server,
		       const struct hap_row *row, int64_t elapsed_ms)
{
	course_read_server(server, row, elapsed_ms);
	poll->has_server = poll->has_server || hap_gets_clients(row);
	if (row->state == HAP_STATE_DOWN)
		poll->stranded =
			course_bounded(poll->stranded + course_bounded(row->numbers[HAP_SCUR]));
	const bool is_over = server->has_left || !server->episode.is_open;
	if (is_over && server->blame > 0 && (poll->left <= 0 || server->clean_ms < poll->left_ms))
		poll->left_ms = server->clean_ms;
	if (is_over)
		poll->left += server->blame;
	else if (hap_is_turning(row))
		poll->leaving += server->blame;
	else
		poll->staying += server->blame;
}

int64_t course_deserted_ms(const struct served_readings *r)
{
	const int64_t idle_ms = MIN(r->quiet[SERVED_BEGUN].ms, r->last.ms - r->success.ms);
	const double rate = (double)requests_more(r, SERVED_BEGUN) /
			    (double)MAX(requests_span_ms(r) - idle_ms, 1);
	return idle_ms >= DESERTED_MS && rate * (double)idle_ms >= DESERTED_LEAST ? idle_ms : 0;
}

/* One poll, while it is added. */
struct course_step {
	const struct course_poll *poll;
	const struct served_side *side;
	struct served_side latest; /* its readings are only the last two */
	bool has_success;
	int64_t drained; /* stragglers that have ended */

	bool has_begun; /* an episode */
	bool has_ended;
	bool is_reported; /* one that is still open */
	bool is_failing; /* ... and has lost requests in this poll */
};

/* The state of the servers can prove an end sooner than requests, of which there may be few. */
static bool course_is_cause_gone(const struct course_step *step, const struct served_way *way,
				 const struct episode *e)
{
	const struct course_poll *poll = step->poll;
	if (poll->has_moved || (e->has_passed_elsewhere && e->calm.span_ms > 0))
		return true;
	if (!poll->has_server)
		return false;
	if (way->of == SERVED_AFTER_DOWN)
		return e->calm.span_ms > 0;
	return way->is_of_server && poll->left_ms <= e->calm.span_ms &&
	       poll->left > BLAME_TIMES * (poll->staying + poll->leaving);
}

static void course_judge(struct course_step *step, const struct served_way *way, struct episode *e)
{
	const struct course_poll *poll = step->poll;
	const struct served_loss loss = requests_count_loss(way, step->side);
	e->peak = severity_worse(e->peak, requests_loss_severity(&loss));
	e->is_leaving = way->is_of_server && poll->leaving > BLAME_TIMES * poll->staying;
	if (course_is_cause_gone(step, way, e) || episode_has_passed(e)) {
		step->has_ended = true;
		episode_end(e);
	} else if (e->calm.span_ms >= requests_span_ms(step->side->readings)) {
		episode_end(e);
	} else if (e->peak != SEVERITY_OK) {
		step->is_reported = true;
		step->is_failing = step->is_failing || e->calm.span_ms == 0;
	}
}

static void course_add_way(struct course *course, struct course_step *step,
			   const struct served_way *way)
{
	struct served_loss latest = requests_count_between(way, &step->latest);
	struct episode *e = requests_find_episode(step->side, way);
	if (e == NULL && latest.lost == 0)
		return;
	if (e == NULL) {
		e = vec_add(&course->episodes, sizeof(*e));
		e->code = way->code;
	}
	const int64_t late = way->can_be_late ? MIN(latest.lost, step->drained) : 0;
	latest.lost -= late;
	latest.all = MAX(latest.all - late, 0);
	if (episode_add(e, &latest, step->has_success) && way->least == 0)
		step->has_begun = true;
	if (late > 0 && e->peak == SEVERITY_OK && latest.lost < late) {
		episode_write_off(e);
		step->has_ended = true;
	}
	if (e->is_open)
		course_judge(step, way, e);
}

/* Clients abort some requests at any time, so those count only during a fault. */
static int64_t course_count_failed(const struct course_step *step)
{
	const struct served_readings *r = step->latest.readings;
	if (r->last.of[SERVED_ERRORS] < 0)
		return requests_more(r, SERVED_UNCONNECTED) +
		       requests_count_between(requests_way_find(PROBLEM_CONNECTIONS_CLOSED),
					      &step->latest)
			       .lost;
	const int64_t failed = requests_more(r, SERVED_ERRORS) + requests_more(r, SERVED_CUT);
	if (step->is_failing || step->drained > 0)
		return MAX(failed, requests_more(r, SERVED_LEFT));
	return failed;
}

static void course_add_to_tally(struct course *course, const struct course_step *step)
{
	const int64_t failed = course_count_failed(step);
	const int64_t elapsed_ms = requests_span_ms(step->latest.readings);
	const bool is_new = course->failed.total == 0 || course->clean_ms > SERIES_GAP_MS ||
			    (step->has_begun && course->series_ms > SERIES_MOST_MS);
	course->series_ms = is_new || step->is_reported ? 0 : course->series_ms + elapsed_ms;
	course->clean_ms = failed > 0 ? 0 : course->clean_ms + elapsed_ms;
	course->failed.total = course_bounded(course->failed.total + failed);
	course->failed.recent = course_bounded(course->failed.recent + failed);
	if (course->clean_ms > SERIES_GAP_MS || course->series_ms > SERIES_MOST_MS)
		course->failed.recent = 0;
}

bool course_add(struct course *course, const struct served_side *side,
		const struct course_poll *poll)
{
	if (requests_span_ms(side->readings) < 0) {
		vec_done(&course->episodes);
		course->stragglers = 0;
		return false;
	}
	struct served_readings latest = *side->readings;
	latest.first = *poll->before;
	if (requests_span_ms(&latest) < 0)
		return false;
	const int64_t open = course_bounded(latest.last.of[SERVED_OPEN]);
	struct course_step step = {
		.poll = poll,
		.side = side,
		.latest = { side->proxy, side->servers, &latest, SERVED_MOST, NULL },
		.has_success = latest.success.ms == latest.last.ms,
		.is_failing =
			requests_count_loss(requests_way_find(PROBLEM_ANSWERS_STOPPED), side).lost >
			0,
	};
	/* While a fault lasts, a new request takes the place of each one that times out. */
	if (step.has_success || poll->has_moved)
		step.drained = MAX(course->stragglers - open, 0);
	const struct served_way *way;
	for (size_t i = 0; (way = requests_way_at(i)) != NULL; i++) {
		if (way->type == side->proxy->row->type && way->lost[0] != SERVED_REQUESTS)
			course_add_way(course, &step, way);
	}
	course->stragglers =
		step.is_failing ? open : MIN(MAX(course->stragglers, poll->stranded), open);
	course_add_to_tally(course, &step);
	return (step.has_ended || poll->has_moved) && !step.is_reported && !step.is_failing;
}
