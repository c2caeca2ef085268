/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the output of holter-service-ask (model/units/service_wire.h). */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "model/units/services.h"

struct arena;

/* Splits `text` into lines, and copies the results into the arena. False with `err` if it is another text, or truncated. */
bool services_read(char *text, struct arena *arena, struct node_services *out, struct error *err);
