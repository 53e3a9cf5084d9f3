import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it, type TestContext } from "vitest";
import { type Outcome, root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { linksOf } from "./pages.js";

export const fromCache = ["--prefer-offline", "--no-audit", "--no-fund"];
/** Restores the certificates that vitest.config.ts sets aside. */
const env = { CI: "true", NODE_EXTRA_CA_CERTS: process.env.REGISTRY_CA_CERTS ?? "" };
export const { version, engines } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const unreachable = /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENOTCACHED|ERR_SOCKET_TIMEOUT)\b/;

/** Skips the test, or fails it if `CI` is set. */
function skipOutsideCi(context: TestContext, reason: string): void {
  if (process.env.CI) throw new Error(reason);
  context.skip(reason);
}

/** Runs a program that must succeed; skips the test, saying why, when that takes a registry and none can be reached. */
export function succeed(context: TestContext, cwd: string, program: string, ...args: string[]): string {
  const outcome = run(program, args, { cwd, env });
  if (outcome.status !== 0 && unreachable.test(outcome.stderr)) {
    skipOutsideCi(context, `no registry can be reached, and the cache lacks something: ${lastLine(outcome)}`);
  }
  expect(outcome.status, `${program} ${args.join(" ")}\n${outcome.stdout}${outcome.stderr}`).toBe(0);
  return outcome.stdout;
}

function lastLine({ stderr }: Outcome): string {
  return stderr.trim().split("\n").at(-1) ?? "";
}

const spec = `
spec Light
var on: bool = false
action Switch { on := not on }
invariant Known: on or not on
reachable Lit: on
`;

/** Returns the pages and scripts of a built site, by their paths. */
export function siteOf(folder: string): Map<string, string> {
  const site = join(folder, "dist/site");
  const names = readdirSync(site, { recursive: true, encoding: "utf8" }).filter((name) => /\.(html|js)$/.test(name));
  return new Map(names.map((name) => [name, readFileSync(join(site, name), "utf8").replace(/\s+/g, " ")]));
}

export function npx(context: TestContext, cwd: string, ...args: string[]): string {
  return succeed(context, cwd, "npx", "--no-install", "everystep", ...args);
}

/**
 * Packs a built clone, and uses the package in another project, also with these releases of Node.
 *
 * @param examples a part of the path of the examples to check
 */
export function describePackage(clone: string, releases: readonly string[], examples = ""): void {
  describe("packed and installed elsewhere", () => {
    const elsewhere = temporaryFolder(afterAll);
    const write = (name: string, text: string) => writeFileSync(join(elsewhere, name), text);
    let installed = false;
    let paths: string[] = [];

    /** Each of these tests stands on the first, and is skipped with it. */
    const needsPackage = (context: TestContext) => {
      if (!installed) context.skip("the package was not installed");
    };

    it("takes along what belongs to it and no more", (context) => {
      if (!statSync(join(clone, "node_modules"), { throwIfNoEntry: false }))
        context.skip("the clone was not installed");
      // Bytecode belongs to one release of Node: src/cli/bytecode-cache.ts.
      const bytecode = join(clone, "dist/cli/command.cjs.v20.0.0-linux-x64.cache");
      writeFileSync(bytecode, "");
      context.onTestFinished(() => rmSync(bytecode));
      const packed: [{ filename: string; unpackedSize: number; files: { path: string }[] }] = JSON.parse(
        succeed(context, clone, "npm", "pack", "--json", "--ignore-scripts", "--pack-destination", elsewhere),
      );
      paths = packed[0].files.map((file) => file.path);
      const tops = new Set(paths.map((path) => path.split("/")[0]));
      const folders = ["dist", "docs", "examples", "grammar", "skills", "specs"];
      expect([...tops].sort()).toEqual(["CHANGELOG.md", "LICENSE", "README.md", "package.json", ...folders].sort());
      expect(paths).toContain("skills/everystep/SKILL.md");
      expect(paths).toContain("dist/core/language/syntax/generated/everystep.ohm-bundle.js");
      expect(paths.filter((path) => path.includes(".cache"))).toEqual([]);
      expect.soft(packed[0].unpackedSize, "unpacked bytes").toBeLessThan(25_000_000);
      const library = readFileSync(join(clone, "dist/tools/prove/check/obligations.js"), "utf8");
      expect(library, "local names").toContain("function casesOf(formula,step)");
      write("package.json", '{ "private": true, "type": "module" }\n');
      succeed(context, elsewhere, "npm", "install", ...fromCache, join(elsewhere, packed[0].filename));
      installed = true;
      expect(readdirSync(join(elsewhere, "node_modules")).filter((name) => /bullmq|redis/.test(name))).toEqual([]);
    });

    it("has each file that its pages link to", (context) => {
      needsPackage(context);
      const links = paths.filter((path) => path.endsWith(".md")).flatMap(linksOf);
      expect(links.length).toBeGreaterThan(500);
      const dead = links.filter(({ path }) => !paths.some((file) => file === path || file.startsWith(`${path}/`)));
      // README is also the front page of the repository, and shows the way into the source.
      const others = dead.filter(({ page, path }) => page !== "README.md" || !path.startsWith("src/"));
      expect(others, "write these paths in backquotes, without a link").toEqual([]);
    });

    it("checks a spec", (context) => {
      needsPackage(context);
      write("light.steps", spec);
      expect(npx(context, elsewhere, "check", "light.steps")).toContain("Known");
      expect(npx(context, elsewhere, "--version")).toBe(`${version}\n`);
    });

    const verdicts = [
      ["examples/dijkstra.steps", 0, /^Holds: .*\n218 states/m],
      ["examples/bakery.steps", 0, /✓ Served .*^Holds however large `number` grows\.$/ms],
      ["examples/clocks.steps", 0, /^Holds: .*\n7,446 states/m],
      ["examples/byzantine.steps", 0, /^Holds: .*\n4,558 states/m],
      ["examples/dijkstra.steps --model hasty", 1, /MutualExclusion fails after 11 steps/],
      ["examples/bakery.steps --model hasty", 1, /MutualExclusion fails after 13 steps/],
      ["examples/clocks.steps --model lazy", 1, /ClockCondition fails after 2 steps/],
      ["examples/byzantine.steps --model three", 1, /Obedience fails after 4 steps/],
      ["specs/dijkstra.steps --model as_promised", 0, /^Holds: .*\n410 states/m],
    ] as const;

    it.for(verdicts.filter(([args]) => args.includes(examples)))(
      "checks its own %s",
      ([args, status, verdict], context) => {
        needsPackage(context);
        const words = `check node_modules/everystep/${args} --strict`.split(" ");
        const outcome = run("npx", ["--no-install", "everystep", ...words], { cwd: elsewhere });
        expect(outcome).toMatchObject({ status, stdout: expect.stringMatching(verdict) });
      },
    );

    it("proves a claim with the solver that came with it", (context) => {
      needsPackage(context);
      write("count.steps", "spec Count  var n: int = 0  action Add { n += 2 }  invariant Natural: n >= 0");
      expect(npx(context, elsewhere, "prove", "count.steps", "--time", "30m")).toMatch(/✓ Natural +proved/);
    });

    it("writes a report in HTML", (context) => {
      needsPackage(context);
      write("light.steps", spec);
      const page = npx(context, elsewhere, "check", "light.steps", "--format", "html");
      expect(page.slice(0, 15)).toBe("<!doctype html>");
      expect(page.includes("invariant Known: on or not on")).toBe(true);
    });

    it("serves every page and script of the site", async (context) => {
      needsPackage(context);
      write("light.steps", spec);
      const command = ["node_modules/everystep/dist/cli/main.js", "explore", "--no-open", "light.steps"];
      const server = spawn(process.execPath, command, { cwd: elsewhere });
      context.onTestFinished(() => void server.kill());
      const address = String(await once(server.stdout, "data")).trim();
      expect((await fetch(new URL("manual", address))).url).toMatch(/\/manual\/$/);
      const screenshot = await fetch(new URL("manual/pictures/explorer.webp", address));
      const original = readFileSync(join(clone, "docs/pictures/explorer.webp"));
      expect(original.equals(Buffer.from(await screenshot.arrayBuffer()))).toBe(true);
      for (const name of ["specs/broken/bakery_no_choosing.steps", "examples/bakery.steps"])
        expect(await (await fetch(new URL(name, address))).text()).toBe(readFileSync(join(clone, name), "utf8"));
      for (const [name, text] of siteOf(clone)) {
        const served = await (await fetch(new URL(name, address))).text();
        expect(served.replace(/\s+/g, " ") === text, name).toBe(true);
      }
    });

    it.for(releases)("runs on Node %s", (release, context) => {
      needsPackage(context);
      // The npm packages of Node's own executables; 50 MB each, from the cache if they are there.
      const platform = process.platform === "win32" ? "win" : process.platform;
      const name = `node-${platform}-${process.arch}`;
      const folder = temporaryFolder();
      const install = ["install", ...fromCache, "--no-save", "--prefix", folder, `${name}@${release}`];
      const installed = run("npm", install, { cwd: folder, env });
      if (installed.status !== 0)
        skipOutsideCi(context, `${name}@${release} cannot be installed: ${lastLine(installed)}`);
      const node = join(folder, "node_modules", name, "bin", process.platform === "win32" ? "node.exe" : "node");
      const everystep = join(elsewhere, "node_modules/everystep/dist/cli/main.js");
      write("light.steps", spec);
      expect(succeed(context, elsewhere, node, everystep, "--version")).toBe(`${version}\n`);
      expect(succeed(context, elsewhere, node, everystep, "check", "light.steps", "--workers", "2")).toContain("Holds");
      expect(succeed(context, elsewhere, node, everystep, "simulate", "light.steps", "--runs", "2")).not.toBe("");
    });

    it("is imported by a script", (context) => {
      needsPackage(context);
      write(
        "use.js",
        `import { check, compile, simulate } from "everystep";
         const { model } = compile(${JSON.stringify(spec)});
         const { counts, status } = await check(model);
         const { runs } = await simulate(model, { seed: 7, runs: 3, steps: 5 });
         console.log(JSON.stringify({ status, states: counts.states, steps: counts.steps, runs }));`,
      );
      expect(succeed(context, elsewhere, "node", "use.js")).toBe('{"status":"holds","states":2,"steps":2,"runs":3}\n');
    });

    it("has what everystep/node imports, and exports its JSON files", (context) => {
      needsPackage(context);
      write("light.steps", spec);
      write(
        "use-node.js",
        `import { checkFile, loadRun, saveRun } from "everystep/node";
         import check from "everystep/docs/check.schema.json" with { type: "json" };
         import diagnostics from "everystep/docs/diagnostics.schema.json" with { type: "json" };
         import grammar from "everystep/grammar/everystep.tmLanguage.json" with { type: "json" };
         saveRun("light.run", await checkFile("light.steps"));
         console.log(loadRun("light.run").result.status, check.type, diagnostics.type, grammar.scopeName);`,
      );
      expect(succeed(context, elsewhere, "node", "use-node.js")).toBe("holds object object source.everystep\n");
    });

    it("has what everystep/testing imports", (context) => {
      needsPackage(context);
      write("flip.steps", "spec Flip  var on: bool = false  action Flip { on := not on }");
      write(
        "use-testing.js",
        `import { testProgram } from "everystep/testing";
         const actions = { Flip: (system) => (system.on = !system.on) };
         const driver = { start: () => ({ on: false }), actions, observe: (system) => system };
         console.log((await testProgram("flip.steps", driver)).covered);`,
      );
      expect(succeed(context, elsewhere, "node", "use-testing.js")).toBe("2\n");
    });

    describe("brings types that a strict compiler accepts", () => {
      /** The places of errors in a program, without the types of the DOM and with those of these packages alone. */
      const errorsIn = (file: string, types: readonly string[]): string[] => {
        const options = {
          strict: true,
          exactOptionalPropertyTypes: true,
          module: "NodeNext",
          target: "ES2023",
          lib: ["ES2023"],
          types,
          typeRoots: [join(root, "node_modules/@types")],
          skipLibCheck: false,
          noEmit: true,
        };
        write("tsconfig.json", JSON.stringify({ compilerOptions: options, files: [file] }));
        const compiler = join(root, "node_modules/typescript/bin/tsc");
        const { stdout } = run(process.execPath, [compiler, "-p", "."], { cwd: elsewhere });
        return stdout.split("\n").flatMap((line) => /^\S+\(\d+.*/.exec(line)?.[0] ?? []);
      };

      it("without any other types", (context) => {
        needsPackage(context);
        const lines = [
          'import { type CheckResult, check, compile, simulate } from "everystep";',
          'const { model, diagnostics } = compile("spec S", { name: "s.steps" });',
          "if (model === undefined) throw new Error(diagnostics.map((each) => each.message).join());",
          "export const result: CheckResult = await check(model, { maxStates: 10 });",
          "export const runs: number = (await simulate(model, { seed: 1 })).runs;",
          'export const wrong: number = compile("").diagnostics;',
        ];
        write("use.ts", lines.join("\n"));
        expect(errorsIn("use.ts", [])).toEqual([expect.stringMatching(/^use\.ts\(6/)]);
      });

      it("with those of Node, for all that the library exports", (context) => {
        needsPackage(context);
        const entries = ["everystep", "everystep/node", "everystep/tla", "everystep/testing"];
        write("api.ts", entries.map((entry, at) => `export * as entry${at} from "${entry}";`).join("\n"));
        expect(errorsIn("api.ts", ["node"])).toEqual([]);
      });
    });
  });
}
