/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads keepalived's configuration and log. Both accept any text. Sources: keepalived.conf(5), and the logs of keepalived 2.2. */
#pragma once

#include <stddef.h>

#include "model/network/facts.h"

struct arena;

/* Returns the instances of a keepalived.conf whose included files are in place. `id` selects "@id" lines. */
struct vrrp_instance *keepalived_read_conf(const char *text, const char *id, struct arena *arena,
					   size_t *count);

/* The first host that an "@id" line names, or NULL. */
const char *keepalived_find_id(const char *text, struct arena *arena);

/* Sets the state and the trouble of each instance from the end of a log. */
void keepalived_read_log(const char *text, struct vrrp_instance *instances, size_t count,
			 struct arena *arena);

/* When a log from the console or `journalctl --output=short-unix` last has a reload, rounded up
 * to a second; 0: it has none. */
int64_t keepalived_find_reload_ms(const char *text);
