/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A shared unit is a unit or scope that contains a server's process without being the server.
 * Restarting it would stop unrelated programs, and might not start the server again. */

#pragma once

#include <stdbool.h>

enum shared_unit {
	SHARED_UNIT_NONE = 0,
	SHARED_UNIT_ENGINE, /* a container engine or its port forwarder */
	SHARED_UNIT_SESSION, /* a login session or a user's service manager */
	SHARED_UNIT_LAUNCHER, /* starts programs for others: cron, sshd, a supervisor */
	SHARED_UNIT_UNKNOWN, /* the unit has several programs, and only root can see which one listens */
	SHARED_UNIT_COUNT
};

/* The kind of a well-known unit, or of a well-known program by its name in /proc/PID/comm. NULL is fine. Names are only the
 * first check: helpers/unit_processes.h examines all other units. */
enum shared_unit shared_unit_of_name(const char *unit);
enum shared_unit shared_unit_of_program(const char *program);

/* Whether a unit, which may be NULL, starts a program for each connection. */
bool shared_unit_is_inetd(const char *unit);

/* The word for a kind in service_wire.h, and the reverse. A word of a later release is SHARED_UNIT_LAUNCHER. */
const char *shared_unit_word(enum shared_unit holder);
enum shared_unit shared_unit_parse(const char *word);
