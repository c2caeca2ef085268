/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps node names to verified ssh hosts, and routes every node command to the right one. */

#include "engine/node_hosts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/contents.h"
#include "base/host.h"
#include "base/io/host_access.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "engine/identity.h"
#include "engine/query_kinds.h"
#include "model/network/facts.h"
#include "model/tri.h"
#include "model/units/services.h"

#define ANSWER_MAX ((size_t)4 << 20)

/* A request that only reads accepts identities and failures of this age. */
#define RECENT_MS ((int64_t)3000)

/* The reference is queried this often, so that a recent identity remains to check its successor against if it dies. */
#define REFERENCE_MS ((int64_t)600000)

struct node_host {
	struct node_hosts *all;
	const char *name; /* for ssh; NULL: this machine */
	const char
		*node; /* what it last called itself; unlike `identity`, snapshots can borrow it */
	bool configured;
	bool by_command; /* not this machine, but where the command of an exec: source leads; it only serves as the reference */

	struct request request;
	struct io_job *job; /* NULL: no query is under way */
	struct bytes answer;
	int64_t asked_ms; /* monotonic: when the last query began; -1: never */
	struct error failure; /* of the last query; "" if it succeeded */
	enum gate_refusal refusal; /* the kind of that failure */

	struct identity *identity; /* the last one received, or NULL */
	unsigned connection; /* over which it came */
	struct identity *proven; /* the last one that was proven, or NULL; may be `identity` */
	bool refuted; /* there was evidence against it: until a proof, the configuration does not vouch for it */
	bool admitted; /* `identity` was proven or trusted */
};

/* A job that waits at the gate. */
struct node_wait {
	struct io_job *job;
	const struct request *request;
	int64_t since_ms; /* monotonic: queries that began earlier do not count */
};

struct node_hosts {
	struct io_gate gate; /* first: the gate is the whole */
	struct io *io;
	int64_t timeout_ms;
	struct arena *arena;
	const struct source *source; /* NULL: none is live */
	struct vec
		hosts; /* struct node_host *: the configured ones in their order, and the others */
	struct node_host *reference; /* NULL: none has responded yet */
	bool has_nodes; /* a host has reported that it belongs to a cluster */
	bool watches; /* the source may fail over later */
	struct node_host *watched; /* is being queried to become the reference; or NULL */
	struct vec waits; /* struct node_wait */
};

static const char *const query_argv[] = { "sh", "-c", identity_script, NULL };

static struct node_host *node_hosts_get(struct node_hosts *all, const char *name)
{
	VEC_FOREACH (struct node_host *, known, &all->hosts) {
		if (same_or_none((*known)->name, name))
			return *known;
	}
	struct node_host *host = arena_alloc(all->arena, sizeof(*host));
	*host = (struct node_host){
		.all = all,
		.name = arena_strdup(all->arena, name),
		.asked_ms = -1,
		.request = { .argv = query_argv,
			     .may_sudo = true,
			     .timeout_ms = all->timeout_ms,
			     .max_bytes = ANSWER_MAX,
			     .answer = &host->answer },
	};
	host->request.host = host->name;
	VEC_PUSH(&all->hosts, struct node_host *, host);
	return host;
}

/* The host that the status is read from now, or NULL. */
static struct node_host *node_hosts_current(struct node_hosts *all)
{
	return all->source == NULL ? NULL : node_hosts_get(all, all->source->host);
}

/* Whether the host's identity came over the connection that a request would use now. */
static bool node_hosts_is_connected(const struct node_host *host)
{
	if (host->identity == NULL || host->name == NULL)
		return host->identity != NULL;
	return host->connection != 0 &&
	       host->connection == io_host_connection(host->all->io, host->name);
}

static bool node_hosts_responds(const struct node_host *host)
{
	return host->failure.text[0] == '\0' && node_hosts_is_connected(host);
}

static bool node_hosts_appoint(struct node_host *host);
static void node_hosts_decide_all(struct node_hosts *all);

static void node_hosts_on_answer(void *user, const struct outcome *outcome)
{
	struct node_host *host = user;
	struct identity *identity = NULL;
	host->job = NULL;
	host->refusal = outcome->is_own_fault ? GATE_OWN_FAULT : GATE_NO_RESPONSE;
	if (collector_outcome_check(outcome, 0, &host->failure)) {
		identity = identity_parse(text_or(host->answer.data, ""), host->answer.len);
		error_set(&host->failure, "%s did not report its identity",
			  text_or(host->name, "this host"));
	} else if (outcome->transport != TRANSPORT_FAILED && host->name != NULL) {
		error_prefix(&host->failure, "%s", host_name(host->name));
	}
	bytes_reset(&host->answer);
	if (identity != NULL) {
		if (host->identity != host->proven)
			identity_free(host->identity);
		host->identity = identity;
		host->all->has_nodes |= identity_is_node(identity);
		if (!same_or_none(host->node, identity_name(identity)))
			host->node = arena_strdup(host->all->arena, identity_name(identity));
		host->connection =
			host->name == NULL ? 0 : io_host_connection(host->all->io, host->name);
		host->admitted = false;
		host->failure.text[0] = '\0';
		if (!node_hosts_is_connected(host))
			error_set(&host->failure, "ssh %s: connection closed",
				  text_or(host->name, ""));
	}
	if (host->all->watched == host) {
		host->all->watched = NULL;
		node_hosts_appoint(host);
	}
	node_hosts_decide_all(host->all);
}

/* Whether the host has responded or failed since then. If not, it is queried. */
static bool node_hosts_is_asked(struct node_host *host, int64_t since_ms)
{
	static const struct io_callbacks callbacks = { .done = node_hosts_on_answer };
	if (host->job != NULL)
		return false;
	if (host->asked_ms >= 0 && host->asked_ms >= since_ms &&
	    (host->failure.text[0] != '\0' || node_hosts_is_connected(host)))
		return true;
	/* The first query of a connection must send no reader: the host may be a stranger. */
	const bool has_reader = host->name != NULL && node_hosts_is_connected(host) &&
				io_reader_state(host->all->io, host->name) == READER_SENT &&
				host->admitted;
	host->request.reader = has_reader ? query_argv : NULL;
	host->request.env = has_reader ? identity_environment(host->identity) : NULL;
	host->asked_ms = clock_mono_ms();
	host->job = io_start(host->all->io, &host->request, &callbacks, host, &host->failure);
	return host->job == NULL;
}

/* Whether the host and the reference are in this machine's network, so that an address means the same to all three. */
static bool node_hosts_are_direct(const struct node_host *host, const struct node_host *reference)
{
	/* The limit keeps this short on a busy load balancer, where the proof may then be missed. */
	struct bytes sockets = contents_read_file("/proc/net/tcp6", ANSWER_MAX);
	struct bytes ipv4 = contents_read_file("/proc/net/tcp", ANSWER_MAX - sockets.len);
	bytes_append(&sockets, ipv4.data, ipv4.len);
	bytes_done(&ipv4);

	const char *text = sockets.data;
	bool direct = identity_is_connected(host->identity, text) &&
		      ((reference->name == NULL && !reference->by_command) ||
		       identity_is_connected(reference->identity, text));
	bytes_done(&sockets);
	return direct;
}

/* Judges a host that responds, and remembers a proof. `old`: the reference was not queried for this. */
static enum identity_verdict node_hosts_judge(struct node_host *host, bool old, struct error *why)
{
	const struct node_host *reference = host->all->reference;
	struct error unused;
	struct identity_case c = {
		.host = host->identity,
		.reference = reference == NULL ? NULL : reference->identity,
		.reference_is_old = old,
		.earlier = host->proven,
		.configured = host->configured && !host->refuted,
	};
	enum identity_verdict verdict =
		host == reference ? IDENTITY_PROVEN : identity_judge(&c, why);
	/* The table of sockets is read only where it decides. */
	c.direct = true;
	if (verdict != IDENTITY_PROVEN && reference != NULL &&
	    identity_judge(&c, &unused) == IDENTITY_PROVEN &&
	    node_hosts_are_direct(host, reference))
		verdict = IDENTITY_PROVEN;
	host->admitted = verdict >= IDENTITY_TRUSTED;
	host->refuted = !host->admitted && (host->refuted || verdict == IDENTITY_FOREIGN);
	if (verdict == IDENTITY_PROVEN && host->proven != host->identity) {
		identity_free(host->proven);
		host->proven = host->identity;
	}
	return verdict;
}

/* Makes a host that was queried the reference, unless the previous reference speaks against it. */
static bool node_hosts_appoint(struct node_host *host)
{
	struct error why;
	struct node_hosts *all = host->all;
	if (!node_hosts_responds(host) ||
	    (host != node_hosts_current(all) && !identity_is_node(host->identity)))
		return false;
	if (all->reference != NULL && node_hosts_judge(host, true, &why) < IDENTITY_TRUSTED)
		return false;
	all->reference = host;
	node_hosts_judge(host, false, &why);
	return true;
}

/* Without a cluster, no host is ever proven, so each request would wait for all hosts, and for a
 * dead one until ssh gives up. One that only reads goes by what the others last reported. */
static bool node_hosts_is_bystander(const struct node_host *host, const struct node_wait *wait)
{
	return wait->request->effect == EFFECT_READ && !host->all->has_nodes &&
	       host->identity != NULL;
}

/* Renews the reference: the source's host, else the previous reference, else the first configured host that is a node. False while a
 * query is under way. `*old`: none of them responds. */
static bool node_hosts_renew(struct node_hosts *all, const struct node_wait *wait, bool *old)
{
	struct node_host *const first[] = { node_hosts_current(all), all->reference };
	*old = false;
	if (all->watched != NULL && !node_hosts_is_bystander(all->watched, wait))
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(first) + all->hosts.count; i++) {
		struct node_host *host =
			i < ARRAY_SIZE(first)
				? first[i]
				: ((struct node_host **)all->hosts.items)[i - ARRAY_SIZE(first)];
		if (host == NULL || !host->configured)
			continue;
		if (!node_hosts_is_asked(host, wait->since_ms) &&
		    !node_hosts_is_bystander(host, wait))
			return false;
		if (node_hosts_appoint(host))
			return true;
	}
	*old = true;
	return true;
}

/* Passes or refuses a request for a host. False if it has to wait. */
static bool node_hosts_decide_host(struct node_hosts *all, const struct node_wait *wait)
{
	struct error why;
	bool old;
	struct node_host *host = node_hosts_get(all, wait->request->host);
	bool asked = node_hosts_is_asked(host, wait->since_ms);
	if (asked && !node_hosts_responds(host)) {
		io_gate_refuse(wait->job, host->failure.text, host->refusal);
		return true;
	}
	if (!node_hosts_renew(all, wait, &old) || !asked)
		return false;
	if (node_hosts_judge(host, old, &why) >= IDENTITY_TRUSTED) {
		io_gate_pass(wait->job, host->name);
		return true;
	}
	struct error err;
	error_set(&err, "host %s %s", host->name, why.text);
	io_gate_refuse(wait->job, err.text, GATE_UNPROVEN);
	return true;
}

/* The search for a node's host. */
struct node_search {
	const struct node_wait *wait;
	bool old; /* the reference does not respond */
	bool pending; /* a host is being queried */
	struct node_host *proven;
	struct node_host *trusted;
	struct node_host *rival; /* another machine that is trusted to be the node, too */
	struct error rejected; /* why a host that could be the node is not; or "" */
	const char *failure; /* of the host that is most likely the node, or NULL */
	enum gate_refusal refusal;
	bool was_known; /* that host is configured, or was proven: the node is just unreachable */
};

/* Whether the host was this node before, or is spelled like it. */
static bool node_hosts_is_likely(const struct node_host *host, const char *node)
{
	return (host->identity != NULL && identity_claims(host->identity, node)) ||
	       (host->name != NULL && host_is_same(host_name(host->name), node));
}

static void node_hosts_consider(struct node_search *search, struct node_host *host)
{
	struct error why;
	const char *node = search->wait->request->node;
	const char *name = text_or(host->name, "this host");
	bool is_other = node_hosts_responds(host) && !node_hosts_is_likely(host, node) &&
			identity_is_node(host->identity);
	if (is_other)
		return;
	if (!node_hosts_is_asked(host, search->wait->since_ms)) {
		if (node_hosts_is_likely(host, node) ||
		    !node_hosts_is_bystander(host, search->wait))
			search->pending = true;
		return;
	}
	if (!node_hosts_responds(host)) {
		if (search->failure == NULL && node_hosts_is_likely(host, node)) {
			search->failure = host->failure.text;
			search->refusal = host->refusal;
			search->was_known = host->configured || host->proven != NULL;
		}
		return;
	}
	if (!node_hosts_is_likely(host, node))
		return;
	/* A stopped remote node, or a server outside the cluster, does not know what the cluster calls it. */
	bool nameless = host->configured && !identity_is_node(host->identity);
	if (!identity_claims(host->identity, node) && !nameless) {
		error_set(&search->rejected, "%s is node %s", name, identity_name(host->identity));
		return;
	}
	switch (node_hosts_judge(host, search->old, &why)) {
	case IDENTITY_PROVEN: search->proven = host; break;
	case IDENTITY_TRUSTED:
		if (search->trusted == NULL)
			search->trusted = host;
		else if (!identity_is_same(search->trusted->identity, host->identity))
			search->rival = host;
		break;
	case IDENTITY_FOREIGN:
	case IDENTITY_UNPROVEN: error_set(&search->rejected, "%s %s", name, why.text); break;
	}
}

static void node_hosts_refuse_node(const struct node_search *search)
{
	struct error err;
	const char *node = search->wait->request->node;
	if (search->trusted != NULL && search->rival != NULL) {
		error_set(&err,
			  "both %s and %s claim to be %s; remove the wrong one from the "
			  "configuration",
			  text_or(search->trusted->name, "this host"),
			  text_or(search->rival->name, "this host"), node);
		io_gate_refuse(search->wait->job, err.text, GATE_UNPROVEN);
	} else if (search->failure != NULL && search->was_known) {
		io_gate_refuse(search->wait->job, search->failure, search->refusal);
	} else {
		bool rejected = search->rejected.text[0] != '\0';
		error_set(&err,
			  "no verified host for %s: %.120s; add its host to "
			  "--pacemaker=ssh:HOST,... or to the cluster's 'hosts'",
			  node,
			  rejected ? search->rejected.text
				   : text_or(search->failure, "none is responding"));
		io_gate_refuse(search->wait->job, err.text,
			       rejected ? GATE_UNPROVEN : search->refusal);
	}
}

/* Passes or refuses a request for a node. False if it has to wait. */
static bool node_hosts_decide_node(struct node_hosts *all, const struct node_wait *wait)
{
	struct node_search search = { .wait = wait };
	if (!node_hosts_renew(all, wait, &search.old))
		return false;
	struct node_host *named = node_hosts_get(all, wait->request->node);
	VEC_FOREACH (struct node_host *, host, &all->hosts) {
		if ((*host)->configured && !(*host)->by_command && search.proven == NULL)
			node_hosts_consider(&search, *host);
	}
	/* holter logs in to a host that nobody has configured only as the last resort. */
	if (search.proven == NULL && search.trusted == NULL && !search.pending &&
	    !search.was_known && !named->configured && !wait->request->configured_only)
		node_hosts_consider(&search, named);
	if (search.proven != NULL)
		io_gate_pass(wait->job, search.proven->name);
	else if (search.pending)
		return false;
	else if (search.trusted != NULL && search.rival == NULL)
		io_gate_pass(wait->job, search.trusted->name);
	else
		node_hosts_refuse_node(&search);
	return true;
}

static bool node_hosts_decide(struct node_hosts *all, const struct node_wait *wait)
{
	if (wait->request->node != NULL)
		return node_hosts_decide_node(all, wait);
	return node_hosts_decide_host(all, wait);
}

static void node_hosts_decide_all(struct node_hosts *all)
{
	size_t kept = 0;
	struct node_wait *waits = all->waits.items;
	for (size_t i = 0; i < all->waits.count; i++) {
		if (!node_hosts_decide(all, &waits[i]))
			waits[kept++] = waits[i];
	}
	all->waits.count = kept;
}

/* The host that was last admitted as this node, or NULL. */
static const struct node_host *node_hosts_admitted(const struct node_hosts *all, const char *node)
{
	const struct node_host *found = NULL;
	VEC_FOREACH (struct node_host *const, each, &all->hosts) {
		const struct node_host *host = *each;
		if (host->admitted && !host->by_command && identity_claims(host->identity, node) &&
		    (found == NULL || !node_hosts_is_connected(found)))
			found = host;
	}
	return found;
}

/* Whether the source's host is the reference, or nothing else can be. */
static bool node_hosts_defines(const struct node_host *host)
{
	const struct node_hosts *all = host->all;
	if (all->reference != NULL)
		return all->reference == host;
	return all->watched == NULL || all->watched == host;
}

/* Queries the source's host in the background, if another one could take its place. */
static void node_hosts_watch(struct node_host *host)
{
	struct node_hosts *all = host->all;
	int64_t age_ms = all->reference == NULL ? RECENT_MS : REFERENCE_MS;
	if (all->watches && all->source->host_count > 1 &&
	    !node_hosts_is_asked(host, clock_mono_ms() - age_ms))
		all->watched = host;
}

/* A single reading queries no identity unless it fails over from a host that still accepts ssh: that host defines the cluster. */
static void node_hosts_watch_late(struct node_hosts *all, const struct node_host *current)
{
	if (all->watches || all->reference != NULL || all->watched != NULL)
		return;
	for (size_t i = 0; i < all->source->host_count; i++) {
		struct node_host *host = node_hosts_get(all, all->source->hosts[i]);
		if (host == current)
			return;
		if (io_host_is_up(all->io, host->name) && !node_hosts_is_asked(host, 0)) {
			all->watched = host;
			return;
		}
	}
}

/* The host on which a request can run without a query, or NULL. */
static const struct node_host *node_hosts_at_once(struct node_hosts *all,
						  const struct request *request)
{
	struct node_host *current = node_hosts_current(all);
	if (request->node != NULL) {
		if (current != NULL && all->source->kind == SOURCE_LOCAL &&
		    host_is_here(request->node))
			return current;
		const struct node_host *known = node_hosts_admitted(all, request->node);
		bool holds = known != NULL && known->proven == known->identity &&
			     node_hosts_is_connected(known);
		return holds && request->effect == EFFECT_READ ? known : NULL;
	}
	struct node_host *host = node_hosts_get(all, request->host);
	if (current != NULL && host == current) {
		node_hosts_watch_late(all, current);
		if (node_hosts_defines(current)) {
			node_hosts_watch(current);
			return current;
		}
	}
	return host->admitted && node_hosts_is_connected(host) ? host : NULL;
}

static void node_hosts_query(struct io_gate *gate, struct io_job *job,
			     const struct request *request)
{
	struct node_hosts *all = (struct node_hosts *)gate;
	const struct node_host *host = node_hosts_at_once(all, request);
	const struct node_wait wait = {
		.job = job,
		.request = request,
		.since_ms = clock_mono_ms() - (request->effect == EFFECT_READ ? RECENT_MS : 0),
	};
	if (host != NULL)
		io_gate_pass(job, host->name);
	else if (!node_hosts_decide(all, &wait))
		VEC_PUSH(&all->waits, struct node_wait, wait);
}

static void node_hosts_withdraw(struct io_gate *gate, struct io_job *job)
{
	struct node_hosts *all = (struct node_hosts *)gate;
	struct node_wait *waits = all->waits.items;
	size_t kept = 0;
	for (size_t i = 0; i < all->waits.count; i++) {
		if (waits[i].job != job)
			waits[kept++] = waits[i];
	}
	all->waits.count = kept;
}

const char *const *node_hosts_login(const struct cluster_settings *cluster, size_t index)
{
	if (index < cluster->pacemaker.host_count)
		return &cluster->pacemaker.hosts[index];
	index -= cluster->pacemaker.host_count;
	if (index < cluster->corosync.host_count)
		return &cluster->corosync.hosts[index];
	index -= cluster->corosync.host_count;
	return index < cluster->host_count ? &cluster->hosts[index] : NULL;
}

static void node_hosts_configure(struct node_hosts *all, const char *const *names, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		node_hosts_get(all, names[i])->configured = true;
		host_access_set_cluster(host_access_of(names[i]), all->gate.cluster);
	}
}

struct io_gate *node_hosts_new(struct io *io, const struct cluster_settings *cluster, bool watches,
			       int64_t timeout_ms)
{
	struct node_hosts *all = xcalloc(1, sizeof(*all));
	all->gate = (struct io_gate){ .ask = node_hosts_query, .withdraw = node_hosts_withdraw };
	all->io = io;
	all->timeout_ms = MAX(timeout_ms, query_kinds[QUERY_IDENTITY].timeout_ms);
	all->arena = arena_new();
	all->gate.cluster = arena_strdup(all->arena, text_or(cluster->name, ""));
	all->watches = watches;
	if (cluster->pacemaker.kind == SOURCE_AUTO)
		node_hosts_get(all, NULL)->configured = true;
	node_hosts_configure(all, cluster->pacemaker.hosts, cluster->pacemaker.host_count);
	node_hosts_configure(all, cluster->corosync.hosts, cluster->corosync.host_count);
	node_hosts_configure(all, cluster->hosts, cluster->host_count);
	for (size_t i = 0; i < cluster->haproxy_count; i++)
		node_hosts_configure(all, cluster->haproxy[i].hosts,
				     cluster->haproxy[i].host_count);
	return &all->gate;
}

void node_hosts_free(struct io_gate *gate)
{
	struct node_hosts *all = (struct node_hosts *)gate;
	if (all == NULL)
		return;
	VEC_FOREACH (const struct node_wait, wait, &all->waits)
		io_gate_refuse(wait->job, "the cluster was closed", false);
	VEC_FOREACH (struct node_host *, each, &all->hosts) {
		struct node_host *host = *each;
		io_cancel(host->job);
		bytes_done(&host->answer);
		if (host->proven != host->identity)
			identity_free(host->proven);
		identity_free(host->identity);
	}
	vec_done(&all->waits);
	vec_done(&all->hosts);
	arena_free(all->arena);
	free(all);
}

void node_hosts_follow(struct io_gate *gate, const struct source *source)
{
	struct node_hosts *all = (struct node_hosts *)gate;
	bool by_command = source->section == SECTION_PACEMAKER && source_way(source) != SIZE_MAX;
	if ((!source_is_live(source) && !by_command) || source->section == SECTION_HAPROXY ||
	    (all->source != NULL && source->section != SECTION_PACEMAKER))
		return;
	all->source = source;
	struct node_host *host = node_hosts_current(all);
	host->configured = true;
	host->by_command = by_command;
	if (by_command)
		host->request.argv = ask_with_rights(source, query_argv, all->arena);
}

bool node_hosts_find(const struct io_gate *gate, const char *node, const char **host)
{
	const struct node_host *known =
		gate == NULL ? NULL : node_hosts_admitted((const struct node_hosts *)gate, node);
	*host = known == NULL ? NULL : known->name;
	return known != NULL;
}

static int8_t node_hosts_is_root(const struct snapshot *snapshot, const char *host)
{
	for (size_t i = 0; i < snapshot->service_count; i++) {
		const struct snapshot_source *units = &snapshot->services[i];
		if (units->section != NULL && same_text(units->host, host))
			return units->section->data.services->root;
	}
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct snapshot_source *report = &snapshot->network[i];
		if (report->section != NULL && same_text(report->host, host) &&
		    report->section->data.network->needs_sudo)
			return TRI_FALSE;
	}
	return TRI_UNKNOWN;
}

void node_hosts_publish(const struct io_gate *gate, struct snapshot *snapshot)
{
	const struct node_hosts *all = (const struct node_hosts *)gate;
	struct logins *logins = &snapshot->logins;
	if (all == NULL || all->hosts.count == 0)
		return;
	logins->items = xcalloc(all->hosts.count, sizeof(*logins->items));
	VEC_FOREACH (struct node_host *const, each, &all->hosts) {
		const struct node_host *host = *each;
		if (host->name == NULL || host->refuted || !(host->configured || host->admitted))
			continue;
		const bool is_named = host->identity != NULL && identity_is_node(host->identity);
		logins->items[logins->count++] = (struct login){
			.host = host->name,
			.node = is_named ? host->node : NULL,
			.is_root = node_hosts_is_root(snapshot, host->name),
		};
	}
	if (all->source == NULL || all->source->section != SECTION_PACEMAKER)
		return;
	const struct snapshot_source *status = snapshot_source_find(snapshot, all->source->name, 0);
	logins->cluster_host = all->source->host;
	logins->reads_by_sudo = all->source->sudo;
	logins->reads_directly =
		!all->source->sudo && status != NULL && status->status.state == FETCH_OK;
}

const char *const *node_hosts_list_logins(const struct cluster_settings *cluster,
					  struct arena *arena)
{
	size_t most = 0;
	size_t count = 0;
	while (node_hosts_login(cluster, most) != NULL)
		most++;
	const char **logins = arena_array(arena, most + 1, sizeof(*logins));
	const char *const *login;
	for (size_t i = 0; (login = node_hosts_login(cluster, i)) != NULL; i++) {
		if (!text_is_among(logins, count, *login))
			logins[count++] = *login;
	}
	return logins;
}
