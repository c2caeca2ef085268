/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A change in words. */

#pragma once

#include "diagnosis/changes/old_values.h"

/* "nic of vip was changed from eth0 to eth7 by root via crm_resource on node1". The owner is left out if it is `subject`, which may be
 * NULL. */
const char *causes_change_text(const struct old_value *change, const char *subject,
			       struct arena *arena);

/* "2s before", "just before"; "3m ago" if `onset_ms`, when the problem began, is unknown. */
const char *causes_time_text(const struct old_value *change, int64_t onset_ms, int64_t now_ms,
			     struct arena *arena);

/* For the evidence, with the exact time and, of a constraint, its XML. */
const char *causes_change_evidence(const struct old_value *change, struct arena *arena);

/* "TEXT; MORE". `text` may be NULL or empty. */
const char *causes_append(const char *text, const char *more, struct arena *arena);
