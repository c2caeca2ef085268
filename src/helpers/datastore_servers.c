/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Identifies the database and broker processes on this host, and their sockets. */

#include "helpers/datastore_servers.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/daemon_files.h"
#include "helpers/owner.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "model/network/tcp_table.h"
#include "model/profile.h"

/* Of init programs and scripts between a container's first process and its server. */
#define WRAPPERS_MAX 4

/* How /proc/net/tcp and /proc/net/unix mark a listening socket. */
#define TCP_LISTENING  "0A"
#define UNIX_LISTENING "00010000"

static const struct datastore_kind kinds[] = {
#define X(name, ...) { .driver = &(name), __VA_ARGS__ },
	DATASTORE_KINDS(X)
#undef X
};

static bool datastore_servers_has_word(int64_t pid, const char *choices, struct arena *arena)
{
	char *rest = process_read_text(pid, "cmdline", arena);
	for (const char *word; (word = strsep(&rest, " " OUTPUT_WORD_END)) != NULL;) {
		if (text_is_choice(choices, word))
			return true;
	}
	return false;
}

static const struct datastore_kind *datastore_servers_find_kind(int64_t pid, struct arena *arena)
{
	struct process process;
	if (!process_read(pid, arena, &process))
		return NULL;
	for (const struct datastore_kind *kind = kinds; kind < kinds + ARRAY_SIZE(kinds); kind++) {
		if (text_is_choice(kind->programs, process.name) &&
		    (kind->required == NULL ||
		     datastore_servers_has_word(pid, kind->required, arena)) &&
		    !datastore_servers_has_word(pid, kind->excluded, arena))
			return kind;
	}
	return NULL;
}

/* Sets the kind and the process: this one, or a descendant down to `depth`. */
static bool datastore_servers_identify(int64_t pid, int depth, struct arena *arena,
				       struct datastore_server *out)
{
	out->pid = (pid_t)pid;
	out->kind = datastore_servers_find_kind(pid, arena);
	if (out->kind != NULL || depth == 0)
		return out->kind != NULL;
	char *rest = process_read_text(pid, arena_printf(arena, "task/%" PRId64 "/children", pid),
				       arena);
	for (int64_t child; num_i64(strsep(&rest, " "), 2, INT32_MAX, &child);) {
		if (datastore_servers_identify(child, depth - 1, arena, out))
			return true;
	}
	return false;
}

static bool datastore_servers_has_data_unit(const struct owner *owner)
{
	return profile_has(profile_of_unit(owner->unit), PROFILE_DATA);
}

/* The usual port is the best guess for that of clients, and then the lowest. INT64_MAX: never. */
static int64_t datastore_servers_rank(const struct datastore_kind *kind,
				      const struct network_socket *socket)
{
	char port[24];
	snprintf(port, sizeof(port), "%" PRId64, socket->at.port);
	if (text_is_choice(kind->peer_ports, port))
		return INT64_MAX;
	const struct profile *profile = profile_of_port(socket->at.port);
	const bool is_usual = profile != NULL && same_text(profile->name, kind->profile) &&
			      profile->ports[0] == socket->at.port;
	const bool is_local = text_is_choice("127.0.0.1|::1", socket->at.address);
	const bool is_ipv6 =
		socket->family == FAMILY_IPV6 || strchr(socket->at.address, ':') != NULL;
	return (is_usual ? 0 : socket->at.port) << 2 | is_local << 1 | is_ipv6;
}

/* Keeps the socket for clients at the front. Returns whether that is the new one. */
static bool datastore_servers_add_socket(const struct datastore_kind *kind,
					 struct network_socket socket, struct vec *sockets)
{
	VEC_PUSH(sockets, struct network_socket, socket);
	struct network_socket *all = sockets->items;
	if (sockets->count > 1 &&
	    datastore_servers_rank(kind, &socket) >= datastore_servers_rank(kind, &all[0]))
		return false;
	all[sockets->count - 1] = all[0];
	all[0] = socket;
	return true;
}

static void datastore_servers_add(const struct vec *listeners, const struct listener *first,
				  struct arena *arena, struct vec *out)
{
	const int64_t pid = owner_find_process(first);
	struct datastore_server server = {
		.is_published =
			first->owner.engine != NULL && daemons_differs((pid_t)pid, "ns/net", arena),
	};
	struct vec sockets = { 0 };
	if (!datastore_servers_identify(pid, server.is_published ? WRAPPERS_MAX : 0, arena,
					&server) ||
	    process_judge(server.pid, server.kind->programs, arena) == SITE_FOREIGN)
		return;
	VEC_FOREACH (const struct listener, listener, listeners) {
		struct network_socket socket;
		if (owner_find_process(listener) == pid &&
		    owner_read_socket(listener, arena, &socket))
			datastore_servers_add_socket(server.kind, socket, &sockets);
	}
	server.socket_count = sockets.count;
	server.sockets = vec_give(&sockets, sizeof(*server.sockets), arena);
	if (server.socket_count > 0 &&
	    datastore_servers_rank(server.kind, server.sockets) != INT64_MAX)
		VEC_PUSH(out, struct datastore_server, server);
}

void datastore_servers_find(const struct vec *listeners, struct arena *arena, struct vec *out)
{
	struct map seen = { 0 };
	VEC_FOREACH (const struct listener, listener, listeners) {
		const int64_t pid = owner_find_process(listener);
		const char *key = arena_printf(arena, "%" PRId64, pid);
		if (pid != 0 && map_add(&seen, key, 0))
			datastore_servers_add(listeners, listener, arena, out);
	}
	map_done(&seen);
}

bool datastore_servers_need_root(const struct vec *listeners)
{
	VEC_FOREACH (const struct listener, listener, listeners) {
		if (listener->pid == 0 && datastore_servers_has_data_unit(&listener->owner))
			return true;
	}
	return false;
}

/* The sockets as the server itself sees them. */

struct socket_search {
	const struct datastore_server *server;
	struct arena *arena;
	struct vec files; /* struct process_file */
	struct vec sockets; /* struct network_socket */
	struct process_file listener; /* of the first of those */
};

static const struct process_file *datastore_servers_find_file(const struct socket_search *s,
							      const char *inode)
{
	const char *name = arena_printf(s->arena, "socket:[%s]", inode);
	VEC_FOREACH (const struct process_file, file, &s->files) {
		if (strcmp(file->target, name) == 0)
			return file;
	}
	return NULL;
}

static FILE *datastore_servers_open_table(const struct socket_search *s, const char *name)
{
	return fopen(arena_printf(s->arena, "/proc/%d/net/%s", (int)s->server->pid, name), "re");
}

/* The address is 32-bit words in hexadecimal, each in the host's byte order. */
static struct network_socket datastore_servers_read_socket(const char *address, const char *port,
							   struct arena *arena)
{
	const size_t len = strlen(address);
	uint32_t words[4] = { 0 };
	char text[INET6_ADDRSTRLEN] = "*";
	for (size_t i = 0; i < len; i++)
		words[i / 8] = words[i / 8] << 4 | (uint32_t)num_hex(address[i]);
	if (strspn(address, "0") < len)
		inet_ntop(len == 8 ? AF_INET : AF_INET6, words, text, sizeof(text));
	return (struct network_socket){ { arena_strdup(arena, text), strtol(port, NULL, 16) },
					len == 8 ? FAMILY_IPV4 : FAMILY_ANY };
}

static void datastore_servers_list_tcp(struct socket_search *s, const char *name)
{
	FILE *table = datastore_servers_open_table(s, name);
	if (table == NULL)
		return;
	for (char line[256]; fgets(line, sizeof(line), table) != NULL;) {
		char address[33];
		char port[5];
		char state[3];
		char inode[21];
		if (sscanf(line, "%*s %32[0-9A-F]:%4s %*s %2s %*s %*s %*s %*s %*s %20s", address,
			   port, state, inode) != 4)
			continue;
		/* The connections follow, and can be many. */
		if (strcmp(state, TCP_LISTENING) != 0)
			break;
		const struct process_file *file = datastore_servers_find_file(s, inode);
		if (file != NULL &&
		    datastore_servers_add_socket(
			    s->server->kind, datastore_servers_read_socket(address, port, s->arena),
			    &s->sockets))
			s->listener = *file;
	}
	fclose(table);
}

static bool datastore_servers_add_listener(void *user, const struct tcp_table_socket *one)
{
	struct socket_search *s = user;
	char text[INET6_ADDRSTRLEN] = "*";
	const struct process_file *file =
		datastore_servers_find_file(s, arena_printf(s->arena, "%" PRIu32, one->inode));
	if (file == NULL)
		return true;
	if (memcmp(one->address, &in6addr_any, sizeof(one->address)) != 0)
		inet_ntop(one->is_ipv6 ? AF_INET6 : AF_INET, one->address, text, sizeof(text));
	const struct network_socket socket = { { arena_strdup(s->arena, text), one->port },
					       one->is_ipv6 ? FAMILY_ANY : FAMILY_IPV4 };
	if (datastore_servers_add_socket(s->server->kind, socket, &s->sockets))
		s->listener = *file;
	return true;
}

/* False if some are missing. The tables in /proc are slow, but can show another namespace. */
static bool datastore_servers_list_ports(struct socket_search *s)
{
	if (s->server->is_published ||
	    !tcp_table_visit(TCP_TABLE_LISTENING, datastore_servers_add_listener, s)) {
		datastore_servers_list_tcp(s, "tcp");
		datastore_servers_list_tcp(s, "tcp6");
	}
	return s->sockets.count >= s->server->socket_count;
}

static struct names datastore_servers_list_unix(const struct socket_search *s)
{
	struct vec paths = { 0 };
	FILE *table = datastore_servers_open_table(s, "unix");
	if (table == NULL)
		return (struct names){ 0 };
	for (char line[256]; fgets(line, sizeof(line), table) != NULL;) {
		char flags[9];
		char inode[21];
		char path[109];
		if (sscanf(line, "%*s %*s %*s %8s %*s %*s %20s %108[^\n]", flags, inode, path) ==
			    3 &&
		    strcmp(flags, UNIX_LISTENING) == 0 && path[0] != '@' &&
		    datastore_servers_find_file(s, inode) != NULL)
			VEC_PUSH(&paths, const char *, arena_strdup(s->arena, path));
	}
	fclose(table);
	return output_give_names(&paths, s->arena);
}

bool datastore_servers_describe(const struct datastore_server *server, struct arena *arena,
				struct datastore_target *out)
{
	struct socket_search s = { .server = server, .arena = arena };
	process_list_own_files(server->pid, arena, &s.files);
	const bool is_visible = s.files.count > 0;
	if (!datastore_servers_list_ports(&s)) {
		/* Redis can change its port while it has clients. */
		s.files.count = s.sockets.count = 0;
		process_list_files(server->pid, arena, &s.files);
		datastore_servers_list_ports(&s);
	}
	*out = (struct datastore_target){
		.pid = server->pid,
		.root = is_visible ? arena_printf(arena, "/proc/%d/root", (int)server->pid) : "",
		.directory = process_read_link(server->pid, "cwd", arena),
		.arguments = daemons_read_command(server->pid, arena),
		.configs = daemon_files_name_configs(server->pid, arena),
		.unix_sockets = datastore_servers_list_unix(&s),
		.sockets = server->sockets,
		.socket_count = server->socket_count,
		.listener = s.listener,
	};
	if (server->is_published) {
		out->socket_count = s.sockets.count;
		out->sockets = vec_move(&s.sockets, sizeof(*out->sockets), arena);
	}
	vec_done(&s.sockets);
	vec_done(&s.files);
	if (out->socket_count == 0 || (is_visible && s.listener.target == NULL))
		return false;
	return datastore_servers_rank(server->kind, out->sockets) != INT64_MAX &&
	       process_read_user(server->pid, arena, &out->uid, &out->gid);
}
