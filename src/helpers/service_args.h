/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The arguments of holter-service-ask (model/units/service_wire.h). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "helpers/owner.h"

#define SERVICE_LOGS_MAX 8

struct service_args {
	const char *address;
	bool down;
	int64_t failing_ms; /* wall clock: when it began to fail at the earliest; 0: not given */
	int64_t worked_ms; /* until when it worked, if that was earlier; 0: not given */
	int64_t until_ms; /* when the operation of `resource` ended */
	bool is_unreached;
	bool is_detached;
	bool is_http;
	bool lines; /* the end of its log must be printed */
	const char *server; /* BACKEND/SERVER in HAProxy, or NULL, as all below */
	const char *proxy;
	const char *resource;
	const char *action;
	const char *agent_log;
	const char *fence_agent;
	const char *command; /* that would print the log which is asked for */
	struct owner noted;
	const char *logs[SERVICE_LOGS_MAX];
	size_t log_count;
};

/* Parses an argument, which is cut into its words. False if it is invalid. */
bool service_args_read(char *text, struct service_args *out);
