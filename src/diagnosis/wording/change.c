/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names, severities and wording of each kind of cluster change, such as a start or a
 * fencing. */

#include "diagnosis/wording/change.h"

#include <string.h>

#include "base/arena.h"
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

struct statement change_statement(enum timeline_kind kind, const char *entity)
{
	const char *noun = rows[kind].noun;
	/* "Pacemaker started on node1" */
	bool on_node = kind == TIMELINE_PACEMAKER_STARTED || kind == TIMELINE_PACEMAKER_STOPPED;
	bool alone = entity == NULL || on_node;
	return (struct statement){
		.kind = alone ? NULL : noun,
		.name = alone ? noun : entity,
		.verb = rows[kind].verb,
		.state = rows[kind].state,
		.location = on_node ? entity : NULL,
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
	if (node->online == TRI_UNKNOWN)
		return NODE_UNKNOWN;
	return online ? NODE_HERE : NODE_AWAY;
}

struct node_seen change_see_node(const struct pcmk_node *node, const struct pacemaker *in)
{
	return (struct node_seen){ *node, change_node_standing(node, in) };
}

bool change_is_in_standby(const struct pcmk_node *node)
{
	return node->standby == TRI_TRUE || node->standby_onfail == TRI_TRUE;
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

enum timeline_kind change_row_kind(const struct hap_row *row)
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

const char *change_check_text(const struct hap_row *row, struct arena *arena)
{
	const char *status = row->texts[HAP_CHECK_STATUS];
	const char *text = row->texts[HAP_LAST_CHK];
	if (text_contains(row->status, "(agent)")) {
		status = row->texts[HAP_AGENT_STATUS];
		text = row->texts[HAP_LAST_AGT];
	}
	if (text_is_empty(text))
		text = row->texts[HAP_CHECK_DESC];
	text = text == NULL ? "" : text + strspn(text, " ");
	status = text_or(status, "");
	bool both = status[0] != '\0' && text[0] != '\0' && strcmp(status, text) != 0;
	if (status[0] == '\0' && text[0] == '\0')
		return NULL;
	return arena_printf(arena, "%s%s%s", status, both ? " " : "",
			    both || status[0] == '\0' ? text : "");
}
