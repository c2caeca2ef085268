/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A status has no cluster properties. Those that SAPHanaSR-showAttr prints become attributes of the
 * node that has this one. */

#pragma once

#define HANA_SHOWN_ATTRIBUTE "SAPHanaSR-showAttr"
