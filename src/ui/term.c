/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/term.h"

#include <curses.h>
#include <errno.h>
#include <fcntl.h>
#include <langinfo.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>
#include <wchar.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "ui/background.h"
#include "ui/clipboard.h"
#include "ui/frames.h"
#include "ui/shown.h"
#include "ui/term_keys.h"
#include "ui/tty.h"

/* Last, since its macros have the names of many an argument. */
#include <term.h>

/* A terminal that answers does so within the first; how long the second is waited for one that may be under way. */
#define ANSWER_LIKELY_MS   1000
#define ANSWER_PATIENCE_MS 50

/* A terminal that knows this mode shows what stands between the two at once; others skip them. */
#define FRAME_BEGIN "\033[?2026h"
#define FRAME_END   "\033[?2026l"
#define FRAME_SMALL 100 /* bytes that come in one piece anyway: the clock, each second */

struct terminal {
	int tty; /* read from and written to */
	int tty_out; /* a duplicate: a loop watches the two apart */
	struct frames frames; /* that curses writes to */
	FILE *frames_file;
	FILE *keys_file;
	SCREEN *screen;
	WINDOW *keys; /* a pad: reading keys from it draws nothing */
	int width;
	int height;
	int colors;
	bool rgb;
	bool ascii;
	bool has_mouse; /* it can tell of one */
	bool mouse; /* it does */
	bool lost;
	bool suspended;
	bool strange; /* nobody knows what the terminal shows, and where its cursor is */
	bool frame_pending; /* what is in `frames` is a frame and not only a change of modes */
	/* Or NULL: where it is undone by `reset`, and can be left out before that. */
	const char *reset_colors;
	const char *reset;
	attr_t attributes
		[2 *
		 ROLE_COUNT]; /* the second half is that of selected rows, as of the colour pairs */
	attr_t changed; /* is added to what has changed */
	struct background_question question;
	int64_t asked_ms; /* when it was */
	cchar_t *row;
	struct shown shown; /* what curses has */
};

void term_restore_emergency(void)
{
	tty_give_back();
}

static const char *capability(const char *name)
{
	const char *s = tigetstr(name);
	return s == NULL || s == (const char *)-1 ? NULL : s;
}

/* tputs() hands over single characters and no pointer. */
static struct {
	char bytes[TTY_LEAVE_SIZE];
	size_t len;
} captured;

static int capture(int c)
{
	if (captured.len < sizeof(captured.bytes))
		captured.bytes[captured.len++] = (char)c;
	return c;
}

static void capture_string(const char *s)
{
	if (s != NULL)
		tputs(s, 1, capture);
}

/* Has all lines scroll, as curses reckons. When it began it let only so many scroll as terminals of this type have usually: it writes to a
 * file, which has no size. */
static void capture_whole(const struct terminal *term)
{
	if (capability("csr") != NULL)
		capture_string(tiparm(capability("csr"), 0, term->height - 1));
}

/* Makes the bytes that give the terminal back: they depend on its height. */
static void term_prepare_leave(const struct terminal *term, bool keeps_picture)
{
	captured.len = 0;
	capture_string(FRAME_END);
	if (term->has_mouse)
		capture_string("\033[?1000l\033[?1006l");
	capture_string(capability("sgr0"));
	capture_string(capability("op"));
	capture_whole(term);
	capture_string(tiparm(capability("cup"), term->height - 1, 0));
	if (!keeps_picture)
		capture_string(capability("rmcup") != NULL ? capability("rmcup") : "\r\n");
	capture_string(capability("rmkx"));
	capture_string(capability("cnorm"));
	tty_set_leave(captured.bytes, captured.len);
}

static void read_size(struct terminal *term)
{
	tty_size(term->tty, &term->width, &term->height);
	term->row = xreallocarray(term->row, (size_t)term->width + 1, sizeof(*term->row));
	shown_resize(&term->shown, term->width, term->height);
	resizeterm(term->height, term->width);
}

/* newterm() catches signals that nobody handles yet; the loop handles them all. */
static SCREEN *new_screen(FILE *out, FILE *in)
{
	static const int signals[] = { SIGINT, SIGTERM, SIGTSTP, SIGWINCH };
	struct sigaction saved[ARRAY_SIZE(signals)];
	for (size_t i = 0; i < ARRAY_SIZE(signals); i++)
		sigaction(signals[i], NULL, &saved[i]);
	SCREEN *screen = newterm(NULL, out, in);
	for (size_t i = 0; i < ARRAY_SIZE(signals); i++)
		sigaction(signals[i], &saved[i], NULL);
	return screen;
}

static bool open_screen(struct terminal *term, struct error *err)
{
	const char *type = getenv("TERM");
	if (!frames_open(&term->frames, err))
		return false;
	term->tty_out = fcntl(term->tty, F_DUPFD_CLOEXEC, 0);
	int out = fcntl(term->frames.fd, F_DUPFD_CLOEXEC, 0);
	int in = fcntl(term->tty, F_DUPFD_CLOEXEC, 0);
	term->frames_file = out == -1 ? NULL : fdopen(out, "w");
	term->keys_file = in == -1 ? NULL : fdopen(in, "r");
	if (term->frames_file == NULL || term->keys_file == NULL || term->tty_out == -1)
		return error_set(err, "cannot use the terminal: %s", strerror(errno));

	if (type == NULL || type[0] == '\0')
		return error_set(err, "the environment variable TERM is not set");
	/* Asked before newterm(), which leaks what it could not use. */
	int found;
	if (setupterm(type, term->frames.fd, &found) == ERR)
		return error_set(err, "unknown terminal type \"%s\" (TERM)", type);
	bool usable = capability("cup") != NULL && capability("clear") != NULL;
	del_curterm(cur_term);
	if (usable)
		term->screen = new_screen(term->frames_file, term->keys_file);
	if (term->screen == NULL)
		return error_set(err,
				 "terminal type \"%s\" (TERM) does not support cursor positioning; "
				 "use \"holter snapshot\" for plain text",
				 type);
	return true;
}

/* At the end of each change curses resets the colours and then everything. Where the second is ECMA-48's, it
 * resets the colours, too. */
static void find_resets(struct terminal *term)
{
	const char *colors = capability("op");
	const char *all = capability("sgr0");
	if (colors == NULL || all == NULL || strcmp(colors, "\033[39;49m") != 0 ||
	    (strstr(all, "\033[m") == NULL && strstr(all, "\033[0m") == NULL))
		return;
	term->reset_colors = colors;
	term->reset = all;
}

/* What the terminal can do. */
static void read_abilities(struct terminal *term)
{
	/* The console's fonts have 512 characters, which are seldom ours, and its mouse comes from a server
	 * of its own, which curses would connect to. */
	bool console = text_has_prefix(getenv("TERM"), "linux");
	term->ascii = console || strcmp(nl_langinfo(CODESET), "UTF-8") != 0;
	term->has_mouse = !console && capability("kmous") != NULL;
	if (!has_colors() || start_color() == ERR)
		return;
	use_default_colors();
	term->colors = COLORS;
	term->rgb = tigetflag("RGB") > 0 || tigetnum("RGB") > 0 || capability("RGB") != NULL;
	if (!term->rgb && term->colors > 256)
		term->colors = 256;
	find_resets(term);
}

/* An answer that is under way when the terminal is given back would be typed into the shell, or
 * into a password. */
static void term_discard_answer(const struct terminal *term)
{
	struct pollfd p = { .fd = term->tty, .events = POLLIN };
	bool awaited = term->question.asked && clock_mono_ms() - term->asked_ms < ANSWER_LIKELY_MS;
	if (awaited && poll(&p, 1, ANSWER_PATIENCE_MS) == 1)
		tcflush(term->tty, TCIFLUSH);
}

void term_close(struct terminal *term)
{
	if (term == NULL)
		return;
	term_discard_answer(term);
	if (term->keys != NULL)
		delwin(term->keys);
	if (term->screen != NULL)
		delscreen(term->screen);
	if (term->frames_file != NULL)
		fclose(term->frames_file);
	if (term->keys_file != NULL)
		fclose(term->keys_file);
	frames_close(&term->frames);
	if (term->tty_out != -1)
		close(term->tty_out);
	tty_close(term->tty);
	shown_done(&term->shown);
	free(term->row);
	free(term);
}

void term_ask_ground(struct terminal *term)
{
	static const char question[] = GROUND_QUESTION;
	/* A Linux console knows no such question. */
	if (term->asked_ms != 0 || !term_has_color(term) ||
	    text_has_prefix(getenv("TERM"), "linux"))
		return;
	term->question.asked = write(term->tty, question, sizeof(question) - 1) > 0;
	term->asked_ms = clock_mono_ms();
}

enum ground term_ground(const struct terminal *term)
{
	return term->question.ground;
}

struct terminal *term_open(struct error *err)
{
	struct terminal *term = xcalloc(1, sizeof(*term));
	term->tty_out = term->frames.fd = -1;
	term->tty = tty_open(err);
	if (term->tty == -1 || !open_screen(term, err))
		goto fail;
	read_size(term);
	read_abilities(term);
	term_prepare_leave(term, false);
	if (!tty_take(term->tty, err))
		goto fail;

	term->keys = term_keys_open();
	term_take_mouse(term, true);
	curs_set(0);
	term_set_theme(term, &theme_mono);
	term->question.ground = ground_of_colorfgbg(getenv("COLORFGBG"));
	return term;
fail:
	term_close(term);
	return NULL;
}

int term_fd_in(const struct terminal *term)
{
	return term->tty;
}

int term_fd_out(const struct terminal *term)
{
	return term->tty_out;
}

void term_size(const struct terminal *term, int *width, int *height)
{
	*width = term->width;
	*height = term->height;
}

bool term_wants_ascii(const struct terminal *term)
{
	return term->ascii;
}

bool term_has_color(const struct terminal *term)
{
	return term->colors >= 8;
}

static attr_t curses_attributes(unsigned attributes)
{
	attr_t a = A_NORMAL;
	if (attributes & STYLE_BOLD)
		a |= A_BOLD;
	if (attributes & STYLE_DIM)
		a |= A_DIM;
	if (attributes & STYLE_ITALIC)
		a |= A_ITALIC;
	if (attributes & STYLE_UNDERLINE)
		a |= A_UNDERLINE;
	if (attributes & STYLE_REVERSE)
		a |= A_REVERSE;
	if (attributes & STYLE_BLINK)
		a |= A_BLINK;
	return a;
}

/* A colour as curses numbers it: a terminal with true colour takes the 24 bits as a number. */
static int curses_color(theme_color color)
{
	return color == THEME_DEFAULT ? -1 : color & ~THEME_RGB;
}

/* Each role has the colour pair of its number plus one, in selected rows that of ROLE_COUNT more: 60, of the 64 that
 * a terminal with eight colours has. */
void term_set_theme(struct terminal *term, const struct theme *theme)
{
	_Static_assert(2 * ROLE_COUNT < 64, "each role has two color pairs");
	term->changed = curses_attributes(theme->styles[ROLE_CHANGED].attributes);
	if (term->changed == A_NORMAL)
		term->changed = A_UNDERLINE;
	for (int i = 0; i < 2 * ROLE_COUNT; i++) {
		struct style style = i < ROLE_COUNT
					     ? theme->styles[i]
					     : theme_selected(theme, (enum role)(i - ROLE_COUNT));
		style = style_reduce(style, term->colors, term->rgb);
		term->attributes[i] = curses_attributes(style.attributes);
		if (term_has_color(term))
			init_extended_pair(i + 1, curses_color(style.foreground),
					   curses_color(style.background));
	}
	term_repaint(term);
}

/* Has each cell written again. The screen is not cleared before that: a busy machine would show it blank. */
void term_repaint(struct terminal *term)
{
	shown_forget(&term->shown);
	clearok(curscr, FALSE);
	redrawwin(stdscr);
	term->strange = true;
}

/* A cell for curses. Not every character that is one column wide is printable in every locale. */
static void to_cchar(const struct terminal *term, const struct cell *cell, cchar_t *out)
{
	int style = cell->role + (cell->look & CELL_SELECTED ? ROLE_COUNT : 0);
	attr_t attributes =
		term->attributes[style] | (cell->look & CELL_CHANGED ? term->changed : 0);
	short pair = term_has_color(term) ? (short)(style + 1) : 0;
	wchar_t text[CELL_MARKS + 2] = { (wchar_t)cell->code };
	if (wcwidth(text[0]) <= 0)
		text[0] = term->ascii ? L'?' : 0xFFFD;
	for (size_t i = 0; i < CELL_MARKS && text[0] == (wchar_t)cell->code; i++)
		text[i + 1] = (wchar_t)cell->marks[i];
	if (setcchar(out, text, attributes, pair, NULL) == ERR)
		setcchar(out, L"?", attributes, pair, NULL);
}

/* curses believes that the cursor is where each frame leaves it, that no attribute is on, and that all lines scroll. */
static void find_cursor(struct terminal *term)
{
	captured.len = 0;
	capture_string(capability("sgr0"));
	capture_whole(term);
	capture_string(tiparm(capability("cup"), 0, 0));
	frames_write(&term->frames, captured.bytes, captured.len);
	term->strange = false;
}

/* Has curses write what has changed, as one frame; nothing where nothing has. */
static void write_frame(struct terminal *term)
{
	off_t begin = frames_size(&term->frames);
	frames_write(&term->frames, FRAME_BEGIN, strlen(FRAME_BEGIN));
	if (term->strange)
		find_cursor(term);
	off_t inside = frames_size(&term->frames);
	move(0, 0);
	refresh();
	if (term->reset_colors != NULL)
		frames_squeeze(&term->frames, inside, term->reset_colors, term->reset);
	off_t end = frames_size(&term->frames);
	if (end == inside)
		frames_cut(&term->frames, begin);
	else if (end - inside > FRAME_SMALL)
		frames_write(&term->frames, FRAME_END, strlen(FRAME_END));
	else
		frames_squeeze(&term->frames, begin, FRAME_BEGIN, "");
}

bool term_blit(struct terminal *term, const struct surface *surface)
{
	if (term->frame_pending || term->suspended)
		return false;
	int width = surface->width < term->width ? surface->width : term->width;
	for (int y = 0; y < surface->height && y < term->height; y++) {
		const struct cell *cells = &surface->cells[(size_t)y * (size_t)surface->width];
		int count = 0;
		if (!shown_take(&term->shown, y, cells, width))
			continue;
		for (int x = 0; x < width; x++) {
			if (cells[x].code != 0)
				to_cchar(term, &cells[x], &term->row[count++]);
		}
		mvadd_wchnstr(y, 0, term->row, count);
	}
	write_frame(term);
	term->frame_pending = true;
	return true;
}

enum term_pump term_pump(struct terminal *term)
{
	enum term_pump state = frames_pump(&term->frames, term->tty_out);
	if (state == TERM_PUMP_DONE)
		term->frame_pending = false;
	if (state == TERM_PUMP_LOST)
		term->lost = true;
	return state;
}

void term_bell(struct terminal *term)
{
	if (!term->suspended)
		beep();
}

bool term_copy(struct terminal *term, const char *text)
{
	struct bytes bytes = { 0 };
	enum clipboard_mode way = clipboard_mode(getenv("TERM"), getenv("TMUX"), getenv("STY"));
	bool ok = clipboard_write(way, text, &bytes);
	if (ok)
		frames_write(&term->frames, bytes.data, bytes.len);
	bytes_done(&bytes);
	return ok;
}

void term_take_mouse(struct terminal *term, bool take)
{
	if (!term->has_mouse || take == term->mouse)
		return;
	term->mouse = take;
	if (take)
		term_mouse_start();
	else
		term_mouse_stop();
}

bool term_takes_mouse(const struct terminal *term)
{
	return term->mouse;
}

bool term_read_key(struct terminal *term, struct key *out)
{
	if (term_keys_read(term->keys, &term->question, out))
		return true;
	term->lost = term->lost || tty_is_gone(term->tty);
	return false;
}

bool term_is_lost(const struct terminal *term)
{
	return term->lost;
}

void term_resize(struct terminal *term)
{
	read_size(term);
	term_prepare_leave(term, false);
	term_repaint(term);
}

void term_suspend(struct terminal *term)
{
	term_discard_answer(term);
	tty_give_back();
	/* The rest of a frame would later land on the shell's screen. */
	frames_cut(&term->frames, term->frames.sent);
	term->suspended = true;
}

void term_hand_over(struct terminal *term)
{
	term_prepare_leave(term, true);
	term_suspend(term);
	term_prepare_leave(term, false);
}

void term_resume(struct terminal *term)
{
	static const char *const enter[] = { "smcup", "smkx", "civis" };
	const bool was_suspended = term->suspended;
	struct error err;
	term->suspended = false;
	if (!tty_take(term->tty, &err))
		term->lost = true;
	captured.len = 0;
	for (size_t i = 0; i < ARRAY_SIZE(enter); i++)
		capture_string(capability(enter[i]));
	/* This saves the shell's cursor, so nothing may precede it, and the next suspend must not
	 * drop it. Without a suspend, a frame may be half sent. */
	if (was_suspended)
		tty_write(captured.bytes, captured.len);
	else
		frames_write(&term->frames, captured.bytes, captured.len);
	term_resize(term);
	if (term->mouse)
		term_mouse_start();
}
