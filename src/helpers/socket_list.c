/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs `ss` to list TCP sockets, and caches its output. */

#include "helpers/socket_list.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/vec.h"
#include "helpers/proc/output_read.h"

#define LONG_LIST 2000

/* With a long list, each kind of search gets this fraction of the time. */
#define TIME_PARTS   500
#define PAUSE_MAX_MS 600000

static int64_t socket_list_count(const char *path, const char *key)
{
	struct arena *arena = arena_new();
	int64_t count = 0;
	num_i64(output_find_value(arena, output_read_text(arena, path), key), 0, INT32_MAX, &count);
	arena_free(arena);
	return count;
}

bool socket_list_is_long(void)
{
	const int64_t ipv4 = socket_list_count("/proc/net/sockstat", "TCP: inuse");
	const int64_t ipv6 = socket_list_count("/proc/net/sockstat6", "TCP6: inuse");
	return ipv4 + ipv6 > LONG_LIST;
}

int64_t socket_list_pause_ms(int64_t begun_ms)
{
	const int64_t took_ms = clock_mono_ms() - begun_ms;
	return socket_list_is_long() ? MIN(took_ms * TIME_PARTS, PAUSE_MAX_MS) : 0;
}

uint64_t socket_list_stamp(enum tcp_table_state state)
{
	if (state != TCP_TABLE_LISTENING && socket_list_is_long())
		return 0;
	struct vec sockets = { 0 };
	const bool is_read = tcp_table_read(state, &sockets);
	uint64_t stamp = 1;
	/* A sum, since the kernel's order can change. */
	VEC_FOREACH (const struct tcp_table_socket, one, &sockets)
		stamp += hash_mix(hash_mix(one->port, one->cookie), one->inode);
	vec_done(&sockets);
	return is_read ? stamp : 0;
}

static uint64_t socket_list_stamp_command(enum tcp_table_state state, const char *const *argv)
{
	uint64_t stamp = socket_list_stamp(state);
	for (size_t i = 0; stamp != 0 && argv[i] != NULL; i++)
		stamp = hash_text(stamp, argv[i]);
	return stamp;
}

bool socket_list_run(enum tcp_table_state state, const char *const *argv, struct bytes *out)
{
	/* Live until the process exits. */
	static struct socket_output {
		bool has_run;
		uint64_t stamp; /* of `text`; 0: there is none */
		struct bytes text;
	} outputs[TCP_TABLE_STATE_COUNT];
	struct socket_output *last = &outputs[state];
	/* A single check waits for the first run, and has no second one. */
	const uint64_t stamp = last->has_run ? socket_list_stamp_command(state, argv) : 0;
	if (stamp != 0 && stamp == last->stamp) {
		bytes_append(out, last->text.data, last->text.len);
		return true;
	}
	bytes_done(&last->text);
	*last = (struct socket_output){ .has_run = true };
	if (!output_run(argv, out))
		return false;
	/* ss may have listed a socket that was opened after the first query. */
	if (stamp != 0 && stamp == socket_list_stamp_command(state, argv)) {
		last->stamp = stamp;
		bytes_append(&last->text, out->data, out->len);
	}
	return true;
}
