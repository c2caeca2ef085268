/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports an unfinished holter job. It explains why something is out of service, and a stopped one
 * is easily forgotten. */

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "model/cib.h"

/* Why the job has stopped, or NULL. */
static const char *jobs_find_stop(const struct rule_context *ctx)
{
	if (ctx->cluster->snapshot->is_job_orphaned)
		return "its process is gone";
	return cib_value(&rules_cib(ctx)->job, "holter-job-stopped");
}

void rule_job(struct rule_context *ctx)
{
	const struct cib *cib = rules_cib(ctx);
	const char *name = cib == NULL ? NULL : cib_value(&cib->job, "holter-job-name");
	struct problem *p = name == NULL ? NULL : rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	const char *by = cib_value(&cib->job, "holter-job-by");
	const char *stopped = jobs_find_stop(ctx);
	const char *node = cib_value(&cib->job, "holter-job-value-node");
	if (stopped == NULL)
		grade_note(p, GRADE_HARMLESS);
	p->statement = (struct statement){
		.kind = "job",
		.name = name,
		.verb = stopped == NULL ? VERB_IS : VERB_HAS,
		.state = stopped != NULL ? "stopped"
			 : node != NULL  ? rules_words(ctx, "running on ", node)
					 : "running",
		.why = text_or(stopped, by),
	};
	p->evidence = rules_text(ctx, "pacemaker: cluster_property_set %s", CIB_JOB_SET);
	rules_concern(ctx, p, ENTITY_NODE, node);
	p->advice.first = rules_show(ctx, DO_JOB_SHOW);
}

bool jobs_is_working_on(const struct rule_context *ctx, const char *node)
{
	const struct cib *cib = rules_cib(ctx);
	const char *at = cib == NULL ? NULL : cib_value(&cib->job, "holter-job-value-node");
	return same_text(at, node) && cib_value(&cib->job, "holter-job-name") != NULL &&
	       jobs_find_stop(ctx) == NULL;
}
