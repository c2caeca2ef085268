/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "parsers/detect/split.h"
#include "support/test.h"

static const struct sample {
	unsigned kind;
	const char *text;
} samples[] = {
	{ FILE_HAPROXY_CONF,
	  "global\n  group haproxy\n  node lb1\n\nlisten web\n  bind :80\n  balanse a\n" },
	{ FILE_HAPROXY_CONF, "backend web\nserver a 192.0.2.1:80\n" },
	{ FILE_KEEPALIVED_CONF, "vrrp_script up {\n  script /bin/true\n  user root\n}\n"
				"vrrp_instance a {\nstate BACKUP\nvirtual_router_id 5\n}\n" },
	{ FILE_COROSYNC_CONF,
	  "totem {\n  version: 2\n}\nnodelist {\n  node {\n  }\n  node {\n  }\n}\n" },
	{ FILE_CRM_CONF,
	  "node 1: ash\nnode 2: elm\nprimitive vip IPaddr2 \\\n\tparams ip=a\ngroup g vip\n" },
	{ FILE_PCS_CONF,
	  "Cluster Name: shop\nCorosync Nodes:\n ash\n\nResources:\n Resource: a (class=lsb "
	  "type=b)\nCluster Properties:\n a: b\n" },
	{ FILE_CIB, "<cib epoch=\"1\">\n<a b=\"\nStack: x\"/>\n</cib>\n" },
	{ FILE_STATUS_XML, "<pacemaker-result request=\"crm_mon\">\n</pacemaker-result>\n" },
	{ SPLIT_OUTPUT, "Cluster name: shop\nStack: corosync\n\nOnline: [ ash ]\n" },
	{ SPLIT_OUTPUT, "# pxname,svname,status\nweb,ash,UP\n" },
	{ SPLIT_OUTPUT, "Keepalived_vrrp[7]: Entering FAULT STATE\n" },
	{ SPLIT_OUTPUT, "Mar  2 10:00:01 ash haproxy[7]: backend web has no server available!\n" },
};

static const struct sample *choose_other(const struct sample *last, unsigned *seed)
{
	for (;;) {
		const struct sample *sample = &samples[(size_t)rand_r(seed) % ARRAY_SIZE(samples)];
		if (last == NULL || sample->kind != last->kind)
			return sample;
	}
}

/* The run that has all of these bytes, or NULL. */
static const struct split_run *find_run(const struct vec *runs, size_t begin, size_t len)
{
	VEC_FOREACH (const struct split_run, run, runs) {
		if (run->begin <= begin && begin + len <= run->end)
			return run;
	}
	return NULL;
}

static void each_sample_stays_whole_and_keeps_its_kind(UNUSED void **state)
{
	static const char *const between[] = { "", "\n", "$ cat file\n", "! comment\n# comment\n",
					       "\nAnd here is the other one:\n\n" };
	unsigned seed = 106;
	for (size_t round = 0; round < 2000; round++) {
		const struct sample *chosen[4];
		size_t begins[ARRAY_SIZE(chosen)];
		struct bytes text = { 0 };
		struct vec runs = { 0 };
		for (size_t i = 0; i < ARRAY_SIZE(chosen); i++) {
			chosen[i] = choose_other(i == 0 ? NULL : chosen[i - 1], &seed);
			bytes_append_string(&text,
					    between[(size_t)rand_r(&seed) % ARRAY_SIZE(between)]);
			begins[i] = text.len;
			bytes_append_string(&text, chosen[i]->text);
		}
		split_find(text.data, text.len, &runs);
		for (size_t i = 0; i < ARRAY_SIZE(chosen); i++) {
			const struct split_run *run =
				find_run(&runs, begins[i], strlen(chosen[i]->text));
			if (run == NULL || run->kind != chosen[i]->kind)
				fail_msg("round %zu, sample %zu of:\n%s", round, i, text.data);
		}
		vec_done(&runs);
		bytes_done(&text);
	}
}

static void a_part_keeps_its_line_numbers_and_loses_the_remark(UNUSED void **state)
{
	static const char text[] = "backend a\n mode tcp\nand this:\nglobal_defs {\n}\n";
	struct vec runs = { 0 };
	struct bytes first = { 0 };
	struct bytes second = { 0 };
	assert_int_equal(split_find(text, strlen(text), &runs), 2);
	split_copy(text, &runs, 0, &first);
	assert_int_equal(split_copy(text, &runs, 1, &second).first_line, 4);
	assert_string_equal(first.data, "backend a\n mode tcp\n");
	assert_string_equal(second.data, "\n\n\nglobal_defs {\n}\n");
	const struct split_run *next = find_run(&runs, first.len, 1);
	assert_non_null(next);
	assert_true(next->has_remark);
	vec_done(&runs);
	bytes_done(&first);
	bytes_done(&second);
}

static void a_remark_is_no_part(UNUSED void **state)
{
	static const char text[] = "backend trouble\ntotem {\n}\nlisten up\n";
	struct vec runs = { 0 };
	assert_int_equal(split_find(text, strlen(text), &runs), 1);
	vec_done(&runs);
}

static void a_file_of_the_same_kind_needs_a_repeated_opening_and_a_break(UNUSED void **state)
{
	static const struct {
		const char *text;
		size_t parts;
	} rows[] = {
		{ "global\n daemon\nlb2:\nglobal\n daemon\n$ cat c\nglobal\n daemon\n", 3 },
		{ "global_defs {\n}\n! Configuration File for keepalived\nglobal_defs {\n}\n", 2 },
		{ "totem {\n}\nroot@elm:~# cat corosync.conf\ntotem {\n}\n", 2 },
		{ "global\n daemon\n# more\nglobal\n daemon\n", 1 },
		{ "global\n daemon\nnbthread 2\nglobal\n daemon\n", 1 },
		{ "global\n daemon\nAnd a pool:\nbackend a\n mode tcp\n", 1 },
		{ "defaults\nmode tcp\nMore:\ndefaults\nmode http\n", 1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct vec runs = { 0 };
		if (split_find(rows[i].text, strlen(rows[i].text), &runs) != rows[i].parts)
			fail_msg("%s", rows[i].text);
		vec_done(&runs);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_sample_stays_whole_and_keeps_its_kind),
		cmocka_unit_test(a_part_keeps_its_line_numbers_and_loses_the_remark),
		cmocka_unit_test(a_remark_is_no_part),
		cmocka_unit_test(a_file_of_the_same_kind_needs_a_repeated_opening_and_a_break),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
