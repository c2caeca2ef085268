/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter job check`: tests agents and fence devices on each node, and saves which nodes passed. */

#include "cli/job_check.h"

#include <stdio.h>
#include <stdlib.h>

#include "actions/commands/lookup.h"
#include "actions/jobs/checkup.h"
#include "actions/jobs/drill_record.h"
#include "actions/jobs/state_file.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/json.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/tri.h"

#define LINE_SIZE 2048

struct checking {
	struct job_check_options options;
	struct arena *arena;
	struct vec tests; /* struct checkup_test */
	bool whole; /* everything on the given nodes is tested */
	struct vec spoilt; /* const char *: nodes where a test did not pass */
	size_t passed;
	size_t failed;
	size_t unknown;
	struct checkup *checkup;
	struct job_state_file *state_file;
	bool has_waited; /* for Pacemaker, before it writes */
};

static PRINTF_LIKE(1, 2) void job_check_print(const char *fmt, ...)
{
	char text[LINE_SIZE];
	char clean[LINE_SIZE * 3];
	TEXT_FORMAT(text, fmt);
	puts(text_clean(text, clean, sizeof(clean)));
	fflush(stdout);
}

static int job_check_exit_status(const struct checking *c)
{
	return c->failed > 0 ? 1 : c->unknown > 0 ? 2 : 0;
}

static void job_check_on_test(void *user, const struct checkup_test *test, int8_t passed,
			      const char *why)
{
	struct checking *c = user;
	*(passed == TRI_TRUE ? &c->passed : passed == TRI_FALSE ? &c->failed : &c->unknown) += 1;
	if (passed != TRI_TRUE)
		VEC_PUSH(&c->spoilt, const char *, test->node);
	if (c->options.json)
		job_write_test(test, passed, why, stdout);
	else if (test->resource == NULL)
		job_check_print("%s: not tested: %s", test->node, why);
	else if (passed != TRI_TRUE)
		job_check_print("%s: %s (%s) %s: %s", test->node, test->resource, test->agent,
				passed == TRI_FALSE ? "failed" : "was not tested", why);
}

static bool job_check_has_failure(const struct checking *c, const char *node)
{
	VEC_FOREACH (const char *const, spoilt, &c->spoilt) {
		if (*spoilt == node)
			return true;
	}
	return false;
}

static void job_check_on_saved(void *user, enum job_kept kept, const char *why)
{
	struct checking *c = user;
	if (kept != JOB_KEPT)
		fprintf(stderr, "holter: could not record the result in the CIB: %s\n", why);
	c->options.ended(c->options.user, job_check_exit_status(c));
}

/* Saves in the cluster on which nodes all tests passed. */
static void job_check_done(void *user)
{
	struct checking *c = user;
	struct bytes records = { 0 };
	const struct checkup_test *tests = c->tests.items;
	if (!c->options.json)
		job_check_print("%zu tests passed, %zu failed, %zu could not be run", c->passed,
				c->failed, c->unknown);
	for (size_t i = 0; c->whole && i < c->tests.count; i++) {
		bool first = i == 0 || tests[i].node != tests[i - 1].node;
		if (first && !job_check_has_failure(c, tests[i].node))
			drill_record_write(&records, DRILL_RECORD_CHECK, tests[i].node,
					   clock_wall_ms(), NULL);
	}
	if (records.len == 0)
		c->options.ended(c->options.user, job_check_exit_status(c));
	else
		job_state_file_write_records(c->state_file, records.data);
	bytes_done(&records);
}

/* Standard output may be JSON. */
static void job_check_on_wait(void *user, const char *why)
{
	struct checking *c = user;
	char clean[LINE_SIZE];
	if (c->has_waited)
		return;
	c->has_waited = true;
	fprintf(stderr, "holter: waiting to record the results: %s\n",
		text_clean(why, clean, sizeof(clean)));
}

static void job_check_on_warning(UNUSED void *user, const char *text)
{
	char clean[LINE_SIZE];
	fprintf(stderr, "holter: %s\n", text_clean(text, clean, sizeof(clean)));
}

struct checking *job_check_new(const struct job_check_options *options, const char *const *words,
			       size_t count, struct error *err)
{
	const struct cluster *cluster = engine_cluster(options->engine);
	struct checking *c = xcalloc(1, sizeof(*c));
	c->options = *options;
	c->arena = arena_new();
	c->whole = true;
	for (size_t i = 0; i < count; i++)
		c->whole = c->whole &&
			   cluster_node_find(cluster, lookup_node_name(cluster, words[i])) != NULL;
	bool ok = checkup_list(cluster, words, count, c->arena, &c->tests, err);
	if (ok && c->tests.count == 0)
		ok = error_set(err, "this cannot be tested safely");
	if (!ok) {
		job_check_free(c);
		return NULL;
	}
	const struct checkup_options checkup = { .io = options->io,
						 .engine = options->engine,
						 .tested = job_check_on_test,
						 .done = job_check_done,
						 .user = c };
	const struct job_state_file_options file_options = { .io = options->io,
							     .engine = options->engine,
							     .cluster = options->cluster,
							     .done = job_check_on_saved,
							     .waits = job_check_on_wait,
							     .warns = job_check_on_warning,
							     .user = c };
	c->checkup = checkup_new(&checkup, &c->tests);
	c->state_file = job_state_file_new(&file_options);
	return c;
}

void job_check_start(struct checking *c)
{
	if (!c->options.preview) {
		checkup_start(c->checkup);
		return;
	}
	VEC_FOREACH (const struct checkup_test, test, &c->tests) {
		if (test->resource == NULL)
			job_check_print("%s: %s", test->node, test->why);
		else
			job_check_print("%s: %s (%s)", test->node, test->resource, test->agent);
	}
	c->options.ended(c->options.user, 0);
}

void job_check_free(struct checking *c)
{
	if (c == NULL)
		return;
	checkup_free(c->checkup);
	job_state_file_free(c->state_file);
	vec_done(&c->tests);
	vec_done(&c->spoilt);
	arena_free(c->arena);
	free(c);
}
