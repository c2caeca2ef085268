/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that the checks of `holter review` use to inspect resources and add findings. */

#include "diagnosis/review/check.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"

/* The most names in a sentence. */
#define NAMED_MOST 3
#define TEXT_SIZE  512

struct finding *review_add(struct review *review, const char *subject, const char *fmt, ...)
{
	struct finding *finding = vec_add(&review->findings, sizeof(*finding));
	char text[TEXT_SIZE];
	TEXT_FORMAT(text, fmt);
	finding->text = arena_strdup(review->arena, text);
	finding->code = review->check->code;
	finding->severity = review->check->severity;
	finding->effect = review->check->effect;
	finding->source = review->check->source;
	finding->problem = review->check->problem;
	finding->subject = arena_strdup(review->arena, text_or(subject, ""));
	return finding;
}

bool review_is_reported(const struct review *review, const char *code, const char *subject)
{
	VEC_FOREACH (const struct finding, finding, &review->findings) {
		if (same_text(finding->code, code) && same_text(finding->subject, subject))
			return true;
	}
	return false;
}

const char *review_text(struct review *review, const char *fmt, ...)
{
	char text[TEXT_SIZE];
	TEXT_FORMAT(text, fmt);
	return arena_strdup(review->arena, text);
}

const char *review_names(struct review *review, const char *const *names, size_t count)
{
	return statement_list_names(&(struct names){ names, count }, NAMED_MOST, review->arena);
}

const char *review_time(struct review *review, int64_t ms)
{
	if (ms >= 120000 && ms % 60000 == 0)
		return review_text(review, "%lldm", (long long)ms / 60000);
	if (ms % 1000 == 0 || ms >= 100000)
		return review_text(review, "%llds", (long long)ms / 1000);
	return review_text(review, "%.1fs", (double)ms / 1000);
}

const struct machine **review_machines(struct review *review, enum machine_text what, size_t *count)
{
	const struct machine **found =
		arena_array(review->arena, review->machines.count, sizeof(*found));
	*count = 0;
	VEC_FOREACH (const struct machine, machine, &review->machines) {
		if (machine->has[what])
			found[(*count)++] = machine;
	}
	return found;
}

const char *review_option(const struct review *review, const char *name, const char *other)
{
	return review->cib == NULL ? other : text_or(cib_option_value(review->cib, name), other);
}

/* Whether two names have the same digits in the same order. */
static bool review_check_same_digits(const char *a, const char *b)
{
	for (;; a++, b++) {
		while (*a != '\0' && !isdigit((unsigned char)*a))
			a++;
		while (*b != '\0' && !isdigit((unsigned char)*b))
			b++;
		if (*a != *b)
			return false;
		if (*a == '\0')
			return true;
	}
}

const char *review_nearest_name(const char *name, const char *const *known)
{
	size_t len = strcspn(name, ".");
	/* One host may have a name with its domain and one without. */
	for (size_t i = 0; len > 0 && known[i] != NULL; i++) {
		if (len == strcspn(known[i], ".") && strncasecmp(name, known[i], len) == 0 &&
		    (name[len] == '\0') != (known[i][len] == '\0'))
			return known[i];
	}
	const char *near = strlen(name) < 4 ? NULL : text_nearest(name, known);
	return near != NULL && review_check_same_digits(name, near) ? near : NULL;
}

bool review_is_agent(const struct cib_resource *resource, const char *agents)
{
	const char *own = resource->agent;
	if (text_has_prefix(own, "ocf:") && !text_has_prefix(agents, "ocf:"))
		own += strlen("ocf:");
	return text_is_choice(agents, own);
}

bool review_has_flag(const struct cib_resource *resource, unsigned flags)
{
	const struct profile_agent *agent = profile_agents_find_stock(resource->agent);
	for (size_t i = 0; i < PROFILE_PARAMETERS; i++) {
		const struct profile_option *option = &agent->options[i];
		if ((option->flag & flags) == 0)
			continue;
		const char *value = cib_value(&resource->parameters, option->parameter);
		if (option->values == NULL ? value != NULL : text_is_choice(option->values, value))
			return true;
	}
	return (agent->flags & flags) != 0;
}

const struct cib_resource *review_find_inside(const struct review *review, uint32_t resource,
					      unsigned flags)
{
	for (uint32_t i = resource; i < review->ends[resource]; i++) {
		if (review_has_flag(review_resource(review, i), flags))
			return review_resource(review, i);
	}
	return NULL;
}

const struct cib_resource *review_find_clone(const struct review *review,
					     const struct cib_resource *resource)
{
	const struct cib_resource *top = cib_top(review->cib, resource);
	return top->kind == CIB_CLONE || top->kind == CIB_BUNDLE ? top : NULL;
}

bool review_is_promotable(const struct review *review, const struct cib_resource *resource)
{
	const struct cib_resource *clone = review_find_clone(review, resource);
	if (clone == NULL)
		return false;
	return clone->kind == CIB_BUNDLE
		       ? clone->promoted_max != NULL
		       : value_true(cib_value(&clone->meta, "promotable")) || clone->is_master;
}

bool review_is_promoted_once(const struct review *review, const struct cib_resource *resource)
{
	const struct cib_resource *clone = cib_top(review->cib, resource);
	const char *most = clone->kind == CIB_BUNDLE ? clone->promoted_max
						     : cib_value(&clone->meta, "promoted-max");
	most = text_or(most, cib_value(&clone->meta, "master-max"));
	return most == NULL || strcmp(most, "1") == 0;
}

bool review_is_managed(const struct cib_resource *resource)
{
	const char *managed = cib_value(&resource->meta, "is-managed");
	return resource->kind != CIB_TEMPLATE && !pacemaker_value_is_off(managed);
}

bool review_is_disabled(const struct cib_resource *resource)
{
	return value_role(cib_value(&resource->meta, "target-role")) == PCMK_ROLE_STOPPED;
}

const char *const *review_active_nodes(const struct review *review,
				       const struct cib_resource *resource, size_t *count)
{
	const struct cluster *cluster = review->cluster;
	size_t at = cluster_resource_first(cluster, resource->id);
	*count = 0;
	if (at == CLUSTER_NONE || cluster->resources[at].last_known ||
	    !pcmk_is_running(cluster->resources[at].pcmk))
		return NULL;
	*count = cluster->resources[at].pcmk->node_count;
	return cluster->resources[at].pcmk->nodes;
}

/* Whether a name is that of a node in a bundle's replica: "BUNDLE-0". */
static bool review_check_is_replica(const struct review *review, const char *name)
{
	const char *dash = strrchr(name, '-');
	if (dash == NULL || dash[1] == '\0' || dash[1 + strspn(dash + 1, "0123456789")] != '\0')
		return false;
	const struct cib_resource *bundle = cib_resource_find(
		review->cib, arena_strndup(review->arena, name, (size_t)(dash - name)));
	return bundle != NULL && bundle->kind == CIB_BUNDLE;
}

const char *const *review_nodes(struct review *review)
{
	const struct cib *cib = review->cib;
	if (review->nodes != NULL)
		return review->nodes;
	const char **names = arena_array(review->arena, cib->node_count + cib->connection_count + 1,
					 sizeof(*names));
	size_t count = 0;
	for (size_t i = 0; i < cib->node_count; i++) {
		if (cib->nodes[i].name != NULL)
			names[count++] = cib->nodes[i].name;
	}
	for (size_t i = 0; i < cib->connection_count; i++)
		names[count++] = cib_connected_node(review_resource(review, cib->connections[i]));
	for (size_t i = 0; i < count; i++)
		map_add(&review->node_names, value_fold(names[i], review->arena), i);
	review->nodes = names;
	return names;
}

bool review_is_node(struct review *review, const char *name)
{
	review_nodes(review);
	return map_get(&review->node_names, value_fold(name, review->arena)) != MAP_NONE ||
	       review_check_is_replica(review, name);
}

void check_add_note(struct review *review, const char *text)
{
	VEC_PUSH(&review->untried, const char *, arena_strdup(review->arena, text));
}
