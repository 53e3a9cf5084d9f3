import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, onTestFinished, test, vi } from "vitest";
import { instantiate } from "../../../src/tools/prove/solver/z3-instance.js";

const require = createRequire(import.meta.url);
const module = await WebAssembly.compile(readFileSync(require.resolve("z3-solver/build/z3-built.wasm")));

type Imports = Record<string, (...numbers: number[]) => unknown>;

/** Starts a Z3 with one context. It calls `onImport` before each function of JavaScript. */
async function start(onImport: (name: string) => void) {
  const observe = (env: Imports) => {
    for (const [name, original] of Object.entries(env)) {
      if (typeof original !== "function") continue;
      env[name] = (...numbers) => {
        onImport(name);
        return original(...numbers);
      };
    }
  };
  const init = (options: object) =>
    require("z3-solver").init({
      ...options,
      instantiateWasm(imports: { env: Imports }, receive: unknown) {
        observe(imports.env);
        return Reflect.get(options, "instantiateWasm")(imports, receive);
      },
    });
  const { em: z3 } = await instantiate<ReturnType<typeof init>>(init, module);
  const context = z3._Z3_mk_context_rc(z3._Z3_mk_config());
  z3._set_noop_error_handler(context);
  return (text: string): string => z3.ccall("Z3_eval_smtlib2_string", "string", ["number", "string"], [context, text]);
}

/** Z3 throws and catches at an error, and at a limit. */
const COMMANDS = [
  "(declare-const x Int)(declare-const y Int)(declare-const z Int)",
  "(assert (= x missing))",
  "(assert (select x x))",
  "(push)(assert (= 33 (+ (* x x x) (* y y y) (* z z z))))(set-option :rlimit 2000)(check-sat)",
  "(set-option :rlimit 0)(pop)(assert (= (* 3 x) 12))(check-sat)(eval x)",
  "(assert (< x 4))(check-sat)(get-info :rlimit)",
];

test("Z3 answers as with the invokers of JavaScript, which only an engine without `try` calls", async () => {
  const called = new Set<string>();
  const answers = COMMANDS.map(await start((name) => called.add(name)));
  expect(answers.join("")).toMatch(/^\(error .*\(error .*unknown\nsat\n4\nunsat\n/s);
  expect(called).toContain("__cxa_throw");
  expect([...called].filter((name) => name.startsWith("invoke_"))).toEqual([]);

  const validate = vi.spyOn(WebAssembly, "validate").mockReturnValue(false);
  onTestFinished(() => validate.mockRestore());
  expect(COMMANDS.map(await start((name) => called.add(name)))).toEqual(answers);
  expect(called).toContain("invoke_vii");
});

test.each(["__cxa_throw", "__cxa_begin_catch"])("Z3 does not catch an error of JavaScript in %s", async (failing) => {
  let isFailing = false;
  const run = await start((name) => {
    if (!isFailing || name !== failing) return;
    isFailing = false;
    throw new RangeError("no memory");
  });
  expect(run("(assert missing)")).toContain("unknown constant");
  isFailing = true;
  expect(() => run("(assert missing)")).toThrow("no memory");
});
