/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Separates the state and weight that an operator set for an HAProxy server from the effects of
 * health checks, tracking and slow start. */

#include "actions/commands/server_settings.h"

#include <ctype.h>
#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/tri.h"

const struct cluster_proxy *server_followed(const struct cluster *cluster,
					    const struct cluster_proxy *proxy)
{
	const char *name = proxy->row->texts[HAP_TRACKED];
	for (size_t i = 0; !text_is_empty(name) && i < cluster->proxy_count; i++) {
		const struct cluster_proxy *other = &cluster->proxies[i];
		if (other->row->type == HAP_SERVER && hap_is_called(other->row, name) &&
		    strcmp(other->instance, proxy->instance) == 0)
			return other;
	}
	return NULL;
}

/* Whether the server is in maintenance because of a tracked server or a failed name resolution, not by a command. */
static bool server_settings_inherits_maint(const struct hap_row *row)
{
	return row->status != NULL && (strstr(row->status, "(via ") != NULL ||
				       strstr(row->status, "(resolution)") != NULL);
}

/* Whether a drained server was not drained by a command. HAProxy 1.5 reports a server of weight 0 as drained, and has
 * no servers' state. */
static bool server_settings_inherits_drain(const struct cluster *cluster,
					   const struct cluster_proxy *proxy)
{
	if (proxy->state != NULL && server_is_drained(proxy->state))
		return (proxy->state->admin & SERVER_FORCED_DRAIN) == 0;
	const struct cluster_proxy *followed = server_followed(cluster, proxy);
	return (followed != NULL && followed->row->state == HAP_STATE_DRAIN) ||
	       (proxy->state == NULL && proxy->row->numbers[HAP_WEIGHT] == 0);
}

enum hap_state server_settings_state(const struct cluster *cluster,
				     const struct cluster_proxy *proxy)
{
	const struct hap_row *row = proxy->row;
	uint32_t admin = proxy->state == NULL ? 0 : proxy->state->admin;
	bool drained = (admin & SERVER_FORCED_DRAIN) != 0;
	switch (row->state) {
	case HAP_STATE_MAINT:
		if (!server_settings_inherits_maint(row) || (admin & SERVER_FORCED_MAINT) != 0)
			return HAP_STATE_MAINT;
		return drained ? HAP_STATE_DRAIN : HAP_STATE_UP;
	case HAP_STATE_DRAIN:
		return server_settings_inherits_drain(cluster, proxy) ? HAP_STATE_UP
								      : HAP_STATE_DRAIN;
	case HAP_STATE_DOWN: return drained ? HAP_STATE_DRAIN : HAP_STATE_UP;
	default: return HAP_STATE_UP;
	}
}

/* Whether this HAProxy reports the checks of any server. If not, a missing column does not prove that there are none. */
static bool server_settings_reports_checks(const struct cluster *cluster, const char *instance)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (p->row->texts[HAP_CHECK_STATUS] != NULL && strcmp(p->instance, instance) == 0)
			return true;
	}
	return false;
}

bool server_is_unchecked(const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	const struct hap_row *row = proxy->row;
	const char *check = row->texts[HAP_CHECK_STATUS];
	if (server_followed(cluster, proxy) != NULL)
		return false;
	if (row->state == HAP_STATE_NO_CHECK)
		return true;
	if (row->state == HAP_STATE_UP)
		return false;
	if (proxy->state != NULL && proxy->state->checked != TRI_UNKNOWN)
		return proxy->state->checked == TRI_FALSE;
	/* Up to 2.4, HAProxy reports a server that is never checked as initialising forever. */
	return (check == NULL || strcmp(check, "INI") == 0) &&
	       row->texts[HAP_AGENT_STATUS] == NULL &&
	       server_settings_reports_checks(cluster, proxy->instance);
}

int64_t server_weight(const struct cluster_proxy *proxy)
{
	const int64_t *numbers = proxy->row->numbers;
	if (numbers[HAP_UWEIGHT] >= 0)
		return numbers[HAP_UWEIGHT];
	if (!hap_is_starting_slowly(proxy->row))
		return numbers[HAP_WEIGHT];
	return proxy->state == NULL ? -1 : proxy->state->weight;
}

bool server_settings_hides_pause(const struct cluster *cluster, const char *instance)
{
	static const char *const versions[] = { "2.3",   "2.4",   "2.5",   "2.6.0", "2.6.1",
						"2.6.2", "2.6.3", "2.6.4", "2.6.5", NULL };
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (!snapshot_source_has(source, SECTION_HAPROXY) ||
		    !same_text(source->instance, instance))
			continue;
		const struct hap_info *info = source->section->data.haproxy->info;
		if (info == NULL || info->version == NULL)
			continue;
		for (const char *const *v = versions; *v != NULL; v++) {
			size_t len = strlen(*v);
			if (strncmp(info->version, *v, len) == 0 &&
			    !isdigit((unsigned char)info->version[len]))
				return true;
		}
	}
	return false;
}
