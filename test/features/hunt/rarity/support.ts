import { expect } from "vitest";
import type { Find } from "../../../../src/check/agenda/finds.js";
import { type InternalOptions, splitOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { Trace } from "../../../../src/core/contracts/result.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { RaritySearch } from "../../../../src/features/hunt/rarity/rarity-search.js";
import { engineFactoryOf, languageOf } from "../../../../src/speed/language.js";
import { textOf } from "../../../support/models.js";
import { modelOf } from "../../../support/spec.js";

const read = (name: string) => ({ name, text: textOf(`test/features/hunt/rarity/specs/${name}`) });

/** `name`: a configuration in specs/, or a spec there and one of its models. `edit` changes its text. */
export function inputOf(name: string, edit = (text: string) => text, onPrint?: (line: string) => void): Outline {
  const [file = "", chosen] = name.split(" ");
  if (file.endsWith(".steps")) return modelOf(edit(read(file).text), chosen);
  const root = read(file.replace(/[_.].*/, ".tla"));
  const config = { name: file, text: edit(read(file).text) };
  const findModule = (module: string) => (module === "Leaders" ? read("Leaders.tla") : undefined);
  return present(compileTla(edit(root.text), { name: root.name, config, findModule, onPrint }).model);
}

export function moduleOf(body: string, config = "INVARIANT Safe"): Outline {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${body}\n====`;
  return present(
    compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: `INIT Init NEXT Next ${config}` } }).model,
  );
}

/** Searches until it is over, or has done this much work. */
export async function searchByRarity(model: Outline, most: number, options: InternalOptions = {}) {
  const apart = languageOf(model).evaluating?.apart(model) ?? model;
  const search = new RaritySearch(apart, splitOptions(options));
  const finds: Find[] = [];
  while (!search.isOver && search.work < most) {
    const find = await search.advance();
    if (find !== undefined) finds.push(find);
  }
  for (const { claims, faults } of finds)
    for (const { trace } of [...claims, ...faults]) expectRun(apart, present(trace));
  return { finds, failures: finds.flatMap(listFailures), work: search.work, isOver: search.isOver };
}

/** Returns the names of the failed claims, and the kinds of the errors. */
export function listFailures({ claims, faults }: Pick<Find, "claims" | "faults">): string[] {
  return [
    ...claims.flatMap(({ name, status }) => (status === "fails" ? name : [])),
    ...faults.map(({ fault }) => fault.kind),
  ];
}

/** Follows a trace through all branches of the interpreter, inside the constraints. */
export function expectRun(model: Outline, { states }: Trace): void {
  const { system, values } = engineFactoryOf(model, "reference")(model, []);
  const textOfValues = (data: unknown) =>
    JSON.stringify(data, (_, each) => (typeof each === "bigint" ? `${each}` : each));
  let last: unknown;
  for (const [at, wanted] of states.entries()) {
    let next: unknown;
    const visit = (state: unknown): boolean => {
      if (textOfValues(values(state)) === textOfValues(wanted.values)) next = state;
      return next === undefined;
    };
    if (at === 0) system.initial({ state: visit, fault: () => true });
    else system.successors(last, { step: visit, fault: () => true });
    expect(next, `state ${at} is a successor`).toBeDefined();
    for (let index = 0; index < system.constraints && at + 1 < states.length; index++)
      expect(system.constraint(index, next)).toBe(true);
    last = next;
  }
}
