/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The node's end of a session (base/session_wire.h): "holter-session SECONDS". It ends, with all
 * of its commands, when its input is closed or has been silent for that long.
 *
 * It runs any command, so it is part of holter-reader only, and of no program that sudoers names. */

#pragma once

int session_server_main(int argc, char **argv);
