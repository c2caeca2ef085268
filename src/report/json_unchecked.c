/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the parts of a cluster that holter could not check as JSON. */

#include "report/json_unchecked.h"

#include "base/arena.h"
#include "diagnosis/wording/unchecked.h"
#include "diagnosis/wording/unread.h"
#include "model/network/network.h"
#include "report/json.h"

void json_unchecked_emit(struct emitter *e, const struct cluster *cluster,
			 const struct problems *problems)
{
	const char *keys[UNCHECKED_PART_COUNT];
	emit_texts(e, "not_checked", keys, unchecked_keys(cluster, problems, keys));
	if (cluster == NULL || network_of(cluster)->unread_count == 0)
		return;
	const struct network *network = network_of(cluster);
	struct arena *arena = arena_new();
	for (size_t i = json_list(e, "unread_hosts"); json_next(e, &i, network->unread_count);) {
		const struct network_facts *facts = network->unread[i].facts;
		emit_text(e, "host", network->unread[i].name);
		emit_text(e, "reader", facts_reader_word(facts->unread));
		emit_text(e, "reason", unread_reason(facts->unread, facts->unread_detail, arena));
	}
	arena_free(arena);
}
