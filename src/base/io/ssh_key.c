/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notices when a host presents another key, before it can get a stored password. */

#include "base/io/ssh_key.h"

#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/io/host_access.h"
#include "base/io/ssh_words.h"
#include "base/io/tty_prompt.h"
#include "base/log.h"
#include "base/same.h"
#include "base/text.h"

#define FINGERPRINT_MAX 256

static bool ssh_key_has_use(const struct host_access *access)
{
	return tty_prompt_is_enabled() || access->ssh.key != NULL;
}

bool ssh_key_is_wanted(const struct host_access *access)
{
	/* As root, ssh sets its groups for a KnownHostsCommand, and gives up if a container forbids
	 * that. The kernel checks the permission first, and then rejects this count. */
	return ssh_key_has_use(access) &&
	       (geteuid() != 0 || (syscall(SYS_setgroups, -1, NULL) == -1 && errno != EPERM));
}

/* As in "SHA256:...". Before the key exchange, ssh reports "NONE". */
static bool ssh_key_is_fingerprint(const char *text)
{
	return strchr(text, ':') != NULL;
}

static void ssh_key_compare(struct host_access *access, const struct ssh_settings *settings,
			    const char *key)
{
	/* Without both fingerprints, only known_hosts can vouch for the host. */
	if (!ssh_key_is_fingerprint(key) || !ssh_key_is_fingerprint(access->ssh.key)) {
		if (settings->trusts_any_key)
			host_access_note_new_key(access);
	} else if (!same_text(key, access->ssh.key)) {
		log_warning("ssh %s: the host key has changed to %s", access->host, key);
		host_access_note_new_key(access);
		/* A prompt that nobody has asked for would get the same password out of habit. */
		tty_prompt_set_window(0);
	}
}

void ssh_key_check(struct host_access *access, const struct ssh_settings *settings,
		   const char *control, bool is_logged_in)
{
	if (!ssh_key_has_use(access))
		return;
	struct arena *arena = arena_new();
	struct bytes file = { 0 };
	struct error err;
	whole_file_read(ssh_words_key_file(control, arena), FINGERPRINT_MAX, &file, &err);
	const char *line = text_or(arena_take(arena, &file), "");
	const char *key = arena_strndup(arena, line, strcspn(line, "\n"));
	if (access->ssh.key != NULL)
		ssh_key_compare(access, settings, key);
	if (is_logged_in || ssh_key_is_fingerprint(key))
		host_access_set_key(access, key);
	arena_free(arena);
}
