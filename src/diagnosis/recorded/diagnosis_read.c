/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/recorded/schema.h"

struct diagnosis_reader {
	struct diagnosis *diagnosis;
	struct arena *arena;
	struct fields line;
	const struct schema_member *members; /* of the current section */
	void *owner;
};

static bool diagnosis_read_word(const struct schema_member *member, const char *word, unsigned *out)
{
	for (unsigned i = 0; i < member->words.count; i++) {
		if (same_text(member->words.items[i], word)) {
			*out = i;
			return true;
		}
	}
	return false;
}

static bool diagnosis_read_size(const char *text, size_t *out)
{
	int64_t number;
	if (!num_i64(text, 0, INT32_MAX, &number))
		return false;
	*out = (size_t)number;
	return true;
}

static bool diagnosis_read_thing(struct diagnosis_reader *r, const struct schema_member *member,
				 struct thing *out)
{
	char *const *field = r->line.items;
	unsigned kind;
	if (r->line.count < 5 || !diagnosis_read_word(member, field[1], &kind))
		return false;
	*out = (struct thing){
		.kind = kind,
		.name = arena_strdup(r->arena, field[2]),
		.node = field[3][0] == '\0' ? NULL : arena_strdup(r->arena, field[3]),
		.proxy = field[4][0] == '\0' ? NULL : arena_strdup(r->arena, field[4]),
	};
	return true;
}

/* The list has no capacity of its own: it is full whenever its count is a power of two. */
static void diagnosis_read_name(struct arena *arena, const char *name, struct names *names)
{
	const char **items;
	memcpy(&items, &names->items, sizeof(items));
	if ((names->count & (names->count - 1)) == 0) {
		items = arena_array(arena, names->count * 2 + 1, sizeof(*items));
		for (size_t i = 0; i < names->count; i++)
			items[i] = names->items[i];
	}
	items[names->count++] = arena_strdup(arena, name);
	names->items = items;
}

static bool diagnosis_read_member(struct diagnosis_reader *r, const struct schema_member *member)
{
	void *value = (char *)r->owner + member->offset;
	const char *text = r->line.items[1];
	struct thing thing;
	switch (member->type) {
	case SCHEMA_TEXT: *(const char **)value = arena_strdup(r->arena, text); break;
	case SCHEMA_WORD: return diagnosis_read_word(member, text, value);
	case SCHEMA_FLAG: *(bool *)value = same_text(text, "1"); break;
	case SCHEMA_NUMBER: return num_i64(text, 0, UINT32_MAX, value);
	case SCHEMA_TIME: return num_i64(text, 0, CLOCK_END_MS, value);
	case SCHEMA_COUNT:
	case SCHEMA_CAUSE: return diagnosis_read_size(text, value);
	case SCHEMA_THING: return diagnosis_read_thing(r, member, value);
	case SCHEMA_THINGS:
		if (!diagnosis_read_thing(r, member, &thing))
			return false;
		subject_add_thing(value, thing, r->arena);
		break;
	case SCHEMA_NAMES: diagnosis_read_name(r->arena, text, value); break;
	}
	return true;
}

static bool diagnosis_read_line(struct diagnosis_reader *r)
{
	const char *key = r->line.items[0];
	if (same_text(key, schema_problem->key)) {
		struct diagnosed_problem *item = vec_add(&r->diagnosis->problems, sizeof(*item));
		item->problem = (struct problem){ .hop = PATH_NONE,
						  .evidence = "",
						  .since_ms = CLOCK_UNKNOWN,
						  .cause = PROBLEM_NO_CAUSE };
		r->members = schema_problem;
		r->owner = item;
	} else if (same_text(key, schema_service->key)) {
		struct diagnosed_service *service =
			vec_add(&r->diagnosis->services, sizeof(*service));
		*service = (struct diagnosed_service){ .cause = PROBLEM_NO_CAUSE };
		r->members = schema_service;
		r->owner = service;
	}
	for (const struct schema_member *member = r->members; member->key != NULL; member++) {
		if (same_text(member->key, key))
			return r->line.count >= 2 && diagnosis_read_member(r, member);
	}
	return true;
}

/* Whether an impact has what its sentences need. */
static bool diagnosis_read_is_complete(const struct impact *impact)
{
	switch (impact->kind) {
	case IMPACT_PARTITIONED:
	case IMPACT_PARTITION_STOPPING:
	case IMPACT_PARTITION_STOPPED: return impact->node != NULL && impact->others.count > 0;
	case IMPACT_BACKEND_DOWN:
		if (impact->address != NULL)
			return impact->hit.count > 0 && impact->node != NULL;
		return impact->hit.count > 0 && impact->certainty != IMPACT_CERTAIN;
	case IMPACT_UNREACHABLE:
	case IMPACT_DEPENDENTS:
	case IMPACT_REQUESTS_FAIL:
	case IMPACT_UNCHECKED:
	case IMPACT_AT_LEAST:
	case IMPACT_ONLY: return impact->hit.count > 0;
	case IMPACT_PRIMARY_UP: return impact->node != NULL;
	default: return true;
	}
}

/* False unless each effect follows its root cause, with no other root in between. */
static bool diagnosis_read_link_causes(struct diagnosis *diagnosis)
{
	struct diagnosed_problem *all = diagnosis->problems.items;
	size_t root = 0;
	for (size_t i = 0; i < diagnosis->problems.count; i++) {
		if (all[i].below > i - root)
			return false;
		if (all[i].below == 0)
			root = i;
		else
			all[i].problem.cause = i - all[i].below;
	}
	return true;
}

static bool diagnosis_read_is_valid(const struct diagnosis *diagnosis)
{
	const size_t count = diagnosis->problems.count;
	for (size_t i = 0; i < count; i++) {
		const struct problem *p = diagnosis_problem(diagnosis, i);
		if (p->subject == NULL || p->about.name == NULL)
			return false;
	}
	VEC_FOREACH (const struct diagnosed_service, service, &diagnosis->services) {
		if (service->cause != PROBLEM_NO_CAUSE && service->cause >= count)
			return false;
	}
	if (count == 0)
		return diagnosis->verdict < SEVERITY_WARNING &&
		       diagnosis->impact.kind == IMPACT_UNKNOWN;
	return diagnosis_read_is_complete(&diagnosis->impact);
}

bool diagnosis_read(const struct bytes *text, struct arena *arena, struct diagnosis *out)
{
	struct diagnosis_reader r = {
		.diagnosis = out, .arena = arena, .members = schema_cluster, .owner = out
	};
	*out = (struct diagnosis){ .verdict = SEVERITY_UNKNOWN };
	bool ok = text->len > 0 && text_has_prefix(text->data, SCHEMA_HEAD);
	for (size_t at = strlen(SCHEMA_HEAD); ok && at < text->len;) {
		const char *line = text->data + at;
		const size_t len = strcspn(line, "\n");
		ok = line[len] == '\n' && fields_read(&r.line, line, len) &&
		     diagnosis_read_line(&r);
		at += len + 1;
	}
	fields_done(&r.line);
	if (ok && diagnosis_read_link_causes(out) && diagnosis_read_is_valid(out))
		return true;
	diagnosis_done(out);
	return false;
}

void diagnosis_done(struct diagnosis *diagnosis)
{
	vec_done(&diagnosis->problems);
	vec_done(&diagnosis->services);
}
