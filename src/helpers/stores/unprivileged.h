/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives up root's rights, in a child that handles what a server sends. */

#pragma once

#include <stdbool.h>

/* Irreversible. False if the process still has them. */
bool unprivileged_become(void);
