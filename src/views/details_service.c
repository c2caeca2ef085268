/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The unit or container behind a server of HAProxy, on the server's page. */

#include <inttypes.h>
#include <string.h>

#include "base/bytes.h"
#include "model/advice.h"
#include "model/units/services.h"
#include "views/details_page.h"

static void details_service_text(struct details *d, const char *label,
				 const struct service_words *words)
{
	for (size_t i = 0; i < words->count; i++)
		details_row(d, i == 0 ? label : "", ROLE_TEXT, words->items[i]);
}

/* A node's own names of files and units are hostile text, and this command is copied. */
static void details_service_log(struct details *d, const struct node_service *service,
				const char *node)
{
	bool file = service->logs.count > 0;
	const char *const words[] = { file ? "tail" : "journalctl", "-n", "50",
				      file ? service->logs.items[0] : "-u", service->unit };
	details_command(d, "view log", advice_look(d->arena, node, words, file ? 4 : 5));
}

void details_service(struct details *d, const struct cluster_proxy *proxy)
{
	const struct node_service *service = service_behind(d->cluster, proxy);
	if (proxy->row->type != HAP_SERVER || proxy->node == CLUSTER_NONE)
		return;
	const char *node = d->cluster->nodes[proxy->node].name;
	const struct snapshot_source *source = services_source(d->cluster->snapshot, node);
	const char *unread = source == NULL ? NULL : service_missing_reason(source);
	if (service == NULL && unread == NULL)
		return;
	details_section(d, "Service", node);
	if (service == NULL) {
		details_say(d, ROLE_DIM, "Unknown: %s", unread);
		return;
	}
	details_row(d, "unit", ROLE_TEXT, service->unit);
	details_row(d, "container", ROLE_TEXT, service->container);
	details_row(d, "runs in", ROLE_TEXT, service->held_by);
	details_row(d, "port held by", ROLE_WARNING, service->intruder);
	details_row(d, "identified", ROLE_TEXT,
		    service->pacemaker                  ? "managed by Pacemaker"
		    : service->found == SERVICE_LISTENS ? "listening on the server's port"
		    : service->found == SERVICE_NOTED   ? "previously listened on the server's port"
							: "guessed from its name");
	if (service->pacemaker || service->shared_unit != SHARED_UNIT_NONE)
		return;
	const struct stamp since = { .ms = service->since_ms, .text = "" };
	char when[96];
	details_row(d, "state", service_is_down(service) ? ROLE_WARNING : ROLE_TEXT,
		    service_state_text(service));
	if (service->since_ms >= 0)
		details_row(d, "started", ROLE_TEXT, details_when(d, &since, when, sizeof(when)));
	if (service->restarts > 0)
		details_rowf(d, "restarts", ROLE_TEXT, "%" PRId64 " by systemd", service->restarts);
	details_row(d, "last error", ROLE_TEXT, service->log_reason);
	details_service_text(d, "also serves", &service->shares);
	details_service_text(d, "also restarts", &service->stops);
	details_service_text(d, "log", &service->logs);
	details_service_log(d, service, node);
}
