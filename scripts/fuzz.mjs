// Runs the tests of random specs for a given time: the comparison of the engines, and the metamorphic relations.
import { spawnSync } from "node:child_process";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const root = dirname(dirname(fileURLToPath(import.meta.url)));

const usage = `npm run fuzz -- --minutes 30             with a seed of its own, which it prints
npm run fuzz -- --minutes 30 --seed 7
npm run fuzz -- --specs 1 --seed 1234    one spec once more
npm run fuzz -- --relation symmetry      one relation of test/core/language/metamorphic/relations.ts, or "engines"
npm run fuzz -- --package DIR            the relations on the built package in DIR`;

const options = {
  help: { type: "boolean", short: "h", default: false },
  minutes: { type: "string" },
  package: { type: "string" },
  relation: { type: "string" },
  seed: { type: "string" },
  specs: { type: "string" },
};

function wanted(values) {
  const number = (name, text, least) => {
    if (/^\d+(\.\d+)?$/.test(text) && Number(text) >= least) return Number(text);
    throw new Error(`--${name} takes a number from ${least} on, and not \`${text}\``);
  };
  if (values.relation === "engines" && values.package !== undefined)
    throw new Error("--relation engines tests this source, so it takes no --package");
  return {
    relation: values.relation,
    folder: values.package === undefined ? undefined : resolve(process.env.INIT_CWD ?? ".", values.package),
    seed: Math.floor(number("seed", values.seed ?? `${Date.now() % 1_000_000_007}`, 0)),
    specs: values.specs === undefined ? undefined : Math.floor(number("specs", values.specs, 1)),
    minutes: values.specs === undefined ? number("minutes", values.minutes ?? "30", 0.01) : undefined,
  };
}

function run({ seed, specs, minutes, relation, folder }) {
  console.log(`seed ${seed}, ${specs === undefined ? `${minutes} minutes` : `${specs} specs`}`);
  const limit = specs === undefined ? { MINUTES: `${minutes}` } : { SPECS: `${specs}` };
  const hasEngines = (relation ?? "engines") === "engines" && folder === undefined;
  const files = [
    ...(hasEngines ? ["test/core/language/random/engines.slow.test.ts"] : []),
    ...(relation === "engines" ? [] : ["test/core/language/metamorphic/relations.slow.test.ts"]),
  ];
  const vitest = resolve(root, "node_modules/vitest/vitest.mjs");
  const { status } = spawnSync(process.execPath, [vitest, "run", ...files, "--disable-console-intercept"], {
    cwd: root,
    env: { ...process.env, SEED: `${seed}`, RELATION: relation, PACKAGE: folder, ...limit },
    stdio: "inherit",
  });
  process.exitCode = status ?? 1;
}

try {
  const { values } = parseArgs({ options });
  if (values.help) console.log(usage);
  else run(wanted(values));
} catch (error) {
  console.error(`${error.message} (npm run fuzz -- --help)`);
  process.exitCode = 2;
}
