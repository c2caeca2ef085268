/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The CIBs of the demos, which the build makes from demo_cib.xml and hana_cib.xml. */

#pragma once

extern const char demo_cib[];
extern const char hana_cib[];
