/**
 * Compiles TypeScript according to the project's `tsconfig.json`, for both processes and scenario files.
 *
 * The CLI loads this module without the rest of the package, so it only imports two small files.
 */
import { transformSync, type HelperMode, type TransformOptions, type TransformResult } from 'oxc-transform';
import { compilerOptionsOf } from './find-module.ts';
import { compileStandardDecorators } from './standard-decorators.ts';

/** Compiles one file. The output expects `babelHelpers` to provide the functions from `decorators.ts`. */
export function compileTypeScript(
  file: string,
  source: string,
  sourceType: 'module' | 'commonjs',
  omitsMetadata = false,
): TransformResult {
  const options = compilerOptionsOf(file) ?? { experimentalDecorators: true, emitDecoratorMetadata: true };
  const { useDefineForClassFields = !/^es(?:[356]|201\d|202[01])$/i.test(options.target ?? '') } = options;
  const { strictNullChecks = options.strict === true } = options;
  const emitDecoratorMetadata = options.emitDecoratorMetadata === true && !omitsMetadata;
  const result = transformSync(file, source, {
    sourceType,
    sourcemap: true,
    decorator: { legacy: true, emitDecoratorMetadata, strictNullChecks },
    helpers: { mode: 'External' as HelperMode },
    assumptions: { setPublicClassFields: !useDefineForClassFields },
    typescript: { removeClassFieldsWithoutInitializer: !useDefineForClassFields },
    jsx: jsxOf(options),
  });
  if (options.experimentalDecorators === true || !result.code.includes('babelHelpers.decorate')) return result;
  return compileStandardDecorators(file, source, { ...options, useDefineForClassFields });
}

function jsxOf(options: NonNullable<ReturnType<typeof compilerOptionsOf>>): NonNullable<TransformOptions['jsx']> {
  const { jsx, jsxFactory = 'React.createElement', jsxFragmentFactory = 'React.Fragment' } = options;
  return jsx === 'react'
    ? { runtime: 'classic', pragma: jsxFactory, pragmaFrag: jsxFragmentFactory }
    : { importSource: options.jsxImportSource ?? 'react' };
}
