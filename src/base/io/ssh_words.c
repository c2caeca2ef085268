/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/ssh_words.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"

/* Time enough for two tries on a network that loses one. */
#define CONNECT_TIMEOUT "-oConnectTimeout=4"

/* Where packages put holter-sudo under the name of sudo (base/program.h). SUSE has it below /usr/lib. */
#define SUDO_FOLDERS "/usr/libexec/holter/path:/usr/lib/holter/path:"

/* Begins each remote command. Who logs in without being root may have no sbin on the path, where the tools
 * are. The colon stands outside of the quotes for csh, to which it would mean something. */
#define REMOTE_ENVIRONMENT "env LC_ALL=C TZ=UTC PATH=" SUDO_FOLDERS "\"$PATH\":/usr/sbin:/sbin"

#define SAFE \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789" \
	"@_+:,./-"

/* A proxy command that fails is how a client is kept from connecting by itself. */
#define THROUGH_MASTER(control) \
	"ssh", "-F", "none", "-S", escape(control, "", arena), "-oControlMaster=no", \
		"-oProxyCommand=false", "-oBatchMode=yes", "-oLogLevel=ERROR"

/* The path as ssh reads it, to which "%" begins a token. */
static const char *escape(const char *path, const char *special, struct arena *arena)
{
	char *out = arena_alloc(arena, strlen(path) * 2 + 1);
	size_t len = 0;
	for (; *path != '\0'; path++) {
		if (*path == '%')
			out[len++] = '%';
		else if (strchr(special, *path) != NULL)
			out[len++] = '\\';
		out[len++] = *path;
	}
	return out;
}

const char ssh_mark[] = "holter-begins-here";

#define MASTER_COMMAND "cd /; env LC_ALL=C TZ=UTC sh -c 'echo holter-begins-here; echo 0; exec cat'"

static const char *const *copy_words(const char *const *words, size_t count, struct arena *arena)
{
	const char **argv = arena_array(arena, count, sizeof(*argv));
	memcpy(argv, words, count * sizeof(*words));
	return argv;
}

/* As a client of an open master the connection needs nobody who could log in. */
static const char *const *through_theirs(const char *host, const char *control, struct arena *arena)
{
	const char *const words[] = {
		THROUGH_MASTER(control), "-T", "-a", "-x", "--", host, MASTER_COMMAND, NULL,
	};
	return copy_words(words, ARRAY_SIZE(words), arena);
}

static void ssh_words_append(struct vec *argv, const char *const *words)
{
	for (; *words != NULL; words++)
		VEC_PUSH(argv, const char *, *words);
}

const char *const *ssh_master_argv(enum ssh_mode way, enum ssh_asks asks, const char *host,
				   const char *control, const char *agent, struct arena *arena)
{
	/* Against what would keep the master from running a command, or from holding the connection. */
	static const char *const plain_session[] = { "-oSessionType=default", "-oStdinNull=no",
						     "-oForkAfterAuthentication=no", NULL };
	/* ConnectTimeout would include the user's time at a jump host's prompt. */
	static const char *const input[][5] = {
		[SSH_ASKS_NOBODY] = { "-oBatchMode=yes", CONNECT_TIMEOUT, "-oLogLevel=ERROR" },
		[SSH_ASKS_ASKPASS] = { "-oPasswordAuthentication=no",
				       "-oKbdInteractiveAuthentication=no", CONNECT_TIMEOUT,
				       "-oLogLevel=ERROR" },
		[SSH_ASKS_HOLTER] = { "-oStrictHostKeyChecking=yes", "-oNumberOfPasswordPrompts=1",
				      CONNECT_TIMEOUT, "-oLogLevel=INFO" },
		[SSH_ASKS_USER] = { "-oLogLevel=INFO" },
	};
	if (way == SSH_MODE_THEIRS)
		return through_theirs(host, control, arena);
	const char *const first[] = { "ssh", "-M", "-S", escape(control, "", arena), NULL };
	const char *const last[] = {
		"-T",
		"-a",
		"-x",
		"-oServerAliveInterval=5",
		"-oServerAliveCountMax=3",
		"-oControlPersist=no",
		"-oClearAllForwardings=yes",
		"-oPermitLocalCommand=no",
		"-oRemoteCommand=none",
		"-oStreamLocalBindUnlink=yes",
		"--",
		host,
		MASTER_COMMAND,
		NULL,
	};
	struct vec argv = { 0 };
	ssh_words_append(&argv, first);
	if (way == SSH_MODE_OWN)
		ssh_words_append(&argv, plain_session);
	ssh_words_append(&argv, input[asks]);
	if (agent != NULL) {
		VEC_PUSH(&argv, const char *,
			 arena_printf(arena, "-oIdentityAgent=\"%s\"", escape(agent, "", arena)));
		VEC_PUSH(&argv, const char *, "-oAddKeysToAgent=yes");
	}
	ssh_words_append(&argv, last);
	VEC_PUSH(&argv, const char *, NULL);
	return vec_give(&argv, sizeof(const char *), arena);
}

const char *const *ssh_settings_argv(const char *host, struct arena *arena)
{
	const char *const words[] = { "ssh", "-G", "--", host, NULL };
	return copy_words(words, ARRAY_SIZE(words), arena);
}

/* `name` ends with a blank. NULL if it is not set. */
static const char *ssh_words_find_setting(const char *settings, const char *name,
					  struct arena *arena)
{
	const char *at = settings;
	while (at != NULL && !text_has_prefix(at, name)) {
		at = strchr(at, '\n');
		at = at == NULL ? NULL : at + 1;
	}
	if (at == NULL)
		return NULL;
	at += strlen(name);
	return arena_strndup(arena, at, strcspn(at, "\r\n"));
}

const char *ssh_control_path(const char *settings, struct arena *arena)
{
	const char *path = ssh_words_find_setting(settings, "controlpath ", arena);
	return path == NULL || path[0] == '\0' || strcmp(path, "none") == 0 ? NULL : path;
}

struct ssh_settings ssh_words_read_settings(const char *settings, struct arena *arena)
{
	const char *agent = ssh_words_find_setting(settings, "identityagent ", arena);
	const char *adds = ssh_words_find_setting(settings, "addkeystoagent ", arena);
	const char *checks = ssh_words_find_setting(settings, "stricthostkeychecking ", arena);
	const char *user = ssh_words_find_setting(settings, "user ", arena);
	const char *host = ssh_words_find_setting(settings, "hostkeyalias ", arena);
	if (host == NULL)
		host = ssh_words_find_setting(settings, "hostname ", arena);
	struct ssh_settings found = {
		.names_agent = agent != NULL && !same_text(agent, "SSH_AUTH_SOCK"),
		.adds_keys = adds != NULL && !text_is_choice("false|no", adds),
		.jumps = ssh_words_find_setting(settings, "proxyjump ", arena) != NULL,
		.accepts_new_keys = checks == NULL || !text_is_choice("ask|true|yes", checks),
	};
	found.has_proxy =
		found.jumps || ssh_words_find_setting(settings, "proxycommand ", arena) != NULL;
	snprintf(found.user, sizeof(found.user), "%s", text_or(user, ""));
	snprintf(found.host, sizeof(found.host), "%s", text_or(host, ""));
	return found;
}

const char *const *ssh_probe_argv(const char *path, struct arena *arena)
{
	const char *const words[] = {
		"sh", "-c", "test -S \"$1\" && test -r \"$1\" && test -w \"$1\"", "sh", path, NULL,
	};
	return copy_words(words, ARRAY_SIZE(words), arena);
}

const char *const *ssh_client_argv(const char *host, const char *control,
				   const struct request *request, struct arena *arena)
{
	const char *const words[] = {
		THROUGH_MASTER(control),          "-T", "-a", "-x", "--", host,
		ssh_command_line(request, arena), NULL,
	};
	const char **argv = arena_array(arena, ARRAY_SIZE(words), sizeof(*argv));
	memcpy(argv, words, sizeof(words));
	return argv;
}

const char *const *ssh_forward_argv(const char *host, const char *control, const char *local,
				    const char *remote, struct arena *arena)
{
	const char *const words[] = {
		THROUGH_MASTER(control),
		"-oStreamLocalBindUnlink=yes",
		"-O",
		"forward",
		"-L",
		arena_printf(arena, "%s:%s", escape(local, ":\\", arena),
			     remote[0] == '/' ? escape(remote, ":\\", arena) : remote),
		"--",
		host,
		NULL,
	};
	const char **argv = arena_array(arena, ARRAY_SIZE(words), sizeof(*argv));
	memcpy(argv, words, sizeof(words));
	return argv;
}

/* Appends a blank and a word. Quote and backslash stand outside of the quotes: fish gives the backslash a
 * meaning within them, too. */
static void add_word(struct bytes *line, const char *word)
{
	bytes_append_string(line, " ");
	if (word[0] != '\0' && word[strspn(word, SAFE)] == '\0') {
		bytes_append_string(line, word);
		return;
	}
	bytes_append_string(line, "'");
	for (; *word != '\0'; word++) {
		if (*word == '\'' || *word == '\\')
			bytes_printf(line, "'\\%c'", *word);
		else
			bytes_append(line, word, 1);
	}
	bytes_append_string(line, "'");
}

static void add_variable(struct bytes *line, const char *variable)
{
	size_t name = strcspn(variable, "=");
	bytes_printf(line, " %.*s=", (int)name, variable);
	if (variable[name] == '=') {
		struct bytes value = { 0 };
		add_word(&value, variable + name + 1);
		bytes_append(line, value.data + 1, value.len - 1);
		bytes_done(&value);
	}
}

/* Whether a word is one of holter's own directories or names, and has no daemon's. */
static bool ssh_words_is_neutral(const char *word)
{
	return same_text(strrchr(word, '/'), "/holter") ||
	       text_is_choice("holter-service-ask|network|holter-cib-watch", word);
}

/* ssh and the login shell show a stream's line while it lasts. Its script names no daemon. */
static void ssh_words_add_stream(struct bytes *line, const char *const *argv)
{
	const size_t plain_count = hidden_args_is_script(argv) ? 4 : 0;
	for (size_t i = 0; argv[i] != NULL; i++) {
		if (i < plain_count || ssh_words_is_neutral(argv[i]))
			add_word(line, argv[i]);
		else
			hidden_args_append_word(line, argv[i]);
	}
}

const char *ssh_command_line(const struct request *request, struct arena *arena)
{
	const char *const *argv = request->argv;
	const bool is_stream = request->kind == REQUEST_STREAM;
	const bool is_query = request->kind == REQUEST_COMMAND && request->effect == EFFECT_READ;
	const bool is_wrapped = is_query && hidden_args_is_script(argv);
	struct bytes line = { 0 };
	if (request->mark != NULL)
		bytes_printf(&line, "echo %s; ", request->mark);
	/* The cluster may have to unmount the home directory. Only a relative path needs it. */
	if (is_stream && (argv[0][0] == '/' || strchr(argv[0], '/') == NULL))
		bytes_append_string(&line, "cd /; ");
	/* The login shell would go on showing the script. */
	if (is_wrapped)
		bytes_append_string(&line, "exec ");
	bytes_append_string(&line, REMOTE_ENVIRONMENT);
	for (size_t i = 0; request->env != NULL && request->env[i] != NULL; i++)
		add_variable(&line, request->env[i]);
	for (size_t i = 0; is_wrapped && hidden_args_wrapper[i] != NULL; i++)
		add_word(&line, hidden_args_wrapper[i]);
	if (is_query)
		bytes_printf(&line, " timeout -k 1 %lld",
			     (long long)(request->timeout_ms + 999) / 1000);
	if (request->nice > 0)
		bytes_printf(&line, " nice -n %d", request->nice);
	if (is_stream)
		ssh_words_add_stream(&line, argv);
	for (size_t i = 0; !is_stream && argv[i] != NULL; i++)
		add_word(&line, argv[i]);
	return arena_take(arena, &line);
}

/* The last line of `said` before `*end`, without its blanks; moves `*end` to its beginning. */
static size_t last_line(const char *said, size_t *end, size_t *begin)
{
	while (*end > 0 && strchr(" \t\r\n", said[*end - 1]) != NULL)
		--*end;
	size_t to = *end;
	while (*end > 0 && said[*end - 1] != '\n')
		--*end;
	*begin = *end + strspn(said + *end, " \t");
	return to - *begin;
}

const char *ssh_reason(const char *said, char *out, size_t size)
{
	char text[OUTCOME_STDERR_SIZE];
	size_t end = strlen(said);
	size_t at;
	size_t before;
	size_t len = last_line(said, &end, &at);
	size_t before_len = last_line(said, &end, &before);
	bool two = before_len > 0 && said[before] != '@';
	snprintf(text, sizeof(text), "%.*s%s%.*s", two ? (int)before_len : 0, said + before,
		 two ? "; " : "", (int)len, said + at);
	return text_clean(text, out, size);
}
