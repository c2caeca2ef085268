/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Confines a program that is run only to validate a file. It needs no privileges. */

#pragma once

#include <stdbool.h>

/* From now on, this process and the programs that it runs get EROFS if they try to create or change
 * a file, bind a socket or signal another process. Open descriptors and name lookups still work.
 * This contains a daemon's side effects, not hostile code. False if the kernel has no seccomp. */
bool confine_self(void);

/* The same for a daemon that checks its configuration. It also cannot reach syslog or the journal.
 * Its standard input is /dev/null, which it also gets if it opens an existing file for writing. */
bool confine_check(void);

/* As confine_check(), for a file from elsewhere. The process also cannot start another one, change
 * namespaces or send anything, so it does not reach DNS. */
bool confine_isolate(void);
