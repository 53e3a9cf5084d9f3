import type { Draw, Name } from "./draw.js";
import type { Statement } from "./statements.js";
import { byChange, join, print, substitute, type Text, t, withNewName } from "./text.js";

/*
 * Writes a refinement as the claims that it means (docs/claims.md): a predicate for the initial states, a
 * step invariant, and a property for fairness. The specs have at most one process and one mailbox.
 */

export type Fairness = "" | "fair " | "strongly fair ";

/** An action or a process of the abstract spec. */
export interface Actor {
  readonly fairness: Fairness;
  readonly binders: readonly Text[];
  readonly steps: readonly { readonly body: Statement; readonly from?: string; readonly to?: string }[];
}

export interface AbstractSpec {
  readonly actors: readonly Actor[];
  /** Predicates that are true of exactly the initial states. */
  readonly initially: readonly Text[];
  readonly mappings: ReadonlyMap<Name, Text>;
}

export function refinementClaim(d: Draw, spec: AbstractSpec): Text {
  const hasFairness = d.isOneIn(2);
  const mappings = [...spec.mappings].map(([{ id }, value]) => t`${id} = ${value}`);
  const mapping = mappings.length === 0 ? "" : t` with { ${join(mappings)} }`;
  const claim = t`${hasFairness ? "" : "step "}refines Abstract from "abstract.steps"${mapping}`;
  if (d.abstract === "meaning") return byChange("refinement", claim, meaningOf(d, spec, hasFairness));
  return byChange("itself", claim, "invariant Abstract: true");
}

function meaningOf(d: Draw, { actors, initially, mappings }: AbstractSpec, hasFairness: boolean): Text {
  const [process] = d.processes;
  const mapped: readonly (readonly [Name, Text])[] = [
    ...[...d.variables, ...d.channels.map(({ name }) => name)].map((name) => {
      const value: Text = (style) => print(mappings.get(name) ?? name.id, { ...style, role: "concrete", values: {} });
      return [name, value] as const;
    }),
    ...(process?.locals ?? []).map((name) => [name, `${process?.name}.${name.id}`] as const),
  ];
  const at = (label: string) => `(${process?.name} at ${label})`;
  const all = (parts: readonly Text[]) => t`(${join(parts, " and ")})`;
  const some = (parts: readonly Text[]) => t`(${join(parts, " or ")})`;
  const equals = (prime: string) => all(mapped.map(([name, value]) => equation(d, name, t`(${value})${prime}`)));
  const stays = (process?.labels ?? []).map((label) => `${at(label)}' == ${at(label)}`);
  const stutters = all([equals("'"), ...stays]);
  const taken = ({ steps }: Actor) =>
    some(
      steps.map(({ body, from, to }) =>
        all([...(from && to ? [at(from), `${at(to)}'`] : stays), body.meaning(equals("'"))]),
      ),
    );
  const enabled = ({ steps }: Actor) =>
    some(
      steps.map(({ body, from, to }) =>
        all([from ? at(from) : "", body.meaning(from === to ? t`(not ${equals("")})` : "true")]),
      ),
    );
  const over = (word: string, { binders }: Actor, body: Text) =>
    binders.length === 0 ? body : t`(${word} ${join(binders)}: ${body})`;
  const fair = (actor: Actor) => {
    const often = actor.fairness === "fair " ? "eventually always" : "always eventually";
    return over(
      "forall",
      actor,
      t`(${often} ${enabled(actor)}) => always eventually (${taken(actor)} and not ${stutters})`,
    );
  };
  const next = some([stutters, ...actors.map((actor) => over("exists", actor, taken(actor)))]);
  const claims = [
    t`property Abstract_initial: ${all(["true", ...initially])}`,
    t`step invariant Abstract_steps: ${next}`,
    ...actors.map((actor, index) =>
      hasFairness && actor.fairness ? t`property Abstract_fair${`${index}`}: ${fair(actor)}` : "",
    ),
  ];
  const text = substitute(
    join(claims, "\n"),
    mapped.map(([{ id }, value]) => [id, value]),
  );
  return (style) => print(text, { ...style, role: "meaning" });
}

/** An unordered mailbox has at most two messages, so its length and the set of its messages determine it. */
function equation(d: Draw, name: Name, value: Text): Text {
  if (!d.channels.some((channel) => channel.name === name && !channel.isAbstractFifo))
    return t`${name.text} == ${value}`;
  return withNewName(
    (y) => t`(let ${y} = ${value}: len(${name.text}) == len(${y}) and range(${name.text}) == range(${y}))`,
  );
}
