/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Carries the failing services and their incidents over a restart of `holter serve`, in the state
 * file "outages-CLUSTER". A first poll has no increases, and must not pass for a recovery. */

#pragma once

struct fleet;
struct served_files;

/* Call it before the fleet starts. Each file is used once, and only if it is recent. */
void outages_file_restore(struct fleet *fleet, const struct served_files *files);

/* Call it after the last poll. */
void outages_file_save(struct fleet *fleet, const struct served_files *files);
