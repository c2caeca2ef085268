/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A place in a text where the messages differ: "{}", or "{NAME}" with a name of these characters. */

#pragma once

#include <stddef.h>

#define GAP_NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-_"

struct catalogue_gap {
	size_t before; /* bytes before it, or of the whole text */
	const char *name;
	size_t name_len;
	const char *behind; /* the text after it; NULL: there is no gap */
};

/* Finds the first gap. Other braces are literal text. */
struct catalogue_gap catalogue_find_gap(const char *text);
