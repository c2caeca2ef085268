/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the harmless tests of `holter job check`: validate-all for resource agents, and monitor for
 * fence devices. */

#include "actions/jobs/checkup.h"

#include <stdlib.h>
#include <string.h>

#include "actions/commands/lookup.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/placement/placement.h"
#include "model/tri.h"

#define TIMEOUT_MS ((int64_t)60000)
#define ANSWER_MAX ((size_t)64 << 10)
#define TEXT_SIZE  512
#define NOT_TESTED 75 /* exit status of the script if it cannot run the agent */

/* $1: the device, $2: its agent, $3: the monitor action, then the names of its parameters. Their values, passwords among them, are read on
 * the node and go to the agent through a pipe, as Pacemaker does it. */
#define DEVICE_SCRIPT \
	"[ \"$(id -u)\" = 0 ] || { echo \"only root can test it\"; exit 75; }; " \
	"PATH=$PATH:/usr/sbin:/sbin; r=$1; a=$2; w=$3; shift 3; " \
	"{ echo \"action=$w\"; for n; do v=$(crm_resource --resource=\"$r\" " \
	"--get-parameter=\"$n\"); " \
	"[ \"$v\" = lrm:// ] && v=$(cat \"/var/lib/pacemaker/lrm/secrets/$r/$n\"); " \
	"printf \"%s=%s\\n\" \"$n\" \"$v\"; done; } 2>/dev/null | \"$a\" 2>&1"

/* The list of tests. */

/* Whether the configuration allows a resource on a node. Failures and the state of the node do not matter: the test shows whether it can
 * run there. */
static bool checkup_may_run(const struct cluster *cluster, size_t resource, size_t node)
{
	struct placement_verdict verdict = { .reason = PLACEMENT_OPEN };
	do {
		verdict = placement_judge_after(cluster, resource, node, PLACEMENT_RUNNING,
						verdict.reason);
		if (verdict.reason == PLACEMENT_NO_HOST ||
		    verdict.reason == PLACEMENT_TARGET_ROLE || verdict.reason == PLACEMENT_BANNED ||
		    verdict.reason == PLACEMENT_NOT_LET)
			return false;
	} while (verdict.reason != PLACEMENT_OPEN);
	return true;
}

/* The command for a fencing device. The agent does not get the parameters that only Pacemaker reads. */
static const char *const *checkup_monitor(const struct cib_resource *device, struct arena *arena)
{
	const char *const first[] = { "sh",       "-c",         DEVICE_SCRIPT, "holter",
				      device->id, device->type, "monitor" };
	size_t count = ARRAY_SIZE(first);
	const char **argv = arena_array(arena, count + device->parameters.count + 1, sizeof(*argv));
	const char *action = cib_value(&device->parameters, "pcmk_monitor_action");
	for (size_t i = 0; i < count; i++)
		argv[i] = arena_strdup(arena, first[i]);
	if (text_is_choice("status|list", action))
		argv[count - 1] = arena_strdup(arena, action);
	for (size_t i = 0; i < device->parameters.count; i++) {
		const char *name = device->parameters.items[i].name;
		if (!text_has_prefix(name, "pcmk_") && strcmp(name, "action") != 0)
			argv[count++] = arena_strdup(arena, name);
	}
	return argv;
}

/* The command that tests a resource; NULL: there is none. */
static const char *const *checkup_command(const struct cib_resource *r, struct arena *arena)
{
	if (r->class_name == NULL || r->type == NULL)
		return NULL;
	if (strcmp(r->class_name, "ocf") == 0) {
		/* crm_resource passes the configured parameters to the agent. */
		const char **argv = arena_array(arena, 4, sizeof(*argv));
		argv[0] = "crm_resource";
		argv[1] = "--validate";
		argv[2] = arena_printf(arena, "--resource=%s", r->id);
		return argv;
	}
	return cib_is_fencing(r) && text_has_prefix(r->type, "fence_") &&
			       strchr(r->type, '/') == NULL
		       ? checkup_monitor(r, arena)
		       : NULL;
}

/* The nodes and resources that the command line names; an empty list means all. */
struct choice {
	struct vec nodes; /* of const char * */
	struct vec resources; /* of size_t: indices into the cluster's */
};

static bool checkup_read_choice(const struct cluster *cluster, const char *const *words,
				size_t count, struct choice *choice, struct error *err)
{
	for (size_t i = 0; i < count; i++) {
		const char *node = lookup_node_name(cluster, words[i]);
		const char *resource = lookup_resource_name(cluster, words[i]);
		if (cluster_node_find(cluster, node) != NULL) {
			VEC_PUSH(&choice->nodes, const char *, node);
			continue;
		}
		size_t index = lookup_resource(cluster, resource, err);
		if (index == CLUSTER_NONE)
			return false;
		VEC_PUSH(&choice->resources, size_t, lookup_whole(cluster, index));
	}
	return true;
}

static bool checkup_is_chosen_resource(const struct cluster *cluster, const struct choice *choice,
				       const char *id)
{
	VEC_FOREACH (const size_t, whole, &choice->resources) {
		if (lookup_is_within(cluster, id, cluster->resources[*whole].pcmk->id))
			return true;
	}
	return choice->resources.count == 0;
}

static void checkup_add_node(const struct cluster *cluster, size_t node,
			     const struct choice *choice, struct arena *arena, struct vec *out)
{
	const struct cib *cib = cluster->cib;
	const char *name = arena_strdup(arena, cluster->nodes[node].name);
	if (cluster->nodes[node].pcmk->online != TRI_TRUE) {
		VEC_ADD(out, struct checkup_test, .node = name, .why = "is not online");
		return;
	}
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *r = &cib->resources[i];
		bool inside = r->parent >= 0 && cib->resources[r->parent].kind == CIB_BUNDLE;
		size_t index = cluster_resource_first(cluster, r->id);
		const char *const *argv = NULL;
		if (r->kind != CIB_PRIMITIVE || inside || index == CLUSTER_NONE ||
		    !checkup_is_chosen_resource(cluster, choice, r->id) ||
		    !checkup_may_run(cluster, index, node) ||
		    (argv = checkup_command(r, arena)) == NULL)
			continue;
		VEC_ADD(out, struct checkup_test, .node = name,
			.resource = arena_strdup(arena, r->id),
			.agent = arena_strdup(arena, r->agent), .argv = argv);
	}
}

bool checkup_list(const struct cluster *cluster, const char *const *words, size_t count,
		  struct arena *arena, struct vec *out, struct error *err)
{
	struct choice choice = { 0 };
	if (cluster->cib == NULL || cluster->pacemaker == NULL)
		return error_set(err, "the CIB is unavailable");
	bool ok = checkup_read_choice(cluster, words, count, &choice, err);
	for (size_t i = 0; ok && i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->pcmk != NULL &&
		    (node->pcmk->type == PCMK_NODE_MEMBER ||
		     node->pcmk->type == PCMK_NODE_REMOTE) &&
		    (choice.nodes.count == 0 ||
		     text_is_among(choice.nodes.items, choice.nodes.count, node->name)))
			checkup_add_node(cluster, i, &choice, arena, out);
	}
	vec_done(&choice.nodes);
	vec_done(&choice.resources);
	return ok;
}

/* The output of the agents. */

char *checkup_text(const char *text, size_t len, char *out, size_t size)
{
	static const char *const signs[] = { "ocf-exit-reason:", "ERROR: " };
	for (size_t i = 0; i < ARRAY_SIZE(signs); i++) {
		const struct slice reason =
			slice_before(slice_after((struct slice){ text, len }, signs[i]), "\n");
		if (reason.len > 0)
			return text_one_line(reason.s, reason.len, out, size);
	}
	return text_one_line(text, len, out, size);
}

/* Running the tests. */

/* The tests of one node, which run one after the other. */
struct lane {
	struct checkup *checkup;
	size_t next; /* of the tests */
	size_t end;
	struct request request;
	struct io_job *job;
	struct bytes answer;
};

struct checkup {
	struct checkup_options options;
	struct arena *arena;
	const struct checkup_test *tests;
	struct lane *lanes;
	size_t lane_count;
	size_t at_work; /* lanes */
};

static void checkup_next(struct lane *lane);

static void checkup_report(const struct lane *lane, int8_t passed, const char *why)
{
	const struct checkup_options *options = &lane->checkup->options;
	options->tested(options->user, &lane->checkup->tests[lane->next], passed, why);
}

/* A crm_resource that fails without output has not run the agent. */
static int8_t checkup_judge(const struct lane *lane, const struct outcome *outcome, bool ok)
{
	/* This is how crm_resource prints OCF_ERR_UNIMPLEMENTED: the agent has no action validate-all. */
	static const char words[] = "unimplemented feature";
	const struct bytes *answer = &lane->answer;
	bool lacks_action = answer->len > 0 &&
			    memmem(answer->data, answer->len, words, sizeof(words) - 1) != NULL;
	bool by_tool = strcmp(lane->checkup->tests[lane->next].argv[0], "sh") != 0;
	if (ok)
		return TRI_TRUE;
	return outcome->exit_status == NOT_TESTED || lacks_action || (by_tool && answer->len == 0)
		       ? TRI_UNKNOWN
		       : TRI_FALSE;
}

static void checkup_on_done(void *user, const struct outcome *outcome)
{
	struct lane *lane = user;
	struct error err = { "" };
	char words[TEXT_SIZE];
	lane->job = NULL;
	bool ok = collector_outcome_check(outcome, 0, &err);
	if (outcome->transport == TRANSPORT_FAILED) {
		/* Skip the other tests of a node that cannot be reached. */
		const struct checkup_options *options = &lane->checkup->options;
		const struct checkup_test none = { .node = lane->checkup->tests[lane->next].node,
						   .why = err.text };
		options->tested(options->user, &none, TRI_UNKNOWN, err.text);
		lane->next = lane->end;
	} else {
		checkup_text(lane->answer.data, lane->answer.len, words, sizeof(words));
		bool has_words = outcome->transport == TRANSPORT_OK && words[0] != '\0';
		checkup_report(lane, checkup_judge(lane, outcome, ok),
			       has_words ? words : err.text);
		lane->next++;
	}
	checkup_next(lane);
}

/* Starts the next test of a node. False with `err` if that is impossible. */
static bool checkup_begin(struct lane *lane, struct error *err)
{
	static const struct io_callbacks callbacks = { .done = checkup_on_done };
	struct checkup *c = lane->checkup;
	const struct checkup_test *test = &c->tests[lane->next];
	const struct source *source = engine_source(c->options.engine, SECTION_PACEMAKER, NULL);
	if (test->argv == NULL)
		return error_set(err, "%s", test->why);
	if (source == NULL || !source_is_live(source))
		return error_set(err, "these tests require a live Pacemaker source (local or ssh)");
	bytes_reset(&lane->answer);
	lane->request = (struct request){
		.kind = REQUEST_COMMAND,
		.effect = EFFECT_READ,
		/* contrib/sudoers allows no shell, so a script runs without sudo. */
		.argv = strcmp(test->argv[0], "sh") == 0
				? test->argv
				: ask_with_rights(source, test->argv, c->arena),
		.node = test->node,
		.gate = engine_gate(c->options.engine),
		.timeout_ms = TIMEOUT_MS,
		.max_bytes = ANSWER_MAX,
		.answer = &lane->answer,
	};
	lane->job = io_start(c->options.io, &lane->request, &callbacks, lane, err);
	return lane->job != NULL;
}

static void checkup_next(struct lane *lane)
{
	struct error err;
	while (lane->next < lane->end) {
		if (checkup_begin(lane, &err))
			return;
		checkup_report(lane, TRI_UNKNOWN, err.text);
		lane->next++;
	}
	struct checkup *c = lane->checkup;
	if (--c->at_work == 0)
		c->options.done(c->options.user);
}

struct checkup *checkup_new(const struct checkup_options *options, const struct vec *tests)
{
	struct checkup *c = xcalloc(1, sizeof(*c));
	c->options = *options;
	c->arena = arena_new();
	c->tests = tests->items;
	c->lanes = arena_array(c->arena, tests->count + 1, sizeof(*c->lanes));
	for (size_t i = 0; i < tests->count; i++) {
		if (i == 0 || c->tests[i].node != c->tests[i - 1].node)
			c->lanes[c->lane_count++] = (struct lane){ .checkup = c, .next = i };
		c->lanes[c->lane_count - 1].end = i + 1;
	}
	return c;
}

void checkup_start(struct checkup *c)
{
	/* A lane may end immediately: the extra count delays `done` until all have started. */
	c->at_work = c->lane_count + 1;
	for (size_t i = 0; i < c->lane_count; i++)
		checkup_next(&c->lanes[i]);
	if (--c->at_work == 0)
		c->options.done(c->options.user);
}

void checkup_free(struct checkup *c)
{
	if (c == NULL)
		return;
	for (size_t i = 0; i < c->lane_count; i++) {
		io_cancel(c->lanes[i].job);
		bytes_done(&c->lanes[i].answer);
	}
	arena_free(c->arena);
	free(c);
}
