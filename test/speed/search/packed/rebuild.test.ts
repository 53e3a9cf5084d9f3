import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { checkWithGraph } from "../../../soundness/thresholds/checker.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { modelOf } from "../../../support/spec.js";

const GRID = `spec Grid
var x: 0..30 = 0
var y: 0..30 = 0
action Right { x := (x + 1) mod 31 }
action Up { y := (y + 1) mod 31 }
invariant Near: x + y < 60`;

test("a checkpoint whose states are packed again gives the same result", async () => {
  const model = modelOf(GRID);
  const options = { continue: true, engine: "generated" } as const;
  let saved: Saved | undefined;
  const keep = ({ head, pieces }: Snapshot): void => {
    const { search, sum: _, ...rest } = structuredClone(head);
    const layout = present(search.layout);
    const reordered = { ...layout, variables: [...layout.variables].reverse() };
    // As from an early release: other code, another layout, and no checksums.
    saved = {
      head: { ...rest, search: { ...search, code: "other", layout: reordered } },
      bytes: Buffer.concat(Array.from(pieces(), (piece) => piece.slice()).slice(0, -1)),
    };
  };
  let batches = 20;
  // Small batches make many blocks, which share a buffer.
  const sizes = { wave: 16, records: 128 };
  const packed = { stop: () => --batches <= 0, sizes };
  await checkWithGraph(model, { ...options, keeper: { due: () => false, keep } }, packed);
  const { result: resumed } = await checkWithGraph(model, { ...options, from: restored(present(saved)) }, { sizes });
  const { result: whole } = await checkWithGraph(model, options);
  expect([resumed.counts, resumed.claims]).toEqual([whole.counts, whole.claims]);
});
