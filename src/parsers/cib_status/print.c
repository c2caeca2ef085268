/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serializes a computed status as crm_mon XML. */

#include "parsers/cib_status/print.h"

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "model/cib.h"
#include "model/members.h"
#include "model/pacemaker.h"
#include "model/tri.h"

/* Appends the escaped text of an attribute. */
static void print_escaped(struct bytes *out, const char *s)
{
	while (*s != '\0') {
		size_t plain = strcspn(s, "&<>\"\n\t\r");
		bytes_append(out, s, plain);
		s += plain;
		if (*s != '\0')
			bytes_printf(out, "&#%d;", *s++);
	}
}

/* Appends the members of a struct that are known as attributes. */
static void print_members(struct bytes *out, const struct member *members, const void *of)
{
	for (const struct member *m = members; m->type != MEMBER_END; m++) {
		const struct member_value value = member_get(m, of);
		if (m->attribute == NULL)
			continue;
		if (m->type == MEMBER_TEXT || m->type == MEMBER_STAMP)
			cib_xml_attribute(out, m->attribute, value.text);
		else if (m->type == MEMBER_TRUTH && value.number != TRI_UNKNOWN)
			cib_xml_attribute(out, m->attribute, value.number ? "true" : "false");
		else if (value.number != -1)
			bytes_printf(out, " %s=\"%lld\"", m->attribute, (long long)value.number);
	}
}

/* Appends an element for each struct of an array. */
static void print_list(struct bytes *out, const char *element, const struct member *members,
		       const void *items, size_t count, size_t size)
{
	for (size_t i = 0; i < count; i++) {
		bytes_printf(out, "<%s", element);
		print_members(out, members, (const char *)items + i * size);
		bytes_append_string(out, "/>\n");
	}
}

static void print_close(struct bytes *out, const char *element)
{
	bytes_printf(out, "</%s>\n", element);
}

static void print_node_name(struct bytes *out, const char *name, const char *end)
{
	bytes_append_string(out, "<node");
	cib_xml_attribute(out, "name", name);
	bytes_append_string(out, end);
}

/* Members that JSON lacks, or has elsewhere. */

/* clang-format off */
#define M(member, attribute) MEMBER(OF, member, NULL, attribute)
#define OF pcmk_summary
static const struct {
	const char *element;
	struct member members[6];
} summary[] = {
	{ "stack", { M(stack, "type"), M(daemon_state, "pacemakerd-state") } },
	{ "current_dc", { M(dc_present, "present"), M(dc_version, "version"), M(dc, "name"),
			  M(quorate, "with_quorum"), M(mixed_version, "mixed_version") } },
	{ "last_update", { M(last_update, "time") } },
	{ "last_change", { M(last_change, "time"), M(change_user, "user"), M(change_client, "client"),
			   M(change_origin, "origin") } },
	{ "nodes_configured", { M(nodes_configured, "number") } },
	{ "resources_configured", { M(resources_configured, "number"), M(resources_disabled, "disabled"),
				    M(resources_blocked, "blocked") } },
	{ "cluster_options", { M(stonith_enabled, "stonith-enabled"), M(symmetric, "symmetric-cluster"),
			       M(no_quorum_policy, "no-quorum-policy"), M(maintenance_mode, "maintenance-mode"),
			       M(stop_all_resources, "stop-all-resources") } },
};
#undef OF
#define OF pcmk_attribute
static const struct member attributes[] = {
	M(name, "name"), M(value, "value"), M(expected, "expected"), { 0 }
};
#undef OF
#define OF pcmk_history
static const struct member histories[] = {
	M(resource, "id"), M(orphaned, "orphan"), M(migration_threshold, "migration-threshold"),
	M(fail_count, "fail-count"), M(last_failure, "last-failure"), { 0 }
};
#undef OF
#define OF pcmk_operation
static const struct member operations[] = {
	M(call, "call"), M(task, "task"), M(rc, "rc"), M(rc_text, "rc_text"), M(interval_ms, "interval"),
	M(last_change, "last-rc-change"), M(exec_ms, "exec-time"), M(queue_ms, "queue-time"), { 0 }
};
#undef OF
/* clang-format on */

static void print_nodes(const struct pacemaker *status, struct bytes *out)
{
	static const char *const types[] = {
		[PCMK_NODE_MEMBER] = "member", [PCMK_NODE_REMOTE] = "remote",
		[PCMK_NODE_GUEST] = "remote",  [PCMK_NODE_BUNDLE] = "remote",
		[PCMK_NODE_PING] = "ping",
	};
	bytes_append_string(out, "<nodes>\n");
	for (size_t i = 0; i < status->node_count; i++) {
		const struct pcmk_node *n = &status->nodes[i];
		bytes_append_string(out, "<node");
		cib_xml_attribute(out, "name", n->name);
		cib_xml_attribute(out, "id", n->id);
		cib_xml_attribute(out, "type", types[n->type]);
		print_members(out, pcmk_node_members, n);
		bytes_append_string(out, "/>\n");
	}
	print_close(out, "nodes");
}

static void print_attributes(const struct pacemaker *status, struct bytes *out)
{
	bytes_append_string(out, "<node_attributes>\n");
	for (size_t i = 0; i < status->node_count; i++) {
		const struct pcmk_node *n = &status->nodes[i];
		print_node_name(out, n->name, ">\n");
		print_list(out, "attribute", attributes, n->attributes, n->attribute_count,
			   sizeof(*n->attributes));
		print_close(out, "node");
	}
	print_close(out, "node_attributes");
}

static const char *const kinds[] = {
	[PCMK_PRIMITIVE] = "resource", [PCMK_GROUP] = "group",     [PCMK_CLONE] = "clone",
	[PCMK_BUNDLE] = "bundle",      [PCMK_REPLICA] = "replica",
};

static void print_resource(const struct pcmk_resource *r, struct bytes *out)
{
	bytes_printf(out, "<%s", kinds[r->kind]);
	cib_xml_attribute(out, "id", r->id);
	/* Both halves of a migration have the same role. */
	if (r->kind == PCMK_PRIMITIVE)
		cib_xml_attribute(out, "role", pcmk_role_name(r->role));
	print_members(out, pcmk_resource_members, r);
	print_members(out, pcmk_resource_details, r);
	bytes_append_string(out, ">\n");
	for (size_t i = 0; i < r->node_count; i++)
		print_node_name(out, r->nodes[i], "/>\n");
}

/* Parents come before their children: elements at the depth of the next item or below are closed first. */
static void print_resources(const struct pacemaker *status, struct bytes *out)
{
	enum pcmk_kind open[UINT8_MAX + 1] = { 0 };
	size_t depth = 0;
	bytes_append_string(out, "<resources>\n");
	for (size_t i = 0; i < status->resource_count; i++) {
		const struct pcmk_resource *r = &status->resources[i];
		while (depth > r->depth)
			print_close(out, kinds[open[--depth]]);
		print_resource(r, out);
		open[depth++] = r->kind;
	}
	while (depth > 0)
		print_close(out, kinds[open[--depth]]);
	print_close(out, "resources");
}

static void print_histories(const struct pacemaker *status, struct bytes *out)
{
	const char *node = NULL;
	if (status->has_history != TRI_TRUE)
		return;
	bytes_append_string(out, "<node_history>\n");
	for (size_t i = 0; i < status->history_count; i++) {
		const struct pcmk_history *h = &status->history[i];
		if (!same_text(node, h->node)) {
			if (node != NULL)
				print_close(out, "node");
			node = h->node;
			print_node_name(out, node, ">\n");
		}
		bytes_append_string(out, "<resource_history");
		print_members(out, histories, h);
		bytes_append_string(out, ">\n");
		print_list(out, "operation_history", operations, h->operations, h->operation_count,
			   sizeof(*h->operations));
		print_close(out, "resource_history");
	}
	if (node != NULL)
		print_close(out, "node");
	print_close(out, "node_history");
}

static void print_failures(const struct pacemaker *status, struct bytes *out)
{
	struct bytes reason = { 0 };
	bytes_append_string(out, "<failures>\n");
	for (size_t i = 0; i < status->failure_count; i++) {
		const struct pcmk_failure *f = &status->failures[i];
		bytes_append_string(out, "<failure");
		print_members(out, pcmk_failure_members, f);
		/* crm_mon escapes the reason twice: the reader expects it. */
		bytes_reset(&reason);
		if (f->exit_reason != NULL)
			print_escaped(&reason, f->exit_reason);
		cib_xml_attribute(out, "exitreason", f->exit_reason == NULL ? NULL : reason.data);
		bytes_append_string(out, "/>\n");
	}
	print_close(out, "failures");
	bytes_done(&reason);
}

void cib_status_print_fencing(const struct pcmk_fencing *fencing, size_t count, struct bytes *out)
{
	bytes_append_string(out, "<fence_history>\n");
	print_list(out, "fence_event", pcmk_fencing_members, fencing, count, sizeof(*fencing));
	print_close(out, "fence_history");
}

void cib_status_print_with(const struct pacemaker *status, const struct bytes *fencing,
			   struct bytes *out)
{
	bytes_append_string(out, "<pacemaker-result");
	cib_xml_attribute(out, "api-version", status->api_version);
	bytes_append_string(out, ">\n<summary>\n");
	for (size_t i = 0; i < ARRAY_SIZE(summary); i++)
		print_list(out, summary[i].element, summary[i].members, &status->summary, 1, 0);
	print_close(out, "summary");
	print_nodes(status, out);
	print_resources(status, out);
	print_attributes(status, out);
	print_histories(status, out);
	print_failures(status, out);
	bytes_append(out, fencing->data, fencing->len);
	bytes_append_string(out, "<tickets>\n");
	for (size_t i = 0; i < status->ticket_count; i++) {
		bytes_append_string(out, "<ticket");
		print_members(out, pcmk_ticket_members, &status->tickets[i]);
		if (status->tickets[i].expires_ms > 0)
			bytes_printf(out, " expires=\"%lld\"",
				     (long long)status->tickets[i].expires_ms / 1000);
		bytes_append_string(out, "/>\n");
	}
	bytes_append_string(out, "</tickets>\n<bans>\n");
	print_list(out, "ban", pcmk_ban_members, status->bans, status->ban_count,
		   sizeof(*status->bans));
	bytes_append_string(out, "</bans>\n<status code=\"0\" message=\"OK\"/>\n"
				 "</pacemaker-result>\n");
}

void cib_status_print(const struct pacemaker *status, struct bytes *out)
{
	struct bytes fencing = { 0 };
	if (status->fencing_count > 0)
		cib_status_print_fencing(status->fencing, status->fencing_count, &fencing);
	cib_status_print_with(status, &fencing, out);
	bytes_done(&fencing);
}
