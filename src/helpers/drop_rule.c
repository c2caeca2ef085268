/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds keepalived's nftables rule that drops traffic to its VIPs. It queries the kernel, because
 * keepalived needs no nft(8), so that is often not installed. The table has a set "vips", and a
 * chain "in" with the rule "ip daddr @vips drop". */

#include "helpers/drop_rule.h"

#include <arpa/inet.h>
#include <linux/netlink.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/bytes.h"
#include "helpers/proc/output_read.h"
#include "model/network/firewall.h"

/* From linux/netfilter/nf_tables.h, which the oldest supported headers lack. */
enum { GET_RULES = 10 << 8 | 7, GET_ELEMENTS = 10 << 8 | 13 };
enum { ATTRIBUTE_TABLE = 1, ATTRIBUTE_CHAIN_OR_SET = 2 };
enum { ATTRIBUTE_VALUE = 1 }; /* both NFTA_DATA_VALUE and NFTA_LOOKUP_SET */

/* Two programs must not delay the host's heartbeat. */
#define IPTABLES_LIMIT_MS 500

static void drop_rule_append_attribute(struct bytes *out, uint16_t type, const void *data,
				       size_t len)
{
	const struct nlattr head = { .nla_len = (uint16_t)(sizeof(head) + len), .nla_type = type };
	bytes_append(out, &head, sizeof(head));
	bytes_append(out, data, len);
	bytes_append(out, "\0\0\0", -len % NLA_ALIGNTO);
}

struct drop_query {
	uint16_t type;
	const char *name; /* of the chain or set */
	const void *value; /* to look for */
	size_t len;
};

static bool drop_rule_send(int fd, int family, const char *table, const struct drop_query *query)
{
	struct nlmsghdr head = { .nlmsg_type = query->type,
				 .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP };
	const uint8_t nfgenmsg[4] = { (uint8_t)family };
	struct bytes request = { 0 };
	bytes_append(&request, &head, sizeof(head));
	bytes_append(&request, nfgenmsg, sizeof(nfgenmsg));
	drop_rule_append_attribute(&request, ATTRIBUTE_TABLE, table, strlen(table) + 1);
	drop_rule_append_attribute(&request, ATTRIBUTE_CHAIN_OR_SET, query->name,
				   strlen(query->name) + 1);
	head.nlmsg_len = (uint32_t)request.len;
	memcpy(request.data, &head, sizeof(head));
	const bool is_sent = send(fd, request.data, request.len, 0) != -1;
	bytes_done(&request);
	return is_sent;
}

/* The kernel queues each part of a dump when the previous one is read, so nothing waits. */
static bool drop_rule_is_listed(int family, const char *table, const struct drop_query *query)
{
	static char reply[32768];
	const int fd =
		socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_NETFILTER);
	if (fd == -1)
		return false;
	struct bytes wanted = { 0 };
	bool is_found = false;
	drop_rule_append_attribute(&wanted, ATTRIBUTE_VALUE, query->value, query->len);
	if (drop_rule_send(fd, family, table, query)) {
		for (ssize_t len; !is_found && (len = recv(fd, reply, sizeof(reply), 0)) > 0;)
			is_found = memmem(reply, (size_t)len, wanted.data, wanted.len) != NULL;
	}
	bytes_done(&wanted);
	close(fd);
	return is_found;
}

static bool drop_rule_is_in_nftables(int family, const char *table, const char *address)
{
	struct in6_addr key;
	const struct drop_query rule = { GET_RULES, "in", "vips", sizeof("vips") };
	const struct drop_query element = { GET_ELEMENTS, "vips", &key,
					    family == AF_INET ? sizeof(struct in_addr)
							      : sizeof(key) };
	return inet_pton(family, address, &key) == 1 &&
	       drop_rule_is_listed(family, table, &element) &&
	       drop_rule_is_listed(family, table, &rule);
}

/* keepalived uses the legacy tables, even if the host's iptables is based on nftables. */
static bool drop_rule_is_in_iptables(int family, const char *address, struct arena *arena)
{
	static const char *const programs[2][2] = { { "iptables-legacy-save", "iptables-save" },
						    { "ip6tables-legacy-save", "ip6tables-save" } };
	bool is_found = false;
	output_limit_programs(IPTABLES_LIMIT_MS);
	for (size_t i = 0; i < 2 && !is_found; i++) {
		const char *const argv[] = { programs[family == AF_INET6][i], NULL };
		is_found = firewall_drops_vip(output_run_text(arena, argv), address, arena);
	}
	output_limit_programs(0);
	return is_found;
}

bool drop_rule_exists(const struct vrrp_instance *instance, struct arena *arena)
{
	const char *address = instance->addresses.items[0];
	const int family = strchr(address, ':') == NULL ? AF_INET : AF_INET6;
	return drop_rule_is_in_nftables(family, instance->drop_table, address) ||
	       drop_rule_is_in_iptables(family, address, arena);
}
