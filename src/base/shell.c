/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/shell.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"

static bool shell_is_clean(const char *const *words, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (words[i] == NULL || !text_is_clean(words[i]))
			return false;
	}
	return true;
}

/* A node without a known name goes by its corosync id, and ssh would take "1" for the address 0.0.0.1. */
static bool shell_is_host(const char *host)
{
	return shell_is_clean(&host, 1) && host_check(host, strlen(host), NULL) &&
	       host[strspn(host, "0123456789")] != '\0';
}

const char *shell_command_on(struct arena *arena, const char *host, const char *const *words,
			     size_t count)
{
	if (!shell_is_host(host) || !shell_is_clean(words, count))
		return NULL;
	struct bytes line = { 0 };
	bytes_append_string(&line, "ssh ");
	bytes_append_quoted(&line, host);
	if (count > 0) {
		bytes_append_string(&line, " ");
		bytes_append_remote(&line, words, count);
	}
	return arena_take(arena, &line);
}

const char *shell_command(struct arena *arena, const char *const *words, size_t count)
{
	if (count > 1 && same_text(words[0], "ssh"))
		return shell_command_on(arena, words[1], words + 2, count - 2);
	if (!shell_is_clean(words, count))
		return NULL;
	struct bytes line = { 0 };
	for (size_t i = 0; i < count; i++) {
		bytes_append_string(&line, i == 0 ? "" : " ");
		bytes_append_quoted(&line, words[i]);
	}
	return arena_take(arena, &line);
}
