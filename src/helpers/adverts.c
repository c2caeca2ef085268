/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Passively captures VRRP advertisements to see which other hosts claim to be master. */

#include "helpers/adverts.h"

#include <arpa/inet.h>
#include <net/if.h>
#include <string.h>
#include <sys/socket.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "helpers/datastores/unprivileged.h"
#include "model/tri.h"

#define VRRP_PROTOCOL 112
#define VRRP_GROUP    "224.0.0.18"

/* Offsets in an IPv4 header, and in an advert. */
#define IPV4_PROTOCOL   9
#define IPV4_SOURCE     12
#define IPV4_HEADER_MIN 20
#define VRRP_PRIORITY   2
#define VRRP_COUNT      3
#define VRRP_ADDRESSES  8

/* A master is down after this many missing adverts. */
#define ADVERTS_MISSED 3

/* Limits for a flood of packets. */
#define HEARD_MAX   4096
#define PACKETS_MAX 1024

/* The last advert for an address. */
struct adverts_entry {
	struct in_addr address;
	struct in_addr source;
	int64_t at_ms; /* monotonic; -1: its master has resigned */
};

struct adverts_packet {
	ssize_t len;
	unsigned char data[2048];
};

struct adverts_batch {
	struct vec packets;
	const struct names *own;
};

void adverts_listen(struct adverts *adverts, const struct vrrp_instance *instance)
{
	if (adverts->fd == -1) {
		adverts->fd =
			socket(AF_INET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, VRRP_PROTOCOL);
		adverts->ah_fd =
			socket(AF_INET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_AH);
		adverts->since_ms = clock_mono_ms();
	}
	/* keepalived leaves the group when it stops. */
	struct ip_mreqn group = { .imr_ifindex =
					  (int)if_nametoindex(text_or(instance->interface, "")) };
	inet_pton(AF_INET, VRRP_GROUP, &group.imr_multiaddr);
	if (adverts->fd != -1 && group.imr_ifindex != 0)
		setsockopt(adverts->fd, IPPROTO_IP, IP_ADD_MEMBERSHIP, &group, sizeof(group));
}

static struct adverts_entry *adverts_find(const struct adverts *adverts, struct in_addr address)
{
	VEC_FOREACH (struct adverts_entry, entry, &adverts->heard) {
		if (entry->address.s_addr == address.s_addr)
			return entry;
	}
	return NULL;
}

/* The size of the headers in front of an advert; 0: the packet has none. An authentication header
 * begins with the next protocol and its own length (RFC 4302). */
static size_t adverts_skip_headers(const unsigned char *packet, size_t len)
{
	const size_t ip = (size_t)(packet[0] & 15) * 4;
	if (ip < IPV4_HEADER_MIN || len < ip + VRRP_ADDRESSES)
		return 0;
	if (packet[IPV4_PROTOCOL] != IPPROTO_AH)
		return ip;
	return packet[ip] == VRRP_PROTOCOL ? ip + ((size_t)packet[ip + 1] + 2) * 4 : 0;
}

static void adverts_read_packet(const unsigned char *packet, size_t len, const struct names *own,
				struct bytes *entries)
{
	char source[INET_ADDRSTRLEN];
	const size_t header = adverts_skip_headers(packet, len);
	if (header == 0 || len < header + VRRP_ADDRESSES ||
	    facts_has_address(own,
			      inet_ntop(AF_INET, packet + IPV4_SOURCE, source, sizeof(source))))
		return;
	const unsigned char *advert = packet + header;
	struct adverts_entry now = { .at_ms = advert[VRRP_PRIORITY] == 0 ? -1 : clock_mono_ms() };
	memcpy(&now.source, packet + IPV4_SOURCE, sizeof(now.source));
	for (size_t i = 0; i < advert[VRRP_COUNT]; i++) {
		size_t at = VRRP_ADDRESSES + i * sizeof(now.address);
		if (header + at + sizeof(now.address) > len)
			return;
		memcpy(&now.address, advert + at, sizeof(now.address));
		bytes_append(entries, &now, sizeof(now));
	}
}

static bool adverts_parse(const void *input, struct bytes *entries)
{
	const struct adverts_batch *batch = input;
	VEC_FOREACH (const struct adverts_packet, packet, &batch->packets)
		adverts_read_packet(packet->data, (size_t)packet->len, batch->own, entries);
	return true;
}

static void adverts_remember(struct adverts *adverts, const struct bytes *entries)
{
	struct adverts_entry now;
	for (size_t at = 0; at + sizeof(now) <= entries->len; at += sizeof(now)) {
		memcpy(&now, entries->data + at, sizeof(now));
		struct adverts_entry *known = adverts_find(adverts, now.address);
		if (known != NULL)
			*known = now;
		else if (adverts->heard.count < HEARD_MAX)
			VEC_PUSH(&adverts->heard, struct adverts_entry, now);
	}
}

void adverts_receive(struct adverts *adverts, const struct names *own)
{
	struct adverts_batch batch = { .own = own };
	while (adverts->fd != -1 && batch.packets.count < PACKETS_MAX) {
		struct adverts_packet packet;
		packet.len = recv(adverts->fd, packet.data, sizeof(packet.data), 0);
		if (packet.len <= 0 && adverts->ah_fd != -1)
			packet.len = recv(adverts->ah_fd, packet.data, sizeof(packet.data), 0);
		if (packet.len <= 0)
			break;
		VEC_PUSH(&batch.packets, struct adverts_packet, packet);
	}
	if (batch.packets.count == 0)
		return;
	/* Any host on the link can send them, so their parser gets neither root nor a raw socket. */
	struct bytes entries = { 0 };
	if (unprivileged_parse(adverts_parse, &batch, -1, &entries))
		adverts_remember(adverts, &entries);
	else
		adverts->lost_ms = clock_mono_ms();
	bytes_done(&entries);
	vec_done(&batch.packets);
}

void adverts_judge(const struct adverts *adverts, int64_t after_ms, struct vrrp_instance *instance,
		   struct arena *arena)
{
	struct in_addr address;
	instance->heard = TRI_UNKNOWN;
	instance->advertiser = NULL;
	if (adverts->fd == -1 || instance->addresses.count == 0 ||
	    inet_pton(AF_INET, instance->addresses.items[0], &address) != 1)
		return;

	int64_t oldest_ms = clock_mono_ms() - ADVERTS_MISSED * instance->advert_ms;
	const struct adverts_entry *last = adverts_find(adverts, address);
	if (last != NULL && last->at_ms >= oldest_ms && last->at_ms >= after_ms) {
		char source[INET_ADDRSTRLEN];
		instance->heard = TRI_TRUE;
		instance->advertiser = arena_strdup(
			arena, inet_ntop(AF_INET, &last->source, source, sizeof(source)));
	} else if (adverts->since_ms <= oldest_ms && adverts->lost_ms <= oldest_ms) {
		instance->heard = TRI_FALSE;
	}
}
