/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each program in bin/ and tools/ of the tarball that `scripts/package static` makes is this one. It needs no library, and starts the program
 * of its name in programs/ with the loader and the libraries of the tarball. Only the loader is told of these, and no variable: what
 * the program itself starts (ssh, sudo, a cluster's tools) finds this machine's libraries, as always. */

#include <errno.h>
#include <limits.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

/* As a shell ends that cannot start a program. */
#define EXIT_NOT_STARTED 127

/* A text for the life of the process. */
__attribute__((format(printf, 1, 2))) static char *text(const char *format, ...)
{
	char *out = NULL;
	va_list args;
	va_start(args, format);
	int len = vasprintf(&out, format, args);
	va_end(args);
	if (len == -1)
		exit(EXIT_NOT_STARTED);
	return out;
}

/* Cuts off the last part of a path. Returns that part. */
static const char *cut_last(char *path)
{
	char *slash = strrchr(path, '/');
	if (slash == NULL)
		return path;
	*slash = '\0';
	return slash + 1;
}

/* Restricts one of Pacemaker's tools to a saved CIB, or exits. A live daemon may be of another
 * version, and then hangs or crashes on its requests, so the tool cannot connect to anything. */
static void start_restrict_to_files(const char *name)
{
	struct sock_filter rules[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_connect, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ECONNREFUSED),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
	};
	const struct sock_fprog filter = { sizeof(rules) / sizeof(rules[0]), rules };
	const char *file = getenv("CIB_file");
	if (file == NULL || file[0] == '\0') {
		fprintf(stderr, "%s: not found (holter's own copy reads only a saved CIB)\n", name);
		exit(EXIT_NOT_STARTED);
	}
	if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == -1 ||
	    prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == -1) {
		fprintf(stderr, "%s: cannot install a seccomp filter: %s\n", name, strerror(errno));
		exit(EXIT_NOT_STARTED);
	}
}

int main(int argc, char **argv)
{
	char top[PATH_MAX];
	const char *started = (const char *)getauxval(AT_EXECFN);
	if (started == NULL || realpath(started, top) == NULL) {
		perror("holter: its own file is not found");
		return EXIT_NOT_STARTED;
	}
	setenv("HOLTER_STARTED_BY", top, 1);
	const char *name = cut_last(top);
	cut_last(top);
	if (strncmp(name, "holter", strlen("holter")) != 0) {
		start_restrict_to_files(name);
		/* Pacemaker's tools know one place for the schemas of a CIB; those of this machine may be of another version. */
		setenv("PCMK_schema_directory", text("%s/share/pacemaker", top), 1);
	}
	/* The empty entry stands for the usual places. */
	setenv("TERMINFO_DIRS", text(":%s/share/terminfo", top), 0);

	char *const before[] = {
		text("%s/lib/ld-linux-x86-64.so.2", top),
		"--inhibit-cache",
		"--library-path",
		text("%s/lib", top),
		"--argv0",
		argv[0],
		text("%s/programs/%s", top, name),
	};
	const size_t count = sizeof(before) / sizeof(before[0]);
	char **words = calloc(count + (size_t)argc, sizeof(*words));
	if (words == NULL)
		return EXIT_NOT_STARTED;
	memcpy(words, before, sizeof(before));
	memcpy(words + count, argv + 1, (size_t)argc * sizeof(*words)); /* with the NULL */
	execv(words[0], words);
	perror(words[0]);
	free(words);
	return EXIT_NOT_STARTED;
}
