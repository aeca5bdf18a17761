/** Only for the control: `tsc` does not rewrite the `paths` of `tsconfig.json`. */
const { registerHooks } = require('node:module');

registerHooks({ resolve: (name, context, next) => next(name.replace(/^@app\//, './'), context) });
