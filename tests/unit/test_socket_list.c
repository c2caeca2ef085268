/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The output of ss is reused only while the kernel has the same sockets. */

#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>

#include "base/bytes.h"
#include "helpers/socket_list.h"
#include "support/test.h"

/* Other programs of this host open sockets meanwhile. */
#define TRIES 2000

/* Stand-ins for ss whose output differs with each run. */
static const char *const lister[] = { "cat", "/proc/sys/kernel/random/uuid", NULL };
static const char *const other_lister[] = { "cat", "--", "/proc/sys/kernel/random/uuid", NULL };

/* Whether the output differs from the last one. */
static bool runs(enum tcp_table_state state, const char *const *argv)
{
	static char last[64];
	struct bytes text = { 0 };
	assert_true(socket_list_run(state, argv, &text));
	assert_true(text.len > 0);
	const bool differs = strcmp(text.data, last) != 0;
	snprintf(last, sizeof(last), "%s", text.data);
	bytes_done(&text);
	return differs;
}

/* Requests an empty dump of TCP sockets, which fails without tcp_diag. */
static bool kernel_lists_sockets(void)
{
	const struct {
		struct nlmsghdr head;
		struct inet_diag_req_v2 query;
	} request = {
		{ sizeof(request), SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST | NLM_F_DUMP, 0, 0 },
		{ .sdiag_family = AF_INET, .sdiag_protocol = IPPROTO_TCP },
	};
	struct {
		struct nlmsghdr head;
		int error;
	} answer = { .error = -1 };
	const int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
	if (fd == -1)
		return false;
	const bool answered = send(fd, &request, sizeof(request), 0) != -1 &&
			      recv(fd, &answer, sizeof(answer), MSG_DONTWAIT) != -1;
	close(fd);
	return answered && answer.error == 0;
}

/* Skips the test on a kernel where ss runs each time. */
static void wait_for_reuse(enum tcp_table_state state)
{
	if (!kernel_lists_sockets())
		skip();
	for (int i = 0; runs(state, lister); i++)
		assert_true(i < TRIES);
}

static int listen_at(struct sockaddr_in *at)
{
	socklen_t len = sizeof(*at);
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	at->sin_family = AF_INET;
	at->sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_int_equal(bind(fd, (struct sockaddr *)at, len), 0);
	assert_int_equal(listen(fd, 1), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)at, &len), 0);
	return fd;
}

static void a_new_replaced_or_closed_listener_is_listed_at_once(void **state)
{
	struct sockaddr_in at = { .sin_port = 0 };
	wait_for_reuse(TCP_TABLE_LISTENING);
	int fd = listen_at(&at);
	assert_true(runs(TCP_TABLE_LISTENING, lister));

	wait_for_reuse(TCP_TABLE_LISTENING);
	close(fd);
	fd = listen_at(&at);
	assert_true(runs(TCP_TABLE_LISTENING, lister));

	wait_for_reuse(TCP_TABLE_LISTENING);
	close(fd);
	assert_true(runs(TCP_TABLE_LISTENING, lister));
}

static void a_new_ipv6_listener_is_listed_at_once(void **state)
{
	const struct sockaddr_in6 at = { .sin6_family = AF_INET6, .sin6_addr = in6addr_loopback };
	const int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd == -1)
		skip();
	if (bind(fd, (const struct sockaddr *)&at, sizeof(at)) == -1) {
		close(fd);
		skip();
	}
	wait_for_reuse(TCP_TABLE_LISTENING);
	assert_int_equal(listen(fd, 1), 0);
	assert_true(runs(TCP_TABLE_LISTENING, lister));
	close(fd);
}

static void a_new_connection_is_listed_at_once(void **state)
{
	struct sockaddr_in at = { .sin_port = 0 };
	const int server = listen_at(&at);
	const int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	wait_for_reuse(TCP_TABLE_ESTABLISHED);
	assert_int_equal(connect(client, (struct sockaddr *)&at, sizeof(at)), 0);
	assert_true(runs(TCP_TABLE_ESTABLISHED, lister));
	close(client);
	close(server);
}

static void another_command_gets_its_own_output(void **state)
{
	wait_for_reuse(TCP_TABLE_LISTENING);
	assert_true(runs(TCP_TABLE_LISTENING, other_lister));
}

static void a_failure_is_not_reused(void **state)
{
	static const char *const failing[] = { "false", NULL };
	for (int i = 0; i < 3; i++) {
		struct bytes text = { 0 };
		assert_false(socket_list_run(TCP_TABLE_LISTENING, failing, &text));
		bytes_done(&text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_replaced_or_closed_listener_is_listed_at_once),
		cmocka_unit_test(a_new_ipv6_listener_is_listed_at_once),
		cmocka_unit_test(a_new_connection_is_listed_at_once),
		cmocka_unit_test(another_command_gets_its_own_output),
		cmocka_unit_test(a_failure_is_not_reused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
