/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the states of a period add to an account, for history/cache/stash.h. A delta also fits an account that began at another time, if both are
 * the same in all that the period depended on: the present state of each thing, and the times as far back as account_look_back() went. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct account;
struct account_delta;
struct bytes;
struct stash_reader;

/* Begins a period. Nothing before `from_ms` may be noted after this. */
struct account_delta *account_delta_begin(struct account *account, int64_t from_ms);

/* Appends what has been noted since then. */
void account_delta_write(const struct account_delta *delta, struct bytes *out);

/* Takes the place of noting the period's states. False, without any change, if the delta does not fit. */
bool account_delta_apply(const struct account_delta *delta, struct stash_reader *in);

/* Frees the delta. The account is incomplete until then. */
void account_delta_end(struct account_delta *delta);
