/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter-service-ask traits ...` describes daemons (doc/formats/holter-traits-1.md). */

#pragma once

#include <stdbool.h>

/* Prints nothing and returns false if the arguments are invalid. */
bool trait_answer(int argc, char **argv);
