/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the most likely reason for a failure from the unit's state, its log and the health
 * check. */

#include "model/units/triage.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/profile.h"
#include "model/snapshot.h"
#include "model/units/error_text.h"
#include "model/units/managed.h"
#include "model/units/services.h"
#include "model/units/unit_name.h"

/* A shell or container engine adds this to the signal that has ended its child. */
#define EXIT_SIGNALED 128

/* A start shows in HAProxy within this time: its default check interval, a poll, and rounding. */
#define FIRST_CHECK_MS 4000

static bool triage_conclude(struct reason *reason, enum reason_kind kind, const char *text)
{
	reason->kind = kind;
	reason->text = text;
	return true;
}

/* A unit that was ended from outside did not die of what it logged before. */
static bool triage_outside_end(struct reason *reason, int64_t now_ms)
{
	const struct node_service *unit = reason->unit;
	if (service_keeps_being_stopped(unit, now_ms))
		return triage_conclude(reason, REASON_KEPT_STOPPED, NULL);
	if (!service_is_down(unit))
		return false;
	if (unit->is_masked)
		return triage_conclude(reason, REASON_STOPPED, NULL);
	if (same_text(unit->result, "oom-kill") || unit->faults[SUSPECT_MEMORY] != NULL)
		return triage_conclude(reason, REASON_NO_MEMORY, "out of memory");
	if (service_phase(unit, now_ms) == PHASE_STOPPED &&
	    (service_was_stopped(unit) || same_text(unit->active, "paused")))
		return triage_conclude(reason, REASON_STOPPED, NULL);
	if (unit->exit_status == (same_text(unit->result, "signal") ? 0 : EXIT_SIGNALED) + SIGKILL)
		return triage_conclude(reason, REASON_KILLED, "killed by SIGKILL");
	return false;
}

static const char *triage_fault_text(enum reason_suspect suspect, const char *subject,
				     struct arena *arena)
{
	switch (suspect) {
	case SUSPECT_MEMORY: return "out of memory";
	case SUSPECT_SPACE: return arena_printf(arena, "%s is full", subject);
	case SUSPECT_INODES: return arena_printf(arena, "%s has no free inodes", subject);
	case SUSPECT_FILES: return arena_printf(arena, "too many open files, limit %s", subject);
	case SUSPECT_LISTENER: return "its accept queue is full";
	case SUSPECT_CONNECTIONS: return "connections open but stall, probably on large packets";
	default: return NULL;
	}
}

static bool triage_suspects(struct reason *reason, struct arena *arena)
{
	for (enum reason_suspect i = 0; i < SUSPECT_COUNT; i++) {
		const char *subject = reason->unit->faults[i];
		if (subject == NULL)
			continue;
		reason->subject = *subject == '\0' ? NULL : subject;
		return triage_conclude(reason, reason_of_suspect(i),
				       triage_fault_text(i, subject, arena));
	}
	return false;
}

/* A running program logs minor failures all day, and an older helper reports any last line. */
static bool triage_log(struct reason *reason)
{
	const struct node_service *unit = reason->unit;
	/* What a socket unit or xinetd starts for a connection has exited. */
	const bool is_running = unit->found == SERVICE_LISTENS && !service_is_down(unit) &&
				!unit_name_is_socket(unit->unit) &&
				!shared_unit_is_inetd(unit->held_by);
	if (unit->log_reason == NULL ||
	    error_text_rank(unit->log_reason) < (is_running ? ERROR_RANK_STRONG : ERROR_RANK_WEAK))
		return false;
	/* Without its child, a supervisor logs its own failed connections, and not the cause. */
	if (!is_running && !service_is_down(unit) && unit->shares.count > 0 &&
	    profile_child_of_unit(unit->unit) != NULL)
		return false;
	enum reason_kind kind = error_text_kind(unit->log_reason);
	if (kind == REASON_UNKNOWN && !is_running && strstr(unit->log_reason, "/etc/") != NULL)
		kind = REASON_CONFIG;
	reason->log_line = unit->log_reason;
	return triage_conclude(reason, kind == REASON_UNKNOWN ? REASON_ERROR : kind,
			       error_text_message(unit->log_reason));
}

/* How a unit has exited, which does not say why. */
static const char *triage_exit_text(const struct node_service *unit, struct arena *arena)
{
	if (unit->result == NULL || text_is_choice("success|-", unit->result))
		return NULL;
	if (text_is_choice("signal|core-dump", unit->result) && unit->exit_status > 0)
		return arena_printf(arena, "crashed with signal %d", (int)unit->exit_status);
	if (same_text(unit->result, "exit-code") && unit->exit_status >= 0)
		return arena_printf(arena, "exit status %d", (int)unit->exit_status);
	return same_text(unit->result, "start-limit-hit") ? "start limit hit" : unit->result;
}

struct reason triage_unit(const struct node_service *unit, const char *node, int64_t now_ms,
			  struct arena *arena)
{
	struct reason reason = {
		.node = node,
		.name = service_name(unit, arena),
		.unit = unit,
		.healthy = unit->healthy,
	};
	if (unit->intruder != NULL) {
		reason.subject = unit->intruder;
		triage_conclude(&reason, REASON_PORT_TAKEN,
				arena_printf(arena, "%s is using the port", unit->intruder));
		return reason;
	}
	if (triage_outside_end(&reason, now_ms) || triage_suspects(&reason, arena) ||
	    triage_log(&reason))
		return reason;
	const enum service_phase phase = service_phase(unit, now_ms);
	reason.text = triage_exit_text(unit, arena);
	if (phase == PHASE_STOPPED)
		reason.kind = REASON_STOPPED;
	else if (phase == PHASE_STARTING && unit->restarts <= 0 && reason.text == NULL)
		reason.kind = REASON_STARTING;
	else if (unit->closed ||
		 ((phase == PHASE_RUNNING || unit->pacemaker) && unit->found != SERVICE_LISTENS))
		reason.kind = REASON_NO_LISTENER;
	return reason;
}

bool triage_fails_to_connect(const struct hap_row *row)
{
	return row->state == HAP_STATE_DOWN &&
	       text_is_choice("L4CON|L4TOUT|SOCKERR", row->texts[HAP_CHECK_STATUS]);
}

const char *triage_check_login_fix(const struct hap_row *row)
{
	switch (row->numbers[HAP_CHECK_CODE]) {
	case 1043: /* ER_HANDSHAKE_ERROR */
	case 1251: /* ER_NOT_SUPPORTED_AUTH_MODE */
		return "MySQL is up but rejects the check's login: add post-41 to option "
		       "mysql-check, and give its user the plugin mysql_native_password";
	case 1045: /* ER_ACCESS_DENIED_ERROR */
	case 1130: /* ER_HOST_NOT_PRIVILEGED */
		return "MySQL is up but rejects the check's login: create the user of option "
		       "mysql-check for HAProxy's hosts, without a password";
	default: return NULL;
	}
}

bool triage_lacks_sockets(const struct hap_row *row)
{
	return triage_fails_to_connect(row) &&
	       error_text_connection_kind(text_or(row->texts[HAP_LAST_CHK], "")) ==
		       REASON_NO_SOCKETS;
}

/* What the result of the health check shows on its own. */
static enum reason_kind triage_check(const struct hap_row *row)
{
	const char *result = text_or(row->texts[HAP_LAST_CHK], "");
	const int64_t code = row->numbers[HAP_CHECK_CODE];
	if (row->state != HAP_STATE_DOWN)
		return REASON_UNKNOWN;
	if (triage_check_login_fix(row) != NULL)
		return REASON_LOGIN;
	if (code >= 400 && code <= 405)
		return REASON_BAD_CHECK;
	if (!triage_fails_to_connect(row))
		return error_text_kind(result);
	const enum reason_kind kind = error_text_connection_kind(result);
	if (kind != REASON_UNKNOWN && kind != REASON_NO_LISTENER)
		return kind;
	/* Only the node can tell why it refuses a connection. */
	return same_text(row->texts[HAP_CHECK_STATUS], "L4TOUT") ? REASON_UNREACHABLE
								 : REASON_UNKNOWN;
}

bool triage_is_unreached(const struct hap_row *row)
{
	return triage_check(row) == REASON_UNREACHABLE;
}

const struct node_service *triage_find_checker(const struct cluster *cluster,
					       const struct cluster_proxy *server,
					       struct arena *arena)
{
	if (server->node == CLUSTER_NONE || !triage_fails_to_connect(server->row))
		return NULL;
	const struct node_service *own = service_behind(cluster, server);
	if (service_is_down(own))
		return NULL;
	return service_reported(cluster, cluster->nodes[server->node].name,
				service_check_address(server, arena));
}

/* Adds the firewall rule that the node has reported, as evidence: whom it blocks is unknown. */
static const char *triage_cite_firewall(struct reason *reason, const char *text,
					struct arena *arena)
{
	reason->subject = reason->unit == NULL ? NULL : reason->unit->firewall_rule;
	if (reason->subject == NULL)
		return text;
	return arena_printf(arena, "%s (the iptables rule %s has matched packets)", text,
			    reason->subject);
}

/* A separate program that fails the check of a healthy server, such as clustercheck, may have
 * logged why. If so, that replaces the reason. */
static void triage_check_log(const struct cluster *cluster, const struct cluster_proxy *server,
			     int64_t now_ms, struct reason *reason, struct arena *arena)
{
	const struct node_service *own = reason->unit;
	if (server->row->state != HAP_STATE_DOWN || reason->kind != REASON_UNKNOWN ||
	    own->found != SERVICE_LISTENS || service_is_down(own))
		return;
	const struct node_service *checker =
		service_reported(cluster, reason->node, service_check_address(server, arena));
	if (checker == NULL ||
	    service_is_same_owner(own->unit, own->container, checker->unit, checker->container))
		return;
	const struct reason logged = triage_unit(checker, reason->node, now_ms, arena);
	if (logged.log_line == NULL)
		return;
	*reason = logged;
	reason->name = text_or(logged.name, checker->held_by);
	reason->is_of_checker = true;
}

/* Between a stop and the next start, a node cannot tell that the unit is Pacemaker's. */
static const struct node_service *triage_mark_managed(const struct cluster *cluster,
						      const struct node_service *unit,
						      const char *node, struct arena *arena)
{
	if (unit->controlled || unit->stopped.count == 0 ||
	    managed_find(cluster, unit, node) == CLUSTER_NONE)
		return unit;
	struct node_service *marked = arena_copy(arena, unit, 1, sizeof(*unit));
	marked->controlled = true;
	return marked;
}

/* By the node's report on the server's unit, or on the one that responds to its health check. */
static struct reason triage_report(const struct cluster *cluster,
				   const struct cluster_proxy *server, int64_t now_ms,
				   struct arena *arena)
{
	const char *node = cluster->nodes[server->node].name;
	const struct node_service *own =
		service_reported(cluster, node, server->row->texts[HAP_ADDR]);
	if (own == NULL)
		return (struct reason){ .node = node };
	const struct node_service *checker = triage_find_checker(cluster, server, arena);
	const struct node_service *unit = checker == NULL ? own : checker;
	struct reason reason =
		triage_unit(triage_mark_managed(cluster, unit, node, arena), node, now_ms, arena);
	reason.is_of_checker = unit != own && !service_is_same_owner(own->unit, own->container,
								     unit->unit, unit->container);
	if (checker == NULL)
		triage_check_log(cluster, server, now_ms, &reason, arena);
	if (unit->filtered && triage_fails_to_connect(server->row)) {
		const char *fate = "probably blocked by a firewall";
		if (triage_check(server->row) == REASON_UNREACHABLE)
			fate = "its packets are filtered or lost";
		fate = triage_cite_firewall(&reason, fate, arena);
		reason.log_line = NULL;
		triage_conclude(&reason, REASON_FILTERED,
				arena_printf(arena, "%s is open, but %s", unit->address, fate));
	}
	return reason;
}

bool triage_is_rising(const struct hap_row *row)
{
	return row->state == HAP_STATE_DOWN &&
	       strstr(text_or(row->status, ""), "(agent)") == NULL &&
	       text_is_choice("L4OK|L6OK|L7OK", row->texts[HAP_CHECK_STATUS]);
}

static bool triage_is_starting(const struct cluster_resource *leaf, int64_t now_ms)
{
	if (leaf->pcmk->role == PCMK_ROLE_STARTING || leaf->pcmk->role == PCMK_ROLE_PROMOTING)
		return true;
	return leaf->pcmk->failed != TRI_TRUE && !pcmk_is_under_way(leaf->pcmk) &&
	       leaf->since_ms > 0 && llabs(now_ms - leaf->since_ms) < FIRST_CHECK_MS;
}

bool triage_is_returning(const struct cluster *cluster, const struct cluster_proxy *server,
			 int64_t now_ms)
{
	if (triage_is_rising(server->row))
		return true;
	if (server->row->state != HAP_STATE_DOWN || server->service == 0 ||
	    server->node == CLUSTER_NONE)
		return false;
	const size_t resource = cluster->services[server->service - 1].resource;
	if (resource == CLUSTER_NONE || !snapshot_is_current(cluster->snapshot, SECTION_PACEMAKER))
		return false;
	const size_t end = pcmk_subtree_end(cluster->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct cluster_resource *leaf = &cluster->resources[i];
		if (pcmk_is_leaf(leaf->pcmk) && triage_is_starting(leaf, now_ms) &&
		    bundle_is_on(cluster, leaf->pcmk, cluster->nodes[server->node].name))
			return true;
	}
	return false;
}

struct reason triage_server(const struct cluster *cluster, const struct cluster_proxy *server,
			    int64_t now_ms, struct arena *arena)
{
	struct reason reason = { .kind = REASON_UNKNOWN };
	if (server->node != CLUSTER_NONE)
		reason = triage_report(cluster, server, now_ms, arena);
	if (reason.name == NULL)
		reason.name = server->row->proxy;
	if (server->is_detached) {
		const char *text = "not replicating: no connection to the primary";
		triage_conclude(&reason, REASON_DETACHED,
				triage_cite_firewall(&reason, text, arena));
	}
	const enum reason_kind checked = triage_check(server->row);
	/* A check that does not arrive says nothing about the unit, whose report may be old. */
	if (checked == REASON_FORBIDDEN || checked == REASON_NO_SOCKETS ||
	    (checked == REASON_UNREACHABLE && reason.healthy == 0))
		return (struct reason){ .kind = checked, .node = reason.node, .name = reason.name };
	if (checked != REASON_UNKNOWN &&
	    (reason.kind == REASON_UNKNOWN || reason.kind == REASON_ERROR)) {
		reason.log_line = NULL;
		triage_conclude(&reason, checked, NULL);
	}
	if ((reason.kind == REASON_UNKNOWN || reason.kind == REASON_NO_LISTENER) &&
	    triage_is_returning(cluster, server, now_ms))
		triage_conclude(&reason, REASON_STARTING,
				triage_is_rising(server->row) ? "health checks are passing again"
							      : "its resource is starting");
	return reason;
}

bool triage_may_be_relayed(const struct reason *reason)
{
	if (reason == NULL || reason->unit == NULL || service_is_down(reason->unit) ||
	    reason->is_of_checker)
		return false;
	return reason->kind == REASON_UNKNOWN || reason->kind == REASON_ERROR ||
	       (reason->log_line != NULL && reason->kind != REASON_READ_ONLY &&
		reason_is_refusal(reason->kind));
}

/* A unit that a node has reported always has the address or key that it was asked about. */
bool triage_is_of_upstream(const struct reason *reason)
{
	return reason != NULL && reason->log_line != NULL && reason->unit != NULL &&
	       reason->unit->address == NULL && reason->unit->log_reason == NULL;
}
