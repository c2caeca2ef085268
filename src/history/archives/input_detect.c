/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects what an input path holds, such as a CIB, a log, an archive or a recording. */

#include "history/archives/input_detect.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/unpack.h"
#include "base/mem.h"
#include "history/archives/archive.h"
#include "history/archives/parts_found.h"
#include "history/recording/segments.h"

static struct detected input_detect_file(const char *path, const char *head, size_t len)
{
	struct part part;
	/* Also if it is damaged: opening it reports the damage. */
	if (unpack_detect(head, len) != NULL && archive_is_named(path))
		return detect_known(FILE_ARCHIVE);
	if (len > 0 && part_recognise(path, &part) && part.has_sections &&
	    memmem(head, len, "#==[", 4) != NULL)
		return detect_known(FILE_SUPPORTCONFIG);
	return detect_data(head, len);
}

bool input_detect(const char *path, struct detected *detected, struct error *err)
{
	struct stat st;
	if (stat(path, &st) == -1)
		return error_set(err, "cannot open %s: %s", path, strerror(errno));
	if (S_ISDIR(st.st_mode)) {
		char dir[PATH_MAX];
		*detected =
			detect_known(segments_find(path, dir) ? FILE_RECORDING : FILE_DIRECTORY);
		return true;
	}
	if (!S_ISREG(st.st_mode))
		return error_set(err, "cannot open %s: not a file or directory", path);
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	if (fd == -1)
		return error_set(err, "cannot read %s: %s", path, strerror(errno));
	char *head = xcalloc(1, DETECT_HEAD);
	const ssize_t len = read(fd, head, DETECT_HEAD);
	if (len == -1)
		error_set(err, "cannot read %s: %s", path, strerror(errno));
	else
		*detected = input_detect_file(path, head, (size_t)len);
	free(head);
	close(fd);
	return len != -1;
}
