/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The tables that map a recorded diagnosis's keys to struct members. */

#include "diagnosis/recorded/schema.h"

#include "base/arena.h"
#include "base/secret.h"
#include "base/text.h"
#include "diagnosis/recorded/diagnosis.h"
#include "model/trait.h"

#define X(id, word) [id] = (word),
static const char *const codes[] = { PROBLEM_CODES(X) };
static const char *const reasons[] = { REASON_KINDS(X) };
static const char *const hop_kinds[] = { HOP_KINDS(X) };
static const char *const hop_states[] = { HOP_STATES(X) };
static const char *const phases[] = { LIVE_PHASES(X) };
static const char *const healths[] = { SERVICE_HEALTHS(X) };
static const char *const depths[] = { FAULT_DEPTHS(X) };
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

static const char *const entities[] = {
	[ENTITY_CLUSTER] = "cluster",
	[ENTITY_NODE] = "node",
	[ENTITY_RESOURCE] = "resource",
	[ENTITY_APPLICATION] = "application",
	[ENTITY_TICKET] = "ticket",
	[ENTITY_LINK] = "link",
	[ENTITY_SOURCE] = "source",
	[ENTITY_HAPROXY] = "haproxy",
	[ENTITY_CERTIFICATE] = "certificate",
	[ENTITY_FRONTEND] = "frontend",
	[ENTITY_BACKEND] = "backend",
	[ENTITY_SERVER] = "server",
	[ENTITY_LISTENER] = "listener",
	[ENTITY_VIP] = "vip",
	[ENTITY_UNIT] = "unit",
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
	[IMPACT_LISTED] = "listed",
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

/* Severities and hop states cannot grow, since no stand-in would be true. The stand-in for a code
 * is one that has no remedy. */
static const struct schema_vocabulary vocabularies[] = {
	{ codes, PROBLEM_APPLICATION_UNKNOWN },
	{ reasons, REASON_UNKNOWN },
	{ hop_kinds, HOP_OTHER },
	{ faults, FAULT_DOWN },
	{ phases, LIVE_CONTAINED },
	{ depths, DEPTH_DAEMON },
	{ verbs, VERB_NONE },
	{ trait_words, TRAIT_OTHER },
	{ entities, ENTITY_CLUSTER },
	{ bases, BASIS_INFERRED },
	{ meanings, PROBLEM_DOUBT },
	{ reaches, REACH_UNSURE },
	{ impacts, IMPACT_UNKNOWN },
	{ certainties, IMPACT_POSSIBLE },
	{ risks, RISK_OF_UNKNOWN },
	{ .words = NULL },
};

/* clang-format off */
#define FACT(key, field)   { SCHEMA_LINE(key, field), .is_essential = true }
#define DETAIL(key, field) { SCHEMA_LINE(key, field) }
#define NAMES(key, names)  { SCHEMA_NAMES(key, names) }
/* clang-format on */

#define ENTITY_FIELDS WORD(kind, entities), NAME(name), TEXT(node), TEXT(proxy)

/* NOLINTBEGIN(bugprone-macro-parentheses): `s` is part of a member designator */
#define STATEMENT(s, later_verb) \
	DETAIL("noun", NAME(s.kind)), DETAIL("nouns", NAME(s.kinds)), \
		DETAIL("name", NAME(s.name)), \
		{ SCHEMA_LINE("verb", WORD(s.verb, verbs)), .spelling = (later_verb) }, \
		DETAIL("says", NAME(s.state)), DETAIL("say", NAME(s.states)), \
		DETAIL("past", NAME(s.past)), DETAIL("some", RANGE(s.some, 0, UINT32_MAX, 0)), \
		DETAIL("all", RANGE(s.all, 0, UINT32_MAX, 0)), DETAIL("from", NAME(s.from)), \
		DETAIL("place", NAME(s.location)), DETAIL("to-place", BOOL(s.to_location)), \
		DETAIL("quote", NAME(s.reason)), DETAIL("why", NAME(s.why)), \
		DETAIL("whys", NAME(s.whys)), NAMES("missed", s.missed), \
		DETAIL("is-down", BOOL(s.is_down)), DETAIL("then", NAME(s.then)), \
		DETAIL("is-effect", BOOL(s.is_effect)), DETAIL("is-dated", BOOL(s.is_dated)), \
		DETAIL("either", BOOL(s.either)), DETAIL("each", BOOL(s.each)), \
		NAMES("and", s.also), NAMES("and-on", s.also_on)
/* NOLINTEND(bugprone-macro-parentheses) */

#define SCHEMA_OWNER struct diagnosed_problem
static const struct schema_line problem_lines[] = {
	FACT("subject", NAME(problem.subject)),
	FACT("severity", WORD(problem.severity, severities)),
	FACT("below", COUNT(below)),
	FACT("reason", WORD(reason.kind, reasons)),
	DETAIL("reason-subject", NAME(reason.subject)),
	{ SCHEMA_LIST("difference", problem.differences, problem.difference_count,
		      DIFFERENCE_FIELDS),
	  .is_essential = true },
	{ SCHEMA_LIST("log", problem.quotes.items, problem.quotes.count, QUOTE_FIELDS),
	  .is_essential = true },
	DETAIL("meaning", WORD(problem.kind, meanings)),
	DETAIL("basis", WORD(problem.basis, bases)),
	{ SCHEMA_LINE("about", WORD(problem.about.kind, entities), NAME(problem.about.name),
		      TEXT(problem.about.node), TEXT(problem.about.proxy)),
	  .is_mandatory = true },
	{ SCHEMA_LIST("also", problem.also.items, problem.also.count, ENTITY_FIELDS) },
	{ SCHEMA_LIST("down", problem.down.items, problem.down.count, ENTITY_FIELDS) },
	DETAIL("breaks", NAME(problem.service)),
	DETAIL("node", NAME(problem.node)),
	DETAIL("haproxy", NAME(problem.haproxy)),
	DETAIL("unit", NAME(problem.unit)),
	FACT("stopped-hosts", COUNT(problem.stopped_hosts)),
	DETAIL("stopped-at-once", BOOL(problem.stopped_at_once)),
	DETAIL("is-departure-known", BOOL(problem.is_departure_known)),
	DETAIL("lacks-reason", BOOL(problem.lacks_reason)),
	DETAIL("of-clients", BOOL(problem.of_clients)),
	DETAIL("servers-refuse", BOOL(problem.servers_refuse)),
	DETAIL("still-runs", BOOL(problem.still_runs)),
	DETAIL("was-lost", BOOL(problem.was_lost)),
	FACT("over", BOOL(problem.over)),
	DETAIL("by-person", BOOL(problem.by_person)),
	DETAIL("under-way", BOOL(problem.under_way)),
	DETAIL("has-no-effect", BOOL(problem.has_no_effect)),
	STATEMENT(problem.statement, offsetof(SCHEMA_OWNER, later_verb)),
	DETAIL("brief", NAME(problem.short_title)),
	DETAIL("evidence", NAME(problem.evidence)),
	DETAIL("since", TIME(problem.since_ms)),
	{ .key = NULL },
};
#undef SCHEMA_OWNER

void schema_complete_problem(struct diagnosed_problem *item, struct arena *arena)
{
	struct problem *p = &item->problem;
	if (p->code == NULL)
		p->code = problem_code_name(p->id);
	else if (p->short_title == NULL)
		p->short_title = "PROBLEM"; /* the stand-in's would be wrong */
	if (item->later_verb != NULL) {
		p->statement.state = arena_printf(arena, "%s %s", item->later_verb,
						  text_or(p->statement.state, ""));
		p->statement.states = NULL;
	}
}

#define SCHEMA_OWNER struct diagnosed_service
static const struct schema_line service_lines[] = {
	FACT("state", WORD(state, hop_states)),
	FACT("severity", WORD(severity, severities)),
	DETAIL("losing", WORD(losing, severities)),
	DETAIL("reach", WORD(reach, reaches)),
	FACT("probable", BOOL(probable)),
	DETAIL("hop", WORD(root_kind, hop_kinds)),
	DETAIL("name", NAME(root_name)),
	DETAIL("fault", WORD(root_fault, faults)),
	FACT("cause", NUMBER(cause)),
	{ .key = NULL },
};
#undef SCHEMA_OWNER

static const struct diagnosed_problem blank_problem = {
	.problem = { .hop = PATH_NONE,
		     .evidence = "",
		     .since_ms = CLOCK_UNKNOWN,
		     .cause = PROBLEM_NO_CAUSE },
};
static const struct diagnosed_service blank_service = { .cause = PROBLEM_NO_CAUSE };

#define SCHEMA_OWNER struct diagnosis
static const struct schema_line cluster_lines[] = {
	{ SCHEMA_LINE("cluster", WORD(verdict, severities)), .is_essential = true,
	  .is_mandatory = true },
	DETAIL("impact", WORD(impact.kind, impacts)),
	DETAIL("certainty", WORD(impact.certainty, certainties)),
	DETAIL("risk", WORD(impact.risk, risks)),
	NAMES("hit", impact.hit),
	NAMES("other", impact.others),
	NAMES("unwritable", impact.unwritable),
	DETAIL("application", NAME(application)),
	DETAIL("node", NAME(impact.node)),
	DETAIL("address", NAME(impact.address)),
	DETAIL("unread", COUNT(impact.unread)),
	DETAIL("hits-all", BOOL(impact.hits_all)),
	DETAIL("hits-more", BOOL(impact.hits_more)),
	DETAIL("is-named", BOOL(impact.is_named)),
	DETAIL("has-backends", BOOL(impact.has_backends)),
	DETAIL("servers-refuse", BOOL(impact.servers_refuse)),
	DETAIL("lacks-spare-node", BOOL(impact.lacks_spare_node)),
	STATEMENT(impact.cause, 0),
	{ SCHEMA_VEC("problem", problems, struct diagnosed_problem, WORD(problem.id, codes)),
	  .spelling = offsetof(struct diagnosed_problem, problem.code), .lines = problem_lines,
	  .blank = &blank_problem, .is_essential = true },
	{ SCHEMA_VEC("service", services, struct diagnosed_service, NAME(name)),
	  .lines = service_lines, .blank = &blank_service, .is_essential = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

const struct schema schema_diagnosis = {
	.title = "diagnosis",
	.lines = cluster_lines,
	.vocabularies = vocabularies,
	.mask = secret_mask_output,
	.is_strict = true,
};

/* Keeps sums from overflowing. */
#define COST_MAX ((int64_t)1 << 44)

#define SCHEMA_OWNER struct live_ack
static const struct schema_line ack_lines[] = {
	DETAIL("ack-percent", RANGE(percent, 0, 100, 0)),
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct stored_incident
static const struct schema_line incident_lines[] = {
	FACT("phase", WORD(it.phase, phases)),
	FACT("severity", WORD(it.severity, severities)),
	FACT("peak", WORD(it.peak, severities)),
	FACT("merged-into", NAME(it.merged_into)),
	FACT("relapses", COUNT(it.relapses)),
	DETAIL("is-from-start", BOOL(it.is_from_start)),
	FACT("is-waiting", BOOL(it.is_waiting)),
	FACT("depth", WORD(it.location.depth, depths)),
	{ SCHEMA_LINE("at", WORD(it.location.at.kind, entities), NAME(it.location.at.name),
		      TEXT(it.location.at.node)),
	  .is_mandatory = true },
	FACT("is-standing", BOOL(it.location.is_standing)),
	FACT("is-explained", BOOL(it.location.is_explained)),
	DETAIL("is-primary", BOOL(it.location.is_primary)),
	FACT("is-passing", BOOL(it.location.is_passing)),
	FACT("is-lost-node", BOOL(it.location.is_lost_node)),
	{ SCHEMA_NAMES("member", it.members), .is_essential = true },
	{ SCHEMA_NAMES("down", it.down), .is_essential = true },
	{ SCHEMA_NAMES("failing", it.failing), .is_essential = true },
	{ SCHEMA_LIST("toll", it.costs, it.cost_count, NAME(service), BOOL(was_down),
		      BOOL(is_failing), RANGE(failing_ms, 0, COST_MAX, 0),
		      RANGE(failed_requests, 0, COST_MAX, 0)) },
	{ SCHEMA_LIST("spared", spared, spared_count, NAME(service),
		      RANGE(spared_ms, 0, COST_MAX, 0)) },
	{ SCHEMA_LIST("downtime", downtimes, downtime_count, NAME(service),
		      RANGE(from_ms, -1, CLOCK_END_MS, -1), RANGE(to_ms, -1, CLOCK_END_MS, -1),
		      BOOL(is_alias)),
	  .is_essential = true },
	{ SCHEMA_LIST("fenced", it.fencings, it.fencing_count, NAME(node), TIME(at_ms)),
	  .is_essential = true },
	FACT("final-requests", RANGE(final_requests, 0, INT64_MAX, 0)),
	FACT("action", TEXT(it.action)),
	{ SCHEMA_NAMES("uncounted", it.uncounted) },
	{ SCHEMA_LIST("touched", it.touched.items, it.touched.count, ENTITY_FIELDS) },
	{ SCHEMA_LIST("stage", it.stages, it.stage_count, WORD(code, codes), NAME(subject),
		      WORD(severity, severities), COUNT(harm), WORD(location.depth, depths),
		      BOOL(location.is_standing), WORD(location.at.kind, entities),
		      NAME(location.at.name), TEXT(location.at.node)) },
	{ SCHEMA_LIST("main-at", main_locations, main_location_count, WORD(depth, depths),
		      WORD(at.kind, entities), NAME(at.name), TEXT(at.node), BOOL(is_standing),
		      BOOL(is_explained), BOOL(is_primary), BOOL(is_passing), BOOL(is_lost_node)),
	  .is_essential = true },
	DETAIL("began", TIME(it.began_ms)),
	DETAIL("seen", TIME(it.seen_ms)),
	DETAIL("ended", TIME(it.ended_ms)),
	DETAIL("outages", COUNT(it.outage_count)),
	DETAIL("outage", TIME(it.outage_ms)),
	DETAIL("served", TIME(it.served_ms)),
	DETAIL("unseen", RANGE(it.unseen_ms, 0, CLOCK_END_MS, 0)),
	DETAIL("active", TIME(it.active_ms)),
	DETAIL("rose", TIME(it.rose_ms)),
	DETAIL("cause-gone", TIME(it.cause_gone_ms)),
	DETAIL("better", TIME(it.better_ms)),
	DETAIL("empty", TIME(it.empty_ms)),
	DETAIL("reason-text", NAME(reason.text)),
	DETAIL("reason-node", NAME(reason.node)),
	DETAIL("reason-name", NAME(reason.name)),
	/* These come last: the lines after an item with `lines` are read as that item's. */
	{ SCHEMA_LIST("ack", it.acks, it.ack_count, TIME(until_ms), BOOL(is_ahead),
		      WORD(severity, severities), COUNT(services), BOOL(is_outgrown)),
	  .lines = ack_lines },
	{ SCHEMA_LIST("cause", causes, cause_count, WORD(problem.id, codes)),
	  .spelling = offsetof(struct diagnosed_problem, problem.code), .lines = problem_lines,
	  .blank = &blank_problem, .is_essential = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

static const struct stored_incident blank_incident = {
	.it = { .lead = PROBLEM_NO_CAUSE,
		.began_ms = CLOCK_UNKNOWN,
		.seen_ms = CLOCK_UNKNOWN,
		.ended_ms = CLOCK_UNKNOWN,
		.outage_ms = CLOCK_UNKNOWN,
		.served_ms = CLOCK_UNKNOWN,
		.active_ms = CLOCK_UNKNOWN,
		.rose_ms = CLOCK_UNKNOWN,
		.cause_gone_ms = CLOCK_UNKNOWN,
		.better_ms = CLOCK_UNKNOWN,
		.empty_ms = CLOCK_UNKNOWN },
};

#define SCHEMA_OWNER struct stored_level
static const struct schema_line level_lines[] = {
	FACT("level-state", WORD(health, healths)),
	FACT("level-is-counted", BOOL(is_counted)),
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct stored_list
static const struct schema_line list_lines[] = {
	FACT("services", COUNT(all.service_count)),
	FACT("all-served", BOOL(all.are_all_served)),
	FACT("sees-outages", BOOL(all.sees_outages)),
	DETAIL("updated", TIME(all.updated_ms)),
	{ SCHEMA_LIST("unclaimed", all.unclaimed, all.unclaimed_count, NAME(service),
		      RANGE(down_from_ms, 0, CLOCK_END_MS, 0),
		      RANGE(down_to_ms, 0, CLOCK_END_MS, 0)),
	  .is_essential = true },
	{ SCHEMA_LIST("level", levels, level_count, NAME(service), WORD(severity, severities),
		      BOOL(is_down), BOOL(is_backend), BOOL(is_moving), BOOL(is_unseen),
		      RANGE(better_ms, -1, CLOCK_END_MS, -1), BOOL(is_by_pacemaker)),
	  .lines = level_lines, .is_essential = true },
	{ SCHEMA_LIST("incident", items, count, NAME(it.id)), .lines = incident_lines,
	  .blank = &blank_incident, .is_essential = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

const struct schema schema_incidents = {
	.title = "list of incidents",
	.lines = list_lines,
	.end = "end",
	.vocabularies = vocabularies,
	.mask = secret_mask_output,
	.is_strict = true,
};
