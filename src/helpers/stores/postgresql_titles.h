/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the titles of PostgreSQL's processes show to any user, without a login. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "model/stores/store.h"

struct arena;

enum postgresql_title {
	POSTGRESQL_TITLE_OTHER,
	POSTGRESQL_TITLE_WAL_WRITER,
	POSTGRESQL_TITLE_WAL_RECEIVER,
	POSTGRESQL_TITLE_CLIENT,
	POSTGRESQL_TITLE_WAITING_CLIENT, /* for a lock or a synchronous standby */
};

/* Zeros at first. */
struct postgresql_titles {
	enum store_role role;
	size_t clients;
	int64_t blocked; /* the waiters that have slept for several seconds */
	struct postgresql_waiter {
		int64_t pid;
		int64_t wakeups;
		int64_t since_ms;
	} waiters[128]; /* more are not counted */
	size_t waiter_count;
};

enum postgresql_title postgresql_titles_parse(const char *title);

/* Reads the children of the postmaster again. */
void postgresql_titles_update(struct postgresql_titles *titles, int64_t postmaster,
			      struct arena *arena);
