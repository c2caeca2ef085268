/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of Pacemaker's cluster properties and meta attributes, with lookups and validation. */

#include "model/cib_option.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/name_list.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/tri.h"

int32_t cib_features(const char *feature_set)
{
	int64_t parts[3] = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(parts) && feature_set != NULL; i++) {
		size_t len = strcspn(feature_set, ".");
		if (!num_i64_bytes(feature_set, len, 0, 999, &parts[i]))
			return 0;
		feature_set = feature_set[len] == '.' ? feature_set + len + 1 : NULL;
	}
	return CIB_FEATURES((int32_t)parts[0], (int32_t)parts[1], (int32_t)parts[2]);
}

static const struct {
	const char *name;
	const char *earlier;
} renamed[] = {
	{ "cancel-removed-actions", "stop-orphan-actions" },
	{ "fencing-action", "stonith-action" },
	{ "fencing-enabled", "stonith-enabled" },
	{ "fencing-max-attempts", "stonith-max-attempts" },
	{ "fencing-reaction", "fence-reaction" },
	{ "fencing-timeout", "stonith-timeout" },
	{ "fencing-watchdog-timeout", "stonith-watchdog-timeout" },
	{ "stop-removed-resources", "stop-orphan-resources" },
};

const char *cib_option_current(const char *name)
{
	for (size_t i = 0; i < ARRAY_SIZE(renamed); i++) {
		if (strcmp(renamed[i].earlier, name) == 0)
			return renamed[i].name;
	}
	return name;
}

const char *cib_option_earlier(const char *name)
{
	for (size_t i = 0; i < ARRAY_SIZE(renamed); i++) {
		if (strcmp(renamed[i].name, name) == 0)
			return renamed[i].earlier;
	}
	return NULL;
}

/* An option that is set only by its earlier name keeps that name. */
const char *cib_option_name_in(const struct cib *cib, const char *name)
{
	const char *earlier = cib_option_earlier(name);
	if (earlier == NULL)
		return name;
	int32_t features = cib_features(cib->feature_set);
	if (!cib_options_are_renamed(features))
		return earlier;
	if (cib_pair_find(&cib->properties, name) != NULL)
		return name;
	bool is_set = cib_pair_find(&cib->properties, earlier) != NULL;
	return features == 0 || is_set ? earlier : name;
}

const char *cib_option_value(const struct cib *cib, const char *name)
{
	return cib == NULL ? NULL : cib_value(&cib->properties, cib_option_name_in(cib, name));
}

const char *cib_option_name(const struct cluster *cluster, const char *name)
{
	if (cluster->cib != NULL)
		return cib_option_name_in(cluster->cib, name);
	/* Without a CIB: the new name if the DC knows it. */
	const char *earlier = cib_option_earlier(name);
	const struct pacemaker *p = cluster->pacemaker;
	for (size_t i = 0; p != NULL && earlier != NULL && i < p->node_count; i++) {
		int32_t features = cib_features(p->nodes[i].feature_set);
		if (p->nodes[i].dc == TRI_TRUE && features > 0 && cib_options_are_renamed(features))
			return name;
	}
	return text_or(earlier, name);
}

const char *const cib_option_metas[] = { "allow-migrate",
					 "allow-unhealthy-nodes",
					 "clone-max",
					 "clone-min",
					 "clone-node-max",
					 "collocated",
					 "container",
					 "container-attribute-target",
					 "critical",
					 "description",
					 "failure-timeout",
					 "globally-unique",
					 "interleave",
					 "is-managed",
					 "maintenance",
					 "master-max",
					 "master-node-max",
					 "migration-threshold",
					 "multiple-active",
					 "notify",
					 "ordered",
					 "priority",
					 "promotable",
					 "promoted-max",
					 "promoted-node-max",
					 "provides",
					 "remote-addr",
					 "remote-allow-migrate",
					 "remote-connect-timeout",
					 "remote-node",
					 "remote-port",
					 "requires",
					 "resource-failure-stickiness",
					 "resource-stickiness",
					 "restart-type",
					 "target-role",
					 NULL };

bool cib_option_is_meta(const char *name)
{
	return text_is_among(cib_option_metas, ARRAY_SIZE(cib_option_metas) - 1, name);
}

#define RELEASE_2_1_3 CIB_FEATURES(3, 15, 0)
#define RELEASE_2_1_7 CIB_FEATURES(3, 19, 0)
#define RELEASE_2_1_9 CIB_FEATURES(3, 19, 6)
#define RELEASE_3_0_0 CIB_FEATURES(3, 20, 0)

/* Each table ends with a row without a name. Of the rows for one name, the newest comes first. */
static const struct cib_option properties[] = {
	{ .name = "batch-limit", .type = CIB_OPTION_INTEGER, .fallback = "0" },
	{ .name = "cancel-removed-actions", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "cluster-delay", .type = CIB_OPTION_DURATION, .fallback = "60s" },
	{ .name = "cluster-infrastructure", .type = CIB_OPTION_TEXT, .generated = true },
	{ .name = "cluster-ipc-limit", .type = CIB_OPTION_COUNT },
	{ .name = "cluster-name", .type = CIB_OPTION_TEXT },
	{ .name = "cluster-recheck-interval", .type = CIB_OPTION_DURATION, .fallback = "15min" },
	{ .name = "concurrent-fencing", .type = CIB_OPTION_BOOLEAN },
	{ .name = "dc-deadtime", .type = CIB_OPTION_DURATION, .fallback = "20s" },
	{ .name = "dc-version", .type = CIB_OPTION_TEXT, .generated = true },
	{ .name = "election-timeout", .type = CIB_OPTION_DURATION, .fallback = "2min" },
	{ .name = "enable-acl", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "enable-startup-probes", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "fence-remote-without-quorum",
	  .type = CIB_OPTION_BOOLEAN,
	  .since = RELEASE_2_1_9 },
	{ .name = "fencing-action",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "reboot",
	  .choices = "reboot|off",
	  .since = RELEASE_3_0_0 },
	{ .name = "fencing-action",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "reboot",
	  .choices = "reboot|off",
	  .old_choices = "poweroff",
	  .until = RELEASE_3_0_0 },
	{ .name = "fencing-enabled", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "fencing-max-attempts", .type = CIB_OPTION_SCORE, .fallback = "10" },
	{ .name = "fencing-reaction",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "stop",
	  .choices = "stop|panic" },
	{ .name = "fencing-timeout", .type = CIB_OPTION_DURATION, .fallback = "60s" },
	{ .name = "fencing-watchdog-timeout", .type = CIB_OPTION_SIGNED_DURATION, .fallback = "0" },
	{ .name = "have-watchdog",
	  .type = CIB_OPTION_BOOLEAN,
	  .fallback = "false",
	  .generated = true },
	{ .name = "join-finalization-timeout", .type = CIB_OPTION_DURATION, .fallback = "30min" },
	{ .name = "join-integration-timeout", .type = CIB_OPTION_DURATION, .fallback = "3min" },
	{ .name = "last-lrm-refresh", .type = CIB_OPTION_TEXT, .generated = true },
	{ .name = "load-threshold", .type = CIB_OPTION_PERCENTAGE, .fallback = "80%" },
	{ .name = "maintenance-mode", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "migration-limit", .type = CIB_OPTION_INTEGER, .fallback = "-1" },
	{ .name = "no-quorum-policy",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "stop",
	  .choices = "stop|freeze|ignore|demote|fence",
	  .old_choices = "suicide",
	  .since = RELEASE_2_1_9 },
	{ .name = "no-quorum-policy",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "stop",
	  .choices = "stop|freeze|ignore|demote|suicide",
	  .until = RELEASE_2_1_9 },
	{ .name = "node-action-limit", .type = CIB_OPTION_INTEGER, .fallback = "0" },
	{ .name = "node-health-base", .type = CIB_OPTION_SCORE, .fallback = "0" },
	{ .name = "node-health-green", .type = CIB_OPTION_SCORE, .fallback = "0" },
	{ .name = "node-health-red", .type = CIB_OPTION_SCORE, .fallback = "-INFINITY" },
	{ .name = "node-health-strategy",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "none",
	  .choices = "none|migrate-on-red|only-green|progressive|custom" },
	{ .name = "node-health-yellow", .type = CIB_OPTION_SCORE, .fallback = "0" },
	{ .name = "node-pending-timeout",
	  .type = CIB_OPTION_DURATION,
	  .fallback = "0",
	  .since = RELEASE_2_1_7 },
	{ .name = "pe-error-series-max", .type = CIB_OPTION_INTEGER, .fallback = "-1" },
	{ .name = "pe-input-series-max", .type = CIB_OPTION_INTEGER, .fallback = "4000" },
	{ .name = "pe-warn-series-max", .type = CIB_OPTION_INTEGER, .fallback = "5000" },
	{ .name = "placement-strategy",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "default",
	  .choices = "default|utilization|minimal|balanced" },
	{ .name = "priority-fencing-delay", .type = CIB_OPTION_DURATION, .fallback = "0" },
	{ .name = "remove-after-stop",
	  .type = CIB_OPTION_BOOLEAN,
	  .fallback = "false",
	  .until = RELEASE_3_0_0 },
	{ .name = "shutdown-escalation", .type = CIB_OPTION_DURATION, .fallback = "20min" },
	{ .name = "shutdown-lock", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "shutdown-lock-limit", .type = CIB_OPTION_DURATION, .fallback = "0" },
	{ .name = "start-failure-is-fatal", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "startup-fencing", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "stop-all-resources", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "stop-removed-resources", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "symmetric-cluster", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "transition-delay", .type = CIB_OPTION_DURATION, .fallback = "0s" },
	{ 0 },
};

static const struct cib_option metas[] = {
	{ .name = "allow-migrate", .type = CIB_OPTION_BOOLEAN },
	{ .name = "allow-unhealthy-nodes",
	  .type = CIB_OPTION_BOOLEAN,
	  .fallback = "false",
	  .since = RELEASE_2_1_3 },
	{ .name = "clone-max", .type = CIB_OPTION_COUNT },
	{ .name = "clone-min", .type = CIB_OPTION_COUNT, .fallback = "0" },
	{ .name = "clone-node-max", .type = CIB_OPTION_COUNT, .fallback = "1" },
	{ .name = "collocated", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "container", .type = CIB_OPTION_TEXT },
	{ .name = "container-attribute-target", .type = CIB_OPTION_TEXT },
	{ .name = "critical", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "description", .type = CIB_OPTION_TEXT },
	{ .name = "failure-timeout", .type = CIB_OPTION_DURATION, .fallback = "0" },
	{ .name = "globally-unique", .type = CIB_OPTION_BOOLEAN },
	{ .name = "interleave", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "is-managed", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "maintenance", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "master-max", .type = CIB_OPTION_COUNT },
	{ .name = "master-node-max", .type = CIB_OPTION_COUNT },
	{ .name = "migration-threshold", .type = CIB_OPTION_SCORE, .fallback = "INFINITY" },
	{ .name = "multiple-active",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "stop_start",
	  .choices = "block|stop_only|stop_start|stop_unexpected",
	  .since = RELEASE_2_1_3 },
	{ .name = "multiple-active",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "stop_start",
	  .choices = "block|stop_only|stop_start",
	  .until = RELEASE_2_1_3 },
	{ .name = "notify", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "ordered", .type = CIB_OPTION_BOOLEAN },
	{ .name = "priority", .type = CIB_OPTION_SCORE, .fallback = "0" },
	{ .name = "promotable", .type = CIB_OPTION_BOOLEAN, .fallback = "false" },
	{ .name = "promoted-max", .type = CIB_OPTION_COUNT, .fallback = "1" },
	{ .name = "promoted-node-max", .type = CIB_OPTION_COUNT, .fallback = "1" },
	{ .name = "provides", .type = CIB_OPTION_CHOICE, .choices = "unfencing" },
	{ .name = "remote-addr", .type = CIB_OPTION_TEXT },
	{ .name = "remote-allow-migrate", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "remote-connect-timeout", .type = CIB_OPTION_DURATION, .fallback = "60s" },
	{ .name = "remote-node", .type = CIB_OPTION_TEXT },
	{ .name = "remote-port", .type = CIB_OPTION_COUNT, .fallback = "3121" },
	{ .name = "requires",
	  .type = CIB_OPTION_CHOICE,
	  .choices = "nothing|quorum|fencing|unfencing" },
	{ .name = "resource-stickiness", .type = CIB_OPTION_SCORE },
	{ .name = "restart-type",
	  .type = CIB_OPTION_CHOICE,
	  .choices = "restart|ignore",
	  .until = RELEASE_3_0_0 },
	{ .name = "target-role",
	  .type = CIB_OPTION_CHOICE,
	  .fallback = "Started",
	  .choices = "Started|Stopped|Promoted|Unpromoted",
	  .old_choices = "Master|Slave" },
	{ 0 },
};

static const struct cib_option operations[] = {
	{ .name = "description", .type = CIB_OPTION_TEXT },
	{ .name = "enabled", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "interval", .type = CIB_OPTION_DURATION },
	{ .name = "interval-origin", .type = CIB_OPTION_TEXT },
	{ .name = "on-fail",
	  .type = CIB_OPTION_CHOICE,
	  .choices = "ignore|block|demote|stop|restart|standby|fence|restart-container" },
	{ .name = "record-pending", .type = CIB_OPTION_BOOLEAN, .fallback = "true" },
	{ .name = "role",
	  .type = CIB_OPTION_CHOICE,
	  .choices = "Started|Stopped|Promoted|Unpromoted",
	  .old_choices = "Master|Slave" },
	{ .name = "start-delay", .type = CIB_OPTION_DURATION },
	{ .name = "timeout", .type = CIB_OPTION_DURATION, .fallback = "20s" },
	{ 0 },
};

const struct cib_option *cib_option_next(enum cib_option_scope scope, int32_t features,
					 const struct cib_option *at)
{
	static const struct cib_option *const tables[] = {
		[CIB_OPTION_PROPERTY] = properties,
		[CIB_OPTION_META] = metas,
		[CIB_OPTION_OPERATION] = operations,
	};
	for (const struct cib_option *o = at == NULL ? tables[scope] : at + 1; o->name != NULL;
	     o++) {
		if (features == 0 && (at == NULL || strcmp(o->name, at->name) != 0))
			return o;
		if (features != 0 && features >= o->since && (o->until == 0 || features < o->until))
			return o;
	}
	return NULL;
}

const struct cib_option *cib_option_find(enum cib_option_scope scope, int32_t features,
					 const char *name)
{
	const char *current = scope == CIB_OPTION_PROPERTY ? cib_option_current(name) : name;
	const struct cib_option *option = cib_option_next(scope, features, NULL);
	while (option != NULL && strcmp(option->name, current) != 0)
		option = cib_option_next(scope, features, option);
	return option;
}

const char *const *cib_option_names(enum cib_option_scope scope, int32_t features,
				    struct arena *arena)
{
	struct vec names = { 0 };
	for (const struct cib_option *o = NULL;
	     (o = cib_option_next(scope, features, o)) != NULL;) {
		VEC_PUSH(&names, const char *, o->name);
		if (cib_option_earlier(o->name) != NULL)
			VEC_PUSH(&names, const char *, cib_option_earlier(o->name));
	}
	VEC_PUSH(&names, const char *, NULL);
	return vec_give(&names, sizeof(const char *), arena);
}

/* Whether a value is digits and one of these units, or none. Pacemaker reads less strictly: to it, "1day" is no duration, but "1month" is a
 * minute. */
static bool cib_option_is_number(const char *value, const char *units)
{
	size_t digits = strspn(value, "0123456789");
	return digits > 0 && (value[digits] == '\0' || text_is_choice(units, value + digits));
}

static bool cib_option_is_duration(const char *value)
{
	return value[0] == 'P' ? value_ms(value, -1) >= 0
			       : cib_option_is_number(value, "ms|msec|us|usec|s|sec|m|min|h|hr");
}

/* Returns what Pacemaker expects instead of this value; NULL if it is valid. */
static const char *cib_option_expected_form(enum cib_option_type type, const char *value)
{
	const char *magnitude = value + (value[0] == '+' || value[0] == '-');
	switch (type) {
	case CIB_OPTION_BOOLEAN: return value_tri(value) != TRI_UNKNOWN ? NULL : "true or false";
	case CIB_OPTION_INTEGER: return cib_option_is_number(magnitude, "") ? NULL : "an integer";
	case CIB_OPTION_COUNT:
		return cib_option_is_number(value, "") ? NULL : "an integer of 0 or more";
	case CIB_OPTION_SCORE:
		return value_same(magnitude, "INFINITY") || cib_option_is_number(magnitude, "")
			       ? NULL
			       : "an integer or INFINITY";
	case CIB_OPTION_DURATION:
		return cib_option_is_duration(value) ? NULL : "a duration such as 60s";
	case CIB_OPTION_SIGNED_DURATION:
		return cib_option_is_duration(magnitude) ? NULL : "a duration such as 60s";
	case CIB_OPTION_PERCENTAGE:
		return cib_option_is_number(value, "%") ? NULL : "a percentage such as 80%";
	case CIB_OPTION_TEXT:
	case CIB_OPTION_CHOICE: break;
	}
	return NULL;
}

/* Splits "a|b" into a list that ends with NULL. NULL is an empty list. */
static const char *const *cib_option_split(const char *choices, struct arena *arena)
{
	struct vec words = { 0 };
	for (char *rest = arena_strdup(arena, choices); rest != NULL;)
		VEC_PUSH(&words, const char *, strsep(&rest, "|"));
	VEC_PUSH(&words, const char *, NULL);
	return vec_give(&words, sizeof(const char *), arena);
}

/* Pacemaker ignores the case of a value. */
static bool cib_option_is_listed(const char *const *words, const char *value)
{
	while (*words != NULL && !value_same(*words, value))
		words++;
	return *words != NULL;
}

/* "a, b or c" */
static const char *cib_option_join(const char *const *words, struct arena *arena)
{
	struct name_list list = name_list_new(SIZE_MAX, " or ");
	for (size_t i = 0; words[i] != NULL; i++)
		name_list_add(&list, words[i]);
	return name_list_take(&list, arena);
}

const char *cib_option_expected(const struct cib_option *option, const char *value,
				struct arena *arena)
{
	if (option->type != CIB_OPTION_CHOICE)
		return cib_option_expected_form(option->type, value);
	const char *const *choices = cib_option_split(option->choices, arena);
	if (cib_option_is_listed(choices, value) ||
	    cib_option_is_listed(cib_option_split(option->old_choices, arena), value))
		return NULL;
	return cib_option_join(choices, arena);
}

bool cib_option_check(const struct cib_option *option, const char *name, const char *value,
		      struct error *err)
{
	struct arena *arena = arena_new();
	const char *expected = cib_option_expected(option, value, arena);
	const char *const *choices = cib_option_split(
		option->type == CIB_OPTION_BOOLEAN ? "true|false" : option->choices, arena);
	const char *nearest = text_nearest(value, choices);
	if (expected != NULL && nearest != NULL)
		error_set(err, "%s must be %s, not '%s'; did you mean %s?", name, expected, value,
			  nearest);
	else if (expected != NULL)
		error_set(err, "%s must be %s, not '%s'", name, expected, value);
	arena_free(arena);
	return expected == NULL;
}
