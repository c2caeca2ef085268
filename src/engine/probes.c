/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sends the configured health probes to services, and publishes their results. */

#include "engine/probes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/socket.h"
#include "base/io/tls.h"
#include "base/mem.h"
#include "base/root_only.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "config/probe_settings.h"
#include "engine/probe_client.h"
#include "model/flapping.h"
#include "model/names.h"
#include "model/network/mysql.h"
#include "model/network/network.h"
#include "model/network/postgresql.h"
#include "model/profile.h"
#include "model/tri.h"

#define TIMEOUT_MS 2000

/* One lost request is no outage: a failure counts if the next attempt fails as well. That follows after this time, or at once after a
 * timeout. */
#define RETRY_MS 300

/* A second timeout in a row comes sooner for a service that usually responds within QUICK_MS. It still allows for a lost SYN. */
#define CONFIRM_MS 1500
#define QUICK_MS   100

/* A single reading makes one more attempt after a response as late as with a lost SYN, and up to so many after a single failure. */
#define LOST_SYN_MS  1000
#define RECHECKS_MAX 3

/* A tcp:// probe listens for MySQL's greeting. That keeps a worker of any other server waiting, so
 * only the first of every PATIENT_EVERY connections waits long. */
#define GREETING_MS   50
#define PATIENT_MS    500
#define PATIENT_EVERY 10

/* Of a process's output. Only the first line counts. */
#define OUTPUT_KEPT 4096

#define BODY_MAX           ((size_t)256 * 1024)
#define FIRST_ERROR_STATUS 500

struct running_probe {
	struct probes *probes;
	const struct probe_settings *settings;
	struct request request;
	struct io_job *job;
	struct query query;
	struct timer timer; /* ends the wait for a greeting */
	unsigned failures; /* in a row */
	int64_t begun_ms; /* monotonic: the first of these attempts, or else the last one */
	bool is_unreached; /* in the last attempt */
	bool is_refused; /* likewise */
	bool was_unreached; /* in the last attempt that failed */
	bool was_refused; /* likewise */
	int64_t attempt_ms; /* monotonic: the start of the current attempt */
	int64_t concluded_ms; /* monotonic: the start of the attempt that gave the result */
	struct flapping recoveries; /* on the monotonic clock */
	bool is_quick; /* its last response was */
	bool has_timed_out; /* the current attempt */
	bool is_rechecking;
	unsigned rechecks; /* that a single reading has made */
	struct bytes response; /* on a socket, or a process's output */
	/* Only for postgresql://. */
	struct bytes startup;
	bool wants_tls; /* the server has rejected a connection without it */
	struct tls_client *tls; /* of the current attempt, or NULL */
	/* Only for tcp://. */
	int64_t connected_ms; /* monotonic, in the current attempt; 0: not yet */
	unsigned connections;
	bool is_mysql; /* by its port, or by an earlier greeting */
	struct mysql_handshake handshake;

	const char *address; /* NULL: it has a host name */
	char mac[sizeof("02:00:5e:00:53:01")];
	struct network_probe *result;
	char reason[sizeof(((struct outcome *)NULL)->reason)]; /* of the result */
	char failure[sizeof(
		((struct outcome *)NULL)->reason)]; /* of the last attempt that failed */
	char warning[sizeof(
		((struct outcome *)NULL)->reason)]; /* of a command's last success, or "" */
};

struct probes {
	struct query_scheduler *scheduler;
	struct arena *arena;
	struct running_probe *items;
	int64_t timeout_ms; /* of a process */
	struct network_facts facts;
	char *text; /* of `section` */
	struct section *section;
};

static void probes_update(struct probes *probes)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = NETWORK_PROBES };
	const struct document_hook *tap = &probes->scheduler->polling.tap;
	struct bytes text = { 0 };
	struct error err;
	facts_write(&probes->facts, &text);
	if (same_text(text.data, probes->text)) {
		bytes_done(&text);
		return;
	}
	free(probes->text);
	probes->text = text.data;
	section_unref(probes->section);
	probes->section = collector_parse(collector_for(SECTION_NETWORK), &source, text.data,
					  text.len, NULL, &err);
	if (tap->document != NULL)
		tap->document(tap->user, tap->cluster, &source, probes->section, text.data,
			      text.len);
	query_publish(probes->scheduler);
}

static void probes_note_success(struct running_probe *probe)
{
	const int64_t now_ms = clock_mono_ms();
	const int64_t took_ms =
		(probe->connected_ms != 0 ? probe->connected_ms : now_ms) - probe->attempt_ms;
	if (probe->failures > 0)
		flapping_add(&probe->recoveries, now_ms);
	const bool is_intermittent =
		flapping_is_frequent(&probe->recoveries, FLAPPING_PROBES, now_ms);
	const bool is_suspect =
		probe->recoveries.count > 0 || (probe->rechecks == 0 && took_ms >= LOST_SYN_MS);
	probe->is_rechecking = probe->probes->scheduler->polling.once && is_suspect &&
			       !is_intermittent && probe->rechecks++ < RECHECKS_MAX;
	probe->failures = 0;
	probe->is_quick = took_ms <= QUICK_MS;
	probe->result->works = TRI_TRUE;
	probe->result->failing_ms = 0;
	probe->result->has_timed_out = false;
	probe->result->is_unreached = is_intermittent && probe->was_unreached;
	probe->result->is_refused = is_intermittent && probe->was_refused;
	probe->result->mac = NULL;
	probe->result->is_intermittent = is_intermittent;
	snprintf(probe->reason, sizeof(probe->reason), "%s",
		 is_intermittent ? probe->failure : probe->warning);
}

/* False unless the kernel has resolved the address, which takes a host on the same segment. */
static bool probes_find_mac(struct running_probe *probe)
{
	char line[256];
	char address[16];
	char flags[8];
	bool is_found = false;
	FILE *table = fopen("/proc/net/arp", "re");
	if (table == NULL)
		return false;
	while (!is_found && fgets(line, sizeof(line), table) != NULL)
		is_found = sscanf(line, "%15s %*s %7s %17s", address, flags, probe->mac) == 3 &&
			   same_text(address, probe->address) && strcmp(flags, "0x0") != 0;
	fclose(table);
	return is_found;
}

/* Returns false if the next attempt has to confirm the failure. */
static bool probes_note_failure(struct running_probe *probe, const char *reason)
{
	snprintf(probe->failure, sizeof(probe->failure), "%s", reason);
	probe->was_unreached = probe->is_unreached;
	probe->was_refused = probe->is_refused;
	/* A single reading has no time for a second timeout that is this long. */
	const bool is_last_chance = probe->has_timed_out &&
				    probe_settings_is_process(probe->settings) &&
				    probe->probes->scheduler->polling.once;
	probe->failures += is_last_chance ? 2 : 1;
	if (probe->failures == 1)
		return false;
	snprintf(probe->reason, sizeof(probe->reason), "%s", reason);
	probe->is_rechecking = false;
	probe->result->works = TRI_FALSE;
	/* Where a command was waiting is unknown. */
	probe->result->has_timed_out = probe->has_timed_out && probe->settings->argv == NULL;
	probe->result->is_unreached = probe->is_unreached;
	probe->result->is_refused = probe->is_refused;
	probe->result->mac = probes_find_mac(probe) ? probe->mac : NULL;
	probe->result->is_intermittent = false;
	if (probe->failures == 2)
		probe->result->failing_ms = clock_mono_ms() - probe->begun_ms;
	return true;
}

/* A service that fails is an answer to the scheduler, so that there is no backoff. */
static void probes_end_attempt(struct running_probe *probe)
{
	probe->job = NULL;
	if (probe->failures != 1)
		probe->concluded_ms = probe->attempt_ms;
	timer_stop(&probe->timer);
	query_end(&probe->query, NULL, false);
}

/* `reason` NULL: the service has responded. */
static void probes_end(struct running_probe *probe, const char *reason)
{
	if (reason == NULL)
		probes_note_success(probe);
	if (reason != NULL && !probes_note_failure(probe, reason))
		query_repeat(&probe->query, probe->has_timed_out ? 0 : RETRY_MS);
	else if (probe->probes->scheduler->polling.once) /* it goes on until it has found a fault */
		query_want(&probe->query, reason == NULL && !probe->result->is_intermittent);
	probes_end_attempt(probe);
}

static void probes_ended(void *owner)
{
	const struct running_probe *probe = owner;
	probes_update(probe->probes);
	/* The last attempt that a one-shot command waits for may change no result. */
	if (probe->probes->scheduler->polling.once)
		query_publish(probe->probes->scheduler);
}

/* Ends an attempt that says nothing about the service. `is_final`: no other may follow. */
static void probes_end_unknown(struct running_probe *probe, const char *reason, bool is_final)
{
	snprintf(probe->reason, sizeof(probe->reason), "%.255s", reason);
	probe->is_rechecking = false;
	probe->failures = 0;
	probe->result->works = TRI_UNKNOWN;
	probe->result->is_intermittent = false;
	query_want(&probe->query, !is_final && !probe->probes->scheduler->polling.once);
	probes_end_attempt(probe);
}

/* Any response but a server error shows that the service works, also one that demands a login or is too long to read. */
static void probes_done(void *user, const struct outcome *outcome)
{
	struct running_probe *probe = user;
	char status[32];
	if (outcome->lacks_ca || outcome->is_own_fault) {
		probes_end_unknown(probe, outcome->reason, false);
		return;
	}
	snprintf(status, sizeof(status), "HTTP %d", outcome->http_status);
	probe->is_unreached = outcome->unreached;
	probe->is_refused = outcome->no_listener;
	probe->has_timed_out = outcome->transport == TRANSPORT_TIMEOUT;
	if (outcome->http_status >= FIRST_ERROR_STATUS)
		probes_end(user, status);
	else if (outcome->transport == TRANSPORT_OK && probe->request.payload != NULL)
		probes_end(user, "the connection was closed without a response");
	else if (outcome->transport == TRANSPORT_OK || outcome->http_status > 0 ||
		 probe->connected_ms != 0)
		probes_end(user, NULL);
	else if (outcome->transport == TRANSPORT_TIMEOUT)
		probes_end(user, "timed out");
	else
		probes_end(user, outcome->error != 0 ? strerror(outcome->error) : outcome->reason);
}

/* A plugin's message is its first line, up to the performance data. */
static void probes_quote_process(const struct running_probe *probe, const struct outcome *outcome,
				 char *out, size_t size)
{
	const char *text = text_if_empty(probe->response.data, outcome->stderr_text);
	text_one_line(text, strcspn(text, "|\n"), out, size);
	if (out[0] == '\0' && outcome->signal != 0)
		snprintf(out, size, "killed by signal %d", outcome->signal);
	else if (out[0] == '\0')
		snprintf(out, size, "exit status %d", outcome->exit_status);
}

static void probes_process_done(void *user, const struct outcome *outcome)
{
	struct running_probe *probe = user;
	char message[sizeof(probe->reason)];
	const int highest =
		probe->settings->argv != NULL ? PROBE_CLIENT_UNKNOWN : PROBE_CLIENT_UNREACHED;
	const int status = outcome->exit_status;
	probes_quote_process(probe, outcome, message, sizeof(message));
	if (outcome->transport == TRANSPORT_TIMEOUT) {
		probe->has_timed_out = true;
		probes_end(probe, "timed out");
	} else if (outcome->transport != TRANSPORT_OK || status < 0 || status > highest ||
		   status == PROBE_CLIENT_UNKNOWN) {
		probes_end_unknown(probe, text_if_empty(outcome->reason, message), false);
	} else if (status <= PROBE_CLIENT_WARNING) {
		snprintf(probe->warning, sizeof(probe->warning), "%s",
			 status == PROBE_CLIENT_WARNING ? message : "");
		probes_end(probe, NULL);
	} else {
		probe->is_refused = status == PROBE_CLIENT_REFUSED;
		probe->is_unreached = status == PROBE_CLIENT_UNREACHED;
		probe->has_timed_out =
			status == PROBE_CLIENT_TIMED_OUT ||
			(probe->is_unreached && outcome->took_ms >= probe->probes->timeout_ms);
		probes_end(probe, message);
	}
}

static bool probes_read_process(void *user, const char *data, size_t len)
{
	struct running_probe *probe = user;
	bytes_append(&probe->response, data, MIN(len, OUTPUT_KEPT - probe->response.len));
	return true;
}

/* Sends and frees it. */
static void probes_reply(struct running_probe *probe, struct bytes *reply)
{
	if (reply->len > 0)
		socket_reply(probe->job, reply->data, reply->len);
	bytes_done(reply);
}

/* Appends to the response. False if the attempt has ended. */
static bool probes_decrypt(struct running_probe *probe, const char *data, size_t len)
{
	struct bytes reply = { 0 };
	struct error err;
	if (probe->tls == NULL && data[0] != POSTGRESQL_TLS_AGREED) {
		/* The server has no TLS, so its rejection stands. */
		error_set(&err, "%s", probe->failure);
		probe->wants_tls = false;
		probes_end(probe, err.text);
		return false;
	}
	if (probe->tls == NULL) {
		probe->tls = tls_new(probe->startup.data, probe->startup.len, &err);
		len = 0;
	}
	if (probe->tls == NULL) {
		probes_end_unknown(probe, err.text, true);
		return false;
	}
	const bool ok = tls_advance(probe->tls, data, len, &reply, &probe->response, &err);
	probes_reply(probe, &reply);
	if (!ok)
		probes_end(probe, err.text);
	return ok;
}

/* Closes the connection as soon as the outcome is clear: PostgreSQL does not log a client that
 * leaves instead of sending a password. TLS is tried after a rejection, as with sslmode=allow. */
static bool probes_read_postgresql(struct running_probe *probe, const char *data, size_t len)
{
	char reason[sizeof(probe->reason)];
	struct bytes reply = { 0 };
	if (!probe->wants_tls)
		bytes_append(&probe->response, data, len);
	else if (!probes_decrypt(probe, data, len))
		return false;
	const enum postgresql_verdict verdict =
		postgresql_judge(probe->response.data, probe->response.len, reason, sizeof(reason));
	if (verdict == POSTGRESQL_UNDECIDED)
		return true;
	if (probe->tls != NULL)
		tls_close(probe->tls, &reply);
	probes_reply(probe, &reply);
	if (verdict == POSTGRESQL_REJECTS)
		probe->wants_tls = !probe->wants_tls;
	if (verdict == POSTGRESQL_REJECTS && probe->wants_tls) {
		snprintf(probe->failure, sizeof(probe->failure), "%s", reason);
		query_repeat(&probe->query, 0);
		probes_end_attempt(probe);
	} else {
		probes_end(probe, verdict == POSTGRESQL_ACCEPTS ? NULL : reason);
	}
	return false;
}

/* A MySQL that is too busy to greet finds the login when it gets to this connection. */
static void probes_hang_up(struct running_probe *probe)
{
	if (probe->job != NULL && probe->connected_ms != 0 && probe->is_mysql &&
	    !probe->handshake.is_greeted) {
		struct bytes login = { 0 };
		mysql_write_login(&login);
		probes_reply(probe, &login);
	}
	io_cancel(probe->job);
}

static void probes_end_ungreeted(void *user)
{
	probes_hang_up(user);
	probes_end(user, NULL);
}

static void probes_await_greeting(struct running_probe *probe)
{
	const bool is_patient = probe->connections++ % PATIENT_EVERY == 0 || probe->is_mysql;
	probe->connected_ms = clock_mono_ms();
	/* A greeting takes another round trip. */
	const int64_t trip_ms = probe->connected_ms - probe->attempt_ms;
	timer_start(probe->probes->scheduler->polling.io, &probe->timer,
		    trip_ms + (is_patient ? PATIENT_MS : GREETING_MS), probes_end_ungreeted, probe);
}

static bool probes_read_greeting(struct running_probe *probe, const char *data, size_t len)
{
	struct bytes reply = { 0 };
	bytes_append(&probe->response, data, len);
	const enum mysql_verdict verdict =
		mysql_advance(&probe->handshake, probe->response.data, probe->response.len, &reply);
	probes_reply(probe, &reply);
	probe->is_mysql = probe->is_mysql || probe->handshake.is_greeted;
	if (probe->handshake.is_greeted || verdict != MYSQL_UNDECIDED)
		timer_stop(&probe->timer);
	switch (verdict) {
	case MYSQL_UNDECIDED: return true;
	case MYSQL_OTHER_PROTOCOL:
	case MYSQL_RESPONDS: probes_end(probe, NULL); break;
	case MYSQL_BLOCKS: probes_end(probe, "host is blocked (max_connect_errors)"); break;
	case MYSQL_IS_FULL: probes_end(probe, "too many connections"); break;
	case MYSQL_UNFINISHED:
		probes_end_unknown(probe,
				   "stopped, because MySQL may count this probe toward "
				   "max_connect_errors; see holter.conf(5)",
				   true);
		break;
	}
	return false;
}

static bool probes_read(void *user, const char *data, size_t len)
{
	struct running_probe *probe = user;
	if (probe->request.kind == REQUEST_HTTP)
		return true;
	if (probe->request.payload != NULL)
		return probes_read_postgresql(probe, data, len);
	if (len > 0)
		return probes_read_greeting(probe, data, len);
	probes_await_greeting(probe);
	return true;
}

static void probes_prepare_connection(struct running_probe *probe)
{
	probe->connected_ms = 0;
	probe->handshake = (struct mysql_handshake){ 0 };
	tls_free(probe->tls);
	probe->tls = NULL;
	probe->request.payload = probe->wants_tls ? POSTGRESQL_TLS_REQUEST : probe->startup.data;
	probe->request.payload_len =
		probe->wants_tls ? sizeof(POSTGRESQL_TLS_REQUEST) - 1 : probe->startup.len;
	const bool confirms = probe->failures == 1 && probe->has_timed_out && probe->is_quick;
	probe->request.timeout_ms = confirms ? CONFIRM_MS : TIMEOUT_MS;
}

/* The program is checked before each run, since it may not have existed at the start. */
static bool probes_may_run(const struct probe_settings *settings, struct error *err)
{
	if (settings->refusal != NULL)
		return error_set(err, "%s", settings->refusal);
	if (settings->argv == NULL || geteuid() != 0)
		return true;
	const char *program = settings->argv[0];
	if (access(program, F_OK) == -1)
		return error_set(err, "%s: not found", program);
	struct arena *arena = arena_new();
	const bool is_safe = root_only_can_change(program, arena);
	arena_free(arena);
	return is_safe ||
	       error_set(err, "not run as root, because another user can change %s", program);
}

static void probes_begin(void *user)
{
	static const struct io_callbacks of_connection = { .data = probes_read,
							   .done = probes_done };
	static const struct io_callbacks of_process = { .data = probes_read_process,
							.done = probes_process_done };
	struct running_probe *probe = user;
	struct error err;
	const bool is_process = probe_settings_is_process(probe->settings);
	if (!is_process)
		probes_prepare_connection(probe);
	bytes_reset(&probe->response);
	probe->is_unreached = probe->is_refused = probe->has_timed_out = false;
	probe->attempt_ms = clock_mono_ms();
	if (probe->failures == 0)
		probe->begun_ms = probe->attempt_ms;
	if (probes_may_run(probe->settings, &err))
		probe->job = io_start(probe->probes->scheduler->polling.io, &probe->request,
				      is_process ? &of_process : &of_connection, probe, &err);
	/* The request was not sent, as without libcurl. */
	if (probe->job == NULL)
		probes_end_unknown(probe, err.text, false);
}

static struct request probes_make_request(const struct cluster_settings *cluster,
					  const struct probe_settings *settings,
					  struct bytes *startup, struct arena *arena)
{
	if (probe_settings_is_process(settings))
		return probe_client_request(cluster, settings, arena);
	struct request request = { .kind = REQUEST_HTTP,
				   .effect = EFFECT_READ,
				   .target = settings->url,
				   .ca_file = cluster->probe_ca_file,
				   .tls_insecure = cluster->probe_tls_insecure,
				   .is_probe = true,
				   .timeout_ms = TIMEOUT_MS,
				   .max_bytes = BODY_MAX };
	if (settings->scheme->protocol == SCHEME_TCP) {
		request.kind = REQUEST_SOCKET;
		request.target = arena_printf(arena, "tcp:%s",
					      settings->url + strlen(settings->scheme->prefix));
	} else if (settings->scheme->protocol == SCHEME_POSTGRESQL) {
		const struct probe_login login = probe_settings_split_login(settings->url, arena);
		postgresql_write_startup(login.user, login.database, startup);
		request.kind = REQUEST_SOCKET;
		request.target = arena_printf(arena, "tcp:%s", login.address);
		request.is_probe = false;
	}
	return request;
}

/* The name of a probe's hop. A query may hold a token. Two commands can have the same program, and
 * two sessions the same URL, so a fragment tells them apart. */
static const char *probes_make_name(const struct probe_settings *all, size_t index,
				    struct arena *arena)
{
	const char *url = all[index].url;
	size_t number = 1;
	for (size_t i = 0; probe_settings_is_process(&all[index]) && i < index; i++)
		number += same_text(all[i].url, url);
	url = arena_strndup(arena, url, strcspn(url, "?"));
	return number == 1 ? url : arena_printf(arena, "%s#%zu", url, number);
}

struct probes *probes_new(const struct cluster_settings *cluster, struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .start = probes_begin, .ended = probes_ended };
	if (cluster->probe_count + cluster->need_count == 0)
		return NULL;
	struct probes *probes = xcalloc(1, sizeof(*probes));
	struct arena *arena = arena_new();
	struct network_probe *results = arena_array(arena, cluster->probe_count, sizeof(*results));
	*probes = (struct probes){
		.scheduler = scheduler,
		.arena = arena,
		.timeout_ms = cluster->probe_timeout_ms,
		.items = arena_array(arena, cluster->probe_count, sizeof(*probes->items)),
		.facts = { .probes = results,
			   .probe_count = cluster->probe_count,
			   .needs = cluster->needs,
			   .need_count = cluster->need_count },
	};
	for (size_t i = 0; i < cluster->probe_count; i++) {
		struct running_probe *probe = &probes->items[i];
		const struct probe_settings *settings = &cluster->probes[i];
		const char *url = settings->url;
		results[i] =
			(struct network_probe){ .service = settings->service,
						.url = probes_make_name(cluster->probes, i, arena),
						.works = TRI_UNKNOWN,
						.reason = probe->reason };
		probe->probes = probes;
		probe->settings = settings;
		query_add(scheduler, &probe->query, QUERY_PROBE, &ops, probe);
		query_want(&probe->query, 1);
		if (probe_settings_is_process(settings))
			query_set_interval(&probe->query, cluster->probe_interval_ms);
		probe->request = probes_make_request(cluster, settings, &probe->startup, arena);
		probe->is_mysql =
			profile_has(profile_of_port(names_address_port(strrchr(url, ':'))),
				    PROFILE_MYSQL_PROTOCOL);
		probe->result = &results[i];
		probe->address = network_probe_address(&results[i], arena);
	}
	return probes;
}

void probes_start(struct probes *probes)
{
	if (probes != NULL)
		probes_update(probes);
}

static void probes_free(void *user)
{
	struct probes *probes = user;
	for (size_t i = 0; i < probes->facts.probe_count; i++) {
		probes_hang_up(&probes->items[i]);
		timer_stop(&probes->items[i].timer);
		bytes_done(&probes->items[i].response);
		bytes_done(&probes->items[i].startup);
		tls_free(probes->items[i].tls);
	}
	section_unref(probes->section);
	free(probes->text);
	arena_free(probes->arena);
	free(probes);
}

bool probes_are_awaited(const struct probes *probes)
{
	if (probes == NULL || probes->scheduler->has_given_up)
		return false;
	for (size_t i = 0; i < probes->facts.probe_count; i++) {
		const struct running_probe *probe = &probes->items[i];
		if (probe->is_rechecking || probe->failures == 1 ||
		    (probe->result->works == TRI_UNKNOWN && probe->reason[0] == '\0'))
			return true;
	}
	return false;
}

bool probes_catch_up(struct probes *probes, int64_t since_ms)
{
	bool are_current = true;
	for (size_t i = 0; i < probes->facts.probe_count; i++) {
		struct running_probe *probe = &probes->items[i];
		/* One that has stopped for good has no result either. */
		if (probe->concluded_ms >= since_ms || probe->result->works == TRI_UNKNOWN)
			continue;
		are_current = false;
		if (!probe->query.is_running && probe->failures != 1)
			query_repeat(&probe->query, 0);
	}
	return are_current;
}

void probes_give_up(struct probes *probes, const char *reason)
{
	if (probes == NULL)
		return;
	for (size_t i = 0; i < probes->facts.probe_count; i++) {
		struct running_probe *probe = &probes->items[i];
		if (probe->result->works == TRI_UNKNOWN && probe->reason[0] == '\0')
			snprintf(probe->reason, sizeof(probe->reason), "%s", reason);
	}
	probes_update(probes);
}

static void probes_publish(void *user, struct snapshot *snapshot)
{
	const struct probes *probes = user;
	snapshot_add_network(snapshot, NETWORK_PROBES, NULL, probes->section);
}

const struct follow_up_kind probes_follow_up = {
	.publish = probes_publish,
	.free = probes_free,
};
