/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The content of an answer: bytes that never change, shared by all clients that read them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#define BODY_POLICY_SIZE 256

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

/* Sets the tag to that of other bytes. */
void body_tag(struct body *page, const char *data, size_t len);

/* Returns the body in gzip, compressed once for all clients and with a tag of its own; it lives as long as the body. Returns
 * the body itself if that saves too little. */
struct body *body_packed(struct body *page);

struct body *body_keep(struct body *page);
void body_drop(struct body *page); /* NULL is fine */

/* Returns the body that `data` belongs to. */
struct body *body_of_data(void *data);
