/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fills in the real host, container, unit, file and port in a suggested command. */

#include "diagnosis/remedy/destination.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/advice.h"
#include "model/bundle.h"
#include "model/inventory/runner.h"
#include "model/network/daemon_use.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/units/log_step.h"

/* The index of the word after an option; 0: there is none. */
static size_t destination_find_value(const struct names *words, const char *option)
{
	for (size_t i = 1; i + 1 < words->count; i++) {
		if (same_text(words->items[i], option))
			return i + 1;
	}
	return 0;
}

/* Problems share their words, so this makes a copy. Index 0 stands for none. */
static void destination_set_word(struct remedy_step *step, size_t index, const char *word,
				 struct arena *arena)
{
	if (index == 0 || same_text(step->words.items[index], word))
		return;
	const char **copy = arena_array(arena, step->words.count + 1, sizeof(*copy));
	memcpy(copy, step->words.items, step->words.count * sizeof(*copy));
	copy[index] = word;
	step->words.items = copy;
}

/* A server's address is often on a network that the operator's ssh does not reach. */
static const struct network_host *destination_find_host(const struct cluster *cluster,
							struct remedy_step *step)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (same_text(step->node, host->name) || same_or_none(step->node, host->login))
			return host;
	}
	for (size_t i = 0; step->node != NULL && i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (facts_has_address(&host->facts->addresses, step->node)) {
			step->node = text_or(host->login, host->name);
			return host;
		}
	}
	return NULL;
}

static bool destination_is_container(const struct network_daemon *daemon)
{
	return daemon != NULL && daemon->container != NULL &&
	       text_is_choice("podman|docker", daemon->engine);
}

static const struct network_daemon *destination_find_listening(const struct network_facts *facts,
							       int64_t port)
{
	for (size_t i = 0; port != 0 && i < facts->daemon_count; i++) {
		for (size_t s = 0; s < facts->daemons[i].socket_count; s++) {
			if (facts->daemons[i].sockets[s].at.port == port)
				return &facts->daemons[i];
		}
	}
	return NULL;
}

/* The server on this port; for port 0, the application's only one. Or NULL. */
static const struct datastore_report *destination_find_datastore(const struct network_facts *facts,
								 const struct profile *profile,
								 int64_t port)
{
	const struct datastore_report *found = NULL;
	for (size_t i = 0; i < facts->datastore_count; i++) {
		const struct datastore_report *datastore = &facts->datastores[i];
		if (!same_text(datastore->profile, profile->name) ||
		    (port != 0 && datastore->port != port))
			continue;
		if (found != NULL)
			return NULL;
		found = datastore;
	}
	return found;
}

/* A server in a container has its client there, and may have another port there. */
static void destination_join_server(const struct network_facts *facts, struct remedy_step *step,
				    struct arena *arena)
{
	const struct profile *profile = profile_of_client(step->words.items[0]);
	if (profile == NULL)
		return;
	const size_t port_at = destination_find_value(&step->words, "-p");
	int64_t port = 0;
	if (port_at != 0 && !num_i64(step->words.items[port_at], 1, UINT16_MAX, &port))
		return;
	const struct datastore_report *datastore = destination_find_datastore(facts, profile, port);
	const struct network_daemon *daemon =
		destination_find_listening(facts, datastore == NULL ? port : datastore->port);
	if (!destination_is_container(daemon))
		return;
	if (datastore != NULL && datastore->inner_address != NULL) {
		destination_set_word(step, destination_find_value(&step->words, "-h"),
				     datastore_local_address(datastore), arena);
		destination_set_word(
			step, port_at,
			arena_printf(arena, "%" PRId64, datastore_local_port(datastore)), arena);
	}
	remedy_enter_container(step, daemon->engine, daemon->container, arena);
}

/* The only daemon that runs a program, unless some unit has that name. Or NULL. */
static const struct network_daemon *destination_find_renamed(const struct network_facts *facts,
							     const char *program,
							     struct arena *arena)
{
	const struct network_daemon *found = NULL;
	for (size_t i = 0; i < facts->daemon_count; i++) {
		const struct network_daemon *daemon = &facts->daemons[i];
		if (!same_text(daemon->program, program))
			continue;
		if (found != NULL || daemon->shared_unit != SHARED_UNIT_NONE ||
		    same_text(daemon->unit, arena_printf(arena, "%s.service", program)))
			return NULL;
		found = daemon;
	}
	return found;
}

/* The one unit whose journal or status a step shows, or NULL. */
static const char *destination_find_unit(const struct remedy_step *step)
{
	const struct names *words = &step->words;
	if (step->log != NULL)
		return step->log->units.count == 1 ? step->log->units.items[0] : NULL;
	const bool is_status = words->count == 3 && same_text(words->items[0], "systemctl") &&
			       same_text(words->items[1], "status");
	return is_status ? words->items[2] : NULL;
}

static void destination_set_unit(struct remedy_step *step, const char *unit, struct arena *arena)
{
	if (step->log == NULL) {
		destination_set_word(step, step->words.count - 1, unit, arena);
		return;
	}
	struct log_search search = *step->log;
	search.units.items[0] = unit;
	log_step_set(step, &search, arena);
}

/* "systemctl status haproxy" and "journalctl -u haproxy" assume the packaged unit. False if a
 * bundle runs it instead, whose container this host no longer has. */
static bool destination_name_unit(const struct cluster *cluster, const struct network_facts *facts,
				  struct remedy_step *step, struct arena *arena)
{
	const char *unit = destination_find_unit(step);
	if (!text_is_choice("haproxy|keepalived", unit))
		return true;
	const bool is_haproxy = same_text(unit, "haproxy");
	if (is_haproxy && facts->haproxy_unit != NULL) {
		destination_set_unit(step, facts->haproxy_unit, arena);
		return true;
	}
	const struct network_daemon *daemon = destination_find_renamed(facts, unit, arena);
	if (destination_is_container(daemon)) {
		const struct log_search output = { .form = LOG_CONTAINER,
						   .engine = daemon->engine,
						   .container = daemon->container,
						   .lines = LOG_STEP_LINES };
		log_step_set(step, &output, arena);
		return true;
	}
	for (size_t i = 0; is_haproxy && i < cluster->balancer_count; i++) {
		struct replica replica;
		if (bundle_replica(cluster->pacemaker, cluster->balancers[i], &replica))
			return false;
	}
	return true;
}

static void destination_name_files(const struct network_facts *facts, struct remedy_step *step,
				   struct arena *arena)
{
	for (size_t i = 1; facts->haproxy_conf != NULL && i < step->words.count; i++) {
		/* One file of several is no configuration, so leave a longer list as it is. */
		if (same_text(step->words.items[i], DAEMON_USE_HAPROXY_FILE) &&
		    facts->more_confs.count == 0)
			destination_set_word(step, i, facts->haproxy_conf, arena);
	}
}

/* Whether a step reads the unit, log or file that HAProxy usually has. */
static bool destination_assumes_haproxy(const struct remedy_step *step)
{
	for (size_t i = 0; i < step->words.count; i++) {
		if (text_is_choice("haproxy|/var/log/haproxy.log|" DAEMON_USE_HAPROXY_FILE,
				   step->words.items[i]))
			return true;
	}
	return false;
}

/* Only the operator knows how to reach a daemon whose unit or container is unknown. */
static void destination_leave_to_operator(struct remedy_step *step, const char *verb,
					  const struct network_host *host, bool is_haproxy,
					  struct arena *arena)
{
	const char *text =
		is_haproxy && host->haproxy != NULL
			? arena_printf(arena, "find what runs HAProxy %s, and %s it",
				       host->haproxy->instance, verb)
			: arena_printf(arena, "find what runs %s on %s, and %s it",
				       is_haproxy ? "HAProxy" : "keepalived", host->name, verb);
	const enum remedy_risk risk = step->risk;
	*step = remedy_manual(MANUAL_OTHER, NULL, host->name, text);
	step->risk = risk;
}

static struct runner destination_find_runner(const struct cluster *cluster,
					     const struct network_host *host, bool is_haproxy,
					     struct arena *arena)
{
	return is_haproxy ? runner_of_haproxy(cluster, host, arena, NULL)
			  : runner_of_keepalived(host, arena);
}

/* holter would refuse its own command without a proven target. */
static void destination_check_action(const struct cluster *cluster, struct remedy_step *step,
				     struct arena *arena)
{
	const bool is_reload = step->action == DO_HAPROXY_RELOAD;
	const bool is_haproxy = is_reload || step->action == DO_HAPROXY_RESTART;
	if (!is_haproxy && step->action != DO_KEEPALIVED_RESTART)
		return;
	const struct network_host *host = destination_find_host(cluster, step);
	if (host == NULL)
		return;
	const bool is_known =
		step->action == DO_HAPROXY_RESTART && cluster->balancer_count > 0
			? runner_find_resource(cluster, host->name, NULL) != CLUSTER_NONE
			: runner_is_known(
				  destination_find_runner(cluster, host, is_haproxy, arena));
	if (!is_known)
		destination_leave_to_operator(step, is_reload ? "reload" : "restart", host,
					      is_haproxy, arena);
}

/* "systemctl restart haproxy" and "systemctl stop keepalived" assume the packaged unit. */
static void destination_name_runner(const struct cluster *cluster, const struct network_host *host,
				    struct remedy_step *step, struct arena *arena)
{
	const char *const *words = step->words.items;
	if (step->words.count != 3 || !same_text(words[0], "systemctl") ||
	    !text_is_choice("haproxy|keepalived", words[2]))
		return;
	const bool is_haproxy = same_text(words[2], "haproxy");
	const struct runner runner = destination_find_runner(cluster, host, is_haproxy, arena);
	if (runner.unit != NULL) {
		destination_set_word(step, 2, runner.unit, arena);
	} else if (runner.container != NULL) {
		const char *const command[] = { runner.engine, words[1], runner.container, NULL };
		step->words.items =
			arena_copy(arena, command, ARRAY_SIZE(command), sizeof(*command));
	} else {
		destination_leave_to_operator(step, words[1], host, is_haproxy, arena);
	}
}

/* Behind Pacemaker's back, a restart is a failure. The remedies offer haproxy-restart instead. */
static bool destination_bypasses_pacemaker(const struct cluster *cluster,
					   const struct network_host *host,
					   const struct remedy_step *step)
{
	const char *const *words = step->words.items;
	return step->words.count == 3 && same_text(words[0], "systemctl") &&
	       same_text(words[1], "restart") &&
	       (same_text(words[2], "haproxy") || same_text(words[2], host->facts->haproxy_unit)) &&
	       cluster->balancer_count > 0 && host->node != CLUSTER_NONE;
}

/* A text status names a bundle's resource after its replica. To crm_resource, that name means the
 * connection, so a cleanup needs the name in the failed action, or else the bundle's. */
static void destination_name_bundled(const struct cluster *cluster, struct remedy_step *step,
				     struct arena *arena)
{
	const struct pacemaker *status = cluster->pacemaker;
	struct replica replica;
	if ((step->action != DO_CLEANUP && step->action != DO_REFRESH) ||
	    !bundle_replica(status, cluster_resource_first(cluster, step->target), &replica) ||
	    !status->is_text)
		return;
	const char *bundle = status->resources[replica.bundle].id;
	const char *guest = arena_printf(arena, "%s-%d", bundle, (int)replica.number);
	if (!same_text(step->target, guest) ||
	    FIND_BY(status->failures, status->failure_count, resource, guest) != NULL)
		return;
	const struct pcmk_failure *inner =
		FIND_BY(status->failures, status->failure_count, node, guest);
	const struct remedy_step *named =
		inner == NULL ? advice_for_resource(arena, step->action, bundle, NULL)
			      : advice_for_resource(arena, step->action, inner->resource, guest);
	if (named == NULL)
		return;
	const char *lead_in = step->lead_in;
	*step = *named;
	step->lead_in = lead_in;
}

/* Before 2.0, Pacemaker writes to corosync's log file if there is one, and else to its own. */
static void destination_name_old_log(const struct cluster *cluster, struct remedy_step *step,
				     struct arena *arena)
{
	if (step->log == NULL || !same_text(log_search_source(step->log), PCMK_LOG) ||
	    cluster->pacemaker == NULL ||
	    !text_has_prefix(cluster->pacemaker->summary.dc_version, "1."))
		return;
	struct log_search search = *step->log;
	search.paths = (struct log_search_list){
		{ "/var/log/cluster/corosync.log", "/var/log/pacemaker.log" }, 2
	};
	log_step_set(step, &search, arena);
}

bool destination_resolve(const struct cluster *cluster, struct remedy_step *step,
			 struct arena *arena)
{
	destination_name_bundled(cluster, step, arena);
	destination_name_old_log(cluster, step, arena);
	destination_check_action(cluster, step, arena);
	if (step->action != DO_NOTHING || step->words.count == 0)
		return true;
	if (!remedy_enter_replica(cluster, step, arena))
		return false;
	const struct network_host *host = destination_find_host(cluster, step);
	if (host == NULL)
		return remedy_is_valid(step);
	destination_join_server(host->facts, step, arena);
	if (destination_bypasses_pacemaker(cluster, host, step))
		return false;
	if (step->kind != REMEDY_INSPECT) {
		destination_name_runner(cluster, host, step, arena);
		return remedy_is_valid(step);
	}
	if (runner_is_unmatched(host) && destination_assumes_haproxy(step))
		return false;
	destination_name_files(host->facts, step, arena);
	return destination_name_unit(cluster, host->facts, step, arena) && remedy_is_valid(step);
}

static const struct remedy_step *destination_resolve_advised(const struct cluster *cluster,
							     const struct remedy_step *advised,
							     struct arena *arena)
{
	if (advised == NULL)
		return NULL;
	struct remedy_step step = *advised;
	if (!destination_resolve(cluster, &step, arena))
		return NULL;
	if (step.kind == advised->kind && step.node == advised->node &&
	    step.words.items == advised->words.items)
		return advised;
	return advice_keep(arena, step);
}

void destination_resolve_all(const struct cluster *cluster, struct problem *problem,
			     struct arena *arena)
{
	struct remedy *steps = &problem->steps;
	size_t kept = 0;
	for (size_t i = 0; i < steps->count; i++) {
		if (destination_resolve(cluster, &steps->items[i], arena))
			steps->items[kept++] = steps->items[i];
	}
	steps->count = kept;
	struct advice *advice = &problem->advice;
	advice->first = destination_resolve_advised(cluster, advice->first, arena);
	advice->then = destination_resolve_advised(cluster, advice->then, arena);
}
