/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides what a path is: by its content (parsers/detect/detect.h), and by its name only where the
 * content cannot tell. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "parsers/detect/detect.h"

/* False with `err` if it cannot be read. Refuses devices and pipes, which could block forever. */
bool input_detect(const char *path, struct detected *detected, struct error *err);
