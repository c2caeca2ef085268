/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads PostgreSQL's password file, whose lines are HOST:PORT:DATABASE:USER:PASSWORD. */

#pragma once

struct arena;
struct datastore_target;

/* The first password for this server, database and user, or NULL. Parses `text` in place. */
const char *pgpass_find(char *text, const struct datastore_target *target, const char *database,
			const char *user, struct arena *arena);
