/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Data that begins while the cluster starts has no outage there: nothing was up before. Pure. */

#pragma once

struct availability;

/* If nothing ran at the first look and the cluster then started by itself, each entity counts only
 * from its own start. The record must begin with the data, not in its middle. */
void first_start_drop(struct availability *availability);
