/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/balancer.h"

#include <inttypes.h>
#include <sys/param.h>

#define HEALTH_MAX  (BALANCER_RISE + BALANCER_FALL - 1)
#define INTER_STEPS (BALANCER_INTER_S * STORY_STEPS)

static int balancer_now_s(const struct balancer *balancer)
{
	return balancer->step / STORY_STEPS;
}

static void balancer_count_responses(struct balancer_row *row, int64_t count, int64_t errors)
{
	row->hrsp_2xx += count - errors;
	row->hrsp_5xx += errors;
}

static void balancer_add_past(struct balancer_row *row, int64_t count, int64_t errors)
{
	balancer_count_responses(row, count, errors);
	row->earlier_stot = row->stot += count;
	row->used_s = 0;
}

static int64_t balancer_count_requests(const struct balancer *balancer)
{
	int64_t count = 0;
	for (int i = 0; i < balancer->story->service_count; i++)
		count += balancer->backends[i].row.stot + balancer->backends[i].denied;
	return count;
}

/* Without a state file, a server begins up, and its first failed check takes it down. */
void balancer_start(struct balancer *balancer, int started_s, bool is_used)
{
	const struct balancer_row fresh = { .is_up = true, .changed_s = started_s };
	balancer->pid += 100;
	balancer->loaded = 0;
	balancer->started_s = started_s;
	for (int i = 0; i < balancer->story->service_count; i++) {
		const struct story_service *service = &balancer->story->services[i];
		const int64_t past =
			is_used ? (int64_t)(service->rate * -started_s / STORY_NODES) : 0;
		const int64_t errors = (int64_t)((double)past * service->usual_share);
		struct balancer_backend *backend = &balancer->backends[i];
		backend->row = fresh;
		backend->denied = 0;
		backend->failed_handshakes = is_used ? (int64_t)(service->knocks * -started_s) : 0;
		for (int node = 0; node < STORY_NODES; node++) {
			backend->servers[node] = (struct balancer_server){
				.row = fresh,
				.health = started_s < 0 ? HEALTH_MAX : BALANCER_RISE,
				.was_checked = started_s < 0,
				.check_step =
					balancer->step +
					(i * STORY_NODES + node) * INTER_STEPS /
						(balancer->story->service_count * STORY_NODES),
			};
			balancer_add_past(&backend->servers[node].row, past, errors);
			balancer_add_past(&backend->row, past, errors);
		}
	}
}

static void balancer_load_row(struct balancer_row *row, const struct balancer_row *old)
{
	const struct balancer_row fresh = *row;
	*row = *old;
	row->scur = 0;
	row->is_up = fresh.is_up;
	row->changed_s = fresh.changed_s;
}

void balancer_reload(struct balancer *balancer, int now_s)
{
	const struct balancer old = *balancer;
	balancer_start(balancer, now_s, false);
	if (balancer->story->variant != VARIANT_KEPT)
		return;
	for (int i = 0; i < balancer->story->service_count; i++) {
		struct balancer_backend *backend = &balancer->backends[i];
		backend->denied = old.backends[i].denied;
		balancer_load_row(&backend->row, &old.backends[i].row);
		for (int node = 0; node < STORY_NODES; node++)
			balancer_load_row(&backend->servers[node].row,
					  &old.backends[i].servers[node].row);
	}
	balancer->loaded = balancer_count_requests(balancer);
}

/* A check without a response fails after `inter`, and the next one starts `inter` later. */
static void balancer_check(struct balancer_server *server, enum app_state state, int step)
{
	if (step < server->check_step)
		return;
	server->check_step = step + INTER_STEPS;
	server->is_checking =
		!server->is_checking && (state == APP_FROZEN || state == APP_UNREACHABLE);
	if (server->is_checking)
		return;
	server->was_checked = true;
	server->checked = state;
	if (state > APP_HANGING) {
		server->row.chkfail += server->row.is_up;
		server->health = server->health > BALANCER_RISE ? server->health - 1 : 0;
	} else if (++server->health >= BALANCER_RISE) {
		server->health = HEALTH_MAX;
	}
}

static void balancer_update_row(const struct balancer *balancer, struct balancer_row *row,
				bool is_up)
{
	if (row->is_up != is_up) {
		row->is_up = is_up;
		row->changed_s = balancer_now_s(balancer);
		row->chkdown += !is_up;
	}
	row->smax = MAX(row->smax, MAX(row->scur, row->stot > 0));
	if (balancer->step % STORY_STEPS != 0)
		return;
	row->downtime += !is_up;
	row->rate = row->stot - row->earlier_stot;
	row->rate_max = MAX(row->rate_max, row->rate);
	row->earlier_stot = row->stot;
}

static bool balancer_is_tcp(const struct balancer *balancer)
{
	return balancer->story->variant == VARIANT_TCP;
}

static void balancer_count_timeouts(const struct balancer *balancer, struct balancer_row *row,
				    int64_t connecting, int64_t waiting)
{
	row->scur -= connecting + waiting;
	row->econ += connecting;
	row->wretr += connecting * BALANCER_RETRIES;
	*(balancer_is_tcp(balancer) ? &row->srv_abrt : &row->eresp) += waiting;
}

void balancer_tick(struct balancer *balancer, int service, const struct app *apps,
		   struct traffic *traffic)
{
	struct balancer_backend *backend = &balancer->backends[service];
	const int slot = balancer->step % BALANCER_SLOTS;
	bool is_up = false;
	for (int node = 0; node < STORY_NODES; node++) {
		struct balancer_server *server = &backend->servers[node];
		server->is_in_maintenance = apps[node].is_in_maintenance;
		if (server->is_in_maintenance)
			server->health = BALANCER_RISE;
		else
			balancer_check(server, apps[node].state, balancer->step);
		balancer_update_row(balancer, &server->row,
				    server->health >= BALANCER_RISE && !server->is_in_maintenance);
		is_up = is_up || server->row.is_up;

		/* HAProxy's own 503s and 504s are not among a server's responses. */
		const int connecting = server->connecting[slot], waiting = server->waiting[slot];
		server->connecting[slot] = server->waiting[slot] = 0;
		balancer_count_timeouts(balancer, &server->row, connecting, waiting);
		balancer_count_timeouts(balancer, &backend->row, connecting, waiting);
		backend->row.hrsp_5xx += connecting + waiting;
		traffic->counted += connecting + waiting;
	}
	balancer_update_row(balancer, &backend->row, is_up);
}

/* The server that ends up with a request for this one. */
static int balancer_redispatch(const struct balancer *balancer, int service, const struct app *apps,
			       int node)
{
	for (int i = 0; balancer->story->redispatches && i < STORY_NODES; i++) {
		const int other = (node + i) % STORY_NODES;
		if (balancer->backends[service].servers[other].row.is_up &&
		    apps[other].state < APP_REFUSING)
			return other;
	}
	return node;
}

static void balancer_begin(const struct balancer *balancer, struct balancer_row *row, int count)
{
	row->stot += count;
	row->used_s = balancer_now_s(balancer);
}

static void balancer_forward(struct balancer *balancer, int service, const struct app *apps,
			     int first, int count, struct dice *dice, struct traffic *traffic)
{
	struct balancer_backend *backend = &balancer->backends[service];
	const int node = balancer_redispatch(balancer, service, apps, first);
	struct balancer_server *server = &backend->servers[node];
	const struct app *app = &apps[node];
	if (node != first) {
		balancer_begin(balancer, &backend->servers[first].row, count);
		backend->servers[first].row.wredis += count;
		backend->row.wredis += count;
	}
	balancer_begin(balancer, &server->row, count);
	if (app->state == APP_UP) {
		const int errors = dice_binomial(dice, count, app->fault_share + app->noise_share);
		balancer_count_responses(&server->row, count, errors);
		balancer_count_responses(&backend->row, count, errors);
		traffic->served += count - errors;
		traffic->failed += errors;
		traffic->counted += errors;
		return;
	}
	const bool connects = app->state < APP_REFUSING;
	const int wait_s = connects ? BALANCER_TIMEOUT_S : BALANCER_RETRIES;
	int *slots = connects ? server->waiting : server->connecting;
	slots[(balancer->step + wait_s * STORY_STEPS) % BALANCER_SLOTS] += count;
	server->row.scur += count;
	backend->row.scur += count;
	traffic->failed += count;
	traffic->waiting_s = MAX(traffic->waiting_s, wait_s);
}

/* Returns how many nodes it has listed. */
static int balancer_list_up(const struct balancer_backend *backend, int *nodes)
{
	int count = 0;
	for (int node = 0; node < STORY_NODES; node++) {
		if (backend->servers[node].row.is_up)
			nodes[count++] = node;
	}
	return count;
}

void balancer_serve(struct balancer *balancer, int service, const struct app *apps, int requests,
		    struct dice *dice, struct traffic *traffic)
{
	struct balancer_backend *backend = &balancer->backends[service];
	int nodes[STORY_NODES];
	const int up = balancer_list_up(backend, nodes);
	if (up == 0) {
		backend->row.stot += requests;
		backend->row.econ += requests;
		backend->row.hrsp_5xx += requests;
		traffic->failed += requests;
		traffic->counted += requests;
		return;
	}
	for (int i = 0; i < MIN(up, requests); i++) {
		const int count = requests / up + (i < requests % up);
		balancer_begin(balancer, &backend->row, count);
		balancer_forward(balancer, service, apps, nodes[(backend->turn + i) % up], count,
				 dice, traffic);
	}
	backend->turn = (backend->turn + requests) % up;
}

bool balancer_refuse(struct balancer *balancer, int service, const struct door *door, int requests,
		     struct traffic *traffic)
{
	struct balancer_backend *backend = &balancer->backends[service];
	if (door->fails_tls) {
		backend->failed_handshakes += requests;
	} else if (door->denies) {
		backend->denied += requests;
	} else if (door->returns) {
		backend->row.stot += requests;
		backend->row.returned += requests;
		backend->row.hrsp_5xx += requests;
	} else {
		return false;
	}
	traffic->failed += requests;
	traffic->counted += requests;
	return true;
}

double balancer_risk(const struct balancer *balancer, int service, const struct app *apps)
{
	int nodes[STORY_NODES];
	const int up = balancer_list_up(&balancer->backends[service], nodes);
	double sum = 0;
	for (int i = 0; i < up; i++) {
		const struct app *app =
			&apps[balancer_redispatch(balancer, service, apps, nodes[i])];
		sum += app->state == APP_UP ? app->fault_share : 1;
	}
	return up == 0 ? 1 : sum / up;
}

bool balancer_stalls(const struct balancer *balancer, int service, const struct app *apps)
{
	for (int node = 0; node < STORY_NODES; node++) {
		if (balancer->backends[service].servers[node].row.is_up &&
		    (apps[node].state == APP_HANGING || apps[node].state == APP_FROZEN))
			return true;
	}
	return false;
}

/* holter finds columns by name, so they are grouped by the function that prints them. */
#define HEADER \
	"# pxname,svname,scur,smax,stot,bin,bout,rate,rate_max,req_tot,hrsp_2xx,hrsp_5xx," \
	"hrsp_1xx,hrsp_3xx,hrsp_4xx,hrsp_other,dresp,eint,pid,mode," \
	"econ,eresp,wretr,wredis,chkdown,lastchg,downtime,lbtot,lastsess,rtime,ttime," \
	"qcur,qmax,cli_abrt,srv_abrt,qtime,ctime,bck," \
	"status,type,iid,sid,slim,dreq,ereq,weight,act,addr," \
	"chkfail,check_status,check_code,check_duration,check_rise,check_fall,check_health," \
	"ssl_sess,ssl_failed_handshake,\n"
#define NO_UPSTREAM ",,,,,,,,,,,,,,,,,,"
#define NO_CHECK    ",,,,,,,"
#define NO_TLS      ",,\n"
#define CELL        "%" PRId64 ","

/* A TCP session that has failed has sent its request, but gets no error page. */
static void balancer_print_traffic(const struct balancer *balancer, const struct balancer_row *row,
				   bool is_frontend, struct bytes *out)
{
	const bool is_tcp = balancer_is_tcp(balancer);
	const int64_t ended =
		is_tcp ? row->hrsp_2xx + row->econ + row->srv_abrt : row->hrsp_2xx + row->hrsp_5xx;
	bytes_printf(out, CELL CELL CELL CELL CELL CELL, row->scur, row->smax, row->stot,
		     ended * 90, (is_tcp ? row->hrsp_2xx : ended) * 400, row->rate);
	/* The peak is one way to tell loaded counters from new ones. */
	if (balancer->story->variant == VARIANT_KEPT)
		bytes_printf(out, "%" PRId64, row->rate_max);
	bytes_append_string(out, ",");
	if (is_tcp)
		bytes_printf(out, "%s,,,,,,,0,0,1,tcp,", is_frontend ? "0" : "");
	else
		bytes_printf(out, CELL CELL CELL "0,0,0,0,0,0,1,http,",
			     is_frontend ? row->stot : ended, row->hrsp_2xx, row->hrsp_5xx);
}

static void balancer_print_upstream(const struct balancer *balancer, const struct balancer_row *row,
				    struct bytes *out)
{
	const int now_s = balancer_now_s(balancer);
	const int64_t balanced = row->stot - row->returned;
	const char *times = balancer_is_tcp(balancer) ? "0,21" : "20,21";
	balancer_print_traffic(balancer, row, false, out);
	bytes_printf(out, CELL CELL CELL CELL CELL "%d," CELL CELL "%d,%s,0,0,0," CELL "0,0,0,",
		     row->econ, row->eresp, row->wretr, row->wredis, row->chkdown,
		     now_s - row->changed_s, row->downtime, balanced,
		     balanced == 0 ? -1 : now_s - row->used_s, row->hrsp_2xx == 0 ? "0,0" : times,
		     row->srv_abrt);
}

static void balancer_print_server(const struct balancer *balancer, int service, int node,
				  struct bytes *out)
{
	static const char *const states[HEALTH_MAX + 1] = { "DOWN", "DOWN 1/2", "UP 1/3", "UP 2/3",
							    "UP" };
	static const char *const checks[] = {
		[APP_UP] = "L7OK,200,1",
		[APP_HANGING] = "L7OK,200,1",
		[APP_FROZEN] = "L7TOUT,,2001",
		[APP_REFUSING] = "L4CON,,0",
		[APP_UNREACHABLE] = "L4TOUT,,2001",
	};
	const struct balancer_server *server = &balancer->backends[service].servers[node];
	bytes_printf(out, "%s,%s,", balancer->story->services[service].name,
		     balancer->story->hosts[node]);
	balancer_print_upstream(balancer, &server->row, out);
	bytes_printf(out, "%s,2,%d,%d,,,,1,1,198.51.100.%d:%d," CELL "%s%s,%d,%d,%d," NO_TLS,
		     server->is_in_maintenance ? "MAINT" : states[server->health], service + 2,
		     node + 1, node + 1, 8000 + service, server->row.chkfail,
		     server->is_checking ? "* " : "",
		     server->was_checked ? checks[server->checked] : "INI,,", BALANCER_RISE,
		     BALANCER_FALL, server->health);
}

static void balancer_print_service(const struct balancer *balancer, int service, struct bytes *out)
{
	const struct balancer_backend *backend = &balancer->backends[service];
	const char *name = balancer->story->services[service].name;
	int nodes[STORY_NODES];
	const int up = balancer_list_up(backend, nodes);
	const bool is_tcp = balancer_is_tcp(balancer);
	const int frontend_id =
		service + 2 + balancer->story->has_backend_rules * STORY_SERVICES_MAX;
	bytes_printf(out, "%s,FRONTEND,", name);
	struct balancer_row frontend = backend->row;
	frontend.stot += backend->denied;
	balancer_print_traffic(balancer, &frontend, true, out);
	bytes_printf(out, NO_UPSTREAM "OPEN,0,%d,0,500000," CELL "0,,,," NO_CHECK CELL CELL "\n",
		     frontend_id, backend->denied, is_tcp ? 0 : frontend.stot,
		     backend->failed_handshakes);
	/* With `option socket-stats`, which tells holter the service's VIP. */
	if (balancer->story->has_cluster)
		bytes_printf(out,
			     "%s,sock-1,,,,,,,,,,,,,,,0,0,1,%s," NO_UPSTREAM
			     "OPEN,3,%d,1,,0,0,,,192.0.2.%d:80," NO_CHECK NO_TLS,
			     name, is_tcp ? "tcp" : "http", frontend_id, service + 1);
	for (int node = 0; node < STORY_NODES; node++)
		balancer_print_server(balancer, service, node, out);
	bytes_printf(out, "%s,BACKEND,", name);
	balancer_print_upstream(balancer, &backend->row, out);
	bytes_printf(out, "%s,1,%d,0,50000,0,,%d,%d,," NO_CHECK NO_TLS, up > 0 ? "UP" : "DOWN",
		     service + 2, up, up);
}

void balancer_print(const struct balancer *balancer, struct bytes *out)
{
	bytes_printf(out,
		     "Name: HAProxy\nVersion: %s\nNbproc: 1\nProcess_num: 1\nPid: "
		     "%d\nUptime_sec: %d\nnode: %s\nStopping: 0\nStart_time_sec: %d\n",
		     balancer->story->variant == VARIANT_KEPT ? "3.2.26" : "2.6.12", balancer->pid,
		     balancer_now_s(balancer) - balancer->started_s,
		     balancer->story->has_cluster ? balancer->story->hosts[balancer->node] : "lb1",
		     STORY_EPOCH_S + balancer->started_s);
	/* No stats-file keeps the totals of the process. They include this query. */
	bytes_printf(out, "CumReq: %" PRId64 "\n\n" HEADER,
		     balancer_count_requests(balancer) - balancer->loaded + 1);
	for (int i = 0; i < balancer->story->service_count; i++)
		balancer_print_service(balancer, i, out);
	bytes_append_string(out, "\n");
}
