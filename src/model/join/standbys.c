/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which servers are DOWN by design: Pacemaker runs their resource elsewhere, or they decline a
 * check that selects a role. Rules, jobs and screens all read the result, cluster_proxy.standby. */

#include <stdlib.h>
#include <string.h>

#include "base/map_find.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/join/failover.h"
#include "model/join/steps.h"
#include "model/network/network.h"
#include "model/placement/placement.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/units/services.h"

/* An address in more backends is a shared web server. The limit also keeps the cost linear. */
#define BACKENDS_MAX 16

/* The servers of one HAProxy that have the same address and port. */
struct duplicates {
	uint32_t rows[BACKENDS_MAX];
	size_t count; /* may exceed BACKENDS_MAX */
};

struct standbys {
	struct cluster_join *join;
	struct map
		addresses; /* of the backends with a declining server or a detour, to `duplicates` */
	struct vec duplicates;
};

#define SERVER_FOREACH(server, join, s) \
	for (struct cluster_proxy *server = &(join)->proxies[(s)->first_server]; \
	     server < &(join)->proxies[(s)->first_server + (s)->servers_total]; server++)

static bool standbys_selects(const struct cluster_service *s, enum purpose purpose)
{
	return s->purpose == purpose && s->purpose_basis >= BASIS_OBSERVED;
}

static bool standbys_has_role_check(const struct cluster_service *s)
{
	return purpose_selects_role(s->purpose) &&
	       (s->purpose_reason == BECAUSE_CHECK || s->purpose_reason == BECAUSE_DECLARED);
}

static bool standbys_any_declines(const struct cluster_join *join, const struct cluster_service *s)
{
	SERVER_FOREACH (server, join, s) {
		if (cluster_is_down(server) && roles_declines(s, server->row))
			return true;
	}
	return false;
}

static struct duplicates *standbys_find_duplicates(const struct standbys *all,
						   const struct cluster_proxy *server)
{
	return map_find(&all->addresses, server->row->texts[HAP_ADDR], all->duplicates.items,
			sizeof(struct duplicates));
}

static void standbys_index(struct standbys *all, const struct cluster_service *first,
			   const struct cluster_service *end)
{
	for (const struct cluster_service *s = first; s < end; s++) {
		if (s->servers_up == s->servers_total ||
		    (s->detour == NULL && !standbys_any_declines(all->join, s)))
			continue;
		SERVER_FOREACH (server, all->join, s) {
			const char *address = server->row->texts[HAP_ADDR];
			if (names_address_port(address) > 0 &&
			    map_add(&all->addresses, address, all->duplicates.count))
				VEC_ADD(&all->duplicates, struct duplicates, .count = 0);
		}
	}
	for (const struct cluster_service *s = first; all->duplicates.count > 0 && s < end; s++) {
		SERVER_FOREACH (server, all->join, s) {
			struct duplicates *duplicates = standbys_find_duplicates(all, server);
			if (duplicates != NULL && duplicates->count++ < BACKENDS_MAX)
				duplicates->rows[duplicates->count - 1] =
					(uint32_t)(server - all->join->proxies);
		}
	}
}

/* The nth server with this one's address, itself included; NULL after the last. */
static const struct cluster_proxy *standbys_duplicate(const struct standbys *all,
						      const struct cluster_proxy *server, size_t n)
{
	const struct duplicates *duplicates = standbys_find_duplicates(all, server);
	if (duplicates == NULL || duplicates->count > BACKENDS_MAX || n >= duplicates->count)
		return NULL;
	return &all->join->proxies[duplicates->rows[n]];
}

/* Notes the backends that share an UP server with this one. The others may select another role. */
static void standbys_find_overlaps(const struct standbys *all, const struct cluster_service *s,
				   struct map *overlaps)
{
	const struct cluster_proxy *duplicate;
	SERVER_FOREACH (server, all->join, s) {
		if (server->row->state != HAP_STATE_UP)
			continue;
		for (size_t n = 0; (duplicate = standbys_duplicate(all, server, n)) != NULL; n++) {
			if (duplicate->row->state == HAP_STATE_UP)
				map_add(overlaps, duplicate->row->proxy, 0);
		}
	}
}

/* Whether being UP as `duplicate` in the backend `other` explains why a server declines in `s`. */
static bool standbys_is_other_role(const struct cluster_service *s,
				   const struct cluster_service *other,
				   const struct hap_row *duplicate, const struct map *overlaps)
{
	if (standbys_has_role_check(s) && standbys_has_role_check(other))
		return s->purpose == PURPOSE_REPLICAS || other->purpose == PURPOSE_REPLICAS;
	if (s->servers_up > 0 && map_get(overlaps, other->backend) == MAP_NONE)
		return true;
	/* One backend is for the primary, and the other for every working server. */
	return same_text(duplicate->texts[HAP_MODE], "tcp") && !s->is_http && s->servers_up == 1 &&
	       !standbys_selects(s, PURPOSE_REPLICAS) && duplicate->numbers[HAP_CHECK_CODE] == 200;
}

/* Whether a server declines as the standby of a backend that only seems to select a primary. */
static bool standbys_is_plausible(const struct cluster_service *s, const struct hap_row *row)
{
	const int64_t code = row->numbers[HAP_CHECK_CODE];
	if (s->purpose != PURPOSE_PRIMARY || s->servers_up != 1)
		return false;
	if (s->check_names_role || s->is_checked_by_string || s->profile == NULL ||
	    s->profile->standby_status == 0)
		return true;
	return code < 0 || code == s->profile->standby_status;
}

/* The first three steps of a tcp-check may be connect, send and expect. A timeout after them
 * follows a response. A binary mismatch does not say what it missed, which may be the login. */
static bool standbys_has_responded(const struct hap_row *row)
{
	static const char mark[] = "at step ";
	const char *step = strstr(text_or(row->texts[HAP_LAST_CHK], ""), mark);
	if (step != NULL && strstr(row->texts[HAP_LAST_CHK], "binary)") != NULL)
		return false;
	return !same_text(row->texts[HAP_CHECK_STATUS], "L7TOUT") ||
	       (step != NULL && strtol(step + strlen(mark), NULL, 10) > 3);
}

/* Whether each server that declines is meant to, whatever the other backends show. */
static bool standbys_are_expected(const struct cluster_service *s)
{
	if (s->purpose == PURPOSE_REPLICAS)
		return s->purpose_basis >= BASIS_OBSERVED && s->servers_up + 1 == s->servers_total;
	return standbys_selects(s, PURPOSE_PRIMARY) || standbys_selects(s, PURPOSE_ROLE);
}

static enum standby standbys_judge_role(const struct standbys *all, const struct cluster_service *s,
					const struct cluster_proxy *server,
					const struct map *overlaps)
{
	const struct cluster_proxy *duplicate;
	const int8_t listens = service_listens(all->join->cluster, server);
	bool fails_elsewhere = false;
	for (size_t n = 0; (duplicate = standbys_duplicate(all, server, n)) != NULL; n++) {
		const struct cluster_service *other = &all->join->services[duplicate->service - 1];
		if (other == s || (other->purpose == PURPOSE_UNUSED && listens == TRI_TRUE))
			continue;
		if (duplicate->row->state == HAP_STATE_UP &&
		    standbys_is_other_role(s, other, duplicate->row, overlaps))
			return STANDBY_ROLE;
		if (duplicate->row->state == HAP_STATE_DOWN && !roles_passes(duplicate->row) &&
		    !standbys_selects(other, s->purpose))
			fails_elsewhere = true;
	}
	const bool is_expected = standbys_are_expected(s);
	/* Patroni declines in the same way if its PostgreSQL is dead. */
	if (fails_elsewhere || listens == TRI_FALSE ||
	    !(is_expected || standbys_is_plausible(s, server->row)))
		return STANDBY_NONE;
	if (listens == TRI_TRUE && is_expected && standbys_has_responded(server->row))
		return STANDBY_ROLE;
	return STANDBY_ASSUMED;
}

/* Whether a backend selects a role that no server has: all decline and work in other backends, one
 * of them as the only server there. */
static bool standbys_is_vacant_role(const struct standbys *all, const struct cluster_service *s)
{
	const struct cluster_proxy *duplicate;
	bool has_primary = false;
	if (s->purpose != PURPOSE_POOL || s->servers_total < 2)
		return false;
	SERVER_FOREACH (server, all->join, s) {
		bool works = false;
		for (size_t n = 0; (duplicate = standbys_duplicate(all, server, n)) != NULL; n++) {
			if (duplicate->row->state != HAP_STATE_UP)
				continue;
			works = true;
			has_primary |= all->join->services[duplicate->service - 1].servers_up == 1;
		}
		if (!works || !roles_declines(s, server->row))
			return false;
	}
	return has_primary;
}

/* A plain health check, such as Vault's, may or may not be configured to accept standbys, and
 * every server of a pool may call itself "active". */
static bool standbys_may_be_pool(const struct cluster_service *s)
{
	if (!standbys_has_role_check(s))
		return true;
	return s->purpose_basis == BASIS_INFERRED &&
	       (s->check_names_role || (s->profile != NULL && s->profile->checks != NULL));
}

/* Whether servers have failed while another one has been up all along. They were up together, then,
 * which no guess about roles explains. */
static bool standbys_were_peers(const struct cluster_join *join, const struct cluster_service *s)
{
	bool has_fallen = false;
	SERVER_FOREACH (server, join, s) {
		const struct hap_row *row = server->row;
		if (row->state == HAP_STATE_UP &&
		    (row->numbers[HAP_CHKDOWN] != 0 || row->numbers[HAP_DOWNTIME] > 0))
			return false;
		has_fallen |= row->state == HAP_STATE_DOWN && haproxy_has_fallen(row);
	}
	return has_fallen && s->servers_up > 0;
}

/* In a switchover, a server stays DOWN until it has passed "rise" checks in its new role. */
static bool standbys_is_taking_role(const struct cluster_service *s, const struct hap_row *row)
{
	return standbys_has_role_check(s) && s->servers_up > 0 && row->state == HAP_STATE_DOWN &&
	       roles_passes(row);
}

static void standbys_find_by_role(const struct standbys *all, struct cluster_service *s)
{
	struct map overlaps = { 0 };
	if (!standbys_has_role_check(s) && !standbys_any_declines(all->join, s))
		return;
	if (standbys_may_be_pool(s) && standbys_were_peers(all->join, s))
		return;
	standbys_find_overlaps(all, s, &overlaps);
	SERVER_FOREACH (server, all->join, s) {
		if (roles_declines(s, server->row) && !server->is_detached)
			server->standby = (uint8_t)standbys_judge_role(all, s, server, &overlaps);
		else if (standbys_is_taking_role(s, server->row))
			server->standby = STANDBY_ASSUMED;
	}
	map_done(&overlaps);
	SERVER_FOREACH (server, all->join, s) {
		if (server->standby == STANDBY_ROLE && s->purpose == PURPOSE_POOL) {
			s->purpose = PURPOSE_ROLE;
			s->purpose_reason = BECAUSE_COMPLEMENT;
		}
	}
}

/* Whether a backend has UP servers, all of them where its resource has this role. */
static bool standbys_follows_resource(const struct cluster_join *join,
				      const struct cluster_service *s, enum pcmk_role role)
{
	bool follows = false;
	SERVER_FOREACH (server, join, s) {
		if (server->row->state != HAP_STATE_UP || server->node == CLUSTER_NONE)
			continue;
		if (placement_role(join->cluster, s->resource, join->nodes[server->node].name) !=
		    role)
			return false;
		follows = true;
	}
	return follows;
}

static bool standbys_can_take_over(const struct cluster_node *node)
{
	const struct pcmk_node *pcmk = node->pcmk;
	if (node->coro != NULL && node->coro->member == TRI_FALSE)
		return false;
	return pacemaker_node_is_working(pcmk) && pcmk->standby != TRI_TRUE &&
	       pcmk->standby_onfail != TRI_TRUE;
}

static void standbys_find_by_resource(const struct cluster_join *join,
				      const struct cluster_service *s)
{
	const struct cluster *c = join->cluster;
	int8_t follows = TRI_UNKNOWN;
	if (s->resource == CLUSTER_NONE || !snapshot_is_current(c->snapshot, SECTION_PACEMAKER))
		return;
	SERVER_FOREACH (server, join, s) {
		if (!cluster_is_down(server) || server->node == CLUSTER_NONE ||
		    !standbys_can_take_over(&c->nodes[server->node]))
			continue;
		const enum pcmk_role here =
			placement_role(c, s->resource, c->nodes[server->node].name);
		const enum pcmk_role serving = placement_role(c, s->resource, NULL);
		const bool is_replica =
			here == PCMK_ROLE_UNPROMOTED && serving == PCMK_ROLE_PROMOTED;
		const bool is_idle = here == PCMK_ROLE_STOPPED &&
				     !failover_has_stopped_instance(c->pacemaker, s->resource);
		if ((is_replica || is_idle) && follows == TRI_UNKNOWN)
			follows = tri_of(standbys_follows_resource(join, s, serving));
		if ((is_replica || is_idle) && follows == TRI_TRUE)
			server->standby = STANDBY_RESOURCE;
		else if (server->standby == STANDBY_ASSUMED &&
			 (here == PCMK_ROLE_STOPPED ||
			  (here == PCMK_ROLE_PROMOTED && !standbys_is_taking_role(s, server->row))))
			server->standby = STANDBY_NONE;
	}
}

static void standbys_assume_idle(const struct cluster_join *join, const struct cluster_service *s)
{
	if (standbys_were_peers(join, s) || !failover_is_likely(join, s))
		return;
	SERVER_FOREACH (server, join, s) {
		if (cluster_is_down(server) && server->standby == STANDBY_NONE &&
		    (server->node == CLUSTER_NONE ||
		     standbys_can_take_over(&join->nodes[server->node])))
			server->standby = STANDBY_ASSUMED;
	}
}

/* If all servers of a backend that is down decline, nothing shows which of them should not. */
static void standbys_count(struct cluster_join *join, struct cluster_service *s)
{
	SERVER_FOREACH (server, join, s)
		s->standbys += server->standby != STANDBY_NONE;
	if (s->standbys == s->servers_total && s->purpose != PURPOSE_UNUSED)
		s->standbys = 0;
	SERVER_FOREACH (server, join, s) {
		if (s->standbys == 0)
			server->standby = STANDBY_NONE;
		if (server->standby == STANDBY_NONE)
			continue;
		server->mark = MARK_OFF;
		join->cluster->servers_unneeded += server->standby == STANDBY_UNNEEDED;
		join->cluster->servers_standby += server->standby != STANDBY_UNNEEDED;
		join->cluster->has_assumed_standbys |= server->standby == STANDBY_ASSUMED;
	}
}

static void standbys_mark_unneeded(struct cluster_join *join, const struct cluster_service *s)
{
	SERVER_FOREACH (server, join, s) {
		if (server->row->state == HAP_STATE_DOWN)
			server->standby = STANDBY_UNNEEDED;
	}
	if (s->purpose == PURPOSE_UNUSED)
		join->proxies[s->backend_row].mark = MARK_OFF;
}

static void standbys_mark_detached(struct cluster_join *join, const struct cluster_service *s)
{
	SERVER_FOREACH (server, join, s) {
		if (!roles_declines(s, server->row))
			continue;
		const struct network_listener *listener =
			network_find_listener(join->cluster, server);
		server->is_detached = listener != NULL && listener->lacks_upstream;
	}
}

/* Only a server that both backends have shows that the detour is no sorry page. Nothing can stand in
 * for a primary, and any unknown check may select one. */
static void standbys_find_detour(const struct standbys *all, struct cluster_service *s)
{
	const struct cluster_proxy *duplicate;
	if (s->detour == NULL ||
	    !(s->purpose == PURPOSE_REPLICAS || standbys_selects(s, PURPOSE_POOL)))
		return;
	SERVER_FOREACH (server, all->join, s) {
		for (size_t n = 0; (duplicate = standbys_duplicate(all, server, n)) != NULL; n++) {
			if (duplicate->row->state != HAP_STATE_UP ||
			    !hap_gets_clients(duplicate->row) ||
			    !same_text(duplicate->row->proxy, s->detour))
				continue;
			s->detour_server = (uint32_t)(duplicate - all->join->proxies) + 1;
			all->join->proxies[s->backend_row].mark = MARK_WARNING;
			return;
		}
	}
}

static void standbys_find(const struct standbys *all, struct cluster_service *s)
{
	if (s->purpose == PURPOSE_PRIMARY && s->servers_up == 1)
		standbys_mark_detached(all->join, s);
	standbys_find_detour(all, s);
	if (join_purposes_is_idle(all->join, s) && standbys_is_vacant_role(all, s)) {
		s->purpose = PURPOSE_UNUSED;
		s->purpose_reason = BECAUSE_IDLE;
	}
	if (s->purpose == PURPOSE_UNUSED ||
	    (s->servers_wanted > 0 && s->servers_up >= s->servers_wanted)) {
		standbys_mark_unneeded(all->join, s);
	} else if (s->purpose_basis != BASIS_DECLARED || purpose_selects_role(s->purpose)) {
		standbys_find_by_role(all, s);
		standbys_find_by_resource(all->join, s);
		standbys_assume_idle(all->join, s);
	}
	standbys_count(all->join, s);
}

static void standbys_mark_nodes(struct cluster_join *join)
{
	for (size_t n = 0; n < join->cluster->node_count; n++) {
		struct cluster_node *node = &join->nodes[n];
		if (node->servers_mark != MARK_WARNING)
			continue;
		node->servers_mark = MARK_OK;
		for (size_t i = 0; i < node->server_count; i++) {
			const struct cluster_proxy *server = &join->proxies[node->servers[i]];
			if (server->standby == STANDBY_NONE && server->mark > node->servers_mark)
				node->servers_mark = server->mark;
		}
	}
}

/* To be DOWN is nothing odd in an unused backend. */
static void standbys_drop_unused(struct cluster_join *join)
{
	size_t kept = 0;
	for (size_t i = 0; i < join->cluster->odd_proxy_count; i++) {
		const struct cluster_proxy *proxy = &join->proxies[join->odd_proxies[i]];
		const bool is_unused =
			proxy->mark == MARK_OFF && proxy->row->state == HAP_STATE_DOWN &&
			(proxy->service == 0 ||
			 join->services[proxy->service - 1].purpose == PURPOSE_UNUSED);
		if (!is_unused)
			join->odd_proxies[kept++] = join->odd_proxies[i];
	}
	join->cluster->odd_proxy_count = kept;
}

/* Each slice is one HAProxy. */
bool join_standbys(struct cluster_join *join)
{
	if (join->cursor == join->service_count) {
		standbys_mark_nodes(join);
		standbys_drop_unused(join);
		return false;
	}
	struct standbys all = { .join = join };
	struct cluster_service *first = &join->services[join->cursor];
	while (join->cursor < join->service_count &&
	       join->services[join->cursor].instance == first->instance)
		join->cursor++;
	const struct cluster_service *end = &join->services[join->cursor];
	standbys_index(&all, first, end);
	for (struct cluster_service *s = first; s < end; s++) {
		if (s->servers_up + s->servers_no_check < s->servers_total)
			standbys_find(&all, s);
	}
	map_done(&all.addresses);
	vec_done(&all.duplicates);
	return true;
}
