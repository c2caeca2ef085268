/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides what a file is by its first bytes, for every command. Pure; input_detect() adds what
 * only a path can tell. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

/* The first bytes that detect_data() needs: bzip2 yields nothing before the end of a block. */
#define DETECT_HEAD ((size_t)1024 * 1024)

/* The first bytes that detect_is_text() needs. */
#define DETECT_TEXT_HEAD 4096

/* Flags, because a paste can hold several. The lowest one names the file. */
enum file_kind {
	FILE_UNKNOWN = 0,
	FILE_RECORDING = 1 << 0,
	FILE_SNAPSHOT = 1 << 1, /* of `holter snapshot --format=json` */
	FILE_ARCHIVE = 1 << 2,
	FILE_DIRECTORY = 1 << 3,
	FILE_SUPPORTCONFIG = 1 << 4,
	FILE_CIB = 1 << 5,
	FILE_STATUS_XML = 1 << 6,
	FILE_STATUS_TEXT = 1 << 7,
	FILE_STATISTICS = 1 << 8,
	FILE_QUORUM = 1 << 9, /* of corosync-quorumtool or corosync-cfgtool */
	FILE_PCS_CONF = 1 << 10,
	FILE_CRM_CONF = 1 << 11,
	FILE_COROSYNC_CONF = 1 << 12,
	FILE_KEEPALIVED_CONF = 1 << 13,
	FILE_HAPROXY_CONF = 1 << 14,
	FILE_LOG = 1 << 15, /* any text whose lines have times */
};

#define FILES_STATUS (FILE_STATUS_XML | FILE_STATUS_TEXT)
/* One source at one moment. */
#define FILES_STATE (FILE_CIB | FILES_STATUS | FILE_STATISTICS | FILE_QUORUM)
/* Many documents, which only saved_history_open() reads. */
#define FILES_SAVED_HISTORY \
	(FILE_RECORDING | FILE_SNAPSHOT | FILE_ARCHIVE | FILE_DIRECTORY | FILE_SUPPORTCONFIG)
#define FILES_DAEMON_CONF (FILE_COROSYNC_CONF | FILE_KEEPALIVED_CONF | FILE_HAPROXY_CONF)
#define FILES_CONF        (FILES_DAEMON_CONF | FILE_PCS_CONF | FILE_CRM_CONF)

struct detected {
	unsigned kinds; /* what it contains, with at most one configuration */
	/* For messages: what it is or only resembles. `what` also names formats that holter does
	 * not read ("an HTML page", "empty"), and is NULL if there is no telling. */
	enum file_kind resembles;
	const char *what;
	const char *instead; /* what to use in place of a format that is not read, or NULL */
};

/* For a file as it is stored, packed or not. `len` may end after DETECT_HEAD. */
struct detected detect_data(const char *data, size_t len);

/* For decoded text (base/files/decode.h). */
struct detected detect_text(const char *text, size_t len);

/* The kinds of which a line is typical: configurations, statistics and corosync's status. */
unsigned detect_line(const char *line, size_t len);

/* For a file whose kinds are known. */
struct detected detect_known(unsigned kinds);

/* Whether a file may be text, packed or not. It is cheap, and rules out a disk image. */
bool detect_is_text(const char *head, size_t len);

/* The subcommand that suits a file best, or NULL. */
const char *detect_command(const struct detected *detected);

/* Says what the file at `path` is, and gives the command line that reads it. Returns false. */
bool detect_refuse(const struct detected *detected, const char *path, struct error *err);

/* The same for a part of that file, which the message calls `name`. */
bool detect_refuse_part(const struct detected *detected, const char *name, const char *path,
			struct error *err);
