import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Channel, Model, Type } from "../../../core/model/ir.js";
import { hasFewInstances } from "../../../core/model/program/atoms.js";
import { sizeOf } from "../../../core/model/values/domain.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import type { Choice } from "../expressions/iterate-sets.js";
import { hasInterned, isWide, wordsOf } from "../layout/value-encoding.js";
import { defineIntern } from "../values/intern.js";
import { inMemory, type Place, read, toImage, write } from "../values/places.js";
import { toRank } from "../values/rank.js";

/** The most action instances that are numbered by the ranks of their arguments. */
const MAX_RANKED = 1 << 20;

/** The actors that have numbers: those that fairness distinguishes, all that have few instances, or none. */
type Among = "fair" | "few" | "none";

interface Pushed {
  readonly type: Type;
  push(): void;
}

/**
 * Numbers the members of processes and the actions with their arguments. The number of the actor is in a cell while its
 * branches are emitted. 0 stands for any other actor. If an action has too many possible arguments, those that fairness
 * distinguishes are interned, and the actor is the negated number of the node. So is an actor that has lost or
 * received a message of a `fair lossy` channel.
 */
export class Actors {
  /** Address of a 32-bit cell. */
  readonly cell: number;
  readonly #among: Among;
  #count = 1;
  #isSparse = false;

  constructor(context: ModuleContext, among: Among = "fair") {
    this.cell = context.allocate(4);
    this.#among = among;
  }

  /** The exclusive upper bound of the numbers, or 0 if some are those of nodes. */
  get count(): number {
    return this.#isSparse ? 0 : this.#count;
  }

  setOther({ code }: FunctionContext): void {
    code.i32(this.cell).i32(0).memory("i32.store");
  }

  /** Stores the number of the next member of a process. */
  setMember(process: number, f: FunctionContext): void {
    if (!this.#isNumbered("process", process, f.context.model)) this.setOther(f);
    else f.code.i32(this.cell).i32(this.#reserveNumbers(1)).memory("i32.store");
  }

  /** Stores the number of an action with the chosen arguments. */
  setAction(action: number, chosen: readonly Choice[], f: FunctionContext): void {
    const { model } = f.context;
    f.code.i32(this.cell);
    if (!this.#isNumbered("action", action, model)) f.code.i32(0);
    else if (this.#mayRank(chosen)) this.#pushRanked(chosen, f);
    else if (this.#among === "few") throw new Unsupported("a view with more than a million actors", undefined);
    else {
      const distinguished = chosen.filter((_, at) => isDistinguished(action, at, model));
      if (this.#mayRank(distinguished)) this.#pushRanked(distinguished, f);
      else
        this.#pushInterned(
          distinguished.map(({ type, local }) => ({ type, push: () => f.code.get(local) })),
          f,
        );
    }
    f.code.memory("i32.store");
  }

  /**
   * Writes an alternative that loses or receives a message. It includes the rest of the step, and has to call `note`
   * once it has the message. `mailbox`: the index in the channel.
   */
  whileTransferring(
    mailbox: Local | number | undefined,
    f: FunctionContext,
    writeAlternative: (note: (message: Place) => void) => void,
  ): void {
    const { code } = f;
    const before = f.local("i32");
    code.i32(this.cell).memory("i32.load").set(before);
    writeAlternative((message) => {
      code.i32(this.cell);
      this.#pushInterned([{ type: message.type, push: () => read(message, f) }], f, [before, mailbox ?? 0]);
      code.memory("i32.store");
    });
    code.i32(this.cell).get(before).memory("i32.store");
  }

  /** True if the transfers of the channel are part of an actor. */
  isFollowed({ hasFairLoss }: Channel): boolean {
    return hasFairLoss === true && this.#among === "fair";
  }

  #isNumbered(kind: "action" | "process", index: number, model: Model): boolean {
    if (this.#among === "few") return kind === "process" || hasFewInstances(present(model.actions[index]));
    return this.#among === "fair" && hasFairness(kind, index, model);
  }

  #mayRank(chosen: readonly Choice[]): boolean {
    return !chosen.some(({ type }) => hasInterned(type)) && this.#count + countInstances(chosen) <= MAX_RANKED;
  }

  #pushRanked(chosen: readonly Choice[], f: FunctionContext): void {
    const { code } = f;
    code.i32(0);
    for (const { type, local } of chosen) {
      code.i32(sizeOf(type)).op("i32.mul");
      f.scoped(() => {
        code.get(local);
        toRank(type, f);
      });
      code.op("i32.add");
    }
    code.i32(this.#reserveNumbers(countInstances(chosen))).op("i32.add");
  }

  /** The node has a word for the place in the code, then the numbers, then the words or the image of each value. */
  #pushInterned(chosen: readonly Pushed[], f: FunctionContext, numbers: readonly (Local | number)[] = []): void {
    const { code, context } = f;
    const sizes = chosen.map(({ type }) => (isWide(type) ? wordsOf(type) : 2));
    const words = sizes.reduce((sum, size) => sum + size, 1 + numbers.length);
    const key = context.allocate(4 * words);
    code.i32(key).i32(this.#reserveNumbers(1)).memory("i32.store");
    for (const [at, number] of numbers.entries())
      code
        .i32(key + 4 * (1 + at))
        .push(number)
        .memory("i32.store");
    let address = key + 4 * (1 + numbers.length);
    for (const [at, { type, push }] of chosen.entries()) {
      if (isWide(type)) {
        push();
        f.scoped(() => write(inMemory(type, undefined, address), f));
      } else {
        code.i32(address);
        push();
        toImage(type, f);
        code.memory("i64.store");
      }
      address += 4 * present(sizes[at]);
    }
    code.i32(0).i32(key).i32(words).call(defineIntern(context)).op("i32.sub");
    this.#isSparse = true;
  }

  #reserveNumbers(count: number): number {
    this.#count += count;
    return this.#count - count;
  }
}

function countInstances(chosen: readonly Choice[]): number {
  return chosen.reduce((product, { type }) => product * sizeOf(type), 1);
}

/** True if the groups of an action's step can depend on one of its arguments. */
function isDistinguished(action: number, argument: number, { actions, fairness }: Model): boolean {
  const steps = fairness
    .flatMap(({ group }) => group)
    .filter(({ kind, index }) => kind === "action" && index === action);
  return actions[action]?.fairness !== "none" || steps.some((step) => step.arguments[argument] !== undefined);
}

function hasFairness(kind: "action" | "process", index: number, { actions, processes, fairness }: Model): boolean {
  const own = kind === "action" ? actions[index]?.fairness : processes[index]?.fairness;
  const isInGroup = fairness.some(({ group }) => group.some((step) => step.kind === kind && step.index === index));
  return own !== "none" || isInGroup;
}
