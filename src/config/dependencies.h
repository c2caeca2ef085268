/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The cluster options `probe`, `needs` and `backend`. */
#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "base/vec.h"
#include "model/network/facts.h"
#include "model/purpose.h"

struct arena;

#define PROBE_TCP        "tcp://"
#define PROBE_POSTGRESQL "postgresql://"

/* Parses "[BACKEND=]URL". */
bool dependencies_read_probe(const char *text, struct arena *arena, struct network_probe *out,
			     struct error *err);

/* The parts of "postgresql://USER@HOST[:PORT][/DATABASE]". */
struct probe_login {
	const char *user;
	const char *address; /* HOST:PORT */
	const char *database;
};

/* `url` was accepted by dependencies_read_probe(). */
struct probe_login dependencies_split_login(const char *url, struct arena *arena);

/* Parses "BACKEND=PURPOSE" or "BACKEND=NUMBER". */
bool dependencies_read_purpose(const char *text, struct arena *arena,
			       struct purpose_declaration *out, struct error *err);

/* Parses "BACKEND=BACKEND[,BACKEND]…", and appends a struct network_need for each. */
bool dependencies_read_needs(const char *text, struct arena *arena, struct vec *needs,
			     struct error *err);
