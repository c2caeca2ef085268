/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on sources that cannot be read, and on a cluster that has not formed yet. */

#include <string.h>

#include "base/clock.h"
#include "base/host.h"
#include "base/program.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "model/cib_option.h"
#include "model/daemon.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/network/passive.h"
#include "model/source_title.h"
#include "model/visibility.h"

static const char *sources_reason(const struct snapshot_source *source)
{
	return text_if_empty(source->status.reason, "reason unknown");
}

static const char *sources_state_evidence(struct rule_context *ctx,
					  const struct snapshot_source *source)
{
	return rules_text(ctx, "%s: state=%s, %s", SOURCE_TITLE(source->name),
			  fetch_state_name(source->status.state), sources_reason(source));
}

static const char *sources_title(struct rule_context *ctx, const struct snapshot_source *source)
{
	return rules_text(ctx, "%s", SOURCE_TITLE(source->name));
}

static const char *sources_daemon(const struct snapshot_source *source)
{
	return source->section_kind == SECTION_PACEMAKER ? "Pacemaker"
	       : source->section_kind == SECTION_HAPROXY ? "HAProxy"
							 : source->name;
}

/* "holter cannot read HAProxy on lb1". The daemon may be healthy, so it is not the subject. */
static struct statement sources_say(struct rule_context *ctx, const struct snapshot_source *source,
				    enum verb verb, const char *text)
{
	return (struct statement){ .name = "holter",
				   .verb = verb,
				   .state = rules_words(ctx, text, " ", sources_daemon(source)),
				   .location = source->instance };
}

/* Returns the first source if all have failed, else NULL. Sets `count` to their number. */
static const struct snapshot_source *sources_all_failed(const struct snapshot *snapshot,
							size_t *count)
{
	const struct snapshot_source *first = NULL;
	*count = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (visibility_of(source) == VISIBILITY_ABSENT)
			continue;
		if (!visibility_has_failed(source))
			return NULL;
		if ((*count)++ == 0)
			first = source;
	}
	return first;
}

static bool sources_is_pacemaker_denied(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER &&
		    snapshot_was_denied(&source->status))
			return true;
	}
	return false;
}

/* If Pacemaker refuses this user, the cluster is running, and an ambiguous error of another source is a refusal as well. */
static bool sources_is_denied(const struct snapshot *snapshot, const struct snapshot_source *source)
{
	return snapshot_was_denied(&source->status) ||
	       (visibility_has_failed(source) && source->status.failure == FAILURE_MAYBE_DENIED &&
		sources_is_pacemaker_denied(snapshot));
}

/* What a user needs to read a source that denied access. */
static const char *sources_rights_advice(const struct snapshot_source *source)
{
	if (source->status.failure == FAILURE_SUDO_TTY)
		return "sudoers has requiretty; exempt this user with '!requiretty'";
	if (source->status.failure == FAILURE_SUDO_NOEXEC)
		return "sudoers has noexec; uncomment the '!noexec' line in /etc/sudoers.d/holter";
	if (source->status.failure == FAILURE_SUDO_DENIED)
		return "sudo denied access; add this user to the group haclient or the sudo role "
		       "HOLTER_READ";
	if (source->section_kind == SECTION_PACEMAKER)
		return "add this user to the group haclient or the sudo role HOLTER_READ";
	if (source->section_kind == SECTION_COROSYNC)
		return "add this user to the group haclient and install holter-node's sudo rules";
	return "add this user to the group that owns the HAProxy socket and configuration, or to "
	       "haclient with holter-node's sudo rules";
}

static const char *sources_permission_advice(struct rule_context *ctx,
					     const struct snapshot_source *source)
{
	if (source->host == NULL && !snapshot_is_sudo_default(source->status.failure))
		return rules_words(ctx, sources_rights_advice(source), ", or run \"",
				   program_sudo_command(), "\"");
	if (barrier_is_sudo(source->barrier))
		return rules_words(ctx, barrier_cause(source->barrier), "; ",
				   barrier_advice(source->barrier));
	return sources_rights_advice(source);
}

/* Its daemon may just as well be stopped, so this changes no severity. */
static bool sources_may_lack_sudo(const struct snapshot_source *source)
{
	return barrier_is_sudo(source->barrier) && source->section == NULL &&
	       source->status.failure == FAILURE_MAYBE_DENIED;
}

/* What keeps holter from each source of a cluster in which all have failed, or BARRIER_NONE. */
static enum barrier sources_shared_barrier(const struct snapshot *snapshot,
					   const struct snapshot_source *first)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (visibility_has_failed(&snapshot->sources[i]) &&
		    snapshot->sources[i].barrier != first->barrier)
			return BARRIER_NONE;
	}
	return first->barrier;
}

/* Whether a login is all that holter lacks, for each source that has failed. */
static bool sources_are_barred(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (visibility_has_failed(source) && visibility_barrier(source) == BARRIER_NONE)
			return false;
	}
	return true;
}

void rule_permission_denied(struct rule_context *ctx)
{
	size_t failed;
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	const struct snapshot_source *first = sources_all_failed(snapshot, &failed);
	if (first == NULL || !snapshot_was_denied(&first->status))
		return;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	p->statement =
		(struct statement){ .name = "holter",
				    .verb = VERB_CANNOT,
				    .state = "read the cluster",
				    .why = rules_words(ctx, "permission denied; ",
						       sources_permission_advice(ctx, first)) };
	if (first->section_kind == SECTION_PACEMAKER &&
	    (first->host == NULL || first->barrier == BARRIER_NONE) &&
	    !snapshot_is_sudo_default(first->status.failure))
		p->statement.then = "with ACLs enabled, the user also needs an ACL role";
	p->is_barred = sources_are_barred(snapshot);
	p->evidence = sources_state_evidence(ctx, first);
}

static bool sources_is_vip_known(const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (vip->holding == HOLDING_ELSEWHERE || vip->holding == HOLDING_NONE ||
		    (vip->frontends.count > 0 && network_is_haproxy_down(vip->holder)))
			return true;
	}
	return false;
}

void rule_cluster_unreachable(struct rule_context *ctx)
{
	size_t failed;
	const struct snapshot_source *first = sources_all_failed(ctx->cluster->snapshot, &failed);
	/* The hosts of a keepalived pair respond, although their HAProxys do not. */
	if (first == NULL || snapshot_was_denied(&first->status) ||
	    snapshot_cannot_poll(ctx->cluster->snapshot) ||
	    (first->section_kind == SECTION_HAPROXY && sources_is_vip_known(ctx->cluster)))
		return;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	const bool is_file = failed == 1 && text_is_choice("file|cib", first->kind);
	const bool is_reached = first->status.failure == FAILURE_TOO_LARGE;
	p->statement = (struct statement){ .name = "holter",
					   .verb = VERB_CANNOT,
					   .state = is_file      ? "read the file"
						    : is_reached ? "read the cluster"
								 : "reach the cluster",
					   .why = sources_reason(first) };
	if (failed > 1)
		p->statement.why = rules_text(ctx, "none of the %zu sources is responding", failed);
	const enum barrier barrier = sources_shared_barrier(ctx->cluster->snapshot, first);
	if (barrier_is_ssh(barrier)) {
		p->statement.state = "log in to the cluster";
		p->statement.why = barrier_cause(barrier);
		p->statement.then = barrier_advice(barrier);
	} else if (sources_may_lack_sudo(first)) {
		p->statement.then = sources_permission_advice(ctx, first);
	} else if (failed > 1 && visibility_reaches_no_host(ctx->cluster->snapshot)) {
		p->statement.why = "ssh fails for every host";
		p->statement.reason = sources_reason(first);
	}
	p->is_barred = sources_are_barred(ctx->cluster->snapshot);
	p->evidence = sources_state_evidence(ctx, first);
}

static const char *sources_host_text(const struct snapshot_source *source)
{
	if (source->host != NULL)
		return source->host;
	return strcmp(source->kind, "local") == 0 ? "this host" : "the monitored host";
}

/* Reports the first source of a kind whose daemon does not run. */
static void sources_add_not_running(struct rule_context *ctx, enum section_kind kind,
				    const char *name, const char *unit)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != kind || !daemon_is_not_running(source))
			continue;
		struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
		if (p == NULL)
			return;
		p->statement = (struct statement){ .name = name,
						   .verb = VERB_IS_NOT,
						   .state = "running",
						   .location = sources_host_text(source) };
		p->node = source->host;
		p->stopped_hosts = source->status.stopped_hosts;
		p->stopped_at_once = source->status.stopped_at_once;
		p->evidence = sources_state_evidence(ctx, source);
		p->advice.first = rules_look_on(ctx, source->host, "systemctl", "status", unit);
	}
}

void rule_corosync_down(struct rule_context *ctx)
{
	/* Pacemaker needs corosync to answer: if it does, this is a matter of rights. */
	if (!ctx->pacemaker_now && !sources_is_pacemaker_denied(ctx->cluster->snapshot))
		sources_add_not_running(ctx, SECTION_COROSYNC, "corosync", "corosync");
}

void rule_pacemaker_not_running(struct rule_context *ctx)
{
	sources_add_not_running(ctx, SECTION_PACEMAKER, "Pacemaker", "pacemaker");
}

/* The command that shows why a daemon of this host does not answer; NULL: the error is another one. */
static const struct remedy_step *sources_daemon_step(struct rule_context *ctx,
						     const struct snapshot_source *source)
{
	if (strcmp(source->kind, "local") != 0 || source->status.failure != FAILURE_LATE)
		return NULL;
	return source->section_kind == SECTION_PACEMAKER
		       ? rules_look(ctx, "systemctl", "status", "pacemaker")
	       : source->section_kind == SECTION_COROSYNC
		       ? rules_look(ctx, "systemctl", "status", "corosync")
		       : NULL;
}

/* ssh reports a stopped HAProxy like a socket that it may not forward to. Its host knows better. */
static void sources_explain_stopped(struct rule_context *ctx, struct problem *p,
				    const struct network_host *host)
{
	p->statement = (struct statement){ .name = "HAProxy",
					   .verb = VERB_IS_NOT,
					   .state = "running",
					   .location = host->name,
					   .reason = network_haproxy_reason(host),
					   .then = p->statement.then };
	p->short_title = "NO HAPROXY";
	p->advice.first = rules_look_on(ctx, host->login, "systemctl", "status",
					facts_haproxy_unit(host->facts));
}

static void sources_explain_login(struct rule_context *ctx, struct problem *p,
				  const struct snapshot_source *source)
{
	p->statement.state = "log in";
	p->statement.location = host_name(source->host);
	p->statement.to_location = true;
	p->statement.why = barrier_cause(source->barrier);
	p->statement.then = rules_words(ctx, sources_daemon(source), " there is not monitored; ",
					barrier_advice(source->barrier));
}

/* A HAProxy cannot respond if its host is dead, or Pacemaker does not run it there. */
static void sources_relate_haproxy(struct rule_context *ctx, uint32_t hop,
				   const struct snapshot_source *source)
{
	const struct cluster *c = ctx->cluster;
	const size_t node = cluster_source_node(c, source);
	if (node == CLUSTER_NONE)
		return;
	const struct pcmk_node *pcmk = c->nodes[node].pcmk;
	if ((c->pacemaker == NULL && c->corosync == NULL) || pacemaker_node_is_unclean(pcmk))
		hops_relate(ctx, hop, NEEDS, HOP_NODE, c->nodes[node].name);
	for (size_t i = 0; i < c->balancer_count; i++) {
		const struct pcmk_resource *haproxy = c->resources[c->balancers[i]].pcmk;
		if (haproxy->failed == TRI_TRUE && pcmk_is_on(haproxy, c->nodes[node].name))
			path_relate(ctx->path, hop, RUNS_IN,
				    hops_get_instance(ctx, haproxy->id, c->nodes[node].name));
	}
	if (c->balancer_count == 0 || passive_is_active(c, node))
		return;
	hops_relate(ctx, hop, NEEDS, HOP_NODE, c->nodes[node].name);
	hops_relate(ctx, hop, NEEDS, HOP_QUORUM, "");
	hops_relate(ctx, hop, NEEDS, HOP_RESOURCE, c->resources[c->balancers[0]].pcmk->id);
	hops_relate(ctx, hop, NEEDS, HOP_RESOURCE,
		    c->resources[pcmk_unit(c->pacemaker, c->balancers[0])].pcmk->id);
}

/* A missing socket can be a dead HAProxy or a wrong path, so this says only what is at stake. */
static void sources_name_vips(struct rule_context *ctx, struct problem *p, size_t source)
{
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		if (entry->haproxy == PATH_NONE ||
		    path_hop(ctx->path, entry->haproxy)->at != source)
			continue;
		const char *vip = path_hop(ctx->path, entry->vip)->name;
		p->evidence = rules_words(ctx, p->evidence, "; its node holds VIP ", vip);
		if (path_hop(ctx->path, entry->haproxy)->fault == FAULT_UNREADABLE &&
		    !p->is_barred && ctx->cluster->snapshot->sources[source].section == NULL)
			p->statement.then = "the services behind its VIPs are unchecked";
	}
}

void rule_source_failed(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		bool pacemaker = source->section_kind == SECTION_PACEMAKER;
		bool corosync = source->section_kind == SECTION_COROSYNC;
		if (!visibility_has_failed(source) ||
		    (pacemaker && daemon_is_not_running(source)) ||
		    (corosync && rules_has(ctx, PROBLEM_COROSYNC_DOWN) &&
		     daemon_is_not_running(source)))
			continue;
		/* The engine learns that from this join, and older recordings do not say it. */
		if (passive_explains(ctx->cluster, source))
			continue;
		struct problem *p = rules_add_source(ctx, source);
		if (p == NULL)
			continue;
		p->statement = sources_say(ctx, source, VERB_CANNOT, "read");
		p->statement.why = sources_reason(source);
		p->statement.then = source->section == NULL ? NULL : "showing older data";
		p->evidence = sources_state_evidence(ctx, source);
		p->advice.first = sources_daemon_step(ctx, source);
		const struct network_host *host = network_find_host(ctx->cluster, source->instance);
		const bool is_stopped = host != NULL && host->facts->haproxy == PROCESS_STOPPED &&
					!barrier_is_ssh(visibility_barrier(source));
		p->is_barred = visibility_barrier(source) != BARRIER_NONE && !is_stopped &&
			       !snapshot_failed_here(&source->status);
		if (snapshot_failed_here(&source->status)) {
			grade_note(p, GRADE_UNCHECKED);
			hops_relate(ctx, p->hop, NEEDS, HOP_CLUSTER, "");
		} else if (is_stopped) {
			sources_explain_stopped(ctx, p, host);
		} else if (sources_is_denied(snapshot, source)) {
			grade_note(p, GRADE_UNCHECKED);
			p->statement.reason = "permission denied";
			p->statement.why = sources_permission_advice(ctx, source);
		} else if (barrier_is_ssh(visibility_barrier(source))) {
			sources_explain_login(ctx, p, source);
		} else if (p->is_barred || sources_may_lack_sudo(source)) {
			p->statement.then = sources_permission_advice(ctx, source);
		} else if (source->host != NULL && snapshot_is_silent(source) &&
			   liveness_of(ctx->cluster, host_name(source->host)).has_fallen_silent) {
			p->statement.why = rules_words(ctx, host_name(source->host),
						       " is not responding to ssh");
		}
		if (source->section_kind == SECTION_HAPROXY) {
			sources_relate_haproxy(ctx, p->hop, source);
			sources_name_vips(ctx, p, i);
		}
	}
}

void rule_no_stats_socket(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!snapshot_lacks_stats(&source->status))
			continue;
		struct problem *p = rules_add_source(ctx, source);
		if (p == NULL)
			continue;
		p->statement = sources_say(ctx, source, VERB_CANNOT, "read");
		p->statement.why = sources_reason(source);
		p->statement.then = "run \"holter doctor\" for the fix";
		p->evidence = sources_state_evidence(ctx, source);
		if (source->status.failure == FAILURE_PAGE_ELSEWHERE &&
		    ctx->cluster->instance_count > 0) {
			grade_set_basis(p, BASIS_OBSERVED);
			grade_note(p, GRADE_HARMLESS);
		}
	}
}

/* The status alone shows no constraints, addresses or mistakes: without the configuration nobody can say that all is well. */
void rule_configuration_unread(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	const char *why = NULL;
	for (size_t i = 0; i < snapshot->source_count && why == NULL; i++)
		why = snapshot_cib_error(snapshot, &snapshot->sources[i]);
	if (why == NULL || !rules_settles(ctx, "", ctx->limits->unread_ms))
		return;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = "holter",
		.verb = VERB_CANNOT,
		.state = snapshot->cib == NULL ? "read Pacemaker's configuration"
					       : "refresh Pacemaker's configuration",
		.why = why,
	};
	p->evidence = rules_text(ctx, "cib: state=failed, %s", why);
	p->advice.first = rules_look(ctx, "cibadmin", "--query");
}

/* Other tools of Pacemaker list the nodes, too, but not their state. */
static bool sources_has_node_state(const struct pacemaker *pacemaker)
{
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		if (pacemaker->nodes[i].online != TRI_UNKNOWN)
			return true;
	}
	return false;
}

/* Whether a document has no state of any node, backend or server. */
static bool sources_is_empty(const struct section *section)
{
	if (section->kind == SECTION_PACEMAKER)
		return !section->data.pacemaker->is_text && /* rule_status_partial() reports that */
		       !sources_has_node_state(section->data.pacemaker);
	if (section->kind == SECTION_COROSYNC)
		return section->data.corosync->node_count == 0 &&
		       section->data.corosync->quorate == TRI_UNKNOWN;
	if (section->kind != SECTION_HAPROXY)
		return false;
	const struct haproxy *haproxy = section->data.haproxy;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		/* A socket lists all proxies, so frontends without a backend answer by themselves, such as with redirects. */
		if ((row->type == HAP_BACKEND || row->type == HAP_SERVER ||
		     haproxy->info != NULL) &&
		    row->state != HAP_STATE_UNKNOWN)
			return false;
	}
	return true;
}

/* Whether corosync-cfgtool is the only source: connected links do not prove quorum. */
static bool sources_has_only_links(const struct rule_context *ctx, const struct section *section)
{
	return section->kind == SECTION_COROSYNC && ctx->pacemaker == NULL &&
	       section->data.corosync->quorate == TRI_UNKNOWN;
}

void rule_source_empty(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section == NULL || visibility_has_failed(source))
			continue;
		bool nothing = sources_is_empty(source->section);
		if (!nothing && !sources_has_only_links(ctx, source->section))
			continue;
		struct problem *p = rules_add_source(ctx, source);
		if (p == NULL)
			continue;
		bool haproxy = source->section_kind == SECTION_HAPROXY;
		p->statement =
			(struct statement){ .name = sources_title(ctx, source),
					    .verb = VERB_REPORTS,
					    .state = haproxy ? "no backend or server with a state"
							     : "no nodes",
					    .why = source->section->why_empty };
		if (!nothing) {
			p->statement.state = "only links";
			p->statement.then = "quorum state unknown";
		}
		p->evidence = rules_text(ctx, "%s: state=%s, %s", SOURCE_TITLE(source->name),
					 fetch_state_name(source->status.state),
					 nothing ? "empty" : "no quorum state");
	}
}

void rule_rows_malformed(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		const struct section *section = source->section;
		if (section == NULL || section->kind != SECTION_HAPROXY ||
		    section->data.haproxy->malformed_count == 0)
			continue;
		struct problem *p = rules_add_source(ctx, source);
		if (p == NULL)
			continue;
		const struct haproxy *haproxy = section->data.haproxy;
		p->statement = (struct statement){
			.name = sources_title(ctx, source),
			.verb = VERB_HAS,
			.state = rules_text(ctx, "%zu malformed rows in its statistics",
					    haproxy->malformed_count),
			.why = "they are ignored",
		};
		p->evidence = rules_text(ctx, "%s: line %zu is malformed: %.60s",
					 SOURCE_TITLE(source->name), haproxy->malformed[0].line,
					 haproxy->malformed[0].text);
	}
}

void rule_source_stale(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!visibility_is_stale(source))
			continue;
		/* On a busy node, crm_mon can take longer than three intervals. The status line shows the age meanwhile. */
		if (source->section_kind == SECTION_PACEMAKER && snapshot_is_silent(source) &&
		    !rules_settles(ctx, source->name, ctx->limits->unread_ms))
			continue;
		struct problem *p = rules_add_source(ctx, source);
		if (p == NULL)
			continue;
		const char *age = CLOCK_DURATION(fetch_age_ms(&source->status, ctx->now_ms));
		p->statement = sources_say(ctx, source, VERB_HAS, "no recent data from");
		if (strcmp(source->kind, "file") == 0)
			p->statement =
				(struct statement){ .name = sources_title(ctx, source),
						    .verb = VERB_HAS,
						    .state = rules_words(ctx, "data that is ", age,
									 " old") };
		p->statement.why = "what is shown may be out of date";
		p->evidence = rules_text(ctx, "%s: state=stale", SOURCE_TITLE(source->name));
		p->since_ms = source->status.confirmed_ms;
	}
}

void rule_cluster_starting(struct rule_context *ctx)
{
	struct problem *p = ctx->starting ? rules_add(ctx, ENTITY_CLUSTER, "") : NULL;
	if (p == NULL)
		return;
	p->statement =
		(struct statement){ .name = "the cluster",
				    .verb = VERB_IS,
				    .state = "starting",
				    .why = "no DC has been elected and no node has joined yet" };
	p->evidence = rules_text(ctx,
				 "pacemaker: current_dc present=false, %lld nodes unclean=true "
				 "online=false expected_up=%s",
				 (long long)ctx->cluster->counts.nodes.unclean,
				 ctx->pacemaker->is_text ? "?" : "false");
	p->advice.first = rules_look(ctx, "crmadmin", "-D");
}

static void sources_add_option(struct rule_context *ctx, const char *option, const char *value,
			       const struct statement *statement, struct remedy_step reset)
{
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	p->statement = *statement;
	p->evidence = rules_text(ctx, "pacemaker: cluster_options %s=%s", option, value);
	/* An option that is true here is false by default, so it is deleted. */
	p->advice.first =
		rules_with_tool(ctx, reset, "crm_attribute", "--type=crm_config",
				rules_text(ctx, "--name=%s", option),
				strcmp(value, "true") == 0 ? "--delete" : "--update=true");
}

void rule_maintenance_mode(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->pacemaker->summary.maintenance_mode != TRI_TRUE)
		return;
	sources_add_option(
		ctx, "maintenance-mode", "true",
		&(struct statement){ .name = "the cluster",
				     .verb = VERB_IS,
				     .state = "in maintenance mode",
				     .is_effect = true,
				     .why = "new failures will not be detected or recovered" },
		REMEDY_DO(ctx->arena, DO_MAINTENANCE_MODE, "off"));
}

void rule_stop_all(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->pacemaker->summary.stop_all_resources != TRI_TRUE)
		return;
	sources_add_option(ctx, "stop-all-resources", "true",
			   &(struct statement){ .state = "all resources are stopped",
						.why = "stop-all-resources is set" },
			   REMEDY_DO(ctx->arena, DO_DELETE_PROPERTY, "stop-all-resources"));
}

void rule_stonith_disabled(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->pacemaker->summary.stonith_enabled != TRI_FALSE)
		return;
	sources_add_option(ctx, cib_option_name(ctx->cluster, "fencing-enabled"), "false",
			   &(struct statement){ .state = "fencing is disabled",
						.is_effect = true,
						.why = "a node failure can corrupt data" },
			   REMEDY_DO(ctx->arena, DO_FENCING, "on"));
	/* With fencing and no device, Pacemaker manages no resource. */
	if (cluster_can_fence(ctx->cluster))
		return;
	struct advice *advice = &ctx->items[rules_first(ctx, PROBLEM_STONITH_DISABLED)].advice;
	advice->then = rules_after(ctx, "configure a fence device first", advice->first);
	advice->first = NULL;
}
