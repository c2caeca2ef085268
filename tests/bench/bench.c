/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "bench/bench.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define TEXT_SIZE  64
#define PACE_NAMES 100000
#define PACE_MS    15.0 /* what sorting them takes on the reference machine */

double bench_cpu_ms(void)
{
	struct timespec t;
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
	return (double)t.tv_sec * 1e3 + (double)t.tv_nsec / 1e6;
}

static int compare(const void *a, const void *b)
{
	const double *x = a;
	const double *y = b;
	return (*x > *y) - (*x < *y);
}

double bench_share(double *values, size_t count, int percent)
{
	qsort(values, count, sizeof(*values), compare);
	return values[(count - 1) * (size_t)percent / 100];
}

double bench_median(double *values, size_t count)
{
	return bench_share(values, count, 50);
}

static int compare_names(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Like holter, it compares names all over the memory. */
double bench_pace(void)
{
	char(*texts)[TEXT_SIZE] = malloc(PACE_NAMES * sizeof(*texts));
	char **names = malloc(PACE_NAMES * sizeof(*names));
	if (texts == NULL || names == NULL)
		abort();
	for (uint32_t i = 0, number = 1; i < PACE_NAMES; i++) {
		number = number * 1664525 + 1013904223;
		snprintf(texts[i], sizeof(texts[i]), "resource-%u", number);
		names[i] = texts[i];
	}
	double began = bench_cpu_ms();
	qsort(names, PACE_NAMES, sizeof(*names), compare_names);
	double pace = (bench_cpu_ms() - began) / PACE_MS;
	free(texts);
	free(names);
	return pace > 1 ? pace : 1;
}

void bench_row(const char *what, const char *peer, const char *holter, const char *ratio, bool ok)
{
	printf("| %s | %s | %s | %s | %s |\n", what, peer, holter, ratio,
	       ok ? "met" : "**missed**");
	fflush(stdout);
}

void bench_ratio(const char *what, const char *peer, double theirs, double ours, double ratio,
		 double most)
{
	char their_text[TEXT_SIZE];
	char our_text[TEXT_SIZE];
	char ratio_text[TEXT_SIZE];
	snprintf(their_text, sizeof(their_text), "%s %.2f ms", peer, theirs);
	snprintf(our_text, sizeof(our_text), "%.2f ms", ours);
	snprintf(ratio_text, sizeof(ratio_text), "%.3g (at most %g)", ratio, most);
	bench_row(what, their_text, our_text, ratio_text, ratio <= most);
}

void bench_limit(const char *what, double ours, double limit)
{
	char limit_text[TEXT_SIZE];
	char our_text[TEXT_SIZE];
	char ratio_text[TEXT_SIZE];
	limit *= bench_pace();
	snprintf(limit_text, sizeof(limit_text), "limit %.4g ms", limit);
	snprintf(our_text, sizeof(our_text), "%.2f ms", ours);
	snprintf(ratio_text, sizeof(ratio_text), "%.2f", ours / limit);
	bench_row(what, limit_text, our_text, ratio_text, ours >= 0 && ours <= limit);
}

void bench_cost(const char *what, double ours)
{
	printf("| %s |  | %.2f ms |  |  |\n", what, ours);
	fflush(stdout);
}
