/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where the clients of applications and fence devices take a password that no name gives away:
 * after a short option, at a position, or in a command.
 * For base/secret.c, which finds "--password" itself. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct secret_client {
	const char *name; /* of a program or subcommand; a final "*" stands for any rest */
	/* The letters of the options that take a secret, or NULL. "": none does, not even "-p"
	 * beside "-u". */
	const char *options;
	const char *before; /* the words between the name and a secret, with "*" for any; or NULL */
	/* The commands whose arguments are all secret, as "a|b", in any case; or NULL. */
	const char *commands;
	const char *names; /* the long options that take a secret, as "-a|-b"; or NULL */
	bool is_service; /* messages name it too, so `before` applies only to a command line */
};

/* What the programs named so far in a command say about its options. Zero-initialize. */
struct secret_options {
	uint64_t letters;
	const char *commands;
	const char *names;
	bool are_open; /* none is a secret */
};

/* The next row for a word after `last`, which is NULL at first. NULL if there is no more. */
const struct secret_client *secret_clients_next(const struct secret_client *last, const char *word,
						size_t len);

/* `is_argument`: the word may only be named like the program, so it must not unmask anything. */
void secret_clients_add_options(struct secret_options *options, const struct secret_client *client,
				bool is_argument);

bool secret_clients_has_option(const struct secret_options *options, char letter);
