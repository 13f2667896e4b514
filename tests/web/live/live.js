// SPDX-License-Identifier: GPL-3.0-or-later
// Drives the live page; usage: node live.js DRIVER_LOG URL DIRECTORY URL_OF_SIX_VARIANTS
//
// Writes into DIRECTORY the saved scenario (class.ini) and what the page showed for each variant (counts).
"use strict";
const fs = require("fs"), path = require("path");
const { Browser, result, wait } = require("../page/browser.js");
const [driverLog, url, directory, urlOfSix] = process.argv.slice(2), browser = new Browser(driverLog);
const text = (selector) => browser.run("return document.querySelector(arguments[0]).textContent", selector);
const click = (selector) => browser.run("document.querySelector(arguments[0]).click()", selector);
const state = () => browser.run(`return { panels: live.panels.map((p) => ({ name: p.name, messages: p.messages, copies: p.copies, dots: p.dots.length,
    earlier: p.earlier.length, ever: (p.spread || { at: [] }).at.filter((t) => t > 0).length, ...p.spread && outcome(p) })), playing: !!timeline.playing }`);

async function until(good, name) {
    for (let i = 0; i < 200; i++) {
        const now = await state();
        if (good(now)) { result(true, name); return now; }
        await wait(50);
    }
    result(false, name, JSON.stringify(await state()));
    return state();
}
const slide = (share) => browser.run(`const i = document.querySelector("#axis input"); i.value = arguments[0]; i.dispatchEvent(new Event("input"))`, share);
/* Clicks the node in the first overlay, as a person would. */
async function strike(node) {
    await browser.run(`const o = live.panels[0].overlay, box = o.canvas.getBoundingClientRect();
        o.canvas.dispatchEvent(new MouseEvent("click", { clientX: box.left + o.px[arguments[0]], clientY: box.top + o.py[arguments[0]], bubbles: true }))`, node);
}

const pick = (selector, value) => browser.run(`const list = [...document.querySelectorAll(arguments[0])].pop();
    list.value = arguments[1]; list.dispatchEvent(new Event("change"))`, selector, value);

async function fits(name) {
    await browser.settle();
    const size = await browser.run("return [document.scrollingElement.scrollWidth, document.scrollingElement.scrollHeight]");
    result(size[0] <= 1280 && size[1] <= 720, name, size);
    if (process.env.KEEP) fs.writeFileSync(path.join(process.env.KEEP, `${name}.png`), await browser.ask("GET", "/screenshot"), "base64");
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
    await until((now) => now.playing, "plumtree is replayed");
    await browser.run("timeline.pause(), timeline.go(Infinity)");
    await until((now) => now.panels[1].dots === 1, "and leaves a dot on the new curve");
    await fits("it also fits with control messages and earlier curves");
    const headline = await text("#answer");
    await browser.run(`send({ do: "nonsense" })`);
    for (let i = 0; i < 200 && !(await text("#problem")); i++) await wait(50);
    result(/unknown message/.test(await text("#problem")) && await text("#answer") === headline, "an error is not the headline", headline);
    await pick("#network select", "0 %");
    await until((now) => now.panels[0].dots === 51, "an earlier setting continues its curve");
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
    await until((now) => now.playing, "their publication is replayed");
    await browser.run("timeline.pause(), timeline.go(Infinity)");
    await browser.settle();
    const outside = await browser.run(`return [...document.querySelectorAll("button, input, select, canvas")]
        .filter((e) => e.checkVisibility())
        .filter((e) => e.getBoundingClientRect().bottom > (e.closest("#pair")?.getBoundingClientRect().bottom ?? innerHeight) + 1)
        .map((e) => e.outerHTML.slice(0, 60))`);
    result(!outside.length, "their controls and overlays fit into 1300 x 950", outside.join("\n"));
    if (process.env.KEEP) fs.writeFileSync(path.join(process.env.KEEP, "six.png"), await browser.ask("GET", "/screenshot"), "base64");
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
    await click("#publish");
    await until((now) => now.playing, "a publication is replayed");
    await strike(2);
    const { panels: [tree, mesh] } = await until((now) => !now.playing && now.panels[0].dots === 1, "the replay ends, and leaves a dot for each variant");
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
    for (let i = 0; i < 50 && !(await text("#ini")); i++) await wait(50);
    fs.writeFileSync(path.join(directory, "class.ini"), await text("#ini"));
    fs.writeFileSync(path.join(directory, "counts"), [tree, mesh].map((p) => `${p.name},${p.ever / (p.others + p.late)},${p.messages}\n`).join(""));
    await click("#dialog .main");
    await click("#many");
    await until((now) => now.panels.every((p) => p.dots === 51), "50 publications add 50 dots");
    await settings();

    const first = await browser.ask("GET", "/window"), second = await browser.ask("POST", "/window/new", { type: "tab" });
    await browser.ask("POST", "/window", { handle: second.handle });
    await browser.ask("POST", "/url", { url });
    await until((now) => now.panels.length === 2 && now.panels[0].down === 31, "a second viewer sees the same world");
    await browser.run(`send({ do: "share", share: 0 })`);
    await wait(300);
    result((await state()).panels[0].down === 31, "and cannot change it", JSON.stringify(await state()));
    await browser.ask("POST", "/window", { handle: first });
    await slide(0);
    await until((now) => now.panels[0].down === 0, "the first viewer repairs all nodes");
    await browser.ask("POST", "/window", { handle: second.handle });
    await until((now) => now.panels[0].down === 0, "and the second one sees it");
    await browser.ask("POST", "/window", { handle: first });
    await strike(7);
    await until((now) => now.panels[0].down === 1, "a node is down");
    const address = await browser.run("return location.href");
    result(address.endsWith("down=7"), "the address keeps the state", address);
    await strike(7);
    await until((now) => now.panels[0].down === 0, "the node is repaired");
    await browser.ask("DELETE", "/window");
    await browser.ask("POST", "/window", { handle: second.handle });
    await browser.ask("POST", "/url", { url: "about:blank" });
    await browser.ask("POST", "/url", { url: address });
    await until((now) => now.panels[0]?.down === 1, "who opens the address restores it");
    await sixVariants();
    const log = (await browser.ask("POST", "/se/log", { type: "browser" })).filter((entry) => entry.level === "SEVERE");
    result(!log.length, "the console has no errors", JSON.stringify(log));
    await browser.stop();
}
main().catch((error) => result(false, "the browser answers", error.stack));
