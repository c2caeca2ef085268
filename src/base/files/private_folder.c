/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/files/private_folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/owned.h"
#include "base/files/same_file.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/text.h"

#define FOLDER_PREFIX "holter-sandbox-"
#define FOLDER_SUFFIX 6 /* characters that mkdtemp(3) chooses */

struct folder {
	struct folder *volatile next;
	char *path;
	int fd; /* the directory itself; holds the lock */
	pid_t owner; /* a child has the same memory until it runs another program */
};

/* Those that there are, for a signal handler: it may come at any time, and finds all that are whole. */
static struct folder *volatile folders;

static void remember(struct folder *folder)
{
	folder->next = folders;
	folders = folder;
}

static void forget(const struct folder *folder)
{
	struct folder *volatile *at = &folders;
	while (*at != folder)
		at = &(*at)->next;
	*at = folder->next;
}

static char *join(const char *base, const char *name)
{
	size_t size = strlen(base) + strlen(name) + 2;
	char *path = xcalloc(1, size);
	snprintf(path, size, "%s/%s", base, name);
	return path;
}

/* Sockets in the folder have paths that the kernel bounds at 107 bytes, and ssh's begin under a longer name. */
#define BASE_MAX 50

/* Whether others can neither read nor write what is in a runtime directory: the XDG base directory
 * specification wants it owned by the user with mode 0700. Under sudo it may be somebody else's. */
static bool is_private(const char *path)
{
	struct stat st;
	return path != NULL && path[0] == '/' && strlen(path) <= BASE_MAX && stat(path, &st) == 0 &&
	       S_ISDIR(st.st_mode) && st.st_uid == geteuid() && (st.st_mode & 077) == 0 &&
	       access(path, W_OK | X_OK) == 0;
}

static bool is_ours(int base, const char *name)
{
	struct stat st;
	return text_has_prefix(name, FOLDER_PREFIX) &&
	       strlen(name) == strlen(FOLDER_PREFIX) + FOLDER_SUFFIX &&
	       fstatat(base, name, &st, AT_SYMLINK_NOFOLLOW) == 0 && S_ISDIR(st.st_mode) &&
	       st.st_uid == geteuid() && (st.st_mode & 077) == 0;
}

/* Opens a directory and takes its lock; -1 where somebody lives in it. */
static int open_locked(int base, const char *name)
{
	int fd = openat(base, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd == -1)
		return -1;
	if (flock(fd, LOCK_EX | LOCK_NB) == -1) {
		close(fd);
		return -1;
	}
	return fd;
}

static void empty(int fd)
{
	int copy = openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *dir = copy == -1 ? NULL : fdopendir(copy);
	if (dir == NULL) {
		if (copy != -1)
			close(copy);
		return;
	}
	const struct dirent *entry;
	while ((entry = readdir(dir)) != NULL) {
		/* Only files are ever made in it: a folder stays, and with it what is not ours. */
		if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
			unlinkat(fd, entry->d_name, 0);
	}
	closedir(dir);
}

/* The same as empty() without readdir(3), which may need memory. */
static void empty_in_handler(int fd)
{
	_Alignas(struct dirent64) char buffer[4096];
	ssize_t len;
	lseek(fd, 0, SEEK_SET);
	/* glibc has no wrapper before 2.30. */
	while ((len = syscall(SYS_getdents64, fd, buffer, sizeof(buffer))) > 0) {
		for (ssize_t at = 0; at < len;) {
			const struct dirent64 *entry = (const struct dirent64 *)(buffer + at);
			if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
				unlinkat(fd, entry->d_name, 0);
			at += entry->d_reclen;
		}
	}
}

void folder_abandon_all(void)
{
	int saved_errno = errno;
	for (const struct folder *folder = folders; folder != NULL; folder = folder->next) {
		if (folder->owner != getpid())
			continue;
		empty_in_handler(folder->fd);
		rmdir(folder->path);
	}
	errno = saved_errno;
}

/* The handler was reset when it was entered, so that raising ends the process as it should. */
static void on_end(int signal)
{
	folder_abandon_all();
	raise(signal);
}

/* Signals that end a process which does nothing about them. Who handles one ends as it should, and gives back its folders. */
static void guard(void)
{
	static const int signals[] = { SIGHUP,  SIGINT,  SIGQUIT, SIGABRT, SIGALRM,
				       SIGTERM, SIGUSR1, SIGUSR2, SIGSEGV, SIGBUS,
				       SIGFPE,  SIGILL,  SIGXCPU, SIGXFSZ };
	for (size_t i = 0; i < ARRAY_SIZE(signals); i++) {
		struct sigaction before;
		struct sigaction action = { .sa_handler = on_end,
					    .sa_flags = (int)(SA_RESETHAND | SA_NODEFER) };
		sigemptyset(&action.sa_mask);
		if (sigaction(signals[i], NULL, &before) == 0 && before.sa_handler == SIG_DFL)
			sigaction(signals[i], &action, NULL);
	}
}

size_t folder_sweep(const char *base)
{
	DIR *dir = opendir(base);
	if (dir == NULL)
		return 0;
	size_t swept = 0;
	const struct dirent *entry;
	while ((entry = readdir(dir)) != NULL) {
		if (!is_ours(dirfd(dir), entry->d_name))
			continue;
		int fd = open_locked(dirfd(dir), entry->d_name);
		if (fd == -1)
			continue;
		empty(fd);
		if (unlinkat(dirfd(dir), entry->d_name, AT_REMOVEDIR) == 0)
			swept++;
		close(fd);
	}
	closedir(dir);
	return swept;
}

/* One folder in `base`. A sweeper may take it between its making and our lock: it then has no link any
 * more, and the next one is tried. */
static struct folder *make_in(const char *base, struct error *err)
{
	for (int tries = 0; tries < 10; tries++) {
		char *path = join(base, FOLDER_PREFIX "XXXXXX");
		if (mkdtemp(path) == NULL) {
			error_set(err, "cannot create a directory in %s: %s", base,
				  strerror(errno));
			free(path);
			return NULL;
		}
		int fd = open_locked(AT_FDCWD, path);
		struct stat st;
		if (fd != -1 && fstat(fd, &st) == 0 && st.st_nlink > 0) {
			struct folder *folder = xcalloc(1, sizeof(*folder));
			folder->path = path;
			folder->fd = fd;
			folder->owner = getpid();
			remember(folder);
			guard();
			return folder;
		}
		error_set(err, "cannot lock %s: %s", path, strerror(errno));
		if (fd != -1)
			close(fd);
		rmdir(path);
		free(path);
	}
	return NULL;
}

struct folder *folder_new(struct error *err)
{
	const char *runtime = getenv("XDG_RUNTIME_DIR");
	const char *bases[] = { is_private(runtime) ? runtime : NULL, "/dev/shm", "/tmp" };
	struct folder *folder = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(bases); i++) {
		if (bases[i] == NULL)
			continue;
		folder_sweep(bases[i]);
		if (folder == NULL)
			folder = make_in(bases[i], err);
	}
	return folder;
}

/* Once the directory is gone, anyone may create another under its name. */
static bool private_folder_is_at_path(const struct folder *folder, struct stat *named)
{
	struct stat held;
	return fstat(folder->fd, &held) == 0 && lstat(folder->path, named) == 0 &&
	       same_file(&held, named);
}

bool private_folder_is_intact(const struct folder *folder)
{
	struct stat st;
	return folder != NULL && private_folder_is_at_path(folder, &st) &&
	       (st.st_mode & 0777) == 0700;
}

bool private_folder_renew(struct folder **folder, struct error *err)
{
	if (private_folder_is_intact(*folder))
		return true;
	struct folder *fresh = folder_new(err);
	if (fresh == NULL)
		return false;
	folder_free(*folder);
	*folder = fresh;
	return true;
}

void folder_free(struct folder *folder)
{
	if (folder == NULL)
		return;
	/* A tool that was just told to end may still make a file. */
	for (int tries = 0; tries < 3; tries++) {
		struct stat st;
		empty(folder->fd);
		if (!private_folder_is_at_path(folder, &st) || rmdir(folder->path) == 0 ||
		    errno != ENOTEMPTY)
			break;
	}
	forget(folder);
	close(folder->fd);
	free(folder->path);
	free(folder);
}

const char *folder_path(const struct folder *folder)
{
	return folder->path;
}

char *folder_file(const struct folder *folder, const char *name)
{
	return join(folder->path, name);
}

bool folder_write(const struct folder *folder, const char *name, const char *data, size_t len,
		  struct error *err)
{
	static const char temporary[] = "new";
	int fd = openat(folder->fd, temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	int saved = fd == -1 ? errno : owned_write(fd, data, len);
	bool ok = saved == 0;
	if (fd != -1 && close(fd) == -1 && ok) {
		ok = false;
		saved = errno;
	}
	if (ok && renameat(folder->fd, temporary, folder->fd, name) == -1) {
		ok = false;
		saved = errno;
	}
	if (ok)
		return true;
	unlinkat(folder->fd, temporary, 0);
	return error_set(err, "cannot write %s/%s: %s", folder->path, name, strerror(saved));
}

bool folder_read(const struct folder *folder, const char *name, size_t max, struct bytes *out,
		 struct error *err)
{
	return whole_file_read_at(folder->fd, name, max, out) ||
	       error_set(err, "cannot read %s/%s: %s", folder->path, name, strerror(errno));
}

void folder_remove(const struct folder *folder, const char *name)
{
	unlinkat(folder->fd, name, 0);
}
