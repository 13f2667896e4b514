// SPDX-License-Identifier: GPL-3.0-or-later
// Drives the live page; usage: node live.js DRIVER_LOG URL DIRECTORY URL_OF_SIX_VARIANTS
//
// Writes into DIRECTORY the saved scenario (class.ini) and what the page showed for each variant (counts).
"use strict";
const fs = require("fs"), path = require("path");
const { Browser, TIP_IS_SHOWN, placeOf, result, wait } = require("../page/browser.js");
const [driverLog, url, directory, urlOfSix] = process.argv.slice(2), browser = new Browser(driverLog);
const text = (selector) => browser.run("return document.querySelector(arguments[0]).textContent", selector);
const click = (selector) => browser.run("document.querySelector(arguments[0]).click()", selector);
const state = () => browser.run(`return { panels: live.panels.map((p) => ({ name: p.name, messages: p.messages, copies: p.copies, dots: p.dots.length,
    earlier: p.earlier.length, ever: (p.spread || { at: [] }).at.filter((t) => t > 0).length, ...p.spread && outcome(p) })), playing: !!timeline.playing }`);

async function until(good, name) {
    for (let i = 0; i < 1200; i++) {
        const now = await state();
        if (good(now)) { result(true, name); return now; }
        await wait(50);
    }
    result(false, name, JSON.stringify(await state()));
    return state();
}
const expect = async (expression, name) => result(await browser.comes(expression), name, expression);
const turnTo = (handle) => browser.ask("POST", "/window", { handle });
const slide = (share) => browser.run(`const i = document.querySelector("#axis input"); i.value = arguments[0]; i.dispatchEvent(new Event("input"))`, share);
/* Clicks the node in the first overlay, as a person would. */
async function strike(node) {
    await browser.run(`const o = live.panels[0].overlay, box = o.canvas.getBoundingClientRect();
        o.canvas.dispatchEvent(new PointerEvent("pointerdown", { pointerType: "mouse", bubbles: true }));
        o.canvas.dispatchEvent(new MouseEvent("click", { clientX: box.left + o.px[arguments[0]], clientY: box.top + o.py[arguments[0]], bubbles: true }))`, node);
}

const pick = (selector, value) => browser.run(`const list = [...document.querySelectorAll(arguments[0])].pop();
    list.value = arguments[1]; list.dispatchEvent(new Event("change"))`, selector, value);

async function fits(name) {
    await browser.settle();
    const size = await browser.run("return [document.scrollingElement.scrollWidth, document.scrollingElement.scrollHeight]");
    result(size[0] <= 1280 && size[1] <= 720, name, size);
    await browser.keep(name);
}

async function settings() {
    await pick("#pair select", "plumtree");
    await until((now) => now.panels[0].dots === 51 && now.panels[1].dots === 0 && now.panels[1].earlier === 1,
        "another protocol starts a new curve, only for its variant");
    await pick("#network select", "20 %");
    await until((now) => now.panels.every((p) => p.dots === 0 && p.earlier === 1), "loss starts new curves for all variants");
    const loss = await browser.run(`return [...document.querySelectorAll("#network select")].pop().value`);
    result(loss === "20 %", "the menu keeps the loss", loss);
    await click("#publish");
    await expect("live.published", "plumtree is replayed");
    await browser.run("timeline.seek(Infinity)");
    await until((now) => now.panels[1].dots === 1, "and leaves a dot on the new curve");
    await fits("it also fits with control messages and earlier curves");
    const headline = await text("#answer");
    await browser.run(`send({ do: "nonsense" })`);
    await browser.comes(`$("#problem").textContent`);
    result(/unknown message/.test(await text("#problem")) && await text("#answer") === headline, "an error is not the headline", headline);
    await pick("#network select", "0 %");
    await until((now) => now.panels[0].dots === 51, "an earlier setting continues its curve");
}

/* Publishes, and pauses the replay at a time. */
async function publishAt(time) {
    await click("#publish");
    await browser.comes("timeline.playing");
    await browser.run(`timeline.seek(${time})`);
}

/* Waits until the server has answered all messages so far. */
async function answered() {
    await browser.run(`complain(""), send({ do: "nothing" })`);
    await browser.comes(`$("#problem").textContent`);
    await browser.run(`complain("")`);
}

async function crashDuringPause() {
    await publishAt(30);
    await strike(2);
    await expect("live.failures.some((f) => f[0] === 2 && f[2] === 30)", "a click during a pause crashes the node at the time shown");
    await expect("live.published && timeline.time === 30 && !timeline.playing && live.panels[0].dots.length === 1", "the replay waits, without a dot");
    const downAt = (time) => browser.run(`timeline.seek(arguments[0]);
        return live.panels[0].counts.textContent.match(/(\\d+) down/)[1]`, time);
    const counts = [await downAt(29), await downAt(30)];
    result(String(counts) === "30,31", "earlier in the replay, that node is still up", counts);
    await pick("#speed", "4");
    await expect("timeline.after(0, 1) === timeline.end / 2", "at four times the speed, a second shows half of it");
    await click("#play");
    await browser.comes("timeline.time === timeline.end"), await answered();
}

/* All that two viewers must agree on. */
const VIEW = `JSON.stringify([timeline.playing ? "plays" : $("#clock").textContent, $("#speed").value, $("#pair").innerText,
    [...document.querySelectorAll("#pair select, #network select")].map((list) => list.value), live.panels.map((p) => [p.dots, p.earlier])])`;
const look = () => browser.run(`return ${VIEW}`);
const shows = (view, name) => expect(`${VIEW} === ${JSON.stringify(view)}`, name);

async function twoViewers() {
    await click("#publish");
    await browser.comes("live.published");
    await browser.run("timeline.seek(timeline.end / 2)");
    const first = await browser.ask("GET", "/window"), half = await look();
    const { handle: second } = await browser.ask("POST", "/window/new", { type: "window" });
    await turnTo(second), await browser.size(1280, 720);
    await browser.ask("POST", "/url", { url });
    await shows(half, "a second viewer gets the chart, the settings and the moment of the first");
    await expect("live.panels.every((p) => p.overlay.canvas.height > 200)", "its overlays have their height in a wide window");
    await expect(`[...document.querySelectorAll("button, select, input")].every((e) => e.disabled || !e.checkVisibility())`, "it has no control");
    await browser.run(`send({ do: "share", share: 0 })`);
    await expect(`/only watch/.test($("#problem").textContent) && live.panels[0].overlay.down.size === 31`, "and cannot change the world");
    const part = await browser.run(`said.replay({ state: { part: .25, speed: .5, playing: true }, age: 4e6 }), timeline.pause();
        return timeline.time / timeline.end`);
    result(Math.abs(part - .5) < 1e-9, "it catches up with a replay that has gone on", part);

    await turnTo(first), await pick("#speed", "0.25"), await click("#play");
    await turnTo(second);
    await expect("timeline.playing && timeline.speed === .25", "it plays when the first viewer does, and at that speed");
    await turnTo(first), await browser.run("timeline.seek(timeline.end / 3)");
    const third = await look();
    await turnTo(second), await shows(third, "and stops at the same moment");

    await turnTo(first), await browser.ask("POST", "/refresh", {});
    await expect("live.drives", "after a reload, the first viewer keeps its role");
    await shows(third, "and its chart and replay");
    await click("#others");
    await expect("!live.published && live.panels[0].dots.length === 52", "a publication whose replay is broken off gets its dot");
    const next = await look();
    await turnTo(second), await shows(next, "the second viewer follows to the next publication");
    await browser.size(400, 800);
    await expect("!live.drives && document.scrollingElement.scrollWidth <= 400", "its page fits a phone");
    await browser.size(1280, 720);
    return [first, second];
}

async function startAfresh(first, second) {
    const isFresh = `live.panels.every((p) => p.spread && !p.spread.down.length && !p.dots.length && !p.earlier.length)
        && live.panels[1].setting.protocol === "flood" && !location.hash`;
    await turnTo(first), await click("#buttons .reset");
    await expect(isFresh, "Start afresh removes failures, dots and settings");
    await turnTo(second), await expect(isFresh, "also for the second viewer");
    await turnTo(first);
}

async function cutLink() {
    const link = await browser.run(`const [tree, mesh] = live.panels.map((p) => p.overlay);
        return [0, tree.near[0].find((n) => !mesh.near[0].includes(n))]`);
    await browser.run(`send({ do: "fail", link: arguments[0], at: 0 })`, link);
    await browser.comes("live.panels[1].spread.cuts.length");
    const red = await browser.run(`return live.panels.map(({ overlay }) => {
        const { width, height } = overlay.canvas, copy = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
        copy.drawImage(overlay.canvas, 0, 0);
        return copy.getImageData(0, 0, width, height).data.some((red, i, all) => i % 4 === 0 && red > all[i + 1] + 100 && all[i + 3] > 100);
    })`);
    result(String(red) === "true,false", "only the overlay that has a link draws its cut", red);
    await click("#revive");
    await browser.comes("!live.failures.length");
}

/* Node 2 is down from 20 to 40 ms, and a link is cut at 60 ms. */
async function scrubBack() {
    const clickAt = async (time, failure) => {
        await browser.run("timeline.seek(arguments[0])", time), await strike(2);
        await expect(`String(live.failures) === "${failure}"`, `a click at ${time} ms changes the state that is shown then`);
    };
    await click("#publish");
    await browser.comes("timeline.playing");
    await clickAt(30, "2,-1,30,-1"), await clickAt(20, "2,-1,20,-1"), await clickAt(50, "2,-1,20,50"), await clickAt(40, "2,-1,20,40");
    await browser.run(`send({ do: "fail", link: [0, live.panels[0].overlay.near[0].at(-1)], at: 60 })`);
    await browser.comes("live.failures.length === 2");

    const shown = await browser.run(`return [10, 30, 50, 70].map((time) => {
        timeline.seek(time);
        const { down, cuts } = live.panels[0].overlay.state();
        return [down.size, cuts.length / 2];
    }).join(" ")`);
    result(shown === "0,0 1,0 0,0 0,1", "a failure is shown only while it lasts", shown);
    await browser.run("timeline.seek(Infinity)"), await click("#revive");
    await browser.comes("!live.failures.length");
}

/* Node 1 is a child of the source, and its subtree has 40 nodes. */
async function changesOnTheWay() {
    const treeDots = async () => { await answered(); return browser.run("return live.panels[0].dots.join(' ')"); };
    await click("#buttons .reset"), await answered();
    await strike(1), await publishAt(5), await strike(1), await answered();
    await browser.run("timeline.seek(Infinity)");
    result(await treeDots() === "", "a restore on the way adds no dot", await treeDots());
    result(/^1 node was down, and 1 node was restored on the way/.test(await text("#answer")), "and the headline names it", await text("#answer"));

    await publishAt(300), await slide(.5), await browser.comes("live.failures.length > 50");
    await browser.run("timeline.seek(Infinity)");
    result(await treeDots() === "", "neither does the slider in mid-replay", await treeDots());
    await click("#revive"), await answered();

    await publishAt("Infinity");
    result(await treeDots() === "0,1", "without a crash, the dot is at 100 %", await treeDots());
    await browser.run("timeline.seek(0)"), await strike(1), await answered();
    result(await treeDots() === `${1 / 121},${80 / 119}`, "a crash at time 0 of that replay moves the dot", await treeDots());
    await browser.ask("POST", "/refresh", {}), await browser.comes("live.drives");
    result(await treeDots() === `${1 / 121},${80 / 119}`, "also for a new window", await treeDots());
    await browser.run("timeline.seek(3)"), await strike(2), await answered();
    result(await treeDots() === "", "and a later crash takes it away", await treeDots());

    const reasons = await browser.run("return [4, 7].map((n) => live.panels[0].overlay.story(n)[0])");
    result(/node 2 was down \(since 3\sms\)/.test(reasons[1]), "a cause has the time of the replay", reasons);
    await browser.run("timeline.seek(Infinity)"), await click("#revive"), await answered();
}

async function clickLinks() {
    const middleOf = (a, b) => `((one, other) => [(one[0] + other[0]) / 2, (one[1] + other[1]) / 2])(${[a, b].map((n) => placeOf("live.panels[0].overlay", n))})`;
    const [links, nodes] = await browser.run(`const [tree, mesh] = live.panels.map((p) => p.overlay);
        const pickAt = (o, x, y) => o.pick({ clientX: o.canvas.getBoundingClientRect().left + x, clientY: o.canvas.getBoundingClientRect().top + y });
        const canBeHit = (n, parent) => Array.from({ length: 40 }, (_, i) => i / 40).some((part) => String(pickAt(tree,
            ...[tree.px, tree.py].map((p) => Math.round(p[n] + part * (p[parent] - p[n])))).link) === String([parent, n]));
        return [tree.px.filter((_, n) => n && canBeHit(n, Math.floor((n - 1) / 3))).length,
            mesh.px.filter((x, n) => pickAt(mesh, x + 1, mesh.py[n]).node === n).length]`);
    result(links >= 117 && nodes === 121, "the mouse can hit nearly all 120 links of the tree, and each node of the mesh", [links, nodes]);

    await browser.point(middleOf(1, 4));
    await expect(`/n1–n4.*click to cut/.test($("#tip")?.textContent)`, "the tooltip names the link under the mouse");
    await browser.point(middleOf(1, 4), true);
    await expect(`String(live.failures) === "1,4,0,-1"`, "a click on its middle cuts it");
    await browser.point("[5, 5]"), await click("#revive"), await answered();
}

async function phone() {
    const top = () => browser.run(`return live.panels[0].overlay.canvas.getBoundingClientRect().top + scrollY`);
    await browser.size(400, 800);
    await strike(1), await answered();
    const tops = [await top()];
    await publishAt(50), tops.push(await top());
    await browser.run("timeline.seek(Infinity)"), tops.push(await top());
    result(new Set(tops).size === 1, "on a phone, the maps stay in place during a replay", tops);

    await browser.tap(placeOf("live.panels[0].overlay", 4)), await answered();
    const words = await text("#tip");
    result(/node 1 was down \(since before the publication\)/.test(words) && await browser.run(`return live.failures.length === 1 && ${TIP_IS_SHOWN}`),
        "a tap on a missed node shows its cause", words);
    await browser.keep("phone");
    await browser.tap(placeOf("live.panels[0].overlay", 4));
    await expect("live.failures.length === 2", "and a second tap crashes it");
    await click("#revive"), await answered(), await browser.size(1280, 720);
}

async function tooltip() {
    await browser.point(placeOf("live.panels[0].overlay", 5), true);
    await expect(`/down.*click to repair/.test($("#tip")?.textContent)`, "the tooltip follows the state of its node");
    await browser.point("[5, 5]");
    await expect(`!(${TIP_IS_SHOWN})`, "it goes when the mouse leaves");
    await browser.keys("ArrowDown");
    await expect(TIP_IS_SHOWN, "the keyboard shows it too");
    await browser.run("document.activeElement.blur()");
    await expect(`!(${TIP_IS_SHOWN})`, "it goes with the focus");
    await click("#revive");
    await browser.comes("!live.failures.length");
}

async function sixVariants() {
    await browser.size(1300, 950);
    await browser.ask("POST", "/url", { url: urlOfSix });
    await until((now) => now.panels.length === 6 && now.panels[5].others, "the page shows six variants");
    const about = await browser.run(`return [...document.querySelectorAll(".about")].map((e) => e.textContent)`);
    result(new Set(about.filter(Boolean)).size === 6, "each has its own description", about.join("\n"));
    const symbols = await browser.run(`return [...document.querySelector(".counts").querySelectorAll("svg")].map((e) => e.innerHTML)`);
    result(symbols.length === 3 && new Set(symbols).size === 3, "waiting members and non-members have their own symbols", symbols);

    await click("#publish");
    await expect("live.published", "their publication is replayed");
    await browser.run("timeline.seek(Infinity)");
    await browser.settle();
    const outside = await browser.run(`return [...document.querySelectorAll("button, input, select, canvas")]
        .filter((e) => e.checkVisibility())
        .filter((e) => e.getBoundingClientRect().bottom > (e.closest("#pair")?.getBoundingClientRect().bottom ?? innerHeight) + 1)
        .map((e) => e.outerHTML.slice(0, 60))`);
    result(!outside.length, "their controls and overlays fit into 1300 x 950", outside.join("\n"));
    await browser.keep("six");
}

async function noReceiver() {
    await browser.ask("POST", "/url", { url: "about:blank" });
    await browser.ask("POST", "/url", { url: `${url}#down=${Array.from({ length: 120 }, (_, i) => i + 1)}` });
    await until((now) => now.panels[0]?.down === 120, "all receivers are down");
    await publishAt("Infinity");
    result((await text("#answer")).includes("reaches nobody"), "then a publication reaches nobody", await text("#answer"));
    await click("#revive"), await answered();
}

async function main() {
    await browser.start(path.join(directory, "profile"));
    await browser.size(1280, 720);
    await browser.ask("POST", "/url", { url });
    await until((now) => now.panels.length === 2, "the page shows a tree and a mesh");
    await strike(1);
    await until((now) => now.panels[0].down === 1, "a click crashes a node");
    await strike(1);
    await until((now) => now.panels[0].down === 0, "another click repairs it");
    await slide(.25);
    await until((now) => now.panels[0].down === 30, "the slider crashes a share of the nodes");
    await publishAt("Infinity");
    const { panels } = await until((now) => now.panels[0].dots === 1, "a publication leaves a dot for each variant");
    const dots = await browser.run("return live.panels.map((p) => p.dots[0])");
    result(panels.every((p, i) => String(dots[i]) === String([30 / 121, p.reached / 90])), "the dots are those of the legends", dots);
    await crashDuringPause();
    const { panels: [tree, mesh] } = await until((now) => !now.playing && now.panels[0].dots === 1, "a crash on the way adds no dot");
    result(tree.reached < mesh.reached && mesh.reached >= mesh.others - 1, "the mesh reaches more nodes than the tree", JSON.stringify([tree, mesh]));
    const said = await text("#answer"), legends = await text("#pair");
    result(said.startsWith("30 nodes were down, and 1 node crashed on the way") && mesh.others === 89
        && [tree, mesh].every((p) => legends.includes(`${p.reached} reached`) && said.includes(`others with ${p.messages} messages`)),
        "sentence and legends count a crash on the way alike, and name the cost", `${said}\n${legends}`);
    const latencies = await browser.run(`return live.panels.map((p) => ({ shown: p.delay.textContent,
        times: p.spread.at.filter((t) => t > 0).sort((a, b) => a - b) }))`);
    const isQuantile = ({ shown, times }, percent) => {
        const value = Number(new RegExp(`p${percent} ([\\d.]+)\\sms`).exec(shown)[1]);
        return Math.abs(value / times[Math.ceil(percent / 100 * times.length) - 1] - 1) < .02;
    };
    result(latencies.every((panel) => isQuantile(panel, 50) && isQuantile(panel, 99)),
        "each variant shows the percentiles of its delivery times", JSON.stringify(latencies));
    result(await text("#chart .y-label") === "delivery ratio", "the y axis has a label");
    await fits("the page fits into 1280 x 720");
    await click("#save");
    await browser.comes(`$("#ini").textContent`);
    fs.writeFileSync(path.join(directory, "class.ini"), await text("#ini"));
    fs.writeFileSync(path.join(directory, "counts"), [tree, mesh].map((p) => `${p.name},${p.ever / (p.others + 1)},${p.messages}\n`).join(""));
    await click("#dialog .main");
    await click("#many");
    await until((now) => now.panels.every((p) => p.dots === 51), "50 publications add 50 dots");
    await settings();

    const [first, second] = await twoViewers();
    await startAfresh(first, second);
    await cutLink();
    await scrubBack();
    await tooltip();
    await changesOnTheWay();
    await clickLinks();
    await phone();
    await strike(7);
    await until((now) => now.panels[0].down === 1, "a node is down");
    const address = await browser.run("return location.href");
    result(address.endsWith("down=7"), "the address keeps the state", address);
    await strike(7);
    await until((now) => now.panels[0].down === 0, "the node is repaired");
    await browser.ask("DELETE", "/window");
    await turnTo(second);
    await expect("live.drives", "the next viewer takes over");
    await noReceiver();
    await browser.ask("POST", "/url", { url: "about:blank" });
    await browser.ask("POST", "/url", { url: address });
    await until((now) => now.panels[0]?.down === 1, "who opens the address restores it");
    await sixVariants();
    const log = (await browser.ask("POST", "/se/log", { type: "browser" })).filter((entry) => entry.level === "SEVERE");
    result(!log.length, "the console has no errors", JSON.stringify(log));
    await browser.stop();
}
main().catch((error) => result(false, "the browser answers", error.stack));
