/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Faults of a TCP server that HAProxy cannot see: errors in its log, and its certificate. One daemon
 * serves "imap" and "pop", and the HTTP backend "webmail" calls it. */

#include <inttypes.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/live_incident.h"
#include "model/reason.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

#define POLL_S   2
#define SESSIONS 12 /* for each poll and backend */
#define UPTIME_S 7200
#define FILE_PEM "/etc/ssl/mail.pem"
#define NO_TABLE "auth: Error: Password query failed: no such table"

struct mail {
	struct arena *arena;
	struct history *history;
	struct judged judged;
	int64_t polls;
	int64_t errors; /* that the daemon on n1 has logged */
	int64_t webmail_errors;
	const char *line; /* that it logs for each session, or NULL */
	const char *webmail_line; /* likewise; it then fails all requests */
	const char *certificate; /* its lines in the report */
};

static void mail_add_backend(const struct mail *m, struct builder *b, const char *name, int port,
			     bool is_http)
{
	const int64_t sessions = (UPTIME_S / POLL_S + m->polls) * SESSIONS;
	for (int i = 0; i < 2; i++) {
		struct hap_row *row = builder_row(b, i == 0 ? HAP_SERVER : HAP_BACKEND, name,
						  i == 0 ? "n1" : "BACKEND", "UP");
		int64_t *numbers = row->numbers;
		for (size_t k = 0; k < HAP_NUMBER_COUNT; k++)
			numbers[k] = !is_http && k >= HAP_HRSP_1XX && k <= HAP_REQ_TOT ? -1 : 0;
		row->texts[HAP_ADDR] = i == 0 ? arena_printf(m->arena, "10.0.0.1:%d", port) : NULL;
		numbers[HAP_WEIGHT] = 1;
		numbers[HAP_LASTCHG] = UPTIME_S + m->polls * POLL_S;
		numbers[HAP_STOT] = sessions;
		numbers[HAP_BIN] = numbers[HAP_BOUT] = 400 * sessions;
		if (!is_http)
			continue;
		numbers[HAP_REQ_TOT] = sessions;
		numbers[HAP_HRSP_5XX] = m->webmail_errors;
		numbers[HAP_HRSP_2XX] = sessions - m->webmail_errors;
	}
}

static const char *mail_report(const struct mail *m)
{
	return arena_printf(m->arena,
			    "host\tn1\tunknown\tunknown\t\t\naddress\t10.0.0.1\n%s"
			    "followed-log\t%" PRId64 "\t%d\t%s\n"
			    "log-socket\t*\t993\tany\nlog-socket\t*\t995\tany\n",
			    m->certificate, m->errors,
			    m->line == NULL ? 0 : 2 * SESSIONS * 1000 / POLL_S,
			    text_or(m->line, ""));
}

static void mail_poll(struct mail *m, int count)
{
	for (int i = 0; i < count; i++) {
		m->polls++;
		m->errors += m->line == NULL ? 0 : 2 * SESSIONS;
		m->webmail_errors += m->webmail_line == NULL ? 0 : SESSIONS;
		struct builder *b = builder_members("n1", "n2", NULL);
		struct hap_info *info = builder_haproxy(b, "lb1");
		info->uptime_s = UPTIME_S + m->polls * POLL_S;
		info->idle_percent = 90;
		mail_add_backend(m, b, "imap", 993, false);
		mail_add_backend(m, b, "pop", 995, false);
		mail_add_backend(m, b, "webmail", 8080, true);
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_network(snapshot, "network:lb1", mail_report(m));
		if (m->webmail_line != NULL)
			remedies_add_units(
				snapshot, "n1",
				arena_printf(
					m->arena,
					"service 10.0.0.1:8080\nfound listens\n"
					"unit webmail.service\nstate active running\nsaid %s\n",
					m->webmail_line));
		judge_poll(&m->judged, m->history, snapshot, m->polls * POLL_S);
	}
}

/* Its certificate was issued for a year. */
static struct mail mail_begin(int64_t left_ms, int port)
{
	struct mail m = { .arena = arena_new(), .history = history_new() };
	m.certificate = arena_printf(m.arena,
				     "certificate\t" FILE_PEM "\tdovecot\t%" PRId64 "\t%" PRId64
				     "\t0\ncertificate-socket\t*\t%d\tany\n",
				     BUILDER_NOW_MS + left_ms - 365 * CLOCK_DAY_MS,
				     BUILDER_NOW_MS + left_ms, port);
	m.history->is_continuous = true;
	mail_poll(&m, 10);
	return m;
}

static void mail_end(struct mail *m)
{
	judged_done(&m->judged);
	history_free(m->history);
	arena_free(m->arena);
}

static void a_logged_error_fails_each_backend_of_its_daemon(UNUSED void **state)
{
	struct mail m = mail_begin(30 * CLOCK_DAY_MS, 993);
	assert_judged(&m.judged, PROBLEM_LOGGED_ERRORS, SEVERITY_OK, NULL);
	m.line = NO_TABLE;
	mail_poll(&m, 8);
	const struct problem *p =
		assert_judged(&m.judged, PROBLEM_LOGGED_ERRORS, SEVERITY_CRITICAL, NO_TABLE);
	assert_string_equal(p->reason->log_line, NO_TABLE);
	assert_mentions(problem_with_steps(p)->steps.items[0].text, "fix the error logged by");
	const struct live_incidents *incidents = live_incident_list(m.judged.problems);
	assert_true(incidents->open_count > 0);
	assert_int_equal(live_incidents_level(incidents, "imap")->severity, SEVERITY_CRITICAL);
	assert_int_equal(live_incidents_level(incidents, "pop")->severity, SEVERITY_CRITICAL);
	assert_true(request_meters_count_failed(m.history, "imap").total >= 4 * SESSIONS);
	assert_int_equal(request_meters_count_failed(m.history, "webmail").total, 0);
	m.line = NULL;
	mail_poll(&m, 10);
	assert_int_equal(m.judged.problems->verdict, SEVERITY_OK);
	mail_end(&m);
}

static void a_warning_for_each_session_is_never_critical(UNUSED void **state)
{
	struct mail m = mail_begin(30 * CLOCK_DAY_MS, 993);
	m.line = "imap: Warning: The setting mail_plugins is deprecated";
	mail_poll(&m, 40);
	assert_judged(&m.judged, PROBLEM_LOGGED_ERRORS, SEVERITY_WARNING, m.line);
	assert_int_equal(m.judged.problems->verdict, SEVERITY_WARNING);
	mail_end(&m);
}

static void a_servers_certificate_warns_before_it_expires(UNUSED void **state)
{
	static const struct {
		int64_t left_ms;
		int port;
		enum severity severity;
		const char *text;
	} rows[] = {
		{ 8 * CLOCK_DAY_MS, 993, SEVERITY_OK, NULL },
		{ 6 * CLOCK_DAY_MS, 993, SEVERITY_WARNING, "is about to expire" },
		{ -CLOCK_DAY_MS, 993, SEVERITY_WARNING,
		  "has expired; configured for dovecot on n1" },
		{ -31 * CLOCK_DAY_MS, 993, SEVERITY_INFO, "has expired" },
		{ -CLOCK_DAY_MS, 631, SEVERITY_OK, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct mail m = mail_begin(rows[i].left_ms, rows[i].port);
		assert_judged(&m.judged, PROBLEM_CERTIFICATE_ENDED, rows[i].severity, rows[i].text);
		mail_end(&m);
	}
}

static void an_expired_certificate_explains_only_those_who_complain_of_it(UNUSED void **state)
{
	struct mail m = mail_begin(-CLOCK_DAY_MS, 993);
	m.webmail_line = "ERROR no such template";
	mail_poll(&m, 8);
	assert_judged(&m.judged, PROBLEM_CERTIFICATE_ENDED, SEVERITY_WARNING, NULL);
	assert_int_equal(judge_first(&m.judged, PROBLEM_APPLICATION_ERRORS)->cause,
			 PROBLEM_NO_CAUSE);

	m.webmail_line = "ERROR login failed: certificate verify failed: certificate has expired";
	m.line = "imap-login: Disconnected: SSL_accept() failed: sslv3 alert certificate expired";
	mail_poll(&m, 8);
	const struct problem *cause =
		assert_judged(&m.judged, PROBLEM_CERTIFICATE_ENDED, SEVERITY_CRITICAL, NULL);
	static const enum problem_code effects[] = { PROBLEM_APPLICATION_ERRORS,
						     PROBLEM_LOGGED_ERRORS };
	for (size_t i = 0; i < ARRAY_SIZE(effects); i++) {
		const struct problem *effect = judge_first(&m.judged, effects[i]);
		assert_int_equal(effect->cause, cause - m.judged.problems->items);
		assert_string_equal(problem_with_steps(effect)->steps.items[0].text,
				    "renew it on n1, then reload dovecot");
	}
	assert_int_equal(live_incident_first(m.judged.problems)->cause.id,
			 PROBLEM_CERTIFICATE_ENDED);
	mail_end(&m);
}

static void a_certificate_that_expired_long_ago_can_still_be_the_cause(UNUSED void **state)
{
	struct mail m = mail_begin(-31 * CLOCK_DAY_MS, 993);
	m.line = "imap-login: Disconnected: SSL_accept() failed: sslv3 alert certificate expired";
	mail_poll(&m, 8);
	assert_judged(&m.judged, PROBLEM_CERTIFICATE_ENDED, SEVERITY_CRITICAL, NULL);
	mail_end(&m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_logged_error_fails_each_backend_of_its_daemon),
		cmocka_unit_test(a_warning_for_each_session_is_never_critical),
		cmocka_unit_test(a_servers_certificate_warns_before_it_expires),
		cmocka_unit_test(an_expired_certificate_explains_only_those_who_complain_of_it),
		cmocka_unit_test(a_certificate_that_expired_long_ago_can_still_be_the_cause),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
