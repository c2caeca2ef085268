/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the idle backends. A reload resets HAProxy's counters, so the names of those that have had
 * a server are kept in the state file "backends-CLUSTER", one per line. Recordings have no
 * counters, and get the result as a document. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/vec.h"
#include "collectors/collector.h"
#include "engine/stored/state.h"
#include "model/haproxy.h"
#include "model/network/network.h"
#include "model/roles.h"

struct usage {
	struct arena *arena;
	struct document_hook tap;
	const char *path; /* NULL: nothing is saved */
	struct map served; /* the backends that have had a server */
	struct bytes lines; /* the same, as in the file */
	struct map failed; /* the backends in which a check or a connection has failed */
	char *text; /* of `section` */
	struct section *section; /* NULL: no backend has been idle */
};

/* One pass over all HAProxys. */
struct usage_pass {
	struct map busy; /* the backends that are not idle in one of them */
	struct vec candidates; /* const char * */
};

static void usage_add_served(struct usage *usage, const char *backend)
{
	if (*backend == '\0' || map_get(&usage->served, backend) != MAP_NONE)
		return;
	map_add(&usage->served, arena_strdup(usage->arena, backend), 0);
	bytes_printf(&usage->lines, "%s\n", backend);
}

static void usage_load(struct usage *usage)
{
	struct bytes text = { 0 };
	struct error err;
	if (usage->path != NULL && !state_read_text(usage->path, &text, &err))
		log_debug("cannot read the backends in use: %s", err.text);
	for (char *rest = text.data, *name; (name = strsep(&rest, "\r\n")) != NULL;)
		usage_add_served(usage, name);
	bytes_done(&text);
}

static void usage_save(struct usage *usage)
{
	struct error err;
	/* Another process may have added names. */
	usage_load(usage);
	if (usage->path != NULL &&
	    !state_write_text(usage->path, usage->lines.data, usage->lines.len, &err))
		log_debug("cannot save the backends in use: %s", err.text);
}

struct usage *usage_new(const struct cluster_settings *cluster, const struct document_hook *tap,
			bool saves)
{
	struct usage *usage = xcalloc(1, sizeof(*usage));
	struct error err;
	usage->arena = arena_new();
	usage->tap = *tap;
	/* The demo has no hosts, and leaves no state. */
	if (cluster->services == NULL)
		usage->path =
			state_path("backends-", cluster_settings_name(cluster), usage->arena, &err);
	usage_load(usage);
	if (!saves)
		usage->path = NULL;
	return usage;
}

/* `is_live`: the statistics are not from a file, which may be of any cluster. */
static void usage_read_haproxy(struct usage *usage, const struct haproxy *haproxy, bool is_live,
			       struct usage_pass *pass)
{
	bool has_served = false;
	bool has_failed = false;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		if (row->type == HAP_SERVER && !has_served) {
			has_served = roles_passes(row) || haproxy_has_fallen(row);
			has_failed |= row->state == HAP_STATE_DOWN;
		}
		if (row->type != HAP_BACKEND)
			continue;
		const bool has_servers = i > 0 && row[-1].type == HAP_SERVER;
		has_failed |= is_live && row->numbers[HAP_ECON] > 0;
		if (has_served && is_live)
			usage_add_served(usage, row->proxy);
		else if (has_served || (has_servers && row->numbers[HAP_STOT] != 0))
			map_add(&pass->busy, row->proxy, 0);
		else if (has_failed && map_get(&usage->failed, row->proxy) == MAP_NONE)
			map_add(&usage->failed, arena_strdup(usage->arena, row->proxy), 0);
		if (map_get(&usage->failed, row->proxy) != MAP_NONE)
			VEC_PUSH(&pass->candidates, const char *, row->proxy);
		has_served = has_failed = false;
	}
}

static void usage_set_idle(struct usage *usage, struct names idle)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = NETWORK_USAGE };
	struct bytes text = { 0 };
	struct error err;
	facts_write(&(struct network_facts){ .idle_backends = idle }, &text);
	if (same_text(text.data, usage->text)) {
		bytes_done(&text);
		return;
	}
	free(usage->text);
	usage->text = text.data;
	section_unref(usage->section);
	usage->section = collector_parse(collector_for(SECTION_NETWORK), &source, text.data,
					 text.len, NULL, &err);
	if (usage->tap.document != NULL)
		usage->tap.document(usage->tap.user, usage->tap.cluster, &source, usage->section,
				    text.data, text.len);
}

static void usage_publish(void *user, struct snapshot *snapshot)
{
	struct usage *usage = user;
	struct usage_pass pass = { 0 };
	struct vec idle = { 0 };
	const size_t saved = usage->lines.len;
	const struct haproxy *haproxy;
	for (size_t i = 0; (haproxy = snapshot_haproxy(snapshot, &i)) != NULL; i++)
		usage_read_haproxy(usage, haproxy, !same_text(snapshot->sources[i].kind, "file"),
				   &pass);
	if (usage->lines.len > saved)
		usage_save(usage);
	VEC_FOREACH (const char *const, name, &pass.candidates) {
		if (map_get(&usage->served, *name) == MAP_NONE && map_add(&pass.busy, *name, 0))
			VEC_PUSH(&idle, const char *, *name);
	}
	if (idle.count > 0 || usage->section != NULL) {
		usage_set_idle(usage, (struct names){ idle.items, idle.count });
		snapshot_add_network(snapshot, NETWORK_USAGE, NULL, usage->section);
	}
	vec_done(&idle);
	vec_done(&pass.candidates);
	map_done(&pass.busy);
}

static void usage_free(void *user)
{
	struct usage *usage = user;
	section_unref(usage->section);
	free(usage->text);
	bytes_done(&usage->lines);
	map_done(&usage->served);
	map_done(&usage->failed);
	arena_free(usage->arena);
	free(usage);
}

const struct follow_up_kind usage_follow_up = { .publish = usage_publish, .free = usage_free };
