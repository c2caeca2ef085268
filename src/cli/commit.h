/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The commit that this program was built from, as scripts/source-commit prints it. make generates
 * commit.c, so a new commit recompiles only that file. */

#pragma once

extern const char commit_id[];
