/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits the lines of haproxy.cfg into words as HAProxy does, with quotes, variables and
 * conditions. What the words mean is in haproxy_model.h. Source: configuration.txt, section 2. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;

#define HAPROXY_CONF_WORDS 64

struct haproxy_conf;

struct haproxy_words {
	const char *items[HAPROXY_CONF_WORDS + 1]; /* with a NULL after them */
	size_t count;
	uint64_t unknown; /* a bit for each word with a placeholder or an unknown variable */
	bool is_conditional; /* in an ".if" that cannot be evaluated */
};

/* Strings live in `arena`. `environment` is as in /proc/PID/environ. NULL: it is unknown, and a
 * variable that no line sets stays as it is written. */
struct haproxy_conf *haproxy_conf_new(struct arena *arena, const char *environment, size_t len);
void haproxy_conf_free(struct haproxy_conf *conf); /* NULL is fine */

/* False if the line is empty, sets a variable, is a condition or is excluded by one. */
bool haproxy_conf_line(struct haproxy_conf *conf, const char *line, struct haproxy_words *out);

/* The value of a variable, or NULL. */
const char *haproxy_conf_variable(const struct haproxy_conf *conf, const char *name);

/* The length of the first word as it is written, with its quotes and escapes. */
size_t haproxy_conf_word_len(const char *text);

bool haproxy_conf_is_section(const char *word);

/* Whether a word has a template's placeholder, such as {{ip}}, <%=, ${IP}, <IP> or :PORT. */
bool haproxy_conf_has_placeholder(const char *word);

/* Whether a line's first word shows that it stands for other lines, as "{% for" and "..." do. */
bool haproxy_conf_is_template_line(const char *word);
