/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* live.js, which keeps the report in a browser up to date. */

#pragma once

extern const char live_script[];
