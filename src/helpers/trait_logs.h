/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a daemon's logs, and reports the records that are new in them. */

#pragma once

#include "helpers/trait_target.h"
#include "model/traits/trait_documents.h"

/* `report` has the daemon's traits, which name its files. `skew_ms`: how far this host's clock is
 * ahead of the caller's. */
void trait_logs_examine(const struct trait_target *target, int64_t skew_ms,
			struct trait_daemon *report);
