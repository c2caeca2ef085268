/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When HAProxies are asked why servers are out of use, and how long an answer is told. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "engine/engine.h"
#include "engine/list.h"
#include "model/cluster.h"
#include "model/server_state.h"
#include "support/fake_io.h"
#include "support/recorded.h"
#include "support/serve.h"
#include "support/test.h"

/* A HAProxy that says what is in two files, and notes what it was asked. */
static char folder[] = "/tmp/holter-states-XXXXXX";

static const char *in_folder(const char *name)
{
	static char path[256];
	snprintf(path, sizeof(path), "%s/%s", folder, name);
	return path;
}

static void write_file(const char *name, const char *text)
{
	char part[256];
	snprintf(part, sizeof(part), "%s", in_folder("part"));
	FILE *out = fopen(part, "w");
	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(rename(part, in_folder(name)), 0);
}

static void serve_files(int fd, unsigned number)
{
	(void)number;
	char line[128];
	char text[4096];
	if (!serve_read(fd, "\n", line, sizeof(line)))
		return;
	bool states = strstr(line, "servers state") != NULL;
	FILE *file = fopen(in_folder(states ? "states" : "stat"), "r");
	size_t len = file == NULL ? 0 : fread(text, 1, sizeof(text), file);
	serve_write(fd, text, len);
	if (file != NULL)
		fclose(file);
	if (states)
		fclose(fopen(in_folder("asked"), "w"));
}

#define STAT(one, two) \
	"Name: HAProxy\nPid: 1\n\n# pxname,svname,status,type,\nweb,s1," one ",2,\nweb,s2," two \
	",2,\nweb,BACKEND,UP,1,\n\n"
#define STATES(one, two) "1\n# be_name srv_name srv_admin_state\nweb s1 " one "\nweb s2 " two "\n\n"

struct run {
	qb_loop_t *loop;
	struct engine *engine;
	const char *wanted[2]; /* the reasons that are waited for; NULL: none is told */
	const char *always; /* that the first server has all the time, or NULL */
	bool timed_out;
};

static const char *live_reason(const struct cluster *cluster, size_t server,
			       char reason[static SERVER_REASON_SIZE])
{
	const struct cluster_proxy *proxy = &cluster->proxies[server];
	server_reason(proxy->row, proxy->state, reason);
	return proxy->state == NULL ? NULL : reason;
}

static void changed(void *user)
{
	struct run *run = user;
	const struct cluster *cluster = engine_world(run->engine).cluster;
	if (cluster == NULL || cluster->proxy_count < 3)
		return;
	bool done = true;
	char reason[SERVER_REASON_SIZE];
	for (size_t i = 0; i < 2; i++) {
		const char *told = live_reason(cluster, i, reason);
		done = done && (told == NULL) == (run->wanted[i] == NULL) &&
		       (told == NULL || strcmp(told, run->wanted[i]) == 0);
	}
	const char *first = live_reason(cluster, 0, reason);
	if (run->always != NULL && (first == NULL || strcmp(first, run->always) != 0))
		fail_msg("the reason of the first flickers: %s", first == NULL ? "none" : first);
	if (done)
		qb_loop_stop(run->loop);
}

static void watchdog(void *user)
{
	struct run *run = user;
	run->timed_out = true;
	qb_loop_stop(run->loop);
}

static void wait_for(struct run *run, const char *one, const char *two)
{
	qb_loop_timer_handle timer;
	run->wanted[0] = one;
	run->wanted[1] = two;
	qb_loop_timer_add(run->loop, QB_LOOP_LOW, UINT64_C(20000000000), run, watchdog, &timer);
	qb_loop_run(run->loop);
	assert_false(run->timed_out);
	qb_loop_timer_del(run->loop, timer);
}

static void it_is_asked_while_a_server_is_out_of_use_and_does_not_flicker(UNUSED void **state)
{
	struct server server;
	struct error err;
	assert_non_null(mkdtemp(folder));
	write_file("stat", STAT("UP", "UP"));
	write_file("states", STATES("1", "1"));
	serve_unix(&server, in_folder("s"), serve_files);

	struct run run = { .loop = qb_loop_create() };
	struct io *io = io_new(run.loop, true);
	struct arena *arena = arena_new();
	struct discovered item = { 0 };
	assert_true(source_parse(arena_printf(arena, "lb=unix:%s", in_folder("s")), SECTION_HAPROXY,
				 arena, &item.source, &err));
	const struct discovery discovery = { .items = &item, .count = 1 };
	const struct cluster_settings settings = { 0 };
	const struct engine_options options = {
		.interval_ms = 20, .timeout_ms = -1, .changed = changed, .user = &run
	};
	run.engine = engine_new(io, &settings, &discovery, &options);
	engine_start(run.engine);
	wait_for(&run, NULL, NULL);
	assert_int_equal(access(in_folder("asked"), F_OK), -1);

	write_file("states", STATES("1", "0"));
	write_file("stat", STAT("MAINT", "UP"));
	wait_for(&run, "set by an operator", "");
	run.always = "set by an operator";
	write_file("states", STATES("1", "5"));
	write_file("stat", STAT("MAINT", "MAINT"));
	wait_for(&run, "set by an operator", "disabled in the configuration or set by an operator");
	run.always = NULL;
	/* What was true before a question that failed is told no more; others out of use are asked about at once. */
	write_file("states", "<html>\n\n");
	write_file("stat", STAT("MAINT", "DRAIN"));
	wait_for(&run, NULL, NULL);
	write_file("states", STATES("1", "0"));
	write_file("stat", STAT("MAINT", "UP"));
	wait_for(&run, "set by an operator", "");
	write_file("stat", STAT("UP", "UP"));
	wait_for(&run, NULL, NULL);

	engine_free(run.engine);
	io_free(io);
	qb_loop_destroy(run.loop);
	arena_free(arena);
	serve_stop(&server);
	static const char *const files[] = { "stat", "states", "asked", "s" };
	for (size_t i = 0; i < ARRAY_SIZE(files); i++)
		unlink(in_folder(files[i]));
	assert_int_equal(rmdir(folder), 0);
}

/* The snapshot is of before the second source was added. */
static void a_source_that_a_snapshot_does_not_have_is_passed_over(UNUSED void **state)
{
	static const struct recorded files[] = {
		{ .kind = SECTION_HAPROXY, .path = "haproxy/out-of-use.csv" },
		{ .kind = SECTION_HAPROXY, .path = "haproxy/out-of-use.csv" },
	};
	struct fake_io *fake = fake_io_new();
	struct query_scheduler scheduler;
	query_start_alone(&scheduler, fake_io_get(fake));
	const struct source socket = { .kind = SOURCE_UNIX,
				       .section = SECTION_HAPROXY,
				       .name = "haproxy:lb",
				       .target = "/run/lb.sock" };
	struct haproxy_asked *asked = haproxy_asked_new(SECTION_SERVER_STATES, &scheduler);
	struct snapshot *snapshot = recorded_snapshot(files, ARRAY_SIZE(files));
	haproxy_asked_add(asked, 1, &socket);
	snapshot->source_count = 1;
	haproxy_follow_up.follow(asked, snapshot);
	assert_true(query_is_settled(&scheduler));
	snapshot->source_count = 2;
	haproxy_follow_up.follow(asked, snapshot);
	assert_false(query_is_settled(&scheduler));

	query_done(&scheduler);
	haproxy_follow_up.free(asked);
	/* What is given up before there was anything to ask begins nothing after. */
	asked = haproxy_asked_new(SECTION_SERVER_STATES, &scheduler);
	haproxy_asked_add(asked, 1, &socket);
	query_give_up(&scheduler, "no answer");
	haproxy_follow_up.follow(asked, snapshot);
	assert_true(query_is_settled(&scheduler));

	query_done(&scheduler);
	haproxy_follow_up.free(asked);
	snapshot_unref(snapshot);
	fake_io_free(fake);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_is_asked_while_a_server_is_out_of_use_and_does_not_flicker),
		cmocka_unit_test(a_source_that_a_snapshot_does_not_have_is_passed_over),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
