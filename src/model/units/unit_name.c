/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/units/unit_name.h"

#include <string.h>

#include "base/same.h"
#include "base/text.h"

bool unit_name_means(const char *name, const char *unit)
{
	if (!text_has_prefix(unit, name))
		return false;
	const char *rest = unit + strlen(name);
	return *rest == '\0' || strcmp(rest, ".service") == 0;
}

bool unit_name_is_valid(const char *text)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				    "0123456789-_.:@\\";
	return text == NULL || (text[0] != '-' && text[strspn(text, plain)] == '\0');
}

bool unit_name_is_socket(const char *name)
{
	return name != NULL && same_text(strrchr(name, '.'), ".socket");
}
