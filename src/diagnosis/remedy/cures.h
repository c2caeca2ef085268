/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps for a daemon's ailment. All are for an operator: holter changes no database. Pure. */

#pragma once

struct ailment;
struct arena;
struct remedy;

void cures_add(const struct ailment *ailment, struct remedy *steps, struct arena *arena);
