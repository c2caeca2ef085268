/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Moves each service through its states, and sets its alarm level. A level rises at once, and falls
 * only after a hold time. */

#include "diagnosis/incidents/levels.h"

#include <sys/param.h>

#include "base/arena.h"
#include "diagnosis/changes/request_meters.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/impact.h"
#include "model/visibility.h"

#define HOLD_MIN_MS 4000

/* Requests that still fail or wait extend an alarm by up to this long, until they have a
 * level of their own. With little traffic, a hang or a frontend's fault takes longer to get one. */
#define DOUBT_MS      30000
#define HANG_DOUBT_MS 60000

/* What one update shows of a service. */
enum level_sign {
	SIGN_OUTAGE, /* most requests fail, or nothing serves it */
	SIGN_FAILURES,
	SIGN_NEITHER, /* its symptom is gone, but nothing shows that it works */
	SIGN_SUCCESS,
	SIGN_BLIND, /* no source covers it */
	SIGN_COUNT,
};

/* The next state. Only a success leads to recovering, and only the end of the hold to OK. */
static const enum service_health transitions[HEALTH_COUNT][SIGN_COUNT] = {
	/* clang-format off */
	/*                      outage       failures         neither            success            blind */
	[HEALTH_OK]         = { HEALTH_DOWN, HEALTH_DEGRADED, HEALTH_OK,         HEALTH_OK,         HEALTH_OK },
	[HEALTH_DEGRADED]   = { HEALTH_DOWN, HEALTH_DEGRADED, HEALTH_DEGRADED,   HEALTH_RECOVERING, HEALTH_UNKNOWN },
	[HEALTH_DOWN]       = { HEALTH_DOWN, HEALTH_DEGRADED, HEALTH_DOWN,       HEALTH_RECOVERING, HEALTH_UNKNOWN },
	[HEALTH_RECOVERING] = { HEALTH_DOWN, HEALTH_DEGRADED, HEALTH_RECOVERING, HEALTH_RECOVERING, HEALTH_UNKNOWN },
	[HEALTH_UNKNOWN]    = { HEALTH_DOWN, HEALTH_DEGRADED, HEALTH_UNKNOWN,    HEALTH_RECOVERING, HEALTH_UNKNOWN },
	/* clang-format on */
};

int64_t levels_hold_ms(const struct snapshot *snapshot)
{
	int64_t hold_ms = HOLD_MIN_MS;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && visibility_is_current(source))
			hold_ms = MAX(hold_ms, source->status.interval_ms * 3 / 2);
	}
	return hold_ms;
}

bool levels_is_blind(const struct snapshot *snapshot, enum section_kind kind)
{
	bool has_source = false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != kind || !visibility_expects_data(source))
			continue;
		if (visibility_is_current(source))
			return false;
		has_source = true;
	}
	return has_source;
}

const char *levels_name(const struct path *path, uint32_t service)
{
	const char *name = path_hop(path, service)->name;
	return path_impact_is_duplicate(path, service) ? path_impact_shared_name(path, name) : name;
}

struct map levels_find_aliases(const struct path *path)
{
	const struct cluster *c = path->cluster;
	struct map aliases = { 0 };
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const uint32_t at = path_hop(path, *service)->at;
		size_t top = at == PATH_NONE ? CLUSTER_NONE : c->services[at].resource;
		if (top == CLUSTER_NONE)
			continue;
		while (c->pacemaker->resources[top].parent >= 0)
			top = (size_t)c->pacemaker->resources[top].parent;
		const uint32_t alias = path_service(path, c->pacemaker->resources[top].id);
		if (alias != PATH_NONE && path_hop(path, alias)->at == PATH_NONE)
			map_add(&aliases, path_hop(path, alias)->name, *service);
	}
	return aliases;
}

static bool levels_is_by_pacemaker(const struct path *path, uint32_t service)
{
	return path_hop(path, path_root_cause(path, service))->kind == HOP_RESOURCE &&
	       path_find_on_chain(path, service, HOP_BACKEND) == PATH_NONE;
}

bool levels_is_unconfirmed(const struct problems *problems, uint32_t service)
{
	const struct path *path = problems->path;
	const struct hop *hop = path_hop(path, service);
	return problems->held_count > 0 && levels_is_by_pacemaker(path, service) &&
	       map_get(&path->service_causes, hop->name) == MAP_NONE;
}

static enum severity levels_grade(const struct problems *problems, uint32_t service)
{
	const struct path *path = problems->path;
	const struct hop *hop = path_hop(path, service);
	if (!path_impact_is_hit(hop) || hop->mark == MARK_UNKNOWN)
		return SEVERITY_OK;
	const bool is_counted = hop->fault != FAULT_NONE && hop->losing != SEVERITY_OK;
	if (hop->state == HOP_DOWN && !is_counted &&
	    (!path_impact_is_outage(path, service) || levels_is_unconfirmed(problems, service)))
		return SEVERITY_INFO;
	if (hop->mark == MARK_CRITICAL)
		return SEVERITY_CRITICAL;
	return hop->mark == MARK_WARNING ? SEVERITY_WARNING : SEVERITY_INFO;
}

/* An HAProxy that was never read does not count, or a failover to it would never end an alarm. */
static bool levels_has_lost_route(const struct path *path, uint32_t route)
{
	const uint32_t haproxy = path_needed(path, route, HOP_HAPROXY);
	if (!path_has_fault(path, haproxy, FAULT_UNREADABLE))
		return false;
	const uint32_t source = path_hop(path, haproxy)->at;
	return source != PATH_NONE &&
	       visibility_was_ever_seen(&path->cluster->snapshot->sources[source]);
}

static bool levels_has_lost_visibility(const struct path *path, uint32_t service)
{
	const struct hop *hop = path_hop(path, service);
	if (hop->state == HOP_DOWN && hop->mark == MARK_UNKNOWN)
		return true;
	bool has_route = false;
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind != HOP_ROUTE)
			continue;
		if (!levels_has_lost_route(path, link->to))
			return false;
		has_route = true;
	}
	return has_route;
}

bool levels_is_served(const struct path *path, const char *name)
{
	const uint32_t service = path_service(path, name);
	if (service == PATH_NONE || levels_has_lost_visibility(path, service))
		return false;
	const struct hop *hop = path_hop(path, service);
	return !path_impact_is_hit(hop) && hop->state != HOP_UNKNOWN && hop->mark != MARK_UNKNOWN;
}

static enum level_witness levels_find_witness(const struct path *path, uint32_t service)
{
	const struct hop *hop = path_hop(path, service);
	if (path_has_fault(path, hop->root, FAULT_STOPPING))
		return SEEN_IN_MOVE;
	if (levels_is_by_pacemaker(path, service))
		return SEEN_IN_PACEMAKER;
	return path_impact_is_counted(hop) ? SEEN_IN_REQUESTS : SEEN_IN_CHECKS;
}

/* The sign of a service that has a symptom. A counted share overrules an inferred outage. */
static enum level_sign levels_read_symptom(const struct hop *hop)
{
	const bool is_partial = hop->probable && hop->fault == FAULT_SOME_ERRORS;
	return hop->state == HOP_DOWN && !is_partial ? SIGN_OUTAGE : SIGN_FAILURES;
}

/* Whether holter could not tell if this service had recovered. */
static bool levels_is_unseen(const struct path *path, const struct service_level *level,
			     bool has_successes)
{
	const struct snapshot *snapshot = path->cluster->snapshot;
	const uint32_t service = path_service(path, level->service);
	/* A node that shuts down stops its resources, and then stops reporting on them. */
	if (level->severity <= SEVERITY_INFO || level->witness == SEEN_IN_MOVE)
		return false;
	if (service == PATH_NONE)
		return levels_is_blind(snapshot,
				       level->is_backend ? SECTION_HAPROXY : SECTION_PACEMAKER);
	/* Health checks pass behind a VIP that is down. */
	if (level->witness == SEEN_IN_PACEMAKER && !has_successes &&
	    levels_is_blind(snapshot, SECTION_PACEMAKER))
		return true;
	return levels_has_lost_visibility(path, service);
}

/* Adds a level, unless its service already has one that is as high. */
static void levels_raise(struct vec *levels, struct map *index, struct service_level level)
{
	const size_t at = map_add_or_get(index, level.service, levels->count);
	struct service_level *items = levels->items;
	if (items == NULL || at == levels->count)
		VEC_PUSH(levels, struct service_level, level);
	else if (level.severity > items[at].severity)
		items[at] = level;
	else if (level.health == HEALTH_UNKNOWN) /* Another symptom's end will not end this one. */
		items[at].witness = MAX(items[at].witness, level.witness);
}

/* An outage that is too new to raise a level is still no recovery, as between two failed starts. */
static bool levels_is_still_down(const struct problems *problems, const struct service_level *level)
{
	const uint32_t service = path_service(problems->path, level->service);
	return level->was_down && service != PATH_NONE &&
	       path_impact_is_outage(problems->path, service) &&
	       levels_is_unconfirmed(problems, service);
}

/* Whether every HAProxy responds without this backend, so that no request can show its recovery. */
static bool levels_is_removed(const struct path *path, const struct service_level *level)
{
	const struct snapshot *snapshot = path->cluster->snapshot;
	return level->is_backend && path_service(path, level->service) == PATH_NONE &&
	       visibility_count_haproxies(snapshot) > 0 &&
	       visibility_has_all(snapshot, SECTION_HAPROXY);
}

/* A new HAProxy process takes its servers for up, and has no counts yet. */
static bool levels_is_untried(const struct incident_update *update,
			      const struct request_meter_signs *signs)
{
	return signs->served_ms < signs->reloaded_ms &&
	       signs->read_ms - signs->reloaded_ms < update->hold_ms;
}

/* Whether an incident's clients were failing at a time. Nothing dates what the first look found. */
static bool levels_was_failing(const struct live_incident *it, int64_t at_ms)
{
	const int64_t until_ms = it->served_ms >= 0 ? it->served_ms : it->ended_ms;
	return it->outage_count > 0 && (it->is_from_start || it->outage_ms <= at_ms) &&
	       (until_ms < 0 || until_ms > at_ms);
}

/* For each former level, whether holter saw its outage for two holds. That includes relapses, and
 * each incident that has had the service. */
static const bool *levels_find_lasting(const struct incident_update *update)
{
	const struct live_incidents *before = update->before;
	bool *has_lasted = arena_array(update->scratch, before->level_count, sizeof(*has_lasted));
	for (size_t i = 0; before->level_count > 0 && i < before->count; i++) {
		const struct live_incident *it = &before->items[i];
		for (size_t k = 0; k < it->cost_count; k++) {
			const struct service_level *level =
				live_incidents_level(before, it->costs[k].service);
			if (level == NULL)
				continue;
			const int64_t end_ms =
				level->better_ms < 0 ? update->now_ms : level->better_ms;
			has_lasted[level - before->levels] |=
				levels_was_failing(it, end_ms - 2 * update->hold_ms);
		}
	}
	return has_lasted;
}

/* What the requests since an outage's symptom went have shown. Another fault may have followed at
 * once, and with little traffic, that takes a minute to get a level. */
static enum share_recovery levels_judge_recovery(const struct incident_update *update,
						 const struct service_level *level,
						 const struct request_meter_signs *signs,
						 bool has_lasted)
{
	const int64_t used_ms = MAX(signs->served_ms, signs->failed_ms);
	if (level->severity != SEVERITY_CRITICAL || used_ms == 0 ||
	    !incident_is_within(update, used_ms, HANG_DOUBT_MS) ||
	    levels_is_removed(update->problems->path, level))
		return SHARE_RECOVERED;
	if (signs->served_ms < level->better_ms - update->hold_ms)
		return SHARE_UNCLEAR;
	const struct request_meter *meter =
		request_meters_find(update->history, HAP_BACKEND, level->service);
	const enum share_recovery recovery =
		update->is_continuous ? share_detector_judge_recovery(&meter->series.failures)
				      : SHARE_RECOVERED;
	/* An outage can end within seconds of being found, as after lost access. That is too brief
	 * for a notification, so it must not keep the status critical for another minute. */
	return recovery == SHARE_RECOVERING && !has_lasted ? SHARE_RECOVERED : recovery;
}

/* Whether a level outlasts its hold, because its fault may have given way to one that has no level
 * yet. `is_blocked`: requests wait, or a frontend may be refusing them. */
static bool levels_is_extended(const struct incident_update *update,
			       const struct service_level *level,
			       const struct request_meter_signs *signs, bool is_blocked)
{
	const int64_t now_ms = update->now_ms;
	const int64_t due_ms = level->better_ms + update->hold_ms;
	const bool may_hang = is_blocked && now_ms - signs->served_ms > update->hold_ms;
	if (level->severity < SEVERITY_WARNING ||
	    levels_is_removed(update->problems->path, level) ||
	    now_ms >= due_ms + (may_hang ? HANG_DOUBT_MS : DOUBT_MS))
		return false;
	if (is_blocked || levels_is_untried(update, signs))
		return true;
	/* A backend that has had no request counts as failing at holter's start or the last reload. */
	const bool is_unsampled = signs->served_ms == 0 && signs->failed_ms == 0;
	const int64_t failed_ms = is_unsampled ? signs->reloaded_ms : signs->failed_ms;
	/* With little traffic, a hold can pass without any request. Only time between polls counts. */
	const int64_t quiet_ms = (signs->served_ms < failed_ms ? 2 : 1) * update->hold_ms;
	return failed_ms > 0 && signs->read_ms - failed_ms < quiet_ms;
}

/* Whether requests have failed or waited since the symptom went, so that the level still counts. */
static bool levels_is_in_doubt(const struct incident_update *update,
			       const struct service_level *level,
			       const struct request_meter_signs *signs)
{
	const int64_t due_ms = level->better_ms + update->hold_ms;
	if (signs->served_ms < level->better_ms &&
	    (signs->failed_ms > level->better_ms || levels_is_untried(update, signs)))
		return true;
	/* Requests that begin to wait during the hold may just be slow. So may those after its end,
	 * while others succeed. */
	const bool is_stuck = signs->is_waiting && !live_incident_is_improving(level);
	if (update->now_ms < due_ms)
		return is_stuck;
	const bool is_blocked = (signs->is_waiting || signs->may_be_cut_off) &&
				!incident_is_within(update, signs->served_ms, update->hold_ms);
	return is_stuck || is_blocked || (signs->is_waiting && update->last_ms < due_ms) ||
	       signs->failed_ms >= MAX(due_ms, signs->read_ms - 2 * update->hold_ms) ||
	       update->now_ms - signs->read_ms > update->hold_ms;
}

/* Whether a recovery's successes have stopped, although requests keep coming. TCP sessions that
 * hang show in no other way until they are many, or time out. */
static bool levels_has_stalled(const struct incident_update *update,
			       const struct service_level *level,
			       const struct request_meter_signs *signs)
{
	return signs->served_ms >= level->better_ms &&
	       signs->lulls.used_ms - MAX(signs->served_ms, signs->lulls.to_ms) > update->hold_ms;
}

/* The sign of a service that is in sight, and whose symptom is gone or milder. */
static enum level_sign levels_read_improvement(const struct incident_update *update,
					       const struct service_level *level,
					       const struct request_meter_signs *signs,
					       enum share_recovery recovery)
{
	const struct path *path = update->problems->path;
	const uint32_t service = path_service(path, level->service);
	if (service == PATH_NONE || levels_has_lost_visibility(path, service))
		return SIGN_NEITHER;
	const struct hop *hop = path_hop(path, service);
	if (hop->state == HOP_DOWN || hop->losing > SEVERITY_INFO)
		return levels_read_symptom(hop);
	const bool is_improving = live_incident_is_improving(level);
	const bool is_blocked = signs->is_waiting || signs->may_be_cut_off;
	const enum level_sign as_before = level->was_down ? SIGN_OUTAGE : SIGN_FAILURES;
	if ((level->health == HEALTH_RECOVERING && is_blocked && !is_improving) ||
	    levels_has_stalled(update, level, signs))
		return as_before;
	if (recovery == SHARE_RELAPSING ||
	    signs->failed_ms > MAX(signs->served_ms, level->better_ms))
		return signs->served_ms < level->better_ms ? as_before : SIGN_FAILURES;
	if (!is_improving || signs->is_waiting)
		return SIGN_NEITHER;
	/* A new process shows its successes at once, its failures a poll later, and a hang last. */
	const int64_t doubt_ms = MAX(signs->failed_ms, signs->reloaded_ms);
	if (level->witness == SEEN_IN_REQUESTS)
		return signs->served_ms > MAX(doubt_ms, signs->reloaded_ms + update->hold_ms)
			       ? SIGN_SUCCESS
			       : SIGN_NEITHER;
	/* Checks pass, and a VIP starts, while a rule denies every client. So they count only for a
	 * service without clients. Behind a VIP that is down, HAProxy cannot tell if it has any. */
	const int64_t used_ms = MAX(signs->served_ms, signs->failed_ms);
	const bool is_idle = level->witness == SEEN_IN_CHECKS
				     ? !incident_is_within(update, used_ms, HANG_DOUBT_MS)
				     : !level->is_backend;
	return is_idle || signs->served_ms > MAX(doubt_ms, level->better_ms) ? SIGN_SUCCESS
									     : SIGN_NEITHER;
}

/* Advances a level as if its symptom were gone. Returns whether it still holds. */
static bool levels_hold(const struct incident_update *update, struct service_level *level,
			bool has_lasted)
{
	const struct request_meter_signs *signs =
		request_meters_find_signs(update->history, level->service);
	const int64_t now_ms = update->now_ms;
	const bool has_successes = now_ms - signs->served_ms <= 2 * update->hold_ms;
	const bool is_unseen = levels_is_unseen(update->problems->path, level, has_successes);
	if (is_unseen || levels_is_still_down(update->problems, level)) {
		level->health = transitions[level->health][is_unseen ? SIGN_BLIND : SIGN_OUTAGE];
		level->current = level->severity;
		level->better_ms = -1;
		return true;
	}
	/* Only a success shows that a frontend's new failures are not this service's clients. */
	const bool is_cut_off = signs->may_be_cut_off && !has_successes &&
				(level->better_ms < 0 || signs->served_ms < level->better_ms);
	if (level->better_ms < 0 || level->better_ms > now_ms)
		level->better_ms = now_ms;
	const enum share_recovery recovery =
		levels_judge_recovery(update, level, signs, has_lasted);
	const bool is_in_doubt =
		recovery >= SHARE_UNCLEAR || is_cut_off || levels_is_in_doubt(update, level, signs);
	level->current = is_in_doubt ? level->severity : SEVERITY_OK;
	const enum level_sign sign = levels_read_improvement(update, level, signs, recovery);
	level->health = transitions[level->health][sign];
	return recovery != SHARE_RECOVERED || now_ms < level->better_ms + update->hold_ms ||
	       levels_is_extended(update, level, signs, signs->is_waiting || is_cut_off);
}

void levels_update(const struct incident_update *update)
{
	const struct live_incidents *before = update->before;
	struct live_incidents *after = update->after;
	const struct problems *problems = update->problems;
	const struct path *path = problems->path;
	struct vec levels = { 0 };
	struct map index = { 0 };
	after->sees_outages = !levels_is_blind(path->cluster->snapshot, SECTION_HAPROXY) &&
			      !levels_is_blind(path->cluster->snapshot, SECTION_PACEMAKER);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const enum severity severity = levels_grade(problems, *service);
		after->sees_outages &= !levels_has_lost_visibility(path, *service);
		if (severity == SEVERITY_OK)
			continue;
		struct service_level level = {
			.service = levels_name(path, *service),
			.is_backend = hop->at != PATH_NONE,
			.health = transitions[HEALTH_OK][levels_read_symptom(hop)],
			.witness = levels_find_witness(path, *service),
			.severity = severity,
			.was_down = hop->state == HOP_DOWN && !hop->probable,
			.current = severity,
			.better_ms = -1,
		};
		levels_raise(&levels, &index, level);
	}
	const bool *has_lasted = before == NULL ? NULL : levels_find_lasting(update);
	for (size_t i = 0; before != NULL && i < before->level_count; i++) {
		struct service_level level = before->levels[i];
		if (levels_hold(update, &level, has_lasted[i]))
			levels_raise(&levels, &index, level);
	}
	live_incidents_set_levels(after, levels.items, levels.count);
	VEC_FOREACH (const struct service_level, level, &levels) {
		after->is_settling |= level->better_ms >= 0;
		after->sees_outages &= level->health != HEALTH_UNKNOWN;
	}
	map_done(&index);
	vec_done(&levels);
}
