/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a cluster needs the output of node tools such as drbdsetup, sbd or booth. */

#include "model/node_tools.h"

#include <stdio.h>
#include <string.h>

#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/corosync.h"
#include "model/daemon.h"
#include "model/pacemaker.h"
#include "model/profile_agents.h"
#include "model/snapshot.h"

/* Only an OCF agent has a provider: the systemd unit of this name replicates nothing that Pacemaker knows of. */
static bool node_tools_is_mariadb(const struct cib_resource *resource)
{
	return resource->provider != NULL &&
	       profile_agents_has(resource->type, AGENT_REPLICA_QUERY);
}

static bool node_tools_are_configured(const struct cib *cib)
{
	const char *watchdog = cib_value(&cib->properties, "have-watchdog");
	if (same_text(watchdog, "true"))
		return true;
	for (size_t i = 0; i < cib->resource_count; i++) {
		const char *type = cib->resources[i].type;
		if (profile_agents_has(type, AGENT_OWN_TOOLS))
			return true;
		if (node_tools_is_mariadb(&cib->resources[i]))
			return true;
	}
	return false;
}

bool node_tools_are_wanted(const struct snapshot *snapshot)
{
	/* SBD may be what keeps it from starting, and without it there is no CIB to show whether SBD is used. */
	if (daemon_find_stopped_pacemaker(snapshot) != NULL)
		return true;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *s = snapshot->sources[i].section;
		if (s == NULL)
			continue;
		if ((s->kind == SECTION_PACEMAKER && s->data.pacemaker->ticket_count > 0) ||
		    (s->kind == SECTION_COROSYNC && s->data.corosync->qdevice != NULL))
			return true;
	}
	return snapshot->cib != NULL && node_tools_are_configured(snapshot->cib->data.cib);
}

void node_tools_list_sockets(const struct snapshot *snapshot, char *out, size_t size)
{
	const struct cib *cib = snapshot->cib == NULL ? NULL : snapshot->cib->data.cib;
	size_t len = 0;
	out[0] = '\0';
	for (size_t i = 0; cib != NULL && i < cib->resource_count; i++) {
		if (!node_tools_is_mariadb(&cib->resources[i]))
			continue;
		const char *socket =
			text_or(cib_value(&cib->resources[i].parameters, "socket"), "");
		if (strchr(socket, '\n') == NULL && len + strlen(socket) + 1 < size)
			len += (size_t)snprintf(out + len, size - len, "%s\n", socket);
	}
}

const struct node_tools *node_tools_find(const struct snapshot *snapshot, const char *node)
{
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		const struct section *s = snapshot->tools[i].section;
		if (s != NULL && host_is_same(s->data.tools->node, node))
			return s->data.tools;
	}
	return NULL;
}
