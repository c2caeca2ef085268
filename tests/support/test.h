/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* cmocka, and the headers that it needs before it. */

#pragma once

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* The test ends there, but cmocka does not declare that to the compiler. */
void _fail(const char *file, int line) __attribute__((noreturn));

/* cmocka's version returns as far as the compiler knows, so -O2 warns about the next use. */
#undef assert_non_null
#define assert_non_null(pointer) \
	do { \
		if ((pointer) == NULL) \
			fail_msg("%s is NULL", #pointer); \
	} while (0)

/* Each test is given a state, which few have. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
