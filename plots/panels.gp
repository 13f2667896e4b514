# Histograms, or curves that would cover each other: a small panel for each, the other curves in grey behind it.
#
# usage: gnuplot -c panels.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  see curves.gp
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("panels.gp")]
load here."style.gp"
load here."frame.gp"
others = number("steps", 1) != 1
load here."curves.gp"
