/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the kernel's sockets over netlink. */

#include "model/network/sock_diag.h"

#include <linux/netlink.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* In bytes. The kernel sends no larger part of a dump. */
#define PART_SIZE 32768

enum sock_diag_progress { DUMP_CONTINUES, DUMP_COMPLETE, DUMP_FAILED };

/* The last message has an error number. */
static enum sock_diag_progress sock_diag_end(struct slice message)
{
	int error = -1;
	if (message.len >= sizeof(error))
		memcpy(&error, message.s, sizeof(error));
	return error == 0 ? DUMP_COMPLETE : DUMP_FAILED;
}

static enum sock_diag_progress sock_diag_read_part(int fd, sock_diag_fn visit, void *user)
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
		const struct slice message = { part + at + sizeof(head),
					       head.nlmsg_len - sizeof(head) };
		if (head.nlmsg_type == NLMSG_DONE)
			return sock_diag_end(message);
		if (head.nlmsg_type < NLMSG_MIN_TYPE || !visit(user, message))
			return DUMP_FAILED;
	}
	return DUMP_CONTINUES;
}

bool sock_diag_dump(const void *request, size_t size, sock_diag_fn visit, void *user)
{
	const int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
	if (fd == -1)
		return false;
	enum sock_diag_progress progress =
		send(fd, request, size, 0) == -1 ? DUMP_FAILED : DUMP_CONTINUES;
	while (progress == DUMP_CONTINUES)
		progress = sock_diag_read_part(fd, visit, user);
	close(fd);
	return progress == DUMP_COMPLETE;
}

struct slice sock_diag_find(struct slice message, size_t head_size, unsigned type)
{
	struct nlattr head;
	for (size_t at = head_size; at + sizeof(head) <= message.len;
	     at += NLMSG_ALIGN(head.nla_len)) {
		memcpy(&head, message.s + at, sizeof(head));
		if (head.nla_len < sizeof(head) || head.nla_len > message.len - at)
			break;
		if (head.nla_type == type)
			return (struct slice){ message.s + at + sizeof(head),
					       head.nla_len - sizeof(head) };
	}
	return (struct slice){ NULL, 0 };
}
