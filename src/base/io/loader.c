/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the shell script that uploads and starts the node reader, and interprets its failures. */

#include "base/io/loader.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/program.h"
#include "base/session_wire.h"

/* Exit statuses of the scripts. */
enum {
	EXIT_INSTALLED = 80,
	EXIT_SUDO_NOEXEC = 81,
	EXIT_NO_DIRECTORY = 82,
	EXIT_NO_SPACE = 83,
	EXIT_TIMED_OUT = 124,
	EXIT_CANNOT_RUN = 126,
};

/* For csh, the scripts have no newline and no exclamation mark. */
/* clang-format off */

/* sudo turns "%%" into "%", so a shell that echoes the script does not seem to prompt. */
#define PROMPT_PREFIX "holter-password-%"

#define READ_ARGUMENTS "r=$1; t=$2; shift 2; "
#define FIND_PACKAGE "for d; do [ -x \"$d/holter-service-ask\" ] && exit 80; done; "
#define READ_SIZE \
	"m=$(uname -m); printf '%s\\n%s' ${#m} \"$m\"; " \
	"n=$(timeout $t sh -c 'read n && echo $n') || exit; cd /; "
/* No exec: ssh would report a crash like a lost connection. */
#define RUN_ROOT_SCRIPT " sh -c \"$r\" holter-reader $n $t; exit"

/* Arguments: the root script, the timeout, and the package's directories. */
static const char *const login_scripts[] = {
	[LOADER_TRIES_SUDO] = READ_ARGUMENTS FIND_PACKAGE READ_SIZE
		/* sudo mails a refused command to root, but not a refused listing. */
		"s=; [ \"$(id -u)\" = 0 ] || { s='sudo -n'; $s -l sh >/dev/null </dev/null || exit; }; "
		"$s" RUN_ROOT_SCRIPT,
	[LOADER_AVOIDS_SUDO] = READ_ARGUMENTS FIND_PACKAGE READ_SIZE "exit 1",
	[LOADER_HAS_PASSWORD] = READ_ARGUMENTS READ_SIZE
		"sh -c 'exec sudo -S -p " PROMPT_PREFIX "%$$: \"$@\"' sh" RUN_ROOT_SCRIPT,
};

/* Arguments: the image's size, and the timeout. The file has a name only while it is empty, and
 * nothing that happens to the connection can end the script during that time. */
static const char root_script[] =
	"echo 0; env true || exit 81; "
	"p=/proc/self/fd/3; e=82; trap \"\" HUP INT PIPE TERM; "
	"for d in /run /dev/shm /tmp /var/tmp /root; do "
		/* In any other directory, a user could swap the file before it is opened. */
		"case $(stat -Lc %u:%a $d) in 0:1777|0:?[015][015]) ;; *) continue;; esac; "
		"f=$(mktemp $d/holter.XXXXXXXX) || continue; "
		"exec 3<$f; rm -f $f; "
		/* The test fails on a noexec mount. */
		"chmod 700 $p && [ -x $p ] || continue; "
		/* The image can be read only once, so zeros show whether it fits. */
		"e=83; head -c $1 /dev/zero >$p && e=0 && break; "
	"done 2>/dev/null; "
	"trap - HUP INT PIPE TERM; [ $e = 0 ] || exit $e; "
	"timeout $2 head -c $1 >$p && [ $(wc -c <$p) = $1 ] && exec $p " SESSION_HELPER " $2";

/* clang-format on */

const char *const *loader_argv(enum loader_sudo sudo, const char *const *directories, int silence_s,
			       struct arena *arena)
{
	const char *timeout = arena_printf(arena, "%d", silence_s);
	const char *const words[] = { "sh",        "-c",   login_scripts[sudo], "holter-loader",
				      root_script, timeout };
	return program_join_arguments(words, ARRAY_SIZE(words), directories, arena);
}

unsigned loader_count_prompts(const char *errors, int64_t *pid)
{
	unsigned count = 0;
	while ((errors = strstr(errors, PROMPT_PREFIX)) != NULL) {
		errors += strlen(PROMPT_PREFIX);
		const size_t digits = strspn(errors, "0123456789");
		count += errors[digits] == ':' && num_i64_bytes(errors, digits, 2, INT32_MAX, pid);
	}
	return count;
}

bool loader_is_forbidden(const char *errors)
{
	return strstr(errors, " is not allowed to ") != NULL ||
	       strstr(errors, " is not in the sudoers file") != NULL ||
	       strstr(errors, "I'm afraid I can't do that") != NULL; /* sudo-rs */
}

static enum reader_state loader_root_verdict(const struct outcome *outcome)
{
	const bool is_denied = strstr(outcome->stderr_text, "Permission denied") != NULL ||
			       strstr(outcome->stderr_text, "not permitted") != NULL;
	switch (outcome->exit_status) {
	case EXIT_SUDO_NOEXEC: return READER_SUDO_NOEXEC;
	case EXIT_NO_DIRECTORY: return READER_EXEC_DENIED;
	case EXIT_NO_SPACE: return READER_NO_SPACE;
	case EXIT_CANNOT_RUN: return is_denied ? READER_EXEC_DENIED : READER_FAILED;
	default: return READER_FAILED;
	}
}

enum reader_state loader_verdict(enum loader_stage stage, const struct outcome *outcome)
{
	if (outcome->lacks_session)
		return READER_NO_SESSION;
	if (outcome->transport != TRANSPORT_OK || outcome->exit_status == EXIT_TIMED_OUT)
		return READER_FAILED;
	if (stage == LOADER_LOGIN && outcome->exit_status == EXIT_INSTALLED)
		return READER_INSTALLED;
	if (stage == LOADER_SUDO && strstr(outcome->stderr_text, "must have a tty") != NULL)
		return READER_SUDO_TTY;
	if (stage == LOADER_SUDO)
		return READER_NO_SUDO;
	return stage == LOADER_ROOT ? loader_root_verdict(outcome) : READER_FAILED;
}
