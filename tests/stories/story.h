/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A story is a site, holter's settings, and what happens to both. Times are seconds from its start. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"

#define STORY_NODES        3 /* each has one server of each service */
#define STORY_BALANCERS    2 /* a cluster runs HAProxy on its first nodes; other sites have one */
#define STORY_SERVICES_MAX 32
#define STORY_CHAPTERS_MAX 2
#define STORY_RATE_MAX     5000
#define STORY_STEPS        10 /* of the simulation, per second */
#define STORY_EPOCH_S      1772445600

/* X(enumerator, word). The faults come first. */
#define STORY_EVENTS(X) \
	X(STORY_DEAD, "dead") /* servers refuse connections */ \
	X(STORY_ERRORS, "errors") /* they pass their checks, and return a share of 500s */ \
	X(STORY_HANG, "hang") /* they pass their checks, and respond to nothing else */ \
	X(STORY_FREEZE, "freeze") /* their checks time out too */ \
	X(STORY_TLS, "tls") /* every handshake fails */ \
	X(STORY_DENY, "deny") /* a rule denies every request */ \
	X(STORY_RETURN, "return") /* a backend's own rule answers every request with 503 */ \
	/* With a share of 1, these three cannot start again. Each ends with a cleanup. */ \
	X(STORY_RESOURCE, "resource") \
	X(STORY_VIP, "vip") \
	X(STORY_HAPROXY, "haproxy") \
	X(STORY_NODE, "node") /* it loses power, and is fenced */ \
	X(STORY_RELOAD, "reload") \
	X(STORY_NO_STATS, "no-stats") /* holter cannot read HAProxy */ \
	X(STORY_NO_ACCESS, "no-access") /* all of holter's requests time out */ \
	X(STORY_RESTART, "restart") /* holter is stopped */ \
	X(STORY_NOISE, "noise") /* an ordinary share of 500s */ \
	X(STORY_SCAN, "scan") /* so many handshakes fail per second, beside the clients' */ \
	X(STORY_DEPLOY, "deploy") /* servers are in maintenance */ \
	/* Only messy stories have the rest. */ \
	X(STORY_STUCK, "stuck") /* a VIP's stop times out, so its node is fenced */ \
	X(STORY_MOVE, "move") /* an operator moves a VIP to the other node */ \
	X(STORY_BAD_MOVE, "bad-move") /* where it cannot start */ \
	X(STORY_STANDBY, "standby") /* an operator puts a node in standby, and takes it out */ \
	X(STORY_STOP, "stop") /* an operator stops a service's clone, and starts it */

#define X(id, word) id,
enum story_kind { STORY_EVENTS(X) STORY_KIND_COUNT };
#undef X

/* X(enumerator, word). A variant is a kind of site, or of faults, that a plain story lacks. */
#define STORY_VARIANTS(X) \
	X(VARIANT_PLAIN, "plain") \
	X(VARIANT_RETURN, "return") /* backends' rules cause some of the faults */ \
	X(VARIANT_PORT_CHECKS, "port-checks") /* a frontend gets them, and never had a client */ \
	X(VARIANT_QUIET_TLS, "quiet-tls") /* handshakes fail, at up to one request a second */ \
	X(VARIANT_KEPT, "kept-counters") /* reloads keep them, and one follows the faults */ \
	X(VARIANT_TCP, "tcp") /* every service has short TCP sessions */ \
	X(VARIANT_ONE_BY_ONE, "one-by-one") /* the hosts' servers die in turn, and stay dead */

#define X(id, word) id,
enum story_variant { VARIANT_UNSET, STORY_VARIANTS(X) VARIANT_COUNT };
#undef X

/* X(enumerator, word). What happens in one chapter of a messy story; README.md describes each. */
#define STORY_PLOTS(X) \
	X(PLOT_CRASH, "crash") \
	X(PLOT_BROKEN, "broken") \
	X(PLOT_LOST, "lost") \
	X(PLOT_FAILED_STOP, "failed-stop") \
	X(PLOT_LOST_TWICE, "lost-twice") \
	X(PLOT_AFTERSHOCK, "aftershock") \
	X(PLOT_OVERLAP, "overlap") \
	X(PLOT_TWO_FAULTS, "two-faults") \
	X(PLOT_MOVE, "move") \
	X(PLOT_BAD_MOVE, "bad-move") \
	X(PLOT_STUCK_MOVE, "stuck-move") \
	X(PLOT_STANDBY, "standby") \
	X(PLOT_STUCK_STANDBY, "stuck-standby") \
	X(PLOT_STOP, "stop") \
	X(PLOT_BLIND, "blind") \
	X(PLOT_AWAY, "away") \
	X(PLOT_UNSEEN_FENCING, "unseen-fencing")

#define X(id, word) id,
enum story_plot { STORY_PLOTS(X) PLOT_COUNT };
#undef X

struct story_chapter {
	enum story_plot plot;
	int from_s, until_s; /* of its events */
};

struct story_event {
	enum story_kind kind;
	int from_s, until_s;
	uint32_t services, nodes; /* bit sets */
	double share;
};

struct story_service {
	char name[16];
	double rate; /* requests per second */
	double usual_share; /* of 500s, since long before the story */
	double knocks; /* failed handshakes per second, likewise */
};

/* What the seed does not decide. Zero leaves a number to the seed. */
struct story_options {
	enum story_variant variant;
	bool has_noise;
	bool has_frontend_faults;
	bool is_healthy;
	bool kills, reroutes; /* as in struct story */
	int services, seconds, interval_s;
	double rate, usual_share;
	struct vec events; /* struct story_event: they replace the random ones */
};

struct story {
	uint64_t seed;
	enum story_variant variant;
	int uptime_s; /* of HAProxy, when the story begins */
	bool has_cluster;
	bool has_backend_rules; /* which need a `frontend` and a `backend` in place of a `listen` */
	/* What HAProxy calls each node, and what Pacemaker does. Only some clusters have long names. */
	char hosts[STORY_NODES][16], nodes[STORY_NODES][32];
	bool kills; /* a restart begins with SIGKILL */
	bool reroutes; /* after each restart, holter reads a cluster by another route */
	bool redispatches; /* HAProxy's option */
	int interval_s, delay_s; /* --interval and --on-problem-after; 0: the default */
	struct story_service services[STORY_SERVICES_MAX];
	int service_count;
	struct vec events; /* struct story_event, by their start */
	int first_fault_s; /* -1: there is none */
	int seconds;
	int settle_s; /* it continues until holter is quiet, for up to so long; or 0 */
	int twin_s; /* when a second holter starts; 0: never */

	/* Only a messy story has these. */
	struct story_chapter chapters[STORY_CHAPTERS_MAX];
	int chapter_count;
	int fence_s, reboot_s; /* from a failed stop to the fencing, and from that to the return */
};

static inline bool story_is_messy(const struct story *story)
{
	return story->chapter_count > 0;
}

/* Lets the seed add options: frontend faults, SIGKILL, a new route, noise, no fault, a variant. */
struct story_options story_mix(uint64_t seed, struct story_options options);

struct story story_make(uint64_t seed, const struct story_options *options);
void story_done(struct story *story);

/* Two steps of story_make(). */
void story_name_nodes(struct story *story);
void story_sort_events(struct story *story);

/* Reads "FROM-UNTIL:KIND[:SERVICES/NODES[:SHARE]]", where a set is digits from 1: "60-90:dead:1/23". */
bool story_parse_event(const char *text, struct story_event *event);

bool story_parse_variant(const char *word, enum story_variant *variant);

const char *story_kind_word(enum story_kind kind);
const char *story_variant_word(enum story_variant variant);

static inline bool story_has(uint32_t set, int member)
{
	return (set >> member & 1) != 0;
}
