/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects a Redis replica that has lost the connection to its master, from the kernel's TCP
 * table. */

#include "helpers/upstream.h"

#include <inttypes.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/files/descriptors.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/socket_list.h"

struct upstream_search {
	struct arena *arena;
	uid_t uid;
	bool is_served[UINT16_MAX + 1]; /* by port */
	struct map listeners; /* inodes, in decimal */
	struct map outgoing; /* likewise, of the server's user */
};

static bool upstream_add_listener(void *user, const struct tcp_table_socket *one)
{
	struct upstream_search *s = user;
	s->is_served[one->port] = true;
	map_add(&s->listeners, arena_printf(s->arena, "%" PRIu32, one->inode), 0);
	return true;
}

static bool upstream_add_connection(void *user, const struct tcp_table_socket *one)
{
	struct upstream_search *s = user;
	if (one->uid == s->uid && !s->is_served[one->port])
		map_add(&s->outgoing, arena_printf(s->arena, "%" PRIu32, one->inode), 0);
	return true;
}

/* The lowest port that the kernel gives to an outgoing connection. */
static uint16_t upstream_first_port(struct arena *arena)
{
	const char *range = output_read_text(arena, "/proc/sys/net/ipv4/ip_local_port_range");
	int64_t port = 0;
	num_i64(output_find_value(arena, range, ""), 0, UINT16_MAX, &port);
	return (uint16_t)port;
}

static void upstream_match(const struct upstream_search *s, pid_t pid, struct upstream *out)
{
	struct descriptors walk;
	descriptors_open(&walk, process_directory(pid, s->arena));
	while ((!out->is_missing || s->outgoing.used > 0) && descriptors_next(&walk)) {
		if (map_get(&s->outgoing, walk.inode) != MAP_NONE) {
			out->fd = walk.fd;
			num_i64(walk.inode, 1, INT64_MAX, &out->inode);
			out->is_missing = false;
			break;
		}
		if (output_programs_are_late()) {
			out->is_missing = false;
			break;
		}
		/* Its listener proves that we can see its sockets. */
		out->is_missing |= map_get(&s->listeners, walk.inode) != MAP_NONE;
	}
	descriptors_close(&walk);
}

static void upstream_search(pid_t pid, struct arena *arena, struct upstream *out)
{
	struct upstream_search *s = arena_alloc(arena, sizeof(*s));
	gid_t gid;
	s->arena = arena;
	if (process_read_user(pid, arena, &s->uid, &gid) &&
	    tcp_table_visit(TCP_TABLE_LISTENING, upstream_add_listener, s) &&
	    tcp_table_visit_from(TCP_TABLE_ESTABLISHED, upstream_first_port(arena),
				 upstream_add_connection, s))
		upstream_match(s, pid, out);
	map_done(&s->listeners);
	map_done(&s->outgoing);
}

static bool upstream_has_closed(const struct upstream *last, pid_t pid, struct arena *arena)
{
	const char *file = arena_printf(arena, "fd/%" PRId64, last->fd);
	return last->inode != 0 &&
	       !same_text(process_read_link(pid, file, arena),
			  arena_printf(arena, "socket:[%" PRId64 "]", last->inode));
}

bool upstream_is_missing(struct upstream *last, pid_t pid, struct arena *arena)
{
	const int64_t now_ms = clock_mono_ms();
	if (now_ms < last->due_ms && !upstream_has_closed(last, pid, arena))
		return last->is_missing;
	const bool is_news = last->inode != 0 || last->due_ms == 0;
	*last = (struct upstream){ .since_ms = is_news ? now_ms : last->since_ms };
	upstream_search(pid, arena, last);
	const int64_t pause_ms = socket_list_pause_ms(now_ms);
	/* A replica that has just started or lost its connection is likely to connect soon. */
	last->due_ms =
		now_ms + (last->is_missing ? MIN(pause_ms, now_ms - last->since_ms) : pause_ms);
	return last->is_missing;
}
