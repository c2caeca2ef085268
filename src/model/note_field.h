/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The fields in the values of holter's private node attributes. Each ends with a slash, and has only
 * characters that are safe in a sudo rule, in XML and in a log (doc/formats/README.md). Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/slice.h"

struct arena;
struct bytes;

/* These stand for themselves. helpers/rights/rights.c allows the same. */
#define NOTE_FIELD_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-@"

/* In bytes, before encoding. No `size` below may exceed the last. */
#define NOTE_FIELD_USER_SIZE 64
#define NOTE_FIELD_TEXT_SIZE 128
#define NOTE_FIELD_SIZE_MAX  2048

#define NOTE_FIELD_TIME_MAX INT64_C(99999999999999)

/* Appends a field. A longer text is cut, and a longer list loses whole words. */
void note_field_put(struct bytes *out, const char *text, size_t size);
void note_field_put_list(struct bytes *out, const char *list, size_t size);

/* Each decodes the next field, and advances `rest`. Texts are clean. A field without its slash was
 * cut off, and is empty. A number is 0 if it is invalid. */
const char *note_field_next(const char **rest, char *out, size_t size);
const char *note_field_next_text(const char **rest, size_t size, struct arena *arena);
int64_t note_field_next_number(const char **rest, int64_t most);

/* The parts of a line of `attrd_updater --query --all`: name="holter-action" host="n1" value="1/" */
struct slice note_field_host(struct slice line);
struct slice note_field_value(struct slice line);

/* A node's value in that output, or NULL. */
const char *note_field_find_value(const struct bytes *answer, const char *node,
				  struct arena *arena);
