/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether root may trust a file with what it runs. */

#pragma once

#include <stdbool.h>

struct arena;

/* Whether only root can change a path, the directories above it, and where its links lead. False
 * if it does not exist. */
bool root_only_can_change(const char *path, struct arena *arena);
