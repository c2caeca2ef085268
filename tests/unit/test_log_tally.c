/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "model/units/log_kind.h"
#include "model/units/log_tally.h"
#include "support/test.h"

/* In these, "%d" stands for a number and "%s" for a name, which change with each record. */
#define CONNECT   "connect from %s.example.com[10.0.0.%d]"
#define TIMEOUT   "timeout after AUTH from %s.example.net[192.0.2.%d]"
#define GUESS     "warning: %s.example.net[192.0.2.%d]: SASL LOGIN authentication failed: x"
#define PIPELINED "improper command pipelining after CONNECT from %s[10.0.0.%d]: PROXY TCP4"
#define LOOKUP    "warning: mysql:/etc/postfix/%s.cf: table lookup problem %d"
#define REJECT    "NOQUEUE: reject: RCPT from %s[10.0.0.%d]: 451 4.3.0 Temporary lookup failure"
#define DENIED    "warning: connect to mysql server db: Access denied for user 'postfix'@'mx1'"
#define FATAL     "FATAL:  the %s.conf of session %d is gone"

static struct arena *arena;
static struct log_tally tally;
static int64_t now_ms;

static int begin(UNUSED void **state)
{
	now_ms = INT64_C(1798714800000);
	tally = (struct log_tally){ .start_ms = now_ms };
	arena = arena_new();
	return 0;
}

static int end(UNUSED void **state)
{
	log_tally_done(&tally);
	arena_free(arena);
	return 0;
}

static void add(const char *pattern)
{
	static uint64_t seed;
	struct bytes text = { 0 };
	for (const char *at = pattern; *at != '\0'; at++) {
		seed = hash_mix(seed, 1);
		if (*at != '%')
			bytes_append(&text, at, 1);
		else if (*++at == 'd')
			bytes_printf(&text, "%d", (int)(seed % 250));
		else
			bytes_printf(&text, "%c%c%c", 'a' + (int)(seed % 26),
				     'a' + (int)(seed / 26 % 26), 'a' + (int)(seed / 676 % 26));
	}
	log_tally_add(&tally, &(struct log_record){ .at_ms = now_ms, .text = text.data }, arena);
	bytes_done(&text);
}

/* Two sessions a second. Each logs these lines after CONNECT; they may be NULL. */
static struct log_tally_result play(int seconds, const char *first, const char *second)
{
	for (int i = 0; i < 2 * seconds; i++) {
		now_ms += 500;
		add(CONNECT);
		if (first != NULL)
			add(first);
		if (second != NULL)
			add(second);
	}
	return log_tally_read(&tally, now_ms);
}

static void a_new_error_counts_whatever_its_level(UNUSED void **state)
{
	assert_null(play(60, TIMEOUT, NULL).text);
	const struct log_tally_result result = play(20, TIMEOUT, PIPELINED);
	assert_non_null(strstr(result.text, "improper command pipelining"));
	assert_int_equal(result.count, 38);
	assert_in_range(result.rate, 1800, 2300);
	assert_null(play(61, TIMEOUT, NULL).text);
	assert_int_equal(play(1, NULL, NULL).count, 38);
}

static void a_session_counts_once_and_the_cause_is_quoted(UNUSED void **state)
{
	play(60, NULL, NULL);
	add(DENIED);
	const struct log_tally_result result = play(20, LOOKUP, REJECT);
	assert_int_equal(result.count, 38);
	assert_string_equal(result.text, DENIED);
	play(10, NULL, NULL);
	assert_non_null(strstr(play(10, PIPELINED, NULL).text, "improper"));
}

static void guessed_passwords_never_count(UNUSED void **state)
{
	play(60, NULL, NULL);
	assert_int_equal(play(60, GUESS, NULL).count, 0);
	assert_int_equal(play(10, GUESS ": Connection lost to authentication server", NULL).count,
			 18);
}

static void clients_that_hang_up_never_count(UNUSED void **state)
{
	static const char *const lines[] = {
		"[Warning] Aborted connection %d to db: 'nova' (Got an error reading packets)",
		"[warning] <0.%d.0> client unexpectedly closed TCP connection",
		"LOG:  could not receive data from client: Connection reset by peer",
		"lost connection after EHLO from %s.example.net[192.0.2.%d]",
	};
	play(60, NULL, NULL);
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++)
		assert_int_equal(play(20, lines[i], NULL).count, 0);
	assert_int_equal(
		play(10, "[Warning] Aborted connection %d (Too many connections)", NULL).count, 18);
}

static void a_clients_words_are_no_known_error(UNUSED void **state)
{
	assert_true(log_kind_is_known_error(DENIED));
	assert_true(log_kind_is_known_error("FATAL:  sorry, too many clients already"));
	assert_false(log_kind_is_known_error("non-SMTP command from x[192.0.2.1]: out of memory"));
	assert_false(log_kind_is_known_error("Disconnected: user=<No space left>"));
	assert_false(log_kind_is_known_error("FATAL:  database \"ENOSPC\" does not exist"));
	assert_false(log_kind_is_known_error(NULL));
}

static void an_idle_daemon_has_not_shown_its_usual_complaints(UNUSED void **state)
{
	now_ms += CLOCK_HOUR_MS;
	assert_int_equal(play(10, TIMEOUT, NULL).count, 0);
	assert_int_equal(play(2, FATAL, NULL).count, 2);
}

static void a_complaint_that_comes_and_goes_becomes_usual(UNUSED void **state)
{
	for (int i = 0; i < 3; i++) {
		play(70, NULL, NULL);
		add(TIMEOUT);
		add(FATAL);
	}
	play(70, NULL, NULL);
	assert_int_equal(play(10, TIMEOUT, NULL).count, 0);
	assert_int_equal(play(10, FATAL, NULL).count, 18);
}

static void a_fault_that_recurs_stays_new(UNUSED void **state)
{
	for (int i = 1; i <= 5; i++) {
		play(70, NULL, NULL);
		assert_int_equal(play(10, LOOKUP, NULL).count, 18 * i);
	}
}

static void an_error_is_usual_after_a_day(UNUSED void **state)
{
	play(60, NULL, NULL);
	for (int64_t ms = 0; ms < CLOCK_DAY_MS; ms += 30000, now_ms += 30000)
		add(FATAL);
	assert_non_null(log_tally_read(&tally, now_ms).text);
	assert_null(play(1, FATAL, NULL).text);
}

static void an_error_of_the_first_records_is_new_after_an_hour_without_it(UNUSED void **state)
{
	assert_int_equal(play(40, FATAL, NULL).count, 0);
	now_ms += CLOCK_HOUR_MS;
	assert_int_equal(play(10, FATAL, NULL).count, 18);
}

static void a_flood_of_kinds_does_not_make_a_usual_one_new(UNUSED void **state)
{
	play(60, TIMEOUT, NULL);
	assert_int_equal(play(1000, TIMEOUT, "unknown command %s %s").count, 0);
}

static void the_quote_has_no_secret_or_mail_address(UNUSED void **state)
{
	play(60, NULL, NULL);
	const char *text =
		play(5, "ERROR: no mysql://app:hunter2@db/x for %s@example.com", NULL).text;
	assert_null(strstr(text, "hunter2"));
	assert_null(strstr(text, "example.com"));
}

static void numbers_never_change_the_kind_of_a_text(UNUSED void **state)
{
	static const char letters[] = "ab 7<>=/'.[:-\xc3";
	struct bytes shapes[2] = { { 0 } };
	for (uint64_t seed = 1; seed <= 4000; seed++) {
		char text[24] = "";
		uint64_t bits = seed;
		for (size_t i = 0; i < seed % sizeof(text); i++)
			text[i] = letters[(bits = hash_mix(bits, i)) % (sizeof(letters) - 1)];
		const enum log_kind_match match = seed % 2 == 0 ? LOG_KIND_EXACT : LOG_KIND_LOOSE;
		log_kind_make_shape(text, match, &shapes[0]);
		for (char *digit; (digit = strchr(text, '7')) != NULL;)
			*digit = '3';
		assert_string_equal(log_kind_make_shape(text, match, &shapes[1]), shapes[0].data);
	}
	bytes_done(&shapes[0]);
	bytes_done(&shapes[1]);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_new_error_counts_whatever_its_level),
		TEST(a_session_counts_once_and_the_cause_is_quoted),
		TEST(guessed_passwords_never_count),
		TEST(clients_that_hang_up_never_count),
		TEST(a_clients_words_are_no_known_error),
		TEST(an_idle_daemon_has_not_shown_its_usual_complaints),
		TEST(a_complaint_that_comes_and_goes_becomes_usual),
		TEST(a_fault_that_recurs_stays_new),
		TEST(an_error_is_usual_after_a_day),
		TEST(an_error_of_the_first_records_is_new_after_an_hour_without_it),
		TEST(a_flood_of_kinds_does_not_make_a_usual_one_new),
		TEST(the_quote_has_no_secret_or_mail_address),
		TEST(numbers_never_change_the_kind_of_a_text),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
