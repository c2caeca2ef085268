/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The parsers and trends of the MariaDB and PostgreSQL drivers. */

#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "helpers/datastores/link.h"
#include "helpers/datastores/mysql_logins.h"
#include "helpers/datastores/mysql_wire.h"
#include "helpers/datastores/pgpass.h"
#include "helpers/datastores/postgresql_wire.h"
#include "helpers/datastores/trend.h"
#include "model/network/mysql_protocol.h"
#include "support/test.h"

typedef enum sql_outcome query_fn(struct datastore_link *, const char *, struct arena *,
				  struct sql_table *);

static struct arena *arena;
static unsigned seed = 104;

static size_t pick(size_t count)
{
	return (size_t)rand_r(&seed) % count;
}

static char *pick_text(const char *letters, size_t len)
{
	char *text = arena_alloc(arena, len + 1);
	for (size_t i = 0; i < len; i++)
		text[i] = letters[pick(strlen(letters))];
	return text;
}

static enum sql_outcome respond(query_fn *query, const char *data, size_t len,
				struct sql_table *out)
{
	int ends[2];
	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
	struct datastore_link link = { .fd = ends[0] };
	link_begin(&link, 60000);
	assert_int_equal(write(ends[1], data, len), len);
	shutdown(ends[1], SHUT_WR);
	const enum sql_outcome outcome = query(&link, "", arena, out);
	link_close(&link);
	close(ends[1]);
	return outcome;
}

/* Both write a result with the columns a, which is NULL, and b. */
static void write_mysql(const char *const *values, size_t count, struct bytes *out)
{
	mysql_protocol_write_packet(1, "\2", 1, out);
	mysql_protocol_write_packet(2, "\3def\0\0\0\1a", 9, out);
	mysql_protocol_write_packet(3, "\3def\0\0\0\1b", 9, out);
	mysql_protocol_write_packet(4, "\xfe\0\0\2", 5, out);
	for (size_t i = 0; i < count; i++) {
		const size_t len = strlen(values[i]);
		struct bytes row = { 0 };
		bytes_append_string(&row, len > 250 ? "\xfb\xfc" : "\xfb");
		bytes_append(&row, &(uint16_t){ htole16((uint16_t)len) }, len > 250 ? 2 : 1);
		bytes_append_string(&row, values[i]);
		mysql_protocol_write_packet(5 + (int)i, row.data, row.len, out);
		bytes_done(&row);
	}
	mysql_protocol_write_packet(5 + (int)count, "\xfe\0\0\2", 5, out);
}

static void write_postgresql(const char *const *values, size_t count, struct bytes *out)
{
	static const char columns[][20] = { "a", "b" };
	bytes_append(out, "T\0\0\0\x2e\0\2", 7);
	bytes_append(out, columns, sizeof(columns));
	for (size_t i = 0; i < count; i++) {
		const uint32_t len = (uint32_t)strlen(values[i]);
		bytes_append_string(out, "D");
		bytes_append(out, &(uint32_t){ htobe32(len + 14) }, 4);
		bytes_append(out, "\0\2\xff\xff\xff\xff", 6);
		bytes_append(out, &(uint32_t){ htobe32(len) }, 4);
		bytes_append_string(out, values[i]);
	}
	bytes_append(out, "Z\0\0\0\5I", 6);
}

static void test_a_result_is_read_whole_or_not_at_all(void **state)
{
	for (int round = 0; round < 600; round++) {
		query_fn *query = round % 2 == 0 ? mysql_wire_query : postgresql_wire_query;
		const char *values[4] = { 0 };
		const size_t count = pick(ARRAY_SIZE(values) + 1);
		for (size_t i = 0; i < count; i++)
			values[i] = pick_text("aZ\n\xfb\xfe\xff", pick(pick(500) + 1));
		struct bytes wire = { 0 };
		(round % 2 == 0 ? write_mysql : write_postgresql)(values, count, &wire);
		struct sql_table table;
		assert_int_equal(respond(query, wire.data, wire.len, &table), SQL_OK);
		assert_int_equal(sql_count_rows(&table), count);
		for (size_t i = 0; i < count; i++)
			assert_true(sql_cell_is(&table, i, "a", "") &&
				    sql_cell_is(&table, i, "b", values[i]));
		assert_int_equal(respond(query, wire.data, pick(wire.len), &table),
				 SQL_NO_RESPONSE);
		const size_t damaged = pick(pick(wire.len) + 1);
		wire.data[damaged] = (char)pick(256);
		if (respond(query, wire.data, wire.len, &table) == SQL_OK)
			assert_int_equal(table.count, (sql_count_rows(&table) + 1) * table.width);
		bytes_done(&wire);
	}
}

static void test_a_quoted_password_is_read_back(void **state)
{
	for (int round = 0; round < 500; round++) {
		const char *password = pick_text("ns #=;$`'\"\\", pick(12));
		struct bytes text = { 0 };
		bytes_append_string(&text,
				    "export MYSQL_USERNAME=\"check\" # ours\nMYSQL_PASSWORD=");
		bytes_append_quoted(&text, password);
		struct mysql_login login = mysql_logins_parse_variables(text.data);
		assert_string_equal(login.user, "check");
		assert_string_equal(login.password, password);
		bytes_reset(&text);
		bytes_append_string(&text,
				    "[mariadb-client]\r\n user = check # ours\npassword = \"");
		for (const char *at = password; *at != '\0'; at++)
			bytes_printf(&text, "%s%c", strchr("\\\"", *at) == NULL ? "" : "\\", *at);
		bytes_append_string(&text, "\"\n[mysqld]\nuser=mysql");
		login = mysql_logins_parse_options(text.data);
		assert_string_equal(login.user, "check");
		assert_string_equal(login.password, password);
		bytes_done(&text);
	}
	assert_null(
		mysql_logins_parse_variables(arena_strdup(arena, "MYSQL_PASSWORD=$(cat x)")).user);
}

static void test_pgpass_yields_only_this_servers_password(void **state)
{
	static const char *const ours[] = { "*:*:*:*", "localhost:5432:shop:admin",
					    "\\:\\:1:*:*:admin", "192.0.2.1:5432:*:*" };
	static const char *const others[] = { "192.0.2.2:*:*:*", "*:5433:*:*",
					      "*:*:mail:*",      "*:*:*:app",
					      "#*:*:*:*",        ":*:*:*",
					      "/none:*:*:*",     "" };
	const struct network_socket socket = { { "192.0.2.1", 5432 }, FAMILY_IPV4 };
	const struct datastore_target target = { .root = "",
						 .sockets = &socket,
						 .socket_count = 1 };
	for (int round = 0; round < 500; round++) {
		const char *password = pick_text("a:\\ *#", 1 + pick(9));
		struct bytes text = { 0 };
		for (size_t left = 1 + pick(4); left > 0; left--)
			bytes_printf(&text, "%s:wrong\n", others[pick(ARRAY_SIZE(others))]);
		assert_null(pgpass_find(arena_strdup(arena, text.data), &target, "shop", "admin",
					arena));
		bytes_printf(&text, "%s:", ours[pick(ARRAY_SIZE(ours))]);
		for (const char *at = password; *at != '\0'; at++)
			bytes_printf(&text, "%s%c", strchr("\\:", *at) == NULL ? "" : "\\", *at);
		bytes_append_string(&text, pick(2) == 0 ? "" : "\r\n*:*:*:*:later\n");
		assert_string_equal(pgpass_find(text.data, &target, "shop", "admin", arena),
				    password);
		bytes_done(&text);
	}
}

static void test_brief_states_and_pauses_are_quiet(void **state)
{
	struct trend_state donor = { 0 };
	assert_true(trend_lasts(&donor, true));
	assert_false(trend_lasts(&donor, false));
	assert_false(trend_lasts(&donor, true));
	assert_true(trend_lasts(&donor, true));

	static const int64_t totals_ms[] = { 90000, 92200, 94400, 94500, 98500, 102490, 0 };
	struct trend_pauses pauses = { 0 };
	for (int i = 0; i < (int)ARRAY_SIZE(totals_ms); i++)
		assert_int_equal(trend_measure_pauses(&pauses, totals_ms[i], 100000 + i * 4000),
				 i == 5 ? 100 : 0);
}

/* The log grows by a byte each second. */
static void test_lag_is_a_close_lower_bound(void **state)
{
	for (int round = 0; round < 40; round++) {
		const int64_t behind = (int64_t)pick(pick(4000) + 1);
		struct trend_growth log = { 0 };
		for (int64_t now = 4000; now <= 12000; now += 4)
			trend_extend_log(&log, now, now - behind, now * 1000);
		const struct datastore_lag lag = trend_measure_lag(&log, 12000 - behind, 12000000);
		assert_in_range(behind - lag.seconds, 0, 4 + behind / 20);
		assert_int_equal(lag.bytes, behind > 4 ? behind : 0);
		assert_int_equal(
			trend_measure_lag(&log, 12000 - behind, (12000 - behind) * 1000).bytes, 0);
	}
}

/* Each digit of `causes` is a poll, a second after the last. */
static void assert_verdicts(const char *causes, const char *expected)
{
	struct trend_symptom symptom = { 0 };
	char verdicts[32] = "";
	for (int64_t i = 0; causes[i] != '\0'; i++)
		verdicts[i] = "-yLf"[trend_follow(&symptom, (uint64_t)(causes[i] - '0'), i * 1000)];
	assert_string_equal(verdicts, expected);
}

static void a_symptom_must_last_with_one_cause(UNUSED void **state)
{
	assert_verdicts("011111000", "-yyyyyyy-");
	assert_verdicts("1101101010000", "yyyyyyLfLff--");
	assert_verdicts("111222333", "yyyyyyyyy");
	assert_verdicts("100010001", "yyy-yyy-y");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_symptom_must_last_with_one_cause),
		cmocka_unit_test(test_a_result_is_read_whole_or_not_at_all),
		cmocka_unit_test(test_a_quoted_password_is_read_back),
		cmocka_unit_test(test_pgpass_yields_only_this_servers_password),
		cmocka_unit_test(test_brief_states_and_pauses_are_quiet),
		cmocka_unit_test(test_lag_is_a_close_lower_bound),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
