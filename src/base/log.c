/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/log.h"

#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/error.h"
#include "base/text.h"

/* libqb cuts a line, with its time and level, at QB_LOG_MAX_LEN bytes, also within a character. */
#define TEXT_SIZE (QB_LOG_MAX_LEN - 64)

/* After renaming a log, logrotate creates the next one, and complains if it exists by then. */
#define CREATE_AFTER_MS 1000

static bool is_open;

static struct {
	char path[PATH_MAX]; /* without links; "": no regular file is open */
	int32_t target;
	struct stat opened;
	int64_t missing_ms; /* since when nothing has its name; monotonic; 0: something has */
} log_file;

/* Returns libqb's target, or a negative errno. */
static int32_t log_open_target(const char *path)
{
	const int32_t target = qb_log_file_open(path);
	if (target < 0)
		return target;
	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_DEBUG);
	qb_log_format_set(target, "%T %6p %b");
	qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
	return target;
}

/* The new file is no more readable than the old one was. */
static bool log_create_if_due(void)
{
	if (log_file.missing_ms == 0)
		log_file.missing_ms = clock_mono_ms();
	if (clock_mono_ms() - log_file.missing_ms < CREATE_AFTER_MS)
		return false;
	const int fd = open(log_file.path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	const gid_t group = log_file.opened.st_gid;
	struct stat created;
	/* A service's system call filter can forbid fchown(). */
	if (fd != -1 && fstat(fd, &created) == 0 &&
	    (created.st_gid == group || fchown(fd, (uid_t)-1, group) == 0))
		(void)fchmod(fd, log_file.opened.st_mode & 0666);
	return fd != -1 && close(fd) == 0;
}

/* Switches to the file that has the log's name now, unless that is a link or cannot be opened. */
static void log_follow_rotation(void)
{
	struct stat named;
	if (lstat(log_file.path, &named) == -1 &&
	    (!log_create_if_due() || lstat(log_file.path, &named) == -1))
		return;
	log_file.missing_ms = 0;
	if ((named.st_dev == log_file.opened.st_dev && named.st_ino == log_file.opened.st_ino) ||
	    !S_ISREG(named.st_mode) || named.st_nlink != 1)
		return;
	const int32_t target = log_open_target(log_file.path);
	if (target < 0)
		return;
	qb_log_file_close(log_file.target);
	log_file.target = target;
	log_file.opened = named;
}

void log_init(void)
{
	/* libqb would leak its tables. */
	if (is_open)
		return;
	is_open = true;
	qb_log_init("holter", LOG_USER, LOG_DEBUG);
	qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_FALSE);
}

void log_write(const char *function, const char *file, uint32_t number, uint8_t level,
	       const char *fmt, ...)
{
	char text[TEXT_SIZE];
	char clean[TEXT_SIZE];
	va_list args;
	struct qb_log_callsite *site = qb_log_callsite_get(function, file, "%s", level, number, 0);
	if (site == NULL || site->targets == 0)
		return;
	va_start(args, fmt);
	vsnprintf(text, sizeof(text), fmt, args);
	va_end(args);
	text_trim_partial(text);
	if (log_file.path[0] != '\0')
		log_follow_rotation();
	qb_log_real_(site, text_clean(text, clean, sizeof(clean)));
}

bool log_to_file(const char *path, struct error *err)
{
	log_file.target = log_open_target(path);
	if (log_file.target < 0)
		return error_set(err, "cannot open log file %s: %s", path,
				 strerror(-log_file.target));
	if (realpath(path, log_file.path) == NULL || stat(path, &log_file.opened) == -1 ||
	    !S_ISREG(log_file.opened.st_mode))
		log_file.path[0] = '\0';
	return true;
}

void log_to_errors(const char *file)
{
	qb_log_filter_ctl(QB_LOG_STDERR, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_ERR);
	qb_log_filter_ctl(QB_LOG_STDERR, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE_REGEX, file,
			  LOG_WARNING);
	qb_log_format_set(QB_LOG_STDERR, "holter: %b");
	qb_log_ctl(QB_LOG_STDERR, QB_LOG_CONF_ENABLED, QB_TRUE);
}

void log_done(void)
{
	qb_log_fini();
	is_open = false;
	log_file.path[0] = '\0';
}
