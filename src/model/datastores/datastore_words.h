/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words for the enumerations of store.h. */

#pragma once

#include "model/datastores/datastore.h"

/* As in JSON and metrics. */
const char *datastore_words_access(enum datastore_access access);
const char *datastore_words_role(enum datastore_role role);
const char *datastore_words_condition(enum datastore_condition_kind kind);

/* "checked", "not checked: login denied" */
const char *datastore_words_coverage(enum datastore_access access);
