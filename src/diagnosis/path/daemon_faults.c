/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects faults in running daemons, such as broken replication, a second primary or a full
 * disk. */

#include "diagnosis/path/daemon_faults.h"

#include <sys/param.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/resource_health.h"
#include "model/inventory/datastore_list.h"
#include "model/inventory/links.h"
#include "model/mounts/mounts.h"
#include "model/profile.h"
#include "model/visibility.h"

#define PAUSED_PERCENT   80
#define WAITING_SESSIONS 3

/* The first one that a server has counts, so a lock precedes the connections that pile up. */
static const struct daemon_fault_kind conditions[] = {
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_UNRESPONSIVE,
	  .reason = REASON_NO_RESPONSE,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_FROM_PEERS },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_NO_MAJORITY,
	  .reason = REASON_NO_MAJORITY,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_FROM_PEERS },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_NON_PRIMARY,
	  .reason = REASON_PARTITIONED,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_FROM_PEERS },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_REJECTING,
	  .reason = REASON_REJECTING,
	  .fault = FAULT_NO_WRITES },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_DISK_ALARM,
	  .reason = REASON_DISK_ALARM,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_HITS_ALL_MEMBERS | DAEMON_FAULT_FROM_DISK,
	  .state = "blocking publishers" },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_MEMORY_ALARM,
	  .reason = REASON_MEMORY_ALARM,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_HITS_ALL_MEMBERS,
	  .state = "blocking publishers" },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_PARTITIONED,
	  .reason = REASON_PARTITIONED,
	  .fault = FAULT_SOME_ERRORS,
	  .flags = DAEMON_FAULT_FROM_PEERS },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_READ_ONLY,
	  .reason = REASON_READ_ONLY,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_TRANSIENT },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_CANNOT_SAVE,
	  .reason = REASON_CANNOT_SAVE,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_FROM_DISK },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_OUT_OF_MEMORY,
	  .reason = REASON_NO_MEMORY,
	  .fault = FAULT_NO_WRITES,
	  .flags = DAEMON_FAULT_HITS_WRITERS },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_THROTTLING,
	  .reason = REASON_FLOW_CONTROL,
	  .fault = FAULT_SLOW_WRITES,
	  .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_HITS_ALL_MEMBERS |
		   DAEMON_FAULT_FROM_PEERS,
	  .state = "pausing writes",
	  .cause = "flow control for the member",
	  .grave_from = PAUSED_PERCENT },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_FLOW_CONTROL,
	  .reason = REASON_FLOW_CONTROL,
	  .fault = FAULT_SLOW_WRITES,
	  .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_FROM_PEERS | DAEMON_FAULT_TRANSIENT,
	  .grave_from = PAUSED_PERCENT },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_BLOCKED,
	  .reason = REASON_LOCKED,
	  .fault = FAULT_SLOW_WRITES,
	  .grave_from = WAITING_SESSIONS },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_CONNECTIONS_FULL,
	  .reason = REASON_CONNECTIONS_FULL,
	  .fault = FAULT_NO_WRITES },
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_DATABASE_FULL,
	  .reason = REASON_CONNECTIONS_FULL,
	  .fault = FAULT_SOME_ERRORS,
	  .grave_from = INT64_MAX }, /* a pool may need no more */
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_DONOR,
	  .reason = REASON_DONOR,
	  .fault = FAULT_SLOW_WRITES,
	  .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_TRANSIENT | DAEMON_FAULT_OK_IN_BACKUP,
	  .state = "a donor or desynced",
	  .grave_from = WAITING_SESSIONS }, /* most state transfers do not block it */
	{ .code = PROBLEM_DATABASE_IMPAIRED,
	  .condition = DATASTORE_SAVE_FAILING,
	  .reason = REASON_CANNOT_SAVE,
	  .flags = DAEMON_FAULT_FROM_DISK },
};

static const struct daemon_fault_kind misdirected = {
	.code = PROBLEM_DATABASE_IMPAIRED,
	.reason = REASON_WRONG_ROLE,
	.fault = FAULT_NO_WRITES,
	.flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_TRANSIENT,
	.state = "getting writes as a read-only replica"
};
static const struct daemon_fault_kind second_primary = { .code = PROBLEM_TWO_PRIMARIES,
							 .reason = REASON_WRONG_ROLE,
							 .flags = DAEMON_FAULT_TRANSIENT,
							 .state = "a second primary" };
static const struct daemon_fault_kind detached = { .code = PROBLEM_REPLICA_BEHIND,
						   .condition = DATASTORE_REPLICATION_STOPPED,
						   .reason = REASON_DETACHED,
						   .flags = DAEMON_FAULT_TRANSIENT |
							    DAEMON_FAULT_FROM_PEERS };
static const struct daemon_fault_kind lagging = { .code = PROBLEM_REPLICA_BEHIND,
						  .reason = REASON_LAGGING,
						  .flags = DAEMON_FAULT_TRANSIENT,
						  .state = "lagging" };

/* Here the state is that of the file system. */
static const struct daemon_fault_kind disks[] = {
	[UNWRITABLE_UNKNOWN] = { .code = PROBLEM_DAEMON_CANNOT_WRITE,
				 .reason = REASON_STORAGE,
				 .fault = FAULT_NO_DISK,
				 .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_FROM_DISK,
				 .state = "not writable" },
	[UNWRITABLE_FULL] = { .code = PROBLEM_DAEMON_CANNOT_WRITE,
			      .reason = REASON_DISK_FULL,
			      .fault = FAULT_NO_DISK,
			      .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_FROM_DISK,
			      .state = "full" },
	[UNWRITABLE_NO_INODES] = { .code = PROBLEM_DAEMON_CANNOT_WRITE,
				   .reason = REASON_NO_INODES,
				   .fault = FAULT_NO_DISK,
				   .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_FROM_DISK,
				   .state = "out of inodes" },
	[UNWRITABLE_READ_ONLY] = { .code = PROBLEM_DAEMON_CANNOT_WRITE,
				   .reason = REASON_STORAGE,
				   .fault = FAULT_NO_DISK,
				   .flags = DAEMON_FAULT_HITS_WRITERS | DAEMON_FAULT_FROM_DISK,
				   .state = "read-only" },
};

/* What the servers of a database have among them. */
struct daemon_faults_peers {
	size_t first;
	const struct serving_role *primary; /* another one that accepts writes, or NULL */
	int64_t paused_percent;
	int64_t most_lost; /* members that one of them is cut off from */
	bool has_source; /* one may be the primary, writable or not */
	bool has_open_member; /* another member of its Galera accepts writes */
	bool has_upstream; /* Galera replicates from another site */
	bool has_rival; /* any other server of its kind accepts writes, peer or not */
	bool has_writer;
	bool has_throttler;
	enum daemon_opening opening; /* of the server whose peers they are */
};

static bool daemon_faults_are_all_reported(const struct cluster *c, const struct serving_role *role)
{
	if (role->has_unseen_peer || network_of(c)->unreported.count > 0 ||
	    !visibility_has_all(c->snapshot, SECTION_PACEMAKER))
		return false;
	VEC_FOREACH (const size_t, row, &role->servers) {
		SERVICE_FOREACH_SERVER (server, c, &c->services[c->proxies[*row].service - 1]) {
			if (reports_of_server(c, server).report == NULL)
				return false;
		}
	}
	return true;
}

static enum daemon_opening daemon_faults_judge_opening(const struct cluster *c,
						       const struct serving_role *role,
						       const struct daemon_faults_peers *peers)
{
	if (role->is_changing || role->may_be_demoted)
		return DAEMON_OPENING_EARLY;
	const enum datastore_role own = role->datastore.report->role;
	if (own == DATASTORE_MEMBER && peers->has_open_member)
		return DAEMON_OPENING_SAFE;
	/* A Galera without an open member may be the replica of another site. */
	const bool is_source =
		own == DATASTORE_MEMBER || (own == DATASTORE_PRIMARY && !peers->has_source);
	return is_source && !role->is_unpromoted && !peers->has_rival &&
			       daemon_faults_are_all_reported(c, role)
		       ? DAEMON_OPENING_SAFE
		       : DAEMON_OPENING_RISKY;
}

static struct daemon_faults_peers daemon_faults_find_peers(const struct cluster *c,
							   const struct vec *roles,
							   const struct serving_role *role)
{
	const struct serving_role *all = roles->items;
	struct daemon_faults_peers peers = { .first = (size_t)(role - all) };
	for (size_t i = 0; role->datastore.report != NULL && i < roles->count; i++) {
		const struct datastore_report *report = all[i].datastore.report;
		if (report == NULL)
			continue;
		/* Nothing links a promoted replica to its former primary anymore. */
		peers.has_rival |= &all[i] != role && serving_roles_is_writable(report) &&
				   same_text(report->profile, role->datastore.report->profile);
		if (all[i].level == SERVING_ROLE_NONE || !serving_roles_are_peers(c, role, &all[i]))
			continue;
		const struct datastore_condition *pause =
			reports_condition(report, DATASTORE_FLOW_CONTROL);
		if (pause != NULL)
			peers.paused_percent = MAX(peers.paused_percent, pause->figure);
		const struct datastore_condition *split =
			reports_condition(report, DATASTORE_PARTITIONED);
		if (split != NULL)
			peers.most_lost = MAX(peers.most_lost, split->figure);
		peers.first = MIN(peers.first, i);
		peers.has_upstream |= report->role == DATASTORE_MEMBER && report->upstream != NULL;
		peers.has_writer |= all[i].level == SERVING_ROLE_WRITER;
		peers.has_throttler |= reports_condition(report, DATASTORE_THROTTLING) != NULL;
		if (&all[i] == role)
			continue;
		peers.has_open_member |=
			report->role == DATASTORE_MEMBER && serving_roles_is_writable(report);
		peers.has_source |=
			report->role != DATASTORE_REPLICA || serving_roles_is_writable(report);
		if (report->role == DATASTORE_PRIMARY && serving_roles_is_writable(report) &&
		    (peers.primary == NULL || all[i].level == SERVING_ROLE_WRITER))
			peers.primary = &all[i];
	}
	return peers;
}

static bool daemon_faults_is_expected(const struct serving_role *role,
				      const struct daemon_faults_peers *peers,
				      enum datastore_condition_kind condition)
{
	if (condition == DATASTORE_FLOW_CONTROL)
		return peers->has_throttler;
	/* Both sides report a partition, and the smaller one stands for it. */
	if (condition == DATASTORE_PARTITIONED)
		return reports_condition(role->datastore.report, condition)->figure <
		       peers->most_lost;
	if (condition != DATASTORE_READ_ONLY)
		return false;
	return peers->has_upstream ||
	       role->level < (role->datastore.report->role == DATASTORE_MEMBER
				      ? SERVING_ROLE_STANDBY
				      : SERVING_ROLE_WRITER);
}

static const struct daemon_fault_kind *
daemon_faults_judge_service(const struct serving_role *role,
			    const struct daemon_faults_peers *peers)
{
	const struct datastore_report *report = role->datastore.report;
	if (role->level == SERVING_ROLE_WRITER && report->role == DATASTORE_REPLICA &&
	    !serving_roles_is_writable(report))
		return &misdirected;
	for (size_t i = 0; i < ARRAY_SIZE(conditions); i++) {
		if (reports_condition(report, conditions[i].condition) != NULL &&
		    !daemon_faults_is_expected(role, peers, conditions[i].condition))
			return &conditions[i];
	}
	return NULL;
}

/* Whether another problem says that a replica has lost its primary, or the connection to it. */
static bool daemon_faults_is_loss_known(const struct cluster *c, const struct serving_role *replica,
					const struct daemon_faults_peers *peers)
{
	if (replica->is_unpromoted && !resource_health_of_peers(c, replica->leaf).serves)
		return true;
	VEC_FOREACH (const size_t, row, &replica->servers) {
		if (c->proxies[*row].is_detached)
			return true;
		SERVICE_FOREACH_SERVER (server, c, &c->services[c->proxies[*row].service - 1]) {
			if (!peers->has_source && server != &c->proxies[*row] &&
			    cluster_is_down(server) && server->standby == STANDBY_NONE)
				return true;
		}
	}
	return false;
}

/* If both get writes, HAProxy's checks or Pacemaker show that. */
static bool daemon_faults_is_second_primary(const struct cluster *c,
					    const struct serving_role *role,
					    const struct serving_role *other)
{
	if (other == NULL || other->level != SERVING_ROLE_WRITER ||
	    role->level == SERVING_ROLE_WRITER ||
	    !serving_roles_is_writable(role->datastore.report))
		return false;
	return role->is_unpromoted ||
	       (role->server != CLUSTER_NONE &&
		purpose_selects_role(c->services[c->proxies[role->server].service - 1].purpose));
}

static const struct daemon_fault_kind *
daemon_faults_judge_replication(const struct cluster *c, const struct serving_role *role,
				const struct daemon_faults_peers *peers)
{
	const struct datastore_report *report = role->datastore.report;
	if (report->role == DATASTORE_PRIMARY)
		return daemon_faults_is_second_primary(c, role, peers->primary) ? &second_primary
										: NULL;
	const bool is_stopped = reports_condition(report, DATASTORE_REPLICATION_STOPPED) != NULL;
	if ((!is_stopped && !reports_is_behind(reports_lag(c, role->datastore))) ||
	    daemon_faults_is_loss_known(c, role, peers))
		return NULL;
	return is_stopped ? &detached : &lagging;
}

/* A file system that the cluster mounts has its own problems. */
static const struct daemon_fault_kind *daemon_faults_judge_disk(const struct cluster *c,
								const struct serving_role *role)
{
	const struct section *section = c->snapshot->mounts;
	if (role->owner == NULL || role->owner->daemon->unwritable_mount == NULL)
		return NULL;
	const struct network_daemon *daemon = role->owner->daemon;
	for (size_t i = 0; section != NULL && i < section->data.mounts->count; i++) {
		const struct mount *mount = &section->data.mounts->items[i];
		if (mounts_is_unwritable(mount) &&
		    same_text(mount->node, role->datastore.host->name) &&
		    same_text(mount->directory, daemon->unwritable_mount))
			return NULL;
	}
	return &disks[daemon->unwritable];
}

static bool daemon_faults_hits_clients(const struct daemon_fault *a,
				       const struct serving_role *role,
				       const struct daemon_faults_peers *peers)
{
	if (a->kind->fault == FAULT_NONE)
		return false;
	/* Any other daemon may serve without writing. */
	if (a->kind->fault == FAULT_NO_DISK &&
	    (a->daemon->is_only_log_unwritable ||
	     !reports_has(a->datastore.report, PROFILE_DATABASE)))
		return false;
	if (daemon_faults_has(a, DAEMON_FAULT_HITS_ALL_MEMBERS) ||
	    a->kind->condition == DATASTORE_PARTITIONED)
		return peers->has_writer;
	return role->level == SERVING_ROLE_WRITER ||
	       (role->has_clients && !daemon_faults_has(a, DAEMON_FAULT_HITS_WRITERS));
}

bool daemon_faults_may_pass(const struct daemon_fault *a)
{
	return daemon_faults_has(a, DAEMON_FAULT_TRANSIENT) &&
	       (a->kind->condition != DATASTORE_READ_ONLY ||
		a->datastore.report->role != DATASTORE_MEMBER);
}

static void daemon_faults_add(const struct daemon_fault_kind *kind,
			      const struct serving_role *serving_role,
			      const struct daemon_faults_peers *peers, struct vec *out)
{
	if (kind == NULL)
		return;
	struct daemon_fault a = {
		.kind = kind,
		.datastore = serving_role->datastore,
		.daemon = serving_role->owner == NULL ? NULL : serving_role->owner->daemon,
		.primary = peers->primary == NULL ? NULL : peers->primary->datastore.host->name,
		.database = peers->first,
		.leaf = serving_role->leaf,
		.server = serving_role->server,
		.hop = PATH_NONE,
		.opening = peers->opening,
	};
	if (serving_role->is_changing && daemon_faults_may_pass(&a) &&
	    !daemon_faults_has(&a, DAEMON_FAULT_OK_IN_BACKUP))
		return;
	if (kind->condition != DATASTORE_CONDITION_UNKNOWN)
		a.condition = reports_condition(serving_role->datastore.report, kind->condition);
	int64_t figure = a.condition == NULL ? 0 : a.condition->figure;
	if (kind->reason == REASON_FLOW_CONTROL)
		figure = peers->paused_percent;
	a.hits_clients = daemon_faults_hits_clients(&a, serving_role, peers);
	a.is_grave = a.hits_clients && !serving_role->is_inferred &&
		     (figure >= kind->grave_from ||
		      reports_condition(serving_role->datastore.report,
					DATASTORE_CONNECTIONS_FULL) != NULL);
	VEC_PUSH(out, struct daemon_fault, a);
}

void daemon_faults_find(const struct cluster *c, const struct vec *roles,
			const struct serving_role *role, struct vec *out)
{
	if (role->level == SERVING_ROLE_NONE)
		return;
	struct daemon_faults_peers peers = daemon_faults_find_peers(c, roles, role);
	const struct daemon_fault_kind *service = NULL;
	if (role->datastore.report != NULL) {
		peers.opening = daemon_faults_judge_opening(c, role, &peers);
		service = daemon_faults_judge_service(role, &peers);
		daemon_faults_add(service, role, &peers, out);
		if (service != &misdirected)
			daemon_faults_add(daemon_faults_judge_replication(c, role, &peers), role,
					  &peers, out);
	}
	if (service == NULL || (service->flags & DAEMON_FAULT_FROM_DISK) == 0)
		daemon_faults_add(daemon_faults_judge_disk(c, role), role, &peers, out);
}

const char *daemon_faults_name(const struct daemon_fault *a)
{
	if (a->datastore.report != NULL)
		return reports_label(a->datastore.report);
	return text_or(a->daemon->container, text_or(a->daemon->program, "a daemon"));
}

const char *daemon_faults_mount(const struct daemon_fault *a)
{
	return a->daemon != NULL && daemon_faults_has(a, DAEMON_FAULT_FROM_DISK)
		       ? a->daemon->unwritable_mount
		       : NULL;
}

const char *daemon_faults_mount_state(const struct daemon_fault *a)
{
	return disks[a->daemon->unwritable].state;
}

bool daemon_faults_is_impaired(const struct path *path, const struct application *application,
			       const char *node)
{
	if (path == NULL || path->daemon_faults.count == 0)
		return false;
	const struct datastore_list_member *member =
		datastore_list_find(path->cluster, application, node);
	VEC_FOREACH (const struct daemon_fault, fault, &path->daemon_faults) {
		if (member != NULL && fault->datastore.report == member->datastore.report &&
		    fault->mark == MARK_CRITICAL)
			return true;
	}
	return false;
}

enum application_takeover daemon_faults_takeover(const struct path *path,
						 const struct application *a)
{
	/* Once the primary is lost, its replicas report that as a fault of their own. */
	if (a->takeover != TAKEOVER_YES || application_severity(a) == SEVERITY_CRITICAL)
		return a->takeover;
	size_t sound[COPY_BAD + 1] = { 0 };
	bool has_impaired = false;
	for (size_t i = 0; i < a->part_count; i++) {
		const struct application_node *part = &a->nodes[a->parts[i]];
		if (daemon_faults_is_impaired(path, a, part->node))
			has_impaired = true;
		else
			sound[part->copy]++;
	}
	/* Among equals, the one that is lost may be a sound one. */
	const bool has_successor = sound[COPY_READY] > 0 || (a->equals && sound[COPY_SERVES] > 1);
	return has_impaired && !has_successor ? TAKEOVER_NO : TAKEOVER_YES;
}
