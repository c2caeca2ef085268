/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter do`: previews, confirms and runs one operator command, or undoes an earlier one. */

#include "cli/do.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "actions/jobs/suggest.h"
#include "actions/request.h"
#include "actions/run.h"
#include "actions/sandbox/baseline.h"
#include "actions/sandbox/preview.h"
#include "actions/task.h"
#include "actions/text.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/io/main_loop.h"
#include "base/io/timer.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/do_args.h"
#include "cli/fix_guard.h"
#include "cli/json.h"
#include "cli/typed_answer.h"
#include "config/follow.h"
#include "config/settings.h"
#include "engine/engine.h"
#include "engine/fleet.h"
#include "model/network/network.h"

enum {
	EXIT_REFUSED = 1,
	EXIT_TOOL_FAILED = 2,
	EXIT_DIFFERENT = 3,
};

enum stage {
	STAGE_READING = 0,
	STAGE_WORKING, /* the task runs */
	STAGE_ASKING, /* the user must confirm */
	STAGE_AGAIN, /* confirmed: everything is read again first */
	STAGE_OVER,
};

struct doing {
	const struct settings *settings;
	struct main_loop loop;
	struct fleet *fleet;
	struct baseline *baseline; /* prepares the preview, until a task takes it over; or NULL */
	struct arena *arena;
	struct do_args args; /* its command is NULL for an undo */

	enum stage stage;
	int64_t began_ms; /* monotonic */
	int64_t read_since_ms; /* monotonic: readings that began earlier are ignored */
	struct task *task; /* NULL: the cluster has not been read yet */

	const struct remedy_step *unattended; /* the step that `holter fix --yes` takes, or NULL */
	bool skips; /* an undo passes over a later action */

	struct typed_answer answer;
	bool name_typed; /* RISK_DATA: the name was typed, the sentence not yet */
	struct timer timer;
	int status;
};

#define READ_TIMEOUT_MS ((int64_t)30000)
#define HOST_WAIT_MS    ((int64_t)5000)

/* The same once holter is logging in to hosts, which it may do only after the CIB was read. */
#define HOST_LOGIN_MS ((int64_t)15000)
#define INTERVAL_MS   ((int64_t)1000)

static void do_end(struct doing *d, int status)
{
	d->stage = STAGE_OVER;
	d->status = status;
	main_loop_stop(&d->loop);
}

static PRINTF_LIKE(2, 3) void do_refuse(struct doing *d, const char *fmt, ...)
{
	struct error err;
	TEXT_FORMAT(err.text, fmt);
	do_end(d, error_tell(&err, EXIT_REFUSED));
}

static void do_print_lines(const struct vec *lines)
{
	VEC_FOREACH (const struct action_line, line, lines)
		printf("%s\n", line->text);
}

static bool do_is_json(const struct settings *settings)
{
	return strcmp(settings_text(settings, OPT_CHECK_FORMAT), "json") == 0;
}

static void do_print_preview(const struct doing *d)
{
	char summary[1024];
	if (do_is_json(d->settings)) {
		do_write_json(d->task, stdout);
		fflush(stdout);
		return;
	}
	printf("%s\n", text_clean(d->task->plan->summary, summary, sizeof(summary)));
	do_print_lines(&d->task->lines);
	if (action_age_text(d->task->plan, clock_wall_ms(), summary, sizeof(summary))[0] != '\0')
		printf("%s\n", summary);
	fflush(stdout);
}

static void do_print_message(UNUSED void *user, const char *text)
{
	char shown[2048];
	printf("%s\n", text_clean(text, shown, sizeof(shown)));
	fflush(stdout);
}

/* Also says how to undo what was done before that step. */
static const char *do_failed_step_text(const struct doing *d, const struct action_result *result)
{
	const struct plan *plan = d->task->plan;
	size_t count = 0;
	const char *reason;
	plan_undo(plan, result->steps_done, d->arena, &count, &reason);
	return arena_printf(d->arena, "step %zu of %zu failed: %s%s", result->steps_done + 1,
			    plan->steps.count, result->text,
			    count == 0 ? "" : "; holter undo reverts the earlier steps");
}

static void do_run_done(void *user, const struct action_result *result)
{
	struct doing *d = user;
	static const int statuses[] = {
		[RUN_DONE] = EXIT_SUCCESS,       [RUN_REFUSED] = EXIT_REFUSED,
		[RUN_FAILED] = EXIT_TOOL_FAILED, [RUN_DIFFERENT] = EXIT_DIFFERENT,
		[RUN_LATE] = EXIT_DIFFERENT,     [RUN_STOPPED] = EXIT_DIFFERENT,
	};
	_Static_assert(ARRAY_SIZE(statuses) == RUN_OUTCOME_COUNT, "one status for each outcome");
	size_t steps = d->task->plan->steps.count;
	const char *text = result->text;
	char shown[4096];
	if (result->outcome == RUN_FAILED && result->steps_done < steps)
		text = do_failed_step_text(d, result);
	else if (result->outcome == RUN_FAILED)
		text = arena_printf(d->arena, "the action was only partly completed: %s", text);
	else if (result->outcome != RUN_REFUSED)
		text = action_outcome_text(result, d->arena);
	text_clean(text, shown, sizeof(shown));
	if (result->outcome == RUN_DONE)
		printf("%s\n", shown);
	else
		fprintf(stderr, "holter: %s\n", shown);
	do_end(d, statuses[result->outcome]);
}

static void do_read_timeout(void *data)
{
	struct doing *d = data;
	do_refuse(d, "could not read the cluster status%s within --timeout",
		  d->stage == STAGE_AGAIN ? " again" : "");
}

static void do_limit_reading(struct doing *d)
{
	int64_t timeout_ms = settings_ms(d->settings, OPT_TIMEOUT, READ_TIMEOUT_MS);
	timer_start(d->loop.io, &d->timer, timeout_ms, do_read_timeout, d);
}

static void do_print_question(struct doing *d)
{
	char name[512];
	text_clean(d->task->plan->target, name, sizeof(name));
	if (action_risk(d->task->plan, d->task->preview) == RISK_LOW)
		printf("Proceed? [y/N] ");
	else if (!d->name_typed)
		printf("To confirm, type the name %s: ", name);
	else
		printf("then type: %s: ", action_sentence(d->task->plan));
	fflush(stdout);
}

static bool do_is_confirmed(const struct doing *d, const char *line)
{
	const struct plan *plan = d->task->plan;
	if (action_risk(plan, d->task->preview) == RISK_LOW)
		return text_is_choice("y|yes", line);
	return d->name_typed ? same_text(line, action_sentence(plan))
			     : task_is_named(d->task, line);
}

/* Callback for a typed line; NULL: end of input. */
static void do_on_line(void *user, const char *line)
{
	struct doing *d = user;
	if (!do_is_confirmed(d, line)) {
		do_refuse(d, "not confirmed; nothing was done");
	} else if (action_risk(d->task->plan, d->task->preview) == RISK_DATA && !d->name_typed) {
		d->name_typed = true;
		do_print_question(d);
		typed_answer_await(&d->answer);
	} else {
		/* Confirmed on a terminal: everything is read, planned and previewed again first. */
		d->stage = STAGE_AGAIN;
		d->read_since_ms = clock_mono_ms();
		do_limit_reading(d);
		engine_refresh(fleet_engine(d->fleet, 0));
	}
}

/* Asks (again) on the terminal. */
static void do_ask(struct doing *d)
{
	d->stage = STAGE_ASKING;
	d->name_typed = false;
	typed_answer_await_anew(&d->answer);
	do_print_question(d);
}

/* Checks --yes or --yes=TARGET, and runs the task. */
static void do_check_yes(struct doing *d)
{
	const char *yes = settings_text(d->settings, OPT_YES);
	/* --yes can name the target as the plan does, or as it was typed. */
	const char *target = d->task->plan->target;
	bool typed = false;
	for (size_t i = 1; i < d->settings->arg_count; i++)
		typed = typed || strcmp(d->settings->args[i], yes) == 0;
	bool named = task_is_named(d->task, yes) || (typed && lookup_is_meant(yes, target));
	struct error err;
	if (d->unattended != NULL && !fix_guard_is_harmless(d->task, d->unattended, &err))
		do_refuse(d, "not run unattended: %s", err.text);
	else if (yes[0] != '\0' && !named)
		do_refuse(d, "not confirmed: --yes specifies %s, but the target is %s", yes,
			  target);
	else if (action_risk(d->task->plan, d->task->preview) == RISK_DATA && !named)
		do_refuse(d, "not confirmed: this command can destroy data and requires --yes=%s",
			  target);
	else if (!d->task->preview->ok && !named)
		do_refuse(d, "no preview: %s; without a preview, this command requires --yes=%s",
			  d->task->preview->error.text, target);
	else if (d->task->plan->warnings.count > 0 && !named)
		do_refuse(d, "not confirmed: %s; this command requires --yes=%s",
			  plan_warning(d->task->plan, 0), target);
	else if (d->skips && !named)
		do_refuse(
			d,
			"not confirmed: this is not your last action; undoing it requires --yes=%s",
			target);
	else
		task_run(d->task);
}

/* Enforces --at-most, also with --yes. */
static bool do_check_duration(struct doing *d)
{
	struct error err;
	int64_t limit_ms = d->task->options.at_most_ms;
	if (limit_ms < 0 || preview_is_within(d->task->preview, limit_ms, &err))
		return true;
	do_refuse(d, "refused by --at-most=%s: %s", settings_text(d->settings, OPT_AT_MOST),
		  err.text);
	return false;
}

/* After the preview: continues as --preview, --yes or the terminal demands. */
static void do_confirm(struct doing *d)
{
	if (!do_check_duration(d))
		return;
	if (settings_bool(d->settings, OPT_PREVIEW)) {
		if (d->task->preview->ok)
			do_end(d, EXIT_SUCCESS);
		else
			do_refuse(d, "no preview: %s", d->task->preview->error.text);
	} else if (d->task->plan->steps.count == 0 && d->task->undo_of == 0) {
		do_end(d, EXIT_SUCCESS);
	} else if (settings_text(d->settings, OPT_YES) != NULL) {
		do_check_yes(d);
	} else if (typed_answer_is_possible()) {
		do_ask(d);
	} else {
		do_refuse(d, "not confirmed: no terminal to prompt on and no --yes");
	}
}

/* The plan must be confirmed, for the first time or again. */
static void do_stage_changed(void *user)
{
	struct doing *d = user;
	if (d->task->stage == TASK_REFUSED)
		do_refuse(d, "%s", d->task->refusal.text);
	if (d->task->stage != TASK_ASKING)
		return;
	if (!d->task->differs) {
		do_print_preview(d);
		do_confirm(d);
		return;
	}
	printf("\n%s, and the effects have changed:\n", d->task->meanwhile);
	do_print_lines(&d->task->difference);
	putchar('\n');
	do_print_preview(d);
	if (!do_check_duration(d))
		return;
	if (settings_text(d->settings, OPT_YES) == NULL)
		do_ask(d);
	else if (!d->task->effects_differ)
		do_confirm(d);
	else
		do_refuse(
			d,
			"not confirmed: --yes applied only to the first preview; nothing was done");
}

/* Warns if a later action than `entry` stays, because it cannot be undone or is still running. */
static void do_warn_skipped(struct doing *d, const struct journal *journal,
			    const struct journal_entry *entry)
{
	char shown[512];
	for (const struct journal_entry *later =
		     journal_entry_at(journal, journal->entries.count - 1);
	     later != entry; later--) {
		/* Undos have entries, too. */
		if (later->state == JOURNAL_UNDONE || same_text(later->command, d->task->command))
			continue;
		d->skips = true;
		fprintf(stderr,
			"holter: your last action, \"%s\", cannot be undone; this undoes an "
			"earlier one\n",
			text_clean(later->summary, shown, sizeof(shown)));
		return;
	}
}

static bool do_plan_undo(struct doing *d, struct error *err)
{
	struct task *task = d->task;
	struct journal journal;
	bool ok = journal_read(&journal, task->stored_name, err);
	const struct journal_entry *entry = ok ? journal_undoable(&journal, 0) : NULL;
	if (journal.notice != NULL)
		fprintf(stderr, "holter: %s\n", journal.notice);
	if (ok && entry == NULL)
		ok = error_set(
			err, "nothing to undo: your journal of %s has no action that can be undone",
			task->cluster);
	else if (ok && !journal_is_of(entry, task->options.engine, err))
		ok = error_prefix(err, "cannot undo \"%s\"", entry->summary);
	else if (ok)
		ok = task_undo(task, entry, err);
	if (ok && entry != NULL)
		do_warn_skipped(d, &journal, entry);
	journal_done(&journal);
	return ok;
}

static bool do_plan(struct doing *d, struct error *err)
{
	if (d->args.input.command == NULL)
		return do_plan_undo(d, err);
	return do_args_resolve(&d->args, engine_cluster(d->task->options.engine), err) &&
	       task_command(d->task, &d->args.input, err);
}

static void do_begin_task(struct doing *d)
{
	struct error err;
	/* Only a limit that the operator has set ends the wait for a cluster that is still working. */
	bool is_limited = settings_is_given(d->settings, OPT_WAIT);
	const struct task_options options = {
		.io = d->loop.io,
		.engine = fleet_engine(d->fleet, 0),
		.baseline = d->baseline,
		.at_most_ms = settings_ms(d->settings, OPT_AT_MOST, -1),
		.wait_ms = is_limited ? settings_ms(d->settings, OPT_WAIT, -1) : -1,
		.changed = do_stage_changed,
		.progress = do_print_message,
		.done = do_run_done,
		.user = d,
	};
	d->baseline = NULL;
	d->task = task_new(&options, engine_world(options.engine).name);
	task_set_reason(d->task, settings_text(d->settings, OPT_REASON));
	if (do_plan(d, &err) && action_check_pages(d->task->plan, options.engine, &err))
		task_preview(d->task);
	else
		do_refuse(d, "%s", err.text);
}

/* Whether the command needs the report of a host, which may still come. */
static bool do_awaits_host(const struct doing *d)
{
	const struct command_input *input = &d->args.input;
	const struct engine *engine = fleet_engine(d->fleet, 0);
	if (input->command == NULL || !input->command->needs_host)
		return false;
	const struct cluster *cluster = engine_cluster(engine);
	const struct network *network = network_of(cluster);
	const int64_t limit_ms =
		network->unreported.count > network->unread_count ? HOST_LOGIN_MS : HOST_WAIT_MS;
	/* A preview reads only once. */
	if (settings_bool(d->settings, OPT_PREVIEW) ? fleet_is_settled(d->fleet)
						    : clock_mono_ms() - d->began_ms > limit_ms)
		return false;
	return FIND_BY(network->hosts, network->host_count, name,
		       lookup_node_name(cluster, input->values[0])) == NULL;
}

static void do_changed(void *user)
{
	struct doing *d = user;
	if ((d->stage == STAGE_READING || d->stage == STAGE_AGAIN) &&
	    action_is_read_since(fleet_engine(d->fleet, 0), d->read_since_ms) &&
	    !do_awaits_host(d)) {
		struct error err;
		timer_stop(&d->timer);
		d->stage = STAGE_WORKING;
		if (d->task == NULL)
			do_begin_task(d);
		else if (!task_confirm(d->task, &err))
			do_refuse(d, "%s", err.text);
	}
	if (d->task != NULL)
		task_update(d->task);
}

static void do_exit_by_signal(void *user)
{
	struct doing *d = user;
	do_end(d, 128 + d->loop.signal);
}

static void do_interrupted(void *data, UNUSED int signal)
{
	struct doing *d = data;
	if (d->task != NULL && d->task->stage == TASK_RUNNING)
		fprintf(stderr,
			"holter: interrupted; the journal shows which steps were completed\n");
	task_interrupt(d->task, do_exit_by_signal, d);
}

/* Asks for the value that a next step leaves to a person: "holter do set-parameter web-ip nic". NULL: there is no
 * terminal. */
static const char *do_ask_value(struct doing *d)
{
	char line[1024];
	if (!typed_answer_is_possible())
		return NULL;
	if (d->settings->arg_count > 2)
		printf("%s of ", d->settings->args[2]);
	printf("%s: ", d->settings->args[1]);
	fflush(stdout);
	if (fgets(line, sizeof(line), stdin) == NULL)
		return NULL;
	line[strcspn(line, "\n")] = '\0';
	return arena_strdup(d->arena, line);
}

static bool do_check_options(const struct settings *settings, struct error *err)
{
	if (do_is_json(settings) && !settings_bool(settings, OPT_PREVIEW))
		return error_set(err, "--format=json requires --preview");
	return settings_check_one_cluster(settings, err);
}

/* Parses the command and its options. */
static bool do_parse_args(struct doing *d, struct error *err)
{
	const struct settings *s = d->settings;
	if (s->arg_count == 0)
		return error_set(err, "which command? see holter do --help");
	if (!do_check_options(s, err))
		return false;
	if (!do_args_find(s->args[0], &d->args, err)) {
		suggest_instead("command", s->args, s->arg_count, err);
		return false;
	}
	const struct command *command = d->args.input.command;
	size_t count = s->arg_count - 1;
	const char **words = arena_array(d->arena, count + 1, sizeof(*words));
	memcpy(words, s->args + 1, count * sizeof(*words));
	if (command_lacks_value(command, count))
		words[count] = do_ask_value(d);
	count += words[count] != NULL;
	if (!do_args_read(&d->args, words, count, err))
		return false;
	d->args.input.lifetime = settings_text(s, OPT_LIFETIME);
	d->args.input.force = settings_bool(s, OPT_FORCE);
	d->args.input.off = settings_bool(s, OPT_OFF);
	d->args.input.keep = settings_bool(s, OPT_KEEP_CONSTRAINT);
	return true;
}

static void do_run_loop(struct doing *d, bool read_only)
{
	/* A source that hangs has to fail in time for the action to go ahead without it. */
	const int64_t limit_ms = settings_ms(d->settings, OPT_TIMEOUT, 0);
	const struct engine_options options = {
		.interval_ms = INTERVAL_MS,
		.timeout_ms = limit_ms >= READ_TIMEOUT_MS ? limit_ms / 2 : -1,
		.once = settings_bool(d->settings, OPT_PREVIEW),
		.acts = true,
		.is_one_shot = true,
		.changed = do_changed,
		.user = d,
	};
	const struct main_loop_shutdown shutdown = { .begin = do_interrupted, .user = d };
	main_loop_init_graceful(&d->loop, read_only, &shutdown);
	d->answer = (struct typed_answer){ .loop = d->loop.qb, .given = do_on_line, .user = d };
	io_allow_ssh(d->loop.io);
	d->fleet = fleet_new(d->loop.io, d->settings, NULL, &options);
	const struct command *command = d->args.input.command;
	if (command != NULL && (command->needs_service || command->needs_host))
		engine_want_service(fleet_engine(d->fleet, 0), d->args.input.values[0]);
	do_limit_reading(d);
	fleet_start(d->fleet);
	/* Prepares the preview while the cluster is read for the plan. */
	const struct source *source =
		engine_source(fleet_engine(d->fleet, 0), SECTION_PACEMAKER, NULL);
	enum argument_kind of = command == NULL ? ARGUMENT_NONE : command->arguments[0].kind;
	/* With several hosts, it is not known yet which one answers. */
	if (source != NULL && source->host_count <= 1 && of != ARGUMENT_SERVER &&
	    of != ARGUMENT_FRONTEND)
		d->baseline = baseline_new(d->loop.io, source);
	main_loop_run(&d->loop);

	typed_answer_done(&d->answer);
	task_free(d->task);
	baseline_free(d->baseline);
	fleet_free(d->fleet);
	main_loop_done(&d->loop);
}

static int do_main(const struct settings *settings, bool undoes,
		   const struct remedy_step *unattended)
{
	struct doing d = {
		.settings = settings,
		.arena = arena_new(),
		.unattended = unattended,
		.began_ms = clock_mono_ms(),
	};
	struct error err;
	bool read_only = settings_is_read_only(settings);
	bool ok = undoes ? do_check_options(settings, &err) : do_parse_args(&d, &err);
	const struct follow *follow = settings->clusters[0].follow;
	if (ok && follow != NULL)
		ok = error_set(&err,
			       "refused: this host only follows the cluster; to make changes, log "
			       "in to %s",
			       follow->host);
	else if (ok && read_only && !settings_bool(settings, OPT_PREVIEW))
		ok = error_set(&err,
			       "refused: holter is read-only; --preview shows what would be done");
	if (ok)
		do_run_loop(&d, read_only);
	else
		d.status = error_tell(&err, EXIT_REFUSED);
	arena_free(d.arena);
	return d.status;
}

int do_run(const struct settings *settings)
{
	return do_main(settings, false, NULL);
}

int do_run_unattended(const struct settings *settings, const struct remedy_step *step)
{
	return do_main(settings, false, step);
}

int do_undo(const struct settings *settings)
{
	return do_main(settings, true, NULL);
}

void do_help(void)
{
	do_args_help();
}
