/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads PostgreSQL's replication state from the node attributes of ocf:heartbeat:pgsql. The
 * primary's monitor writes the state of each standby. A permanent attribute, which survives a full
 * stop, decides which node may be promoted. Source: ClusterLabs/resource-agents,
 * heartbeat/pgsql. */

#include <string.h>
#include <sys/param.h>

#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/names.h"

/* Time for the monitors of a start and an election: a report that is missing after it is a fault. */
#define TOLD_MS INT64_C(60000)

/* The standbys connect to master_ip. Once that is back, they retry after 5s, and the agent takes two monitors to make one synchronous. */
#define RECONNECT_MS INT64_C(25000)

struct pgsql {
	struct app *a;
	bool async;
	bool sync; /* neither is set: the mode of replication is unknown */
	int64_t reconnecting_ms; /* see pgsql_reconnecting_since_ms() */
};

/* Whether the agent lets a node become primary when there is none. It does not refuse a node without a data status. */
static bool pgsql_may_lead(const struct pgsql *p, const struct app_node *n, const char *data)
{
	return (data == NULL && n->cib != NULL) || same_text(data, "LATEST") ||
	       same_text(data, "STREAMING|SYNC") ||
	       (p->async && same_text(data, "STREAMING|ASYNC"));
}

/* Shows the log of a standby, which has the reason why it does not follow. */
static const struct remedy_step *pgsql_log_step(const struct app *a, const struct app_node *n)
{
	const char *log = app_parameter(a, "logfile");
	return log == NULL || same_text(log, "/dev/null")
		       ? NULL
		       : app_look_as(a, n, text_or(app_parameter(a, "pgdba"), "postgres"),
				     app_command(a, "tail", log));
}

static void pgsql_offer_log(const struct app *a, struct app_node *n)
{
	n->step = pgsql_log_step(a, n);
}

/* When the VIP with master_ip was started, if the standbys may still be reconnecting to it; else -1. */
static int64_t pgsql_reconnecting_since_ms(const struct app *a)
{
	const struct cluster *c = a->cluster;
	for (size_t i = 0; a->now_ms >= 0 && i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		if (vip->node == CLUSTER_NONE || !same_text(vip->address, a->primary_address))
			continue;
		const int64_t since_ms = c->resources[vip->resource].since_ms;
		return since_ms >= 0 && a->now_ms - since_ms < RECONNECT_MS ? since_ms : -1;
	}
	return -1;
}

/* The time in which the primary's monitors notice a standby that has connected. */
static int64_t pgsql_connect_ms(const struct app *a)
{
	for (size_t i = 0; a->cib != NULL && i < a->cib->operation_count; i++) {
		const struct cib_operation *op = &a->cib->operations[i];
		if (same_text(op->name, "monitor") && value_is_promoted(op->role) &&
		    op->interval_ms > 0 && op->interval_ms < TOLD_MS)
			return MIN(RECONNECT_MS + op->interval_ms, TOLD_MS);
	}
	return TOLD_MS;
}

/* Judges a standby that is connected, but not up to date yet. */
static void pgsql_judge_catching_up(const struct app *a, struct app_node *n, const char *data)
{
	const char *name = n->node->name;
	bool known = text_has_prefix(data, "CATCHUP|") || text_has_prefix(data, "STARTUP|") ||
		     text_has_prefix(data, "BACKUP|") || text_has_prefix(data, "STOPPING|");
	/* Such a connection stays in its beginning: the standby has data from after the point where the new primary began. */
	if (text_has_prefix(data, "STARTUP|") && app_has_followed_for(a, n, TOLD_MS)) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s cannot replicate from the primary (%s) and must be rebuilt", name,
			data);
		pgsql_offer_log(a, n);
	} else if (known) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is resyncing (%s)", name, data);
	} else {
		app_say(a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"%s reports data status \"%s\" while another node is primary", name, data);
	}
}

/* Judges a running standby while a node is primary. */
static void pgsql_judge_standby(const struct pgsql *p, struct app_node *n, const char *status,
				const char *data)
{
	const char *name = n->node->name;
	struct app *a = p->a;
	bool alone = same_text(status, "HS:alone") || same_text(data, "DISCONNECT");
	if (alone &&
	    (!app_has_followed_for(a, n, pgsql_connect_ms(a)) || p->reconnecting_ms >= 0)) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is connecting to the primary",
			name);
		n->since_ms = MAX(n->since_ms, p->reconnecting_ms);
	} else if (alone) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s is disconnected from the primary (%s)", name, text_or(data, status));
		n->out.out_of_sync = true;
		pgsql_offer_log(a, n);
	} else if (same_text(app_attribute(n, "%s-receiver-status", a->id), "ERROR")) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s is receiving nothing from the primary", name);
	} else if (data == NULL || status == NULL) {
		app_say(a, n, APPLICATION_SECONDARY, app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
			"the replication state of %s is unknown", name);
	} else if (!text_is_choice("HS:sync|HS:async|HS:potential|HS:connected", status)) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"%s reports unrecognized status \"%s\"", name, status);
	} else if (same_text(data, "STREAMING|QUORUM")) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s uses quorum replication, which the agent does not support", name);
	} else if (!text_has_prefix(data, "STREAMING|")) {
		pgsql_judge_catching_up(a, n, data);
	} else if (app_judge_barred(a, n, APPLICATION_SECONDARY)) {
		n->out.current = n->out.current && pgsql_may_lead(p, n, data);
	} else if (n->out.is_synchronous && same_text(status, "HS:async") &&
		   !app_has_followed_for(a, n, TOLD_MS)) {
		/* The agent sets the data status, then the promotion score, and then the status. */
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is becoming synchronous", name);
	} else if (!pgsql_may_lead(p, n, data) && !p->sync && !p->async) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"%s is an asynchronous replica; unknown whether it can take over", name);
	} else if (!pgsql_may_lead(p, n, data)) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_SPARE,
			"%s is an asynchronous replica and cannot take over", name);
	} else {
		app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
	}
}

/* One synchronous standby is enough. If there is none, only the primary has the last changes. */
static void pgsql_require_synchronous(const struct pgsql *p)
{
	const struct app *a = p->a;
	if (app_leader(a) == NULL || app_count(a, COPY_READY) > 0)
		return;
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (n->out.copy != COPY_SPARE || n->leads != BAR_NONE)
			continue;
		n->since_ms = MAX(n->since_ms, p->reconnecting_ms);
		n->out.copy = app_after_grace(a, n, TOLD_MS, COPY_BAD);
	}
}

/* Judges a running standby while no node is primary: it can be elected, or its data excludes it. */
static void pgsql_judge_candidate(const struct pgsql *p, struct app_node *n, const char *data)
{
	bool leads = pgsql_may_lead(p, n, data) && n->leads == BAR_NONE;
	if (leads || !app_has_run_for(p->a, n, TOLD_MS))
		app_say(p->a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is a promotion candidate",
			n->node->name);
	else
		app_say(p->a, n, APPLICATION_SECONDARY, data == NULL ? COPY_UNKNOWN : COPY_BAD,
			"%s cannot be promoted (%s)", n->node->name, text_or(data, "not reported"));
}

/* Whether an instance does not start because of the lock that a primary leaves behind unless it was stopped last. */
static bool pgsql_is_locked(const struct app *a, const struct app_node *n)
{
	const struct pacemaker *p = a->cluster->pacemaker;
	for (size_t i = 0; i < p->failure_count; i++) {
		const struct pcmk_failure *f = &p->failures[i];
		if (f->resource != NULL && f->node != NULL && f->exit_reason != NULL &&
		    name_is_of(f->resource, a->id) && strcmp(f->node, n->node->name) == 0 &&
		    strstr(f->exit_reason, "PGSQL.lock") != NULL)
			return true;
	}
	return false;
}

/* Judges an instance that is down. A node that is not in node_list has no part. */
static void pgsql_judge_down(const struct app *a, struct app_node *n)
{
	const char *listed = app_parameter(a, "node_list");
	if (listed != NULL && n->role <= PCMK_ROLE_STOPPED && !n->has_failed &&
	    !app_is_listed(listed, n->node->name))
		app_set(n, APPLICATION_NONE, COPY_NONE, NULL);
	if (n->out.copy != COPY_BAD || n->offline || app_leader(a) == NULL ||
	    !pgsql_is_locked(a, n))
		return;
	app_say(a, n, APPLICATION_WAITING, COPY_BAD,
		"former primary %s must be rebuilt from a new base backup", n->node->name);
	/* The old data is kept, since it may have changes that the new primary lacks. */
	const char *data = text_or(app_parameter(a, "pgdata"), "/var/lib/pgsql/data");
	const char *copy = app_command(a, "pg_basebackup", "-h", a->primary_address, "-U",
				       text_or(app_parameter(a, "repuser"), "postgres"), "-D", data,
				       "-X", "stream");
	n->step = app_run_as(a, n, text_or(app_parameter(a, "pgdba"), "postgres"), copy);
	n->by_hand =
		app_text(a,
			 "or manually: move %s aside, copy the data as shown below, remove "
			 "%s/PGSQL.lock and clean up %s",
			 data, text_or(app_parameter(a, "tmpdir"), "/var/lib/pgsql/tmp"), a->id);
	n->out.needs_person = true;
}

static void pgsql_judge_node(const struct pgsql *p, struct app_node *n)
{
	struct app *a = p->a;
	const char *status = app_attribute(n, "%s-status", a->id);
	const char *data = app_attribute(n, "%s-data-status", a->id);
	n->out.sync = status;
	n->out.is_synchronous =
		same_text(data, "STREAMING|SYNC") && app_leader(a) != NULL && app_leader(a) != n;
	if (app_judge_down(a, n)) {
		pgsql_judge_down(a, n);
		return;
	}
	if (n->role == PCMK_ROLE_PROMOTING)
		app_judge_leader(a, n);
	else if (n->role == PCMK_ROLE_PROMOTED && !same_text(status, "PRI") &&
		 app_has_run_for(a, n, TOLD_MS))
		app_say(a, n, APPLICATION_PRIMARY, COPY_UNKNOWN,
			"%s is promoted but is not reporting as primary", n->node->name);
	else if (n->role == PCMK_ROLE_PROMOTED || same_text(status, "PRI"))
		app_set(n, APPLICATION_PRIMARY, COPY_SERVES, NULL);
	else if (app_leader(a) != NULL)
		pgsql_judge_standby(p, n, status, data);
	else
		pgsql_judge_candidate(p, n, data);
}

static void pgsql_judge(struct app *a)
{
	const char *mode = app_parameter(a, "rep_mode");
	a->primary_address = app_parameter(a, "master_ip");
	struct pgsql p = { .a = a,
			   .async = same_text(mode, "async"),
			   .sync = same_text(mode, "sync"),
			   .reconnecting_ms = pgsql_reconnecting_since_ms(a) };
	if (same_text(mode, "none"))
		a->promotable = false;
	if (app_judge_alone(a)) {
		if (!same_text(mode, "slave"))
			return;
		a->design = "replicating from a primary outside the cluster";
		for (size_t i = 0; i < a->count; i++) {
			if (a->nodes[i].out.role == APPLICATION_PRIMARY)
				a->nodes[i].out.role = APPLICATION_SECONDARY;
		}
		return;
	}
	/* A standby is synchronous only in synchronous replication. */
	for (size_t i = 0; !p.sync && !p.async && i < a->count; i++)
		p.sync = same_text(app_attribute(&a->nodes[i], "%s-data-status", a->id),
				   "STREAMING|SYNC");
	if (p.async)
		a->design = "replication is asynchronous, so recent changes may be lost";
	a->advice.first = app_look(a, NULL, "crm_mon", "-1", "-A");
	for (size_t i = 0; i < a->count; i++)
		pgsql_judge_node(&p, &a->nodes[i]);
	pgsql_require_synchronous(&p);
}

const struct application_kind pgsql_application = {
	.agent = AGENT_PGSQL,
	.name = "pgsql",
	.title = "PostgreSQL",
	.types = "pgsql",
	.writes = true,
	.look = pgsql_judge,
};
