/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each login through a jump host is also a login there. OpenSSH 9.8 blocks an address after four quick
 * failures (PerSourcePenalties), and fail2ban after five. So one host tries the way, and the others
 * take over its result. That belongs to the process, as does base/io/host_access.h. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/barrier.h"

struct ssh_denial {
	enum barrier barrier;
	bool wants_input; /* the user could get past it */
	char reason[256]; /* for the user */
};

enum ssh_proxy_state {
	SSH_PROXY_UNKNOWN = 0,
	SSH_PROXY_TRYING, /* an attempt is under way */
	SSH_PROXY_SILENT, /* it has just ended without reaching its host, which may be dead */
	SSH_PROXY_PASSED,
	SSH_PROXY_DENIED,
};

struct ssh_proxy {
	struct ssh_proxy *next;
	char *name;
	enum ssh_proxy_state state;
	int64_t changed_ms; /* monotonic */
	int agent_keys; /* the number that the attempt could use */
	struct ssh_denial denial; /* for SSH_PROXY_DENIED */
};

/* Valid as long as the process. A state that is outdated, or was found with fewer keys, is gone. */
struct ssh_proxy *ssh_proxy_of(const char *name, int agent_keys);

void ssh_proxy_set_state(struct ssh_proxy *proxy, enum ssh_proxy_state state);

/* Allows one more attempt through each. */
void ssh_proxy_retry(void);
