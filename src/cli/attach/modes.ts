/** The three ways to run attached programs. */
import { EXIT, type Context } from '#cli/command.ts';
import { splitWords } from './flags.ts';
import { servePage } from './page/server.ts';
import { Session } from './session.ts';
import { setupOf } from './setup.ts';

export async function runAttach(words: readonly string[], context: Context): Promise<number> {
  const { flags, command } = splitWords(words);
  const session = new Session(await setupOf(flags, command, context));
  await session.start((line) => context.warn(line));
  const page = await servePage(session, flags, context);
  await new Promise((resolve) => process.once('SIGINT', resolve));
  page.close();
  session.close();
  return EXIT.ok;
}
