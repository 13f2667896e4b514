# A value per row: means or paired differences with their 95 % confidence intervals, bars, or boxes.  A hollow mark is a
# mean that leaves out cases, or a difference that shows no winner.
#
# usage: gnuplot -c rows.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  a header, then a block per row, two blank lines between: row, y (counted from below), value, low, high, inner
#        low, inner high, the value in words; then the parts of a bar, or the share itself if the axis shows the share missed
# labels: for each panel, form: 0 marks, 1 bars, 2 boxes; stack: the number of parts of a bar; shade: their colours
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("rows.gp")]
filled_marks = 1                               # hollow marks have a meaning here
load here."style.gp"
load here."frame.gp"
set grid noytics xtics back linetype 1 linecolor rgb rule linewidth 0.6
set clip two
end(n) = lifted(strcol(n) eq "NaN" ? column(3) : column(n))    # an unknown end of an interval lies on the mark
shown(v) = v < left ? left : v > right ? right : v
edge(k) = shown(sum [j_ = 1:k] column(8 + j_))
each = ", for [b = first_[p]:last_[p]] data index b using "; own = " linecolor rgb tint[look_of[b]]"
interval = each."(shown(end(4))):2:(shown(end(5)) - shown(end(4))):(0) with vectors nohead"
marks = interval.own." linewidth 1.2".\
    each."(end(3)):2 with points pointtype (hollow_[b] ? 7 : dot[look_of[b]]) pointsize 1.15*dot_size[look_of[b]]".own.\
    each."(hollow_[b] ? column(3) : NaN):2 with points pointtype 7 pointsize 0.7*dot_size[look_of[b]] linecolor rgb '#ffffff'"
bar_end(a, b) = a == b ? NaN : b               # gnuplot would draw an empty bar as a thin line
bars = each."(bar_end(shown(0), shown($3))):2:(shown(0)):(shown($3)):($2 - 0.32):($2 + 0.32) ".\
    "with boxxyerror fillstyle solid 0.8 noborder".own.\
    interval." linecolor rgb ink linewidth 0.8"
stacks = ", for [k = 1:stack] for [b = first_[p]:last_[p]] data index b using ".\
    "(bar_end(edge(k - 1), edge(k))):2:(edge(k - 1)):(edge(k)):($2 - 0.34):($2 + 0.34) with boxxyerror fillstyle solid 1 noborder ".\
    "linecolor rgb int(number('shade', k))"
box = each."(shown($3)):2:(shown($6)):(shown($7)):($2 - 0.28):($2 + 0.28) with boxxyerror "
boxes = each."(shown($4)):2:(shown($6) - shown($4)):(0) with vectors nohead linewidth 0.8".own.\
    each."(shown($7)):2:(shown($5) - shown($7)):(0) with vectors nohead linewidth 0.8".own.\
    each."($5 > right ? 0.9*right : NaN):2:(0.1*right):(0) with vectors head filled size screen 0.02, 22 fixed linewidth 0.8".own.\
    each."4:($2 - 0.13):(0):(0.26) with vectors nohead linewidth 0.8".own.\
    each."5:($2 - 0.13):(0):(0.26) with vectors nohead linewidth 0.8".own.\
    box."fillstyle solid 0.25 border linewidth 0.6".own.\
    each."(shown($3)):($2 - 0.36):(0):(0.72) with vectors nohead linewidth 1.5 linecolor rgb ink"
set multiplot
eval texts(0)
do for [p = 1:panels] {
    eval place(p)
    form = number("form", p); stack = int(number("stack", p)); left = number("xmin", p); right = number("xmax", p)
    if (p == panels) { eval texts(1) }
    eval "plot NaN".(stack ? stacks : form == 1 ? bars : form == 2 ? boxes : marks)
    eval drawn
}
unset multiplot
