/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rereads the CIB whenever Pacemaker's status shows that the configuration has changed. */

#include "engine/cib_poller.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "model/cluster.h"
#include "model/pacemaker.h"

/* Makes a key of those parts of the status that change with the configuration. */
static void cib_poller_key(const struct pacemaker *status, char key[static CIB_KEY_SIZE])
{
	const struct pcmk_summary *s = &status->summary;
	snprintf(key, CIB_KEY_SIZE, "%s %s %s %s %d %d %d %d %zu", text_or(s->last_change.text, ""),
		 text_or(s->change_user, ""), text_or(s->change_client, ""),
		 text_or(s->change_origin, ""), s->nodes_configured, s->resources_configured,
		 s->resources_disabled, s->resources_blocked, status->ban_count);
}

void cib_poller_init(struct cib_poller *cib, const struct source *pacemaker,
		     struct query_scheduler *scheduler)
{
	if (cib->query.poller != NULL || pacemaker->kind == SOURCE_OFF)
		return;
	struct source source = source_for_tools(pacemaker);
	if (!source_is_live(pacemaker) && source_way(pacemaker) == SIZE_MAX &&
	    source.kind != SOURCE_CIB) {
		cib->reason = text_or(pacemaker->no_cib,
				      "a saved status does not contain the configuration");
		return;
	}
	source.section = SECTION_CIB;
	source.name = "cib";
	source.dialect = 0;
	query_add(scheduler, &cib->query, QUERY_CIB, NULL, NULL);
	query_set_source(&cib->query, &source, true);
}

void cib_poller_set_status(struct cib_poller *cib, const struct poller *status)
{
	if (cib->query.poller != NULL &&
	    poller_is_single(poller_get_source(status), &cib->query.scheduler->polling))
		cib->bringer = status;
}

void cib_poller_forget(struct cib_poller *cib)
{
	cib->key[0] = '\0';
}

static void cib_poller_refresh(void *asked)
{
	cib_poller_forget(asked);
}

/* The status dates changes to the second: see cib_poller.h. */
#define KEY_GRAIN_MS 1000

static void cib_poller_read(struct cib_poller *cib)
{
	query_want(&cib->query, 1);
	query_repeat(&cib->query, 0);
}

static void cib_poller_follow_once(struct cib_poller *cib, const struct snapshot *snapshot)
{
	/* Reads the CIB by itself if the status came without it: only crm_mon could read the status, or the helper is an older one. */
	if (cib->bringer != NULL && poller_section(cib->bringer) != NULL &&
	    poller_beside(cib->bringer) == NULL)
		cib->bringer = NULL;
	bool is_wanted = cib->bringer == NULL;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER &&
		    source->status.state == FETCH_FAILED && source->section == NULL)
			is_wanted = false;
	}
	query_want(&cib->query, is_wanted);
}

static void cib_poller_follow(void *asked, const struct snapshot *snapshot)
{
	struct cib_poller *cib = asked;
	char key[CIB_KEY_SIZE];
	if (cib->query.poller == NULL)
		return;
	if (cib->query.scheduler->polling.once) {
		cib_poller_follow_once(cib, snapshot);
		return;
	}
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!snapshot_source_has(source, SECTION_PACEMAKER) ||
		    source->status.state != FETCH_OK)
			continue;
		/* A status from crm_mon's helper lacks the time of the last change of the configuration. */
		const struct section *answer =
			source->section->beside != NULL ? source->section->whole : source->section;
		cib_poller_key(source->section->data.pacemaker, key);
		bool same = strcmp(key, cib->key) == 0;
		if (same && (answer->begun_mono_ms <= cib->followed_ms ||
			     cib->followed_ms >= cib->key_ms + KEY_GRAIN_MS))
			return;
		cib->followed_ms = answer->begun_mono_ms;
		if (!same)
			cib->key_ms = cib->followed_ms;
		memcpy(cib->key, key, sizeof(key));
		cib_poller_read(cib);
		return;
	}
}

static void cib_poller_joined(void *asked, const struct cluster *cluster)
{
	struct cib_poller *cib = asked;
	if (cib->query.poller == NULL || cib->query.scheduler->polling.once)
		return;
	/* Only the status part of the CIB explains these, and they appear without a change of the configuration: agents that cannot work on a
	 * node, and nodes to be fenced that are still online. */
	size_t untold = cluster->bars_of.used;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *node = cluster->nodes[i].pcmk;
		untold += pacemaker_node_is_unclean(node) && node->online == TRI_TRUE;
	}
	if (untold > cib->untold)
		cib_poller_read(cib);
	cib->untold = untold;
}

static void cib_poller_publish(void *asked, struct snapshot *snapshot)
{
	const struct cib_poller *cib = asked;
	/* A CIB that came without a readable status may be out of date: it is not used. */
	if (cib->bringer != NULL && poller_section(cib->bringer) != NULL &&
	    poller_beside(cib->bringer) != NULL) {
		snapshot->cib = section_ref(poller_beside(cib->bringer));
		snapshot->cib_status = *poller_status(cib->bringer);
	} else if (cib->query.poller != NULL) {
		const struct snapshot_source source = poller_source(cib->query.poller);
		snapshot->cib = source.section;
		snapshot->cib_status = source.status;
	} else if (cib->reason != NULL) {
		snprintf(snapshot->cib_status.reason, sizeof(snapshot->cib_status.reason), "%s",
			 cib->reason);
	}
}

const struct follow_up_kind cib_follow_up = {
	.publish = cib_poller_publish,
	.follow = cib_poller_follow,
	.joined = cib_poller_joined,
	.refresh = cib_poller_refresh,
};
