/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Drops suggested steps that the evidence does not support, such as restarting a healthy server. */

#include "diagnosis/remedy/evidence.h"

#include <string.h>

#include "base/find_text.h"
#include "base/same.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/reason.h"
#include "model/units/error_text.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* Where a reason puts the fault, seen from the program that fails. */
enum fault_site {
	SITE_PROGRAM = 0, /* or its host; the site of most reasons */
	SITE_UNKNOWN,
	SITE_NETWORK,
	SITE_DATABASE, /* which is reachable, and rejects it */
};

/* What HAProxy's counters show of the servers of a backend. */
enum server_sign { SIGN_NONE, SIGN_ERRORS, SIGN_DELAY };

bool evidence_points_to_peer(const struct reason *reason)
{
	return reason_kind_of(reason) == REASON_ERROR &&
	       error_text_is_failed_connection(reason->log_line);
}

static enum fault_site evidence_site(const struct reason *reason)
{
	static const enum fault_site sites[REASON_KIND_COUNT] = {
		[REASON_UNKNOWN] = SITE_UNKNOWN,       [REASON_BAD_LINK] = SITE_NETWORK,
		[REASON_DETACHED] = SITE_NETWORK,      [REASON_FILTERED] = SITE_NETWORK,
		[REASON_FORBIDDEN] = SITE_NETWORK,     [REASON_NO_SOCKETS] = SITE_NETWORK,
		[REASON_PACKET_LOSS] = SITE_NETWORK,   [REASON_PARTITIONED] = SITE_NETWORK,
		[REASON_UNREACHABLE] = SITE_NETWORK,   [REASON_ACCESS_RULE] = SITE_DATABASE,
		[REASON_HOST_BLOCKED] = SITE_DATABASE, [REASON_LOCKED] = SITE_DATABASE,
		[REASON_LOGIN] = SITE_DATABASE,        [REASON_READ_ONLY] = SITE_DATABASE,
	};
	if (evidence_points_to_peer(reason))
		return SITE_NETWORK;
	return sites[reason_kind_of(reason)];
}

static enum server_sign evidence_sign(const struct problem *p)
{
	static const enum server_sign signs[PROBLEM_CODE_COUNT] = {
		[PROBLEM_ANSWERS_CUT] = SIGN_ERRORS,
		[PROBLEM_ANSWERS_MISSING] = SIGN_ERRORS,
		[PROBLEM_APPLICATION_ERRORS] = SIGN_ERRORS,
		[PROBLEM_LOGGED_ERRORS] = SIGN_ERRORS,
		[PROBLEM_SERVER_FAILS_REQUESTS] = SIGN_ERRORS,
		[PROBLEM_SERVER_FLAPPING] = SIGN_ERRORS,
		[PROBLEM_SERVER_OUTLIER] = SIGN_ERRORS,
		[PROBLEM_ANSWERS_SLOW] = SIGN_DELAY,
		[PROBLEM_ANSWERS_STOPPED] = SIGN_DELAY,
		[PROBLEM_CLIENTS_LEAVE] = SIGN_DELAY,
		[PROBLEM_CONNECTIONS_CLOSED] = SIGN_DELAY,
		[PROBLEM_QUEUE_SLOW] = SIGN_DELAY,
		[PROBLEM_QUEUE_TIMEOUT] = SIGN_DELAY,
	};
	return signs[p->id];
}

bool evidence_is_of_servers(const struct problem *p)
{
	return !p->over && evidence_sign(p) != SIGN_NONE;
}

enum remedy_server_rating evidence_server_rating(const struct remedy_finder *f,
						 const struct hap_row *row)
{
	for (size_t i = 0; i < f->suspect_count; i++) {
		const struct problem *p = f->suspects[i];
		if (p->about.kind == ENTITY_SERVER && hap_is_called(row, p->about.name))
			return p->id == PROBLEM_SERVER_FAILS_REQUESTS ? SERVER_RATING_FAILING
								      : SERVER_RATING_OUTLIER;
	}
	for (size_t i = 0; i < f->problem->also.count; i++) {
		const struct entity *entity = &f->problem->also.items[i];
		if (entity->kind == ENTITY_SERVER && hap_is_called(row, entity->name))
			return SERVER_RATING_FAILING;
	}
	return SERVER_RATING_NONE;
}

static bool evidence_has_errors(const struct hap_row *row)
{
	return row->numbers[HAP_HRSP_5XX] > 0 || row->numbers[HAP_ERESP] > 0;
}

/* Whether the servers of a backend are failing or delaying requests now, and this one has a part. */
static bool evidence_shares_failures(const struct remedy_finder *f, const struct hap_row *row)
{
	for (size_t i = 0; i < f->suspect_count; i++) {
		const struct problem *p = f->suspects[i];
		if (p->about.kind != ENTITY_BACKEND || p->severity < SEVERITY_WARNING ||
		    !same_text(p->about.proxy, row->proxy))
			continue;
		if (evidence_sign(p) == SIGN_ERRORS ? evidence_has_errors(row)
						    : row->numbers[HAP_STOT] > 0)
			return true;
	}
	return false;
}

static bool evidence_may_restart_help(const struct reason *reason)
{
	const enum fault_site site = evidence_site(reason);
	if (site == SITE_PROGRAM && reason_kind_of(reason) == REASON_ERROR)
		return !error_text_outlasts_restart(reason->log_line);
	return site == SITE_UNKNOWN || site == SITE_PROGRAM;
}

static bool evidence_supports_restart(const struct remedy_finder *f,
				      const struct cluster_proxy *server)
{
	const struct node_service *unit = service_behind(f->cluster, server);
	if (service_is_down(unit))
		return true;
	const struct reason reason = triage_server(f->cluster, server, f->now_ms, f->scratch);
	if (!evidence_may_restart_help(&reason))
		return false;
	/* A program also logs errors that no client notices. In TCP mode, HAProxy cannot count them. */
	const bool is_unnoticed = reason.kind == REASON_ERROR &&
				  server->row->numbers[HAP_HRSP_5XX] == 0 &&
				  !evidence_has_errors(server->row);
	if (reason.kind != REASON_UNKNOWN && !is_unnoticed)
		return true;
	return server->row->state == HAP_STATE_DOWN ||
	       path_is_failing(f->path, (size_t)(server - f->cluster->proxies)) ||
	       evidence_server_rating(f, server->row) != SERVER_RATING_NONE ||
	       evidence_shares_failures(f, server->row);
}

/* Of several servers, each can have its own reason. */
static bool evidence_supports_network_repair(const struct remedy_finder *f,
					     const struct remedy_step *step)
{
	const enum fault_site site = evidence_site(f->problem->reason);
	return step->server != NULL || site == SITE_UNKNOWN || site == SITE_NETWORK;
}

static bool evidence_supports(const struct remedy_finder *f, const struct remedy_step *step)
{
	if (step->action == DO_SERVICE_RESTART && step->server != NULL)
		return evidence_supports_restart(f, step->server);
	if (step->action == DO_RESTART)
		return evidence_may_restart_help(f->problem->reason);
	if (step->task == MANUAL_UNBLOCK || step->task == MANUAL_REPAIR_LINK)
		return evidence_supports_network_repair(f, step);
	if (step->task == MANUAL_POWER_ON)
		return !liveness_is_heard(f->cluster, step->node);
	return true;
}

/* A scope, a template, and a unit that is masked or has no file. */
static bool evidence_is_unstartable(const struct cluster *c, const char *node, const char *unit)
{
	if (same_text(strrchr(unit, '.'), ".scope") || strstr(unit, "@.") != NULL)
		return true;
	const struct network *network = network_of(c);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		if (!same_text(network->hosts[i].name, node))
			continue;
		const struct network_daemon *daemon =
			FIND_BY(facts->daemons, facts->daemon_count, unit, unit);
		if (daemon != NULL)
			return daemon->setup == SETUP_REMOVED;
	}
	return false;
}

bool evidence_starts_unit(const struct remedy_step *step)
{
	return step->action == DO_SERVICE_RESTART || step->action == DO_UNIT_START ||
	       step->action == DO_HAPROXY_RESTART || step->action == DO_KEEPALIVED_RESTART;
}

const struct node_service *evidence_find_unit(const struct remedy_finder *f,
					      const struct remedy_step *step)
{
	const struct reason *reason = f->problem->reason;
	if (!evidence_starts_unit(step))
		return NULL;
	if (step->server != NULL)
		return service_behind(f->cluster, step->server);
	if (reason == NULL || reason->unit == NULL || !same_text(reason->node, step->node))
		return NULL;
	return same_or_any(step->unit, reason->unit->unit) ? reason->unit : NULL;
}

static void evidence_check_start(struct remedy_finder *f, struct remedy_step *step)
{
	const char *unit = step->unit;
	const char *node = step->node;
	const struct node_service *report = evidence_find_unit(f, step);
	if (report != NULL && report->is_masked && report->unit != NULL) {
		*step = REMEDY_RUN(
			f->arena, REMEDY_RISK_LOW, node,
			remedy_text(f, "unless it is retired, unmask %s on %s", report->unit, node),
			"systemctl", "unmask", report->unit);
		return;
	}
	if (unit == NULL || !evidence_is_unstartable(f->cluster, node, unit))
		return;
	*step = remedy_manual(MANUAL_FIX_FILE, unit, node,
			      remedy_text(f,
					  "unmask or replace %s on %s, unless it is retired: "
					  "systemd cannot start it",
					  unit, node));
	step->goal = GOAL_PROBLEM_GONE;
}

/* Short outputs show a rule's request in place of the steps, but it was made without the reason. */
static void evidence_check_request(struct problem *p)
{
	const struct remedy_step *request = p->advice.then;
	if (request == NULL || request->words.count > 0 || evidence_site(p->reason) == SITE_UNKNOWN)
		return;
	for (size_t i = 0; i < p->steps.count; i++) {
		if (remedy_is_same(&p->steps.items[i], request))
			return;
	}
	p->advice.then = NULL;
}

static bool evidence_blames_file(const struct reason *reason)
{
	return reason_kind_of(reason) == REASON_ERROR && error_text_may_be_stale(reason->log_line);
}

/* Whether a step restarts a running program, which helps only once its files are in order. */
static bool evidence_is_second_step(const struct remedy_finder *f, const struct remedy_step *step)
{
	if (step->action != DO_SERVICE_RESTART || step->server == NULL)
		return step->action == DO_RESTART && evidence_blames_file(f->problem->reason);
	const struct reason reason = triage_server(f->cluster, step->server, f->now_ms, f->scratch);
	return evidence_blames_file(&reason) && !service_is_down(reason.unit);
}

/* Without the restart, the logged error is the first thing to fix. Returns whether it is. */
static bool evidence_replace_restart(struct remedy_finder *f)
{
	const struct reason *reason = f->problem->reason;
	struct remedy *steps = &f->problem->steps;
	if (reason == NULL || reason->log_line == NULL ||
	    (evidence_may_restart_help(reason) && !evidence_blames_file(reason)) ||
	    (steps->count > 0 && steps->items[0].kind == REMEDY_ACT))
		return false;
	if (steps->count == 0)
		remedy_put_reason_fix(f, reason);
	if (steps->count > 0 && steps->items[0].task == MANUAL_FIX_FILE)
		steps->items[0].is_generic = false;
	return true;
}

void evidence_check_steps(struct remedy_finder *f)
{
	struct remedy *steps = &f->problem->steps;
	struct vec deferred = { 0 };
	bool has_lost_restart = false;
	size_t kept = 0;
	for (size_t i = 0; i < steps->count; i++) {
		struct remedy_step step = steps->items[i];
		if (!evidence_supports(f, &step)) {
			has_lost_restart |= step.kind == REMEDY_ACT;
			continue;
		}
		evidence_check_start(f, &step);
		if (evidence_is_second_step(f, &step))
			VEC_PUSH(&deferred, struct remedy_step, step);
		else
			steps->items[kept++] = step;
	}
	steps->count = kept;
	const bool is_replaced =
		(has_lost_restart || deferred.count > 0) && evidence_replace_restart(f);
	VEC_FOREACH (const struct remedy_step, step, &deferred)
		remedy_put(f, *step);
	vec_done(&deferred);
	if (is_replaced)
		remedy_put_log(f, f->problem->reason);
	evidence_check_request(f->problem);
}
