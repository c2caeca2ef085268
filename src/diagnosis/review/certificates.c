/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Certificates that expire soon, or differ between two balancers. */

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/list.h"

/* Renewals come earlier than this before the end, or than the last quarter of a short life. */
#define SOON_MS (21 * CLOCK_DAY_MS)

/* "2027-03-12" */
static const char *certificates_day(struct review *review, int64_t at_ms)
{
	return review_text(review, "%.10s", CLOCK_RFC3339(at_ms));
}

static void certificates_check_end(struct review *review, const struct machine *machine,
				   const struct machine_certificate *certificate)
{
	int64_t left_ms = certificate->until_ms - review->now_ms;
	int64_t life_ms = certificate->until_ms - certificate->from_ms;
	int64_t soon_ms =
		certificate->from_ms == CLOCK_UNKNOWN ? SOON_MS : MIN(life_ms / 4, SOON_MS);
	if (left_ms >= soon_ms)
		return;
	const char *file = certificate->file;
	const char *ends = left_ms < 0 ? "has expired" : "expires today";
	if (left_ms >= CLOCK_DAY_MS)
		ends = review_text(review, "expires in %lld day%s",
				   (long long)(left_ms / CLOCK_DAY_MS),
				   left_ms < 2 * CLOCK_DAY_MS ? "" : "s");
	struct finding *finding = review_add(review, file, "certificate %s %s", file, ends);
	finding->severity = left_ms < soon_ms / 3 ? SEVERITY_CRITICAL : SEVERITY_WARNING;
	finding->evidence = review_text(
		review, "%s on %s: valid until %s%s", text_or(certificate->user, "HAProxy"),
		review_machine_name(machine), certificates_day(review, certificate->until_ms),
		arena_prefixed(review->arena, ", for ", certificate->subject));
	finding->remedy =
		certificate->user == NULL
			? "renew it on all load balancers, then reload HAProxy"
			: review_text(review, "renew the %s certificate", certificate->user);
}

void check_certificate_ends(struct review *review)
{
	size_t count;
	struct map reported = { 0 };
	const struct machine **machines = review_machines(review, MACHINE_CERTIFICATES, &count);
	for (size_t i = 0; review->now_ms != CLOCK_UNKNOWN && i < count; i++) {
		for (size_t c = 0; c < machines[i]->certificate_count; c++) {
			const struct machine_certificate *one = &machines[i]->certificates[c];
			/* All machines may have the same certificate. */
			const char *key = one->fingerprint != NULL
						  ? one->fingerprint
						  : review_text(review, "%s %lld", one->file,
								(long long)one->until_ms);
			if (one->until_ms != CLOCK_UNKNOWN && map_add(&reported, key, c))
				certificates_check_end(review, machines[i], one);
		}
	}
	map_done(&reported);
}

/* Whether HAProxy has two different certificates for one subject. A node may have a certificate for its own name. */
static bool certificates_differ(const struct machine_certificate *a,
				const struct machine_certificate *b)
{
	return a->user == NULL && b->user == NULL && a->fingerprint != NULL &&
	       b->fingerprint != NULL && same_text(a->subject, b->subject) &&
	       strcmp(a->fingerprint, b->fingerprint) != 0;
}

void check_certificates_differ(struct review *review)
{
	size_t count;
	struct map files = { 0 };
	const struct machine **machines = review_machines(review, MACHINE_CERTIFICATES, &count);
	for (size_t c = 0; count > 1 && c < machines[0]->certificate_count; c++)
		map_add(&files, machines[0]->certificates[c].file, c);
	for (size_t i = 1; i < count; i++) {
		for (size_t c = 0; c < machines[i]->certificate_count; c++) {
			const struct machine_certificate *one = &machines[i]->certificates[c];
			size_t at = map_get(&files, one->file);
			const struct machine_certificate *first =
				at == MAP_NONE ? NULL : &machines[0]->certificates[at];
			if (first == NULL || !certificates_differ(first, one))
				continue;
			struct finding *finding =
				review_add(review, one->file,
					   "%s and %s have different versions of certificate %s",
					   review_machine_name(machines[0]),
					   review_machine_name(machines[i]), one->file);
			finding->evidence = review_text(
				review, "haproxy: one is valid until %s, the other until %s",
				certificates_day(review, first->until_ms),
				certificates_day(review, one->until_ms));
			finding->remedy =
				"copy the correct file to all load balancers, then reload HAProxy";
		}
	}
	map_done(&files);
}
