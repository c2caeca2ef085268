/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a change, such as an edited file, took effect just before a daemon failed. */

#include "model/traits/effect.h"

#include <ctype.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "base/text.h"

/* A fault shows this soon after its cause in a log that it floods. */
#define LOGGED_MS 10000
#define FLOOD_MIN 5
/* An onset can be this early, since that of a resource is its last successful monitor. */
#define EARLY_MS 60000
/* Without an onset, an earlier record may be merely the first one that was read. */
#define SEARCHED_MS 600000

#define CERTIFICATE_SUFFIXES ".pem|.crt|.cer|.key"

struct effect_period {
	int64_t from_ms;
	int64_t until_ms;
};

bool effect_names_path(const char *text, const char *path)
{
	for (const char *at = text; *path != '\0' && (at = strstr(at, path)) != NULL; at++) {
		const char *rest = at + strlen(path);
		if (!isalnum((unsigned char)rest[strspn(rest, "._-")]))
			return true;
	}
	return false;
}

bool effect_is_complained_of(const struct quotes *quotes, const char *path)
{
	for (size_t i = 0; i < quotes->count; i++) {
		const struct quote *quote = &quotes->items[i];
		if (quote->score >= QUOTE_SCORE_NEW_WARNING && effect_names_path(quote->text, path))
			return true;
	}
	return false;
}

bool effect_is_log(const char *path)
{
	return text_is_choice(".log|.err|.out", strrchr(path, '.')) ||
	       text_is_choice("_log", strrchr(path, '_'));
}

bool effect_is_certificate(const char *path)
{
	return text_is_choice(CERTIFICATE_SUFFIXES, strrchr(path, '.'));
}

/* A file that was moved into place has its old modification time, but new attributes. */
int64_t effect_changed_ms(const struct traits *traits, const struct trait *trait)
{
	const struct trait *file = trait_find(traits, TRAIT_FILE, trait->name);
	const struct trait *content = trait_find(traits, TRAIT_CONTENT, trait->name);
	return MAX(file == NULL ? 0 : file->modified_ms,
		   content == NULL ? 0 : content->modified_ms);
}

bool effect_is_loaded(const struct traits *traits, const struct trait *trait)
{
	const struct trait *workers = trait_find(traits, TRAIT_STARTED, EFFECT_WORKERS);
	const int64_t changed_ms = effect_changed_ms(traits, trait);
	return workers != NULL && changed_ms != 0 && changed_ms <= workers->modified_ms;
}

/* The best error, if it tells when the fault began; else NULL. */
static const struct quote *effect_find_first_error(const struct trait_daemon *report)
{
	const struct quote *best = report->quotes.items;
	if (report->quotes.count == 0 || best->score < QUOTE_SCORE_ERROR || best->first_ms <= 0 ||
	    best->first_ms > report->onset_ms)
		return NULL;
	const bool has_begun =
		best->count >= FLOOD_MIN && best->first_ms > report->onset_ms - SEARCHED_MS;
	return !report->is_undated || has_begun ? best : NULL;
}

static bool effect_is_dated(const struct trait_daemon *report)
{
	return report->onset_ms != 0 &&
	       (!report->is_undated || effect_find_first_error(report) != NULL);
}

/* When a change must have taken effect to be the cause. A flood of errors dates a fault more
 * exactly than its onset. */
static struct effect_period effect_find_period(const struct trait_daemon *report, int64_t lag_ms)
{
	struct effect_period period = { report->onset_ms -
						(lag_ms > 0 ? lag_ms : EFFECT_NOTICED_MS),
					report->onset_ms + EARLY_MS };
	const struct quote *first = effect_find_first_error(report);
	if (first != NULL && first->count >= FLOOD_MIN)
		period.from_ms = first->first_ms - LOGGED_MS;
	else if (first != NULL)
		period.from_ms = MIN(period.from_ms, first->first_ms - EFFECT_NOTICED_MS);
	return period;
}

static bool effect_is_within(struct effect_period period, int64_t at_ms)
{
	return at_ms >= period.from_ms && at_ms <= period.until_ms;
}

static void effect_keep_earlier(int64_t *first_ms, int64_t at_ms, int64_t from_ms)
{
	if (at_ms >= from_ms)
		*first_ms = MIN(*first_ms, at_ms);
}

/* The first known start or reload from this time on, or INT64_MAX. */
static int64_t effect_find_load(const struct trait_daemon *report, int64_t from_ms)
{
	int64_t first_ms = INT64_MAX;
	for (size_t i = 0; i < report->traits.count; i++) {
		if (report->traits.items[i].kind == TRAIT_STARTED)
			effect_keep_earlier(&first_ms, report->traits.items[i].modified_ms,
					    from_ms);
	}
	for (size_t i = 0; i < report->reload_count; i++)
		effect_keep_earlier(&first_ms, report->reloads_s[i] * 1000, from_ms);
	return first_ms;
}

/* Any other file may be read for each request, or at a reload that leaves no trace. */
static bool effect_needs_load(const struct traits *traits, const struct trait *trait)
{
	return trait->kind == TRAIT_CONTENT &&
	       trait_find(traits, TRAIT_STARTED, EFFECT_WORKERS) != NULL &&
	       (text_is_choice(".conf|.cfg|.d|" CERTIFICATE_SUFFIXES, strrchr(trait->name, '.')) ||
		strstr(trait->name, "/sites-") != NULL);
}

bool effect_precedes_fault(const struct trait_daemon *report, const struct trait *trait,
			   int64_t lag_ms)
{
	const struct trait *started = trait_find(&report->traits, TRAIT_STARTED, "");
	const int64_t changed_ms = effect_changed_ms(&report->traits, trait);
	const bool is_file = trait->kind == TRAIT_FILE || trait->kind == TRAIT_CONTENT;
	if (!effect_is_dated(report) || started == NULL || started->modified_ms == 0 ||
	    (is_file && changed_ms == 0))
		return true;
	const struct effect_period period = effect_find_period(report, lag_ms);
	/* An attempt at a repair hides the time of the change before it. */
	if (!is_file || changed_ms > period.until_ms)
		return effect_find_load(report, period.from_ms) <= period.until_ms;
	if (changed_ms >= period.from_ms && !effect_needs_load(&report->traits, trait))
		return true;
	return effect_is_within(period, effect_find_load(report, changed_ms));
}

bool effect_may_lock_out(const struct trait_daemon *report, const struct trait *log, int64_t lag_ms)
{
	/* No rotation leaves a log that its owner may not write. */
	const int mode = trait_file_mode(log);
	if (mode >= 0 && (mode & S_IWUSR) == 0)
		return true;
	/* A write since the change has erased its time. */
	if (log->modified_ms == 0)
		return false;
	for (size_t i = 0; i < report->quotes.count; i++) {
		if (report->quotes.items[i].is_of_failed_start)
			return true;
	}
	if (!effect_is_dated(report))
		return trait_find(&report->traits, TRAIT_STARTED, "") == NULL;
	const struct effect_period period = effect_find_period(report, lag_ms);
	return effect_is_within(period, log->modified_ms) ||
	       effect_is_within(period, effect_find_load(report, log->modified_ms));
}
