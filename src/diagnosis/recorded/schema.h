/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The keys of a diagnosis document, and the members that they stand for. Keys and words are stored
 * in recordings: add to them, and never change one. */

#pragma once

#include "base/schema.h"

#define SCHEMA_HEAD "holter-diagnosis 1\n"

/* Of struct diagnosis. Its essential lines are DIAGNOSIS_FACTS. */
extern const struct schema schema_diagnosis;
