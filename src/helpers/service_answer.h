/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds which units and containers of this node serve an address, and why one does not run. */

#pragma once

#include <stdbool.h>

/* Answers the arguments of a program (model/units/service_wire.h). Prints nothing and returns false if they are invalid. */
bool service_answer(int argc, char **argv);
