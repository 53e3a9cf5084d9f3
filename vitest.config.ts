import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** What takes long: random specs and texts, mistakes put into one engine on purpose, every spec, large searches. */
const random = [
  "test/random/**/*.test.ts",
  "test/specs/**/*.test.ts",
  "test/diagnostics/fuzz.test.ts",
  "test/language/{growth,lists}.test.ts",
  "test/liveness/liveness.test.ts",
  "test/model/mutated.test.ts",
  "test/report/long.test.ts",
  "test/search/graph/{graph,on-disk}.test.ts",
  "test/service/{editing,typing}.test.ts",
  "test/search/packed/{random-walk,rebuild,search,stop}.test.ts",
  "test/search/visited/disk-runs.test.ts",
  "test/symmetry/{errors,random,temporal}.test.ts",
  "test/syntax/{nesting,print}.test.ts",
];

/** What needs `dist/`: the command, its threads, the package, and the files of earlier releases. */
const built = [
  "test/cli/**/*.test.ts",
  "test/compat/**/*.test.ts",
  "test/project/**/*.test.ts",
  "test/diagnostics/golden.test.ts",
  "test/search/**/workers.test.ts",
];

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
    projects: [
      {
        test: {
          ...shared,
          ...ofSource,
          name: "unit",
          // Sharing modules saves a third of the time. The slow tests cannot: V8 would go on optimising their huge specs.
          isolate: false,
          include: ["test/**/*.test.ts"],
          exclude: [...random, ...built],
          globalSetup: ["test/support/grammar.ts"],
        },
      },
      { test: { ...shared, ...ofSource, name: "random", include: random, globalSetup: ["test/support/build.ts"] } },
      { test: { ...shared, name: "package", include: built, globalSetup: ["test/support/build.ts"] } },
      {
        resolve: { alias: { vscode: fileURLToPath(new URL("editors/vscode/test/vscode.ts", import.meta.url)) } },
        test: { ...shared, name: "vscode", include: ["editors/vscode/test/**/*.test.ts"] },
      },
      {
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
