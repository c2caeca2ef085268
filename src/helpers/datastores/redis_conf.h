/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a Redis server's password where its resource agent does: in redis.conf. */

#pragma once

#include "helpers/datastores/target.h"

/* Cuts the next word off a line, in place, with Redis's quotes and escapes. NULL: there is none. */
const char *redis_conf_next_word(char **line);

/* The value of requirepass, or NULL. */
const char *redis_conf_find_password(const struct datastore_target *target, struct arena *arena);

/* Paths in the server's root, or NULL. */
struct redis_identity {
	const char *certificate;
	const char *key;
};

/* What the server presents to its peers, and so accepts from a client. */
struct redis_identity redis_conf_find_identity(const struct datastore_target *target,
					       struct arena *arena);
