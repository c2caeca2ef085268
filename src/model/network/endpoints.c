/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a socket address that is either an IP address and port or a Unix socket path. */

#include "model/network/endpoints.h"

#include "base/arena.h"
#include "model/names.h"

bool endpoints_read(const char *text, struct arena *arena, struct network_endpoint *out)
{
	if (text[0] != '/')
		return facts_read_endpoint(text, arena, out);
	*out = (struct network_endpoint){ arena_strdup(arena, text), 0 };
	return true;
}

bool endpoints_is_local(const struct network_endpoint *at)
{
	char key[ADDRESS_KEY_SIZE];
	return endpoints_is_path(at) ||
	       (address_key(at->address, key) && address_key_is_local(key));
}
