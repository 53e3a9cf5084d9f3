import { named } from "../code.js";
import { blankOf, representationOf, typed, writeType } from "../declarations.js";
import { draft } from "../draft.js";
import type { Block, Line } from "../lines.js";
import type { Code } from "../node.js";
import { lengthOf, printLines } from "../print.js";
import type { Representation } from "../representation.js";
import { refuse } from "../translation.js";
import { keyOf, soleOf, type Type } from "../types.js";
import { freeNames } from "../walk.js";
import type { Input, Probe, ValueProbe } from "./parts.js";

/** The most characters of one probe, of all different ones, and of all that are printed. */
const [MAX_LENGTH, MAX_TOTAL, MAX_PRINTED] = [20_000, 150_000, 2_000_000];
const NOWHERE = { start: 0, end: 0 };
const WORD = /\w+'?/g;
const LOCAL = /^[A-Za-z]+_\d+$/;

/** The local names that are bound around an expression. */
export type Locals = ReadonlySet<string>;

/** Writes probes. Compiling them is costly, so those that differ only in local names are one. */
export class ProbeWriter {
  /** Those of the inputs, and those of the probes before their names are replaced. */
  readonly lines: Line[] = [];
  readonly probes = new Map<string, Probe>();
  #total = 0;
  #printed = 0;
  /** By what they replace in the translation. */
  readonly #inputs = new Map<string, Input>();
  readonly #pools = new Map<string, Input[]>();
  readonly #forms = new Map<string, Representation>();
  readonly #values = new Map<string, ValueProbe>();
  readonly #ofCode = new Map<Code, Map<string, ValueProbe>>();

  addInput(replaced: string, type: Type, id = `in_n${this.lines.length}`): Input {
    const input = { id, of: this.#formOf(type) };
    this.lines.push({ kind: "var", id, type: writeType(type), is: "=", value: blankOf(type) });
    this.#inputs.set(replaced, input);
    return input;
  }

  /** Adds the free local names of a tree. Each gets an input that none of the others has. */
  withLocals(outer: Locals, code: Code): Locals {
    let locals = outer;
    for (const id of freeNames(code)) {
      const type = draft.recording.localTypes.get(id);
      if (type === undefined || locals.has(id)) continue;
      const taken = [...locals].map((each) => this.#inputs.get(each));
      const pool = this.#pools.getOrInsert(keyOf(type), []);
      const free = this.#inputs.get(id) ?? pool.find((each) => !taken.includes(each));
      if (free === undefined) pool.push(this.addInput(id, type));
      else this.#inputs.set(id, free);
      locals = new Set([...locals, id]);
    }
    return locals;
  }

  value(code: Code, type: Type, outer: Locals): ValueProbe {
    const known = this.#ofCode.getOrInsertComputed(code, () => new Map<string, ValueProbe>());
    return known.getOrInsertComputed(keyOf(type), () => {
      const probe = this.#probeOf(code, type, this.withLocals(outer, code));
      return this.#values.getOrInsertComputed(`${probe.id} ${keyOf(type)}`, () => ({
        ...probe,
        of: this.#formOf(type),
      }));
    });
  }

  #probeOf(code: Code, type: Type, locals: Locals): Probe {
    const name = code.kind === "primed" ? code.parts[0] : code;
    const input = name.kind === "name" ? this.#inputs.get(name === code ? name.id : `${name.id}'`) : undefined;
    if (input?.of === this.#formOf(type)) return { id: input.id, text: undefined, reads: [input], numbers: [] };
    const isPlain = !code.hasError && ["boolean", "integer"].includes(soleOf(type)?.kind ?? "");
    const value = isPlain ? code : typed(code, type);
    return this.action([{ kind: "let", target: named("x_0"), value, span: NOWHERE }], locals);
  }

  action(body: Block, locals: Locals): Probe {
    const length = lengthOf(body);
    if (length > MAX_LENGTH || this.#printed > MAX_PRINTED) refuse("a probe of this length");
    this.#printed += length;
    const line: Line = { kind: "action", id: "", parameters: [], body };
    const { text: printed } = printLines([line]);
    const [reads, numbers, inner] = [new Set<Input>(), new Set<number>(), new Map<string, string>()];
    const rename = (word: string): string => {
      if (LOCAL.test(word) && !locals.has(word)) return inner.getOrInsertComputed(word, () => `x_${inner.size}`);
      const input = this.#inputs.get(word);
      if (input !== undefined) reads.add(input);
      if (Number.isInteger(Number(word))) numbers.add(Number(word));
      return input?.id ?? word;
    };
    const block = printed.slice(printed.indexOf("{")).replace(/\n */g, " ").replace(WORD, rename);
    return this.probes.getOrInsertComputed(block, () => {
      if (this.#total + block.length > MAX_TOTAL) refuse("so many probes");
      const id = `P_n${this.lines.push(line)}`;
      this.#total += block.length;
      return { id, text: `action ${id} ${block}`, reads: [...reads], numbers: [...numbers] };
    });
  }

  #formOf(type: Type): Representation {
    return this.#forms.getOrInsertComputed(keyOf(type), () => representationOf(type));
  }
}
