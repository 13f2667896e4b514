# A metric against a swept key: curves with their 95 % confidence bands.
#
# usage: gnuplot -c sweep.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  see curves.gp
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("sweep.gp")]
load here."style.gp"
load here."frame.gp"
load here."curves.gp"
