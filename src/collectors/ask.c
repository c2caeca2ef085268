/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "collectors/ask.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/channel_wire.h"
#include "collectors/node_script.h"
#include "model/profile.h"

#define HELPER_MISSING "echo \"$n: not found\" >&2; exit 127"

/* Does the job of holter-haproxy-ask. One line, for csh. */
/* clang-format off */
#define SOCKET_BY_PYTHON \
	ASK_FIND_PYTHON " || { echo 'reading the socket with sudo needs python3 or holter-node' >&2; exit 127; }; " \
	"exec sudo -n \"$p\" -ISc 'import _socket, sys; " \
		"sys.excepthook = lambda t, e, b: print(sys.argv[1], e.args[-1], sep=\": \", file=sys.stderr); " \
		"s = _socket.socket(_socket.AF_UNIX); s.settimeout(60); s.connect(sys.argv[1]); " \
		"s.sendall(sys.argv[2].encode() + b\"\\n\"); " \
		"sys.stdout.buffer.writelines(iter(lambda: s.recv(65536), b\"\"))' \"$@\""

/* sudo logs its arguments, so the script is its input. */
#define SERVICES_BY_PYTHON \
	"s=; { " ASK_RUNS_NODE_SCRIPT " && " \
		"{ [ \"$(id -u)\" = 0 ] || { s='sudo -n'; " ASK_IS_SUDOER "; }; }; } 2>/dev/null || { " HELPER_MISSING "; }; " \
	"printf %s \"$HOLTER_SCRIPT\" | $s \"$p\" -IS - \"$@\""
/* clang-format on */

#define EXIT_NOT_FOUND 127

/* Dialects. The script is sent only where it is needed: it is long, and csh rejects its newlines. */
enum { BY_HELPER = 0, BY_SCRIPT };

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

bool ask_tool(const struct source *source, const char *const *argv, struct arena *arena,
	      struct request *request, struct error *err)
{
	request->kind = REQUEST_COMMAND;
	request->effect = EFFECT_READ;
	request->argv = ask_with_rights(source, argv, arena);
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

const char *const *ask_as_root(const char *const *argv, struct arena *arena)
{
	return ask_script("id -nG | grep -qwE 'root|haclient' || { " ASK_IS_SUDOER
			  " && exec sudo -n \"$@\"; }; exec \"$@\"",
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
	return by_script(source, ASK_FOLDER_SCRIPT "CIB_shadow_dir=\"$d\" \"$@\"", argv, arena);
}

const char *const *ask_scheduler_what_if(const struct source *source, const char *const *argv,
					 struct arena *arena)
{
	static const char script[] =
		ASK_FOLDER_SCRIPT "export CIB_shadow_dir=\"$d\"; \"$@\" --save-input=\"$d/lost\" "
				  ">\"$d/said\"; s=$?; cat \"$d/said\"; [ $s = 0 ] || exit $s; "
				  "grep -q \"<actions\" \"$d/said\" || "
				  "\"$1\" --run --output-as=xml --xml-file=\"$d/lost\"";
	return by_script(source, script, argv, arena);
}

/* Runs a helper, or the script `otherwise` if it is not installed. Without `by_sudo`, a helper looks
 * for a rule of its own when it needs root, which takes several runs of sudo. */
static const char *const *ask_helper_or(const char *helper, bool by_sudo, const char *otherwise,
					const char *const *words, size_t count, struct arena *arena)
{
	const char *search = arena_printf(
		arena,
		"n=$1; a=$2; b=$3; c=$4; d=$5; shift 5; for f in \"$a\" \"$b\" \"$c\" \"$d\"; do "
		"if [ -x \"$f/$n\" ]; then exec %s\"$f/$n\" \"$@\"; fi; done; %s",
		by_sudo ? "sudo -n " : "", otherwise);
	const char *const by_search[] = { "sh",     "-c",   search,
					  "holter", helper, ASK_HELPER_DIRECTORIES };
	bool bare = strchr(helper, '/') == NULL;
	size_t first = bare ? ARRAY_SIZE(by_search) : 1;
	const char **argv = arena_array(arena, first + count + 1, sizeof(*argv));
	memcpy(argv, bare ? by_search : &helper, first * sizeof(*argv));
	if (count > 0)
		memcpy(argv + first, words, count * sizeof(*argv));
	return argv;
}

const char *const *ask_helper_words(const char *helper, const char *const *words, size_t count,
				    struct arena *arena)
{
	return ask_helper_or(helper, false, HELPER_MISSING, words, count, arena);
}

/* The subject has one argument on each line. */
static const char *const *ask_service_words(const struct source *source, struct arena *arena)
{
	const char **words = NULL;
	size_t count = 0;
	size_t cap = 0;
	for (char *rest = arena_strdup(arena, source->subject); rest != NULL; count++) {
		words = arena_grow(arena, words, count, &cap, sizeof(*words));
		words[count] = strsep(&rest, "\n");
	}
	/* The script has no profiles of its own. */
	const bool needs_programs =
		source->dialect == BY_SCRIPT && source->section == SECTION_NETWORK;
	const struct profile *profile;
	for (size_t i = 0; needs_programs && (profile = profile_at(i)) != NULL; i++) {
		if (profile->agents == NULL || profile->programs == NULL)
			continue;
		words = arena_grow(arena, words, count, &cap, sizeof(*words));
		words[count++] =
			arena_printf(arena, "program=%s=%s", profile->name, profile->programs);
	}
	return ask_helper_or(source->helper, source->is_sudoer,
			     source->dialect == BY_SCRIPT ? SERVICES_BY_PYTHON : HELPER_MISSING,
			     words, count, arena);
}

const char *const *ask_helper(const struct source *source, struct arena *arena)
{
	return ask_helper_words(source->helper, NULL, 0, arena);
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
	if (source->sudo && source->helper != NULL && source_has_socket_file(source)) {
		request->kind = REQUEST_COMMAND;
		request->effect = EFFECT_READ;
		/* The helper goes on as root where sudo allows that; what it is to ask is one word. */
		const char *const words[] = { source->target,
					      arena_strndup(arena, line, strcspn(line, "\n")) };
		const char *otherwise = source->is_sudoer ? SOCKET_BY_PYTHON
							  : ASK_IS_SUDOER " || { " HELPER_MISSING
									  "; }; " SOCKET_BY_PYTHON;
		request->argv = ask_helper_or(source->helper, source->is_sudoer, otherwise, words,
					      ARRAY_SIZE(words), arena);
		return;
	}
	request->kind = REQUEST_SOCKET;
	request->effect = EFFECT_READ;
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
	request->argv = ask_service_words(source, arena);
	if (source->dialect == BY_SCRIPT) {
		const char **env = arena_array(arena, 2, sizeof(*env));
		env[0] = arena_printf(arena, "HOLTER_SCRIPT=%s", node_script);
		request->env = env;
	}
	return 1;
}

int ask_service_next_dialect(const struct source *source, const struct outcome *outcomes,
			     size_t count)
{
	const bool is_missing = count == 1 && outcomes[0].transport == TRANSPORT_OK &&
				outcomes[0].exit_status == EXIT_NOT_FOUND;
	return is_missing && source->kind == SOURCE_SSH && source->dialect == BY_HELPER ? BY_SCRIPT
											: -1;
}
