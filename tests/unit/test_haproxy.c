/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/list.h"
#include "model/haproxy.h"
#include "model/tri.h"
#include "support/fixture.h"
#include "support/haproxy_dump.h"
#include "support/pieces.h"
#include "support/test.h"

static const struct source file = {
	.kind = SOURCE_FILE, .section = SECTION_HAPROXY, .spec = "file:x", .target = "x"
};
static const struct source unix_socket = {
	.kind = SOURCE_UNIX, .section = SECTION_HAPROXY, .spec = "unix:/run/x", .target = "/run/x"
};

static struct section *parse_text(const struct source *source, const char *text)
{
	struct error err = { "" };
	struct section *section =
		collector_parse(&haproxy_collector, source, text, strlen(text), NULL, &err);
	if (section == NULL)
		fail_msg("not read: %s", err.text);
	return section;
}

static struct section *parse_fixture(const struct source *source, const char *name)
{
	char path[128];
	struct error err = { "" };
	snprintf(path, sizeof(path), "haproxy/%s", name);
	struct bytes data = fixture_read(path);
	struct section *section =
		collector_parse(&haproxy_collector, source, data.data, data.len, NULL, &err);
	if (section == NULL)
		fail_msg("%s not read: %s", name, err.text);
	bytes_done(&data);
	return section;
}

static const struct hap_row *row_of(const struct section *section, const char *proxy,
				    const char *name)
{
	const struct haproxy *h = section->data.haproxy;
	for (size_t i = 0; i < h->row_count; i++) {
		if (strcmp(h->rows[i].proxy, proxy) == 0 && strcmp(h->rows[i].name, name) == 0)
			return &h->rows[i];
	}
	fail_msg("no row %s/%s", proxy, name);
	return NULL;
}

static void a_real_answer(void **state)
{
	struct section *section = parse_fixture(&unix_socket, "all-up.csv");
	const struct haproxy *h = section->data.haproxy;
	assert_int_equal(section->kind, SECTION_HAPROXY);
	assert_int_equal(section->taken_wall_ms, -1);
	assert_int_equal(section->note_count, 0);

	assert_non_null(h->info);
	assert_string_equal(h->info->node, "labnode");
	assert_non_null(strstr(h->info->version, "2.6"));
	assert_true(h->info->pid > 1);
	assert_int_equal(h->info->process_num, 1);
	assert_int_equal(h->info->max_connections, 2000);
	assert_int_equal(h->info->stopping, 0);
	assert_true(h->info->threads >= 1);
	assert_true(h->info->start_time_s > 1500000000);
	assert_in_range(h->info->idle_percent, 0, 100);

	const struct hap_row *row = row_of(section, "fe_web", "FRONTEND");
	assert_int_equal(row->type, HAP_FRONTEND);
	assert_int_equal(row->state, HAP_STATE_OPEN);
	assert_string_equal(row->status, "OPEN");
	assert_int_equal(row->numbers[HAP_STOT], 10);
	assert_int_equal(row->numbers[HAP_QCUR], -1); /* a frontend has no queue */
	assert_null(row->texts[HAP_CHECK_STATUS]);
	assert_string_equal(row->texts[HAP_MODE], "http");

	row = row_of(section, "fe_web", "odd, \"name\" here");
	assert_int_equal(row->type, HAP_LISTENER);
	assert_string_equal(row->texts[HAP_ADDR], "127.0.0.1:18401");
	assert_int_equal(row_of(section, "be_web", "BACKEND")->type, HAP_BACKEND);
	row = row_of(section, "be_web", "node1");
	assert_int_equal(row->type, HAP_SERVER);
	assert_int_equal(row->state, HAP_STATE_UP);
	assert_int_equal(row->numbers[HAP_WEIGHT], 100);
	assert_int_equal(row->numbers[HAP_SLIM], -1); /* no limit is not 0 */
	assert_string_equal(row->texts[HAP_COOKIE], "n1");
	assert_string_equal(row_of(section, "be_api", "node1")->texts[HAP_TRACKED], "be_web/node1");
	assert_int_equal(row_of(section, "be_api", "node3")->state, HAP_STATE_NO_CHECK);
	assert_int_equal(row_of(section, "be_api", "byname")->state, HAP_STATE_MAINT);
	assert_int_equal(h->malformed_count, 0);
	section_unref(section);
}

static void words_with_quotes_and_commas(void **state)
{
	struct section *section = parse_fixture(&unix_socket, "agent-down-quoted.csv");
	assert_string_equal(row_of(section, "be_api", "node2")->texts[HAP_LAST_AGT],
			    "via agent : down (no, \"service\" here)");
	assert_int_equal(row_of(section, "be_api", "node2")->state, HAP_STATE_DOWN);
	assert_non_null(strstr(row_of(section, "be_cache", "cache1")->texts[HAP_LAST_CHK],
			       "comment: expect, \"pong\" please"));
	assert_int_equal(row_of(section, "fe_other", "FRONTEND")->state, HAP_STATE_PAUSED);
	section_unref(section);

	section = parse_fixture(&unix_socket, "newline-in-cell.csv");
	assert_string_equal(row_of(section, "be", "node1")->texts[HAP_LAST_CHK],
			    "220 first line,\n\"second\" line\r\nthird");
	assert_int_equal(section->data.haproxy->row_count, 4);
	section_unref(section);
}

static void a_status_is_known_by_its_first_word(void **state)
{
	static const struct {
		const char *status;
		enum hap_state state;
	} cases[] = {
		{ "UP", HAP_STATE_UP },
		{ "UP 1/3", HAP_STATE_UP },
		{ "UP -1/3", HAP_STATE_UP },
		{ "UP (UNPUB) (2/2)", HAP_STATE_UP },
		{ "up", HAP_STATE_UP },
		{ "DOWN", HAP_STATE_DOWN },
		{ "DOWN (agent)", HAP_STATE_DOWN },
		{ "Down 1/2", HAP_STATE_DOWN },
		{ "MAINT", HAP_STATE_MAINT },
		{ "MAINT(via)", HAP_STATE_MAINT },
		{ "MAINT (via be/s1)", HAP_STATE_MAINT },
		{ "MAINT (resolution)", HAP_STATE_MAINT },
		{ "DRAIN", HAP_STATE_DRAIN },
		{ "DRAIN (agent)", HAP_STATE_DRAIN },
		{ "NOLB 1/3", HAP_STATE_NOLB },
		{ "no check", HAP_STATE_NO_CHECK },
		{ "NO CHECK", HAP_STATE_NO_CHECK },
		{ "OPEN", HAP_STATE_OPEN },
		{ "FULL", HAP_STATE_FULL },
		{ "PAUSED", HAP_STATE_PAUSED },
		{ "STOP", HAP_STATE_STOPPED },
		{ "WAITING", HAP_STATE_WAITING },
		{ "UPS", HAP_STATE_UNKNOWN },
		{ "no checkers", HAP_STATE_UNKNOWN },
		{ "FOOBAR", HAP_STATE_UNKNOWN },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char text[128];
		snprintf(text, sizeof(text), "# pxname,svname,status,type,\nbe,s,%s,2,\n",
			 cases[i].status);
		struct section *section = parse_text(&file, text);
		assert_int_equal(section->data.haproxy->row_count, 1);
		assert_int_equal(section->data.haproxy->rows[0].state, cases[i].state);
		assert_string_equal(section->data.haproxy->rows[0].status, cases[i].status);
		section_unref(section);
	}
}

static void a_row_with_too_few_or_too_many_cells_is_kept_apart(void **state)
{
	struct section *section = parse_fixture(&unix_socket, "missing-comma-1.6.csv");
	const struct haproxy *h = section->data.haproxy;
	assert_int_equal(h->malformed_count, 2);
	assert_int_equal(h->malformed[0].line, 3);
	assert_true(strncmp(h->malformed[0].text, "fe,odd, \"q\" name,", 17) == 0);
	assert_int_equal(h->malformed[1].line, 5);
	assert_non_null(strstr(h->malformed[1].text, "DRAIN (agent)100"));
	assert_int_equal(h->row_count, 4);
	assert_int_equal(row_of(section, "be", "node1")->state, HAP_STATE_UP);
	section_unref(section);

	section = parse_fixture(&file, "malformed.csv");
	h = section->data.haproxy;
	assert_int_equal(h->malformed_count, 2);
	assert_int_equal(h->malformed[0].line, 3);
	assert_int_equal(h->malformed[1].line, 5);
	assert_int_equal(h->row_count, 3);
	section_unref(section);
}

/* HAProxy 2.3.0 to 2.3.2, where two threads write at once. */
static void a_row_without_a_name_or_state_is_kept_apart(void **state)
{
	struct section *section = parse_text(&file, "# pxname,svname,status,weight,\n"
						    "be,s1,UP,1,\nbe,,UP,1,\nbe,s3,,1,\n,s4,UP,1,\n"
						    "be,BACKEND,UP,3,\n");
	assert_int_equal(section->data.haproxy->malformed_count, 3);
	assert_int_equal(section->data.haproxy->malformed[0].line, 3);
	assert_int_equal(section->data.haproxy->row_count, 2);
	section_unref(section);

	/* The last one may be the backend's, so that nothing is missing. */
	section = parse_text(&file, "# pxname,svname,status,weight,\n"
				    "fe,FRONTEND,OPEN,,\nbe,s1,UP,1,\n,,UP,1,\n");
	assert_int_equal(section->data.haproxy->malformed_count, 1);
	assert_int_equal(section->data.haproxy->row_count, 2);
	section_unref(section);
}

static void lines_count_from_the_start_of_the_answer(void **state)
{
	struct section *section = parse_text(&file, "Name: HAProxy\nPid: 7\n\n"
						    "# pxname,svname,status,\n"
						    "a,b,\"x\ny\",\nbad,\n");
	assert_int_equal(section->data.haproxy->malformed_count, 1);
	assert_int_equal(section->data.haproxy->malformed[0].line, 7);
	assert_string_equal(section->data.haproxy->malformed[0].text, "bad,");
	section_unref(section);
}

static void odd_headers(void **state)
{
	struct section *section = parse_fixture(&file, "duplicate-columns.csv");
	assert_int_equal(row_of(section, "fe", "FRONTEND")->numbers[HAP_SCUR], 3);
	assert_int_equal(row_of(section, "be", "node1")->numbers[HAP_WEIGHT], 1);
	section_unref(section);

	section = parse_fixture(&file, "null-column.csv");
	assert_string_equal(row_of(section, "be", "BACKEND")->status, "UP (UNPUB) (1/1)");
	assert_int_equal(row_of(section, "be", "BACKEND")->state, HAP_STATE_UP);
	section_unref(section);

	section = parse_fixture(&file, "old-1.3-paste.csv");
	assert_int_equal(section->data.haproxy->row_count, 4);
	assert_int_equal(row_of(section, "be", "node2")->state, HAP_STATE_DOWN);
	/* Columns that the version does not have are not known. */
	assert_int_equal(row_of(section, "be", "node2")->numbers[HAP_CHECK_CODE], -1);
	assert_null(row_of(section, "be", "node2")->texts[HAP_ADDR]);
	section_unref(section);

	section = parse_fixture(&file, "odd-words.csv");
	assert_int_equal(section->data.haproxy->row_count, 10);
	assert_int_equal(section->data.haproxy->malformed_count, 1); /* all was blanked out */
	section_unref(section);

	section = parse_fixture(&file, "crlf.csv");
	assert_int_equal(section->data.haproxy->row_count, 3);
	assert_int_equal(section->data.haproxy->malformed_count, 0);
	section_unref(section);
}

static void a_missing_header_is_said(void **state)
{
	struct section *section = parse_fixture(&file, "no-header.csv");
	assert_int_equal(section->note_count, 1);
	assert_string_equal(section->notes[0], "no_header");
	assert_int_equal(section->data.haproxy->row_count, 4);
	assert_string_equal(row_of(section, "be", "node1")->texts[HAP_ADDR], "10.0.0.1:80");
	assert_int_equal(row_of(section, "be", "node2")->state, HAP_STATE_NOLB);
	section_unref(section);
}

static void a_running_check_has_no_code(void **state)
{
	struct section *section = parse_text(&file, "# pxname,svname,check_status,check_code,\n"
						    "be,s1,* L7OK,0,\nbe,s2,L7OK,200,\n"
						    "be,s3,L7OK,0,\nbe,s4,,,\n");
	const struct hap_row *rows = section->data.haproxy->rows;
	assert_string_equal(rows[0].texts[HAP_CHECK_STATUS], "L7OK");
	assert_int_equal(rows[0].check_running, TRI_TRUE);
	assert_int_equal(rows[0].numbers[HAP_CHECK_CODE], -1);
	assert_int_equal(rows[1].check_running, TRI_FALSE);
	assert_int_equal(rows[1].numbers[HAP_CHECK_CODE], 200);
	assert_int_equal(rows[2].numbers[HAP_CHECK_CODE], 0);
	assert_null(rows[3].texts[HAP_CHECK_STATUS]);
	section_unref(section);
}

/* " at initial connection step of tcp-check" begins with a blank. */
static void blanks_are_kept_in_words_and_dropped_around_names(void **state)
{
	struct section *section =
		parse_text(&file, "# pxname, svname, status, last_chk, check_status, last_agt,\n"
				  "be, s1, UP, at step 1, L7OK, ,\n"
				  "be, BACKEND, UP,,,,\n");
	const struct hap_row *rows = section->data.haproxy->rows;
	assert_string_equal(rows[0].name, "s1");
	assert_int_equal(rows[0].state, HAP_STATE_UP);
	assert_string_equal(rows[0].texts[HAP_LAST_CHK], " at step 1");
	assert_string_equal(rows[0].texts[HAP_CHECK_STATUS], "L7OK");
	assert_null(rows[0].texts[HAP_LAST_AGT]);
	assert_int_equal(rows[1].type, HAP_BACKEND);
	section_unref(section);

	section = parse_text(&file, "pxname;svname;status;last_chk\nbe;s1;UP; at step 1 \n");
	assert_string_equal(section->data.haproxy->rows[0].texts[HAP_LAST_CHK], "at step 1");
	section_unref(section);
}

/* Of a third of all readings HAProxy leaves out what the check said, as the next one is under way. */
static void a_running_check_says_what_the_last_one_did(void **state)
{
	static const char header[] = "# pxname,svname,check_status,check_code,last_chk,"
				     "agent_status,agent_code,last_agt,\n";
	struct source source = file;
	char text[512];
	snprintf(text, sizeof(text), "%s%s", header,
		 "be,s1,L7STS,503,Service Unavailable,L7STS,0,via agent : down,\n"
		 "be,s2,L4CON,,Connection refused,,,,\nbe,s3,L7OK,200,OK,,,,\n");
	struct section *full = parse_text(&source, text);
	snprintf(text, sizeof(text), "%s%s", header,
		 "be,s1,* L7STS,0,,* L7STS,0,,\n"
		 "be,s2,* L7OK,0,,,,,\nbe,s4,* L7OK,0,,,,,\n");
	source.last = full;
	struct section *next = parse_text(&source, text);
	source.last = next;
	struct section *after = parse_text(&source, text);
	section_unref(full);
	section_unref(next);

	const struct hap_row *rows = after->data.haproxy->rows;
	assert_string_equal(rows[0].texts[HAP_CHECK_STATUS], "L7STS");
	assert_int_equal(rows[0].numbers[HAP_CHECK_CODE], 503);
	assert_string_equal(rows[0].texts[HAP_LAST_CHK], "Service Unavailable");
	assert_string_equal(rows[0].texts[HAP_AGENT_STATUS], "L7STS");
	assert_string_equal(rows[0].texts[HAP_LAST_AGT], "via agent : down");
	/* What another check said, and another server's, are not its own. */
	for (int i = 1; i < 3; i++) {
		assert_int_equal(rows[i].numbers[HAP_CHECK_CODE], -1);
		assert_null(rows[i].texts[HAP_LAST_CHK]);
	}
	section_unref(after);
}

static void numbers_that_are_none_are_not_known(void **state)
{
	static const struct {
		const char *cell;
		int64_t value;
	} cases[] = {
		{ "0", 0 },
		{ "000000000000000000000000012", 12 },
		{ "9223372036854775807", INT64_MAX },
		{ "9223372036854775808", -1 },
		{ "18446744073709551615", -1 },
		{ "99999999999999999999999999999999", -1 },
		{ "-3", -3 },
		{ "12x", -1 },
		{ "1.5", -1 },
		{ " 1", 1 },
		{ "12.0", 12 }, /* as spreadsheets write them */
		{ "1.4393E+05", 143930 },
		{ "\"1,234,567\"", 1234567 },
		{ "12.345.678", 12345678 },
		{ "143 930", 143930 },
		{ "\"1,23,456\"", -1 },
		{ "1.234", 1234 },
		{ "1.000", 1000 },
		{ "\"1950,00\"", 1950 },
		{ "\"1,950.0\"", 1950 },
		{ "\"1,4393E+05\"", 143930 },
		{ "1.50", -1 },
		{ "9.9E+99", -1 },
		{ "-", -1 },
		{ "", -1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char text[128];
		snprintf(text, sizeof(text), "# pxname,svname,bin,\nbe,s,%s,\n", cases[i].cell);
		struct section *section = parse_text(&file, text);
		assert_int_equal(section->data.haproxy->rows[0].numbers[HAP_BIN], cases[i].value);
		section_unref(section);
	}
}

static void info_is_read_in_any_order_and_form(void **state)
{
	struct section *section =
		parse_text(&unix_socket, "Name: HAProxy\nStopping: 1\nSslRate:0\n"
					 "Unstoppable Jobs: 3\nPid:42\n"
					 "description: \"Lab, with \"\"quotes\"\"\"\n"
					 "node: \nUptime_sec: 99\n\n"
					 "# pxname,svname,\n\n");
	const struct hap_info *info = section->data.haproxy->info;
	assert_int_equal(info->stopping, 1);
	assert_int_equal(info->pid, 42);
	assert_int_equal(info->uptime_s, 99);
	assert_string_equal(info->description, "Lab, with \"quotes\"");
	assert_null(info->node);
	assert_null(info->version);
	assert_int_equal(info->idle_percent, -1);
	assert_int_equal(section->data.haproxy->row_count, 0);
	section_unref(section);

	/* Versions before 1.7 escape nothing; a quote there must not swallow lines. */
	section = parse_text(&file, "Name: HAProxy\ndescription: a,\"\nPid: 42\n\n"
				    "# pxname,svname,\nbe,s,\n");
	assert_string_equal(section->data.haproxy->info->description, "a,\"");
	assert_int_equal(section->data.haproxy->info->pid, 42);
	section_unref(section);

	/* A spreadsheet makes a row of each line. */
	section = parse_text(&file, "\"Name: HAProxy\";;;\r\n\"node: lb1\";;;\r\nPid: 42;;;\r\n"
				    ";;;\r\n\"# pxname\";svname;status;type\r\nbe;s;UP;2\r\n");
	assert_string_equal(section->data.haproxy->info->node, "lb1");
	assert_int_equal(section->data.haproxy->info->pid, 42);
	section_unref(section);
}

static void a_page_over_http_has_no_empty_line_and_no_info(void **state)
{
	const struct source http = { .kind = SOURCE_HTTP, .section = SECTION_HAPROXY };
	const struct outcome outcome = { .http_status = 200, .content_type = "text/plain" };
	struct error err = { "" };
	struct bytes data = fixture_read("haproxy/http.csv");
	struct section *section =
		collector_parse(&haproxy_collector, &http, data.data, data.len, &outcome, &err);
	assert_non_null(section);
	assert_null(section->data.haproxy->info);
	assert_int_equal(row_of(section, "be_web", "node1")->state, HAP_STATE_UP);
	section_unref(section);
	bytes_done(&data);
}

static void a_nul_byte_cuts_no_name(void **state)
{
	static const char text[] = "# pxname,svname,\nbe,s\0hidden,\n";
	struct error err = { "" };
	struct section *section =
		collector_parse(&haproxy_collector, &file, text, sizeof(text) - 1, NULL, &err);
	assert_non_null(section);
	assert_string_equal(section->data.haproxy->rows[0].name, "s\x1ahidden");
	section_unref(section);
}

static void two_tables_and_what_follows_them(void **state)
{
	struct section *section = parse_text(&file, "# pxname,svname,scur,\na,s,1,\n\n"
						    "# pxname,scur,svname,\nb,2,s,\n\n"
						    "1\n# be_id be_name\nx,y\n");
	const struct haproxy *h = section->data.haproxy;
	assert_int_equal(h->row_count, 2);
	assert_int_equal(h->malformed_count, 0);
	assert_int_equal(row_of(section, "a", "s")->numbers[HAP_SCUR], 1);
	assert_int_equal(row_of(section, "b", "s")->numbers[HAP_SCUR], 2);
	section_unref(section);
}

static void a_table_goes_on_behind_a_pagers_mark(void **state)
{
	struct section *section = parse_text(&file, "# pxname,svname,scur,\na,s,1,\n--More--\n"
						    "a,t,2,\n");
	assert_int_equal(section->data.haproxy->row_count, 2);
	section_unref(section);
}

#define HEADER \
	"# pxname,svname,qcur,qmax,scur,smax,slim,stot,bin,bout,dreq,dresp,ereq,econ,eresp,wretr," \
	"wredis,status,weight,act,bck,chkfail,chkdown,lastchg,downtime,qlimit,pid,iid,sid," \
	"throttle," \
	"lbtot,tracked,type,rate,check_desc,"

/* A row of that header: the sessions, the status, how often it was down, since when it is so, the process, the proxy's number,
 * the type. */
#define ROW(name, stot, status, downs, since, pid, iid, type) \
	name ",0,0,0,0,0," stot ",0,0,,0,,0,0,0,0," status ",1,1,0,0," downs "," since ",0,," pid \
	     "," iid ",1,,0,," type ",0,,\n"
/* A server and its backend, whose state has the age `all`. */
#define WEB(stot, status, downs, since, all, pid) \
	ROW("web,one", stot, status, downs, since, pid, "4", "2") \
	ROW("web,BACKEND", stot, "UP", "0", all, pid, "4", "1")
#define INFO(node, pid) "Name: HAProxy\nPid: " pid "\nnode: " node "\n\n"

static void the_newest_of_several_statistics_counts(void **state)
{
	static const struct {
		const char *text;
		size_t rows;
		enum hap_state state; /* of web/one */
		const char *refused;
	} cases[] = {
		{ HEADER "\n" WEB("5", "UP", "0", "10", "10",
				  "1") "\nSun Mar  1 10:00:01 UTC 2026\n" HEADER
				       "\n" WEB("7", "DOWN", "1", "2", "70", "1") "\n",
		  2, HAP_STATE_DOWN, NULL },
		/* The same one twice, and nothing has happened. */
		{ HEADER "\n" WEB("5", "DOWN", "1", "10", "20", "1") HEADER
		  "\n" WEB("5", "DOWN", "1", "10", "20", "1"),
		  2, HAP_STATE_DOWN, NULL },
		/* Two processes, each twice. */
		{ HEADER "\n" WEB("5", "UP", "0", "10", "10", "1") HEADER
		  "\n" WEB("5", "UP", "0", "10", "10", "2") HEADER
		  "\n" WEB("6", "DOWN", "1", "1", "12", "1") HEADER
		  "\n" WEB("6", "DOWN", "1", "1", "12", "2"),
		  4, HAP_STATE_DOWN, NULL },
		/* The process was restarted in between, as the clock shows. */
		{ "Sun Mar  1 23:59:31 UTC 2026\n" HEADER
		  "\n" WEB("500", "UP", "0", "1000", "1000",
			   "1") "\nMon Mar  2 00:00:01 UTC 2026\n" HEADER
				"\n" WEB("1", "DOWN", "1", "9", "11", "1"),
		  2, HAP_STATE_DOWN, NULL },
		/* A day later. */
		{ "10:00:00\n" HEADER
		  "\n" WEB("500", "UP", "0", "1000", "1000", "1") "\n10:00:01\n" HEADER "\n" WEB(
			  "700", "UP", "0", "87401", "87401", "1"),
		  2, HAP_STATE_UP, NULL },
		/* Another proxy of the same. */
		{ HEADER "\n" WEB("5", "UP", "0", "10", "10", "1") "\n" HEADER "\n" ROW(
			  "mail,BACKEND", "1", "UP", "0", "10", "1", "5", "1"),
		  3, HAP_STATE_UP, NULL },
		/* The process id is the same. */
		{ INFO("lb1", "77") HEADER "\n" WEB("5", "UP", "0", "900", "900", "1") "\n" INFO(
			  "lb1", "77") HEADER "\n" WEB("6", "UP", "0", "9", "12", "1"),
		  2, HAP_STATE_UP, NULL },
		/* Two HAProxys: one counts less, has run longer or for a shorter time, or has another view of a server. */
		{ HEADER "\n" WEB("500", "UP", "0", "10", "10",
				  "1") "\n" HEADER "\n" WEB("1", "DOWN", "1", "99", "99", "1"),
		  0, 0, "output from two HAProxy instances" },
		{ HEADER "\n" WEB("5", "DOWN", "1", "700", "9000",
				  "1") "\n" HEADER "\n" WEB("9", "UP", "1", "4000", "4000", "1"),
		  0, 0, "output from two HAProxy instances" },
		{ HEADER "\n" WEB("0", "DOWN", "1", "700", "720",
				  "1") "\n" HEADER "\n" WEB("0", "UP", "1", "721", "721", "1"),
		  0, 0, "output from two HAProxy instances" },
		{ "10:00:00\n" HEADER "\n" WEB("5", "DOWN", "1", "700", "9000",
					       "1") "\n10:00:02\n" HEADER
						    "\n" WEB("9", "UP", "1", "4000", "4000", "1"),
		  0, 0, "output from two HAProxy instances" },
		{ INFO("lb", "77") HEADER
		  "\n" WEB("5", "DOWN", "1", "700", "9000",
			   "1") "\n10:00:02\n" HEADER "\n" WEB("9", "UP", "1", "4000", "4000", "1"),
		  0, 0, "output from two HAProxy instances" },
		{ HEADER "\n" WEB("5", "UP", "0", "10", "10", "1") "\n" HEADER "\n" ROW(
			  "mail,BACKEND", "1", "UP", "0", "10", "1", "4", "1"),
		  0, 0, "output from two HAProxy instances" },
		{ HEADER "\n" ROW("all,FRONTEND", "1", "OPEN", "", "", "1", "2", "0")
			  WEB("5", "DOWN", "1", "10", "10", "1") "\n" HEADER "\n" ROW(
				  "all,FRONTEND", "2", "OPEN", "", "", "1", "2", "0")
				  ROW("mail,BACKEND", "1", "UP", "0", "10", "1", "4", "1"),
		  0, 0, "output from two HAProxy instances" },
		{ INFO("lb1", "77") HEADER "\n" WEB("5", "UP", "0", "10", "10", "1") "\n" INFO(
			  "lb2", "77") HEADER "\n" WEB("5", "UP", "0", "10", "10", "1"),
		  0, 0, "lb1 and lb2" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { "" };
		struct section *section = collector_parse(&haproxy_collector, &file, cases[i].text,
							  strlen(cases[i].text), NULL, &err);
		if ((section == NULL) != (cases[i].refused != NULL) ||
		    (section == NULL && strstr(err.text, cases[i].refused) == NULL))
			fail_msg("%zu: %s", i, err.text);
		if (section == NULL)
			continue;
		assert_int_equal(section->data.haproxy->row_count, cases[i].rows);
		assert_int_equal(section->data.haproxy->malformed_count, 0);
		assert_int_equal(row_of(section, "web", "one")->state, cases[i].state);
		section_unref(section);
	}
}

/* Spreadsheets use other separators, quote some cells, and leave empty cells out. */
static void a_table_as_a_spreadsheet_saves_it(void **state)
{
	static const char *const texts[] = {
		"pxname;svname;a;b;c;d;e;f;g;h;i;j;k;l;m;n;o;p;q;r;scur;type;status;x\r\n"
		"web;one;;;;;;;;;;;;;;;;;;;3;2;UP;7\r\nweb;BACKEND;;;;;;;;;;;;;;;;;;;3;1;UP\r\n",
		"sep=\t\r\n\"# pxname\"\tsvname\tscur\ttype\tstatus\r\n"
		"\"web\"\tone\t3\t2\tUP\r\nweb\tBACKEND\t3\t1\tUP\r\n\t\t\t\t\r\n",
		"Status of web\n\nSTATUS, TYPE, SCUR, SVNAME, PXNAME\nUP, 2, 3, one, web\nUP, 1, "
		"3, "
		"BACKEND, web\n",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct section *section = parse_text(&file, texts[i]);
		assert_int_equal(section->data.haproxy->row_count, 2);
		assert_int_equal(section->data.haproxy->malformed_count, 0);
		assert_int_equal(row_of(section, "web", "one")->state, HAP_STATE_UP);
		assert_int_equal(row_of(section, "web", "one")->numbers[HAP_SCUR], 3);
		assert_int_equal(row_of(section, "web", "BACKEND")->type, HAP_BACKEND);
		section_unref(section);
	}
}

/* A backend's servers are looked for in front of its own row. */
static void sorted_rows_are_put_into_order(void **state)
{
	static const char rows[][24] = { "a,FRONTEND,1,OPEN\n", "web,one,2,UP\n",
					 "web,two,3,UP\n",      "web,BACKEND,4,UP\n",
					 "db,one,5,UP\n",       "db,BACKEND,6,UP\n" };
	enum { COUNT = ARRAY_SIZE(rows) };
	unsigned seed = 7;
	for (size_t round = 0; round < 200; round++) {
		char text[256] = "# pxname,svname,scur,status\n";
		size_t order[COUNT] = { 0, 1, 2, 3, 4, 5 };
		for (size_t i = COUNT; i-- > 1;) {
			seed = seed * 1103515245U + 12345U;
			size_t with = (seed >> 16) % (i + 1);
			size_t other = order[i];
			order[i] = order[with];
			order[with] = other;
		}
		for (size_t i = 0; i < COUNT; i++)
			strcat(text, rows[order[i]]);
		struct section *section = parse_text(&file, text);
		const struct haproxy *haproxy = section->data.haproxy;
		assert_int_equal(haproxy->row_count, COUNT);
		for (size_t i = 0; i < COUNT; i++) {
			const struct hap_row *row = &haproxy->rows[i];
			if (row->type == HAP_SERVER)
				assert_string_equal(row[1].proxy, row->proxy);
		}
		section_unref(section);
	}
}

/* A HAProxy that has just started writes so of servers that are well. */
static void a_server_that_came_up_is_not_about_to_go(void **state)
{
	struct section *section = parse_text(&file, "# pxname,svname,status,check_status\n"
						    "web,a,UP 0/3,L4OK\nweb,b,UP 1/3,INI\n"
						    "web,c,UP 2/3,L4TOUT\nweb,d,DOWN 1/2,L7OK\n");
	assert_false(hap_is_turning(row_of(section, "web", "a")));
	assert_false(hap_is_turning(row_of(section, "web", "b")));
	assert_true(hap_is_turning(row_of(section, "web", "c")));
	assert_true(hap_is_turning(row_of(section, "web", "d")));
	section_unref(section);
}

static void twenty_thousand_rows(void **state)
{
	struct bytes text = { 0 };
	struct error err = { "" };
	bytes_append_string(&text, "# pxname,svname,status,weight,type,addr,\n");
	for (int i = 0; i < 20000; i++)
		bytes_printf(&text, "be%d,srv%d,%s,%d,2,10.%d.%d.%d:80,\n", i / 25, i % 25,
			     i % 4 == 0 ? "DOWN" : "UP", i, i / 62500, i / 250 % 250, i % 250);
	bytes_append_string(&text, "\n");
	struct section *section = pieces_parse(&haproxy_collector, &unix_socket, text.data,
					       text.len, 4096, NULL, &err);
	assert_non_null(section);
	const struct haproxy *h = section->data.haproxy;
	assert_int_equal(h->row_count, 20000);
	for (int i = 0; i < 20000; i++) {
		assert_int_equal(h->rows[i].numbers[HAP_WEIGHT], i);
		assert_int_equal(h->rows[i].state, i % 4 == 0 ? HAP_STATE_DOWN : HAP_STATE_UP);
	}
	/* Words that recur are there once. */
	assert_ptr_equal(h->rows[25].name, h->rows[0].name);
	assert_ptr_equal(h->rows[24].proxy, h->rows[0].proxy);
	section_unref(section);
	bytes_done(&text);
}

static void names_of_types_states_and_columns(void **state)
{
	assert_string_equal(hap_type_name(HAP_LISTENER), "listener");
	assert_string_equal(hap_state_name(HAP_STATE_NO_CHECK), "no_check");
	assert_string_equal(hap_number_column(HAP_QCUR), "qcur");
	assert_string_equal(hap_number_json(HAP_QCUR), "queue");
	assert_string_equal(hap_text_column(HAP_ADDR), "addr");
	assert_string_equal(hap_text_json(HAP_ADDR), "address");
	for (int i = 0; i < HAP_STATE_COUNT; i++)
		assert_non_null(hap_state_name((enum hap_state)i));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_real_answer),
		cmocka_unit_test(words_with_quotes_and_commas),
		cmocka_unit_test(a_status_is_known_by_its_first_word),
		cmocka_unit_test(a_row_with_too_few_or_too_many_cells_is_kept_apart),
		cmocka_unit_test(a_row_without_a_name_or_state_is_kept_apart),
		cmocka_unit_test(lines_count_from_the_start_of_the_answer),
		cmocka_unit_test(odd_headers),
		cmocka_unit_test(a_missing_header_is_said),
		cmocka_unit_test(a_running_check_has_no_code),
		cmocka_unit_test(blanks_are_kept_in_words_and_dropped_around_names),
		cmocka_unit_test(a_running_check_says_what_the_last_one_did),
		cmocka_unit_test(numbers_that_are_none_are_not_known),
		cmocka_unit_test(info_is_read_in_any_order_and_form),
		cmocka_unit_test(a_page_over_http_has_no_empty_line_and_no_info),
		cmocka_unit_test(a_nul_byte_cuts_no_name),
		cmocka_unit_test(two_tables_and_what_follows_them),
		cmocka_unit_test(a_table_goes_on_behind_a_pagers_mark),
		cmocka_unit_test(the_newest_of_several_statistics_counts),
		cmocka_unit_test(a_table_as_a_spreadsheet_saves_it),
		cmocka_unit_test(sorted_rows_are_put_into_order),
		cmocka_unit_test(a_server_that_came_up_is_not_about_to_go),
		cmocka_unit_test(twenty_thousand_rows),
		cmocka_unit_test(names_of_types_states_and_columns),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
