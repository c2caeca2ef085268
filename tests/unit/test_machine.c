/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The machine's own data: packages, services and certificates. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "model/tri.h"
#include "parsers/machine.h"
#include "support/test.h"

static struct machine read_text(struct arena *arena, enum machine_text what, const char *text)
{
	struct machine machine;
	machine_init(&machine, "alpha");
	machine_read(&machine, what, text, strlen(text), arena);
	assert_true(machine.has[what]);
	return machine;
}

/* One version of Pacemaker, as each tool writes it. */
static void packages_of_all_tools(void **state)
{
	static const struct {
		const char *text;
		const char *version;
	} rows[] = {
		{ "pacemaker-cli-utils\t2.0\npacemaker\t2.1.5-1+deb12u1\n", "2.1.5-1+deb12u1" },
		{ "ii  pacemaker  2.1.5-1+deb12u1 amd64 cluster resource manager",
		  "2.1.5-1+deb12u1" },
		{ "ii  pacemaker:amd64  2.1.5-1 amd64 cluster resource manager", "2.1.5-1" },
		{ "pacemaker-libs-2.1.6-8.el9.x86_64\npacemaker-2.1.6-8.el9.x86_64  Mon 1 Jan",
		  "2.1.6-8.el9.x86_64" },
		{ "#####Cluster related packages:\npacemaker 2.1.5-1 - amd64\n", "2.1.5-1" },
		{ "pacemaker    .\nPacemaker 2.1.5\n", NULL },
		{ "pacemaker2\npacemaker\t\n", NULL },
		{ "", NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct arena *arena = arena_new();
		struct machine machine = read_text(arena, MACHINE_PACKAGES, rows[i].text);
		assert_int_equal(machine.package_count, rows[i].version != NULL);
		if (rows[i].version != NULL) {
			assert_string_equal(machine.packages[0].name, "pacemaker");
			assert_string_equal(machine.packages[0].version, rows[i].version);
		}
		arena_free(arena);
	}
}

static void services_that_the_system_starts(void **state)
{
	struct arena *arena = arena_new();
	struct machine machine = read_text(arena, MACHINE_UNITS,
					   "UNIT FILE STATE PRESET\nnginx.service enabled enabled\n"
					   "squid.service disabled enabled\nfstrim.timer enabled\n"
					   ".service enabled\n\n3 unit files listed.\n");
	assert_int_equal(machine.unit_count, 1);
	assert_string_equal(machine.units[0], "nginx");
	arena_free(arena);
}

static void kernel_and_sbd(void **state)
{
	struct arena *arena = arena_new();
	assert_int_equal(read_text(arena, MACHINE_KERNEL, "1\n").binds_foreign, TRI_TRUE);
	assert_int_equal(read_text(arena, MACHINE_KERNEL,
				   "net.ipv4.ip_forward = 1\nnet.ipv4.ip_nonlocal_bind = 0\n")
				 .binds_foreign,
			 TRI_FALSE);
	assert_int_equal(
		read_text(arena, MACHINE_KERNEL, "net.ipv4.ip_forward = 1\n").binds_foreign,
		TRI_UNKNOWN);
	struct machine machine = read_text(arena, MACHINE_SBD,
					   "#SBD_DEVICE=/dev/sda\nSBD_WATCHDOG_TIMEOUT=\"7\"\n"
					   "SBD_OPTS=\nSBD_DEVICE='/dev/sdb;/dev/sdc'\n");
	assert_true(machine.sbd_disk);
	assert_int_equal(machine.sbd_watchdog_ms, 7000);
	machine = read_text(arena, MACHINE_SBD, "SBD_DEVICE=\"\"\nSBD_WATCHDOG_TIMEOUT=soon\n");
	assert_false(machine.sbd_disk);
	assert_int_equal(machine.sbd_watchdog_ms, -1);
	arena_free(arena);
}

static void certificates_in_use(void **state)
{
	char time[CLOCK_RFC3339_SIZE];
	struct arena *arena = arena_new();
	struct machine machine = read_text(
		arena, MACHINE_CERTIFICATES,
		"Filename: /etc/a b.pem\nStatus: Used\nnotBefore: Jan  1 04:50:12 2027 GMT\n"
		"notAfter: Mar 12 04:50:12 2027 GMT\nSubject: /CN=a\nIssuer: /CN=b\n\n"
		"Filename: /etc/c.pem\nStatus: Unused\nnotAfter: Mar 12 04:50:12 2027 GMT\n\n"
		"Filename: /etc/d.pem\nStatus: Used\nnotAfter: Foo 77 04:50:12 2027 GMT\n");
	assert_int_equal(machine.certificate_count, 2);
	assert_string_equal(machine.certificates[0].file, "/etc/a b.pem");
	assert_string_equal(machine.certificates[0].subject, "/CN=a");
	assert_string_equal(clock_rfc3339(machine.certificates[0].until_ms, time, sizeof(time)),
			    "2027-03-12T04:50:12Z");
	assert_int_equal(machine.certificates[1].until_ms, CLOCK_UNKNOWN);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(packages_of_all_tools),
		cmocka_unit_test(services_that_the_system_starts),
		cmocka_unit_test(kernel_and_sbd),
		cmocka_unit_test(certificates_in_use),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
