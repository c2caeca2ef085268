/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The units and containers behind the servers of HAProxy, as their nodes report them (service_wire.h). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/excerpt.h"
#include "model/reason.h"
#include "model/units/shared_unit.h"
#include "model/units/stops.h"

struct arena;
struct bytes;
struct cluster;
struct cluster_proxy;
struct cluster_service;
struct pcmk_failure;
struct profile;
struct snapshot;
struct snapshot_source;
struct trait_report;

enum service_found {
	SERVICE_UNKNOWN = 0,
	SERVICE_LISTENS, /* it listens on the server's port */
	SERVICE_NOTED, /* it did earlier */
	SERVICE_GUESSED, /* its name is like the backend's */
};

struct service_words {
	const char *const *items;
	size_t count;
};

/* From grastate.dat. */
struct galera_state {
	const char *uuid; /* of its cluster; NULL: there is no such file */
	int64_t seqno; /* of its last transaction; -1 after a crash */
	bool is_safe; /* safe_to_bootstrap: it was the last member to stop */
};

/* Unknown texts are NULL, unknown numbers -1. */
struct node_service {
	const char *address; /* ADDRESS:PORT, as HAProxy or as the node has it */
	enum service_found found;
	bool pacemaker; /* Pacemaker manages it: its unit must not be restarted */
	bool controlled; /* Pacemaker has started `unit` as a resource */
	bool clustered; /* Pacemaker is running on the node */
	bool closed; /* nothing is listening on the port; false if that is unknown */
	bool successor; /* it has replaced the noted owner of the port for good */
	const char *resource; /* whose agent started it */
	enum shared_unit
		shared_unit; /* other than SHARED_UNIT_NONE: it has no unit or container of its own */
	const char *held_by; /* then: the unit or scope that contains it */
	const char *intruder; /* the unit, scope or container that is listening in its place */
	const char *unit;
	const char *config; /* the file that a failover manager in `unit` was started with */
	const char *container;
	const char *engine; /* podman, docker */
	const char *active; /* as systemd has it: active, activating, failed, inactive */
	const char *sub;
	const char *result; /* exit-code, signal, oom-kill, start-limit-hit …; "success" */
	int64_t exit_status;
	int64_t since_ms; /* wall clock: when this state began */
	int64_t restarts; /* by systemd, since the last manual start */
	struct stops stopped; /* on request; only reported while it is failing */
	struct service_words aliases; /* other names under which the unit is started and stopped */
	struct service_words shares; /* other addresses that stop with the unit */
	struct service_words stops; /* other units that restart with it */
	struct service_words logs; /* files on the node */
	const char *log_reason; /* the log line with the reason why it is down */
	struct service_words lines; /* the end of its log, if asked for */
	const struct excerpt_line *entries; /* of a log that was searched */
	size_t entry_count;
	bool is_searched;
	unsigned healthy; /* a bit for each suspect that was examined and ruled out */
	const char *faults[SUSPECT_COUNT]; /* the subject of each that is at fault, or "" */
	const char *full_mount; /* a full file system that it is not known to use */
	const char *firewall_rule; /* that has blocked packets for its port, or NULL */
	bool filtered; /* it was listening while HAProxy failed to connect */
	bool is_masked;
	int64_t begun_ms; /* wall clock: the start of its last run; only reported while it is down */
	struct galera_state galera; /* likewise */
};

struct node_services {
	int8_t root; /* whether the asking user is root there */
	const struct node_service *items;
	size_t count;
	const struct trait_report *traits; /* in place of the items, if it was queried; else NULL */
};

/* What a node has reported about an address or key, even if that is nothing; or NULL. */
const struct node_service *service_reported(const struct cluster *cluster, const char *node,
					    const char *address);

/* The key under which a node reports on a failed operation. */
const char *service_failure_key(const struct pcmk_failure *failure, struct arena *arena);

/* The address of a server's health check if that has a port of its own, else NULL. */
const char *service_check_address(const struct cluster_proxy *server, struct arena *arena);

/* Returns the service behind a server, now or earlier; NULL: its node has not reported one. */
const struct node_service *service_behind(const struct cluster *cluster,
					  const struct cluster_proxy *proxy);

/* Whether a server's own port is open, as its node reports it (TRI_*). */
int8_t service_listens(const struct cluster *cluster, const struct cluster_proxy *proxy);

/* Whether no server can be the primary, and one could become it. A server that HAProxy merely
 * cannot reach, or does not check, may still be it. */
bool service_lacks_primary(const struct cluster *cluster, const struct cluster_service *s);

/* The application that the name of its unit or container suggests, or NULL. */
const struct profile *service_profile(const struct node_service *service);

enum service_phase {
	PHASE_UNKNOWN = 0,
	PHASE_STARTING, /* also between automatic restarts */
	PHASE_RUNNING,
	PHASE_STOPPED, /* or paused; on request, or that cannot be ruled out */
	PHASE_CRASHED,
};

enum service_phase service_phase(const struct node_service *service, int64_t now_ms);

/* Whether the address of a server, which may be NULL, can stand in a question to a node. */
bool service_can_query(const char *address);

/* Appends " KEY=VALUE" to a question (service_wire.h); nothing if the question cannot hold the value. */
void service_query_append(struct bytes *question, const char *key, const char *value);

/* Appends the known facts about a service to a question about its server. */
void service_query_append_facts(struct bytes *question, const char *unit, const char *container,
				const char *engine, const struct service_words *logs);

/* The question for the end of its log. */
const char *service_query_log(const struct node_service *service, struct arena *arena);

/* The source with a node's services, also if it has not answered; NULL: the node is not asked. */
const struct snapshot_source *services_source(const struct snapshot *snapshot, const char *node);

/* The same for its report on failed resources, units and logs. */
const struct snapshot_source *services_evidence_query_source(const struct snapshot *snapshot,
							     const char *node);

/* Why a node has not reported its services; NULL: it has. */
const char *service_missing_reason(const struct snapshot_source *source);

/* The name to show: the container, else the unit without ".service". NULL: neither is known. */
const char *service_name(const struct node_service *service, struct arena *arena);

/* The full name of its unit, container or shared unit. Never NULL. */
const char *service_owner_name(const struct node_service *service);

/* Whether a unit is Pacemaker's own, in which the programs of its agents run. NULL is fine. */
bool service_is_pacemaker_unit(const char *unit);

/* Whether two owners of a port, each a unit, a container or both, are the same service. A missing name is NULL or "". */
bool service_is_same_owner(const char *unit, const char *container, const char *other_unit,
			   const char *other_container);

/* Whether nothing runs that could serve: it has failed, was stopped, or starts again and again.
 * False for NULL. */
bool service_is_down(const struct node_service *service);

/* Whether it is down since a stop on request, however it exited then. */
bool service_was_stopped(const struct node_service *service);

/* Whether it gave up on its own soon after its last start. */
bool service_has_failed_to_start(const struct node_service *service);

/* Whether something keeps stopping it on request, and it has not failed on its own since. */
bool service_keeps_being_stopped(const struct node_service *service, int64_t now_ms);

/* Its state as a phrase, without its name: "has exited", "was stopped", "runs". */
const char *service_state_text(const struct node_service *service);
