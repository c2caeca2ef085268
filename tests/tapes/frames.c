/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "tapes/frames.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/text.h"
#include "console/screen.h"
#include "console/wall/board.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/headline.h"
#include "report/report.h"
#include "support/big_words.h"
#include "support/surface_dump.h"

#define FAILING_FOLD  " more failing"
#define AFFECTED_FOLD " more affected"
#define CARD_LINES    9
#define LINE_END_MOST 20
#define LABEL_END     12

const char *frames_read_sign(const char *line, enum mark *mark)
{
	line += strspn(line, " >");
	*mark = MARK_OK;
	for (enum mark each = MARK_OK; each < MARK_COUNT; each++) {
		const char *glyph = mark_glyph(each, false);
		if (text_has_prefix(line, glyph) && line[strlen(glyph)] == ' ') {
			*mark = each;
			return line + strlen(glyph) + 1;
		}
	}
	return line;
}

/* "mysql  ●", "mysql UP", "mysql (backend)" and "galera (mysql)", but not "mysql is down". */
static bool frames_has_label(const char *row, const char *name)
{
	const size_t len = strlen(name);
	const char *alias = row + strcspn(row, " \n");
	if (text_has_prefix(alias, " (") && strncmp(alias + 2, name, len) == 0 &&
	    alias[2 + len] == ')')
		return true;
	if (strncmp(row, name, len) != 0 || row[len] != ' ')
		return false;
	return row[len + 1] == ' ' || row[len + 1] == '(' || isupper((unsigned char)row[len + 1]);
}

bool frames_says_outage(const char *line)
{
	static const char *const words[] = { " DEGRADED", " RECOVERING",    " UNKNOWN",
					     " DOWN?",    "when last seen", "  DOWN\n" };
	const size_t len = strcspn(line, "\n") + 1;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (memmem(line, len, words[i], strlen(words[i])) != NULL)
			return true;
	}
	return false;
}

struct frame_row frames_find_row(const struct frame *frame, const char *name)
{
	struct frame_row found = { .line = -1, .mark = MARK_NONE };
	int number = 0;
	FRAMES_FOREACH_LINE (line, frame) {
		enum mark mark;
		if (frames_has_label(frames_read_sign(line, &mark), name) && mark > found.mark)
			found = (struct frame_row){ number, mark, line, frames_says_outage(line) };
		number++;
	}
	return found;
}

static bool frames_looks_healthy(struct frame_row row)
{
	return row.line >= 0 && row.mark <= MARK_OFF;
}

/* The number in "7 more failing" or "7 more affected", or 0. */
static size_t frames_count_folded(const struct frame *frame)
{
	FRAMES_FOREACH_LINE (line, frame) {
		enum mark mark;
		char *end;
		const size_t count = strtoul(frames_read_sign(line, &mark), &end, 10);
		if ((text_has_prefix(end, FAILING_FOLD) || text_has_prefix(end, AFFECTED_FOLD)) &&
		    mark > MARK_OFF)
			return count;
	}
	return 0;
}

static bool frames_fold_names(const struct frame *frame, const char *name)
{
	const char *fold = text_or(strstr(frame->text, FAILING_FOLD ":"),
				   text_or(strstr(frame->text, AFFECTED_FOLD ":"), ""));
	return memmem(fold, strcspn(fold, "\n"), name, strlen(name)) != NULL;
}

/* The first line of a service that no open incident has touched, or INT32_MAX. */
static int frames_find_unaffected(const struct frame *frame, const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	int first = INT32_MAX;
	VEC_FOREACH (const uint32_t, service, &problems->path->services) {
		const char *name = path_hop(problems->path, *service)->name;
		const struct frame_row row = frames_find_row(frame, name);
		bool is_touched = false;
		for (size_t i = 0; i < all->state_count; i++)
			is_touched |= strcmp(all->states[i].name, name) == 0;
		if (!is_touched && frames_looks_healthy(row))
			first = MIN(first, row.line);
	}
	return first;
}

/* A source bar that is cut off also has an ellipsis, but before two blanks. */
static bool frames_has_fold_line(const struct frame *frame)
{
	for (const char *at = frame->text; (at = strstr(at, " … ")) != NULL; at++) {
		if (!text_has_prefix(at, " …  "))
			return true;
	}
	return false;
}

/* The services that the headlines count are taken from the incidents, and not from their states. */
static unsigned frames_check_services(const struct frame *frame, const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	const int unaffected = frames_find_unaffected(frame, problems);
	unsigned violated = 0;
	size_t rowless = 0;
	for (size_t i = 0; i < all->open_count; i++) {
		for (size_t k = 0; k < all->items[i].services.count; k++) {
			const char *name = all->items[i].services.items[k];
			const struct frame_row row = frames_find_row(frame, name);
			/* Without HAProxy, a row of that name may be only its resource's. */
			const struct service_level *level = live_incidents_level(all, name);
			rowless +=
				row.line < 0 || (level != NULL && level->health == HEALTH_UNKNOWN &&
						 (row.mark < mark_of_severity(level->severity) ||
						  frames_fold_names(frame, name)));
			violated |= (unsigned)frames_looks_healthy(row) << FRAME_marked;
			violated |= (unsigned)(frame->has_grid && row.line > unaffected)
				    << FRAME_ordered;
		}
	}
	const bool has_fold = frames_has_fold_line(frame) || frames_count_folded(frame) > 0;
	if (frame->has_grid && has_fold && frames_count_folded(frame) != rowless)
		violated |= 1U << FRAME_folded;
	return violated;
}

/* A column's sign is in front of its name, or below it. */
static bool frames_has_healthy_column(const struct frame *frame, const char *node)
{
	char heading[128];
	snprintf(heading, sizeof(heading), "   %s  ", node);
	FRAMES_FOREACH_LINE (line, frame) {
		const char *next = strchr(line, '\n') + 1;
		if (line[0] != ' ' ||
		    memmem(line, (size_t)(next - line), heading, strlen(heading)) == NULL)
			continue;
		enum mark below = MARK_OK;
		if (text_has_prefix(next, "    "))
			frames_read_sign(next + strspn(next, " DC"), &below);
		return below <= MARK_OFF;
	}
	return false;
}

static bool frames_has_healthy_node(const struct frame *frame, const char *node)
{
	char row[128];
	snprintf(row, sizeof(row), "\n  %s %s ", mark_glyph(MARK_OK, false), node);
	const char *table = strstr(frame->text, "── Nodes ");
	if (table == NULL)
		return frames_looks_healthy(frames_find_row(frame, node));
	const char *found = strstr(table, row);
	return found != NULL && found < strstr(table, "\n\n");
}

static bool frames_hides_cause(const struct frame *frame, const struct live_incident *incident)
{
	if (incident == NULL || incident->phase == LIVE_STANDING ||
	    headline_is_recovery(incident) || incident->location.depth <= DEPTH_MARGIN ||
	    incident->severity < SEVERITY_WARNING)
		return false;
	const struct entity *at = &incident->location.at;
	char node[FRAMES_NAME_SIZE];
	switch (at->kind) {
	case ENTITY_NODE:
		frames_names_expect(at->name, node);
		return frame->has_grid ? frames_has_healthy_column(frame, node)
				       : frames_has_healthy_node(frame, node);
	case ENTITY_RESOURCE:
	case ENTITY_BACKEND: return frames_looks_healthy(frames_find_row(frame, at->name));
	default: return false; /* it has no row of its own name */
	}
}

static bool frames_is_too_loud(const struct frame *frame, const struct problems *problems)
{
	bool is_loud = false;
	VEC_FOREACH (const uint32_t, service, &problems->path->services) {
		const char *name = path_hop(problems->path, *service)->name;
		is_loud |= frames_find_row(frame, name).mark == MARK_CRITICAL;
	}
	return is_loud && problems->verdict < SEVERITY_CRITICAL;
}

static bool frames_is_good_news(const char *text, size_t len)
{
	static const char *const phrases[] = {
		" recovering",
		" working again",
		" is back",
		" are back",
		" is up",
		" are up",
		" still up",
		" up, no ",
		" up, failover ",
		" still available",
		" no outage",
		" no known outage",
		" not affected",
		" running on other nodes",
		" running on another node",
		" resource is running",
	};
	for (size_t i = 0; i < ARRAY_SIZE(phrases); i++) {
		const char *found = strcasestr(text, phrases[i]);
		if (found != NULL && found < text + len &&
		    !isalpha((unsigned char)found[strlen(phrases[i])]))
			return true;
	}
	return false;
}

/* Whether a critical status line or card title also says that something is well. */
static bool frames_mixes_news(const struct frame *frame)
{
	FRAMES_FOREACH_LINE (line, frame) {
		const size_t len = strcspn(line, "\n");
		enum mark title = MARK_NONE;
		if (text_has_prefix(line, "│"))
			frames_read_sign(line + strlen("│"), &title);
		/* "CRITICAL elsewhere, WARNING" gives what follows a state of its own. */
		const bool is_critical =
			memmem(line, len, "CRITICAL", strlen("CRITICAL")) != NULL &&
			memmem(line, len, ", WARNING", strlen(", WARNING")) == NULL;
		if ((is_critical || title == MARK_CRITICAL) && frames_is_good_news(line, len))
			return true;
	}
	return false;
}

/* The wall's block letters, as one line. */
static struct frame frames_read_letters(const struct surface *wall, struct arena *arena)
{
	char *text = arena_printf(arena, "%s ", big_words_read(wall, arena));
	for (char *end; (end = strchr(text, '\n')) != NULL;)
		*end = ' ';
	text[strlen(text) - 1] = '\n';
	return (struct frame){ .title = "wall's letters", .text = text };
}

/* Skips a card's frame, and the label or sign after it. */
static const char *frames_skip_label(const char *line)
{
	return line + strlen("│") + (text_has_prefix(line, "│   ") ? LABEL_END : 0);
}

/* The short last lines of two log records can be the same: "file or directory". */
static bool frames_is_line_end(const char *text)
{
	const char *padding = strstr(text, "  ");
	return padding != NULL && padding - text < LINE_END_MOST;
}

static bool frames_has_wordy_card(const struct frame *frame)
{
	const char *seen[CARD_LINES];
	size_t count = 0;
	bool is_step = false;
	FRAMES_FOREACH_LINE (line, frame) {
		if (!text_has_prefix(line, "│"))
			continue;
		const char *text = frames_skip_label(line);
		const size_t len = strcspn(text, "\n") + 1;
		/* Two commands that wrap can have the same first line. */
		is_step |= text_has_prefix(line, "│   next ");
		for (size_t i = 0; i < count && !is_step && !frames_is_line_end(text); i++) {
			if (strncmp(seen[i], text, len) == 0)
				return true;
		}
		if (count == CARD_LINES)
			return true;
		seen[count++] = text;
	}
	return false;
}

/* Whether a row that has just become healthy is now below one that is not, or was only a cause. */
static bool frames_gives_way(struct frame_row was, struct frame_row now, struct frame_row other)
{
	return !frames_looks_healthy(was) && frames_looks_healthy(now) &&
	       (!frames_looks_healthy(other) || !was.is_failing) && other.line < now.line;
}

/* Whether two services have traded places, although neither is worse and the causes are the same. */
static bool frames_has_jumped(struct frames *frames, const struct frame *frame,
			      const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	const uint32_t *services = problems->path->services.items;
	const size_t count = MIN(problems->path->services.count, FRAMES_SERVICES_MOST);
	/* Until Pacemaker has been read, nothing shows which resource is behind a backend. */
	uint64_t places = 2 * count + (problems->path->cluster->resource_count > 0);
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		places += hash_text(hash_text(it->phase == LIVE_STANDING, it->id),
				    it->location.at.name);
		/* It begins anew when its earlier outage becomes an incident that has ended. */
		places += (uint64_t)it->began_ms;
	}
	struct frame_row now[FRAMES_SERVICES_MOST];
	struct frame_row *was = frames->rows;
	bool may_move[FRAMES_SERVICES_MOST];
	const bool has_fold = strstr(frame->text, " … ") != NULL;
	bool has_jumped = false;
	for (size_t i = 0; i < count; i++) {
		now[i] = frames_find_row(frame, path_hop(problems->path, services[i])->name);
		may_move[i] = now[i].line < 0 || now[i].mark > was[i].mark ||
			      now[i].is_failing > was[i].is_failing;
		/* One that has recovered makes room for those that a fold would hide. */
		may_move[i] |= has_fold && (now[i].mark < MAX(was[i].mark, MARK_UNKNOWN) ||
					    now[i].is_failing < was[i].is_failing);
		for (size_t k = 0; k < i; k++)
			has_jumped |= !may_move[i] && !may_move[k] &&
				      !frames_gives_way(was[i], now[i], now[k]) &&
				      !frames_gives_way(was[k], now[k], now[i]) &&
				      (now[k].line < now[i].line) != (was[k].line < was[i].line);
	}
	memcpy(was, now, count * sizeof(*was));
	const bool has_news = places != frames->places;
	frames->places = places;
	return has_jumped && !has_news;
}

/* Prints the frame for each invariant that it is the first to violate. */
static void frames_report(struct frames *frames, const struct frame *frame, unsigned violated)
{
#define X(name, meaning) #name ": " meaning,
	static const char *const texts[] = { FRAME_INVARIANTS(X) };
#undef X
	for (int i = 0; i < FRAME_INVARIANT_COUNT; i++) {
		if ((violated & ~frames->violated & 1U << i) != 0)
			fprintf(frames->out, "%s (%s)\n%s", texts[i], frame->title, frame->text);
	}
	frames->violated |= violated;
}

static void frames_check(struct frames *frames, const struct frame *frame,
			 const struct world_cluster *wc)
{
	const struct problems *problems = wc->problems;
	unsigned violated = frames_check_services(frame, problems);
	violated |= (unsigned)frames_hides_cause(frame, live_incident_first(problems))
		    << FRAME_broken;
	violated |= (unsigned)frames_logs_has_unrelated(frames, frame, wc) << FRAME_relevant;
	violated |= (unsigned)frames_is_too_loud(frame, problems) << FRAME_calm;
	violated |= (unsigned)frames_mixes_news(frame) << FRAME_mixed;
	violated |= (unsigned)frames_has_wordy_card(frame) << FRAME_brief;
	violated |= frames_names_check(frame, wc);
	frames_report(frames, frame, violated);
}

static const char *frames_read_surface(const struct surface *surface, struct arena *arena)
{
	struct bytes dump = { 0 };
	surface_dump(surface, &dump);
	*strstr(dump.data, " roles\n") = '\0';
	return arena_take(arena, &dump);
}

static const char *frames_write_status(const char *format, const struct world *world,
				       struct arena *arena)
{
	char *text = NULL;
	size_t len = 0;
	struct error err;
	FILE *out = open_memstream(&text, &len);
	if (out == NULL || !report_format_find(format)->write(world, out, &err) || fclose(out) != 0)
		die("cannot write the status");
	const char *copy = arena_strdup(arena, text);
	free(text);
	return copy;
}

/* Of all that the invariants depend on. Counters and ages change in every frame. */
static uint64_t frames_digest(const struct problems *problems)
{
	const struct live_incidents *all = live_incident_list(problems);
	uint64_t digest = hash_mix(problems->verdict, problems->count);
	for (size_t i = 0; i < problems->path->hops.count; i++) {
		const struct hop *hop = path_hop(problems->path, (uint32_t)i);
		digest = hash_mix(hash_mix(digest, hop->mark), hop->fault);
	}
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		digest = hash_mix(hash_mix(digest, it->phase), it->cause.id);
		digest = hash_mix(digest, (uint64_t)it->cause.since_ms);
		digest = hash_mix(hash_mix(digest, live_incident_count_hit(it)), it->is_recovering);
		digest = hash_text(hash_mix(digest, it->cause.statement.also.count),
				   text_or(it->location.at.node, ""));
	}
	digest = hash_mix(digest, frames_logs_count(problems));
	for (size_t i = 0; i < all->level_count; i++)
		digest = hash_mix(digest, all->levels[i].health);
	return digest;
}

void frames_look(struct frames *frames, const struct world *world)
{
	static const struct board_options no_turns = { 0 };
	const struct problems *problems = world->clusters[0].problems;
	if (frames->form == FRAMES_NONE || frames->drawn == frames_digest(problems))
		return;
	frames->drawn = frames_digest(problems);
	if (frames->wall == NULL) {
		frames->overviews[0] = screen_new(80, 24, false);
		frames->overviews[1] = screen_new(120, 36, false);
		frames->wall = board_new(&no_turns, 120, 40);
	}
	struct arena *arena = arena_new();
	bool rings;
	const struct surface *wall = board_draw(frames->wall, world, 0, &rings);
	const struct frame all[] = {
		{ "overview at 80x24",
		  frames_read_surface(screen_draw(frames->overviews[0], world), arena), true },
		{ "overview at 120x36",
		  frames_read_surface(screen_draw(frames->overviews[1], world), arena), true },
		{ "wall", frames_read_surface(wall, arena), true },
		{ "status", frames_write_status("text", world, arena), false },
		{ "page", frames_page_read(frames_write_status("html", world, arena), arena),
		  false },
	};
	if (frames->form == FRAMES_SHOW)
		fputs(all[0].text, frames->out);
	for (size_t i = 0; i < ARRAY_SIZE(all); i++)
		frames_check(frames, &all[i], &world->clusters[0]);
	const struct frame letters = frames_read_letters(wall, arena);
	frames_report(frames, &letters, (unsigned)frames_mixes_news(&letters) << FRAME_mixed);
	const struct frame *large = &all[FRAME_OF_LARGE];
	frames_report(frames, large, frames_ages_check(&frames->ages, all, world, arena));
	frames_report(frames, large,
		      (unsigned)frames_has_jumped(frames, large, problems) << FRAME_steady);
	arena_free(arena);
}

void frames_done(struct frames *frames)
{
	screen_free(frames->overviews[0]);
	screen_free(frames->overviews[1]);
	board_free(frames->wall);
}
