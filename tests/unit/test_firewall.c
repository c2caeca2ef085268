/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "model/network/firewall.h"
#include "support/test.h"

#define CHECK "INPUT ! -s 10.0.0.1/32 -p tcp -m tcp --dport 8008 -j REJECT --reject-with tcp-reset"
#define RANGE "ufw-user-output -p tcp -m multiport --dports 80,6000:7000 -j DROP"

/* In the format of iptables 1.8.9. */
static const char saved[] =
	"*filter\n"
	":INPUT ACCEPT [0:0]\n"
	"[1:40] -A INPUT -p tcp -m tcp ! --dport 22 -j DROP\n"
	"[0:0] -A INPUT -p tcp -m tcp --dport 23 -j DROP\n"
	"[1:40] -A INPUT -p udp -m udp --dport 24 -j DROP\n"
	"[1:40] -A INPUT -p tcp --dport 25 -m comment --comment \"\\\" -j DROP x\" -j ACCEPT\n"
	"[1:40] -A FORWARD -p tcp -m tcp --dport 26 -j DROP\n"
	"[1:40] -A INPUT -d 10.0.0.20/32 -p tcp -m tcp --dport 27 -j DROP\n"
	"[9:90] -A INPUT -s 10.0.0.0/24 -p tcp -m tcp --dport 28 -j ACCEPT\n"
	"[1:40] -A INPUT -p tcp -m tcp --dport 28 -j DROP\n"
	"[1:40] -A INPUT -d 10.0.0.0/24 -p tcp -m tcp --dport 81 -j DROP\n"
	"[1:40] -A INPUT -d fd00::2/128 -p tcp -m tcp --dport 82 -j DROP\n"
	"[1:60] -A " CHECK "\n"
	"[10:600] -A " RANGE "\n"
	"COMMIT\n";

static void only_a_rule_that_has_blocked_the_port_is_named(void **state)
{
	struct arena *arena = arena_new();
	assert_string_equal(firewall_find_rule(saved, FIREWALL_IN, "10.0.0.2:8008", arena), CHECK);
	assert_string_equal(firewall_find_rule(saved, FIREWALL_OUT, "10.0.0.2:6379", arena), RANGE);
	assert_null(firewall_find_rule(saved, FIREWALL_OUT, "10.0.0.2:8008", arena));
	assert_non_null(firewall_find_rule(saved, FIREWALL_IN, "10.0.0.20:27", arena));
	assert_non_null(firewall_find_rule(saved, FIREWALL_IN, "10.0.0.2:81", arena));
	assert_non_null(firewall_find_rule(saved, FIREWALL_IN, "[fd00:0::2]:82", arena));
	assert_null(firewall_find_rule(saved, FIREWALL_IN, "[fd00::3]:82", arena));
	for (int port = 22; port <= 80; port++)
		assert_null(firewall_find_rule(saved, FIREWALL_IN,
					       arena_printf(arena, "10.0.0.2:%d", port), arena));
	arena_free(arena);
}

static void damaged_output_yields_one_of_its_own_lines_or_none(void **state)
{
	static const char signs[] = " \"\\,:!\n";
	struct arena *arena = arena_new();
	unsigned seed = 83;
	size_t found = 0;
	for (int round = 0; round < 2000; round++) {
		char *text = arena_strdup(arena, saved);
		for (int i = 0; i < 4; i++) {
			const size_t at = (size_t)rand_r(&seed) % strlen(saved);
			text[at] = signs[(size_t)rand_r(&seed) % sizeof(signs)];
		}
		const char *rule = firewall_find_rule(text, FIREWALL_IN, "10.0.0.2:8008", arena);
		if (rule == NULL)
			continue;
		found++;
		assert_non_null(strstr(text, rule));
		assert_non_null(strstr(rule, "8008"));
		assert_null(strchr(rule, '\n'));
	}
	assert_true(found > 0);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_rule_that_has_blocked_the_port_is_named),
		cmocka_unit_test(damaged_output_yields_one_of_its_own_lines_or_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
