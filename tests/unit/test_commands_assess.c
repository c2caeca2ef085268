/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An undo is confirmed and verified like the command that makes the same change, also after a trip through the journal. */

#include <string.h>

#include "actions/commands/back.h"
#include "actions/journal_change.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "model/tri.h"
#include "support/plan.h"
#include "support/test.h"

/* The CIB of cluster_in(): each part is there if its word is in the state, or if it has no word. */
#define PAIR(name, value) "<nvpair id='" name "' name='" name "' value='" value "'/>"
#define LOCATION(id, resource, role, node, score) \
	"<rsc_location id='" id "' rsc='" resource "' role='" role "' node='" node \
	"' score='" score "'/>"
static const char *const cib_parts[][2] = {
	{ NULL, "<crm_config><cluster_property_set id='p'>" },
	{ "no-fencing", PAIR("stonith-enabled", "false") },
	{ "maintenance-mode", PAIR("maintenance-mode", "true") },
	{ "no-quorum", PAIR("no-quorum-policy", "ignore") },
	{ NULL, "</cluster_property_set></crm_config><nodes><node id='1' "
		"uname='n1'><instance_attributes id='a'>" },
	{ "standby", PAIR("standby", "on") },
	{ "site", PAIR("site", "east") },
	{ "maintenance", PAIR("maintenance", "true") },
	{ NULL, "</instance_attributes></node><node id='2' "
		"uname='n2'/></nodes><resources><primitive id='mail'><meta_attributes id='m'>" },
	{ "stopped", PAIR("target-role", "Stopped") },
	{ "maintained", PAIR("maintenance", "true") },
	{ "sticky", PAIR("resource-stickiness", "5") },
	{ "unmanaged", PAIR("is-managed", "false") },
	{ NULL, "</meta_attributes><instance_attributes id='i'>" },
	{ "port", PAIR("port", "25") },
	{ NULL, "</instance_attributes><operations>" },
	{ "monitor", "<op id='mail-monitor-interval-5s' name='monitor' interval='5s'/>" },
	{ "timeout",
	  "<op id='mail-monitor-interval-5s' name='monitor' interval='5s' timeout='9s'/>" },
	{ NULL, "</operations></primitive><clone id='db-clone'><primitive "
		"id='db'/></clone></resources><constraints>" },
	{ "banned", LOCATION("cli-ban-mail-on-n1", "mail", "Started", "n1", "-INFINITY") },
	{ "pinned", LOCATION("cli-prefer-mail", "mail", "Started", "n2", "INFINITY") },
	{ NULL, "</constraints>" },
};

static void add_cib(struct builder *b, const char *state)
{
	struct bytes cib = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(cib_parts); i++) {
		if (cib_parts[i][0] == NULL || text_has_word(state, cib_parts[i][0]))
			bytes_append_string(&cib, cib_parts[i][1]);
	}
	builder_cib(b, cib.data);
	bytes_done(&cib);
}

static void add_haproxy(struct builder *b, const char *state)
{
	static const char *const statuses[] = { "DRAIN", "MAINT", "DOWN" };
	const char *status = "no check";
	for (size_t i = 0; i < ARRAY_SIZE(statuses); i++) {
		if (text_has_word(state, statuses[i]))
			status = statuses[i];
	}
	builder_haproxy(b, "lb");
	builder_row(b, HAP_FRONTEND, "public", "FRONTEND",
		    text_has_word(state, "disabled") ? "PAUSED" : "OPEN");
	struct hap_row *row = builder_row(b, HAP_SERVER, "web", "n1", status);
	row->numbers[HAP_UWEIGHT] = row->numbers[HAP_WEIGHT] =
		text_has_word(state, "weight-0") ? 0 : 10;
	uint32_t admin = text_has_word(state, "DRAIN") ? SERVER_FORCED_DRAIN : 0;
	if (text_has_word(state, "MAINT"))
		admin = SERVER_FORCED_MAINT;
	builder_server_state(b, row, admin)->checked = TRI_FALSE;
}

/* Two nodes, with mail and the promoted db on n1, unless the words of `state` say otherwise. */
static struct built cluster_in(const char *state)
{
	struct builder *b = builder_new();
	struct pcmk_summary *summary = builder_pacemaker(b);
	bool moved = text_has_word(state, "moved");
	summary->stonith_enabled = tri_of(!text_has_word(state, "no-fencing"));
	summary->maintenance_mode = tri_of(text_has_word(state, "maintenance-mode"));
	struct pcmk_node *n1 = builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	n1->standby = tri_of(text_has_word(state, "standby"));
	n1->maintenance = tri_of(text_has_word(state, "maintenance"));
	n1->online = tri_of(!text_has_word(state, "offline"));
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
	struct pcmk_resource *mail =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:heartbeat:Dummy");
	if (!text_has_word(state, "down"))
		builder_run(b, mail, PCMK_ROLE_STARTED, moved ? "n2" : "n1");
	mail->managed = tri_of(!text_has_word(state, "unmanaged"));
	struct pcmk_resource *db = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	db->promotable = TRI_TRUE;
	builder_run(b, builder_resource(b, db, PCMK_PRIMITIVE, "db", "ocf:pacemaker:Stateful"),
		    PCMK_ROLE_PROMOTED, moved ? "n2" : "n1");
	builder_ticket(b, "site", text_has_word(state, "granted") ? "granted" : "revoked")
		->standby = tri_of(text_has_word(state, "ticket-standby"));
	add_cib(b, state);
	add_haproxy(b, state);
	return built_new(b);
}

static const struct pair {
	const char *before;
	const char *command;
	const char *after;
	const char *equivalent; /* of its undo */
	enum risk risk;
	size_t warnings;
} pairs[] = {
	{ "no-fencing", "fencing on", "", "fencing off", RISK_STOPS, 1 },
	{ "", "fencing off", "no-fencing", "fencing on", RISK_LOW, 1 },
	{ "", "maintenance-mode on", "maintenance-mode", "maintenance-mode off", RISK_LOW, 0 },
	{ "maintenance-mode", "maintenance-mode off", "", "maintenance-mode on", RISK_LOW, 0 },
	{ "", "node-maintenance on n1", "maintenance", "node-maintenance off n1", RISK_LOW, 0 },
	{ "maintenance", "node-maintenance off n1", "", "node-maintenance on n1", RISK_LOW, 0 },
	{ "", "standby n1", "standby", "unstandby n1", RISK_LOW, 0 },
	{ "standby", "unstandby n1", "", "standby n1", RISK_STOPS, 0 },
	{ "", "evacuate n1", "standby DRAIN", "restore n1", RISK_LOW, 0 },
	{ "standby DRAIN", "restore n1", "", "evacuate n1", RISK_STOPS, 0 },
	{ "", "pacemaker-stop n1", "offline", "pacemaker-start n1", RISK_LOW, 0 },
	{ "offline", "pacemaker-start n1", "", "pacemaker-stop n1", RISK_STOPS, 0 },
	{ "", "stop mail", "stopped down", "start mail", RISK_LOW, 0 },
	{ "", "stop mail", "stopped down unmanaged", "start mail", RISK_LOW, 1 },
	{ "stopped down", "start mail", "", "stop mail", RISK_STOPS, 0 },
	{ "stopped down", "start mail", "down", "stop mail", RISK_LOW, 0 },
	{ "stopped down", "start mail", "maintenance-mode", "stop mail", RISK_STOPS, 1 },
	{ "", "unmanage mail", "unmanaged", "manage mail", RISK_LOW, 0 },
	{ "unmanaged", "manage mail", "", "unmanage mail", RISK_LOW, 0 },
	{ "", "move mail n2", "moved", "move mail n1", RISK_STOPS, 0 },
	{ "", "move mail", "moved", "move mail n1", RISK_STOPS, 0 },
	{ "", "move db-clone n2", "moved", "move db-clone n1", RISK_STOPS, 0 },
	{ "", "move mail n2 --keep", "moved pinned", "clear mail", RISK_LOW, 0 },
	{ "", "ban mail n1", "moved banned", "clear mail", RISK_LOW, 0 },
	{ "moved banned", "clear mail", "", "ban mail n1", RISK_STOPS, 0 },
	{ "moved banned", "clear mail", "moved", "ban mail n1", RISK_LOW, 0 },
	{ "moved pinned", "clear mail", "", "move mail n2 --keep", RISK_STOPS, 0 },
	{ "", "set-parameter mail port 25", "port", "delete-parameter mail port", RISK_STOPS, 0 },
	{ "port", "delete-parameter mail port", "", "set-parameter mail port 25", RISK_STOPS, 0 },
	{ "port", "delete-parameter mail port", "down", "set-parameter mail port 25", RISK_LOW, 0 },
	{ "stopped down", "delete-parameter mail target-role", "", "stop mail", RISK_STOPS, 0 },
	{ "stopped down", "set-parameter mail target-role Started", "unmanaged", "stop mail",
	  RISK_STOPS, 1 },
	{ "", "set-parameter mail is-managed false", "unmanaged", "manage mail", RISK_LOW, 0 },
	{ "no-fencing", "set-property stonith-enabled yes", "", "fencing off", RISK_STOPS, 1 },
	{ "no-fencing", "delete-property stonith-enabled", "", "fencing off", RISK_STOPS, 1 },
	{ "", "set-property maintenance-mode on", "maintenance-mode", "maintenance-mode off",
	  RISK_LOW, 0 },
	{ "no-quorum", "delete-property no-quorum-policy", "",
	  "set-property no-quorum-policy ignore", RISK_LOW, 1 },
	{ "standby", "delete-attribute n1 standby", "", "standby n1", RISK_STOPS, 0 },
	{ "", "set-attribute n1 site east", "site", "delete-attribute n1 site", RISK_LOW, 0 },
	{ "", "set-meta mail resource-stickiness 5", "sticky",
	  "delete-meta mail resource-stickiness", RISK_STOPS, 0 },
	{ "maintained", "delete-meta mail maintenance", "", "resource-maintenance on mail",
	  RISK_LOW, 0 },
	{ "", "resource-maintenance on mail", "maintained", "resource-maintenance off mail",
	  RISK_LOW, 0 },
	{ "", "set-operation mail monitor interval=5s", "monitor", "delete-operation mail monitor",
	  RISK_LOW, 1 },
	{ "monitor", "set-operation mail monitor timeout=9s", "timeout",
	  "delete-operation mail monitor timeout", RISK_LOW, 0 },
	{ "monitor", "delete-operation mail monitor", "", "set-operation mail monitor interval=5s",
	  RISK_LOW, 0 },
	{ "", "ticket grant site", "granted", "ticket revoke site", RISK_STOPS, 0 },
	{ "granted", "ticket standby site", "granted ticket-standby", "ticket grant site", RISK_LOW,
	  0 },
	{ "granted ticket-standby", "ticket grant site", "granted", "ticket standby site",
	  RISK_STOPS, 0 },
	{ "", "server-drain web/n1", "DRAIN", "server-ready web/n1", RISK_LOW, 0 },
	{ "", "server-maint web/n1", "MAINT", "server-ready web/n1", RISK_LOW, 0 },
	{ "MAINT", "server-ready web/n1", "", "server-maint web/n1", RISK_LOW, 0 },
	{ "weight-0", "server-weight web/n1 10", "", "server-weight web/n1 0", RISK_LOW, 0 },
	{ "DOWN", "server-health web/n1 up", "", "server-health web/n1 down", RISK_LOW, 0 },
	{ "", "frontend-disable public", "disabled", "frontend-enable public", RISK_LOW, 0 },
	{ "disabled", "frontend-enable public", "", "frontend-disable public", RISK_STOPS, 0 },
};

static struct plan *plan_in(const struct built *built, const char *line)
{
	struct error err;
	struct plan *plan = plan_words(built, line, &err);
	if (plan == NULL)
		fail_msg("%s: %s", line, err.text);
	return plan;
}

/* What the operator is asked and warned of, and how the steps are previewed. */
static const char *confirmation_of(const struct plan *plan)
{
	const char *text =
		arena_printf(plan->arena, "%s %s|%s|%d %lld", risk_name(plan->risk), plan->target,
			     text_or(plan->lasting, ""), plan->unseen, (long long)plan->slack_ms);
	for (size_t i = 0; i < plan->warnings.count; i++)
		text = arena_printf(plan->arena, "%s|%s", text, plan_warning(plan, i));
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step->simulate != SIMULATE_SAME || step->stay != NULL)
			text = arena_printf(plan->arena, "%s|trial %d", text, (int)step->simulate);
	}
	return text;
}

static const char *change_text(const struct step_change *c, struct arena *arena)
{
	return arena_printf(arena, "%d %s %s %s %d%d%d %d %lld", (int)c->kind,
			    text_or(c->entity, "-"), text_or(c->name, "-"), text_or(c->value, "-"),
			    c->on, c->promoted, c->expires, (int)c->state, (long long)c->weight);
}

/* The undo is verified if the command is, and expects nothing that the command does not. */
static void compare_expected(const struct pair *pair, const struct plan *undo,
			     const struct plan *equivalent)
{
	char text[256];
	char other[256];
	assert_int_equal(undo->expected.count > 0, equivalent->expected.count > 0);
	VEC_FOREACH (const struct condition, expected, &undo->expected) {
		const struct condition *same = plan_find_expected(equivalent, expected);
		condition_text(expected, text, sizeof(text));
		if (same == NULL || strcmp(text, condition_text(same, other, sizeof(other))) != 0)
			fail_msg("only the undo of %s expects that %s", pair->command, text);
	}
}

static void check_pair(const struct pair *pair)
{
	struct built before = cluster_in(pair->before);
	struct built after = cluster_in(pair->after);
	struct plan *done = plan_in(&before, pair->command);
	struct plan *equivalent = plan_in(&after, pair->equivalent);
	struct back back = { .summary = done->summary };
	const char *reason;
	back.undo = plan_undo(done, done->steps.count, done->arena, &back.undo_count, &reason);
	if (back.undo_count == 0)
		fail_msg("%s: %s", pair->command, reason);
	for (size_t i = 0; i < back.undo_count; i++) {
		const struct step_change read = journal_change_parse(&back.undo[i], done->arena);
		assert_int_not_equal(read.kind, CHANGE_OTHER);
		assert_string_equal(change_text(&read, done->arena),
				    change_text(&back.undo[i].change, done->arena));
	}
	back.target = done->target;
	struct plan *undo = back_plan(&back, after.cluster, BUILDER_NOW_MS);
	if (strcmp(confirmation_of(undo), confirmation_of(equivalent)) != 0 ||
	    undo->risk != pair->risk || undo->warnings.count != pair->warnings)
		fail_msg("undo of %s: %s\n%s: %s", pair->command, confirmation_of(undo),
			 pair->equivalent, confirmation_of(equivalent));
	compare_expected(pair, undo, equivalent);
	plan_free(undo);
	plan_free(equivalent);
	plan_free(done);
	built_done(&after);
	built_done(&before);
}

static void an_undo_is_assessed_like_the_equivalent_command(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(pairs); i++)
		check_pair(&pairs[i]);
}

static void every_command_with_an_undo_has_a_pair(void **state)
{
	for (size_t c = 0; c < command_count(); c++) {
		const struct command *command = command_at(c);
		size_t len = strlen(command->name);
		/* A finished restart has no undo, and no command creates any constraint. */
		bool covered =
			command->not_undoable != NULL ||
			text_is_choice("restart|service-restart|haproxy-restart|delete-constraint",
				       command->name);
		for (size_t i = 0; i < ARRAY_SIZE(pairs); i++)
			covered = covered || (text_has_prefix(pairs[i].command, command->name) &&
					      pairs[i].command[len] == ' ');
		if (!covered)
			fail_msg("the undo of %s is not compared with a command", command->name);
	}
}

static void an_unrecognized_undo_step_needs_the_name(void **state)
{
	static const char *const argv[] = { "crm_node", "--remove=n1", NULL };
	static const struct step step = { .kind = STEP_TOOL, .text = "t", .argv = argv };
	const struct back back = { .summary = "s", .undo = &step, .undo_count = 1 };
	struct built built = cluster_in("");
	struct plan *plan = back_plan(&back, built.cluster, BUILDER_NOW_MS);
	assert_int_equal(plan->risk, RISK_STOPS);
	plan_free(plan);
	built_done(&built);
}

/* Seeded: any words in a journal give a change that can be planned. */
static void any_stored_words_can_be_assessed(void **state)
{
	static const char *const programs[] = { "crm_attribute", "crm_resource", "cibadmin",
						"crm_ticket", "ssh" };
	static const char *const words[] = {
		"--node=n1",
		"--node=",
		"--name=standby",
		"--name=fencing-enabled",
		"--name=maintenance",
		"--delete",
		"--update=",
		"--move",
		"--meta",
		"--resource=mail",
		"--resource=x",
		"--set-parameter=target-role",
		"--delete-parameter=target-role",
		"--parameter-value=",
		"--ticket=t",
		"--xpath=//primitive[@id=\"mail\"]/operations/op[@id=\"o\"]",
		"--xpath=//primitive[@id=\"",
		"--xml-text=<op id='o' on-fail='ignore'/>",
		"--xml-text=<primitive id='x'><op id='o' name=''/></primitive>",
		"--xml-text=<rsc_ticket id='t'/>",
		"--revoke",
		"systemctl",
		"stop",
		"pacemaker",
		"--xml-text=<",
		"--xml-text=<rsc_location id='a'/>",
		"--xml-text=<rsc_location id='a' rsc='mail' node='n9'/>",
		"--xml-text=<rsc_location id='a' rsc='x'><rule/></rsc_location>",
		NULL
	};
	struct built built = cluster_in("");
	struct arena *arena = arena_new();
	uint32_t seed = 61;
	for (size_t round = 0; round < 5000; round++) {
		const char *argv[6] = { programs[round % ARRAY_SIZE(programs)] };
		for (size_t i = 1; i + 1 < ARRAY_SIZE(argv); i++) {
			seed = seed * 1103515245U + 12345U;
			argv[i] = words[(seed >> 16) % ARRAY_SIZE(words)];
		}
		struct step step = { .kind = STEP_TOOL, .text = "t", .argv = argv };
		step.change = journal_change_parse(&step, arena);
		const struct back back = { .summary = "s", .undo = &step, .undo_count = 1 };
		struct plan *plan = back_plan(&back, built.cluster, BUILDER_NOW_MS);
		assert_true(step.change.kind != CHANGE_OTHER || plan->risk == RISK_STOPS);
		plan_free(plan);
	}
	arena_free(arena);
	built_done(&built);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_undo_is_assessed_like_the_equivalent_command),
		cmocka_unit_test(every_command_with_an_undo_has_a_pair),
		cmocka_unit_test(an_unrecognized_undo_step_needs_the_name),
		cmocka_unit_test(any_stored_words_can_be_assessed),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
