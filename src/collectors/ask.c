/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "collectors/ask.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/channel_wire.h"
#include "base/hidden_args.h"
#include "base/program.h"
#include "base/text.h"

#define HELPER_MISSING "echo \"$n: not found\" >&2; exit 127"

/* Does the job of holter-haproxy-ask with the host's own tools. In a socat address, punctuation
 * can start a program. One line, for csh. */
/* clang-format off */
#define SOCKET_BY_TOOLS \
	"l=$2; if command -v socat >/dev/null && [ -z \"$(printf %s \"$1\" | tr -d 'A-Za-z0-9/_.@-')\" ]; " \
		"then set -- socat -t60 - \"UNIX-CONNECT:$1,shut-none\"; " \
	"elif command -v ncat >/dev/null; then set -- ncat -U \"$1\"; " \
	"elif nc -h 2>&1 | grep -q -e -U; then set -- nc -U \"$1\"; " \
	"elif curl -V 2>&1 | grep -qw telnet; " \
		"then set -- curl -q -sS --noproxy '*' --unix-socket \"$1\" telnet://localhost; " \
	"else echo 'reading the socket with sudo needs socat, nc or holter-node' >&2; exit 127; fi; " \
	"s=\"" SUDO_FULL "\"; [ \"$(id -u)\" = 0 ] && s=; printf '%s\\n' \"$l\" | $s \"$@\""
/* clang-format on */

const char *const ask_helper_directories[] = { ASK_HELPER_DIRECTORIES, NULL };

static size_t count_words(const char *const *argv)
{
	size_t count = 0;
	while (argv[count] != NULL)
		count++;
	return count;
}

/* By the words that lead to the cluster's crm_mon. ssh makes one line of them, which a shell splits again. */
static const char *const *ask_on_the_way(const struct source *source, const char *const *argv,
					 struct arena *arena)
{
	size_t way = source_way(source);
	size_t count = count_words(argv);
	bool shell = source_goes_by(source, "ssh");
	const char **words = arena_array(arena, way + count + 1, sizeof(*words));
	memcpy(words, source->argv, way * sizeof(*words));
	for (size_t i = 0; i < count; i++) {
		struct bytes quoted = { 0 };
		if (shell)
			bytes_append_quoted(&quoted, argv[i]);
		words[way + i] = shell ? arena_strdup(arena, quoted.data) : argv[i];
		bytes_done(&quoted);
	}
	words[way + count] = NULL;
	return words;
}

const char *const *ask_with_rights(const struct source *source, const char *const *argv,
				   struct arena *arena)
{
	if (source_way(source) != SIZE_MAX)
		return ask_on_the_way(source, argv, arena);
	if (!source->sudo || !source_is_live(source))
		return argv;
	size_t count = count_words(argv);
	const char **words = arena_array(arena, count + 3, sizeof(*words));
	words[0] = "sudo";
	words[1] = "-n";
	memcpy(words + 2, argv, (count + 1) * sizeof(*words));
	return words;
}

void ask_read(const struct source *source, const char *const *argv, struct arena *arena,
	      struct request *request)
{
	request->kind = REQUEST_COMMAND;
	request->effect = EFFECT_READ;
	request->argv = ask_with_rights(source, argv, arena);
	request->needs_workdir = source->kind == SOURCE_EXEC;
	request->reader = source->sudo && source_is_live(source) ? argv : NULL;
}

bool ask_tool(const struct source *source, const char *const *argv, struct arena *arena,
	      struct request *request, struct error *err)
{
	ask_read(source, argv, arena, request);
	if (source_is_live(source) || source_way(source) != SIZE_MAX)
		return true;
	if (source->kind != SOURCE_CIB && source->no_cib != NULL)
		return error_set(err, "%s", source->no_cib);
	if (source->kind != SOURCE_CIB)
		return error_set(err, "cannot run %s for source '%s'", argv[0],
				 source_kind_name(source->kind));
	const char **env = arena_array(arena, 3, sizeof(*env));
	env[0] = arena_printf(arena, "CIB_file=%s", source->target);
	env[1] = "CIB_shadow="; /* a shadow CIB of the user's would go before it */
	request->env = env;
	return true;
}

const char *const *ask_hide_units(const struct source *source, const char *const *argv,
				  struct arena *arena)
{
	static const char option[] = "--unit=";
	const size_t count = count_words(argv);
	const char **words = arena_array(arena, count + 2, sizeof(*words));
	memcpy(words, argv, count * sizeof(*words));
	if (source->sudo || source_way(source) != SIZE_MAX)
		return words;
	for (size_t i = 0; i < count; i++) {
		if (text_has_prefix(words[i], option))
			words[i] = hidden_args_select_unit(words[i] + strlen(option), arena);
	}
	/* With patterns alone, journalctl fails if none matches. */
	words[count] = "--unit=holter-none";
	return words;
}

/* Runs a shell script with `argv` as its arguments. */
static const char *const *ask_script(const char *script, const char *const *argv,
				     struct arena *arena)
{
	size_t count = count_words(argv);
	const char **words = arena_array(arena, count + 5, sizeof(*words));
	words[0] = "sh";
	words[1] = "-c";
	words[2] = script;
	words[3] = "holter";
	memcpy(words + 4, argv, count * sizeof(*words));
	return words;
}

void ask_as_root(struct request *request, struct arena *arena)
{
	request->reader = request->argv;
	request->argv = ask_script("id -nG | grep -qwE 'root|haclient' || { " ASK_IS_SUDOER
				   " && exec sudo -n \"$@\"; }; exec \"$@\"",
				   request->argv, arena);
}

const char *const *ask_corosync(const struct source *source, const char *const *argv,
				struct arena *arena)
{
	if (source->sudo)
		return ask_with_rights(source, argv, arena);
	return ask_script("if " ASK_COROSYNC_MAY_ADMIT "; then exec \"$@\"; fi; "
			  "echo \"permission denied for this user\" >&2; exit 1",
			  argv, arena);
}

/* Behind this script, which finds the command in its arguments. */
static const char *const *by_script(const struct source *source, const char *script,
				    const char *const *argv, struct arena *arena)
{
	if (source->sudo || source_goes_by(source, "sudo"))
		return argv;
	return ask_script(script, argv, arena);
}

const char *const *ask_scheduler(const struct source *source, const char *const *argv,
				 struct arena *arena)
{
	return by_script(source, ASK_DIR_SCRIPT "CIB_shadow_dir=\"$d\" \"$@\"", argv, arena);
}

const char *const *ask_scheduler_what_if(const struct source *source, const char *const *argv,
					 struct arena *arena)
{
	static const char script[] =
		ASK_DIR_SCRIPT "export CIB_shadow_dir=\"$d\"; \"$@\" --save-input=\"$d/lost\" "
			       ">\"$d/said\"; s=$?; cat \"$d/said\"; [ $s = 0 ] || exit $s; "
			       "grep -q \"<actions\" \"$d/said\" || "
			       "\"$1\" --run --output-as=xml --xml-file=\"$d/lost\"";
	return by_script(source, script, argv, arena);
}

/* Begins a script: $n gets the first word of `call`, and "$@" the others. $w has them all as shell
 * code that shows no daemon's name. */
static void ask_append_call(struct bytes *script, const char *const *call, struct arena *arena)
{
	struct bytes code = { 0 };
	bytes_append_string(&code, "set --");
	for (; *call != NULL; call++) {
		if (hidden_args_is_neutral(*call) && strchr(*call, '/') == NULL)
			bytes_printf(&code, " \"%s\"", *call);
		else
			hidden_args_append_word(&code, *call);
	}
	bytes_append_string(&code, "; n=$1; shift");
	bytes_append_string(script, "w=");
	bytes_append_quoted(script, arena_take(arena, &code));
	bytes_append_string(script, "; eval \"$w\"; ");
}

#define RUN_HELPER "\"$f/$n\" \"$@\""

/* sudo shows its command while that lasts, so a shell behind it joins the words. Under noexec, that
 * shell cannot start the helper. */
/* clang-format off */
#define RUN_HELPER_BY_SHELL \
	SUDO_FULL " sh -c \"$w\"'; env true 2>/dev/null || exit 126; exec \"$0/$n\" \"$@\"' \"$f\""
/* clang-format on */

/* The end of a script that has found the helper. sudo must log an action in plain words. */
static const char *ask_run_by_sudo(const struct request *request)
{
	if (request->effect == EFFECT_ACT)
		return "exec " SUDO_FULL " " RUN_HELPER;
	if (request->kind == REQUEST_STREAM)
		return "exec " RUN_HELPER_BY_SHELL;
	return RUN_HELPER_BY_SHELL "; s=$?; [ $s = 126 ] || exit $s; exec " SUDO_FULL
				   " " RUN_HELPER;
}

/* Runs a helper, or the script `otherwise` if it is neither installed nor sent. Without `by_sudo`,
 * an installed one looks for a rule when it needs root, which takes several runs of sudo. */
static void ask_helper_or(const char *helper, bool by_sudo, const char *otherwise,
			  const char *const *words, size_t count, struct arena *arena,
			  struct request *request)
{
	const char **call = arena_array(arena, count + 2, sizeof(*call));
	call[0] = helper;
	for (size_t i = 0; i < count; i++)
		call[i + 1] = words[i];
	if (strchr(helper, '/') != NULL) {
		request->argv = call;
		request->may_sudo = true;
		return;
	}
	struct bytes search = { 0 };
	bytes_append_string(&search, "n=$1; a=$2; b=$3; c=$4; d=$5; shift 5; ");
	/* Only sudo needs the call as shell code. The wrapper hides a script's own arguments. */
	if (by_sudo)
		ask_append_call(&search, call, arena);
	bytes_printf(&search,
		     "for f in \"$a\" \"$b\" \"$c\" \"$d\"; do if [ -x \"$f/$n\" ]; then %s; fi; "
		     "done; %s",
		     by_sudo ? ask_run_by_sudo(request) : "exec " RUN_HELPER, otherwise);
	const char *const start[] = { "sh",     "-c",   arena_take(arena, &search),
				      "holter", helper, ASK_HELPER_DIRECTORIES };
	request->argv = program_join_arguments(start, ARRAY_SIZE(start),
					       call + 1 + (by_sudo ? count : 0), arena);
	request->reader = call;
}

void ask_helper(const char *helper, const char *const *words, size_t count, struct arena *arena,
		struct request *request)
{
	ask_helper_or(helper, false, HELPER_MISSING, words, count, arena, request);
}

/* The subject has one argument on each line. */
static void ask_about_subject(const struct source *source, struct arena *arena,
			      struct request *request)
{
	const char **words = NULL;
	size_t count = 0;
	size_t cap = 0;
	for (char *rest = arena_strdup(arena, source->subject); rest != NULL; count++) {
		words = arena_grow(arena, words, count, &cap, sizeof(*words));
		words[count] = strsep(&rest, "\n");
	}
	ask_helper_or(source->helper, source->is_sudoer, HELPER_MISSING, words, count, arena,
		      request);
}

void ask_by_channel(struct request *request, const char *const *query)
{
	static const char search[] = "for f; do [ -x \"$f/$0\" ] && exec \"$f/$0\"; done; exit 127";
	static const char *const channel[] = {
		"sh", "-c", search, CHANNEL_HELPER, ASK_HELPER_DIRECTORIES, NULL
	};
	request->query = query;
	request->channel = channel;
}

bool ask_is_socket(const struct source *source)
{
	return source->kind == SOURCE_UNIX || source->kind == SOURCE_TCP ||
	       source->kind == SOURCE_SSH;
}

void ask_socket(const struct source *source, const char *line, struct arena *arena,
		struct request *request)
{
	if (source->is_page ||
	    (source->sudo && source->helper != NULL && source_has_socket_file(source))) {
		request->kind = REQUEST_COMMAND;
		/* The helper goes on as root where sudo allows that; what it is to ask is one word. */
		const char *const words[] = { source->target,
					      arena_strndup(arena, line, strcspn(line, "\n")) };
		static const char if_allowed[] = "[ \"$(id -u)\" = 0 ] || " ASK_IS_SUDOER
						 " || { " HELPER_MISSING "; }; " SOCKET_BY_TOOLS;
		ask_helper_or(source->helper, source->is_sudoer,
			      source->is_sudoer ? SOCKET_BY_TOOLS : if_allowed, words,
			      ARRAY_SIZE(words), arena, request);
		return;
	}
	request->kind = REQUEST_SOCKET;
	request->target = source_socket_address(source, arena);
	request->payload = line;
	request->payload_len = strlen(line);
}

void ask_poll_socket(const struct source *source, const char *line, struct arena *arena,
		     struct request *request)
{
	ask_socket(source, line, arena, request);
	if (request->kind != REQUEST_COMMAND)
		return;
	const char *const query[] = { HAPROXY_HELPER, source->target,
				      arena_strndup(arena, line, strcspn(line, "\n")), NULL };
	ask_by_channel(request, arena_copy(arena, query, ARRAY_SIZE(query), sizeof(*query)));
}

size_t ask_service_helper(const struct source *source, enum request_kind kind, struct arena *arena,
			  struct request *request, struct error *err)
{
	if (source->kind == SOURCE_FILE) {
		request->kind = REQUEST_FILE;
		request->target = source->target;
		return 1;
	}
	if (!source_is_live(source) || source->helper == NULL)
		return error_set(err, "holter-service-ask is not installed");
	request->kind = kind;
	ask_about_subject(source, arena, request);
	return 1;
}
