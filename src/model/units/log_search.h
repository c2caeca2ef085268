/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A search of a log, and the command that prints it. A rule states the search. Commands are parsed
 * only where they are input: in a message file, and in a question to a node, which runs only
 * commands of its own. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/statement.h"

struct arena;

#define LOG_SEARCH_LIST_MAX 8

/* Begins the key of a question, "log:#HASH", and of a saved log, "log:SOURCE". */
#define LOG_SEARCH_KEY "log:"

enum log_form { LOG_FILE = 0, LOG_JOURNAL, LOG_CONTAINER };

enum log_syntax { LOG_SYNTAX_BASIC = 0, LOG_SYNTAX_EXTENDED, LOG_SYNTAX_FIXED };

struct log_search_list {
	const char *items[LOG_SEARCH_LIST_MAX];
	size_t count;
};

#define LOG_SEARCH_ONE(item) \
	{ \
		{ (item) }, 1 \
	}

/* Its texts are borrowed. */
struct log_search {
	enum log_form form;
	struct log_search_list patterns; /* a line matches one of them; none: all lines do */
	enum log_syntax syntax;
	bool ignores_case;

	struct log_search_list paths; /* below /var/log: files, or with `includes` directories */
	struct log_search_list includes; /* patterns for the names of files */

	struct log_search_list units;
	struct log_search_list identifiers;
	const char *priority; /* or NULL */
	bool is_of_kernel;
	bool is_of_last_boot;

	const char *engine;
	const char *container;

	/* Only for the command, since the problem decides what holter reads. */
	int64_t lines; /* 0: no limit */
	const char *since; /* as for journalctl, or NULL */
};

/* Whether a node would run it: files must be below /var/log, and patterns must be cheap. */
bool log_search_is_allowed(const struct log_search *search);

/* The command that prints it. */
struct names log_search_argv(const struct log_search *search, struct arena *arena);

/* Parses a call of journalctl, grep, tail, `podman logs` or `docker logs`. False for any other
 * command, for an unknown option, and for a search that is not allowed. */
bool log_search_parse(struct names words, struct log_search *out);

/* "haproxy", "/var/log/pacemaker/pacemaker.log", "kernel". */
const char *log_search_source(const struct log_search *search);

/* A command as a word of a question (service_wire.h), and back; no words if that is damaged. */
const char *log_search_encode(struct names words, struct arena *arena);
struct names log_search_decode(const char *text, struct arena *arena);
