/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The URL schemes that a probe can have. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

enum scheme_protocol {
	SCHEME_TCP,
	SCHEME_POSTGRESQL,
	SCHEME_HTTP,
	SCHEME_SMTP,
	SCHEME_IMAP,
	SCHEME_POP3,
	SCHEME_LDAP,
	SCHEME_FTP,
	SCHEME_COMMAND,
};

struct scheme {
	const char *prefix; /* "imaps://" */
	enum scheme_protocol protocol;
	uint16_t port; /* the default; 0: none */
	bool is_tls; /* from the first byte on */
};

/* NULL if the URL has none of them. */
const struct scheme *scheme_of_url(const char *url);
