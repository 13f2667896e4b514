// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the live page of a scenario in the browser.
"use strict";
const path = require("path"), { spawn } = require("child_process"), { once } = require("events");
const { result } = require("../page/browser.js");

/* Calls `check` when the page has control and shows its first runs. */
async function visit(browser, banyan, scenario, check) {
    const server = spawn(banyan, ["live", "--no-browser", scenario], { stdio: ["ignore", "pipe", "inherit"] });
    try {
        const [said] = await once(server.stdout, "data");
        await browser.ask("POST", "/url", { url: String(said).split("\n")[0] });
        await browser.comes("(talk.runs.length || live.panels.at(-1)?.spread) && live.drives"), await browser.settle();
        await check();
        const errors = (await browser.ask("POST", "/se/log", { type: "browser" })).filter((entry) => entry.level === "SEVERE");
        result(!errors.length, `${path.basename(scenario)}: the console has no errors`, JSON.stringify(errors));
    } finally {
        server.kill();
    }
}

module.exports = { visit };
