/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words for the enumerations of store.h. */

#pragma once

#include "model/stores/store.h"

/* As in JSON and metrics. */
const char *store_words_access(enum store_access access);
const char *store_words_role(enum store_role role);
const char *store_words_condition(enum store_condition_kind kind);

/* "checked", "not checked: login denied" */
const char *store_words_coverage(enum store_access access);
