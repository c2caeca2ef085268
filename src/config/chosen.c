/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Selects the configured clusters that match the command line, and builds their settings. */

#include "config/chosen.h"

#include "base/arena.h"
#include "base/files/dir_files.h"
#include "base/files/whole_file.h"
#include "base/filter.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/text.h"
#include "config/follow.h"
#include "config/probe_settings.h"
#include "config/targets.h"

/* The clusters of all files and lists: of several sections with one name, the last one counts. */
struct all_configured {
	const struct cluster_config **items; /* in the order in which their names came first */
	size_t count;
	struct map names;
};

/* A later section cannot unset read-only. */
static void chosen_add_section(struct all_configured *all, const struct cluster_config *config,
			       struct arena *arena)
{
	size_t at = map_add_or_get(&all->names, config->name, all->count);
	const struct cluster_config *earlier = at == all->count ? NULL : all->items[at];
	all->count += at == all->count;
	all->items[at] = config;
	if (earlier == NULL || !cluster_config_switch(earlier, CLUSTER_READ_ONLY))
		return;
	struct cluster_config *both = arena_copy(arena, config, 1, sizeof(*both));
	both->values[CLUSTER_READ_ONLY] = earlier->values[CLUSTER_READ_ONLY];
	all->items[at] = both;
}

/* Sections take precedence over lists: they have more options. */
static bool chosen_find_configured(const struct choice *choice, struct arena *arena,
				   struct all_configured *out, struct error *err)
{
	struct all_configured all = { 0 };
	struct targets targets = { 0 };
	if (choice->targets != NULL && !targets_find(choice->targets, arena, &targets, err))
		return false;
	size_t most = targets.count;
	for (size_t f = 0; f < choice->file_count; f++)
		most += choice->files[f].cluster_count;
	all.items = arena_array(arena, most, sizeof(*all.items));
	map_reserve(&all.names, most);
	for (size_t f = 0; f < choice->file_count; f++) {
		for (size_t i = 0; i < choice->files[f].cluster_count; i++)
			chosen_add_section(&all, &choice->files[f].clusters[i], arena);
	}
	for (size_t i = 0; i < targets.count; i++) {
		if (map_get(&all.names, targets.items[i].name) == MAP_NONE)
			chosen_add_section(&all, &targets.items[i], arena);
	}
	map_give(&all.names, arena);
	*out = all;
	if (all.count > 0 || choice->targets == NULL)
		return true;
	return targets.missing == NULL
		       ? error_set(err, "targets: the lists are empty")
		       : error_set(err, "targets: no file matches %s", targets.missing);
}

bool chosen_has_clusters(const struct choice *choice)
{
	if (choice->targets != NULL)
		return true;
	for (size_t f = 0; f < choice->file_count; f++) {
		if (choice->files[f].cluster_count > 0)
			return true;
	}
	return false;
}

static bool chosen_refuse_name(const struct all_configured *all, const char *name,
			       struct arena *arena, struct error *err)
{
	const char **known = arena_array(arena, all->count + 1, sizeof(*known));
	for (size_t i = 0; i < all->count; i++)
		known[i] = all->items[i]->name;
	const char *nearest = text_nearest(name, known);
	if (nearest != NULL)
		return error_set(err,
				 "cluster '%s' not found in the configuration; did you mean %s?",
				 name, nearest);
	return error_set(err, "cluster '%s' not found in the configuration", name);
}

/* Keeps the clusters whose name or labels match the filter. */
static bool chosen_apply_filter(const char *expression, struct chosen *out, struct error *err)
{
	struct filter filter = { 0 };
	size_t kept = 0;
	if (!filter_set(&filter, expression, err))
		return error_prefix(err, "filter");
	for (size_t i = 0; i < out->count && filter.is_set; i++) {
		const struct cluster_settings *cluster = &out->clusters[i];
		bool found = filter_matches(&filter, cluster->name) ||
			     (cluster->labels.text != NULL &&
			      filter_matches(&filter, cluster->labels.text));
		if (found != filter.inverted)
			out->clusters[kept++] = *cluster;
	}
	out->count = filter.is_set ? kept : out->count;
	filter_done(&filter);
	return out->count > 0 ||
	       error_set(err, "no cluster name or label matches the filter '%s'", expression);
}

bool chosen_make(const struct choice *choice, struct arena *arena, struct chosen *out,
		 struct error *err)
{
	struct all_configured all;
	if (!chosen_find_configured(choice, arena, &all, err))
		return false;
	size_t count = choice->name_count > 0 ? choice->name_count : all.count;
	*out = (struct chosen){ .clusters = arena_array(arena, count, sizeof(*out->clusters)) };
	for (size_t i = 0; i < count; i++) {
		size_t at = choice->name_count > 0 ? map_get(&all.names, choice->names[i]) : i;
		if (at == MAP_NONE)
			return chosen_refuse_name(&all, choice->names[i], arena, err);
		if (!cluster_settings_make(&out->clusters[out->count++], all.items[at], arena, err))
			return false;
	}
	return choice->filter == NULL || chosen_apply_filter(choice->filter, out, err);
}

/* If two files describe the same agent, the later file counts: its description must come first. */
static void chosen_set_applications(const struct choice *choice, struct arena *arena,
				    const struct chosen *chosen)
{
	struct application_rule *rules = NULL;
	size_t count = 0;
	size_t cap = 0;
	for (size_t f = choice->file_count; f-- > 0;) {
		for (size_t i = 0; i < choice->files[f].application_count; i++) {
			rules = arena_grow(arena, rules, count, &cap, sizeof(*rules));
			rules[count++] = choice->files[f].applications[i];
		}
	}
	for (size_t i = 0; i < chosen->count; i++) {
		chosen->clusters[i].applications = rules;
		chosen->clusters[i].application_count = count;
	}
}

/* Fills in the login and the authority for followed clusters that have none of their own. */
static bool chosen_complete_followed(const struct choice *choice, struct arena *arena,
				     const struct chosen *chosen, struct error *err)
{
	const char *login = choice->follow_login_file;
	const struct follow *first = NULL; /* has the common login */
	for (size_t i = 0; i < chosen->count; i++) {
		struct follow *follow = chosen->clusters[i].follow;
		if (follow == NULL)
			continue;
		follow->ca_file = text_or(follow->ca_file, choice->follow_ca_file);
		if (follow->user != NULL || login == NULL)
			continue;
		if (first == NULL && !follow_read_login(follow, login, arena, err))
			return error_prefix(err, "%s", option_row(OPT_FOLLOW_LOGIN_FILE)->name);
		first = first == NULL ? follow : first;
		follow->user = first->user;
		follow->password = first->password;
	}
	return true;
}

static bool chosen_runs_commands(const struct cluster_settings *cluster)
{
	bool exec = cluster->pacemaker.kind == SOURCE_EXEC || cluster->corosync.kind == SOURCE_EXEC;
	for (size_t i = 0; i < cluster->haproxy_count; i++)
		exec = exec || cluster->haproxy[i].kind == SOURCE_EXEC;
	for (size_t i = 0; i < cluster->probe_count; i++)
		exec |= cluster->probes[i].argv != NULL;
	return exec;
}

bool chosen_finish(const struct choice *choice, struct arena *arena, const struct chosen *chosen,
		   struct error *err)
{
	for (size_t i = 0; i < chosen->count; i++)
		chosen->clusters[i].permits = choice->permits;
	chosen_set_applications(choice, arena, chosen);
	if (!chosen_complete_followed(choice, arena, chosen, err))
		return false;
	for (size_t i = 0; i < chosen->count && choice->exec_refused_by != NULL; i++) {
		if (chosen_runs_commands(&chosen->clusters[i]))
			return error_set(err, "exec: sources are disabled by allow-exec in %s",
					 choice->exec_refused_by);
	}
	return true;
}

uint64_t chosen_stamp(const struct choice *choice)
{
	struct arena *arena = arena_new();
	struct error err;
	uint64_t stamp = choice->targets == NULL ? 0 : targets_stamp(choice->targets);
	for (size_t i = 0; i < choice->file_count; i++)
		stamp = hash_mix(stamp, whole_file_stamp(choice->files[i].path));
	for (size_t i = 0; i < choice->dir_count; i++) {
		const char *const *path = dir_files(choice->dirs[i], ".conf", arena, &err);
		for (; path != NULL && *path != NULL; path++)
			stamp = hash_mix(stamp, whole_file_stamp(*path));
	}
	arena_free(arena);
	return stamp;
}

const struct cluster_settings *chosen_copy(const struct choice *choice,
					   const struct cluster_settings *cluster,
					   struct arena *arena, struct error *err)
{
	struct cluster_config *config = arena_alloc(arena, sizeof(*config));
	const struct chosen one = { arena_alloc(arena, sizeof(*one.clusters)), 1 };
	config->name = arena_strdup(arena, cluster->name);
	for (size_t i = 0; i < CLUSTER_OPTION_COUNT; i++) {
		const struct cluster_value *value = &cluster->config->values[i];
		const char **items = arena_array(arena, value->count, sizeof(*items));
		for (size_t k = 0; k < value->count; k++)
			items[k] = arena_strdup(arena, value->items[k]);
		config->values[i] =
			(struct cluster_value){ .items = items,
						.count = value->count,
						.origin = arena_strdup(arena, value->origin) };
	}
	if (!cluster_settings_make(one.clusters, config, arena, err) ||
	    !chosen_finish(choice, arena, &one, err))
		return NULL;
	one.clusters->read_only = cluster->read_only;
	return one.clusters;
}
