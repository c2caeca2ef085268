/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a host uses a daemon, or merely has its package. RHEL and SLES install sample files and
 * start nothing, so a file proves no use. A daemon is expected if it is running, has run, is
 * enabled or is a resource. */

#pragma once

#include <stdbool.h>

/* The file that the unit of HAProxy's package reads. */
#define DAEMON_USE_HAPROXY_FILE "/etc/haproxy/haproxy.cfg"

/* Whether a daemon that is not running on this host has left its PID file, or is enabled. Without
 * systemd, anything may start it, so it counts as enabled unless its file is the package's sample.
 * `name` is that of its program and its unit. */
bool daemon_use_is_expected(const char *name, bool has_sample);

/* The shell function `expected NAME` does the same for a daemon with a sample. */
/* clang-format off */
#define DAEMON_USE_SHELL \
	"expected() { [ -e /run/$1.pid ] || [ -e /run/$1/$1.pid ] || { [ -d /run/systemd/system ] && " \
		"printf '%s\\n' /etc/systemd/system/*.wants/* /run/systemd/system/*.wants/* | " \
		"n=$1 awk '$0 ~ \"/\" ENVIRON[\"n\"] \"(@.*)?[.]service\" { f = 1 } END { exit 1 - f }'; }; }; "
/* clang-format on */
