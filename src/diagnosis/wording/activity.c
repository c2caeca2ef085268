/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes what Pacemaker is busy with, and how long that usually takes. */

#include "diagnosis/wording/activity.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/wording/sentence.h"

#define X(id, name, noun, doing) [id] = { (noun), (doing) },
static const struct {
	const char *noun;
	const char *doing;
} tasks[] = { AWAITED_TASKS(X) };
#undef X

/* "40s, usually 55s", with the parts that are known; or NULL. */
static const char *activity_timing(const struct awaited_action *action, struct arena *arena)
{
	const char *waited = CLOCK_DURATION(action->waited_ms / 1000 * 1000);
	const char *usual = CLOCK_DURATION((action->usual_ms + 500) / 1000 * 1000);
	if (action->waited_ms < 1000)
		return action->usual_ms < 1000 ? NULL : arena_printf(arena, "usually %s", usual);
	/* Pacemaker records when a fencing ended, but not how long it took. */
	if (action->resource == NULL && action->timeout_ms > 0)
		return arena_printf(arena, "%s, timeout %s", waited,
				    CLOCK_DURATION(action->timeout_ms));
	if (action->usual_ms < 0)
		return arena_printf(arena, "for %s", waited);
	return arena_printf(arena, "%s, usually %s", waited,
			    action->usual_ms < 1000 ? "under 1s" : usual);
}

struct statement activity_statement(const struct running_transition *transition,
				    struct arena *arena)
{
	const struct awaited_action *action = &transition->awaited;
	struct statement statement = { .name = "Pacemaker",
				       .verb = VERB_IS,
				       .state = tasks[action->task].doing };
	if (action->task == AWAITED_NOTHING)
		return statement;
	statement.reason = activity_timing(action, arena);
	if (action->is_retry) {
		statement.verb = VERB_KEEPS;
		statement.state =
			arena_printf(arena, "trying to %s %s",
				     running_transition_task_name(action->task), action->node);
		return statement;
	}
	statement.state = arena_printf(arena, "%s%s %s", action->is_overdue ? "stuck " : "",
				       statement.state, text_or(action->label, action->node));
	if (action->resource != NULL)
		statement.location = action->node;
	return statement;
}

const char *activity_of_problem(const struct problems *problems, size_t root, struct arena *arena)
{
	if (running_transition_of(problems, root) == NULL)
		return NULL;
	const struct statement statement = activity_statement(problems->transition, arena);
	return sentence_whole(&statement, arena);
}

const char *activity_of_incident(const struct problems *problems,
				 const struct live_incident *incident, struct arena *arena)
{
	const char *text = NULL;
	for (size_t i = 0; i < incident->root_count && text == NULL; i++)
		text = activity_of_problem(problems, incident->roots[i], arena);
	return text;
}

const char *activity_action_name(const struct awaited_action *action, struct arena *arena)
{
	if (action->task == AWAITED_NOTHING)
		return NULL;
	return arena_printf(arena, "the %s of %s", tasks[action->task].noun,
			    text_or(action->label, action->node));
}

const char *activity_trigger(const struct transition_trigger *trigger, struct arena *arena)
{
	const char *changed = text_or(trigger->resource, "the configuration");
	switch (trigger->kind) {
	case TRIGGER_CHANGE:
		if (trigger->by == NULL)
			return arena_printf(arena, "%s was changed", changed);
		return arena_printf(arena, "%s changed %s", trigger->by, changed);
	case TRIGGER_CLEANUP: return "resources were cleaned up or refreshed";
	case TRIGGER_FAILURE:
		return arena_printf(arena, "%s failed on %s", trigger->resource, trigger->node);
	case TRIGGER_STANDBY: return arena_printf(arena, "%s went into standby", trigger->node);
	case TRIGGER_NODE_RESUMED:
		return arena_printf(arena, "%s is in service again", trigger->node);
	case TRIGGER_NODE_JOINED: return arena_printf(arena, "%s came back", trigger->node);
	case TRIGGER_NODE_LEFT: return arena_printf(arena, "%s left the cluster", trigger->node);
	default: return NULL;
	}
}
