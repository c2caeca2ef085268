/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells a typo from a word that a newer HAProxy may know. HAProxy refuses both alike, so a typo needs
 * proof: the word is nearly one that HAProxy knows, or cannot be a keyword. Pure. */

#pragma once

#include <stdbool.h>

struct arena;

/* The known words, with a NULL after them. `dump` is the output of `haproxy -dK`, which has no
 * keywords before 2.6. */
const char *const *haproxy_typos_read_known(const char *dump, struct arena *arena);

/* The word that an alert about `line` calls unknown; "" for any other alert. */
const char *haproxy_typos_find_word(const char *alert, const char *line, struct arena *arena);

/* Whether an alert is about an unknown word or value, and nothing proves that to be a mistake. */
bool haproxy_typos_may_be_newer(const char *alert, const char *line, const char *const *known,
				struct arena *arena);
