/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/serve/notification_filter.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "model/problem.h"
#include "report/tables/words.h"

/* How long problems are remembered after their end was reported, and how many. */
#define REMEMBER_MS  INT64_C(3600000)
#define REMEMBER_MAX 1000

/* Requests that stopped failing this long ago are no news. */
#define NEWS_MS 30000

/* How long a problem must be gone before its end is reported, as a multiple of settle_ms, by how often it came back. */
static const int64_t gone_for[] = { 1, 12, 120 };

#define RETURNS_MOST (ARRAY_SIZE(gone_for) - 1)

struct look {
	struct notification_filter *filter;
	const struct problems *problems;
	const char *done; /* the cluster's reaction to the first problem, or NULL */
	int64_t now_ms;
	void (*send)(void *user, const struct message *message);
	void *user;
};

static uint32_t notification_filter_hash(const char *code, const char *subject)
{
	return hash_bytes(code, strlen(code)) * 31 + hash_bytes(subject, strlen(subject));
}

struct notification_filter_problem *notification_filter_add(struct notification_filter *filter,
							    struct message *message)
{
	if (filter->count == filter->cap) {
		filter->cap = filter->cap == 0 ? 16 : filter->cap * 2;
		filter->problems =
			xreallocarray(filter->problems, filter->cap, sizeof(*filter->problems));
	}
	struct notification_filter_problem *p = &filter->problems[filter->count++];
	*p = (struct notification_filter_problem){
		.message = *message,
		.gone_ms = -1,
		.worse_ms = -1,
		.key = notification_filter_hash(message->texts[MESSAGE_CODE],
						message->texts[MESSAGE_SUBJECT]),
	};
	*message = (struct message){ 0 };
	return p;
}

void notification_filter_done(struct notification_filter *filter)
{
	for (size_t i = 0; i < filter->count; i++)
		message_done(&filter->problems[i].message);
	free(filter->problems);
	filter->problems = NULL;
	filter->count = 0;
	filter->cap = 0;
}

static struct notification_filter_problem *
notification_filter_find(const struct notification_filter *filter, const struct problem *problem)
{
	uint32_t key = notification_filter_hash(problem->code, problem->subject);
	for (size_t i = 0; i < filter->count; i++) {
		char *const *texts = filter->problems[i].message.texts;
		if (filter->problems[i].key == key &&
		    strcmp(texts[MESSAGE_CODE], problem->code) == 0 &&
		    strcmp(texts[MESSAGE_SUBJECT], problem->subject) == 0)
			return &filter->problems[i];
	}
	return NULL;
}

/* Adds a problem that was not reported yet. */
static struct notification_filter_problem *notification_filter_begin(const struct look *look,
								     const struct problem *problem)
{
	struct message message = { .since_ms = -1 };
	for (enum message_text i = 0; i < MESSAGE_TEXT_COUNT; i++)
		message_set(&message, i, "");
	message_set(&message, MESSAGE_CLUSTER, look->filter->cluster);
	message_set(&message, MESSAGE_CODE, problem->code);
	message_set(&message, MESSAGE_SUBJECT, problem->subject);
	struct notification_filter_problem *p = notification_filter_add(look->filter, &message);
	p->back_ms = look->now_ms;
	return p;
}

static void notification_filter_send(const struct look *look, struct notification_filter_problem *p,
				     enum message_kind kind)
{
	p->message.kind = kind;
	p->message.at_ms = look->now_ms;
	p->message.again = p->returns > 0 && kind != MESSAGE_END;
	look->send(look->user, &p->message);
}

static bool notification_filter_has_lasted(const struct look *look, int64_t since_ms, int64_t times)
{
	return look->now_ms - since_ms >= look->filter->settle_ms * times;
}

static void notification_filter_handle_return(const struct look *look,
					      struct notification_filter_problem *p)
{
	/* A problem that was not reported yet may be gone for a moment: it has not come back then. */
	if (p->state != TOLD_NOT_YET) {
		p->returns += p->returns < RETURNS_MOST;
		p->back_ms = look->now_ms;
	}
	if (p->state == TOLD_ENDED) {
		p->returns = RETURNS_MOST;
		p->state = TOLD_NOT_YET;
	}
	p->gone_ms = -1;
}

/* Updates the message of a current problem, and sends it if it is due. */
static void notification_filter_update(const struct look *look,
				       struct notification_filter_problem *p,
				       const struct problem *problem)
{
	struct message *message = &p->message;
	message_set(message, MESSAGE_TEXT, problem->text);
	message_set(message, MESSAGE_EVIDENCE, problem->evidence);
	message_set(message, MESSAGE_COMMAND, problem_command(problem));
	struct arena *arena = arena_new();
	message_set(message, MESSAGE_NEXT, problem_otherwise_words(problem, arena));
	arena_free(arena);
	const bool first = problem == look->problems->items;
	message_set(message, MESSAGE_USERS, first ? look->problems->users : NULL);
	message_set(message, MESSAGE_NOW, first ? look->done : NULL);
	if (problem->since_ms >= 0)
		message->since_ms = problem->since_ms;
	if (p->state == TOLD_NOT_YET) {
		message->severity = problem->severity;
		if (!notification_filter_has_lasted(look, p->back_ms, 1))
			return;
		p->state = TOLD_BEGUN;
		notification_filter_send(look, p, MESSAGE_BEGIN);
	} else if (problem->severity <= message->severity) {
		p->worse_ms = -1;
	} else if (p->worse_ms == -1 && look->filter->settle_ms > 0) {
		p->worse_ms = look->now_ms;
	} else if (notification_filter_has_lasted(look, p->worse_ms, 1)) {
		message->severity = problem->severity;
		p->worse_ms = -1;
		notification_filter_send(look, p, MESSAGE_WORSE);
	}
}

static bool notification_filter_is_silent(const struct look *look, const struct problem *problem)
{
	if (problem->cause != PROBLEM_NO_CAUSE || problem->acked_until_ms > look->now_ms)
		return true;
	/* Failed requests are listed for a minute or two, so they can outlast their cause. */
	return problem->of_clients && problem->over && problem->since_ms >= 0 &&
	       look->now_ms - problem->since_ms > NEWS_MS;
}

static void notification_filter_check(const struct look *look, const struct problem *problem)
{
	/* A message about the failing command would only arrive once it is no longer true. */
	if (problem->severity < SEVERITY_UNKNOWN || problem->id == PROBLEM_HOLTER_CANNOT_NOTIFY)
		return;
	struct notification_filter_problem *p = notification_filter_find(look->filter, problem);
	const bool silent = notification_filter_is_silent(look, problem);
	if (p == NULL && silent)
		return;
	if (p == NULL)
		p = notification_filter_begin(look, problem);
	p->there = true;
	p->seen = true;
	if (p->gone_ms != -1)
		notification_filter_handle_return(look, p);
	else if (p->returns > 0 &&
		 notification_filter_has_lasted(look, p->back_ms, gone_for[RETURNS_MOST]))
		p->returns = 0;
	if (!silent)
		notification_filter_update(look, p, problem);
	else if (p->state == TOLD_NOT_YET)
		p->back_ms = look->now_ms;
}

/* Handles a problem that is gone. Returns false if it can be forgotten. */
static bool notification_filter_check_gone(const struct look *look,
					   struct notification_filter_problem *p)
{
	/* The clock may have been set back. */
	if (p->gone_ms == -1 || p->gone_ms > look->now_ms)
		p->gone_ms = look->now_ms;
	if (p->state == TOLD_ENDED)
		return look->now_ms - p->gone_ms < REMEMBER_MS;
	if (!notification_filter_has_lasted(look, p->gone_ms, gone_for[p->returns]))
		return true;
	if (p->state == TOLD_NOT_YET)
		return false;
	p->state = TOLD_ENDED;
	message_set(&p->message, MESSAGE_USERS, ""); /* this and the next are no longer true */
	message_set(&p->message, MESSAGE_NOW, "");
	notification_filter_send(look, p, MESSAGE_END);
	return true;
}

/* Since when holter has been unable to poll, or INT64_MIN. A problem from before may only be out of
 * sight. A later one was found despite the fault, so its end is real. */
static int64_t notification_filter_blind_since_ms(const struct look *look)
{
	for (size_t i = 0; i < look->problems->count; i++) {
		const struct problem *problem = &look->problems->items[i];
		if (problem->id != PROBLEM_HOLTER_CANNOT_POLL ||
		    notification_filter_is_silent(look, problem))
			continue;
		const struct notification_filter_problem *p =
			notification_filter_find(look->filter, problem);
		if (p != NULL)
			return p->back_ms;
	}
	return INT64_MIN;
}

static void notification_filter_forget_oldest(struct notification_filter *filter)
{
	size_t ended = 0;
	for (size_t i = 0; i < filter->count; i++)
		ended += filter->problems[i].state == TOLD_ENDED;
	size_t kept = 0;
	for (size_t i = 0; i < filter->count; i++) {
		struct notification_filter_problem *p = &filter->problems[i];
		if (p->state == TOLD_ENDED && ended > REMEMBER_MAX) {
			message_done(&p->message);
			ended--;
		} else {
			filter->problems[kept++] = *p;
		}
	}
	filter->count = kept;
}

void notification_filter_run(struct notification_filter *filter, const struct problems *problems,
			     const char *done, bool whole, int64_t now_ms,
			     void (*send)(void *user, const struct message *message), void *user)
{
	const struct look look = { filter, problems, done, now_ms, send, user };
	for (size_t i = 0; i < filter->count; i++)
		filter->problems[i].there = false;
	for (size_t i = 0; i < problems->count; i++)
		notification_filter_check(&look, &problems->items[i]);
	const int64_t blind_since_ms = notification_filter_blind_since_ms(&look);
	size_t kept = 0;
	for (size_t i = 0; i < filter->count; i++) {
		struct notification_filter_problem *p = &filter->problems[i];
		const bool is_unknown =
			(!p->seen && !whole) || (p->gone_ms == -1 && p->back_ms < blind_since_ms);
		if (p->there || is_unknown || notification_filter_check_gone(&look, p))
			filter->problems[kept++] = *p;
		else
			message_done(&p->message);
	}
	filter->count = kept;
	notification_filter_forget_oldest(filter);
}

static void notification_filter_shift(int64_t *time_ms, int64_t by_ms)
{
	if (*time_ms >= 0 && *time_ms < CLOCK_END_MS)
		*time_ms += by_ms;
}

void notification_filter_clock_set(struct notification_filter *filter, int64_t by_ms)
{
	for (size_t i = 0; i < filter->count; i++) {
		struct notification_filter_problem *p = &filter->problems[i];
		notification_filter_shift(&p->back_ms, by_ms);
		notification_filter_shift(&p->gone_ms, by_ms);
		notification_filter_shift(&p->worse_ms, by_ms);
	}
}
