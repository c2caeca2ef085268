/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that the trait_*.c files share to hash and format a daemon's facts. */

#include "helpers/trait_target.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/name_list.h"
#include "base/num.h"
#include "base/same.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/unit_show.h"

const char *trait_target_digest(uint64_t hash, struct arena *arena)
{
	return arena_printf(arena, "%03x", (unsigned)(hash_mix(hash, 0) >> 52));
}

const char *trait_target_name_id(const char *table, int64_t id, struct arena *arena)
{
	char *rest = output_read_text(arena, table);
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		const char *name = strsep(&line, ":");
		int64_t found;
		strsep(&line, ":");
		if (line != NULL && num_i64(strsep(&line, ":"), id, id, &found))
			return name;
	}
	return arena_printf(arena, "%" PRId64, id);
}

const char *trait_target_join(struct vec *list, struct arena *arena)
{
	const char **items = list->items;
	struct name_list names = name_list_new(SIZE_MAX, NULL);
	vec_sort(list, sizeof(*items), output_by_text);
	for (size_t i = 0; i < list->count; i++) {
		if (names.count > 0 && same_text(items[i], items[names.count - 1]))
			continue;
		items[names.count] = items[i];
		name_list_add(&names, items[i]);
	}
	list->count = names.count;
	return names.count == 0 ? TRAIT_NONE : name_list_take(&names, arena);
}

struct names trait_target_command(const struct trait_target *target)
{
	struct vec words = { 0 };
	/* Variables stay unexpanded, because reading their files could block. */
	if (target->pid == 0)
		return unit_show_command(target->unit, &(struct names){ NULL, 0 }, target->arena);
	char *rest = process_read_text(target->pid, "cmdline", target->arena);
	for (const char *word; (word = strsep(&rest, " " OUTPUT_WORD_END)) != NULL;) {
		if (*word != '\0')
			VEC_PUSH(&words, const char *, word);
	}
	return output_give_names(&words, target->arena);
}
