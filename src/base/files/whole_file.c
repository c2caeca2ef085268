/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Replaces a file atomically through a temporary file, and reads whole files into memory. */

#include "base/files/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <linux/limits.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/contents.h"
#include "base/files/same_file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/size.h"

static bool whole_file_fail(const char *path, int number, struct error *err)
{
	return error_set(err, "cannot write %s: %s", path, strerror(number));
}

/* The same limit as in the kernel. */
#define LINKS_MAX 40

static bool whole_file_is_trusted_link(const char *path)
{
	struct stat st;
	return lstat(path, &st) == 0 && S_ISLNK(st.st_mode) &&
	       (st.st_uid == geteuid() || st.st_uid == 0);
}

/* Sets the target of a path: itself, or the end of links that belong to this user or root. It need not exist. */
static bool whole_file_find_target(const char *path, char target[PATH_MAX])
{
	char link[PATH_MAX];
	if (snprintf(target, PATH_MAX, "%s", path) >= PATH_MAX)
		return false;
	for (int i = 0; i < LINKS_MAX && whole_file_is_trusted_link(target); i++) {
		ssize_t len = readlink(target, link, sizeof(link) - 1);
		if (len <= 0)
			return true;
		link[len] = '\0';
		/* A relative link begins at its own directory. */
		const char *slash = link[0] == '/' ? NULL : strrchr(target, '/');
		size_t dir = slash == NULL ? 0 : (size_t)(slash - target) + 1;
		if (dir + (size_t)len >= PATH_MAX)
			return false;
		memcpy(target + dir, link, (size_t)len + 1);
	}
	return true;
}

/* A part has one of a few names, and its writer locks it: so the next writer recognises the part of a killed program. */
#define PARTS_MOST 8

static bool whole_file_name_part(struct whole_file *file, int number)
{
	int len = snprintf(file->part, sizeof(file->part), "%s.holter-new%d", file->target, number);
	return len < (int)sizeof(file->part);
}

/* Whether an open file still has this name. */
static bool whole_file_has_name(int fd, const char *path)
{
	struct stat mine;
	struct stat named;
	return fstat(fd, &mine) == 0 && lstat(path, &named) == 0 && same_file(&mine, &named);
}

/* Removes a part without a writer. */
static void whole_file_remove_abandoned(const char *part)
{
	struct stat st;
	int fd = open(part, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd == -1)
		return;
	if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode) &&
	    (st.st_uid == geteuid() || geteuid() == 0) && flock(fd, LOCK_EX | LOCK_NB) == 0 &&
	    whole_file_has_name(fd, part))
		unlink(part);
	close(fd);
}

/* Returns -1 with errno; EEXIST: the name is taken. */
static int whole_file_create_part(const char *part)
{
	int fd = open(part, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd == -1)
		return -1;
	/* Another writer may have removed the part before it was locked. Some file systems have no locks. */
	if ((flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) &&
	    whole_file_has_name(fd, part))
		return fd;
	close(fd);
	errno = EEXIST;
	return -1;
}

/* Creates the part beside the target, whose name it will take. Returns -1 with errno. */
static int whole_file_make_part(struct whole_file *file)
{
	for (int i = 1; i <= PARTS_MOST && whole_file_name_part(file, i); i++)
		whole_file_remove_abandoned(file->part);
	for (int i = 1; i <= PARTS_MOST; i++) {
		if (!whole_file_name_part(file, i)) {
			errno = ENAMETOOLONG;
			return -1;
		}
		int fd = whole_file_create_part(file->part);
		if (fd != -1 || errno != EEXIST)
			return fd;
	}
	return -1;
}

bool whole_file_begin(struct whole_file *file, const char *path, struct error *err)
{
	struct stat st;
	/* A file would replace a device. */
	if (stat(path, &st) == 0 && !S_ISREG(st.st_mode))
		return S_ISDIR(st.st_mode)
			       ? whole_file_fail(path, EISDIR, err)
			       : error_set(err, "cannot write %s: it is not a regular file", path);
	*file = (struct whole_file){ .path = path };
	if (!whole_file_find_target(path, file->target))
		return whole_file_fail(path, ENAMETOOLONG, err);
	int fd = whole_file_make_part(file);
	/* If nothing can be created where the link leads, the file replaces the link. */
	if (fd == -1 && strcmp(file->target, path) != 0) {
		snprintf(file->target, sizeof(file->target), "%s", path);
		fd = whole_file_make_part(file);
	}
	if (fd == -1)
		return whole_file_fail(path, errno, err);
	file->lock = fcntl(fd, F_DUPFD_CLOEXEC, 0);
	file->out = fdopen(fd, "w");
	if (file->out == NULL)
		die("cannot open a stream: %s", strerror(errno));
	return true;
}

/* In a directory such as /tmp, anyone can create a file in advance, in order to own its successor. */
static bool whole_file_may_be_planted(const char *path, const struct stat *file)
{
	char copy[PATH_MAX];
	struct stat dir;
	snprintf(copy, sizeof(copy), "%s", path);
	return stat(dirname(copy), &dir) == -1 ||
	       ((dir.st_mode & S_ISVTX) != 0 && file->st_uid != geteuid() &&
		file->st_uid != dir.st_uid);
}

/* Returns whether the part has the old file's group. A service's system call filter can forbid
 * fchown(), so it is called only for a change. */
static bool whole_file_take_ids(int fd, const struct stat *old)
{
	struct stat part;
	if (fstat(fd, &part) == -1)
		return false;
	/* Only root can give a file away, and it may have given this one to its directory's owner. */
	const uid_t owner = part.st_uid == 0 ? old->st_uid : part.st_uid;
	return (owner == part.st_uid && old->st_gid == part.st_gid) ||
	       fchown(fd, owner, old->st_gid) == 0;
}

#define ACL_ATTRIBUTE "system.posix_acl_access"

/* Gives the part the owner, group and ACL of the file that it will replace, and returns the mode
 * that goes with them. Without such a file, returns `mode`. */
static mode_t whole_file_inherit(int fd, const char *target, mode_t mode)
{
	char acl[XATTR_SIZE_MAX];
	struct stat old;
	if (lstat(target, &old) == -1)
		return mode;
	if (!S_ISREG(old.st_mode) || whole_file_may_be_planted(target, &old))
		return stat(target, &old) == 0 ? mode & (old.st_mode | S_IRWXU) : mode;
	const ssize_t acl_len = lgetxattr(target, ACL_ATTRIBUTE, acl, sizeof(acl));
	/* The part may have one from its directory. */
	(void)fremovexattr(fd, ACL_ATTRIBUTE);
	if (whole_file_take_ids(fd, &old) &&
	    (acl_len <= 0 || fsetxattr(fd, ACL_ATTRIBUTE, acl, (size_t)acl_len, 0) == 0))
		return old.st_mode & ACCESSPERMS;
	/* The bits now apply to other people, so they get only what everyone had. */
	const mode_t common = acl_len > 0 ? 0 : old.st_mode >> 3 & old.st_mode & S_IRWXO;
	return (old.st_mode & S_IRWXU) | common << 3 | common;
}

/* Gives the part its final name. */
static bool whole_file_rename(const struct whole_file *file, enum whole_file_end how,
			      struct error *err)
{
	if (how != WHOLE_FILE_NEW && how != WHOLE_FILE_NEW_NO_SYNC)
		return rename(file->part, file->target) == 0 ||
		       whole_file_fail(file->path, errno, err);
	/* link() fails if the name exists. */
	if (link(file->part, file->path) == -1)
		return whole_file_fail(file->path, errno, err);
	unlink(file->part);
	return true;
}

bool whole_file_end(struct whole_file *file, mode_t mode, enum whole_file_end how,
		    struct error *err)
{
	int fd = fileno(file->out);
	bool drop = how == WHOLE_FILE_DROP;
	const bool skips_sync = how == WHOLE_FILE_REPLACE_NO_SYNC || how == WHOLE_FILE_NEW_NO_SYNC;
	bool ok = !drop && fflush(file->out) == 0 && ferror(file->out) == 0 &&
		  fchmod(fd, whole_file_inherit(fd, file->target, mode)) == 0 &&
		  (skips_sync || fsync(fd) == 0);
	int number = errno;
	if (fclose(file->out) == EOF && ok) {
		number = errno;
		ok = false;
	}
	if (ok)
		ok = whole_file_rename(file, how, err);
	else if (!drop)
		whole_file_fail(file->path, number, err);
	if (!ok)
		unlink(file->part);
	if (file->lock != -1)
		close(file->lock);
	return ok || drop;
}

bool whole_file_read_at(int dir, const char *name, size_t max, struct bytes *out)
{
	/* O_NONBLOCK: otherwise, opening a named pipe without a writer would block forever. */
	int fd = openat(dir, name, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	struct stat st;
	if (fd == -1)
		return false;
	bool regular = fstat(fd, &st) == 0 && S_ISREG(st.st_mode);
	bool fits = regular && (uint64_t)st.st_size <= max;
	bool ok = fits && contents_read(fd, max, out);
	int number = !regular ? EINVAL : !fits ? EFBIG : errno;
	close(fd);
	errno = number;
	return ok;
}

bool whole_file_read(const char *path, size_t max, struct bytes *out, struct error *err)
{
	if (whole_file_read_at(AT_FDCWD, path, max, out))
		return true;
	if (errno != EFBIG)
		return error_set(err, "cannot read %s: %s", path, strerror(errno));
	char limit[32];
	return error_set(err, "%s is larger than the limit of %s", path,
			 size_text(max, limit, sizeof(limit)));
}

uint64_t whole_file_stamp(const char *path)
{
	struct stat st;
	uint64_t stamp = hash_bytes(path, strlen(path));
	if (stat(path, &st) != 0)
		return stamp;
	stamp = hash_mix(stamp, (uint64_t)st.st_ino);
	stamp = hash_mix(stamp, (uint64_t)st.st_size);
	stamp = hash_mix(stamp, (uint64_t)st.st_mtim.tv_sec);
	return hash_mix(stamp, (uint64_t)st.st_mtim.tv_nsec);
}
