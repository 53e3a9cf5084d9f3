import { present } from "../../../core/base/present.js";
import type { HostedCode } from "../../../speed/abi/hosted.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Callee, Local } from "../../../speed/wasm/function-builder.js";
import type { ExprNode, Spec } from "../../core.js";
import type { MachineOptions } from "../../engine/machine.js";
import type { AskedOperators } from "./answers.js";
import type { Operator } from "./library.js";
import { remembered } from "./runtime/caches.js";
import { tupleOf } from "./runtime/functions.js";
import { failed, finish, halt, push, top } from "./runtime/nodes.js";
import { call, choice, declare, minus, named, type Word } from "./runtime/words.js";

/* Asks the evaluator for the result of a pure operator without code. answers.ts is the other side. */

/** The binary logarithm of the answers that the code keeps for an operator. */
const KEPT_BITS = 14;

type Asked = AskedOperators["operators"][number] & Pick<ExprNode<"native">, "args">;

export class Questions {
  readonly #asked: AskedOperators["operators"][number][] = [];
  /** The functions that ask for the operators on values. */
  readonly #callees = new Map<string, Callee>();
  #source: AskedOperators["source"];

  /** @param order `Spec.order` */
  constructor(
    private readonly context: ModuleContext,
    private readonly order: readonly string[],
  ) {}

  get hosted(): HostedCode | undefined {
    const data: AskedOperators = { operators: this.#asked, order: this.order, source: this.#source };
    return this.#asked.length === 0 ? undefined : { language: "tla", data, isAsking: true };
  }

  /** An operator among the arguments can read the state, so no answer with one is kept. */
  ask(native: ExprNode<"native">, operators: readonly Operator[], values: readonly Local[]): Word {
    if (operators.length > 0) return this.#question(native, operators, values);
    return this.#keptQuestion(native, values);
  }

  /** Asks for an operator of `Spec.names`. */
  askDefinition(
    name: string,
    { spec, options }: { spec: Spec; options: MachineOptions },
    values: readonly Local[],
  ): Word {
    this.#source = { input: spec.input, options };
    return this.#keptQuestion({ module: undefined, name, args: [] }, values);
  }

  #keptQuestion(native: Asked, values: readonly Local[]): Word {
    const callee = this.#callees.getOrInsertComputed(`${native.module ?? ""}!${native.name}`, () => {
      const { defined, define } = declare(this.context, values.length, 1);
      define((...given) => remembered(given, KEPT_BITS, this.#question(native, [], given)));
      return defined;
    });
    return call(callee, ...values);
  }

  #question({ module, name, args }: Asked, operators: readonly Operator[], values: readonly Local[]): Word {
    if (this.#asked.length === 0) {
      this.#export("push", 1, 0, push);
      this.#export("finish", 1, 1, (length) => finish(minus(top.value, length)));
    }
    const number = this.#asked.push({ module, name }) - 1;
    const arities = args.flatMap((each) => (each.kind === "lambda" ? [each.parameters.length] : []));
    for (const [at, operator] of operators.entries()) {
      const result = (...given: Local[]): Word => named(operator(...given), (found) => choice(halt.value, 0, found));
      this.#export(`operator ${number} ${at}`, present(arities[at]), 1, result);
    }
    const answer = (tuple: Local): Word =>
      choice(halt.value, 0, call(present(this.context.host.evaluate), number, tuple, 0));
    return named(named(tupleOf(values), answer), (found) => choice(found, found, failed));
  }

  #export(name: string, parameters: number, results: 0 | 1, body: (...given: Local[]) => Word): void {
    const { defined, define } = declare(this.context, parameters, results);
    this.context.module.export(`asking ${name}`, defined);
    define(body);
  }
}
