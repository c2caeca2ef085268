/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* holter-stories: plays seeded stories, and prints each violated invariant. See README.md. */

#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "stories/alert_rules.h"
#include "stories/crosscheck.h"
#include "stories/invariants.h"
#include "stories/play.h"
#include "stories/plot.h"

#define USAGE \
	"usage: holter-stories [--show] [--problems] [--figures] [--noise] [--healthy]\n" \
	"                      [--kill] [--reroute] [--mixed]\n" \
	"         [--show-frames] [--frontends] [--variant=NAME] [--messy[=PLOT]]\n" \
	"         [--services=N] [--seconds=N] [--interval=N] [--rate=N] [--usual=SHARE]\n" \
	"         [--event=FROM-UNTIL:KIND[:SERVICES/NODES[:SHARE]]]... SEED [COUNT]\n"

static struct {
	struct story_options story;
	bool shows_timeline, shows_problems, shows_figures, is_mixed, is_messy;
	enum story_plot plot;
	enum frames_form frames;
} options = { .frames = FRAMES_CHECK, .plot = PLOT_COUNT };

/* The failed and the served requests of the first service, in each second from the first fault on. */
static void main_print_clients(const struct trace *trace)
{
	fputs("\nclients", stdout);
	for (int at_s = trace->story->first_fault_s; at_s >= 0 && at_s < trace->length_s; at_s++) {
		const struct traffic *got = &trace_truth(trace, at_s, 0)->traffic;
		printf(" %d/%d", got->failed, got->served);
	}
}

/* For each level: how long after the first fault it was reached, or -1, how long it then stayed,
 * and for how long in all. */
static void main_print_figures(const struct trace *trace)
{
	static const enum severity levels[] = { SEVERITY_WARNING, SEVERITY_CRITICAL };
	const int fault_s = trace->story->first_fault_s;
	printf("seed=%" PRIu64 " seconds=%d messages=%d", trace->story->seed, trace->length_s,
	       trace->message_count);
	for (size_t i = 0; i < ARRAY_SIZE(levels); i++) {
		int after_s = -1, stayed_s = 0, total_s = 0;
		for (int at_s = 0; at_s < trace->length_s; at_s++) {
			if (trace->seconds[at_s].status < levels[i])
				continue;
			total_s++;
			if (after_s < 0 && fault_s >= 0 && at_s >= fault_s)
				after_s = at_s + 1 - fault_s;
			stayed_s += after_s >= 0 && at_s + 1 == fault_s + after_s + stayed_s;
		}
		const char *name = severity_name(levels[i]);
		printf(" %s_after=%d %s_stayed=%d %s_for=%d", name, after_s, name, stayed_s, name,
		       total_s);
	}
	alert_rules_print(trace);
	main_print_clients(trace);
	putchar('\n');
}

static bool main_check(const struct trace *trace, const struct trace *twin)
{
#define X(name, meaning) #name ": " meaning,
	static const char *const texts[] = { INVARIANTS(X) };
#undef X
	const uint64_t seed = trace->story->seed;
	const char *variant = story_variant_word(trace->story->variant);
	if (trace->has_crashed || (twin != NULL && twin->has_crashed)) {
		printf("crash: holter failed (seed %" PRIu64 ", %s)\n", seed, variant);
		return false;
	}
	bool ok = !trace->has_wrong_frame;
	if (!ok)
		printf("the frame above is from seed %" PRIu64 ", %s\n", seed, variant);
	int violated_s[INVARIANT_COUNT];
	invariants_check(trace, twin, violated_s);
	for (int i = 0; i < INVARIANT_COUNT; i++) {
		if (violated_s[i] < 0)
			continue;
		printf("%s (seed %" PRIu64 " at %ds, %s)\n", texts[i], seed, violated_s[i],
		       variant);
		ok = false;
	}
	return ok;
}

static bool main_play(uint64_t seed)
{
	const struct story_options chosen =
		options.is_mixed ? story_mix(seed, options.story) : options.story;
	struct story story = story_make(seed, &chosen);
	struct trace *trace = play_story(&story, 0, options.shows_problems, options.frames);
	struct trace *twin =
		story.twin_s > 0 ? play_story(&story, story.twin_s, false, FRAMES_NONE) : NULL;
	if (options.shows_timeline)
		trace_print(trace);
	if (options.shows_timeline && twin != NULL) {
		printf("a second holter, from %ds on: ", story.twin_s);
		trace_print(twin);
	}
	if (options.shows_figures)
		main_print_figures(trace);
	const bool ok = main_check(trace, twin);
	trace_free(twin);
	trace_free(trace);
	story_done(&story);
	return ok;
}

static bool main_play_messy(uint64_t seed)
{
	struct story story = plot_make_story(seed, options.plot);
	struct trace *trace = play_story(&story, 0, options.shows_problems,
					 options.frames == FRAMES_SHOW ? FRAMES_SHOW : FRAMES_NONE);
	if (options.shows_timeline) {
		trace_print(trace);
		accounts_print(&trace->accounts);
	}
	if (trace->has_crashed)
		printf("crash: holter failed (seed %" PRIu64 ")\n", seed);
	const bool ok = !trace->has_crashed && crosscheck_run(trace);
	trace_free(trace);
	story_done(&story);
	return ok;
}

static _Noreturn void main_usage(void)
{
	fputs(USAGE, stderr);
	exit(2);
}

static double main_number(const char *text, double most)
{
	char *end;
	const double number = strtod(text, &end);
	if (end == text || *end != '\0' || !(number >= 0 && number <= most))
		main_usage();
	return number;
}

static void main_read_options(int argc, char **argv)
{
	static const struct option known[] = {
		{ "show", no_argument, NULL, 't' },
		{ "problems", no_argument, NULL, 'p' },
		{ "show-frames", no_argument, NULL, 'F' },
		{ "figures", no_argument, NULL, 'f' },
		{ "noise", no_argument, NULL, 'n' },
		{ "frontends", no_argument, NULL, 'o' },
		{ "healthy", no_argument, NULL, 'h' },
		{ "kill", no_argument, NULL, 'K' },
		{ "reroute", no_argument, NULL, 'R' },
		{ "mixed", no_argument, NULL, 'm' },
		{ "messy", optional_argument, NULL, 'M' },
		{ "services", required_argument, NULL, 'b' },
		{ "seconds", required_argument, NULL, 's' },
		{ "interval", required_argument, NULL, 'i' },
		{ "rate", required_argument, NULL, 'r' },
		{ "usual", required_argument, NULL, 'u' },
		{ "event", required_argument, NULL, 'e' },
		{ "variant", required_argument, NULL, 'v' },
		{ 0 },
	};
	struct story_options *story = &options.story;
	for (int option; (option = getopt_long(argc, argv, "", known, NULL)) != -1;) {
		switch (option) {
		case 't': options.shows_timeline = true; break;
		case 'p': options.shows_problems = true; break;
		case 'F': options.frames = FRAMES_SHOW; break;
		case 'f': options.shows_figures = true; break;
		case 'n': story->has_noise = true; break;
		case 'o': story->has_frontend_faults = true; break;
		case 'h': story->is_healthy = true; break;
		case 'K': story->kills = true; break;
		case 'R': story->reroutes = true; break;
		case 'm': options.is_mixed = true; break;
		case 'M':
			options.is_messy = true;
			if (optarg != NULL && !plot_parse(optarg, &options.plot))
				main_usage();
			break;
		case 'b': story->services = (int)main_number(optarg, STORY_SERVICES_MAX); break;
		case 's': story->seconds = (int)main_number(optarg, 4e5); break;
		case 'i': story->interval_s = (int)main_number(optarg, 60); break;
		case 'r': story->rate = main_number(optarg, STORY_RATE_MAX); break;
		case 'u': story->usual_share = main_number(optarg, 1); break;
		case 'e':
			if (!story_parse_event(optarg,
					       vec_add(&story->events, sizeof(struct story_event))))
				main_usage();
			break;
		case 'v':
			if (!story_parse_variant(optarg, &story->variant))
				main_usage();
			break;
		default: main_usage();
		}
	}
}

int main(int argc, char **argv)
{
	main_read_options(argc, argv);
	if (optind == argc || argc - optind > 2)
		main_usage();
	const uint64_t first = (uint64_t)main_number(argv[optind], 1e15);
	const unsigned count = optind + 1 < argc ? (unsigned)main_number(argv[optind + 1], 1e9) : 1;
	optind = 0; /* for holter's own options */
	unsigned failed = 0;
	for (unsigned i = 0; i < count; i++)
		failed += options.is_messy ? !main_play_messy(first + i) : !main_play(first + i);
	printf("%u of %u stories failed\n", failed, count);
	vec_done(&options.story.events);
	return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
