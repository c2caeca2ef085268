/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The job `restart`: restarts a service behind HAProxy on its nodes, one after the other. The next node follows when HAProxy's checks find
 * the server up. */

#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/commands/servers.h"
#include "actions/jobs/job.h"
#include "actions/jobs/list.h"
#include "base/attr.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/inventory/former_primary.h"
#include "model/units/restartable.h"

#define RESTART_STEADY_MS ((int64_t)5000)
#define RESTART_LIMIT_MS  ((int64_t)300000)
#define RESTART_OTHERS_MS ((int64_t)60000)

/* The most names to search for one like a mistyped name. */
#define RESTART_NAMES_MAX 64

static const struct job_stage stages[] = {
	{ .kind = JOB_EACH, .words = "node" },
	/* Goes on after the limit: a server that stays down may be the reason for the restart. */
	{ .kind = JOB_WAIT,
	  .text = "wait until the other {service} servers are up",
	  .words = "others-serve {service}/{node}",
	  .limit_ms = RESTART_OTHERS_MS,
	  .goes_on = true },
	{ .kind = JOB_DO,
	  .text = "drain and restart {service} on {node}, then wait for its health check",
	  .words = "service-restart {service}/{node}",
	  /* always set: this only keeps the stage out of the forecast, since each restart has its own preview */
	  .given = "service" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {service} has been up on {node} for 5s",
	  .words = "serves {service}/{node}",
	  .steady_ms = RESTART_STEADY_MS,
	  .limit_ms = RESTART_LIMIT_MS },
};

/* The backend of this name, or NULL with `err`, which names the nearest. */
static const char *restart_find(const struct cluster *cluster, const char *word, struct error *err)
{
	const char *names[RESTART_NAMES_MAX + 1] = { 0 };
	size_t count = 0;
	if (!lookup_haproxy(cluster, err))
		return NULL;
	for (size_t i = 0; i < cluster->service_count; i++) {
		const char *backend = cluster->services[i].backend;
		if (strcmp(backend, word) == 0)
			return backend;
		if (count < RESTART_NAMES_MAX)
			names[count++] = backend;
	}
	const char *nearest = text_nearest(word, names);
	return error_null(err,
			  nearest == NULL ? "HAProxy has no backend '%s'"
					  : "HAProxy has no backend '%s'; did you mean %s?",
			  word, nearest);
}

/* Whether a row is a server of the backend, on a known node. */
static bool restart_is_target(const struct cluster_proxy *server, const char *backend)
{
	return server->row->type == HAP_SERVER && server->node != CLUSTER_NONE &&
	       strcmp(server->row->proxy, backend) == 0;
}

/* The nodes with a server of the backend, with blanks between them. */
static const char *restart_nodes(const struct cluster *cluster, const char *backend,
				 struct arena *arena)
{
	const char *nodes = "";
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (!restart_is_target(server, backend))
			continue;
		const char *name = cluster->nodes[server->node].name;
		if (!text_has_word(nodes, name))
			nodes = job_words_add(nodes, name, arena);
	}
	return nodes;
}

/* The stages say BACKEND/NODE, which means the server of that name if there is one. */
static bool restart_check_names(const struct cluster *cluster, const char *backend,
				const char *nodes, struct error *err)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		const char *name = server->row->name;
		if (!restart_is_target(server, backend))
			continue;
		const char *node = cluster->nodes[server->node].name;
		if (strcmp(name, node) != 0 && text_has_word(nodes, name))
			return error_set(
				err,
				"%s is both a node and a server on %s; restart the servers of %s "
				"one at a time with the service-restart action",
				name, node, backend);
	}
	return true;
}

/* Refuses the job before its first restart if a later one would be refused. A node that has not reported yet is checked in its turn. */
static bool restart_check(const struct cluster *cluster, const char *backend, const char *nodes,
			  struct error *err)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (!restart_is_target(server, backend) ||
		    !text_has_word(nodes, cluster->nodes[server->node].name))
			continue;
		if (server_is_read_only(cluster, server))
			return error_set(err,
					 "cannot drain the servers of %s: the socket of HAProxy %s "
					 "needs admin level",
					 backend, server->instance);
		if (former_primary_is_server(cluster, server))
			return error_set(
				err,
				"%s/%s may return as a second primary: start it as a replica first",
				backend, server->row->name);
		const struct restartable restartable = restartable_judge(cluster, server);
		if (restartable.answer != RESTARTABLE_UNREPORTED &&
		    !restartable_check(cluster, server, &restartable, err))
			return false;
	}
	return true;
}

static bool restart_begin(const struct cluster *cluster, const char *const *words, size_t count,
			  struct job_values *values, struct error *err)
{
	if (count == 0)
		return error_set(err, "which service? usage: holter job restart SERVICE [NODE]...");
	const char *service = restart_find(cluster, words[0], err);
	if (service == NULL)
		return false;
	const char *having = restart_nodes(cluster, service, values->arena);
	const char *nodes = count == 1 ? having : "";
	for (size_t i = 1; i < count; i++) {
		const char *name = lookup_node_name(cluster, words[i]);
		if (!text_has_word(having, name))
			return error_set(err, "%s has no server on %s", service, words[i]);
		if (!text_has_word(nodes, name))
			nodes = job_words_add(nodes, name, values->arena);
	}
	if (!restart_check_names(cluster, service, nodes, err) ||
	    !restart_check(cluster, service, nodes, err))
		return false;
	job_value_set(values, "service", service);
	job_value_set(values, JOB_TODO, nodes);
	return nodes[0] != '\0' || error_set(err, "%s has no server on any node", service);
}

const struct job job_restart = {
	.name = "restart",
	.synonyms = "rolling restart|bounce|deploy|redeploy",
	.targets = JOB_ON_BACKEND | JOB_ON_NODE,
	.help = "Restart a service behind HAProxy, one node at a time",
	.usage = "SERVICE [NODE]...",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.begin = restart_begin,
	.yields = true,
};
