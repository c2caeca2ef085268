/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An engine that is told of Pacemaker's changes, with stand-ins for the helper and for crm_mon: the helper says
 * what the test writes into a FIFO, and crm_mon names as its DC what stands in a file. */

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/log.h"
#include "collectors/collector.h"
#include "diagnosis/changes/history.h"
#include "engine/engine.h"
#include "support/test.h"

#define WATCHDOG_MS 60000
#define LOOK_MS     5
#define INTERVAL_MS 20
#define QUIET_MS    (15 * INTERVAL_MS)

static char folder[] = "/tmp/holter-watching-XXXXXX";

/* The engine under test, with `loop` NULL while there is none. */
static struct run {
	qb_loop_t *loop;
	struct io *io;
	struct arena *arena;
	struct engine *engine;
	struct cluster_settings settings;
	int news; /* what the helper says next */
	bool (*until)(void);
	qb_loop_timer_handle look;
	bool timed_out;
} run;

static void path_of(char *out, size_t size, const char *name)
{
	snprintf(out, size, "%s/%s", folder, name);
}

/* At once: a stand-in may be reading it. */
static void write_file(const char *name, const char *text, mode_t mode)
{
	char path[256];
	char part[256];
	path_of(path, sizeof(path), name);
	path_of(part, sizeof(part), "part");
	FILE *out = fopen(part, "w");
	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(chmod(part, mode), 0);
	assert_int_equal(rename(part, path), 0);
}

static void nothing(void *user)
{
	(void)user;
}

static struct document_hook tap; /* of the next engine */

static void take_document(UNUSED void *user, UNUSED size_t cluster,
			  UNUSED const struct source *source, UNUSED const struct section *section,
			  UNUSED const char *text, UNUSED size_t len)
{
}

/* `helper` NULL: none was built. */
static void begin(const char *helper)
{
	struct error err;
	char path[256];
	run = (struct run){ .loop = qb_loop_create(), .arena = arena_new() };
	path_of(path, sizeof(path), "news");
	run.news = open(path, O_RDWR | O_CLOEXEC);
	assert_true(run.news >= 0);
	path_of(path, sizeof(path), "calls");
	unlink(path);
	path_of(path, sizeof(path), "hold");
	unlink(path);
	write_file("dc", "one", 0600);
	run.io = io_new(run.loop, true);
	struct discovered item = { .reason = NULL };
	assert_true(source_parse("local", SECTION_PACEMAKER, run.arena, &item.source, &err));
	if (helper != NULL)
		item.source.helper = arena_printf(run.arena, "%s/%s", folder, helper);
	const struct discovery discovery = { .items = &item, .count = 1 };
	const struct engine_options options = {
		.interval_ms = INTERVAL_MS, .timeout_ms = -1, .changed = nothing, .tap = tap
	};
	run.engine = engine_new(run.io, &run.settings, &discovery, &options);
	engine_start(run.engine);
}

static void end(void)
{
	engine_free(run.engine);
	io_free(run.io);
	qb_loop_destroy(run.loop);
	arena_free(run.arena);
	close(run.news);
	run.loop = NULL;
	tap.document = NULL;
}

/* A test that fails leaves its helper behind, which would take what the next one's is told. */
static int end_failed(void **state)
{
	if (run.loop != NULL)
		end();
	return 0;
}

static void arm_look(void);

static void look(void *user)
{
	(void)user;
	engine_tick(run.engine);
	if (run.until())
		qb_loop_stop(run.loop);
	else
		arm_look();
}

static void arm_look(void)
{
	qb_loop_timer_add(run.loop, QB_LOOP_LOW, (uint64_t)LOOK_MS * 1000000, NULL, look,
			  &run.look);
}

static void watchdog(void *user)
{
	(void)user;
	run.timed_out = true;
	qb_loop_stop(run.loop);
}

static void run_until(bool (*until)(void))
{
	qb_loop_timer_handle timer;
	run.until = until;
	arm_look();
	qb_loop_timer_add(run.loop, QB_LOOP_LOW, (uint64_t)WATCHDOG_MS * 1000000, NULL, watchdog,
			  &timer);
	qb_loop_run(run.loop);
	assert_false(run.timed_out);
	qb_loop_timer_del(run.loop, timer);
}

static void say(const char *line)
{
	size_t len = strlen(line);
	assert_int_equal(write(run.news, line, len), len);
	assert_int_equal(write(run.news, "\n", 1), 1);
}

static size_t calls_in(const char *name)
{
	char path[256];
	struct stat st;
	path_of(path, sizeof(path), name);
	return stat(path, &st) == 0 ? (size_t)st.st_size : 0; /* one byte for each */
}

/* Of crm_mon. */
static size_t calls(void)
{
	return calls_in("calls");
}

static const struct fetch_status *status_of(void)
{
	return &engine_world(run.engine).snapshot->sources[0].status;
}

static bool dc_is(const char *name)
{
	const struct cluster *cluster = engine_world(run.engine).cluster;
	return cluster != NULL && cluster->pacemaker != NULL &&
	       strcmp(cluster->pacemaker->summary.dc, name) == 0;
}

/* The heartbeat's interval is the mark of a source that is watched. One is taken only when all that was told has been
 * read: then it makes what is known newer than its reading. */
static bool is_watched(void)
{
	const struct fetch_status *status = status_of();
	say("");
	return status->interval_ms == COLLECTOR_HEARTBEAT_MS && dc_is("one") &&
	       status->confirmed_ms > status->changed_ms;
}

static bool dc_is_one(void)
{
	return dc_is("one");
}

static bool dc_is_two(void)
{
	return dc_is("two");
}

static bool dc_is_last(void)
{
	return dc_is("last");
}

/* How often then depends on what a reading costs here. */
static bool is_polled(void)
{
	return status_of()->polled[0] != '\0' && status_of()->interval_ms < COLLECTOR_HEARTBEAT_MS;
}

static int64_t quiet_end_ms;

static bool quiet_time_is_over(void)
{
	return clock_mono_ms() >= quiet_end_ms;
}

static void nothing_is_asked_until_a_change_is_told(void **state)
{
	begin("helper");
	run_until(is_watched);
	assert_string_equal(status_of()->polled, "");

	size_t before = calls();
	write_file("dc", "two", 0600);
	quiet_end_ms = clock_mono_ms() + QUIET_MS;
	run_until(quiet_time_is_over);
	assert_int_equal(calls(), before);
	assert_true(dc_is("one"));

	say("changed");
	run_until(dc_is_two);
	end();
}

static void the_last_of_many_changes_is_read(void **state)
{
	begin("helper");
	run_until(is_watched);
	size_t before = calls();
	for (int i = 0; i < 200; i++) {
		write_file("dc", i < 199 ? "two" : "last", 0600);
		say("changed");
	}
	run_until(dc_is_last);
	assert_true(calls() - before < 100);
	end();
}

/* Sends a status with this DC, as the helper does. */
static void send_dc(const char *name)
{
	char line[300];
	snprintf(line, sizeof(line),
		 "status <pacemaker-result><summary><current_dc present='true' name='%s'/>"
		 "</summary><nodes/></pacemaker-result>",
		 name);
	say(line);
}

static size_t calls_wanted;

static bool is_called(void)
{
	return calls() >= calls_wanted;
}

static void the_status_of_a_helper_is_shown_until_it_is_confirmed(void **state)
{
	char path[256];
	begin("helper");
	run_until(is_watched);
	write_file("hold", "", 0600);
	say("changed");
	send_dc("two");
	run_until(dc_is_two); /* crm_mon has not answered */
	write_file("dc", "last", 0600);
	path_of(path, sizeof(path), "hold");
	unlink(path);
	run_until(dc_is_last);
	end();
}

static void an_older_reading_does_not_replace_a_newer_status(void **state)
{
	char path[256];
	char name[32];
	begin("helper");
	run_until(is_watched);
	write_file("hold", "", 0600);
	say("changed");
	calls_wanted = calls() + 1;
	run_until(is_called);
	quiet_end_ms = clock_mono_ms() + 5; /* times have a precision of one millisecond */
	run_until(quiet_time_is_over);
	say("changed");
	send_dc("two");
	run_until(dc_is_two);

	snprintf(name, sizeof(name), "hold-%zu", ++calls_wanted);
	write_file(name, "", 0600);
	path_of(path, sizeof(path), "hold");
	unlink(path);
	run_until(is_called); /* the first reading has ended, with the DC "one" */
	assert_true(dc_is("two"));
	write_file("dc", "last", 0600);
	path_of(path, sizeof(path), name);
	unlink(path);
	run_until(dc_is_last);
	end();
}

static size_t asked_before;

static bool is_asked_again(void)
{
	return calls() > asked_before;
}

/* A reading that hangs begins. */
static void hold_a_reading(void)
{
	run_until(is_watched);
	write_file("hold", "", 0600);
	asked_before = calls();
	say("changed");
	run_until(is_asked_again);
}

static void let_it_go(void)
{
	char path[256];
	path_of(path, sizeof(path), "hold");
	write_file("dc", "two", 0600);
	assert_int_equal(unlink(path), 0);
	run_until(dc_is_two);
}

static void repeated_changes_are_confirmed_once_a_second(void **state)
{
	begin("helper");
	run_until(is_watched);
	int64_t begun_ms = clock_mono_ms();
	size_t before = calls();
	for (int i = 0; i < 60; i++) {
		say("changed");
		send_dc("one");
		quiet_end_ms = clock_mono_ms() + 2 * LOOK_MS;
		run_until(quiet_time_is_over);
	}
	/* The first change is read at once. */
	assert_true(calls() <= before + 2 + (size_t)(clock_mono_ms() - begun_ms) / 1000);
	write_file("dc", "last", 0600);
	say("changed");
	run_until(dc_is_last);
	end();
}

static int64_t recorded_since_ms;

/* More often than the confirming readings, one in a second. */
static bool is_read_often(void)
{
	say("changed");
	send_dc("one");
	return calls() > 4 + (size_t)(clock_mono_ms() - recorded_since_ms) / 1000;
}

/* The status of a helper is not recorded, so the recorder reads the source. */
static void a_recorder_reads_each_change_at_once(void **state)
{
	recorded_since_ms = clock_mono_ms();
	tap.document = take_document;
	begin("helper");
	run_until(is_read_often);
	end();
}

/* The time until crm_mon is asked after a status of the helper, if the helper has no next one. */
static int64_t read_unsure(void)
{
	char path[256];
	hold_a_reading();
	send_dc("two");
	run_until(dc_is_two);
	write_file("dc", "last", 0600);
	path_of(path, sizeof(path), "hold");
	unlink(path);
	run_until(dc_is_last);

	write_file("dc", "one", 0600);
	asked_before = calls();
	int64_t begun_ms = clock_mono_ms();
	say("changed");
	say("unsure");
	run_until(is_asked_again);
	return clock_mono_ms() - begun_ms;
}

/* A change that only needs a confirmation waits for a second, which on a busy machine may pass all the same. */
static void uncertain_changes_are_read_at_once(void **state)
{
	begin("helper");
	int tries = 1;
	while (read_unsure() >= 500 && tries < 20)
		tries++;
	assert_true(tries < 20);
	end();
}

/* Only crm_mon's status has the time of the last change of the configuration. */
static void the_status_of_a_helper_causes_no_reading_of_the_cib(void **state)
{
	begin("helper");
	hold_a_reading();
	size_t before = calls_in("cib-calls");
	for (int i = 0; i < 30; i++) {
		send_dc(i % 2 == 0 ? "last" : "one");
		run_until(i % 2 == 0 ? dc_is_last : dc_is_one);
	}
	/* One may have been due. */
	assert_true(calls_in("cib-calls") <= before + 1);
	let_it_go();
	end();
}

static void a_heartbeat_says_that_all_is_still_so(void **state)
{
	begin("helper");
	run_until(is_watched);
	int64_t confirmed = status_of()->confirmed_ms;
	uint64_t seq = engine_world(run.engine).cluster->snapshot->data_seq;
	quiet_end_ms = clock_mono_ms() + QUIET_MS;
	run_until(quiet_time_is_over);
	say("");
	say("changed");
	write_file("dc", "two", 0600);
	say("changed");
	run_until(dc_is_two);
	assert_true(status_of()->confirmed_ms > confirmed);
	assert_true(engine_world(run.engine).cluster->snapshot->data_seq > seq);
	end();
}

static bool is_checked_since_its_reading(void)
{
	const struct cluster *cluster = engine_world(run.engine).cluster;
	say("");
	return engine_history(run.engine)->judged_ms > cluster->snapshot->wall_ms + QUIET_MS;
}

/* Else the first change after a quiet time is judged as by a single check, and a move is critical for a moment. */
static void a_heartbeat_counts_as_a_check(void **state)
{
	begin("helper");
	run_until(is_watched);
	run_until(is_checked_since_its_reading);
	end();
}

static void it_polls_while_the_helper_is_not_connected(void **state)
{
	begin("helper");
	run_until(is_watched);
	say("lost no route\x1b[31m to the CIB");
	run_until(is_polled);
	assert_null(strchr(status_of()->polled, '\x1b'));
	assert_non_null(strstr(status_of()->polled, "to the CIB"));
	write_file("dc", "two", 0600);
	run_until(dc_is_two); /* nobody told of it */
	write_file("dc", "one", 0600);
	say("watching");
	run_until(is_watched);
	assert_string_equal(status_of()->polled, "");
	end();
}

static void it_polls_where_the_helper_dies_and_starts_it_again(void **state)
{
	begin("helper");
	run_until(is_watched);
	say("die");
	run_until(is_polled);
	assert_non_null(strstr(status_of()->polled, "exit status 3"));
	run_until(is_watched);
	end();
}

/* Where it was not built, is not there, and says nothing that is known: being of another version. */
static void it_polls_where_no_helper_can_tell(void **state)
{
	static const char *const helpers[] = { NULL, "missing", "other" };
	for (size_t i = 0; i < ARRAY_SIZE(helpers); i++) {
		begin(helpers[i]);
		run_until(is_polled);
		write_file("dc", "two", 0600);
		run_until(dc_is_two);
		assert_true(is_polled());
		end();
	}
}

/* However much changes, and whatever a person asks for. */
static void no_reading_begins_before_the_last_has_ended(void **state)
{
	begin("helper");
	hold_a_reading();
	size_t begun = calls();
	say("changed");
	engine_refresh(run.engine);
	quiet_end_ms = clock_mono_ms() + QUIET_MS;
	run_until(quiet_time_is_over);
	assert_int_equal(calls(), begun);
	let_it_go();
	end();
}

static bool gives_way(void)
{
	char path[256];
	int nice = 0;
	path_of(path, sizeof(path), "nice");
	FILE *in = fopen(path, "r");
	if (in == NULL)
		return false;
	bool known = fscanf(in, "%d", &nice) == 1;
	fclose(in);
	return known && (nice == 19 || nice > getpriority(PRIO_PROCESS, 0));
}

static void a_reading_gives_way_to_the_cluster(void **state)
{
	begin("helper");
	hold_a_reading();
	run_until(gives_way);
	let_it_go();
	end();
}

static int make_folder(void **state)
{
	char path[512];
	log_init();
	if (mkdtemp(folder) == NULL)
		return -1;
	snprintf(path, sizeof(path), "%s:/usr/bin:/bin", folder);
	setenv("PATH", path, 1);
	setenv("STAND_IN", folder, 1);
	write_file("crm_mon",
		   "#!/bin/sh\n"
		   "printf . >>\"$STAND_IN/calls\"\n"
		   "number=$(wc -c <\"$STAND_IN/calls\")\n"
		   "while [ -e \"$STAND_IN/hold\" ] || [ -e \"$STAND_IN/hold-$number\" ]; do\n"
		   "    nice >\"$STAND_IN/nice\"\n"
		   "    sleep 0.01\n"
		   "done\n"
		   "read -r dc <\"$STAND_IN/dc\" || :\n"
		   "echo \"<crm_mon version='2.1.5'><summary><current_dc present='true' "
		   "name='$dc'/></summary><nodes/></crm_mon>\"\n",
		   0755);
	write_file("cibadmin",
		   "#!/bin/sh\n"
		   "printf . >>\"$STAND_IN/cib-calls\"\n"
		   "echo '<cib><configuration/></cib>'\n",
		   0755);
	write_file("helper",
		   "#!/bin/sh\n"
		   "say() { printf '%d\\n%s' \"${#1}\" \"$1\"; }\n"
		   "say 'holter-cib 1'\n"
		   "say watching\n"
		   "while IFS= read -r line; do\n"
		   "    [ \"$line\" = die ] && exit 3\n"
		   "    case $line in status*)\n"
		   "        [ -n \"$HOLTER_CIB_STATUS\" ] || continue\n"
		   "        line=\"status\n"
		   "${line#status }\" ;; esac\n"
		   "    say \"$line\"\n"
		   "done <\"$STAND_IN/news\"\n",
		   0755);
	write_file("other",
		   "#!/bin/sh\n"
		   "printf '12\\nholter-cib 2'\n"
		   "printf '7\\nlooking'\n"
		   "printf '0\\n'\n"
		   "exec cat \"$STAND_IN/news\"\n",
		   0755);
	path_of(path, sizeof(path), "news");
	return mkfifo(path, 0600);
}

static int remove_folder(void **state)
{
	char command[300];
	snprintf(command, sizeof(command), "rm -rf '%s'", folder);
	return system(command);
}

int main(void)
{
#define watching_test(name) cmocka_unit_test_teardown(name, end_failed)
	static const struct CMUnitTest tests[] = {
		watching_test(nothing_is_asked_until_a_change_is_told),
		watching_test(the_last_of_many_changes_is_read),
		watching_test(the_status_of_a_helper_is_shown_until_it_is_confirmed),
		watching_test(an_older_reading_does_not_replace_a_newer_status),
		watching_test(repeated_changes_are_confirmed_once_a_second),
		watching_test(a_recorder_reads_each_change_at_once),
		watching_test(uncertain_changes_are_read_at_once),
		watching_test(the_status_of_a_helper_causes_no_reading_of_the_cib),
		watching_test(a_heartbeat_says_that_all_is_still_so),
		watching_test(a_heartbeat_counts_as_a_check),
		watching_test(it_polls_while_the_helper_is_not_connected),
		watching_test(it_polls_where_the_helper_dies_and_starts_it_again),
		watching_test(it_polls_where_no_helper_can_tell),
		watching_test(no_reading_begins_before_the_last_has_ended),
		watching_test(a_reading_gives_way_to_the_cluster),
	};
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
