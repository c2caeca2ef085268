/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the services behind each VIP. */

#include "diagnosis/path/vip_uses.h"

#include <stdio.h>
#include <string.h>

#include "diagnosis/path/impact.h"

static void vip_uses_add(struct path *path, uint32_t vip, const char *name)
{
	struct vec *lists = &path->vip_uses.lists;
	const size_t at =
		map_add_or_get(&path->vip_uses.by_address, path_hop(path, vip)->name, lists->count);
	if (at == lists->count)
		vec_add(lists, sizeof(struct vec));
	struct vec *names = (struct vec *)lists->items + at;
	if (names->count == 0 || *(const char **)vec_last(names, sizeof(name)) != name)
		VEC_PUSH(names, const char *, name);
}

/* A service without HAProxy has the name of its VIP, or of the VIP's group. */
static void vip_uses_add_resources(struct path *path, uint32_t vip, uint32_t service)
{
	PATH_FOREACH_LINK (link, path, service) {
		const struct hop *hop = path_hop(path, link->to);
		if (hop->kind == HOP_RESOURCE && hop->at != PATH_NONE)
			vip_uses_add(path, vip, path->cluster->resources[hop->at].pcmk->id);
	}
}

static void vip_uses_add_service(struct path *path, uint32_t service)
{
	/* A service has LINK_ANY to every VIP if its own are unknown. */
	const bool is_only_entry = path->entries.count == 1;
	PATH_FOREACH_LINK (link, path, service) {
		const enum hop_kind kind = path_hop(path, link->to)->kind;
		const uint32_t vip = path_needed(path, link->to, HOP_VIP);
		if (kind == HOP_VIP)
			vip_uses_add_resources(path, link->to, service);
		else if (kind == HOP_ROUTE && vip != PATH_NONE && !link->inferred &&
			 (link->kind == LINK_ALL || is_only_entry))
			vip_uses_add(path, vip, path_hop(path, service)->name);
	}
}

static void vip_uses_add_services(struct path *path, bool with_one_route)
{
	VEC_FOREACH (const uint32_t, service, &path->services) {
		size_t routes = 0;
		PATH_FOREACH_LINK (link, path, *service)
			routes += path_hop(path, link->to)->kind == HOP_ROUTE;
		if ((routes == 1) == with_one_route && !path_impact_is_duplicate(path, *service))
			vip_uses_add_service(path, *service);
	}
}

void vip_uses_find(struct path *path)
{
	const struct cluster *c = path->cluster;
	vip_uses_add_services(path, true);
	vip_uses_add_services(path, false);
	VEC_FOREACH (const struct path_entry, entry, &path->entries) {
		if (!entry->inferred &&
		    vip_uses_list(path, path_hop(path, entry->vip)->name).count == 0)
			vip_uses_add(path, entry->vip, "HAProxy");
	}
	for (size_t i = 0; i < c->vip_count; i++) {
		if (c->vips[i].id != NULL)
			map_add(&path->vip_uses.by_resource, c->vips[i].id, i);
	}
}

struct names vip_uses_list(const struct path *path, const char *address)
{
	const size_t at = path == NULL ? MAP_NONE : map_get(&path->vip_uses.by_address, address);
	if (at == MAP_NONE)
		return (struct names){ .count = 0 };
	const struct vec *names = (const struct vec *)path->vip_uses.lists.items + at;
	return (struct names){ names->items, names->count };
}

const char *vip_uses_address(const struct path *path, size_t resource)
{
	if (path == NULL)
		return NULL;
	const struct cluster *c = path->cluster;
	const size_t at = map_get(&path->vip_uses.by_resource, c->resources[resource].pcmk->id);
	return at == MAP_NONE ? NULL : c->vips[at].address;
}

const char *vip_uses_label(const struct path *path, const char *address, int width, char *out,
			   size_t size)
{
	const struct names uses = vip_uses_list(path, address);
	char more[32] = "";
	size_t len = 0;
	size_t named = 0;
	for (; named < uses.count; named++) {
		const size_t rest = uses.count - named - 1;
		const char *separator = named == 0 ? "" : ", ";
		const size_t end = len + strlen(separator) + strlen(uses.items[named]);
		const size_t all = end + (rest == 0 ? 0 : (size_t)snprintf(NULL, 0, " +%zu", rest));
		if (uses.count > 1 && (all >= size || (int)all > width))
			break;
		snprintf(out + len, size - len, "%s%s", separator, uses.items[named]);
		len = strlen(out);
	}
	if (named < uses.count)
		snprintf(more, sizeof(more), named == 0 ? "%zu services" : " +%zu",
			 uses.count - named);
	snprintf(out + len, size - len, "%s", more);
	return out;
}
