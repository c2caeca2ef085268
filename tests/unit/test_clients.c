/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A backend's sessions, failed requests and stick tables. The fixtures are from HAProxy 2.6. */

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/secret.h"
#include "base/text.h"
#include "cli/demo/random.h"
#include "collectors/clients.h"
#include "helpers/rights/rights.h"
#include "model/request_path.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"
#include "support/fixture.h"
#include "support/test.h"

#define LOG    "log journal\n"
#define HEADER "# table: web, type: ip, size:9, used:2\n"
#define ROUNDS 300

static struct arena *arena;

static struct clients_answer parse(enum clients_part part, const char *server, const char *text)
{
	const struct clients_question question = { part, { "web", server, 1 }, "web" };
	struct clients_answer answer = { .part = part };
	struct bytes copy = { 0 };
	bytes_append_string(&copy, text);
	clients_parse(&question, &copy, arena, &answer);
	/* Nothing may point into the raw text. */
	memset(copy.data, '\033', copy.len);
	bytes_done(&copy);
	return answer;
}

static const char *fixture(const char *name)
{
	struct bytes text = fixture_read(arena_printf(arena, "clients/%s.txt", name));
	return arena_take(arena, &text);
}

static struct clients sum(const struct clients_answer *answers, size_t count)
{
	struct clients clients = { .answers = answers, .answer_count = count };
	clients_sum(&clients, arena);
	return clients;
}

static void sessions_of_all_instances_are_summed_by_client(UNUSED void **state)
{
	const struct clients_answer answers[] = {
		parse(CLIENTS_SESSIONS, NULL, fixture("sessions")),
		parse(CLIENTS_SESSIONS, NULL,
		      "0x1: proto=tcpv6 src=::ffff:127.0.0.1:4 fe=f be=web srv=c ts=08 age=2d3h "
		      "calls=1\n"
		      "0x1: proto=tcpv6 src=2001:db8::7:4 fe=f be=web srv=<none> ts=08 age=9d "
		      "calls=1\n"
		      "0x1: proto=tcpv4 src=192.0.2.1:4 fe=f be=web2 srv=a ts=08 age=1s "
		      "calls=1\n\n"),
	};
	const struct clients clients = sum(answers, ARRAY_SIZE(answers));
	assert_false(answers[0].is_sample);
	assert_int_equal(clients.session_count, 5);
	assert_int_equal(clients.peer_count, 2);
	assert_string_equal(clients.peers[0].client, "127.0.0.1");
	assert_int_equal(clients.peers[0].oldest_ms, 51 * 3600000);
	assert_int_equal(clients.peers[0].server_count, 3);
	assert_string_equal(clients.oldest->client, "2001:db8::7");
	assert_int_equal(clients.oldest->server_count, 0);
	assert_int_equal(parse(CLIENTS_SESSIONS, "a", fixture("sessions")).session_count, 2);
}

static void refusals_have_their_own_states(UNUSED void **state)
{
	assert_int_equal(parse(CLIENTS_SESSIONS, NULL, "Permission denied\n\n").state,
			 CLIENTS_LOW_LEVEL);
	assert_int_equal(parse(CLIENTS_SESSIONS, NULL, "Unknown command\n\n").state,
			 CLIENTS_FAILED);
	assert_int_equal(parse(CLIENTS_TABLE, NULL, "No such table\n\n").state, CLIENTS_NO_TABLE);
	assert_int_equal(parse(CLIENTS_TABLE, NULL,
			       HEADER "# contents not dumped due to insufficient privileges\n\n")
				 .state,
			 CLIENTS_LOW_LEVEL);
	assert_int_equal(parse(CLIENTS_FAILURES, NULL, "").state, CLIENTS_NO_LOG);
	assert_int_equal(parse(CLIENTS_FAILURES, NULL, LOG "Server web/a is DOWN\n").state,
			 CLIENTS_NO_LOG);
}

static void a_table_shows_addresses_and_masks_strings(UNUSED void **state)
{
	const struct clients_entry *rates =
		parse(CLIENTS_TABLE, NULL, fixture("table-rates")).table.entries;
	assert_string_equal(rates->key, "127.0.0.1");
	assert_string_equal(rates->counters[0].name, "conn_cur");
	assert_int_equal(rates->counters[1].period_ms, 60000);
	const struct clients_entry *keyed =
		parse(CLIENTS_TABLE, NULL, fixture("table-fe")).table.entries;
	assert_true(text_has_prefix(keyed->key, SECRET_MASK));
	assert_string_equal(keyed->counters[0].name, "http_req_rate");
	const struct clients_entry *forged =
		parse(CLIENTS_TABLE, NULL,
		      "# table: web, type: string, size:9, used:1\n"
		      "0x1: key=192.0.2.1\\ conn_cur\\=9\\\\ use=0 exp=5 shard=0 gpt0=7 gpc0=1\n\n")
			.table.entries;
	assert_int_equal(forged->counter_count, 1);
	assert_string_equal(forged->counters[0].name, "gpc0");
}

static void a_server_has_only_its_own_entries(UNUSED void **state)
{
	static const char by_id[] =
		HEADER "0x1: key=192.0.2.1 use=0 exp=0 server_id=1\n"
		       "0x1: key=192.0.2.2 use=0 exp=0 server_id=2\n"
		       "0x1: key=192.0.2.3 use=0 exp=0 server_id=1 server_name=b\n\n";
	const struct clients_table table = parse(CLIENTS_TABLE, "a", by_id).table;
	assert_int_equal(table.entry_count, 1);
	assert_string_equal(table.entries[0].key, "192.0.2.1");
	assert_int_equal(parse(CLIENTS_TABLE, "a", fixture("table-rates")).state, CLIENTS_NO_TABLE);
}

static void failures_are_grouped_with_server_errors_first(UNUSED void **state)
{
	const struct clients_answer answer = parse(CLIENTS_FAILURES, NULL, fixture("requests"));
	const struct clients clients = sum(&answer, 1);
	assert_int_equal(clients.failed, 5);
	assert_int_equal(clients.failures[0].count, 2);
	assert_int_equal(clients.failures[0].status, 500);
	assert_string_equal(clients.failures[0].server, "a");
	assert_string_equal(clients.failures[0].request, "GET /bad/x");
	assert_string_equal(clients.failures[1].request, "GET /bad/h2");
	assert_int_equal(clients.failures[2].status, 404);
	assert_int_equal(parse(CLIENTS_FAILURES, "b", fixture("requests")).failure_count, 0);
}

static void only_recent_abnormal_endings_are_failures(UNUSED void **state)
{
	static const struct {
		const char *line;
		size_t failures;
	} cases[] = {
		{ "11:00:00.000] f web/a 1/-1/3006 0 SC 2/1/0/0/3 0/0", 1 },
		{ "11:00:00.000] f web/a 1/0/3 +9 -- 2/1/0/0/0 0/0", 0 },
		{ "10:00:00.000] f web/a 1/-1/3006 0 SC 2/1/0/0/3 0/0", 0 },
		{ "10:00:00.000] f web/a 1/0/3600000 0 SD 2/1/0/0/3 0/0", 1 },
		{ "11:00:00.000] f~ web/a 0/0/0/1/+1 200 +9 a=b c - SDVN 1/1/0/0/0 0/0 \"GET / H\"",
		  1 },
		{ "11:00:00.000] f web/<NOSRV> 0/-1/-1/-1/0 302 9 - - LR-- 1/1/0/0/0 0/0", 0 },
		{ "11:00:00.000] f web/<NOSRV> 0/-1/-1/-1/0 503 9 - - SC-- 1/1/0/0/0 0/0", 1 },
		{ "11:00:00.000] f api/a 0/0/0/1/1 200 9 - - ---- 1/1/0/0/0 0/0 "
		  "{[31/Dec/2026:11:00:00.000] f web/a 1/-1/3 0 SC 2/1/0/0/3 0/0}",
		  0 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *text = arena_printf(
			arena,
			LOG "lb haproxy[7]: ::1:4 [31/Dec/2026:%s\n"
			    "::1:4 [31/Dec/2026:11:00:09.000] f web/a 1/0/3 9 -- 2/1/0/0/0 0/0\n",
			cases[i].line);
		assert_int_equal(parse(CLIENTS_FAILURES, NULL, text).failure_count,
				 cases[i].failures);
	}
}

static void a_path_keeps_only_words(UNUSED void **state)
{
	static const char *const cases[][2] = {
		{ "GET /v2.1/os-hypervisors/detail?key=x HTTP/1.1\"",
		  "GET /v2.1/os-hypervisors/detail" },
		{ "GET /getUserProfile/index.html#23top HTTP/1.1",
		  "GET /getUserProfile/index.html" },
		{ "GET /cart;jsessionid=abc/x HTTP/1.1", "GET /cart" },
		{ "GET https://bob:pw@example.org/a/ HTTP/2.0", "GET /a/" },
		{ "GET //bob@example.org/a HTTP/1.1", "GET //*/a" },
		{ "GET /users/20417/bob@example.org/caf#C3#A9/x HTTP/1.1", "GET /users/*/*/*/x" },
		{ "GET /token/sesame/x HTTP/1.1", "GET /token/*/x" },
		{ "GET /s/aB3xZq HTTP/1.1", "GET /s/*" },
		{ "CONNECT bob:pw@example.org:443 HTTP/1.1", "CONNECT" },
		{ "<BADREQ>\"", "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_string_equal(request_path_mask(cases[i][0], arena), cases[i][1]);
}

static void random_tokens_never_appear(UNUSED void **state)
{
	static const char *const alphabets[] = {
		"0123456789abcdef",
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_",
	};
	static const char *const places[] = { "/a/", "/a?t=", "/a#23", "/a;s=", "http://u:" };
	struct random random = { 1 };
	for (size_t round = 0; round < 10 * ROUNDS; round++) {
		const char *alphabet = alphabets[round % ARRAY_SIZE(alphabets)];
		char token[64] = "";
		for (int64_t i = random_between(&random, 20, 60); i-- > 0;)
			token[i] = alphabet[random_next(&random) % strlen(alphabet)];
		const char *place = places[round % ARRAY_SIZE(places)];
		const char *line = arena_printf(arena, "GET %s%s%s/b HTTP/1.1", place, token,
						place[0] == '/' ? "" : "@host");
		token[8] = '\0';
		assert_null(strstr(request_path_mask(line, arena), token));
	}
}

/* Wherever a dump is cut, the result is a sample of its whole lines, with the highest first. */
static void a_cut_table_is_a_ranked_sample(UNUSED void **state)
{
	struct random random = { 2 };
	for (size_t round = 0; round < ROUNDS; round++) {
		struct bytes text = { 0 };
		const int64_t count = random_between(&random, 1, 40);
		int64_t highest = 0;
		bytes_append_string(&text, HEADER);
		for (int64_t i = 0; i < count; i++) {
			const int64_t rate = random_between(&random, 0, 99);
			highest = rate > highest ? rate : highest;
			bytes_printf(&text,
				     "0x1: key=::1 exp=1 gpc0=%d conn_rate(1000)=%" PRId64 "\n",
				     (int)i, rate);
		}
		bytes_printf(&text, "%.*s", (int)random_between(&random, 0, 30),
			     "0x1: key=::1 conn_rate(1)=1000");
		const struct clients_answer answer = parse(CLIENTS_TABLE, NULL, text.data);
		assert_true(answer.is_sample);
		assert_int_equal(answer.scanned, count);
		assert_int_equal(answer.table.entries[0].counters[0].value, highest);
		for (size_t i = 1; i < answer.table.entry_count; i++)
			assert_true(answer.table.entries[i].counters[0].value <=
				    answer.table.entries[i - 1].counters[0].value);
		bytes_done(&text);
	}
}

static void assert_all_clean(const struct clients_answer *answer)
{
	for (size_t i = 0; i < answer->session_count; i++)
		assert_true(text_is_clean(answer->sessions[i].client) &&
			    text_is_clean(text_or(answer->sessions[i].server, "")));
	for (size_t i = 0; i < answer->failure_count; i++)
		assert_true(text_is_clean(answer->failures[i].request) &&
			    text_is_clean(answer->failures[i].termination) &&
			    text_is_clean(text_or(answer->failures[i].server, "")));
	for (size_t i = 0; i < answer->table.entry_count; i++) {
		const struct clients_entry *entry = &answer->table.entries[i];
		assert_true(text_is_clean(entry->key) && text_is_clean(text_or(entry->server, "")));
		for (size_t k = 0; k < entry->counter_count; k++)
			assert_true(text_is_clean(entry->counters[k].name));
	}
}

static void damaged_text_gives_only_clean_text(UNUSED void **state)
{
	static const char noise[] = "\033\233\a\r\n \\=\"/[(#?";
	const char *const texts[] = { [CLIENTS_FAILURES] = fixture("requests"),
				      [CLIENTS_SESSIONS] = fixture("sessions"),
				      [CLIENTS_TABLE] = fixture("table-web") };
	struct random random = { 3 };
	for (size_t round = 0; round < 10 * ROUNDS; round++) {
		const enum clients_part part = (enum clients_part)(round % ARRAY_SIZE(texts));
		char *text = arena_strdup(arena, texts[part]);
		for (int64_t i = random_between(&random, 1, 12); i > 0; i--)
			text[random_next(&random) % strlen(text)] =
				noise[random_next(&random) % strlen(noise)];
		const struct clients_answer answer = parse(part, NULL, text);
		assert_all_clean(&answer);
	}
}

static void a_table_name_cannot_add_a_command(UNUSED void **state)
{
	const struct source source = { .kind = SOURCE_UNIX, .target = "/run/s" };
	const struct clients_question question = { CLIENTS_TABLE,
						   { .backend = "web" },
						   "web;clear table web" };
	struct request request;
	assert_int_equal(clients_request(&source, NULL, &question, arena, &request),
			 CLIENTS_NO_TABLE);
}

static void no_role_lists_clients(UNUSED void **state)
{
	static const char *const lines[] = { "show sess", "show table web" };
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		const char *const words[] = { "holter-haproxy-ask", "/run/haproxy/admin.sock",
					      lines[i], NULL };
		assert_int_equal(rights_for(words), RIGHTS_NONE);
	}
}

static void a_backend_has_the_tables_of_its_frontends(UNUSED void **state)
{
	static const char conf[] = "frontend www\n"
				   " tcp-request connection track-sc0 src\n"
				   " http-request track-sc1 base table pair/urls if TRUE\n"
				   " use_backend web if TRUE\n"
				   "backend web\n stick on src\n stick match dst table shared\n"
				   "backend other\n";
	size_t count;
	const struct network_proxy *proxies =
		listening_read(haproxy_model_of_text(conf, strlen(conf), arena), arena, &count);
	assert_int_equal(proxies[1].tables.count, 3);
	assert_string_equal(proxies[1].tables.items[0], "www");
	assert_string_equal(proxies[1].tables.items[1], "pair/urls");
	assert_string_equal(proxies[1].tables.items[2], "shared");
	assert_int_equal(proxies[2].tables.count, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(sessions_of_all_instances_are_summed_by_client),
		cmocka_unit_test(refusals_have_their_own_states),
		cmocka_unit_test(a_table_shows_addresses_and_masks_strings),
		cmocka_unit_test(a_server_has_only_its_own_entries),
		cmocka_unit_test(failures_are_grouped_with_server_errors_first),
		cmocka_unit_test(only_recent_abnormal_endings_are_failures),
		cmocka_unit_test(a_path_keeps_only_words),
		cmocka_unit_test(random_tokens_never_appear),
		cmocka_unit_test(a_cut_table_is_a_ranked_sample),
		cmocka_unit_test(damaged_text_gives_only_clean_text),
		cmocka_unit_test(a_table_name_cannot_add_a_command),
		cmocka_unit_test(no_role_lists_clients),
		cmocka_unit_test(a_backend_has_the_tables_of_its_frontends),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
