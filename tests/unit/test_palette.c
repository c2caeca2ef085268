/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What can be typed behind ":". */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "actions/commands/command.h"
#include "actions/jobs/job.h"
#include "actions/jobs/suggest.h"
#include "base/attr.h"
#include "console/actor.h"
#include "console/palette_line.h"
#include "support/built.h"
#include "support/remedies.h"
#include "support/shown.h"
#include "support/test.h"
#include "ui/keymap.h"

static void views_and_keys_are_known_by_name(void **state)
{
	struct shown *f = *state;
	shown_run(f, "nodes");
	assert_true(shown_has(f, 4, "PACEMAKER"));
	assert_true(shown_has(f, LINE_LAST, "quit"));
	shown_run(f, "view corosync");
	assert_true(shown_has(f, 4, "quorum"));
	shown_run(f, "only-wrong");
	assert_true(shown_has(f, LINE_ANY, "problems only"));
	assert_int_equal(shown_run(f, "quit"), SCREEN_QUIT);
	assert_int_equal(shown_run(f, "pause"), SCREEN_PAUSE);
	assert_int_equal(shown_run(f, "theme mono"), SCREEN_THEME);
	assert_string_equal(screen_wanted_theme(f->screen), "mono");
}

static void tables_are_sorted_and_filtered(void **state)
{
	struct shown *f = *state;
	shown_run(f, "resources");
	shown_type_line(f, "filter ^stonith:"); /* the agent's column has its type alone */
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_ANY, "fence-ctl1"));
	assert_false(shown_has(f, LINE_ANY, "galera-clone"));
	shown_run(f, "filter !galera");
	assert_true(shown_has(f, LINE_ANY, "/!galera"));
	assert_false(shown_has(f, LINE_ANY, "galera-clone"));
	shown_run(f, "filter");
	assert_true(shown_has(f, LINE_ANY, "galera-clone"));
	shown_run(f, "sort State down");
	assert_true(shown_has(f, 4, "STATE↓"));
	shown_run(f, "sort");
	assert_false(shown_has(f, 4, "STATE↓"));
}

static void columns_are_chosen(void **state)
{
	struct shown *f = *state;
	shown_run(f, "nodes");
	assert_true(shown_has(f, 4, "FLAGS"));
	shown_type_line(f, "columns state serv");
	shown_press(f, "Tab");
	shown_press(f, "Enter");
	assert_true(shown_has(f, 4, "NODE")); /* always */
	assert_true(shown_has(f, 4, "SERVERS"));
	assert_false(shown_has(f, 4, "FLAGS"));
	shown_run(f, "columns trunk");
	assert_true(shown_has(f, LINE_ANY, "Nodes has no column \"trunk\""));
	shown_press(f, "Esc");
	shown_run(f, "columns");
	assert_true(shown_has(f, 4, "FLAGS"));
}

static void things_open_their_details(void **state)
{
	struct shown *f = *state;
	shown_run(f, "ctl2");
	assert_true(shown_has(f, LINE_ANY, "node ctl2"));
	shown_run(f, "details galera-clone");
	assert_true(shown_has(f, LINE_ANY, "resource galera-clone"));
	shown_type_line(f, "details galera"); /* the name of a member, which commands accept, too */
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_ANY, "Resources › galera-clone › galera"));
	shown_type_line(f, "details galera:1"); /* an instance, as logs name it */
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_ANY, "Resources › galera-clone › galera"));
	shown_run(f, "details CTL2");
	assert_true(shown_has(f, LINE_ANY, "node ctl2"));
	shown_run(f, "mysql/ctl1");
	assert_true(shown_has(f, LINE_ANY, "HAProxy › mysql › ctl1"));
}

static void tab_walks_through_what_answers(void **state)
{
	struct shown *f = *state;
	shown_type_line(f, "gale");
	assert_true(shown_has(f, LINE_ANY, "galera-clone"));
	assert_true(shown_has(f, LINE_LAST, ":gale"));
	shown_press(f, "Tab");
	assert_true(shown_has(f, LINE_LAST, ":galera-clone"));
	shown_press(f, "Tab");
	assert_false(shown_has(f, LINE_LAST, ":galera-clone "));
	shown_press(f, "Shift-Tab");
	shown_press(f, "Shift-Tab");
	assert_true(shown_has(f, LINE_LAST, ":gale"));
	assert_false(shown_has(f, LINE_LAST, ":galera"));
	shown_press(f, "Esc");
	/* Arguments are completed by what the command wants. */
	shown_type_line(f, "sort ");
	shown_press(f, "Esc");
	shown_press(f, "2");
	shown_type_line(f, "sort sta");
	shown_press(f, "Tab");
	assert_true(shown_has(f, LINE_LAST, ":sort state"));
	shown_press(f, "Esc");
	/* What answers alone is meant. */
	shown_run(f, "coros");
	assert_true(shown_has(f, 4, "quorum"));
}

static void what_is_wrong_is_said_and_can_be_mended(void **state)
{
	static const struct {
		const char *line;
		const char *error;
	} cases[] = {
		{ "resorces", "did you mean resources?" },
		{ "zzz", "\"zzz\" is not a command, view or name" },
		{ "unban", "\"unban\" is not a command, view or name; did you mean clear?" },
		{ "unban web", "takes no arguments or does not exist; did you mean clear?" },
		{ "zzz yyy", "\"zzz\" takes no arguments or does not exist" },
		{ "filter a(", "is not a regular expression" },
		{ "sort trunk", "Nodes has no column \"trunk\"" },
		{ "sort name sideways", "unknown order \"sideways\"" },
		{ "view moon", "no view \"moon\"" },
		{ "view nodes now", "view: unexpected argument \"now\"" },
		{ "theme zzz", "zzz" },
		{ "search x", "this view has no text" },
		{ "cluster x", "cluster \"x\" not found" },
		{ "details x", "node, resource or server \"x\" not found" },
	};
	struct shown *f = *state;
	shown_press(f, "2");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		shown_run(f, cases[i].line);
		if (!shown_has(f, LINE_ANY, cases[i].error))
			fail_msg("%s: %s is not said", cases[i].line, cases[i].error);
		/* The line is still there. */
		assert_true(shown_has(f, LINE_LAST, cases[i].line));
		shown_press(f, "Esc");
	}
	shown_type_line(f, "filter x");
	shown_press(f, "Esc");
	shown_press(f, "?");
	shown_run(f, "filter x");
	assert_true(shown_has(f, LINE_ANY, "this view has no table"));
}

static void arrows_walk_through_what_answers(void **state)
{
	struct shown *f = *state;
	shown_type_line(f, "them");
	shown_press(f, "Backspace");
	shown_press(f, "Down");
	assert_true(shown_has(f, LINE_LAST, ":theme "));
	shown_press(f, "Up");
	assert_true(shown_has(f, LINE_LAST, ":the "));
	shown_press(f, "Down");
	assert_int_equal(shown_press(f, "Enter"), SCREEN_NEXT_THEME);
	/* One that wants more words is gone on with. */
	shown_type_line(f, "detai");
	shown_press(f, "Down");
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_ANY, "specify a node, a resource or BACKEND"));
	shown_type(f, "ctl2");
	shown_press(f, "Enter");
	assert_true(shown_has(f, 1, "node ctl2"));
}

static void q_leaves_as_in_other_programs(void **state)
{
	struct shown *f = *state;
	assert_int_equal(shown_run(f, "q"), SCREEN_QUIT);
	assert_int_equal(shown_run(f, "quit"), SCREEN_QUIT);
}

static void lines_come_back(void **state)
{
	struct shown *f = *state;
	shown_run(f, "nodes");
	shown_type_line(f, "");
	shown_press(f, "Up");
	assert_true(shown_has(f, LINE_LAST, ":nodes"));
	shown_press(f, "Down");
	assert_false(shown_has(f, LINE_LAST, ":nodes"));
}

static int asked; /* only its address counts */
static size_t asked_count;

static bool standby(void *user, struct screen *screen, const struct world *world, size_t count,
		    const char *const *arguments, struct error *err)
{
	(void)world;
	assert_ptr_equal(user, &asked);
	if (count == 0)
		return error_set(err, "which node?");
	screen_message(screen, "standby of %s", arguments[0]);
	return true;
}

static void act(void *user, struct screen *screen, const struct world *world, enum binding binding,
		const struct subject *subjects, size_t count)
{
	(void)world;
	assert_ptr_equal(user, &asked);
	asked_count = count;
	screen_message(screen, "%s %s", binding_row(binding)->name,
		       count > 0 ? subjects[count - 1].key : "-");
}

static bool tell_under_way(void *user, char *out, size_t size)
{
	assert_ptr_equal(user, &asked);
	snprintf(out, size, "evacuate ctl2 14/16 (a to view)");
	return asked_count == 2;
}

static const struct palette_verb verbs[] = {
	{ .name = "standby",
	  .arguments = { PALETTE_NODE },
	  .help = "Puts a node in standby",
	  .run = standby },
};
static const struct actor actor = {
	.act = act, .under_way = tell_under_way, .verbs = verbs, .verb_count = 1, .user = &asked
};

static void an_actors_words_and_keys_join(void **state)
{
	struct shown *f = *state;
	shown_press(f, "2");
	shown_press(f, "g");
	shown_press(f, "a");
	assert_true(shown_has(f, LINE_LAST, "a does nothing here"));
	screen_set_actor(f->screen, &actor);
	shown_type_line(f, "stan");
	shown_press(f, "Tab");
	assert_true(shown_has(f, LINE_LAST, ":standby"));
	shown_type(f, " ctl");
	shown_press(f, "Tab");
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_LAST, "standby of ctl1"));
	shown_run(f, "standby");
	assert_true(shown_has(f, LINE_ANY, "which node?"));
	shown_press(f, "Esc");

	shown_press(f, "a");
	assert_true(shown_has(f, LINE_LAST, "menu ctl1"));
	assert_int_equal(asked_count, 1);
	shown_press(f, "Space");
	shown_press(f, "Space");
	shown_press(f, "g");
	shown_press(f, "w");
	assert_true(shown_has(f, LINE_LAST, "what-if ctl2"));
	assert_int_equal(asked_count, 2);

	/* What is under way is seen wherever one is, and however small the terminal is. */
	for (const char *view = "1234567?"; *view != '\0'; view++) {
		shown_type(f, (const char[]){ *view, '\0' });
		assert_true(shown_has(f, 38, "evacuate ctl2 14/16 (a to view)"));
	}
	screen_resize(f->screen, 40, 10);
	assert_true(shown_has(f, 8, "evacuate ctl2 14/16"));
}

static bool may_try(void *user, const struct world *world, enum binding binding,
		    const struct subject *selected)
{
	(void)user;
	(void)world;
	assert_string_equal(selected->key, "ctl1");
	return binding == BINDING_WHAT_IF;
}

static void what_may_not_be_done_is_not_offered(void **state)
{
	struct shown *f = *state;
	const struct actor trying = { .act = act, .may = may_try, .user = &asked };
	screen_set_actor(f->screen, &trying);
	shown_press(f, "2");
	shown_press(f, "g");
	assert_false(shown_has(f, LINE_LAST, "actions"));
	assert_false(shown_has(f, LINE_LAST, "undo"));
	assert_true(shown_has(f, LINE_LAST, "what if"));
}

/* Enter runs the command of the first line. A node with the name of a command is listed after it, as "details ctl1". */
static void enter_runs_the_first_that_answers(void **state)
{
	struct shown *f = *state;
	shown_run(f, "nod");
	assert_string_equal(shown_rows(f), "ctl1|ctl2|ctl3");
	shown_run(f, "galera-cl");
	assert_true(shown_has(f, LINE_ANY, "Resources › galera-clone"));
	static const struct palette_verb named[] = { { .name = "ctl1", .help = "a command" } };
	const struct actor own = { .verbs = named, .verb_count = 1 };
	screen_set_actor(f->screen, &own);
	shown_type_line(f, "ctl1");
	assert_true(shown_has(f, LINE_ANY, " ctl1   "));
	assert_true(shown_has(f, LINE_ANY, " details ctl1   "));
	screen_set_actor(f->screen, NULL);
}

static void the_first_match_takes_the_arguments(void **state)
{
	struct shown *f = *state;
	screen_set_actor(f->screen, &actor);
	shown_type_line(f, "stand ctl2");
	assert_true(shown_has(f, LINE_LAST, ":standby ctl2"));
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_LAST, "standby of ctl2"));
	/* The first word is typed last. */
	shown_type_line(f, " ctl1");
	shown_press(f, "Home");
	shown_type(f, "stand");
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_LAST, "standby of ctl1"));
	/* Letters that are only scattered over a name do not choose a command. */
	shown_run(f, "stby ctl1");
	assert_true(shown_has(f, LINE_ANY, "\"stby\" takes no arguments"));
	shown_press(f, "Esc");
	screen_set_actor(f->screen, NULL);
}

static bool echo(void *name, struct screen *screen, const struct world *world, size_t count,
		 const char *const *arguments, struct error *err)
{
	(void)world;
	(void)err;
	screen_message(screen, "ran %s(%s,%s)", *(const char **)name, count > 0 ? arguments[0] : "",
		       count > 1 ? arguments[1] : "");
	return true;
}

/* An actor with every command, each of which only reports its words. */
static void set_echo(struct shown *f)
{
	static struct palette_verb all[100];
	static const char *names[ARRAY_SIZE(all)];
	static struct job jobs[] = {
		{ .name = "rotate-keys", .help = "", .targets = JOB_ON_NODE }
	};
	static struct actor echoing = { .verbs = all, .jobs = jobs, .job_count = 1 };
	echoing.verb_count = command_count() + 1;
	assert_true(echoing.verb_count <= ARRAY_SIZE(all));
	for (size_t i = 0; i < echoing.verb_count; i++) {
		const bool is_job = i == command_count();
		names[i] = is_job ? "job" : command_at(i)->name;
		all[i] = (struct palette_verb){ .name = names[i],
						.arguments = { is_job ? PALETTE_TEXT
								      : PALETTE_ENTITY },
						.repeats = !is_job,
						.help = "",
						.run = echo,
						.user = &names[i] };
	}
	screen_set_actor(f->screen, &echoing);
}

static void an_operators_words_lead_to_the_command(void **state)
{
	static const char *const cases[][2] = {
		{ "failover galera-clone ctl2", "ran move(galera-clone,ctl2)" },
		{ "ctl2 galera-clone switchover", "ran move(galera-clone,ctl2)" },
		{ "take out ctl2", "ran standby(ctl2,)" },
		{ "take ctl2 out of standby", "ran unstandby(ctl2,)" },
		{ "take out mysql/ctl1", "ran server-drain(mysql/ctl1,)" },
		{ "maint mysql/ctl1", "ran server-maint(mysql/ctl1,)" },
		{ "drain node ctl1", "ran evacuate(ctl1,)" },
		{ "mysql/ctl1 weight 50", "ran server-weight(mysql/ctl1,50)" },
		{ "pcs resource disable galera-clone", "ran stop(galera-clone,)" },
		{ "node unmaintenance ctl1", "ran node-maintenance(off,ctl1)" },
		{ "maintenance off", "ran maintenance-mode(off,)" },
		{ "end maintenance ctl1", "ran node-maintenance(off,ctl1)" },
		{ "enable maintenance ctl1", "ran node-maintenance(on,ctl1)" },
		{ "remove standby ctl1", "ran unstandby(ctl1,)" },
		{ "drain ctl1 in mysql", "ran server-drain(mysql/ctl1,)" },
		{ "can i reboot ctl2", ":job ok-to-stop ctl2" },
		{ "cancel drain ctl1", "ran restore(ctl1,)" },
		{ "undrain mysql/ctl1", "ran server-ready(mysql/ctl1,)" },
		{ "rollback", ":undo" },
		/* A guess starts no job and fences nothing: it only fills in the line. */
		{ "ctl2 reboot", ":job patch ctl2" },
		{ "rotate ctl2", ":job rotate-keys ctl2" },
		{ "stonith ctl2", ":fence ctl2" },
		{ "timeout", ":set-operation " },
		/* What was typed is never replaced, and a word that fits nothing is not dropped. */
		{ "stop ctl2", "ran stop(ctl2,)" },
		{ "failover galera-clone zzz", ":failover galera-clone zzz" },
	};
	struct shown *f = *state;
	set_echo(f);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		shown_run(f, cases[i][0]);
		if (!shown_has(f, LINE_LAST, cases[i][1]))
			fail_msg("%s does not lead to %s", cases[i][0], cases[i][1]);
		shown_press(f, "Esc");
	}
	shown_type_line(f, "stop ctl2");
	assert_true(shown_has(f, LINE_ANY, " pacemaker-stop ctl2 "));
	shown_press(f, "Esc");
	shown_type_line(f, "ctl2 ");
	assert_true(shown_has(f, LINE_ANY, " standby ctl2 "));
	shown_press(f, "Enter");
	assert_true(shown_has(f, 1, "node ctl2"));
	screen_set_actor(f->screen, NULL);
}

static void a_command_line_is_pointed_to_the_right_one(void **state)
{
	struct error err;
	(void)state;
	assert_true(suggest_instead("job", (const char *[]){ "evacuate", "n1", "--yes" }, 3, &err));
	assert_string_equal(err.text,
			    "unknown job 'evacuate'; did you mean holter do evacuate n1?");
	assert_true(suggest_instead("command", (const char *[]){ "reboot", "n1" }, 2, &err));
	assert_non_null(strstr(err.text, "did you mean holter job patch n1, "));
	assert_false(suggest_instead("command", (const char *[]){ "stat" }, 1, &err));
}

#define NODE1 "ams-lb01.example.com"

static struct built show_addresses(struct shown *f, const char *address)
{
	struct builder *b = builder_members(NODE1, "ams-lb02.example.com", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "proxy", "systemd:squid"),
		    PCMK_ROLE_STARTED, NODE1);
	builder_corosync_node(b, 1, NODE1, "198.51.100.7");
	builder_haproxy(b, "lb");
	builder_row(b, HAP_LISTENER, "shop", "sock-1", "OPEN")->texts[HAP_ADDR] = "203.0.113.5:443";
	builder_row(b, HAP_SERVER, "shop", "app1", "UP")->texts[HAP_ADDR] = address;
	builder_row(b, HAP_SERVER, "shop", "app2", "UP")->texts[HAP_ADDR] = "192.0.2.2:18080";
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	f->w.wc = built.wc;
	return built;
}

static void addresses_ports_and_units_lead_to_their_pages(void **state)
{
	static const char *const cases[][3] = {
		{ "198.51.100.7", "node · ring address 198.51.100.7", "Nodes › " NODE1 },
		{ "lb01", "node", "Nodes › " NODE1 },
		{ "8080", "server · port 8080", "shop › app1" },
		{ "192.0.2.2", "server · address 192.0.2.2:18080", "shop › app2" },
		{ "443", "service · port 443", "Services › shop" },
		{ "https://u:p@203.0.113.5/cart?x", "service · bind 203.0.113.5:443",
		  "Services › shop" },
		{ "www.example.com:443", "service · port 443", "Services › shop" },
		{ "port 8080", "server · port 8080", "shop › app1" },
		{ "where is proxy", "resource", "Resources › proxy" },
		{ "squid.service", "resource · unit squid.service", "Resources › proxy" },
	};
	struct shown *f = *state;
	struct built built = show_addresses(f, "192.0.2.1:8080");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		shown_press(f, "1");
		shown_type_line(f, cases[i][0]);
		const bool has_reason = shown_has(f, LINE_ANY, cases[i][1]);
		shown_press(f, "Enter");
		if (!has_reason || !shown_has(f, LINE_ANY, cases[i][2]))
			fail_msg("%s: no \"%s\" or \"%s\"", cases[i][0], cases[i][1], cases[i][2]);
	}
	/* Neither is a beginning of the port enough, nor that of an argument's address. */
	shown_run(f, "www.example.com:44");
	assert_true(shown_has(f, LINE_ANY, "is not a command, view or name"));
	shown_press(f, "Esc");
	shown_run(f, "details 192.0.2.2:180");
	assert_true(shown_has(f, LINE_LAST, ":details shop/app2"));
	shown_press(f, "Esc");
	shown_run(f, "9999");
	assert_true(shown_has(f, LINE_ANY, "\"9999\" is not a command, view or name"));
	built_done(&built);
}

static void a_filter_finds_the_same_terms_and_says_which(void **state)
{
	struct shown *f = *state;
	struct built built = show_addresses(f, "192.0.2.1:8080");
	shown_press(f, "4");
	shown_run(f, "filter 192.0.2.1");
	assert_string_equal(shown_rows(f), "shop|app1");
	assert_true(shown_has(f, LINE_ANY, "matches address 192.0.2.1:8080"));
	shown_run(f, "filter !192.0.2.1");
	assert_string_equal(shown_rows(f), "shop|app1|app2");
	shown_run(f, "filter app2");
	assert_false(shown_has(f, LINE_ANY, "matches"));
	shown_press(f, "2");
	shown_run(f, "filter ams-lb01");
	assert_true(shown_has(f, LINE_ANY, "matches name " NODE1));
	built_done(&built);
}

static void a_vip_leads_to_the_service_behind_a_wildcard(void **state)
{
	static const char *const cases[][2] = {
		{ "192.0.2.100", "service · VIP 192.0.2.100" },
		{ "192.0.2.100:80", "service · VIP 192.0.2.100:80" },
		{ "http://192.0.2.100/", "service · VIP 192.0.2.100:80" },
	};
	struct shown *f = *state;
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
	builder_row(b, HAP_SERVER, "shop", "a", "UP");
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	struct built built = built_new(b);
	remedies_add_network(
		built.snapshot, "network:lb1",
		"host\tlb1\trunning\trunning\t\t\nproxy\tshop\t\t\t0\t-1\nbind\t*\t80\n"
		"address\t192.0.2.100\nvrrp\tshop\teth0\t51\t100\t1000\t7\t1\t0\t0\n"
		"vip\t192.0.2.100\n");
	built_join_anew(&built);
	built_judge(&built);
	f->w.wc = built.wc;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		shown_press(f, "1");
		shown_type_line(f, cases[i][0]);
		const bool has_reason = shown_has(f, LINE_ANY, cases[i][1]);
		shown_press(f, "Enter");
		if (!has_reason || !shown_has(f, LINE_ANY, "Services › shop"))
			fail_msg("%s does not lead to shop by \"%s\"", cases[i][0], cases[i][1]);
	}
	shown_run(f, "192.0.2.100:81");
	assert_true(shown_has(f, LINE_ANY, "is not a command, view or name"));
	built_done(&built);
}

static void a_poll_does_not_change_the_list(void **state)
{
	struct shown *f = *state;
	struct built before = show_addresses(f, "192.0.2.1:28080");
	shown_type_line(f, "8080");
	assert_true(shown_has(f, LINE_ANY, "port 28080"));
	struct built after = show_addresses(f, "192.0.2.1:80");
	assert_true(shown_has(f, LINE_ANY, " shop/app1 "));
	shown_press(f, "Backspace");
	assert_false(shown_has(f, LINE_ANY, " shop/app1 "));
	built_done(&before);
	built_done(&after);
}

static void amounts_sort_with_the_largest_first(void **state)
{
	struct shown *f = *state;
	shown_press(f, "3");
	assert_true(shown_has(f, LINE_ANY, "config order"));
	shown_press(f, "s");
	assert_false(shown_has(f, LINE_ANY, "config order"));
	shown_press(f, "4");
	shown_run(f, "sort sessions");
	assert_true(shown_has(f, LINE_ANY, "SESSIONS↓"));
	shown_run(f, "sort sessions up");
	assert_true(shown_has(f, LINE_ANY, "SESSIONS↑"));
	shown_run(f, "columns status");
	assert_true(shown_has(f, LINE_ANY, "by SESSIONS↑"));
	shown_run(f, "sort name");
	assert_true(shown_has(f, LINE_ANY, "BACKEND↑"));
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	setenv("TZ", "UTC", 1);
	tzset();
	static const struct CMUnitTest tests[] = {
#define CASE(name) cmocka_unit_test_setup_teardown(name, shown_set_up, shown_tear_down)
		CASE(views_and_keys_are_known_by_name),
		CASE(tables_are_sorted_and_filtered),
		CASE(columns_are_chosen),
		CASE(things_open_their_details),
		CASE(tab_walks_through_what_answers),
		CASE(what_is_wrong_is_said_and_can_be_mended),
		CASE(arrows_walk_through_what_answers),
		CASE(q_leaves_as_in_other_programs),
		CASE(enter_runs_the_first_that_answers),
		CASE(the_first_match_takes_the_arguments),
		CASE(an_operators_words_lead_to_the_command),
		CASE(a_command_line_is_pointed_to_the_right_one),
		CASE(addresses_ports_and_units_lead_to_their_pages),
		CASE(a_filter_finds_the_same_terms_and_says_which),
		CASE(a_vip_leads_to_the_service_behind_a_wildcard),
		CASE(a_poll_does_not_change_the_list),
		CASE(amounts_sort_with_the_largest_first),
		CASE(lines_come_back),
		CASE(an_actors_words_and_keys_join),
		CASE(what_may_not_be_done_is_not_offered),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
