/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The menu asks each command whether it applies, without a plan: the answer must be the same as that of the plan. */

#include <stdio.h>
#include <string.h>

#include "actions/commands/command.h"
#include "base/attr.h"
#include "support/recorded.h"
#include "support/test.h"

/* How many commands could be planned, and how many could not. */
struct tally {
	size_t planned;
	size_t refused;
};

/* A situation of the lab, with or without a CIB. */
static struct cluster *lab(const char *situation, const char *cib)
{
	char paths[2][128];
	snprintf(paths[0], sizeof(paths[0]), "lab/%s/crm_mon.xml", situation);
	/* No frontend is disabled in the lab. */
	if (strcmp(situation, "disabled") == 0)
		snprintf(paths[1], sizeof(paths[1]), "haproxy/backend-down.csv");
	else
		snprintf(paths[1], sizeof(paths[1]), "lab/%s/haproxy.txt", situation);
	const struct recorded recorded[] = {
		{ .kind = SECTION_PACEMAKER, .path = paths[0] },
		{ .kind = SECTION_HAPROXY, .path = paths[1] },
	};
	struct snapshot *snapshot = recorded_snapshot(recorded, ARRAY_SIZE(recorded));
	if (cib != NULL)
		recorded_cib(snapshot, cib);
	/* The services behind the servers of one node are known. */
	const struct recorded services = { .kind = SECTION_SERVICES, .path = "services/lab.txt" };
	struct snapshot *told = recorded_snapshot(&services, 1);
	snapshot_add_services(snapshot, 1);
	snapshot->services[0] = told->sources[0];
	snapshot->services[0].name = "node1";
	section_ref(snapshot->services[0].section);
	snapshot_unref(told);
	return recorded_cluster(snapshot);
}

/* The name of a row of HAProxy as its table shows it, or "" for a row of another type. */
static const char *row_key(const struct cluster_proxy *p, enum hap_type type, char *out,
			   size_t size)
{
	if (p->row->type != type)
		return "";
	snprintf(out, size, "%s %s %s/%s", hap_type_name(type), p->instance, p->row->proxy,
		 p->row->name);
	return out;
}

/* The word at an index of the choices "a|b", or NULL. */
static const char *choice(const char *choices, size_t index, char *out, size_t size)
{
	for (; index > 0 && choices != NULL; index--) {
		choices = strchr(choices, '|');
		choices = choices == NULL ? NULL : choices + 1;
	}
	if (choices != NULL)
		snprintf(out, size, "%.*s", (int)strcspn(choices, "|"), choices);
	return choices == NULL ? NULL : out;
}

/* The words that an argument can have in this cluster, by index; "": none at this index, NULL: no more. */
static const char *candidate(const struct cluster *c, const struct argument *argument, size_t index,
			     char *out, size_t size)
{
	switch (argument->kind) {
	case ARGUMENT_NODE: return index < c->node_count ? c->nodes[index].name : NULL;
	case ARGUMENT_RESOURCE: return index < c->resource_count ? c->resources[index].key : NULL;
	case ARGUMENT_TICKET:
		return c->pacemaker != NULL && index < c->pacemaker->ticket_count
			       ? c->pacemaker->tickets[index].id
			       : NULL;
	case ARGUMENT_SERVER:
	case ARGUMENT_FRONTEND:
		return index < c->proxy_count
			       ? row_key(&c->proxies[index],
					 argument->kind == ARGUMENT_SERVER ? HAP_SERVER
									   : HAP_FRONTEND,
					 out, size)
			       : NULL;
	case ARGUMENT_CHOICE: return choice(argument->choices, index, out, size);
	case ARGUMENT_WEIGHT: return index == 0 ? "10" : NULL;
	case ARGUMENT_PARAMETER: return index == 0 ? "nic" : NULL;
	case ARGUMENT_META: return choice("description|target-role", index, out, size);
	case ARGUMENT_PROPERTY: return choice("cluster-name|stonith-enabled", index, out, size);
	case ARGUMENT_ATTRIBUTE: return choice("room|standby", index, out, size);
	case ARGUMENT_OPERATION: return choice("monitor|start", index, out, size);
	case ARGUMENT_OPERATION_ATTRIBUTE: return index == 0 ? "timeout" : NULL;
	case ARGUMENT_ASSIGNMENT: return index == 0 ? "timeout=77s" : NULL;
	case ARGUMENT_CONSTRAINT:
		return c->cib != NULL && index < c->cib->constraint_count
			       ? c->cib->constraints[index].id
			       : NULL;
	case ARGUMENT_UNIT: return index == 0 ? "memcached" : NULL;
	case ARGUMENT_VALUE: return index == 0 ? "eth1" : NULL;
	case ARGUMENT_NONE:
	case ARGUMENT_KIND_COUNT: break;
	}
	return NULL;
}

static void compare(const struct cluster *cluster, const struct command *command,
		    const char *const *words, size_t count, struct tally *tally)
{
	struct command_input input = { .cluster = cluster, .now_ms = RECORDED_NOW_MS };
	struct error unread = { "" };
	struct error refused = { "" };
	char text[512];
	assert_true(command_read(command, words, count, &input, &unread));
	struct arena *arena = arena_new();
	snprintf(text, sizeof(text), "%s", command_text(&input, arena));
	arena_free(arena);
	bool applies = command_applies(&input, &unread);
	struct plan *plan = command_plan(&input, &refused);
	if (applies != (plan != NULL))
		fail_msg("%s: applies: %d, planned: %d: %s%s", text, applies, plan != NULL,
			 unread.text, refused.text);
	/* A plan has a step or a note. */
	if (plan != NULL && plan->steps.count == 0 && plan->notes.count == 0)
		fail_msg("%s: an empty plan", text);
	assert_string_equal(unread.text, refused.text);
	tally->planned += applies;
	tally->refused += !applies;
	plan_free(plan);
}

/* Compares the results for all combinations of arguments from `at` on, with names of a cluster. */
static void compare_all(const struct cluster *names, const struct cluster *cluster,
			const struct command *command, const char **words, size_t at,
			struct tally *tally)
{
	const struct argument *argument = &command->arguments[at];
	bool ends = at == COMMAND_ARGUMENTS_MAX || argument->kind == ARGUMENT_NONE;
	if (ends || argument->optional)
		compare(cluster, command, words, at, tally);
	char text[512];
	for (size_t i = 0;
	     !ends && (words[at] = candidate(names, argument, i, text, sizeof(text))) != NULL;
	     i++) {
		if (words[at][0] != '\0')
			compare_all(names, cluster, command, words, at + 1, tally);
	}
}

static void each_offered_command_can_be_planned(void **state)
{
	static const struct {
		const char *name;
		const char *cib;
	} situations[] = {
		{ "healthy", "lab/why/cib.xml" },
		{ "why", "lab/why/cib.xml" },
		{ "ban", "lab/why/cib.xml" },
		{ "disabled", "lab/why/cib.xml" },
		{ "failed-blocked", "lab/why/cib.xml" },
		{ "failed-start", NULL },
		{ "fencing-failed", NULL },
		{ "maintenance-mode", NULL },
		{ "no-quorum", NULL },
		{ "node-joining", NULL },
		{ "node-maintenance", "lab/why/cib.xml" },
		{ "node-standby", "lab/why/cib.xml" },
		{ "node-unclean", NULL },
		{ "server-drain-maint", NULL },
		{ "ticket", NULL },
		{ "unmanaged", "lab/why/cib.xml" },
	};
	for (size_t i = 0; i < command_count(); i++) {
		struct tally tally = { 0 };
		const struct command *command = command_at(i);
		for (size_t s = 0; s < ARRAY_SIZE(situations); s++) {
			const char *words[COMMAND_ARGUMENTS_MAX + 1] = { 0 };
			struct cluster *cluster = lab(situations[s].name, situations[s].cib);
			compare_all(cluster, cluster, command, words, 0, &tally);
			cluster_free(cluster);
		}
		/* No situation has a report of a host; test_network.c plans those. */
		if (tally.planned == 0 && !command->needs_host)
			fail_msg("%s was never planned", command->name);
	}
}

/* The lab without the sources that the bits of `missing` name: Pacemaker, corosync, HAProxy, the CIB. */
static struct cluster *lab_without(unsigned missing)
{
	static const struct recorded all[] = {
		{ .kind = SECTION_PACEMAKER, .path = "lab/ticket/crm_mon.xml" },
		{ .kind = SECTION_COROSYNC, .path = "lab/ticket/corosync.txt" },
		{ .kind = SECTION_HAPROXY, .path = "lab/ticket/haproxy.txt" },
	};
	struct recorded files[ARRAY_SIZE(all)];
	size_t count = 0;
	for (size_t i = 0; i < ARRAY_SIZE(all); i++) {
		if ((missing & (1U << i)) == 0)
			files[count++] = all[i];
	}
	struct snapshot *snapshot = recorded_snapshot(files, count);
	if ((missing & (1U << ARRAY_SIZE(all))) == 0)
		recorded_cib(snapshot, "lab/why/cib.xml");
	return recorded_cluster(snapshot);
}

/* The words are those of the whole cluster, because a person knows its names even if a source cannot be read. */
static void commands_are_planned_or_refused_without_a_source(void **state)
{
	struct cluster *whole = lab_without(0);
	for (unsigned missing = 1; missing < 16; missing++) {
		struct cluster *cluster = lab_without(missing);
		for (size_t i = 0; i < command_count(); i++) {
			const char *words[COMMAND_ARGUMENTS_MAX + 1] = { 0 };
			struct tally tally = { 0 };
			compare_all(whole, cluster, command_at(i), words, 0, &tally);
			assert_true(tally.planned + tally.refused > 0);
		}
		cluster_free(cluster);
	}
	cluster_free(whole);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(commands_are_planned_or_refused_without_a_source),
		cmocka_unit_test(each_offered_command_can_be_planned),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
