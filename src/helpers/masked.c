/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Copies a file or a command's output with passwords and other secrets masked. */

#include "helpers/masked.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/secret.h"
#include "base/text.h"
#include "helpers/proc/child.h"
#include "history/recording/cib.h"
#include "parsers/journal_lines.h"

#define BLOCK_BYTES ((size_t)1 << 20)

#define EXIT_NOT_FOUND 127

static int masked_fail(const char *what, const char *why)
{
	fprintf(stderr, "%s: %s\n", what, why);
	return EXIT_FAILURE;
}

static void masked_print(struct bytes *text, const char *identifier, FILE *out)
{
	struct bytes masked = { 0 };
	if (identifier != NULL)
		journal_lines_keep(text, identifier);
	secret_mask(&masked, text->data, text->len, NULL);
	if (masked.len > 0)
		fwrite(masked.data, 1, masked.len, out);
	bytes_done(&masked);
}

/* Masks blocks of whole lines, since a journal can be larger than memory. */
static void masked_copy_lines(FILE *in, const char *identifier, FILE *out)
{
	struct bytes block = { 0 };
	char *line = NULL;
	size_t size = 0;
	for (ssize_t len; !ferror(out) && (len = getline(&line, &size, in)) > 0;) {
		bytes_append(&block, line, (size_t)len);
		if (block.len >= BLOCK_BYTES) {
			masked_print(&block, identifier, out);
			bytes_reset(&block);
		}
	}
	if (block.len > 0)
		masked_print(&block, identifier, out);
	free(line);
	bytes_done(&block);
}

/* A CIB also has digests of its secrets. */
static void masked_copy_xml(FILE *in, FILE *out)
{
	struct bytes text = { 0 };
	struct bytes cib = { 0 };
	struct error err;
	char piece[BUFSIZ];
	while (!feof(in) && !ferror(in))
		bytes_append(&text, piece, fread(piece, 1, sizeof(piece), in));
	bool is_cib =
		text_has_prefix(text.data, "<cib ") && cib_redact(text.data, text.len, &cib, &err);
	masked_print(is_cib ? &cib : &text, NULL, out);
	bytes_done(&text);
	bytes_done(&cib);
}

/* Copies XML or lines of text, and closes `fd`. */
static void masked_copy(int fd, const char *identifier, FILE *out)
{
	FILE *in = fdopen(fd, "r");
	if (in == NULL) {
		close(fd);
		return;
	}
	int first = ungetc(getc(in), in);
	if (first == '<')
		masked_copy_xml(in, out);
	else if (first != EOF)
		masked_copy_lines(in, identifier, out);
	fclose(in);
}

/* Returns the child's process ID, or -1. */
static pid_t masked_start(char *const *argv, int *output, int errors)
{
	pid_t child = child_fork(CHILD_PIPE, output);
	if (child != 0)
		return child;
	/* sudo forwards signals only to this program. */
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	if (dup2(*output, STDOUT_FILENO) != -1 && dup2(errors, STDERR_FILENO) != -1)
		execvp(argv[0], argv);
	masked_fail(argv[0], strerror(errno));
	_exit(EXIT_NOT_FOUND);
}

int masked_run(char *const *argv, const char *identifier)
{
	int output;
	int status;
	/* A file cannot fill up and block the child while its standard output is being read. */
	int errors = memfd_create("stderr", MFD_CLOEXEC);
	if (errors == -1)
		return masked_fail(argv[0], strerror(errno));
	const pid_t child = masked_start(argv, &output, errors);
	if (child == -1) {
		close(errors);
		return masked_fail(argv[0], "cannot start it");
	}
	masked_copy(output, identifier, stdout);
	bool ended = waitpid(child, &status, 0) == child;
	lseek(errors, 0, SEEK_SET);
	masked_copy(errors, NULL, stderr);
	if (!ended)
		return masked_fail(argv[0], "cannot start it");
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* A partial first line may have lost the name that marks its value as a secret. */
static void masked_seek_line(FILE *in, off_t offset)
{
	fseeko(in, offset - 1, SEEK_SET);
	for (int c = 0; c != '\n' && c != EOF;)
		c = getc(in);
}

int masked_tail(const char *path, size_t most)
{
	struct stat info;
	int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd == -1)
		return masked_fail(path, strerror(errno));
	bool regular = fstat(fd, &info) == 0 && S_ISREG(info.st_mode) && info.st_nlink == 1;
	FILE *in = regular ? fdopen(fd, "r") : NULL;
	if (in == NULL) {
		close(fd);
		return masked_fail(path, "not a regular file with a single link");
	}
	if (info.st_size > (off_t)most)
		masked_seek_line(in, info.st_size - (off_t)most);
	masked_copy_lines(in, NULL, stdout);
	fclose(in);
	return EXIT_SUCCESS;
}
