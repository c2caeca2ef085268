/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* holter-judge: runs `holter serve` over a tape on the fake clock, and prints its verdicts and
 * notifications. Only the loop, the HTTP server and the outside world are replaced. */

#include <stdlib.h>

#include "base/arena.h"
#include "base/files/owned.h"
#include "base/io/main_loop.h"
#include "base/mem.h"
#include "base/same.h"
#include "engine/stored/recordings.h"
#include "engine/stored/state.h"
#include "support/fake_clock.h"
#include "tapes/frames.h"
#include "tapes/headless.h"
#include "tapes/player.h"
#include "tapes/question.h"
#include "tapes/verdicts.h"

#define USAGE \
	"usage: holter-judge [--headlines|--incidents|--problems] [--requests]\n" \
	"         [--frames|--show-frames] TAPE [OPTION]...\n"

#define LOOK_MS 100

__typeof__(main_loop_run) __wrap_main_loop_run;
__typeof__(recordings_find) __wrap_recordings_find;

static struct {
	struct tape tape;
	struct clock_fake clock;
	struct verdicts verdicts;
	struct frames frames;
	bool shows_requests;
	const char *home; /* has the configuration and the state */
	size_t next_file;
} judge;

/* Other commands write these for `holter serve` to read. It writes the rest itself. */
static bool judge_is_input(const struct tape_file *file)
{
	return strstr(file->name, "/acknowledged-") != NULL ||
	       strstr(file->name, "/stopgaps-") != NULL;
}

static void judge_write_due_files(void)
{
	const struct tape_file *files = judge.tape.files.items;
	for (; judge.next_file < judge.tape.files.count; judge.next_file++) {
		const struct tape_file *file = &files[judge.next_file];
		if (file->content.ms > clock_mono_ms())
			return;
		if (!file->is_initial && !judge_is_input(file))
			continue;
		struct error err;
		const char *path = arena_printf(judge.tape.arena, "%s/%s", judge.home, file->name);
		if (!owned_make_dirs(path, &err) ||
		    !state_write_text(path, file->content.data, file->content.len, &err))
			die("%s", err.text);
	}
}

void __wrap_main_loop_run(struct main_loop *loop)
{
	while (clock_mono_ms() + LOOK_MS <= judge.tape.ended_ms) {
		fake_clock_advance(&judge.clock, loop->io, LOOK_MS);
		judge_write_due_files();
		struct world world;
		if (!headless_look(&world))
			continue;
		verdicts_look(&judge.verdicts, &world);
		frames_look(&judge.frames, &world);
	}
}

/* Only children read the recording, and their output is on the tape. */
const char *__wrap_recordings_find(UNUSED const struct settings *settings,
				   UNUSED const struct site_id *site, UNUSED struct arena *arena,
				   struct error *err)
{
	VEC_FOREACH (const struct tape_call, call, &judge.tape.calls) {
		if (question_runs_holter(&call->request, "report"))
			return judge.home;
	}
	return error_null(err, "the taped holter had no recording");
}

static void judge_notify(const char *input, size_t len)
{
	verdicts_notify(&judge.verdicts, input, len);
}

/* Runs the taped command with further options. */
static int judge_serve(char **options)
{
	struct arena *arena = judge.tape.arena;
	struct vec argv = { 0 };
	for (const char *const *word = judge.tape.argv; *word != NULL; word++)
		VEC_PUSH(&argv, char *, arena_strdup(arena, *word));
	VEC_PUSH(&argv, char *,
		 arena_printf(arena, "--config=%s/XDG_CONFIG_HOME/holter/holter.conf", judge.home));
	VEC_PUSH(&argv, char *, arena_printf(arena, "--recordings=%s", judge.home));
	VEC_PUSH(&argv, char *, arena_strdup(arena, "--on-problem=" PLAYER_NOTIFY));
	for (; *options != NULL; options++)
		VEC_PUSH(&argv, char *, *options);
	VEC_PUSH(&argv, char *, NULL);
	const int status = holter_main((int)argv.count - 1, argv.items);
	vec_done(&argv);
	return status;
}

static int judge_run(char **options)
{
	FILE *out = judge.verdicts.out = judge.frames.out = headless_take_output();
	judge.clock =
		(struct clock_fake){ judge.tape.began_ms * 1000, judge.tape.wall_ahead_ms * 1000 };
	clock_use_fake(&judge.clock);
	judge.verdicts.began_ms = clock_wall_ms();
	judge.home = headless_make_home(judge.tape.arena);
	judge_write_due_files();
	player_begin(&judge.tape, judge_notify, judge.shows_requests ? out : NULL);
	const int status = judge_serve(options);
	player_end();
	headless_remove_home(judge.home);
	bytes_done(&judge.verdicts.last);
	frames_done(&judge.frames);
	return fclose(out) == 0 && judge.frames.violated == 0 ? status : EXIT_FAILURE;
}

static bool judge_read_option(const char *word)
{
	if (same_text(word, "--headlines"))
		judge.verdicts.form = VERDICTS_HEADLINES;
	else if (same_text(word, "--incidents"))
		judge.verdicts.form = VERDICTS_INCIDENTS;
	else if (same_text(word, "--problems"))
		judge.verdicts.form = VERDICTS_PROBLEMS;
	else if (same_text(word, "--requests"))
		judge.shows_requests = true;
	else if (same_text(word, "--frames"))
		judge.frames.form = FRAMES_CHECK;
	else if (same_text(word, "--show-frames"))
		judge.frames.form = FRAMES_SHOW;
	else
		return false;
	return true;
}

int main(int argc, char **argv)
{
	int at = 1;
	while (at < argc && judge_read_option(argv[at]))
		at++;
	if (at == argc || argv[at][0] == '-') {
		fputs(USAGE, stderr);
		return EXIT_FAILURE;
	}
	struct error err;
	const bool ok = tape_read(&judge.tape, argv[at], &err) &&
			(same_text(judge.tape.argv[1], "serve") ||
			 error_set(&err, "%s is not a tape of holter serve", argv[at]));
	const int status = ok ? judge_run(argv + at + 1) : error_tell(&err, EXIT_FAILURE);
	tape_done(&judge.tape);
	return status;
}
