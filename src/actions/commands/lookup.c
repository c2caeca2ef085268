/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/lookup.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "actions/commands/place_set.h"
#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/names.h"
#include "model/tri.h"
#include "model/visibility.h"

/* The most names that a mistyped one is compared with. */
#define SIMILAR_MAX 512

/* The monitor of a connection or container that Pacemaker makes up, and of one that has none. */
#define MONITOR_MS ((int64_t)60000)

static bool is_base(const char *id, const char *base)
{
	if (id == NULL) /* a broken document has such */
		return false;
	return strcmp(id, base) == 0 || name_is_of(id, base);
}

size_t lookup_resource_id(const struct cluster *cluster, const char *id)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		if (is_base(cluster->resources[i].pcmk->id, id))
			return i;
	}
	return CLUSTER_NONE;
}

/* Whether a host's name is `word` without its domain, or the other way round. The parts of an address are no names. */
static bool is_same_host(const char *name, const char *word)
{
	size_t name_len = strcspn(name, ".");
	size_t word_len = strcspn(word, ".");
	bool both = name[name_len] == '.' && word[word_len] == '.';
	return !both && name_len == word_len && strspn(word, "0123456789") < word_len &&
	       strncasecmp(name, word, name_len) == 0;
}

static bool lookup_is_like_node(const struct cluster_node *node, const char *word)
{
	for (size_t i = 0; i < node->alias_count; i++) {
		if (strcasecmp(node->aliases[i], word) == 0 || is_same_host(node->aliases[i], word))
			return true;
	}
	return strcasecmp(node->name, word) == 0 || is_same_host(node->name, word);
}

/* Screens leave out the words that all names begin with: "lb02" is ams-edge-lb02.example.org. */
static bool lookup_is_brief_name(const struct cluster_node *node, const char *word)
{
	if (!isalpha((unsigned char)word[0]))
		return false;
	for (const char *at = node->name; *at != '\0' && *at != '.'; at++) {
		if (*at == '-' && (strcasecmp(at + 1, word) == 0 || is_same_host(at + 1, word)))
			return true;
	}
	return false;
}

/* The name of the node that matches; `word` if several do, and NULL if none does. */
static const char *lookup_match_node(const struct cluster *cluster, const char *word,
				     bool (*matches)(const struct cluster_node *, const char *))
{
	const char *found = NULL;
	for (size_t i = 0; i < cluster->node_count; i++) {
		if (!matches(&cluster->nodes[i], word))
			continue;
		if (found != NULL)
			return word;
		found = cluster->nodes[i].name;
	}
	return found;
}

const char *lookup_node_name(const struct cluster *cluster, const char *word)
{
	if (cluster_node_find(cluster, word) != NULL)
		return cluster_resolve_alias(cluster, word);
	const char *found = lookup_match_node(cluster, word, lookup_is_like_node);
	if (found == NULL)
		found = lookup_match_node(cluster, word, lookup_is_brief_name);
	return text_or(found, word);
}

const char *lookup_resource_name(const struct cluster *cluster, const char *word)
{
	const char *found = NULL;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const char *id = cluster->resources[i].pcmk->id;
		if (strcmp(cluster->resources[i].key, word) == 0 || is_base(id, word))
			return word;
		if (id == NULL || strcasecmp(id, word) != 0)
			continue;
		if (found != NULL && strcmp(found, id) != 0)
			return word;
		found = id;
	}
	return text_or(found, word);
}

/* More names are no help. */
#define OFFERED_MOST 3

/* The names that begin with a word, "db1.east or db1.west"; "" where there are none or too many. Returns `out`. */
static const char *offer(const char *word, const char *const *names, char *out, size_t size)
{
	size_t count = 0;
	size_t used = 0;
	out[0] = '\0';
	for (; *names != NULL; names++) {
		if (strncasecmp(*names, word, strlen(word)) != 0)
			continue;
		if (++count > OFFERED_MOST)
			return "";
		int len =
			snprintf(out + used, size - used, "%s%s", count == 1 ? "" : " or ", *names);
		if (len < 0 || (size_t)len >= size - used)
			return "";
		used += (size_t)len;
	}
	return out;
}

/* Says that there is no such thing, and names those of similar names. */
static bool refuse(const char *what, const char *word, const char *const *names, struct error *err)
{
	char several[300];
	const char *nearest = text_nearest(word, names);
	if (nearest == NULL && word[0] != '\0')
		nearest = offer(word, names, several, sizeof(several));
	if (!text_is_empty(nearest))
		return error_set(err, "%s %s not found; did you mean %s?", what, word, nearest);
	return error_set(err, "%s %s not found", what, word);
}

/* `what` was not read, for the first reason that a source of it gives. */
static bool refuse_unread(const struct cluster *cluster, enum section_kind kind, const char *what,
			  struct error *err)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->section_kind == kind && visibility_barrier(source) != BARRIER_NONE)
			return error_set(err, "%s is unavailable: %s; %s", what,
					 barrier_cause(source->barrier),
					 barrier_advice(source->barrier));
		if (source->section_kind == kind && source->status.reason[0] != '\0')
			return error_set(err, "%s is unavailable: %s", what, source->status.reason);
	}
	return error_set(err, "%s is unavailable", what);
}

bool lookup_pacemaker(const struct cluster *cluster, struct error *err)
{
	return cluster->pacemaker != NULL ||
	       refuse_unread(cluster, SECTION_PACEMAKER, "Pacemaker status", err);
}

bool lookup_haproxy(const struct cluster *cluster, struct error *err)
{
	return cluster->proxy_count > 0 || refuse_unread(cluster, SECTION_HAPROXY, "HAProxy", err);
}

size_t lookup_resource(const struct cluster *cluster, const char *word, struct error *err)
{
	const char *names[SIMILAR_MAX + 1] = { 0 };
	if (!lookup_pacemaker(cluster, err))
		return CLUSTER_NONE;
	size_t count = 0;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const char *id = cluster->resources[i].pcmk->id;
		if (id != NULL && strcmp(cluster->resources[i].key, word) == 0)
			return i;
		if (id != NULL && count < SIMILAR_MAX)
			names[count++] = id;
	}
	size_t found = lookup_resource_id(cluster, word);
	if (found == CLUSTER_NONE)
		refuse("resource", word, names, err);
	return found;
}

const struct cluster_node *lookup_node(const struct cluster *cluster, const char *word,
				       struct error *err)
{
	const char *names[SIMILAR_MAX + 1] = { 0 };
	if (!lookup_pacemaker(cluster, err))
		return NULL;
	const struct cluster_node *node = cluster_node_find(cluster, word);
	if (node != NULL && node->pcmk != NULL)
		return node;
	for (size_t i = 0; i < cluster->node_count && i < SIMILAR_MAX; i++)
		names[i] = cluster->nodes[i].name;
	if (node != NULL)
		error_set(err, "%s is not a Pacemaker node", word);
	else
		refuse("node", word, names, err);
	return NULL;
}

const char *lookup_hindrance(const struct cluster_node *node)
{
	return node->pcmk->online != TRI_TRUE        ? "is not online"
	       : node->pcmk->standby == TRI_TRUE     ? "is in standby"
	       : node->pcmk->maintenance == TRI_TRUE ? "is in maintenance"
						     : NULL;
}

bool lookup_is_without_quorum(const struct cluster *cluster)
{
	return cluster_lacks_quorum(cluster);
}

size_t lookup_whole(const struct cluster *cluster, size_t index)
{
	return pcmk_unit(cluster->pacemaker, index);
}

size_t lookup_outermost(const struct cluster *cluster, size_t index)
{
	return pacemaker_top(cluster->pacemaker, index);
}

static size_t leaf_from(const struct cluster *cluster, size_t index, size_t at)
{
	for (; at < cluster->resource_count; at++) {
		if (at != index &&
		    cluster->resources[at].pcmk->depth <= cluster->resources[index].pcmk->depth)
			break;
		if (pcmk_is_leaf(cluster->resources[at].pcmk))
			return at;
	}
	return CLUSTER_NONE;
}

size_t lookup_first_leaf(const struct cluster *cluster, size_t index)
{
	return leaf_from(cluster, index, index);
}

size_t lookup_next_leaf(const struct cluster *cluster, size_t index, size_t leaf)
{
	return leaf_from(cluster, index, leaf + 1);
}

bool lookup_is_blocked(const struct cluster *cluster, size_t index)
{
	for (size_t i = lookup_first_leaf(cluster, index); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, index, i)) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->managed == TRI_FALSE && r->blocked != TRI_TRUE)
			return false;
	}
	return true;
}

bool lookup_is_within(const struct cluster *cluster, const char *id, const char *whole)
{
	if (is_base(id, whole))
		return true;
	char base[NAMES_MAX];
	snprintf(base, sizeof(base), "%.*s", (int)name_base_len(id), id);
	size_t index = lookup_resource_id(cluster, base);
	for (int64_t at = index == CLUSTER_NONE ? -1 : (int64_t)index; at >= 0;
	     at = cluster->resources[at].pcmk->parent) {
		if (is_base(cluster->resources[at].pcmk->id, whole))
			return true;
	}
	return false;
}

void lookup_nodes(const struct cluster *cluster, size_t index, bool promoted, struct arena *arena,
		  struct place_set *out)
{
	size_t room = 1;
	for (size_t i = lookup_first_leaf(cluster, index); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, index, i))
		room += cluster->resources[i].pcmk->node_count;
	const char **names = arena_array(arena, room, sizeof(*names));
	*out = (struct place_set){ .names = names };
	for (size_t i = lookup_first_leaf(cluster, index); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, index, i)) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (!pcmk_is_running(r) || (promoted && r->role != PCMK_ROLE_PROMOTED) ||
		    (i != index && bundle_is_support(cluster->pacemaker, i)))
			continue;
		for (size_t n = 0; n < r->node_count; n++)
			place_set_add(names, &out->count, bundle_host(cluster, r->nodes[n]));
	}
}

/* How a word is compared with names: strcmp, or strcasecmp. */
typedef int (*comparison)(const char *a, const char *b);

/* Whether a word is one of the names of a row. */
static bool is_named(const struct cluster_proxy *p, const char *word, comparison compare)
{
	char name[1024];
	bool server = p->row->type == HAP_SERVER;
	if (compare(server ? p->row->name : p->row->proxy, word) == 0)
		return true;
	snprintf(name, sizeof(name), "%s%s%s", p->row->proxy, server ? "/" : "",
		 server ? p->row->name : "");
	if (compare(name, word) == 0)
		return true;
	snprintf(name, sizeof(name), "%s/*", p->row->proxy);
	if (server && strcmp(name, word) == 0)
		return true;
	snprintf(name, sizeof(name), "%s %s%s%s", p->instance, p->row->proxy, server ? "/" : "",
		 server ? p->row->name : "");
	if (compare(name, word) == 0)
		return true;
	/* As the proxies table has it. */
	snprintf(name, sizeof(name), "%s %s %s/%s", hap_type_name(p->row->type), p->instance,
		 p->row->proxy, p->row->name);
	return compare(name, word) == 0;
}

/* Whether rows that a word names but for capitals are spelt alike: else nobody knows which were meant. */
static bool is_one_name(const struct cluster *cluster, const struct vec *rows, bool with_proxy)
{
	const size_t *indices = rows->items;
	for (size_t i = 1; i < rows->count; i++) {
		const struct hap_row *first = cluster->proxies[indices[0]].row;
		const struct hap_row *row = cluster->proxies[indices[i]].row;
		if (strcmp(first->name, row->name) != 0 ||
		    (with_proxy && strcmp(first->proxy, row->proxy) != 0))
			return false;
	}
	return true;
}

static void find_named(const struct cluster *cluster, enum hap_type type, const char *word,
		       comparison compare, struct vec *out)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (p->row->type != type || !is_named(p, word, compare))
			continue;
		size_t *index = vec_add(out, sizeof(*index));
		*index = i;
	}
}

/* "BACKEND/NODE": the server on that node, whatever it is called. */
static void lookup_find_on_node(const struct cluster *cluster, const char *word, struct vec *out)
{
	const char *slash = strchr(word, '/');
	size_t len = slash == NULL ? 0 : (size_t)(slash - word);
	for (size_t i = 0; slash != NULL && i < cluster->proxy_count; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (p->row->type != HAP_SERVER || p->node == CLUSTER_NONE ||
		    strlen(p->row->proxy) != len || memcmp(p->row->proxy, word, len) != 0 ||
		    &cluster->nodes[p->node] !=
			    cluster_node_find(cluster, lookup_node_name(cluster, slash + 1)))
			continue;
		size_t *index = vec_add(out, sizeof(*index));
		*index = i;
	}
}

/* Says that there is no such row, and names those of similar names, with their backends where the word has one. */
static bool refuse_row(const struct cluster *cluster, enum hap_type type, const char *word,
		       struct error *err)
{
	const char *names[SIMILAR_MAX + 1] = { 0 };
	size_t count = 0;
	struct arena *arena = arena_new();
	for (size_t i = 0; i < cluster->proxy_count && count < SIMILAR_MAX; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		if (row->type != type)
			continue;
		names[count++] = type != HAP_SERVER ? row->proxy
				 : strchr(word, '/') == NULL
					 ? row->name
					 : arena_printf(arena, "%s/%s", row->proxy, row->name);
	}
	if (count == 0)
		refuse_unread(cluster, SECTION_HAPROXY, "HAProxy", err);
	else
		refuse(hap_type_name(type), word, names, err);
	arena_free(arena);
	return false;
}

bool lookup_rows(const struct cluster *cluster, enum hap_type type, const char *word,
		 struct vec *out, struct error *err)
{
	find_named(cluster, type, word, strcmp, out);
	if (out->count > 0)
		return true;
	find_named(cluster, type, word, strcasecmp, out);
	bool server = type == HAP_SERVER;
	if (out->count > 0 && is_one_name(cluster, out, !server || strchr(word, '/') != NULL))
		return true;
	out->count = 0;
	if (server)
		lookup_find_on_node(cluster, word, out);
	return out->count > 0 || refuse_row(cluster, type, word, err);
}

bool lookup_is_meant(const char *word, const char *name)
{
	const char *slash = strrchr(word, '/');
	return strcasecmp(word, name) == 0 || is_same_host(name, word) ||
	       (slash != NULL && strcasecmp(slash + 1, name) == 0);
}

const struct cib_resource *lookup_cib(const struct cluster *cluster, const char *id)
{
	return cib_resource_find(cluster->cib, id);
}

/* As the history of some node has it. */
static int64_t reported_monitor_ms(const struct cluster *cluster, const char *id)
{
	const struct pacemaker *p = cluster->pacemaker;
	for (size_t i = 0; p != NULL && i < p->history_count; i++) {
		const struct pcmk_history *h = &p->history[i];
		for (size_t k = 0; is_base(h->resource, id) && k < h->operation_count; k++) {
			if (h->operations[k].interval_ms > 0)
				return h->operations[k].interval_ms;
		}
	}
	return 0;
}

int64_t lookup_monitor_ms(const struct cluster *cluster, const char *id)
{
	/* A person can ask for something before the configuration has been read. */
	if (cluster->cib == NULL)
		return reported_monitor_ms(cluster, id);
	const struct cib_resource *r = lookup_cib(cluster, id);
	for (size_t i = 0; r != NULL && i < r->operation_count; i++) {
		const struct cib_operation *op = &r->operations[i];
		if (same_text(op->name, "monitor") && op->interval_ms > 0 &&
		    op->enabled != TRI_FALSE)
			return op->interval_ms;
	}
	return 0;
}

const char *lookup_loss(const struct cluster *cluster, const struct cluster_node *node,
			struct arena *arena)
{
	const char *id = node->pcmk->type == PCMK_NODE_REMOTE ? node->name : node->pcmk->container;
	size_t index = id == NULL ? CLUSTER_NONE : lookup_resource_id(cluster, id);
	if (index == CLUSTER_NONE || cluster->resources[index].pcmk->node_count == 0)
		return NULL;
	int64_t interval_ms = lookup_monitor_ms(cluster, id);
	return arena_printf(arena, "%s_monitor_%lld@%s=1", id,
			    (long long)(interval_ms > 0 ? interval_ms : MONITOR_MS),
			    cluster->resources[index].pcmk->nodes[0]);
}

int8_t lookup_takes_part(const struct cluster_node *node)
{
	return node->pcmk->pending == TRI_TRUE ? TRI_FALSE : node->pcmk->online;
}

const struct cib_resource *lookup_primitive(const struct cluster *cluster, const char *name,
					    struct error *err)
{
	const struct cib *cib = cluster->cib;
	size_t named = lookup_resource(cluster, name, err);
	if (named == CLUSTER_NONE)
		return NULL;
	const struct cib_resource *r = cluster->resources[named].cib;
	if (r == NULL)
		return error_null(err, "the configuration of %s is unknown%s",
				  cluster->resources[named].pcmk->id,
				  cib == NULL ? ": the CIB is unavailable" : "");
	const struct cib_resource *inner = r + 1;
	bool has_inner =
		inner < cib->resources + cib->resource_count && inner->parent == r - cib->resources;
	if (has_inner && (r->kind == CIB_CLONE || r->kind == CIB_BUNDLE))
		r = inner;
	return r->kind == CIB_PRIMITIVE
		       ? r
		       : error_null(err, "%s is a %s and has no agent; specify one of its members",
				    r->id, cib_kind_name(r->kind));
}
