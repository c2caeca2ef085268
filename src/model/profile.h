/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter knows about applications, one row each: how to recognize one, and what follows from
 * that. The join gives each backend its profile (cluster_service.profile). Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/statement.h"

/* An application that is neither STATELESS nor DATA may hold data, like one without a profile. */
enum profile_flag {
	PROFILE_STATELESS = 1 << 0,
	PROFILE_DATA = 1 << 1,
	PROFILE_IN_MEMORY = 1 << 2, /* a primary restarts with old data, which its replicas copy */
	PROFILE_DATABASE = 1 << 3, /* its clients fail without it; it does not speak HTTP */
	PROFILE_SINGLE_WRITER = 1 << 4, /* writes belong on one server at a time */
	PROFILE_RESPONDS = 1 << 5, /* to every client, unlike a log collector */
	PROFILE_FERNET_KEYS = 1 << 6,
	PROFILE_MYSQL_PROTOCOL = 1 << 7,
	PROFILE_BALANCER = 1 << 8,
	PROFILE_STREAMS = 1 << 9, /* a replica's listening process is connected to its primary */
	PROFILE_GREETS = 1 << 10, /* its server speaks first */
};

#define PROFILE_PORTS 8

/* A step toward a new primary. */
struct profile_step {
	const char *text;
	const char *command; /* or NULL */
	bool is_inspection;
};

#define PROFILE_METHOD_STEPS 2

/* What fails an application over without Pacemaker. */
struct profile_manager {
	const char *name;
	const char *kind; /* in JSON and metrics */
	const char *units; /* that run beside the server; NULL: the server's own unit does it */
	const char *child; /* the program that this unit starts, and that has the port; or NULL */
	const char *program; /* that takes its configuration file as its argument, or NULL */
	/* Commands run on a member. model/network/manager_steps.h fills in their {NAMES}. */
	const char *status; /* a command that shows the roles */
	const char *status_note; /* or NULL */
	/* The ways to get a primary if there is none. The first whose names are all known applies, so
	 * the last one has no command. Its text is a hint in parentheses. */
	struct profile_step promote[3][PROFILE_METHOD_STEPS];
	const char *demote; /* how an operator turns a second primary into a replica */
	int check_port; /* where it responds to health checks by default; 0: the server does that */
};

/* Lists have the form "a|b", and may be NULL. */
struct profile {
	const char *name;
	unsigned flags;
	const char *agents; /* OCF types, of any provider */
	const char *units; /* as packaged, without version, instance and ".service" */
	const char *helpers; /* prefixes of further units whose programs its agents run */
	const char *programs; /* as they name themselves in logs */
	const char *clients; /* programs that are installed with its server, and connect to it */
	const char *selector; /* its agents' parameter for another executable; NULL: "binary" */
	const char *wrappers; /* programs that have no purpose without it */
	const char *words; /* that suggest it in a name chosen by an operator */
	const char *checks; /* URIs of its health checks */
	const char *checker; /* the usual unit behind a separate health check port */
	const char *primary_checks; /* URIs or expected strings that only a primary passes */
	const char *replica_checks;
	const char *key_directories; /* of its Fernet keys; the first that exists is in use */
	const struct profile_manager *manager; /* or NULL */
	int standby_status; /* the HTTP status with which a standby declines a check; 0: none */
	uint16_t ports[PROFILE_PORTS]; /* the default first */
};

static inline bool profile_has(const struct profile *profile, enum profile_flag flag)
{
	return profile != NULL && (profile->flags & flag) != 0;
}

/* All profiles in turn; NULL after the last. */
const struct profile *profile_at(size_t index);

/* Each accepts NULL, and returns NULL for an unknown application. */
const struct profile *profile_of_agent(const char *agent); /* "ocf:heartbeat:pgsql", "systemd:x" */
const struct profile *profile_of_unit(const char *unit);
const struct profile *profile_of_manager(const char *unit); /* the one that it fails over */
const struct profile *profile_of_program(const char *program);
const struct profile *profile_of_client(const char *program);
const struct profile *profile_of_check(const char *check);

/* The server that a unit supervises: "PostgreSQL" for patroni.service; or NULL. */
const char *profile_child_of_unit(const char *unit);

/* The first one with a flag. */
const struct profile *profile_with(enum profile_flag flag);

/* Whether a program only wraps a server, or carries its log. */
bool profile_is_wrapper(const char *program);

/* These two only infer. */
const struct profile *profile_of_port(int64_t port);
const struct profile *profile_of_name(const char *name);

/* Whether the URI or expected string of an unknown application's check seems to ask for its primary. */
bool profile_names_role(const char *check);

/* Whether a name has one of these lowercase words. Anything but a letter ends a word. */
bool profile_name_has_word(const char *name, const char *words);
