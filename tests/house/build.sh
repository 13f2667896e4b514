#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# make builds what is missing or stale, and nothing else.  The real makefiles build a program of a few lines, in a path
# with a space.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/functions
. "$tree/tests/cli/functions"
compiler=${CC:-cc}
unset MAKEFLAGS MAKELEVEL CC CFLAGS LDFLAGS BUILD PROGRAM PYTHON WHICH

mkdir -p 'my tree'/{sim/{python,docs/reference,registry,figure},tests/core,plots}
cd 'my tree' || exit 1
cp -r "$tree"/{Makefile,.ci} .
cp "$tree"/sim/python/*.mk sim/python
cp "$tree/sim/registry/symbols.txt" sim/registry
echo words > sim/docs/glossary.md
echo '#include <stddef.h>' > tests/precompiled.h
echo 'int main(void) { return 0; }' | tee sim/main.c > tests/core/test_nothing.c
printf '#include <stddef.h>\ntypedef struct { const char *name, *text; } PlotScript, PythonSource;\n' |
    tee sim/figure/plot_gnuplot.h > sim/python/bridge.h

build() { make CC="$compiler" MPI= SOUP= "$@"; }
program() { build PYTHON= banyan "$@"; }
does_nothing() { "$@" > log && ! grep -E '^(  CC|  LINK|rm) ' log; }

shows 0 'LINK' "the program is built" program
does_nothing program
outcome $? "a second make does nothing"
shows 0 '' "make reference finds the program" program reference

shows 0 "^true -j$(nproc) " "all cores are used, also if a variable contains -j" build -n all MAKE=true PREFIX=/opt/batch-jobs
shows 0 '^true +banyan' "unless make has the option -j" build -n -j3 all MAKE=true

echo '__attribute__((used)) const char spare[] = "an old source";' > sim/spare.c
echo 'an old script' > plots/spare.gp
touch -d 2001-01-01 sim/spare.c plots/spare.gp
program > log && grep -q 'an old source' banyan && grep -q 'an old script' build/release/plots.o
outcome $? "added files are built, also if they are older than the program"
rm sim/spare.c
program > log && ! grep -q 'an old source' banyan
outcome $? "a removed source leaves the program"
rm plots/spare.gp
program > log && ! grep -q 'an old script' build/release/plots.o
outcome $? "and so does a removed script"

program LDFLAGS="-Wl,-rpath,'/my (own) libraries'" > log && grep -q 'my (own) libraries' banyan && ! grep -q ' CC ' log
outcome $? "new LDFLAGS link again, and compile nothing"

if pkg-config --exists python3-embed; then
    build banyan > log && [ -f build/release/python-bridge.so ]
    outcome $? "the bridge is built after Python was installed"
    does_nothing build banyan
    outcome $? "and only once"
else
    outcome 0 "# SKIP the development files of Python are not installed"
fi

if pkg-config --exists libsoup-3.0; then
    mkdir -p sim/web/live
    printf '#ifdef HAVE_SOUP\n__attribute__((used)) const char live[] = "a live page";\n#endif\n' > sim/web/live/live_server.c
    build objects > log && program SOUP=libsoup-3.0 > log && grep -q 'a live page' banyan && [ "$(grep -c ' CC ' log)" = 1 ]
    outcome $? "after libsoup was installed, only the live server is compiled again"
else
    outcome 0 "# SKIP libsoup is not installed"
fi

build PYTHON= CFLAGS=-O0 BUILD=plain plain/tests/core/test_nothing > log && [ -f plain/tests/core/test_nothing.o ]
outcome $? "the objects of tests are kept"

# A compiler that keeps its name, but reports another version later.
# shellcheck disable=SC2016  # the script expands it
printf '#!/bin/sh\n[ "$1" != --version ] || exec cat version\nexec %s "$@"\n' "$compiler" > cc
chmod +x cc
$compiler --version > version
program CC=./cc > log
sed -i '1s/$/ (the next version)/' version
shows 0 'CC +sim$' "a new compiler builds everything again" program CC=./cc

sed 's/^Version: .*/Version: 99/' "$(pkg-config --variable=pcfiledir gsl)/gsl.pc" > gsl.pc
PKG_CONFIG_PATH=.:${PKG_CONFIG_PATH:-} shows 0 'CC +sim$' "and so does a new library" program CC=./cc

if command -v clang > /dev/null; then
    printf '#!/bin/sh\nexec clang "$@"\n' > cc
    shows 0 'LINK' "a cc that is clang gets the options of clang" program CC=./cc WERROR=-Werror
else
    outcome 0 "# SKIP clang is not installed"
fi
echo "1..${n:?}"
