/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A directory of its own for holter's state in a test: XDG_STATE_HOME is a new directory. */

#pragma once

/* For cmocka. Removing the directory deletes the audit log and the journals, and fails if a test
 * has left anything else. */
int state_directory_make(void **state);
int state_directory_remove(void **state);

/* Its path. */
const char *state_directory(void);
