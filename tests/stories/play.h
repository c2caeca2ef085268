/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the real `holter serve` beside a story's site, on the fake clock. */

#pragma once

#include "stories/trace.h"
#include "tapes/frames.h"

/* holter first starts at `start_s`. With `shows_problems`, prints each change of its problems. */
struct trace *play_story(const struct story *story, int start_s, bool shows_problems,
			 enum frames_form frames);
