/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prepares an untrusted haproxy.cfg for `haproxy -c`. Even in a check, HAProxy runs Lua scripts,
 * loads libraries and quotes the files that it reads, and it refuses a file whose certificates or
 * users are on another host. Lines that are known to cause none of this keep their original bytes;
 * the others are shortened or blank. Damage (damage.h) stays. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"

/* Zero-initialize. */
struct haproxy_cfg {
	struct bytes checked; /* the harmless directives */
	struct bytes
		keywords; /* the others without their arguments, to find out whether HAProxy knows them */
	bool has_preamble; /* there is other text above the first section */
};

void haproxy_cfg_copy(struct haproxy_cfg *cfg, const char *text, size_t len);
void haproxy_cfg_done(struct haproxy_cfg *cfg);

/* Whether `haproxy -c` may run code or write a file that this text names. If not, it can check the
 * original. Lines count even if an ".if" excludes them. */
bool haproxy_cfg_has_effects(const char *text);
