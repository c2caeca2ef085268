/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/json_cluster.h"

#include "base/attr.h"
#include "model/network/old_sessions.h"
#include "support/test.h"

static void check_server_state(struct object *o, const struct server_state *state)
{
	static const char *const words[] = { "forced_maint", "inherited_maint", "configured_maint",
					     "forced_drain", "inherited_drain", "resolution_maint",
					     "name_set" };
	const char *expected[ARRAY_SIZE(words)];
	size_t count = 0;
	take_text(o, "fqdn", state == NULL ? NULL : state->fqdn);
	take_number(o, "initial_weight", state == NULL ? -1 : state->initial_weight);
	if (state == NULL) {
		take_text(o, "admin_state", NULL);
		return;
	}
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if ((state->admin >> i & 1) != 0)
			expected[count++] = words[i];
	}
	take_texts(o, "admin_state", expected, count);
}

static void check_services(json_t *services, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *s = &cluster->services[i];
		struct object o = object_of(json_array_get(services, i));
		take_text(&o, "name", s->name);
		take_text(&o, "backend", s->backend);
		take_text(&o, "instance", s->instance);
		take_text(&o, "resource",
			  s->resource == CLUSTER_NONE ? NULL
						      : cluster->resources[s->resource].pcmk->id);
		take_number(&o, "servers_up", (int64_t)s->servers_up);
		take_number(&o, "servers_total", (int64_t)s->servers_total);
		take_text(&o, "purpose", purpose_word(s->purpose));
		take_number(&o, "standbys", (int64_t)s->standbys);
		take_texts(&o, "nodes", s->nodes, s->node_count);
		all_taken(&o);
	}
}

void check_proxies(struct object *cluster, const struct cluster *c)
{
	json_t *proxies = take_array(cluster, "proxies", c->proxy_count);
	for (size_t i = 0; i < c->proxy_count; i++) {
		struct object o = object_of(json_array_get(proxies, i));
		take_number(&o, "old_sessions", old_sessions_count(c, &c->proxies[i]));
		check_server_state(&o, c->proxies[i].state);
	}
	check_services(take_array(cluster, "services", c->service_count), c);
}
