/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Renames the parts of a CIB of Pacemaker 1.1 that later versions call differently. Source: xml/upgrade-2.10.xsl of
 * Pacemaker, which its own tools apply to a copy. */

#pragma once

struct arena;
struct element;

/* Renames the parts that a status depends on, if `schema` (validate-with) is older than pacemaker-3.0. */
void old_schema_upgrade(struct element *configuration, const char *schema, struct arena *arena);
