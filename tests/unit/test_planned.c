/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A running action adds one line to each screen and report, and takes nothing away. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "console/screen.h"
#include "console/wall/board.h"
#include "model/action_note.h"
#include "report/problems/planned.h"
#include "support/report_text.h"
#include "support/scenes.h"
#include "support/surface_dump.h"
#include "support/test.h"

#define DEED "oper is moving web to n2"

/* It claims whatever the scene has, as a forged note would. */
static struct action_note claim_all(const struct scene *w, struct arena *arena)
{
	const char *all = "";
	for (size_t i = 0; i < w->problems->count; i++)
		all = arena_printf(arena, "%s%s ", all, w->problems->items[i].subject);
	return (struct action_note){ .id = w->world.now_ms - 7000,
				     .user = "oper",
				     .command = "move web n2",
				     .changed = "",
				     .node = "",
				     .reason = "",
				     .verb = ACTION_MOVE,
				     .object = "web to n2",
				     .tools = "",
				     .likely_ms = 12000,
				     .most_ms = 20000,
				     .limit_ms = 80000,
				     .services = all,
				     .effects = all };
}

/* Replaces the attributes of the first node by the note, or by none. */
static void put_note(struct scene *w, const struct action_note *note, struct arena *arena)
{
	struct pcmk_node *node = (struct pcmk_node *)(uintptr_t)w->cluster->pacemaker->nodes;
	node->attribute_count = 0;
	if (note == NULL)
		return;
	const struct pcmk_attribute both[] = {
		{ .name = "holter-action-oper", .value = action_note_format_begin(note, arena) },
		{ .name = "holter-result-oper", .value = action_note_format_end(note, arena) },
	};
	node->attributes = arena_copy(arena, both, ARRAY_SIZE(both), sizeof(*both));
	node->attribute_count = note->outcome == NOTE_OPEN ? 1 : 2;
}

static const char *line_of(struct scene *w, const struct action_note *note, struct arena *arena)
{
	put_note(w, note, arena);
	return planned_line(PLANNED_LABEL, &w->wc, w->world.now_ms, arena);
}

static void the_line_has_the_predicted_downtime_and_the_reason(UNUSED void **state)
{
	struct arena *arena = arena_new();
	struct scene w;
	scene_healthy(&w);
	struct action_note note = claim_all(&w, arena);
	assert_string_equal(line_of(&w, &note, arena),
			    "PLANNED: " DEED " (expected downtime about 12s)");
	note.likely_ms = 0;
	note.reason = "new disk";
	assert_string_equal(line_of(&w, &note, arena),
			    "PLANNED: " DEED " (expected downtime up to 20s): \"new disk\"");
	note.most_ms = 0;
	note.reason = "";
	assert_string_equal(line_of(&w, &note, arena), "PLANNED: " DEED);
	scene_done(&w);
	arena_free(arena);
}

static void only_an_action_that_is_known_to_run_has_a_line(UNUSED void **state)
{
	struct arena *arena = arena_new();
	struct scene w;
	scene_healthy(&w);
	struct action_note note = claim_all(&w, arena);
	note.took_ms = 9000;
	for (note.outcome = NOTE_DONE; note.outcome < NOTE_OUTCOME_COUNT; note.outcome++)
		assert_null(line_of(&w, &note, arena));
	note.outcome = NOTE_OPEN;
	note.id = w.world.now_ms - note.limit_ms - 1;
	assert_null(line_of(&w, &note, arena));
	note.id = w.world.now_ms + 60000;
	assert_null(line_of(&w, &note, arena));
	scene_done(&w);
	scene_lost(&w);
	note = claim_all(&w, arena);
	assert_null(line_of(&w, &note, arena));
	scene_done(&w);
	arena_free(arena);
}

static char *text_of(const struct surface *surface)
{
	struct bytes dump = { 0 };
	surface_dump(surface, &dump);
	return dump.data;
}

/* The caller frees. Screens have their colors below the text. */
static char *output_of(const struct world *world, const char *output)
{
	static const struct board_options options = { .page_ms = 0 };
	char *text;
	bool rings;
	if (strcmp(output, "console") == 0) {
		struct screen *screen = screen_new(120, 36, false);
		text = text_of(screen_draw(screen, world));
		screen_free(screen);
	} else if (strcmp(output, "wall") == 0) {
		struct board *board = board_new(&options, 80, 24);
		text = text_of(board_draw(board, world, 0, &rings));
		board_free(board);
	} else {
		text = report_text(world, output);
	}
	return text;
}

/* Fails unless all lines of `without` that have any text are in `with`, in the same order. */
static void expect_all_lines(char *without, const char *with)
{
	for (const char *line; (line = strsep(&without, "\n")) != NULL;) {
		const char *found = strstr(with, line);
		if (found == NULL)
			fail_msg("the note has hidden \"%s\" from\n%s", line, with);
		else
			with = found + strlen(line);
	}
}

static void expect_one_more_line(struct scene *w, const struct world *world, const char *output)
{
	struct arena *arena = arena_new();
	const struct action_note note = claim_all(w, arena);
	put_note(w, NULL, arena);
	char *without = output_of(world, output);
	put_note(w, &note, arena);
	char *with = output_of(world, output);
	assert_null(strstr(without, DEED));
	if (strcasestr(with, "PLANNED") == NULL || strstr(with, DEED) == NULL)
		fail_msg("the %s does not name the action:\n%s", output, with);
	expect_all_lines(without, with);
	put_note(w, NULL, arena);
	free(with);
	free(without);
	arena_free(arena);
}

static void a_note_adds_a_line_and_hides_none(UNUSED void **state)
{
	static void (*const scenes[])(struct scene *) = { scene_healthy, scene_failing,
							  scene_unread };
	static const char *const outputs[] = { "console", "wall", "text", "markdown", "html" };
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++) {
		struct scene w;
		scenes[i](&w);
		const struct world_cluster both[] = { w.wc, w.wc };
		struct world several = w.world;
		several.clusters = both;
		several.count = ARRAY_SIZE(both);
		for (size_t k = 0; k < ARRAY_SIZE(outputs); k++) {
			expect_one_more_line(&w, &w.world, outputs[k]);
			expect_one_more_line(&w, &several, outputs[k]);
		}
		scene_done(&w);
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_line_has_the_predicted_downtime_and_the_reason),
		cmocka_unit_test(only_an_action_that_is_known_to_run_has_a_line),
		cmocka_unit_test(a_note_adds_a_line_and_hides_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
