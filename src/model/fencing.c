/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Works out whether a node could be fenced right now, and if not, why. */

#include "model/fencing.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"
#include "model/profile_agents.h"
#include "model/topology.h"

struct fencing fencing_find(const struct cluster *cluster, const struct cib *cib,
			    struct arena *arena)
{
	struct fencing fencing = {
		.cluster = cluster,
		.cib = cib,
		.devices = arena_array(arena, cluster->fencing_count, sizeof(*fencing.devices)),
		.count = cluster->fencing_count,
		.arena = arena,
	};
	for (size_t i = 0; i < fencing.count; i++) {
		size_t resource = cluster->fencing[i];
		fencing.devices[i] = (struct fencing_device){
			.cib = cluster->resources[resource].cib,
			.resource = resource,
		};
	}
	return fencing;
}

struct fencing fencing_find_configured(const struct cluster *cluster, struct arena *arena)
{
	const struct cib *cib = cluster->cib;
	struct fencing fencing = {
		.cluster = cluster, .cib = cib, .arena = arena, .ignores_state = true
	};
	struct vec devices = { 0 };
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *r = &cib->resources[i];
		if (cib_is_fencing(r))
			VEC_ADD(&devices, struct fencing_device, r,
				cluster_resource_first(cluster, r->id));
	}
	fencing.count = devices.count;
	fencing.devices = vec_give(&devices, sizeof(struct fencing_device), arena);
	return fencing;
}

/* Without a status, only the constraints that name both the device and the node are evaluated. */
static const struct pcmk_ban *fencing_find_plain_ban(const struct fencing *fencing,
						     const char *device, const char *node)
{
	for (size_t i = 0; i < fencing->cib->constraint_count; i++) {
		const struct cib_constraint *c = &fencing->cib->constraints[i];
		const struct pcmk_ban ban = { .id = c->id, .resource = device, .node = node };
		if (c->kind == CIB_LOCATION && c->rule_count == 0 &&
		    same_text(c->resource, device) && value_same(c->node, node) &&
		    value_score(c->score) < 0)
			return arena_copy(fencing->arena, &ban, 1, sizeof(ban));
	}
	return NULL;
}

/* Any negative score keeps a node from using a device. */
static const struct pcmk_ban *fencing_find_ban(const struct pacemaker *p, const char *device,
					       const char *node)
{
	for (size_t b = 0; b < p->ban_count; b++) {
		const struct pcmk_ban *ban = &p->bans[b];
		if (same_text(ban->node, node) && same_text(ban->resource, device))
			return ban;
	}
	return NULL;
}

/* Whether a device has failed so often on a node that Pacemaker no longer starts it there. The fencer ignores
 * failures and still uses it. */
static bool fencing_has_failed_on(const struct cluster_resource *device, const char *node)
{
	for (size_t i = 0; i < device->fail_count_count; i++) {
		const struct pcmk_history *h = device->fail_counts[i];
		if (same_text(h->node, node) && pcmk_is_given_up(h))
			return true;
	}
	return false;
}

/* Whether Pacemaker reports that SBD does not run. False if it reports nothing. */
static bool fencing_lacks_sbd(const struct cib *cib)
{
	return pacemaker_value_is_off(cib_property(cib, "have-watchdog"));
}

static bool fencing_is_sbd(const struct cib_resource *device)
{
	return device != NULL && profile_agents_has(device->type, AGENT_SBD);
}

/* In an opt-in cluster a node can use only the devices that a constraint allows there. Constraints with a rule or a
 * pattern are not evaluated, and count as allowing it. */
static bool fencing_is_allowed_on(const struct cluster *cluster, const struct cib_resource *device,
				  const char *node)
{
	const struct cib *cib = cluster->cib;
	if (cib == NULL || device == NULL || cluster->has_patterns ||
	    cluster->pacemaker->summary.symmetric != TRI_FALSE)
		return true;
	for (const struct cib_resource *r = device; r != NULL; r = cib_parent(cib, r)) {
		size_t i = map_get(&cluster->claims_of, r->id);
		for (; i != MAP_NONE; i = (size_t)cluster->claims[i].next - 1) {
			const struct cib_constraint *c = cluster->claims[i].constraint;
			if (c->kind == CIB_LOCATION &&
			    (c->node == NULL || (strcasecmp(c->node, node) == 0 &&
						 (c->score == NULL || c->score[0] != '-'))))
				return true;
		}
	}
	return false;
}

/* Why no node can use a device. */
static enum fencing_obstacle fencing_useless(const struct cluster *cluster,
					     const struct fencing_device *device)
{
	const struct cib_resource *cib = device->cib;
	if (cib != NULL && profile_agents_has(cib->type, AGENT_AWAITS_DUMP))
		return FENCING_AWAITS_DUMP;
	if (device->resource != CLUSTER_NONE
		    ? pcmk_is_kept_stopped(cluster->pacemaker, device->resource)
		    : value_role(cib_meta(cib, "target-role")) == PCMK_ROLE_STOPPED)
		return FENCING_DISABLED;
	if (fencing_is_sbd(cib) && fencing_lacks_sbd(cluster->cib))
		return FENCING_NO_SBD;
	return FENCING_NO_OBSTACLE;
}

/* The name of the node with this index if it could run a device, else NULL. */
static const char *fencing_user(const struct fencing *fencing, size_t i)
{
	if (fencing->ignores_state) {
		const struct cib_node *node = &fencing->cib->nodes[i];
		return text_is_choice("member|normal", text_or(node->type, "member")) ? node->name
										      : NULL;
	}
	const struct cluster_node *node = &fencing->cluster->nodes[i];
	if (!pacemaker_node_is_member(node->pcmk) || node->pcmk->online == TRI_FALSE)
		return NULL;
	return node->name;
}

/* Why one node cannot use a device. */
static enum fencing_obstacle fencing_try_user(const struct fencing *fencing,
					      const struct fencing_device *device, const char *user,
					      const struct pcmk_ban **ban)
{
	const struct cluster *cluster = fencing->cluster;
	if (fencing->ignores_state && device->resource == CLUSTER_NONE) {
		*ban = fencing_find_plain_ban(fencing, device->cib->id, user);
		return *ban == NULL ? FENCING_NO_OBSTACLE : FENCING_NO_USER;
	}
	const struct cluster_resource *r = &cluster->resources[device->resource];
	*ban = fencing_find_ban(cluster->pacemaker, r->pcmk->id, user);
	if (*ban != NULL || !fencing_is_allowed_on(cluster, r->cib, user))
		return FENCING_NO_USER;
	if (!fencing->ignores_state && fencing_has_failed_on(r, user))
		return FENCING_DEVICE_FAILED;
	return FENCING_NO_OBSTACLE;
}

struct fencing_block fencing_examine(const struct fencing *fencing,
				     const struct fencing_device *device, const char *node)
{
	const size_t count =
		fencing->ignores_state ? fencing->cib->node_count : fencing->cluster->node_count;
	struct fencing_block block = { .obstacle = fencing_useless(fencing->cluster, device),
				       .device = device->cib };
	if (block.obstacle != FENCING_NO_OBSTACLE)
		return block;
	for (size_t i = 0; i < count; i++) {
		const char *user = fencing_user(fencing, i);
		if (same_or_any(user, node))
			continue;
		const enum fencing_obstacle obstacle =
			fencing_try_user(fencing, device, user, &block.ban);
		if (obstacle == FENCING_NO_OBSTACLE)
			return (struct fencing_block){ .device = device->cib };
		if (block.obstacle != FENCING_DEVICE_FAILED)
			block.obstacle = obstacle;
	}
	return block;
}

const char *fencing_obstacle_text(enum fencing_obstacle obstacle, const char *node)
{
	static const char *const texts[] = {
		[FENCING_AWAITS_DUMP] = "only waits for a kernel crash dump",
		[FENCING_NOT_LISTED] = "does not list the node as a target",
		[FENCING_NO_SBD] = "needs SBD, which is not running",
		[FENCING_DEVICE_FAILED] = "has failed on every eligible node",
		[FENCING_DISABLED] = "is disabled",
		[FENCING_NO_USER] = "has no other eligible node to run on",
	};
	if (obstacle == FENCING_NO_USER && node == NULL)
		return "has no eligible node to run on";
	return texts[obstacle];
}

static int8_t fencing_works(const struct fencing *fencing, const struct fencing_device *device,
			    const char *node, const char **fault)
{
	const enum fencing_obstacle obstacle = fencing_examine(fencing, device, node).obstacle;
	*fault = fencing_obstacle_text(obstacle, node);
	if (obstacle == FENCING_DEVICE_FAILED)
		return TRI_UNKNOWN;
	return tri_of(obstacle == FENCING_NO_OBSTACLE);
}

int8_t fencing_device_works(const struct cluster *cluster, size_t device, const char **fault)
{
	const struct fencing_device found = { cluster->resources[device].cib, device };
	return fencing_works(&(const struct fencing){ .cluster = cluster }, &found, NULL, fault);
}

static bool fencing_is_id(const char *known, const char *id, size_t len)
{
	return known != NULL && slice_is((struct slice){ id, len }, known);
}

/* Whether a level can name this: a resource, or the nodes' own watchdogs. */
static bool fencing_is_known(const struct fencing *fencing, const char *id, size_t len)
{
	for (size_t i = 0; i < fencing->cib->resource_count; i++) {
		if (fencing_is_id(fencing->cib->resources[i].id, id, len))
			return true;
	}
	return fencing_is_id("watchdog", id, len);
}

/* Whether the device with an id works for a node. Unknown if it is not in the status, or `has_failed`. */
static int8_t fencing_id_works(const struct fencing *fencing, const char *id, size_t len,
			       const char *node, bool *has_failed)
{
	int8_t works = TRI_UNKNOWN;
	const char *fault = NULL;
	for (size_t i = 0; i < fencing->count && works != TRI_TRUE; i++) {
		const struct fencing_device *device = &fencing->devices[i];
		if (fencing_is_id(device->cib->id, id, len))
			works = cib_can_fence(device->cib, node) == TRI_FALSE
					? TRI_FALSE
					: fencing_works(fencing, device, node, &fault);
	}
	*has_failed = *has_failed || (works == TRI_UNKNOWN && fault != NULL);
	return works == TRI_UNKNOWN && !fencing_is_known(fencing, id, len) ? TRI_FALSE : works;
}

/* Whether all devices of a level work for a node. Sets `has_failed` if one has, else leaves it unchanged. */
static int8_t fencing_level_works(const struct fencing *fencing, const struct cib_level *level,
				  const char *node, bool *has_failed)
{
	int8_t all = TRI_TRUE;
	for (const char *s = level->devices; !text_is_empty(s);) {
		size_t len = strcspn(s, ", ");
		int8_t works =
			len == 0 ? TRI_TRUE : fencing_id_works(fencing, s, len, node, has_failed);
		if (works != TRI_TRUE && all != TRI_FALSE)
			all = works;
		s += len;
		s += strspn(s, ", ");
	}
	return all;
}

/* The time of the device's newest successful operation. A stop does not count: it does not contact the device. */
static int64_t fencing_last_answer_ms(const struct fencing *fencing,
				      const struct fencing_device *device)
{
	int64_t last = CLOCK_UNKNOWN;
	const struct cluster *cluster = fencing->cluster;
	if (device->resource == CLUSTER_NONE)
		return last;
	for (size_t h = cluster_history_first(cluster, device->resource); h != CLUSTER_NONE;
	     h = cluster_history_next(cluster, h)) {
		const struct pcmk_history *history = &cluster->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *op = &history->operations[i];
			if (op->rc == 0 && !same_text(op->task, "stop") &&
			    op->last_change.ms > last)
				last = op->last_change.ms;
		}
	}
	return last;
}

/* The last answer of a level: all devices must work, so the oldest of their answers counts. */
static int64_t fencing_level_answer_ms(const struct fencing *fencing, const struct cib_level *level)
{
	int64_t oldest = INT64_MAX;
	for (const char *s = level->devices; !text_is_empty(s);) {
		size_t len = strcspn(s, ", ");
		int64_t answered = CLOCK_UNKNOWN;
		for (size_t i = 0; i < fencing->count; i++) {
			if (fencing_is_id(fencing->devices[i].cib->id, s, len))
				answered = fencing_last_answer_ms(fencing, &fencing->devices[i]);
		}
		oldest = MIN(answered, oldest);
		s += len;
		s += strspn(s, ", ");
	}
	return oldest == INT64_MAX ? CLOCK_UNKNOWN : oldest;
}

/* How likely a device or level works, the best last. */
enum hope {
	HOPE_NONE,
	HOPE_DOUBTFUL, /* it is still used, though it has failed on every node that could run it */
	HOPE_UNKNOWN,
	HOPE_WORKS,
};

static enum hope fencing_hope(int8_t works, bool has_failed)
{
	return works == TRI_TRUE    ? HOPE_WORKS
	       : works == TRI_FALSE ? HOPE_NONE
	       : has_failed         ? HOPE_DOUBTFUL
				    : HOPE_UNKNOWN;
}

struct rated_level {
	const struct cib_level *level; /* NULL: none yet */
	enum hope hope;
};

static struct rated_level fencing_rate_level(const struct fencing *fencing,
					     const struct topology_level *found, const char *node)
{
	bool has_failed = false;
	if (!found->is_match)
		return (struct rated_level){ found->level, HOPE_UNKNOWN };
	const int8_t works = fencing_level_works(fencing, found->level, node, &has_failed);
	return (struct rated_level){ found->level, fencing_hope(works, has_failed) };
}

/* A topology is as good as its best level. If the fencer may pick any of several, the worst counts.
 * False if there is no level for this node. */
static bool fencing_cover_by_level(const struct fencing *fencing, const char *node,
				   struct fencing_cover *cover)
{
	struct vec levels = topology_find_levels(fencing->cib, node);
	struct rated_level best = { 0 };
	struct rated_level worst = { 0 };
	bool may_work = false;
	VEC_FOREACH (const struct topology_level, found, &levels) {
		const struct rated_level rated = fencing_rate_level(fencing, found, node);
		may_work |= rated.hope != HOPE_NONE;
		if (best.level == NULL || rated.hope > best.hope)
			best = rated;
		if (!found->is_last)
			continue;
		if (worst.level == NULL || best.hope < worst.hope)
			worst = best;
		best.level = NULL;
	}
	cover->devices = levels.count;
	vec_done(&levels);
	if (worst.level == NULL)
		return false;
	cover->by_level = true;
	cover->device = worst.level->devices;
	cover->is_ambiguous = worst.hope == HOPE_NONE && may_work;
	cover->doubtful = worst.hope == HOPE_DOUBTFUL || cover->is_ambiguous;
	cover->fenceable = may_work ? TRI_UNKNOWN : TRI_FALSE;
	if (worst.hope == HOPE_WORKS) {
		cover->fenceable = TRI_TRUE;
		cover->answer_ms = fencing_level_answer_ms(fencing, worst.level);
	}
	return true;
}

const char *fencing_level_fault(const struct fencing_cover *cover, struct arena *arena)
{
	return arena_printf(arena, "%s; a device in level %s is unusable",
			    cover->is_ambiguous
				    ? "Pacemaker picks any one of the matching topologies"
				    : "no usable fencing level",
			    text_or(cover->device, "?"));
}

struct fencing_cover fencing_cover(const struct fencing *fencing, const char *node)
{
	struct fencing_cover cover = { .fenceable = TRI_FALSE, .answer_ms = CLOCK_UNKNOWN };
	enum hope best = HOPE_NONE;
	if (fencing_cover_by_level(fencing, node, &cover))
		return cover;
	for (size_t i = 0; i < fencing->count; i++) {
		const struct fencing_device *device = &fencing->devices[i];
		const char *fault;
		int8_t covers = cib_can_fence(device->cib, node);
		if (covers == TRI_FALSE)
			continue;
		int8_t works = fencing_works(fencing, device, node, &fault);
		enum hope hope = fencing_hope(fault == NULL ? covers : works, fault != NULL);
		cover.devices++;
		if (hope < best)
			continue;
		best = hope;
		cover.fenceable = fault == NULL ? covers : works;
		cover.doubtful = hope == HOPE_DOUBTFUL;
		cover.device = device->cib->id;
		cover.fault = fault;
		cover.runs = fault == NULL ? device : NULL;
		cover.answer_ms =
			fault == NULL ? fencing_last_answer_ms(fencing, device) : CLOCK_UNKNOWN;
	}
	return cover;
}

static bool fencing_is_in_levels(const struct vec *levels, const char *id)
{
	VEC_FOREACH (const struct topology_level, found, levels) {
		for (const char *s = found->level->devices; !text_is_empty(s);
		     s += strspn(s, ", ")) {
			const size_t len = strcspn(s, ", ");
			if (fencing_is_id(id, s, len))
				return true;
			s += len;
		}
	}
	return false;
}

struct fencing_block fencing_find_block(const struct fencing *fencing, const char *node)
{
	struct vec levels = topology_find_levels(fencing->cib, node);
	struct fencing_block easiest = { 0 };
	for (size_t i = 0; i < fencing->count; i++) {
		const struct fencing_device *device = &fencing->devices[i];
		const bool is_listed = cib_can_fence(device->cib, node) != TRI_FALSE;
		if (levels.count > 0 ? !fencing_is_in_levels(&levels, device->cib->id) : !is_listed)
			continue;
		struct fencing_block block = { .obstacle = FENCING_NOT_LISTED,
					       .device = device->cib };
		if (is_listed)
			block = fencing_examine(fencing, device, node);
		if (block.obstacle > easiest.obstacle)
			easiest = block;
	}
	vec_done(&levels);
	return easiest;
}

static const char watchdog_timeout[] = "fencing-watchdog-timeout";

/* Whether the option is not 0. If it is negative, SBD's own time is used. */
static bool fencing_is_watchdog_wanted(const struct cib *cib)
{
	const char *value = cib_option_value(cib, watchdog_timeout);
	return value_int(value, 0) < 0 || value_ms(value, 0) > 0;
}

bool fencing_by_watchdog(const struct cib *cib)
{
	return fencing_is_watchdog_wanted(cib) && !fencing_lacks_sbd(cib);
}

bool fencing_misses_watchdog(const struct cib *cib)
{
	return fencing_is_watchdog_wanted(cib) && fencing_lacks_sbd(cib);
}

static struct fencing_answer fencing_make_answer(int8_t works, const char *text,
						 const char *evidence)
{
	return (struct fencing_answer){
		.works = works,
		.text = text,
		.evidence = evidence,
		.last_answer_ms = CLOCK_UNKNOWN,
	};
}

/* The answer for SBD without a device. */
static struct fencing_answer fencing_answer_watchdog(const struct fencing *fencing)
{
	const char *name = cib_option_name(fencing->cluster, watchdog_timeout);
	if (cib_value(&fencing->cib->properties, "have-watchdog") == NULL)
		return fencing_make_answer(
			TRI_UNKNOWN,
			"its watchdog should reset it, but it is unknown whether SBD is running",
			arena_printf(fencing->arena, "cib: %s is set, have-watchdog is missing",
				     name));
	return fencing_make_answer(
		TRI_TRUE, "its watchdog resets it if it is isolated",
		arena_printf(fencing->arena, "cib: have-watchdog=true, %s is set", name));
}

/* The answer for the best device or level. Pacemaker uses it even if it has failed before. */
static struct fencing_answer fencing_answer_best(const struct fencing *fencing,
						 const struct fencing_cover *cover,
						 const char *node)
{
	struct arena *arena = fencing->arena;
	const char *device = cover->device;
	bool fails = cover->runs != NULL &&
		     fencing->cluster->resources[cover->runs->resource].pcmk->failed == TRI_TRUE;
	const char *evidence = arena_printf(arena, "cib: %zu %s%s for %s; pacemaker: %s %s",
					    cover->devices, cover->by_level ? "level" : "device",
					    text_plural(cover->devices), node, device,
					    fails             ? "failed=true"
					    : cover->doubtful ? "has failed on every eligible node"
							      : "is enabled");
	int8_t works = TRI_UNKNOWN;
	const char *text;
	if ((fails || cover->doubtful) && cover->by_level) {
		text = arena_printf(
			arena, "a device in level %s is not OK, but Pacemaker would still use it",
			device);
	} else if (fails || cover->doubtful) {
		text = arena_printf(arena, "%s has failed, but Pacemaker would still use it",
				    device);
	} else if (cover->fenceable == TRI_TRUE) {
		works = TRI_TRUE;
		text = arena_printf(arena, "%s can fence it", device);
	} else {
		text = arena_printf(arena, "only %s can report whether it can fence this node",
				    device);
	}
	return fencing_make_answer(works, text, evidence);
}

static struct fencing_answer fencing_answer_devices(const struct fencing *fencing, const char *node)
{
	const struct fencing_cover cover = fencing_cover(fencing, node);
	struct arena *arena = fencing->arena;
	if (cover.fenceable == TRI_FALSE && !cover.by_level && fencing_by_watchdog(fencing->cib))
		return fencing_answer_watchdog(fencing);
	if (cover.devices == 0)
		return fencing_make_answer(TRI_FALSE, "no fence device can fence it",
					   arena_printf(arena,
							"cib: %zu fence devices, none for %s",
							fencing->count, node));
	if (cover.is_ambiguous || (cover.fenceable == TRI_FALSE && cover.by_level))
		return fencing_make_answer(cover.fenceable, fencing_level_fault(&cover, arena),
					   arena_printf(arena, "cib: %zu level%s for %s",
							cover.devices, text_plural(cover.devices),
							node));
	if (cover.fenceable == TRI_FALSE)
		return fencing_make_answer(
			TRI_FALSE, arena_printf(arena, "%s %s", cover.device, cover.fault),
			arena_printf(arena, "cib: %zu device%s for %s; pacemaker: %s %s",
				     cover.devices, text_plural(cover.devices), node, cover.device,
				     cover.fault));
	struct fencing_answer answer = fencing_answer_best(fencing, &cover, node);
	answer.last_answer_ms = cover.answer_ms;
	return answer;
}

/* The last fencing is better proof than the configuration. */
static void fencing_apply_last_try(const struct fencing *fencing, const char *node,
				   struct fencing_answer *answer)
{
	const struct pcmk_fencing *f =
		pacemaker_fencing_last_try(fencing->cluster->pacemaker, node);
	if (f == NULL || answer->works == TRI_FALSE)
		return;
	bool failed = f->outcome == PCMK_FENCING_FAILED;
	answer->works = tri_of(!failed);
	answer->text = arena_printf(fencing->arena, "%s; its last fencing %s%s", answer->text,
				    failed ? "failed" : "succeeded",
				    arena_prefixed(fencing->arena, ", ", f->completed.text));
	if (!failed && f->completed.ms > answer->last_answer_ms)
		answer->last_answer_ms = f->completed.ms;
}

/* The answer without the facts from nodes' tools. */
static struct fencing_answer fencing_judge(const struct fencing *fencing,
					   const struct cluster_node *node)
{
	const struct cluster *cluster = fencing->cluster;
	const struct pacemaker *p = cluster->pacemaker;
	if (p == NULL || node->pcmk == NULL)
		return fencing_make_answer(TRI_UNKNOWN, "not reported by Pacemaker", NULL);
	if (p->summary.stonith_enabled == TRI_FALSE)
		return fencing_make_answer(TRI_FALSE, "fencing is disabled",
					   "pacemaker: stonith_enabled=false");
	if (pacemaker_node_is_inner(node->pcmk))
		return fencing_make_answer(TRI_UNKNOWN, "it is fenced by stopping its container",
					   NULL);
	if (p->summary.quorate == TRI_FALSE)
		return fencing_make_answer(TRI_FALSE, "no node can be fenced without quorum",
					   "pacemaker: with_quorum=false");
	if (fencing->cib == NULL)
		return fencing_make_answer(TRI_UNKNOWN, "the CIB is unavailable", NULL);
	struct fencing_answer answer;
	if (fencing->count > 0)
		answer = fencing_answer_devices(fencing, node->name);
	else if (fencing_by_watchdog(fencing->cib))
		answer = fencing_answer_watchdog(fencing);
	else if (fencing_misses_watchdog(fencing->cib))
		return fencing_make_answer(
			TRI_FALSE, "its watchdog should reset it, but SBD is not running",
			arena_printf(fencing->arena, "cib: %s is set, have-watchdog is not true",
				     cib_option_name(cluster, watchdog_timeout)));
	else
		return fencing_make_answer(
			TRI_FALSE, "no fence device is configured",
			arena_printf(fencing->arena, "cib: no stonith resource, no %s",
				     cib_option_name(cluster, watchdog_timeout)));
	fencing_apply_last_try(fencing, node->name, &answer);
	return answer;
}

/* Whether SBD would fence a node: all devices that work for it are SBD's. */
static bool fencing_is_by_sbd(const struct fencing *fencing, const char *node)
{
	size_t by_sbd = 0;
	size_t others = 0;
	for (size_t i = 0; i < fencing->count; i++) {
		const struct cib_resource *device = fencing->devices[i].cib;
		const char *fault;
		if (cib_can_fence(device, node) == TRI_FALSE ||
		    fencing_works(fencing, &fencing->devices[i], node, &fault) != TRI_TRUE)
			continue;
		*(fencing_is_sbd(device) ? &by_sbd : &others) += 1;
	}
	return by_sbd > 0 && others == 0;
}

/* Adds the levels and devices of a node that has several, with their last answers. */
static void fencing_add_devices(const struct fencing *fencing, const char *node,
				struct fencing_facts *facts)
{
	if (fencing->cib == NULL || fencing_cover(fencing, node).devices < 2)
		return;
	struct vec levels = topology_find_levels(fencing->cib, node);
	VEC_FOREACH (const struct topology_level, found, &levels) {
		const struct cib_level *level = found->level;
		bool has_failed = false;
		if (found->is_match)
			fencing_fact(facts, "level",
				     fencing_level_works(fencing, level, node, &has_failed), -1,
				     "%" PRId32 ": %s", level->index, text_or(level->devices, "?"));
	}
	vec_done(&levels);
	for (size_t i = 0; i < fencing->count; i++) {
		const struct fencing_device *device = &fencing->devices[i];
		if (cib_can_fence(device->cib, node) == TRI_FALSE)
			continue;
		const char *fault;
		int64_t answered = fencing_last_answer_ms(fencing, device);
		fencing_fact(facts, "device", fencing_works(fencing, device, node, &fault),
			     answered, "%s%s", device->cib->id, answered < 0 ? "" : " responded");
	}
}

const char *fencing_sbd_fault(const struct fencing *fencing, const char *node)
{
	struct fencing_facts facts = { .arena = fencing->arena };
	if (fencing->cluster->snapshot->tool_count == 0 || !fencing_is_by_sbd(fencing, node))
		return NULL;
	return fencing_facts_sbd(&facts, fencing->cluster, node);
}

struct fencing_answer fencing_of_node(const struct fencing *fencing,
				      const struct cluster_node *node)
{
	struct fencing_answer answer = fencing_judge(fencing, node);
	struct fencing_facts facts = { .arena = fencing->arena };
	if (node->pcmk == NULL || pacemaker_node_is_inner(node->pcmk))
		return answer;
	fencing_add_devices(fencing, node->name, &facts);
	fencing_facts_sbd(&facts, fencing->cluster, node->name);
	const char *why = fencing_sbd_fault(fencing, node->name);
	if (why != NULL && answer.works != TRI_FALSE) {
		answer.works = TRI_FALSE;
		answer.text = why;
	}
	fencing_facts_for_node(&facts, fencing->cluster, node->name);
	answer.facts = facts.items;
	answer.fact_count = facts.count;
	return answer;
}

const char *fencing_proof(const struct fencing *fencing, const struct fencing_answer *answer)
{
	struct bytes proof = { 0 };
	if (answer->evidence != NULL)
		bytes_append_string(&proof, answer->evidence);
	for (size_t i = 0; i < answer->fact_count; i++) {
		const struct fencing_fact *fact = &answer->facts[i];
		const char *time = fact->at_ms >= 0 ? CLOCK_RFC3339(fact->at_ms) : "";
		bytes_join(&proof, "; ", "%s: %s%s%s", fact->what, fact->text,
			   time[0] == '\0' ? "" : " ", time);
	}
	const char *text = arena_strdup(fencing->arena, proof.data);
	bytes_done(&proof);
	return text;
}

const struct pcmk_fencing *fencing_find_departure(const struct cluster *cluster, const char *node)
{
	const struct pcmk_fencing *last = pcmk_last_fenced(cluster->pacemaker, node);
	const struct cluster_node *known = cluster_node_find(cluster, node);
	if (last == NULL || last->completed.ms < 0 || known == NULL || known->cib == NULL)
		return last;
	return known->cib->left_after_ms > last->completed.ms ? NULL : last;
}

bool fencing_was_skipped(const struct cluster *cluster, const char *node)
{
	const struct pcmk_node *found = cluster_pacemaker_node(cluster, node);
	return pacemaker_node_is_offline(found) && found->expected_up == TRI_TRUE &&
	       cluster->pacemaker->summary.stonith_enabled == TRI_FALSE;
}
