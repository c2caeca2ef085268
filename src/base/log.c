/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/log.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/error.h"
#include "base/text.h"

/* libqb cuts a line, with its time and level, at QB_LOG_MAX_LEN bytes, also within a character. */
#define TEXT_SIZE (QB_LOG_MAX_LEN - 64)

static bool is_open;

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
	qb_log_real_(site, text_clean(text, clean, sizeof(clean)));
}

bool log_to_file(const char *path, struct error *err)
{
	int32_t target = qb_log_file_open(path);
	if (target < 0)
		return error_set(err, "cannot open log file %s: %s", path, strerror(-target));

	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_DEBUG);
	qb_log_format_set(target, "%T %6p %b");
	qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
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
}
