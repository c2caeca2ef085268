/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Memoization across runs: a store for intermediate results, and their encoding. A store returns only intact entries that the same
 * build wrote, so an entry may contain raw structs, and its format needs no version. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bytes;

struct stash_key {
	const char *kind; /* an entry replaces the one with the same kind and time */
	int64_t at_ms;
	uint64_t inputs; /* hash of everything that the result depends on */
};

struct stash {
	/* Appends the entry to `out`. False if there is none. */
	bool (*get)(void *user, const struct stash_key *key, struct bytes *out);
	void (*put)(void *user, const struct stash_key *key, const struct bytes *entry);
	void *user;
};

/* The unread part of an entry. Reading beyond its end is a bug, and fatal. */
struct stash_reader {
	const char *at;
	size_t left;
};

void stash_write_number(struct bytes *out, int64_t number);
int64_t stash_read_number(struct stash_reader *in);

/* A text may be NULL. The result points into the entry. */
void stash_write_text(struct bytes *out, const char *text);
const char *stash_read_text(struct stash_reader *in);

/* Reads what bytes_append() wrote. */
void stash_read_raw(struct stash_reader *in, void *out, size_t size);
