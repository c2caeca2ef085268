/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A status that has lost attributes and elements is either refused with the place of the damage, or every report and view can
 * show it. By hand, for longer: set HOLTER_SEED and HOLTER_ROUNDS. */

#include <ctype.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "collectors/collector.h"
#include "console/screen.h"
#include "report/list.h"
#include "report/report.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/fixture.h"
#include "support/pacemaker_read.h"
#include "support/pictures.h"
#include "support/report_text.h"
#include "support/scenes.h"
#include "support/test.h"
#include "views/view.h"

#define ROUNDS 66

static const struct sample {
	const char *status;
	const char *situation; /* has the other sources */
} samples[] = {
	{ "lab/node-unclean/crm_mon.xml", "node-unclean" },
	{ "lab/failed-blocked/crm_mon.xml", "failed-blocked" },
	{ "lab/fencing-failed/crm_mon.xml", "fencing-failed" },
	{ "lab/ticket/crm_mon.xml", "ticket" },
	{ "lab/ban/crm_mon.xml", "ban" },
	{ "lab/why/crm_mon.xml", "why" },
	{ "lab/operation-pending/crm_mon.xml", "operation-pending" },
	{ "pacemaker/all-shapes.xml", "healthy" },
	{ "pacemaker/all-shapes.by-node.xml", "healthy" },
	{ "pacemaker/trouble.xml", "healthy" },
	{ "pacemaker/trouble.legacy.xml", "healthy" },
};

static uint64_t seed;

static size_t pick(size_t count)
{
	seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
	return (size_t)(seed >> 33) % count;
}

static void cut(char *from, const char *to)
{
	memmove(from, to, strlen(to) + 1);
}

/* The first `what` after a random place behind the root's tag, or NULL. */
static char *find_anywhere(char *text, const char *what)
{
	char *body = strstr(text, "<summary");
	return body == NULL ? NULL : strstr(body + pick(strlen(body)), what);
}

/* Removes an attribute; if `everywhere`, also from all elements of the same name. */
static void remove_attribute(char *text, bool everywhere)
{
	char attribute[64];
	char element[64];
	char *equals = find_anywhere(text, "=\"");
	if (equals == NULL)
		return;
	char *name = equals;
	while (*name != ' ')
		name--;
	char *tag = name;
	while (*tag != '<')
		tag--;
	snprintf(attribute, sizeof(attribute), "%.*s", (int)(equals + 2 - name), name);
	snprintf(element, sizeof(element), "%.*s", (int)strcspn(tag, " ") + 1, tag);
	for (tag = everywhere ? strstr(text, element) : tag; tag != NULL;
	     tag = everywhere ? strstr(tag + 1, element) : NULL) {
		char *found = strstr(tag, attribute);
		if (found != NULL && found < strchr(tag, '\n'))
			cut(found, strchr(found + strlen(attribute), '"') + 1);
	}
}

/* Removes an element with all that is in it. */
static void remove_element(char *text)
{
	char *begin = find_anywhere(text, "<");
	if (begin == NULL || !isalpha((unsigned char)begin[1]))
		return;
	char *end = begin;
	int depth = 0;
	do {
		const char *tag = strchr(end, '<');
		end = strchr(tag, '>') + 1;
		if (tag[1] == '/')
			depth--;
		else if (end[-2] != '/')
			depth++;
	} while (depth > 0);
	cut(begin, end);
}

static struct section *parse(const char *text, struct error *err)
{
	const struct outcome outcome = { .transport = TRANSPORT_OK, .bytes = strlen(text) };
	return collector_parse(collector_for(SECTION_PACEMAKER), &pacemaker_local, text,
			       strlen(text), &outcome, err);
}

static void write_reports(const struct world *world)
{
	for (size_t i = 0; i < report_format_count; i++) {
		if (report_formats[i]->write != NULL)
			free(report_text(world, report_formats[i]->name));
	}
}

/* The formats for tables print these cells. */
static void read_cells(const struct world_cluster *wc, const struct table *table, int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	char text[FIELD_TEXT_SIZE];
	for (size_t row = 0; row < table->count(wc); row++) {
		assert_non_null(table->key(wc, row, scratch));
		for (size_t i = 0; i < table->column_count; i++) {
			const struct field field = table->columns[i].get(wc, row, now_ms, scratch);
			assert_non_null(field_text(&field, text));
		}
	}
}

/* Draws each view, and the details of one of its rows. */
static void draw_views(const struct world *world)
{
	for (size_t v = 0; v < view_count; v++) {
		struct screen *screen = screen_new(120, 50, false);
		screen_show(screen, views[v]->name);
		assert_sound(screen_draw(screen, world));
		for (size_t down = pick(12); down > 0; down--)
			screen_key(screen, world, &(struct key){ .kind = KEY_ARROW_DOWN });
		screen_draw(screen, world);
		screen_key(screen, world, &(struct key){ .kind = KEY_RETURN });
		assert_sound(screen_draw(screen, world));
		screen_free(screen);
	}
}

/* Damages a status once more. False, and the text stays, if the parser refuses the result. */
static bool damage(char *text)
{
	struct error err = { "" };
	char *damaged = xstrdup(text);
	if (pick(4) == 0)
		remove_element(damaged);
	else
		remove_attribute(damaged, pick(2) == 0);
	struct section *status = parse(damaged, &err);
	const bool is_accepted = status != NULL;
	assert_true(is_accepted || err.text[0] != '\0');
	if (is_accepted) {
		memcpy(text, damaged, strlen(damaged) + 1);
		section_unref(status);
	}
	free(damaged);
	return is_accepted;
}

static void show_status(const char *text, const char *situation)
{
	struct error err = { "" };
	struct scene scene;
	struct section *status = parse(text, &err);
	assert_non_null(status);
	scene_lab(&scene, situation);
	scene_take_status(&scene, situation, status);
	write_reports(&scene.world);
	for (size_t i = 0; i < table_count; i++)
		read_cells(&scene.wc, tables[i], scene.world.now_ms);
	draw_views(&scene.world);
	scene_done(&scene);
}

static int64_t setting(const char *name, int64_t otherwise)
{
	int64_t value;
	return num_i64(getenv(name), 1, INT32_MAX, &value) ? value : otherwise;
}

static void any_damaged_status_is_refused_or_shown(UNUSED void **state)
{
	const int64_t first = setting("HOLTER_SEED", 1);
	const int64_t rounds = setting("HOLTER_ROUNDS", ROUNDS);
	int64_t accepted = 0;
	for (int64_t round = first; round < first + rounds; round++) {
		const struct sample *sample = &samples[(size_t)round % ARRAY_SIZE(samples)];
		struct bytes text = fixture_read(sample->status);
		seed = (uint64_t)round;
		for (size_t left = 1 + pick(24); left > 0; left--)
			accepted += damage(text.data);
		show_status(text.data, sample->situation);
		bytes_done(&text);
	}
	assert_true(accepted >= rounds);
}

static void an_element_without_its_name_is_refused_with_its_place(UNUSED void **state)
{
	static const char *const cases[][2] = {
		{ "<resources>\n<resource role='Stopped'/></resources>", "<resource> has no id" },
		{ "<resources>\n<clone id=''/></resources>", "<clone> has no id" },
		{ "<nodes>\n<node online='true'/></nodes>", "<node> has no name" },
		{ "<tickets>\n<ticket status='revoked'/></tickets>", "<ticket> has no id" },
		{ "<node_history><node name='a'>\n<resource_history/></node></node_history>",
		  "<resource_history> has no id" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char text[256];
		struct error err = { "" };
		snprintf(text, sizeof(text), "<crm_mon version='2.0.1'><summary/>%s</crm_mon>",
			 cases[i][0]);
		assert_null(parse(text, &err));
		assert_non_null(strstr(err.text, "line 2"));
		assert_non_null(strstr(err.text, cases[i][1]));
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_element_without_its_name_is_refused_with_its_place),
		cmocka_unit_test(any_damaged_status_is_refused_or_shown),
	};
	setlocale(LC_CTYPE, "C.UTF-8");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
