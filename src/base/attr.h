/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compiler attributes and small macros that every module may use. */

#pragma once

#define PRINTF_LIKE(fmt, args) __attribute__((format(printf, fmt, args)))
#define NORETURN               __attribute__((noreturn))
#define RETURNS_NONNULL        __attribute__((returns_nonnull))
#define UNUSED                 __attribute__((unused))
#define FALLTHROUGH            __attribute__((fallthrough)) /* clang takes no comment for it */

#define ARRAY_SIZE(a) (sizeof(a) / sizeof((a)[0]))

/* Begins to load what a loop will read PREFETCH_AHEAD items later. The processor does not foresee
 * reads through pointers, or of structs as large as a row of HAProxy. Any address is fine. */
#define PREFETCH_AHEAD 6
#ifdef __GNUC__
#define PREFETCH(address) __builtin_prefetch(address)
#else
#define PREFETCH(address) ((void)(address))
#endif
