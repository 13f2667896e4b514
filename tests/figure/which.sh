#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Which gnuplot draws: that in PATH, or the one that was installed with GLib.  A wheel prefers its own.
set -u
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/../cli/functions"
mkdir -p own/bin own/lib system none
ln -s "$(ldd "$BANYAN" | awk '/libglib-2.0/ { print $3 }')" own/lib
if ! LD_LIBRARY_PATH=$scratch/own/lib ldd "$BANYAN" | grep -q own/lib; then
    echo "1..0 # SKIP the program names the directory of its GLib"
    exit 0
fi

# Stand-ins that write their name into the image, before the end mark of its format.  The small one knows no GIF, and
# tells its fonts in a PDF.
cat > own/bin/gnuplot <<'END'
#!/bin/sh
case $5 in *.svg) printf 'own\n</svg>' > "$5" ;; *.pdf) printf '%s\n%%%%EOF' "$FONTCONFIG_FILE" > "$5" ;;
 *) echo 'unknown or ambiguous terminal type' >&2; exit 1 ;; esac
END
cat > system/gnuplot <<'END'
#!/bin/sh
printf 'system\n</svg>;' > "$5"
END
chmod +x own/bin/gnuplot system/gnuplot
two_variants 'replications = 2' > two.ini
"$BANYAN" run two.ini -o results --format none

# plot PATH FORMAT
plot() { env PATH="$scratch/$1" LD_LIBRARY_PATH="$scratch/own/lib" "$BANYAN" plot results --format "${@:2}"; }
drawer() { cat "$(plot "$@" | head -n 1)"; }
shows 0 '^system$' "the gnuplot in PATH draws" drawer system svg
shows 0 '^own$' "without one, that beside GLib" drawer none svg
mkdir own/fonts && touch own/bin/libbanyan.so own/fonts/fonts.conf
shows 0 '^own$' "a wheel draws SVG with its own" drawer system svg
shows 0 '/own/.*/fonts/fonts.conf$' "and PDF, with its font" drawer system pdf
shows 0 '^system$' "but GIF with that in PATH" drawer system gif --animate
shows 1 'the format png needs a complete gnuplot.*apt install gnuplot' "a gnuplot without a format says what to install" plot none png
[ "$(wc -l <<< "${output:?}")" = 1 ]
outcome $? "once for all figures"
echo "1..$n"
