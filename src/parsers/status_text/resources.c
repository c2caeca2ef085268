/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The resources of a status. The indentation shows what is inside a group, clone or bundle.
 *
 * Unless it has --show-detail, crm_mon abridges clones and bundles. A list of nodes, "Started: [ ash elm ]", becomes one instance for each
 * node, without an agent, also if the clone is of a group. A replica of a bundle becomes one resource, which has the name of the replica. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "model/profile_agents.h"
#include "parsers/pacemaker_value.h"
#include "parsers/repeats.h"
#include "parsers/status_text/reader.h"

static struct pcmk_resource *status_text_resources_at(const struct status_reader *reader,
						      int32_t index)
{
	return &((struct pcmk_resource *)reader->resources.items)[index];
}

/* The innermost set that is open, or NULL. */
static struct status_set *status_text_resources_set(struct status_reader *reader)
{
	return reader->depth == 0 ? NULL : &reader->sets[reader->depth - 1];
}

/* crm_mon prints a flag only if it is set. */
static struct pcmk_resource status_text_resources_new(enum pcmk_kind kind)
{
	const int8_t of_primitive = kind == PCMK_PRIMITIVE ? TRI_FALSE : TRI_UNKNOWN;
	return (struct pcmk_resource){
		.kind = kind,
		.parent = -1,
		.instance = -1,
		.nodes_running_on = -1,
		.declared_members = -1,
		.active = TRI_UNKNOWN,
		.orphaned = of_primitive,
		.blocked = of_primitive,
		.failed = of_primitive,
		.failure_ignored = of_primitive,
		.managed = kind == PCMK_PRIMITIVE ? TRI_TRUE : TRI_UNKNOWN,
		.maintenance = TRI_UNKNOWN,
		.disabled = TRI_UNKNOWN,
		.promotable = kind == PCMK_CLONE ? TRI_FALSE : TRI_UNKNOWN,
		.unique = pacemaker_has_instances(kind) ? TRI_FALSE : TRI_UNKNOWN,
	};
}

/* False if it is no flag, but a description or the result of a probe. */
static bool status_text_resources_set_flag(struct status_reader *reader, struct pcmk_resource *r,
					   const char *flag)
{
	const char *rest = flag;
	if (strcmp(flag, "disabled") == 0 && r->kind != PCMK_PRIMITIVE) {
		r->disabled = TRI_TRUE;
	} else if (strcmp(flag, "disabled") == 0) {
		r->target_role = "Stopped";
	} else if (scan_take(&rest, "target-role:")) {
		r->target_role = status_text_reader_copy(reader, scan_until(&rest, ""));
	} else if (strcmp(flag, "unmanaged") == 0) {
		r->managed = TRI_FALSE;
	} else if (strcmp(flag, "maintenance") == 0) {
		r->managed = TRI_FALSE;
		r->maintenance = TRI_TRUE;
	} else if (strcmp(flag, "blocked") == 0) {
		r->managed = TRI_UNKNOWN;
		r->blocked = TRI_TRUE;
	} else if (strcmp(flag, "failure ignored") == 0) {
		r->failure_ignored = TRI_TRUE;
	} else if (strcmp(flag, "promotable") == 0) {
		r->promotable = TRI_TRUE;
	} else if (strcmp(flag, "unique") == 0) {
		r->unique = TRI_TRUE;
	} else if (strcmp(flag, "Monitoring") == 0) {
		r->pending = "Monitoring";
	} else if (strcmp(flag, "LOCKED") == 0 && r->node_count > 0) {
		r->locked_to = r->nodes[0];
	} else {
		return strcmp(flag, "UNCLEAN") == 0 || scan_ends_with(flag, " inactive");
	}
	return true;
}

/* Takes "(UNCLEAN, disabled)". False if it is not closed. */
static bool status_text_resources_scan_flags(struct status_reader *reader, struct pcmk_resource *r,
					     const char **s)
{
	struct slice span = scan_parentheses(s);
	const char *flags = text_or(status_text_reader_copy(reader, span), "");
	while (*flags != '\0') {
		const char *flag = status_text_reader_copy(reader, scan_until(&flags, ","));
		if (flag == NULL || !status_text_resources_set_flag(reader, r, flag))
			break;
		scan_take(&flags, ",");
	}
	return span.s != NULL;
}

/* Takes "[ ash elm ]". False if it is not closed. */
static bool status_text_resources_scan_nodes(struct status_reader *reader, struct pcmk_resource *r,
					     const char **s)
{
	struct vec names = { 0 };
	if (!scan_take(s, "[") || strchr(*s, ']') == NULL)
		return false;
	while (!scan_take(s, "]"))
		VEC_PUSH(&names, const char *,
			 status_text_reader_copy(reader, scan_until(s, " ]")));
	r->node_count = (uint32_t)names.count;
	r->nodes = vec_give(&names, sizeof(const char *), reader->arena);
	return true;
}

static void status_text_resources_put_on(struct status_reader *reader, struct pcmk_resource *r,
					 const char *node)
{
	r->nodes = arena_copy(reader->arena, &node, 1, sizeof(node));
	r->node_count = 1;
}

/* Whether a resource can be inside a set of this kind. */
static bool status_text_resources_fits(enum pcmk_kind set, enum pcmk_kind member)
{
	return member == PCMK_PRIMITIVE || (member == PCMK_GROUP && set == PCMK_CLONE) ||
	       (member == PCMK_REPLICA && set == PCMK_BUNDLE);
}

/* Without indentation, only names and nodes show where a set ends. */
static bool status_text_resources_seems_member(const struct status_reader *reader,
					       const struct status_set *set,
					       const struct pcmk_resource *r)
{
	const struct pcmk_resource *around = status_text_resources_at(reader, set->index);
	if (around->kind == PCMK_CLONE)
		return set->child == NULL || text_has_prefix(r->id, set->child);
	if (around->kind == PCMK_BUNDLE)
		return r->kind == PCMK_REPLICA || text_has_prefix(r->id, around->id);
	if (set->members == 0 || r->node_count == 0 || around->kind == PCMK_REPLICA)
		return true;
	return pcmk_is_on(status_text_resources_at(reader, set->index + 1), r->nodes[0]);
}

/* Closes the sets that a resource is not in. */
static void status_text_resources_leave(struct status_reader *reader, const struct pcmk_resource *r,
					size_t indent)
{
	for (; reader->depth > 0; reader->depth--) {
		struct status_set *set = status_text_resources_set(reader);
		if (!status_text_resources_fits(status_text_resources_at(reader, set->index)->kind,
						r->kind))
			continue;
		if (set->members == 0)
			set->member_indent = indent;
		bool is_flat = set->member_indent <= set->indent;
		if (is_flat ? !status_text_resources_seems_member(reader, set, r)
			    : indent < set->member_indent)
			continue;
		reader->is_flat = reader->is_flat || is_flat;
		return;
	}
}

/* Adds a resource to the innermost open set. */
static enum status_read status_text_resources_add(struct status_reader *reader,
						  struct pcmk_resource r)
{
	struct status_set *set = status_text_resources_set(reader);
	if (set == NULL && reader->model->grouped_by_node != TRI_TRUE && r.orphaned != TRI_TRUE &&
	    !map_add(&reader->top_ids, r.id, reader->resources.count))
		return STATUS_READ_REPEATED;
	if (set != NULL) {
		enum pcmk_kind around = status_text_resources_at(reader, set->index)->kind;
		r.parent = set->index;
		r.depth = (uint16_t)reader->depth;
		if (pacemaker_has_instances(around))
			r.instance = set->members;
		set->members++;
	}
	if (r.kind == PCMK_PRIMITIVE) {
		r.nodes_running_on = (int32_t)r.node_count;
		r.active = tri_of(r.node_count > 0);
		reader->instances += r.orphaned != TRI_TRUE;
	}
	VEC_PUSH(&reader->resources, struct pcmk_resource, r);
	return STATUS_READ_OK;
}

static enum status_read status_text_resources_open(struct status_reader *reader,
						   struct pcmk_resource r, size_t indent,
						   const char *child)
{
	if (r.kind == PCMK_REPLICA) {
		const struct status_set *bundle = status_text_resources_set(reader);
		if (bundle == NULL)
			return STATUS_READ_MALFORMED;
		r.id = arena_printf(reader->arena, "%d", (int)bundle->members);
	}
	enum status_read read = status_text_resources_add(reader, r);
	if (read == STATUS_READ_OK)
		reader->sets[reader->depth++] = (struct status_set){
			.index = (int32_t)reader->resources.count - 1,
			.indent = indent,
			.child = child,
		};
	return read;
}

static enum pcmk_kind status_text_resources_kind(enum status_entry_kind kind)
{
	switch (kind) {
	case ENTRY_GROUP: return PCMK_GROUP;
	case ENTRY_BUNDLE: return PCMK_BUNDLE;
	case ENTRY_REPLICA: return PCMK_REPLICA;
	default: return PCMK_CLONE;
	}
}

/* "Clone Set: db-clone [db] (promotable):", "Resource Group: web", "Container bundle set: mq [image]", "Replica[0]" */
enum status_read status_text_resources_read_set(struct status_reader *reader,
						const struct status_entry *entry)
{
	struct pcmk_resource r = status_text_resources_new(status_text_resources_kind(entry->kind));
	const char *s = entry->text;
	const char *inner = NULL;
	scan_until(&s, ":");
	scan_take(&s, ":");
	struct slice id = scan_until(&s, " ");
	id.len -= slice_ends(id, ":");
	r.id = r.kind == PCMK_REPLICA ? "" : status_text_reader_copy(reader, id);
	if (r.id == NULL)
		return STATUS_READ_MALFORMED;
	if (scan_take(&s, "["))
		inner = status_text_reader_copy(reader, scan_until(&s, "]"));
	scan_take(&s, "]");
	while (*s == '(' && status_text_resources_scan_flags(reader, &r, &s))
		;
	if (entry->kind == ENTRY_PROMOTABLE)
		r.promotable = TRI_TRUE;
	if (r.kind == PCMK_BUNDLE)
		r.image = inner;
	reader->node = NULL;
	status_text_resources_leave(reader, &r, entry->indent);
	enum status_read read = status_text_resources_open(reader, r, entry->indent,
							   r.kind == PCMK_CLONE ? inner : NULL);
	if (read != STATUS_READ_OK || r.kind != PCMK_BUNDLE || strstr(entry->text, " set:") != NULL)
		return read;
	/* A bundle's only replica has no line of its own. */
	reader->is_abridged = true;
	reader->sets[0].member_indent = entry->indent + 1;
	return status_text_resources_open(reader, status_text_resources_new(PCMK_REPLICA),
					  entry->indent, NULL);
}

/* "Masters: [ ash ]", "Stopped (disabled): [ ash elm ]", "Unpromoted (target-role): [ elm ]" */
enum status_read status_text_resources_read_instances(struct status_reader *reader,
						      const struct status_entry *entry)
{
	struct pcmk_resource list = status_text_resources_new(PCMK_PRIMITIVE);
	const char *s = entry->text;
	struct slice role = scan_until(&s, " :");
	list.role = pcmk_role_read(role.s, role.len - (role.s[role.len - 1] == 's'));
	struct slice flag = scan_parentheses(&s);
	if (scan_is(flag, "disabled") || scan_is(flag, "target-role"))
		list.target_role = list.role == PCMK_ROLE_STOPPED ? "Stopped" : "Unpromoted";
	struct status_set *set = &reader->sets[0];
	if (reader->depth == 0 ||
	    status_text_resources_at(reader, set->index)->kind != PCMK_CLONE ||
	    list.role == PCMK_ROLE_UNKNOWN || !scan_take(&s, ":") ||
	    !status_text_resources_scan_nodes(reader, &list, &s))
		return STATUS_READ_MALFORMED;
	const struct pcmk_resource *clone = status_text_resources_at(reader, set->index);
	list.id = text_or(set->child, clone->id);
	/* Only the list of stopped instances includes unmanaged and failed ones. */
	if (list.role == PCMK_ROLE_STOPPED) {
		list.managed = clone->managed == TRI_FALSE ? TRI_FALSE : TRI_UNKNOWN;
		list.failed = TRI_UNKNOWN;
		list.blocked = TRI_UNKNOWN;
	}
	list.failure_ignored = TRI_UNKNOWN;
	reader->depth = 1;
	reader->is_abridged = true;
	if (set->members == 0)
		set->member_indent = entry->indent;
	for (uint32_t i = 0; i < list.node_count; i++) {
		struct pcmk_resource instance = list;
		instance.node_count = list.role != PCMK_ROLE_STOPPED;
		instance.nodes = instance.node_count == 0 ? NULL : &list.nodes[i];
		status_text_resources_add(reader, instance);
	}
	return STATUS_READ_OK;
}

/* Takes what follows the agent. Its order depends on the version: "FAILED Master ash (blocked)", "Started ash (unmanaged) FAILED". */
static bool status_text_resources_scan_state(struct status_reader *reader, struct pcmk_resource *r,
					     const char *s)
{
	while (*s != '\0') {
		if (*s == '(' || *s == '[') {
			if (!(*s == '(' ? status_text_resources_scan_flags(reader, r, &s)
					: status_text_resources_scan_nodes(reader, r, &s)))
				return false;
			continue;
		}
		struct slice word = scan_until(&s, " ([");
		enum pcmk_role role = pcmk_role_read(word.s, word.len);
		bool has_state = r->role != PCMK_ROLE_UNKNOWN || r->failed == TRI_TRUE;
		if (scan_is(word, "ORPHANED") || (!has_state && scan_is(word, "REMOVED")))
			r->orphaned = TRI_TRUE;
		else if (word.len == strlen("FAILED") && text_has_prefix(word.s, "FAILED"))
			r->failed = TRI_TRUE;
		else if (role != PCMK_ROLE_UNKNOWN && r->role == PCMK_ROLE_UNKNOWN)
			r->role = role;
		else if (has_state && r->node_count == 0)
			status_text_resources_put_on(reader, r,
						     status_text_reader_copy(reader, word));
		else
			return has_state; /* the rest is a remark of the sender */
	}
	return r->role != PCMK_ROLE_UNKNOWN || r->failed == TRI_TRUE;
}

/* Fills in what follows from the rest. "FAILED" hides every role but Promoted. */
static void status_text_resources_complete(struct status_reader *reader, struct pcmk_resource *r)
{
	const struct pcmk_resource *top =
		reader->depth == 0 ? NULL : status_text_resources_at(reader, reader->sets[0].index);
	if (r->role == PCMK_ROLE_UNKNOWN && r->node_count == 0)
		r->role = PCMK_ROLE_STOPPED;
	else if (r->role == PCMK_ROLE_UNKNOWN && top != NULL && top->promotable == TRI_TRUE)
		r->role = PCMK_ROLE_UNPROMOTED;
	else if (r->role == PCMK_ROLE_UNKNOWN)
		r->role = PCMK_ROLE_STARTED;
	/* The node is the one that it is locked to, or that has a pending monitor. */
	if (r->role == PCMK_ROLE_STOPPED && (r->locked_to != NULL || r->pending != NULL))
		r->node_count = 0;
	/* Before 1.1.14, a blocked resource is called unmanaged. */
	if (r->failed == TRI_TRUE && r->managed == TRI_FALSE && r->blocked == TRI_FALSE)
		r->blocked = TRI_UNKNOWN;
}

/* Adds a replica that is printed as one line. Besides the resource in it, crm_mon counts its container, connection and address. */
static enum status_read status_text_resources_add_replica(struct status_reader *reader,
							  struct pcmk_resource r, bool has_address)
{
	bool is_container = (profile_agents_find_stock(r.agent)->flags & AGENT_CONTAINER) != 0;
	reader->instances += (is_container ? 0 : 2) + has_address;
	reader->is_abridged = true;
	status_text_resources_open(reader, status_text_resources_new(PCMK_REPLICA), 0, NULL);
	status_text_resources_add(reader, r);
	reader->depth--;
	return STATUS_READ_OK;
}

static const char *status_text_resources_copy_agent(struct status_reader *reader, struct slice span)
{
	struct bytes agent = { 0 };
	pcmk_agent_append(&agent, span.s, span.len);
	const char *copy = status_text_reader_copy(reader, (struct slice){ agent.data, agent.len });
	bytes_done(&agent);
	return copy;
}

/* "vip (ocf::heartbeat:IPaddr2): Started ash", "mq-0 (192.0.2.7) (ocf:heartbeat:rabbitmq-cluster): Stopped" */
enum status_read status_text_resources_read_primitive(struct status_reader *reader,
						      const struct status_entry *entry)
{
	struct pcmk_resource r = status_text_resources_new(PCMK_PRIMITIVE);
	const char *s = entry->text;
	r.id = status_text_reader_copy(reader, scan_until(&s, " ("));
	struct slice agent = scan_parentheses(&s);
	bool has_address = *s == '(';
	if (has_address)
		agent = scan_parentheses(&s);
	if (r.id == NULL || !scan_take(&s, ":") || !status_text_resources_scan_state(reader, &r, s))
		return STATUS_READ_MALFORMED;
	r.agent = status_text_resources_copy_agent(reader, agent);
	/* crm_mon --group-by-node */
	if (r.node_count == 0 && r.role != PCMK_ROLE_STOPPED && reader->node != NULL &&
	    entry->section <= STATUS_NODES && entry->indent > reader->node_indent) {
		status_text_resources_put_on(reader, &r, reader->node);
		r.by_node = reader->model->grouped_by_node = TRI_TRUE;
	}
	if (r.node_count == 0 && r.role >= PCMK_ROLE_STARTED && r.role <= PCMK_ROLE_PROMOTED)
		return STATUS_READ_MALFORMED;
	status_text_resources_leave(reader, &r, entry->indent);
	status_text_resources_complete(reader, &r);
	const struct status_set *set = status_text_resources_set(reader);
	if (set != NULL && status_text_resources_at(reader, set->index)->kind == PCMK_BUNDLE)
		return status_text_resources_add_replica(reader, r, has_address);
	return status_text_resources_add(reader, r);
}

/* Whether an abridged clone can hide this many instances: each node in its lists can stand for a group. */
static bool status_text_resources_can_hide(const struct status_reader *reader, size_t clone,
					   int64_t missing)
{
	const struct pcmk_resource *resources = reader->resources.items;
	int64_t listed = 0;
	size_t end = clone + 1;
	for (; end < reader->resources.count && resources[end].depth > 0; end++)
		listed += resources[end].agent == NULL && resources[end].kind == PCMK_PRIMITIVE;
	bool may_be_cut = end == reader->resources.count && end - clone - 1 < reader->nodes.count;
	return listed > 0 && missing % listed == 0 && resources[clone].promotable != TRI_TRUE &&
	       !may_be_cut;
}

bool status_text_resources_may_be_abridged(const struct status_reader *reader, int64_t missing)
{
	const struct pcmk_resource *resources = reader->resources.items;
	/* A clone has an instance for each remote node, too, and lists only those that it may run on. */
	VEC_FOREACH (const struct pcmk_node, node, &reader->nodes) {
		if (node->type != PCMK_NODE_MEMBER)
			return reader->is_abridged;
	}
	for (size_t i = 0; i < reader->resources.count; i++) {
		if (resources[i].kind == PCMK_BUNDLE)
			return reader->is_abridged;
		if (resources[i].kind == PCMK_CLONE &&
		    status_text_resources_can_hide(reader, i, missing))
			return true;
	}
	return false;
}

/* The instances in a list have the agent of one that is printed in full, and come after it. */
void status_text_resources_end(struct status_reader *reader)
{
	const struct pcmk_resource *before = NULL;
	reader->instances -= (int64_t)repeats_drop(&reader->resources);
	VEC_FOREACH (struct pcmk_resource, r, &reader->resources) {
		if (r->agent == NULL && before != NULL && before->parent == r->parent &&
		    same_text(before->id, r->id))
			r->agent = before->agent;
		before = r;
	}
}
