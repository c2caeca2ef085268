/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes, parses and describes the node attributes that announce an action to other operators. */

#include "model/action_note.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/action_phrase.h"
#include "model/note_field.h"

#define VERSION "1/"

/* In bytes, before encoding. */
#define USER_SIZE NOTE_FIELD_USER_SIZE
#define TEXT_SIZE NOTE_FIELD_TEXT_SIZE
#define LIST_SIZE 512

#define DURATION_MAX CLOCK_DAY_MS

/* The operator's clock may be ahead by this much. */
#define SKEW_MS 3000

/* Stands in for a limit that a log has cut off. */
#define USUAL_LIMIT_MS 60000

#define X(id, ...) { __VA_ARGS__ },
static const struct {
	const char *word;
	const char *audit_word;
	const char *words;
} outcomes[] = { ACTION_NOTE_OUTCOMES(X) };
#undef X

bool action_note_is_attribute(const char *name)
{
	return text_has_prefix_of(ACTION_NOTE_BEGUN "|" ACTION_NOTE_ENDED, name);
}

/* Pacemaker cuts a line for syslog at 256 bytes, so what history needs comes first. */
const char *action_note_format_begin(const struct action_note *note, struct arena *arena)
{
	struct bytes out = { 0 };
	bytes_printf(&out, VERSION "%" PRId64 "/", note->id);
	note_field_put(&out, note->user, USER_SIZE);
	note_field_put(&out, note->command, TEXT_SIZE);
	note_field_put_list(&out, note->changed, LIST_SIZE);
	note_field_put_list(&out, note->node, LIST_SIZE);
	note_field_put(&out, note->reason, TEXT_SIZE);
	note_field_put_list(&out, note->tools, LIST_SIZE);
	note_field_put(&out, action_verb_forms(note->verb).imperative, TEXT_SIZE);
	note_field_put(&out, note->verb == ACTION_OTHER ? "" : note->object, TEXT_SIZE);
	bytes_printf(&out, "%" PRId64 "/%" PRId64 "/%" PRId64 "/", note->likely_ms, note->most_ms,
		     note->limit_ms);
	note_field_put_list(&out, note->services, LIST_SIZE);
	note_field_put_list(&out, note->effects, LIST_SIZE);
	note_field_put(&out, text_or(note->owner, ""), USER_SIZE);
	return arena_take(arena, &out);
}

const char *action_note_format_end(const struct action_note *note, struct arena *arena)
{
	struct bytes out = { 0 };
	bytes_printf(&out, VERSION "%" PRId64 "/%s/%" PRId64 "/", note->id,
		     outcomes[note->outcome].word, note->took_ms);
	if (note->down_ms > 0) {
		bytes_printf(&out, "%" PRId64 "/%" PRId64 "/", note->down_ms, note->down_count);
		note_field_put_list(&out, note->down, LIST_SIZE);
	}
	return arena_take(arena, &out);
}

static enum action_verb action_note_next_verb(const char **rest)
{
	char word[32];
	note_field_next(rest, word, sizeof(word));
	enum action_verb verb = ACTION_VERB_COUNT - 1;
	while (verb > ACTION_OTHER && strcmp(word, action_verb_forms(verb).imperative) != 0)
		verb--;
	return verb;
}

bool action_note_parse_begin(const char *value, struct arena *arena, struct action_note *note)
{
	if (!text_has_prefix(value, VERSION))
		return false;
	const char *rest = value + strlen(VERSION);
	*note = (struct action_note){ .id = note_field_next_number(&rest, NOTE_FIELD_TIME_MAX) };
	note->user = note_field_next_text(&rest, USER_SIZE, arena);
	note->command = note_field_next_text(&rest, TEXT_SIZE, arena);
	note->changed = note_field_next_text(&rest, LIST_SIZE, arena);
	note->node = note_field_next_text(&rest, LIST_SIZE, arena);
	note->reason = note_field_next_text(&rest, TEXT_SIZE, arena);
	note->tools = note_field_next_text(&rest, LIST_SIZE, arena);
	const enum action_verb verb = action_note_next_verb(&rest);
	note->object = note_field_next_text(&rest, TEXT_SIZE, arena);
	note->verb = note->object[0] == '\0' ? ACTION_OTHER : verb;
	note->likely_ms = note_field_next_number(&rest, DURATION_MAX);
	note->most_ms = note_field_next_number(&rest, DURATION_MAX);
	note->limit_ms = note_field_next_number(&rest, DURATION_MAX);
	note->services = note_field_next_text(&rest, LIST_SIZE, arena);
	note->effects = note_field_next_text(&rest, LIST_SIZE, arena);
	note->owner = note_field_next_text(&rest, USER_SIZE, arena);
	return note->id > 0 && note->user[0] != '\0' && note->command[0] != '\0';
}

/* Whether a list has exactly this many names and nothing else, since it is printed as a finding. */
static bool action_note_has_names(const char *list, int64_t count)
{
	for (; count > 0; count--) {
		const size_t len = strspn(list, NOTE_FIELD_CHARS ":");
		if (len == 0 || list[len] != (count > 1 ? ' ' : '\0'))
			return false;
		list += len + 1;
	}
	return true;
}

/* Several logs can have the same outcome, and cut it off at different places. */
static void action_note_parse_impact(const char *rest, struct arena *arena,
				     struct action_note *note)
{
	const int64_t down_ms = note_field_next_number(&rest, DURATION_MAX);
	const int64_t count = note_field_next_number(&rest, INT32_MAX);
	const char *down = note_field_next_text(&rest, LIST_SIZE, arena);
	if (count == 0 || (down[0] == '\0' && note->down_ms > 0))
		return;
	note->down_ms = down_ms;
	note->down_count = count;
	note->down = action_note_has_names(down, MIN(count, ACTION_NOTE_NAMED)) ? down : "";
}

bool action_note_parse_end(const char *value, struct arena *arena, struct action_note *note)
{
	char word[32];
	if (!text_has_prefix(value, VERSION))
		return false;
	const char *rest = value + strlen(VERSION);
	if (note_field_next_number(&rest, NOTE_FIELD_TIME_MAX) != note->id)
		return false;
	note_field_next(&rest, word, sizeof(word));
	const int64_t took_ms = note_field_next_number(&rest, DURATION_MAX);
	if (strcmp(word, outcomes[NOTE_OPEN].word) == 0) {
		note->limit_ms = MAX(note->limit_ms, took_ms + ACTION_NOTE_EXPIRY_MS);
		return true;
	}
	for (enum note_outcome i = NOTE_DONE; i < NOTE_OUTCOME_COUNT; i++) {
		if (strcmp(word, outcomes[i].word) != 0)
			continue;
		note->outcome = i;
		note->took_ms = took_ms;
		action_note_parse_impact(rest, arena, note);
		return true;
	}
	return false;
}

const char *action_note_audit_word(enum note_outcome outcome)
{
	return outcomes[outcome].audit_word;
}

enum note_outcome action_note_parse_audit(const char *value)
{
	const size_t len = strcspn(value, ":;");
	enum note_outcome outcome = 0;
	while (outcome < NOTE_OUTCOME_COUNT &&
	       !slice_is((struct slice){ value, len }, outcomes[outcome].audit_word))
		outcome++;
	return outcome;
}

bool action_note_is_running(const struct action_note *note, int64_t now_ms)
{
	return note->outcome == NOTE_OPEN && !note->is_abandoned && now_ms >= note->id - SKEW_MS &&
	       now_ms <= note->id + action_note_span_ms(note);
}

int64_t action_note_span_ms(const struct action_note *note)
{
	if (note->outcome != NOTE_OPEN)
		return note->took_ms;
	return note->limit_ms > 0 ? note->limit_ms : USUAL_LIMIT_MS;
}

bool action_note_has(const char *list, const char *prefix, const char *name)
{
	char word[LIST_SIZE];
	return name != NULL &&
	       snprintf(word, sizeof(word), "%s%s", prefix, name) < (int)sizeof(word) &&
	       text_has_word(list, word);
}

const char *action_note_reason(const struct action_note *note, struct arena *arena)
{
	return note->reason[0] == '\0' ? "" : arena_printf(arena, " (\"%s\")", note->reason);
}

const char *action_note_impact(const struct action_note *note, struct arena *arena)
{
	if (note->down_ms == 0)
		return NULL;
	const char *blank = strchr(note->down, ' ');
	const char *who = arena_printf(arena, "%" PRId64 " service%s", note->down_count,
				       text_plural(note->down_count));
	if (note->down_count == 1 && note->down[0] != '\0')
		who = note->down;
	else if (note->down_count == ACTION_NOTE_NAMED && blank != NULL)
		who = arena_printf(arena, "%.*s and%s", (int)(blank - note->down), note->down,
				   blank);
	return arena_printf(arena, "%s down for %s", who,
			    CLOCK_DURATION(MAX((note->down_ms + 500) / 1000, 1) * 1000));
}

/* Without a verb, the object is the quoted command. An undo quotes what it reverses, and screens
 * shorten no names between quotation marks. */
static struct action_verb_forms action_note_phrase(const struct action_note *note,
						   struct arena *arena, const char **object)
{
	*object = note->object;
	const enum action_verb verb =
		note->verb != ACTION_OTHER
			? note->verb
			: action_phrase_find(note->command, &(struct vec){ 0 }, arena, object);
	if (verb == ACTION_OTHER) {
		*object = arena_printf(arena, "\"%s\"", note->command);
		return (struct action_verb_forms){ "run", "running", "ran" };
	}
	if (verb == ACTION_UNDO && **object == '"') {
		const char *quoted = *object + 1;
		const size_t len = strlen(quoted);
		*object = arena_printf(arena, "the request to %.*s",
				       (int)(len - (len > 0 && quoted[len - 1] == '"')), quoted);
	}
	return action_verb_forms(verb);
}

const char *action_note_deed(const struct action_note *note, struct arena *arena)
{
	const char *object;
	const struct action_verb_forms forms = action_note_phrase(note, arena, &object);
	return arena_printf(arena, "%s is %s %s", note->user, forms.progressive, object);
}

const char *action_note_request(const struct action_note *note, struct arena *arena)
{
	const char *object;
	const struct action_verb_forms forms = action_note_phrase(note, arena, &object);
	return arena_printf(arena, "%s %s", forms.imperative, object);
}

const char *action_note_past(const struct action_note *note, struct arena *arena)
{
	const char *object;
	const struct action_verb_forms forms = action_note_phrase(note, arena, &object);
	if (note->outcome == NOTE_DONE)
		return arena_printf(arena, "%s %s %s", note->user, forms.past, object);
	return arena_printf(arena, "%s %s to %s %s", note->user,
			    note->outcome == NOTE_OPEN ? "began" : "tried", forms.imperative,
			    object);
}

const char *action_note_summary(const struct action_note *note, struct arena *arena)
{
	const char *outcome = note->outcome == NOTE_DONE ? NULL : outcomes[note->outcome].words;
	return arena_printf(arena, "%s%s%s", action_note_past(note, arena),
			    arena_prefixed(arena, ": ", outcome), action_note_reason(note, arena));
}

const char *action_note_author(const struct action_note *note, const char *request,
			       struct arena *arena)
{
	return arena_printf(arena, "%s, to %s%s", note->user,
			    request != NULL ? request : action_note_request(note, arena),
			    action_note_reason(note, arena));
}

const char *action_note_sentence(const struct action_note *note, struct arena *arena)
{
	const char *summary = action_note_summary(note, arena);
	if (note->outcome == NOTE_OPEN)
		return summary;
	return arena_printf(arena, "%s; took %s", summary,
			    CLOCK_DURATION(MAX(note->took_ms / 1000, 1) * 1000));
}
