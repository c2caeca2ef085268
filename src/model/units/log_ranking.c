/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Ranks a daemon's log messages by how likely each is to explain a fault. New errors near the start
 * of the fault rank high, and messages that it also logged while healthy rank last. */

#include "model/units/log_ranking.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/text.h"
#include "model/quote.h"
#include "model/units/log_kind.h"
#include "model/units/log_privacy.h"

/* Errors belong together if no more than this lies between them. Most logs have whole seconds. */
#define BURST_MS 1000
/* So many records after an error can be its details. */
#define DETAILS_MAX 3
/* A kind is usual after so many occasions, unless its rate has grown by the factor. */
#define USUAL_OCCASIONS 3
#define OCCASION_MS     5000
#define SURGE_FACTOR    10
/* A scanner asks for a new path or user each time. So many of those make the next one usual. */
#define USUAL_VARIANTS 5
/* Checks and monitors notice most faults within this time. */
#define NOTICED_MS 10000
/* Without a past to compare with, an error this many times as frequent as another is the fault. */
#define DOMINANCE_FACTOR 5
/* A run that ends sooner is a failed start. */
#define STARTUP_MS 60000

/* What adds to a score, or takes from it. */
enum {
	SCORE_SYSTEM_ERROR = 8,
	SCORE_EXCEPTION = 6,
	SCORE_PATH = 3,
	SCORE_REPEATED = 2,
	SCORE_DETAIL = 12,
	SCORE_STOP = -15,
	SCORE_TERSE = -20, /* "Aborting" */
	SCORE_EARLY = -8, /* for each doubling of the time before the fault */
	SCORE_EARLY_MAX = 3 * SCORE_EARLY,
};

static const int sender_scores[LOG_SENDER_COUNT] = {
	[LOG_SENDER_RELAYED] = -1,
	[LOG_SENDER_AGENT] = -6,
	[LOG_SENDER_SYSTEMD] = -18,
};

static size_t log_ranking_hash(const struct bytes *shape)
{
	return hash_bytes(shape->data, shape->len) & INT32_MAX;
}

/* The state within one log. */
struct log_ranking_pass {
	struct log_ranking *ranking;
	const char *source;
	struct bytes shape;
	int64_t start_ms;
	int64_t burst_ms;
	int64_t error_ms; /* of the last one */
	size_t details; /* how many more records can belong to that */
	size_t last; /* the kind of the daemon's last record, plus 1 */
	bool is_stopping;
	int64_t begun_ms; /* when systemd last started the daemon; 0: unknown */
	const struct log_record *failure; /* the next failed exit, or `end`; NULL: not yet sought */
	const struct log_record *end;
};

static struct log_ranking_kind *log_ranking_get_kind(struct log_ranking_pass *pass,
						     const char *text)
{
	struct log_ranking *n = pass->ranking;
	size_t index =
		map_get(&n->indices, log_kind_make_shape(text, LOG_KIND_EXACT, &pass->shape));
	if (index == MAP_NONE) {
		index = n->kinds.count;
		map_add(&n->indices, arena_strdup(n->arena, pass->shape.data), index);
		/* An ID leaves the host, so it must not confirm a guess at a secret. */
		log_kind_make_shape(log_privacy_mask(text, n->arena), LOG_KIND_EXACT, &pass->shape);
		VEC_ADD(&n->kinds, struct log_ranking_kind, .id = log_ranking_hash(&pass->shape),
			.source = pass->source, .log_start_ms = pass->start_ms);
	}
	return (struct log_ranking_kind *)n->kinds.items + index;
}

/* Leaves the loose shape in `shape`. */
static size_t log_ranking_count_variants(const struct log_ranking *n, const char *text,
					 struct bytes *shape)
{
	const size_t count =
		map_get(&n->variants, log_kind_make_shape(text, LOG_KIND_LOOSE, shape));
	return count == MAP_NONE ? 0 : count;
}

static bool log_ranking_is_failed_exit(const struct log_record *record)
{
	return record->sender == LOG_SENDER_SYSTEMD &&
	       strstr(record->text, "process exited, code=exited") != NULL;
}

/* Whether systemd logs a failed exit right after a record, or with it. */
static bool log_ranking_precedes_failure(struct log_ranking_pass *pass,
					 const struct log_record *record)
{
	if (pass->failure == NULL || pass->failure < record) {
		pass->failure = record;
		while (pass->failure < pass->end && !log_ranking_is_failed_exit(pass->failure))
			pass->failure++;
	}
	return pass->failure < pass->end && pass->failure->at_ms - record->at_ms <= OCCASION_MS;
}

static void log_ranking_add_earlier(struct log_ranking_pass *pass, const struct log_record *record)
{
	struct log_ranking *n = pass->ranking;
	struct log_ranking_kind *kind = log_ranking_get_kind(pass, record->text);
	if (kind->earlier++ == 0) {
		const size_t count = log_ranking_count_variants(n, record->text, &pass->shape);
		map_set(&n->variants, arena_strdup(n->arena, pass->shape.data), count + 1);
	}
	/* A daemon that keeps failing in the same way has not worked with that error. */
	if (log_ranking_precedes_failure(pass, record))
		return;
	if (record->at_ms - kind->occasion_ms >= OCCASION_MS) {
		kind->occasions++;
		kind->occasion_ms = record->at_ms;
	}
}

/* Only a journal with a failed exit can show that. */
static void log_ranking_note_survival(struct log_ranking_pass *pass,
				      const struct log_record *record)
{
	if (!log_ranking_precedes_failure(pass, record) && pass->failure < pass->end)
		log_ranking_get_kind(pass, record->text)->is_survived = true;
}

static enum error_rank log_ranking_rank_record(const struct log_record *record)
{
	const enum error_rank rank = error_text_rank(record->text);
	/* It needs no level: it went to stderr during an action. */
	if (rank == ERROR_RANK_WEAK && record->sender == LOG_SENDER_RELAYED)
		return ERROR_RANK_STRONG;
	return rank;
}

/* Also before the fault, whose first second can have the end of the previous run. */
static void log_ranking_follow_stop(struct log_ranking_pass *pass, const struct log_record *record)
{
	if (record->sender != LOG_SENDER_SYSTEMD ||
	    !text_has_prefix_of("Stopping |Stopped |Starting |Started ", record->text))
		return;
	pass->is_stopping = text_has_prefix(record->text, "Stopping ");
	/* systemd logs a stop after it has sent the signal, so the first reaction can come earlier. */
	VEC_FOREACH (struct log_ranking_kind, kind, &pass->ranking->kinds)
		kind->is_at_stop |= pass->is_stopping && kind->source == pass->source &&
				    kind->count > 0 && kind->first_ms >= record->at_ms - BURST_MS;
	pass->begun_ms = text_has_prefix(record->text, "Start") ? record->at_ms : 0;
	pass->last = 0;
}

/* systemd's messages show what the daemon's own were about. */
static void log_ranking_follow_unit(struct log_ranking_pass *pass, const struct log_record *record)
{
	struct log_ranking *n = pass->ranking;
	const char *text = record->text;
	if (text_has_prefix_of("Failed to start |Started ", text))
		n->has_failed_to_start = text_has_prefix(text, "Failed");
	if (pass->is_stopping || !log_ranking_is_failed_exit(record))
		return;
	/* The statuses are those of a shell or JVM that was killed. */
	if (strstr(text, "status=137") == NULL && strstr(text, "status=143") == NULL) {
		n->exited_ms = record->at_ms;
		/* For a unit of type simple, systemd has already logged "Started". */
		if (pass->begun_ms != 0 && record->at_ms - pass->begun_ms < STARTUP_MS)
			n->has_failed_to_start = true;
	}
	if (pass->last == 0)
		return;
	struct log_ranking_kind *last = (struct log_ranking_kind *)n->kinds.items + pass->last - 1;
	last->is_last = record->at_ms - last->record.at_ms <= OCCASION_MS;
}

static void log_ranking_add_current(struct log_ranking_pass *pass, const struct log_record *record)
{
	struct log_ranking *n = pass->ranking;
	struct log_ranking_kind *kind = log_ranking_get_kind(pass, record->text);
	const bool is_first = kind->count++ == 0;
	const bool is_in_burst = record->at_ms - pass->error_ms <= BURST_MS;
	if (is_first) {
		kind->first_ms = record->at_ms;
		kind->rank = log_ranking_rank_record(record);
		kind->follows_error = is_in_burst && pass->details > 0;
	}
	if (record->sender == LOG_SENDER_SYSTEMD)
		log_ranking_follow_unit(pass, record);
	else
		pass->last = (size_t)(kind - (struct log_ranking_kind *)n->kinds.items) + 1;
	kind->is_of_stop = pass->is_stopping && (is_first || kind->is_of_stop || kind->is_at_stop);
	kind->is_at_stop = false;
	if (is_first || record->sender <= kind->record.sender)
		kind->record = *record;
	if (!is_in_burst)
		pass->burst_ms = record->at_ms;
	if (is_first || (n->onset_ms == 0 && pass->burst_ms > kind->burst_ms)) {
		kind->order = n->records++;
		kind->burst_ms = n->onset_ms == 0 ? pass->burst_ms : 0;
	}
	if (kind->rank != ERROR_RANK_NONE)
		pass->error_ms = record->at_ms;
	if (kind->rank >= ERROR_RANK_STRONG)
		pass->details = DETAILS_MAX;
	else if (pass->details > 0)
		pass->details--;
}

/* In the words of systemd, PostgreSQL, PgBouncer, keepalived and most others. */
static void log_ranking_note_reload(struct log_ranking *n, const struct log_record *record)
{
	size_t oldest = 0;
	if (strstr(record->text, "eloading") == NULL && strstr(record->text, "SIGHUP") == NULL)
		return;
	if (n->reload_count < LOG_RANKING_RELOADS_MAX)
		n->reload_count++;
	for (size_t i = 1; i < n->reload_count; i++) {
		if (n->reloads_s[i] < n->reloads_s[oldest])
			oldest = i;
	}
	n->reloads_s[oldest] = MAX(n->reloads_s[oldest], record->at_ms / 1000);
}

void log_ranking_add(struct log_ranking *n, const char *source, const struct vec *records)
{
	if (records->count == 0)
		return;
	const struct log_record *all = records->items;
	struct log_ranking_pass pass = { .ranking = n,
					 .source = source,
					 .end = all + records->count };
	VEC_FOREACH (const struct log_record, record, records) {
		const int64_t at_ms = record->at_ms;
		if (pass.start_ms == 0)
			pass.start_ms = at_ms;
		if (at_ms > n->until_ms || log_privacy_is_request(record->text, n->arena))
			continue;
		log_ranking_follow_stop(&pass, record);
		log_ranking_note_reload(n, record);
		if (at_ms == 0 || at_ms / 1000 >= n->from_ms / 1000) {
			log_ranking_add_current(&pass, record);
			continue;
		}
		log_ranking_note_survival(&pass, record);
		if (at_ms < n->healthy_ms)
			log_ranking_add_earlier(&pass, record);
	}
	bytes_done(&pass.shape);
}

void log_ranking_add_lines(struct log_ranking *n, const char *source, const struct vec *lines,
			   const struct log_agent *agent)
{
	struct vec records = { 0 };
	log_record_split(lines, agent, n->arena, &records);
	log_ranking_add(n, source, &records);
	vec_done(&records);
}

/* Whether a run went on after systemd's "Started", for long enough that checks would have failed. */
static bool log_ranking_has_worked(const struct log_ranking *n, const struct log_record *started,
				   const struct log_record *end)
{
	for (const struct log_record *next = started + 1;
	     next < end && next->at_ms - started->at_ms < OCCASION_MS; next++) {
		if (next->sender == LOG_SENDER_SYSTEMD)
			return false;
	}
	return started->at_ms + NOTICED_MS <= (n->onset_ms == 0 ? n->until_ms : n->onset_ms);
}

/* An onset that nobody saw is given as 0, or as the end of the search. */
static bool log_ranking_knows_onset(const struct log_ranking *n)
{
	return n->onset_ms != 0 && n->onset_ms < n->until_ms;
}

void log_ranking_skip_earlier_runs(struct log_ranking *n, const struct vec *lines)
{
	struct vec records = { 0 };
	int64_t starting_ms = 0;
	bool is_stopping = false;
	bool may_follow_fault = false; /* the crash before this start may be this very fault */
	log_record_split(lines, NULL, n->arena, &records);
	const struct log_record *all = records.items;
	for (size_t i = 0; i < records.count; i++) {
		if (all[i].sender != LOG_SENDER_SYSTEMD)
			continue;
		const bool has_failed = log_ranking_is_failed_exit(&all[i]) ||
					strstr(all[i].text, "Failed with result") != NULL;
		is_stopping |= text_has_prefix(all[i].text, "Stopping ");
		may_follow_fault |= strstr(all[i].text, "Scheduled restart job") != NULL ||
				    (has_failed && !is_stopping && !log_ranking_knows_onset(n));
		if (text_has_prefix(all[i].text, "Starting "))
			starting_ms = all[i].at_ms;
		if (text_has_prefix(all[i].text, "Started ") && !may_follow_fault &&
		    log_ranking_has_worked(n, &all[i], all + records.count))
			n->from_ms = MAX(n->from_ms, starting_ms == 0 ? all[i].at_ms : starting_ms);
		if (text_has_prefix_of("Started |Failed to start ", all[i].text)) {
			starting_ms = 0;
			may_follow_fault = is_stopping = false;
		}
	}
	vec_done(&records);
}

static bool log_ranking_is_usual(const struct log_ranking *n, const struct log_ranking_kind *kind,
				 struct bytes *shape)
{
	const bool is_repeated = kind->count >= USUAL_OCCASIONS;
	if (kind->occasions < USUAL_OCCASIONS)
		return kind->count > 0 && (!is_repeated || kind->rank < ERROR_RANK_STRONG) &&
		       log_ranking_count_variants(n, kind->record.text, shape) >= USUAL_VARIANTS;
	const double before = (double)kind->earlier /
			      (double)MAX(n->healthy_ms - kind->log_start_ms, OCCASION_MS);
	const double now = (double)kind->count / (double)MAX(n->until_ms - n->from_ms, OCCASION_MS);
	return !is_repeated || now < SURGE_FACTOR * before;
}

/* In steps of QUOTE_SCORE_STEP: a warning has 1, a complaint 2, an error 3 to 5, and chatter -1.
 * Bots guess passwords all day, even where the log is too short to show that. */
static int log_ranking_grade(const struct log_ranking_kind *kind)
{
	const char *text = kind->record.text;
	if (error_text_is_failed_login(text))
		return 0;
	if (kind->rank != ERROR_RANK_NONE)
		return 2 + (int)kind->rank;
	const bool is_complaint = error_text_is_complaint(text);
	if (error_text_is_chatter(text))
		return is_complaint ? 1 : -1;
	if (kind->is_last && !kind->follows_error)
		return is_complaint ? 4 : 2;
	return (is_complaint ? 2 : 0) + error_text_is_warning(text);
}

static int log_ranking_score_words(const struct log_ranking_kind *kind)
{
	const char *message = error_text_message(kind->record.text);
	int score = 0;
	if (error_text_has_system_error(message))
		score += SCORE_SYSTEM_ERROR;
	if (error_text_has_exception(kind->record.text))
		score += SCORE_EXCEPTION;
	else if (strchr(message, ' ') == NULL)
		score += SCORE_TERSE;
	const char *slash = strchr(message, '/');
	if (slash != NULL && (slash == message || strchr(" .'\"[", slash[-1]) != NULL))
		score += SCORE_PATH;
	return score;
}

static int log_ranking_score_time(const struct log_ranking *n, const struct log_ranking_kind *kind)
{
	int score = kind->count > 1 && n->onset_ms != 0 ? SCORE_REPEATED : 0;
	for (int64_t ms = n->onset_ms - kind->first_ms; ms > NOTICED_MS; ms /= 2)
		score += SCORE_EARLY;
	return MAX(score, SCORE_EARLY_MAX) + (kind->earlier == 0 ? QUOTE_SCORE_NEW : 0);
}

/* How the last run ended does not explain why the next one cannot begin. */
static bool log_ranking_is_superseded(const struct log_ranking *n,
				      const struct log_ranking_kind *kind)
{
	return (kind->is_of_stop || kind->is_at_stop) && n->has_failed_to_start;
}

static size_t log_ranking_score(const struct log_ranking *n, const struct log_ranking_kind *kind)
{
	const int grade = log_ranking_grade(kind);
	if (grade < 0 || *error_text_message(kind->record.text) == '\0')
		return 0;
	if (log_ranking_is_superseded(n, kind))
		return 0;
	const int score = QUOTE_SCORE_PLAIN + grade * QUOTE_SCORE_STEP +
			  sender_scores[kind->record.sender] + log_ranking_score_words(kind) +
			  log_ranking_score_time(n, kind) + (kind->is_of_stop ? SCORE_STOP : 0) +
			  (grade == 0 && kind->follows_error ? SCORE_DETAIL : 0);
	return (size_t)score;
}

/* A program that gives up logs the cause first, and then its consequences. */
static int log_ranking_compare(const void *left, const void *right)
{
	const struct log_ranking_kind *a = left;
	const struct log_ranking_kind *b = right;
	if (a->is_usual != b->is_usual)
		return a->is_usual - b->is_usual;
	if (a->score != b->score)
		return a->score > b->score ? -1 : 1;
	if (a->burst_ms != b->burst_ms)
		return num_cmp(&b->burst_ms, &a->burst_ms);
	return (a->order > b->order) - (a->order < b->order);
}

/* It can be in another log than systemd's report of the exit. */
static void log_ranking_mark_last_error(struct log_ranking *n)
{
	struct log_ranking_kind *last = NULL;
	VEC_FOREACH (struct log_ranking_kind, kind, &n->kinds) {
		const int64_t lead_ms = n->exited_ms - kind->record.at_ms;
		if (n->exited_ms != 0 && kind->rank != ERROR_RANK_NONE &&
		    kind->record.sender == LOG_SENDER_DAEMON && lead_ms >= 0 &&
		    lead_ms <= BURST_MS &&
		    (last == NULL || kind->record.at_ms >= last->record.at_ms))
			last = kind;
	}
	if (last != NULL)
		last->is_last_error = true;
}

void log_ranking_finish(struct log_ranking *n)
{
	struct bytes shape = { 0 };
	log_ranking_mark_last_error(n);
	VEC_FOREACH (struct log_ranking_kind, kind, &n->kinds) {
		kind->is_usual = log_ranking_is_usual(n, kind, &shape);
		if (kind->is_usual && kind->is_last_error) {
			kind->is_usual = false;
			kind->first_ms = kind->record.at_ms;
		}
		if (kind->count == 0)
			continue;
		kind->record.text = log_privacy_mask(kind->record.text, n->arena);
		kind->score = log_ranking_score(n, kind);
	}
	vec_sort(&n->kinds, sizeof(struct log_ranking_kind), log_ranking_compare);
	const size_t count = n->kinds.count;
	void *items = vec_give(&n->kinds, sizeof(struct log_ranking_kind), n->arena);
	n->kinds = (struct vec){ .items = items, .count = count };
	bytes_done(&shape);
	map_done(&n->indices);
	map_done(&n->variants);
}

/* Many daemons complain at each start, also at those that succeed. */
static bool log_ranking_is_harmless(const struct log_ranking *n,
				    const struct log_ranking_kind *kind)
{
	return kind->is_of_stop || log_ranking_is_superseded(n, kind) ||
	       (n->has_failed_to_start && kind->rank == ERROR_RANK_WEAK && kind->is_survived &&
		!kind->is_last);
}

/* A young log does not show what is usual. But a running daemon's fault hits many requests. */
static bool log_ranking_outnumbers(const struct log_ranking *n, const struct log_ranking_kind *kind,
				   const struct log_ranking_kind *other)
{
	return other->log_start_ms > n->healthy_ms - USUAL_OCCASIONS * OCCASION_MS &&
	       kind->rank == other->rank && kind->count >= DOMINANCE_FACTOR * other->count;
}

const struct log_ranking_kind *log_ranking_find_reason(const struct log_ranking *n,
						       enum log_sender farthest, bool has_ended)
{
	const struct log_ranking_kind *best = NULL;
	VEC_FOREACH (const struct log_ranking_kind, kind, &n->kinds) {
		if (kind->is_usual && (!has_ended || (best != NULL && !best->is_usual)))
			break;
		/* An agent has a level for each of its own messages. */
		const enum error_rank least = kind->record.sender == LOG_SENDER_AGENT
						      ? ERROR_RANK_STRONG
						      : ERROR_RANK_WEAK;
		if (kind->rank >= least && !log_ranking_is_harmless(n, kind) &&
		    kind->record.sender <= farthest &&
		    (best == NULL || kind->rank > best->rank ||
		     (!has_ended && log_ranking_outnumbers(n, kind, best))))
			best = kind;
	}
	return best;
}
