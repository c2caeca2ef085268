/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs commands of holter one after the other in one process, because valgrind takes a second to start. Before each command and after
 * the last one it forks a child that ends at once, for which cachegrind writes the instructions so far.
 *
 * usage: count LOG WORD... [-- WORD...]...
 * LOG gets a line for each child: its pid, and the exit status and the bytes of output of the command before it. Standard output must
 * be a file. */

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "actions/sandbox/baseline.h"
#include "base/mem.h"
#include "engine/fleet.h"
#include "growth/recorder_load.h"
#include "growth/rounds.h"

int holter_main(int argc, char **argv); /* main() of src/main.c */

/* The linker puts it in place of clock_mono_us(): work that has a time budget is always done whole, however busy the machine is. */
int64_t count_clock_us(void) __asm__("__wrap_clock_mono_us");

int64_t count_clock_us(void)
{
	return 1;
}

/* The same for fleet_new(): `job` would poll again each second, and so more often on a busy machine. */
struct fleet *count_fleet_new(struct io *io, const struct settings *settings,
			      const struct simulation *simulation,
			      const struct engine_options *options) __asm__("__wrap_fleet_new");
__typeof__(fleet_new) count_real_fleet_new __asm__("__real_fleet_new");

struct fleet *count_fleet_new(struct io *io, const struct settings *settings,
			      const struct simulation *simulation,
			      const struct engine_options *options)
{
	static struct engine_options patient;
	patient = *options;
	if (!patient.once)
		patient.interval_ms = (int64_t)3600 * 1000;
	return count_real_fleet_new(io, settings, simulation, &patient);
}

/* The same for baseline_is_fresh(): on a busy machine, a preview would copy the CIB again. */
bool count_is_fresh(const struct baseline *baseline) __asm__("__wrap_baseline_is_fresh");

bool count_is_fresh(const struct baseline *baseline)
{
	struct error ignored;
	return !baseline_has_failed(baseline, &ignored);
}

static void count_mark(FILE *log, int status)
{
	static off_t before;
	fflush(stdout);
	const off_t written = lseek(STDOUT_FILENO, 0, SEEK_END);
	const pid_t child = fork();
	if (child == 0)
		_exit(EXIT_SUCCESS);
	if (child == -1 || waitpid(child, NULL, 0) != child)
		die("count: cannot fork");
	fprintf(log, "%d %d %lld\n", (int)child, status, (long long)(written - before));
	fflush(log);
	before = written;
}

static int count_run(int argc, char **argv)
{
	if (strcmp(argv[1], "record") == 0)
		return recorder_load_run(argv + 2);
	argv[1] = rounds_select(argv[1]);
	return holter_main(argc, argv);
}

int main(int argc, char **argv)
{
	FILE *log = argc < 3 ? NULL : fopen(argv[1], "we");
	if (log == NULL)
		die("usage: count LOG WORD... [-- WORD...]...");
	count_mark(log, 0);
	/* The word before a command makes room for the program's name, and the one after it for NULL. */
	for (int first = 1, end; first < argc; first = end) {
		for (end = first + 1; end < argc && strcmp(argv[end], "--") != 0;)
			end++;
		argv[first] = argv[0];
		argv[end] = NULL;
		count_mark(log, count_run(end - first, argv + first));
	}
	return fclose(log) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
