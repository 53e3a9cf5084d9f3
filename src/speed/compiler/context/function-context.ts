import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Binding, Type } from "../../../core/model/ir.js";
import { Typing } from "../../../core/model/values/infer-bounds.js";
import type { Value } from "../../../core/model/values/value.js";
import type { Code, Label, Local, Locals } from "../../wasm/function-builder.js";
import type { ValueType } from "../../wasm/opcodes.js";
import { frameWordsOf } from "../layout/state-layout.js";
import { isWide } from "../layout/value-encoding.js";
import type { StackFrame } from "./call-stack.js";
import type { Frames, ModuleContext } from "./module-context.js";

/** Returns the type on the stack: i32 for a bool and the address of a wide value, else i64 for an int or an image. */
export function stackType(type: Type): "i32" | "i64" {
  return type.kind === "bool" || isWide(type) ? "i32" : "i64";
}

/** The largest state that is copied word by word. */
const MAX_COPIED_WORDS = 64;

/** To compile a function, V8 needs memory for each local in each block. */
const MANY_LOCALS = 100;

export interface Region {
  readonly address: number;
  readonly bytes: number;
}

/**
 * A function being written, and what holds at the current point in it: the address of the state, the bound names, the
 * target of errors.
 *
 * Functions that take a context write code. `push…` leaves a value on the stack, `pop…` takes one from it, and
 * `test…` pushes 0 or 1 (i32). `define…` returns a function of the module, and writes it on first use.
 */
export class FunctionContext {
  readonly typing: Typing;
  names: Map<number, Local> = new Map();
  /** Values of names that are known at compile time; these names have no local. */
  readonly constants = new Map<number, Value>();
  #temporary: Local[] = [];
  /** Address of the state that expressions read and, after `copyBeforeWrite`, statements change. */
  frame = 0;
  /** Address of the state after the step, in a predicate of steps. */
  next: number | undefined;
  /** Address that the state is copied to before the first write. Undefined if it may be changed in place. */
  copy: number | undefined;
  /** Number of open choices: `frames.at(depth)` is the frame of the last one. */
  depth = 0;
  /**
   * Memory that is live after the current statement, to be saved if the function may be called recursively. Later
   * choices and names come later. Undefined if it is never called recursively.
   */
  live: Region[] | undefined;
  /** True once the code of this step has assigned a temporary. */
  usesScratch = false;
  /** Holds the wide values in the function of a recursive definition. Undefined elsewhere. */
  stackFrame: StackFrame | undefined;
  /** Holds the end of the heap from which the open loops free their passes: see compiler/values/passes.ts. */
  freeingDue: Local | undefined;
  /** The functions that hold the code of one step. */
  functions: Code[];
  /** The target of errors. Their location is in `faultLocation`. */
  #onFault: Label | undefined;
  #faultLocation: Local | undefined;
  #mayFail = false;

  /** @param counters the counters of evaluated implications and quantifiers, undefined if they are not counted */
  constructor(
    readonly context: ModuleContext,
    readonly code: Code,
    readonly counters: { readonly evaluated: number; readonly witnessed: number } | undefined,
    readonly frames: Frames = context.frames,
  ) {
    this.typing = new Typing(context, ({ span }) => {
      throw new Unsupported("a function with more than a million keys", span);
    });
    this.functions = [code];
  }

  get faultLocation(): Local {
    this.#faultLocation ??= this.code.local("i32");
    return this.#faultLocation;
  }

  /** Continues the code of another function: takes over its types, and binds its names to the first parameters. */
  continueFrom(from: FunctionContext, names: readonly number[]): void {
    this.next = from.next;
    this.usesScratch = from.usesScratch;
    this.functions = from.functions;
    this.functions.push(this.code);
    names.forEach((number, at) => {
      this.names.set(number, present(this.code.parameters[at]));
    });
    for (const [number, value] of from.constants) this.constants.set(number, value);
    for (const [number, type] of from.typing.types) this.typing.types.set(number, type);
  }

  /** Returns a local that is released at the end of the scope. */
  local(type: ValueType): Local {
    const local = this.code.local(type);
    this.#temporary.push(local);
    return local;
  }

  locals<const Types extends readonly ValueType[]>(...types: Types): Locals<Types> {
    return types.map((type) => this.local(type)) as Locals<Types>;
  }

  /** Returns a new local that is 0. One that is reused would still hold its old value. */
  zeroed(type: "i32" | "i64"): Local {
    this.code[type](0);
    return this.pop(type);
  }

  /** Pops a value into a new local. */
  pop(type: ValueType): Local {
    const local = this.local(type);
    this.code.set(local);
    return local;
  }

  popToLocal(type: Type): Local {
    return this.pop(stackType(type));
  }

  /** Runs the body with the state after the step. */
  primed<T>(body: () => T): T {
    const { frame, next } = this;
    this.frame = present(next);
    const result = body();
    this.frame = frame;
    return result;
  }

  /** Runs the body, then releases its locals. */
  #withOwnLocals<T>(body: () => T): T {
    const outer = this.#temporary;
    this.#temporary = [];
    const result = body();
    for (const local of this.#temporary) this.code.release(local);
    this.#temporary = outer;
    return result;
  }

  /** Writes a part of an expression. If the function has many locals, the next part reuses those of this one. */
  sparingLocals<T>(body: () => T): T {
    return this.code.localCount > MANY_LOCALS ? this.#withOwnLocals(body) : body();
  }

  /** Runs the body, then releases its locals and unbinds its names. */
  scoped<T>(body: () => T): T {
    const live = this.live?.length;
    const names = new Map(this.names);
    const result = this.#withOwnLocals(body);
    this.names = names;
    if (this.live !== undefined && live !== undefined) this.live.length = live;
    return result;
  }

  bind(binding: Binding, type: Type, local: Local): void {
    this.typing.types.set(binding.number, type);
    this.constants.delete(binding.number);
    this.names.set(binding.number, local);
  }

  /** Binds a name to a value that is known at compile time. */
  bindConstant({ number }: Binding, type: Type, value: Value): void {
    this.typing.types.set(number, type);
    this.constants.set(number, value);
  }

  /** Binds a name with `isStored` to the value that `push` leaves on the stack. */
  store(binding: Binding, push: () => Type): void {
    this.code.i32(this.context.storedNames.getOrInsertComputed(binding.number, () => this.context.allocate(8)));
    const type = push();
    this.code.memory(`${stackType(type)}.store`);
    this.typing.types.set(binding.number, type);
  }

  localOf(binding: Binding): Local {
    if (!binding.isStored) return present(this.names.get(binding.number));
    const type = stackType(this.typing.ofBinding(binding));
    this.code.i32(present(this.context.storedNames.get(binding.number))).memory(`${type}.load`);
    return this.pop(type);
  }

  /** Runs the body with the label as the target of errors. */
  catching(label: Label, body: () => void): void {
    const outer = this.#onFault;
    this.#onFault = label;
    body();
    this.#onFault = outer;
  }

  /** Writes the body, and returns from the function. After an error in the body, the code that follows runs. */
  returnUnlessFailing(body: () => void): void {
    this.code.block("none", (fault) => {
      this.catching(fault, body);
      this.code.op("return");
    });
  }

  /** Ends the branch with an error at the span. */
  fail(span: Span): void {
    this.code.i32(this.context.errorLocation(span));
    this.failAtLocation();
  }

  /** Ends the branch with an error at the location on the stack. */
  failAtLocation(): void {
    this.#mayFail = true;
    this.code.set(this.faultLocation).br(present(this.#onFault));
  }

  /** True if the code written so far may fail. */
  get mayFail(): boolean {
    return this.#mayFail;
  }

  /** Bytes of the step's code so far. */
  get codeSize(): number {
    return this.functions.reduce((sum, code) => sum + code.size, 0);
  }

  /** Fails if the condition on the stack is true. */
  failIf(span: Span): void {
    this.code.if("none", () => this.fail(span));
  }

  /** Stores the error for the caller, at the end of this function. */
  returnError(): void {
    this.code.i32(this.context.calleeError).get(this.faultLocation).i32(1).op("i32.add").memory("i32.store");
  }

  /** Fails if the called function stored an error. */
  failIfCalleeFailed(): void {
    const { code, context } = this;
    const location = this.local("i32");
    code.i32(context.calleeError).memory("i32.load").tee(location);
    code.if("none", () => {
      code.i32(context.calleeError).i32(0).memory("i32.store");
      code.get(location).i32(1).op("i32.sub");
      this.failAtLocation();
    });
  }

  /** Writes a loop over the indices below a number, which is constant or in a local (i32). */
  forEachIndex(count: number | Local, body: (at: Local) => void): void {
    const at = this.local("i32");
    this.code.for(at, 0, count, () => body(at));
  }

  /** Writes a loop over the bits of the mask in a local, lowest first. The mask is 0 afterwards. */
  forEachBit(mask: Local, body: (at: Local) => void): void {
    const { code } = this;
    const at = this.local("i32");
    code.repeat((done) => {
      code.get(mask).op("i64.eqz").brIf(done);
      code.get(mask).op("i64.ctz", "i32.wrap_i64").set(at);
      code.get(mask).get(mask).i64(1).op("i64.sub", "i64.and").set(mask);
      body(at);
    });
  }

  /** Copies the state if it must not be changed in place. Call this before each write. */
  copyBeforeWrite(): void {
    const { copy } = this;
    if (copy === undefined) return;
    this.copyFrame(copy);
    this.frame = copy;
    this.copy = undefined;
  }

  /** Copies the state and the temporaries to the frame in which the step continues. */
  copyFrame(to: number): void {
    const { layout } = this.context;
    this.copyState(this.frame, to, this.usesScratch ? frameWordsOf(layout) : layout.words);
  }

  /** Copies the state from an address, constant or in a local, to another. */
  copyState(from: number | Local, to: number, words = this.context.layout.words): void {
    const { code } = this;
    if (words > MAX_COPIED_WORDS) {
      code.i32(to).push(from);
      code.i32(words * 4).memoryCopy();
      return;
    }
    for (let offset = 0; offset < words * 4; offset += 8) {
      const type = offset + 4 < words * 4 ? "i64" : "i32";
      code.i32(to).push(from).memory(`${type}.load`, offset).memory(`${type}.store`, offset);
    }
  }

  /** Sets the counter of an implication or quantifier to 1, if such counters are needed. `site`: see `Model.sites`. */
  countSite(counter: "evaluated" | "witnessed", site: number | undefined): void {
    if (site === undefined || this.counters === undefined) return;
    const address = this.counters[counter] + 4 * site;
    if (!this.code.hasDominatingMark(address)) this.code.i32(address).i32(1).memory("i32.store");
  }
}
