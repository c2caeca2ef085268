/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The fixtures are from Debian 12's broker. For the log's tests, this process stands in for it. */

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "base/arena.h"
#include "helpers/datastores/erlang_term.h"
#include "helpers/datastores/rabbitmq_log.h"
#include "helpers/datastores/target.h"
#include "support/fixture.h"
#include "support/test.h"

#define START        "[info] <0.223.0>  Starting RabbitMQ 3.10.8 on Erlang 25.2.3 [jit]\n"
#define MEMORY_SET   "[info] <0.291.0> vm_memory_high_watermark set. Memory used:9 allowed:1\n"
#define MEMORY_CLEAR "[info] <0.291.0> vm_memory_high_watermark clear. Memory used:1 allowed:9\n"
#define CHATTER      "[info] <0.900.0> accepting AMQP connection <0.900.0>\n"
#define PEER_DOWN    "[info] <0.562.0> rabbit on node 'rabbit@b-1' down\n"
#define PARTITION \
	"[error] <0.317.0> Mnesia('rabbit@a-1'): ** ERROR ** mnesia_event got " \
	"{inconsistent_database, running_partitioned_network, 'rabbit@b-1'}\n"

static struct arena *arena;
static struct rabbitmq_log followed;
static char *directory;
static const char *path;
static const char *rotated;
static int log_fd;

static int open_log(const char *name)
{
	return open(name, O_RDWR | O_CREAT | O_TRUNC | O_APPEND, 0600);
}

static int set_up(void **state)
{
	arena = arena_new();
	directory = mkdtemp(arena_strdup(arena, "/tmp/holter-rabbitmq-XXXXXX"));
	assert_non_null(directory);
	path = arena_printf(arena, "%s/rabbit@a-1.log", directory);
	rotated = arena_printf(arena, "%s.1", path);
	log_fd = open_log(path);
	return log_fd == -1;
}

static int tear_down(void **state)
{
	followed = (struct rabbitmq_log){ 0 };
	close(log_fd);
	unlink(path);
	unlink(rotated);
	const int result = rmdir(directory);
	arena_free(arena);
	return result;
}

static void say(const char *text)
{
	static int microseconds;
	const time_t now = time(NULL);
	char stamp[32];
	strftime(stamp, sizeof(stamp), "%F %T", gmtime(&now));
	dprintf(log_fd, "%s.%06d+00:00 %s", stamp, ++microseconds, text);
}

static const char *summary(const struct rabbitmq_state *broker)
{
	static const char *const words[] = { "unknown", "partial", "complete", "stopped" };
	struct bytes text = { 0 };
	bytes_printf(&text, "%s%s%s", words[broker->coverage],
		     broker->has_memory_alarm ? " memory" : "",
		     broker->has_disk_alarm ? " disk" : "");
	for (size_t i = 0; i < broker->peer_count; i++)
		bytes_printf(&text, " %s", broker->peers[i]);
	return arena_take(arena, &text);
}

static const char *follow(void)
{
	const struct datastore_target self = { .pid = getpid(), .uid = geteuid(), .root = "" };
	rabbitmq_log_follow(&followed, &self, arena);
	return summary(&followed.state);
}

static void rotate_by_renaming(void)
{
	assert_int_equal(rename(path, rotated), 0);
	close(log_fd);
	log_fd = open_log(path);
}

static void rotate_by_copying(void)
{
	const size_t size = (size_t)lseek(log_fd, 0, SEEK_END);
	char *content = arena_alloc(arena, size + 1);
	const int copy = open_log(rotated);
	assert_int_equal(pread(log_fd, content, size, 0), size);
	assert_int_equal(write(copy, content, size), size);
	close(copy);
	assert_int_equal(ftruncate(log_fd, 0), 0);
}

static void a_real_log_shows_each_change(void **state)
{
	struct bytes log = fixture_read("rabbitmq/3.10.log");
	struct rabbitmq_state broker = { 0 };
	struct bytes story = { 0 };
	char *rest = arena_take(arena, &log);
	for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *before = summary(&broker);
		rabbitmq_state_read_line(&broker, line, 0);
		if (strcmp(before, summary(&broker)) != 0)
			bytes_printf(&story, "%s; ", summary(&broker));
	}
	assert_string_equal(arena_take(arena, &story),
			    "complete; complete memory; complete memory disk; complete disk; "
			    "complete; complete rabbit@other; complete; stopped; ");
}

static void an_earlier_process_does_not_count(void **state)
{
	dprintf(log_fd, "2001-01-01 00:00:00.000001+00:00 " START
			"2001-01-01 00:00:00.000002+00:00 " MEMORY_SET);
	assert_string_equal(follow(), "unknown");
	say(CHATTER);
	assert_string_equal(follow(), "partial");
}

static void a_log_without_info_lines_is_not_trusted(void **state)
{
	say(PARTITION);
	assert_string_equal(follow(), "unknown");
}

static void only_its_own_whole_lines_count(void **state)
{
	say(START);
	say("[warning] <0.289.0> disk resource limit alarm set on node rabbit@b.\n");
	say("[info] <0.9.0> Connection <0.9.0> has a client-provided name: " MEMORY_SET);
	say("[info] <0.293.0> Free disk space is in");
	assert_string_equal(follow(), "complete");
	dprintf(log_fd, "sufficient. Free bytes: 1. Limit: 2\n");
	assert_string_equal(follow(), "complete disk");
}

static void an_alarm_is_forgotten_if_lines_are_missing(void **state)
{
	say(START);
	say(MEMORY_SET);
	assert_string_equal(follow(), "complete memory");
	assert_int_equal(ftruncate(log_fd, 0), 0);
	say(CHATTER);
	assert_string_equal(follow(), "partial");
	say(MEMORY_SET);
	assert_string_equal(follow(), "partial memory");
	assert_int_equal(ftruncate(log_fd, 2 * RABBITMQ_LOG_MAX), 0);
	assert_string_equal(follow(), "unknown");
}

static void a_deleted_log_is_not_held_and_its_alarm_lasts(void **state)
{
	const int lowest_free = dup(log_fd);
	close(lowest_free);
	say(START);
	say(MEMORY_SET);
	assert_int_equal(unlink(path), 0);
	assert_string_equal(follow(), "complete memory");
	for (int fd = lowest_free; fd < lowest_free + 4; fd++)
		assert_null(
			strstr(process_read_link(getpid(), arena_printf(arena, "fd/%d", fd), arena),
			       path));
	close(log_fd);
	log_fd = open_log(path);
	say(CHATTER);
	assert_string_equal(follow(), "complete memory");
}

/* Each round has one rotation at most, at any point between two polls. */
static void rotations_lose_nothing(void **state)
{
	enum { SET, CLEAR, SPLIT, DOWN, RESTART, OTHER, EVENTS };
	const char *const lines[] = {
		MEMORY_SET, MEMORY_CLEAR, PARTITION, PEER_DOWN, START, CHATTER
	};
	struct rabbitmq_state expected = { .coverage = RABBITMQ_COMPLETE,
					   .peers = { "rabbit@b-1" } };
	unsigned seed = 104;
	say(START);
	for (int round = 0; round < 500; round++) {
		assert_string_equal(follow(), summary(&expected));
		const int rotation = rand_r(&seed) % 12;
		for (int i = 0; i < 4; i++) {
			const int event = rand_r(&seed) % EVENTS;
			if (rotation == i)
				rotate_by_renaming();
			else if (rotation == i + 4)
				rotate_by_copying();
			say(lines[event]);
			if (event == SET || event == CLEAR || event == RESTART)
				expected.has_memory_alarm = event == SET;
			if (event == SPLIT || event == DOWN || event == RESTART)
				expected.peer_count = event == SPLIT;
		}
	}
}

static struct names atoms_of(const char *name)
{
	struct bytes data = fixture_read(arena_printf(arena, "rabbitmq/%s.reply", name));
	struct erlang_reply reply;
	assert_true(erlang_term_read_reply(data.data, data.len, arena, &reply));
	assert_int_equal(reply.creation, 77);
	bytes_done(&data);
	return reply.atoms;
}

static const char *replies(const char *node, const char *alarms, const char *partitions)
{
	struct rabbitmq_state broker;
	rabbitmq_state_read_alarms(&broker, atoms_of(alarms), node);
	rabbitmq_state_read_partitions(&broker, atoms_of(partitions));
	return summary(&broker);
}

static void replies_show_only_its_own_alarms(void **state)
{
	assert_string_equal(replies("rabbit@localhost", "disk-alarm", "empty"), "complete disk");
	assert_string_equal(replies("rabbit@localhost", "disk-alarm", "error"), "partial disk");
	assert_string_equal(replies("rabbit@other", "disk-alarm", "empty"), "complete");
	assert_string_equal(replies("rabbit@localhost", "error", "empty"), "stopped");
}

static void a_random_term_yields_its_atoms_unless_it_is_cut(void **state)
{
	for (unsigned round = 0; round < 200; round++) {
		struct bytes data = fixture_read("rabbitmq/empty.reply");
		struct erlang_reply reply;
		unsigned seed = round;
		size_t atoms = 0;
		bytes_truncate(&data, data.len - 1); /* its result */
		for (int left = 1; left > 0; left--) {
			const int size = rand_r(&seed) % 3;
			const int kind = data.len > 200 ? 0 : rand_r(&seed) % 4;
			if (kind == 0) {
				bytes_printf(&data, "w\3%03zu", atoms++);
				continue;
			}
			/* A tuple, a list with its tail, or a map. */
			const int parts[] = { size, size + 1, 2 * size };
			bytes_append(&data, &"hlt"[kind - 1], 1);
			erlang_term_put_number(&data, (uint64_t)size, kind == 1 ? 1 : 4);
			left += parts[kind - 1];
		}
		for (size_t len = 0; len <= data.len; len++)
			assert_int_equal(erlang_term_read_reply(data.data, len, arena, &reply),
					 len == data.len);
		assert_int_equal(reply.atoms.count, atoms);
		for (size_t i = 0; i < atoms; i++)
			assert_string_equal(reply.atoms.items[i], arena_printf(arena, "%03zu", i));
		bytes_done(&data);
	}
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_real_log_shows_each_change),
		TEST(an_earlier_process_does_not_count),
		TEST(a_log_without_info_lines_is_not_trusted),
		TEST(only_its_own_whole_lines_count),
		TEST(an_alarm_is_forgotten_if_lines_are_missing),
		TEST(a_deleted_log_is_not_held_and_its_alarm_lasts),
		TEST(rotations_lose_nothing),
		TEST(replies_show_only_its_own_alarms),
		TEST(a_random_term_yields_its_atoms_unless_it_is_cut),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
