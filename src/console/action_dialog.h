/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An action from the console, which is planned, previewed, confirmed and run. struct console_actions has the common data of
 * all actions in a session. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/command.h"
#include "actions/task.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "console/actor.h"
#include "console/changes_by_others.h"
#include "diagnosis/remedy/sequence.h"

struct act_verb;
struct arena;
struct dialog_layer;
struct engine;
struct own_command;
struct page;
struct palette_verb;
struct settings;
struct simulation;

/* Records the actions of this session as a script of commands, for a change record: ":write FILE". */
struct console_script {
	const struct simulation *simulation; /* used in place of a cluster, or NULL */
	struct bytes text; /* unless a simulation keeps it */
};

/* Records a step that was done. */
void console_script_add(struct console_script *script, const struct engine *engine,
			const struct step *step);

/* Returns the palette's commands that save the script; their `user` has to be a struct console_script. */
const struct palette_verb *console_script_verbs(size_t *count);

/* A constraint that an action left behind, and the engine of its cluster. */
struct left_over {
	const struct engine *engine;
	char *constraint;
};

/* Which step of a problem a dialog shows. */
struct step_position {
	uint64_t key; /* sequence_key() */
	size_t number; /* from 1 */
	size_t count; /* 0: the dialog was not opened for a step */
};

struct console_actions {
	struct display *display;
	struct screen *screen;
	const struct settings *settings;
	struct actor actor;
	/* the running action, even if its dialog is closed; NULL: none */
	struct act_dialog *running;
	struct act_dialog *ended; /* finished, and freed with the next frame */
	/* an action that ended otherwise than expected while its dialog was closed, and was not looked at yet; NULL: none */
	struct act_dialog *unseen;
	/* char *: clusters whose journal was searched for unfinished actions of earlier runs */
	struct vec looked;
	/* the summary, target and undo steps of the last action in a simulation, which has no journal; NULL: none */
	struct plan *simulation_undo;
	struct {
		const struct own_command *commands;
		size_t count;
		const char *refused_by; /* the file that disables them, or NULL */
	} own; /* the commands of the configuration */
	struct palette_verb *verbs; /* the commands for the palette */
	struct act_verb *verb_users; /* the arguments of their `run` */
	struct console_script script; /* commands of all actions so far */
	/* Entries of the journal, 0: none. An undo that fails is offered again; after the second failure, the action before it is. */
	int64_t undo_tried;
	int64_t undo_failed;
	/* struct left_over: constraints that this session's actions left behind, each once */
	struct vec left;
	struct ack_sharing *sharing; /* the acknowledgment that is being shared, or NULL */
	struct changes_by_others others; /* changes by others while a view is shown */
	struct remedy_sequence
		sequence; /* the steps that were taken in the cluster of `sequence_engine` */
	const struct engine *sequence_engine;
	struct step_position
		opening; /* the step whose dialog is being opened, until that claims it */
};

/* An action. It is freed when it is neither shown nor running. */
struct act_dialog {
	struct console_actions *act;
	struct task *task;
	struct step_position position;
	bool several; /* there are several clusters */
	bool forbidden; /* the cluster is read-only */
	struct bytes progress; /* a line for each message */
	char *outcome; /* result; NULL until the end */
	bool good; /* the result is as expected */
	const char *how; /* the result, after the action's name: " failed" */
	struct error refusal; /* why the action is not possible; "": it is */
	struct dialog_layer *layer; /* NULL: not shown */
};

/* Plans a command for the world's current cluster and shows it. `words` are its arguments; for
 * several entities, `targets` replaces the target's word. Returns false with `err` if it cannot be
 * planned. */
bool action_dialog_begin(struct console_actions *act, const struct world *world,
			 const struct command *command, const char *const *words, size_t count,
			 const struct subject *targets, size_t target_count, struct error *err);

/* The same for arguments that were read already. */
bool action_dialog_begin_input(struct console_actions *act, const struct world *world,
			       const struct command_input *input, struct error *err);

/* The same for an interrupted action in the journal, whose entry stays as it is until this one begins. */
bool action_dialog_continue(struct console_actions *act, const struct world *world,
			    const char *cluster, int64_t id, struct error *err);

/* The same for the undo of an entry of the journal. */
bool action_dialog_begin_undo(struct console_actions *act, const struct world *world,
			      const struct journal_entry *entry, struct error *err);

/* The same for the undo of the last action in a simulation. */
void action_dialog_undo_simulation(struct console_actions *act, const struct world *world);

/* Takes a plan, and shows it with its preview. */
void action_dialog_begin_plan(struct console_actions *act, const struct world *world,
			      struct plan *plan);

/* Shows the dialog, unless it is open. */
void action_dialog_show(struct act_dialog *dialog);
void action_dialog_free(struct act_dialog *dialog);

/* Returns `opening`, and leaves it to the caller to report that step as taken. */
struct step_position action_dialog_claim_step(struct console_actions *act);
void action_dialog_take_step(struct console_actions *act, const struct step_position *position);

/* "Step 2 of 3: TEXT", or only the text if there is no other step. */
const char *action_dialog_step_title(const struct step_position *position, const char *text,
				     struct arena *arena);

/* manual_step.c: shows a step that is manual or a wait. */
void manual_step_open(struct console_actions *act, const struct world *world,
		      const struct problem *problem, size_t index);

/* action_page.c: writes the page of an action's dialog (`user`), from the preview to the end. */
void action_page_write(void *user, struct page *page, bool ascii);

/* action_menu.c: shows the commands for entities of this kind that can be planned now. */
void act_menu(struct console_actions *act, const struct world *world,
	      const struct subject *subjects, size_t count);

/* Shows the effects of the loss of this node, or the failure of this resource. Returns false with `err` on failure. */
bool act_what_if(struct console_actions *act, const struct world *world,
		 const struct subject *subject, struct error *err);

/* action_words.c: makes the commands for the palette, like ":standby ctl2". */
void act_verbs_new(struct console_actions *act);
void act_verbs_free(struct console_actions *act);

/* jobs.c: `holter job` runs in the console's terminal, which it gives back, so that a job works the same wherever it is started. The
 * console goes on reading meanwhile. Shows the jobs that can be started for the world's current cluster, or what can be done with its
 * current job. */
void jobs_open_menu(struct console_actions *act, const struct world *world);

/* Lends the terminal to `holter job` with these arguments, which end with NULL. Returns false with `err` on failure. */
bool jobs_run(struct console_actions *act, const struct world *world, const char *const *words,
	      struct error *err);

bool jobs_are_shown(const struct screen *screen);

/* "job patch node1" and "ack CODE:SUBJECT 4h" in the palette; their `user` is the actions. */
extern const struct palette_verb act_job_verb;
extern const struct palette_verb act_ack_verb;
void ack_verb_stop_sharing(struct console_actions *act);

/* Returns the name of the world's current cluster, which menus and dialogs show if there are several; else NULL. */
const char *action_dialog_cluster_name(const struct world *world);

/* Returns the title of a menu or dialog, with that name in front. */
const char *action_dialog_title(struct arena *arena, const char *cluster, const char *text);

/* Returns the world with this cluster as its current one. */
struct world action_dialog_world(const struct world *world, size_t cluster);

/* Whether the world's current cluster is read-only. */
bool action_dialog_is_forbidden(const struct console_actions *act, const struct world *world);

/* Returns the reason for that. */
const char *action_dialog_refusal(const struct world *world);
