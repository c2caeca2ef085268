/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the state files that the inventory has replaced. They stay in place, for a downgrade. */

#pragma once

#include "model/inventory/inventory.h"

/* Adds what the draft lacks. `cluster` is encoded as in file names. Damaged data is skipped. */
void inventory_import(struct inventory_draft *draft, const char *directory, const char *cluster);
