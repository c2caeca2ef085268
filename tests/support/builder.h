/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Clusters by hand, for tests of the model: add what the sources said, take the snapshot. What is added
 * is healthy until the test says otherwise; all pointers stay valid until the snapshot is freed. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/cluster.h"
#include "model/corosync.h"
#include "model/haproxy.h"
#include "model/opinion.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"

#define BUILDER_NOW_MS INT64_C(1764000000000)

struct builder;

struct builder *builder_new(void);

/* The same, with these members, up to NULL; their ids are "1", "2" … */
struct builder *builder_members(const char *first, ...) __attribute__((sentinel));

/* Pacemaker: a quorate cluster with a DC and fencing as soon as one of these is called. */
struct pcmk_summary *builder_pacemaker(struct builder *b);
struct pcmk_node *builder_node(struct builder *b, const char *name, const char *id,
			       enum pcmk_node_type type);
void builder_attribute(struct builder *b, struct pcmk_node *node, const char *name,
		       const char *value);
/* The same for an attribute of a ping agent, with the value that crm_mon expects. */
void builder_reach(struct builder *b, struct pcmk_node *node, const char *name, const char *value,
		   const char *expected);
/* A resource below `parent` (NULL: at the top). A primitive is Stopped until it is put somewhere. */
struct pcmk_resource *builder_resource(struct builder *b, struct pcmk_resource *parent,
				       enum pcmk_kind kind, const char *id, const char *agent);
void builder_run(struct builder *b, struct pcmk_resource *resource, enum pcmk_role role,
		 const char *node);
struct pcmk_history *builder_history(struct builder *b, const char *resource, const char *node,
				     int32_t fail_count, int32_t threshold);
struct pcmk_operation *builder_operation(struct builder *b, struct pcmk_history *history,
					 const char *task, int32_t call, int32_t rc);
struct pcmk_failure *builder_failure(struct builder *b, const char *resource, const char *task,
				     const char *node, int32_t call, int32_t rc);
struct pcmk_fencing *builder_fencing(struct builder *b, const char *target, const char *status);
void builder_fencing_unavailable(struct builder *b); /* Pacemaker could not fetch its history */
struct pcmk_ban *builder_ban(struct builder *b, const char *id, const char *resource,
			     const char *node);
struct pcmk_ticket *builder_ticket(struct builder *b, const char *id, const char *status);

/* corosync: a quorate membership of all nodes that are added. */
struct corosync *builder_corosync(struct builder *b);
struct coro_node *builder_corosync_node(struct builder *b, int64_t id, const char *name,
					const char *address);
/* A link to the node, good until the next one to it is added. */
struct coro_link *builder_link(struct builder *b, struct coro_node *node, int32_t id,
			       bool connected);
struct coro_qdevice *builder_qdevice(struct builder *b);

/* HAProxy: rows go to the instance that was added last. `status` gives the state too. */
struct hap_info *builder_haproxy(struct builder *b, const char *instance);
struct hap_row *builder_row(struct builder *b, enum hap_type type, const char *proxy,
			    const char *name, const char *status);

/* Why the server of a row of that instance is out of use; in the order of the rows. */
struct server_state *builder_server_state(struct builder *b, const struct hap_row *row,
					  uint32_t admin);

/* A node that agrees with the cluster that corosync is of here, but knows no DC. */
struct opinion *builder_opinion(struct builder *b, const char *node);

/* The snapshot, with one reference; the builder is gone, and sources are OK and fresh. */
struct snapshot *builder_snapshot(struct builder *b);

/* The join of that snapshot, which keeps it; the builder is gone. */
struct cluster *builder_join(struct builder *b, const struct cluster_alias *aliases, size_t count);

/* What is inside <configuration> of the CIB. */
void builder_cib(struct builder *b, const char *configuration);

/* A source of which nothing was ever read. */
void builder_failed_source(struct builder *b, const char *name, const char *kind,
			   enum section_kind section, const char *reason);
void builder_stopped_daemon(struct builder *b, const char *name, enum section_kind section,
			    const char *reason);
