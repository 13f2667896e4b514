# The distribution of a quantity, in steps.  For latencies the nodes that were never reached count as well, so a
# curve ends at the share of the nodes reached.
#
# usage: gnuplot -c spread.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  see curves.gp
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("spread.gp")]
load here."style.gp"
load here."frame.gp"
load here."curves.gp"
