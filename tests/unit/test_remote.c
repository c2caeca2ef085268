/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An engine whose sources are other hosts, with stand-ins for ssh and for the tools there. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "collectors/ask.h"
#include "engine/engine.h"
#include "engine/poller.h"
#include "model/cib.h"
#include "support/engine_run.h"
#include "support/test.h"

static char folder[] = "/tmp/holter-remote-XXXXXX";

static void write_script(const char *name, const char *text)
{
	char path[256];
	snprintf(path, sizeof(path), "%s/%s", folder, name);
	FILE *out = fopen(path, "w");
	assert_non_null(out);
	fprintf(out, "#!/bin/sh\n%s\n", text);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(chmod(path, 0755), 0);
}

static struct world_cluster read_once(void **state, const char *spec, enum section_kind section,
				      const char *helper)
{
	struct source source = engine_run_parse(*state, section, spec);
	source.helper = helper;
	return engine_run_read(*state, source);
}

static void the_first_host_that_answers_is_asked(void **state)
{
	const struct world_cluster world =
		read_once(state, "ssh:down1,down2,root@good,better", SECTION_PACEMAKER, NULL);
	assert_int_equal(world.snapshot->sources[0].status.state, FETCH_OK);
	assert_string_equal(world.snapshot->sources[0].host, "root@good");
	assert_string_equal(world.snapshot->sources[0].kind, "ssh");
	assert_string_equal(world.snapshot->sources[0].status.reason, "");
	assert_string_equal(world.cluster->pacemaker->summary.dc, "of-root@good");
}

static void a_host_without_a_cluster_is_passed_over(void **state)
{
	const struct world_cluster world =
		read_once(state, "ssh:stopped,good", SECTION_PACEMAKER, NULL);
	assert_string_equal(world.snapshot->sources[0].host, "good");
	assert_int_equal(world.snapshot->sources[0].status.state, FETCH_OK);
}

static void what_each_host_said_is_told_where_none_answers(void **state)
{
	const struct world_cluster world =
		read_once(state, "ssh:down1,me@stopped,denied", SECTION_PACEMAKER, NULL);
	assert_int_equal(world.snapshot->sources[0].status.state, FETCH_FAILED);
	assert_string_equal(
		world.snapshot->sources[0].status.reason,
		"ssh down1: ssh: connect to host down1 port 22: No route to host; stopped: "
		"crm_mon printed nothing; exit status 102: not connected; ssh denied: "
		"me@denied: Permission denied (publickey,password).");
}

static void the_configuration_is_read_over_ssh_too(void **state)
{
	const struct world_cluster world = read_once(state, "ssh:good", SECTION_PACEMAKER, NULL);
	const struct snapshot *snapshot = world.snapshot;
	assert_non_null(snapshot->cib);
	assert_int_equal(snapshot->cib->data.cib->epoch, 42);
}

static void an_older_tool_there_is_asked_in_its_way(void **state)
{
	const struct world_cluster world = read_once(state, "ssh:old", SECTION_PACEMAKER, NULL);
	assert_int_equal(world.snapshot->sources[0].status.state, FETCH_OK);
	assert_string_equal(world.cluster->pacemaker->summary.dc, "of-old");
}

static void corosync_is_asked_by_its_tools_where_no_helper_starts(void **state)
{
	struct engine_run *run = *state;
	const char *const helpers[] = {
		"/nowhere/holter-corosync-watch",
		"no-such-helper",
		arena_printf(run->arena, "%s/lacks-library", folder),
		arena_printf(run->arena, "%s/crashes", folder),
	};
	write_script("lacks-library", "echo 'version GLIBC_2.99 not found' >&2; exit 1");
	write_script("crashes", "kill -KILL $$");
	for (size_t i = 0; i < 2 * ARRAY_SIZE(helpers); i++) {
		const struct world_cluster world = read_once(
			state, i % 2 == 0 ? "ssh:good" : "local", SECTION_COROSYNC, helpers[i / 2]);
		assert_string_equal(world.snapshot->sources[0].status.reason, "");
		assert_int_equal(world.snapshot->sources[0].status.state, FETCH_OK);
		assert_int_equal(world.snapshot->sources[0].section->data.corosync->quorum, 2);
	}
}

/* The exit status of a command. */
static int status_of(char *const *argv)
{
	int status;
	pid_t pid = fork();
	assert_int_not_equal(pid, -1);
	if (pid == 0) {
		execvp(argv[0], argv);
		_exit(126);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status);
}

static void a_helper_without_a_path_is_looked_for(void **state)
{
	struct arena *arena = arena_new();
	struct request request = { 0 };
	ask_helper("/a/helper", NULL, 0, arena, &request);
	assert_string_equal(request.argv[0], "/a/helper");
	assert_null(request.argv[1]);
	assert_null(request.reader);

	char *words[32] = { NULL };
	ask_helper("helper", NULL, 0, arena, &request);
	const char *const *argv = request.argv;
	size_t count = 0;
	for (; argv[count] != NULL && count < ARRAY_SIZE(words) - 1; count++)
		words[count] = arena_strdup(arena, argv[count]);
	assert_int_equal(status_of(words), 127);
	words[count - 1] = folder; /* in the place of the last one's folder */
	assert_int_equal(status_of(words), 3);
	arena_free(arena);
}

static void corosync_is_asked_by_the_helper_where_there_is_one(void **state)
{
	char helper[300];
	snprintf(helper, sizeof(helper), "%s/helper", folder);
	const struct world_cluster world = read_once(state, "ssh:good", SECTION_COROSYNC, helper);
	assert_int_equal(world.snapshot->sources[0].status.state, FETCH_FAILED);
	assert_string_equal(world.snapshot->sources[0].status.reason,
			    "exit status 3: the helper spoke");
}

static void ignore_change(void *user)
{
}

static bool has_left_first_host(void *poller)
{
	return strcmp(poller_get_source(poller)->host, "first") != 0;
}

static void a_stream_on_the_next_host_gets_time_to_start(void **state)
{
	struct io_run *run = *state;
	struct arena *arena = arena_new();
	struct discovered item = { .reason = NULL };
	struct error err;
	write_script("one-record",
		     "[ $STAND_IN_HOST = first ] || exec cat\n"
		     "record=$HOLTER_SRCDIR/tests/fixtures/corosync/link-down.record\n"
		     "wc -c <\"$record\"; cat \"$record\"; exit 1");
	io_allow_ssh(run->io);
	assert_true(source_parse("ssh:first,second,third", SECTION_COROSYNC, arena, &item.source,
				 &err));
	item.source.helper = arena_printf(arena, "%s/one-record", folder);
	const struct poller_options options = { .io = run->io,
						.interval_ms = -1,
						.timeout_ms = WATCHDOG_MS,
						.changed = ignore_change };
	struct poller *poller = poller_new(&item, &options);
	poller_read(poller);
	run_until(run, has_left_first_host, poller);
	assert_int_equal(poller_status(poller)->state, FETCH_OK);

	/* The first host's record is now too old, which is not the second host's fault. */
	poller_tick(poller, clock_wall_ms() + 10 * WATCHDOG_MS);
	assert_int_equal(poller_status(poller)->state, FETCH_STALE);
	assert_string_equal(poller_get_source(poller)->host, "second");
	poller_free(poller);
	arena_free(arena);
}

/* Many clusters, each on a host of its own, in one process. */
#define CROWD 10

static void a_dead_cluster_keeps_no_other_waiting(void **state)
{
	struct engine_run *run = *state;
	struct engine *engines[CROWD];
	for (size_t i = 0; i < CROWD; i++) {
		const char *spec =
			i == 0 ? "ssh:silent" : arena_printf(run->arena, "ssh:good%zu", i);
		engines[i] = engine_run_new(run, engine_run_parse(run, SECTION_PACEMAKER, spec));
		engine_start(engines[i]);
	}
	for (size_t i = 1; i < CROWD; i++) {
		const struct world_cluster world = engine_run_settle(run, engines[i]);
		assert_int_equal(world.snapshot->sources[0].status.state, FETCH_OK);
	}
	assert_false(engine_is_settled(engines[0]));
}

static int make_folder(void **state)
{
	char path[8192];
	if (mkdtemp(folder) == NULL)
		return -1;
	snprintf(path, sizeof(path), "%s/tests/support/bin:%s:/usr/bin:/bin",
		 getenv("HOLTER_SRCDIR"), folder);
	setenv("PATH", path, 1);
	write_script("crm_mon",
		     "case $STAND_IN_HOST in\n"
		     "*stopped) echo 'not connected' >&2; exit 102 ;;\n"
		     "old) case $* in *--output-as*) echo 'unrecognized option' >&2; exit 64 ;; "
		     "esac ;;\n"
		     "esac\n"
		     "echo \"<crm_mon version='2.1.5'><summary><current_dc present='true' "
		     "name='of-$STAND_IN_HOST'/></summary><nodes/></crm_mon>\"");
	write_script("cibadmin", "echo '<cib epoch=\"42\"><configuration/></cib>'");
	write_script("corosync-quorumtool",
		     "cat <<'TEXT'\n"
		     "Quorum information\n------------------\nNodes:            1\nQuorate:        "
		     "  Yes\n\n"
		     "Votequorum information\n----------------------\nExpected votes:   3\n"
		     "Total votes:      3\nQuorum:           2  \nFlags:            Quorate \n\n"
		     "Membership information\n----------------------\n"
		     "    Nodeid      Votes Name\n         1          1 node1 (local)\nTEXT");
	write_script("corosync-cfgtool", "exit 0");
	write_script("helper", "echo 0; echo 'the helper spoke' >&2; exit 3");
	return 0;
}

static int remove_folder(void **state)
{
	char command[300];
	snprintf(command, sizeof(command), "rm -rf '%s'", folder);
	return system(command);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		ENGINE_RUN_TEST(the_first_host_that_answers_is_asked),
		ENGINE_RUN_TEST(a_host_without_a_cluster_is_passed_over),
		ENGINE_RUN_TEST(what_each_host_said_is_told_where_none_answers),
		ENGINE_RUN_TEST(the_configuration_is_read_over_ssh_too),
		ENGINE_RUN_TEST(an_older_tool_there_is_asked_in_its_way),
		ENGINE_RUN_TEST(corosync_is_asked_by_its_tools_where_no_helper_starts),
		cmocka_unit_test(a_helper_without_a_path_is_looked_for),
		ENGINE_RUN_TEST(corosync_is_asked_by_the_helper_where_there_is_one),
		cmocka_unit_test_setup_teardown(a_stream_on_the_next_host_gets_time_to_start,
						io_run_setup_read_only, io_run_teardown),
		ENGINE_RUN_TEST(a_dead_cluster_keeps_no_other_waiting),
	};
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
