# A value per row: means or paired differences with their 95 % confidence intervals, or medians with the middle half
# and the middle 90 % of a distribution.  A hollow mark is a difference that is not significant.
#
# usage: gnuplot -c rows.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  a header, then a block per row, two blank lines between: row, y (counted from below), value, low, high, inner
#        low, inner high
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1
here = ARG0[1:strlen(ARG0)-strlen("rows.gp")]
load here."style.gp"
load here."frame.gp"
eval place(1)
set grid noytics xtics back linetype 1 linecolor rgb rule linewidth 0.6
set clip two
end(n) = lifted(strcol(n) eq "NaN" ? column(3) : column(n))    # an unknown end of an interval lies on the mark
plot NaN, \
     for [b = 1:blocks] data index b using (end(4) < end(5) ? end(3) : NaN):2:(end(4)):(end(5)) with xerrorbars \
         linecolor rgb tint[look_of[b]] linewidth 1.5 pointtype 0, \
     for [b = 1:blocks] data index b using (end(6)):2:(end(7) - end(6)):(0) with vectors nohead \
         linecolor rgb tint[look_of[b]] linewidth 5, \
     for [b = 1:blocks] data index b using (end(3)):2 with points pointtype (hollow_[b] ? 7 : dot[look_of[b]]) \
         pointsize 1.15*dot_size[look_of[b]] linecolor rgb tint[look_of[b]], \
     for [b = 1:blocks] data index b using (hollow_[b] ? column(3) : NaN):2 with points pointtype 7 \
         pointsize 0.7*dot_size[look_of[b]] linecolor rgb "#ffffff"
