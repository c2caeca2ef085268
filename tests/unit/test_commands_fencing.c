/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands about a node that is off, or is to be. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/request.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/io/request.h"
#include "collectors/source.h"
#include "model/tri.h"
#include "support/plan.h"
#include "support/test.h"

/* A node that somebody still sees alive is not said to be off: what it runs would be started twice. */
static void only_the_dead_are_confirmed(void **state)
{
	static const struct planned lines[] = {
		{ "confirm-fenced gone", "recovery on other nodes cannot be undone" },
	};
	static const struct plan_refusal refused[] = {
		{ "confirm-fenced member", "member is alive (corosync reports it as a member); its "
					   "resources would run twice" },
		{ "confirm-fenced online", "online is alive (Pacemaker reports it as online); its "
					   "resources would run twice" },
		{ "confirm-fenced heard",
		  "heard is alive (it responds to ssh); its resources would run twice" },
		{ "confirm-fenced off",
		  "off is not UNCLEAN, so Pacemaker is not waiting to fence it" },
		{ "unstandby online", "online is not in standby" },
		{ "unstandby joining", "joining is not in standby" },
		{ "standby nobody", "node nobody not found" },
	};
	for (int pass = 0; pass < 2; pass++) {
		struct builder *b = builder_members("online", NULL);
		struct pcmk_node *gone = builder_node(b, "gone", "2", PCMK_NODE_MEMBER);
		struct pcmk_node *member = builder_node(b, "member", "3", PCMK_NODE_MEMBER);
		gone->online = member->online = TRI_FALSE;
		gone->unclean = member->unclean = TRI_TRUE;
		builder_node(b, "off", "4", PCMK_NODE_MEMBER)->online = TRI_FALSE;
		struct pcmk_node *heard = builder_node(b, "heard", "5", PCMK_NODE_MEMBER);
		heard->online = TRI_FALSE;
		heard->unclean = TRI_TRUE;
		builder_opinion(b, "heard");
		struct pcmk_node *joining = builder_node(b, "joining", "6", PCMK_NODE_MEMBER);
		joining->pending = joining->standby = TRI_TRUE;
		builder_corosync_node(b, 3, "member", "10.0.0.3");
		if (pass == 0)
			plan_check(b, "commands/confirm-fenced.txt", lines, ARRAY_SIZE(lines));
		else
			plan_check_refused(b, refused, ARRAY_SIZE(refused));
	}
}

/* A node that sees no other one may be the one that is cut off: all are silent then, and those that are alive have quorum. */
static void who_sees_nobody_declares_nobody_dead(void **state)
{
	enum { REFUSED, WARNED, PLAIN };
	static const struct {
		int others; /* besides the node itself and the one that is gone */
		int others_seen;
		int8_t quorate;
		int verdict;
	} rows[] = {
		{ 1, 0, TRI_FALSE, REFUSED }, { 3, 0, TRI_FALSE, REFUSED },
		{ 0, 0, TRI_FALSE, WARNED },  { 0, 0, TRI_TRUE, WARNED },
		{ 1, 0, TRI_TRUE, WARNED },   { 1, 1, TRI_TRUE, PLAIN },
		{ 3, 1, TRI_FALSE, REFUSED }, { 2, 1, TRI_FALSE, WARNED },
	};
	static const char *const names[] = { "n1", "n2", "n3" };
	static const char cut_off[] = "this node may be partitioned from the others";
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		struct error err = { "" };
		builder_pacemaker(b)->quorate = rows[i].quorate;
		builder_node(b, "here", "9", PCMK_NODE_MEMBER);
		builder_node(b, "far", "far", PCMK_NODE_REMOTE);
		struct pcmk_node *gone = builder_node(b, "gone", "8", PCMK_NODE_MEMBER);
		gone->online = TRI_FALSE;
		gone->unclean = TRI_TRUE;
		for (int k = 0; k < rows[i].others; k++)
			builder_node(b, names[k], names[k], PCMK_NODE_MEMBER)->online =
				tri_of(k < rows[i].others_seen);
		struct built built = built_new(b);
		for (int fence = 0; fence < 2; fence++) {
			struct plan *plan = plan_words(
				&built, fence ? "fence gone" : "confirm-fenced gone", &err);
			int verdict = plan == NULL               ? REFUSED
				      : plan->warnings.count > 0 ? WARNED
								 : PLAIN;
			const char *first = plan == NULL        ? err.text
					    : verdict == WARNED ? plan_warning(plan, 0)
								: cut_off;
			if (verdict != rows[i].verdict ||
			    strncmp(first, cut_off, strlen(cut_off)) != 0)
				fail_msg("%zu: %d '%s'", i, verdict, first);
			if (plan == NULL)
				assert_non_null(strstr(err.text,
						       fence ? "fence from one that has quorum"
							     : "confirm from one that has quorum"));
			plan_free(plan);
		}
		built_done(&built);
	}
}

/* A change that a minority makes may be lost, or win over the others' later. */
static void without_quorum_the_first_word_is_that(void **state)
{
	static const char *const lines[] = { "standby n1", "maintenance-mode on", "stop vip" };
	static const char no_quorum[] =
		"this node has no quorum and may be partitioned from the others";
	for (int8_t quorate = TRI_FALSE; quorate <= TRI_TRUE; quorate++) {
		struct builder *b = builder_new();
		builder_pacemaker(b)->quorate = quorate;
		builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
		struct built built = built_new(b);
		for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
			struct error err;
			struct plan *plan = plan_words(&built, lines[i], &err);
			assert_int_equal(plan->warnings.count, quorate == TRI_FALSE ? 1 : 0);
			if (quorate == TRI_FALSE)
				assert_memory_equal(plan_warning(plan, 0), no_quorum,
						    strlen(no_quorum));
			plan_free(plan);
		}
		built_done(&built);
	}
}

/* A guest node runs in a resource, which no fencing device switches off. */
static void a_guest_is_not_fenced(void **state)
{
	static const struct plan_refusal rows[] = {
		{ "fence inner",
		  "inner is a guest node and has no fence device; restart vm instead" },
		{ "fence lonely", "lonely is a guest node and has no fence device" },
	};
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "inner", "inner", PCMK_NODE_GUEST)->container = "vm";
	builder_node(b, "lonely", "lonely", PCMK_NODE_GUEST);
	builder_run(b,
		    builder_resource(b, NULL, PCMK_PRIMITIVE, "vm", "ocf:heartbeat:VirtualDomain"),
		    PCMK_ROLE_STARTED, "n1");
	plan_check_refused(b, rows, ARRAY_SIZE(rows));
}

/* Fencing that is off, and a failed fencing, cause warnings until somebody acts. */
static void fencing_is_switched_on_and_its_failures_forgotten(void **state)
{
	static const struct planned lines[] = {
		{ "fencing on", "enable fencing" },
		{ "fencing-cleanup", "clean up the fencing history" },
		{ "fencing-cleanup n1", "clean up the fencing history of n1" },
	};
	static const struct plan_refusal refused[] = {
		{ "fencing off", "fencing is already disabled" },
		{ "fencing-cleanup n2", "no fencing of n2 has failed" },
	};
	for (int pass = 0; pass < 2; pass++) {
		struct builder *b = builder_new();
		builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
		builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
		builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
		builder_fencing(b, "n1", "failed");
		builder_cib(b, "<crm_config><cluster_property_set id='s'><nvpair id='e' "
			       "name='stonith-enabled' value='false'/></cluster_property_set>"
			       "</crm_config>");
		if (pass == 0)
			plan_check(b, "commands/fencing.txt", lines, ARRAY_SIZE(lines));
		else
			plan_check_refused(b, refused, ARRAY_SIZE(refused));
	}
}

static void fencing_without_a_device_is_warned_about(UNUSED void **state)
{
	struct error err;
	struct builder *b = builder_members("n1", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	struct built built = built_new(b);
	struct plan *plan = plan_words(&built, "fencing on", &err);
	assert_int_equal(plan->warnings.count, 1);
	assert_string_equal(plan_warning(plan, 0), "no fence device is configured: Pacemaker will "
						   "not manage any resources until you add one");
	plan_free(plan);
	built_done(&built);
}

/* The time of a fencing is the cluster's, whose clock may be behind this one. */
static void a_fencing_is_new_by_the_clock_of_the_cluster(void **state)
{
	struct error err;
	struct plan *plan = NULL;
	for (int pass = 0; pass < 3; pass++) {
		struct builder *b = builder_members("n1", NULL);
		builder_fencing(b, "n1", "success")->completed.ms = BUILDER_NOW_MS - 7200000;
		builder_fencing(b, "n2", "success")->completed.ms = BUILDER_NOW_MS;
		if (pass > 0)
			builder_fencing(b, "n1", pass == 1 ? "failed" : "success")->completed.ms =
				BUILDER_NOW_MS - 3600000;
		struct built built = built_new(b);
		if (pass == 0)
			plan = plan_words(&built, "fence n1", &err);
		assert_int_equal(condition_judge(built.cluster, plan_expected(plan, 0)),
				 pass == 2 ? TRI_TRUE : TRI_FALSE);
		built_done(&built);
	}
	plan_free(plan);
}

/* Pacemaker goes on only when its own attempt has ended, which a confirmation does not end. */
static void a_confirmation_leaves_time_for_the_fencing_under_way(void **state)
{
	static const char property[] = "<crm_config><cluster_property_set id='s'>"
				       "<nvpair id='t' name='stonith-timeout' value='90s'/>"
				       "</cluster_property_set></crm_config>";
	static const char later[] = "<crm_config><cluster_property_set id='s'>"
				    "<nvpair id='t' name='fencing-timeout' value='90s'/>"
				    "</cluster_property_set></crm_config>";
	static const char said[] = "Pacemaker will recover the resources of gone once the pending "
				   "fencing ends, which may take 1m 30s (stonith-timeout)\n";
	for (int pass = 0; pass < 3; pass++) {
		struct builder *b = builder_new();
		struct error err;
		struct pcmk_node *gone = builder_node(b, "gone", "2", PCMK_NODE_MEMBER);
		gone->online = TRI_FALSE;
		gone->unclean = TRI_TRUE;
		builder_fencing(b, "gone", pass == 0 ? "pending" : "failed");
		builder_fencing(b, "other", "pending");
		if (pass < 2)
			builder_cib(b, pass == 0 ? property : later);
		struct built built = built_new(b);
		struct plan *plan = plan_words(&built, "confirm-fenced gone", &err);
		char *text = plan_words_of(plan);
		assert_int_equal(plan->slack_ms, pass < 2 ? 90000 : 60000);
		assert_int_equal(strstr(text, said) != NULL, pass == 0);
		free(text);
		plan_free(plan);
		built_done(&built);
	}
}

/* Before a node is said to be off: whoever lets nobody in is on all the same. */
static void only_silence_over_ssh_is_a_sign_of_death(void **state)
{
	enum { ALIVE, SILENT, NOT_ASKED };
	static const struct {
		enum transport transport;
		int status;
		const char *said;
		int verdict;
	} rows[] = {
		{ TRANSPORT_OK, 0, "", ALIVE },
		{ TRANSPORT_OK, 1, "this account is not available", ALIVE },
		{ TRANSPORT_OK, 255, "n3: Permission denied (publickey).", ALIVE },
		{ TRANSPORT_OK, 255, "Host key verification failed.", ALIVE },
		{ TRANSPORT_OK, 255, "connect to host n3 port 22: Connection refused", ALIVE },
		{ TRANSPORT_OK, 255, "Connection timed out during banner exchange", ALIVE },
		{ TRANSPORT_TIMEOUT, -1, "", ALIVE },
		{ TRANSPORT_OK, 255, "connect to host n3 port 22: Connection timed out", SILENT },
		/* Over the connection to another host, where 255 is that host's word, too. */
		{ TRANSPORT_FAILED, 255, "connect to host n3 port 22: No route to host", SILENT },
		{ TRANSPORT_FAILED, -1, "", NOT_ASKED },
		{ TRANSPORT_OK, 255, "Could not resolve hostname n3", NOT_ASKED },
		{ TRANSPORT_OK, 255,
		  "kex_exchange_identification: Connection closed by remote host\n"
		  "Connection closed by UNKNOWN port 65535",
		  NOT_ASKED },
	};
	const struct step step = { .kind = STEP_TOOL, .silent = "n3" };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct outcome outcome = { .transport = rows[i].transport,
					   .exit_status = rows[i].status };
		struct error err = { "" };
		int64_t number;
		snprintf(outcome.stderr_text, sizeof(outcome.stderr_text), "%s", rows[i].said);
		bool ok = action_answer(&step, &outcome, NULL, 0, &number, &err);
		int verdict = !ok ? ALIVE : err.text[0] == '\0' ? SILENT : NOT_ASKED;
		if (verdict != rows[i].verdict)
			fail_msg("%zu: %s: '%s'", i, rows[i].said, err.text);
	}
}

/* sudo could refuse ssh, and that would count as an answer of the node's. */
static void a_node_is_asked_for_life_without_sudo(UNUSED void **state)
{
	static const char *const argv[] = { "ssh", "n3", "true", NULL };
	static const struct source source = { .kind = SOURCE_LOCAL, .sudo = true };
	const struct step asks = { .kind = STEP_TOOL, .argv = argv, .silent = "n3" };
	const struct step acts = { .kind = STEP_TOOL, .argv = argv + 2 };
	struct arena *arena = arena_new();
	struct request request;
	struct error err;
	assert_true(action_request(&asks, &source, NULL, false, arena, &request, &err));
	assert_string_equal(request.argv[0], "ssh");
	assert_true(action_request(&acts, &source, NULL, false, arena, &request, &err));
	assert_string_equal(request.argv[0], "sudo");
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_dead_are_confirmed),
		cmocka_unit_test(who_sees_nobody_declares_nobody_dead),
		cmocka_unit_test(without_quorum_the_first_word_is_that),
		cmocka_unit_test(a_guest_is_not_fenced),
		cmocka_unit_test(fencing_is_switched_on_and_its_failures_forgotten),
		cmocka_unit_test(fencing_without_a_device_is_warned_about),
		cmocka_unit_test(only_silence_over_ssh_is_a_sign_of_death),
		cmocka_unit_test(a_node_is_asked_for_life_without_sudo),
		cmocka_unit_test(a_fencing_is_new_by_the_clock_of_the_cluster),
		cmocka_unit_test(a_confirmation_leaves_time_for_the_fencing_under_way),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
