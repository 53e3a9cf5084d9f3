import { present } from "../../../core/base/present.js";
import { asPlainInvariant } from "../../../core/contracts/outline.js";
import { BRANCH_KINDS, type BranchKind, type SplitModel } from "../../../core/contracts/split-model.js";
import { transitionSources } from "../../../core/interpreter/semantics/successors.js";
import { type Model, withTree } from "../../../core/language/model.js";
import { type AddedVariable, Builder } from "../../../core/model/build/terms.js";
import { crashIn, withoutCrash } from "../../../core/model/crashes.js";
import type { Block, Claim, Process, Statement, StatementNode, Stepper } from "../../../core/model/ir.js";
import { BOOL } from "../../../core/model/terms.js";
import { hasStatement, replaceStatements, statementsIn } from "../../../core/model/visit.js";
import { mayRead, obstacleInClaim, obstacleToSet } from "../../shared/set-reads.js";
import { receives } from "./marks.js";

/*
 * Sorts the branches of a spec for the search by events (docs/internals/events.md). Each step gets a copy for each
 * part, which keeps a branch for what it has done by its end. The copy of `Work { receive _ from job  done += 1 }` is
 *
 *   among the deliveries    flag := false  receive _ from job  flag := true  done += 1  when flag
 *   among the events        when false  receive _ from job  done += 1
 *
 * The steps as written stay in the model, but are never taken. So `enabled` and `taken` keep their meaning.
 */

/** Returns the channels in which no step and none of these claims can notice that a message is missing. */
export function listForgettable(model: Model, claims: readonly number[]): readonly number[] {
  return [...model.channels.entries()].flatMap(([at, { slot }]) => {
    // A monitor has given its claim a predicate.
    const isNoticedBy = (claim: Claim): boolean =>
      obstacleInClaim({ ...asPlainInvariant(claim), linearizable: undefined }, [slot], model) !== undefined;
    const isNoticed = claims.some((claim) => isNoticedBy(present(model.claims[claim])));
    return isNoticed || obstacleToSet(at, { ...model, done: undefined }) ? [] : at;
  });
}

/** See `Language.splitSteps`. */
export function splitSteps(written: Model, searched: Model, claims: readonly number[]): SplitModel | undefined {
  if (written.channels.length === 0 || written.memory) return undefined;
  const isSought = (claim: number): boolean => written.claims[claim]?.kind === "reachable";
  const violable = claims.filter((claim) => !isSought(claim));
  const forgettable = listForgettable(written, violable);
  const slots = forgettable.map((at) => present(written.channels[at]).slot);
  const isBlind = (claim: number): boolean => !mayRead(present(written.claims[claim]?.predicate), slots, written);
  const hasStepClaim = violable.some((claim) => written.claims[claim]?.kind === "step invariant");
  const copier = new Copier(withTree(searched));
  const parts = BRANCH_KINDS.map((part) =>
    searched.steppers.flatMap((stepper) => {
      if (stepper.kind !== "lose") return copier.copiesOf(stepper, part);
      const isForgotten = forgettable.includes(stepper.channel);
      return part === (isForgotten ? hasStepClaim && "forgotten" : "deliveries") ? stepper : [];
    }),
  );
  const model = copier.complete(parts.flat());
  const partOf = (stepper: Stepper): BranchKind =>
    present(BRANCH_KINDS[parts.findIndex((all) => all.includes(stepper))]);
  return {
    model,
    claims: claims.filter((claim) => !isSought(claim) || isBlind(claim)),
    parts: parts.map(({ length }) => length),
    transitions: transitionSources(model).map(({ stepper, body, transition: { name: own, copyOf = own } }) => {
      const name = copier.crashes.get(stepper) ?? copyOf;
      const events = receives(body) ? listEventBranches(body).map((branch) => `${name} (${branch})`) : [name];
      return { name, part: partOf(stepper), isLoss: stepper.kind === "lose", events };
    }),
    channels: written.channels.map(({ slot, key }, at) => ({
      name: present(written.variables[slot]).name,
      slot,
      hasKey: key !== undefined,
      isForgettable: forgettable.includes(at),
    })),
  };
}

/** Names the branches that can pass a block without its `receive`. One phrase stands for those without a name. */
function listEventBranches(block: Block): readonly string[] {
  const unnamed = "if it receives nothing";
  const at = block.findIndex((each) => hasStatement([each], ({ kind }) => kind === "receive" || kind === "goto"));
  const first = present(block[at]);
  if (isReceive(first)) return [];
  if (first.kind !== "either" || receives(block.slice(at + 1))) return [unnamed];
  return first.branches.flatMap((branch, index) =>
    receives(branch) ? listEventBranches(branch) : (first.names?.[index]?.name ?? unnamed),
  );
}

class Copier {
  /** The names of the copies that have only the crashes of a process. */
  readonly crashes = new Map<Stepper, string>();
  readonly #t: Builder;
  /** True once a branch has done what its part requires. */
  readonly #flag: AddedVariable;
  readonly #actions: Model["actions"][number][];
  readonly #processes: Process[];

  constructor(readonly model: Model) {
    this.#t = new Builder(model, model.tree.spec.name.span);
    this.#flag = this.#t.variable("flag", BOOL, this.#t.truth(false));
    this.#actions = [...model.actions];
    this.#processes = [...model.processes];
  }

  complete(steppers: readonly Stepper[]): Model {
    return this.#t.complete({ ...this.model, actions: this.#actions, processes: this.#processes, steppers });
  }

  copiesOf(stepper: Exclude<Stepper, { kind: "lose" }>, part: BranchKind): readonly Stepper[] {
    if (stepper.kind === "action") {
      const action = present(this.model.actions[stepper.action]);
      if (!this.#mayHave(part, action.body)) return [];
      const body = [...this.#inBody(action.body, part), ...this.#atEnd(part)];
      return [{ kind: "action", action: this.#actions.push({ ...action, body }) - 1 }];
    }
    const process = present(this.model.processes[stepper.process]);
    return [withoutCrash, crashIn].flatMap((select) => {
      if (!process.labels.some(({ body }) => select(body).length > 0 && this.#mayHave(part, select(body)))) return [];
      const labels = process.labels.map((label, at) => {
        const body = select(label.body);
        if (label.body.length === 0) return label;
        const isKept = body.length > 0 && this.#mayHave(part, body);
        return { ...label, body: isKept ? this.#inBody(body, part) : this.#blocked(at) };
      });
      const copy: Stepper = { kind: "process", process: this.#processes.push({ ...process, labels }) - 1 };
      if (select === crashIn) this.crashes.set(copy, `a crash of ${process.name}`);
      return copy;
    });
  }

  #mayHave(part: BranchKind, body: Block): boolean {
    if (part === "deliveries") return hasStatement(body, isReceive);
    if (part === "copies") return hasStatement(body, (each) => isReceive(each) && this.#mayCopy(each));
    return part === "events";
  }

  #mayCopy({ channel }: StatementNode<"receive">): boolean {
    return present(this.model.channels[channel]).duplicating;
  }

  #blocked(label: number): Block {
    return [this.#t.when(this.#t.truth(false)), this.#t.statement("goto", { label })];
  }

  #atEnd(part: BranchKind): Block {
    return part === "events" ? [] : [this.#t.when(this.#flag.get())];
  }

  #inBody(body: Block, part: BranchKind): Block {
    const isRepeated = (each: Statement): boolean => each.kind === "for" && hasStatement(each.body, isReceive);
    const hasOneReceive = statementsIn(body).filter(isReceive).length === 1 && !hasStatement(body, isRepeated);
    const rewritten = replaceStatements(body, (each) => {
      if (each.kind === "goto") return [...this.#atEnd(part), each];
      return isReceive(each) ? this.#receive(each, part, hasOneReceive) : undefined;
    });
    return [this.#flag.put(this.#t.truth(false)), ...rewritten];
  }

  #receive(receive: StatementNode<"receive">, part: BranchKind, isAlone: boolean): Block {
    const t = this.#t;
    const raise = this.#flag.put(t.truth(true));
    const mayCopy = this.#mayCopy(receive);
    if (part === "copies" && mayCopy) return [{ ...receive, only: "copy" }, raise];
    if (part !== "deliveries") return [t.when(t.truth(false)), receive];
    if (!mayCopy || isAlone) return [{ ...receive, only: "removal" }, raise];
    // Another `receive` may make a delivery of a branch in which this one leaves a copy.
    const lets: Statement[] = [];
    const channel = t.place({ slot: present(this.model.channels[receive.channel]).slot, path: [] });
    const key = receive.key && t.bind(receive.key, lets);
    const length = () => t.len(key ? t.apply(channel, key) : channel);
    const before = t.bind(length(), lets);
    return [...lets, { ...receive, key }, t.branch(t.less(length(), before), [raise])];
  }
}

function isReceive(statement: Statement): statement is StatementNode<"receive"> {
  return statement.kind === "receive";
}
