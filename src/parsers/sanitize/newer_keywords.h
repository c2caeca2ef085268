/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What later releases added to haproxy.cfg and keepalived.conf, from their sources. A line ends at
 * a newline or "#", and a name in it that equals a keyword counts as one. Pure. */

#pragma once

#include <stdbool.h>

/* Whether a line has a keyword that came after `version`, such as "2.6.12". */
bool newer_keywords_in_haproxy(const char *line, const char *version);

/* Whether a line has a keyword that came after 2.1. `keepalived -t` does not print its version. */
bool newer_keywords_in_keepalived(const char *line);
