/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows a backend or server that several HAProxy instances have as a single table row. */

#include "report/tables/copies.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "model/network/old_sessions.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/words.h"

static int copies_compare_row(const void *row, const void *service)
{
	const size_t wanted = *(const size_t *)row;
	const size_t own = ((const struct cluster_service *)service)->backend_row;
	return (wanted > own) - (wanted < own);
}

const struct cluster_service *copies_service(const struct cluster *cluster,
					     const struct cluster_proxy *backend)
{
	const size_t row = (size_t)(backend - cluster->proxies);
	return bsearch(&row, cluster->services, cluster->service_count, sizeof(*cluster->services),
		       copies_compare_row);
}

bool copies_is_single(const struct cluster *cluster, const struct merged_row *row)
{
	return cluster->merged.copies[row->first].next == MERGED_NONE;
}

static size_t copies_count_in_use(const struct cluster_service *backend)
{
	return backend->servers_up + backend->servers_no_check;
}

static bool copies_is_better_shown(const struct world_cluster *wc, const struct cluster_service *a,
				   const struct cluster_service *b)
{
	const struct cluster *c = wc->cluster;
	const struct path *path = world_path(wc);
	const int worse = (int)service_mark(wc, a) - (int)service_mark(wc, b);
	if (worse != 0)
		return worse > 0;
	if (copies_count_in_use(a) != copies_count_in_use(b))
		return copies_count_in_use(a) < copies_count_in_use(b);
	const bool is_routed = path_backend(path, (size_t)(a - c->services)) != PATH_NONE;
	if (is_routed != (path_backend(path, (size_t)(b - c->services)) != PATH_NONE))
		return is_routed;
	/* The rate would change the choice from poll to poll. */
	return c->proxies[a->backend_row].row->numbers[HAP_STOT] >
	       c->proxies[b->backend_row].row->numbers[HAP_STOT];
}

const struct cluster_proxy *copies_shown(const struct world_cluster *wc,
					 const struct merged_row *row)
{
	const struct cluster *c = wc->cluster;
	if (row != &c->merged.rows[row->backend] || copies_is_single(c, row))
		return &c->proxies[row->worst];
	const struct cluster_service *shown = NULL;
	MERGED_FOREACH_COPY (copy, c, row) {
		const struct cluster_service *service = copies_service(c, copy);
		if (service != NULL &&
		    (shown == NULL || copies_is_better_shown(wc, service, shown)))
			shown = service;
	}
	return &c->proxies[shown == NULL ? row->worst : shown->backend_row];
}

static bool copies_agree(const struct cluster *c, const struct cluster_proxy *a,
			 const struct cluster_proxy *b)
{
	if (a->row->type == HAP_SERVER)
		return a->row->state == b->row->state;
	const struct cluster_service *x = copies_service(c, a);
	const struct cluster_service *y = copies_service(c, b);
	return x != NULL && y != NULL && a->row->state == b->row->state &&
	       x->servers_total == y->servers_total &&
	       copies_count_in_use(x) == copies_count_in_use(y);
}

struct field copies_dissent(const struct world_cluster *wc, const struct merged_row *row,
			    char *scratch)
{
	const struct cluster *c = wc->cluster;
	const struct cluster_proxy *shown = copies_shown(wc, row);
	const char *dissenter = NULL;
	size_t all = 0;
	size_t alike = 0;
	if (copies_is_single(c, row))
		return c->instance_count > 1 ? cell_text(shown->instance) : cell_none();
	MERGED_FOREACH_COPY (copy, c, row) {
		all++;
		if (copies_agree(c, copy, shown))
			alike++;
		else
			dissenter = copy->instance;
	}
	if (alike == all)
		return cell_none();
	if (alike == 1)
		snprintf(scratch, SCRATCH_SIZE, "only %s", shown->instance);
	else if (alike + 1 == all)
		snprintf(scratch, SCRATCH_SIZE, "all but %s", dissenter);
	else
		snprintf(scratch, SCRATCH_SIZE, "%zu of %zu", alike, all);
	return cell_text_as(scratch, SEVERITY_WARNING);
}

struct request_rates copies_rates(const struct world_cluster *wc, const struct merged_row *backend)
{
	struct request_rates sum = { .span_ms = -1 };
	int64_t most_lost = 0;
	double usually_lost = 0;
	MERGED_FOREACH_COPY (copy, wc->cluster, backend) {
		const struct served_proxy served = history_served_proxy(
			wc->history, wc->cluster, (size_t)(copy - wc->cluster->proxies));
		const struct request_rates own = request_rates(&served);
		const int64_t lost = own.refused + own.failed + own.cut;
		sum.span_ms = MAX(sum.span_ms, own.span_ms);
		sum.level = own.level;
		sum.all += own.all;
		sum.refused += own.refused;
		sum.failed += own.failed;
		sum.cut += own.cut;
		usually_lost += (double)own.usual * (double)own.all;
		if (lost > most_lost) {
			most_lost = lost;
			sum.why = own.why;
		}
	}
	if (sum.all > 0)
		sum.usual = (int64_t)(usually_lost / (double)sum.all + 0.5);
	return sum;
}

int32_t copies_old_sessions(const struct cluster *cluster, const struct merged_row *row)
{
	int64_t sum = 0;
	MERGED_FOREACH_COPY (copy, cluster, row) {
		const int32_t own = old_sessions_to_show(cluster, copy);
		if (own < 0)
			return own;
		sum += own;
	}
	return (int32_t)MIN(sum, INT32_MAX);
}

static void copies_own_subject(const struct world_cluster *wc, const struct cluster_proxy *copy,
			       struct subject *out)
{
	const struct cluster *c = wc->cluster;
	if (copy->row->type == HAP_SERVER)
		proxies_subject(copy, out);
	else
		table_subject(&services_table, wc, (size_t)(copies_service(c, copy) - c->services),
			      out);
}

void copies_subject(const struct world_cluster *wc, const struct merged_row *row,
		    struct subject *out)
{
	copies_own_subject(wc, copies_shown(wc, row), out);
	out->is_merged = !copies_is_single(wc->cluster, row);
}

const struct merged_row *copies_find(const struct world_cluster *wc, const struct subject *subject)
{
	if (!subject->is_merged)
		return NULL;
	const bool is_backend = subject->kind == SUBJECT_SERVICE;
	const struct table *table = is_backend ? &services_table : &proxies_table;
	const size_t row = table_find_subject(table, wc, subject);
	if (row == table->count(wc))
		return NULL;
	return merged_row_of(wc->cluster, is_backend ? wc->cluster->services[row].backend_row
						     : proxies_row_index(wc, row));
}

void copies_expand(const struct world_cluster *wc, const struct subject *subject, struct vec *out)
{
	const struct merged_row *row = copies_find(wc, subject);
	if (row == NULL) {
		VEC_PUSH(out, struct subject, *subject);
		return;
	}
	MERGED_FOREACH_COPY (copy, wc->cluster, row)
		copies_own_subject(wc, copy, vec_add(out, sizeof(struct subject)));
}
