import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Slow tests of the engines: random specs, mistakes put into one engine on purpose, every spec, large searches. */
const random = [
  "test/steps/random/**/*.test.ts",
  "test/steps/metamorphic/**/*.test.ts",
  "test/specs/**/*.test.ts",
  "test/conformance/{oracle,specs}.test.ts",
  "test/liveness/liveness.test.ts",
  "test/liveness/node-sets.test.ts",
  "test/search/cluster/{damage,results}.test.ts",
  "test/search/graph/{graph,on-disk}.test.ts",
  "test/search/packed/{random-walk,rebuild,search,stop}.test.ts",
  "test/search/visited/disk-runs.test.ts",
  "test/soundness/orbits.test.ts",
  "test/typed/symmetry/{errors,many-permutations,random,temporal}.test.ts",
];

/** Slow tests of random, long and deeply nested texts, and of TLA+ modules against their twins. */
const texts = [
  "test/conformance/{failures,tla}.test.ts",
  "test/steps/diagnostics/{advice,fuzz}.test.ts",
  "test/lab/labs.test.ts",
  "test/steps/language/{growth,lists}.test.ts",
  "test/steps/mutated.test.ts",
  "test/report/long.test.ts",
  "test/steps/service/{editing,typing}.test.ts",
  "test/steps/syntax/{nesting,print}.test.ts",
  "test/tla/{temporal-random,twins}.test.ts",
  "test/tla/random/modules.test.ts",
  "test/tla/packed/{far-values,kept-results,memo,reductions,step-log,step-tests}.test.ts",
  "test/check/temporal/early-refutation.test.ts",
  "test/typed/compiler/sets.test.ts",
  "test/explore/{picture-layout,state-graph}.test.ts",
  "test/steps/right.test.ts",
  "test/search/packed/initial-states.test.ts",
  "test/search/visited/shard.test.ts",
  "test/steps/syntax/mistake-tables.test.ts",
  "test/soundness/properties.test.ts",
  "test/soundness/refinement-values.test.ts",
  "test/steps/language/maps.test.ts",
  "test/check/temporal/properties.test.ts",
  "test/check/{costly-steps,evaluated-once}.test.ts",
  "test/soundness/{functions,loops,simulation,symmetry,types}.test.ts",
  "test/typed/compiler/{recursion,size-limits}.test.ts",
  "test/check/induction.test.ts",
  "test/steps/language/{selecting,taken}.test.ts",
  "test/steps/service/completion.test.ts",
  "test/tla/verdicts/verdicts.test.ts",
];

/** What needs `dist/`: the command, its threads, the package, and the files of earlier releases. */
const built = [
  "test/cli/**/*.test.ts",
  "test/compat/**/*.test.ts",
  "test/project/**/*.test.ts",
  "test/steps/diagnostics/golden.test.ts",
  "test/{search,tla}/**/workers.test.ts",
];

/** The search on several machines, with real servers for its queue and its store. */
const cluster = ["test/cli/cluster/**/*.test.ts"];

/** Starts the files that take minutes first, so that no core is idle at the end. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification) => /\/(corpus|engines|mutants|fuzz)\.test\.ts$/.test(moduleId);
    return (await super.sort(files)).sort((a, b) => Number(isLong(b)) - Number(isLong(a)));
  }
}

/** If there are extra certificates, each start of Node takes 70 ms longer. Only the test that installs needs them. */
const withoutCertificates = { NODE_EXTRA_CA_CERTS: "", REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? "" };

const needsBuild = { globalSetup: ["test/support/build.ts"] };
const ofSource = { setupFiles: ["test/support/small-batches.ts"] };

const shared = {
  maxWorkers: "100%",
  server: { deps: { external: [/\/node_modules\//, /\/dist\//] } },
  testTimeout: 60_000,
  hookTimeout: 120_000,
};

export default defineConfig({
  test: {
    maxWorkers: "100%",
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          ...shared,
          ...ofSource,
          name: "unit",
          // Sharing modules saves a third of the time. The slow tests cannot: V8 would go on optimising their huge specs.
          isolate: false,
          include: ["test/**/*.test.ts"],
          exclude: [...random, ...texts, ...built, ...cluster],
          globalSetup: ["test/support/grammar.ts"],
        },
      },
      {
        test: {
          ...shared,
          ...ofSource,
          ...needsBuild,
          name: "random",
          include: random,
          // On many small specs, V8 spends as long optimising as running. This saves a quarter of the processor time.
          // The stack, in KiB, has room for the largest recursive definitions of random specs.
          execArgv: ["--no-turbo-inlining", "--stack-size=3000"],
        },
      },
      { test: { ...shared, ...ofSource, ...needsBuild, name: "texts", include: texts } },
      { test: { ...shared, ...needsBuild, name: "package", include: built, env: withoutCertificates } },
      { test: { ...shared, ...needsBuild, name: "cluster", include: cluster, env: withoutCertificates } },
      {
        resolve: { alias: { vscode: fileURLToPath(new URL("editors/vscode/test/vscode.ts", import.meta.url)) } },
        test: { ...shared, name: "vscode", include: ["editors/vscode/test/**/*.test.ts"] },
      },
      {
        resolve: { alias: { everystep: fileURLToPath(new URL("src/index.ts", import.meta.url)) } },
        test: {
          ...shared,
          name: "explorer",
          include: ["explorer/test/**/*.test.ts"],
          globalSetup: ["test/support/grammar.ts", "explorer/test/build-site.ts"],
        },
      },
    ],
  },
});
