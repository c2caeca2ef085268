/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lines in which two versions of haproxy.cfg or keepalived.conf differ. Pure. */
#pragma once

#include <stddef.h>

#include "model/network/facts.h"

struct arena;

/* The most edits that edits_compare() returns. */
#define EDITS_MAX 8

/* Returns the changed, added and removed lines, as copies of `like`. Comments, spacing and the order of lines do not count. A line is
 * cut after the first keyword that is not known to be free of secrets. Accepts any text. */
struct network_edit *edits_compare(const char *before, const char *now,
				   const struct network_edit *like, struct arena *arena,
				   size_t *count);

/* What a line of a configuration can break. */
enum edit_effect {
	EDIT_BREAKS_CHECKS = 1 << 0, /* servers go down */
	EDIT_BREAKS_RESPONSES = 1 << 1, /* servers return errors */
	EDIT_BREAKS_DELIVERY = 1 << 2, /* requests are refused, delayed or cut off */
};

/* Returns bits of enum edit_effect: none for a harmless line, and if the line is unknown. */
unsigned edits_effects(const struct network_edit *edit);
