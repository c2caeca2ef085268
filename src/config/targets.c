/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the clusters to follow from Prometheus file_sd target lists. */

#include "config/targets.h"

#include <ctype.h>
#include <glob.h>
#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files/decode.h"
#include "base/files/whole_file.h"
#include "base/hash.h"
#include "base/labels.h"
#include "base/num.h"
#include "base/percent.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/user.h"

#define BLANKS " \t\r\n"

/* A list that is read group by group, so that an error can name its line. */
struct reading {
	const char *text;
	size_t len;
	size_t at;
	size_t counted; /* position up to which … */
	int line; /* … lines were counted */
	const char *path;
	struct arena *arena;
	struct error *err;
};

static int targets_line_at(struct reading *r, size_t at)
{
	for (; r->counted < at; r->counted++)
		r->line += r->text[r->counted] == '\n';
	return r->line;
}

/* Skips blanks. Returns the next character, or 0 at the end. */
static char targets_next(struct reading *r)
{
	while (r->at < r->len && r->text[r->at] != '\0' && strchr(BLANKS, r->text[r->at]) != NULL)
		r->at++;
	return r->at < r->len ? r->text[r->at] : '\0';
}

static bool targets_refuse(struct reading *r, const char *what)
{
	return error_set(r->err, "%s:%d: %s", r->path, targets_line_at(r, r->at), what);
}

/* Prometheus accepts any text as a target: if it is no host, only that target is unreachable. So special characters are encoded
 * (%XX), and cannot add a user, a path or another host to the address. */
static const char *targets_make_address(struct arena *arena, const char *scheme, const char *target)
{
	struct bytes text = { 0 };
	int64_t number;
	const char *colon = strrchr(target, ':');
	const char *port = colon != NULL && num_i64(colon + 1, 1, UINT16_MAX, &number)
				   ? colon
				   : target + strlen(target);
	const bool is_ipv6 = target[0] == '[' && port[-1] == ']';
	bytes_printf(&text, "%s://", scheme);
	percent_append(&text, slice_between(target, port), is_ipv6 ? "-._[:]" : "-._");
	bytes_printf(&text, "%s/", port);
	return arena_take(arena, &text);
}

static bool targets_add_target(struct reading *r, struct targets *targets, const char *target,
			       const char *name, const char *scheme,
			       const struct cluster_value *labels)
{
	if (target[0] == '\0' || !text_is_clean(target))
		return targets_refuse(r, "expected HOST:PORT in targets");
	if (targets->count == TARGETS_MAX)
		return targets_refuse(r, "too many targets");
	const char *address = targets_make_address(r->arena, scheme, target);
	targets->items = arena_grow(r->arena, targets->items, targets->count, &targets->cap,
				    sizeof(*targets->items));
	struct cluster_config *config = &targets->items[targets->count++];
	*config = (struct cluster_config){
		.name = arena_strdup(r->arena, text_or(name, target)),
	};
	config->values[CLUSTER_LABELS] = *labels;
	config->values[CLUSTER_FOLLOW] = (struct cluster_value){
		.items = arena_copy(r->arena, &address, 1, sizeof(address)),
		.count = 1,
		.origin = labels->origin,
	};
	return true;
}

/* Whether a label is for the cluster: not Prometheus' own, not empty (that means none), and not too long for holter. */
static bool targets_is_for_cluster(const char *key, const char *value)
{
	return key[0] != '\0' && !text_has_prefix(key, "__") && value[0] != '\0' &&
	       strlen(value) <= LABEL_VALUE_MAX;
}

static bool targets_has_label(const char *const *items, size_t count, const char *name)
{
	size_t len = strlen(name);
	for (size_t i = 0; i < count; i++) {
		if (strncmp(items[i], name, len) == 0 && items[i][len] == ':')
			return true;
	}
	return false;
}

/* Converts the labels of a group to those of a configuration. */
static bool targets_read_labels(struct reading *r, json_t *labels, const char **name,
				const char **scheme, struct cluster_value *out)
{
	const char *key;
	json_t *item;
	const char **items = arena_array(r->arena, json_object_size(labels), sizeof(*items));
	json_object_foreach(labels, key, item)
	{
		const char *value = json_is_null(item) ? "" : json_string_value(item);
		if (value == NULL || !text_is_clean(value))
			return targets_refuse(r, "expected a string for each label");
		/* Since Prometheus 3, a label's name may have any character. Replaces them with "_", as Prometheus does for older systems. */
		char *ours = arena_strdup(r->arena, key);
		for (char *c = ours; *c != '\0'; c++) {
			if ((unsigned char)*c >= 0x80 || !isalnum((unsigned char)*c) ||
			    (c == ours && isdigit((unsigned char)*c)))
				*c = '_';
		}
		if (strcmp(key, "cluster") == 0 && value[0] != '\0')
			*name = arena_strdup(r->arena, value);
		else if (strcmp(key, "__scheme__") == 0 && value[0] != '\0')
			*scheme = arena_strdup(r->arena, value);
		else if (targets_is_for_cluster(key, value) &&
			 !targets_has_label(items, out->count, ours))
			items[out->count++] = arena_printf(r->arena, "%s:%s", ours, value);
	}
	out->items = items;
	return true;
}

static bool targets_read_group(struct reading *r, json_t *group, struct targets *targets)
{
	size_t i;
	json_t *item;
	const char *name = NULL;
	const char *scheme = "https";
	json_t *list = json_object_get(group, "targets");
	json_t *labels = json_object_get(group, "labels");
	struct cluster_value value = {
		.origin = arena_printf(r->arena, "%s:%d", r->path, targets_line_at(r, r->at)),
	};
	if (!(json_is_array(list) || json_is_null(list)) ||
	    (labels != NULL && !json_is_null(labels) && !json_is_object(labels)))
		return targets_refuse(
			r, "expected { \"targets\": [\"HOST:PORT\"], \"labels\": { … } }");
	if (!targets_read_labels(r, labels, &name, &scheme, &value))
		return false;
	json_array_foreach(list, i, item)
	{
		const char *target = text_or(json_string_value(item), "");
		if (!targets_add_target(r, targets, target, name, scheme, &value))
			return false;
	}
	return true;
}

/* Reads one element of the list. The JSON parser finds its end. */
static bool targets_parse_group(struct reading *r, struct targets *targets)
{
	json_error_t why;
	json_t *group = json_loadb(r->text + r->at, r->len - r->at,
				   JSON_DISABLE_EOF_CHECK | JSON_REJECT_DUPLICATES, &why);
	if (group == NULL)
		return error_set(r->err, "%s:%d: %s", r->path,
				 targets_line_at(r, r->at) + why.line - 1, why.text);
	bool ok = targets_read_group(r, group, targets);
	json_decref(group);
	r->at += (size_t)why.position;
	return ok;
}

bool targets_read(const char *text, size_t len, const char *path, struct arena *arena,
		  struct targets *targets, struct error *err)
{
	struct reading r = {
		.text = text,
		.len = len,
		.line = 1,
		.path = path,
		.arena = arena,
		.err = err,
	};
	if (targets_next(&r) != '[')
		return targets_refuse(&r, "expected a list: [ { \"targets\": [\"HOST:PORT\"] } ]");
	r.at++;
	for (bool first = true; targets_next(&r) != ']'; first = false) {
		if (!first && targets_next(&r) != ',')
			return targets_refuse(&r, "expected , or ] after a target group");
		r.at += !first;
		if (targets_next(&r) != '{')
			return targets_refuse(&r, "expected a target group: { … }");
		if (!targets_parse_group(&r, targets))
			return false;
	}
	r.at++;
	return (targets_next(&r) == '\0' && r.at == len) ||
	       targets_refuse(&r, "unexpected text after the list");
}

static bool targets_read_file(const char *path, struct arena *arena, struct targets *targets,
			      struct error *err)
{
	struct bytes raw = { 0 };
	struct bytes text = { 0 };
	bool ok = whole_file_read(path, TARGETS_FILE_MAX, &raw, err) &&
		  decode_whole(text_or(raw.data, ""), raw.len, TARGETS_FILE_MAX, &text, err) &&
		  targets_read(text_or(text.data, ""), text.len, arena_strdup(arena, path), arena,
			       targets, err);
	bytes_done(&raw);
	bytes_done(&text);
	return ok;
}

/* Returns the next of the patterns, which commas separate, or NULL. */
static const char *targets_next_pattern(const char **patterns, struct arena *arena)
{
	*patterns += strspn(*patterns, ",");
	size_t len = strcspn(*patterns, ",");
	if (len == 0)
		return NULL;
	const char *pattern = user_path(arena_strndup(arena, *patterns, len), arena);
	*patterns += len;
	return pattern;
}

/* Reads the files in the order of their names. */
bool targets_find(const char *patterns, struct arena *arena, struct targets *targets,
		  struct error *err)
{
	const char *pattern;
	bool ok = true;
	while (ok && (pattern = targets_next_pattern(&patterns, arena)) != NULL) {
		glob_t found;
		if (glob(pattern, 0, NULL, &found) != 0) {
			targets->missing = pattern;
			continue;
		}
		for (size_t i = 0; ok && i < found.gl_pathc; i++)
			ok = targets_read_file(found.gl_pathv[i], arena, targets, err);
		globfree(&found);
	}
	return ok;
}

uint64_t targets_stamp(const char *patterns)
{
	struct arena *arena = arena_new();
	uint64_t stamp = 0;
	const char *pattern;
	while ((pattern = targets_next_pattern(&patterns, arena)) != NULL) {
		glob_t found;
		if (glob(pattern, 0, NULL, &found) != 0)
			continue;
		for (size_t i = 0; i < found.gl_pathc; i++)
			stamp = hash_mix(stamp, whole_file_stamp(found.gl_pathv[i]));
		globfree(&found);
	}
	arena_free(arena);
	return stamp;
}
