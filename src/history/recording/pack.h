/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Packs texts with zstd, alone or as the difference to another text. The only user of libzstd. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct bytes;
struct record;

/* Reuse a packer: making one costs more than packing a small text. */
struct packer;
struct packer *pack_new(void);
void pack_free(struct packer *packer); /* NULL is fine */

/* Appends the packed `text` to `out`, as the difference to `before`, which is then needed to unpack it; NULL: packed alone. */
void pack_text(struct packer *packer, const struct bytes *before, const char *text, size_t len,
	       struct bytes *out);

struct unpacker;
struct unpacker *pack_unpacker_new(void);
void pack_unpacker_free(struct unpacker *unpacker); /* NULL is fine */

/* Appends the unpacked text of `raw` bytes to `out`. False with `err` if it is damaged. */
bool pack_unpack(struct unpacker *unpacker, const struct bytes *before, const char *data,
		 size_t len, size_t raw, struct bytes *out, struct error *err);

/* Appends the text of a record to `out`; a difference needs the text `before`. False with `err` if the payload is damaged. */
bool pack_read_record(struct unpacker *unpacker, const struct record *record, const char *payload,
		      const struct bytes *before, struct bytes *out, struct error *err);
