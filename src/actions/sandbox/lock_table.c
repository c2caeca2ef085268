/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns when an action would lose SAP's lock table. The central services (ASCS, SCS) keep it in
 * memory, and read it from the enqueue replication server (ERS) when they start on another node. If
 * the ERS has stopped by then, the locks are lost. */

#include <string.h>
#include <strings.h>

#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/profile_agents.h"
#include "model/profile_names.h"

/* "NWP_ERS10_sapers" is system, instance and host. NULL: no instance of SAP. */
static const char *lock_table_instance_name(const struct cib_resource *r)
{
	return r->kind == CIB_PRIMITIVE && profile_agents_has(r->type, AGENT_SAP_INSTANCE)
		       ? cib_value(&r->parameters, "InstanceName")
		       : NULL;
}

static bool lock_table_is_replication(const struct cib_resource *r, const char *instance)
{
	return value_true(cib_value(&r->parameters, "IS_ERS")) ||
	       profile_names_is_sap_replication(instance);
}

static bool lock_table_is_same_system(const char *a, const char *b)
{
	size_t len = strcspn(a, "_");
	return len == strcspn(b, "_") && memcmp(a, b, len) == 0;
}

/* Whether the preview starts a resource, or stops it. */
static bool lock_table_is_changed(const struct preview *preview, const char *id, bool start)
{
	for (size_t i = 0; i < preview->changes.count; i++) {
		const struct simulated_action *a = &preview_change_at(preview, i)->action;
		const char *node = start ? a->to : a->from;
		bool moves = a->action != NULL && !text_is_choice("promote|demote", a->action);
		if (same_text(a->resource, id) && node != NULL && moves && !a->blocked)
			return true;
	}
	return false;
}

/* Whether `id` is that of a resource or of one that contains it. */
static bool lock_table_contains(const struct cib *cib, const struct cib_resource *r, const char *id)
{
	for (int32_t up = (int32_t)(r - cib->resources); up >= 0; up = cib->resources[up].parent) {
		if (same_text(cib->resources[up].id, id))
			return true;
	}
	return false;
}

/* Whether a constraint lets `replication` stop only after `central` has started. */
static bool lock_table_is_ordered(const struct cib *cib, const struct cib_resource *replication,
				  const struct cib_resource *central)
{
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		bool starts = c->role == NULL || strcasecmp(c->role, "start") == 0;
		if (c->kind == CIB_ORDER && starts && c->with_role != NULL &&
		    strcasecmp(c->with_role, "stop") == 0 &&
		    lock_table_contains(cib, central, c->resource) &&
		    lock_table_contains(cib, replication, c->with))
			return true;
	}
	return false;
}

static void lock_table_judge_system(struct preview *preview, const struct cib *cib,
				    const struct cib_resource *replication, const char *instance)
{
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *central = &cib->resources[i];
		const char *other = lock_table_instance_name(central);
		if (other == NULL || !profile_names_is_sap_central(other) ||
		    !lock_table_is_same_system(instance, other) ||
		    !lock_table_is_changed(preview, central->id, true) ||
		    lock_table_is_ordered(cib, replication, central))
			continue;
		VEC_PUSH(&preview->warnings, const char *,
			 arena_printf(preview->arena,
				      "SAP enqueue locks are lost: %s stops before %s has started",
				      replication->id, central->id));
	}
}

void lock_table_judge(struct preview *preview, const struct cluster *cluster)
{
	const struct cib *cib = cluster->cib;
	for (size_t i = 0; cib != NULL && i < cib->resource_count; i++) {
		const struct cib_resource *r = &cib->resources[i];
		const char *instance = lock_table_instance_name(r);
		if (instance != NULL && lock_table_is_replication(r, instance) &&
		    lock_table_is_changed(preview, r->id, false))
			lock_table_judge_system(preview, cib, r, instance);
	}
}
