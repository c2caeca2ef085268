/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/reading.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/mem.h"
#include "model/corosync_wire.h"

#define LATENCY_MOVED_US 1000

/* The bits of votequorum's flags, which are its interface. */
#define FLAG_QDEVICE_REGISTERED  64u
#define FLAG_QDEVICE_ALIVE       128u
#define FLAG_QDEVICE_CAST_VOTE   256u
#define FLAG_QDEVICE_MASTER_WINS 512u

/* Those that corosync-quorumtool prints, in its words. */
static const struct {
	uint32_t bit;
	const char *name;
} flag_names[] = {
	{ 1, "2Node" },           { 2, "Quorate" },         { 4, "WaitForAll" },
	{ 8, "LastManStanding" }, { 16, "AutoTieBreaker" }, { 32, "AllowDownscale" },
	{ 64, "Qdevice" },
};

void reading_init(struct reading *reading)
{
	*reading = (struct reading){
		.quorate = -1,
		.expected_votes = -1,
		.highest_expected = -1,
		.total_votes = -1,
		.quorum = -1,
		.qdevice_votes = -1,
		.qdevice_expected = -1,
		.qdevice_alive = -1,
		.qdevice_casts = -1,
		.qdevice_master_wins = -1,
	};
}

void reading_done(struct reading *reading)
{
	free(reading->nodes);
	reading->nodes = NULL;
	reading->node_count = 0;
}

struct reading_node *reading_node(struct reading *reading, uint32_t id)
{
	for (size_t i = 0; i < reading->node_count; i++) {
		if (reading->nodes[i].id == id)
			return &reading->nodes[i];
	}
	if (reading->node_count == READING_NODES_MAX)
		return NULL;
	reading->nodes =
		xreallocarray(reading->nodes, reading->node_count + 1, sizeof(*reading->nodes));
	struct reading_node *node = &reading->nodes[reading->node_count++];
	*node = (struct reading_node){ .id = id, .member = -1, .reachable = -1, .votes = -1 };
	return node;
}

/* Appends text of which a record's line must not be broken. */
static void add_text(struct bytes *out, const char *text)
{
	for (; *text != '\0'; text++) {
		unsigned char c = (unsigned char)*text;
		bytes_append(out, c < 0x20 || c == 0x7f ? "?" : text, 1);
	}
}

/* "KEY TEXT", where there is a text. */
static void add_line(struct bytes *out, const char *key, const char *text)
{
	if (text[0] == '\0')
		return;
	bytes_append_string(out, key);
	bytes_append(out, " ", 1);
	add_text(out, text);
	bytes_append(out, "\n", 1);
}

static void write_head(struct bytes *out)
{
	bytes_printf(out, "%s %d\n", COROSYNC_WIRE_MAGIC, COROSYNC_WIRE_VERSION);
}

static void write_link(const struct reading_node *node, size_t number, bool measures,
		       struct bytes *out)
{
	const struct reading_link *link = &node->links[number];
	if (!link->there)
		return;
	bytes_printf(out, "link %" PRIu32 " %zu %d %d %" PRId64 " %" PRId64 " ", node->id, number,
		     link->enabled, link->connected, measures ? link->latency_us : -1,
		     link->down_count);
	add_text(out, link->address);
	bytes_append(out, "\n", 1);
}

/* How the quorum device looks from a node, in the words of corosync-quorumtool. */
static void write_node_qdevice(const struct reading_node *node, struct bytes *out)
{
	bytes_printf(out, "node-qdevice %" PRIu32 " ", node->id);
	if ((node->flags & FLAG_QDEVICE_REGISTERED) == 0)
		bytes_append_string(out, "NR\n");
	else
		bytes_printf(out, "%s,%s,%s\n", (node->flags & FLAG_QDEVICE_ALIVE) ? "A" : "NA",
			     (node->flags & FLAG_QDEVICE_CAST_VOTE) ? "V" : "NV",
			     (node->flags & FLAG_QDEVICE_MASTER_WINS) ? "MW" : "NMW");
}

static void write_node(const struct reading_node *node, bool qdevice, bool measures,
		       struct bytes *out)
{
	bytes_printf(out, "node %" PRIu32 " %d %" PRId64 " %d ", node->id, node->member,
		     node->votes, node->reachable);
	add_text(out, node->name);
	bytes_append(out, "\n", 1);
	for (size_t i = 0; i < READING_LINKS; i++) {
		if (node->addresses[i][0] == '\0')
			continue;
		bytes_printf(out, "address %" PRIu32 " ", node->id);
		add_text(out, node->addresses[i]);
		bytes_append(out, "\n", 1);
	}
	if (qdevice && node->member == 1)
		write_node_qdevice(node, out);
	for (size_t i = 0; i < READING_LINKS; i++)
		write_link(node, i, measures, out);
}

void reading_write(const struct reading *reading, bool measures, struct bytes *out)
{
	write_head(out);
	add_line(out, "cluster", reading->cluster);
	add_line(out, "provider", reading->provider);
	add_line(out, "transport", reading->transport);
	add_line(out, "ring-id", reading->ring_id);
	if (reading->local != 0)
		bytes_printf(out, "local %" PRIu32 "\n", reading->local);
	if (reading->quorate >= 0)
		bytes_printf(out, "quorate %d\n", reading->quorate);
	if (reading->token_ms > 0)
		bytes_printf(out, "token %" PRIu32 " %" PRIu32 "\n", reading->token_ms,
			     reading->consensus_ms);
	bytes_printf(out, "votes %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 "\n",
		     reading->expected_votes, reading->highest_expected, reading->total_votes,
		     reading->quorum);
	for (size_t i = 0; i < ARRAY_SIZE(flag_names); i++) {
		if ((reading->flags & flag_names[i].bit) != 0)
			add_line(out, "flag", flag_names[i].name);
	}
	if (reading->qdevice) {
		bytes_append_string(out, "qdevice ");
		/* A word, since more follows. */
		for (const char *p = reading->qdevice_model; *p != '\0'; p++)
			bytes_append(out, (unsigned char)*p <= 0x20 || *p == 0x7f ? "?" : p, 1);
		bytes_printf(out, " %" PRId64 " %" PRId64 " %d %d %d\n", reading->qdevice_votes,
			     reading->qdevice_expected, reading->qdevice_alive,
			     reading->qdevice_casts, reading->qdevice_master_wins);
	}
	for (size_t i = 0; i < reading->node_count; i++)
		write_node(&reading->nodes[i], reading->qdevice, measures, out);
	bytes_append_string(out, "end\n");
}

void reading_write_error(const char *text, bool denied, struct bytes *out)
{
	write_head(out);
	if (denied)
		bytes_append_string(out, COROSYNC_WIRE_DENIED "\n");
	add_line(out, "error", text);
	bytes_append_string(out, "end\n");
}

static bool moved(int64_t before, int64_t after)
{
	if (before < 0 || after < 0)
		return false;
	int64_t low = before < after ? before : after;
	int64_t high = before < after ? after : before;
	return high - low >= LATENCY_MOVED_US && high >= 2 * low;
}

bool reading_latency_moved(const struct reading *before, const struct reading *after)
{
	for (size_t n = 0; n < before->node_count && n < after->node_count; n++) {
		for (size_t l = 0; l < READING_LINKS; l++) {
			if (moved(before->nodes[n].links[l].latency_us,
				  after->nodes[n].links[l].latency_us))
				return true;
		}
	}
	return false;
}
