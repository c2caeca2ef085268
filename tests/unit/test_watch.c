/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>

#include "base/bytes.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "helpers/reading.h"
#include "model/corosync.h"
#include "model/tri.h"
#include "support/test.h"

static const struct source helper = { .kind = SOURCE_LOCAL, .helper = "x" };

static struct section *parse(const struct bytes *record, struct error *err)
{
	return collector_parse(&corosync_collector, &helper, record->data, record->len, NULL, err);
}

static void set(char out[READING_NAME], const char *text)
{
	snprintf(out, READING_NAME, "%s", text);
}

/* Two nodes, the second with two links, and a quorum device. */
static void make_reading(struct reading *r)
{
	reading_init(r);
	set(r->cluster, "my cluster");
	set(r->provider, "corosync_votequorum");
	set(r->transport, "knet");
	snprintf(r->ring_id, sizeof(r->ring_id), "1.2a");
	r->local = 1;
	r->quorate = 1;
	r->token_ms = 1300;
	r->consensus_ms = 1560;
	r->expected_votes = 3;
	r->highest_expected = 3;
	r->total_votes = 3;
	r->quorum = 2;
	r->flags = 1 | 2 | 64 | 128; /* 128 is not printed as a flag */
	r->qdevice = true;
	set(r->qdevice_model, "net");
	r->qdevice_votes = 1;
	r->qdevice_expected = 1;
	r->qdevice_alive = 1;
	r->qdevice_casts = 1;
	r->qdevice_master_wins = 0;
	struct reading_node *node = reading_node(r, 1);
	node->member = 1;
	node->votes = 1;
	node->flags = 64 | 128 | 256;
	set(node->name, "node one");
	set(node->addresses[0], "10.0.0.1");
	node = reading_node(r, 4294967295u);
	node->member = 0;
	node->reachable = 0;
	set(node->name, "");
	node->links[0] = (struct reading_link){ .there = true,
						.enabled = 1,
						.connected = 1,
						.latency_us = 250,
						.down_count = 3,
						.address = "10.0.0.2" };
	node->links[7] = (struct reading_link){ .there = true,
						.enabled = 1,
						.connected = 0,
						.latency_us = -1,
						.down_count = -1,
						.address = "fd00::2" };
}

static void a_reading_comes_back_from_its_record(void **state)
{
	struct reading reading;
	struct bytes record = { 0 };
	struct error err = { "" };
	make_reading(&reading);
	reading_write(&reading, true, &record);
	struct section *section = parse(&record, &err);
	assert_non_null(section);
	const struct corosync *c = section->data.corosync;
	assert_string_equal(c->cluster_name, "my cluster");
	assert_string_equal(c->provider, "corosync_votequorum");
	assert_string_equal(c->transport, "knet");
	assert_string_equal(c->ring_id, "1.2a");
	assert_int_equal(c->local_id, 1);
	assert_int_equal(c->quorate, TRI_TRUE);
	assert_int_equal(c->loss_ms, 2860);
	assert_int_equal(c->quorum, 2);
	assert_int_equal(c->flag_count, 3);
	assert_string_equal(c->flags[0], "2Node");
	assert_string_equal(c->flags[2], "Qdevice");
	assert_string_equal(c->qdevice->model, "net");
	assert_int_equal(c->qdevice->alive, TRI_TRUE);
	assert_int_equal(c->qdevice->master_wins, TRI_FALSE);
	assert_int_equal(c->node_count, 2);
	assert_string_equal(c->nodes[0].name, "node one");
	assert_string_equal(c->nodes[0].qdevice, "A,V,NMW");
	assert_int_equal(c->nodes[0].reachable, TRI_UNKNOWN);
	assert_int_equal(c->nodes[1].id, 4294967295u);
	assert_null(c->nodes[1].name);
	assert_null(c->nodes[1].qdevice); /* not a member: nothing to tell */
	assert_int_equal(c->nodes[1].votes, -1);
	assert_int_equal(c->nodes[1].member, TRI_FALSE);
	assert_int_equal(c->nodes[1].link_count, 2);
	assert_int_equal(c->nodes[1].links[0].latency_us, 250);
	assert_int_equal(c->nodes[1].links[0].down_count, 3);
	assert_int_equal(c->nodes[1].links[1].id, 7);
	assert_int_equal(c->nodes[1].links[1].connected, TRI_FALSE);
	assert_int_equal(c->nodes[1].links[1].latency_us, -1);
	assert_string_equal(c->nodes[1].links[1].address, "fd00::2");
	section_unref(section);
	bytes_done(&record);
	reading_done(&reading);
}

static void nothing_known_is_nothing_said(void **state)
{
	struct reading reading;
	struct bytes record = { 0 };
	struct error err = { "" };
	reading_init(&reading);
	reading_write(&reading, true, &record);
	assert_string_equal(record.data, "holter-corosync 1\nvotes -1 -1 -1 -1\nend\n");
	struct section *section = parse(&record, &err);
	assert_non_null(section);
	assert_int_equal(section->data.corosync->quorate, TRI_UNKNOWN);
	assert_int_equal(section->data.corosync->expected_votes, -1);
	assert_string_equal(section->notes[0], "no_quorum_provider");
	section_unref(section);
	bytes_done(&record);
	reading_done(&reading);
}

static void an_error_comes_back_in_its_words(void **state)
{
	struct bytes record = { 0 };
	struct error err = { "" };
	reading_write_error("corosync is not running on this host", false, &record);
	assert_null(parse(&record, &err));
	assert_string_equal(err.text, "corosync is not running on this host");
	bytes_done(&record);
}

/* A name cannot end a line and so forge what follows. */
static void control_characters_do_not_reach_a_record(void **state)
{
	struct reading reading;
	struct bytes record = { 0 };
	struct error err = { "" };
	make_reading(&reading);
	set(reading.nodes[0].name, "a\nquorate 0\x1b[2J\x7f");
	set(reading.qdevice_model, "n et\n");
	reading_write(&reading, true, &record);
	struct section *section = parse(&record, &err);
	assert_non_null(section);
	assert_int_equal(section->data.corosync->quorate, TRI_TRUE);
	assert_string_equal(section->data.corosync->nodes[0].name, "a?quorate 0?[2J?");
	assert_string_equal(section->data.corosync->qdevice->model, "n?et?");
	section_unref(section);
	bytes_done(&record);
	reading_done(&reading);
}

static void latencies_alone_are_no_change(void **state)
{
	struct reading before;
	struct reading after;
	struct bytes a = { 0 };
	struct bytes b = { 0 };
	make_reading(&before);
	make_reading(&after);
	after.nodes[1].links[0].latency_us = 900;
	reading_write(&before, false, &a);
	reading_write(&after, false, &b);
	assert_string_equal(a.data, b.data);
	assert_false(reading_latency_moved(&before, &after)); /* less than a millisecond */
	after.nodes[1].links[0].latency_us = 1250;
	assert_true(reading_latency_moved(&before, &after));
	assert_true(reading_latency_moved(&after, &before));
	before.nodes[1].links[0].latency_us = 5000;
	after.nodes[1].links[0].latency_us = 7000;
	assert_false(reading_latency_moved(&before, &after)); /* not to its double */
	after.nodes[1].links[0].latency_us = -1;
	assert_false(reading_latency_moved(&before, &after));
	/* A count of failures is a change. */
	after.nodes[1].links[0].down_count = 4;
	bytes_reset(&b);
	reading_write(&after, false, &b);
	assert_string_not_equal(a.data, b.data);
	bytes_done(&a);
	bytes_done(&b);
	reading_done(&before);
	reading_done(&after);
}

static void nodes_are_found_again_and_have_a_limit(void **state)
{
	struct reading reading;
	reading_init(&reading);
	for (uint32_t i = 1; i <= READING_NODES_MAX; i++)
		assert_non_null(reading_node(&reading, i));
	assert_null(reading_node(&reading, READING_NODES_MAX + 1));
	assert_int_equal(reading_node(&reading, 7)->id, 7);
	assert_int_equal(reading.node_count, READING_NODES_MAX);
	reading_done(&reading);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_reading_comes_back_from_its_record),
		cmocka_unit_test(nothing_known_is_nothing_said),
		cmocka_unit_test(an_error_comes_back_in_its_words),
		cmocka_unit_test(control_characters_do_not_reach_a_record),
		cmocka_unit_test(latencies_alone_are_no_change),
		cmocka_unit_test(nodes_are_found_again_and_have_a_limit),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
