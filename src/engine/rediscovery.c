/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Matches newly discovered HAProxy instances to the known sources, and retires obsolete ones. */

#include "engine/rediscovery.h"

#include <stdlib.h>

#include "base/find_text.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"

static bool rediscovery_is_same_origin(const struct haproxy_origin *a,
				       const struct haproxy_origin *b)
{
	return a->is_apart == b->is_apart && same_text(a->file, b->file);
}

/* Whether one of the first `count` findings has this spec, and is to be read. */
static bool rediscovery_is_wanted(const struct rediscovery *s, size_t count, const char *spec)
{
	if (haproxy_here_is_page(spec) && haproxy_here_has_sockets(s->found, s->found_count))
		return false;
	return FIND_BY(s->found, count, spec, spec) != NULL;
}

static bool rediscovery_is_new(const struct rediscovery *s, size_t at)
{
	const char *spec = s->found[at].spec;
	if (FIND_BY(s->known, s->known_count, spec, spec) != NULL)
		return false;
	return rediscovery_is_wanted(s, at + 1, spec) && !rediscovery_is_wanted(s, at, spec);
}

/* Whether a source's file was never in use, is gone, or declares no socket. In a container, a path
 * proves neither of the last two. */
static bool rediscovery_is_undeclared(const struct rediscovery *s,
				      const struct rediscovery_source *known)
{
	if (known->origin.is_unused)
		return true;
	if (known->origin.is_apart)
		return false;
	for (size_t i = 0; !haproxy_here_is_page(known->spec) && i < s->found_count; i++) {
		if (haproxy_here_is_page(s->found[i].spec) &&
		    rediscovery_is_same_origin(&s->found[i].origin, &known->origin))
			return true;
	}
	return known->is_file_removed;
}

/* The missing source that a finding continues, preferably from the same file; or `known_count`. */
static size_t rediscovery_find_predecessor(const struct rediscovery *s, const bool *is_missing,
					   const struct haproxy_here *found)
{
	size_t other = s->known_count;
	for (size_t i = 0; i < s->known_count; i++) {
		const struct rediscovery_source *known = &s->known[i];
		if (!is_missing[i])
			continue;
		if (rediscovery_is_same_origin(&known->origin, &found->origin))
			return i;
		if (other == s->known_count &&
		    (haproxy_here_is_page(known->spec) || rediscovery_is_undeclared(s, known)))
			other = i;
	}
	return other;
}

void rediscovery_run(const struct rediscovery *s, const struct rediscovery_ops *ops, void *user)
{
	bool *is_missing = xcalloc(s->known_count + 1, sizeof(*is_missing));
	size_t active = 0;
	for (size_t i = 0; i < s->known_count; i++) {
		const char *spec = s->known[i].spec;
		is_missing[i] = spec != NULL && !rediscovery_is_wanted(s, s->found_count, spec);
		active += spec != NULL;
	}

	for (size_t i = 0; i < s->found_count; i++) {
		const struct haproxy_here *found = &s->found[i];
		if (!rediscovery_is_new(s, i))
			continue;
		const size_t old = rediscovery_find_predecessor(s, is_missing, found);
		if (old < s->known_count) {
			is_missing[old] = false;
			/* Otherwise, the file was edited but not loaded yet. A port gives no sign. */
			if (found->is_listening || s->known[old].is_failing ||
			    (haproxy_here_is_page(s->known[old].spec) &&
			     !text_has_prefix(found->spec, "unix:/")))
				ops->replace(user, old, found);
		} else if (active == 0 || !haproxy_here_is_page(found->spec)) {
			ops->add(user, found);
			active++;
		}
	}

	for (size_t i = 0; i < s->known_count && (active > 1 || !s->keeps_one); i++) {
		if (is_missing[i] && s->known[i].is_failing &&
		    rediscovery_is_undeclared(s, &s->known[i])) {
			ops->retire(user, i);
			active--;
		}
	}
	free(is_missing);
}
