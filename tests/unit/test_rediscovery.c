/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/text.h"
#include "engine/rediscovery.h"
#include "support/test.h"

#define KNOWN(...) \
	.known = (struct rediscovery_source[]){ __VA_ARGS__ }, \
	.known_count = sizeof((struct rediscovery_source[]){ __VA_ARGS__ }) / \
		       sizeof(struct rediscovery_source)
#define FOUND(...) \
	.found = (struct haproxy_here[]){ __VA_ARGS__ }, \
	.found_count = \
		sizeof((struct haproxy_here[]){ __VA_ARGS__ }) / sizeof(struct haproxy_here)
#define SOCKET(path, conf) .spec = "unix:" path, .origin.file = (conf)
#define PAGE(conf)         .spec = "page", .origin.file = (conf)
#define FAILING            .is_failing = true
#define LISTENING          .is_listening = true

static void on_add(void *user, const struct haproxy_here *found)
{
	bytes_printf(user, "+%s", found->spec);
}

static void on_replace(void *user, size_t known, const struct haproxy_here *found)
{
	bytes_printf(user, "%zu=%s", known, found->spec);
}

static void on_retire(void *user, size_t known)
{
	bytes_printf(user, "-%zu", known);
}

static void assert_changes(const char *expected, const struct rediscovery *s)
{
	static const struct rediscovery_ops ops = { on_add, on_replace, on_retire };
	struct bytes changes = { 0 };
	rediscovery_run(s, &ops, &changes);
	assert_string_equal(text_or(changes.data, ""), expected);
	bytes_done(&changes);
}

#define EXPECT(changes, ...) assert_changes(changes, &(struct rediscovery){ __VA_ARGS__ })

static void a_moved_socket_is_replaced_once_it_is_loaded(UNUSED void **state)
{
	EXPECT("", KNOWN({ SOCKET("/a", "x") }), FOUND({ SOCKET("/b", "x") }));
	EXPECT("0=unix:/b", KNOWN({ SOCKET("/a", "x") }),
	       FOUND({ SOCKET("/b", "x"), LISTENING }, { SOCKET("/b", "x") }));
	EXPECT("1=unix:/c", KNOWN({ SOCKET("/a", "x"), FAILING }, { SOCKET("/b", "y"), FAILING }),
	       FOUND({ SOCKET("/c", "y") }));
}

static void a_page_and_a_socket_replace_each_other(UNUSED void **state)
{
	EXPECT("+page", FOUND({ PAGE("x") }, { PAGE("y") }));
	EXPECT("+unix:/a", FOUND({ PAGE("x") }, { SOCKET("/a", "y") }));
	EXPECT("", KNOWN({ PAGE("x") }), FOUND({ SOCKET("/a", "x") }));
	EXPECT("0=unix:/a", KNOWN({ PAGE("x") }), FOUND({ SOCKET("/a", "y"), LISTENING }));
	EXPECT("0=page", KNOWN({ SOCKET("/a", "y"), FAILING }),
	       FOUND({ PAGE("x") }, { PAGE("y") }));
}

static void a_stopped_haproxy_stays_until_its_configuration_is_gone(UNUSED void **state)
{
	EXPECT("", KNOWN({ SOCKET("/a", "x"), FAILING }), FOUND({ PAGE("y") }));
	EXPECT("", KNOWN({ SOCKET("/a", "x"), .origin.is_apart = true, FAILING,
			   .is_file_removed = true }));
	EXPECT("-0", KNOWN({ SOCKET("/a", "x"), FAILING, .is_file_removed = true }));
	EXPECT("", KNOWN({ SOCKET("/a", "x"), FAILING, .is_file_removed = true }),
	       .keeps_one = true);
}

static void an_unused_file_gives_way_to_an_haproxy_that_starts(UNUSED void **state)
{
	EXPECT("0=unix:/b", KNOWN({ SOCKET("/a", "x"), .origin.is_unused = true }),
	       FOUND({ SOCKET("/b", "y"), LISTENING }));
	EXPECT("+unix:/b", KNOWN({ SOCKET("/a", "x") }), FOUND({ SOCKET("/b", "y"), LISTENING }));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_moved_socket_is_replaced_once_it_is_loaded),
		cmocka_unit_test(a_page_and_a_socket_replace_each_other),
		cmocka_unit_test(a_stopped_haproxy_stays_until_its_configuration_is_gone),
		cmocka_unit_test(an_unused_file_gives_way_to_an_haproxy_that_starts),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
