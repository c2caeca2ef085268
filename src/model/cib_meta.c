/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/cib_meta.h"

#include <string.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "model/tri.h"

const char *const cib_meta_names[] = { "allow-migrate",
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

bool cib_meta_is_known(const char *name)
{
	return text_is_among(cib_meta_names, ARRAY_SIZE(cib_meta_names) - 1, name);
}

static bool cib_meta_is_score(const char *value)
{
	int64_t number;
	const char *magnitude = value + (value[0] == '+' || value[0] == '-');
	return value_same(magnitude, "INFINITY") || num_i64(magnitude, 0, INT64_MAX, &number);
}

static bool cib_meta_is_target_role(const char *value)
{
	enum pcmk_role role = value_role(value);
	return role == PCMK_ROLE_STARTED || role == PCMK_ROLE_STOPPED ||
	       role == PCMK_ROLE_PROMOTED || role == PCMK_ROLE_UNPROMOTED;
}

const char *cib_meta_check_value(const char *name, const char *value)
{
	static const char booleans[] =
		"allow-migrate allow-unhealthy-nodes collocated critical globally-unique "
		"interleave is-managed maintenance notify ordered promotable remote-allow-migrate";
	static const char scores[] =
		"migration-threshold priority resource-stickiness clone-max clone-min "
		"clone-node-max master-max master-node-max promoted-max promoted-node-max";
	if (text_has_word(booleans, name) && value_tri(value) == TRI_UNKNOWN)
		return "true or false";
	if (text_has_word(scores, name) && !cib_meta_is_score(value))
		return "an integer or INFINITY";
	if (strcmp(name, "target-role") == 0 && !cib_meta_is_target_role(value))
		return "Started, Stopped, Promoted or Unpromoted";
	if (strcmp(name, "failure-timeout") == 0 && value[0] != 'P' && value_ms(value, -1) < 0)
		return "a duration such as 60s";
	return NULL;
}
