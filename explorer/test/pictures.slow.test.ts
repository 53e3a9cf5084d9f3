import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, it } from "vitest";
import { check, formatSpaceTimeSvg, type Model, type Trace } from "../../src/index.js";
import type { Story } from "../../src/tools/pictures/space-time/layout.js";
import { selectArrows } from "../../src/tools/pictures/space-time/narrow-form.js";
import { storyOf } from "../../src/tools/pictures/space-time/space-time-svg.js";
import { formatStorySvg } from "../../src/tools/pictures/svg-file.js";
import { compileSpec, modelsOf, specsIn, textOf, WITH_DEEP_BUGS } from "../../test/support/models.js";
import { type Inspection, inspectDiagram } from "./inspect-diagram.js";
import { axeViolations, chromium, expectState, linkTo, nextFrame, openBrowser, poll, resize } from "./open-browser.js";

/** Of a longer trace, the test draws the end, as the page does. Only two models of oral messages have one. */
const MAX_STATES = 100;

/** Returns the claims that a model expects to fail with a counterexample. A `reachable` that fails has none. */
function expectedFailures({ chosen, claims }: Model): readonly string[] {
  return (chosen?.expectations ?? []).flatMap((each) => {
    if (each.kind !== "fails") return each.kind === "deadlock" ? ["deadlock"] : [];
    return claims.some(({ name, kind }) => name === each.claim && kind === "reachable") ? [] : [each.claim];
  });
}

async function counterexampleOf(model: Model): Promise<{ readonly violated: string; readonly trace: Trace }> {
  const { claims } = await check(model, { claims: expectedFailures(model).filter((name) => name !== "deadlock") });
  const { name, trace } = claims.find((claim) => claim.status === "fails" && claim.trace !== undefined) ?? {};
  if (name === undefined || trace === undefined) throw new Error("The model has no counterexample.");
  return { violated: name, trace: trace.loop ? trace : { ...trace, states: trace.states.slice(-MAX_STATES) } };
}

const squeeze = (text: string): string => text.replace(/\s/g, "");

/** Runs in the browser. */
function isAtLastRow(diagram: Element): boolean {
  const bottom = diagram.querySelector(".row:last-child")?.getBoundingClientRect().bottom ?? Infinity;
  return bottom <= diagram.getBoundingClientRect().bottom + 1;
}

/** Runs in the browser. Returns pixels on the screen. */
function smallestText(diagram: Element): number {
  const texts = [...diagram.querySelectorAll("text[font-size], tspan, .relation")];
  return Math.min(...texts.map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * text.currentCSSZoom));
}

function expectReadable({ flaws, arrows, rows, covered }: Inspection, story: Story): void {
  expect(flaws).toEqual([]);
  // Of the ticks that share a row, only the last is seen.
  expect(covered).toBe(story.merged?.filter(Boolean).length ?? 0);
  const isWide = arrows.some(({ label }) => label !== "");
  expect(arrows).toEqual(
    (isWide ? story.causality.arrows : selectArrows(story)).map(({ label, text, from = -1, to = -1 }) => {
      return { label: isWide ? squeeze(label ?? text) : "", from, to };
    }),
  );
  expect(rows.slice(1)).toEqual(
    story.sentences.map((sentence, at) => (story.merged?.[at + 1] ? "" : expect.stringContaining(squeeze(sentence)))),
  );
}

describe.skipIf(chromium === undefined)("space-time diagrams in a browser", () => {
  const opened = openBrowser("/");
  let blank: Page;
  beforeAll(async () => {
    blank = await opened.browser.newPage();
    return () => blank.close();
  });

  async function inspectSvg(svg: string): Promise<Inspection> {
    const picture = await blank.evaluateHandle((text) => {
      const parsed = new DOMParser().parseFromString(text, "image/svg+xml");
      if (parsed.querySelector("parsererror") !== null) throw new Error("The picture is not well-formed XML.");
      const element = parsed.documentElement;
      document.body.replaceChildren(element);
      return element;
    }, svg);
    return picture.evaluate(inspectDiagram);
  }

  async function openDiagram(link: string, width = 1440, height = 900): Promise<Page> {
    const page = await opened.open(link, { viewport: { width, height } });
    await expectState(page).toMatch(/ of /);
    await page.getByRole("button", { name: "Space-time" }).click();
    await page.locator(".space-time .row.failure").waitFor();
    return page;
  }

  const searched = specsIn("specs").filter((file) => !WITH_DEEP_BUGS.includes(file));
  const failing = modelsOf(searched.filter((file) => /\b(fails|deadlock)\b/.test(textOf(file)))).flatMap(
    ({ file, name }) => {
      const { model } = compileSpec(file, name);
      if (model === undefined) throw new Error(`${file} has errors`);
      return expectedFailures(model).length === 0 ? [] : [{ file, name, model }];
    },
  );

  it.each(failing)("can be read for $file, model $name", async ({ model }) => {
    const { violated, trace } = await counterexampleOf(model);
    const story = storyOf(trace, model, { violated });
    const picture = await inspectSvg(formatStorySvg(story, model.name, []));
    expectReadable(picture, story);
    expect(picture.rows.at(-1)).toContain(`✗${violated}`);
    if (story.causality.order === "variables") return;
    const crowded = storyOf(trace, model, { order: "variables" });
    expectReadable(await inspectSvg(formatStorySvg(crowded, model.name, [])), crowded);
  });

  it.each(["specs/byzantine.steps", "specs/broken/bakery_no_choosing.steps"])(
    "can be read in the page for %s, also on a phone, and are saved as the command draws them",
    async (file) => {
      const model = failing.find((each) => each.file === file)?.model;
      if (model === undefined) throw new Error(`${file} has no failing model`);
      const { violated, trace } = await counterexampleOf(model);
      const page = await openDiagram(`#${file}`);
      const diagram = page.locator(".space-time");
      const saving = page.waitForEvent("download");
      await page.getByRole("button", { name: "Save as SVG" }).click();
      expect(readFileSync(await (await saving).path(), "utf8")).toBe(formatSpaceTimeSvg(trace, model, { violated }));
      for (const width of [1440, 390]) {
        await resize(page, width, 900);
        await page.getByRole("button", { name: "Space-time" }).click();
        await nextFrame(page);
        // After a new layout, the page scrolls to the current row.
        await poll(() => diagram.evaluate(isAtLastRow)).toBe(true);
        await diagram.evaluate((element) => element.scrollTo(0, 0));
        expectReadable(await diagram.evaluate(inspectDiagram), storyOf(trace, model, {}));
        expect(await diagram.evaluate(smallestText)).toBeGreaterThanOrEqual(12);
      }
    },
  );

  it("show the steps before a long list of waiting ones", async () => {
    const text = textOf("specs/byzantine/bracha.steps").replace(/^model four.*/ms, "model m with Enough = 2 {}");
    const page = await openDiagram(linkTo(text), 1366, 650);
    const showsLastSteps = (frame: Element): boolean => {
      const top = frame.querySelector(".columns")?.getBoundingClientRect().bottom ?? Infinity;
      const rows = [...frame.querySelectorAll(".row")].slice(-3).map((row) => row.getBoundingClientRect());
      return rows.length === 3 && rows.every((row) => row.top >= top && row.top < frame.getBoundingClientRect().bottom);
    };
    await poll(() => page.locator(".space-time").evaluate(showsLastSteps)).toBe(true);
  });

  it("keep the words of 19 steps in a small screen", async () => {
    const page = await openDiagram(linkTo(textOf("test/tools/pictures/space-time/reboot.steps")), 1280, 800);
    const diagram = page.locator(".space-time");
    await poll(() => diagram.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
    await poll(() => diagram.evaluate(isAtLastRow)).toBe(true);
    await diagram.evaluate((element) => element.scrollTo(0, 0));
    expect(await diagram.evaluate(smallestText)).toBe(12);
    const { flaws, rows } = await diagram.evaluate(inspectDiagram);
    expect(flaws).toEqual([]);
    expect(rows[16]).toContain("◆chosen(blue)istrue");
    expect(rows[18]).toContain("promised[a1]:2→0");
    expect(rows.join()).toContain("receivesAccept(bal:1,val:red)");
  });

  it("are found unreadable if a label or an event is in the way", async () => {
    const model = failing.find(({ file }) => file === "specs/byzantine.steps")?.model;
    if (model === undefined) throw new Error("The generals have no failing model.");
    const svg = formatSpaceTimeSvg((await counterexampleOf(model)).trace, model);
    const flawsOf = async (text: string): Promise<string> => (await inspectSvg(text)).flaws.join();
    expect(await flawsOf(svg.replaceAll('font-size="12"', 'font-size="60"'))).toMatch(/is cut.*overlaps/s);
    expect(await flawsOf(svg.replaceAll('width="12" height="12"', 'width="90" height="90"'))).toContain("runs through");
  });

  it("are well-formed and whole with control characters and other scripts in their texts", async () => {
    const { model } = compileSpec("specs/byzantine.steps", "three");
    if (model === undefined) throw new Error("The generals have errors.");
    const title = "a\u0000\u001b\ud800\uffff]]> WWW 撤退 Жюри ⟹";
    const svg = formatSpaceTimeSvg((await counterexampleOf(model)).trace, model, {
      title,
      captions: [title.repeat(9)],
    });
    expect((await inspectSvg(svg)).flaws).toEqual([]);
  });

  it("show a failing step, and keep the text of a spec as text", async () => {
    const text = `spec Hostile
var count: 0..1 = 0
channel post of 0..1
action Send says "</text><script>alert(1)</script> &" {
  when count == 0
  count := 1
  send 1 to post
}
action Take {
  receive n from post
  assert n == 0
}
`;
    const page = await openDiagram(linkTo(text));
    const last = page.locator(".space-time .row").last();
    expect(await last.textContent()).toContain("an assertion fails in Take");
    await page.locator(".space-time .row").first().click();
    await expectState(page).toBe("State 0 of 1");
    await last.click();
    await expectState(page).toBe("State 1 of 1");
    await poll(() => page.locator(".space-time-legend svg").count()).toBe(1);
    expect(await axeViolations(page)).toEqual([]);
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as SVG" }).click();
    const { flaws, rows } = await inspectSvg(readFileSync(await (await saving).path(), "utf8"));
    expect(flaws).toEqual([]);
    expect(rows).toEqual([
      "0Initialstate",
      "1</text><script>alert(1)</script>&count:0→1",
      expect.stringContaining("assertion"),
    ]);
    expect(await blank.locator("script").count()).toBe(0);
  });
});
