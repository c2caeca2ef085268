/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems in haproxy.cfg: timeouts, addresses that a node does not have, files that differ. */

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"
#include "diagnosis/review/haproxy_walk.h"
#include "diagnosis/review/list.h"
#include "model/profile_names.h"

/* The timeouts whose absence HAProxy warns of when it starts, or NULL. */
static const char *haproxy_conf_missing_timeouts(struct review *review,
						 const struct haproxy_proxy *proxy)
{
	const struct haproxy_line *const *set = proxy->settings;
	const bool serves = (proxy->kind & HAPROXY_BACKEND) != 0 && proxy->server_count > 0;
	const char *names[3];
	size_t count = 0;
	if ((proxy->kind & HAPROXY_FRONTEND) != 0 && set[HAPROXY_TIMEOUT_CLIENT] == NULL)
		names[count++] = "client";
	if (serves && set[HAPROXY_TIMEOUT_CONNECT] == NULL)
		names[count++] = "connect";
	/* With a tunnel timeout, a TCP proxy needs no server timeout. */
	if (serves && set[HAPROXY_TIMEOUT_SERVER] == NULL &&
	    (proxy->is_http || set[HAPROXY_TIMEOUT_TUNNEL] == NULL))
		names[count++] = "server";
	return count > 0 ? review_names(review, names, count) : NULL;
}

static void haproxy_conf_judge_timeouts(struct haproxy_walk *walk,
					const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	const char *names = haproxy_conf_missing_timeouts(review, proxy);
	if (names == NULL || haproxy_model_is_fragment(walk->model))
		return;
	const struct haproxy_risk risk = {
		.subject = proxy->name,
		.key = haproxy_walk_title(review, proxy),
		.text = review_text(review, "%s has no timeout %s",
				    haproxy_walk_title(review, proxy), names),
		.line = proxy->section.head,
		.evidence = "not set in this section or its defaults",
		.remedy = "add timeout client, connect and server to the defaults section, then "
			  "reload HAProxy",
	};
	haproxy_walk_report(walk, &risk);
}

void check_timeout_missing(struct review *review)
{
	haproxy_walk_all(review, haproxy_conf_judge_timeouts);
}

/* Below its limit, a number was probably meant as seconds. The timeouts of the queue and of
 * keep-alive are missing: they can be that short on purpose. */
static const struct {
	enum haproxy_setting setting;
	enum haproxy_kind side;
	const char *name;
	int64_t limit_ms;
} short_timeouts[] = {
	{ HAPROXY_TIMEOUT_CLIENT, HAPROXY_FRONTEND, "client", 1000 },
	{ HAPROXY_TIMEOUT_HTTP_REQUEST, HAPROXY_FRONTEND, "http-request", 100 },
	{ HAPROXY_TIMEOUT_CONNECT, HAPROXY_BACKEND, "connect", 50 },
	{ HAPROXY_TIMEOUT_SERVER, HAPROXY_BACKEND, "server", 1000 },
	{ HAPROXY_TIMEOUT_TUNNEL, HAPROXY_BACKEND, "tunnel", 1000 },
	{ HAPROXY_TIMEOUT_CHECK, HAPROXY_BACKEND, "check", 50 },
};

static void haproxy_conf_judge_units(struct haproxy_walk *walk, const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	for (size_t i = 0; i < ARRAY_SIZE(short_timeouts); i++) {
		const struct haproxy_line *line = proxy->settings[short_timeouts[i].setting];
		const char *value = haproxy_model_value(proxy, short_timeouts[i].setting);
		const char *name = short_timeouts[i].name;
		int64_t ms;
		if (line == NULL || line->unknown != 0 ||
		    (proxy->kind & short_timeouts[i].side) == 0 ||
		    (short_timeouts[i].side == HAPROXY_BACKEND && proxy->server_count == 0) ||
		    !num_i64(value, 1, short_timeouts[i].limit_ms - 1, &ms))
			continue;
		const struct haproxy_risk risk = {
			.subject = review_text(review, "%s/%s", proxy->name, name),
			.key = haproxy_walk_location(walk, line),
			.text = review_text(review, "timeout %s is only %sms in %s", name, value,
					    haproxy_walk_title(review, proxy)),
			.line = line,
			.evidence = "a number without a unit means milliseconds",
			.remedy = review_text(review, "add the unit, as in: timeout %s %ss", name,
					      value),
		};
		haproxy_walk_report(walk, &risk);
	}
}

void haproxy_conf_check_units(struct review *review)
{
	haproxy_walk_all(review, haproxy_conf_judge_units);
}

/* Whether HAProxy also runs where its address may be missing: started by the system, or as a clone. */
static bool haproxy_conf_runs_everywhere(const struct review *review, const struct machine *machine)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (r->kind == CIB_PRIMITIVE && profile_names_has_haproxy(r->type))
			return review_find_clone(review, r) != NULL;
	}
	return text_is_among(machine->units, machine->unit_count, "haproxy");
}

/* The virtual address that a proxy listens on, or NULL. */
static const struct cluster_vip *haproxy_conf_find_vip(const struct cluster *cluster,
						       const struct haproxy_bind *bind)
{
	const char *address =
		text_has_prefix(bind->address, "ipv4@") ? bind->address + 5 : bind->address;
	size_t len = strcspn(address, ":");
	for (size_t i = 0; len > 0 && !bind->is_transparent && i < cluster->vip_count; i++) {
		const char *vip = cluster->vips[i].address;
		if (vip != NULL && slice_is((struct slice){ address, len }, vip))
			return &cluster->vips[i];
	}
	return NULL;
}

void check_bind_without_address(struct review *review)
{
	size_t count;
	struct map reported = { 0 };
	const struct machine **machines = review_machines(review, MACHINE_HAPROXY, &count);
	for (size_t i = 0; i < count; i++) {
		const struct haproxy_model *model = machines[i]->haproxy;
		if (machines[i]->binds_foreign != TRI_FALSE ||
		    !haproxy_conf_runs_everywhere(review, machines[i]))
			continue;
		for (size_t p = 0; p < model->proxy_count; p++) {
			for (size_t b = 0; b < model->proxies[p].bind_count; b++) {
				const struct cluster_vip *vip = haproxy_conf_find_vip(
					review->cluster, &model->proxies[p].binds[b]);
				if (vip == NULL || !map_add(&reported, vip->address, i))
					continue;
				struct finding *finding = review_add(
					review, vip->id,
					"HAProxy cannot start on a node that does not hold VIP %s",
					vip->address);
				finding->evidence =
					review_text(review,
						    "haproxy.cfg on %s: %s binds to it; "
						    "net.ipv4.ip_nonlocal_bind is 0",
						    review_machine_name(machines[i]),
						    haproxy_walk_title(review, &model->proxies[p]));
				finding->remedy = "on all nodes, set net.ipv4.ip_nonlocal_bind=1 "
						  "in /etc/sysctl.d, then run: sysctl --system";
			}
		}
	}
	map_done(&reported);
}

/* Removes the name of the line's machine from it. */
static const char *haproxy_conf_without_name(struct review *review, const char *line,
					     const char *name)
{
	struct bytes text = { 0 };
	const char *at = name == NULL || *name == '\0' ? NULL : strstr(line, name);
	if (at == NULL)
		return line;
	for (; at != NULL; at = strstr(line, name)) {
		bytes_append(&text, line, (size_t)(at - line));
		line = at + strlen(name);
	}
	bytes_append_string(&text, line);
	return arena_take(review->arena, &text);
}

static int haproxy_conf_by_line(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

struct lines {
	const char **items;
	size_t count;
};

static struct lines haproxy_conf_sort_lines(struct review *review, const char *const *items,
					    size_t count, const char *name)
{
	struct lines lines = { arena_array(review->arena, count, sizeof(const char *)), 0 };
	for (size_t i = 0; i < count; i++) {
		/* These lines may differ from node to node. */
		if (!text_has_prefix_of("bind |description |log |id ", items[i]))
			lines.items[lines.count++] =
				haproxy_conf_without_name(review, items[i], name);
	}
	if (lines.count > 1)
		qsort(lines.items, lines.count, sizeof(const char *), haproxy_conf_by_line);
	return lines;
}

/* Removes the lines that two sorted lists have in common. */
static void haproxy_conf_drop_common(struct lines *a, struct lines *b)
{
	size_t i = 0;
	size_t k = 0;
	struct lines only_a = { a->items, 0 };
	struct lines only_b = { b->items, 0 };
	while (i < a->count || k < b->count) {
		int order = i == a->count   ? 1
			    : k == b->count ? -1
					    : strcmp(a->items[i], b->items[k]);
		if (order < 0)
			only_a.items[only_a.count++] = a->items[i];
		if (order > 0)
			only_b.items[only_b.count++] = b->items[k];
		i += order <= 0;
		k += order >= 0;
	}
	*a = only_a;
	*b = only_b;
}

/* A line that only one of two proxies has, or NULL; sets `*owner` to its side. Each may contain the name of its machine. */
static const char *haproxy_conf_find_difference(struct review *review,
						const struct haproxy_proxy *const sides[2],
						const struct machine *const machines[2],
						size_t *owner)
{
	struct lines lines[2] = { { NULL, 0 }, { NULL, 0 } };
	for (int n = 0; n < 2; n++) {
		const struct haproxy_section *section = &sides[n]->section;
		const char **texts =
			arena_array(review->arena, section->line_count, sizeof(*texts));
		for (size_t i = 0; i < section->line_count; i++)
			texts[i] = section->lines[i].text;
		lines[n] = haproxy_conf_sort_lines(review, texts, section->line_count, NULL);
	}
	haproxy_conf_drop_common(&lines[0], &lines[1]);
	for (int n = 0; n < 2; n++)
		lines[n] = haproxy_conf_sort_lines(review, lines[n].items, lines[n].count,
						   machines[n]->name);
	haproxy_conf_drop_common(&lines[0], &lines[1]);
	*owner = lines[0].count > 0 ? 0 : 1;
	return lines[*owner].count > 0 ? lines[*owner].items[0] : NULL;
}

/* The first two words of a line: the rest may be a password. */
static const char *haproxy_conf_first_words(struct review *review, const char *line)
{
	size_t len = strcspn(line, " ");
	len += line[len] == ' ' ? 1 + strcspn(line + len + 1, " ") : 0;
	return review_text(review, "%.*s", (int)MIN(len, 100), line);
}

struct comparison {
	const struct machine *machines[2];
	const char *first; /* title of the first section that differs, or NULL */
	const char *evidence;
	size_t count;
	size_t common; /* proxies that both have */
};

static void haproxy_conf_note_difference(struct comparison *c, const char *what,
					 const char *evidence)
{
	if (c->count++ > 0)
		return;
	c->first = what;
	c->evidence = evidence;
}

/* Compares the proxies of one machine with those of the other. `back`: only finds proxies that the other one lacks. */
static void haproxy_conf_compare_proxies(struct review *review, struct comparison *c, int from,
					 bool back)
{
	const struct machine *machine = c->machines[from];
	const struct machine *other = c->machines[1 - from];
	struct map titles = { 0 };
	for (size_t i = 0; i < other->haproxy->proxy_count; i++)
		map_add(&titles, haproxy_walk_title(review, &other->haproxy->proxies[i]), i);
	for (size_t i = 0; i < machine->haproxy->proxy_count; i++) {
		const struct haproxy_proxy *proxy = &machine->haproxy->proxies[i];
		const char *title = haproxy_walk_title(review, proxy);
		size_t at = map_get(&titles, title);
		if (at == MAP_NONE) {
			haproxy_conf_note_difference(
				c, title,
				review_text(review, back ? "only %s has it" : "%s lacks it",
					    review_machine_name(c->machines[1])));
			continue;
		}
		c->common += proxy->kind != HAPROXY_DEFAULTS;
		size_t owner;
		const struct haproxy_proxy *const sides[] = { proxy, &other->haproxy->proxies[at] };
		const char *line =
			back || map_get(&review->uneven, proxy->name) != MAP_NONE
				? NULL
				: haproxy_conf_find_difference(review, sides, c->machines, &owner);
		if (line != NULL)
			haproxy_conf_note_difference(
				c, title,
				review_text(review,
					    owner == 1 ? "only %s has this line: %s …"
						       : "%s lacks this line: %s …",
					    review_machine_name(c->machines[1]),
					    haproxy_conf_first_words(review, line)));
	}
	map_done(&titles);
}

static struct comparison haproxy_conf_compare(struct review *review, const struct machine *usual,
					      const struct machine *other)
{
	struct comparison c = { .machines = { usual, other } };
	haproxy_conf_compare_proxies(review, &c, 0, false);
	haproxy_conf_compare_proxies(review, &c, 1, true);
	return c;
}

/* A machine whose file most others share, if there is one: the Boyer-Moore majority vote. */
static size_t haproxy_conf_find_usual(struct review *review, const struct machine **machines,
				      size_t count)
{
	size_t usual = 0;
	for (size_t i = 1, lead = 1; i < count; i++) {
		if (lead == 0)
			usual = i;
		if (haproxy_conf_compare(review, machines[usual], machines[i]).count == 0)
			lead++;
		else if (lead > 0)
			lead--;
	}
	return usual;
}

void check_haproxy_conf_differs(struct review *review)
{
	size_t count;
	const struct machine **machines = review_machines(review, MACHINE_HAPROXY, &count);
	const size_t usual = haproxy_conf_find_usual(review, machines, count);
	for (size_t i = 0; i < count; i++) {
		const struct comparison c =
			haproxy_conf_compare(review, machines[usual], machines[i]);
		/* Balancers without a common proxy have different tasks. */
		if (i == usual || c.count == 0 || c.common == 0)
			continue;
		const char *name = review_machine_name(machines[i]);
		struct finding *finding =
			review_add(review, name, "haproxy.cfg differs between %s and %s", name,
				   review_machine_name(machines[usual]));
		finding->evidence = review_text(
			review, "haproxy.cfg, %s: %s%s", c.first, c.evidence,
			c.count == 1 ? ""
				     : review_text(review, "; %zu more section%s", c.count - 1,
						   c.count == 2 ? " differs" : "s differ"));
		finding->remedy =
			"copy the correct haproxy.cfg to all load balancers, then reload them";
	}
}
