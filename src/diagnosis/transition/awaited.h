/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The actions that have begun and not ended. */

#pragma once

#include "diagnosis/transition/work.h"

/* Marks their units, counts them, and chooses the one that the transition waits for. */
void awaited_find(struct pacemaker_work *work);

/* Whether a fencing that has taken this long is overdue. `cib` may be NULL. */
bool awaited_is_fencing_overdue(const struct cib *cib, int64_t waited_ms);

/* The timeout of an operation, set for the resource (or NULL) or for all; -1: for neither. */
int64_t awaited_timeout_ms(const struct cib *cib, const struct cib_resource *resource,
			   const char *task);
