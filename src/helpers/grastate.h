/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the state that a stopped Galera member has saved in its data directory. */

#pragma once

struct arena;
struct owner;

/* Prints the line "galera" of model/units/service_wire.h, if this is such a member. */
void grastate_print(const struct owner *owner, struct arena *arena);
