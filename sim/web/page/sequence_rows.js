/* The rows of a message-sequence chart: packets as arrows, and boxes that replace repeated packets.
 *
 * chart: { packets, from, until, columns: [{ node, number, names }], rows, marks }; page_chart.c describes
 * the lists. */
"use strict";
const ROW_BAD = 1, ROW_SETUP = 2, ROW_TRANSPORT = 4, LOST = 1;
const MARK_WORKS = 1, MARK_OUTAGE = 2, MARK_LINE = 3;

/* Converts the arrays in the JSON data to objects, and the times to ms. */
function readChart(chart) {
    const ms = (ns) => ns < 0 ? Infinity : ns / 1e6;
    const marks = chart.marks.map(([kind, column, t0, t1, what]) => ({ kind, column, t0: ms(t0), t1: ms(t1), what, works: kind === MARK_WORKS }));
    return {
        ...chart, from: chart.from / 1e6, until: chart.until / 1e6,
        first: ms(chart.rows[0][0]), last: ms(Math.max(...chart.rows.map((row) => row[1]))),
        rows: chart.rows.map(([t0, t1, from, to, fate, text, plain, packets, flags, ...notes], id) => ({
            id, t0: ms(t0), t1: ms(t1), from, to, lost: fate === LOST, text, plain, packets, notes, arrow: from !== to,
            bad: !!(flags & ROW_BAD), setup: (flags & (ROW_SETUP | ROW_TRANSPORT)) === ROW_SETUP, transport: !!(flags & ROW_TRANSPORT) })),
        bars: marks.filter(({ kind }) => kind < MARK_OUTAGE),
        outages: marks.filter(({ kind }) => kind === MARK_OUTAGE),
        lines: marks.filter(({ kind }) => kind === MARK_LINE).map(({ t0, what }) => ({ t: t0, text: what })),
    };
}

/* Describes the time between repetitions: "every 200 ms", "every 200 ms to 1.6 s" (growing), or "in 2.4 s" (total). */
function pace(times) {
    const gaps = times.slice(1).map((t, i) => t - times[i]);
    const least = duration(Math.min(...gaps));
    const most = duration(Math.max(...gaps));
    if (least === most) return `every ${least}`;
    return gaps.every((gap, i) => !i || gap >= gaps[i - 1]) ? `every ${least} to ${most}` : `in ${duration(times.at(-1) - times[0])}`;
}

/* True if the arrow of a message would cross other arrows or texts, because other events happen while it is in
 * transit. */
function isOvertaken(row, { rows, lines, outages }) {
    const ends = (r) => [Math.min(r.from, r.to), r.from === r.to ? r.to + 1 : Math.max(r.from, r.to)];
    const [left, right] = ends(row), during = (t) => t >= row.t0 && t < row.t1;
    const near = (r) => r.t0 > row.t0 && during(r.t0) && ends(r)[0] < right && ends(r)[1] > left;
    return row.arrow && !row.lost && (rows.some(near) || lines.some((l) => during(l.t))
        || outages.some((o) => o.column >= left && o.column <= right && during(o.t0)));
}

/* If a sequence of up to six rows occurs at least three times in succession, replaces the repetitions by a box.  The
 * set-up of a connection becomes a box, too.  A box ends at each time in `breaks`, when a failure begins or ends.
 * `open` is a Set with the ids of the boxes that the user has opened. */
function foldRows(rows, breaks, open) {
    const signs = rows.map((r) => [r.from, r.to, r.plain, r.lost, r.packets > 1, ...r.notes].join("|")), out = [];
    const broken = (a, b) => breaks.some((t) => t > a.t0 && t <= b.t1);
    const box = (list, head, tail) => {
        const ends = list.flatMap((r) => [r.from, r.to]), packets = list.reduce((sum, r) => sum + r.packets, 0);
        return { id: list[0].id, box: true, t0: list[0].t0, t1: Math.max(...list.map((r) => r.t1)), head, tail, packets, notes: [],
            from: Math.min(...ends), to: Math.max(...ends), bad: list.every((r) => r.lost || (r.box && r.bad)) };
    };
    for (let i = 0; i < rows.length;) {
        let end = i, best = { k: 0, p: 0 };
        while (end < rows.length && rows[end].setup && !broken(rows[i], rows[end])) end++;
        if (end > i + 2 && !open.has(rows[i].id)) {
            const list = rows.slice(i, end);
            out.push(box(list, "set-up of the connection", `${list.reduce((sum, r) => sum + r.packets, 0)} messages`));
            i = end;
            continue;
        }
        for (let p = 1; p <= 6; p++) {
            let k = 1;
            while (i + (k + 1) * p <= rows.length && signs.slice(i, i + p).every((s, j) => s === signs[i + k * p + j])
                && !broken(rows[i], rows[i + (k + 1) * p - 1])) k++;
            if (k >= 3 && k * p > best.k * best.p) best = { p, k };
        }
        const { p, k } = best, rest = rows.slice(i + p, i + p * k);
        if (!k || open.has(rest[0].id)) { out.push(rows[i++]); continue; }
        const first = rows[i];
        const lost = rest.every((r) => r.lost) ? ", all lost" : "";
        const times = [first, ...rest.filter((_, j) => j % p === 0)].map((r) => r.t0);
        const head = !first.arrow ? `${k - 1} more` : p > 1 ? `${p > 2 ? "all" : "both"} repeated ${k - 1} times`
            : lost && first.text === first.plain ? `sent again ${k - 1} times` : `${first.plain}, ${k - 1} more`;
        out.push(...rows.slice(i, i + p), box(rest, head + lost, pace(times)));
        i += p * k;
    }
    foldLost(out, box, broken, open);
    out.forEach((r, i) => { if (r.box && out[i + 1]) r.t1 = Math.max(r.t0, Math.min(r.t1, out[i + 1].t0)); });
    return out;
}

/* If several messages are lost one after the other, draws the first one and replaces the others by a box. */
function foldLost(rows, box, broken, open) {
    for (let i = 0; i < rows.length; i++) {
        const first = rows[i], pair = (r) => [r.from, r.to].sort().join();
        let end = i;
        while (end < rows.length && (rows[end].lost || (rows[end].box && rows[end].bad)) && !rows[end].notes.length
            && pair(rows[end]) === pair(first) && !broken(first, rows[end])) end++;
        if (end < i + 4 || first.box || open.has(rows[i + 1].id)) continue;
        const rest = rows.slice(i + 1, end), made = box(rest, "", "all lost");
        made.head = `${made.packets} more messages`;
        rows.splice(i + 1, rest.length, made);
    }
}
