/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows connections from daemon to daemon, such as web server to application to database. */

#include "model/network/chain.h"

#include "base/find_text.h"
#include "model/names.h"
#include "model/network/endpoints.h"

bool chain_arrives(const struct chain_link *link, const struct network_host *host)
{
	const struct network_endpoint *to = &link->call->to;
	return endpoints_is_local(to) ? link->host == host
				      : facts_has_address(&host->facts->addresses, to->address);
}

static bool chain_is_datastore(const struct network_facts *facts, const struct network_endpoint *at)
{
	for (size_t i = 0; i < facts->daemon_count; i++) {
		const struct network_daemon *daemon = &facts->daemons[i];
		bool accepts = false;
		bool is_datastore = false;
		for (size_t k = 0; k < daemon->socket_count; k++) {
			const struct network_endpoint *own = &daemon->sockets[k].at;
			accepts |= facts_accepts(own, at->address, at->port);
			for (size_t s = 0; s < facts->datastore_count; s++)
				is_datastore |= facts->datastores[s].port == own->port;
		}
		if (accepts && is_datastore)
			return true;
	}
	return false;
}

bool chain_is_to_datastore(const struct network *network, const struct chain_link *link)
{
	for (size_t i = 0; i < network->host_count; i++) {
		if (chain_arrives(link, &network->hosts[i]) &&
		    chain_is_datastore(network->hosts[i].facts, &link->call->to))
			return true;
	}
	return false;
}

/* The first test is the only one for nearly all pairs. */
static bool chain_continues(const struct chain_link *first, const struct chain_link *next)
{
	const struct network_endpoint *to = &first->call->to;
	return to->port == next->call->from.port &&
	       facts_accepts(&next->call->from, to->address, to->port) &&
	       chain_arrives(first, next->host) && !chain_is_datastore(next->host->facts, to);
}

static void chain_add(struct chain *chain, struct chain_link link)
{
	CHAIN_FOREACH (known, chain) {
		if (known->call == link.call)
			return;
	}
	if (chain->count < CHAIN_MAX)
		chain->links[chain->count++] = link;
}

static void chain_extend(const struct network *network, bool is_backward, struct chain *chain)
{
	CHAIN_FOREACH (known, chain) {
		for (size_t i = 0; i < network->host_count; i++) {
			const struct network_host *host = &network->hosts[i];
			for (size_t k = 0; k < host->facts->call_count; k++) {
				const struct chain_link link = { host, &host->facts->calls[k] };
				if (is_backward ? chain_continues(&link, known)
						: chain_continues(known, &link))
					chain_add(chain, link);
			}
		}
	}
}

void chain_follow(const struct network *network, const struct network_host *host,
		  const struct network_endpoint *at, struct chain *out)
{
	out->count = 0;
	for (size_t i = 0; host != NULL && i < host->facts->call_count; i++) {
		const struct network_call *call = &host->facts->calls[i];
		if (facts_accepts(&call->from, at->address, at->port))
			chain_add(out, (struct chain_link){ host, call });
	}
	chain_extend(network, false, out);
}

void chain_follow_address(const struct network *network, const char *host, const char *address,
			  struct chain *out)
{
	char ip[NAMES_MAX];
	out->count = 0;
	if (host != NULL && address_host(address, ip, sizeof(ip)))
		chain_follow(network, FIND_BY(network->hosts, network->host_count, name, host),
			     &(struct network_endpoint){ ip, names_address_port(address) }, out);
}

void chain_trace(const struct network *network, struct chain_link last, struct chain *out)
{
	out->links[0] = last;
	out->count = 1;
	chain_extend(network, true, out);
}

const struct network_daemon *chain_find_daemon(const struct network_host *host,
					       const struct network_endpoint *at)
{
	for (size_t i = 0; i < host->facts->daemon_count; i++) {
		const struct network_daemon *daemon = &host->facts->daemons[i];
		for (size_t k = 0; k < daemon->socket_count; k++) {
			if (facts_accepts(&daemon->sockets[k].at, at->address, at->port))
				return daemon;
		}
	}
	return NULL;
}

size_t chain_depth(const struct chain *chain, const struct chain_link *link)
{
	for (const struct chain_link *earlier = chain->links; earlier < link; earlier++) {
		if (chain_continues(earlier, link))
			return chain_depth(chain, earlier) + 1;
	}
	return 1;
}
