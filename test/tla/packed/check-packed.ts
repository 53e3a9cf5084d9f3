import { expect } from "vitest";
import { CompiledSearch } from "../../../src/check/compiled-search.js";
import type { CheckOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { createTlaEvaluator } from "../../../src/features/assembly/tla/evaluator.js";
import { type HostedInstance, provideEvaluator } from "../../../src/speed/abi/hosted.js";
import type { NodeStore } from "../../../src/speed/abi/node-store.js";
import { languageOf } from "../../../src/speed/language.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import type { PackedOptions } from "../../../src/speed/search/packed/options.js";
import { checkWith } from "../../support/check-with.js";
import type { Saved } from "../../support/checkpoints.js";

/** Changes the store of a search before it has values. */
export type Prepare = (store: NodeStore) => void;

/** Checks with options that only the packed search has. */
export function checkPacked(model: Outline, packed: PackedOptions, options: CheckOptions = {}, prepare?: Prepare) {
  const language = languageOf(model);
  return checkWith(language.engine, model, options, (engine, limits, claims) => {
    const compiled = language.compile(model, claims);
    const prepared = (data: unknown, instance: HostedInstance) => {
      provideEvaluator("tla", createTlaEvaluator);
      prepare?.(instance.store);
      return createTlaEvaluator(data, instance);
    };
    provideEvaluator("tla", Object.assign(prepared, { answer: createTlaEvaluator.answer }));
    const search = new CompiledSearch(engine, compiled, { ...limits, ...packed, from: limits.from });
    return { search, engine: { name: "generated", refused: undefined } };
  });
}

export async function savedAfter(batches: number, model: Outline, prepare?: Prepare): Promise<Saved> {
  let saved: Saved | undefined;
  let left = batches;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  const { cut } = await checkPacked(
    model,
    { stop: () => left-- <= 0 },
    { keeper: { due: () => false, keep } },
    prepare,
  );
  expect(cut).toEqual({ kind: "interrupted" });
  return present(saved);
}
