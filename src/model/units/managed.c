/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the Pacemaker resource that manages a given systemd unit or container. */

#include "model/units/managed.h"

#include <ctype.h>
#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/profile.h"
#include "model/profile_agents.h"
#include "model/profile_names.h"
#include "model/units/services.h"
#include "model/units/unit_name.h"

/* "pgsql" of "ocf:heartbeat:pgsql"; NULL for other classes. */
static const char *managed_ocf_type(const struct cluster_resource *r)
{
	const char *agent = text_or(r->pcmk->agent, "");
	return text_has_prefix(agent, "ocf:") ? strrchr(agent, ':') + 1 : NULL;
}

/* "postgresql" of "systemd:postgresql"; NULL for classes that do not start units. systemd runs init scripts as units. */
static const char *managed_unit_type(const struct cluster_resource *r)
{
	const char *agent = text_or(r->pcmk->agent, "");
	return text_has_prefix_of("systemd:|service:|lsb:", agent) ? strchr(agent, ':') + 1 : NULL;
}

static bool managed_names_one_of(const char *name, const struct service_words *units)
{
	for (size_t i = 0; i < units->count; i++) {
		if (unit_name_means(name, units->items[i]))
			return true;
	}
	return false;
}

static bool managed_names_service(const char *name, const struct node_service *service)
{
	return unit_name_means(name, service->unit) ||
	       managed_names_one_of(name, &service->aliases);
}

/* Whether Compose would give this name to a container of the project: "shop-web-1", "shop_web_1". */
static bool managed_is_of_project(const char *container, const char *project, size_t len)
{
	return len > 0 && strncasecmp(container, project, len) == 0 &&
	       (container[len] == '-' || container[len] == '_') &&
	       isdigit((unsigned char)container[strlen(container) - 1]);
}

/* Docker runs containers outside the unit that started them, so only the names link the two. */
static bool managed_unit_starts(const char *type, const char *container)
{
	type = profile_names_started_container(type);
	size_t len = strcspn(type, ".");
	return slice_is((struct slice){ type, len }, container) ||
	       managed_is_of_project(container, type, len);
}

/* The agents name a container after the resource by default, and "web:1" of a unique clone "web-1". The replicas of a bundle
 * are resources of these agents, too. */
static bool managed_is_container_name(const struct cluster_resource *r, const char *container)
{
	const char *name = cib_parameter(r->cib, "name");
	if (name != NULL)
		return strcmp(name, container) == 0;
	const char *id = r->pcmk->id;
	size_t len = strcspn(id, ":");
	if (strncmp(id, container, len) != 0)
		return false;
	return container[len] == '\0' || (id[len] == ':' && container[len] == '-' &&
					  strcmp(id + len + 1, container + len + 1) == 0);
}

static bool managed_agent_starts(const struct cluster_resource *r, const char *type,
				 const char *container)
{
	if (profile_agents_has(type, AGENT_DOCKER_CLI))
		return managed_is_container_name(r, container);
	const char *path = cib_parameter(r->cib, "dirpath");
	if (!profile_agents_has(type, AGENT_COMPOSE) || path == NULL)
		return false;
	/* The project is named after its directory. */
	const size_t end = slice_trim_right(slice_of(path), "/").len;
	size_t start = end;
	while (start > 0 && path[start - 1] != '/')
		start--;
	return managed_is_of_project(container, path + start, end - start);
}

/* HANA's agents have SID=HN1 and InstanceNumber=03, the others InstanceName=HN1_ASCS03_host. */
static bool managed_is_sap_instance(const struct cluster_resource *r, const char *unit)
{
	const char *sid = cib_parameter(r->cib, "SID");
	const char *number = cib_parameter(r->cib, "InstanceNumber");
	const char *instance = cib_parameter(r->cib, "InstanceName");
	if (instance != NULL && strlen(instance) > 4) {
		sid = instance;
		number = strpbrk(instance + 4, "0123456789");
	}
	return sid != NULL && number != NULL && strncasecmp(unit + 3, sid, 3) == 0 &&
	       strncmp(unit + 7, number, 2) == 0;
}

/* Custom agents that call systemctl take the unit as a parameter. */
static bool managed_has_unit_parameter(const struct cluster_resource *r,
				       const struct node_service *service)
{
	for (size_t i = 0; r->cib != NULL && i < r->cib->parameters.count; i++) {
		const struct cib_pair *pair = &r->cib->parameters.items[i];
		if (pair->value == NULL || !managed_names_service(pair->value, service))
			continue;
		if (strstr(pair->value, ".service") != NULL ||
		    strcasestr(pair->name, "unit") != NULL ||
		    strcasestr(pair->name, "service") != NULL)
			return true;
	}
	return false;
}

/* Whether an agent runs the same program as the unit. */
static bool managed_shares_program(const char *agent, const char *unit)
{
	const struct profile *profile = profile_of_agent(agent);
	if (profile == NULL || unit == NULL)
		return false;
	return profile == profile_of_unit(unit) ||
	       text_has_prefix_of(text_or(profile->helpers, ""), unit);
}

static enum basis managed_by_agent(const struct cluster_resource *r, const char *type,
				   const struct node_service *service, const char *node)
{
	if (service->container != NULL && managed_agent_starts(r, type, service->container))
		return BASIS_OBSERVED;
	if (profile_names_is_sap_unit(service->unit) && managed_is_sap_instance(r, service->unit))
		return BASIS_OBSERVED;
	if (managed_has_unit_parameter(r, service))
		return BASIS_OBSERVED;
	/* A probe adopts a program that its unit has started, and starting the idle unit would run a second copy. Only a unit
	 * that is listening while the resource is elsewhere is independent of it. */
	if ((managed_shares_program(r->pcmk->agent, service->unit) ||
	     managed_names_service(type, service)) &&
	    (service->found != SERVICE_LISTENS || pcmk_is_on(r->pcmk, node)))
		return BASIS_INFERRED;
	return BASIS_UNKNOWN;
}

enum basis managed_by(const struct cluster_resource *r, const struct node_service *service,
		      const char *node)
{
	const char *unit = managed_unit_type(r);
	const char *type = managed_ocf_type(r);
	if (same_text(r->pcmk->id, text_or(service->resource, "")))
		return BASIS_OBSERVED;
	if (unit == NULL)
		return type == NULL ? BASIS_UNKNOWN : managed_by_agent(r, type, service, node);
	if (service->unit != NULL)
		return managed_names_service(unit, service) ? BASIS_OBSERVED : BASIS_UNKNOWN;
	if (service->container != NULL && managed_unit_starts(unit, service->container))
		return BASIS_INFERRED;
	return BASIS_UNKNOWN;
}

size_t managed_find(const struct cluster *cluster, const struct node_service *service,
		    const char *node)
{
	size_t elsewhere = CLUSTER_NONE;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		if (!pcmk_is_leaf(r->pcmk) || managed_by(r, service, node) == BASIS_UNKNOWN)
			continue;
		if (pcmk_is_on(r->pcmk, node))
			return i;
		if (elsewhere == CLUSTER_NONE)
			elsewhere = i;
	}
	return elsewhere;
}

size_t managed_find_dependent(const struct cluster *cluster, const struct node_service *service,
			      const char *node)
{
	for (size_t i = 0; service->stops.count > 0 && i < cluster->resource_count; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		const char *unit = managed_unit_type(r);
		if (unit != NULL && pcmk_is_on(r->pcmk, node) &&
		    managed_names_one_of(unit, &service->stops))
			return i;
	}
	return CLUSTER_NONE;
}

bool managed_needs_cib(const struct cluster *cluster, const struct node_service *service)
{
	for (size_t i = 0; cluster->cib == NULL && i < cluster->resource_count; i++) {
		const char *type = managed_ocf_type(&cluster->resources[i]);
		if (type == NULL)
			continue;
		if (service->container != NULL &&
		    profile_agents_has(type, AGENT_DOCKER_CLI | AGENT_COMPOSE) &&
		    cluster->resources[pcmk_unit(cluster->pacemaker, i)].pcmk->kind != PCMK_BUNDLE)
			return true;
		if (profile_names_is_sap_unit(service->unit) && profile_names_is_sap_agent(type))
			return true;
	}
	return false;
}
