/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The plan and the progress of a job as JSON (doc/formats/holter-job-1.md). */

#include "cli/json.h"

#include "actions/jobs/checkup.h"
#include "actions/jobs/drill_record.h"
#include "actions/jobs/dry_run.h"
#include "actions/jobs/job.h"
#include "actions/jobs/order_next.h"
#include "actions/jobs/state.h"
#include "actions/jobs/text.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/vec.h"
#include "model/cluster.h"
#include "model/tri.h"
#include "report/json.h"

static const char *const kinds[] = {
	[JOB_EACH] = "each", [JOB_REQUIRE] = "require", [JOB_DO] = "do",       [JOB_RUN] = "run",
	[JOB_ASK] = "ask",   [JOB_WAIT] = "wait",       [JOB_PROVE] = "prove",
};

static void job_json_write_stages(struct emitter *e, const struct job *job,
				  const struct job_state *state, struct arena *arena)
{
	emit_open(e, "stages", '[', false);
	for (size_t i = 0; job != NULL && i < job->stage_count; i++) {
		if (job_skips_stage(&job->stages[i], &state->values))
			continue;
		emit_open(e, NULL, '{', true);
		emit_number(e, "number", (int64_t)i + 1);
		emit_text(e, "kind", kinds[job->stages[i].kind]);
		emit_text(e, "text", job_stage_text(job, i, state, arena));
		emit_close(e);
	}
	emit_close(e);
}

/* Writes the names in the order in which the job takes them. */
static void job_json_write_names(struct emitter *e, const char *key, const char *names,
				 const struct cluster *cluster, struct arena *arena)
{
	emit_open(e, key, '[', false);
	while (names != NULL && cluster != NULL) {
		const char *name = job_order_next(cluster, names, arena);
		if (name[0] == '\0')
			break;
		emit_text(e, NULL, name);
		names = job_words_without(names, name, arena);
	}
	emit_close(e);
}

static void job_json_write_drill_records(struct emitter *e, const struct cluster *cluster)
{
	struct vec list = { 0 };
	if (cluster != NULL)
		drill_record_list(cluster, clock_wall_ms(), &list);
	const struct drill_record_row *items = list.items;
	for (size_t i = json_list(e, "proved"); json_next(e, &i, list.count);) {
		emit_text(e, items[i].kind == DRILL_RECORD_NODE ? "node" : "resource",
			  items[i].entity);
		emit_time(e, "failover", items[i].failover.ms);
		emit_text(e, "interrupted", items[i].failover.text);
		if (items[i].kind == DRILL_RECORD_NODE)
			emit_time(e, "check", items[i].check.ms);
	}
	vec_done(&list);
}

void job_write_json(const struct cluster *cluster, const struct job *job,
		    const struct job_state *state, FILE *out)
{
	struct emitter e = json_begin(out, "holter-job/1");
	struct arena *arena = arena_new();
	bool begun = state->owner != NULL;
	emit_text(&e, "cluster", cluster == NULL ? NULL : cluster->name);
	emit_text(&e, "job", state->name);
	emit_text(&e, "state",
		  state->name == NULL      ? NULL
		  : !begun                 ? "new"
		  : state->stopped != NULL ? "stopped"
					   : "running");
	emit_text(&e, "by", state->by);
	emit_text(&e, "stopped", state->stopped);
	emit_time(&e, "begun", begun ? state->begun_ms : -1);
	emit_time(&e, "since", begun ? state->since_ms : -1);
	emit_number(&e, "stage", begun ? (int64_t)state->stage + 1 : -1);
	emit_text(&e, "node", job_value(&state->values, JOB_NODE));
	job_json_write_names(&e, "done", job_value(&state->values, JOB_DONE), cluster, arena);
	job_json_write_names(&e, "to_come", job_value(&state->values, JOB_TODO), cluster, arena);
	job_json_write_stages(&e, job, state, arena);
	job_json_write_drill_records(&e, cluster);
	emit_close(&e);
	fputc('\n', out);
	arena_free(arena);
}

void job_write_answer(const char *node, const struct dry_run_result *result, FILE *out)
{
	struct emitter e = { .out = out };
	emit_open(&e, NULL, '{', true);
	emit_text(&e, "node", node);
	emit_truth(&e, "ok_to_stop", result->is_ok);
	emit_text(&e, "reason", result->reason);
	emit_text(&e, "impact", result->impact);
	emit_text(&e, "moves", result->moves);
	emit_text(&e, "quorum", result->quorum);
	emit_text(&e, "caveat", result->caveat);
	emit_text(&e, "first", result->first);
	emit_close(&e);
}

void job_write_test(const struct checkup_test *test, int8_t passed, const char *why, FILE *out)
{
	struct emitter e = { .out = out };
	emit_open(&e, NULL, '{', true);
	emit_text(&e, "node", test->node);
	emit_text(&e, "resource", test->resource);
	emit_text(&e, "agent", test->agent);
	emit_truth(&e, "passed", passed);
	emit_text(&e, "reason", passed == TRI_TRUE ? NULL : why);
	emit_close(&e);
}
