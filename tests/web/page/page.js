// SPDX-License-Identifier: GPL-3.0-or-later
// Checks report pages in headless Chromium; usage: node page.js DRIVER_LOG DIRECTORY
//
// DIRECTORY has the pages sweep, variants, single, talk, group, cases and senders, the numbers of their databases (expected.json), and the names
// that the sweep's tables of messages have (labels).
"use strict";
const fs = require("fs"), path = require("path"), { execFileSync } = require("child_process");
const { Browser, TIP_IS_SHOWN, placeOf, result, wait, done } = require("./browser.js");
const [driverLog, directory] = process.argv.slice(2);
const expected = JSON.parse(fs.readFileSync(path.join(directory, "expected.json"), "utf8"));
const labels = fs.readFileSync(path.join(directory, "labels"), "utf8").trimEnd().split("\n");
const layout = fs.readFileSync(path.join(__dirname, "layout.js"), "utf8"), WIDTHS = [390, 800, 1280, 1920], MOST_BYTES = 1.5e6;
const browser = new Browser(driverLog);
const text = (selector) => browser.run(`const e = document.querySelector(arguments[0]); return e && e.textContent.trim()`, selector);

/* ---- every kind of page ---- */

async function quiet(name) {
    const said = await browser.ask("POST", "/se/log", { type: "browser" });
    result(!said.length, `${name}: the console is empty`, JSON.stringify(said));
    const fetched = await browser.run(`return performance.getEntriesByType("resource").map((entry) => entry.name).filter((name) => !name.startsWith("data:"))`);
    result(!fetched.length, `${name}: the page makes no network requests`, fetched);
    const ids = await browser.run(`return [...document.querySelectorAll("[id]")].map((e) => e.id).filter((id, i, all) => all.indexOf(id) !== i)`);
    result(!ids.length, `${name}: every id is unique`, ids);
}

/* The page has the table that `banyan run --details` prints.  Beside its value, "same in all runs" is shorter. */
async function sameAnswer(name) {
    const paragraphs = fs.readFileSync(path.join(directory, `${name}.txt`), "utf8").split("\n\n"), plain = (words) => words.replace(/\s+/g, " ").trim();
    const cells = await browser.run(`return [...document.querySelector("#section-results table").querySelectorAll("td")].map((cell) => cell.textContent)`);
    const missing = cells.filter((cell) => !plain(paragraphs.join(" ")).includes(plain(cell).replace(/^same in all runs$/, "in all runs")));
    result(cells.length && !missing.length && plain(paragraphs[0]).startsWith(`Scenario ${plain(await text("#section-set-up dd"))}`), `${name}: scenario and table are those of banyan run`, missing);
    const [listed, titles] = await browser.run(`return [[...document.querySelectorAll("nav a")].map((a) => document.querySelector(a.hash + " h2")),
        [...document.querySelectorAll("h2")]].map((all) => all.map((e) => e.textContent))`);
    result(titles.length > 3 && String(listed) === String(titles), `${name}: the list of sections leads to each`, listed);
}

async function fits(name) {
    const found = [];
    for (const width of WIDTHS) {
        await browser.size(width);
        for (const fault of await browser.run(layout)) found.push(`${width} px: ${fault}`);
    }
    result(!found.length, `${name}: no text is cut off, outside the window or over another one`, found.slice(0, 20).join("\n"));

    await browser.size(390);
    const heights = await browser.run(`return [...document.querySelectorAll(":is(#section-answer, #section-results) :is(svg text, td, p)")]
        .filter((e) => e.checkVisibility() && e.getBoundingClientRect().width)
        .map((e) => parseFloat(getComputedStyle(e).fontSize) * (e.getScreenCTM?.().a ?? 1))`);
    result(heights.length && Math.min(...heights) >= 10, `${name}: on a phone, the summary has letters of at least 10 px`, Math.min(...heights));
    const cut = await browser.run(`return [...document.querySelectorAll(".image svg, .scroll")]
        .filter((e) => e.checkVisibility() && e.getBoundingClientRect().right > innerWidth).map((e) => e.closest("figure").id)`);
    result(!cut.length, `${name}: its figures fit, and its tables scroll within the page`, cut);
    await browser.size(1280);
}

/* ---- the sweep ---- */

/* What the page says about the chosen setting, in every place that says it. */
const seen = () => browser.run(`
    const input = document.querySelector("#axis input"), line = document.querySelector("#hero svg > g:last-child line").getBoundingClientRect();
    const label = [...document.querySelectorAll("#axis span")].reduce((best, e) => {
        const off = (e) => { const box = e.getBoundingClientRect(); return Math.abs((box.left + box.right) / 2 - line.left); };
        return off(e) < off(best) ? e : best;
    });
    return { slider: input.getAttribute("aria-valuetext"), marker: label.textContent,
             note: document.querySelector("#run-note").textContent,
             address: decodeURIComponent(location.hash), counts: [...document.querySelectorAll(".counts")].map((e) => e.innerText.replace(/\\s+/g, " ")) }`);

async function slider() {
    await browser.run(`document.querySelector("#axis input").focus()`);
    for (let i = 0; i < expected.sweep.length; i++) await browser.keys("ArrowLeft");
    const faults = [];
    for (const [i, { setting, variants }] of expected.sweep.entries()) {
        if (i) await browser.keys("ArrowRight");
        await browser.settle();
        const { counts, ...places } = await seen();
        const plain = (words) => words.replace(/\u00a0/g, " ").replace(/no nodes crashed/i, "0 %");
        for (const [place, words] of Object.entries(places)) if (!plain(words).includes(setting)) faults.push(`${place} does not name ${setting}: ${words}`);
        for (const [v, { reached, cut, down }] of variants.entries()) {
            const words = [`${reached} reached`, ...cut ? [`${cut} cut off`] : [], ...down ? [`${down} down`] : []].join(" ");
            if (counts[v] !== words) faults.push(`with ${setting}: "${counts[v]}" is shown, but results.db has "${words}"`);
        }
    }
    result(!faults.length, "sweep: the arrow keys move slider, marker, overlays and address together", faults.join("\n"));
}

async function replay() {
    const state = () => browser.run(`return [document.querySelector("#play").textContent, document.querySelector("#clock").textContent, document.querySelector(".counts").innerText]`);
    await browser.run(`document.activeElement.blur(), document.querySelector("#world").scrollIntoView()`);
    await browser.keys(" ");
    await wait(1000);
    await browser.keys(" ");
    const paused = await state();
    await wait(300);
    const later = await state();
    result(paused[0] === "Watch it spread" && paused[1].includes("after publication") && String(paused) === String(later), "replay: Space plays and pauses", `${paused}\n${later}`);
    const carried = await browser.run(`return duration(179.6e3)`);
    result(/^3\smin 0\ss$/.test(carried), "replay: rounded seconds carry into the minutes", carried);
    await browser.run(`const input = document.querySelector("#time input"); input.value = 0; input.dispatchEvent(new Event("input"))`);
    const start = await state();
    result(/^0 reached/.test(start[2].replace(/\s+/g, " ")), "replay: nobody is reached at 0 ms", start);
    /* Wall-clock time per part of the publication, so that a busy machine, which ends the last frame late, changes nothing. */
    const seconds = await browser.ask("POST", "/execute/async", { args: [], script: `
        const done = arguments[0], button = document.querySelector("#play"), frames = [], go = timeline.go;
        timeline.go = function (time) { frames.push([performance.now() / 1000, time / this.end]), go.call(this, time); };
        button.click();
        const look = () => {
            if (button.textContent === "Pause") return setTimeout(look, 20);
            delete timeline.go;
            const [[t0, part0], [t1, part1]] = [frames[0], frames.at(-2)];
            done(part1 > .9 ? (t1 - t0) / (part1 - part0) : 0);
        };
        look();` });
    result(Math.abs(seconds - 8) <= 0.5, "replay: it takes 8 s", `${seconds} s`);
}

/* The way to a node begins at the source, and the pointer is not needed to see it. */
async function nodes() {
    await browser.run(`document.querySelector(".canvas canvas").focus()`);
    const ways = [];
    for (let i = 0; i < 5; i++) {
        await browser.keys("ArrowDown");
        ways.push(await browser.run(`return [...document.querySelectorAll("#tip *")].map((e) => e.textContent)`));
    }
    const paths = ways.map((lines) => lines.find((line) => line.includes("→"))).filter(Boolean);
    result(paths.length >= 4 && paths.every((way) => / n0 →/.test(way)), "overlay: the arrow keys go from node to node and show the way to each", ways.join("\n"));
    await browser.keys("Escape");
    result(await browser.run(`return document.querySelector("#tip").style.visibility`) === "hidden", "overlay: Escape hides the way", "");
}

async function missedNode() {
    await browser.run(`choose(2), document.querySelector(".canvas canvas").focus()`);
    await browser.keys("ArrowUp");
    const words = await text("#tip");
    result(/up, but not reached/.test(words), "overlay: the keyboard selects a missed node too", words);
    await browser.keys("Escape");
}

async function mouse() {
    const chart = `((box) => [box.left + slider.xs[0], box.top + 100])(document.querySelector("#hero").getBoundingClientRect())`;
    await browser.run(`choose(2), document.querySelector("#stage").scrollIntoView()`);
    await browser.point(chart), await browser.settle();
    result(await browser.run("return state.place") === 2, "sweep: the chosen setting stays while the mouse crosses the chart", "");
    await browser.point(chart, true);
    result(await browser.comes("state.place === 0"), "sweep: a click on the chart chooses another", "");

    for (const [cause, leave] of Object.entries({ "the mouse leaves": () => browser.point("[5, 5]"), "the page scrolls": () => browser.run("scrollBy(0, -1)") })) {
        await browser.point(placeOf("panels[0].overlay", 5), true);
        const wasShown = await browser.comes(TIP_IS_SHOWN);
        await leave();
        result(wasShown && await browser.comes(`!(${TIP_IS_SHOWN})`), `overlay: the tooltip goes when ${cause}`, "");
    }
    await browser.point("[5, 5]");
}

async function once() {
    const [words, network] = await browser.run(`return [document.body.innerText, document.querySelectorAll("dd")[1].innerText]`);
    result(words.split(network).length === 2, "sweep: the set-up is stated once", network);

    const figures = await browser.run(`return [...document.querySelectorAll("figure[data-name]")].map((figure) => {
        const { innerText, textContent } = figure.querySelector("figcaption");
        return { innerText, textContent, controls: [...figure.querySelectorAll("summary, button")].filter((e) => e.checkVisibility()).length };
    })`);
    const isWhole = (figure, i) => figure.innerText === figure.textContent.replace(/ +/g, " ") && figure.innerText.includes(` ${i + 1}:`);
    result(figures.length > 1 && figures.every(isWhole), "sweep: each figure has a number and its whole caption", JSON.stringify(figures));
    result(figures.every((figure) => figure.controls === 1), "sweep: and one control", JSON.stringify(figures));

    const folded = await browser.run(`const table = document.querySelector("#section-appendix table"), before = table.checkVisibility();
        document.querySelector("nav a:last-child").click();
        return [before, table.checkVisibility()]`);
    result(String(folded) === "false,true", "sweep: the appendix opens on request", folded);
}

/* A crash in mid-stream. */
async function opening() {
    await browser.size(1280);
    const [name, share] = await browser.run(`const figure = document.querySelector("#section-answer figure");
        return [figure.dataset.name, figure.offsetWidth / figure.parentElement.offsetWidth]`);
    result(name === "time" && share > 0.99, "variants: the report opens with the figure over time, at full width", [name, share]);

    const { nodes } = await browser.command("Accessibility.getFullAXTree");
    const names = nodes.filter((node) => !node.ignored && /^(img|image)$/.test(node.role?.value)).map((node) => node.name?.value);
    result(names.some((words) => words?.startsWith("Figure 1:")) && names.every(Boolean), "variants: each image has a name", names);
}

/* All variants have an interruption. */
async function strips() {
    const name = await browser.run(`return document.querySelector("#section-answer figure").dataset.name`);
    result(name === "interruption", "strips: the report opens with them", name);

    for (const width of [390, 1280]) {
        await browser.size(width);
        const images = await browser.run(`return [...document.querySelectorAll('figure[data-name="interruption"] .image svg')]
            .filter((svg) => svg.checkVisibility()).map((svg) => svg.getBoundingClientRect().right <= innerWidth &&
                [...svg.querySelectorAll("polygon")].some((area) => area.points.length > 20 && area.getBBox().height > 10))`);
        result(String(images) === "true", `strips: they show their areas within ${width} px`, images);
    }
}

/* Three variants, of which two differ only in a key of the protocol, publish to a group. */
async function group() {
    await browser.size(1300, 950);
    await browser.run(`const input = document.querySelector("#time input"); input.value = 0; input.dispatchEvent(new Event("input"))`);
    const looks = await browser.run(`const { overlay } = panels[0], ratio = overlay.ratio;
        const copy = new OffscreenCanvas(overlay.canvas.width, overlay.canvas.height).getContext("2d", { willReadFrequently: true });
        copy.drawImage(overlay.canvas, 0, 0);
        const inkAt = (n) => copy.getImageData((overlay.px[n] - overlay.dot) * ratio, (overlay.py[n] - overlay.dot) * ratio,
            2 * overlay.dot * ratio, 2 * overlay.dot * ratio).data.filter((value, i) => i % 4 === 3 && value > 0).length;
        const symbols = [...document.querySelectorAll("#pair .counts:first-of-type")[0].querySelectorAll("svg")].map((e) => e.innerHTML);
        return { waiting: inkAt(overlay.receivers.at(-1)), aside: inkAt([...overlay.aside].at(-1)), symbols, about: variants.map((v) => v.about) }`);
    result(looks.waiting > 1.5 * looks.aside, "group: a waiting member is larger than a non-member", JSON.stringify(looks));
    result(looks.symbols.length === 3 && new Set(looks.symbols).size === 3, "group: and has another symbol in the legend", looks.symbols);
    result(new Set(looks.about.filter(Boolean)).size === 3, "group: each variant has its own description", looks.about);
}

async function cases() {
    const terms = await browser.run(`return [...document.querySelectorAll("#section-answer dt")].map((e) =>
        ({ text: e.textContent, weight: +getComputedStyle(e).fontWeight, share: e.offsetWidth / e.parentElement.offsetWidth }))`);
    const remark = terms.find((term) => term.text === "Unequal");
    result(remark?.weight < terms[0].weight, "cases: a remark does not look like a case", JSON.stringify(terms));
    result(terms.every((term) => term.share < 1 / 3), "cases: long labels leave room for the answer", JSON.stringify(terms));

    await browser.size(390);
    const [places, heading] = await browser.run(`return [labels.map((e) => e.checkVisibility({ visibilityProperty: true })
        && e.getBoundingClientRect().left >= 0), document.querySelector("#what").textContent.endsWith(axis.texts[state.place])]`);
    result(String(places) === "true,true" && heading, "cases: on a phone the chart names each, and the chosen one in full", [places, heading]);
}

/* Of 100 calls, one per second, those fail that do not outlast an outage of the office: 10 s, less the deadline of 5 s. */
async function senders() {
    const found = /with mesh, "seller" completes 100\.0\s% on average; "caller" ([\d.]+)/.exec(await text("#section-answer"));
    result(Math.abs(found?.[1] - 95) <= 1, "senders: the answer compares the queue with the calls", await text("#section-answer dl"));
}

async function hostile() {
    const cells = new Set(await browser.run(`return [...document.querySelectorAll("td, th")].map((cell) => cell.textContent.replaceAll("\u00a0%", " %"))`));
    const lost = labels.filter((label) => !cells.has(label));
    result(labels.length >= 30 && !lost.length, `${labels.length} labels appear unchanged in the tables`, lost.join("\n"));
    const made = await browser.run(`return [document.querySelectorAll("script").length, document.querySelectorAll("img, iframe, object, td b").length, typeof window.pwned]`);
    result(String(made) === "2,0,undefined", "no text became an HTML element or a running script", made);
}

async function themes() {
    const colour = () => browser.run(`return getComputedStyle(document.body).backgroundColor`);
    await browser.media("", "dark");
    const dark = await colour();
    await browser.media("print", "dark");
    const print = await colour();
    await browser.media("", "light");
    result(dark !== "rgb(255, 255, 255)" && print === "rgb(255, 255, 255)", "the page is dark if the reader wants it, and white in print", `${dark} ${print}`);
}

async function prints() {
    const { data } = await browser.command("Page.printToPDF", { printBackground: true });
    const pdf = Buffer.from(data, "base64");
    const pages = execFileSync("pdftotext", ["-", "-"], { input: pdf, encoding: "utf8" }).split("\f").slice(0, -1);
    if (process.env.KEEP) fs.writeFileSync(path.join(process.env.KEEP, "page.pdf"), pdf);

    result(pages[0].split("\n").includes(await text("#section-answer h2")), "print: the answer begins on the first page", pages[0]);
    result(pages.at(-1).trim() && pages.slice(0, -1).every((page) => page.length > 200), "print: no page is empty", pages.map((page) => page.length));
    result(pages.join().includes("[overlay]"), "print: the appendix is open", "");
}

async function without(page) {
    await browser.command("Emulation.setScriptExecutionDisabled", { value: true });
    await browser.ask("POST", "/url", { url: "about:blank" });
    await browser.ask("POST", "/url", { url: `file://${page}` });
    const { root } = await browser.command("DOM.getDocument", { depth: -1 });
    const read = async (selector) => {
        const { nodeId } = await browser.command("DOM.querySelector", { nodeId: root.nodeId, selector });
        return nodeId ? (await browser.command("DOM.getOuterHTML", { nodeId })).outerHTML : "";
    };
    const answer = await read("#section-answer"), table = await read("#section-comparison table"), stage = await read("#stage");
    result(/<svg[^]*<td/.test(answer) && /<td/.test(table) && /hidden/.test(stage.slice(0, 200)), "without JavaScript there are the summary and the tables", `${answer}\n${table.slice(0, 200)}`);
    await browser.command("Emulation.setScriptExecutionDisabled", { value: false });
}

/* ---- the other kinds ---- */

async function variants() {
    const names = await browser.run(`return [...document.querySelectorAll("#hero [role=radio]")].map((e) => e.getAttribute("aria-label").split(":")[0])`);
    await browser.run(`document.querySelector("#hero [aria-checked=true]").focus()`);
    await browser.keys("ArrowDown");
    const chosen = await browser.run(`return [document.querySelector("#hero [aria-checked=true]").getAttribute("aria-label").split(":")[0],
        document.querySelector("#pair select").value, decodeURIComponent(location.hash.slice(1))]`);
    result(String(names) === "push,pull,push-pull" && chosen.every((name) => name === names[2]), "variants: the arrow keys choose the overlay to compare", `${names}\n${chosen}`);
}

/* Messages drawn, in boxes and hidden are all that were recorded, with each switch on and off. */
async function talk() {
    const texts = (svg) => `return [...${svg}.querySelectorAll("text")].map((e) => e.textContent + "@" + e.getAttribute("y")).join("|")`;
    const file = fs.readFileSync(path.join(directory, "talk", "plots", "sequence.svg"), "utf8");
    const plotted = await browser.run(texts(`new DOMParser().parseFromString(arguments[0], "image/svg+xml")`), file);
    const shown = await browser.run(texts(`document.querySelector("#talk .sequence")`));
    result(/host down/.test(shown) && shown === plotted, "sequence chart: at first it is that of banyan plot", `${plotted}\n${shown}`);
    await browser.run(`document.querySelector("#talk .row button").click()`);
    const faults = [], boxes = await browser.run(`return document.querySelectorAll("#talk .fold").length`);
    for (const toggled of [null, 0, 1, 0]) {
        if (toggled !== null) await browser.run(`const input = document.querySelectorAll("#talk input")[arguments[0]]; if (!input.disabled) input.click()`, toggled);
        const [drawn, hidden] = await browser.run(`return [[...document.querySelectorAll("#talk [data-packets]")].reduce((sum, e) => sum + +e.dataset.packets, 0),
            +(document.querySelectorAll("#talk label")[1].textContent.match(/\\d+/) || [0])[0]]`);
        if (drawn + hidden !== expected.packets) faults.push(`${drawn} drawn + ${hidden} hidden, but ${expected.packets} recorded`);
    }
    result(boxes > 0 && !faults.length, "sequence chart: no message is missing", faults.join("\n") || "nothing is folded");
    result(/host down/.test(await text("#talk .sequence")), "sequence chart: it shows the failure", "");
}

/* Each button of a figure hands the browser a file. */
async function saves() {
    const files = await browser.ask("POST", "/execute/async", { args: [], script: `const done = arguments[0], blobs = [], names = [];
        URL.createObjectURL = (blob) => { blobs.push(blob); return "blob:none"; };
        HTMLAnchorElement.prototype.click = async function () {
            if (names.push(this.download) === 3) done(await Promise.all(blobs.map(async (b, i) => names[i] + " " + (await b.text()).slice(0, 400))));
        };
        for (const button of document.querySelector("#section-answer figure").querySelectorAll("button")) button.click();` });
    const kinds = [/^summary\.svg <svg[^>]* xmlns=/, /^summary\.png .PNG/, /^summary\.tsv name\tplace\tmean[^]*\ntree\t0\t100\t/];
    result(kinds.every((kind) => files.some((file) => kind.test(file))), "a figure can be saved as SVG, as PNG, and as data", files.join("\n"));
}

async function savesResolution() {
    const [bytes, width] = await browser.ask("POST", "/execute/async", { args: [], script: `const done = arguments[0];
        const figure = document.querySelector("#section-answer figure"), width = figure.querySelector("svg").getAttribute("width");
        HTMLAnchorElement.prototype.click = () => {};
        URL.createObjectURL = (blob) => { blob.arrayBuffer().then((png) => done([[...new Uint8Array(png, 0, 54)], width])); return "blob:none"; };
        figure.querySelector("[aria-label$=PNG]").click();` });
    const png = Buffer.from(bytes);
    const chunk = "00000009" + "70485973" + "00002e23" + "00002e23" + "01" + "78a53f76";   // pHYs with 11,811 pixels per metre
    result(png.subarray(33).toString("hex") === chunk && Math.abs(png.readUInt32BE(16) / 300 - width / 96) < 0.01,
        "a saved PNG records its size on paper", `${png.toString("hex")}, ${width}`);
}

/* A saved chart needs no style sheet, and has the texts that the page shows in it and around it. */
async function savesCharts() {
    const [svg, png, shown, colour] = await browser.ask("POST", "/execute/async", { args: [], script: `const done = arguments[0], blobs = [];
        const shown = [...document.querySelectorAll("#hero-title, #hero text:not(.choice *), #what, #axis .on")].map((e) => e.textContent);
        URL.createObjectURL = (blob) => { blobs.push(blob); return "blob:none"; };
        HTMLAnchorElement.prototype.click = async () => {
            if (blobs.length === 2) done([...await Promise.all(blobs.map((b) => b.text())), shown,
                getComputedStyle(document.querySelector("#hero path[stroke-dasharray]")).stroke]);
        };
        const buttons = document.querySelectorAll(".hero .save button");
        if (!buttons.length) done(["", "", [], ""]);
        for (const button of buttons) button.click();` });
    result(shown.every((text) => svg.includes(`>${text}<`)) && svg.includes(`stroke="${colour}"`) && !/var\(|class=/.test(svg)
        && /^.PNG/.test(png), "a chart can be saved with its texts and colours", svg.slice(0, 2000));
    if (process.env.KEEP) fs.writeFileSync(path.join(process.env.KEEP, "chart.svg"), svg);
}

/* As at a sweep point where the source is down from the start. */
async function nothingToReplay() {
    const [end, hidden] = await browser.run(`data.spreads.fill(null);
        showOverlays();
        return [timeline.end, document.querySelector(".replay").hidden]`);
    result(end > 0 && hidden, "a setting without a publication offers no replay", [end, hidden]);
}

(async () => {
    const page = (name) => path.join(directory, `${name}.html`);
    await browser.start(path.join(directory, "profile"));
    try {
        for (const [name, checks] of Object.entries({ variants: [opening, variants, prints], single: [], bare: [], talk: [talk], group: [group],
            cases: [cases], senders: [senders], strips: [strips],
            sweep: [once, slider, replay, nodes, missedNode, mouse, hostile, themes, prints, saves, savesResolution, savesCharts, nothingToReplay] })) {
            const bytes = fs.statSync(page(name)).size;
            result(bytes < MOST_BYTES, `${name}: the file is smaller than 1.5 MB`, bytes);
            await browser.size(1280);
            await browser.open(page(name));
            await sameAnswer(name);
            await fits(name);
            for (const check of checks) await check();
            await quiet(name);
        }
        await without(page("sweep"));
    } finally {
        await browser.stop();
    }
    done();
})().catch((error) => { console.log(`Bail out! ${error.stack}`); process.exit(1); });
