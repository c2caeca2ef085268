/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds and parses the shell script that checks a node's mount points. */

#include "model/mounts/probe.h"

#include <string.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/attr.h"
#include "base/error.h"
#include "base/map.h"
#include "base/num.h"
#include "base/sudo_command.h"
#include "base/text.h"
#include "base/vec.h"

/* helpers/rights/rights.c allows exactly this. The format: block size; total, free and available blocks; total and free inodes; type. */
#define STAT "stat --file-system --format=%S,%b,%f,%a,%c,%d,%T --"

/* Queries one directory; its arguments are a number, the directory, and "sudo" or nothing. All that touches the mount writes to a pipe of
 * this shell, so that a process which cannot be killed does not keep holter's pipe open. */
static const char one_script[] =
	"p=$(readlink -m -- \"$2\"); printf \"path %s %s\\n\" \"$1\" \"$p\"; "
	"o=$(" STAT " \"$p\" 2>&1); "
	"case $3$o in sudo*\"Permission denied\") o=$(sudo -n " STAT " \"$p\" 2>&1) || "
	"case $o in \"stat: \"*) ;; *) o=\"Permission denied\";; esac;; esac; "
	"printf \"size %s %s\\n\" \"$1\" \"$o\"";

/* Prints the device number of each ext4 that rejects writes after an error. Some kernels, such as Debian's 6.1.176, show nothing of that in
 * the mount table. The record of an error outlasts the mount, so it counts only if it is newer than the journal's thread. Error code 8 is
 * EROFS. Source: fs/ext4/super.c and sysfs.c. */
#define EXT4_ABORTED \
	"for e in /sys/fs/ext4/*; do b=${e##*/}; " \
	"read t <$e/last_error_time && [ $t -gt 0 ] && read p <$e/journal_task && " \
	"a=$(ps -o etimes= -p $p) && [ $((t + a + 1)) -ge $(date +%s) ] && " \
	"grep -qx -e errors=remount-ro -e ext4_journal_check_start -e 8 /proc/fs/ext4/$b/options " \
	"$e/first_error_func $e/last_error_func $e/last_error_errcode && " \
	"echo \"aborted $(cat /sys/class/block/$b/dev)\"; done 2>/dev/null; "

/* One line without "!", since a login shell may be csh. The mount table comes last: what is mounted then was not unmounted before stat
 * ran. It is that of init, because a systemd unit with ProtectSystem sees all its mounts as read-only. */
static const char all_script[] =
	"export LC_ALL=C; q=$1; s=$2; shift 2; n=0; for d; do "
	"{ timeout -k 1 " PROBE_TIMEOUT_S " sh -c \"$q\" holter $n \"$d\" "
	"\"${" SUDO_ANY_VARIABLE ":-$s}\" "
	"</dev/null 2>/dev/null || echo \"exit $n $?\"; } & n=$((n + 1)); done; wait; " EXT4_ABORTED
	"cat /proc/1/mountinfo 2>/dev/null || { echo sandbox; cat /proc/self/mountinfo; }; "
	"echo end";

const char *const *probe_command(const char *directories, bool sudo, struct arena *arena)
{
	const char *const first[] = {
		"sh", "-c", all_script, "holter", one_script, sudo ? "sudo" : "no",
	};
	struct vec words = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(first); i++)
		VEC_PUSH(&words, const char *, first[i]);
	for (char *rest = arena_strdup(arena, directories); rest != NULL;)
		VEC_PUSH(&words, const char *, strsep(&rest, "\n"));
	VEC_PUSH(&words, const char *, NULL);
	return vec_give(&words, sizeof(const char *), arena);
}

/* A row of the mount table. */
struct table_row {
	const char *type;
	bool read_only;
};

struct probed {
	const char *path; /* without symbolic links, if that is known */
	const char *type; /* as stat reports it, or NULL */
};

struct probe {
	struct arena *arena;
	struct mounts *mounts;
	struct probed *probed; /* for each of them */
	struct vec table; /* struct table_row */
	struct map mount_points; /* to the topmost row */
	struct map
		aborted; /* device numbers, such as "253:0", of file systems that reject writes */
	bool sandbox; /* the table is not that of init: only the flags of superblocks count */
};

static void probe_list(struct probe *probe, const char *directories)
{
	struct vec list = { 0 };
	for (char *rest = arena_strdup(probe->arena, directories); rest != NULL;)
		VEC_ADD(&list, struct mount, .node = "", .resource = "",
			.directory = strsep(&rest, "\n"), .facts.reason = "no response");
	probe->mounts->count = list.count;
	probe->probed = arena_array(probe->arena, list.count, sizeof(*probe->probed));
	probe->mounts->items = vec_give(&list, sizeof(struct mount), probe->arena);
}

static bool probe_read_numbers(char *text, struct mount_facts *facts, struct probed *probed)
{
	enum { SIZE, BLOCKS, FREE, AVAILABLE, INODES, FREE_INODES, COUNT };
	int64_t n[COUNT];
	for (size_t i = 0; i < COUNT; i++) {
		if (!num_i64(strsep(&text, ","), INT64_MIN, INT64_MAX, &n[i]))
			n[i] = -1;
	}
	if (text == NULL || n[SIZE] < 0)
		return false;
	int64_t most = n[SIZE] == 0 ? -1 : MOUNT_AMOUNT_MAX / n[SIZE];
	/* The available blocks are negative on some file systems once root has used its reserve. */
	if (n[BLOCKS] <= most && n[FREE] >= 0 && n[FREE] <= n[BLOCKS] && n[AVAILABLE] <= most)
		facts->bytes =
			(struct mount_usage){ (n[BLOCKS] - n[FREE]) * n[SIZE],
					      n[AVAILABLE] < 0 ? 0 : n[AVAILABLE] * n[SIZE] };
	if (n[INODES] <= MOUNT_AMOUNT_MAX && n[FREE_INODES] >= 0 && n[FREE_INODES] <= n[INODES])
		facts->inodes = (struct mount_usage){ n[INODES] - n[FREE_INODES], n[FREE_INODES] };
	probed->type = text;
	return true;
}

/* Errors look like "stat: cannot read file system information for '/srv': Stale file handle". */
static void probe_read_size(struct probe *probe, size_t index, char *text)
{
	struct mount_facts *facts = &probe->mounts->items[index].facts;
	char words[200];
	const char *colon = strrchr(text, ':');
	const char *reason = colon == NULL ? text : colon + 1;
	text_one_line(reason, strlen(reason), words, sizeof(words));
	facts->reason = arena_strdup(probe->arena, words);
	if (strcmp(words, "Permission denied") == 0) {
		facts->state = MOUNT_DENIED;
	} else if (text_has_prefix(text, "stat: cannot read file system")) {
		facts->state = strcmp(words, "No such file or directory") == 0 ? MOUNT_UNKNOWN
									       : MOUNT_BROKEN;
	} else if (probe_read_numbers(text, facts, &probe->probed[index])) {
		facts->state = MOUNT_MEASURED;
		facts->reason = "";
	}
}

/* Reads "KEY NUMBER VALUE". */
static void probe_read_answer(struct probe *probe, char *line)
{
	int64_t index;
	const char *key = strsep(&line, " ");
	const char *number = strsep(&line, " ");
	if (line == NULL || !num_i64(number, 0, (int64_t)probe->mounts->count - 1, &index))
		return;
	struct mount_facts *facts = &probe->mounts->items[index].facts;
	if (strcmp(key, "path") == 0 && line[0] == '/')
		probe->probed[index].path = line;
	else if (strcmp(key, "size") == 0)
		probe_read_size(probe, (size_t)index, line);
	else if (strcmp(key, "exit") == 0 && text_is_choice("124|137", line))
		*facts =
			(struct mount_facts){ .state = MOUNT_BLOCKED,
					      .reason = "no response within " PROBE_TIMEOUT_S "s" };
}

/* The kernel writes a space as "\040". */
static void probe_unescape(char *path)
{
	char *out = path;
	for (const char *in = path; *in != '\0'; in++) {
		if (in[0] == '\\' && strspn(in + 1, "01234567") >= 3) {
			*out++ = (char)((in[1] - '0') << 6 | (in[2] - '0') << 3 | (in[3] - '0'));
			in += 3;
		} else {
			*out++ = *in;
		}
	}
	*out = '\0';
}

/* Since Linux 6.15, ext4 stays "rw" after an error, and adds one of the other two words. */
static bool probe_is_read_only(char *options)
{
	for (const char *option; (option = strsep(&options, ",")) != NULL;) {
		if (text_is_choice("ro|emergency_ro|shutdown", option))
			return true;
	}
	return false;
}

/* Reads "36 35 98:0 /root /srv rw,noatime shared:1 - ext4 /dev/sdb rw,errors=remount-ro"; see proc(5). */
static void probe_read_table_row(struct probe *probe, char *line)
{
	for (int i = 0; i < 2; i++)
		strsep(&line, " ");
	const char *device = strsep(&line, " ");
	strsep(&line, " ");
	char *path = strsep(&line, " ");
	char *options = strsep(&line, " ");
	while (line != NULL && strcmp(strsep(&line, " "), "-") != 0)
		;
	const char *type = strsep(&line, " ");
	strsep(&line, " ");
	if (path == NULL || line == NULL)
		return;
	probe_unescape(path);
	map_set(&probe->mount_points, path, probe->table.count);
	VEC_ADD(&probe->table, struct table_row, .type = type,
		.read_only = probe_is_read_only(line) ||
			     map_get(&probe->aborted, device) != MAP_NONE ||
			     (!probe->sandbox && probe_is_read_only(options)));
}

/* Without a mount on the directory, stat has measured another file system. The same goes for a tmpfs that hides it from a systemd unit. */
static void probe_apply_table(const struct probe *probe, struct mount *mount,
			      const struct probed *probed)
{
	size_t at = map_get(&probe->mount_points, text_or(probed->path, mount->directory));
	if (at == MAP_NONE) {
		if (mount->facts.state == MOUNT_MEASURED)
			mount->facts = (struct mount_facts){ .reason = "not mounted" };
		return;
	}
	const struct table_row *row = (const struct table_row *)probe->table.items + at;
	if (text_is_choice("tmpfs", probed->type) && !text_is_choice("tmpfs|devtmpfs", row->type))
		mount->facts = (struct mount_facts){ .reason = "hidden from this process" };
	mount->facts.read_only = row->read_only;
}

bool probe_read(char *text, const char *directories, struct arena *arena, struct mounts *out,
		struct error *err)
{
	struct probe probe = { .arena = arena, .mounts = out };
	bool complete = false;
	probe_list(&probe, directories);
	for (char *line; !complete && (line = strsep(&text, "\n")) != NULL;) {
		if (ascii_is_digit(line[0]))
			probe_read_table_row(&probe, line);
		else if (text_has_prefix(line, "aborted "))
			map_set(&probe.aborted, line + strlen("aborted "), 0);
		else if (strcmp(line, "sandbox") == 0)
			probe.sandbox = true;
		else if (strcmp(line, "end") == 0)
			complete = true;
		else
			probe_read_answer(&probe, line);
	}
	for (size_t i = 0; complete && i < out->count; i++)
		probe_apply_table(&probe, &out->items[i], &probe.probed[i]);
	vec_done(&probe.table);
	map_done(&probe.mount_points);
	map_done(&probe.aborted);
	return complete || error_set(err, "the list of mounts is incomplete");
}
