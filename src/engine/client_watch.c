/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries the clients of a backend for as long as a page shows them. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/clients.h"
#include "engine/joiner.h"
#include "model/network/network.h"

#define TABLES_MAX 4 /* that a host may name for one backend */

/* A missing table or log can appear, but is not worth asking for as often. */
#define ABSENT_MS CLOCK_MINUTE_MS

struct client_query {
	struct query query;
	struct arena *names; /* of `question`, and the instance */
	struct clients_question question;
	const char *instance;
	bool needs_admin; /* the polled socket is at level user, and there is a better one */

	struct arena *run; /* of `request` */
	struct source source;
	struct request request;
	struct bytes text;

	struct arena *kept; /* of `answer` */
	struct clients_answer answer;
};

struct client_watch {
	struct client_watch_options options;
	struct query_lane *queries;
	char *subject; /* NULL: nothing is wanted */
	struct arena *arena; /* of `clients` */
	struct clients clients;
};

static void client_watch_sum(struct client_watch *watch)
{
	arena_free(watch->arena);
	watch->arena = arena_new();
	struct clients_answer *answers =
		arena_array(watch->arena, watch->queries->count, sizeof(*answers));
	watch->clients = (struct clients){ .subject = watch->subject, .answers = answers };
	QUERY_FOREACH (const struct client_query, item, watch->queries)
		answers[watch->clients.answer_count++] = item->answer;
	clients_sum(&watch->clients, watch->arena);
}

static void client_watch_clear_answer(struct client_query *item)
{
	arena_free(item->kept);
	item->kept = arena_new();
	item->answer = (struct clients_answer){ .part = item->question.part,
						.instance = item->instance,
						.taken_ms = clock_wall_ms(),
						.table.name = item->question.table };
}

static void client_watch_end(struct client_query *item)
{
	const bool has_failed = item->answer.state == CLIENTS_FAILED;
	bytes_done(&item->text);
	query_end(&item->query, has_failed ? item->answer.reason : NULL, false);
}

static const struct network_facts *client_watch_find_facts(const struct client_query *item)
{
	const struct client_watch *watch = item->query.context;
	const struct cluster *cluster = joiner_cluster(watch->options.joiner);
	const struct network_host *host = network_find_host(cluster, item->instance);
	return host == NULL ? NULL : host->facts;
}

/* The search of the journal names HAProxy, so repeating it could keep a track script passing. */
static bool client_watch_could_mislead(const struct client_query *item)
{
	const struct network_facts *facts = client_watch_find_facts(item);
	return item->question.part == CLIENTS_FAILURES && facts != NULL &&
	       facts->haproxy == PROCESS_STOPPED;
}

/* A refusal is tried again only on request, because sudo logs each attempt. */
static void client_watch_ended(void *owner)
{
	struct client_query *item = owner;
	struct client_watch *watch = item->query.context;
	int64_t interval_ms = query_kinds[QUERY_CLIENTS].interval_ms;
	/* query_send() has refused the request. */
	if (item->query.status.state == FETCH_FAILED && item->answer.state != CLIENTS_FAILED) {
		client_watch_clear_answer(item);
		item->answer.state = CLIENTS_FAILED;
		item->answer.reason = arena_strdup(item->kept, item->query.status.reason);
	}
	if (item->answer.state >= CLIENTS_NO_HOST)
		interval_ms = 0;
	else if (item->answer.state >= CLIENTS_NO_TABLE || client_watch_could_mislead(item))
		interval_ms = ABSENT_MS;
	query_set_interval(&item->query, interval_ms);
	if (item->answer.is_sample)
		query_back_off(&item->query);
	client_watch_sum(watch);
	watch->options.changed(item->query.scheduler->polling.user);
}

static void client_watch_on_done(void *owner, const struct outcome *outcome)
{
	struct client_query *item = owner;
	const struct network_facts *facts = client_watch_find_facts(item);
	client_watch_clear_answer(item);
	if (clients_check_outcome(&item->source, &item->request, outcome, item->kept,
				  &item->answer))
		clients_parse(&item->question, &item->text, item->kept, &item->answer);
	if (item->answer.state == CLIENTS_NO_LOG && facts != NULL && facts->logs_no_requests)
		item->answer.state = CLIENTS_NOT_LOGGED;
	if (item->answer.state == CLIENTS_LOW_LEVEL && item->source.admin_socket != NULL &&
	    !item->needs_admin) {
		item->needs_admin = true;
		item->answer.state = CLIENTS_LOADING;
		query_repeat(&item->query, 0);
	}
	client_watch_end(item);
}

/* Returns CLIENTS_LOADING if the request can be sent. */
static enum clients_state client_watch_prepare(struct client_query *item,
					       const struct source *source)
{
	if (source == NULL)
		return CLIENTS_NO_SOCKET;
	item->source = item->needs_admin ? source_for_actions(source) : *source;
	arena_free(item->run);
	item->run = arena_new();
	return clients_request(&item->source, client_watch_find_facts(item), &item->question,
			       item->run, &item->request);
}

static void client_watch_simulate(struct client_query *item, const struct source *source)
{
	client_watch_clear_answer(item);
	if (text_or(source->absent, "")[0] == '\0') {
		source->simulate(source->simulation, &item->question, clock_wall_ms(), &item->text);
		clients_parse(&item->question, &item->text, item->kept, &item->answer);
	} else {
		item->answer.state = CLIENTS_FAILED;
		item->answer.reason = arena_strdup(item->kept, source->absent);
	}
	client_watch_end(item);
}

static void client_watch_start(void *owner)
{
	static const struct io_callbacks callbacks = { .done = client_watch_on_done };
	struct client_query *item = owner;
	const struct client_watch *watch = item->query.context;
	const struct source *source =
		watch->options.find_source(item->query.scheduler->polling.user, item->instance);
	if (source != NULL && source->simulate != NULL) {
		client_watch_simulate(item, source);
		return;
	}
	const enum clients_state state = client_watch_prepare(item, source);
	if (state == CLIENTS_LOADING) {
		item->request.answer = &item->text;
		query_send(&item->query, &item->request, &callbacks);
		return;
	}
	client_watch_clear_answer(item);
	item->answer.state = state;
	client_watch_end(item);
}

static void client_watch_release(void *owner)
{
	struct client_query *item = owner;
	arena_free(item->names);
	arena_free(item->run);
	arena_free(item->kept);
	bytes_done(&item->text);
}

/* Keeps the query of this target, or starts it. Returns whether it is new. */
static bool client_watch_add(struct client_watch *watch, const char *instance, const char *place,
			     const struct clients_question *question)
{
	struct bytes target = { 0 };
	bytes_printf(&target, "%d %s %s %s %s", (int)question->part, place, question->scope.backend,
		     text_or(question->scope.server, ""), text_or(question->table, ""));
	struct client_query *item = query_get(watch->queries, target.data);
	bytes_done(&target);
	item->question.scope.server_id = question->scope.server_id;
	if (item->names != NULL)
		return false;
	item->names = arena_new();
	item->instance = arena_strdup(item->names, instance);
	item->question.part = question->part;
	item->question.scope.backend = arena_strdup(item->names, question->scope.backend);
	item->question.scope.server = arena_strdup(item->names, question->scope.server);
	item->question.table = arena_strdup(item->names, question->table);
	client_watch_clear_answer(item);
	query_want(&item->query, 1);
	return true;
}

/* Returns whether a query is new. */
static bool client_watch_add_instance(struct client_watch *watch, const struct cluster *cluster,
				      const char *instance, struct clients_scope scope)
{
	const struct source *source =
		watch->options.find_source(watch->queries->scheduler->polling.user, instance);
	if (source == NULL || (source->kind == SOURCE_FILE && source->simulate == NULL))
		return false;
	/* Instances on one host share their log, whose lines must count once. */
	const bool has_host = source->kind == SOURCE_UNIX || source->kind == SOURCE_SSH;
	struct clients_question question = { .part = CLIENTS_FAILURES, .scope = scope };
	bool is_new = client_watch_add(watch, instance,
				       has_host ? text_or(source->host, "") : instance, &question);
	question.part = CLIENTS_SESSIONS;
	is_new |= client_watch_add(watch, instance, instance, &question);
	question.part = CLIENTS_TABLE;
	question.table = scope.backend;
	is_new |= client_watch_add(watch, instance, instance, &question);
	const struct network_proxy *proxy = network_find_proxy(cluster, instance, scope.backend);
	for (size_t i = 0; proxy != NULL && i < proxy->tables.count && i < TABLES_MAX; i++) {
		question.table = proxy->tables.items[i];
		is_new |= client_watch_add(watch, instance, instance, &question);
	}
	return is_new;
}

/* `address` may be NULL. */
static const struct hap_row *client_watch_find_server(const struct cluster *cluster,
						      const struct cluster_service *service,
						      const char *name, const char *address)
{
	const struct hap_row *found = NULL;
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct hap_row *row = cluster->proxies[service->first_server + i].row;
		if (same_text(row->name, name))
			return row;
		if (same_text(row->texts[HAP_ADDR], address))
			found = row;
	}
	return found;
}

/* Another HAProxy may have a different name for the same server. NULL: unknown. */
static const char *client_watch_find_address(const struct cluster *cluster, const char *backend,
					     const char *server)
{
	for (size_t i = 0; server != NULL && i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		if (!same_text(service->shared_name, backend))
			continue;
		const struct hap_row *row =
			client_watch_find_server(cluster, service, server, NULL);
		if (row != NULL)
			return row->texts[HAP_ADDR];
	}
	return NULL;
}

/* Returns whether a query is new. */
static bool client_watch_add_subject(struct client_watch *watch, const struct cluster *cluster)
{
	char *server = xstrdup(watch->subject);
	char *backend = strsep(&server, "/");
	const char *address = client_watch_find_address(cluster, backend, server);
	bool is_new = false;
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		struct clients_scope scope = { .backend = service->backend, .server_id = -1 };
		if (!same_text(service->shared_name, backend))
			continue;
		if (server != NULL) {
			const struct hap_row *row =
				client_watch_find_server(cluster, service, server, address);
			if (row == NULL)
				continue;
			scope.server = row->name;
			scope.server_id = row->numbers[HAP_SID];
		}
		is_new |= client_watch_add_instance(watch, cluster, service->instance, scope);
	}
	free(backend);
	return is_new;
}

static void client_watch_follow(void *asked, const struct cluster *cluster)
{
	struct client_watch *watch = asked;
	const size_t before = watch->queries->count;
	const bool has_new = watch->subject != NULL && cluster != NULL &&
			     client_watch_add_subject(watch, cluster);
	query_sweep(watch->queries);
	if (has_new || watch->queries->count != before || watch->clients.subject != watch->subject)
		client_watch_sum(watch);
}

void client_watch_want(struct client_watch *watch, const char *subject)
{
	if (watch == NULL || same_or_none(watch->subject, subject))
		return;
	free(watch->subject);
	watch->subject = xstrdup(subject);
	watch->clients.subject = NULL;
	client_watch_follow(watch, joiner_cluster(watch->options.joiner));
}

const struct clients *client_watch_get(const struct client_watch *watch)
{
	return watch == NULL || watch->subject == NULL ? NULL : &watch->clients;
}

struct client_watch *client_watch_new(const struct client_watch_options *options,
				      struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .start = client_watch_start,
					      .ended = client_watch_ended,
					      .release = client_watch_release,
					      .size = sizeof(struct client_query) };
	struct client_watch *watch = xcalloc(1, sizeof(*watch));
	watch->options = *options;
	watch->queries = query_open_lane(scheduler, QUERY_CLIENTS, &ops, watch);
	return watch;
}

static void client_watch_free(void *asked)
{
	struct client_watch *watch = asked;
	arena_free(watch->arena);
	free(watch->subject);
	free(watch);
}

const struct follow_up_kind client_watch_follow_up = { .joined = client_watch_follow,
						       .free = client_watch_free };
