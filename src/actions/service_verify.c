/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Watches real traffic after an action to confirm that the affected services work. */

#include "actions/service_verify.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/param.h>

#include "actions/commands/plan.h"
#include "actions/commands/servers.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/requests/share_detector.h"
#include "diagnosis/wording/sentence.h"
#include "engine/engine.h"
#include "model/inventory/links.h"
#include "model/network/passive.h"
#include "model/problem.h"
#include "model/purpose.h"
#include "model/visibility.h"

#define READ_EACH_MS 500
#define NAMED        3

/* All sources show the result of an action within this time. */
#define SETTLE_MS 3000

/* So many responses are enough to judge by, and they are waited for this long. */
#define SAMPLE_LEAST 3
#define SAMPLE_MS    4000

/* After an error, it takes this many successes in a row, or this many usual responses. */
#define CLEAN_LEAST 8
#define NOISY_LEAST 20

/* Failing health checks take a server down within this time: 6s by default, and 10s in TripleO. */
#define NOTICED_MS 12000

/* HTTP responses of the servers that the action is about, in all HAProxys. */
struct responses {
	int64_t failed;
	int64_t good;
	bool is_http;
};

struct verified_service {
	const char *name;
	const char *server; /* that the action is about, or NULL: all */
	struct vec readied; /* const char *: the servers that the action is to make serve */
	struct step_change member; /* identifies one of its servers; zeroed: none */
	bool is_target; /* the action is to make it work; otherwise it must only not break it */
	bool recovers; /* the preview says that it can fail, but not for good */
	bool was_unseen; /* before the action, so the action may not be to blame for its state */
	bool has_traffic; /* just before the action, or since */
	bool is_base_fresh; /* `base` was read after the action */
	struct vec backends; /* const struct cluster_service *, during one tick */
	struct request_sum usual; /* the requests before the action */
	struct responses base; /* when the sample began */
	struct responses last_failure; /* at the last reading with one, or else `base` */
	int64_t sampled_ms; /* monotonic; 0: it has not begun */
	int64_t busy_ms; /* when Pacemaker last worked on it, counted from the start of the verification */
};

struct service_verify {
	struct service_verify_options options;
	struct arena *arena;
	struct vec services; /* struct verified_service */
	struct map names; /* of the services, to their indices */
	struct vec evacuated; /* const char *: nodes */
	const char *lost; /* what the preview expects to stay down, as a note; or NULL */
	struct timer timer;
	int64_t begun_ms; /* monotonic */
	const char *held; /* a service that an operator keeps down, and how; or NULL */
	const char *unseen; /* as in the result */
	const char *blind; /* why the services of the resources that change are unknown, or NULL */
	bool awaits_visibility; /* the reason is that no HAProxy was in sight, which the action may change */
	struct vec started; /* const char *: the resources that the action starts */
};

/* Choosing the services. */

static struct verified_service *service_verify_find(const struct service_verify *verify,
						    const char *name)
{
	struct verified_service *all = verify->services.items;
	const size_t at = map_get(&verify->names, name);
	return at == MAP_NONE ? NULL : &all[at];
}

static struct verified_service *service_verify_add(struct service_verify *verify, const char *name,
						   const char *server, bool is_target)
{
	struct verified_service *known = service_verify_find(verify, name);
	if (known != NULL) {
		known->is_target = known->is_target || is_target;
		if (!same_or_none(known->server, server))
			known->server = NULL;
		return known;
	}
	name = arena_strdup(verify->arena, name);
	map_add(&verify->names, name, verify->services.count);
	VEC_ADD(&verify->services, struct verified_service, .name = name,
		.server = arena_strdup(verify->arena, server), .is_target = is_target);
	return vec_last(&verify->services, sizeof(struct verified_service));
}

static void service_verify_add_server(struct service_verify *verify, const char *name,
				      const char *server)
{
	struct verified_service *service = service_verify_add(verify, name, server, true);
	VEC_PUSH(&service->readied, const char *, arena_strdup(verify->arena, server));
}

/* Whether a hop is a resource with this id, or part of one. */
static bool service_verify_is_resource(const struct path *path, const struct hop *hop,
				       const char *id)
{
	const struct pcmk_resource *all = path->cluster->pacemaker->resources;
	const size_t named = cluster_resource_first(path->cluster, id);
	if (named == CLUSTER_NONE)
		return false;
	for (int32_t i = (int32_t)hop->at; i >= 0; i = all[i].parent) {
		if (path->cluster->resources[i].head == named)
			return true;
	}
	return pcmk_unit(path->cluster->pacemaker, named) == hop->at;
}

/* Whether the way from a service's clients to its servers has a resource. What a resource needs in turn is left out: VIPs and HAProxy
 * serve many services, and none of those is the purpose of an action on them. */
static bool service_verify_runs_on(const struct path *path, uint32_t hop, const char *id)
{
	const bool is_behind_haproxy = path_hop(path, hop)->at != PATH_NONE;
	PATH_FOREACH_LINK (link, path, hop) {
		const struct hop *next = path_hop(path, link->to);
		if (next->kind == HOP_RESOURCE && service_verify_is_resource(path, next, id))
			return true;
		if ((next->kind == HOP_ROUTE || next->kind == HOP_BACKEND ||
		     (next->kind == HOP_VIP && !is_behind_haproxy)) &&
		    service_verify_runs_on(path, link->to, id))
			return true;
	}
	return false;
}

/* A service that is down is only checked if the action starts its resource: a move cannot be blamed for another fault. */
static void service_verify_add_resource(struct service_verify *verify, const struct path *path,
					const char *id, bool is_target)
{
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		if ((is_target || hop->state != HOP_DOWN) &&
		    service_verify_runs_on(path, *service, id))
			service_verify_add(verify, hop->name, NULL, is_target);
	}
}

static void service_verify_add_started(struct service_verify *verify, const struct path *path,
				       const char *id)
{
	VEC_PUSH(&verify->started, const char *, arena_strdup(verify->arena, id));
	service_verify_add_resource(verify, path, id, true);
}

static void service_verify_add_expected(struct service_verify *verify, const struct path *path,
					const struct condition *c)
{
	const uint32_t backend = c->kind == CONDITION_SERVER && c->state == HAP_STATE_UP
					 ? path_service(path, c->place)
					 : PATH_NONE;
	if (backend != PATH_NONE && (c->wanted || path_hop(path, backend)->state == HOP_DOWN))
		service_verify_add_server(verify, c->place, c->name);
	else if (c->kind == CONDITION_FRONTEND && c->wanted)
		service_verify_add(verify, c->name, NULL, true);
	else if (c->kind == CONDITION_RUNNING)
		service_verify_add_started(verify, path, c->name);
	else if (c->kind == CONDITION_ON_NODE && c->wanted)
		service_verify_add_resource(verify, path, c->name, false);
}

static bool service_verify_stops_any(const struct condition *previewed, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (previewed[i].kind == CONDITION_PLACED && previewed[i].nodes.count == 0)
			return true;
	}
	return false;
}

static void service_verify_add_affected(struct service_verify *verify, const struct path *path,
					const struct traffic_impact *traffic, const char *name)
{
	const struct interruption *outage = preview_find_outage(traffic, name);
	const uint32_t hop = path_service(path, name);
	if ((outage == NULL || !outage->lasts) && hop != PATH_NONE &&
	    path_hop(path, hop)->state != HOP_DOWN)
		service_verify_add(verify, name, NULL, false)->recovers = true;
}

static void service_verify_add_traffic(struct service_verify *verify, const struct path *path,
				       const struct preview *preview)
{
	const struct traffic_impact *t = &preview->traffic;
	for (size_t i = 0; i < t->count; i++)
		service_verify_add_affected(verify, path, t, t->outages[i].service);
	for (size_t i = 0; i < t->direct_count; i++) {
		if (!t->direct[i].lasts)
			service_verify_add_affected(verify, path, t, t->direct[i].service);
	}
	for (size_t i = 0; i < t->unknown.count; i++)
		service_verify_add_affected(verify, path, t, t->unknown.items[i]);
	for (size_t i = 0; i < preview->lags.count; i++)
		service_verify_add_affected(verify, path, t, preview->lags.items[i].backend);
}

static void service_verify_note_lost(struct service_verify *verify,
				     const struct traffic_impact *traffic)
{
	const char **items = arena_array(verify->arena, traffic->count, sizeof(*items));
	struct names lost = { items, 0 };
	for (size_t i = 0; i < traffic->count; i++) {
		if (traffic->outages[i].lasts && !traffic->outages[i].is_uncertain)
			items[lost.count++] = traffic->outages[i].service;
	}
	if (lost.count > 0)
		verify->lost = arena_printf(verify->arena, "this leaves %s down",
					    statement_list_names(&lost, NAMED, verify->arena));
}

static void service_verify_add_previewed(struct service_verify *verify, const struct path *path,
					 const struct preview *preview)
{
	const struct condition *previewed = preview->expected.items;
	size_t count = preview->passing ? 0 : preview->expected.count;
	service_verify_add_traffic(verify, path, preview);
	if (!preview->passing)
		service_verify_note_lost(verify, &preview->traffic);
	/* The operator has confirmed what an action stops, and with it the outages. */
	if (service_verify_stops_any(previewed, count))
		return;
	/* A probe also shows what a change breaks through a dependency that holter does not know. */
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (count > 0 && path_needed(path, *service, HOP_PROBE) != PATH_NONE)
			service_verify_add_affected(verify, path, &preview->traffic,
						    path_hop(path, *service)->name);
	}
	for (size_t i = 0; i < count; i++) {
		const struct condition running = { .kind = CONDITION_RUNNING,
						   .name = previewed[i].name };
		if (previewed[i].kind == CONDITION_PLACED &&
		    !preview_is_bystander(preview, previewed[i].name) &&
		    condition_judge(path->cluster, &running) == TRI_FALSE)
			service_verify_add_started(verify, path, previewed[i].name);
	}
}

/* A backend belongs to a service by its own name, or by the one that it shares with its
 * duplicates. */
static void service_verify_find_backends(struct service_verify *verify, const struct cluster *c)
{
	VEC_FOREACH (struct verified_service, service, &verify->services)
		service->backends.count = 0;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *backend = &c->services[i];
		struct verified_service *own = service_verify_find(verify, backend->backend);
		struct verified_service *shared = service_verify_find(verify, backend->shared_name);
		if (own != NULL)
			VEC_PUSH(&own->backends, const struct cluster_service *, backend);
		if (shared != NULL && shared != own)
			VEC_PUSH(&shared->backends, const struct cluster_service *, backend);
	}
}

static bool service_verify_has_traffic(const struct cluster *c,
				       const struct cluster_service *backend)
{
	if (backend->backend_row == CLUSTER_NONE)
		return false;
	const int64_t *numbers = c->proxies[backend->backend_row].row->numbers;
	return numbers[HAP_RATE] > 0 ||
	       (numbers[HAP_LASTSESS] >= 0 && numbers[HAP_LASTSESS] <= SAMPLE_MS / 1000);
}

static void service_verify_note_traffic(struct service_verify *verify, const struct cluster *c)
{
	VEC_FOREACH (struct verified_service, service, &verify->services) {
		VEC_FOREACH (const struct cluster_service *, backend, &service->backends)
			service->has_traffic |= service_verify_has_traffic(c, *backend);
	}
}

static struct responses service_verify_count(const struct cluster *c,
					     const struct verified_service *s)
{
	struct responses sum = { 0 };
	VEC_FOREACH (const struct cluster_service *, backend, &s->backends) {
		SERVICE_FOREACH_SERVER (server, c, *backend) {
			const struct hap_row *row = server->row;
			if (row->numbers[HAP_HRSP_5XX] < 0 || !same_or_any(s->server, row->name))
				continue;
			const int64_t errors = row->numbers[HAP_HRSP_5XX];
			sum.failed += errors + hap_unanswered(row);
			sum.good += hap_answered(row) - errors;
			sum.is_http = true;
		}
	}
	return sum;
}

static void service_verify_note_member(struct service_verify *verify, const struct cluster *c,
				       struct verified_service *s)
{
	VEC_FOREACH (const struct cluster_service *, backend, &s->backends) {
		if ((*backend)->servers_total == 0)
			continue;
		const struct step_change member = server_portable_change(
			c, CHANGE_OTHER, &c->proxies[(*backend)->first_server]);
		s->member = step_change_copy(&member, verify->arena);
		return;
	}
}

/* The HAProxy that has taken a service over may have another name for it. */
static void service_verify_follow(struct service_verify *verify, const struct path *path)
{
	const struct cluster *c = path->cluster;
	struct verified_service *all = verify->services.items;
	for (size_t s = 0; s < verify->services.count; s++) {
		for (size_t i = 0;
		     i < c->instance_count && path_service(path, all[s].name) == PATH_NONE; i++) {
			const struct cluster_proxy *server =
				server_find_changed(c, c->instances[i].name, &all[s].member);
			if (server == NULL)
				continue;
			all[s].name = arena_strdup(verify->arena, server->row->proxy);
			map_set(&verify->names, all[s].name, s);
		}
	}
}

/* Whether an HAProxy is expected to run, and none is in sight. */
static bool service_verify_is_blind(const struct cluster *c)
{
	bool is_expected = c->balancer_count > 0;
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY)
			continue;
		if (visibility_of(source) == VISIBILITY_SEEN)
			return false;
		is_expected |= visibility_is_lost(source);
	}
	return is_expected;
}

static void service_verify_note_blindness(struct service_verify *verify, const struct cluster *c,
					  const struct preview *preview)
{
	verify->awaits_visibility = preview->changes.count > 0 && service_verify_is_blind(c);
	if (verify->awaits_visibility)
		verify->blind =
			"holter could not read HAProxy, so it has checked only the resources";
	else if (c->service_count == 0 && !preview->traffic.sees_all)
		verify->blind = arena_strdup(verify->arena, preview->traffic.doubt);
}

/* Takes on the services of the first HAProxy that comes into sight. */
static void service_verify_add_sighted(struct service_verify *verify, const struct path *path)
{
	verify->awaits_visibility = false;
	verify->blind = NULL;
	VEC_FOREACH (const char *, id, &verify->started)
		service_verify_add_resource(verify, path, *id, true);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		if (hop->at == PATH_NONE || hop->is_quiet ||
		    (hop->state == HOP_DOWN && path_is_intended(path, *service)) ||
		    service_verify_find(verify, hop->name) != NULL)
			continue;
		struct verified_service *added = service_verify_add(verify, hop->name, NULL, false);
		added->recovers = added->was_unseen = true;
	}
}

struct service_verify *service_verify_new(const struct path *path, const struct plan *plan,
					  const struct preview *preview)
{
	struct service_verify *verify = xcalloc(1, sizeof(*verify));
	verify->arena = arena_new();
	VEC_FOREACH (const struct condition, expected, &plan->expected)
		service_verify_add_expected(verify, path, expected);
	VEC_FOREACH (const char *, node, &plan->evacuated)
		VEC_PUSH(&verify->evacuated, const char *, arena_strdup(verify->arena, *node));
	if (preview != NULL)
		service_verify_add_previewed(verify, path, preview);
	service_verify_find_backends(verify, path->cluster);
	service_verify_note_traffic(verify, path->cluster);
	VEC_FOREACH (struct verified_service, service, &verify->services) {
		service_verify_note_member(verify, path->cluster, service);
		const struct responses before = service_verify_count(path->cluster, service);
		struct share_detector seeded = { 0 };
		share_detector_seed(
			&seeded,
			(struct request_sum){ before.failed, before.failed + before.good, 0 });
		service->usual = seeded.verdict.usual;
	}
	if (preview != NULL)
		service_verify_note_blindness(verify, path->cluster, preview);
	if (verify->services.count + verify->evacuated.count > 0 || verify->blind != NULL ||
	    verify->lost != NULL)
		return verify;
	service_verify_free(verify);
	return NULL;
}

void service_verify_free(struct service_verify *verify)
{
	if (verify == NULL)
		return;
	timer_stop(&verify->timer);
	VEC_FOREACH (struct verified_service, service, &verify->services) {
		vec_done(&service->readied);
		vec_done(&service->backends);
	}
	map_done(&verify->names);
	vec_done(&verify->services);
	vec_done(&verify->evacuated);
	vec_done(&verify->started);
	arena_free(verify->arena);
	free(verify);
}

/* Checking them. */

enum service_verify_verdict { SERVICE_VERIFY_WORKS, SERVICE_VERIFY_PENDING, SERVICE_VERIFY_FAILS };

/* A service that is down and that this one needs, or PATH_NONE. Without a known dependency, a database is assumed. */
static uint32_t service_verify_find_need(const struct path *path, uint32_t service, bool assume)
{
	PATH_FOREACH_LINK (link, path, service) {
		const struct hop *needed = path_hop(path, link->to);
		if (needed->kind == HOP_SERVICE && needed->state == HOP_DOWN && !link->inferred)
			return link->to;
	}
	VEC_FOREACH (const uint32_t, other, &path->services) {
		if (assume && *other != service && path_hop(path, *other)->state == HOP_DOWN &&
		    path_is_database(path, *other))
			return *other;
	}
	return PATH_NONE;
}

static const char *service_verify_cause(const struct path *path, uint32_t service,
					struct arena *arena)
{
	const struct statement cause = path_statement(path, path_root_cause(path, service));
	return sentence_whole(&cause, arena);
}

/* Whether a hop is down because an operator has disabled something. */
static bool service_verify_is_held(const struct path *path, uint32_t hop)
{
	return path_is_intended(path, hop) &&
	       path_hop(path, path_root_cause(path, hop))->fault != FAULT_OTHER_ROLE;
}

/* The part of a down service that no operator has disabled, or PATH_NONE. After maintenance, the
 * parts come back one action at a time, and those still to come are no fault of this one. */
static uint32_t service_verify_find_broken(const struct path *path, uint32_t service)
{
	if (!service_verify_is_held(path, service))
		return service;
	/* A stopped VIP hides the state of what is behind it. */
	const uint32_t route = path_find_on_chain(path, service, HOP_ROUTE);
	const uint32_t backend = path_needed(path, route, HOP_BACKEND);
	if (path_is_down(path, backend) && !service_verify_is_held(path, backend))
		return backend;
	return PATH_NONE;
}

static void service_verify_note_held(struct service_verify *verify, const struct path *path,
				     uint32_t service)
{
	verify->held =
		arena_printf(verify->arena, "%s stays down while %s", path_hop(path, service)->name,
			     service_verify_cause(path, service, verify->arena));
}

/* Whether a server is on the node of a resource that runs only once. A clone has no node. */
static bool service_verify_is_only(const struct cluster *c, const struct cluster_service *backend,
				   const struct cluster_proxy *server)
{
	if (backend->resource == CLUSTER_NONE || server->node == CLUSTER_NONE)
		return false;
	const struct pcmk_resource *resource = c->resources[backend->resource].pcmk;
	return resource->node_count == 1 && pcmk_is_on(resource, c->nodes[server->node].name);
}

/* Whether the action's own servers, if any, cannot serve because their resource runs at `only`. */
static bool service_verify_has_idle_servers(const struct cluster *c,
					    const struct cluster_service *backend,
					    const struct verified_service *s,
					    const struct cluster_proxy *only)
{
	SERVICE_FOREACH_SERVER (server, c, backend) {
		if (text_is_among(s->readied.items, s->readied.count, server->row->name) &&
		    (server->node == CLUSTER_NONE || server->node == only->node ||
		     links_resource_of(c, server) != backend->resource))
			return false;
	}
	return true;
}

/* Whether a service lacks only a server that an operator has taken out of rotation: one that passes
 * its checks, or the only one. The action's own servers should serve, unless they are idle by
 * design. Notes the server. */
static bool service_verify_note_drained(struct service_verify *verify, const struct cluster *c,
					const struct verified_service *s)
{
	VEC_FOREACH (const struct cluster_service *, backend, &s->backends) {
		if ((*backend)->servers_serving > 0)
			continue;
		SERVICE_FOREACH_SERVER (server, c, *backend) {
			const bool is_only = service_verify_is_only(c, *backend, server);
			if (server->row->state != HAP_STATE_DRAIN &&
			    !(is_only && server->row->state == HAP_STATE_MAINT))
				continue;
			if (s->readied.count > 0 &&
			    !(is_only && service_verify_has_idle_servers(c, *backend, s, server)))
				continue;
			verify->held = arena_printf(verify->arena,
						    "%s stays down while %s/%s is out of rotation",
						    s->name, server->row->proxy, server->row->name);
			return true;
		}
	}
	return false;
}

static enum service_verify_verdict service_verify_wait(const struct service_verify *verify)
{
	return clock_mono_ms() - verify->begun_ms < verify->options.limit_ms
		       ? SERVICE_VERIFY_PENDING
		       : SERVICE_VERIFY_FAILS;
}

static struct request_sum service_verify_sum(struct responses from, struct responses to)
{
	const int64_t failed = to.failed - from.failed;
	return (struct request_sum){ failed, failed + to.good - from.good, SAMPLE_MS };
}

/* Never usual, even if the counters before the action include the outage that it repairs. */
static bool service_verify_mostly_fails(struct request_sum sample)
{
	return sample.failed >= SAMPLE_LEAST && 2 * sample.failed >= sample.all;
}

/* Whether the alarm would go off for these requests, and for more than the usual errors. */
static bool service_verify_is_alarming(const struct cluster *c, const struct verified_service *s,
				       struct request_sum sample)
{
	const struct share_rules rules = {
		.pace = DETECTOR_ONCE,
		.tolerated = purpose_find_tolerated(c->snapshot->purposes,
						    c->snapshot->purpose_count, s->name),
	};
	return service_verify_mostly_fails(sample) ||
	       (share_detector_is_hint(s->usual, sample) &&
		share_detector_grade(s->usual, sample, &rules) >= SEVERITY_WARNING);
}

static void service_verify_begin_sample(struct verified_service *s, struct responses now)
{
	s->sampled_ms = clock_mono_ms();
	s->base = s->last_failure = now;
}

static void service_verify_extend_sample(struct verified_service *s, struct responses now)
{
	/* The counters of a process that has gone are missing from the sum. */
	if (s->sampled_ms == 0 || now.good < s->base.good || now.failed < s->base.failed) {
		service_verify_begin_sample(s, now);
	} else if (s->recovers && !s->is_base_fresh && now.good != s->base.good) {
		/* The first reading can be older than the action, and so can these successes. */
		s->is_base_fresh = true;
		service_verify_begin_sample(s, now);
	}
	if (now.failed != s->last_failure.failed)
		s->last_failure = now;
}

/* Whether a sample is good enough to end early. */
static bool service_verify_is_clear(const struct verified_service *s, struct responses now)
{
	const struct request_sum sample = service_verify_sum(s->base, now);
	if (now.good - s->last_failure.good >= (sample.failed == 0 ? SAMPLE_LEAST : CLEAN_LEAST))
		return true;
	return sample.all >= NOISY_LEAST && !service_verify_mostly_fails(sample) &&
	       !share_detector_is_hint(s->usual, sample);
}

/* Watches the responses, unless there is no reason for doubt. */
static enum service_verify_verdict service_verify_sample(const struct service_verify *verify,
							 const struct path *path,
							 struct verified_service *s,
							 const char **why)
{
	const struct responses now = service_verify_count(path->cluster, s);
	const uint32_t need =
		s->is_target ? service_verify_find_need(path, path_service(path, s->name), true)
			     : PATH_NONE;
	service_verify_extend_sample(s, now);
	const int64_t failed = now.failed - s->base.failed;
	const int64_t good = now.good - s->base.good;
	const bool is_in_doubt = (s->recovers && s->has_traffic) ||
				 (s->is_target && now.failed != 0) || need != PATH_NONE;
	if (!now.is_http || !is_in_doubt || service_verify_is_clear(s, now))
		return SERVICE_VERIFY_WORKS;
	if (clock_mono_ms() - s->sampled_ms < SAMPLE_MS)
		return SERVICE_VERIFY_PENDING;
	const char *name = s->server == NULL
				   ? s->name
				   : arena_printf(verify->arena, "%s/%s", s->name, s->server);
	if (service_verify_is_alarming(path->cluster, s, service_verify_sum(s->base, now)))
		*why = arena_printf(verify->arena,
				    "%s has failed %" PRId64 " of %" PRId64 " requests", name,
				    failed, failed + good);
	else if (need != PATH_NONE && good <= 0 &&
		 (failed > 0 || !service_verify_is_held(path, need)))
		*why = arena_printf(verify->arena, "%s has not served a request yet", name);
	else
		return SERVICE_VERIFY_WORKS;
	if (need != PATH_NONE)
		*why = arena_printf(verify->arena, "%s; it probably needs %s, which is down: %s",
				    *why, path_hop(path, need)->name,
				    service_verify_cause(path, need, verify->arena));
	if (!s->recovers || need != PATH_NONE)
		return SERVICE_VERIFY_FAILS;
	/* A stopped server fails its share until the health checks notice, so count anew. */
	if (good > 0)
		service_verify_begin_sample(s, now);
	return service_verify_wait(verify);
}

/* Whether a service that is down may come up by itself. */
static bool service_verify_may_come(const struct path *path, uint32_t service)
{
	const uint32_t root = path_root_cause(path, service);
	const enum hop_kind kind = path_hop(path, root)->kind;
	if (path_is_in_transition(path, service))
		return true;
	if (path_is_intended(path, root) || path_failed_need(path, service) != PATH_NONE)
		return false;
	/* HAProxy's checks and the probes take a while to notice a service that has started. */
	return kind == HOP_BACKEND || kind == HOP_SERVER || kind == HOP_UNIT || kind == HOP_PROBE;
}

/* Whether a server is in rotation only because its health checks have yet to notice a stop. A
 * host's report can be outdated, so it is a reason to wait for those checks, and never a failure. */
static bool service_verify_awaits_checks(const struct cluster *c, const struct verified_service *s,
					 int64_t waited_ms)
{
	VEC_FOREACH (const struct cluster_service *, backend, &s->backends) {
		if (server_is_awaited(c, (*backend)->instance))
			continue;
		SERVICE_FOREACH_SERVER (server, c, *backend) {
			if (!hap_gets_clients(server->row))
				continue;
			if (server->failing && waited_ms < NOTICED_MS)
				return true;
			if (waited_ms < SETTLE_MS &&
			    links_is_missing(links_observe_server(c, server).listener))
				return true;
		}
	}
	return false;
}

/* One of a service's HAProxys if all of them have this fault, else PATH_NONE. */
static uint32_t service_verify_find_haproxy(const struct path *path, uint32_t service,
					    enum hop_fault fault)
{
	uint32_t haproxy = PATH_NONE;
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind != HOP_ROUTE)
			continue;
		haproxy = path_needed(path, link->to, HOP_HAPROXY);
		if (!path_has_fault(path, haproxy, fault))
			return PATH_NONE;
	}
	return haproxy;
}

/* Whether all clients of a service come through HAProxys that holter cannot read. */
static bool service_verify_is_unseen(const struct path *path, uint32_t service)
{
	if (service == PATH_NONE)
		return true;
	const struct hop *hop = path_hop(path, service);
	if (hop->state == HOP_DOWN)
		return hop->mark == MARK_UNKNOWN;
	return service_verify_find_haproxy(path, service, FAULT_UNREADABLE) != PATH_NONE;
}

/* Whether an HAProxy may have just started, and is about to be read. */
static bool service_verify_awaits_haproxy(const struct service_verify *verify,
					  const struct cluster *c)
{
	if (clock_mono_ms() - verify->begun_ms >= SETTLE_MS)
		return false;
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->instance != NULL && visibility_of(source) != VISIBILITY_SEEN &&
		    (c->balancer_count == 0 ||
		     passive_is_active(c, cluster_source_node(c, source))))
			return true;
	}
	return false;
}

static enum service_verify_verdict
service_verify_give_up(struct service_verify *verify, const struct cluster *c, const char *service)
{
	if (service_verify_awaits_haproxy(verify, c))
		return SERVICE_VERIFY_PENDING;
	verify->unseen = arena_printf(verify->arena,
				      "holter cannot read the HAProxy that serves %s", service);
	return SERVICE_VERIFY_WORKS;
}

static enum service_verify_verdict
service_verify_judge_evacuated(const struct service_verify *verify, const struct cluster *c,
			       const char **why)
{
	VEC_FOREACH (const char *, name, &verify->evacuated) {
		const struct cluster_node *node = cluster_node_find(c, *name);
		for (size_t i = 0; node != NULL && i < node->server_count; i++) {
			const struct cluster_proxy *server = &c->proxies[node->servers[i]];
			if (!hap_gets_clients(server->row) ||
			    server_is_awaited(c, server->instance))
				continue;
			*why = arena_printf(
				verify->arena, "%s/%s is still in rotation in HAProxy %s",
				server->row->proxy, server->row->name, server->instance);
			return service_verify_wait(verify);
		}
	}
	return SERVICE_VERIFY_WORKS;
}

/* An HAProxy without the VIP checks the same servers, but gets no requests to sample. */
static enum service_verify_verdict service_verify_judge_recovery(struct service_verify *verify,
								 const struct path *path,
								 struct verified_service *s,
								 const char **why)
{
	const uint32_t other =
		service_verify_find_haproxy(path, path_service(path, s->name), FAULT_NOT_MONITORED);
	if (other == PATH_NONE)
		return service_verify_sample(verify, path, s, why);
	if (service_verify_awaits_haproxy(verify, path->cluster))
		return SERVICE_VERIFY_PENDING;
	verify->unseen =
		arena_printf(verify->arena, "HAProxy on %s serves %s, and is not monitored",
			     path_hop(path, other)->name, s->name);
	return SERVICE_VERIFY_WORKS;
}

static enum service_verify_verdict service_verify_judge(struct service_verify *verify,
							const struct path *path,
							struct verified_service *s,
							const char **why)
{
	const int64_t waited_ms = clock_mono_ms() - verify->begun_ms;
	const uint32_t service = path_service(path, s->name);
	if (service == PATH_NONE && s->member.value == NULL &&
	    !service_verify_is_blind(path->cluster))
		return SERVICE_VERIFY_WORKS;
	if (service_verify_is_unseen(path, service))
		return service_verify_give_up(verify, path->cluster, s->name);
	const struct hop *hop = path_hop(path, service);
	uint32_t broken = path_is_surely_down(hop) ? service : PATH_NONE;
	if (broken != PATH_NONE && s->is_target) {
		broken = service_verify_find_broken(path, service);
		if (broken == PATH_NONE)
			service_verify_note_held(verify, path, service);
		if (broken == PATH_NONE || service_verify_note_drained(verify, path->cluster, s))
			return SERVICE_VERIFY_WORKS;
	}
	if (broken != PATH_NONE) {
		const bool may_come = s->recovers || service_verify_may_come(path, broken);
		*why = arena_printf(verify->arena, "%s is %sdown: %s", s->name,
				    s->is_target ? "still " : "",
				    service_verify_cause(path, broken, verify->arena));
		if (path_is_in_transition(path, broken))
			s->busy_ms = waited_ms;
		const int64_t limit_ms =
			may_come ? verify->options.limit_ms : s->busy_ms + SETTLE_MS;
		return waited_ms < limit_ms ? SERVICE_VERIFY_PENDING : SERVICE_VERIFY_FAILS;
	}
	if (s->recovers && service_verify_awaits_checks(path->cluster, s, waited_ms)) {
		service_verify_extend_sample(s, service_verify_count(path->cluster, s));
		return SERVICE_VERIFY_PENDING;
	}
	if (s->recovers && !s->is_target)
		return service_verify_judge_recovery(verify, path, s, why);
	const uint32_t need =
		s->is_target ? service_verify_find_need(path, service, false) : PATH_NONE;
	if (need == PATH_NONE || !path_is_database(path, need) ||
	    service_verify_is_held(path, need))
		return s->is_target ? service_verify_sample(verify, path, s, why)
				    : SERVICE_VERIFY_WORKS;
	*why = arena_printf(verify->arena, "%s needs %s, which is down: %s", s->name,
			    path_hop(path, need)->name,
			    service_verify_cause(path, need, verify->arena));
	return waited_ms < SETTLE_MS ? SERVICE_VERIFY_PENDING : SERVICE_VERIFY_FAILS;
}

/* A service that was out of sight may have been failing before, so it is neither a failure of the
 * action nor worth the whole wait. */
static enum service_verify_verdict service_verify_judge_sighted(struct service_verify *verify,
								const struct path *path,
								struct verified_service *s)
{
	const char *why = NULL;
	const enum service_verify_verdict verdict = service_verify_judge(verify, path, s, &why);
	if (verdict == SERVICE_VERIFY_WORKS || why == NULL)
		return verdict;
	if (verdict == SERVICE_VERIFY_PENDING && clock_mono_ms() - verify->begun_ms < NOTICED_MS)
		return SERVICE_VERIFY_PENDING;
	verify->unseen =
		arena_printf(verify->arena, "%s; holter could not see it before the action", why);
	return SERVICE_VERIFY_WORKS;
}

/* The failed requests on a path may predate the action: service_verify_sample() counts anew. */
static struct path *service_verify_copy_path(const struct path *judged)
{
	struct path *path = path_copy(judged);
	for (uint32_t i = 0; i < path->hops.count; i++) {
		struct hop *hop = path_hop(path, i);
		if (hop->fault == FAULT_ERRORS)
			hop->fault = FAULT_SOME_ERRORS;
	}
	path_solve(path);
	return path;
}

static void service_verify_tick(void *user)
{
	struct service_verify *verify = user;
	const struct service_verify_options *o = &verify->options;
	struct path *path = service_verify_copy_path(engine_path(o->engine));
	const char *why = NULL;
	enum service_verify_verdict worst =
		service_verify_judge_evacuated(verify, path->cluster, &why);
	service_verify_follow(verify, path);
	if (verify->awaits_visibility && !service_verify_is_blind(path->cluster) &&
	    path->cluster->service_count > 0)
		service_verify_add_sighted(verify, path);
	if (verify->awaits_visibility && service_verify_awaits_haproxy(verify, path->cluster))
		worst = MAX(worst, SERVICE_VERIFY_PENDING);
	verify->held = verify->lost;
	verify->unseen = verify->blind;
	service_verify_find_backends(verify, path->cluster);
	service_verify_note_traffic(verify, path->cluster);
	VEC_FOREACH (struct verified_service, service, &verify->services) {
		if (worst == SERVICE_VERIFY_FAILS)
			break;
		const enum service_verify_verdict verdict =
			service->was_unseen ? service_verify_judge_sighted(verify, path, service)
					    : service_verify_judge(verify, path, service, &why);
		worst = MAX(worst, verdict);
	}
	path_free(path);
	/* A probe's last success can be older than the action. */
	if (!engine_catch_up_probes(o->engine, verify->begun_ms) && worst == SERVICE_VERIFY_WORKS &&
	    service_verify_wait(verify) == SERVICE_VERIFY_PENDING)
		worst = SERVICE_VERIFY_PENDING;
	if (worst != SERVICE_VERIFY_PENDING) {
		const struct service_verify_result failed = { .failure = why };
		const struct service_verify_result passed = { .unseen = verify->unseen,
							      .held = verify->held };
		o->done(o->user, worst == SERVICE_VERIFY_FAILS ? &failed : &passed);
		return;
	}
	engine_read_again(o->engine);
	timer_start(o->io, &verify->timer, READ_EACH_MS, service_verify_tick, verify);
}

void service_verify_observe(struct service_verify *verify, const struct path *path)
{
	service_verify_follow(verify, path);
	service_verify_find_backends(verify, path->cluster);
	VEC_FOREACH (struct verified_service, s, &verify->services) {
		if (!s->recovers || s->is_target)
			continue;
		const uint32_t service = path_service(path, s->name);
		if (path->cluster->under_way > 0 || service_verify_is_unseen(path, service) ||
		    path_hop(path, service)->state == HOP_DOWN) {
			s->sampled_ms = 0;
			s->is_base_fresh = false;
			continue;
		}
		service_verify_extend_sample(s, service_verify_count(path->cluster, s));
	}
}

void service_verify_start(struct service_verify *verify,
			  const struct service_verify_options *options)
{
	verify->options = *options;
	verify->begun_ms = clock_mono_ms();
	timer_start(options->io, &verify->timer, 0, service_verify_tick, verify);
}
