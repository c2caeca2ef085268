/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports the mistakes in the catalog's files to their authors. */

#pragma once

#include <stdio.h>

struct catalogue;

/* Prints a line for each error and warning, with its file and line. */
void catalogue_mistakes_print(const struct catalogue *catalogue, FILE *out);
