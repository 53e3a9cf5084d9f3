import { expect, test, vi } from "vitest";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { createStore } from "../../../src/speed/abi/node-store.js";
import type { Definition } from "../../../src/tla/core.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { constantHooks } from "../../../src/tla/engine/orbits.js";
import { Evaluator } from "../../../src/tla/evaluate/index.js";
import { readJson } from "../../../src/tla/library/data/json-reader.js";
import { DataStore } from "../../../src/tla/library/data/store.js";
import { Heap, show } from "../../../src/tla/values/index.js";

/* A file is parsed once, and its value is copied to the other heaps. */

const TEXT = '[{"a": 2000000000, "b": [true, "c", {}]}, {"b": {"c": 1, "a": 2}}]';
const storeOfText = () => new DataStore({ files: [{ path: "f", text: TEXT }], strings: [] }, "recorded");

test("a copy is the value that parsing gives, also under another order of strings", () => {
  const [store, parse] = [storeOfText(), vi.fn(readJson)];
  for (const order of [[], ["c", "b", "a"], ["b"]]) {
    const heap = Heap.create(order);
    expect(store.parsed(heap, "f", "JSON", parse)).toBe(storeOfText().parsed(heap, "f", "JSON", readJson));
  }
  expect(parse).toHaveBeenCalledTimes(1);
});

test("nothing is copied from the store of a search, which may drop its values", () => {
  const [store, parse] = [storeOfText(), vi.fn(readJson)];
  const ofSearch = Heap.attach(createStore(), { isAlone: () => true, noRoom: () => new Error() }, []);
  for (const heap of [ofSearch, Heap.create([])]) store.parsed(heap, "f", "JSON", parse);
  expect(parse).toHaveBeenCalledTimes(2);
});

test("the columns of a table are told apart on each heap", () => {
  const text = `---- MODULE M ----
EXTENDS CSV
VARIABLE x
A == CSVRead(<<"a">>, ",", "f")
B == CSVRead(<<"b">>, ",", "f")
Init == x = A
Next == x' = B
====`;
  const data = { files: [{ path: "f", text: "1\n" }], strings: [] };
  const config = { name: "M.cfg", text: "INIT Init NEXT Next" };
  const { spec } = compileTla(text, { name: "M.tla", config, data }).model as TlaModel;
  const shown = (name: string): string => {
    const evaluator = new Evaluator(spec, Heap.create(spec.order), { hooks: constantHooks });
    const { body } = spec.names.get(name) as Definition;
    return show(evaluator.heap, evaluator.value(evaluator.term(body))());
  };
  expect(["A", "B"].map(shown)).toEqual(['<<[a |-> "1"]>>', '<<[b |-> "1"]>>']);
});
