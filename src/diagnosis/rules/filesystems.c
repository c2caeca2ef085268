/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* File systems that the cluster has mounted, and that are full, read-only or not responding. */

#include <inttypes.h>
#include <sys/param.h>

#include "base/same.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "model/field.h"
#include "model/mounts/mounts.h"
#include "model/units/log_step.h"

/* A large file system is not nearly full while this much is free. */
#define PLENTY_BYTES ((int64_t)100 << 30)

#define NEARLY_FULL_PERCENT 90

/* A problem ends only this much below the limit, so that it does not come and go with each log file. */
#define HYSTERESIS_PERCENT 2

/* du lists what takes at least this part of all that is used. */
#define LISTED_PART 20

/* In a recording, the list can be a moment older than the status. */
static bool filesystems_is_mounted(const struct cluster *cluster, const struct mount *mount)
{
	const struct cluster_node *node = cluster_node_find(cluster, mount->node);
	for (size_t i = 0; node != NULL && i < node->instances; i++) {
		const struct cluster_resource *r =
			&cluster->resources[cluster->placed[node->first_placed + i]];
		if (same_text(r->pcmk->id, mount->resource))
			return pcmk_is_running(r->pcmk) && !r->last_known;
	}
	return false;
}

static struct problem *filesystems_add(struct rule_context *ctx, const struct mount *mount,
				       const char *state, const char *why)
{
	if (!filesystems_is_mounted(ctx->cluster, mount))
		return NULL;
	struct problem *p = rules_add_on_node(ctx, mount->resource, mount->node);
	if (p == NULL)
		return NULL;
	p->statement = (struct statement){ .kind = "file system",
					   .name = mount->directory,
					   .verb = VERB_IS,
					   .state = state,
					   .location = mount->node,
					   .why = why };
	if (mounts_is_unwritable(mount))
		hops_attach(ctx, p, hops_get(ctx, HOP_RESOURCE, mount->resource));
	return p;
}

static const char *filesystems_bytes(struct rule_context *ctx, int64_t bytes)
{
	char text[FIELD_TEXT_SIZE];
	const struct field field = { .type = FIELD_BYTES, .number = bytes };
	return rules_words(ctx, field_text(&field, text));
}

static void filesystems_add_space(struct rule_context *ctx, const struct mount *mount,
				  const char *state)
{
	const struct mount_usage usage = mount->facts.bytes;
	const char *left = filesystems_bytes(ctx, usage.free);
	struct problem *p =
		filesystems_add(ctx, mount, state,
				rules_text(ctx, "%d%% used, %s free", mounts_percent(usage), left));
	if (p == NULL)
		return;
	p->evidence = rules_text(ctx, "statfs: %s has %s used and %s available", mount->directory,
				 filesystems_bytes(ctx, usage.used), left);
	p->advice.first = rules_look_on(ctx, mount->node, "du", "-ahx",
					rules_text(ctx, "--threshold=%" PRId64 "K",
						   MAX(usage.used / LISTED_PART / 1024, 1)),
					mount->directory);
	p->advice.then = rules_if(
		ctx, "if du finds too little, look for deleted files that are still open",
		rules_look_on(ctx, mount->node, "lsof", "-a", "+L1", "--", mount->directory));
}

static void filesystems_add_inodes(struct rule_context *ctx, const struct mount *mount,
				   const char *state)
{
	const struct mount_usage usage = mount->facts.inodes;
	struct problem *p =
		filesystems_add(ctx, mount, state,
				rules_text(ctx, "%d%% of its inodes are used, %" PRId64 " free",
					   mounts_percent(usage), usage.free));
	if (p == NULL)
		return;
	p->evidence = rules_text(ctx, "statfs: %s has %" PRId64 " inodes used and %" PRId64 " free",
				 mount->directory, usage.used, usage.free);
	p->advice.first = rules_look_on(
		ctx, mount->node, "du", "-x", "--inodes",
		rules_text(ctx, "--threshold=%" PRId64, MAX(usage.used / LISTED_PART, 1)),
		mount->directory);
}

static const struct remedy_step *filesystems_kernel_log(struct rule_context *ctx,
							const struct mount *mount)
{
	return log_step_advise(ctx->arena, mount->node, &log_step_kernel_warnings);
}

/* Runs a rule for each mount. It counts as skipped if a mount could not be measured. */
static void filesystems_check(struct rule_context *ctx,
			      void (*check)(struct rule_context *ctx, const struct mount *mount))
{
	const struct section *section = ctx->cluster->snapshot->mounts;
	bool unknown = false;
	for (size_t i = 0; ctx->pacemaker_now && section != NULL && i < section->data.mounts->count;
	     i++) {
		const struct mount *mount = &section->data.mounts->items[i];
		unknown = unknown || mounts_is_unknown(&mount->facts);
		check(ctx, mount);
	}
	if (unknown)
		rules_skip(ctx);
}

static void filesystems_check_full(struct rule_context *ctx, const struct mount *mount)
{
	if (mount->facts.read_only)
		return;
	if (mounts_is_out_of_space(&mount->facts))
		filesystems_add_space(ctx, mount, "full");
	else if (mounts_is_out_of_inodes(&mount->facts))
		filesystems_add_inodes(ctx, mount, "full");
}

void rule_filesystem_full(struct rule_context *ctx)
{
	filesystems_check(ctx, filesystems_check_full);
}

static void filesystems_check_nearly_full(struct rule_context *ctx, const struct mount *mount)
{
	const struct mount_facts *facts = &mount->facts;
	if (facts->read_only || mounts_is_out_of_space(facts) || mounts_is_out_of_inodes(facts))
		return;
	int limit = NEARLY_FULL_PERCENT;
	if (ctx->history != NULL &&
	    rules_was_reported(ctx, ctx->rule->id,
			       rules_words(ctx, mount->resource, "@", mount->node)))
		limit -= HYSTERESIS_PERCENT;
	if (mounts_percent(facts->bytes) >= limit && facts->bytes.free < PLENTY_BYTES)
		filesystems_add_space(ctx, mount, "nearly full");
	else if (mounts_percent(facts->inodes) >= limit)
		filesystems_add_inodes(ctx, mount, "nearly full");
}

void rule_filesystem_nearly_full(struct rule_context *ctx)
{
	filesystems_check(ctx, filesystems_check_nearly_full);
}

static void filesystems_check_read_only(struct rule_context *ctx, const struct mount *mount)
{
	if (!mount->facts.read_only || mount->may_be_read_only)
		return;
	struct problem *p = filesystems_add(ctx, mount, "read-only", NULL);
	if (p == NULL)
		return;
	p->evidence =
		rules_text(ctx, "mountinfo: %s is mounted read-only; the options of %s lack ro",
			   mount->directory, mount->resource);
	p->advice.first = filesystems_kernel_log(ctx, mount);
	p->advice.then = rules_if(ctx,
				  "after errors, disable the resource and run fsck; if the kernel "
				  "logged none, remount it",
				  rules_run(ctx, REMEDY_RISK_STOPS, mount->node, "mount", "-o",
					    "remount,rw", mount->directory));
}

void rule_filesystem_read_only(struct rule_context *ctx)
{
	filesystems_check(ctx, filesystems_check_read_only);
}

static void filesystems_check_unresponsive(struct rule_context *ctx, const struct mount *mount)
{
	const enum mount_state state = mount->facts.state;
	if (state != MOUNT_BLOCKED && state != MOUNT_BROKEN)
		return;
	struct problem *p = filesystems_add(
		ctx, mount, state == MOUNT_BLOCKED ? "not responding" : "returning errors", NULL);
	if (p == NULL)
		return;
	if (state == MOUNT_BROKEN)
		p->statement.reason = mount->facts.reason;
	p->evidence = rules_text(ctx, "statfs: %s: %s", mount->directory, mount->facts.reason);
	p->advice.first = filesystems_kernel_log(ctx, mount);
}

void rule_filesystem_unresponsive(struct rule_context *ctx)
{
	filesystems_check(ctx, filesystems_check_unresponsive);
}
