/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries the traits of the listed daemons, keeps baselines, and publishes the differences and
 * the new log records. */

#include "engine/list.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "diagnosis/causes/causes.h"
#include "diagnosis/causes/daemon_list.h"
#include "diagnosis/causes/relevance.h"
#include "engine/joiner.h"
#include "engine/stored/inventory_file.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/traits/daemon_diff.h"
#include "model/traits/daemon_logs.h"
#include "model/traits/effect.h"
#include "model/traits/trait_documents.h"
#include "model/units/services.h"

/* Checks and monitors take a while to notice a fault. Traits replace a baseline only if the daemon
 * still works this much later. */
#define CONFIRM_MS CLOCK_MINUTE_MS

/* A baseline that has not changed is stored again this often, so that it does not expire. */
#define RENEW_MS CLOCK_DAY_MS

/* Most joins only bring new counters. Without other news, an update is due this often. */
#define UPDATE_MS 30000

/* The arguments become one command line. */
#define QUESTION_MAX 32768

/* The failing daemons of one problem that are compared. */
#define COMPARED_MAX 8
/* Likewise, the daemons that they talk to. */
#define NEIGHBORS_MAX 6
/* A daemon may still be failing at the first query. The later ones back off. */
#define SECOND_LOOK_MS 5000
/* What a working daemon has logged only earlier than this before a fault is no part of it. */
#define WITNESS_LEAD_MS 30000
/* "inter 10s", and the time that the check itself takes. */
#define SLOW_CHECK_MS   11000
#define SLOW_CHECKS_MAX 5

/* If most of a busy server's requests fail, that is a problem within this time. */
#define COUNTED_LAG_MS 10000
#define COUNTED_LEAST  10

/* The time from which a daemon's logs are wanted. It wavers by a second, so it stays out of the
 * question until that is sent. */
struct trait_watch_onset {
	size_t offset; /* in the question */
	int64_t at_ms;
	int64_t worked_ms; /* 0: unknown */
};

struct trait_watch_host {
	struct query query;
	const char *login; /* NULL: this host */
	struct bytes question; /* the next one */
	struct trait_watch_onset onsets[TRAIT_DAEMONS_MAX];
	size_t onset_count;
	char *subject; /* the current or last one */
	size_t daemon_count; /* in `question` */
	bool has_problem;
	bool has_peer; /* or a neighbor of a daemon with a problem */
	bool has_baseline; /* a recent one */
};

struct trait_watch {
	struct services_options options;
	bool seeks_baselines;
	struct query_scheduler *scheduler;
	struct query_lane *hosts;
	struct arena *arena; /* of the logins */
	uint64_t inputs; /* a hash of those of the last update */
	struct bytes text; /* the differences */
	struct section *section; /* of `text`; NULL: there have never been any */
};

/* One pass over the daemon list. */
struct trait_update {
	struct trait_watch *watch;
	struct arena *arena;
	struct daemon_list daemon_list;
	struct inventory_draft inventory;
	struct map asked; /* the hosts and keys in the questions */
	/* Of the problem that is being examined: */
	int64_t onset_ms;
	int64_t worked_ms;
	struct vec daemon_logs; /* struct daemon_log */
};

/* The state is part of the key, so that a response from before a change is never used after it. */
static const char *trait_watch_key(const struct trait_update *u, const struct daemon_list_member *m)
{
	return arena_printf(u->arena, "%s %.*s", m->works ? "working" : "failing",
			    (int)strcspn(m->key, "\n"), m->key);
}

static const struct trait_daemon *trait_watch_find_report(const struct trait_update *u,
							  const struct daemon_list_member *m)
{
	const struct query *query = query_find(u->watch->hosts, m->host);
	if (query == NULL || query->answer == NULL || query->status.state == FETCH_FAILED)
		return NULL;
	const struct trait_report *report = query->answer->data.services->traits;
	if (report == NULL)
		return NULL;
	return FIND_BY(report->daemons, report->count, key, trait_watch_key(u, m));
}

static const struct traits *trait_watch_current(const struct trait_update *u,
						const struct daemon_list_member *m)
{
	const struct trait_daemon *daemon = trait_watch_find_report(u, m);
	return daemon == NULL ? NULL : &daemon->traits;
}

static const struct inventory_item *trait_watch_baseline(const struct trait_update *u,
							 const struct daemon_list_member *m)
{
	const struct inventory_item like = { .kind = INVENTORY_BASELINE,
					     .host = m->host,
					     .name = m->key };
	const struct inventory_item *item = inventory_find(&u->inventory, &like);
	return item == NULL || item->presence == PRESENCE_RETIRED ? NULL : item;
}

/* Adds a daemon to its host's question. NULL if it is there already, or there is no room. */
static struct bytes *trait_watch_add_query(struct trait_update *u,
					   const struct daemon_list_member *m)
{
	struct trait_watch_host *host = query_find(u->watch->hosts, m->host);
	const char *key = trait_watch_key(u, m);
	if (host == NULL || host->daemon_count == TRAIT_DAEMONS_MAX ||
	    !map_add(&u->asked, arena_printf(u->arena, "%s %s", m->host, key), 0))
		return NULL;
	host->daemon_count++;
	host->has_problem |= m->problems != 0;
	bytes_printf(&host->question, "\nkey=%s", key);
	facts_append_recall(&m->daemon, &host->question);
	if (m->daemon.resource != NULL && strchr(m->daemon.resource, '\n') == NULL)
		bytes_printf(&host->question, "\nresource=%s", m->daemon.resource);
	return &host->question;
}

/* As trait_watch_add_query(), and for its new log records. Notes those of the last response. */
static struct bytes *trait_watch_hear(struct trait_update *u, const struct daemon_list_member *m,
				      enum daemon_log_role role)
{
	struct trait_watch_host *host = query_find(u->watch->hosts, m->host);
	const struct trait_daemon *report = trait_watch_find_report(u, m);
	struct bytes *question = trait_watch_add_query(u, m);
	if (report != NULL)
		VEC_ADD(&u->daemon_logs, struct daemon_log, m->host, role, report,
			m->is_unlinked ? inventory_daemon_name(&m->daemon) : NULL);
	if (question == NULL || question->len > QUESTION_MAX)
		return question;
	host->has_peer |= role != DAEMON_LOG_FAILING;
	const int64_t worked_ms = MAX(u->worked_ms, m->works ? u->onset_ms - WITNESS_LEAD_MS : 0);
	host->onsets[host->onset_count++] =
		(struct trait_watch_onset){ question->len, u->onset_ms, worked_ms };
	if (text_is_choice("podman|docker", m->daemon.engine))
		bytes_printf(question, "\nengine=%s", m->daemon.engine);
	for (size_t i = 0; i < m->daemon.logs.count; i++) {
		if (strchr(m->daemon.logs.items[i], '\n') == NULL)
			bytes_printf(question, "\nhint=%s", m->daemon.logs.items[i]);
	}
	if (m->job == DAEMON_LIST_RESOURCE && role == DAEMON_LOG_FAILING)
		causes_append_hints(joiner_cluster(u->watch->options.joiner), m->leaf, u->arena,
				    question);
	return question;
}

/* A dead daemon cannot show which files it uses. `peer`: the host of `known`, if that is another. */
static void trait_watch_query_files(const struct traits *known, const char *peer,
				    struct bytes *question)
{
	for (size_t i = 0; question != NULL && i < known->count; i++) {
		const char *path = known->items[i].name;
		if (known->items[i].kind != TRAIT_FILE || strchr(path, '\n') != NULL ||
		    question->len + strlen(path) > QUESTION_MAX ||
		    (peer != NULL && strstr(path, peer) != NULL))
			continue;
		const bool has_content = trait_find(known, TRAIT_CONTENT, path) != NULL;
		bytes_printf(question, "\n%s=%s", has_content ? "config" : "file", path);
	}
}

/* Whether HAProxy gets HTTP responses from a failing server. */
static bool trait_watch_responds(const struct problem *p, const struct daemon_list_member *m)
{
	return p->id == PROBLEM_APPLICATION_ERRORS || p->id == PROBLEM_ANSWERS_SLOW ||
	       (m->server != NULL && same_text(m->server->row->texts[HAP_CHECK_STATUS], "L7STS"));
}

/* How long before the onset a server may have last worked; 0: unknown. HAProxy's statistics have
 * the number of checks that must fail, but not their interval. Steady requests tell it sooner. */
static int64_t trait_watch_lag_ms(const struct trait_update *u, const struct problem *p,
				  const struct daemon_list_member *m)
{
	if (m->server == NULL)
		return 0;
	if (!cluster_is_down(m->server)) {
		const bool is_counted = p->of_clients && p->statement.some >= COUNTED_LEAST &&
					2 * p->statement.some >= p->statement.all &&
					m->server->row->numbers[HAP_RATE] > 0;
		return is_counted ? COUNTED_LAG_MS : 0;
	}
	const int64_t checks = MIN(m->server->row->numbers[HAP_CHECK_FALL], SLOW_CHECKS_MAX);
	const int64_t lag_ms = MIN(MAX(checks, 0) * SLOW_CHECK_MS, u->onset_ms - u->worked_ms);
	return lag_ms > EFFECT_NOTICED_MS ? lag_ms : 0;
}

static void trait_watch_compare(struct trait_update *u, const struct problem *problem,
				const struct daemon_list_member *m, struct vec *differences)
{
	const struct inventory_item *baseline = trait_watch_baseline(u, m);
	const struct trait_daemon *report = trait_watch_find_report(u, m);
	struct bytes *question = trait_watch_hear(u, m, DAEMON_LOG_FAILING);
	struct daemon_diff diff = { .host = m->host,
				    .daemon = inventory_daemon_name(&m->daemon),
				    .now = trait_watch_current(u, m),
				    .report = report,
				    .lag_ms = trait_watch_lag_ms(u, problem, m),
				    .responds = trait_watch_responds(problem, m) };
	struct map peers = { 0 }; /* each HAProxy lists them again */
	if (baseline != NULL) {
		diff.baseline = &baseline->traits;
		trait_watch_query_files(diff.baseline, NULL, question);
	}
	VEC_FOREACH (const struct daemon_list_member, peer, &u->daemon_list.members) {
		if (peers.used == DAEMON_DIFF_PEERS_MAX || !daemon_list_is_peer(m, peer) ||
		    !map_add(&peers, arena_printf(u->arena, "%s %s", peer->host, peer->key), 0))
			continue;
		const struct traits *traits = trait_watch_current(u, peer);
		trait_watch_hear(u, peer, DAEMON_LOG_PEER);
		if (trait_find(traits, TRAIT_STARTED, "") == NULL)
			continue;
		if (baseline == NULL && diff.peer_count == 0 && same_text(peer->key, m->key))
			trait_watch_query_files(traits, peer->host, question);
		diff.has_own_port |= peer->port != m->port;
		diff.peers[diff.peer_count++] = traits;
	}
	map_done(&peers);
	if (!m->is_guessed)
		daemon_diff_find(&diff, differences);
}

/* Each HAProxy lists a daemon again. */
static bool trait_watch_is_next(const struct trait_update *u, const struct daemon_list_member *m,
				struct map *seen, size_t most)
{
	return m->key != NULL && seen->used < most &&
	       map_add(seen, arena_printf(u->arena, "%s %s", m->host, m->key), 0);
}

static struct quotes trait_watch_merge_quotes(struct trait_update *u)
{
	const struct cluster *cluster = joiner_cluster(u->watch->options.joiner);
	const struct quotes merged = daemon_logs_merge(&u->daemon_logs, u->arena);
	struct quote *masked = arena_copy(u->arena, merged.items, merged.count, sizeof(*masked));
	for (size_t i = 0; i < merged.count; i++)
		masked[i].text = causes_mask_line(cluster, masked[i].text, u->arena);
	vec_done(&u->daemon_logs);
	return (struct quotes){ masked, merged.count };
}

static void trait_watch_set_times(struct trait_update *u, size_t index)
{
	const struct joiner *joiner = u->watch->options.joiner;
	const struct problem *problem = u->daemon_list.problems[index];
	u->onset_ms = daemon_list_onset_ms(&u->daemon_list, index);
	/* A server outside the cluster is not in the daemon list. */
	if (u->onset_ms == 0)
		u->onset_ms = relevance_onset_ms(joiner_cluster(joiner), problem, clock_wall_ms());
	u->worked_ms =
		relevance_worked_ms(joiner_problems(joiner)->incidents, problem, u->onset_ms);
}

static struct problem_differences trait_watch_examine(struct trait_update *u, size_t index)
{
	const struct problem *problem = u->daemon_list.problems[index];
	struct vec found = { 0 };
	struct map seen = { 0 };
	trait_watch_set_times(u, index);
	VEC_FOREACH (const struct daemon_list_member, m, &u->daemon_list.members) {
		if ((m->problems >> index & 1) != 0 &&
		    trait_watch_is_next(u, m, &seen, COMPARED_MAX))
			trait_watch_compare(u, problem, m, &found);
	}
	const size_t most = seen.used + NEIGHBORS_MAX;
	VEC_FOREACH (const struct daemon_list_member, m, &u->daemon_list.members) {
		if ((m->neighbors >> index & 1) != 0 && m->problems == 0 &&
		    trait_watch_is_next(u, m, &seen, most))
			trait_watch_hear(u, m, DAEMON_LOG_NEIGHBOR);
	}
	map_done(&seen);
	daemon_diff_select(&found);
	struct problem_differences result = { problem->code, problem->subject, NULL, found.count,
					      trait_watch_merge_quotes(u) };
	result.items = vec_give(&found, sizeof(struct difference), u->arena);
	return result;
}

static void trait_watch_show(struct trait_watch *watch, const struct difference_report *report)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = DIFFERENCES_SOURCE };
	const struct document_hook *tap = &watch->scheduler->polling.tap;
	struct bytes text = { 0 };
	struct error err;
	trait_documents_write_differences(report, &text);
	const bool is_new = watch->section == NULL ? report->count > 0
						   : !same_text(text.data, watch->text.data);
	bytes_done(&watch->text);
	watch->text = text;
	if (!is_new)
		return;
	section_unref(watch->section);
	watch->section = collector_parse(collector_for(SECTION_NETWORK), &source, text.data,
					 text.len, NULL, &err);
	if (tap->document != NULL && watch->section != NULL)
		tap->document(tap->user, tap->cluster, &source, watch->section, text.data,
			      text.len);
	query_publish(watch->scheduler);
}

/* Returns whether it has stored a baseline of this working daemon. */
static bool trait_watch_remember(struct trait_update *u, const struct daemon_list_member *m)
{
	struct trait_watch_host *host = query_find(u->watch->hosts, m->host);
	const struct inventory_item *last = trait_watch_baseline(u, m);
	const struct traits *now = trait_watch_current(u, m);
	const int64_t now_ms = clock_wall_ms();
	const bool is_recent = last != NULL && now_ms - last->seen_ms < RENEW_MS;
	struct inventory_item next = { .kind = INVENTORY_BASELINE,
				       .host = m->host,
				       .name = m->key,
				       .presence = PRESENCE_PRESENT,
				       .seen_ms = now_ms,
				       .changed_ms = now_ms };
	if (host == NULL)
		return false;
	host->has_baseline |= is_recent;
	if (trait_find(now, TRAIT_STARTED, "") == NULL)
		return false;
	/* Another holter may have stored a newer one. */
	const int64_t age_ms = clock_mono_ms() - host->query.ended_ms;
	if (is_recent && (age_ms < CONFIRM_MS || last->seen_ms > now_ms - age_ms))
		return false;
	const struct traits *former = last == NULL ? NULL : &last->traits;
	if (!daemon_diff_renew_baseline(former, now, u->arena, &next.traits) && is_recent)
		return false;
	inventory_put(&u->inventory, &next);
	return true;
}

static void trait_watch_list_host(struct trait_watch *watch, const char *name, const char *login)
{
	struct trait_watch_host *host = query_get(watch->hosts, name);
	if (!same_or_none(host->login, login))
		host->login = arena_strdup(watch->arena, login);
	bytes_reset(&host->question);
	bytes_append_string(&host->question, "traits");
	host->daemon_count = host->onset_count = 0;
	host->has_problem = host->has_peer = host->has_baseline = false;
}

static void trait_watch_list_hosts(struct trait_watch *watch, const struct network *network,
				   const struct daemon_list *list)
{
	for (size_t i = 0; i < network->host_count; i++)
		trait_watch_list_host(watch, network->hosts[i].name, network->hosts[i].login);
	VEC_FOREACH (const struct daemon_list_member, m, &list->members) {
		if (m->login != NULL)
			trait_watch_list_host(watch, m->host, m->login);
	}
	query_sweep(watch->hosts);
}

static uint64_t trait_watch_hash_question(const struct trait_watch_host *host)
{
	uint64_t hash = hash_text(0, host->question.data);
	for (size_t i = 0; i < host->onset_count; i++)
		hash = hash_mix(hash, host->onsets[i].offset);
	return hash;
}

static void trait_watch_want(const struct trait_watch *watch, struct trait_watch_host *host)
{
	const struct query_kind *kind = &query_kinds[QUERY_TRAITS];
	const bool wants_baselines =
		watch->seeks_baselines && !(watch->scheduler->polling.once && host->has_baseline);
	uint64_t key = trait_watch_hash_question(host) | 1;
	if (host->daemon_count == 0 || !(host->has_problem || host->has_peer || wants_baselines))
		key = 0;
	query_set_interval(&host->query, host->has_problem ? SECOND_LOOK_MS : kind->interval_ms);
	query_want(&host->query, key);
}

static void trait_watch_update(struct trait_watch *watch)
{
	const struct cluster *cluster = joiner_cluster(watch->options.joiner);
	struct problem_differences found[DAEMON_LIST_PROBLEMS_MAX];
	struct difference_report report = { found, 0 };
	struct trait_update u = { .watch = watch, .arena = arena_new() };
	bool has_stored = false;
	u.daemon_list = daemon_list_find(cluster, joiner_problems(watch->options.joiner),
					 clock_wall_ms(), u.arena);
	u.inventory = inventory_begin(inventory_file_get(watch->options.inventory), u.arena);
	trait_watch_list_hosts(watch, network_of(cluster), &u.daemon_list);
	for (size_t i = 0; i < u.daemon_list.problem_count; i++) {
		found[report.count] = trait_watch_examine(&u, i);
		report.count += found[report.count].count + found[report.count].quotes.count > 0;
	}
	trait_watch_show(watch, &report);
	VEC_FOREACH (const struct daemon_list_member, m, &u.daemon_list.members) {
		if (!watch->seeks_baselines || !m->works || m->problems != 0 || m->key == NULL)
			continue;
		trait_watch_add_query(&u, m);
		has_stored = trait_watch_remember(&u, m) || has_stored;
	}
	QUERY_FOREACH (struct trait_watch_host, host, watch->hosts)
		trait_watch_want(watch, host);
	const struct inventory next = inventory_end(&u.inventory, clock_wall_ms());
	if (has_stored)
		inventory_file_set(watch->options.inventory, &next, clock_wall_ms());
	map_done(&u.asked);
	arena_free(u.arena);
}

static uint64_t trait_watch_hash_inputs(const struct cluster *cluster,
					const struct problems *problems)
{
	const struct snapshot *snapshot = cluster->snapshot;
	uint64_t hash = hash_mix((uint64_t)(clock_mono_ms() / UPDATE_MS), problems->count);
	for (size_t i = 0; i < snapshot->network_count; i++)
		hash = hash_mix(hash, (uintptr_t)snapshot->network[i].section);
	for (size_t i = 0; i < snapshot->service_count; i++)
		hash = hash_mix(hash, (uintptr_t)snapshot->services[i].section);
	for (size_t i = 0; i < snapshot->source_count; i++)
		hash = hash_mix(hash, snapshot->sources[i].server_states != NULL);
	for (size_t i = 0; i < problems->count && i < CAUSES_EXAMINED_MOST; i++) {
		const struct problem *p = &problems->items[i];
		hash = hash_mix(hash_text(hash + p->id, p->subject), causes_wants_differences(p));
	}
	hash = hash_mix(hash_mix(hash, cluster->proxy_count), cluster->odd_proxy_count);
	return hash_mix(hash_mix(hash, cluster->first_unplaced), cluster->under_way);
}

static void trait_watch_follow(void *user, const struct cluster *cluster)
{
	struct trait_watch *watch = user;
	const struct problems *problems = joiner_problems(watch->options.joiner);
	if (cluster == NULL || problems == NULL)
		return;
	const uint64_t inputs = trait_watch_hash_inputs(cluster, problems);
	if (inputs != watch->inputs)
		trait_watch_update(watch);
	watch->inputs = inputs;
}

static void trait_watch_prepare(void *owner)
{
	struct trait_watch_host *host = owner;
	const struct trait_watch *watch = host->query.context;
	struct bytes subject = { 0 };
	size_t copied = 0;
	for (size_t i = 0; i < host->onset_count; i++) {
		const struct trait_watch_onset *onset = &host->onsets[i];
		bytes_append(&subject, host->question.data + copied, onset->offset - copied);
		bytes_printf(&subject, "\nsince=%" PRId64, onset->at_ms);
		if (onset->worked_ms != 0)
			bytes_printf(&subject, "\nworked=%" PRId64, onset->worked_ms);
		copied = onset->offset;
	}
	bytes_printf(&subject, "%s\nnow=%" PRId64, host->question.data + copied, clock_wall_ms());
	if (host->query.scheduler->timeout_ms > 0)
		bytes_printf(&subject, "\ntimeout=%" PRId64, host->query.scheduler->timeout_ms);
	free(host->subject);
	host->subject = subject.data;
	struct source source = { .kind = SOURCE_LOCAL,
				 .section = SECTION_SERVICES,
				 .name = host->query.target,
				 .spec = text_or(host->login, "local"),
				 .helper = watch->options.helper,
				 .subject = host->subject };
	/* The host's own report has come over this login. */
	if (host->login != NULL) {
		source_set_host(&source, &host->login, NULL);
		source.helper = SERVICES_HELPER;
	}
	query_set_source(&host->query, &source, false);
}

/* A problem can last for weeks, and each query of a hung mount may leave a process behind. */
static void trait_watch_ended(void *owner)
{
	struct trait_watch_host *host = owner;
	if (host->has_problem && host->query.is_routine)
		query_back_off(&host->query);
	trait_watch_update(host->query.context);
}

static void trait_watch_release(void *owner)
{
	struct trait_watch_host *host = owner;
	bytes_done(&host->question);
	free(host->subject);
}

struct trait_watch *trait_watch_new(const struct services_options *options, bool seeks_baselines,
				    struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .prepare = trait_watch_prepare,
					      .ended = trait_watch_ended,
					      .release = trait_watch_release,
					      .size = sizeof(struct trait_watch_host) };
	struct trait_watch *watch = xcalloc(1, sizeof(*watch));
	watch->options = *options;
	watch->seeks_baselines = seeks_baselines;
	watch->scheduler = scheduler;
	watch->hosts = query_open_lane(scheduler, QUERY_TRAITS, &ops, watch);
	watch->arena = arena_new();
	return watch;
}

static void trait_watch_publish(void *user, struct snapshot *snapshot)
{
	const struct trait_watch *watch = user;
	if (watch->section != NULL)
		snapshot_add_network(snapshot, DIFFERENCES_SOURCE, NULL, watch->section);
}

static void trait_watch_free(void *user)
{
	struct trait_watch *watch = user;
	section_unref(watch->section);
	bytes_done(&watch->text);
	arena_free(watch->arena);
	free(watch);
}

const struct follow_up_kind trait_watch_follow_up = {
	.publish = trait_watch_publish,
	.joined = trait_watch_follow,
	.tick = trait_watch_follow,
	.free = trait_watch_free,
};
