/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names the stick tables whose entries an action loses. Only peers keep them: the local one across
 * a reload, and a remote one that is connected in any case. Source: configuration.txt, "Peers". */

#include "actions/sandbox/stick_tables.h"

#include <string.h>

#include "base/find_text.h"
#include "base/text.h"
#include "model/haproxy_tables.h"
#include "model/network/declared.h"
#include "model/network/network.h"

/* HAProxy ignores a peers section that does not list this host. */
static bool stick_tables_has_local_peer(const struct declared_table *table, const char *host)
{
	return table->has_local_peer || text_is_among(table->peers.items, table->peers.count, host);
}

/* `table` is NULL if the files do not explain it. */
static bool stick_tables_is_kept(const struct declared_table *table, const char *name,
				 const struct snapshot_source *source, const char *host,
				 bool is_reload)
{
	const struct hap_info *info = source->section->data.haproxy->info;
	const bool is_replicated = info != NULL && info->numbers[HAP_PROCESS_CONNECTEDPEERS] > 0;
	/* The name of one that a peers section declares is "SECTION/TABLE". */
	if (table == NULL)
		return is_replicated || (is_reload && strchr(name, '/') != NULL);
	return table->peers.count > 0 &&
	       (is_replicated || (is_reload && stick_tables_has_local_peer(table, host)));
}

void stick_tables_judge(struct preview *preview, const struct cluster *cluster,
			const struct snapshot_source *source, const char *title, bool is_reload)
{
	const struct network_host *host = network_find_host(cluster, source->instance);
	const struct declared_proxy *declared = host == NULL ? NULL : host->facts->declared;
	const size_t declared_count = host == NULL ? 0 : host->facts->declared_count;
	/* If HAProxy does not list its tables, each one in its files may have entries. */
	const struct haproxy_tables *running =
		source->tables == NULL ? NULL : source->tables->data.haproxy_tables;
	for (size_t i = 0; i < (running == NULL ? declared_count : running->table_count); i++) {
		if (running == NULL ? !declared[i].table.exists : running->tables[i].used == 0)
			continue;
		const char *name = running == NULL ? declared[i].name : running->tables[i].name;
		const struct declared_table *table = NULL;
		for (size_t k = 0; k < declared_count; k++) {
			if (declared[k].table.exists && strcmp(declared[k].name, name) == 0)
				table = &declared[k].table;
		}
		if (stick_tables_is_kept(table, name, source, host == NULL ? "" : host->name,
					 is_reload))
			continue;
		const char *text = arena_printf(
			preview->arena, "%s has no %s to keep the entries of stick table %s", title,
			is_reload ? "peer" : "connected peer", name);
		if (table == NULL || table->picks_servers)
			preview_add_doubt(preview, name, "%s, so clients may get another server",
					  text);
		else
			VEC_PUSH(&preview->notes, const char *,
				 arena_printf(preview->arena, "%s, so its counters start over",
					      text));
	}
}
