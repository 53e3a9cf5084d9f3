import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { withDeclaredSettings } from "../page/files/pasted-spec.js";
import { diagnoseTla } from "../worker/tla.js";
import { chromium, expectText, expectVerdict, focusEditor, linkTo, openBrowser, poll } from "./open-browser.js";

const COUNT = `spec Count
const Limit = 2
var count: 0..Limit = 0
action Up { when count < Limit  count := count + 1 }
action Down { when count > 0 and true  count := count - 1 }
invariant Low: count <= Limit`;

const BROKEN = COUNT.replace(":=", "=").replace("and", "&&").replace("<= Limit", "<= Limt");

async function paste(page: Page, text: string): Promise<void> {
  await page.keyboard.press("Control+a");
  await page.locator(".cm-content").evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    element.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  }, text);
}

const press = (page: Page, name: string) => page.locator(".errors").getByRole("button", { name, exact: true }).click();

it("keeps only the settings that a pasted version declares", () => {
  const spec = { file: "a.steps", text: `${COUNT}\nmodel big {}`, model: "big", constants: { Limit: "3", N: "1" } };
  expect(withDeclaredSettings(spec)).toEqual({ ...spec, constants: { Limit: "3" } });
  expect(withDeclaredSettings({ ...spec, text: `${COUNT}\n// model big {}` }).model).toBeUndefined();
});

const MODULE = `---- MODULE M ----
(* --algorithm M { variables x = 0, y = 0; { a: x := 1; y := 2 } } *)
Known == \\E i \\in {0, 1} : x = i
====`;

it.each([
  ["M.tla", "1; y", "1\ny", "Insert `;`"],
  ["M.tla", "\\in", "in", "Replace with `\\in`"],
  ["M.tla", "} : x", "} x", "Insert `:`"],
  ["M.cfg", "T Known", "T Knwon", "Replace with `Known`"],
])("has a fix in %s if %j becomes %j", async (file, right, wrong, title) => {
  const files = { "M.cfg": "SPECIFICATION Spec INVARIANT Known".replace(right, wrong) };
  const spec = { file: "M.tla", text: MODULE.replace(right, wrong), files, model: undefined, constants: {} };
  expect((await diagnoseTla({ spec, file })).fixes).toMatchObject([{ title }]);
});

it.each([
  ["M.tla", "[][x' > x]", "N = 2"],
  ["M.tla", "[](A => x' > x)", "N = 2"],
  ["M.tla", "<>(A /\\ x' > x)", "N = 2"],
  ["M.tla", "WF_(A)", "N = 2"],
  ["M.tla", "[](!x = 1)", "N = 2"],
  ["M.tla", "[](x / 2 = 0)", "N = 2"],
  ["M.tla", "[]({x} \\subset {1})", "N = 2"],
  ["M.cfg", "TRUE", "N"],
])("does not put the example of a hint into %s, for %s with %s", async (file, property, constant) => {
  const text = `---- MODULE M ----
EXTENDS Naturals CONSTANT N VARIABLE x
vars == x  A == x' = 0  Action == A  Next == A
Spec == x = 1 /\\ [][Next]_vars
P == ${property}
====`;
  const files = { "M.cfg": `SPECIFICATION Spec PROPERTY P CONSTANT ${constant}` };
  const spec = { file: "M.tla", text, files, model: undefined, constants: {} };
  expect(await diagnoseTla({ spec, file })).toMatchObject({ diagnostics: [{ severity: 1 }], fixes: [] });
});

describe.skipIf(chromium === undefined)("the errors of the page", () => {
  const opened = openBrowser("/");

  it("follow the text, and each fix is one step to undo", async () => {
    const page = await opened.open(linkTo(COUNT));
    await focusEditor(page);
    await paste(page, BROKEN);
    await page.keyboard.press("Control+Enter");
    await expectVerdict(page).toBe("The spec has 3 errors");
    expect(await page.locator(".errors mark").allTextContents()).toEqual(["=", "&&", "Limt"]);
    await expectText(page, ".diagnostic-hint").toBe("Hint did you mean Limit?");
    expect(await page.getByRole("link", { name: "E0122" }).getAttribute("href")).toBe("manual/errors/index.html#E0122");

    await press(page, "Line 4");
    await poll(() => page.evaluate("getSelection().toString()")).toBe("=");
    await page.keyboard.insertText(":=");
    await press(page, "Replace with Limit");
    await expectVerdict(page).toBe("The spec has an error");
    await press(page, "Replace with and");
    await expectVerdict(page).toMatch(/^Holds/);
    await expectText(page, ".cm-content").toBe(COUNT.replaceAll("\n", ""));
    await page.keyboard.press("Control+z");
    await expectText(page, ".cm-content").toBe(COUNT.replace("and", "&&").replaceAll("\n", ""));
  });

  it("are not about the model of an earlier spec, and have fixes in TLA+", async () => {
    const page = await opened.open(linkTo(`${COUNT.replace("Count", "Old")}\nmodel one {}\nmodel two {}`));
    await focusEditor(page);
    await page.getByRole("combobox", { name: "Model" }).selectOption("two");
    await paste(page, COUNT.replace("<=", "<"));
    await expectVerdict(page).toBe("Fails: Low.");
    await focusEditor(page);

    await paste(page, "---- MODULE Flip ----\nVARIABLE bit\nInit == bit = 0\nNext == bit' = 1 - bti\n====");
    await press(page, "Add EXTENDS Naturals");
    await expectVerdict(page).toBe("The spec has an error");
    await press(page, "Replace with bit");
    await expectText(page, ".proposal code").toContain("NEXT Next");
  });
});
