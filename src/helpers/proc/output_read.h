/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the output of programs, and small files. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/bytes.h"
#include "base/vec.h"
#include "model/statement.h"

struct arena;

/* Between the words of a file in /proc, after output_read_text(). */
#define OUTPUT_WORD_END "\032"

/* Runs a program and appends its standard output to `out`, NUL-terminated; drops its standard error. `argv` ends with NULL.
 * False if the program did not run or failed. */
bool output_run(const char *const *argv, struct bytes *out);

/* The same with its standard error. */
bool output_run_merged(const char *const *argv, struct bytes *out);

/* output_run() in steps, for a program that may take long. */
struct output_job {
	pid_t pid; /* 0: none is running */
	int fd;
	struct bytes text;
	bool is_complete;
};

bool output_begin(struct output_job *job, const char *const *argv);

/* Reads until the output ends, and returns true, or until a monotonic deadline; 0: none. */
bool output_continue(struct output_job *job, int64_t deadline_ms);

/* Kills the program unless its output is complete, and appends that to `out`, which may be NULL. */
bool output_end(struct output_job *job, struct bytes *out);

/* Waits for the rest of the output as output_run() does, and ends the job. */
bool output_finish(struct output_job *job, struct bytes *out);

/* Gives all programs that are run from now on this much time together: later ones are killed, or not started. 0 ends the limit. */
void output_limit_programs(int64_t limit_ms);
bool output_programs_are_late(void);

/* Appends up to `most` bytes of a file, the last ones if it has more. False if it cannot be read. */
bool output_read_tail(const char *path, size_t most, struct bytes *out);

/* The output of a program, and the text of a small file of /proc, /sys or /etc; "" if there is none. */
char *output_run_text(struct arena *arena, const char *const *argv);
char *output_read_text(struct arena *arena, const char *path);

/* Returns the value after a word in a text, up to the next blank or separator; NULL: the word is not there. */
const char *output_find_value(struct arena *arena, const char *text, const char *word);

/* Returns the next line of a text, which is cut there; NULL: there is none. */
char *output_next_line(char **text);

/* For lists of const char *: appends the paths that match a pattern, which can have braces; compares
 * two items; and moves a list into the arena. */
void output_glob(const char *pattern, struct arena *arena, struct vec *out);
int output_by_text(const void *a, const void *b);
struct names output_give_names(struct vec *list, struct arena *arena);
