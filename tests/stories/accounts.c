/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/accounts.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "console/screen.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/wording/headline.h"
#include "report/report.h"
#include "support/surface_dump.h"
#include "tapes/frames.h"

#define JSON           "--format=json"
#define DURATION       "0123456789ms "
#define REPLAY_IN_S    16 /* after a chapter's start */
#define REPLAY_AFTER_S 55 /* after its end */

const char *accounts_output_name(enum account_output output)
{
#define X(id, name) name,
	static const char *const names[] = { ACCOUNT_OUTPUTS(X) };
#undef X
	return names[output];
}

/* "1m 5s" */
static int64_t accounts_parse_duration(const char *text)
{
	int64_t ms = 0;
	for (char *unit;; text = unit + 1) {
		const int64_t count = strtol(text, &unit, 10);
		if (unit == text)
			return ms;
		if (text_has_prefix(unit, "ms"))
			return count;
		if (*unit != 'm')
			return *unit == 's' ? ms + count * 1000 : ms;
		ms += count * 60000;
	}
}

/* Finds the next downtime of a service. Returns the text after it, or NULL. */
static const char *accounts_next_figure(const char *text, int64_t *ms)
{
	static const char *const states[] = { "degraded for ", "down for ", "failing for ",
					      "failing requests for ", "the longest for " };
	for (; *text != '\0'; text++) {
		/* "2 servers on node1 down for 9s" */
		if (text_has_prefix(text, "server"))
			text += strcspn(text, ";,") - 1;
		for (size_t i = 0; i < ARRAY_SIZE(states); i++) {
			if (!text_has_prefix(text, states[i]))
				continue;
			text += strcspn(text, "0123456789");
			*ms = i == 0 ? 0 : accounts_parse_duration(text);
			/* "failing for 9s (3s of downtime)" */
			const char *rest = text + strspn(text, DURATION);
			if (*rest == '(' &&
			    text_has_prefix(rest + 1 + strspn(rest + 1, DURATION), "of downtime)"))
				*ms = accounts_parse_duration(rest + 1);
			return text;
		}
	}
	return NULL;
}

static int64_t accounts_find_longest(const char *text)
{
	int64_t longest_ms = 0;
	for (int64_t ms; (text = accounts_next_figure(text, &ms)) != NULL;)
		longest_ms = MAX(longest_ms, ms);
	return longest_ms;
}

bool accounts_has_figure(const char *text, int64_t wanted_ms)
{
	for (int64_t ms; (text = accounts_next_figure(text, &ms)) != NULL;) {
		if (llabs(ms - wanted_ms) <= 1000)
			return true;
	}
	return false;
}

static void accounts_read_text(struct account *account, const char *text)
{
	snprintf(account->text, sizeof(account->text), "%s", text);
	account->stated_ms = accounts_find_longest(text);
	account->is_at_most = strstr(text, "at most") != NULL;
	const char *count = strstr(text, " request failed");
	count = text_or(count, strstr(text, " requests failed"));
	while (count != NULL && count > text && count[-1] != ' ')
		count--;
	account->requests = count == NULL ? 0 : strtol(count, NULL, 10);
	account->is_at_least = strstr(text, "; at least ") != NULL;
}

/* NULL if there is none, or the id is empty. */
static struct account *accounts_find(struct accounts *all, enum account_output output,
				     const char *id)
{
	for (int i = 0; id[0] != '\0' && i < all->count; i++) {
		if (all->items[i].output == output && same_text(all->items[i].id, id))
			return &all->items[i];
	}
	return NULL;
}

/* It replaces the one with that id. */
static struct account *accounts_add(struct accounts *all, enum account_output output,
				    const char *id, int64_t wall_ms, const char *text)
{
	struct account *account = accounts_find(all, output, id);
	if (all->count == ACCOUNTS_MAX)
		die("a story has too many accounts");
	if (account == NULL)
		account = &all->items[all->count++];
	*account = (struct account){ .output = output,
				     .is_incident = true,
				     .from_s = (int)(wall_ms / 1000 - STORY_EPOCH_S) };
	snprintf(account->id, sizeof(account->id), "%s", id);
	accounts_read_text(account, text);
	return account;
}

/* -1 if it is none. */
static int accounts_find_service(const struct accounts *all, const char *name)
{
	for (int i = 0; i < all->story->service_count; i++) {
		if (same_text(all->story->services[i].name, name))
			return i;
	}
	return -1;
}

/* Neither a standing risk nor holter's own trouble is a fault of the site. */
static bool accounts_is_fault(const struct live_incident *incident)
{
	const struct fault_location location = live_incident_in_hindsight(incident).location;
	return incident->merged_into == NULL && !live_incident_is_withdrawn(incident) &&
	       (incident->cost_count > 0 || (!location.is_standing && location.depth > DEPTH_VIEW));
}

static void accounts_read_card(struct accounts *all, enum account_output output,
			       const struct live_incident *incident, struct arena *arena)
{
	if (!accounts_is_fault(incident)) {
		struct account *former = accounts_find(all, output, incident->id);
		if (former != NULL)
			former->is_incident = false;
		return;
	}
	struct account *card =
		accounts_add(all, output, incident->id,
			     incident->began_ms >= 0 ? incident->began_ms : incident->seen_ms,
			     headline_summary(incident, arena));
	card->outages = (int)incident->outage_count;
	snprintf(card->code, sizeof(card->code), "%s",
		 live_incident_in_hindsight(incident).cause.code);
	for (size_t i = 0; i < incident->cost_count; i++) {
		const int service = accounts_find_service(all, incident->costs[i].service);
		if (service >= 0)
			card->down_ms[service] = live_incident_downtime_ms(&incident->costs[i]);
	}
}

void accounts_watch(struct accounts *all, enum account_output output, const struct world *world)
{
	const struct live_incidents *incidents = live_incident_list(world->clusters[0].problems);
	struct arena *arena = arena_new();
	/* A replay shows the open ones as they were at its moment. */
	for (size_t i = output == OUTPUT_REPLAY ? incidents->open_count : 0; i < incidents->count;
	     i++)
		accounts_read_card(all, output, &incidents->items[i], arena);
	arena_free(arena);
}

static const char *accounts_member(const json_t *object, const char *key)
{
	return text_or(json_string_value(json_object_get(object, key)), "");
}

static int64_t accounts_number(const json_t *object, const char *key)
{
	return json_integer_value(json_object_get(object, key));
}

/* Without that member, the story's start. */
static int64_t accounts_time(const json_t *object, const char *key)
{
	int64_t ms;
	return clock_parse(accounts_member(object, key), NULL, &ms) ? ms
								    : STORY_EPOCH_S * INT64_C(1000);
}

void accounts_read_message(struct accounts *all, const json_t *message)
{
	accounts_add(all, OUTPUT_HOOK, accounts_member(message, "incident"),
		     accounts_time(message, "since"), accounts_member(message, "text"));
}

/* A running holter's events have no type for a failed stop. */
static void accounts_count_facts(struct account *account, const struct event *event)
{
	const bool is_logged = event_is_logged(event);
	account->facts[FACT_FENCING] +=
		is_logged ? event->logged == TIMELINE_FENCED
			  : event->kind == EVENT_FENCING && event_statement(event).verb == VERB_WAS;
	account->facts[FACT_FAILED_STOP] +=
		is_logged ? event->is_failed_stop
			  : event->kind == EVENT_RESOURCE && strstr(event->text, "(stop: ") != NULL;
	account->facts[FACT_ACTION] += event->logged == TIMELINE_ACTION;
}

static void accounts_read_impact(const struct story *story, struct account *account,
				 const struct event *summary)
{
	const struct event_incident parts = event_incident(summary);
	for (size_t i = 0; i < parts.outage_count; i++) {
		for (int service = 0; service < story->service_count; service++) {
			if (strstr(parts.outages[i], story->services[service].name) != NULL)
				account->down_ms[service] =
					MAX(account->down_ms[service],
					    accounts_find_longest(parts.outages[i]));
		}
	}
}

static void accounts_read_events(struct accounts *all, enum account_output output,
				 const struct events *events)
{
	struct account *account = NULL;
	bool is_live_action = false; /* its summary stands for the row below it */
	for (size_t i = 0; i < event_rows_count(events); i++) {
		const struct event_row row = event_rows_at(events, i);
		const struct event *event = row.event;
		if (row.part != EVENT_BELOW || account == NULL) {
			is_live_action = event->logged == TIMELINE_ACTION &&
					 event->severity == SEVERITY_INFO &&
					 event->outage_count == 0;
			account = accounts_add(all, output, "", event->wall_ms, event->text);
			account->is_incident = event->is_incident && !is_live_action;
			accounts_read_impact(all->story, account, event);
		} else if (is_live_action && event->logged == TIMELINE_ACTION) {
			continue;
		}
		accounts_count_facts(account, event);
	}
}

static const char *accounts_write_page(const struct world *world, struct arena *arena)
{
	char *html = NULL;
	size_t len = 0;
	struct error err;
	FILE *out = open_memstream(&html, &len);
	if (out == NULL || !report_format_find("html")->write(world, out, &err) || fclose(out) != 0)
		die("cannot write the page");
	const char *text = frames_page_read(html, arena);
	free(html);
	return text;
}

/* A tile begins with "NAME  STATE", and ends with its share of uptime and its longest outage. */
static int64_t accounts_read_tile(const char *page, const char *service, struct arena *arena)
{
	const char *tile = strstr(page, arena_printf(arena, "\n%s  ", service));
	const char *line = tile == NULL ? NULL : strstr(tile, "% over ");
	const char *comma = line == NULL ? "" : line + strcspn(line, ",\n");
	return *comma == ',' ? accounts_parse_duration(comma + strcspn(comma, "0123456789")) : 0;
}

static void accounts_draw_overview(struct accounts *all, const struct world *world)
{
	struct screen *screen = screen_new(160, 40, false);
	struct bytes dump = { 0 };
	surface_dump(screen_draw(screen, world), &dump);
	*strstr(dump.data, " roles\n") = '\0';
	/* A figure can wrap, so the lines of the left column are joined. */
	size_t len = 0;
	for (const char *c = dump.data; *c != '\0' && len + 1 < sizeof(all->overview); c++) {
		if (text_has_prefix(c, " │"))
			c += strcspn(c, "\n") - 1;
		else if (*c > ' ' && *c <= '~')
			all->overview[len++] = *c;
		else if (len > 0 && all->overview[len - 1] != ' ')
			all->overview[len++] = ' ';
	}
	all->overview[len] = '\0';
	bytes_done(&dump);
	screen_free(screen);
}

void accounts_read_console(struct accounts *all, const struct world *world, bool is_new)
{
	struct arena *arena = arena_new();
	const char *page = accounts_write_page(world, arena);
	accounts_read_events(all, is_new ? OUTPUT_NEW_EVENTS : OUTPUT_EVENTS,
			     world->clusters[0].events);
	for (int i = 0; is_new && i < all->story->service_count; i++)
		all->totals[i].tile_ms =
			accounts_read_tile(page, all->story->services[i].name, arena);
	if (!is_new) {
		snprintf(all->page, sizeof(all->page), "%s", page);
		accounts_draw_overview(all, world);
	}
	arena_free(arena);
}

/* `word` may be NULL. */
static json_t *accounts_ask(accounts_asker ask, const char *command, const char *word)
{
	struct bytes text = { 0 };
	ask(command, JSON, word, &text);
	json_t *answer = json_loadb(text_or(text.data, ""), text.len, 0, NULL);
	if (answer == NULL)
		die("holter %s has printed no JSON", command);
	bytes_done(&text);
	return answer;
}

static void accounts_read_details(struct account *account, const json_t *incident)
{
	size_t i;
	const json_t *item;
	json_array_foreach(json_object_get(incident, "events"), i, item)
	{
		const char *kind = accounts_member(item, "kind");
		account->facts[FACT_FENCING] += same_text(kind, "fenced");
		account->facts[FACT_FAILED_STOP] +=
			same_text(kind, "failure") &&
			text_has_prefix(accounts_member(item, "text"), "stop of ");
		account->facts[FACT_ACTION] += same_text(kind, "action");
	}
	json_array_foreach(json_object_get(incident, "failed"), i, item) account->requests +=
		accounts_number(item, "count");
}

static void accounts_read_incident(struct accounts *all, const json_t *incident, accounts_asker ask)
{
	size_t i;
	const json_t *missed;
	struct account *account =
		accounts_add(all, OUTPUT_INCIDENT, "", accounts_time(incident, "from"),
			     accounts_member(incident, "what"));
	snprintf(account->id, sizeof(account->id), "%s", accounts_member(incident, "id"));
	snprintf(account->code, sizeof(account->code), "%s", accounts_member(incident, "code"));
	account->requests = account->stated_ms = 0;
	json_array_foreach(json_object_get(incident, "missed"), i, missed)
	{
		const int service = accounts_find_service(all, accounts_member(missed, "name"));
		if (service < 0 || !same_text(accounts_member(missed, "kind"), "backend"))
			continue;
		account->down_ms[service] += accounts_number(missed, "ms");
		account->is_at_most |= json_is_true(json_object_get(missed, "at_most"));
	}
	json_t *page = accounts_ask(ask, "incident", accounts_member(incident, "from"));
	const json_t *opened = json_array_get(json_object_get(page, "incidents"), 0);
	account->opens_another =
		!same_text(accounts_member(opened, "event"), accounts_member(incident, "event"));
	accounts_read_details(account, opened);
	json_decref(page);
}

static void accounts_read_service(struct accounts *all, const json_t *row)
{
	size_t i;
	const json_t *outage;
	const int service = accounts_find_service(all, accounts_member(row, "name"));
	if (service < 0 || !same_text(accounts_member(row, "kind"), "service"))
		return;
	all->totals[service] = (struct account_totals){
		.up_ms = accounts_number(row, "up_ms"),
		.unknown_ms = accounts_number(row, "unknown_ms"),
		.requests = accounts_number(row, "requests_failed") +
			    accounts_number(row, "requests_unreached"),
		.least_requests = accounts_number(row, "requests_failed") +
				  accounts_number(row, "requests_unreached_min"),
		.most_requests = accounts_number(row, "requests_failed") +
				 accounts_number(row, "requests_unreached_max"),
	};
	json_array_foreach(json_object_get(row, "interruptions"), i, outage)
	{
		struct account *account =
			accounts_add(all, OUTPUT_OUTAGES, "", accounts_time(outage, "from"),
				     accounts_member(outage, "cause"));
		account->is_incident = false;
		account->down_ms[service] = accounts_number(outage, "ms");
		account->is_at_most = json_is_true(json_object_get(outage, "at_most"));
	}
}

static void accounts_read_report(struct accounts *all, json_t *report)
{
	size_t i;
	const json_t *item;
	json_array_foreach(json_object_get(report, "things"), i, item)
		accounts_read_service(all, item);
	json_array_foreach(json_object_get(report, "incidents"), i, item) accounts_add(
		all, OUTPUT_REPORT, "", accounts_time(item, "from"), accounts_member(item, "text"));
	json_decref(report);
}

/* Nothing marks which of its events are incidents, so call it after the report's are read. */
static void accounts_read_handover(struct accounts *all, json_t *handover)
{
	size_t i;
	const json_t *item;
	json_array_foreach(json_object_get(handover, "items"), i, item)
	{
		if (!same_text(accounts_member(item, "part"), "event"))
			continue;
		struct account *account =
			accounts_add(all, OUTPUT_HANDOVER, "", accounts_time(item, "time"),
				     accounts_member(item, "text"));
		account->is_incident = account->stated_ms > 0;
		ACCOUNTS_FOREACH (other, all)
			account->is_incident |= other->output == OUTPUT_REPORT &&
						same_text(other->text, account->text);
	}
	json_decref(handover);
}

static void accounts_read_replay(struct account_replay *replay, int at_s, accounts_asker ask)
{
	char option[40];
	struct bytes text = { 0 };
	snprintf(option, sizeof(option), "--at=%s",
		 CLOCK_RFC3339((STORY_EPOCH_S + at_s) * INT64_C(1000)));
	ask("replay", option, NULL, &text);
	const char *status = text_or(text.data, "");
	replay->at_s = at_s;
	snprintf(replay->status, sizeof(replay->status), "%.*s", (int)strcspn(status, "\n"),
		 status);
	bytes_done(&text);
}

void accounts_read_recording(struct accounts *all, accounts_asker ask)
{
	const struct story *story = all->story;
	size_t i;
	const json_t *incident;
	json_t *list = accounts_ask(ask, "incident", NULL);
	json_array_foreach(json_object_get(list, "incidents"), i, incident)
		accounts_read_incident(all, incident, ask);
	json_decref(list);
	accounts_read_report(all, accounts_ask(ask, "report", NULL));
	accounts_read_handover(all, accounts_ask(ask, "handover", NULL));
	/* A replay is slow, so a chapter gets one: mostly during it, and else afterward. */
	for (int k = 0; k < story->chapter_count; k++) {
		const struct story_chapter *chapter = &story->chapters[k];
		accounts_read_replay(&all->replays[k],
				     story->seed % 3 == 0 ? chapter->until_s + REPLAY_AFTER_S
							  : chapter->from_s + REPLAY_IN_S,
				     ask);
	}
}

static void accounts_print_one(const struct story *story, const struct account *account)
{
	static const char *const facts[] = { "fencing", "failed stop", "action" };
	printf("%4ds %s%s: %s", account->from_s, accounts_output_name(account->output),
	       account->is_incident ? "" : ", no incident", account->text);
	for (int i = 0; i < story->service_count; i++) {
		if (account->down_ms[i] > 0)
			printf(" [%s %" PRId64 "ms]", story->services[i].name, account->down_ms[i]);
	}
	for (int i = 0; i < FACT_COUNT; i++) {
		if (account->facts[i] > 0)
			printf(" [%d %s]", account->facts[i], facts[i]);
	}
	putchar('\n');
}

void accounts_print(const struct accounts *all)
{
	ACCOUNTS_FOREACH (account, all)
		accounts_print_one(all->story, account);
	for (int i = 0; i < all->story->chapter_count; i++)
		printf("%4ds replay: %s\n", all->replays[i].at_s, all->replays[i].status);
}
