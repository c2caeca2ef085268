/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/membership.h"

#include <inttypes.h>

#include "base/bytes.h"
#include "base/clock.h"

static void write_quorum(const struct membership *membership, size_t local, size_t members,
			 int64_t now_ms, struct bytes *out)
{
	size_t votes = membership->node_count; /* one each */
	size_t quorum = votes / 2 + 1;
	bool quorate = members >= quorum;
	char date[CLOCK_RFC3339_SIZE];
	clock_ctime(now_ms, date, sizeof(date));
	bytes_printf(out,
		     "Quorum information\n------------------\n"
		     "Date:             %s\nQuorum provider:  corosync_votequorum\n"
		     "Nodes:            %zu\nNode ID:          %zu\n"
		     "Ring ID:          %zx.%" PRIx64 "\nQuorate:          %s\n\n",
		     date, members, local + 1, local + 1, membership->ring_seq,
		     quorate ? "Yes" : "No");
	bytes_printf(out,
		     "Votequorum information\n----------------------\n"
		     "Expected votes:   %zu\nHighest expected: %zu\nTotal votes:      %zu\n"
		     "Quorum:           %zu %s\nFlags:            %s\n\n",
		     votes, votes, members, quorum, quorate ? " " : "Activity blocked",
		     quorate ? "Quorate " : "");
	bytes_append_string(out, "Membership information\n----------------------\n"
				 "    Nodeid      Votes Name\n");
	for (size_t i = 0; i < membership->node_count; i++) {
		if (membership->nodes[i].member)
			bytes_printf(out, "%10zu %10d %s%s\n", i + 1, 1, membership->nodes[i].name,
				     i == local ? " (local)" : "");
	}
}

static bool is_connected(const struct membership *membership, size_t from, size_t to, size_t link)
{
	return membership->nodes[to].member && !membership->nodes[from].link_down[link] &&
	       !membership->nodes[to].link_down[link];
}

/* corosync-cfgtool -n: nodes that no link reaches are not printed at all. */
static void write_nodes(const struct membership *membership, size_t local, struct bytes *out)
{
	const struct membership_node *from = &membership->nodes[local];
	bytes_printf(out, "Local node ID %zu, transport knet\n", local + 1);
	for (size_t i = 0; i < membership->node_count; i++) {
		const struct membership_node *to = &membership->nodes[i];
		if (i == local || !to->member)
			continue;
		bytes_printf(out, "nodeid: %zu reachable\n", i + 1);
		for (size_t link = 0; link < MEMBERSHIP_LINKS; link++) {
			bytes_printf(out, "   LINK: %zu udp (%s->%s) enabled%s mtu: 1397\n", link,
				     from->addresses[link], to->addresses[link],
				     is_connected(membership, local, i, link) ? " connected" : "");
		}
		bytes_append_string(out, "\n");
	}
}

/* corosync-cfgtool -s */
static void write_links(const struct membership *membership, size_t local, struct bytes *out)
{
	bytes_printf(out, "Local node ID %zu, transport knet\n", local + 1);
	for (size_t link = 0; link < MEMBERSHIP_LINKS; link++) {
		bytes_printf(out, "LINK ID %zu udp\n\taddr\t= %s\n\tstatus:\n", link,
			     membership->nodes[local].addresses[link]);
		for (size_t i = 0; i < membership->node_count; i++) {
			const char *state = i == local ? "localhost"
					    : is_connected(membership, local, i, link)
						    ? "connected"
						    : "disconnected";
			bytes_printf(out, "\t\tnodeid: %10zu:\t%s\n", i + 1, state);
		}
	}
}

void membership_write(const struct membership *membership, int64_t now_ms, struct bytes *out)
{
	size_t members = 0;
	size_t local = 0;
	for (size_t i = membership->node_count; i-- > 0;) {
		if (!membership->nodes[i].member)
			continue;
		members++;
		local = i;
	}
	if (members == 0)
		return;
	write_quorum(membership, local, members, now_ms, out);
	write_nodes(membership, local, out);
	write_links(membership, local, out);
}
