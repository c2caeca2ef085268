/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fetches the configuration files that a running HAProxy has loaded, also from a container. */

#include "engine/loaded_files.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/network/facts.h"

#define USUAL_DIRECTORY "/etc/haproxy/"

/* Takes pairs of a name and a path. Of a directory, HAProxy loads the *.cfg files in byte order.
 * Below /proc/PID, an absolute link anywhere in a path leads out of the container. So `confine`
 * checks that what has been opened is on one of the mounts of that process. */
static const char script[] =
	"set -e; export LC_ALL=C; "
	"fail() { printf '%s\\n' \"$*\" >&2; exit 1; }; "
	"confine() { case $2 in /proc/[0-9]*) pid=${2#/proc/}; "
	"id=$(sed -n 's/^mnt_id:[[:space:]]*//p' /proc/self/fdinfo/0); "
	"grep -q \"^$id \" \"/proc/${pid%%/*}/mountinfo\" || "
	"fail \"$1 is behind an absolute link or a chroot\"; esac; }; "
	"put() { [ -e \"$2\" ] || fail \"$1 is missing or cannot be read\"; "
	"[ -f \"$2\" ] || return 0; "
	"{ confine \"$@\" && n=$(wc -c </proc/self/fd/0) && printf '%d %s\\0' \"$n\" \"$1\" && "
	"cat; } <\"$2\" || exit; }; "
	"put_all() { confine \"$@\" <\"$2/.\" || exit; for f in \"$2\"/*.cfg; do "
	"if [ -f \"$f\" ] || [ -L \"$f\" ]; then put \"${1%/}/${f##*/}\" \"$f\"; fi; done; }; "
	"while [ $# -gt 0 ]; do "
	"if [ -d \"$2\" ]; then put_all \"$1\" \"$2\"; else put \"$1\" \"$2\"; fi; shift 2; done";

const char *const *loaded_files_command(const struct network_facts *facts, struct arena *arena)
{
	const size_t count = 1 + facts->more_confs.count;
	const char **argv = arena_array(arena, 2 * count + 5, sizeof(*argv));
	const char **word = argv;
	*word++ = "sh";
	*word++ = "-c";
	*word++ = script;
	*word++ = "sh";
	for (size_t i = 0; i < count; i++) {
		const char *name = i == 0 ? facts->haproxy_conf : facts->more_confs.items[i - 1];
		*word++ = name;
		*word++ = facts->conf_paths.count == count ? facts->conf_paths.items[i] : name;
	}
	return hidden_args_split_script(argv, arena);
}

/* Returns how many of the bytes the file and its header take; 0 if they are damaged. */
static size_t loaded_files_read_one(const char *text, size_t len, struct arena *arena,
				    struct loaded_file *file)
{
	const size_t header = strnlen(text, len) + 1;
	int64_t size;
	if (header > len)
		return 0;
	const size_t digits = strcspn(text, " ");
	if (text[digits] != ' ' || !num_i64_bytes(text, digits, 0, (int64_t)(len - header), &size))
		return 0;
	const char *name = text + digits + 1;
	if (text_has_prefix(name, USUAL_DIRECTORY))
		name += strlen(USUAL_DIRECTORY);
	file->name = arena_strdup(arena, name);
	file->len = (size_t)size;
	file->data = arena_copy(arena, text + header, file->len, 1);
	return header + file->len;
}

bool loaded_files_split(const struct bytes *output, const char *node, struct arena *arena,
			struct vec *files)
{
	const size_t before = files->count;
	struct loaded_file file = { .node = arena_strdup(arena, node) };
	for (size_t at = 0, taken; at < output->len; at += taken) {
		taken = loaded_files_read_one(output->data + at, output->len - at, arena, &file);
		if (taken == 0) {
			files->count = before;
			return false;
		}
		if (file.len > 0)
			VEC_PUSH(files, struct loaded_file, file);
	}
	return files->count > before;
}
