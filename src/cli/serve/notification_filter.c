/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/serve/notification_filter.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/wording/activity.h"
#include "diagnosis/wording/headline.h"
#include "model/world.h"
#include "report/tables/words.h"

/* How long alerts are remembered after their end, and how many. */
#define REMEMBER_MS  CLOCK_HOUR_MS
#define REMEMBER_MAX 1000

/* Longer waits for an end, as multiples of settle_ms. After a restart, rules need several polls. */
#define RESTORED_WAIT 12
#define FLAPPING_WAIT 120

#define FLAPPING_RELAPSES 2

/* The alerts of one open incident. */
struct coverage {
	size_t reporter; /* the index of the one that reports its changes, plus 1; 0: none */
	unsigned ended; /* how many are remembered from earlier times */
};

struct look {
	struct notification_filter *filter;
	const struct problems *problems;
	struct alert_index index;
	struct coverage *coverage;
	bool has_new_cause;
	int64_t now_ms;
	void (*send)(void *user, const struct message *message);
	void *user;
};

struct alert *notification_filter_add(struct notification_filter *filter, struct message *message)
{
	if (filter->count == filter->cap) {
		filter->cap = filter->cap == 0 ? 16 : filter->cap * 2;
		filter->alerts =
			xreallocarray(filter->alerts, filter->cap, sizeof(*filter->alerts));
	}
	struct alert *alert = &filter->alerts[filter->count++];
	*alert = (struct alert){ .message = *message,
				 .severity = message->severity,
				 .as_bad_ms = -1,
				 .gone_ms = -1,
				 .worse_ms = -1,
				 .hidden_ms = -1 };
	*message = (struct message){ 0 };
	return alert;
}

void notification_filter_done(struct notification_filter *filter)
{
	for (size_t i = 0; i < filter->count; i++)
		message_done(&filter->alerts[i].message);
	free(filter->alerts);
	filter->alerts = NULL;
	filter->count = 0;
	filter->cap = 0;
}

static bool notification_filter_has_lasted(const struct look *look, int64_t since_ms, int64_t times)
{
	return since_ms >= 0 && look->now_ms - since_ms >= look->filter->settle_ms * times;
}

/* The worst root cause that is worth a message now, or NULL. Unlike the incident's severity, this
 * does not wait for an improvement to be confirmed. */
static const struct problem *notification_filter_find_news(const struct look *look,
							   const struct live_incident *incident)
{
	const struct problem *worst = NULL;
	for (size_t i = 0; i < incident->root_count; i++) {
		const struct problem *p = &look->problems->items[incident->roots[i]];
		/* A message about the failing command would only arrive once it is no longer true. */
		if (p->id == PROBLEM_HOLTER_CANNOT_NOTIFY || p->acked_until_ms > look->now_ms ||
		    (p->of_clients && p->over))
			continue;
		if (worst == NULL || p->severity > worst->severity)
			worst = p;
	}
	return worst;
}

static enum alert_harm notification_filter_harm(const struct live_incident *incident)
{
	if (incident->phase == LIVE_FAILING && incident->severity == SEVERITY_CRITICAL &&
	    incident->better_ms < 0)
		return ALERT_OUTAGE;
	return incident->place.depth == DEPTH_VIEW ? ALERT_LOST_SIGHT : ALERT_FAULT;
}

static bool notification_filter_exceeds(enum severity severity, enum alert_harm harm,
					const struct alert *alert)
{
	if (severity != alert->severity)
		return severity > alert->severity;
	return harm > alert->harm;
}

/* Only a first message is followed up, since an outage often spreads one service at a time. */
static bool notification_filter_has_spread(const struct alert *alert,
					   const struct live_incident *incident)
{
	return alert->message.kind == MESSAGE_BEGIN &&
	       notification_filter_harm(incident) == ALERT_OUTAGE &&
	       live_incident_count_hit(incident) > alert->services;
}

/* Whether Pacemaker has recovered, and only the failed actions remain. Their cleanup can be days
 * away, and must not keep a page open. */
static bool notification_filter_is_recovered(const struct look *look,
					     const struct live_incident *incident)
{
	for (size_t i = 0; i < incident->root_count; i++) {
		if (!look->problems->items[incident->roots[i]].over)
			return false;
	}
	return incident->phase == LIVE_STANDING && incident->cause.over;
}

static void notification_filter_describe(const struct look *look, struct alert *alert,
					 const struct live_incident *incident,
					 const struct problem *news)
{
	const struct problems *problems = look->problems;
	struct arena *arena = look->index.arena;
	struct message *message = &alert->message;
	const struct problem *lead = &problems->items[incident->lead];
	const struct problem *cause = &incident->cause;
	if (lead->acked_until_ms > look->now_ms)
		cause = lead = news;
	if (alert->state == ALERT_PENDING) {
		message_set(message, MESSAGE_CODE, cause->code);
		message_set(message, MESSAGE_SUBJECT, cause->subject);
		message->since_ms = incident->began_ms;
	}
	/* A screen keeps the last impact until an improvement is confirmed, but a message stays. */
	const bool is_served = news->severity < incident->severity;
	const char *impact =
		is_served ? NULL : headline_impact(problems->incidents, incident, arena);
	const char *text = cause->text;
	if (cause == &incident->cause && headline_is_recovery(incident))
		text = headline_text(problems->incidents, incident, arena);
	else if (impact != NULL)
		text = arena_printf(arena, "%s; %s", text, impact);
	if (incident == live_incident_first(problems))
		impact = text_or(problems->users, impact);
	message_set(message, MESSAGE_TEXT, text);
	message_set(message, MESSAGE_EVIDENCE, cause->evidence);
	message_set(message, MESSAGE_COMMAND, problem_command(lead));
	message_set(message, MESSAGE_NEXT, problem_otherwise_words(lead, arena));
	message_set(message, MESSAGE_USERS, impact);
	message_set(message, MESSAGE_NOW, activity_of_incident(problems, incident, arena));
	message->severity = severity_worse(message->severity, news->severity);
	alert->severity = news->severity;
	alert->harm = notification_filter_harm(incident);
	alert->services = live_incident_count_hit(incident);
}

static void notification_filter_send(const struct look *look, struct alert *alert,
				     enum message_kind kind)
{
	alert->state = kind == MESSAGE_END ? ALERT_ENDED : ALERT_BEGUN;
	alert->worse_ms = -1;
	alert->message.kind = kind;
	alert->message.at_ms = look->now_ms;
	alert->message.again = (alert->message.again || alert->is_flapping) && kind != MESSAGE_END;
	look->send(look->user, &alert->message);
}

static void notification_filter_note_absence(const struct look *look, struct alert *alert)
{
	/* The clock may have been set back. */
	if (alert->gone_ms < 0 || alert->gone_ms > look->now_ms)
		alert->gone_ms = look->now_ms;
}

static void notification_filter_note_presence(const struct look *look, struct alert *alert,
					      const struct live_incident *incident)
{
	if (alert->gone_ms >= 0) {
		alert->present_ms = look->now_ms;
		alert->is_flapping |= incident->relapses >= FLAPPING_RELAPSES;
	} else if (notification_filter_has_lasted(look, alert->present_ms, FLAPPING_WAIT)) {
		alert->is_flapping = false;
	}
	alert->gone_ms = -1;
}

/* `incident` is over, recovered or NULL. Its summary is taken at once, since few are kept. */
static void notification_filter_await_end(const struct look *look, struct alert *alert,
					  const struct live_incident *incident)
{
	const bool is_hidden = alert_is_hidden(alert, &look->index);
	alert->worse_ms = -1;
	alert->has_gaps |= is_hidden;
	if (is_hidden)
		alert->hidden_ms = look->now_ms;
	if (incident != NULL) {
		struct live_incident shown = *incident;
		if (shown.phase != LIVE_OVER)
			shown.ended_ms = alert->gone_ms;
		if (alert->has_gaps) {
			shown.began_ms = -1;
			shown.toll_count = 0;
		}
		message_set(&alert->message, MESSAGE_TEXT,
			    headline_summary(&shown, look->index.arena));
	}
	const int64_t wait = alert->is_restored ? RESTORED_WAIT : 1;
	if (is_hidden ||
	    (alert->hidden_ms >= 0 &&
	     !notification_filter_has_lasted(look, alert->hidden_ms, wait)) ||
	    !notification_filter_has_lasted(look, alert->gone_ms,
					    alert->is_flapping ? FLAPPING_WAIT : wait))
		return;
	message_set(&alert->message, MESSAGE_USERS, "");
	message_set(&alert->message, MESSAGE_NOW, "");
	notification_filter_send(look, alert, MESSAGE_END);
}

/* Matches an alert with its incident. Of several, the one that has told the worst reports on. */
static void notification_filter_match(struct look *look, size_t at)
{
	struct alert *alerts = look->filter->alerts;
	struct alert *alert = &alerts[at];
	const struct live_incident *incident = alert_find_incident(alert, &look->index);
	if (incident == NULL || incident->phase == LIVE_OVER ||
	    (alert->message.severity == SEVERITY_CRITICAL &&
	     notification_filter_is_recovered(look, incident))) {
		notification_filter_note_absence(look, alert);
		if (alert->state == ALERT_BEGUN)
			notification_filter_await_end(look, alert, incident);
		return;
	}
	struct coverage *coverage = &look->coverage[incident - look->problems->incidents->items];
	if (alert->state == ALERT_ENDED) {
		coverage->ended++;
		return;
	}
	if (alert_follow(alert, incident, look->index.arena) && alert->state == ALERT_BEGUN)
		look->has_new_cause = true;
	/* A pending alert expires unless it is chosen and has news. */
	if (alert->state == ALERT_PENDING || incident->root_count == 0)
		notification_filter_note_absence(look, alert);
	else
		notification_filter_note_presence(look, alert, incident);
	if (alert->is_merged)
		return;
	if (coverage->reporter == 0 || notification_filter_exceeds(alert->severity, alert->harm,
								   &alerts[coverage->reporter - 1]))
		coverage->reporter = at + 1;
}

static struct alert *notification_filter_open(const struct look *look,
					      const struct live_incident *incident)
{
	struct message message = { .since_ms = -1 };
	for (enum message_text i = 0; i < MESSAGE_TEXT_COUNT; i++)
		message_set(&message, i, "");
	message_set(&message, MESSAGE_CLUSTER, look->filter->cluster);
	struct alert *alert = notification_filter_add(look->filter, &message);
	alert->present_ms = look->now_ms;
	alert_follow(alert, incident, look->index.arena);
	return alert;
}

/* An incident can stay open for days. After a long lull, its next outage is news again. */
static void notification_filter_note_lull(const struct look *look, struct alert *alert,
					  const struct live_incident *incident)
{
	if (alert->as_bad_ms < 0 || alert->severity < SEVERITY_CRITICAL ||
	    incident->severity == SEVERITY_CRITICAL)
		alert->as_bad_ms = look->now_ms;
	else if (notification_filter_has_lasted(look, alert->as_bad_ms, FLAPPING_WAIT))
		alert->severity = SEVERITY_WARNING;
}

static void notification_filter_report_worse(const struct look *look, struct alert *alert,
					     const struct live_incident *incident,
					     const struct problem *news)
{
	const enum alert_harm harm = notification_filter_harm(incident);
	const bool has_spread = notification_filter_has_spread(alert, incident);
	if (!has_spread && !notification_filter_exceeds(incident->severity, harm, alert))
		alert->worse_ms = -1;
	else if (alert->worse_ms < 0)
		alert->worse_ms = look->now_ms;
	if (news == NULL || !notification_filter_has_lasted(look, alert->worse_ms, 1))
		return;
	if (!notification_filter_exceeds(news->severity, harm, alert) &&
	    !(has_spread && news->severity == SEVERITY_CRITICAL))
		return;
	notification_filter_describe(look, alert, incident, news);
	notification_filter_send(look, alert, MESSAGE_WORSE);
}

static void notification_filter_report(const struct look *look,
				       const struct live_incident *incident,
				       const struct coverage *coverage)
{
	const struct problem *news = notification_filter_find_news(look, incident);
	struct alert *alert =
		coverage->reporter == 0 ? NULL : &look->filter->alerts[coverage->reporter - 1];
	if (alert != NULL && alert->state == ALERT_BEGUN) {
		notification_filter_note_lull(look, alert, incident);
		notification_filter_report_worse(look, alert, incident, news);
		return;
	}
	if (news == NULL)
		return;
	/* The page has ended, or is about to. */
	if (alert == NULL && incident->peak == SEVERITY_CRITICAL &&
	    notification_filter_is_recovered(look, incident))
		return;
	if (alert == NULL)
		alert = notification_filter_open(look, incident);
	alert->gone_ms = -1;
	if (!notification_filter_has_lasted(look, alert->present_ms, 1))
		return;
	alert->message.again = coverage->ended > 0;
	alert->is_flapping = coverage->ended >= FLAPPING_RELAPSES;
	notification_filter_describe(look, alert, incident, news);
	notification_filter_send(look, alert, MESSAGE_BEGIN);
}

static void notification_filter_forget(const struct look *look)
{
	struct notification_filter *filter = look->filter;
	size_t ended = 0;
	size_t kept = 0;
	for (size_t i = 0; i < filter->count; i++)
		ended += filter->alerts[i].state == ALERT_ENDED;
	for (size_t i = 0; i < filter->count; i++) {
		struct alert *alert = &filter->alerts[i];
		bool is_obsolete = false;
		if (alert->state == ALERT_PENDING)
			is_obsolete = notification_filter_has_lasted(look, alert->gone_ms, 1);
		else if (alert->state == ALERT_ENDED)
			is_obsolete = ended-- > REMEMBER_MAX ||
				      look->now_ms - alert->gone_ms >= REMEMBER_MS;
		if (is_obsolete)
			message_done(&alert->message);
		else
			filter->alerts[kept++] = *alert;
	}
	filter->count = kept;
}

bool notification_filter_run(struct notification_filter *filter, const struct world_cluster *wc,
			     int64_t now_ms,
			     void (*send)(void *user, const struct message *message), void *user)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	struct look look = {
		.filter = filter,
		.problems = wc->problems,
		.index = alert_index_make(wc),
		.now_ms = now_ms,
		.send = send,
		.user = user,
	};
	look.coverage = arena_array(look.index.arena, all->open_count, sizeof(*look.coverage));
	for (size_t i = 0; i < filter->count; i++)
		notification_filter_match(&look, i);
	for (size_t i = 0; i < all->open_count; i++)
		notification_filter_report(&look, &all->items[i], &look.coverage[i]);
	notification_filter_forget(&look);
	alert_index_done(&look.index);
	return look.has_new_cause;
}

void notification_filter_clock_set(struct notification_filter *filter, int64_t by_ms)
{
	for (size_t i = 0; i < filter->count; i++) {
		struct alert *alert = &filter->alerts[i];
		int64_t *const times[] = { &alert->present_ms, &alert->gone_ms, &alert->worse_ms,
					   &alert->as_bad_ms, &alert->hidden_ms };
		for (size_t k = 0; k < ARRAY_SIZE(times); k++) {
			if (*times[k] >= 0 && *times[k] < CLOCK_END_MS)
				*times[k] += by_ms;
		}
	}
}
