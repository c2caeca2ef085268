/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/pacemaker.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"

const char *pcmk_role_name(enum pcmk_role role)
{
	static const char *const names[] = {
		[PCMK_ROLE_UNKNOWN] = "Unknown",     [PCMK_ROLE_STOPPED] = "Stopped",
		[PCMK_ROLE_STARTED] = "Started",     [PCMK_ROLE_UNPROMOTED] = "Unpromoted",
		[PCMK_ROLE_PROMOTED] = "Promoted",   [PCMK_ROLE_STARTING] = "Starting",
		[PCMK_ROLE_STOPPING] = "Stopping",   [PCMK_ROLE_MIGRATING] = "Migrating",
		[PCMK_ROLE_PROMOTING] = "Promoting", [PCMK_ROLE_DEMOTING] = "Demoting",
	};
	_Static_assert(sizeof(names) / sizeof(names[0]) == PCMK_ROLE_COUNT, "each role has a name");
	assert(role < PCMK_ROLE_COUNT);
	return names[role];
}

const char *pcmk_kind_name(enum pcmk_kind kind)
{
	static const char *const names[] = {
		[PCMK_PRIMITIVE] = "primitive", [PCMK_GROUP] = "group",     [PCMK_CLONE] = "clone",
		[PCMK_BUNDLE] = "bundle",       [PCMK_REPLICA] = "replica",
	};
	_Static_assert(sizeof(names) / sizeof(names[0]) == PCMK_KIND_COUNT, "each kind has a name");
	assert(kind < PCMK_KIND_COUNT);
	return names[kind];
}

const char *pcmk_node_type_name(enum pcmk_node_type type)
{
	static const char *const names[] = {
		[PCMK_NODE_UNKNOWN] = "unknown", [PCMK_NODE_MEMBER] = "member",
		[PCMK_NODE_REMOTE] = "remote",   [PCMK_NODE_GUEST] = "guest",
		[PCMK_NODE_BUNDLE] = "bundle",   [PCMK_NODE_PING] = "ping",
	};
	_Static_assert(sizeof(names) / sizeof(names[0]) == PCMK_NODE_TYPE_COUNT,
		       "each node type has a name");
	assert(type < PCMK_NODE_TYPE_COUNT);
	return names[type];
}

int pcmk_is_running(const struct pcmk_resource *r)
{
	if (!pcmk_is_leaf(r))
		return 0;
	if (r->nodes_running_on >= 0)
		return r->nodes_running_on >= 1;
	return r->node_count > 0 || r->active == TRI_TRUE;
}

bool pcmk_is_on(const struct pcmk_resource *r, const char *node)
{
	for (uint32_t i = 0; i < r->node_count; i++) {
		/* Names of one document are mostly one string. */
		if (r->nodes[i] == node || strcmp(r->nodes[i], node) == 0)
			return true;
	}
	return false;
}

struct pcmk_summary pacemaker_unknown_summary(void)
{
	return (struct pcmk_summary){
		.dc_present = TRI_UNKNOWN,
		.quorate = TRI_UNKNOWN,
		.mixed_version = TRI_UNKNOWN,
		.stonith_enabled = TRI_UNKNOWN,
		.symmetric = TRI_UNKNOWN,
		.maintenance_mode = TRI_UNKNOWN,
		.stop_all_resources = TRI_UNKNOWN,
		.last_update.ms = CLOCK_UNKNOWN,
		.last_change.ms = CLOCK_UNKNOWN,
		.nodes_configured = -1,
		.resources_configured = -1,
		.resources_disabled = -1,
		.resources_blocked = -1,
	};
}

bool pcmk_is_without_pacemaker(const struct pcmk_node *node)
{
	return node->type == PCMK_NODE_MEMBER && node->pending == TRI_TRUE &&
	       node->expected_up == TRI_FALSE && node->shutdown != TRI_TRUE &&
	       node->unclean != TRI_TRUE;
}

bool pcmk_is_lost(const struct pacemaker *pacemaker, const struct pcmk_node *node, int64_t since_ms)
{
	if (node->unclean == TRI_TRUE)
		return true;
	return node->online == TRI_FALSE &&
	       (node->expected_up == TRI_TRUE ||
		pcmk_fenced_ms(pacemaker, node->name, INT64_MAX) >= (since_ms < 0 ? 0 : since_ms));
}

bool pcmk_is_daemon(const char *client)
{
	return text_is_choice("crmd|pacemaker-controld|attrd|pacemaker-attrd|cib", client);
}

const char *pcmk_change_client(const char *user, const char *client)
{
	return same_text(user, client) ? NULL : client;
}

bool pcmk_is_own_change(const char *user, const char *client)
{
	if (client != NULL)
		return pcmk_is_daemon(client);
	return user == NULL || strcmp(user, "hacluster") == 0;
}

bool pcmk_is_starting(const struct pacemaker *pacemaker)
{
	bool any = false;
	if (pacemaker->summary.dc_present != TRI_FALSE)
		return false;
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		const struct pcmk_node *node = &pacemaker->nodes[i];
		if (node->type != PCMK_NODE_MEMBER && node->type != PCMK_NODE_UNKNOWN)
			continue;
		if (node->unclean != TRI_TRUE || node->online == TRI_TRUE ||
		    node->expected_up == TRI_TRUE)
			return false;
		any = true;
	}
	return any;
}

static bool pacemaker_has_history_of(const struct pacemaker *pacemaker, const char *node)
{
	return FIND_BY(pacemaker->history, pacemaker->history_count, node, node) != NULL;
}

bool pacemaker_has_erased_history(const struct pacemaker *now, const struct pacemaker *before)
{
	/* A quick poll has no history at all. A join adds no node, so both lists are in one order. */
	if (now->history_count == 0 || now->node_count != before->node_count)
		return false;
	for (size_t i = 0; i < now->node_count; i++) {
		const struct pcmk_node *node = &now->nodes[i];
		if (node->online == TRI_TRUE && node->resources_running == 0 &&
		    before->nodes[i].resources_running > 0 &&
		    !pacemaker_has_history_of(now, node->name))
			return true;
	}
	return false;
}

int pcmk_is_disabled(const struct pcmk_resource *r)
{
	return value_role(r->target_role) == PCMK_ROLE_STOPPED;
}

bool pcmk_is_kept_stopped(const struct pacemaker *pacemaker, size_t i)
{
	/* crm_mon calls a clone disabled, too, of which only none may lead. */
	bool follows = pcmk_is_told_to_follow(&pacemaker->resources[i]);
	for (int32_t up = (int32_t)i; up >= 0; up = pacemaker->resources[up].parent) {
		const struct pcmk_resource *r = &pacemaker->resources[up];
		if (pcmk_is_disabled(r) ||
		    (r->disabled == TRI_TRUE && !follows && !pcmk_is_told_to_follow(r)))
			return true;
	}
	return false;
}

int pcmk_infinity(const char *score)
{
	int32_t number = value_score(score);
	return (number >= PCMK_INFINITY) - (number <= -PCMK_INFINITY);
}

bool pcmk_is_told_to_follow(const struct pcmk_resource *r)
{
	return value_role(r->target_role) == PCMK_ROLE_UNPROMOTED;
}

size_t pcmk_subtree_end(const struct pacemaker *pacemaker, size_t i)
{
	size_t end = i + 1;
	while (end < pacemaker->resource_count &&
	       pacemaker->resources[end].depth > pacemaker->resources[i].depth)
		end++;
	return end;
}

size_t pcmk_unit(const struct pacemaker *pacemaker, size_t i)
{
	size_t unit = i;
	for (int32_t up = (int32_t)i; up >= 0; up = pacemaker->resources[up].parent) {
		enum pcmk_kind kind = pacemaker->resources[up].kind;
		if (pacemaker_has_instances(kind))
			unit = (size_t)up;
	}
	return unit;
}

bool pcmk_is_spare(const struct pacemaker *pacemaker, size_t i)
{
	const struct pcmk_resource *r = &pacemaker->resources[i];
	return r->orphaned == TRI_TRUE && r->role == PCMK_ROLE_STOPPED && !pcmk_is_running(r) &&
	       r->failed != TRI_TRUE && r->blocked != TRI_TRUE && pcmk_unit(pacemaker, i) != i;
}

const char *pcmk_history_lag(const struct pacemaker *pacemaker, char *out, size_t size)
{
	char lag[32];
	out[0] = '\0';
	if (pacemaker->history_of != NULL)
		snprintf(out, size, " (%s older than the status)",
			 clock_duration(pacemaker->history_lag_ms, lag, sizeof(lag)));
	return out;
}

bool pacemaker_is_fence_device(const struct pcmk_resource *r)
{
	return text_has_prefix(r->agent, "stonith:");
}

enum severity pacemaker_failure_severity(const struct pcmk_resource *r)
{
	return r->failure_ignored == TRI_TRUE || pacemaker_is_fence_device(r) ? SEVERITY_WARNING
									      : SEVERITY_CRITICAL;
}

const char *pcmk_failed_name(const struct pcmk_failure *failure)
{
	return text_or(failure->resource, failure->key);
}

const char *pcmk_failure_result(const struct pcmk_failure *failure)
{
	const char *status = failure->status;
	if (status != NULL && strcasecmp(status, "complete") != 0 &&
	    strcasecmp(status, "done") != 0)
		return status;
	if (failure->rc == 0)
		return "reported as failed";
	return text_or(failure->rc_text, "failed");
}

#define UNFENCING_ACTION "on"

enum pcmk_fencing_outcome pacemaker_fencing_classify(const char *status, const char *action,
						     const char *delegate)
{
	if (same_text(status, "pending"))
		return PCMK_FENCING_PENDING;
	if (same_text(status, "failed"))
		return PCMK_FENCING_FAILED;
	if (!same_text(status, "success") || action == NULL)
		return PCMK_FENCING_UNKNOWN;
	if (same_text(action, UNFENCING_ACTION))
		return PCMK_FENCING_UNFENCED;
	/* The fencer's delegate for `stonith_admin --confirm`. */
	return same_text(delegate, "a human") ? PCMK_FENCING_CONFIRMED : PCMK_FENCING_FENCED;
}

bool pacemaker_is_unfencing(const struct pcmk_fencing *fencing)
{
	return same_text(fencing->action, UNFENCING_ACTION);
}

bool pacemaker_fencing_is_down(const struct pcmk_fencing *fencing)
{
	return fencing->outcome == PCMK_FENCING_FENCED ||
	       fencing->outcome == PCMK_FENCING_CONFIRMED;
}

bool pcmk_is_given_up(const struct pcmk_history *history)
{
	int32_t threshold = history->migration_threshold;
	return threshold > 0 && history->orphaned != TRI_TRUE &&
	       (history->fail_count >= PCMK_INFINITY ||
		(threshold < PCMK_INFINITY && history->fail_count >= threshold));
}

int64_t pcmk_done_ms(const struct pcmk_operation *op)
{
	if (op->last_change.ms < 0)
		return -1;
	return op->last_change.ms + (op->exec_ms > 0 ? op->exec_ms : 0);
}

const struct pcmk_operation *pcmk_newer(const struct pcmk_operation *a,
					const struct pcmk_operation *b)
{
	if (a == NULL || b == NULL)
		return a == NULL ? b : a;
	if (a->call != b->call)
		return a->call > b->call ? a : b;
	return pcmk_done_ms(a) >= pcmk_done_ms(b) ? a : b;
}

const struct pcmk_failure *pcmk_failed_stop(const struct pacemaker *pacemaker, const char *node)
{
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &pacemaker->failures[i];
		if (same_text(f->node, node) && f->resource != NULL && same_text(f->task, "stop"))
			return f;
	}
	return NULL;
}

/* crm_mon gives only the name of the execution status, whose case depends on its version. */
bool pacemaker_has_timed_out(const struct pcmk_failure *failure)
{
	return failure->status != NULL && strcasestr(failure->status, "Timed Out") != NULL;
}

const struct pcmk_node *pcmk_node_find(const struct pacemaker *pacemaker, const char *name)
{
	return FIND_BY(pacemaker->nodes, pacemaker->node_count, name, name);
}

const char *pcmk_attribute(const struct pcmk_node *node, const char *name)
{
	for (size_t i = 0; node != NULL && i < node->attribute_count; i++) {
		if (strcmp(node->attributes[i].name, name) == 0)
			return node->attributes[i].value;
	}
	return NULL;
}

bool pcmk_is_granted(const struct pacemaker *pacemaker, const char *ticket)
{
	for (size_t i = 0; i < pacemaker->ticket_count; i++) {
		const struct pcmk_ticket *t = &pacemaker->tickets[i];
		if (same_text(t->id, ticket))
			return same_text(t->status, "granted") && t->standby != TRI_TRUE;
	}
	return false;
}

const struct pcmk_fencing *pcmk_fencing_of(const struct pacemaker *pacemaker, const char *node,
					   enum pcmk_fencing_outcome outcome)
{
	/* The history is told newest first. */
	for (size_t i = 0; i < pacemaker->fencing_count; i++) {
		const struct pcmk_fencing *f = &pacemaker->fencing[i];
		if (same_or_any(node, f->target) && f->outcome == outcome)
			return f;
	}
	return NULL;
}

const struct pcmk_fencing *pacemaker_fencing_last_try(const struct pacemaker *pacemaker,
						      const char *node)
{
	for (size_t i = 0; i < pacemaker->fencing_count; i++) {
		const struct pcmk_fencing *f = &pacemaker->fencing[i];
		if (same_text(f->target, node) &&
		    (f->outcome == PCMK_FENCING_FENCED || f->outcome == PCMK_FENCING_FAILED))
			return f;
	}
	return NULL;
}

static bool has_fenced(const struct pcmk_fencing *f, const char *node)
{
	return f->target != NULL && same_or_any(node, f->target) && pacemaker_fencing_is_down(f);
}

const struct pcmk_fencing *pcmk_last_fenced(const struct pacemaker *pacemaker, const char *node)
{
	/* The history is told newest first. */
	for (size_t i = 0; i < pacemaker->fencing_count; i++) {
		if (has_fenced(&pacemaker->fencing[i], node))
			return &pacemaker->fencing[i];
	}
	return NULL;
}

int64_t pcmk_fenced_ms(const struct pacemaker *pacemaker, const char *node, int64_t until_ms)
{
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->fencing_count; i++) {
		const struct pcmk_fencing *f = &pacemaker->fencing[i];
		if (has_fenced(f, node) && f->completed.ms <= until_ms)
			return f->completed.ms;
	}
	return -1;
}

enum pcmk_requirement pacemaker_requirement_of(const struct pcmk_requirement_facts *facts)
{
	if (value_same(facts->meta, "nothing"))
		return PCMK_REQUIRES_NOTHING;
	if (value_same(facts->meta, "quorum"))
		return PCMK_REQUIRES_QUORUM;
	if (value_same(facts->meta, "fencing"))
		return PCMK_REQUIRES_FENCING;
	if (value_same(facts->meta, "unfencing"))
		return facts->fencing_enabled && !facts->is_fence_device ? PCMK_REQUIRES_UNFENCING
									 : PCMK_REQUIRES_QUORUM;
	if (facts->is_fence_device || facts->is_remote_connection)
		return PCMK_REQUIRES_QUORUM;
	if (facts->has_unfencing)
		return PCMK_REQUIRES_UNFENCING;
	if (facts->fencing_enabled)
		return PCMK_REQUIRES_FENCING;
	return facts->ignores_quorum ? PCMK_REQUIRES_NOTHING : PCMK_REQUIRES_QUORUM;
}

/* Values */

/* So that sums and products of two such numbers are none that overflow. */
#define LARGEST ((int64_t)1 << 53)

bool value_same(const char *a, const char *b)
{
	return a != NULL && b != NULL && strcasecmp(a, b) == 0;
}

int8_t value_tri(const char *s)
{
	static const char *const words[][2] = {
		{ "true", "false" }, { "on", "off" }, { "yes", "no" }, { "y", "n" }, { "1", "0" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (value_same(s, words[i][0]))
			return TRI_TRUE;
		if (value_same(s, words[i][1]))
			return TRI_FALSE;
	}
	return TRI_UNKNOWN;
}

bool value_true(const char *s)
{
	return value_tri(s) == TRI_TRUE;
}

bool pacemaker_value_is_off(const char *s)
{
	return s != NULL && !value_true(s);
}

/* Reads digits, at most up to LARGEST. Returns where they end. */
static const char *digits(const char *s, int64_t *out)
{
	for (*out = 0; isdigit((unsigned char)*s); s++)
		*out = *out > LARGEST / 10 ? LARGEST : *out * 10 + (*s - '0');
	return s;
}

int64_t value_int(const char *s, int64_t other)
{
	if (s == NULL)
		return other;
	while (isspace((unsigned char)*s))
		s++;
	bool negative = *s == '-';
	if (*s == '-' || *s == '+')
		s++;
	int64_t number;
	if (digits(s, &number) == s)
		return other;
	return negative ? -number : number;
}

/* "P1DT2H" and also "P30S", which Pacemaker takes for "PT30S". */
static int64_t iso_ms(const char *s, int64_t other)
{
	static const struct {
		char letter;
		int64_t seconds;
	} units[] = {
		{ 'Y', 365 * 86400 }, { 'M', 30 * 86400 }, { 'W', 7 * 86400 }, { 'D', 86400 },
		{ 'T', 0 },           { 'H', 3600 },       { 'M', 60 },        { 'S', 1 },
	};
	int64_t sum = 0;
	size_t next = 0; /* units come in their order */
	bool any = false;
	while (*s != '\0') {
		int64_t number;
		const char *letter = digits(s, &number);
		while (next < ARRAY_SIZE(units) && units[next].letter != *letter)
			next++;
		if (next == ARRAY_SIZE(units) || (letter == s) != (*letter == 'T') ||
		    number * 1000 > LARGEST / (units[next].seconds + 1))
			return other;
		any = any || letter > s;
		sum += number * units[next++].seconds;
		s = letter + 1;
	}
	return any ? sum * 1000 : other;
}

int64_t value_ms(const char *s, int64_t other)
{
	if (s == NULL)
		return other;
	if (*s == 'P')
		return iso_ms(s + 1, other);
	int64_t number = value_int(s, -1);
	const char *unit = s + strspn(s, " \t\r\n\v\f");
	unit += strspn(unit, "0123456789.+-");
	unit += strspn(unit, " \t\r\n\v\f");
	if (number < 0)
		return other;
	if (strncasecmp(unit, "ms", 2) == 0)
		return number;
	if (strncasecmp(unit, "us", 2) == 0)
		return number / 1000;
	number = number > LARGEST / 3600000 ? LARGEST / 3600000 : number;
	switch (tolower((unsigned char)*unit)) {
	case '\0':
	case 's': return number * 1000;
	case 'm': return number * 60000;
	case 'h': return number * 3600000;
	default: return other;
	}
}

enum pcmk_role value_role(const char *s)
{
	static const struct {
		const char *word;
		enum pcmk_role role;
	} words[] = {
		{ "started", PCMK_ROLE_STARTED },       { "stopped", PCMK_ROLE_STOPPED },
		{ "promoted", PCMK_ROLE_PROMOTED },     { "master", PCMK_ROLE_PROMOTED },
		{ "unpromoted", PCMK_ROLE_UNPROMOTED }, { "slave", PCMK_ROLE_UNPROMOTED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (value_same(s, words[i].word))
			return words[i].role;
	}
	return PCMK_ROLE_UNKNOWN;
}

enum pcmk_role value_role_named(const char *s)
{
	if (s == NULL || value_same(s, "start"))
		return PCMK_ROLE_STARTED;
	return value_same(s, "promote") ? PCMK_ROLE_PROMOTED : value_role(s);
}

int32_t value_score(const char *s)
{
	if (value_same(s, "INFINITY") || value_same(s, "+INFINITY"))
		return PCMK_INFINITY;
	int64_t number = value_same(s, "-INFINITY") ? -PCMK_INFINITY : value_int(s, 0);
	return number > PCMK_INFINITY    ? PCMK_INFINITY
	       : number < -PCMK_INFINITY ? -PCMK_INFINITY
					 : (int32_t)number;
}

int32_t value_score_add(int32_t a, int32_t b)
{
	if (a <= -PCMK_INFINITY || b <= -PCMK_INFINITY)
		return -PCMK_INFINITY;
	if (a >= PCMK_INFINITY || b >= PCMK_INFINITY)
		return PCMK_INFINITY;
	int32_t sum = a + b;
	return sum > PCMK_INFINITY ? PCMK_INFINITY : sum < -PCMK_INFINITY ? -PCMK_INFINITY : sum;
}

/* Compares the numbers at two places and goes behind them. Of equal ones the shorter is first: "1" before "01". */
static int number_cmp(const char **a, const char **b)
{
	size_t len_a = strspn(*a, "0123456789");
	size_t len_b = strspn(*b, "0123456789");
	size_t zeros_a = strspn(*a, "0");
	size_t zeros_b = strspn(*b, "0");
	size_t real_a = len_a - zeros_a;
	size_t real_b = len_b - zeros_b;
	int order = real_a != real_b ? (real_a < real_b ? -1 : 1)
				     : memcmp(*a + zeros_a, *b + zeros_b, real_a);
	if (order == 0)
		order = (len_a > len_b) - (len_a < len_b);
	*a += len_a;
	*b += len_b;
	return order;
}

int value_name_cmp(const char *a, const char *b)
{
	while (*a != '\0' && *b != '\0') {
		int order;
		if (isdigit((unsigned char)*a) && isdigit((unsigned char)*b))
			order = number_cmp(&a, &b);
		else
			order = tolower((unsigned char)*a++) - tolower((unsigned char)*b++);
		if (order != 0)
			return order;
	}
	return (*a != '\0') - (*b != '\0');
}

const char *value_fold(const char *s, struct arena *arena)
{
	const char *capital = s;
	while (*capital != '\0' && !ascii_is_upper(*capital))
		capital++;
	if (*capital == '\0')
		return s;
	char *copy = arena_strdup(arena, s);
	for (char *c = copy + (capital - s); *c != '\0'; c++)
		*c = ascii_lower(*c);
	return copy;
}

/* "1.2.10" against "1.2.9", a number at a time. */
static int version_cmp(const char *a, const char *b)
{
	for (;;) {
		a += strcspn(a, "0123456789");
		b += strcspn(b, "0123456789");
		if (*a == '\0' || *b == '\0')
			return (*a != '\0') - (*b != '\0');
		int64_t x = value_int(a, 0);
		int64_t y = value_int(b, 0);
		if (x != y)
			return x < y ? -1 : 1;
		a += strspn(a, "0123456789");
		b += strspn(b, "0123456789");
	}
}

static int integers_cmp(const char *a, const char *b)
{
	int64_t x = value_int(a, INT64_MIN);
	int64_t y = value_int(b, INT64_MIN);
	if (x == INT64_MIN || y == INT64_MIN)
		return strcasecmp(a, b);
	return (x > y) - (x < y);
}

static int numbers_cmp(const char *a, const char *b)
{
	double x;
	double y;
	if (!num_double(a, &x) || !num_double(b, &y))
		return strcasecmp(a, b);
	return (x > y) - (x < y);
}

/* Compares two values by the type that the rule says, or that its operation suggests. */
static int values_cmp(const char *a, const char *b, const char *type, bool by_size)
{
	if (a == NULL || b == NULL)
		return (a != NULL) - (b != NULL);
	if (type == NULL && by_size)
		type = strchr(a, '.') != NULL || strchr(b, '.') != NULL ? "number" : "integer";
	if (value_same(type, "integer"))
		return integers_cmp(a, b);
	if (value_same(type, "number"))
		return numbers_cmp(a, b);
	if (value_same(type, "version"))
		return version_cmp(a, b);
	return strcasecmp(a, b);
}

bool pacemaker_expression_holds(const char *is, const char *operation, const char *wanted,
				const char *type)
{
	if (value_same(operation, "defined"))
		return is != NULL;
	if (value_same(operation, "not_defined"))
		return is == NULL;
	bool by_size = tolower((unsigned char)*operation) == 'l' ||
		       tolower((unsigned char)*operation) == 'g';
	int order = values_cmp(is, wanted, type, by_size);
	if (value_same(operation, "eq"))
		return order == 0;
	if (value_same(operation, "ne"))
		return order != 0;
	if (is == NULL || wanted == NULL)
		return false;
	return (value_same(operation, "lt") && order < 0) ||
	       (value_same(operation, "lte") && order <= 0) ||
	       (value_same(operation, "gt") && order > 0) ||
	       (value_same(operation, "gte") && order >= 0);
}
