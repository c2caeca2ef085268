/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The history of a cluster: the start of its problems, the frequency of changes, the growth of counters, and the
 * acknowledgements. Plain data, kept by the engine; the time is an argument. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/bytes.h"
#include "base/clock_stamp.h"
#include "base/error.h"
#include "base/map.h"
#include "base/vec.h"
#include "diagnosis/changes/intermittent_failures.h"
#include "diagnosis/changes/keyed.h"
#include "diagnosis/changes/lag.h"
#include "diagnosis/changes/nodes.h"
#include "diagnosis/changes/old_values.h"
#include "diagnosis/changes/request_meters.h"
#include "diagnosis/changes/temp_change.h"
#include "diagnosis/requests/counts.h"
#include "diagnosis/requests/lost_requests.h"
#include "diagnosis/requests/outliers.h"
#include "model/flapping.h"
#include "model/haproxy.h"
#include "model/series.h"

struct cluster;
struct live_incidents;
struct problems;

/* The history of a row of HAProxy. Counters are those of the last reading; -1: unknown. */
struct history_row {
	char *key; /* it holds the three names, too */
	const char *instance;
	const char *proxy;
	const char *name;
	enum hap_type type;
	enum hap_state state; /* unknown for an empty DNS slot, which HAProxy shows as MAINT */
	uint64_t turn; /* the last observation that had the row */
	int64_t read_ms; /* of the counters */
	int64_t sessions_total;
	int64_t bytes_in;
	int64_t bytes_out;
	int64_t check_downs;
	int64_t failed_checks; /* 0 if unknown */
	int64_t queue;
	/* Per 1000 seconds between the last two readings; -1 if there are no two of one process: after a restart of the
	 * counter there is no rate, and so never a negative one. */
	int64_t session_rate;
	uint32_t queue_rising; /* readings in a row in which the queue has grown */
	struct flapping downs; /* by failed checks */
	int64_t state_s; /* how long it had been in its state, by HAProxy; -1: not known */
	int64_t drain_lost_ms; /* when a reload ended its drain or maintenance; -1: none did */
	bool was_maint; /* which of the two that was */
	struct served_readings *served; /* of a frontend or backend; NULL: not read yet */
	struct request_meter_part meter; /* likewise */
	struct request_meter_server trail; /* the same of a server */
	struct served_silence silence; /* of a server */
	struct intermittent_failures intermittent; /* of a server; they are not saved */
	struct lag lag; /* likewise */
	struct outlier_server *peer; /* of a server; NULL: it has not been compared with others */
	bool was_busy; /* a backend had new sessions at the last reading */
	/* Of a backend: sessions per 1000s in the former process. 0: unknown, or they have returned. */
	int64_t rate_before_reload;
	struct series *sessions; /* at each reading; NULL before the first */
	struct series *rates; /* sessions per second; NULL before the first */
	/* When a command was last seen to take it out of rotation, and to put it back; -1: never. */
	int64_t drained_ms;
	int64_t readied_ms;
};

/* A counter of a process, and when it last grew between two readings. */
struct history_tally {
	int64_t count; /* -1: not reported */
	int64_t grown_ms; /* -1: not yet */
};

/* A HAProxy process. */
struct history_instance {
	char *name;
	int64_t process; /* the last one, if several answer in turn on one socket (nbproc) */
	int64_t pid;
	int64_t uptime_s;
	int64_t confirmed_ms; /* of the last reading */
	int64_t reloaded_ms; /* when its counters restarted; -1: not seen */
	struct history_tally full; /* times that it had as many connections as it may have */
	int64_t rival; /* another HAProxy that listens on a port of this one; -1: none is known */
	int rival_port;
	struct history_tally unresolved; /* names whose address was not found */
	struct history_tally memory; /* times that it had none left */
	/* Findings of one reading after the other. */
	struct history_period {
		int64_t from_ms; /* -1: not found */
		int64_t to_ms; /* when it was found last */
	} busy, apart; /* its threads have no rest; a peer does not answer */
};

/* A problem, or a finding that becomes one only if it lasts. */
struct history_since {
	char *key; /* "CODE:SUBJECT" */
	int64_t seen_ms; /* for the first time */
	bool exact; /* the check before did not find it */
	bool told; /* it was reported as a problem, and not only held back */
	bool is_notice; /* reported as a notice; not saved to disk */
	uint64_t turn;
};

struct history_ack {
	char *key; /* "CODE:SUBJECT", or "CODE" for every subject */
	char *code;
	char *subject; /* NULL: every subject */
	char *by;
	int64_t until_ms;
};

/* The reason of a failure that only the nodes' logs have. */
struct history_reason {
	char *resource;
	char *node;
	char *text;
	int64_t at_ms;
	int64_t until_ms; /* the logs show no successful start until then */
};

/* Requests that were failing at a moment of a recording, whose states have no counters. */
struct history_loss {
	char *proxy;
	const char *code; /* as in struct failed_requests */
	struct served_loss loss;
};

/* How often an entity has changed its state recently. */
struct history_flap {
	char *key;
	struct flapping changes;
};

/* This many expired acknowledgments stay stored, since the clock that expired them may be wrong. */
#define HISTORY_EXPIRED_KEPT 1000

struct history {
	/* For a single reading: has only the acknowledgements, and HAProxy's earlier counters. All other rules work as
	 * without a history. */
	bool single;
	bool is_continuous; /* a running holter keeps it, so the next look is seconds away */
	uint64_t turn; /* number of observations */
	uint64_t note_turn;
	int64_t first_ms; /* this run's first observation, or 0 */
	int64_t observed_ms; /* the last one, -1: none */
	int64_t judged_ms; /* when problems were noted or confirmed last, -1: never */
	struct clock_stamp saved; /* the next run finds a clock step by it */
	bool was_alarmed; /* the status was not OK then; not kept in files */
	struct keyed rows; /* struct history_row */
	/* By the index in cluster.proxies of the cluster that was observed last. */
	struct history_row **by_proxy;
	size_t proxy_count;
	struct snapshot *indexed; /* a reference to that cluster's, once `by_proxy` is complete */
	struct keyed instances; /* struct history_instance */
	struct keyed meters; /* struct request_meter */
	struct request_meter_tap meter_tap;
	struct diversion_sink sink;
	struct history_nodes nodes;
	struct keyed runs; /* struct run_log (runs.h), of a cluster without HAProxy */
	struct old_values old_values;
	struct temp_changes temp_changes; /* borrowed from whoever has read them */
	struct vec reasons; /* struct history_reason: those that were read last */
	bool is_replay; /* moments come in any order, so no incident is carried over */
	struct bytes diagnosis; /* of a replayed or followed recorder (diagnosis/rules/restore.h) */
	int64_t diagnosis_shift_ms; /* corrects the times in it */
	struct vec losses; /* struct history_loss, in a replay without one */
	struct live_incidents *incidents; /* a reference to the last ones, or NULL */
	struct keyed since; /* struct history_since */
	struct keyed acks; /* struct history_ack */
	struct keyed flaps; /* struct history_flap */
	/* char *: lines from the file of a later version, which are written back unchanged */
	struct vec kept;
};

struct history *history_new(void);
void history_free(struct history *history); /* NULL is fine */
void history_reason_done(struct history_reason *reason);
void history_problems_done(struct history *history); /* for history_free() */

/* Copies the displayed parts of the history, HAProxy's rows and the times of the nodes: only for a paused console. */
struct history *history_copy_rows(const struct history *history);

/* Adjusts all times after the wall clock was set by `by_ms`. */
void history_clock_set(struct history *history, int64_t by_ms);

struct observation;

/* Begins to observe a cluster, once after each join and before the rules run. Both are borrowed until the end. */
struct observation *history_observe_begin(struct history *history, const struct cluster *cluster,
					  int64_t now_ms);

/* Works for about `budget_us` microseconds (at least a piece). True: more to do. */
bool history_observe_step(struct observation *observation, int64_t budget_us);

/* Ends an observation, or drops an unfinished one, whose results so far remain. */
void history_observe_end(struct observation *observation);

void history_observe(struct history *history, const struct cluster *cluster, int64_t now_ms);

/* Notes the present problems, and the findings that are held back until they have lasted; forgets those that are over. */
void history_note(struct history *history, const struct problems *problems, int64_t now_ms);

/* Notes that the cluster was still the same at this time, which counts as a check: see rules_settles(). */
void history_confirm(struct history *history, int64_t now_ms);

/* When a problem, or a finding that is held back, was first seen; -1: it is new. */
int64_t history_seen_ms(const struct history *history, const char *code, const char *subject);

/* The same, but -1 also if the first check found it: then its start is unknown. */
int64_t history_since_ms(const struct history *history, const char *code, const char *subject);

/* Whether the last check reported this problem as a notice. */
bool history_was_notice(const struct history *history, const char *code, const char *subject);

/* Whether the last check reported this problem: it lasts until it is seen to be over. */
bool history_was_reported(const struct history *history, const char *code, const char *subject);

/* The history of cluster->proxies[index], or NULL. Fast for the cluster that was observed last; otherwise the row is looked
 * up by its name, as for the cluster on the screen while the next one is being observed. `history` may be NULL. */
const struct history_row *history_proxy(const struct history *history,
					const struct cluster *cluster, size_t index);

/* The history of the row with the type and names of `as`, or NULL. */
const struct history_row *history_row_find(const struct history *history, const char *instance,
					   const struct hap_row *as);

/* The key of a row. Behind its NUL are the three names, each with a NUL. The caller frees it. */
char *history_row_key(const char *instance, const struct hap_row *row);

/* A frontend or backend of the cluster, with the readings of its counters. `history` may be NULL. */
struct served_proxy history_served_proxy(const struct history *history,
					 const struct cluster *cluster, size_t index);

/* The servers of a backend with their readings, which are put into `readings`; none if they have not been compared. */
struct outlier_group history_peers(const struct history *history, const struct cluster *cluster,
				   const struct cluster_service *service,
				   struct outlier_server *readings[static PEERS_MAX]);

/* The process of this instance, or NULL. */
const struct history_instance *history_instance(const struct history *history, const char *name);

/* Notes that an entity changed its state. True if it is flapping; `first` is set if that is new. */
bool history_flapped(struct history *history, const char *entity, int64_t now_ms, bool *first);

/* Acknowledges a problem until a time; `subject` NULL means every subject. Replaces an earlier acknowledgement with the same
 * key, and deletes it if `until_ms` is past. */
void history_acknowledge(struct history *history, const char *code, const char *subject,
			 int64_t until_ms, const char *by, int64_t now_ms);

/* Exchanges the acknowledgements of two histories. */
void history_swap_acks(struct history *a, struct history *b);

/* The acknowledgement of a problem that is valid now, or NULL. */
const struct history_ack *history_ack(const struct history *history, const char *code,
				      const char *subject, int64_t now_ms);

/* For loading saved history: adds a finding, or notes that it is still there; returns the row (`as` has its type and names)
 * or instance, added if missing. */
struct history_since *history_add_since(struct history *history, const char *code,
					const char *subject, int64_t seen_ms, bool told);
struct history_row *history_row_add(struct history *history, const char *instance,
				    const struct hap_row *as);
struct served_readings *history_row_served(struct history_row *row);
struct outlier_server *history_row_peer(struct history_row *row);
/* Notes another HAProxy on one of this one's ports. */
void history_duplicate_haproxy(struct history *history, const char *instance, int64_t pid,
			       int port);
struct history_instance *history_instance_add(struct history *history, const char *name);

/* file_save.c and file_read.c */

/* Writes the history as lines of text, under the name of its cluster; a file can have several. The plots are not saved.
 * False if the stream failed. */
bool file_history_save(const struct history *history, const char *cluster, FILE *out);

/* Reads the history that file_history_save() wrote for this cluster, from the bytes of a whole file, into a new one. It
 * is empty if the file does not have this cluster. False if a line is damaged: `err` names the first one, and `*out`
 * has the others. */
bool file_history_load(const char *data, size_t len, const char *cluster, struct history **out,
		       struct error *err);

/* Whether a file has a part of this cluster. */
bool file_history_has(const char *data, size_t len, const char *cluster);

/* Copies the parts of all other clusters unchanged. False if the stream failed. */
bool file_history_copy_others(const char *data, size_t len, const char *const *clusters,
			      size_t count, FILE *out);
