/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes a text for a URL or a word of a protocol. */

#include "base/percent.h"

#include <string.h>

#include "base/ascii.h"
#include "base/bytes.h"

void percent_append(struct bytes *out, struct slice text, const char *plain)
{
	for (size_t i = 0; i < text.len; i++) {
		const char c = text.s[i];
		if (ascii_is_alnum(c) || (c != '\0' && strchr(plain, c) != NULL))
			bytes_append(out, &c, 1);
		else
			bytes_printf(out, "%%%02X", (unsigned char)c);
	}
}
