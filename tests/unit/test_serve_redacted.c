/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each page of `holter serve` for a stranger, of a cluster with private text wherever that can be. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "cli/serve/body.h"
#include "cli/serve/pages.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/old_values.h"
#include "model/day.h"
#include "model/excerpt.h"
#include "model/live_incident.h"
#include "model/reason.h"
#include "model/shared_state.h"
#include "model/trait.h"
#include "support/scenes.h"
#include "support/test.h"

#define PRIVATE "jdoe1970"

#define WRITABLE(type, pointer) ((type *)(uintptr_t)(pointer))

static void taint_problem(struct problem *p)
{
	static const struct reason reason = { REASON_NO_MEMORY, .subject = PRIVATE, .text = PRIVATE,
					      .log_line = PRIVATE };
	static const struct quote quote = { PRIVATE " 1", "a.log", .count = 1,
					    .score = QUOTE_SCORE_ERROR };
	static const struct excerpt_line line = { .text = PRIVATE " 2" };
	static const struct excerpt excerpt = {
		.source = "a.log", .command = "tail", .lines = &line, .count = 1, .related_count = 1
	};
	static const struct old_value change = { OLD_VALUE_PARAMETER, .name = "data",
						 .was = PRIVATE, .is = PRIVATE };
	static const struct difference difference = { "n1", "api", .name = PRIVATE,
						      .value = PRIVATE };
	static struct remedy_step step = { REMEDY_MANUAL, .text = PRIVATE };
	p->text = p->evidence = p->statement.reason = p->statement.then = PRIVATE;
	if (p->about.kind == ENTITY_RESOURCE)
		p->statement.why = PRIVATE;
	p->reason = &reason;
	p->quotes = (struct quotes){ &quote, 1 };
	p->excerpts = &excerpt;
	p->excerpt_count = 1;
	p->change = &change;
	p->differences = &difference;
	p->difference_count = 1;
	p->steps = (struct remedy){ &step, 1, 1 };
	p->advice.then = &step;
	p->on_demand = NULL;
}

static void taint(struct scene *w)
{
	struct problems *problems = w->problems;
	for (size_t i = 0; i < problems->count; i++) {
		taint_problem(WRITABLE(struct problem, &problems->items[i]));
		if (problem_group_text(problems, i) == NULL)
			continue;
		WRITABLE(struct problem_group, &problems->groups[i])->words = PRIVATE;
		WRITABLE(struct statement, problems->groups[i].statement)->reason = PRIVATE;
	}
	for (size_t i = 0; i < problems->incidents->count; i++) {
		taint_problem(&problems->incidents->items[i].cause);
		taint_problem(&problems->incidents->items[i].main_cause);
	}
	problems->users = problems->impact.cause.reason = PRIVATE;

	struct event_list past = { 0 };
	struct event *event =
		event_list_add(&past, EVENT_RESOURCE, SEVERITY_WARNING, "galera", PRIVATE);
	event->wall_ms = w->world.now_ms - CLOCK_DAY_MS;
	event->part = EVENT_SUMMARY;
	event->logged = TIMELINE_FAILURE;
	event_set_incident(event, &(struct event_incident){ PRIVATE, PRIVATE, { PRIVATE }, 1 });
	events_add_past(w->events, &past, &w->events->cover);
	event_list_done(&past);

	const struct day_span span = { w->world.now_ms - 9000, w->world.now_ms, DAY_DOWN, PRIVATE };
	const struct day_entity node = {
		"node", "ctl3", .spans = { arena_copy(w->arena, &span, 1, sizeof(span)), 1 }
	};
	const struct day month = { w->world.now_ms, DAY_MONTH_MS,
				   .entities = arena_copy(w->arena, &node, 1, sizeof(node)),
				   .entity_count = 1 };
	w->wc.month = arena_copy(w->arena, &month, 1, sizeof(month));
}

static struct world look(void *user)
{
	return ((const struct scene *)user)->world;
}

static bool page_has(struct scene *w, bool is_for_strangers, const char *path, const char *text)
{
	struct pages *pages = pages_new(&(struct pages_options){
		.look = look, .user = w, .is_for_strangers = is_for_strangers });
	const struct server_query query = { .path = path, .incident = "", .accept = "" };
	unsigned status = 200;
	pages_open(pages);
	const struct body *page = pages_find(pages, &query, &status);
	assert_int_equal(status, 200);
	const bool has = memmem(page->data, page->len, text, strlen(text)) != NULL;
	pages_free(pages);
	return has;
}

static void a_stranger_gets_the_status_without_private_text(void **state)
{
	static const struct {
		const char *path;
		const char *public;
	} pages[] = {
		{ "/", "out of memory" },
		{ "/cluster/openstack", "CRITICAL" },
		{ "/snapshot.json", "node-unclean" },
		{ "/metrics", "holter_problem_text{" },
		{ "/events.json", "galera: failure" },
	};
	struct scene w;
	scene_failing(&w);
	taint(&w);
	for (size_t i = 0; i < ARRAY_SIZE(pages); i++) {
		if (page_has(&w, true, pages[i].path, PRIVATE))
			fail_msg("%s shows private text", pages[i].path);
		if (!page_has(&w, true, pages[i].path, pages[i].public))
			fail_msg("%s lacks %s", pages[i].path, pages[i].public);
		assert_true(page_has(&w, false, pages[i].path, PRIVATE));
	}
	scene_done(&w);
}

static void a_stranger_sees_a_shared_acknowledgment_without_its_reason(void **state)
{
	struct scene w;
	scene_failing(&w);
	const struct problem *cause = &live_incident_first(w.problems)->cause;
	struct shared_entry ack = {
		.from_ms = w.world.now_ms,
		.until_ms = w.world.now_ms + 60000,
		.user = "ann",
		.reason = PRIVATE,
		.what = arena_printf(w.arena, "%s:%s", cause->code, cause->subject),
		.settings = "",
		.harm = { SEVERITY_CRITICAL, 99, 0, 99 },
	};
	w.problems->shared = &(struct shared_state){ .revision = 1, .entries = &ack, .count = 1 };
	assert_true(page_has(&w, false, "/cluster/openstack", "ack by ann (" PRIVATE ")"));
	assert_true(page_has(&w, true, "/cluster/openstack", "ack by ann until"));
	assert_false(page_has(&w, true, "/cluster/openstack", PRIVATE));
	assert_false(page_has(&w, false, "/snapshot.json", PRIVATE));
	assert_false(page_has(
		&w, false, "/metrics",
		arena_printf(w.arena, "subject=\"%s\",consequence=\"false\",acknowledged=\"true\"",
			     cause->subject)));
	assert_true(page_has(
		&w, false, "/metrics",
		arena_printf(w.arena, "subject=\"%s\",consequence=\"false\",acknowledged=\"false\"",
			     cause->subject)));
	scene_done(&w);
}

static void a_service_page_is_redacted_and_keeps_its_cluster_read(void **state)
{
	struct scene w;
	scene_failing(&w);
	taint(&w);
	assert_true(w.cluster->service_count > 0);
	bool shows_private[2] = { false, false };
	for (size_t i = 0; i < 2 * w.cluster->service_count; i++) {
		const bool is_for_strangers = i % 2;
		struct pages *pages = pages_new(&(struct pages_options){
			.look = look, .user = &w, .is_for_strangers = is_for_strangers });
		const struct server_query query = { .path = "/cluster/openstack",
						    .details = w.cluster->services[i / 2].name,
						    .incident = "",
						    .accept = "" };
		unsigned status = 200;
		pages_open(pages);
		assert_false(pages_is_read(pages, 0));
		const struct body *page = pages_find(pages, &query, &status);
		assert_int_equal(status, 200);
		assert_true(pages_is_read(pages, 0));
		shows_private[is_for_strangers] |=
			memmem(page->data, page->len, PRIVATE, strlen(PRIVATE)) != NULL;
		pages_free(pages);
	}
	assert_true(shows_private[false]);
	assert_false(shows_private[true]);
	scene_done(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stranger_gets_the_status_without_private_text),
		cmocka_unit_test(a_stranger_sees_a_shared_acknowledgment_without_its_reason),
		cmocka_unit_test(a_service_page_is_redacted_and_keeps_its_cluster_read),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
