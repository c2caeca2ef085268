/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints what the script of model/mounts/probe.c would, and leaves all errors to that script. */

#pragma once

#include "helpers/worker.h"

/* `directories` is a NULL-terminated array of strings. */
enum channel_reply mounts_worker_answer(void *directories, struct bytes *out);
