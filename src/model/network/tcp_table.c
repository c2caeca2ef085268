/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/network/tcp_table.h"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/vec.h"

/* In bytes. The kernel sends no larger part of a dump. */
#define PART_SIZE 32768

enum tcp_table_progress { DUMP_CONTINUES, DUMP_COMPLETE, DUMP_FAILED };

static const uint32_t state_masks[TCP_TABLE_STATE_COUNT] = {
	[TCP_TABLE_LISTENING] = 1U << TCP_LISTEN,
	[TCP_TABLE_ESTABLISHED] = 1U << TCP_ESTABLISHED,
	[TCP_TABLE_OPEN] = 1U << TCP_ESTABLISHED | 1U << TCP_SYN_SENT | 1U << TCP_FIN_WAIT1 |
			   1U << TCP_FIN_WAIT2 | 1U << TCP_CLOSE_WAIT,
};

/* Unlike SOCK_DIAG_BY_FAMILY, this older request gets IPv4 and IPv6 with one scan of the table. */
static bool tcp_table_request(int fd, enum tcp_table_state state, uint16_t first_port)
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
	return send(fd, &request, sizeof(request), 0) != -1;
}

static struct tcp_table_socket tcp_table_parse(const char *body)
{
	struct inet_diag_msg message;
	memcpy(&message, body, sizeof(message));
	struct tcp_table_socket one = {
		.inode = message.idiag_inode,
		.uid = message.idiag_uid,
		.port = ntohs(message.id.idiag_sport),
		.peer_port = ntohs(message.id.idiag_dport),
		.is_ipv6 = message.idiag_family == AF_INET6,
	};
	const size_t size = one.is_ipv6 ? sizeof(struct in6_addr) : sizeof(struct in_addr);
	memcpy(&one.cookie, message.id.idiag_cookie, sizeof(one.cookie));
	memcpy(one.address, message.id.idiag_src, size);
	memcpy(one.peer_address, message.id.idiag_dst, size);
	return one;
}

/* The last message has an error number. */
static enum tcp_table_progress tcp_table_end(const char *body, size_t len)
{
	int error = -1;
	if (len >= sizeof(error))
		memcpy(&error, body, sizeof(error));
	return error == 0 ? DUMP_COMPLETE : DUMP_FAILED;
}

static enum tcp_table_progress tcp_table_read_part(int fd, tcp_table_fn visit, void *user)
{
	char part[PART_SIZE];
	struct nlmsghdr head;
	/* The kernel prepares the next part during each call, so there is nothing to wait for. */
	const ssize_t received = recv(fd, part, sizeof(part), MSG_DONTWAIT);
	if (received <= 0)
		return DUMP_FAILED;
	const size_t len = (size_t)received;
	for (size_t at = 0; at + sizeof(head) <= len; at += NLMSG_ALIGN(head.nlmsg_len)) {
		memcpy(&head, part + at, sizeof(head));
		if (head.nlmsg_len < sizeof(head) || head.nlmsg_len > len - at)
			return DUMP_FAILED;
		const char *body = part + at + sizeof(head);
		const size_t body_len = head.nlmsg_len - sizeof(head);
		if (head.nlmsg_type == NLMSG_DONE)
			return tcp_table_end(body, body_len);
		if (head.nlmsg_type != TCPDIAG_GETSOCK || body_len < sizeof(struct inet_diag_msg))
			return DUMP_FAILED;
		const struct tcp_table_socket one = tcp_table_parse(body);
		if (!visit(user, &one))
			return DUMP_FAILED;
	}
	return DUMP_CONTINUES;
}

bool tcp_table_visit_from(enum tcp_table_state state, uint16_t first_port, tcp_table_fn visit,
			  void *user)
{
	const int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
	if (fd == -1)
		return false;
	enum tcp_table_progress progress =
		tcp_table_request(fd, state, first_port) ? DUMP_CONTINUES : DUMP_FAILED;
	while (progress == DUMP_CONTINUES)
		progress = tcp_table_read_part(fd, visit, user);
	close(fd);
	return progress == DUMP_COMPLETE;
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
