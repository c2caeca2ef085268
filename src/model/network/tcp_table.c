/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads listening and connected TCP sockets from the kernel. */

#include "model/network/tcp_table.h"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>

#include "base/vec.h"
#include "model/network/sock_diag.h"

/* INET_DIAG_CGROUP_ID, since Linux 5.8. With version 1 of control groups, it is the root's. */
#define GROUP_ATTRIBUTE 21
#define ROOT_GROUP_ID   1

struct tcp_table_visitor {
	tcp_table_fn visit;
	void *user;
};

static const uint32_t state_masks[TCP_TABLE_STATE_COUNT] = {
	[TCP_TABLE_LISTENING] = 1U << TCP_LISTEN,
	[TCP_TABLE_ESTABLISHED] = 1U << TCP_ESTABLISHED,
	[TCP_TABLE_OPEN] = 1U << TCP_ESTABLISHED | 1U << TCP_SYN_SENT | 1U << TCP_FIN_WAIT1 |
			   1U << TCP_FIN_WAIT2 | 1U << TCP_CLOSE_WAIT,
};

static uint32_t tcp_table_parse_group(struct slice message)
{
	const struct slice value =
		sock_diag_find(message, sizeof(struct inet_diag_msg), GROUP_ATTRIBUTE);
	uint64_t id = 0;
	if (value.len == sizeof(id))
		memcpy(&id, value.s, sizeof(id));
	return id == ROOT_GROUP_ID ? 0 : (uint32_t)id;
}

static bool tcp_table_parse(void *user, struct slice body)
{
	const struct tcp_table_visitor *visitor = user;
	struct inet_diag_msg message;
	if (body.len < sizeof(message))
		return false;
	memcpy(&message, body.s, sizeof(message));
	struct tcp_table_socket one = {
		.inode = message.idiag_inode,
		.uid = message.idiag_uid,
		.group_id = tcp_table_parse_group(body),
		.port = ntohs(message.id.idiag_sport),
		.peer_port = ntohs(message.id.idiag_dport),
		.is_ipv6 = message.idiag_family == AF_INET6,
	};
	const size_t size = one.is_ipv6 ? sizeof(struct in6_addr) : sizeof(struct in_addr);
	memcpy(&one.cookie, message.id.idiag_cookie, sizeof(one.cookie));
	memcpy(one.address, message.id.idiag_src, size);
	memcpy(one.peer_address, message.id.idiag_dst, size);
	return visitor->visit(visitor->user, &one);
}

/* Unlike SOCK_DIAG_BY_FAMILY, this older request gets IPv4 and IPv6 with one scan of the table. */
bool tcp_table_visit_from(enum tcp_table_state state, uint16_t first_port, tcp_table_fn visit,
			  void *user)
{
	const struct {
		struct nlmsghdr head;
		struct inet_diag_req query;
		struct nlattr attribute;
		struct inet_diag_bc_op filter[2];
	} request = {
		.head = { .nlmsg_len = sizeof(request),
			  .nlmsg_type = TCPDIAG_GETSOCK,
			  .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP },
		.query.idiag_states = state_masks[state],
		.attribute = { sizeof(request.attribute) + sizeof(request.filter),
			       INET_DIAG_REQ_BYTECODE },
		/* A jump to the end accepts a socket, and one beyond it rejects it. */
		.filter = { { INET_DIAG_BC_S_GE, sizeof(request.filter),
			      sizeof(request.filter) + 4 },
			    { .no = first_port } },
	};
	return sock_diag_dump(&request, sizeof(request), tcp_table_parse,
			      &(struct tcp_table_visitor){ visit, user });
}

bool tcp_table_visit(enum tcp_table_state state, tcp_table_fn visit, void *user)
{
	return tcp_table_visit_from(state, 0, visit, user);
}

static bool tcp_table_add(void *user, const struct tcp_table_socket *one)
{
	struct vec *out = user;
	VEC_PUSH(out, struct tcp_table_socket, *one);
	return true;
}

bool tcp_table_read(enum tcp_table_state state, struct vec *out)
{
	return tcp_table_visit(state, tcp_table_add, out);
}

static bool tcp_table_is_same_address(const struct tcp_table_socket *a,
				      const struct tcp_table_socket *b)
{
	return a->port == b->port && a->is_ipv6 == b->is_ipv6 &&
	       memcmp(a->address, b->address, sizeof(a->address)) == 0;
}

bool tcp_table_may_share_address(void)
{
	struct vec sockets = { 0 };
	bool may_share = !tcp_table_read(TCP_TABLE_LISTENING, &sockets);
	const struct tcp_table_socket *all = sockets.items;
	for (size_t i = 0; !may_share && i < sockets.count; i++) {
		for (size_t k = 0; !may_share && k < i; k++)
			may_share = tcp_table_is_same_address(&all[i], &all[k]);
	}
	vec_done(&sockets);
	return may_share;
}
