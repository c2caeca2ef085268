/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fetches syslog files for the time before a host's journal begins. */

#include "engine/log_files.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hidden_args.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/text.h"
#include "history/timeline/log_line.h"

/* Its arguments are a time, a pattern, and the paths that the log can have. Rotations are
 * "messages.1" or "messages-20260301". The last one from before that time gives only its first
 * line, which shows that nothing was lost. One line without an exclamation mark, for csh. */
/* clang-format off */
static const char log_files_script[] =
	"since=$1; export pattern=\"$2\" LC_ALL=C; "
	HIDDEN_ARGS_WITH_SHELL
	"unpack() { case $1 in *.gz) with \"$1\" gzip -dc;; *.xz) with \"$1\" xz -dc;; "
		"*.bz2) with \"$1\" bzip2 -dc;; *.zst) with \"$1\" zstd -dc;; *) with \"$1\" cat;; esac; }; "
	"for log in $3; do old=; new=; ls -d $log 2>&1 | grep denied >&2; "
		"for f in $(ls -dtr $log $log.[0-9]* $log-[0-9]* 2>/dev/null); do "
			"[ -f \"$f\" ] || continue; "
			"if [ \"$(date -r \"$f\" +%s)\" -ge $since ]; then new=\"$new $f\"; "
			"elif [ -s \"$f\" ]; then old=$f; fi; done; "
		"[ -z \"$new\" ] || break; done; "
	"[ -n \"$new\" ] || exit 0; "
	"{ [ -z \"$old\" ] || unpack \"$old\" 2>/dev/null | head -n 1; "
		"for f in $new; do unpack \"$f\"; done; } | "
	"tr -d '\\000' | awk 'NR == 1 || $0 ~ ENVIRON[\"pattern\"]' | tail -c 16777216";
/* clang-format on */

#define HAPROXY_LINES \
	" haproxy[^ ]*: +(.(WARNING|ALERT)|(Backup )?Server |(backend|proxy) [^ ]+ has no server)"

#define CLUSTER_LINES \
	" (pacemaker[a-z-]*|corosync|crmd|stonith-ng|attrd|pengine|sbd|sudo|systemd-logind|" \
	"kernel)" \
	"(.[0-9]+.)?: |: +(ERROR|CRIT): |No space left on device"

const char *const *log_files_command(enum log_files_kind kind, int64_t since_ms,
				     struct arena *arena)
{
	static const struct {
		const char *pattern;
		const char *paths; /* the first that was written in the period counts */
	} logs[] = {
		[LOG_FILES_PACEMAKER] = { ".", "/var/log/pacemaker/pacemaker.log "
					       "/var/log/pacemaker.log" },
		[LOG_FILES_COROSYNC] = { "^$", "/var/log/cluster/corosync.log "
					       "/var/log/corosync/corosync.log" },
		[LOG_FILES_SYSLOG] = { CLUSTER_LINES "|" HAPROXY_LINES,
				       "/var/log/syslog /var/log/messages" },
		[LOG_FILES_HAPROXY] = { HAPROXY_LINES, "/var/log/haproxy.log" },
	};
	const char *since = arena_printf(arena, "%" PRId64, since_ms / CLOCK_SECOND_MS);
	const char *const argv[] = {
		"sh", "-c", log_files_script, "holter", since, logs[kind].pattern, logs[kind].paths,
		NULL
	};
	return hidden_args_split_script(argv, arena);
}

/* "+0100\n1767225600\n" */
struct log_files_journal log_files_parse_journal(const char *text)
{
	struct log_files_journal journal = { .start_ms = CLOCK_UNKNOWN };
	const size_t zone_len = strlen("+0100");
	int64_t number;
	if (!text_has_prefix_of("+|-", text_or(text, "")) || strcspn(text, "\n") != zone_len ||
	    text[zone_len] == '\0' || !num_i64_bytes(text + 1, zone_len - 1, 0, 2400, &number))
		return journal;
	const int64_t minutes = number / 100 * 60 + number % 100;
	journal.offset_ms = (text[0] == '-' ? -minutes : minutes) * CLOCK_MINUTE_MS;
	text += zone_len + 1;
	if (num_i64_bytes(text, strcspn(text, "\n"), 1, CLOCK_END_MS / CLOCK_SECOND_MS, &number))
		journal.start_ms = number * CLOCK_SECOND_MS;
	return journal;
}

int64_t log_files_find_start(const char *text, size_t len, int64_t offset_ms, int64_t now_ms)
{
	LINES_FOREACH (whole, (struct slice){ text, len }) {
		struct log_line line;
		if (!log_line_split(whole.s, whole.len, &line))
			continue;
		const int64_t local_ms =
			line.has_year ? line.local_ms
				      : log_line_with_year(line.local_ms, now_ms + CLOCK_DAY_MS);
		return local_ms - (line.has_zone ? line.offset_ms : offset_ms);
	}
	return CLOCK_UNKNOWN;
}
