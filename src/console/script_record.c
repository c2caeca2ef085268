/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/action_dialog.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/script.h"
#include "actions/request.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/files/whole_file.h"
#include "base/text.h"
#include "base/user.h"
#include "collectors/source.h"
#include "console/export.h"
#include "console/palette_line.h"
#include "console/screen_state.h"
#include "engine/engine.h"
#include "engine/simulation.h"

/* Whoever reads it should run it. */
#define SCRIPT_MODE 0700

/* A rehearsal keeps its own, for its end. */
static struct bytes *text_of(struct console_script *script)
{
	const struct simulation *simulation = script->simulation;
	return simulation != NULL && simulation->script != NULL ? simulation->script
								: &script->text;
}

void console_script_add(struct console_script *script, const struct engine *engine,
			const struct step *step)
{
	struct arena *arena = arena_new();
	struct script_target target = { 0 };
	bool socket = step->kind == STEP_SOCKET;
	const struct source *source =
		engine_source(engine, socket ? SECTION_HAPROXY : SECTION_PACEMAKER,
			      socket ? step->instance : NULL);
	if (source != NULL)
		target.host = source->host;
	if (source != NULL && socket &&
	    (source->kind == SOURCE_UNIX || source->kind == SOURCE_TCP ||
	     source->kind == SOURCE_SSH))
		target.socket = source_socket_address(source, arena);
	const struct equivalents in = action_equivalents(engine);
	const struct step shown = equivalent_step(&in, step, arena);
	script_add(text_of(script), &shown, &target);
	arena_free(arena);
}

static void write_script(struct console_script *script, const struct world *world, FILE *out)
{
	const struct simulation *simulation = script->simulation;
	char time[CLOCK_RFC3339_SIZE];
	char name[256];
	fprintf(out, "#!/bin/sh\n# %s by %s, saved at %s.\nset -e\n\n%s",
		simulation == NULL ? "Actions,"
		: simulation->script != NULL
			? "Actions rehearsed on a copy, as commands for the real cluster,"
			: "Actions in a demo,",
		text_clean(user_name(), name, sizeof(name)),
		clock_rfc3339(world->now_ms + world->held_for_ms, time, sizeof(time)),
		text_of(script)->data);
}

static bool save(struct console_script *script, struct screen *screen, const struct world *world,
		 const char *word, enum whole_file_end how, struct error *err)
{
	struct arena *arena = arena_new();
	struct whole_file file;
	bool ok = export_begin_file(&file, "write", word, how == WHOLE_FILE_REPLACE, arena, err);
	if (ok) {
		write_script(script, world, file.out);
		ok = whole_file_end(&file, SCRIPT_MODE, how, err);
	}
	if (ok)
		screen_message(screen, "saved as %s", file.path);
	arena_free(arena);
	return ok;
}

static bool run(struct console_script *script, struct screen *screen, const struct world *world,
		size_t count, const char *const *arguments, enum whole_file_end how,
		struct error *err)
{
	if (count == 0)
		return error_set(err, "missing file name");
	if (text_of(script)->len == 0)
		return error_set(err, "no actions to save yet");
	return save(script, screen, world, arguments[0], how, err);
}

static bool run_write(void *user, struct screen *screen, const struct world *world, size_t count,
		      const char *const *arguments, struct error *err)
{
	return run(user, screen, world, count, arguments, WHOLE_FILE_NEW, err);
}

static bool run_write_over(void *user, struct screen *screen, const struct world *world,
			   size_t count, const char *const *arguments, struct error *err)
{
	return run(user, screen, world, count, arguments, WHOLE_FILE_REPLACE, err);
}

static const struct palette_verb verbs[] = {
	{ .name = "write",
	  .arguments = { PALETTE_FILE },
	  .help = "Save this session's actions as a script: write FILE",
	  .run = run_write },
	{ .name = "write!",
	  .arguments = { PALETTE_FILE },
	  .help = "Like write, but overwrite an existing file: write! FILE",
	  .run = run_write_over },
};

const struct palette_verb *console_script_verbs(size_t *count)
{
	*count = ARRAY_SIZE(verbs);
	return verbs;
}
