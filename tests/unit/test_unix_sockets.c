/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which of this process's own sockets the node reader sees, follows and ignores. */

#include <fcntl.h>
#include <limits.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/arena.h"
#include "helpers/owner.h"
#include "helpers/proc/output_read.h"
#include "helpers/unix_sockets.h"
#include "helpers/upstream.h"
#include "support/test.h"

struct socket_search {
	const char *path;
	uint32_t inode;
};

static void note_client(void *user, const char *path, uint32_t inode)
{
	struct socket_search *wanted = user;
	if (strcmp(path, wanted->path) == 0)
		wanted->inode = inode;
}

static size_t count_listed(void)
{
	struct arena *arena = arena_new();
	struct vec listeners = { 0 };
	unix_sockets_list(arena, &listeners);
	const size_t count = listeners.count;
	vec_done(&listeners);
	arena_free(arena);
	return count;
}

static void a_called_socket_is_found_and_followed(void **state)
{
	struct arena *arena = arena_new();
	char dir[] = "/tmp/holter-unix-XXXXXX";
	struct sockaddr_un at = { .sun_family = AF_UNIX };
	struct stat info;
	assert_non_null(mkdtemp(dir));
	const char *path = at.sun_path;
	snprintf(at.sun_path, sizeof(at.sun_path), "%s/app.sock", dir);
	const int server = socket(AF_UNIX, SOCK_STREAM, 0);
	const int client = socket(AF_UNIX, SOCK_STREAM, 0);
	assert_int_equal(bind(server, (struct sockaddr *)&at, sizeof(at)) + listen(server, 1), 0);
	assert_int_equal(connect(client, (struct sockaddr *)&at, sizeof(at)), 0);
	const int accepted = accept(server, NULL, NULL);

	struct socket_search seen = { path, 0 };
	unix_sockets_visit_clients(note_client, &seen);
	assert_int_equal(fstat(client, &info), 0);
	assert_int_equal(seen.inode, info.st_ino);

	assert_int_equal(chmod(path, 0660), 0);
	assert_false(unix_sockets_is_facility(path, arena));
	assert_int_equal(chmod(path, 0666), 0);
	assert_int_equal(unix_sockets_is_facility(path, arena), geteuid() == 0);

	assert_int_equal(count_listed(), 0);
	assert_true(unix_sockets_follow(path));
	assert_false(unix_sockets_follow(path));
	assert_int_equal(count_listed(), 1);
	const uint64_t stamp = unix_sockets_stamp();
	assert_int_equal(close(accepted) + close(client) + close(server), 0);
	assert_int_equal(unlink(path) + rmdir(dir), 0);
	assert_int_not_equal(unix_sockets_stamp(), stamp);
	assert_int_equal(count_listed(), 0);
	arena_free(arena);
}

/* Binds a name in the working directory, and renames its file to "app.sock". */
static void assert_found_as_app(const char *name, struct arena *arena)
{
	char cwd[PATH_MAX];
	struct sockaddr_un at = { .sun_family = AF_UNIX };
	struct stat info;
	const char *path = arena_printf(arena, "%s/app.sock", getcwd(cwd, sizeof(cwd)));
	const int server = socket(AF_UNIX, SOCK_STREAM, 0);
	const int client = socket(AF_UNIX, SOCK_STREAM, 0);
	snprintf(at.sun_path, sizeof(at.sun_path), "%s", name);
	assert_int_equal(bind(server, (struct sockaddr *)&at, sizeof(at)) + listen(server, 1), 0);
	assert_int_equal(connect(client, (struct sockaddr *)&at, sizeof(at)), 0);
	assert_int_equal(rename(name, path), 0);
	const int accepted = accept(server, NULL, NULL);

	struct socket_search seen = { path, 0 };
	unix_sockets_visit_clients(note_client, &seen);
	assert_int_equal(fstat(client, &info), 0);
	assert_int_equal(seen.inode, info.st_ino);
	assert_string_equal(unix_sockets_find_listener(path, arena).name, name);
	assert_int_equal(unlink(path), 0);
	assert_null(unix_sockets_find_listener(path, arena).inode);
	assert_int_equal(close(accepted) + close(client) + close(server), 0);
}

static void a_socket_is_found_by_its_current_path(void **state)
{
	struct arena *arena = arena_new();
	char dir[] = "/tmp/holter-unix-XXXXXX";
	const int home = open(".", O_PATH);
	assert_int_equal(chdir(mkdtemp(dir)), 0);
	assert_found_as_app("app.sock", arena);
	assert_found_as_app("./app.sock.7.tmp", arena);
	assert_found_as_app(arena_printf(arena, "%s/app.sock.7.tmp", dir), arena);
	assert_int_equal(fchdir(home) + close(home) + rmdir(dir), 0);
	arena_free(arena);
}

/* A replica without an outgoing connection, among its clients' sockets. */
static void a_search_past_its_deadline_claims_nothing(void **state)
{
	struct arena *arena = arena_new();
	const struct sockaddr_in at = { .sin_family = AF_INET,
					.sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	const int server = socket(AF_INET, SOCK_STREAM, 0);
	assert_int_equal(bind(server, (const struct sockaddr *)&at, sizeof(at)), 0);
	assert_int_equal(listen(server, 1), 0);
	assert_true(upstream_is_missing(&(struct upstream){ 0 }, getpid(), arena));
	output_limit_programs(-1);
	assert_false(upstream_is_missing(&(struct upstream){ 0 }, getpid(), arena));
	output_limit_programs(0);
	close(server);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_called_socket_is_found_and_followed),
		cmocka_unit_test(a_socket_is_found_by_its_current_path),
		cmocka_unit_test(a_search_past_its_deadline_claims_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
