/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the names of nodes for their ids from corosync.conf. */

#include "history/timeline/steps.h"

#include <string.h>

#include "base/lines.h"
#include "base/num.h"
#include "history/timeline/log_line.h"
#include "history/timeline/reported.h"

/* The longest timeout of a token, in milliseconds. */
#define TIMEOUT_MAX 600000

/* Unlike slice_trim(), this also removes NULs. */
static struct slice nodelist_trim(struct slice text)
{
	const char *s = text.s;
	const char *end = s + text.len;
	while (s < end && strchr(" \t\r", *s) != NULL)
		s++;
	while (end > s && strchr(" \t\r", end[-1]) != NULL)
		end--;
	return slice_between(s, end);
}

/* The value of "KEY: VALUE"; empty for another key. */
static struct slice nodelist_value(struct slice line, const char *key)
{
	size_t len = strlen(key);
	if (line.len <= len || memcmp(line.s, key, len) != 0 || line.s[len] != ':')
		return (struct slice){ NULL, 0 };
	return nodelist_trim(slice_skip(line, len + 1));
}

/* Copies the value if the line has one for this key. */
static void nodelist_read_name(struct reported *reported, struct slice line, const char *key,
			       const char **out)
{
	struct slice value = nodelist_value(line, key);
	if (value.len > 0)
		*out = reported_name(reported, value.s, value.len);
}

/* The settings in corosync.conf for how long a node can be silent until it is given up. */
struct timeouts {
	int64_t token_ms;
	int64_t coefficient_ms; /* added for each node beyond two */
	int64_t consensus_ms; /* 0: 1.2 times the token */
	int64_t nodes;
};

static void nodelist_read_ms(struct slice line, const char *key, int64_t *out)
{
	struct slice value = nodelist_value(line, key);
	num_i64_bytes(value.s, value.len, 0, TIMEOUT_MAX, out);
}

static int64_t nodelist_silence_ms(const struct timeouts *timeouts)
{
	int64_t token = timeouts->token_ms;
	if (timeouts->nodes > 2)
		token += (timeouts->nodes - 2) * timeouts->coefficient_ms;
	return token + (timeouts->consensus_ms > 0 ? timeouts->consensus_ms : token * 6 / 5);
}

void nodelist_read(struct reported *reported, const char *text, size_t len)
{
	/* The defaults of corosync 3. */
	struct timeouts timeouts = { .token_ms = 3000, .coefficient_ms = 650 };
	const char *id = NULL;
	const char *name = NULL;
	const char *address = NULL;
	LINES_FOREACH (line, (struct slice){ text, len }) {
		line = nodelist_trim(line);
		nodelist_read_ms(line, "token", &timeouts.token_ms);
		nodelist_read_ms(line, "token_coefficient", &timeouts.coefficient_ms);
		nodelist_read_ms(line, "consensus", &timeouts.consensus_ms);
		timeouts.nodes += nodelist_value(line, "nodeid").len > 0;
		nodelist_read_name(reported, line, "nodeid", &id);
		nodelist_read_name(reported, line, "ring0_addr", &address);
		nodelist_read_name(reported, line, "name", &name);
		if (slice_is(line, "}")) {
			reported_learn_node(reported, id, name);
			/* A log may name the node by its address. */
			reported_learn_node(reported, address, name);
			id = name = address = NULL;
		}
	}
	if (timeouts.nodes > 0)
		reported->silence_ms = nodelist_silence_ms(&timeouts);
}
