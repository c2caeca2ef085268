/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "parsers/detect/detect.h"
#include "support/test.h"

#define STATUS "Last updated: Mon Mar  2 10:00:00 2026\nOnline: [ ash elm ]\n"
#define LOG    "Mar  2 10:00:01 ash crmd[7]: notice: Node elm state is now lost\n"

static const struct sample {
	const char *text;
	unsigned kinds;
} samples[] = {
	{ "<?xml version=\"1.0\"?>\n<cib epoch=\"1\">\n</cib>\n", FILE_CIB },
	{ "<pacemaker-result request=\"crm_mon\">\n</pacemaker-result>\n", FILE_STATUS_XML },
	{ "<pacemaker-result request=\"crm_simulate\">\n</pacemaker-result>\n", FILE_UNKNOWN },
	{ STATUS, FILE_STATUS_TEXT },
	{ LOG, FILE_LOG },
	{ LOG STATUS "Quorum information\n", FILE_LOG | FILE_STATUS_TEXT | FILE_QUORUM },
	{ LOG "backend web has no server available!\n", FILE_LOG },
	{ "Mar  2 10:00:01 ash cib[7]: diff: + <cib epoch=\"2\"/>\n", FILE_LOG },
	{ "# pxname,svname,status\nweb,ash,UP\n", FILE_STATISTICS },
	{ "SVNAME;PXNAME\nash;web\n", FILE_STATISTICS },
	{ "web,BACKEND,0,,0\n", FILE_STATISTICS },
	{ "web,ash,0,,0,DOWN 1/2,1\n", FILE_STATISTICS },
	{ "2: eth0: <BROADCAST,UP,LOWER_UP>\n", FILE_UNKNOWN },
	{ "Membership information\n", FILE_QUORUM },
	{ "F.2.0.0.pxname.1:KNS:str:web\n", FILE_UNKNOWN },
	{ "listen\tstats :1936 # old\n", FILE_HAPROXY_CONF },
	{ "global\n  daemon\n", FILE_HAPROXY_CONF },
	{ "backend trouble\ntotem  {\n}\nquorum {\n}\n", FILE_COROSYNC_CONF },
	{ "vrrp_instance shop {\n}\n", FILE_KEEPALIVED_CONF },
	{ "node 1: ash\nprimitive vip IPaddr2\n", FILE_CRM_CONF },
	{ "Cluster Name: shop\nCorosync Nodes:\n ash elm\n", FILE_PCS_CONF },
	{ "listen to me\n", FILE_UNKNOWN },
};

/* Appends a text with other line ends, in UTF-16 if `is_wide`. */
static void append_saved(struct bytes *out, const char *text, const char *line_end, bool is_wide)
{
	for (; *text != '\0'; text++) {
		const char same[] = { *text, '\0' };
		for (const char *c = *text == '\n' ? line_end : same; *c != '\0'; c++)
			bytes_append(out, (const char[]){ *c, '\0' }, is_wide ? 2 : 1);
	}
}

static void the_way_of_saving_does_not_change_the_kind(UNUSED void **state)
{
	static const char *const ends[] = { "\n", "\r\n", "\r" };
	static const char *const around[] = { "", "Hello Ana,\n\n", "[root@ash ~]# cat file\n",
					      "```\n" };
	unsigned seed = 86;
	for (size_t round = 0; round < 20 * ARRAY_SIZE(samples); round++) {
		const struct sample *sample = &samples[round % ARRAY_SIZE(samples)];
		const char *end = ends[(size_t)rand_r(&seed) % ARRAY_SIZE(ends)];
		const bool is_wide = rand_r(&seed) % 2 == 0;
		struct bytes data = { 0 };
		append_saved(&data, around[(size_t)rand_r(&seed) % ARRAY_SIZE(around)], end,
			     is_wide);
		append_saved(&data, sample->text, end, is_wide);
		append_saved(&data, around[(size_t)rand_r(&seed) % ARRAY_SIZE(around)], end,
			     is_wide);
		const unsigned kinds = detect_data(data.data, data.len).kinds;
		bytes_done(&data);
		if (kinds != sample->kinds)
			fail_msg("round %zu: %#x for %s", round, kinds, sample->text);
	}
}

/* In memory of the exact size, so that the sanitizers see a read beyond it. */
static void a_cut_text_has_no_other_state(UNUSED void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(samples); i++) {
		for (size_t len = 1; len < strlen(samples[i].text); len++) {
			char *exact = memcpy(xcalloc(1, len), samples[i].text, len);
			const unsigned kinds = detect_text(exact, len).kinds;
			free(exact);
			assert_int_equal(kinds & FILES_STATE & ~samples[i].kinds, 0);
		}
	}
}

static void a_refusal_has_the_reason_or_the_command(UNUSED void **state)
{
	static const char *const cases[][2] = {
		{ "", "my file is empty" },
		{ "\xef\xbb\xbf \r\n", "my file is empty" },
		{ "\x1f\x8b\x08garbage", "is a damaged compressed file" },
		{ "%PDF-1.4\n", "is a PDF document" },
		{ "hello\n", "is in an unknown format" },
		{ "backend web\n", "run: holter review 'my file'" },
		{ "[ALERT] (7) : cannot bind socket\n", "run: holter explain 'my file'" },
		{ STATUS, "run: holter status 'my file'" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err;
		const struct detected detected = detect_data(cases[i][0], strlen(cases[i][0]));
		assert_false(detect_refuse(&detected, "my file", &err));
		if (strstr(err.text, cases[i][1]) == NULL)
			fail_msg("'%s' is not in: %s", cases[i][1], err.text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_way_of_saving_does_not_change_the_kind),
		cmocka_unit_test(a_cut_text_has_no_other_state),
		cmocka_unit_test(a_refusal_has_the_reason_or_the_command),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
