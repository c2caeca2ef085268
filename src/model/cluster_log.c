/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/cluster_log.h"

#include <ctype.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/intern.h"
#include "base/secret.h"

/* What Pacemaker puts in front of a name and behind it, where a hyphen else belongs to a longer name. */
static const char *const prefixes[] = {
	"fail-count-",  "last-failure-", "cli-ban-", "cli-prefer-",
	"cli-standby-", "master-",       "#health-",
};
static const char *const suffixes[] = { "-on-", "-role-", "-instance_attributes",
					"-meta_attributes" };

static bool begins_name(const char *line, size_t at)
{
	if (at == 0)
		return true;
	unsigned char c = (unsigned char)line[at - 1];
	if (c != '-')
		return !isalnum(c) && c != '_';
	for (size_t i = 0; i < ARRAY_SIZE(prefixes); i++) {
		size_t len = strlen(prefixes[i]);
		if (at >= len && memcmp(line + at - len, prefixes[i], len) == 0)
			return true;
	}
	return false;
}

static bool ends_name(const char *rest, size_t len)
{
	if (len == 0)
		return true;
	unsigned char c = (unsigned char)rest[0];
	if (c != '-')
		return !isalnum(c);
	if (len == 1 || !isalnum((unsigned char)rest[1]))
		return true;
	for (size_t i = 0; i < ARRAY_SIZE(suffixes); i++) {
		size_t n = strlen(suffixes[i]);
		if (len >= n && memcmp(rest, suffixes[i], n) == 0)
			return true;
	}
	return false;
}

bool log_names(const char *line, size_t len, const char *name)
{
	size_t n = strlen(name);
	size_t at = 0;
	while (n > 0 && at + n <= len) {
		const char *found = memmem(line + at, len - at, name, n);
		if (found == NULL)
			return false;
		at = (size_t)(found - line);
		if (begins_name(line, at) && ends_name(line + at + n, len - at - n))
			return true;
		at++;
	}
	return false;
}

bool log_is_cib(const char *line, size_t len)
{
	static const char *const marks[] = {
		"(cib_perform_op)", "(cib_process_", "(xml_patch_version_check)",
		"info: ++ ",        "info: -- ",     "info: +  ",
		"info: -  ",
	};
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		if (memmem(line, len, marks[i], strlen(marks[i])) != NULL)
			return true;
	}
	return false;
}

const char *log_plain(const char *text, size_t len, struct intern *intern)
{
	struct bytes masked = { 0 };
	if (text == NULL)
		return NULL;
	secret_mask_part(&masked, text, len, text, len);
	const char *plain = intern_bytes(intern, masked.data, masked.len);
	bytes_done(&masked);
	return plain;
}
