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
#include "base/vec.h"

/* Zero-initialize, except for `set_aside`. */
struct haproxy_cfg {
	struct vec set_aside; /* size_t, sorted and borrowed: more lines to leave out */
	struct bytes checked; /* the harmless directives */
	struct bytes
		keywords; /* the others without their arguments, to find out whether HAProxy knows them */
	bool has_keywords; /* `keywords` has more than the sections, which `checked` has too */
	bool has_preamble; /* there is other text above the first section */
	bool is_template; /* it has lines that stand for others */
	/* The first line that is left out although it may do more than name something on the host, so
	 * that HAProxy may read the rest differently. 0: there is none. */
	size_t first_gap;
	bool lacks_names; /* `checked` may lack a section, server or ACL, or have a wrong mode */
};

void haproxy_cfg_copy(struct haproxy_cfg *cfg, const char *text, size_t len);
void haproxy_cfg_done(struct haproxy_cfg *cfg);
