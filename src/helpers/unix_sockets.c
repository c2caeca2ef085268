/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the Unix sockets that local daemons use to call each other. */

#include "helpers/unix_sockets.h"

#include <inttypes.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/unix_diag.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/text.h"
#include "helpers/owner.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "model/network/sock_diag.h"

#define EFFECT_LINES_MAX 64

/* Lives until the process exits. */
static struct {
	const char *paths[EFFECT_LINES_MAX];
	size_t count;
} followed;

struct unix_sockets_visit {
	unix_sockets_fn visit;
	void *user;
};

/* An accepted connection has its listener's name, and the client as its peer. */
static bool unix_sockets_read(void *user, struct slice message)
{
	const struct unix_sockets_visit *v = user;
	struct unix_diag_msg head;
	char path[sizeof(struct sockaddr_un)];
	if (message.len < sizeof(head))
		return false;
	memcpy(&head, message.s, sizeof(head));
	const struct slice name = sock_diag_find(message, sizeof(head), UNIX_DIAG_NAME);
	const struct slice peer = sock_diag_find(message, sizeof(head), UNIX_DIAG_PEER);
	uint32_t inode = head.udiag_ino;
	/* Nobody waits for the response to a datagram. */
	if (head.udiag_type == SOCK_DGRAM || name.len == 0 || name.s[0] != '/')
		return true;
	if (head.udiag_state != TCP_LISTEN) {
		if (peer.len != sizeof(inode))
			return true;
		memcpy(&inode, peer.s, sizeof(inode));
	}
	snprintf(path, sizeof(path), "%.*s", (int)name.len, name.s);
	v->visit(v->user, path, inode);
	return true;
}

static void unix_sockets_dump(unsigned state, unix_sockets_fn visit, void *user)
{
	const struct {
		struct nlmsghdr head;
		struct unix_diag_req query;
	} request = {
		.head = { .nlmsg_len = sizeof(request),
			  .nlmsg_type = SOCK_DIAG_BY_FAMILY,
			  .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP },
		.query = { .sdiag_family = AF_UNIX,
			   .udiag_states = 1U << state,
			   .udiag_show = UDIAG_SHOW_NAME | UDIAG_SHOW_PEER },
	};
	sock_diag_dump(&request, sizeof(request), unix_sockets_read,
		       &(struct unix_sockets_visit){ visit, user });
}

void unix_sockets_visit_clients(unix_sockets_fn visit, void *user)
{
	unix_sockets_dump(TCP_ESTABLISHED, visit, user);
}

/* A socket unit has a facility's owner and mode by default. Links are the packages' aliases. */
static bool unix_sockets_is_in_own_unit(const char *path, struct arena *arena)
{
	struct vec files = { 0 };
	bool is_found = false;
	output_glob("/etc/systemd/system/*.{socket,service}", arena, &files);
	VEC_FOREACH (const char *const, file, &files) {
		struct stat info;
		if (!is_found && lstat(*file, &info) == 0 && S_ISREG(info.st_mode))
			is_found = strstr(output_read_text(arena, *file), path) != NULL;
	}
	vec_done(&files);
	return is_found;
}

bool unix_sockets_is_facility(const char *path, struct arena *arena)
{
	struct stat info;
	return host_path_may_test(path, arena) && stat(path, &info) == 0 && info.st_uid == 0 &&
	       (info.st_mode & S_IWOTH) != 0 && !unix_sockets_is_in_own_unit(path, arena);
}

bool unix_sockets_follow(const char *path)
{
	if (followed.count == EFFECT_LINES_MAX ||
	    text_is_among(followed.paths, followed.count, path))
		return false;
	struct arena *arena = arena_new();
	const bool may_test = host_path_may_test(path, arena);
	arena_free(arena);
	if (may_test)
		followed.paths[followed.count++] = xstrdup(path);
	return may_test;
}

uint64_t unix_sockets_stamp(void)
{
	uint64_t stamp = followed.count;
	for (size_t i = 0; i < followed.count; i++) {
		struct stat info;
		if (lstat(followed.paths[i], &info) == 0)
			stamp = hash_mix(hash_mix(stamp, info.st_ino),
					 (uint64_t)info.st_ctim.tv_nsec);
	}
	return stamp;
}

struct unix_sockets_search {
	struct arena *arena;
	struct vec *out;
};

static void unix_sockets_add_listener(void *user, const char *path, uint32_t inode)
{
	const struct unix_sockets_search *s = user;
	if (text_is_among(followed.paths, followed.count, path))
		VEC_ADD(s->out, struct listener, .address = arena_strdup(s->arena, path),
			.inode = arena_printf(s->arena, "%" PRIu32, inode), .owner.group = "");
}

void unix_sockets_list(struct arena *arena, struct vec *out)
{
	if (followed.count > 0)
		unix_sockets_dump(TCP_LISTEN, unix_sockets_add_listener,
				  &(struct unix_sockets_search){ arena, out });
}
