/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of DRBD, SBD, the quorum device, booth and MariaDB, from the tools of one node: neither Pacemaker nor corosync
 * has it. Words are as the tools print them; NULL, -1 and TRI_UNKNOWN: not reported. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/stamp.h"
#include "model/tri.h"

struct snapshot;

/* A copy on another node, as seen from this one. Of several volumes the worst counts. */
struct drbd_peer {
	const char *name; /* the other node's; DRBD 8.4 calls each "peer" */
	int64_t id; /* DRBD's number of that node */
	const char *connection; /* "Connected", "StandAlone" … */
	const char *role;
	const char *disk; /* "UpToDate", "Outdated" … */
	const char *replication; /* "Established", "SyncSource" … */
	int32_t done; /* percent of a resync */
	int64_t left_s; /* how long it will still take */
	bool split_brain; /* the kernel logged one at the last handshake; false: also if that is unknown */
};

struct drbd_resource {
	const char *name;
	const char *role;
	const char *disk;
	const char *suspended; /* why its reads and writes hang: "fencing"; NULL: they do not */
	struct drbd_peer *peers;
	size_t peer_count;
};

/* DRBD's counters of a volume. The first six are of the node's own disk, the others of a connection. */
#define DRBD_COUNTS(X) \
	X(WRITTEN, "written") \
	X(READ, "read") \
	X(AL_WRITES, "al-writes") \
	X(BM_WRITES, "bm-writes") \
	X(UPPER_PENDING, "upper-pending") \
	X(LOWER_PENDING, "lower-pending") \
	X(RECEIVED, "received") \
	X(SENT, "sent") \
	X(PENDING, "pending") \
	X(UNACKED, "unacked")

enum drbd_count {
#define DRBD_COUNT(name, word) DRBD_##name,
	DRBD_COUNTS(DRBD_COUNT)
#undef DRBD_COUNT
		DRBD_COUNT_COUNT
};

/* A volume on this node, or on another one as seen from this one. */
struct drbd_volume {
	size_t resource; /* index into node_tools.drbd */
	int32_t peer; /* index of the other node in the resource's peers; -1: this node */
	int64_t number;
	int64_t minor; /* of its device; only of a volume on this node */
	const char *disk;
	int8_t quorum;
	double in_sync; /* percent; only of a volume on another node */
	int64_t counts[DRBD_COUNT_COUNT];
};

/* The most that SBD uses. */
#define SBD_DEVICES_MAX 3

struct sbd_slot {
	const char *node;
	const char *message; /* "clear", "reset", "exit" … */
	const char *sender;
};

struct sbd_device {
	const char *path;
	int8_t readable; /* unknown if sbd timed out or could not be run: that says nothing about the device */
	const char *error; /* why its slots were not read; NULL: they were */
	int8_t watched; /* the node has a process that reads it */
	int32_t watchdog_s; /* timeouts of its header */
	int32_t msgwait_s;
	const struct sbd_slot *slots;
	size_t slot_count;
};

struct qdevice_state {
	const char *server; /* "qnet.example:5403" */
	const char *algorithm;
	const char *state; /* "Connected" … */
	int8_t votes;
	struct stamp answered; /* when the server was heard last */
};

struct booth_ticket {
	const char *name;
	const char *leader; /* the site that has it; NULL: none */
	struct stamp expires; /* no text: never, or not known */
	bool pending; /* granted, and not yet in the CIB */
	bool manual; /* it is granted without a majority */
	bool several; /* several sites have it */
};

struct booth_peer {
	const char *kind; /* "site", "arbitrator" */
	const char *address;
	struct stamp heard;
};

/* A MariaDB server that is configured as a replica. */
struct mariadb_replica {
	const char *socket; /* the resource's parameter; "": the client's default */
	bool applies; /* its SQL thread is running */
	int64_t error; /* the number of the error that stopped the thread; 0: none */
};

/* What a running corosync has loaded, and whom it sees. */
struct totem_state {
	const char *cipher; /* "none", "aes256" */
	const char *hash;
	const int64_t *members; /* their ids, including its own */
	size_t member_count;
};

struct node_tools {
	const char *node; /* its own name */
	bool is_late; /* a tool has timed out */
	const struct drbd_resource *drbd;
	size_t drbd_count;
	const struct drbd_volume *volumes; /* of all resources */
	size_t volume_count;
	const struct sbd_device *sbd;
	size_t sbd_count;
	const char *watchdog; /* "iTCO_wdt, active"; NULL: the kernel reports none */
	const struct qdevice_state *qdevice; /* NULL: there is none, or it did not answer */
	const struct totem_state *totem; /* NULL: corosync is not running, or did not respond */
	const char *key_digest; /* of /etc/corosync/authkey, only to compare; NULL: unreadable */
	const struct booth_ticket *tickets;
	size_t ticket_count;
	const struct booth_peer *sites;
	size_t site_count;
	const struct mariadb_replica *replicas;
	size_t replica_count;
	const char *const *errors; /* "sbd: Permission denied" */
	size_t error_count;
};

/* Whether the cluster has anything that only these tools report. If not, they are not asked. */
bool node_tools_are_wanted(const struct snapshot *snapshot);

/* Writes the socket of each MariaDB resource and a line break after it, as many as fit. An empty line stands for the default. */
void node_tools_list_sockets(const struct snapshot *snapshot, char *out, size_t size);

/* The tools' data from the node of this name, or NULL. */
const struct node_tools *node_tools_find(const struct snapshot *snapshot, const char *node);
