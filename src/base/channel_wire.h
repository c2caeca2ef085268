/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A channel answers a host's polls without starting a process for each.
 *
 * holter-channel begins with its protocol's version in a frame. That is empty for version 1, the
 * only one that holter uses. It then reads queries, one per line:
 *
 *   ID <tab> HELPER [<tab> ARGUMENT]...
 *
 * It keeps a worker, "HELPER --repeat ARGUMENT...", for each distinct query. A worker replies when
 * it starts, and again for each byte of input. Its arguments never change, so a sudo rule checks
 * them once, and root parses no input. Its frames have a reply code and the output.
 *
 * The channel passes them on as "ID <tab> CODE OUTPUT", in any order. */

#pragma once

#define CHANNEL_HELPER "holter-channel"
#define CHANNEL_REPEAT "--repeat"

/* The first arguments of holter-channel's own workers. */
#define CHANNEL_MOUNTS    "mounts"
#define CHANNEL_PING      "ping"
#define CHANNEL_DISCOVERY "survey"

/* With this argument, holter-channel only checks corosync.conf. If that has a mistake, it prints it
 * as its error and exits with this status, which an older package never does. */
#define CHANNEL_CHECK_CONF   "--check-conf"
#define CHANNEL_CONF_INVALID 8

/* The output of CHANNEL_DISCOVERY if the last discovery report is still valid. */
#define CHANNEL_UNCHANGED "unchanged\n"

/* Longer output is split, so that parsing it delays no key. */
#define CHANNEL_PIECE_MAX ((size_t)65536)

enum channel_reply {
	CHANNEL_PIECE = '+', /* more output follows */
	CHANNEL_DONE = '0',
	CHANNEL_FAILED = '1', /* the output is an error message */
	CHANNEL_DECLINED = '-', /* holter must run the poll's own command */
};
