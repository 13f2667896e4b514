/* The chart of the live page: one dot for each publication, and a line that joins their means. */
"use strict";
const MOST = .6, REPEATS = 50, EARLIER_CURVES = 2, LABEL_WIDTH = 46;

/* Dots of different settings must not form one curve.  Returns those of this setting; its curve becomes the latest. */
function dotsOf(panel, setting) {
    if (!differences(setting, panel.setting).length) return panel.dots;
    const curve = panel.earlier.find((old) => !differences(old.setting, setting).length) ?? { setting, dots: [] };
    panel.earlier = [...panel.earlier.filter((old) => old !== curve), curve];
    return curve.dots;
}

const differences = (setting, other) => Object.keys(setting).filter((key) => setting[key] !== other[key])
    .map((key) => key === "loss" ? `loss ${setting.loss}` : setting[key]);

/* The server keeps the dots, and sends them to all viewers.  The chart is about the nodes that are down during a whole
 * publication, so one with cut links or with changes on the way has no dots.  If the viewer goes back and changes the
 * publication, its new dots replace the old ones. */
function record() {
    if (!live.published || live.starts) return;

    const { before, crashed, restored } = crashes();
    const hasDots = !crashed && !restored && failuresOfReplay().every((f) => f[1] < 0);
    const variants = live.panels.map((panel) => {
        const { others, reached } = outcome(panel);
        return { reached: hasDots && others ? reached / others : -1, setting: panel.setting };
    });

    const values = `${before} ${variants.map(({ reached }) => reached)}`;
    if (values === live.recorded) return;
    send({ do: "dots", say: "dots", share: before / live.world.nodes, variants, replaces: !!live.recorded });
    live.recorded = values;
}

/* "Publish 50 times" asks for one publication after the other, so that the chart grows.  A step of REPEATS ends it. */
function repeatFrom(step) {
    live.repeated = step < REPEATS ? step : -1;
    $("#many").textContent = step < REPEATS ? `Stop at ${step} of ${REPEATS}` : `Publish ${REPEATS} times`;
    if (step < REPEATS) send({ do: "repeat", share: MOST * step / (REPEATS - 1) });
}

/* The dots of "Publish 50 times" lack `replaces`, and are never replaced. */
function addDots({ share, variants, replaces }) {
    for (const { dots, dot } of replaces ? live.lastDots : []) dots.splice(dots.indexOf(dot), 1);

    const added = variants.flatMap(({ reached, setting }, i) =>
        reached < 0 ? [] : [{ dots: dotsOf(live.panels[i], setting), dot: [share, reached] }]);
    for (const { dots, dot } of added) dots.push(dot);
    if (replaces !== undefined) live.lastDots = added;
    else $("#repeated").hidden = false;
    if (replaces === undefined && live.repeated >= 0) repeatFrom(live.repeated + 1);

    cancelAnimationFrame(live.drawing), live.drawing = requestAnimationFrame(draw);      /* many may follow */
}

/* Returns the end of the axis.  Clicks can crash more nodes than the slider offers at first. */
function mostCrashed() {
    const dots = live.panels.flatMap((panel) => [panel, ...panel.earlier].flatMap((curve) => curve.dots));
    return Math.ceil(10 * dots.reduce((most, [share]) => Math.max(most, share), Math.max(MOST, shareDown()))) / 10;
}

function draw() {
    const box = $("#chart"), w = box.clientWidth, h = box.clientHeight;
    if (!w || !live.panels.length) return;
    box.replaceChildren();
    const svg = el(box, "svg", { width: w, height: h, role: "img", "aria-label": "delivery ratio versus nodes crashed" });
    const earlier = live.panels.flatMap((p, i) => p.earlier.slice(-EARLIER_CURVES).map(({ setting, dots }) =>
        ({ i, dots, name: `${p.name}, ${differences(setting, p.setting).join(", ")}`, old: true })));
    const curves = [...earlier, ...live.panels.map(({ name, dots }, i) => ({ i, name, dots }))];
    const style = (curve) => curve.old ? "font-size:12px" : "font-size:15px;font-weight:640;fill:var(--t)";
    const names = Math.min(.4 * w, Math.max(...curves.map((curve) => widest(svg, [curve.name], style(curve))))) + 14;
    const most = slider.max = mostCrashed(), x = linear(0, most, 56, w - names), y = linear(0, 1, h - 14, 36);
    el(svg, "text", { class: "y-label", x: 0, y: 16, style: "fill:var(--ink)" }, "delivery ratio");
    for (const v of [0, .2, .4, .6, .8, 1]) {
        el(svg, "line", { x1: 46, x2: w - names, y1: y(v), y2: y(v), stroke: "var(--rule)" });
        el(svg, "text", { x: 38, y: y(v) + 4.5, "text-anchor": "end" }, `${Math.round(v * 100)}\u00a0%`);
    }
    slider.style.left = `${x(0) - 12}px`, slider.style.width = `${x(most) - x(0) + 24}px`;
    const every = Math.ceil(LABEL_WIDTH / (x(.1) - x(0)));
    labels.forEach(([v, label], i) => { label.style.left = `${x(v)}px`, label.hidden = v > most || i % every > 0; });
    el(svg, "line", { x1: x(+slider.value), x2: x(+slider.value), y1: 28, y2: h, stroke: "var(--ink)", "stroke-width": 1.5 });
    const ends = curves.map((curve) => drawDots(svg, curve, x, y)).filter(Boolean);
    apart(ends, 18, y(0));
    for (const end of ends) {
        el(svg, "path", { class: "leader", d: `M${end.from}H${w - names - 8}L${w - names + 5},${end.y}`, fill: "none",
            stroke: "var(--faint)", "stroke-dasharray": "1 3" });
        shorten(el(svg, "text", { class: `v${end.i % 12}`, x: w - names + 8, y: end.y + 5, style: style(end) }, end.name), names - 8);
    }
}

/* An earlier curve is pale.  Returns the place for its name, and the last mean, `from` which a dotted line leads there. */
function drawDots(svg, { i, name, dots, old }, x, y) {
    const g = el(svg, "g", { class: `curve v${i % 12}`, opacity: old ? .3 : 1 }), bins = new Map();
    for (const [a, b] of dots) {
        const bin = Math.round(a * 20);
        bins.set(bin, [...(bins.get(bin) || []), [a, b]]);
        el(g, "path", { d: shape(i, 3.6), transform: `translate(${x(a)},${y(b)})`, fill: "var(--c)", "fill-opacity": .45 });
    }
    const mean = (bin, k) => bin.reduce((sum, dot) => sum + dot[k], 0) / bin.length;
    const means = [...bins.values()].map((bin) => [mean(bin, 0), mean(bin, 1)]).sort((a, b) => a[0] - b[0]);
    if (means.length > 1) el(g, "path", { d: `M${means.map(([a, b]) => `${x(a)},${y(b)}`).join("L")}`, fill: "none", stroke: "var(--c)", "stroke-width": 2.5, "stroke-dasharray": dash(i) });
    if (!means.length) return null;

    const from = [x(means.at(-1)[0]), y(means.at(-1)[1])];
    if (means.length === 1) el(g, "line", { x1: from[0] - 7, x2: from[0] + 7, y1: from[1], y2: from[1], stroke: "var(--c)", "stroke-width": 2.5 });
    return { i, name, old, from, y: from[1] };
}
