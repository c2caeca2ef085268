/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes a daemon's files and file systems, for comparison with its peers. */

#include "helpers/trait_files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/log_access.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/unit_show.h"
#include "model/profile_names.h"
#include "model/traits/trait_documents.h"

#define CANDIDATES_MAX 512
#define ENTRIES_MAX    128

/* Of a larger file, only the size and this much of its end count. */
#define CONTENT_MAX ((size_t)256 << 10)

/* These come and go with the daemon, so they would differ after any failure. */
#define VOLATILE_DIRECTORIES "/proc/|/sys/|/dev/|/run/|/var/run/|/var/lock/"
#define VOLATILE_SUFFIXES    ".pid|.lock|.sock"
#define CONTAINER_LAYERS     "/var/lib/containers/storage/overlay|/var/lib/docker/overlay"

/* Begins the name of a file that only a container has. */
#define INSIDE_PREFIX "container:"

#define DATA_SUFFIXES    ".log|.err|.out|.db|.sqlite|.state"
#define CONTENT_SUFFIXES ".conf|.cfg|.cnf|.ini|.yaml|.yml|.toml|.map|.pem|.crt|.key"

enum file_role {
	FILE_DATA, /* only its owner and mode count */
	FILE_CONTENT,
	FILE_CONFIG, /* also the files that it names */
	FILE_CONFIG_DIRECTORY, /* each entry is a FILE_CONFIG */
};

struct trait_file {
	const char *path;
	enum file_role role;
	bool is_expected; /* so it is also reported if it is missing */
};

struct trait_files {
	struct trait_target *target;
	struct arena *arena;
	const char *root; /* "/proc/PID/root", before the paths that only a container has */
	bool is_contained;
	const char *mounts; /* the host's, whatever sandbox this process is in */
	struct trait_file queue[CANDIDATES_MAX];
	size_t count;
	size_t reported;
	dev_t devices[TRAIT_FILES_MAX];
	size_t device_count;
};

static void trait_files_queue(struct trait_files *f, const char *path, enum file_role role,
			      bool is_expected)
{
	for (size_t i = 0; i < f->count; i++) {
		if (same_text(f->queue[i].path, path)) {
			f->queue[i].is_expected |= is_expected;
			return;
		}
	}
	if (f->count < CANDIDATES_MAX && path[0] == '/' && path[1] != '\0')
		f->queue[f->count++] = (struct trait_file){ path, role, is_expected };
}

/* Queues a path as the daemon sees it. */
static void trait_files_consider(struct trait_files *f, const char *path, enum file_role role)
{
	const char *suffix = strrchr(path, '.');
	if (path[0] != '/' || path[1] == '/' || f->count == CANDIDATES_MAX ||
	    text_has_prefix_of(VOLATILE_DIRECTORIES, path) ||
	    text_is_choice(VOLATILE_SUFFIXES, suffix))
		return;
	if (text_is_choice(DATA_SUFFIXES, suffix) || text_has_prefix(path, "/var/log/"))
		role = FILE_DATA;
	const char *here = f->is_contained ? host_path_find(f->target->pid, path, f->arena) : path;
	if (here == NULL || text_has_prefix_of(CONTAINER_LAYERS, here))
		here = arena_printf(f->arena, "%s%s", f->root, path);
	trait_files_queue(f, here, role, false);
}

static void trait_files_find_appended(struct trait_files *f)
{
	const int64_t pid = f->target->pid;
	struct vec open = { 0 };
	process_list_own_files(pid, f->arena, &open);
	VEC_FOREACH (const struct process_file, file, &open) {
		if (file->target[0] != '/' || f->count >= TRAIT_FILES_MAX / 4)
			continue;
		const char *name = arena_printf(f->arena, "fdinfo/%" PRId64, file->fd);
		const char *flags = output_find_value(
			f->arena, process_read_text(pid, name, f->arena), "flags:");
		if (file->fd > 2 && (strtoul(text_or(flags, "0"), NULL, 8) & O_APPEND) == 0)
			continue;
		/* A database replaces its journals as it goes, so only their directory lasts. */
		char *path = arena_strdup(f->arena, file->target);
		const bool is_log = file->fd <= 2 || log_access_has_name(path);
		trait_files_consider(f, is_log ? path : dirname(path), FILE_DATA);
	}
	vec_done(&open);
}

static void trait_files_find_arguments(struct trait_files *f)
{
	const struct trait_target *t = f->target;
	const struct names words = trait_target_command(t);
	const char *directory = process_read_link(t->pid, "cwd", f->arena);
	trait_files_consider(f, process_read_link(t->pid, "exe", f->arena), FILE_CONTENT);
	for (size_t i = 0; i < words.count; i++) {
		const char *equals = strchr(words.items[i], '=');
		const char *path = equals == NULL ? words.items[i] : equals + 1;
		if (path[0] != '/' && strchr(path, '.') != NULL)
			path = arena_printf(f->arena, "%s/%s", directory, path);
		trait_files_consider(f, path, FILE_CONFIG);
	}
	trait_files_consider(f, directory, FILE_DATA);
}

static void trait_files_find_of_unit(struct trait_files *f)
{
	static const char key[] = "\nEnvironmentFiles=";
	struct trait_target *t = f->target;
	const char *file = unit_show_text(t->unit, "FragmentPath", f->arena);
	char *rest = unit_show_text(t->unit, "DropInPaths", f->arena);
	struct vec drop_ins = { 0 };
	/* systemd shows no settings of a masked unit. */
	if (*file == '\0' || unit_show_setup(t->unit, f->arena) == SETUP_REMOVED)
		return;
	trait_files_queue(f, file, FILE_CONFIG, true);
	for (const char *path; (path = strsep(&rest, " ")) != NULL;) {
		/* Pacemaker's own exists only while the resource is started. */
		if (*path == '\0' || unit_show_is_controlled(path))
			continue;
		VEC_PUSH(&drop_ins, const char *, path);
		trait_files_queue(f, path, FILE_CONFIG, true);
	}
	trait_target_add(t, TRAIT_DROP_INS, "", trait_target_join(&drop_ins, f->arena));
	vec_done(&drop_ins);
	for (const char *at = t->unit; (at = strstr(at, key)) != NULL; at++)
		trait_files_queue(f, output_find_value(f->arena, at, key), FILE_CONFIG, true);
	const char *environment = unit_show_text(t->unit, "Environment", f->arena);
	trait_target_add(t, TRAIT_SETTING, "environment",
			 trait_target_digest(hash_text(0, environment), f->arena));
}

/* HAProxy reads only what its arguments name. The rest of its directory may be another one's. */
static bool trait_files_are_all_named(const struct trait_files *f, const char *name)
{
	if (!same_text(name, "haproxy"))
		return false;
	const struct names words = trait_target_command(f->target);
	for (size_t i = 1; i < words.count; i++) {
		if (same_text(words.items[i - 1], "-f") && words.items[i][0] == '/')
			return true;
	}
	return false;
}

/* Most daemons read their files without an argument. */
static void trait_files_find_by_name(struct trait_files *f, const char *name)
{
	static const char *const places[][2] = {
		{ "", "" }, { "", ".conf" }, { "", ".d" }, { "default/", "" }, { "sysconfig/", "" },
	};
	if (*name == '\0' || profile_names_is_interpreter(name) ||
	    trait_files_are_all_named(f, name))
		return;
	for (size_t i = 0; i < ARRAY_SIZE(places); i++)
		trait_files_consider(
			f, arena_printf(f->arena, "/etc/%s%s%s", places[i][0], name, places[i][1]),
			FILE_CONFIG_DIRECTORY);
}

/* A resource's parameter can name the main file, and its agent the program. */
static void trait_files_find_hinted(struct trait_files *f, const char *hint)
{
	if (hint[0] != '/') {
		trait_files_find_by_name(f, hint);
		return;
	}
	const bool is_config = text_has_prefix(hint, "/etc/") ||
			       text_is_choice(CONTENT_SUFFIXES, strrchr(hint, '.'));
	trait_files_consider(f, hint, is_config ? FILE_CONFIG : FILE_DATA);
	if (!text_has_prefix(hint, "/etc/"))
		return;
	const char *name = hint + strlen("/etc/");
	trait_files_find_by_name(f, arena_strndup(f->arena, name, strcspn(name, "/")));
}

/* Queues a file by its name in an earlier report. */
static void trait_files_expect(struct trait_files *f, const char *name, enum file_role role)
{
	if (text_has_prefix(name, INSIDE_PREFIX "/"))
		name = arena_printf(f->arena, "%s%s", f->root, name + strlen(INSIDE_PREFIX));
	trait_files_queue(f, name, role, true);
}

struct trait_files *trait_files_prepare(struct trait_target *t)
{
	struct trait_files *f = arena_alloc(t->arena, sizeof(*f));
	const char *unit = text_or(t->daemon.unit, "");
	f->target = t;
	f->arena = t->arena;
	f->root = arena_printf(f->arena, "/proc/%" PRId64 "/root", t->pid);
	f->is_contained = t->daemon.container != NULL;
	f->mounts = process_read_text(1, "mounts", f->arena);
	trait_files_find_appended(f);
	trait_files_find_of_unit(f);
	trait_files_find_arguments(f);
	trait_files_find_by_name(f, text_or(t->daemon.program, ""));
	trait_files_find_by_name(f, arena_strndup(f->arena, unit, strcspn(unit, "@.")));
	for (size_t i = 0; i < t->users.count; i++)
		trait_files_find_by_name(f, t->users.items[i]);
	VEC_FOREACH (const char *const, hint, &t->hints)
		trait_files_find_hinted(f, *hint);
	VEC_FOREACH (const char *const, path, &t->configs)
		trait_files_expect(f, *path, FILE_CONTENT);
	VEC_FOREACH (const char *const, path, &t->files)
		trait_files_expect(f, *path, FILE_DATA);
	return f;
}

/* From here on, any call can block. */

static bool trait_files_is_inside(const struct trait_files *f, const char *path)
{
	return text_has_prefix(path, f->root);
}

static const char *trait_files_name(const struct trait_files *f, const char *path)
{
	if (trait_files_is_inside(f, path))
		return arena_printf(f->arena, INSIDE_PREFIX "%s", path + strlen(f->root));
	return path;
}

static const char *trait_files_parent(const char *path, struct arena *arena)
{
	return dirname(arena_strdup(arena, path));
}

static void trait_files_add_share(struct trait_files *f, enum trait_kind kind, const char *mount,
				  uint64_t used, uint64_t available)
{
	if (used + available > 0)
		trait_target_add(
			f->target, kind, mount,
			arena_printf(f->arena, "%" PRIu64, used * 100 / (used + available)));
}

static void trait_files_add_file_system(struct trait_files *f, const char *path, dev_t device)
{
	char resolved[PATH_MAX];
	struct statvfs fs;
	struct stat info;
	for (size_t i = 0; i < f->device_count; i++) {
		if (f->devices[i] == device)
			return;
	}
	if (realpath(path, resolved) == NULL || statvfs(path, &fs) == -1)
		return;
	f->devices[f->device_count++] = device;
	const char *mount = arena_strdup(f->arena, resolved);
	while (mount[1] != '\0' && stat(trait_files_parent(mount, f->arena), &info) == 0 &&
	       info.st_dev == device)
		mount = trait_files_parent(mount, f->arena);
	trait_files_add_share(f, TRAIT_SPACE, mount, fs.f_blocks - fs.f_bfree, fs.f_bavail);
	trait_files_add_share(f, TRAIT_INODES, mount, fs.f_files - fs.f_ffree, fs.f_favail);

	/* "DEVICE POINT TYPE ro,...". The last mount on a point hides the others. */
	const char *point = arena_printf(f->arena, " %s ", mount);
	const char *options = NULL;
	for (const char *at = f->mounts; (at = strstr(at, point)) != NULL; at++)
		options = strchr(at + strlen(point), ' ');
	if (options != NULL)
		trait_target_add(f->target, TRAIT_MOUNT, mount,
				 text_has_prefix(options, " ro") ? "read-only" : "writable");
}

/* Apart from includes and certificates, the daemon itself may be writing such a file. */
static void trait_files_find_named(struct trait_files *f, char *text)
{
	for (char *line; (line = output_next_line(&text)) != NULL;) {
		line[strcspn(line, "#")] = '\0';
		for (const char *word; (word = strsep(&line, " \t\r=\"',;:()<>")) != NULL;) {
			if (word[0] != '/')
				continue;
			const bool is_static = text_has_prefix(word, "/etc/") ||
					       text_is_choice(CONTENT_SUFFIXES, strrchr(word, '.'));
			trait_files_consider(f, arena_strdup(f->arena, word),
					     is_static ? FILE_CONTENT : FILE_DATA);
		}
	}
}

/* False if it is unreadable. */
static bool trait_files_hash(struct trait_files *f, const char *path, const struct stat *info,
			     enum file_role role, uint64_t *hash)
{
	struct bytes text = { 0 };
	/* The kernel's files have no size, and reading one can have an effect. */
	if (info->st_size == 0)
		return true;
	const bool ok = output_read_tail(path, CONTENT_MAX, &text);
	*hash = hash_mix(hash_mix(*hash, (uint64_t)info->st_size), hash_bytes(text.data, text.len));
	if (role >= FILE_CONFIG && strstr(text.data, OUTPUT_WORD_END) == NULL)
		trait_files_find_named(f, text.data);
	bytes_done(&text);
	return ok;
}

static int64_t trait_files_time_ms(time_t seconds)
{
	return (int64_t)MIN(MAX(seconds, 0), UINT32_MAX) * 1000;
}

static struct names trait_files_list(const char *directory, struct arena *arena)
{
	struct vec entries = { 0 };
	if (strpbrk(directory, "*?[{\\") == NULL)
		output_glob(arena_printf(arena, "%s/*", directory), arena, &entries);
	entries.count = MIN(entries.count, ENTRIES_MAX);
	return output_give_names(&entries, arena);
}

/* One digest stands for a directory such as conf.d. Returns the entry that was modified last, if
 * nothing has been removed since; else NULL. */
static const char *trait_files_add_content(struct trait_files *f, const struct trait_file *file,
					   struct stat info)
{
	struct names parts = { &file->path, 1 };
	time_t modified = info.st_mtime;
	const char *newest = NULL;
	uint64_t hash = 0;
	bool is_read = access(file->path, R_OK) == 0;
	if (S_ISDIR(info.st_mode))
		parts = trait_files_list(file->path, f->arena);
	for (size_t i = 0; i < parts.count; i++) {
		if (stat(parts.items[i], &info) == -1 || !S_ISREG(info.st_mode))
			continue;
		hash = hash_text(hash, strrchr(parts.items[i], '/'));
		is_read = trait_files_hash(f, parts.items[i], &info, file->role, &hash) && is_read;
		if (info.st_mtime >= modified && parts.items[i] != file->path)
			newest = parts.items[i];
		modified = MAX(modified, info.st_mtime);
	}
	struct trait *trait =
		trait_target_add(f->target, TRAIT_CONTENT, trait_files_name(f, file->path),
				 is_read ? trait_target_digest(hash, f->arena) : "");
	trait->modified_ms = trait_files_time_ms(modified);
	return newest;
}

static void trait_files_examine_one(struct trait_files *f, const struct trait_file *file)
{
	const char *name = trait_files_name(f, file->path);
	struct stat info;
	if (stat(file->path, &info) == -1) {
		/* A container's files are visible only while it runs. */
		if (file->is_expected && (errno == ENOENT || errno == ENOTDIR) &&
		    (!trait_files_is_inside(f, file->path) || stat(f->root, &info) == 0))
			trait_target_add(f->target, TRAIT_FILE, name, TRAIT_MISSING);
		return;
	}
	const bool is_directory = S_ISDIR(info.st_mode);
	if (!is_directory && !S_ISREG(info.st_mode))
		return;
	f->reported++;
	struct trait *trait = trait_target_add(
		f->target, TRAIT_FILE, name,
		arena_printf(f->arena, TRAIT_FILE_FORMAT,
			     trait_target_name_id("/etc/passwd", info.st_uid, f->arena),
			     trait_target_name_id("/etc/group", info.st_gid, f->arena),
			     (unsigned)(info.st_mode & ALLPERMS)));
	/* A write sets both times. A log that is still empty has had none since its rotation. */
	if (info.st_ctime - 1 > info.st_mtime || (info.st_size == 0 && log_access_has_name(name)))
		trait->modified_ms = trait_files_time_ms(info.st_ctime);
	if (!trait_files_is_inside(f, file->path))
		trait_files_add_file_system(f, file->path, info.st_dev);
	if (is_directory && file->role == FILE_CONFIG_DIRECTORY) {
		const struct names entries = trait_files_list(file->path, f->arena);
		for (size_t i = 0; i < MIN(entries.count, TRAIT_FILES_MAX / 2); i++)
			trait_files_queue(f, entries.items[i], FILE_CONFIG, false);
	} else if (file->role != FILE_DATA && (!is_directory || strstr(name, "/etc/") != NULL)) {
		const struct trait_file newest = { .path = trait_files_add_content(f, file, info) };
		if (newest.path != NULL && stat(newest.path, &info) == 0)
			trait_files_add_content(f, &newest, info);
	}
	if (!is_directory && !text_has_prefix_of("/usr/|/lib/|/run/|/etc/systemd/", name))
		trait_files_queue(f, trait_files_parent(file->path, f->arena), FILE_DATA, false);
}

void trait_files_examine(struct trait_files *f, void (*visit)(const char *path))
{
	for (size_t i = 0; i < f->count && f->reported < TRAIT_FILES_MAX; i++) {
		const struct trait_file *file = &f->queue[i];
		visit(file->is_expected ? trait_files_name(f, file->path) : "");
		trait_files_examine_one(f, file);
	}
}
