# Draws single characters into glyph-1.png, glyph-2.png, …, to find out which of them the fonts have.
#
# usage: gnuplot -c glyphs.gp 'CHARACTER CHARACTER …'
set encoding utf8
set terminal pngcairo size 60, 40 font "Arial,18" noenhanced
unset tics; unset key; unset border
set margins 0, 0, 0, 0
do for [i = 1:words(ARG1)] {
    set output "glyph-".i.".png"
    set label 1 "x".word(ARG1, i) at screen 0.1, 0.5
    plot [0:1][0:1] 2
}
