/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the helpers print if a default in sudoers is in their way. The first is sudo's own message. */

#pragma once

#define SUDO_WIRE_TTY    "sudo: sorry, you must have a tty to run sudo"
#define SUDO_WIRE_NOEXEC "sudo: noexec prevents this helper from running programs"
