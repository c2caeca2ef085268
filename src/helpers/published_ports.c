/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks docker or podman which host ports their containers publish. */

#include "helpers/published_ports.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/container_engine.h"

/* Media servers publish thousands of ports in one range. */
#define PUBLISHED_RANGE_MAX 256

/* Parses "0.0.0.0:8080->80/tcp", ":::8080->80/tcp" or "[::]:8080-8081->80-81/tcp". A port that is only exposed has no arrow. */
static void published_ports_add(char *mapping, const char *container, struct arena *arena,
				struct vec *out)
{
	char *arrow = strstr(mapping, "->");
	if (!text_contains(arrow, "/tcp"))
		return;
	*arrow = '\0';
	char *range = strrchr(mapping, ':');
	if (range == NULL)
		return;
	*range++ = '\0';
	int64_t first;
	if (!num_i64(strsep(&range, "-"), 1, UINT16_MAX, &first))
		return;
	int64_t last = first;
	if (range != NULL && !num_i64(range, first, UINT16_MAX, &last))
		return;
	bool bare_ipv6 = mapping[0] != '[' && strchr(mapping, ':') != NULL;
	const char *host = bare_ipv6 ? arena_printf(arena, "[%s]", mapping) : mapping;
	for (int64_t port = first; port <= last && port - first < PUBLISHED_RANGE_MAX; port++) {
		struct published_port *published = vec_add(out, sizeof(*published));
		published->address = arena_printf(arena, "%s:%" PRId64, host, port);
		published->container = container;
	}
}

void published_ports_list(const char *engine, struct arena *arena, struct vec *out)
{
	struct vec containers = { 0 };
	container_engine_list(engine, arena, &containers);
	VEC_FOREACH (const struct container, container, &containers) {
		/* A pod's ports are listed for each of its containers, including the one that only keeps its namespaces. */
		const char *last_part = strrchr(container->name, '-');
		if (same_text(last_part, "-infra"))
			continue;
		char *rest = arena_strdup(arena, container->ports);
		for (char *mapping; (mapping = strsep(&rest, ", ")) != NULL;)
			published_ports_add(mapping, container->name, arena, out);
	}
	vec_done(&containers);
}
