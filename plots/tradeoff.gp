# One metric against another, as cost against benefit: a mark per setting, joined in the order of the sweep.
#
# usage: gnuplot -c tradeoff.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  see curves.gp
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("tradeoff.gp")]
filled_marks = 1                               # in front.gp, which this figure can replace, hollow marks have a meaning
load here."style.gp"
load here."frame.gp"
load here."curves.gp"
