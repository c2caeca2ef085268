/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "wording/change.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/haproxy.h"
#include "model/tri.h"

static const struct {
	const char *name;
	enum severity severity;
	const char *noun;
	enum verb verb;
	const char *state;
} rows[] = {
#define X(id, ...) { __VA_ARGS__ },
	TIMELINE_KINDS(X)
#undef X
};

const char *change_kind_name(enum timeline_kind kind)
{
	return rows[kind].name;
}

enum severity change_kind_severity(enum timeline_kind kind)
{
	return rows[kind].severity;
}

enum timeline_kind change_kind_find(const char *name)
{
	enum timeline_kind kind = 0;
	while (kind < TIMELINE_KIND_COUNT && strcmp(rows[kind].name, name) != 0)
		kind++;
	return kind;
}

struct statement change_statement(enum timeline_kind kind, const char *thing)
{
	const char *noun = rows[kind].noun;
	/* "Pacemaker started on node1" */
	bool on_node = kind == TIMELINE_PACEMAKER_STARTED || kind == TIMELINE_PACEMAKER_STOPPED;
	bool alone = thing == NULL || on_node;
	return (struct statement){
		.kind = alone ? NULL : noun,
		.name = alone ? noun : thing,
		.verb = rows[kind].verb,
		.state = rows[kind].state,
		.place = on_node ? thing : NULL,
	};
}

static enum node_standing change_node_standing(const struct pcmk_node *node,
					       const struct pacemaker *in)
{
	bool online = node->online == TRI_TRUE;
	if (node->type == PCMK_NODE_PING)
		return NODE_UNKNOWN;
	if (node->unclean == TRI_TRUE)
		return online && pcmk_failed_stop(in, node->name) != NULL ? NODE_DOOMED : NODE_LOST;
	/* A leaving node has left the process group of the daemons before it is offline, and is reported as pending, too. */
	if (node->pending == TRI_TRUE && node->shutdown != TRI_TRUE)
		return NODE_BETWEEN;
	return node->online == TRI_UNKNOWN ? NODE_UNKNOWN : online ? NODE_HERE : NODE_AWAY;
}

struct node_seen change_see_node(const struct pcmk_node *node, const struct pacemaker *in)
{
	return (struct node_seen){ *node, change_node_standing(node, in) };
}

/* A working node joins again when the cluster has another DC: it has not left for that. */
static bool change_is_there(const struct node_seen *seen)
{
	return seen->standing >= NODE_DOOMED ||
	       (seen->standing == NODE_BETWEEN && !pcmk_is_without_pacemaker(&seen->node));
}

enum timeline_kind change_node_kind(const struct node_seen *before, const struct node_seen *now,
				    bool is_fenced)
{
	bool was_asked = before->node.shutdown == TRI_TRUE || now->node.expected_up == TRI_FALSE;
	if (before->standing == NODE_UNKNOWN || now->standing == NODE_UNKNOWN ||
	    change_is_there(before) == change_is_there(now))
		return TIMELINE_KIND_COUNT;
	if (change_is_there(now))
		return TIMELINE_NODE_JOINED;
	return was_asked && !is_fenced && now->standing != NODE_LOST ? TIMELINE_NODE_LEFT
								     : TIMELINE_NODE_LOST;
}

enum timeline_kind change_quorum_kind(int8_t before, int8_t now)
{
	return !tri_changed(before, now) ? TIMELINE_KIND_COUNT
	       : now == TRI_TRUE         ? TIMELINE_QUORUM_GAINED
					 : TIMELINE_QUORUM_LOST;
}

bool change_is_new_dc(const struct pcmk_summary *before, const struct pcmk_summary *now)
{
	if (before->dc_present == TRI_FALSE)
		return now->dc_present == TRI_TRUE;
	return before->dc != NULL && now->dc != NULL && strcmp(before->dc, now->dc) != 0;
}

bool change_is_configured(const struct pcmk_summary *before, const struct pcmk_summary *now)
{
	/* Two changes can be of the same second, but then they are by others. */
	return before->last_change.text != NULL && now->last_change.text != NULL &&
	       (strcmp(before->last_change.text, now->last_change.text) != 0 ||
		!same_text(before->change_user, now->change_user) ||
		!same_text(before->change_client, now->change_client) ||
		!same_text(before->change_origin, now->change_origin));
}

bool change_is_by_somebody(const struct pcmk_summary *before, const struct pcmk_summary *now)
{
	return change_is_configured(before, now) &&
	       !pcmk_is_own_change(now->change_user, now->change_client);
}

bool change_is_running(const struct pcmk_resource *resource)
{
	return resource->role != PCMK_ROLE_STOPPED && resource->role != PCMK_ROLE_STARTING &&
	       resource->role != PCMK_ROLE_UNKNOWN && resource->node_count > 0;
}

int8_t change_is_promoted(const struct pcmk_resource *resource)
{
	switch (resource->role) {
	case PCMK_ROLE_PROMOTED:
	case PCMK_ROLE_DEMOTING: return TRI_TRUE;
	case PCMK_ROLE_UNPROMOTED:
	case PCMK_ROLE_PROMOTING: return TRI_FALSE;
	default: return TRI_UNKNOWN;
	}
}

static enum timeline_kind change_row_kind(const struct hap_row *row)
{
	bool server = row->type == HAP_SERVER;
	if (!server && row->type != HAP_BACKEND)
		return TIMELINE_KIND_COUNT;
	switch (row->state) {
	case HAP_STATE_NO_CHECK:
	case HAP_STATE_UP: return server ? TIMELINE_SERVER_UP : TIMELINE_BACKEND_UP;
	case HAP_STATE_DOWN: return server ? TIMELINE_SERVER_DOWN : TIMELINE_BACKEND_DOWN;
	case HAP_STATE_MAINT: return server ? TIMELINE_SERVER_MAINTENANCE : TIMELINE_KIND_COUNT;
	case HAP_STATE_NOLB:
	case HAP_STATE_DRAIN: return server ? TIMELINE_SERVER_DRAIN : TIMELINE_KIND_COUNT;
	default: return TIMELINE_KIND_COUNT;
	}
}

enum timeline_kind change_new_row_kind(const struct hap_row *before, const struct hap_row *now)
{
	enum timeline_kind kind = change_row_kind(now);
	bool is_same = before != NULL &&
		       (before->state == HAP_STATE_UNKNOWN || change_row_kind(before) == kind);
	return is_same ? TIMELINE_KIND_COUNT : kind;
}

const char *change_check_words(const struct hap_row *row, struct arena *arena)
{
	const char *status = row->texts[HAP_CHECK_STATUS];
	const char *words = row->texts[HAP_LAST_CHK];
	if (row->status != NULL && strstr(row->status, "(agent)") != NULL) {
		status = row->texts[HAP_AGENT_STATUS];
		words = row->texts[HAP_LAST_AGT];
	}
	if (words == NULL || words[0] == '\0')
		words = row->texts[HAP_CHECK_DESC];
	words = words == NULL ? "" : words + strspn(words, " ");
	status = text_or(status, "");
	bool both = status[0] != '\0' && words[0] != '\0' && strcmp(status, words) != 0;
	if (status[0] == '\0' && words[0] == '\0')
		return NULL;
	return arena_printf(arena, "%s%s%s", status, both ? " " : "",
			    both || status[0] == '\0' ? words : "");
}
