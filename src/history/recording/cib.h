/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shortens a CIB for a recording, and restores it. Secrets are left out, and operations keep only the attributes that
 * Pacemaker's scheduler needs for the same result. Nine tenths of a large CIB are probes of each resource on each node:
 * those that found nothing become a list of names. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct bytes;
struct operations_memory;

/* Larger CIBs are not recorded: reading one would take longer than a second. */
#define RECORDED_CIB_MAX ((size_t)32 << 20)

/* Recorded in place of a missing CIB; ": " and a reason may follow. */
#define RECORDED_CIB_NOT_KNOWN "not known"

/* Appends the short form of a CIB. Adds how long its operations took to `operations`, unless that is NULL. False with
 * `err` if it is no CIB, or too large. */
bool cib_shorten(const char *text, size_t len, struct operations_memory *operations,
		 struct bytes *out, struct error *err);

/* Appends the restored CIB. False with `err` if it is damaged, or none was recorded. */
bool cib_restore(const char *kept, size_t len, struct bytes *out, struct error *err);

/* Appends a CIB without its secrets and their digests, but with nothing shortened. The scheduler does not treat the masked
 * parameters as changed. False with `err` if it is no CIB. */
bool cib_redact(const char *text, size_t len, struct bytes *out, struct error *err);
