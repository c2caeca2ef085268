/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects log lines that name a different backend, resource or node than the problem's. */

#include "diagnosis/causes/mentions.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/reason.h"
#include "model/units/services.h"

/* What follows the resource in the key of an operation. */
#define OPERATIONS "_monitor_|_start_|_stop_|_promote_|_demote_|_notify_|_migrate_|_reload"

enum mentions_whose { MENTIONS_NONE, MENTIONS_OTHER, MENTIONS_OWN };

/* A name in a line. */
struct mentions_word {
	const char *name;
	const char *begin;
	const char *end;
};

static bool mentions_is_in_name(char c)
{
	return isalnum((unsigned char)c) || c == '-' || c == '_' || c == '.' || c == ':';
}

/* Finds the name at or after `word->end`, without the punctuation that follows it. */
static bool mentions_next(struct mentions_word *word, struct arena *arena)
{
	const char *at = word->end;
	while (*at != '\0' && !isalnum((unsigned char)*at) && *at != '_')
		at++;
	word->begin = at;
	while (mentions_is_in_name(*at))
		at++;
	while (at > word->begin && (at[-1] == '.' || at[-1] == ':'))
		at--;
	word->end = at;
	word->name = arena_strndup(arena, word->begin, (size_t)(at - word->begin));
	return at > word->begin;
}

/* Any server can fail requests. Of a backend that has lost some, only those count. */
static bool mentions_is_own_server(const struct cluster *c, const struct problem *p,
				   const char *name)
{
	if (p->about.kind == ENTITY_SERVER)
		return same_text(name, p->about.name);
	for (size_t i = 0; i < c->odd_proxy_count; i++) {
		if (hap_is_called(c->proxies[c->odd_proxies[i]].row, name))
			return true;
	}
	return p->of_clients || p->over;
}

/* "backend 'shop' has no server available!", "Server shop/app2 is DOWN". */
static bool mentions_has_own_backend(const struct cluster *c, const struct problem *p,
				     const char *text, struct arena *arena)
{
	for (struct mentions_word word = { .end = text }; mentions_next(&word, arena);) {
		struct mentions_word server = word;
		if (!same_text(word.name, p->about.proxy) ||
		    (word.begin > text && word.begin[-1] == '/'))
			continue;
		if (*word.end != '/' || !mentions_next(&server, arena) ||
		    mentions_is_own_server(c, p,
					   arena_printf(arena, "%s/%s", word.name, server.name)))
			return true;
	}
	return false;
}

/* For a backend, HAProxy is a witness, and names what it reports on. Its own faults can name any
 * proxy, as an error in its configuration does, but are never the result of a health check. */
static bool mentions_is_other_proxy(const struct cluster *c, const struct problem *p,
				    const struct mention *line, struct arena *arena)
{
	const struct node_service *unit = p->reason == NULL ? NULL : p->reason->unit;
	const bool is_server = unit != NULL && same_text(unit->unit, line->source);
	if (p->about.proxy != NULL && mentions_has_own_backend(c, p, line->text, arena))
		return false;
	if (!is_server && (p->about.kind == ENTITY_BACKEND || p->about.kind == ENTITY_SERVER))
		return true;
	return text_has_prefix_of("Server |Backup Server |Health check for ", line->text) ||
	       strstr(line->text, " has no server available") != NULL;
}

static size_t mentions_find_top(const struct cluster *c, size_t resource)
{
	return resource == CLUSTER_NONE ? CLUSTER_NONE : pacemaker_top(c->pacemaker, resource);
}

/* The resource in "db_start_0" or "for db on node1", or CLUSTER_NONE. Elsewhere, its name may be an
 * ordinary word. */
static size_t mentions_find_resource(const struct cluster *c, const struct mentions_word *word,
				     struct arena *arena)
{
	for (const char *at = word->name; (at = strchr(at, '_')) != NULL; at++) {
		if (text_has_prefix_of(OPERATIONS, at))
			return cluster_resource_first(
				c, arena_strndup(arena, word->name, (size_t)(at - word->name)));
	}
	return text_has_prefix(word->end, " on ") ? cluster_resource_first(c, word->name)
						  : CLUSTER_NONE;
}

/* A fence device serves whatever is being recovered. */
static enum mentions_whose mentions_judge_resource(const struct cluster *c, const struct problem *p,
						   size_t resource)
{
	const struct entity *entity;
	if (pacemaker_is_fence_device(c->resources[resource].pcmk))
		return MENTIONS_NONE;
	for (size_t i = 0; (entity = problem_entity(p, i)) != NULL; i++) {
		const size_t own = cluster_resource_first(c, subject_resource(entity));
		if (mentions_find_top(c, own) == mentions_find_top(c, resource))
			return MENTIONS_OWN;
	}
	return MENTIONS_OTHER;
}

/* A node may name itself, and the one in trouble may name any peer that it has lost. */
static enum mentions_whose mentions_judge_node(const struct cluster *c, const struct problem *p,
					       const struct mention *line, const char *name)
{
	const char *own = subject_node(&p->about);
	if (own == NULL || cluster_node_find(c, name) == NULL)
		return MENTIONS_NONE;
	if (same_text(name, own))
		return MENTIONS_OWN;
	return same_text(line->host, name) || same_text(line->host, own) ? MENTIONS_NONE
									 : MENTIONS_OTHER;
}

static bool mentions_is_other_in_cluster(const struct cluster *c, const struct problem *p,
					 const struct mention *line, struct arena *arena)
{
	bool has_other = false;
	for (struct mentions_word word = { .end = line->text }; mentions_next(&word, arena);) {
		const size_t resource = mentions_find_resource(c, &word, arena);
		const enum mentions_whose whose =
			resource == CLUSTER_NONE ? mentions_judge_node(c, p, line, word.name)
						 : mentions_judge_resource(c, p, resource);
		if (whose == MENTIONS_OWN)
			return false;
		has_other |= whose == MENTIONS_OTHER;
	}
	return has_other;
}

bool mentions_is_of_other(const struct cluster *c, const struct problem *p,
			  const struct mention *line, struct arena *scratch)
{
	if (strstr(line->source, "haproxy") != NULL)
		return mentions_is_other_proxy(c, p, line, scratch);
	/* A backend's problem does not say which resources are behind it. */
	if (strstr(line->source, "pacemaker") == NULL || p->about.proxy != NULL)
		return false;
	return mentions_is_other_in_cluster(c, p, line, scratch);
}
