/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists this host's IP and MAC addresses. */

#include "helpers/host_addresses.h"

#include <arpa/inet.h>
#include <net/ethernet.h>
#include <net/if.h>
#include <netpacket/packet.h>
#include <string.h>

#include "base/arena.h"
#include "base/map.h"
#include "helpers/proc/output_read.h"
#include "model/names.h"

/* False if it is no IP address. getnameinfo() would open a socket for each link-local one. */
static bool host_addresses_format(const struct sockaddr *address, char text[static NAMES_MAX])
{
	const struct sockaddr_in *v4 = (const void *)address;
	const struct sockaddr_in6 *v6 = (const void *)address;
	if (address->sa_family == AF_INET)
		return inet_ntop(AF_INET, &v4->sin_addr, text, NAMES_MAX) != NULL;
	return address->sa_family == AF_INET6 &&
	       inet_ntop(AF_INET6, &v6->sin6_addr, text, NAMES_MAX) != NULL;
}

static struct names host_addresses_list(const struct ifaddrs *all, bool loopback,
					struct arena *arena)
{
	struct vec list = { 0 };
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		char text[NAMES_MAX];
		char key[ADDRESS_KEY_SIZE];
		if (i->ifa_addr != NULL && ((i->ifa_flags & IFF_LOOPBACK) != 0) == loopback &&
		    host_addresses_format(i->ifa_addr, text) && names_routable_key(text, key))
			VEC_PUSH(&list, const char *, arena_strdup(arena, text));
	}
	vec_sort(&list, sizeof(const char *), output_by_text);
	return output_give_names(&list, arena);
}

/* Containers' interfaces come and go, and have no IPv4 address on this side. */
static struct names host_addresses_list_macs(const struct ifaddrs *all, struct arena *arena)
{
	struct map addressed = { 0 };
	struct vec list = { 0 };
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		if (i->ifa_addr != NULL && i->ifa_addr->sa_family == AF_INET)
			map_add(&addressed,
				arena_strndup(arena, i->ifa_name, strcspn(i->ifa_name, ":")), 0);
	}
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		const struct sockaddr_ll *link = (const void *)i->ifa_addr;
		if (link == NULL || link->sll_family != AF_PACKET || link->sll_halen != ETH_ALEN ||
		    (i->ifa_flags & IFF_LOOPBACK) != 0 ||
		    map_get(&addressed, i->ifa_name) == MAP_NONE)
			continue;
		const unsigned char *a = link->sll_addr;
		VEC_PUSH(&list, const char *,
			 arena_printf(arena, "%02x:%02x:%02x:%02x:%02x:%02x", a[0], a[1], a[2],
				      a[3], a[4], a[5]));
	}
	map_done(&addressed);
	return output_give_names(&list, arena);
}

void host_addresses_report(const struct ifaddrs *all, struct arena *arena,
			   struct network_facts *facts)
{
	facts->addresses = host_addresses_list(all, false, arena);
	facts->loopback = host_addresses_list(all, true, arena);
	facts->macs = host_addresses_list_macs(all, arena);
}
