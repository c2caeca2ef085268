/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Faults that few sites ever have. Each begins on a healthy site, and lasts for some minutes. */

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "model/expired.h"
#include "model/purpose.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

#define POLL_S  30
#define FAULT_S 60 /* when it begins */
#define END_S   420

/* What the sources say at one poll. */
struct poll {
	int64_t now_s;
	struct snapshot *snapshot;
	struct pcmk_resource *database;
	struct snapshot_source *balancer;
	struct hap_info *info;
	struct hap_row *backend;
};

static struct poll poll_new(int64_t now_s)
{
	struct poll p = { .now_s = now_s };
	struct builder *b = builder_members("node1", "node2", "node3", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "fence", "stonith:fence_ipmilan"),
		    PCMK_ROLE_STARTED, "node1");
	p.database = builder_resource(b, NULL, PCMK_PRIMITIVE, "postgres", "ocf:heartbeat:pgsql");
	builder_run(b, p.database, PCMK_ROLE_STARTED, "node2");
	p.info = builder_haproxy(b, "lb1");
	p.info->uptime_s = 7200 + now_s;
	p.info->idle_percent = 90;
	p.info->numbers[HAP_PROCESS_ACTIVEPEERS] = p.info->numbers[HAP_PROCESS_CONNECTEDPEERS] = 2;
	builder_row(b, HAP_FRONTEND, "www", "FRONTEND", "OPEN");
	builder_row(b, HAP_SERVER, "shop", "web1", "UP");
	builder_row(b, HAP_SERVER, "shop", "web2", "UP");
	p.backend = builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	p.backend->numbers[HAP_STOT] = 52000;
	p.snapshot = builder_snapshot(b);
	p.balancer = &p.snapshot->sources[1];
	return p;
}

static void hang_in_stop(struct poll *p)
{
	p->database->role = PCMK_ROLE_STOPPING;
}

static void reach_maxconn(struct poll *p)
{
	p->info->numbers[HAP_PROCESS_MAXCONN_REACHED] = p->now_s;
}

static void lose_peer(struct poll *p)
{
	p->info->numbers[HAP_PROCESS_CONNECTEDPEERS]--;
}

static void unpublish_backend(struct poll *p)
{
	p->backend->status = "UP (UNPUB)";
}

static void cut_rows(struct poll *p)
{
	static const struct hap_malformed rows[] = { { 7, "shop,web3,0,0,2,14" },
						     { 9, "static,FRONTEND,,,1" } };
	struct section *section = p->balancer->section;
	struct haproxy *haproxy = arena_alloc(section->arena, sizeof(*haproxy));
	*haproxy = *section->data.haproxy;
	haproxy->malformed = rows;
	haproxy->malformed_count = ARRAY_SIZE(rows);
	section->data.haproxy = haproxy;
}

static void expire_certificate(struct poll *p)
{
	static const struct expired_certificate certificate = { "/etc/haproxy/certs/shop.pem",
								BUILDER_NOW_MS + FAULT_S * 1000 };
	static const struct expired expired = { &certificate, 1 };
	struct section *section = section_new(SECTION_EXPIRED, arena_new());
	section->data.expired = &expired;
	p->balancer->expired = section;
}

static void misspell_map_entry(struct poll *p)
{
	remedies_add_network(p->snapshot, "network:node1",
			     "host\tnode1\tunknown\trunning\t\t\n"
			     "dead-end\twww\t/etc/haproxy/hosts.map\t12\tshop.example.com\tshpo\n");
}

static void misspell_declaration(struct poll *p)
{
	static const struct purpose_declaration declared = { .backend = "shpo" };
	p->snapshot->purposes = &declared;
	p->snapshot->purpose_count = 1;
}

static void use_up_descriptors(struct poll *p)
{
	snapshot_set_fault(&p->snapshot->own_faults[OWN_POLL], "socket: Too many open files");
}

static void fill_recorder_disk(struct poll *p)
{
	snapshot_set_fault(&p->snapshot->own_faults[OWN_RECORD],
			   "the file system of /var/lib/holter/recordings/shop is full");
}

static void break_notifier(struct poll *p)
{
	snapshot_set_fault(&p->snapshot->own_faults[OWN_NOTIFY],
			   "on-problem: /usr/local/bin/page-oncall: exit status 1");
}

static void each_fault_has_its_problem(void **state)
{
	static const struct {
		void (*spoil)(struct poll *p);
		enum problem_code code;
		enum severity severity;
	} rows[] = {
		{ hang_in_stop, PROBLEM_OPERATION_PENDING_LONG, SEVERITY_WARNING },
		{ reach_maxconn, PROBLEM_HAPROXY_WAS_FULL, SEVERITY_WARNING },
		{ lose_peer, PROBLEM_PEERS_APART, SEVERITY_WARNING },
		{ unpublish_backend, PROBLEM_BACKEND_UNPUBLISHED, SEVERITY_CRITICAL },
		{ cut_rows, PROBLEM_ROWS_MALFORMED, SEVERITY_WARNING },
		{ expire_certificate, PROBLEM_CERTIFICATE_ENDED, SEVERITY_CRITICAL },
		{ misspell_map_entry, PROBLEM_MAP_BACKEND_MISSING, SEVERITY_WARNING },
		{ misspell_declaration, PROBLEM_BACKEND_UNKNOWN, SEVERITY_INFO },
		{ use_up_descriptors, PROBLEM_HOLTER_CANNOT_POLL, SEVERITY_UNKNOWN },
		{ fill_recorder_disk, PROBLEM_HOLTER_CANNOT_RECORD, SEVERITY_WARNING },
		{ break_notifier, PROBLEM_HOLTER_CANNOT_NOTIFY, SEVERITY_WARNING },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct history *history = history_new();
		struct judged judged = { 0 };
		for (int64_t now_s = 0; now_s <= END_S; now_s += POLL_S) {
			struct poll p = poll_new(now_s);
			if (now_s >= FAULT_S)
				rows[i].spoil(&p);
			judge_poll(&judged, history, p.snapshot, now_s);
			if (now_s < FAULT_S)
				assert_int_equal(judged.problems->count, 0);
		}
		assert_judged(&judged, rows[i].code, rows[i].severity, NULL);
		judged_done(&judged);
		history_free(history);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_fault_has_its_problem),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
