/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The commands that each role of the sudoers file may run as root. Its rules name one program per role, without arguments:
 * sudo-rs has no patterns, and sudo has none before 1.9.10. These programs look the command up here. Pure.
 *
 * `words` is always a program name without a directory, its arguments, and NULL. */

#pragma once

#include <stdbool.h>

struct arena;

enum rights {
	RIGHTS_STATUS, /* HOLTER_STATUS: nothing that Pacemaker's ACLs protect */
	RIGHTS_READ, /* HOLTER_READ, which includes HOLTER_STATUS */
	RIGHTS_ACT, /* HOLTER_ACT */
	RIGHTS_JOB, /* HOLTER_JOB */
	RIGHTS_NONE, /* no role allows the command */
};

/* The smallest role that allows a command. holter-root also checks devices, mount points and containers against the host. */
enum rights rights_for(const char *const *words);

/* Whether `role` allows a command that needs the role `needed`. */
bool rights_include(enum rights role, enum rights needed);

/* Whether a command may reach sudo in split words (base/hidden_args.h). Its log must show a change in
 * plain ones. */
bool rights_may_split(const char *const *words);

/* The program that runs the commands of a role, such as "holter-root-read"; NULL for RIGHTS_NONE. */
const char *rights_program(enum rights role);

/* Whether a program can print parts of the CIB or of a log, so that its output must be masked. */
bool rights_prints_secrets(const char *program);

/* For a command that searches the journal of all programs: the only one whose lines a role may see.
 * Otherwise NULL. */
const char *rights_find_identifier(const char *const *words);

/* Whether a role runs less than an allowed command asks for: neither other users' command lines
 * nor HAProxy's request log are the cluster's logs. */
bool rights_is_reduced(const char *const *words);

/* Returns what a role runs for an allowed command. */
char **rights_reduce(const char *const *words, struct arena *arena);

/* holter-root sets this variable. holter-haproxy-ask then verifies its socket at each connection. */
#define RIGHTS_BY_ROLE "HOLTER_BY_ROLE"

/* Whether a socket is in a directory of HAProxy's packages, and so needs no verification. */
bool rights_is_haproxy_directory(const char *socket);

/* The socket in a command of holter-haproxy-ask, or NULL. */
const char *rights_find_socket(const char *const *words);

/* Whether Pacemaker gives this name to the containers of a bundle: "galera-bundle-podman-0". */
bool rights_is_bundle_container(const char *name);

/* Whether the text of sbd's configuration file lists this device in SBD_DEVICE. The last assignment counts. */
bool rights_is_sbd_device(const char *config, const char *device);
