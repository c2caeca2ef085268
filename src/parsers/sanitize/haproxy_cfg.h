/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prepares an untrusted haproxy.cfg for `haproxy -c`. Even in a check, HAProxy runs Lua scripts, loads libraries, creates
 * files and resolves names, and it refuses a file whose certificates or users are on another host. So the copy has only directives that are
 * known to do none of this. Each stays on its line, and damage (damage.h) stays in it. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"
#include "base/vec.h"

/* Zero-initialize. */
struct haproxy_cfg {
	struct bytes checked; /* the harmless directives */
	struct bytes
		keywords; /* the others without their arguments, to find out whether HAProxy knows them */
	struct vec
		skipped; /* size_t: the numbers of the lines that are not completely in `checked` */
	bool has_preamble; /* there is other text above the first section */
};

void haproxy_cfg_copy(struct haproxy_cfg *cfg, const char *text, size_t len);
void haproxy_cfg_done(struct haproxy_cfg *cfg);

/* Whether `haproxy -c` may run code or write a file that this text names. If not, it can check the
 * original. Lines count even if an ".if" excludes them. */
bool haproxy_cfg_has_effects(const char *text);
