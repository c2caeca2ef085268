/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The certificates that an HAProxy is using past their notAfter. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct expired_certificate {
	const char *file; /* as HAProxy names it */
	int64_t until_ms;
};

struct expired {
	const struct expired_certificate *items;
	size_t count;
};
