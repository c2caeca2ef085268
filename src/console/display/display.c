/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/display/display.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/clock_watch.h"
#include "base/files/private_folder.h"
#include "base/io/host_access.h"
#include "base/io/main_loop.h"
#include "base/io/run_in_terminal.h"
#include "base/io/signal_watch.h"
#include "base/io/timer.h"
#include "base/io/tty_prompt.h"
#include "base/log.h"
#include "base/text.h"
#include "config/settings.h"
#include "console/display/theme_choice.h"
#include "engine/fleet.h"
#include "model/visibility.h"
#include "ui/keymap.h"
#include "ui/term.h"

#define FRAME_MS      16
#define SLOW_FRAME_MS 500 /* over a slow link; what a key does is shown at once all the same */
#define CLOCK_MS      1000
#define DISCOVERY_MS  60000
#define MOVE_MS       1000 /* how long the moment before stays on the screen while the next one is read */

struct display {
	const struct display_owner *owner;
	void *user;
	qb_loop_t *loop;
	struct signal_watch *signals; /* NULL until the screen is shown */
	struct io *io;
	struct fleet *fleet;
	const struct simulation *simulation; /* or NULL */
	struct terminal *term;
	struct theme_choice theme;
	enum ground ground; /* for which that is shown */
	struct clock_watch clock;
	char clock_words[CLOCK_WATCH_SIZE];
	int status;
	bool is_quitting;
	bool slow_link;
	enum barrier barrier; /* that the user was last told of */
	struct lent *lent; /* another holter has the terminal; NULL: it is ours */
	void (*back)(void *user, int status, const char *words);
	void *back_user;
	int64_t moved_ms; /* to another moment of a past that is yet being read; 0: all is */

	/* Something is to be drawn; a frame timer is armed only then. */
	bool dirty;
	bool urgent; /* by a key */
	bool frame_armed;
	qb_loop_timer_handle frame_timer;
	int64_t frame_ms; /* when the last one was drawn */
	/* The terminal takes bytes slower than they are made: waiting for it to be writable. */
	bool pump_polled;
	struct timer tick_timer;
	struct timer discovery_timer;
};

static void display_stop(void *user)
{
	const struct display *display = user;
	qb_loop_stop(display->loop);
}

void display_quit(struct display *display, int status)
{
	/* A terminal that has hung up keeps saying so. */
	if (display->is_quitting)
		return;
	display->is_quitting = true;
	display->status = status;
	if (display->owner->finish == NULL)
		display_stop(display);
	else
		display->owner->finish(display->user, display_stop, display);
}

static void frame_due(void *data);

static void arm_frame(struct display *display)
{
	if (display->frame_armed || display->pump_polled)
		return;
	int64_t apart = display->slow_link ? SLOW_FRAME_MS : FRAME_MS;
	int64_t wait = display->urgent ? 0 : display->frame_ms + apart - clock_mono_ms();
	qb_loop_timer_add(display->loop, display->urgent ? QB_LOOP_HIGH : QB_LOOP_LOW,
			  wait > 0 ? (uint64_t)wait * 1000000 : 0, display, frame_due,
			  &display->frame_timer);
	display->frame_armed = true;
}

void display_redraw(struct display *display)
{
	display->dirty = true;
	arm_frame(display);
}

static void changed(void *user)
{
	display_redraw(user);
}

static void pump(struct display *display);

/* Each second is drawn anyway; over a slow link it is not. */
static void renewed(void *user)
{
	struct display *display = user;
	if (display->slow_link)
		display_redraw(display);
}

static int32_t term_writable(UNUSED int32_t fd, UNUSED int32_t revents, void *data)
{
	pump(data);
	return 0;
}

/* Moves a frame to the terminal as far as it goes without waiting. */
static void pump(struct display *display)
{
	enum term_pump state = term_pump(display->term);
	if (state == TERM_PUMP_LOST) {
		display_quit(display, 128 + SIGHUP);
		return;
	}
	bool more = state == TERM_PUMP_MORE;
	if (more && !display->pump_polled)
		qb_loop_poll_add(display->loop, QB_LOOP_MED, term_fd_out(display->term), POLLOUT,
				 display, term_writable);
	if (!more && display->pump_polled)
		qb_loop_poll_del(display->loop, term_fd_out(display->term));
	display->pump_polled = more;
	if (!more && display->dirty)
		arm_frame(display);
}

/* Call it before ages are shown or judged. Returns whether the clock was set. */
static bool look_at_clock(struct display *display)
{
	if (clock_stands() || clock_watch(&display->clock, clock_wall_ms(), clock_mono_ms()) == 0)
		return false;
	fleet_clock_set(display->fleet);
	return true;
}

/* What there is to show now. */
static struct world look(struct display *display)
{
	/* Check the clock afterward, or a step just before fleet_world() would be missed. */
	struct world world = fleet_world(display->fleet);
	if (look_at_clock(display))
		world = fleet_world(display->fleet);
	world.clock_warning = clock_watch_words(&display->clock, display->clock_words);
	return world;
}

/* Whether another moment of a past is being read: until then the one before is seen, and no empty screen. */
static bool is_moving(struct display *display)
{
	if (display->moved_ms != 0 &&
	    (fleet_is_settled(display->fleet) || clock_mono_ms() - display->moved_ms > MOVE_MS))
		display->moved_ms = 0;
	return display->moved_ms != 0;
}

static void frame_due(void *data)
{
	struct display *display = data;
	display->frame_armed = false;
	display->urgent = false;
	/* Each answer asks for a frame, and the clock does. */
	if (display->lent != NULL || is_moving(display))
		return;
	display->frame_ms = clock_mono_ms();
	const struct world world = look(display);
	const struct surface *surface = display->owner->draw(display->user, &world);
	display->dirty = !term_blit(display->term, surface);
	pump(display);
}

/* What a person has asked for does not wait for what has changed by itself, nor for a turn in which more of that is
 * read: it is drawn where its key is taken, or once the terminal takes more. */
static void draw_at_once(struct display *display)
{
	if (display->frame_armed)
		qb_loop_timer_del(display->loop, display->frame_timer);
	display->frame_armed = false;
	display->urgent = display->pump_polled;
	display->dirty = true;
	if (!display->pump_polled)
		frame_due(display);
}

void display_refresh(struct display *display)
{
	fleet_refresh(display->fleet);
}

void display_log_in(struct display *display)
{
	display->barrier = BARRIER_NONE;
	tty_prompt_set_window(TTY_PROMPT_WINDOW_MS);
	host_access_retry();
	display_refresh(display);
}

bool display_go(struct display *display, enum past_seek way, int64_t ms, struct error *err)
{
	const struct simulation *simulation = display->simulation;
	if (simulation == NULL || simulation->past == NULL)
		return error_set(err, "this key works only in history mode");
	if (!simulation->past->go(simulation->user, way, ms, err))
		return false;
	fleet_renew(display->fleet);
	display->moved_ms = clock_mono_ms();
	return true;
}

void display_reach_hosts(struct display *display)
{
	io_allow_ssh(display->io);
}

struct io *display_io(struct display *display)
{
	return display->io;
}

const struct simulation *display_simulation(const struct display *display)
{
	return display->simulation;
}

struct fleet *display_fleet(struct display *display)
{
	return display->fleet;
}

struct engine *display_engine(struct display *display, size_t index)
{
	return fleet_engine(display->fleet, index);
}

void display_bell(struct display *display)
{
	term_bell(display->term);
}

bool display_copy(struct display *display, const char *text)
{
	return term_copy(display->term, text);
}

bool display_toggle_mouse(struct display *display, bool *taken)
{
	*taken = !term_takes_mouse(display->term);
	term_take_mouse(display->term, *taken);
	return term_takes_mouse(display->term) == *taken;
}

static void say(struct display *display, const char *text)
{
	if (text[0] != '\0' && display->owner->say != NULL)
		display->owner->say(display->user, text);
}

/* Only the theme that is called default fits itself to the terminal, which is asked for nothing else. */
static void ask_ground(struct display *display, const char *theme)
{
	if (strcmp(theme, theme_default.name) == 0 && !display->theme.mono)
		term_ask_ground(display->term);
}

/* Has the terminal show the chosen theme, as it fits to its ground. */
static void apply_theme(struct display *display)
{
	struct theme theme = display->theme.theme;
	display->ground = term_ground(display->term);
	theme_settle(&theme, display->ground);
	term_set_theme(display->term, &theme);
}

static void show_theme(struct display *display, bool good, struct error *err)
{
	if (good)
		error_set(err, "theme %s", display->theme.theme.name);
	apply_theme(display);
	say(display, err->text);
}

void display_next_theme(struct display *display)
{
	struct error err;
	bool good = theme_choice_next(&display->theme, &err);
	ask_ground(display, display->theme.theme.name);
	show_theme(display, good, &err);
}

void display_set_theme(struct display *display, const char *name)
{
	struct error err;
	bool good = theme_choice_set(&display->theme, name, &err);
	ask_ground(display, name);
	show_theme(display, good, &err);
}

void display_show_cluster(struct display *display, size_t cluster)
{
	struct error err;
	const struct cluster_settings *settings = fleet_settings(display->fleet, cluster);
	clock_show_zone(settings->zone);
	if (theme_choice_cluster(&display->theme, display->simulation == NULL ? settings : NULL,
				 &err))
		apply_theme(display);
	say(display, err.text);
}

/* What was written on the terminal is wiped off whatever is shown, a question too. */
static void take_key(struct display *display, const struct key *key)
{
	if (key_binding(key) == BINDING_REPAINT) {
		term_repaint(display->term);
		return;
	}
	tty_prompt_note_key();
	const struct world world = look(display);
	display->owner->key(display->user, &world, key);
}

static int32_t term_readable(int32_t fd, UNUSED int32_t revents, void *data)
{
	struct display *display = data;
	struct key key;
	bool pressed = false;
	while (display->lent == NULL && term_read_key(display->term, &key)) {
		take_key(display, &key);
		pressed = true;
	}
	if (display->lent != NULL)
		return 0;
	bool answered = term_ground(display->term) != display->ground;
	if (answered)
		apply_theme(display);
	if (pressed || answered)
		draw_at_once(display);
	if (term_is_lost(display->term)) {
		qb_loop_poll_del(display->loop, fd);
		display_quit(display, 128 + SIGHUP);
	}
	return 0;
}

static void resized(struct display *display)
{
	int width;
	int height;
	term_resize(display->term);
	term_size(display->term, &width, &height);
	display->owner->resize(display->user, width, height);
	display_redraw(display);
}

static void watch_keys(struct display *display)
{
	qb_loop_poll_add(display->loop, QB_LOOP_HIGH, term_fd_in(display->term), POLLIN, display,
			 term_readable);
}

static void lent_ended(void *user, int status, const char *words)
{
	struct display *display = user;
	display->lent = NULL;
	main_loop_ignore_sigint(false);
	term_resume(display->term);
	watch_keys(display);
	resized(display);
	display->back(display->back_user, status, words);
}

bool display_lend(struct display *display, const char *const *argv, const char *const *logins,
		  void (*back)(void *user, int status, const char *words), void *user,
		  struct error *err)
{
	display->back = back;
	display->back_user = user;
	tty_prompt_set_window(0);
	draw_at_once(display);
	term_hand_over(display->term);
	display->lent =
		run_in_terminal_begin(display->loop, argv, logins, lent_ended, display, err);
	if (display->lent == NULL) {
		term_resume(display->term);
		return false;
	}
	main_loop_ignore_sigint(true);
	qb_loop_poll_del(display->loop, term_fd_in(display->term));
	return true;
}

/* Who has the terminal deals with its signals; the shell waits for both of us. */
static bool is_for_other(const struct display *display, int32_t signal)
{
	if (display->lent != NULL && signal == SIGTSTP)
		raise(SIGSTOP);
	return display->lent != NULL;
}

static void on_signal(void *data, int signal)
{
	struct display *display = data;
	if (is_for_other(display, signal))
		return;
	switch (signal) {
	case SIGWINCH: resized(display); break;
	case SIGTSTP:
		term_suspend(display->term);
		raise(SIGSTOP);
		break;
	case SIGCONT:
		term_resume(display->term);
		resized(display);
		break;
	default: break;
	}
}

static void display_shut_down(void *display, int signal)
{
	display_quit(display, 128 + signal);
}

/* Clusters come and go with what tells of them. */
static void look_at_lists(struct display *display)
{
	struct error err;
	const struct display_owner *owner = display->owner;
	if (owner->may_renumber == NULL || !owner->may_renumber(display->user))
		return;
	switch (fleet_look_at_lists(display->fleet)) {
	case LISTS_SAME: return;
	case LISTS_TAKEN:
		/* The zone and the theme of the one that was shown may have gone with it. */
		clock_show_zone(NULL);
		if (theme_choice_cluster(&display->theme, NULL, &err))
			apply_theme(display);
		return;
	case LISTS_REFUSED: say(display, fleet_world(display->fleet).list_error); return;
	}
}

static void display_suspend_for_prompt(void *user)
{
	struct display *display = user;
	/* Leaving a screen that was not entered yet would put the cursor over the last prompt. */
	pump(display);
	term_suspend(display->term);
}

static void display_resume_after_prompt(void *user)
{
	struct display *display = user;
	display->clock.begun = false; /* the monotonic clock has stood still */
	term_resume(display->term);
	resized(display);
}

static void display_set_up_prompts(struct display *display)
{
	tty_prompt_set_screen((struct tty_prompt_screen){ display_suspend_for_prompt,
							  display_resume_after_prompt, display });
	/* A wall may have nobody at its keyboard. */
	const bool is_attended = !display->owner->read_only;
	tty_prompt_set_window(is_attended ? TTY_PROMPT_WINDOW_MS : 0);
	if (is_attended)
		host_access_hold_denials();
}

static bool display_has_login_line(const struct display *display)
{
	const struct world world = fleet_world(display->fleet);
	if (world.current >= world.count)
		return false;
	const struct snapshot *snapshot = world.clusters[world.current].snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (visibility_barrier(&snapshot->sources[i]) != BARRIER_NONE)
			return true;
	}
	return false;
}

/* For a host that no source of the current cluster needs. */
static void display_offer_login(struct display *display)
{
	char text[128];
	char key[KEY_NAME_SIZE];
	const enum barrier barrier = host_access_find_login_barrier();
	if (barrier != display->barrier && barrier != BARRIER_NONE &&
	    !display_has_login_line(display)) {
		snprintf(text, sizeof(text), "%s; press %s to log in", barrier_cause(barrier),
			 binding_key_label(BINDING_REFRESH, key));
		say(display, text);
	}
	display->barrier = barrier;
}

static void clock_tick(void *data)
{
	struct display *display = data;
	int64_t now = clock_wall_ms();
	int64_t to_next = clock_stands() ? CLOCK_MS : CLOCK_MS - now % CLOCK_MS;
	timer_start(display->io, &display->tick_timer, to_next, clock_tick, display);
	look_at_clock(display);
	fleet_tick(display->fleet);
	look_at_lists(display);
	display_offer_login(display);
	if (!display->slow_link || now % WORLD_SLOW_STEP_MS < CLOCK_MS)
		display_redraw(display);
}

static void discovery_due(void *data)
{
	struct display *display = data;
	timer_start(display->io, &display->discovery_timer, DISCOVERY_MS, discovery_due, display);
	fleet_discover(display->fleet);
	fleet_read_acks(display->fleet);
}

static void watch(struct display *display)
{
	static const int signals[] = { SIGWINCH, SIGTSTP, SIGCONT, 0 };
	display->signals = signal_watch_new(display->loop, signals, on_signal, display);
	watch_keys(display);
}

/* What is read of a past does not change, but more of it may be known. */
static void simulation_news(void *user)
{
	struct display *display = user;
	if (display->simulation->past == NULL)
		fleet_refresh(display->fleet);
	else
		display_redraw(display);
}

static bool wants_color(const struct settings *settings, const struct terminal *term)
{
	const char *color = settings_text(settings, OPT_COLOR);
	const char *no_color = getenv("NO_COLOR");
	if (strcmp(color, "auto") != 0)
		return strcmp(color, "always") == 0;
	return term_has_color(term) && text_is_empty(no_color);
}

/* A signal ends holter, or a fault: copies of the CIB hold passwords. */
static void leave_nothing(void)
{
	term_restore_emergency();
	folder_abandon_all();
}

static bool open_screen(struct display *display, const struct settings *settings, bool simulation,
			struct error *err)
{
	struct error broken;
	if (!theme_choice_begin(&display->theme, settings, simulation, &broken)) {
		*err = broken;
		return false;
	}
	crash_guard(leave_nothing);
	display->term = term_open(err);
	if (display->term == NULL)
		return false;
	term_take_mouse(display->term, settings_bool(settings, OPT_MOUSE));

	int width;
	int height;
	term_size(display->term, &width, &height);
	bool ascii = settings_bool(settings, OPT_ASCII) || term_wants_ascii(display->term);
	display->owner->open(display->user, display, width, height, ascii);
	if (!wants_color(settings, display->term))
		theme_choice_mono(&display->theme);
	ask_ground(display, settings_text(settings, OPT_THEME));
	apply_theme(display);
	say(display, broken.text);
	return true;
}

/* libqb waits for whole milliseconds and goes round and round for what is left of the last one, half of one for each
 * timer on average. One that wakes a millisecond late has nothing left: most of those that may be four late are. */
static void wake_late(void)
{
	prctl(PR_SET_TIMERSLACK, 4000000UL);
}

/* Opens the screen and what is shown on it. False where that cannot be, which is told. */
static bool begin(struct display *display, const struct settings *settings)
{
	const struct display_owner *owner = display->owner;
	const struct simulation *simulation = display->simulation;
	const bool has_past = simulation == NULL || simulation->recording != NULL;
	const struct engine_options options = {
		.interval_ms = settings_ms(settings, OPT_INTERVAL, -1),
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, -1),
		.recalls = owner->recalls && has_past,
		.keeps_watched = simulation == NULL && settings_bool(settings, OPT_KEEP_HISTORY),
		.wants_day = has_past,
		.acts = !owner->read_only && !settings_is_read_only(settings),
		.changed = changed,
		.renewed = renewed,
		.user = display,
	};
	struct error err;
	fleet_prepare_ssh(settings, display->io);
	if (!open_screen(display, settings, simulation != NULL, &err) ||
	    (simulation != NULL &&
	     !simulation->start(simulation->user, display->io, simulation_news, display, &err))) {
		term_close(display->term);
		display->term = NULL;
		error_tell(&err, EXIT_FAILURE);
		return false;
	}
	display->fleet = fleet_new(display->io, settings, simulation, &options);
	return true;
}

/* Shows it until it is to end. */
static void show(struct display *display, struct main_loop *loop)
{
	const struct simulation *simulation = display->simulation;
	watch(display);
	display_set_up_prompts(display);
	/* A SIGWINCH between opening the terminal and watch() was lost. */
	resized(display);
	clock_tick(display);
	if (simulation == NULL || simulation->past != NULL)
		fleet_start(display->fleet);
	if (simulation == NULL)
		discovery_due(display);
	main_loop_run(loop);
	tty_prompt_set_screen((struct tty_prompt_screen){ 0 });
	run_in_terminal_cancel(display->lent);
	/* The other holter may not have opened the screen yet, which is then still to be left. */
	if (display->lent != NULL)
		term_resume(display->term);
	log_info("the display exited with status %d", display->status);
	if (display->owner->close != NULL)
		display->owner->close(display->user);
}

int display_run(const struct display_owner *owner, void *user, const struct settings *settings,
		const struct simulation *simulation)
{
	struct display display = {
		.owner = owner,
		.user = user,
		.simulation = simulation,
		.slow_link = settings_bool(settings, OPT_SLOW_LINK),
	};
	const struct main_loop_shutdown shutdown = {
		.begin = display_shut_down,
		.user = &display,
		.abandon = crash_restore,
	};
	struct main_loop loop;
	main_loop_init_graceful(&loop, owner->read_only || settings_is_read_only(settings),
				&shutdown);
	display.loop = loop.qb;
	display.io = loop.io;
	wake_late();
	if (begin(&display, settings))
		show(&display, &loop);
	else
		display.status = EXIT_FAILURE;
	fleet_free(display.fleet);
	if (simulation != NULL)
		simulation->stop(simulation->user);
	signal_watch_free(display.signals);
	signal(SIGTSTP, SIG_IGN); /* a stop would leave the terminal in curses mode */
	main_loop_done(&loop);
	term_close(display.term);
	crash_unguard();
	return display.status;
}
