export { defineConfig } from './config.ts';
export * from './harness-error.ts';
export { importUserModule, listUserModules, registerTypeScriptHooks } from './import-user-module.ts';
export { DEFAULT_OUT_DIRECTORY, findLayout, findUpwards, type ProjectLayout } from './layout.ts';
export { projectOfProcess, withinProject, type Project } from './project.ts';
export * from './scenario-files.ts';
export * from './usage-error.ts';
