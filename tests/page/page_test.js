// SPDX-License-Identifier: Apache-2.0
// What tightfit writes with `-o html`, in headless Chromium: it loads nothing, says nothing on the
// console, passes axe-core's accessibility rules in both themes at two widths, and can be read without
// script. run.sh runs this. SCREENSHOTS: a folder to put pictures into.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { chromium } from "playwright-core";

const root = process.env.TIGHTFIT_ROOT;
const tightfit = process.env.TIGHTFIT;
const axe = createRequire(import.meta.url).resolve("axe-core/axe.min.js");
const folder = mkdtempSync(join(tmpdir(), "tightfit-page-"));
const pages = {};
let browser;
// One question for each kind of page about the example cluster.
const SHOP = {
  suggest: "suggest --no-files",
  drain: "drain",
  placed: "compare default ../shop/most-allocated.yaml pack-gpus --runs 3",
  zone: "simulate --remove-nodes europe-west4-a",
  added: "simulate --add-nodes auto",
  update: "simulate --pods ../shop/checkout.yaml",
  restarts: "compare ../shop/most-allocated.yaml pack-gpus --rollouts 3",
  week: "compare default ../shop/most-allocated.yaml pack-gpus --duration 7d",
};

function run(program, ...words) {
  return execFileSync(program, words, { cwd: join(root, "configs/examples/compare"), maxBuffer: 1 << 30 });
}

before(async () => {
  const write = (name, text) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const compared = ["compare", "today.yaml", "../../scheduler/pack.yaml", "-o", "html", "-f"];
  const large = write("large.json", run(join(root, "bench/make_dump.py"), "--compact", "5000", "5000"));
  pages.small = write("small.html", run(tightfit, ...compared, "cluster.json", "--prices", "prices.csv", "--orders", "5"));
  pages.simulated = write("simulated.html", run(tightfit, "simulate", "-f", "cluster.json", "-c", "../../scheduler/pack.yaml", "--from-empty", "-o", "html"));
  pages.large = write("large.html", run(tightfit, ...compared, large));
  for (const [name, question] of Object.entries(SHOP)) {
    const input = ["-f", "../shop/cluster.json", "--prices", "../shop/prices.csv", "--currency", "USD"];
    pages[name] = write(`${name}.html`, run(tightfit, ...question.split(" "), ...input, "-o", "html"));
  }
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
});

after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

// Opens the page, and notes what it must not do.
async function open(name, options) {
  const context = await browser.newContext(options);
  const page = await context.newPage();
  const noted = [];
  page.on("console", (message) => noted.push(`console: ${message.text()}`));
  page.on("pageerror", (error) => noted.push(`error: ${error}`));
  page.on("request", (request) => {
    if (request.url() !== `file://${pages[name]}`) noted.push(`request: ${request.url()}`);
  });
  await page.goto(`file://${pages[name]}`);
  return { page, noted, close: () => context.close() };
}

// Text that is smaller than this on the screen cannot be read.
function smallTexts() {
  const least = 9;
  return [...document.querySelectorAll("body *")]
    .filter((element) => element.checkVisibility() && [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim()))
    .filter((element) => !["SCRIPT", "STYLE"].includes(element.tagName))
    .map((element) => {
      const scale = element.ownerSVGElement ? element.getScreenCTM().a : 1;
      return { text: element.textContent.trim(), size: parseFloat(getComputedStyle(element).fontSize) * scale };
    })
    .filter(({ size }) => size < least)
    .map(({ text, size }) => `${text}: ${size.toFixed(1)}px`);
}

// Text is cut off if it reaches beyond the screen or its drawing, or if one has to scroll sideways to it.
function cutTexts() {
  const cut = [];
  for (const element of document.querySelectorAll("main *")) {
    if (!element.checkVisibility()) continue;
    const box = element.getBoundingClientRect();
    const drawing = element.tagName === "text" && element.ownerSVGElement.getBoundingClientRect();
    const frame = drawing || { left: 0, right: innerWidth, top: -Infinity, bottom: Infinity };
    const outside = Math.max(frame.left - box.left, box.right - frame.right, frame.top - box.top, box.bottom - frame.bottom);
    const overflows = element instanceof HTMLElement && element.clientWidth > 0 && element.scrollWidth > element.clientWidth + 1;
    if (outside > 1 || overflows) cut.push(`${element.tagName}: ${element.textContent.trim().slice(0, 60)}`);
  }
  return cut;
}

async function look(name, colorScheme, width) {
  const { page, noted, close } = await open(name, { colorScheme, viewport: { width, height: 900 } });
  if (process.env.SCREENSHOTS) {
    await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}-${colorScheme}-${width}.png`), fullPage: true });
  }
  if (width === 390) await page.evaluate(() => document.querySelector("details")?.setAttribute("open", ""));
  assert.deepEqual(await page.evaluate(cutTexts), []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, "the page scrolls sideways");
  assert.deepEqual(await page.evaluate(smallTexts), []);
  assert.deepEqual(noted, []);
  await page.addScriptTag({ path: axe });
  const { violations } = await page.evaluate(() => window.axe.run());
  assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), []);
  await close();
}

for (const colorScheme of ["light", "dark"]) {
  for (const width of [1280, 390]) test(`${colorScheme}, ${width} wide`, () => look("small", colorScheme, width));
}
for (const name of Object.keys(SHOP)) {
  for (const width of [1280, 390]) test(`${name}, ${width} wide`, () => look(name, "light", width));
}
test("a simulation", () => look("simulated", "light", 390));
test("5,000 nodes", () => look("large", "dark", 1280));

test("tables sort by keyboard, up and down", async () => {
  const { page, noted, close } = await open("large", { viewport: { width: 1280, height: 900 } });
  await page.locator("summary").focus();
  await page.keyboard.press("Enter");
  const head = page.locator("#nodes th").nth(2);
  const column = () => page.locator("#nodes tbody tr td:nth-child(3)").allTextContents();
  for (const [order, sign] of [["descending", -1], ["ascending", 1]]) {
    await head.locator("button").focus();
    await page.keyboard.press("Enter");
    assert.equal(await head.getAttribute("aria-sort"), order);
    const values = (await column()).map(parseFloat);
    assert.equal(values.length, 5000);
    assert.deepEqual(values, values.toSorted((a, b) => sign * (a - b)));
  }
  assert.deepEqual(noted, []);
  await close();
});

test("a node says its name under the pointer", async () => {
  const { page, close } = await open("small", { viewport: { width: 1280, height: 900 } });
  await page.locator("svg.map").first().hover({ position: { x: 5, y: 5 } });
  assert.match(await page.locator("#tip").textContent(), /^ssd-1: cpu \d+%, memory \d+%$/);
  await close();
});

test("without script everything is there, and on paper too", async () => {
  const { page, close } = await open("small", { javaScriptEnabled: false });
  assert.match(await page.locator("h1").innerText(), /^If all pods are placed again, pack.yaml uses 7 of 12 nodes but leaves pods Pending/);
  assert.match(await page.locator("#verdict").innerText(), /Fix: Before you decide, make a forecast/);
  assert.match(await page.locator("main").innerText(), /Not a forecast/);
  assert.equal(await page.locator("figure").count(), 3);
  assert.match(await page.locator("main").innerText(), /3 Insufficient cpu/);
  await page.locator("summary").click();
  assert.equal(await page.locator("#nodes tbody tr:visible").count(), 12);
  await page.emulateMedia({ media: "print" });
  assert.ok((await page.pdf()).length > 10_000);
  await close();
});
