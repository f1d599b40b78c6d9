// Lets this thread import the project's TypeScript files.
import module from 'node:module';

export async function registerTypeScript() {
  (await import('tsx/esm/api')).register();
  // Newer versions of Node give tsx synchronous hooks, which do not combine well with asynchronous ones.
  if (!('registerHooks' in module)) module.register('./class-name-hook.mjs', import.meta.url);
}
