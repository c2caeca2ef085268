/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides when on-problem hears that an incident began, got worse or ended, and damps flapping. */

#include "cli/serve/notification_filter.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/activity.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/observations.h"
#include "diagnosis/wording/sentence.h"
#include "model/flapping.h"
#include "model/problem_alerting.h"
#include "model/running_transition.h"
#include "model/world.h"
#include "report/tables/words.h"

/* How long alerts are remembered after their end, how many, and with how many services in all. */
#define REMEMBER_MS       CLOCK_HOUR_MS
#define REMEMBER_MAX      1000
#define REMEMBER_SERVICES 4096

/* Longer waits for an end, as multiples of settle_ms. After a restart, rules need several polls. */
#define RESTORED_WAIT 12
#define FLAPPING_WAIT (FLAPPING_WINDOW_MS / 5000) /* the window, at the default delay */

/* Health checks and counters show the effects of an action within this time. */
#define PLANNED_MS 15000

/* And one source can show them a poll before another shows the action. */
#define PLANNED_EARLY_MS 2000

/* The alerts of one open incident. */
struct coverage {
	size_t reporter; /* the index of the one that reports its changes, plus 1; 0: none */
	struct flapping ended; /* when the earlier ones of its level and cause were gone */
	bool has_earlier; /* one of its level has ended during it, whatever its cause */
	bool has_cause_code; /* an open critical one has the code of the incident's cause */
	bool has_own; /* an open critical one has not come from another incident */
	bool was_worse; /* one has reported a higher level */
};

struct look {
	struct notification_filter *filter;
	const struct problems *problems;
	struct alert_index index;
	struct coverage *coverage;
	struct map reported; /* the services whose outage an open alert has reported */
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
				 .gone_ms = -1,
				 .worse_ms = -1,
				 .changed_ms = -1,
				 .hidden_ms = -1 };
	*message = (struct message){ 0 };
	return alert;
}

void notification_filter_done(struct notification_filter *filter)
{
	for (size_t i = 0; i < filter->count; i++)
		alert_done(&filter->alerts[i]);
	free(filter->alerts);
	filter->alerts = NULL;
	filter->count = 0;
	filter->cap = 0;
	arena_free(filter->onsets.arena);
	filter->onsets = (struct outage_onsets){ 0 };
}

static bool notification_filter_has_lasted(const struct look *look, int64_t since_ms, int64_t times)
{
	return since_ms >= 0 && look->now_ms - since_ms >= look->filter->settle_ms * times;
}

/* Positive if this level is above the one that the alert has reported, and negative if below. */
static int notification_filter_compare(const struct urgency_level *level, const struct alert *alert)
{
	if (level->severity != alert->message.severity)
		return (int)level->severity - (int)alert->message.severity;
	return (int)level->harm - (int)alert->harm;
}

static void notification_filter_note_onsets(const struct look *look, size_t incidents)
{
	const struct outage_onsets *known = &look->filter->onsets;
	struct outage_onsets next = { .arena = arena_new() };
	next.at_ms = arena_array(next.arena, look->index.services.used, sizeof(*next.at_ms));
	for (size_t i = 0; i < incidents; i++) {
		const struct names outage = look->index.urgencies[i].held.outage;
		for (size_t k = 0; k < outage.count; k++) {
			const char *name = arena_strdup(next.arena, outage.items[k]);
			const size_t was = map_get(&known->services, name);
			const size_t at = map_add_or_get(&next.services, name, next.services.used);
			next.at_ms[at] = was == MAP_NONE ? look->now_ms : known->at_ms[was];
		}
	}
	map_give(&next.services, next.arena);
	arena_free(known->arena);
	look->filter->onsets = next;
}

/* The earliest onset among the failing services that no open alert has reported, or INT64_MAX. */
static int64_t notification_filter_find_untold(const struct look *look, const struct urgency *news)
{
	const struct outage_onsets *onsets = &look->filter->onsets;
	int64_t onset_ms = INT64_MAX;
	for (size_t i = 0; i < news->current.outage.count; i++) {
		const char *name = news->current.outage.items[i];
		const struct service_level *level =
			live_incidents_level(look->problems->incidents, name);
		if (map_get(&look->reported, name) == MAP_NONE &&
		    (level == NULL || !live_incident_is_improving(level)))
			onset_ms = MIN(onset_ms, onsets->at_ms[map_get(&onsets->services, name)]);
	}
	return onset_ms;
}

static void notification_filter_list_services(const struct look *look, struct alert *alert,
					      const struct live_incident *incident)
{
	const size_t count = live_incident_count_hit(incident);
	const char **services = arena_array(look->index.arena, count, sizeof(*services));
	for (size_t i = 0; i < count; i++)
		services[i] = live_incident_hit(incident, i);
	message_set_list(&alert->message, MESSAGE_SERVICES, services, count);
}

/* NULL if there is none. */
static const struct remedy_step *notification_filter_first_step(const struct problem *p)
{
	return p->steps.count == 0 ? NULL : &p->steps.items[0];
}

/* Whether it is for the cluster to act on the cause that messages name. A wait for health checks or a
 * recovery can only pass. */
static bool notification_filter_is_wait(const struct urgency *news, const struct remedy_step *step)
{
	return step != NULL && step->kind == REMEDY_WAIT && !step->is_generic &&
	       same_text(news->lead->subject, news->cause->subject) &&
	       !news->incident->is_waiting && news->incident->location.depth >= DEPTH_FRONT;
}

static void notification_filter_note_step(struct alert *alert, const struct urgency *news)
{
	const struct remedy_step *step =
		notification_filter_first_step(problem_with_steps(news->lead));
	alert->was_waiting = notification_filter_is_wait(news, step);
	alert_add_topic(alert, news->cause, NULL);
	alert_add_topic(alert, news->cause, step);
}

static void notification_filter_describe(const struct look *look, struct alert *alert,
					 const struct urgency *news)
{
	const struct problems *problems = look->problems;
	const struct live_incident *incident = news->incident;
	struct arena *arena = look->index.arena;
	struct message *message = &alert->message;
	const bool is_served = news->current.severity < incident->severity;
	const char *impact = is_served || incident->is_recovering
				     ? NULL
				     : headline_impact(problems->incidents, incident, arena);
	const struct statement statement =
		news->cause == &incident->cause && headline_is_recovery(incident)
			? headline_subject(incident)
			: news->cause->statement;
	const char *text = sentence_alert(&statement, impact, arena);
	if (incident == live_incident_first(problems))
		impact = text_or(problems->users, impact);
	notification_filter_note_step(alert, news);
	message_set(message, MESSAGE_TEXT, text);
	message_set(message, MESSAGE_EVIDENCE,
		    observations_append(news->cause->evidence, news->cause, look->now_ms, arena));
	message_set(message, MESSAGE_COMMAND, problem_command(news->lead));
	message_set(
		message, MESSAGE_NEXT,
		problem_otherwise_words(news->lead, problem_otherwise_command(news->lead), arena));
	message_set(message, MESSAGE_USERS, impact);
	message_set(message, MESSAGE_NOW, activity_of_incident(problems, incident, arena));
	message_set_list(message, MESSAGE_PROBLEMS, incident->members.items,
			 incident->members.count);
	/* A level that is only held has not been reported, so its delay keeps running. */
	if (!is_served) {
		notification_filter_list_services(look, alert, incident);
		alert->worse_ms = -1;
	}
	message->severity = severity_worse(message->severity, news->current.severity);
	alert->harm = news->current.harm;
	/* It has named them all, even those that seem to be getting better. */
	if (news->current.severity == SEVERITY_CRITICAL)
		alert_add_services(alert, news->held.outage, look->now_ms);
	if (alert->services.count > 0)
		alert->harm = URGENCY_OUTAGE;
}

static void notification_filter_send(const struct look *look, struct alert *alert,
				     enum message_kind kind)
{
	alert->state = kind == MESSAGE_END ? ALERT_ENDED : ALERT_BEGUN;
	alert->has_returned = false;
	alert->follows_another |= alert->is_flapping;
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
	alert->changed_ms = -1;
}

static void notification_filter_note_presence(const struct look *look, struct alert *alert)
{
	alert->has_returned |= alert->is_flapping && alert->gone_ms >= 0;
	if (alert->gone_ms >= 0)
		alert->present_ms = look->now_ms;
	else if (notification_filter_has_lasted(look, alert->present_ms, FLAPPING_WAIT))
		alert->is_flapping = false;
	alert->gone_ms = -1;
}

/* Whether a service that an incident has hit is in an outage, which may be another incident's. */
static bool notification_filter_has_outage_left(const struct look *look,
						const struct live_incident *incident)
{
	for (size_t i = 0; i < incident->cost_count; i++) {
		if (map_get(&look->index.services, incident->costs[i].service) != MAP_NONE)
			return true;
	}
	return false;
}

/* Sums up an alert's incident. Its costs are left out if holter has missed a part of them. */
static void notification_filter_sum_up(const struct look *look, struct alert *alert,
				       const struct live_incident *incident)
{
	struct arena *arena = look->index.arena;
	/* Another one can take over a last problem, but the message has the id of its own. */
	const struct live_incident *own =
		live_incident_find(look->problems, alert->message.texts[MESSAGE_INCIDENT]);
	if (own != NULL && own->merged_into == NULL)
		incident = own;
	struct live_incident shown = *incident;
	if (shown.phase != LIVE_OVER)
		shown.ended_ms = alert->gone_ms;
	if (alert->extent == ALERT_WHOLE && (alert->follows_another || alert->was_handed_over))
		shown.began_ms = alert->message.since_ms;
	if (alert->extent == ALERT_GAPS) {
		shown.began_ms = -1;
		shown.cost_count = 0;
	}
	const bool has_outage_left = notification_filter_has_outage_left(look, incident);
	if (has_outage_left)
		shown.began_ms = shown.ended_ms = -1;
	const char *text = headline_summary(&shown, arena);
	if (alert->extent == ALERT_LATEST)
		text = arena_printf(arena, "%s; this was the last of several incidents", text);
	else if (alert->was_handed_over && shown.cost_count > 0)
		text = arena_printf(arena, "%s; another fault caused part of the outage", text);
	if (has_outage_left)
		text = arena_printf(arena, "%s; clients are still affected", text);
	else if (shown.phase != LIVE_OVER && shown.phase != LIVE_FAILING &&
		 alert_is_served(alert, &look->index))
		text = arena_printf(arena, "%s; clients are served again", text);
	message_set(&alert->message, MESSAGE_TEXT, text);
}

/* `incident` is over, less severe or NULL. Its summary is taken at once, since few are kept. */
static void notification_filter_await_end(const struct look *look, struct alert *alert,
					  const struct live_incident *incident)
{
	const bool is_in_sight = incident != NULL && incident->root_count > 0 &&
				 incident->location.depth >= DEPTH_NODE;
	const bool is_hidden = !is_in_sight && alert_is_hidden(alert, &look->index);
	alert->worse_ms = -1;
	if (is_hidden)
		alert->hidden_ms = look->now_ms;
	/* A flapping alert can lose sight long after its fault was seen to end. */
	if (is_hidden && look->now_ms - alert->gone_ms <= look->filter->settle_ms)
		alert->extent = ALERT_GAPS;
	if (incident != NULL)
		notification_filter_sum_up(look, alert, incident);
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

/* A service that is served while the outage of others goes on is released as an alert would end. */
static void notification_filter_follow_services(struct look *look, struct alert *alert)
{
	VEC_FOREACH (struct alert_service, service, &alert->services) {
		if (map_get(&look->index.services, service->name) != MAP_NONE)
			service->served_ms = -1;
		else if (service->served_ms < 0 || service->served_ms > look->now_ms)
			service->served_ms = look->now_ms;
		int64_t wait = alert->extent == ALERT_WHOLE ? 1 : RESTORED_WAIT;
		if (alert->is_flapping ||
		    flapping_holds(&service->outages, FLAPPING_OUTAGES, service->served_ms))
			wait = FLAPPING_WAIT;
		if (alert->gone_ms < 0 &&
		    notification_filter_has_lasted(look, service->served_ms, wait))
			service->is_released = true;
		if (!service->is_released)
			map_add(&look->reported, service->name, 0);
	}
}

/* Whether an open incident is no longer as bad as a critical alert has reported. */
static bool notification_filter_has_eased(const struct look *look, const struct alert *alert,
					  const struct live_incident *incident)
{
	if (alert->message.severity != SEVERITY_CRITICAL)
		return false;
	if (alert->services.count > 0)
		return alert_find_outage(alert, &look->index) == NULL;
	return incident->severity < SEVERITY_CRITICAL ||
	       (alert->harm == URGENCY_OUTAGE && incident->phase != LIVE_FAILING);
}

/* An earlier release has stored no topics. */
static bool notification_filter_knows_cause(const struct alert *alert, const struct problem *cause)
{
	return alert->topics.count == 0 || alert_has_topic(alert, cause, NULL);
}

/* Whether clients fail although the incident's cause has just gone, so that messages name the
 * problem that is left. */
static bool notification_filter_outlasts_cause(const struct urgency *news)
{
	return news->incident->cause_gone_ms >= 0 && news->current.outage.count > 0 &&
	       news->cause != NULL && news->cause != &news->incident->cause;
}

/* An alert covers each cause that its fault passes through, but none that comes with a return. */
static void notification_filter_note_cause(struct alert *alert, const struct urgency *news)
{
	if (alert->is_flapping && alert->topics.count > 0 &&
	    (alert->has_returned || alert->gone_ms >= 0))
		return;
	alert_add_topic(alert, &news->incident->cause, NULL);
	if (notification_filter_outlasts_cause(news))
		alert_add_topic(alert, news->cause, NULL);
}

static void notification_filter_note_plans(const struct look *look)
{
	const struct running_transition *transition = look->problems->transition;
	const enum trigger_kind kind =
		transition == NULL ? TRIGGER_UNKNOWN : transition->trigger.kind;
	if (kind != TRIGGER_CHANGE && kind != TRIGGER_CLEANUP && kind != TRIGGER_STANDBY &&
	    kind != TRIGGER_NODE_RESUMED)
		return;
	struct notification_filter *filter = look->filter;
	const int64_t began_ms =
		transition->began_ms < 0 ? look->now_ms : MIN(transition->began_ms, look->now_ms);
	if (look->now_ms >= filter->planned_until_ms)
		filter->planned_from_ms = began_ms - PLANNED_EARLY_MS;
	filter->planned_until_ms = look->now_ms + PLANNED_MS;
}

/* The action may be another user's, on another host, so only its traces in the cluster can tell. */
static bool notification_filter_is_planned(const struct look *look, const struct alert *alert,
					   const struct urgency *news)
{
	return news->lead->by_person || problem_has_fact(news->lead, GRADE_PLANNED) ||
	       (alert->present_ms >= look->filter->planned_from_ms &&
		alert->present_ms < look->filter->planned_until_ms);
}

static void notification_filter_count_ended(const struct look *look, const struct alert *alert,
					    const struct urgency *news, struct coverage *coverage)
{
	if (notification_filter_compare(&news->held, alert) != 0 ||
	    !alert_has_outage(alert, &look->index, news->incident))
		return;
	coverage->has_earlier |= alert->gone_ms >= news->incident->began_ms;
	if (alert->is_planned || !notification_filter_knows_cause(alert, &news->incident->cause))
		return;
	/* Alerts that were open together are one occurrence. */
	const int64_t last_ms = flapping_last_ms(&coverage->ended);
	if (alert->present_ms <= last_ms)
		flapping_prolong(&coverage->ended, MAX(last_ms, alert->gone_ms));
	else
		flapping_add(&coverage->ended, alert->gone_ms);
}

/* Matches an alert with its incident. Of several, the one that has told the worst reports on. */
static void notification_filter_match(struct look *look, size_t at)
{
	struct alert *alerts = look->filter->alerts;
	struct alert *alert = &alerts[at];
	const struct live_incident *incident = alert_find_incident(alert, &look->index);
	struct coverage *coverage = NULL;
	if (incident != NULL && incident->phase != LIVE_OVER)
		coverage = &look->coverage[incident - look->problems->incidents->items];
	if (coverage == NULL || notification_filter_has_eased(look, alert, incident)) {
		if (coverage != NULL)
			coverage->was_worse = true;
		notification_filter_note_absence(look, alert);
		if (alert->state == ALERT_BEGUN)
			notification_filter_await_end(look, alert, incident);
		return;
	}
	const struct urgency *news = &look->index.urgencies[coverage - look->coverage];
	if (alert->state == ALERT_ENDED) {
		notification_filter_count_ended(look, alert, news, coverage);
		return;
	}
	/* An upgrade must not repeat a message. */
	if (alert->lacks_details && alert->message.severity == SEVERITY_CRITICAL) {
		alert->harm = news->held.harm;
		alert_add_services(alert, news->held.outage, look->now_ms);
	}
	alert->lacks_details = false;
	if (alert_follow(alert, incident, look->index.arena) && alert->state == ALERT_BEGUN)
		look->has_new_cause = true;
	/* A pending alert expires unless it is chosen and has news. */
	if (alert->state == ALERT_PENDING || urgency_is_fading(news, alert->message.severity))
		notification_filter_note_absence(look, alert);
	else
		notification_filter_note_presence(look, alert);
	notification_filter_note_cause(alert, news);
	notification_filter_follow_services(look, alert);
	if (alert->is_merged)
		return;
	if (alert->message.severity == SEVERITY_CRITICAL) {
		coverage->has_cause_code |=
			same_text(alert->message.texts[MESSAGE_CODE], incident->cause.code);
		coverage->has_own |= !alert->was_handed_over;
	}
	const struct urgency_level told = { .severity = alert->message.severity,
					    .harm = alert->harm };
	if (coverage->reporter == 0 ||
	    notification_filter_compare(&told, &alerts[coverage->reporter - 1]) > 0)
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
	alert->present_ms = alert->worse_ms = look->now_ms;
	alert_follow(alert, incident, look->index.arena);
	return alert;
}

/* The open alert with this problem's code and subject, or NULL. Receivers pair messages by them. */
static struct alert *notification_filter_find_namesake(const struct look *look,
						       const struct problem *p)
{
	for (size_t i = 0; i < look->filter->count; i++) {
		struct alert *alert = &look->filter->alerts[i];
		if (alert->state == ALERT_BEGUN &&
		    same_text(alert->message.texts[MESSAGE_SUBJECT], p->subject) &&
		    same_text(alert->message.texts[MESSAGE_CODE], p->code))
			return alert;
	}
	return NULL;
}

static void notification_filter_worsen(const struct look *look, struct alert *alert,
				       const struct urgency *news, bool is_flapping)
{
	/* A lesser fault that keeps returning does not delay the end of a first outage. */
	if (news->current.severity > alert->message.severity ||
	    (alert->services.count == 0 && news->current.outage.count > 0))
		alert->is_flapping = false;
	alert->is_flapping |= is_flapping;
	alert_follow(alert, news->incident, look->index.arena);
	alert->is_merged = false;
	alert->gone_ms = -1;
	notification_filter_describe(look, alert, news);
	notification_filter_send(look, alert, MESSAGE_WORSE);
}

/* Sends the first message of a pending alert, unless its namesake can say the same. */
static void notification_filter_begin(const struct look *look, struct alert *alert,
				      const struct urgency *news, const struct coverage *coverage)
{
	const bool is_outage = news->held.harm == URGENCY_OUTAGE;
	alert->is_planned = notification_filter_is_planned(look, alert, news);
	struct flapping times = alert->is_planned ? (struct flapping){ 0 } : coverage->ended;
	flapping_add(&times, look->now_ms);
	const bool is_flapping = flapping_is_frequent(
		&times, is_outage ? FLAPPING_OUTAGES : FLAPPING_ALERTS, look->now_ms);
	struct alert *namesake = notification_filter_find_namesake(look, news->cause);
	if (namesake != NULL) {
		if (notification_filter_compare(&news->current, namesake) <= 0 &&
		    notification_filter_find_untold(look, news) == INT64_MAX)
			return;
		notification_filter_worsen(look, namesake, news, is_flapping);
		return;
	}
	message_set(&alert->message, MESSAGE_CODE, news->cause->code);
	message_set(&alert->message, MESSAGE_SUBJECT, news->cause->subject);
	alert->message.again = times.count > 1;
	alert->follows_another |= coverage->has_earlier;
	if (alert->message.since_ms < 0)
		alert->message.since_ms =
			alert->follows_another ? alert->present_ms : news->incident->began_ms;
	alert->is_flapping = is_flapping;
	notification_filter_describe(look, alert, news);
	notification_filter_send(look, alert, MESSAGE_BEGIN);
}

/* Whether it is a warning without client impact. */
static bool notification_filter_is_harmless(const struct urgency *news)
{
	return news->current.severity == SEVERITY_WARNING && news->floor.current < SEVERITY_WARNING;
}

/* Whether the cause of an outage needs an alert of its own, although others name its services. */
static bool notification_filter_owes_code(const struct urgency *news,
					  const struct coverage *coverage)
{
	const struct live_incident *incident = news->incident;
	if (news->cause == NULL || news->lead->id != incident->cause.id ||
	    news->current.outage.count == 0 || coverage->has_cause_code)
		return false;
	/* Repairing the fault that they were about would not end it. */
	return problem_alerting(news->lead) == ALERTING_OWN ||
	       (incident->location.is_primary && !coverage->has_own);
}

/* Whether an incident is present, unacknowledged, and as bad as its alert has reported. */
static bool notification_filter_is_acute(const struct alert *alert, const struct urgency *news)
{
	const struct live_incident *incident = news->incident;
	return alert->gone_ms < 0 && news->cause == &incident->cause &&
	       incident->cause_gone_ms < 0 && !news->awaits_cleanup &&
	       news->current.severity >= alert->message.severity;
}

/* After lost access, an HAProxy can be silent for a timeout and a backoff longer than Pacemaker. */
#define SILENCE_DOUBT_MS CLOCK_MINUTE_MS

static bool notification_filter_is_early_guess(const struct problem *cause, int64_t now_ms)
{
	return cause->id == PROBLEM_HAPROXY_NOT_RESPONDING && cause->basis == BASIS_INFERRED &&
	       now_ms - cause->since_ms < SILENCE_DOUBT_MS;
}

static bool notification_filter_has_new_cause(const struct alert *alert, const struct urgency *news)
{
	/* A start or passing health checks are a fault's end, and no new cause. */
	const bool is_fault =
		notification_filter_is_acute(alert, news) && !news->incident->location.is_passing;
	return alert->is_flapping && alert->has_returned &&
	       (is_fault || notification_filter_outlasts_cause(news)) &&
	       !notification_filter_knows_cause(alert, news->cause);
}

/* Whether the wait for the cluster has given way to a step that the alert has not named. */
static bool notification_filter_needs_operator(struct alert *alert, const struct urgency *news)
{
	if (!notification_filter_is_acute(alert, news))
		return false;
	/* Finding the steps of each incident at each poll would be too much for a large site. */
	const struct remedy_step *step = notification_filter_first_step(
		alert->was_waiting ? problem_with_steps(news->lead) : news->lead);
	if (step == NULL)
		return false;
	if (step->kind == REMEDY_WAIT) {
		alert->was_waiting |= notification_filter_is_wait(news, step);
		return false;
	}
	/* The wait has succeeded if the node is fenced, or if only symptoms are left. */
	if (news->cause->id == PROBLEM_NODE_OFFLINE ||
	    news->cause->id == PROBLEM_NODE_SERVERS_DOWN ||
	    news->incident->location.depth < DEPTH_FRONT ||
	    alert_has_topic(alert, news->cause, step))
		alert->was_waiting = false;
	/* Pacemaker restarts what has failed. If it cannot, the cause is that it is stopped. */
	return alert->was_waiting && !news->incident->location.is_passing &&
	       news->cause->id != PROBLEM_FAILED_ACTION &&
	       news->cause->id != PROBLEM_RESOURCE_FAILED;
}

/* Reports the new cause of a flapping alert, which no longer holds back the incident's end. */
static void notification_filter_report_cause(const struct look *look, size_t at,
					     const struct urgency *news,
					     const struct coverage *coverage, int64_t since_ms)
{
	struct notification_filter *filter = look->filter;
	struct alert *namesake = notification_filter_find_namesake(look, news->cause);
	for (size_t i = 0; i < filter->count; i++) {
		struct alert *alert = &filter->alerts[i];
		if (alert != namesake &&
		    same_text(alert->message.texts[MESSAGE_INCIDENT], news->incident->id))
			alert->is_flapping = false;
	}
	if (namesake != NULL) {
		notification_filter_worsen(look, namesake, news, false);
		return;
	}
	struct alert *alert = notification_filter_open(look, news->incident);
	alert->message.since_ms = alert->present_ms = since_ms;
	alert->follows_another = true;
	/* Otherwise two causes that take turns would be news each time. */
	VEC_FOREACH (const uint32_t, topic, &filter->alerts[at].topics)
		alert_add_topic_hash(alert, *topic);
	notification_filter_begin(look, alert, news, coverage);
}

/* Reports what has changed at the same level, once it has lasted as a new alert would have to. */
static void notification_filter_report_change(const struct look *look, size_t at,
					      const struct urgency *news,
					      const struct coverage *coverage)
{
	struct alert *alert = &look->filter->alerts[at];
	if (notification_filter_is_early_guess(&news->incident->cause, look->now_ms)) {
		alert->changed_ms = -1;
		return;
	}
	const bool has_new_cause = notification_filter_has_new_cause(alert, news);
	if (!notification_filter_needs_operator(alert, news) && !has_new_cause)
		alert->changed_ms = -1;
	else if (alert->changed_ms < 0)
		alert->changed_ms = look->now_ms;
	const int64_t since_ms = alert->changed_ms;
	if (!notification_filter_has_lasted(look, since_ms, 1) ||
	    (notification_filter_is_harmless(news) &&
	     look->now_ms - since_ms < look->filter->warning_ms))
		return;
	alert->changed_ms = -1;
	if (has_new_cause)
		notification_filter_report_cause(look, at, news, coverage, since_ms);
	else
		notification_filter_worsen(look, alert, news, false);
}

static void notification_filter_report_worse(const struct look *look, struct alert *alert,
					     const struct urgency *news,
					     const struct coverage *coverage)
{
	const struct live_incident *incident = news->incident;
	const bool owes_code = notification_filter_owes_code(news, coverage);
	if (!owes_code && notification_filter_compare(&news->held, alert) <= 0)
		alert->worse_ms = -1;
	else if (alert->worse_ms < 0)
		alert->worse_ms = look->now_ms;
	const int64_t untold_ms = notification_filter_find_untold(look, news);
	const int64_t since_ms = alert->worse_ms < 0 ? untold_ms : MIN(alert->worse_ms, untold_ms);
	if (news->cause == NULL ||
	    (incident->phase == LIVE_RECOVERING &&
	     news->current.severity <= alert->message.severity) ||
	    !notification_filter_has_lasted(look, since_ms, 1))
		return;
	const bool has_risen = notification_filter_compare(&news->current, alert) > 0;
	if (owes_code || (has_risen && news->current.severity == SEVERITY_CRITICAL)) {
		alert->worse_ms = -1;
		alert = notification_filter_open(look, incident);
		alert->message.since_ms = alert->present_ms = since_ms;
		notification_filter_begin(look, alert, news, coverage);
	} else if (has_risen || untold_ms != INT64_MAX) {
		notification_filter_worsen(look, alert, news, false);
	}
}

/* Whether a pending alert has lasted. Whatever cuts a warning's delay short must last as well. */
static bool notification_filter_is_due(const struct look *look, struct alert *alert,
				       const struct urgency *news)
{
	if (!notification_filter_is_harmless(news))
		return notification_filter_has_lasted(look, alert->worse_ms, 1);
	if (!notification_filter_has_lasted(look, alert->present_ms, 1))
		return false;
	if (news->held.severity == SEVERITY_WARNING && news->floor.held < SEVERITY_WARNING)
		alert->worse_ms = look->now_ms;
	return look->now_ms - alert->present_ms >= look->filter->warning_ms;
}

/* Another alert has begun with this cause and step. */
static void notification_filter_note_told(struct alert *alert, const struct urgency *news)
{
	alert->changed_ms = -1;
	notification_filter_note_step(alert, news);
}

static void notification_filter_report(const struct look *look, const struct urgency *news,
				       const struct coverage *coverage)
{
	const struct live_incident *incident = news->incident;
	struct alert *alert =
		coverage->reporter == 0 ? NULL : &look->filter->alerts[coverage->reporter - 1];
	if (alert != NULL && alert->state == ALERT_BEGUN) {
		const size_t count = look->filter->count;
		notification_filter_report_worse(look, alert, news, coverage);
		if (look->filter->count == count)
			notification_filter_report_change(look, coverage->reporter - 1, news,
							  coverage);
		else
			notification_filter_note_told(&look->filter->alerts[coverage->reporter - 1],
						      news);
		return;
	}
	if (news->cause == NULL)
		return;
	/* The page has ended, or is about to. A cleanup can be days away. */
	if ((coverage->was_worse || (alert == NULL && incident->peak == SEVERITY_CRITICAL)) &&
	    news->awaits_cleanup)
		return;
	if (alert == NULL)
		alert = notification_filter_open(look, incident);
	alert->gone_ms = -1;
	alert->worse_ms = MIN(alert->worse_ms, notification_filter_find_untold(look, news));
	if (notification_filter_is_due(look, alert, news))
		notification_filter_begin(look, alert, news, coverage);
}

/* The index from which ended alerts fit into the limits. A large site gets room for all of its
 * services to flap. */
static size_t notification_filter_find_remembered(const struct look *look)
{
	const struct path *path = look->problems->path;
	const size_t site = path == NULL ? 0 : path->services.count;
	size_t ended = 0;
	size_t services = 0;
	for (size_t at = look->filter->count; at > 0; at--) {
		const struct alert *alert = &look->filter->alerts[at - 1];
		if (alert->state != ALERT_ENDED)
			continue;
		services += alert->services.count;
		if (++ended > REMEMBER_MAX ||
		    services > MAX(REMEMBER_SERVICES, FLAPPING_KEPT * site))
			return at;
	}
	return 0;
}

static void notification_filter_forget(const struct look *look)
{
	struct notification_filter *filter = look->filter;
	const size_t remembered = notification_filter_find_remembered(look);
	size_t kept = 0;
	for (size_t i = 0; i < filter->count; i++) {
		struct alert *alert = &filter->alerts[i];
		bool is_obsolete = false;
		if (alert->state == ALERT_PENDING)
			is_obsolete = notification_filter_has_lasted(look, alert->gone_ms, 1);
		else if (alert->state == ALERT_ENDED)
			is_obsolete =
				i < remembered || look->now_ms - alert->gone_ms >= REMEMBER_MS;
		if (is_obsolete)
			alert_done(alert);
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
		.index = alert_index_make(wc, now_ms),
		.now_ms = now_ms,
		.send = send,
		.user = user,
	};
	look.coverage = arena_array(look.index.arena, all->open_count, sizeof(*look.coverage));
	notification_filter_note_onsets(&look, all->open_count);
	notification_filter_note_plans(&look);
	for (size_t i = 0; i < filter->count; i++)
		notification_filter_match(&look, i);
	for (size_t i = 0; i < all->open_count; i++)
		notification_filter_report(&look, &look.index.urgencies[i], &look.coverage[i]);
	notification_filter_forget(&look);
	map_done(&look.reported);
	alert_index_done(&look.index);
	return look.has_new_cause;
}

void notification_filter_clock_set(struct notification_filter *filter, int64_t by_ms)
{
	if (filter->planned_until_ms > 0) {
		filter->planned_from_ms += by_ms;
		filter->planned_until_ms += by_ms;
	}
	for (size_t i = 0; i < filter->onsets.services.used; i++)
		filter->onsets.at_ms[i] += by_ms;
	for (size_t i = 0; i < filter->count; i++) {
		struct alert *alert = &filter->alerts[i];
		int64_t *const times[] = { &alert->present_ms, &alert->gone_ms, &alert->worse_ms,
					   &alert->changed_ms, &alert->hidden_ms };
		for (size_t k = 0; k < ARRAY_SIZE(times); k++) {
			if (*times[k] >= 0 && *times[k] < CLOCK_END_MS)
				*times[k] += by_ms;
		}
	}
}
