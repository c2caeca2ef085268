/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* holter-judge: runs `holter serve` over a tape on the fake clock, and prints its verdicts and
 * notifications. Only the loop, the HTTP server and the outside world are replaced. */

#include <errno.h>
#include <ftw.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/files/owned.h"
#include "base/io/main_loop.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "cli/serve/server.h"
#include "engine/fleet.h"
#include "engine/stored/recordings.h"
#include "engine/stored/state.h"
#include "support/fake_clock.h"
#include "tapes/player.h"
#include "tapes/question.h"
#include "tapes/verdicts.h"

#define USAGE \
	"usage: holter-judge [--headlines|--incidents|--problems] [--requests] TAPE [OPTION]...\n"

#define LOOK_MS 100

int holter_main(int argc, char **argv);
__typeof__(fleet_new) __real_fleet_new, __wrap_fleet_new;
__typeof__(main_loop_run) __wrap_main_loop_run;
__typeof__(recordings_find) __wrap_recordings_find;
__typeof__(server_new) __wrap_server_new;
__typeof__(server_free) __wrap_server_free;
__typeof__(server_tick) __wrap_server_tick;
__typeof__(server_url) __wrap_server_url;

static struct {
	struct tape tape;
	struct clock_fake clock;
	struct verdicts verdicts;
	bool shows_requests;
	char *home; /* has the configuration and the state */
	size_t next_file;
	struct fleet *fleet;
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
		if (!owned_make_folders(path, &err) ||
		    !state_write_text(path, file->content.data, file->content.len, &err))
			die("%s", err.text);
	}
}

void __wrap_main_loop_run(struct main_loop *loop)
{
	bool is_settled = false;
	while (clock_mono_ms() + LOOK_MS <= judge.tape.ended_ms) {
		fake_clock_advance(&judge.clock, loop->io, LOOK_MS);
		judge_write_due_files();
		is_settled = is_settled || fleet_is_settled(judge.fleet);
		const struct world world = fleet_world(judge.fleet);
		if (is_settled)
			verdicts_look(&judge.verdicts, &world);
	}
}

struct fleet *__wrap_fleet_new(struct io *io, const struct settings *settings,
			       const struct simulation *simulation,
			       const struct engine_options *options)
{
	judge.fleet = __real_fleet_new(io, settings, simulation, options);
	return judge.fleet;
}

/* Only children read the recording, and their output is on the tape. */
const char *__wrap_recordings_find(UNUSED const struct settings *settings,
				   UNUSED const char *cluster, UNUSED struct arena *arena,
				   struct error *err)
{
	VEC_FOREACH (const struct tape_call, call, &judge.tape.calls) {
		if (question_runs_holter(&call->request, "report"))
			return judge.home;
	}
	return error_null(err, "the taped holter had no recording");
}

struct server *__wrap_server_new(UNUSED qb_loop_t *loop,
				 UNUSED const struct server_options *options,
				 UNUSED struct error *err)
{
	return arena_alloc(judge.tape.arena, 1);
}

void __wrap_server_free(UNUSED struct server *server)
{
}

void __wrap_server_tick(UNUSED struct server *server)
{
}

const char *__wrap_server_url(UNUSED const struct server *server)
{
	return "a tape";
}

static void judge_notify(const char *input, size_t len)
{
	verdicts_notify(&judge.verdicts, input, len);
}

static void judge_make_home(void)
{
	static const char *const variables[] = { "XDG_CONFIG_HOME", "XDG_STATE_HOME" };
	struct arena *arena = judge.tape.arena;
	judge.home =
		arena_printf(arena, "%s/holter-judge-XXXXXX", text_or(getenv("TMPDIR"), "/tmp"));
	if (mkdtemp(judge.home) == NULL)
		die("cannot create %s: %s", judge.home, strerror(errno));
	for (size_t i = 0; i < ARRAY_SIZE(variables); i++)
		setenv(variables[i], arena_printf(arena, "%s/%s", judge.home, variables[i]), true);
	judge_write_due_files();
}

static int judge_remove(const char *path, UNUSED const struct stat *info, UNUSED int flag,
			UNUSED struct FTW *place)
{
	return remove(path);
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
	/* holter's own output must not mix with the verdicts. */
	FILE *out = judge.verdicts.out = fdopen(dup(STDOUT_FILENO), "w");
	if (out == NULL || freopen("/dev/null", "w", stdout) == NULL)
		die("cannot redirect the output: %s", strerror(errno));
	judge.clock =
		(struct clock_fake){ judge.tape.began_ms * 1000, judge.tape.wall_ahead_ms * 1000 };
	clock_use_fake(&judge.clock);
	judge.verdicts.began_ms = clock_wall_ms();
	judge_make_home();
	player_begin(&judge.tape, judge_notify, judge.shows_requests ? out : NULL);
	const int status = judge_serve(options);
	player_end();
	nftw(judge.home, judge_remove, 8, FTW_DEPTH | FTW_PHYS);
	bytes_done(&judge.verdicts.last);
	return fclose(out) == 0 ? status : EXIT_FAILURE;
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
