/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Metrics that no other exporter has: problems, failed actions, fencing, applications, the effects of the loss of a node, and the age of
 * the data. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "config.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/rated.h"
#include "model/fencing.h"
#include "model/live_incident.h"
#include "model/loss.h"
#include "model/problem.h"
#include "report/metrics/metric_family.h"
#include "report/tables/request_rates.h"
#include "report/tables/words.h"

static const struct problems *metrics_own_problems(const struct world_cluster *wc)
{
	static const struct problems none = { .verdict = SEVERITY_UNKNOWN };
	return wc->problems == NULL ? &none : wc->problems;
}

static void metrics_own_put_version(struct metrics *m, UNUSED const struct world_cluster *wc)
{
	metrics_put(m, 1, METRIC_LABELS({ "version", PACKAGE_VERSION }));
}

/* For alerts and dashboards: the label "cluster" exists only if there are several. */
static void metrics_own_put_name(struct metrics *m, const struct world_cluster *wc)
{
	metrics_put(m, 1, METRIC_LABELS({ "name", wc->name }));
}

/* Like the labels of pods in kube-state-metrics: the prefix "label_" separates them from those of a Prometheus target. */
static void metrics_own_put_labels(struct metrics *m, const struct world_cluster *wc)
{
	size_t count = wc->labels == NULL ? 0 : wc->labels->count;
	if (count == 0)
		return;
	struct metric_label *labels = arena_array(m->arena, count + 1, sizeof(*labels));
	for (size_t i = 0; i < count; i++)
		labels[i] = (struct metric_label){
			arena_printf(m->arena, "label_%s", wc->labels->items[i].name),
			wc->labels->items[i].value,
		};
	metrics_put(m, 1, labels);
}

/* Mere information counts as ok. */
static void metrics_own_put_state(struct metrics *m, const struct world_cluster *wc)
{
	enum severity verdict = metrics_own_problems(wc)->verdict;
	if (verdict == SEVERITY_INFO)
		verdict = SEVERITY_OK;
	for (int i = 0; i < SEVERITY_COUNT; i++) {
		if (i != SEVERITY_INFO)
			metrics_put(m, i == (int)verdict,
				    METRIC_LABELS({ "state", severity_name((enum severity)i) }));
	}
}

/* Counts as the console does: a consequence belongs to its cause. */
static void metrics_own_put_counts(struct metrics *m, const struct world_cluster *wc)
{
	struct arena *arena = arena_new();
	const struct rated_list list = rated_list(wc->problems, arena);
	for (int i = SEVERITY_INFO; wc->problems != NULL && i < SEVERITY_COUNT; i++)
		metrics_put(m, (double)list.lines[i],
			    METRIC_LABELS({ "severity", severity_name((enum severity)i) }));
	arena_free(arena);
}

static void metrics_own_visit_problems(struct metrics *m, const struct world_cluster *wc,
				       void (*put)(struct metrics *m,
						   const struct rated_problem *rated))
{
	struct arena *arena = arena_new();
	const struct rated_list list = rated_list(wc->problems, arena);
	for (size_t i = 0; i < list.count; i++)
		put(m, &list.items[i]);
	arena_free(arena);
}

/* Consequences have a label: alerts are for their causes. */
static void metrics_own_put_problem(struct metrics *m, const struct rated_problem *rated)
{
	const struct problem *p = rated->problem;
	metrics_put(
		m, 1,
		METRIC_LABELS({ "code", p->code }, { "severity", severity_name(rated->severity) },
			      { "subject", p->subject },
			      { "consequence", p->cause == PROBLEM_NO_CAUSE ? "false" : "true" },
			      { "acknowledged", rated_is_acked(rated) ? "true" : "false" }));
}

static void metrics_own_put_problems(struct metrics *m, const struct world_cluster *wc)
{
	metrics_own_visit_problems(m, wc, metrics_own_put_problem);
}

/* A metric of its own, since the text of a problem changes while the problem stays the same. */
static void metrics_own_put_text(struct metrics *m, const struct rated_problem *rated)
{
	const struct problem *p = rated->problem;
	if (p->cause == PROBLEM_NO_CAUSE && rated->severity > SEVERITY_INFO)
		metrics_put(m, 1,
			    METRIC_LABELS({ "code", p->code }, { "subject", p->subject },
					  { "text", p->text }));
}

static void metrics_own_put_texts(struct metrics *m, const struct world_cluster *wc)
{
	metrics_own_visit_problems(m, wc, metrics_own_put_text);
}

/* No label changes with the cause, so an alert's "for" is not restarted. */
static void metrics_own_put_incidents(struct metrics *m, const struct world_cluster *wc)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	size_t counts[LIVE_PHASE_COUNT][2] = { 0 };
	for (size_t i = 0; i < all->open_count; i++)
		counts[all->items[i].phase][all->items[i].is_acked]++;
	for (enum live_phase phase = LIVE_STANDING;
	     wc->problems != NULL && phase < LIVE_PHASE_COUNT; phase++) {
		for (size_t is_acked = 0; is_acked <= 1; is_acked++)
			metrics_put(m, (double)counts[phase][is_acked],
				    METRIC_LABELS({ "phase", live_incident_phase_word(phase) },
						  { "acknowledged", is_acked ? "true" : "false" }));
	}
}

static enum hop_state metrics_own_held_state(const struct world_cluster *wc,
					     const struct hop *service)
{
	const struct service_level *level =
		live_incidents_level(wc->problems->incidents, service->name);
	if (level == NULL || level->severity == SEVERITY_INFO || service->state == HOP_DOWN)
		return service->state;
	return level->was_down ? HOP_DOWN : HOP_DEGRADED;
}

static void metrics_own_put_services(struct metrics *m, const struct world_cluster *wc)
{
	const struct path *path = metrics_own_problems(wc)->path;
	if (path == NULL)
		return;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const enum hop_state shown = metrics_own_held_state(wc, hop);
		for (enum hop_state state = HOP_OK; state < HOP_STATE_COUNT; state++)
			metrics_put(m, state == shown,
				    METRIC_LABELS({ "service", hop->name },
						  { "state", path_state_word(state) }));
	}
}

static void metrics_own_put_failures(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->failure_count; i++) {
		const struct pcmk_failure *f = &p->failures[i];
		metrics_put(m, 1,
			    METRIC_LABELS({ "resource", pcmk_failed_name(f) }, { "node", f->node },
					  { "operation", f->task },
					  { "result", pcmk_failure_result(f) }));
	}
}

static void metrics_own_put_fencing(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->fencing_count; i++) {
		const struct pcmk_fencing *f = &p->fencing[i];
		bool pending = f->outcome == PCMK_FENCING_PENDING;
		int64_t ms = pending ? wc->snapshot->wall_ms : f->completed.ms;
		int64_t seconds = ms / 1000;
		if (ms >= 0)
			metrics_put(m, (double)seconds,
				    METRIC_LABELS({ "node", f->target }, { "action", f->action },
						  { "status", f->status }));
	}
}

static void metrics_own_put_fenceable(struct metrics *m, const struct world_cluster *wc)
{
	if (wc->cluster->pacemaker == NULL)
		return;
	struct arena *arena = arena_new();
	const struct fencing fencing = fencing_find(wc->cluster, wc->cluster->cib, arena);
	for (size_t i = 0; i < wc->cluster->node_count; i++) {
		const struct cluster_node *node = &wc->cluster->nodes[i];
		if (node->pcmk != NULL)
			metrics_put_known(m, fencing_of_node(&fencing, node).works,
					  METRIC_LABELS({ "node", node->name }));
	}
	arena_free(arena);
}

static void metrics_own_put_tickets(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->ticket_count; i++) {
		const struct pcmk_ticket *ticket = &p->tickets[i];
		if (ticket->status != NULL)
			metrics_put(m, strcmp(ticket->status, "granted") == 0,
				    METRIC_LABELS({ "ticket", ticket->id }));
	}
}

static void metrics_own_put_applications(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->cluster->application_count; i++) {
		const struct application *a = &wc->cluster->applications[i];
		metrics_put(m, 1,
			    METRIC_LABELS({ "application", a->name }, { "kind", a->kind },
					  { "resource", a->resource },
					  { "state", application_class_word(a->class) },
					  { "severity", severity_name(application_severity(a)) }));
	}
}

static void metrics_own_put_takeover(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->cluster->application_count; i++) {
		const struct application *a = &wc->cluster->applications[i];
		const enum application_takeover takeover = words_application_takeover(wc, a);
		if (takeover == TAKEOVER_YES || takeover == TAKEOVER_NO)
			metrics_put(m, takeover == TAKEOVER_YES,
				    METRIC_LABELS({ "application", a->name }, { "kind", a->kind },
						  { "resource", a->resource }));
	}
}

static void metrics_own_put_application_nodes(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->cluster->application_count; i++) {
		const struct application *a = &wc->cluster->applications[i];
		for (size_t n = 0; n < a->node_count; n++) {
			const struct application_node *node = &a->nodes[n];
			if (node->role != APPLICATION_NONE)
				metrics_put(m, 1,
					    METRIC_LABELS(
						    { "application", a->name },
						    { "resource", a->resource },
						    { "node", node->node },
						    { "role", application_role_word(node->role) }));
		}
	}
}

static void metrics_own_put_aliases(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->cluster->node_count; i++) {
		const struct cluster_node *node = &wc->cluster->nodes[i];
		for (size_t k = 0; k < node->alias_count; k++)
			metrics_put(m, 1,
				    METRIC_LABELS({ "node", node->name },
						  { "alias", node->aliases[k] }));
	}
}

static void metrics_own_put_loss_quorum(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->cluster->node_count; i++) {
		const struct cluster_node *node = &wc->cluster->nodes[i];
		if (node->coro != NULL && node->coro->member == TRI_TRUE)
			metrics_put(m, loss_ends_quorum(wc->cluster->corosync, node->coro),
				    METRIC_LABELS({ "node", node->name }));
	}
}

/* Known only if the scheduler was asked, as it is for live views. */
static void metrics_own_put_loss_stops(struct metrics *m, const struct world_cluster *wc)
{
	const struct losses *losses = &wc->snapshot->losses;
	bool known = losses->state == LOSSES_KNOWN || losses->state == LOSSES_OUTDATED;
	for (size_t i = 0; known && i < losses->count; i++)
		metrics_put(m, (double)losses->items[i].stops,
			    METRIC_LABELS({ "node", losses->items[i].node }));
}

static void metrics_own_put_served_proxy(struct metrics *m, const struct world_cluster *wc,
					 size_t proxy)
{
	struct served_proxy served = history_served_proxy(wc->history, wc->cluster, proxy);
	served.is_current = false; /* a scrape must also see a burst that is over */
	const struct request_rates rates = request_rates(&served);
	const struct hap_row *row = served.proxy->row;
	/* HAProxy counts some requests twice: as failed and as cut. */
	const int64_t answered = rates.all - rates.refused - rates.failed - rates.cut;
	const struct {
		const char *result;
		int64_t count;
	} results[] = { { "refused", rates.refused },
			{ "failed", rates.failed },
			{ "cut", rates.cut },
			{ "answered", answered < 0 ? 0 : answered } };
	for (size_t i = 0; rates.span_ms > 0 && i < ARRAY_SIZE(results); i++)
		metrics_put(m, (double)results[i].count * 1000 / (double)rates.span_ms,
			    METRIC_LABELS({ "haproxy", served.proxy->instance },
					  { "type", hap_type_name(row->type) },
					  { "proxy", row->proxy },
					  { "result", results[i].result }));
}

/* Results that follow only from several of HAProxy's own counters together. */
static void metrics_own_put_served(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->cluster->proxy_count; i++) {
		enum hap_type type = wc->cluster->proxies[i].row->type;
		if (type == HAP_FRONTEND || type == HAP_BACKEND)
			metrics_own_put_served_proxy(m, wc, i);
	}
}

static void metrics_own_put_sources(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (source->status.state != FETCH_OFF)
			metrics_put(m, source->status.state == FETCH_OK,
				    METRIC_LABELS({ "source", source->name }));
	}
}

static void metrics_own_put_ages(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		int64_t age_ms = fetch_age_ms(&source->status, m->world->now_ms);
		if (age_ms >= 0)
			metrics_put(m, (double)age_ms / 1000,
				    METRIC_LABELS({ "source", source->name }));
	}
}

static void metrics_own_put_faults(struct metrics *m, const struct world_cluster *wc)
{
	static const char *const names[OWN_TASK_COUNT] = {
		[OWN_POLL] = "poll",
		[OWN_RECORD] = "record",
		[OWN_NOTIFY] = "notify",
	};
	for (enum own_task task = 0; task < OWN_TASK_COUNT; task++)
		metrics_put(m, wc->snapshot->own_faults[task].is_present,
			    METRIC_LABELS({ "task", names[task] }));
}

/* The exporter's collectors are our sources without HAProxy. */
static bool metrics_own_is_collector(const struct snapshot_source *source)
{
	return source->status.state != FETCH_OFF && source->section_kind != SECTION_HAPROXY;
}

static void metrics_own_put_scrapes(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (metrics_own_is_collector(source))
			metrics_put(m, source->status.state == FETCH_OK,
				    METRIC_LABELS({ "collector", source->name }));
	}
}

static void metrics_own_put_durations(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		if (metrics_own_is_collector(source) && source->section != NULL &&
		    source->status.took_ms >= 0)
			metrics_put(m, (double)source->status.took_ms / 1000,
				    METRIC_LABELS({ "collector", source->name }));
	}
}

void metrics_own(struct metrics *m)
{
	static const struct metric_family families[] = {
		{ "holter_build_info", "holter version; always 1", metrics_own_put_version },
		{ "holter_cluster_info", "Cluster name; always 1", metrics_own_put_name },
		{ "holter_cluster_labels", "Cluster labels from holter's configuration; always 1",
		  metrics_own_put_labels },
		{ "holter_cluster_state", "Whether the cluster is in this state: 1 or 0",
		  metrics_own_put_state },
		{ "holter_incidents", "Open incidents by phase", metrics_own_put_incidents },
		{ "holter_problems", "Problems by severity", metrics_own_put_counts },
		{ "holter_problem", "A problem; always 1", metrics_own_put_problems },
		{ "holter_problem_text", "A problem's description; always 1",
		  metrics_own_put_texts },
		{ "holter_failed_action", "A failed action; always 1", metrics_own_put_failures },
		{ "holter_fencing_time_seconds",
		  "When a node was last fenced, in seconds since the Unix epoch; the current time "
		  "while fencing is in progress",
		  metrics_own_put_fencing },
		{ "holter_node_fenceable",
		  "Whether a node can be fenced, as far as holter can determine",
		  metrics_own_put_fenceable },
		{ "holter_ticket_granted", "Whether a ticket is granted to this cluster",
		  metrics_own_put_tickets },
		{ "holter_service_state",
		  "State of a service for its clients: 1 for the current one",
		  metrics_own_put_services },
		{ "holter_application_state", "Application state; always 1",
		  metrics_own_put_applications },
		{ "holter_application_takeover",
		  "Whether another node could take over if the primary were lost now",
		  metrics_own_put_takeover },
		{ "holter_application_role", "A node's role in an application; always 1",
		  metrics_own_put_application_nodes },
		{ "holter_node_alias", "Another name of the node, from its HAProxy servers",
		  metrics_own_put_aliases },
		{ "holter_node_loss_ends_quorum",
		  "Whether the cluster would lose quorum if this node were lost now",
		  metrics_own_put_loss_quorum },
		{ "holter_node_loss_stops",
		  "Number of resources that would stop if this node were lost now",
		  metrics_own_put_loss_stops },
		{ "holter_requests_per_second",
		  "HAProxy client requests by outcome, over the last minute or two",
		  metrics_own_put_served },
		{ "holter_source_up", "Whether a source was read successfully",
		  metrics_own_put_sources },
		{ "holter_source_age_seconds", "Age of a source's data", metrics_own_put_ages },
		{ "holter_own_fault", "Whether a fault on holter's own host prevents this task",
		  metrics_own_put_faults },
		{ "ha_cluster_scrape_success", "Whether a source was read successfully",
		  metrics_own_put_scrapes },
		{ "ha_cluster_scrape_duration_seconds", "Time taken to poll a source",
		  metrics_own_put_durations },
	};
	metrics_families(m, families, ARRAY_SIZE(families));
}
