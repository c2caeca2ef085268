/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Questions that an engine asks while somebody looks, on a real loop, with scripts in the place of the tools. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/log.h"
#include "engine/discover.h"
#include "engine/engine.h"
#include "model/why.h"
#include "support/test.h"

#define WATCHDOG_MS 60000

#define CRM_MON \
	"#!/bin/sh\ncat <<'END'\n<pacemaker-result api-version='2.25'><summary>" \
	"<current_dc present='true' name='n1' with_quorum='true'/></summary><nodes>" \
	"<node name='n1' id='1' online='true' standby='false' unclean='false' is_dc='true' " \
	"type='member'/></nodes><status code='0' message='OK'/></pacemaker-result>\nEND\n"

/* Writes down when it begins and ends, and with which words. */
#define BEGIN "#!/bin/sh\necho \"begin $*\" >>\"$HOLTER_TEST/log\"\n"
#define END   "echo end >>\"$HOLTER_TEST/log\"\n"
#define WHY   "echo '<pacemaker-result><reason running=\"false\"/></pacemaker-result>'\n"
#define WAIT  "while [ ! -e \"$HOLTER_TEST/go\" ]; do sleep 0.01; done\n"

static char folder[] = "/tmp/holter-demand-XXXXXX";

struct run {
	qb_loop_t *loop;
	struct io *io;
	struct arena *arena;
	struct engine *engine;
	struct discovery discovery;
	struct cluster_settings settings;
	bool (*done)(const struct run *run);
	bool timed_out;
};

static const char *at(struct arena *arena, const char *name)
{
	return arena_printf(arena, "%s/%s", folder, name);
}

static void tool(const struct run *run, const char *name, const char *text)
{
	const char *path = at(run->arena, name);
	unlink(path);
	FILE *out = fopen(path, "w");
	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(chmod(path, 0755), 0);
}

/* What the tools wrote down. */
static struct bytes written(const struct run *run)
{
	char buffer[4096];
	struct bytes text = { 0 };
	FILE *in = fopen(at(run->arena, "log"), "r");
	for (size_t n; in != NULL && (n = fread(buffer, 1, sizeof(buffer), in)) > 0;)
		bytes_append(&text, buffer, n);
	if (in != NULL)
		fclose(in);
	bytes_append(&text, "", 0);
	return text;
}

static size_t occurrences(const struct run *run, const char *words)
{
	size_t count = 0;
	struct bytes text = written(run);
	for (const char *p = text.data; (p = strstr(p, words)) != NULL; p++)
		count++;
	bytes_done(&text);
	return count;
}

static void changed(void *user)
{
	struct run *run = user;
	if (run->done != NULL && run->done(run))
		qb_loop_stop(run->loop);
}

static void watchdog(void *user)
{
	struct run *run = user;
	run->timed_out = true;
	qb_loop_stop(run->loop);
}

static void run_begin(struct run *run, const char *spec)
{
	struct error err;
	*run = (struct run){ .loop = qb_loop_create(), .arena = arena_new() };
	run->io = io_new(run->loop, true);
	run->discovery.items = arena_array(run->arena, 1, sizeof(*run->discovery.items));
	run->discovery.count = 1;
	assert_true(source_parse(spec, SECTION_PACEMAKER, run->arena,
				 &run->discovery.items[0].source, &err));
	/* Nothing else reads again within this test. */
	const struct engine_options options = {
		.interval_ms = 3600000, .timeout_ms = -1, .changed = changed, .user = run
	};
	unlink(at(run->arena, "log"));
	unlink(at(run->arena, "go"));
	tool(run, "crm_mon", CRM_MON);
	tool(run, "cibadmin", "#!/bin/sh\nexit 1\n");
	run->engine = engine_new(run->io, &run->settings, &run->discovery, &options);
}

static void run_until(struct run *run, bool (*done)(const struct run *run))
{
	qb_loop_timer_handle timer;
	if (done(run))
		return;
	run->done = done;
	qb_loop_timer_add(run->loop, QB_LOOP_LOW, (uint64_t)WATCHDOG_MS * 1000000, run, watchdog,
			  &timer);
	qb_loop_run(run->loop);
	assert_false(run->timed_out);
	qb_loop_timer_del(run->loop, timer);
	run->done = NULL;
}

static void run_end(struct run *run)
{
	engine_free(run->engine);
	io_free(run->io);
	qb_loop_destroy(run->loop);
	arena_free(run->arena);
}

static bool is_joined(const struct run *run)
{
	const struct world_cluster world = engine_world(run->engine);
	return world.cluster != NULL && world.cluster->pacemaker != NULL &&
	       world.snapshot->cib_status.state == FETCH_FAILED && engine_is_settled(run->engine);
}

/* Every question has an answer, or a reason why there is none. */
static bool all_answered(const struct run *run)
{
	const struct world_cluster world = engine_world(run->engine);
	for (size_t i = 0; i < world.asked_count; i++) {
		if (world.asked[i].status.state == FETCH_NEVER || world.asked[i].reading)
			return false;
	}
	return true;
}

static const struct asked *answer_of(const struct run *run, enum section_kind kind,
				     const char *subject)
{
	const struct world_cluster world = engine_world(run->engine);
	const struct asked *asked = asked_find(world.asked, world.asked_count, kind, subject);
	assert_non_null(asked);
	return asked;
}

/* What is wanted is asked once, answered, and dropped when it is wanted no more; nothing is joined anew for it. */
static void what_is_wanted_is_asked(UNUSED void **state)
{
	struct run run;
	const struct need vip = { .kind = SECTION_WHY, .subject = "vip" };
	run_begin(&run, "local");
	tool(&run, "crm_resource", BEGIN WHY END);
	engine_start(run.engine);
	run_until(&run, is_joined);
	assert_int_equal(engine_world(run.engine).asked_count, 0);
	const struct cluster *cluster = engine_world(run.engine).cluster;
	uint64_t seq = engine_world(run.engine).snapshot->seq;

	engine_want(run.engine, &vip, 1);
	run_until(&run, all_answered);
	const struct asked *asked = answer_of(&run, SECTION_WHY, "vip");
	assert_int_equal(asked->status.state, FETCH_OK);
	assert_int_equal(asked->section->data.why->running, 0);
	assert_int_equal(occurrences(&run, "begin --why --resource=vip --output-as=xml\n"), 1);

	/* The same again is the same. */
	engine_want(run.engine, &vip, 1);
	engine_tick(run.engine);
	assert_ptr_equal(answer_of(&run, SECTION_WHY, "vip")->section, asked->section);
	assert_int_equal(occurrences(&run, "begin"), 1);
	assert_ptr_equal(engine_world(run.engine).cluster, cluster);
	assert_int_equal(engine_world(run.engine).snapshot->seq, seq);

	engine_want(run.engine, NULL, 0);
	assert_int_equal(engine_world(run.engine).asked_count, 0);
	run_end(&run);
}

static bool two_have_begun(const struct run *run)
{
	return occurrences(run, "begin") >= 2;
}

/* Looks again and again, as each second does. */
static void look(void *user)
{
	struct run *run = user;
	qb_loop_timer_handle timer;
	engine_tick(run->engine);
	changed(run);
	qb_loop_timer_add(run->loop, QB_LOOP_LOW, 10000000, run, look, &timer);
}

static void two_are_asked_at_a_time(UNUSED void **state)
{
	static const struct need needs[] = { { .kind = SECTION_WHY, .subject = "a" },
					     { .kind = SECTION_WHY, .subject = "b" },
					     { .kind = SECTION_CONSTRAINTS, .subject = "a" },
					     { .kind = SECTION_WHY, .subject = "c" },
					     { .kind = SECTION_WHY, .subject = "d" } };
	struct run run;
	int depth = 0;
	int most = 0;
	run_begin(&run, "local");
	tool(&run, "crm_resource", BEGIN WAIT WHY END);
	engine_start(run.engine);
	run_until(&run, is_joined);
	look(&run);
	engine_want(run.engine, needs, ARRAY_SIZE(needs));
	run_until(&run, two_have_begun);
	tool(&run, "go", "");
	run_until(&run, all_answered);
	struct bytes text = written(&run);
	for (char *line = strtok(text.data, "\n"); line != NULL; line = strtok(NULL, "\n")) {
		depth += line[0] == 'b' ? 1 : -1;
		most = depth > most ? depth : most;
	}
	assert_int_equal(depth, 0);
	assert_int_equal(most, 2);
	assert_int_equal(occurrences(&run, "begin"), ARRAY_SIZE(needs));
	bytes_done(&text);
	run_end(&run);
}

/* What is not wanted any more is ended, and its tool with it. */
static void what_runs_is_ended(UNUSED void **state)
{
	const struct need vip = { .kind = SECTION_WHY, .subject = "vip" };
	const struct need other = { .kind = SECTION_WHY, .subject = "other" };
	struct run run;
	run_begin(&run, "local");
	tool(&run, "crm_resource",
	     "#!/bin/sh\necho \"begin $*\" >>\"$HOLTER_TEST/log\"\n"
	     "case $* in *vip*) " WAIT ";; esac\n" WHY END);
	engine_start(run.engine);
	run_until(&run, is_joined);
	engine_want(run.engine, &vip, 1);
	engine_want(run.engine, &other, 1);
	run_until(&run, all_answered);
	assert_int_equal(engine_world(run.engine).asked_count, 1);
	assert_int_equal(answer_of(&run, SECTION_WHY, "other")->status.state, FETCH_OK);
	run_end(&run);
}

static void an_older_tool_is_known_from_then_on(UNUSED void **state)
{
	const struct need vip = { .kind = SECTION_WHY, .subject = "vip" };
	const struct need other = { .kind = SECTION_WHY, .subject = "other" };
	struct run run;
	run_begin(&run, "local");
	tool(&run, "crm_resource",
	     BEGIN "case $* in *xml*) echo 'unrecognized option' >&2; exit 64;; esac\n"
		   "echo 'Resource vip is running'\n");
	engine_start(run.engine);
	run_until(&run, is_joined);
	engine_want(run.engine, &vip, 1);
	run_until(&run, all_answered);
	assert_int_equal(answer_of(&run, SECTION_WHY, "vip")->section->data.why->running, 1);
	engine_want(run.engine, &other, 1);
	run_until(&run, all_answered);
	assert_int_equal(answer_of(&run, SECTION_WHY, "other")->section->data.why->running, 1);
	assert_int_equal(occurrences(&run, "xml"), 1);
	run_end(&run);
}

static bool two_answers(const struct run *run)
{
	return occurrences(run, "end") == 2 && all_answered(run);
}

/* What makes the scheduler work leaves the cluster's own processes the first turn. */
static void the_scheduler_is_niced(UNUSED void **state)
{
	struct run run;
	const struct need scores = { .kind = SECTION_SCORES, .subject = "" };
	int nice = getpriority(PRIO_PROCESS, 0) + 10;
	run_begin(&run, "local");
	tool(&run, "crm_simulate",
	     arena_printf(run.arena, BEGIN "until [ \"$(nice)\" = %d ]; do sleep 0.01; done\n" END,
			  nice < 19 ? nice : 19));
	engine_start(run.engine);
	run_until(&run, is_joined);
	engine_want(run.engine, &scores, 1);
	run_until(&run, all_answered);
	assert_true(occurrences(&run, "end") >= 1);
	run_end(&run);
}

static void a_refresh_asks_again(UNUSED void **state)
{
	const struct need vip = { .kind = SECTION_WHY, .subject = "vip" };
	struct run run;
	run_begin(&run, "local");
	tool(&run, "crm_resource", BEGIN WHY END);
	engine_start(run.engine);
	run_until(&run, is_joined);
	engine_want(run.engine, &vip, 1);
	run_until(&run, all_answered);
	engine_refresh(run.engine);
	run_until(&run, two_answers);
	run_end(&run);
}

static void a_failure_says_why(UNUSED void **state)
{
	const struct need vip = { .kind = SECTION_WHY, .subject = "vip" };
	struct run run;
	run_begin(&run, "local");
	tool(&run, "crm_resource", "#!/bin/sh\necho 'no such thing' >&2\nexit 105\n");
	engine_start(run.engine);
	run_until(&run, is_joined);
	engine_want(run.engine, &vip, 1);
	run_until(&run, all_answered);
	const struct asked *asked = answer_of(&run, SECTION_WHY, "vip");
	assert_int_equal(asked->status.state, FETCH_FAILED);
	assert_non_null(strstr(asked->status.reason, "no such thing"));
	run_end(&run);
}

static bool is_read(const struct run *run)
{
	const struct world_cluster world = engine_world(run->engine);
	return world.cluster != NULL && world.cluster->pacemaker != NULL;
}

/* A document has no scheduler and no log, and says so. */
static void a_document_cannot_be_asked(UNUSED void **state)
{
	static const struct need needs[] = { { .kind = SECTION_WHY, .subject = "vip" },
					     { .kind = SECTION_LOG, .subject = "vip" } };
	struct run run;
	run_begin(&run, "exec:sh -c 'exec crm_mon'");
	engine_start(run.engine);
	run_until(&run, is_read);
	engine_want(run.engine, needs, ARRAY_SIZE(needs));
	assert_true(all_answered(&run));
	for (size_t i = 0; i < ARRAY_SIZE(needs); i++) {
		const struct asked *asked = answer_of(&run, needs[i].kind, "vip");
		assert_int_equal(asked->status.state, FETCH_OFF);
		assert_non_null(strstr(asked->status.reason, "cannot run "));
	}
	run_end(&run);
}

static int make_folder(UNUSED void **state)
{
	char path[256];
	assert_non_null(mkdtemp(folder));
	snprintf(path, sizeof(path), "%s:/usr/bin:/bin", folder);
	setenv("PATH", path, 1);
	setenv("HOLTER_TEST", folder, 1);
	log_init();
	return 0;
}

static int remove_folder(UNUSED void **state)
{
	static const char *const files[] = { "crm_mon",  "crm_resource", "crm_simulate",
					     "cibadmin", "log",          "go" };
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		char path[64];
		snprintf(path, sizeof(path), "%s/%s", folder, files[i]);
		unlink(path);
	}
	return rmdir(folder);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_wanted_is_asked),
		cmocka_unit_test(two_are_asked_at_a_time),
		cmocka_unit_test(what_runs_is_ended),
		cmocka_unit_test(an_older_tool_is_known_from_then_on),
		cmocka_unit_test(the_scheduler_is_niced),
		cmocka_unit_test(a_refresh_asks_again),
		cmocka_unit_test(a_failure_says_why),
		cmocka_unit_test(a_document_cannot_be_asked),
	};
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
