/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes a configuration change that may have caused a problem, with its old and new values. */

#include "diagnosis/causes/change_text.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"

/* Times of changes and failures are exact to a second or two. */
#define JUST_BEFORE_MS 3000

static const char *change_text_of_values(const char *setting, const char *was, const char *is,
					 struct arena *arena)
{
	if (was == NULL)
		return arena_printf(arena, "%s was set to %s (unset before)", setting, is);
	if (is == NULL)
		return arena_printf(arena, "%s was deleted (it was %s)", setting, was);
	return arena_printf(arena, "%s was changed from %s to %s", setting, was, is);
}

/* The first value of an attribute in XML; `key` is ` NAME="`. */
static const char *change_text_xml_value(const char *xml, const char *key, struct arena *arena)
{
	const char *at = strstr(xml, key);
	if (at == NULL)
		return NULL;
	at += strlen(key);
	return arena_strndup(arena, at, strcspn(at, "\""));
}

/* The key of an attribute of `xml` that `other` lacks or has with another value, or NULL. */
static const char *change_text_xml_difference(const char *xml, const char *other,
					      struct arena *arena)
{
	for (const char *at = xml; (at = strchr(at, ' ')) != NULL; at++) {
		const size_t len = strcspn(at + 1, " =") + 1;
		if (!text_has_prefix(at + len, "=\""))
			continue;
		const char *key = arena_strndup(arena, at, len + 2);
		if (!same_or_none(change_text_xml_value(xml, key, arena),
				  change_text_xml_value(other, key, arena)))
			return key;
	}
	return NULL;
}

static const char *change_text_of_constraint(const struct old_value *f, struct arena *arena)
{
	if (f->was == NULL || f->is == NULL)
		return arena_printf(arena, "constraint %s was %s", f->name,
				    f->was == NULL ? "added" : "deleted");
	const char *key = change_text_xml_difference(f->is, f->was, arena);
	if (key == NULL)
		key = change_text_xml_difference(f->was, f->is, arena);
	if (key == NULL)
		return arena_printf(arena, "constraint %s was changed", f->name);
	const char *setting = arena_printf(arena, "%.*s of constraint %s", (int)strlen(key) - 3,
					   key + 1, f->name);
	return change_text_of_values(setting, change_text_xml_value(f->was, key, arena),
				     change_text_xml_value(f->is, key, arena), arena);
}

static const char *change_text_of_file(const struct old_value *f, struct arena *arena)
{
	const char *slash = strrchr(f->name, '/');
	const char *file =
		arena_printf(arena, "%s on %s", slash == NULL ? f->name : slash + 1, f->owner);
	if (f->was == NULL && f->is == NULL)
		return arena_printf(arena, "%s was changed", file);
	if (f->part != NULL)
		file = arena_printf(arena, "%s in %s", f->part, file);
	if (f->was == NULL)
		return arena_printf(arena, "\"%s\" was added to %s", f->is, file);
	if (f->is == NULL)
		return arena_printf(arena, "\"%s\" was removed from %s", f->was, file);
	return arena_printf(arena, "\"%s\" was changed to \"%s\" in %s", f->was, f->is, file);
}

static const char *change_text_setting(const struct old_value *f, const char *subject,
				       struct arena *arena)
{
	const char *name = f->name;
	if (f->kind == OLD_VALUE_DEFAULT)
		return arena_printf(arena, "%s in %s", name, f->part);
	if (f->kind == OLD_VALUE_RUNTIME && f->part != NULL)
		return arena_printf(arena, "%s of %s/%s", name, f->owner, f->part);
	if (f->kind == OLD_VALUE_OPERATION)
		name = arena_printf(arena, "%s %s", f->part, name);
	if (same_or_any(f->owner, subject))
		return name;
	return arena_printf(arena, "%s of %s", name, f->owner);
}

const char *causes_change_text(const struct old_value *change, const char *subject,
			       struct arena *arena)
{
	const char *what;
	if (change->kind == OLD_VALUE_CONSTRAINT)
		what = change_text_of_constraint(change, arena);
	else if (change->kind == OLD_VALUE_FILE)
		what = change_text_of_file(change, arena);
	else
		what = change_text_of_values(change_text_setting(change, subject, arena),
					     change->was, change->is, arena);
	if (change->kind == OLD_VALUE_RUNTIME)
		return arena_printf(arena, "%s at run time", what);
	return change->by == NULL ? what : arena_printf(arena, "%s by %s", what, change->by);
}

const char *causes_time_text(const struct old_value *change, int64_t onset_ms, int64_t now_ms,
			     struct arena *arena)
{
	if (onset_ms == CLOCK_UNKNOWN)
		return arena_printf(arena, "%s %s",
				    CLOCK_AGO(now_ms > change->at_ms ? now_ms - change->at_ms : 0),
				    clock_ago_word());
	if (onset_ms - change->at_ms < JUST_BEFORE_MS)
		return "just before";
	return arena_printf(arena, "%s before", CLOCK_AGO(onset_ms - change->at_ms));
}

const char *causes_change_evidence(const struct old_value *change, struct arena *arena)
{
	const char *xml =
		change->kind == OLD_VALUE_CONSTRAINT ? text_or(change->is, change->was) : "";
	return arena_printf(arena, "at %s, %s%s%s", CLOCK_RFC3339(change->at_ms),
			    causes_change_text(change, NULL, arena), xml[0] == '\0' ? "" : ": ",
			    xml);
}

const char *causes_append(const char *text, const char *more, struct arena *arena)
{
	return text_is_empty(text) ? more : arena_printf(arena, "%s; %s", text, more);
}
