import { TOO_LARGE, Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Definition } from "../../core.js";
import type { MachineOptions } from "../../engine/machine.js";
import { Cell } from "../../evaluate/context.js";
import { hasLoop } from "../../evaluate/costly-constants.js";
import { Level, part, type Term, type TermOf } from "../../evaluate/index.js";
import { isLazy } from "../../evaluate/sets.js";
import { definitionOf } from "../../evaluate/unfold.js";
import type { Frame } from "./frame.js";
import { allNamed, type Word, write } from "./runtime/words.js";

/*
 * Finds the pure operators of a spec that have no code. That shows only while a module is written. So the innermost one
 * is noted, and the next module asks the evaluator for it.
 */

/** Each costs one more module. */
const MAX_ASKED = 8;

export class AskedDefinitions {
  readonly #asked = new Set<Definition>();
  #hasGrown = false;

  constructor(private readonly options: MachineOptions) {}

  /** True once after each new operator. */
  takeGrowth(): boolean {
    const hasGrown = this.#hasGrown;
    this.#hasGrown = false;
    return hasGrown;
  }

  /** @param compile returns the usual code of the call */
  call(term: TermOf<"call">, frame: Frame, compile: () => Word): Word {
    const definition = definitionOf(term);
    if (definition === undefined) return compile();
    if (this.#asked.has(definition) && mayBeAsked(definition, term, frame)) {
      const values = term.expr.args.map((each) => frame.value(part(term, each)));
      const source = { spec: frame.context.run.spec, options: this.options };
      return allNamed(values, (...given) => frame.unit.questions.askDefinition(definition.name, source, given));
    }
    return (output) => {
      try {
        write(output, compile());
      } catch (error) {
        const isRefused = error instanceof Unsupported && error.construct !== TOO_LARGE;
        if (isRefused && !this.#hasGrown && this.#asked.size < MAX_ASKED && mayBeAsked(definition, term, frame)) {
          this.#asked.add(definition);
          this.#hasGrown = true;
        }
        throw error;
      }
    };
  }
}

/**
 * Another thread finds the operator by its name. A described set would lose its form as an argument. All arguments are
 * evaluated, so none may have a loop that the operator might skip.
 */
function mayBeAsked(definition: Definition, term: TermOf<"call">, { context }: Frame): boolean {
  const { spec, watch, analysis } = context.run;
  const { name, parameters, body } = definition;
  const { module } = term.scope;
  if (watch !== undefined || module !== module.root || spec.names.get(name) !== definition) return false;
  if (body.kind === "native" || parameters.length === 0 || parameters.some(({ arity }) => arity > 0)) return false;
  const scope = module.scope.with(parameters.map((each) => [each, { kind: "cell", cell: new Cell() }]));
  const { level, traits } = analysis.facts({ expr: body, scope });
  const isPlain = (argument: Term): boolean => !isLazy(argument, context) && !hasLoop(argument, context.run);
  return level === Level.constant && traits === 0 && term.expr.args.every((each) => isPlain(part(term, each)));
}
