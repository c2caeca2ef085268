/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lines that an edit of haproxy.cfg or keepalived.conf has changed. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/text.h"
#include "helpers/conf_watch.h"
#include "model/network/edits.h"
#include "support/test.h"

#define GOOD \
	"defaults\n  timeout server 30s\nbackend web\n  server a 10.0.0.1:8080 check\n" \
	"  server b 10.0.0.2:8080 check\n"
#define WRONG_PORT \
	"defaults\n  timeout server 30s\nbackend web\n  server a 10.0.0.1:8080 check\n" \
	"  server b 10.0.0.2:8088 check\n"

static const struct network_edit like = { .file = "/etc/haproxy/haproxy.cfg", .at_ms = 1000 };

static void expect_edits(const char *before, const char *now, const char *expected)
{
	struct arena *arena = arena_new();
	struct bytes all = { 0 };
	size_t count;
	const struct network_edit *edits = edits_compare(before, now, &like, arena, &count);
	for (size_t i = 0; i < count; i++)
		bytes_printf(&all, "[%s: %s > %s]", text_or(edits[i].section, "-"),
			     text_or(edits[i].was, "-"), text_or(edits[i].is, "-"));
	assert_string_equal(arena_take(arena, &all), expected);
	arena_free(arena);
}

static void lines_are_paired_within_their_section(void **state)
{
	expect_edits(GOOD, WRONG_PORT,
		     "[backend web: server b 10.0.0.2:8080 check > server b 10.0.0.2:8088 check]");
	expect_edits(GOOD, GOOD "  timeout server 5\n", "[backend web: - > timeout server 5]");
	expect_edits("frontend f\n default_backend web\n", "frontend f\n",
		     "[frontend f: default_backend web > -]");
	expect_edits("vrrp_instance v {\n virtual_router_id 51\n}\n",
		     "vrrp_instance v {\n virtual_router_id 52\n}\n",
		     "[vrrp_instance v: virtual_router_id 51 > virtual_router_id 52]");
	expect_edits(GOOD, "# a note\n" GOOD "\n\t\r\n", "");
}

static void secrets_are_left_out(void **state)
{
	expect_edits("auth_pass one\n", "auth_pass two\n",
		     "[-: auth_pass ****** > auth_pass ******]");
	expect_edits("", "http-request set-header X-Key k3y\n",
		     "[-: - > http-request set-header ******]");
	expect_edits("", "option httpchk GET /up?t=k3y\n",
		     "[-: - > option httpchk GET /up ******]");
}

static void any_text_is_accepted(void **state)
{
	static const char *const pieces[] = {
		"backend ", "server ", "a", " ", "\n", "#", "\"", "\t", "\r", "auth_pass k3y\n"
	};
	uint64_t seed = 1;
	for (int round = 0; round < 300; round++) {
		struct arena *arena = arena_new();
		const char *texts[2];
		for (size_t i = 0; i < 2; i++) {
			struct bytes text = { 0 };
			for (int n = 0; n < 40; n++) {
				seed = hash_mix(seed, (uint64_t)n);
				bytes_append_string(&text, pieces[seed % ARRAY_SIZE(pieces)]);
			}
			texts[i] = arena_take(arena, &text);
		}
		size_t count;
		edits_compare(texts[0], texts[0], &like, arena, &count);
		assert_int_equal(count, 0);
		const struct network_edit *edits =
			edits_compare(texts[0], texts[1], &like, arena, &count);
		assert_true(count <= EDITS_MAX);
		for (size_t i = 0; i < count; i++) {
			assert_true(edits[i].was != NULL || edits[i].is != NULL);
			assert_false(text_has_prefix(text_or(edits[i].is, ""), "auth_pass k3y"));
		}
		arena_free(arena);
	}
}

static void watch_done(struct conf_watch *watch)
{
	free(watch->text);
	free(watch->base);
	arena_free(watch->arena);
}

static void an_edit_counts_from_its_reload_until_it_is_reverted(void **state)
{
	struct conf_watch watch = { .text = NULL };
	conf_watch_read(&watch, GOOD, &like, 2000);
	conf_watch_load(&watch, 2000);
	assert_int_equal(watch.edit_count, 0);
	/* A version that was never loaded is no base. */
	conf_watch_read(&watch, GOOD "  typo\n", &like, 2000);
	conf_watch_read(&watch, WRONG_PORT, &like, 2000);
	assert_int_equal(watch.edit_count, 1);
	assert_false(watch.edits[0].is_loaded);
	conf_watch_load(&watch, 5000);
	conf_watch_load(&watch, 9000);
	assert_true(watch.edits[0].is_loaded);
	assert_int_equal(watch.edits[0].at_ms, 5000);
	conf_watch_read(&watch, GOOD, &like, 2000);
	assert_int_equal(watch.edit_count, 0);
	watch_done(&watch);
}

static void of_an_earlier_edit_only_the_time_is_known(void **state)
{
	struct conf_watch watch = { .text = NULL };
	const struct network_edit recent = { .file = like.file, .at_ms = clock_wall_ms() };
	conf_watch_read(&watch, WRONG_PORT, &recent, 2000);
	assert_int_equal(watch.edit_count, 1);
	assert_true(watch.edits[0].was == NULL && watch.edits[0].is == NULL);
	conf_watch_load(&watch, recent.at_ms + CLOCK_MINUTE_MS);
	assert_int_equal(watch.edits[0].at_ms, recent.at_ms);
	watch_done(&watch);
	/* The file with which the daemon was started is no edit. */
	watch = (struct conf_watch){ .text = NULL };
	conf_watch_read(&watch, GOOD, &recent, recent.at_ms - 10);
	assert_int_equal(watch.edit_count, 0);
	watch_done(&watch);
}

static void a_line_ends_at_its_first_unknown_keyword(void **state)
{
	expect_edits("", "server a b:80 check inter 2s tcp-md5sig backup fall 2\n",
		     "[-: - > server a b:80 check inter 2s tcp-md5sig ******]");
	expect_edits("", "default-server agent-send k3y\n",
		     "[-: - > default-server agent-send ******]");
	expect_edits("", "bind :443 ssl next-year k3y\n",
		     "[-: - > bind :443 ssl next-year ******]");
	expect_edits("", "$PEER=k3y\n", "[-: - > $PEER ******]");
	expect_edits("", "option httpchk GET / HTTP/1.1\n",
		     "[-: - > option httpchk GET / HTTP/1.1]");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines_are_paired_within_their_section),
		cmocka_unit_test(secrets_are_left_out),
		cmocka_unit_test(any_text_is_accepted),
		cmocka_unit_test(an_edit_counts_from_its_reload_until_it_is_reverted),
		cmocka_unit_test(of_an_earlier_edit_only_the_time_is_known),
		cmocka_unit_test(a_line_ends_at_its_first_unknown_keyword),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
