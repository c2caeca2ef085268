/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads JSON of `holter snapshot --format=json`. Converts it to the documents of its sources, so that the usual parsers read
 * it. Of several clusters, only the first is read. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "history/archives/list.h"
#include "model/haproxy.h"
#include "model/members.h"
#include "model/pacemaker.h"
#include "parsers/cib_status/print.h"

#define SCHEMA "holter-snapshot/1"

static const char *snapshot_get_text(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

/* A member that is null or of another type becomes unknown. Texts are borrowed from the object. */
static void snapshot_read_members(const json_t *object, const struct member *members, void *of)
{
	char key[64];
	for (const struct member *m = members; m->type != MEMBER_END; m++) {
		snprintf(key, sizeof(key), "%s%s", text_or(m->key, ""),
			 m->type == MEMBER_STAMP ? "_text" : "");
		const json_t *value = json_object_get(object, key);
		const char *text = json_string_value(value);
		int64_t number = -1;
		if (json_is_integer(value) && m->type != MEMBER_TRUTH)
			number = json_integer_value(value);
		else if (json_is_boolean(value) && m->type == MEMBER_TRUTH)
			number = json_is_true(value) ? TRI_TRUE : TRI_FALSE;
		else if (text != NULL && m->type == MEMBER_SCORE)
			number = value_score(text);
		member_set(m, of, (struct member_value){ number, text });
	}
}

/* Reads an array of objects as an array of structs of this size. */
static void *snapshot_read_list(const json_t *cluster, const char *key,
				const struct member *members, size_t size, size_t *count,
				struct arena *arena)
{
	const json_t *list = json_object_get(cluster, key);
	*count = json_array_size(list);
	char *items = arena_array(arena, *count, size);
	for (size_t i = 0; i < *count; i++)
		snapshot_read_members(json_array_get(list, i), members, items + i * size);
	return items;
}

static void snapshot_read_nodes(const json_t *cluster, struct pacemaker *status,
				struct arena *arena)
{
	const json_t *list = json_object_get(cluster, "nodes");
	struct pcmk_node *nodes = snapshot_read_list(cluster, "nodes", pcmk_node_members,
						     sizeof(*nodes), &status->node_count, arena);
	for (size_t i = 0; i < status->node_count; i++) {
		const json_t *node = json_array_get(list, i);
		const char *type = snapshot_get_text(node, "type");
		nodes[i].name = snapshot_get_text(node, "name");
		nodes[i].id = snapshot_get_text(node, "id");
		for (int t = 0; t < PCMK_NODE_TYPE_COUNT; t++) {
			if (same_text(type, pcmk_node_type_name((enum pcmk_node_type)t)))
				nodes[i].type = (enum pcmk_node_type)t;
		}
	}
	status->nodes = nodes;
}

/* Resources at a greater depth are read as if they had no parent. */
#define DEPTH_MAX 8

/* Resources are in the order of the tree, each with the id of its parent. */
static void snapshot_place_resource(struct pcmk_resource *all, size_t i, const char *parent)
{
	int32_t up = parent == NULL ? -1 : (int32_t)i - 1;
	while (up >= 0 && (all[up].kind == PCMK_PRIMITIVE || all[up].depth + 1 >= DEPTH_MAX ||
			   !same_text(all[up].id, parent)))
		up = all[up].parent;
	all[i].parent = up;
	all[i].depth = up < 0 ? 0 : (uint16_t)(all[up].depth + 1);
}

static void snapshot_read_resources(const json_t *cluster, struct pacemaker *status,
				    struct arena *arena)
{
	const json_t *list = json_object_get(cluster, "resources");
	struct pcmk_resource *all =
		snapshot_read_list(cluster, "resources", pcmk_resource_members, sizeof(*all),
				   &status->resource_count, arena);
	for (size_t i = 0; i < status->resource_count; i++) {
		const json_t *resource = json_array_get(list, i);
		const json_t *on = json_object_get(resource, "nodes");
		const char *kind = snapshot_get_text(resource, "kind");
		const char *role = snapshot_get_text(resource, "role");
		snapshot_read_members(resource, pcmk_resource_details, &all[i]);
		all[i].id = snapshot_get_text(resource, "id");
		for (int k = 0; k < PCMK_KIND_COUNT; k++) {
			if (same_text(kind, pcmk_kind_name((enum pcmk_kind)k)))
				all[i].kind = (enum pcmk_kind)k;
		}
		for (int r = 0; r < PCMK_ROLE_COUNT; r++) {
			if (same_text(role, pcmk_role_name((enum pcmk_role)r)))
				all[i].role = (enum pcmk_role)r;
		}
		const char **nodes = arena_array(arena, json_array_size(on), sizeof(*nodes));
		for (size_t n = 0; n < json_array_size(on); n++)
			nodes[n] = json_string_value(json_array_get(on, n));
		all[i].nodes = nodes;
		all[i].node_count = (uint32_t)json_array_size(on);
		all[i].nodes_running_on = (int32_t)all[i].node_count;
		snapshot_place_resource(all, i, snapshot_get_text(resource, "parent"));
	}
	status->resources = all;
}

#define READ_LIST(key, of, count) \
	snapshot_read_list(cluster, key, of##_members, sizeof(struct of), count, arena)

/* Writes the status in the format of crm_mon. */
static void snapshot_put_status(struct bytes *out, const json_t *cluster)
{
	struct arena *arena = arena_new();
	const json_t *summary = json_object_get(cluster, "summary");
	struct pacemaker status = {
		.api_version = "2.25",
		.summary = { .mixed_version = TRI_UNKNOWN,
			     .nodes_configured = -1,
			     .resources_configured = -1,
			     .resources_disabled = -1,
			     .resources_blocked = -1 },
	};
	snapshot_read_members(summary, pcmk_summary_members, &status.summary);
	snapshot_read_members(json_object_get(summary, "last_change"), pcmk_change_members,
			      &status.summary);
	status.summary.dc_present = tri_of(status.summary.dc != NULL);
	snapshot_read_nodes(cluster, &status, arena);
	snapshot_read_resources(cluster, &status, arena);
	status.failures = READ_LIST("failures", pcmk_failure, &status.failure_count);
	status.fencing = READ_LIST("fencing", pcmk_fencing, &status.fencing_count);
	status.bans = READ_LIST("bans", pcmk_ban, &status.ban_count);
	status.tickets = READ_LIST("tickets", pcmk_ticket, &status.ticket_count);
	cib_status_print(&status, out);
	arena_free(arena);
}

/* Writes a cell of the table of an instance, as in HAProxy's `show stat`. Its times are in seconds there. */
static void snapshot_put_cell(struct bytes *out, const json_t *row, const char *key)
{
	char in_ms[64];
	const char *end = strrchr(key, '_');
	const bool is_s = same_text(end, "_s");
	snprintf(in_ms, sizeof(in_ms), "%.*s_ms", is_s ? (int)(end - key) : 0, key);
	const json_t *value = json_object_get(row, is_s ? in_ms : key);
	if (json_is_integer(value)) {
		bytes_printf(out, "%lld,",
			     (long long)(json_integer_value(value) / (is_s ? 1000 : 1)));
		return;
	}
	bytes_append_string(out, "\"");
	for (const char *s = text_or(json_string_value(value), ""); *s != '\0'; s++)
		bytes_append(out, *s == '"' ? "\"\"" : s, *s == '"' ? 2 : 1);
	bytes_append_string(out, "\",");
}

static int snapshot_row_type(const json_t *row)
{
	const char *type = snapshot_get_text(row, "type");
	for (int i = 0; i < HAP_TYPE_COUNT; i++) {
		if (same_text(hap_type_name((enum hap_type)i), type))
			return i;
	}
	return -1;
}

static void snapshot_put_table(struct bytes *out, const json_t *cluster, const char *instance)
{
	size_t i;
	json_t *row;
	bytes_append_string(out, "# pxname,svname,status,type,");
	for (int k = 0; k < HAP_TEXT_COUNT; k++)
		bytes_printf(out, "%s,", hap_text_column((enum hap_text)k));
	for (int k = 0; k < HAP_NUMBER_COUNT; k++)
		bytes_printf(out, "%s,", hap_number_column((enum hap_number)k));
	json_array_foreach(json_object_get(cluster, "proxies"), i, row)
	{
		if (!same_text(snapshot_get_text(row, "instance"), instance) ||
		    snapshot_row_type(row) == -1)
			continue;
		bytes_append_string(out, "\n");
		snapshot_put_cell(out, row, "proxy");
		snapshot_put_cell(out, row, "name");
		snapshot_put_cell(out, row, "status");
		bytes_printf(out, "%d,", snapshot_row_type(row));
		for (int k = 0; k < HAP_TEXT_COUNT; k++)
			snapshot_put_cell(out, row, hap_text_json((enum hap_text)k));
		for (int k = 0; k < HAP_NUMBER_COUNT; k++)
			snapshot_put_cell(out, row, hap_number_json((enum hap_number)k));
	}
	bytes_append_string(out, "\n");
}

/* Writes the output of corosync-quorumtool. */
static void snapshot_put_quorum(struct bytes *out, const json_t *cluster)
{
	static const char *const fields[][2] = { { "expected_votes", "Expected votes" },
						 { "highest_expected", "Highest expected" },
						 { "total_votes", "Total votes" },
						 { "quorum", "Quorum" } };
	const json_t *quorum = json_object_get(cluster, "quorum");
	const char *provider = snapshot_get_text(quorum, "provider");
	size_t i;
	json_t *node;
	bytes_printf(out,
		     "Quorum information\n------------------\nQuorum provider: %s\nRing ID: %s\n"
		     "Quorate: %s\n\nVotequorum information\n----------------------\n",
		     text_or(provider, "corosync_votequorum"),
		     text_or(snapshot_get_text(quorum, "ring_id"), "0.0"),
		     json_is_true(json_object_get(quorum, "quorate")) ? "Yes" : "No");
	for (i = 0; i < ARRAY_SIZE(fields); i++) {
		const json_t *value = json_object_get(quorum, fields[i][0]);
		if (json_is_integer(value))
			bytes_printf(out, "%s: %lld\n", fields[i][1],
				     (long long)json_integer_value(value));
	}
	bytes_append_string(out, "\nMembership information\n----------------------\n"
				 "    Nodeid      Votes Name\n");
	json_array_foreach(json_object_get(cluster, "nodes"), i, node)
	{
		const json_t *member = json_object_get(node, "corosync");
		if (json_is_true(json_object_get(member, "member")) &&
		    snapshot_get_text(node, "name") != NULL)
			bytes_printf(
				out, "%lld %lld %s\n",
				(long long)json_integer_value(json_object_get(member, "nodeid")),
				(long long)json_integer_value(json_object_get(member, "votes")),
				snapshot_get_text(node, "name"));
	}
}

static void snapshot_add(struct vec *texts, struct saved_list *list, int64_t at_ms,
			 enum saved_form form, const char *node, struct bytes *text)
{
	const struct saved_document document = {
		.at_ms = at_ms,
		.form = form,
		.node = node,
		.source = "snapshot",
		.number = texts->count,
	};
	VEC_PUSH(texts, const char *,
		 arena_strndup(list->arena, text_or(text->data, ""), text->len));
	store_add_document(list, &document);
	bytes_reset(text);
}

/* Whether a source had answered. */
static bool snapshot_was_read(const json_t *cluster, const char *name)
{
	size_t i;
	json_t *source;
	json_array_foreach(json_object_get(cluster, "sources"), i, source)
	{
		const char *state = snapshot_get_text(source, "state");
		if (state != NULL && same_text(snapshot_get_text(source, "name"), name))
			return text_is_choice("ok|stale", state);
	}
	return false;
}

static void snapshot_add_cluster(struct vec *texts, struct saved_list *list, int64_t at_ms,
				 const json_t *cluster)
{
	struct bytes text = { 0 };
	size_t i;
	json_t *instance;
	if (snapshot_was_read(cluster, "pacemaker")) {
		snapshot_put_status(&text, cluster);
		snapshot_add(texts, list, at_ms, SAVED_STATUS, NULL, &text);
	}
	if (snapshot_was_read(cluster, "corosync")) {
		snapshot_put_quorum(&text, cluster);
		snapshot_add(texts, list, at_ms, SAVED_COROSYNC, NULL, &text);
	}
	json_array_foreach(json_object_get(cluster, "instances"), i, instance)
	{
		const char *name = snapshot_get_text(instance, "instance");
		if (name == NULL)
			continue;
		snapshot_put_table(&text, cluster, name);
		snapshot_add(texts, list, at_ms, SAVED_HAPROXY, name, &text);
	}
	bytes_done(&text);
}

static void *snapshot_open(const char *path, struct saved_list *list, struct error *err)
{
	struct bytes raw = { 0 };
	struct bytes text = { 0 };
	json_error_t wrong;
	int64_t at_ms = CLOCK_UNKNOWN;
	json_t *root = NULL;
	if (whole_file_read(path, SAVED_DOCUMENT_MAX, &raw, err) && raw.len > 0 &&
	    decode_whole(raw.data, raw.len, SAVED_DOCUMENT_MAX, &text, err)) {
		root = json_loadb(text_or(text.data, ""), text.len, 0, &wrong);
		const char *schema = snapshot_get_text(root, "schema");
		if (root == NULL) {
			error_set(err, "%s is damaged: line %d: %s", path, wrong.line, wrong.text);
		} else if (!same_text(schema, SCHEMA)) {
			error_set(err, "%s is not a holter snapshot: its schema is %s", path,
				  text_or(schema, "missing"));
			json_decref(root);
			root = NULL;
		}
	}
	bytes_done(&raw);
	bytes_done(&text);
	if (root == NULL)
		return NULL;
	const json_t *clusters = json_object_get(root, "clusters");
	struct vec *texts = xcalloc(1, sizeof(*texts)); /* const char *, by document number */
	clock_parse(snapshot_get_text(root, "generated"), NULL, &at_ms);
	if (json_array_size(clusters) > 1)
		store_note(list, "only the first of %zu clusters in %s was read",
			   json_array_size(clusters), path);
	snapshot_add_cluster(texts, list, at_ms, json_array_get(clusters, 0));
	json_decref(root);
	return texts;
}

static bool snapshot_read(void *user, size_t number, struct bytes *out, UNUSED struct error *err)
{
	const struct vec *texts = user;
	bytes_append_string(out, ((const char **)texts->items)[number]);
	return true;
}

static void snapshot_free(void *user)
{
	vec_done(user);
	free(user);
}

const struct saved_store saved_store_snapshot = {
	.kind = FILE_SNAPSHOT,
	.open = snapshot_open,
	.read = snapshot_read,
	.free = snapshot_free,
};
