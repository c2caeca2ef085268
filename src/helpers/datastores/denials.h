/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers failed logins, so that holter cannot lock an account or flood a log. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct datastore_target;

/* Waits until no other holter process is polling this server; false if that takes too long. Two
 * would otherwise try the same password at once, or count each other as clients. */
bool denials_lock(const struct datastore_target *target);
void denials_unlock(void);

/* Identifies a login to one server. `secret` is "" if it has none. */
uint64_t denials_key(const struct datastore_target *target, const char *user, const char *secret);

/* Whether this login must not be attempted now. */
bool denials_forbid(uint64_t key);

/* The credentials are wrong. This lasts, and applies to all holter processes. */
void denials_note_rejection(uint64_t key);

/* The server refused for another reason. This process pauses, longer each time. */
void denials_note_refusal(uint64_t key);

/* The handshake broke off, which the server may count. The second in a row is a rejection. */
void denials_note_interruption(uint64_t key);

void denials_note_success(uint64_t key);
