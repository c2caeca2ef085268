/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plans stopping, starting and managing a whole group, clone or bundle, including members that
 * override its meta attributes. */

#include "actions/commands/top_level.h"

#include <string.h>
#include <strings.h>

#include "actions/commands/lookup.h"
#include "actions/commands/resource_meta.h"
#include "actions/commands/settings.h"
#include "base/attr.h"
#include "model/pacemaker.h"

#define TARGET_ROLE "target-role"
#define IS_MANAGED  "is-managed"
#define MAINTENANCE "maintenance"

static bool top_level_is_stopped_role(const char *role)
{
	return value_role(role) == PCMK_ROLE_STOPPED;
}

/* Whether a target role of its own would keep a member of `whole` running. */
static bool top_level_has_own_role(const struct cib *cib, const struct cib_resource *r,
				   const struct cib_resource *whole)
{
	const char *role = resource_meta_own(cib, r, TARGET_ROLE);
	return role != NULL && !top_level_is_stopped_role(role) &&
	       resource_meta_decides(cib, r, whole);
}

/* Returns the next member after `at` with such a target role. A bundle has none: its containers stop the resources in
 * them. */
static const struct cib_resource *top_level_next_with_role(const struct cib *cib,
							   const struct cib_resource *whole,
							   const struct cib_resource *at)
{
	if (whole == NULL || whole->kind == CIB_BUNDLE)
		return NULL;
	do
		at = resource_meta_next_member(cib, whole, at);
	while (at != NULL && !top_level_has_own_role(cib, at, whole));
	return at;
}

bool top_level_can_stop(const struct cluster *cluster, const char *id)
{
	const struct cib_resource *whole = lookup_cib(cluster, id);
	return !top_level_is_stopped_role(own_meta(cluster, id, TARGET_ROLE)) ||
	       top_level_next_with_role(cluster->cib, whole, whole) != NULL;
}

size_t top_level_stop(const struct command_input *input, struct plan *plan, const char *id)
{
	const struct cib *cib = input->cluster->cib;
	const struct cib_resource *whole = lookup_cib(input->cluster, id);
	size_t before = plan->steps.count;
	if (!top_level_is_stopped_role(own_meta(input->cluster, id, TARGET_ROLE)))
		set_meta(input, plan, arena_printf(plan->arena, "stop %s", id), id, TARGET_ROLE,
			 "Stopped");
	for (const struct cib_resource *r = whole;
	     (r = top_level_next_with_role(cib, whole, r)) != NULL;)
		set_meta(input, plan,
			 arena_printf(plan->arena, "also stop %s, which has its own target-role",
				      r->id),
			 r->id, TARGET_ROLE, "Stopped");
	return plan->steps.count - before;
}

/* The target role that a resource had before a stop in the journal; `*known` is false if there was no stop. */
static const char *top_level_earlier_role(const struct command_input *input, const char *id,
					  bool *known)
{
	const char *role = NULL;
	*known = false;
	for (size_t i = 0; i < input->stopped_count; i++) {
		const struct step_change *undo = &input->stopped[i].change;
		if (step_change_is(undo, CHANGE_META, id, TARGET_ROLE) &&
		    !top_level_is_stopped_role(undo->value)) {
			role = undo->value;
			*known = true;
		}
	}
	return role;
}

/* Deletes the resource's target role, or restores the earlier one. `contradicts`: an inherited value would keep it
 * stopped, so it needs one of its own. */
static void top_level_allow_start(const struct command_input *input, struct plan *plan,
				  const char *id, bool contradicts)
{
	bool known;
	const char *role = top_level_earlier_role(input, id, &known);
	if (role == NULL && contradicts)
		role = "Started";
	const char *text =
		role == NULL || strcasecmp(role, "Started") == 0
			? arena_printf(plan->arena, "allow %s to run", id)
			: arena_printf(plan->arena, "allow %s to run as %s again", id, role);
	set_meta(input, plan, text, id, TARGET_ROLE, role);
}

void top_level_start(const struct command_input *input, struct plan *plan, const char *id)
{
	const struct cluster *cluster = input->cluster;
	const struct cib_resource *whole = lookup_cib(cluster, id);
	const char *own = own_meta(cluster, id, TARGET_ROLE);
	if (whole == NULL) {
		top_level_allow_start(input, plan, id, cluster->cib != NULL);
		return;
	}
	if (top_level_is_stopped_role(cib_value(&whole->meta, TARGET_ROLE)))
		top_level_allow_start(input, plan, id,
				      own == NULL || top_level_is_stopped_role(meta_around(
							     cluster, id, TARGET_ROLE)));
	for (const struct cib_resource *r = resource_meta_next_member(cluster->cib, whole, whole);
	     r != NULL; r = resource_meta_next_member(cluster->cib, whole, r)) {
		bool known = false;
		if (!top_level_is_stopped_role(resource_meta_own(cluster->cib, r, TARGET_ROLE)))
			continue;
		if (own_meta(cluster, r->id, TARGET_ROLE) != NULL)
			top_level_earlier_role(input, r->id, &known);
		if (known || resource_meta_decides(cluster->cib, r, whole))
			top_level_allow_start(input, plan, r->id,
					      top_level_is_stopped_role(resource_meta_of_template(
						      cluster->cib, r, TARGET_ROLE)));
		else
			plan_note_add(plan, "%s stays stopped: it has its own target-role", r->id);
	}
}

bool top_level_is_set_unmanaged(const struct cluster *cluster, const char *id)
{
	const struct cib_resource *whole = lookup_cib(cluster, id);
	if (whole == NULL)
		return cluster->cib == NULL;
	const char *managed = cib_value(&whole->meta, IS_MANAGED);
	bool alone =
		pacemaker_value_is_off(managed) || value_true(cib_value(&whole->meta, MAINTENANCE));
	for (const struct cib_resource *r = whole; r != NULL && !alone;
	     r = resource_meta_next_member(cluster->cib, whole, r)) {
		const char *own = resource_meta_own(cluster->cib, r, IS_MANAGED);
		alone = pacemaker_value_is_off(own) ||
			value_true(resource_meta_own(cluster->cib, r, MAINTENANCE));
	}
	return alone;
}

static void top_level_manage_one(const struct command_input *input, struct plan *plan,
				 const struct cib_resource *r, bool outermost)
{
	const struct cib *cib = input->cluster->cib;
	const char *text = arena_printf(plan->arena, "manage %s", r->id);
	const char *managed =
		outermost ? cib_value(&r->meta, IS_MANAGED) : resource_meta_own(cib, r, IS_MANAGED);
	const char *alone = outermost ? cib_value(&r->meta, MAINTENANCE)
				      : resource_meta_own(cib, r, MAINTENANCE);
	/* The values that apply when its own are deleted. */
	const char *rest = outermost ? cib_meta_around(cib, r, IS_MANAGED)
				     : resource_meta_of_template(cib, r, IS_MANAGED);
	const char *rest_alone = outermost ? cib_meta_around(cib, r, MAINTENANCE)
					   : resource_meta_of_template(cib, r, MAINTENANCE);
	if (pacemaker_value_is_off(managed))
		set_meta(input, plan, text, r->id, IS_MANAGED, rest == NULL ? NULL : "true");
	if (value_true(alone))
		set_meta(input, plan, text, r->id, MAINTENANCE,
			 value_true(rest_alone) ? "false" : NULL);
}

void top_level_manage(const struct command_input *input, struct plan *plan, const char *id,
		      bool managed)
{
	const struct cib *cib = input->cluster->cib;
	const struct cib_resource *whole = lookup_cib(input->cluster, id);
	size_t before = plan->steps.count;
	if (!managed)
		set_meta(input, plan, arena_printf(plan->arena, "unmanage %s", id), id, IS_MANAGED,
			 "false");
	for (const struct cib_resource *r = whole; r != NULL;
	     r = resource_meta_next_member(cib, whole, r)) {
		if (managed)
			top_level_manage_one(input, plan, r, r == whole);
		else if (r != whole && value_true(resource_meta_own(cib, r, IS_MANAGED)))
			set_meta(input, plan, arena_printf(plan->arena, "unmanage %s", r->id),
				 r->id, IS_MANAGED, "false");
	}
	if (plan->steps.count == before)
		set_meta(input, plan, arena_printf(plan->arena, "manage %s", id), id, IS_MANAGED,
			 "true");
}

void top_level_maintain(const struct command_input *input, struct plan *plan, const char *id,
			bool on)
{
	const struct cib *cib = input->cluster->cib;
	const struct cib_resource *whole = lookup_cib(input->cluster, id);
	for (const struct cib_resource *r = whole; r != NULL;
	     r = resource_meta_next_member(cib, whole, r)) {
		const char *now = r == whole ? cib_value(&r->meta, MAINTENANCE)
					     : resource_meta_own(cib, r, MAINTENANCE);
		if (value_true(now) == on || (r != whole && now == NULL))
			continue;
		/* The value that applies when its own is deleted. */
		const char *rest = r == whole ? cib_meta_around(cib, r, MAINTENANCE)
					      : resource_meta_of_template(cib, r, MAINTENANCE);
		const char *off = value_true(rest) ? "false" : NULL;
		set_meta(input, plan,
			 arena_printf(plan->arena,
				      on ? "put %s in maintenance" : "take %s out of maintenance",
				      r->id),
			 r->id, MAINTENANCE, on ? "true" : off);
	}
}

void top_level_undo_settings(struct plan *plan, size_t first, size_t count, const char *id)
{
	for (size_t i = first + count; i-- > first;) {
		/* A copy, because adding a step may move the others. */
		const struct step undo = plan_step(plan, i)->undo[0];
		plan_add_steps(plan, &undo, 1);
		struct step *step = vec_last(&plan->steps, sizeof(*step));
		if (i == first)
			step->text = arena_printf(plan->arena, "allow %s to run again", id);
		step->undo_reason = NULL;
	}
}
