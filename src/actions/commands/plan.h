/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a command will do, as data: steps with exact arguments, each with its undo step made from what is
 * now, or the reason why there is none; what is expected to come of it; how it is to be confirmed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/condition.h"
#include "actions/commands/step_change.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/vec.h"
#include "model/action_verb.h"

struct command;

/* How a plan is confirmed. */
enum risk {
	RISK_LOW = 0, /* Enter, with Cancel in focus */
	RISK_STOPS, /* something stops: the target's name is typed */
	RISK_DATA, /* a mistake can destroy data: the name and a sentence are typed */
	RISK_COUNT
};

enum step_kind {
	STEP_TOOL = 0, /* a program of Pacemaker's */
	STEP_SOCKET, /* a line to a HAProxy's runtime socket */
	STEP_WAIT, /* until a condition holds */
	STEP_KIND_COUNT
};

/* How a step is simulated on a copy of the CIB. */
enum step_simulation {
	SIMULATE_SAME = 0, /* the tool itself, on the copy */
	SIMULATE_NOTHING, /* it changes nothing of the CIB */
	SIMULATE_FENCE, /* the node fails, is fenced, and stays off */
	SIMULATE_REBOOT, /* the same, and it comes back: what it left is soon another thing */
	SIMULATE_RETURN, /* the node is back */
	SIMULATE_LEAVE, /* Pacemaker stops on the node, which is not fenced */
	SIMULATE_FAIL, /* operation `simulate_resource` fails on `simulate_node` */
	SIMULATE_FORGET, /* failures are taken out of the history */
	SIMULATE_PARAMETER, /* the tool itself; Pacemaker forgets the failures of `simulate_resource`, whose parameters change */
	SIMULATE_CONFIRM, /* the node, which waits for its fencing, is said to be off */
};

/* A step as it would be for another node. */
struct plan_alternative {
	const char *node;
	const char *const *argv;
};

struct step {
	enum step_kind kind;
	struct step_change change; /* set by plan_set_change() */
	struct step_call call; /* its strings are the plan's */
	const char *
		text; /* an imperative: "put node1 in standby"; plan_step_text() adds the HAProxy */
	const char *
		many; /* the same of a number of such steps: "drain servers in HAProxy lb"; or NULL */

	/* TOOL: NULL-terminated. "ssh NODE PROGRAM…" is for that node itself, by the connection that holter has to it. */
	const char *const *argv;
	enum step_simulation simulate;
	/* PARAMETER; FORGET: or NULL for every one. FENCE, REBOOT: NULL, or of a node that is no member lookup_loss(). */
	const char *simulate_resource;
	const char *
		simulate_node; /* FENCE, REBOOT, RETURN, LEAVE, CONFIRM; FORGET: or NULL for every one */
	/* FORGET: resources taken for stopped until they are probed; NULL-terminated, or NULL. */
	const char *const *simulate_erased;
	bool turns_quorum; /* FENCE, REBOOT: quorum ends with the node; RETURN: it is back with it */

	const struct plan_alternative
		*others; /* TOOL: a preview compares it with these; NULL: with none */
	size_t other_count;

	const char *
		silent; /* TOOL: it asks this node over ssh, which must not answer: else the plan ends there */
	bool from_here; /* TOOL: run on this host, also where the cluster is read over ssh */
	const char *host; /* … or over ssh on this one, which need not be in the cluster; or NULL */
	bool shows_output; /* TOOL: what it prints is wanted */

	const char *instance; /* SOCKET: whose */
	const char *line; /* SOCKET: without a newline */
	const char *
		idles; /* SOCKET: the server ("web/node1") that gets no more sessions by it, where no expected
			    * condition says so */
	int64_t cuts; /* SOCKET: so many sessions of people end */
	/* SOCKET, of a server that gets a share of its configured weight, which no statistics tell: what is sent behind
	 * the line ("get weight web/node1"; NULL: nothing), the share in percent, and in `until` what is to hold then, but
	 * for its number, which the answer gives. */
	const char *question;
	int64_t share;
	/* SOCKET: it repeats a setting for a new process, unless that has become pointless
	 * (carry_over.h). `until` is its result, and a weight replaces `configured_weight`. */
	bool carries_over;
	int64_t configured_weight;

	/* TOOL: it is done only where none of these resources (ids of leaves, NULL-terminated) has to leave its place then. That is
	 * tried on a copy when its turn comes; otherwise it is left out, and the outcome says so with `kept`. NULL: it is done. */
	const char *const *stay;
	bool may_start; /* with `stay`: who leads was moved, and one that only starts does not take that back */
	const char *kept; /* "constraint cli-prefer-web is kept" */

	struct condition
		until; /* WAIT; SOCKET with a question; TOOL with `stay`: what is true afterwards */
	int64_t limit_ms; /* WAIT; 0: as long as the outcome is waited for */
	/* When it fails, or the limit of a WAIT has passed, the plan goes on; otherwise it stops there. What failed is told
	 * at the end. */
	bool go_on;
	bool needed; /* WAIT, with go_on: what did not come is told as the outcome */
	/* WAIT: of the first so many of what is expected, that of servers must hold by then, or the plan stops there. */
	size_t proves;

	/* How it is taken back: steps in the order in which they are to run, or why there are none. NULL and
	 * none: there is nothing to take back (a WAIT). */
	const struct step *undo;
	size_t undo_count;
	const char *undo_reason;
	/* So many steps before it are taken back by this one: when it has worked, and no sooner, there is no undo of them but
	 * its own. */
	size_t settles;
};

struct plan {
	struct arena *arena; /* all of it */
	const struct command *command;
	const char *summary; /* "move web to node1"; plan_summarize() sets it and its two parts */
	enum action_verb verb;
	const char *object; /* "web to node1" */
	const char
		*target; /* what is typed to confirm: the target's name; several: the first one's */
	enum risk risk;
	bool unseen; /* the state of what runs is not known to Pacemaker, and so to no preview */
	const char *
		lasting; /* what is so from then on, until a person ends it; NULL: nothing else than was asked */
	const char *renews; /* the running HAProxy that a new process replaces, or NULL */
	const char *restarts_haproxy; /* the same, if holter stops it first */
	const char *restarts_keepalived; /* on this host, or NULL */
	const char *preempts; /* the host that takes VIPs back from keepalived's master, or NULL */
	struct vec evacuated; /* const char *: nodes whose servers must leave the rotation */
	const char *undrainable; /* why one of those cannot, or NULL */
	bool cut_off; /* it has a warning that this node may be cut off from the others */
	bool supposed; /* what if: its step is only tried, and there is nothing to do */
	struct vec steps; /* of struct step */
	struct vec
		ends; /* of size_t, for each of several targets: how many steps have ended when it is done */
	struct vec expected; /* of struct condition */
	struct vec notes; /* of const char *: what a person should know before */
	struct vec
		warnings; /* of const char *: what it misses, or may break; more is asked of a person then */
	/* Why what is done is not all of what was asked: requests come through a HAProxy that does not hear of it. NULL: it is.
	 * The outcome is then never "as expected". */
	const char *unheard;
	/* The plan is provisional: it must be made again with this agent's parameters in the input. NULL: it is final. */
	const char *unread_agent;
	const struct step *earlier; /* takes back what was done of it before it was interrupted */
	size_t earlier_count;
	int64_t planned_ms;
	int64_t data_ms; /* when the oldest of the data was true that it is made from; -1: not known */
	const char *data_of; /* the source which that is of */
	/* The failed sources, or NULL. Unlike a warning, a change needs no new confirmation. */
	const char *unread;
	int64_t slack_ms; /* what is expected may come so much later, since the cluster waits for something first */
	/* It is a step of a job, which itself brings back what this leaves behind of these applications: resources with blanks between
	 * them. NULL: a person does. */
	const char *fixes;
};

static inline const struct step *plan_step(const struct plan *plan, size_t index)
{
	const struct step *steps = plan->steps.items;
	return &steps[index];
}

static inline const struct condition *plan_expected(const struct plan *plan, size_t index)
{
	const struct condition *expected = plan->expected.items;
	return &expected[index];
}

static inline const char *plan_note(const struct plan *plan, size_t index)
{
	const char *const *notes = plan->notes.items;
	return notes[index];
}

static inline const char *plan_warning(const struct plan *plan, size_t index)
{
	const char *const *warnings = plan->warnings.items;
	return warnings[index];
}

void plan_free(struct plan *plan); /* NULL is fine */

/* Building one. Strings are copied but for those of conditions, which must be the plan's. */

/* A step that runs a tool; its words end with NULL. Valid until the next step is added. */
struct step *plan_tool(struct plan *plan, const char *text, const char *program, ...)
	__attribute__((sentinel));
struct step *plan_socket(struct plan *plan, const char *text, const char *instance,
			 const char *line);
struct step *plan_wait(struct plan *plan, const char *text, const struct condition *until,
		       int64_t limit_ms);

/* Whether the step fences its `simulate_node`, for good or with a reboot. */
static inline bool plan_step_fences(const struct step *step)
{
	return step->simulate == SIMULATE_FENCE || step->simulate == SIMULATE_REBOOT;
}

/* Takes the steps from `first` on away again where the plan has had the very same ones before, one after the other. */
bool plan_drop_repeated(struct plan *plan, size_t first);
void plan_expect(struct plan *plan, const struct condition *condition);

/* The condition that the plan expects of the same thing, whatever its value; or NULL. */
struct condition *plan_find_expected(const struct plan *plan, const struct condition *condition);

/* Sets what a step changes, and from that how it is tried on a copy of the CIB. Strings are copied into `arena`. */
void plan_set_change(struct step *step, const struct step_change *change, struct arena *arena);

/* Adds a step that sends a change to a HAProxy, and expects its result. */
struct step *plan_haproxy(struct plan *plan, const char *text, const char *instance,
			  const struct step_change *change);

/* One that is there is not added. */
void plan_note_add(struct plan *plan, const char *fmt, ...) PRINTF_LIKE(2, 3);
void plan_warn(struct plan *plan, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Sets the summary: the verb, and then this text. */
void plan_summarize(struct plan *plan, enum action_verb verb, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* The undo of a step, for step->undo; the first one is run first. */
struct step *plan_undo_tool(struct plan *plan, struct step *of, const char *text,
			    const struct step_change *change, const char *program, ...)
	__attribute__((sentinel));
void plan_undo_socket(struct plan *plan, struct step *of, const char *text,
		      const struct step_change *change);

/* Records the age of a plan's oldest source, and which ones are unread. `cluster` may be NULL. */
void plan_date(struct plan *plan, const struct cluster *cluster);

/* Adds given steps (TOOL and SOCKET), which are copied and cannot be taken back. The results of changes to HAProxy are
 * expected. */
void plan_add_steps(struct plan *plan, const struct step *steps, size_t count);

/* A copy that lives as long as the plan, without being one of its steps. */
const struct step *plan_copy_tool_step(struct plan *plan, const struct step *from);

/* A plan of such steps. The caller frees it. */
struct plan *plan_of_steps(const struct command *command, const char *summary,
			   const struct step *steps, size_t count, int64_t now_ms);

/* The steps that take the first `steps` of a plan back, and what was done of it earlier, newest first, in `arena`. NULL
 * with `reason` where one of them cannot be. */
const struct step *plan_undo(const struct plan *plan, size_t steps, struct arena *arena,
			     size_t *count, const char **reason);

/* Whether it erases history. The failures are gone at once, but the state of the resources is
 * unknown until Pacemaker has probed them and reacted. */
bool plan_reprobes(const struct plan *plan);

/* True where two plans have the same steps, and the second, which is newer, warns of nothing that the first did not. */
bool plan_is_same(const struct plan *a, const struct plan *b);

/* A step's text, with the HAProxy that it goes to: "drain web/node1 (HAProxy lb)". Not cleaned. Returns `out`. */
char *plan_step_text(const struct step *step, char *out, size_t size);

/* A step as a person would type it: words quoted for a shell where they need it, "INSTANCE: LINE" for a
 * socket. Cleaned. Returns `out`. */
char *step_command_text(const struct step *step, char *out, size_t size);

const char *risk_name(enum risk risk); /* "low", "stops", "data" */
