/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a password or key file, and refuses one that others can read. */

#include "config/secret.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"

const char *secret_read(const char *path, struct arena *arena, struct error *err)
{
	FILE *in = fopen(path, "re");
	if (in == NULL)
		return error_null(err, "%s: %s", path, strerror(errno));
	struct stat st;
	char line[512] = "";
	const char *secret = NULL;
	if (fstat(fileno(in), &st) == -1 || !S_ISREG(st.st_mode))
		error_set(err, "%s: not a regular file", path);
	else if ((st.st_mode & (S_IRWXG | S_IRWXO)) != 0)
		error_set(err, "%s: readable by other users; use chmod 600", path);
	else if (fgets(line, sizeof(line), in) == NULL)
		error_set(err, "%s: file is empty", path);
	else
		secret = arena_strndup(arena, line, strcspn(line, "\r\n"));
	explicit_bzero(line, sizeof(line));
	fclose(in);
	return secret;
}

bool secret_read_login(const char *path, struct arena *arena, const char **user,
		       const char **password, struct error *err)
{
	const char *line = secret_read(path, arena, err);
	if (line == NULL)
		return false;
	const char *colon = strchr(line, ':');
	if (colon == NULL || colon == line || colon[1] == '\0')
		return error_set(err, "%s: expected USER:PASSWORD on the first line", path);
	*user = arena_strndup(arena, line, (size_t)(colon - line));
	*password = colon + 1;
	return true;
}
