/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/unprivileged.h"

#include <grp.h>
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/confine.h"

/* Neither distributions nor systemd assign this ID. The server's user would match a health check
 * such as "ps aux | grep mysql", and nobody's other processes could read a client's password. */
#define UNUSED_ID 65529

bool unprivileged_become(void)
{
	if (geteuid() != 0)
		return true;
	if (setgroups(0, NULL) == 0 && setgid(UNUSED_ID) == 0 && setuid(UNUSED_ID) == 0)
		return prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0;
	/* A sandboxed unit or a user namespace can forbid other IDs. */
	struct __user_cap_header_struct header = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct none[_LINUX_CAPABILITY_U32S_3] = { 0 };
	return syscall(SYS_capset, &header, none) == 0 && confine_self();
}
