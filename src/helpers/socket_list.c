/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/socket_list.h"

#include "base/bytes.h"
#include "base/hash.h"
#include "base/vec.h"
#include "helpers/proc/output_read.h"

uint64_t socket_list_stamp(enum tcp_table_state state)
{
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
