/* The report page: the chosen setting or variant determines the chart and the replay. */
"use strict";
const data = JSON.parse($("#data").textContent), { variants, axis, combos, metric } = data, MOST_COMBOS = 5, NAME_WIDTH = 100;
const runs = data.runs > 1 ? `${metric.runs} Dots are single runs.` : "One run.";
const tableNotes = new Set([...document.querySelectorAll("#section-results .note")].map((p) => p.textContent));
for (const spread of data.spreads) if (spread) spread.at = spread.at.map((t) => t < 0 ? -1 : t / 1000);
for (const spread of data.spreads) if (spread?.sourceCrashed) spread.down.push(data.worlds[spread.world].source), spread.later++;

/* ---- curves: one per variant; with only one variant, one per value of the second swept key ---- */

const byCombo = variants.length === 1 && combos.length > 1 && combos.length <= MOST_COMBOS;
const linesOf = (combo) => byCombo ? combos.map((c, i) => ({ name: c.name, about: "", variant: 0, color: i, points: c.points }))
    : data.shown.map((i) => ({ ...variants[i], variant: i, color: i, points: axis ? combos[combo].points : [0] }));
const state = { combo: 0, place: 0, picked: 0, touched: false };
let lines = linesOf(0);

const indexOf = (line, place) => line.points[place] < 0 ? -1 : line.variant * data.points + line.points[place];
const curves = () => lines.map((line) => ({ name: line.name, color: line.color, isReference: data.references.includes(line.variant),
    points: line.points.map((_, i) => metric.cells[indexOf(line, i)] || null),
    hollow: line.points.map((_, i) => metric.hollow[indexOf(line, i)]),
    missing: line.points.map((_, i) => metric.missing[indexOf(line, i)]) }));
const runsOf = (curve, place) => {
    const i = indexOf(lines.find((line) => line.color === curve.color), place);
    return { values: data.dots[i] || [], drawn: data.drawn[i] };
};
const title = metric.label[0].toUpperCase() + metric.label.slice(1);

/* Says what the large figure does not show, because a [plot] section says so or its axis follows the means. */
function leftOut({ scale }) {
    const hidden = variants.filter((_, i) => !data.shown.includes(i)).map((v) => v.name), place = placeOn(scale, 0, 100);
    const beyond = data.runs > 1 && data.shown.some((v) => data.dots.slice(v * data.points, (v + 1) * data.points).flat().some((d) => !place.has(d)));
    return (scale.log ? " The axis is logarithmic." : "") + (scale.cut ? " Some means are outside the axis." : "")
        + (beyond ? " Dots at an end of the axis may lie beyond it." : "")
        + (hidden.length ? ` Only in the tables: ${hidden.join(", ")}.` : "")
        + (axis && axis.hidden ? ` The chart omits ${axis.hidden} of the values of ${axis.heading}.` : "");
}

/* ---- the large figure ---- */

const kind = axis && axis.texts.length > 1 ? "sweep" : lines.length > 1 ? "rows" : "single";
let hero, slider, labels = [];

/* The slider is the x axis of the figure; its handle is below the marker. */
function makeSlider() {
    const last = axis.texts.length - 1, box = $("#axis");
    box.hidden = false;
    slider = el(box, "input", { type: "range", min: 0, max: 1000, step: "any", "aria-label": axis.heading });
    labels = axis.texts.map((text) => el(box, "span", {}, text));
    labels.forEach((label, i) => label.addEventListener("click", () => choose(i)));
    slider.addEventListener("input", () => {
        const at = slider.xs[0] + slider.value / 1000 * (slider.xs[last] - slider.xs[0]);
        choose(slider.xs.reduce((best, x, i) => Math.abs(x - at) < Math.abs(slider.xs[best] - at) ? i : best, 0));
    });
    slider.addEventListener("change", placeThumb);
}
function placeThumb() {
    const { xs } = slider;
    if (xs) slider.value = (xs[state.place] - xs[0]) / (xs.at(-1) - xs[0] || 1) * 1000;
}
function placeSlider(xs) {
    const thumb = 24;
    slider.xs = xs, slider.style.left = `${xs[0] - thumb / 2}px`, slider.style.width = `${xs.at(-1) - xs[0] + thumb}px`;
    labels.forEach((label, i) => {
        const toEdge = Math.min(xs[i], $("#axis").clientWidth - xs[i]) + thumb / 2;
        label.style.left = `${xs[i]}px`, label.textContent = axis.texts[i];
        if (axis.names) shorten(label, Math.min(2 * toEdge, Math.max(NAME_WIDTH, xs[1] - xs[0] - 1)));
    });
    placeThumb(), thinLabels();
}
/* Hides labels that would touch others, but never the label of the chosen setting.  If that is shortened, the heading
 * of the axis has its whole text. */
function thinLabels() {
    const whole = axis.texts[state.place];
    $("#what").textContent = axis.heading + (labels[state.place].textContent === whole ? "" : `: ${whole}`);

    const shown = [labels[state.place], labels[0], labels.at(-1), ...labels].filter((l, i, all) => all.indexOf(l) === i);
    const taken = [];
    for (const label of shown) {
        const { left, right } = label.getBoundingClientRect(), free = taken.every((t) => right < t.left || left > t.right);
        label.style.visibility = free ? "visible" : "hidden";
        if (free) taken.push({ left, right });
    }
}
const rowsHeight = () => `${Math.max(300, 40 * lines.length + 30)}px`;

function makeHero() {
    $(".hero").hidden = kind === "single";
    if (kind === "single") return;

    const spec = { lines: curves(), unit: metric.unit, scale: metric.scale, title: `${title}: the tables have the numbers`, runs: runsOf };
    $("#hero-title").textContent = title, $("#hero-note").textContent = runs + leftOut(metric);
    $("#hero-marks").textContent = metric.notes.filter((note) => !tableNotes.has(note)).join(" ");
    addChartSaving($(".hero"), title);
    if (kind === "sweep") {
        makeSlider();
        hero = sweepChart($("#hero"), { ...spec, axis, pick: (place) => choose(place), placed: placeSlider });
        if (combos.length > 1 && !byCombo) {
            const names = combos.map((c) => `with ${c.name}`);
            makeChoice($("#hero-note"), names, (i) => choose(state.place, { combo: i })).selectedIndex = state.combo;
        }
    } else {
        $("#hero").classList.add("rows"), $("#hero").style.minHeight = rowsHeight();
        for (const [key, value] of [["role", "radiogroup"], ["aria-label", "variant"]]) $("#hero").setAttribute(key, value);
        hero = rowChart($("#hero"), { ...spec, pick: (i) => choose(0, { picked: i }) });
    }
}
function makeChoice(box, texts, change) {
    const select = el(box, "select", { "aria-label": "setting" });
    for (const text of texts) el(select, "option", {}, text);
    select.addEventListener("change", () => change(select.selectedIndex));
    return select;
}

/* ---- two overlays: that of the first variant, and that of the variant that the user chose ---- */

const panels = [];
const timeline = data.spreads.some(Boolean) ? new Timeline($("#time"), $("#play"), { seconds: 8, go: moment }) : null;

/* The layout follows the publication that reached the most nodes.  Returns the sender of each node in this
 * publication. */
function layoutBy(world) {
    const reached = (spread) => spread.at.reduce((sum, t) => sum + (t >= 0), 0);
    return data.spreads.filter((s) => s && s.world === world).reduce((best, s) => reached(s) > reached(best) ? s : best).by;
}
function makePanel(i) {
    const box = el($("#pair"), "div", { class: "overlay" });
    const panel = { box, head: el(box, "h3"), about: el(box, "p", { class: "soft about" }) };
    panel.counts = el(box, "ul", { class: "counts" }), panel.canvas = el(box, "div", { class: "canvas" });
    if (i && lines.length > 2) {
        panel.choice = makeChoice(panel.head, lines.slice(1).map((line) => line.name), (k) => choose(state.place, { picked: k + 1 }));
        panel.choice.setAttribute("aria-label", "variant to compare");
    }
    panels.push(panel);
}
function showPanel(panel, line) {
    const spread = data.spreads[indexOf(line, state.place)];
    panel.box.className = `overlay v${line.color}`, panel.box.hidden = !spread, panel.line = line;
    if (panel.choice) panel.choice.selectedIndex = lines.indexOf(line) - 1;
    else panel.head.textContent = line.name === "default" ? "" : line.name;
    panel.about.textContent = line.about;
    if (!spread) { panel.overlay = null; return; }
    if (!panel.overlay || panel.world !== spread.world || panel.color !== line.color) {
        panel.canvas.replaceChildren(), panel.canvas.className = "canvas";
        panel.overlay = new Overlay(panel.canvas, data.worlds[spread.world], layoutBy(spread.world), `v${line.color}`);
        panel.world = spread.world, panel.color = line.color;
        panel.overlay.listen(ask);
    }
    panel.overlay.show(spread);
    panel.overlay.caught = new Map(spread.caught);
}
function showOverlays() {
    if (!timeline) return;
    ask(-1), timeline.pause();
    showPanel(panels[0], lines[0]);
    if (panels[1]) showPanel(panels[1], lines[state.picked || 1]);
    const shown = panels.filter((p) => p.overlay);
    const end = Math.max(0, ...shown.map((p) => p.overlay.over)) * 1.06 || EMPTY_AXIS_MS;
    const world = shown[0] && data.worlds[shown[0].world];
    timeline.set(shown.map(({ overlay, line }) => ({ name: line.name, color: line.color, of: overlay.up,
        times: overlay.receivers.map((n) => overlay.at[n]) })), end);
    timeline.go(end);
    const ringed = kind !== "single" && data.runs > 1 && data.drawn[indexOf(lines[0], state.place)] >= 0;
    const origin = ringed ? "The run ringed in the figure." : "One run.";
    const spreadOf = ({ line }) => data.spreads[indexOf(line, state.place)];
    const standby = shown.find((panel) => spreadOf(panel).standby), silent = shown.filter((panel) => spreadOf(panel).unsent);
    const publications = [...new Set(shown.map(spreadOf).map(({ number, due }) => `${number} (at ${duration(due)})`))];
    $(".replay").hidden = !shown.length;
    $("#run-note").textContent = (axis && kind === "sweep" ? `${axis.heading}: ${axis.texts[state.place]}. ` : "")
        + (shown.length ? `${origin} Publication ${publications.join(" and ")}.` : "There is no recorded publication to replay.")
        + (shown.some((panel) => spreadOf(panel).before) ? " It was sent before the failure." : "")
        + (silent.length ? ` The source was down${silent.length < shown.length ? ` in ${silent[0].line.name}` : ""}, so nothing was sent.` : "")
        + (standby ? ` The standby ${standby.overlay.name(standby.overlay.source)} publishes it.` : "")
        + (world && world.of > world.nodes ? ` The ${group(world.nodes)} nodes nearest to the source, of ${group(world.of)}.` : "");
}
function moment(time, over) {
    for (const { overlay, counts, line } of panels) {
        if (!overlay) continue;
        overlay.time = over ? Infinity : time, overlay.draw(), overlay.tally(counts, line.name);
    }
    $("#clock").textContent = over ? "at the end" : `${duration(time)} after publication`;
}
/* Shows details about a node: its path in every overlay, and a tooltip. */
function ask(node, from) {
    for (const { overlay } of panels) overlay?.highlight(overlay.same(node, from));
    if (node < 0) return tip.hide();
    const { at, by, down, source, caught } = from;
    const path = from.path(node);
    const words = [];
    const when = (o) => o.late.includes(o.hover) ? "too late" : o.at[o.hover] < 0 ? "not reached" : `after ${duration(o.at[o.hover])}`;
    const reasons = from.why ? from.story(node) : ["banyan why tells the reason"];
    if (node === source) words.push(down.has(node) ? "the source, which is down" : "publishes");
    else if (caught.has(node)) words.push("down when it was published", `catches up after ${duration(caught.get(node))}`);
    else if (down.has(node)) words.push("down");
    else if (from.aside.has(node)) words.push(from.asideWords, ...at[node] < 0 ? [] : [`gets a copy ${when(from)}`]);
    else if (from.late.includes(node)) words.push("too late", ...reasons);
    else if (at[node] < 0) words.push("up, but not reached", ...reasons);
    else {
        words.push(`reached after ${duration(at[node])}${by[node] >= 0 ? ` by ${from.name(by[node])}` : ""}`);
        const way = path.map((n) => from.name(n)).join(" → ");
        if (path[0] === source && path.length < 12) words.push(`${path.length - 1} ${path.length > 2 ? "hops" : "hop"}: ${way}`);
    }
    for (const { overlay, line } of panels)
        if (overlay && overlay !== from && node !== source && overlay.hover >= 0 && !overlay.down.has(overlay.hover))
            words.push(`${line.name}: ${when(overlay)}`);
    from.tell(node, words);
}

/* ---- communication models: a sequence chart takes the place of the overlays ---- */

let sequence = null, talker = null;
function makeTalk() {
    sequence = new Sequence($("#talk"));
    if (kind !== "sweep" || lines.length < 2) return;           /* without a sweep, users click on a row instead */
    talker = makeChoice($("#talk"), lines.map((line) => line.name), (i) => choose(state.place, { picked: i }));
    talker.setAttribute("aria-label", "variant to show");
    $("#talk-note").before(talker);
}
const lostIn = (chart) => chart ? chart.rows.reduce((sum, row) => sum + (row[4] === LOST ? row[7] : 0), 0) : 0;

function showTalk() {
    if (!sequence) return;
    const line = lines[state.picked], chart = data.charts[indexOf(line, state.place)];
    $("#talk").hidden = !chart;
    if (!chart) return;
    const lost = lostIn(chart);
    if (talker) talker.selectedIndex = state.picked;
    const name = lines.length > 1 && !talker ? `${line.name}: ` : "";
    const packets = `${group(chart.packets)} ${chart.packets === 1 ? "packet" : "packets"}`;
    $("#talk-note").textContent = `${name}${packets} in the part of the run that this page has, ${lost ? group(lost) : "none"} lost.`;
    sequence.show(chart);
}

/* ---- updating the page when the user chooses a setting or variant ---- */

function choose(place, change = {}, focus = false) {
    const same = state.touched && place === state.place && Object.entries(change).every(([key, value]) => state[key] === value);
    if (same) return;
    Object.assign(state, { place, touched: !state.starting }, change);
    if ("combo" in change) {
        lines = linesOf(state.combo);
        hero.set(curves());
    }
    if (slider) {
        if (!slider.matches(":active")) placeThumb();
        slider.setAttribute("aria-valuetext", `${axis.texts[place]} ${axis.heading}`);
        labels.forEach((label, i) => label.classList.toggle("on", i === place)), thinLabels();
    }
    const marked = kind === "rows" ? state.picked : place;
    hero?.choose(marked);
    showOverlays(), showTalk();
    if (focus) hero.focus();
    if (state.touched) history.replaceState(null, "", `#${address()}`);
}
/* The indices of the variants that users can choose.  If there are overlays, the first variant is not among them,
 * because it is always shown. */
const pickable = () => lines.map((_, i) => i).filter((i) => i || !timeline);
/* Returns the variant that is chosen at the start.  With overlays, this is the second one.  With a sequence chart, it
 * is the one that lost the most messages. */
function firstPick(place) {
    const lost = lines.map((line) => lostIn(data.charts[indexOf(line, place)]));
    return timeline ? Math.min(1, lines.length - 1) : lost.indexOf(Math.max(...lost));
}

/* The URL names the setting, the variant and the values of the other swept keys, as in report.html#20%20%25&tree.
 * Each is optional. */
function address() {
    const setting = kind === "sweep" ? [axis.texts[state.place]] : [];
    const variant = kind === "rows" || state.picked !== firstPick(state.place) ? [lines[state.picked].name] : [];
    const combo = combos.length > 1 && !byCombo ? [combos[state.combo].name] : [];
    return [...setting, ...variant, ...combo].map(encodeURIComponent).join("&");
}
function addressed() {
    try { return location.hash.slice(1).split("&").map(decodeURIComponent); } catch { return []; }
}
function start() {
    const asked = addressed(), combo = combos.findIndex((c) => asked.includes(c.name));
    state.combo = byCombo ? 0 : Math.max(0, combo >= 0 ? combo : combos.findIndex((c) => c.points.includes(data.start)));
    $("#stage").hidden = false;
    lines = linesOf(state.combo);
    makeHero();
    $("#world").hidden = !timeline;
    if (timeline) for (let i = 0; i < Math.min(2, lines.length); i++) makePanel(i);
    else if (data.charts.some(Boolean)) makeTalk();
    $("#stage").classList.add(kind === "single" ? "alone" : timeline ? (lines.length > 1 ? "two" : "one") : sequence ? "talk" : "alone");
    const best = lines.findIndex((line) => asked.includes(line.name)), named = axis ? axis.texts.indexOf(asked[0]) : -1;
    const place = kind !== "sweep" ? 0 : named >= 0 ? named : Math.max(0, ...lines.map((line) => line.points.indexOf(data.start)));
    state.starting = named < 0;
    choose(place, { picked: pickable().includes(best) ? best : firstPick(place) });
    state.starting = false;
}
if ($("#stage")) start();

for (const link of document.querySelectorAll("nav a"))
    link.addEventListener("click", () => $(`${link.hash} > details`)?.setAttribute("open", ""));

/* On a phone, the labels of the rows stay in view while a table scrolls.  If they would leave too little room for the
 * numbers, the later ones slide over the earlier ones. */
function pinLabels(box, { tHead, tBodies }) {
    const MOST_SHARE = .6, rows = [tHead.rows[0], ...tBodies[0].rows];
    for (let c = 0, left = 0; c < Math.max(1, tHead.dataset.labels) && rows[0].cells[c].colSpan === 1; c++) {
        const { width } = rows[0].cells[c].getBoundingClientRect(), place = Math.max(0, Math.min(left, MOST_SHARE * box.clientWidth - width));
        for (const { cells } of rows) cells[c].classList.add("label"), cells[c].style.left = `${place}px`;
        left += width;
    }
}
for (const table of document.querySelectorAll(".scroll > table")) fitted(table.parentElement, () => pinLabels(table.parentElement, table));

/* Elsewhere on the page, Space scrolls as usual. */
function isReplayInView() {
    const { top, bottom } = $("#world").getBoundingClientRect();
    return bottom > 0 && top < innerHeight;
}

document.addEventListener("keydown", (event) => {
    if (event.key === "Escape") ask(-1);
    if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("#time, select, pre, .scroll")) return;
    if (event.key === " " && timeline && isReplayInView() && !event.target.closest("button, summary, a, input[type=checkbox]")) {
        event.preventDefault();
        timeline.toggle();
    }
    const across = { ArrowLeft: -1, ArrowRight: 1 }[event.key], down = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (across && kind === "sweep") {
        event.preventDefault();
        choose(Math.max(0, Math.min(axis.texts.length - 1, state.place + across)));
    }
    if (down && kind === "rows" && event.target.closest("#hero")) {
        const able = pickable();
        event.preventDefault();
        choose(0, { picked: able[(able.indexOf(state.picked) + down + able.length) % able.length] }, true);
    }
});

/* ---- print ---- */

/* Prints the figures as they are on the screen, but smaller, because they cannot be drawn again for the width of the
 * paper. */
const PAPER = 700, screenStyles = new Map();

/* Paper cannot scroll, so a wide table turns its headings, and then gets smaller.  Its font is already smaller in print
 * than on the screen. */
function fitToPaper(table) {
    const FONT_IN_PRINT = 12 / 14, LEGIBLE = 0.75, fit = () => Math.min(1, PAPER / (FONT_IN_PRINT * table.offsetWidth));
    screenStyles.set(table, table.style.cssText);
    table.style.width = "min-content";
    if (fit() < LEGIBLE) table.style.setProperty("--heading", "vertical-rl");
    Object.assign(table.style, { zoom: fit(), width: "" });
}

addEventListener("beforeprint", () => {
    const figures = [...document.querySelectorAll("#stage, .first > *, .pair, .chart, .canvas")];
    const sizes = figures.map((e) => {
        const { width, height, display, gridTemplateColumns } = getComputedStyle(e);
        return { width, ...e.matches(".chart, .canvas") && { height }, ...display === "grid" && { gridTemplateColumns },
            ...e.matches("#stage") && { zoom: Math.min(1, PAPER / parseFloat(width)) } };
    });
    figures.forEach((e, i) => { screenStyles.set(e, e.style.cssText), Object.assign(e.style, sizes[i]); });
    for (const details of document.querySelectorAll("section > details")) details.open = true;
    for (const table of document.querySelectorAll(".scroll > table")) fitToPaper(table);
});
addEventListener("afterprint", () => { for (const [e, text] of screenStyles) e.style.cssText = text; });
