/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shortens the impact on users to fit the wall's block letters, such as "SERVICES DOWN". */

#include "console/wall/impact_letters.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/wording/impact.h"
#include "model/application.h"

/* The bytes of a word in block letters on a wall of 80 columns. */
#define WORD_MOST 12

/* The bytes of a line of narrow block letters on a wall of 80 columns, and of 120. */
#define NARROW_MOST 18
#define WIDE_MOST   30

/* `name` and `rest` if they fit into so many bytes, else `otherwise`. */
static const char *impact_letters_fit(const char *name, const char *rest, size_t most,
				      const char *otherwise, struct arena *arena)
{
	return strlen(name) + strlen(rest) <= most ? arena_printf(arena, "%s%s", name, rest)
						   : otherwise;
}

static struct impact_letters impact_letters_partition(const struct impact *impact,
						      struct arena *arena)
{
	const char *unseen = impact->others.items[0];
	struct impact_letters letters = {
		.narrow = "SERVICES UNKNOWN",
		.wide = arena_printf(arena, "SERVICES UNKNOWN: SEE %s", unseen),
	};
	if (impact->kind != IMPACT_PARTITIONED)
		letters.narrow = impact_letters_fit("OUTAGE? SEE ", unseen, NARROW_MOST,
						    letters.narrow, arena);
	return letters;
}

static struct impact_letters impact_letters_unreachable(const struct impact *impact,
							struct arena *arena)
{
	const size_t count = impact->hit.count;
	if (count == 0) {
		const bool is_short =
			impact->others.count == 1 && strlen(impact->others.items[0]) <= WORD_MOST;
		return (struct impact_letters){
			.narrow = arena_printf(arena, "%s DOWN",
					       is_short ? impact->others.items[0] : "VIP")
		};
	}
	if (impact->certainty == IMPACT_CERTAIN)
		return (struct impact_letters){ .narrow = "SERVICES DOWN" };
	if (count == 1)
		return (struct impact_letters){ .narrow = "SERVICE DOWN?" };
	return (struct impact_letters){
		.narrow = impact->hits_all ? "ALL SERVICES DOWN?" : "SERVICE DOWN?",
		.wide = arena_printf(arena, "%s may be down", impact_count_services(impact, arena)),
	};
}

/* Names as many services as fit: "web, api +1". */
static void impact_letters_list(struct impact_letters *letters, const struct names *names,
				const char *state, struct arena *arena)
{
	const char *list = names->items[0];
	for (size_t named = 1; named <= names->count && strlen(list) <= WIDE_MOST; named++) {
		const size_t rest = names->count - named;
		const char *text = rest == 0 ? list : arena_printf(arena, "%s +%zu", list, rest);
		letters->narrow = impact_letters_fit(text, "", NARROW_MOST, letters->narrow, arena);
		letters->wide = impact_letters_fit(text, state, WIDE_MOST, letters->wide, arena);
		if (rest > 0)
			list = arena_printf(arena, "%s, %s", list, names->items[named]);
	}
}

/* The first headline only counts several backends, so the second one names them. A doubt keeps its question mark. */
static struct impact_letters impact_letters_backends(const struct impact *impact,
						     struct arena *arena)
{
	if (impact->certainty == IMPACT_POSSIBLE)
		return (struct impact_letters){ .narrow = "CLIENTS FAIL?" };
	struct impact_letters letters = { .narrow = "CLIENTS FAIL" };
	if (impact->hit.count == 1)
		return letters;
	impact_letters_list(&letters, &impact->hit,
			    impact->certainty == IMPACT_CERTAIN ? " DOWN" : " LIKELY DOWN", arena);
	letters.cause = impact->servers_refuse ? "CONNECTION REFUSED" : NULL;
	return letters;
}

static const char *impact_letters_affected(const struct impact *impact, struct arena *arena)
{
	const bool is_all = impact->kind == IMPACT_ONLY;
	if (impact->hits_more || impact->others.count > 0)
		return "SEVERAL AFFECTED";
	if (impact->hit.count > 1)
		return arena_printf(arena, "%zu AFFECTED", impact->hit.count);
	/* "All else" needs a first headline with the name of all that is lost. */
	if (is_all && impact->is_named)
		return "ALL ELSE UP";
	return impact_letters_fit(impact->hit.items[0], " AFFECTED", NARROW_MOST, "1 AFFECTED",
				  arena);
}

static struct impact_letters impact_letters_up(const struct impact *impact)
{
	if (impact->risk == RISK_OF_NO_FAILOVER)
		return (struct impact_letters){ .narrow = "UP, FAILOVER OFF",
						.wide = "NO OUTAGE SEEN, FAILOVER OFF" };
	if (impact->lacks_spare_node)
		return (struct impact_letters){ .narrow = "UP, NO REDUNDANCY",
						.wide = "SERVICES UP, NO SPARE NODE" };
	return (struct impact_letters){ .narrow = "ALL STILL UP" };
}

/* The headline of its problem does not name the application. */
static struct impact_letters impact_letters_unprotected(const char *label, struct arena *arena)
{
	return (struct impact_letters){
		.narrow = strlen(label) <= strlen("SAP HANA")
				  ? arena_printf(arena, "%s UP, NO SPARE", label)
				  : "UP, NO FAILOVER",
		.wide = arena_printf(arena, "%s UP, NO FAILOVER", label),
	};
}

struct impact_letters impact_letters_choose(const struct impact *impact, struct arena *arena)
{
	struct impact_letters letters = { .narrow = NULL };
	const char *who = impact_names(&impact->hit, arena);
	switch (impact->kind) {
	case IMPACT_UNKNOWN:
	case IMPACT_CLONE_UP: break;
	case IMPACT_PARTITIONED:
	case IMPACT_PARTITION_STOPPING:
	case IMPACT_PARTITION_STOPPED: return impact_letters_partition(impact, arena);
	case IMPACT_VIP_DOWN:
	case IMPACT_UNREACHABLE: return impact_letters_unreachable(impact, arena);
	case IMPACT_BACKEND_DOWN: return impact_letters_backends(impact, arena);
	case IMPACT_UNPROTECTED:
		return impact_letters_unprotected(impact->application->label, arena);
	case IMPACT_UNWATCHED:
	case IMPACT_ALL_UP: return impact_letters_up(impact);
	case IMPACT_AT_LEAST:
	case IMPACT_ONLY: letters.narrow = impact_letters_affected(impact, arena); break;
	case IMPACT_TAKEOVER:
	case IMPACT_MOVING: letters.narrow = "SHORT OUTAGE"; break;
	case IMPACT_FULL:
		letters.narrow = "CLIENTS WAIT/FAIL";
		letters.wide = impact_short(impact, arena);
		break;
	case IMPACT_LISTED:
	case IMPACT_DEPENDENTS:
		letters.narrow = "SERVICES FAIL";
		impact_letters_list(&letters, &impact->hit, " FAILING", arena);
		break;
	case IMPACT_REQUESTS_FAIL:
		letters.narrow = "SOME REQUESTS FAIL";
		letters.wide =
			impact->hit.count == 1
				? arena_printf(arena, "%s is losing some requests",
					       impact->hit.items[0])
				: arena_printf(arena, "%zu services are losing some requests",
					       impact->hit.count);
		break;
	case IMPACT_PRIMARY_UP:
		letters.narrow = "primary is up";
		if (impact->risk == RISK_OF_NO_FAILOVER)
			letters.wide = impact_short(impact, arena);
		break;
	case IMPACT_UNCHECKED:
		letters.narrow = impact_letters_fit(who, " MAY FAIL", NARROW_MOST,
						    "REQUESTS MAY FAIL", arena);
		letters.wide = arena_printf(arena, "%s REQUESTS MAY FAIL", who);
		break;
	}
	return letters;
}
