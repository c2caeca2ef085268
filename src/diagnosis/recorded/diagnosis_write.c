/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <inttypes.h>

#include "base/bytes.h"
#include "base/fields.h"
#include "base/secret.h"
#include "base/text.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/recorded/schema.h"
#include "model/application.h"

/* No reader accepts "?", so a value without a word is never taken for another one. */
static const char *diagnosis_write_word(const struct schema_member *member, unsigned value)
{
	return value < member->words.count ? text_or(member->words.items[value], "?") : "?";
}

static void diagnosis_write_field(struct bytes *out, const char *text)
{
	struct bytes copy = { 0 };
	bytes_append_string(out, "\t");
	fields_append(out, secret_mask_output(text_or(text, ""), &copy));
	bytes_done(&copy);
}

static void diagnosis_write_text(struct bytes *out, const char *key, const char *text)
{
	if (text == NULL)
		return;
	bytes_append_string(out, key);
	diagnosis_write_field(out, text);
	bytes_append_string(out, "\n");
}

static void diagnosis_write_number(struct bytes *out, const char *key, int64_t value, int64_t least)
{
	if (value >= least)
		bytes_printf(out, "%s\t%" PRId64 "\n", key, value);
}

static void diagnosis_write_thing(struct bytes *out, const struct schema_member *member,
				  const struct thing *thing)
{
	bytes_printf(out, "%s\t%s", member->key, diagnosis_write_word(member, thing->kind));
	diagnosis_write_field(out, thing->name);
	diagnosis_write_field(out, thing->node);
	diagnosis_write_field(out, thing->proxy);
	bytes_append_string(out, "\n");
}

static void diagnosis_write_things(struct bytes *out, const struct schema_member *member,
				   const struct things *things)
{
	for (size_t i = 0; i < things->count; i++)
		diagnosis_write_thing(out, member, &things->items[i]);
}

static void diagnosis_write_names(struct bytes *out, const char *key, const struct names *names)
{
	for (size_t i = 0; i < names->count; i++)
		diagnosis_write_text(out, key, names->items[i]);
}

/* A member with its default value has no line, unless it begins a section. */
static void diagnosis_write_member(struct bytes *out, const struct schema_member *member,
				   const void *value, bool is_first)
{
	const char *key = member->key;
	switch (member->type) {
	case SCHEMA_TEXT: diagnosis_write_text(out, key, *(const char *const *)value); break;
	case SCHEMA_WORD:
		if (is_first || *(const unsigned *)value != 0)
			FIELDS_PUT(out, NULL, key,
				   diagnosis_write_word(member, *(const unsigned *)value));
		break;
	case SCHEMA_FLAG: diagnosis_write_number(out, key, *(const bool *)value, 1); break;
	case SCHEMA_NUMBER: diagnosis_write_number(out, key, *(const int64_t *)value, 1); break;
	case SCHEMA_TIME: diagnosis_write_number(out, key, *(const int64_t *)value, 0); break;
	case SCHEMA_COUNT:
		diagnosis_write_number(out, key, (int64_t) * (const size_t *)value, 1);
		break;
	case SCHEMA_CAUSE:
		if (*(const size_t *)value != PROBLEM_NO_CAUSE)
			diagnosis_write_number(out, key, (int64_t) * (const size_t *)value, 0);
		break;
	case SCHEMA_THING: diagnosis_write_thing(out, member, value); break;
	case SCHEMA_THINGS: diagnosis_write_things(out, member, value); break;
	case SCHEMA_NAMES: diagnosis_write_names(out, key, value); break;
	}
}

static void diagnosis_write_section(struct bytes *out, const struct schema_member *members,
				    const void *owner, enum diagnosis_detail detail)
{
	for (const struct schema_member *m = members; m->key != NULL; m++) {
		if (detail == DIAGNOSIS_WHOLE || m->is_fact)
			diagnosis_write_member(out, m, (const char *)owner + m->offset,
					       m == members);
	}
}

static void diagnosis_write_service(struct bytes *out, const struct path *path,
				    const struct hop *hop, enum diagnosis_detail detail)
{
	if (hop->name == NULL || (hop->state == HOP_OK && hop->mark == MARK_OK))
		return;
	const struct hop *root = path_hop(path, hop->root);
	const struct diagnosed_service service = {
		.name = hop->name,
		.state = hop->state,
		.severity = mark_severity(hop->mark),
		.losing = hop->losing,
		.reach = hop->reach,
		.probable = hop->probable,
		.root_kind = root->kind,
		.root_name = root->name,
		.root_fault = root->fault,
		.cause = map_get(&path->service_causes, hop->name),
	};
	diagnosis_write_section(out, schema_service, &service, detail);
}

void diagnosis_write(const struct problems *problems, enum diagnosis_detail detail,
		     struct bytes *out)
{
	struct diagnosis cluster = { .verdict = problems->verdict, .impact = problems->impact };
	if (problems->impact.application != NULL)
		cluster.application = problems->impact.application->title;
	bytes_append_string(out, SCHEMA_HEAD);
	diagnosis_write_section(out, schema_cluster, &cluster, detail);
	for (size_t i = 0; i < problems->count; i++) {
		struct diagnosed_problem item = { .problem = problems->items[i] };
		if (item.problem.reason != NULL)
			item.reason = *item.problem.reason;
		if (item.problem.cause != PROBLEM_NO_CAUSE)
			item.below = i - item.problem.cause;
		diagnosis_write_section(out, schema_problem, &item, detail);
	}
	VEC_FOREACH (const uint32_t, service, &problems->path->services)
		diagnosis_write_service(out, problems->path, path_hop(problems->path, *service),
					detail);
}
