/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the records of a segment one after the other, and the damage between them. Pure: the caller provides the bytes. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "history/recording/record.h"

struct scanner_input {
	/* Copies up to `len` bytes from `offset` on to `out`. Returns their number. */
	size_t (*read)(void *user, uint64_t offset, void *out, size_t len);
	void *user;
};

struct scanner {
	struct scanner_input input;
	bool grows; /* a recorder still writes: an incomplete record is no damage */
	uint64_t at; /* the first byte that was not scanned */
	uint32_t number; /* of the last record */
	/* A piece of the input; NULL after scanner_trim(). */
	unsigned char *window;
	uint64_t window_at;
	size_t window_len;
};

enum scanner_found { SCANNER_END, SCANNER_RECORD, SCANNER_DAMAGE };

/* False with `err` if the input is no segment of a recording, or one of another version. */
bool scanner_begin(struct scanner *scanner, const struct scanner_input *input, struct error *err);

/* Moves `at` behind the next record or run of damaged bytes. */
enum scanner_found scanner_next(struct scanner *scanner, struct record *record);

/* Frees the window. The scan can continue. */
void scanner_trim(struct scanner *scanner);
