/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Repairs characters in the values of attributes that XML does not allow there, but Pacemaker's
 * tools write: crm_simulate 2.1.5 has a reason with a plain "<", and agents return control
 * characters. "<" and a "&" that begins no reference are escaped, control characters become blanks.
 * Nothing else is changed: a text that was truncated or lost a quotation mark stays invalid, and so
 * does one whose first "<" in a value follows a ">", since that looks like a tag after a tag. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"

/* The longest reference is shorter: "&#x10FFFF;". */
#define XML_REPAIR_HELD 16

enum xml_repair_position {
	XML_REPAIR_TEXT = 0,
	XML_REPAIR_TAG,
	XML_REPAIR_VALUE,
	XML_REPAIR_COMMENT
};

/* The position in a document where the next piece begins. Zero-initialise to begin. */
struct xml_repair {
	enum xml_repair_position position;
	char quote; /* of the present value */
	char before; /* the last character that is no blank */
	bool has_tag; /* a "<" in the value was escaped */
	uint32_t last; /* the last four characters */
	size_t held; /* characters in `hold`: a "&…" that was cut at the end of a piece */
	char hold[XML_REPAIR_HELD];
	size_t count; /* number of replaced characters */
};

/* Repairs a piece of any size, until `out` has `most` more bytes. Returns how many bytes of the
 * piece were read. */
size_t xml_repair_piece(struct xml_repair *repair, const char *data, size_t len, size_t most,
			struct bytes *out);

/* Whether a piece of a CIB, which has no text between its tags, needs no repair, as far as a quick check shows. Then it counts as read. */
bool xml_repair_is_clean(struct xml_repair *repair, const char *data, size_t len);
