import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileSpec, modelsOf, specsIn, textOf } from "../../../test/support/models.js";
import type { SpecInput } from "../../types.js";
import { chromium, openBrowser, waitForVerdict } from "../open-browser.js";

/*
 * The command compiles all shipped specs. A web worker differs from its threads only by a smaller stack, and only a
 * recursive definition needs room there. The monitor of `linearizable` has one.
 */

const INTERPRETED = "needs the slow reference interpreter";
/** Its own recursion needs 650 KiB of stack, and a web worker has 500. */
const TOO_LARGE = "specs/oral_recursive.steps";

const inputOf = (file: string, text: string, model?: string): SpecInput => ({ file, text, model, constants: {} });

function isRecursive(file: string): boolean {
  if (/^linearizable /m.test(textOf(file))) return true;
  return present(compileSpec(file).model).definitions.some(({ result }) => result !== undefined);
}

/** Runs in the browser. Returns the reply to each check, as JSON. */
async function checkInWorker({ script, specs }: { script: string; specs: SpecInput[] }): Promise<string[]> {
  const worker = new Worker(script, { type: "module" });
  const replies: string[] = [];
  for (const [id, spec] of specs.entries()) {
    // The engine is chosen before the time limit ends the search.
    worker.postMessage({ id, name: "checkSpec", argument: { spec, seconds: 0.001 } });
    const reply = await new Promise((resolve) => {
      worker.onmessage = ({ data }) => "progress" in data || resolve(data);
    });
    replies.push(JSON.stringify(reply));
  }
  return replies;
}

describe.skipIf(chromium === undefined)("the engine of the page", () => {
  const opened = openBrowser("/");

  it("is the compiled one for the store of the manual, and for all shipped specs but one", async () => {
    const files = [...specsIn("specs"), ...specsIn("examples")].filter(isRecursive);
    expect(files).toContain("specs/abd.steps");
    const specs = [
      ...modelsOf(files).map(({ file, name }) => inputOf(file, textOf(file), name)),
      inputOf("specs/store.steps", textOf("specs/store.steps"), "waits"),
    ];
    const page = await opened.open();
    await waitForVerdict(page);
    const replies = await page.evaluate(checkInWorker, { script: present(page.workers()[0]).url(), specs });
    for (const reply of replies) expect(reply).toContain('"headline"');
    const interpreted = specs.filter((_, at) => replies[at]?.includes(INTERPRETED));
    expect([...new Set(interpreted.map(({ file }) => file))]).toEqual([TOO_LARGE]);
  });
});
