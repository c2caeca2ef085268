/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a backend is for, and so which of its servers should pass the health check. The join
 * derives it once (cluster_service.purpose), unless holter.conf declares it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

/* X(enumerator, word in holter.conf and JSON, what is healthy) */
#define PURPOSES(X) \
	X(PURPOSE_POOL, "pool", "all servers should be up") \
	X(PURPOSE_PRIMARY, "primary", "one server should be up, and the others are standbys") \
	X(PURPOSE_REPLICAS, "replicas", "the replicas should be up, but not the primary") \
	X(PURPOSE_ROLE, "role", "only the servers with a certain role should be up") \
	X(PURPOSE_FALLBACK, "fallback", "clients on a backup server are not being served") \
	X(PURPOSE_ERROR_PAGE, "error-page", \
	  "it needs no servers, and should get only stray requests") \
	X(PURPOSE_UNUSED, "unused", "it may be down, and has no availability")

/* X(enumerator, text) */
#define PURPOSE_REASONS(X) \
	X(BECAUSE_DEFAULT, "nothing suggests another purpose") \
	X(BECAUSE_DECLARED, "holter.conf declares it") \
	X(BECAUSE_CHECK, "its health check tests for a role") \
	X(BECAUSE_NAME, "its name or port suggests it") \
	X(BECAUSE_COMPLEMENT, "the servers that fail its check are up in another backend") \
	X(BECAUSE_ODD_BACKUP, "its backup servers are configured unlike the others") \
	X(BECAUSE_BACKUPS_FAIL, "its backup servers return only errors") \
	X(BECAUSE_EMPTY_DEFAULT, "it is a default backend, and has had no server lately") \
	X(BECAUSE_NO_ROUTE, "no rule in haproxy.cfg leads to it") \
	X(BECAUSE_UNPUBLISHED, "it is unpublished, so the frontends' rules skip it") \
	X(BECAUSE_ACME, "it serves only ACME challenges") \
	X(BECAUSE_IDLE, "no requests are arriving for it")

#define X(id, ...) id,
enum purpose { PURPOSES(X) PURPOSE_COUNT };
enum purpose_reason { PURPOSE_REASONS(X) };
#undef X

/* An item of the cluster option `backend`. */
struct purpose_declaration {
	const char *backend;
	enum purpose purpose;
	size_t servers_wanted; /* of a pool; 0: all */
	/* A share of failed requests. If it is above 0, the item declares nothing else, and `backend`
	 * is a pattern. */
	double tolerated;
};

/* The share declared for this name, or else by the first pattern that matches; 0: none. */
double purpose_find_tolerated(const struct purpose_declaration *all, size_t count,
			      const char *backend);

static inline bool purpose_selects_role(enum purpose purpose)
{
	return purpose == PURPOSE_PRIMARY || purpose == PURPOSE_REPLICAS || purpose == PURPOSE_ROLE;
}

const char *purpose_word(enum purpose purpose);
const char *purpose_meaning(enum purpose purpose);
const char *purpose_reason_text(enum purpose_reason reason);
