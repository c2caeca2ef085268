/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state that a team shares: its format, its changes, and what an acknowledgment in it covers. */

#include <string.h>

#include "base/bytes.h"
#include "base/text.h"
#include "helpers/rights/rights.h"
#include "report/problems/shared_ack.h"
#include "support/tracked.h"

#define HOUR_MS INT64_C(3600000)

static struct shared_state shared;

static struct shared_entry entry_of(enum shared_kind kind, const char *what, const char *settings)
{
	const int64_t from_ms = now_ms++;
	return (struct shared_entry){ .kind = kind,
				      .from_ms = from_ms,
				      .until_ms = now_ms + HOUR_MS,
				      .user = "ann",
				      .reason = "",
				      .what = what,
				      .settings = settings,
				      .epoch = 7 };
}

/* Takes the way through the attribute, and checks that a writer's second look finds nothing to do. */
static void apply(struct shared_change change)
{
	struct shared_state next = shared_state_apply(&shared, &change, now_ms, scene.arena);
	next.revision++;
	const char *value = shared_state_format(&next, scene.arena);
	shared = shared_state_parse(value, scene.arena);
	next = shared_state_apply(&shared, &change, now_ms, scene.arena);
	assert_string_equal(shared_state_format(&next, scene.arena), value);
}

static void add(struct shared_entry entry)
{
	apply((struct shared_change){
		.added = &entry, .added_count = 1, .settings = entry.settings });
}

static void acknowledge(const char *code, const char *subject, int64_t for_ms)
{
	const struct world_cluster wc = { .cluster = scene.cluster, .problems = problems };
	const struct shared_entry like = { .from_ms = now_ms,
					   .until_ms = now_ms + for_ms,
					   .user = "ann" };
	apply(shared_ack_make(&wc, code, subject, like, scene.arena));
}

static enum shared_cover cover(void)
{
	const struct shared_entry *ack;
	const struct item item = item_first(problems);
	problems->shared = &shared;
	return shared_ack_find(&item, now_ms, &ack);
}

static void restart(void)
{
	problems_free(problems);
	problems = NULL;
	now_ms += 60000;
}

static int begin(void **state)
{
	shared = (struct shared_state){ 0 };
	return set_up(state);
}

static uint32_t draw(uint32_t *seed, uint32_t below)
{
	*seed = *seed * 1664525U + 1013904223U;
	return (*seed >> 8) % below;
}

static const char *draw_text(uint32_t *seed)
{
	static const char *const pieces[] = { "a",  "Z9",  " ",       "/", "%",    "%2F",   ",",
					      "\"", "<&>", "\x1b[2J", "ü", "\xff", "\n",    "--x",
					      "+=", ":",   "#",       "@", "ack/", "\u202e" };
	struct bytes text = { 0 };
	bytes_append_string(&text, "x");
	for (uint32_t count = draw(seed, 10); count > 0; count--)
		bytes_append_string(&text, pieces[draw(seed, ARRAY_SIZE(pieces))]);
	return arena_take(scene.arena, &text);
}

static void expect_clean(const char *read, const char *written, size_t size)
{
	char clean[512];
	assert_string_equal(read, text_clean(written, clean, size));
}

static void any_text_comes_back_clean_and_sudo_allows_its_value(void **state)
{
	for (uint32_t round = 1; round <= 100; round++) {
		uint32_t seed = round;
		struct shared_entry entries[4];
		for (size_t i = 0; i < ARRAY_SIZE(entries); i++) {
			entries[i] = entry_of(i % 2, draw_text(&seed), "");
			entries[i].user = draw_text(&seed);
			entries[i].reason = draw_text(&seed);
			entries[i].harm.percent = draw(&seed, 101);
		}
		const struct shared_state whole = { round, entries, ARRAY_SIZE(entries), 0, 0 };
		const char *value = shared_state_format(&whole, scene.arena);
		const char *const argv[] = { "attrd_updater",
					     "--private",
					     "--name=holter-shared",
					     arena_printf(scene.arena, "--update=%s", value),
					     "--node=n1",
					     NULL };
		assert_int_equal(rights_for(argv), RIGHTS_ACT);
		assert_int_equal(shared_state_parse(value, scene.arena).count, whole.count);
		/* Wherever it is cut off, only whole entries remain. */
		const size_t len =
			strlen(value) - draw(&seed, 2) * draw(&seed, (uint32_t)strlen(value));
		const struct shared_state read =
			shared_state_parse(arena_strndup(scene.arena, value, len), scene.arena);
		assert_int_equal(read.count == whole.count, value[len] == '\0');
		for (size_t i = 0; i < read.count; i++) {
			expect_clean(read.entries[i].user, entries[i].user, 64);
			expect_clean(read.entries[i].reason, entries[i].reason, 128);
			expect_clean(read.entries[i].what, entries[i].what, 512);
			assert_int_equal(read.entries[i].kind, entries[i].kind);
			assert_int_equal(read.entries[i].until_ms, entries[i].until_ms);
			assert_int_equal(read.entries[i].harm.percent, entries[i].harm.percent);
		}
	}
}

static void the_highest_valid_revision_wins(void **state)
{
	struct bytes answer = { 0 };
	assert_null(shared_state_find_newest(&answer, scene.arena));
	bytes_append_string(&answer, "name=\"x\" host=\"a\" value=\"1/9/\"\n"
				     "name=\"x\" host=\"b\" value=\"1/10/\"\n"
				     "name=\"x\" host=\"c\" value=\"2/11/\"\n");
	bytes_printf(&answer, "name=\"x\" host=\"d\" value=\"1/12/%09000d\"\n", 0);
	assert_string_equal(shared_state_find_newest(&answer, scene.arena), "1/10/");
	bytes_done(&answer);
}

static void an_ack_replaces_only_those_of_its_own_login(void **state)
{
	SEE(5, server_down("neutron", "ctl2"));
	struct shared_entry bob = entry_of(SHARED_ACK, "server-down:neutron/ctl2", "");
	bob.user = "bob";
	apply((struct shared_change){
		.added = &bob, .added_count = 1, .code = "server-down", .user = "bob" });
	acknowledge("server-down", NULL, HOUR_MS);
	acknowledge("server-down", "neutron/ctl2", HOUR_MS);
	assert_int_equal(shared.count, 2);
	acknowledge("server-down", NULL, 0);
	assert_int_equal(shared.count, 1);
	assert_string_equal(shared.entries[0].user, "bob");
	acknowledge("server-down", "neutron/ctl2", 0);
	assert_int_equal(shared.count, 0);
}

static void an_action_ends_only_the_entries_of_what_it_changes(void **state)
{
	add(entry_of(SHARED_OVERRIDE, "evacuate n2", "#server@web/n2 standby@n2"));
	const struct shared_entry ack = entry_of(SHARED_ACK, "node-standby:n2", "standby@n2");
	apply((struct shared_change){
		.added = &ack, .added_count = 1, .code = "node-standby", .user = "ann" });
	apply((struct shared_change){ .settings = "standby@n22", .from_epoch = 7, .to_epoch = 8 });
	assert_int_equal(shared.count, 2);
	/* Somebody else has made epoch 9. */
	apply((struct shared_change){ .settings = "standby@n2", .from_epoch = 9, .to_epoch = 10 });
	assert_int_equal(shared.count, 1);
	assert_string_equal(shared.entries[0].settings, "#server@web/n2");
	assert_int_equal(shared.entries[0].epoch, 8);
}

static void an_ack_follows_its_incident_and_covers_no_later_one(void **state)
{
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	acknowledge("node-unclean", "ctl2", HOUR_MS);
	assert_int_equal(cover(), SHARED_COVERS);
	SEE(20, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	assert_int_equal(cover(), SHARED_COVERS);
	assert_false(item_first(problems).is_acked);
	CALM(200);
	struct problem again = on_node(PROBLEM_NODE_UNCLEAN, "ctl2");
	SEE(1, again);
	assert_int_equal(cover(), SHARED_COVERS_NOT);
	again.since_ms = now_ms;
	restart();
	SEE(1, again);
	assert_int_equal(cover(), SHARED_COVERS_NOT);
}

static void a_new_console_says_if_it_cannot_date_the_incident(void **state)
{
	struct problem down = server_down("neutron", "ctl2");
	const int64_t began_ms = now_ms;
	SEE(5, down);
	acknowledge("server-down", NULL, HOUR_MS);
	restart();
	SEE(1, down);
	assert_int_equal(cover(), SHARED_MAY_COVER);
	restart();
	down.since_ms = began_ms;
	SEE(1, down);
	assert_int_equal(cover(), SHARED_COVERS);
}

static void a_problem_that_a_new_console_finds_late_may_be_the_acknowledged_one(void **state)
{
	const struct problem risk = on_node(PROBLEM_NODE_LOSS_NOT_SURVIVED, "ctl2");
	SEE(5, risk);
	acknowledge(risk.code, "ctl2", HOUR_MS);
	for (int late_s = 5; late_s <= 45; late_s += 40) {
		restart();
		shared.watched_ms = now_ms;
		CALM(late_s);
		SEE(1, risk);
		assert_int_equal(cover(), late_s == 5 ? SHARED_MAY_COVER : SHARED_COVERS_NOT);
	}
}

static struct problem failing(size_t percent, enum severity severity)
{
	struct problem p = errors("nova_osapi");
	p.severity = severity;
	p.statement.some = percent;
	p.statement.all = 100;
	return p;
}

static void an_ack_covers_nothing_worse(void **state)
{
	SEE(5, failing(10, SEVERITY_WARNING));
	acknowledge("application-errors", "nova_osapi", HOUR_MS);
	SEE(1, failing(19, SEVERITY_WARNING));
	assert_int_equal(cover(), SHARED_COVERS);
	SEE(1, failing(20, SEVERITY_WARNING));
	assert_int_equal(cover(), SHARED_COVERS_NOT);
	SEE(1, failing(10, SEVERITY_CRITICAL));
	assert_int_equal(cover(), SHARED_COVERS_NOT);
}

/* As an engine does after each look. */
static enum shared_cover followed_cover(void)
{
	const struct shared_state earlier = shared;
	shared = shared_state_parse(shared_state_format(&earlier, scene.arena), scene.arena);
	problems->shared = &shared;
	shared_ack_follow(problems, &(struct problems){ .shared = &earlier });
	shared.entries[0].incident = arena_strdup(scene.arena, shared.entries[0].incident);
	return cover();
}

static void an_ack_that_was_outgrown_does_not_come_back(void **state)
{
	SEE(5, failing(10, SEVERITY_WARNING));
	acknowledge("application-errors", "nova_osapi", HOUR_MS);
	assert_int_equal(followed_cover(), SHARED_COVERS);
	SEE(1, failing(40, SEVERITY_WARNING));
	assert_int_equal(followed_cover(), SHARED_COVERS_NOT);
	SEE(10, failing(10, SEVERITY_WARNING));
	assert_int_equal(followed_cover(), SHARED_COVERS_NOT);
	acknowledge("application-errors", "nova_osapi", HOUR_MS);
	assert_int_equal(followed_cover(), SHARED_COVERS);
}

static void an_ack_lasts_while_its_incident_improves(void **state)
{
	services_hit = 3;
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	acknowledge("node-unclean", "ctl2", HOUR_MS);
	assert_int_equal(followed_cover(), SHARED_COVERS);
	services_hit = 0;
	SEE(20, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	assert_int_equal(followed_cover(), SHARED_COVERS);
	services_hit = 1;
	SEE(20, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	assert_int_equal(followed_cover(), SHARED_COVERS);
	services_hit = 0;
	SEE(20, server_down("neutron", "ctl2"), server_down("nova_osapi", "ctl2"));
	assert_int_equal(followed_cover(), SHARED_COVERS);
	CALM(200);
	SEE(1, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	assert_int_equal(followed_cover(), SHARED_COVERS_NOT);
}

static void an_ack_does_not_pass_to_another_node(void **state)
{
	services_hit = 1;
	SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	acknowledge("node-offline", "ctl2", HOUR_MS);
	assert_int_equal(followed_cover(), SHARED_COVERS);
	SEE(20, on_node(PROBLEM_NODE_OFFLINE, "ctl3"));
	assert_int_equal(followed_cover(), SHARED_COVERS_NOT);
}

static void an_ack_covers_no_further_service(void **state)
{
	services_hit = 1;
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	acknowledge("node-unclean", "ctl2", HOUR_MS);
	assert_int_equal(cover(), SHARED_COVERS);
	services_hit = 2;
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	assert_int_equal(cover(), SHARED_COVERS_NOT);
}

static void an_ack_covers_no_further_node(void **state)
{
	struct problem first = on_node(PROBLEM_NODE_SERVERS_DOWN, "ctl2");
	struct problem second = on_node(PROBLEM_NODE_SERVERS_DOWN, "ctl1");
	first.unit = second.unit = "patroni";
	SEE(5, first);
	acknowledge(first.code, "ctl2", HOUR_MS);
	assert_int_equal(cover(), SHARED_COVERS);
	SEE(1, first, second);
	assert_int_equal(live_incident_first(problems)->root_count, 2);
	assert_int_equal(cover(), SHARED_COVERS_NOT);
}

static void an_ack_expires_can_be_removed_and_is_never_ahead(void **state)
{
	const struct problem lost = on_node(PROBLEM_NODE_UNCLEAN, "ctl2");
	acknowledge("node-unclean", "ctl2", HOUR_MS);
	assert_int_equal(shared.count, 0);
	SEE(5, lost);
	acknowledge("node-unclean", "ctl2", 5000);
	acknowledge("node-unclean", "ctl", 0);
	assert_int_equal(cover(), SHARED_COVERS);
	SEE(5, lost);
	assert_int_equal(cover(), SHARED_COVERS_NOT);
	acknowledge("node-unclean", "ctl2", HOUR_MS);
	shared.entries[0].from_ms += 60000;
	assert_int_equal(cover(), SHARED_COVERS_NOT);
	acknowledge("node-unclean", NULL, 0);
	assert_int_equal(shared.count, 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, tear_down)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		TEST(any_text_comes_back_clean_and_sudo_allows_its_value),
		TEST(the_highest_valid_revision_wins),
		TEST(an_ack_replaces_only_those_of_its_own_login),
		TEST(an_action_ends_only_the_entries_of_what_it_changes),
		TEST(an_ack_follows_its_incident_and_covers_no_later_one),
		TEST(a_new_console_says_if_it_cannot_date_the_incident),
		TEST(a_problem_that_a_new_console_finds_late_may_be_the_acknowledged_one),
		TEST(an_ack_covers_nothing_worse),
		TEST(an_ack_that_was_outgrown_does_not_come_back),
		TEST(an_ack_lasts_while_its_incident_improves),
		TEST(an_ack_does_not_pass_to_another_node),
		TEST(an_ack_covers_no_further_service),
		TEST(an_ack_covers_no_further_node),
		TEST(an_ack_expires_can_be_removed_and_is_never_ahead),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
