/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses RabbitMQ's resource alarms and network partitions from log lines or RPC replies. */

#include "helpers/datastores/rabbitmq_state.h"

#include <ctype.h>
#include <string.h>

#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"

#define PARTITION_EVENT "{inconsistent_database, running_partitioned_network, "

/* The start is computed from two clocks, which drift apart. */
#define START_SLACK_MS 1000

/* "2026-12-31 08:44:10.432831+00:00 [info] <0.223.0> MESSAGE" */
struct rabbitmq_line {
	char time[40];
	bool is_info;
	const char *message;
};

static bool rabbitmq_state_split(const char *text, struct rabbitmq_line *out)
{
	const char *level = strstr(text, " [");
	if (level == NULL || (size_t)(level - text) >= sizeof(out->time))
		return false;
	const char *pid_end = strstr(level, "> ");
	if (pid_end == NULL)
		return false;
	*out = (struct rabbitmq_line){ .is_info = text_has_prefix(level, " [info]"),
				       .message = pid_end + 1 + strspn(pid_end + 1, " ") };
	memcpy(out->time, text, (size_t)(level - text));
	return true;
}

/* Copies a node's name, which Erlang may have quoted. Returns what follows it, or NULL. */
static const char *rabbitmq_state_take_name(const char *text, char out[static RABBITMQ_NAME_SIZE])
{
	size_t len = 0;
	text += *text == '\'';
	while (text[len] != '\0' &&
	       (isalnum((unsigned char)text[len]) || strchr("@.-_:", text[len]) != NULL))
		len++;
	if (len >= RABBITMQ_NAME_SIZE || memchr(text, '@', len) == NULL)
		return NULL;
	memcpy(out, text, len);
	out[len] = '\0';
	return text + len + (text[len] == '\'');
}

static void rabbitmq_state_drop_peer(struct rabbitmq_state *state, const char *name)
{
	for (size_t i = 0; i < state->peer_count; i++) {
		if (same_text(state->peers[i], name))
			memmove(state->peers[i], state->peers[--state->peer_count],
				RABBITMQ_NAME_SIZE);
	}
}

static void rabbitmq_state_add_peer(struct rabbitmq_state *state, const char *text)
{
	char name[RABBITMQ_NAME_SIZE] = "";
	if (rabbitmq_state_take_name(text, name) == NULL)
		return;
	rabbitmq_state_drop_peer(state, name);
	if (state->peer_count < RABBITMQ_PEERS_MAX)
		memcpy(state->peers[state->peer_count++], name, sizeof(name));
}

/* A partition ends only when one side restarts, which the other logs as "down" and then "up". */
static void rabbitmq_state_read_peer(struct rabbitmq_state *state, const char *text)
{
	char name[RABBITMQ_NAME_SIZE];
	const char *rest = rabbitmq_state_take_name(text, name);
	if (text_is_choice(" down| up", rest))
		rabbitmq_state_drop_peer(state, name);
}

/* Every member logs "resource limit alarm set", but only the alarmed one has these messages. They
 * count only at the beginning, because other messages quote what clients have sent. */
static void rabbitmq_state_read_info(struct rabbitmq_state *state, const char *message)
{
	if (state->coverage == RABBITMQ_UNKNOWN)
		state->coverage = RABBITMQ_PARTIAL;
	if (text_has_prefix(message, "Starting RabbitMQ "))
		*state = (struct rabbitmq_state){ .coverage = RABBITMQ_COMPLETE };
	else if (text_has_prefix(message, "RabbitMQ is asked to stop"))
		*state = (struct rabbitmq_state){ .coverage = RABBITMQ_STOPPED };
	else if (text_has_prefix(message, "vm_memory_high_watermark set."))
		state->has_memory_alarm = true;
	else if (text_has_prefix(message, "vm_memory_high_watermark clear."))
		state->has_memory_alarm = false;
	else if (text_has_prefix(message, "Free disk space is insufficient."))
		state->has_disk_alarm = true;
	else if (text_has_prefix(message, "Free disk space is sufficient."))
		state->has_disk_alarm = false;
	else if (text_has_prefix(message, "rabbit on node "))
		rabbitmq_state_read_peer(state, message + strlen("rabbit on node "));
}

void rabbitmq_state_read_line(struct rabbitmq_state *state, const char *text, int64_t started_ms)
{
	struct rabbitmq_line line;
	int64_t at_ms;
	if (!rabbitmq_state_split(text, &line))
		return;
	/* Once a line is this process's, so are all later ones, whatever the clock does. */
	if (state->coverage == RABBITMQ_UNKNOWN &&
	    (!line.is_info || !clock_parse(line.time, NULL, &at_ms) ||
	     at_ms < started_ms - START_SLACK_MS))
		return;
	if (line.is_info) {
		rabbitmq_state_read_info(state, line.message);
	} else if (text_has_prefix(line.message, "Mnesia(")) {
		const char *event = strstr(line.message, PARTITION_EVENT);
		if (event != NULL)
			rabbitmq_state_add_peer(state, event + strlen(PARTITION_EVENT));
	}
}

static bool rabbitmq_state_is_error(struct names atoms)
{
	return atoms.count > 0 && same_text(atoms.items[0], "badrpc");
}

/* [{{resource_limit, disk, rabbit@a}, []}, {file_descriptor_limit, []}] */
void rabbitmq_state_read_alarms(struct rabbitmq_state *state, struct names atoms, const char *node)
{
	if (rabbitmq_state_is_error(atoms)) {
		*state = (struct rabbitmq_state){ .coverage = RABBITMQ_STOPPED };
		return;
	}
	*state = (struct rabbitmq_state){ .coverage = RABBITMQ_PARTIAL };
	for (size_t i = 0; i + 2 < atoms.count; i++) {
		if (!same_text(atoms.items[i], "resource_limit") ||
		    !same_text(atoms.items[i + 2], node))
			continue;
		state->has_memory_alarm |= same_text(atoms.items[i + 1], "memory");
		state->has_disk_alarm |= same_text(atoms.items[i + 1], "disk");
	}
}

void rabbitmq_state_read_partitions(struct rabbitmq_state *state, struct names atoms)
{
	if (state->coverage != RABBITMQ_PARTIAL || rabbitmq_state_is_error(atoms))
		return;
	state->coverage = RABBITMQ_COMPLETE;
	for (size_t i = 0; i < atoms.count; i++)
		rabbitmq_state_add_peer(state, atoms.items[i]);
}
