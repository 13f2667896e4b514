/* The live page.  The program simulates a whole publication at once and sends it; the page plays it slowly. */
"use strict";
const MOST = .6, LINK_REACH = 7, EARLIER_CURVES = 2, LABEL_WIDTH = 46, FIRST_MS = .001;
const socket = new WebSocket(`ws://${location.host}${location.pathname}live?${windowSecret()}`), send = (message) => socket.send(JSON.stringify(message));
const live = { world: null, panels: [], failures: [], published: false, starts: false, recorded: false, drives: false };
const slider = el($("#axis"), "input", { type: "range", min: 0, max: MOST, step: .01, value: 0, "aria-label": "share of the nodes crashed" });
const labels = [0, .1, .2, .3, .4, .5, .6].map((v) => [v, el($("#axis"), "span", {}, `${Math.round(v * 100)}\u00a0%`)]);
const timeline = new Timeline($("#time"), $("#play"), { seconds: 8, go: moment, steered });

/* During a replay, also a paused one, a change applies at the time shown.  Time 0 means "before the next publication". */
const isSpreading = () => live.published && timeline.time < timeline.end;
const now = () => isSpreading() ? Math.max(timeline.time, FIRST_MS) : 0;

/* The server recognizes a reloaded window by its secret.  It is stored only during the reload, because a duplicated
 * window would inherit it. */
function windowSecret() {
    const fresh = crypto.getRandomValues(new Uint32Array(3)).join("-");
    try {
        const secret = sessionStorage.getItem("secret") ?? fresh;
        sessionStorage.removeItem("secret");
        addEventListener("pagehide", () => sessionStorage.setItem("secret", secret));
        return secret;
    } catch { return fresh; }       /* the browser forbids storage */
}

/* ---- messages from the server ---- */

const said = {
    world(message) {
        hover(-1), timeline.pause(), showPart("stage");
        live.world = message, live.published = false;
        $("#title").textContent = `Live: ${message.title}`, $("#without").textContent = message.without;
        $("#pair").replaceChildren();
        document.body.classList.toggle("many", message.variants.length > 2);
        live.panels = message.variants.map(makePanel);
        fillNetwork(), enableControls();
    },
    spread(message) {
        const panel = live.panels[message.variant], none = message.at.map((_, n) => n === live.world.source ? 0 : -1);
        live.failures = message.failures, live.published = !!message.published;
        panel.messages = message.messages, panel.copies = message.copies;
        panel.latency = message.latency;
        panel.spread = { at: live.published ? message.at : none, by: live.published ? message.by : none.map(() => -1),
            why: message.why, aside: message.aside, late: message.late, outages: live.failures.map(outageOf),
            down: openFailures().filter((f) => f[1] < 0).map((f) => f[0]), cuts: openFailures().filter((f) => f[1] >= 0).flatMap((f) => [f[0], f[1]]) };
        panel.overlay.show(panel.spread);
        if (!live.published) panel.overlay.over = Infinity;
        if (message.variant === live.panels.length - 1) refresh();
    },
    play() { timeline.pause(), live.starts = true, live.recorded = false; },
    replay({ state: { part, speed, playing, recorded }, age }) {
        if (live.drives) return;
        setSpeed(speed), live.recorded = recorded;
        if (!live.published) return;
        timeline.pause();
        timeline.go(timeline.after(part * timeline.end, playing ? age / 1e6 : 0));
        if (playing && isSpreading()) timeline.play();
    },
    dots({ share, variants }) {
        variants.forEach(({ reached, setting }, i) => reached >= 0 && dotsOf(live.panels[i], setting).push([share, reached]));
        cancelAnimationFrame(live.drawing), live.drawing = requestAnimationFrame(draw);      /* many may follow */
    },
    scenario(message) {
        if (!live.drives) return;
        $("#ini").textContent = message.text;
        $("#file").href = URL.createObjectURL(new Blob([message.text], { type: "text/plain" }));
        $("#dialog").showModal();
    },
    role(message) {
        live.drives = message.drives;
        document.body.classList.toggle("watching", !message.drives);
        enableControls(), restore();
        if (live.published && !isSpreading()) steered();        /* it may have ended while no viewer had control */
        const others = message.viewers - 1;
        $("#role").textContent = (message.drives ? "You decide what happens" : "You watch; another viewer decides") + (others ? `; ${others} other viewer${others > 1 ? "s" : ""}.` : ".");
    },
    talk(message) {
        tip.hide(), showPart("talk");
        $("#title").textContent = `Live: ${message.title}`, $("#without").textContent = message.without;
        $("#answer").textContent = "Let a process, a host or a link fail: what do the others notice, and when?";
        live.talk = message, fillTargets();
        $("#charts").replaceChildren();
        message.charts.forEach((chart, i) => {
            if (!chart) return;
            if (message.variants.length > 1) el($("#charts"), "h2", {}, message.variants[i]);
            new Sequence(el($("#charts"), "div", { class: "talk" })).show(chart);
        });
    },
    problem(message) {
        complain(message.text);
        for (const list of document.querySelectorAll("select[data-chosen]")) list.value = list.dataset.chosen;
        if (live.asked) live.asked.before === null ? chosen.delete(live.asked.name) : chosen.set(live.asked.name, live.asked.before);
        live.asked = null, live.starts = false;
    },
};
function showPart(id) { $("#stage").hidden = $("#buttons").hidden = id !== "stage", $("#talk").hidden = id !== "talk"; }
/* Those who watch see the settings and the replay, but cannot change them. */
function enableControls() {
    for (const control of document.querySelectorAll("#stage select, #network select, #axis input")) control.disabled = !live.drives;
    for (const control of document.querySelectorAll("#play, #time input")) control.disabled = !live.drives || !live.published;
}
function complain(text) { $("#problem").textContent = text, $("#problem").hidden = !text; }
socket.addEventListener("message", (event) => {
    const message = JSON.parse(event.data);
    if (["spread", "talk"].includes(message.say)) complain(""), live.asked = null;
    if (said[message.say]) said[message.say](message);
});
socket.addEventListener("close", () => complain("The program has ended. Start it again with: banyan live"));

/* ---- the URL stores the state, as in #down=3,17&cut=0-2&mesh.protocol=gossip&loss=5 % ---- */

const given = new URLSearchParams(location.hash.slice(1)), chosen = new URLSearchParams(given);
chosen.delete("down"), chosen.delete("cut");

function keep() {
    const down = openFailures().filter((f) => f[1] < 0).map((f) => f[0]), cut = openFailures().filter((f) => f[1] >= 0).map((f) => `${f[0]}-${f[1]}`);
    const kept = new URLSearchParams(chosen);
    if (down.length) kept.set("down", down);
    if (cut.length) kept.set("cut", cut);
    history.replaceState(null, "", `#${kept}`);
}
function choose(message) {
    const name = message.variant ? `${message.variant}.${message.section}` : message.key;
    live.asked = { name, before: chosen.get(name) };
    chosen.set(name, message.value);
    moveOn({ do: "set", ...message });
}
/* Restores the state from the URL, only once, and only if the viewer has control on arrival.  It sends only what the
 * world lacks, so a reload keeps the publication. */
function restore() {
    const wishes = live.drives && live.world ? [...given] : [];
    for (const name of [...given.keys()]) given.delete(name);

    for (const [name, value] of wishes) {
        const dot = name.lastIndexOf("."), variant = name.slice(0, dot), section = name.slice(dot + 1);
        const { setting } = live.world.variants.find((v) => dot > 0 && v.name === variant) ?? live.world.variants[0];
        if (name === "down") {
            const nodes = value.split(",").map(Number).filter((node) => !isDown(node));
            if (nodes.length) send({ do: "fail", nodes, at: 0 });
        } else if (name === "cut") {
            const links = value.split(",").map((pair) => pair.split("-").map(Number));
            for (const link of links) if (!isDown(...link)) send({ do: "fail", link, at: 0 });
        } else if (setting[section] !== value) {
            chosen.delete(name);
            choose(dot > 0 ? { variant, section, key: "kind", value } : { section: "network", key: name, value });
        }
    }
}

/* ---- overlays ---- */

const openFailures = () => live.failures.filter((f) => f[3] < 0);
const isDown = (node, other = -1) => openFailures().some((f) => f[0] === node && f[1] === other);

/* The times are a little early, so that the moment of a click shows its effect, also at 0 and after rounding. */
const outageOf = ([node, other, from, until]) => ({ node, other, from: from - FIRST_MS, until: until < 0 ? Infinity : until - FIRST_MS });

function isShownDown(node, other = -1) {
    const { down, cuts } = live.panels[0].overlay.state();
    return other < 0 ? down.has(node) : cuts.some((end, i) => i % 2 === 0 && end === node && cuts[i + 1] === other);
}

function select(box, name, values, chosen, change) {
    const label = el(box, "label", {}, name), list = el(label, "select");
    if (!values.includes(chosen)) el(list, "option", { value: "" }, chosen);
    for (const value of values) el(list, "option", { value }, value);
    list.value = list.dataset.chosen = values.includes(chosen) ? chosen : "";
    list.addEventListener("change", () => { if (list.value) change(list.value); });
}
function makePanel(variant, i) {
    const { nodes, source, choices } = live.world, box = el($("#pair"), "div", { class: `overlay v${i % 12}` });
    for (const part of variant.color ? ["", "-ink"] : []) document.documentElement.style.setProperty(`--v${i % 12}${part}`, variant.color);
    el(box, "h3", {}, variant.label);
    el(box, "p", { class: "soft about" }, variant.about);
    const kinds = el(box, "div", { class: "kinds" });
    for (const section of ["overlay", "protocol"])
        select(kinds, "", choices[section], variant.setting[section], (value) => choose({ variant: variant.name, section, key: "kind", value }));
    const counts = el(box, "ul", { class: "counts" }), results = el(box, "div", { class: "results" });
    const delay = el(results, "p", { class: "latency" }), cost = el(results, "p", { class: "cost" });
    const canvas = el(box, "div", { class: "canvas" });
    const overlay = new Overlay(canvas, { nodes, source, links: variant.links, names: live.world.numbers }, variant.by, `v${i % 12}`);
    overlay.listen(hover, { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 });
    overlay.canvas.addEventListener("click", (event) => strike(overlay, event));
    overlay.canvas.addEventListener("keydown", (event) => { if (event.key === "Enter" && overlay.hover >= 0) toggle(overlay.hover); });
    return { name: variant.label, overlay, counts, delay, cost, messages: 0, copies: 0, setting: variant.setting, dots: [], earlier: [] };
}

/* Dots of different settings must not form one curve.  Returns those of this setting; its curve becomes the latest. */
function dotsOf(panel, setting) {
    if (!differences(setting, panel.setting).length) return panel.dots;
    const curve = panel.earlier.find((old) => !differences(old.setting, setting).length) ?? { setting, dots: [] };
    panel.earlier = [...panel.earlier.filter((old) => old !== curve), curve];
    return curve.dots;
}

const differences = (setting, other) => Object.keys(setting).filter((key) => setting[key] !== other[key])
    .map((key) => key === "loss" ? `loss ${setting.loss}` : setting[key]);

function fillNetwork() {
    const { choices, variants: [{ setting }] } = live.world;
    $("#network").replaceChildren();
    for (const key of ["latency", "loss"])
        select($("#network"), key, choices[key], setting[key], (value) => choose({ section: "network", key, value }));
}

function hover(node, from) {
    for (const { overlay } of live.panels) if (overlay.hover !== node) overlay.hover = node, overlay.draw();
    live.pointed = node < 0 ? null : from;
    if (node < 0) return tip.hide();
    const state = from.state();
    const at = from.at[node], down = state.down.has(node), offer = (verb) => live.drives ? `: click to ${verb} it` : "";
    from.tell(node, [node === live.world.source ? "the source; it stays up" : down ? `down${offer("repair")}`
        : live.published && at >= 0 && at <= from.time ? `reached after ${duration(at)}, ${from.path(node).length - 1} hops` : `up${offer("crash")}`,
    ...state.aside.has(node) ? [from.asideWords] : [],
    ...live.published && !down && from.time >= from.over ? from.story(node) : []]);
}
function toggle(node) {
    if (!live.drives || node === live.world.source) return;
    send({ do: isShownDown(node) ? "revive" : "fail", nodes: [node], at: now() });
}
/* Crashes or repairs the node under the pointer, or else the nearest link. */
function strike(overlay, event) {
    const node = overlay.pick(event), box = overlay.canvas.getBoundingClientRect(), x = event.clientX - box.left, y = event.clientY - box.top;
    if (node >= 0) return toggle(node);
    let best = null, least = LINK_REACH;
    for (let i = 0; i < overlay.links.length; i += 2) {
        const [a, b] = [overlay.links[i], overlay.links[i + 1]], dx = overlay.px[b] - overlay.px[a], dy = overlay.py[b] - overlay.py[a];
        const part = Math.max(0, Math.min(1, ((x - overlay.px[a]) * dx + (y - overlay.py[a]) * dy) / (dx * dx + dy * dy || 1)));
        const away = Math.hypot(x - overlay.px[a] - part * dx, y - overlay.py[a] - part * dy);
        if (away < least) least = away, best = [Math.min(a, b), Math.max(a, b)];
    }
    if (!best || !live.drives) return;
    send({ do: isShownDown(...best) ? "revive" : "fail", link: best, at: now() });
}

/* ---- the publication over time ---- */

/* Tells the other viewers where the replay is. */
function steered() {
    if (!live.drives) return;
    if (!isSpreading()) record();
    send({ do: "replay", part: timeline.time / timeline.end, speed: timeline.speed, playing: !!timeline.playing, recorded: live.recorded });
}
function setSpeed(speed) { timeline.speed = speed, $("#speed").value = speed; }

function refresh() {
    const down = openFailures().filter((f) => f[1] < 0).length;
    const end = Math.max(0, ...live.panels.map(({ spread }) => Math.max(0, ...spread.at))) || EMPTY_AXIS_MS;
    timeline.set(live.panels.map(({ overlay, name }, color) => ({ name, color, of: Math.max(1, overlay.up),
        times: overlay.receivers.map((n) => overlay.at[n]) })), end);
    if (document.activeElement !== slider) slider.value = down / live.world.nodes;
    for (const [v, label] of labels) label.classList.toggle("on", Math.abs(v - slider.value) < .005);
    if (live.starts || !live.published) timeline.pause(), timeline.time = 0;
    timeline.go(timeline.time);
    if (live.starts) live.starts = false, timeline.play();
    if (live.published) steered();
    if (live.pointed && tip.isShown()) hover(live.pointed.hover, live.pointed);
    enableControls(), draw(), keep();
}
function moment(time, end) {
    for (const { overlay, counts, name } of live.panels)
        overlay.time = end && live.published ? Infinity : time, overlay.draw(), overlay.tally(counts, name);
    $("#clock").textContent = !live.published ? "ready" : end ? "at the end" : `after ${duration(time)}`;
    for (const panel of live.panels) {
        panel.delay.textContent = live.published && end ? latencyOf(panel) : "";
        panel.cost.textContent = live.published && end ? costOf(panel) : "";
    }
    if (!isSpreading()) say();
    else $("#answer").textContent = `The publication spreads.${live.drives ? " Click a node to crash it on the way." : ""}`;
}
/* Counts as the legends do: the nodes that are up at the end.  `late` of the `down` nodes crashed on the way. */
function outcome({ overlay }) {
    const late = openFailures().filter((f) => f[1] < 0 && f[2] > 0).length, { reached, up } = overlay.counts(Infinity);
    return { down: overlay.down.size, late, others: up, reached };
}

const counted = (count, one, many) => `${group(count)} ${count === 1 ? one : many}`;

const latencyOf = ({ latency }) => latency ? `latency p50 ${duration(latency.p50)}, p99 ${duration(latency.p99)}` : "latency: no deliveries";

/* For example "120 copies (1.0 per delivery), 481 control". */
function costOf({ overlay, messages, copies }) {
    const reached = overlay.receivers.length, each = reached ? ` (${(copies / reached).toFixed(1)} per delivery)` : "";
    return `${counted(copies, "copy", "copies")}${each}${messages > copies ? `, ${group(messages - copies)} control` : ""}`;
}

/* The server keeps the dots, and sends them to all viewers.  The chart is about crashes, so a publication with cut links
 * adds none. */
function record() {
    if (!live.published || live.recorded || live.starts) return;
    live.recorded = true;
    if (openFailures().some((f) => f[1] >= 0)) return;
    const variants = live.panels.map((panel) => {
        const { others, reached } = outcome(panel);
        return { reached: others ? reached / others : -1, setting: panel.setting };
    });
    send({ do: "dots", say: "dots", share: outcome(live.panels[0]).down / live.world.nodes, variants });
}
/* Sends a message that ends the replay.  Its publication still gets its dots. */
function moveOn(message) { record(), send(message); }

function say() {
    const box = $("#answer");
    if (!live.panels.length) return;
    if (!live.published) { box.textContent = "Crash some nodes, then publish: how do delivery ratio, latency and cost change?"; return; }
    const { down, late } = outcome(live.panels[0]), before = down - late;
    const crashed = `${counted(late, "node", "nodes")} crashed on the way`;
    box.replaceChildren(!late ? `${before ? `${group(before)} of ${group(live.world.nodes)} nodes ${before > 1 ? "are" : "is"}` : "No node is"} down: `
        : before ? `${counted(before, "node was", "nodes were")} down, and ${crashed}: ` : `${crashed}: `);
    const cuts = live.panels[0].spread.cuts.length / 2;
    if (cuts) box.prepend(`${counted(cuts, "link is", "links are")} cut. `);
    live.panels.forEach((panel, i) => {
        const { reached, others } = outcome(panel), { copies, messages } = panel, small = messages - copies;
        const cost = small ? `${counted(copies, "copy", "copies")} and ${counted(small, "control message", "control messages")}`
            : counted(messages, "message", "messages");
        el(box, "span", { class: `t v${i % 12}` }, panel.name);
        const who = panel.spread.aside.length ? "members" : "others";
        box.append(` reaches ${reached === others ? "all" : `${group(reached)} of the`} ${group(others)} ${who} with ${cost}`,
            i === live.panels.length - 1 ? "." : "; ");
    });
}

/* ---- one dot for each publication; a line joins their means ---- */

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
    const x = linear(0, MOST, 56, w - names), y = linear(0, 1, h - 14, 36);
    el(svg, "text", { class: "y-label", x: 0, y: 16, style: "fill:var(--ink)" }, "delivery ratio");
    for (const v of [0, .2, .4, .6, .8, 1]) {
        el(svg, "line", { x1: 46, x2: w - names, y1: y(v), y2: y(v), stroke: "var(--rule)" });
        el(svg, "text", { x: 38, y: y(v) + 4.5, "text-anchor": "end" }, `${Math.round(v * 100)}\u00a0%`);
    }
    slider.style.left = `${x(0) - 12}px`, slider.style.width = `${x(MOST) - x(0) + 24}px`;
    const isCrowded = x(.1) - x(0) < LABEL_WIDTH;
    labels.forEach(([v, label], i) => { label.style.left = `${x(v)}px`, label.hidden = isCrowded && i % 2 === 1; });
    el(svg, "line", { x1: x(+slider.value), x2: x(+slider.value), y1: 28, y2: h, stroke: "var(--ink)", "stroke-width": 1.5 });
    const ends = curves.map((curve) => drawDots(svg, curve, x, y)).filter(Boolean);
    apart(ends, 18, y(0));
    for (const end of ends)
        shorten(el(svg, "text", { class: `v${end.i % 12}`, x: w - names + 8, y: end.y + 5, style: style(end) }, end.name), names - 8);
}

/* An earlier curve is pale. */
function drawDots(svg, { i, name, dots, old }, x, y) {
    const g = el(svg, "g", { class: `curve v${i % 12}`, opacity: old ? .3 : 1 }), bins = new Map();
    for (const [a, b] of dots) {
        const bin = Math.round(a * 20);
        bins.set(bin, [...(bins.get(bin) || []), [a, b]]);
        el(g, "path", { d: shape(i, 3.6), transform: `translate(${x(Math.min(a, MOST))},${y(b)})`, fill: "var(--c)", "fill-opacity": .45 });
    }
    const mean = (bin, k) => bin.reduce((sum, dot) => sum + dot[k], 0) / bin.length;
    const means = [...bins.values()].map((bin) => [mean(bin, 0), mean(bin, 1)]).sort((a, b) => a[0] - b[0]);
    if (means.length > 1) el(g, "path", { d: `M${means.map(([a, b]) => `${x(Math.min(a, MOST))},${y(b)}`).join("L")}`, fill: "none", stroke: "var(--c)", "stroke-width": 2.5, "stroke-dasharray": dash(i) });
    return means.length ? { i, name, old, y: y(means.at(-1)[1]) } : null;
}

/* ---- processes that communicate ---- */

function fillTargets() {
    const { nodes, numbers, processes } = live.talk, kind = $("#kind").value, hosts = Array.from({ length: Math.min(nodes, 50) }, (_, n) => numbers ? numbers[n] : n), box = $("#target"), before = box.value;
    const targets = kind === "process-crash" ? processes : kind === "host-crash" ? hosts.map((n) => `n${n}`) : hosts.flatMap((a, i) => hosts.slice(i + 1).map((b) => `${a}-${b}`));
    box.replaceChildren();
    for (const target of targets.slice(0, 300)) el(box, "option", { value: target }, target);
    if (targets.includes(before)) box.value = before;
}
$("#kind").addEventListener("change", fillTargets);
$("#break").addEventListener("click", () => send({ do: "break", kind: $("#kind").value, target: $("#target").value, at: +$("#at").value }));
$("#repair").addEventListener("click", () => send({ do: "repair" }));
$("#keep").addEventListener("click", () => send({ do: "save" }));

/* ---- buttons ---- */

let waiting = 0;
slider.addEventListener("input", () => {
    clearTimeout(waiting);
    waiting = setTimeout(() => send({ do: "share", share: +slider.value, at: now() }), 60);
});
$("#publish").addEventListener("click", () => moveOn({ do: "publish" }));
$("#many").addEventListener("click", () => send({ do: "repeat", times: 50, share: MOST }));
$("#others").addEventListener("click", () => moveOn({ do: "others" }));
$("#revive").addEventListener("click", () => send({ do: "repair", at: now() }));
$("#save").addEventListener("click", () => send({ do: "save" }));
$("#speed").addEventListener("change", () => { setSpeed(+$("#speed").value), steered(); });
for (const button of document.querySelectorAll(".reset")) button.addEventListener("click", () => {
    for (const name of [...chosen.keys()]) chosen.delete(name);
    live.recorded = true, send({ do: "reset" });
});
document.addEventListener("keydown", (event) => {
    if (event.key === "Escape") hover(-1);
    if (event.key === " " && event.target === document.body && live.drives) event.preventDefault(), moveOn({ do: "publish" });
});
fitted($("#chart"), draw);
