/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the connections that old HAProxy processes still hold after a reload. They are read from
 * the kernel, because the stats socket reaches only the new process. */

#include "helpers/old_haproxy.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/process.h"
#include "model/network/tcp_table.h"

/* An old process can last for days, and each new count is a new document in a recording. */
#define PAUSE_FIRST_MS 500
#define PAUSE_LAST_MS  10000

/* The pause is at least this many times as long as a count took. The factor grows with the pause. */
#define COUNT_COST 20

/* With more, the connections are reported as uncounted. */
#define PEERS_MAX 1024

/* Likewise if their files take longer to list, which delays the heartbeat. */
#define COUNT_LIMIT_MS 1000

struct old_haproxy_count {
	struct arena *scratch;
	int64_t end_ms; /* monotonic */
	struct map inodes; /* of the old processes' sockets, in decimal */
	struct map listeners; /* by old_haproxy_key() */
	struct map indexes; /* the same, to indexes into `peers` */
	struct vec peers; /* struct network_peer */
};

static bool old_haproxy_has_file(const struct daemon_process *process, const char *file)
{
	return process->files.count > 0 && same_text(process->files.items[0], file);
}

/* Each reload has another command line, since it names the processes to stop with -sf. The
 * workers of nbproc share theirs, and each container has its own HAProxy. */
static bool old_haproxy_is_replaced(const struct daemon_process *process,
				    const struct daemon_process *newest, struct arena *arena)
{
	return old_haproxy_has_file(process, newest->files.items[0]) &&
	       daemons_state(process->pid) != 0 &&
	       !same_text(process_read_text(process->pid, "cmdline", arena),
			  process_read_text(newest->pid, "cmdline", arena)) &&
	       same_text(process_read_link(process->pid, "ns/pid", arena),
			 process_read_link(newest->pid, "ns/pid", arena));
}

/* Appends their PIDs, as int64_t. `newest` is among the processes. */
static void old_haproxy_find(const struct vec *processes, const struct daemon_process *newest,
			     struct arena *arena, struct vec *out)
{
	struct map masters = { 0 };
	VEC_FOREACH (const struct daemon_process, process, processes) {
		struct process child;
		if (process_read(process->pid, arena, &child))
			map_add(&masters, arena_printf(arena, "%" PRId64, child.parent), 0);
	}
	for (const struct daemon_process *p = processes->items; p < newest; p++) {
		if (map_get(&masters, arena_printf(arena, "%d", (int)p->pid)) == MAP_NONE &&
		    old_haproxy_is_replaced(p, newest, arena))
			VEC_PUSH(out, int64_t, p->pid);
	}
	map_done(&masters);
}

/* Unlike process_list_sockets(), this is limited only by time. False if the files are hidden. */
static bool old_haproxy_add_inodes(struct old_haproxy_count *count, int64_t pid)
{
	static const char prefix[] = "socket:[";
	bool is_visible = true;
	DIR *fds = opendir(arena_printf(count->scratch, "/proc/%" PRId64 "/fd", pid));
	if (fds == NULL)
		return errno == ENOENT;
	for (const struct dirent *entry;
	     is_visible && clock_mono_ms() < count->end_ms && (entry = readdir(fds)) != NULL;) {
		char link[32] = "";
		const char *inode = link + strlen(prefix);
		if (readlinkat(dirfd(fds), entry->d_name, link, sizeof(link) - 1) == -1)
			is_visible = errno != EACCES;
		else if (text_has_prefix(link, prefix))
			map_add(&count->inodes,
				arena_strndup(count->scratch, inode, strcspn(inode, "]")), 0);
	}
	closedir(fds);
	return is_visible;
}

static const char *old_haproxy_address(const uint32_t *address, bool is_ipv6, struct arena *arena)
{
	char text[INET6_ADDRSTRLEN] = "";
	inet_ntop(is_ipv6 ? AF_INET6 : AF_INET, address, text, sizeof(text));
	return arena_strdup(arena, text);
}

static const char *old_haproxy_key(const char *address, uint16_t port, struct arena *arena)
{
	return arena_printf(arena, "%s %d", text_is_choice("0.0.0.0|::", address) ? "*" : address,
			    port);
}

static bool old_haproxy_add_listener(void *user, const struct tcp_table_socket *one)
{
	struct old_haproxy_count *count = user;
	const char *address = old_haproxy_address(one->address, one->is_ipv6, count->scratch);
	map_add(&count->listeners, old_haproxy_key(address, one->port, count->scratch), 0);
	return true;
}

/* The low ports cover most frontends that the reload has removed. */
static bool old_haproxy_is_client(const struct old_haproxy_count *count,
				  const struct tcp_table_socket *one)
{
	struct arena *arena = count->scratch;
	const char *address = old_haproxy_address(one->address, one->is_ipv6, arena);
	return one->port < IPPORT_RESERVED ||
	       map_get(&count->listeners, old_haproxy_key("*", one->port, arena)) != MAP_NONE ||
	       map_get(&count->listeners, old_haproxy_key(address, one->port, arena)) != MAP_NONE;
}

static bool old_haproxy_add_connection(void *user, const struct tcp_table_socket *one)
{
	struct old_haproxy_count *count = user;
	struct arena *arena = count->scratch;
	if (map_get(&count->inodes, arena_printf(arena, "%" PRIu32, one->inode)) == MAP_NONE ||
	    old_haproxy_is_client(count, one))
		return true;
	const char *address = old_haproxy_address(one->peer_address, one->is_ipv6, arena);
	const size_t at =
		map_add_or_get(&count->indexes, old_haproxy_key(address, one->peer_port, arena),
			       count->peers.count);
	if (at == count->peers.count)
		VEC_ADD(&count->peers, struct network_peer, .at = { address, one->peer_port });
	struct network_peer *peers = count->peers.items;
	peers[at].connections++;
	return count->peers.count <= PEERS_MAX;
}

/* The kernel's order can change, and the document must not. */
static int old_haproxy_by_peer(const void *a, const void *b)
{
	const struct network_peer *x = a;
	const struct network_peer *y = b;
	const int order = strcmp(x->at.address, y->at.address);
	return order != 0 ? order : (int)(x->at.port - y->at.port);
}

static void old_haproxy_count_connections(struct old_haproxy *old, const struct vec *pids)
{
	struct old_haproxy_count count = { .scratch = arena_new(),
					   .end_ms = clock_mono_ms() +
						     deadline_scale_ms(COUNT_LIMIT_MS) };
	VEC_FOREACH (const int64_t, pid, pids)
		old->needs_root |= !old_haproxy_add_inodes(&count, *pid);
	old->found.is_counted =
		!old->needs_root && clock_mono_ms() < count.end_ms &&
		tcp_table_visit(TCP_TABLE_LISTENING, old_haproxy_add_listener, &count) &&
		tcp_table_visit(TCP_TABLE_OPEN, old_haproxy_add_connection, &count);
	if (!old->found.is_counted)
		count.peers.count = 0;
	vec_sort(&count.peers, sizeof(struct network_peer), old_haproxy_by_peer);
	VEC_FOREACH (struct network_peer, peer, &count.peers)
		peer->at.address = arena_strdup(old->arena, peer->at.address);
	old->found.peer_count = count.peers.count;
	old->found.peers = vec_give(&count.peers, sizeof(struct network_peer), old->arena);
	map_done(&count.inodes);
	map_done(&count.listeners);
	map_done(&count.indexes);
	arena_free(count.scratch);
}

void old_haproxy_refresh(struct old_haproxy *old, const struct vec *processes, const char *file)
{
	const struct daemon_process *newest = NULL;
	VEC_FOREACH (const struct daemon_process, process, processes) {
		if (old_haproxy_has_file(process, file))
			newest = process;
	}
	const int64_t pid = newest == NULL ? 0 : newest->pid;
	const int64_t begun_ms = clock_mono_ms();
	const bool is_same = pid == old->newest;
	if (is_same && (old->found.processes == 0 || begun_ms < old->due_ms))
		return;
	const int64_t pause_ms =
		is_same ? MIN(old->pause_ms * 9 / 8, PAUSE_LAST_MS) : PAUSE_FIRST_MS;
	struct vec pids = { 0 };
	arena_free(old->arena);
	*old = (struct old_haproxy){ .arena = arena_new(), .newest = pid, .pause_ms = pause_ms };
	if (newest != NULL)
		old_haproxy_find(processes, newest, old->arena, &pids);
	old->found.processes = (int64_t)pids.count;
	if (pids.count > 0)
		old_haproxy_count_connections(old, &pids);
	vec_done(&pids);
	const int64_t cost = COUNT_COST * pause_ms / PAUSE_FIRST_MS;
	old->due_ms = begun_ms + MAX(pause_ms, cost * (clock_mono_ms() - begun_ms));
}
