/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps for a backend whose health check selects a role, such as the primary. They use the
 * application's own tools, because holter does not fail it over. */

#include "model/roles.h"
#include "model/network/managers.h"

#include "diagnosis/remedy/finder.h"
#include "model/network/manager_steps.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/units/services.h"

static void roles_put_manager_starts(struct remedy_finder *f, const struct cluster_service *s)
{
	const struct network *network = network_of(f->cluster);
	const char *name = roles_manager(s)->name;
	for (size_t i = 0; i < network->host_count; i++) {
		const char *host = network->hosts[i].name;
		const struct network_listener *unit = managers_find_unit(s, &network->hosts[i]);
		if (unit == NULL || unit->state < LISTENER_STOPPED)
			continue;
		struct remedy_step *step = remedy_do(f, DO_UNIT_START, host, unit->name);
		step->text = remedy_text(f, "start %s on %s", name, host);
		step->node = host;
		step->unit = unit->name;
		step->risk = REMEDY_RISK_STOPS;
		step->overrules = unit->state == LISTENER_STOPPED;
	}
	remedy_put(f, remedy_wait(GOAL_PROBLEM_GONE, NULL,
				  remedy_text(f, "wait for %s to promote a replica", name)));
}

bool remedy_put_role_repairs(struct remedy_finder *f, const struct cluster_service *s)
{
	if (!roles_are_known(s) || s->resource != CLUSTER_NONE)
		return false;
	const struct remedy_step *status = manager_steps_status(f->cluster, s, f->arena);
	if (status != NULL)
		remedy_put(f, *status);
	if (!service_lacks_primary(f->cluster, s))
		return false;
	if (managers_count(f->cluster, s).known > 0)
		roles_put_manager_starts(f, s);
	manager_steps_add_promotion(f->cluster, s, &f->problem->steps, f->arena);
	return true;
}
