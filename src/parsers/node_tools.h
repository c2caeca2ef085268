/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the output of a node's tools, but for those of Pacemaker and corosync. All functions write into `text`, and return false with `err`
 * if it is another text. `offset` is that of the node's time zone: "+01:00", or NULL. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "model/node_tools.h"

struct arena;

/* No cluster has more of these, and no device more slots. */
#define BOOTH_ROWS_MAX     1000
#define DRBD_RESOURCES_MAX 1000
#define DRBD_PEERS_MAX     31
#define DRBD_VOLUMES_MAX   10000
#define SBD_SLOTS_MAX      255

/* `booth list` and `booth peers`. An empty output means no ticket, or no site. Source: ClusterLabs/booth, src/ticket.c (list_ticket) and
 * src/transport.c (list_peers). */
bool node_tools_booth_read_list(char *text, const char *offset, struct arena *arena,
				struct node_tools *out, struct error *err);
bool node_tools_booth_read_peers(char *text, const char *offset, struct arena *arena,
				 struct node_tools *out, struct error *err);

/* Any output of drbdsetup: `status --json`, `status`, and `events2 --now all`, the only one that DRBD 8.4 has, too. An empty output means
 * no resource. Unknown keys are skipped. Source: LINBIT/drbd-utils, user/v9/drbdsetup.c. */
bool drbd_read(char *text, struct arena *arena, struct node_tools *out, struct error *err);

/* Lines of the kernel's log, oldest first. Sets `split_brain` of the peers that drbd_read() has found. DRBD compares the data of two nodes
 * in a handshake each time they connect, and logs a split brain after it. Other lines are skipped. */
void drbd_read_log(char *text, struct arena *arena, struct node_tools *tools);

/* Slave_SQL_Running and Last_Errno of `SHOW SLAVE STATUS`, in the vertical format. False: one is missing, so the server is no replica, or
 * could not be queried. */
bool node_tools_mariadb_read(char *text, struct mariadb_replica *out);

/* `corosync-qdevice-tool -s`, with -v or without. It exits with 0 even if the server cannot be reached. Source: corosync/corosync-qdevice,
 * qdevices/qdevice-ipc-cmd.c and qdevice-net-ipc-cmd.c. */
bool node_tools_qdevice_read(char *text, const char *offset, struct arena *arena,
			     struct qdevice_state *out, struct error *err);

/* `sbd -d DEVICE list` and `sbd -d DEVICE dump`. After an error the device is unchanged. Source: ClusterLabs/sbd, src/sbd-md.c. */
bool node_tools_sbd_read_list(char *text, struct arena *arena, struct sbd_device *out,
			      struct error *err);
bool node_tools_sbd_read_dump(char *text, struct sbd_device *out, struct error *err);

/* Reads the output of corosync-cmapctl, and overwrites it. NULL if it lists no member. */
const struct totem_state *node_tools_totem_read(char *text, struct arena *arena);
