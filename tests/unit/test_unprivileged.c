/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "helpers/datastores/unprivileged.h"
#include "support/test.h"

static bool describe(const void *input, struct bytes *out)
{
	const int *fds = input;
	bytes_printf(out, "kept=%d other=%d chroot=%d", fcntl(fds[0], F_GETFD) != -1,
		     fcntl(fds[1], F_GETFD) != -1, chroot("/") == 0);
	return true;
}

static bool give_up(UNUSED const void *input, UNUSED struct bytes *out)
{
	return false;
}

static void a_parser_has_no_rights_and_only_its_own_file(UNUSED void **state)
{
	int fds[2];
	struct bytes out = { 0 };
	assert_int_equal(pipe(fds), 0);
	assert_false(unprivileged_parse(give_up, NULL, -1, &out));
	assert_true(unprivileged_parse(describe, fds, fds[0], &out));
	assert_string_equal(out.data, "kept=1 other=0 chroot=0");
	bytes_done(&out);
	close(fds[0]);
	close(fds[1]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_parser_has_no_rights_and_only_its_own_file),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
