/* Draws one metric: as curves against the settings of a sweep, or as one row per variant.
 *
 * The argument `spec` has the members lines, unit, scale and title.  A line is
 * { name, color, isReference, points, missing, hollow }, and a point is [mean, low, high, text] or null.  spec.runs(line, place) returns the values
 * of the single runs at a setting, and the index of the run that the overlays show. */
"use strict";

/* Returns the function that places a value between `from` and `to` px.  page_metrics.c describes `scale`.  Its member
 * pinned() moves values outside the axis to its ends. */
function placeOn({ low, high, log, zero }, from, to) {
    const along = log ? linear(Math.log(low), Math.log(high), from, to) : linear(low, high, from, to);
    const place = (v) => log ? along(Math.log(Math.max(v, zero ? low : low / 1e3))) : along(v);
    place.pinned = (v) => place(Math.max(low, Math.min(high, v)));
    place.has = (v) => Math.abs(place(v) - place.pinned(v)) < .01;
    return place;
}
/* Returns about `count` round values on the axis. */
function stepsOf({ low, high, log, zero }, count) {
    const first = Math.ceil(Math.log10(low) - 1e-9), last = Math.floor(Math.log10(high) + 1e-9), steps = zero ? [0] : [];
    if (!log || last <= first) {
        const round = ticks(low, high, count);
        return round.length > 1 ? round : [low, high];
    }
    for (let power = last; power >= first + (zero && count < 4); power -= Math.ceil((last - first) / count)) steps.push(10 ** power);
    return steps;
}
const tickText = (value, unit) => `${group(+value.toPrecision(8))}${unit ? `\u00a0${unit}` : ""}`;

/* Draws the runs of one setting: small dots, and a ring around the run that the overlays show. */
function drawRuns(g, spec, line, place, at) {
    const { values, drawn } = spec.runs ? spec.runs(line, place) : { values: [] };
    values.forEach((value, i) => {
        const [cx, cy] = at(value, i);
        el(g, "circle", { cx, cy, r: i === drawn ? 4 : 2, class: "run", fill: i === drawn ? "none" : "var(--c)", "fill-opacity": .55,
            stroke: i === drawn ? "var(--ink)" : "none", "stroke-width": 1.5 });
    });
}

/* The attributes that make the mark of a line hollow, if its value at this setting leaves out cases. */
const hollowed = (line, place) => line.hollow?.[place] ? { fill: "var(--paper)", stroke: "var(--c)", "stroke-width": 1.5 } : {};

/* Moves texts down until they do not overlap.  Then moves up those that are below `bottom`. */
function apart(texts, gap, bottom) {
    texts.sort((a, b) => a.y - b.y);
    texts.forEach((t, i) => { if (i) t.y = Math.max(t.y, texts[i - 1].y + gap); });
    for (let i = texts.length - 1, limit = bottom; i >= 0 && texts[i].y > limit; i--, limit -= gap) texts[i].y = limit;
}

/* Draws curves with bands, their names at the ends, and a marker at the chosen setting.
 * spec.axis: { texts, values, log } of the settings.  Calls spec.pick(index of a setting) when the user clicks on this
 * setting, and spec.placed(xs) with the x positions of all settings. */
function sweepChart(box, spec) {
    const { axis, lines } = spec, last = axis.values.length - 1, size = 15;
    const values = axis.log ? axis.values.map(Math.log) : axis.values;
    if (values[0] === -Infinity) values[0] = last ? values[1] - ((values[last] - values[1]) / 3 || 1) : 0;     /* the place of 0 */
    const labelOf = (line) => line.isReference ? `${line.name} (reference)` : line.name;
    let chosen = 0, xs, y, floor, svg, marker;

    function draw() {
        box.replaceChildren();
        const w = box.clientWidth, h = box.clientHeight, steps = stepsOf(spec.scale, 5);
        svg = el(box, "svg", { width: w, height: h, role: "img", "aria-label": spec.title });
        const ticks = steps.map((v) => tickText(v, spec.unit));
        const left = widest(svg, ticks, `font-size:${size}px`) + 10;
        const names = lines.length > 1 ? widest(svg, lines.map(labelOf), `font-size:${size}px;font-weight:640`) : 0;
        const right = Math.min(names + 1, w * .42) + (names ? 14 : 26);
        const x = linear(values[0], values[last], left + 10, w - right);
        floor = h - 14, xs = values.map(x), y = placeOn(spec.scale, floor, 40);
        for (const v of steps) {
            el(svg, "line", { x1: left, x2: w - right, y1: y(v), y2: y(v), stroke: "var(--rule)" });
            el(svg, "text", { x: left - 8, y: y(v) + 4.5, "text-anchor": "end" }, tickText(v, spec.unit));
        }
        lines.forEach(drawLine);
        if (lines.length > 1) drawNames(w - right + 12, right - 14);
        marker = el(svg, "g", { class: "choice" });
        drawMarker();
        if (spec.placed) spec.placed(xs);
    }
    function drawLine(line) {
        const g = el(svg, "g", { class: `v${line.color}` });
        const all = line.points.map((p, i) => p && [xs[i], y(p[0]), y(p[1]), y(spec.unit === "%" && p[0] <= 100 ? Math.min(p[2], 100) : p[2])]);
        const top = y(spec.scale.high) - 2, width = box.clientWidth, height = floor + 2 - top;
        const inside = el(g, "svg", { y: top, width, height, viewBox: `0 ${top} ${width} ${height}`, style: "overflow:hidden" });
        const at = all.filter((p, i) => p && y.has(line.points[i][0]));
        const parts = [];                                       /* no line joins names, or passes a setting without a value */
        all.forEach((p, i) => { if (p) all[i - 1] && !axis.names ? parts.at(-1).push(p) : parts.push([p]); });
        for (const part of parts) {
            const wide = part.length > 1 ? part : [-4, 4].map((dx) => [part[0][0] + dx, ...part[0].slice(1)]);
            const upper = wide.map((p) => `${p[0]},${p[3]}`), lower = wide.map((p) => `${p[0]},${p[2]}`).reverse();
            el(inside, "path", { d: `M${upper.join("L")}L${lower.join("L")}Z`, fill: "var(--c)", "fill-opacity": .17 });
            el(inside, "path", { d: `M${part.map((p) => `${p[0]},${p[1]}`).join("L")}`, fill: "none", stroke: "var(--c)",
                "stroke-width": 3, "stroke-dasharray": dash(line.color), "stroke-linejoin": "round" });
        }
        for (const p of line.isReference ? [] : at) el(g, "path", { d: shape(line.color, 4), fill: "var(--c)",
            transform: `translate(${p[0]},${p[1]})`, ...hollowed(line, all.indexOf(p)) });
    }
    /* Writes the name of each curve at its end. */
    function drawNames(x, room) {
        const texts = lines.map((line) => ({ line, end: line.points.findLast(Boolean) })).filter((t) => t.end).map((t) => ({ ...t,
            y: y.pinned(t.end[0]) }));
        apart(texts, size + 3, floor + size * .4);
        for (const { line, y: at } of texts) {
            const style = `font-size:${size}px;font-weight:640;fill:var(--t)`;
            squeeze(el(svg, "text", { class: `v${line.color}`, x, y: at + size * .36, style }, labelOf(line)), size, room);
        }
    }
    function drawMarker() {
        if (!marker) return;
        marker.replaceChildren();
        const cx = xs[chosen], labels = [];
        el(marker, "line", { x1: cx, x2: cx, y1: floor + 24, y2: 34, stroke: "var(--ink)", "stroke-width": 1.5 });
        for (const line of lines) {
            const p = line.points[chosen], g = el(marker, "g", { class: `v${line.color}` });
            if (line.missing[chosen]) labels.push({ line, text: line.missing[chosen], p: [spec.scale.low] });
            if (!p) continue;
            drawRuns(g, spec, line, chosen, (value, i) => [cx + (i % 2 ? 7 : -7), y.pinned(value)]);
            if (y.has(p[0])) el(g, "path", { d: shape(line.color, 7.5), transform: `translate(${cx},${y(p[0])})`, fill: "var(--c)",
                stroke: "var(--paper)", "stroke-width": 2, ...hollowed(line, chosen) });
            const same = labels.find((label) => label.text === p[3]);
            if (same) same.line = null;
            else labels.push({ line, text: p[3], p });
        }
        drawValues(labels, cx);
    }
    /* Returns the spans [top, bottom] that the curves cover between two x positions. */
    function spansBetween(from, to) {
        const spans = [];
        for (const { points } of lines) points.forEach((p, i) => {
            const before = axis.names ? null : points[i - 1];
            if (p && xs[i] >= from && xs[i] <= to) spans.push([y.pinned(p[0]) - 3, y.pinned(p[0]) + 3]);
            if (!p || !before || xs[i] < from || xs[i - 1] > to) return;
            const along = linear(xs[i - 1], xs[i], y(before[0]), y(p[0]));
            const ends = [along(Math.max(from, xs[i - 1])), along(Math.min(to, xs[i]))];
            spans.push([Math.min(...ends), Math.max(...ends)]);
        });
        return spans;
    }
    /* Returns the middle of the free place for a text that is nearest to `wanted`, or null.  `taken` has spans. */
    function freePlace(wanted, height, taken) {
        const half = height / 2 + 2;
        const places = [wanted, ...taken.flatMap(([top, bottom]) => [top - half - .5, bottom + half + .5])];
        const isFree = (at) => at >= half && at <= floor - half + 4 && taken.every(([top, bottom]) => bottom < at - half || top > at + half);
        return places.filter(isFree).sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))[0] ?? null;
    }
    /* Writes each value next to the marker, and equal values only once.  A text avoids the curves if that moves it by at
     * most one line.  The texts keep the order of their values. */
    function drawValues(labels, cx) {
        const size = box.clientWidth < 420 ? 17 : 22;
        const style = `font-size:${size}px;font-weight:640`;
        const room = widest(svg, labels.map((label) => label.text), style) + 14;
        const all = [{ left: false, from: cx + 12, to: cx + room + 2 }, { left: true, from: cx - room - 2, to: cx - 12 }];
        const fitting = all.filter((side) => side.left ? side.from > xs[0] - 12 : side.to <= xs[last] + 10);
        const sides = fitting.length ? fitting : [all[cx - xs[0] > xs[last] - cx ? 1 : 0]];
        for (const side of sides) side.taken = spansBetween(side.from, side.to);

        const texts = labels.map((label) => ({ ...label, wanted: y.pinned(label.p[0]) })).sort((a, b) => a.wanted - b.wanted);
        texts.forEach((text, i) => {
            const away = ({ at }) => Math.abs(at - text.wanted);
            const offers = sides.map((side) => ({ side, at: freePlace(text.wanted, size, side.taken) }))
                .filter((offer) => offer.at !== null && away(offer) <= size);
            const { side, at } = offers.sort((a, b) => away(a) - away(b))[0] ?? { side: sides[0], at: text.wanted };
            text.side = side, text.y = Math.max(at, texts[i - 1]?.y ?? 0);
        });
        apart(texts, size + 2, floor - size / 2 + 2);

        for (const { line, text, wanted, side, y: at } of texts) {
            if (Math.abs(at - wanted) > size / 2)               /* a distant text needs a line to its mark */
                el(marker, "line", { x1: cx, y1: wanted, x2: cx + (side.left ? -12 : 12), y2: at, stroke: "var(--soft)" });
            const attributes = { class: `halo value ${line ? `v${line.color}` : ""}`, x: cx + (side.left ? -14 : 14), y: at + size * .36,
                "text-anchor": side.left ? "end" : "start" };
            el(marker, "text", { ...attributes, style: `${style};fill:var(${line ? "--t" : "--ink"})` }, text);
        }
    }
    function nearest(event) {
        const at = event.clientX - box.getBoundingClientRect().left;
        return xs.reduce((best, x, i) => Math.abs(x - at) < Math.abs(xs[best] - at) ? i : best, 0);
    }
    box.addEventListener("click", (event) => spec.pick(nearest(event)));
    fitted(box, draw);
    return {
        choose(place) { chosen = place, drawMarker(); },
        set(lines_) { lines.splice(0, lines.length, ...lines_); if (svg) draw(); },
    };
}

/* Draws one row per variant with its mean, its interval and its runs.  Calls spec.pick(index of the line) after a
 * click. */
function rowChart(box, spec) {
    const { lines } = spec, size = 15;
    let rows = [], chosen = -1;

    function draw() {
        box.replaceChildren();
        const w = box.clientWidth;
        const h = box.clientHeight;
        const foot = 30;
        const step = Math.min(84, (h - foot) / lines.length);
        const end = step * lines.length;
        const svg = el(box, "svg", { width: w, height: end + foot, "aria-label": spec.title });
        const bold = `font-size:${size}px;font-weight:640`;
        const left = Math.min(w * .46, widest(svg, lines.map((line) => line.name), bold) + 22);
        const right = widest(svg, lines.map((line) => line.points[0] ? line.points[0][3] : line.missing[0] || "–"), bold) + 26;
        const x = placeOn(spec.scale, left, w - right);
        const steps = stepsOf(spec.scale, Math.max(1, Math.min(5, Math.floor((w - right - left) / 70))));
        for (const v of steps) {
            el(svg, "line", { x1: x(v), x2: x(v), y1: 0, y2: end, stroke: "var(--rule)" });
            el(svg, "text", { x: x(v), y: end + foot - 8, "text-anchor": "middle" }, tickText(v, spec.unit));
        }
        rows = lines.map((line, i) => drawRow(svg, line, i, { w, left, x, step, bold }));
        select();
    }
    function drawRow(svg, line, i, { w, left, x, step, bold }) {
        const p = line.points[0];
        const y = step * (i + .5);
        const half = Math.min(9, step * .3);
        const away = Math.min(15, step * .36);
        const radio = { role: "radio", "aria-label": `${line.name}: ${p ? p[3] : line.missing[0] || "no data"}` };
        const g = el(svg, "g", { class: `v${line.color}`, ...radio });
        const back = el(g, "rect", { class: "choice", x: 0, y: step * i + 1, width: w, height: step - 2, rx: 7, fill: "transparent" });
        if (p) {
            drawRuns(g, spec, line, 0, (value, k) => [x.pinned(value), y + (k % 2 ? away : -away)]);
            if (!spec.scale.log && x.has(0))                    /* a bar must start at 0 */
                el(g, "line", { x1: x(0), x2: x.pinned(p[0]), y1: y, y2: y, stroke: "var(--c)", "stroke-width": 3,
                    "stroke-dasharray": dash(line.color) });
            const low = x.pinned(p[1]), high = x.pinned(p[2]);
            el(g, "rect", { x: low, y: y - half, width: Math.max(0, high - low), height: 2 * half, fill: "var(--c)",
                "fill-opacity": .2 });
            if (x.has(p[0])) el(g, "path", { d: shape(line.color, 7), fill: "var(--c)", stroke: "var(--paper)", "stroke-width": 2,
                transform: `translate(${x(p[0])},${y})`, ...hollowed(line, 0) });
        }
        const margin = 10, base = y + size * .36;
        squeeze(el(g, "text", { x: margin, y: base, style: `${bold};fill:var(--t)` }, line.name), size, left - margin - 6);
        el(g, "text", { x: w - margin, y: base, "text-anchor": "end", style: `${bold};fill:var(--t)` }, p ? p[3] : line.missing[0] || "–");
        g.addEventListener("click", () => spec.pick(i));
        return { g, back };
    }
    function select() {
        rows.forEach(({ g, back }, i) => {
            back.setAttribute("fill", i === chosen ? "var(--panel)" : "transparent");
            back.setAttribute("stroke", i === chosen ? "var(--faint)" : "none");
            g.setAttribute("aria-checked", i === chosen), g.setAttribute("tabindex", i === chosen ? 0 : -1);
        });
    }
    fitted(box, draw);
    return { choose(i) { chosen = i, select(); }, focus() { if (rows[chosen]) rows[chosen].g.focus(); } };
}
