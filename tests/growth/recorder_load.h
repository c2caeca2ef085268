/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stands in for `holter record`, whose cost depends on the number of polls. */

#pragma once

/* Records files as the answers of sources, a minute apart, and prints each name. `words`: a
 * directory in which to make the recording, then the form and the file of each answer, then NULL.
 * Returns the exit status. */
int recorder_load_run(char *const *words);
