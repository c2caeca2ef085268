/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which processes belong to the site. Anybody can choose a process's name, arguments and
 * environment, so only what root controls is evidence: the user, the control group, the namespaces,
 * a socket's creator and the executable. */

#pragma once

#include <stdbool.h>

/* System accounts that run other people's code. */
#define SITE_SHARED_ACCOUNTS "www-data|apache|http|nginx|wwwrun|nobody"

/* In ascending order of trust. */
enum site_standing {
	SITE_FOREIGN,
	SITE_ACCOUNT, /* a system account's, but not a web server's: enough for a database */
	SITE_DEPLOYED, /* root has set it up to run as another user: enough for HAProxy */
	SITE_OWN, /* root's or this user's, so it can read any file that we can */
};

/* `process` is "/proc/PID". `programs`, as "a|b", is what it claims to be; NULL: anything. */
enum site_standing site_process_judge(const char *process, const char *programs);

/* Whether it appears to have changed its user without an exec. A process can fake this. */
bool site_process_has_dropped_root(const char *process);

/* For hosts without holter's programs, the shell function `site PROCESS PROGRAM` succeeds from
 * SITE_DEPLOYED on. After `site_scan`, `site_list PROGRAM` prints such processes. There is no
 * newline or exclamation mark, for csh. Whoever may run a shell through sudo counts as root. */
/* clang-format off */
#define SITE_PROCESS_SHELL \
	"site_field() { sed -n \"s/^$2:.//p\" \"$1/status\" | cut -f \"${3:-1}\" $4; }; " \
	"site_first() { for i in $(cat \"/sys/fs/cgroup$g/cgroup.procs\" \"/sys/fs/cgroup/systemd$g/cgroup.procs\"); do " \
		"sed 's/ .*) / /' /proc/$i/stat; done | sort -k21,21n -k1,1n | sed 's/ .*//;q'; }; " \
	"site() ( u=$(site_field $1 Uid); [ -n \"$u\" ] || exit 1; [ -u $1/exe ] && exit 1; " \
		"[ $u = 0 ] && exit; me=${SUDO_UID:-$(id -u)}; [ $u = $me ] && exit; " \
		"x=$(readlink $1/exe); case ${x##*/} in ''|$2*) ;; *) exit 1;; esac; " \
		"grep -q \"^$2:[^:]*:$u:\" /etc/passwd && exit; " \
		"g=$(sed -nE 's,^(0:|[0-9]+:name=systemd):(/.),\\2,p' $1/cgroup | sed q); " \
		"l=$(cat $1/loginuid); pp=$(site_field $1 PPid); " \
		"case $g in /user.slice/user-$me.slice/user@*) exit 0;; /user.slice/*) ;; " \
			"*/libpod*|*/docker[-/]*) exit 0;; " \
			"*.service) [ \"$l\" = $u ] || { case ${g##*/} in *haproxy*) exit 0;; " \
				"pacemaker*) grep -qE \"^(" SITE_SHARED_ACCOUNTS "):[^:]*:$u:\" /etc/passwd || exit 0;; esac; " \
				"f=$(site_first); case $f in ${1##*/}|$pp) " \
					"[ \"$(site_field /proc/$f Uid)\" = $u ] && exit;; esac; };; esac; " \
		"[ \"$(cat $1/uid_map)\" = \"$(cat /proc/self/uid_map)\" ] || exit 1; " \
		"case $l$g in 4294967295/user.slice/*/session-c*) exit 0;; esac; " \
		"[ -n \"$(site_field $1 NSpid 2 -s)\" ] && exit; " \
		"[ -z \"$x\" ] && [ $(id -u) -gt 0 ] && [ \"$(stat -c %u $1/status)\" = 0 ] && exit; " \
		"find $1/fd -name '[012]' -o -lname 'socket:*' -print | sed 64q | xargs stat -Lc %u | grep -qx 0 && exit; " \
		"grep -qx $2 /proc/$pp/comm && site /proc/$pp $2 ); " \
	"site_scan() { site_found=$(grep -lxE 'ha[p]ro[x]y|ke[e]pa[l]ived' /proc/[0-9]*/comm); }; " \
	"site_list() { for c in $site_found; do read -r n <$c && [ \"$n\" = $1 ] && " \
		"site ${c%/*} $1 && echo ${c%/*}; done; }; "
/* clang-format on */
