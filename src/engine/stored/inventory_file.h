/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A cluster's inventory, kept in the state file "inventory-CLUSTER". Several holters can share the
 * file: each merges it with its own state before it writes. */

#pragma once

#include "model/inventory/inventory.h"

struct cluster_settings;
struct inventory_file;
struct site_id;

/* Reads the user's file, and the recorder's if that is permitted. A damaged one counts as empty.
 * With a NULL cluster, nothing is read or written. */
struct inventory_file *inventory_file_open(const char *cluster);

/* The same by a cluster's settings. Without a configured name, its route finds the file. */
struct inventory_file *inventory_file_open_site(const struct cluster_settings *settings);
void inventory_file_close(struct inventory_file *file); /* NULL is fine */

/* Goes over to the file of the cluster that a reading has shown, which another route may have
 * written. Returns whether the inventory has changed. `file` may be NULL. */
bool inventory_file_identify(struct inventory_file *file, const struct site_id *site);

/* From now on, changes stay in memory. */
void inventory_file_detach(struct inventory_file *file);

/* Both are valid until the next inventory_file_set() or inventory_file_identify(). */
const struct inventory *inventory_file_get(const struct inventory_file *file);
const char *inventory_file_text(const struct inventory_file *file);

/* Copies the next state, and saves it if it differs. While another holter is writing, the next call
 * does that. Returns whether it differs. */
bool inventory_file_set(struct inventory_file *file, const struct inventory *next, int64_t now_ms);
