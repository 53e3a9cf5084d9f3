import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { builtModules } from "./test/support/modules.js";
import { SHORT_RUN_FLAGS } from "./test/support/short-runs.js";

/** `npm test` leaves these files out. Its time goes first to the code that can give a wrong verdict. */
const slow = ["test/**/*.slow.test.ts"];

/** The slow files that draw random `.steps` specs. */
const random = ["test/steps/{random,metamorphic}/*.slow.test.ts"];

/** The slow files that run the solver. */
const prover = ["test/prove/**/*.slow.test.ts"];

/** Files that replace an export of a module: see test/support/replaceable.ts. */
const mocks = ["test/**/*.mocks.test.ts"];

/** What needs `dist/`: the command, its threads, the package, and the files of earlier releases. */
const built = [
  "test/cli/**/*.test.ts",
  "test/compat/**/*.test.ts",
  "test/project/*.test.ts",
  "test/steps/diagnostics/golden.test.ts",
  "test/{search,tla}/**/*workers.test.ts",
];

/** The search on several machines, with real servers for its queue and its store. */
const cluster = ["test/cli/cluster/**/*.test.ts"];

/** All specs of the repository in both engines, with the batches that a user has. */
const corpus = ["test/project/corpus.test.ts"];

/** Files that take minutes start first, so that no core is idle at the end. */
const LONG = /\/(corpus|package|commands|stored|cluster\/(failures|operation)|(engines|mutants|fuzz)\.slow)\./;

/** These load a second copy of the checker, which Node never frees. Among the long files, their process ends soon. */
const WITH_COPY = /\/(language\/lists|cache-switches)\.slow\./;

/** These cause many full garbage collections. They lead their project, while the heap of its processes is small. */
const COLLECTING = /\/test\/(search\/|tla\/packed\/|typed\/compiler\/|check\/progress\.)/;

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification, ...first: RegExp[]) =>
      first.some((pattern) => pattern.test(moduleId)) ? 0 : 1;
    return (await super.sort(files)).sort(
      (a, b) =>
        rank(a, LONG, WITH_COPY) - rank(b, LONG, WITH_COPY) ||
        a.project.name.localeCompare(b.project.name) ||
        rank(a, COLLECTING) - rank(b, COLLECTING),
    );
  }
}

/** If there are extra certificates, each start of Node takes 70 ms longer. Only the test that installs needs them. */
const withoutCertificates = { NODE_EXTRA_CA_CERTS: "", REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? "" };

/** On many small specs, V8 would spend half of the processor time optimising and collecting garbage. */
const forSmallSpecs = [
  ...SHORT_RUN_FLAGS,
  // Splitting the nodes of one huge generated function keeps a core busy for minutes, long after its test.
  "--no-turbo-splitting",
];

const shared = {
  maxWorkers: "100%",
  server: { deps: { external: [/\/node_modules\//, /\/(dist|\.modules)\//] } },
  // This only ends a test that hangs. On a busy machine, some take more than two minutes.
  testTimeout: 360_000,
  hookTimeout: 120_000,
  env: withoutCertificates,
};

const ofSource = {
  ...shared,
  sequence: { setupFiles: "list" as const },
  setupFiles: [
    ...(process.env.EVERYSTEP_COVERAGE ? ["test/support/coverage.ts"] : []),
    "test/support/small-batches.ts",
    "test/support/notation.ts",
    "test/support/release-modules.ts",
  ],
  execArgv: forSmallSpecs,
};

/** The stack, in KiB, has room for the largest recursive definitions of random specs. Other tests have that of a user. */
const withLargeStack = { ...ofSource, execArgv: [...forSmallSpecs, "--stack-size=3000"] };

export default defineConfig({
  test: {
    maxWorkers: "100%",
    globalSetup: "test/support/build.ts",
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        plugins: [builtModules],
        test: {
          ...ofSource,
          name: "unit",
          tags: [{ name: "slow", description: "A long test in a quick file. `npm test` leaves it out." }],
          // Sharing modules saves a third of the time. The random tests cannot: V8 would go on optimising their huge specs.
          isolate: false,
          include: ["test/**/*.test.ts"],
          exclude: [...slow, ...mocks, ...built],
        },
      },
      {
        plugins: [builtModules],
        test: {
          ...ofSource,
          name: "slow",
          isolate: false,
          include: slow,
          exclude: [...random, ...prover],
        },
      },
      {
        plugins: [builtModules],
        test: { ...ofSource, name: "prover", isolate: false, include: prover },
      },
      {
        plugins: [builtModules],
        test: { ...withLargeStack, name: "random", include: random },
      },
      {
        plugins: [builtModules],
        test: {
          ...withLargeStack,
          name: "mocks",
          setupFiles: ["test/support/register-hooks.ts", ...ofSource.setupFiles],
          include: mocks,
        },
      },
      {
        plugins: [builtModules],
        test: { ...shared, name: "package", include: built, exclude: [...cluster, ...corpus] },
      },
      {
        plugins: [builtModules],
        test: {
          ...shared,
          name: "corpus",
          execArgv: forSmallSpecs,
          include: corpus,
        },
      },
      {
        plugins: [builtModules],
        test: { ...shared, name: "cluster", include: cluster },
      },
      {
        resolve: { alias: { vscode: fileURLToPath(new URL("editors/vscode/test/vscode.ts", import.meta.url)) } },
        test: { ...shared, name: "vscode", include: ["editors/vscode/test/**/*.test.ts"] },
      },
      {
        plugins: [builtModules],
        resolve: { alias: { everystep: fileURLToPath(new URL(".modules/index.js", import.meta.url)) } },
        test: {
          ...shared,
          name: "explorer",
          // The files of one process share its browser.
          isolate: false,
          setupFiles: ["test/support/notation.ts"],
          execArgv: forSmallSpecs,
          include: ["explorer/test/**/*.test.ts"],
        },
      },
    ],
  },
});
