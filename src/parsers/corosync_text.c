/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/corosync_text.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/tri.h"
#include "parsers/corosync_links.h"
#include "parsers/corosync_word.h"

struct reader {
	struct corosync_build *build;
	struct corosync_found *found;
	struct corosync_links links;
	bool in_members; /* their list has begun, and nothing else that is known has */
	bool has_votes; /* of the members' columns */
	bool has_qdevice;
	bool has_members; /* the members' header came */
	bool wants_members; /* a block that has one behind it */
	int32_t members_told; /* "Nodes:", or -1 */
	const char *local_qdevice; /* the Qdevice cell of the local node, or of the first */
};

/* "1", "0x00000001" */
static bool read_id(const char *word, int64_t *id)
{
	if (!text_has_prefix(word, "0x"))
		return num_i64(word, 0, UINT32_MAX, id);
	int64_t value = 0;
	size_t digits = strlen(word + 2);
	if (digits == 0 || digits > 8)
		return false;
	for (const char *p = word + 2; *p != '\0'; p++) {
		if (num_hex(*p) < 0)
			return false;
		value = value * 16 + num_hex(*p);
	}
	*id = value;
	return true;
}

static int32_t read_count(char *value)
{
	int64_t count;
	return num_i64(corosync_word(&value), 0, INT32_MAX, &count) ? (int32_t)count : -1;
}

static void set_provider(struct reader *r, char *value)
{
	r->wants_members = true;
	if (value[0] != '\0')
		r->build->data.provider = arena_strdup(r->build->arena, value);
}

/* 1.4, whose -s has no list of members. */
static void set_type(struct reader *r, char *value)
{
	set_provider(r, value);
	r->wants_members = false;
}

static void set_date(struct reader *r, char *value)
{
	r->found->date = arena_strdup(r->build->arena, value);
}

static void set_nodes(struct reader *r, char *value)
{
	r->members_told = read_count(value);
}

static void set_local(struct reader *r, char *value)
{
	int64_t id;
	if (r->build->data.local_id < 0 && read_id(corosync_word(&value), &id) && id > 0)
		r->build->data.local_id = id;
}

static void set_ring_id(struct reader *r, char *value)
{
	r->build->data.ring_id = arena_strdup(r->build->arena, value);
}

/* The line that tells: total votes at or above the quorum do not make a waiting cluster quorate. */
static void set_quorate(struct reader *r, char *value)
{
	r->build->data.quorate = strcmp(value, "Yes") == 0  ? TRI_TRUE
				 : strcmp(value, "No") == 0 ? TRI_FALSE
							    : TRI_UNKNOWN;
}

static void set_expected(struct reader *r, char *value)
{
	r->build->data.expected_votes = read_count(value);
}

static void set_highest(struct reader *r, char *value)
{
	r->build->data.highest_expected = read_count(value);
}

static void set_total(struct reader *r, char *value)
{
	r->build->data.total_votes = read_count(value);
}

/* "2", "2  ", "2 Activity blocked" */
static void set_quorum(struct reader *r, char *value)
{
	/* It may still say "Quorate: Yes" then (https://github.com/corosync/corosync/issues/542). */
	if (strstr(value, "blocked") != NULL)
		r->build->data.quorate = TRI_FALSE;
	r->build->data.quorum = read_count(value);
}

static void set_flags(struct reader *r, char *value)
{
	for (char *flag; (flag = corosync_word(&value))[0] != '\0';) {
		corosync_build_flag(r->build, flag);
		if (strcmp(flag, "Qdevice") == 0)
			corosync_build_qdevice(r->build);
	}
}

static const struct {
	const char *key;
	void (*set)(struct reader *r, char *value);
	bool quorum; /* where it is, there is quorumtool's block */
} keys[] = {
	{ "Date", set_date, false },
	{ "Quorum provider", set_provider, true },
	{ "Quorum type", set_type, true },
	{ "Nodes", set_nodes, false },
	{ "Node ID", set_local, false },
	{ "Ring ID", set_ring_id, false },
	{ "Quorate", set_quorate, true },
	{ "Expected votes", set_expected, true },
	{ "Highest expected", set_highest, true },
	{ "Total votes", set_total, true },
	{ "Quorum", set_quorum, true },
	{ "Flags", set_flags, false },
};

/* "Key:  value" of quorumtool. */
static bool take_key(struct reader *r, char *line)
{
	char *colon = strchr(line, ':');
	if (colon == NULL)
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
		if (strlen(keys[i].key) != (size_t)(colon - line) ||
		    !text_has_prefix(line, keys[i].key))
			continue;
		char *value = colon + 1;
		value += strspn(value, " \t");
		r->found->quorum = r->found->quorum || keys[i].quorum;
		keys[i].set(r, value);
		return true;
	}
	return false;
}

/* The row of the quorum device has node id 0: "0  1  Qdevice", and where it casts no vote
 * "0  0  Qdevice (votes 1)". */
static void take_qdevice(struct reader *r, int32_t votes, char *rest)
{
	struct coro_qdevice *q = corosync_build_qdevice(r->build);
	int64_t expected;
	q->votes = votes;
	q->expected_votes = votes;
	char *note = strstr(rest, "(votes ");
	char *end = note == NULL ? NULL : strchr(note, ')');
	if (end == NULL)
		return;
	*end = '\0';
	if (num_i64(note + strlen("(votes "), 0, INT32_MAX, &expected))
		q->expected_votes = (int32_t)expected;
}

/* What corosync behind 3.1.10 prints behind a name: "mars [site=north]". */
static size_t cut_extra(char *rest, size_t len)
{
	char *begin = len > 0 && rest[len - 1] == ']' ? strstr(rest, " [") : NULL;
	if (begin == NULL || begin == rest)
		return len;
	*begin = '\0';
	return (size_t)(begin - rest);
}

/* The name is the rest of the line, whatever it holds. -a prints all names of a node, each with ", " behind
 * it. */
static void set_name(struct reader *r, struct corosync_node *node, char *rest)
{
	static const char local[] = " (local)";
	size_t len = strlen(rest);
	if (slice_ends(slice_of(rest), local)) {
		len -= sizeof(local) - 1;
		rest[len] = '\0';
		r->build->data.local_id = node->node.id;
	}
	while (len > 0 && rest[len - 1] == ' ')
		rest[--len] = '\0';
	len = cut_extra(rest, len);
	if (len > 0 && rest[len - 1] == ',') {
		rest[len - 1] = '\0';
		char *save = NULL;
		for (char *name = strtok_r(rest, ",", &save); name != NULL;
		     name = strtok_r(NULL, ",", &save)) {
			name += strspn(name, " ");
			if (node->node.name == NULL)
				node->node.name = arena_strdup(r->build->arena, name);
			else
				corosync_build_address(node, arena_strdup(r->build->arena, name));
		}
	} else if (len > 0) {
		node->node.name = arena_strdup(r->build->arena, rest);
	}
}

/* A row of the members: "         1          1    A,V,NMW alpha (local)". False where it is none. */
static bool take_member(struct reader *r, char *line)
{
	int64_t id;
	char *rest = line;
	char first[16];
	size_t len = strcspn(line, " \t");
	if (len == 0 || len >= sizeof(first))
		return false;
	memcpy(first, line, len);
	first[len] = '\0';
	if (!read_id(first, &id))
		return false;

	/* "3 days later …" behind the list. */
	const char *second = line + len + strspn(line + len, COROSYNC_BLANKS);
	if (r->has_votes && *second != '-' && !isdigit((unsigned char)*second))
		return false;

	corosync_word(&rest);
	int32_t votes = r->has_votes ? read_count(corosync_word(&rest)) : -1;
	if (id == 0) {
		take_qdevice(r, votes, rest);
		return true;
	}
	struct corosync_node *node = corosync_build_node(r->build, id);
	if (node == NULL)
		return true;
	node->node.member = TRI_TRUE;
	node->node.votes = votes;
	if (r->has_qdevice)
		node->node.qdevice = arena_strdup(r->build->arena, corosync_word(&rest));
	set_name(r, node, rest);
	if (node->node.qdevice != NULL &&
	    (r->local_qdevice == NULL || r->build->data.local_id == id))
		r->local_qdevice = node->node.qdevice;
	return true;
}

/* "Nodeid      Votes    Qdevice Name", which says which columns there are. */
static bool take_members_header(struct reader *r, const char *line)
{
	if (!text_has_prefix(line, "Nodeid") || strstr(line, "Name") == NULL)
		return false;
	r->in_members = true;
	r->has_members = true;
	r->has_votes = strstr(line, "Votes") != NULL;
	r->has_qdevice = strstr(line, "Qdevice") != NULL;
	/* Without a provider -l prints "Nodeid Name" and not one row. */
	if (!r->has_votes)
		r->found->no_provider = true;
	return true;
}

bool corosync_is_no_provider(const char *words)
{
	return strstr(words, "votequorum status tracking") != NULL ||
	       strstr(words, "Quorum is not configured") != NULL;
}

/* Empty lines end nothing: text that was copied from a web page or a ticket has them between all lines. */
static void take_line(struct reader *r, char *line)
{
	if (line[0] == '\0')
		return;
	if (r->in_members && take_member(r, line)) {
		r->found->quorum = true;
		return;
	}
	if (take_members_header(r, line))
		return;
	if (corosync_links_line(&r->links, line)) {
		r->found->links = true;
		r->in_members = false;
		return;
	}
	if (take_key(r, line))
		r->in_members = false;
	else if (corosync_is_no_provider(line))
		r->found->no_provider = true;
	else if (text_has_prefix(line,
				 "Could not ")) /* as cfgtool's errors begin, and no other's */
		r->found->links_error = arena_strdup(r->build->arena, line);
}

/* Fills the device's state from the cell "A,V,NMW" of this node. */
static void judge_qdevice(struct reader *r)
{
	struct coro_qdevice *q = r->build->qdevice;
	char *cell = arena_strdup(r->build->arena, r->local_qdevice);
	if (q == NULL || cell == NULL)
		return;
	char *save = NULL;
	for (char *word = strtok_r(cell, ",", &save); word != NULL;
	     word = strtok_r(NULL, ",", &save)) {
		if (text_is_choice("A|NA", word))
			q->alive = tri_of(word[0] == 'A');
		else if (text_is_choice("V|NV", word))
			q->casts_vote = tri_of(word[0] == 'V');
		else if (strcmp(word, "MW") == 0)
			q->master_wins = TRI_TRUE;
		else if (text_is_choice("NMW|MNW", word))
			q->master_wins = TRI_FALSE;
	}
}

/* Where quorumtool cannot ask a node it prints what was in its memory: more than all members have together. */
static void forget_garbage(struct reader *r)
{
	struct corosync_node *nodes = r->build->nodes.items;
	int64_t sum = 0;
	for (size_t i = 0; i < r->build->nodes.count; i++)
		sum += nodes[i].node.votes > 0 ? nodes[i].node.votes : 0;
	int32_t total = r->build->data.total_votes;
	for (size_t i = 0; total >= 0 && sum > total && i < r->build->nodes.count; i++) {
		if (nodes[i].node.votes > total || nodes[i].node.votes < 0)
			nodes[i].node.votes = -1;
	}
}

void corosync_read_text(char *text, struct corosync_build *build, struct corosync_found *found)
{
	struct reader r = { .build = build, .found = found, .members_told = -1 };
	*found = (struct corosync_found){ .quorum = false };
	corosync_links_init(&r.links, build);
	while (text != NULL)
		take_line(&r, corosync_trim(strsep(&text, "\n")));
	judge_qdevice(&r);
	forget_garbage(&r);
	corosync_links_end(&r.links);
	/* It may have told the local node's id before it failed. */
	if (found->links_error != NULL && r.links.link < 0)
		build->data.links_known = TRI_FALSE;

	/* quorumtool lists the members; who is not there is none. */
	struct corosync_node *nodes = build->nodes.items;
	int32_t members = 0;
	for (size_t i = 0; i < build->nodes.count; i++)
		members += nodes[i].node.member == TRI_TRUE;
	for (size_t i = 0; members > 0 && i < build->nodes.count; i++) {
		if (nodes[i].node.member == TRI_UNKNOWN)
			nodes[i].node.member = TRI_FALSE;
	}
	found->cut_short = (build->data.provider != NULL && build->data.quorate == TRI_UNKNOWN) ||
			   (r.wants_members && !r.has_members) ||
			   (r.has_members && members < r.members_told);
}
