# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
# Read after the build's Makefile. The wrapped objects come before libholter.a, so the linker takes them instead of its own.

wrapped = $(patsubst %.c,%.o,$(wildcard mutation/*.c))
-include $(wrapped:.o=.d)

mutation/%.o: mutation/%.c
	$(COMPILE) -O0 -w -MMD -MP -DMUTANT_SWITCHES='"$(abs_builddir)/mutation/switches"' -c -o $@ $<

mutation/holter: $(wrapped) holter
	$(LINK) $(holter_OBJECTS) $(wrapped) $(holter_LDADD) $(LIBS)

mutation/together: $(wrapped) tests/support/together
	$(LINK) -rdynamic $(tests_support_together_OBJECTS) $(wrapped) $(tests_support_together_LDADD) $(LIBS)

# For tests/mutation/stories.
broken/file.o: broken/file.c
	$(COMPILE) -O0 -w -c -o $@ $<

broken/holter-stories: broken/file.o holter-stories
	$(holter_stories_LINK) $(holter_stories_OBJECTS) broken/file.o $(holter_stories_LDADD) $(LIBS)

broken/holter-judge: broken/file.o holter-judge
	$(holter_judge_LINK) $(holter_judge_OBJECTS) broken/file.o $(holter_judge_LDADD) $(LIBS)
