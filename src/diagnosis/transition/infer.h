/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out what Pacemaker is doing, from its status and the CIB. A history only adds times that
 * those lack. Pure. */

#pragma once

#include "diagnosis/transition/work.h"

/* The cluster must have a status from Pacemaker. */
void infer_transition(struct pacemaker_work *work);
