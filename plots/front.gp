# One metric against another, with a mark per variant.  A line joins those that no other beats in both.
#
# usage: gnuplot -c front.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  a header, then two blocks, two blank lines between
#        the marks   name, x, y, low and high of y, low and high of x, 1 if it is on the front, 1 if it is hollow
#        the line    -, x, y
# A mark beyond the upper end of the y axis is drawn at this end.
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1
here = ARG0[1:strlen(ARG0)-strlen("front.gp")]
load here."style.gp"
load here."frame.gp"
eval place(1)
set clip two
value_of(c) = c[1:1] eq "#" ? int("0x".c[2:*]) : int(c)
shade(on) = value_of(on > 0 ? tint[1] : soft)
within(v) = v < ymin ? ymin : v > ymax ? ymax : v
plot NaN, \
     data index 2 using 2:3 with lines linecolor rgb value_of(tint[1]) + 0x90000000 linewidth 0.9, \
     data index 1 using 2:(within($4)):(0):(within($5) - within($4)):(shade($8)) with vectors nohead linewidth 0.7 \
         linecolor rgb variable, \
     data index 1 using 6:(within($3)):($7 - $6):(0):(shade($8)) with vectors nohead linewidth 0.7 linecolor rgb variable, \
     data index 1 using 2:(within($3)):(shade($8)) with points pointtype 7 pointsize 0.6 linecolor rgb variable, \
     data index 1 using ($9 > 0 ? $2 : NaN):(within($3)) with points pointtype 7 pointsize 0.36 linecolor rgb "#ffffff"
