/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the node reader on each load balancer and VIP host, and collects its reports. */

#include "engine/network_hosts.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/host.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "engine/list.h"
#include "engine/stored/inventory_file.h"
#include "model/cluster.h"
#include "model/inventory/recall.h"
#include "model/network/network.h"
#include "model/visibility.h"

/* Each host takes a connection and a process. Those with a HAProxy have this limit to themselves. */
#define HOSTS_MAX 16

/* A host with keepalived sends a heartbeat each second. Its partner takes over 3s after it died, and then both would seem to hold the
 * VIP. */
#define SILENT_MS 2500

struct watched_host {
	struct query query;
	struct source source;
	bool has_keepalived; /* known even if it cannot report */
	const char *arguments; /* those that are its own */
	struct section *shown; /* a reference; NULL: it has not reported */
	uint64_t shown_hash; /* of that, without the counts of its logs */
	bool is_overdue; /* its first report is */
};

struct network_hosts {
	const struct cluster_settings *cluster;
	const struct inventory_file *inventory;
	const char *helper;
	bool here;
	bool database_login;
	struct query_scheduler *scheduler;
	struct arena *arena;
	struct query_lane *hosts;
	size_t balancer_count; /* of those, the ones that were added for a HAProxy */
	struct vec unwatched; /* const char *: the source names of HAProxy hosts beyond the limit */
	bool is_full; /* a host without an HAProxy is beyond the limit */
	bool has_changed; /* see network_hosts_take_change() */
	bool has_nodes; /* the hosts without a HAProxy were added */
	bool has_followed; /* a snapshot */
	bool lacks_tcp; /* a one-shot command has seen that no backend is in TCP mode */
	struct watched_host *early; /* see network_hosts_start_early(); or NULL */
	struct section *silence; /* shown for a host that owes a report */
};

/* The report of a host if it is current. */
static struct section *network_hosts_current(const struct watched_host *host)
{
	struct section *section =
		host->query.poller == NULL ? NULL : poller_section(host->query.poller);
	if (section == NULL || poller_status(host->query.poller)->state != FETCH_OK)
		return NULL;
	const struct fetch_status *status = poller_status(host->query.poller);
	bool silent = status->pushed && section->data.network->instance_count > 0 &&
		      fetch_age_ms(status, clock_wall_ms()) > SILENT_MS;
	return silent ? NULL : section;
}

/* Returns whether more than the counts of its logs have changed. Like HAProxy's counters, those
 * are no change of the site, and are not recorded. */
static bool network_hosts_show(const struct network_hosts *all, struct watched_host *host,
			       struct section *section)
{
	const struct document_hook *tap = &all->scheduler->polling.tap;
	struct network_facts facts = *section->data.network;
	struct bytes text = { 0 };
	section_unref(host->shown);
	host->shown = section_ref(section);
	facts.log_count = 0;
	facts_write(&facts, &text);
	const uint64_t hash = hash_bytes(text.data, text.len);
	const bool has_changed = hash != host->shown_hash;
	host->shown_hash = hash;
	if (has_changed && tap->document != NULL)
		tap->document(tap->user, tap->cluster, &host->source, section, text.data, text.len);
	bytes_done(&text);
	return has_changed;
}

static bool network_hosts_lacks_session(const struct watched_host *host)
{
	return host->query.status.state == FETCH_FAILED &&
	       host->query.status.failure == FAILURE_NO_SESSION;
}

static bool network_hosts_is_unread(const struct watched_host *host)
{
	return host->shown != NULL && host->shown->data.network->unread != READER_UNKNOWN;
}

/* Why a host has no report, as a document. It is empty if the host may merely be slow or down. */
static struct network_facts network_hosts_explain(const struct watched_host *host)
{
	struct io *io = host->query.scheduler->polling.io;
	const struct fetch_status *status = &host->query.status;
	const char *login = host->source.host;
	const enum reader_state state =
		login == NULL ? READER_INSTALLED : io_reader_state(io, login);
	struct network_facts why = { .expects_keepalived = host->has_keepalived };
	if (status->state != FETCH_FAILED || !source_is_live(&host->source) ||
	    network_hosts_lacks_session(host))
		return why;
	if (reader_state_is_missing(state)) {
		why.unread = state;
		why.unread_detail = io_reader_detail(io, login);
	} else if (status->failure == FAILURE_OTHER &&
		   (host->shown == NULL || network_hosts_is_unread(host))) {
		why.unread = state == READER_SENT ? READER_FAILED : state;
		why.unread_detail = status->reason;
	}
	return why;
}

/* Shows that document in place of the report, so that recordings and followers have it. False if
 * it is empty. */
static bool network_hosts_show_unread(struct network_hosts *all, struct watched_host *host)
{
	struct network_facts why = network_hosts_explain(host);
	if (why.unread == READER_UNKNOWN)
		return false;
	const struct network_facts *shown = host->shown == NULL ? NULL : host->shown->data.network;
	if (shown != NULL && shown->unread == why.unread &&
	    shown->expects_keepalived == why.expects_keepalived)
		return true;
	struct section *section = section_new(SECTION_NETWORK, arena_new());
	why.unread_detail = arena_strdup(section->arena, why.unread_detail);
	section->data.network = arena_copy(section->arena, &why, 1, sizeof(why));
	network_hosts_show(all, host, section);
	section_unref(section);
	query_publish(all->scheduler);
	return true;
}

/* Publishes what is new. Heartbeats are not. */
static void network_hosts_update(struct watched_host *host)
{
	struct network_hosts *all = host->query.context;
	if (host == all->early)
		return;
	struct section *section = network_hosts_current(host);
	if (section == NULL &&
	    (network_hosts_show_unread(all, host) || network_hosts_is_unread(host)))
		return;
	if (section == NULL &&
	    (host->shown != NULL || host->is_overdue || network_hosts_lacks_session(host)))
		section = all->silence;
	if (section == NULL || section == host->shown)
		return;
	const bool had_reported = host->shown != NULL;
	if (network_hosts_show(all, host, section) && had_reported)
		all->has_changed = true;
	query_publish(all->scheduler);
}

bool network_hosts_take_change(struct network_hosts *all)
{
	const bool has_changed = all != NULL && all->has_changed;
	if (has_changed)
		all->has_changed = false;
	return has_changed;
}

static void network_hosts_ended(void *owner)
{
	struct watched_host *host = owner;
	const struct fetch_status *status = &host->query.status;
	const char *login = host->source.host;
	host->is_overdue =
		status->state == FETCH_FAILED && status->failure == FAILURE_LATE &&
		(login == NULL || io_host_is_up(host->query.scheduler->polling.io, login));
	network_hosts_update(host);
	/* It is no longer awaited. */
	if (host->shown == NULL)
		query_publish(host->query.scheduler);
}

static void network_hosts_prepare(void *owner);

static void network_hosts_release(void *owner)
{
	const struct watched_host *host = owner;
	section_unref(host->shown);
}

static struct watched_host *network_hosts_watch(const struct network_hosts *all, const char *name,
						const struct source *source)
{
	struct watched_host *host = query_new(all->hosts, name);
	host->source = *source;
	query_want(&host->query, 1);
	return host;
}

struct network_hosts *network_hosts_new(const struct cluster_settings *cluster,
					const struct inventory_file *inventory, const char *helper,
					bool here, struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .prepare = network_hosts_prepare,
					      .ended = network_hosts_ended,
					      .release = network_hosts_release,
					      .size = sizeof(struct watched_host) };
	static const struct network_facts silent = { .is_silent = true };
	struct network_hosts *all = xcalloc(1, sizeof(*all));
	*all = (struct network_hosts){ .cluster = cluster,
				       .inventory = inventory,
				       .helper = helper,
				       .here = here,
				       .scheduler = scheduler,
				       .arena = arena_new() };
	all->hosts = query_open_lane(scheduler, QUERY_NETWORK, &ops, all);
	all->silence = section_new(SECTION_NETWORK, arena_new());
	all->silence->data.network = &silent;
	for (size_t i = 0; i < cluster->network_count; i++)
		network_hosts_watch(all, cluster->network[i].name, &cluster->network[i]);
	return all;
}

void network_hosts_allow_database_login(struct network_hosts *all)
{
	all->database_login = true;
}

static void network_hosts_free(void *user)
{
	struct network_hosts *all = user;
	section_unref(all->silence);
	vec_done(&all->unwatched);
	arena_free(all->arena);
	free(all);
}

static void network_hosts_prepare(void *owner)
{
	struct watched_host *host = owner;
	const struct network_hosts *all = host->query.context;
	struct bytes subject = { 0 };
	if (host->query.poller != NULL)
		return;
	bytes_printf(&subject, "network%s%s", text_or(host->arguments, ""),
		     all->hosts->count == 1 ? "\nalone" : "");
	if (all->database_login)
		bytes_append_string(&subject, "\ndatabase-login");
	if (all->lacks_tcp)
		bytes_append_string(&subject, "\nno-tcp");
	if (all->scheduler->timeout_ms > 0)
		bytes_printf(&subject, "\ntimeout=%" PRId64, all->scheduler->timeout_ms);
	inventory_recall_host(inventory_file_get(all->inventory), host->query.target, &subject);
	host->source.subject = arena_take(all->arena, &subject);
	query_set_source(&host->query, &host->source, false);
}

/* Adds a host unless it is watched already. `login` NULL: this host. */
static struct watched_host *network_hosts_add_login(struct network_hosts *all, const char *name,
						    const char *login, bool is_balancer)
{
	QUERY_FOREACH (const struct watched_host, host, all->hosts) {
		const char *known = host->source.host;
		if (known == NULL || login == NULL
			    ? known == login
			    : host_is_same(host_name(known), host_name(login)))
			return NULL;
	}
	/* A demo or a saved history has no hosts. */
	if (all->cluster->services != NULL || all->cluster->network_count > 0 ||
	    (login == NULL && all->helper == NULL))
		return NULL;
	if (!is_balancer && all->hosts->count >= HOSTS_MAX) {
		all->is_full = true;
		return NULL;
	}
	const char *source_name = arena_printf(all->arena, NETWORK_PREFIX "%s", name);
	if (all->balancer_count == HOSTS_MAX) {
		VEC_PUSH(&all->unwatched, const char *, source_name);
		return NULL;
	}
	all->balancer_count += is_balancer;

	const char **hosts = arena_array(all->arena, 1, sizeof(*hosts));
	hosts[0] = arena_strdup(all->arena, login);
	const struct source source = {
		.kind = login == NULL ? SOURCE_LOCAL : SOURCE_SSH,
		.section = SECTION_NETWORK,
		.name = source_name,
		.spec = text_or(hosts[0], "local"),
		.hosts = login == NULL ? NULL : hosts,
		.host_count = login != NULL,
		.host = hosts[0],
		.helper = login == NULL ? all->helper : SERVICES_HELPER,
	};
	return network_hosts_watch(all, name, &source);
}

/* Restarts the helper of a host that was watched before this HAProxy was found, or with the socket
 * that it had before. NULL: there is none. */
static struct watched_host *network_hosts_take_over(struct network_hosts *all,
						    const struct source *haproxy)
{
	QUERY_FOREACH (struct watched_host, host, all->hosts) {
		if (!same_or_none(host->source.host, haproxy->host) ||
		    !source_is_live(&host->source) ||
		    (host->arguments != NULL && !same_text(host->query.target, haproxy->instance)))
			continue;
		/* This host has the name of its HAProxy. */
		const char *name = haproxy->host == NULL ? haproxy->instance : host->query.target;
		struct watched_host *renewed = network_hosts_watch(all, name, &host->source);
		renewed->source.name = arena_printf(all->arena, NETWORK_PREFIX "%s", name);
		query_remove(&host->query);
		return renewed;
	}
	return NULL;
}

static void network_hosts_add_haproxy(struct network_hosts *all, const struct discovered *item)
{
	const struct source *source = &item->source;
	const bool is_discovered = source->uses_host_discovery || item->here != NULL;
	struct watched_host *host =
		network_hosts_add_login(all, source->instance, source->host, true);
	if (host == NULL && is_discovered)
		host = network_hosts_take_over(all, source);
	if (host == NULL)
		return;
	host->source.is_sudoer = source->is_sudoer;
	if (source_has_socket_file(source) || source->is_page)
		host->arguments = arena_printf(all->arena, "\nsocket=%s%s", source->target,
					       is_discovered ? "\ndiscovered" : "");
}

static void network_hosts_drop_early(struct network_hosts *all)
{
	if (all->early != NULL)
		query_remove(&all->early->query);
	all->early = NULL;
}

void network_hosts_add(struct network_hosts *all, const struct discovered *item)
{
	const struct source *source = &item->source;
	struct utsname here;
	if (source->section != SECTION_HAPROXY)
		return;
	all->lacks_tcp = false;
	network_hosts_drop_early(all);
	if ((source->kind == SOURCE_UNIX || source->kind == SOURCE_SSH) &&
	    strchr(source->target, '\n') == NULL)
		network_hosts_add_haproxy(all, item);
	else if (item->has_keepalived && uname(&here) == 0)
		network_hosts_add_login(all, text_or(source->instance, here.nodename), source->host,
					true);
	QUERY_FOREACH (struct watched_host, host, all->hosts)
		host->has_keepalived |=
			item->has_keepalived && same_or_none(host->source.host, source->host);
}

static void network_hosts_add_list(struct network_hosts *all, const char *const *logins,
				   size_t count)
{
	for (size_t i = 0; i < count; i++) {
		struct watched_host *host =
			network_hosts_add_login(all, host_name(logins[i]), logins[i], false);
		if (host != NULL)
			host->source.gate = all->scheduler->polling.gate;
	}
}

static void network_hosts_add_nodes(struct network_hosts *all)
{
	const struct cluster_settings *c = all->cluster;
	struct utsname here;
	struct watched_host *early = all->early;
	all->has_nodes = true;
	all->early = NULL;
	if (early != NULL && early->query.status.state != FETCH_NEVER)
		network_hosts_ended(early);
	if (all->here && uname(&here) == 0)
		network_hosts_add_login(all, here.nodename, NULL, false);
	network_hosts_add_list(all, c->pacemaker.hosts, c->pacemaker.host_count);
	network_hosts_add_list(all, c->hosts, c->host_count);
}

/* Without Pacemaker, only the servers' hosts can say which addresses and units they have. They are
 * the further hosts of the configuration, and those on which host discovery found no HAProxy. */
static void network_hosts_add_servers(struct network_hosts *all, const struct snapshot *snapshot)
{
	if (!snapshot_is_haproxy_only(snapshot))
		return;
	network_hosts_add_list(all, all->cluster->hosts, all->cluster->host_count);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && source->status.state == FETCH_OFF &&
		    source->host != NULL)
			network_hosts_add_list(all, &source->host, 1);
	}
}

static bool network_hosts_awaits_discovery(const struct snapshot *snapshot, const char *login)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (same_text(source->host, login) && visibility_of(source) == VISIBILITY_AWAITED &&
		    same_text(source->kind, source_kind_name(SOURCE_OFF)))
			return true;
	}
	return false;
}

/* A helper that began before its host's HAProxy was found would have to begin again. */
static void network_hosts_defer(const struct network_hosts *all, const struct snapshot *snapshot)
{
	QUERY_FOREACH (struct watched_host, host, all->hosts) {
		if (host->query.poller == NULL)
			query_want(&host->query,
				   !network_hosts_awaits_discovery(snapshot, host->source.host));
	}
}

static bool network_hosts_is_remembered(const struct network_hosts *all, const char *name)
{
	INVENTORY_FOREACH(item, inventory_file_get(all->inventory))
	{
		if (item->presence != PRESENCE_RETIRED && host_is_same(item->host, name))
			return true;
	}
	return false;
}

/* Only the CIB shows whether this node's report is needed, and both take about as long. So a
 * one-shot command starts a helper that it has needed before at once, and uses its report only
 * if the CIB calls for it. Other hosts or an HAProxy would change the helper's arguments. */
static void network_hosts_start_early(struct network_hosts *all, const struct snapshot *snapshot)
{
	const struct cluster_settings *c = all->cluster;
	struct utsname here;
	if (all->scheduler->polling.once && all->here && all->hosts->count == 0 &&
	    c->host_count + c->pacemaker.host_count + visibility_count_haproxies(snapshot) == 0 &&
	    uname(&here) == 0 && network_hosts_is_remembered(all, here.nodename))
		all->early = network_hosts_add_login(all, here.nodename, NULL, false);
}

static bool network_hosts_has_vips(const struct snapshot *snapshot)
{
	return snapshot->cib != NULL && snapshot->cib->data.cib->address_count > 0;
}

/* An HAProxy that has not been read, or is still being searched for, may have one. */
static bool network_hosts_may_have_tcp_server(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY ||
		    visibility_of(source) == VISIBILITY_ABSENT)
			continue;
		if (source->section == NULL)
			return true;
		const struct haproxy *haproxy = source->section->data.haproxy;
		for (size_t k = 0; k < haproxy->row_count; k++) {
			const struct hap_row *row = &haproxy->rows[k];
			if (row->type == HAP_SERVER && row->numbers[HAP_HRSP_5XX] < 0)
				return true;
		}
	}
	return false;
}

static void network_hosts_follow(void *user, const struct snapshot *snapshot)
{
	struct network_hosts *all = user;
	/* A helper keeps its arguments, and a site that is watched for long can get such a backend. */
	all->lacks_tcp =
		all->scheduler->polling.once && !network_hosts_may_have_tcp_server(snapshot);
	network_hosts_add_servers(all, snapshot);
	if (!all->has_nodes && network_hosts_has_vips(snapshot))
		network_hosts_add_nodes(all);
	else if (snapshot->cib != NULL || snapshot_awaited(snapshot) == NULL)
		network_hosts_drop_early(all);
	else if (!all->has_followed)
		network_hosts_start_early(all, snapshot);
	all->has_followed = true;
	network_hosts_defer(all, snapshot);
}

static void network_hosts_joined(void *user, const struct cluster *cluster)
{
	struct network_hosts *all = user;
	/* Even without a CIB: no monitor runs for these, or it hangs with its database. */
	if (!all->has_nodes && cluster->vip_count > 0 &&
	    (cluster->counts.resources.unwatched > 0 || cluster->application_count > 0))
		network_hosts_add_nodes(all);
	/* Only the nodes can tell which resources are behind the servers. */
	if (!all->has_nodes && cluster->pacemaker != NULL && cluster->counts.haproxy.servers > 0)
		network_hosts_add_nodes(all);
}

bool network_hosts_is_suspended(const struct network_hosts *all, const struct source *haproxy)
{
	if (all == NULL || haproxy->section != SECTION_HAPROXY)
		return false;
	QUERY_FOREACH (const struct watched_host, host, all->hosts) {
		if (host->shown != NULL &&
		    host->shown->data.network->haproxy == PROCESS_SUSPENDED &&
		    text_has_prefix(host->source.name, NETWORK_PREFIX) &&
		    same_text(host->source.name + strlen(NETWORK_PREFIX), haproxy->instance))
			return true;
	}
	return false;
}

static void network_hosts_tick(void *user, UNUSED const struct cluster *cluster)
{
	struct network_hosts *all = user;
	QUERY_FOREACH (struct watched_host, host, all->hosts)
		network_hosts_update(host);
}

/* A helper sends its changes, but the demo's files must be read again. */
static void network_hosts_refresh(void *user)
{
	const struct network_hosts *all = user;
	QUERY_FOREACH (struct watched_host, host, all->hosts) {
		if (host->source.fresh)
			query_repeat(&host->query, 0);
	}
}

static void network_hosts_publish(void *user, struct snapshot *snapshot)
{
	struct network_hosts *all = user;
	/* An early report must be in the same snapshot as the CIB, which may be joined at once. */
	if (all->early != NULL && network_hosts_has_vips(snapshot))
		network_hosts_add_nodes(all);
	QUERY_FOREACH (const struct watched_host, host, all->hosts) {
		if (host == all->early)
			continue;
		snapshot_add_network(snapshot, host->source.name, host->source.host, host->shown);
		snapshot->network[snapshot->network_count - 1].reader =
			io_reader_state(all->scheduler->polling.io, host->source.host);
		if (host->arguments != NULL && host->shown == NULL &&
		    host->query.status.state == FETCH_NEVER && !all->scheduler->polling.once)
			snapshot->awaits_hosts = true;
		if (snapshot_failed_here(&host->query.status))
			snapshot_set_fault(&snapshot->own_faults[OWN_POLL],
					   host->query.status.reason);
		if (host->query.poller == NULL || !poller_status(host->query.poller)->pushed)
			continue;
		struct fetch_status *status =
			&snapshot->network[snapshot->network_count - 1].status;
		status->confirmed_ms = poller_status(host->query.poller)->confirmed_ms;
		if (network_hosts_lacks_session(host))
			status->failure = FAILURE_NO_SESSION;
	}
	VEC_FOREACH (const char *const, name, &all->unwatched)
		snapshot_add_network(snapshot, *name, NULL, NULL);
	snapshot->has_unwatched_hosts = all->is_full || all->unwatched.count > 0;
}

const struct follow_up_kind network_hosts_follow_up = {
	.refresh = network_hosts_refresh,
	.publish = network_hosts_publish,
	.follow = network_hosts_follow,
	.joined = network_hosts_joined,
	.tick = network_hosts_tick,
	.free = network_hosts_free,
};
