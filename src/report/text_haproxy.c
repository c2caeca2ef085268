/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The traffic layer: a line for each service, below it those of its servers that are not up; of the
 * frontends those that do not simply work. Where several HAProxies have the same to say of a service, it
 * is said once. */

#include <inttypes.h>
#include <string.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "model/roles.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/words.h"
#include "report/text_sections.h"
#include "report/text_table.h"

/* Lines of services before those that are well are only counted. */
#define SERVICES_WHOLE 60
#define SERVICES_WRONG 100
#define SERVERS_WRONG  20

/* Comparing each service with each is quick for these. */
#define SERVICES_COMPARED 1000

enum service_column {
	COLUMN_NAME = 0,
	COLUMN_STATUS,
	COLUMN_SERVERS,
	COLUMN_SESSIONS,
	COLUMN_QUEUE,
	COLUMN_NODES,
	COLUMN_BY,
	COLUMN_COUNT
};

static const char *const column_names[COLUMN_COUNT] = {
	[COLUMN_NAME] = "name",         [COLUMN_STATUS] = "status", [COLUMN_SERVERS] = "servers",
	[COLUMN_SESSIONS] = "sessions", [COLUMN_QUEUE] = "queue",   [COLUMN_NODES] = "nodes",
	[COLUMN_BY] = "instance",
};

struct traffic {
	struct sheet *sheet; /* NULL: only measure */
	const struct world_cluster *wc;
	int64_t now_ms;
	struct table table;
	struct column columns[COLUMN_COUNT];
	struct column_content content[COLUMN_COUNT];
	int shown[COLUMN_COUNT];
	bool wrong_only;
	bool queues; /* something waits */
	size_t rows;
	struct mark_counts hidden; /* services */
	struct mark_counts servers; /* servers of those that are shown */
};

static const struct hap_row *backend_row(const struct cluster *cluster,
					 const struct cluster_service *service)
{
	return cluster->proxies[service->backend_row].row;
}

/* Whether two instances say the same of a service and of each of its servers. */
static bool is_same(const struct cluster *cluster, const struct cluster_service *a,
		    const struct cluster_service *b)
{
	if (a->servers_total != b->servers_total ||
	    !same_or_none(backend_row(cluster, a)->status, backend_row(cluster, b)->status))
		return false;
	for (size_t i = 0; i < a->servers_total; i++) {
		const struct hap_row *s = cluster->proxies[a->first_server + i].row;
		const struct hap_row *t = cluster->proxies[b->first_server + i].row;
		if (s->state != t->state || !same_or_none(s->name, t->name))
			return false;
	}
	return true;
}

static bool has_several_instances(const struct cluster *cluster)
{
	size_t count = cluster->service_count;
	return count > 1 &&
	       !same_or_none(cluster->services[0].instance, cluster->services[count - 1].instance);
}

/* How many instances have this service, or 0 where they do not all say the same of it. `first` is the
 * index of its first one. */
static size_t agreeing(const struct cluster *cluster, size_t index, size_t *first)
{
	size_t count = 0;
	bool same = true;
	*first = index;
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *other = &cluster->services[i];
		if (strcmp(other->backend, cluster->services[index].backend) != 0)
			continue;
		if (count++ == 0)
			*first = i;
		same = same && is_same(cluster, other, &cluster->services[index]);
	}
	return same ? count : 0;
}

/* The sum of a number over the instances that agree. */
static int64_t sum_of(const struct cluster *cluster, const char *backend, enum hap_number number)
{
	int64_t sum = -1;
	for (size_t i = 0; i < cluster->service_count; i++) {
		if (strcmp(cluster->services[i].backend, backend) != 0)
			continue;
		int64_t n = backend_row(cluster, &cluster->services[i])->numbers[number];
		if (n >= 0)
			sum = sum < 0 ? n : sum + n;
	}
	return sum;
}

/* The field of a column; for a service that stands for several, the sums and their number. */
static struct field cell(const struct traffic *t, size_t index, int column, size_t instances,
			 char *scratch)
{
	const struct cluster *cluster = t->wc->cluster;
	const char *backend = cluster->services[index].backend;
	if (instances > 1 && column == COLUMN_SESSIONS)
		return cell_count(sum_of(cluster, backend, HAP_SCUR));
	if (instances > 1 && column == COLUMN_QUEUE)
		return cell_count(sum_of(cluster, backend, HAP_QCUR));
	if (instances > 1 && column == COLUMN_BY) {
		snprintf(scratch, SCRATCH_SIZE, "all %zu", instances);
		return cell_text(scratch);
	}
	return t->columns[column].get(t->wc, index, t->now_ms, scratch);
}

static void put_service(struct traffic *t, size_t index, size_t instances)
{
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	const struct cluster *cluster = t->wc->cluster;
	t->queues = t->queues || sum_of(cluster, cluster->services[index].backend, HAP_QCUR) > 0;
	if (t->sheet != NULL) {
		sheet_to(t->sheet, TEXT_MARGIN);
		sheet_mark(t->sheet, t->table.mark(t->wc, index));
	}
	for (int i = 0; i < COLUMN_COUNT; i++) {
		struct field field = cell(t, index, i, instances, scratch);
		const char *text = field.type == FIELD_NONE ? "" : field_text(&field, buffer);
		if (t->sheet == NULL) {
			column_measure(&t->columns[i], 0, text, &t->content[i]);
			continue;
		}
		/* The names of nodes are told whole, as somebody may copy them. */
		text_cell(t->sheet, text, t->shown[i],
			  i == COLUMN_NODES ? ALIGN_LEFT : t->columns[i].align);
	}
	if (t->sheet != NULL)
		sheet_end(t->sheet);
}

/* "ctl3 DOWN on node ctl3 for 3 min 20 s: L4CON Connection refused" */
static void put_server(struct traffic *t, const struct cluster_proxy *proxy)
{
	const struct hap_row *r = proxy->row;
	char words[SCRATCH_SIZE];
	struct bytes text = { 0 };
	bytes_printf(&text, "%s %s", r->name, text_or(r->status, "in an unknown state"));
	if (proxy->node != CLUSTER_NONE &&
	    strcmp(t->wc->cluster->nodes[proxy->node].name, r->name) != 0)
		bytes_printf(&text, " on %s", t->wc->cluster->nodes[proxy->node].name);
	int64_t span_ms = clock_span_ms(r->numbers[HAP_LASTCHG]);
	if (span_ms > 0)
		bytes_printf(&text, " for %s", CLOCK_DURATION(span_ms));
	if (proxy_check_words(r, words, sizeof(words))[0] != '\0')
		bytes_printf(&text, ": %s", words);
	sheet_to(t->sheet, TEXT_INDENT);
	sheet_mark(t->sheet, proxy->mark);
	sheet_line(t->sheet, TEXT_INDENT + 2, "%s", text.data);
	bytes_done(&text);
}

/* The servers of a service that are not up. */
static void put_servers(struct traffic *t, const struct cluster_service *service)
{
	size_t printed = 0;
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct cluster_proxy *proxy =
			&t->wc->cluster->proxies[service->first_server + i];
		enum mark mark = proxy->mark;
		if (mark == MARK_OK || roles_is_standby(t->wc->cluster, proxy))
			continue;
		if (printed++ < SERVERS_WRONG)
			put_server(t, proxy);
		else
			t->servers.of[mark]++;
	}
}

/* Prints or measures the services of one mark, or of all for MARK_COUNT. */
static void walk_mark(struct traffic *t, enum mark only)
{
	const struct cluster *cluster = t->wc->cluster;
	for (size_t i = 0; i < cluster->service_count; i++) {
		enum mark mark = t->table.mark(t->wc, i);
		if (only != MARK_COUNT && mark != only)
			continue;
		size_t first = i;
		size_t instances = cluster->service_count <= SERVICES_COMPARED
					   ? agreeing(cluster, i, &first)
					   : 1;
		if (instances > 1 && first != i)
			continue;
		bool full = t->rows >= (t->wrong_only ? SERVICES_WRONG : SERVICES_WHOLE + 1);
		if (full || (t->wrong_only && !mark_is_wrong(mark))) {
			t->hidden.of[mark]++;
			continue;
		}
		t->rows++;
		put_service(t, i, instances);
		if (t->sheet != NULL)
			put_servers(t, &cluster->services[i]);
	}
}

/* Of very many the gravest come first. */
static void walk(struct traffic *t)
{
	t->rows = 0;
	t->hidden = (struct mark_counts){ 0 };
	if (!t->wrong_only) {
		walk_mark(t, MARK_COUNT);
		return;
	}
	for (int mark = MARK_COUNT - 1; mark >= 0; mark--)
		walk_mark(t, (enum mark)mark);
}

static void put_frontend(struct sheet *sheet, const struct cluster_proxy *proxy, enum mark mark)
{
	const struct hap_row *r = proxy->row;
	struct bytes text = { 0 };
	bytes_printf(&text, "frontend %s %s on %s", r->proxy,
		     text_or(r->status, "in an unknown state"), proxy->instance);
	if (r->numbers[HAP_SCUR] >= 0)
		bytes_printf(&text, ": %" PRId64 " sessions", r->numbers[HAP_SCUR]);
	if (r->numbers[HAP_SCUR] >= 0 && r->numbers[HAP_SLIM] >= 0)
		bytes_printf(&text, " (limit %" PRId64 ")", r->numbers[HAP_SLIM]);
	sheet_to(sheet, TEXT_MARGIN);
	sheet_mark(sheet, mark);
	sheet_wrap(sheet, TEXT_INDENT + 2, text.data);
	sheet_end(sheet);
	bytes_done(&text);
}

/* Frontends that are not open, or near their limit of sessions. */
static void put_frontends(struct sheet *sheet, const struct cluster *cluster)
{
	struct mark_counts hidden = { 0 };
	size_t printed = 0;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *r = cluster->proxies[i].row;
		int64_t limit = r->numbers[HAP_SLIM];
		enum mark mark = hap_mark(r);
		if (r->type != HAP_FRONTEND)
			continue;
		if (mark == MARK_OK && limit > 0 && r->numbers[HAP_SCUR] >= limit - limit / 5)
			mark = MARK_WARNING;
		if (mark == MARK_OK)
			continue;
		if (printed++ >= SERVERS_WRONG) {
			hidden.of[mark]++;
			continue;
		}
		put_frontend(sheet, &cluster->proxies[i], mark);
	}
	text_not_shown(sheet, &hidden, "Frontends");
}

void text_haproxy(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms)
{
	if (wc->cluster == NULL || wc->cluster->counts.haproxy.servers < 0)
		return;
	struct traffic t = { .wc = wc, .now_ms = now_ms, .table = services_table };
	for (int i = 0; i < COLUMN_COUNT; i++)
		t.columns[i] = *table_column(&services_table, column_names[i]);
	t.table.columns = t.columns;
	t.table.column_count = COLUMN_COUNT;
	sheet_heading(sheet, "HAProxy");
	put_frontends(sheet, wc->cluster);
	walk(&t);
	if (t.rows > SERVICES_WHOLE) {
		t.wrong_only = true;
		memset(t.content, 0, sizeof(t.content));
		walk(&t);
	}
	if (!has_several_instances(wc->cluster))
		t.content[COLUMN_BY].whole = 0;
	if (!t.queues)
		t.content[COLUMN_QUEUE].whole = 0;
	table_fit(&t.table, SHEET_WIDTH - TEXT_INDENT, t.content, t.shown);
	t.sheet = sheet;
	if (t.rows > 0)
		text_titles(sheet, &t.table, t.shown);
	walk(&t);
	text_not_shown(sheet, &t.servers, "Servers");
	text_not_shown(sheet, &t.hidden, "Backends");
}
