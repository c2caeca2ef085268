/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rows of HAProxy: frontends, listeners, servers and backends, in the order of each instance, but with
 * a backend before its servers, so that these are its children. */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "diagnosis/changes/history.h"
#include "model/network/old_sessions.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/words.h"

static size_t count(const struct world_cluster *wc)
{
	return wc->cluster == NULL ? 0 : wc->cluster->proxy_count;
}

/* The last service whose servers begin at or before this proxy, or NULL; services are in the order of
 * the proxies. */
static const struct cluster_service *service_before(const struct cluster *cluster, size_t proxy)
{
	size_t low = 0;
	size_t high = cluster->service_count;
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (cluster->services[middle].first_server <= proxy)
			low = middle + 1;
		else
			high = middle;
	}
	return low == 0 ? NULL : &cluster->services[low - 1];
}

size_t proxies_row_index(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	const struct cluster_service *service = service_before(wc->cluster, row);
	if (service == NULL)
		return row;
	/* HAProxy writes a backend's row directly behind those of its servers. */
	size_t end = service->first_server + service->servers_total;
	if (service->backend_row != end || row > end)
		return row;
	return row == service->first_server ? end : row - 1;
}

const struct cluster_service *proxies_row_service(const struct world_cluster *wc, size_t row)
{
	const struct cluster_service *service = service_before(wc->cluster, row);
	return service != NULL && service->backend_row == proxies_row_index(wc, row) ? service
										     : NULL;
}

static const struct cluster_proxy *proxy_at(const struct world_cluster *wc, size_t row)
{
	return &wc->cluster->proxies[proxies_row_index(wc, row)];
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct cluster_proxy *proxy = proxy_at(wc, row);
	/* The same names may be a frontend's and a backend's: the type belongs to the key. */
	snprintf(scratch, SCRATCH_SIZE, "%s %s %s/%s", hap_type_name(proxy->row->type),
		 proxy->instance, proxy->row->proxy, proxy->row->name);
	return scratch;
}

/* As problems, events and commands have it: "nova_api/ctl2". */
static const char *full_name(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct hap_row *r = proxy_at(wc, row)->row;
	snprintf(scratch, SCRATCH_SIZE, "%s/%s", r->proxy, r->name);
	return scratch;
}

static int depth(const struct world_cluster *wc, size_t row)
{
	enum hap_type type = proxy_at(wc, row)->row->type;
	return type == HAP_SERVER || type == HAP_LISTENER ? 1 : 0;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct cluster_service *service = proxies_row_service(wc, row);
	return service != NULL ? service_mark(wc, service) : proxy_at(wc, row)->mark;
}

/* A server's or listener's own name: its proxy stands above it. */
CELL(get_name)
{
	const struct hap_row *r = proxy_at(wc, row)->row;
	bool is_proxy = r->type == HAP_FRONTEND || r->type == HAP_BACKEND;
	return cell_text(is_proxy ? r->proxy : r->name);
}

CELL_IS(get_type, cell_text(hap_type_name(proxy_at(wc, row)->row->type)))

/* A backend has the word of its service. Scripts and filters keep HAProxy's own. */
CELL(proxies_status)
{
	const struct cluster_proxy *proxy = proxy_at(wc, row);
	const struct cluster_service *service = proxies_row_service(wc, row);
	const char *own = proxy_status_words(proxy->row, scratch);
	const char *word = service == NULL ? proxy->row->status : service_word(wc, service);
	if (word == proxy->row->status)
		return cell_text_as(own, mark_severity(proxy->mark));
	struct field field = words_service_is_unchecked(wc, service)
				     ? cell_text(word)
				     : cell_text_as(word, mark_severity(mark(wc, row)));
	field.plain = own;
	return field;
}

/* Of a server that is out of use first why, as far as that is told; of one that is down first what the check said. */
CELL(get_check)
{
	const struct cluster_proxy *proxy = proxy_at(wc, row);
	bool down = proxy->row->state == HAP_STATE_DOWN;
	char reason[SERVER_REASON_SIZE];
	char check[SCRATCH_SIZE];
	server_reason(proxy->row, proxy->state, reason);
	proxy_check_words(proxy->row, check, sizeof(check));
	const char *second = down ? reason : check;
	scratch[0] = '\0';
	cell_append(scratch, SCRATCH_SIZE, "", down ? check : reason);
	cell_append(scratch, SCRATCH_SIZE, second[0] == '\0' ? "" : "; ", second);
	return cell_text(scratch);
}

CELL(get_node)
{
	const struct cluster_proxy *proxy = proxy_at(wc, row);
	const char *name = cluster_node_name(wc->cluster, proxy->node);
	/* A server that is called after its node has said it. */
	return name == NULL || strcmp(name, proxy->row->name) == 0 ? cell_none() : cell_text(name);
}

CELL_IS(get_address, cell_text(proxy_at(wc, row)->row->texts[HAP_ADDR]))
CELL_IS(get_instance, cell_text(proxy_at(wc, row)->instance))

/* How long it is in this state. */
CELL(get_since)
{
	int64_t span_ms = clock_span_ms(proxy_at(wc, row)->row->numbers[HAP_LASTCHG]);
	return span_ms < 0 ? cell_none() : cell_number(FIELD_DURATION, span_ms);
}

/* Leaves a cell empty if its number is of a backend's fullconn, which is no limit. Scripts keep the number. */
static struct field proxies_cell_of_limit(const struct hap_row *r, struct field field,
					  char *scratch)
{
	if (field.type == FIELD_NONE || haproxy_session_limit(r) >= 0)
		return field;
	snprintf(scratch, SCRATCH_SIZE, "%" PRId64, field.number);
	return (struct field){ .type = FIELD_NONE, .plain = scratch };
}

CELL(proxies_session_limit)
{
	const struct hap_row *r = proxy_at(wc, row)->row;
	return proxies_cell_of_limit(r, cell_count(r->numbers[HAP_SLIM]), scratch);
}

/* Sessions as a share of their limit. */
CELL(get_load)
{
	const int64_t *numbers = proxy_at(wc, row)->row->numbers;
	if (numbers[HAP_SCUR] < 0 || numbers[HAP_SLIM] <= 0 || numbers[HAP_SCUR] > INT64_MAX / 100)
		return cell_none();
	struct field field =
		cell_number(FIELD_PERCENT, numbers[HAP_SCUR] * 100 / numbers[HAP_SLIM]);
	field.severity = field.number >= 100  ? SEVERITY_CRITICAL
			 : field.number >= 80 ? SEVERITY_WARNING
					      : SEVERITY_OK;
	return proxies_cell_of_limit(proxy_at(wc, row)->row, field, scratch);
}

/* Errors of all kinds since the counters began. */
CELL(get_errors)
{
	const int64_t *numbers = proxy_at(wc, row)->row->numbers;
	static const enum hap_number kinds[] = { HAP_EREQ, HAP_ECON, HAP_ERESP };
	int64_t sum = -1;
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		int64_t n = numbers[kinds[i]];
		if (n < 0)
			continue;
		sum = sum < 0 ? n : n > INT64_MAX - sum ? INT64_MAX : sum + n;
	}
	return cell_count(sum);
}

/* What became of the requests that came to a frontend or backend lately. */
static struct request_rates proxies_account(const struct world_cluster *wc, size_t row)
{
	size_t proxy = proxies_row_index(wc, row);
	enum hap_type type = wc->cluster->proxies[proxy].row->type;
	if (type != HAP_FRONTEND && type != HAP_BACKEND)
		return (struct request_rates){ .span_ms = -1 };
	const struct served_proxy side = history_served_proxy(wc->history, wc->cluster, proxy);
	return request_rates(&side);
}

static struct field proxies_cell_lost(const struct request_rates *account, int64_t lost)
{
	return account->span_ms < 0 ? cell_none() : cell_count(lost);
}

CELL(proxies_answered)
{
	size_t proxy = proxies_row_index(wc, row);
	enum hap_type type = wc->cluster->proxies[proxy].row->type;
	if (type != HAP_FRONTEND && type != HAP_BACKEND)
		return cell_none();
	const struct served_proxy side = history_served_proxy(wc->history, wc->cluster, proxy);
	const struct request_rates account = request_rates(&side);
	return words_answered(&account);
}

CELL(proxies_refused)
{
	const struct request_rates account = proxies_account(wc, row);
	return proxies_cell_lost(&account, account.refused);
}

CELL(proxies_failed)
{
	const struct request_rates account = proxies_account(wc, row);
	return proxies_cell_lost(&account, account.failed);
}

CELL(proxies_cut)
{
	const struct request_rates account = proxies_account(wc, row);
	return proxies_cell_lost(&account, account.cut);
}

/* Why most of those that were lost got no answer. */
CELL(proxies_lost_why)
{
	return cell_text(proxies_account(wc, row).why);
}

CELL(proxies_sessions)
{
	const struct cluster_proxy *proxy = proxy_at(wc, row);
	return cell_count_plus(proxy->row->numbers[HAP_SCUR],
			       old_sessions_to_show(wc->cluster, proxy));
}

#define NUMBER_GETTER(function, number, field_type) \
	static struct field function(const struct world_cluster *wc, size_t row, \
				     UNUSED int64_t now_ms, UNUSED char *scratch) \
	{ \
		return cell_number(field_type, proxy_at(wc, row)->row->numbers[number]); \
	}

NUMBER_GETTER(get_weight, HAP_WEIGHT, FIELD_COUNT)
NUMBER_GETTER(get_active, HAP_ACT, FIELD_COUNT)
NUMBER_GETTER(get_backup, HAP_BCK, FIELD_COUNT)
NUMBER_GETTER(get_queue, HAP_QCUR, FIELD_COUNT)
NUMBER_GETTER(get_sessions_max, HAP_SMAX, FIELD_COUNT)
NUMBER_GETTER(get_sessions_total, HAP_STOT, FIELD_COUNT)
NUMBER_GETTER(get_rate, HAP_RATE, FIELD_RATE)
NUMBER_GETTER(get_request_rate, HAP_REQ_RATE, FIELD_RATE)
NUMBER_GETTER(get_bytes_in, HAP_BIN, FIELD_BYTES)
NUMBER_GETTER(get_bytes_out, HAP_BOUT, FIELD_BYTES)
NUMBER_GETTER(get_5xx, HAP_HRSP_5XX, FIELD_COUNT)
NUMBER_GETTER(get_response, HAP_RTIME, FIELD_DURATION)
NUMBER_GETTER(proxies_waited, HAP_QTIME, FIELD_DURATION)
NUMBER_GETTER(get_check_duration, HAP_CHECK_DURATION, FIELD_DURATION)

static const struct column columns[] = {
	{ "name", "PROXY", 14, 60, 4, 1, ALIGN_LEFT, get_name, NULL },
	{ "instance", "INSTANCE", 8, 24, 0, 3, ALIGN_LEFT, get_instance, NULL },
	{ "type", "TYPE", 8, 8, 0, 3, ALIGN_LEFT, get_type, NULL },
	{ "status", "STATUS", 8, 24, 1, 1, ALIGN_LEFT, proxies_status, NULL },
	{ "sessions", "SESSIONS", 8, 9, 0, 2, ALIGN_RIGHT, proxies_sessions, NULL },
	{ "session_limit", "LIMIT", 5, 9, 0, 5, ALIGN_RIGHT, proxies_session_limit, NULL },
	{ "load", "LOAD", 5, 6, 0, 6, ALIGN_RIGHT, get_load, NULL },
	{ "rate", "RATE", 7, 10, 0, 3, ALIGN_RIGHT, get_rate, NULL },
	{ "queue", "QUEUE", 5, 8, 0, 3, ALIGN_RIGHT, get_queue, NULL },
	{ "weight", "WEIGHT", 6, 6, 0, 5, ALIGN_RIGHT, get_weight, NULL },
	{ "since", "SINCE", 10, 12, 0, 4, ALIGN_RIGHT, get_since, NULL },
	{ "node", "NODE", 12, 24, 1, 5, ALIGN_LEFT, get_node, NULL },
	{ "bytes_in", "IN", 9, 10, 0, 7, ALIGN_RIGHT, get_bytes_in, NULL },
	{ "bytes_out", "OUT", 9, 10, 0, 7, ALIGN_RIGHT, get_bytes_out, NULL },
	{ "errors", "ERRORS", 6, 10, 0, 6, ALIGN_RIGHT, get_errors, NULL },
	{ "responses_5xx", "5XX", 5, 10, 0, 8, ALIGN_RIGHT, get_5xx, NULL },
	{ "response_ms", "TIME", 7, 10, 0, 8, ALIGN_RIGHT, get_response, NULL },
	{ "request_rate", "REQUESTS", 8, 10, 0, 8, ALIGN_RIGHT, get_request_rate, NULL },
	{ "active", "ACTIVE", 6, 6, 0, 8, ALIGN_RIGHT, get_active, NULL },
	{ "backup", "BACKUP", 6, 6, 0, 9, ALIGN_RIGHT, get_backup, NULL },
	{ "sessions_max", "MAX", 5, 9, 0, 9, ALIGN_RIGHT, get_sessions_max, NULL },
	{ "sessions_total", "TOTAL", 7, 12, 0, 9, ALIGN_RIGHT, get_sessions_total, NULL },
	{ "check_ms", "CHECK TIME", 10, 10, 0, 10, ALIGN_RIGHT, get_check_duration, NULL },
	{ "address", "ADDRESS", 12, 45, 1, 7, ALIGN_LEFT, get_address, NULL },
	{ "check", "CHECK", 8, 60, 3, 3, ALIGN_PROSE, get_check, NULL },
	{ "answered", "ANSWERED", 8, 8, 0, 4, ALIGN_RIGHT, proxies_answered, NULL },
	{ "refused", "REFUSED", 7, 9, 0, 7, ALIGN_RIGHT, proxies_refused, NULL },
	{ "failed", "FAILED", 6, 9, 0, 7, ALIGN_RIGHT, proxies_failed, NULL },
	{ "cut", "CUT", 5, 9, 0, 8, ALIGN_RIGHT, proxies_cut, NULL },
	{ "queue_ms", "WAIT", 7, 10, 0, 8, ALIGN_RIGHT, proxies_waited, NULL },
	{ "lost_why", "LOSS REASON", 12, 40, 1, 9, ALIGN_PROSE, proxies_lost_why, "LOST BECAUSE" },
};

/* Of one instance everything is. */
static bool column_is_idle(const struct world_cluster *wc, size_t column)
{
	return columns[column].get == get_instance && snapshot_instances(wc->snapshot) < 2;
}

static const char *instance(const struct world_cluster *wc, size_t row)
{
	return proxy_at(wc, row)->instance;
}

void proxies_subject(const struct cluster_proxy *proxy, struct subject *out)
{
	char text[SUBJECT_KEY_SIZE];
	snprintf(text, sizeof(text), "%s %s %s/%s", hap_type_name(proxy->row->type),
		 proxy->instance, proxy->row->proxy, proxy->row->name);
	subject_set(out, SUBJECT_PROXY, text);
}

const struct table proxies_table = {
	.name = "proxies",
	.title = "HAProxy",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.full_name = full_name,
	.depth = depth,
	.kind = SUBJECT_PROXY,
	.mark = mark,
	.layer = LAYER_HAPROXY,
	.column_is_idle = column_is_idle,
	.instance = instance,
};
