/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sends the password when a remote sudo prompts for it, and detects a rejection. */

#include "base/io/sudo_dialog.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/io/host_access.h"
#include "base/io/io_job.h"
#include "base/io/list.h"
#include "base/io/loader.h"
#include "base/io/password.h"
#include "base/io/password_loan.h"
#include "base/io/tty_prompt.h"

#define KILL_TIMEOUT_MS 3000

static void sudo_dialog_on_kill(void *user, const struct outcome *outcome UNUSED)
{
	struct sudo_dialog *dialog = user;
	dialog->kill_job = NULL;
	io_job_end(dialog->stream);
}

/* PAM would count the end of sudo's input, or any other signal, as one more failure. */
static void sudo_dialog_kill(struct sudo_dialog *dialog, int64_t pid)
{
	static const struct io_callbacks callbacks = { .done = sudo_dialog_on_kill };
	const char *const argv[] = { "sh", "-c", "kill -KILL $0", dialog->pid, NULL };
	snprintf(dialog->pid, sizeof(dialog->pid), "%" PRId64, pid);
	memcpy(dialog->kill_argv, argv, sizeof(argv));
	if (dialog->stage != DIALOG_MISTYPED)
		dialog->stage = DIALOG_OVER;
	dialog->kill_request = (struct request){ .argv = dialog->kill_argv,
						 .host = dialog->access->host,
						 .timeout_ms = KILL_TIMEOUT_MS,
						 .max_bytes = OUTCOME_STDERR_SIZE };
	/* On another connection, the number could be another process's. */
	if (ssh_connection(dialog->stream->io, dialog->access->host) != 0)
		dialog->kill_job = io_job_begin(dialog->stream->io, &remote_kind,
						&dialog->kill_request, &callbacks, dialog, NULL);
}

static void sudo_dialog_withhold(const struct sudo_dialog *dialog, enum barrier barrier)
{
	dialog->access->sudo.barrier = barrier;
	host_access_set_password(dialog->access, NULL);
	host_access_note_refusal(dialog->access, false);
}

static void sudo_dialog_reject(struct sudo_dialog *dialog)
{
	const struct password *password = dialog->password;
	const bool is_new = password_is_usable(password) && password->accepted_ms == 0;
	const bool has_tries = ++dialog->access->sudo.rejections < PASSWORD_TRIES_MAX;
	dialog->stage = is_new && has_tries ? DIALOG_MISTYPED : DIALOG_OVER;
	if (dialog->stage == DIALOG_OVER)
		host_access_note_rejection(dialog->access, dialog->password);
}

void sudo_dialog_read(struct sudo_dialog *dialog, const char *errors)
{
	int64_t pid = 0;
	const unsigned earlier = dialog->prompts;
	dialog->prompts = loader_count_prompts(errors, &pid);
	if (dialog->password == NULL || dialog->stage >= DIALOG_MISTYPED ||
	    dialog->prompts <= earlier)
		return;
	/* The host may also have lost the password while the loader waited for its connection. */
	password_loan_read_reports();
	if (dialog->stage == DIALOG_ANSWERED) {
		sudo_dialog_reject(dialog);
	} else if (dialog->access->ssh.has_changed_key) {
		sudo_dialog_withhold(dialog, BARRIER_SUDO_HOST_KEY);
	} else if (password_is_usable(dialog->password) && dialog->password->len == 0) {
		/* sudo needed none only because of a ticket, which has expired. */
		host_access_set_password(dialog->access, NULL);
		dialog->access->sudo.is_prompt_probed = false;
	} else if (dialog->password == dialog->access->sudo.password &&
		   password_send(dialog->password, dialog->stream)) {
		dialog->stage = DIALOG_ANSWERED;
		dialog->connection = ssh_connection(dialog->stream->io, dialog->access->host);
		return;
	}
	sudo_dialog_kill(dialog, pid);
}

void sudo_dialog_succeed(struct sudo_dialog *dialog)
{
	if (dialog->stage == DIALOG_ANSWERED)
		host_access_note_acceptance(dialog->access, dialog->password);
	dialog->stage = DIALOG_OVER;
}

/* sudo has exited after the password, without asking again. */
static void sudo_dialog_judge(struct sudo_dialog *dialog, const struct outcome *end)
{
	dialog->stage = DIALOG_OVER;
	if (loader_is_forbidden(end->stderr_text)) {
		host_access_note_acceptance(dialog->access, dialog->password);
		sudo_dialog_withhold(dialog, BARRIER_SUDO_FORBIDDEN);
	} else if (end->transport == TRANSPORT_OK) {
		sudo_dialog_reject(dialog);
	} else if (dialog->password->state == PASSWORD_UNPROVEN) {
		password_discard(dialog->password, PASSWORD_SKIPPED);
	} else if (dialog->password->state == PASSWORD_ACCEPTED) {
		dialog->password->state = PASSWORD_UNPROVEN;
	}
}

bool sudo_dialog_correct(struct sudo_dialog *dialog, struct io *io, const struct outcome *end)
{
	if (dialog->stage == DIALOG_ANSWERED)
		sudo_dialog_judge(dialog, end);
	/* After a lost connection, the next one could lead to another machine. */
	if (dialog->stage != DIALOG_MISTYPED || end->transport != TRANSPORT_OK ||
	    ssh_connection(io, dialog->access->host) != dialog->connection ||
	    !password_is_usable(dialog->password) || !tty_prompt_is_possible(false) ||
	    !password_ask_again(io, host_access_question(dialog->access), dialog->password))
		return false;
	io_job_cancel(dialog->kill_job);
	*dialog = (struct sudo_dialog){ 0 };
	return true;
}

bool sudo_dialog_end(struct sudo_dialog *dialog, const struct outcome *end)
{
	if (dialog->password == NULL)
		return false;
	if (dialog->stage == DIALOG_ANSWERED)
		sudo_dialog_judge(dialog, end);
	if (dialog->stage == DIALOG_MISTYPED)
		host_access_note_rejection(dialog->access, dialog->password);
	io_job_cancel(dialog->kill_job);
	const bool is_lost = dialog->access->sudo.password != dialog->password ||
			     !password_is_usable(dialog->password);
	*dialog = (struct sudo_dialog){ 0 };
	return is_lost;
}
