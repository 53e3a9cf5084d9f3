import { isSwitchedOff } from "../../../../core/base/shortcuts.js";
import type { ModuleContext } from "../../../../speed/compiler/context/module-context.js";
import type { Callee, Code, Local } from "../../../../speed/wasm/function-builder.js";
import type { Plain } from "../../../../speed/wasm/opcodes.js";

/*
 * Builds WebAssembly from expressions over 32-bit words. A statement is a `Word` that leaves no value. A truth is 0 or
 * not 0. Only numbers, locals and loads are cheap to use twice.
 */

export interface Output {
  readonly code: Code;
  readonly context: ModuleContext;
}

export type Word = number | Local | ((output: Output) => void);

export function write(output: Output, word: Word): void {
  if (typeof word === "function") word(output);
  else output.code.push(word);
}

/** Runs statements in order. The last one may be a value. */
export function inTurn(...words: readonly Word[]): Word {
  return (output) => {
    for (const word of words) write(output, word);
  };
}

export const SKIP = inTurn();

/** Builds a word when it is written. */
export function later(build: (context: ModuleContext) => Word): Word {
  return (output) => write(output, build(output.context));
}

export function instruction(name: Plain): (...operands: readonly Word[]) => Word {
  return (...operands) => inTurn(...operands, ({ code }) => code.op(name));
}

export const plus = instruction("i32.add");
export const minus = instruction("i32.sub");
export const times = instruction("i32.mul");
export const bitAnd = instruction("i32.and");
export const bitOr = instruction("i32.or");
export const bitXor = instruction("i32.xor");
export const shiftLeft = instruction("i32.shl");
export const shiftRight = instruction("i32.shr_u");
export const rotateRight = instruction("i32.rotr");
export const same = instruction("i32.eq");
export const differs = instruction("i32.ne");
export const less = instruction("i32.lt_s");
export const atMost = instruction("i32.le_s");
export const lessUnsigned = instruction("i32.lt_u");
export const not = instruction("i32.eqz");
export const exit = instruction("return");
export const drop = instruction("drop");

export function load(address: Word, offset = 0): Word {
  return inTurn(address, ({ code }) => code.memory("i32.load", offset));
}

export function store(address: Word, word: Word, offset = 0): Word {
  return inTurn(address, word, ({ code }) => code.memory("i32.store", offset));
}

/** The address of a word in a row of them. */
export function wordAt(address: Word, at: Word): Word {
  return plus(address, shiftLeft(at, 2));
}

export function assign(local: Local, word: Word): Word {
  return inTurn(word, ({ code }) => code.set(local));
}

export function call(callee: Callee, ...operands: readonly Word[]): Word {
  return inTurn(...operands, ({ code }) => code.call(callee));
}

const rareWords = new WeakSet<object>();

/** Marks a branch that is hardly ever taken. V8 then moves it aside, and saves no registers for its calls elsewhere. */
export function rare(...words: readonly Word[]): Word {
  const word = inTurn(...words);
  rareWords.add(word as object);
  return word;
}

const isRare = (word: Word | undefined): boolean => rareWords.has(word as object);

function branch(type: "none" | "i32", truth: Word, yes: Word, no: Word | undefined): Word {
  return (output) => {
    write(output, truth);
    if (isRare(yes) !== isRare(no)) output.code.hint(isRare(no));
    output.code.if(type, () => write(output, yes), no === undefined ? no : () => write(output, no));
  };
}

export function when(truth: Word, ...body: readonly Word[]): Word {
  return branch("none", truth, isRare(body[0]) ? rare(...body) : inTurn(...body), undefined);
}

/** Runs one of two statements. */
export function either(truth: Word, yes: Word, no: Word | undefined): Word {
  return branch("none", truth, yes, no);
}

/** Evaluates one of two values. */
export function choice(truth: Word, yes: Word, no: Word): Word {
  return branch("i32", truth, yes, no);
}

/** Like `choice(all(truths), usual, other)`, if the truths nearly always hold. */
export function mostly(truths: readonly Word[], usual: Word, other: Word): Word {
  return (output) =>
    output.code.block("i32", (end) => {
      output.code.block("none", (isFalse) => {
        for (const truth of truths) {
          write(output, truth);
          output.code.op("i32.eqz").hint(false).brIf(isFalse);
        }
        write(output, usual);
        output.code.br(end);
      });
      write(output, other);
    });
}

/** 1 if all truths hold. It stops at the first that does not. */
export function all(truths: readonly Word[]): Word {
  return (output) =>
    output.code.block("i32", (end) => {
      output.code.block("none", (isFalse) => {
        for (const truth of truths)
          write(
            output,
            inTurn(not(truth), ({ code }) => code.brIf(isFalse)),
          );
        output.code.i32(1).br(end);
      });
      output.code.i32(0);
    });
}

export function any(truths: readonly Word[]): Word {
  return not(all(truths.map((truth) => not(truth))));
}

/** Evaluates a word into a local. */
export function named(word: Word, body: (local: Local) => Word): Word {
  return (output) => {
    write(output, word);
    const local = output.code.local("i32");
    output.code.set(local);
    write(output, body(local));
    output.code.release(local);
  };
}

export function allNamed(words: readonly Word[], body: (...locals: Local[]) => Word): Word {
  const [first, ...rest] = words;
  if (first === undefined) return later(() => body());
  return named(first, (local) => allNamed(rest, (...others) => body(local, ...others)));
}

export function repeatWhile(truth: Word, ...body: readonly Word[]): Word {
  return (output) =>
    output.code.loop("none", (again) =>
      write(
        output,
        when(truth, ...body, ({ code }) => code.br(again)),
      ),
    );
}

/** Runs a statement for each number from `from` up to, but without, `to`. */
export function count(from: Word, to: Word, body: (at: Local) => Word): Word {
  return allNamed([from, to], (at, end) => repeatWhile(less(at, end), body(at), assign(at, plus(at, 1))));
}

/** True if one of those numbers passes a test. It stops there. */
export function some(from: Word, to: Word, test: (at: Local) => Word): Word {
  return (output) =>
    output.code.block("i32", (end) => {
      const found = inTurn(1, ({ code }) => code.br(end));
      write(
        output,
        count(from, to, (at) => when(test(at), found)),
      );
      output.code.i32(0);
    });
}

/** Returns a function that makes something once for each module. */
export function onceInModule<T>(make: (context: ModuleContext) => T): (context: ModuleContext) => T {
  const made = new WeakMap<ModuleContext, T>();
  return (context) => made.getOrInsertComputed(context, () => make(context));
}

export interface Register {
  readonly value: Word;
  set(word: Word): Word;
}

export function register(): Register {
  const globalOf = onceInModule(({ module }) => module.global("i32"));
  return {
    value: ({ code, context }) => code.getGlobal(globalOf(context)),
    set: (word) => inTurn(word, ({ code, context }) => code.setGlobal(globalOf(context))),
  };
}

/** Adds an empty function of words. */
export function declare(context: ModuleContext, parameters: number, results: 0 | 1) {
  const words = (length: number) => Array.from({ length }, () => "i32" as const);
  const defined = context.function(words(parameters), words(results));
  const { code } = defined;
  return {
    defined,
    define: (body: (...locals: Local[]) => Word) => write({ code, context }, body(...code.parameters)),
  };
}

/** A function of the runtime, which a module gets at its first call. It may call itself. */
export function routine<Operands extends Local[]>(body: (...operands: Operands) => Word, results: 0 | 1 = 1) {
  const known = new WeakMap<ModuleContext, Callee>();
  const calleeOf = (context: ModuleContext): Callee => {
    const callee = known.get(context);
    if (callee !== undefined) return callee;
    const { defined, define } = declare(context, body.length, results);
    known.set(context, defined);
    define(body as (...locals: Local[]) => Word);
    return defined;
  };
  return (...operands: { [At in keyof Operands]: Word }): Word =>
    later((context) => call(calleeOf(context), ...operands));
}

const callsAll = onceInModule(() => isSwitchedOff("interned-in-place"));

/** A `routine` without `exit` or recursion, written in place. With calls, FastPaxos takes 1.3 times as long. */
export function inPlace<Operands extends Local[]>(body: (...operands: Operands) => Word) {
  const called = routine(body);
  return (...operands: { [At in keyof Operands]: Word }): Word =>
    later((context) =>
      callsAll(context) ? called(...operands) : allNamed(operands, body as (...locals: Local[]) => Word),
    );
}
