/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Block letters: capitals, digits and punctuation, each seven rows of dots. With fewer rows some letters look like others from afar. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define BIGFONT_HEIGHT 7

/* The rows of a letter, strings of one length in which a blank is no dot. Small letters look like capitals. NULL
 * where there is none. Most letters are five dots wide, or three if they are `narrow`. */
const char *const *bigfont_letter(uint32_t code, bool narrow);
