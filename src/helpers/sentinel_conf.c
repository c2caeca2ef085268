/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the names of the monitored groups from a Redis Sentinel's configuration. */

#include "helpers/sentinel_conf.h"

#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/datastores/redis_conf.h"
#include "helpers/proc/output_read.h"
#include "helpers/unit_show.h"

#define GROUPS_MAX 32

/* "" after the last. */
static const char *sentinel_conf_take_word(char **line)
{
	return text_or(redis_conf_next_word(line), "");
}

void sentinel_conf_parse(char *text, struct network_listener *listener, struct arena *arena)
{
	struct network_group *groups = arena_array(arena, GROUPS_MAX, sizeof(*groups));
	size_t count = 0;
	for (char *line; count < GROUPS_MAX && (line = strsep(&text, "\n")) != NULL;) {
		if (strcasecmp(sentinel_conf_take_word(&line), "sentinel") != 0 ||
		    strcasecmp(sentinel_conf_take_word(&line), "monitor") != 0)
			continue;
		struct network_group *group = &groups[count];
		group->name = sentinel_conf_take_word(&line);
		group->member.address = sentinel_conf_take_word(&line);
		if (num_i64(sentinel_conf_take_word(&line), 1, UINT16_MAX, &group->member.port) &&
		    group->name[0] != '\0' && text_is_clean(group->name) &&
		    text_is_clean(group->member.address))
			count++;
	}
	listener->groups = groups;
	listener->group_count = count;
}

/* Sentinel overwrites its arguments with a title, so only its unit still has the file. */
void sentinel_conf_read(struct network_listener *listener, struct arena *arena)
{
	const char *unit =
		unit_show_one("ExecStart,Environment,EnvironmentFiles", listener->name, arena);
	const struct names environment = unit_show_environment(unit, arena);
	const struct names words = unit_show_command(unit, &environment, arena);
	if (words.count > 1 && words.items[1][0] == '/')
		sentinel_conf_parse(output_read_text(arena, words.items[1]), listener, arena);
}

const struct network_group *sentinel_conf_copy(const struct network_listener *listener,
					       struct arena *arena)
{
	struct network_group *copy = arena_array(arena, listener->group_count, sizeof(*copy));
	for (size_t i = 0; i < listener->group_count; i++) {
		copy[i] = listener->groups[i];
		copy[i].name = arena_strdup(arena, copy[i].name);
		copy[i].member.address = arena_strdup(arena, copy[i].member.address);
	}
	return copy;
}
