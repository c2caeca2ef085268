/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a word of a command names, and what belongs to it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "base/vec.h"
#include "model/cluster.h"

/* Whether Pacemaker's status is there; false with `err`, which says why not. */
bool lookup_pacemaker(const struct cluster *cluster, struct error *err);
bool lookup_haproxy(const struct cluster *cluster,
		    struct error *err); /* the same for any HAProxy */

/* The name that a person means by a word: the node or resource of just this name or alias, else the only one whose name is the same but
 * for capitals, of a node also without its domain or with it. The word itself where there is none, or several. */
const char *lookup_node_name(const struct cluster *cluster, const char *word);
const char *lookup_resource_name(const struct cluster *cluster, const char *word);

/* Whether a word by which a command found what it is about can be the name of just that: it is the same but for capitals, a
 * domain, or the backend in front of a server. */
bool lookup_is_meant(const char *word, const char *name);

/* The resource of this key or id; CLUSTER_NONE with `err`, which names one with a similar id. Fails where
 * Pacemaker was not read. */
size_t lookup_resource(const struct cluster *cluster, const char *word, struct error *err);

/* The first resource of this id (its base, without an instance's number), or CLUSTER_NONE. */
size_t lookup_resource_id(const struct cluster *cluster, const char *id);

/* The node of this name that Pacemaker knows, or NULL with `err`. */
const struct cluster_node *lookup_node(const struct cluster *cluster, const char *word,
				       struct error *err);

/* What keeps a node that Pacemaker knows from taking anything ("is in standby"), or NULL. */
const char *lookup_hindrance(const struct cluster_node *node);

/* Whether this partition is known to have no quorum. */
bool lookup_is_without_quorum(const struct cluster *cluster);

/* The clone or bundle that a resource is an instance of (or within), else the resource itself: Pacemaker's
 * settings are those of the whole. */
size_t lookup_whole(const struct cluster *cluster, size_t index);

/* The outermost resource around it: what is moved, since a group's members go together. */
size_t lookup_outermost(const struct cluster *cluster, size_t index);

/* The leaves within a resource (itself, where it is one), in order; CLUSTER_NONE at the end. */
size_t lookup_first_leaf(const struct cluster *cluster, size_t index);
size_t lookup_next_leaf(const struct cluster *cluster, size_t index, size_t leaf);

/* Whether all of it that Pacemaker leaves alone is blocked by a failure. */
bool lookup_is_blocked(const struct cluster *cluster, size_t index);

/* A resource as the CIB has it; NULL where it does not, or was not read. */
const struct cib_resource *lookup_cib(const struct cluster *cluster, const char *id);

/* The interval of a resource's monitor, in milliseconds; of one that has none 0, which is a probe. Before the configuration has been
 * read it is that of a monitor that runs. */
int64_t lookup_monitor_ms(const struct cluster *cluster, const char *id);

/* The failure that the loss of a remote, guest or bundle node is, as crm_simulate --op-inject takes it: that of its
 * connection or container. In `arena`; NULL for a member, and where nobody says where that runs. */
const char *lookup_loss(const struct cluster *cluster, const struct cluster_node *node,
			struct arena *arena);

/* Whether the resource `id` is `whole`, or within it. */
bool lookup_is_within(const struct cluster *cluster, const char *id, const char *whole);

/* The nodes that it runs on, each once. */
struct place_set;
struct arena;
void lookup_nodes(const struct cluster *cluster, size_t index, bool promoted, struct arena *arena,
		  struct place_set *out);

/* Puts the indices (size_t) into cluster->proxies of the rows that a word names into `out`, in order. False
 * with `err` where there are none. A server's forms: "BACKEND/SERVER", "INSTANCE BACKEND/SERVER", "SERVER",
 * the key of its row, and where no server is called so "BACKEND/NODE"; a frontend's: "FRONTEND", "INSTANCE FRONTEND", and its key. Where none is spelt so, capitals do not
 * matter, if that leaves one name. */
bool lookup_rows(const struct cluster *cluster, enum hap_type type, const char *word,
		 struct vec *out, struct error *err);

/* Whether Pacemaker takes part on a node. One that has just stopped, or that joins, reads as online and pending. */
int8_t lookup_takes_part(const struct cluster_node *node);

/* The primitive that a name means, of which an agent gets the parameters: of a clone or bundle, the one in it. NULL with `err`. */
const struct cib_resource *lookup_primitive(const struct cluster *cluster, const char *name,
					    struct error *err);
