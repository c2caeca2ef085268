/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the inventory remembers and retires, and its file. */

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/events.h"
#include "engine/stored/inventory_file.h"
#include "engine/stored/state.h"
#include "model/inventory/recall.h"
#include "model/inventory/update.h"
#include "support/judge.h"
#include "support/site.h"
#include "support/state_directory.h"
#include "support/test.h"

#define WEB        SITE_UNIT("web.service", "* 80")
#define KEEPALIVED "daemon keepalived running\nconfig /run/k.conf\n"
#define VRRP       "address 10.0.0.9\nvrrp v eth0 1 100 1000 -1 0 0 0\nvip 10.0.0.9\n"

enum { HAS_SERVER = 1, HAS_RESOURCE = 2, LACKS_NODE = 4, HAS_DOWN_SERVER = 8 };

static struct arena *arena;

static struct cluster *join(unsigned has, const char *n2, const struct inventory *known)
{
	struct builder *b = builder_members("n1", (has & LACKS_NODE) != 0 ? NULL : "n2", NULL);
	builder_cib(b, "<resources/>");
	if ((has & HAS_RESOURCE) != 0)
		site_resource(b, NULL, "r", "systemd:web", "n2");
	builder_haproxy(b, "lb1");
	site_backend(b, "a", (has & HAS_SERVER) != 0 ? "10.0.0.2:80" : "10.0.0.1:80", NULL);
	if ((has & HAS_DOWN_SERVER) != 0)
		site_backend(b, "b", "!10.0.0.2:80", NULL);
	return site_join(b, "", n2, known);
}

static struct inventory learn(unsigned has, const char *n2)
{
	struct inventory known = { .count = 0 };
	site_learn(&known, join(has, n2, NULL), 0, arena);
	return known;
}

static const char *recall(const struct inventory *known, const char *host)
{
	struct bytes text = { 0 };
	bytes_append_string(&text, "network");
	inventory_recall_host(known, host, &text);
	return arena_take(arena, &text);
}

static const char *list_events(const struct cluster *before, const struct cluster *now)
{
	struct event_list events = { .count = 0 };
	const char *text = "";
	diff_documents(before, now, NULL, &events);
	for (size_t i = 0; i < events.count; i++)
		text = arena_printf(arena, "%s%s", text, events.items[i].text);
	event_list_done(&events);
	return text;
}

static void what_is_gone_is_missing_or_retired(void **state)
{
	static const char retired[] = "retired: web.service at *:80 was retired on n2";
	static const struct {
		unsigned had;
		unsigned has;
		const char *before;
		const char *after;
		const char *item;
		const char *result;
	} rows[] = {
		{ HAS_SERVER, HAS_SERVER, WEB, SITE_DOWN("web.service", "disabled"), "*:80",
		  "missing: " },
		{ HAS_SERVER, 0, WEB, SITE_DOWN("web.service", "remains"), "*:80", "missing: " },
		{ HAS_RESOURCE, HAS_RESOURCE, WEB, SITE_DOWN("web.service", "disabled"), "*:80",
		  "missing: " },
		{ HAS_RESOURCE, HAS_SERVER, WEB, SITE_DOWN("web.service", "remains"), "*:80",
		  "missing: " },
		{ HAS_SERVER, 0, WEB, NULL, "*:80", "unknown: " },
		{ HAS_SERVER, 0, WEB, SITE_DOWN("web.service", "disabled"), "*:80", retired },
		{ HAS_SERVER, HAS_SERVER, WEB, SITE_DOWN("web.service", "removed"), "*:80",
		  retired },
		{ HAS_SERVER | HAS_RESOURCE, HAS_SERVER, WEB, "", "*:80", retired },
		{ HAS_SERVER, 0, WEB, SITE_UNIT("web.service", "* 81"), "*:80", retired },
		{ 0, 0, WEB, SITE_UNIT("web.service", "* 81"), "*:80", "retired: " },
		{ HAS_SERVER, HAS_SERVER, SITE_UNIT("web.service", "10.0.0.2 80"), WEB,
		  "10.0.0.2:80", "retired: " },
		{ HAS_SERVER, LACKS_NODE, WEB, NULL, "*:80", "retired: host n2 was retired" },
		{ 0, 0, VRRP, "", "10.0.0.9", "retired: VIP 10.0.0.9 was retired on n2" },
		{ 0, 0, KEEPALIVED "unit k.service none\n",
		  "daemon keepalived stopped\nunit k.service none\nsetup disabled\n", "keepalived",
		  "retired: k.service was retired on n2" },
		{ 0, 0, VRRP, NULL, "10.0.0.9", "unknown: " },
		{ 0, 0, KEEPALIVED,
		  "daemon keepalived stopped\nconfig /run/k.conf\nsetup remains\n", "keepalived",
		  "missing: " },
		{ 0, 0, KEEPALIVED,
		  "daemon keepalived stopped\nconfig /run/k.conf\nsetup removed\n", "keepalived",
		  "retired: keepalived was retired on n2" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct inventory known = learn(rows[i].had, rows[i].before);
		struct cluster *before = join(rows[i].has, rows[i].after, &known);
		site_learn(&known, join(rows[i].has, rows[i].after, &known), 10, arena);
		site_learn(&known, join(rows[i].has, rows[i].after, &known), 70, arena);
		struct cluster *now = join(rows[i].has, rows[i].after, &known);
		const struct inventory_item *item =
			FIND_BY(known.items, known.count, name, rows[i].item);
		const char *word = inventory_presence_word(inventory_update_presence(item, now));
		assert_string_equal(arena_printf(arena, "%s: %s", word, list_events(before, now)),
				    rows[i].result);
		assert_int_equal(item->seen_ms, BUILDER_NOW_MS);
		cluster_free(before);
		cluster_free(now);
	}
}

static void a_host_is_reminded_until_retirement(void **state)
{
	struct inventory known = learn(0, WEB KEEPALIVED);
	assert_mentions(recall(&known, "lb2"), "\ndaemon=keepalived,,,/run/k.conf");
	assert_mentions(recall(&known, "10.0.0.2"), "\nlistener=web.service,*:80");
	assert_string_equal(recall(&known, "lb1"), "network");
	site_learn(&known, join(0, SITE_DOWN("web.service", "removed"), &known), 1, arena);
	assert_null(strstr(recall(&known, "lb2"), "web"));
	site_learn(&known, join(0, "", &known), 8 * CLOCK_DAY_MS / 1000, arena);
	assert_null(FIND_BY(known.items, known.count, name, "*:80"));
}

static void an_intruder_is_linked_but_not_remembered(void **state)
{
	static const struct {
		unsigned had;
		unsigned has;
		const char *setup; /* of the former owner */
		const char *remembered;
	} rows[] = {
		{ HAS_SERVER, HAS_SERVER, "remains", "web.service" },
		{ HAS_RESOURCE, HAS_SERVER, "remains", "web.service" },
		{ HAS_SERVER, HAS_DOWN_SERVER, "disabled", "web.service" },
		{ HAS_SERVER, HAS_SERVER, "disabled", "new.service" },
		{ HAS_RESOURCE, HAS_SERVER, "disabled", "new.service" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct inventory known = learn(rows[i].had, WEB);
		const char *report = arena_printf(
			arena, SITE_UNIT("new.service", "* 80") SITE_DOWN("web.service", "%s"),
			rows[i].setup);
		struct cluster *c = join(rows[i].has, report, &known);
		assert_string_equal(
			links_of_server(c, &c->proxies[c->proxy_count - 2]).owner->daemon->unit,
			"new.service");
		site_learn(&known, c, 1, arena);
		assert_string_equal(
			inventory_find_listener(&known, "n2", "10.0.0.2:80")->daemon.unit,
			rows[i].remembered);
	}
}

static void the_oldest_items_yield_to_the_limit(void **state)
{
	const struct inventory known = learn(HAS_SERVER, WEB);
	struct inventory_draft draft = inventory_begin(&known, arena);
	for (int i = 0; i < INVENTORY_ITEMS_MAX; i++)
		inventory_put(&draft, &(struct inventory_item){
					      INVENTORY_DAEMON, "n1", arena_printf(arena, "%d", i),
					      .seen_ms = BUILDER_NOW_MS + i * CLOCK_HOUR_MS });
	const struct inventory full = inventory_end(&draft, BUILDER_NOW_MS);
	assert_int_equal(full.count, INVENTORY_ITEMS_MAX);
	assert_non_null(FIND_BY(full.items, full.count, name, "*:80"));
	assert_null(FIND_BY(full.items, full.count, name, "0"));
}

static void damaged_text_is_refused_or_usable(void **state)
{
	const struct inventory whole = learn(HAS_SERVER | HAS_RESOURCE,
					     VRRP "call * 80 10.0.0.9 5 20400\n" WEB KEEPALIVED);
	struct bytes text = { 0 };
	struct inventory read;
	struct error err;
	unsigned seed = 1;
	inventory_write(&whole, &text);
	for (size_t len = 0; len < text.len - 1; len++)
		assert_false(inventory_read(text.data, len, arena, &read, &err));
	for (int i = 0; i < 500; i++) {
		char *copy = arena_strdup(arena, text.data);
		const size_t at = (size_t)rand_r(&seed) % text.len;
		copy[at] = "\t\n%9x-"[rand_r(&seed) % 6];
		if (!inventory_read(copy, text.len, arena, &read, &err))
			assert_int_equal(read.count, 0);
		recall(&read, "n2");
		site_learn(&read, join(HAS_SERVER, SITE_UNIT("db.service", "* 5"), &read), 1,
			   arena);
		assert_non_null(inventory_find_listener(&read, "n2", "10.0.0.2:5"));
	}
	bytes_done(&text);
}

static const char *put_file(const char *prefix, const char *name, const char *text)
{
	struct error err;
	const char *path = state_path(prefix, name, arena, &err);
	assert_true(state_write_text(path, text, strlen(text), &err));
	return path;
}

static bool observe(struct inventory_file *file, const char *n2, int64_t after_s)
{
	struct inventory known = *inventory_file_get(file);
	site_learn(&known, join(0, n2, &known), after_s, arena);
	return inventory_file_set(file, &known, BUILDER_NOW_MS + 1000 * after_s);
}

static const char *recall_stored(void)
{
	struct inventory_file *file = inventory_file_open("lab");
	const char *text = recall(inventory_file_get(file), "lb2");
	inventory_file_close(file);
	return text;
}

static void holters_share_the_file_and_rebuild_it(void **state)
{
	int lock;
	const char *path = put_file("inventory-", "lab", "holter-network\t1\ninventory\t1\nitem\t");
	struct inventory_file *first = inventory_file_open("lab");
	struct inventory_file *second = inventory_file_open("lab");
	assert_true(state_hold(path, &lock));
	assert_true(observe(first, WEB, 0));
	assert_string_equal(recall_stored(), "network");
	state_unlock(lock);
	assert_false(observe(first, WEB, 1));
	observe(second, KEEPALIVED, 2);
	assert_mentions(recall_stored(), "web.service");
	assert_mentions(recall_stored(), "keepalived");

	/* The first one's older memory does not bring it back. */
	observe(second, SITE_DOWN("web.service", "removed"), 3);
	assert_true(observe(first, NULL, 3600));
	assert_null(strstr(recall_stored(), "web.service"));
	inventory_file_close(first);
	inventory_file_close(second);
}

static void released_files_are_taken_over(void **state)
{
	struct bytes words = { 0 };
	const char *notes = put_file(
		"services-", "lab",
		"damaged\n"
		"service\tn2\t10.0.0.2:80\t1764000000000\tweb.service\tweb\tpodman\t/var/log/w\n"
		"service\tn2\t*:81\t1764000000000\tpacemaker.service\t\t\n");
	const char *calls =
		put_file("calls-", "lab@lb2",
			 "holter-network\t1\n"
			 "listener\tcache.service\t*\t11211\tunknown\t0\t0\t0\nstateless\n"
			 "call\t*\t80\t10.0.0.9\t3306\t20416\nend\n");
	struct inventory_file *file = inventory_file_open("lab");
	observe(file, "", 1);
	inventory_file_close(file);
	unlink(notes);
	unlink(calls);

	assert_mentions(recall_stored(), "\ncall=*:80,10.0.0.9:3306,20416");
	assert_mentions(recall_stored(),
			"\nlistener=cache.service,*:11211\nstateless=cache.service");
	file = inventory_file_open("lab");
	const struct inventory *known = inventory_file_get(file);
	inventory_recall_listener(inventory_find_listener(known, "n2", "10.0.0.2:80"), &words);
	inventory_recall_listener(inventory_find_listener(known, "n2", "10.0.0.2:81"), &words);
	assert_string_equal(arena_take(arena, &words),
			    " unit=web.service container=web engine=podman log=/var/log/w "
			    "unit=pacemaker.service");
	inventory_file_close(file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_gone_is_missing_or_retired),
		cmocka_unit_test(a_host_is_reminded_until_retirement),
		cmocka_unit_test(an_intruder_is_linked_but_not_remembered),
		cmocka_unit_test(the_oldest_items_yield_to_the_limit),
		cmocka_unit_test(damaged_text_is_refused_or_usable),
		cmocka_unit_test_setup_teardown(holters_share_the_file_and_rebuild_it,
						state_directory_make, state_directory_remove),
		cmocka_unit_test_setup_teardown(released_files_are_taken_over, state_directory_make,
						state_directory_remove),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
