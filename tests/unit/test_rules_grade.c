/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The limits on severities hold for every rule and every fact. */

#include "base/attr.h"
#include "diagnosis/rules/grade.h"
#include "diagnosis/rules/problems.h"
#include "support/test.h"

static struct problem new_problem(enum problem_code code)
{
	struct problem p = { .kind = problem_rule_of(code)->kind, .cause = PROBLEM_NO_CAUSE };
	grade_begin(&p, problem_rule_of(code));
	return p;
}

static void test_the_basis_limits_every_problem(UNUSED void **state)
{
	for (enum problem_code code = PROBLEM_NONE + 1; code < PROBLEM_CODE_COUNT; code++) {
		for (unsigned fact = 1; fact <= GRADE_UNCHECKED; fact <<= 1) {
			struct problem inferred = new_problem(code);
			grade_set_basis(&inferred, BASIS_INFERRED);
			grade_note(&inferred, fact);
			assert_true(inferred.severity < SEVERITY_CRITICAL);
			grade_raise_for_outage(&inferred, 0);
			assert_int_equal(inferred.severity, SEVERITY_WARNING);

			struct problem unread = new_problem(code);
			grade_set_basis(&unread, BASIS_UNKNOWN);
			grade_note(&unread, fact);
			assert_true(unread.severity >= SEVERITY_UNKNOWN);
		}
	}
}

static void test_the_order_of_facts_does_not_matter(UNUSED void **state)
{
	for (unsigned a = 1; a <= GRADE_UNCHECKED; a <<= 1) {
		for (unsigned b = 1; b < a; b <<= 1) {
			struct problem one = new_problem(PROBLEM_RESOURCE_BLOCKED);
			struct problem other = one;
			grade_note(&one, a);
			grade_note(&one, b);
			grade_note(&other, b);
			grade_note(&other, a);
			assert_int_equal(one.severity, other.severity);
		}
	}
}

static void test_planned_work_is_critical_only_with_a_loss(UNUSED void **state)
{
	const struct problem risk = new_problem(PROBLEM_DATA_UNPROTECTED);
	const struct problem loss = new_problem(PROBLEM_RESOURCE_BLOCKED);
	struct problem stopped = new_problem(PROBLEM_NODE_OFFLINE);
	grade_note(&stopped, GRADE_PLANNED);
	grade_raise_for_effect(&stopped, 0, &risk);
	assert_int_equal(stopped.severity, SEVERITY_WARNING);
	grade_raise_for_effect(&stopped, 0, &loss);
	assert_int_equal(stopped.severity, SEVERITY_CRITICAL);
}

static void test_an_outage_raises_its_whole_chain(UNUSED void **state)
{
	struct problem all[] = { new_problem(PROBLEM_NODE_STANDBY),
				 new_problem(PROBLEM_PROCESS_SUSPENDED) };
	all[1].cause = 0;
	assert_int_equal(all[1].severity, SEVERITY_WARNING);
	grade_raise_for_outage(all, 1);
	assert_int_equal(all[0].severity, SEVERITY_CRITICAL);
	assert_int_equal(all[1].severity, SEVERITY_CRITICAL);
}

static void test_an_outage_takes_an_observed_fault(UNUSED void **state)
{
	static const struct {
		enum hop_fault fault;
		bool suspected;
		enum severity severity;
	} rows[] = {
		{ FAULT_DOWN, false, SEVERITY_CRITICAL },
		{ FAULT_DOWN, true, SEVERITY_WARNING },
		{ FAULT_SOME_ERRORS, false, SEVERITY_WARNING },
	};
	struct path *path = path_new(NULL);
	const uint32_t hop = path_add(path, HOP_BACKEND, "web", 0, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		path_hop(path, hop)->fault = rows[i].fault;
		path_hop(path, hop)->suspected = rows[i].suspected;
		struct problem p = new_problem(PROBLEM_BACKEND_DOWN);
		grade_by_hop(&p, path, hop);
		assert_int_equal(p.severity, rows[i].severity);
		grade_note(&p, GRADE_SERVED);
		grade_by_hop(&p, path, hop);
		assert_int_equal(p.severity, SEVERITY_WARNING);
	}
	path_free(path);
}

static void test_no_outage_is_critical_without_the_path(UNUSED void **state)
{
	struct path *path = path_new(NULL);
	const uint32_t hop = path_add(path, HOP_SERVICE, "web", 0, 0);
	for (enum problem_code code = PROBLEM_NONE + 1; code < PROBLEM_CODE_COUNT; code++) {
		struct problem p = new_problem(code);
		if (p.kind != PROBLEM_LOSS || problem_rule_of(code)->is_hazard)
			continue;
		grade_by_hop(&p, path, hop);
		assert_true(p.severity < SEVERITY_CRITICAL);
	}
	struct problem lost = new_problem(PROBLEM_ANSWERS_MISSING);
	path_hop(path, hop)->losing = SEVERITY_CRITICAL;
	grade_by_hop(&lost, path, hop);
	assert_int_equal(lost.severity, SEVERITY_CRITICAL);
	path_free(path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_the_basis_limits_every_problem),
		cmocka_unit_test(test_the_order_of_facts_does_not_matter),
		cmocka_unit_test(test_planned_work_is_critical_only_with_a_loss),
		cmocka_unit_test(test_an_outage_raises_its_whole_chain),
		cmocka_unit_test(test_an_outage_takes_an_observed_fault),
		cmocka_unit_test(test_no_outage_is_critical_without_the_path),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
