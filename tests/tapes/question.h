/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which requests ask the same thing, although they come from different runs. */

#pragma once

#include "base/io/request.h"

struct arena;

/* One line, without the times, paths and hints that differ between runs. */
const char *question_of(const struct request *request, struct arena *arena);

/* An older tape has one query for a node's servers and its evidence queries. For such a request,
 * the question of the evidence queries, which it answers too; else NULL. */
const char *question_of_evidence_queries(const struct request *request, struct arena *arena);

/* Of two requests with one question, whether the taped one has asked for all that is needed. */
bool question_is_covered(const struct request *request, const struct request *taped);

/* Whether holter runs itself with this subcommand. */
bool question_runs_holter(const struct request *request, const char *subcommand);
