/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The addresses of one name, by `getent ahosts` where the cluster is: its nodes may be in no DNS but in their own
 * /etc/hosts. A name that is not known is an answer. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/names.h"

/* getent's exit status for a key that is not in the database. */
#define NOT_FOUND 2

#define ADDRESSES_MAX 64

static size_t addresses_request(const struct source *source, struct arena *arena,
				struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	const char **argv = arena_array(arena, 4, sizeof(*argv));
	if (!source_is_live(source))
		return error_set(err, "cannot resolve host names for source '%s'",
				 source_kind_name(source->kind));
	if (source->subject == NULL || source->subject[0] == '\0' || source->subject[0] == '-')
		return error_set(err, "not a valid host name");
	argv[0] = "getent";
	argv[1] = "ahosts";
	argv[2] = source->subject;
	requests[0].kind = REQUEST_COMMAND;
	requests[0].argv = argv;
	return 1;
}

/* Lines are "ADDRESS STREAM NAME", then the same with DGRAM and RAW. */
static struct section *read_lines(struct whole_answer *answer)
{
	struct arena *arena = arena_new();
	struct addresses *addresses = arena_alloc(arena, sizeof(*addresses));
	const char **items = arena_array(arena, ADDRESSES_MAX, sizeof(*items));
	char key[ADDRESS_KEY_SIZE];
	size_t count = 0;
	bytes_append(&answer->text, "", 1);
	char *rest = NULL;
	for (char *line = strtok_r(answer->text.data, "\n", &rest);
	     line != NULL && count < ADDRESSES_MAX; line = strtok_r(NULL, "\n", &rest)) {
		line[strcspn(line, " \t")] = '\0';
		if (address_key(line, key) && !text_is_among(items, count, line))
			items[count++] = arena_strdup(arena, line);
	}
	*addresses = (struct addresses){
		.name = arena_strdup(arena, answer->source->subject),
		.items = items,
		.count = count,
	};
	struct section *section = section_new(SECTION_ADDRESSES, arena);
	section->data.addresses = addresses;
	return section;
}

static struct section *addresses_end(void *user, const struct outcome *outcomes, size_t count,
				     struct error *err)
{
	struct whole_answer *answer = user;
	struct section *section = NULL;
	if (outcomes != NULL && count == 1 &&
	    collector_outcome_check(&outcomes[0], NOT_FOUND, err)) {
		if (outcomes[0].exit_status == 1)
			error_set(err, "getent does not support host name lookups");
		else
			section = read_lines(answer);
	}
	whole_answer_free(answer);
	return section;
}

const struct collector addresses_collector = {
	.name = "addresses",
	.section = SECTION_ADDRESSES,
	.max_bytes = (size_t)64 * 1024,
	.request = addresses_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = addresses_end,
};
