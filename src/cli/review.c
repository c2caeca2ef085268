/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter review`: collects what the checks need, and runs them. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"
#include "actions/dialect/equivalent.h"
#include "actions/sandbox/preview.h"
#include "actions/text.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/files/whole_file.h"
#include "base/same.h"
#include "base/shell.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/chosen_history.h"
#include "cli/findings.h"
#include "cli/inputs.h"
#include "cli/review_conf.h"
#include "cli/review_file.h"
#include "cli/review_haproxy.h"
#include "cli/review_includes.h"
#include "cli/saved_cluster.h"
#include "cli/serve/certificate.h"
#include "cli/simulator.h"
#include "collectors/source.h"
#include "config/settings.h"
#include "diagnosis/review/review.h"
#include "engine/collect_logs.h"
#include "engine/engine.h"
#include "engine/loaded_files.h"
#include "engine/read_once.h"
#include "engine/replay/replay_state.h"
#include "engine/stored/accepted.h"
#include "engine/stored/owners.h"
#include "history/archives/saved_history.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "model/loss.h"
#include "model/network/network.h"
#include "report/report.h"

static const struct command what_if = { .name = "what-if", .risk = RISK_LOW };

/* Plans the loss of a node, all that follows from it, and its return. */
static struct plan *review_lose_and_return(const struct cluster *cluster,
					   const struct cluster_node *node)
{
	static const char *const nothing[] = { "true", NULL };
	const struct step steps[] = {
		{ .kind = STEP_TOOL, .text = "lose the node", .argv = nothing },
		{ .kind = STEP_TOOL, .text = "bring the node back", .argv = nothing },
	};
	struct plan *plan = plan_of_steps(&what_if, "lose a node and bring it back", steps,
					  ARRAY_SIZE(steps), clock_wall_ms());
	struct step *made = plan->steps.items;
	for (size_t i = 0; i < ARRAY_SIZE(steps); i++) {
		made[i].simulate = i == 0 ? SIMULATE_FENCE : SIMULATE_RETURN;
		made[i].simulate_node = node->name;
		made[i].turns_quorum = loss_turns_quorum(cluster, node);
	}
	/* The scheduler acts before a wait. */
	struct step back = made[1];
	const struct condition none = { .kind = CONDITION_WELL };
	plan->steps.count = 1;
	plan_wait(plan, "the cluster has settled", &none, 0);
	VEC_PUSH(&plan->steps, struct step, back);
	return plan;
}

/* Adds the scheduler's action on a resource while the node was lost, or when it came back. Ignores "recover": it stands
 * for a replica of a bundle that was lost with the node. */
static void review_add_change(struct review *review, const struct preview_change *change,
			      const char *node)
{
	const struct simulated_action *a = &change->action;
	struct review_simulation simulation = { .node = node,
						.resource = a->resource,
						.reason = a->reason };
	if (change->phase == 0 && strcmp(a->action, "stop") == 0 && a->to == NULL)
		simulation.outcome = REVIEW_NOWHERE;
	else if (change->phase > 0 && text_is_choice("restart|reload", a->action))
		simulation.outcome = REVIEW_RESTARTS;
	else if (change->phase > 0 && text_is_choice("move|migrate", a->action))
		simulation.outcome = REVIEW_MOVES;
	else
		return;
	if (!change->anyway)
		review_add_simulation(review, &simulation);
}

/* False if other nodes need not be tried. */
static bool review_try_node(struct review *review, struct simulator *simulator,
			    const struct cluster *cluster, const struct cluster_node *node)
{
	struct plan *plan = review_lose_and_return(cluster, node);
	struct preview *preview = simulator_run(simulator, plan, cluster);
	bool ok = preview != NULL && preview->ok;
	for (size_t i = 0; ok && i < preview->changes.count; i++)
		review_add_change(review, preview_change_at(preview, i), node->name);
	if (preview != NULL && !ok) {
		char note[640];
		snprintf(note, sizeof(note), "node loss was not simulated: %s",
			 preview->error.text);
		review_note(review, note);
	}
	preview_free(preview);
	plan_free(plan);
	return ok;
}

static bool review_is_online_member(const struct cluster_node *node)
{
	return pacemaker_node_is_member(node->pcmk) && node->pcmk->online == TRI_TRUE;
}

/* Simulates the loss and the return of each node. Adds the results to the review, or a note why they are unknown. */
static void review_simulate_losses(struct review *review, struct simulator *simulator,
				   const struct cluster *cluster, int64_t until_ms)
{
	size_t members = 0;
	size_t tried = 0;
	for (size_t i = 0; i < cluster->node_count; i++)
		members += review_is_online_member(&cluster->nodes[i]);
	if (members < 2) {
		if (cluster->counts.nodes.total > 1)
			review_note(review,
				    "node loss was not simulated: fewer than two nodes are online");
		return;
	}
	bool on = true;
	for (size_t i = 0; on && i < cluster->node_count; i++) {
		if (!review_is_online_member(&cluster->nodes[i]))
			continue;
		on = review_try_node(review, simulator, cluster, &cluster->nodes[i]);
		tried += on;
	}
	if (!on && clock_mono_ms() >= until_ms) {
		char note[160];
		snprintf(note, sizeof(note),
			 "the loss of %zu of %zu nodes was not simulated: out of time (--timeout)",
			 members - tried, members);
		review_note(review, note);
	}
}

#define SIMULATION_MS ((int64_t)60000)

static const struct command fix = { .name = "fix", .risk = RISK_LOW };

static const struct finding *review_find(const char *which, const struct findings *findings)
{
	size_t len = strcspn(which, ":");
	const char *subject = which[len] == ':' ? which + len + 1 : NULL;
	for (size_t i = 0; i < findings->count; i++) {
		const struct finding *finding = &findings->items[i];
		if (slice_is((struct slice){ which, len }, finding->code) &&
		    same_or_any(subject, finding->subject))
			return finding;
	}
	return NULL;
}

/* Adds the steps of one command, which may be one of `holter do`. False with `err`. */
static bool review_add_steps(struct plan *plan, const char *text, const char *const *argv,
			     size_t count, const struct cluster *cluster, struct error *err)
{
	if (count < 3 || strcmp(argv[0], "holter") != 0) {
		plan_add_steps(plan,
			       &(struct step){ .kind = STEP_TOOL, .text = text, .argv = argv }, 1);
		return true;
	}
	struct command_input input = { .cluster = cluster, .now_ms = plan->planned_ms };
	const struct command *command = command_find(argv[2], err);
	if (command == NULL || !command_read(command, argv + 3, count - 3, &input, err))
		return false;
	struct plan *part = command_plan(&input, err);
	if (part == NULL)
		return false;
	plan_add_steps(plan, part->steps.items, part->steps.count);
	for (size_t i = 0; i < part->warnings.count; i++)
		plan_warn(plan, "%s", plan_warning(part, i));
	plan_free(part);
	return true;
}

/* Makes steps of a finding's commands, which have "&&" between them. NULL with `err`. */
static struct plan *review_make_plan(const struct finding *finding, const struct cluster *cluster,
				     struct arena *arena, struct error *err)
{
	const char *const *words = shell_split(finding->command, arena, err);
	if (words == NULL)
		return NULL;
	struct plan *plan = plan_of_steps(&fix, finding->text, NULL, 0, clock_wall_ms());
	while (*words != NULL) {
		size_t len = 0;
		while (words[len] != NULL && strcmp(words[len], "&&") != 0)
			len++;
		const char **argv = arena_copy(arena, words, len + 1, sizeof(*argv));
		argv[len] = NULL;
		if (!review_add_steps(plan, finding->code, argv, len, cluster, err)) {
			plan_free(plan);
			return NULL;
		}
		words += len + (words[len] != NULL);
	}
	VEC_FOREACH (struct step, step, &plan->steps)
		step->undo_reason = "holter review only previews this command";
	return plan;
}

/* Appends the last CIB of a saved history, which may be NULL. False with `err` if there is none. */
static bool review_read_cib(const struct saved_history *saved, struct bytes *text,
			    struct error *err)
{
	size_t cib = saved == NULL ? SIZE_MAX : chosen_last_cib(saved);
	return cib == SIZE_MAX ? error_set(err, "no CIB with a status section is available")
			       : saved_history_read(saved, cib, text, err);
}

static bool review_write_preview(struct plan *plan, struct simulator *simulator,
				 const struct cluster *cluster, struct error *err)
{
	struct vec lines = { 0 };
	struct preview *preview = simulator_run(simulator, plan, cluster);
	if (preview == NULL)
		return error_set(err, "the scheduler timed out");
	preview_judge(preview, plan, cluster, NULL);
	action_lines(plan, preview, &lines);
	VEC_FOREACH (const struct action_line, line, &lines)
		printf("%s\n", line->text);
	vec_done(&lines);
	preview_free(preview);
	return report_flush(stdout, err);
}

/* --preview: writes the effects of the command for the finding "CODE" or "CODE:SUBJECT", simulated on a copy of `cib`. False
 * with `err` if there is no such finding, or it has no command. */
static bool review_write_effects(const char *which, const struct findings *findings,
				 const struct cluster *cluster, const struct bytes *cib,
				 const struct settings *settings, const char *host,
				 struct error *err)
{
	const struct finding *finding = review_find(which, findings);
	if (finding == NULL)
		return error_set(err, "no such finding: %s", which);
	if (finding->command == NULL)
		return error_set(err, "no command fixes %s: %s", which,
				 text_or(finding->remedy, "see its source"));
	struct arena *arena = arena_new();
	struct simulator *simulator = simulator_new(cib->data, cib->len, SIMULATION_MS, err);
	struct plan *plan = NULL;
	if (simulator != NULL) {
		simulator_use_host(simulator, settings, host);
		plan = review_make_plan(finding, cluster, arena, err);
	}
	bool ok = plan != NULL && review_write_preview(plan, simulator, cluster, err);
	plan_free(plan);
	simulator_free(simulator);
	arena_free(arena);
	return ok;
}

/* Enough for a certificate with those of its authorities. */
#define PEM_MAX ((size_t)1024 * 1024)

static void review_add_pem(struct review *review, const char *path, const char *user)
{
	struct error err;
	struct bytes pem = { 0 };
	char subject[CERTIFICATE_SUBJECT_SIZE];
	struct machine_certificate certificate = { .file = path, .user = user, .subject = subject };
	if (whole_file_read(path, PEM_MAX, &pem, &err) && pem.len > 0 &&
	    certificate_read(pem.data, &certificate.from_ms, &certificate.until_ms, subject))
		review_add_certificate(review, "this host", &certificate);
	bytes_done(&pem);
}

/* Adds the readable certificates of this machine, besides HAProxy's: those of `holter serve` and of fencing devices. */
static void review_add_certificates(struct review *review, const struct settings *settings,
				    const struct cluster *cluster)
{
	const char *own = settings_text(settings, OPT_TLS_CERT);
	if (own != NULL)
		review_add_pem(review, own, "holter serve");
	for (size_t i = 0; cluster->cib != NULL && i < cluster->cib->resource_count; i++) {
		const struct cib_resource *r = &cluster->cib->resources[i];
		for (size_t p = 0; cib_is_fencing(r) && p < r->parameters.count; p++) {
			const struct cib_pair *pair = &r->parameters.items[p];
			/* "tlscert", "cacert" */
			if (pair->name != NULL && pair->value != NULL && !pair->masked &&
			    strstr(pair->name, "cert") != NULL && pair->value[0] == '/')
				review_add_pem(review, pair->value, r->id);
		}
	}
}

#define TIMEOUT_MS 10000
/* A haproxy.cfg with 100,000 servers is smaller. */
#define CONF_MAX ((size_t)16 * 1024 * 1024)

static bool review_read_text(const char *path, struct bytes *raw, struct bytes *text,
			     struct error *err)
{
	return whole_file_read(path, CONF_MAX, raw, err) &&
	       (decode_whole(raw->data, raw->len, CONF_MAX, text, err) ||
		error_prefix(err, "%s", path));
}

/* When a step that begins now runs out of time. */
static int64_t review_deadline_ms(const struct settings *settings)
{
	return clock_mono_ms() + settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS);
}

static bool review_read_conf(struct review *review, const char *path, int64_t until_ms,
			     struct error *err)
{
	struct review_conf conf = { .daemon = CONF_COROSYNC, .name = path };
	const bool ok =
		review_read_text(path, &conf.raw, &conf.text, err) &&
		(review_conf_add(review, &conf, until_ms, err) || error_prefix(err, "%s", path));
	review_conf_done(&conf);
	return ok;
}

/* Adds the files of --corosync-conf. The user named them, so an unreadable one is an error. */
static bool review_add_named_confs(struct review *review, const struct settings *settings,
				   struct error *err)
{
	const int64_t until_ms = review_deadline_ms(settings);
	const char *list = settings_text(settings, OPT_COROSYNC_CONF);
	for (size_t len; *list != '\0'; list += len + (list[len] == ',')) {
		len = strcspn(list, ",");
		if (!review_read_conf(review, arena_strndup(settings->arena, list, len), until_ms,
				      err))
			return false;
	}
	return true;
}

/* The kind of machine data in a document; MACHINE_TEXT_COUNT: none. */
static enum machine_text review_machine_kind(enum saved_form form)
{
	static const struct {
		enum saved_form form;
		enum machine_text text;
	} kinds[] = {
		{ SAVED_PACKAGES, MACHINE_PACKAGES },
		{ SAVED_UNITS, MACHINE_UNITS },
		{ SAVED_KERNEL, MACHINE_KERNEL },
		{ SAVED_SBD_CONF, MACHINE_SBD },
		{ SAVED_CERTIFICATES, MACHINE_CERTIFICATES },
		{ SAVED_AGENTS, MACHINE_AGENTS },
	};
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		if (kinds[i].form == form)
			return kinds[i].text;
	}
	return MACHINE_TEXT_COUNT;
}

/* The daemon that a document configures; CONF_DAEMON_COUNT: none. */
static enum conf_daemon review_document_daemon(enum saved_form form)
{
	switch (form) {
	case SAVED_COROSYNC_CONF: return CONF_COROSYNC;
	case SAVED_HAPROXY_CONF: return CONF_HAPROXY;
	case SAVED_KEEPALIVED_CONF: return CONF_KEEPALIVED;
	default: return CONF_DAEMON_COUNT;
	}
}

/* What the host of this name reports about its daemons, or NULL. */
static const struct network_facts *review_find_facts(const struct network *network,
						     const char *name)
{
	const struct network_facts *local = NULL;
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (same_text(host->name, name) || same_text(host->login, name))
			return host->facts;
		if (host->login == NULL && network->host_count == 1)
			local = host->facts;
	}
	return local;
}

/* Adds the errors that `haproxy -c` has found on the hosts themselves. */
static void review_add_host_verdicts(struct review *review, const struct network *network,
				     struct arena *arena)
{
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		const struct conf_message refusal = { .daemon = CONF_HAPROXY,
						      .grade = CONF_MESSAGE_REFUSAL,
						      .text = host->facts->haproxy_error };
		if (refusal.text != NULL)
			review_add_conf_message(
				review, &refusal,
				arena_printf(arena, "haproxy -c on %s", host->name));
	}
}

/* The files of HAProxy go to `haproxy`, for review_haproxy_add(). */
static void review_add_document(struct review *review, const struct network *network,
				const struct saved_history *saved, size_t index, int64_t until_ms,
				struct vec *haproxy)
{
	struct error err;
	const struct saved_document *document = &saved->documents[index];
	const enum machine_text what = review_machine_kind(document->form);
	struct review_conf conf = { .daemon = review_document_daemon(document->form),
				    .name = document->node,
				    .file = document->source,
				    .is_collected = true };
	if (what == MACHINE_TEXT_COUNT && conf.daemon == CONF_DAEMON_COUNT)
		return;
	conf.facts = review_find_facts(network, conf.name);
	bool ok = saved_history_read(saved, index, &conf.text, &err);
	const bool has_text = ok && conf.text.len > 0;
	if (has_text && conf.daemon == CONF_DAEMON_COUNT) {
		review_add_machine(review, document->node, what, conf.text.data, conf.text.len);
	} else if (has_text) {
		ok = saved_history_read_packed(saved, index, &conf.raw, &err);
		if (ok && conf.daemon == CONF_HAPROXY) {
			VEC_PUSH(haproxy, struct review_conf, conf);
			return;
		}
		ok = ok && review_conf_add(review, &conf, until_ms, &err);
	}
	if (!ok) {
		error_prefix(&err, "%s", document->source);
		review_note(review, err.text);
	}
	review_conf_done(&conf);
}

/* Adds the nodes' files and data, as far as readable. Consumes `haproxy`, the known files. */
static void review_add_machines(struct review *review, const struct settings *settings,
				const struct cluster *cluster, const struct saved_history *saved,
				struct vec *haproxy)
{
	const struct network *network = network_of(cluster);
	const bool skips_corosync = settings_text(settings, OPT_COROSYNC_CONF) != NULL ||
				    snapshot_is_haproxy_only(cluster->snapshot);
	const int64_t until_ms = review_deadline_ms(settings);
	review_add_host_verdicts(review, network, settings->arena);
	/* The packages come first: they tell which version a file was written for. */
	for (size_t i = 0; saved != NULL && i < saved->document_count; i++) {
		if (saved->documents[i].form == SAVED_PACKAGES)
			review_add_document(review, network, saved, i, until_ms, haproxy);
	}
	for (size_t i = 0; saved != NULL && i < saved->document_count; i++) {
		const enum saved_form form = saved->documents[i].form;
		if (form != SAVED_PACKAGES && (!skips_corosync || form != SAVED_COROSYNC_CONF))
			review_add_document(review, network, saved, i, until_ms, haproxy);
	}
	review_haproxy_add(review, haproxy, saved != NULL, review_deadline_ms(settings));
}

/* Reads a live cluster's files. Those that an HAProxy is known to load go to `haproxy`. */
static struct saved_history *review_collect(const struct settings *settings,
					    const struct cluster_settings *hosts,
					    const struct cluster *cluster, struct vec *haproxy)
{
	struct error err;
	struct collect_site site = { .network = network_of(cluster), .arena = settings->arena };
	struct saved_history *saved = collect_configuration(settings, hosts, &site, &err);
	VEC_FOREACH (const struct loaded_file, file, &site.haproxy_files) {
		struct review_conf conf = { .daemon = CONF_HAPROXY,
					    .name = file->node,
					    .file = file->name,
					    .is_collected = true,
					    .is_loaded = true,
					    .facts = review_find_facts(site.network, file->node) };
		bytes_append(&conf.raw, file->data, file->len);
		/* HAProxy's own check then says what is wrong with it. */
		if (!decode_whole(file->data, file->len, CONF_MAX, &conf.text, &err)) {
			bytes_reset(&conf.text);
			bytes_append(&conf.text, file->data, file->len);
		}
		VEC_PUSH(haproxy, struct review_conf, conf);
	}
	vec_done(&site.haproxy_files);
	return saved;
}

/* Adds the accepted findings of a cluster with this name; NULL: it has none. */
static void review_add_accepted(struct review *review, const char *cluster)
{
	struct error err;
	size_t count;
	struct arena *arena = arena_new();
	const struct accepted *items =
		cluster == NULL ? NULL
				: accepted_read(cluster, clock_wall_ms(), arena, &count, &err);
	for (size_t i = 0; items != NULL && i < count; i++)
		review_accept(review, &items[i]);
	arena_free(arena);
}

/* Appends the last CIB without a status. False if there is none. */
static bool review_read_configuration(const struct saved_history *saved, struct bytes *text)
{
	struct error err;
	for (size_t i = saved == NULL ? 0 : saved->document_count; i-- > 0;) {
		if (saved->documents[i].form == SAVED_CONFIGURATION)
			return saved_history_read(saved, i, text, &err);
	}
	return false;
}

/* Asks the scheduler: first for the loss of each node, then for the experiments, all within --timeout. */
static void review_simulate(struct review *review, const struct settings *settings,
			    const struct cluster *cluster, const struct saved_history *saved,
			    const char *host)
{
	struct error err;
	struct bytes text = { 0 };
	if (settings_text(settings, OPT_REVIEW_FOR) != NULL || cluster->cib == NULL)
		return;
	const int64_t limit_ms = settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS);
	const int64_t until_ms = clock_mono_ms() + limit_ms;
	bool has_status = review_read_cib(saved, &text, &err);
	if (!has_status)
		review_note(review, arena_printf(settings->arena, "node loss was not simulated: %s",
						 err.text));
	if (!has_status && !review_read_configuration(saved, &text)) {
		bytes_done(&text);
		return;
	}
	struct simulator *simulator = simulator_new(text.data, text.len, limit_ms, &err);
	bytes_done(&text);
	if (simulator == NULL) {
		review_note(review, err.text);
		return;
	}
	simulator_use_host(simulator, settings, host);
	if (has_status)
		review_simulate_losses(review, simulator, cluster, until_ms);
	simulator_experiment(simulator, review, has_status);
	simulator_free(simulator);
}

/* Time limit for reading a long saved history. */
#define HISTORY_READ_MS 3000

/* Adds how long actions took before, the newest first. */
static void review_add_durations(struct review *review, const struct settings *settings,
				 const struct saved_history *saved)
{
	struct replay_state *state = replay_state_new(saved, settings_zone(settings));
	int64_t until_ms = clock_mono_ms() + HISTORY_READ_MS;
	state->states_only = true;
	/* The last CIB is the one under review. */
	size_t last = chosen_last_cib(saved);
	for (size_t i = last == SIZE_MAX ? 0 : last; i-- > 0 && clock_mono_ms() < until_ms;) {
		if (saved->documents[i].form != SAVED_CIB)
			continue;
		replay_state_go_to(state, saved->documents[i].at_ms);
		replay_state_read(state);
		if (state->sources[0].section != NULL)
			review_add_earlier(review, state->sources[0].section->data.pacemaker);
	}
	replay_state_free(state);
}

/* The steps of a finding's command as one line in a dialect, or NULL. */
static const char *review_equivalent(const struct finding *finding, const struct equivalents *in,
				     struct arena *arena)
{
	struct error err;
	const char *line = NULL;
	struct plan *plan = review_make_plan(finding, in->cluster, arena, &err);
	for (size_t i = 0; plan != NULL && i < plan->steps.count; i++) {
		const struct step shown = equivalent_step(in, plan_step(plan, i), arena);
		size_t count = 0;
		if (shown.kind != STEP_TOOL)
			continue;
		while (shown.argv[count] != NULL)
			count++;
		const char *command = shell_command(arena, shown.argv, count);
		line = line == NULL || command == NULL
			       ? command
			       : arena_printf(arena, "%s && %s", line, command);
		if (line == NULL)
			break;
	}
	plan_free(plan);
	return same_text(line, finding->command) ? NULL : line;
}

static void review_add_equivalents(struct findings *findings, const struct settings *settings,
				   const struct cluster *cluster)
{
	const struct equivalents in = { dialect_parse(settings_text(settings, OPT_DIALECT)),
					cluster };
	for (size_t i = 0; in.dialect != DIALECT_AUTO && i < findings->count; i++) {
		struct finding *finding = &findings->items[i];
		if (finding->command != NULL)
			finding->equivalent = review_equivalent(finding, &in, findings->arena);
	}
}

static int review_finish(struct review *review, const struct settings *settings,
			 const struct cluster *cluster, const struct saved_history *saved,
			 struct review_report *report)
{
	struct error err;
	const char *which = settings_text(settings, OPT_REVIEW_PREVIEW);
	const struct review_wish wish = {
		.all = settings_bool(settings, OPT_ALL) || which != NULL,
		.upgrade = settings_text(settings, OPT_REVIEW_FOR) != NULL,
	};
	struct findings *findings = review_end(review, &wish);
	review_add_equivalents(findings, settings, cluster);
	report->findings = findings;
	report->is_unfolded = wish.all;
	report->ascii = settings_bool(settings, OPT_ASCII);
	struct bytes cib = { 0 };
	bool ok;
	if (which == NULL)
		ok = findings_write(report, settings_text(settings, OPT_FORMAT), stdout, &err);
	else
		ok = review_read_cib(saved, &cib, &err) &&
		     review_write_effects(which, findings, cluster, &cib, settings,
					  report->tools_host, &err);
	bytes_done(&cib);
	review_findings_free(findings);
	return ok ? EXIT_SUCCESS : error_tell(&err, EXIT_USAGE);
}

/* Adds a daemon's configuration file. `label` is NULL if it is the only one of its kind. Returns
 * the exit status with which the review must end, or 0. */
static int review_add_file(struct review *review, const struct settings *settings,
			   const struct input *input, const char *label, struct vec *haproxy)
{
	struct error err;
	struct review_conf conf = { .daemon = CONF_KEEPALIVED, .name = label, .file = input->name };
	if (!input->is_part)
		conf.path = review_includes_path(input->word, settings->arena);
	if ((input->detected.kinds & FILE_HAPROXY_CONF) != 0)
		conf.daemon = CONF_HAPROXY;
	else if ((input->detected.kinds & FILE_COROSYNC_CONF) != 0)
		conf.daemon = CONF_COROSYNC;
	if (!review_read_text(input->path, &conf.raw, &conf.text, &err)) {
		review_conf_done(&conf);
		return error_tell(&err, EXIT_NOT_READ);
	}
	if (conf.daemon == CONF_HAPROXY) {
		VEC_PUSH(haproxy, struct review_conf, conf);
		return 0;
	}
	if (!review_conf_add(review, &conf, review_deadline_ms(settings), &err))
		review_add_conf_message(
			review,
			&(struct conf_message){ .daemon = conf.daemon,
						.grade = CONF_MESSAGE_REFUSAL,
						.text = err.text },
			arena_printf(settings->arena, "%s: its syntax",
				     text_or(label, conf_daemons[conf.daemon].file)));
	review_conf_done(&conf);
	return 0;
}

/* Returns as review_add_file(). */
static int review_add_files(struct review *review, const struct settings *settings,
			    const struct inputs *inputs, struct vec *haproxy)
{
	int status = 0;
	for (size_t i = 0; status == 0 && i < inputs->count; i++) {
		const struct input *input = &inputs->items[i];
		const unsigned kind = input->detected.kinds & FILES_DAEMON_CONF;
		const char *label =
			inputs_count(inputs, kind | FILES_SAVED_HISTORY) > 1 ? input->name : NULL;
		if (kind != 0)
			status = review_add_file(review, settings, input, label, haproxy);
	}
	review_includes_offer(review, inputs, settings->arena);
	if ((inputs->kinds & FILE_PCS_CONF) != 0)
		review_omit_level_ids(review);
	if (inputs->has_excerpt)
		review_set_excerpt(review);
	VEC_FOREACH (const char *const, note, &inputs->notes)
		review_note(review, *note);
	if (inputs_count(inputs, FILE_CIB) > 1)
		review_note(review, "of several CIBs, only the newest was reviewed");
	return status;
}

/* `saved` has the nodes' files, or is NULL. `inputs` is NULL for a live cluster, and `haproxy` is
 * then from review_collect(). */
static int review_cluster(const struct settings *settings, const struct cluster *cluster,
			  const struct saved_history *saved, const struct inputs *inputs,
			  struct vec haproxy, struct review_report *report)
{
	struct error err;
	bool named = settings_text(settings, OPT_COROSYNC_CONF) != NULL;
	struct review *review = review_new(cluster, report->at_ms);
	int status = inputs == NULL ? 0 : review_add_files(review, settings, inputs, &haproxy);
	if (status == 0 && named && !review_add_named_confs(review, settings, &err))
		status = error_tell(&err, EXIT_USAGE);
	if (status != 0) {
		VEC_FOREACH (struct review_conf, conf, &haproxy)
			review_conf_done(conf);
		vec_done(&haproxy);
		review_cancel(review);
		return status;
	}
	review_add_machines(review, settings, cluster, saved, &haproxy);
	if (inputs == NULL)
		review_add_certificates(review, settings, cluster);
	for (size_t i = 0; saved != NULL && i < saved->note_count; i++)
		review_note(review, saved->notes[i]);
	review_add_accepted(review, report->acks_name);
	if (inputs != NULL && saved != NULL && saved->document_count > 1)
		review_add_durations(review, settings, saved);
	if (inputs == NULL || !inputs->has_excerpt)
		review_simulate(review, settings, cluster, saved, report->tools_host);
	return review_finish(review, settings, cluster, saved, report);
}

/* Whether a saved history has a daemon's configuration and no CIB, as that of a load balancer
 * does. */
static bool review_has_only_confs(const struct saved_history *saved)
{
	bool has_conf = false;
	for (size_t i = 0; i < saved->document_count; i++) {
		const enum saved_form form = saved->documents[i].form;
		if (document_has_cib(form))
			return false;
		has_conf = has_conf || review_document_daemon(form) != CONF_DAEMON_COUNT;
	}
	return has_conf;
}

/* Reviews configuration files without a cluster. Frees `saved`, which may be NULL. */
static int review_alone(const struct settings *settings, struct saved_history *saved,
			const struct inputs *inputs, struct review_report *report)
{
	struct snapshot *snapshot = snapshot_new(0);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	const int status =
		review_cluster(settings, cluster, saved, inputs, (struct vec){ 0 }, report);
	saved_history_free(saved);
	cluster_free(cluster);
	snapshot_unref(snapshot);
	return status;
}

/* Replaces the output of `crm configure show` with the CIB that it describes. */
static bool review_convert_crm(const struct settings *settings, struct inputs *inputs, size_t index,
			       struct error *err)
{
	const struct input *input = &inputs->items[index];
	const int64_t limit_ms = settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS);
	struct bytes text = { 0 };
	struct bytes cib = { 0 };
	struct error why;
	struct bytes raw = { 0 };
	bool ok = review_read_text(input->path, &raw, &text, err);
	bytes_done(&raw);
	if (ok && !review_file_convert_crm(&text, limit_ms, &cib, &why))
		ok = error_set(err,
			       "%s is the output of crm configure show, and %s; use the output of "
			       "\"cibadmin --query\"",
			       input->name, why.text);
	ok = ok && inputs_replace(inputs, index, &cib, err);
	bytes_done(&text);
	bytes_done(&cib);
	return ok;
}

int review_files(const struct settings *settings, struct inputs *inputs)
{
	struct error err;
	clock_show_zone(settings_zone(settings));
	bool ok = inputs_complete(inputs, settings, &err);
	for (size_t i = 0; ok && i < inputs->count; i++) {
		if ((inputs->items[i].detected.kinds & FILE_CRM_CONF) != 0)
			ok = review_convert_crm(settings, inputs, i, &err);
		else if ((inputs->items[i].detected.kinds & FILE_PCS_CONF) != 0)
			ok = review_file_convert_pcs(inputs, i, &err);
	}
	/* Other states add to a CIB, but are not enough for a review. */
	const bool has_cluster = (inputs->kinds & (FILE_CIB | FILES_SAVED_HISTORY)) != 0;
	const unsigned states =
		has_cluster ? FILES_SAVED_HISTORY | (FILES_STATE & ~FILE_STATUS_TEXT) : 0;
	if (!ok || !inputs_accept(inputs, states | FILES_DAEMON_CONF, &err))
		return error_tell(&err, EXIT_NOT_READ);
	struct review_report report = {
		.cluster = inputs_names(inputs, states | FILES_DAEMON_CONF, settings->arena),
		.acks_name = settings->clusters[0].name,
		.at_ms = CLOCK_UNKNOWN,
	};
	if (!has_cluster)
		return review_alone(settings, NULL, inputs, &report);
	struct saved_cluster saved;
	struct saved_history *history = inputs_open_history(inputs, states, &err);
	if (history != NULL && review_has_only_confs(history))
		return review_alone(settings, history, inputs, &report);
	if (history == NULL || !saved_cluster_open(&saved, settings, history, report.cluster, &err))
		return error_tell(&err, EXIT_NOT_READ);
	report.at_ms = saved.at_ms;
	const int status = review_cluster(settings, saved.cluster, history, inputs,
					  (struct vec){ 0 }, &report);
	saved_cluster_close(&saved);
	return status;
}

struct findings *review_quickly(const struct settings *settings, size_t number,
				const struct world_cluster *wc)
{
	const struct cluster *cluster = wc->cluster;
	struct vec haproxy = { 0 };
	const struct review_wish wish = { .all = false };
	struct review *review = review_new(cluster, clock_wall_ms());
	struct saved_history *saved =
		review_collect(settings, &settings->clusters[number], cluster, &haproxy);
	review_add_machines(review, settings, cluster, saved, &haproxy);
	review_add_certificates(review, settings, cluster);
	saved_history_free(saved);
	review_add_accepted(review, owners_find(OWNERS_ACKS(wc->name), wc->site, settings->arena));
	return review_end(review, &wish);
}

int review_run(const struct settings *settings)
{
	struct error err;
	clock_show_zone(settings_zone(settings));
	const struct read_once_options options = {
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS),
	};
	struct cluster_settings cluster;
	bool ok = settings_check_one_cluster(settings, &err) &&
		  chosen_cluster(settings, 0, &cluster, &err);
	struct read_once *reading = ok ? read_once_run(settings, &options, &err) : NULL;
	if (reading == NULL)
		return error_tell(&err, EXIT_USAGE);
	const struct world world = read_once_world(reading);
	const struct world_cluster *wc = &world.clusters[0];
	int status = EXIT_NOT_READ;
	if (wc->cluster == NULL || (wc->cluster->cib == NULL && wc->cluster->proxy_count == 0)) {
		error_set(&err, "could not read the Pacemaker configuration");
		error_tell(&err, status);
	} else {
		/* Discovery has found Pacemaker unused, even if its tools are installed. */
		if (cluster.pacemaker.kind == SOURCE_AUTO && snapshot_is_haproxy_only(wc->snapshot))
			cluster.pacemaker.kind = SOURCE_OFF;
		struct vec haproxy = { 0 };
		struct saved_history *saved =
			review_collect(settings, &cluster, wc->cluster, &haproxy);
		struct review_report report = { .cluster = wc->name,
						.acks_name = owners_find(OWNERS_ACKS(wc->name),
									 wc->site, settings->arena),
						.at_ms = world.now_ms };
		const struct source *pacemaker =
			engine_source(read_once_engine(reading, 0), SECTION_PACEMAKER, NULL);
		if (pacemaker != NULL && pacemaker->kind == SOURCE_SSH)
			report.tools_host = pacemaker->host;
		status = review_cluster(settings, wc->cluster, saved, NULL, haproxy, &report);
		saved_history_free(saved);
	}
	read_once_free(reading);
	return status;
}
