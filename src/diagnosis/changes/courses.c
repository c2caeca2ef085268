/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/changes/history.h"

#include <sys/param.h>

#include "diagnosis/requests/episode.h"

/* Whether requests have stopped coming, and another HAProxy has served some since. */
static bool courses_has_moved(const struct history *history, const struct served_side *side)
{
	const int64_t idle_ms = course_deserted_ms(side->readings);
	for (size_t i = 0; idle_ms > 0 && i < history->instances.count; i++) {
		const struct history_instance *instance = history->instances.items[i];
		const struct history_row *other =
			history_row_find(history, instance->name, side->proxy->row);
		if (other != NULL && other->served != NULL && other->served != side->readings &&
		    other->served->success.ms > other->served->first.ms &&
		    other->served->success.ms > side->readings->last.ms - idle_ms)
			return true;
	}
	return false;
}

/* The polls of two HAProxys are up to this far apart. */
#define POLLS_APART_MS 2000

/* A HAProxy with few requests takes long to see an end, so it borrows the evidence of another. */
static bool courses_has_passed_elsewhere(const struct history *history,
					 const struct served_side *side,
					 const struct served_way *way, int64_t failed_ms)
{
	for (size_t i = 0; way->is_of_server && i < history->instances.count; i++) {
		const struct history_instance *instance = history->instances.items[i];
		const struct history_row *other =
			history_row_find(history, instance->name, side->proxy->row);
		if (other == NULL)
			continue;
		const struct episode *e = requests_find_episode(
			&(struct served_side){ .episodes = &other->course.episodes }, way);
		if (e != NULL && !e->is_open && e->was_reported && episode_has_passed(e) &&
		    failed_ms <= other->served->last.ms - e->calm.span_ms + POLLS_APART_MS)
			return true;
	}
	return false;
}

/* After a restart of HAProxy or the return of a VIP, pools reopen their connections. Those stay
 * open, as if the servers were not responding. */
#define REFILL_MS 10000

static bool courses_note_refill(struct history_row *own, const struct course_poll *poll,
				int64_t elapsed_ms)
{
	const int64_t *now = own->served->last.of;
	if (poll->has_moved || (elapsed_ms < 0 && poll->before->ms >= 0))
		own->course.refill_ms = REFILL_MS;
	else if (now[SERVED_OPEN] > 0 || now[SERVED_BEGUN] > poll->before->of[SERVED_BEGUN])
		own->course.refill_ms = MAX(own->course.refill_ms - MAX(elapsed_ms, 0), 0);
	return now[SERVED_ERRORS] < 0 && own->course.refill_ms > 0;
}

void courses_add(const struct history *history, struct history_row *const *rows,
		 const struct cluster_proxy *proxy, size_t servers,
		 const struct served_counts *before)
{
	struct history_row *own = *rows;
	const struct served_side side = { proxy, servers, own->served, SERVED_MOST,
					  &own->course.episodes };
	const int64_t elapsed_ms =
		requests_span_ms(own->served) < 0 ? -1 : own->served->last.ms - before->ms;
	struct course_poll poll = { .before = before,
				    .has_moved = courses_has_moved(history, &side) };
	const bool is_refilling = courses_note_refill(own, &poll, elapsed_ms);
	const bool can_hang = elapsed_ms >= 0 && !poll.has_moved && !is_refilling;
	for (size_t i = 0; i < servers; i++) {
		struct history_row *server = (rows - servers)[i];
		const struct hap_row *row = (proxy - servers)[i].row;
		course_add_server(&poll, &server->trail, row, elapsed_ms);
		requests_add_server(own->served, &server->silence, row,
				    can_hang && hap_gets_clients(row) && !server->trail.keeps_up);
	}
	VEC_FOREACH (struct episode, e, &own->course.episodes)
		e->has_passed_elsewhere =
			e->is_open &&
			courses_has_passed_elsewhere(history, &side, requests_way_find(e->code),
						     before->ms - e->calm.span_ms);
	const int64_t stragglers = own->course.stragglers;
	const bool has_recovered = course_add(&own->course, &side, &poll);
	for (size_t i = 0; i < servers; i++) {
		struct history_row *server = (rows - servers)[i];
		const bool is_unused =
			poll.has_moved || !hap_gets_clients((proxy - servers)[i].row);
		server->trail.is_cleared = server->trail.is_cleared || has_recovered;
		/* The timeouts of stragglers are no new lapses. */
		if (has_recovered && own->course.stragglers < stragglers && server->trail.keeps_up)
			server->stability.lapses = MIN(server->stability.lapses, 1);
		if (server->peer != NULL && (has_recovered || is_unused))
			peers_write_off(server->peer, is_unused);
	}
}

struct course_tally courses_count_failed(const struct history *history, const char *backend)
{
	const struct hap_row as = { .type = HAP_BACKEND, .proxy = backend, .name = "BACKEND" };
	struct course_tally sum = { 0 };
	for (size_t i = 0; history != NULL && i < history->instances.count; i++) {
		const struct history_instance *instance = history->instances.items[i];
		const struct history_row *row = history_row_find(history, instance->name, &as);
		if (row == NULL)
			continue;
		sum.total = MIN(sum.total + row->course.failed.total, SERVED_MOST);
		sum.recent = MIN(sum.recent + row->course.failed.recent, SERVED_MOST);
	}
	return sum;
}
