/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/corosync_text.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/text.h"
#include "model/corosync_wire.h"
#include "model/tri.h"

bool corosync_is_record(const char *text)
{
	return text_has_prefix(text, COROSYNC_WIRE_MAGIC " ");
}

/* Cuts the next word off the front of *rest, at one blank. "" where nothing is left. */
static char *next_word(char **rest)
{
	char *word = *rest;
	char *blank = strchr(word, ' ');
	if (blank == NULL) {
		*rest = word + strlen(word);
	} else {
		*blank = '\0';
		*rest = blank + 1;
	}
	return word;
}

/* The next word as a number from -1 (unknown) to `max`; -1 also where it is none. */
static int64_t next_number(char **rest, int64_t max)
{
	int64_t value;
	return num_i64(next_word(rest), -1, max, &value) ? value : -1;
}

static int8_t next_tri(char **rest)
{
	return (int8_t)next_number(rest, TRI_TRUE);
}

static int32_t next_count(char **rest)
{
	return (int32_t)next_number(rest, INT32_MAX);
}

static const char *rest_of(const struct corosync_build *build, const char *rest)
{
	return rest[0] == '\0' ? NULL : arena_strdup(build->arena, rest);
}

static void read_cluster(struct corosync_build *build, char *rest)
{
	build->data.cluster_name = rest_of(build, rest);
	build->data.has_nodelist = true; /* the helper reads both together */
}

static void read_provider(struct corosync_build *build, char *rest)
{
	build->data.provider = rest_of(build, rest);
}

static void read_transport(struct corosync_build *build, char *rest)
{
	build->data.transport = rest_of(build, rest);
}

static void read_ring_id(struct corosync_build *build, char *rest)
{
	build->data.ring_id = rest_of(build, rest);
}

static void read_local(struct corosync_build *build, char *rest)
{
	build->data.local_id = next_number(&rest, UINT32_MAX);
}

static void read_quorate(struct corosync_build *build, char *rest)
{
	build->data.quorate = next_tri(&rest);
}

static void read_token(struct corosync_build *build, char *rest)
{
	int64_t token_ms = next_number(&rest, INT32_MAX);
	int64_t consensus_ms = next_number(&rest, INT32_MAX);
	build->data.loss_ms = token_ms > 0 && consensus_ms > 0 ? token_ms + consensus_ms : -1;
}

static void read_votes(struct corosync_build *build, char *rest)
{
	build->data.expected_votes = next_count(&rest);
	build->data.highest_expected = next_count(&rest);
	build->data.total_votes = next_count(&rest);
	build->data.quorum = next_count(&rest);
}

static void read_flag(struct corosync_build *build, char *rest)
{
	corosync_build_flag(build, rest);
}

static void read_qdevice(struct corosync_build *build, char *rest)
{
	struct coro_qdevice *q = corosync_build_qdevice(build);
	q->model = rest_of(build, next_word(&rest));
	q->votes = next_count(&rest);
	q->expected_votes = next_count(&rest);
	q->alive = next_tri(&rest);
	q->casts_vote = next_tri(&rest);
	q->master_wins = next_tri(&rest);
}

static void read_node(struct corosync_build *build, char *rest)
{
	struct corosync_node *node = corosync_build_node(build, next_number(&rest, UINT32_MAX));
	if (node == NULL)
		return;
	node->node.member = next_tri(&rest);
	node->node.votes = next_count(&rest);
	node->node.reachable = next_tri(&rest);
	node->node.name = rest_of(build, rest);
}

static void read_address(struct corosync_build *build, char *rest)
{
	struct corosync_node *node = corosync_build_node(build, next_number(&rest, UINT32_MAX));
	corosync_build_address(node, rest_of(build, rest));
}

static void read_node_qdevice(struct corosync_build *build, char *rest)
{
	struct corosync_node *node = corosync_build_node(build, next_number(&rest, UINT32_MAX));
	if (node != NULL)
		node->node.qdevice = rest_of(build, rest);
}

static void read_link(struct corosync_build *build, char *rest)
{
	struct corosync_node *node = corosync_build_node(build, next_number(&rest, UINT32_MAX));
	struct coro_link *link = corosync_build_link(node, next_number(&rest, INT32_MAX), -1);
	if (node == NULL || link == NULL)
		return;
	build->data.links_known = TRI_TRUE;
	link->peer = node->node.id;
	link->enabled = next_tri(&rest);
	link->connected = next_tri(&rest);
	link->latency_us = next_number(&rest, INT64_MAX);
	link->down_count = next_number(&rest, INT64_MAX);
	link->address = rest_of(build, rest);
}

static const struct {
	const char *key;
	void (*read)(struct corosync_build *build, char *rest);
} keys[] = {
	{ "cluster", read_cluster },     { "provider", read_provider },
	{ "transport", read_transport }, { "ring-id", read_ring_id },
	{ "local", read_local },         { "quorate", read_quorate },
	{ "token", read_token },         { "votes", read_votes },
	{ "flag", read_flag },           { "qdevice", read_qdevice },
	{ "node", read_node },           { "address", read_address },
	{ "link", read_link },           { "node-qdevice", read_node_qdevice },
};

bool corosync_read_record(char *text, struct corosync_build *build, struct error *err)
{
	int64_t version;
	char *save = NULL;
	char *line = strtok_r(text, "\n", &save);
	next_word(&line);
	if (!num_i64(line, 1, INT32_MAX, &version))
		return error_set(err, "the helper's record has no version");
	if (version != COROSYNC_WIRE_VERSION)
		return error_set(err,
				 "the helper uses format version %" PRId64 ", but holter needs %d: "
				 "they are from different builds",
				 version, COROSYNC_WIRE_VERSION);

	while ((line = strtok_r(NULL, "\n", &save)) != NULL) {
		const char *key = next_word(&line);
		if (strcmp(key, "end") == 0)
			return true;
		if (strcmp(key, "error") == 0)
			return error_set(err, "%s",
					 *line == '\0' ? "the helper failed without giving a reason"
						       : line);
		for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
			if (strcmp(key, keys[i].key) == 0)
				keys[i].read(build, line);
		}
	}
	return error_set(err, "the helper's record was truncated");
}
