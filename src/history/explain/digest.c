/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Condenses a log for `holter explain`: counts repeated messages, and groups the lines that belong
 * to one failure. */

#include "history/explain/digest.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "history/timeline/log_meaning.h"

/* Maximum scratch memory for lines before it is freed. */
#define SCRATCH_MAX_BYTES (1 << 20)

/* Maximum number of known entries, the same of unknown ones, and their size: a hostile log could contain any number. */
#define ENTRIES_MAX       1000
#define ENTRIES_MAX_BYTES (32 << 20)

/* A system's log is mostly other programs' lines without a level. This many messages are listed. */
#define FOREIGN_MAX 20
#define DAEMONS     "Keepalived|keepalived|haproxy|corosync|pacemaker|sbd|booth|dlm_controld"

/* Longer lines are cut when quoted. */
#define QUOTE_SIZE 4096

/* Lines this long before or after a failure can belong to it. */
#define NEAR_MS INT64_C(30000)

/* A line, and what is known about it. */
struct item {
	const struct paste_line *line;
	struct log_meaning meaning;
	struct failure_line failure_line;
	bool has_failure_line;
};

struct digest *digest_new(const struct catalogue *catalogue)
{
	struct digest *digest = xcalloc(1, sizeof(*digest));
	digest->catalogue = catalogue;
	digest->arena = arena_new();
	digest->scratch = arena_new();
	return digest;
}

void digest_free(struct digest *digest)
{
	vec_done(&digest->entries);
	vec_done(&digest->unmarked);
	map_done(&digest->shapes);
	map_done(&digest->keys);
	map_done(&digest->latest);
	arena_free(digest->scratch);
	arena_free(digest->arena);
	free(digest);
}

/* NULL for MAP_NONE. */
static struct digest_entry *digest_at(const struct digest *digest, size_t index)
{
	struct digest_entry **entries = digest->entries.items;
	return index < digest->entries.count ? entries[index] : NULL;
}

/* A masked copy; NULL if the text is empty. */
static const char *digest_quote(struct arena *arena, struct slice text)
{
	char masked[QUOTE_SIZE];
	if (text.len == 0)
		return NULL;
	return arena_strdup(arena, secret_mask_line(text.s, text.len, masked, sizeof(masked)));
}

static const char *digest_keep(struct digest *digest, const char *text)
{
	return arena_strdup(digest->arena, text);
}

static struct digest_help digest_help(struct digest *digest, const struct log_meaning *meaning)
{
	struct digest_help help = { .means = digest_keep(digest, meaning->means) };
	if (meaning->row != NULL)
		help.steps = log_meaning_steps(meaning, digest->arena, &help.step_count);
	return help;
}

/* A name without the number of a clone instance, or a host without its domain. NULL if it is empty. */
static const char *digest_name(struct digest *digest, struct slice name, const char *end)
{
	return digest_quote(digest->scratch, slice_before(name, end));
}

static const char *digest_subject(struct digest *digest, const struct item *item)
{
	const struct slice program = item->line->parts.program;
	const char *named = text_or(item->meaning.resource, item->meaning.unit);
	if (item->has_failure_line)
		return digest_name(digest, item->failure_line.speaker, ":");
	if (named != NULL)
		return digest_name(digest, slice_of(named), ":");
	return digest_name(digest, slice_before(slice_after(program, "("), ")"), ":");
}

static const char *digest_node(struct digest *digest, const struct item *item)
{
	const char *node = item->meaning.node;
	return digest_name(digest, node != NULL ? slice_of(node) : item->line->parts.host, ".");
}

static void digest_touch(struct digest *digest, struct digest_entry *entry)
{
	entry->count++;
	entry->at_ms = digest->at_ms;
}

/* Returns the index of a new entry; MAP_NONE: there are too many. */
static size_t digest_add_entry(struct digest *digest, const struct item *item,
			       enum digest_kind kind)
{
	const size_t unknown = digest->unknown_entries;
	const size_t count = kind == DIGEST_UNKNOWN ? unknown : digest->entries.count - unknown;
	if (count == ENTRIES_MAX || arena_size(digest->arena) > ENTRIES_MAX_BYTES) {
		digest->counts.left_out++;
		return MAP_NONE;
	}
	struct digest_entry *entry = arena_alloc(digest->arena, sizeof(*entry));
	*entry = (struct digest_entry){
		.kind = kind,
		.line = digest_quote(digest->arena, item->line->whole),
		.help = digest_help(digest, &item->meaning),
		.subject = digest_keep(digest, digest_subject(digest, item)),
		.node = digest_keep(digest, digest_node(digest, item)),
		.is_of_unit = item->meaning.unit != NULL,
	};
	digest_touch(digest, entry);
	digest->unknown_entries += kind == DIGEST_UNKNOWN;
	VEC_PUSH(&digest->entries, struct digest_entry *, entry);
	return digest->entries.count - 1;
}

/* A text without its numbers, in which the lines of one message differ, after `room` unset bytes. */
static char *digest_shape_after(struct digest *digest, size_t room, struct slice text)
{
	const size_t len = text.len < QUOTE_SIZE ? text.len : QUOTE_SIZE;
	char *shape = arena_alloc(digest->scratch, room + len + 1);
	size_t used = room;
	for (size_t i = 0; i < len; i++) {
		shape[used] = text.s[i];
		used += text.s[i] < '0' || text.s[i] > '9';
	}
	shape[used] = '\0';
	return shape;
}

static const char *digest_shape(struct digest *digest, struct slice text)
{
	return digest_shape_after(digest, 0, text);
}

/* What distinguishes lines of the same row: the meaning, or else the first step. NULL if the line yields neither. */
static const char *digest_gist(struct digest *digest, const struct log_meaning *meaning)
{
	size_t count;
	if (meaning->row == NULL)
		return NULL;
	if (meaning->means != NULL)
		return meaning->means;
	const struct catalogue_step *steps = log_meaning_steps(meaning, digest->scratch, &count);
	return count == 0 ? NULL : steps[0].words;
}

static const char *digest_key_of_meaning(struct digest *digest, const char *origin,
					 const char *resource, const char *gist)
{
	return arena_printf(digest->scratch, "%s %s %s", origin, text_or(resource, ""), gist);
}

/* What the lines of an entry share. An agent logs its exit reason, and Pacemaker quotes it twice more. */
static const char *digest_key(struct digest *digest, const struct item *item, const char *gist)
{
	const struct log_line *parts = &item->line->parts;
	struct arena *arena = digest->scratch;
	if (item->has_failure_line && (gist == NULL || item->failure_line.kind != FAILURE_SERVICE))
		return arena_printf(arena, "%s %s %s", text_or(digest_subject(digest, item), ""),
				    text_or(digest_node(digest, item), ""),
				    digest_shape(digest, item->failure_line.text));
	if (gist != NULL) {
		/* Several daemons report one event, each in its own words. A kind's meaning is too general to show that. */
		const struct catalogue_row *row = item->meaning.row;
		bool is_specific = row->kind == NULL && item->meaning.means != NULL;
		return digest_key_of_meaning(digest, is_specific ? "" : row->origin,
					     item->meaning.resource, gist);
	}
	return arena_printf(arena, "%.*s %s", (int)parts->program.len,
			    text_or(parts->program.s, ""), digest_shape(digest, parts->text));
}

static bool digest_is_near(const struct digest *digest, const struct digest_entry *entry,
			   const char *node)
{
	return llabs(digest->at_ms - entry->at_ms) <= NEAR_MS &&
	       (entry->node == NULL || same_or_any(node, entry->node));
}

/* Puts the scheduler's reaction, and output that comes after the result, into the summary of their
 * resource. */
static void digest_follow(struct digest *digest, const struct item *item,
			  struct digest_entry *entry)
{
	const struct slice daemon = log_daemon(item->line->parts.program);
	if (entry->subject == NULL ||
	    (item->has_failure_line && !slice_is(daemon, "pacemaker-controld")))
		return;
	const char *key = arena_printf(
		digest->scratch, "%s %s", entry->subject,
		text_or(item->meaning.node == NULL && !item->has_failure_line ? NULL : entry->node,
			""));
	struct digest_entry *summary = digest_at(digest, map_get(&digest->latest, key));
	if (summary != NULL && !summary->is_printed && digest_is_near(digest, summary, NULL))
		entry->summary = summary;
}

/* Counts a line for the entry of its message. Returns the index of that; MAP_NONE: there are too many. */
static size_t digest_add_message(struct digest *digest, const struct item *item, const char *gist)
{
	const char *key = digest_key(digest, item, gist);
	size_t index = map_get(&digest->keys, key);
	struct digest_entry *entry = digest_at(digest, index);
	enum digest_kind kind = DIGEST_UNKNOWN;
	if (gist != NULL)
		kind = item->meaning.row->role == CATALOGUE_HARMLESS ? DIGEST_HARMLESS
								     : DIGEST_KNOWN;
	if (entry != NULL) {
		digest_touch(digest, entry);
		kind = entry->kind;
	} else {
		index = digest_add_entry(digest, item, kind);
		entry = digest_at(digest, index);
		if (entry != NULL) {
			map_add(&digest->keys, digest_keep(digest, key), index);
			digest_follow(digest, item, entry);
		}
	}
	digest->counts.explained += kind == DIGEST_KNOWN;
	digest->counts.harmless += kind == DIGEST_HARMLESS;
	digest->counts.unknown += kind == DIGEST_UNKNOWN;
	return index;
}

/* Takes the entries of the resource, of its unit, and of the program that gave the reason into a
 * summary. */
static void digest_adopt(struct digest *digest, struct digest_entry *summary,
			 const struct failure_answer *answer)
{
	VEC_FOREACH (struct digest_entry *, at, &digest->entries) {
		struct digest_entry *entry = *at;
		if (entry->kind == DIGEST_SUMMARY || entry->kind == DIGEST_HARMLESS ||
		    entry->summary != NULL || entry->subject == NULL || entry->is_printed)
			continue;
		const bool is_speaker = answer->speaker != NULL &&
					strcmp(entry->subject, answer->speaker->name) == 0;
		if (summary->subject == NULL) {
			if (is_speaker && digest_is_near(digest, entry, NULL))
				entry->summary = summary;
			continue;
		}
		const bool is_own = is_speaker || strcmp(entry->subject, summary->subject) == 0 ||
				    (entry->is_of_unit &&
				     failure_lines_is_service(slice_of(entry->subject),
							      summary->subject, answer->agent));
		if (is_own && digest_is_near(digest, entry, summary->node))
			entry->summary = summary;
	}
}

/* Takes the meaning of a line before the failure as its cause, unless it has one. */
static void digest_take_quote(struct digest *digest, struct digest_entry *summary,
			      const struct failure_quote *quote)
{
	struct digest_entry *entry = quote == NULL ? NULL : digest_at(digest, quote->tag);
	if (entry == NULL)
		return;
	if (summary->reason_line == NULL) {
		summary->reason = digest_quote(digest->arena, slice_of(quote->text));
		summary->reason_line = entry->line;
	}
	if (summary->cause.means == NULL && entry->kind == DIGEST_KNOWN)
		summary->cause = entry->help;
	if (entry->summary == NULL)
		entry->summary = summary;
}

/* Completes a summary with what one report of its failure adds. */
static void digest_add_report(struct digest *digest, const struct item *item,
			      struct digest_entry *summary, const struct failure_answer *answer,
			      const char *exit_reason)
{
	struct log_meaning cause;
	digest_take_quote(digest, summary, answer->first);
	digest_take_quote(digest, summary, answer->reason);
	if (exit_reason != NULL && summary->exit_reason == NULL) {
		summary->exit_reason = digest_keep(digest, exit_reason);
		summary->reason = text_or(summary->reason, summary->exit_reason);
		if (summary->cause.means == NULL &&
		    log_meaning_find_exit_reason(digest->catalogue, &item->meaning, answer->agent,
						 digest->scratch, &cause))
			summary->cause = digest_help(digest, &cause);
	}
	if (summary->usual.means == NULL &&
	    log_meaning_find_code(digest->catalogue, &item->meaning, digest->scratch, &cause))
		summary->usual = digest_help(digest, &cause);
	digest_adopt(digest, summary, answer);
}

/* Whether a failure that has a summary has happened again for another reason. */
static bool digest_is_other(struct digest *digest, const struct digest_entry *summary,
			    const struct failure_answer *answer, const char *exit_reason)
{
	const struct failure_quote *quote = answer->first != NULL ? answer->first : answer->reason;
	const struct digest_entry *words = quote == NULL ? NULL : digest_at(digest, quote->tag);
	if (answer->is_new && words != NULL && words->line != summary->reason_line)
		return summary->reason != NULL ||
		       digest->at_ms - summary->at_ms > FAILURE_OUTPUT_MS;
	return exit_reason != NULL && summary->exit_reason != NULL &&
	       strcmp(digest_shape(digest, slice_of(exit_reason)),
		      digest_shape(digest, slice_of(summary->exit_reason))) != 0;
}

static void digest_set_latest(struct digest *digest, const char *key, size_t index)
{
	map_set(&digest->latest, digest_keep(digest, key), index);
}

/* Returns a new summary, which later lines find by its failure or resource; NULL: there are too
 * many. */
static struct digest_entry *digest_add_summary(struct digest *digest, const struct item *item,
					       const char *failure)
{
	const size_t index = digest_add_entry(digest, item, DIGEST_SUMMARY);
	struct digest_entry *summary = digest_at(digest, index);
	if (summary == NULL)
		return NULL;
	digest_set_latest(digest, failure, index);
	if (summary->subject == NULL)
		return summary;
	digest_set_latest(digest, arena_printf(digest->scratch, "%s ", summary->subject), index);
	digest_set_latest(digest,
			  arena_printf(digest->scratch, "%s %s", summary->subject,
				       text_or(summary->node, "")),
			  index);
	return summary;
}

/* Reads a report of a failed operation or fencing. Several daemons report each, and the scheduler does so again and again. */
static void digest_add_failure(struct digest *digest, const struct item *item)
{
	const struct log_meaning *meaning = &item->meaning;
	const struct log_line *parts = &item->line->parts;
	const bool is_fencing = meaning->row->role == CATALOGUE_FAILED_FENCING;
	const struct failure_question question = {
		.operation = is_fencing ? "fence" : text_or(meaning->operation, "monitor"),
		.resource = is_fencing ? NULL : text_or(digest_subject(digest, item), ""),
		.node = digest_node(digest, item),
		.host = parts->host,
		.result = slice_of(is_fencing ? "" : text_or(meaning->result, "")),
		.at_ms = digest->at_ms,
	};
	const char *failure =
		arena_printf(digest->scratch, "%s %s %s", text_or(question.resource, ""),
			     text_or(question.node, ""), question.operation);
	const char *exit_reason =
		digest_quote(digest->scratch, failure_lines_exit_reason(question.result));
	struct digest_entry *summary = digest_at(digest, map_get(&digest->latest, failure));
	struct failure_answer answer = { 0 };
	if (summary == NULL || !slice_is(log_daemon(parts->program), "pacemaker-schedulerd"))
		answer = failure_lines_find(&digest->failure_lines, &question);
	digest->counts.explained++;
	if (summary == NULL || digest_is_other(digest, summary, &answer, exit_reason)) {
		summary = digest_add_summary(digest, item, failure);
	} else {
		digest_touch(digest, summary);
		if (!answer.is_new && (exit_reason == NULL || summary->exit_reason != NULL))
			return;
	}
	if (summary != NULL)
		digest_add_report(digest, item, summary, &answer, exit_reason);
}

/* The program and the shape of its text. Most lines of a log can need it, so printf is too slow. */
static const char *digest_unmarked_key(struct digest *digest, const struct log_line *parts)
{
	const size_t len = parts->program.len;
	char *key = digest_shape_after(digest, len + 1, parts->text);
	memcpy(key, text_or(parts->program.s, ""), len);
	key[len] = ' ';
	return key;
}

/* Returns false if the line gets no entry: it is a request, is not from a log, or is one too many. */
static bool digest_add_unmarked(struct digest *digest, const struct paste_line *line)
{
	const struct log_line *parts = &line->parts;
	if (log_line_is_request(parts) || (!line->has_time && parts->program.len == 0))
		return false;
	const char *key = digest_unmarked_key(digest, parts);
	const size_t index = map_get(&digest->shapes, key);
	if (index != MAP_NONE) {
		digest_touch(digest, ((struct digest_entry **)digest->unmarked.items)[index]);
		return true;
	}
	const bool is_foreign = parts->program.len > 0 && !text_has_prefix_of(DAEMONS, key);
	/* They leave most of the memory to the other entries. */
	if ((is_foreign && digest->foreign_entries == FOREIGN_MAX) ||
	    digest->unmarked.count == ENTRIES_MAX ||
	    arena_size(digest->arena) > ENTRIES_MAX_BYTES / 4)
		return false;
	struct digest_entry *entry = arena_alloc(digest->arena, sizeof(*entry));
	*entry = (struct digest_entry){ .kind = DIGEST_UNMARKED,
					.line = digest_quote(digest->arena, line->whole) };
	digest_touch(digest, entry);
	digest->foreign_entries += is_foreign;
	map_add(&digest->shapes, digest_keep(digest, key), digest->unmarked.count);
	VEC_PUSH(&digest->unmarked, struct digest_entry *, entry);
	return true;
}

/* Whether a line that the catalogue does not have is a warning or an error. Without a level, only its words can show that. */
static bool digest_is_fault(struct digest *digest, const struct item *item, enum log_level level)
{
	if (item->meaning.found.row != NULL && item->meaning.found.row->role == CATALOGUE_ROUTINE)
		return false;
	if (level >= LOG_WARNS || (item->has_failure_line && item->failure_line.is_error))
		return true;
	if (level == LOG_ROUTINE)
		return false;
	if (item->meaning.found.is_suspect && !log_line_is_request(&item->line->parts))
		return true;
	digest->counts.unmarked++;
	digest->counts.unlisted += !digest_add_unmarked(digest, item->line);
	return false;
}

/* A daemon also logs a recovery when it starts, so one without a fault is routine. */
static void digest_add_recovery(struct digest *digest, const struct item *item)
{
	const char *key = digest_key_of_meaning(digest, "", NULL, item->meaning.ends);
	struct digest_entry *entry = digest_at(digest, map_get(&digest->keys, key));
	if (entry == NULL || entry->ended == entry->count)
		return;
	const char *host = digest_name(digest, item->line->parts.host, ".");
	entry->ended++;
	entry->returns += same_or_none(entry->node, host);
	digest->counts.explained++;
}

static void digest_read(struct digest *digest, const struct paste_line *line)
{
	struct item item;
	const struct log_line *parts = &line->parts;
	item.line = line;
	log_meaning_find(digest->catalogue, parts, digest->scratch, &item.meaning);
	item.has_failure_line = failure_lines_parse(parts, &item.failure_line);
	const struct catalogue_row *row = item.meaning.row;
	if (item.meaning.ends != NULL) {
		digest_add_recovery(digest, &item);
		return;
	}
	if (row != NULL &&
	    (row->role == CATALOGUE_FAILED_OPERATION || row->role == CATALOGUE_FAILED_FENCING)) {
		digest_add_failure(digest, &item);
		return;
	}
	const char *gist = digest_gist(digest, &item.meaning);
	if (item.has_failure_line && item.failure_line.text.len == 0)
		return;
	if (gist == NULL && !digest_is_fault(digest, &item, parts->level))
		return;
	const size_t index = digest_add_message(digest, &item, gist);
	if (item.has_failure_line)
		failure_lines_add(&digest->failure_lines, parts, &item.failure_line, digest->at_ms,
				  index);
}

void digest_add(struct digest *digest, const struct paste_line *line)
{
	digest->counts.lines++;
	digest->counts.logged +=
		line->has_time || line->parts.program.len > 0 || line->parts.level != LOG_UNMARKED;
	if (line->has_time)
		digest->at_ms = line->parts.local_ms;
	if (line->parts.text.len > 0)
		digest_read(digest, line);
	if (arena_size(digest->scratch) < SCRATCH_MAX_BYTES)
		return;
	arena_free(digest->scratch);
	digest->scratch = arena_new();
}
