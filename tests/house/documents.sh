#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The documents name only files and functions that exist, and their links lead to files and headings.
set -u
. "$(dirname "$0")/../tap"
cd "$(dirname "$0")/../.."
scratch=$(mktemp -d)
clean_up() { rm -rf "$scratch"; }

find .ci .github plots scenarios sim tests topologies ./*.* -type f | sed 's|^|/|' > "$scratch/files"
LC_ALL=C grep -rIhoP '\w+(?=\()' sim | sort -u > "$scratch/functions"

# Prints the files that DOCUMENT names, except NAME.c and the like, and those that the reader writes ("```c shout.c").
named_in() {
    grep -oE '`[A-Za-z0-9_./*-]+\.(c|h|sh|ini|md|txt|gp)`' "$1" | tr -d '`' | grep -v NAME | sort -u |
        grep -vxFf <(sed -n 's/^```[a-z]* \(.\)/\1/p' "$1" README.md; echo)
}
prose_of() { awk '/^ *```/ { open = !open; next } !open' "$1"; }
links_in() { prose_of "$1" | grep -oE '\]\([^) ]+' | sed 's/^](//' | grep -v '^http'; }
anchors_in() {
    prose_of "$1" | sed -n 's/^#\+ //p' | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'
    prose_of "$1" | grep -oP '<a id="\K[^"]+'
}

declare -A anchors
has_anchor() {          # FILE ANCHOR
    [ -n "${anchors[$1]:-}" ] || anchors[$1]=$(anchors_in "$1")
    [[ $'\n'${anchors[$1]}$'\n' == *$'\n'"$2"$'\n'* ]]
}

# Prints the links of DOCUMENT that lead nowhere.
dead_links() {
    local link file directory
    directory=$(dirname "$1")
    for link in $(links_in "$1"); do
        file=$directory/${link%%#*}
        [[ $link != '#'* ]] || file=$1
        if [ ! -e "$file" ]; then echo "# $1: no file for the link $link"
        elif [[ $link == *'#'* ]]; then has_anchor "$file" "${link#*#}" || echo "# $1: no heading for $link"; fi
    done
}

for document in README.md .github/*.md $(find scenarios sim tests topologies -name '*.md'); do
    for name in $(set -f; named_in "$document"); do
        pattern=$(sed 's/\./\\./g; s/\*/[^\/]*/g' <<< "${name#./}")
        grep -q "/$pattern\$" "$scratch/files" || echo "# $document: no file $name"
    done > "$scratch/missing"
    for function in $(grep -oE '`[a-z_]+\(\)`' "$document" | tr -d '`()' | sort -u); do
        grep -qxF "$function" "$scratch/functions" || echo "# $document: no function $function"
    done >> "$scratch/missing"
    dead_links "$document" >> "$scratch/missing"
    cat "$scratch/missing"
    [ ! -s "$scratch/missing" ]
    outcome $? "$document: all files and functions exist"
done

corrections() {
    awk '/^###? / { within = /^### Corrected in / } within && !/^### /' .github/RELEASES.md
}
corrections | awk '/^####? / && !/^#+ Repeat (the runs|only the command)( of [0-9.]+)?$/ ||
                   /^\| / && !/^\| (`|if you use )/ { print "# " $0; found = 1 }
                   END { exit found }'
outcome $? "each correction says what to repeat, and begins with a key or a command"

for page in sim/docs/*.md sim/docs/details/*.md; do
    [ "$page" = sim/docs/README.md ] || grep -qE "^\| .*\]\(${page#sim/docs/}\)" sim/docs/README.md
    outcome $? "$page is in the index of the manual"
done

mapfile -t pages < <(find sim/docs -name '*.md' ! -path 'sim/docs/reference/*')
grep -nE 'defaults = [0-9]' README.md topologies/README.md "${pages[@]}" | sed 's/^/# /' | (! grep .)
outcome $? "no page has the key defaults"

awk 'function finish() { for (name in unused) { print "# " page ": " name; found = 1; delete unused[name] } }
     FNR == 1 { finish(); page = FILENAME }
     /^```/ { open = !open; if (open && $1 == "```ini") unused[$2]; next }
     open { for (name in unused) if (index($0, name)) delete unused[name] }
     END { finish(); exit found }' README.md topologies/README.md "${pages[@]}"
outcome $? "every scenario of the manual is used by a later command"

# Paths from the top of the source tree, also of directories and of files without a suffix.
grep -oHP '(?<![\w./-])(\.ci|\.github|scenarios|sim|tests|topologies)/[\w./*-]*[\w/*]' README.md .github/CONTRIBUTING.md \
    {scenarios,sim,tests,topologies}/README.md "${pages[@]}" | grep -v NAME | while IFS=: read -r document path; do
    compgen -G "${path%/}" > /dev/null || echo "# $document: no path $path"
done > "$scratch/missing"
cat "$scratch/missing"
[ ! -s "$scratch/missing" ]
outcome $? "the paths that the documents name exist"

# Comments and messages name pages as docs/NAME.md.
grep -rhoE --include='*.[ch]' --include='*.py' --include='*.ini' 'docs/[a-z/-]+\.md' sim scenarios | sort -u | while read -r page; do
    [ -e "sim/$page" ] || echo "# no page $page"
done > "$scratch/missing"
cat "$scratch/missing"
[ ! -s "$scratch/missing" ]
outcome $? "the pages that the source names exist"

find sim -mindepth 1 -type d ! -name __pycache__ ! -path 'sim/docs/*' | while read -r directory; do
    grep -qE "[\`/]${directory##*/}/" sim/README.md || echo "# sim/README.md does not name $directory/"
done > "$scratch/missing"
cat "$scratch/missing"
[ ! -s "$scratch/missing" ]
outcome $? "the map of the source names every directory"

! grep -h '^| `' .github/RELEASES.md | sort | uniq -d | sed 's/^/# twice: /' | grep .
outcome $? "no correction is listed twice"

.ci/install "${BANYAN:-./banyan}" "$scratch" /usr
find "$scratch/usr/share/banyan" -name '*.md' | while read -r document; do dead_links "$document"; done > "$scratch/missing"
cat "$scratch/missing"
[ ! -s "$scratch/missing" ] && diff -r sim/docs "$scratch/usr/share/banyan/sim/docs"
outcome $? "the manual is installed, and its links work there"
echo "1..$n"
