/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where an http or https URL leads. libcurl has a parser only from 7.62 on. This one is stricter: it refuses whatever libcurl might read as
 * another host. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

struct url_target {
	char host[256]; /* an IPv6 address without its brackets and zone */
	uint16_t port; /* the scheme's default if the URL has none */
	bool is_address; /* the host needs no lookup */
};

/* False with `err`, which never repeats a password in the URL. */
bool url_parse(const char *url, struct url_target *out, struct error *err);
