/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names of results in the tools of a Pacemaker with these features (model/cib_option.h). */

#pragma once

#include <stdint.h>

/* The name of an agent's exit code: "not running". Never NULL. */
const char *result_rc_word(int32_t rc, int32_t features);

/* The name of an execution status: "Timed Out". Never NULL. */
const char *result_status_word(int32_t status, int32_t features);
