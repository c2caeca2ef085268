/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/ssh_words.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/io/ssh_title.h"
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

const char *const *ssh_words_share_argv(const char *host, const char *control, struct arena *arena)
{
	const char *const words[] = {
		THROUGH_MASTER(control),    "-T",           "-a", "-x", "--",
		ssh_title_for_client(host), MASTER_COMMAND, NULL,
	};
	return copy_words(words, ARRAY_SIZE(words), arena);
}

static void ssh_words_append(struct vec *argv, const char *const *words)
{
	for (; *words != NULL; words++)
		VEC_PUSH(argv, const char *, *words);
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

/* Overrides what would keep the master from running a command, or from holding the connection.
 * ssh rejects an option that it does not know, so this names only those that the user has set. */
static void ssh_words_append_overrides(struct vec *argv, const char *settings, struct arena *arena)
{
	static const struct {
		const char *name;
		const char *value;
	} plain[] = {
		{ "remotecommand ", "none" },
		{ "sessiontype ", "default" },
		{ "stdinnull ", "no" },
		{ "forkafterauthentication ", "no" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(plain); i++) {
		const char *value = ssh_words_find_setting(settings, plain[i].name, arena);
		if (!same_text(text_or(value, plain[i].value), plain[i].value))
			VEC_PUSH(argv, const char *,
				 arena_printf(arena, "-o%s%s", plain[i].name, plain[i].value));
	}
}

const char *ssh_words_key_file(const char *control, struct arena *arena)
{
	return arena_printf(arena, "%s.key", control);
}

/* ssh runs this with the key that the host has presented, before it authenticates. */
static const char *ssh_words_key_option(const char *control, struct arena *arena)
{
	return arena_printf(arena, "-oKnownHostsCommand=/bin/sh -c 'echo %%f >\"$0\"; :' \"%s\"",
			    escape(ssh_words_key_file(control, arena), "\"\\", arena));
}

const char *const *ssh_master_argv(const struct ssh_settings *settings, enum ssh_asks asks,
				   const char *host, const char *control, const char *agent,
				   struct arena *arena)
{
	static const char *const input[][6] = {
		[SSH_ASKS_NOBODY] = { "-oBatchMode=yes", CONNECT_TIMEOUT, "-oLogLevel=ERROR" },
		/* Before OpenSSH 8.7, the third option would turn the second back on. */
		[SSH_ASKS_ASKPASS] = { "-oPasswordAuthentication=no",
				       "-oKbdInteractiveAuthentication=no",
				       "-oChallengeResponseAuthentication=no", CONNECT_TIMEOUT,
				       "-oLogLevel=ERROR" },
		[SSH_ASKS_HOLTER] = { "-oStrictHostKeyChecking=yes",
				      "-oNoHostAuthenticationForLocalhost=no",
				      "-oNumberOfPasswordPrompts=1", CONNECT_TIMEOUT,
				      "-oLogLevel=INFO" },
		/* ConnectTimeout would include the user's time at a jump host's prompt. With several
		 * tries, a wrong password brings the same prompt again, and not the next method's. */
		[SSH_ASKS_USER] = { "-oNumberOfPasswordPrompts=3", "-oLogLevel=INFO" },
	};
	static const char *const detached[] = { SSH_TITLE_OPTIONS, NULL };
	static const char *const attached[] = { "-oControlPersist=no", "-oPermitLocalCommand=no",
						NULL };
	const char *const first[] = { "ssh", "-M", "-S", escape(control, "", arena), NULL };
	const char *const last[] = {
		"-T",
		"-a",
		"-x",
		"-oServerAliveInterval=5",
		"-oServerAliveCountMax=3",
		"-oClearAllForwardings=yes",
		"-oStreamLocalBindUnlink=yes",
		"--",
		host,
		MASTER_COMMAND,
		NULL,
	};
	struct vec argv = { 0 };
	ssh_words_append(&argv, first);
	ssh_words_append_overrides(&argv, settings->text, arena);
	ssh_words_append(&argv, input[asks]);
	if (settings->reports_key) {
		VEC_PUSH(&argv, const char *, ssh_words_key_option(control, arena));
		/* The next login would prefer a key that this one has learned, and look like a change. */
		VEC_PUSH(&argv, const char *, "-oUpdateHostKeys=no");
	}
	if (agent != NULL) {
		VEC_PUSH(&argv, const char *,
			 arena_printf(arena, "-oIdentityAgent=\"%s\"", escape(agent, "", arena)));
		VEC_PUSH(&argv, const char *,
			 asks == SSH_ASKS_USER ? "-oAddKeysToAgent=yes" : "-oAddKeysToAgent=no");
	}
	/* OpenSSH 10.5 passes an IdentityAgent on to the proxy, which could forward it. */
	if (agent != NULL && settings->command != NULL)
		VEC_PUSH(&argv, const char *,
			 arena_printf(arena, "-oProxyCommand=env -u SSH_AUTH_SOCK %s",
				      settings->command));
	ssh_words_append(&argv, settings->detaches ? detached : attached);
	ssh_words_append(&argv, last);
	VEC_PUSH(&argv, const char *, NULL);
	const char *const *login = vec_give(&argv, sizeof(const char *), arena);
	if (!settings->detaches)
		return login;
	return ssh_title_detach(login, ssh_words_share_argv(host, control, arena), arena);
}

const char *const *ssh_settings_argv(const char *host, struct arena *arena)
{
	const char *const words[] = { "ssh", "-G", "--", host, NULL };
	return copy_words(words, ARRAY_SIZE(words), arena);
}

const char *const *ssh_words_jump_settings_argv(const char *jumps, struct arena *arena)
{
	const char *comma = strrchr(jumps, ',');
	const char *last = comma == NULL ? jumps : comma + 1;
	/* "[ssh://][USER@]HOST[:PORT]". An address is in brackets, which no Host line would match. */
	const char *user = last + (text_has_prefix(last, "ssh://") ? strlen("ssh://") : 0);
	const char *at = strrchr(user, '@');
	const char *host = at == NULL ? user : at + 1;
	const char *name = host + (host[0] == '[');
	const size_t len = strcspn(name, host[0] == '[' ? "]" : ":/");
	const char *port = strchr(name + len, ':');
	const char *words[9] = { "ssh", "-G" };
	size_t count = 2;
	if (comma != NULL) {
		words[count++] = "-J";
		words[count++] = arena_strndup(arena, jumps, (size_t)(comma - jumps));
	}
	if (port != NULL) {
		words[count++] = "-p";
		words[count++] = arena_strndup(arena, port + 1, strcspn(port + 1, "/"));
	}
	words[count++] = "--";
	words[count] = arena_printf(arena, "%.*s%.*s", (int)(host - user), user, (int)len, name);
	return copy_words(words, ARRAY_SIZE(words), arena);
}

/* Whether the setting has one of the values of "a|b". */
static bool ssh_words_has_setting(const char *settings, const char *name, const char *values,
				  struct arena *arena)
{
	return text_is_choice(values, ssh_words_find_setting(settings, name, arena));
}

/* A proxy names the host once, as its destination. If it does so again, each host has its own. */
static const char *ssh_words_name_proxy(const struct ssh_settings *settings, const char *host,
					struct arena *arena)
{
	const char *command = settings->command;
	if (settings->jumps != NULL)
		command = arena_printf(arena, "%s %%h", settings->jumps);
	if (command == NULL)
		return NULL;
	const bool is_own = fnmatch("*%[hn]*%[hn]*", command, 0) == 0;
	return arena_printf(arena, "%s\n%s", is_own ? host : settings->user, command);
}

struct ssh_settings ssh_words_read_settings(const char *text, const char *host, struct arena *arena)
{
	const char *agent = ssh_words_find_setting(text, "identityagent ", arena);
	const char *adds = ssh_words_find_setting(text, "addkeystoagent ", arena);
	const char *command = ssh_words_find_setting(text, "proxycommand ", arena);
	const char *control = ssh_words_find_setting(text, "controlpath ", arena);
	struct ssh_settings found = {
		.text = arena_strdup(arena, text),
		.control = same_text(text_or(control, "none"), "none") ? NULL : control,
		.jumps = ssh_words_find_setting(text, "proxyjump ", arena),
		.command = command,
		.user = text_or(ssh_words_find_setting(text, "user ", arena), ""),
		.host = text_or(ssh_words_find_setting(text, "hostkeyalias ", arena),
				text_or(ssh_words_find_setting(text, "hostname ", arena), "")),
		.is_old = ssh_words_find_setting(text, "sessiontype ", arena) == NULL,
		.skips_agent = agent != NULL && !same_text(agent, "SSH_AUTH_SOCK"),
		.adds_keys = adds != NULL && !text_is_choice("false|no", adds),
		.keeps_agent = command == NULL &&
			       ssh_words_has_setting(text, "forwardagent ", "no", arena),
		.accepts_new_keys = !ssh_words_has_setting(text, "stricthostkeychecking ",
							   "ask|true|yes", arena),
	};
	found.proxy = ssh_words_name_proxy(&found, host, arena);
	/* With ControlPersist, ssh discards a proxy's messages, which tell why a login has failed. */
	found.detaches =
		ssh_title_names_daemon(host) && found.host[0] != '\0' && found.proxy == NULL;
	found.trusts_any_key =
		found.accepts_new_keys ||
		ssh_words_has_setting(text, "nohostauthenticationforlocalhost ", "yes", arena);
	found.reports_key =
		!found.is_old && ssh_words_find_setting(text, "knownhostscommand ", arena) == NULL;
	found.lends_agent = found.jumps != NULL;
	return found;
}

const char *const *ssh_probe_argv(const char *path, struct arena *arena)
{
	const char *const words[] = {
		"sh", "-c", "test -S \"$1\" && test -r \"$1\" && test -w \"$1\"", "sh", path, NULL,
	};
	return hidden_args_split_script(words, arena);
}

const char *const *ssh_client_argv(const char *host, const char *control,
				   const struct request *request, struct arena *arena)
{
	const char *const words[] = {
		THROUGH_MASTER(control),
		"-T",
		"-a",
		"-x",
		"--",
		ssh_title_for_client(host),
		ssh_command_line(request, arena),
		NULL,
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
		ssh_title_for_client(host),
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

/* ssh shows the line of a stream or a helper's query while that lasts. Its script names no daemon. */
static void ssh_words_add_split(struct bytes *line, const char *const *argv)
{
	const size_t plain_count = hidden_args_is_script(argv) ? 4 : 0;
	for (size_t i = 0; argv[i] != NULL; i++) {
		if (i < plain_count || hidden_args_is_neutral(argv[i]))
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
	const bool is_split = is_stream || (request->reader != NULL && hidden_args_is_script(argv));
	if (is_split)
		ssh_words_add_split(&line, argv);
	for (size_t i = 0; !is_split && argv[i] != NULL; i++)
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
