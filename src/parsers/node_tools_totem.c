/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses corosync's runtime keys, such as "runtime.members.1.status (str) = joined". */

#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/node_tools.h"
#include "parsers/node_tools.h"

#define MEMBERS "runtime.members."
#define IS_TEXT " (str) = "

const struct totem_state *node_tools_totem_read(char *text, struct arena *arena)
{
	struct totem_state totem = { .cipher = NULL };
	struct vec members = { 0 };
	bool has_secauth = false;
	for (char *key; (key = strsep(&text, "\r\n")) != NULL;) {
		char *value = strstr(key, IS_TEXT);
		if (value == NULL)
			continue;
		*value = '\0';
		value += strlen(IS_TEXT);
		if (same_text(key, "totem.crypto_cipher")) {
			totem.cipher = arena_strdup(arena, value);
		} else if (same_text(key, "totem.crypto_hash")) {
			totem.hash = arena_strdup(arena, value);
		} else if (same_text(key, "totem.secauth")) {
			has_secauth = same_text(value, "on");
		} else if (text_has_prefix(key, MEMBERS) && same_text(value, "joined")) {
			int64_t id;
			key += strlen(MEMBERS);
			if (num_i64(strsep(&key, "."), 1, UINT32_MAX, &id))
				VEC_PUSH(&members, int64_t, id);
		}
	}
	if (members.count == 0)
		return NULL;
	/* The defaults of corosync 3, from corosync.conf(5). */
	totem.cipher = text_or(totem.cipher, has_secauth ? "aes256" : "none");
	totem.hash = text_or(totem.hash, has_secauth ? "sha256" : "none");
	totem.member_count = members.count;
	totem.members = vec_give(&members, sizeof(int64_t), arena);
	return arena_copy(arena, &totem, 1, sizeof(totem));
}
