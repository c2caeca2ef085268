/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/purpose.h"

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
