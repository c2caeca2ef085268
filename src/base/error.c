/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/error.h"

#undef error_set
#undef error_prefix

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"

bool error_set(struct error *err, const char *fmt, ...)
{
	if (err == NULL)
		return false;

	va_list args;
	va_start(args, fmt);
	int len = vsnprintf(err->text, sizeof(err->text), fmt, args);
	va_end(args);
	if (len >= (int)sizeof(err->text))
		text_trim_partial(err->text);
	return false;
}

bool error_prefix(struct error *err, const char *fmt, ...)
{
	if (err == NULL)
		return false;

	char old[sizeof(err->text)];
	memcpy(old, err->text, sizeof(old));

	va_list args;
	va_start(args, fmt);
	int len = vsnprintf(err->text, sizeof(err->text), fmt, args);
	va_end(args);
	if (len >= 0 && (size_t)len < sizeof(err->text)) {
		size_t room = sizeof(err->text) - (size_t)len;
		if (snprintf(err->text + len, room, ": %s", old) >= (int)room)
			text_trim_partial(err->text);
	}
	return false;
}

int error_tell(const struct error *err, int status)
{
	char shown[sizeof(err->text)];
	if (err->text[0] != '\0')
		fprintf(stderr, "holter: %s\n", text_clean(err->text, shown, sizeof(shown)));
	return status;
}
