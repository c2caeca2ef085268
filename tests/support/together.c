/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All C tests in one program.
 *
 * `together FILE.c` runs the test of that source file, for `make check`.
 * `together JOBS NAME...` runs these tests, JOBS at a time, each in a process of its own. It prints
 * the names of those that fail, and exits with 1 if there are any. */

#include <dlfcn.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define JOBS_MOST 64
#define SKIPPED   77

struct running {
	pid_t pid; /* 0: nobody */
	const char *name;
};

/* The output of a test goes to standard error: standard output has only the names. */
static void run(const char *name)
{
	int (*test)(void) = (int (*)(void))dlsym(RTLD_DEFAULT, name);
	if (test == NULL) {
		fprintf(stderr, "there is no test %s\n", name);
		exit(EXIT_FAILURE);
	}
	dup2(STDERR_FILENO, STDOUT_FILENO);
	int status = test();
	/* valgrind replaces the exit status, so this is what distinguishes its reports. */
	if (status != 0 && status != SKIPPED)
		fprintf(stderr, "%s: assertions have failed\n", name);
	exit(status);
}

static bool begin(struct running *jobs, const char *name)
{
	while (jobs->pid != 0)
		jobs++;
	*jobs = (struct running){ .pid = fork(), .name = name };
	if (jobs->pid == 0)
		run(name);
	return jobs->pid > 0;
}

/* Waits until one of them has ended; false where it has failed. */
static bool wait_for_one(struct running *jobs)
{
	int status;
	pid_t ended = wait(&status);
	while (jobs->pid != ended)
		jobs++;
	jobs->pid = 0;
	if (status == 0 || (WIFEXITED(status) && WEXITSTATUS(status) == SKIPPED))
		return true;
	puts(jobs->name);
	return false;
}

int main(int argc, char **argv)
{
	if (argc == 2) {
		char *name = basename(argv[1]);
		name[strcspn(name, ".")] = '\0';
		run(name);
	}
	struct running jobs[JOBS_MOST] = { 0 };
	int most = argc < 2 ? 0 : atoi(argv[1]);
	if (most < 1) {
		fputs("usage: together FILE.c | JOBS NAME...\n", stderr);
		return 2;
	}
	if (most > JOBS_MOST)
		most = JOBS_MOST;
	bool well = true;
	int count = 0;
	setvbuf(stdout, NULL, _IONBF, 0);
	for (int i = 2; i < argc; i++, count++) {
		if (count == most) {
			well = wait_for_one(jobs) && well;
			count--;
		}
		if (!begin(jobs, argv[i])) {
			perror("fork");
			return 2;
		}
	}
	for (; count > 0; count--)
		well = wait_for_one(jobs) && well;
	return well ? 0 : 1;
}
