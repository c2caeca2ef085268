/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is behind a server or an HAProxy: address -> host -> listening socket -> daemon, with its
 * unit or container -> resource. The join indexes what the hosts report and what the inventory
 * remembers, and a link is a lookup in that index, so it takes no memory per server. */

#pragma once

#include "model/cluster.h"
#include "model/inventory/inventory.h"

/* From weakest to strongest. */
enum link_basis {
	LINK_UNKNOWN = 0,
	LINK_INFERRED, /* from a name or a usual port */
	LINK_REMEMBERED,
	LINK_OBSERVED,
	LINK_DECLARED, /* by an alias in holter.conf */
};

/* Where the evidence ends. A name may still suggest the resource. */
enum link_gap {
	GAP_NONE = 0, /* a link without a resource has none, but see links_may_run() */
	GAP_ADDRESS, /* HAProxy reports no IP address and port */
	GAP_HOST, /* no known host has the address */
	GAP_REPORT, /* the host has not reported its sockets */
	GAP_LISTENER, /* nothing is listening, and nothing is remembered */
	GAP_OWNER, /* the listener has no known unit, container or resource */
	GAP_RESOURCE, /* Pacemaker may run it, but no single resource is proven to */
};

struct link_host {
	const char *name;
	size_t node; /* index into cluster.nodes, or CLUSTER_NONE */
	const struct network_facts *facts; /* NULL: it is only remembered */
	struct link_listener *listeners; /* sorted by port */
	size_t listener_count;
	const struct link_owner
		*haproxy; /* the one that holter reads, also if it is dead; or NULL */
};

/* Whether a port without a listener is known to be closed on a host, which may be NULL. */
static inline bool links_has_all_sockets(const struct link_host *host)
{
	return host != NULL && host->facts != NULL && host->facts->has_all_sockets;
}

/* A daemon on a host. Its listeners share one owner, so pointers can be compared. */
struct link_owner {
	const struct link_host *host;
	const struct network_daemon *daemon;
	enum listener_state state; /* now */
	enum daemon_setup setup; /* likewise */
	size_t leaf; /* as in struct server_link */
	bool is_listening; /* on any socket, according to its host */
	bool is_leaf_inferred;
	bool is_ambiguous; /* several resources fit equally well */
};

struct link_listener {
	struct network_socket socket;
	const struct link_owner *owner;
	const struct inventory_item *item; /* if it is only remembered, else NULL */
	bool is_used; /* a server or a health check leads to it */
	bool is_serving; /* such a server is not DOWN */
};

struct links {
	struct link_host *hosts;
	size_t host_count;
	const struct link_host **node_hosts; /* for each node, or NULL */
	struct map addresses; /* address_key() to hosts; MAP_NONE if several have it */
	struct map vips; /* address_key() of each VIP to bits of enum vip_flag (vips.h) */
};

struct server_link {
	enum link_basis basis; /* of its weakest step */
	enum link_gap gap;
	size_t node; /* where the connection ends, also by way of a VIP; or CLUSTER_NONE */
	const struct link_host *host; /* or NULL, as the next two */
	const struct link_listener *listener;
	const struct link_owner *owner;
	/* Indices into cluster.resources, or CLUSTER_NONE. `leaf` is the primitive, if possible its
	 * instance on `node`; names give none. `resource` is its clone or bundle, or else itself. */
	size_t leaf;
	size_t resource;
	bool is_vip; /* the server's address is one */
};

static inline bool links_is_down(const struct link_owner *owner)
{
	return owner->state == LISTENER_STOPPED || owner->state == LISTENER_FAILED;
}

/* Whether its host confirms that a remembered listener is not there now. NULL is not. */
bool links_is_missing(const struct link_listener *listener);

/* Whether a remembered listener's unit or container was deleted. */
bool links_is_removed(const struct link_listener *listener);

/* Whether the configuration of the HAProxy that holter reads binds an address. */
bool links_is_bound_by(const struct network_facts *facts, const struct network_endpoint *at);

/* Whether a server is on its HAProxy's own host: at a loopback address or a UNIX socket. */
bool links_is_local(const struct cluster_proxy *server);

/* What gets a server's requests. */
struct server_link links_of_server(const struct cluster *cluster,
				   const struct cluster_proxy *server);

/* The same without help from names, aliases or the backend's other servers. */
struct server_link links_observe_server(const struct cluster *cluster,
					const struct cluster_proxy *server);

/* The resource of links_of_server(), more quickly. */
size_t links_resource_of(const struct cluster *cluster, const struct cluster_proxy *server);

/* What responds to its health check. False unless that is known to have another port. */
bool links_of_check(const struct cluster *cluster, const struct cluster_proxy *server,
		    struct server_link *out);

/* Whether a source is an HAProxy that is read on its own host, which can then tell its process. */
bool links_reads_host(const struct snapshot_source *source);

/* What runs an HAProxy, also one that has never responded. */
struct server_link links_of_instance(const struct cluster *cluster, const char *instance);

/* A listener of link_host.haproxy; NULL if the host has no HAProxy, or several that fit. */
const struct link_listener *links_find_haproxy(const struct link_host *host);

/* What accepts a connection on a host, or last did; or NULL. `host` may be NULL. */
const struct link_listener *links_find_listener(const struct link_host *host, const char *address,
						int64_t port);

/* The next daemon's listener on the same socket (SO_REUSEPORT), or NULL. */
const struct link_listener *links_next_sharer(const struct link_listener *listener);

/* NULL if it is unknown. `node` may be CLUSTER_NONE. */
const struct link_host *links_host_of_node(const struct cluster *cluster, size_t node);
const struct link_host *links_find_host(const struct cluster *cluster, const char *name);

/* Whether a resource may run a daemon without leaving a trace, as a site's own agent does if it
 * calls systemctl, or a unit if it calls Docker. Not if its own daemon has been found. */
bool links_may_run(const struct cluster *cluster, size_t resource, const struct link_owner *owner);

/* Whether the host of each HAProxy reports its haproxy.cfg. */
bool links_have_all_confs(const struct cluster *cluster);

/* "observed"; "no-listener". NULL for LINK_UNKNOWN and GAP_NONE. */
const char *links_basis_word(enum link_basis basis);
const char *links_gap_word(enum link_gap gap);
