/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes and decodes the messages between holter and a node reader that it has uploaded. */

#include "base/session_wire.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/num.h"

void session_wire_write(struct bytes *out, int64_t id, enum session_code code, const char *data,
			size_t len)
{
	char head[32];
	snprintf(head, sizeof(head), "%" PRId64 "\t%c", id, (char)code);
	bytes_printf(out, "%zu\n%s", strlen(head) + len, head);
	if (len > 0)
		bytes_append(out, data, len);
}

bool session_wire_read(const char *frame, size_t len, struct session_message *out)
{
	const char *tab = memchr(frame, '\t', len);
	const size_t digits = tab == NULL ? len : (size_t)(tab - frame);
	if (digits + 2 > len || !num_i64_bytes(frame, digits, 1, INT64_MAX, &out->id))
		return false;
	out->code = frame[digits + 1];
	out->data = frame + digits + 2;
	out->len = len - digits - 2;
	return true;
}
