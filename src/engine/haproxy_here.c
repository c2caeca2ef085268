/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Discovers a host's HAProxy instances, and the stats socket or page of each. */

#include "engine/haproxy_here.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/contents.h"
#include "base/files/descriptors.h"
#include "base/files/process_names.h"
#include "base/files/same_file.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/network/daemon_use.h"
#include "model/network/site_process.h"
#include "model/page_wire.h"
#include "parsers/haproxy_conf.h"
#include "parsers/haproxy_model.h"

#define ENVIRONMENT_MAX   ((size_t)1 << 20)
#define CONFIGURATION_MAX ((size_t)16 << 20)

enum stats_socket_rights {
	STATS_SOCKET_USER = 1,
	STATS_SOCKET_OPERATOR, /* HAProxy's default */
	STATS_SOCKET_ADMIN,
};

struct stats_socket {
	const char *address; /* as configured */
	const char *spec; /* our SPEC for it; NULL: holter cannot connect to it */
	enum stats_socket_rights rights;
	const char *process; /* the process that it leads to, if there are several ("1"), or "" */
};

/* Prefixes of addresses, and where to connect if the socket listens on all addresses of this host. */
static const struct family {
	const char *prefix;
	const char *here; /* NULL: a path follows */
} families[] = {
	{ "unix@", NULL },        { "uxst@", NULL },       { "ip@", "127.0.0.1" },
	{ "ipv4@", "127.0.0.1" }, { "tcp@", "127.0.0.1" }, { "tcp4@", "127.0.0.1" },
	{ "ipv6@", "[::1]" },     { "tcp6@", "[::1]" },
};

/* "HOST:PORT[-PORT]", where the host may be missing, "*" or an IPv6 address without brackets. */
static const char *haproxy_here_tcp_spec(const char *address, const char *here, struct arena *arena)
{
	const char *colon = strrchr(address, ':');
	int port = colon == NULL ? 0 : (int)strspn(colon + 1, "0123456789");
	if (port == 0)
		return NULL;
	int host = (int)(colon - address);
	if (host == 0 || address[0] == '*')
		return arena_printf(arena, "tcp:%s:%.*s", here, port, colon + 1);
	bool bare = address[0] != '[' && memchr(address, ':', (size_t)host) != NULL;
	return arena_printf(arena, "tcp:%s%.*s%s:%.*s", bare ? "[" : "", host, address,
			    bare ? "]" : "", port, colon + 1);
}

/* Returns our SPEC for one address; NULL if the file does not show where it leads (fd@, an unknown variable). `dir`
 * is where HAProxy was started, or NULL. */
static const char *haproxy_here_address_spec(const char *address, const char *dir,
					     struct arena *arena)
{
	const char *here = "127.0.0.1";
	bool file = false;
	if (text_has_prefix(address, "stream+"))
		address += strlen("stream+");
	for (size_t i = 0; i < ARRAY_SIZE(families); i++) {
		if (text_has_prefix(address, families[i].prefix)) {
			here = families[i].here;
			file = here == NULL;
			address += strlen(families[i].prefix);
			break;
		}
	}
	if (strchr(address, '$') != NULL)
		return NULL;
	if (address[0] == '/')
		return arena_printf(arena, "unix:%s", address);
	if (file && dir != NULL && address[0] != '\0')
		return arena_printf(arena, "unix:%s/%s", dir, address);
	return here == NULL || strchr(address, '@') != NULL
		       ? NULL
		       : haproxy_here_tcp_spec(address, here, arena);
}

static const char *haproxy_here_find_spec(const char *list, const char *dir, struct arena *arena)
{
	const char *abstract = NULL;
	char *rest = arena_strdup(arena, list);
	for (const char *one; (one = strsep(&rest, ",")) != NULL;) {
		const char *spec = haproxy_here_address_spec(one, dir, arena);
		if (spec != NULL)
			return spec;
		/* Abstract sockets can be reached within the same network namespace. */
		if (abstract == NULL && text_has_prefix(one, "abns@") &&
		    one[strlen("abns@")] != '\0')
			abstract = arena_printf(arena, "unix:%s", one);
	}
	return abstract;
}

/* Whether a parameter of a "bind" line takes a value, for those that are usual for a stats socket. */
static bool haproxy_here_has_value(const char *word)
{
	static const char *const names[] = {
		"user",    "group",       "uid",       "gid",
		"mode",    "name",        "id",        "maxconn",
		"backlog", "interface",   "namespace", "nice",
		"process", "thread",      "expose-fd", "severity-output",
		"crt",     "ca-file",     "crt-list",  "verify",
		"shards",  "description",
	};
	return text_is_among(names, ARRAY_SIZE(names), word);
}

/* Parses the words of "stats socket ADDRESS[,ADDRESS]... [PARAM]...". Takes the first address that holter
 * can connect to (an abstract one last), and the first port of a range. `dir` is where HAProxy was started, for relative paths;
 * NULL: not known. New strings live in `arena`. The forms of an address are those of `bind` in HAProxy's configuration manual. */
static void haproxy_here_parse_socket(const char *const *words, size_t count, const char *dir,
				      struct arena *arena, struct stats_socket *out)
{
	*out = (struct stats_socket){
		.address = words[2],
		.spec = haproxy_here_find_spec(words[2], dir, arena),
		.rights = STATS_SOCKET_OPERATOR,
		.process = "",
	};
	/* A value may be any word: "user admin" gives no rights. */
	for (size_t i = 3; i + 1 < count; i++) {
		if (strcmp(words[i], "level") == 0) {
			i++;
			out->rights = strcmp(words[i], "admin") == 0  ? STATS_SOCKET_ADMIN
				      : strcmp(words[i], "user") == 0 ? STATS_SOCKET_USER
								      : STATS_SOCKET_OPERATOR;
		} else if (strcmp(words[i], "process") == 0) { /* "1/2" is a thread of process 1 */
			out->process =
				arena_strndup(arena, words[i + 1], strcspn(words[i + 1], "/"));
		} else if (haproxy_here_has_value(words[i])) {
			i++;
		}
	}
}

/* A stats socket and its configuration file. */
struct candidate {
	struct stats_socket socket;
	const char *path;
	bool open; /* we may connect to it */
	bool is_listening;
	bool is_absent; /* its path does not exist, so sudo cannot open it either */
	bool is_enclosed; /* in a container of another host, which has no lasting path to it */
};

/* One HAProxy: a process, or a configuration file without a known process. */
struct instance {
	struct arena *arena;
	struct vec *found; /* of struct haproxy_here */
	const char *process; /* "/proc/77", or NULL */
	const char *dir; /* where it was started, or NULL */
	bool apart; /* the process has a mount namespace of its own */
	bool same_network;
	struct vec texts; /* struct haproxy_file: its configuration */
	struct vec candidates; /* of struct candidate */
	struct vec files; /* const char *: those that were read */
	bool has_socket; /* they declare one, or may */
	bool remote; /* on another host */
	const char *unread; /* why a file in its working directory could not be read, or NULL */
};

static void haproxy_here_add(struct instance *in, const char *spec, const char *what,
			     const char *failure)
{
	VEC_ADD(in->found, struct haproxy_here, .spec = spec, .what = what, .failure = failure);
}

bool haproxy_here_is_page(const char *spec)
{
	return same_text(spec, PAGE_WIRE_TARGET);
}

bool haproxy_here_has_sockets(const struct haproxy_here *all, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (!haproxy_here_is_page(all[i].spec))
			return true;
	}
	return false;
}

bool haproxy_here_knows_socket(const struct haproxy_here *all, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (all[i].spec != NULL && !haproxy_here_is_page(all[i].spec))
			return true;
	}
	return false;
}

/* A path through /proc would change with each reload. */
static struct haproxy_origin haproxy_here_origin(const struct instance *in, const char *path)
{
	if (in->process == NULL || !text_has_prefix(path, in->process))
		return (struct haproxy_origin){ .file = path, .is_apart = in->apart };
	return (struct haproxy_origin){ .file = path + strlen(in->process), .is_apart = true };
}

static void haproxy_here_add_page(struct instance *in, const struct vec *files)
{
	if (in->has_socket)
		return;
	if (files->count == 0)
		haproxy_here_add(in, PAGE_WIRE_TARGET, NULL, NULL);
	VEC_FOREACH (const char *const, file, files)
		VEC_ADD(in->found, struct haproxy_here, .spec = PAGE_WIRE_TARGET,
			.origin = haproxy_here_origin(in, *file));
}

/* Returns the target of a symbolic link, or NULL. */
static const char *haproxy_here_readlink(struct arena *arena, const char *dir, const char *name)
{
	return contents_read_link(arena_printf(arena, "%s/%s", dir, name), arena);
}

/* NULL unless the socket is a file. `spec` may be NULL. */
static const char *haproxy_here_socket_path(const char *spec)
{
	return text_has_prefix(spec, "unix:/") ? spec + strlen("unix:") : NULL;
}

/* Whether we may connect to it. In another mount namespace, the same path may be another socket. */
static bool haproxy_here_is_open(const struct instance *in, const char *spec)
{
	if (spec == NULL)
		return false;
	const char *path = haproxy_here_socket_path(spec);
	if (path == NULL)
		return !in->apart || in->same_network;
	return access(path, R_OK | W_OK) == 0 &&
	       (!in->apart ||
		same_file_at(path, arena_printf(in->arena, "%s/root%s", in->process, path)));
}

/* A line of /proc/PID/mountinfo. */
struct here_mount {
	char device[32];
	char root[PATH_MAX]; /* the directory of the device that is mounted */
	char point[PATH_MAX];
};

/* What follows a directory in a path, beginning with a slash; NULL: the path is not below it. */
static const char *haproxy_here_below(const char *directory, const char *path)
{
	size_t len = strcmp(directory, "/") == 0 ? 0 : strlen(directory);
	return strncmp(path, directory, len) == 0 && path[len] == '/' ? path + len : NULL;
}

static bool haproxy_here_next_mount(FILE *table, struct here_mount *mount)
{
	_Static_assert(PATH_MAX == 4096, "the format has the sizes");
	return table != NULL && fscanf(table, "%*d %*d %31s %4095s %4095s%*[^\n]", mount->device,
				       mount->root, mount->point) == 3;
}

/* Finds our path of a file that a device has at `on_device`; NULL: we have not mounted it. */
static const char *haproxy_here_find_mounted(const struct instance *in, const char *device,
					     const char *on_device, const char *same_as)
{
	struct here_mount ours;
	const char *found = NULL;
	FILE *table = fopen(arena_printf(in->arena, "%s/../self/mountinfo", in->process), "re");
	while (found == NULL && haproxy_here_next_mount(table, &ours)) {
		const char *rest = haproxy_here_below(ours.root, on_device);
		if (rest == NULL || strcmp(ours.device, device) != 0)
			continue;
		const char *path = arena_printf(
			in->arena, "%s%s", strcmp(ours.point, "/") == 0 ? "" : ours.point, rest);
		if (same_file_at(path, same_as))
			found = path;
	}
	if (table != NULL)
		fclose(table);
	return found;
}

/* Returns our SPEC for a socket in a container: the path of its volume, which outlasts the process, else one through /proc. */
static const char *haproxy_here_leave_container(const struct instance *in, const char *spec)
{
	const char *path = spec + strlen("unix:");
	const char *inside = arena_printf(in->arena, "%s/root%s", in->process, path);
	struct here_mount theirs;
	const char *found = NULL;
	FILE *table = fopen(arena_printf(in->arena, "%s/mountinfo", in->process), "re");
	while (found == NULL && haproxy_here_next_mount(table, &theirs)) {
		const char *rest = haproxy_here_below(theirs.point, path);
		const char *root = strcmp(theirs.root, "/") == 0 ? "" : theirs.root;
		if (rest != NULL)
			found = haproxy_here_find_mounted(
				in, theirs.device, arena_printf(in->arena, "%s%s", root, rest),
				inside);
	}
	if (table != NULL)
		fclose(table);
	return arena_printf(in->arena, "unix:%s", text_or(found, inside));
}

/* Whether a socket has been found by another path: the processes of one container each have their own. */
static bool haproxy_here_is_found(const struct instance *in, const char *spec)
{
	VEC_FOREACH (const struct haproxy_here, known, in->found) {
		if (text_has_prefix(known->spec, "unix:/") &&
		    same_file_at(known->spec + strlen("unix:"), spec + strlen("unix:")))
			return true;
	}
	return false;
}

static void haproxy_here_open_in_container(const struct instance *in, struct candidate *candidate)
{
	const char *spec = candidate->socket.spec;
	if (!in->apart || candidate->open || !text_has_prefix(spec, "unix:/"))
		return;
	spec = haproxy_here_leave_container(in, spec);
	candidate->socket.spec = spec;
	/* A HAProxy with another network belongs to another host, as far as clients and clusters are concerned. */
	candidate->open = in->same_network && access(spec + strlen("unix:"), R_OK | W_OK) == 0 &&
			  !haproxy_here_is_found(in, spec);
}

/* Consumes the texts, and returns their stats sockets as struct candidate. */
static struct vec haproxy_here_find_sockets(struct instance *in, const struct bytes *environment)
{
	struct vec found = { 0 };
	const struct haproxy_model *model =
		haproxy_model_read(in->texts.items, in->texts.count, environment, in->arena);
	for (size_t i = 0; i < model->socket_count; i++) {
		const struct haproxy_line *line = model->sockets[i];
		struct candidate candidate = { .path = line->file };
		haproxy_here_parse_socket(line->words, line->count, in->dir, in->arena,
					  &candidate.socket);
		VEC_PUSH(&found, struct candidate, candidate);
		in->has_socket = true;
	}
	vec_done(&in->texts);
	return found;
}

static void haproxy_here_try_sockets(struct instance *in, const struct bytes *environment)
{
	struct vec found = haproxy_here_find_sockets(in, environment);
	VEC_FOREACH (struct candidate, candidate, &found) {
		candidate->open = haproxy_here_is_open(in, candidate->socket.spec);
		haproxy_here_open_in_container(in, candidate);
		const char *socket = haproxy_here_socket_path(candidate->socket.spec);
		candidate->is_absent =
			socket != NULL && access(socket, F_OK) == -1 && errno == ENOENT;
		candidate->is_listening = socket != NULL && access(socket, F_OK) == 0;
		if (candidate->open || !in->apart)
			VEC_PUSH(&in->candidates, struct candidate, *candidate);
	}
	vec_done(&found);
}

static void haproxy_here_read_file(struct instance *in, const char *path)
{
	struct stat info;
	/* Any process can name a device or a pipe, which must not be opened. */
	if (stat(path, &info) == 0 && !S_ISREG(info.st_mode) && !S_ISDIR(info.st_mode))
		return;
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd == -1) {
		bool denied = errno == EACCES;
		const char *why =
			arena_printf(in->arena, "cannot read %s: %s", path, strerror(errno));
		if (errno == ENOENT || errno == ENOTDIR || in->apart)
			return;
		in->has_socket = true;
		if (in->process != NULL && text_has_prefix(path, in->process))
			in->unread = why;
		else
			VEC_ADD(in->found, struct haproxy_here, .what = path, .failure = why,
				.denied = denied);
		return;
	}
	VEC_PUSH(&in->files, const char *, path);
	struct bytes text = { 0 };
	contents_read(fd, CONFIGURATION_MAX, &text);
	VEC_ADD(&in->texts, struct haproxy_file, path,
		arena_copy(in->arena, text.data, text.len, 1), text.len);
	bytes_done(&text);
	close(fd);
}

static int haproxy_here_is_configuration(const struct dirent *entry)
{
	const char *suffix = strrchr(entry->d_name, '.');
	return suffix != NULL && entry->d_name[0] != '.' && strcmp(suffix, ".cfg") == 0;
}

/* HAProxy sorts by bytes, in any locale. */
static int haproxy_here_compare_names(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*a)->d_name, (*b)->d_name);
}

/* Reads a configuration file, or all files of a directory in HAProxy's order. */
static void haproxy_here_read_configuration(struct instance *in, const char *path)
{
	struct dirent **files;
	if (path[0] != '/' && in->dir != NULL)
		path = arena_printf(in->arena, "%s/%s", in->dir, path);
	if (path[0] == '/' && in->apart)
		path = arena_printf(in->arena, "%s/root%s", in->process, path);
	else if (path[0] != '/')
		path = arena_printf(in->arena, "%s/cwd/%s", in->process, path);
	int count =
		scandir(path, &files, haproxy_here_is_configuration, haproxy_here_compare_names);
	if (count == -1) {
		haproxy_here_read_file(in, path);
		return;
	}
	for (int i = 0; i < count; i++) {
		haproxy_here_read_file(in,
				       arena_printf(in->arena, "%s/%s", path, files[i]->d_name));
		free(files[i]);
	}
	free(files);
}

/* Ranks sockets that we may open first, then those that can be connected to at all, then those with more rights. */
static int haproxy_here_rank(const struct instance *in, const struct candidate *candidate)
{
	const char *spec = candidate->socket.spec;
	int rank = (int)candidate->socket.rights;
	if (spec == NULL)
		return rank;
	if (candidate->is_absent)
		return rank + 4;
	/* Whether a remote port is open is unknown, and sudo can open a path. */
	if (!in->remote || text_has_prefix(spec, "unix:"))
		rank += 8;
	return rank + (candidate->open ? 16 : 4);
}

static const char *haproxy_here_find_admin_socket(const struct instance *in,
						  const struct candidate *polled)
{
	if (polled->socket.rights == STATS_SOCKET_ADMIN)
		return NULL;
	VEC_FOREACH (const struct candidate, one, &in->candidates) {
		const char *path = haproxy_here_socket_path(one->socket.spec);
		if (path != NULL && !one->is_absent && text_is_clean(path) &&
		    one->socket.rights == STATS_SOCKET_ADMIN &&
		    strcmp(one->socket.process, polled->socket.process) == 0)
			return path;
	}
	return NULL;
}

/* Adds the best socket of a process; `process` NULL: of all. */
static void haproxy_here_add_best(struct instance *in, const char *process)
{
	const struct candidate *best = NULL;
	VEC_FOREACH (const struct candidate, one, &in->candidates) {
		if (same_or_any(process, one->socket.process) &&
		    (best == NULL || haproxy_here_rank(in, one) > haproxy_here_rank(in, best)))
			best = one;
	}
	if (best == NULL)
		return;
	const char *why = "";
	if (best->is_enclosed)
		why = ": it is inside a container; put it on a volume of the host";
	else if (best->socket.spec == NULL)
		why = ": it is neither a path nor ADDRESS:PORT";
	VEC_ADD(in->found, struct haproxy_here, .spec = best->socket.spec,
		.admin_socket = haproxy_here_find_admin_socket(in, best),
		.what = best->socket.address, .origin = haproxy_here_origin(in, best->path),
		.is_listening = best->is_listening,
		.failure = arena_printf(in->arena, "cannot connect to the stats socket of %s%s",
					best->path, why));
}

static bool haproxy_here_is_first_of_process(const struct candidate *all, size_t at)
{
	for (size_t i = 0; i < at; i++) {
		if (strcmp(all[i].socket.process, all[at].socket.process) == 0)
			return false;
	}
	return all[at].socket.process[0] != '\0';
}

/* If there are sockets for several processes, adds one for each, and none that leads to any of them. */
static void haproxy_here_add_sockets(struct instance *in)
{
	const struct candidate *all = in->candidates.items;
	size_t processes = 0;
	for (size_t i = 0; i < in->candidates.count; i++)
		processes += haproxy_here_is_first_of_process(all, i);
	if (processes < 2) {
		haproxy_here_add_best(in, NULL);
		return;
	}
	for (size_t i = 0; i < in->candidates.count; i++) {
		if (haproxy_here_is_first_of_process(all, i))
			haproxy_here_add_best(in, all[i].socket.process);
	}
}

/* Whether a process has another namespace than we have; false if we may not know. */
static bool haproxy_here_has_other_namespace(struct arena *arena, const char *proc,
					     const char *process, const char *kind)
{
	const char *name = arena_printf(arena, "ns/%s", kind);
	const char *mine = haproxy_here_readlink(arena, arena_printf(arena, "%s/self", proc), name);
	const char *theirs = haproxy_here_readlink(arena, process, name);
	return mine != NULL && theirs != NULL && strcmp(mine, theirs) != 0;
}

/* Reads a file of /proc, whose size is not known beforehand. The text is empty if the file is unreadable. */
static struct bytes haproxy_here_read_proc(const struct instance *in, const char *name)
{
	return contents_read_file(arena_printf(in->arena, "%s/%s", in->process, name),
				  ENVIRONMENT_MAX);
}

/* Reads the configuration files of the command line: one after each "-f", and all after "--". The results may refer to
 * their names, so the words stay in the arena. */
static void haproxy_here_read_command_line(struct instance *in)
{
	struct bytes line = haproxy_here_read_proc(in, "cmdline");
	size_t len = line.len;
	const char *start = arena_take(in->arena, &line);
	bool file = false;
	bool files = false;
	bool dir = false;
	for (const char *word = start; word < start + len; word += strlen(word) + 1) {
		if (dir)
			in->dir = word[0] == '/' || in->dir == NULL
					  ? word
					  : arena_printf(in->arena, "%s/%s", in->dir, word);
		else if ((file || files) && word[0] != '\0')
			haproxy_here_read_configuration(in, word);
		bool value = file || dir;
		file = !value && !files && strcmp(word, "-f") == 0;
		dir = !value && !files && strcmp(word, "-C") == 0;
		files = files || (!value && strcmp(word, "--") == 0);
	}
}

/* HAProxy binds a socket under a name like "/run/a.sock.77.tmp", where 77 is the process, and then renames it. Returns
 * the final name, and the process in `binder`, or NULL there. */
static const char *haproxy_here_final_name(struct arena *arena, const char *path,
					   const char **binder)
{
	size_t len = strlen(path);
	size_t end = len > 4 && strcmp(path + len - 4, ".tmp") == 0 ? len - 4 : len;
	size_t at = slice_trim_right((struct slice){ path, end }, "0123456789").len;
	bool given = end < len && at < end && at > 0 && path[at - 1] == '.';
	*binder = given ? arena_strndup(arena, path + at, end - at) : NULL;
	return arena_strndup(arena, path, given ? at - 1 : len);
}

/* Whether the process has this socket open; false if it belongs to another user, since /proc does not show that. */
static bool haproxy_here_has_socket(const struct instance *in, const char *inode)
{
	struct descriptors walk;
	bool has = false;

	descriptors_open(&walk, in->process);
	while (!has && descriptors_next(&walk))
		has = same_text(walk.inode, inode);
	descriptors_close(&walk);
	return has;
}

/* Finds the stats socket of a process whose configuration is not known: the only path that it listens on and that we
 * may open. False if there is none, or several. */
static bool haproxy_here_add_listening(struct instance *in)
{
	struct bytes table = haproxy_here_read_proc(in, "net/unix");
	const char *found = NULL;
	size_t count = 0;
	char *rest = NULL;
	/* Num RefCount Protocol Flags Type St Inode Path; one that listens has the flag 10000. */
	for (char *line = strtok_r(table.data, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		char *words[8] = { 0 };
		char *next = NULL;
		const char *binder;
		for (size_t i = 0; i < ARRAY_SIZE(words); i++)
			words[i] = strtok_r(i == 0 ? line : NULL, " ", &next);
		if (words[7] == NULL || words[7][0] != '/' || strcmp(words[3], "00010000") != 0)
			continue;
		const char *name = haproxy_here_final_name(in->arena, words[7], &binder);
		bool ours = same_text(binder, strrchr(in->process, '/') + 1);
		if ((!ours && !haproxy_here_has_socket(in, words[6])) ||
		    !haproxy_here_is_open(in, arena_printf(in->arena, "unix:%s", name)))
			continue;
		found = name;
		count++;
	}
	bytes_done(&table);
	if (count == 1)
		haproxy_here_add(in, arena_printf(in->arena, "unix:%s", found), NULL, NULL);
	return count == 1;
}

static void haproxy_here_read_process(struct instance *in, const char *proc)
{
	struct bytes environment = haproxy_here_read_proc(in, "environ");
	in->apart = haproxy_here_has_other_namespace(in->arena, proc, in->process, "mnt");
	in->same_network = !haproxy_here_has_other_namespace(in->arena, proc, in->process, "net");
	struct haproxy_conf *variables =
		haproxy_conf_new(in->arena, environment.data, environment.len);
	/* After a chroot, the directory where it was started is no longer its working directory. */
	const char *root = haproxy_here_readlink(in->arena, in->process, "root");
	in->dir = root == NULL || strcmp(root, "/") == 0
			  ? haproxy_here_readlink(in->arena, in->process, "cwd")
			  : haproxy_conf_variable(variables, "PWD");
	haproxy_conf_free(variables);
	haproxy_here_read_command_line(in);
	haproxy_here_try_sockets(in, &environment);
	if (in->files.count == 0 && !haproxy_here_add_listening(in) && in->unread != NULL)
		haproxy_here_add(in, NULL, in->process, in->unread);
	haproxy_here_add_sockets(in);
	/* Unlike its namespace, any user can see this. */
	if (same_file_at(arena_printf(in->arena, "%s/net/dev", in->process),
			 arena_printf(in->arena, "%s/self/net/dev", proc)))
		haproxy_here_add_page(in, &in->files);
	vec_done(&in->files);
	vec_done(&in->candidates);
	bytes_done(&environment);
}

/* `haproxy -c` may be reading a draft, and opens none of its sockets. */
static bool haproxy_here_is_validating(const struct instance *in)
{
	static const char option[] = { '\0', '-', 'c' };
	struct bytes line = haproxy_here_read_proc(in, "cmdline");
	const bool is_validating = memmem(line.data, line.len, option, sizeof(option)) != NULL;
	bytes_done(&line);
	return is_validating;
}

bool haproxy_here_needs_root(const struct haproxy_here *all, size_t count)
{
	bool is_denied = false;
	for (size_t i = 0; i < count; i++)
		is_denied |= all[i].denied;
	return is_denied && !haproxy_here_knows_socket(all, count);
}

static bool haproxy_here_is_located(const struct haproxy_here *located, size_t count,
				    const char *file, struct arena *arena)
{
	for (size_t i = 0; i < count; i++) {
		if (strcmp(file, located[i].origin.file) == 0 ||
		    text_has_prefix(file, arena_printf(arena, "%s/", located[i].origin.file)))
			return true;
	}
	return false;
}

void haproxy_here_take_located(const char *response, struct arena *arena, struct vec *found)
{
	struct vec all = { 0 };
	/* Beside a socket that the login has found, another path could lead to the same HAProxy. */
	if (haproxy_here_knows_socket(found->items, found->count))
		return;
	char *rest = arena_strdup(arena, response);
	for (char *file; (file = strsep(&rest, "\n")) != NULL;) {
		const char *key = strsep(&file, " ");
		const char *socket = strsep(&file, " ");
		/* The file may be a container's. */
		const bool is_unused = strcmp(key, "unused") == 0;
		if ((is_unused || strcmp(key, "located") == 0) && file != NULL && socket[0] == '/')
			VEC_ADD(&all, struct haproxy_here,
				.spec = arena_printf(arena, "unix:%s", socket),
				.origin = { file, true, is_unused }, .is_listening = !is_unused);
	}
	const size_t located = all.count;
	VEC_FOREACH (const struct haproxy_here, one, found) {
		if (!one->denied || !haproxy_here_is_located(all.items, located, one->what, arena))
			VEC_PUSH(&all, struct haproxy_here, *one);
	}
	vec_done(found);
	*found = all;
}

static void haproxy_here_mark_unused(struct vec *found, size_t first)
{
	for (size_t i = first; i < found->count; i++)
		((struct haproxy_here *)found->items)[i].origin.is_unused = true;
}

void haproxy_here_drop_unused(struct vec *found)
{
	struct vec used = { 0 };
	VEC_FOREACH (const struct haproxy_here, one, found) {
		if (!one->origin.is_unused)
			VEC_PUSH(&used, struct haproxy_here, *one);
	}
	if (!haproxy_here_knows_socket(used.items, used.count)) {
		vec_done(&used);
		return;
	}
	vec_done(found);
	*found = used;
}

/* HAProxy leaves its sockets behind, however it exits. */
static bool haproxy_here_is_unused(const struct instance *in, const char *file)
{
	VEC_FOREACH (const struct candidate, one, &in->candidates) {
		if (!one->is_absent)
			return false;
	}
	return strcmp(file, DAEMON_USE_HAPROXY_FILE) == 0 &&
	       !daemon_use_is_expected("haproxy", false);
}

size_t haproxy_find_here(const char *file, const char *proc, const char *located,
			 struct arena *arena, struct haproxy_here **out)
{
	struct vec found = { 0 };
	if (file != NULL) {
		struct instance in = { .arena = arena, .found = &found };
		haproxy_here_read_file(&in, file);
		haproxy_here_try_sockets(&in, NULL);
		haproxy_here_add_sockets(&in);
		if (in.files.count > 0)
			haproxy_here_add_page(&in, &in.files);
		if (haproxy_here_is_unused(&in, file))
			haproxy_here_mark_unused(&found, 0);
		vec_done(&in.files);
		vec_done(&in.candidates);
	}
	struct vec processes = process_names_find(proc, "haproxy", arena);
	VEC_FOREACH (const char *const, process, &processes) {
		struct instance in = { .arena = arena, .found = &found, .process = *process };
		if (!haproxy_here_is_validating(&in) &&
		    site_process_judge(in.process, "haproxy") >= SITE_DEPLOYED)
			haproxy_here_read_process(&in, proc);
	}
	vec_done(&processes);
	if (located != NULL)
		haproxy_here_take_located(located, arena, &found);
	haproxy_here_drop_unused(&found);
	size_t count = found.count;
	*out = vec_give(&found, sizeof(**out), arena);
	return count;
}

/* Gives a socket the path that the host has for it. False if it is in a container that is not a part of the host. */
static bool haproxy_here_locate_reported(const struct instance *in,
					 const struct haproxy_report *report, const char *path,
					 struct candidate *candidate)
{
	candidate->open = text_is_among(report->open.items, report->open.count, path);
	candidate->is_listening =
		text_is_among(report->listening.items, report->listening.count, path);
	candidate->is_absent = text_is_among(report->absent.items, report->absent.count, path);
	if (candidate->open || !in->apart)
		return true;
	VEC_FOREACH (const struct haproxy_report_socket, socket, &report->contained) {
		if (strcmp(socket->inside, path) != 0)
			continue;
		candidate->is_enclosed = socket->outside == NULL;
		candidate->socket.spec = NULL;
		if (socket->outside != NULL)
			candidate->socket.spec =
				arena_printf(in->arena, "unix:%s", socket->outside);
		return report->same_network;
	}
	return false;
}

static void haproxy_here_add_reported(struct instance *in, const struct haproxy_report *report,
				      struct candidate candidate)
{
	const char *spec = text_or(candidate.socket.spec, "");
	bool counts = !in->apart;
	if (text_has_prefix(spec, "unix:/"))
		counts = haproxy_here_locate_reported(in, report, spec + strlen("unix:"),
						      &candidate);
	else if (text_has_prefix(spec, "tcp:"))
		counts = counts || report->same_network;
	else
		candidate.socket.spec = NULL;
	if (counts)
		VEC_PUSH(&in->candidates, struct candidate, candidate);
}

void haproxy_here_find_reported(const struct haproxy_report *report, struct arena *arena,
				struct vec *found)
{
	struct instance in = { .arena = arena,
			       .found = found,
			       .dir = report->dir,
			       .apart = report->apart,
			       .remote = true };
	const size_t first = found->count;
	VEC_FOREACH (const struct haproxy_report_line, line, &report->lines)
		VEC_ADD(&in.texts, struct haproxy_file, line->file, line->text, strlen(line->text));
	struct vec sockets = haproxy_here_find_sockets(&in, &report->environment);
	VEC_FOREACH (const struct candidate, candidate, &sockets)
		haproxy_here_add_reported(&in, report, *candidate);
	vec_done(&sockets);
	haproxy_here_add_sockets(&in);
	const char *const *bound = report->bound.items;
	if (report->files.count == 0 && report->bound.count == 1)
		haproxy_here_add(&in, arena_printf(arena, "unix:%s", bound[0]), NULL, NULL);
	else if (report->denied != NULL && !report->apart)
		VEC_ADD(found, struct haproxy_here, .what = report->denied, .denied = true,
			.failure = arena_printf(arena, "cannot read %s: %s", report->denied,
						strerror(EACCES)));
	else if (report->is_default ? report->files.count > 0 : report->same_network)
		haproxy_here_add_page(&in, &report->files);
	if (report->is_unused)
		haproxy_here_mark_unused(found, first);
	vec_done(&in.candidates);
}
