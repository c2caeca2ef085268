/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the log lines in a frame, and finds those that are not about their problem. It knows only
 * the text, the site's backends, and when the alarm rose. */

#include "tapes/frames.h"

#include <regex.h>
#include <time.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/excerpt.h"
#include "model/live_incident.h"

/* The labs' checks notice each fault sooner, so the service has worked after an older line. */
#define NOTICED_S 30
#define DAY_S     86400

#define LABELS  "impact |why |log |differs |cluster |path |evidence |effects |affects |next |undo "
#define SIGNS   "✗ |▲ |◆ |? "
#define TIME    "[0-9]{2}:[0-9]{2}:[0-9]{2} [^ ]+(,| and|:) "
#define ROUTINE ": (Start|Stopp)(ed|ing) [^ ]+\\.service|Deactivated successfully|s CPU time"

/* The parts of a problem's box or paragraph, each on one line. */
struct frames_card {
	struct bytes title;
	struct bytes log;
};

/* The first match in a text, or NULL. */
static const char *frames_logs_find(const char *pattern, const char *text)
{
	regex_t compiled;
	regmatch_t match;
	if (regcomp(&compiled, pattern, REG_EXTENDED) != 0)
		die("invalid pattern: %s", pattern);
	const bool is_found = regexec(&compiled, text, 1, &match, 0) == 0;
	regfree(&compiled);
	return is_found ? text + match.rm_so : NULL;
}

static bool frames_logs_has_old_line(const char *log, int64_t alarm_ms)
{
	const time_t alarm = (time_t)(alarm_ms / 1000);
	struct tm then;
	localtime_r(&alarm, &then);
	for (const char *at = log; (at = frames_logs_find(TIME, at)) != NULL; at++) {
		struct tm logged = then;
		strptime(at, "%T", &logged);
		const time_t before_s = (alarm - mktime(&logged) + DAY_S) % DAY_S;
		if (before_s > NOTICED_S && before_s < DAY_S / 2)
			return true;
	}
	return false;
}

/* By HAProxy's reports of a check, and by its access log. */
static bool frames_logs_has_other_backend(const struct frames_card *card, const struct cluster *c)
{
	struct arena *arena = arena_new();
	bool is_found = false;
	for (size_t i = 0; i < c->service_count && !is_found; i++) {
		const char *name = c->services[i].backend;
		const char *named = arena_printf(
			arena, "backend '?%s'? has no|Server %s/|: %s/[^ ]+ [0-9]{3} [-a-zA-Z]{4}",
			name, name, name);
		is_found = strstr(card->title.data, name) == NULL &&
			   frames_logs_find(named, card->log.data) != NULL;
	}
	arena_free(arena);
	return is_found;
}

/* Empties the card. */
static bool frames_logs_judge(struct frames_card *card, const struct cluster *c, int64_t alarm_ms)
{
	const bool is_unrelated =
		card->log.len > 0 && card->title.len > 0 &&
		(frames_logs_find(ROUTINE, card->log.data) != NULL ||
		 frames_logs_find("leftover|in standby|in maintenance", card->title.data) != NULL ||
		 frames_logs_has_other_backend(card, c) ||
		 (alarm_ms > 0 && frames_logs_has_old_line(card->log.data, alarm_ms)));
	bytes_done(&card->title);
	bytes_done(&card->log);
	*card = (struct frames_card){ 0 };
	return is_unrelated;
}

static void frames_logs_append(struct bytes *part, const char *text)
{
	size_t len = strcspn(text, "\n");
	const char *border = memmem(text, len, "│", strlen("│"));
	if (border != NULL)
		len = (size_t)(border - text);
	while (len > 0 && text[len - 1] == ' ')
		len--;
	bytes_printf(part, "%.*s ", (int)len, text);
}

/* Frames are drawn at each change, so the first one with a fault shows when the alarm rose. */
static void frames_logs_follow_alarm(struct frames *frames, const struct world_cluster *wc)
{
	const struct live_incident *first = live_incident_first(wc->problems);
	if (first == NULL || first->phase == LIVE_STANDING)
		frames->alarm_ms = wc->problems->verdict == SEVERITY_UNKNOWN ? 0 : -1;
	else if (frames->alarm_ms < 0)
		frames->alarm_ms = wc->world->now_ms;
}

size_t frames_logs_count(const struct problems *problems)
{
	size_t count = 0;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		count += p->quotes.count;
		for (size_t k = 0; k < p->excerpt_count; k++)
			count += p->excerpts[k].count;
	}
	return count;
}

bool frames_logs_has_unrelated(struct frames *frames, const struct frame *frame,
			       const struct world_cluster *wc)
{
	struct frames_card card = { 0 };
	struct bytes *part = NULL;
	bool is_found = false;
	frames_logs_follow_alarm(frames, wc);
	FRAMES_FOREACH_LINE (line, frame) {
		const char *text = line + (text_has_prefix(line, "│") ? strlen("│") : 0);
		text += strspn(text, " >");
		if (text_has_prefix_of(SIGNS, text)) {
			is_found |= frames_logs_judge(&card, wc->cluster, frames->alarm_ms);
			part = &card.title;
		} else if (text_has_prefix_of(LABELS "|└|\n", text)) {
			part = text_has_prefix(text, "log ") ? &card.log : NULL;
		}
		if (part != NULL)
			frames_logs_append(part, text);
	}
	return frames_logs_judge(&card, wc->cluster, frames->alarm_ms) || is_found;
}
