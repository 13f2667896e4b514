// SPDX-License-Identifier: GPL-3.0-or-later
// Drives the live page through failures that last for several publications; usage: node repair.js DIRECTORY BANYAN SCENARIOS
"use strict";
const fs = require("fs"), path = require("path"), { execFileSync } = require("child_process");
const { Browser, placeOf, result, done } = require("../page/browser.js");
const { visit } = require("./visit.js");
const [directory, banyan, scenarios] = process.argv.slice(2), browser = new Browser(path.join(directory, "driver.log"));

/* Node 0 publishes.  Each broker serves four clients, and nodes 1 to 3 have three children each in the tree.  A failure
 * is noticed after 3.8 to 4 s, so between the second and the third publication. */
const DESIGNS = `[network]\nlatency = 10 ms\n[overlay]\nnodes = 15
[variant broker]\nprotocol.kind = broker\nprotocol.brokers = 1..3\nprotocol.heartbeat = 200 ms\nprotocol.timeout = 4 s
[variant repaired]\noverlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree\nprotocol.repair = grandparent
protocol.heartbeat = 200 ms\nprotocol.timeout = 4 s
[variant plain]\noverlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree
[workload news]\nkind = publish\n`;

/* Node 2 is down for publications 2 to 4, and node 3 from publication 7 on. */
const STREAM = `publications = 9\nstart = 2 s\ninterval = 2 s\n[scenario]\nties = by-number\n[record]\ndeliveries = yes
[failure first]\nkind = crash\nnodes = 2\nat = 3 s\nrecover-after = 6 s\n[failure second]\nkind = crash\nnodes = 3\nat = 13 s\n`;

const RETAINING = `[network]\nlatency = 10 ms\n[overlay]\nnodes = 15
[protocol]\nkind = broker\nbrokers = 0..2\nheartbeat = 200 ms\ntimeout = 4 s\nretain = 1 min\n[workload news]\nkind = publish\nsource = 5\n`;

const PLUMTREE = `[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 9\n[protocol]\nkind = plumtree\n[workload news]\nkind = publish\n`;

const RING = PLUMTREE.replace("kind = plumtree", "kind = tree\nrepair = neighbor\nheartbeat = 50 ms").replace("nodes = 9", "nodes = 4");

function file(name, text) {
    fs.writeFileSync(path.join(directory, name), text);
    return path.join(directory, name);
}

const page = (expression) => browser.run(`return ${expression}`);
const text = (selector) => page(`$("${selector}").innerText.replace(/\\s/g, " ")`);

/* Runs a script in the page, and waits until the server has answered it. */
async function act(script) {
    await browser.run(`${script}; complain(""), send({ do: "nothing" })`);
    await browser.comes(`/unknown message/.test($("#problem").textContent)`);
    await browser.run(`complain("")`);
}

async function publish() {
    await act(`$("#publish").click()`);
    await act("timeline.seek(Infinity)");
}

/* Returns the rows of a query on the results of `banyan run`. */
function queryRun(scenario, sql) {
    const results = path.join(directory, `results-of-${path.basename(scenario)}`);
    execFileSync(banyan, ["run", scenario, "-o", results, "--format", "none", "--set", "scenario.replications=1"], { stdio: "ignore" });
    return execFileSync("sqlite3", [path.join(results, "results.db"), sql], { encoding: "utf8" }).trim().split("\n");
}

async function likeRun() {
    const shown = [[], [], []], legends = [];
    for (const node of [null, 2, null, null, 2, null, 3, null, null]) {
        if (node) await act(`toggle(${node})`);
        await publish();
        (await page("live.panels.map((panel) => outcome(panel).reached)")).forEach((reached, v) => shown[v].push(reached));
        legends.push(await page("live.panels.map((panel) => panel.counts.innerText).join('|')"));
    }

    const stream = queryRun(file("stream.ini", DESIGNS + STREAM), "SELECT delivered FROM publication ORDER BY run, publication");
    result(String(shown) === String(stream), "each publication reaches as many nodes as that of a stream with these failures", `${shown}\n${stream}`);
    result(String(shown[0].slice(0, 6)) === "14,9,9,13,14,14", "the clients of a broker miss two publications, and then move", shown[0]);
    result(String(shown[1].slice(0, 6)) === "14,10,10,13,14,14", "so do the orphans of a tree with repair", shown[1]);
    result(String(shown[2].slice(0, 6)) === "14,10,10,10,14,14", "those of a plain tree wait for the restart", shown[2]);
    result(!/moved/.test(legends[2]) && /4 moved to another broker\|[^|]*3 moved to another parent\|[^m]*$/.test(legends[3]),
        "the legends count the nodes that have moved", legends.join("\n"));
    result(/was 5 s before this publication/.test(await text("#answer")), "the headline has the age of the failure", await text("#answer"));

    await act(`$("#save").click()`);
    const saved = queryRun(file("saved.ini", await page(`$("#ini").textContent`)), "SELECT delivered FROM publication ORDER BY run");
    result(String(saved) === String(shown.map((counts) => counts.at(-1))), "the saved scenario has the past failures", saved);
    await browser.run(`$("#dialog").close()`);
}

async function sliderAfterRewind() {
    await act(`$(".reset").click()`), await publish();
    await act(`send({ do: "share", share: .4, at: 15 })`), await act(`send({ do: "share", share: .2, at: 5 })`);
    const failures = await page("live.failures");
    result(failures.length === 3 && failures.every(([, , from, until]) => from === 5 && until < 0), "the slider replaces its later changes", failures);
}

async function cutsAndAddress() {
    await act(`$(".reset").click()`), await act(`send({ do: "fail", link: [1, 4], at: 0 })`);
    await act(`choose({ variant: "plain", section: "overlay", key: "kind", value: "star" })`);
    result(!await page("live.failures.length"), "another overlay begins without cuts", await page("live.failures"));
    await act(`send({ do: "set", variant: "plain", section: "overlay", key: "kind", value: "chain" })`);
    result(await page("location.hash") === "#plain.overlay=chain", "the address follows a setting of another window", await page("location.hash"));
}

async function dots() {
    const shares = () => page(`live.panels[2].dots.map(([share]) => share * 15)`);
    await act(`$(".reset").click()`), await act(`send({ do: "fail", nodes: [3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14], at: 0 })`);
    await publish(), await browser.settle();
    const [dot, label] = await page(`[$("#chart .curve path"), labels[8][1]].map((e) => e.getBoundingClientRect()).map((box) => box.left + box.width / 2)`);
    result(Math.abs(dot - label) < 2, "with 12 of 15 nodes down, the dot stands at 80 %", [dot, label]);

    await browser.run(`window.labelled = new Set(), socket.addEventListener("message", () => labelled.add($("#many").textContent)), $("#many").click()`);
    await browser.comes("live.repeated < 0");
    const repeated = (await shares()).slice(1).map((nodes) => +nodes.toFixed(6));
    result(String(repeated) === String(Array.from({ length: 50 }, (_, i) => Math.round(9 * i / 49))), "repeated publications plot whole nodes", repeated);
    result(await page("labelled.size") === 50, "the button counts them", await page("[...labelled]"));
    result(/1 s after its crashes/.test(await text(".hero")), "and the page says how old their crashes are", await text(".hero"));
}

async function retainingBrokers() {
    const overlay = "live.panels[0].overlay";
    result(await page("live.world.source") === 5, "the source is that of the workload", await page("live.world.source"));
    result(String(await page(`${overlay}.core`)) === "0,1,2", "the brokers are marked", await page(`${overlay}.core`));

    const broker = await page(`[0, 1].find((n) => ${overlay}.near[5][0] !== n)`);
    const clients = await page(`${overlay}.near[${broker}].filter((n) => n > 2)`);
    await browser.point(placeOf(overlay, broker), true), await browser.comes("live.failures.length");
    result(/a broker.*down/.test(await text("#tip")), "a click crashes one", await text("#tip"));
    await browser.point("[5, 5]"), await publish();

    const times = await page(`[${clients}].map((n) => ${overlay}.at[n])`);
    result(times.length === 4 && times.every((time) => time > 2800 && time < 3200), "its clients catch up after the timeout", times);
    result(await page("timeline.end") > 1.05 * Math.max(...times), "the time axis goes on after that", await page("timeline.end"));
    const pictureAt = async (time) => {
        await page(`timeline.seek(${time})`), await browser.settle();
        return page(`${overlay}.canvas.toDataURL()`);
    };
    result(await pictureAt(500) === await pictureAt(2500), "no copy is under way while they wait", "");
    result(await pictureAt(Math.min(...times) - 5) !== await pictureAt(2500), "but just before it arrives", "");
    await browser.run("timeline.seek(Infinity)"), await browser.keep("brokers");

    await act(`$(".reset").click()`);
    await browser.point(`((a, b) => [(a[0] + b[0]) / 2, (a[1] + b[1]) / 2])(${placeOf(overlay, broker)}, ${placeOf(overlay, clients[0])})`, true);
    await browser.comes("live.failures.length"), await publish();
    result(/1 link is cut/.test(await text("#answer")) && await page(`${overlay}.at[${clients[0]}]`) > 2800,
        "a click cuts the line from a broker to its client", await text("#answer"));
}

/* On a ring, the nodes behind a crash are reached the other way round, at first only after a timeout. */
async function plumtree() {
    const last = async () => { await publish(); return page("Math.max(...live.panels[0].overlay.at)"); };
    await act("toggle(1)");
    const times = [await last(), await last(), await last()];
    result(times[0] > 70 && times[2] === 70, "Plumtree learns from the publications since a crash", times);
}

const menuOf = (panel, index) => `document.querySelectorAll("#pair .overlay")[${panel}].querySelectorAll("select")[${index}]`;
const pick = (menu, value) => act(`const menu = ${menu}; menu.value = "${value}", menu.dispatchEvent(new Event("change"))`);

/* Node 1 is a child of the source, and node 2 gets the publication the other way round after the repair. */
async function menus() {
    const state = () => page("live.panels.map((panel) => [outcome(panel).reached, panel.dots.length, panel.earlier.length])[0]");
    await act("toggle(1)"), await publish();
    result(String(await state()) === "2,1,0", "a tree on a ring repairs a crash", await state());
    result(/1 moved to another parent/.test(await text(".counts")), "the legend counts moves to a neighbor", await text(".counts"));

    await pick(menuOf(0, 1), "flood"), await publish(), await pick(menuOf(0, 1), "tree"), await publish();
    result(String(await state()) === "2,2,1", "going back in a menu restores the repair, and continues its curve", await state());

    await pick(`$("#network select")`, "50 ms"), await pick(`$("#network select")`, "10 ms"), await publish(), await browser.settle();
    result(String(await state()) === "2,3,1", "the scenario's latency stays in its menu", await state());

    const [dot, start, end, label] = await page(`((leader, dot, label) => [dot.transform.baseVal[0].matrix.e, leader.getPointAtLength(0).x,
        leader.getPointAtLength(1e6).y, +label.getAttribute("y")])(...["#chart .leader", "#chart .curve path", "#chart text.v0"].map((part) => $(part)))`);
    result(Math.abs(dot - start) < 1 && Math.abs(end - label) < 6, "a line leads from a curve to its label", [dot, start, end, label]);
}

async function manyVariants() {
    await browser.size(1280, 800), await act("toggle(1)"), await publish(), await browser.settle();
    const sizes = await page("live.panels.map(({ overlay }) => Math.min(overlay.canvas.clientWidth, overlay.canvas.clientHeight))");
    result(sizes.length === 9 && sizes.every((size) => size >= 230), "nine overlays scroll, and keep their size", sizes);
    const lefts = await page(`[...document.querySelectorAll("#time .halo")].map((name) => name.getBoundingClientRect().left - $("#play").getBoundingClientRect().right)`);
    result(lefts.length === 9 && lefts.every((left) => left > 0), "no name of a curve covers the button of the replay", lefts);
    await browser.keep("nine");
}

async function deployment() {
    await browser.size(1280, 800), await publish(), await browser.settle();
    const boxes = await page(`live.panels.map(({ overlay }) => overlay.canvas.getBoundingClientRect())
        .map(({ width, height, bottom }) => [Math.min(width, height), $("#pair").getBoundingClientRect().bottom - bottom])`);
    result(boxes.length === 4 && boxes.every(([size, below]) => size >= 200 && below > -1), "four overlays are in view, with 200 px each", boxes);
    const cores = await page("live.panels.map(({ overlay }) => overlay.core.map((n) => overlay.name(n)))");
    result(cores[0].includes("ap-edge1") && String(cores[1]) === String(cores[0]) && !cores[2].length, "brokers and core have their names", cores);
    await browser.keep("deployment");

    for (const protocol of ["flood", "broker"]) {
        await pick(menuOf(0, 1), protocol);
        result(await page("live.panels[0].setting.protocol") === protocol, `the panel of the brokers accepts ${protocol}`, await text("#pair"));
    }
}

(async () => {
    await browser.start(path.join(directory, "profile"));
    try {
        await browser.size(1280, 720);
        await visit(browser, banyan, file("designs.ini", DESIGNS), async () => {
            await likeRun(), await sliderAfterRewind(), await cutsAndAddress(), await dots();
        });
        await visit(browser, banyan, file("retaining.ini", RETAINING), retainingBrokers);
        await visit(browser, banyan, file("plumtree.ini", PLUMTREE), plumtree);
        await visit(browser, banyan, file("ring.ini", RING), menus);
        await visit(browser, banyan, path.join(scenarios, "deployment.ini"), deployment);
        await visit(browser, banyan, path.join(scenarios, "failures", "tree-repair.ini"), manyVariants);
    } finally {
        await browser.stop();
    }
    done();
})().catch((error) => { console.log(`Bail out! ${error.stack}`); process.exit(1); });
