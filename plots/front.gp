# One metric against another, with a mark per variant.  A line joins those that no other beats in both.
#
# usage: gnuplot -c front.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  a header, then two blocks, two blank lines between
#        the marks   name, x, y, low and high of y, low and high of x, 1 if it is on the front, 1 if it is hollow, look
#        the line    -, x, y
# A mark beyond the upper end of the y axis is drawn at this end.
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("front.gp")]
filled_marks = 1                               # hollow marks have a meaning here
load here."style.gp"
load here."frame.gp"
eval place(1)
set clip two
within(v) = v < ymin ? ymin : v > ymax ? ymax : v
own(v) = column(10) == k ? v : NaN
stairs = "plot NaN, data index 2 using 2:3 with lines linecolor rgb faint linewidth 0.8 dashtype (3, 4)".formulas[1]
if (!looks) { eval stairs; exit }
@stairs, \
     for [k = 1:looks] data index 1 using (own($2)):(within($4)):(0):(within($5) - within($4)) with vectors nohead \
         linewidth 0.7 linecolor rgb tint[k], \
     for [k = 1:looks] data index 1 using (own($6)):(within($3)):($7 - $6):(0) with vectors nohead \
         linewidth 0.7 linecolor rgb tint[k], \
     for [k = 1:looks] for [inner = 0:1] data index 1 using (inner && $9 == 0 ? NaN : own($2)):(within($3)) with points \
         pointtype dot[k] pointsize dot_size[k]*(inner ? 0.55 : 1.1) linecolor rgb (inner ? "#ffffff" : tint[k])
