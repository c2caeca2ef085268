/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/survey.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/channel_wire.h"
#include "base/host.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "engine/haproxy_here.h"
#include "engine/rediscovery.h"
#include "engine/survey_report.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/network/passive.h"
#include "model/visibility.h"

#define ANSWER_MAX ((size_t)4 << 20)

/* A retired source keeps its place, so instances that come and go must not add them forever. */
#define SOCKETS_MAX 64

/* Only root can look into a container, or into a closed directory. */
enum survey_sudo { SUDO_UNTRIED = 0, SUDO_TRYING, SUDO_WORKS, SUDO_REFUSED };

struct survey_host {
	struct survey *survey;
	const char *name; /* for ssh; NULL: this machine */
	bool is_listed; /* in `host`; any other is queried only once, for its dialect */

	struct request request;
	struct vec argv; /* const char * */
	struct query query;
	struct bytes answer;
	bool answered; /* the first query has ended, in whatever way */
	bool is_current; /* the last query succeeded, so the next one matters only after a change */
	bool is_own_fault; /* the last query failed because of holter's host */
	enum survey_sudo sudo;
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

struct survey {
	struct survey_options options;
	struct query_scheduler *scheduler;
	struct arena *arena;
	struct vec hosts; /* struct survey_host * */
	bool finds_haproxy;
	struct vec volumes; /* const char *: where the HAProxy of a bundle may have its socket */
	struct discovered *placeholders;
	size_t placeholder_count;
	bool uses_haproxy; /* some host has reported that */
	bool is_settled; /* every listed host has reported once */
	bool is_off[SECTION_KIND_COUNT]; /* `absent` was called */
	const struct survey_host *node; /* whose dialect counts, or NULL */
};

static void survey_query(void *owner);
static void survey_overdue(void *owner);
static void survey_ended(void *owner);

static struct survey_host *survey_get_host(struct survey *survey, const char *name)
{
	static const struct query_ops ops = { .start = survey_query,
					      .overdue = survey_overdue,
					      .ended = survey_ended };
	VEC_FOREACH (struct survey_host *, known, &survey->hosts) {
		if (same_or_none((*known)->name, name))
			return *known;
	}
	struct survey_host *host = arena_alloc(survey->arena, sizeof(*host));
	*host = (struct survey_host){ .survey = survey, .name = arena_strdup(survey->arena, name) };
	host->request = (struct request){ .host = host->name,
					  .gate = survey->scheduler->polling.gate,
					  .max_bytes = ANSWER_MAX,
					  .answer = &host->answer };
	query_add(survey->scheduler, &host->query, QUERY_SURVEY, &ops, host);
	query_want(&host->query, 1);
	host->query.target = name == NULL ? NULL : host_name(host->name);
	VEC_PUSH(&survey->hosts, struct survey_host *, host);
	return host;
}

/* The source that stands for an HAProxy that is not read. */
static struct source survey_placeholder(const struct survey_host *host, const char *instance)
{
	return (struct source){
		.kind = SOURCE_OFF,
		.section = SECTION_HAPROXY,
		.name = arena_printf(host->survey->arena, "haproxy:%s", instance),
		.instance = instance,
		.spec = "auto",
		.host = host->name,
		.surveyed = true,
	};
}

/* Passes on why no HAProxy is read on a host. Once one is, its own source reports its failures. */
static void survey_note_error(struct survey_host *host, struct discovered item)
{
	const struct survey_options *options = &host->survey->options;
	if (host->sources.count > 0 || strcmp(host->error.text, item.reason) == 0)
		return;
	error_set(&host->error, "%s", item.reason);
	item.source = survey_placeholder(host, host_name(host->name));
	item.has_keepalived = host->has_keepalived;
	options->found(options->user, &item);
}

/* Whether its queries run as root in a reader that holter has sent. */
static bool survey_has_reader(const struct survey_host *host)
{
	return io_reader_state(host->survey->scheduler->polling.io, host->name) == READER_SENT;
}

static bool survey_has_socket(const struct survey_host *host)
{
	VEC_FOREACH (const struct rediscovery_source, source, &host->sources) {
		if (source->spec != NULL && !haproxy_here_is_page(source->spec))
			return true;
	}
	return false;
}

static bool survey_reports_socket(const struct survey_report *report)
{
	return haproxy_here_knows_socket(report->haproxy, report->haproxy_count);
}

static struct rediscovery_source *survey_source(const struct survey_host *host, size_t index)
{
	return (struct rediscovery_source *)host->sources.items + index;
}

static const char *survey_instance(const struct survey_host *host, size_t index)
{
	return ((const char *const *)host->instances.items)[index];
}

/* A path, ADDRESS:PORT, or the page. */
static const char *survey_target(const char *spec)
{
	return haproxy_here_is_page(spec) ? spec : strchr(spec, ':') + 1;
}

/* The place of a retired source of that name, or a new one. False if the name is in use. */
static bool survey_claim_name(struct survey_host *host, const char *instance, size_t *index)
{
	for (*index = 0; *index < host->sources.count; ++*index) {
		if (strcmp(survey_instance(host, *index), instance) == 0)
			return survey_source(host, *index)->spec == NULL;
	}
	vec_add(&host->sources, sizeof(struct rediscovery_source));
	VEC_PUSH(&host->instances, const char *, instance);
	return true;
}

static void survey_set_source(void *user, size_t index, const struct haproxy_here *found)
{
	struct survey_host *host = user;
	const struct survey *survey = host->survey;
	const char *instance = survey_instance(host, index);
	const char *spec = arena_strdup(survey->arena, found->spec);
	const bool is_sudoer = host->sudo == SUDO_WORKS || survey_has_reader(host);
	*survey_source(host, index) = (struct rediscovery_source){
		.spec = spec,
		.origin = { arena_strdup(survey->arena, found->origin.file), found->origin.is_apart,
			    found->origin.is_unused },
	};
	struct discovered item = {
		.has_keepalived = host->has_keepalived,
		.source = {
			.kind = SOURCE_SSH,
			.section = SECTION_HAPROXY,
			.name = arena_printf(survey->arena, "haproxy:%s", instance),
			.instance = instance,
			.target = survey_target(spec),
			.is_page = haproxy_here_is_page(spec),
			.admin_socket = arena_strdup(survey->arena, found->admin_socket),
			.hosts = &host->name,
			.host_count = 1,
			.host = host->name,
			.surveyed = true,
			.gate = survey->scheduler->polling.gate,
			.helper = HAPROXY_HELPER,
			.sudo = haproxy_here_is_page(spec) || is_sudoer,
			.is_sudoer = is_sudoer,
		},
	};
	item.source.spec = source_ssh_spec(&item.source, survey->arena);
	survey->options.found(survey->options.user, &item);
}

/* The first HAProxy of a host has the host's name, further ones also that of their socket. */
static void survey_add_source(void *user, const struct haproxy_here *found)
{
	struct survey_host *host = user;
	struct arena *arena = host->survey->arena;
	const char *target = survey_target(found->spec);
	const char *slash = strrchr(target, '/');
	const char *own = slash == NULL ? target : slash + 1;
	const char *name = host_name(host->name);
	size_t index;
	if (host->sources.count == SOCKETS_MAX)
		return;
	for (size_t same = 1; !survey_claim_name(host, name, &index); same++) {
		name = arena_printf(arena, "%s-%s", host_name(host->name), own);
		if (same > 1)
			name = arena_printf(arena, "%s#%zu", name, same);
	}
	survey_set_source(host, index, found);
}

static void survey_turn_off(const struct survey_host *host, const char *instance,
			    const char *reason)
{
	const struct survey_options *options = &host->survey->options;
	const struct discovered item = { .source = survey_placeholder(host, instance),
					 .reason = reason };
	options->found(options->user, &item);
}

static void survey_retire_source(void *user, size_t index)
{
	const struct survey_host *host = user;
	*survey_source(host, index) = (struct rediscovery_source){ .spec = NULL };
	survey_turn_off(host, survey_instance(host, index), REDISCOVERY_RETIRED);
}

static void survey_update_sources(struct survey_host *host, const struct survey_report *report,
				  struct arena *arena)
{
	static const struct rediscovery_ops ops = { survey_add_source, survey_set_source,
						    survey_retire_source };
	struct vec found = { 0 };
	for (size_t i = 0; i < report->haproxy_count; i++) {
		if (text_is_clean(text_or(report->haproxy[i].spec, "")))
			VEC_PUSH(&found, struct haproxy_here, report->haproxy[i]);
	}
	if (report->volume_socket != NULL && text_is_clean(report->volume_socket) &&
	    !survey_has_socket(host) && !survey_reports_socket(report))
		VEC_ADD(&found, struct haproxy_here, .is_listening = true,
			.spec = arena_printf(arena, "unix:%s", report->volume_socket));

	/* A copy, because the callbacks change the list. */
	struct rediscovery_source *known = arena_array(arena, host->sources.count, sizeof(*known));
	for (size_t i = 0; i < host->sources.count; i++) {
		known[i] = *survey_source(host, i);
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

static bool survey_knows_file(const struct survey_host *host, const char *file)
{
	VEC_FOREACH (const struct rediscovery_source, source, &host->sources) {
		if (same_text(source->origin.file, file))
			return true;
	}
	return false;
}

/* HAProxy instances that cannot be read, beside one that can. */
static void survey_update_unreadable(struct survey_host *host, const struct survey_report *report,
				     struct arena *arena)
{
	const struct survey *survey = host->survey;
	struct vec current = { 0 };
	for (size_t i = 0; i < report->haproxy_count; i++) {
		const struct haproxy_here *found = &report->haproxy[i];
		if (found->spec != NULL || (found->denied && survey_knows_file(host, found->what)))
			continue;
		const char *name = arena_printf(arena, "%s:%s", host_name(host->name), found->what);
		VEC_PUSH(&current, const char *, name);
		if (text_is_among(host->unreadable.items, host->unreadable.count, name) ||
		    host->unreadable.count == SOCKETS_MAX)
			continue;
		const struct discovered item = {
			.source = survey_placeholder(host, arena_strdup(survey->arena, name)),
			.reason = found->failure,
			.expected = true,
			.denied = found->denied,
		};
		VEC_PUSH(&host->unreadable, const char *, item.source.instance);
		survey->options.found(survey->options.user, &item);
	}
	/* An emptied entry still counts toward the limit. */
	VEC_FOREACH (const char *, name, &host->unreadable) {
		if (**name == '\0' || text_is_among(current.items, current.count, *name))
			continue;
		survey_turn_off(host, *name, "no longer found");
		*name = "";
	}
	vec_done(&current);
}

/* Why a host has no source. */
static struct discovered survey_explain(const struct survey_host *host,
					const struct survey_report *report)
{
	for (size_t i = 0; i < report->haproxy_count; i++) {
		const struct haproxy_here *found = &report->haproxy[i];
		if (found->failure != NULL)
			return (struct discovered){ .reason = found->failure,
						    .expected = true,
						    .denied = found->denied };
	}
	if (report->has_hidden && host->survey->volumes.count > 0)
		return (struct discovered){ .reason = "HAProxy is running in a container; finding "
						      "its stats socket needs root or sudo",
					    .expected = true,
					    .denied = true };
	if (host->has_keepalived)
		return (struct discovered){ .reason = "that host has keepalived, but no HAProxy" };
	return (struct discovered){ .reason = "no HAProxy was found on that host" };
}

static void survey_take_haproxy(struct survey_host *host, const struct survey_report *report)
{
	struct arena *arena = arena_new();
	survey_update_sources(host, report, arena);
	if (host->sources.count == 0)
		survey_note_error(host, survey_explain(host, report));
	else
		survey_update_unreadable(host, report, arena);
	arena_free(arena);
}

/* Readers of HAProxy alone turn the other sources off. */
static bool survey_decides(const struct source *source)
{
	return source->surveyed && source->kind != SOURCE_OFF;
}

static void survey_switch(struct survey *survey, const struct source *source, bool is_used,
			  const char *reason)
{
	const struct survey_options *options = &survey->options;
	bool *is_off = &survey->is_off[source->section];
	if (!survey_decides(source) || *is_off != is_used)
		return;
	*is_off = !is_used;
	if (is_used)
		options->present(options->user, source->section);
	else
		options->absent(options->user, source->section, reason);
}

/* Turns off what no listed host has. Until dead hosts report, the others speak for them if they are
 * at least as many, and if each dead host still shows as a failed source. */
static void survey_settle(struct survey *survey)
{
	const struct cluster_settings *cluster = survey->options.cluster;
	bool pacemaker = false;
	bool corosync = false;
	size_t reported = 0;
	size_t dead = 0;
	if (survey->is_settled)
		return;
	VEC_FOREACH (struct survey_host *const, each, &survey->hosts) {
		const struct survey_host *host = *each;
		if (host->is_listed && !host->answered)
			return;
		reported += host->is_listed && host->reported;
		dead += host->is_listed && !host->reported;
		if (host->is_cluster_unused && survey->uses_haproxy)
			continue;
		pacemaker = pacemaker || host->has_pacemaker;
		corosync = corosync || host->has_corosync;
	}
	if (dead > (survey->finds_haproxy ? reported : 0))
		return;
	survey->is_settled = dead == 0;
	survey_switch(survey, &cluster->pacemaker, pacemaker,
		      dead == 0 ? "no host uses Pacemaker" : "no reachable host uses Pacemaker");
	survey_switch(survey, &cluster->corosync, corosync,
		      dead == 0 ? "no host uses corosync" : "no reachable host uses corosync");
}

static void survey_take_report(struct survey_host *host, const struct survey_report *report)
{
	host->reported = true;
	host->has_pacemaker = report->has_pacemaker;
	host->has_corosync = report->has_corosync;
	host->has_keepalived = report->has_keepalived;
	host->is_cluster_unused = report->is_cluster_unused;
	host->survey->uses_haproxy |= report->uses_haproxy;
	host->has_pcs_0_10 = report->has_pcs_0_10;
	host->dialect = report->dialect;
	if (host->is_listed && host->survey->finds_haproxy)
		survey_take_haproxy(host, report);
}

/* `failure` is NULL if the host has reported. */
static void survey_end_wait(struct survey_host *host, const char *failure)
{
	host->answered = true;
	/* A host that is known to have no HAProxy does not get one by failing. */
	if (failure != NULL && host->is_listed && host->survey->finds_haproxy && !host->reported)
		survey_note_error(host, (struct discovered){ .reason = failure,
							     .expected = true,
							     .is_own_fault = host->is_own_fault });
	if (host->is_listed)
		survey_settle(host->survey);
	query_publish(host->survey->scheduler);
}

static void survey_overdue(void *owner)
{
	survey_end_wait(owner, "its host has not responded yet");
}

static void survey_ended(void *owner)
{
	struct survey_host *host = owner;
	const struct query_kind *kind = &query_kinds[QUERY_SURVEY];
	host->is_current = host->query.status.state == FETCH_OK;
	query_want(&host->query,
		   (host->is_listed && host->survey->finds_haproxy) || !host->reported);
	query_set_interval(&host->query,
			   survey_has_socket(host) ? kind->interval_ms : kind->retry_ms);
	survey_end_wait(host, host->is_current ? NULL : host->query.status.reason);
}

static bool survey_needs_root(const struct survey_report *report)
{
	if (haproxy_here_needs_root(report->haproxy, report->haproxy_count))
		return true;
	return !survey_reports_socket(report) &&
	       (report->has_hidden || report->volume_socket != NULL);
}

/* Whether the CIB has named volumes since a query that found no socket. */
static bool survey_lacks_volumes(const struct survey_host *host)
{
	return host->is_listed && host->reported && !survey_has_socket(host) &&
	       host->volume_count < host->survey->volumes.count;
}

/* Returns whether the query must be repeated with sudo, or without. `report` is NULL if it failed. */
static bool survey_switch_sudo(struct survey_host *host, const struct outcome *outcome,
			       const struct survey_report *report)
{
	if (host->sudo == SUDO_UNTRIED && report != NULL && survey_needs_root(report) &&
	    !survey_has_reader(host)) {
		host->sudo = SUDO_TRYING;
		return true;
	}
	if (host->sudo != SUDO_TRYING || outcome->transport != TRANSPORT_OK)
		return false;
	host->sudo = report == NULL ? SUDO_REFUSED : SUDO_WORKS;
	return report == NULL;
}

static void survey_on_answer(void *user, const struct outcome *outcome)
{
	struct survey_host *host = user;
	struct survey_report report;
	struct error err;
	host->is_own_fault = outcome->is_own_fault;
	if (same_text(host->answer.data, CHANNEL_UNCHANGED)) {
		query_end(&host->query, NULL, false);
		return;
	}
	struct arena *arena = arena_new();
	bool ok = collector_outcome_check(outcome, 0, &err) &&
		  (survey_report_parse(text_or(host->answer.data, ""), host->answer.len, arena,
				       &report) ||
		   error_set(&err, "%s did not report what it runs",
			     text_or(host->name, "this host")));
	const bool is_repeated = survey_switch_sudo(host, outcome, ok ? &report : NULL);
	if (ok && !is_repeated)
		survey_take_report(host, &report);
	if (is_repeated || survey_lacks_volumes(host))
		survey_query(host);
	else
		query_end(&host->query, ok ? NULL : err.text,
			  outcome->transport == TRANSPORT_TIMEOUT);
	arena_free(arena);
}

/* Has the script check whether the files of failing sources still exist. */
static void survey_add_files(struct survey_host *host)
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
static void survey_add_helpers(struct survey_host *host)
{
	for (const char *const *directory = ask_helper_directories; *directory != NULL; directory++)
		VEC_PUSH(&host->argv, const char *,
			 arena_printf(host->argv_arena, "helper=%s/" HAPROXY_HELPER, *directory));
}

/* sudo logs its arguments, so it gets the script as input. */
static void survey_prepare(struct survey_host *host)
{
	static const char *const query[] = { CHANNEL_HELPER, CHANNEL_SURVEY, NULL };
	static const char by_sudo[] = "[ \"$(id -u)\" -gt 0 ] && " SUDO_FULL
				      " -l sh >/dev/null && exec sudo -n sh -s \"$@\"";
	const struct survey *survey = host->survey;
	const bool as_root = host->sudo == SUDO_TRYING || host->sudo == SUDO_WORKS;
	arena_free(host->argv_arena);
	host->argv_arena = arena_new();
	host->argv.count = 0;
	VEC_PUSH(&host->argv, const char *, "sh");
	VEC_PUSH(&host->argv, const char *, "-c");
	VEC_PUSH(&host->argv, const char *, as_root ? by_sudo : survey_report_script);
	VEC_PUSH(&host->argv, const char *, "holter");
	if (host->is_listed && survey->finds_haproxy) {
		VEC_PUSH(&host->argv, const char *, "all");
		VEC_FOREACH (const char *const, volume, &survey->volumes)
			VEC_PUSH(&host->argv, const char *, *volume);
		survey_add_files(host);
		if (host->sudo == SUDO_REFUSED)
			survey_add_helpers(host);
	}
	VEC_PUSH(&host->argv, const char *, NULL);
	const bool is_routine = host->is_current && host->volume_count == survey->volumes.count;
	ask_by_channel(&host->request, is_routine ? query : NULL);
	host->is_current = false;
	host->is_own_fault = false;
	host->volume_count = survey->volumes.count;
	host->request.argv = host->argv.items;
	host->request.reader = as_root ? NULL : host->argv.items;
	host->request.may_sudo = as_root;
	host->request.payload = as_root ? survey_report_script : NULL;
	host->request.payload_len = as_root ? strlen(survey_report_script) : 0;
	bytes_reset(&host->answer);
}

static void survey_query(void *owner)
{
	static const struct io_callbacks callbacks = { .done = survey_on_answer };
	struct survey_host *host = owner;
	survey_prepare(host);
	query_send(&host->query, &host->request, &callbacks);
}

static void survey_list_hosts(struct survey *survey, const struct source *source)
{
	for (size_t i = 0; survey_decides(source) && i < source->host_count; i++) {
		struct survey_host *host = survey_get_host(survey, source->hosts[i]);
		host->is_listed = true;
		if (source->section == SECTION_HAPROXY)
			survey->finds_haproxy = true;
	}
}

struct survey *survey_new(const struct survey_options *options, struct query_scheduler *scheduler)
{
	const struct cluster_settings *cluster = options->cluster;
	struct survey *survey = xcalloc(1, sizeof(*survey));
	*survey = (struct survey){ .options = *options,
				   .scheduler = scheduler,
				   .arena = arena_new() };
	survey_list_hosts(survey, &cluster->pacemaker);
	survey_list_hosts(survey, &cluster->corosync);
	for (size_t i = 0; i < cluster->haproxy_count; i++)
		survey_list_hosts(survey, &cluster->haproxy[i]);
	if (!survey->finds_haproxy)
		return survey;
	survey->placeholders =
		arena_array(survey->arena, survey->hosts.count, sizeof(*survey->placeholders));
	VEC_FOREACH (struct survey_host *, host, &survey->hosts)
		survey->placeholders[survey->placeholder_count++] =
			(struct discovered){ .source = survey_placeholder(*host,
									  host_name((*host)->name)),
					     .pending = true };
	return survey;
}

const struct discovered *survey_placeholders(const struct survey *survey, size_t *count)
{
	*count = survey->placeholder_count;
	return survey->placeholders;
}

enum dialect survey_dialect(const struct survey *survey, enum dialect chosen)
{
	const struct survey_host *node = survey == NULL ? NULL : survey->node;
	if (node == NULL || !node->reported)
		return chosen == DIALECT_AUTO ? DIALECT_PACEMAKER : chosen;
	if (chosen == DIALECT_AUTO)
		chosen = node->dialect;
	return chosen == DIALECT_PCS && node->has_pcs_0_10 ? DIALECT_PCS_0_10 : chosen;
}

static void survey_add_volumes(struct survey *survey, const struct cib_storage *storage)
{
	struct vec *known = &survey->volumes;
	for (size_t i = 0; i < storage->volume_count && known->count < SOCKETS_MAX; i++) {
		const struct cib_volume *volume = &storage->volumes[i];
		/* Another directory could have the socket of another program. */
		if (strstr(volume->target, "haproxy") != NULL && volume->source[0] == '/' &&
		    !text_is_among(known->items, known->count, volume->source))
			VEC_PUSH(known, const char *, arena_strdup(survey->arena, volume->source));
	}
}

/* A bundle's volumes lead to the socket of a HAProxy whose process is gone or hidden. */
static void survey_follow_bundles(struct survey *survey, const struct cib *cib)
{
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *r = &cib->resources[i];
		if (r->kind == CIB_BUNDLE && bundle_is_haproxy_image(r->image))
			survey_add_volumes(survey, r->storage);
	}
	VEC_FOREACH (struct survey_host *, host, &survey->hosts) {
		if (survey_lacks_volumes(*host))
			query_repeat(&(*host)->query, 0);
	}
}

/* A socket that begins to fail may have moved. */
static void survey_follow_source(const struct survey *survey, const struct snapshot_source *polled)
{
	const bool is_failing = polled->status.state == FETCH_FAILED;
	VEC_FOREACH (struct survey_host *const, each, &survey->hosts) {
		struct survey_host *host = *each;
		/* A source borrows both names. */
		for (size_t i = 0; host->name == polled->host && i < host->sources.count; i++) {
			struct rediscovery_source *source = survey_source(host, i);
			if (survey_instance(host, i) != polled->instance)
				continue;
			if (is_failing && !source->is_failing)
				query_repeat(&host->query, 0);
			source->is_failing = is_failing;
		}
	}
}

/* The dialect is that of the first host from which Pacemaker is read. */
static void survey_follow(void *asked, const struct snapshot *snapshot)
{
	struct survey *survey = asked;
	const struct source *pacemaker = &survey->options.cluster->pacemaker;
	for (size_t i = 0; !survey->scheduler->polling.once && i < snapshot->source_count; i++)
		survey_follow_source(survey, &snapshot->sources[i]);
	if (survey->finds_haproxy && snapshot->cib != NULL)
		survey_follow_bundles(survey, snapshot->cib->data.cib);
	if (!survey->options.finds_dialect || survey->node != NULL ||
	    (pacemaker->kind != SOURCE_AUTO && !source_is_live(pacemaker)))
		return;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_PACEMAKER || source->section == NULL)
			continue;
		survey->node = survey_get_host(survey, source->host);
		return;
	}
}

void survey_find_started(struct survey *survey, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->instance == NULL || source->section != NULL ||
		    visibility_of(source) == VISIBILITY_OUT_OF_REACH ||
		    !passive_is_active(cluster, cluster_source_node(cluster, source)))
			continue;
		VEC_FOREACH (struct survey_host *, host, &survey->hosts) {
			if ((*host)->name == source->host && !(*host)->query.is_running)
				query_repeat(&(*host)->query, 0);
		}
	}
}

void survey_free(struct survey *survey)
{
	if (survey == NULL)
		return;
	VEC_FOREACH (struct survey_host *, each, &survey->hosts) {
		struct survey_host *host = *each;
		bytes_done(&host->answer);
		vec_done(&host->argv);
		arena_free(host->argv_arena);
		vec_done(&host->sources);
		vec_done(&host->instances);
		vec_done(&host->unreadable);
	}
	vec_done(&survey->hosts);
	vec_done(&survey->volumes);
	arena_free(survey->arena);
	free(survey);
}

const struct follow_up_kind survey_follow_up = { .follow = survey_follow };
