/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The bar of the last 30 days on a page. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/zone.h"
#include "model/day.h"
#include "report/html_parts.h"
#include "support/test.h"

#define HOUR_MS ((int64_t)3600 * 1000)

static int64_t moment(const char *text)
{
	int64_t at_ms;
	assert_true(clock_parse(text, NULL, &at_ms));
	return at_ms;
}

static struct day_span span(const char *from, int64_t length_ms, enum day_state state)
{
	return (struct day_span){ moment(from), moment(from) + length_ms, state, "" };
}

/* The bar of an entity that was recorded for `known_ms`, up to 10:00 on 31 March. The caller frees
 * it. */
static char *bar_since(int64_t from_ms, struct day_span *spans, size_t count, int64_t known_ms,
		       int64_t ppm)
{
	struct day_entity entity = {
		.kind = "service",
		.name = "web",
		.spans = { spans, count },
		.known_ms = known_ms,
		.available_ppm = ppm,
	};
	const struct day month = {
		.to_ms = moment("2026-03-31T10:00:00Z"),
		.length_ms = DAY_MONTH_MS,
		.from_ms = from_ms,
		.entities = &entity,
		.entity_count = 1,
	};
	const struct html_links links = { .served = true };
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);
	const struct zone *shown = clock_show_zone(&zone_utc);
	html_month(out, &month, &links, &entity);
	clock_show_zone(shown);
	fclose(out);
	return text;
}

static char *bar_of(struct day_span *spans, size_t count, int64_t known_ms, int64_t ppm)
{
	return bar_since(moment("2026-03-01T10:00:00Z"), spans, count, known_ms, ppm);
}

static void a_short_recording_fills_the_bar(void **state)
{
	struct day_span down = span("2026-03-30T13:00:00Z", 60000, DAY_DOWN);
	char *bar = bar_since(moment("2026-03-28T10:00:00Z"), &down, 1, 3 * CLOCK_DAY_MS, 999768);
	assert_non_null(strstr(bar, "viewBox=\"0 0 250 12\""));
	assert_non_null(strstr(bar, "<rect class=\"down\" x=\"170\""));
	assert_non_null(strstr(bar, "<title>Mon 30 Mar 12:00: down for 1m</title>"));
	assert_null(strstr(bar, "no data"));
	free(bar);
}

static void a_day_shows_an_outage_before_planned_interruptions(void **state)
{
	struct day_span spans[] = { span("2026-03-30T12:00:00Z", 60000, DAY_DOWN),
				    span("2026-03-30T13:00:00Z", HOUR_MS, DAY_PLANNED) };
	char *bar = bar_of(spans, 2, DAY_MONTH_MS, 998562);
	char link[128];
	snprintf(link, sizeof(link), "<a href=\"?incident=%s\"><rect class=\"down\" x=\"280\"",
		 INCIDENT_LINK_TEXT(incident_link_of_name(spans[0].from_ms, "web")));
	assert_non_null(strstr(bar, link));
	assert_non_null(strstr(link, "=2026-03-30T12:00:00Z@"));
	assert_non_null(strstr(bar, "<title>Mon 30 Mar: down for 1m</title>"));
	assert_null(strstr(bar, "no data"));
	assert_non_null(strstr(bar, "<p>99.856% over 30 days, longest outage 1m</p>"));
	free(bar);
}

static void days_before_the_first_record_of_an_entity_are_unknown(void **state)
{
	char *bar = bar_of(NULL, 0, 5 * CLOCK_DAY_MS, 1000000);
	assert_non_null(strstr(bar, "<title>Mon 02 Mar to Wed 25 Mar: no data</title>"));
	assert_non_null(strstr(bar, "<p>100% over 5 days</p>"));
	free(bar);
}

static void a_mostly_unknown_day_is_not_good(void **state)
{
	struct day_span silent = span("2026-03-31T02:00:00Z", 8 * HOUR_MS, DAY_UNKNOWN);
	char *bar = bar_of(&silent, 1, DAY_MONTH_MS - 8 * HOUR_MS, 1000000);
	assert_non_null(strstr(bar, "x=\"290\""));
	assert_non_null(strstr(bar, "<title>Tue 31 Mar: no data</title>"));
	free(bar);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_short_recording_fills_the_bar),
		cmocka_unit_test(a_day_shows_an_outage_before_planned_interruptions),
		cmocka_unit_test(days_before_the_first_record_of_an_entity_are_unknown),
		cmocka_unit_test(a_mostly_unknown_day_is_not_good),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
