/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a login may do on its host, as a shell script finds out without changing anything. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/io/request.h"

struct arena;

#define ACCESS_ROLES_FILE "/etc/sudoers.d/holter"

/* With ACCESS_HAPROXY_HOME, HAProxy can create this. */
#define ACCESS_HAPROXY_SOCKET "/var/lib/haproxy/admin.sock"

/* X(fact, the line by which the script reports it) */
#define ACCESS_FACTS(X) \
	X(ACCESS_PACKAGE, "package") \
	X(ACCESS_HAS_SUDO, "has sudo") \
	X(ACCESS_HAS_PACEMAKER, "has crm_mon") \
	X(ACCESS_HAS_APT, "has apt") \
	X(ACCESS_HAS_DNF, "has dnf") \
	X(ACCESS_HAS_ZYPPER, "has zypper") \
	X(ACCESS_RUNS_HAPROXY, "runs haproxy") \
	X(ACCESS_HAPROXY_HOME, "haproxy home") \
	X(ACCESS_HAPROXY_APPARMOR, "haproxy apparmor") \
	X(ACCESS_RUNS_KEEPALIVED, "runs keepalived") \
	X(ACCESS_SUDOER, "sudoer") \
	X(ACCESS_REQUIRETTY, "requiretty") \
	X(ACCESS_NOEXEC, "noexec") \
	X(ACCESS_NO_ROLES_FILE, "no roles file") \
	X(ACCESS_ROLE_STATUS, "role status") \
	X(ACCESS_ROLE_READ, "role read") \
	X(ACCESS_ROLE_ACT, "role act") \
	X(ACCESS_ROLE_JOB, "role job")

enum access_fact {
#define X(fact, line) fact,
	ACCESS_FACTS(X)
#undef X
		ACCESS_FACT_COUNT
};

struct access {
	int64_t uid;
	const char *user; /* as sudoers takes it: "#UID" if the name would need quoting */
	const char
		*sudo_rules; /* the path of contrib/sudoers if sudo may lack the roles, or NULL */
	bool has[ACCESS_FACT_COUNT];
};

/* `helper_directory` is searched before those of the packages; `rules` is the output of
 * `sudo -l`. Both may be NULL. */
struct request access_request(const char *helper_directory, const char *rules, struct arena *arena);

/* False if the output is incomplete. */
bool access_parse(const char *text, struct arena *arena, struct access *out);

/* Whether the login can run the commands of a sudo role as root, by that role or otherwise. */
bool access_allows(const struct access *access, enum access_fact role);
