import { decodeLink } from '#app/share/codec.ts';
import { handoutInLink } from '#app/share/handout-link.ts';
import type { TemplateKind } from '#app/share/web-page-html.ts';
import { isCoreSubject } from '#app/site/subjects/strings/core.ts';

/** The smallest template that can open a link. Returns null if one of its parts exceeds a limit, such as that on unpacked size. */
export async function chooseTemplate(fragment: string): Promise<TemplateKind | null> {
  const parameters = new URLSearchParams(fragment.slice(1));
  // `b` is run B of a comparison. Without plugins, the error names the run's protocol.
  const runs = [...parameters.getAll('s'), ...parameters.getAll('b')];
  const handout = await handoutInLink(fragment);
  if (handout !== null && 'problem' in handout) return null;
  const opening = [
    ...runs.map((run) => decodeLink([], `#s=${run}`)),
    ...(handout?.runs.flatMap((run) => ('open' in run ? [run.open([]), run.second?.open([]) ?? []].flat() : [])) ?? []),
  ];
  const errors = (await Promise.all(opening)).map(({ loadError }) => loadError);
  if (errors.some((error) => error?.kind === 'too-large')) return null;
  const showsEditor = parameters.get('open')?.split('.').includes('code') === true;
  const isCore = errors.every((error) => error?.kind === 'unknown-protocol' && isCoreSubject(error.name));
  return isCore && !showsEditor ? 'core' : 'full';
}
