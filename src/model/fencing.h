/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Judges whether a node could be fenced now, by the configuration, the running resources, the last fencing, and SBD's
 * data. No other device is asked. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/cluster.h"
#include "model/node_tools.h"

struct arena;

/* Facts for or against that a node could be fenced now: SBD's devices and slots, the watchdog, the quorum device and
 * tickets. They are from the nodes' own tools, or if these are not asked, from Pacemaker and corosync. */
struct fencing_fact {
	const char *what; /* "SBD", "watchdog", "quorum device" … */
	const char *text;
	int64_t at_ms; /* a related time, maybe in the future; -1: none */
	int8_t good;
};

struct fencing_facts {
	struct arena *arena; /* of the texts */
	struct fencing_fact *items;
	size_t count;
	size_t cap;
};

void fencing_fact(struct fencing_facts *facts, const char *what, int8_t good, int64_t at_ms,
		  const char *format, ...) PRINTF_LIKE(5, 6);

/* SBD's devices, from the tools of all nodes that were queried. All nodes see the same slots, but each has its own path to a device. */

/* A device that a node cannot read. */
struct sbd_loss {
	const struct sbd_device *device; /* NULL: no loss is known */
	const char *node;
};

/* The tools of the first node that has SBD's devices, or NULL. */
const struct node_tools *fencing_sbd_find_tools(const struct snapshot *snapshot);

/* The device as the first node that could list its slots reports it, or NULL. */
const struct sbd_device *fencing_sbd_find_listed(const struct snapshot *snapshot, const char *path);

/* The slot of a node, or NULL. `device` may be NULL. */
const struct sbd_slot *fencing_sbd_find_slot(const struct sbd_device *device, const char *node);

/* Whether a slot, which may be NULL, has a fencing message. With SBD_STARTMODE=clean, sbd then refuses to start. */
bool fencing_sbd_has_message(const struct sbd_slot *slot);

/* The loss of a device on this node. */
struct sbd_loss fencing_sbd_find_own_loss(const struct snapshot *snapshot, const char *path,
					  const char *node);

/* The loss that keeps a message on a device from reaching a node: the node cannot read it, or no other online node can write it. */
struct sbd_loss fencing_sbd_find_loss(const struct cluster *cluster, const char *path,
				      const char *node);

/* Adds SBD's devices with the node's slots. Returns why SBD could not fence it; NULL: it could, or nothing is known. */
const char *fencing_facts_sbd(struct fencing_facts *facts, const struct cluster *cluster,
			      const char *node);

/* Adds the node's watchdog, its quorum device, and the tickets with booth's sites. */
void fencing_facts_for_node(struct fencing_facts *facts, const struct cluster *cluster,
			    const char *node);

/* A fencing device of the CIB. */
struct fencing_device {
	const struct cib_resource *cib;
	size_t resource; /* index into cluster.resources; CLUSTER_NONE only with `ignores_state` */
};

struct fencing {
	const struct cluster *cluster;
	const struct cib *cib; /* NULL: not known */
	struct fencing_device *devices;
	size_t count;
	struct arena *arena;
	bool ignores_state; /* see fencing_find_configured() */
};

/* Why a device cannot fence a node. The later ones are easier to remove. */
enum fencing_obstacle {
	FENCING_NO_OBSTACLE = 0,
	FENCING_AWAITS_DUMP,
	FENCING_NOT_LISTED, /* a level has it for a node that is not among its targets */
	FENCING_NO_SBD,
	FENCING_DEVICE_FAILED,
	FENCING_DISABLED,
	FENCING_NO_USER, /* no other node may use it */
};

struct fencing_block {
	enum fencing_obstacle obstacle;
	const struct cib_resource *device;
	const struct pcmk_ban
		*ban; /* FENCING_NO_USER: one of its bans; NULL in an opt-in cluster */
};

/* The fencing devices of a node. */
struct fencing_cover {
	/* whether a device can fence it; TRI_UNKNOWN: only the device knows, or `doubtful` */
	int8_t fenceable;
	/* the best device is still used, but has failed on every node that could run it; or
	 * `is_ambiguous` */
	bool doubtful;
	bool is_ambiguous; /* several topologies match, and only some have a usable level */
	size_t devices; /* number of its devices, or of its levels in a topology */
	bool by_level; /* the devices are from a topology */
	const char *device; /* the best device, or the devices of the best level */
	/* why that device cannot be used: "is disabled"; NULL: it can, or there is a topology */
	const char *fault;
	const struct fencing_device *runs; /* the best device if it can be used, or NULL */
	int64_t answer_ms; /* last answer of the best device or level; -1: not known */
};

struct fencing_answer {
	int8_t works;
	const char *text;
	const char *evidence; /* or NULL */
	int64_t last_answer_ms; /* newest successful operation of its device; -1: not known */
	const struct fencing_fact *facts;
	size_t fact_count;
};

/* `cib` may be NULL. */
struct fencing fencing_find(const struct cluster *cluster, const struct cib *cib,
			    struct arena *arena);

/* The same for judging a configuration, as if all nodes were up and nothing had failed. The cluster
 * needs a CIB, but no status. */
struct fencing fencing_find_configured(const struct cluster *cluster, struct arena *arena);

/* Whether a device, an index into cluster.resources, can be used for any node; TRI_UNKNOWN if it has
 * failed everywhere. Sets `fault` to what is wrong, "is disabled", or NULL. */
int8_t fencing_device_works(const struct cluster *cluster, size_t device, const char **fault);

/* The devices of a node, for rules, pages and reports. */
struct fencing_cover fencing_cover(const struct fencing *fencing, const char *node);

/* What keeps a device from being used for a node (NULL: any). It need not run: each online member
 * can use all devices that are neither disabled nor banned there by a constraint
 * (cib_device_update() of Pacemaker's fencer). A device that only the node itself may use is useless
 * once that node is lost. The fencer ignores failures, so it still uses a device that has failed on
 * each other node, with an unknown result. */
struct fencing_block fencing_examine(const struct fencing *fencing,
				     const struct fencing_device *device, const char *node);

/* The easiest obstacle among the devices of the node's levels, or without levels, among those that
 * target it. */
struct fencing_block fencing_find_block(const struct fencing *fencing, const char *node);

/* What a device with this obstacle does: "is disabled"; NULL for none. `node` may be NULL. */
const char *fencing_obstacle_text(enum fencing_obstacle obstacle, const char *node);

/* The reason for a cover by levels that is unusable or ambiguous. */
const char *fencing_level_fault(const struct fencing_cover *cover, struct arena *arena);

/* If only SBD can fence a node, returns why it could not do so now, by the data on its devices. NULL: it could, or
 * that is not known. */
const char *fencing_sbd_fault(const struct fencing *fencing, const char *node);

/* Whether the nodes' own watchdogs fence, so that no device is needed (diskless SBD). */
bool fencing_by_watchdog(const struct cib *cib);

/* Whether watchdogs should fence, but SBD does not run. */
bool fencing_misses_watchdog(const struct cib *cib);

/* Texts live in the arena of `fencing`. */
struct fencing_answer fencing_of_node(const struct fencing *fencing,
				      const struct cluster_node *node);

/* The evidence and all facts in one line, for a report: "…; watchdog: iTCO_wdt, active; ticket: shop is at
 * 192.0.2.21, expires 2026-12-20T07:09:12Z"; or NULL. */
const char *fencing_proof(const struct fencing *fencing, const struct fencing_answer *answer);

/* The last fencing of an offline node. NULL if there is none, or if the CIB shows that the node has
 * rejoined since: a fencing erases its operation history, and a clean stop does not. */
const struct pcmk_fencing *fencing_find_departure(const struct cluster *cluster, const char *node);

/* The failure that gets a node fenced: a failed stop, or one with on-fail=fence; or NULL. */
const struct pcmk_failure *fencing_find_failure(const struct cluster *cluster, const char *node);

/* What its resource did: "failed to stop", "failed". */
const char *fencing_failure_text(const struct pcmk_failure *failure);

/* Whether the operation that failed (NULL: any) has this on-fail itself, not from op_defaults. */
bool fencing_is_on_fail(const struct cib_resource *r, const struct pcmk_failure *failure,
			const char *on_fail);

/* Whether a node was lost while fencing is disabled, so that its resources may still be running. */
bool fencing_was_skipped(const struct cluster *cluster, const char *node);
