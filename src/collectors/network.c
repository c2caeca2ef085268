/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The network document of a host (model/network/facts.h), which holter-service-ask sends at each change. The source's subject has the helper's
 * arguments, one on each line. */

#include "base/arena.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/inventory/inventory.h"
#include "model/network/facts.h"
#include "model/traits/trait_documents.h"

static size_t network_request(const struct source *source, struct arena *arena,
			      struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	return ask_service_helper(source, REQUEST_STREAM, arena, &requests[0], err);
}

static const struct inventory *network_read_inventory(const struct bytes *text, struct arena *arena)
{
	struct inventory inventory;
	struct error err;
	if (!inventory_read(text->data, text->len, arena, &inventory, &err))
		return NULL;
	return arena_copy(arena, &inventory, 1, sizeof(inventory));
}

static struct section *network_end(void *user, const struct outcome *outcomes, size_t count,
				   struct error *err)
{
	struct whole_answer *answer = user;
	struct section *section = NULL;
	if (outcomes != NULL && count > 0 && collector_outcome_check(&outcomes[0], 0, err)) {
		struct arena *arena = arena_new();
		struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
		if (facts_read(text_or(answer->text.data, ""), answer->text.len, arena, facts,
			       err)) {
			section = section_new(SECTION_NETWORK, arena);
			section->data.network = facts;
			section->is_balancer =
				facts->instance_count > 0 || facts->haproxy != PROCESS_UNKNOWN;
			facts->inventory = network_read_inventory(&answer->text, arena);
			facts->differences = trait_documents_read_differences(&answer->text, arena);
		} else {
			arena_free(arena);
		}
	}
	whole_answer_free(answer);
	return section;
}

const struct collector network_collector = {
	.name = "network",
	.section = SECTION_NETWORK,
	.interval_ms = 5000,
	.max_bytes = (size_t)4 * 1024 * 1024,
	.request = network_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = network_end,
};
