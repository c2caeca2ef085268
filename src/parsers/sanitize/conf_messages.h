/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads and grades the output of `haproxy -c`, `keepalived -t` and `corosync -t`. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/map.h"
#include "base/vec.h"

struct arena;
struct haproxy_cfg;

enum conf_daemon { CONF_COROSYNC, CONF_HAPROXY, CONF_KEEPALIVED, CONF_DAEMON_COUNT };

struct conf_daemon_names {
	const char *name; /* "HAProxy" */
	const char *file; /* "haproxy.cfg" */
	const char *check; /* "haproxy -c" */
	const char *program; /* "haproxy", which is also its package */
};

extern const struct conf_daemon_names conf_daemons[CONF_DAEMON_COUNT];

enum conf_message_grade {
	CONF_MESSAGE_REFUSAL,
	CONF_MESSAGE_WARNING, /* the daemon starts, but does not do what the file says */
	CONF_MESSAGE_REMARK, /* a warning without consequences */
	CONF_MESSAGE_OUTDATED, /* an older version accepts it */
	CONF_MESSAGE_UNDECIDED, /* it may be right on the file's own host, or for a newer version */
	CONF_MESSAGE_UNKNOWN_WORD, /* a refusal, unless the file is for a newer version */
	CONF_MESSAGE_UNPROVEN, /* what the copy leaves out may have caused it */
	CONF_MESSAGE_DAMAGE, /* of damage.h, if the daemon does not refuse it */
	CONF_MESSAGE_NOISE, /* never listed */
};

struct conf_message {
	enum conf_daemon daemon;
	enum conf_message_grade grade;
	const char *file; /* which of several the line is in, or NULL */
	size_t line; /* 0: it names none */
	const char *text;
	bool is_quoted; /* the text is the daemon's own */
	bool is_reference; /* it misses a definition, which another file may have */
	size_t repeats; /* on other lines, or for other proxies */
};

/* One of several files that the daemon gets as one text. */
struct conf_message_file {
	const char *name;
	size_t first_line;
};

/* Set `daemon` and `arena`, and zero the rest. */
struct conf_messages {
	enum conf_daemon daemon;
	struct arena *arena;
	const char *version; /* NULL: the output does not have it */
	struct vec items; /* struct conf_message */
	struct map seen;
	struct map newer_acls; /* the names of those that only a newer HAProxy can define */
	struct map newer_sections; /* by line number: the unknown words that may begin one */
	const char *const
		*known_words; /* see haproxy_typos.h; NULL: each unknown word is a refusal */
	struct vec lines; /* const char *: where each line of the file begins */
	struct vec withheld; /* size_t: the lines that the daemon did not get as they are */
	struct vec files; /* struct conf_message_file, borrowed; empty if there is only one */
	const struct haproxy_cfg *copy; /* that the output is about, or NULL */
	struct vec excused; /* size_t: the lines that it stopped at, which may be right elsewhere */
	bool is_refused; /* it has also stopped at one that is wrong anywhere */
	bool has_gaps; /* `withheld` has more than references to the file's host */
	bool is_partial; /* what it did not get may resolve any message */
	bool is_other_version; /* than the one on the file's own host */
	bool is_same_version; /* both are false if that is unknown */
};

/* Adds the new messages in the output for a file at `path`. `only` is a text that they must
 * contain, or NULL. */
void conf_messages_read(struct conf_messages *all, const char *output, const char *path,
			const char *only);

/* Sets `lines`, and `withheld` to those that differ in the copy, except for comments. `file`
 * must stay valid while its messages are read. */
void conf_messages_compare(struct conf_messages *all, const char *file, const char *copy);

/* The name of the file that has a line of the text, and the line's number there. NULL if there is
 * only one file. */
const char *conf_messages_locate(const struct conf_messages *all, size_t *line);

void conf_messages_done(struct conf_messages *all);
