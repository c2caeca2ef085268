/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands on servers and frontends of HAProxy, by its runtime socket. HAProxy takes some nonsense silently,
 * so that what is sent is checked here first; and what it answers is no proof, so that the row is read again. */

#include <stdio.h>
#include <string.h>

#include "actions/commands/balancers.h"
#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/servers.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"

#define WEIGHT_MAX 256
#define PERCENT_MAX \
	100 /* HAProxy takes 200 %, and gives a server more than its configuration may */

/* Leaves out what is not answered for now, unless that is all there is: what is shown of it is old. */
static void drop_awaited(const struct cluster *cluster, struct vec *rows)
{
	size_t *items = rows->items;
	size_t kept = 0;
	for (size_t i = 0; i < rows->count; i++) {
		if (!server_is_awaited(cluster, cluster->proxies[items[i]].instance))
			items[kept++] = items[i];
	}
	rows->count = kept == 0 ? rows->count : kept;
}

static const char *row_name(const struct hap_row *row)
{
	return row->type == HAP_SERVER ? row->name : row->proxy;
}

/* With a blank it names one HAProxy, which was read. */
static bool names_every_balancer(const struct command_input *input)
{
	return strchr(input->values[0], ' ') == NULL;
}

static bool haproxy_has_twin(const struct cluster *c, const size_t *rows, size_t count,
			     const struct cluster_proxy *other)
{
	for (size_t i = 0; i < count; i++) {
		const struct cluster_proxy *server = &c->proxies[rows[i]];
		if (server->service != 0 && server->node == other->node &&
		    (server->has_address || server->node != CLUSTER_NONE) &&
		    same_text(server->row->texts[HAP_ADDR], other->row->texts[HAP_ADDR]) &&
		    same_text(c->services[server->service - 1].shared_name,
			      c->services[other->service - 1].shared_name))
			return true;
	}
	return false;
}

/* Adds the same servers in the HAProxys that have other names for them. */
static void haproxy_add_twins(const struct cluster *c, struct vec *rows)
{
	const size_t named = rows->count;
	struct map reached = { 0 };
	VEC_FOREACH (const size_t, row, rows)
		map_add(&reached, c->proxies[*row].instance, 0);
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *twin = &c->services[i];
		if (map_get(&reached, twin->instance) != MAP_NONE)
			continue;
		SERVICE_FOREACH_SERVER (other, c, twin) {
			if (haproxy_has_twin(c, rows->items, named, other))
				VEC_PUSH(rows, size_t, (size_t)(other - c->proxies));
		}
	}
	map_done(&reached);
}

/* The rows that the words name. False with `err`. The caller frees `rows`. */
static bool find_rows(const struct command_input *input, enum hap_type type, struct vec *rows,
		      struct error *err)
{
	if (!lookup_rows(input->cluster, type, input->values[0], rows, err))
		return false;
	if (!names_every_balancer(input))
		return true;
	haproxy_add_twins(input->cluster, rows);
	drop_awaited(input->cluster, rows);
	return true;
}

static const struct cluster_proxy *row_at(const struct command_input *input, const struct vec *rows,
					  size_t i)
{
	const size_t *indices = rows->items;
	return &input->cluster->proxies[indices[i]];
}

/* What a command does to one row. */
struct row_command {
	enum hap_type type;
	enum action_verb verb; /* of its summary */
	const char *part; /* precedes the row's name there: "the weight of "; or NULL */
	const char *result; /* follows the row's name there: "in maintenance"; or NULL */
	const char *
		already; /* "in state drain": what a row is that needs nothing, where `needs` gives no reason */
	/* Whether there is anything to do; false where not, and `idle` may say why. NULL: always. */
	bool (*needs)(const struct command_input *input, const struct cluster_proxy *proxy,
		      struct error *idle);
	/* Adds the steps, where there is. False with `err`. */
	bool (*plan)(const struct command_input *input, struct plan *plan,
		     const struct cluster_proxy *proxy, struct error *err);
	/* Notes what a person should know of the row, also where there is nothing to do. NULL: nothing. */
	void (*note)(struct plan *plan, const struct cluster_proxy *proxy);
};

static bool needs(const struct row_command *how, const struct command_input *input,
		  const struct cluster_proxy *proxy, struct error *idle)
{
	return how->needs == NULL || how->needs(input, proxy, idle);
}

/* The summary and the target of a plan for these rows, of which some may need nothing. */
static void aim(const struct command_input *input, struct plan *plan, const struct row_command *how,
		const struct vec *rows)
{
	if (names_every_balancer(input))
		balancers_warn_unread(input->cluster, NULL, plan);
	const struct cluster_proxy *proxy = row_at(input, rows, 0);
	size_t count = 0;
	bool is_one = true; /* the same server or frontend in each HAProxy */
	for (size_t i = rows->count; i-- > 0;) {
		const struct cluster_proxy *next = row_at(input, rows, i);
		struct error idle;
		if (!needs(how, input, next, &idle))
			continue;
		is_one &= count++ == 0 || (same_text(next->row->proxy, proxy->row->proxy) &&
					   same_text(next->row->name, proxy->row->name));
		proxy = next;
	}
	const char *name = row_name(proxy->row);
	const char *lead = text_or(how->part, "");
	const char *result = how->verb == ACTION_SET
				     ? arena_prefixed(plan->arena, " to ", input->values[1])
				     : arena_prefixed(plan->arena, " ", how->result);
	const char *whole = strstr(input->values[0], "/*") == NULL ? name : proxy->row->proxy;
	plan->target = arena_strdup(plan->arena, whole);
	const bool is_server = how->type == HAP_SERVER;
	const char *where = count < 2 ? arena_printf(plan->arena, "HAProxy %s", proxy->instance)
				      : arena_printf(plan->arena, "%zu HAProxy instances", count);
	if (is_one)
		plan_summarize(plan, how->verb, "%s%s%s%s%s (%s)", lead, proxy->row->proxy,
			       is_server ? "/" : "", is_server ? name : "", result, where);
	else
		plan_summarize(plan, how->verb, "%s%s%s (%zu %ss)", lead, whole, result, count,
			       is_server ? "server" : "frontend");
}

/* Whether a row that the words name needs anything. False with `err`: the first reason, or `already`. */
static bool can_rows(const struct command_input *input, const struct row_command *how,
		     struct error *err)
{
	struct vec rows = { 0 };
	struct error first = { "" };
	bool any = false;
	bool ok = find_rows(input, how->type, &rows, err);
	for (size_t i = 0; ok && i < rows.count; i++) {
		struct error idle = { "" };
		const struct cluster_proxy *proxy = row_at(input, &rows, i);
		if (needs(how, input, proxy, &idle)) {
			any = true;
			ok = server_check_names(proxy, err);
		} else if (first.text[0] == '\0') {
			first = idle;
		}
	}
	if (ok && !any && first.text[0] != '\0')
		ok = error_set(err, "%s", first.text);
	else if (ok && !any)
		ok = error_set(err, "%s is already %s", row_name(row_at(input, &rows, 0)->row),
			       how->already);
	vec_done(&rows);
	return ok;
}

/* One plan for all rows that the words name. */
static bool plan_rows(const struct command_input *input, struct plan *plan,
		      const struct row_command *how, struct error *err)
{
	struct vec rows = { 0 };
	struct error first = { "" };
	bool ok = find_rows(input, how->type, &rows, err);
	if (ok)
		aim(input, plan, how, &rows);
	for (size_t i = 0; ok && i < rows.count; i++) {
		struct error idle = { "" };
		const struct cluster_proxy *proxy = row_at(input, &rows, i);
		if (needs(how, input, proxy, &idle))
			ok = how->plan(input, plan, proxy, err);
		else if (first.text[0] == '\0')
			first = idle;
		if (ok && how->note != NULL)
			how->note(plan, proxy);
	}
	vec_done(&rows);
	if (ok && first.text[0] != '\0')
		plan_note_add(plan, "%s", first.text);
	if (ok)
		balancers_add_notes(input->cluster, plan, NULL);
	return ok;
}

static const char *status_of(const struct hap_row *row)
{
	return text_or(row->status, "unknown");
}

/* Says that a server has its state from another one, and from which in the end. */
static void tell_followed(const struct cluster *cluster, const struct cluster_proxy *proxy,
			  struct error *idle)
{
	const struct hap_row *row = proxy->row;
	const char *via = row->texts[HAP_TRACKED];
	const struct cluster_proxy *root = proxy;
	const struct cluster_proxy *next = server_followed(cluster, proxy);
	/* HAProxy lets no server follow itself, but a document may say so. */
	for (size_t depth = 0; next != NULL && depth < cluster->proxy_count; depth++) {
		root = next;
		next = server_followed(cluster, root);
	}
	bool told = via == NULL || strstr(status_of(row), "(via ") != NULL;
	error_set(idle, "%s/%s tracks another server and is %s%s%s%s", row->proxy, row->name,
		  status_of(row), told ? "" : " (via ", told ? "" : via, told ? "" : ")");
	size_t len = strlen(idle->text);
	if (root != proxy && server_settings_state(cluster, root) != HAP_STATE_UP)
		snprintf(idle->text + len, sizeof(idle->text) - len,
			 "; run server-ready %s/%s to clear this", root->row->proxy,
			 root->row->name);
}

static bool gets_requests(const struct hap_row *row)
{
	return row->state == HAP_STATE_UP || row->state == HAP_STATE_NO_CHECK;
}

/* Why a server that nobody has taken out of use gets no requests; nothing where it does. */
static void tell_idle(const struct cluster *cluster, const struct cluster_proxy *proxy,
		      struct error *idle)
{
	const struct hap_row *row = proxy->row;
	const char *why = server_weight(proxy) == 0
				  ? "its weight is 0 (change it with server-weight)"
			  : row->state == HAP_STATE_DOWN  ? "it is failing its health check"
			  : row->state == HAP_STATE_NOLB  ? "its health check requests a drain"
			  : row->state == HAP_STATE_MAINT ? "its hostname does not resolve"
							  : NULL;
	if (!gets_requests(row) && server_followed(cluster, proxy) != NULL)
		tell_followed(cluster, proxy, idle);
	else if (text_contains(row->status, "(via "))
		tell_followed(cluster, proxy, idle);
	else if (why != NULL)
		error_set(idle, "%s is already ready, but %s", row->name, why);
}

/* Whether what Pacemaker runs behind a server serves on other nodes only: its check says so, and that is no surprise. */
static bool serves_elsewhere(const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	size_t at = (size_t)(proxy - cluster->proxies);
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *s = &cluster->services[i];
		if (at < s->first_server || at >= s->first_server + s->servers_total)
			continue;
		if (s->resource == CLUSTER_NONE || proxy->node == CLUSTER_NONE)
			return false;
		struct arena *arena = arena_new();
		struct place_set nodes;
		lookup_nodes(cluster, s->resource, true, arena, &nodes);
		if (nodes.count == 0)
			lookup_nodes(cluster, s->resource, false, arena, &nodes);
		bool here = place_set_has(&nodes, cluster->nodes[proxy->node].name);
		arena_free(arena);
		return !here;
	}
	return false;
}

/* Ends what was given to the server, and expects it to be up, unless something else is known to keep it down. */
static bool end_state(const struct command_input *input, struct plan *plan,
		      const struct cluster_proxy *proxy, struct error *err)
{
	const struct hap_row *row = proxy->row;
	if (!server_set_state(plan, input->cluster, proxy, HAP_STATE_UP, err))
		return false;
	struct condition *expected = vec_last(&plan->expected, sizeof(*expected));
	bool elsewhere = serves_elsewhere(input->cluster, proxy);
	expected->wanted = row->state != HAP_STATE_DOWN && !elsewhere;
	if (elsewhere)
		plan_note_add(plan,
			      "%s/%s gets requests only while its resource is active on that node",
			      row->proxy, row->name);
	else if (row->state == HAP_STATE_DOWN)
		plan_note_add(
			plan,
			"%s/%s is failing its health check and gets no requests until it passes",
			row->proxy, row->name);
	else if (server_weight(proxy) == 0)
		plan_note_add(plan, "%s/%s gets no new clients: its weight is 0", row->proxy,
			      row->name);
	return true;
}

/* What "ready" has to end. */
struct unreadiness {
	bool given; /* a state that it was put into */
	bool hidden; /* it is down, and may be drained without saying so: ready is then no mistake */
	bool forced; /* a health that nobody checks */
};

static struct unreadiness look_unready(const struct cluster *cluster,
				       const struct cluster_proxy *proxy)
{
	enum hap_state state = proxy->row->state;
	bool unchecked = server_is_unchecked(cluster, proxy);
	return (struct unreadiness){
		.given = server_settings_state(cluster, proxy) != HAP_STATE_UP,
		.hidden = state == HAP_STATE_DOWN && proxy->state == NULL && !unchecked &&
			  server_followed(cluster, proxy) == NULL,
		.forced = unchecked && (state == HAP_STATE_DOWN || state == HAP_STATE_NOLB),
	};
}

static bool needs_ready(const struct command_input *input, const struct cluster_proxy *proxy,
			struct error *idle)
{
	const struct unreadiness u = look_unready(input->cluster, proxy);
	bool any = u.given || u.hidden || u.forced;
	if (!any)
		tell_idle(input->cluster, proxy, idle);
	return any;
}

static bool ready_row(const struct command_input *input, struct plan *plan,
		      const struct cluster_proxy *proxy, struct error *err)
{
	const struct unreadiness u = look_unready(input->cluster, proxy);
	if ((u.given || u.hidden) && !end_state(input, plan, proxy, err))
		return false;
	if (u.forced)
		server_set_health(plan, proxy, "up");
	return true;
}

/* Whether a server can be put into a state: not where it was put there, or where that would not be seen. */
static bool needs_state(const struct command_input *input, const struct cluster_proxy *proxy,
			enum hap_state state, struct error *idle)
{
	const struct hap_row *row = proxy->row;
	bool follows = text_contains(row->status, "(via ");
	if (follows)
		tell_followed(input->cluster, proxy, idle);
	return !follows && server_settings_state(input->cluster, proxy) != state;
}

static bool needs_drain(const struct command_input *input, const struct cluster_proxy *proxy,
			struct error *idle)
{
	return needs_state(input, proxy, HAP_STATE_DRAIN, idle);
}

static bool drain_row(const struct command_input *input, struct plan *plan,
		      const struct cluster_proxy *proxy, struct error *err)
{
	return server_set_state(plan, input->cluster, proxy, HAP_STATE_DRAIN, err);
}

static void note_cookie(struct plan *plan, const struct cluster_proxy *proxy)
{
	if (server_has_cookie(proxy))
		plan_note_add(plan,
			      "clients with a persistence cookie for %s/%s still reach it; use "
			      "server-maint to send them elsewhere",
			      proxy->row->proxy, proxy->row->name);
}

static bool needs_maint(const struct command_input *input, const struct cluster_proxy *proxy,
			struct error *idle)
{
	return needs_state(input, proxy, HAP_STATE_MAINT, idle);
}

static bool maint_row(const struct command_input *input, struct plan *plan,
		      const struct cluster_proxy *proxy, struct error *err)
{
	return server_set_state(plan, input->cluster, proxy, HAP_STATE_MAINT, err);
}

/* A weight, or a share of the configured one; the other is -1. */
static bool read_weight(const char *word, int64_t *weight, int64_t *share, struct error *err)
{
	size_t len = strlen(word);
	*weight = *share = -1;
	if (num_i64(word, 0, WEIGHT_MAX, weight) && word[0] != '+' && word[0] != '-')
		return true;
	if (len > 1 && word[len - 1] == '%' && word[0] != '+' && word[0] != '-' &&
	    num_i64_bytes(word, len - 1, 0, PERCENT_MAX, share))
		return true;
	return error_set(err, "expected a weight from 0 to %d, or 0%% to %d%%, not '%s'",
			 WEIGHT_MAX, PERCENT_MAX, word);
}

/* HAProxy rounds a share down: half of 1 is 0, and a server of weight 0 gets no new clients. Where nothing tells the
 * configured weight, it is likely to be the one that the server has. */
static void judge_share(struct plan *plan, struct step *step, const struct cluster_proxy *proxy,
			struct condition *expected)
{
	const struct server_state *state = proxy->state;
	int64_t configured = state == NULL ? -1 : state->initial_weight;
	int64_t likely = configured >= 0 ? configured : server_weight(proxy);
	bool idles = likely >= 0 && likely * step->share / 100 == 0;
	step->idles = idles || step->share == 0 ? expected->name : NULL;
	if (configured >= 0)
		expected->number = configured * step->share / 100;
	if (idles && step->share > 0 && likely > 0)
		plan_warn(plan, "%s/%s gets no new clients: %lld%% of its %s weight %lld is 0",
			  proxy->row->proxy, proxy->row->name, (long long)step->share,
			  configured >= 0 ? "configured" : "current", (long long)likely);
}

static bool weight_row(const struct command_input *input, struct plan *plan,
		       const struct cluster_proxy *proxy, struct error *err)
{
	const struct hap_row *row = proxy->row;
	int64_t weight;
	int64_t share;
	if (!read_weight(input->values[1], &weight, &share, err))
		return false;
	const char *name = arena_printf(plan->arena, "%s/%s", row->proxy, row->name);
	int64_t earlier = server_weight(proxy);
	struct step *step = plan_socket(
		plan,
		arena_printf(plan->arena, "set the weight of %s to %s", name, input->values[1]),
		proxy->instance,
		arena_printf(plan->arena, "set server %s weight %s", name, input->values[1]));
	struct step_change change =
		server_portable_change(input->cluster, CHANGE_SERVER_WEIGHT, proxy);
	change.weight = weight;
	plan_set_change(step, &change, plan->arena);
	change.weight = earlier;
	if (earlier < 0)
		step->undo_reason = "its current weight is unknown";
	else
		plan_undo_socket(plan, step,
				 arena_printf(plan->arena, "reset the weight of %s to %lld", name,
					      (long long)earlier),
				 &change);
	struct condition expected = server_condition(plan, CONDITION_WEIGHT, proxy);
	expected.number = weight;
	if (share >= 0) {
		step->share = share;
		judge_share(plan, step, proxy, &expected);
		step->idles = step->idles == NULL ? NULL : name;
	}
	if (expected.number >= 0) {
		plan_expect(plan, &expected);
	} else {
		step->question = arena_printf(plan->arena, "get weight %s", name);
		step->until = expected;
	}
	return true;
}

static bool shutdown_row(const struct command_input *input, struct plan *plan,
			 const struct cluster_proxy *proxy, UNUSED struct error *err)
{
	const struct hap_row *row = proxy->row;
	struct step *step = plan_socket(
		plan,
		arena_printf(plan->arena, "close all sessions on %s/%s", row->proxy, row->name),
		proxy->instance,
		arena_printf(plan->arena, "shutdown sessions server %s/%s", row->proxy, row->name));
	step->cuts = row->numbers[HAP_SCUR] > 0 ? row->numbers[HAP_SCUR] : 0;
	server_note_old_sessions(plan, input->cluster, proxy);
	return true;
}

static bool needs_health(const struct command_input *input, const struct cluster_proxy *proxy,
			 struct error *idle)
{
	const struct hap_row *row = proxy->row;
	return server_followed(input->cluster, proxy) == NULL ||
	       error_set(idle, "%s/%s tracks %s: set the health of that server instead", row->proxy,
			 row->name, row->texts[HAP_TRACKED]);
}

static bool health_row(const struct command_input *input, struct plan *plan,
		       const struct cluster_proxy *proxy, UNUSED struct error *err)
{
	const struct hap_row *row = proxy->row;
	const char *word = input->values[1];
	if (server_is_unchecked(input->cluster, proxy)) {
		server_set_health(plan, proxy, word);
		plan_note_add(plan,
			      "%s/%s has no health check, so this setting stays until it is "
			      "changed manually",
			      row->proxy, row->name);
		return true;
	}
	const char *name = arena_printf(plan->arena, "%s/%s", row->proxy, row->name);
	struct step *step = plan_socket(
		plan, arena_printf(plan->arena, "set the health of %s to %s", name, word),
		proxy->instance, arena_printf(plan->arena, "set server %s health %s", name, word));
	struct step_change change = server_change(CHANGE_SERVER_HEALTH, proxy);
	change.state = step_change_state_of(change.kind, word);
	plan_set_change(step, &change, plan->arena);
	step->idles = change.state == HAP_STATE_UP ? NULL : name;
	step->undo_reason = "the next health check overrides it";
	return true;
}

static void set_frontend(struct plan *plan, const struct cluster_proxy *proxy, bool enabled)
{
	const char *name = proxy->row->proxy;
	const struct step_change change = { .kind = CHANGE_FRONTEND,
					    .entity = name,
					    .on = enabled };
	const struct step_change undo = { .kind = CHANGE_FRONTEND, .entity = name, .on = !enabled };
	struct step *step = plan_haproxy(
		plan,
		arena_printf(plan->arena, "%s frontend %s", enabled ? "enable" : "disable", name),
		proxy->instance, &change);
	plan_undo_socket(plan, step,
			 arena_printf(plan->arena, "restore the previous state of %s", name),
			 &undo);
}

static bool is_open(const struct hap_row *row)
{
	return row->state == HAP_STATE_OPEN || row->state == HAP_STATE_FULL;
}

static bool needs_enable(const struct command_input *input, const struct cluster_proxy *proxy,
			 UNUSED struct error *idle)
{
	return !is_open(proxy->row) || server_settings_hides_pause(input->cluster, proxy->instance);
}

static bool enable_row(UNUSED const struct command_input *input, struct plan *plan,
		       const struct cluster_proxy *proxy, UNUSED struct error *err)
{
	set_frontend(plan, proxy, true);
	return true;
}

static bool needs_disable(UNUSED const struct command_input *input,
			  const struct cluster_proxy *proxy, UNUSED struct error *idle)
{
	return is_open(proxy->row);
}

static bool disable_row(UNUSED const struct command_input *input, struct plan *plan,
			const struct cluster_proxy *proxy, UNUSED struct error *err)
{
	set_frontend(plan, proxy, false);
	return true;
}

/* The two functions of a command that does the same to each row. */
#define ROW_COMMAND(name, ...) \
	static const struct row_command name##_rows = { __VA_ARGS__ }; \
	static bool can_##name(const struct command_input *input, struct error *err) \
	{ \
		return can_rows(input, &name##_rows, err); \
	} \
	static bool plan_##name(const struct command_input *input, struct plan *plan, \
				struct error *err) \
	{ \
		return plan_rows(input, plan, &name##_rows, err); \
	}

ROW_COMMAND(ready, .type = HAP_SERVER, .verb = ACTION_PUT, .result = "back in service",
	    .already = "ready", .needs = needs_ready, .plan = ready_row)
ROW_COMMAND(drain, .type = HAP_SERVER, .verb = ACTION_DRAIN, .already = "draining",
	    .needs = needs_drain, .plan = drain_row, .note = note_cookie)
ROW_COMMAND(maint, .type = HAP_SERVER, .verb = ACTION_PUT, .result = "in maintenance",
	    .already = "in maintenance", .needs = needs_maint, .plan = maint_row)
ROW_COMMAND(weight, .type = HAP_SERVER, .verb = ACTION_SET, .part = "the weight of ",
	    .plan = weight_row)
ROW_COMMAND(shutdown, .type = HAP_SERVER, .verb = ACTION_CLEAR, .part = "the sessions of ",
	    .plan = shutdown_row)
ROW_COMMAND(health, .type = HAP_SERVER, .verb = ACTION_SET, .part = "the health of ",
	    .needs = needs_health, .plan = health_row)
ROW_COMMAND(enable, .type = HAP_FRONTEND, .verb = ACTION_ENABLE, .already = "open",
	    .needs = needs_enable, .plan = enable_row)
ROW_COMMAND(disable, .type = HAP_FRONTEND, .verb = ACTION_DISABLE, .already = "disabled",
	    .needs = needs_disable, .plan = disable_row)

static const struct command commands[] = {
	{
		.name = "server-ready",
		.synonyms = "ready|undrain|enable|put back|bring back|resume|unmaintenance|"
			    "cancel drain|stop drain|end drain|end maintenance",
		.letters = "r",
		.help = "Take a server out of drain or maintenance",
		.arguments = { { .kind = ARGUMENT_SERVER } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_ready,
		.plan = plan_ready,
	},
	{
		.name = "server-drain",
		.synonyms = "drain|take out|quiesce|take out rotation|remove rotation",
		.letters = "d",
		.help = "Drain a server: no new clients, existing sessions can finish",
		.arguments = { { .kind = ARGUMENT_SERVER } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_drain,
		.plan = plan_drain,
	},
	{
		.name = "server-maint",
		.synonyms = "maint|maintenance|disable|take out|offline",
		.letters = "m",
		.help = "Put a server in maintenance: no requests and no health checks",
		.arguments = { { .kind = ARGUMENT_SERVER } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_maint,
		.plan = plan_maint,
	},
	{
		.name = "server-weight",
		.synonyms = "weight|set weight|change weight|reweight|traffic",
		.letters = "w",
		.help = "Set a server's weight, as a number or a percentage of its configured "
			"weight",
		.arguments = { { .kind = ARGUMENT_SERVER }, { .kind = ARGUMENT_WEIGHT } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_weight,
		.plan = plan_weight,
	},
	{
		.name = "server-sessions-shutdown",
		.synonyms = "kill sessions|close sessions|kill connections|disconnect|kick",
		.letters = "e",
		.help = "Close all of a server's sessions immediately",
		.arguments = { { .kind = ARGUMENT_SERVER } },
		.risk = RISK_STOPS,
		.killable = true,
		.not_undoable = "closed sessions cannot be restored",
		.applies = can_shutdown,
		.plan = plan_shutdown,
	},
	{
		.name = "server-health",
		.synonyms = "mark|force|set health",
		.letters = "upn",
		.help = "Override a server's health until its next check",
		.arguments = { { .kind = ARGUMENT_SERVER },
			       { .kind = ARGUMENT_CHOICE, .choices = "up|stopping|down" } },
		.letter_labels = "Mark it up until its next check|Mark it stopping until its next "
				 "check|Mark it down until its next check",
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_health,
		.plan = plan_health,
	},
	{
		.name = "frontend-enable",
		.synonyms = "enable|open|unblock",
		.letters = "e",
		.help = "Let a frontend accept new connections again",
		.arguments = { { .kind = ARGUMENT_FRONTEND } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_enable,
		.plan = plan_enable,
	},
	{
		.name = "frontend-disable",
		.synonyms = "disable|close|block",
		.letters = "d",
		.help = "Stop a frontend from accepting new connections",
		.arguments = { { .kind = ARGUMENT_FRONTEND } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = can_disable,
		.plan = plan_disable,
	},
};

const struct command_family haproxy_commands = { commands, ARRAY_SIZE(commands) };
