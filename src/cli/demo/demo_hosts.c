/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The demo's controllers: each has the HAProxy and the VIPs that Pacemaker runs there. */

#include "cli/demo/demo_state.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/private_folder.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/network/facts.h"
#include "model/profile.h"
#include "model/profile_names.h"

#define VIP_PREFIX "ip-" /* TripleO names a VIP's resource after its address */

_Static_assert(DEMO_NODES == BALANCER_NODES, "a server on each controller");

const struct pcmk_resource *demo_hosts_find(const struct demo *demo, size_t node, const char *name)
{
	const struct pacemaker *pacemaker = demo->status->data.pacemaker;
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		struct replica replica;
		if (demo_read_host(demo, i) == node && bundle_replica(pacemaker, i, &replica) &&
		    bundle_workload(&replica) == i && strcmp(replica.name, name) == 0)
			return &pacemaker->resources[i];
	}
	return NULL;
}

/* A controller's own addresses and its VIPs. */
static struct names demo_hosts_addresses(const struct demo *demo, size_t node, struct arena *arena)
{
	const struct pacemaker *pacemaker = demo->status->data.pacemaker;
	const char **items =
		arena_array(arena, MEMBERSHIP_LINKS + pacemaker->resource_count, sizeof(*items));
	size_t count = 0;
	for (size_t link = 0; link < MEMBERSHIP_LINKS; link++)
		items[count++] = demo->nodes[node].addresses[link];
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		const struct pcmk_resource *vip = &pacemaker->resources[i];
		if (text_has_prefix(vip->id, VIP_PREFIX) && vip->failed != TRI_TRUE &&
		    demo_read_host(demo, i) == node)
			items[count++] = vip->id + strlen(VIP_PREFIX);
	}
	return (struct names){ items, count };
}

static enum balancer_fault demo_hosts_fault(const struct demo *demo, size_t service, size_t node)
{
	const struct balancer_service *what = balancer_service(service);
	if (!demo->nodes[node].member)
		return FAULT_NO_ROUTE;
	if (demo->server_failed[service][node] || (demo->read_only && what->is_database))
		return FAULT_UNAVAILABLE;
	if (what->resource == NULL)
		return FAULT_NONE;
	const struct pcmk_resource *leaf = demo_hosts_find(demo, node, what->resource);
	const bool is_running = leaf != NULL && leaf->failed != TRI_TRUE;
	if (is_running && leaf->role == PCMK_ROLE_PROMOTED)
		return FAULT_NONE;
	if (leaf != NULL && what->http_check)
		return FAULT_UNAVAILABLE;
	return is_running ? FAULT_REPLICA : FAULT_REFUSED;
}

static const char *demo_hosts_silence(const struct demo *demo, size_t node)
{
	if (!demo->nodes[node].member)
		return "No route to host";
	const struct pcmk_resource *haproxy = demo_hosts_find(demo, node, "haproxy-bundle");
	return haproxy == NULL || haproxy->failed == TRI_TRUE ? "Connection refused" : "";
}

void demo_hosts_update(struct demo *demo)
{
	demo->reports_due = 0;
	for (size_t service = 0; service < balancer_service_count(); service++) {
		for (size_t server = 0; server < DEMO_NODES; server++) {
			const enum balancer_fault fault = demo_hosts_fault(demo, service, server);
			for (size_t node = 0; node < DEMO_NODES; node++)
				balancer_set_fault(demo->hosts[node].balancer, service, server,
						   fault);
		}
	}
	struct arena *arena = arena_new();
	for (size_t node = 0; node < DEMO_NODES; node++) {
		struct demo_host *host = &demo->hosts[node];
		const struct names addresses = demo_hosts_addresses(demo, node, arena);
		const char *silence = demo_hosts_silence(demo, node);
		balancer_set_vips(host->balancer, &addresses);
		if (host->silence[0] != '\0' && silence[0] == '\0')
			balancer_restart(host->balancer);
		snprintf(host->silence, sizeof(host->silence), "%s", silence);
	}
	arena_free(arena);
}

/* A socket on each of the controller's own addresses. */
static const struct network_socket *demo_hosts_listen(const struct network_facts *facts,
						      int64_t port, struct arena *arena)
{
	struct network_socket *sockets = arena_array(arena, MEMBERSHIP_LINKS, sizeof(*sockets));
	for (size_t link = 0; link < MEMBERSHIP_LINKS; link++)
		sockets[link].at = (struct network_endpoint){ facts->addresses.items[link], port };
	return sockets;
}

/* The APIs run in units of their own, outside Pacemaker. */
static void demo_hosts_add_apis(struct network_facts *facts, struct network_daemon *daemons,
				struct arena *arena)
{
	const struct network_proxy *proxies = balancer_configuration(arena);
	for (size_t i = 0; i < balancer_service_count(); i++) {
		if (balancer_service(i)->resource != NULL ||
		    profile_names_is_stats(proxies[i].name))
			continue;
		daemons[facts->daemon_count++] = (struct network_daemon){
			.unit = arena_printf(arena, DEMO_UNIT, proxies[i].name),
			.sockets = demo_hosts_listen(facts, proxies[i].binds[0].port, arena),
			.socket_count = MEMBERSHIP_LINKS,
		};
	}
}

/* Redis has the role that Pacemaker gave it. */
static enum datastore_role demo_hosts_datastore_role(const struct pcmk_resource *leaf)
{
	if (!profile_has(profile_of_agent(leaf->agent), PROFILE_STREAMS))
		return DATASTORE_MEMBER;
	return leaf->role == PCMK_ROLE_PROMOTED ? DATASTORE_PRIMARY : DATASTORE_REPLICA;
}

static void demo_hosts_add_daemons(const struct demo *demo, size_t node,
				   struct network_facts *facts, struct arena *arena)
{
	static const char *const resources[] = { "galera", "rabbitmq", "redis" };
	static const struct datastore_condition read_only = { .kind = DATASTORE_READ_ONLY,
							      .subject = "read_only" };
	struct datastore_report *datastores =
		arena_array(arena, ARRAY_SIZE(resources), sizeof(*datastores));
	struct network_daemon *daemons = arena_array(
		arena, balancer_service_count() + ARRAY_SIZE(resources), sizeof(*daemons));
	facts->datastores = datastores;
	facts->daemons = daemons;
	demo_hosts_add_apis(facts, daemons, arena);
	for (size_t i = 0; i < ARRAY_SIZE(resources); i++) {
		const struct pcmk_resource *leaf = demo_hosts_find(demo, node, resources[i]);
		const struct profile *profile = leaf == NULL ? NULL : profile_of_agent(leaf->agent);
		if (profile == NULL || leaf->failed == TRI_TRUE)
			continue;
		/* The galera agent starts the server only when it is promoted. */
		const bool is_galera = profile_has(profile, PROFILE_MYSQL_PROTOCOL);
		if (is_galera && leaf->role != PCMK_ROLE_PROMOTED)
			continue;
		daemons[facts->daemon_count++] = (struct network_daemon){
			.container =
				arena_printf(arena, "%s-bundle-podman-%zu", resources[i], node),
			.engine = "podman",
			.is_clustered = true,
			.resource = resources[i],
			.sockets = demo_hosts_listen(facts, profile->ports[0], arena),
			.socket_count = MEMBERSHIP_LINKS,
		};
		datastores[facts->datastore_count++] = (struct datastore_report){
			.profile = profile->name,
			.address = facts->addresses.items[0],
			.port = profile->ports[0],
			.access = DATASTORE_CHECKED,
			.role = demo_hosts_datastore_role(leaf),
			.conditions = &read_only,
			.condition_count = is_galera && demo->read_only,
		};
	}
}

static void demo_hosts_write_network(const struct demo *demo, size_t node, struct bytes *out)
{
	struct arena *arena = arena_new();
	struct network_facts facts = { .is_silent = !demo->nodes[node].member };
	if (!facts.is_silent) {
		facts.host = demo->nodes[node].name;
		facts.addresses = demo_hosts_addresses(demo, node, arena);
		demo_hosts_add_daemons(demo, node, &facts, arena);
	}
	if (demo->hosts[node].silence[0] == '\0') {
		facts.haproxy = PROCESS_RUNNING;
		facts.haproxy_conf = "/etc/haproxy/haproxy.cfg";
		facts.proxies = balancer_configuration(arena);
		facts.proxy_count = balancer_service_count();
	}
	facts_write(&facts, out);
	arena_free(arena);
}

/* Removes the file if the text is empty, so that its source fails. */
static bool demo_hosts_save(const struct demo *demo, const char *prefix, size_t node,
			    const struct bytes *text, struct error *err)
{
	const struct folder *dir = sandbox_folder(demo->sandbox);
	char name[64];
	snprintf(name, sizeof(name), "%s%s", prefix, demo->nodes[node].name);
	if (text->len > 0)
		return folder_write(dir, name, text->data, text->len, err);
	folder_remove(dir, name);
	return true;
}

bool demo_hosts_write_statistics(const struct demo *demo, struct error *err)
{
	bool ok = true;
	for (size_t node = 0; node < DEMO_NODES && ok; node++) {
		struct bytes text = { 0 };
		if (demo->hosts[node].silence[0] == '\0')
			balancer_write(demo->hosts[node].balancer, demo->now_ms, &text);
		ok = demo_hosts_save(demo, DEMO_HAPROXY, node, &text, err);
		bytes_done(&text);
	}
	return ok;
}

bool demo_hosts_write_reports(const struct demo *demo, struct error *err)
{
	bool ok = true;
	for (size_t node = 0; node < DEMO_NODES && ok; node++) {
		struct bytes network = { 0 }, services = { 0 };
		demo_hosts_write_network(demo, node, &network);
		if (demo->nodes[node].member)
			demo_services_write(demo, node, &services);
		ok = demo_hosts_save(demo, DEMO_NETWORK, node, &network, err) &&
		     demo_hosts_save(demo, DEMO_SERVICES, node, &services, err);
		bytes_done(&network);
		bytes_done(&services);
	}
	return ok;
}

bool demo_hosts_send(struct demo *demo, const struct step *step, struct error *err)
{
	for (size_t node = 0; node < DEMO_NODES; node++) {
		const struct demo_host *host = &demo->hosts[node];
		if (strcmp(demo->nodes[node].name, step->instance) != 0)
			continue;
		if (host->silence[0] != '\0')
			return error_set(err, "%s", host->silence);
		return balancer_tell(host->balancer, step->line, err);
	}
	return error_set(err, "the demo has no such HAProxy");
}
