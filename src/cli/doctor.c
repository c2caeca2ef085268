/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter doctor`: polls each host separately, as any other command would, and then tries the node
 * reader, the action lock and the login's sudo rights. */

#include "cli/list.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>

#include "actions/lock.h"
#include "actions/request.h"
#include "actions/socket_locks.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/io/host_access.h"
#include "base/io/io.h"
#include "base/io/password.h"
#include "base/io/tty_prompt.h"
#include "base/program.h"
#include "base/text.h"
#include "cli/doctor/by_host.h"
#include "cli/doctor/results.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "config/settings.h"
#include "engine/discover.h"
#include "engine/list.h"
#include "engine/read_once.h"
#include "engine/stored/state.h"
#include "model/lock_wire.h"
#include "model/tri.h"
#include "model/units/services.h"

#define TIMEOUT_MS 20000
#define ANSWER_MAX ((size_t)4 << 20)

/* The log of a quiet unit may have been rotated away. */
#define LOGS_TRIED 8

struct doctor {
	struct read_once *reading;
	struct arena *arena;
	int64_t timeout_ms;
	bool sends_reader;
};

struct doctor_query {
	const struct doctor *doctor;
	struct request request;
	struct bytes answer;
	struct arena *arena;
	struct doctor_host *host;
	struct socket_level *socket; /* NULL unless a HAProxy is queried */
};

static void doctor_on_level(void *user, const struct outcome *outcome)
{
	struct doctor_query *query = user;
	struct error err;
	const char *text = arena_take(query->arena, &query->answer);
	const char *level = arena_strndup(query->arena, text, strcspn(text, "\n"));
	if (!collector_outcome_check(outcome, 0, &err))
		query->socket->error = arena_strdup(query->arena, err.text);
	else if (text_is_choice("user|operator|admin", level))
		query->socket->level = level;
}

static void doctor_on_sockets(void *user, const struct outcome *outcome)
{
	struct doctor_query *query = user;
	struct error err;
	const char *text = arena_take(query->arena, &query->answer);
	if (collector_outcome_check(outcome, 0, &err))
		query->socket->admin =
			admin_socket_choose(text, query->socket->polled, query->arena);
}

static void doctor_on_access(void *user, const struct outcome *outcome)
{
	struct doctor_query *query = user;
	struct error err = { "the shell did not finish holter's script" };
	const char *text = arena_take(query->arena, &query->answer);
	struct access *access = arena_alloc(query->arena, sizeof(*access));
	query->host->lacks_session = outcome->lacks_session;
	if (collector_outcome_check(outcome, 0, &err) && access_parse(text, query->arena, access))
		query->host->access = access;
	else
		query->host->error = arena_strdup(query->arena, err.text);
	/* The script has no password. */
	if (io_reader_state(read_once_io(query->doctor->reading), query->host->login) ==
	    READER_SENT)
		access->has[ACCESS_SUDOER] = true;
}

static void doctor_query(const struct doctor *doctor, struct doctor_host *host,
			 struct socket_level *socket, struct request request,
			 void (*done)(void *query, const struct outcome *outcome))
{
	struct doctor_query *query = arena_alloc(doctor->arena, sizeof(*query));
	request.host = host->login;
	request.timeout_ms = doctor->timeout_ms;
	request.max_bytes = ANSWER_MAX;
	request.answer = &query->answer;
	*query = (struct doctor_query){ .doctor = doctor,
					.request = request,
					.arena = doctor->arena,
					.host = host,
					.socket = socket };
	read_once_query(doctor->reading, &query->request, done, query);
}

static void doctor_query_haproxy(const struct doctor *doctor, struct doctor_host *host,
				 struct socket_level *socket, const struct source *source)
{
	const struct source admin = source_for_actions(source);
	struct request level = { 0 };
	struct request sockets = { 0 };
	socket->polled = source->target;
	socket->by_sudo = admin.sudo;
	ask_socket(&admin, "show cli level\n", doctor->arena, &level);
	doctor_query(doctor, host, socket, level, doctor_on_level);
	ask_socket(source, "show cli sockets\n", doctor->arena, &sockets);
	doctor_query(doctor, host, socket, sockets, doctor_on_sockets);
}

/* Helpers beside a holter that is not installed count, but only on this machine. */
static const char *doctor_helper_directory(const struct doctor_host *host, struct arena *arena)
{
	if (host->login != NULL || program_self() == NULL)
		return NULL;
	return dirname(arena_strdup(arena, program_self()));
}

static void doctor_run_reader(const struct doctor *doctor, struct doctor_host *host,
			      const char *const *words, size_t count,
			      void (*done)(void *query, const struct outcome *outcome))
{
	struct request request = { 0 };
	const char *helper = SERVICES_HELPER;
	if (host->login == NULL)
		helper = text_or(discover_here(doctor->arena).service_helper, helper);
	ask_helper(helper, words, count, doctor->arena, &request);
	doctor_query(doctor, host, NULL, request, done);
}

/* Returns the reader's response, or NULL if it has failed. */
static struct section *doctor_take_services(struct doctor_query *query,
					    const struct outcome *outcome)
{
	static const struct source source = { .kind = SOURCE_FILE, .section = SECTION_SERVICES };
	struct error err;
	const char *text = arena_take(query->arena, &query->answer);
	struct section *section = collector_parse(collector_for(SECTION_SERVICES), &source, text,
						  strlen(text), outcome, &err);
	if (section == NULL)
		query->host->reader.error = arena_strdup(query->arena, err.text);
	return section;
}

static void doctor_on_logs(void *user, const struct outcome *outcome)
{
	struct doctor_query *query = user;
	struct section *section = doctor_take_services(query, outcome);
	for (size_t i = 0; section != NULL && i < section->data.services->count; i++)
		query->host->reader.has_log |= section->data.services->items[i].lines.count > 0;
	section_unref(section);
}

static void doctor_on_units(void *user, const struct outcome *outcome)
{
	struct doctor_query *query = user;
	struct reader_check *reader = &query->host->reader;
	struct section *section = doctor_take_services(query, outcome);
	const char *owners[LOGS_TRIED];
	const char *words[LOGS_TRIED];
	size_t count = 0;
	for (size_t i = 0; section != NULL && i < section->data.services->count; i++) {
		const struct node_service *service = &section->data.services->items[i];
		const char *owner = text_or(service->container, service->unit);
		if (owner == NULL || service->pacemaker)
			continue;
		reader->has_units = true;
		reader->has_containers |= service->container != NULL;
		if (count == LOGS_TRIED || text_is_among(owners, count, owner))
			continue;
		owners[count] = owner;
		words[count++] = service_query_log(service, query->arena);
	}
	section_unref(section);
	if (count > 0)
		doctor_run_reader(query->doctor, query->host, words, count, doctor_on_logs);
}

static void doctor_note_reader(const struct doctor *doctor, struct doctor_host *host)
{
	const struct io *io = read_once_io(doctor->reading);
	if (host->login != NULL) {
		host->reader.state = io_reader_state(io, host->login);
		host->reader.detail = io_reader_detail(io, host->login);
	} else if (host->access != NULL && host->access->has[ACCESS_PACKAGE]) {
		host->reader.state = READER_INSTALLED;
	}
}

static void doctor_on_lock(void *user, const struct outcome *outcome)
{
	struct doctor_query *query = user;
	struct error err;
	bytes_done(&query->answer);
	query->host->lock.was_tried = true;
	if (outcome->exit_status != LOCK_WIRE_BUSY && !collector_outcome_check(outcome, 0, &err))
		query->host->lock.error = arena_strdup(query->arena, err.text);
}

/* Takes the lock that an action on this source would take, and releases it at once. */
static void doctor_try_lock(const struct doctor *doctor, struct doctor_host *host,
			    const struct source *source, const struct section *section)
{
	const char *directory = NULL;
	if (source->section == SECTION_PACEMAKER && source_is_live(source)) {
		host->lock.is_lease =
			section != NULL && action_lock_uses_lease(section->data.pacemaker);
		directory = SOCKET_LOCKS_DC_DIRECTORY;
	} else if (source->section == SECTION_HAPROXY) {
		directory = socket_locks_directory(source, doctor->arena);
	}
	if (directory == NULL || host->lock.is_lease || host->is_read_only)
		return;
	if (host->acts_by_password && source->section == SECTION_HAPROXY &&
	    action_needs_password(source)) {
		host->lock.was_tried = true;
		return;
	}
	const char *const *argv = socket_locks_command(directory, source, doctor->arena);
	const struct request request = { .argv = argv, .as_root = argv, .payload = "" };
	doctor_query(doctor, host, NULL, request, doctor_on_lock);
}

/* Where a role is enough for reading, only an action asks for the password. */
static void doctor_note_password(const struct doctor *doctor, struct doctor_host *host)
{
	const struct host_access *access = host_access_of(host->login);
	host->needs_act_password = !host_access_needs_password(access, false) &&
				   host_access_needs_password(access, true);
	host->acts_by_password = host->needs_act_password && doctor->sends_reader &&
				 host_access_acts_by_password(host->login);
}

static void doctor_query_host(const struct doctor *doctor, struct doctor_host *host, size_t index)
{
	const struct snapshot *snapshot = host->snapshot;
	bool is_node = host->login != NULL;
	doctor_note_password(doctor, host);
	host->levels = arena_array(doctor->arena, snapshot->source_count, sizeof(*host->levels));
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *polled = &snapshot->sources[i];
		const struct source *source = read_once_source(doctor->reading, index, polled);
		if (source == NULL)
			continue;
		is_node |= source->kind == SOURCE_LOCAL || source->kind == SOURCE_UNIX;
		if (source->section == SECTION_PACEMAKER)
			host->has_live_pacemaker = source_is_live(source);
		host->levels[i].is_socket = source->section == SECTION_HAPROXY &&
					    ask_is_socket(source) && !source->is_page;
		host->levels[i].is_page = source->is_page;
		if (host->levels[i].is_socket && polled->section != NULL)
			doctor_query_haproxy(doctor, host, &host->levels[i], source);
		if (polled->section != NULL || source->is_page)
			doctor_try_lock(doctor, host, source, polled->section);
	}
	if (!is_node)
		return;
	doctor_run_reader(doctor, host, (const char *const[]){ "all" }, 1, doctor_on_units);
	doctor_query(doctor, host, NULL,
		     access_request(doctor_helper_directory(host, doctor->arena),
				    host_access_of(host->login)->sudo.rules, doctor->arena),
		     doctor_on_access);
}

static bool doctor_finds_haproxy(const struct cluster_settings *cluster)
{
	for (size_t i = 0; i < cluster->haproxy_count; i++) {
		if (cluster->haproxy[i].kind == SOURCE_AUTO)
			return true;
	}
	return false;
}

/* Databases do not count: a site may choose not to let holter log in. An old package still reads. */
static bool doctor_reads_all(const struct doctor_host *host)
{
	VEC_FOREACH (const struct doctor_check, check, &host->checks) {
		if (check->works != TRI_TRUE && !checks_abilities[check->ability].acts &&
		    check->ability != ABILITY_DATABASE && check->ability != ABILITY_PACKAGE)
			return false;
	}
	return host->checks.count > 0;
}

/* `split` has one cluster for each of the hosts. Returns the exit status. */
static int doctor_examine(const struct doctor *doctor, const struct settings *split,
			  struct doctor_host *hosts)
{
	const size_t count = split->cluster_count;
	for (size_t i = 0; i < count; i++) {
		hosts[i].snapshot = snapshot_ref(
			read_once_world(doctor->reading).clusters[i].cluster->snapshot);
		doctor_query_host(doctor, &hosts[i], i);
	}
	read_once_wait(doctor->reading);

	int status = EXIT_SUCCESS;
	for (size_t i = 0; i < count; i++) {
		doctor_note_reader(doctor, &hosts[i]);
		hosts[i].cluster = read_once_world(doctor->reading).clusters[i].cluster;
		hosts[i].barrier = host_access_barrier(hosts[i].login);
		hosts[i].has_database_login = settings_bool(split, OPT_DATABASE_LOGIN);
		checks_run(&hosts[i], doctor->arena);
		if (!doctor_reads_all(&hosts[i]))
			status = EXIT_NOT_READ;
	}
	if (strcmp(settings_text(split, OPT_CHECK_FORMAT), "json") == 0)
		results_write_json(hosts, count, stdout);
	else
		results_print(hosts, count, stdout);
	return status;
}

/* A host that is examined alone defines its own cluster. Only a joint reading shows which hosts may
 * share a sudo password. */
static void doctor_log_in(const struct settings *settings, const struct read_once_options *options)
{
	struct error err;
	read_once_free(read_once_run(settings, options, &err));
	password_stop_sharing();
}

int doctor_run(const struct settings *settings)
{
	struct error err;
	if (!settings_check_one_cluster(settings, &err))
		return error_tell(&err, EXIT_USAGE);
	const struct cluster_settings *cluster = &settings->clusters[0];
	struct arena *arena = settings->arena;
	struct vec logins = by_host_logins(cluster);
	struct doctor_host *hosts = arena_array(arena, logins.count, sizeof(*hosts));
	struct settings split = *settings;
	split.cluster_count = logins.count;
	split.clusters = arena_array(arena, logins.count, sizeof(*split.clusters));
	for (size_t i = 0; i < logins.count; i++) {
		hosts[i].login = ((const char **)logins.items)[i];
		split.clusters[i] = by_host_settings(cluster, &hosts[i].login, arena);
		hosts[i].finds_haproxy = doctor_finds_haproxy(&split.clusters[i]);
		hosts[i].is_read_only = settings_is_read_only(settings);
	}
	vec_done(&logins);

	state_turn_off();
	const struct read_once_options options = { .timeout_ms = settings_ms(settings, OPT_TIMEOUT,
									     TIMEOUT_MS) };
	if (split.cluster_count > 1 && tty_prompt_is_possible(false))
		doctor_log_in(settings, &options);
	const struct doctor doctor = { read_once_run(&split, &options, &err), arena,
				       options.timeout_ms,
				       settings_bool(settings, OPT_SEND_READER) };
	const int status = doctor_examine(&doctor, &split, hosts);
	for (size_t i = 0; i < split.cluster_count; i++) {
		vec_done(&hosts[i].checks);
		snapshot_unref(hosts[i].snapshot);
	}
	read_once_free(doctor.reading);
	return status;
}
