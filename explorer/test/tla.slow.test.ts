import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { modelOfFiles, modelsOfFolder } from "../page/files/tla-files.js";
import { mergeFile } from "../page/session/edits.js";
import { linkTo } from "../page/session/link.js";
import { withText } from "../spec-texts.js";
import { tlaTokens } from "../tla-tokens.js";
import {
  chromium,
  copyLink,
  expectState,
  expectText,
  expectVerdict,
  openBrowser,
  poll,
  showTab,
  waitForOutcome,
} from "./open-browser.js";

const FILES = {
  "Lamp.tla": `---- MODULE Lamp ----
EXTENDS Naturals
CONSTANT Most
VARIABLES lit, presses
Init == lit = FALSE /\\ presses = 0
Press == presses < Most /\\ lit' = ~lit /\\ presses' = presses + 1
====`,
  "Room.tla": "---- MODULE Room ----\nEXTENDS Lamp \\* not Garden\nFew == presses < 3\n====",
  "Room.cfg": "INIT Init\nNEXT Press\nINVARIANT Few\nCHECK_DEADLOCK FALSE\nCONSTANT Most = 3",
};

describe("the files of TLA+ models", () => {
  it("gives each module of a folder the modules and configurations that belong to it", () => {
    const all = { ...FILES, "Garden.tla": "", "RoomLarge.cfg": "", "Lamp.cfg": "" };
    const models = modelsOfFolder(new Map(Object.entries(all).map(([name, text]) => [`home/${name}`, text])));
    expect(Object.keys(models.get("home/Room.tla")?.files ?? {})).toEqual(["Room.cfg", "RoomLarge.cfg", "Lamp.tla"]);
    expect(() => modelOfFiles(new Map([["Room.cfg", ""]]))).toThrow("needs its module");
  });

  it("keeps an edited configuration when a module is saved", () => {
    const original = modelOfFiles(new Map(Object.entries(FILES)));
    const page = withText(original, "Room.cfg", "edited");
    const { spec, conflicts } = mergeFile(page, { original }, withText(original, "Lamp.tla", "saved"));
    expect([spec.files, conflicts]).toEqual([{ "Room.cfg": "edited", "Lamp.tla": "saved" }, []]);
    expect(mergeFile(page, { original }, withText(original, "Room.cfg", "saved")).conflicts).toEqual(["Room.cfg"]);
  });

  it("colours a PlusCal algorithm as code", () => {
    const text = "(* if --algorithm A { (* while *) await x } *) skip == 1";
    const keywords = tlaTokens(text, false).filter(({ type }) => type === "keyword");
    expect(keywords.map(({ start, end }) => text.slice(start, end))).toEqual(["algorithm", "await"]);
  });

  it("colours nested comments, and the text around a module", () => {
    const text = 'IF\n---- MODULE M ----\nF(x) == (* a (* b *) IF *) x \\in {"IF"}\n====\nIF';
    const of = (wanted: string) =>
      tlaTokens(text, false).flatMap(({ start, end, type }) => (type === wanted ? [text.slice(start, end)] : []));
    expect([of("keyword"), of("function"), of("string")]).toEqual([["MODULE", "\\in"], ["F"], ['"IF"']]);
  });
});

describe.skipIf(chromium === undefined)("TLA+ in the explorer", () => {
  const opened = openBrowser("/");
  const fileTab = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last();

  it("opens a model from the disk, follows its trace, edits its configuration and links to it", async () => {
    const page = await opened.open();
    await expectVerdict(page).toContain("Fails");
    await showTab(page, "Steps");
    await page.waitForSelector(".token-keyword");
    const scripts = () => page.evaluate<string>("performance.getEntriesByType('resource').map((e) => e.name).join()");
    expect(await scripts()).not.toContain("/tla");
    await page.keyboard.press("o");
    const files = Object.entries(FILES).map(([name, text]) => ({ name, mimeType: "", buffer: Buffer.from(text) }));
    await page.locator("input[accept]").setInputFiles(files);
    await expectVerdict(page).toBe("Fails: Few.");
    await expectState(page).toContain("State 3");
    await expectText(page, ".values .scalars").toContain("TRUE");
    await expectText(page, ".tab-panel").toContain("presses: 2 → 3");
    await showTab(page, "Steps");
    await expectText(page, ".cm-line.taken").toContain("Press == presses < Most");

    await fileTab(page, "Room.cfg").click();
    await page.locator(".cm-line", { hasText: "CONSTANT Most = 3" }).click();
    await page.keyboard.press("Control+End");
    await page.keyboard.press("Backspace");
    await page.keyboard.type("2 INVARIANT Fev");
    await expectText(page, ".cm-lintRange-error").toBe("Fev");
    await page.keyboard.press("Control+Enter");
    await expectText(page, ".errors").toContain("Room.cfg, line 5");
    await expectText(page, ".unsaved").toContain("Room.cfg");
    await fileTab(page, "Room.tla").click();
    await expectText(page, ".cm-content").toContain("EXTENDS Lamp");
    await page.locator(".errors button.diagnostic-place").click();
    await page.locator(".cm-content:focus", { hasText: "CONSTANT" }).waitFor();
    await page.keyboard.press("Control+End");
    for (const _ of " INVARIANT Fev") await page.keyboard.press("Backspace");
    await page.keyboard.press("Control+Enter");
    await expectVerdict(page).toContain("Holds");

    const linked = await opened.open(await copyLink(page));
    await expectVerdict(linked).toContain("Holds");
    await linked.keyboard.press("g");
    await expectText(linked, ".tab-panel").toContain("lit = TRUE");
  });

  it("shows the processes of PlusCal in the algorithm, which another module extends", async () => {
    const flags = readFileSync(new URL("../../test/tla/pluscal/algorithms/Flags.tla", import.meta.url), "utf8");
    const files = { "Flags.tla": flags, "MC.cfg": "SPECIFICATION Spec INVARIANT Mutex" };
    const spec = {
      file: "MC.tla",
      text: "---- MODULE MC ----\nEXTENDS Flags\n====",
      files,
      model: undefined,
      constants: {},
    };
    const page = await opened.open(new URL(await linkTo({ spec }, opened.address)).hash);
    const texts = (selector: string) => poll(() => page.locator(selector).allTextContents());
    await expectText(page, ".tab-panel").toContain("reads flag[2] = FALSE");
    await showTab(page, "Steps");
    await texts(".executed").toEqual(["raise", "flag[self] := TRUE"]);
    await texts(".next h4").toEqual(["P(1)", "P(2)"]);
    await page.locator('[data-process="P(2)"]').click();
    await texts(".executed").toEqual(["cs", "skip"]);
    await expectText(page, '.next [data-actor="P(2)"]').toContain("lower → look");
  });

  it("shows the same strings from a link, also from one that has none in its checksums", async () => {
    const text = `---- MODULE Vote ----
VARIABLE outcome
Init == outcome = "open"
Decide(o) == outcome = "open" /\\ outcome' = o
Next == \\E o \\in {"commit", "abort"} : Decide(o)
NoAbort == outcome # "abort"
====`;
    const files = { "Vote.cfg": "INIT Init NEXT Next INVARIANT NoAbort CHECK_DEADLOCK FALSE" };
    const snapshot = { spec: { file: "Vote.tla", text, files, model: undefined, constants: {} } };
    const earlier = await linkTo(
      { ...snapshot, walk: { names: [466304789, 1689545641], position: 1 } },
      opened.address,
    );
    const page = await opened.open(new URL(earlier).hash);
    await expectText(page, ".notice").toContain("fits several traces");
    await waitForOutcome(page);
    await expectText(page, ".values .scalars").toContain("abort");
    const linked = await opened.open(await copyLink(page));
    await waitForOutcome(linked);
    await expectVerdict(linked).toBe("Fails: NoAbort.");
    await expectText(linked, ".values .scalars").toContain("abort");
    expect(await linked.locator(".notice").count()).toBe(0);
  });
});
