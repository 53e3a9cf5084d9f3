// Prints what is generated from the types of results: the JSON Schema of a document (`npm run schema` writes those in
// docs/), or the module that validates saved files, which the build needs.
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import Ajv from "ajv";
import standalone from "ajv/dist/standalone/index.js";
import { createGenerator } from "ts-json-schema-generator";

const root = dirname(dirname(fileURLToPath(import.meta.url)));

const printed = {
  check: () => documentSchema("src/report/json.ts", "CheckDocument"),
  diagnostics: () => documentSchema("src/report/diagnostics.ts", "DiagnosticsDocument"),
  validators,
};
process.stdout.write(printed[process.argv[2]]());

function documentSchema(path, type) {
  const [schema] = schemasOf(path, [type]);
  return JSON.stringify(extensible(schema));
}

/** Returns a module with the validators that src/node/saved-file-types.ts declares. */
function validators() {
  const [run, SavedHead] = schemasOf("src/node/saved-file-types.ts", ["SavedRun", "SavedHead"]);
  const SavedRun = extensible(run);
  // The only member of a value tells its kind.
  SavedRun.definitions.Datum = run.definitions.Datum;
  const ajv = new Ajv({ schemas: { SavedRun, SavedHead }, strict: false, messages: false, code: { source: true } });
  return standalone(ajv, { SavedRun: "SavedRun", SavedHead: "SavedHead" });
}

/** Returns the schemas of types in a file. Objects may have only the members of their types. */
function schemasOf(path, types) {
  const generator = createGenerator({
    path: join(root, path),
    tsconfig: join(root, "tsconfig.json"),
    skipTypeCheck: true,
    encodeRefs: false,
    topRef: false,
  });
  return types.map((type) => generator.createSchema(type));
}

/** Allows members that a later release may add. */
function extensible(schema) {
  const isClosing = (name, rule) => name === "additionalProperties" && rule === false;
  return JSON.parse(JSON.stringify(schema, (name, rule) => (isClosing(name, rule) ? undefined : rule)));
}
