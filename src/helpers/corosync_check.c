/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a stopped corosync's configuration check, to find out why it cannot start. */

#include "helpers/corosync_check.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/text.h"
#include "helpers/daemon_check.h"
#include "helpers/proc/output_read.h"
#include "model/tri.h"
#include "parsers/sanitize/corosync_lines.h"
#include "parsers/sanitize/known_good.h"

#define CONF     "/etc/corosync/corosync.conf"
#define CONF_MAX ((size_t)1 << 20)

/* corosync's exit statuses. */
#define STATUS_USAGE   1
#define STATUS_INVALID 8

struct corosync_check {
	const char *copy;
	bool has_option; /* -c came with corosync 3, which dropped the variable */
	const char *output; /* about the copy */
	struct arena *arena;
};

/* Any user can see its socket, even one whom it refuses. */
static bool corosync_check_is_running(struct arena *arena)
{
	struct bytes table = { 0 };
	output_run((const char *const[]){ "grep", "-E", "[@/]cmap@*$", "/proc/net/unix", NULL },
		   &table);
	return arena_take(arena, &table)[0] != '\0';
}

static int corosync_check_run(const struct corosync_check *check, const char *text,
			      const char **output)
{
	char words[][32] = { HIDDEN_ARGS_CHECK_NAME, "-t", "-c", DAEMON_CHECK_FILE };
	char *argv[] = { words[0], words[1], check->has_option ? words[2] : NULL, words[3], NULL };
	int fd;
	const pid_t child = daemon_check_fork(&fd);
	if (child == -1)
		return -1;
	if (child == 0) {
		daemon_check_make_file(text);
		setenv("COROSYNC_MAIN_CONFIG_FILE", DAEMON_CHECK_FILE, 1);
		daemon_check_exec("corosync", argv, false, check->arena);
	}
	return daemon_check_wait(child, fd, check->arena, output);
}

static int8_t corosync_check_try(void *user, const char *known_good)
{
	struct corosync_check *check = user;
	const char *text = text_or(known_good, check->copy);
	const char *output = "";
	int status = corosync_check_run(check, text, &output);
	if (status == STATUS_USAGE && known_good == NULL) {
		check->has_option = false;
		status = corosync_check_run(check, text, &output);
	}
	if (known_good == NULL)
		check->output = output;
	return status == 0 || status == STATUS_INVALID ? tri_of(status == 0) : TRI_UNKNOWN;
}

/* Takes the mistake from "parser error: PATH:3: Missing closing brace". */
static const char *corosync_check_read_error(const char *output, struct arena *arena)
{
	const char *error = strstr(output, "parse");
	const char *colon = error == NULL ? NULL : strstr(error, ": ");
	if (colon == NULL)
		return NULL;
	error = arena_strndup(arena, colon + 2, strcspn(colon + 2, "\n"));
	if (text_has_prefix(error, DAEMON_CHECK_FILE))
		return arena_printf(arena, CONF "%s", error + strlen(DAEMON_CHECK_FILE));
	return error;
}

const char *corosync_check_find_error(struct arena *arena)
{
	struct bytes text = { 0 };
	const bool is_whole = output_read_tail(CONF, CONF_MAX, &text) && text.len < CONF_MAX;
	char *copy = arena_take(arena, &text);
	if (!is_whole || corosync_check_is_running(arena))
		return NULL;
	/* It cannot open its log file, and must print its errors. Only root can read its key. */
	corosync_lines_comment_out(copy, "logfile|to_logfile|to_stderr");
	if (geteuid() != 0)
		corosync_lines_comment_out(copy, "crypto_cipher|crypto_hash|secauth|keyfile");
	struct corosync_check check = { .copy = copy, .has_option = true, .arena = arena };
	if (known_good_judge(CONF_COROSYNC, corosync_check_try, &check) != TRI_FALSE)
		return NULL;
	return corosync_check_read_error(check.output, arena);
}
