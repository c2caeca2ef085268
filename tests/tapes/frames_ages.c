/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks ages and durations against what the earlier frames have shown, and nothing else. */

#include <ctype.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "model/problem.h"
#include "tapes/frames.h"

/* A fault can be this much older than the first frame with it: a timeout, and two slow polls. */
#define LATE_MS 20000

/* A daemon's time of a fault is in whole seconds, and from the last poll. */
#define JITTER_MS 6000

/* Outages that are this far apart are no flapping. */
#define APART_MS 70000

/* A resource that has failed can have been down for a monitor's interval and a restart, which no
 * frame need show. */
#define RESTART_MS 8000

#define SUMMARIES_MOST 3

/* Reads "1m 20s". Returns -1 if there is no duration. */
static int64_t frames_ages_read_duration(const char *text)
{
	static const char units[] = "smhd";
	static const int64_t unit_ms[] = { 1000, CLOCK_MINUTE_MS, CLOCK_HOUR_MS, CLOCK_DAY_MS };
	int64_t sum_ms = 0;
	while (isdigit((unsigned char)*text)) {
		char *end;
		const int64_t count = strtoll(text, &end, 10);
		const char *unit = strchr(units, *end);
		if (unit == NULL || *unit == '\0' || isalpha((unsigned char)end[1]))
			break;
		sum_ms += count * unit_ms[unit - units];
		text = end + 1 + (end[1] == ' ');
	}
	return sum_ms > 0 ? sum_ms : -1;
}

/* The first duration that follows these words, or -1. */
static int64_t frames_ages_find(const char *text, const char *words)
{
	for (const char *at = text; (at = strstr(at, words)) != NULL; at++) {
		const int64_t age_ms = frames_ages_read_duration(at + strlen(words));
		if (age_ms >= 0)
			return age_ms;
	}
	return -1;
}

/* The line in which these words first appear, from them on; or "". */
static const char *frames_ages_copy_line(const char *text, const char *words, struct arena *arena)
{
	const char *at = strstr(text, words);
	return at == NULL ? "" : arena_strndup(arena, at, strcspn(at, "\n"));
}

/* The wall has its ages in front of the sentences. */
static int64_t frames_ages_find_on_wall(const struct frame *wall)
{
	FRAMES_FOREACH_LINE (line, wall) {
		enum mark mark;
		const char *text = frames_read_sign(line, &mark);
		if (text_has_prefix(text, "for "))
			return frames_ages_read_duration(text + strlen("for "));
	}
	return -1;
}

/* Each output's first age is that of the first problem. */
static bool frames_ages_agree(const struct frame *all, int64_t age_ms)
{
	return frames_ages_find_on_wall(&all[FRAME_OF_WALL]) == age_ms &&
	       frames_ages_find(all[FRAME_OF_STATUS].text, "(for ") == age_ms &&
	       frames_ages_find(all[FRAME_OF_PAGE].text, "(for ") == age_ms;
}

/* Whether a statement about a service's outage is older than the last sign that it was untrue. */
static bool frames_ages_is_too_old(struct frames_period *period, bool is_untrue, bool is_stated,
				   int64_t age_ms, int64_t now_ms)
{
	if (period->holds || is_untrue)
		period->last_ms = now_ms;
	period->holds = is_untrue;
	return is_stated && period->last_ms > 0 && age_ms > now_ms - period->last_ms + LATE_MS;
}

/* The grid's rows say when a service last had a server, and when it was last not in an outage. */
static bool frames_ages_check_services(struct frames_ages *ages, const struct frame *overview,
				       const struct world *world, int64_t age_ms,
				       struct arena *arena)
{
	const struct path *path = world->clusters[0].problems->path;
	const char *headline = frames_ages_copy_line(overview->text, "CRITICAL  ", arena);
	bool is_too_old = false;
	for (size_t i = 0; i < MIN(path->services.count, FRAMES_SERVICES_MOST); i++) {
		const char *name = path_hop(path, ((uint32_t *)path->services.items)[i])->name;
		const struct frame_row found = frames_find_row(overview, name);
		const char *row =
			found.line < 0 ? "" : frames_ages_copy_line(found.text, "", arena);
		const bool is_served = found.line >= 0 && found.mark != MARK_UNKNOWN &&
				       found.mark != MARK_CRITICAL && !found.is_failing;
		const bool is_down =
			strstr(headline, arena_printf(arena, "  backend %s is down", name)) != NULL;
		const bool is_failing =
			strstr(headline, arena_printf(arena, "  %s is failing", name)) != NULL;
		is_too_old |=
			frames_ages_is_too_old(&ages->up[i], is_served && strstr(row, "●") != NULL,
					       is_down, age_ms, world->now_ms);
		is_too_old |= frames_ages_is_too_old(&ages->served[i], is_served, is_failing,
						     age_ms, world->now_ms);
	}
	return is_too_old;
}

/* Whether the age is less than the time for which the headline and the card's title have stood. */
static bool frames_ages_was_reset(struct frames_ages *ages, const char *statement, int64_t age_ms,
				  int64_t now_ms)
{
	if (strncmp(ages->statement, statement, sizeof(ages->statement) - 1) != 0) {
		snprintf(ages->statement, sizeof(ages->statement), "%s", statement);
		ages->stated_ms = now_ms;
	}
	return age_ms >= 0 && age_ms < clock_ago_ms(now_ms - ages->stated_ms - JITTER_MS);
}

/* For how long the first card says that requests have failed, or 0. */
static int64_t frames_ages_find_span(const struct frame *page)
{
	const char *at = text_or(strstr(page->text, " in the last "), "");
	if (text_has_prefix(at, " in the last minute"))
		return CLOCK_MINUTE_MS;
	return MAX(frames_ages_find(at, " in the last "), 0);
}

/* Any alarm may be an outage of something that has no tile. It began with its first sign or the
 * failures that raised it, but after the last one. */
static void frames_ages_note_outages(struct frames_ages *ages, const struct frame *page,
				     bool is_hit, bool is_certain, int64_t now_ms)
{
	struct frames_period *hit = &ages->hit;
	if (is_hit && !hit->holds && now_ms - hit->last_ms > APART_MS) {
		ages->is_counted = false;
		ages->outage_ms = now_ms - MAX(LATE_MS, MIN(frames_ages_find_span(page), APART_MS));
	}
	ages->outage_count += is_certain && !ages->is_counted;
	ages->is_counted |= is_certain;
	if (hit->holds || is_hit) {
		hit->last_ms = now_ms;
		ages->longest_ms = MAX(ages->longest_ms, now_ms - ages->outage_ms);
	}
	hit->holds = is_hit;
}

/* Whether the page's summaries lack an outage, or have one that is longer than any was. */
static bool frames_ages_joins_outages(struct frames_ages *ages, const struct frame *page,
				      int64_t now_ms, struct arena *arena)
{
	bool is_certain = strstr(page->text, " services degraded") != NULL ||
			  strstr(page->text, " probably down") != NULL ||
			  strstr(page->text, " is failing requests") != NULL;
	bool is_too_long = false;
	unsigned summaries = 0;
	FRAMES_FOREACH_LINE (at, page) {
		const char *line = frames_ages_copy_line(at, "", arena);
		if (!text_has_prefix(line, "Last incident: ") &&
		    !text_has_prefix(line, "Before that: ")) {
			const bool is_down = strstr(line, "  DOWN") != NULL ||
					     strstr(line, "  UNREACHABLE") != NULL;
			/* A row also has these words for a lost server or source, or a quick move. The
			 * status is RECOVERING after any fault. */
			const bool is_vague = strstr(line, " DEGRADED") != NULL ||
					      strstr(line, " UNKNOWN") != NULL ||
					      strstr(line, " DOWN?") != NULL ||
					      text_has_prefix(line, "▲ RECOVERING");
			is_certain |= (frames_says_outage(at) && !is_vague) ||
				      strstr(line, "when last seen") != NULL ||
				      (is_down && strchr(line, '?') == NULL);
			continue;
		}
		summaries++;
		is_too_long |=
			MAX(frames_ages_find(line, " for "), frames_ages_find(line, " up to ")) >
			ages->longest_ms + JITTER_MS;
	}
	if (strstr(page->text, " failed on ") != NULL)
		ages->longest_ms = MAX(ages->longest_ms, RESTART_MS);
	const bool is_calm = strstr(page->text, "\n● OK") != NULL;
	const bool is_hit = is_certain || strstr(page->text, "\n✗ CRITICAL") != NULL ||
			    strstr(page->text, " is failing") != NULL ||
			    strstr(page->text, " requests failed in the last ") != NULL ||
			    strstr(page->text, " is degraded") != NULL ||
			    strstr(page->text, " are degraded") != NULL ||
			    strstr(page->text, " services failing") != NULL;
	/* After a restart, holter remembers more than these frames have shown. */
	ages->has_missed |= ages->stated_ms == 0 && (!is_calm || summaries > 0);
	frames_ages_note_outages(ages, page, is_hit, is_certain, now_ms);
	return !ages->has_missed &&
	       (is_too_long || (is_calm && summaries < MIN(ages->outage_count, SUMMARIES_MOST)));
}

unsigned frames_ages_check(struct frames_ages *ages, const struct frame *all,
			   const struct world *world, struct arena *arena)
{
	const struct frame *overview = &all[FRAME_OF_LARGE];
	const bool is_joined =
		frames_ages_joins_outages(ages, &all[FRAME_OF_PAGE], world->now_ms, arena);
	const char *title = frames_ages_copy_line(overview->text, "│>", arena);
	const int64_t age_ms = frames_ages_find(title, " (for ");
	const char *headline = strchr(strchr(overview->text, '\n') + 1, '\n') + 1;
	const char *age = text_or(strstr(title, " (for "), title + strlen(title));
	const char *statement = arena_printf(arena, "%.*s %.*s", (int)strcspn(headline, ";\n"),
					     headline, (int)(age - title), title);
	/* A new outage may begin while holter cannot see the service. */
	if (strstr(frames_ages_copy_line(headline, "", arena), "when last seen") != NULL ||
	    strstr(overview->text, "holter cannot re") != NULL)
		statement = arena_printf(arena, "unseen %s", statement);
	/* A resource can fail again under the same title. */
	bool is_wrong = frames_ages_was_reset(ages, statement, age_ms, world->now_ms) &&
			strstr(title, " failed on ") == NULL;
	is_wrong |= frames_ages_check_services(ages, overview, world, age_ms, arena);
	is_wrong |= age_ms >= 0 && !frames_ages_agree(all, age_ms);
	return (unsigned)is_wrong << FRAME_aged | (unsigned)is_joined << FRAME_apart;
}
