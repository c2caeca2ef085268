/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "cli/demo/story.h"
#include "support/test.h"

#define NODES  3
#define EVENTS 2000

static const struct story_instance instances[] = {
	{ "haproxy", "haproxy_monitor_60000", NULL, 0, false, false },
	{ "haproxy", "haproxy_monitor_60000", NULL, 1, false, false },
	{ "haproxy", "haproxy_monitor_60000", NULL, 2, false, false },
	{ "galera", "galera_monitor_10000", NULL, 0, true, false },
	{ "galera", "galera_monitor_10000", NULL, 1, true, false },
	{ "galera", "galera_monitor_10000", NULL, 2, true, false },
	{ "ip-192.0.2.10", "ip-192.0.2.10_monitor_10000", NULL, 1, false, true },
	{ "openstack-manila-share", "openstack-manila-share_monitor_60000", NULL, 2, false, true },
};
static const bool http_services[] = { true, false, true };

static struct story_world world_of(const bool available[NODES])
{
	return (struct story_world){ .available = available,
				     .node_count = NODES,
				     .instances = instances,
				     .instance_count = ARRAY_SIZE(instances),
				     .http_services = http_services,
				     .service_count = ARRAY_SIZE(http_services) };
}

/* A node is away between the two events of a loss or a standby. */
static void follow(const struct story_event *event, bool available[NODES])
{
	if (event->kind == STORY_NODE_LOST || event->kind == STORY_STANDBY)
		available[event->node] = event->ends;
}

static void tell(uint64_t seed, size_t events, struct bytes *out)
{
	struct story story;
	bool available[NODES] = { true, true, true };
	story_init(&story, seed);
	for (size_t i = 0; i < events; i++) {
		struct story_world world = world_of(available);
		struct story_event event;
		assert_true(story_next(&story, &world, &event));
		bytes_printf(out, "%d%d %zu %zu %s %s\n", event.kind, event.ends, event.node,
			     event.service, event.resource, event.operation);
		follow(&event, available);
	}
}

static void the_same_seed_tells_the_same_story(void **state UNUSED)
{
	struct bytes first = { 0 }, again = { 0 }, other = { 0 };
	tell(42, 300, &first);
	tell(42, 300, &again);
	tell(43, 300, &other);
	assert_string_equal(first.data, again.data);
	assert_string_not_equal(first.data, other.data);
	bytes_done(&first);
	bytes_done(&again);
	bytes_done(&other);
}

static void two_nodes_are_never_away_at_once(void **state UNUSED)
{
	for (uint64_t seed = 0; seed < 20; seed++) {
		struct story story;
		bool available[NODES] = { true, true, true };
		story_init(&story, seed);
		for (size_t i = 0; i < EVENTS; i++) {
			struct story_world world = world_of(available);
			struct story_event event;
			assert_true(story_next(&story, &world, &event));
			follow(&event, available);
			assert_true(available[0] + available[1] + available[2] >= NODES - 1);
			assert_true(story.open_count <= STORY_OPEN_MAX);
		}
	}
}

static bool is_same(const struct story_event *a, const struct story_event *b)
{
	return a->kind == b->kind && a->node == b->node && a->service == b->service &&
	       strcmp(a->resource, b->resource) == 0;
}

/* Also a failure ends that its node's fencing made forgotten. */
static bool is_forgotten(const struct story_event *open, const struct story_event *event)
{
	return event->kind == STORY_NODE_LOST && !event->ends && open->node == event->node &&
	       (open->kind == STORY_MONITOR || open->kind == STORY_PROMOTED);
}

static void every_kind_happens_and_every_incident_ends_within_five_events(void **state UNUSED)
{
	struct story story;
	struct {
		struct story_event event;
		size_t begun;
	} open[8];
	size_t open_count = 0;
	size_t begins[STORY_KIND_COUNT] = { 0 };
	bool available[NODES] = { true, true, true };
	story_init(&story, 7);
	for (size_t i = 0; i < EVENTS; i++) {
		struct story_world world = world_of(available);
		struct story_event event;
		size_t ended = 0;
		assert_true(story_next(&story, &world, &event));
		follow(&event, available);
		for (size_t k = open_count; k-- > 0;) {
			bool ends = event.ends && is_same(&open[k].event, &event);
			ended += ends;
			if (ends || is_forgotten(&open[k].event, &event))
				open[k] = open[--open_count];
			else
				assert_true(i - open[k].begun < 5);
		}
		assert_int_equal(ended, event.ends ? 1 : 0);
		if (event.ends)
			continue;
		begins[event.kind]++;
		assert_true(open_count < ARRAY_SIZE(open));
		open[open_count].event = event;
		open[open_count++].begun = i;
	}
	for (size_t kind = 0; kind < STORY_KIND_COUNT; kind++)
		assert_true(begins[kind] > EVENTS / 100);
}

static void events_happen_to_what_is_there(void **state UNUSED)
{
	struct story story;
	const bool available[NODES] = { true, false, true };
	const struct story_world world = world_of(available);
	story_init(&story, 3);
	for (size_t i = 0; i < EVENTS; i++) {
		struct story_event event;
		assert_true(story_next(&story, &world, &event));
		assert_in_range(event.node, 0, NODES - 1);
		assert_int_not_equal(event.node, 1);
		if (event.kind == STORY_SERVER)
			assert_true(http_services[event.service]);
		else
			assert_int_equal(event.service, STORY_NONE);
		if (event.kind == STORY_PROMOTED)
			assert_string_equal(event.resource, "galera");
		if (event.kind == STORY_MONITOR)
			assert_string_not_equal(event.resource, "galera");
		if (event.kind == STORY_BAN)
			assert_string_equal(event.resource, "openstack-manila-share");
	}
}

static void in_an_empty_world_nothing_happens(void **state UNUSED)
{
	struct story story;
	struct story_event event;
	const bool available[NODES] = { false, false, false };
	const struct story_world nobody = world_of(available);
	story_init(&story, 1);
	assert_false(story_next(&story, &nobody, &event));
	const struct story_world nothing = { .node_count = 0 };
	assert_false(story_next(&story, &nothing, &event));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_same_seed_tells_the_same_story),
		cmocka_unit_test(two_nodes_are_never_away_at_once),
		cmocka_unit_test(every_kind_happens_and_every_incident_ends_within_five_events),
		cmocka_unit_test(events_happen_to_what_is_there),
		cmocka_unit_test(in_an_empty_world_nothing_happens),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
