/** Prints the SQL for a Prisma schema. The arguments are the engine module, followed by the schema files. */
import fs from 'node:fs';
import { pathToFileURL } from 'node:url';

/** TypeScript only declares this global in its DOM types. */
declare const WebAssembly: any;

async function startEngine(file: string): Promise<any> {
  const bindings = await import(pathToFileURL(file).href);
  const module = new WebAssembly.Module(fs.readFileSync(file.replace(/js$/, 'wasm')));
  const { exports } = new WebAssembly.Instance(module, { './schema_engine_bg.js': bindings });
  bindings['__wbg_set_wasm'](exports);
  exports['__wbindgen_start']?.();
  // The engine requires a database adapter, but never uses it to diff schemas. The dialect comes from the schema.
  const names = { provider: 'sqlite', adapterName: 'barksim' };
  const methods = ['queryRaw', 'executeRaw', 'executeScript', 'startTransaction', 'dispose'];
  const database = {
    ...names,
    ...Object.fromEntries(methods.map((name) => [name, () => Promise.reject(new Error(name))])),
  };
  const connect = async (): Promise<object> => ({ ok: true, value: database });
  return bindings.SchemaEngine.new({}, () => {}, { ...names, connect, connectToShadowDb: connect });
}

const [engineFile, ...paths] = process.argv.slice(2);
try {
  const engine = await startEngine(engineFile!);
  const { stdout } = await engine.diff({
    from: { tag: 'empty' },
    to: { tag: 'schemaDatamodel', files: paths.map((path) => ({ path, content: fs.readFileSync(path, 'utf8') })) },
    script: true,
    exitCode: null,
    filters: { externalTables: [], externalEnums: [] },
  });
  console.log(stdout);
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
