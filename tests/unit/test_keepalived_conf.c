/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The effective configuration of keepalived, and whether a failed check moves the VIP. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/network/election.h"
#include "model/network/keepalived.h"
#include "model/network/network.h"
#include "support/test.h"

static struct arena *arena;

/* ";" ends a line. */
static char *lines_of(const char *text)
{
	char *lines = arena_strdup(arena, text);
	for (char *s = lines; (s = strchr(s, ';')) != NULL;)
		*s = '\n';
	return lines;
}

/* Every include is the text in `user`. */
static bool find_one(void *user, const char *pattern, struct vec *files)
{
	VEC_ADD(files, struct keepalived_file, pattern, user);
	return true;
}

static struct keepalived_conf conf_of(const char *text, const char *included)
{
	const struct keepalived_input input = {
		.file = { "/etc/keepalived/keepalived.conf", lines_of(text) },
		.id = "oak",
		.find = included == NULL ? NULL : find_one,
		.user = included == NULL ? NULL : lines_of(included),
	};
	return keepalived_read_conf(&input, arena);
}

static const struct vrrp_instance *instance_of(const char *own, const char *below)
{
	return conf_of(arena_printf(arena,
				    "vrrp_script s { script /bin/true };track_file f { file /f };"
				    "vrrp_instance v {;%s;};%s",
				    own, below),
		       NULL)
		.instances;
}

#define S(weight)   ";track_script { s " weight " }"
#define GROUP(more) "vrrp_instance w {" more "};vrrp_sync_group g { group { v w }"

/* Each row with a known outcome was played with keepalived 2.2.7. */
static void a_failed_check_on_the_first_host(void **state)
{
	static const struct {
		const char *first, *second, *below;
		enum election_outcome outcome;
	} rows[] = {
		{ "priority 150" S(""), "", "", ELECTION_MOVES_VIP },
		{ "priority 110" S("weight -10"), S("weight -10"), "", ELECTION_OUTRANKED },
		{ "priority 101" S("weight 2"), S("weight 2"), "", ELECTION_MOVES_VIP },
		{ "priority 150" S("weight 2"), S("weight 2"), "", ELECTION_OUTRANKED },
		{ "priority 101" S("weight 20"), "", "", ELECTION_OUTRANKED },
		{ "priority 254" S("weight 20"), "priority 250" S("weight 20"), "",
		  ELECTION_OUTRANKED },
		{ "priority 101;nopreempt" S("weight -20"), "", "", ELECTION_MOVES_VIP },
		{ "priority 101" S("weight -20"), "nopreempt", "", ELECTION_NOPREEMPT },
		{ "priority 101" S("weight -20"), "state MASTER;priority 100;nopreempt",
		  "global_defs { vrrp_strict }", ELECTION_NOPREEMPT },
		{ "priority 255" S(""), "", "", ELECTION_MOVES_VIP },
		{ "priority 255" S("weight -200"), "", "", ELECTION_UNTRACKED },
		{ "priority 101" S("weight -20"), "", GROUP("") "}", ELECTION_UNTRACKED },
		{ "priority 101", "", GROUP("") S("weight -20") "}", ELECTION_MOVES_VIP },
		{ "priority 150", "", GROUP(S("")) "}", ELECTION_MOVES_VIP },
		{ "priority 101" S("weight -20"), "",
		  GROUP(S("weight -20")) ";sync_group_tracking_weight }", ELECTION_MOVES_VIP },
		{ "priority 101" S("weight -20"), "", GROUP("") ";sync_group_tracking_weight }",
		  ELECTION_UNTRACKED },
		{ "priority 150;track_file { f weight 0 }", "", "", ELECTION_MOVES_VIP },
		{ "priority 150;track_file { f }", "", GROUP("") "}", ELECTION_MOVES_VIP },
		{ "priority 130" S("weight -20;s weight -20"), "", "", ELECTION_OUTRANKED },
		{ "priority 150", "", "vrrp_instance v {" S("") "}", ELECTION_UNTRACKED },
		{ "priority 150;track_file { f }", "", "", ELECTION_UNKNOWN },
		{ "priority 150", "", "include more.conf", ELECTION_UNKNOWN },
		{ "priority 150" S("weight -2"), "priority {{ p }}", "", ELECTION_UNKNOWN },
	};
	const struct network_host hosts[2] = { { .name = "oak" }, { .name = "pine" } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct network_member members[] = {
			{ .host = &hosts[0], .vrrp = instance_of(rows[i].first, rows[i].below) },
			{ .host = &hosts[1], .vrrp = instance_of(rows[i].second, rows[i].below) },
		};
		const struct network_vip vip = { .members = members, .member_count = 2 };
		if (election_judge(&vip, members).outcome != rows[i].outcome)
			fail_msg("row %zu: %d", i, (int)election_judge(&vip, members).outcome);
	}
}

static void defaults_and_overrides(void **state)
{
	assert_int_equal(instance_of("state MASTER", "")->priority, 255);
	assert_int_equal(instance_of("priority 150;priority 50", "")->priority, 50);
	assert_false(instance_of("nopreempt;preempt", "")->nopreempt);
	assert_int_equal(instance_of(S("weight -20 reverse"), "")->best_priority, 120);
	assert_int_equal(instance_of("track_process { s }", "")->ignoring, IGNORING_UNDEFINED);
	assert_int_equal(
		instance_of("version 3;authentication { auth_pass a }", "")->password_digest, -1);
	assert_null(instance_of("", "virtual_server 192.0.2.1 80 {;include servers;}")->unresolved);
}

static void a_parameter_is_expanded_where_it_is_used(void **state)
{
	const struct keepalived_conf conf =
		conf_of("$I= \\;vrrp_instance v$N { \\;@oak priority ${P${N}} \\;};"
			"$P1=11;$P2=12 # low;$N=1;$I;$N=2;$I",
			NULL);
	assert_int_equal(conf.count, 2);
	assert_int_equal(conf.instances[0].priority, 11);
	assert_int_equal(conf.instances[1].priority, 12);
	assert_null(conf.unresolved);
}

static void endless_expansions_are_unresolved(void **state)
{
	assert_string_equal(conf_of("$A=$A $A $A $A;$A", NULL).unresolved, "$A");
	assert_string_equal(conf_of("include a", "include a;include a").unresolved, "include a");
}

/* The short parameters are nested, so the long line would be copied for each of them. */
static void the_copies_of_a_line_count_toward_the_limit(void **state)
{
	const char *text = arena_printf(arena, "$A=$B;$B=$C;$C=$D;$D=end;%0*d $A", 3 << 20, 0);
	assert_non_null(strstr(conf_of(text, NULL).lines.text, "0 $D\n"));
}

static void a_damaged_password_is_not_named(void **state)
{
	assert_string_equal(instance_of("authentication {;auth_pass;$ecret;}", "")->unresolved,
			    "authentication");
	assert_string_equal(instance_of("authentication {;auth_pass a{$ecret;}", "")->unresolved,
			    "authentication");
}

static const char *document_of(const struct keepalived_conf *conf)
{
	struct bytes out = { 0 };
	facts_write(&(struct network_facts){ .instances = conf->instances,
					     .instance_count = conf->count },
		    &out);
	return arena_take(arena, &out);
}

static const char *respell(const char *line, unsigned *random)
{
	switch (rand_r(random) % 6) {
	case 0: return arena_printf(arena, "@oak %s;@pine priority 7;", line);
	case 1: return arena_printf(arena, "@^pine %s;@^oak include none;", line);
	case 2: return arena_printf(arena, "$A=$B;$B=%s;${A};", line);
	case 3: return arena_printf(arena, "\t%s ! } $X {{ \r;", line);
	case 4: return arena_printf(arena, "$M=\\;%s;$M;", line);
	default: return arena_printf(arena, "%s;", line);
	}
}

/* Any run of lines can move to an include, and any line to a parameter or a condition. */
static void the_spelling_does_not_change_the_result(void **state)
{
	static const char plain[] =
		"global_defs {;vrrp_strict;};vrrp_script s {;script \"/bin/a #1\";weight 5;};"
		"vrrp_instance v {;priority 120;nopreempt;virtual_ipaddress {;192.0.2.1;};"
		"track_script {;s;};};vrrp_instance w {;track_script {;t;};};"
		"vrrp_sync_group g {;group {;v;};sync_group_tracking_weight;}";
	const struct keepalived_conf expected = conf_of(plain, NULL);
	assert_int_equal(expected.instances->best_priority, 125);
	for (unsigned seed = 1; seed <= 300; seed++) {
		unsigned random = seed;
		struct bytes parts[2] = { { 0 }, { 0 } };
		const int from = rand_r(&random) % 25;
		const int to = from + rand_r(&random) % 10;
		char *rest = arena_strdup(arena, plain);
		for (int i = 0; rest != NULL; i++) {
			if (i == from)
				bytes_append_string(&parts[0], respell("include part", &random));
			bytes_append_string(&parts[i >= from && i <= to],
					    respell(strsep(&rest, ";"), &random));
		}
		const char *text = arena_take(arena, &parts[0]);
		const struct keepalived_conf conf = conf_of(text, arena_take(arena, &parts[1]));
		if (strcmp(document_of(&conf), document_of(&expected)) != 0)
			fail_msg("seed %u: %s", seed, document_of(&conf));
		assert_non_null(conf_of(text, NULL).unresolved);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_failed_check_on_the_first_host),
		cmocka_unit_test(defaults_and_overrides),
		cmocka_unit_test(a_parameter_is_expanded_where_it_is_used),
		cmocka_unit_test(endless_expansions_are_unresolved),
		cmocka_unit_test(the_copies_of_a_line_count_toward_the_limit),
		cmocka_unit_test(a_damaged_password_is_not_named),
		cmocka_unit_test(the_spelling_does_not_change_the_result),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
