/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A daemon whose traits are being collected. */

#pragma once

#include "base/vec.h"
#include "model/network/facts.h"
#include "model/trait.h"

struct trait_target {
	struct arena *arena;

	/* From the query, and so not to be trusted: */
	const char *key;
	struct network_daemon daemon;
	struct vec configs; /* const char *: files whose content matters */
	struct vec files; /* const char *: others */
	struct vec hints; /* const char *: paths that it may use, and other names of it */
	const char *agent_log;
	bool wants_logs;
	int64_t since_ms; /* when the fault showed, by the caller's clock; 0: unknown */
	int64_t worked_ms; /* earlier records are not about this fault; likewise */

	const char *unit; /* its properties (unit_show.h), or "" */
	struct vec processes; /* struct process, the oldest first */
	int64_t pid; /* the main one; 0: none */
	struct names users;
	struct vec traits; /* struct trait */
};

/* The result is valid until the next one. */
static inline struct trait *trait_target_add(struct trait_target *target, enum trait_kind kind,
					     const char *name, const char *value)
{
	VEC_ADD(&target->traits, struct trait, .kind = kind, .name = name, .value = value);
	return vec_last(&target->traits, sizeof(struct trait));
}

/* Twelve bits show a change, and cannot confirm a guess at the content. */
const char *trait_target_digest(uint64_t hash, struct arena *arena);

/* The name of an ID in "/etc/passwd" or "/etc/group", else the number. NSS could wait for LDAP. */
const char *trait_target_name_id(const char *table, int64_t id, struct arena *arena);

/* Sorts a list of const char *, drops duplicates, and joins it with commas; or TRAIT_NONE. */
const char *trait_target_join(struct vec *list, struct arena *arena);

/* The arguments of its main process, else those in its unit. */
struct names trait_target_command(const struct trait_target *target);
