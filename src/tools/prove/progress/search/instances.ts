import { present } from "../../../../core/base/present.js";
import { expressionText } from "../../../../core/contracts/datum-text.js";
import type { NamedValue } from "../../../../core/contracts/result.js";
import { eachInitialBranch } from "../../../../core/interpreter/semantics/initial-states.js";
import { programOf } from "../../../../core/interpreter/semantics/program.js";
import { withinWork } from "../../../../core/interpreter/semantics/work.js";
import type { Model } from "../../../../core/language/model.js";
import { toDatum } from "../../../../core/model/values/datum.js";
import type { Sizes } from "../../check/every.js";
import { integersOf, type Problem, type Size, sizeFrom } from "../../problem.js";
import type { ProofVerdict } from "../../result.js";

/* A model with symbolic sets lacks the `fairness` declarations. So a search for a lasso fixes the sets too. */

export interface Scope {
  readonly problem: Problem;
  readonly sizes: Pick<Sizes, "range"> | undefined;
}

/** A value for each constant of `--every`. */
export interface Instance {
  readonly size: Size | undefined;
  readonly sets: readonly NamedValue[];
}

const MAX_LISTED_SETS = 1000;
const MAX_LISTING_WORK = 200_000;

/** Returns the instance of the trace of a verdict. */
export function instanceOf({ size, constants }: Pick<ProofVerdict, "size" | "constants">, { sizes }: Scope): Instance {
  const all = constants ?? (sizes ? [{ name: sizes.range.name, value: present(size) }] : []);
  const integers = all.flatMap(({ name, value }) => (typeof value === "number" ? [[name, value] as const] : []));
  return { size: sizes && sizeFrom(integers), sets: all.filter(({ value }) => typeof value !== "number") };
}

/** The inverse of `instanceOf`. */
export function describeInstance({ size, sets }: Instance, { sizes }: Scope): Pick<ProofVerdict, "size" | "constants"> {
  const integers = integersOf(size);
  const isTuple = sets.length > 0 || integers.length > 1;
  return { size: sizes && size?.[sizes.range.name], ...(isTuple && { constants: [...integers, ...sets] }) };
}

/** Lists instances that the `assume`s allow. */
export function instancesAt(size: Size | undefined, { problem }: Scope): Instance[] {
  const { model } = problem.at(size).compilation;
  const slots = model?.proof?.sets?.slots;
  if (model === undefined || slots === undefined) return [{ size, sets: [] }];
  const initialisations = model.initialisations.filter(({ slot }) => slots.includes(slot));
  const instances: Instance[] = [];
  withinWork(MAX_LISTING_WORK, () =>
    eachInitialBranch(programOf({ ...model, initialisations, init: [] }), {
      end: ({ values }) => {
        const sets = slots.map((slot) => ({
          name: present(model.variables[slot]).name,
          value: toDatum(present(values[slot])),
        }));
        return instances.push({ size, sets }) < MAX_LISTED_SETS;
      },
      fault: () => true,
    }),
  );
  return instances;
}

/** Returns undefined if the spec has errors with these values, or a set has none. */
export function modelOf({ size, sets }: Instance, { problem }: Scope): Model | undefined {
  const sized = problem.at(size);
  const texts = Object.fromEntries(sets.map(({ name, value }) => [name, expressionText(value)]));
  const { model } = (sets.length === 0 ? sized : sized.withSets(texts)).compilation;
  return model?.proof?.sets ? undefined : model;
}
