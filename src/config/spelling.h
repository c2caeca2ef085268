/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names that users type, such as options and themes, are American. Those that were released with a British spelling keep it as an alias. */

#pragma once

/* The name as holter shows it: "colorblind" for "colourblind". Any other name is returned as it is. */
const char *spelling_american(const char *name);

/* The other spelling of a name, in either direction; NULL: it has only one. */
const char *spelling_other(const char *name);
