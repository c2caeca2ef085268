/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Two common Prometheus alerting rules, evaluated on a story's requests as a yardstick. */

#pragma once

#include "stories/trace.h"

/* Prints for each rule how many alerts began and ended, and the seconds from the first fault until
 * one fired, or -1. */
void alert_rules_print(const struct trace *trace);
