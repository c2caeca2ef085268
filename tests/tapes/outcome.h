/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The members of `struct outcome` that a tape has as numbers, under their own names. */

#pragma once

/* clang-format off */
#define OUTCOME_NUMBERS(X) \
	X(transport) X(exit_status) X(signal) X(http_status) X(was_sent) X(waited_ms) X(error) \
	X(refused) X(no_listener) X(unreached) X(lacks_ca) X(lacks_session) X(unstarted) \
	X(is_own_fault) X(unproven)
/* clang-format on */
