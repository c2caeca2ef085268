/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the states of a period add to a struct reported, for history/cache/stash.h. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bytes;
struct stash_reader;
struct reported;

struct reported_delta {
	struct reported *said;
	uint64_t hash; /* of the known nodes and secrets: a delta fits only if it is the same */
	uint32_t first_document; /* of the period: indexes shift when old segments are deleted */
	size_t first_event;
	size_t first_operation;
	bool used_zone;
};

struct reported_delta reported_delta_begin(struct reported *said, uint32_t first_document);

/* Appends what the period has looked up about resources. The delta fits only if the answers are the same. */
void reported_delta_write_conditions(const struct reported_delta *delta, struct bytes *out);
bool reported_delta_check_conditions(const struct reported_delta *delta, struct stash_reader *in);

/* Appends what has been reported since the start. */
void reported_delta_write(const struct reported_delta *delta, struct bytes *out);

/* Takes the place of reading the period's states. */
void reported_delta_apply(const struct reported_delta *delta, struct stash_reader *in);

void reported_delta_end(const struct reported_delta *delta);
