# SPDX-License-Identifier: GPL-3.0-or-later
# Which tests run.  The result is CHOSEN, a list of source files.
#
# A tier is a file in tests/tiers/ that lists tests.  To add one, write such a file: `make test-all WHICH=NAME` then
# runs it.  To keep its tests out of `make test`, also add its name to NOT_QUICK.
NOT_QUICK := slow real-time

# All tests, found by their names.
test_patterns := test_*.c test_*.py *.sh
TEST_SOURCES  := $(sort $(wildcard $(foreach name,$(test_patterns),tests/*/$(name) tests/*/*/$(name) tests/*/*/*/$(name))))

# $(call tier,NAME) gives the tests of a tier.  Its file has one pattern per line, and comments.
tier = $(wildcard $(addprefix tests/,$(shell grep -s '^[a-z]' tests/tiers/$1)))

SLOW          := $(call tier,slow)
LEFT_BY_QUICK := $(foreach name,$(NOT_QUICK),$(call tier,$(name)))
REAL_TIME     := $(call tier,real-time)

# `make asan STATISTICS=` includes the long statistics.
STATISTICS := $(call tier,statistics)

# ---- The tests that suit this variant of the build ----

suitable.asan     = $(filter-out $(REAL_TIME) $(STATISTICS),$(filter %.c,$(TEST_SOURCES))) $(call tier,sanitized-scripts)
suitable.coverage = $(filter-out $(REAL_TIME) $(STATISTICS),$(TEST_SOURCES))
suitable.validate = $(TEST_SOURCES)
SUITABLE         := $(or $(suitable.$(VARIANT)),$(filter-out $(REAL_TIME),$(TEST_SOURCES)))

# ---- WHICH chooses among them: all, quick, medium, rest, or a tier ----

WHICH := $(if $(filter mutants,$(MAKECMDGOALS)),quick,all)

# `make asan` runs a test in full unless its source asks whether the sanitizers are on.  The rest of the slow tests is
# what `.ci/run --all` still has to run after that.
sanitized_in_full = $(shell grep -LE 'SANITIZE|san_init|lighter.[A-Za-z0-9]' $(suitable.asan))

ifeq ($(WHICH),all)
CHOSEN   := $(SUITABLE)
else ifeq ($(WHICH),quick)
CHOSEN   := $(filter-out $(LEFT_BY_QUICK),$(SUITABLE))
LEFT_OUT := $(words $(filter-out $(CHOSEN),$(SUITABLE)))
else ifeq ($(WHICH),medium)
CHOSEN   := $(filter-out $(call tier,long),$(SLOW))
else ifeq ($(WHICH),rest)
CHOSEN   := $(filter-out $(sanitized_in_full) $(REAL_TIME),$(LEFT_BY_QUICK))
else ifneq ($(wildcard tests/tiers/$(WHICH)),)
CHOSEN   := $(call tier,$(WHICH))
else
$(error WHICH=$(WHICH): there is no such tier; use all, quick, medium, or one of: $(notdir $(wildcard tests/tiers/*)))
endif

# ---- T overrides both, with regular expressions for the names of the files: T="metric/ test_tree" ----

matching = $(or $(shell printf '%s\n' $(TEST_SOURCES) | grep -E -e '$1'), \
                $(error no test matches '$1'; give a part of its file name, such as T=world/test_golden))

# A variable T of the environment has nothing to do with us.
ifeq ($(origin T),command line)
MATCHED := $(sort $(foreach pattern,$(value T),$(call matching,$(pattern))))
endif

ifneq ($(MATCHED),)
CHOSEN   := $(MATCHED)
LEFT_OUT :=
endif
