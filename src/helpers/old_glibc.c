/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The functions that holter-reader uses and glibc 2.17 lacks. Only the image that is sent to nodes
 * links this file (scripts/link-reader). */

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#if defined(__LP64__) && (defined(__x86_64__) || defined(__aarch64__) || defined(__powerpc64__))

/* Defines only the symbol, because the headers may inline or rename the function. It is hidden, so
 * that corosync's libraries use the node's glibc. */
#define PROVIDE(symbol, function) \
	extern __typeof__(function) provided_##symbol __asm__(#symbol) \
		__attribute__((alias(#function), visibility("hidden")))

/* On these CPUs, glibc's struct stat is the kernel's. */
static int old_glibc_fstatat(int directory, const char *path, struct stat *out, int flags)
{
	return (int)syscall(SYS_newfstatat, directory, path, out, flags);
}
PROVIDE(fstatat, old_glibc_fstatat);

static int old_glibc_stat(const char *path, struct stat *out)
{
	return old_glibc_fstatat(AT_FDCWD, path, out, 0);
}
PROVIDE(stat, old_glibc_stat);

static int old_glibc_lstat(const char *path, struct stat *out)
{
	return old_glibc_fstatat(AT_FDCWD, path, out, AT_SYMLINK_NOFOLLOW);
}
PROVIDE(lstat, old_glibc_lstat);

static int old_glibc_fstat(int fd, struct stat *out)
{
	return (int)syscall(SYS_fstat, fd, out);
}
PROVIDE(fstat, old_glibc_fstat);

/* Fails before Linux 4.11. glibc would fall back to stat, which can block on a hung mount. */
static int old_glibc_statx(int directory, const char *path, int flags, unsigned mask, void *out)
{
	return (int)syscall(SYS_statx, directory, path, flags, mask, out);
}
PROVIDE(statx, old_glibc_statx);

static int old_glibc_memfd_create(const char *name, unsigned flags)
{
	return (int)syscall(SYS_memfd_create, name, flags);
}
PROVIDE(memfd_create, old_glibc_memfd_create);

static void *old_glibc_reallocarray(void *old, size_t count, size_t size)
{
	size_t total;
	if (!__builtin_mul_overflow(count, size, &total))
		return realloc(old, total);
	errno = ENOMEM;
	return NULL;
}
PROVIDE(reallocarray, old_glibc_reallocarray);

static void old_glibc_explicit_bzero(void *data, size_t len)
{
	memset(data, 0, len);
	__asm__ volatile("" : : "r"(data) : "memory");
}
PROVIDE(explicit_bzero, old_glibc_explicit_bzero);

static void old_glibc_explicit_bzero_chk(void *data, size_t len, size_t size)
{
	if (len > size)
		abort();
	old_glibc_explicit_bzero(data, len);
}
PROVIDE(__explicit_bzero_chk, old_glibc_explicit_bzero_chk);

/* Since 2.38, the headers redirect these to variants that also accept "0b101". */
long c99_strtol(const char *text, char **end, int base) __asm__("strtol");
unsigned long c99_strtoul(const char *text, char **end, int base) __asm__("strtoul");
int c99_vsscanf(const char *text, const char *format, va_list args) __asm__("__isoc99_vsscanf");

static long old_glibc_isoc23_strtol(const char *text, char **end, int base)
{
	return c99_strtol(text, end, base);
}
PROVIDE(__isoc23_strtol, old_glibc_isoc23_strtol);
PROVIDE(__isoc23_strtoll, old_glibc_isoc23_strtol);

static unsigned long old_glibc_isoc23_strtoul(const char *text, char **end, int base)
{
	return c99_strtoul(text, end, base);
}
PROVIDE(__isoc23_strtoul, old_glibc_isoc23_strtoul);
PROVIDE(__isoc23_strtoull, old_glibc_isoc23_strtoul);

static int old_glibc_isoc23_sscanf(const char *text, const char *format, ...)
{
	va_list args;
	va_start(args, format);
	const int count = c99_vsscanf(text, format, args);
	va_end(args);
	return count;
}
PROVIDE(__isoc23_sscanf, old_glibc_isoc23_sscanf);

#endif
