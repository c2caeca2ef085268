/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Drops root privileges in a child process before it parses a server's responses. */

#include "helpers/datastores/unprivileged.h"

#include <dirent.h>
#include <errno.h>
#include <grp.h>
#include <linux/capability.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/confine.h"
#include "base/contents.h"
#include "base/num.h"
#include "helpers/proc/child.h"

/* Neither distributions nor systemd assign these IDs. The server's user would match a health check
 * such as "ps aux | grep mysql", and nobody's other processes could read a client's password. */
#define PARSER_ID 65529
#define CLIENT_ID 65528

#define OUTPUT_MAX ((size_t)256 << 20)

bool unprivileged_become_user(uid_t uid, gid_t gid)
{
	return setgroups(0, NULL) == 0 && setgid(gid) == 0 && setuid(uid) == 0 &&
	       prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0;
}

static bool unprivileged_become_id(id_t id)
{
	if (geteuid() != 0 || unprivileged_become_user(id, id))
		return true;
	/* A sandboxed unit or a user namespace can forbid other IDs. */
	struct __user_cap_header_struct header = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct none[_LINUX_CAPABILITY_U32S_3] = { 0 };
	return syscall(SYS_capset, &header, none) == 0 && confine_self();
}

bool unprivileged_become(void)
{
	return unprivileged_become_id(PARSER_ID);
}

bool unprivileged_become_client(void)
{
	return unprivileged_become_id(CLIENT_ID);
}

static bool unprivileged_close_others(int input, int output)
{
	DIR *all = opendir("/proc/self/fd");
	if (all == NULL)
		return false;
	for (const struct dirent *entry; (entry = readdir(all)) != NULL;) {
		int64_t fd;
		if (num_i64(entry->d_name, 0, INT32_MAX, &fd) && fd != input && fd != output &&
		    fd != dirfd(all))
			close((int)fd);
	}
	closedir(all);
	return true;
}

static bool unprivileged_respond(unprivileged_parser parse, const void *input, int fd, int output)
{
	struct bytes result = { 0 };
	bytes_append(&result, "", 0);
	const bool ok = unprivileged_close_others(fd, output) && unprivileged_become() &&
			parse(input, &result) &&
			send(output, result.data, result.len, MSG_NOSIGNAL) == (ssize_t)result.len;
	bytes_done(&result);
	return ok;
}

bool unprivileged_parse(unprivileged_parser parse, const void *input, int fd, struct bytes *out)
{
	int output;
	const pid_t child = child_fork(CHILD_STREAM, &output);
	if (child == -1)
		return false;
	if (child == 0)
		_exit(unprivileged_respond(parse, input, fd, output) ? EXIT_SUCCESS : EXIT_FAILURE);
	const bool is_whole = contents_read(output, OUTPUT_MAX, out);
	close(output);
	int status;
	return waitpid(child, &status, 0) == child && status == 0 && is_whole;
}
