/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides what a secret is, and masks it in any text: XML, JSON, NAME=VALUE, options, URLs, logins, configuration files and messages. In
 * doubt a value counts as a secret, since one that was shown cannot be taken back. Texts are bytes, and need no NUL. Masking twice changes
 * nothing, and takes linear time. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct bytes;

#define SECRET_MASK "******"

/* Whether a parameter of this name holds a secret: "passwd", "DBPASS", "hexadecimal_kg", but not "passwd_script" or "bypass". */
bool secret_is_name(const char *name, size_t len);

/* Whether the value of a parameter must not be shown: because of its name, or because it contains a secret. */
bool secret_is_pair(const char *name, size_t name_len, const char *value, size_t value_len);

/* Whether a command takes a password from its standard input, so that what is piped into it is a secret. */
bool secret_is_password_reader(const char *command, size_t len);

/* Appends a text of any length, such as a tool's output or a whole CIB, with SECRET_MASK for each secret. XML stays well-formed, and a
 * parameter's value in it is masked as a whole. Parameters that agents declare private are secrets, too: those that the text itself lists
 * (op-secure-params), and those in `privates`, which is "NAME NAME" or NULL. */
void secret_mask(struct bytes *out, const char *text, size_t len, const char *privates);

/* The same into `size` bytes with the NUL. The text is cut after it is masked. Returns `out`. */
char *secret_mask_line(const char *text, size_t len, char *out, size_t size);

/* Appends `part`, which lies within `text`, masked as it is there: a part alone may not show that it is a secret. */
void secret_mask_part(struct bytes *out, const char *text, size_t len, const char *part,
		      size_t part_len);

/* The last check of all output, in which holter's own words and names are mixed with those of others. It masks only what syntax marks as a
 * secret: "login: start failed" and "failed-action:db@node1" stay. Returns `text`, or a masked copy in `copy`, which the caller frees. */
const char *secret_mask_output(const char *text, struct bytes *copy);
