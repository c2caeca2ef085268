/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/sandbox/carry.h"

#include <stdlib.h>

#include "actions/sandbox/sandbox.h"
#include "actions/sandbox/tool.h"
#include "actions/sandbox/trial.h"
#include "base/mem.h"

struct carry {
	struct sandbox *sandbox;
	const struct step *step;
	carry_done_fn done;
	void *user;
	bool back; /* REBOOT: the node is to come back, which is due */
};

void carry_cancel(struct carry *carry)
{
	free(carry);
}

static void finish(struct carry *carry, const struct error *err)
{
	carry_done_fn done = carry->done;
	void *user = carry->user;
	free(carry);
	done(user, err);
}

static bool next(struct carry *carry, struct error *err);

static void settled(void *user, const struct sandbox_result *result)
{
	struct carry *carry = user;
	struct error err = result->error;
	if (!result->ok)
		finish(carry, &err);
	else if (!carry->back)
		finish(carry, NULL);
	else if (!next(carry, &err))
		finish(carry, &err);
}

static void injected(void *user, const struct sandbox_result *result)
{
	struct carry *carry = user;
	struct error err = result->error;
	if (!result->ok || !sandbox_settle(carry->sandbox, settled, carry, &err))
		finish(carry, &err);
}

/* The node that was fenced is switched on again. */
static bool next(struct carry *carry, struct error *err)
{
	const struct sandbox_injection up = { .kind = SANDBOX_NODE_UP,
					      .node = carry->step->simulate_node,
					      .turns_quorum = carry->step->turns_quorum };
	carry->back = false;
	return sandbox_inject(carry->sandbox, &up, injected, carry, err);
}

static void tool_ended(void *user, const struct outcome *outcome)
{
	struct carry *carry = user;
	struct error err;
	if (!tool_check(sandbox_tool(carry->sandbox), outcome, &err) ||
	    !sandbox_load_file(carry->sandbox, sandbox_cib_path(carry->sandbox), &err) ||
	    !sandbox_settle(carry->sandbox, settled, carry, &err))
		finish(carry, &err);
}

static bool run_tool(struct carry *carry, struct error *err)
{
	return tool_run(sandbox_tool(carry->sandbox), carry->step->argv, TOOL_CIB, tool_ended,
			carry, err);
}

static bool begin(struct carry *carry, struct error *err)
{
	const struct step *step = carry->step;
	struct sandbox_injection injection;
	if (step->kind != STEP_TOOL)
		return error_set(err, "HAProxy commands are not available here");
	switch (step->simulate) {
	case SIMULATE_SAME: return run_tool(carry, err);
	case SIMULATE_PARAMETER:
		trial_forget(sandbox_cib(carry->sandbox), step->simulate_resource, NULL);
		return sandbox_save(carry->sandbox, err) && run_tool(carry, err);
	case SIMULATE_NOTHING:
	case SIMULATE_CONFIRM: return error_set(err, "no fencing is pending here");
	case SIMULATE_LEAVE:
		trial_leave(sandbox_cib(carry->sandbox), step->simulate_node);
		return sandbox_save(carry->sandbox, err) &&
		       sandbox_settle(carry->sandbox, settled, carry, err);
	case SIMULATE_FORGET:
		trial_forget(sandbox_cib(carry->sandbox), step->simulate_resource,
			     step->simulate_node);
		return sandbox_save(carry->sandbox, err) &&
		       sandbox_settle(carry->sandbox, settled, carry, err);
	default:
		/* Others than members are back with their connection. */
		carry->back = step->simulate == SIMULATE_REBOOT && step->simulate_resource == NULL;
		trial_injection(step, &injection);
		return sandbox_inject(carry->sandbox, &injection, injected, carry, err);
	}
}

struct carry *carry_start(struct sandbox *sandbox, const struct step *step, carry_done_fn done,
			  void *user, struct error *err)
{
	struct carry *carry = xcalloc(1, sizeof(*carry));
	*carry = (struct carry){ .sandbox = sandbox, .step = step, .done = done, .user = user };
	if (begin(carry, err))
		return carry;
	free(carry);
	return NULL;
}
