/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of the probes' URL schemes. */

#include "base/scheme.h"

#include "base/attr.h"
#include "base/text.h"

/* libcurl has more, but those read local files, transfer one, or wait for a message. */
static const struct scheme schemes[] = {
	{ "tcp://", SCHEME_TCP, 0, false },     { "postgresql://", SCHEME_POSTGRESQL, 5432, false },
	{ "http://", SCHEME_HTTP, 80, false },  { "https://", SCHEME_HTTP, 443, true },
	{ "smtp://", SCHEME_SMTP, 25, false },  { "smtps://", SCHEME_SMTP, 465, true },
	{ "imap://", SCHEME_IMAP, 143, false }, { "imaps://", SCHEME_IMAP, 993, true },
	{ "pop3://", SCHEME_POP3, 110, false }, { "pop3s://", SCHEME_POP3, 995, true },
	{ "ldap://", SCHEME_LDAP, 389, false }, { "ldaps://", SCHEME_LDAP, 636, true },
	{ "ftp://", SCHEME_FTP, 21, false },    { "ftps://", SCHEME_FTP, 990, true },
	{ "exec:", SCHEME_COMMAND, 0, false },
};

const struct scheme *scheme_of_url(const char *url)
{
	for (size_t i = 0; i < ARRAY_SIZE(schemes); i++) {
		if (text_has_prefix(url, schemes[i].prefix))
			return &schemes[i];
	}
	return NULL;
}
