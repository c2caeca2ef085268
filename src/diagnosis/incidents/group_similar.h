/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

struct arena;
struct problems;

/* Finds the problems of an incident that one line can report, and counts the lines. */
void group_similar_find(struct problems *problems, struct arena *arena);
