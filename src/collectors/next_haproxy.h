/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Updates a HAProxy's table of a recording in place. Most differ from the one before in a row or two, so only these are parsed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/haproxy.h"

struct bytes;
struct section;

/* Zero-initialize. */
struct next_haproxy {
	struct section *section; /* borrowed; NULL: the next table must be parsed whole */
	struct hap_row *rows; /* of the section */
	size_t replaced; /* rows since then */
};

struct replaced_row {
	struct hap_row before;
	const struct hap_row *now; /* in the section */
};

/* Starts over with a section that was just parsed, before anything points to its rows. */
void next_haproxy_begin(struct next_haproxy *next, struct section *section);

/* Replaces the rows that `changes` has below its header, and adds a struct replaced_row for each. The states of the other rows get
 * `elapsed_s` older; `idle_key` is not updated. False, without any change, if the table must be parsed whole. */
bool next_haproxy_apply(struct next_haproxy *next, const struct bytes *changes, int64_t elapsed_s,
			struct vec *replaced);
