/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Caches the results of the node loss simulations in a state file (doc/formats/README.md). */

#include "engine/stored/losses_file.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/mem.h"
#include "engine/stored/state.h"
#include "model/loss.h"
#include "model/snapshot.h"

#define NAME "losses"

/* Rules can depend on the time of day, which no CIB shows. */
#define KEPT_MS (5 * CLOCK_MINUTE_MS)

/* A line has these fields, and then those of each node. */
enum { LINE_WORD, LINE_IDENTITY, LINE_TIME, LINE_NODES };
enum { NODE_NAME, NODE_NAMES, NODE_STOPS, NODE_ENDS_QUORUM, NODE_FIELDS };

static const char *losses_file_format_identity(uint64_t identity, struct arena *arena)
{
	return arena_printf(arena, "%016" PRIx64, identity);
}

/* Parses a line, and returns its time. -1 if it is no round, or too old. */
static int64_t losses_file_parse(const char *text, struct fields *line)
{
	int64_t made_ms;
	if (!fields_read(line, text, strlen(text)) ||
	    !fields_numbers(line, LINE_TIME, &made_ms, 1) ||
	    strcmp(line->items[LINE_WORD], "round") != 0)
		return -1;
	const int64_t age_ms = clock_wall_ms() - made_ms;
	return age_ms >= 0 && age_ms < KEPT_MS ? made_ms : -1;
}

static bool losses_file_add_node(const struct fields *line, size_t at, struct losses *losses)
{
	int64_t numbers[2];
	if (!fields_numbers(line, at + NODE_STOPS, numbers, ARRAY_SIZE(numbers)) || numbers[0] < 0)
		return false;
	struct arena *arena = arena_new();
	struct section *section = section_new(SECTION_LOSS, arena);
	struct lost *lost = arena_alloc(arena, sizeof(*lost));
	*lost = (struct lost){ .node = arena_strdup(arena, line->items[at + NODE_NAME]),
			       .names = arena_strdup(arena, line->items[at + NODE_NAMES]),
			       .stops = (size_t)numbers[0] };
	section->data.lost = lost;
	losses->items[losses->count++] = loss_of_section(section, numbers[1] > 0);
	section_unref(section);
	return true;
}

static void losses_file_add_nodes(const struct fields *line, struct losses *losses)
{
	losses->items = xcalloc(line->count, sizeof(*losses->items));
	for (size_t at = LINE_NODES; at < line->count; at += NODE_FIELDS) {
		if (!losses_file_add_node(line, at, losses)) {
			losses_done(losses);
			return;
		}
	}
}

/* Returns the whole lines of the file, or NULL. */
static char *losses_file_load(struct arena *arena)
{
	struct error err;
	struct bytes text = { 0 };
	const char *path = state_path(NAME, NULL, arena, &err);
	const bool ok = path != NULL && state_read_text(path, &text, &err) && text.len > 0;
	const char *end = ok ? strrchr(text.data, '\n') : NULL;
	char *lines =
		end == NULL ? NULL : arena_strndup(arena, text.data, (size_t)(end - text.data));
	bytes_done(&text);
	return lines;
}

void losses_file_read(uint64_t identity, struct losses *losses)
{
	struct arena *arena = arena_new();
	struct fields line = { 0 };
	const char *wanted = losses_file_format_identity(identity, arena);
	char *rest = losses_file_load(arena);
	for (const char *next; (next = strsep(&rest, "\n")) != NULL;) {
		const int64_t made_ms = losses_file_parse(next, &line);
		if (made_ms < 0 || strcmp(line.items[LINE_IDENTITY], wanted) != 0)
			continue;
		losses_file_add_nodes(&line, losses);
		losses->made_ms = made_ms;
		break;
	}
	fields_done(&line);
	arena_free(arena);
}

static void losses_file_put_round(struct bytes *out, const char *identity,
				  const struct losses *losses)
{
	bytes_printf(out, "round\t%s\t%" PRId64, identity, losses->made_ms);
	for (size_t i = 0; i < losses->count; i++) {
		const struct loss *loss = &losses->items[i];
		bytes_append_string(out, "\t");
		fields_append(out, loss->node);
		bytes_append_string(out, "\t");
		fields_append(out, loss->names);
		bytes_printf(out, "\t%zu\t%d", loss->stops, loss->ends_quorum);
	}
	bytes_append_string(out, "\n");
}

/* It takes no lock: a round that another writer drops is simulated again. */
void losses_file_write(uint64_t identity, const struct losses *losses)
{
	struct error err;
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct fields line = { 0 };
	const char *own = losses_file_format_identity(identity, arena);
	FIELDS_PUT(&text, NULL, "holter-losses", "1");
	losses_file_put_round(&text, own, losses);
	char *rest = losses_file_load(arena);
	for (const char *next; (next = strsep(&rest, "\n")) != NULL;) {
		if (losses_file_parse(next, &line) >= 0 &&
		    strcmp(line.items[LINE_IDENTITY], own) != 0)
			bytes_printf(&text, "%s\n", next);
	}
	const char *path = state_path(NAME, NULL, arena, &err);
	if (path != NULL)
		state_write_text(path, text.data, text.len, &err);
	fields_done(&line);
	bytes_done(&text);
	arena_free(arena);
}
