/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shares passwords with a child holter over a socket. Each password takes two messages: its hosts,
 * one per line, and its text. The child sends back the name of each host that rejects one. For a
 * login password, each name follows LOGIN_PREFIX. */

#include "base/io/password_loan.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/host_access.h"
#include "base/io/password.h"
#include "base/io/tty_prompt.h"
#include "base/text.h"
#include "base/vec.h"

#define HOST_SIZE  1024
#define HOSTS_SIZE 65536

#define LOGIN_PREFIX "ssh "

/* The parent's end of a socket. */
struct loan {
	int fd;
	int64_t begun_ms; /* monotonic */
};

struct borrowed {
	const struct host_access *access;
	struct password *password;
	bool is_login; /* it is for ssh, not for sudo */
};

static struct vec loans; /* struct loan */

static struct vec borrowed; /* struct borrowed */

bool password_loan_awaits_login(const char *host)
{
	const struct host_access *access = host_access_of(host);
	const struct sudo_access *sudo = &access->sudo;
	if (!tty_prompt_is_enabled() || access->ssh.failure[0] != '\0' || sudo->has_accepted ||
	    sudo->barrier != BARRIER_NONE)
		return false;
	return !sudo->is_probed || host_access_needs_password(access, false);
}

static struct host_access *password_loan_read_name(const char *name, bool *is_login)
{
	*is_login = text_has_prefix(name, LOGIN_PREFIX);
	return host_access_of(name + (*is_login ? strlen(LOGIN_PREFIX) : 0));
}

/* The password has changed, so this process must not try it either. */
static void password_loan_note_rejection(const struct loan *loan, const char *name)
{
	bool is_login;
	struct host_access *access = password_loan_read_name(name, &is_login);
	struct password *password = is_login ? access->ssh.password : access->sudo.password;
	if (!password_is_usable(password) || password->accepted_ms > loan->begun_ms)
		return;
	if (is_login) {
		access->ssh.rejections++;
		host_access_note_password_failure(access, true);
	} else {
		access->sudo.rejections++;
	}
	password_discard(password, PASSWORD_REJECTED);
}

void password_loan_read_reports(void)
{
	struct loan *items = loans.items;
	size_t kept = 0;
	for (size_t i = 0; i < loans.count; i++) {
		char host[HOST_SIZE];
		ssize_t len;
		while ((len = recv(items[i].fd, host, sizeof(host) - 1, MSG_DONTWAIT)) > 0) {
			host[len] = '\0';
			password_loan_note_rejection(&items[i], host);
		}
		if (len == -1 && errno == EAGAIN)
			items[kept++] = items[i];
		else
			close(items[i].fd);
	}
	loans.count = kept;
}

/* NULL if the host has none to hand over. One without text stands for a sudo that needs none. */
static const struct password *password_loan_find_password(const char *host, bool is_login)
{
	const struct host_access *access = host_access_of(host);
	const struct password *password = is_login ? access->ssh.password : access->sudo.password;
	if (!password_is_usable(password) || access->ssh.has_changed_key)
		return NULL;
	if (is_login && host_access_count_failures(access->ssh.user) >= PASSWORD_TRIES_MAX)
		return NULL;
	if (is_login)
		return access->ssh.rejections == 0 ? password : NULL;
	return access->sudo.has_accepted || password->len == 0 ? password : NULL;
}

/* Sends the password of hosts[index] with all of its hosts, unless an earlier one has it too. */
static bool password_loan_send(int fd, const char *const *hosts, size_t index, bool is_login)
{
	const struct password *password = password_loan_find_password(hosts[index], is_login);
	struct bytes names = { 0 };
	for (size_t i = 0; password != NULL && hosts[i] != NULL; i++) {
		if (password_loan_find_password(hosts[i], is_login) != password)
			continue;
		if (i < index)
			break;
		bytes_printf(&names, "%s%s\n", is_login ? LOGIN_PREFIX : "", hosts[i]);
	}
	const bool is_named = names.len > 0 && names.len < HOSTS_SIZE &&
			      send(fd, names.data, names.len, MSG_DONTWAIT | MSG_NOSIGNAL) != -1;
	const bool is_sent = is_named && send(fd, password->text, password->len,
					      MSG_DONTWAIT | MSG_NOSIGNAL) != -1;
	/* The child would take the next list of hosts for the password. */
	if (is_named && !is_sent)
		shutdown(fd, SHUT_WR);
	bytes_done(&names);
	return is_sent;
}

int password_loan_open(const char *const *hosts)
{
	int fds[2];
	bool has_any = false;
	password_loan_read_reports();
	if (hosts == NULL || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, fds) == -1)
		return -1;
	for (size_t i = 0; hosts[i] != NULL; i++) {
		has_any = password_loan_send(fds[0], hosts, i, false) || has_any;
		has_any = password_loan_send(fds[0], hosts, i, true) || has_any;
	}
	/* Before glibc 2.29, a descriptor that is already in its place would be closed on exec. */
	const int theirs = has_any ? fcntl(fds[1], F_DUPFD_CLOEXEC, PASSWORD_LOAN_FD + 1) : -1;
	close(fds[1]);
	if (theirs == -1) {
		close(fds[0]);
		return -1;
	}
	VEC_ADD(&loans, struct loan, fds[0], clock_mono_ms());
	return theirs;
}

/* Whoever starts holter may have left anything else under that number. */
static bool password_loan_is_from_parent(void)
{
	int type = 0;
	struct ucred peer = { 0 };
	socklen_t type_size = sizeof(type);
	socklen_t peer_size = sizeof(peer);
	return getsockopt(PASSWORD_LOAN_FD, SOL_SOCKET, SO_TYPE, &type, &type_size) == 0 &&
	       type == SOCK_SEQPACKET &&
	       getsockopt(PASSWORD_LOAN_FD, SOL_SOCKET, SO_PEERCRED, &peer, &peer_size) == 0 &&
	       peer.pid == getppid() && peer.uid == geteuid();
}

void password_loan_take(void)
{
	char names[HOSTS_SIZE];
	ssize_t len;
	if (!password_loan_is_from_parent())
		return;
	fcntl(PASSWORD_LOAN_FD, F_SETFD, FD_CLOEXEC);
	atexit(password_loan_report);
	while ((len = recv(PASSWORD_LOAN_FD, names, sizeof(names) - 1, MSG_DONTWAIT)) > 0) {
		struct password *password = password_receive(PASSWORD_LOAN_FD);
		char *rest = NULL;
		/* It is no typo if a host rejects it, so there is no second try. */
		password->accepted_ms = clock_mono_ms();
		names[len] = '\0';
		for (const char *host = strtok_r(names, "\n", &rest); host != NULL;
		     host = strtok_r(NULL, "\n", &rest)) {
			bool is_login;
			struct host_access *access = password_loan_read_name(host, &is_login);
			if (is_login)
				access->ssh.password = password;
			else
				host_access_set_password(access, password);
			VEC_ADD(&borrowed, struct borrowed, access, password, is_login);
		}
	}
}

void password_loan_report(void)
{
	VEC_FOREACH (const struct borrowed, each, &borrowed) {
		char name[HOST_SIZE];
		const bool is_wrong = each->is_login
					      ? each->password->state == PASSWORD_REJECTED &&
							each->access->ssh.rejections > 0
					      : each->password->state == PASSWORD_REJECTED ||
							each->access->sudo.needs_own_password;
		snprintf(name, sizeof(name), "%s%s", each->is_login ? LOGIN_PREFIX : "",
			 each->access->host);
		if (is_wrong)
			send(PASSWORD_LOAN_FD, name, strlen(name), MSG_DONTWAIT | MSG_NOSIGNAL);
	}
}

void password_loan_end(void)
{
	password_loan_report();
	VEC_FOREACH (const struct borrowed, each, &borrowed)
		password_discard(each->password, PASSWORD_SKIPPED);
	vec_done(&borrowed);
}
