/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Hides and splits command-line arguments, so that a health check such as `pgrep haproxy` never
 * matches one of holter's processes. */

#include "base/hidden_args.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"

#define SPLIT_OPTION "--split"
#define SEPARATOR    '_'
#define RUN_MAX      2

#define UNIT_TYPES ".service|.socket|.scope|.slice|.target|.timer|.mount|.automount|.path|.swap"

#define COPY_PIECE ((size_t)1 << 24)

char **hidden_args_erase(char **argv, int first)
{
	static struct arena *volatile arena; /* the reference that leak checkers look for */
	struct vec copy = { 0 };
	arena = arena_new();
	for (int i = 0; argv[i] != NULL; i++) {
		VEC_PUSH(&copy, char *, arena_strdup(arena, argv[i]));
		if (i >= first)
			memset(argv[i], 0, strlen(argv[i]));
	}
	VEC_PUSH(&copy, char *, NULL);
	return vec_give(&copy, sizeof(char *), arena);
}

/* The number of letters and digits in a row after `c`, which follows `run` of them. */
static int hidden_args_extend_run(int run, char c)
{
	return ascii_is_alnum(c) ? run % RUN_MAX + 1 : 0;
}

static const char *hidden_args_split_word(const char *word, struct arena *arena)
{
	char *const split = arena_alloc(arena, 2 * strlen(word) + 1);
	char *out = split;
	for (int run = 0; *word != '\0'; run = hidden_args_extend_run(run, *word++)) {
		if (run == RUN_MAX && (ascii_is_alnum(*word) || *word == SEPARATOR))
			*out++ = SEPARATOR;
		*out++ = *word;
	}
	*out = '\0';
	return split;
}

const char *const *hidden_args_split(const char *const *arguments, struct arena *arena)
{
	struct vec words = { 0 };
	VEC_PUSH(&words, const char *, SPLIT_OPTION);
	for (; *arguments != NULL; arguments++)
		VEC_PUSH(&words, const char *, hidden_args_split_word(*arguments, arena));
	VEC_PUSH(&words, const char *, NULL);
	return vec_give(&words, sizeof(const char *), arena);
}

static void hidden_args_join_word(char *word)
{
	char *out = word;
	for (int run = 0; *word != '\0'; run = hidden_args_extend_run(run, *word++)) {
		if (run != RUN_MAX || *word != SEPARATOR)
			*out++ = *word;
	}
	*out = '\0';
}

int hidden_args_join(int argc, char **argv)
{
	if (argc < 2 || strcmp(argv[1], SPLIT_OPTION) != 0)
		return argc;
	for (int i = 2; i < argc; i++) {
		hidden_args_join_word(argv[i]);
		argv[i - 1] = argv[i];
	}
	argv[argc - 1] = NULL;
	return argc - 1;
}

void hidden_args_append_word(struct bytes *line, const char *word)
{
	bytes_append_string(line, word[0] == '\0' ? " ''" : " ");
	for (int run = 0; *word != '\0'; run = hidden_args_extend_run(run, *word++)) {
		if (run == RUN_MAX && ascii_is_alnum(*word))
			bytes_append_string(line, "\"\"");
		if (ascii_is_alnum(*word) || strchr("@_+:,./-", *word) != NULL ||
		    (unsigned char)*word > 0x7f)
			bytes_append(line, word, 1);
		else if ((unsigned char)*word < ' ')
			bytes_printf(line, "'%c'", *word);
		else
			bytes_printf(line, "\\%c", *word);
	}
}

bool hidden_args_is_neutral(const char *word)
{
	return same_text(strrchr(word, '/'), "/holter") ||
	       text_is_choice("holter-service-ask|network|holter-cib-watch", word);
}

static bool hidden_args_has_type(const char *unit)
{
	return text_is_choice(UNIT_TYPES, text_or(strrchr(unit, '.'), ""));
}

const char *hidden_args_match_unit(const char *unit, struct arena *arena)
{
	if (strchr(unit, '[') != NULL)
		return unit;
	const bool has_type = hidden_args_has_type(unit);
	const char *end = has_type ? strrchr(unit, '.') : unit + strlen(unit);
	struct bytes pattern = { 0 };
	int run = 0;
	for (const char *c = unit; c < end; c++) {
		run = ascii_is_alnum(*c) ? run % (RUN_MAX + 1) + 1 : 0;
		bytes_printf(&pattern, run > RUN_MAX ? "[%c]" : "%c", *c);
	}
	/* systemd completes a name, but not a pattern. Before 229, it needs a literal type. */
	bytes_append_string(&pattern, has_type || strpbrk(unit, "*?") != NULL ? end : ".service");
	return arena_take(arena, &pattern);
}

const char *hidden_args_select_unit(const char *unit, struct arena *arena)
{
	return arena_printf(arena, "--unit=%s", hidden_args_match_unit(unit, arena));
}

const char *hidden_args_locate_unit(const char *unit, struct arena *arena)
{
	struct bytes path = { 0 };
	bytes_append_string(&path, "/org/freedesktop/systemd1/unit/");
	if (!hidden_args_has_type(unit))
		unit = arena_printf(arena, "%s.service", unit);
	for (; *unit != '\0'; unit++)
		bytes_printf(&path, "_%02x", (unsigned char)*unit);
	return arena_take(arena, &path);
}

/* One line without an exclamation mark, for csh. */
static const char wrapper_script[] =
	"p=; until [ \"$1\" = -c ]; do p=\"$p $1\"; shift; done; "
	"s=$2; n=${3-sh}; shift $(($# < 3 ? 2 : 3)); i=0; a=; "
	"for w; do i=$((i + 1)); export \"holter_$i=$w\"; a=\"$a \\\"\\$holter_$i\\\"\"; done; "
	"export \"holter_script=set --$a; $s\"; exec $p -c \"eval \\\"\\$holter_script\\\"\" "
	"\"$n\"";

const char *const hidden_args_wrapper[] = { "sh", "-c", wrapper_script, "holter-wrapper", NULL };

bool hidden_args_is_script(const char *const *argv)
{
	return same_text(argv[0], "sh") && same_text(argv[1], "-c") && argv[2] != NULL;
}

const char *const *hidden_args_wrap(const char *const *argv, struct arena *arena)
{
	if (!hidden_args_is_script(argv))
		return argv;
	return program_join_arguments(hidden_args_wrapper, ARRAY_SIZE(hidden_args_wrapper) - 1,
				      argv, arena);
}

const char *const *hidden_args_split_script(const char *const *argv, struct arena *arena)
{
	struct bytes script = { 0 };
	bytes_append_string(&script, "set --");
	hidden_args_append_word(&script, argv[2]);
	for (size_t i = 4; argv[i] != NULL; i++)
		hidden_args_append_word(&script, argv[i]);
	bytes_append_string(&script, "; eval \"shift; $1\"");
	const char *const words[] = { "sh", "-c", arena_take(arena, &script), argv[3], NULL };
	return arena_copy(arena, words, ARRAY_SIZE(words), sizeof(*words));
}

const char *hidden_args_copy_program(const char *path, struct arena *arena)
{
	const int original = open(path, O_RDONLY | O_CLOEXEC);
	if (original == -1)
		return path;
	/* It stays open across exec, so that a script's interpreter can read it. */
	const int copy = memfd_create("holter", 0);
	ssize_t count = copy == -1 ? -1 : 1;
	while (count > 0)
		count = sendfile(copy, original, NULL, COPY_PIECE);
	close(original);
	if (count == 0)
		return arena_printf(arena, "/proc/self/fd/%d", copy);
	if (copy != -1)
		close(copy);
	return path;
}
