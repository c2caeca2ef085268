/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the resource that runs each listening daemon. The daemons are few and the resources many,
 * so the daemons are indexed by each name and path that a resource may know them by, and the
 * resources are walked once. */

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/inventory/links.h"
#include "model/join/steps.h"
#include "model/profile.h"
#include "model/profile_names.h"
#include "model/units/managed.h"
#include "model/units/services.h"

/* From weakest to strongest. */
enum evidence {
	EVIDENCE_NONE = 0,
	EVIDENCE_NAME, /* the only inference */
	EVIDENCE_SHARED_UNIT, /* a unit that also runs other things */
	EVIDENCE_FILE, /* which two resources can share */
	EVIDENCE_PID_FILE,
	EVIDENCE_UNIT, /* or container */
	EVIDENCE_ENVIRONMENT,
};

struct owner_key {
	size_t owner; /* index into join.owners */
	enum evidence evidence; /* if a resource has this key as its type or as a parameter */
	uint32_t next; /* with the same text, plus 1; 0: none */
};

/* One form for "web" and "web.service", and for "/run/web" and "/var/run/web/". */
static const char *owners_normalize(const char *text, size_t len, char key[static NAMES_MAX])
{
	len = MIN(len, NAMES_MAX - 1);
	memcpy(key, text, len);
	key[len] = '\0';
	char *dot = strrchr(key, '.');
	if (same_text(dot, ".service"))
		*dot = '\0';
	else if (len > 0 && key[len - 1] == '/')
		key[len - 1] = '\0';
	return text_has_prefix(key, "/var/run/") ? key + strlen("/var") : key;
}

/* Indexes the owner at the cursor by a prefix of a text. */
static void owners_index_prefix(struct cluster_join *join, const char *text, size_t len,
				enum evidence evidence)
{
	char buffer[NAMES_MAX];
	const char *key = arena_strdup(join->scratch, owners_normalize(text, len, buffer));
	if (*key == '\0')
		return;
	const uint32_t next = join_link(&join->owner_texts, key, join->owner_keys.count);
	VEC_ADD(&join->owner_keys, struct owner_key, join->cursor, evidence, next);
}

static void owners_index_text(struct cluster_join *join, const char *text, enum evidence evidence)
{
	if (text != NULL)
		owners_index_prefix(join, text, strlen(text), evidence);
}

/* What identifies an agent's daemon after it has wiped its environment. */
static void owners_index_traces(struct cluster_join *join, const struct network_daemon *daemon)
{
	for (size_t i = 0; i < daemon->pid_files.count; i++) {
		const char *file = daemon->pid_files.items[i];
		const char *slash = text_or(strrchr(file, '/'), file);
		owners_index_text(join, file, EVIDENCE_PID_FILE);
		if (slash != file + strlen("/run"))
			owners_index_prefix(join, file, (size_t)(slash - file), EVIDENCE_FILE);
	}
	for (size_t i = 0; daemon->container == NULL && i < daemon->configs.count; i++)
		owners_index_text(join, daemon->configs.items[i], EVIDENCE_FILE);
	owners_index_text(join, daemon->directory, EVIDENCE_FILE);
	if (!daemon->is_clustered)
		return;
	const struct profile *profile = profile_of_program(daemon->program);
	if (profile == NULL)
		profile = profile_of_unit(daemon->program);
	owners_index_text(join, daemon->program, EVIDENCE_NAME);
	owners_index_text(join, profile == NULL ? NULL : profile->name, EVIDENCE_NAME);
}

static void owners_index_daemon(struct cluster_join *join, const struct network_daemon *daemon)
{
	const struct profile *profile = profile_of_unit(daemon->unit);
	const char *container = text_or(daemon->container, "");
	owners_index_text(join, daemon->resource, EVIDENCE_NONE);
	owners_index_text(join, daemon->unit, EVIDENCE_NONE);
	for (size_t i = 0; i < daemon->aliases.count; i++)
		owners_index_text(join, daemon->aliases.items[i], EVIDENCE_NONE);
	owners_index_text(join, profile == NULL ? NULL : profile->name, EVIDENCE_NONE);
	owners_index_text(join, container, EVIDENCE_NONE);
	/* Compose and unique clones append to a name. */
	for (const char *at = container; (at = strpbrk(at, "-_")) != NULL; at++)
		owners_index_prefix(join, container, (size_t)(at - container), EVIDENCE_NONE);
	if (daemon->resource == NULL &&
	    (daemon->unit == NULL || daemon->shared_unit != SHARED_UNIT_NONE ||
	     daemon->is_clustered))
		owners_index_traces(join, daemon);
}

bool join_owners_index(struct cluster_join *join)
{
	const struct join_owner *owners = join->owners.items;
	const size_t count = join->cluster->resource_count == 0 ? 0 : join->owners.count;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < count; n++, join->cursor++)
		owners_index_daemon(join, owners[join->cursor].owner->daemon);
	return join->cursor < count;
}

static enum evidence owners_weigh(const struct cluster_resource *r, const struct link_owner *owner)
{
	const struct network_daemon *daemon = owner->daemon;
	if (daemon->resource != NULL && name_is_of(r->pcmk->id, daemon->resource))
		return EVIDENCE_ENVIRONMENT;
	const struct node_service service = {
		.found = owner->state == LISTENER_RUNNING ? SERVICE_LISTENS : SERVICE_NOTED,
		.unit = daemon->unit,
		.aliases = { daemon->aliases.items, daemon->aliases.count },
		.container = daemon->container,
	};
	const enum basis basis = managed_by(r, &service, owner->host->name);
	if (basis != BASIS_OBSERVED)
		return basis == BASIS_INFERRED ? EVIDENCE_NAME : EVIDENCE_NONE;
	const bool is_by_unit = !text_has_prefix(text_or(r->pcmk->agent, ""), "ocf:");
	return is_by_unit && daemon->shared_unit != SHARED_UNIT_NONE ? EVIDENCE_SHARED_UNIT
								     : EVIDENCE_UNIT;
}

static void owners_offer(const struct cluster *c, struct join_owner *best, size_t leaf,
			 enum evidence evidence)
{
	struct link_owner *owner = best->owner;
	const struct cluster_resource *r = &c->resources[leaf];
	if (owner->host->node == CLUSTER_NONE)
		return;
	const bool is_here = bundle_is_on(c, r->pcmk, owner->host->name);
	const enum evidence direct = owners_weigh(r, owner);
	evidence = MAX(evidence, direct);
	/* Of a clone that is not here, a stopped instance is the one that is missing. */
	const int score = 4 * (int)evidence + 2 * is_here + (r->pcmk->node_count == 0);
	if (evidence == EVIDENCE_NONE || score < best->score)
		return;
	if (score > best->score) {
		best->score = score;
		owner->leaf = leaf;
		owner->is_leaf_inferred = evidence == EVIDENCE_NAME;
		owner->is_ambiguous = false;
	} else if (!owner->is_ambiguous && c->resources[owner->leaf].head != r->head &&
		   pcmk_unit(c->pacemaker, owner->leaf) != pcmk_unit(c->pacemaker, leaf)) {
		owner->leaf = CLUSTER_NONE;
		owner->is_leaf_inferred = false;
		owner->is_ambiguous = true;
	}
}

/* Offers all instances of a resource to the daemons with this key, which itself proves at most
 * `limit`. */
static void owners_look_up(struct cluster_join *join, size_t head, const char *text,
			   enum evidence limit)
{
	const struct owner_key *keys = join->owner_keys.items;
	struct join_owner *owners = join->owners.items;
	char key[NAMES_MAX];
	for (size_t at = map_get(&join->owner_texts, owners_normalize(text, strlen(text), key));
	     at != MAP_NONE; at = (size_t)keys[at].next - 1) {
		for (size_t leaf = head; leaf != JOIN_NONE; leaf = join->resource_next[leaf])
			owners_offer(join->cluster, &owners[keys[at].owner], leaf,
				     MIN(keys[at].evidence, limit));
	}
}

static void owners_look_up_parameter(struct cluster_join *join, size_t head,
				     const struct cib_pair *pair)
{
	char buffer[NAMES_MAX];
	/* A Filesystem or an export has the daemon's directory, but does not run it. */
	if (pair->value == NULL || same_text(pair->name, "directory"))
		return;
	const char *value = owners_normalize(pair->value, strlen(pair->value), buffer);
	owners_look_up(join, head, value, EVIDENCE_PID_FILE);
	if (value[0] == '/')
		owners_look_up(join, head, strrchr(value, '/') + 1, EVIDENCE_NAME);
}

static void owners_match_resource(struct cluster_join *join, size_t head)
{
	const struct cluster_resource *r = &join->resources[head];
	const char *colon = strrchr(text_or(r->pcmk->agent, ""), ':');
	char id[NAMES_MAX];
	if (r->pcmk->id == NULL || colon == NULL)
		return;
	const struct profile *profile = join_agent(join, r->pcmk->agent).profile;
	const char *container = profile_names_started_container(colon + 1);
	owners_look_up(join, head, owners_normalize(r->pcmk->id, name_base_len(r->pcmk->id), id),
		       EVIDENCE_NONE);
	owners_look_up(join, head, colon + 1, EVIDENCE_NAME);
	if (container != colon + 1)
		owners_look_up(join, head, container, EVIDENCE_NONE);
	if (profile != NULL)
		owners_look_up(join, head, profile->name, EVIDENCE_NAME);
	for (size_t i = 0; r->cib != NULL && i < r->cib->parameters.count; i++)
		owners_look_up_parameter(join, head, &r->cib->parameters.items[i]);
}

bool join_owners(struct cluster_join *join)
{
	const size_t count = join->owner_keys.count == 0 ? 0 : join->cluster->resource_count;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < count; n++) {
		const size_t i = join->cursor++;
		if (join->resources[i].head == i && pcmk_is_leaf(join->resources[i].pcmk))
			owners_match_resource(join, i);
	}
	return join->cursor < count;
}
