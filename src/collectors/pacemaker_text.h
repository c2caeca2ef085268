/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes sections of Pacemaker's status in a saved text (parsers/status_text/status_text.h). */

#pragma once

#include <stdbool.h>

#include "base/error.h"

struct bytes;
struct section;
struct source;

/* parse_text of struct collector. */
bool pacemaker_text_parse(const struct source *source, const struct bytes *text,
			  bool (*take)(void *user, struct section *section, struct error *err),
			  void *user, struct error *err);
