/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What later releases added to haproxy.cfg and keepalived.conf, from their sources. For HAProxy,
 * this only spares a warning: haproxy_typos.h handles the words that are missing. Pure. */

#pragma once

#include <stdbool.h>

/* Whether a word that HAProxy calls unknown came after `version`, such as "2.6.12". */
bool newer_keywords_is_haproxy_word(const char *word, const char *version);

/* Whether a line has a form that came after `version`. The line ends at a newline or "#". */
bool newer_keywords_is_haproxy_line(const char *line, const char *version);

/* Whether a keyword came after 2.1. `keepalived -t` does not print its version. */
bool newer_keywords_is_keepalived_word(const char *word);
