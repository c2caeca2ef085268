/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What has changed between two clusters. */

#include <stdio.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/events.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/test.h"

/* A small control plane, to be changed before it is joined. */
struct plane {
	struct builder *b;
	struct pcmk_summary *summary;
	struct pcmk_node *nodes[3];
	struct pcmk_resource *vip;
	struct pcmk_resource *galera[3];
	struct corosync *corosync;
	struct coro_node *peer; /* ctl2, of two links */
	struct hap_info *info;
	struct hap_row *server; /* nova_api/ctl2 */
	struct hap_row *backend;
};

static const char *const names[] = { "ctl1", "ctl2", "ctl3" };
static const char *const ids[] = { "1", "2", "3" };

static struct plane plane_new(void)
{
	struct plane p = { .b = builder_new() };
	p.summary = builder_pacemaker(p.b);
	p.summary->dc = "ctl1";
	for (size_t i = 0; i < 3; i++)
		p.nodes[i] = builder_node(p.b, names[i], ids[i], PCMK_NODE_MEMBER);
	p.vip = builder_resource(p.b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "galera-clone", NULL);
	clone->promotable = TRI_TRUE;
	for (size_t i = 0; i < 3; i++)
		p.galera[i] = builder_resource(p.b, clone, PCMK_PRIMITIVE, "galera",
					       "ocf:heartbeat:galera");
	p.corosync = builder_corosync(p.b);
	builder_corosync_node(p.b, 1, "ctl1", "10.0.0.1")->local = TRI_TRUE;
	p.corosync->local_id = 1;
	p.peer = builder_corosync_node(p.b, 2, "ctl2", "10.0.0.2");
	builder_corosync_node(p.b, 3, "ctl3", "10.0.0.3");
	p.info = builder_haproxy(p.b, "vip");
	p.info->pid = 10;
	builder_row(p.b, HAP_FRONTEND, "nova_api", "FRONTEND", "OPEN");
	p.server = builder_row(p.b, HAP_SERVER, "nova_api", "ctl2", "UP");
	p.backend = builder_row(p.b, HAP_BACKEND, "nova_api", "BACKEND", "UP");
	return p;
}

static void run_vip(struct plane *p, const char *node)
{
	builder_run(p->b, p->vip, PCMK_ROLE_STARTED, node);
}

static void run_galera(struct plane *p, size_t i, enum pcmk_role role)
{
	builder_run(p->b, p->galera[i], role, names[i]);
}

/* All well: the address on ctl1, galera everywhere, two links to ctl2. */
static struct plane plane_well(void)
{
	struct plane p = plane_new();
	run_vip(&p, "ctl1");
	for (size_t i = 0; i < 3; i++)
		run_galera(&p, i, i == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED);
	builder_link(p.b, p.peer, 0, true);
	builder_link(p.b, p.peer, 1, true);
	return p;
}

/* Compares and frees both; the caller frees the list. */
static struct event_list compare(struct cluster *before, struct cluster *now)
{
	struct event_list list = { 0 };
	diff_documents(before, now, NULL, &list);
	cluster_free(before);
	cluster_free(now);
	return list;
}

/* Each event of a list in a line: "warning ctl2: ctl2 in standby". */
static void put(struct bytes *out, const struct event *event)
{
	bytes_printf(out, "%s %s: %s\n", severity_name(event->severity), event->subject,
		     event->text);
}

/* Asserts what a comparison says, and takes it away. */
static void expect(struct event_list list, const char *expected)
{
	struct bytes text = { 0 };
	bytes_append_string(&text, "");
	for (size_t i = 0; i < list.count; i++)
		put(&text, &list.items[i]);
	assert_string_equal(text.data, expected);
	bytes_done(&text);
	event_list_done(&list);
}

/* From all well to the plane. */
static void expect_from_well(struct plane *p, const char *expected)
{
	struct plane before = plane_well();
	expect(compare(builder_join(before.b, NULL, 0), builder_join(p->b, NULL, 0)), expected);
}

/* And the other way. */
static void expect_to_well(struct plane *p, const char *expected)
{
	struct plane now = plane_well();
	expect(compare(builder_join(p->b, NULL, 0), builder_join(now.b, NULL, 0)), expected);
}

static void what_is_the_same_is_no_news(void **state)
{
	struct plane p = plane_well();
	expect_from_well(&p, "");
}

static void a_move_is_one_event(void **state)
{
	struct plane p = plane_new();
	run_vip(&p, "ctl2");
	for (size_t i = 0; i < 3; i++)
		run_galera(&p, i, i == 1 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED);
	builder_link(p.b, p.peer, 0, true);
	builder_link(p.b, p.peer, 1, true);
	expect_from_well(&p, "info vip: vip moved from ctl1 to ctl2\n"
			     "info galera@ctl1: galera demoted on ctl1\n"
			     "ok galera@ctl2: galera promoted on ctl2\n");
}

static void starts_and_stops_of_instances_name_the_node(void **state)
{
	struct plane p = plane_new();
	run_vip(&p, "ctl1");
	run_galera(&p, 0, PCMK_ROLE_PROMOTED);
	run_galera(&p, 1, PCMK_ROLE_UNPROMOTED);
	expect_from_well(&p, "warning galera@ctl3: galera stopped on ctl3\n");
	p = plane_new();
	run_vip(&p, "ctl1");
	run_galera(&p, 0, PCMK_ROLE_PROMOTED);
	run_galera(&p, 1, PCMK_ROLE_UNPROMOTED);
	expect_to_well(&p, "ok galera@ctl3: galera started on ctl3\n");
}

static void operations_under_way_are_no_news(void **state)
{
	static const enum pcmk_role busy[] = { PCMK_ROLE_STOPPING, PCMK_ROLE_MIGRATING };
	for (size_t i = 0; i < ARRAY_SIZE(busy); i++) {
		struct plane p = plane_well();
		p.vip->role = busy[i];
		p.galera[1]->role = PCMK_ROLE_PROMOTING;
		p.galera[0]->role = PCMK_ROLE_DEMOTING;
		expect_from_well(&p, "");
	}
	struct plane p = plane_well();
	p.vip->role = PCMK_ROLE_STARTING; /* it does not run yet */
	expect_from_well(&p, "warning vip: vip stopped on ctl1\n");
}

static void a_failure_is_told_once_with_its_reason(void **state)
{
	struct plane p = plane_well();
	p.vip->failed = TRI_TRUE;
	builder_failure(p.b, "vip", "monitor", "ctl1", 7, 7)->rc_text = "not running";
	expect_from_well(&p, "critical vip: vip failed on ctl1 (monitor: not running)\n");
	p = plane_well(); /* it has recovered before we looked; the exit of what did not end says nothing */
	builder_failure(p.b, "vip", "monitor", "ctl1", 7, 0)->status = "Timed out";
	expect_from_well(&p, "warning vip: vip failed on ctl1 (monitor: Timed out)\n");
	p = plane_well();
	p.vip->failed = TRI_TRUE;
	builder_failure(p.b, "vip", "monitor", "ctl1", 7, 7)->rc_text = "not running";
	expect_to_well(&p, "ok vip: vip works again on ctl1\n"
			   "info vip: vip has no remaining failures on ctl1\n");
	p = plane_well(); /* some versions do not say of what */
	struct pcmk_failure *f = builder_failure(p.b, "x", "monitor", "ctl1", 7, 7);
	f->resource = f->key = NULL;
	expect_from_well(&p, "warning ?: an operation failed on ctl1 (monitor: not running)\n");
	p = plane_well();
	p.vip->blocked = TRI_TRUE;
	expect_from_well(&p, "critical vip: vip blocked\n");
}

static void a_pending_start_does_not_repeat_the_failure(void **state)
{
	for (int call = 7; call <= 8; call++) {
		struct plane stopped = plane_well();
		struct plane starting = plane_well();
		stopped.vip->role = PCMK_ROLE_STOPPED;
		stopped.vip->node_count = 0;
		builder_failure(stopped.b, "vip", "monitor", "ctl1", 7, 7)->call = 7;
		starting.vip->role = PCMK_ROLE_STARTING;
		starting.vip->failed = TRI_TRUE;
		builder_failure(starting.b, "vip", "monitor", "ctl1", 7, 7)->call = call;
		expect(compare(builder_join(stopped.b, NULL, 0), builder_join(starting.b, NULL, 0)),
		       call == 7 ? ""
				 : "critical vip: vip failed on ctl1 (monitor: not running)\n");
	}
}

static void a_resource_on_two_nodes_is_critical(void **state)
{
	struct plane p = plane_well();
	builder_run(p.b, p.vip, PCMK_ROLE_STARTED, "ctl3");
	expect_from_well(&p, "critical vip: vip runs on ctl1 and ctl3\n");
}

static void a_lost_node_is_told_once(void **state)
{
	struct plane unclean = plane_well();
	unclean.nodes[2]->unclean = TRI_TRUE;
	expect_from_well(&unclean, "critical ctl3: node ctl3 UNCLEAN\n");

	/* Offline besides is the same loss. */
	unclean = plane_well();
	unclean.nodes[2]->unclean = TRI_TRUE;
	struct plane offline = plane_well();
	offline.nodes[2]->unclean = TRI_TRUE;
	offline.nodes[2]->online = TRI_FALSE;
	expect(compare(builder_join(unclean.b, NULL, 0), builder_join(offline.b, NULL, 0)), "");

	struct plane clean = plane_well();
	clean.nodes[2]->online = TRI_FALSE;
	clean.nodes[2]->expected_up = TRI_FALSE;
	expect_from_well(&clean, "info ctl3: ctl3 left the cluster\n");
	/* Fenced so quickly that nobody saw it unclean, it has not stopped cleanly. */
	struct plane fenced = plane_well();
	fenced.nodes[2]->online = TRI_FALSE;
	fenced.nodes[2]->expected_up = TRI_FALSE;
	struct pcmk_fencing *done = builder_fencing(fenced.b, "ctl3", "success");
	done->delegate = "ctl1";
	done->completed.ms = BUILDER_NOW_MS;
	expect_from_well(&fenced, "critical ctl3: ctl3 was lost\n"
				  "warning ctl3: ctl3 was fenced (reboot by ctl1)\n");
	struct plane back = plane_well();
	back.nodes[2]->online = TRI_FALSE;
	expect_to_well(&back, "ok ctl3: ctl3 joined the cluster\n");
}

/* A restart must not look like more changes than it has. */
static void to_join_is_no_state_to_flap_to(void **state)
{
	struct plane joining = plane_well();
	joining.nodes[1]->pending = TRI_TRUE;
	struct event_list list =
		compare(builder_join(joining.b, NULL, 0), builder_join(plane_well().b, NULL, 0));
	assert_int_equal(list.count, 1);
	assert_string_equal(list.items[0].text, "ctl2 joined the cluster");
	assert_true(list.items[0].change);
	event_list_done(&list);
	struct plane away = plane_well();
	away.nodes[1]->online = TRI_FALSE;
	joining = plane_well();
	joining.nodes[1]->pending = TRI_TRUE;
	list = compare(builder_join(away.b, NULL, 0), builder_join(joining.b, NULL, 0));
	assert_int_equal(list.count, 1);
	assert_string_equal(list.items[0].text, "node ctl2 is joining");
	assert_false(list.items[0].change);
	event_list_done(&list);
}

static void a_node_that_leaves_does_not_join(void **state)
{
	struct plane leaving = plane_well();
	leaving.nodes[1]->pending = leaving.nodes[1]->shutdown = TRI_TRUE;
	expect_from_well(&leaving, "info ctl2: Pacemaker is stopping on ctl2\n");
	leaving = plane_well();
	leaving.nodes[1]->pending = leaving.nodes[1]->shutdown = TRI_TRUE;
	struct plane gone = plane_well();
	gone.nodes[1]->online = gone.nodes[1]->expected_up = TRI_FALSE;
	expect(compare(builder_join(leaving.b, NULL, 0), builder_join(gone.b, NULL, 0)),
	       "info ctl2: ctl2 left the cluster\n");
}

static void a_joining_node_is_not_in_standby(void **state)
{
	struct plane p = plane_well();
	p.nodes[1]->pending = TRI_TRUE;
	p.nodes[1]->standby = TRI_TRUE;
	expect_from_well(&p, "info ctl2: node ctl2 is joining\n");
	p = plane_well();
	p.nodes[1]->standby = TRI_TRUE;
	expect_from_well(&p, "warning ctl2: ctl2 in standby\n");
	p = plane_well();
	p.nodes[1]->standby = TRI_TRUE;
	expect_to_well(&p, "ok ctl2: ctl2 out of standby\n");
}

/* The node does not see any other node yet, and reports all as unclean. */
static void the_status_of_a_starting_node_is_not_compared(void **state)
{
	for (int again = 0; again < 2; again++) {
		struct plane p = plane_new();
		p.summary->dc = NULL;
		p.summary->dc_present = TRI_FALSE;
		for (size_t i = 0; i < 3; i++) {
			p.nodes[i]->online = p.nodes[i]->expected_up = TRI_FALSE;
			p.nodes[i]->unclean = TRI_TRUE;
		}
		builder_link(p.b, p.peer, 0, true);
		builder_link(p.b, p.peer, 1, true);
		if (again == 0)
			expect_from_well(&p, "");
		else
			expect_to_well(&p, "");
	}
}

/* crm_mon does not list them then. */
static void failures_are_not_cleaned_up_by_maintenance(void **state)
{
	for (int again = 0; again < 2; again++) {
		struct plane failed = plane_well();
		builder_failure(failed.b, "vip", "monitor", "ctl1", 7, 7);
		struct plane p = plane_well();
		p.summary->maintenance_mode = TRI_TRUE;
		struct cluster *one = builder_join(failed.b, NULL, 0);
		struct cluster *other = builder_join(p.b, NULL, 0);
		if (again == 0)
			expect(compare(one, other), "warning : maintenance mode enabled\n");
		else
			expect(compare(other, one), "ok : maintenance mode disabled\n");
	}
}

static void fencing_is_told_as_it_goes(void **state)
{
	struct plane p = plane_well();
	struct pcmk_fencing *pending = builder_fencing(p.b, "ctl3", "pending");
	pending->action = "reboot";
	pending->completed.ms = CLOCK_UNKNOWN;
	pending->client = "pacemaker-controld";
	expect_from_well(&p, "warning ctl3: fencing of ctl3 (reboot) started, requested by "
			     "pacemaker-controld\n");
	p = plane_well();
	struct pcmk_fencing *done = builder_fencing(p.b, "ctl3", "success");
	done->action = "reboot";
	done->delegate = "ctl1";
	done->completed = (struct stamp){ .ms = BUILDER_NOW_MS, .text = "2026-11-25 00:00:00Z" };
	expect_from_well(&p, "warning ctl3: ctl3 was fenced (reboot by ctl1)\n");
	p = plane_well();
	done = builder_fencing(p.b, "ctl3", "failed");
	done->action = "reboot";
	done->delegate = "ctl1";
	done->exit_reason = "No such device";
	done->completed.ms = BUILDER_NOW_MS;
	expect_from_well(&p, "critical ctl3: ctl3 could not be fenced (reboot by ctl1: No such "
			     "device)\n");
}

static void the_cluster_as_a_whole(void **state)
{
	struct plane p = plane_well();
	p.summary->dc = "ctl2";
	p.summary->maintenance_mode = TRI_TRUE;
	p.vip->managed = TRI_FALSE; /* as everything is then */
	p.summary->quorate = TRI_FALSE;
	p.corosync->quorate = TRI_FALSE;
	expect_from_well(&p, "critical : quorum lost\n"
			     "info : ctl2 is now the DC (previously ctl1)\n"
			     "warning : maintenance mode enabled\n");
	p = plane_well();
	p.corosync->quorate = TRI_FALSE; /* one of the two is enough */
	expect_to_well(&p, "ok : quorum gained\n");
	p = plane_well();
	p.summary->dc = NULL;
	p.summary->dc_present = TRI_FALSE;
	expect_from_well(&p, "critical : ctl1 is no longer the DC; the cluster has no DC\n");
	p = plane_well();
	p.vip->managed = TRI_FALSE;
	expect_from_well(&p, "warning vip: vip unmanaged\n");
}

static void bans_and_tickets(void **state)
{
	struct plane p = plane_well();
	builder_ban(p.b, "cli-ban-vip-on-ctl2", "vip", "ctl2");
	builder_ticket(p.b, "T", "revoked");
	expect_from_well(&p, "warning T: ticket T revoked\n"
			     "warning vip: vip is banned from ctl2\n");
	p = plane_well();
	builder_ban(p.b, "cli-ban-vip-on-ctl2", "vip", "ctl2");
	builder_ticket(p.b, "T", "revoked");
	expect_to_well(
		&p,
		"info T: ticket T no longer exists\ninfo vip: vip is no longer banned from ctl2\n");
}

static void a_clone_is_disabled_once(void **state)
{
	struct plane p = plane_well();
	for (size_t i = 0; i < 3; i++)
		p.galera[i]->target_role = "Stopped";
	expect_from_well(&p, "info galera-clone: galera-clone disabled\n");
}

static void resources_that_come_and_go(void **state)
{
	struct plane p = plane_well();
	struct pcmk_resource *r = builder_resource(p.b, NULL, PCMK_PRIMITIVE, "new", "ocf:a:b");
	builder_run(p.b, r, PCMK_ROLE_STARTED, "ctl1");
	expect_from_well(&p, "info new: new is new\n");
	p = plane_well();
	r = builder_resource(p.b, NULL, PCMK_PRIMITIVE, "new", "ocf:a:b");
	builder_run(p.b, r, PCMK_ROLE_STARTED, "ctl1");
	expect_to_well(&p, "info new: new is no longer configured\n");
}

static void links_name_both_ends(void **state)
{
	struct plane p = plane_new();
	run_vip(&p, "ctl1");
	for (size_t i = 0; i < 3; i++)
		run_galera(&p, i, i == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED);
	builder_link(p.b, p.peer, 0, true);
	builder_link(p.b, p.peer, 1, false);
	expect_from_well(&p, "warning ctl2/link1: link 1 to ctl2 is down (reported by ctl1)\n");
}

static void servers_are_told_with_their_check(void **state)
{
	struct plane p = plane_well();
	p.server->state = HAP_STATE_DOWN;
	p.server->status = "DOWN";
	p.server->texts[HAP_CHECK_STATUS] = "L4CON";
	p.server->texts[HAP_LAST_CHK] = " Connection refused";
	p.backend->state = HAP_STATE_DOWN;
	p.backend->status = "DOWN";
	expect_from_well(
		&p,
		"warning nova_api/ctl2: server nova_api/ctl2 is down: L4CON Connection refused\n"
		"critical nova_api: backend nova_api is down\n");
	p = plane_well();
	p.server->state = HAP_STATE_DRAIN;
	expect_from_well(
		&p, "info nova_api/ctl2: server nova_api/ctl2 is draining: no new connections\n");
}

static uint64_t digest_of_change(enum hap_state to, const char *check)
{
	struct plane before = plane_well();
	struct plane p = plane_well();
	p.server->state = to;
	p.server->texts[HAP_CHECK_STATUS] = check;
	struct event_list list =
		compare(builder_join(before.b, NULL, 0), builder_join(p.b, NULL, 0));
	assert_int_equal(list.count, 1);
	const uint64_t digest = list.items[0].digest;
	event_list_done(&list);
	return digest;
}

static void a_server_event_is_identified_by_its_state_and_failed_check(void **state)
{
	const uint64_t refused = digest_of_change(HAP_STATE_DOWN, "L4CON");
	const uint64_t drained = digest_of_change(HAP_STATE_DRAIN, "L4OK");
	assert_int_not_equal(refused, 0);
	assert_int_equal(refused, digest_of_change(HAP_STATE_DOWN, "L4CON"));
	assert_int_not_equal(refused, digest_of_change(HAP_STATE_DOWN, "L4TOUT"));
	assert_int_equal(drained, digest_of_change(HAP_STATE_DRAIN, "L7OK"));
	assert_int_not_equal(drained, digest_of_change(HAP_STATE_NOLB, "L4OK"));
}

static void a_reload_is_told_and_what_it_undid(void **state)
{
	struct plane p = plane_well();
	p.info->pid = 11;
	expect_from_well(&p, "info vip: HAProxy reloaded on vip\n");
	p = plane_well();
	p.info->pid = 9;
	p.server->state = HAP_STATE_DRAIN;
	expect_to_well(&p, "info vip: HAProxy reloaded on vip\n"
			   "warning nova_api/ctl2: server nova_api/ctl2 is up: the reload cleared "
			   "its drain or maintenance state\n");
}

/* Counters can be cleared, and a server can replace another: a page does not name the process, but has the age of a
 * backend's state. */
static void counters_that_went_back_are_no_reload_by_themselves(void **state)
{
	static const struct {
		bool known; /* the process */
		bool replaced; /* only a server counts anew */
		int64_t state_s[2]; /* of the backend */
		bool reloaded;
	} rows[] = {
		{ true, false, { 500, 501 }, false },  { true, false, { 500, 0 }, false },
		{ false, false, { 500, 501 }, false }, { false, false, { 500, 0 }, true },
		{ false, false, { -1, -1 }, true },    { false, true, { -1, -1 }, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane planes[2] = { plane_well(), plane_well() };
		for (int k = 0; k < 2; k++) {
			struct plane *p = &planes[k];
			struct hap_row *row = rows[i].replaced ? p->server : p->backend;
			row->numbers[HAP_STOT] = k == 0 ? 100 : 3;
			p->backend->numbers[HAP_LASTCHG] = rows[i].state_s[k];
			if (!rows[i].known)
				p->info->pid = p->info->uptime_s = -1;
		}
		expect(compare(builder_join(planes[0].b, NULL, 0),
			       builder_join(planes[1].b, NULL, 0)),
		       rows[i].reloaded ? "info vip: HAProxy reloaded on vip\n" : "");
	}
}

static void a_first_reading_tells_nothing(void **state)
{
	struct builder *b = builder_new();
	builder_failed_source(b, "pacemaker", "local", SECTION_PACEMAKER, "not yet");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.state = FETCH_NEVER;
	struct cluster *before = recorded_cluster(snapshot);
	struct plane p = plane_well();
	p.nodes[0]->unclean = TRI_TRUE;
	p.vip->failed = TRI_TRUE;
	builder_failure(p.b, "vip", "monitor", "ctl1", 7, 7);
	p.server->state = HAP_STATE_DOWN;
	expect(compare(before, builder_join(p.b, NULL, 0)), "");
}

static void sources_that_fail_and_come_back(void **state)
{
	struct plane p = plane_well();
	struct plane q = plane_well();
	struct snapshot *good = builder_snapshot(p.b);
	struct snapshot *bad = builder_snapshot(q.b);
	bad->sources[0].status.state = FETCH_FAILED;
	snprintf(bad->sources[0].status.reason, sizeof(bad->sources[0].status.reason), "no route");
	struct cluster *a = join_cluster_build(good, NULL, 0);
	struct cluster *b = join_cluster_build(bad, NULL, 0);
	struct event_list list = { 0 };
	diff_documents(a, b, NULL, &list);
	diff_documents(b, a, NULL, &list);
	expect(list, "warning pacemaker: holter cannot read Pacemaker: no route\n"
		     "ok pacemaker: holter can read Pacemaker again\n");
	cluster_free(a);
	cluster_free(b);
	snapshot_unref(good);
	snapshot_unref(bad);
}

static void the_end_of_maintenance_does_not_count_as_flapping(void **state)
{
	static const enum hap_state states[] = { HAP_STATE_MAINT, HAP_STATE_DRAIN, HAP_STATE_DOWN };
	for (size_t i = 0; i < ARRAY_SIZE(states); i++) {
		struct plane before = plane_well();
		before.server->state = states[i];
		struct event_list list = compare(builder_join(before.b, NULL, 0),
						 builder_join(plane_well().b, NULL, 0));
		assert_int_equal(list.count, 1);
		assert_int_equal(list.items[0].change, states[i] == HAP_STATE_DOWN);
		event_list_done(&list);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_the_same_is_no_news),
		cmocka_unit_test(a_move_is_one_event),
		cmocka_unit_test(starts_and_stops_of_instances_name_the_node),
		cmocka_unit_test(operations_under_way_are_no_news),
		cmocka_unit_test(a_failure_is_told_once_with_its_reason),
		cmocka_unit_test(a_pending_start_does_not_repeat_the_failure),
		cmocka_unit_test(a_resource_on_two_nodes_is_critical),
		cmocka_unit_test(a_lost_node_is_told_once),
		cmocka_unit_test(a_node_that_leaves_does_not_join),
		cmocka_unit_test(to_join_is_no_state_to_flap_to),
		cmocka_unit_test(a_joining_node_is_not_in_standby),
		cmocka_unit_test(the_status_of_a_starting_node_is_not_compared),
		cmocka_unit_test(failures_are_not_cleaned_up_by_maintenance),
		cmocka_unit_test(fencing_is_told_as_it_goes),
		cmocka_unit_test(the_cluster_as_a_whole),
		cmocka_unit_test(bans_and_tickets),
		cmocka_unit_test(a_clone_is_disabled_once),
		cmocka_unit_test(resources_that_come_and_go),
		cmocka_unit_test(links_name_both_ends),
		cmocka_unit_test(servers_are_told_with_their_check),
		cmocka_unit_test(a_server_event_is_identified_by_its_state_and_failed_check),
		cmocka_unit_test(a_reload_is_told_and_what_it_undid),
		cmocka_unit_test(counters_that_went_back_are_no_reload_by_themselves),
		cmocka_unit_test(a_first_reading_tells_nothing),
		cmocka_unit_test(sources_that_fail_and_come_back),
		cmocka_unit_test(the_end_of_maintenance_does_not_count_as_flapping),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
