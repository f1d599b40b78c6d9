import { serversIn } from '#model/servers.ts';
import { useNow } from '#ui/run/now.ts';
import { SentenceAt } from '#ui/run/SentenceAt.tsx';
import { useView } from '#ui/shared/use-lab.ts';

/** A sentence with the colours of the moment on screen. */
export function Sentence({ text }: { readonly text: string }) {
  const { branch, world } = useNow();
  return <SentenceAt text={text} view={useView()} servers={serversIn(world, branch.scenario)} world={world} />;
}
