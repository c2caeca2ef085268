# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors

AC_PREREQ([2.69])
AC_INIT([holter], [1.1.0])
AC_CONFIG_SRCDIR([src/base/arena.c])
AC_CONFIG_AUX_DIR([build-aux])
AC_CONFIG_MACRO_DIRS([m4])
AC_CONFIG_HEADERS([config.h])
AM_INIT_AUTOMAKE([1.15 foreign subdir-objects no-dist-gzip dist-xz tar-pax color-tests -Wall])
AM_SILENT_RULES([yes])
AC_USE_SYSTEM_EXTENSIONS
AC_PROG_CC
AM_PROG_AR
AC_PROG_RANLIB
: "${ARFLAGS=cr}"
AC_SUBST([ARFLAGS])
PKG_PROG_PKG_CONFIG

# `make` configures the build again when a library has come, gone or changed: pkg-config's folder is newer then.
CONFIG_STATUS_DEPENDENCIES=
for folder in $(echo "$PKG_CONFIG_PATH:$($PKG_CONFIG --variable=pc_path pkg-config)" | tr ':' ' '); do
  AS_IF([test -d "$folder"], [CONFIG_STATUS_DEPENDENCIES="$CONFIG_STATUS_DEPENDENCIES $folder"])
done
AC_SUBST([CONFIG_STATUS_DEPENDENCIES])

# Libraries that holter does not build without; CONTRIBUTING.md says what each is for. RHEL 8 has these versions or later ones.
AC_SEARCH_LIBS([pow], [m])
PKG_CHECK_MODULES([NCURSES], [ncursesw >= 6.0])
PKG_CHECK_MODULES([LIBXML], [libxml-2.0 >= 2.9])
# Its headers: it is loaded when it is needed (src/base/io/http.c).
PKG_CHECK_MODULES([CURL], [libcurl >= 7.61])
# The same (src/history/archives/archive.c).
PKG_CHECK_MODULES([LIBARCHIVE], [libarchive >= 3.3])
AC_SEARCH_LIBS([dlopen], [dl])
# The same, of what `holter serve` needs (src/cli/serve/server.c, src/cli/serve/certificate.c).
PKG_CHECK_MODULES([MICROHTTPD], [libmicrohttpd >= 0.9.59])
PKG_CHECK_MODULES([GNUTLS], [gnutls >= 3.6])
PKG_CHECK_MODULES([QB], [libqb >= 1.0.3])
PKG_CHECK_MODULES([JANSSON], [jansson >= 2.12])
PKG_CHECK_MODULES([CONFUSE], [libconfuse >= 3.2])
PKG_CHECK_MODULES([ZLIB], [zlib])
PKG_CHECK_MODULES([LZMA], [liblzma])
# From 1.4 on its calls for texts that differ little are stable.
PKG_CHECK_MODULES([ZSTD], [libzstd >= 1.4])
# Not every bzip2 has a file for pkg-config.
AC_CHECK_HEADER([bzlib.h], [], [AC_MSG_ERROR([bzlib.h is missing (libbz2-dev, bzip2-devel)])])

# glibc from 2.34 on: children get no descriptor that somebody left open.
AC_CHECK_FUNCS([posix_spawn_file_actions_addclosefrom_np])

# Helpers that are built where their libraries are.
# Corosync 3.1.1 is the first that tells the state of links.
PKG_CHECK_MODULES([COROSYNC],
                  [libquorum libvotequorum libcmap libcfg >= 3.1.1 libcorosync_common libqb],
                  [have_corosync=yes], [have_corosync=no])
AS_IF([test "$have_corosync" = yes], [AC_DEFINE([HAVE_COROSYNC], [1], [Define if corosync's headers are installed.])])
AM_CONDITIONAL([COROSYNC_WATCH], [test "$have_corosync" = yes])
PKG_CHECK_MODULES([PCMK_CIB], [pacemaker-cib pacemaker-fencing pacemaker glib-2.0],
                  [have_pcmk_cib=yes], [have_pcmk_cib=no])
# clang warns of code in the headers of Pacemaker 3.
PCMK_CIB_CFLAGS=$(AS_ECHO(["$PCMK_CIB_CFLAGS"]) | sed 's/-I/-isystem /g')
AM_CONDITIONAL([CIB_WATCH], [test "$have_pcmk_cib" = yes])
# Pacemaker 2.0 lacks these details of a fencing action.
saved_CPPFLAGS=$CPPFLAGS
CPPFLAGS="$CPPFLAGS $PCMK_CIB_CFLAGS"
AC_CHECK_MEMBERS([stonith_history_t.completed_nsec, stonith_history_t.exit_reason], [], [],
                 [[#include <glib.h>
                   #include <crm/stonith-ng.h>]])
CPPFLAGS=$saved_CPPFLAGS

PKG_CHECK_MODULES([CMOCKA], [cmocka >= 1.1], [have_cmocka=yes], [have_cmocka=no])
AM_CONDITIONAL([UNIT_TESTS], [test "$have_cmocka" = yes])

# The reader is named after `uname -m` on the nodes that can run it.
AC_SUBST([MACHINE], [$($CC -dumpmachine | sed 's/-.*//; s/^powerpc/ppc/')])

# Switches.
AC_ARG_ENABLE([werror],
  [AS_HELP_STRING([--enable-werror], [treat compiler warnings as errors])],
  [], [enable_werror=no])
AC_ARG_WITH([sanitizers],
  [AS_HELP_STRING([--with-sanitizers=LIST], [build with sanitizers: asan, ubsan])],
  [], [with_sanitizers=no])

# C23 where the compiler has it. Cluster nodes build holter with their distribution's compiler, back to
# RHEL 8's gcc 8, so the sources must be valid C11 too.
AC_MSG_CHECKING([for the C standard])
holter_saved_cflags=$CFLAGS
CFLAGS="$CFLAGS -std=gnu23"
AC_COMPILE_IFELSE([AC_LANG_PROGRAM()], [C_STANDARD=gnu23], [C_STANDARD=gnu11])
CFLAGS=$holter_saved_cflags
AC_MSG_RESULT([$C_STANDARD])
AC_SUBST([C_STANDARD])

# Warnings go into WARNING_CFLAGS and not into CFLAGS, where -Werror would break later probes.
AC_DEFUN([HOLTER_CFLAG], [
  AC_MSG_CHECKING([whether $CC accepts $1])
  holter_saved_cflags=$CFLAGS
  CFLAGS="$CFLAGS -Werror $1"
  AC_COMPILE_IFELSE([AC_LANG_PROGRAM()],
    [AC_MSG_RESULT([yes]); WARNING_CFLAGS="$WARNING_CFLAGS $1"],
    [AC_MSG_RESULT([no])])
  CFLAGS=$holter_saved_cflags
])
WARNING_CFLAGS="-Wall -Wextra"
m4_foreach_w([flag],
  [-Wshadow -Wformat=2 -Wstrict-prototypes -Wmissing-prototypes
   -Wold-style-definition -Wwrite-strings -Wcast-qual -Wpointer-arith -Wundef -Wvla
   -Wimplicit-fallthrough -Wnull-dereference -Wmissing-format-attribute
   -Wlogical-op -Wduplicated-cond -Wimplicit-int-conversion],
  [HOLTER_CFLAG([flag])])
AS_IF([test "$enable_werror" = yes], [WARNING_CFLAGS="$WARNING_CFLAGS -Werror"])
AC_SUBST([WARNING_CFLAGS])

SANITIZER_CFLAGS=
AS_IF([test "$with_sanitizers" != no], [
  for s in $(echo "$with_sanitizers" | tr ',' ' '); do
    AS_CASE([$s],
      [asan], [SANITIZER_CFLAGS="$SANITIZER_CFLAGS -fsanitize=address"],
      [ubsan], [SANITIZER_CFLAGS="$SANITIZER_CFLAGS -fsanitize=undefined -fno-sanitize-recover=undefined"],
      [AC_MSG_ERROR([--with-sanitizers knows asan and ubsan, not '$s'])])
  done
  SANITIZER_CFLAGS="$SANITIZER_CFLAGS -fno-omit-frame-pointer"
])
AC_SUBST([SANITIZER_CFLAGS])
AM_CONDITIONAL([SANITIZERS], [test "$with_sanitizers" != no])

# The helpers run as root, so every build is hardened, whatever the compiler's defaults are. CFLAGS and LDFLAGS come later, and can override this.
# HOLTER_HARDEN(FLAG, [PROLOGUE])
AC_DEFUN([HOLTER_HARDEN], [
  AC_MSG_CHECKING([whether to add $1])
  holter_saved_cflags=$CFLAGS
  CFLAGS="$CFLAGS -Werror"
  m4_ifblank([$2], [CFLAGS="$CFLAGS $1"])
  AC_COMPILE_IFELSE([AC_LANG_PROGRAM([$2])],
    [AC_MSG_RESULT([yes]); HARDENING_CFLAGS="$HARDENING_CFLAGS $1"],
    [AC_MSG_RESULT([no])])
  CFLAGS=$holter_saved_cflags
])
HARDENING_CFLAGS=
HARDENING_LDFLAGS=
# The sanitizers check more, and fortified functions would hide errors from them.
AS_IF([test "$with_sanitizers" = no], [
  HARDENING_CFLAGS="-fPIE -fstack-protector-strong"
  HARDENING_LDFLAGS="-pie -Wl,-z,relro,-z,now"
  HOLTER_HARDEN([-fstack-clash-protection])
  HOLTER_HARDEN([-D_FORTIFY_SOURCE=2], [[
#if defined _FORTIFY_SOURCE || !defined __OPTIMIZE__
#error It is set already, or needs the optimizer.
#endif]])
])
AC_SUBST([HARDENING_CFLAGS])
AC_SUBST([HARDENING_LDFLAGS])

# The compiler writes what each object depends on into a file, which must exist before. automake starts three processes for each of a
# thousand: most of what configure takes where programs start slowly.
AC_CONFIG_COMMANDS_PRE([
  AS_IF([test "$enable_dependency_tracking" != no], [
    sed -n '/^am__depfiles_remade = /,/[[^\\]]$/p' "$srcdir/Makefile.in" | tr -s '\\ \t' '\n' |
      sed -n 's/\$(DEPDIR)/.deps/p' >conftest.deps
    AS_IF([test -s conftest.deps], [
      mkdir -p $(sed 's,/[[^/]]*$,,' conftest.deps | sort -u)
      while read -r file; do test -e "$file" || echo '# dummy' >"$file"; done <conftest.deps
    ])
    rm -f conftest.deps
  ])
])

AC_CONFIG_FILES([Makefile])
AC_OUTPUT

AC_MSG_NOTICE([
  holter $PACKAGE_VERSION
    compiler                 $CC -std=$C_STANDARD $CFLAGS
    warnings as errors       $enable_werror
    sanitizers               $with_sanitizers
    holter-corosync-watch    $have_corosync (libquorum, libvotequorum, libcmap, libcfg)
    pacemaker-cib            $have_pcmk_cib (for the CIB event helper)
    unit tests               $have_cmocka (cmocka)
    configuration            $sysconfdir/holter/holter.conf
])
