/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/trace.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/mman.h>
#include <time.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/headline.h"
#include "model/world.h"

static const char *const what_words[] = { "begin", "worse", "end" };

static size_t trace_capacity_s(const struct story *story)
{
	return (size_t)story->seconds + (size_t)story->settle_s + 1;
}

static size_t trace_size(const struct story *story)
{
	return sizeof(struct trace) +
	       trace_capacity_s(story) * (sizeof(struct trace_second) +
					  (size_t)story->service_count * sizeof(struct truth));
}

struct trace *trace_new(const struct story *story)
{
	struct trace *trace = mmap(NULL, trace_size(story), PROT_READ | PROT_WRITE,
				   MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (trace == MAP_FAILED)
		die("out of memory");
	trace->accounts.story = trace->story = story;
	trace->seconds = (struct trace_second *)(trace + 1);
	trace->truths = (struct truth *)(trace->seconds + trace_capacity_s(story));
	plant_start(&trace->plant, story);
	return trace;
}

void trace_free(struct trace *trace)
{
	if (trace != NULL)
		munmap(trace, trace_size(trace->story));
}

/* A set with that service, or an empty one. */
static uint32_t trace_find_service(const struct trace *trace, const char *name)
{
	for (int i = 0; i < trace->story->service_count; i++) {
		if (same_text(trace->story->services[i].name, name))
			return 1U << i;
	}
	return 0;
}

static uint32_t trace_find_services(const struct trace *trace, struct names names)
{
	uint32_t set = 0;
	for (size_t i = 0; i < names.count; i++)
		set |= trace_find_service(trace, names.items[i]);
	return set;
}

uint32_t trace_find_outage(const struct trace *trace, const struct world_cluster *wc)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	struct arena *arena = arena_new();
	uint32_t set = 0;
	for (size_t i = 0; i < all->open_count; i++)
		set |= trace_find_services(trace, live_incident_outage(all, &all->items[i], arena));
	arena_free(arena);
	return set;
}

bool trace_is_good_news(const char *text)
{
	static const char *const phrases[] = { "recovering", "recovered", "working again",
					       " is back",   " are back", "all services are up" };
	for (size_t i = 0; i < ARRAY_SIZE(phrases); i++) {
		if (strstr(text, phrases[i]) != NULL)
			return true;
	}
	return false;
}

void trace_add_screen(struct trace *trace, const struct world_cluster *wc)
{
	struct trace_second *now = &trace->seconds[trace->length_s];
	const struct problems *problems = wc->problems;
	const struct live_incidents *all = live_incident_list(problems);
	struct arena *arena = arena_new();
	now->has_screen = true;
	now->outage = trace_find_outage(trace, wc);
	now->status = problems->verdict == SEVERITY_INFO ? SEVERITY_OK : problems->verdict;
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *incident = &all->items[i];
		const struct statement statement = headline_subject(incident);
		const uint32_t listed = trace_find_services(trace, incident->down) |
					trace_find_services(trace, incident->failing);
		const char *headline = headline_text(all, incident, arena);
		now->failing |= listed;
		now->has_good_news |= trace_is_good_news(headline);
		if (strstr(text_or(statement.state, ""), "recovering") != NULL)
			now->recovering |= listed | trace_find_service(trace, statement.name) |
					   trace_find_services(trace, statement.also);
		now->digest = hash_mix(hash_mix(now->digest + incident->phase, listed),
				       incident->severity);
		for (size_t k = 0; k < incident->root_count; k++)
			now->digest = hash_mix(now->digest, problems->items[incident->roots[k]].id);
		if (i > 0)
			continue;
		now->listed = listed;
		snprintf(now->headline, sizeof(now->headline), "%s", headline);
	}
	arena_free(arena);
}

static const char *trace_member(const json_t *object, const char *key)
{
	return text_or(json_string_value(json_object_get(object, key)), "");
}

void trace_add_message(struct trace *trace, const char *json, size_t len)
{
	json_t *object = json_loadb(json, len, 0, NULL);
	if (object == NULL || trace->message_count == TRACE_MESSAGES_MAX)
		die("cannot record this message: %.*s", (int)len, json);
	struct trace_message *message = &trace->messages[trace->message_count];
	struct tm queued = { 0 };
	if (strptime(trace_member(object, "time"), "%FT%TZ", &queued) == NULL)
		die("this message has no time: %.*s", (int)len, json);
	message->queued_s = (int)(timegm(&queued) - STORY_EPOCH_S);
	message->at_s = trace->length_s;
	while (message->what < TRACE_END &&
	       !same_text(what_words[message->what], trace_member(object, "what")))
		message->what++;
	while (message->severity < SEVERITY_CRITICAL &&
	       !same_text(severity_name(message->severity), trace_member(object, "severity")))
		message->severity++;
	snprintf(message->key, sizeof(message->key), "%s:%s", trace_member(object, "code"),
		 trace_member(object, "subject"));
	snprintf(message->text, sizeof(message->text), "%s", trace_member(object, "text"));
	const json_t *services = json_object_get(object, "services");
	for (size_t i = 0; i < json_array_size(services); i++)
		message->services |=
			trace_find_service(trace, json_string_value(json_array_get(services, i)));
	if (story_is_messy(trace->story) && message->what == TRACE_END)
		accounts_read_message(&trace->accounts, object);
	json_decref(object);
	message->outage = message->services & trace->notifier_outage;

	for (int i = trace->message_count - 1; i >= 0 && message->previous == NULL; i--) {
		if (same_text(trace->messages[i].key, message->key)) {
			message->previous = &trace->messages[i];
			trace->messages[i].next = message;
		}
	}
	trace->message_count++;
	trace->open_count += (message->what == TRACE_BEGIN) - (message->what == TRACE_END);
}

static void trace_print_services(const struct story *story, uint32_t services)
{
	for (int i = 0; i < story->service_count; i++) {
		if (story_has(services, i))
			printf(" [%s]", story->services[i].name);
	}
	putchar('\n');
}

static void trace_print_event(const struct story *story, const struct story_event *event)
{
	const bool has_place = event->kind < STORY_RELOAD || event->kind > STORY_RESTART;
	printf("%4ds EVENT    %s", event->from_s, story_kind_word(event->kind));
	if (event->kind == STORY_ERRORS || event->kind == STORY_NOISE)
		printf(" (%.1f%%)", event->share * 100);
	if (event->kind >= STORY_RESOURCE && event->kind <= STORY_HAPROXY)
		printf(" %s", event->share < 1 ? "crashes" : "cannot start");
	for (int node = 0; has_place && node < STORY_NODES; node++) {
		if (story_has(event->nodes, node))
			printf(" node%d", node + 1);
	}
	if (event->kind != STORY_RELOAD)
		printf(" until %ds", event->until_s);
	trace_print_services(story, has_place ? event->services : 0);
}

static bool trace_is_same_truth(const struct truth *a, const struct truth *b)
{
	return (int)(a->most_risk * 1000) == (int)(b->most_risk * 1000) &&
	       a->is_shown_down == b->is_shown_down && a->entry == b->entry;
}

static void trace_print_truth(const struct trace *trace, int at_s, int service)
{
	const struct truth *now = trace_truth(trace, at_s, service);
	if (at_s > 0 && trace_is_same_truth(now, trace_truth(trace, at_s - 1, service)))
		return;
	int served = 0, failed = 0, until_s = at_s;
	for (; until_s < trace->length_s &&
	       trace_is_same_truth(now, trace_truth(trace, until_s, service));
	     until_s++) {
		served += trace_truth(trace, until_s, service)->traffic.served;
		failed += trace_truth(trace, until_s, service)->traffic.failed;
	}
	printf("%4ds CLIENTS  %s: %d of %d fail until %ds%s%s\n", at_s,
	       trace->story->services[service].name, failed, served + failed, until_s,
	       now->entry < 0 ? ", unreachable" : "", now->is_shown_down ? ", visibly down" : "");
}

static void trace_print_screen(const struct trace *trace, int at_s)
{
	const struct trace_second *now = &trace->seconds[at_s];
	if (!now->has_screen)
		return;
	if (at_s > 0 && now[-1].has_screen && now[-1].status == now->status &&
	    now[-1].failing == now->failing && same_text(now[-1].headline, now->headline))
		return;
	printf("%4ds %-8s %s", at_s, severity_name(now->status), now->headline);
	trace_print_services(trace->story, now->failing);
}

void trace_print(const struct trace *trace)
{
	const struct story *story = trace->story;
	const struct story_event *events = story->events.items;
	printf("seed %" PRIu64 ": %s, %s, interval %ds, delay %ds; requests per second:",
	       story->seed, story_variant_word(story->variant),
	       story->has_cluster ? "a cluster" : "one HAProxy", story->interval_s, story->delay_s);
	for (int i = 0; i < story->service_count; i++)
		printf(" %s %g", story->services[i].name, story->services[i].rate);
	putchar('\n');
	size_t event = 0;
	for (int at_s = 0, sent = 0; at_s < trace->length_s; at_s++) {
		for (; event < story->events.count && events[event].from_s == at_s; event++)
			trace_print_event(story, &events[event]);
		for (int i = 0; i < story->service_count; i++)
			trace_print_truth(trace, at_s, i);
		trace_print_screen(trace, at_s);
		for (; sent < trace->message_count && trace->messages[sent].at_s == at_s; sent++) {
			const struct trace_message *message = &trace->messages[sent];
			printf("%4ds NOTIFY   %s %s %s: %s", at_s, what_words[message->what],
			       severity_name(message->severity), message->key, message->text);
			trace_print_services(story, message->services);
		}
	}
}
