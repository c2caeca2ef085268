/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds and parses the script that tests what a login may run on a host, with and without sudo. */

#include "collectors/access.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/sudo_list.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "model/network/site_process.h"
#include "model/sudo_wire.h"

/* It is the shell's input, because csh would reject its newlines in a command. Each sudo command is
 * listed before it is run: sudo mails a refused command to root. The first paragraph of `sudo -l`
 * has the user's defaults, of which the last one counts. The roles may be exempt from noexec, so
 * where they are installed, their probe decides. The caller sets $roles. */
/* clang-format off */
static const char script[] =
	"{\n"
	"echo \"uid $(id -u)\"; echo \"user $(id -un)\"\n"
	"sudo -V >/dev/null && echo has sudo\n"
	"for t in apt dnf zypper crm_mon; do (PATH=$PATH:/usr/sbin; command -v $t) >/dev/null && echo \"has $t\"; done\n"
	SITE_PROCESS_SHELL "site_scan\n"
	"for t in haproxy keepalived; do [ -n \"$(site_list $t)\" ] && echo \"runs $t\"; done\n"
	/* HAProxy must start as root, and see the host's directory. */
	"mounts() { awk '$5 ~ \"^/(var(/lib(/haproxy)?)?)?$\" { print $3, $4, $5, $6 }' \"$1/mountinfo\"; }\n"
	"s=" ACCESS_HAPROXY_SOCKET "\n"
	"for p in $(site_list haproxy); do\n"
		"[ -d \"${s%/*}\" ] && [ ! -e $s ] && grep -q '^Uid:.0' \"$p/status\" &&\n"
		"[ \"$(mounts \"$p\")\" = \"$(mounts /proc/self)\" ] && echo haproxy home\n"
		/* A container's generic profile restricts no paths. */
		"grep -qs 'haproxy.* (enforce)' \"$p/attr/apparmor/current\" \"$p/attr/current\" && echo haproxy apparmor\n"
	"done\n"
	"h=; for d; do [ -x \"$d/holter-service-ask\" ] && { h=$d; echo package; break; }; done\n"
	"if [ \"$(id -u)\" -gt 0 ]; then\n"
		"l=$(" SUDO_ANY " -l 2>&1)\n"
		"case $l in *'must have a tty'*) echo requiretty;; esac\n"
		"[ -n \"$h\" ] || printf '%s\\n' \"$l\" | sed '/^$/q' | tr ', ' '\\n\\n' | grep -xE '!?noexec' | tail -n 1\n"
		ASK_IS_SUDOER " && echo sudoer\n"
		"case $l in *holter-root-*) ;; *) [ -z \"$h\" ] || [ -e " ACCESS_ROLES_FILE " ] || {\n"
			"[ -x /etc/sudoers.d ] && echo no roles file\n"
			"find \"${h%/*/*}/share/doc/holter/contrib/sudoers\" -user root | sed 's/^/rules /'\n"
		"};; esac\n"
		"for r in ${h:+$roles}; do p=$h/holter-root-$r\n"
			SUDO_ANY " -l \"$p\" --probe >/dev/null || continue\n"
			"e=$(sudo -n \"$p\" --probe 2>&1) && echo \"role $r\"\n"
			"case $e in *'" SUDO_WIRE_NOEXEC "'*) echo noexec;; esac\n"
		"done\n"
	"fi\n"
	"echo end\n"
	"} </dev/null 2>/dev/null\n";
/* clang-format on */

/* The script, for those roles that sudo would not refuse for lack of a password. */
static const char *access_write_script(const char *rules, struct arena *arena)
{
	static const char *const roles[] = { "status", "read", "act", "job" };
	struct bytes text = { 0 };
	bytes_append_string(&text, "roles='");
	for (size_t i = 0; i < ARRAY_SIZE(roles); i++) {
		const char *program = arena_printf(arena, "holter-root-%s", roles[i]);
		if (rules == NULL || sudo_list_judge(rules, program) != SUDO_GRANT_PASSWORD)
			bytes_printf(&text, " %s", roles[i]);
	}
	bytes_printf(&text, "'\n%s", script);
	return arena_take(arena, &text);
}

struct request access_request(const char *helper_directory, const char *rules, struct arena *arena)
{
	const char *payload = access_write_script(rules, arena);
	const char *const words[] = {
		"sh", "-s", text_or(helper_directory, HOLTER_LIBEXECDIR), ASK_HELPER_DIRECTORIES,
		NULL,
	};
	return (struct request){
		.argv = memcpy(arena_alloc(arena, sizeof(words)), words, sizeof(words)),
		.may_sudo = true,
		.payload = payload,
		.payload_len = strlen(payload),
	};
}

/* A name in capitals would be an alias in sudoers. */
static bool access_is_plain_user(const char *name)
{
	return name[0] != '\0' && name[0] != '-' &&
	       name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_-")] == '\0';
}

bool access_parse(const char *text, struct arena *arena, struct access *out)
{
	static const char *const lines[] = {
#define X(fact, line) line,
		ACCESS_FACTS(X)
#undef X
	};
	bool has_uid = false;
	*out = (struct access){ .user = "" };
	char *rest = arena_strdup(arena, text);
	const char *line;
	while ((line = strsep(&rest, "\r\n")) != NULL && strcmp(line, "end") != 0) {
		if (text_has_prefix(line, "uid "))
			has_uid = num_i64(line + strlen("uid "), 0, UINT32_MAX, &out->uid);
		if (text_has_prefix(line, "user "))
			out->user = line + strlen("user ");
		if (text_has_prefix(line, "rules /") && text_is_clean(line))
			out->sudo_rules = line + strlen("rules ");
		for (size_t i = 0; i < ARRAY_SIZE(lines); i++)
			out->has[i] |= strcmp(line, lines[i]) == 0;
	}
	if (!access_is_plain_user(out->user))
		out->user = arena_printf(arena, "#%" PRId64, out->uid);
	return has_uid && line != NULL;
}

bool access_allows(const struct access *access, enum access_fact role)
{
	if (access->uid == 0)
		return true;
	return access->has[role] || (access->has[ACCESS_SUDOER] && !access->has[ACCESS_NOEXEC]);
}
