// Says which files of the project can affect a file of tests. In doubt, a file counts.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

const TEST = /^(?!examples\/).*\.test\.ts$/;

/** These affect all tests: the configuration loads some, and `PLAIN_IMPORT` hides others. */
const SETUP = /^vitest\.config\.ts$|^test\/support\//;

/** Code affects the tests that import it. Any file that is neither code, nor prose, nor a snapshot affects all tests. */
const CODE = /^(src|test)\/.*\.ts$|^(explorer|editors|bench)\/.*(?<!\.md)$/;
const PROSE = /\.md$|^(website|skills|\.github|\.ci)\/|^docs\/.*\.(svg|webp)$/;

/** A test with such a word in its own code, or in that of a helper, may read these files too. */
const READERS = {
  built: {
    word: /\bdist\b|\.modules|child_process|["`/](src|explorer|editors|bench)["`/]/,
    reads: (path) => CODE.test(path) && !TEST.test(path),
  },
  prose: {
    word: /\.md\b|\b(docs|manual|website|skills)\b|["` ](explain|explore|pack)["` ]/,
    reads: (path) => PROSE.test(path),
  },
  all: { word: /(?<!function )projectFiles\(|\.test\.ts|\.ci\b|"clone"/, reads: () => true },
};

/** A module of the source with this import starts other modules by their paths. */
const STARTS_CODE = /"node:(worker_threads|child_process)"/;

const IMPORT = /(?:\bfrom |\bimport\(?\s*)"(\.[^"]*)"/g;
/** Many tests take only a folder from the helpers that run the command and list the project. */
const PLAIN_IMPORT = /^import \{ (root|temporaryFolder) \} from .*$/gm;
const COMMENT = /^\s*(\/\/|\/?\*).*$/gm;

/** Returns a digest for each test among these paths. It changes if anything that can affect the test does. */
export function digestTests(paths, read = (path) => readFileSync(path, "latin1")) {
  const texts = new Map(paths.map((path) => [path, read(path)]));
  const sums = new Map(paths.map((path) => [path, digestOf([path, texts.get(path)])]));
  const imports = new Map(paths.map((path) => [path, listImports(path, texts)]));
  const readers = new Map(paths.map((path) => [path, listReaders(path, texts.get(path))]));
  const digestFiles = (some) => digestOf(some.map((path) => sums.get(path)));

  const loaded = closureOf(texts.get("vitest.config.ts")?.match(/test\/support\/[\w-]+\.ts/g) ?? [], imports);
  const setup = [...paths.filter((path) => SETUP.test(path)), ...loaded];
  const snapshots = paths.filter((path) => path.endsWith(".snap"));
  const others = paths.filter((path) => !CODE.test(path) && !PROSE.test(path) && !snapshots.includes(path));
  const shared = digestOf([process.version, digestFiles(setup), digestFiles(others)]);
  const ofReaders = Object.values(READERS).map((reader) => [reader, digestFiles(paths.filter(reader.reads))]);

  const digestTest = (test) => {
    const code = closureOf([test], imports);
    const own = new Set(code.flatMap((path) => readers.get(path)));
    const near = snapshots.filter((path) => path.startsWith(`${dirname(test)}/`));
    const further = ofReaders.flatMap(([reader, digest]) => (own.has(reader) ? digest : []));
    return digestOf([shared, digestFiles([...code, ...near]), ...further]);
  };
  return new Map(paths.filter((path) => TEST.test(path)).map((test) => [test, digestTest(test)]));
}

function listReaders(path, text) {
  if (path.startsWith("src/")) return STARTS_CODE.test(text) ? [READERS.built] : [];
  const code = text.replace(IMPORT, "").replace(COMMENT, "");
  const named = Object.values(READERS).filter(({ word }) => word.test(code));
  // These import the built library by its name, and show the manual.
  return /^(explorer|editors)\//.test(path) ? [READERS.built, READERS.prose, ...named] : named;
}

function listImports(path, texts) {
  const written = texts.get(path).replace(PLAIN_IMPORT, "").matchAll(IMPORT);
  const names = [...written].map(([, name]) => join(dirname(path), name));
  const candidates = names.flatMap((name) => [name, name.replace(/\.js$/, ".ts"), name.replace(/\.js$/, ".tsx")]);
  return candidates.filter((name) => texts.has(name));
}

function closureOf(starts, imports) {
  const found = new Set(starts.filter((path) => imports.has(path)));
  for (const path of found) for (const next of imports.get(path)) found.add(next);
  return [...found];
}

function digestOf(parts) {
  return createHash("sha256").update(parts.join("\0")).digest("base64url");
}
