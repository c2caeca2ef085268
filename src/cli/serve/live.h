/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the HTML report into a live page. The report itself allows no script and includes its style; here our own script
 * updates it, and no other script or style is allowed. Pure. */

#pragma once

#include <stddef.h>

struct bytes;

#define LIVE_SCRIPT_PATH "/live.js"

/* Appends the page to `out`. Its style is allowed by `nonce`, a word that nobody can predict. */
void live_page(const char *html, size_t len, const char *nonce, struct bytes *out);

/* Writes the policy (Content-Security-Policy) of a page with this nonce. */
void live_policy(const char *nonce, char *out, size_t size);
