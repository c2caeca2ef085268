/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* PostgreSQL by PAF, ocf:heartbeat:pgsqlms. Only the promotion score is public: a permanent attribute that the primary's monitor writes for
 * all nodes. Source: ClusterLabs/PAF, script/pgsqlms. */

#include "applications/app.h"

/* The primary runs some monitors within this time. */
#define TOLD_MS INT64_C(60000)

static void paf_judge_standby(struct app *a, struct app_node *n, bool scored, int64_t score)
{
	const char *name = n->node->name;
	if (!scored)
		app_say(a, n, APPLICATION_SECONDARY,
			app_has_run_for(a, n, TOLD_MS) ? COPY_UNKNOWN : COPY_BUSY,
			"%s has no promotion score yet", name);
	else if (score == -1 && app_has_followed_for(a, n, TOLD_MS))
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s cannot replicate from the primary and must be rebuilt", name);
	else if (score == -1)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is resyncing", name);
	else if (score <= 0)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s is lagging too far behind or disconnected", name);
	else if (!app_judge_barred(a, n, APPLICATION_SECONDARY))
		app_set(n, APPLICATION_SECONDARY, app_leader(a) == NULL ? COPY_BUSY : COPY_READY,
			app_leader(a) == NULL ? app_text(a, "%s is a promotion candidate", name)
					      : NULL);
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
	}
	if (any || app_leader(a) != NULL || app_count(a, COPY_BUSY) > 0 || a->running == 0)
		return;
	app_set_verdict(a, APPLICATION_NOT_SERVED, "not available on any node",
			app_text(a,
				 "no node has ever been primary; choose the first one manually: "
				 "crm_master -r %s -N NODE -l forever -v 1",
				 a->id));
}

const struct application_kind paf_application = {
	.name = "paf",
	.title = "PostgreSQL",
	.types = "pgsqlms",
	.writes = true,
	.look = paf_judge,
};
