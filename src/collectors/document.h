/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Passes the answer of a source to the parser of its collector. Answers of live sources are passed unchanged. A saved
 * document (files, and commands that print one) is decoded first (base/files/decode.h). Text before and after an XML
 * document is skipped, and of several documents the newest one counts. Without XML, the collector may read
 * the text itself. If a document cannot be read, the error names
 * its likely kind. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "base/io/request.h"
#include "collectors/collector.h"

struct bytes;
struct document;

/* Both are borrowed until the end. */
struct document *document_begin(const struct collector *collector, const struct source *source);

/* Appends the text of the document that counts to `out`, as the parser gets it. For XML documents. */
void document_keep(struct document *document, struct bytes *out);

/* Takes a piece of any size. False with `err` if it has failed: then call document_drop(). */
bool document_feed(struct document *document, const char *data, size_t len, struct error *err);

/* As parse_beside of the collector. NULL: nothing came beside the document. */
struct section *document_parse_beside(struct document *document);

/* As parse_end of the collector. Frees the document. */
struct section *document_end(struct document *document, const struct outcome *outcomes,
			     size_t count, struct error *err);

/* Frees a document that has not ended. NULL is fine. */
void document_drop(struct document *document);

/* Whether two statuses or CIBs are of different clusters: they have no node in common. */
bool document_has_other_nodes(const struct section *before, const struct section *section);
