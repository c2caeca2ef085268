/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a tool of the cluster's is run for a source: as it is, here or on the host that whoever starts the request
 * names; on the file of a cib: source. All collectors that run one ask here, so that another way to a machine is
 * one case more. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "base/io/request.h"
#include "base/sudo_command.h"
#include "collectors/source.h"

struct arena;

#define HAPROXY_HELPER "holter-haproxy-ask"

/* Fills in how to run `argv` (NULL-terminated, each an argument and no word of a shell's), which reads and
 * changes nothing. False with `err` where the source has no machine and no CIB to run it on. */
bool ask_tool(const struct source *source, const char *const *argv, struct arena *arena,
	      struct request *request, struct error *err);

/* Returns a journalctl command with patterns for its units (base/hidden_args.h), unless sudo or a
 * command of the user's runs it, whose rule may spell them out. */
const char *const *ask_hide_units(const struct source *source, const char *const *argv,
				  struct arena *arena);

/* A command that may need rights: by `sudo -n` where the source's tools are run so. contrib/sudoers has what may come. */
const char *const *ask_with_rights(const struct source *source, const char *const *argv,
				   struct arena *arena);

/* Fills in such a command that only reads. A sent reader takes the place of sudo, but never of a
 * run without it: that is how holter learns whether actions and printed commands need sudo. */
void ask_read(const struct source *source, const char *const *argv, struct arena *arena,
	      struct request *request);

/* For a request that reads the cluster's files or logs on another host. It runs in the sent reader,
 * or else with sudo if that is unrestricted and the login is not in the group haclient. */
void ask_as_root(struct request *request, struct arena *arena);

/* Where an installation puts helpers. */
#define ASK_HELPER_DIRECTORIES \
	HOLTER_LIBEXECDIR, "/usr/local/libexec/holter", "/usr/libexec/holter", "/usr/lib/holter"

/* The same, with NULL at the end. */
extern const char *const ask_helper_directories[];

/* Whether the login may run anything without a password. sudo mails a refused command to root,
 * but not a refused listing. */
#define ASK_IS_SUDOER "{ " SUDO_FULL " -l sh && sudo -n sh -c :; } >/dev/null 2>&1 </dev/null"

/* Whether the login can run a tool of corosync's without being refused, which corosync logs as two
 * errors. As in helpers/corosync_access.h; a corosync without its socket refuses nobody. */
#define ASK_COROSYNC_MAY_ADMIT \
	"{ [ \"$(id -u)\" = 0 ] || [ \"$(id -gn)\" = haclient ] || " \
	"grep -qrs uidgid /etc/corosync/corosync.conf /etc/corosync/uidgid.d || " \
	"[ -z \"$(grep -E \"[@/]cmap\" /proc/net/unix)\" ]; }"

/* ask_with_rights() for a corosync tool. Without sudo, it fails as denied instead of running a tool
 * that corosync would refuse. */
const char *const *ask_corosync(const struct source *source, const char *const *argv,
				struct arena *arena);

/* The beginning of a script of sh's. It makes a private directory, `$d`, which is removed however
 * the script ends; one that was killed leaves it, and the next takes it away. It is in memory where
 * there is such a place, since what tools write there may hold fencing passwords. The script is one
 * line, since csh takes no others in quotes. */
#define ASK_DIR_SCRIPT \
	"umask 077; b=${XDG_RUNTIME_DIR:-}; [ -w \"$b\" ] || b=/dev/shm; [ -w \"$b\" ] || " \
	"b=/tmp; " \
	"find \"$b\" -maxdepth 1 -name \"holter-tool-*\" -user \"$(id -u)\" -mmin +10 " \
	"-exec rm -rf {} + 2>/dev/null; " \
	"d=\"$b/holter-tool-$$\"; " \
	"trap 'trap \"\" HUP INT PIPE TERM; rm -rf \"$d\"' EXIT; " \
	"trap 'trap \"\" HUP INT PIPE TERM; rm -rf \"$d\"; exit 1' HUP INT PIPE TERM; " \
	"mkdir \"$d\" || exit 1; "

/* The same command for crm_simulate, which writes a copy of the whole CIB, and leaves it among the cluster's own files when
 * it is interrupted: that goes into a directory of its own. Not where it is run by sudo, which is to allow no shell. */
const char *const *ask_scheduler(const struct source *source, const char *const *argv,
				 struct arena *arena);

/* The same where the command lets something fail first. Pacemaker 3.0.0 leaves out of its XML what would be done then: a second
 * document follows, which has it, of the CIB as it was after the failure. */
const char *const *ask_scheduler_what_if(const struct source *source, const char *const *argv,
					 struct arena *arena);

/* Fills in how to run a helper with `count` arguments, which are borrowed. `helper` is a path, or
 * the name of one that is installed or sent. If it is neither, the exit status is 127. */
void ask_helper(const char *helper, const char *const *words, size_t count, struct arena *arena,
		struct request *request);

/* Fills in how to run holter-service-ask as a command or stream, with the lines of the source's subject; or how to read its saved output.
 * Returns the number of requests, as a collector does. */
size_t ask_service_helper(const struct source *source, enum request_kind kind, struct arena *arena,
			  struct request *request, struct error *err);

/* Lets the host's channel answer a command that is polled (base/channel_wire.h). `query` has the
 * worker's name and arguments, and is borrowed. */
void ask_by_channel(struct request *request, const char *const *query);

/* Whether the source is a HAProxy's socket: UNIX, TCP, or UNIX on a host over ssh. */
bool ask_is_socket(const struct source *source);

/* Fills in how to ask such a socket `line`, which ends with a newline and is borrowed: by the helper where the
 * source is asked by sudo. For a line that changes something, set the request's effect first. */
void ask_socket(const struct source *source, const char *line, struct arena *arena,
		struct request *request);

/* The same for a line that is sent again and again. */
void ask_poll_socket(const struct source *source, const char *line, struct arena *arena,
		     struct request *request);
