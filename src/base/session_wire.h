/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A session runs holter's commands as root on a host without the node package, over one stream.
 *
 * Both sides send frames (helpers/frame.h). The node begins with SESSION_GREETING. An empty frame
 * is holter's heartbeat, which the node echoes. Any other is a message about one command:
 *
 *   ID <tab> CODE DATA */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"

#define SESSION_HELPER "holter-session"

/* Ends with the protocol's version. holter uses no reader with another one. */
#define SESSION_GREETING SESSION_HELPER " 1"

/* A variable of a command. The node logs its value under the name of the user who logged in. */
#define SESSION_AUDIT "HOLTER_AUDIT"

/* The most output in one message. */
#define SESSION_PIECE_MAX ((size_t)65536)

enum session_code {
	/* From holter. */
	SESSION_RUN = 'r', /* NICE [NAME=VALUE]... PROGRAM [ARGUMENT]..., each NUL-terminated */
	SESSION_INPUT = 'i',
	SESSION_INPUT_END = 'z',
	SESSION_CANCEL = 'c',

	/* From the node. */
	SESSION_OUTPUT = 'o',
	SESSION_ERRORS = 'e',
	SESSION_EXIT = 'x', /* one byte: the status, as a shell reports it */
};

/* A channel's replies (base/channel_wire.h) have the same form. */
struct session_message {
	int64_t id; /* above 0 */
	char code;
	const char *data;
	size_t len;
};

/* Appends a whole frame. */
void session_wire_write(struct bytes *out, int64_t id, enum session_code code, const char *data,
			size_t len);

/* Parses a frame's content, into which `out` then points. False if it is no message. */
bool session_wire_read(const char *frame, size_t len, struct session_message *out);
