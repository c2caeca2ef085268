/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/audit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <syslog.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/owned.h"
#include "base/text.h"
#include "base/user.h"
#include "engine/stored/state.h"

#define SYSLOG_SOCKET "/dev/log"
#define LINE_SIZE     4096

static void append_pair(struct bytes *out, const char *name, const char *value)
{
	char clean[LINE_SIZE];
	if (value == NULL)
		return;
	bytes_printf(out, " %s=\"", name);
	for (const char *c = text_clean(value, clean, sizeof(clean)); *c != '\0'; c++) {
		if (*c == '"' || *c == '\\')
			bytes_append(out, "\\", 1);
		bytes_append(out, c, 1);
	}
	bytes_append_string(out, "\"");
}

char *audit_line(const struct audit_record *record, const char *user, const char *client,
		 int64_t now_ms, char *out, size_t size)
{
	struct bytes line = { 0 };
	char time[CLOCK_RFC3339_SIZE];
	bytes_append_string(&line, clock_rfc3339(now_ms, time, sizeof(time)));
	append_pair(&line, "user", user);
	append_pair(&line, "from", client);
	append_pair(&line, "cluster", record->cluster);
	append_pair(&line, "command", record->command);
	append_pair(&line, "step", record->step);
	append_pair(&line, "outcome", record->outcome);
	append_pair(&line, "reason", record->reason);
	snprintf(out, size, "%s", line.data);
	text_trim_partial(out);
	bytes_done(&line);
	return out;
}

/* Whether the last record is a whole line: a full disk may have cut it. */
static bool is_whole(int fd)
{
	struct stat st;
	char last = '\n';
	if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && st.st_size > 0 &&
	    pread(fd, &last, 1, st.st_size - 1) != 1)
		return true;
	return last == '\n';
}

/* A record is one write at the end of the file, so that those of several processes do not mix. */
static bool write_file(const char *line, struct error *err)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	const char *path = state_path("audit.log", NULL, arena, err);
	if (path == NULL || !owned_make_dirs(path, err)) {
		arena_free(arena);
		return false;
	}
	int fd = owned_open(AT_FDCWD, path, O_RDWR | O_APPEND | O_NOFOLLOW);
	bytes_printf(&text, "%s%s\n", fd == -1 || is_whole(fd) ? "" : "\n", line);
	bool ok = fd != -1 && write(fd, text.data, text.len) == (ssize_t)text.len && fsync(fd) == 0;
	if (!ok)
		error_set(err, "cannot write %s: %s", path, strerror(errno));
	if (fd != -1)
		close(fd);
	bytes_done(&text);
	arena_free(arena);
	return ok;
}

/* A datagram that is not waited for: syslog(3) would wait for a daemon that reads nothing. */
static bool write_syslog(const char *line)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	char text[LINE_SIZE + 64];
	int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd == -1)
		return false;
	snprintf(address.sun_path, sizeof(address.sun_path), "%s", SYSLOG_SOCKET);
	int len = snprintf(text, sizeof(text), "<%d>holter[%d]: %s", LOG_AUTHPRIV | LOG_NOTICE,
			   (int)getpid(), line);
	const struct sockaddr_un *to = &address;
	bool ok = sendto(fd, text, (size_t)len, MSG_NOSIGNAL, (const void *)to, sizeof(address)) ==
		  len;
	close(fd);
	return ok;
}

bool audit_write(const struct audit_record *record, int64_t now_ms, struct error *err)
{
	char line[LINE_SIZE];
	audit_line(record, user_name(), getenv("SSH_CLIENT"), now_ms, line, sizeof(line));
	bool told = write_syslog(line);
	return write_file(line, err) || told || error_prefix(err, "cannot write the audit record");
}
