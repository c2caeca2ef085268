/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Comes before sudo in the PATH of programs that holter starts (base/program.h). "sudo -n PROGRAM ARGUMENT…" uses the
 * rules of the installed sudoers file, if they allow it. Everything else goes to sudo unchanged, including commands
 * that only an administrator's own rules allow. A member of haclient without such a rule reads Pacemaker without sudo. */

#include <errno.h>
#include <grp.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "helpers/as_root.h"
#include "helpers/rights/rights.h"

static bool holter_sudo_is_haclient(void)
{
	const struct group *group = getgrnam("haclient");
	return group != NULL && (getegid() == group->gr_gid || group_member(group->gr_gid) != 0);
}

/* Returns if the command is left to sudo. */
static void holter_sudo_run(char **command)
{
	const char *const *words = (const char *const *)command;
	as_root_run(words);
	if (rights_for(words) != RIGHTS_READ || !holter_sudo_is_haclient())
		return;
	/* "sudo = yes" must not take away what the group has: this way, Pacemaker's ACLs apply. */
	as_root_by_own_rule(words[0], words + 1);
	execvp(command[0], command);
}

int main(int argc, char **argv)
{
	static char sudo[] = "sudo";
	as_root_leave_path();
	if (argc > 2 && strcmp(argv[1], "-n") == 0 && argv[2][0] != '-' && geteuid() != 0)
		holter_sudo_run(argv + 2);
	argv[0] = sudo;
	execvp(sudo, argv);
	fprintf(stderr, "sudo: %s\n", strerror(errno));
	return 127;
}
