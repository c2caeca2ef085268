/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The units and containers behind the servers of HAProxy on one node. holter-service-ask finds them there.
 * The source's subject has its arguments, one on each line. */

#include "parsers/services.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/traits/trait_documents.h"
#include <stdlib.h>

/* Seldom, since a unit that serves a port keeps it for weeks. */
#define INTERVAL_MS ((int64_t)600000)
#define TIMEOUT_MS  ((int64_t)15000)
#define MAX_BYTES   ((size_t)1024 * 1024)

static size_t services_request(const struct source *source, struct arena *arena,
			       struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	/* The helper withholds logs from a sudo role, which can name any. Here, holter names them. */
	static const char *const no_role[] = { "SUDO_UID=", NULL };
	if (source->kind == SOURCE_LOCAL && getenv("SUDO_UID") != NULL)
		requests[0].env = no_role;
	return ask_service_helper(source, REQUEST_COMMAND, arena, &requests[0], err);
}

static struct section *services_end(void *user, const struct outcome *outcomes, size_t count,
				    struct error *err)
{
	struct whole_answer *answer = user;
	struct section *section = NULL;
	if (outcomes != NULL && count > 0 && collector_outcome_check(&outcomes[0], 0, err)) {
		struct arena *arena = arena_new();
		struct node_services *services = arena_alloc(arena, sizeof(*services));
		bytes_append(&answer->text, "", 0);
		bytes_replace_nul(&answer->text);
		services->traits = trait_documents_read_traits(&answer->text, arena);
		if (services->traits != NULL ||
		    services_read(answer->text.data, arena, services, err)) {
			section = section_new(SECTION_SERVICES, arena);
			section->taken_wall_ms = -1;
			section->data.services = services;
		} else {
			arena_free(arena);
		}
	}
	whole_answer_free(answer);
	return section;
}

const struct collector services_collector = {
	.name = "services",
	.section = SECTION_SERVICES,
	.interval_ms = INTERVAL_MS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = services_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = services_end,
};
