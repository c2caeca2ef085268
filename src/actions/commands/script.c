/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/script.h"

#include <string.h>

#include "base/secret.h"
#include "base/text.h"

#define LINE_SIZE 4096

static void add_comment(struct bytes *out, const char *words, const char *text)
{
	char clean[LINE_SIZE];
	bytes_printf(out, "# %s%s\n", words, text_clean(text, clean, sizeof(clean)));
}

/* Unlike in running text, the value of an argument NAME=VALUE does not end at a blank. */
static void script_mask_argument(struct bytes *out, const char *word)
{
	const char *name = word + strspn(word, "-");
	const size_t len = strcspn(name, "= ");
	if (name[len] == '=' && secret_is_name(name, len) &&
	    secret_is_pair(name, len, name + len + 1, strlen(name + len + 1)))
		bytes_printf(out, "%.*s=" SECRET_MASK, (int)(name + len - word), word);
	else
		secret_mask(out, word, strlen(word), NULL);
}

static void add_word(struct bytes *line, const char *word)
{
	struct bytes masked = { 0 };
	script_mask_argument(&masked, word);
	if (line->len > 0)
		bytes_append_string(line, " ");
	bytes_append_quoted(line, masked.data);
	bytes_done(&masked);
}

/* An address of socat's, in which only these characters are nothing but themselves. */
static void add_address(struct bytes *line, const char *socket)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				    "0123456789_./@+=%-";
	bool tcp = text_has_prefix(socket, "tcp:");
	struct bytes address = { 0 };
	bytes_append_string(&address, tcp ? "TCP:" : "UNIX-CONNECT:");
	for (const char *c = strchr(socket, ':') + 1; *c != '\0'; c++) {
		bool special = strchr(plain, *c) == NULL && !(tcp && strchr(":[]", *c) != NULL);
		bytes_append(&address, "\\", special ? 1 : 0);
		bytes_append(&address, c, 1);
	}
	bytes_append_string(line, " ");
	bytes_append_quoted(line, address.data);
	bytes_done(&address);
}

/* The command line of a step that has one. */
static void add_command(struct bytes *line, const struct step *step,
			const struct script_target *target)
{
	if (step->kind == STEP_SOCKET) {
		bytes_append_string(line, "echo ");
		bytes_append_quoted(line, step->line);
		bytes_append_string(line, " | socat stdio");
		add_address(line, target->socket);
		return;
	}
	if (step->kind == STEP_WAIT) {
		bytes_append_string(line, "crm_resource --wait");
		if (step->limit_ms > 0)
			bytes_printf(line, " --timeout=%llds", (long long)(step->limit_ms / 1000));
		bytes_append_string(line, step->go_on ? " || true" : "");
		return;
	}
	if (step->silent != NULL)
		bytes_append_string(line, "if");
	for (size_t i = 0; step->argv[i] != NULL; i++)
		add_word(line, step->argv[i]);
	if (step->silent != NULL)
		bytes_append_string(line, "; then exit 1; fi");
}

/* What was let happen to a copy is nobody's command. */
static bool is_supposed(const struct step *step)
{
	return step->kind == STEP_TOOL && step->change.kind == CHANGE_OTHER &&
	       (step->simulate == SIMULATE_FAIL || step->simulate == SIMULATE_RETURN ||
		strcmp(step->argv[0], "true") == 0);
}

void script_add(struct bytes *out, const struct step *step, const struct script_target *target)
{
	struct bytes line = { 0 };
	add_comment(out, is_supposed(step) ? "simulated: " : "", step->text);
	if (is_supposed(step) || (step->kind == STEP_WAIT && condition_is_of_haproxy(&step->until)))
		return;
	if (step->kind == STEP_SOCKET && target->socket == NULL) {
		char words[LINE_SIZE];
		add_comment(out, "to ", step_command_text(step, words, sizeof(words)));
		return;
	}
	add_command(&line, step, target);
	const char *host = step->from_here ? step->host : target->host;
	if (host != NULL) {
		bytes_append_string(out, "ssh ");
		bytes_append_quoted(out, host);
		bytes_append_string(out, " ");
		bytes_append_quoted(out, line.data);
	} else {
		bytes_append_string(out, line.data);
	}
	bytes_append_string(out, "\n");
	bytes_done(&line);
}
