/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The terminal on a pseudo-terminal whose other end the test holds. */

#include <curses.h>
#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "support/test.h"
#include "ui/term.h"

struct fixture {
	int master;
	int stdout_was;
	struct termios settings;
	struct bytes seen; /* what came out of the terminal */
};

static void set_size(const struct fixture *f, unsigned short width, unsigned short height)
{
	struct winsize size = { .ws_col = width, .ws_row = height };
	assert_int_equal(ioctl(f->master, TIOCSWINSZ, &size), 0);
}

static int set_up(void **state)
{
	struct fixture *f = calloc(1, sizeof(*f));
	assert_non_null(f);
	*state = f;
	setenv("TERM", "xterm-256color", 1);
	/* The size is the terminal's, whatever the environment says. */
	setenv("LINES", "7", 1);
	setenv("COLUMNS", "9", 1);
	f->master = posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC);
	assert_int_not_equal(f->master, -1);
	assert_int_equal(grantpt(f->master), 0);
	assert_int_equal(unlockpt(f->master), 0);
	set_size(f, 80, 24);
	int slave = open(ptsname(f->master), O_RDWR | O_NOCTTY | O_CLOEXEC);
	assert_int_not_equal(slave, -1);
	assert_int_equal(tcgetattr(slave, &f->settings), 0);
	f->stdout_was = dup(STDOUT_FILENO);
	assert_int_not_equal(dup2(slave, STDOUT_FILENO), -1);
	close(slave);
	return 0;
}

static void restore_stdout(struct fixture *f)
{
	if (f->stdout_was != -1) {
		dup2(f->stdout_was, STDOUT_FILENO);
		close(f->stdout_was);
		f->stdout_was = -1;
	}
}

static int tear_down(void **state)
{
	struct fixture *f = *state;
	term_restore_emergency();
	restore_stdout(f);
	if (f->master != -1)
		close(f->master);
	bytes_done(&f->seen);
	free(f);
	return 0;
}

static struct terminal *open_terminal(void)
{
	struct error err = { "" };
	struct terminal *term = term_open(&err);
	if (term == NULL)
		fail_msg("%s", err.text);
	return term;
}

/* Reads what the terminal shows, until nothing more comes. Linux delivers all that was written
 * before it fails a read with EAGAIN. */
static void drain(struct fixture *f)
{
	char buffer[4096];
	ssize_t n;
	while ((n = read(f->master, buffer, sizeof(buffer))) > 0)
		bytes_append(&f->seen, buffer, (size_t)n);
}

/* Moves everything from the frame to `seen`. */
static void pump_all(struct fixture *f, struct terminal *term)
{
	enum term_pump state;
	do {
		state = term_pump(term);
		drain(f);
	} while (state == TERM_PUMP_MORE);
	assert_int_equal(state, TERM_PUMP_DONE);
}

static bool has_seen(const struct fixture *f, const char *text)
{
	return f->seen.len > 0 && memmem(f->seen.data, f->seen.len, text, strlen(text)) != NULL;
}

static void cells_become_characters_with_styles(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = open_terminal();
	struct surface s;
	surface_init(&s, 80, 24, term_wants_ascii(term));
	assert_false(s.ascii);
	assert_true(term_has_color(term));
	term_set_theme(term, &theme_default);
	surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_CRITICAL, "✖ 節e\u0301");
	surface_text(&s, surface_rect(&s), 79, 23, -1, ROLE_OK, "Z");
	assert_true(term_blit(term, &s));

	static const struct {
		int x;
		wchar_t text[3];
	} cells[] = { { 0, L"✖" }, { 2, L"節" }, { 4, L"e\u0301" } };
	for (size_t i = 0; i < ARRAY_SIZE(cells); i++) {
		cchar_t cell;
		wchar_t text[CCHARW_MAX + 1];
		attr_t attributes;
		short pair;
		mvin_wch(0, cells[i].x, &cell);
		getcchar(&cell, text, &attributes, &pair, NULL);
		assert_int_equal(wcscmp(text, cells[i].text), 0);
		assert_true((attributes & A_BOLD) != 0);
		assert_int_equal(pair, ROLE_CRITICAL + 1);
		short foreground;
		short background;
		pair_content(pair, &foreground, &background);
		assert_int_equal(foreground, theme_default.styles[ROLE_CRITICAL].foreground);
		assert_int_equal(background, theme_default.styles[ROLE_CRITICAL].background);
	}
	pump_all(f, term);
	assert_true(has_seen(f, "✖ 節e\u0301"));
	assert_true(has_seen(f, "Z"));
	assert_true(has_seen(f, "\033[?1049h"));
	/* Nothing that changes the palette. */
	assert_false(has_seen(f, "\033]4;"));
	surface_done(&s);
	term_close(term);
}

static void a_terminal_that_nobody_reads_stops_nothing(void **state)
{
	struct fixture *f = *state;
	set_size(f, 400, 150);
	struct terminal *term = open_terminal();
	struct surface s;
	int width;
	int height;
	term_size(term, &width, &height);
	assert_int_equal(width, 400);
	assert_int_equal(height, 150);
	surface_init(&s, width, height, false);
	term_set_theme(term, &theme_default);
	for (int y = 0; y < height; y++) {
		for (int x = 0; x < width; x++)
			surface_printf(&s, surface_rect(&s), x, y,
				       (enum role)((x + y) % ROLE_COUNT), "%c", 'a' + (x * y) % 26);
	}
	assert_true(term_blit(term, &s));
	/* What the kernel takes is out; the rest waits, and no new frame begins. */
	while (term_pump(term) == TERM_PUMP_MORE) {
		struct pollfd p = { .fd = term_fd_out(term), .events = POLLOUT };
		if (poll(&p, 1, 0) == 0)
			break;
	}
	assert_int_equal(term_pump(term), TERM_PUMP_MORE);
	assert_false(term_blit(term, &s));
	pump_all(f, term);
	assert_true(f->seen.len > (size_t)(width * height));
	assert_true(term_blit(term, &s));
	surface_done(&s);
	term_close(term);
}

#define FRAME_BEGIN "\033[?2026h"
#define FRAME_END   "\033[?2026l"

/* The bytes of the next frame. */
static void show(struct fixture *f, struct terminal *term, const struct surface *surface)
{
	bytes_reset(&f->seen);
	assert_true(term_blit(term, surface));
	pump_all(f, term);
}

/* On a busy machine, the terminal shows each intermediate state for a while. */
static void a_redrawn_screen_is_never_blank(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = open_terminal();
	struct surface s;
	surface_init(&s, 80, 24, false);
	for (int y = 0; y < 24; y++)
		surface_text(&s, surface_rect(&s), 0, y, -1, ROLE_TEXT,
			     y == 0    ? "first"
			     : y == 23 ? "last"
				       : "between");
	show(f, term, &s);
	for (int way = 0; way < 3; way++) {
		if (way == 0)
			term_set_theme(term, &theme_light);
		else if (way == 1)
			term_resize(term);
		else
			term_repaint(term);
		show(f, term, &s);
		assert_true(has_seen(f, "first"));
		assert_true(has_seen(f, "last"));
		assert_false(has_seen(f, "\033[2J"));
		/* A terminal that can shows it as a whole. */
		assert_memory_equal(f->seen.data, FRAME_BEGIN, strlen(FRAME_BEGIN));
		assert_memory_equal(f->seen.data + f->seen.len - strlen(FRAME_END), FRAME_END,
				    strlen(FRAME_END));
	}
	/* A letter is not worth that, and nothing is nothing. */
	surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_TEXT, "F");
	show(f, term, &s);
	assert_true(has_seen(f, "F"));
	assert_false(has_seen(f, "2026"));
	show(f, term, &s);
	assert_int_equal(f->seen.len, 0);
	surface_done(&s);
	term_close(term);
}

/* curses scrolls to move lines up or down: in a part of the screen, that would leave a mix of two pictures. */
static void all_lines_scroll_on_a_screen_of_any_height(void **state)
{
	struct fixture *f = *state;
	set_size(f, 80, 40);
	struct terminal *term = open_terminal();
	struct surface s;
	surface_init(&s, 80, 40, false);
	show(f, term, &s);
	const char *usual = strstr(f->seen.data, "\033[1;24r");
	const char *whole = strstr(f->seen.data, "\033[1;40r");
	assert_non_null(whole);
	assert_true(usual < whole);
	set_size(f, 80, 50);
	term_resize(term);
	surface_resize(&s, 80, 50);
	show(f, term, &s);
	assert_true(has_seen(f, "\033[1;50r"));
	surface_done(&s);
	term_close(term);
}

static void type(const struct fixture *f, const struct terminal *term, const char *keys)
{
	assert_int_equal(write(f->master, keys, strlen(keys)), (ssize_t)strlen(keys));
	struct pollfd p = { .fd = term_fd_in(term), .events = POLLIN };
	assert_int_equal(poll(&p, 1, 120000), 1);
}

static void keys_are_read_in_every_form(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = open_terminal();
	static const struct {
		const char *typed;
		struct key key;
	} cases[] = {
		{ "a", { .kind = KEY_CHAR, .code = 'a' } },
		{ "é", { .kind = KEY_CHAR, .code = 0xE9 } },
		{ " ", { .kind = KEY_CHAR, .code = ' ' } },
		{ "\f", { .kind = KEY_CHAR, .code = '\f' } },
		{ "\r", { .kind = KEY_RETURN } },
		{ "\n", { .kind = KEY_RETURN } },
		{ "\t", { .kind = KEY_TAB } },
		{ "\177", { .kind = KEY_ERASE } },
		{ "\033", { .kind = KEY_ESCAPE } },
		{ "\033[A", { .kind = KEY_ARROW_UP } },
		{ "\033OA", { .kind = KEY_ARROW_UP } },
		{ "\033[B", { .kind = KEY_ARROW_DOWN } },
		{ "\033OB", { .kind = KEY_ARROW_DOWN } },
		{ "\033[H", { .kind = KEY_FIRST } },
		{ "\033[1~", { .kind = KEY_FIRST } },
		{ "\033OF", { .kind = KEY_LAST } },
		{ "\033[5~", { .kind = KEY_PAGE_UP } },
		{ "\033[Z", { .kind = KEY_BACKTAB } },
		{ "\033OP", { .kind = KEY_FUNCTION, .code = 1 } },
		{ "\033[<0;5;3M", { .kind = KEY_MOUSE_CLICK, .x = 4, .y = 2 } },
		{ "\033[<65;7;9M", { .kind = KEY_WHEEL_DOWN, .x = 6, .y = 8 } },
		/* Alt and a letter, and what terminfo does not know, are one key and never commands. */
		{ "\033q", { .kind = KEY_OTHER } },
		{ "\033[99;99q", { .kind = KEY_OTHER } },
		{ "z", { .kind = KEY_CHAR, .code = 'z' } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct key key = { .kind = KEY_NOTHING };
		type(f, term, cases[i].typed);
		assert_true(term_read_key(term, &key));
		assert_int_equal(key.kind, cases[i].key.kind);
		assert_int_equal(key.code, cases[i].key.code);
		assert_int_equal(key.x, cases[i].key.x);
		assert_int_equal(key.y, cases[i].key.y);
		assert_false(term_read_key(term, &key));
	}
	assert_false(term_is_lost(term));
	term_close(term);
}

/* No key comes of these bytes, though they come in two pieces. */
static void assert_no_keys(const struct fixture *f, struct terminal *term, const char *answer,
			   size_t first)
{
	struct key key;
	char piece[64];
	snprintf(piece, sizeof(piece), "%.*s", (int)first, answer);
	type(f, term, piece);
	assert_false(term_read_key(term, &key));
	if (answer[first] != '\0')
		type(f, term, answer + first);
	assert_false(term_read_key(term, &key));
}

static void assert_key(const struct fixture *f, struct terminal *term, const char *typed,
		       uint32_t code)
{
	struct key key;
	type(f, term, typed);
	assert_true(term_read_key(term, &key));
	assert_int_equal(key.kind, KEY_CHAR);
	assert_int_equal(key.code, code);
}

static void the_answer_about_the_background_is_no_key(void **state)
{
	struct fixture *f = *state;
	static const struct {
		const char *answer;
		enum ground ground;
	} cases[] = {
		{ "\033]11;rgb:ffff/ffff/ffff\033\\", GROUND_LIGHT },
		{ "\033]11;rgb:1c1c/1c1c/1c1c\a", GROUND_DARK },
		{ "\033]11;rgb:fd/f6/e3\a", GROUND_LIGHT },
		{ "\033]11;rgba:0000/2b2b/3636/ffff\a", GROUND_DARK },
		{ "\033]11;rgb:\a", GROUND_UNKNOWN },
	};
	unsetenv("COLORFGBG");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		for (size_t first = 2; first <= strlen(cases[i].answer); first += 5) {
			struct terminal *term = open_terminal();
			term_ask_ground(term);
			pump_all(f, term);
			assert_true(has_seen(f, "\033]11;?"));
			assert_int_equal(term_ground(term), GROUND_UNKNOWN);
			assert_no_keys(f, term, cases[i].answer, first);
			assert_int_equal(term_ground(term), cases[i].ground);
			assert_key(f, term, "q", 'q');
			term_close(term);
		}
	}
}

/* Keys that are typed while an answer is missing are not lost. */
static void a_terminal_that_does_not_answer_takes_no_keys(void **state)
{
	struct fixture *f = *state;
	struct key key;
	setenv("COLORFGBG", "0;15", 1);
	struct terminal *term = open_terminal();
	unsetenv("COLORFGBG");
	term_ask_ground(term);
	pump_all(f, term);
	assert_int_equal(term_ground(term), GROUND_LIGHT);
	assert_key(f, term, "1", '1');
	/* Alt and "]", then "12". */
	type(f, term, "\033]12");
	assert_true(term_read_key(term, &key));
	assert_int_equal(key.code, '1');
	assert_true(term_read_key(term, &key));
	assert_int_equal(key.code, '2');
	assert_false(term_read_key(term, &key));
	/* An answer that breaks off ends with the next key. */
	assert_no_keys(f, term, "\033]11;rgb:ff", 7);
	assert_key(f, term, "q", 'q');
	term_close(term);
}

static void assert_settings(const struct fixture *f, bool raw)
{
	struct termios now;
	assert_int_equal(tcgetattr(f->master, &now), 0);
	assert_int_equal((now.c_lflag & ICANON) == 0, raw);
	assert_int_equal((now.c_lflag & ECHO) == 0, raw);
	assert_int_equal((now.c_oflag & OPOST) == 0, raw);
	assert_true((now.c_lflag & ISIG) != 0);
	if (!raw) {
		assert_int_equal(now.c_iflag, f->settings.c_iflag);
		assert_int_equal(now.c_oflag, f->settings.c_oflag);
		assert_int_equal(now.c_lflag, f->settings.c_lflag);
	}
}

static void the_terminal_is_given_back(void **state)
{
	struct fixture *f = *state;
	assert_int_equal(fcntl(STDOUT_FILENO, F_GETFL) & O_NONBLOCK, 0);
	struct terminal *term = open_terminal();
	assert_settings(f, true);
	/* O_NONBLOCK is on our own open file: the shell would trip over it. */
	assert_int_equal(fcntl(STDOUT_FILENO, F_GETFL) & O_NONBLOCK, 0);
	pump_all(f, term);
	bytes_reset(&f->seen);
	term_close(term);
	drain(f);
	assert_settings(f, false);
	assert_true(has_seen(f, "\033[?1049l"));
	assert_true(has_seen(f, "\033[?1000l"));
	assert_true(has_seen(f, "\033[?25h") || has_seen(f, "\033[?12l\033[?25h"));
}

static void an_emergency_gives_it_back_once(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = open_terminal();
	pump_all(f, term);
	bytes_reset(&f->seen);
	errno = ENOENT;
	term_restore_emergency();
	assert_int_equal(errno, ENOENT);
	drain(f);
	assert_settings(f, false);
	assert_true(has_seen(f, "\033[?1049l"));
	bytes_reset(&f->seen);
	term_close(term);
	drain(f);
	assert_int_equal(f->seen.len, 0);
}

static void stopping_and_going_on(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = open_terminal();
	struct surface s;
	surface_init(&s, 80, 24, false);
	surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_TEXT, "before");
	assert_true(term_blit(term, &s));
	pump_all(f, term);
	term_suspend(term);
	assert_settings(f, false);
	assert_false(term_blit(term, &s));

	bytes_reset(&f->seen);
	set_size(f, 100, 30);
	term_resume(term);
	assert_settings(f, true);
	int width;
	int height;
	term_size(term, &width, &height);
	assert_int_equal(width, 100);
	assert_int_equal(height, 30);
	pump_all(f, term);
	assert_true(has_seen(f, "\033[?1049h"));
	assert_true(has_seen(f, "1000h"));
	assert_true(term_blit(term, &s));
	pump_all(f, term);
	assert_true(has_seen(f, "before"));

	/* A SIGCONT that no suspend came before does not take our settings for the shell's. */
	term_resume(term);
	term_close(term);
	assert_settings(f, false);
	surface_done(&s);
}

static void a_terminal_that_goes_away_is_noticed(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = open_terminal();
	struct key key;
	assert_false(term_read_key(term, &key));
	assert_false(term_is_lost(term));
	close(f->master);
	f->master = -1;
	assert_false(term_read_key(term, &key));
	assert_true(term_is_lost(term));
	struct surface s;
	surface_init(&s, 80, 24, false);
	term_blit(term, &s);
	assert_int_equal(term_pump(term), TERM_PUMP_LOST);
	surface_done(&s);
	term_close(term);
}

static void assert_refused(const char *type, const char *says)
{
	struct error err = { "" };
	if (type != NULL)
		setenv("TERM", type, 1);
	else
		unsetenv("TERM");
	assert_null(term_open(&err));
	if (strstr(err.text, says) == NULL)
		fail_msg("TERM=%s gives: %s", type != NULL ? type : "(none)", err.text);
}

static void terminals_that_cannot_do_it_are_refused(void **state)
{
	struct fixture *f = *state;
	assert_refused("dumb", "does not support cursor positioning");
	assert_refused("no-such-terminal", "unknown terminal type \"no-such-terminal\" (TERM)");
	assert_refused(NULL, "TERM is not set");
	assert_settings(f, false);
	restore_stdout(f);
	int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
	f->stdout_was = dup(STDOUT_FILENO);
	dup2(null, STDOUT_FILENO);
	close(null);
	assert_refused("xterm", "not a terminal; for plain text, run holter status");
}

static void simple_terminals_do(void **state)
{
	struct fixture *f = *state;
	static const char *const types[] = { "vt100", "linux", "screen", "xterm", "xterm-direct" };
	for (size_t i = 0; i < ARRAY_SIZE(types); i++) {
		setenv("TERM", types[i], 1);
		struct terminal *term = open_terminal();
		struct surface s;
		surface_init(&s, 80, 24, term_wants_ascii(term));
		assert_int_equal(s.ascii, strcmp(types[i], "linux") == 0);
		assert_int_equal(term_has_color(term), strcmp(types[i], "vt100") != 0);
		term_set_theme(term, &theme_default);
		surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_CRITICAL, "node1");
		bytes_reset(&f->seen);
		assert_true(term_blit(term, &s));
		pump_all(f, term);
		assert_true(has_seen(f, "node1"));
		surface_done(&s);
		term_close(term);
		drain(f);
	}
}

int main(void)
{
	setlocale(LC_ALL, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
		CASE(cells_become_characters_with_styles),
		CASE(a_redrawn_screen_is_never_blank),
		CASE(all_lines_scroll_on_a_screen_of_any_height),
		CASE(a_terminal_that_nobody_reads_stops_nothing),
		CASE(keys_are_read_in_every_form),
		CASE(the_answer_about_the_background_is_no_key),
		CASE(a_terminal_that_does_not_answer_takes_no_keys),
		CASE(the_terminal_is_given_back),
		CASE(an_emergency_gives_it_back_once),
		CASE(stopping_and_going_on),
		CASE(a_terminal_that_goes_away_is_noticed),
		CASE(terminals_that_cannot_do_it_are_refused),
		CASE(simple_terminals_do),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
