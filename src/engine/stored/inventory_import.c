/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Imports the state files of earlier releases into the inventory. */

#include "engine/stored/inventory_import.h"

#include <dirent.h>
#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "engine/stored/state.h"
#include "model/units/services.h"

/* A line of "services-CLUSTER". */
enum {
	NOTE_WORD,
	NOTE_NODE,
	NOTE_ADDRESS,
	NOTE_SEEN,
	NOTE_UNIT,
	NOTE_CONTAINER,
	NOTE_ENGINE,
	NOTE_LOGS
};

static void inventory_import_item(struct inventory_draft *draft, struct inventory_item item,
				  int64_t seen_ms)
{
	struct inventory_item *known = inventory_find(draft, &item);
	item.presence = PRESENCE_PRESENT;
	item.seen_ms = item.changed_ms = seen_ms;
	if (known == NULL)
		inventory_put(draft, &item);
	else if (known->daemon.program == NULL && same_text(known->daemon.unit, item.daemon.unit))
		known->is_stateless |= item.is_stateless;
}

static void inventory_import_note(struct inventory_draft *draft, const struct fields *line)
{
	struct arena *arena = draft->arena;
	struct network_socket socket = { .family = FAMILY_ANY };
	int64_t seen_ms;
	if (line->count < NOTE_LOGS || strcmp(line->items[NOTE_WORD], "service") != 0 ||
	    !num_i64(line->items[NOTE_SEEN], 0, CLOCK_END_MS, &seen_ms) ||
	    !facts_read_endpoint(line->items[NOTE_ADDRESS], arena, &socket.at))
		return;
	const char **texts = arena_array(arena, line->count, sizeof(*texts));
	for (size_t i = 0; i < line->count; i++) {
		if (line->items[i][0] != '\0' || i < NOTE_UNIT || i >= NOTE_LOGS)
			texts[i] = arena_strdup(arena, line->items[i]);
	}
	const bool is_clustered = service_is_pacemaker_unit(texts[NOTE_UNIT]);
	const struct network_daemon daemon = {
		.unit = is_clustered ? NULL : texts[NOTE_UNIT],
		.shared_unit = shared_unit_of_name(texts[NOTE_UNIT]),
		.container = texts[NOTE_CONTAINER],
		.engine = texts[NOTE_ENGINE],
		.is_clustered = is_clustered,
		.logs = { texts + NOTE_LOGS, line->count - NOTE_LOGS },
	};
	inventory_import_item(
		draft, inventory_make_listener(texts[NOTE_NODE], &socket, &daemon, arena), seen_ms);
}

static void inventory_import_notes(struct inventory_draft *draft, const char *path)
{
	struct bytes text = { 0 };
	struct fields line = { 0 };
	struct error err;
	const bool ok = state_read_text(path, &text, &err);
	for (struct slice rest = slice_of_bytes(&text), note; ok && lines_next(&rest, &note);) {
		if (fields_read(&line, note.s, note.len))
			inventory_import_note(draft, &line);
	}
	fields_done(&line);
	bytes_done(&text);
}

/* These files have no times. */
static void inventory_import_calls(struct inventory_draft *draft, const char *path,
				   const char *host)
{
	struct arena *arena = draft->arena;
	struct bytes text = { 0 };
	struct network_facts facts;
	struct error err;
	struct stat info;
	if (stat(path, &info) != 0)
		return;
	const int64_t seen_ms = (int64_t)info.st_mtime * 1000;
	const bool ok = state_read_text(path, &text, &err) && text.len > 0 &&
			facts_read(text.data, text.len, arena, &facts, &err);
	for (size_t i = 0; ok && i < facts.call_count; i++)
		inventory_import_item(draft, inventory_make_call(host, &facts.calls[i], arena),
				      seen_ms);
	for (size_t i = 0; ok && i < facts.listener_count; i++) {
		const struct network_listener *unit = &facts.listeners[i];
		struct inventory_item item = inventory_make_listener(
			host, &(struct network_socket){ .at = unit->at },
			&(struct network_daemon){ .unit = unit->name }, arena);
		item.is_stateless = unit->is_stateless;
		inventory_import_item(draft, item, seen_ms);
	}
	bytes_done(&text);
}

/* The file names the backends that have had a server, one per line. */
static void inventory_import_backends(struct inventory_draft *draft, const char *path)
{
	struct inventory_item item = { .kind = INVENTORY_BACKEND,
				       .host = "",
				       .demand.worked_ms = clock_wall_ms() };
	struct bytes text = { 0 };
	struct error err;
	char *rest =
		state_read_text(path, &text, &err) ? arena_strdup(draft->arena, text.data) : NULL;
	while ((item.name = strsep(&rest, "\r\n")) != NULL) {
		if (*item.name != '\0')
			inventory_import_item(draft, item, clock_wall_ms());
	}
	bytes_done(&text);
}

void inventory_import(struct inventory_draft *draft, const char *directory, const char *cluster)
{
	struct arena *arena = draft->arena;
	const char *prefix = arena_printf(arena, "calls-%s%%40", cluster);
	struct fields host = { 0 };
	inventory_import_notes(draft, arena_printf(arena, "%s/services-%s", directory, cluster));
	inventory_import_backends(draft, arena_printf(arena, "%s/backends-%s", directory, cluster));
	DIR *dir = opendir(directory);
	if (dir == NULL)
		return;
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;) {
		const char *name = entry->d_name;
		/* File names have the same %XX as fields. */
		if (text_has_prefix(name, prefix) &&
		    fields_read(&host, name + strlen(prefix), strlen(name + strlen(prefix))))
			inventory_import_calls(draft, arena_printf(arena, "%s/%s", directory, name),
					       arena_strdup(arena, host.items[0]));
	}
	fields_done(&host);
	closedir(dir);
}
