// SPDX-License-Identifier: Apache-2.0
// What `tightfit compare` and `simulate -o html` write, in headless Chromium: it loads nothing, says nothing on the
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

async function look(name, colorScheme, width) {
  const { page, noted, close } = await open(name, { colorScheme, viewport: { width, height: 900 } });
  if (process.env.SCREENSHOTS) {
    await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}-${colorScheme}-${width}.png`), fullPage: true });
  }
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
  assert.match(await page.locator("h1").innerText(), /^Not a forecast.* pack.yaml uses 7 of 12 nodes/);
  assert.equal(await page.locator("figure").count(), 3);
  assert.match(await page.locator("main").innerText(), /3 Insufficient cpu/);
  await page.locator("summary").click();
  assert.equal(await page.locator("#nodes tbody tr:visible").count(), 12);
  await page.emulateMedia({ media: "print" });
  assert.ok((await page.pdf()).length > 10_000);
  await close();
});
