/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Probes the configured hosts for HAProxy, Pacemaker and corosync, and adds or retires sources. */

#include "engine/host_discovery.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/channel_wire.h"
#include "base/hidden_args.h"
#include "base/host.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "engine/discovery_report.h"
#include "engine/haproxy_here.h"
#include "engine/rediscovery.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/network/passive.h"
#include "model/visibility.h"

#define ANSWER_MAX ((size_t)4 << 20)

/* A retired source keeps its place, so instances that come and go must not add them forever. */
#define SOCKETS_MAX 64

/* Only root can look into a container, or into a closed directory. */
enum host_discovery_sudo { SUDO_UNTRIED = 0, SUDO_TRYING, SUDO_WORKS, SUDO_REFUSED };

struct host_discovery_host {
	struct host_discovery *discovery;
	const char *name; /* for ssh; NULL: this machine */
	bool is_listed; /* in `host`; any other is queried only once, for its dialect */

	struct request request;
	struct vec argv; /* const char * */
	struct query query;
	struct bytes answer;
	bool answered; /* the first query has ended, in whatever way */
	bool is_current; /* the last query succeeded, so the next one matters only after a change */
	bool is_own_fault; /* the last query failed because of holter's host */
	enum host_discovery_sudo sudo;
	size_t volume_count; /* in the last query */

	/* Of the last report, if there was one: */
	bool reported;
	bool has_pacemaker;
	bool has_corosync;
	bool has_keepalived;
	bool is_cluster_unused;
	bool has_pcs_0_10;
	enum dialect dialect;

	struct vec sources; /* struct rediscovery_source */
	struct vec instances; /* const char *: their names */
	struct arena *argv_arena;
	struct vec unreadable; /* const char *: the names of what else was found */
	struct error error; /* why none is read, as last passed on */
};

struct host_discovery {
	struct host_discovery_options options;
	struct query_scheduler *scheduler;
	struct arena *arena;
	struct vec hosts; /* struct host_discovery_host * */
	bool finds_haproxy;
	struct vec volumes; /* const char *: where the HAProxy of a bundle may have its socket */
	struct discovered *placeholders;
	size_t placeholder_count;
	bool uses_haproxy; /* some host has reported that */
	bool is_settled; /* every listed host has reported once */
	bool is_off[SECTION_KIND_COUNT]; /* `absent` was called */
	const struct host_discovery_host *node; /* whose dialect counts, or NULL */
};

static void host_discovery_query(void *owner);
static void host_discovery_overdue(void *owner);
static void host_discovery_ended(void *owner);

static struct host_discovery_host *host_discovery_get_host(struct host_discovery *discovery,
							   const char *name)
{
	static const struct query_ops ops = { .start = host_discovery_query,
					      .overdue = host_discovery_overdue,
					      .ended = host_discovery_ended };
	VEC_FOREACH (struct host_discovery_host *, known, &discovery->hosts) {
		if (same_or_none((*known)->name, name))
			return *known;
	}
	struct host_discovery_host *host = arena_alloc(discovery->arena, sizeof(*host));
	*host = (struct host_discovery_host){ .discovery = discovery,
					      .name = arena_strdup(discovery->arena, name) };
	host->request = (struct request){ .host = host->name,
					  .gate = discovery->scheduler->polling.gate,
					  .max_bytes = ANSWER_MAX,
					  .answer = &host->answer };
	query_add(discovery->scheduler, &host->query, QUERY_DISCOVERY, &ops, host);
	query_want(&host->query, 1);
	host->query.target = name == NULL ? NULL : host_name(host->name);
	VEC_PUSH(&discovery->hosts, struct host_discovery_host *, host);
	return host;
}

/* The source that stands for an HAProxy that is not read. */
static struct source host_discovery_placeholder(const struct host_discovery_host *host,
						const char *instance)
{
	return (struct source){
		.kind = SOURCE_OFF,
		.section = SECTION_HAPROXY,
		.name = arena_printf(host->discovery->arena, "haproxy:%s", instance),
		.instance = instance,
		.spec = "auto",
		.host = host->name,
		.uses_host_discovery = true,
	};
}

/* Passes on why no HAProxy is read on a host. Once one is, its own source reports its failures. */
static void host_discovery_note_error(struct host_discovery_host *host, struct discovered item)
{
	const struct host_discovery_options *options = &host->discovery->options;
	if (host->sources.count > 0 || strcmp(host->error.text, item.reason) == 0)
		return;
	error_set(&host->error, "%s", item.reason);
	item.source = host_discovery_placeholder(host, host_name(host->name));
	item.has_keepalived = host->has_keepalived;
	options->found(options->user, &item);
}

/* Whether its queries run as root in a reader that holter has sent. */
static bool host_discovery_has_reader(const struct host_discovery_host *host)
{
	return io_reader_state(host->discovery->scheduler->polling.io, host->name) == READER_SENT;
}

static bool host_discovery_seeks_haproxy(const struct host_discovery_host *host)
{
	return host->is_listed && host->discovery->finds_haproxy;
}

static bool host_discovery_has_socket(const struct host_discovery_host *host)
{
	VEC_FOREACH (const struct rediscovery_source, source, &host->sources) {
		if (source->spec != NULL && !haproxy_here_is_page(source->spec))
			return true;
	}
	return false;
}

static bool host_discovery_reports_socket(const struct discovery_report *report)
{
	return haproxy_here_knows_socket(report->haproxy, report->haproxy_count);
}

static struct rediscovery_source *host_discovery_source(const struct host_discovery_host *host,
							size_t index)
{
	return (struct rediscovery_source *)host->sources.items + index;
}

static const char *host_discovery_instance(const struct host_discovery_host *host, size_t index)
{
	return ((const char *const *)host->instances.items)[index];
}

/* A path, ADDRESS:PORT, or the page. */
static const char *host_discovery_target(const char *spec)
{
	return haproxy_here_is_page(spec) ? spec : strchr(spec, ':') + 1;
}

/* The place of a retired source of that name, or a new one. False if the name is in use. */
static bool host_discovery_claim_name(struct host_discovery_host *host, const char *instance,
				      size_t *index)
{
	for (*index = 0; *index < host->sources.count; ++*index) {
		if (strcmp(host_discovery_instance(host, *index), instance) == 0)
			return host_discovery_source(host, *index)->spec == NULL;
	}
	vec_add(&host->sources, sizeof(struct rediscovery_source));
	VEC_PUSH(&host->instances, const char *, instance);
	return true;
}

static void host_discovery_set_source(void *user, size_t index, const struct haproxy_here *found)
{
	struct host_discovery_host *host = user;
	const struct host_discovery *discovery = host->discovery;
	const char *instance = host_discovery_instance(host, index);
	const char *spec = arena_strdup(discovery->arena, found->spec);
	const bool is_sudoer = host->sudo == SUDO_WORKS || host_discovery_has_reader(host);
	*host_discovery_source(host, index) = (struct rediscovery_source){
		.spec = spec,
		.origin = { arena_strdup(discovery->arena, found->origin.file),
			    found->origin.is_apart, found->origin.is_unused },
	};
	struct discovered item = {
		.has_keepalived = host->has_keepalived,
		.source = {
			.kind = SOURCE_SSH,
			.section = SECTION_HAPROXY,
			.name = arena_printf(discovery->arena, "haproxy:%s", instance),
			.instance = instance,
			.target = host_discovery_target(spec),
			.is_page = haproxy_here_is_page(spec),
			.admin_socket = arena_strdup(discovery->arena, found->admin_socket),
			.hosts = &host->name,
			.host_count = 1,
			.host = host->name,
			.uses_host_discovery = true,
			.gate = discovery->scheduler->polling.gate,
			.helper = HAPROXY_HELPER,
			.sudo = haproxy_here_is_page(spec) || is_sudoer,
			.is_sudoer = is_sudoer,
		},
	};
	item.source.spec = source_ssh_spec(&item.source, discovery->arena);
	discovery->options.found(discovery->options.user, &item);
}

/* The first HAProxy of a host has the host's name, further ones also that of their socket. */
static void host_discovery_add_source(void *user, const struct haproxy_here *found)
{
	struct host_discovery_host *host = user;
	struct arena *arena = host->discovery->arena;
	const char *target = host_discovery_target(found->spec);
	const char *own = basename(target);
	const char *name = host_name(host->name);
	size_t index;
	if (host->sources.count == SOCKETS_MAX)
		return;
	for (size_t same = 1; !host_discovery_claim_name(host, name, &index); same++) {
		name = arena_printf(arena, "%s-%s", host_name(host->name), own);
		if (same > 1)
			name = arena_printf(arena, "%s#%zu", name, same);
	}
	host_discovery_set_source(host, index, found);
}

static void host_discovery_turn_off(const struct host_discovery_host *host, const char *instance,
				    const char *reason)
{
	const struct host_discovery_options *options = &host->discovery->options;
	const struct discovered item = { .source = host_discovery_placeholder(host, instance),
					 .reason = reason };
	options->found(options->user, &item);
}

static void host_discovery_retire_source(void *user, size_t index)
{
	const struct host_discovery_host *host = user;
	*host_discovery_source(host, index) = (struct rediscovery_source){ .spec = NULL };
	host_discovery_turn_off(host, host_discovery_instance(host, index), REDISCOVERY_RETIRED);
}

static void host_discovery_update_sources(struct host_discovery_host *host,
					  const struct discovery_report *report,
					  struct arena *arena)
{
	static const struct rediscovery_ops ops = { host_discovery_add_source,
						    host_discovery_set_source,
						    host_discovery_retire_source };
	struct vec found = { 0 };
	for (size_t i = 0; i < report->haproxy_count; i++) {
		if (text_is_clean(text_or(report->haproxy[i].spec, "")))
			VEC_PUSH(&found, struct haproxy_here, report->haproxy[i]);
	}
	if (report->volume_socket != NULL && text_is_clean(report->volume_socket) &&
	    !host_discovery_has_socket(host) && !host_discovery_reports_socket(report))
		VEC_ADD(&found, struct haproxy_here, .is_listening = true,
			.spec = arena_printf(arena, "unix:%s", report->volume_socket));

	/* A copy, because the callbacks change the list. */
	struct rediscovery_source *known = arena_array(arena, host->sources.count, sizeof(*known));
	for (size_t i = 0; i < host->sources.count; i++) {
		known[i] = *host_discovery_source(host, i);
		known[i].is_file_removed =
			known[i].origin.file != NULL &&
			text_is_among(report->removed.items, report->removed.count,
				      known[i].origin.file);
	}
	const struct rediscovery rediscovery = {
		.known = known,
		.known_count = host->sources.count,
		.found = found.items,
		.found_count = found.count,
		.keeps_one = host->has_keepalived || host->has_pacemaker,
	};
	rediscovery_run(&rediscovery, &ops, host);
	vec_done(&found);
}

static bool host_discovery_knows_file(const struct host_discovery_host *host, const char *file)
{
	VEC_FOREACH (const struct rediscovery_source, source, &host->sources) {
		if (same_text(source->origin.file, file))
			return true;
	}
	return false;
}

/* HAProxy instances that cannot be read, beside one that can. */
static void host_discovery_update_unreadable(struct host_discovery_host *host,
					     const struct discovery_report *report,
					     struct arena *arena)
{
	const struct host_discovery *discovery = host->discovery;
	struct vec current = { 0 };
	for (size_t i = 0; i < report->haproxy_count; i++) {
		const struct haproxy_here *found = &report->haproxy[i];
		if (found->spec != NULL ||
		    (found->denied && host_discovery_knows_file(host, found->what)))
			continue;
		const char *name = arena_printf(arena, "%s:%s", host_name(host->name), found->what);
		VEC_PUSH(&current, const char *, name);
		if (text_is_among(host->unreadable.items, host->unreadable.count, name) ||
		    host->unreadable.count == SOCKETS_MAX)
			continue;
		const struct discovered item = {
			.source = host_discovery_placeholder(host,
							     arena_strdup(discovery->arena, name)),
			.reason = found->failure,
			.expected = true,
			.denied = found->denied,
		};
		VEC_PUSH(&host->unreadable, const char *, item.source.instance);
		discovery->options.found(discovery->options.user, &item);
	}
	/* An emptied entry still counts toward the limit. */
	VEC_FOREACH (const char *, name, &host->unreadable) {
		if (**name == '\0' || text_is_among(current.items, current.count, *name))
			continue;
		host_discovery_turn_off(host, *name, "no longer found");
		*name = "";
	}
	vec_done(&current);
}

/* Why a host has no source. */
static struct discovered host_discovery_explain(const struct host_discovery_host *host,
						const struct discovery_report *report)
{
	for (size_t i = 0; i < report->haproxy_count; i++) {
		const struct haproxy_here *found = &report->haproxy[i];
		if (found->failure != NULL)
			return (struct discovered){ .reason = found->failure,
						    .expected = true,
						    .denied = found->denied };
	}
	if (report->has_hidden && host->discovery->volumes.count > 0)
		return (struct discovered){ .reason = "HAProxy is running in a container; finding "
						      "its stats socket needs root or sudo",
					    .expected = true,
					    .denied = true };
	if (host->has_keepalived)
		return (struct discovered){ .reason = "that host has keepalived, but no HAProxy" };
	return (struct discovered){ .reason = "no HAProxy was found on that host" };
}

static void host_discovery_take_haproxy(struct host_discovery_host *host,
					const struct discovery_report *report)
{
	struct arena *arena = arena_new();
	host_discovery_update_sources(host, report, arena);
	if (host->sources.count == 0)
		host_discovery_note_error(host, host_discovery_explain(host, report));
	else
		host_discovery_update_unreadable(host, report, arena);
	arena_free(arena);
}

/* Readers of HAProxy alone turn the other sources off. */
static bool host_discovery_decides(const struct source *source)
{
	return source->uses_host_discovery && source->kind != SOURCE_OFF;
}

static void host_discovery_switch(struct host_discovery *discovery, const struct source *source,
				  bool is_used, const char *reason)
{
	const struct host_discovery_options *options = &discovery->options;
	bool *is_off = &discovery->is_off[source->section];
	if (!host_discovery_decides(source) || *is_off != is_used)
		return;
	*is_off = !is_used;
	if (is_used)
		options->present(options->user, source->section);
	else
		options->absent(options->user, source->section, reason);
}

/* Turns off what no listed host has. Until dead hosts report, the others speak for them if they are
 * at least as many, and if each dead host still shows as a failed source. */
static void host_discovery_settle(struct host_discovery *discovery)
{
	const struct cluster_settings *cluster = discovery->options.cluster;
	bool pacemaker = false;
	bool corosync = false;
	size_t reported = 0;
	size_t dead = 0;
	if (discovery->is_settled)
		return;
	VEC_FOREACH (struct host_discovery_host *const, each, &discovery->hosts) {
		const struct host_discovery_host *host = *each;
		if (host->is_listed && !host->answered)
			return;
		reported += host->is_listed && host->reported;
		dead += host->is_listed && !host->reported;
		if (host->is_cluster_unused && discovery->uses_haproxy)
			continue;
		pacemaker = pacemaker || host->has_pacemaker;
		corosync = corosync || host->has_corosync;
	}
	if (dead > (discovery->finds_haproxy ? reported : 0))
		return;
	discovery->is_settled = dead == 0;
	host_discovery_switch(discovery, &cluster->pacemaker, pacemaker,
			      dead == 0 ? "no host uses Pacemaker"
					: "no reachable host uses Pacemaker");
	host_discovery_switch(discovery, &cluster->corosync, corosync,
			      dead == 0 ? "no host uses corosync"
					: "no reachable host uses corosync");
}

static void host_discovery_take_report(struct host_discovery_host *host,
				       const struct discovery_report *report)
{
	host->reported = true;
	host->has_pacemaker = report->has_pacemaker;
	host->has_corosync = report->has_corosync;
	host->has_keepalived = report->has_keepalived;
	host->is_cluster_unused = report->is_cluster_unused;
	host->discovery->uses_haproxy |= report->uses_haproxy;
	host->has_pcs_0_10 = report->has_pcs_0_10;
	host->dialect = report->dialect;
	if (host_discovery_seeks_haproxy(host))
		host_discovery_take_haproxy(host, report);
}

/* `failure` is NULL if the host has reported. */
static void host_discovery_end_wait(struct host_discovery_host *host, const char *failure)
{
	host->answered = true;
	/* A host that is known to have no HAProxy does not get one by failing. */
	if (failure != NULL && host_discovery_seeks_haproxy(host) && !host->reported)
		host_discovery_note_error(
			host, (struct discovered){ .reason = failure,
						   .expected = true,
						   .is_own_fault = host->is_own_fault });
	if (host->is_listed)
		host_discovery_settle(host->discovery);
	query_publish(host->discovery->scheduler);
}

static void host_discovery_overdue(void *owner)
{
	host_discovery_end_wait(owner, "its host has not responded yet");
}

static void host_discovery_ended(void *owner)
{
	struct host_discovery_host *host = owner;
	const struct query_kind *kind = &query_kinds[QUERY_DISCOVERY];
	host->is_current = host->query.status.state == FETCH_OK;
	query_want(&host->query, host_discovery_seeks_haproxy(host) || !host->reported);
	query_set_interval(&host->query,
			   host_discovery_has_socket(host) ? kind->interval_ms : kind->retry_ms);
	host_discovery_end_wait(host, host->is_current ? NULL : host->query.status.reason);
}

static bool host_discovery_needs_root(const struct discovery_report *report)
{
	if (haproxy_here_needs_root(report->haproxy, report->haproxy_count))
		return true;
	return !host_discovery_reports_socket(report) &&
	       (report->has_hidden || report->volume_socket != NULL);
}

/* Whether the CIB has named volumes since a query that found no socket. */
static bool host_discovery_lacks_volumes(const struct host_discovery_host *host)
{
	return host->is_listed && host->reported && !host_discovery_has_socket(host) &&
	       host->volume_count < host->discovery->volumes.count;
}

/* Returns whether the query must be repeated with sudo, or without. `report` is NULL if it failed. */
static bool host_discovery_switch_sudo(struct host_discovery_host *host,
				       const struct outcome *outcome,
				       const struct discovery_report *report)
{
	if (host->sudo == SUDO_UNTRIED && report != NULL && host_discovery_needs_root(report) &&
	    !host_discovery_has_reader(host)) {
		host->sudo = SUDO_TRYING;
		return true;
	}
	if (host->sudo != SUDO_TRYING || outcome->transport != TRANSPORT_OK)
		return false;
	host->sudo = report == NULL ? SUDO_REFUSED : SUDO_WORKS;
	return report == NULL;
}

static void host_discovery_on_answer(void *user, const struct outcome *outcome)
{
	struct host_discovery_host *host = user;
	struct discovery_report report;
	struct error err;
	host->is_own_fault = outcome->is_own_fault;
	if (same_text(host->answer.data, CHANNEL_UNCHANGED)) {
		query_end(&host->query, NULL, false);
		return;
	}
	struct arena *arena = arena_new();
	bool ok = collector_outcome_check(outcome, 0, &err) &&
		  (discovery_report_parse(text_or(host->answer.data, ""), host->answer.len, arena,
					  &report) ||
		   error_set(&err, "%s did not report what it runs",
			     text_or(host->name, "this host")));
	const bool is_repeated = host_discovery_switch_sudo(host, outcome, ok ? &report : NULL);
	if (ok && !is_repeated)
		host_discovery_take_report(host, &report);
	if (is_repeated || host_discovery_lacks_volumes(host))
		host_discovery_query(host);
	else
		query_end(&host->query, ok ? NULL : err.text,
			  outcome->transport == TRANSPORT_TIMEOUT);
	arena_free(arena);
}

/* Has the script check whether the files of failing sources still exist. */
static void host_discovery_add_files(struct host_discovery_host *host)
{
	VEC_FOREACH (const struct rediscovery_source, source, &host->sources) {
		if (!source->is_failing || source->origin.file == NULL)
			continue;
		VEC_PUSH(&host->argv, const char *,
			 arena_printf(host->argv_arena, "file=%s", source->origin.file));
		/* The channel does not watch these. */
		host->is_current = false;
	}
}

/* A login without full sudo may have a role, with which the package's helper finds the sockets. */
static void host_discovery_add_helpers(struct host_discovery_host *host)
{
	for (const char *const *directory = ask_helper_directories; *directory != NULL; directory++)
		VEC_PUSH(&host->argv, const char *,
			 arena_printf(host->argv_arena, "helper=%s/" HAPROXY_HELPER, *directory));
}

/* sudo logs and shows its arguments, so it gets the script and its arguments as input. */
static const char *host_discovery_write_input(const char *const *arguments, struct arena *arena)
{
	struct bytes input = { 0 };
	bytes_append_string(&input, "set --");
	for (; *arguments != NULL; arguments++) {
		bytes_append_string(&input, " ");
		bytes_append_quoted(&input, *arguments);
	}
	bytes_printf(&input, "; %s", discovery_report_script);
	return arena_take(arena, &input);
}

static void host_discovery_prepare(struct host_discovery_host *host)
{
	static const char *const query[] = { CHANNEL_HELPER, CHANNEL_DISCOVERY, NULL };
	static const char *const by_sudo[] = { "sh", "-c",
					       "[ \"$(id -u)\" -gt 0 ] && " SUDO_FULL
					       " -l sh >/dev/null && exec sudo -n sh -s",
					       "holter", NULL };
	const struct host_discovery *discovery = host->discovery;
	const bool as_root = host->sudo == SUDO_TRYING || host->sudo == SUDO_WORKS;
	arena_free(host->argv_arena);
	host->argv_arena = arena_new();
	host->argv.count = 0;
	VEC_PUSH(&host->argv, const char *, "sh");
	VEC_PUSH(&host->argv, const char *, "-c");
	VEC_PUSH(&host->argv, const char *, discovery_report_script);
	VEC_PUSH(&host->argv, const char *, "holter");
	if (host_discovery_seeks_haproxy(host)) {
		VEC_PUSH(&host->argv, const char *, "all");
		VEC_FOREACH (const char *const, volume, &discovery->volumes)
			VEC_PUSH(&host->argv, const char *, *volume);
		host_discovery_add_files(host);
		if (host->sudo == SUDO_REFUSED)
			host_discovery_add_helpers(host);
	}
	VEC_PUSH(&host->argv, const char *, NULL);
	const bool is_routine = host->is_current && host->volume_count == discovery->volumes.count;
	ask_by_channel(&host->request, is_routine ? query : NULL);
	host->is_current = false;
	host->is_own_fault = false;
	host->volume_count = discovery->volumes.count;
	const char *const *argv = host->argv.items;
	host->request.argv = as_root ? by_sudo : hidden_args_split_script(argv, host->argv_arena);
	host->request.reader = as_root ? NULL : argv;
	host->request.may_sudo = as_root;
	host->request.payload =
		as_root ? host_discovery_write_input(argv + 4, host->argv_arena) : NULL;
	host->request.payload_len = strlen(text_or(host->request.payload, ""));
	bytes_reset(&host->answer);
}

static void host_discovery_query(void *owner)
{
	static const struct io_callbacks callbacks = { .done = host_discovery_on_answer };
	struct host_discovery_host *host = owner;
	host_discovery_prepare(host);
	query_send(&host->query, &host->request, &callbacks);
}

static void host_discovery_list_hosts(struct host_discovery *discovery, const struct source *source)
{
	for (size_t i = 0; host_discovery_decides(source) && i < source->host_count; i++) {
		struct host_discovery_host *host =
			host_discovery_get_host(discovery, source->hosts[i]);
		host->is_listed = true;
		if (source->section == SECTION_HAPROXY)
			discovery->finds_haproxy = true;
	}
}

struct host_discovery *host_discovery_new(const struct host_discovery_options *options,
					  struct query_scheduler *scheduler)
{
	const struct cluster_settings *cluster = options->cluster;
	struct host_discovery *discovery = xcalloc(1, sizeof(*discovery));
	*discovery = (struct host_discovery){ .options = *options,
					      .scheduler = scheduler,
					      .arena = arena_new() };
	host_discovery_list_hosts(discovery, &cluster->pacemaker);
	host_discovery_list_hosts(discovery, &cluster->corosync);
	for (size_t i = 0; i < cluster->haproxy_count; i++)
		host_discovery_list_hosts(discovery, &cluster->haproxy[i]);
	if (!discovery->finds_haproxy)
		return discovery;
	discovery->placeholders = arena_array(discovery->arena, discovery->hosts.count,
					      sizeof(*discovery->placeholders));
	VEC_FOREACH (struct host_discovery_host *, host, &discovery->hosts)
		discovery->placeholders[discovery->placeholder_count++] = (struct discovered){
			.source = host_discovery_placeholder(*host, host_name((*host)->name)),
			.pending = true
		};
	return discovery;
}

const struct discovered *host_discovery_placeholders(const struct host_discovery *discovery,
						     size_t *count)
{
	*count = discovery->placeholder_count;
	return discovery->placeholders;
}

enum dialect host_discovery_dialect(const struct host_discovery *discovery, enum dialect chosen)
{
	const struct host_discovery_host *node = discovery == NULL ? NULL : discovery->node;
	if (node == NULL || !node->reported)
		return chosen == DIALECT_AUTO ? DIALECT_PACEMAKER : chosen;
	if (chosen == DIALECT_AUTO)
		chosen = node->dialect;
	return chosen == DIALECT_PCS && node->has_pcs_0_10 ? DIALECT_PCS_0_10 : chosen;
}

static void host_discovery_add_volumes(struct host_discovery *discovery,
				       const struct cib_storage *storage)
{
	struct vec *known = &discovery->volumes;
	for (size_t i = 0; i < storage->volume_count && known->count < SOCKETS_MAX; i++) {
		const struct cib_volume *volume = &storage->volumes[i];
		/* Another directory could have the socket of another program. */
		if (strstr(volume->target, "haproxy") != NULL && volume->source[0] == '/' &&
		    !text_is_among(known->items, known->count, volume->source))
			VEC_PUSH(known, const char *,
				 arena_strdup(discovery->arena, volume->source));
	}
}

/* A bundle's volumes lead to the socket of a HAProxy whose process is gone or hidden. */
static void host_discovery_follow_bundles(struct host_discovery *discovery, const struct cib *cib)
{
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *r = &cib->resources[i];
		if (r->kind == CIB_BUNDLE && bundle_is_haproxy_image(r->image))
			host_discovery_add_volumes(discovery, r->storage);
	}
	VEC_FOREACH (struct host_discovery_host *, host, &discovery->hosts) {
		if (host_discovery_lacks_volumes(*host))
			query_repeat(&(*host)->query, 0);
	}
}

/* A socket that begins to fail may have moved. */
static void host_discovery_follow_source(const struct host_discovery *discovery,
					 const struct snapshot_source *polled)
{
	const bool is_failing = polled->status.state == FETCH_FAILED;
	VEC_FOREACH (struct host_discovery_host *const, each, &discovery->hosts) {
		struct host_discovery_host *host = *each;
		/* A source borrows both names. */
		for (size_t i = 0; host->name == polled->host && i < host->sources.count; i++) {
			struct rediscovery_source *source = host_discovery_source(host, i);
			if (host_discovery_instance(host, i) != polled->instance)
				continue;
			if (is_failing && !source->is_failing)
				query_repeat(&host->query, 0);
			source->is_failing = is_failing;
		}
	}
}

/* The dialect is that of the first host from which Pacemaker is read. */
static void host_discovery_follow(void *asked, const struct snapshot *snapshot)
{
	struct host_discovery *discovery = asked;
	const struct source *pacemaker = &discovery->options.cluster->pacemaker;
	for (size_t i = 0; !discovery->scheduler->polling.once && i < snapshot->source_count; i++)
		host_discovery_follow_source(discovery, &snapshot->sources[i]);
	if (discovery->finds_haproxy && snapshot->cib != NULL)
		host_discovery_follow_bundles(discovery, snapshot->cib->data.cib);
	if (!discovery->options.finds_dialect || discovery->node != NULL ||
	    (pacemaker->kind != SOURCE_AUTO && !source_is_live(pacemaker)))
		return;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!snapshot_source_has(source, SECTION_PACEMAKER))
			continue;
		discovery->node = host_discovery_get_host(discovery, source->host);
		return;
	}
}

void host_discovery_find_started(struct host_discovery *discovery, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->instance == NULL || source->section != NULL ||
		    visibility_of(source) == VISIBILITY_OUT_OF_REACH ||
		    !passive_is_active(cluster, cluster_source_node(cluster, source)))
			continue;
		VEC_FOREACH (struct host_discovery_host *, host, &discovery->hosts) {
			if ((*host)->name == source->host && !(*host)->query.is_running)
				query_repeat(&(*host)->query, 0);
		}
	}
}

void host_discovery_free(struct host_discovery *discovery)
{
	if (discovery == NULL)
		return;
	VEC_FOREACH (struct host_discovery_host *, each, &discovery->hosts) {
		struct host_discovery_host *host = *each;
		bytes_done(&host->answer);
		vec_done(&host->argv);
		arena_free(host->argv_arena);
		vec_done(&host->sources);
		vec_done(&host->instances);
		vec_done(&host->unreadable);
	}
	vec_done(&discovery->hosts);
	vec_done(&discovery->volumes);
	arena_free(discovery->arena);
	free(discovery);
}

const struct follow_up_kind host_discovery_follow_up = { .follow = host_discovery_follow };
