/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks Redis or Valkey for INFO. Other commands only follow up on a symptom in it. */

#include "helpers/datastores/redis.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/datastores/datastore_session.h"
#include "helpers/datastores/denials.h"
#include "helpers/datastores/redis_cli.h"
#include "helpers/datastores/redis_conf.h"
#include "helpers/proc/process.h"

/* A full server hovers just below maxmemory, and each client's buffers take it over. */
#define BUFFERS_BYTES  INT64_C(131072)
#define REFUSAL_AGE_MS 10000

/* A full synchronization begins after 5s by default, and the link is down until then. */
#define LINK_DOWN_S INT64_C(7)

/* A replica acknowledges its offset every second. */
#define LAG_MIN_S 3

#define OFFSETS   128
#define VALUE_MAX 255

/* The list of more clients would not fit in a poll. */
#define LISTED_CLIENTS_MAX 2000

/* Errors for which the server's state is to blame. OOM and MISCONF have their own conditions. */
static const char *const rejections[] = { "NOREPLICAS", "CLUSTERDOWN", "MASTERDOWN" };

struct redis_memory {
	struct trend_counter rejected[ARRAY_SIZE(rejections)];
	struct trend_counter rejected_connections;
	struct trend_symptom waits;
	int64_t idle_blocked; /* so many blocked clients were all waiting by design */
	int64_t changes;
	bool refuses_more; /* than INFO; each further attempt would count as an error */
	int64_t refusals; /* of writes, for lack of memory */
	int64_t refused_ms; /* monotonic, as all times: when that number last rose; 0: never */
	int64_t link_down_ms; /* 0: it is up */
	int64_t clients_max;
	bool needs_tls;
	size_t polls;
	struct redis_offset {
		int64_t at_ms;
		int64_t bytes;
	} offsets[OFFSETS]; /* a ring: the replication offset at each poll */
};

/* The value after `key`, which includes its separators; NULL if there is none. */
static const char *redis_find(const char *text, const char *key, struct arena *arena)
{
	const char *at = strstr(text, key);
	if (at == NULL)
		return NULL;
	at += strlen(key);
	return arena_strndup(arena, at, MIN(strcspn(at, ",\r\n"), VALUE_MAX));
}

/* 0 if it is missing or negative. */
static int64_t redis_number(const char *text, const char *key)
{
	int64_t number = 0;
	const char *at = strstr(text, key);
	if (at != NULL) {
		at += strlen(key);
		num_i64_bytes(at, strcspn(at, ",\r\n"), 0, INT64_MAX, &number);
	}
	return number;
}

/* Returns a bulk reply's contents, or else the reply's line with its type. NULL: there was none. */
static char *redis_take_reply(struct datastore_poll *poll)
{
	int64_t len;
	char *line = link_take_line(poll->link, poll->arena);
	if (line == NULL || line[0] != '$' || !num_i64(line + 1, 0, INT32_MAX, &len))
		return line;
	return link_take(poll->link, (size_t)len + strlen("\r\n"), poll->arena);
}

static char *redis_call(struct datastore_poll *poll, const char *request)
{
	if (poll->tls_client != NULL)
		return redis_cli_call(poll->tls_client, poll->link, request, poll->arena);
	return link_send(poll->link, request, strlen(request)) ? redis_take_reply(poll) : NULL;
}

static bool redis_can_evict(const char *info, const char *policy)
{
	if (!text_has_prefix(policy, "volatile-"))
		return strcmp(policy, "noeviction") != 0;
	for (const char *at = info; (at = strstr(at, ",expires=")) != NULL; at++) {
		if (redis_number(at, ",expires=") > 0)
			return true;
	}
	return false;
}

static void redis_check_memory(struct datastore_poll *poll, const char *info)
{
	struct redis_memory *memory = poll->memory;
	const char *policy = text_or(redis_find(info, "\nmaxmemory_policy:", poll->arena), "");
	const int64_t limit = redis_number(info, "\nmaxmemory:");
	const int64_t used = redis_number(info, "\nused_memory:") -
			     redis_number(info, "\nmem_not_counted_for_evict:");
	const int64_t refusals = redis_number(info, "\nerrorstat_OOM:count=");
	if (memory->polls > 0 && refusals > memory->refusals)
		memory->refused_ms = clock_mono_ms();
	memory->refusals = refusals;
	/* A replica ignores the limit. */
	if (limit == 0 || poll->report.role == DATASTORE_REPLICA || redis_can_evict(info, policy))
		return;
	int64_t margin = refusals > 0 ? BUFFERS_BYTES : 0;
	if (memory->refused_ms != 0 && clock_mono_ms() - memory->refused_ms < REFUSAL_AGE_MS)
		margin = MAX(margin, limit / 10);
	if (used > limit - margin)
		driver_add_condition(poll,
				     (struct datastore_condition){ .kind = DATASTORE_OUT_OF_MEMORY,
								   .subject = policy,
								   .figure = limit });
}

/* False if the server has not responded. */
static bool redis_check_saving(struct datastore_poll *poll, const char *info)
{
	struct datastore_condition failure = { .kind = DATASTORE_SAVE_FAILING };
	if (strstr(info, "\naof_enabled:1") != NULL &&
	    strstr(info, "\naof_last_write_status:err") != NULL)
		failure.subject = "AOF";
	else if (strstr(info, "\nrdb_last_bgsave_status:err") != NULL)
		failure.subject = "RDB";
	else
		return true;
	const char *reply = redis_call(poll, "PING\r\n");
	if (reply == NULL)
		return false;
	if (text_has_prefix(reply, "-MISCONF"))
		failure.kind = DATASTORE_CANNOT_SAVE;
	driver_add_condition(poll, failure);
	return true;
}

/* "" unless the server runs the command. redis-cli does not mark the end of these replies. */
static char *redis_follow_up(struct datastore_poll *poll, const char *request)
{
	struct redis_memory *memory = poll->memory;
	char *reply =
		memory->refuses_more || poll->tls_client != NULL ? NULL : redis_call(poll, request);
	if (reply != NULL && text_has_prefix_of("-ERR|-NOPERM", reply))
		memory->refuses_more = true;
	return reply == NULL ? arena_strdup(poll->arena, "") : reply;
}

static bool redis_lacks_replicas(struct datastore_poll *poll, const char *info)
{
	/* INFO has this field only if that setting is on. */
	static const char good[] = "\nmin_slaves_good_slaves:";
	if (poll->report.role != DATASTORE_PRIMARY || strstr(info, good) == NULL)
		return false;
	if (redis_number(info, good) == 0)
		return true;
	if (redis_number(info, "\nerrorstat_NOREPLICAS:count=") == 0 ||
	    !same_text(redis_follow_up(poll, "CONFIG GET min-replicas-to-write\r\n"), "*2"))
		return false;
	redis_take_reply(poll); /* the setting's name */
	return redis_number(info, good) < redis_number(text_or(redis_take_reply(poll), ""), "");
}

static bool redis_is_cluster_down(struct datastore_poll *poll, const char *info)
{
	return redis_number(info, "\nerrorstat_CLUSTERDOWN:count=") > 0 &&
	       strstr(redis_follow_up(poll, "CLUSTER INFO\r\n"), "cluster_state:fail") != NULL;
}

/* A rejection counts if its reason still holds, or if more keep coming. */
static void redis_check_rejections(struct datastore_poll *poll, const char *info)
{
	struct redis_memory *memory = poll->memory;
	const char *reason = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(rejections); i++) {
		const char *key = arena_printf(poll->arena, "\nerrorstat_%s:count=", rejections[i]);
		if (driver_confirms_rise(poll, &memory->rejected[i], redis_number(info, key)))
			reason = rejections[i];
	}
	if (redis_lacks_replicas(poll, info))
		reason = "min-replicas-to-write";
	else if (redis_is_cluster_down(poll, info))
		reason = "CLUSTERDOWN";
	if (reason != NULL)
		driver_report(poll, DATASTORE_REJECTING, reason, 0);
	if (driver_confirms_rise(poll, &memory->rejected_connections,
				 redis_number(info, "\nrejected_connections:")))
		driver_report(poll, DATASTORE_CONNECTIONS_FULL, "maxclients", memory->clients_max);
}

/* "id=7 ... idle=3 flags=b ... cmd=set ...". BLPOP and its like block by design, as may a module. */
static bool redis_is_paused_writer(const char *client)
{
	const char *command = strstr(client, " cmd=");
	const char *flags = strstr(client, " flags=");
	if (command == NULL || flags == NULL || flags[1 + strcspn(flags + 1, "b ")] != 'b')
		return false;
	command += strlen(" cmd=");
	return !text_has_prefix_of("bl|br|bz|xread|wait|shutdown", command) &&
	       command[strcspn(command, ". ")] != '.';
}

static void redis_check_waits(struct datastore_poll *poll, const char *info)
{
	struct redis_memory *memory = poll->memory;
	const int64_t blocked = redis_number(info, "\nblocked_clients:");
	const int64_t changes = redis_number(info, "\nrdb_changes_since_last_save:");
	const bool is_writing = memory->polls > 0 && changes > memory->changes;
	struct driver_waits waits = { 0 };
	memory->changes = changes;
	memory->idle_blocked = MIN(memory->idle_blocked, blocked);
	if (blocked > memory->idle_blocked && !is_writing &&
	    redis_number(info, "\nconnected_clients:") <= LISTED_CLIENTS_MAX) {
		char *clients = redis_follow_up(poll, "CLIENT LIST\r\n");
		for (const char *client; (client = strsep(&clients, "\n")) != NULL;)
			waits.sessions += redis_is_paused_writer(client);
		memory->idle_blocked = blocked - waits.sessions;
	}
	waits.cause = waits.sessions > 0;
	const int64_t writers = driver_count_blocked(poll, &memory->waits, waits);
	if (writers > 0)
		driver_report(poll, DATASTORE_BLOCKED, "writes are paused", writers);
}

static void redis_check_link(struct datastore_poll *poll, const char *info)
{
	struct redis_memory *memory = poll->memory;
	if (strstr(info, "\nmaster_link_status:down") == NULL ||
	    redis_number(info, "\nmaster_sync_in_progress:") > 0) {
		memory->link_down_ms = 0;
		return;
	}
	/* For a link that was never up, Redis reports -1, or before 6.2 the seconds since 1970. */
	if (memory->link_down_ms == 0)
		memory->link_down_ms = clock_mono_ms();
	const int64_t down_s = redis_number(info, "\nmaster_link_down_since_seconds:");
	if ((down_s >= LINK_DOWN_S && down_s <= redis_number(info, "\nuptime_in_seconds:")) ||
	    clock_mono_ms() - memory->link_down_ms >= LINK_DOWN_S * 1000)
		driver_add_condition(
			poll, (struct datastore_condition){ .kind = DATASTORE_REPLICATION_STOPPED,
							    .subject = "link" });
}

/* Redis's own "lag" is only the age of the last acknowledgment, which a stalled replica can still
 * send. So this also finds the oldest poll whose offset the replica has not reached. */
static struct datastore_lag redis_find_lag(const struct redis_memory *memory, const char *line,
					   int64_t written)
{
	const int64_t offset = redis_number(line, ",offset=");
	int64_t seconds = redis_number(line, ",lag=");
	/* The offset is 0 until the replica has loaded its first copy. */
	if (strstr(line, ",state=online") == NULL || offset >= written ||
	    (offset == 0 && seconds < LAG_MIN_S))
		return (struct datastore_lag){ 0 };
	for (size_t age = 1; age <= MIN(memory->polls, OFFSETS); age++) {
		const struct redis_offset *past = &memory->offsets[(memory->polls - age) % OFFSETS];
		if (past->bytes <= offset || past->bytes > written)
			break;
		seconds = MAX(seconds, (clock_mono_ms() - past->at_ms) / 1000);
	}
	if (seconds < LAG_MIN_S)
		return (struct datastore_lag){ 0 };
	return (struct datastore_lag){ driver_round(seconds), driver_round(written - offset) };
}

/* "slave0:ip=10.0.0.2,port=6379,state=online,offset=1442,lag=1". Cuts `info` into lines. */
static void redis_add_followers(struct datastore_poll *poll, char *info)
{
	struct redis_memory *memory = poll->memory;
	const int64_t written = redis_number(info, "\nmaster_repl_offset:");
	for (const char *line; (line = strsep(&info, "\n")) != NULL;) {
		if (!text_has_prefix(line, "slave") || strstr(line, ":ip=") == NULL)
			continue;
		driver_add_follower(poll, (struct datastore_follower){
						  .address = redis_find(line, ":ip=", poll->arena),
						  .port = redis_number(line, ",port="),
						  .lag = redis_find_lag(memory, line, written),
					  });
	}
	memory->offsets[memory->polls++ % OFFSETS] =
		(struct redis_offset){ clock_mono_ms(), written };
}

static enum datastore_access redis_read_info(struct datastore_poll *poll, char *info)
{
	struct redis_memory *memory = poll->memory;
	const char *role = redis_find(info, "\nrole:", poll->arena);
	memory->clients_max = redis_number(info, "\nmaxclients:");
	if (redis_number(info, "\nloading:") > 0)
		return DATASTORE_NOT_ASKED;
	if (!redis_check_saving(poll, info))
		return DATASTORE_NO_RESPONSE;
	if (same_text(role, "master"))
		poll->report.role = DATASTORE_PRIMARY;
	else if (same_text(role, "slave"))
		poll->report.role = DATASTORE_REPLICA;
	poll->report.upstream = redis_find(info, "\nmaster_host:", poll->arena);
	redis_check_rejections(poll, info);
	redis_check_waits(poll, info);
	redis_check_memory(poll, info);
	redis_check_link(poll, info);
	redis_add_followers(poll, info);
	return DATASTORE_CHECKED;
}

/* For any reply but the expected one. `reply` may be NULL. */
static enum datastore_access redis_give_up(struct datastore_poll *poll, const char *reply)
{
	struct redis_memory *memory = poll->memory;
	/* A TLS port just closes the connection. */
	if (reply == NULL && errno == ECONNRESET && memory->polls == 0) {
		memory->needs_tls = poll->tls_client == NULL;
		return DATASTORE_UNSUPPORTED;
	}
	if (reply == NULL)
		return DATASTORE_NO_RESPONSE;
	if (poll->tls_client == NULL)
		link_close(poll->link);
	if (text_has_prefix(reply, "-ERR max number of clients")) {
		driver_report(poll, DATASTORE_CONNECTIONS_FULL, "maxclients", memory->clients_max);
		return DATASTORE_PARTLY_CHECKED;
	}
	if (!text_has_prefix(reply, "-BUSY"))
		return DATASTORE_UNSUPPORTED;
	driver_report(poll, DATASTORE_UNRESPONSIVE, "busy with a script", 0);
	return DATASTORE_NO_RESPONSE;
}

enum datastore_access redis_query(struct datastore_poll *poll)
{
	char *reply = redis_call(poll, "INFO\r\n");
	if (reply != NULL && text_has_prefix_of("-NOAUTH|-NOPERM", reply))
		return DATASTORE_NEEDS_LOGIN;
	if (reply == NULL || strstr(reply, "\nrole:") == NULL)
		return redis_give_up(poll, reply);
	return redis_read_info(poll, reply);
}

/* The Unix socket has neither TLS nor protected mode. */
static bool redis_connect(struct datastore_poll *poll)
{
	const struct datastore_target *target = poll->target;
	const struct network_socket *socket = &target->sockets[0];
	if (poll->tls_client == NULL && target->unix_sockets.count > 0 &&
	    link_open_unix(poll->link, target, target->unix_sockets.items[0], geteuid()))
		return true;
	for (size_t i = 1; i < target->socket_count; i++) {
		if (facts_socket_accepts(&target->sockets[i], "127.0.0.1", socket->at.port))
			socket = &target->sockets[i];
	}
	return link_open_tcp(poll->link, target, socket);
}

static enum datastore_access redis_log_in(struct datastore_poll *poll, const char *password)
{
	const char *request =
		poll->tls_client != NULL
			? redis_cli_write_auth(password, poll->arena)
			: arena_printf(poll->arena, "*2\r\n$4\r\nAUTH\r\n$%zu\r\n%s\r\n",
				       strlen(password), password);
	const char *reply = redis_call(poll, request);
	if (reply != NULL && text_has_prefix_of("-WRONGPASS|-ERR invalid password", reply))
		return DATASTORE_LOGIN_DENIED;
	if (!same_text(reply, "+OK"))
		return redis_give_up(poll, reply);
	const enum datastore_access access = redis_query(poll);
	return access == DATASTORE_NEEDS_LOGIN ? DATASTORE_UNSUPPORTED : access;
}

static int redis_talk(struct datastore_poll *poll, const void *password)
{
	poll->report.access = password == NULL ? redis_query(poll) : redis_log_in(poll, password);
	return true;
}

/* Redis has no spare slot, so a server that admits us is not full. `password` may be NULL. */
static enum datastore_access redis_run_session(struct datastore_poll *poll, const char *password)
{
	const struct datastore_session session = { .talk = redis_talk,
						   .argument = password,
						   .client = poll->tls_client,
						   .memory_size = sizeof(struct redis_memory) };
	if (!redis_connect(poll) || !datastore_session_run(poll, session))
		return DATASTORE_NO_RESPONSE;
	return poll->report.access;
}

static enum datastore_access redis_visit(struct datastore_poll *poll, const char *password)
{
	const struct redis_memory *memory = poll->memory;
	struct login_client client;
	if (!memory->needs_tls) {
		const enum datastore_access access = redis_run_session(poll, password);
		if (!memory->needs_tls)
			return access;
	}
	if (!redis_cli_start(&client, poll->target, poll->arena))
		return errno == ETIMEDOUT ? DATASTORE_NO_RESPONSE : DATASTORE_UNSUPPORTED;
	poll->tls_client = &client;
	const enum datastore_access access = redis_run_session(poll, password);
	poll->tls_client = NULL;
	login_client_stop(&client);
	return access;
}

static enum datastore_access redis_query_with_password(struct datastore_poll *poll)
{
	const struct datastore_target *target = poll->target;
	if (!target->may_log_in)
		return DATASTORE_NEEDS_LOGIN;
	const char *password = redis_conf_find_password(target, poll->arena);
	if (password == NULL)
		return geteuid() == 0 || geteuid() == target->uid ? DATASTORE_NO_CREDENTIALS
								  : DATASTORE_NEEDS_ROOT;
	const uint64_t key = denials_key(target, "default", password);
	if (denials_forbid(key))
		return DATASTORE_LOGIN_DENIED;
	const enum datastore_access access = redis_visit(poll, password);
	if (access == DATASTORE_LOGIN_DENIED)
		denials_note_rejection(key);
	return access;
}

/* Stands for the user of a query without a password, which each start of the server gets once. */
static const char *redis_name_guest(const struct datastore_poll *poll)
{
	struct process process = { 0 };
	process_read(poll->target->pid, poll->arena, &process);
	return arena_printf(poll->arena, "guest-%" PRId64, process.started);
}

static enum datastore_access redis_poll(struct datastore_poll *poll)
{
	const uint64_t guest = denials_key(poll->target, redis_name_guest(poll), "");
	if (denials_forbid(guest))
		return redis_query_with_password(poll);
	const enum datastore_access access = redis_visit(poll, NULL);
	if (access != DATASTORE_NEEDS_LOGIN)
		return access;
	denials_note_rejection(guest);
	return redis_query_with_password(poll);
}

const struct datastore_driver redis_driver = { .memory_size = sizeof(struct redis_memory),
					       .ask = redis_poll };
