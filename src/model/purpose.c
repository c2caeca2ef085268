/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names and descriptions of a backend's purposes, such as fallback or error page. */

#include "model/purpose.h"

#include <fnmatch.h>
#include <string.h>

const char *purpose_word(enum purpose purpose)
{
	static const char *const texts[] = {
#define X(id, word, meaning) [id] = word,
		PURPOSES(X)
#undef X
	};
	return texts[purpose];
}

const char *purpose_meaning(enum purpose purpose)
{
	static const char *const texts[] = {
#define X(id, word, meaning) [id] = meaning,
		PURPOSES(X)
#undef X
	};
	return texts[purpose];
}

const char *purpose_reason_text(enum purpose_reason reason)
{
	static const char *const texts[] = {
#define X(id, text) [id] = text,
		PURPOSE_REASONS(X)
#undef X
	};
	return texts[reason];
}

double purpose_find_tolerated(const struct purpose_declaration *all, size_t count,
			      const char *backend)
{
	double tolerated = 0;
	for (size_t i = 0; i < count; i++) {
		if (all[i].tolerated <= 0)
			continue;
		if (strcmp(all[i].backend, backend) == 0)
			return all[i].tolerated;
		if (tolerated <= 0 && fnmatch(all[i].backend, backend, 0) == 0)
			tolerated = all[i].tolerated;
	}
	return tolerated;
}
