/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the proxies and servers that haproxy.cfg and its server-state-files declare. Pure. */

#pragma once

#include "model/network/declared.h"

struct arena;
struct haproxy_model;

/* Lists all proxies, or none if the name of one is unknown. Borrows the model's strings. */
const struct declared_proxy *declared_read(const struct haproxy_model *model, struct arena *arena,
					   size_t *count);

/* Applies saved output of "show servers state" to those of `proxies` that load the file `name`.
 * They get copies of their servers, in `arena`. Accepts any text, which it cuts up. */
void declared_read_state(char *text, const char *name, struct declared_proxy *proxies, size_t count,
			 struct arena *arena);
