/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Verifies that a host really is a node of this cluster, and not of a clone with the same names. */

#include "engine/identity.h"

#include <arpa/inet.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/host.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/sudo_command.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/tri.h"

/* Each fact is a line "KIND KEY [VALUE]". */
enum fact_kind {
	FACT_BOOT, /* boot ID and UTS namespace, since containers share a boot ID */
	FACT_MACHINE, /* /etc/machine-id */
	FACT_HOSTNAME,
	FACT_NODE, /* Pacemaker's name for the host */
	FACT_RUNNING, /* Pacemaker's CIB manager is running */
	FACT_CLUSTER, /* the cluster's name in the CIB */
	FACT_CONTROLLER, /* in the CIB's transition keys: a UUID that a controller draws at random when it becomes DC */
	FACT_ONLINE, /* a node that is online in the CIB */
	FACT_COROSYNC, /* the cluster's name in corosync.conf */
	FACT_RING, /* an address in corosync.conf, and its node */
	FACT_ADDRESS, /* of the host */
	FACT_MAC, /* of the host */
	FACT_NEIGHBOR, /* an address, and the MAC address that responds for it; none: nothing does */
	FACT_GATEWAY,
	FACT_CLIENT, /* address and port of the ssh connection */
	FACT_SERVER,
	FACT_END,
	FACT_COUNT
};

static const char *const fact_names[FACT_COUNT] = {
	"boot",       "machine", "hostname", "node",   "running", "cluster",
	"controller", "online",  "corosync", "ring",   "address", "mac",
	"neighbor",   "gateway", "client",   "server", "end",
};

/* One line without an exclamation mark, for csh. Only names and UUIDs leave the CIB, which holds passwords. sudo logs each attempt, so it
 * is tried only where Pacemaker is running and has refused the user. Split words keep corosync's name out of the process list. */
/* clang-format off */
const char identity_script[] =
	"exec 2>/dev/null; PATH=$PATH:/usr/sbin:/sbin; "
	"b=; read -r b </proc/sys/kernel/random/boot_id; echo \"boot $b$(readlink /proc/self/ns/uts)\"; "
	"m=; read -r m </etc/machine-id; echo \"machine $m\"; echo \"hostname $(uname -n)\"; "
	"set -- $SSH_CONNECTION; echo \"client $1 $2\"; echo \"server $3 $4\"; "
	"n=$(timeout 5 crm_node --name) && echo \"node $n\"; "
	"up() { grep -q \"[@/]cib_ro\" /proc/net/unix; }; up && echo running yes; "
	"{ timeout 8 cibadmin --query || { up && timeout 8 " SUDO_ANY " cibadmin --query; }; } | awk '"
		"function value(name) { return match($0, \" \" name \"=\\\"[^\\\"]*\") ? "
			"substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : \"\" } "
		"BEGIN { RS = \"<\" } "
		"$1 == \"cib\" { print \"running yes\" } "
		"$1 == \"nvpair\" && value(\"name\") == \"cluster-name\" { print \"cluster\", value(\"value\") } "
		"$1 == \"node_state\" && value(\"crmd\") ~ /^(online|[1-9])/ { print \"online\", value(\"uname\") } "
		"$1 == \"lrm_rsc_op\" && split(value(\"transition-key\"), k, \":\") == 4 && "
			"k[4] ~ /^[0-9a-f]+-[0-9a-f-]+$/ && seen[k[4]]++ == 0 { print \"controller\", k[4] }'; "
	"awk '{ sub(/#.*/, \"\"); sub(/:/, \" \") } "
		"$1 == \"cluster_name\" { print \"cor\" \"osy\" \"nc\", $2 } "
		"$1 == \"name\" { n = $2 } "
		"$1 ~ /^ring[0-7]_addr$/ { a[++c] = $2 } "
		"/[}]/ { for (i = 1; i <= c; i++) print (a[i] ~ /^[0-9.]+$/ ? \"ring\" : \"lookup\"), "
			"a[i], (n == \"\" ? a[1] : n); c = 0; n = \"\" }' "
		"</etc/cor''osy''nc/cor''osy''nc.conf | { while read -r k a n; do "
		"[ \"$k\" = lookup ] || { echo \"$k $a $n\"; continue; }; "
		"timeout 3 getent ahosts \"$a\" | while read -r r t _; do "
		"[ \"$t\" = STREAM ] && echo \"ring $r $n\"; done & done; wait; }; "
	"{ ip -o address show; ip -o link show; ip neighbor show; ip route show default; } | awk '"
		"$2 == \"via\" { print \"gateway\", $3 } "
		"$1 ~ /^(default|nexthop)$/ { next } "
		"$3 ~ /^inet/ && $1 ~ /^[0-9]+:$/ { sub(/[/].*/, \"\", $4); print \"address\", $4; next } "
		"$2 == \"dev\" { print \"neighbor\", $1, ($4 == \"lladdr\" ? $5 : \"\"); next } "
		"{ for (i = 1; i < NF; i++) if ($i ~ /^link[/](ether|infiniband)$/) print \"mac\", $(i + 1) }'; "
	"echo end yes";
/* clang-format on */

struct fact {
	const char *key;
	const char *value; /* or NULL */
};

struct identity {
	struct arena *arena;
	struct vec facts[FACT_COUNT]; /* struct fact */
	const char *environment[2];
};

static void identity_add_line(struct identity *identity, char *line)
{
	char *rest;
	const char *name = strtok_r(line, " \r", &rest);
	const char *key = name == NULL ? NULL : strtok_r(NULL, " \r", &rest);
	if (key == NULL || !text_is_clean(key))
		return;
	const char *value = strtok_r(NULL, " \r", &rest);
	if (value != NULL && !text_is_clean(value))
		return;
	for (enum fact_kind kind = 0; kind < FACT_COUNT; kind++) {
		/* Every machine has the loopback addresses, and a packaged corosync.conf names one. */
		bool is_address = kind == FACT_ADDRESS || kind == FACT_RING;
		if (strcmp(name, fact_names[kind]) == 0 && !(is_address && host_is_loopback(key)))
			VEC_ADD(&identity->facts[kind], struct fact, key, value);
	}
}

struct identity *identity_parse(const char *text, size_t len)
{
	struct identity *identity = xcalloc(1, sizeof(*identity));
	identity->arena = arena_new();
	char *rest = arena_strndup(identity->arena, text, len);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;)
		identity_add_line(identity, line);
	if (identity->facts[FACT_HOSTNAME].count > 0 && identity->facts[FACT_END].count > 0)
		return identity;
	identity_free(identity);
	return NULL;
}

void identity_free(struct identity *identity)
{
	if (identity == NULL)
		return;
	for (enum fact_kind kind = 0; kind < FACT_COUNT; kind++)
		vec_done(&identity->facts[kind]);
	arena_free(identity->arena);
	free(identity);
}

/* The first fact of this kind with this key (NULL: any), or NULL. */
static const struct fact *identity_find(const struct identity *identity, enum fact_kind kind,
					const char *key)
{
	VEC_FOREACH (const struct fact, fact, &identity->facts[kind]) {
		if (same_or_any(key, fact->key))
			return fact;
	}
	return NULL;
}

static const char *identity_key(const struct identity *identity, enum fact_kind kind)
{
	const struct fact *fact = identity_find(identity, kind, NULL);
	return fact == NULL ? NULL : fact->key;
}

/* Whether two hosts share a fact of this kind; unknown if one has none. */
static int8_t identity_share(const struct identity *a, const struct identity *b,
			     enum fact_kind kind)
{
	if (a->facts[kind].count == 0 || b->facts[kind].count == 0)
		return TRI_UNKNOWN;
	VEC_FOREACH (const struct fact, fact, &a->facts[kind]) {
		if (identity_find(b, kind, fact->key) != NULL)
			return TRI_TRUE;
	}
	return TRI_FALSE;
}

/* The node in the corosync.conf of `cluster` whose address the host has, or NULL. */
static const char *identity_ring_node(const struct identity *host, const struct identity *cluster)
{
	VEC_FOREACH (const struct fact, ring, &cluster->facts[FACT_RING]) {
		if (ring->value != NULL && identity_find(host, FACT_ADDRESS, ring->key) != NULL)
			return ring->value;
	}
	return NULL;
}

bool identity_is_node(const struct identity *identity)
{
	return identity_key(identity, FACT_RUNNING) != NULL ||
	       identity_ring_node(identity, identity) != NULL;
}

const char *identity_name(const struct identity *identity)
{
	const char *name = identity_key(identity, FACT_NODE);
	if (name == NULL)
		name = identity_ring_node(identity, identity);
	/* For a node that corosync.conf knows only by its address, Pacemaker takes the hostname. */
	if (name == NULL || identity_find(identity, FACT_ADDRESS, name) != NULL)
		name = identity_key(identity, FACT_HOSTNAME);
	return text_or(name, "");
}

bool identity_claims(const struct identity *identity, const char *node)
{
	const char *name = identity_name(identity);
	if (identity_key(identity, FACT_NODE) != NULL)
		return same_text(identity_key(identity, FACT_NODE), node);
	return strcmp(name, node) == 0 ||
	       (same_text(name, identity_key(identity, FACT_HOSTNAME)) && host_is_same(name, node));
}

bool identity_is_same(const struct identity *a, const struct identity *b)
{
	return identity_share(a, b, FACT_BOOT) == TRI_TRUE;
}

const char *const *identity_environment(struct identity *identity)
{
	const struct fact *client = identity_find(identity, FACT_CLIENT, NULL);
	const struct fact *server = identity_find(identity, FACT_SERVER, NULL);
	if (client == NULL || client->value == NULL || server == NULL || server->value == NULL)
		return NULL;
	if (identity->environment[0] == NULL)
		identity->environment[0] =
			arena_printf(identity->arena, "SSH_CONNECTION=%s %s %s %s", client->key,
				     client->value, server->key, server->value);
	return identity->environment;
}

/* Writes one end of a connection as the kernel lists it: the address in 32-bit words of this machine's byte order, and the port. */
static bool identity_socket_text(const struct fact *end, char *out, size_t size)
{
	uint32_t words[4];
	int64_t port;
	if (end == NULL || !num_i64(end->value, 1, UINT16_MAX, &port))
		return false;
	if (inet_pton(AF_INET, end->key, words) == 1)
		snprintf(out, size, "%08X:%04X", words[0], (unsigned)port);
	else if (inet_pton(AF_INET6, end->key, words) == 1)
		snprintf(out, size, "%08X%08X%08X%08X:%04X", words[0], words[1], words[2], words[3],
			 (unsigned)port);
	else
		return false;
	return true;
}

bool identity_is_connected(const struct identity *identity, const char *sockets)
{
	char client[48];
	char server[48];
	char both[100];
	if (!identity_socket_text(identity_find(identity, FACT_CLIENT, NULL), client,
				  sizeof(client)) ||
	    !identity_socket_text(identity_find(identity, FACT_SERVER, NULL), server,
				  sizeof(server)))
		return false;
	snprintf(both, sizeof(both), " %s %s ", client, server);
	return strstr(sockets, both) != NULL;
}

/* With proxy ARP, as in some clouds, the router responds for every address. */
static bool identity_is_router(const struct identity *reference, const char *mac)
{
	VEC_FOREACH (const struct fact, gateway, &reference->facts[FACT_GATEWAY]) {
		const struct fact *router = identity_find(reference, FACT_NEIGHBOR, gateway->key);
		if (router != NULL && same_text(router->value, mac))
			return true;
	}
	return false;
}

/* Who responds to the reference at the host's corosync addresses; the strongest evidence comes last. */
enum neighbor { NEIGHBOR_UNKNOWN, NEIGHBOR_NOBODY, NEIGHBOR_OTHER, NEIGHBOR_HOST };

/* corosync keeps sending to absent nodes, so the reference's neighbor table stays current while the cluster is stopped on the host. */
static enum neighbor identity_neighbor(const struct identity *host,
				       const struct identity *reference)
{
	enum neighbor found = NEIGHBOR_UNKNOWN;
	VEC_FOREACH (const struct fact, ring, &reference->facts[FACT_RING]) {
		const struct fact *seen = identity_find(reference, FACT_NEIGHBOR, ring->key);
		if (seen == NULL || identity_find(host, FACT_ADDRESS, ring->key) == NULL)
			continue;
		if (seen->value != NULL && identity_find(host, FACT_MAC, seen->value) != NULL)
			return NEIGHBOR_HOST;
		if (seen->value != NULL && !identity_is_router(reference, seen->value))
			found = NEIGHBOR_OTHER;
		/* On a stopped reference, nothing retries a failed entry. */
		if (seen->value == NULL && found == NEIGHBOR_UNKNOWN &&
		    identity_key(reference, FACT_RUNNING) != NULL)
			found = NEIGHBOR_NOBODY;
	}
	return found;
}

/* Whether the host has an address that the reference's corosync.conf has for its node. Unknown for a remote node, which is not there. */
static int8_t identity_has_ring(const struct identity *host, const struct identity *reference)
{
	int8_t has = TRI_UNKNOWN;
	if (host->facts[FACT_ADDRESS].count == 0)
		return TRI_UNKNOWN;
	VEC_FOREACH (const struct fact, ring, &reference->facts[FACT_RING]) {
		if (ring->value == NULL || !identity_claims(host, ring->value))
			continue;
		if (identity_find(host, FACT_ADDRESS, ring->key) != NULL)
			return TRI_TRUE;
		has = TRI_FALSE;
	}
	return has;
}

/* Whether ssh has reached the host at the address at which the cluster reaches its node. */
static bool identity_is_at_ring(const struct identity *host, const struct identity *reference)
{
	const char *server = identity_key(host, FACT_SERVER);
	const struct fact *ring =
		server == NULL ? NULL : identity_find(reference, FACT_RING, server);
	return ring != NULL && ring->value != NULL && identity_claims(host, ring->value);
}

static enum identity_verdict identity_reject(struct error *why, const char *text)
{
	error_set(why, "%s", text);
	return IDENTITY_FOREIGN;
}

static bool identity_has_other_name(const struct identity *host, const struct identity *reference,
				    struct error *why)
{
	enum fact_kind kind = FACT_CLUSTER;
	/* A remote node may have the corosync.conf that came with the package. */
	if (identity_share(host, reference, kind) == TRI_UNKNOWN &&
	    identity_ring_node(host, host) != NULL &&
	    identity_ring_node(reference, reference) != NULL)
		kind = FACT_COROSYNC;
	if (identity_share(host, reference, kind) != TRI_FALSE)
		return false;
	error_set(why, "is in cluster %s, not %s", text_or(identity_key(host, kind), ""),
		  text_or(identity_key(reference, kind), ""));
	return true;
}

/* Weighs the evidence, the strongest first. UNPROVEN: there is none. */
static enum identity_verdict identity_weigh(const struct identity_case *c, struct error *why)
{
	static const char other[] = "is running Pacemaker in another cluster";
	const struct identity *host = c->host;
	const struct identity *reference = c->reference;
	if (identity_has_other_name(host, reference, why))
		return IDENTITY_FOREIGN;
	int8_t same_cib = identity_share(host, reference, FACT_CONTROLLER);
	if (same_cib == TRI_TRUE || identity_is_same(host, reference))
		return IDENTITY_PROVEN;

	/* A node that is offline for the reference may be in a partition of its own, with another controller. */
	bool online = !c->reference_is_old &&
		      identity_find(reference, FACT_ONLINE, identity_name(host)) != NULL;
	if (same_cib == TRI_FALSE && online)
		return identity_reject(why, other);
	if (c->earlier != NULL && identity_is_same(host, c->earlier))
		return IDENTITY_PROVEN;
	if (online && identity_key(host, FACT_RUNNING) == NULL)
		return identity_reject(why, "is not running Pacemaker, but this cluster's node is");

	enum neighbor neighbor = identity_neighbor(host, reference);
	int8_t has_ring = identity_has_ring(host, reference);
	bool rebooted = c->earlier != NULL && identity_claims(host, identity_name(c->earlier)) &&
			identity_share(host, c->earlier, FACT_MACHINE) != TRI_FALSE;
	if ((neighbor == NEIGHBOR_HOST && has_ring != TRI_FALSE) ||
	    (rebooted && c->reference_is_old))
		return IDENTITY_PROVEN;
	if (has_ring == TRI_FALSE)
		return identity_reject(why, "does not have the node's corosync address");
	if (neighbor == NEIGHBOR_OTHER || (neighbor == NEIGHBOR_NOBODY && !rebooted))
		return identity_reject(why, "is a different host from this cluster's node");
	if (rebooted || (c->direct && identity_is_at_ring(host, reference)))
		return IDENTITY_PROVEN;
	return same_cib == TRI_FALSE ? identity_reject(why, other) : IDENTITY_UNPROVEN;
}

enum identity_verdict identity_judge(const struct identity_case *c, struct error *why)
{
	enum identity_verdict verdict =
		c->reference == NULL ? IDENTITY_UNPROVEN : identity_weigh(c, why);
	if (verdict != IDENTITY_UNPROVEN)
		return verdict;
	if (c->configured)
		return IDENTITY_TRUSTED;
	error_set(why, "cannot prove that it is in this cluster");
	return IDENTITY_UNPROVEN;
}
