// SPDX-License-Identifier: GPL-3.0-or-later
// Headless Chromium, driven through chromedriver, and TAP output.
"use strict";
const fs = require("fs");
const FLAGS = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
               "--disable-component-update", "--disable-sync", "--hide-scrollbars"];
const KEYS = { ArrowLeft: "\uE012", ArrowUp: "\uE013", ArrowRight: "\uE014", ArrowDown: "\uE015", Escape: "\uE00C" };
const wait = (ms) => new Promise((done) => setTimeout(done, ms));
let count = 0;

function result(good, name, why) {
    count++;
    if (!good) console.log(`# ${String(why).replaceAll("\n", "\n# ")}`);
    if (!good) process.exitCode = 1;
    console.log(`${good ? "ok" : "not ok"} ${count} ${name}`);
}

class Browser {
    /* `log` is the file with the output of chromedriver, which chooses a free port and names it there. */
    constructor(log) { this.log = log, this.session = ""; }
    async ask(method, path, body) {
        const answer = await fetch(this.base + this.session + path, { method, body: body && JSON.stringify(body) });
        const { value } = await answer.json();
        if (value && value.error) throw new Error(`${path}: ${value.message}`);
        return value;
    }
    async start(profile) {
        for (let i = 0; !this.base; i++) {
            const said = fs.existsSync(this.log) ? fs.readFileSync(this.log, "utf8") : "";
            const port = /started successfully on port (\d+)\./.exec(said);
            if (port) this.base = `http://127.0.0.1:${port[1]}`;
            else if (i > 600) throw new Error(`chromedriver has not started: ${said}`);
            else await wait(100);
        }
        const made = await this.ask("POST", "/session", { capabilities: { alwaysMatch: { browserName: "chrome",
            "goog:chromeOptions": { args: [...FLAGS, `--user-data-dir=${profile}`] }, "goog:loggingPrefs": { browser: "ALL" } } } });
        this.session = `/session/${made.sessionId}`;
    }
    async open(page) {
        await this.ask("POST", "/url", { url: "about:blank" });
        await this.ask("POST", "/url", { url: `file://${page}` });
        await this.settle();
    }
    stop() { return this.ask("DELETE", ""); }
    run(script, ...args) { return this.ask("POST", "/execute/sync", { script, args }); }
    command(cmd, params = {}) { return this.ask("POST", "/goog/cdp/execute", { cmd, params }); }
    /* Until figures that follow the size of the window are drawn. */
    settle() { return this.ask("POST", "/execute/async", { script: "const done = arguments[0]; requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(() => done())));", args: [] }); }
    async size(width, height = 900) {
        await this.command("Emulation.setDeviceMetricsOverride", { width, height, deviceScaleFactor: 1, mobile: false });
        await this.settle();
    }
    async media(media, scheme) {
        await this.command("Emulation.setEmulatedMedia", { media, features: [{ name: "prefers-color-scheme", value: scheme }] });
        await this.settle();
    }
    /* Waits until the expression is true in the page.  Returns false if that does not happen within a minute. */
    async comes(expression) {
        for (let i = 0; i < 1200; i++) {
            if (await this.run(`return !!(${expression})`)) return true;
            await wait(50);
        }
        return false;
    }
    /* Moves the mouse to the point of the window that the expression gives as [x, y], and may click there. */
    async point(expression, clicks = false) {
        const [x, y] = await this.run(`return ${expression}`);
        for (const type of clicks ? ["mouseMoved", "mousePressed", "mouseReleased"] : ["mouseMoved"])
            await this.command("Input.dispatchMouseEvent", { type, x, y, ...type !== "mouseMoved" && { button: "left", clickCount: 1 } });
    }
    async tap(expression) {
        const [x, y] = await this.run(`return ${expression}`);
        await this.command("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }] });
        await this.command("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
        await this.settle();
    }
    /* Saves a screenshot in the directory $KEEP, if that is set. */
    async keep(name) {
        if (process.env.KEEP) fs.writeFileSync(`${process.env.KEEP}/${name}.png`, await this.ask("GET", "/screenshot"), "base64");
    }
    keys(...names) {
        const actions = names.flatMap((name) => [{ type: "keyDown", value: KEYS[name] || name }, { type: "keyUp", value: KEYS[name] || name }]);
        return this.ask("POST", "/actions", { actions: [{ type: "key", id: "keys", actions }] });
    }
}

/* Expressions for the page. */
const TIP_IS_SHOWN = `document.querySelector("#tip")?.style.visibility === "visible"`;
const placeOf = (overlay, node) => `((o, box = o.canvas.getBoundingClientRect()) => [box.left + o.px[${node}], box.top + o.py[${node}]])(${overlay})`;

module.exports = { Browser, TIP_IS_SHOWN, placeOf, result, wait, done: () => console.log(`1..${count}`) };
