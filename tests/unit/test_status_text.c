/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Seeded properties of the reader of status text. tests/cli/test_status_text.py compares it with crm_mon. */

#include "support/test.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "model/pacemaker.h"
#include "parsers/status_text/status_text.h"

#define ROUNDS    400
#define NODES_MAX 12
#define LEAVES    8

struct leaf {
	int node; /* -1: stopped */
	bool failed;
	bool in_group;
};

/* A cluster, and the version that prints it. */
struct sample {
	bool is_new;
	int nodes;
	struct leaf leaves[LEAVES];
	size_t failures;
};

static unsigned seed;

static int below(int limit)
{
	return rand_r(&seed) % limit;
}

static struct sample make_sample(void)
{
	struct sample sample = { .is_new = below(2) == 0, .nodes = 1 + below(NODES_MAX) };
	int group_from = below(LEAVES);
	int group_to = group_from + below(4);
	for (int i = 0; i < LEAVES; i++) {
		struct leaf *leaf = &sample.leaves[i];
		leaf->node = below(sample.nodes + 1) - 1;
		leaf->failed = leaf->node >= 0 && below(4) == 0;
		leaf->in_group = i >= group_from && i < group_to;
		sample.failures += leaf->failed;
	}
	return sample;
}

static void print_resources(const struct sample *sample, const char *bullet, struct bytes *out)
{
	for (int i = 0; i < LEAVES; i++) {
		const struct leaf *leaf = &sample->leaves[i];
		if (leaf->in_group && (i == 0 || !sample->leaves[i - 1].in_group))
			bytes_printf(out, "%sResource Group: shop%s\n", bullet,
				     sample->is_new ? ":" : "");
		bytes_printf(out, "%s%sservice_%d\t(ocf:%sheartbeat:Filesystem):\t",
			     leaf->in_group ? "  " : "", bullet, i, sample->is_new ? "" : ":");
		if (leaf->node < 0)
			bytes_append_string(out, "Stopped\n");
		else
			bytes_printf(out, "%s node-%d.example.org\n",
				     leaf->failed ? "FAILED" : "Started", leaf->node);
	}
}

#define REASON "the device (sdb) is missing at boot"
#define TIME   "Tue Nov  3 04:02:00 2026"

static void print_sample(const struct sample *sample, struct bytes *out)
{
	const char *bullet = sample->is_new ? "  * " : " ";
	bytes_printf(out,
		     "%sCurrent DC: node-0.example.org (version 2.0.0-1) - partition with quorum\n",
		     bullet);
	bytes_printf(out, "%s%d nodes configured\n%s%d resources configured\n\n%sOnline: [", bullet,
		     sample->nodes, bullet, LEAVES, bullet);
	for (int i = 0; i < sample->nodes; i++)
		bytes_printf(out, " node-%d.example.org", i);
	bytes_append_string(out, " ]\n\nFull list of resources:\n");
	print_resources(sample, bullet, out);
	if (sample->failures > 0)
		bytes_append_string(out, "\nFailed Resource Actions:\n");
	for (int i = 0; i < LEAVES; i++) {
		if (sample->leaves[i].failed && sample->is_new)
			bytes_printf(out,
				     "  * service_%d 10s-interval monitor on node-%d.example.org "
				     "returned 'not running' (" REASON ") at " TIME " after 17ms\n",
				     i, sample->leaves[i].node);
		else if (sample->leaves[i].failed)
			bytes_printf(out,
				     "* service_%d_monitor_10000 on node-%d.example.org 'not "
				     "running' (7): call=9, "
				     "status=complete, exitreason='" REASON
				     "',\n    last-rc-change='" TIME "', queued=0ms, exec=17ms\n",
				     i, sample->leaves[i].node);
	}
}

/* Breaks lines between words, as a mail program does. */
static void wrap(struct bytes *text, size_t width)
{
	size_t begin = 0;
	size_t blank = 0;
	for (size_t i = 0; i < text->len; i++) {
		if (text->data[i] == '\n')
			begin = i + 1;
		if (text->data[i] == ' ' || text->data[i] == '\t')
			blank = i;
		if (i >= begin + width && blank > begin) {
			text->data[blank] = '\n';
			begin = blank + 1;
		}
	}
}

/* The first status in a text, or NULL. */
static const struct pacemaker *read_text(const char *data, size_t len, struct arena *arena)
{
	struct status_text_sample sample;
	struct status_text *text = status_text_new(data, len, NULL);
	bool found = status_text_next(text, arena, &sample);
	status_text_free(text);
	return found ? sample.model : NULL;
}

static void assert_resources(const struct pacemaker *model, const struct sample *sample,
			     struct arena *arena)
{
	int count = 0;
	for (size_t i = 0; i < model->resource_count; i++) {
		const struct pcmk_resource *r = &model->resources[i];
		if (r->kind != PCMK_PRIMITIVE)
			continue;
		assert_true(count < LEAVES);
		const struct leaf *leaf = &sample->leaves[count];
		assert_string_equal(r->id, arena_printf(arena, "service_%d", count++));
		assert_string_equal(r->agent, "ocf:heartbeat:Filesystem");
		assert_int_equal(r->failed, tri_of(leaf->failed));
		assert_int_equal(r->parent >= 0, leaf->in_group);
		assert_int_equal(r->node_count, leaf->node >= 0);
		if (leaf->node >= 0)
			assert_string_equal(r->nodes[0],
					    arena_printf(arena, "node-%d.example.org", leaf->node));
	}
	assert_int_equal(count, LEAVES);
}

static void a_wrapped_status_in_a_mail_is_read_as_printed(void **state)
{
	seed = 1;
	for (int round = 0; round < ROUNDS; round++) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		const struct sample sample = make_sample();
		bytes_append_string(&text, "Hello,\nthis is what we see:\n");
		print_sample(&sample, &text);
		bytes_append_string(
			&text, "\nNov  3 04:02:00 oak crmd[7]: notice: State transition\nThanks\n");
		wrap(&text, 60 + (size_t)below(19));
		const struct pacemaker *model = read_text(text.data, text.len, arena);
		assert_non_null(model);
		assert_int_equal(model->omitted,
				 PCMK_OMITS_ATTRIBUTES | PCMK_OMITS_TICKETS | PCMK_OMITS_BANS);
		assert_int_equal(model->summary.quorate, TRI_TRUE);
		assert_int_equal(model->node_count, sample.nodes);
		assert_resources(model, &sample, arena);
		assert_int_equal(model->failure_count, sample.failures);
		for (size_t i = 0; i < model->failure_count; i++) {
			const struct pcmk_failure *failure = &model->failures[i];
			assert_int_equal(failure->rc, 7);
			assert_int_equal(failure->interval_ms, 10000);
			assert_int_equal(failure->exec_ms, 17);
			assert_string_equal(failure->exit_reason, REASON);
			assert_string_equal(failure->last_change.text, TIME);
		}
		bytes_done(&text);
		arena_free(arena);
	}
}

static void a_part_is_never_taken_for_the_whole(void **state)
{
	seed = 2;
	for (int round = 0; round < ROUNDS; round++) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		const struct sample sample = make_sample();
		print_sample(&sample, &text);
		size_t from = below(2) == 0 ? 0 : (size_t)below((int)text.len);
		size_t len = (size_t)below((int)(text.len - from));
		const struct pacemaker *model = read_text(text.data + from, len, arena);
		size_t leaves = 0;
		for (size_t i = 0; model != NULL && i < model->resource_count; i++)
			leaves += model->resources[i].kind == PCMK_PRIMITIVE;
		if (model != NULL && !pacemaker_omits(model, PCMK_OMITS_NODES))
			assert_int_equal(model->node_count, sample.nodes);
		if (model != NULL &&
		    !pacemaker_omits(model, PCMK_OMITS_RESOURCES | PCMK_OMITS_INACTIVE))
			assert_int_equal(leaves, LEAVES);
		bytes_done(&text);
		arena_free(arena);
	}
}

static void a_damaged_status_keeps_the_promises_of_the_model(void **state)
{
	static const char noise[] = " \t\n:()[]'*@,=\0";
	seed = 3;
	for (int round = 0; round < ROUNDS; round++) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		const struct sample sample = make_sample();
		print_sample(&sample, &text);
		for (int i = 0; i < 30; i++)
			text.data[below((int)text.len)] = noise[below(sizeof(noise) - 1)];
		const struct pacemaker *model = read_text(text.data, text.len, arena);
		for (size_t i = 0; model != NULL && i < model->node_count; i++)
			assert_non_null(model->nodes[i].name);
		for (size_t i = 0; model != NULL && i < model->resource_count; i++) {
			const struct pcmk_resource *r = &model->resources[i];
			assert_non_null(r->id);
			assert_true(r->parent < (int32_t)i);
			for (size_t n = 0; n < r->node_count; n++)
				assert_non_null(r->nodes[n]);
		}
		bytes_done(&text);
		arena_free(arena);
	}
}

/* The value of a node's attribute, or "". */
static const char *attribute_of(const struct pcmk_node *node, const char *name)
{
	const char *value = pcmk_attribute(node, name);
	return value == NULL ? "" : value;
}

static void empty_cells_of_a_hana_table_shift_no_column(void **state)
{
	static const char *const titles[] = { "clone_state", "roles", "site", "sra", "sync_state" };
	seed = 4;
	for (int round = 0; round < ROUNDS; round++) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		const char *cells[NODES_MAX][ARRAY_SIZE(titles)];
		const int hosts = 1 + below(NODES_MAX);
		const int width = 12 + below(9);
		bytes_printf(&text, "%-*s", width, "Hosts");
		for (size_t k = 0; k < ARRAY_SIZE(titles); k++)
			bytes_printf(&text, "%-*s", width, titles[k]);
		bytes_append_string(&text, "\n--------");
		for (int i = 0; i < hosts; i++) {
			bytes_printf(&text, "\nhost%-*d", width - 4, i);
			for (size_t k = 0; k < ARRAY_SIZE(titles); k++) {
				cells[i][k] = below(3) == 0
						      ? ""
						      : arena_printf(arena, "v%d", below(99999));
				bytes_printf(&text, "%-*s", width, cells[i][k]);
			}
		}
		bytes_append_string(&text, "\noak:~ # exit\n");
		const struct pacemaker *model = read_text(text.data, text.len, arena);
		assert_non_null(model);
		assert_int_equal(model->node_count, hosts);
		for (int i = 0; i < hosts; i++) {
			for (size_t k = 0; k < ARRAY_SIZE(titles); k++)
				assert_string_equal(
					attribute_of(&model->nodes[i],
						     arena_printf(arena, "hana_sid_%s", titles[k])),
					cells[i][k]);
		}
		for (int damage = 0; damage < 8; damage++) {
			text.data[below((int)text.len)] = " \n\t>x"[below(5)];
			model = read_text(text.data, text.len, arena);
			for (size_t i = 0; model != NULL && i < model->node_count; i++)
				assert_non_null(model->nodes[i].name);
		}
		bytes_done(&text);
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_wrapped_status_in_a_mail_is_read_as_printed),
		cmocka_unit_test(empty_cells_of_a_hana_table_shift_no_column),
		cmocka_unit_test(a_part_is_never_taken_for_the_whole),
		cmocka_unit_test(a_damaged_status_keeps_the_promises_of_the_model),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
