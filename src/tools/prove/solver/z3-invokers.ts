/*
 * Z3 is built without the exceptions of WebAssembly. So it makes each call that may throw through a function of
 * JavaScript, such as `invoke_vii(index, a, b)`, which calls an entry of Z3's table and catches. This file writes those
 * functions in WebAssembly. Without it, Z3 takes about 40 % longer.
 *
 * Z3 imports the invokers, and they import its table. So Z3 gets stubs, whose own table is filled afterwards.
 */

import { present } from "../../../core/base/present.js";
import { Bytes } from "../../../speed/wasm/bytes.js";
import { HEADER, type Signature, writeSection, writeSignature } from "../../../speed/wasm/module-builder.js";
import { plain, type ValueType, valueTypes } from "../../../speed/wasm/opcodes.js";

type Exports = Readonly<Record<string, (...numbers: number[]) => unknown>>;

const PREFIX = "invoke_";

/** The imports that throw exceptions of C++. Z3 must catch no other error. */
const THROWERS = ["__cxa_throw", "__cxa_rethrow", "__resumeException"];

/** Instantiates a module of Emscripten. An engine without `try` keeps the invokers of JavaScript. */
export async function instantiateWithInvokers(
  module: WebAssembly.Module,
  imports: WebAssembly.Imports,
): Promise<WebAssembly.Instance> {
  const env = { ...imports.env };
  const names = Object.keys(env).filter((name) => name.startsWith(PREFIX));
  const code = encodeModule(names, writeInvoker);
  if (!WebAssembly.validate(code)) return WebAssembly.instantiate(module, imports);

  let isThrown = false;
  for (const name of THROWERS) {
    const thrower = env[name] as (...addresses: number[]) => never;
    env[name] = (...addresses: number[]) => {
      try {
        thrower(...addresses);
      } catch (error) {
        isThrown = error instanceof Error && "excPtr" in error;
        throw error;
      }
    };
  }
  const recover = (stackPointer: number): boolean => {
    if (!isThrown) return false;
    isThrown = false;
    present(z3._emscripten_stack_restore)(stackPointer);
    present(z3.setThrew)(1, 0);
    return true;
  };

  const table = new WebAssembly.Table({ element: "anyfunc", initial: names.length });
  const stubs = await exportsOf(encodeModule(names, writeStub), { table, stackPointer: () => 0, recover });
  const instance = await WebAssembly.instantiate(module, { ...imports, env: { ...env, ...stubs } });
  const z3 = instance.exports as Exports;
  const invokers = await exportsOf(code, {
    table: present(z3.__indirect_function_table),
    stackPointer: present(z3.emscripten_stack_get_current),
    recover,
  });
  for (const [index, name] of names.entries()) table.set(index, invokers[name]);
  return instance;
}

async function exportsOf(code: Uint8Array<ArrayBuffer>, env: WebAssembly.Imports[string]): Promise<Exports> {
  const { exports } = await WebAssembly.instantiate(await WebAssembly.compile(code), { env });
  return exports as Exports;
}

const op = {
  try: 0x06,
  rethrow: 0x09,
  end: 0x0b,
  brIf: 0x0d,
  call: 0x10,
  callIndirect: 0x11,
  catchAll: 0x19,
  localGet: 0x20,
  localSet: 0x21,
  i32Const: 0x41,
};
const NO_RESULT = 0x40;

/** The index of each is also that of its type. */
const HELPERS: readonly (Signature & { readonly name: string })[] = [
  { name: "stackPointer", parameters: [], results: ["i32"] },
  { name: "recover", parameters: ["i32"], results: ["i32"] },
];
const [STACK_POINTER, RECOVER] = [0, 1];

/** The letters of a name: first the result, or `v` for none, then the parameters of the callee. */
const TYPES: Readonly<Record<string, ValueType>> = { i: "i32", j: "i64", f: "f32", d: "f64" };

interface Invoker extends Signature {
  readonly name: string;
  readonly index: number;
  /** The index of its type. That of the callee follows. */
  readonly type: number;
}

function invokerOf(name: string, index: number): Invoker {
  const [result, ...rest] = [...name.slice(PREFIX.length)].map((letter) => TYPES[letter]);
  const parameters: ValueType[] = ["i32", ...rest.map((type) => present(type))];
  return { name, index, type: HELPERS.length + 2 * index, parameters, results: result ? [result] : [] };
}

/** Encodes a module that imports `HELPERS` and a table, and exports a function for each name. */
function encodeModule(names: readonly string[], write: (body: Bytes, invoker: Invoker) => void) {
  const invokers = names.map(invokerOf);
  const types = invokers.flatMap((each) => [each, { ...each, parameters: each.parameters.slice(1) }]);
  const imports = [
    ...HELPERS.map(({ name }, type) => ({ name, description: [0x00, type] })),
    { name: "table", description: [0x01, 0x70, 0x00, 0] },
  ];
  const module = new Bytes();
  module.all(HEADER);
  writeSection(module, 1, [...HELPERS, ...types], writeSignature);
  writeSection(module, 2, imports, (out, { name, description }) => {
    out.name("env");
    out.name(name);
    out.all(description);
  });
  writeSection(module, 3, invokers, (out, { type }) => out.unsigned(type));
  writeSection(module, 7, invokers, (out, { name, index }) => {
    out.name(name);
    out.byte(0x00);
    out.unsigned(HELPERS.length + index);
  });
  writeSection(module, 10, invokers, (out, invoker) => {
    const body = new Bytes();
    write(body, invoker);
    body.byte(op.end);
    out.sized(body);
  });
  return module.view().slice();
}

/** `return table[own index](...parameters)` */
function writeStub(body: Bytes, { parameters, index, type }: Invoker): void {
  writeLocals(body, []);
  for (const at of parameters.keys()) body.all([op.localGet, at]);
  body.byte(op.i32Const);
  body.signed(BigInt(index));
  writeIndirectCall(body, type);
}

/** `saved = stackPointer(); try { return table[first](...rest) } catch { if (!recover(saved)) throw } return 0` */
function writeInvoker(body: Bytes, { parameters, results, type }: Invoker): void {
  const [saved, zero] = [parameters.length, parameters.length + 1];
  writeLocals(body, ["i32", ...results]);
  body.all([op.call, STACK_POINTER, op.localSet, saved]);
  body.all([op.try, NO_RESULT]);
  for (let at = 1; at < parameters.length; at++) body.all([op.localGet, at]);
  body.all([op.localGet, 0]);
  writeIndirectCall(body, type + 1);
  body.byte(plain.return);
  body.byte(op.catchAll);
  body.all([op.localGet, saved, op.call, RECOVER, op.brIf, 0]);
  body.all([op.rethrow, 0]);
  body.byte(op.end);
  if (results.length > 0) body.all([op.localGet, zero]);
}

function writeLocals(body: Bytes, types: readonly ValueType[]): void {
  body.unsigned(types.length);
  for (const type of types) body.all([1, valueTypes[type]]);
}

function writeIndirectCall(body: Bytes, type: number): void {
  body.byte(op.callIndirect);
  body.unsigned(type);
  body.unsigned(0);
}
