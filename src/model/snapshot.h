/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the sources said last. A section is one source's answer: immutable, in one arena, shared by
 * reference. A snapshot is the set of current sections with the state of each fetch. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/attr.h"
#include "base/barrier.h"
#include "base/reader_state.h"
#include "model/logins.h"
#include "model/simulated.h"

struct addresses;
struct application_rule;
struct arena;
struct cib;
struct corosync;
struct expired;
struct haproxy;
struct haproxy_tables;
struct log;
struct mounts;
struct network_facts;
struct node_services;
struct node_tools;
struct opinion;
struct pacemaker;
struct scores;
struct server_states;
struct why;
struct why_constraints;

enum section_kind {
	SECTION_PACEMAKER = 0,
	SECTION_COROSYNC,
	SECTION_HAPROXY,
	SECTION_CIB,
	/* On demand, about one subject: see struct asked. */
	SECTION_WHY,
	SECTION_CONSTRAINTS,
	SECTION_SCORES,
	SECTION_LOG,
	SECTION_JOURNAL,
	SECTION_LOG_WINDOW,
	/* In the background, about one node: see model/loss.h. */
	SECTION_LOSS,
	/* What a node says of the cluster. */
	SECTION_OPINION,
	/* Why servers of a HAProxy are out of use. */
	SECTION_SERVER_STATES,
	/* VIPs, keepalived and haproxy.cfg of a host, or the probes: model/network/facts.h. */
	SECTION_NETWORK,
	/* Of the name of a node. */
	SECTION_ADDRESSES,
	/* What tools on a node say of its storage, fencing and quorum device: model/node_tools.h. */
	SECTION_TOOLS,
	/* Stick tables and name servers of a HAProxy. */
	SECTION_HAPROXY_TABLES,
	/* The units and containers behind the servers of HAProxy on a node: model/units/services.h. */
	SECTION_SERVICES,
	/* The file systems that the cluster has mounted: model/mounts/mounts.h. */
	SECTION_MOUNTS,
	/* Only a need, about "SERVICE" or "SERVICE/SERVER" by its shared name: model/clients.h. */
	SECTION_CLIENTS,
	/* Certificates of an HAProxy: model/expired.h. */
	SECTION_EXPIRED,
	SECTION_KIND_COUNT
};

struct section {
	int refs;
	enum section_kind kind;
	struct arena *arena;
	int64_t taken_wall_ms; /* when the request began; a file's own time where the document has one */
	int64_t zoneless_ms; /* that time where it names no zone and none is known, as if it were UTC; else -1 */
	int64_t begun_mono_ms; /* the same of the clock that never steps; -1 where the document has a time of its own */
	int64_t version[3]; /* of a CIB: admin_epoch, epoch and num_updates; -1 not known */
	int64_t took_ms; /* from the request's start to its last byte */
	union {
		const struct pacemaker *pacemaker;
		const struct corosync *corosync;
		const struct haproxy *haproxy;
		const struct cib *cib;
		const struct why *why;
		const struct why_constraints *constraints;
		const struct scores *scores;
		const struct log *log; /* LOG, JOURNAL, AROUND */
		const struct lost *lost;
		const struct opinion *opinion;
		const struct server_states *server_states;
		const struct network_facts *network;
		const struct addresses *addresses;
		const struct node_tools *tools;
		const struct haproxy_tables *haproxy_tables;
		const struct node_services *services;
		const struct mounts *mounts;
		const struct expired *expired;
	} data;
	bool is_balancer; /* NETWORK: the host has HAProxy or keepalived */
	struct section *
		whole; /* a reference: of what this one took over what was not asked for; else NULL */
	struct section *
		beside; /* another one: of what most of it is, where somebody told that (see struct collector) */
	struct section *earlier; /* a reference to the status whose rows this one shares, or NULL */
	const char *const *notes; /* what a reader must know of this data: "grouped_by_node" */
	size_t note_count;
	const char *
		why_empty; /* the note that says why it tells nothing of what is; NULL: none does */
};

/* A new section with one reference. Takes the arena. The caller sets the rest. */
struct section *section_new(enum section_kind kind, struct arena *arena);
struct section *section_ref(struct section *section); /* NULL stays NULL */
void section_unref(struct section *section); /* NULL is fine */

/* Adds a note, before the section is published. */
void section_note(struct section *section, const char *fmt, ...) PRINTF_LIKE(2, 3);

enum fetch_state {
	FETCH_NEVER = 0, /* asked for, no answer yet */
	FETCH_OK,
	FETCH_STALE, /* the data is older than three intervals (a helper: three heartbeats) */
	FETCH_FAILED, /* the last attempt failed; the section, if any, is the last good one */
	FETCH_OFF, /* switched off */
	FETCH_STATE_COUNT
};

/* True where a reading that began at this time or later says all that is in a section; both clocks tell one moment. NULL
 * is fine: no. */
bool section_is_since(const struct section *section, int64_t mono_ms, int64_t wall_ms);

/* Why an attempt to read a source failed. */
enum fetch_failure {
	FAILURE_OTHER = 0,
	FAILURE_LATE, /* no response in time */
	FAILURE_NO_LISTENER, /* nothing listens on its socket */
	FAILURE_NOT_RUNNING, /* its tool reports that the daemon is stopped */
	FAILURE_SSH, /* ssh or the gate has failed; the reason names the host */
	FAILURE_TOO_LARGE, /* the response exceeded its limit */
	FAILURE_DENIED, /* the source refused this user */
	FAILURE_SUDO_DENIED, /* sudo refused this user */
	FAILURE_MAYBE_DENIED, /* the error is the same for a refusal and for a stopped daemon */
	FAILURE_SUDO_TTY, /* sudoers has requiretty */
	FAILURE_SUDO_NOEXEC, /* sudoers has noexec, so a role's program cannot run its command */
	FAILURE_NO_SESSION, /* sshd's MaxSessions leaves no room; the reason names the host */
	FAILURE_OWN_HOST, /* holter's own host could not make the request */
	/* These two go with FETCH_OFF. HAProxy has no stats socket, and: */
	FAILURE_NO_STATS, /* no stats page that can be read */
	FAILURE_PAGE_ELSEWHERE, /* its stats page is on a VIP that its host does not hold */
	FAILURE_PASSIVE, /* also with FETCH_OFF: see passive_explains() */
};

/* Whether a default in sudoers is in the way, whatever the user's rules are. */
static inline bool snapshot_is_sudo_default(enum fetch_failure failure)
{
	return failure == FAILURE_SUDO_TTY || failure == FAILURE_SUDO_NOEXEC;
}

static inline bool snapshot_is_denial(enum fetch_failure failure)
{
	return failure == FAILURE_DENIED || failure == FAILURE_SUDO_DENIED ||
	       snapshot_is_sudo_default(failure);
}

static inline bool snapshot_may_be_stopped(enum fetch_failure failure)
{
	return failure == FAILURE_NOT_RUNNING || failure == FAILURE_MAYBE_DENIED;
}

/* The state of one source's fetching. Times are milliseconds of the wall clock, -1 unknown. */
struct fetch_status {
	enum fetch_state state;
	int64_t changed_ms; /* the data last differed */
	int64_t confirmed_ms; /* a reading or a heartbeat last said that it is still so */
	int64_t tried_mono_ms; /* of the clock that never steps */
	int64_t took_ms; /* of the last good reading */
	int64_t interval_ms; /* the present one */
	unsigned failures; /* in a row */
	enum fetch_failure failure; /* valid if the state is FETCH_FAILED */
	/* If it is stale or late: the time was lost in holter or ssh, not in waiting for the source. */
	bool is_delay_ours;
	size_t stopped_hosts; /* if it has failed: how many hosts had its daemon not running */
	bool stopped_at_once; /* one had at the first failure, so it had not crashed */
	bool by_sudo; /* the last good reading needed it */
	bool pushed; /* by a helper that says what changes: nothing is to be asked */
	char reason[512]; /* why the last attempt failed; "" where it did not */
	char polled
		[128]; /* why its changes are not told at once though they could be; "" otherwise */
};

/* One source of a snapshot. Strings are borrowed from the configuration, which outlives it. */
struct snapshot_source {
	const char *name; /* "pacemaker", "corosync", "haproxy:NAME" */
	const char *kind; /* "local", "ssh", "file" … as in the source option */
	const char *instance; /* HAProxy: NAME; otherwise NULL */
	const char *host; /* that is asked over ssh now; otherwise NULL */
	const char *
		log; /* Pacemaker: the file that it is told to log to, "none"; NULL: nothing is known of it */
	enum reader_state reader; /* of its host, in `sources` and `network` of a live snapshot */
	enum section_kind section_kind;
	struct section *section; /* a reference, or NULL where nothing was ever read */
	struct fetch_status status;
	/* HAProxy, where its socket tells: a reference, or NULL. */
	struct section *server_states;
	struct section *tables; /* the same, where metrics are written */
	struct section *expired; /* the same, if a certificate has */
	bool owes_certificates; /* the query for them has timed out */
	enum barrier barrier; /* of its host, in a live snapshot */
	bool hides_certificates; /* its socket's level is too low for that query */
	bool is_live; /* source_is_live() */
};

/* Whether a source has data of this kind, however old. */
static inline bool snapshot_source_has(const struct snapshot_source *source, enum section_kind kind)
{
	return source->section_kind == kind && source->section != NULL;
}

/* Whether a live source has stopped responding: its last request has timed out, or is overdue. */
bool snapshot_is_silent(const struct snapshot_source *source);

/* Whether its silence is evidence against it: it has left a request unanswered that was sent. */
bool snapshot_is_unresponsive(const struct snapshot_source *source);

/* Whether a response at `heard_ms` came after this source fell silent, and so shows that its host
 * is still reachable. True if either time is unknown. */
bool snapshot_is_outlasted(const struct snapshot_source *source, int64_t heard_ms);

/* What stops if a node is lost. */
struct lost {
	const char *node;
	size_t stops; /* how many things stop, or have nobody promoted */
	const char *names; /* of these, the first few: "galera-clone (promoted), vip and 3 more" */
};

/* The loss of one node. */
struct loss {
	struct section *section; /* SECTION_LOSS, a reference */
	const char *node; /* its section's, as what follows */
	size_t stops;
	const char *names;
	bool ends_quorum; /* and was worked out so */
};

enum losses_state {
	LOSSES_NONE = 0, /* nobody works them out here */
	LOSSES_PENDING, /* the first round is to come, or under way */
	LOSSES_KNOWN, /* of the cluster as it was when the last round ended */
	LOSSES_OUTDATED, /* it has changed since: the next round is under way */
	LOSSES_TOO_SLOW, /* a round would take so long that it is made only where it is asked for */
	LOSSES_FAILED, /* see `reason` */
};

struct losses {
	enum losses_state state;
	struct loss *items; /* in the order of the nodes */
	size_t count;
	uint64_t key; /* of the cluster that they are of: losses_are_current() */
	int64_t made_ms; /* wall clock; -1 */
	int64_t round_ms; /* how long a round takes, or would take; -1 */
	char reason[512];
};

/* Frees what the list holds, not the list itself. */
void losses_done(struct losses *losses);

/* The same once more, with references of its own. */
struct losses losses_copy(const struct losses *losses);

/* A follow-up query that has no current answer. */
struct unanswered {
	const struct snapshot_source *source; /* the one in whose notes it is shown */
	char *note; /* "file systems of node2: timed out after 8s" */
};

/* What the operator permits `holter fix --yes` beyond its allow list. */
struct permits {
	const char *safe_to_restart; /* backends, resources, units and containers: "a,b"; or NULL */
	bool reverts; /* what an operator did may be reverted if clients fail because of it */
};

/* What holter can fail at through a fault of its own host. */
enum own_task { OWN_POLL = 0, OWN_RECORD, OWN_NOTIFY, OWN_TASK_COUNT };

struct own_fault {
	bool is_present;
	char reason[256];
};

struct snapshot {
	int refs;
	uint64_t seq;
	uint64_t
		data_seq; /* of the first snapshot that has the same sections, and sources that stand alike:
			     * between them only ages differ */
	int64_t wall_ms;
	const struct application_rule *rules; /* of the configuration, which outlives it */
	size_t rule_count;
	const struct purpose_declaration *purposes; /* likewise */
	size_t purpose_count;
	struct permits permits;
	struct logins logins; /* it owns the array, and borrows the strings */
	const char *cluster_name; /* from configuration, or NULL: to be taken from the data */
	struct snapshot_source *sources;
	size_t source_count;
	/* Pacemaker's configuration, read beside the status where the source can give it: no source of its
	 * own, since nothing of the status needs it. */
	struct section *cib; /* a reference, or NULL where it was never read */
	struct fetch_status cib_status; /* OFF with a reason where this source has none */
	struct losses losses; /* the snapshot's own */
	/* What other nodes say of the cluster: no sources either, since nothing is joined from them. */
	struct snapshot_source *opinions;
	size_t opinion_count;
	/* What the hosts and the probes report. One without a section is unknown, and no failure. */
	struct snapshot_source *network;
	size_t network_count;
	bool awaits_hosts; /* the first query of an HAProxy's host has not ended */
	bool has_unwatched_hosts; /* there are too many to run the node reader on each */
	unsigned view_rounds; /* how often a single reading has queried `opinions`; else 0 */
	/* What tools say on the nodes that are asked; none where the cluster has nothing of which only they tell. */
	struct snapshot_source *tools;
	size_t tool_count;
	/* What serves the servers of HAProxy on each node; `name` is the node's. After these come
	 * the nodes' reports on failed resources, units and logs. */
	struct snapshot_source *services;
	size_t service_count;
	struct section *mounts; /* of all nodes: a reference, or NULL if none is queried */
	/* What the names of nodes resolve to, where the join needs it: references. */
	struct section **addresses;
	size_t address_count;
	struct own_fault own_faults[OWN_TASK_COUNT];
	struct unanswered *unanswered;
	size_t unanswered_count;
	bool is_job_orphaned; /* the process that ran the cluster's job was on this host, and is gone */
};

/* A question that is asked only while somebody looks at its answer; or, where it is of a source's kind, that
 * this source is looked at. */
struct need {
	enum section_kind kind;
	const char *subject; /* a name; "" where the answer is of the whole cluster */
	const char *
		host; /* that is asked over ssh, [USER@]HOST; NULL: the one that Pacemaker's status is of */
};

/* As many as one view has at most. */
#define NEEDS_MAX 32

/* What came of it. No part of a snapshot: nothing is joined or judged by it. */
struct asked {
	enum section_kind kind;
	const char *subject;
	const char *host; /* as of the need */
	const struct section *section; /* NULL: no answer yet */
	struct fetch_status status; /* OFF with a reason where this source cannot be asked */
	bool reading; /* under way now */
};

/* The answer to a need without a host, or NULL where nobody has asked. */
const struct asked *asked_find(const struct asked *asked, size_t count, enum section_kind kind,
			       const char *subject);

/* A new snapshot with one reference and `count` zeroed sources; the caller fills them, and gives a
 * section reference with each. */
struct snapshot *snapshot_new(size_t count);

/* Gives a new snapshot `count` zeroed opinions, to be filled in the same way. */
void snapshot_add_opinions(struct snapshot *snapshot, size_t count);
void snapshot_add_tools(struct snapshot *snapshot, size_t count);
void snapshot_add_services(struct snapshot *snapshot, size_t count);

/* Appends a network document and takes a reference to it. `section` and `host` may be NULL; the strings are borrowed. */
void snapshot_add_network(struct snapshot *snapshot, const char *name, const char *host,
			  struct section *section);

/* Notes a query at the source that `target` names, or else at the first one that is responding.
 * `target` may also be a node, or NULL. */
void snapshot_add_unanswered(struct snapshot *snapshot, const char *query, const char *target,
			     const char *reason);

struct snapshot *snapshot_ref(struct snapshot *snapshot);
void snapshot_unref(struct snapshot *snapshot); /* NULL is fine */

/* Whether there is a source that is asked: all may be switched off, or there may be nothing here to ask. */
bool snapshot_has_source(const struct snapshot *snapshot);

/* True where both have the same sections, and their sources stand alike: nothing that is joined or judged
 * differs. */
bool snapshot_same_data(const struct snapshot *a, const struct snapshot *b);

/* The same, but HAProxys may have answered once more: what they count is newer then, and rarely anything else. */
bool snapshot_same_but_counts(const struct snapshot *a, const struct snapshot *b);

/* Whether the first source of this kind that was ever read still responds. */
bool snapshot_is_current(const struct snapshot *snapshot, enum section_kind kind);

/* The first source that has not answered yet, or NULL. */
const struct snapshot_source *snapshot_awaited(const struct snapshot *snapshot);

/* The source of this name, which is mostly at `at`; NULL: there is none. */
const struct snapshot_source *snapshot_source_find(const struct snapshot *snapshot,
						   const char *name, size_t at);

/* The answer of the next HAProxy at or after `*source`, which is set to it; NULL: there are no more. */
const struct haproxy *snapshot_haproxy(const struct snapshot *snapshot, size_t *source);

/* How many HAProxies are its sources. */
size_t snapshot_instances(const struct snapshot *snapshot);

/* Why the configuration could not be read, to be told with Pacemaker's source; NULL where it was, or is not
 * to be had from this source, or this is another's source. */
const char *snapshot_cib_error(const struct snapshot *snapshot,
			       const struct snapshot_source *source);

const char *fetch_state_name(enum fetch_state state); /* "never", "ok" … */

/* Whether the last attempt failed because this user lacks permission. */
static inline bool snapshot_was_denied(const struct fetch_status *status)
{
	return status->state == FETCH_FAILED && snapshot_is_denial(status->failure);
}

/* Whether an HAProxy is there, but offers no statistics. */
static inline bool snapshot_lacks_stats(const struct fetch_status *status)
{
	return status->state == FETCH_OFF &&
	       (status->failure == FAILURE_NO_STATS || status->failure == FAILURE_PAGE_ELSEWHERE);
}

static inline bool snapshot_is_passive(const struct fetch_status *status)
{
	return status->state == FETCH_OFF && status->failure == FAILURE_PASSIVE;
}

/* `reason` is NULL if there is no fault. Returns whether that is a change. */
bool snapshot_set_fault(struct own_fault *fault, const char *reason);

/* Whether the last attempt failed because of holter's own host. */
static inline bool snapshot_failed_here(const struct fetch_status *status)
{
	return status->state == FETCH_FAILED && status->failure == FAILURE_OWN_HOST;
}

/* While this holds, a missing response is no evidence against any node. */
static inline bool snapshot_cannot_poll(const struct snapshot *snapshot)
{
	return snapshot->own_faults[OWN_POLL].is_present;
}

/* Milliseconds since the data was last known to be true, or -1 where there is none. */
int64_t fetch_age_ms(const struct fetch_status *status, int64_t now_wall_ms);

/* Whether a load balancer was found, and Pacemaker and corosync are off, not merely failing. */
bool snapshot_is_haproxy_only(const struct snapshot *snapshot);
