/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The effective configuration of an HAProxy. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"
#include "support/test.h"

#define ROUNDS 500

static const struct haproxy_model *read_text(struct arena *arena, const char *text)
{
	return haproxy_model_of_text(text, strlen(text), arena);
}

static unsigned pick(unsigned *seed, size_t count)
{
	return (unsigned)rand_r(seed) % (unsigned)count;
}

static void a_proxy_inherits_from_named_or_last_defaults(UNUSED void **state)
{
	struct arena *arena = arena_new();
	const struct haproxy_model *model = read_text(
		arena, "defaults slow\n mode http\n timeout server 1m\n option redispatch\n"
		       "defaults quick from slow\n srvtimeout 5s\n"
		       "backend a\n no option redispatch\n"
		       "backend b from slow\n no option redispatch\n"
		       " default option redispatch\n"
		       "defaults\nlisten c :80\n bind :81,:82 transparent\n"
		       "log-forward d\n bind :514\n");
	const struct haproxy_proxy *a = haproxy_model_find_backend(model, "a");
	const struct haproxy_proxy *b = haproxy_model_find_backend(model, "b");
	const struct haproxy_proxy *c = haproxy_model_find_backend(model, "c");
	assert_string_equal(haproxy_model_value(a, HAPROXY_TIMEOUT_SERVER), "5s");
	assert_string_equal(haproxy_model_value(b, HAPROXY_TIMEOUT_SERVER), "1m");
	assert_null(haproxy_model_value(c, HAPROXY_TIMEOUT_SERVER));
	assert_true(a->is_http && b->is_http && !c->is_http);
	assert_null(a->settings[HAPROXY_REDISPATCH]);
	assert_int_equal(b->settings[HAPROXY_REDISPATCH]->number, 4);
	assert_int_equal(c->bind_count, 3);
	assert_string_equal(c->binds[2].address, ":82");
	assert_true(c->binds[2].is_transparent && !c->binds[0].is_transparent);
	arena_free(arena);
}

static void a_server_has_the_default_server_lines_before_it(UNUSED void **state)
{
	struct arena *arena = arena_new();
	const struct haproxy_model *model = read_text(
		arena, "defaults\n default-server check\n"
		       "backend a\n server s :1 cookie backup\n default-server ssl port 8008\n"
		       " server t :2 no-check\n server-template u 3-7 h:3 verify none\n");
	const struct haproxy_server *servers = haproxy_model_find_backend(model, "a")->servers;
	assert_int_equal(servers[0].options, HAPROXY_SERVER_CHECK);
	assert_int_equal(servers[1].options, HAPROXY_SERVER_SSL | HAPROXY_SERVER_CHECK_ELSEWHERE);
	assert_int_equal(servers[2].check_port, 8008);
	assert_int_equal(servers[2].slots, 5);
	assert_string_equal(servers[2].address, "h:3");
	assert_true(haproxy_model_lacks_ca(model, &servers[1]));
	assert_false(haproxy_model_lacks_ca(model, &servers[2]));
	arena_free(arena);
}

/* The lines are cut into files at random, and the last of each setting must count. */
static void files_are_one_text_and_the_last_line_counts(UNUSED void **state)
{
	static const char *const forms[] = { " retries %u\n", "\tretries \"%u\"\r\n",
					     "retries  '%u' # 4\n" };
	for (unsigned round = 1, seed = 1; round <= ROUNDS; round++) {
		struct arena *arena = arena_new();
		struct haproxy_file files[20];
		struct {
			unsigned file, line, value;
		} inherited = { 0 }, expected[ARRAY_SIZE(files)] = { { 0 } };
		for (unsigned i = 0; i < ARRAY_SIZE(files); i++) {
			struct bytes text = { 0 };
			const bool is_defaults = pick(&seed, 3) == 0;
			bytes_printf(&text, "%s p%u\n", is_defaults ? "defaults" : "backend", i);
			if (!is_defaults)
				expected[i] = inherited;
			for (unsigned line = 2, end = 2 + pick(&seed, 3); line < end; line++) {
				const char *form = forms[pick(&seed, ARRAY_SIZE(forms))];
				const char *mark = strstr(form, "%u");
				expected[i].file = i;
				expected[i].line = line;
				expected[i].value = pick(&seed, 100);
				bytes_printf(&text, "%.*s%u%s", (int)(mark - form), form,
					     expected[i].value, mark + 2);
			}
			if (is_defaults)
				inherited = expected[i];
			files[i].len = text.len - pick(&seed, 2);
			files[i].name = arena_printf(arena, "%u.cfg", i);
			files[i].text = arena_take(arena, &text);
		}
		const struct haproxy_model *model =
			haproxy_model_read(files, ARRAY_SIZE(files), NULL, arena);
		assert_int_equal(model->proxy_count, ARRAY_SIZE(files));
		for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
			const struct haproxy_line *line =
				model->proxies[i].settings[HAPROXY_RETRIES];
			assert_int_equal(line == NULL ? 0 : line->number, expected[i].line);
			if (line == NULL)
				continue;
			assert_string_equal(line->file, files[expected[i].file].name);
			assert_string_equal(line->text,
					    arena_printf(arena, "retries %u", expected[i].value));
		}
		arena_free(arena);
	}
}

/* Appends a random condition. Returns its value, with unknown as 1 between false (0) and true (2). */
static unsigned write_condition(struct bytes *text, unsigned depth, unsigned *seed)
{
	static const char *const terms[][2] = { { "0", "streq(a,\"$SET\")" },
						{ "feature(QUIC)", "defined(OTHER)" },
						{ "7", "defined(SET)" } };
	unsigned any = 0;
	for (unsigned i = 0, alternatives = 1 + pick(seed, 2); i < alternatives; i++) {
		unsigned all = 2;
		for (unsigned k = 0, count = 1 + pick(seed, 2); k < count; k++) {
			const bool is_negated = pick(seed, 2) == 0;
			unsigned value = pick(seed, 3);
			if (i + k > 0)
				bytes_append_string(text, k == 0 ? " || " : " && ");
			bytes_append_string(text, is_negated ? "!" : "");
			if (depth > 0 && pick(seed, 3) == 0) {
				bytes_append_string(text, "(");
				value = write_condition(text, depth - 1, seed);
				bytes_append_string(text, ")");
			} else {
				bytes_append_string(text, terms[value][pick(seed, 2)]);
			}
			value = is_negated ? 2 - value : value;
			all = value < all ? value : all;
		}
		any = all > any ? all : any;
	}
	return any;
}

static void a_condition_is_true_false_or_unknown(UNUSED void **state)
{
	for (unsigned round = 1, seed = 2; round <= ROUNDS; round++) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		bytes_append_string(&text, "global\n setenv SET b\n presetenv SET a\n.if ");
		const unsigned value = write_condition(&text, 1, &seed);
		bytes_append_string(&text,
				    "\nbackend yes\n.else\nbackend no\n.endif\nbackend end\n");
		const struct haproxy_model *model = read_text(arena, arena_take(arena, &text));
		assert_int_equal(haproxy_model_find_backend(model, "yes") != NULL, value > 0);
		assert_int_equal(haproxy_model_find_backend(model, "no") != NULL, value < 2);
		for (size_t i = 0; i < model->proxy_count; i++)
			assert_int_equal(model->proxies[i].is_uncertain, value == 1 && i < 2);
		arena_free(arena);
	}
}

static void variables_cannot_outgrow_the_text(UNUSED void **state)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	bytes_append_string(&text, "global\n setenv A a\n");
	for (int i = 0; i < 100; i++)
		bytes_append_string(&text, " setenv A \"$A$A\"\n");
	bytes_append_string(&text, "backend b\n mode \"$A\"\n");
	assert_true(read_text(arena, arena_take(arena, &text))->proxies[0].is_uncertain);
	assert_true(arena_size(arena) < (size_t)16 << 20);
	arena_free(arena);
}

static void only_the_effective_check_reaches_the_diagnosis(UNUSED void **state)
{
	struct arena *arena = arena_new();
	size_t count;
	const struct network_proxy *proxies = listening_read(
		read_text(arena, "defaults\n option httpchk GET /primary\n"
				 "backend a\nbackend b\n option mysql-check\n"
				 "backend c\n default-server port 9200\n server s :1 send-proxy\n"),
		arena, &count);
	assert_int_equal(proxies[0].check, CHECK_BY_HTTP | CHECK_WANTS_PRIMARY);
	assert_int_equal(proxies[1].check, 0);
	assert_null(proxies[1].check_uri);
	assert_int_equal(proxies[2].check & CHECK_SENDS_PROXY, 0);
	arena_free(arena);
}

static void a_check_uri_has_no_header_or_body(UNUSED void **state)
{
	struct arena *arena = arena_new();
	size_t count;
	const struct network_proxy *proxies = listening_read(
		read_text(arena, "backend a\n http-check send hdr Token \"/c2Vj\" uri /ready\n"
				 "backend b\n http-check send body \"/c2Vj\"\n"
				 "backend c\n option httpchk GET /ready\\r\\nToken:c2Vj\n"),
		arena, &count);
	assert_string_equal(proxies[0].check_uri, "/ready");
	assert_null(proxies[1].check_uri);
	assert_string_equal(proxies[2].check_uri, "/ready");
	arena_free(arena);
}

static void an_endless_name_is_not_judged(UNUSED void **state)
{
	struct arena *arena = arena_new();
	const struct haproxy_model *model = read_text(
		arena, arena_printf(arena,
				    "backend a\nbackend %0999d\ndefaults\n default_backend %0999d\n"
				    "frontend b\n",
				    0, 0));
	assert_false(model->proxies[0].is_uncertain);
	assert_true(model->proxies[1].is_uncertain);
	assert_true(model->proxies[3].is_uncertain);
	arena_free(arena);
}

static void requests_are_logged_with_a_target_and_a_format(UNUSED void **state)
{
	struct arena *arena = arena_new();
	assert_true(listening_logs_requests(
		read_text(arena, "global\n log /dev/log local0\ndefaults\n option httplog")));
	assert_false(listening_logs_requests(read_text(arena, "global\n log /dev/log local0\n")));
	assert_false(listening_logs_requests(
		read_text(arena, "defaults\n log global\n option httplog\n")));
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_proxy_inherits_from_named_or_last_defaults),
		cmocka_unit_test(a_server_has_the_default_server_lines_before_it),
		cmocka_unit_test(files_are_one_text_and_the_last_line_counts),
		cmocka_unit_test(a_condition_is_true_false_or_unknown),
		cmocka_unit_test(variables_cannot_outgrow_the_text),
		cmocka_unit_test(only_the_effective_check_reaches_the_diagnosis),
		cmocka_unit_test(a_check_uri_has_no_header_or_body),
		cmocka_unit_test(an_endless_name_is_not_judged),
		cmocka_unit_test(requests_are_logged_with_a_target_and_a_format),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
