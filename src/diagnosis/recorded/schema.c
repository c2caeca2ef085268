/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/recorded/schema.h"

#include "base/attr.h"
#include "diagnosis/recorded/diagnosis.h"

#define X(id, word) [id] = (word),
static const char *const codes[] = { PROBLEM_CODES(X) };
static const char *const reasons[] = { REASON_KINDS(X) };
static const char *const hop_kinds[] = { HOP_KINDS(X) };
static const char *const hop_states[] = { HOP_STATES(X) };
#undef X

#define X(id, word, ...) [id] = (word),
static const char *const faults[] = { HOP_FAULTS(X) };
static const char *const verbs[] = { VERBS(X) };
#undef X

static const char *const severities[] = {
	[SEVERITY_OK] = "ok",
	[SEVERITY_INFO] = "info",
	[SEVERITY_UNKNOWN] = "unknown",
	[SEVERITY_WARNING] = "warning",
	[SEVERITY_CRITICAL] = "critical",
};

static const char *const things[] = {
	[THING_CLUSTER] = "cluster",         [THING_NODE] = "node",
	[THING_RESOURCE] = "resource",       [THING_APPLICATION] = "application",
	[THING_TICKET] = "ticket",           [THING_LINK] = "link",
	[THING_SOURCE] = "source",           [THING_HAPROXY] = "haproxy",
	[THING_CERTIFICATE] = "certificate", [THING_FRONTEND] = "frontend",
	[THING_BACKEND] = "backend",         [THING_SERVER] = "server",
	[THING_LISTENER] = "listener",       [THING_VIP] = "vip",
};

static const char *const bases[] = {
	[BASIS_UNKNOWN] = "unknown",
	[BASIS_INFERRED] = "inferred",
	[BASIS_OBSERVED] = "observed",
	[BASIS_DECLARED] = "declared",
};

static const char *const meanings[] = {
	[PROBLEM_LOSS] = "loss", [PROBLEM_LESS] = "less",   [PROBLEM_RISK] = "risk",
	[PROBLEM_SIGN] = "sign", [PROBLEM_DOUBT] = "doubt", [PROBLEM_UNREAD] = "unread",
};

static const char *const reaches[] = {
	[REACH_WELL] = "well", [REACH_UNSURE] = "unsure", [REACH_UNSEEN] = "unseen",
	[REACH_FULL] = "full", [REACH_NONE] = "none",
};

static const char *const impacts[] = {
	[IMPACT_UNKNOWN] = "unknown",
	[IMPACT_PARTITIONED] = "partitioned",
	[IMPACT_PARTITION_STOPPING] = "partition-stopping",
	[IMPACT_PARTITION_STOPPED] = "partition-stopped",
	[IMPACT_FULL] = "full",
	[IMPACT_VIP_DOWN] = "vip-down",
	[IMPACT_UNREACHABLE] = "unreachable",
	[IMPACT_DEPENDENTS] = "dependents",
	[IMPACT_BACKEND_DOWN] = "backend-down",
	[IMPACT_REQUESTS_FAIL] = "requests-fail",
	[IMPACT_AT_LEAST] = "at-least",
	[IMPACT_ONLY] = "only",
	[IMPACT_PRIMARY_UP] = "primary-up",
	[IMPACT_CLONE_UP] = "clone-up",
	[IMPACT_UNPROTECTED] = "unprotected",
	[IMPACT_TAKEOVER] = "takeover",
	[IMPACT_MOVING] = "moving",
	[IMPACT_UNCHECKED] = "unchecked",
	[IMPACT_UNWATCHED] = "unwatched",
	[IMPACT_ALL_UP] = "all-up",
};

static const char *const certainties[] = {
	[IMPACT_POSSIBLE] = "possible",
	[IMPACT_LIKELY] = "likely",
	[IMPACT_CERTAIN] = "certain",
};

static const char *const risks[] = {
	[RISK_OF_NOTHING] = "nothing",         [RISK_OF_UNKNOWN] = "unknown",
	[RISK_OF_FEWER_NODES] = "fewer-nodes", [RISK_OF_FENCING] = "fencing",
	[RISK_OF_QUORUM] = "quorum",           [RISK_OF_NO_FAILOVER] = "no-failover",
};

/* OWNER is the struct of the current list. */
#define MEMBER(key_, path, ...) \
	{ \
		.key = (key_), .offset = offsetof(OWNER, path), __VA_ARGS__ \
	}
#define WORDS(list)            .words = { list, ARRAY_SIZE(list) }
#define FACT(key, type_, path) MEMBER(key, path, .type = SCHEMA_##type_, .is_fact = true)
#define FACT_CHOICE(key, list, path) \
	MEMBER(key, path, .type = SCHEMA_WORD, WORDS(list), .is_fact = true)
#define DETAIL(key, type_, path) MEMBER(key, path, .type = SCHEMA_##type_)
#define CHOICE(key, list, path)  MEMBER(key, path, .type = SCHEMA_WORD, WORDS(list))
#define THING(key, type_, path)  MEMBER(key, path, .type = SCHEMA_##type_, WORDS(things))

/* NOLINTBEGIN(bugprone-macro-parentheses): `s` is part of a member designator */
#define STATEMENT(s) \
	DETAIL("noun", TEXT, s.kind), DETAIL("nouns", TEXT, s.kinds), \
		DETAIL("name", TEXT, s.name), CHOICE("verb", verbs, s.verb), \
		DETAIL("says", TEXT, s.state), DETAIL("say", TEXT, s.states), \
		DETAIL("some", NUMBER, s.some), DETAIL("all", NUMBER, s.all), \
		DETAIL("from", TEXT, s.from), DETAIL("place", TEXT, s.place), \
		DETAIL("to-place", FLAG, s.to_place), DETAIL("quote", TEXT, s.reason), \
		DETAIL("why", TEXT, s.why), DETAIL("whys", TEXT, s.whys), \
		DETAIL("missed", NAMES, s.missed), DETAIL("is-down", FLAG, s.is_down), \
		DETAIL("then", TEXT, s.then), DETAIL("either", FLAG, s.either), \
		DETAIL("each", FLAG, s.each), DETAIL("and", NAMES, s.also), \
		DETAIL("and-on", NAMES, s.also_on)
/* NOLINTEND(bugprone-macro-parentheses) */

#define OWNER struct diagnosis
const struct schema_member schema_cluster[] = {
	FACT_CHOICE("cluster", severities, verdict),
	CHOICE("impact", impacts, impact.kind),
	CHOICE("certainty", certainties, impact.certainty),
	CHOICE("risk", risks, impact.risk),
	DETAIL("hit", NAMES, impact.hit),
	DETAIL("other", NAMES, impact.others),
	DETAIL("unwritable", NAMES, impact.unwritable),
	DETAIL("application", TEXT, application),
	DETAIL("node", TEXT, impact.node),
	DETAIL("address", TEXT, impact.address),
	DETAIL("unread", COUNT, impact.unread),
	DETAIL("hits-all", FLAG, impact.hits_all),
	DETAIL("hits-more", FLAG, impact.hits_more),
	DETAIL("is-named", FLAG, impact.is_named),
	DETAIL("has-backends", FLAG, impact.has_backends),
	DETAIL("servers-refuse", FLAG, impact.servers_refuse),
	DETAIL("lacks-spare-node", FLAG, impact.lacks_spare_node),
	STATEMENT(impact.cause),
	{ .key = NULL },
};
#undef OWNER

#define OWNER struct diagnosed_problem
const struct schema_member schema_problem[] = {
	FACT_CHOICE("problem", codes, problem.id),
	FACT("subject", TEXT, problem.subject),
	FACT_CHOICE("severity", severities, problem.severity),
	FACT("below", COUNT, below),
	FACT_CHOICE("reason", reasons, reason.kind),
	DETAIL("reason-subject", TEXT, reason.subject),
	CHOICE("meaning", meanings, problem.kind),
	CHOICE("basis", bases, problem.basis),
	THING("about", THING, problem.about),
	THING("also", THINGS, problem.also),
	THING("down", THINGS, problem.down),
	DETAIL("breaks", TEXT, problem.service),
	DETAIL("node", TEXT, problem.node),
	DETAIL("haproxy", TEXT, problem.haproxy),
	DETAIL("unit", TEXT, problem.unit),
	FACT("stopped-hosts", COUNT, problem.stopped_hosts),
	DETAIL("stopped-at-once", FLAG, problem.stopped_at_once),
	DETAIL("is-departure-known", FLAG, problem.is_departure_known),
	DETAIL("lacks-reason", FLAG, problem.lacks_reason),
	DETAIL("of-clients", FLAG, problem.of_clients),
	DETAIL("servers-refuse", FLAG, problem.servers_refuse),
	DETAIL("still-runs", FLAG, problem.still_runs),
	DETAIL("was-lost", FLAG, problem.was_lost),
	FACT("over", FLAG, problem.over),
	DETAIL("by-person", FLAG, problem.by_person),
	DETAIL("under-way", FLAG, problem.under_way),
	DETAIL("has-no-effect", FLAG, problem.has_no_effect),
	STATEMENT(problem.said),
	DETAIL("brief", TEXT, problem.brief),
	DETAIL("evidence", TEXT, problem.evidence),
	DETAIL("since", TIME, problem.since_ms),
	{ .key = NULL },
};
#undef OWNER

#define OWNER struct diagnosed_service
const struct schema_member schema_service[] = {
	FACT("service", TEXT, name),
	FACT_CHOICE("state", hop_states, state),
	FACT_CHOICE("severity", severities, severity),
	CHOICE("losing", severities, losing),
	CHOICE("reach", reaches, reach),
	FACT("probable", FLAG, probable),
	CHOICE("hop", hop_kinds, root_kind),
	DETAIL("name", TEXT, root_name),
	CHOICE("fault", faults, root_fault),
	FACT("cause", CAUSE, cause),
	{ .key = NULL },
};
#undef OWNER
