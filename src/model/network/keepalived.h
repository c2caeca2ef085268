/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads keepalived's configuration and log. Both accept any text. Sources: keepalived.conf(5), and the logs of keepalived 2.2. */
#pragma once

#include <stddef.h>

#include "model/network/facts.h"

struct arena;

/* Returns the instances of a keepalived.conf whose included files are in place. `host` is the name that selects "@host" lines. */
struct vrrp_instance *keepalived_read_conf(const char *text, const char *host, struct arena *arena,
					   size_t *count);

/* Sets the state and the trouble of each instance from the end of a log. */
void keepalived_read_log(const char *text, struct vrrp_instance *instances, size_t count,
			 struct arena *arena);
