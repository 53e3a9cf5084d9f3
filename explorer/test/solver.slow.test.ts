import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";
import { servePage } from "../../src/cli/page-server.js";
import { chromium, expectText, linkTo, openBrowser, poll, waitForVerdict } from "./open-browser.js";
import { serve } from "./serve.js";

const SPEC = "explorer.html#examples/08-neighbours.steps";
const LEMMA = "forall i in Proc: not P(i) at write => x[i] == 1";

const expectProof = (page: Page) => expectText(page, ".proof > .verdict");
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).first().click();

/** A script in the place of Z3's, which runs a statement at each query. */
const faultyZ3 = (statement: string): string => `export default async () => new Proxy({
  then: undefined,
  HEAPU8: { set() {} },
  ccall(name) { if (name.includes("eval")) ${statement} },
}, { get: (known, name) => (name in known ? known[name] : () => 1) })`;

describe.skipIf(chromium === undefined)("Z3 in the page", () => {
  const site = openBrowser("/");

  async function open(address: string): Promise<Page> {
    const page = await site.newPage();
    page.on("pageerror", (error) => expect.soft(error.stack).toBeUndefined());
    await page.goto(address);
    return page;
  }

  async function host() {
    const served = await serve("/a/course/");
    onTestFinished(served.close);
    return { ...served, requestsFor: (pattern: RegExp) => served.requests.filter((name) => pattern.test(name)) };
  }

  it("loads on demand and once, survives Stop and a crash, and finds a proof for every N", async () => {
    const { address, replaced, requestsFor } = await host();
    const page = await open(address + SPEC);
    await waitForVerdict(page);
    expect(await page.evaluate("crossOriginIsolated")).toBe(false);
    expect(requestsFor(/^z3\/|^assets\/(proof|prove|solver)-/)).toEqual([]);

    replaced.set("z3/z3.js", faultyZ3("for (;;);"));
    await press(page, "Prove");
    await poll(() => requestsFor(/z3\.js/)).toHaveLength(1);
    await expectProof(page).toMatch(/Proving.*checking each step/);
    await press(page, "Stop");
    await expectProof(page).toContain("Stopped");

    replaced.set("z3/z3.js", faultyZ3("this.ccall(name);"));
    await press(page, "Try again");
    await expectProof(page).toContain("too deep for this browser");

    replaced.clear();
    await page.getByRole("checkbox", { name: "for every N" }).check();
    await expectProof(page).toContain("not inductive");
    await press(page, "Find a proof");
    await expectProof(page).toContain("Proved for every N");
    expect(requestsFor(/z3\.bin/)).toHaveLength(1);
  });

  it("says what is missing", async () => {
    const { address, replaced } = await host();
    replaced.set("z3/z3.bin", undefined);
    const page = await open(`${address}${SPEC}?proof`);
    await expectProof(page).toMatch(/this site does not have.*npm install/);
    replaced.set("z3/z3.js", "export default () => { throw new RangeError('could not allocate memory') }");
    const answers = [
      [Buffer.from([31, 139, 8, 0]), "could not be downloaded"],
      ["<!doctype html>", "this site does not have"],
      ["\0asm\x01\0\0\0", "2 GiB of memory"],
    ] as const;
    for (const [content, message] of answers) {
      replaced.set("z3/z3.bin", content);
      await press(page, "Try again");
      await expectProof(page).toContain(message);
    }
  });

  it("says that the browser has refused the memory that Z3 asks for", async () => {
    const { address, replaced } = await host();
    const script = await (await fetch(`${address}z3/z3.js`)).text();
    const refusal = 'WebAssembly.Memory = function () { throw new RangeError("Out of memory") };';
    replaced.set("z3/z3.js", refusal + script);
    await expectProof(await open(`${address}${SPEC}?proof`)).toMatch(/2 GiB of memory.*everystep prove/);
  });

  it("comes from the installed package with `everystep explore`", async () => {
    const server = await servePage("dist/site");
    onTestFinished(server.close);
    const page = await open(new URL(`/${SPEC}?proof&every=N`, server.address).href);
    await page.locator("#lemma").fill(LEMMA);
    await press(page, "Add");
    await expectProof(page).toContain("Proved for every N");
  });

  it("is not part of a page in one file", async () => {
    const page = await open(
      pathToFileURL("dist/site.html").href + linkTo("spec S\nvar x: 0..1 = 0\ninvariant Low: x < 1"),
    );
    await waitForVerdict(page);
    await press(page, "Prove");
    await expectProof(page).toMatch(/not part of this page.*everystep explore/);
  });
});
