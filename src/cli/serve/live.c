/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds the script and the content security policy that make the HTML report update itself. */

#include "cli/serve/live.h"

#include <stdio.h>
#include <string.h>

#include "base/bytes.h"
#include "base/slice.h"

/* Without scripts, the browser reloads the whole page. */
#define SCRIPT \
	"<script src=\"" LIVE_SCRIPT_PATH "\" defer></script>" \
	"<noscript><meta http-equiv=\"refresh\" content=\"10\"></noscript>"

/* The report's own policy is removed: it would apply in addition to the server's. */
#define OWN_POLICY "<meta http-equiv=\"Content-Security-Policy\""

#define STYLE     "<style>"
#define HEAD_ENDS "</head>"

void live_page(const char *html, size_t len, const char *nonce, struct bytes *out)
{
	/* Words of a cluster are escaped, so that the first </head> is the page's own. */
	const char *end = memmem(html, len, HEAD_ENDS, strlen(HEAD_ENDS));
	const char *at = html;
	while (end != NULL && at < end) {
		size_t left = (size_t)(end - at);
		const char *tag = memchr(at, '<', left);
		if (tag == NULL)
			break;
		bytes_append(out, at, (size_t)(tag - at));
		at = tag;
		left = (size_t)(end - at);
		const char *close = memchr(at, '>', left);
		if (close == NULL)
			break;
		if (slice_begins(slice_between(at, end), OWN_POLICY))
			;
		else if (slice_begins(slice_between(at, end), STYLE))
			bytes_printf(out, "<style nonce=\"%s\">", nonce);
		else
			bytes_append(out, at, (size_t)(close + 1 - at));
		at = close + 1;
	}
	if (end != NULL) {
		bytes_append(out, at, (size_t)(end - at));
		bytes_append_string(out, SCRIPT);
		at = end;
	}
	bytes_append(out, at, len - (size_t)(at - html));
}

void live_policy(const char *nonce, char *out, size_t size)
{
	snprintf(out, size,
		 "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'nonce-%s'; "
		 "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
		 nonce);
}
