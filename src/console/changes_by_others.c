/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns when someone else has changed the CIB since the operator opened the current view. */

#include "console/changes_by_others.h"

#include <stdio.h>
#include <string.h>

#include "actions/text.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "console/display/display.h"
#include "engine/engine.h"
#include "model/cib.h"
#include "model/cluster.h"

/* The view is live, so by then the operator has been looking at the result. */
#define WARNING_MS (2 * CLOCK_MINUTE_MS)

static const struct cib *changes_by_others_cib(const struct cluster *cluster)
{
	return cluster_cib(cluster) == NULL || cluster->cib->epoch < 0 ? NULL : cluster->cib;
}

static void changes_by_others_remember(struct change_by_others *others, const struct cib *cib)
{
	others->known = true;
	others->admin_epoch = cib->admin_epoch;
	others->epoch = cib->epoch;
}

void change_by_others_open(struct change_by_others *others, const struct cluster *cluster)
{
	const struct cib *cib = changes_by_others_cib(cluster);
	*others = (struct change_by_others){ 0 };
	if (cib != NULL)
		changes_by_others_remember(others, cib);
}

/* Whether agents of applications made the change. Several may have written since the last reading, each once. */
static bool changes_by_others_is_by_agents(const struct change_by_others *others,
					   const struct cluster *cluster, const struct cib *cib)
{
	return cib->admin_epoch == others->admin_epoch && cib->epoch > others->epoch &&
	       cib->epoch - others->epoch <= (int64_t)cluster->application_count &&
	       cluster_is_agent(cluster, cib->update_user, cib->update_client);
}

/* Whether the controller made the change: it records the result of a start or a cleanup itself, which needs no warning. */
static bool changes_by_others_is_by_pacemaker(const struct cib *cib)
{
	return same_text(cib->update_user, "hacluster") &&
	       (cib->update_client == NULL ||
		text_is_choice("crmd|pacemaker-controld", cib->update_client));
}

void change_by_others_check(struct change_by_others *others, const struct cluster *cluster,
			    bool own)
{
	const struct cib *cib = changes_by_others_cib(cluster);
	if (cib == NULL)
		return;
	bool same = cib->admin_epoch == others->admin_epoch && cib->epoch == others->epoch;
	bool once = cib->admin_epoch == others->admin_epoch && cib->epoch == others->epoch + 1;
	if (others->known && !same && !own && !(once && changes_by_others_is_by_pacemaker(cib)) &&
	    !changes_by_others_is_by_agents(others, cluster, cib)) {
		char who[256];
		char when[128] = "";
		others->again = others->changed || !once;
		others->changed = true;
		if (cib->last_written.text != NULL)
			text_clean(cib->last_written.text, when, sizeof(when));
		snprintf(others->last, sizeof(others->last), "%s%s%s",
			 action_changed_by(cluster, who, sizeof(who)), when[0] == '\0' ? "" : ", ",
			 when);
	}
	changes_by_others_remember(others, cib);
}

char *change_by_others_text(const struct change_by_others *others, char *out, size_t size)
{
	out[0] = '\0';
	if (others->changed)
		snprintf(out, size, "The cluster was changed since you opened this view%s: %s",
			 others->again ? ", most recently" : "", others->last);
	return out;
}

/* Changes during a step of this console, or in the first configuration that was read after it, count as its own: a CIB names only its last
 * author. */
void changes_by_others_check(struct changes_by_others *seen, struct display *display,
			     const struct world *world, unsigned opened,
			     const struct engine *acting)
{
	bool same = seen->clusters.count == world->count && seen->listing == world->listing;
	bool anew = !same || opened != seen->opened || world->current != seen->opened_cluster;
	while (seen->clusters.count < world->count)
		vec_add(&seen->clusters, sizeof(struct change_by_others));
	seen->clusters.count = world->count;
	seen->listing = world->listing;
	seen->opened = opened;
	seen->opened_cluster = world->current;
	struct change_by_others *others = seen->clusters.items;
	for (size_t i = 0; i < world->count; i++) {
		const struct engine *engine = display_engine(display, i);
		const struct cluster *cluster = engine_cluster(engine);
		bool own = seen->changed == engine;
		const struct change_by_others before = others[i];
		if (anew)
			change_by_others_open(&others[i], world->clusters[i].cluster);
		/* A change that arrives together with the view was not on the screen before. */
		if (anew && same && before.known) {
			others[i].admin_epoch = before.admin_epoch;
			others[i].epoch = before.epoch;
		}
		/* The changes of a step are checked when it has ended. */
		if (cluster_cib(cluster) == NULL || engine == acting)
			continue;
		change_by_others_check(&others[i], cluster, own);
		if (others[i].changed &&
		    (anew || !before.changed || strcmp(others[i].last, before.last) != 0))
			others[i].noticed_ms = clock_mono_ms();
		else if (clock_mono_ms() - others[i].noticed_ms > WARNING_MS)
			others[i].changed = false;
		if (own && cluster->snapshot->cib->begun_mono_ms >= seen->changed_ms)
			seen->changed = NULL;
	}
}

void changes_by_others_note_own(struct changes_by_others *seen, const struct engine *engine)
{
	seen->changed = engine;
	seen->changed_ms = clock_mono_ms();
}

void changes_by_others_dismiss(struct changes_by_others *seen, struct display *display,
			       const struct engine *engine)
{
	struct change_by_others *others = seen->clusters.items;
	for (size_t i = 0; i < seen->clusters.count; i++) {
		if (display_engine(display, i) == engine)
			others[i].changed = false;
	}
}

char *changes_by_others_text(const struct changes_by_others *seen, struct display *display,
			     const struct engine *engine, char *out, size_t size)
{
	const struct change_by_others *others = seen->clusters.items;
	out[0] = '\0';
	for (size_t i = 0; i < seen->clusters.count; i++) {
		if (display_engine(display, i) == engine)
			return change_by_others_text(&others[i], out, size);
	}
	return out;
}
