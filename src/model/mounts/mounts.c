/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the mounts of Filesystem resources, and judges whether each is full or read-only. */

#include "model/mounts/mounts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib.h"
#include "model/pacemaker.h"
#include "model/profile_agents.h"

#define READ_ONLY_TYPES "iso9660|udf|squashfs|erofs|cramfs|romfs"

/* Free space that differs only beyond this many binary digits counts as the same. */
#define SIGNIFICANT_BITS 4

static bool mounts_may_be_read_only(const struct cib_resource *r, struct arena *arena)
{
	const char *options = cib_value(&r->parameters, "options");
	if (text_is_choice(READ_ONLY_TYPES, cib_value(&r->parameters, "fstype")))
		return true;
	if (options == NULL)
		return cib_pair_find(&r->parameters, "options") != NULL;
	bool read_only = false;
	char *rest = arena_strdup(arena, options);
	for (const char *option; (option = strsep(&rest, ", ")) != NULL;) {
		if (text_is_choice("ro|rw", option))
			read_only = strcmp(option, "ro") == 0;
	}
	return read_only;
}

/* Inside a bundle, the mount belongs to a container, which holter cannot log in to. */
static bool mounts_is_started_filesystem(const struct pacemaker *pacemaker,
					 const struct pcmk_resource *r)
{
	if (r->role != PCMK_ROLE_STARTED || r->id == NULL ||
	    (profile_agents_find_ocf(r->agent)->flags & AGENT_FILESYSTEM) == 0)
		return false;
	while (r->parent >= 0)
		r = &pacemaker->resources[r->parent];
	return r->kind != PCMK_BUNDLE;
}

static void mounts_add_resource(const struct pacemaker *pacemaker, const struct cib *cib,
				const struct pcmk_resource *r, struct arena *arena,
				struct vec *list)
{
	const struct cib_resource *configured =
		cib_resource_find(cib, arena_strndup(arena, r->id, strcspn(r->id, ":")));
	const char *directory = cib_parameter(configured, "directory");
	if (directory == NULL || directory[0] != '/' || strchr(directory, '\n') != NULL)
		return;
	for (uint32_t i = 0; i < r->node_count; i++) {
		const struct pcmk_node *node = pcmk_node_find(pacemaker, r->nodes[i]);
		if (!pacemaker_node_is_working(node))
			continue;
		VEC_ADD(list, struct mount, .node = arena_strdup(arena, r->nodes[i]),
			.resource = arena_strdup(arena, r->id),
			.directory = arena_strdup(arena, directory),
			.may_be_read_only = mounts_may_be_read_only(configured, arena),
			.facts.reason = "not queried yet");
	}
}

static int mounts_compare(const void *left, const void *right)
{
	const struct mount *a = left;
	const struct mount *b = right;
	int order = strcmp(a->node, b->node);
	return order != 0 ? order : strcmp(a->resource, b->resource);
}

struct mounts mounts_list(const struct pacemaker *pacemaker, const struct cib *cib,
			  struct arena *arena)
{
	struct vec list = { 0 };
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		if (mounts_is_started_filesystem(pacemaker, &pacemaker->resources[i]))
			mounts_add_resource(pacemaker, cib, &pacemaker->resources[i], arena, &list);
	}
	vec_sort(&list, sizeof(struct mount), mounts_compare);
	struct mounts mounts = { .count = list.count };
	mounts.items = vec_give(&list, sizeof(struct mount), arena);
	return mounts;
}

int mounts_percent(struct mount_usage usage)
{
	int64_t total = usage.used + usage.free;
	return total == 0 ? -1 : (int)((usage.used * 100 + total - 1) / total);
}

/* Writes fail before the last block is gone: XFS and ext4 keep some for their metadata. */
#define FULL_BYTES ((int64_t)4 << 20)

bool mounts_is_out_of_space(const struct mount_facts *facts)
{
	return mounts_percent(facts->bytes) == 100 && facts->bytes.free < FULL_BYTES;
}

bool mounts_is_out_of_inodes(const struct mount_facts *facts)
{
	return facts->inodes.used > 0 && facts->inodes.free == 0;
}

bool mounts_is_unwritable(const struct mount *mount)
{
	if (mount->facts.read_only)
		return !mount->may_be_read_only;
	return mounts_is_out_of_space(&mount->facts) || mounts_is_out_of_inodes(&mount->facts);
}

/* Each mount takes a few processes on its node. */
#define QUERY_PAUSE_MS    ((int64_t)500)
#define INTERVAL_LEAST_MS ((int64_t)2000)

int64_t mounts_interval_ms(const struct mounts *mounts, int64_t most_ms)
{
	return MIN(MAX((int64_t)mounts->count * QUERY_PAUSE_MS, INTERVAL_LEAST_MS), most_ms);
}

static bool mounts_is_usage_alike(struct mount_usage a, struct mount_usage b)
{
	if (mounts_percent(a) != mounts_percent(b))
		return false;
	int shift = 0;
	while (a.free >> shift >> SIGNIFICANT_BITS != 0)
		shift++;
	return a.free >> shift == b.free >> shift;
}

static bool mounts_is_alike(const struct mount *a, const struct mount *b)
{
	return mounts_compare(a, b) == 0 && strcmp(a->directory, b->directory) == 0 &&
	       a->may_be_read_only == b->may_be_read_only && a->facts.state == b->facts.state &&
	       strcmp(a->facts.reason, b->facts.reason) == 0 &&
	       a->facts.read_only == b->facts.read_only &&
	       mounts_is_usage_alike(a->facts.bytes, b->facts.bytes) &&
	       mounts_is_usage_alike(a->facts.inodes, b->facts.inodes);
}

bool mounts_are_alike(const struct mounts *a, const struct mounts *b)
{
	if (a->count != b->count)
		return false;
	for (size_t i = 0; i < a->count; i++) {
		if (!mounts_is_alike(&a->items[i], &b->items[i]))
			return false;
	}
	return true;
}
