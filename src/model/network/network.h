/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The network documents of a snapshot (facts.h), joined with its cluster: which host holds each VIP, where HAProxy listens, what the
 * probes found, and which backend depends on which. Pure. */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/map.h"
#include "model/basis.h"
#include "model/network/facts.h"

struct arena;
struct cluster;
struct cluster_proxy;
struct snapshot_source;

/* The source of a host is called by this prefix and the name of its HAProxy instance, or else its own name. */
#define NETWORK_PREFIX "network:"

/* The source with the probes and the declared needs. */
#define NETWORK_PROBES "probes"

/* The source with the idle backends. */
#define NETWORK_USAGE "usage"

/* A host that has reported. */
struct network_host {
	const char *name; /* that of its node, if it is one */
	size_t node; /* index into cluster.nodes, or CLUSTER_NONE */
	const char *login; /* for ssh; NULL: it is this host */
	const struct snapshot_source
		*haproxy; /* its HAProxy; NULL: none is configured for holter */
	const struct network_facts *facts; /* of an unused HAProxy, only `is_haproxy_unused` */
	struct map proxies; /* by name, to their indexes in `facts` */
	struct map old_peers; /* see network_count_old_connections() */
	int64_t heard_ms; /* its last heartbeat; 0: unknown */
};

enum network_holding {
	HOLDING_UNKNOWN = 0, /* no host that has reported holds it, but another may */
	HOLDING_ONE,
	HOLDING_ELSEWHERE, /* a host that is not monitored advertises it */
	HOLDING_NONE,
	HOLDING_SEVERAL,
};

/* A host that holds a VIP, or whose keepalived is configured to. */
struct network_member {
	const struct network_host *host;
	const struct vrrp_instance *vrrp; /* or NULL */
	bool holds;
};

/* A VIP of keepalived or Pacemaker as the kernels have it, or an address in a bind line that no node has. */
struct network_vip {
	const char *address;
	size_t vip; /* Pacemaker's: index into cluster.vips; else CLUSTER_NONE */
	bool keepalived;
	enum basis basis; /* inferred: no host has it, and keepalived may not have loaded it */
	enum network_holding holding;
	const struct network_host *holder; /* the first, or NULL */
	const char *advertiser; /* the address of the host of HOLDING_ELSEWHERE */
	const struct network_member *members;
	size_t member_count;
	struct names frontends; /* that listen on it according to haproxy.cfg, also by a wildcard */
};

/* A host on which the node reader does not run. */
struct network_unread {
	const char *name;
	const struct network_facts *facts; /* `unread` says why */
};

struct network {
	const struct network_host *hosts;
	size_t host_count;
	struct names
		unreported; /* hosts that were queried and have not, such as for lack of the helper */
	const struct network_unread *unread; /* those of them for which the cause is known */
	size_t unread_count;
	bool has_all_nodes; /* each member of the Pacemaker cluster is among the hosts */
	bool has_old_haproxy; /* some host reports a process that a reload has replaced */
	const struct network_vip *vips;
	size_t vip_count;
	/* Each has a service: the configured one, else the backend behind its address, else its HOST:PORT. */
	const struct network_probe *probes;
	size_t probe_count;
	const struct network_need *needs; /* each pair once */
	size_t need_count;
};

/* Joins the documents of the cluster's snapshot, into the cluster's arena. NULL: there are none. */
const struct network *network_join(const struct cluster *cluster);

/* cluster.network, or an empty one. */
const struct network *network_of(const struct cluster *cluster);

const struct network_vip *network_find_vip(const struct cluster *cluster, const char *address);

/* Whether a host's keepalived is stopped, and nothing shows whether its VIP is still needed. */
bool network_has_dormant_vip(const struct cluster *cluster, const struct network_host *host);

/* The instance of a host's keepalived that has an address, or NULL. */
const struct vrrp_instance *network_find_vrrp(const struct network_facts *facts,
					      const char *address);

/* The instance whose fault puts a member in FAULT: its own, or another of its sync group. */
const struct vrrp_instance *network_find_faulty(const struct network_member *member);

/* A host's keepalived, also if it is down; or NULL. */
const struct network_daemon *network_find_keepalived(const struct network_host *host);

/* Its unit and its file, or else the usual ones. */
const char *network_keepalived_unit(const struct network_host *host);
const char *network_keepalived_conf(const struct network_host *host);

/* The name of its first holder, else the address of the host that advertises it; or NULL. */
const char *network_holder_name(const struct network_vip *vip);

/* The IP address that a probe connects to; NULL: it has a host name. */
const char *network_probe_address(const struct network_probe *probe, struct arena *arena);

/* Where a URL leads. The address is NULL for a host name. */
struct network_endpoint network_url_endpoint(const char *url, struct arena *arena);

/* The first probe of a service that fails, if only intermittently; or NULL. */
const struct network_probe *network_find_failed_probe(const struct network *network,
						      const char *service);

/* The backend that gets the connections to an address, or NULL. Without `address`, as for a host
 * name, only the port counts. */
const char *network_find_backend(const struct network *network, const char *address, int64_t port);

/* The first address on which haproxy.cfg accepts the clients of a backend, or NULL. */
const struct network_endpoint *network_find_bind(const struct network *network,
						 const char *backend);

/* Whether haproxy.cfg binds the address and port of a probe. */
bool network_is_probe_bound(const struct network *network, const struct network_probe *probe,
			    struct arena *arena);

/* Whether ARP sends a failing probe to another host than the only holder of its VIP. */
bool network_is_probe_diverted(const struct cluster *cluster, const struct network_probe *probe,
			       struct arena *arena);

/* The host of a HAProxy instance, or NULL. */
const struct network_host *network_find_host(const struct cluster *cluster, const char *instance);

/* The connections of a host's old HAProxy processes to "10.0.0.1:80"; -1 if that is NULL, or no
 * IP address with a fixed port. */
int64_t network_count_old_connections(const struct network_host *host, const char *server);

/* The host of a node (index into cluster.nodes), and its listener for a server; or NULL. */
const struct network_host *network_host_of_node(const struct cluster *cluster, size_t node);
const struct network_listener *network_find_listener(const struct cluster *cluster,
						     const struct cluster_proxy *server);

/* The followed log of a server's daemon that has the most new errors; NULL: none is followed. */
const struct network_log *network_find_log(const struct cluster *cluster,
					   const struct cluster_proxy *server);

/* A section of the haproxy.cfg of an instance, or NULL. */
const struct network_proxy *network_find_proxy(const struct cluster *cluster, const char *instance,
					       const char *name);

/* Whether the HAProxy of a host is known not to serve: its process is stopped or suspended, or its socket fails although the host
 * responds. False for NULL. */
bool network_is_haproxy_down(const struct network_host *host);

/* Whether clients get through a member of a VIP. */
bool network_member_serves(const struct network_member *member);

/* Whether a host that comes back takes a VIP from one that serves, which resets its connections.
 * `host` may be NULL. */
bool network_would_take(const struct network_vip *vip, const char *host);

/* The same for any VIP, and also for a tie, which a host that starts as master can win. */
bool network_may_preempt(const struct cluster *c, const struct network_host *host);

/* Why it is down, as far as its host reports that; or NULL. */
const char *network_haproxy_reason(const struct network_host *host);
