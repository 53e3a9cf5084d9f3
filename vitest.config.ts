import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

const slow = ["test/**/*.slow.test.ts"];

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
    const isLong = ({ moduleId }: TestSpecification) =>
      /\/(corpus|engines|mutants|fuzz)\.slow\.test\.ts$/.test(moduleId);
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
          exclude: [...slow, ...built, ...cluster],
          globalSetup: ["test/support/grammar.ts"],
        },
      },
      {
        test: {
          ...shared,
          ...ofSource,
          ...needsBuild,
          name: "slow",
          include: slow,
          // On many small specs, V8 spends as long optimising as running. This saves a quarter of the processor time.
          // The stack, in KiB, has room for the largest recursive definitions of random specs.
          execArgv: ["--no-turbo-inlining", "--stack-size=3000"],
        },
      },
      {
        test: { ...shared, ...needsBuild, name: "package", include: built, exclude: cluster, env: withoutCertificates },
      },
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
