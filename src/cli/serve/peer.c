/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks the kernel for the owner of a client's socket, since TCP has no SO_PEERCRED. */

#include "cli/serve/peer.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>

#include "model/network/sock_diag.h"

union peer_address {
	struct sockaddr any;
	struct sockaddr_in v4;
	struct sockaddr_in6 v6;
};

/* Copies the address, and returns the port. */
static uint16_t peer_split(const union peer_address *address, uint32_t host[static 4])
{
	if (address->any.sa_family == AF_INET6) {
		memcpy(host, &address->v6.sin6_addr, sizeof(address->v6.sin6_addr));
		return address->v6.sin6_port;
	}
	host[0] = address->v4.sin_addr.s_addr;
	return address->v4.sin_port;
}

/* A lookup has one reply and no end mark, so this ends it. */
static bool peer_take(void *user, struct slice message)
{
	if (message.len >= sizeof(struct inet_diag_msg))
		memcpy(user, message.s, sizeof(struct inet_diag_msg));
	return false;
}

bool peer_is_trusted(int fd)
{
	union peer_address own = { .v6 = { 0 } };
	union peer_address peer = { .v6 = { 0 } };
	if (getsockname(fd, &own.any, &(socklen_t){ sizeof(own) }) == -1 ||
	    getpeername(fd, &peer.any, &(socklen_t){ sizeof(peer) }) == -1)
		return false;
	struct {
		struct nlmsghdr head;
		struct inet_diag_req_v2 query;
	} request = {
		.head = { .nlmsg_len = sizeof(request),
			  .nlmsg_type = SOCK_DIAG_BY_FAMILY,
			  .nlmsg_flags = NLM_F_REQUEST },
		.query = { .sdiag_family = (uint8_t)peer.any.sa_family,
			   .sdiag_protocol = IPPROTO_TCP,
			   .id.idiag_cookie = { INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE } },
	};
	struct inet_diag_sockid *id = &request.query.id;
	id->idiag_sport = peer_split(&peer, id->idiag_src);
	id->idiag_dport = peer_split(&own, id->idiag_dst);
	struct inet_diag_msg found = { 0 };
	sock_diag_dump(&request, sizeof(request), peer_take, &found);
	/* A closed socket has no inode, and shows as root's. Without any, the kernel falls back to a
	 * listener on the client's port. */
	return found.idiag_inode != 0 && found.idiag_state != TCP_LISTEN &&
	       (found.idiag_uid == geteuid() || found.idiag_uid == 0);
}
