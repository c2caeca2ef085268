/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts whether corosync would accept this user's connection. */

#include "helpers/corosync_access.h"

#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/vec.h"
#include "helpers/proc/output_read.h"

/* By the file, because the reader cannot use NSS. Only the primary group counts for corosync. */
static bool corosync_access_has_pacemaker_group(struct arena *arena)
{
	const char *entry = arena_printf(arena, "\nhaclient:x:%u:", (unsigned)getegid());
	return strstr(output_read_text(arena, "/etc/group"), entry) != NULL;
}

bool corosync_access_is_possible(void)
{
	if (geteuid() == 0)
		return true;
	struct arena *arena = arena_new();
	struct vec grants = { 0 };
	output_glob("/etc/corosync/uidgid.d/*", arena, &grants);
	const bool is_possible =
		grants.count > 0 || corosync_access_has_pacemaker_group(arena) ||
		strstr(output_read_text(arena, "/etc/corosync/corosync.conf"), "uidgid") != NULL;
	vec_done(&grants);
	arena_free(arena);
	return is_possible;
}
