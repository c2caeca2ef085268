/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* node_script.py, which stands in for holter-service-ask. */

#pragma once

extern const char node_script[];
