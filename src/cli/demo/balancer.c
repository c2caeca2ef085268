/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/balancer.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/network/facts.h"

#define UPTIME_AT_START_S (12 * 86400 + 4 * 3600 + 37 * 60)
#define RETRIES           3 /* of a connection, before the request fails */
#define LONG_S            600 /* what is longer passes in steps of … */
#define STEP_S            30
#define TIME_SAMPLES      512 /* in HAProxy's moving averages */

/* The VIPs of demo_cib.xml. */
#define PUBLIC   "203.0.113.10"
#define CTLPLANE "192.0.2.10"
#define INTERNAL "198.51.100.10"
#define REDIS    "198.51.100.11"
#define STORAGE  "198.51.100.74"

#define API(name_, port_, per_100s_, response_, in_, out_, errors_, ...) \
	{ \
		.service = { .name = name_, .vips = { __VA_ARGS__ }, .http_check = true }, \
		.http = true, .servers = true, .check = CHECK_HTTP, .check_interval_s = 2, \
		.algorithm = "roundrobin", .port = port_, .per_100s = per_100s_, \
		.duration_ms = (response_) + 20, .response_ms = response_, .bytes_in = in_, \
		.bytes_out = out_, .errors = errors_, .needs_database = true, \
	}

/* TripleO's listeners, on the networks of its default ServiceNetMap. */
static const struct balancer_spec specs[] = {
	API("keystone_public", 5000, 3100, 35, 520, 2100, 1, PUBLIC, INTERNAL),
	API("keystone_admin", 35357, 900, 40, 480, 1700, 1, CTLPLANE),
	API("nova_api", 8774, 1250, 120, 610, 5400, 5, PUBLIC, INTERNAL),
	API("nova_metadata", 8775, 420, 60, 310, 900, 1, INTERNAL),
	{
		.service = { .name = "nova_novncproxy", .vips = { PUBLIC, INTERNAL } },
		.servers = true,
		.check = CHECK_TCP,
		.check_interval_s = 2,
		.algorithm = "source",
		.port = 6080,
		.per_100s = 6,
		.duration_ms = 240000,
		.bytes_in = 18000,
		.bytes_out = 2400000,
	},
	API("neutron", 9696, 1900, 90, 540, 3900, 3, PUBLIC, INTERNAL),
	API("glance_api", 9292, 230, 70, 450, 240000, 1, PUBLIC, INTERNAL),
	API("cinder", 8776, 310, 110, 500, 3100, 4, PUBLIC, INTERNAL),
	API("heat_api", 8004, 140, 160, 700, 2800, 1, PUBLIC, INTERNAL),
	{
		.service = { .name = "horizon", .vips = { PUBLIC, INTERNAL }, .http_check = true },
		.http = true,
		.servers = true,
		.check = CHECK_HTTP,
		.check_interval_s = 2,
		.algorithm = "roundrobin",
		.port = 80,
		.per_100s = 260,
		.duration_ms = 400,
		.response_ms = 380,
		.bytes_in = 900,
		.bytes_out = 21000,
		.errors = 1,
	},
	API("swift_proxy", 8080, 760, 25, 1400, 64000, 1, PUBLIC, STORAGE),
	{
		.service = { .name = "mysql",
			     .vips = { INTERNAL },
			     .resource = "galera",
			     .is_database = true,
			     .http_check = true },
		.backup = true,
		.servers = true,
		.check = CHECK_HTTP,
		.check_interval_s = 1,
		.algorithm = "roundrobin",
		.port = 3306,
		.per_100s = 190,
		.duration_ms = 95000,
		.bytes_in = 42000,
		.bytes_out = 310000,
	},
	{
		.service = { .name = "redis", .vips = { REDIS }, .resource = "redis" },
		.servers = true,
		.check = CHECK_CONVERSATION,
		.check_interval_s = 2,
		.algorithm = "first",
		.port = 6379,
		.per_100s = 12,
		.duration_ms = 180000,
		.bytes_in = 5200,
		.bytes_out = 6100,
	},
	{
		.service = { .name = "haproxy.stats", .vips = { CTLPLANE } },
		.http = true,
		.algorithm = "roundrobin",
		.port = 1993,
		.per_100s = 20,
		.duration_ms = 5,
		.bytes_in = 190,
		.bytes_out = 61000,
	},
};

size_t balancer_service_count(void)
{
	return ARRAY_SIZE(specs);
}

const struct balancer_service *balancer_service(size_t service)
{
	assert(service < ARRAY_SIZE(specs));
	return &specs[service].service;
}

static size_t balancer_bind_count(const struct balancer_service *service)
{
	return service->vips[1] == NULL ? 1 : BALANCER_BINDS;
}

const struct network_proxy *balancer_configuration(struct arena *arena)
{
	struct network_proxy *proxies = arena_array(arena, ARRAY_SIZE(specs), sizeof(*proxies));
	for (size_t i = 0; i < ARRAY_SIZE(specs); i++) {
		const struct balancer_spec *spec = &specs[i];
		struct network_endpoint *binds = arena_array(arena, BALANCER_BINDS, sizeof(*binds));
		for (size_t k = 0; k < BALANCER_BINDS; k++)
			binds[k] = (struct network_endpoint){ spec->service.vips[k], spec->port };
		proxies[i] = (struct network_proxy){
			.name = spec->service.name,
			.check_uri = spec->needs_database ? "/healthcheck" : NULL,
			.idle_ms = -1,
			.binds = binds,
			.bind_count = balancer_bind_count(&spec->service),
		};
		if (spec->check == CHECK_HTTP)
			proxies[i].check = CHECK_BY_HTTP;
		else if (spec->check == CHECK_CONVERSATION)
			proxies[i].check = CHECK_WANTS_PRIMARY;
	}
	return proxies;
}

/* A number within a tenth around `middle`. */
static int64_t about(struct random *random, int64_t middle)
{
	return random_between(random, middle - middle / 10, middle + middle / 10);
}

static int64_t square_root(int64_t n)
{
	int64_t root = 0;
	while ((root + 1) * (root + 1) <= n)
		root++;
	return root;
}

static bool can_serve(const struct balancer_server *server)
{
	return server->up && (server->fault == FAULT_NONE || server->fault == FAULT_UNAVAILABLE);
}

/* The server that gets the next session, or NULL. The database's clients stay with theirs, as with
 * TripleO's "stick on dst". */
static struct balancer_server *choose(struct balancer_proxy *proxy)
{
	const unsigned from = proxy->spec->algorithm[0] == 'f' ? 0 : proxy->turn;
	for (unsigned i = 0; i < BALANCER_NODES; i++) {
		const unsigned at = (from + i) % BALANCER_NODES;
		if (!balancer_in_use(&proxy->servers[at]))
			continue;
		proxy->turn = proxy->spec->backup ? at : at + 1;
		return &proxy->servers[at];
	}
	return NULL;
}

static void count_session(const struct balancer *balancer, struct balancer_counts *counts,
			  int64_t in, int64_t out)
{
	counts->stot += balancer->stands_for;
	counts->rate++;
	counts->bin += in * balancer->stands_for;
	counts->bout += out * balancer->stands_for;
	counts->last_session_s = balancer->uptime_s;
}

static int64_t balancer_response_us(const struct balancer *balancer,
				    const struct balancer_proxy *proxy)
{
	return (int64_t)proxy->spec->response_ms * (balancer->load + proxy->level) / 2;
}

static void balancer_time_response(struct balancer_counts *counts, int64_t response_us)
{
	const int64_t samples = MIN(counts->connect, TIME_SAMPLES);
	counts->response_us += (response_us - counts->response_us) / MAX(samples, 1);
}

/* Whether no server of the database works. */
static bool balancer_lacks_database(const struct balancer *balancer)
{
	for (size_t i = 0; i < balancer->proxy_count; i++) {
		const struct balancer_proxy *proxy = &balancer->proxies[i];
		if (proxy->spec->service.is_database)
			return !proxy->up;
	}
	return false;
}

static int response_class(struct balancer *balancer, const struct balancer_spec *spec,
			  const struct balancer_server *server)
{
	if (server != NULL && server->fault == FAULT_UNAVAILABLE)
		return 4;
	int64_t dice = random_between(&balancer->random, 0, 999);
	/* In a long step, one stray error would stand for a burst of them. */
	if (balancer->stands_for <= 1 && dice >= 1000 - spec->errors)
		return 4;
	if (dice >= 975)
		return 3;
	return dice < 960 ? 1 : 2;
}

static void balancer_log_failure(const struct balancer *balancer, struct balancer_proxy *proxy,
				 const struct balancer_server *server, int class)
{
	const bool is_unconnected = server == NULL || !can_serve(server);
	if (!proxy->spec->servers || (!is_unconnected && (!proxy->spec->http || class < 3)))
		return;
	int status = class == 3 ? 404 : 500;
	if (is_unconnected || server->fault == FAULT_UNAVAILABLE)
		status = 503;
	proxy->failures[proxy->failure_count++ % BALANCER_FAILURES] = (struct balancer_failure){
		.uptime_s = balancer->uptime_s,
		.node = server == NULL ? -1 : (int)(server - proxy->servers),
		.status = proxy->spec->http ? status : 0,
		.is_unconnected = is_unconnected,
	};
}

/* One session from a client to a server, or to nobody. */
static void run_session(struct balancer *balancer, struct balancer_proxy *proxy)
{
	const struct balancer_spec *spec = proxy->spec;
	struct balancer_server *const chosen = choose(proxy);
	struct balancer_server *server = chosen;
	if (server != NULL && !can_serve(server)) {
		/* It is not DOWN yet. Without "option redispatch", each retry goes there, too. */
		count_session(balancer, &server->counts, 0, 0);
		server->counts.econ++;
		server->counts.wretr += RETRIES;
		proxy->back.econ++;
		proxy->back.wretr += RETRIES;
		server = NULL;
	}
	int64_t in = about(&balancer->random, spec->bytes_in);
	int64_t out = about(&balancer->random, spec->bytes_out);
	int class = spec->servers ? response_class(balancer, spec, server) : 1;
	if (spec->needs_database && balancer_lacks_database(balancer))
		class = 4;
	if (spec->servers && server == NULL) {
		class = 4;
		out = spec->http ? 212 : 0; /* HAProxy's own page for 503 */
	}
	balancer_log_failure(balancer, proxy, chosen, class);
	count_session(balancer, &proxy->front, in, out);
	balancer->bytes_out_rate += out;
	if (spec->http)
		proxy->front.responses[class] += balancer->stands_for;
	if (!spec->servers)
		return;
	count_session(balancer, &proxy->back, in, out);
	if (spec->http)
		proxy->back.responses[class] += balancer->stands_for;
	if (server == NULL)
		return;
	count_session(balancer, &server->counts, in, out);
	server->counts.connect += balancer->stands_for;
	proxy->back.connect += balancer->stands_for;
	balancer_time_response(&server->counts, balancer_response_us(balancer, proxy));
	balancer_time_response(&proxy->back, balancer_response_us(balancer, proxy));
	if (spec->http)
		server->counts.responses[class] += balancer->stands_for;
	if (class == 4)
		server->counts.last_error_s = balancer->uptime_s;
	if (random_between(&balancer->random, 0, 4999) == 0) {
		server->counts.aborts++;
		proxy->back.aborts++;
	}
}

/* The sessions that are open follow from rate and duration: long ones change slowly. */
static void move_sessions(struct balancer *balancer, const struct balancer_proxy *proxy,
			  struct balancer_counts *counts, bool open)
{
	int64_t target = open ? counts->rate * proxy->spec->duration_ms : 0;
	int64_t slowness = proxy->spec->duration_ms / 1000;
	if (slowness < 1 || !open)
		slowness = 1;
	counts->scur_milli += (target - counts->scur_milli) / slowness;
	if (slowness == 1 && open)
		counts->scur_milli = target + random_between(&balancer->random, 0, 999);
}

static int64_t sessions(const struct balancer_counts *counts)
{
	return counts->scur_milli / 1000;
}

static void keep_maxima(struct balancer_counts *counts)
{
	if (counts->rate > counts->rate_max)
		counts->rate_max = counts->rate;
	if (sessions(counts) > counts->smax)
		counts->smax = sessions(counts);
}

static void change_server(struct balancer *balancer, struct balancer_server *server, bool up)
{
	server->up = up;
	server->changed_s = balancer->uptime_s;
	if (!up)
		server->downs++;
}

static void check_server(struct balancer *balancer, struct balancer_server *server)
{
	server->seen = server->fault;
	server->check_ms = server->fault == FAULT_NO_ROUTE
				   ? (int)random_between(&balancer->random, 3001, 3070)
				   : (int)random_between(&balancer->random, 0, 6);
	if (server->fault == FAULT_NONE) {
		if (server->up)
			server->health = BALANCER_FULL;
		else if (++server->health >= BALANCER_RISE)
			server->health = BALANCER_FULL;
	} else if (!server->up) {
		server->health = 0;
	} else {
		server->check_failures++;
		if (--server->health < BALANCER_RISE)
			server->health = 0;
	}
	bool up = server->health >= BALANCER_RISE;
	if (up != server->up)
		change_server(balancer, server, up);
}

static void judge_backend(struct balancer *balancer, struct balancer_proxy *proxy)
{
	bool up = !proxy->spec->servers; /* without servers a backend is up */
	for (size_t i = 0; i < BALANCER_NODES && proxy->spec->servers; i++)
		up = up || balancer_in_use(&proxy->servers[i]);
	if (up == proxy->up)
		return;
	proxy->up = up;
	proxy->changed_s = balancer->uptime_s;
	if (!up)
		proxy->downs++;
}

/* New sessions that are due in this second. */
static int64_t sessions_due(struct balancer *balancer, struct balancer_proxy *proxy)
{
	int64_t milli = (int64_t)proxy->spec->per_100s * proxy->share * balancer->load / 10000;
	proxy->carry_milli += milli * proxy->level / 1000;
	int64_t due = proxy->carry_milli / 1000;
	proxy->carry_milli %= 1000;
	int64_t spread = square_root(due);
	due += random_between(&balancer->random, -spread, spread);
	return due < 0 ? 0 : due;
}

/* A load that wanders around what is usual, `slowness` telling how quickly it comes back. */
static int wander(struct random *random, int level, int usual, int slowness, int step)
{
	level += (usual - level) / slowness + (int)random_between(random, -step, step);
	return level < 300 ? 300 : level > 1900 ? 1900 : level;
}

/* The checks of a server that are due. In a long step they have come to their end. */
static void run_checks(struct balancer *balancer, const struct balancer_proxy *proxy,
		       struct balancer_server *server, size_t index)
{
	const int interval_s = proxy->spec->check_interval_s;
	bool is_long = balancer->stands_for > 1;
	if (server->order == ORDER_MAINT ||
	    (!is_long && (balancer->uptime_s + (int64_t)index) % interval_s != 0))
		return;
	for (int i = 0; i < (is_long ? BALANCER_FULL : 1); i++)
		check_server(balancer, server);
}

static void run_step(struct balancer *balancer, struct balancer_proxy *proxy, size_t index)
{
	for (size_t i = 0; i < BALANCER_NODES && proxy->spec->servers; i++) {
		struct balancer_server *server = &proxy->servers[i];
		if (!server->up)
			server->downtime_s += balancer->stands_for;
		run_checks(balancer, proxy, server, index);
		server->counts.rate = 0;
	}
	if (!proxy->up)
		proxy->downtime_s += balancer->stands_for;
	judge_backend(balancer, proxy);
	proxy->front.rate = 0;
	proxy->back.rate = 0;
	proxy->level = wander(&balancer->random, proxy->level, 1000, 16, 40);
	for (int64_t due = sessions_due(balancer, proxy); due > 0; due--)
		run_session(balancer, proxy);

	proxy->back.scur_milli = 0;
	for (size_t i = 0; i < BALANCER_NODES && proxy->spec->servers; i++) {
		struct balancer_server *server = &proxy->servers[i];
		move_sessions(balancer, proxy, &server->counts,
			      can_serve(server) && proxy->share > 0);
		keep_maxima(&server->counts);
		proxy->back.scur_milli += sessions(&server->counts) * 1000;
	}
	proxy->front.scur_milli = proxy->back.scur_milli;
	keep_maxima(&proxy->back);
	keep_maxima(&proxy->front);
}

void balancer_run(struct balancer *balancer, int64_t seconds)
{
	bool is_long = seconds > LONG_S;
	while (seconds > 0) {
		balancer->stands_for = is_long && seconds >= STEP_S ? STEP_S : 1;
		seconds -= balancer->stands_for;
		balancer->uptime_s += balancer->stands_for;
		balancer->bytes_out_rate = 0;
		balancer->load = wander(&balancer->random, balancer->load, balancer->usual, 64, 12);
		for (size_t i = 0; i < balancer->proxy_count; i++)
			run_step(balancer, &balancer->proxies[i], i);
	}
}

void balancer_set_usual(struct balancer *balancer, int load)
{
	balancer->usual = load;
}

/* What has passed before the demo began. */
static void add_past(struct balancer *balancer, struct balancer_proxy *proxy,
		     struct balancer_counts *counts, int64_t total)
{
	const struct balancer_spec *spec = proxy->spec;
	counts->stot += total;
	counts->bin += total * spec->bytes_in;
	counts->bout += total * spec->bytes_out;
	counts->rate_max += total / balancer->uptime_s * 2 + 9;
	if (spec->http) {
		int64_t refused = spec->servers ? total / 25 : 0;
		int64_t failed = total * spec->errors / 1000;
		counts->responses[1] += total - refused - failed;
		counts->responses[3] += refused;
		counts->responses[4] += failed;
	}
	counts->aborts += total / 5000;
	counts->response_us = balancer_response_us(balancer, proxy);
	counts->smax += total * spec->duration_ms / balancer->uptime_s / 600 + 4;
	counts->last_session_s = balancer->uptime_s;
}

static void begin_proxy(struct balancer *balancer, struct balancer_proxy *proxy,
			const struct balancer_spec *spec)
{
	proxy->spec = spec;
	proxy->up = true;
	proxy->level = 1000;
	proxy->share = 100;
	proxy->front.last_session_s = -1;
	proxy->back.last_session_s = -1;
	int64_t total = about(&balancer->random, spec->per_100s * balancer->uptime_s / 100);
	add_past(balancer, proxy, &proxy->front, total);
	if (!spec->servers)
		return;
	bool first = spec->backup || spec->algorithm[0] == 'f';
	for (size_t i = 0; i < BALANCER_NODES; i++) {
		struct balancer_server *server = &proxy->servers[i];
		int64_t part = first ? (i == 0 ? total : 0) : total / BALANCER_NODES;
		server->up = true;
		server->health = BALANCER_FULL;
		server->counts.last_session_s = -1;
		if (part == 0)
			continue;
		add_past(balancer, proxy, &server->counts, part);
		add_past(balancer, proxy, &proxy->back, part);
		server->counts.connect = server->counts.stot;
		proxy->back.connect += server->counts.stot;
		server->counts.scur_milli = (int64_t)spec->per_100s * 10 * spec->duration_ms /
					    1000 / (first ? 1 : BALANCER_NODES);
	}
	proxy->back.smax = proxy->front.smax;
	proxy->back.rate_max = proxy->front.rate_max;
}

struct balancer *balancer_new(uint64_t seed, size_t node, const char *const names[BALANCER_NODES],
			      const char *const addresses[BALANCER_NODES])
{
	struct balancer *balancer = xcalloc(1, sizeof(*balancer));
	balancer->random.state = seed * BALANCER_NODES + node;
	balancer->node = node;
	balancer->pid = 7;
	balancer->uptime_s = UPTIME_AT_START_S;
	balancer->usual = balancer->load = 1000;
	for (size_t i = 0; i < BALANCER_NODES; i++) {
		balancer->names[i] = names[i];
		balancer->addresses[i] = addresses[i];
	}
	balancer->proxy_count = ARRAY_SIZE(specs);
	balancer->proxies = xcalloc(balancer->proxy_count, sizeof(*balancer->proxies));
	for (size_t i = 0; i < balancer->proxy_count; i++)
		begin_proxy(balancer, &balancer->proxies[i], &specs[i]);
	balancer_run(balancer, 4);
	return balancer;
}

/* Each service has a wave of its own, which ends at the usual load. In percent. */
static int balancer_past_share(size_t service, int steps_ago)
{
	const double swing = (service % 2 == 0 ? 1 : -1) * (double)(60 - service * 20 % 50);
	return (int)(100 + swing * sin(steps_ago / (double)(6 + service * 5 % 13)));
}

void balancer_run_past(uint64_t seed, int64_t now_ms, balancer_take_fn *take, void *user)
{
	static const char *const none[BALANCER_NODES];
	const int64_t step_ms = TREND_SPAN_MS / TREND_BUCKETS;
	struct balancer *balancer = balancer_new(seed, 0, none, none);
	for (int step = 0; step < TREND_BUCKETS; step++) {
		struct balancer_counts before[ARRAY_SIZE(specs)];
		for (size_t i = 0; i < ARRAY_SIZE(specs); i++) {
			before[i] = balancer->proxies[i].back;
			balancer->proxies[i].share = balancer_past_share(i, TREND_BUCKETS - step);
		}
		balancer_run(balancer, step_ms / 1000);
		for (size_t i = 0; i < ARRAY_SIZE(specs); i++) {
			const struct balancer_counts *now = &balancer->proxies[i].back;
			const float requests = (float)(now->stot - before[i].stot);
			const float timed = specs[i].http ? requests : 0;
			take(user, specs[i].service.name,
			     now_ms - (TREND_BUCKETS - 1 - step) * step_ms,
			     (struct trend_counts){
				     .seen_ms = (float)step_ms,
				     .requests = requests,
				     .failed = (float)(now->responses[4] - before[i].responses[4]),
				     .timed = timed,
				     .response_ms = timed * (float)now->response_us / 1000 });
		}
	}
	balancer_free(balancer);
}

void balancer_free(struct balancer *balancer)
{
	if (balancer == NULL)
		return;
	free(balancer->proxies);
	free(balancer);
}

static struct balancer_server *server_at(const struct balancer *balancer, size_t service,
					 size_t node)
{
	assert(service < balancer->proxy_count && node < BALANCER_NODES);
	return &balancer->proxies[service].servers[node];
}

void balancer_set_fault(struct balancer *balancer, size_t service, size_t node,
			enum balancer_fault fault)
{
	server_at(balancer, service, node)->fault = fault;
}

void balancer_set_vips(struct balancer *balancer, const struct names *vips)
{
	for (size_t i = 0; i < balancer->proxy_count; i++) {
		const struct balancer_service *service = &specs[i].service;
		const size_t count = balancer_bind_count(service);
		size_t held = 0;
		for (size_t k = 0; k < count; k++)
			held += facts_has_address(vips, service->vips[k]);
		balancer->proxies[i].share = (int)(100 * held / count);
	}
}

void balancer_settle(struct balancer *balancer)
{
	for (size_t i = 0; i < balancer->proxy_count; i++) {
		for (size_t node = 0; node < BALANCER_NODES && specs[i].servers; node++) {
			struct balancer_server *server = server_at(balancer, i, node);
			server->seen = server->fault;
			server->up = server->fault == FAULT_NONE;
			server->health = server->up ? BALANCER_FULL : 0;
			server->downs = server->check_failures = !server->up;
			server->downtime_s = server->up ? 0 : balancer->uptime_s;
		}
	}
	balancer_run(balancer, 1);
}

void balancer_restart(struct balancer *balancer)
{
	const struct balancer_counts none = { .last_session_s = -1 };
	balancer->pid++;
	balancer->uptime_s = 0;
	for (size_t i = 0; i < balancer->proxy_count; i++) {
		struct balancer_proxy *proxy = &balancer->proxies[i];
		proxy->front = proxy->back = none;
		proxy->failure_count = 0;
		proxy->changed_s = proxy->downtime_s = proxy->downs = 0;
		for (size_t node = 0; node < BALANCER_NODES; node++) {
			const enum balancer_fault fault = proxy->servers[node].fault;
			proxy->servers[node] =
				(struct balancer_server){ .counts = none, .fault = fault };
		}
	}
	balancer_settle(balancer);
}

bool balancer_address(const struct balancer *balancer, size_t service, size_t node, char *out,
		      size_t size)
{
	snprintf(out, size, "%s:%d", balancer->addresses[node], specs[service].port);
	return specs[service].servers;
}

/* The server "BACKEND/SERVER", or NULL with `err`. */
static struct balancer_server *find_server(struct balancer *balancer, const char *name, size_t len,
					   struct error *err)
{
	const char *slash = memchr(name, '/', len);
	for (size_t s = 0; slash != NULL && s < ARRAY_SIZE(specs); s++) {
		const char *service = specs[s].service.name;
		if (strlen(service) != (size_t)(slash - name) ||
		    memcmp(service, name, strlen(service)) != 0)
			continue;
		for (size_t n = 0; n < BALANCER_NODES && specs[s].servers; n++) {
			const char *node = balancer->names[n];
			if (strlen(node) == len - strlen(service) - 1 &&
			    memcmp(node, slash + 1, strlen(node)) == 0)
				return server_at(balancer, s, n);
		}
	}
	return error_null(err, "No such server.");
}

static bool balancer_tell_one(struct balancer *balancer, const char *line, struct error *err)
{
	static const char prefix[] = "set server ";
	static const char *const orders[] = { " state ready", " state drain", " state maint",
					      " health down" };
	for (size_t i = 0; text_has_prefix(line, prefix) && i < ARRAY_SIZE(orders); i++) {
		const char *name = line + strlen(prefix);
		size_t len = strcspn(name, " ");
		if (strcmp(name + len, orders[i]) != 0)
			continue;
		struct balancer_server *server = find_server(balancer, name, len, err);
		if (server == NULL)
			return false;
		if (i > ORDER_MAINT) {
			server->health = 0;
			change_server(balancer, server, false);
			return true;
		}
		server->order = (enum balancer_order)i;
		server->changed_s = balancer->uptime_s;
		return true;
	}
	return error_set(err, "the demo's HAProxy supports only server state changes");
}

bool balancer_tell(struct balancer *balancer, const char *line, struct error *err)
{
	struct arena *arena = arena_new();
	bool ok = true;
	for (char *rest = arena_strdup(arena, line); ok && rest != NULL;)
		ok = balancer_tell_one(balancer, strsep(&rest, ";"), err);
	arena_free(arena);
	return ok;
}
