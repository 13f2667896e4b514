# The spread of a publication as a film, a panel per variant.
#
# usage: gnuplot -c film.gp DATA.tsv IMAGE.gif [COLUMNS]
#        IMAGE.svg or IMAGE.png gets the last frame, and all frames are next to it: IMAGE-001.svg, …
# data:  a header, then two blocks per panel, two blank lines between; places from 0 to 1, y downwards
#        links   x, y, dx, dy
#        nodes   x, y, time of the first delivery in ms (1e12: never), state: 0 up, 1 down, 2 source, 3 not a member
# labels: curve: the names of the panels; paint: their colours for nodes and name, or "-";
#         span: ms from the first to the last frame
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
load ARG0[1:strlen(ARG0)-strlen("film.gp")]."style.gp"
frames = 40
unset border; unset tics; unset grid; unset label
across = curves > 3 ? (curves + 1)/2 : curves
down_ = (curves + across - 1)/across
top = 6.0; over = 5.0                          # mm: for the time, and for the name of a panel
side = width/across; high = (height - top)/down_
set xrange [-0.03:1.03]; set yrange [1.03:-0.03]
state(s, got) = s == 1 || s == 3 ? s : s == 2 ? 2 : got <= now ? 0 : 4     # 4: not reached yet
mark(k) = state(column(4), column(3)) == k ? column(2) : 9                 # 9 is out of sight
dot = 0.9*sqrt(400.0/number("nodes", 1)); dot = dot > 1 ? 1 : dot < 0.35 ? 0.35 : dot
stills = ending ne "gif"
do for [frame = 1:frames + stills] {
    now = number("span", 1)*((frame > frames ? frames : frame) - 1)/(frames - 1)
    if (stills) { set output frame > frames ? image : image[1:strlen(image)-4].sprintf("-%03d.", frame).ending }
    set multiplot
    set label 1 sprintf("%.0f ms after the publication", now) \
        at screen 0.5, screen 1 - 3/height center textcolor rgb ink
    do for [i = 1:curves] {
        own = wording("paint", i) ne "-"
        x_ = side*((i - 1) % across); y_ = top + high*((i - 1)/across)
        set lmargin at screen (x_ + 1)/width
        set rmargin at screen (x_ + side - 1)/width
        set tmargin at screen 1 - (y_ + over)/height
        set bmargin at screen 1 - (y_ + high - 1)/height
        set label 2 wording("curve", i) at screen (x_ + 1)/width, screen 1 - (y_ + 2)/height \
            left textcolor rgb (own ? word(wording("paint", i), 2) : named[like[i]])
        plot data index 2*i-1 using 1:2:3:4 with vectors nohead linecolor rgb "#e6e9ed" linewidth 0.5, \
             data index 2*i using 1:(mark(3)) with points pointtype 7 pointsize 0.5*dot linecolor rgb "#e0e3e7", \
             data index 2*i using 1:(mark(4)) with points pointtype 7 pointsize 0.7*dot linecolor rgb "#c3c9d0", \
             data index 2*i using 1:(mark(0)) with points pointtype 7 pointsize dot \
                 linecolor rgb (own ? word(wording("paint", i), 1) : colour[like[i]]), \
             data index 2*i using 1:(mark(1)) with points pointtype 2 pointsize dot linecolor rgb down linewidth 1.5, \
             data index 2*i using 1:(mark(2)) with points pointtype 13 pointsize dot + 0.5 linecolor rgb ink
        unset label 1
    }
    unset multiplot
}
