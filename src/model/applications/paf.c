/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* PostgreSQL by PAF, ocf:heartbeat:pgsqlms. Only the promotion score is public: a permanent attribute that the primary's monitor writes for
 * all nodes. Source: ClusterLabs/PAF, script/pgsqlms. */

#include <string.h>

#include "base/text.h"
#include "model/applications/app.h"
#include "model/pacemaker.h"

/* The primary runs some monitors within this time. */
#define TOLD_MS INT64_C(60000)

/* Only the primary gives itself this score. A former primary keeps it until the new one's monitor sees its node online. */
#define PAF_PRIMARY_SCORE 1001

/* A promotion that follows a fencing later than this was not caused by it. */
#define PAF_FAILOVER_MS INT64_C(600000)

/* The path of a PostgreSQL program. The defaults here and below are the agent's. */
static const char *paf_program(const struct app *a, const char *name)
{
	return app_text(a, "%s/%s", text_or(app_parameter(a, "bindir"), "/usr/bin"), name);
}

/* `sql` is a literal. Double quotes keep the line readable inside the quotes for su and ssh. */
static const char *paf_query(const struct app *a, const char *sql)
{
	const char *psql = app_command(a, paf_program(a, "psql"), "-h",
				       text_or(app_parameter(a, "pghost"), "/tmp"), "-p",
				       text_or(app_parameter(a, "pgport"), "5432"));
	return psql == NULL ? NULL : app_text(a, "%s -XAtc \"%s\"", psql, sql);
}

/* Makes a read-only command line, run on `where`, the next step for the copy on `n`. */
static void paf_offer_look(const struct app *a, struct app_node *n, const struct app_node *where,
			   const char *line)
{
	const char *user = text_or(app_parameter(a, "system_user"), "postgres");
	n->step = app_look_as(a, where, user, line);
}

/* Connects to the primary as the standby does. Its log is no help: the agent discards it unless logging_collector is on. */
static const char *paf_connection_test(const struct app *a)
{
	const char *psql = app_command(a, paf_program(a, "psql"));
	const char *conninfo = paf_query(a, "SHOW primary_conninfo");
	if (psql == NULL || conninfo == NULL)
		return NULL;
	return app_text(a, "%s -Xwc IDENTIFY_SYSTEM \"$(%s) replication=1 connect_timeout=10\"",
			psql, conninfo);
}

/* The agent gives a lagging standby the score of a disconnected one, but only if maxlag is set. */
static void paf_judge_excluded(const struct app *a, struct app_node *n)
{
	const char *name = n->node->name;
	const char *maxlag = app_parameter(a, "maxlag");
	const struct app_node *primary = app_leader(a);
	if (a->cib != NULL && (maxlag == NULL || strcmp(maxlag, "0") == 0)) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s is disconnected from the primary", name);
		if (primary != NULL)
			paf_offer_look(a, n, n, paf_connection_test(a));
		return;
	}
	app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
		"%s is lagging too far behind or disconnected", name);
	if (a->cib != NULL && primary != NULL)
		paf_offer_look(a, n, primary,
			       paf_query(a, "SELECT application_name, state, write_lag "
					    "FROM pg_stat_replication"));
}

/* Whether an offline node was fenced as the primary, and another node has taken over. */
static bool paf_has_crashed(const struct app *a, const struct app_node *n, int64_t score)
{
	const struct app_node *primary = app_leader(a);
	if (n->out.role != APPLICATION_OFFLINE || score != PAF_PRIMARY_SCORE || primary == NULL ||
	    primary == n)
		return false;
	int64_t fenced_ms = pcmk_fenced_ms(a->cluster->pacemaker, n->node->name, INT64_MAX);
	return fenced_ms >= 0 && primary->since_ms - fenced_ms < PAF_FAILOVER_MS;
}

/* The agent can neither demote nor stop an instance whose control file says "in production", so its node would be fenced again. */
static void paf_judge_crashed(const struct app *a, struct app_node *n)
{
	const char *data = text_or(app_parameter(a, "datadir"),
				   text_or(app_parameter(a, "pgdata"), "/var/lib/pgsql/data"));
	app_say(a, n, APPLICATION_OFFLINE, COPY_BAD,
		"former primary %s must be rebuilt before Pacemaker starts there", n->node->name);
	paf_offer_look(a, n, n, app_command(a, paf_program(a, "pg_controldata"), data));
	n->by_hand = "a crashed primary still reports \"in production\"";
	n->out.needs_person = true;
}

static void paf_judge_standby(struct app *a, struct app_node *n, bool scored, int64_t score)
{
	const char *name = n->node->name;
	if (!scored)
		app_say(a, n, APPLICATION_SECONDARY, app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
			"%s has no promotion score yet", name);
	else if (score == -1 && app_has_followed_for(a, n, TOLD_MS))
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s cannot replicate from the primary and must be rebuilt", name);
	else if (score == -1)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is resyncing", name);
	else if (score <= 0)
		paf_judge_excluded(a, n);
	else if (score == PAF_PRIMARY_SCORE && app_leader(a) != NULL)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY,
			"waiting for former primary %s to replicate", name);
	else if (!app_judge_barred(a, n, APPLICATION_SECONDARY))
		app_set(n, APPLICATION_SECONDARY, app_leader(a) == NULL ? COPY_BUSY : COPY_READY,
			app_leader(a) == NULL ? app_text(a, "%s is a promotion candidate", name)
					      : NULL);
}

/* Only the operator knows which copy counts, so the first running one is merely an example. */
static void paf_advise_first_primary(struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		const char *node = a->nodes[i].node->name;
		if (a->nodes[i].role != PCMK_ROLE_UNPROMOTED)
			continue;
		a->advice.then = advice_if(
			a->arena, app_text(a, "if %s has the data to keep, have it promoted", node),
			advice_run(a->arena, REMEDY_RISK_DATA, NULL,
				   REMEDY_WORDS("crm_attribute", "-N", node, "-n",
						app_text(a, "master-%s", a->id), "-l", "forever",
						"-v", "1")));
		return;
	}
}

static void paf_judge(struct app *a)
{
	bool any = false;
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		int64_t score = 0;
		bool scored = app_score(a, n, &score);
		any = any || scored;
		if (!n->offline && scored) /* the score of a lost node is old */
			n->out.sync = app_attribute(n, "master-%s", a->id);
		if (!app_judge_down(a, n) && !app_judge_leader(a, n))
			paf_judge_standby(a, n, scored, score);
		else if (scored && paf_has_crashed(a, n, score))
			paf_judge_crashed(a, n);
	}
	if (any || app_leader(a) != NULL || app_count(a, COPY_BUSY) > 0 || a->running == 0)
		return;
	app_set_verdict(a, APPLICATION_NOT_SERVED, "not available on any node",
			"no node has ever been primary, and the first one must be chosen manually");
	paf_advise_first_primary(a);
}

const struct application_kind paf_application = {
	.agent = AGENT_PAF,
	.name = "paf",
	.title = "PostgreSQL",
	.types = "pgsqlms",
	.writes = true,
	.look = paf_judge,
};
