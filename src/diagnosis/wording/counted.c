/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the working nodes, resources and servers for a cluster's summary. */

#include "diagnosis/wording/counted.h"

#include <inttypes.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/wording/unchecked.h"
#include "diagnosis/wording/unread.h"
#include "model/merged.h"
#include "model/network/network.h"
#include "model/statement.h"

void counted_running(struct bytes *out, const struct cluster_counts *counts)
{
	int64_t running = counts->resources.running - counts->support.running;
	int64_t faulty = counts->resources.faulty - counts->support.faulty;
	int64_t unwatched = counts->resources.unwatched - counts->support.unwatched;
	/* In maintenance no monitor sees an instance fail. */
	bool none_is_seen = unwatched > 0 && unwatched == running;
	bytes_printf(out, "%" PRId64 " of %" PRId64 " instances %s", running - faulty,
		     counts->resources.instances - counts->support.instances,
		     none_is_seen ? "running when last monitored" : "running");
	if (unwatched > 0 && !none_is_seen)
		bytes_printf(out, ", %" PRId64 " of them unmonitored", unwatched);
}

int64_t counted_checked(const struct cluster_counts *counts)
{
	int64_t unchecked = counts->haproxy.servers_no_check;
	return counts->haproxy.servers - MAX(unchecked, 0);
}

void counted_servers(struct bytes *out, const struct cluster_counts *counts, int64_t doubtful)
{
	int64_t checked = counted_checked(counts);
	int64_t unchecked = counts->haproxy.servers - checked;
	int64_t up = counts->haproxy.servers_up - doubtful;
	const char *what = unchecked > 0 ? "checked servers" : "servers";
	if (checked == 0)
		bytes_printf(out, "servers up: unknown (%" PRId64 " without a health check)",
			     unchecked);
	else if (up == checked && checked > 1)
		bytes_printf(out, "all %" PRId64 " %s up", checked, what);
	else
		bytes_printf(out, "%" PRId64 " of %" PRId64 " %s up", up, checked, what);
}

/* Without servers, counts the backends; without these, the frontends, which answer requests themselves. */
static void counted_proxies(struct bytes *out, const struct cluster *cluster, const char *sep)
{
	size_t total[HAP_TYPE_COUNT] = { 0 };
	size_t up[HAP_TYPE_COUNT] = { 0 };
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		total[row->type]++;
		up[row->type] += row->state == HAP_STATE_UP || row->state == HAP_STATE_OPEN;
	}
	enum hap_type type = total[HAP_BACKEND] > 0 ? HAP_BACKEND : HAP_FRONTEND;
	if (total[type] > 0)
		bytes_printf(out, "%s%zu of %zu %s", sep, up[type], total[type],
			     type == HAP_BACKEND ? "backends up" : "frontends open");
}

/* Only keepalived's: Pacemaker's are among its resources. */
static void counted_vips(struct bytes *out, const struct cluster *cluster, const char *sep)
{
	const struct network *network = network_of(cluster);
	const struct network_vip *first = NULL;
	size_t count = 0;
	for (size_t i = 0; i < network->vip_count; i++) {
		if (network->vips[i].keepalived && count++ == 0)
			first = &network->vips[i];
	}
	if (first != NULL)
		bytes_printf(out, "%sVIP %s %s%s", sep, first->address,
			     network_holder_name(first) == NULL ? "not on a monitored host" : "on ",
			     text_or(network_holder_name(first), ""));
	if (count > 1)
		bytes_printf(out, " and %zu more", count - 1);
}

struct counted_tally counted_tally_servers(const struct cluster *cluster, bool is_merged)
{
	if (!is_merged || cluster->instance_count < 2)
		return (struct counted_tally){ .counts = cluster->counts,
					       .standbys = (int64_t)cluster->servers_standby,
					       .unneeded = (int64_t)cluster->servers_unneeded,
					       .failing = (int64_t)cluster->servers_failing };
	const struct server_tally *tally = &cluster->merged.servers;
	const uint32_t *once = tally->by_use;
	struct counted_tally all = { .counts = cluster->counts,
				     .standbys = once[SERVER_STANDBY],
				     .unneeded = once[SERVER_UNNEEDED],
				     .failing = once[SERVER_FAILING] };
	all.counts.haproxy.servers = tally->total;
	all.counts.haproxy.servers_up = once[SERVER_UP] + once[SERVER_FAILING];
	all.counts.haproxy.servers_down = once[SERVER_DOWN] + merged_count_idle(tally);
	all.counts.haproxy.servers_maint = once[SERVER_MAINT];
	all.counts.haproxy.servers_drain = once[SERVER_DRAIN];
	all.counts.haproxy.servers_nolb = once[SERVER_NOLB];
	all.counts.haproxy.servers_no_check = once[SERVER_UNCHECKED];
	return all;
}

void counted_cluster(struct bytes *out, const struct cluster *cluster, bool is_merged)
{
	const struct counted_tally tally = counted_tally_servers(cluster, is_merged);
	const struct cluster_counts *counts = &tally.counts;
	const size_t before = out->len;
	const char *sep = "";
	if (counts->nodes.total > 0) {
		bytes_printf(out, "%lld of %lld nodes online, ",
			     (long long)(counts->nodes.joined - counts->support.joined),
			     (long long)(counts->nodes.total - counts->support.nodes));
		counted_running(out, counts);
		if (counts->resources.unknown > counts->support.unknown)
			bytes_printf(out, ", %" PRId64 " unknown",
				     counts->resources.unknown - counts->support.unknown);
		sep = ", ";
	}
	if (counts->haproxy.servers > 0) {
		bytes_append_string(out, sep);
		counted_servers(out, counts, 0);
		if (tally.standbys > 0)
			bytes_printf(out, ", %" PRId64 " %sin another role", tally.standbys,
				     cluster->has_assumed_standbys ? "presumably " : "");
		if (tally.unneeded > 0)
			bytes_printf(out, ", %" PRId64 " not needed", tally.unneeded);
		sep = ", ";
	} else {
		const size_t sofar = out->len;
		counted_proxies(out, cluster, sep);
		sep = out->len > sofar ? ", " : sep;
	}
	if (cluster->corosync != NULL && cluster->corosync->quorate == TRI_TRUE)
		bytes_printf(out, "%squorate", sep);
	counted_vips(out, cluster, out->len > before ? ", " : "");
	if (out->len == before)
		bytes_append_string(out, "no data for this cluster");
}

#define HOSTS_NAMED 3

static const char *const part_names[UNCHECKED_PART_COUNT] = { "Pacemaker",
							      "corosync",
							      "HAProxy",
							      "file systems",
							      "keepalived",
							      "haproxy.cfg",
							      "open requests",
							      "denied requests",
							      "standbys",
							      "database writes",
							      "units",
							      "RabbitMQ",
							      "replication",
							      "certificates",
							      "corosync links",
							      "fencing history",
							      "agreement between nodes",
							      "node redundancy" };

/* Whether unread_describe() says all that there is to say about a part. */
static bool counted_is_explained(const struct cluster *cluster, enum unchecked_part part)
{
	const struct network *network = network_of(cluster);
	return part == UNCHECKED_UNITS ||
	       (part == UNCHECKED_KEEPALIVED && network->unread_count == network->unreported.count);
}

/* These servers are DOWN, and may be dead. */
static const char *counted_name_standbys(const struct cluster *cluster, struct arena *arena)
{
	const char **items = arena_array(arena, cluster->service_count, sizeof(*items));
	struct names backends = { items, 0 };
	struct map seen = { 0 };
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		const char *backend = server->row->proxy;
		if (server->standby != STANDBY_ASSUMED || map_get(&seen, backend) != MAP_NONE)
			continue;
		map_add(&seen, backend, i);
		items[backends.count++] = backend;
	}
	map_done(&seen);
	return arena_printf(arena, "presumed standbys of %s",
			    statement_list_names(&backends, HOSTS_NAMED, arena));
}

const char *counted_unchecked(const struct cluster *cluster, const struct problems *problems,
			      struct arena *arena)
{
	const struct unchecked found = unchecked_find(cluster, problems);
	const char *items[UNCHECKED_PART_COUNT];
	struct names names = { items, 0 };
	for (size_t part = 0; part < UNCHECKED_PART_COUNT; part++) {
		const char *name = part_names[part];
		if (!found.parts[part] || found.has_reason[part] ||
		    counted_is_explained(cluster, part))
			continue;
		if (part == UNCHECKED_KEEPALIVED)
			name = arena_printf(arena, "keepalived on %s",
					    statement_list_names(&network_of(cluster)->unreported,
								 HOSTS_NAMED, arena));
		else if (part == UNCHECKED_STANDBYS)
			name = counted_name_standbys(cluster, arena);
		else if (part == UNCHECKED_HAPROXY && found.reads_idle)
			name = "active HAProxy";
		else if (part == UNCHECKED_HAPROXY && found.other_haproxies > 0)
			name = arena_printf(arena, "%zu of %zu HAProxy instances",
					    found.other_haproxies,
					    found.other_haproxies + cluster->instance_count);
		items[names.count++] = name;
	}
	const char *unread = unread_describe(cluster, arena);
	if (names.count == 0)
		return unread;
	return arena_printf(arena, "%s%s%s not checked", text_or(unread, ""),
			    unread == NULL ? "" : "; ",
			    statement_list_names(&names, names.count, arena));
}

const char *counted_blind_spots(const struct cluster *cluster, struct arena *arena)
{
	const struct unchecked found = unchecked_find(cluster, NULL);
	/* Whoever passes files knows what they leave out. */
	if (found.parts[UNCHECKED_HAPROXY] && network_of(cluster)->host_count > 0 &&
	    (found.reads_idle || cluster->instance_count == 0))
		return counted_unchecked(cluster, NULL, arena);
	return unread_describe(cluster, arena);
}

const char *counted_unchecked_of_all(const struct world *world, struct arena *arena)
{
	size_t counts[UNCHECKED_PART_COUNT] = { 0 };
	const char *text = NULL;
	for (size_t i = 0; i < world->count; i++) {
		const struct unchecked found =
			unchecked_find(world->clusters[i].cluster, world->clusters[i].problems);
		for (size_t part = 0; part < UNCHECKED_PART_COUNT; part++)
			counts[part] += found.parts[part];
	}
	for (size_t part = 0; part < UNCHECKED_PART_COUNT; part++) {
		const char *name = part_names[part];
		if (counts[part] == 0)
			continue;
		text = text == NULL
			       ? arena_printf(arena, "%s not checked in %zu", name, counts[part])
			       : arena_printf(arena, "%s, %s in %zu", text, name, counts[part]);
	}
	return text;
}
