/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A holder is a unit or scope that contains a server's process without being the server. Restarting it would stop unrelated
 * programs, and might not start the server again. */

#pragma once

#include <stdbool.h>

enum holder {
	HOLDER_NONE = 0,
	HOLDER_ENGINE, /* a container engine or its port forwarder */
	HOLDER_SESSION, /* a login session or a user's service manager */
	HOLDER_LAUNCHER, /* starts programs for others: cron, sshd, a supervisor */
	HOLDER_UNKNOWN, /* the unit has several programs, and only root can see which one listens */
	HOLDER_COUNT
};

/* The kind of a well-known unit, or of a well-known program by its name in /proc/PID/comm. NULL is fine. Names are only the
 * first check: helpers/unit_processes.h examines all other units. */
enum holder holder_of_unit(const char *unit);
enum holder holder_of_program(const char *program);

/* Whether a unit, which may be NULL, starts a program for each connection. */
bool holder_is_inetd(const char *unit);

/* The word for a kind in service_wire.h, and the reverse. A word of a later release is HOLDER_LAUNCHER. */
const char *holder_word(enum holder holder);
enum holder holder_parse(const char *word);
