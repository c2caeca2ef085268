/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Followed clusters connect in turns. Nothing ticks here, so no turn times out. */

#include "base/arena.h"
#include "base/clock.h"
#include "config/cluster.h"
#include "config/follow.h"
#include "engine/following/follower.h"
#include "engine/following/link.h"
#include "history/recording/record.h"
#include "history/recording/stream.h"
#include "support/io_run.h"
#include "support/serve.h"
#include "support/test.h"

#define AT_ONCE   32
#define FOLLOWERS (AT_ONCE + 8)

static struct server server;

static void serve_empty_recording(int fd, unsigned number)
{
	char request[1024];
	unsigned char head[RECORD_HEAD_SIZE];
	record_encode(&(struct record){ .kind = RECORD_NOW, .wall_ms = clock_wall_ms() }, head);
	serve_read(fd, "\r\n\r\n", request, sizeof(request));
	serve_text(fd, "HTTP/1.1 200 OK\r\n\r\n" RECORDING_HEAD);
	serve_write(fd, head, sizeof(head));
	serve_hang(fd);
}

static int start_server(void **state)
{
	return serve_tcp(&server, "127.0.0.1", serve_empty_recording) ? 0 : -1;
}

static int stop_server(void **state)
{
	serve_stop(&server);
	return 0;
}

static struct follow *follow_server(struct arena *arena)
{
	struct follow *follow = follow_read(
		arena_printf(arena, "http://127.0.0.1:%d/prod", server.port), arena, NULL);
	assert_non_null(follow);
	return follow;
}

static void ignore(void *user)
{
}

static bool have_state(void *arg)
{
	struct stream **streams = arg;
	for (size_t i = 0; i < AT_ONCE; i++) {
		if (stream_caught_up(streams[i]) == 0)
			return false;
	}
	return true;
}

static void a_turn_lasts_until_the_state_is_parsed(void **state)
{
	struct io_run *run = *state;
	struct arena *arena = arena_new();
	const struct follow *follow = follow_server(arena);
	struct stream *streams[AT_ONCE + 1];
	struct link *links[AT_ONCE + 1];
	io_run_freeze(run, false); /* for libcurl */
	for (size_t i = 0; i < ARRAY_SIZE(links); i++) {
		streams[i] = stream_new();
		/* The last one fails as soon as it has its turn. */
		links[i] = link_open(&(struct link_options){
			.io = run->io,
			.follow = follow,
			.target = i < AT_ONCE ? follow->target : "no URL",
			.stream = streams[i],
			.changed = ignore,
		});
		link_start(links[i]);
	}
	link_end_turn(links[0]);
	run_until(run, have_state, streams);
	/* This server is like an earlier release. */
	assert_false(stream_has_heartbeat(streams[0]));
	assert_null(link_error(links[AT_ONCE]));
	link_end_turn(links[0]);
	assert_non_null(link_error(links[AT_ONCE]));

	for (size_t i = 0; i < ARRAY_SIZE(links); i++) {
		link_free(links[i]);
		stream_free(streams[i]);
	}
	arena_free(arena);
}

static bool are_answered(void *arg)
{
	struct follower **followers = arg;
	for (size_t i = 0; i < FOLLOWERS; i++) {
		if (!follower_is_answered(followers[i]))
			return false;
	}
	return true;
}

static void follow_many(struct io_run *run, bool once, bool open)
{
	struct arena *arena = arena_new();
	const struct cluster_settings cluster = { .follow = follow_server(arena) };
	struct follower *followers[FOLLOWERS];
	io_run_freeze(run, false); /* for libcurl */
	for (size_t i = 0; i < FOLLOWERS; i++) {
		followers[i] = follower_new(&(struct follower_options){
			.io = run->io, .cluster = &cluster, .once = once, .changed = ignore });
		follower_refresh(followers[i]);
		follower_open(followers[i], open);
	}
	run_until(run, are_answered, followers);
	for (size_t i = 0; i < FOLLOWERS; i++)
		follower_free(followers[i]);
	arena_free(arena);
}

static void followers_pass_their_turns_on(void **state)
{
	follow_many(*state, false, false);
	follow_many(*state, false, true);
	follow_many(*state, true, false);
	follow_many(*state, true, true);
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup_read_only, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(a_turn_lasts_until_the_state_is_parsed),
		IO_TEST(followers_pass_their_turns_on),
	};
	return cmocka_run_group_tests(tests, start_server, stop_server);
}
