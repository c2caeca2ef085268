/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The content of an answer: bytes that never change, shared by all clients that read them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

struct bytes;

#define BODY_POLICY_SIZE 256

/* For a page that includes its style, and has no script. */
#define BODY_STATIC_POLICY \
	"default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; " \
	"frame-ancestors 'none'"

struct body {
	unsigned references;
	struct body *packed; /* the same in gzip, once a client has asked for it */
	bool is_packed;
	const char *type; /* Content-Type, never freed */
	char policy[BODY_POLICY_SIZE]; /* Content-Security-Policy for browsers */
	char tag[32]; /* ETag, in quotes; other content has another one */
	size_t len;
	char data[];
};

/* Returns a copy of these bytes, with one reference and their tag. */
struct body *body_new(const char *type, const char *policy, const char *data, size_t len);

/* The same without a copy, since a page can have many MB. Write to the stream and close it; then
 * body_from_draft() takes the memory of `draft`, which was empty before. NULL: out of memory. */
FILE *body_open_draft(struct bytes *draft);
struct body *body_from_draft(const char *type, const char *policy, struct bytes *draft);

/* Sets the tag to that of other bytes. */
void body_tag(struct body *page, const char *data, size_t len);

/* Returns the body in gzip, compressed once for all clients and with a tag of its own; it lives as long as the body. Returns
 * the body itself if that saves too little. */
struct body *body_packed(struct body *page);

struct body *body_keep(struct body *page);
void body_drop(struct body *page); /* NULL is fine */

/* Returns the body that `data` belongs to. */
struct body *body_of_data(void *data);
