# SPDX-License-Identifier: GPL-3.0-or-later
# For wheels: the simulator as a library that launcher.py loads, and bridges that use the Python that is running.
LIBRARY := $(BUILD)/libbanyan.so

# HOSTS has a word TAG=DIRECTORY for each Python, such as cpython-311=/usr/include/python3.11.
host_tag       = $(firstword $(subst =, ,$1))
host_headers   = $(patsubst $1=%,%,$(filter $1=%,$(HOSTS)))

.PHONY: library library-files
library:
	@$(MAKE) $(ALL_CORES) library-files

library-files: $(LIBRARY) $(foreach host,$(HOSTS),$(BUILD)/python-bridge.$(call host_tag,$(host)).so)

$(BUILD)/library.symbols: $(BUILD)/plugin.symbols
	@sed '1s/.*/{ global: main; banyan_hosted;/; $$s/.*/local: *; };/' $< > $@

$(LIBRARY): $(OBJ) $(BUILD)/library.symbols $(BUILD)/linked
	$(if $(V),,@echo "  LINK  $@")
	$(Q)$(LINK_COMMAND) $(LIBRARY_LDFLAGS) -shared -s -o $@ $(OBJ) \
	    -Wl,-soname,$(@F),--version-script=$(BUILD)/library.symbols,-Bsymbolic,--gc-sections,--as-needed $(LDLIBS)

$(BUILD)/python-bridge.%.so: $(sort $(wildcard sim/python/*.[ch])) $(BUILD)/python-sources.c $(LIBRARY)
	$(if $(V),,@echo "  CC    $@")
	$(Q)$(LINK_COMMAND) $(FLAGS) -isystem $(call host_headers,$*) -fvisibility=hidden \
	    -shared -s -o $@ $(filter-out %.h,$^) -Wl,--as-needed $(shell $(PKG_CONFIG) --libs glib-2.0) -lm -ldl
