/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The command line that crm_mon quotes in its XML. An excluded section looks like an empty one, so
 * only the options tell them apart. Pure. */

#pragma once

/* What --include and --exclude leave out, as PCMK_OMITS_*. `request` may be NULL. */
unsigned pacemaker_request_omitted(const char *request);
