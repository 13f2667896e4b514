#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# .ci/deps does nothing where all is there, and installs or says what is missing elsewhere.
set -u
. "$(dirname "$0")/../tap"
cd "$(dirname "$0")/../.."
unset CC SOURCE_DATE_EPOCH      # the default compiler, whatever runs this
scratch=$(mktemp -d)
clean_up() { rm -rf "$scratch"; }

# Stand-ins for programs that must not be called, or only be seen being called.
stand_in() { printf '#!/bin/sh\necho "%s $*" >> %s/calls\n%s\n' "$1" "$scratch" "$2" > "$scratch/$1"; chmod +x "$scratch/$1"; }
stand_in apt-get ''
stand_in sudo 'exec "$@"'
: > "$scratch/calls"

output=$(PATH=$scratch:$PATH .ci/deps glib-2.0 2>&1)
outcome $? "with everything there it succeeds"
[ -z "$output$(cat "$scratch/calls")" ]
outcome $? "and says and calls nothing"

output=$(PATH=$scratch:$PATH .ci/deps no-such-library 2>&1)
[ $? = 1 ]
outcome $? "what stays missing is a failure"
grep -q '^apt-get install .*libigraph-dev' "$scratch/calls"
outcome $? "after apt-get was asked for the packages"
grep -q 'still missing after the installation: no-such-library' <<<"$output"
outcome $? "and it is named"

: > "$scratch/calls"
TOOLS=no-such-tool:its-package PATH=$scratch:$PATH .ci/deps glib-2.0 > /dev/null 2>&1
grep -q '^apt-get install .* its-package' "$scratch/calls"
outcome $? "the package of a further tool is installed"
MAKEFLAGS= make -n deb | grep -q 'TOOLS="[^"]*dh:debhelper'
outcome $? "make deb asks for debhelper"
MAKEFLAGS= make -n test ONLY_BUILD=1 MAKE=true | grep -q 'TOOLS="sqlite3 prove:perl"'
outcome $? "make test asks for sqlite3 and prove"

# This apt-get provides a tool.  It finishes libsoup only while the other command runs.
stand_in apt-get "cd $scratch"'
case $* in
*libsoup*) timeout 60 cat meeting && touch soup ;;
install*) ln -s /bin/true new-tool ;;
esac'
mkfifo "$scratch/meeting"
TOOLS=new-tool MEANWHILE="new-tool && timeout 60 cp /dev/null $scratch/meeting" PATH=$scratch:$PATH .ci/deps glib-2.0 > /dev/null &&
    [ -e "$scratch/soup" ]
outcome $? "a command can run after the other packages, while libsoup is installed"
rm -f "$scratch"/{new-tool,meeting}
TOOLS=new-tool MEANWHILE=true PATH=$scratch:$PATH .ci/deps glib-2.0 2>&1 | grep -q 'libsoup.*banyan live'
outcome $? "if only libsoup fails, the consequence is named"
MAKEFLAGS= make -n demo MAKE=true | grep -q 'MEANWHILE="true -j[0-9]* SOUP= objects"'
outcome $? "make demo compiles meanwhile"

stand_in apt-get 'echo chatter of apt'
! PATH=$scratch:$PATH .ci/deps no-such-library 2>&1 | grep -q chatter
outcome $? "the output of apt is hidden"
stand_in apt-get 'echo chatter of apt; exit 1'
PATH=$scratch:$PATH .ci/deps no-such-library 2>&1 | grep -q chatter
outcome $? "unless it fails"
stand_in apt-get ''

: > "$scratch/calls"
output=$(SOURCE_DATE_EPOCH=1 PATH=$scratch:$PATH .ci/deps no-such-library 2>&1)
[ $? = 1 ] && [ ! -s "$scratch/calls" ] && grep -q 'missing: no-such-library' <<<"$output"
outcome $? "while a package is built it installs nothing, and names what is missing"

# A user who is neither root nor in the group of sudo.
mkdir "$scratch/user"
for tool in sh cat tr; do ln -s "$(command -v $tool)" "$scratch/user/"; done
printf '#!/bin/sh\necho 1000\n' > "$scratch/user/id"; cp "$scratch/apt-get" "$scratch/user/"
chmod +x "$scratch/user/id"
output=$(PATH=$scratch/user .ci/deps glib-2.0 2>&1)
grep -q 'apt-get update && apt-get install -y .*libigraph-dev .*gnuplot' <<<"$output"
outcome $? "an ordinary user gets the complete command for an administrator"

# A system without apt-get, where only what deps itself needs is found.
mkdir "$scratch/bare"
for tool in sh cat id env; do ln -s "$(command -v $tool)" "$scratch/bare/"; done
output=$(PATH=$scratch/bare .ci/deps glib-2.0 2>&1)
[ $? = 1 ]
outcome $? "without apt-get it fails"
grep -q 'missing: cc pkg-config gnuplot glib-2.0 >= 2.68' <<<"$output"
outcome $? "naming each thing that is missing"
grep -q 'Please install' <<<"$output" && grep -q 'dnf install' <<<"$output" && grep -q 'pacman -S' <<<"$output"
outcome $? "and what to install"

# The same user with a conda, in a copy of the source.  Its stand-in makes an environment of programs that succeed.
mkdir "$scratch/copy"
cp -r .ci Makefile "$scratch/copy"
mkdir "$scratch/copy/sim"; cp -r sim/python "$scratch/copy/sim"
for tool in grep sed rm realpath mkdir ln make; do ln -s "$(command -v $tool)" "$scratch/user/"; done
stand_in conda 'mkdir -p "$5/bin" "$5/conda-meta"
for tool in gcc pkg-config perl prove gnuplot sqlite3; do ln -s /bin/true "$5/bin/$tool"; done'
stand_in sudo 'exit 1'
cp "$scratch/sudo" "$scratch/user/"
as_user() { (cd "$scratch/copy" && env -i PATH="$scratch/user" "$@" 2>&1); }
as_user make deps | grep -q 'Or install conda, mamba or micromamba'
outcome $? "without a conda, the user is told that one would help"
: > "$scratch/calls"
as_user CONDA_EXE="$scratch/conda" make deps > /dev/null
outcome $? "with a conda, make deps succeeds"
grep -q "^conda create .*--prefix $scratch/copy/.conda-env .* igraph>=0.10 .* yaml" "$scratch/calls"
outcome $? "the environment has the packages of the checked-in file"
! grep -v '^sudo -n true' "$scratch/calls" | grep -qE '^(sudo|apt-get)'
outcome $? "sudo has not asked for a password"
as_user make -n build/release/flags | grep -q "$scratch/copy/.conda-env/bin/gcc"
outcome $? "from then on make uses its compiler"
: > "$scratch/calls"
[ -z "$(as_user CONDA_EXE="$scratch/conda" make deps)$(cat "$scratch/calls")" ]
outcome $? "and nothing is installed again"
rm -r "$scratch/copy/.conda-env"

# The pkg-config of conda-forge is a script.  It searches below PREFIX, else in the active environment, else in its own.
own=$scratch/copy/.conda-env
mkdir -p "$scratch/forge/bin"
for tool in gcc pkg-config.bin gnuplot; do ln -s /bin/true "$scratch/forge/bin/$tool"; done
printf '#!/bin/sh\n[ "${PREFIX:-${CONDA_PREFIX:-%s}}" = "%s" ]\n' "$own" "$own" > "$scratch/forge/bin/pkg-config"
chmod +x "$scratch/forge/bin/pkg-config"
for tool in cp cmp; do ln -s "$(command -v $tool)" "$scratch/user/"; done
stand_in conda "cp -a $scratch/forge $own"
as_user CONDA_EXE="$scratch/conda" CONDA_PREFIX=/base make deps > /dev/null
outcome $? "make deps succeeds while another environment is active"
as_user make build/release/flags PREFIX=/local && as_user PREFIX=/local make build/release/flags
outcome $? "PREFIX does not hide the libraries"
as_user CONDA_PREFIX=/base CFLAGS=-Os CPPFLAGS='-isystem /base/include' LDFLAGS=-L/base/lib make build/release/{flags,linked} &&
    ! grep -q /base "$scratch"/copy/build/release/{flags,linked} && grep -q -e -Os "$scratch/copy/build/release/flags"
outcome $? "the flags of the other environment are left out, and the user's own stay"
rm -r "$own"
as_user PATH="$scratch/forge/bin:$scratch/user" CONDA_PREFIX="$own" make build/release/flags PREFIX=/local
outcome $? "PREFIX does not hide the libraries of an environment that the user has made and activated"

: > "$scratch/calls"
mv "$scratch/copy" "$scratch/my copy"
env -i PATH="$scratch/user" CONDA_EXE="$scratch/conda" make -C "$scratch/my copy" deps 2>&1 | grep -q 'a path without spaces' &&
    ! grep -q '^conda create' "$scratch/calls"
outcome $? "in a path with spaces it says that conda cannot help, and downloads nothing"
echo "1..$n"
