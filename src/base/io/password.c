/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a password from the terminal into protected memory, and sends it to sudo or ssh. */

#include "base/io/password.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/io/list.h"
#include "base/io/tty_prompt.h"
#include "base/mem.h"
#include "base/same.h"

/* As much as ssh reads. */
#define TEXT_SIZE 1024

/* sudo reads no further, and would take the rest as a second attempt. */
#define SUDO_TEXT_MAX 256

#define PROOF_MS 10000

static struct password *passwords;

static char *password_allocate_text(void)
{
	char *text =
		mmap(NULL, TEXT_SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (text == MAP_FAILED || madvise(text, TEXT_SIZE, MADV_DONTDUMP) == -1 ||
	    madvise(text, TEXT_SIZE, MADV_DONTFORK) == -1)
		die("cannot protect a password: %s", strerror(errno));
	mlock(text, TEXT_SIZE); /* RLIMIT_MEMLOCK may forbid it */
	return text;
}

void password_print_warning(struct password_question question, bool is_correction)
{
	if (question.rejections >= PASSWORD_TRIES_MAX)
		tty_prompt_print(
			"[holter] %u wrong passwords so far; one more may lock the account\n",
			question.rejections);
	else if (question.differs_from_peers)
		tty_prompt_print("[holter] the last password is wrong for %s\n", question.host);
	else if (is_correction)
		tty_prompt_print("[holter] wrong password (tried on %s only); try again\n",
				 question.host);
}

bool password_type(struct io *io, struct password *password)
{
	explicit_bzero(password->text, TEXT_SIZE);
	const ssize_t len = tty_prompt_read(io, password->text, TEXT_SIZE);
	password->len = len > 0 && password->text[len - 1] == '\n' ? (size_t)len : 0;
	return password->len > 0;
}

/* False if the user gives none. */
static bool password_read(struct io *io, struct password_question question, bool is_correction,
			  struct password *password)
{
	tty_prompt_begin(false);
	password_print_warning(question, is_correction);
	tty_prompt_print("[holter] sudo password for %s on %s (Enter skips): ", question.account,
			 question.host);
	if (!password_type(io, password) || password->len == 1 || password->len > SUDO_TEXT_MAX)
		password->len = 0;
	tty_prompt_print("\n");
	tty_prompt_end();
	return password->len > 0;
}

struct password *password_new_empty(void)
{
	struct password *password = xcalloc(1, sizeof(*password));
	password->next = passwords;
	passwords = password;
	password->text = password_allocate_text();
	return password;
}

struct password *password_ask(struct io *io, struct password_question question, const char *realm)
{
	struct password *password = password_new_empty();
	password_set_realm(password, realm);
	if (!password_read(io, question, false, password))
		password_discard(password, PASSWORD_SKIPPED);
	return password;
}

bool password_ask_again(struct io *io, struct password_question question, struct password *password)
{
	return password_read(io, question, true, password);
}

struct password *password_receive(int fd)
{
	struct password *password = password_new_empty();
	const ssize_t len = recv(fd, password->text, TEXT_SIZE, MSG_DONTWAIT);
	if (len == -1)
		password_discard(password, PASSWORD_SKIPPED);
	else
		password->len = (size_t)len;
	return password;
}

void password_set_realm(struct password *password, const char *realm)
{
	free(password->realm);
	password->realm = xstrdup(realm);
}

struct password *password_find(const char *realm)
{
	struct password *password = passwords;
	while (password != NULL && !same_text(password->realm, realm))
		password = password->next;
	return password;
}

bool password_is_usable(const struct password *password)
{
	return password != NULL && password->text != NULL;
}

bool password_needs_first_attempt(const struct password *password)
{
	return password_is_usable(password) && (password->state == PASSWORD_UNPROVEN ||
						clock_mono_ms() - password->accepted_ms > PROOF_MS);
}

bool password_send(const struct password *password, struct io_job *stream)
{
	return password_is_usable(password) && password->len > 0 &&
	       stream_write(stream, password->text, password->len);
}

bool password_write(const struct password *password, int fd)
{
	return password_is_usable(password) && password->len > 0 &&
	       write(fd, password->text, password->len) == (ssize_t)password->len;
}

void password_discard(struct password *password, enum password_state why)
{
	if (!password_is_usable(password))
		return;
	explicit_bzero(password->text, TEXT_SIZE);
	munmap(password->text, TEXT_SIZE);
	password->text = NULL;
	password->state = why;
}

void password_forget_discarded(void)
{
	for (struct password *each = passwords; each != NULL; each = each->next) {
		if (!password_is_usable(each))
			password_set_realm(each, NULL);
	}
}

void password_stop_sharing(void)
{
	for (struct password *each = passwords; each != NULL; each = each->next)
		password_set_realm(each, NULL);
}
