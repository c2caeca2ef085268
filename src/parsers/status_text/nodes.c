/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the nodes and node attributes in a text status. */

#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "parsers/pacemaker_value.h"
#include "parsers/status_text/reader.h"

#define YES   TRI_TRUE
#define NO    TRI_FALSE
#define MAYBE TRI_UNKNOWN

/* crm_mon prints only the first state that applies, so each leaves the later ones open. */
static const struct node_state {
	const char *words;
	int8_t online, unclean, pending, standby_onfail, standby, maintenance;
} states[] = {
	{ "UNCLEAN (online)", YES, YES, MAYBE, MAYBE, MAYBE, MAYBE },
	{ "UNCLEAN (pending)", NO, YES, YES, MAYBE, MAYBE, MAYBE },
	{ "UNCLEAN (offline)", NO, YES, NO, MAYBE, MAYBE, MAYBE },
	{ "UNCLEAN", MAYBE, YES, MAYBE, MAYBE, MAYBE, MAYBE },
	{ "pending", MAYBE, NO, YES, MAYBE, MAYBE, MAYBE },
	{ "standby (on-fail)", YES, NO, NO, YES, MAYBE, MAYBE },
	{ "OFFLINE (standby)", NO, NO, NO, MAYBE, YES, MAYBE },
	{ "standby", YES, NO, NO, NO, YES, MAYBE },
	{ "OFFLINE (maintenance)", NO, NO, NO, MAYBE, NO, YES },
	{ "maintenance", YES, NO, NO, NO, NO, YES },
	{ "OFFLINE", NO, NO, NO, MAYBE, NO, NO },
	{ "online", YES, NO, NO, NO, NO, NO },
};

static const struct node_state *status_text_nodes_find_state(const char *s)
{
	for (size_t i = 0; i < ARRAY_SIZE(states); i++) {
		if (scan_take(&s, states[i].words))
			return &states[i];
	}
	return NULL;
}

/* By the first word of an entry: "RemoteOnline", "GuestNode". */
static enum pcmk_node_type status_text_nodes_type(const char *s)
{
	if (scan_take(&s, "Remote"))
		return PCMK_NODE_REMOTE;
	return scan_take(&s, "Guest") || scan_take(&s, "Container") ? PCMK_NODE_GUEST
								    : PCMK_NODE_MEMBER;
}

/* Takes "ash", "ash (1)", or a guest with its host or container: "vm1@ash", "vm1:box". Other nodes,
 * and those that are listed already, keep their punctuation. */
static struct pcmk_node status_text_nodes_scan_name(struct status_reader *reader, const char **s,
						    bool may_be_guest)
{
	struct slice word = { *s, strcspn(*s, " ]") };
	word.len -= slice_ends(word, ":");
	*s += word.len + (word.s[word.len] == ' ');
	struct pcmk_node node = { .name = status_text_reader_copy(reader, word) };
	if (may_be_guest && node.name != NULL &&
	    map_get(&reader->node_names, node.name) == MAP_NONE)
		node.name = status_text_reader_copy(
			reader, (struct slice){ node.name, strcspn(node.name, "@:") });
	node.id = status_text_reader_copy(reader, scan_parentheses(s));
	return node;
}

/* NULL if the status has the node already. */
static struct pcmk_node *status_text_nodes_add(struct status_reader *reader, struct pcmk_node node,
					       const struct node_state *state)
{
	if (!map_add(&reader->node_names, node.name, reader->nodes.count))
		return NULL;
	node.online = state->online;
	node.unclean = state->unclean;
	node.pending = state->pending;
	node.standby_onfail = state->standby_onfail;
	node.standby = state->standby;
	node.maintenance = state->maintenance;
	node.shutdown = TRI_UNKNOWN;
	node.expected_up = TRI_UNKNOWN;
	node.resources_running = -1;
	VEC_PUSH(&reader->nodes, struct pcmk_node, node);
	return vec_last(&reader->nodes, sizeof(node));
}

void status_text_nodes_add_unlisted(struct status_reader *reader, const char *name, int8_t online,
				    bool is_standby)
{
	const struct node_state state = {
		"", online, MAYBE, MAYBE, MAYBE, tri_of(is_standby), MAYBE
	};
	status_text_nodes_add(reader, (struct pcmk_node){ .name = name, .type = PCMK_NODE_MEMBER },
			      &state);
}

enum status_read status_text_nodes_read_list(struct status_reader *reader,
					     const struct status_entry *entry)
{
	const char *s = entry->text;
	struct slice title = scan_until(&s, ":");
	bool is_offline = scan_is(title, "OFFLINE") || scan_is(title, "RemoteOFFLINE");
	const struct node_state *state =
		status_text_nodes_find_state(is_offline ? "OFFLINE" : "online");
	if (state == NULL || !scan_take(&s, ": [") || strchr(s, ']') == NULL)
		return STATUS_READ_MALFORMED;
	if (reader->resources.count > 0 && reader->model->grouped_by_node != TRI_TRUE)
		return STATUS_READ_REPEATED;
	const enum pcmk_node_type type = status_text_nodes_type(entry->text);
	reader->node = NULL;
	for (bool is_first = true; *s != ']'; is_first = false) {
		struct pcmk_node node =
			status_text_nodes_scan_name(reader, &s, type == PCMK_NODE_GUEST);
		node.type = type;
		if (node.name == NULL)
			return STATUS_READ_MALFORMED;
		if (status_text_nodes_add(reader, node, state) == NULL && is_first)
			return STATUS_READ_REPEATED;
	}
	return STATUS_READ_OK;
}

enum status_read status_text_nodes_read_one(struct status_reader *reader,
					    const struct status_entry *entry)
{
	const char *s = entry->text;
	scan_until(&s, " ");
	const enum pcmk_node_type type = status_text_nodes_type(entry->text);
	struct pcmk_node node = status_text_nodes_scan_name(reader, &s, type == PCMK_NODE_GUEST);
	const struct node_state *state =
		scan_take(&s, ":") ? status_text_nodes_find_state(s) : NULL;
	if (node.name == NULL || state == NULL)
		return STATUS_READ_MALFORMED;
	node.type = type;
	node.feature_set = status_text_reader_copy(reader, scan_value(s, "feature set "));
	if (node.feature_set != NULL && scan_ends_with(node.feature_set, ":"))
		node.feature_set = status_text_reader_copy(
			reader, (struct slice){ node.feature_set, strlen(node.feature_set) - 1 });
	if (strstr(s, "health is RED") != NULL)
		node.health = "red";
	if (strstr(s, "health is YELLOW") != NULL)
		node.health = "yellow";
	if (status_text_nodes_add(reader, node, state) == NULL)
		return STATUS_READ_REPEATED;
	reader->node = node.name;
	reader->node_indent = entry->indent;
	return STATUS_READ_OK;
}

void status_text_nodes_give_attributes(struct status_reader *reader)
{
	struct pcmk_node *nodes = reader->nodes.items;
	size_t at = map_get(&reader->node_names, reader->node);
	if (at != MAP_NONE && reader->attributes.count > 0) {
		for (size_t i = 0; i < nodes[at].attribute_count; i++)
			VEC_PUSH(&reader->attributes, struct pcmk_attribute,
				 nodes[at].attributes[i]);
		nodes[at].attribute_count = reader->attributes.count;
		nodes[at].attributes =
			vec_move(&reader->attributes, sizeof(struct pcmk_attribute), reader->arena);
	}
	reader->attributes.count = 0;
}

enum status_read status_text_nodes_read_title(struct status_reader *reader,
					      const struct status_entry *entry)
{
	const char *s = entry->text;
	status_text_nodes_give_attributes(reader);
	scan_until(&s, " ");
	reader->node = status_text_nodes_scan_name(reader, &s, true).name;
	return reader->node == NULL ? STATUS_READ_MALFORMED : STATUS_READ_OK;
}

/* "pingd : 500 : Connectivity is degraded (Expected=1000)" */
enum status_read status_text_nodes_read_attribute(struct status_reader *reader,
						  const struct status_entry *entry)
{
	const char *s = entry->text;
	struct slice name = scan_until(&s, " ");
	scan_take(&s, ":");
	const char *remark = strstr(s, ": Connectivity is ");
	const struct slice value = { s, remark == NULL ? strlen(s) : (size_t)(remark - s) };
	const char *expected =
		status_text_reader_copy(reader, scan_value(text_or(remark, ""), "Expected="));
	bool is_secret = value.len > 0 && secret_is_pair(name.s, name.len, value.s, value.len);
	VEC_ADD(&reader->attributes, struct pcmk_attribute,
		.name = status_text_reader_copy(reader, name),
		.value = is_secret ? SECRET_MASK
				   : text_or(status_text_reader_copy(reader, value), ""),
		/* "Connectivity is lost" has no number, but still marks the attribute as ping's. */
		.expected = remark == NULL ? NULL : text_or(expected, ""));
	return STATUS_READ_OK;
}

/* A bundle's node has the name of the bundle, and the number of its replica. */
static bool status_text_nodes_is_of_bundle(struct status_reader *reader, const char *name)
{
	const struct pcmk_resource *resources = reader->resources.items;
	const char *dash = strrchr(name, '-');
	if (dash == NULL)
		return false;
	const struct slice bundle = { name, (size_t)(dash - name) };
	size_t at = map_get(&reader->top_ids, status_text_reader_copy(reader, bundle));
	return at != MAP_NONE && resources[at].kind == PCMK_BUNDLE;
}

/* The containers of bundles are listed only with --show-detail. */
static void status_text_nodes_find_containers(struct status_reader *reader)
{
	const struct pcmk_resource *resources = reader->resources.items;
	struct pcmk_node *nodes = reader->nodes.items;
	/* A replica's connection has the name of its node, and follows its container. */
	for (size_t i = 1; i < reader->resources.count; i++) {
		size_t at = map_get(&reader->node_names, resources[i].id);
		if (at != MAP_NONE && pcmk_is_bundle_guest(resources[i].id, resources[i - 1].id))
			nodes[at].container = resources[i - 1].id;
	}
}

void status_text_nodes_end(struct status_reader *reader)
{
	const struct pcmk_summary *summary = &reader->model->summary;
	status_text_nodes_give_attributes(reader);
	status_text_nodes_find_containers(reader);
	VEC_FOREACH (struct pcmk_node, node, &reader->nodes) {
		/* The node that wrote the status runs Pacemaker, so it has merely not joined. */
		if (same_text(node->name, reader->writer) && node->type == PCMK_NODE_MEMBER &&
		    node->online == NO && node->unclean == NO)
			node->pending = YES;
		node->dc = summary->dc_present;
		if (summary->dc != NULL)
			node->dc = tri_of(strcmp(summary->dc, node->name) == 0);
		if (node->type == PCMK_NODE_GUEST &&
		    status_text_nodes_is_of_bundle(reader, node->name))
			node->type = PCMK_NODE_BUNDLE;
		/* crm_mon counts a guest's connection, but does not list it. */
		reader->instances += node->type == PCMK_NODE_GUEST && reader->resources.count > 0;
	}
}
