/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a VIP leads to, whether Pacemaker or keepalived manages it: the sockets that listen on its
 * address or on a wildcard, as the hosts report them or the inventory remembers them. Pure. */

#pragma once

#include "model/inventory/links.h"

/* What the join has found out about a VIP: the bits of its value in links.vips. */
enum vip_flag {
	VIP_BOUND = 1 << 0, /* HAProxy binds the address itself */
	VIP_COVERED = 1 << 1, /* HAProxy binds a wildcard, on a host that can hold it */
	VIP_CLAIMED = 1 << 2, /* it is the address of a server, a daemon or another resource */
};

/* Whether a VIP has one of these flags. False for NULL, and if no host reports. */
bool vips_has(const struct cluster *cluster, const char *address, unsigned flags);

/* Whether a listener is there, or would return with its daemon. */
bool vips_is_expected(const struct link_listener *listener);

/* Whether sockets show that. placement_leads_to_haproxy() falls back on constraints. */
bool vips_leads_to_haproxy(const struct cluster *cluster, const char *address);

/* Whether a bind line of a host's haproxy.cfg gets the connections to an address. A wildcard may
 * cover only the other family, or yield to another daemon. `host` may be NULL. */
bool vips_is_accepted(const struct link_host *host, const struct network_endpoint *bind,
		      const char *address);

struct vip_service {
	size_t service; /* index into cluster.services; CLUSTER_NONE: it is not behind HAProxy */
	const struct link_owner *owner; /* the daemon on one of the hosts, or NULL */
	int64_t port;
	bool is_certain; /* else a use_backend rule may lead there, or the VIP is somebody else's */
};

struct vip_services {
	const struct vip_service *items;
	size_t count;
};

/* The services whose clients connect to a VIP: one backend of each shared_name, and each port on
 * which another daemon binds the address. Empty if no host reports. */
struct vip_services vips_find_services(const struct cluster *cluster, const char *address,
				       struct arena *arena);

/* Whether a host would accept a connection if it held the VIP now (TRI_*). `host` may be NULL. */
int8_t vips_would_serve(const struct link_host *host, const char *address, int64_t port);
