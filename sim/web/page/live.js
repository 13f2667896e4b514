/* The live page.  The program simulates a whole publication at once and sends it; the page plays it slowly. */
"use strict";
const FIRST_MS = .001;
const AXIS_ROOM = 1.1;          /* the replay goes on after the last delivery, so that the needle does not cover it */
const socket = new WebSocket(`ws://${location.host}${location.pathname}live?${windowSecret()}`), send = (message) => socket.send(JSON.stringify(message));
const live = { world: null, panels: [], failures: [], published: false, starts: false, recorded: "", lastDots: [], repeated: -1,
    drives: false };
const slider = el($("#axis"), "input", { type: "range", min: 0, max: MOST, step: .01, value: 0, "aria-label": "share of the nodes crashed" });
const labels = ticks(0, 1, 10).map((v) => [v, el($("#axis"), "span", {}, `${Math.round(v * 100)}\u00a0%`)]);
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
        $("#pair").replaceChildren(), $("#repeated").hidden = true;
        document.body.classList.toggle("many", message.variants.length > 2);
        document.body.classList.toggle("four", message.variants.length === 4);
        live.panels = message.variants.map(makePanel);
        fillNetwork(), enableControls();
    },
    spread(message) {
        const panel = live.panels[message.variant], none = message.at.map((_, n) => n === live.world.source ? 0 : -1);
        live.failures = message.failures, live.age = message.age, live.published = !!message.published;
        panel.messages = message.messages, panel.copies = message.copies;
        panel.latency = message.latency;
        panel.spread = { at: live.published ? message.at : none, by: live.published ? message.by : none.map(() => -1),
            why: message.why, aside: message.aside, late: message.late, outages: live.failures.map(outageOf),
            down: openFailures().filter((f) => f[1] < 0).map((f) => f[0]), cuts: openFailures().filter((f) => f[1] >= 0).flatMap((f) => [f[0], f[1]]) };
        panel.overlay.show(panel.spread);
        if (!live.published) panel.overlay.over = Infinity;
        if (message.variant === live.panels.length - 1) refresh();
    },
    play() { timeline.pause(), live.starts = true, live.recorded = live.tapped = ""; },
    replay({ state: { part, speed, playing, recorded }, age }) {
        if (live.drives) return;
        setSpeed(speed), live.recorded = recorded;
        if (!live.published) return;
        timeline.pause();
        timeline.go(timeline.after(part * timeline.end, playing ? age / 1e6 : 0));
        if (playing && isSpreading()) timeline.play();
    },
    dots: addDots,
    scenario(message) {
        if (!live.drives) return;
        $("#ini").textContent = message.text, $("#repeats").textContent = live.world ? "the last publication" : "these runs";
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
        showTalk(message);
    },
    problem(message) {
        complain(message.text);
        for (const list of document.querySelectorAll("select[data-chosen]")) list.value = list.dataset.chosen;
        live.starts = false, repeatFrom(REPEATS);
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
    if (["spread", "talk"].includes(message.say)) complain("");
    if (said[message.say]) said[message.say](message);
});
socket.addEventListener("close", () => complain("The program has ended. Start it again with: banyan live"));

/* ---- the URL stores the state, as in #down=3,17&cut=0-2&mesh.protocol=gossip&loss=5 % ---- */

const given = new URLSearchParams(location.hash.slice(1)), chosen = new Set(given.keys());
chosen.delete("down"), chosen.delete("cut");

/* Returns the request that sets a name of the URL, without its value, and the present value. */
function settingOf(name) {
    const dot = name.lastIndexOf("."), variant = name.slice(0, dot), section = name.slice(dot + 1);
    const { setting } = live.world.variants.find((v) => dot > 0 && v.name === variant) ?? live.world.variants[0];
    return { request: dot > 0 ? { variant, section, key: "kind" } : { section: "network", key: name }, present: setting[section] };
}

function keep() {
    const down = openFailures().filter((f) => f[1] < 0).map((f) => f[0]), cut = openFailures().filter((f) => f[1] >= 0).map((f) => `${f[0]}-${f[1]}`);
    const kept = new URLSearchParams([...chosen].map((name) => [name, settingOf(name).present]).filter(([, value]) => value));
    if (down.length) kept.set("down", down);
    if (cut.length) kept.set("cut", cut);
    history.replaceState(null, "", `#${kept}`);
}
function choose(message) {
    chosen.add(message.variant ? `${message.variant}.${message.section}` : message.key);
    moveOn({ do: "set", ...message });
}
/* Restores the state from the URL, only once, and only if the viewer has control on arrival.  It sends only what the
 * world lacks, so a reload keeps the publication. */
function restore() {
    const wishes = live.drives && live.world ? [...given] : [];
    for (const name of [...given.keys()]) given.delete(name);

    for (const [name, value] of wishes) {
        if (name === "down") {
            const nodes = value.split(",").map(Number).filter((node) => !isDown(node));
            if (nodes.length) send({ do: "fail", nodes, at: 0 });
        } else if (name === "cut") {
            const links = value.split(",").map((pair) => pair.split("-").map(Number));
            for (const link of links) if (!isDown(...link)) send({ do: "fail", link, at: 0 });
        } else if (settingOf(name).present !== value) {
            choose({ ...settingOf(name).request, value });
        }
    }
}

/* ---- overlays ---- */

const openFailures = () => live.failures.filter((f) => f[3] < 0);
const shareDown = () => openFailures().filter((f) => f[1] < 0).length / live.world.nodes;
const isDown = (node, other = -1) => openFailures().some((f) => f[0] === node && f[1] === other);

/* The times are a little early, so that the moment of a click shows its effect, also at 0 and after rounding. */
const outageOf = ([node, other, from, until]) => ({ node, other, from: from - FIRST_MS, until: until < 0 ? Infinity : until - FIRST_MS });

function isShownDown(node, other = -1) {
    const { down, cuts } = live.panels[0].overlay.state();
    return other < 0 ? down.has(node) : cuts.some((end, i) => i % 2 === 0 && end === node && cuts[i + 1] === other);
}

/* The scenario's `own` value stays in the menu. */
function select(box, name, values, own, chosen, change) {
    const label = el(box, "label", {}, name), list = el(label, "select");
    for (const value of values.includes(own) ? values : [own, ...values]) el(list, "option", { value }, value);
    list.value = list.dataset.chosen = chosen;
    list.addEventListener("change", () => change(list.value));
}
function makePanel(variant, i) {
    const { choices } = live.world, box = el($("#pair"), "div", { class: `overlay v${i % 12}` });
    for (const part of variant.color ? ["", "-ink"] : []) document.documentElement.style.setProperty(`--v${i % 12}${part}`, variant.color);
    el(box, "h3", {}, variant.label);
    el(box, "p", { class: "soft about", title: variant.about }, variant.about);
    const kinds = el(box, "div", { class: "kinds" });
    for (const section of ["overlay", "protocol"])
        select(kinds, "", choices[section], variant.own[section], variant.setting[section],
            (value) => choose({ variant: variant.name, section, key: "kind", value }));
    const counts = el(box, "ul", { class: "counts" }), results = el(box, "div", { class: "results" });
    const delay = el(results, "p", { class: "latency" }), cost = el(results, "p", { class: "cost" });
    const canvas = el(box, "div", { class: "canvas" });
    const overlay = new LiveOverlay(canvas, live.world, variant, `v${i % 12}`);
    overlay.listen(hover, { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 });
    overlay.canvas.addEventListener("click", () => strike(overlay));
    overlay.canvas.addEventListener("keydown", (event) => { if (event.key === "Enter" && overlay.hover >= 0) toggle(overlay.hover); });
    return { name: variant.label, overlay, counts, delay, cost, messages: 0, copies: 0, setting: variant.setting, dots: [], earlier: [] };
}

function fillNetwork() {
    const { choices, variants: [{ own, setting }] } = live.world;
    $("#network").replaceChildren();
    for (const key of ["latency", "loss"])
        select($("#network"), key, choices[key], own[key], setting[key], (value) => choose({ section: "network", key, value }));
}

/* Selects a node in all overlays, or a link in the overlay `from`, and says what a click does. */
function hover(node, from, link = null) {
    for (const { overlay } of live.panels) overlay.highlight(node, overlay === from ? link : null);
    live.pointed = node < 0 && !link ? null : from;
    if (!live.pointed) return tip.hide();

    const offer = (verb) => live.drives ? [`${live.isTouch ? "tap again" : "click"} to ${verb} it`] : [];
    if (link) return from.tellLink(link, isShownDown(...link) ? ["cut", ...offer("repair")] : offer("cut"));
    if (node === live.world.source) return from.tell(node, ["the source; it stays up"]);
    from.tell(node, isShownDown(node) ? ["down", ...offer("repair")] : [...describeNode(from, node), ...offer("crash")]);
}
/* Returns lines on a node that is up. */
function describeNode(overlay, node) {
    const at = overlay.at[node];
    if (overlay.state().aside.has(node)) return [overlay.asideWords];
    if (live.published && at >= 0 && at <= overlay.time)
        return [`reached after ${duration(at)}, ${counted(overlay.path(node).length - 1, "hop", "hops")}`];
    if (!live.published || overlay.time < overlay.over) return ["up"];
    return [overlay.late.includes(node) ? "too late" : "up, but not reached", ...overlay.story(node)];
}
function toggle(node) {
    if (!live.drives || node === live.world.source) return;
    send({ do: isShownDown(node) ? "revive" : "fail", nodes: [node], at: now() });
}
/* Lets the selected node or link fail, or repairs it.  A finger cannot hover, so its first tap only shows the tooltip. */
function strike({ hover: node, link }) {
    const target = String(link ?? node), isConfirmed = !live.isTouch || live.tapped === target;
    live.tapped = target;
    if (!isConfirmed || !live.drives) return;

    if (link) send({ do: isShownDown(...link) ? "revive" : "fail", link, at: now() });
    else if (node >= 0) toggle(node);
}
addEventListener("pointerdown", (event) => { live.isTouch = event.pointerType === "touch"; });

/* ---- the publication over time ---- */

/* Tells the other viewers where the replay is. */
function steered() {
    if (!live.drives) return;
    if (!isSpreading() || live.recorded) record();
    send({ do: "replay", part: timeline.time / timeline.end, speed: timeline.speed, playing: !!timeline.playing, recorded: live.recorded });
}
function setSpeed(speed) { timeline.speed = speed, $("#speed").value = speed; }

function refresh() {
    const end = AXIS_ROOM * Math.max(0, ...live.panels.map(({ spread }) => Math.max(0, ...spread.at))) || EMPTY_AXIS_MS;
    timeline.set(live.panels.map(({ overlay, name }, color) => ({ name, color, of: Math.max(1, overlay.up),
        times: overlay.receivers.map((n) => overlay.at[n]) })), end);
    if (document.activeElement !== slider) slider.max = mostCrashed(), slider.value = shareDown();
    for (const [v, label] of labels) label.classList.toggle("on", Math.abs(v - slider.value) < .005);
    if (live.starts || !live.published) timeline.pause(), timeline.time = 0;
    timeline.go(timeline.time);
    if (live.starts) live.starts = false, timeline.play();
    if (live.published) steered();
    if (live.pointed && tip.isShown()) hover(live.pointed.hover, live.pointed, live.pointed.link);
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
/* Counts as the legends do: the nodes that are up at the end. */
function outcome({ overlay }) {
    const { reached, up } = overlay.counts(Infinity);
    return { down: overlay.down.size, others: up, reached };
}

/* A change at the first moment of the replay counts as one before the publication. */
const failuresOfReplay = () => live.failures.filter((f) => f[3] < 0 || f[3] > FIRST_MS);

/* Counts the nodes that were down before the publication, and those that crashed or were restored on the way. */
function crashes() {
    const nodes = failuresOfReplay().filter((f) => f[1] < 0), crashed = nodes.filter((f) => f[2] > FIRST_MS).length;
    return { before: nodes.length - crashed, crashed, restored: nodes.filter((f) => f[3] >= 0).length };
}

const latencyOf = ({ latency }) => latency ? `latency p50 ${duration(latency.p50)}, p99 ${duration(latency.p99)}` : "latency: no deliveries";

/* For example "120 copies (1.0 per delivery), 481 control". */
function costOf({ overlay, messages, copies }) {
    const reached = overlay.receivers.length, each = reached ? ` (${(copies / reached).toFixed(1)} per delivery)` : "";
    return `${counted(copies, "copy", "copies")}${each}${messages > copies ? `, ${group(messages - copies)} control` : ""}`;
}

/* Sends a message that ends the replay.  Its publication still gets its dots. */
function moveOn(message) { record(), send(message); }

/* For example "3 of 121 nodes are down", or "1 node was down, and 1 node was restored on the way". */
function describeCrashes() {
    const { before, crashed, restored } = crashes(), { nodes } = live.world;
    const changes = [...crashed ? [`${counted(crashed, "node", "nodes")} crashed`] : [],
        ...restored ? [`${counted(restored, "node was", "nodes were")} restored`] : []];
    if (!changes.length) return before ? `${group(before)} of ${group(nodes)} nodes ${before > 1 ? "are" : "is"} down` : "No node is down";
    return `${before ? `${counted(before, "node was", "nodes were")} down, and ` : ""}${changes.join(" and ")} on the way`;
}
function describeCuts() {
    const links = failuresOfReplay().filter((f) => f[1] >= 0), repaired = links.filter((f) => f[3] >= 0).length;
    return (links.length > repaired ? `${counted(links.length - repaired, "link is", "links are")} cut. ` : "")
        + (repaired ? `${counted(repaired, "link was", "links were")} cut for a time. ` : "");
}

function say() {
    const box = $("#answer");
    if (!live.panels.length) return;
    if (!live.published) { box.textContent = "Crash some nodes, then publish: how do delivery ratio, latency and cost change?"; return; }
    box.replaceChildren(`${describeCuts()}${describeCrashes()}: `);
    live.panels.forEach((panel, i) => {
        const { reached, others } = outcome(panel), { copies, messages } = panel, small = messages - copies;
        const cost = small ? `${counted(copies, "copy", "copies")} and ${counted(small, "control message", "control messages")}`
            : counted(messages, "message", "messages");
        el(box, "span", { class: `t v${i % 12}` }, panel.name);
        const who = panel.spread.aside.length ? "members" : "others";
        const whom = others ? `${reached === others ? "all" : `${group(reached)} of the`} ${group(others)} ${who}` : "nobody";
        box.append(` reaches ${whom} with ${cost}`,
            i === live.panels.length - 1 ? "." : "; ");
    });
    if (live.age > 0) box.append(` The last failure or repair was ${duration(live.age)} before this publication.`);
}

/* ---- buttons ---- */

let waiting = 0;
slider.addEventListener("input", () => {
    clearTimeout(waiting);
    waiting = setTimeout(() => send({ do: "share", share: +slider.value, at: now() }), 60);
});
$("#publish").addEventListener("click", () => moveOn({ do: "publish" }));
$("#many").addEventListener("click", () => repeatFrom(live.repeated < 0 ? 0 : REPEATS));
$("#others").addEventListener("click", () => moveOn({ do: "others" }));
$("#revive").addEventListener("click", () => send({ do: "repair", at: now() }));
$("#save").addEventListener("click", () => send({ do: "save" }));
$("#speed").addEventListener("change", () => { setSpeed(+$("#speed").value), steered(); });
for (const button of document.querySelectorAll(".reset")) button.addEventListener("click", () => {
    chosen.clear(), talk.targets = {}, repeatFrom(REPEATS);
    timeline.pause(), send({ do: "reset" });
});
document.addEventListener("keydown", (event) => {
    if (event.key === "Escape") hover(-1);
    if (event.key === " " && event.target === document.body && live.drives && live.world) event.preventDefault(), moveOn({ do: "publish" });
});
fitted($("#chart"), draw);
