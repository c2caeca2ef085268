/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* From a key to a drawn screen, in clusters of three sizes: in 95 of 100 keys within 5 ms. Counted is the time on a
 * processor; bench_program measures the same in a terminal. What a key costs that sorts, filters or folds all rows is
 * among them, as is the first frame of a cluster that has just been joined. */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/mem.h"
#include "bench/bench.h"
#include "bench/big.h"
#include "console/screen.h"
#include "diagnosis/rules/problems.h"
#include "model/join/join.h"

#define ROUNDS     5
#define LIMIT_MS   5
#define SHARE      95 /* of 100 */
#define LONGEST_MS 30 /* what sorts or filters all rows of the largest may be seen, and not felt */

/* What a person does: mostly looking about; each letter is a key, <Name> one with a name. */
static const char walk[] =
	"3jjjjjjjjkkkkkkkk<PgDn><PgDn><PgDn><PgDn><PgUp><PgUp>Gkkkkgjjjj<Space><Space><Space>jjjjs"
	"jjjjsjjjjSjjjjsjjjj-jjjj+jjjj!jjjj!jjjjbjjjj<PgDn><PgDn>bjjjj/rsc1jj<Esc>/"
	"rsc12<Enter>jjjj<Esc>"
	"4jjjj<PgDn><PgDn><PgDn>Gkkkkgjjjj2jjjjjjjjjjjj1jjjjjjjjjjjj7jjjj6jjjj?jjjj<PgDn><PgDn>?"
	"3jjjjjjjjjjjj:rsc1999<Esc>jjjj[jjjj]jjjj<Tab><Tab><Tab><Shift-Tab>1jjjj"
	"2jjjjkkkkjjjjkkkkjjjjkkkk3jjjjkkkkjjjjkkkk<PgDn><PgDn><PgDn><PgDn><PgDn><PgDn>kkkkkkkkkkkk"
	"4jjjjjjjjjjjjkkkkkkkk<PgDn><PgDn><PgDn><PgDn><PgUp><PgUp><PgUp>"
	"jjjjjjjjjj6jjjjjjjjjjkkkkkkkk"
	"3jjjjjjjjjjjjkkkkkkkk1jjjjjjjjkkkkkkkk2jjjjkkkk3jjjjjjjjjjjjjjjj<PgDn><PgDn>kkkkkkkk<Esc><"
	"Esc>";

/* The next key of the walk. */
static const char *next_key(const char *at, struct key *key)
{
	char name[KEY_NAME_SIZE];
	const char *end = *at == '<' ? strchr(at, '>') : NULL;
	if (end == NULL) {
		*key = (struct key){ .kind = KEY_CHAR, .code = (unsigned char)*at };
		return at + 1;
	}
	snprintf(name, sizeof(name), "%.*s", (int)(end - at - 1), at + 1);
	if (!key_parse(name, key))
		die("bench_screen: there is no key %s", name);
	return end + 1;
}

#define KEYS_MAX sizeof(walk)

struct taken {
	double all[ROUNDS * KEYS_MAX];
	size_t count;
	double each[KEYS_MAX][ROUNDS]; /* the same, by the key of the walk */
	struct key keys[KEYS_MAX];
	size_t key_count;
};

static void walk_once(const struct world *world, int round, struct taken *taken)
{
	struct screen *screen = screen_new(200, 60, false);
	size_t count = 0;
	screen_draw(screen, world);
	for (const char *at = walk; *at != '\0'; count++) {
		struct key *key = &taken->keys[count];
		at = next_key(at, key);
		double began = bench_cpu_ms();
		screen_key(screen, world, key);
		screen_draw(screen, world);
		taken->each[count][round] = bench_cpu_ms() - began;
		taken->all[taken->count++] = taken->each[count][round];
	}
	taken->key_count = count;
	screen_free(screen);
}

/* The key that takes longest in most rounds. */
static size_t worst_key(struct taken *taken)
{
	size_t worst = 0;
	for (size_t i = 0; i < taken->key_count; i++) {
		if (bench_median(taken->each[i], ROUNDS) > bench_median(taken->each[worst], ROUNDS))
			worst = i;
	}
	return worst;
}

static void report(const struct big_size *size, struct taken *taken)
{
	char what[128];
	char label[KEY_NAME_SIZE];
	size_t worst = worst_key(taken);
	key_label(&taken->keys[worst], label, sizeof(label));
	snprintf(what, sizeof(what), "from key to drawn frame, %s, %zu keys, median", size->name,
		 taken->count);
	bench_cost(what, bench_median(taken->all, taken->count));
	snprintf(what, sizeof(what), "from key to drawn frame, %s, %d of 100", size->name, SHARE);
	bench_limit(what, bench_share(taken->all, taken->count, SHARE), LIMIT_MS);
	snprintf(what, sizeof(what), "from key to drawn frame, %s, the longest (key %s)",
		 size->name, label);
	bench_limit(what, bench_median(taken->each[worst], ROUNDS), LONGEST_MS);
}

static void measure(const struct big_size *size)
{
	static struct taken taken;
	struct snapshot *snapshot = big_snapshot_of(size);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	struct problems *problems = problems_judge(cluster, NULL, 0, NULL);
	const struct world_cluster wc = {
		.name = "big", .snapshot = snapshot, .cluster = cluster, .problems = problems
	};
	const struct world world = { .clusters = &wc, .count = 1 };
	taken = (struct taken){ .count = 0 };
	for (int i = 0; i < ROUNDS; i++)
		walk_once(&world, i, &taken);
	problems_free(problems);
	cluster_free(cluster);
	snapshot_unref(snapshot);
	report(size, &taken);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	for (int i = 0; i < BIG_SIZES; i++)
		measure(&big_sizes[i]);
	return EXIT_SUCCESS;
}
