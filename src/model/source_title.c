/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns a source's name into words for a sentence. */

#include "model/source_title.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

#define HAPROXY_PREFIX "haproxy:"

const char *source_title(const char *name, char out[static SOURCE_TITLE_SIZE])
{
	if (text_has_prefix(name, HAPROXY_PREFIX))
		snprintf(out, SOURCE_TITLE_SIZE, "HAProxy on %s", name + strlen(HAPROXY_PREFIX));
	else
		snprintf(out, SOURCE_TITLE_SIZE, "%s",
			 strcmp(name, "pacemaker") == 0 ? "Pacemaker" : name);
	text_trim_partial(out);
	return out;
}
