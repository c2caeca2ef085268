/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/cib_option.h"

#include <string.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/text.h"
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

const char *cib_option_earlier(const char *name)
{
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
	for (size_t i = 0; i < ARRAY_SIZE(renamed); i++) {
		if (strcmp(renamed[i].name, name) == 0)
			return renamed[i].earlier;
	}
	return NULL;
}

/* An option that is set only by its earlier name keeps that name. */
static const char *cib_option_name_in(const struct cib *cib, const char *name)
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
	return earlier == NULL ? name : earlier;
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

static bool cib_option_is_score(const char *value)
{
	int64_t number;
	const char *magnitude = value + (value[0] == '+' || value[0] == '-');
	return value_same(magnitude, "INFINITY") || num_i64(magnitude, 0, INT64_MAX, &number);
}

static bool cib_option_is_target_role(const char *value)
{
	enum pcmk_role role = value_role(value);
	return role == PCMK_ROLE_STARTED || role == PCMK_ROLE_STOPPED ||
	       role == PCMK_ROLE_PROMOTED || role == PCMK_ROLE_UNPROMOTED;
}

const char *cib_option_check_meta(const char *name, const char *value)
{
	static const char booleans[] =
		"allow-migrate allow-unhealthy-nodes collocated critical globally-unique "
		"interleave is-managed maintenance notify ordered promotable remote-allow-migrate";
	static const char scores[] =
		"migration-threshold priority resource-stickiness clone-max clone-min "
		"clone-node-max master-max master-node-max promoted-max promoted-node-max";
	if (text_has_word(booleans, name) && value_tri(value) == TRI_UNKNOWN)
		return "true or false";
	if (text_has_word(scores, name) && !cib_option_is_score(value))
		return "an integer or INFINITY";
	if (strcmp(name, "target-role") == 0 && !cib_option_is_target_role(value))
		return "Started, Stopped, Promoted or Unpromoted";
	if (strcmp(name, "failure-timeout") == 0 && value[0] != 'P' && value_ms(value, -1) < 0)
		return "a duration such as 60s";
	return NULL;
}
