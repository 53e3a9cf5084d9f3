import { setTimeout } from "node:timers/promises";
import { afterEach, expect, it } from "vitest";
import { checkClaims } from "../../src/check/check-claims.js";
import { ReferenceSearch } from "../../src/check/reference-search.js";
import { collectGarbage } from "../../src/node/heap-watch.js";
import { modelOf } from "../support/spec.js";

/* A suspended generator keeps its variables, and so could keep all states of a search that has been discarded. */

const { advance } = ReferenceSearch.prototype;
afterEach(() => {
  ReferenceSearch.prototype.advance = advance;
});

it("a search is freed before its restart", async () => {
  let discarded: WeakRef<object> | undefined;
  // A spy would keep each search too.
  ReferenceSearch.prototype.advance = function (pieces) {
    if (discarded === undefined) this.counters.hasWrongMemo = true;
    discarded ??= new WeakRef(this);
    return advance.call(this, pieces);
  };
  const isFreed: boolean[] = [];
  const reclaimMemory = async (): Promise<void> => {
    // V8 holds an object for as long as it optimises one of its methods in the background.
    let isGone = false;
    for (let tries = 0; tries < 100 && !isGone; tries++) {
      await setTimeout(tries);
      collectGarbage();
      isGone = discarded?.deref() === undefined;
    }
    isFreed.push(isGone);
  };
  const model = modelOf("spec Ring  var n: 0..199 = 0  action Up { n := (n + 1) mod 200 }");
  const { status } = await checkClaims(model, { engine: "reference", reclaimMemory });
  expect({ status, isFreed }).toEqual({ status: "holds", isFreed: [true] });
});
