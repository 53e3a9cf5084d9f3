import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { builtModules } from "./test/support/modules.js";
import { SHORT_RUN_FLAGS } from "./test/support/short-runs.js";

/* The ending of a file says when it runs: see test/README.md. Its project only says in what kind of process. */

/** Files that replace an export of a module: see test/support/replaceable.ts. */
const mocks = ["test/**/*.mocks.?(*.)test.ts"];

/** These cannot share a process: V8 would go on optimising their huge specs. */
const large = ["test/core/language/{random,metamorphic}/*.test.ts", "test/project/corpus.slow.test.ts"];

/** The built package, its threads and the extension. Each file has a process without flags, as a user has. */
const built = [
  "test/{cli,project,stored}/**/*.test.ts",
  "test/{speed/search,tla}/**/*workers.?(*.)test.ts",
  "editors/vscode/test/**/*.test.ts",
];

/** If there are extra certificates, each start of Node takes 70 ms longer. Only the test that installs needs them. */
const withoutCertificates = { NODE_EXTRA_CA_CERTS: "", REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? "" };

/** On many small specs, V8 would spend half of the processor time optimising and collecting garbage. */
const forSmallSpecs = [
  ...SHORT_RUN_FLAGS,
  // Splitting the nodes of one huge generated function keeps a core busy for minutes, long after its test.
  "--no-turbo-splitting",
];

const shared = {
  exclude: [],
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
    "test/support/notation.ts",
    "test/support/release-modules.ts",
  ],
  execArgv: forSmallSpecs,
};

/** The stack, in KiB, has room for the largest recursive definitions of random specs. Other tests have that of a user. */
const withLargeStack = { ...ofSource, execArgv: [...forSmallSpecs, "--stack-size=3000"] };

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

const projects = [
  // Sharing modules saves a third of the time.
  {
    ...ofSource,
    name: "source",
    isolate: false,
    include: ["test/**/*.test.ts"],
    exclude: [...mocks, ...large, ...built],
  },
  { ...withLargeStack, name: "large", include: large, exclude: mocks },
  {
    ...withLargeStack,
    name: "mocks",
    setupFiles: ["test/support/register-hooks.ts", ...ofSource.setupFiles],
    include: mocks,
  },
  {
    ...shared,
    name: "package",
    alias: { vscode: pathOf("editors/vscode/test/vscode.ts") },
    include: built,
    exclude: [...mocks, ...large],
  },
  {
    ...shared,
    name: "explorer",
    alias: { everystep: pathOf(".modules/index.js") },
    // The files of one process share its browser.
    isolate: false,
    setupFiles: ["test/support/notation.ts"],
    execArgv: forSmallSpecs,
    include: ["explorer/test/**/*.test.ts"],
  },
];

export default defineConfig(({ mode }) => {
  // `npm test` sets this mode, because `--exclude` does not reach a project.
  const later = mode === "quick" ? ["**/*.{gate,slow}.test.ts"] : [];
  return {
    test: {
      maxWorkers: "100%",
      globalSetup: "test/support/build.ts",
      projects: projects.map((each) => ({
        plugins: [builtModules],
        test: { ...each, exclude: [...each.exclude, ...later] },
      })),
    },
  };
});
