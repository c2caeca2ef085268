/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A job: a table of stages that run one after the other, with waits between them. Holter's own jobs have a file and a row in list.h each;
 * others are sections `job` of the configuration. run.h runs them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/jobs/values.h"
#include "base/clock.h"
#include "base/error.h"

struct arena;
struct cluster;
struct command_input;
struct job_recovery;

enum job_stage_kind {
	JOB_EACH = 0, /* the stages after it are repeated for each node; at most one in a job */
	JOB_REQUIRE, /* conditions that must hold now, or the job stops here */
	JOB_DO, /* an operator command (src/actions/commands), with its own preview, undo and verification */
	/* a program on a node, over ssh: it starts only once, even if holter ends meanwhile; if it fails, the job stops */
	JOB_RUN,
	JOB_ASK, /* a task or a decision for a person */
	JOB_WAIT, /* until conditions hold */
	/* notes in the cluster that a node or resource has failed over (drill_record.h); only in holter's own jobs */
	JOB_PROVE,
	JOB_STAGE_KIND_COUNT
};

/* Texts can have "{NAME}" for the value of this name, which stays one word: "{node}" is the node of the round. */
struct job_stage {
	enum job_stage_kind kind;
	/* a short description: "check that {node} may leave"; NULL: `words` describe it */
	const char *text;
	/* EACH: "node". REQUIRE, WAIT: conditions (conditions.h) with ";" between them: "idle; others-well {node}". DO:
	 * a command with its words: "evacuate {node}". RUN: a program with its words, as a shell would split them. ASK:
	 * the task or the question for a person, a sentence. PROVE: the node or resource. */
	const char *words;
	/* DO: if the command is refused, but these conditions hold, it counts as done. ASK: the stage ends when they hold, not by an
	 * answer. */
	const char *until;
	const char *on; /* RUN: the node. ASK: where to log in and type `shows`, or NULL */
	/* RUN: the values that its last output sets by "NAME=VALUE": "follows diverged". "": the output is shown to a person. NULL: it is
	 * ignored. DO: the value that gets the duration of the interruption. */
	const char *outputs;
	/* ASK: a command line that a person may type; or NULL */
	const char *shows;
	/* ASK without `until`: the sentence that a person types to confirm, since data can be lost: "discard the data of {node}". --yes
	 * never confirms it. NULL: a yes is enough, and --yes gives it. */
	const char *sentence;
	/* skip the stage unless these values are set, or with "!" unset: "!run no-reboot" */
	const char *given;
	int64_t limit_ms; /* WAIT, RUN, ASK with `until`: the time limit; 0: none */
	int64_t steady_ms; /* WAIT: how long all conditions must hold without a break */
	/* The job continues after a WAIT that has reached its limit, with JOB_LATE set, and after a DO with an
	 * unexpected result: a drill must reach the stage that restores the node. */
	bool goes_on;
	const char *late; /* a hint for when the limit has passed; or NULL */
	/* On the last stage of a loop: sets the values of the next item, and the job continues `again` stages before this one. False: there
	 * is no next item. Only in holter's own jobs. */
	bool (*next)(const struct cluster *cluster, struct job_values *values);
	size_t again;
};

/* What the arguments of a job can name. */
enum {
	JOB_ON_NODE = 1 << 0,
	JOB_ON_RESOURCE = 1 << 1,
	JOB_ON_BACKEND = 1 << 2,
	JOB_ON_ONE = 1 << 3, /* it takes a single one */
};

struct job {
	const char *name;
	const char *synonyms; /* as in struct command */
	unsigned targets; /* JOB_ON_… */
	const char *help; /* one phrase */
	const char *usage; /* its arguments: "[NODE]..."; or NULL */
	const struct job_stage *stages;
	size_t stage_count;
	/* Sets the values of the stages from the words of the command line. NULL: `each node` takes the nodes that the words name, or all
	 * members. False with `err` if the job cannot begin. */
	bool (*begin)(const struct cluster *cluster, const char *const *words, size_t count,
		      struct job_values *values, struct error *err);
	/* Set the values of the stages that depend on the node: when its round begins ("node" is set, and "boot" if holter can log in
	 * there), and once before the first round, to describe the job. */
	void (*begin_round[2])(const struct cluster *cluster, struct job_values *values);
	bool yields; /* a job of the configuration with the same name replaces it */
	const struct job_recovery *recovery; /* recover.h; NULL: no recovery */
	bool is_configured; /* a section `job` of the configuration defines it */
};

/* Holter's own jobs. */
size_t job_count(void);
const struct job *job_at(size_t index);

/* The other words that `holter job` takes, for its help and for searches. They have no stages. */
const struct job *job_verbs(size_t *count);

/* The job of this name among holter's own and `more`, or NULL with `err`, which names the nearest. */
const struct job *job_find(const char *name, const struct job *more, size_t more_count,
			   struct error *err);

/* Checks the words of all stages. False with `err`, and `*stage` is the index of the wrong one. */
bool job_check(const struct job *job, size_t *stage, struct error *err);

/* A hash of what the job's stages do, to recognize another version of the job. The descriptions and questions of holter's own jobs are not
 * part of it. If it changes for a released job, see `released` in state.c. */
uint64_t job_digest(const struct job *job);

/* Calls the functions `begin_round` of the job. */
void job_begin_round(const struct job *job, const struct cluster *cluster,
		     struct job_values *values);

/* Splits the words of a DO or RUN, and fills in `values` unless NULL. NULL-terminated, in the arena. NULL with `err`. */
const char *const *job_argv(const struct job_stage *stage, const struct job_values *values,
			    struct arena *arena, struct error *err);

/* Reads the words of a DO as an operator command. */
bool job_command(const struct job_stage *stage, const struct job_values *values,
		 struct arena *arena, struct command_input *input, struct error *err);

/* Whether a stage tells Pacemaker that an unclean node is off. */
bool job_confirms_fencing(const struct job *job, struct arena *arena);

/* The index of the stage JOB_EACH; `stage_count` if there is none. */
size_t job_each_stage(const struct job *job);

/* Whether `given` skips the stage. */
bool job_skips_stage(const struct job_stage *stage, const struct job_values *values);
